// Automatic recovery, by executing the real programs of three members against each other.
import { rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { FakeCluster, member } from './testing/cluster.ts';
import type { Member, State } from './testing/cluster.ts';
import { A, B, HOSTS, NONE, START, decide, read, stopped, told } from './testing/members.ts';

const LONG = { timeout: 120_000 };
const bootstraps = (events: readonly string[]): readonly string[] =>
  events.flatMap((event) => /^bootstrap (.*)/.exec(event)?.[1] ?? []);
const unsafe = (seqno: number): Member => ({ ...member('gated', seqno, NONE), innodb: `${A}:${seqno}` });

describe('with every member reachable', LONG, () => {
  it.each<[readonly State[], readonly number[]]>([
    [['nonPrimary', 'nonPrimary', 'gated'], [9, 9, 8]],
    [['nonPrimary', 'nonPrimary', 'gated'], [9, 9, 10]],
    [['nonPrimary', 'nonPrimary', 'nonPrimary'], [7, 7, 7]],
    [['gated', 'gated', 'gated'], [100, 98, 99]],
    [['starting', 'nonPrimary', 'failed'], [5, 4, 3]],
    [['starting', 'starting', 'starting'], [1, 2, 1]],
    [['frozen', 'nonPrimary', 'gated'], [3, 2, 1]],
  ])('%j at %j bootstrap once, where recover would', async (states, seqnos) => {
    const cluster = await FakeCluster.of(...states.map((state, index) => member(state, seqnos[index] ?? 0)));
    const founders = bootstraps(await cluster.rounds(16));
    const [expected] = told(decide(read(...seqnos.map((seqno) => stopped(seqno)))));
    expect(founders.map((host) => `${host} ${START}`)).toEqual([expected]);
    expect(cluster.primaries()).toEqual(HOSTS);
    for (const host of HOSTS) expect(cluster.read(`${host}/opened`)).toBe('opened');
  }); // prettier-ignore

  it.each<[string, Member]>([
    ['is new', member('gated', -1, NONE)],
    ['was in an SST', { ...member('gated', -1, NONE), innodb: '', '.sst/part': '' }],
    ['has the same seqno and an unsafe grastate.dat', unsafe(9)],
    ['hangs in its shutdown', { ...member('nonPrimary', 1), hangs: '' }],
  ])('recovers although a member %s', async (_, third) => {
    const cluster = await FakeCluster.of(member('gated', 9), member('gated', 8), third);
    expect(bootstraps(await cluster.rounds(8))).toEqual(['ctl1']);
    expect(cluster.primaries()).toEqual(HOSTS);
  });

  it('recovers after all members crashed in a schema change', async () => {
    const cluster = await FakeCluster.of(unsafe(9), unsafe(9), unsafe(8));
    expect([await cluster.rounds(8), cluster.primaries()]).toEqual([['bootstrap ctl2'], HOSTS]);
  });

  it('recovers without starting or opening a member that an operator stopped', async () => {
    const cluster = await FakeCluster.of(member('nonPrimary', 7), member('gated', 7), member('stopped', 7));
    expect(await cluster.rounds(6)).toEqual(['restart ctl1', 'bootstrap ctl2']);
    expect([cluster.primaries(), cluster.read('ctl3/opened')]).toEqual([['ctl1', 'ctl2'], '']);
  });

  it('leaves the bootstrap to a member of an earlier release, which publishes only its position', async () => {
    const old = { ...member('gated', 7), 'galera-position': `${A}:7` };
    const cluster = await FakeCluster.of(member('nonPrimary', 7), member('gated', 7), old);
    expect(await cluster.rounds(4, { hosts: ['ctl1', 'ctl2'] })).toEqual(['restart ctl1']);
  });
});

describe('no member bootstraps', LONG, () => {
  it.each<[string, Member]>([
    ['is unreachable', { ...member('gated', 1), cut: '' }],
    ['becomes unreachable after the election', { ...member('gated', 1), 'cut-at-mark': '' }],
    ['was stopped and is ahead', member('stopped', 10)],
    ['is ahead with an unsafe grastate.dat', unsafe(10)],
    ['was stopped uncleanly', member('stopTimedOut', 1)],
    ['belongs to another cluster', member('gated', 1, B)],
    ['has an unreadable position', { ...member('gated', 1), innodb: '' }],
    ['crashed in a schema change and is unreadable', { ...member('gated', 1, NONE), innodb: '' }],
    ['has no data directory mounted', { unit: 'inactive dead exec-condition', status: 'down' }],
    [
      "has only the package's initial data under its mount point",
      { unit: 'inactive dead exec-condition', status: 'down', ibdata1: '', innodb: `${NONE}:-1` },
    ],
    ['is being restored', { ...member('gated', 1), 'galera-hands-off': '' }],
    ['is bootstrapping', { ...member('starting', 1), 'galera-new-cluster': '' }],
  ])('while one %s', async (_, third) => {
    const cluster = await FakeCluster.of(member('gated', 9), member('gated', 8), third);
    expect(await cluster.rounds(3)).toEqual([]);
    expect(cluster.read('ctl1/grastate.dat')).toContain('safe_to_bootstrap: 0');
  });

  it('from a leftover mark', async () => {
    const marked = { ...member('gated', 1), 'galera-new-cluster': 'mark' };
    const cluster = await FakeCluster.of(marked, member('gated', 8), member('gated', 8));
    utimesSync(join(cluster.root, 'ctl1/galera-new-cluster'), 0, 0);
    expect(await cluster.rounds(1, { hosts: ['ctl1'] })).toEqual([]);
    expect(cluster.read('ctl1/galera-new-cluster')).toBe('');
  });
});

describe('running members', LONG, () => {
  it('get time to merge, counted from the end of a partition', async () => {
    const outside = member('nonPrimary', 1);
    const cluster = await FakeCluster.of(outside, outside, { ...outside, cut: '' });
    await cluster.rounds(1, { hosts: ['ctl3'] });
    expect(await cluster.rounds(3, { hosts: ['ctl1', 'ctl2'] })).toEqual([]);
    rmSync(join(cluster.root, 'ctl3/cut'));
    expect(await cluster.rounds(1)).toEqual([]);
    expect(await cluster.rounds(1, { hosts: ['ctl1'] })).toEqual(['restart ctl1']);
  });

  it('are not killed when all are slow', async () => {
    const cluster = await FakeCluster.of(member('frozen', 1), member('frozen', 1), member('frozen', 1));
    expect(await cluster.rounds(3, { seconds: 60 })).toEqual([]);
  });

  it('beside a Primary component restart after a minute outside it, but not during an SST', async () => {
    const cluster = await FakeCluster.of(member('primary', 9), member('nonPrimary', 1), member('starting', 1));
    expect(await cluster.rounds(2, { seconds: 30 })).toEqual([]);
    expect(await cluster.rounds(1)).toEqual(['restart ctl2']);
  });

  it('restart after a failed IST, but not after they were voted inconsistent', async () => {
    const inconsistent = member('disconnected', 1, NONE);
    const cluster = await FakeCluster.of(member('primary', 9), member('disconnected', 1), inconsistent);
    expect(await cluster.rounds(4, { seconds: 30 })).toEqual(['restart ctl2']);
  });

  it.each(['primary', 'nonPrimary'] as const)('stay up with replication turned off, beside %s peers', async (state) => {
    const detached = { ...member('disconnected', 1), variables: 'wsrep_on\tOFF\n' };
    const cluster = await FakeCluster.of(member(state, 9), detached, member(state, 9));
    expect(await cluster.rounds(4, { seconds: 30 })).toEqual([]);
  });

  it('are not joined by members that a restore has stopped', async () => {
    const held = (state: State): Member => ({ ...member(state, 1), 'galera-hands-off': '' });
    const cluster = await FakeCluster.of(member('primary', 9), held('gated'), held('failed'));
    expect([await cluster.rounds(2), cluster.primaries()]).toEqual([[], ['ctl1']]);
  });

  it('are joined only by members of the same cluster', async () => {
    const cluster = await FakeCluster.of(member('primary', 9), member('gated', 1), member('gated', 99, B));
    expect([await cluster.rounds(2), cluster.primaries()]).toEqual([[], ['ctl1', 'ctl2']]);
  });
});
