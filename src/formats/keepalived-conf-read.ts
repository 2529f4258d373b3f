// Reads keepalived.conf as keepalived does: nested blocks, quotes, comments, conditions (@id), definitions ($NAME=).
//
// The opening brace may stand on the next line and a block may be on one line. Definitions are replaced
// where they are used; ~SEQ generators and includes stay ordinary lines (`include FILE`). What cannot be read is reported and left out. Manual: keepalived.conf(5)
import { remembered } from '../lib/remembered.ts';
import type { Parsed, Place } from './document.ts';
import type { KeepalivedNode } from './keepalived-conf-write.ts';
import { substitute } from './keepalived-substitute.ts';
import { splitKeepalivedLine } from './keepalived-words.ts';
import type { KeepalivedToken, KeepalivedTokens } from './keepalived-words.ts';
import { isLikeKeyword, keptWords } from './kept-words.ts';
import { Problems, eachLine, placeIn, trimmedPart } from './text-lines.ts';
import type { TextLine } from './text-lines.ts';

export interface PlacedNode extends KeepalivedNode, Place {
  /** The first word; '' for a block without any. */
  readonly keyword: string;
  /** One for each word. */
  readonly wordsAt: readonly Place[];
  readonly block?: readonly PlacedNode[];
}

export interface KeepalivedDefinition extends Place {
  readonly name: string;
  readonly value: string;
}

export interface KeepalivedDocument {
  readonly file: string;
  readonly nodes: readonly PlacedNode[];
  readonly definitions: readonly KeepalivedDefinition[];
}

/** Lines that are written alike share their words. */
class Statement implements PlacedNode {
  readonly keyword: string;
  readonly words: readonly string[];
  readonly line: number;
  readonly column: number;
  block?: PlacedNode[];
  declare condition?: string;
  readonly #offsets: readonly number[];

  constructor(line: number, words: readonly string[], offsets: readonly number[]) {
    this.keyword = words[0] ?? '';
    this.words = words;
    this.line = line;
    this.column = (offsets[0] ?? 0) + 1;
    this.#offsets = offsets;
  }

