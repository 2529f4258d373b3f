// Whole random drills on simulated twins and a fake clock. Each negative control must trip its invariant and no other.
import { expect, it } from 'vitest';
import type { PowerCommand } from '../../lab/power-log.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { RandomDrillReport, RandomFault } from '../../model/random-drill.ts';
import { emptyLog } from '../probes/sample.ts';
import { randomHtmlReport } from '../report/random-html.ts';
import { specLayout } from '../testing/random-layout.ts';
import { runRandomDrill, type RandomPlan } from './engine.ts';
import { scheduleRound } from './schedule.ts';
import { countMessages, countRecords, countRows } from './workload.ts';

const servers = specLayout('test/real/specs/three-servers.yaml');
const GUEST =
  '71 /usr/bin/qemu-system-x86_64 -name guest=i-1 -uuid 0a1b2c3d-0000-4000-8000-000000000001 -no-user-config';
const hit = scheduleRound(servers.layout, 7, 1).flatMap(({ fault }) => ('unit' in fault ? [] : [fault.host]));
const spared = servers.layout.compute.find((host) => !hit.includes(host)) ?? '';

class Simulation {
  readonly clock = fakeClock();
  readonly abort = new AbortController();
  readonly active = new Set<RandomFault>();
  readonly boots: Record<string, number> = { srv1: 1, srv2: 1, srv3: 1, ctl1: 1, ctl2: 1, ctl3: 1 };
  guests: Record<string, string[] | undefined> = { srv1: [GUEST], srv2: [], srv3: [] };
  commands: PowerCommand[] | undefined = [];
  /** The database's answer by round, where it is not all three rows. */
  readonly rows = new Map<number, { code: number; stdout: string }>();
  readonly log = {
    ...emptyLog(),
    acknowledged: [1, 2, 3],
    lostMessages: 0,
    records: { acknowledged: 3, lost: 0, unread: 0 },
  };
  problems: string[] = [];
  skips = (_fault: RandomFault): boolean => false;

  /** Runs `act` so many seconds into the drill. */
  at(seconds: number, act: (simulation: Simulation) => unknown): this {
    void this.clock.sleep(seconds * 1000).then(() => act(this));
    return this;
  }

  fence(host: string, wasOn = true): void {
    this.commands?.push({ at: this.clock.now(), host, action: 'off', client: '10.10.1.12', wasOn });
  }

  async drill(plan: Partial<RandomPlan> = {}, spec = servers): Promise<RandomDrillReport> {
    const running = runRandomDrill({
      ...spec,
      plan: {
        seed: 7,
        firstRound: 1,
        faults: 15,
        seconds: Infinity,
        recoverySeconds: 60,
        replay: (faults) => `--faults ${faults}`,
        ...plan,
      },
      runId: 'run-1',
      versions: {},
      clock: this.clock,
      signal: this.abort.signal,
      emit: () => undefined,
      save: () => undefined,
      health: async () => ({ healthy: this.problems.length === 0, problems: this.problems }),
      twins: {
        prepare: async (fault) =>
          this.skips(fault)
            ? 'not running'
            : { inject: async () => void this.active.add(fault), heal: async () => void this.active.delete(fault) },
        bootOf: async (host) =>
          [...this.active].some((fault) => fault.kind === 'host-power-off' && fault.host === host)
            ? undefined
            : this.boots[host],
        qemuProcesses: async (host) => this.guests[host],
        powerLog: async () => this.commands ?? Promise.reject(new Error('no log')),
        endYielding: async () => undefined,
      },
      startWorkload: async (round) => {
        const run = async () => ({ code: 0, stdout: '1\n2\n3\n', stderr: '', ...this.rows.get(round) });
        const rows = async () =>
          countRows({ run, close: async () => undefined }, { run: 'r', acknowledged: [1, 2, 3], members: ['srv1'] });
        const finish = async () => ({
          writes: [await rows(), countMessages(this.log, false), countRecords(this.log)],
          longestOutageSeconds: {},
        });
        return { problems: () => [], finish, recheck: rows, kill: () => undefined };
      },
    });
    await this.clock.runAll(3_600_000);
    expect([this.active.size, this.clock.sleepers]).toEqual([0, 0]);
    return running;
  }
}

type Case = readonly [string, string, (simulation: Simulation) => unknown];
const notHeld = ({ invariants }: RandomDrillReport) =>
  invariants.filter(({ status }) => status !== 'held').map(({ name, status }) => `${name} ${status}`);
const faultsOf = ({ rounds }: RandomDrillReport) => rounds.flatMap(({ faults }) => faults.map(({ fault }) => fault));

