// The lines of HAProxy's files by their keyword, as plain words, for rules that judge what stands behind the keyword.
// Lines that only the environment or a template completes are left out: nothing can be said of their words.
import type { HaproxyLine, HaproxyReadSection } from '../../formats/haproxy-cfg-read.ts';
import { expands } from '../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import { remembered } from '../../lib/remembered.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { hit } from '../rule.ts';
import type { Hit } from '../rule.ts';
import type { Proxy } from './proxies.ts';

/** What is the same wherever a file repeats a line in sections of one kind. */
export interface Wording {
  readonly file: AuditFile<'haproxy'>;
  readonly section: Pick<HaproxyReadSection, 'keyword'>;
  readonly words: readonly string[];
}

export interface Statement extends Wording {
  readonly section: HaproxyReadSection;
  readonly line: HaproxyLine;
}

/** The first statement of a wording, with those that repeat it. */
interface Repeated extends Statement {
  copies: Statement[] | undefined;
}

/** The number of the word that is wrong, and what is wrong with it. */
export type Fault = readonly [index: number, message: string];

const NONE: readonly never[] = [];
const JUDGED: ReadonlySet<string> = new Set(['global', 'defaults', 'frontend', 'backend', 'listen']);
const OPEN = /\{\{|\{%|^<[^<>]*>|^<[A-Za-z%]|^\.\.\.|^\$/;
/** Also an escape or quotes may make one of these words. */
const SIGN_OF_OPEN = /\{[{%]|[<$\\'"]|\.\.\./;

export function statements(estate: Estate, ...keywords: readonly string[]): readonly Statement[] {
  return joined(keywords.map((keyword) => estate.view(byKeyword)(keyword).all));
}

function joined<T>(lists: readonly (readonly T[])[]): readonly T[] {
  const found = lists.filter(({ length }) => length > 0);
  return found.length > 1 ? (NONE as readonly T[]).concat(...found) : (found[0] ?? NONE);
}

/** The servers whose target is more than an address of IPv4 and a port, as a name or a path is. */
export function namedServers(estate: Estate): readonly Statement[] {
  return estate.view(serversWithNames);
}

function serversWithNames(estate: Estate): readonly Statement[] {
  return worded(estate, ['server'], ({ words }) => /[^\d.:]/.test(words[2] ?? ''));
}

/** The statements whose wording passes the test, which is asked once for each. Copies follow their first. */
export function worded(
  estate: Estate,
  keywords: readonly string[],
  test: (wording: Wording) => boolean,
): readonly Statement[] {
  const passed = joined(keywords.map((keyword) => estate.view(byKeyword)(keyword).firsts.filter(test)));
  return flatMapped(passed, (first) => (first.copies === undefined ? [first] : [first, ...first.copies]));
}

/** `faults` for a judge that needs only the wording. */
export function wordFaults(
  estate: Estate,
  keywords: readonly string[],
  judge: (wording: Wording) => Fault | undefined,
): readonly Hit[] {
  return faults(
    worded(estate, keywords, (each) => judge(each) !== undefined),
    judge,
  );
}

/** One finding for each statement in which `judge` sees a fault. */
export function faults(all: readonly Statement[], judge: (statement: Statement) => Fault | undefined): readonly Hit[] {
  const hits: Hit[] = [];
  for (const statement of all) {
    const fault = judge(statement);
    if (fault !== undefined) hits.push(hit(statement.file, statement.line.words[fault[0]] ?? statement.line, fault[1]));
  }
  return hits;
}

export function texts(line: HaproxyLine): readonly string[] {
  return line.texts;
}

/** What is not in this file is nowhere: it has a head, and HAProxy reads no other on its host. */
export function standsAlone(estate: Estate, file: Proxy['file']): boolean {
  return estate.view(loneFiles).has(file);
}

function loneFiles(estate: Estate): ReadonlySet<Proxy['file']> {
  const hasHead = (file: Proxy['file']) => sectionsOf(file, 'global').length + sectionsOf(file, 'defaults').length > 0;
  return new Set(estate.of('haproxy').filter((file) => hasHead(file) && estate.hostOf(file).of('haproxy').length === 1)); // prettier-ignore
}

export function sectionsOf(file: Proxy['file'], keyword: string): readonly HaproxyReadSection[] {
  return file.view(sectionsByKeyword).get(keyword) ?? [];
}

/** Whether one of its global sections has a line with this keyword. */
export function hasGlobal(file: Proxy['file'], keyword: string): boolean {
  return file.view(globalKeywords).has(keyword);
}

function globalKeywords(file: Proxy['file']): ReadonlySet<string> {
  return new Set(sectionsOf(file, 'global').flatMap(({ lines }) => lines.map(({ keyword }) => keyword)));
}

export function hasSection(file: Proxy['file'], keyword: string, name = ''): boolean {
  return file.view(heads).has(`${keyword} ${name}`);
}

function heads({ document }: Proxy['file']): ReadonlySet<string> {
  return new Set(document.sections.map(({ keyword, name = '' }) => `${keyword} ${name}`));
}

function sectionsByKeyword({ document }: Proxy['file']): ReadonlyMap<string, readonly HaproxyReadSection[]> {
  return grouped(document.sections, ({ keyword }) => keyword);
}

interface Lists {
  readonly all: Statement[];
  readonly firsts: Repeated[];
}

function byKeyword(estate: Estate): (keyword: string) => Lists {
  const listsOf = remembered((_keyword: string): Lists => ({ all: [], firsts: [] }));
  for (const file of estate.of('haproxy')) read(file, listsOf);
  return listsOf;
}

function read(file: Proxy['file'], listsOf: (keyword: string) => Lists): void {
  const mayBeOpen = SIGN_OF_OPEN.test(file.text);
  const byLineIn = remembered((_kind: string): (Repeated | undefined)[] => []);
  for (const section of file.document.sections.filter(({ keyword }) => JUDGED.has(keyword))) {
    const byLine = byLineIn(section.keyword);
    for (const line of section.lines) {
      if (line.modifier !== undefined || (mayBeOpen && isOpen(line))) continue;
      const statement = { file, section, line, words: line.texts, copies: undefined };
      const { all, firsts } = listsOf(line.keyword);
      const first = byLine[line.original];
      all.push(statement);
      if (first === undefined) {
        byLine[line.original] = statement;
        firsts.push(statement);
      } else (first.copies ??= []).push(statement);
    }
  }
}

function isOpen(line: HaproxyLine): boolean {
  return line.texts.some((text, index) => OPEN.test(text) || expands(line, index));
}