  get wordsAt(): readonly Place[] {
    return this.words.map((_, at) => ({ line: this.line, column: (this.#offsets[at] ?? 0) + 1 }));
  }
}

interface State {
  readonly problems: Problems;
  readonly definitions: KeepalivedDefinition[];
  /** The same by name: the last one counts. */
  readonly values: Map<string, string>;
  /** Blocks repeat many of their lines. */
  readonly split: (line: string) => Runs;
  readonly top: PlacedNode[];
  readonly open: Statement[];
  /** A line whose block may open on the next one. */
  pending: Statement | undefined;
  /** Braces beyond the deepest level that is kept. */
  tooDeep: number;
  /** A definition that goes on. */
  continued: { readonly place: Place; readonly name: string; readonly lines: string[] } | undefined;
}

/** Words that keepalived refuses without a block of settings. */
const NEED_BLOCKS: ReadonlySet<string> = new Set(
  'global_defs vrrp_instance vrrp_script vrrp_sync_group vrrp_track_process vrrp_track_file authentication'.split(' '),
);

/** Deeper than any real file; keeps whoever walks the tree from running out of stack. */
const DEEPEST = 100;

export function parseKeepalivedConf(text: string, file: string): Parsed<KeepalivedDocument> {
  const problems = new Problems();
  const kept = keptWords();
  const state: State = {
    problems,
    definitions: [],
    values: new Map(),
    split: remembered((line: string) => runsOf(line, kept)),
    top: [],
    open: [],
    pending: undefined,
    tooDeep: 0,
    continued: undefined,
  };
  for (const line of eachLine(text, problems)) readLine(state, line);
  endDefinition(state);
  flush(state);
  state.tooDeep = 0;
  for (const block of state.open)
    problems.add(block, `the block ${block.words.join(' ').slice(0, 60)} is never closed`);
  while (state.open.length > 0) closeBlock(state);
  return { document: { file, nodes: state.top, definitions: state.definitions }, problems: problems.sorted() };
}

function readLine(state: State, line: TextLine): void {
  // Most lines have no condition, no definition and no escape.
  if (state.continued === undefined && !/[@$\\]/.test(line.text)) {
    readRuns(state, state.split(line.text), { line });
    return;
  }
  const statement = trimmedPart(line.text);
  if (continueDefinition(state, statement.text)) return;
  const condition = /^@\^?\S*/.exec(statement.text)?.[0];
  const start = statement.start + (condition?.length ?? 0);
  const rest = condition === undefined ? statement : trimmedPart(line.text, { from: start });
  if (condition !== undefined && rest.text === '') {
    state.problems.add(placeIn(line, statement.start), 'nothing follows the condition');
    return;
  }
  const definition = /^\$([A-Za-z_]\w*)[ \t]*=/.exec(rest.text);
  if (definition !== null) {
    beginDefinition(state, placeIn(line, rest.start), {
      name: definition[1] ?? '',
      text: rest.text.slice(definition[0].length),
    });
    return;
  }
  const { text, originOf, overflow } = substitute(rest.text, state.values);
  if (overflow) state.problems.add(placeIn(line, rest.start), 'the definitions used here go in circles');
  let begin = 0;
  for (const part of text.includes('\n') ? text.split('\n') : [text]) {
    const base = begin;
    readRuns(state, state.split(part), { line, originOf: (offset) => rest.start + originOf(base + offset), condition });
    begin += part.length + 1;
  }
}

/** Words that stand between the braces of a line, or one brace. */
interface Run {
  readonly kind: KeepalivedToken['kind'];
  readonly words: readonly string[];
  readonly offsets: readonly number[];
}

interface Runs extends Pick<KeepalivedTokens, 'problem'> {
  readonly runs: readonly Run[];
}

function runsOf(text: string, kept: (word: string) => string): Runs {
  const { tokens, problem } = splitKeepalivedLine(text, { keepsNames: true });
  const starts = tokens
    .map((_, at) => at)
    .filter((at) => at === 0 || tokens[at]?.kind !== 'word' || tokens[at - 1]?.kind !== 'word');
  const runs = starts.map((start, index) => {
    const own = tokens.slice(start, starts[index + 1]);
    const words = own.map((token, at) => (at === 0 && isLikeKeyword(token.text) ? kept(token.text) : token.text));
    return { kind: own[0]?.kind ?? 'word', words, offsets: own.map(({ offset }) => offset) };
  });
  return problem === undefined ? { runs } : { runs, problem };
}

interface Source {
  readonly line: TextLine;
  /** From an offset in what was split to one in the line, where they differ. */
  readonly originOf?: (offset: number) => number;
  readonly condition?: string | undefined;
}

function readRuns(state: State, { runs, problem }: Runs, { line, originOf, condition }: Source): void {
  if (problem !== undefined)
    state.problems.add(placeIn(line, originOf?.(problem.offset) ?? problem.offset), problem.message);
  for (const run of runs) {
    const offsets =
      originOf === undefined ? run.offsets : run.offsets.map((offset) => Math.min(originOf(offset), line.text.length));
    if (run.kind === 'word') {
      flush(state);
      state.pending = new Statement(line.number, run.words, offsets);
      if (condition !== undefined) state.pending.condition = condition;
    } else if (run.kind === 'open') openBlock(state, placeIn(line, offsets[0] ?? 0));
    else {
      flush(state);
      if (!closeBlock(state)) state.problems.add(placeIn(line, offsets[0] ?? 0), 'this } closes nothing');
    }
  }
}

/** The pending line opens no block: it is complete. */
function flush(state: State): void {
  const { pending } = state;
  if (pending === undefined) return;
  siblings(state).push(pending);
  if (NEED_BLOCKS.has(pending.keyword)) state.problems.add(pending, `${pending.keyword} is followed by no {`);
  state.pending = undefined;
}

function openBlock(state: State, place: Place): void {
  const statement = state.pending ?? new Statement(place.line, [], [place.column - 1]);
  statement.block = [];
  state.pending = undefined;
  if (state.open.length < DEEPEST) state.open.push(statement);
  else if (state.tooDeep++ === 0) state.problems.add(place, `blocks nested deeper than ${DEEPEST}`);
}

function closeBlock(state: State): boolean {
  if (state.tooDeep > 0) {
    state.tooDeep--;
    return true;
  }
  const block = state.open.pop();
  if (block !== undefined) siblings(state).push(block);
  return block !== undefined;
}

function siblings(state: State): PlacedNode[] {
  return state.open.at(-1)?.block ?? state.top;
}

function beginDefinition(state: State, place: Place, { name, text }: { name: string; text: string }): void {
  state.continued = { place, name, lines: [] };
  continueDefinition(state, text);
}

/** True when the line belongs to the definition that goes on. */
function continueDefinition(state: State, written: string): boolean {
  if (state.continued === undefined) return false;
  const { comment } = splitKeepalivedLine(written);
  const text = written.slice(0, comment).trim();
  // A comment on a line of its own does not end the definition; an empty line does.
  const goesOn = text.endsWith('\\') || (text === '' && written !== '');
  if (text !== '') state.continued.lines.push(goesOn ? text.slice(0, -1).trimEnd() : text);
  if (!goesOn) endDefinition(state);
  return true;
}

function endDefinition(state: State): void {
  if (state.continued === undefined) return;
  const { place, name, lines } = state.continued;
  const value = lines.join('\n');
  state.definitions.push({ name, value, ...place });
  state.values.set(name, value);
  state.continued = undefined;
}
