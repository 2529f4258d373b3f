// The verdict: pure, from what was measured, what was promised and what was predicted.
//
// When the machine that measures was held up, a missed limit proves nothing, and the figures are too high: inconclusive,
// unless data was harmed. A limit that was kept in spite of that was kept (docs/design/0020); only where figures are
// collected (tolerance 1), or no request may fail, is the attempt made again all the same.
// A drill passes when no acknowledged row is missing, every probe stayed within its limit (the drill's, else the
// tier's), nothing was worse than predicted, and every health check was green again in time.
import type { DrillVerdict, ProbeName, ProbeResult } from '../model/drill.ts';
import type { Drill } from './drill.ts';

export interface Evidence {
  readonly drill: Pick<Drill, 'noFailures' | 'healWithinSeconds' | 'untilRepaired' | 'findsHarm'>;
  readonly probes: readonly ProbeResult[];
  readonly controlGapSeconds: number;
  readonly controlGapAfterHealSeconds: number;
  readonly controlLimitSeconds: number;
  /** Why the probes stopped measuring before they were told to. */
  readonly probeFailure?: string | undefined;
  readonly unreadMembers: readonly string[];
  /** What should have been true while the part was failed. */
  readonly objections?: readonly string[];
  /** Every probe succeeds again. */
  readonly backAtEnd: boolean;
  readonly healthy: boolean;
  readonly problems: readonly string[];
  readonly tolerance: number;
  /** How long recovery took, and its limit on real servers. */
  readonly recovery?: { readonly seconds: number; readonly limitSeconds: number } | undefined;
  /** What the tier of the capability promises; bounds how long a part of the requests may keep failing. */
  readonly tierSeconds: number | undefined;
}

export interface Judgement {
  readonly verdict: DrillVerdict;
  readonly reason: string;
  readonly tolerated?: readonly string[];
}

/** A third of the strictest limit, at most 100 ms times the tolerance, which the limits have already. */
export function controlLimit(limits: readonly (number | null)[], tolerance: number): number {
  return Math.min(0.1 * tolerance, ...limits.filter((limit) => limit !== null).map((limit) => limit / 3));
}

/** What counts against a limit: how long nothing sent succeeded, or nothing was acknowledged. */
export function judgedSeconds(probe: Pick<ProbeResult, 'name' | 'measuredSeconds' | 'longestStallSeconds'>): number {
  // They have a long deadline, so they stall and succeed late: only the answers show that.
  const stalls: readonly ProbeName[] = ['mariadb-set', 'rabbitmq-publish', 'token-issue'];
  return stalls.includes(probe.name)
    ? Math.max(probe.measuredSeconds, probe.longestStallSeconds)
    : probe.measuredSeconds;
}

export function judge(evidence: Evidence): Judgement {
  const harm = harmIn(evidence);
  if (harm.length > 0) return { verdict: 'fail', reason: harm.join('; ') };
  if (evidence.probeFailure !== undefined) return { verdict: 'inconclusive', reason: evidence.probeFailure };
  const disturbed = evidence.controlGapSeconds > evidence.controlLimitSeconds;
  if (disturbed && (evidence.tolerance <= 1 || (evidence.drill.noFailures ?? []).length > 0)) {
    return heldUp(evidence.controlGapSeconds, evidence);
  }
  const onReturn = evidence.probes.flatMap((probe) => objectionsToReturn(probe, evidence));
  if (onReturn.length > 0 && evidence.controlGapAfterHealSeconds > evidence.controlLimitSeconds) {
    return heldUp(evidence.controlGapAfterHealSeconds, evidence, onReturn);
  }
  const failures = [
    ...onReturn,
    ...evidence.probes.flatMap((probe) => objections(probe, evidence)),
    ...(evidence.objections ?? []),
    ...evidence.unreadMembers.map((member) => `rows could not be looked for on ${member}`),
    ...(evidence.healthy ? [] : [notHealed(evidence)]),
    ...(evidence.healthy && !evidence.backAtEnd ? ['every health check is green, and requests still fail'] : []),
  ];
  if (failures.length === 0) return passed(evidence);
  if (disturbed) return heldUp(evidence.controlGapSeconds, evidence, failures);
  // What counted until the repair may be the fault of twins that boot on this machine.
  if (evidence.drill.untilRepaired === true && evidence.controlGapAfterHealSeconds > evidence.controlLimitSeconds) {
    return heldUp(evidence.controlGapAfterHealSeconds, evidence, failures);
  }
  return { verdict: 'fail', reason: failures.join('; ') };
}

