// `hastack host remove`: takes a host out of a cluster in use, for good. The phases in order:
//   what the smaller cluster lacks → connect → what would refuse → agree → drain → mark → balancers and Pacemaker let go
//   → each component stops and leaves its quorum → deploy the smaller cluster → the last records
// Killed anywhere, it continues when it is run again. The user's spec is never written.
import { COMPONENTS } from '../../components/registry.gen.ts';
import { checkReachable } from '../../engine/connect.ts';
import type { Connections } from '../../engine/context.ts';
import { planCluster } from '../../engine/plan.ts';
import { HastackError } from '../../model/error.ts';
import type { Plan } from '../../model/resource.ts';
import type { CloudInstance } from '../../openstack/instances.ts';
import { forgetAbsence } from '../maintenance/absence.ts';
import { leaversOf } from './departures.ts';
import type { Leaver } from './departures.ts';
import { reviewInstances } from './instances.ts';
import { reviewTask } from './work.ts';
import { openDesk } from '../maintenance/cloud-desk.ts';
import { withClusterLock } from '../../run/cluster-lock.ts';
import { clusterContext } from '../../run/context.ts';
import { guardRefusals } from '../apply/guards/components.ts';
import { clusterComponents, desiredOf } from '../../run/desired.ts';
import { noteKeepers } from '../maintenance/give-back.ts';
import { hostPower } from '../recover/host-power.ts';
import { HostSilence } from '../monitoring/host-silence.ts';
import { NO_RENEWAL, identityWish, keptIdentity } from '../../run/identity/identity.ts';
import * as stages from './remove-host.ts';
import type { Removing } from './remove-host.ts';
import { renewIdentity, withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';
import { deploy } from '../apply/flow.ts';
import type { ApplyResult } from '../apply/flow.ts';
import { requireHost } from '../recover/flow.ts';

export interface RemoveOptions {
  readonly host: string;
  /** What differs once the spec no longer has the host. */
  readonly after: Pick<RunInput, 'cluster' | 'specText'>;
  /** The operator's word that a host which does not answer is off for good. */
  readonly isOff: boolean;
  /** Throws when the operator does not agree. */
  readonly confirm: (removal: HostRemoval) => Promise<void>;
}

export interface HostRemoval {
  readonly host: string;
  readonly instances: readonly CloudInstance[];
  /** Nova and Neutron have records of it. */
  readonly hasRecords: boolean;
  readonly leavers: readonly Leaver[];
  /** The deployment of the smaller cluster. */
  readonly plan: Plan;
}

/** What a removal uses beside the hosts' shells. */
export interface Surroundings {
  readonly openDesk: () => ReturnType<typeof openDesk>;
  readonly power: () => ReturnType<typeof hostPower>;
  /** Of the smaller cluster. Changes nothing, here or on the hosts. */
  readonly plan: (staying: Connections) => Promise<Plan>;
  readonly deploy: (staying: Connections, complete: () => Promise<void>) => Promise<ApplyResult>;
}

export async function removeHostFlow(input: RunInput, options: RemoveOptions): Promise<ApplyResult> {
  requireHost(input, options.host, `host remove ${options.host}`);
  const act = async (run: Run): Promise<ApplyResult> => {
    const smaller = { ...run.input, ...options.after };
    return removeHost(run, options, {
      openDesk: () => openDesk(run),
      power: async () => hostPower(run),
      plan: async (staying) => {
        const deployed = clusterComponents(smaller.cluster, COMPONENTS);
        const wish = identityWish(smaller, deployed, NO_RENEWAL);
        const desired = desiredOf(wish, keptIdentity(wish, run.keeper), undefined);
        const planned = await planCluster(run.engine, desired, staying);
        // The deployment would raise these only after the host has been stopped.
        const guarded = { ...run.engine, cluster: smaller.cluster, deployed, sessions: staying.sessions };
        return { ...planned.plan, refusals: [...planned.plan.refusals, ...(await guardRefusals(guarded, planned))] };
      },
      deploy: async (staying, complete) =>
        deploy(await renewIdentity({ ...run, input: smaller }, NO_RENEWAL), staying, { complete }),
    });
  };
  return withRun(input, act, { spec: 'applies' });
}

export async function removeHost(run: Run, options: RemoveOptions, around: Surroundings): Promise<ApplyResult> {
  const { host, isOff, after } = options;
  // What the spec alone refuses needs no host.
  const leavers = leaversOf({
    host,
    isOff,
    ctx: clusterContext(run.context),
    before: run.context.deployed,
    after: clusterComponents(after.cluster, COMPONENTS),
    cluster: after.cluster,
  });
  const connections = await checkReachable(run.engine, run.desired.hosts);
  const desk = around.openDesk();
  try {
    await requireReach(connections, options, around);
    return await remove({ run, connections, host, desk, leavers }, options, around);
  } finally {
    await Promise.all([connections.close(), desk?.close()]);
  }
}

async function requireReach(
  { unreachable }: Connections,
  { host, isOff }: RemoveOptions,
  { power }: Surroundings,
): Promise<void> {
  const other = [...unreachable].find(([name]) => name !== host);
  if (other !== undefined)
    throw refused(other[1].message, `all hosts but ${host} must answer: bring ${other[0]} back, or replace it`);
  const away = unreachable.get(host);
  if (away === undefined && isOff)
    throw refused(`${host} answers, so it is not off`, 'leave out --is-off: it is drained first');
  if (away === undefined) return;
  if (!isOff)
    throw refused(away.message, `power ${host} on, so that it can be drained. If it is permanently off, add --is-off`);
  if ((await power()).get(host) === 'on')
    throw refused(`${host} does not answer, but its BMC says that it is on`, `hastack host power off ${host}`);
}

async function remove(removing: Removing, { confirm }: RemoveOptions, around: Surroundings): Promise<ApplyResult> {
  const { run, connections, host, leavers } = removing;
  const state = await stages.stateOf(removing);
  const staying = { ...connections, sessions: without(connections.sessions, host), unreachable: new Map() };
  await confirm(await review(removing, state, await around.plan(staying)));
  const silence = new HostSilence(run, host);
  try {
    await locked(removing, { managerStays: true }, async (held) => {
      if (state !== 'stopping') await stages.drain(held);
      if (state === 'serving') await stages.mark(held);
      // `recover` may have started its services since the mark was set.
      if (state === 'stopping') await stages.requireStillEmpty(held);
      await silence.begin(staying.sessions);
      if (state !== 'off') await stages.withdraw(held);
    });
    await locked(removing, { managerStays: false }, async (held) => {
      await stages.leave(held);
      await stages.deleteRecords(held);
    });
    const complete = async (): Promise<void> => {
      await locked(removing, { managerStays: true }, async (held) =>
        stages.doTasks(held, stages.tasksOf(leavers, 'last')),
      );
      await forgetAbsence(noteKeepers(run, staying.sessions), host);
    };
    return await around.deploy(staying, complete);
  } finally {
    await silence.end(staying.sessions);
  }
}

/** Changes nothing. */
async function review(removing: Removing, state: stages.HostState, plan: Plan): Promise<HostRemoval> {
  const { run, host, leavers, desk } = removing;
  const drains = stages.tasksOf(leavers, 'drain');
  const blocked = ({ group }: Plan['refusals'][number]): boolean => !drains.some(({ unblocks }) => unblocks === group);
  const [refusal] = plan.refusals.filter(blocked);
  if (refusal !== undefined) throw refused(refusal.reason, refusal.hint);
  const changes = plan.changes.filter(({ resource }) => !drains.some(({ unblocks }) => unblocks === resource));
  const shown = { host, leavers, hasRecords: desk !== undefined, plan: { ...plan, changes, refusals: [] } };
  if (state === 'stopping') return { ...shown, instances: [] };
  if (state === 'serving') await stages.requireOthersHealthy(removing);
  // In turn: the fix for a later refusal can depend on the fix for an earlier one.
  for (const task of drains) await reviewTask(stages.workOf(removing), task);
  const place = { cluster: run.input.cluster, host, isOff: state === 'off' };
  return { ...shown, instances: desk === undefined ? [] : await reviewInstances(desk, place) };
}

/** On the hosts that stay. */
async function locked(
  removing: Removing,
  wish: { readonly managerStays: boolean },
  act: (held: Removing) => Promise<void>,
): Promise<void> {
  const { run, connections, host, desk } = removing;
  const sessions = without(connections.sessions, host);
  await withClusterLock(run, { sessions, without: [host], ...wish }, async (engine) =>
    act({ ...removing, run: { ...run, engine }, desk: desk && { ...desk, signal: engine.signal } }),
  );
}

function without<T>(byHost: ReadonlyMap<string, T>, host: string): ReadonlyMap<string, T> {
  return new Map([...byHost].filter(([name]) => name !== host));
}

function refused(message: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
