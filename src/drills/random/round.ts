// One round of a random drill: steady workload → faults → unattended recovery → read-back.
// It rejects only before the first fault. Later errors and aborts are part of the result, so that no fault goes unreported.
import { formatDuration } from '../../lib/text.ts';
import { HastackError } from '../../model/error.ts';
import type { RoundResult, ScheduledFault } from '../../model/random-drill.ts';
import { until } from '../quiet.ts';
import type { DrillRun } from '../run-types.ts';
import { injectRound, type Budget, type Stage } from './inject.ts';
import { messageOf } from './text.ts';
import type { Watch } from './watch.ts';
import type { Workload } from './workload.ts';

export interface Round extends Pick<DrillRun, 'health'> {
  readonly round: number;
  readonly schedule: readonly ScheduledFault[];
  readonly budget: Budget;
  readonly recoverySeconds: number;
  readonly workload: Workload;
  readonly watch: Watch;
}

type Recovery = Pick<RoundResult, 'recovery' | 'problems'>;

const STEADY_MS = 180_000;
const POLL_MS = 5000;
const PROGRESS_SECONDS = 60;
const NOTHING_READ = { writes: [], longestOutageSeconds: {} };

export async function runRound(stage: Stage, plan: Round): Promise<RoundResult> {
  const { clock, signal, now, say } = stage;
  const { round, workload } = plan;
  if (!(await until({ clock, signal, deadlineMs: STEADY_MS, periodMs: 500 }, () => workload.problems().length === 0)))
    throw notHealthy(workload.problems());
  say(`round ${round} begins`);
  const from = now();
  const { faults, stuck } = await injectRound(stage, plan.schedule, plan.budget);
  const healedAt = now();
  const recovery: Recovery =
    stuck.length > 0
      ? { recovery: 'unknown', problems: stuck.map((fault) => `run \`hastack lab heal\` to end ${fault}`) }
      : await awaitRecovery(stage, plan).catch((error: unknown) => ({
          recovery: 'unknown' as const,
          problems: [messageOf(error)],
        }));
  const to = now();
  const state =
    recovery.recovery === 'unknown'
      ? recovery.problems.join('; ')
      : `${recovery.recovery} after ${formatDuration(to - healedAt)}`;
  say(`round ${round}: ${state}`);
  const read = signal?.aborted === true ? NOTHING_READ : await workload.finish().catch(() => NOTHING_READ);
  return { round, from, healedAt, to, faults, ...recovery, ...read };
}

export function notHealthy(problems: readonly string[]): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the cluster is not healthy before the faults: ${problems.slice(0, 3).join('; ')}`,
    hint: 'run `hastack lab heal`, then look at `hastack status --lab`',
  });
}

async function awaitRecovery({ clock, signal, now, say, twins }: Stage, plan: Round): Promise<Recovery> {
  const symptoms = (): readonly string[] => [...plan.watch.problems(), ...plan.workload.problems()];
  let problems: readonly string[] = [];
  let reported = now();
  say('all faults have ended');
  // Probes and samples need a moment to reflect the last fault.
  await clock.sleep(POLL_MS, signal);
  const deadlineMs = plan.recoverySeconds * 1000 - POLL_MS;
  const healthy = await until({ clock, signal, deadlineMs, periodMs: POLL_MS }, async () => {
    // A booting twin yields the CPUs to keep outage times accurate. Here only the recovery time is judged.
    await twins.endYielding();
    // Health checks take CPU from hosts that are starting, so they wait until the clients are served.
    problems = symptoms();
    if (problems.length === 0) problems = [...(await plan.health(signal)).problems, ...plan.watch.problems()];
    if (problems.length > 0 && now() - reported >= PROGRESS_SECONDS) {
      reported = now();
      say(`waiting for recovery: ${problems.slice(0, 2).join('; ')}`);
    }
    return problems.length === 0;
  });
  if (healthy) return { recovery: 'healthy', problems: [] };
  const checks = await plan.health(signal);
  signal?.throwIfAborted();
  return { recovery: 'unhealthy', problems: [...new Set([...problems, ...checks.problems])] };
}
