// The engine from end to end on this machine: a real probe process, a real server that is really frozen or
// stopped, and hosts whose scripts act on that server. Only systemd and ssh are played.
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { systemClock } from '../lib/system-clock.ts';
import type { Cluster } from '../model/cluster.ts';
import type { RunEvent } from '../model/event.ts';
import { atLeast, type FailureRule } from '../model/failure.ts';
import { seconds } from '../model/seconds.ts';
import type { Transport } from '../remote/transport.ts';
import keystoneFrozen from './catalogue/keystone-frozen.ts';
import powerCutTotal from './catalogue/power-cut-total.ts';
import keystoneStop from './catalogue/keystone-stop.ts';
import type { Drill } from './drill.ts';
import { runDrills } from './engine.ts';
import type { DrillRun } from './run-types.ts';
import { fakeKeystone, type FakeKeystone } from './testing/fake-keystone.ts';

let keystone: FakeKeystone;
let scripts: string[];

beforeEach(async () => {
  keystone = await fakeKeystone();
  scripts = [];
});
afterEach(() => keystone.stop());

/** Hosts that hold what the scripts ask for; systemctl acts on the one server behind them. */
const transport: Transport = {
  connect: async (host) => ({
    host,
    close: async () => undefined,
    run: async ({ text }) => {
      scripts.push(`${host}: ${text}`);
      if (text.startsWith('ip -o addr')) return answer(host === 'ctl1' ? '2: eno1 inet 10.10.1.10/32' : '');
      if (text.includes('systemd-run')) return answer('');
      if (text.includes('--signal=SIGSTOP')) keystone.freeze();
      if (text.includes('--signal=SIGCONT')) keystone.thaw();
      else if (text.startsWith('systemctl stop keystone')) await keystone.stop();
      else if (text.includes('systemctl start keystone')) await keystone.start();
      return answer('', text.startsWith('systemctl is-active') ? 3 : 0);
    },
  }),
};
const answer = (stdout: string, code = 0) => ({ code, stdout, stderr: '' });

const rule = (high: number): FailureRule => ({
  needs: atLeast(1),
  interruption: { 'process-frozen': { terms: [{ name: 'check', seconds: seconds(0, 1, high), source: 'test' }] } },
});

const quick = (drill: Drill, changes: Partial<Drill> = {}): Drill => ({
  ...drill,
  holdSeconds: 1,
  holdAtMostSeconds: 2,
  healWithinSeconds: 5,
  ...changes,
});

function runOf(drills: readonly Drill[], changes: Partial<DrillRun> = {}): { run: DrillRun; events: RunEvent[] } {
  const events: RunEvent[] = [];
  const cluster = {
    vips: [],
    name: 'campus',
    services: {},
    availability: {
      capabilities: { identity: 'critical' },
      tiers: [{ name: 'critical', survives: [], withinSeconds: 5 }],
    },
    twinProfile: [],
  } as unknown as Cluster;
  const login = { user: 'u', userDomain: 'd', password: 'p', project: 'a', projectDomain: 'd', url: keystone.url };
  const run: DrillRun = {
    cluster,
    runId: 'run-1',
    drills,
    transport,
    probes: {
      command: [process.execPath, join(import.meta.dirname, 'testing/probe-main.ts')],
      targets: {
        vantage: 'outside',
        trust: {},
        login,
        database: { host: '127.0.0.1', port: 1, user: 'drill', password: 'x' },
      },
    },
    faultActions: {
      powerReady: async () => undefined,
      powerOff: async () => undefined,
      shutDown: async () => undefined,
      powerOn: async () => undefined,
    },
    health: async () => ({ healthy: true, problems: [] }),
    areServicesUp: async () => true,
    rules: new Map([['keystone', rule(4)]]),
    vipAddress: '10.10.1.10',
    vipHosts: ['ctl1', 'ctl2', 'ctl3'],
    ownDatabaseVip: false,
    controlHosts: ['ctl1', 'ctl2', 'ctl3'],
    members: (component) => (component === 'keystone' ? ['ctl1', 'ctl2', 'ctl3'] : []),
    suspectTimeout: 2,
    // Order, loss and healing are judged here; this machine is shared.
    tolerance: 3,
    versions: {},
    lab: true,
    command: 'hastack drill',
    emit: (event) => events.push(event),
    clock: systemClock,
    ...changes,
  };
  return { run, events };
}

