// `hastack maintenance`: takes hosts out of use one after the other, so that nobody misses them, and gives them back.
//   connect → what waits, what it costs → agree → each host by itself (operations/maintenance/tend-host.ts)
// Stops at the first surprise; the same command, or `--end`, gives the host back that is out of use then.
import { checkReachable } from '../../engine/connect.ts';
import type { Connections } from '../../engine/context.ts';
import { onHosts } from '../../engine/parallel.ts';
import { listed } from '../../lib/text.ts';
import type { Capability } from '../../model/capability.ts';
import type { Cluster } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import type { HostWork } from '../../model/operator-act.ts';
import { compatibleMoves } from './cpu-targets.ts';
import { obstacleOf } from './instance-states.ts';
import { lookAtCloud } from './moves.ts';
import type { CloudDesk } from './moves.ts';
import { openDesk } from './cloud-desk.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';
import { lostWithout } from '../simulate/simulate.ts';
import { tendHost } from './tend-host.ts';
import type { Open, Tending } from './tend-host.ts';
import { transportTo } from '../../run/transport.ts';
import { parseWaiting, WAITING } from '../../resources/updates-scripts.ts';
import type { Waiting } from '../../resources/updates-scripts.ts';
import type { Session } from '../../remote/transport.ts';
import { requireHost } from '../recover/flow.ts';
import { clusterContext } from '../../run/context.ts';

export interface MaintenanceOptions {
  readonly work: HostWork;
  /** Absent: those that wait for it. */
  readonly hosts?: readonly string[];
  readonly stopInstances: boolean;
  /** A log-in that is there already; absent: one of its own. */
  readonly desk?: CloudDesk | undefined;
  /** Throws when the operator does not agree. */
  readonly confirm: (plan: readonly HostPlan[]) => Promise<void>;
}

export interface HostPlan {
  readonly host: string;
  /** Names of running instances. */
  readonly instances: readonly string[];
  /** Why they cannot move. */
  readonly refusal: 'alone' | 'no-room' | null;
  /** Instances that can only be shut down, each with the reason. */
  readonly pinned: readonly string[];
  /** Instances that can be neither migrated nor shut down. */
  readonly obstacles: readonly string[];
  /** Hosts whose CPU cannot take its instances, and the remedy. */
  readonly cpuWarning: string | null;
  /** What nobody can do while it is off. */
  readonly lost: readonly Capability[];
}

export type HostWaits = { readonly host: string } & (Waiting | { readonly unread: string });

/** What Debian has for each host, and which of them run an old kernel. Changes no service. */
export async function waitingFlow(input: RunInput): Promise<readonly HostWaits[]> {
  const transport = transportTo(input);
  const hosts = input.cluster.hosts.map(({ name }) => name);
  const { done, failed } = await onHosts({}, hosts, async (host) => {
    const session = await transport.connect(host, input.signal);
    try {
      return await waitsThere(session, input.signal);
    } finally {
      await session.close();
    }
  });
  return hosts.flatMap((host): readonly HostWaits[] => {
    const waits = done.get(host);
    if (waits !== undefined) return [{ host, ...waits }];
    return [{ host, unread: failed.get(host)?.message ?? '' }];
  });
}

async function waitsThere(session: Session, signal?: AbortSignal): Promise<Waiting> {
  const { code, stdout, stderr } = await session.run(WAITING, signal);
  if (code === 0) return parseWaiting(stdout);
  throw new HastackError({
    code: 'apply-failed',
    host: session.host,
    message: stderr.trim().split('\n').at(-1) ?? '',
    hint: 'fix that on the host, then run the same command again',
  });
}

/** Resolves with the hosts that were tended. */
export async function maintenanceFlow(input: RunInput, options: MaintenanceOptions): Promise<readonly string[]> {
  for (const host of options.hosts ?? []) requireHost(input, host, `maintenance ${host}`);
  const act = async (run: Run): Promise<readonly string[]> => {
    const own = options.desk === undefined ? openDesk(run) : undefined;
    const desk = options.desk ?? own;
    const open = { connections: await checkReachable(run.engine, run.desired.hosts) };
    try {
      const hosts = options.hosts ?? (await waitingHosts(run, open.connections, options.work));
      if (hosts.length > 0 && options.work !== 'return') {
        const plan = await planMaintenance(input.cluster, hosts, desk);
        for (const { cpuWarning: message } of plan)
          if (message !== null) run.engine.emit({ event: 'warning', message });
        requireNoOldCephKeys(run, hosts);
        requireNoObstacles(plan);
        requireRoom(plan, options);
        await options.confirm(plan);
      }
      await tendAll(run, open, { ...options, hosts, desk });
      return hosts;
    } finally {
      await Promise.all([open.connections.close(), own?.close()]);
    }
  };
  return withRun(input, act, { outcome: ({ length }) => ({ ok: true, changed: length }) });
}

