// Whatever state members are in, the decisions come to an end, and on the way no majority that serves is lost. Members
// behave as RabbitMQ 4.0 does: rabbit_mnesia, check_cluster_consistency; rabbit_peer_discovery.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { HostView, RecoveryStep } from '../../model/recovery.ts';
import type { BrokerEvidence } from './evidence.ts';
import { decideRabbitmq } from './recovery-decision.ts';

interface Member {
  readonly host: string;
  readonly reached: boolean;
  /** Number of the side it serves on; undefined: it does not serve. */
  side: number | undefined;
  starts: boolean;
  /** Members as its schema has them; empty: no data. */
  known: readonly string[];
  survivors: readonly string[];
}

class World {
  readonly members: readonly Member[];
  private sides = 100;
  private readonly forgot = new Map<string, readonly string[]>();

  constructor(members: readonly Member[]) {
    this.members = members.map((each) => ({ ...each }));
    this.settle();
  }

  get(host: string): Member {
    const member = this.members.find((each) => each.host === host);
    if (member === undefined) throw new Error(`no ${host}`);
    return member;
  }

  on(side: number): readonly Member[] {
    return this.members.filter((each) => each.side === side);
  }

  /** Hosts of the side that most of its members are on. */
  majority(): readonly string[] {
    const sides = [...new Set(this.members.flatMap(({ side }) => side ?? []))].map((side) => this.on(side));
    return sides.find((side) => side.length * 2 > (side[0]?.known.length ?? 0))?.map(({ host }) => host) ?? [];
  }

  /** Members that start find others, or wait on. */
  settle(): void {
    for (const member of this.members.flatMap(() => this.members)) if (member.starts) this.tryStart(member);
  }

  private tryStart(member: Member): void {
    const others = this.members.filter(({ host, side }) => side !== undefined && host !== member.host);
    if (member.known.length === 0) {
      const [largest] = others.toSorted((a, b) => b.known.length - a.known.length);
      // One that is still listed is refused, and goes on alone.
      const refused = largest === undefined || largest.known.includes(member.host);
      if (refused) this.serve(member, (this.sides += 1), [member.host]);
      else this.serve(member, largest.side ?? 0, [...largest.known, member.host].toSorted());
      return;
    }
    // The gate in front of its start.
    if (others.some(({ known }) => !known.includes(member.host))) return;
    const peers = others.filter(({ host }) => member.known.includes(host));
    const peer = peers.find(({ known }) => known.includes(member.host));
    if (peer?.side !== undefined) this.serve(member, peer.side, peer.known);
    else if (peers.length === 0 && member.survivors.every((host) => host === member.host))
      this.serve(member, (this.sides += 1), member.known);
  }

  private serve(member: Member, side: number, known: readonly string[]): void {
    Object.assign(member, { side, starts: false });
    for (const each of this.on(side)) each.known = known;
  }

  stop(member: Member): void {
    member.survivors = member.side === undefined ? member.survivors : this.on(member.side).map(({ host }) => host);
    Object.assign(member, { side: undefined, starts: false });
  }

  perform({ host, does }: RecoveryStep): void {
    const member = this.get(host);
    const gone = / on (\S+)$/.exec(does)?.[1];
    if (does.startsWith('make RabbitMQ forget') && gone !== undefined) {
      if (this.get(gone).side !== undefined && this.get(gone).reached) throw new Error('forgot a member that runs');
      for (const each of this.on(member.side ?? 0)) each.known = each.known.filter((name) => name !== gone);
      this.forgot.set(host, [...(this.forgot.get(host) ?? []), gone]);
    } else if (!does.startsWith('start') || does.includes('without waiting')) this.stop(member);
    if (does.includes('join anew')) {
      if (!this.majority().some((name) => name !== host)) throw new Error('set data aside without a majority');
      member.known = [];
      this.forgot.delete(host);
    }
    if (does.includes('without waiting')) this.serve(member, (this.sides += 1), member.known);
    else if (/^(re)?start|join anew/.test(does)) member.starts = true;
    this.settle();
  }

  views(): readonly HostView<BrokerEvidence>[] {
    return this.members.map(({ host, reached, side, starts, known, survivors }) => {
      if (!reached) return { host, read: false, reason: 'no route', power: 'unknown' };
      const unit = side !== undefined ? 'active' : starts ? 'activating' : 'inactive';
      const running = side === undefined ? [] : this.on(side).map((each) => each.host);
      const node = side === undefined ? {} : { node: { members: known, running, partitions: [] } };
      const rest = {
        data: known.length > 0,
        idle: false,
        forgot: this.forgot.get(host) ?? [],
        runsFor: 0,
        stuckQueues: [],
        missingCopies: new Map<string, number>(),
        replicas: [],
      };
      return { host, read: true, view: { unit, known, survivors, ...rest, ...node } };
    });
  }
}

const HOSTS = ['ctl1', 'ctl2', 'ctl3', 'ctl4', 'ctl5'];

const members = fc.constantFrom(3, 5).chain((count) =>
  fc.tuple(
    ...HOSTS.slice(0, count).map((host) =>
      fc.record({
        host: fc.constant(host),
        // Hosts that are not reached are off: what serves where nobody looks is another test.
        reached: fc.boolean().map((yes) => yes || count === 3),
        side: fc.constantFrom(undefined, 1, 1, 1, 2),
        starts: fc.boolean(),
        known: fc.constantFrom(HOSTS.slice(0, count), HOSTS.slice(0, count), [host], []),
        survivors: fc.subarray(HOSTS.slice(0, count)),
      }),
    ),
  ),
);

/** Members of one side have one schema, and all of them are in it. */
function consistent(all: readonly Member[]): readonly Member[] {
  const every = all.map(({ host }) => host);
  return all.map((member) => {
    if (!member.reached) return { ...member, side: undefined, starts: false };
    return member.side === undefined ? member : { ...member, starts: false, known: every };
  });
}

test('decisions come to an end, and a majority that serves is never lost', async () => {
  await fc.assert(
    fc.property(members, fc.boolean(), (start, giveUp) => {
      const world = new World(consistent(start));
      const without = giveUp ? start.filter(({ reached }) => !reached).map(({ host }) => host) : [];
      const made = new Map<string, number>();
      let waited = 0;
      for (let turn = 0; turn < 60; turn += 1) {
        const verdict = decideRabbitmq(world.views(), { without, waited });
        if (verdict.kind === 'refuse') return;
        if (verdict.kind === 'nothing-to-do') {
          const serving = world.members.filter(({ reached }) => reached);
          expect(new Set(serving.map(({ side }) => side)).size).toBe(1);
          return;
        }
        if (verdict.kind === 'wait') {
          expect(waited).toBeLessThan(1000);
          waited = waited === 0 ? 3 : waited * 3;
          world.settle();
          continue;
        }
        waited = 0;
        const [step] = verdict.steps;
        const before = world.majority();
        const name = `${step.host} ${step.does}`;
        made.set(name, (made.get(name) ?? 0) + 1);
        expect([name, made.get(name)]).toEqual([name, expect.toSatisfy((times: number) => times <= 2)]);
        world.perform(step);
        if (before.length > 0) expect([name, world.majority().length]).not.toEqual([name, 0]);
      }
      throw new Error('it goes on for ever');
    }),
    { numRuns: 500 },
  );
});
