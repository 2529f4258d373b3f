// What a signature is: one error that operators meet, how it looks in a log, and what to do about it.
// Signatures are written in knowledge/signatures; scripts/knowledge/schema.mjs validates these fields.
import type { Severity } from '../model/finding.ts';

/** Where a fault sits, the deepest first: what is deeper causes what is above it. */
export const LAYERS = {
  host: 'Host',
  clock: 'Clock',
  network: 'Network',
  cluster: 'Cluster membership',
  storage: 'Storage',
  database: 'Database',
  messaging: 'Messaging',
  proxy: 'Load balancer',
  identity: 'Identity',
  service: 'Services',
} as const;
export type Layer = keyof typeof LAYERS;

/** The line that says that all is well again. */
export interface EndLine {
  readonly pattern: RegExp;
  readonly hints: readonly string[];
  /** A group that both patterns have: each of its values ends by itself, and all by a line without it. */
  readonly by?: string;
  /** Not every log has it: a start of the program ends the event too, and only failures that have the group wait for it. */
  readonly optional?: true;
}

export interface Signature {
  /** Stable: `area.what`. */
  readonly id: string;
  readonly severity: Severity;
  readonly layer: Layer;
  readonly title: string;
  /** Against the message of a line, without time, host and level. Named groups go into `says`. */
  readonly pattern: RegExp;
  /** A line that matches holds one of these, as written: what a file is searched for before lines are read. */
  readonly hints: readonly string[];
  /** Which programs write it; any when absent. A line whose program is not known passes. */
  readonly programs?: RegExp;
  /** In place of the pattern where the line names one of them: words that mean something else when others say them. */
  readonly ofPrograms?: RegExp;
  /** The event in the words of a story: `Galera suspects {peer}`. A group that is empty is left out with its `of` or `on`. */
  readonly says: string;
  /** What users of the cloud see. */
  readonly symptom: string;
  readonly meaning: string;
  /** What to do now, one step each, with exact commands. A destructive step begins with its mark: print it whole. */
  readonly now: readonly string[];
  /** Which steps were run on a real service, and the test that shows it. Absent: the remedy is untested. */
  readonly tested?: string;
  /** What to change so that it does not happen again. */
  readonly prevent: string;
  /** Upstream source or document in which it was looked up, or what was measured. */
  readonly source: string;
  /** A command of hastack that does it or shows it. */
  readonly hastack?: string;
  /** Rules of `hastack audit` about the configuration behind it. */
  readonly audit?: readonly string[];
  /** Fewer in a row are everyday life: counted, not reported. */
  readonly atLeast?: number;
  /** A group of the pattern: lines in which it differs are not counted together. */
  readonly countedBy?: string;
  /** Looks like an error and is none: counted, not reported. */
  readonly noise?: true;
  /** What makes the line ordinary when it stands shortly before it: a stop that was asked for, a start. */
  readonly after?: { readonly hints: readonly string[]; readonly seconds: number };
  /** What makes the line ordinary when the next one has it: the program goes on. */
  readonly before?: string;
  /**
   * How a critical event is known to be over, besides by a restart: by a line; by `silence`, of what is written again and
   * again while it lasts or is done when it is written; `never`, of damage that no restart mends.
   */
  readonly ends?: EndLine | 'silence' | 'never';
  /**
   * What any program may say: told of errors only that no other signature knows. `{program}` is who says it. The
   * `cause` is what the operating system answered; the `kind` only what sort of error it was, told when there is no more.
   */
  readonly general?: 'cause' | 'kind';
  /** Broader signatures that match the same lines and would say something else: they are left out there. */
  readonly instead?: readonly string[];
  /** Its line quotes other messages: none of them is told. */
  readonly quotes?: true;
  /** It tells that something failed and not why: what else its log has at that moment is rather the cause. */
  readonly vague?: true;
  /** It only sees from outside that what this group names has failed: the errors of that one are rather the cause. */
  readonly witnessOf?: 'unit' | 'backend';
  /** It announces the reset of the host that one of these groups names: that it then goes down is no cause. */
  readonly resets?: readonly string[];
  /** It tells that a reload was refused and the old process runs on: lines like this just before it are no outage. */
  readonly survives?: RegExp;
  /** It is what came of the failure: the heading names it before others that are as grave. */
  readonly leads?: true;
  /** The programs that know why: a critical event that one of them wrote is rather the cause. */
  readonly explainedBy?: RegExp;
  /** Found by following a host's boots or a file's times, not by one line. */
  readonly derived?: 'power-loss' | 'clock-back' | 'both-masters' | 'no-master';
}
