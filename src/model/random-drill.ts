// The report of `drill --random`, written as JSON and drawn as HTML. Keys are a published contract: keys may be added,
// none may change its meaning. Times are seconds since `startedAt` unless stated otherwise.
import type { ProbeName } from './drill.ts';

export type RandomFault = { readonly host: string } & (
  | { readonly kind: 'host-power-off' | 'bmc-down' | 'memory-pressure' }
  | { readonly kind: 'nic-cut'; readonly network: string }
  | { readonly kind: 'partition-one-way'; readonly peers: readonly string[]; readonly drops: 'inbound' | 'outbound' }
  | { readonly kind: 'process-killed' | 'unit-frozen' | 'unit-starved'; readonly unit: string }
);

export interface ScheduledFault {
  readonly fault: RandomFault;
  /** Seconds since the start of its round. */
  readonly offset: number;
  /** How long it is held. */
  readonly seconds: number;
}

export interface FaultRecord extends ScheduledFault {
  readonly from: number;
  readonly to: number;
  /** `skipped`: its target was not running. `unconfirmed`: attempted, but its effect was not seen. Neither counts. */
  readonly outcome: 'injected' | 'skipped' | 'unconfirmed';
  readonly detail?: string;
}

/** A power command to a BMC, or a host that went down without one (`self-reset`). Never the drill's own doing. */
export interface PowerEvent {
  readonly at: number;
  readonly host: string;
  readonly action: 'on' | 'off' | 'reset' | 'shutdown' | 'restart' | 'self-reset';
  /** The sending host, or its address if it is not in the spec. */
  readonly by: string;
  readonly wasOn: boolean;
}

export interface WriteCount {
  readonly kind: 'rows' | 'messages' | 'guest writes';
  readonly acknowledged: number;
  readonly lost: number;
  /** Where they are missing. */
  readonly detail?: string;
  /** Why not all could be read back. */
  readonly unread?: string;
}

export interface RoundResult {
  readonly round: number;
  readonly from: number;
  /** When the last fault ended. */
  readonly healedAt: number;
  /** When the cluster was healthy again, or the wait ended. */
  readonly to: number;
  readonly faults: readonly FaultRecord[];
  readonly recovery: 'healthy' | 'unhealthy' | 'unknown';
  readonly problems: readonly string[];
  readonly writes: readonly WriteCount[];
  /** Reported, not judged: overlapping faults may exceed the cluster's redundancy. */
  readonly longestOutageSeconds: Readonly<Partial<Record<ProbeName, number>>>;
}

export interface InvariantResult {
  readonly name: 'no-write-lost' | 'no-instance-twice' | 'no-healthy-host-fenced' | 'recovers-unattended';
  readonly status: 'held' | 'violated' | 'not-observed' | 'not-applicable';
  readonly detail: string;
}

export interface RandomDrillReport {
  readonly runId: string;
  readonly cluster: string;
  readonly startedAt: string;
  readonly seconds: number;
  readonly versions: Readonly<Record<string, string>>;
  readonly seed: number;
  /** Replays the schedule. */
  readonly command: string;
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  readonly reason: string;
  readonly injected: number;
  readonly recoveryLimitSeconds: number;
  readonly invariants: readonly InvariantResult[];
  readonly rounds: readonly RoundResult[];
  readonly power: readonly PowerEvent[];
}
