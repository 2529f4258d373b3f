// Reads haproxy.cfg as HAProxy does: sections, keyword lines, quotes and escapes, comments, .if blocks.
//
// HAProxy refuses a file for one bad line; this reports the line, leaves it out and goes on. Conditions (.if ...) are
// not evaluated: their lines stay in place and everything inside is marked `conditional`. Variables of the
// environment stay as written (`expands`). Manual: https://docs.haproxy.org/3.0/configuration.html#2
import { grouped } from '../lib/grouped.ts';
import { remembered } from '../lib/remembered.ts';
import type { Parsed, Place } from './document.ts';
import { plainWords, splitHaproxyLine } from './haproxy-words.ts';
import { isLikeKeyword, keptWords } from './kept-words.ts';
import { Problems, eachLine, placeIn } from './text-lines.ts';
import type { TextLine } from './text-lines.ts';

export interface HaproxyPlacedWord extends Place {
  readonly text: string;
  /** Has a variable of the environment, which is not expanded here. */
  readonly expands: boolean;
}

export interface HaproxyLine extends Place {
  /** All words, also a leading `no` or `default`. Made when asked for: where no place is needed, read `texts`. */
  readonly words: readonly HaproxyPlacedWord[];
  /** The same without their places. */
  readonly texts: readonly string[];
  /** The number of the first line of the file that is written alike. */
  readonly original: number;
  readonly modifier?: 'no' | 'default' | undefined;
  /** The first word after the modifier: `timeout`, `server`, `.if`. */
  readonly keyword: string;
  readonly conditional: boolean;
}

export interface HaproxyReadSection extends Place {
  /** '' for lines before the first section, which only .if and its like may be. */
  readonly keyword: string;
  readonly name?: string | undefined;
  /** Words after the name: `from base`. */
  readonly arguments: readonly HaproxyPlacedWord[];
  readonly lines: readonly HaproxyLine[];
  /** That of each line: rules ask a section for a hundred that it does not have. */
  readonly keywords: readonly string[];
  readonly conditional: boolean;
}

export interface HaproxyDocument {
  readonly file: string;
  readonly sections: readonly HaproxyReadSection[];
}

interface State {
  readonly problems: Problems;
  readonly sections: (HaproxyReadSection & { readonly lines: HaproxyLine[]; readonly keywords: string[] })[];
  readonly kept: (word: string) => string;
  /** What follows the name and the address of a server is mostly that of many others. */
  readonly parameters: (written: string) => readonly string[] | undefined;
  /** By what is written: sections repeat many of their lines. */
  readonly originals: Map<string, Line>;
  /** Places of the .if that are open, and whether their .else was seen. */
  readonly conditions: { readonly place: Place; elseSeen: boolean }[];
}

const SECTIONS: ReadonlySet<string> = new Set(
  (
    'global defaults frontend backend listen peers userlist resolvers mailers http-errors cache ring program fcgi-app ' +
    'log-forward log-profile crt-store traces acme namespace_list healthcheck'
  ).split(' '),
);
const PROXIES: ReadonlySet<string> = new Set(['frontend', 'backend', 'listen']);
const NEGATABLE: ReadonlySet<string> = new Set(
  'option log busy-polling set-dumpable strict-limits insecure-fork-wanted numa-cpu-mapping'.split(' '),
);
const PLAIN_SERVER = /^[ \t]*server +([\w.-]+) +([\w.:-]+) /;
const MOST_WORDS = 64;
const DEEPEST_CONDITION = 15;

export function parseHaproxyCfg(text: string, file: string): Parsed<HaproxyDocument> {
  const problems = new Problems();
  const kept = keptWords();
  const state: State = {
    problems,
    sections: [],
    kept,
    parameters: remembered((written: string) => plainWords(written)?.map(kept)),
    originals: new Map(),
    conditions: [],
  };
  let last: TextLine | undefined;
  for (last of eachLine(text, problems)) readLine(state, last);
  for (const { place } of state.conditions) problems.add(place, 'this .if has no .endif');
  if (last !== undefined && last.text !== '') {
    problems.add(placeIn(last, last.text.length), 'no line break at the end: HAProxy takes the file for truncated');
  }
  return { document: { file, sections: state.sections }, problems: problems.sorted() };
}

