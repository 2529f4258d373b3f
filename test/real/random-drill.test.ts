// Negative controls of `drill --random`: the twins are sabotaged while it runs, and it must name the violated invariant.
// Also: no fault outlives an interrupted or killed drill. On deployed, healthy twins; all four controls need instance HA:
//   HASTACK_TWINS=campaigns/instance-ha.yaml npx vitest run --project real test/real/random-drill.test.ts
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DATABASE_UNIT } from '../../src/drills/random/layout.ts';
import { scheduleRound } from '../../src/drills/random/schedule.ts';
import { faultText } from '../../src/drills/random/text.ts';
import { specLayout } from '../../src/drills/testing/random-layout.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import type { LabStatus } from '../../src/lab/status.ts';
import type { RandomDrillReport } from '../../src/model/random-drill.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { HASTACK, SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';

const HARMLESS = 'keystone.service frozen';

describe.skipIf(TWINS === undefined)('a random drill', { timeout: 30 * MINUTES }, () => {
  it('finds deleted rows, a second QEMU and a service that stays hung', async () => {
    const { compute } = specLayout(SPEC).layout;
    const [cache = ''] = hostsWith('memcached.service');
    const drill = await duringFault(HARMLESS, '--recover-within', '30s');
    onTestFinished(async () => void (await on(cache, 'systemctl kill --signal=CONT memcached')));
    await Promise.all([
      Promise.any(hostsWith(DATABASE_UNIT).map(async (host) => on(host, 'mariadb -e "DELETE FROM hastack_drill.seq"'))),
      on(cache, 'systemctl kill --signal=STOP memcached'),
      compute.length > 1 ? duplicateInstance(compute) : undefined,
    ]);
    // The drill's clean-up needs the cache.
    await drill.says('healthy after');
    await on(cache, 'systemctl kill --signal=CONT memcached');
    const { code, report, violated } = await drill.result();
    expect([code, ...violated]).toEqual([
      1,
      'no-write-lost',
      ...(compute.length > 1 ? ['no-instance-twice'] : []),
      'recovers-unattended',
    ]);
    expect(report.rounds[0]?.problems.join('\n')).toMatch(/memcached/i);
  });

  it('finds a healthy host that is fenced', async ({ skip }) => {
    const { fenceable, members } = specLayout(SPEC).layout;
    const victim = fenceable.at(-1) ?? skip('the spec has no fencing');
    const drill = await duringFault(HARMLESS);
    await on(members[0] ?? '', `stonith_admin --reboot ${victim}`);
    const { code, report, violated } = await drill.result();
    expect([code, ...violated]).toEqual([1, 'no-healthy-host-fenced']);
    expect(report.power[0]).toMatchObject({ host: victim, wasOn: true });
  });

  it('heals its fault on Ctrl-C', async () => {
    const drill = await duringFault(HARMLESS);
    const state = async () => on(drill.host, 'ps -o stat= -p "$(systemctl show --value -p MainPID keystone)"');
    expect(await state()).toMatch(/^T/);
    drill.signal('SIGINT');
    expect(await drill.result()).toMatchObject({ code: 130, report: { verdict: 'inconclusive' } });
    expect(await state()).not.toMatch(/^T/);
  });

  it('leaves no host off after kill -9', async () => {
    const lab = async () => JSON.parse(await hastack('lab', 'status', '--json', SPEC)) as LabStatus;
    const drill = await duringFault('power off');
    drill.signal('SIGKILL');
    expect((await lab()).faults).toHaveLength(1);
    await until('the fault has ended', 200, async () => (await lab()).faults.length === 0);
    await untilHealthy();
  });
});

/** Starts a drill of one fault with this text, and resolves when it has taken effect. */
async function duringFault(text: string, ...flags: readonly string[]) {
  const { seed, host, line } = seedFor(text);
  await untilHealthy();
  const words = ['drill', '--lab', '--random', '--json', '--seed', String(seed), '--faults', '1', ...flags, SPEC];
  const child = spawn(HASTACK, words, { detached: true });
  const closed = once(child, 'close');
  onTestFinished(() => void child.kill('SIGTERM'));
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (data) => (stdout += String(data)));
  child.stderr.on('data', (data) => (stderr += String(data))).pipe(process.stderr);
  const says = async (expected: string): Promise<void> => {
    await until(expected, 1200, async () => stderr.includes(expected) || child.exitCode !== null);
    expect(stderr + stdout).toContain(expected);
  };
  await says(line);
  const result = async () => {
    await closed;
    const report = JSON.parse(stdout) as RandomDrillReport;
    for (const { name, status, detail } of report.invariants) say(`${name} ${status}: ${detail}`);
    const violated = report.invariants.filter(({ status }) => status === 'violated').map(({ name }) => name);
    return { code: child.exitCode, report, violated };
  };
  return { host, says, result, signal: (name: NodeJS.Signals) => process.kill(-(child.pid ?? Number.NaN), name) };
}

function seedFor(text: string) {
  const { layout } = specLayout(SPEC);
  for (let seed = 0; seed < 50_000; seed += 1) {
    const [first] = scheduleRound(layout, seed, 1);
    if (first !== undefined && first.seconds >= 24 && faultText(first).includes(text))
      return { seed, host: first.fault.host, line: faultText(first) };
  }
  throw new Error(`no schedule begins with: ${text}`);
}

/** A real QEMU with the UUID of a running instance, on another host. It has no disk, so it damages nothing. */
async function duplicateInstance(compute: readonly string[]): Promise<void> {
  const uuids = await Promise.all(
    compute.map(async (host) => (await on(host, 'virsh list --uuid | head -n 1')).trim()),
  );
  const index = uuids.findIndex((uuid) => uuid !== '');
  const qemu = `qemu-system-x86_64 -machine none -nodefaults -display none -uuid ${uuids[index]}`;
  await on(compute.at(index - 1) ?? '', `systemd-run --collect --property=RuntimeMaxSec=20 ${qemu}`);
}

function hostsWith(unit: string): readonly string[] {
  return specLayout(SPEC).layout.hosts.flatMap(({ name, units }) => (units.includes(unit) ? [name] : []));
}

async function untilHealthy(): Promise<void> {
  await until('the cluster is healthy', 600, async () => (await json<Status>('status')).healthy);
}
