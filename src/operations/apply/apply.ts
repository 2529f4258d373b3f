// Takes the lock, reads again, applies, waits until everything is healthy, releases the lock.
// Without changes no lock is taken and nothing is waited for: a no-op is one connection and one round trip.
import { applyCluster } from '../../engine/apply.ts';
import type { ApplyOutcome } from '../../engine/apply.ts';
import type { Connections, EngineContext } from '../../engine/context.ts';
import { planCluster, planReady } from '../../engine/plan.ts';
import type { PlannedCluster } from '../../engine/plan.ts';
import { lockCluster } from '../../run/cluster-lock.ts';
import { GUARDS, requireGuards } from './guards/components.ts';
import { requireOwnBmcs } from './fencing.ts';
import { requireRemovedHostsEmpty } from './guards/removed-hosts.ts';
import type { Run } from '../../run/run.ts';
import { copyState } from '../../run/sync/record.ts';
import { requireWayIn } from './guards/way-in.ts';

export interface ApplyOptions {
  readonly breakLock?: boolean;
  /** May refuse a plan by throwing: after the first look, and again under the lock. */
  readonly check?: (planned: PlannedCluster) => void | Promise<void>;
}

export async function applyPhase(
  run: Run,
  connections: Connections,
  options: ApplyOptions = {},
): Promise<{ readonly planned: PlannedCluster; readonly outcome: ApplyOutcome }> {
  const first = await planCluster(run.engine, run.desired, connections);
  run.engine.emit(planReady(first.plan));
  for (const { host, resource, reason } of first.plan.pending ?? [])
    run.engine.emit({ event: 'warning', message: `${host} ${resource}: ${reason}` });
  const guarded = { ...run.engine, ...run.context, sessions: connections.sessions };
  if (first.plan.changes.length > 0) {
    await requireRemovedHostsEmpty(guarded, first);
    await requireGuards(guarded, first);
    await requireWayIn(run, connections.sessions);
    await requireOwnBmcs(run, connections.sessions);
  }
  await options.check?.(first);
  if (first.plan.changes.length === 0 && first.plan.refusals.length === 0) {
    return { planned: first, outcome: await applyCluster(run.engine, first, connections) };
  }
  const lock = await lockCluster(run, connections, { breakLock: options.breakLock ?? false });
  try {
    const engine = withLostLock(run.engine, lock.lost);
    // What was read before the lock may be another operator's half-done work.
    const planned = await planCluster(engine, run.desired, connections);
    if (planned.factsHash !== first.factsHash) engine.emit(planReady(planned.plan));
    await options.check?.(planned);
    const again = GUARDS.filter(({ againUnderLock }) => againUnderLock === true);
    await requireGuards({ ...guarded, signal: engine.signal }, planned, again);
    await copyState(run, connections.sessions, { held: true });
    return { planned, outcome: await applyCluster(engine, planned, connections) };
  } finally {
    await lock.release();
  }
}

function withLostLock(engine: EngineContext, lost: AbortSignal): EngineContext {
  return { ...engine, signal: engine.signal === undefined ? lost : AbortSignal.any([engine.signal, lost]) };
}
