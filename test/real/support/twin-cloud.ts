// The cloud of twins that are up and deployed to (HASTACK_TWINS names their spec): hastack as users run it, with a `cloud:` of the
// test, and the services' own API beside it. What `cloud:` made there earlier is removed, also what a failed test left.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { parse, stringify } from 'yaml';
import { type Lab, openLabAt, requireUp } from '../../../src/lab/context.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';
import { systemRandom } from '../../../src/lib/system-random.ts';
import type { HttpClient } from '../../../src/net/http.ts';
import { type Login, type Session, openSession } from '../../../src/openstack/session.ts';
import { curlClient } from './curl-client.ts';
import { MINUTES, run, say } from './lab-tools.ts';

export const TWINS = process.env['HASTACK_TWINS'];
export const NOTHING = 'domains: []';
const HASTACK = resolve(import.meta.dirname, '../../../hastack');

export type TwinCloud = Awaited<ReturnType<typeof twinCloud>>;

interface Planned {
  readonly action: string;
  readonly kind: string;
  readonly key: string;
  readonly fields?: readonly { readonly field: string }[];
}

export async function twinCloud() {
  const original = resolve(TWINS ?? '');
  const text = await readFile(original, 'utf8');
  const state = join(dirname(original), '.hastack', (parse(text) as { readonly cluster: string }).cluster);
  const lab = await openLabAt(join(state, 'lab'), { clock: systemClock, random: systemRandom });
  requireUp(lab);
  const directory = await mkdtemp('/var/tmp/twin-cloud-');
  await writeFile(join(directory, 'cluster.yaml'), text);
  const hastack = async (command: string, ...words: readonly string[]): Promise<string> =>
    mustRun([...command.split(' '), '--lab', '--state', state, ...words], directory);
  const withCloud = async (command: string, cloud: string, ...words: readonly string[]): Promise<string> => {
    await writeFile(join(directory, 'cluster.yaml'), `${text}\n${stringify({ cloud: parse(cloud) as unknown })}`);
    return hastack(command, '--cloud', ...words);
  };
  return {
    lab,
    directory,
    hastack,
    ...(await apiOf(lab)),
    apply: async (cloud: string, ...words: readonly string[]) => withCloud('apply', cloud, ...words),
    /** `update user Default/anna: email`, sorted. */
    plan: async (cloud: string): Promise<readonly string[]> => {
      const document = JSON.parse(await withCloud('plan', cloud, '--json')) as {
        readonly cloud: { readonly changes: readonly Planned[] };
      };
      return document.cloud.changes.map(plannedText).toSorted();
    },
    close: async () => rm(directory, { recursive: true }),
  };
}

/** On a stand-alone file, whose objects have their own owner. Rejects with everything that the command printed. */
export async function withCloudFile(
  { lab, directory }: TwinCloud,
  command: 'plan' | 'apply',
  text: string,
  flags: readonly string[] = [],
): Promise<string> {
  await writeFile(join(directory, 'cloud.yaml'), text);
  const [program, ...words] = inLab(lab.names, [
    HASTACK,
    command,
    '--cloud',
    join(directory, 'cloud.yaml'),
    '--os-cloud',
    lab.cluster.name,
    ...(command === 'apply' ? ['--yes'] : []),
    ...flags,
  ]);
  const env = { ...process.env, OS_CLIENT_CONFIG_FILE: join(lab.stateDir, 'credentials', 'clouds.yaml') };
  try {
    return (await run(program, words, { env })).stdout;
  } catch (cause) {
    const { stdout, stderr } = cause as { readonly stdout: string; readonly stderr: string };
    throw new Error(`${stdout}${stderr}`, { cause });
  }
}

function plannedText({ action, kind, key, fields }: Planned): string {
  return `${action} ${kind} ${key}${
    fields === undefined
      ? ''
      : `: ${fields
          .map(({ field }) => field)
          .toSorted()
          .join(', ')}`
  }`;
}

/** Resolves with standard output; a failure has all that was said. */
async function mustRun(words: readonly string[], cwd: string): Promise<string> {
  const started = performance.now();
  try {
    // timeout(1) ends the second process as well, which runs inside the lab.
    return (await run('timeout', ['-k', '10', '300', HASTACK, ...words], { cwd, maxBuffer: 2 ** 26 })).stdout;
  } catch (cause) {
    const { code, stdout, stderr } = cause as {
      readonly code: number;
      readonly stdout: string;
      readonly stderr: string;
    };
    throw new Error(`hastack ${words.join(' ')}: exit ${code}\n${stdout}${stderr}`, { cause });
  } finally {
    say(`hastack ${words[0]}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
  }
}

export async function apiOf(
  lab: Lab,
): Promise<{ readonly client: HttpClient; readonly login: Login; readonly admin: Session }> {
  const credentials = join(lab.stateDir, 'credentials');
  const { clouds } = parse(await readFile(join(credentials, 'clouds.yaml'), 'utf8')) as {
    readonly clouds: Readonly<Record<string, { readonly auth: Readonly<Record<string, string>> }>>;
  };
  const { auth_url: url = '', password = '' } = clouds[lab.cluster.name]?.auth ?? {};
  const client = curlClient(inLab(lab.names, ['curl']), [
    ['cacert', join(credentials, 'ca.crt')],
    ...lab.cluster.vips.flatMap(({ dnsName, address }) =>
      dnsName === undefined ? [] : [['connect-to', `${dnsName}::${address}:`] as const],
    ),
  ]);
  const login = { url, user: 'admin', password, project: { name: 'admin' } };
  return { client, login, admin: await openSession(client, login) };
}

/** Tries until it does not throw; the last failure says what was seen. */
export async function soon<T>(what: string, look: () => Promise<T>, ms = 3 * MINUTES): Promise<T> {
  const started = performance.now();
  for (;;) {
    try {
      const seen = await look();
      say(`${what}: after ${((performance.now() - started) / 1000).toFixed(1)} s`);
      return seen;
    } catch (cause) {
      if (performance.now() - started > ms) throw new Error(`not within ${ms / 1000} s: ${what}`, { cause });
      await systemClock.sleep(2000);
    }
  }
}
