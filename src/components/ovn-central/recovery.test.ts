import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { HostView, RecoveryVerdict } from '../../model/recovery.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { parseEvidence } from './evidence.ts';
import type { OvnEvidence, RaftEvidence } from './evidence.ts';
import { ovnRecovery } from './recovery.ts';

const cluster = cloudCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const recovery = ovnRecovery(clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }));

type View = HostView<OvnEvidence>;
type Status = NonNullable<RaftEvidence['status']>;

const A = 'a8a4e3df-8d1e-41ba-ab0d-16efa4661ed9';
const B = 'b8a4e3df-8d1e-41ba-ab0d-16efa4661ed9';
const server = (index: number, port = 6643) => ({ id: `000${index}`, address: `ssl:10.10.10.1${index}:${port}` });
const SERVERS = [server(1), server(2), server(3)];

const follows: Status = {
  id: '0002',
  text: 'cluster member',
  leads: false,
  hasLeader: true,
  end: 40,
  servers: SERVERS,
};
const member = (status: Partial<Status> = {}, cid = A): RaftEvidence => ({
  unit: 'active',
  file: true,
  cluster: cid,
  status: { ...follows, ...status },
});
const leads = member({ leads: true });
const lone = (end = 40): RaftEvidence => member({ hasLeader: false, text: 'disconnected from the cluster', end });
const stopped: RaftEvidence = { unit: 'failed', file: true, cluster: A };
const blank: RaftEvidence = { unit: 'inactive', file: false, cluster: '' };

/** The southbound database is well, unless it is the one in question. */
const host = (name: string, nb: RaftEvidence, extra: Partial<OvnEvidence> = {}): View => ({
  host: name,
  read: true,
  view: {
    databases: { nb, sb: member({ leads: name === 'ctl1', servers: [1, 2, 3].map((index) => server(index, 6644)) }) },
    clients: [],
    cutOff: false,
    ...extra,
  },
});
const hosts = (...all: readonly RaftEvidence[]): readonly View[] => all.map((nb, index) => host(`ctl${index + 1}`, nb));
const away = (name: string): View => ({ host: name, read: false, reason: 'no route', power: 'unknown' });

const decide = (views: readonly View[], waited = 0, without: readonly string[] = []): RecoveryVerdict =>
  recovery.decide(views, { without, waited });

function told(...given: Parameters<typeof decide>): readonly string[] {
  const verdict = decide(...given);
  if (verdict.kind === 'steps') return verdict.steps.map((step) => `${step.host} ${step.does}`);
  if (verdict.kind === 'refuse') return [`refuse: ${verdict.reason}`];
  return verdict.kind === 'wait' ? [`wait: ${verdict.reason}`] : ['nothing', ...verdict.left];
}

const ANEW = 'set the northbound database of OVN aside and rejoin the cluster';

