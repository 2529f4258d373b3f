// A group of instances of one service over several hosts that must be started, joined and restarted with care.
//
// One mechanism for all of them: Galera, RabbitMQ and RAFT databases (quorum), and API services behind a
// load balancer (stateless). The engine reads every member, decides with pure rules (engine/members.ts) and
// acts on one member at a time, waiting until it is healthy. First-time formation happens only when every
// member was read and none holds a trace of an earlier cluster (decision 1).
import type { ResourceId, Script } from './resource.ts';
import type { Seconds } from './seconds.ts';

export interface MemberState {
  /** Holds data of an earlier life. Always false for stateless services. */
  readonly trace: boolean;
  /** Serves now, as a member of the primary component where there is such a thing. */
  readonly running: boolean;
  /** For messages and `status`: `Synced, size 3`, `inactive`, `uuid … seqno -1`. */
  readonly detail: string;
  /** It is being taken in, and gets on: it may take as long as it needs. */
  readonly getsOn?: boolean;
  /** As it should be, though another member serves, whose place it takes: what is done on one member is not done here. */
  readonly standsBy?: boolean;
  /** The service has data from before it was a group: the member that begins the group with them. */
  readonly heir?: string;
  /** It knows of data that are elsewhere: unless one names an heir, a group that runs nowhere is not started. */
  readonly objection?: Objection;
}

export interface Objection {
  readonly reason: string;
  readonly hint: string;
}

/** How the heir comes to run, alone; the others then join it. Safe to repeat. */
export interface Inheritance {
  /** For the plan. */
  readonly what: string;
  readonly outage: Seconds;
  readonly steps: readonly MemberStep[];
}

/** A script on a host. Steps of one list run one after another. */
export interface MemberStep {
  readonly host: string;
  /** Hosts that can do it as well, when that one is away. */
  readonly elseOn?: readonly string[];
  readonly does: string;
  readonly script: Script;
}

export interface ReplicaLag {
  readonly detail: string;
  /** Work left in a running resync, in any unit. A falling value is progress. */
  readonly remaining?: number;
}

export interface ReplicaCheck {
  readonly read: Script;
  /** Undefined if this member could serve alone. */
  lag(host: string, output: string): ReplicaLag | undefined;
}

export interface MemberGroup {
  readonly id: string;
  readonly hosts: readonly string[];
  /** quorum: never act on a member unless a majority stays; stateless: unless one other serves. */
  readonly kind: 'quorum' | 'stateless';
  /** The unit resources of the group: their starts and restarts go through it. */
  readonly units: readonly ResourceId[];
  /** Reads one member. Fast: part of every plan. */
  read(host: string): Script;
  parse(host: string, output: string): MemberState;
  /** For a group that no spec moves to other hosts. */
  readonly madeFor?: {
    /** For any host: prints the hosts that the group was made for, one a line; nothing where it never was. */
    readonly read: Script;
    objection(hosts: readonly string[]): Objection;
  };
  /** First-time formation over all hosts; absent: members are simply started. */
  form?(): readonly MemberStep[];
  /** In the place of the first formation, for a group whose members can name an heir. */
  inherit?(heir: string, namedBy: string): Inheritance;
  /** Bring a member that does not run into the running group; absent: start its units. */
  join?(host: string): readonly MemberStep[];
  /** Restart one member; absent: restart its units. */
  restart?(host: string): readonly MemberStep[];
  /** Before a restart, on other hosts (take the member out of the load balancers), and after it. */
  drain?(host: string): readonly MemberStep[];
  undrain?(host: string): readonly MemberStep[];
  /** Every other member must pass this before `maintenance` takes a host down. */
  readonly replica?: ReplicaCheck;
  /** How long a member may take to be healthy after a start, seconds. */
  readonly startTimeout: number;
  /** What users may notice while one member restarts, seconds. */
  readonly restartOutage?: { readonly low: number; readonly expected: number; readonly high: number };
}

/** Each on a host that is there; steps that nobody is there for are left out. */
export function stepsFor(steps: readonly MemberStep[], isThere: (host: string) => boolean): readonly MemberStep[] {
  return steps.flatMap((step) => {
    const host = [step.host, ...(step.elseOn ?? [])].find(isThere);
    return host === undefined ? [] : [{ ...step, host }];
  });
}
