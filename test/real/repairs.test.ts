// The repair commands on one deployment of examples/three-controllers.yaml, which the last release deploys and this
// checkout takes over. Each test first shows the damage, so it fails if its command does nothing. The tests run in order.
// HASTACK_DEPLOYED_BY names another release. Single steps on running twins:
//   HASTACK_TWINS=examples/three-controllers.yaml npm run real -- test/real/repairs.test.ts -t restore
import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { RecoverReport } from '../../src/operations/recover/report.ts';
import { sh } from '../../src/remote/shell.ts';
import { accounts } from './support/cloud-steps.ts';
import { HOSTS } from './support/deployment.ts';
import { earlierRelease } from './support/earlier-release.ts';
import { suspendAutomaticBootstrap } from './support/galera-rejoin.ts';
import { MINUTES, scratch } from './support/lab-tools.ts';
import { TWINS } from './support/running-twins.ts';
import { BOOT_ID_FILE } from './support/tenant/records.ts';
import { ROOT, TestCloud } from './support/test-cloud.ts';
import { soon } from './support/twin-cloud.ts';

const DATABASE = `repairs_${process.pid}`;
const LEDGER = `${DATABASE}.ledger`;
const MANAGED_FILE = '/etc/security/limits.d/60-hastack.conf';

let cloud: TestCloud;
/** Keystone's projects and users as first deployed. */
let deployedAccounts: readonly string[];

describe('three controllers deployed by the last release', { timeout: 20 * MINUTES }, () => {
  beforeAll(async () => {
    cloud = await TestCloud.open(await readFile(join(ROOT, 'examples/three-controllers.yaml'), 'utf8'));
    if (TWINS === undefined) {
      const program = await earlierRelease(process.env['HASTACK_DEPLOYED_BY'] ?? 'last', dirname(cloud.original));
      await cloud.hastack('lab up', { program });
      await cloud.hastack('apply', { program });
    }
    await sql('ctl1', `CREATE DATABASE ${DATABASE}; CREATE TABLE ${LEDGER} (entry VARCHAR(40) PRIMARY KEY)`);
    deployedAccounts = await accounts(cloud);
    expect(deployedAccounts).toContainEqual(expect.stringMatching(/^users admin /));
  }, 30 * MINUTES);
  afterAll(async () => {
    if (TWINS !== undefined) await sql('ctl1', `DROP DATABASE IF EXISTS ${DATABASE}`);
    await cloud.close();
  });

  it('apply takes them over', async () => {
    const rows = await write('before the takeover');
    // The release may have deployed exactly what this checkout would. With drift, apply always has work to do.
    await on('ctl2', `echo '# drift' >>${MANAGED_FILE}`);
    await expect(cloud.hastack('plan --detailed-exitcode')).rejects.toThrow(': exit 2\n');
    await cloud.hastack('apply --yes');
    expect(await on('ctl2', `cat ${MANAGED_FILE}`)).not.toContain('# drift');
    await expectIntact(rows);
    await cloud.hastack('plan --detailed-exitcode');
  });

  it('recover restarts the database after a total power cut', async () => {
    const rows = await write('before the power cut');
    onTestFinished(await suspendAutomaticBootstrap(onAll));
    for (const state of ['off', 'on'])
      await Promise.all(HOSTS.map(async (host) => cloud.hastack(`lab power ${state} ${host} --spec`)));
    for (const host of HOSTS) await expect(rowsOn(host)).rejects.toThrow(/Can't connect/);
    const report = JSON.parse(await cloud.hastack('recover --yes --json')) as RecoverReport;
    expect(report).toMatchObject({ state: 'repaired', left: [] });
    await expectIntact(rows);
  });

  it('restore returns every member to the backup', async () => {
    const backups = await scratch();
    onTestFinished(async () => rm(backups, { recursive: true }));
    const rows = await write('before the backup');
    await cloud.hastack('backup --verify', { after: ['--to', backups] });
    await sql('ctl2', `DELETE FROM ${LEDGER}`);
    expect(await write('after the backup')).toEqual(['after the backup']);
    await cloud.hastack('restore --yes', { after: ['--from', backups] });
    await expectIntact(rows);
  });

  it('maintenance --reboot reboots only the named host', async () => {
    const rows = await write('before the reboot');
    const bootIds = async (): Promise<string[]> =>
      Promise.all(HOSTS.map(async (host) => on(host, `cat ${BOOT_ID_FILE}`)));
    const before = await bootIds();
    await cloud.hastack('maintenance --reboot --yes ctl1');
    expect((await bootIds()).map((id, index) => id !== before[index])).toEqual([true, false, false]);
    expect(await on('ctl1', 'ls /var/lib/hastack/marks')).not.toContain('drained');
    await expectIntact(rows);
  });

  it('host replace makes a blank host a member with all data', async () => {
    const rows = await write('before the replacement');
    await cloud.hastack('lab wipe ctl3 --spec');
    await cloud.hastack('lab up');
    await expect(rowsOn('ctl3')).rejects.toThrow(/Can't connect/);
    await cloud.hastack('host replace --yes --old-is-off ctl3');
    await expectIntact(rows);
    const members = await on('ctl3', "rabbitmqctl -q eval 'rabbit_nodes:list_running().'");
    expect(members.match(/rabbit@\w+/g)?.toSorted()).toEqual(HOSTS.map((host) => `rabbit@${host}`));
    await cloud.hastack('plan --detailed-exitcode');
  });
});

/** Every member has exactly these rows, the cluster is healthy, and the admin can use Keystone through the VIP. */
async function expectIntact(rows: readonly string[]): Promise<void> {
  for (const host of HOSTS) expect([host, await rowsOn(host)]).toEqual([host, rows]);
  await soon('healthy', async () => {
    expect(JSON.parse(await cloud.hastack('status --json'))).toMatchObject({ healthy: true });
  });
  expect(await accounts(cloud)).toEqual(expect.arrayContaining([...deployedAccounts]));
}

const onAll = async (script: string) => Promise.all(HOSTS.map(async (host) => on(host, script)));

/** Returns all rows, with the new one. */
async function write(entry: string): Promise<readonly string[]> {
  await sql('ctl1', `INSERT INTO ${LEDGER} VALUES ('${entry}')`);
  const rows = await rowsOn('ctl2');
  expect(rows).toContain(entry);
  return rows;
}

async function rowsOn(host: string): Promise<readonly string[]> {
  const text = await sql(host, `SET wsrep_sync_wait = 1; SELECT entry FROM ${LEDGER} ORDER BY entry`);
  return text.split('\n').filter(Boolean);
}

async function sql(host: string, query: string): Promise<string> {
  return on(host, sh`mariadb -N -e ${query}`);
}

async function on(host: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(await cloud.lab(), host, {
    text: `set -e\n${script}`,
    timeout: 120,
  });
  if (code !== 0) throw new Error(`${host}: ${script}: ${stderr}`);
  return stdout;
}