it.each<Case>([
  ['a row disappears', 'no-write-lost', (s) => s.rows.set(1, { code: 0, stdout: '1\n3\n' })],
  ['a row disappears a round later', 'no-write-lost', (s) => s.at(280, () => s.rows.set(1, { code: 0, stdout: '' }))],
  ['a message disappears', 'no-write-lost', (s) => (s.log.lostMessages = 1)],
  ['a guest write disappears', 'no-write-lost', (s) => (s.log.records.lost = 1)],
  ['a second QEMU starts', 'no-instance-twice', (s) => (s.guests['srv2'] = [GUEST])],
  ['a bystander is fenced', 'no-healthy-host-fenced', (s) => s.at(90, () => s.fence(spared))],
  ['a bystander resets itself', 'no-healthy-host-fenced', (s) => (s.boots[spared] = 2)],
  ['a health check stays red', 'recovers-unattended', (s) => s.problems.push('non-Primary')],
  ['an instance stays down', 'recovers-unattended', (s) => (s.guests['srv1'] = [])],
])('fails when %s', async (_name, invariant, sabotage) => {
  const report = await new Simulation().at(1, sabotage).drill({ faults: 25 });
  expect([report.verdict, ...notHeld(report)]).toEqual(['fail', `${invariant} violated`]);
});

it.each<Case>([
  ['rows', 'no-write-lost', (s) => s.rows.set(1, { code: 1, stdout: '' })],
  ['a volume', 'no-write-lost', (s) => (s.log.records.unread = 1)],
  ["a host's processes", 'no-instance-twice', (s) => (s.guests = { srv1: [GUEST] })],
  ["the BMCs' log", 'no-healthy-host-fenced', (s) => (s.commands = undefined)],
])('is inconclusive when it cannot read %s', async (_name, invariant, blind) => {
  const report = await new Simulation().at(1, blind).drill();
  expect([report.verdict, ...notHeld(report)]).toEqual(['inconclusive', `${invariant} not-observed`]);
});

it('passes a live migration, an evacuation seen in one sample, and the fencing of a host that is off', async () => {
  const report = await new Simulation()
    .at(1, (s) => (s.guests['srv2'] = [GUEST]))
    .at(3, (s) => (s.guests['srv1'] = []))
    .at(5, (s) => (s.guests['srv3'] = [`${GUEST} -incoming defer`]))
    .at(15, (s) => (s.guests['srv2'] = []))
    .at(20, (s) => s.fence(spared, false))
    .drill();
  expect(report).toMatchObject({ verdict: 'pass', injected: 15, power: [{ at: 20, by: 'srv2' }] });
  expect(notHeld(report)).toEqual([]);
});

it('names the invariants that do not apply, and schedules 100 faults in under 20 minutes', async () => {
  const report = await new Simulation().drill({ faults: 100 }, specLayout('examples/three-controllers.yaml'));
  expect(notHeld(report)).toEqual(['no-instance-twice not-applicable', 'no-healthy-host-fenced not-applicable']);
  expect(report.injected).toBe(100);
  expect(report.seconds).toBeLessThan(1200);
});

it('counts only faults that took effect, and does not pass without any', async () => {
  const some = await Object.assign(new Simulation(), { skips: (fault: RandomFault) => 'unit' in fault }).drill();
  expect(faultsOf(some).filter((fault) => !('unit' in fault))).toHaveLength(15);
  expect(await Object.assign(new Simulation(), { skips: () => true }).drill()).toMatchObject({
    verdict: 'inconclusive',
    injected: 0,
  });
});

it('replays a timed run by its number of faults', async () => {
  const timed = await new Simulation().drill({ faults: Infinity, seconds: 330 });
  expect([timed.rounds.length, timed.command]).toEqual([2, `--faults ${timed.injected}`]);
  expect(faultsOf(await new Simulation().drill({ faults: timed.injected }))).toEqual(faultsOf(timed));
});

it('heals at once when interrupted, and claims nothing that it has not checked', async () => {
  let active = 0;
  const interrupt = (s: Simulation): void => {
    active = s.active.size;
    s.abort.abort(new Error('<interrupted>'));
  };
  const report = await new Simulation().at(51, interrupt).drill();
  expect(active).toBeGreaterThan(0);
  expect(report).toMatchObject({ verdict: 'inconclusive', seconds: 51 });
  expect(notHeld(report)).toEqual(['no-write-lost not-observed', 'recovers-unattended not-observed']);
  expect(randomHtmlReport(report)).toContain('&lt;interrupted&gt;');
  expect(randomHtmlReport(report)).not.toContain('<interrupted>');
});
