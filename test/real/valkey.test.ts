// Valkey and Gnocchi without instances, on three twins. The steps build on each other.
//   HASTACK_DEPLOY=add-ons-pacemaker npm run real -- test/real/valkey.test.ts
import { rm } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ADMIN_PROGRAM } from '../../src/components/gnocchi/config.ts';
import { MEMBER } from '../../src/components/valkey/config.ts';
import { DATA, STOP } from '../../src/components/valkey/members.ts';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { MINUTES, say, scratch } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { soon } from './support/twin-cloud.ts';

const START = 'systemctl start --no-block valkey-sentinel valkey-server';
let lab: Lab;
let backups: string;
let [primary, current, stale] = ['', '', ''];

describe.skipIf(TWINS === undefined)('Valkey', { timeout: 20 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    [stale = '', current = '', primary = ''] = lab.cluster.hosts.map(({ name }) => name);
    backups = await scratch();
    await healthy();
  }, 6 * MINUTES);

  afterAll(async () => rm(backups, { recursive: true, force: true }));

  it('passes the drill', async () => {
    const [drill] = (await json<DrillReport>('drill', '--yes', SPEC, 'valkey-primary-off')).drills;
    say(JSON.stringify(drill?.probes.map(({ timeline: _timeline, ...probe }) => probe)));
    expect(drill?.verdict, drill?.reason).toBe('pass');
  });

  it('is restored from a backup', async () => {
    await healthy();
    await on(primary, `${MEMBER} promote`);
    await write('backed-up');
    await hastack('backup', '--to', backups, '--lab', SPEC);
    await write('later');
    await hastack('restore', '--yes', '--from', backups, '--lab', SPEC);
    await expectEverywhere('backed-up');
    for (const host of [primary, current, stale]) await on(host, `grep -rqa later ${DATA}.before-restore-*`);
  });

  it('promotes no restarted replica while the primary is away', async () => {
    await on(primary, `${MEMBER} promote`);
    await on(stale, STOP);
    await write('newest', 1);
    for (const host of [current, primary]) await on(host, STOP);
    await on(primary, 'rm -r /var/lib/valkey/appendonlydir');
    for (const host of [stale, current, primary]) await on(host, START);
    // Longer than two attempts of the sentinels.
    await sleep(40_000);
    for (const host of [stale, current]) expect(await on(host, `${MEMBER} state || :`)).toBe('replica, not in sync');
  });

  it('does not keep the databases from being backed up meanwhile', async () => {
    const said = expect.stringMatching(/lacks Gnocchi's measures[^]*galera/);
    await expect(hastack('backup', '--to', backups, '--lab', SPEC)).rejects.toMatchObject({ code: 1, stdout: said });
  });

  it('is recovered from the replica that wrote last', async () => {
    await hastack('recover', '--yes', '--lab', SPEC);
    expect(await on(current, `${MEMBER} state`)).toBe('primary');
    await expectEverywhere('newest');
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });
});

async function write(value: string, replicas = 2): Promise<void> {
  const commands = `printf 'set hastack-test ${value}\\nwaitaof 1 ${replicas} 9000\\n'`;
  // A stale replica's files must be older by more than their resolution.
  expect(await on(primary, `sleep 2; ${commands} | ${MEMBER} cli --raw`)).toBe(`OK\n1\n${replicas}`);
}

async function expectEverywhere(value: string): Promise<void> {
  await soon('all is healthy', healthy, 5 * MINUTES);
  for (const host of [primary, current, stale])
    expect(await on(host, `${MEMBER} cli --raw get hastack-test`)).toBe(value);
  await on(stale, `${ADMIN_PROGRAM} probe 60`);
}

async function on(host: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, host, { text: script, timeout: 600 });
  expect(code, `${script}: ${stdout}${stderr}`).toBe(0);
  return stdout.trim();
}
