import { expect, it } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import type { Cluster } from '../model/cluster.ts';
import type { DrillHosts } from './hosts.ts';
import { awaitBoot, healthPeriodMs, isShortOfCpu } from './twin-load.ts';

const cloud = { services: { nova: {} } } as unknown as Cluster;
const identity = { services: {} } as Cluster;

it.each([
  ['a rehearsal of a whole cloud', { lab: true, tolerance: 3, cluster: cloud }, true, 20_000],
  ['a strict run', { lab: true, tolerance: 1, cluster: cloud }, false, 5000],
  ['real servers', { lab: false, tolerance: 1, cluster: cloud, ownKernels: true }, false, 5000],
  ['controllers without Nova', { lab: true, tolerance: 3, cluster: identity }, false, 1000],
  ['twins with their own kernel', { lab: true, tolerance: 1, cluster: identity, ownKernels: true }, true, 10_000],
])('limits the load of %s', (_name, hosts, slow, period) => {
  expect([isShortOfCpu(hosts), healthPeriodMs(hosts)]).toEqual([slow, period]);
});

it.each([
  [['running'], 0, 0],
  [['unreachable', 'initializing', 'starting', 'degraded'], 0, 15_000],
  [['starting'], 0, 60_000],
  [['starting', 'running'], 40_000, 40_000],
  [['running'], Infinity, 60_000],
])('waits for a boot that reports %j and has its services up at %d ms', async (states: string[], upAt, waited) => {
  let now = 0;
  const clock = { ...systemClock, monotonic: () => now, sleep: async (ms: number) => void (now += ms) };
  const run = async () => {
    const stdout = states.length > 1 ? states.shift() : states[0];
    if (stdout === 'unreachable') throw new Error(stdout);
    return { stdout };
  };
  const areServicesUp = async () => now >= upAt;
  await awaitBoot({ clock, areServicesUp }, { run } as unknown as DrillHosts, { names: ['ctl1'], deadlineMs: 60_000 });
  expect(now).toBe(waited);
});
