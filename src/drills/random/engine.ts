// Runs rounds of random faults until the time or the number of faults is used up, or an invariant is violated.
// It never repairs the cluster, so a violation can be examined. It rejects only if no round was begun.
import { formatDuration, plural } from '../../lib/text.ts';
import type { PowerEvent, RandomDrillReport, RoundResult, WriteCount } from '../../model/random-drill.ts';
import type { DrillRun } from '../run-types.ts';
import { withSelfResets } from './fencing.ts';
import { countInjected, type Stage } from './inject.ts';
import { judgeInvariants } from './invariants.ts';
import type { Layout } from './layout.ts';
import { runRound } from './round.ts';
import { scheduleRound } from './schedule.ts';
import { clockText, messageOf } from './text.ts';
import type { Twins } from './twins.ts';
import { Watch } from './watch.ts';
import type { Workload } from './workload.ts';

export interface RandomPlan {
  readonly seed: number;
  readonly firstRound: number;
  /** The drill ends with whichever is reached first; either may be infinite. */
  readonly faults: number;
  readonly seconds: number;
  readonly recoverySeconds: number;
  /** The command that injects the first so many faults of this schedule. */
  readonly replay: (faults: number) => string;
}

export interface RandomRun extends Pick<
  DrillRun,
  'cluster' | 'runId' | 'versions' | 'health' | 'emit' | 'clock' | 'signal'
> {
  readonly plan: RandomPlan;
  readonly layout: Layout;
  readonly twins: Twins;
  readonly startWorkload: (round: number) => Promise<Workload>;
  /** Called after every round and at the end. */
  readonly save: (report: RandomDrillReport) => void;
}

interface Progress {
  readonly stage: Stage;
  readonly watch: Watch;
  /** Milliseconds since the epoch. */
  readonly startedAt: number;
  readonly done: { result: RoundResult; readonly recheck: Workload['recheck'] }[];
}

export async function runRandomDrill(run: RandomRun): Promise<RandomDrillReport> {
  const { clock } = run;
  const origin = clock.monotonic();
  const now = (): number => Math.round(clock.monotonic() - origin) / 1000;
  const say = (message: string): void => run.emit({ event: 'note', message: `${clockText(now())} ${message}` });
  const stage = { ...run, now, say };
  const progress: Progress = { stage, watch: new Watch(stage, run.layout), startedAt: clock.now(), done: [] };
  const stopWatching = await progress.watch.start();
  let unfinished: string | undefined;
  try {
    unfinished = await runRounds(run, progress);
    run.signal?.throwIfAborted();
    await recheckRows(progress);
  } catch (error) {
    if (progress.done.length === 0) throw error;
    unfinished = messageOf(error);
  } finally {
    await stopWatching();
  }
  const report = await reportOf(run, progress, unfinished);
  run.save(report);
  return report;
}

/** Returns why it could not go on, unless an invariant says so. */
async function runRounds(run: RandomRun, progress: Progress): Promise<string | undefined> {
  const { plan, layout, health } = run;
  const { stage, watch, done } = progress;
  const { recoverySeconds } = plan;
  let budget = { faults: plan.faults, seconds: plan.seconds };
  for (let round = plan.firstRound; budget.faults > 0 && budget.seconds > 0; round += 1) {
    run.signal?.throwIfAborted();
    const schedule = scheduleRound(layout, plan.seed, round);
    const workload = await run.startWorkload(round);
    const result = await runRound(stage, { round, schedule, budget, recoverySeconds, workload, watch, health }).finally(
      workload.kill,
    );
    done.push({ result, recheck: workload.recheck });
    const report = await reportOf(run, progress, 'the drill has not finished');
    run.save(report);
    if (report.verdict === 'fail' || result.recovery !== 'healthy') break;
    const triedAll = result.faults.length === schedule.length;
    if (countInjected(result.faults) === 0 && (triedAll || report.injected === 0))
      return `no fault of round ${round} took effect`;
    stage.say(`${plural(report.injected, 'fault')} so far, no violation`);
    budget = { faults: plan.faults - report.injected, seconds: plan.seconds - stage.now() };
    // A round that the time limit cut short is the last, or a replay would inject the faults that were left out.
    if (!triedAll) break;
  }
  return undefined;
}

/** A later failover may go back to a stale replica and lose what an earlier round had read back. */
async function recheckRows({ done }: Progress): Promise<void> {
  if (done.at(-1)?.result.recovery !== 'healthy') return;
  for (const earlier of done.slice(0, -1)) {
    const rows = await earlier.recheck();
    const writes = earlier.result.writes.map((count): WriteCount => (count.kind === rows.kind ? rows : count));
    earlier.result = { ...earlier.result, writes };
  }
}

async function reportOf(run: RandomRun, progress: Progress, unfinished?: string): Promise<RandomDrillReport> {
  const { seen } = progress.watch;
  const rounds = progress.done.map(({ result }) => result);
  const faults = rounds.flatMap((round) => round.faults);
  const commands = await powerCommands(run, progress.startedAt).catch(() => undefined);
  const power = commands && withSelfResets(commands, seen.downs, faults);
  const invariants = judgeInvariants({ layout: run.layout, rounds, seen, power });
  const [injected, seconds] = [countInjected(faults), progress.stage.now()];
  const named = (status: string) =>
    invariants.filter((each) => each.status === status).map(({ name }) => `${name} ${status.replace('-', ' ')}`);
  const violations = named('violated');
  const doubts = unfinished === undefined ? named('not-observed') : [unfinished];
  const unviolated = doubts.length > 0 ? 'inconclusive' : 'pass';
  const extent = `${plural(injected, 'fault')} in ${plural(rounds.length, 'round')} and ${formatDuration(seconds)}`;
  return {
    runId: run.runId,
    cluster: run.cluster.name,
    startedAt: new Date(progress.startedAt).toISOString(),
    seconds,
    versions: run.versions,
    seed: run.plan.seed,
    command: run.plan.replay(Math.max(1, injected)),
    verdict: violations.length > 0 ? 'fail' : unviolated,
    reason: `${[...violations, ...doubts].join(', ') || 'no violation'}; ${extent}`,
    injected,
    recoveryLimitSeconds: run.plan.recoverySeconds,
    invariants,
    rounds,
    power: power ?? [],
  };
}

async function powerCommands({ twins, cluster }: RandomRun, startedAt: number): Promise<readonly PowerEvent[]> {
  return (await twins.powerLog())
    .filter(({ at }) => at >= startedAt)
    .map(({ at, client, ...command }) => ({
      at: (at - startedAt) / 1000,
      ...command,
      by: cluster.hosts.find(({ addresses }) => Object.values(addresses).includes(client))?.name ?? client,
    }));
}