describe('OVN databases with a leader', () => {
  it.each([
    { name: 'are left alone', views: hosts(leads, member(), member()), expected: ['nothing'] },
    {
      name: 'are left alone when one is away',
      views: [...hosts(leads, member()), away('ctl3')],
      expected: ['nothing', 'ctl3 is not reached: no route'],
    },
    {
      name: 'get a member back that stopped',
      views: hosts(leads, member(), stopped),
      expected: ['ctl3 start the northbound database of OVN'],
    },
    {
      name: 'get a member that lost its disk',
      views: hosts(leads, member(), blank),
      expected: ['ctl3 join the OVN databases'],
    },
  ])('$name', ({ views, expected }) => {
    expect(told(views)).toEqual(expected);
  });

  it('wait for a member that looks for them, then restart it', () => {
    expect(told(hosts(leads, member(), lone()))).toEqual(['wait: the northbound database on ctl3 is being taken in']);
    expect(told(hosts(leads, member(), lone()), 20)).toEqual([
      'ctl3 restart the northbound database of OVN, which does not find the leader',
    ]);
  });

  it('set the data of a member aside that is of another cluster, or was removed; not on one look', () => {
    const foreign = hosts(leads, member(), { ...lone(), cluster: B });
    expect(told(foreign)[0]).toMatch(/^wait/);
    expect(told(foreign, 3)).toEqual([`ctl3 ${ANEW}`]);
    const two = { servers: [server(1), server(2)] };
    expect(told(hosts(member({ ...two, leads: true }), member(two), lone()), 3)).toEqual([`ctl3 ${ANEW}`]);
  });

  it('remove a lost member only when it is given up', () => {
    const views = [...hosts(leads, member()), away('ctl3')];
    const verdict = decide(views, 0, ['ctl3']);
    expect(verdict).toMatchObject({
      kind: 'steps',
      steps: [
        { host: 'ctl1', does: 'remove the member on ctl3 from the northbound database of OVN' },
        { does: 'remove the member on ctl3 from the southbound database of OVN' },
      ],
    });
    expect(verdict.kind === 'steps' && verdict.steps[0].script.text).toContain('cluster/kick OVN_Northbound 0003');
    const gone = { servers: [server(1), server(2)] };
    const after = [...hosts(member({ ...gone, leads: true }), member(gone)), away('ctl3')];
    expect(told(after, 0, ['ctl3'])).toEqual(['ctl1 remove the member on ctl3 from the southbound database of OVN']);
  });

  it('do not remove one that is given up and that the leader hears of', () => {
    const heard = (silentMs: number) =>
      member({ leads: true, servers: [...SERVERS.slice(0, 2), { ...server(3), silentMs }] });
    const views = (silentMs: number) => [...hosts(heard(silentMs), member()), away('ctl3')];
    expect(told(views(300), 0, ['ctl3'])[0]).toMatch(/^wait/);
    expect(told(views(300), 20, ['ctl3'])[0]).toMatch(/^refuse: ctl3 is given up, but ctl1 hears of its northbound/);
    expect(told(views(9000), 0, ['ctl3'])[0]).toMatch(/^ctl1 remove the member on ctl3/);
    // Followers name a leader, and it is none of those that were read.
    expect(told([...hosts(member(), member()), away('ctl3')], 20, ['ctl3'])[0]).toMatch(/^refuse: ctl3 is given up/);
  });

  it('of a cluster that was founded without them are set aside, also when they have elected a leader since', () => {
    const birth = { at: 1000, cluster: B };
    const founded = { ...member({ leads: true, servers: [server(1)] }, B), birth };
    const views = hosts(founded, leads, member());
    expect(told(views)[0]).toMatch(/^wait/);
    expect(told(views, 3)).toEqual([`ctl2 ${ANEW}`, `ctl3 ${ANEW}`]);
  });

  it('are not set aside for one that stands alone and was not founded knowingly', () => {
    const alone = member({ leads: true, servers: [server(1)] }, B);
    expect(told(hosts(alone, stopped, stopped), 60)[0]).toMatch(/^refuse: there are two/);
  });

  it('of two clusters are never merged', () => {
    expect(told(hosts(leads, member({ leads: true }, B), member({}, B)), 60)[0]).toMatch(/^refuse: there are two/);
  });
});

