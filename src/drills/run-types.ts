// What the caller of the drill engine provides. The same for twins and real servers: the caller decides what
// reaches hosts and what cuts their power.
import type { Clock } from '../model/clock.ts';
import type { Cluster } from '../model/cluster.ts';
import type { Emit } from '../model/event.ts';
import type { Transport } from '../remote/transport.ts';
import type { Drill, InstancePlace } from './drill.ts';
import type { FaultActions } from './faults/fault.ts';
import type { OvnQuestion } from './placement.ts';
import type { FailureRules } from './predict.ts';
import type { ProbeTargets } from './probes/config.ts';
import type { ProbeCommand } from './probes/run.ts';

export interface HealthState {
  readonly healthy: boolean;
  /** What is not green, one line each. */
  readonly problems: readonly string[];
}

export interface DrillRun {
  readonly cluster: Cluster;
  readonly runId: string;
  readonly drills: readonly Drill[];
  /** Connects to hosts; the engine keeps sessions and opens them again after a power cut. */
  readonly transport: Transport;
  readonly probes: {
    /** Runs runProbeProcess: `[process.execPath, main.js, 'internal-probe']`. */
    readonly command: ProbeCommand;
    readonly targets: ProbeTargets;
    /** Where the control probe's echo server listens; default 127.0.0.1. */
    readonly echoAddress?: string;
  };
  readonly faultActions: FaultActions;
  readonly health: (signal?: AbortSignal) => Promise<HealthState>;
  /** A cheap subset of `health`, on these hosts only. */
  readonly areServicesUp: (hosts: readonly string[], signal?: AbortSignal) => Promise<boolean>;
  /** From the components, as `simulate` has them. */
  readonly rules: FailureRules;
  /** The VIP that the probes go through. */
  readonly vipAddress: string;
  /** Hosts that may hold it. */
  readonly vipHosts: readonly string[];
  /** Members of Galera hold the VIP of the database themselves. */
  readonly ownDatabaseVip: boolean;
  readonly controlHosts: readonly string[];
  /** Hosts that a component runs on; none: it is not deployed here. */
  readonly members: (component: string) => readonly string[];
  /** Absent where there is no OVN. */
  readonly ovn?: OvnQuestion;
  /** Where the instance is that the probes reach at `probes.targets.instance`. */
  readonly instance?: (signal?: AbortSignal) => Promise<InstancePlace>;
  /** Moves it to that host while it runs. */
  readonly moveInstance?: (host: string) => Promise<void>;
  /** Asks for a DHCP lease from within that instance; undefined: it got one, else what went wrong. */
  readonly lease?: () => Promise<string | undefined>;
  /** Units of the services, whose journals go into the report. */
  readonly units?: readonly string[];
  /** What would stop when so many members of the component, or hosts, fail, one line each. Asked on real clusters. */
  readonly notTolerated?: (component: string | undefined, atOnce: number) => readonly string[];
  /**
   * How long commits wait for a database host that is lost, seconds: evs.suspect_timeout as rendered, or until the lost server of
   * a pair is known to be off.
   */
  readonly suspectTimeout: number;
  /** Factor on limits and predictions: 1 in campaigns, 3 where order, loss and healing are judged. */
  readonly tolerance: number;
  /** How long what an earlier drill stirred up may take to settle before this one; 60 unless given. */
  readonly calmSeconds?: number;
  readonly maxAttempts?: number;
  readonly versions: Readonly<Record<string, string>>;
  readonly lab: boolean;
  /** The twins of all controllers have one. */
  readonly ownKernels?: boolean;
  /** What the user types to do this again. */
  readonly command: string;
  readonly emit: Emit;
  readonly clock: Clock;
  readonly signal?: AbortSignal;
}
