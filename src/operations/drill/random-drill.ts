// `hastack drill --random`: lock → health → test instances → rounds of faults → report. Twins only.
// The report goes to `<state>/reports/<run>.{json,html}` after every round, so a killed run keeps its finished rounds.
import { withLedger, withQueue } from '../../drills/engine.ts';
import { drillHosts } from '../../drills/hosts.ts';
import { until } from '../../drills/quiet.ts';
import { runRandomDrill, type RandomPlan } from '../../drills/random/engine.ts';
import { layoutOf } from '../../drills/random/layout.ts';
import { notHealthy } from '../../drills/random/round.ts';
import { messageOf } from '../../drills/random/text.ts';
import { labTwins } from '../../drills/random/twins.ts';
import { startWorkload } from '../../drills/random/workload.ts';
import { randomHtmlReport } from '../../drills/report/random-html.ts';
import type { DrillRun } from '../../drills/run-types.ts';
import { openLabAt, type Lab } from '../../lab/context.ts';
import { readFaults } from '../../lab/fault-state.ts';
import { ensureCurrentSupervisor } from '../../lab/supervisor.ts';
import type { RandomDrillReport } from '../../model/random-drill.ts';
import { withCloudUser } from '../verify/cloud-user.ts';
import { drillRun, type DrillOptions } from './drill-run.ts';
import { withRun, type Run, type RunInput } from '../../run/run.ts';
import { reportPath, writePrivate } from '../../store/state-directory.ts';
import { instanceIfAny, whileLocked } from './flow.ts';

export interface RandomDrillOptions extends Pick<DrillOptions, 'program' | 'image'> {
  readonly plan: RandomPlan;
}

const CALM_MS = 60_000;

export async function randomDrillFlow(input: RunInput, options: RandomDrillOptions): Promise<RandomDrillReport> {
  const lab = await openLabAt(input.stateRoot, { clock: input.clock, random: input.random });
  return withRun(input, async (run) => {
    const report = await whileLocked(run, async (locked) => measure(locked, lab, options));
    const seconds = (run.engine.clock.monotonic() - run.started) / 1000;
    const [ok, file] = [report.verdict === 'pass', reportPath(run.state, run.id, 'html')];
    run.engine.emit({ event: 'run-finished', runId: run.id, ok, changed: 0, seconds, report: file });
    return report;
  });
}

async function measure(run: Run, lab: Lab, { plan, ...options }: RandomDrillOptions): Promise<RandomDrillReport> {
  const leftOver = await readFaults(lab);
  if (leftOver.length > 0) throw notHealthy(leftOver.map(({ fault }) => `the lab has a fault of kind ${fault.kind}`));
  await ensureCurrentSupervisor(lab);
  const settings = { ...options, drills: [], tolerance: 1, lab: true, command: '', mirroredBroker: true };
  const { drill, close } = await drillRun(run, settings);
  const hosts = drillHosts(drill.transport);
  const save = (report: RandomDrillReport): void => {
    writePrivate(reportPath(run.state, run.id, 'json'), `${JSON.stringify(report, null, 2)}\n`);
    writePrivate(reportPath(run.state, run.id, 'html'), randomHtmlReport(report));
  };
  const random = { ...drill, plan, layout: layoutOf(drill), twins: labTwins(lab), save };
  try {
    await requireHealthy(drill);
    return await withWriters(run, { drill, image: options.image }, async (probed) => {
      const rounds = async () =>
        runRandomDrill({ ...random, startWorkload: async (round) => startWorkload(probed, hosts, round) });
      return withLedger(probed, hosts, async () => withQueue(probed, hosts, rounds));
    });
  } finally {
    await Promise.all([close(), hosts.close()]);
  }
}

async function requireHealthy({ clock, signal, health }: DrillRun): Promise<void> {
  let problems: readonly string[] = [];
  const healthy = await until({ clock, signal, deadlineMs: CALM_MS, periodMs: 5000 }, async () => {
    ({ problems } = await health(signal));
    return problems.length === 0;
  });
  if (!healthy) throw notHealthy(problems);
}

/** Boots the instances that write to volumes, and removes them afterwards. */
async function withWriters<T>(
  run: Run,
  { drill, image }: { readonly drill: DrillRun } & Pick<DrillOptions, 'image'>,
  act: (probed: DrillRun) => Promise<T>,
): Promise<T> {
  if (image === undefined) return act(drill);
  const { result, leftBehind } = await withCloudUser(run, { image, clean: false }, async ({ bench, sweep }) => {
    // After a violation the APIs may be down, which must not hide the verdict.
    const cleanUp = async () => sweep().catch((error: unknown) => [`the test project: ${messageOf(error)}`]);
    try {
      const instance = await instanceIfAny(run, bench, [
        { probes: ['instance-records'], writersOn: drill.members('nova-compute') },
      ]);
      if (instance === undefined && 'cinder' in drill.cluster.services)
        run.engine.emit({ event: 'warning', message: 'without test instances, the verdict is inconclusive at best' });
      const targets = { ...drill.probes.targets, ...(instance && { instance: instance.reached }) };
      return { result: await act({ ...drill, probes: { ...drill.probes, targets } }), leftBehind: await cleanUp() };
    } catch (error) {
      await cleanUp();
      throw error;
    }
  });
  for (const what of leftBehind) run.engine.emit({ event: 'warning', message: `left behind: ${what}` });
  return result;
}
