// One attempt at a drill: who does what → probes → the fault and its healing (live.ts) → ledger → verdict.
//
// Refuses when the cluster is not healthy, or when no host fits. Probes and echo server are ended in any case.
import { DESKTOPS, edgeVip } from '../model/desktop-edge.ts';
import type { DrillResult, RestoredBy } from '../model/drill.ts';
import { bootsInstance } from './drill.ts';
import type { Drill, FaultContext, Placement } from './drill.ts';
import type { Fault } from './faults/fault.ts';
import { hostLogs } from './host-logs.ts';
import type { DrillHosts } from './hosts.ts';
import { ledgerHosts, readLedger, type LedgerAnswer } from './ledger.ts';
import { live, type Probing, type Story } from './live.ts';
import { until } from './quiet.ts';
import { placementFor, type PlacementQuestion } from './placement.ts';
import { controlConfig, probeConfigs, slower, type ProbeConfig } from './probes/config.ts';
import { startEcho, startProbes } from './probes/run.ts';
import { emptyLog } from './probes/sample.ts';
import { controlResult, limitsOf, probeResult } from './results.ts';
import type { DrillRun } from './run-types.ts';
import { isShortOfCpu } from './twin-load.ts';
import { controlLimit, judge, type Evidence } from './verdict.ts';

const CALM_PERIOD_MS = 5000;

export interface AttemptContext {
  readonly run: DrillRun;
  readonly hosts: DrillHosts;
  readonly drill: Drill;
  /** Unique per attempt: numbers of one attempt are never taken for another's. */
  readonly ledgerRun: string;
}

export interface Began {
  readonly epoch: number;
  readonly monotonic: number;
}

export type AttemptResult = Omit<DrillResult, 'attempts'>;

export async function attemptDrill(asked: AttemptContext): Promise<AttemptResult> {
  const context = { ...asked, drill: onItsHosts(asked) };
  const { run, drill, hosts } = context;
  const startedAt = { epoch: run.clock.now(), monotonic: run.clock.monotonic() };
  const { clock, signal, calmSeconds = 60 } = run;
  const never = whyNever(context);
  if (never !== undefined) return refused(context, startedAt, never);
  let problems: readonly string[] = [];
  const calm = await until({ clock, deadlineMs: calmSeconds * 1000, periodMs: CALM_PERIOD_MS, signal }, async () => {
    const health = await run.health(signal);
    problems = health.problems;
    return health.healthy;
  });
  if (!calm) {
    return refused(context, startedAt, `not healthy before the drill: ${problems.slice(0, 3).join(', ')}`);
  }
  const placement = await placementFor(placementQuestion(context), drill);
  const host = drill.target(placement);
  if (host === undefined) return refused(context, startedAt, whyNoTarget(drill, placement));
  const faultContext = faultContextOf(context, placement, startedAt.monotonic);
  const fault = drill.makeFault(faultContext, host);
  const stopped = (fault.hosts ?? [host]).find((each) => !run.lab && stopsInstances(run, drill, each));
  if (stopped !== undefined) {
    return refused(context, startedAt, `${stopped} may run instances of users, which would stop with it`);
  }
  const probing = await beginProbing(context, placement);
  try {
    const story = await live(run, { drill, fault, probing, context: faultContext, host });
    const { loopLagMs } = await probing.probes.stop();
    const log = probing.probes.logs.get('mariadb-set');
    const ledger = log
      ? await readLedger(hosts, {
          run: context.ledgerRun,
          acknowledged: log.acknowledged,
          ...ledgerHosts(run),
          signal: run.signal,
        })
      : { members: [], unread: [], lost: 0 };
    const logs = await logsAround(context, story, probing.originMs);
    const parts = { startedAt, placement, host, fault, probing, story, ledger, loopLagMs };
    return { ...assemble(context, parts, asked.drill), logs };
  } finally {
    probing.probes.kill();
    await probing.stopEcho();
  }
}

/**
 * A twin with a kernel of its own starts a whole cloud on one processor, in 5.5 minutes: the tolerance holds for that too. And the
 * fault is held for as long as the limits allow with it.
 */
function onItsHosts({ run, drill }: AttemptContext): Drill {
  if (!run.lab || run.ownKernels !== true || !('nova' in run.cluster.services)) return drill;
  const [hold, heal] = [drill.holdAtMostSeconds * run.tolerance, drill.healWithinSeconds * run.tolerance];
  return { ...drill, holdAtMostSeconds: hold, healWithinSeconds: heal };
}

