// Carries out the schedule of one round. Faults overlap, and every one that was begun is healed, also after an abort.
// It never rejects: a fault that could not be healed is returned in `stuck`.
import type { FaultRecord, ScheduledFault } from '../../model/random-drill.ts';
import type { DrillRun } from '../run-types.ts';
import { faultText, messageOf } from './text.ts';
import type { Twins } from './twins.ts';

export interface Stage extends Pick<DrillRun, 'clock' | 'signal'> {
  readonly twins: Twins;
  /** Seconds since the drill began. */
  readonly now: () => number;
  /** Reports progress. */
  readonly say: (message: string) => void;
}

export interface Budget {
  /** Faults that may still take effect. */
  readonly faults: number;
  /** No fault starts later than this in the round. */
  readonly seconds: number;
}

interface Begun extends Pick<FaultRecord, 'outcome' | 'detail' | 'from'> {
  readonly heal?: () => Promise<void>;
}

export async function injectRound(
  stage: Stage,
  schedule: readonly ScheduledFault[],
  budget: Budget,
): Promise<{ readonly faults: readonly FaultRecord[]; readonly stuck: readonly string[] }> {
  const start = stage.now();
  const begun: Promise<Begun>[] = [];
  const ended: Promise<FaultRecord>[] = [];
  const stuck: string[] = [];
  const finish = async (scheduled: ScheduledFault, beginning: Promise<Begun>): Promise<FaultRecord> => {
    const { heal, ...result } = await beginning;
    if (result.outcome === 'injected') await pause(stage, scheduled.seconds);
    await heal?.().catch((error: unknown) => stuck.push(`${faultText(scheduled)}: ${messageOf(error)}`));
    return { ...scheduled, ...result, to: stage.now() };
  };
  for (const scheduled of schedule.filter(({ offset }) => offset <= budget.seconds)) {
    if (begun.length >= budget.faults && countInjected(await Promise.all(begun)) >= budget.faults) break;
    await pause(stage, start + scheduled.offset - stage.now());
    if (stage.signal?.aborted === true || stuck.length > 0) break;
    const beginning = begin(stage, scheduled);
    begun.push(beginning);
    ended.push(finish(scheduled, beginning));
  }
  return { faults: await Promise.all(ended), stuck };
}

export function countInjected(faults: readonly Pick<FaultRecord, 'outcome'>[]): number {
  return faults.filter(({ outcome }) => outcome === 'injected').length;
}

async function begin({ twins, now, say }: Stage, scheduled: ScheduledFault): Promise<Begun> {
  const from = now();
  const announce = (result: Omit<Begun, 'from'>): Begun => {
    say(faultText({ ...scheduled, ...result }));
    return { ...result, from };
  };
  const injection = await twins.prepare(scheduled.fault, scheduled.seconds).catch(messageOf);
  if (typeof injection === 'string') return announce({ outcome: 'skipped', detail: injection });
  try {
    await injection.inject();
    return announce({ outcome: 'injected', heal: injection.heal });
  } catch (error) {
    return announce({ outcome: 'unconfirmed', detail: messageOf(error), heal: injection.heal });
  }
}

/** Ends early on an abort. */
async function pause({ clock, signal }: Stage, seconds: number): Promise<void> {
  if (seconds > 0) await clock.sleep(seconds * 1000, signal).catch(() => undefined);
}
