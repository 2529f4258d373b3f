// A resource whose comparison needs a program on the host, such as Swift's ring builder. Its read-only `plan` script prints
// nothing when the host is as desired, else lines that begin with a word:
//   change REASON, detail LINE     what `apply` would do, and its diff
//   refuse REASON, hint FIX        stops the whole run before anything is changed
//   pending REASON                 not as desired, and nothing can be done about it yet
// A `plan` that fails, as before its program is installed, counts as a change. `apply` must check again what it relies on.
import type { Objection } from '../model/member-group.ts';
import type { Reading, Resource, ResourceKind } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { known, lineAfter, recordsByIndex, unknown, whole } from './reading.ts';
import { END_MARK } from './script.ts';

export interface DelegatedDesired {
  readonly plan: string;
  readonly apply: string;
  /** The reason in the plan while `plan` cannot run. */
  readonly untilReadable: string;
  /** Seconds, for each of the scripts. */
  readonly timeout: number;
}

export interface DelegatedState {
  readonly change: string | undefined;
  readonly details: readonly string[];
  readonly refusal: Objection | undefined;
  readonly pending: string | undefined;
}

/** `id` as the plan shows it: `swift-disk:/dev/sdb`. */
export function delegated(id: string, desired: DelegatedDesired): Resource<DelegatedDesired> {
  return { id, kind: 'delegated', desired };
}

export const delegatedKind: ResourceKind<DelegatedDesired, DelegatedState> = {
  kind: 'delegated',
  read: (items) => ({
    text: [...items.map(readItem), `echo ${END_MARK}`, ''].join('\n'),
    timeout: Math.max(...items.map(({ timeout }) => timeout)),
  }),
  parse(output, items) {
    const records = whole(output) ? recordsByIndex(output) : undefined;
    return items.map((item, index) => parseState(item, records?.get(index) ?? []));
  },
  diff(_desired, reading) {
    if (!reading.known) return { action: 'create', reason: reading.reason };
    const { change, details, refusal } = reading.state;
    if (refusal !== undefined) return { action: 'update', reason: `refused: ${refusal.reason}` };
    if (change === undefined) return undefined;
    return { action: 'update', reason: change, ...(details.length === 0 ? {} : { diff: details.join('\n') }) };
  },
  apply: ({ apply, timeout }) => ({ text: `(set -e\n${apply}\n) </dev/null >&2\n`, timeout }),
  refusal: (reading) => (reading.known ? reading.state.refusal : undefined),
  pending: (reading) => (reading.known ? reading.state.pending : undefined),
};

function readItem({ plan }: DelegatedDesired, index: number): string {
  return `{ (\n${plan}\n) </dev/null 2>/dev/null && echo read; } | sed 's/^/${index} /'`;
}

function parseState({ untilReadable }: DelegatedDesired, lines: readonly string[]): Reading<DelegatedState> {
  if (lines.at(-1) !== 'read') return unknown(untilReadable);
  const reason = lineAfter(lines, 'refuse ');
  return known({
    change: lineAfter(lines, 'change '),
    details: lines.flatMap((line) => lineAfter([line], 'detail ') ?? []),
    refusal: reason === undefined ? undefined : { reason, hint: lineAfter(lines, 'hint ') ?? '' },
    pending: lineAfter(lines, 'pending '),
  });
}

export interface Guard {
  /** Read-only. Prints the reason for a refusal on one line, or nothing. */
  readonly reason: string;
  readonly hint: string;
  /** For the plan, while `reason` cannot run: `checks that ...`. */
  readonly checks: string;
}

/** Changes nothing, but can stop a run: before its first change or, if it could not be read then, in its turn. */
export function guard(id: string, { reason, hint, checks }: Guard): Resource<DelegatedDesired> {
  const read = `reason=$(set -e\n${reason}\n) || exit 1\n${sh`hint=${hint}`}\n[ -z "$reason" ] ||`;
  return delegated(id, {
    plan: `${read} printf 'refuse %s\\nhint %s\\n' "$reason" "$hint"`,
    apply: `${read} { echo "$reason: $hint"; exit 1; }`,
    untilReadable: checks,
    timeout: 30,
  });
}