/** What the spec alone forbids. */
function whyNever({ run, drill }: AttemptContext): string | undefined {
  const missing = (drill.services ?? []).filter((service) => !(service in run.cluster.services));
  if (missing.length > 0) return `not deployed here: ${missing.join(', ')}`;
  if (drill.shape?.(run.cluster) === false) return `this cluster has another shape: wanted ${drill.wants}`;
  const { instance } = run.probes.targets;
  if (drill.services?.includes(DESKTOPS) === true && instance !== undefined && instance.desktop === undefined)
    return "the screen of this image does not count keys: use hastack's own guest";
  if (run.lab) return run.ownKernels === true ? undefined : drill.notOnTwins;
  if (drill.total === true) return 'it takes the whole cluster down: it is made on twins only';
  const stops = run.notTolerated?.(drill.component, drill.atOnce ?? 1) ?? [];
  if (stops.length === 0) return undefined;
  return `the redundancy that is there does not tolerate it: ${stops.join(', ')}`;
}

function whyNoTarget(drill: Drill, { instance }: Placement): string {
  if (bootsInstance(drill) && instance === undefined)
    return 'no instance could be made for it: `hastack verify` says why';
  return `there is no host to fail: wanted ${drill.wants}`;
}

function stopsInstances({ cluster }: DrillRun, { fault, fences, crowds }: Drill, host: string): boolean {
  const roles = cluster.hosts.find(({ name }) => name === host)?.roles ?? [];
  const harms = ['host-power-off', 'host-reboot'].includes(fault) || fences === true || crowds === true;
  return harms && roles.includes('compute');
}

function faultContextOf({ run, hosts }: AttemptContext, placement: Placement, began: number): FaultContext {
  const { faultActions: actions, cluster, vipAddress, health, lease, moveInstance, clock, lab } = run;
  return { actions, hosts, cluster, placement, vipAddress, health, lease, moveInstance, clock, lab, began };
}

async function beginProbing({ run, drill, ledgerRun }: AttemptContext, placement: Placement): Promise<Probing> {
  const { command, targets, echoAddress = '127.0.0.1' } = run.probes;
  const echo = await startEcho(command, echoAddress, run.clock);
  const all = probeConfigs(targets, ledgerRun, placement.queueLeader);
  const chosen = all.filter((config) => drill.probes.includes(config.probe));
  const configs = [...(isShortOfCpu(run) ? chosen.map(slower) : chosen), controlConfig(echoAddress, echo.port)];
  try {
    const originMs = run.clock.monotonic();
    const probes = await startProbes(command, configs, run.clock);
    return { configs, probes, originMs, stopEcho: () => echo.stop() };
  } catch (error) {
    await echo.stop();
    throw error;
  }
}

const LOG_BEFORE_SECONDS = 3;

async function logsAround({ run, hosts }: AttemptContext, { marks }: Story, originMs: number) {
  const now = (run.clock.monotonic() - originMs) / 1000;
  const fault = marks.find(({ kind }) => kind === 'fault')?.at ?? now;
  const from = now - fault + LOG_BEFORE_SECONDS;
  const names = [...new Set([...run.controlHosts, ...run.vipHosts, ...ledgerHosts(run).members])];
  return hostLogs({ hosts, names, units: run.units ?? [], from, to: 0, signal: run.signal });
}

interface Parts {
  readonly startedAt: Began;
  readonly placement: Placement;
  readonly host: string;
  readonly fault: Fault;
  readonly probing: Probing;
  readonly story: Story;
  readonly ledger: LedgerAnswer;
  readonly loopLagMs: number;
}

/** `declared`: the drill before its waits were lengthened for slow twins. */
function assemble(context: AttemptContext, parts: Parts, declared: Drill): AttemptResult {
  const { run, drill } = context;
  const { placement, fault, probing, story, ledger } = parts;
  const { probes, control } = measured(context, parts);
  const judgement = judge({
    drill,
    probes,
    controlGapSeconds: control?.longestGapSeconds ?? 0,
    controlGapAfterHealSeconds: control?.afterHealGapSeconds ?? 0,
    controlLimitSeconds: control?.limitSeconds ?? 0,
    probeFailure: probing.probes.failure(),
    unreadMembers: ledger.unread,
    objections: [...story.objections, ...unreadVolumes(probing), ...unreadObjects(probing)],
    backAtEnd: story.backAtEnd,
    healthy: story.health.healthy,
    problems: story.health.problems,
    tolerance: run.tolerance,
    tierSeconds: tierOf(run),
    recovery: drill.healWithinSeconds > declared.healWithinSeconds ? recoveryOf(story, declared) : undefined,
  });
  return {
    ...identity(drill, fault.target),
    ...(placement.writer !== undefined && { writer: placement.writer }),
    vipHolder: placement.vipHolder,
    ...judgement,
    serviceRestoredBy: restoredBy(story.backBeforeHeal, story.backAtEnd),
    partRestoredBy: restoredBy(story.partBack, story.health.healthy),
    healSeconds: story.healSeconds,
    startedAt: new Date(parts.startedAt.epoch).toISOString(),
    seconds: Math.round(run.clock.monotonic() - parts.startedAt.monotonic) / 1000,
    probes,
    control,
    members: ledger.members,
    marks: story.marks,
  };
}

