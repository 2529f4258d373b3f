// The stages of `host remove` that work on the cluster as it still is. Until the mark is set, the host serves and nothing is
// lost. From then on `apply` refuses a spec that names it, so that nobody brings it half back. Every stage can be repeated.
import { mayDisconnect } from '../../components/pacemaker/self-fencing.ts';
import { HOST_UNITS, REMOVED_MARK, stopUnits } from '../../run/retired-units.ts';
import type { Connections } from '../../engine/context.ts';
import { unitsOn } from '../../engine/desired.ts';
import type { DepartureTask } from '../../model/departure.ts';
import { HastackError } from '../../model/error.ts';
import { listHostRecords } from '../../openstack/host-records.ts';
import { removeHostRecord } from '../../openstack/owned.ts';
import { leaveGroups, othersOut } from '../maintenance/groups.ts';
import type { CloudDesk } from '../maintenance/moves.ts';
import { requireNoGuests } from '../maintenance/running-guests.ts';
import type { Leaver } from './departures.ts';
import { moveInstances } from './instances.ts';
import { absentMembers, awaitMembers, doTask, runOn } from './work.ts';
import type { Work } from './work.ts';
import { sh } from '../../remote/shell.ts';
import { writeLineScript } from '../../resources/script.ts';
import { awaitHealthy } from '../../run/await-healthy.ts';
import { clusterContext } from '../../run/context.ts';
import { managerOf } from '../../run/managed-units.ts';
import type { Run } from '../../run/run.ts';

export interface Removing {
  /** Of the cluster that has the host. */
  readonly run: Run;
  readonly connections: Connections;
  readonly host: string;
  readonly leavers: readonly Leaver[];
  /** Undefined: the cloud has no instances. */
  readonly desk: CloudDesk | undefined;
}

/** Several rounds of checks: on a busy host one takes up to 35 s. */
const HEALTHY_SECONDS = 180;

export function workOf({ run, connections: { sessions, unreachable } }: Pick<Removing, 'run' | 'connections'>): Work {
  return { ...run.engine, sessions, unreachable, power: new Map() };
}

export function tasksOf(leavers: readonly Leaver[], stage: DepartureTask['stage']): readonly DepartureTask[] {
  return leavers.flatMap(({ tasks }) => tasks.filter((task) => task.stage === stage));
}

/** `stopping`: an earlier run has drained and marked it. */
export type HostState = 'serving' | 'stopping' | 'off';

export async function stateOf(removing: Removing): Promise<HostState> {
  if (!removing.connections.sessions.has(removing.host)) return 'off';
  const text = sh`[ ! -e ${REMOVED_MARK} ] || echo marked`;
  return (await runOn(workOf(removing), removing.host, { text, timeout: 20 })).trim() === 'marked'
    ? 'stopping'
    : 'serving';
}

/** Only while the host serves: its absence makes checks of the others fail. */
export async function requireOthersHealthy({ run, connections: { sessions }, host }: Removing): Promise<void> {
  const others = run.desired.hosts.filter((name) => name !== host);
  await awaitHealthy({ ...run, input: { ...run.input, limit: others } }, sessions, HEALTHY_SECONDS);
  const [out] = await othersOut({ desired: run.desired, sessions, signal: run.engine.signal }, host);
  if (out === undefined) return;
  const hint = `return it to service first: hastack maintenance --end ${out}`;
  throw new HastackError({ code: 'refused', host: out, message: `${out} is in maintenance`, hint });
}

export async function drain(removing: Removing): Promise<void> {
  const { connections, host, desk } = removing;
  if (desk !== undefined && connections.sessions.has(host)) await moveInstances(desk, host, teller(removing));
  await doTasks(removing, tasksOf(removing.leavers, 'drain'));
}

function teller({ run, host }: Removing): (what: string) => void {
  return (what) => run.engine.emit({ event: 'waiting', what: `${host}: ${what}`, seconds: 0 });
}

/** The point of no return. A drain can take hours, so everything is checked once more. */
export async function mark(removing: Removing): Promise<void> {
  const { run, connections, host } = removing;
  await requireOthersHealthy(removing);
  await drain(removing);
  await requireNoGuests(host, connections.sessions.get(host), run.engine.signal);
  const text = `set -e\n${writeLineScript(REMOVED_MARK, run.input.cluster.name)}\n${sh`sync -f ${REMOVED_MARK}`}`;
  await runOn(workOf(removing), host, { text, timeout: 60 });
}

