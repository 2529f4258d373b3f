// `host remove` on a cloud in memory, killed after every change that it makes. The deployment of the smaller cluster is left out:
// apply.test.ts kills that.
import { readFileSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import { removeHost } from '../../src/operations/remove/flow.ts';
import type { HostRemoval, Surroundings } from '../../src/operations/remove/flow.ts';
import { fakeClock } from '../../src/lib/fake-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import type { Cluster } from '../../src/model/cluster.ts';
import type { HastackError } from '../../src/model/error.ts';
import type { ApiCall } from '../../src/openstack/session.ts';
import { leaversOf } from '../../src/operations/remove/departures.ts';
import { clusterContext } from '../../src/run/context.ts';
import { clusterComponents, desiredState } from '../../src/run/desired.ts';
import type { Run } from '../../src/run/run.ts';
import { FakeTransport } from '../../src/remote/fake.ts';
import type { FakeHandler } from '../../src/remote/fake.ts';
import { checkSpec, requireResolved } from '../../src/spec/check.ts';
import { withoutHost } from '../../src/spec/without-host.ts';
import { fakeIdentity } from '../support/fake-identity.ts';
import { HOSTS, SPEC, ShrinkingCloud } from '../support/shrinking-cloud.ts';

const clusterOf = (text: string): Cluster => requireResolved(checkSpec(text, 'cluster.yaml'));

function contextOf(cluster: Cluster) {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const boards = new Map(cluster.hosts.map(({ name }) => [name, 'secret']));
  return { cluster, deployed, identity: { ...fakeIdentity(cluster, deployed), boards } };
}

const context = contextOf(clusterOf(SPEC));
const desired = desiredState(context.cluster, context.deployed, context.identity);
const after = { cluster: clusterOf(withoutHost(SPEC, 'srv1').text) };

type Call = (cloud: ShrinkingCloud) => unknown;

interface Options {
  /** Gets every script and request, as something that can be done to another cloud. */
  readonly onCall?: (call: Call) => void;
  readonly away?: readonly string[];
  /** Scripts that match are answered late. */
  readonly slow?: RegExp;
  readonly isOff?: boolean;
  readonly power?: 'on';
  /** Of the smaller cluster's plan. */
  readonly refusals?: readonly object[];
  readonly confirm?: (removal: HostRemoval) => Promise<void>;
}

async function remove(cloud: ShrinkingCloud, options: Options = {}) {
  const { away = [], isOff = false, confirm = async () => undefined } = options;
  const clock = fakeClock();
  const call = <T>(act: (on: ShrinkingCloud) => T): T => {
    const answer = act(cloud);
    options.onCall?.(act);
    return answer;
  };
  const handler =
    (host: string): FakeHandler =>
    async (script) => {
      if (options.slow?.test(script.text)) await clock.sleep(1000);
      return call((on) => on.answer(host, script));
    };
  const transport = new FakeTransport(new Map(HOSTS.map((host) => [host, handler(host)])));
  for (const host of away) transport.cut(host);
  const emit = (): void => undefined;
  const input = { cluster: context.cluster, command: 'host remove', stateRoot: '', clock, random: systemRandom, emit };
  const request = async (_service: string, asked: ApiCall): Promise<unknown> => call((on) => on.nova.answer(asked));
  const synced = { use: 'applies', known: new Set() };
  const run = { input, context, desired, synced, engine: { ...input, transport } } as unknown as Run;
  const loggedIn = async (act: (session: object) => unknown) => act({ request, has: () => true });
  const around = {
    openDesk: () => ({ clock, loggedIn, close: () => undefined }),
    power: async () => new Map([['srv1', options.power ?? 'off']]),
    plan: async () => ({ changes: [], refusals: options.refusals ?? [] }),
    deploy: async (_staying: unknown, complete: () => Promise<void>) => {
      call((on) => on.deploy());
      await complete();
    },
  } as unknown as Surroundings;
  const progress = { ended: false };
  const outcome = removeHost(run, { host: 'srv1', after, isOff, confirm }, around)
    .then(
      () => undefined,
      (error: unknown) => error as HastackError,
    )
    .finally(() => (progress.ended = true));
  while (!progress.ended) await (clock.sleepers > 0 ? clock.advance(2000) : turn());
  return { error: await outcome, connected: transport.connected() };
}

function expectGone(cloud: ShrinkingCloud): void {
  expect(cloud.violations).toEqual([]);
  expect(Object.entries(cloud.members).filter(([, hosts]) => hosts.has('srv1'))).toEqual([]);
  expect([...cloud.osds.keys()]).toEqual(HOSTS.slice(1));
  expect([...cloud.nova.records]).toEqual(HOSTS.slice(1).flatMap((host) => [`nova-${host}`, host, `agent-${host}`]));
  expect(cloud.volumes).toEqual([]);
  expect(cloud.deployed).toBe(true);
}

describe('a server with every role', () => {
  it('is drained, then leaves one quorum after the other', async () => {
    const cloud = new ShrinkingCloud();
    expect(await remove(cloud)).toMatchObject({ error: undefined, connected: [] });
    expectGone(cloud);
    expect(cloud.did.slice(0, 4)).toEqual([
      'os-migrateLive web',
      'migrate desktop',
      'confirmResize desktop',
      'stop srv1 pacemaker',
    ]);
    expect(cloud.nova.guests.map(({ status }) => status)).toEqual(['ACTIVE', 'SHUTOFF', 'ACTIVE']);
    const quorums = cloud.did.filter((each) =>
      /(etcd|rabbitmq(-server)?|ceph-mon(@srv1)?)( forgets srv1)?$/.test(each),
    );
    expect(quorums.map((each) => each.startsWith('stop'))).toEqual([true, false, true, false, true, false]);
    expect([...cloud.stopped].filter((each) => /chrony|firewall|journald|openvswitch/.test(each))).toEqual([]);
  });

  it("takes OVN's fifth member along, since four would survive no more than three", async () => {
    const cloud = new ShrinkingCloud();
    await remove(cloud);
    expect([...cloud.members.OVN_Southbound]).toEqual(['srv2', 'srv3', 'srv4']);
    expect([...cloud.stopped].filter((each) => !each.startsWith('srv1 ')).toSorted()).toEqual([
      'srv5 hastack-ovn-mac-bindings.timer',
      'srv5 ovn-central',
      'srv5 ovn-northd',
      'srv5 ovn-ovsdb-server-nb',
      'srv5 ovn-ovsdb-server-sb',
    ]);
  });

  // What kill -9 leaves is the calls up to that moment, with no clean-up after them.
  it('is removed by a second run, wherever the first was killed', { timeout: 600_000 }, async () => {
    const whole = new ShrinkingCloud();
    const changes: Call[] = [];
    let state = whole.state();
    const onCall = (call: Call): void => {
      if (whole.state() !== state) changes.push(call);
      state = whole.state();
    };
    await remove(whole, { onCall });
    expect(changes.length).toBeGreaterThan(40);
    for (let done = 1; done < changes.length; done += 1) {
      const cloud = new ShrinkingCloud();
      for (const change of changes.slice(0, done)) change(cloud);
      expect((await remove(cloud)).error, `killed after change ${done}`).toBeUndefined();
      expectGone(cloud);
      expect(cloud.nova.guests.map(({ status }) => status)).toEqual(['ACTIVE', 'SHUTOFF', 'ACTIVE']);
    }
  });

  it('changes nothing when it is removed again, though the others have not recovered yet', async () => {
    const cloud = new ShrinkingCloud();
    await remove(cloud);
    const did = [...cloud.did];
    cloud.healthy = false;
    expect((await remove(cloud)).error).toBeUndefined();
    expect(cloud.did).toEqual(did);
  });

  it('stops nothing under a guest that came after the mark', async () => {
    const cloud = new ShrinkingCloud();
    cloud.marked.add('srv1');
    cloud.domains = ['instance-0007'];
    expect((await remove(cloud)).error?.message).toMatch(/still runs guests on srv1: instance-0007/);
    expect([...cloud.stopped]).toEqual([]);
  });

  it('keeps its member of a quorum while another member has failed', async () => {
    const cloud = new ShrinkingCloud();
    const onCall = (): void => void (cloud.stopped.has('srv1 pacemaker') && cloud.stopped.add('srv3 etcd'));
    expect((await remove(cloud, { onCall })).error?.message).toMatch(/members of etcd that stay.*srv3/);
    expect([cloud.violations, cloud.stopped.has('srv1 etcd')]).toEqual([[], false]);
  });

  it('keeps its vote while the others would reset without it', async () => {
    const cloud = new ShrinkingCloud();
    cloud.resets = 'the rest would lose quorum';
    expect((await remove(cloud)).error?.message).toMatch(/srv1: the rest would lose quorum/);
    expect(cloud.stopped.has('srv1 corosync')).toBe(false);
    cloud.resets = undefined;
    expect([(await remove(cloud)).error, cloud.stopped.has('srv1 corosync')]).toEqual([undefined, true]);
  });

  it('is removed when it is off for good and has no instances', async () => {
    const cloud = new ShrinkingCloud();
    cloud.powerOff('srv1');
    cloud.nova.guests = [];
    cloud.healthy = false;
    expect((await remove(cloud, { away: ['srv1'], isOff: true })).error).toBeUndefined();
    expectGone(cloud);
  });
});

describe('nothing is changed', () => {
  const resize = { instance_uuid: 'mail', migration_type: 'resize', source_compute: 'srv1', status: 'finished' };
  const off = { away: ['srv1'], isOff: true };
  it.each<[string, (cloud: ShrinkingCloud) => unknown, Options, RegExp]>([
    ['the operator declines', () => 0, { confirm: async () => Promise.reject(new Error('declined')) }, /declined/],
    ['the cluster is not healthy', (cloud) => (cloud.healthy = false), {}, /health checks/],
    ['another host is away', () => 0, { away: ['srv4'] }, /srv4/],
    ['it does not answer', () => 0, { away: ['srv1'] }, /add --is-off/],
    ['it answers, but is said to be off', () => 0, { isOff: true }, /not off/],
    ['its BMC contradicts', () => 0, { ...off, power: 'on' }, /BMC says that it is on/],
    ['it is off with instances', () => 0, off, /has 2 instances.*evacuate/],
    ['Ceph would be too full', (cloud) => (cloud.cephUsed = 700), {}, /beyond 85%/],
    [
      'a pool has more replicas than hosts stay',
      (cloud) => ['srv4', 'srv5'].map((host) => cloud.osds.delete(host)),
      {},
      /3 replicas, and only 2/,
    ],
    [
      'it has a local volume',
      (cloud) => cloud.volumes.push('own\tsrv1@lvm#lvm\t2'),
      {},
      /only srv1 can serve 2 volumes/,
    ],
    [
      'its OSDs are not under its name in the CRUSH map',
      (cloud) => cloud.osds.set('rack1', { weight: 1, data: 2 }).delete('srv1'),
      {},
      /has no host srv1/,
    ],
    [
      'several services object, with the reason of the first, even if it answers last',
      (cloud) => {
        cloud.volumes.push('own\tsrv1@lvm#lvm\t2');
        cloud.osds.set('rack1', { weight: 1, data: 2 }).delete('srv1');
      },
      { slow: /cinder\.volumes/ },
      /only srv1 can serve 2 volumes/,
    ],
    ['its instances do not fit', (cloud) => (cloud.nova.freeMiB = 512), {}, /do not fit/],
    [
      'an instance is suspended',
      (cloud) => cloud.nova.guests.push({ id: 'nap', status: 'SUSPENDED', host: 'srv1' }),
      {},
      /nap.*SUSPENDED/,
    ],
    [
      "an owner's resize is not confirmed",
      (cloud) => cloud.nova.migrations.push(resize),
      {},
      /resize of instance mail waits/,
    ],
    [
      'the smaller cluster would be refused',
      () => 0,
      { refusals: [{ group: 'units:retired', reason: 'srv2 is removed' }] },
      /srv2 is removed/,
    ],
  ])('when %s', async (_case, arrange, options, reason) => {
    const cloud = new ShrinkingCloud();
    arrange(cloud);
    const { error, connected } = await remove(cloud, options);
    expect(`${error?.message} ${error?.hint}`).toMatch(reason);
    expect([
      cloud.did,
      [...cloud.marked],
      [...cloud.osds.values()].every(({ weight }) => weight === 1),
      cloud.swiftRounds,
      connected,
    ]).toEqual([[], [], true, 2, []]);
  });
});

describe('the spec alone', () => {
  const leavers = (...args: Parameters<typeof departures>) => departures(...args).map(({ component }) => component);
  const adding =
    (hosts: Readonly<Record<string, string>>, network: string) =>
    (text: string): string => {
      const lines = Object.entries(hosts).map(
        ([name, roles], index) =>
          `  ${name}: { roles: [${roles}], addresses: { management: ${network}.${60 + index} } }\n`,
      );
      return text.replace('\nhosts:\n', `\nhosts:\n${lines.join('')}`);
    };

  function departures(file: string, host: string, edit = (text: string): string => text) {
    const text = edit(readFileSync(file, 'utf8'));
    const before = contextOf(clusterOf(text));
    const cluster = clusterOf(withoutHost(text, host).text);
    const shrinking = { host, isOff: false, ctx: clusterContext(before), before: before.deployed, cluster };
    return leaversOf({ ...shrinking, after: clusterComponents(cluster, COMPONENTS) });
  }

  it.each([
    ['examples/three-controllers.yaml', 'ctl3', /Galera would have 2 of the 3 members/],
    ['test/real/specs/three-servers.yaml', 'srv3', /Pacemaker would have 2[^]*Ceph could not keep 3 replicas/],
    ['test/real/specs/small-cloud.yaml', 'srv1', /no host that has Keystone would keep it/],
    ['test/real/specs/placement.yaml', 'db3', /Galera would have 2 of the 3 members/],
    ['campaigns/pair.yaml', 'srv2', /one of the two disks/],
  ])('%s refuses %s', (file, host, reason) => {
    expect(() => leavers(file, host)).toThrow(reason);
  });

  const NO_BMC = 'test/real/specs/no-bmc.yaml';
  const FOURTH = adding({ srv4: 'control' }, '10.10.1');

  it('warns when the controllers that fence themselves have no spare vote meanwhile', () => {
    const warnings = [FOURTH, adding({ srv4: 'control', srv5: 'control' }, '10.10.1')].map(
      (edit) => departures(NO_BMC, 'srv4', edit).find(({ component }) => component === 'pacemaker')?.warning,
    );
    expect(warnings).toEqual([expect.stringContaining('resets all of them'), undefined]);
  });

  it('keeps the only log receiver, and lets one of two go', () => {
    const receivers = (hosts: string) => (text: string) =>
      FOURTH(text).replace('  etcd: true', `$&\n  logs: { hosts: [${hosts}] }`);
    expect(leavers(NO_BMC, 'srv4', receivers('srv1, srv4'))).toEqual(expect.arrayContaining(['logs', 'log-upload']));
    expect(() => leavers(NO_BMC, 'srv4', receivers('srv4'))).toThrow(/Log receiver|hosts/);
  });

  it('lets a dedicated database host go, and drops the account of a controller on one that stays', () => {
    const edit = adding(
      { srv4: 'control', ...Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`db${n}`, 'database'])) },
      '10.10.1',
    );
    expect(leavers(NO_BMC, 'db1', edit)).toContain('galera');
    const work = departures(NO_BMC, 'srv4', edit).find(({ component }) => component === 'database-client')?.tasks[0]
      ?.work;
    const decided = (view: string) => work?.decide([{ host: 'db1', read: true, view }], { without: [], waited: 0 });
    expect(decided('nova\nhastack_setup_srv4\n')).toMatchObject({
      steps: [
        { host: 'db1', script: { text: expect.stringMatching(/DROP USER IF EXISTS .hastack_setup_srv4.@.%.;/) } },
      ],
    });
    expect(decided('hastack_setup_srv41\n')).toMatchObject({ kind: 'nothing-to-do' });
  });

  it('lets the only host go that is not a controller, with its agents', () => {
    const extra =
      '  cmp1: { roles: [compute], addresses: { management: 10.10.1.21 }, bmc: { kind: redfish, address: 10.10.9.21 } }';
    const add = (text: string): string => text.replace('\nhosts:\n', `\nhosts:\n${extra}\n`);
    expect(leavers('test/real/specs/three-servers.yaml', 'cmp1', add)).toEqual(
      expect.arrayContaining(['pacemaker-remote', 'nova-compute']),
    );
  });
});
