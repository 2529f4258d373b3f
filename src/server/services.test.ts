import { describe, expect, it } from 'vitest';

import { cloudCluster } from '../../test/support/sample-cluster.ts';
import { parseClusterState } from '../components/pacemaker/cluster-state.ts';
import type { ClusterState } from '../components/pacemaker/cluster-state.ts';
import { Services } from '../console/contract/services.ts';
import { systemClock } from '../lib/system-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { FakeTransport } from '../remote/fake.ts';
import type { FakeHandler } from '../remote/fake.ts';
import { backendsOf, parseDf, parseStat, resourcesOf } from './service-answers.ts';
import { ServiceLooks } from './services.ts';
import { CEPH_DF, CRM_MON, SHOW_STAT } from './testing/service-output.ts';

describe('Pacemaker', () => {
  const cluster = parseClusterState(CRM_MON) as ClusterState;
  const found = (id: string, changed: Partial<ClusterState> = {}) =>
    resourcesOf({ ...cluster, ...changed }).resources.filter((each) => each.id === id);

  it('has one resource for a clone, without the hosts that are lost', () => {
    expect(found('memcached')).toMatchObject([{ state: 'started', hosts: ['ctl1', 'ctl2', 'ctl3'] }]);
    const nodes = [{ host: 'ctl3', state: 'unclean' }] as const;
    expect(found('memcached', { nodes })).toMatchObject([{ state: 'started', hosts: ['ctl1', 'ctl2'] }]);
    expect(found('fence-ctl1', { nodes })).toMatchObject([{ state: 'stopped', hosts: [] }]);
  });

  it('tells a failure from a resource that was disabled', () => {
    const failures = [{ resource: 'memcached', host: 'ctl1', reason: 'start failed' }];
    expect(found('memcached', { failures })).toMatchObject([{ state: 'failed', failures: [{ host: 'ctl1' }] }]);
    const resources = [{ id: 'a', agent: 'systemd:a', hosts: [], runs: false, toldToStop: true }];
    expect(found('a', { resources })).toMatchObject([{ state: 'disabled' }]);
  });
});

describe('HAProxy', () => {
  it('names the balancers that disagree, and adds up sessions', () => {
    const busy = SHOW_STAT.replace('keystone,ctl1,0,0,0', 'keystone,ctl1,0,0,4');
    const said = [busy, busy.replace(',UP,', ',DOWN 1/2,'), ''];
    const server = { onlyFrom: [], backup: false, sessions: 0 };
    expect(backendsOf(said.map((text, index) => ({ host: `lb${index}`, rows: parseStat(text) })))).toEqual({
      balancers: ['lb0', 'lb1'],
      silent: ['lb2'],
      backends: [
        {
          name: 'galera',
          servers: [
            { ...server, name: 'ctl1', state: 'down', onlyFrom: ['lb1'] },
            { ...server, name: 'ctl2', state: 'down', backup: true },
          ],
        },
        {
          name: 'keystone',
          servers: [
            { ...server, name: 'ctl1', state: 'up', sessions: 8 },
            { ...server, name: 'ctl2', state: 'drained' },
          ],
        },
      ],
    });
  });
});

it('takes an answer that is cut off or empty for none', () => {
  expect(parseStat(SHOW_STAT.slice(0, -40))).toEqual([]);
  expect(parseDf(CEPH_DF.slice(0, -1))).toBeUndefined();
  expect(parseDf('{"stats":{"total_bytes":0,"total_used_raw_bytes":0},"pools":[]}')).toBeUndefined();
});

it('answers from the hosts that are left, and says when a service does not', async () => {
  const { services } = cloudCluster();
  const cluster = cloudCluster({
    services: { ...services, ceph: { hosts: ['ctl1', 'ctl2', 'ctl3'], devices: ['/dev/sdb'] } },
  });
  const stop = new AbortController();
  const look = async (answer: (text: string) => string) => {
    const host: FakeHandler = ({ text }) => ({ code: 0, stdout: answer(text), stderr: '' });
    const transport = new FakeTransport(
      new Map([
        ['ctl2', host],
        ['ctl3', host],
      ]),
    );
    const world = { clock: systemClock, random: systemRandom, emit: () => undefined, signal: stop.signal };
    const looks = new ServiceLooks({ ...world, cluster, transport, command: 'serve', stateRoot: '/nowhere' });
    await expect.poll(async () => Object.values(await looks.now())).not.toContain('asking');
    const found = Services.parse(await looks.now());
    await looks.close();
    return found;
  };
  expect(await look((text) => (text.includes('show stat') ? SHOW_STAT : CEPH_DF))).toMatchObject({
    pacemaker: 'absent',
    haproxy: { balancers: ['ctl2', 'ctl3'], silent: ['ctl1'] },
    ceph: { totalBytes: 9 * 2 ** 40, pools: [{ name: '.mgr' }, { used: 0.25 }, { storedBytes: 2100 * 2 ** 30 }] },
  });
  expect(await look(() => '')).toEqual({ pacemaker: 'absent', haproxy: 'silent', ceph: 'silent' });
  stop.abort();
});