/** A guest with a replaced key cannot log in to another monitor. */
function requireNoOldCephKeys({ context }: Run, hosts: readonly string[]): void {
  const monitors = clusterContext(context).members('ceph-mon');
  if (context.identity.rotation?.stage !== 'finish' || !monitors.some(({ name }) => hosts.includes(name))) return;
  throw new HastackError({
    code: 'refused',
    message: 'guests may still have an old Ceph key, and their disks would hang without their monitor',
    hint: 'first finish the rotation with `hastack rotate --all`',
  });
}

async function waitingHosts({ engine }: Run, { sessions }: Connections, work: HostWork): Promise<readonly string[]> {
  const { done, failed } = await onHosts(engine, [...sessions.keys()], async (host) => {
    const session = sessions.get(host);
    return session === undefined ? undefined : waitsThere(session, engine.signal);
  });
  const [first] = failed.values();
  if (first !== undefined) throw first;
  return [...done].flatMap(([host, waits]) => {
    const isWaiting = waits?.kernel !== undefined || (work === 'update' && (waits?.updates.length ?? 0) > 0);
    return isWaiting ? [host] : [];
  });
}

/** What it would do and cost. Changes nothing. `desk`: where instances are; undefined when the cloud has none. */
export async function planMaintenance(
  cluster: Cluster,
  hosts: readonly string[],
  desk: Pick<CloudDesk, 'loggedIn'> | undefined,
): Promise<readonly HostPlan[]> {
  const look =
    desk === undefined
      ? { machines: [], instances: [], freeMiB: new Map<string, number>() }
      : await lookAtCloud(desk, hosts.length === 1 ? hosts[0] : undefined);
  return hosts.map((host) => {
    const { moving, refusal, pinned, cpuWarning } = compatibleMoves(cluster, host, look);
    return {
      host,
      instances: moving.map(({ name }) => name),
      refusal,
      pinned,
      obstacles: moving.flatMap((each) => obstacleOf(each) ?? []),
      cpuWarning,
      lost: lostWithout(cluster, host),
    };
  });
}

function requireNoObstacles(plan: readonly HostPlan[]): void {
  const found = plan.flatMap(({ host, obstacles }) => obstacles.map((obstacle) => `${host}: ${obstacle}`));
  if (found.length === 0) return;
  const hint = 'nothing was changed. Agree with the owners on ending that state, then run the same command again';
  throw new HastackError({ code: 'refused', message: found.join('\n'), hint });
}

function requireRoom(plan: readonly HostPlan[], { stopInstances }: Pick<MaintenanceOptions, 'stopInstances'>): void {
  const full = plan.filter(({ refusal }) => refusal !== null).map(({ host }) => host);
  const reasons = plan.flatMap(({ host, pinned }) => pinned.map((reason) => `${host}: ${reason}`));
  if (full.length > 0)
    reasons.push(
      `instances that run on ${listed(full)} do not fit on the other compute hosts that are up, enabled and have a compatible CPU`,
    );
  if (reasons.length === 0 || stopInstances) return;
  throw new HastackError({
    code: 'refused',
    message: reasons.join('\n'),
    hint: 'with --stop-instances they are shut down, and start again with their host',
  });
}

interface All extends Omit<Tending, 'host'> {
  readonly hosts: readonly string[];
}

async function tendAll(run: Run, open: Open, { hosts, ...tending }: All): Promise<void> {
  for (const [index, host] of hosts.entries()) {
    try {
      // oxlint-disable-next-line no-await-in-loop
      await tendHost(run, open, { ...tending, host });
    } catch (error) {
      if (!(error instanceof HastackError)) throw error;
      throw stopped(error, { host, done: hosts.slice(0, index), left: hosts.slice(index) });
    }
  }
}

interface Progress {
  readonly host: string;
  readonly done: readonly string[];
  readonly left: readonly string[];
}

function stopped(error: HastackError, { host, done, left }: Progress): HastackError {
  const soFar = done.length === 0 ? '' : ` Done: ${done.join(', ')}.`;
  return new HastackError({
    code: error.code,
    host,
    message: error.message,
    hint: `${error.hint}.${soFar} Left: ${left.join(', ')}. \`hastack maintenance --end ${host}\` returns ${host} to service unchanged`,
    cause: error,
  });
}
