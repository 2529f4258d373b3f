// `hastack rebalance`: plans live migrations, shows them, and makes them one at a time.
//   lock → wait for migrations under way → plan → confirm → migrate
// It stores nothing: a run after a kill plans from where the instances are. After a migration that failed, the rest of the
// plan no longer holds, so it plans again without that instance and asks again.
import { timeLeft } from '../../lib/estimate.ts';
import { checkReachable } from '../../engine/connect.ts';
import type { Cluster } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { listInstances, readInstance } from '../../openstack/instances.ts';
import type { CloudInstance } from '../../openstack/instances.ts';
import { withClusterLock } from '../../run/cluster-lock.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';
import { openDesk } from '../maintenance/cloud-desk.ts';
import { destinationWaiter } from '../maintenance/destinations.ts';
import { awaitIdle, moveInstance } from '../maintenance/migrate.ts';
import type { CloudDesk } from '../maintenance/moves.ts';
import { layoutOf, surveyCloud } from './layout.ts';
import { planMoves } from './plan.ts';
import type { HostLoad, Move } from './plan.ts';

export interface RebalancePlan {
  readonly moves: readonly (Move & { readonly name: string; readonly memoryMiB: number })[];
  readonly before: readonly HostLoad[];
  readonly after: readonly HostLoad[];
  /** Compute hosts that are disabled, down or unreachable. */
  readonly skipped: readonly string[];
}

export interface RebalanceOptions {
  /** Only plans, without the lock. */
  readonly dryRun: boolean;
  /** Throws when the operator does not agree. */
  readonly confirm: (plan: RebalancePlan) => Promise<void>;
}

export interface Rebalanced {
  /** The last one. */
  readonly plan: RebalancePlan;
  readonly moved: number;
  /** Ids of the instances that could not be migrated. */
  readonly failed: readonly string[];
}

interface Rebalancing extends RebalanceOptions {
  readonly cluster: Cluster;
  readonly desk: CloudDesk;
  readonly emit: Emit;
  readonly unreachable: readonly string[];
}

/** More failures have a common cause, and would only disturb more instances. */
const MOST_FAILURES = 3;

export async function rebalanceFlow(input: RunInput, options: RebalanceOptions): Promise<Rebalanced> {
  const act = async (run: Run): Promise<Rebalanced> => {
    const connections = await checkReachable(run.engine, run.desired.hosts);
    const desk = openDesk(run);
    try {
      if (desk === undefined) throw withoutNova();
      const unreachable = [...connections.unreachable.keys()];
      const work = { ...options, cluster: input.cluster, desk, emit: run.engine.emit, unreachable };
      if (options.dryRun) return await rebalance(work);
      return await withClusterLock(run, { sessions: connections.sessions, managerStays: true }, async ({ signal }) =>
        rebalance({ ...work, desk: { ...desk, signal } }),
      );
    } finally {
      await Promise.all([connections.close(), desk?.close()]);
    }
  };
  return withRun(input, act, { outcome: ({ moved, failed }) => ({ ok: failed.length === 0, changed: moved }) });
}

async function rebalance(work: Rebalancing): Promise<Rebalanced> {
  await awaitQuiet(work);
  const failed: string[] = [];
  let moved = 0;
  for (;;) {
    // oxlint-disable-next-line no-await-in-loop
    const { plan, instances } = await planNow(work, failed);
    if (work.dryRun || plan.moves.length === 0) return { plan, moved, failed };
    // oxlint-disable-next-line no-await-in-loop
    const done = await work.confirm(plan).then(async () => migrateAll(work, plan, instances));
    moved += done;
    const stuck = plan.moves[done];
    if (stuck !== undefined) failed.push(stuck.id);
    if (stuck === undefined || failed.length >= MOST_FAILURES) return { plan, moved, failed };
  }
}

async function awaitQuiet({ desk, emit, unreachable }: Rebalancing): Promise<void> {
  // A host that has just rebooted reports soon; one that does not answer will not.
  if (unreachable.length === 0) await destinationWaiter(desk, '', (message) => emit({ event: 'note', message }))();
  for (const instance of await desk.loggedIn(listInstances)) {
    if (instance.status !== 'MIGRATING' || unreachable.includes(instance.host ?? '')) continue;
    emit({ event: 'waiting', what: `the running migration of ${instance.name}`, seconds: 0 });
    // oxlint-disable-next-line no-await-in-loop
    await awaitIdle(desk, instance);
  }
}

async function planNow(
  { cluster, desk, unreachable }: Rebalancing,
  staying: readonly string[],
): Promise<{ readonly plan: RebalancePlan; readonly instances: ReadonlyMap<string, CloudInstance> }> {
  const survey = await desk.loggedIn(surveyCloud);
  const instances = new Map(survey.instances.map((each) => [each.id, each]));
  const { moves, before, after } = planMoves(layoutOf(cluster, survey, { unreachable, staying }));
  const described = moves.map((move) => {
    const { name = move.id, memoryMiB = 0 } = instances.get(move.id) ?? {};
    return { ...move, name, memoryMiB };
  });
  const skipped = survey.machines.map(({ name }) => name).filter((name) => !before.some(({ host }) => host === name));
  return { plan: { moves: described, before, after, skipped }, instances };
}

/** Resolves with the number of moves before the first that failed. */
async function migrateAll(
  { desk, emit }: Rebalancing,
  { moves }: RebalancePlan,
  instances: ReadonlyMap<string, CloudInstance>,
): Promise<number> {
  const began = desk.clock.monotonic();
  for (const [index, move] of moves.entries()) {
    const { id, name, from, to } = move;
    const rest = timeLeft(index, moves.length, (desk.clock.monotonic() - began) / 1000);
    emit({
      event: 'member-step',
      host: from,
      group: 'nova-compute',
      does: `migrate ${name} to ${to} (${index + 1} of ${moves.length}${rest})`,
    });
    // oxlint-disable-next-line no-await-in-loop
    const reason = await migrateOne(desk, move, instances.get(id));
    if (reason === undefined) continue;
    emit({ event: 'warning', message: `${name} (${id}) was not migrated to ${to}: ${reason}` });
    return index;
  }
  return moves.length;
}

/** Why it has not arrived. */
async function migrateOne(
  desk: CloudDesk,
  { id, from, to }: Move,
  instance?: CloudInstance,
): Promise<string | undefined> {
  const reason = instance && (await moveInstance(desk, instance, { host: from, to }));
  if (reason !== undefined) return reason;
  const now = await desk.loggedIn(async (session) => readInstance(session, id)).catch(() => undefined);
  return now?.host === to ? undefined : 'it was stopped, moved or deleted meanwhile';
}

function withoutNova(): HastackError {
  return new HastackError({
    code: 'refused',
    message: 'this cluster runs no instances',
    hint: 'rebalance needs Nova and hosts with the role compute',
  });
}
