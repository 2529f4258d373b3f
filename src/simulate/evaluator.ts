// From a failure to its effects. A failure is reduced to how many hosts of each unit are in which state; the nodes
// are judged one by one from that, and each capability by the nodes it needs: lost when one of them is, else
// interrupted as long as the slowest of them. Pure but for its memory of what it has already worked out.
import { EffectBook, isNothing, NO_EFFECT } from './effect.ts';
import type { Loss, LossReason, RawEffect, Slowest } from './effect.ts';
import type { Element } from './elements.ts';
import { HostStates } from './host-states.ts';
import type { Hit, HostState } from './host-states.ts';
import type { FailureModel, ModelCapability, ModelNode } from './model.ts';
import { unitsOf } from './units.ts';
import type { Units } from './units.ts';

/** So many hosts are in this state. */
export interface StateCount {
  readonly state: HostState;
  readonly count: number;
}

export interface ReducedFailure {
  readonly states: readonly StateCount[];
  /** Indices of externals. */
  readonly externals: readonly number[];
  /** Failures with the same text have the same effects and are judged once; absent: there is hardly another. */
  readonly alike?: string;
}

/** How a node stands in the failure that is being judged. */
interface Standing {
  /** Number of that failure: what was noted for an earlier one is void. */
  failure: number;
  lost: number;
  stranded: number;
  unfenced: number;
  pinned: number;
  external: boolean;
  slowest: Slowest | undefined;
  slowestForReaders: Slowest | undefined;
}

const UNTOUCHED = {
  lost: 0,
  stranded: 0,
  unfenced: 0,
  pinned: 0,
  external: false,
  slowest: undefined,
  slowestForReaders: undefined,
} as const;

export class Evaluator {
  readonly model: FailureModel;
  readonly units: Units;
  readonly states: HostStates;
  readonly #book = new EffectBook();
  /** Of every node; one set for all failures, as pairs are many. */
  readonly #standings: Standing[];
  /** Nodes that need each thing outside. */
  readonly #dependents: readonly (readonly number[])[];
  readonly #judged = new Map<string, readonly RawEffect[]>();
  readonly #effects = new Map<string, readonly RawEffect[]>();
  #failure = 0;

  constructor(model: FailureModel) {
    this.model = model;
    this.units = unitsOf(model);
    this.states = new HostStates(model, this.units, this.#book);
    this.#standings = model.nodes.map(() => ({ failure: 0, ...UNTOUCHED }));
    this.#dependents = model.externals.map((name) =>
      model.nodes.filter((node) => node.rule.externals?.includes(name)).map((node) => node.index),
    );
  }

  effectsOf(elements: readonly Element[]): readonly RawEffect[] {
    return this.effectsOfReduced(this.reduce(elements));
  }

  reduce(elements: readonly Element[]): ReducedFailure {
    const byHost = new Map<number, bigint>();
    for (const element of elements) {
      for (const { host, bits } of element.hits) byHost.set(host, (byHost.get(host) ?? 0n) | bits);
    }
    const counts = new Map<HostState, number>();
    for (const [host, bits] of byHost) {
      const state = this.states.of(this.units.unitOf[host] ?? 0, bits);
      counts.set(state, (counts.get(state) ?? 0) + 1);
    }
    const externals = elements.flatMap(({ external }) => (external < 0 ? [] : [external]));
    const states = [...counts].map(([state, count]) => ({ state, count }));
    const hits = states.map(({ state, count }) => `${this.states.alikeOf(state)}*${count}`);
    return { states, externals, alike: [...hits, ...externals.map((each) => `external ${each}`)].join() };
  }

  /** One effect per capability of the model, in its order. Equal effects are the same array. */
  effectsOfReduced(failure: ReducedFailure): readonly RawEffect[] {
    const { alike } = failure;
    if (alike === undefined) return this.#judge(failure);
    const effects = this.#judged.get(alike) ?? this.#judge(failure);
    this.#judged.set(alike, effects);
    return effects;
  }

