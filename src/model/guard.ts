// A component's veto on a plan that would lose data or interrupt users. `plan` lists the refusals of all guards; `apply` and
// `host remove` stop before they change anything. A guard only reads, and asks hosts only when the plan gives it a reason.
import type { Cluster, Host } from './cluster.ts';
import type { RunEvent } from './event.ts';
import type { Change, CommandResult, Plan, Reading, ResourceId, Script } from './resource.ts';

export type Refusals = Plan['refusals'];

export interface Guard {
  /** Guards run in ascending order, and `apply` reports the first refusal. */
  readonly order: number;
  /** `apply` runs it again under the lock: it depends on live state that can change while the operator reads the plan. */
  readonly againUnderLock?: true;
  readonly refusals: (ctx: GuardContext) => Refusals | Promise<Refusals>;
}

interface Runner {
  run(script: Script, signal?: AbortSignal): Promise<CommandResult>;
}

export interface GuardContext {
  readonly cluster: Cluster;
  readonly deployed: readonly {
    readonly component: {
      readonly id: string;
      readonly packages?: readonly string[];
      readonly units?: readonly string[];
      readonly hosted?: Hosted;
    };
    readonly hosts: readonly Host[];
  }[];
  readonly changes: readonly Change[];
  /** What the plan has read, by host. A file's content is read only where it differs from the desired one. */
  readonly readings: ReadonlyMap<string, ReadonlyMap<ResourceId, Reading<unknown>>>;
  /** By host. */
  readonly sessions: ReadonlyMap<string, Runner>;
  /** Hosts in maintenance, according to a majority of the control hosts. */
  readonly drainedHosts: () => Promise<readonly string[]>;
  readonly emit: (event: RunEvent) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Objects that are tied to one host. It cannot leave the spec while it has any. */
export interface Hosted {
  readonly noun: string;
  /** A read-only script for any member. Prints one `HOST COUNT` per line, or fails. */
  readonly count: string;
  /** Completes "Put HOST back and". */
  readonly fix: (host: string) => string;
}

/** Runs `Hosted.count` on the first member that answers. */
export async function countsByHost(
  members: readonly Runner[],
  script: string,
  signal?: AbortSignal,
): Promise<ReadonlyMap<string, number> | undefined> {
  for (const member of members) {
    const { code, stdout } = await member.run({ text: script, timeout: 60 }, signal);
    if (code !== 0) continue;
    return new Map([...stdout.matchAll(/^(\S+)\s(\d+)$/gm)].map(([, host = '', found]) => [host, Number(found)]));
  }
  return undefined;
}