/** Lines of a section that start with these words, `no` and `default` aside: linesOf(section, 'timeout', 'client'). */
export function linesOf(section: HaproxyReadSection, keyword: string, next?: string): readonly HaproxyLine[] {
  if (section.keywords.length > SHORT) return indexed(section, keyword, next);
  let found: HaproxyLine[] | undefined;
  for (let index = 0; index < section.keywords.length; index++) {
    const line = section.keywords[index] === keyword ? section.lines[index] : undefined;
    if (line === undefined || (next !== undefined && nextWord(line) !== next)) continue;
    if (found === undefined) found = [line];
    else found.push(line);
  }
  return found ?? NONE;
}

/** One frontend may lead to thousands of backends. A short section is read sooner than its index is found. */
const SHORT = 32;
const NONE: readonly HaproxyLine[] = [];
const byKeyword = new WeakMap<HaproxyReadSection, ReadonlyMap<string, readonly HaproxyLine[]>>();
const byNextWord = new WeakMap<readonly HaproxyLine[], ReadonlyMap<string | undefined, readonly HaproxyLine[]>>();

function indexed(section: HaproxyReadSection, keyword: string, next: string | undefined): readonly HaproxyLine[] {
  if (!byKeyword.has(section)) byKeyword.set(section, grouped(section.lines, (line) => line.keyword)); // prettier-ignore
  const lines = byKeyword.get(section)?.get(keyword) ?? NONE;
  if (next === undefined) return lines;
  if (!byNextWord.has(lines)) byNextWord.set(lines, grouped(lines, nextWord));
  return byNextWord.get(lines)?.get(next) ?? NONE;
}

function nextWord({ texts, modifier }: HaproxyLine): string | undefined {
  return texts[modifier === undefined ? 1 : 2];
}

/** The defaults section that each proxy inherits from: the one it names with `from`, else the last one before it. */
export function inheritance(document: HaproxyDocument): ReadonlyMap<HaproxyReadSection, HaproxyReadSection> {
  const found = new Map<HaproxyReadSection, HaproxyReadSection>();
  const named = new Map<string | undefined, HaproxyReadSection>();
  let last: HaproxyReadSection | undefined;
  for (const section of document.sections) {
    const { 0: from, 1: name } = section.arguments;
    // Only proxies inherit without being told to.
    const base = from?.text === 'from' ? named.get(name?.text) : PROXIES.has(section.keyword) ? last : undefined;
    if (base !== undefined) found.set(section, base);
    if (section.keyword !== 'defaults') continue;
    named.set(section.name, section);
    last = section;
  }
  return found;
}

class Line implements HaproxyLine {
  readonly line: number;
  readonly column: number;
  readonly texts: readonly string[];
  readonly original: number;
  readonly modifier: HaproxyLine['modifier'];
  readonly keyword: string;
  conditional = false;
  readonly #written: string;
  #words: readonly HaproxyPlacedWord[] | undefined;

  constructor({ number, text }: TextLine, texts: readonly string[], original: Line | undefined) {
    const first = texts[0];
    this.line = number;
    this.column = original?.column ?? text.search(/[^ \t\v\f\r]/) + 1;
    this.texts = texts;
    this.original = original?.line ?? number;
    this.modifier = first === 'no' || first === 'default' ? first : undefined;
    this.keyword = texts[this.modifier === undefined ? 0 : 1] ?? '';
    this.#written = text;
  }

  get words(): readonly HaproxyPlacedWord[] {
    this.#words ??= splitHaproxyLine(this.#written).words.map((word) => ({
      line: this.line,
      column: word.offset + 1,
      text: word.text,
      expands: word.expands,
    }));
    return this.#words;
  }
}

function readLine(state: State, written: TextLine): void {
  const { problems } = state;
  const original = state.originals.get(written.text);
  const texts = original?.texts ?? textsOf(state, written);
  if (texts.length === 0) return;
  const line = new Line(written, texts, original);
  if (original === undefined) state.originals.set(written.text, line);
  if (written.text[line.column - 1] === '[') {
    problems.add(line, 'scopes ([...]) are not read');
    return;
  }
  const empty = texts.indexOf('');
  if (empty >= 0) problems.add(line.words[empty] ?? line, 'an empty word: HAProxy takes it for the end of the line');
  if (empty === 0) return;
  if (texts.length > MOST_WORDS) {
    problems.add(line.words[MOST_WORDS] ?? line, `HAProxy reads at most ${MOST_WORDS} words on a line`);
    return;
  }
  const { modifier, keyword } = line;
  if (modifier !== undefined && !NEGATABLE.has(keyword)) {
    problems.add(line, `HAProxy does not know \`${modifier}\` before \`${keyword.slice(0, 40)}\``);
  }
  if (modifier === undefined && SECTIONS.has(keyword)) beginSection(state, line);
  else addLine(state, line);
}

