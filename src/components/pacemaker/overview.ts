// Pacemaker in `hastack status`: who decides, what runs where, whether a lost host could be fenced, and the last one that was.
//
// These are no health checks: they are about the whole cluster, and too dear to be asked every second. The history of fencing
// has no reasons; they stand in the journal of the member that asked for it, which is read only around that moment.
// Sources: Pacemaker 3.0, unpack.c (pe_fence_node), fenced_remote.c (manual confirmation); instance-ha/programs/watcher.py
import type { Script } from '../../model/resource.ts';
import { ASK_CLUSTER, parseClusterState, whoKnows } from './cluster-state.ts';
import type { ClusterState, Failure, Fencing, NodeState } from './cluster-state.ts';
import { MONITOR_UNIT } from './fence-monitor.ts';

export interface PacemakerOverview {
  readonly controller: string | null;
  readonly quorate: boolean;
  readonly maintenance: boolean;
  readonly nodes: readonly { readonly host: string; readonly state: NodeState; readonly runs: readonly string[] }[];
  readonly failed: readonly Failure[];
  readonly fencing: {
    readonly ready: boolean;
    /** Present if the members fence themselves. */
    readonly by?: 'watchdog';
    /** Why not. */
    readonly lacks: readonly string[];
    readonly last: { readonly host: string; readonly at: string; readonly why: string } | null;
  };
}

export interface MemberSays {
  readonly host: string;
  readonly cluster: ClusterState | undefined;
  readonly journal: readonly string[];
}

export interface HostVerdict {
  readonly host: string;
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
}

export const FENCING_CHECK = 'it can be fenced';
export const RESOURCES_CHECK = 'no resource has failed';

const NO_POWER = 'does not answer, and its board says that it is off';

export const READ_OVERVIEW: Script = {
  timeout: 35,
  text: String.raw`renice -n 10 $$ >/dev/null
said=$(${ASK_CLUSTER}) || exit 0
printf '%s\n' "$said"
last=$(printf '%s\n' "$said" | sed -En 's/.*<fence_event action="(off|reboot)".* status="success".* completed="([^"]*)".*/\2/p' | sort | tail -n 1)
[ -n "$last" ] && at=$(date -d "$last" +%s) || exit 0
before() {
  timeout 5 journalctl --quiet --output cat --unit "$1" --since "@$((at - $2))" --until "@$((at + 1))" | sed -n "/$3/s/^/journal /p"
}
before pacemaker 300 ' will be fenced: '
before ${MONITOR_UNIT} 300 ' will be fenced: '
before hastack-instance-ha 90 '${NO_POWER}'
`,
};

export function parseMember(host: string, output: string): MemberSays {
  return { host, cluster: parseClusterState(output), journal: output.match(/^journal .*/gm) ?? [] };
}

/** Undefined: Pacemaker runs on none of them. */
export function overviewOf(
  members: readonly MemberSays[],
): { readonly overview: PacemakerOverview; readonly verdicts: readonly HostVerdict[] } | undefined {
  const cluster = whoKnows(members)?.cluster;
  if (cluster === undefined) return undefined;
  const lacks = fencingLacks(cluster);
  const last = cluster.fencings.find(({ status }) => status === 'success');
  const overview = {
    controller: cluster.controller ?? null,
    quorate: cluster.quorate,
    maintenance: cluster.maintenance,
    nodes: cluster.nodes.map(({ host, state }) => ({
      host,
      state,
      runs: cluster.resources
        .filter(({ runs, hosts }) => runs && state !== 'unclean' && hosts.includes(host))
        .map(({ id }) => id),
    })),
    failed: cluster.failures,
    fencing: {
      ready: lacks.length === 0,
      ...(fencesByWatchdog(cluster) ? { by: 'watchdog' as const } : {}),
      lacks,
      last: last === undefined ? null : { host: last.target, at: last.at, why: reasonOf(last, members) },
    },
  };
  return { overview, verdicts: cluster.nodes.flatMap((node) => verdictsOn(cluster, node)) };
}

function fencingLacks(cluster: ClusterState): readonly string[] {
  if (!cluster.fences) return ['it is off: it needs a bmc for every member, their passwords, and an apply'];
  if (!cluster.quorate) return ['there is no quorum'];
  if (cluster.maintenance) return ['Pacemaker is in maintenance mode (maintenance-mode)'];
  return [...new Set(cluster.nodes.flatMap(({ host }) => deviceFault(cluster, host) ?? []))];
}

/** Where members have BMCs, the device `watchdog` is for compute hosts. */
function fencesByWatchdog({ resources, members }: ClusterState): boolean {
  const has = (id: string): boolean => resources.some((each) => each.id === id);
  return has('watchdog') && !members.some((host) => has(`fence-${host}`));
}

/** A device need not run to be used: one that is on its way to another member is no fault. */
function deviceFault(cluster: ClusterState, host: string): string | undefined {
  const { resources, failures, members } = cluster;
  const id = members.includes(host) && fencesByWatchdog(cluster) ? 'watchdog' : `fence-${host}`;
  const device = resources.find((each) => each.id === id);
  if (device === undefined) return `there is no ${id}`;
  if (device.toldToStop) return `${id} is disabled`;
  const failure = failures.find(({ resource }) => resource === id);
  return failure && `${id} on ${failure.host}: ${failure.reason}`;
}

function reasonOf({ target, client, origin, delegate }: Fencing, members: readonly MemberSays[]): string {
  if (delegate === 'a human') return 'somebody confirmed that it is off';
  const journal = members.find(({ host }) => host === origin)?.journal ?? [];
  const reasons = journal.flatMap((line) => line.split(` node ${target} will be fenced: `)[1] ?? []);
  if (client !== 'pacemaker-controld') {
    return journal.includes(`journal ${target} ${NO_POWER}`)
      ? 'it had lost its power'
      : (reasons.findLast((reason) => reason.endsWith(' cannot reach it')) ?? `${client} on ${origin} asked for it`);
  }
  return reasons.at(-1) ?? `Pacemaker on ${origin} decided it`;
}

/** What fails of a fence device or a connection is told at the host that it is for. */
function verdictsOn(cluster: ClusterState, { host, state }: ClusterState['nodes'][number]): readonly HostVerdict[] {
  const failed = cluster.failures
    .filter((failure) => failure.host === host)
    .filter(({ resource }) => !cluster.nodes.some((node) => [node.host, `fence-${node.host}`].includes(resource)))
    .map(({ resource, reason }) => `${resource}: ${reason}`);
  const verdict = (name: string, fault = ''): HostVerdict => ({ host, name, ok: fault === '', detail: fault });
  return [
    verdict('Pacemaker watches it', state === 'offline' || state === 'unclean' ? state : ''),
    verdict(RESOURCES_CHECK, failed.join('; ')),
    ...(cluster.fences ? [verdict(FENCING_CHECK, deviceFault(cluster, host))] : []),
  ];
}