/** Judges once more by the limits of real servers, and says which of them were missed. */
function passed(evidence: Evidence): Judgement {
  const { probes, tolerance, recovery } = evidence;
  const strict = { ...evidence, tolerance: 1 };
  const tolerated = probes
    .map((probe) => ({ ...probe, limitSeconds: probe.limitSeconds === null ? null : probe.limitSeconds / tolerance }))
    .flatMap((probe) => [...objections(probe, strict), ...objectionsToReturn(probe, strict)]);
  if (recovery !== undefined && recovery.seconds > recovery.limitSeconds)
    tolerated.push(`recovery took ${text(recovery.seconds)}, allowed are ${text(recovery.limitSeconds)}`);
  if (tolerated.length === 0) return { verdict: 'pass', reason: summary(probes) };
  const reason = `${summary(probes)}; passed only with the twins' ${tolerance}x tolerance: ${tolerated.join('; ')}`;
  return { verdict: 'pass', reason, tolerated };
}

function harmIn({ probes, drill, objections: found = [] }: Evidence): readonly string[] {
  const lost = probes.reduce((sum, probe) => sum + (probe.lostWrites ?? 0), 0);
  return [...(lost > 0 ? [`${lost} acknowledged writes are missing`] : []), ...(drill.findsHarm === true ? found : [])];
}

function heldUp(gapSeconds: number, evidence: Evidence, missed: readonly string[] = []): Judgement {
  const limit = text(evidence.controlLimitSeconds);
  const reason = `the control probe missed ${text(gapSeconds)} (limit ${limit}): this machine was held up`;
  return { verdict: 'inconclusive', reason: [reason, ...missed].join('; ') };
}

/** The part comes back while users work: it may cost them no more than its failure. */
function objectionsToReturn(probe: ProbeResult, { drill }: Evidence): readonly string[] {
  const { afterHeal, limitSeconds: limit } = probe;
  const judged = judgedSeconds({ ...afterHeal, name: probe.name });
  if (drill.noFailures?.includes(probe.name) === true && afterHeal.failed > 0) {
    return [`${failed(afterHeal)} requests of ${probe.name} failed after the heal, none may`];
  }
  if (limit !== null && judged > limit) {
    return [`${probe.name} was away for ${text(judged)} after the heal, allowed are ${text(limit)}`];
  }
  return [];
}

/** `2 (timeout, reset) of 40` */
function failed({ failed: times, requests, errors }: Pick<ProbeResult, 'failed' | 'requests' | 'errors'>): string {
  return `${times} (${Object.keys(errors).join(', ')}) of ${requests}`;
}

function objections(probe: ProbeResult, evidence: Evidence): readonly string[] {
  const judged = judgedSeconds(probe);
  const { limitSeconds: limit, predicted } = probe;
  // The probe resolves no finer than its period; a tenth of a second is the noise of a shared machine.
  const predictedLimit =
    predicted === null ? null : (predicted.high + 2 * probe.periodSeconds + 0.1) * evidence.tolerance;
  if (probe.requests === 0) return [`${probe.name} sent nothing`];
  if (evidence.drill.noFailures?.includes(probe.name) === true && probe.failed > 0) {
    return [`${failed(probe)} requests of ${probe.name} failed, none may`];
  }
  if (limit !== null && judged > limit)
    return [`${probe.name} was away for ${text(judged)}, allowed are ${text(limit)}`];
  const degradedLimit = Math.max(limit ?? 0, (evidence.tierSeconds ?? 0) * evidence.tolerance);
  if (degradedLimit > 0 && probe.degradedSeconds > degradedLimit) {
    return [
      `a part of ${probe.name} kept failing for ${text(probe.degradedSeconds)}, allowed are ${text(degradedLimit)}`,
    ];
  }
  if (predictedLimit !== null && judged > predictedLimit) {
    return [`${probe.name} was away for ${text(judged)}, predicted were at most ${text(predicted?.high ?? 0)}`];
  }
  return [];
}

function notHealed(evidence: Evidence): string {
  const left = evidence.problems.slice(0, 3).join(', ');
  return `not healthy ${text(evidence.drill.healWithinSeconds)} after the heal${left === '' ? '' : `: ${left}`}`;
}

function summary(probes: readonly ProbeResult[]): string {
  const worst = probes.toSorted((a, b) => judgedSeconds(b) - judgedSeconds(a))[0];
  if (worst === undefined) return 'nothing was probed';
  const rows = probes.some((probe) => probe.acknowledgedWrites !== undefined) ? ', no acknowledged write lost' : '';
  const onReturn = probes.map(({ afterHeal, name }) => ({ name, seconds: judgedSeconds({ ...afterHeal, name }) }));
  const [later] = onReturn.toSorted((a, b) => b.seconds - a.seconds);
  if (later !== undefined && later.seconds > Math.max(1, judgedSeconds(worst)))
    return `at worst ${later.name} was away for ${text(later.seconds)}, after the heal${rows}`;
  return judgedSeconds(worst) === 0
    ? `nobody noticed${rows}`
    : `at worst ${worst.name} was away for ${text(judgedSeconds(worst))}${rows}`;
}

function text(seconds: number): string {
  return seconds < 1 ? `${Math.round(seconds * 1000)} ms` : `${Math.round(seconds * 100) / 100} s`;
}
