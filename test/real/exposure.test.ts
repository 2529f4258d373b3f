// What a deployed cloud shows to those who should not see it: secrets in process lists and in readable files, and
// services that listen on every address. On a lab of its own, or on twins that are up and deployed to already:
//   HASTACK_TWINS=examples/five-servers.yaml npx vitest run --project real test/real/exposure.test.ts
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { openLab } from '../../src/lab/context.ts';
import type { Lab } from '../../src/lab/context.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import { requireCluster } from '../../src/spec/check.ts';
import { loadSpec } from '../../src/spec/load.ts';
import { layTwinProfile } from '../../src/spec/twin-profile.ts';
import { openSecrets } from '../../src/store/secrets.ts';
import { openStateDirectory } from '../../src/store/state-directory.ts';
import { Deployment } from './support/deployment.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant();

const KEPT = process.env['HASTACK_TWINS'];
/** Shorter values are found by chance. */
const SECRET_LENGTH = 12;

let own: Deployment | undefined;
let lab: Lab;
let patterns: readonly string[];

beforeAll(async () => {
  if (KEPT === undefined) {
    own = await Deployment.up('proof-exposure', 93);
    expect((await own.apply()).failures).toEqual([]);
  }
  lab = own === undefined ? await labOf(KEPT ?? '') : await own.lab();
  const state = openStateDirectory(lab.stateDir);
  const { secrets: file, identity } = state;
  const secrets = await openSecrets({ secrets: file, identity, recipients: [], random: systemRandom });
  patterns = secrets.names().flatMap((name) => telling(secrets.get(name)));
  say(`${patterns.length} secrets of ${lab.cluster.hosts.length} hosts are looked for`);
}, 10 * MINUTES);

afterAll(async () => {
  if (own !== undefined) expect(await own.remove()).toEqual([]);
}, 3 * MINUTES);

async function labOf(spec: string): Promise<Lab> {
  const { cluster } = layTwinProfile(requireCluster(await loadSpec(spec)), {});
  const stateDir = join(spec, '..', '.hastack', cluster.name, 'lab');
  return openLab({ cluster, stateDir, clock: systemClock, random: systemRandom });
}

/** Of a key its second line, which no certificate has. Names that were made once for all, like Ceph's fsid, are public. */
function telling(value: string): readonly string[] {
  if (value.includes('BEGIN CERTIFICATE') || /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(value)) return [];
  const [first = '', second = first] = value.split('\n');
  return second.length < SECRET_LENGTH ? [] : [second];
}

async function onEvery(text: string): Promise<readonly string[]> {
  const found = await Promise.all(
    lab.cluster.hosts.map(async ({ name }) => {
      const { code, stdout, stderr } = await consoleRun(lab, name, { text, timeout: 120 });
      if (code !== 0) throw new Error(`${name}: ${stderr}`);
      return stdout.split('\n').flatMap((line) => (line === '' ? [] : [`${name} ${line}`]));
    }),
  );
  return found.flat();
}

/** `search` reads the secrets from /run/hastack-exposure. */
async function whereSecretsAre(search: string): Promise<readonly string[]> {
  const file = '/run/hastack-exposure';
  return onEvery(`umask 077; cat > ${file} <<'END'\n${patterns.join('\n')}\nEND\n${search}\nrm -f ${file}`);
}

describe('a deployed cloud', () => {
  it('has no secret in the arguments or names of its processes', async () => {
    const look = `sh -c 'sleep 15; :' "$(head -n 1 /run/hastack-exposure)" & planted=$!
      sleep 0.2
      for turn in $(seq 20); do grep -l -F -f /run/hastack-exposure /proc/[0-9]*/cmdline 2>/dev/null; sleep 0.2; done |
        sort -u | while read -r file; do
          [ "$file" = "/proc/$planted/cmdline" ] && echo planted || echo "$(tr '\\0' ' ' < "$file" | cut -c 1-60)"
        done
      kill $planted 2>/dev/null || true`;
    // One is planted, or a search that finds nothing would prove nothing.
    expect(await whereSecretsAre(look)).toEqual(lab.cluster.hosts.map(({ name }) => `${name} planted`));
  }, 60_000);

  it('lets only owner and group read files with secrets', async () => {
    const look = `find /etc /home /root /run /srv /usr/local /var -xdev -type f -size -4M -perm /0137 -print0 |
      xargs -0 -r grep -l -s -F -f /run/hastack-exposure || true`;
    expect(await whereSecretsAre(look)).toEqual([]);
    const closed = `find /etc -xdev -type f -size -4M -print0 | xargs -0 -r grep -l -s -F -f /run/hastack-exposure | wc -l`;
    for (const line of await whereSecretsAre(closed)) expect(Number(line.split(' ')[1])).toBeGreaterThan(0);
  }, 120_000);

  it('listens on its own addresses, but for ssh', async () => {
    const all = await onEvery(`ss -Hltnp | awk '{ print $4, $6 }'`);
    expect(all.length).toBeGreaterThan(lab.cluster.hosts.length);
    const everywhere = all.filter((line) => /^\S+ (\*|0\.0\.0\.0|\[::\]):/.test(line));
    expect(everywhere.filter((line) => !/\("(sshd|systemd)",.*|:22 /.test(line))).toEqual([]);
  }, 60_000);
});
