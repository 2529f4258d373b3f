// What a failure costs, in numbers: one entry per capability, comparable and small, without words.
// `explain.ts` puts it into words; equal keys are equal effects. Causes, losses and what is slowest are made once per
// evaluator (`EffectBook`) and remember what they are together with another one: pairs ask that again and again.
import type { FaultKind, Interruption } from '../model/failure.ts';

/** An interruption and who causes it. */
export interface Cause {
  readonly node: number;
  readonly kind: FaultKind;
  readonly interruption: Interruption;
  readonly low: number;
  readonly expected: number;
  readonly high: number;
}

/** What is slowest of several that happen side by side: bound by bound, with who sets it. */
export interface Slowest {
  readonly id: number;
  readonly low: number;
  readonly expected: Cause;
  readonly high: Cause;
  /** By the id of the other one. */
  readonly together: Slowest[];
}

export type LossReason = 'members' | 'external' | 'unfenced' | 'pinned' | 'part' | 'stranded';

export interface Loss {
  readonly id: number;
  readonly node: number;
  readonly reason: LossReason;
  /** 1: everybody; less: the part of the users that is hit. */
  readonly share: number;
  /** By the id of the other one. */
  readonly together: Loss[];
}

export interface RawEffect {
  readonly loss: Loss | undefined;
  readonly slowest: Slowest | undefined;
}

export const NO_EFFECT: RawEffect = { loss: undefined, slowest: undefined };

export class EffectBook {
  readonly #losses = new Map<string, Loss>();
  readonly #slowest = new Map<string, Slowest>();

  loss(node: number, reason: LossReason, share: number): Loss {
    const key = `${node} ${reason} ${share}`;
    const known = this.#losses.get(key);
    if (known !== undefined) return known;
    const loss = { id: this.#losses.size, node, reason, share, together: [] };
    this.#losses.set(key, loss);
    return loss;
  }

  /** The larger loss speaks; parts of different things add up, as they hit different users. */
  bothLost(a: Loss | undefined, b: Loss | undefined): Loss | undefined {
    if (a === undefined || b === undefined) return a ?? b;
    return (a.together[b.id] ??= this.#united(a, b));
  }

  #united(a: Loss, b: Loss): Loss {
    const { node, reason } = b.share > a.share ? b : a;
    const share = a.share + b.share;
    return this.loss(node, reason, share > ALMOST_ALL ? 1 : share);
  }

  slowestOf(causes: readonly Cause[]): Slowest | undefined {
    return causes.reduce<Slowest | undefined>(
      (all, cause) => this.slower(all, this.#slowestFrom(cause.low, cause, cause)),
      undefined,
    );
  }

  slower(a: Slowest | undefined, b: Slowest | undefined): Slowest | undefined {
    if (b === undefined || a === b) return a;
    if (a === undefined) return b;
    return (a.together[b.id] ??= this.#slowestFrom(
      Math.max(a.low, b.low),
      isSlower(b.expected, a.expected, 'expected') ? b.expected : a.expected,
      isSlower(b.high, a.high, 'high') ? b.high : a.high,
    ));
  }

  #slowestFrom(low: number, expected: Cause, high: Cause): Slowest {
    const key = `${low} ${causeKey(expected)} ${causeKey(high)}`;
    const known = this.#slowest.get(key);
    if (known !== undefined) return known;
    const slowest = { id: this.#slowest.size, low, expected, high, together: [] };
    this.#slowest.set(key, slowest);
    return slowest;
  }
}

/** Thirds do not add up to one in binary. */
const ALMOST_ALL = 1 - 1e-9;

function causeKey({ node, kind, low, expected, high }: Cause): string {
  return `${node} ${kind} ${low} ${expected} ${high}`;
}

/** Ties go to the node that comes first, so that the order of evaluation does not show. */
function isSlower(a: Cause, b: Cause, bound: 'expected' | 'high'): boolean {
  if (a[bound] !== b[bound]) return a[bound] > b[bound];
  return a.node === b.node ? a.kind < b.kind : a.node < b.node;
}

export function isNothing(effect: RawEffect): boolean {
  return effect.loss === undefined && (effect.slowest === undefined || effect.slowest.high.high === 0);
}

export function isWholeLoss(effect: RawEffect | undefined): boolean {
  return effect?.loss?.share === 1;
}

/** Equal texts: the same state, seconds and reasons for every capability. */
export function effectKey(effects: readonly RawEffect[]): string {
  return effects
    .map((effect) => {
      if (isNothing(effect)) return '';
      const { loss, slowest } = effect;
      if (loss !== undefined) return `${loss.node}:${loss.reason}:${loss.share.toFixed(6)}`;
      if (slowest === undefined) return '';
      const { low, expected, high } = slowest;
      return `${low}:${expected.node}${expected.kind}${expected.expected}:${high.node}${high.kind}${high.high}`;
    })
    .join('|');
}
