// A drill as data: what it fails, on which host, how long it waits, and what it allows users to notice.
// One file per drill in catalogue/; the engine knows none of them.
import type { Clock } from '../model/clock.ts';
import type { Cluster } from '../model/cluster.ts';
import type { DrillFaultKind, ProbeName } from '../model/drill.ts';
import type { FaultActions, Fault } from './faults/fault.ts';
import type { DrillHosts } from './hosts.ts';
import type { HealthState } from './run-types.ts';

/** Who does what at the moment of the fault, read from the hosts. */
export interface Placement {
  /** Controllers, in spec order. */
  readonly hosts: readonly string[];
  /** Hosts that a component runs on, in spec order: they need not be controllers. */
  readonly members: (component: string) => readonly string[];
  /** Holder of the VIP that the probes go through. */
  readonly vipHolder: string;
  /** Holder of the desktop portal's VIP; absent where there is none. */
  readonly edgeHolder?: string | undefined;
  /** The host whose database takes the writes: of a pair the one with the mirrored file system. Absent where there is none. */
  readonly writer: string | undefined;
  /** RabbitMQ member that leads the queue of the probe: it is declared there. Absent where there is no RabbitMQ. */
  readonly queueLeader?: string | undefined;
  /** Leader of OVN's southbound database; absent where there is no OVN. */
  readonly ovnLeader?: string | undefined;
  /** Of the instance that is probed; absent where none was made. */
  readonly instance?: InstancePlace | undefined;
}

export interface InstancePlace {
  readonly host: string;
  /** The host that its router to the outside is active on. */
  readonly router: string | undefined;
  /** The host of the other instance, which it pings. */
  readonly peer: string | undefined;
}

/** Seconds, for one run and for the median of a campaign. */
export interface Limit {
  readonly median: number;
  readonly worst: number;
}

export interface LimitContext {
  /** How long commits wait for a database host that is lost, seconds: DrillRun. */
  readonly suspectTimeout: number;
}

export interface FaultContext {
  readonly actions: FaultActions;
  readonly hosts: DrillHosts;
  readonly cluster: Cluster;
  readonly placement: Placement;
  /** The hosts are twins. */
  readonly lab: boolean;
  /** The VIP that the probes go through. */
  readonly vipAddress: string;
  readonly health: (signal?: AbortSignal) => Promise<HealthState>;
  /** Asks for a DHCP lease from within the instance; undefined: it got one, else what went wrong. Absent: no instance. */
  readonly lease?: (() => Promise<string | undefined>) | undefined;
  /** Migrates the probed instance to that host. Absent: no instance. */
  readonly moveInstance?: ((host: string) => Promise<void>) | undefined;
  readonly clock: Clock;
  /** When the drill began, as `clock.monotonic` tells it. */
  readonly began: number;
}

/** Resolves with what is wrong. */
export type Look = () => Promise<string | undefined>;

export interface Drill {
  readonly name: string;
  readonly title: string;
  /** For `--list` and the confirmation on real clusters. */
  readonly description: string;
  readonly fault: DrillFaultKind;
  /** Component whose process is failed; absent: a whole host. */
  readonly component?: string;
  readonly probes: readonly ProbeName[];
  /** Services of the spec that it is about; where one is missing, the drill is left out unless it is named. */
  readonly services?: readonly string[];
  /** The clusters that it is about. On others it is left out, and refused when it is named. */
  readonly shape?: (cluster: Cluster) => boolean;
  /** So many hosts fail together; one unless given. */
  readonly atOnce?: number;
  /** The host to fail; undefined: none fits, `wants` says what was looked for. */
  readonly target: (placement: Placement) => string | undefined;
  readonly wants: string;
  /** Nothing is left that could serve, or data are at stake: on twins only, and only when it is asked for by name. */
  readonly total?: true;
  /** The cluster itself switches a host off for it, with all that runs there. */
  readonly fences?: true;
  /** The probed instance is started elsewhere in the usual way, whose time is predicted. */
  readonly evacuates?: true;
  /** More instances are made on the host of the probed one, each with a volume. */
  readonly neighbours?: true;
  /** Why twins cannot have it unless they have kernels of their own; absent: all can. */
  readonly notOnTwins?: string;
  /** Special cases, asked for as `NAME:CASE`; undefined: there is no such case. */
  readonly variant?: { readonly help: string; readonly of: (text: string) => Drill | undefined };
  /** The VIP may be moved first, away from the writer, so that one fault is not two. */
  readonly apart?: boolean;
  readonly makeFault: (context: FaultContext, host: string) => Fault;
  /** What users may notice. Probes without a limit are judged by the tier and `ceilingSeconds`. */
  readonly limits: (context: LimitContext) => Readonly<Partial<Record<ProbeName, Limit>>>;
  /** The limit of the other probes where the spec's tier allows more. Required if `limits` is empty. */
  readonly ceilingSeconds?: number;
  /** Looked at just before the heal: what must be true then and no probe sees. Resolves with what is wrong. */
  readonly duringFault?: (context: FaultContext, host: string) => Promise<string | undefined>;
  /** Looked at when every health check is green again: what must have been true meanwhile. Resolves with what was wrong. */
  readonly afterwards?: (context: FaultContext, host: string) => Promise<string | undefined>;
  /** Notes how things are right before the fault; what it resolves with compares when `afterwards` looks. */
  readonly before?: (context: FaultContext, host: string) => Promise<Look | undefined>;
  /** What these looks find destroys data, as two writers of one disk do. No busy machine excuses it. */
  readonly findsHarm?: true;
  /** No request of these may fail, not even for a moment. */
  readonly noFailures?: readonly ProbeName[];
  /** It takes from the instances on its host what they need: on real servers it is refused on compute hosts. */
  readonly crowds?: true;
  /** Nobody takes over: the outage ends only with the repair, and counts until then. */
  readonly untilRepaired?: true;
  /** At least this long between fault and heal; longer (up to `holdAtMost`) until the probes succeed again. */
  readonly holdSeconds: number;
  readonly holdAtMostSeconds: number;
  /** Until every health check is green again. */
  readonly healWithinSeconds: number;
}

/** It is made when none is named: the cluster has the services and the shape that it is about, and something is left to serve. */
export function isUsualFor({ services = [], shape, total }: Drill, cluster: Cluster): boolean {
  return total !== true && services.every((id) => id in cluster.services) && shape?.(cluster) !== false;
}

export function bootsInstance({ probes }: Drill): boolean {
  return probes.some((probe) => probe.startsWith('instance-') || probe === 'desktop-echo');
}
