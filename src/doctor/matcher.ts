// Which signatures a line has, and where in a text lines worth reading are. Pure.
//
// A log is mostly uneventful: one search for all hints, and for the marks of errors, finds the lines that are worth
// taking apart; the others are never looked at one by one. The hints that such a line holds tell which patterns are
// tried on it: how many signatures there are does not matter.
import { flatMapped } from '../lib/flat-mapped.ts';
import { grouped } from '../lib/grouped.ts';
import { masked } from '../lib/mask.ts';
import { FAILURE_HINTS } from './failure.ts';
import { HintFinder } from './hint-finder.ts';
import type { LogLine } from './line.ts';
import type { Signature } from './signature.ts';
import { TURN_HINTS } from './turns.ts';

export interface Match {
  readonly signature: Signature;
  /** What the named groups of the pattern caught. */
  readonly groups: Readonly<Record<string, string>>;
}

/** They tell a power cut from a reboot. */
const SHUTDOWNS = [
  'Journal stopped',
  'Shutting down.',
  'shutting down for system',
  'systemd-shutdown',
  'reboot: ',
  'exiting on signal 15',
];

/** Under these names a log has what another program wrote: scripts, interpreters, containers, what catches errors in oslo. */
const WRAPPER =
  /^(?:(?:ba|da)?sh|env|runuser|python[\d.]*|docker(?:d|-compose)?|podman|conmon|containerd|[0-9a-f]{12}|(?:docker-)?entrypoint|[\w.-]+\.sh|journal|puppet-user|os-collect-config|cloud-init|rc\.local|devstack@\S+|-wsrep-sst-\w+|oslo_messaging\.rpc\.\w+|oslo_service\.\w+|oslo_middleware\.catch_errors)$/;
/** Names that a reader gives, for all programs that write its format. */
const SPEAKERS = [[/^mariadbd$/, 'the database server'], [/^ovs /, 'Open vSwitch or OVN']] as const; // prettier-ignore
/** Shorter texts stand in many messages. */
const LONG_HINT = 22;
const LONGEST_GROUP = 120;

export class Matcher {
  readonly signatures: readonly Signature[];
  readonly #finder: HintFinder;
  /** Which signatures have a hint, by its number in the finder: as places in `signatures`. */
  readonly #byHint: readonly (readonly number[])[];
  /** The same for the hints of `after`, by id. */
  readonly #excusedByHint: readonly (readonly string[] | undefined)[];
  /** A message is asked for several times in a row. */
  #last = { message: '', hints: [] as readonly number[] };

  constructor(signatures: readonly Signature[]) {
    this.signatures = signatures;
    const byHint = new Map<string, number[]>();
    for (const [place, { hints }] of signatures.entries())
      for (const hint of new Set(hints)) byHint.set(hint, [...(byHint.get(hint) ?? []), place]);
    const excuses = grouped(
      signatures.flatMap(({ id, after }) => after?.hints.map((hint) => ({ id, hint })) ?? []),
      ({ hint }) => hint,
    );
    for (const hint of [
      ...excuses.keys(),
      ...signatures.flatMap(({ ends }) => (typeof ends === 'object' ? ends.hints : [])),
      ...TURN_HINTS,
      ...FAILURE_HINTS,
      ...SHUTDOWNS,
    ])
      if (!byHint.has(hint)) byHint.set(hint, []);
    this.#finder = new HintFinder([...byHint.keys()]);
    this.#byHint = [...byHint.values()];
    this.#excusedByHint = [...byHint.keys()].map((hint) => excuses.get(hint)?.map(({ id }) => id));
  }

  /** Offsets inside the lines of the text on which something may be, one per line, ascending. */
  candidates(text: string): Iterable<number> {
    return this.#finder.lines(text);
  }

  matches({ message, program, level }: LogLine): readonly Match[] {
    const found: Match[] = [];
    for (const signature of this.#hinted(message, program)) {
      // No program tells an outage only to those who debug it.
      if (level === 'debug' && signature.severity === 'critical') continue;
      const { pattern, programs, ofPrograms } = signature;
      const isOwn = ofPrograms !== undefined && programs?.test(program ?? '') === true;
      const match = (isOwn ? ofPrograms : pattern).exec(message);
      if (match !== null) found.push({ signature, groups: groupsOf(match, signature.general && program) });
    }
    const quoting = found.find(({ signature }) => signature.quotes === true);
    if (quoting !== undefined) return [quoting];
    return found.filter(({ signature: { id } }) => !found.some(({ signature }) => signature.instead?.includes(id)));
  }

  /** Of a line that matches nothing: the signature of whose message it has a long part. People quote so. */
  quotedInPart({ message, program }: LogLine): Signature | undefined {
    const longest = ({ hints }: Signature) =>
      Math.max(...hints.map((hint) => (message.includes(hint) ? hint.length : 0)));
    return this.#hinted(message, program)
      .filter((signature) => signature.general === undefined && longest(signature) >= LONG_HINT)
      .toSorted((a, b) => longest(b) - longest(a))[0];
  }

  /** Ids of the signatures that are ordinary after this line. */
  excusedBy({ message }: LogLine): readonly string[] {
    return flatMapped(this.#hintsIn(message), (hint) => this.#excusedByHint[hint] ?? []);
  }

  #hintsIn(message: string): readonly number[] {
    if (message !== this.#last.message) this.#last = { message, hints: [...this.#finder.within(message)] };
    return this.#last.hints;
  }

  /** In the order of the signatures. */
  #hinted(message: string, program: string | undefined): readonly Signature[] {
    const places: number[] = [];
    for (const hint of this.#hintsIn(message))
      for (const place of this.#byHint[hint] ?? []) if (!places.includes(place)) places.push(place);
    const hinted: Signature[] = [];
    const isAny = program === undefined || (places.length > 0 && WRAPPER.test(program));
    for (const place of places.toSorted((a, b) => a - b)) {
      const signature = this.signatures[place];
      if (signature !== undefined && (isAny || signature.programs?.test(program) !== false)) hinted.push(signature);
    }
    return hinted;
  }
}

function groupsOf(match: RegExpExecArray, speaker: string | undefined): Readonly<Record<string, string>> {
  const groups: Record<string, string> = speaker === undefined ? {} : { program: SPEAKERS.find(([name]) => name.test(speaker))?.[1] ?? speaker }; // prettier-ignore
  for (const name in match.groups) {
    const text = match.groups[name];
    if (text !== undefined) groups[name] = masked(text.trim()).slice(0, LONGEST_GROUP);
  }
  return groups;
}