/** Of a host that an earlier run has marked: guests that came since then are moved, or refuse. */
export async function requireStillEmpty(removing: Removing): Promise<void> {
  const { run, connections, host, desk } = removing;
  const check = async (): Promise<void> => requireNoGuests(host, connections.sessions.get(host), run.engine.signal);
  await check().catch(async (error: unknown) => {
    if (desk === undefined) throw error;
    await moveInstances(desk, host, teller(removing));
    await check();
  });
}

/** The load balancers and Pacemaker let go of the host. Pacemaker stops what it runs there, as at a shutdown. */
export async function withdraw(removing: Removing): Promise<void> {
  const { run, connections, host, leavers } = removing;
  const { context, desired, engine } = run;
  for (const leaver of leavers) {
    // oxlint-disable-next-line no-await-in-loop
    await requireOtherMembers(removing, leaver);
  }
  // Ceph's drain would hold the host's OSDs in.
  const components = desired.components.filter(({ id }) => id !== 'ceph-osd');
  await leaveGroups(
    { desired: { ...desired, components }, sessions: connections.sessions, signal: engine.signal },
    host,
  );
  const managing = managerOf(context.deployed);
  if (managing === undefined) return;
  const leaves = managing.manager.hostLeaves(clusterContext(context), host);
  const daemons = unitsOn(desired.components, host).flatMap(({ name }) =>
    /^pacemaker(_remote)?$/.test(name) ? [name] : [],
  );
  if (leaves !== undefined) await runOn(workOf(removing), host, leaves);
  if (daemons.length > 0) await runOn(workOf(removing), host, stopUnits(daemons));
}

/** One component after the other, so one quorum at a time. */
export async function leave(removing: Removing): Promise<void> {
  for (const leaver of removing.leavers) {
    // oxlint-disable-next-line no-await-in-loop
    await leaveComponent(removing, leaver);
  }
}

async function leaveComponent(removing: Removing, leaver: Leaver): Promise<void> {
  const { component, host, staying, quorums } = leaver;
  const work = workOf(removing);
  const own = removing.run.desired.components.filter(({ id }) => id === component);
  const units = unitsOn(own, host).flatMap(({ name }) => (isHostUnit(name) ? [] : [name]));
  if (work.sessions.has(host) && units.length > 0) {
    await requireOtherMembers(removing, leaver);
    // sbd stops with it.
    if (units.includes('corosync')) await runOn(work, host, mayDisconnect(host));
    work.emit({ event: 'member-step', host, group: component, does: `stop ${component}` });
    await runOn(work, host, stopUnits(units));
  }
  const least = Math.floor(staying.length / 2) + 1;
  await Promise.all(quorums.map(async (group) => awaitMembers(work, group, { hosts: staying, least })));
  await doTasks(removing, tasksOf([leaver], 'leave'));
}

function isHostUnit(name: string): boolean {
  return HOST_UNITS.some((pattern) =>
    new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '.*')}$`).test(name),
  );
}

/** A member that serves is stopped only while all that stay serve too. */
async function requireOtherMembers(removing: Removing, { host, staying, quorums }: Leaver): Promise<void> {
  const work = workOf(removing);
  const check = async (group: Leaver['quorums'][number]): Promise<void> => {
    if ((await absentMembers(work, group, [host])).length > 0) return;
    await awaitMembers(work, group, { hosts: staying, least: staying.length });
  };
  await Promise.all(quorums.map(check));
}

/** Nova takes the host out of its aggregates, its cell and Placement too. Neutron deletes its chassis in OVN. */
export async function deleteRecords({ run, host, desk }: Removing): Promise<void> {
  for (const kind of ['network agent', 'compute service'] as const) {
    // oxlint-disable-next-line no-await-in-loop
    for (const record of (await desk?.loggedIn(async (session) => listHostRecords(session, kind, host))) ?? []) {
      run.engine.emit({ event: 'member-step', host, group: 'records', does: `delete the ${kind} ${record.binary}` });
      // oxlint-disable-next-line no-await-in-loop
      await desk?.loggedIn(async (session) => removeHostRecord(session, record));
    }
  }
}

export async function doTasks(removing: Removing, tasks: readonly DepartureTask[]): Promise<void> {
  for (const task of tasks) {
    // oxlint-disable-next-line no-await-in-loop
    await doTask(workOf(removing), task);
  }
}
