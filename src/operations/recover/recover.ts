// Brings a broken cluster back: read and show → agree → lock → repair, the database first → wait until healthy.
// Hosts that do not answer are asked about at their boards. The lock needs a majority of the hosts that count: those
// given up with --without do not.
import { checkReachable, reachAgain } from '../../engine/connect.ts';
import { asUnit } from '../../engine/config-hash.ts';
import type { Connections } from '../../engine/context.ts';
import { HastackError } from '../../model/error.ts';
import type { Recovery } from '../../model/recovery.ts';
import { recoverCluster } from './engine.ts';
import type { Proposal, RecoverRun } from './engine.ts';
import { hangingServices } from './hanging-services.ts';
import type { RecoverReport } from './report.ts';
import { withoutHost } from './survey.ts';
import type { Reach } from './survey.ts';
import { stuckUnits } from './stuck-units.ts';
import { awaitHealthy } from '../../run/await-healthy.ts';
import { lockCluster } from '../../run/cluster-lock.ts';
import type { LockWish, RunLock } from '../../run/cluster-lock.ts';
import { clusterContext } from '../../run/context.ts';
import { hostHealth, runHealthChecks, vipHolders } from '../../run/health.ts';
import { hostPower } from './host-power.ts';
import { managerOf } from '../../run/managed-units.ts';
import type { Run } from '../../run/run.ts';

export interface RecoverOptions extends Pick<LockWish, 'held'> {
  readonly without: readonly string[];
  readonly dryRun: boolean;
  readonly confirm: ((proposal: Proposal) => Promise<void>) | 'agreed';
}

/** Hosts that are away stay red: what needs them is not waited for any longer. */
const HEALTHY_WITHOUT_SECONDS = 60;

/** Sessions that are opened anew when hosts come back. */
export interface Reached {
  now: Connections;
}

export async function recoverPhase(run: Run, options: RecoverOptions): Promise<RecoverReport> {
  const reached = { now: await checkReachable(run.engine, run.desired.hosts) };
  try {
    return await recover(run, reached, options);
  } finally {
    await reached.now.close();
  }
}

async function recover(run: Run, reached: Reached, options: RecoverOptions): Promise<RecoverReport> {
  const { clock, emit, signal } = run.engine;
  let lock: RunLock | undefined;
  return recoverCluster({
    ...options,
    recoveries: recoveriesOf(run),
    ...(await reachOf(run, reached)),
    clock,
    emit,
    ...(signal === undefined ? {} : { signal }),
    lock: async () => (lock = await lockCluster(run, reached.now, options)),
    health: async (seconds) => {
      // What is merely stopped nobody else starts.
      await lock?.managerReturns?.();
      return red(run, reached.now, seconds);
    },
  });
}

/** Who answers now, and how to ask again. */
export async function reachOf(run: Run, reached: Reached): Promise<Reach & Pick<RecoverRun, 'reach'>> {
  const { sessions, unreachable } = reached.now;
  return {
    sessions,
    unreachable,
    power: unreachable.size === 0 ? new Map() : await hostPower(run),
    reach: async () => {
      reached.now = await reachAgain(run.engine, reached.now);
      return reachOf(run, reached);
    },
  };
}

/** What services connect to: without it a restart of them helps nobody. */
const PROVIDERS = ['drbd', 'galera', 'mariadb', 'rabbitmq', 'rabbitmq-mirrored', 'keepalived'];

/**
 * What everything else needs first: the database, the broker, the addresses. Then units that gave up, and at the end
 * services that run and hang.
 */
function recoveriesOf(run: Run): readonly Recovery[] {
  const { context, desired } = run;
  const ctx = clusterContext(context);
  const own = context.deployed.flatMap(({ component }) => component.recovery?.(ctx) ?? []);
  const rank = ({ id }: Recovery): number => (PROVIDERS.includes(id) ? PROVIDERS.indexOf(id) : PROVIDERS.length);
  const nodes = managerOf(context.deployed)?.manager.nodeRecovery(ctx);
  return [
    ...(nodes === undefined ? [] : [nodes]),
    ...own.toSorted((a, b) => rank(a) - rank(b)),
    { ...stuckUnits(otherUnits(run)), needs: ['galera'] },
    hangingServices({
      health: new Map(desired.hosts.map((host) => [host, hostHealth(context, host)])),
      order: context.deployed.map(({ component }) => component.id),
      providers: PROVIDERS,
    }),
  ];
}

/** Units per host that no recovery of a component cares for. */
function otherUnits(run: Run): ReadonlyMap<string, readonly string[]> {
  const cared = new Set(run.context.deployed.flatMap(({ component }) => (component.recovery ? [component.id] : [])));
  const units = new Map<string, string[]>(run.desired.hosts.map((host) => [host, []]));
  for (const { id, steps } of run.desired.components) {
    for (const step of steps) {
      if (step.on !== 'each') continue;
      for (const [host, resources] of step.resources) {
        const active = resources.map(asUnit).filter((unit) => unit?.active === true && unit.group !== id);
        const grouped = resources
          .map(asUnit)
          .filter((unit) => unit?.active === true && unit.group === id && !cared.has(id));
        for (const unit of [...active, ...grouped]) if (unit !== undefined) units.get(host)?.push(unit.name);
      }
    }
  }
  return units;
}

async function red(run: Run, { sessions, unreachable }: Connections, seconds: number): Promise<readonly string[]> {
  const { signal } = run.engine;
  const patience = unreachable.size === 0 ? seconds : Math.min(seconds, HEALTHY_WITHOUT_SECONDS);
  if (patience > 0) await settled(run, sessions, patience);
  const [checks, vips] = await Promise.all([
    runHealthChecks(run.context, sessions, signal),
    vipHolders(run.context, sessions, signal),
  ]);
  return [
    ...[...unreachable].map(([host, error]) => `${host} is not reached: ${withoutHost(error.message, host)}`),
    ...checks
      .filter(({ ok, host }) => !ok && !unreachable.has(host))
      .map(({ host, name, detail }) => `${host}: ${name}: ${detail}`),
    ...vips
      .filter(({ holders }) => holders.length !== 1)
      .map(({ name, holders }) => `VIP ${name} is held by ${holders.join(' and ') || 'nobody'}`),
  ];
}

async function settled(run: Run, sessions: Connections['sessions'], seconds: number): Promise<void> {
  try {
    await awaitHealthy({ ...run, input: { ...run.input, limit: [...sessions.keys()] } }, sessions, seconds);
  } catch (error) {
    // What is still red is told by the last look.
    if (!(error instanceof HastackError) || error.code !== 'apply-failed') throw error;
  }
}