describe('runDrills', () => {
  it('measures a frozen service, heals it, and reports who restored it', { timeout: 60_000 }, async () => {
    const { run, events } = runOf([quick(keystoneFrozen)]);
    const report = await runDrills(run);
    const drill = report.drills[0];
    const get = drill?.probes.find((probe) => probe.name === 'http-get');
    const at = (kind: string): number => drill?.marks.find((mark) => mark.kind === kind)?.at ?? Number.NaN;
    // Requests held for less than their deadline when the heal came are answered in time.
    const frozen = at('healed') - at('faulted');
    expect(drill?.fault).toEqual({ kind: 'unit-frozen', target: 'process/ctl2/keystone.service' });
    expect(get?.measuredSeconds).toBeGreaterThan(frozen - 1.5);
    expect(get?.measuredSeconds).toBeLessThan(frozen + 0.3 + 2 * (drill?.control?.loopLagSeconds ?? 0));
    expect(get?.outages[0]?.from).toBeGreaterThan(at('fault') - 0.5);
    expect(drill).toMatchObject({ serviceRestoredBy: 'hastack', partRestoredBy: 'hastack', vipHolder: 'ctl1' });
    // One of three Keystones: others answer meanwhile.
    expect(get?.predicted).toEqual(seconds(0, 0, 4));
    expect(drill?.control?.requests).toBeGreaterThan(100);
    expect(['pass', 'inconclusive']).toContain(drill?.verdict);
    const order = scripts.map((each) => /systemd-run|SIGSTOP/.exec(each)?.[0]).filter((each) => each !== undefined);
    expect(order.slice(0, 2)).toEqual(['systemd-run', 'SIGSTOP']);
    expect(events.some((event) => event.event === 'step-finished' && event.name === 'drill keystone-frozen')).toBe(
      true,
    );
  });

  it(
    'counts an outage that only the repair ends until then, not until the repair begins',
    { timeout: 60_000 },
    async () => {
      const { run } = runOf([quick(keystoneFrozen, { untilRepaired: true })]);
      const drill = (await runDrills(run)).drills[0];
      const get = drill?.probes.find((probe) => probe.name === 'http-get');
      expect(get?.outages[0]).toMatchObject({ openEnded: false });
      expect(get?.afterHeal.requests).toBe(0);
    },
  );

  it('fails a drill in which a request failed that none may', { timeout: 60_000 }, async () => {
    const { run } = runOf([quick(keystoneStop)], { maxAttempts: 1 });
    const drill = (await runDrills(run)).drills[0];
    expect(drill?.probes.find((probe) => probe.name === 'http-get')?.failed).toBeGreaterThan(0);
    expect(['fail', 'inconclusive']).toContain(drill?.verdict);
    if (drill?.verdict === 'fail') expect(drill.reason).toContain('none may');
  });

  it('says why probes cannot start, though their process goes on listening', { timeout: 20_000 }, async () => {
    await keystone.stop();
    const { run } = runOf([quick(keystoneFrozen)]);
    const drill = (await runDrills(run)).drills[0];
    expect(drill).toMatchObject({ verdict: 'fail', probes: [] });
    expect(drill?.reason).toContain('ECONNREFUSED');
    expect(scripts.some((script) => script.includes('SIGSTOP'))).toBe(false);
  });

  it('refuses when the cluster is not healthy, and touches nothing', async () => {
    const health = async () => ({ healthy: false, problems: ['galera on ctl2: not Synced'] });
    const { run } = runOf([quick(keystoneFrozen)], { health, calmSeconds: 0 });
    const report = await runDrills(run);
    expect(report.drills[0]).toMatchObject({ verdict: 'refused', probes: [] });
    expect(report.drills[0]?.reason).toContain('not Synced');
    expect(scripts).toEqual([]);
  });

  it('refuses what is about clusters of another shape', async () => {
    const { run } = runOf([quick(keystoneFrozen, { shape: ({ name }) => name !== 'campus' })]);
    expect((await runDrills(run)).drills[0]).toMatchObject({
      verdict: 'refused',
      reason: expect.stringMatching(/another shape: wanted/),
    });
    expect(scripts).toEqual([]);
  });

  it('takes a whole cluster down on twins only', async () => {
    const { run } = runOf([powerCutTotal], { lab: false });
    expect((await runDrills(run)).drills[0]).toMatchObject({
      verdict: 'refused',
      reason: expect.stringMatching(/twins only/),
    });
    expect(scripts).toEqual([]);
  });

  it('takes nothing from instances on real servers', async () => {
    const { run } = runOf([quick(keystoneFrozen, { crowds: true })], { lab: false });
    const cluster = sampleCluster();
    const hosts = cluster.hosts.map((host) => ({ ...host, roles: [...host.roles, 'compute' as const] }));
    expect((await runDrills({ ...run, cluster: { ...cluster, hosts } })).drills[0]).toMatchObject({
      verdict: 'refused',
      reason: expect.stringMatching(/may run instances of users/),
    });
  });

  it('has told of the drills that were over when it is aborted', { timeout: 60_000 }, async () => {
    const abort = new AbortController();
    const { run } = runOf([{ ...keystoneFrozen, services: ['missing'] }, keystoneFrozen], { signal: abort.signal });
    const told: number[] = [];
    const running = runDrills(run, ({ drills }) => {
      told.push(drills.length);
      abort.abort(new Error('interrupted'));
    });
    await expect(running).rejects.toMatchObject({ code: 'interrupted' });
    expect(told).toEqual([1]);
  });

  it('heals when it is aborted during the fault', { timeout: 60_000 }, async () => {
    const abort = new AbortController();
    const { run } = runOf([quick(keystoneFrozen, { holdSeconds: 20, holdAtMostSeconds: 30 })], {
      signal: abort.signal,
      emit: (event) => {
        if (event.event === 'note' && event.message.includes('took effect')) abort.abort(new Error('interrupted'));
      },
    });
    await expect(runDrills(run)).rejects.toMatchObject({ code: 'interrupted' });
    expect(scripts.some((script) => script.includes('SIGCONT') && !script.includes('systemd-run'))).toBe(true);
    expect((await fetch(keystone.url)).status).toBe(200);
  });
});
