// What hosts say of their use, and a server that is emptied, from an API that is made up.
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import { systemClock } from '../lib/system-clock.ts';
import { emptyHost, useHost } from '../operations/maintenance/empty-host.ts';
import { Cloud } from './cloud.ts';
import { Drains } from './drain.ts';
import { parseUse } from './host-use.ts';
import { fakeCloud } from './testing/fake-cloud.ts';
import type { FakeCloud } from './testing/fake-cloud.ts';

it('reads load, memory, disks and failed units', () => {
  const said = [
    'load 3.42 2.80 2.11 4/812 40012',
    'up 86400.10 30123456.78',
    'processors 16',
    'kernel 6.12.57+deb13-amd64',
    'total 4194304 kB',
    'available 1048576 kB',
    'disk /dev/md0 100 75 25 75% /',
    'out haproxy',
    'failed cinder-volume.service loaded failed failed OpenStack Cinder Volume Server',
    '',
  ];
  expect(parseUse('ctl1', said.join('\n'))).toEqual({
    name: 'ctl1',
    upSeconds: 86_400,
    load: 3.42,
    processors: 16,
    memoryMiB: 4096,
    memoryUsedMiB: 3072,
    disks: [{ path: '/', used: 0.75 }],
    failedUnits: ['cinder-volume.service'],
    isOut: true,
    kernel: '6.12.57+deb13-amd64',
  });
  // A host whose script was cut off has said nothing of the rest.
  expect(parseUse('ctl1', 'load 1 1 1')).toMatchObject({ load: 1, processors: 0, disks: [], failedUnits: [] });
});

describe('draining', () => {
  let api: FakeCloud;
  let cloud: Cloud;
  let drains: Drains;
  /** Moves take no time here. */
  const clock = { ...systemClock, sleep: async (_ms: number, signal?: AbortSignal) => systemClock.sleep(1, signal) };
  beforeEach(async () => {
    api = await fakeCloud(10, ['cmp1', 'cmp2']);
    const login = { url: api.url, user: 'admin', password: 'secret', project: { name: 'admin' } };
    cloud = new Cloud({ login, trust: {}, owner: 'campus', clock: systemClock });
    drains = new Drains(cloud, clock, cloudCluster());
  });
  afterEach(async () => {
    await cloud.close();
    await api.close();
  });

  it('says first what it would do, and does nothing then', async () => {
    const plan = await drains.plan('cmp1');
    expect(plan).toMatchObject({ host: 'cmp1', needMiB: 4 * 4096, refusal: null, stay: ['desktop-5'] });
    expect(plan.move).toEqual(['desktop-1', 'desktop-3', 'desktop-7', 'desktop-9']);
    expect(api.asked.filter((each) => !each.startsWith('GET'))).toEqual(['POST /v3/auth/tokens']);
  });

  it('moves what runs and puts nothing new there, until the server is used again', async () => {
    await drains.begin('cmp1');
    while (drains.progress('cmp1')?.ended !== true) await systemClock.sleep(5);
    expect(drains.progress('cmp1')).toEqual({ left: 0, failed: [], ended: true });
    expect(api.instances.filter(({ host }) => host === 'cmp1').map(({ name }) => name)).toEqual(['desktop-5']);
    expect([...api.disabled]).toEqual(['cmp1']);
    await drains.end('cmp1');
    expect([...api.disabled]).toEqual([]);
  });

  it('is refused where the others have no room, or there are none', async () => {
    api.memoryMiB = 4096;
    expect(await drains.plan('cmp1')).toMatchObject({ refusal: 'no-room' });
    await expect(drains.begin('cmp1')).rejects.toMatchObject({ code: 'refused' });
    api.disabled.add('cmp2');
    expect(await drains.plan('cmp1')).toMatchObject({ refusal: 'alone' });
    await expect(drains.plan('ctl1')).rejects.toMatchObject({ message: 'ctl1 runs no instances' });
    expect([...api.disabled]).toEqual(['cmp2']);
  });
});

it('shuts down what cannot move, when that is wanted, and starts it with its host', async () => {
  const api = await fakeCloud(4, ['cmp1']);
  const login = { url: api.url, user: 'admin', password: 'secret', project: { name: 'admin' } };
  const cloud = new Cloud({ login, trust: {}, owner: 'campus', clock: systemClock });
  const desk = { loggedIn: cloud.loggedIn.bind(cloud), clock: systemClock };
  const stay = { stopInstances: false, tell: () => undefined };
  try {
    await expect(emptyHost(desk, 'cmp1', stay)).rejects.toThrow('the other hosts lack the capacity');
    expect(api.disabled.size).toBe(0);
    expect(await emptyHost(desk, 'cmp1', { ...stay, stopInstances: true })).toBe('0 moved, 4 shut down');
    expect(new Set(api.instances.map(({ status }) => status))).toEqual(new Set(['SHUTOFF']));
    // Its owner does not want it any more.
    for (const each of api.instances.slice(0, 1)) each.metadata = {};
    expect(await useHost(desk, 'cmp1')).toBe('3 instances started again');
    expect(api.instances.map(({ status, metadata }) => [status, metadata])).toEqual([
      ['SHUTOFF', {}],
      ...Array.from({ length: 3 }, () => ['ACTIVE', {}]),
    ]);
  } finally {
    await cloud.close();
    await api.close();
  }
});
