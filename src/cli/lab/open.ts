// hastack lab open: Horizon, instance consoles and the desktop portal of the twins, for a browser outside the lab.
import { join } from 'node:path';
import type { Site } from '../../lab/open-rewrite.ts';
import type { Proxy } from '../../lab/open-proxy.ts';
import type { Cluster } from '../../model/cluster.ts';
import { edgeOrigin, edgeVip } from '../../model/desktop-edge.ts';
import { HastackError } from '../../model/error.ts';
import { vipFor } from '../../model/vip.ts';
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { specArgument } from '../spec-argument.ts';
import { openTwins, report } from './twins.ts';

interface OpenFlags {
  readonly port?: number;
}

const FIRST_PORT = 8480;
const NOTES: Readonly<Record<string, string>> = {
  console: 'used by the Console tab of an instance in Horizon',
  portal: 'desktops open in the browser, not in an installed viewer',
};

export const labOpenCommand = command<OpenFlags, [string]>({
  brief: 'Make Horizon, instance consoles and the desktop portal of the twins reachable from your browser',
  usage: '[--port PORT] [SPEC]',
  description: [
    'Forwards up to three ports on 127.0.0.1 into the lab, and prints their URLs and where the passwords are. The browser',
    'needs no proxy settings or certificate. Changes nothing on the twins. Runs until Ctrl-C or `hastack lab down`.',
  ].join('\n'),
  examples: [
    { command: 'hastack lab open', does: `Horizon at http://127.0.0.1:${FIRST_PORT}/` },
    { command: 'hastack lab open --port 9000 other.yaml', does: 'a second lab, on ports 9000 to 9002' },
    { command: 'hastack lab open --json', does: 'URLs and password files as one line of JSON' },
  ],
  uses: ['state'],
  flags: {
    port: {
      kind: 'parsed',
      parse: parsePort,
      optional: true,
      placeholder: 'PORT',
      brief: `Port of Horizon (${FIRST_PORT}); consoles and the portal use the next two`,
    },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: open,
});

async function open(call: Call<OpenFlags>, spec: string): Promise<void> {
  const [{ requireUp }, { checkPlatform }, { openDialer }, { openProxy }] = await Promise.all([
    import('../../lab/context.ts'),
    import('../../lab/prerequisites.ts'),
    import('../../lab/open-dialer.ts'),
    import('../../lab/open-proxy.ts'),
  ]);
  const { cluster, lab } = await openTwins(call, spec);
  const sites = await sitesOf(cluster, call.flags.port ?? FIRST_PORT);
  checkPlatform();
  requireUp(lab);
  const ca = await call.world.files.readIfThere(join(lab.stateDir, 'credentials', 'ca.crt'));
  if (ca === undefined) {
    const message = `the twins of ${cluster.name} are not deployed`;
    throw new HastackError({ code: 'refused', message, hint: 'run `hastack apply --lab` first' });
  }
  const { publicCertificate } = cluster.tls;
  const own = publicCertificate === undefined ? '' : await call.world.files.read(publicCertificate);
  const dialer = await openDialer(lab.names);
  let proxy: Proxy | undefined;
  try {
    proxy = await openProxy({ sites, dialer, ca: `${ca}\n${own}` });
    await requireAnswer(call, sites, proxy);
    await announce(call, sites, lab.stateDir);
    call.world.endAtOnce(0);
    await dialer.ended;
    call.world.stderr.write('The lab went down; the ports are closed.\n');
  } finally {
    proxy?.close();
    dialer.close();
  }
}

async function sitesOf(cluster: Cluster, firstPort: number): Promise<readonly Site[]> {
  const { CONSOLE_PORT } = await import('../../components/nova/names.ts');
  const vipOf = (service: string, ...audiences: readonly 'internal'[]) =>
    cluster.vips.find(
      ({ name }) => name === vipFor(cluster, { service, audiences: ['public', ...audiences] }, 'public'),
    );
  const has = (service: string): boolean => service in cluster.services;
  const sites = [
    { name: 'horizon', vip: has('horizon') ? vipOf('horizon') : undefined, port: 443 },
    { name: 'console', vip: has('horizon') && has('nova') ? vipOf('nova', 'internal') : undefined, port: CONSOLE_PORT },
    { name: 'portal', vip: edgeVip(cluster), port: 443 },
  ].flatMap(({ name, vip, port }, index) => {
    if (vip === undefined) return [];
    const { origin } = new URL(`${edgeOrigin(vip)}:${port}`);
    return [{ name, origin, address: vip.address, localPort: firstPort + index }];
  });
  if (sites.length > 0) return sites;
  throw new HastackError({
    code: 'refused',
    message: `${cluster.name} has neither Horizon nor the desktop portal`,
    hint: 'rehearse a spec with compute hosts and Horizon; for health and failover in a browser, run `hastack serve --lab`',
  });
}

/** One site that is down does not keep the others closed: it may be part of a drill. */
async function requireAnswer({ world }: Call<OpenFlags>, sites: readonly Site[], proxy: Proxy): Promise<void> {
  const found = await Promise.all(sites.map(async (site) => ({ name: site.name, cause: await proxy.problemOf(site) })));
  const problems = found.flatMap(({ name, cause }) =>
    cause === undefined ? [] : [`${name} does not answer in the lab: ${cause}`],
  );
  if (problems.length < sites.length) return problems.forEach((problem) => world.stderr.write(`warning: ${problem}\n`));
  throw new HastackError({
    code: 'unreachable',
    message: problems.join('; '),
    hint: 'deploy new twins with `hastack apply --lab`; for deployed ones, see `hastack status --lab`',
  });
}

async function announce(call: Call<OpenFlags>, sites: readonly Site[], stateDir: string): Promise<void> {
  const [{ localOrigin, LOOPBACK }, { userPasswordsFile }] = await Promise.all([
    import('../../lab/open-rewrite.ts'),
    import('../../store/user-passwords.ts'),
  ]);
  const [admin, file] = [join(stateDir, 'credentials', 'openrc'), userPasswordsFile(stateDir)];
  const users = (await call.world.files.readIfThere(file)) === undefined ? null : file;
  const urls = Object.fromEntries(sites.map((site) => [site.name, `${localOrigin(site)}/`]));
  const sshForwards = sites.map(({ localPort }) => `-L ${localPort}:${LOOPBACK}:${localPort}`).join(' ');
  const lines = [
    'Open in your browser:',
    ...Object.entries(urls).map(([name, url]) => `  ${name.padEnd(9)}${url}  ${NOTES[name] ?? ''}`.trimEnd()),
    'Passwords:',
    `  admin    OS_PASSWORD in ${admin}`,
    ...(users === null ? [] : [`  users    ${users}`]),
    'If the browser is on another machine, run there:',
    `  ssh -N ${sshForwards} USER@THIS-MACHINE`,
    'Ctrl-C closes the ports and leaves the twins running.',
  ];
  report(call, { urls, passwords: { admin, users }, sshForwards }, lines.join('\n'));
}

function parsePort(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) < 1 || Number(text) > 65_533)
    throw new Error('is not a port from 1 to 65533');
  return Number(text);
}
