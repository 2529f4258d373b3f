// `hastack upgrade` with Debian 13's packages under the version numbers of 2026.1 (support/renumbered-archive.sh): order,
// refusals, resumption and the way back, on the twins `upgrade` of specs/twins.json. The steps run in order.
//   HASTACK_DEPLOY=upgrade npm run real -- test/real/upgrade.test.ts --bail 1
import { spawn } from 'node:child_process';
import { copyFile, mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { releaseNamed } from '../../src/model/release.ts';
import type { UpgradeResult } from '../../src/operations/upgrade/flow.ts';
import { sh } from '../../src/remote/shell.ts';
import { copy, shown } from './support/backup-twins.ts';
import { MINUTES } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';
import { UPGRADE, killedAt } from './support/upgrades.ts';

const HOSTS = ['srv1', 'srv2', 'srv3'];
const ARCHIVE = join(dirname(SPEC), 'archive');
/** The lab's package cache fetches from this machine's loopback, and only from port 80. */
const SERVER = '127.0.0.98';
const REAL = join(dirname(SPEC), 'real');
const QUORUMS = 'systemctl show -p InvocationID mariadb rabbitmq-server';
const NEW_COLUMN = `mariadb -N -e "SHOW COLUMNS FROM placement.consumers LIKE 'renumbered'"`;

describe.skipIf(TWINS === undefined)('an upgrade', { timeout: 45 * MINUTES }, () => {
  beforeEach(() => {
    const server = spawn('python3', ['-m', 'http.server', '-p', 'HTTP/1.1', '-b', SERVER, '-d', ARCHIVE, '80'], {
      stdio: 'ignore',
    });
    return () => void server.kill();
  });

  it('step 1: changes nothing without its archive, its key or a rehearsal, and is not done by apply', async () => {
    await moveIn(await labOf(SPEC), ['shared-image', 'server-snapshot']);
    const program = await readFile(join(import.meta.dirname, 'support/renumbered-archive.sh'), 'utf8');
    const majors = Object.entries(releaseNamed('gazpacho').majors).map(([name, major]) => `${name}=${major}`);
    await on('srv1', sh`sh -c ${program} sh /srv/archive ${majors}`);
    await rm(ARCHIVE, { recursive: true, force: true });
    await mkdir(ARCHIVE);
    // Under a new name, since the cache keeps the packages of earlier runs.
    await copy('out', '/srv/archive', join(ARCHIVE, String(Date.now())));
    const state = 'dpkg -l | md5sum; find /etc/apt /etc/nova -type f | sort | xargs md5sum | md5sum';
    const before = await everywhere(state);
    for (const [archive, says] of [
      [{ mirror: 'http://127.0.0.99' }, 'the package source cannot be reached'],
      [{ key: 'wrong.asc' }, 'not signed by a known key'],
    ] as const) {
      await setRelease('gazpacho', archive);
      await expect(shown(...UPGRADE)).rejects.toThrow(says);
    }
    await setRelease('gazpacho');
    await expect(shown('apply', '--lab', '--yes')).rejects.toThrow('hastack upgrade --to gazpacho');
    await expect(shown(...UPGRADE.slice(0, -1))).rejects.toThrow('has been rehearsed');
    expect(await everywhere(state)).toEqual(before);

    // For the rehearsals, this cloud stands for the real one. In one backup, an operator has added a column by hand.
    await shown('backup', '--to', join(REAL, 'clean'), '--lab');
    await on('srv1', 'mariadb -e "ALTER TABLE placement.consumers ADD COLUMN renumbered INT"');
    await shown('backup', '--to', join(REAL, 'edited'), '--lab');
    await on('srv1', 'mariadb -e "ALTER TABLE placement.consumers DROP COLUMN renumbered"');
    await copyFile(join((await labOf(SPEC)).stateDir, 'identity.txt'), join(REAL, 'identity.txt'));
  });

  it('step 2: is taken back after the schemas have changed', async () => {
    await killedAt('srv2: the others are healthy');
    expect(await on('srv1', NEW_COLUMN)).not.toBe('');
    expect(JSON.stringify(await json('status'))).toMatch(/"gazpacho; finish with.*"(?:epoxy|between)/);
    await setRelease('epoxy');
    await expect(shown('apply', '--lab', '--yes')).rejects.toThrow('srv1 has 2026.1');
    await shown('upgrade', '--to', '2025.1', '--lab', '--yes');
    expect(await on('srv1', NEW_COLUMN)).toBe('');
    expect(await everywhere('dpkg-query -W python3-nova')).toEqual(HOSTS.map(() => expect.stringContaining('2:31.')));
    await shown('plan', '--detailed-exitcode', '--lab');
    await assertTenantIntact(await labOf(SPEC));
  });

  it('step 3: finishes after a kill at each stage and a power cut, and restarts no quorum member', async () => {
    await setRelease('gazpacho');
    const before = await everywhere(QUORUMS);
    for (const stage of [
      'download packages',
      'srv1: drain and stop',
      'srv1: migrating placement',
      'srv1: take over Nova',
      'srv1: configure and start',
      'srv2: install packages',
    ])
      // prettier-ignore
      await killedAt(stage);
    expect(await everywhere(QUORUMS)).toEqual(before);
    // Not the host of the tenant's guest.
    const host = (await on('srv2', 'virsh list --uuid')).trim() === '' ? 'srv2' : 'srv3';
    await killedAt(`${host}: install packages`);
    for (const action of ['off', 'on']) await hastack('lab', 'power', action, '--spec', SPEC, host);
    await killedAt('srv1: restart with the new RPC');
    await killedAt('srv1: migrating nova data');
    const result = JSON.parse((await shown(...UPGRADE, '--json')).trim().split('\n').at(-1) ?? '') as UpgradeResult;
    expect(result.packages['python3-nova']).toBe('2:33.0.0-1');
    expect(await everywhere('dpkg-query -W python3-nova; ls /var/lib/hastack/upgrade /usr/sbin/policy-rc.d 2>/dev/null || :')).toEqual(HOSTS.map(() => 'python3-nova\t2:33.0.0-1\n')); // prettier-ignore
    await shown('plan', '--detailed-exitcode', '--lab');
    await shown('verify', '--lab');
    await assertTenantIntact(await labOf(SPEC));
  });

  it('step 4: is rehearsed on new twins, which names the table and the cause of a failed migration', async () => {
    await removeTwins();
    await expect(rehearse('edited')).rejects.toThrow("at the table consumers: Duplicate column name 'renumbered'");
  });

  it('step 5: is refused after that, and a rehearsal with good data passes', async () => {
    await removeTwins();
    await setRelease('epoxy');
    await shown('lab', 'up');
    await shown('apply', '--lab', '--yes');
    await setRelease('gazpacho');
    await expect(shown(...UPGRADE.slice(0, -1))).rejects.toThrow(/the rehearsal of .* failed: .* consumers/);
    expect(await rehearse('clean', '--lab')).toMatch(
      /placement \(real data\).*gap of the compute API.*rehearsal passed/s,
    );
  });
});

async function removeTwins(): Promise<void> {
  await shown('lab', 'down');
  await rm(join(dirname(SPEC), '.hastack/test-upgrade/lab'), { recursive: true, force: true });
}

async function rehearse(backup: string, ...more: readonly string[]): Promise<string> {
  const real = ['--backups', join(REAL, backup), '--identity', join(REAL, 'identity.txt')];
  return shown('upgrade', '--to', '2026.1', '--rehearse', ...real, ...more);
}

async function everywhere(script: string): Promise<readonly string[]> {
  return Promise.all(HOSTS.map(async (host) => on(host, script)));
}

async function setRelease(release: string, changes: { mirror?: string; key?: string } = {}): Promise<void> {
  const [name = ''] = await readdir(ARCHIVE);
  const { mirror = `http://${SERVER}/${name}`, key = 'right.asc' } = changes;
  const openstack = { mirror, suites: ['renumbered'], key: join(ARCHIVE, name, key) };
  const spec = parseDocument(await readFile(SPEC, 'utf8'));
  for (const [option, value] of Object.entries({ release, preview: true, apt: { openstack } })) spec.set(option, value);
  await writeFile(SPEC, spec.toString());
}
