// The usual shape of a departure's work: one host that stays is asked, and the answer decides.
import type { Recovery, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';

export const DONE: RecoveryVerdict = { kind: 'nothing-to-do', left: [] };

/** Longer than an election in any of the quorums. */
const SILENT_SECONDS = 60;

interface Question {
  readonly id: string;
  readonly on: string;
  /** Read-only. Must fail when the service does not answer: no output would look like nothing left to do. */
  readonly read: string;
  readonly decide: (output: string, options: RecoveryOptions) => RecoveryVerdict;
}

export function asking({ id, on, read, decide }: Question): Recovery<string> {
  return {
    id,
    hosts: [on],
    read: () => ({ text: `set -e\n${read}\n`, timeout: 180 }),
    parse: (_host, output) => output,
    decide: ([view], options) => ({
      ...(view?.read === true ? decide(view.view, options) : silent(`${id}: ${view?.reason}`, options)),
      evidence: [],
    }),
  };
}

export function silent(reason: string, { waited }: RecoveryOptions): RecoveryVerdict {
  if (waited < SILENT_SECONDS) return { kind: 'wait', reason };
  return { kind: 'refuse', reason, hint: 'fix what `hastack status` reports' };
}

export function next(step: RecoveryStep): RecoveryVerdict {
  return { kind: 'steps', steps: [step], warnings: [], left: [] };
}

/** The first that also has the database, which service tools are checked against. */
export function withDatabase(
  hosts: readonly [string, ...string[]],
  database: readonly { readonly name: string }[],
): string {
  return hosts.find((host) => database.some(({ name }) => name === host)) ?? hosts[0];
}
