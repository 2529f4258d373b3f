// The states that hosts of a unit may be in, and what each means for the nodes that have a member there: worked out once
// per state. Of two failures on one host only the members are looked at again that both of them touch.
import { interruptionOf } from '../model/failure.ts';
import type { FailureRule, FaultKind } from '../model/failure.ts';
import { addSeconds, NO_TIME } from '../model/seconds.ts';
import type { Cause, EffectBook, Slowest } from './effect.ts';
import { hostMasks, memberFault } from './host-faults.ts';
import type { MemberFault, MemberMasks } from './host-faults.ts';
import type { FailureModel, ModelNode } from './model.ts';
import type { Units } from './units.ts';

/** What one host in one state means for one node. */
export interface Hit {
  readonly node: number;
  readonly lost: boolean;
  readonly stranded: boolean;
  readonly unfenced: boolean;
  /** Lost, and its share cannot move even after fencing. Excludes `unfenced`. */
  readonly pinned: boolean;
  readonly slowest: Slowest | undefined;
  readonly slowestForReaders: Slowest | undefined;
}

export interface HostState {
  readonly id: number;
  readonly unit: number;
  readonly bits: bigint;
  readonly hits: readonly Hit[];
  /** Every member these failures have to do with; undefined: not hit, as by one leg of two. */
  readonly members: ReadonlyMap<MemberMasks, Hit | undefined>;
}

export class HostStates {
  readonly #model: FailureModel;
  readonly #units: Units;
  readonly #book: EffectBook;
  readonly #masks: (readonly MemberMasks[])[] = [];
  readonly #known = new Map<string, HostState>();
  readonly #slowest = new Map<string, Slowest | undefined>();
  readonly #alike = new Map<string, number>();
  /** Of each state that was asked for. */
  readonly #numbers: number[] = [];

  constructor(model: FailureModel, units: Units, book: EffectBook) {
    this.#model = model;
    this.#units = units;
    this.#book = book;
  }

  of(unit: number, bits: bigint): HostState {
    return this.#state(unit, bits, () => {
      const all = (this.#masks[unit] ??= hostMasks(this.#model, this.#hostOf(unit)));
      const touched = all.filter(({ concerns }) => (concerns & bits) !== 0n);
      return new Map(touched.map((member) => [member, this.#hit(member, unit, bits)]));
    });
  }

  /** Both on the same host. */
  both(a: HostState, b: HostState): HostState {
    const bits = a.bits | b.bits;
    return this.#state(a.unit, bits, () => {
      const members = new Map(a.members);
      for (const [member, hit] of b.members)
        members.set(member, members.has(member) ? this.#hit(member, a.unit, bits) : hit);
      return members;
    });
  }

  /** The same number: the same hits. Keystone frozen on one host costs what it costs on another. */
  alikeOf({ id, hits }: HostState): number {
    return (this.#numbers[id] ??= this.#numberOf(hits));
  }

  #numberOf(hits: readonly Hit[]): number {
    const key = hits
      .map(({ node, lost, stranded, unfenced, pinned, slowest, slowestForReaders }) =>
        [node, ...[lost, stranded, unfenced, pinned].map(Number), slowest?.id, slowestForReaders?.id].join('/'),
      )
      .join(' ');
    const number = this.#alike.get(key) ?? this.#alike.size;
    this.#alike.set(key, number);
    return number;
  }

  #state(unit: number, bits: bigint, touched: () => HostState['members']): HostState {
    // A map of bigints would hash only their last 64 bits.
    const key = `${unit} ${bits.toString(32)}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const members = touched();
    const hits = [...members.values()].filter((hit) => hit !== undefined);
    const state = { id: this.#known.size, unit, bits, members, hits };
    this.#known.set(key, state);
    return state;
  }

  #hostOf(unit: number): number {
    return this.#units.units[unit]?.hosts[0] ?? 0;
  }

  #hit(member: MemberMasks, unit: number, bits: bigint): Hit | undefined {
    const fault = memberFault(member, bits);
    if (fault === undefined) return undefined;
    const { node } = member;
    const { lost, stranded } = fault;
    const host = this.#hostOf(unit);
    const serving = node.rule.serves !== 'one' || node.members[0] === host;
    const writes = node.rule.writer === undefined || node.rule.writer === this.#model.hosts[host]?.name;
    const slowest = serving ? this.#slowestOf(node, fault, writes) : undefined;
    const pinned = serving && lost && node.pinned.has(host);
    const unfenced = serving && fault.unfenced && !pinned;
    return {
      node: node.index,
      lost,
      stranded,
      unfenced,
      pinned,
      slowest,
      slowestForReaders: writes ? slowest : undefined,
    };
  }

  #slowestOf(node: ModelNode, fault: MemberFault, writes: boolean): Slowest | undefined {
    const key = `${node.index} ${fault.kinds.join()} ${fault.proxyKinds.join()} ${writes}`;
    if (this.#slowest.has(key)) return this.#slowest.get(key);
    const own = causes(node.index, node.rule, fault.kinds);
    const handedOver = writes ? causes(node.index, { interruption: node.rule.handover ?? {} }, fault.kinds) : [];
    const proxy = node.proxy === undefined ? undefined : this.#model.nodes[node.proxy];
    const besides = proxy === undefined ? [] : causes(proxy.index, { interruption: node.watches }, fault.proxyKinds);
    const slowest = this.#book.slowestOf([...own, ...handedOver, ...besides]);
    this.#slowest.set(key, slowest);
    return slowest;
  }
}

function causes(node: number, rule: Pick<FailureRule, 'interruption'>, kinds: readonly FaultKind[]): readonly Cause[] {
  return kinds.flatMap((kind) => {
    const interruption = interruptionOf(rule, kind);
    if (interruption === undefined || interruption.terms.length === 0) return [];
    const sum = interruption.terms.reduce((total, term) => addSeconds(total, term.seconds), NO_TIME);
    return [{ node, kind, interruption, ...sum }];
  });
}
