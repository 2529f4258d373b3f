// A host that waits for another one to fall silent. A kernel answers echoes however busy its host is, so a second without one
// says more than seconds without an answer over ssh. Only who has answered before counts: a network may let no echo through.
// In perl, as ping need not be installed. Manuals: raw(7), RFC 792, RFC 4443.
import program from '#programs/operations/status/host-echoes.pl';
import type { Script } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';

/** It ends after so long though all answer: nothing of ours is left running. */
const WAITS_SECONDS = 300;

/** Each is asked every 0.3 s, and every 0.1 s when it owes an answer. Turns are counted, not time: this host may be held up itself. */
const PROGRAM = program.trimEnd();

/** Ends when one of them falls silent, and prints it, with those that are about to: a line each. Names are passed over. */
export function untilSilent(addresses: readonly string[]): Script {
  return {
    text: `${sh`perl - ${WAITS_SECONDS * 10} ${addresses}`} <<'PROGRAM'\n${PROGRAM}\nPROGRAM\n`,
    timeout: WAITS_SECONDS * 2,
  };
}