/** None of a line that HAProxy cannot split. */
function textsOf({ problems, kept, parameters }: State, line: TextLine): readonly string[] {
  const server = PLAIN_SERVER.exec(line.text);
  const rest = server && parameters(line.text.slice(server[0].length));
  if (server && rest) return ['server', server[1] ?? '', server[2] ?? ''].concat(rest);
  const plain = plainWords(line.text);
  if (plain !== undefined) return plain.map((word) => (isLikeKeyword(word) ? kept(word) : word));
  const { words, problem } = splitHaproxyLine(line.text);
  if (problem === undefined) return words.map(({ text }) => text);
  problems.add(placeIn(line, problem.offset), problem.message);
  return [];
}

function beginSection(state: State, head: HaproxyLine): void {
  const { line, column, keyword, texts } = head;
  // `defaults from base` has no name.
  const name = keyword === 'defaults' && texts[1] === 'from' && texts.length === 3 ? undefined : texts[1];
  state.sections.push({
    line,
    column,
    keyword,
    name,
    arguments: texts.length > 2 ? head.words.slice(name === undefined ? 1 : 2) : [],
    lines: [],
    keywords: [],
    conditional: state.conditions.length > 0,
  });
}

function addLine(state: State, line: Line): void {
  const { modifier, keyword } = line;
  // `no .if` opens nothing: HAProxy looks for conditions before it takes `no` away.
  const directive = modifier === undefined && keyword.startsWith('.');
  if (state.sections.length === 0) {
    if (!directive) {
      state.problems.add(line, `\`${keyword.slice(0, 40)}\` stands before the first section`);
      return;
    }
    state.sections.push({
      line: line.line,
      column: 1,
      keyword: '',
      arguments: [],
      lines: [],
      keywords: [],
      conditional: false,
    });
  }
  if (directive) followCondition(state, line);
  line.conditional = state.conditions.length > (directive && keyword === '.if' ? 1 : 0);
  const section = state.sections.at(-1);
  section?.lines.push(line);
  section?.keywords.push(keyword);
}

function followCondition(
  { conditions, problems }: State,
  { keyword, line, column }: Place & { keyword: string },
): void {
  const place = { line, column };
  const open = conditions.at(-1);
  if (keyword === '.if') {
    conditions.push({ place, elseSeen: false });
    if (conditions.length === DEEPEST_CONDITION + 1) problems.add(place, 'too many .if inside each other');
  } else if (keyword === '.elif' || keyword === '.else' || keyword === '.endif') {
    if (open === undefined) problems.add(place, `this ${keyword} has no .if`);
    else if (keyword === '.endif') conditions.pop();
    else {
      if (open.elseSeen) problems.add(place, `${keyword} after .else`);
      if (keyword === '.else') open.elseSeen = true;
    }
  } else if (!/^\.(?:alert|warning|notice|diag)$/.test(keyword)) problems.add(place, 'an unknown directive');
}

/** Nobody writes a longer chain of `defaults ... from`, and every look-up walks it. */
const MOST_BASES = 8;

/** The defaults that a section inherits from, the nearest first. */
export function basesOf(
  section: HaproxyReadSection,
  inherited: ReturnType<typeof inheritance>,
): readonly HaproxyReadSection[] {
  let bases: readonly HaproxyReadSection[] = [];
  for (let base = inherited.get(section); base !== undefined && bases.length < MOST_BASES; base = inherited.get(base))
    bases = bases.length === 0 ? [base] : [...bases, base];
  return bases;
}

/** Whether this word of the line has a variable of the environment. */
export function expands(line: HaproxyLine, index: number): boolean {
  return line.texts[index]?.includes('$') === true && line.words[index]?.expands === true;
}
