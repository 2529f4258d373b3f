// `hastack drill`: steady state → probes → fault → hold → heal → verdict, for each drill; then the report.
// Reports go to `<state>/reports/<run>.{json,html}`, after each drill: a run that is killed keeps those that were made.
// The cluster is locked meanwhile: nobody takes a second member of a quorum away. An interrupted drill heals first.
import { bootsInstance } from '../../drills/drill.ts';
import { allPassed, runDrills } from '../../drills/engine.ts';
import { historyEntries, withHistory, type HistoryEntry } from '../../drills/history.ts';
import { drillHosts, sessionsOn } from '../../drills/hosts.ts';
import { htmlReport } from '../../drills/report/html.ts';
import { sha256Hex } from '../../lib/hash.ts';
import type { DrillReport } from '../../model/drill.ts';
import { HastackError } from '../../model/error.ts';
import type { Bench } from '../verify/bench.ts';
import { withCloudUser } from '../verify/cloud-user.ts';
import { withClusterLock } from '../../run/cluster-lock.ts';
import { markDone } from '../../run/done-marks.ts';
import { drillRun } from './drill-run.ts';
import type { DrillOptions } from './drill-run.ts';
import { probedInstance } from './probed-instance.ts';
import type { InstanceNeeds, ProbedInstance } from './probed-instance.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';
import { appendDrillHistory, readDrillHistory } from '../../store/drill-history.ts';
import { reportPath, writePrivate } from '../../store/state-directory.ts';

export interface DrillResult {
  readonly report: DrillReport;
  readonly ok: boolean;
  /** The HTML file; the JSON is beside it. */
  readonly file: string;
}

export async function drillFlow(input: RunInput, options: DrillOptions): Promise<DrillResult> {
  return withRun(input, async (run) => {
    const specHash = sha256Hex(input.specText ?? JSON.stringify(input.cluster));
    const measured = await whileLocked(run, async (locked) => measure(locked, options));
    // Written below, and by nobody else.
    const history = readDrillHistory(run.state) as readonly HistoryEntry[];
    const report = withHistory(measured, history, specHash);
    appendDrillHistory(run.state, historyEntries(report, specHash));
    const file = writeReport(run, report);
    const ok = allPassed(report);
    if (ok) await markDone(run, ['drill']);
    const seconds = (run.engine.clock.monotonic() - run.started) / 1000;
    run.engine.emit({ event: 'run-finished', runId: run.id, ok, changed: 0, seconds, report: file });
    return { report, ok, file };
  });
}

/** A cluster manager stays at work: what it does about a fault is what is measured. */
export async function whileLocked<T>(run: Run, act: (run: Run) => Promise<T>): Promise<T> {
  const hosts = drillHosts(run.engine.transport);
  const wish = { sessions: sessionsOn(hosts, run.desired.lockHosts), failsHosts: true, managerStays: true };
  try {
    return await withClusterLock(run, wish, async (engine) =>
      act({ ...run, engine }).catch((error: unknown) => {
        const stopped = error instanceof HastackError && error.code === 'interrupted';
        // Says who stopped it: the user, or the loss of the lock.
        if (stopped && run.engine.signal?.aborted !== true) engine.signal?.throwIfAborted();
        throw error;
      }),
    );
  } finally {
    await hosts.close();
  }
}

async function measure(run: Run, options: DrillOptions): Promise<DrillReport> {
  const { image, drills } = options;
  if (!drills.some(bootsInstance) || image === undefined) return measureWith(run, options);
  const { report, leftBehind } = await withCloudUser(run, { image, clean: false }, async ({ bench, sweep }) => {
    try {
      const measured = await measureWith(run, options, await instanceIfAny(run, bench, drills));
      return { report: measured, leftBehind: await sweep() };
    } catch (error) {
      await sweep();
      throw error;
    }
  });
  for (const what of leftBehind) run.engine.emit({ event: 'warning', message: `left behind: ${what}` });
  return report;
}

/** Without one the drills of instances are refused, and the others are made. */
export async function instanceIfAny(
  run: Run,
  bench: Bench,
  drills: readonly InstanceNeeds[],
): Promise<ProbedInstance | undefined> {
  try {
    return await probedInstance(run, bench, drills);
  } catch (error) {
    if (!(error instanceof HastackError) || error.code !== 'refused') throw error;
    run.engine.emit({ event: 'warning', message: error.message });
    return undefined;
  }
}

async function measureWith(run: Run, options: DrillOptions, instance?: ProbedInstance): Promise<DrillReport> {
  const { drill, close } = await drillRun(run, options, instance);
  try {
    return await runDrills(drill, (report) => void writeReport(run, report));
  } finally {
    await close();
  }
}

/** Returns the page. */
function writeReport({ state, id }: Run, report: DrillReport): string {
  const page = reportPath(state, id, 'html');
  writePrivate(reportPath(state, id, 'json'), `${JSON.stringify(report, null, 2)}\n`);
  writePrivate(page, htmlReport(report));
  return page;
}
