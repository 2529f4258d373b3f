import { expect, it } from 'vitest';
import type { Cluster } from '../model/cluster.ts';
import { healthPeriodMs, isShortOfCpu } from './twin-load.ts';

const cloud = { services: { nova: {} } } as unknown as Cluster;
const identity = { services: {} } as Cluster;

it.each([
  ['a rehearsal of a whole cloud', { lab: true, tolerance: 3, cluster: cloud }, true, 20_000],
  ['a strict run', { lab: true, tolerance: 1, cluster: cloud }, false, 5000],
  ['real servers', { lab: false, tolerance: 1, cluster: cloud, ownKernels: true }, false, 5000],
  ['controllers without Nova', { lab: true, tolerance: 3, cluster: identity }, false, 1000],
  ['twins with their own kernel', { lab: true, tolerance: 1, cluster: identity, ownKernels: true }, true, 1000],
])('limits the load of %s', (_name, hosts, slow, period) => {
  expect([isShortOfCpu(hosts), healthPeriodMs(hosts)]).toEqual([slow, period]);
});