  /** All that one failure takes down by itself, of what a capability needs: whoever mends one of them has the next. */
  lossesOf(element: Element, capability: number): readonly Loss[] {
    this.#strike(this.reduce([element]));
    return (this.model.capabilities[capability]?.closure ?? []).flatMap(({ node: index }) => {
      const [node, standing] = [this.model.nodes[index], this.#standings[index]];
      const hit = node !== undefined && standing?.failure === this.#failure;
      return hit ? (this.#lossOf(node, standing) ?? []) : [];
    });
  }

  #judge(failure: ReducedFailure): readonly RawEffect[] {
    this.#strike(failure);
    return this.#interned(this.model.capabilities.map((each) => this.#capability(each)));
  }

  #strike({ states, externals }: ReducedFailure): void {
    this.#failure += 1;
    for (const { state, count } of states) if (count > 0) for (const hit of state.hits) this.#add(hit, count);
    for (const external of externals)
      for (const node of this.#dependents[external] ?? []) this.#standing(node).external = true;
  }

  #add(hit: Hit, count: number): void {
    const standing = this.#standing(hit.node);
    if (hit.lost) standing.lost += count;
    if (hit.stranded) standing.stranded += count;
    if (hit.unfenced) standing.unfenced += count;
    if (hit.pinned) standing.pinned += count;
    standing.slowest = this.#book.slower(standing.slowest, hit.slowest);
    standing.slowestForReaders = this.#book.slower(standing.slowestForReaders, hit.slowestForReaders);
  }

  #standing(node: number): Standing {
    const standing = (this.#standings[node] ??= { failure: 0, ...UNTOUCHED });
    if (standing.failure !== this.#failure) Object.assign(standing, UNTOUCHED, { failure: this.#failure });
    return standing;
  }

  #capability({ providers, closure, onlyWhenHit }: ModelCapability): RawEffect {
    if (onlyWhenHit && !providers.some((index) => this.#isHit(index))) return NO_EFFECT;
    let loss: Loss | undefined;
    let slowest: Slowest | undefined;
    for (const { node: index, readsOnly } of closure) {
      const standing = this.#standings[index];
      const node = this.model.nodes[index];
      if (standing?.failure !== this.#failure || node === undefined) continue;
      loss = this.#book.bothLost(loss, this.#lossOf(node, standing));
      slowest = this.#book.slower(slowest, readsOnly ? standing.slowestForReaders : standing.slowest);
    }
    const effect: RawEffect = { loss, slowest };
    return isNothing(effect) ? NO_EFFECT : effect;
  }

  #isHit(node: number): boolean {
    const standing = this.#standings[node];
    return standing?.failure === this.#failure && standing.lost > 0;
  }

  #lossOf(node: ModelNode, { lost, stranded, unfenced, pinned, external }: Standing): Loss | undefined {
    const all = node.members.length;
    if (external) return this.#book.loss(node.index, 'external', 1);
    if (all - lost < node.needed) return this.#book.loss(node.index, 'members', 1);
    const { serves } = node.rule;
    const parts: readonly (readonly [LossReason, number])[] = [
      [pinned > unfenced ? 'pinned' : 'unfenced', (unfenced + pinned) / (serves === 'one' ? 1 : all)],
      ['part', serves === 'own' ? lost / all : 0],
      ['stranded', stranded / all],
    ];
    // Of equal parts the first speaks.
    const [reason, share] = parts.reduce((largest, part) => (part[1] > largest[1] ? part : largest));
    return share === 0 ? undefined : this.#book.loss(node.index, reason, Math.min(1, share));
  }

  #interned(effects: readonly RawEffect[]): readonly RawEffect[] {
    let key = '';
    for (const { loss, slowest } of effects) key += `${loss?.id ?? ''}/${slowest?.id ?? ''} `;
    const known = this.#effects.get(key);
    if (known !== undefined) return known;
    this.#effects.set(key, effects);
    return effects;
  }
}