describe('OVN databases without a leader', () => {
  it('are started, and given the time of an election', () => {
    expect(told(hosts(stopped, stopped, stopped))).toEqual(
      ['ctl1', 'ctl2', 'ctl3'].map((name) => `${name} start the northbound database of OVN`),
    );
    expect(told(hosts(lone(), lone(), lone()), 10)).toEqual(['wait: the northbound database of OVN elects a leader']);
    expect(told(hosts(lone(), lone(), lone()), 20)[0]).toMatch(/^refuse: ctl1, ctl2, ctl3 are a majority/);
  });

  it('that lost their majority are refused; given up, the longest log founds a new cluster', () => {
    const databases = { nb: lone(40), sb: lone(40) };
    const views = [host('ctl1', lone(40), { databases }), away('ctl2'), away('ctl3')];
    expect(told(views, 20)[0]).toMatch(/^refuse: the northbound database of OVN has no majority/);
    expect(told(views, 20, ['ctl2'])[0]).toMatch(/^refuse/);
    const verdict = decide(views, 20, ['ctl2', 'ctl3']);
    expect(verdict).toMatchObject({
      kind: 'steps',
      steps: [
        {
          host: 'ctl1',
          does: 'found the northbound database of OVN anew from this copy',
          destroys: expect.stringContaining('only ctl2 and ctl3 had are lost'),
        },
        { host: 'ctl1', does: 'found the southbound database of OVN anew from this copy' },
      ],
    });
  });

  it('of which the others hold nothing go on from the copy that is left', () => {
    expect(told(hosts(blank, lone(), blank), 20)).toEqual([
      'ctl2 found the northbound database of OVN anew from this copy',
    ]);
    // Killed half-way, the others find it founded and join.
    const founded = { ...member({ leads: true, servers: [server(2)] }, B), birth: { at: 1000, cluster: B } };
    expect(told(hosts(blank, founded, blank))).toEqual(['ctl1 join the OVN databases', 'ctl3 join the OVN databases']);
  });

  it('that nobody holds are not made anew', () => {
    expect(told(hosts(blank, blank, blank), 60)[0]).toMatch(/^refuse: no member that answers has/);
  });
});

describe('clients of a database that was founded anew', () => {
  const born = { ...leads, birth: { at: 1000, cluster: A } };
  const clients = [
    { unit: 'neutron-api', since: 900 },
    { unit: 'ovn-northd', since: 1100 },
  ];

  it('are restarted where they are older, one host at a time', () => {
    const views = [
      host('ctl1', born, { clients }),
      host('ctl2', member(), { clients, cutOff: true }),
      host('ctl3', member()),
    ];
    expect(told(views)).toEqual([
      'ctl1 let neutron-api read the new OVN databases',
      'ctl2 let neutron-api, ovn-controller read the new OVN databases',
    ]);
  });

  it('are left alone otherwise', () => {
    expect(
      told([host('ctl1', leads, { clients, cutOff: true }), ...hosts(leads, member(), member()).slice(1)]),
    ).toEqual(['nothing']);
  });
});

it('evidence is read by a script that a shell understands', () => {
  const status = `00a1
Name: OVN_Northbound
Cluster ID: a8a4 (${A})
Server ID: 00a1 (00a1d265-2ab8-43e5-bad3-ddda7c4a1520)
Address: ssl:10.10.10.11:6643
Status: cluster member
Role: leader
Term: 2
Leader: self
Vote: self
Log: [2, 17]
Servers:
    00a1 (00a1 at ssl:10.10.10.11:6643) (self) next_index=3 match_index=5
    c20e (c20e at ssl:10.10.10.12:6643) next_index=6 match_index=5 last msg 1307 ms ago`;
  const fakes = `systemctl() { case "$*" in *list-units*) echo 'neutron-api.service loaded active running x' ;; *unix*) echo @1700000000 ;; *) echo active ;; esac; }
timeout() { case "$*" in *cluster/status*) cat <<'STATUS'
${status}
STATUS
;; *) echo 'not connected' ;; esac; }
`;
  const { stdout, code } = runShell(fakes + recovery.read('ctl1').text);
  expect(code).toBe(0);
  const evidence = parseEvidence(stdout);
  expect(evidence.databases.nb).toEqual({
    unit: 'active',
    file: false,
    cluster: '',
    status: {
      id: '00a1',
      text: 'cluster member',
      leads: true,
      hasLeader: true,
      end: 17,
      servers: [
        { id: '00a1', address: 'ssl:10.10.10.11:6643' },
        { id: 'c20e', address: 'ssl:10.10.10.12:6643', silentMs: 1307 },
      ],
    },
  });
  expect(evidence).toMatchObject({ clients: [{ unit: 'neutron-api', since: 1_700_000_000 }], cutOff: true });
});
