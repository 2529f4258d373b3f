// hastack openstack: the stock client, logged in as the administrator. The password goes by a file, never as an argument.
// Manual: https://docs.openstack.org/python-openstackclient/2025.1/
import { join, resolve } from 'node:path';
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { openSpec } from './checked-spec.ts';
import { command } from './command.ts';
import type { Call } from './command.ts';
import { specFlag } from './lab/twins.ts';
import type { SpecFlag } from './lab/twins.ts';
import { prepareRun } from './run-input.ts';
import { DEFAULT_SPEC } from './spec-argument.ts';

const PACKAGES = ['python3-openstackclient', 'python3-heatclient'];

const wordArgument = {
  parse: (text: string) => text,
  placeholder: 'WORD',
  brief: 'Arguments of the openstack client',
} as const;

export const openstackCommand = command<SpecFlag, string[]>({
  brief: 'Run the openstack client as administrator',
  usage: '[--spec SPEC] [--lab] -- WORD…',
  description: [
    "Logs in with the cluster's own certificate authority. The exit status is that of the client. A missing client is",
    'installed from the packages of this machine, which needs root.',
  ].join('\n'),
  examples: [
    { command: 'hastack openstack -- server list --all-projects', does: 'all instances' },
    { command: 'hastack openstack', does: 'a prompt of the client' },
  ],
  uses: ['lab', 'state'],
  flags: { spec: specFlag },
  positional: { kind: 'array', parameter: wordArgument },
  run: runClient,
});

async function runClient(call: Call<SpecFlag>, ...words: readonly string[]): Promise<number> {
  const { flags, world } = call;
  // Before the lab is entered, where no mirror can be reached.
  await requireClient(call);
  const prepared = await prepareRun(call, {
    spec: flags.spec ?? DEFAULT_SPEC,
    command: 'openstack',
    emit: () => undefined,
  });
  if ('entered' in prepared) return prepared.entered;
  const { logInFlow } = await import('../operations/log-in/flow.ts');
  const { input } = prepared;
  const directory = resolve(await logInFlow(input));
  const clouds = `OS_CLIENT_CONFIG_FILE=${join(directory, 'clouds.yaml')}`;
  const client = ['env', clouds, `OS_CLOUD=${input.cluster.name}`, 'openstack', ...words];
  const unknown = await unknownNames(call, input.cluster);
  return world.attach(
    unknown.length === 0 ? client : ['unshare', '--mount', 'sh', '-c', KNOWING, unknown.join('\n'), ...client],
  );
}

/** Runs a program that finds more names than this machine: its own /etc/hosts has them. */
const KNOWING = `hosts=$(mktemp) && { cat /etc/hosts; printf '%s\\n' "$0"; } >"$hosts" && chmod 644 "$hosts" &&
  mount --bind "$hosts" /etc/hosts && rm "$hosts" && exec "$@"`;

/** Lines of /etc/hosts for names of the cloud that no DNS has yet, or that cannot be asked from inside a lab. */
async function unknownNames({ world }: Call<object>, { vips }: Cluster): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const { address, dnsName } of vips) {
    if (dnsName === undefined) continue;
    // oxlint-disable-next-line no-await-in-loop
    const status = await world.attach(['sh', '-c', 'getent ahosts "$0" >/dev/null', dnsName]);
    if (status !== 0) lines.push(`${address} ${dnsName}`);
  }
  if (lines.length === 0 || (await world.attach(['sh', '-c', '[ "$(id -u)" = 0 ]'])) === 0) return lines;
  throw new HastackError({
    code: 'environment',
    message: `DNS does not resolve ${lines.map((line) => line.split(' ')[1]).join(' and ')}`,
    hint: `add it there, or to /etc/hosts: ${lines.join(', ')}`,
  });
}

async function requireClient({ flags, world }: Call<SpecFlag>): Promise<void> {
  const there = async (): Promise<boolean> =>
    (await world.attach(['sh', '-c', 'command -v openstack >/dev/null'])) === 0;
  if (await there()) return;
  // A slip in the spec is told at once, not after an installation.
  await openSpec('openstack', flags.spec ?? DEFAULT_SPEC);
  world.stderr.write(`installing ${PACKAGES.join(' and ')}\n`);
  await world.attach(['sh', '-c', 'apt-get install --yes --no-install-recommends "$@" >&2', 'sh', ...PACKAGES]);
  if (await there()) return;
  throw new HastackError({
    code: 'environment',
    message: 'the openstack client is missing and could not be installed',
    hint: `as root: apt-get install ${PACKAGES.join(' ')}`,
  });
}