function recoveryOf({ marks }: Story, { healWithinSeconds }: Drill): Evidence['recovery'] {
  const at = (kind: string): number => marks.find((mark) => mark.kind === kind)?.at ?? 0;
  return { seconds: at('healthy') - at('healed'), limitSeconds: healWithinSeconds };
}

function unreadVolumes({ probes }: Probing): readonly string[] {
  const unread = probes.logs.get('instance-records')?.records?.unread ?? 0;
  return unread === 0 ? [] : [`the volumes of ${unread} instances could not be read afterwards`];
}

function unreadObjects({ probes }: Probing): readonly string[] {
  const unread = probes.logs.get('object-set')?.records?.unread ?? 0;
  return unread === 0 ? [] : [`${unread} acknowledged objects could not be read afterwards`];
}

function measured({ run, drill }: AttemptContext, parts: Parts) {
  const { placement, host, fault, probing, story } = parts;
  const { originMs } = probing;
  const tierSeconds = tierOf(run);
  const hosts = fault.hosts ?? [host];
  const hits = (name: string | undefined): boolean => name !== undefined && hosts.includes(name);
  const resultContext = {
    originMs,
    fromMs: story.fromMs,
    healMs: drill.untilRepaired === true ? Number.POSITIVE_INFINITY : story.healMs,
    vantage: run.probes.targets.vantage,
    rules: run.rules,
    fault: {
      kind: fault.kind,
      component: drill.component,
      hosts,
      holdsVip: hits(placement.vipHolder),
      isWriter: hits(placement.writer),
      ownDatabaseVip: run.ownDatabaseVip,
      leadsQueue: hits(placement.queueLeader),
      routes: hits(placement.instance?.router),
      carriesInstance: hits(placement.instance?.host),
      evacuates: drill.evacuates === true,
    },
    limits: limitsOf(drill, { suspectTimeout: run.suspectTimeout, tierSeconds, tolerance: run.tolerance }),
    lostWrites: parts.ledger.lost,
  };
  const logOf = (config: ProbeConfig) => probing.probes.logs.get(config.probe) ?? emptyLog();
  const probes = probing.configs
    .filter((config) => config.probe !== 'control')
    .map((config) => probeResult(config, logOf(config), resultContext));
  const limitSeconds = controlLimit(
    probes.map((probe) => probe.limitSeconds),
    run.tolerance,
  );
  const config = probing.configs.find((each) => each.probe === 'control');
  const controlContext = {
    originMs,
    fromMs: story.fromMs,
    healMs: story.healMs,
    limitSeconds,
    loopLagMs: parts.loopLagMs,
  };
  return { probes, control: config ? controlResult(config, logOf(config), controlContext) : null };
}

/** What the spec promises to those who log in, seconds. */
function tierOf({ cluster }: DrillRun): number | undefined {
  const name = cluster.availability.capabilities.identity;
  return cluster.availability.tiers.find((tier) => tier.name === name)?.withinSeconds;
}

function restoredBy(beforeHeal: boolean, atEnd: boolean): RestoredBy {
  if (beforeHeal) return 'redundancy';
  return atEnd ? 'hastack' : 'nobody';
}

function identity(drill: Drill, target: string) {
  return { name: drill.name, title: drill.title, fault: { kind: drill.fault, target } };
}

/** A drill that was not begun. */
export function refused({ run, drill }: AttemptContext, startedAt: Began, reason: string): AttemptResult {
  return {
    ...identity(drill, ''),
    verdict: 'refused',
    reason,
    serviceRestoredBy: 'nobody',
    partRestoredBy: 'nobody',
    healSeconds: null,
    startedAt: new Date(startedAt.epoch).toISOString(),
    seconds: Math.round(run.clock.monotonic() - startedAt.monotonic) / 1000,
    probes: [],
    control: null,
    members: [],
    marks: [],
  };
}

function placementQuestion({ run, hosts }: AttemptContext): PlacementQuestion {
  const { clock, signal } = run;
  return {
    hosts,
    controlHosts: run.controlHosts,
    members: run.members,
    candidates: run.vipHosts,
    vipAddress: run.vipAddress,
    edge: edgeVip(run.cluster),
    brokers: Object.keys(run.probes.targets.queue?.addresses ?? {}),
    database:
      ledgerHosts(run).members.length === 0
        ? undefined
        : { ...run.probes.targets.database, connectDeadlineMs: 5000, clock },
    ovn: run.ovn,
    instance: run.instance,
    moveInstance: run.moveInstance,
    clock,
    signal,
  };
}
