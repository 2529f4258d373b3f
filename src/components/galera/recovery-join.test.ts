import { describe, expect, it } from 'vitest';
import { parseEvidence } from './evidence.ts';
import type { GaleraEvidence } from './evidence.ts';
import { A, B, blank, stopped, runs, read, away, decide, told, JOIN, ASIDE, STOP } from './testing/members.ts';

describe('a living primary component', () => {
  it('needs nothing when all are in it, donors as well', () => {
    expect(told(decide(read(runs('Primary'), runs('Primary'), runs('Primary', { state: 'Donor/Desynced' }))))).toEqual([
      'nothing',
    ]);
  });

  it('that only the members can reach is not doubled', () => {
    const sees = (seqno: number) => stopped(seqno, A, { primaryPeers: ['10.0.0.3'] });
    const verdict = decide([...read(sees(1), sees(2)), away('ctl3', 'unknown')]);
    expect(told(verdict)[0]).toMatch(/a Primary component is running on ctl3: ctl1 reaches it/);
    expect(decide([...read(sees(1), sees(2)), away('ctl3', 'off')], ['ctl3']).kind).toBe('refuse');
  });

  it('is not believed when its only witness counts members that are known to have stopped: it was frozen', () => {
    const views = read(stopped(50), stopped(100), runs('Primary', { size: 3, committed: 100 }));
    expect(decide(views).kind).toBe('wait');
    expect(told(decide(views, [], 10))[0]).toMatch(/refuse: .*ctl3 counts 3 members.*ctl1, ctl2 .*stopped/);
    // One that starts, or cannot be read, may be among those that it counts.
    const starts = { ...blank, unit: 'activating', process: true };
    expect(told(decide(read(stopped(50), starts, runs('Primary', { size: 2 }))))).toEqual([`ctl1 ${JOIN}`]);
  });

  it('with a host in it that was given up is not gone on with: that host lives', () => {
    const sees = { livePeers: ['10.0.0.3'] };
    const pair = read({ ...runs('Primary'), ...sees }, { ...runs('Primary'), ...sees });
    expect(told(decide([...pair, away('ctl3', 'unknown')], ['ctl3']))[0]).toMatch(
      /refuse: ctl3 is excluded by --without.*ctl1/,
    );
    expect(told(decide([...pair, away('ctl3', 'unknown')]))[0]).toBe('nothing');
  });

  it('leaves a member that seems ahead the time to be caught up with; another cluster needs a second look only', () => {
    const after = (member: GaleraEvidence, waited: number): string =>
      decide(read(runs('Primary', { size: 1 }), member), [], waited).kind;
    expect([0, 5, 12].map((waited) => after(stopped(140), waited))).toEqual(['wait', 'wait', 'steps']);
    expect([0, 5].map((waited) => after(stopped(7, B), waited))).toEqual(['wait', 'steps']);
  });

  it('is joined, also by a member that is given up', () => {
    const views = read(runs('Primary', { size: 1 }), stopped(50), stopped(100));
    expect(told(decide(views))).toEqual([`ctl2 ${JOIN}`, `ctl3 ${JOIN}`]);
    expect(told(decide(views, ['ctl1', 'ctl2']))).toEqual([`ctl2 ${JOIN}`, `ctl3 ${JOIN}`]);
  });

  it.each([
    { name: 'ahead of it', member: stopped(140), why: /40 transactions that the running cluster does not have/ },
    { name: 'of another cluster', member: stopped(7, B), why: /position 7 of another cluster/ },
    { name: 'unreadable', member: { ...stopped(0), recovered: 'failed' as const }, why: /cannot be read/ },
  ])('has the data of a member set aside that is $name, and not on one glance', ({ member, why }) => {
    const views = read(runs('Primary', { size: 2 }), runs('Primary', { size: 2 }), member);
    expect(decide(views).kind).toBe('wait');
    const verdict = decide(views, [], 10);
    expect(told(verdict)).toEqual([`ctl3 ${ASIDE}`]);
    expect(verdict).toMatchObject({ steps: [{ destroys: expect.stringMatching(why) }] });
  });

  it.each([
    { name: 'there is no room', extra: { freeKiB: 1000 }, expected: /ctl3: an SST beside its old data needs/ },
    { name: 'they cannot be renamed', extra: { mounted: true as const }, expected: /a file system of its own/ },
  ])('leaves data that only that member has where they are, and says so: $name', ({ extra, expected }) => {
    const views = read(runs('Primary', { size: 2 }), runs('Primary', { size: 2 }), stopped(7, B, extra));
    expect(told(decide(views, [], 10))).toEqual(['nothing', expect.stringMatching(expected)]);
  });

  it('sends a member what it misses; when it cannot, the old data stay beside the full copy, where there is room', () => {
    const pair = (cachedFrom: number) => [
      runs('Primary', { size: 2, cachedFrom }),
      runs('Primary', { size: 2, cachedFrom: 99 }),
    ];
    expect(told(decide(read(...pair(60), stopped(60))))).toEqual([`ctl3 ${JOIN}`]);
    expect(told(decide(read(...pair(61), stopped(60))))).toEqual([`ctl3 ${ASIDE}`]);
    // Nothing is missing, so nothing is sent.
    expect(told(decide(read(...pair(500), stopped(100))))).toEqual([`ctl3 ${JOIN}`]);
    for (const obstacle of [{ freeKiB: 1000 }, { mounted: true as const }]) {
      const verdict = decide(read(...pair(62), stopped(60, A, obstacle)));
      expect(told(verdict)).toEqual(['ctl3 overwrite its data by SST from the running cluster']);
      expect(verdict).toMatchObject({ steps: [{ destroys: expect.stringMatching(/40 transactions behind/) }] });
    }
  });

  it('does not count on the oldest of what is cached, as Galera does not', () => {
    // Galera's own reserve is 1000 of 128,000.
    const primary = runs('Primary', { size: 2, committed: 228_000, cachedFrom: 100_000 });
    const after = (seqno: number) => told(decide(read(primary, primary, stopped(seqno))));
    expect([after(100_500), after(101_500), after(102_000)]).toEqual([
      [`ctl3 ${ASIDE}`],
      [`ctl3 ${ASIDE}`],
      [`ctl3 ${JOIN}`],
    ]);
  });

  it('sends nothing one by one when no member has anything cached', () => {
    const primary = parseEvidence(`unit active
process
status wsrep_cluster_status\tPrimary
status wsrep_local_state_comment\tSynced
status wsrep_cluster_size\t1
status wsrep_cluster_state_uuid\t${A}
status wsrep_last_committed\t100
status wsrep_local_cached_downto\t-1
data 1000`);
    expect(told(decide(read(primary, stopped(99))))).toEqual([`ctl2 ${ASIDE}`]);
  });

  describe('with a member that starts', () => {
    const joiner = (idle: number, copied?: number): GaleraEvidence => ({
      ...blank,
      unit: 'activating',
      process: true,
      arrival: { idle, ...(copied === undefined ? {} : { copied }) },
    });
    const primary = { ...runs('Primary', { size: 2 }), dataKiB: 95 * 2 ** 20 };
    const HOURS = 20_000;

    it('gives it as long as its full copy needs, and says how far it is', () => {
      expect(decide(read(primary, primary, joiner(3, 12.5 * 2 ** 20)), [], HOURS)).toEqual({
        kind: 'wait',
        reason: 'ctl3 receives a state transfer (SST): 12.5 of 95.0 GiB',
        getsOn: true,
      });
    });

    it('names a full copy that is stuck, and ends it', () => {
      expect(told(decide(read(primary, primary, joiner(599, 5))))[0]).toMatch(/nothing was written for 599 s/);
      expect(told(decide(read(primary, primary, joiner(600, 5))))).toEqual(['ctl3 stop MariaDB, whose SST is stuck']);
      expect(told(decide(read(primary, primary, joiner(600))))).toEqual([`ctl3 ${STOP}`]);
    });

    it('ends nothing while another one takes its copy: donors give one at a time', () => {
      expect(decide(read(runs('Primary', { size: 1 }), joiner(3, 5), joiner(700)), [], HOURS)).toMatchObject({
        kind: 'wait',
        getsOn: true,
      });
    });
  });

  it('waits for a member that catches up', () => {
    const joined = runs('Primary', { state: 'Joined' });
    expect(decide(read(runs('Primary'), runs('Primary'), joined)).kind).toBe('wait');
  });

  it.each([
    { name: 'two clusters', other: runs('Primary', { uuid: B, size: 1 }) },
    { name: 'a thawed member that believes the old view', other: runs('Primary', { size: 3 }) },
  ])('is refused when members contradict each other for long: $name', ({ other }) => {
    const views = read(runs('Primary', { size: 2 }), runs('Primary', { size: 2 }), other);
    expect(decide(views).kind).toBe('wait');
    expect(told(decide(views, [], 10))[0]).toMatch(/refuse: ctl1 and ctl3 both say Primary/);
  });
});
