// The conditions of HAProxy's rules, and what a section has from its defaults, for rules that start from one line.
// Manual: https://docs.haproxy.org/3.0/configuration.html#7.2
import { basesOf, inheritance, linesOf } from '../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine, HaproxyReadSection } from '../../formats/haproxy-cfg-read.ts';
import { texts } from './haproxy-statements.ts';
import type { Statement } from './haproxy-statements.ts';

/** Alternatives, each of terms that all must hold: `a`, `!b`, `{ path /x }`. None for `unless`, or without a condition. */
export function alternatives(words: readonly string[]): readonly (readonly string[])[] {
  const start = words.indexOf('if', 2);
  if (start < 0) return [];
  const terms = words.slice(start + 1).join(' ').replaceAll('! ', '!').match(/!?\{ .*? \}(?= |$)|\S+/g) ?? []; // prettier-ignore
  const found: string[][] = [[]];
  for (const term of terms) {
    if (/^(?:or|\|\|)$/i.test(term)) found.push([]);
    else found.at(-1)?.push(term);
  }
  return found;
}

/** What a term compares, as fetch, flags and values: one for each line of its acl. */
export function comparisons(section: HaproxyReadSection, term: string): readonly (readonly string[])[] {
  const bare = term.replace(/^!/, '');
  if (bare.startsWith('{')) return [bare.split(' ').slice(1, -1)];
  return linesOf(section, 'acl', bare).map((line) => texts(line).slice(2));
}

/** The comparisons that are written in this very line. */
export function ownComparisons(words: readonly string[]): readonly (readonly string[])[] {
  if (words[0] === 'acl') return [words.slice(2)];
  if (!words.includes('{') && !words.includes('!{')) return [];
  return words.flatMap((word, index) => (/^!?\{$/.test(word) ? [words.slice(index + 1, words.indexOf('}', index))] : [])); // prettier-ignore
}

/** The values of a comparison, without fetch and flags. */
export function valuesOf(comparison: readonly string[]): readonly string[] {
  return comparison.filter((word, index) => index > 0 && !word.startsWith('-') && !/^-[mfu]$/.test(comparison[index - 1] ?? '')); // prettier-ignore
}

/** `beg` of `path_beg` and of `path -m beg`. */
export function methodOf(comparison: readonly string[]): string {
  if (comparison.includes('-m')) return comparison[comparison.lastIndexOf('-m') + 1] ?? '';
  return /^[\w.]+_(beg|end|sub|dom|dir|reg)\b/.exec(comparison[0] ?? '')?.[1] ?? 'str';
}

/** The lines of its defaults, then those of its section. */
export function inForce({ file, section }: Statement, keyword: string, next?: string): readonly HaproxyLine[] {
  let lines = linesOf(section, keyword, next);
  for (const base of basesOf(section, file.view(bases))) lines = [...linesOf(base, keyword, next), ...lines];
  return lines;
}

/** Of the lines of one keyword: the first of each section, so that a section is judged once. */
export function firstOfEach(all: readonly Statement[]): readonly Statement[] {
  return all.filter(({ section }, index) => all[index - 1]?.section !== section);
}

/** Whether a line of the file has this text outside of a comment; asked once for each file. */
export function mention(pattern: RegExp): (part: Pick<Statement, 'file'>) => boolean {
  const look = (file: Statement['file']): boolean => pattern.test(file.view(withoutComments));
  return ({ file }) => file.view(look);
}

function withoutComments({ text }: Statement['file']): string {
  return text.replaceAll(/#.*/g, '');
}

/** A question shows a few sections; a deployer writes dozens, and means them. */
export function isShort({ file }: Statement): boolean {
  return file.document.sections.length < 8;
}

export function portOf(address: string | undefined): string {
  return /:(\d+)$/.exec(address ?? '')?.[1] ?? '';
}

function bases({ document }: Statement['file']): ReturnType<typeof inheritance> {
  return inheritance(document);
}
