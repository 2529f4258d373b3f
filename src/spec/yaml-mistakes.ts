// What people did where a parser only says what it met: a colon without its space, a brace that nobody closed, a variable
// of a template. Pure; each answer has its place in the text and what to type instead.
// YAML 1.2: https://yaml.org/spec/1.2.2/
import { Lexer } from 'yaml';
import type { YAMLError } from 'yaml';
import { plural } from '../lib/text.ts';
import { wrongColumn } from './yaml-columns.ts';
import type { Place } from './yaml-columns.ts';
import { lineEnd, lineStart, MARKS, tokensOf } from './yaml-tokens.ts';

export interface Mistake {
  readonly offset: number;
  readonly message: string;
  readonly remediation: string;
}

/** Undefined: the parser's own words say it. */
export function mistakeBehind(text: string, error: YAMLError): Mistake | undefined {
  const [start] = error.pos;
  for (const look of KNOWN) {
    const mistake = look({ text, start, error });
    if (mistake !== undefined) return mistake;
  }
  return undefined;
}

/** The first that knows it tells it. */
const KNOWN: readonly ((place: Place) => Mistake | undefined)[] = [
  fence,
  conflict,
  wideMark,
  variable,
  tabs,
  colon,
  openQuote,
  unclosed,
  unopened,
  strayComma,
  noColon,
  wrongColumn,
  secondDocument,
  reserved,
  twoKeys,
  keyInValue,
];

function fence({ text, start }: Place): Mistake | undefined {
  const offset = lineStart(text, start);
  if (!text.startsWith('```', offset)) return undefined;
  return {
    offset,
    message: 'This line of ``` belongs to the page that the spec was copied from.',
    remediation: 'Remove it, and the one after the spec.',
  };
}

function conflict({ text }: Place): Mistake | undefined {
  const offset = text.search(/^(?:<{7}|>{7}) |^={7}\r?$/m);
  if (offset < 0) return undefined;
  return {
    offset,
    message: 'A merge conflict was left in the file.',
    remediation: 'Keep one version, and remove the lines with <<<<<<<, ======= and >>>>>>>.',
  };
}

/** What a keyboard types while it is switched to Chinese or Japanese. */
function wideMark({ text, start }: Place): Mistake | undefined {
  const from = lineStart(text, start);
  const found = /^([^#"']*?[\w\]}] ?)([\uFF0C\uFF1A])/.exec(text.slice(from, lineEnd(text, from)));
  if (found === null) return undefined;
  const [, before = '', mark = ''] = found;
  return {
    offset: from + before.length,
    message: `${mark} is a full-width character, which YAML takes for text.`,
    remediation: `Type "${mark.normalize('NFKC')} ".`,
  };
}

function variable({ text, start }: Place): Mistake | undefined {
  const offset = text.lastIndexOf('$', start);
  const found = offset < start - 1 ? null : /^\$\{[^}\n]*\}/.exec(text.slice(offset));
  if (found === null) return undefined;
  return {
    offset,
    message: `${found[0]} is not filled in: a spec has no variables.`,
    remediation: 'Write the value, or fill the file in first, for example with envsubst.',
  };
}

function tabs({ text, start, error }: Place): Mistake | undefined {
  if (error.code !== 'TAB_AS_INDENT') return undefined;
  const more = [...text.slice(lineEnd(text, start)).matchAll(/^ *\t+ *[^\s#]/gm)].length;
  return {
    offset: start,
    message: `This line begins with a tab${more === 0 ? '' : `, and so ${more === 1 ? 'does' : 'do'} ${plural(more, 'other line')}`}: YAML takes spaces only.`,
    remediation: `Indent with spaces.${more === 0 ? '' : ' For all lines at once: expand --initial --tabs=2 OLD >NEW'}`,
  };
}

/** `cluster:campus`. Not the one of http:// */
const WITHOUT_SPACE = /^\s*(?:- )?([\w.-]+):(?=[^\s/])/;

function colon({ text, start }: Place): Mistake | undefined {
  const from = lineStart(text, start);
  const key = WITHOUT_SPACE.exec(text.slice(from, lineEnd(text, from)));
  if (key === null) return undefined;
  return { offset: from + key[0].length - 1, ...missingSpace(key[1] ?? '') };
}

export function missingSpace(key: string): Pick<Mistake, 'message' | 'remediation'> {
  return {
    message: `There is no space after the colon of ${key}.`,
    remediation: `Write a space after it: "${key}: ".`,
  };
}

/** A quote that nobody closes takes all that follows. */
function openQuote({ text, error }: Place): Mistake | undefined {
  if (error.code !== 'MISSING_CHAR' || !error.message.includes('quote')) return undefined;
  let [offset, last] = [0, 0];
  for (const source of new Lexer().lex(text)) {
    if (MARKS.includes(source)) continue;
    if (/^["']/.test(source)) last = offset;
    offset += source.length;
  }
  const quote = text.charAt(last);
  return {
    offset: last,
    message: `The ${quote} that opens here is not closed.`,
    remediation: `Write ${quote} where the text ends.`,
  };
}

function unopened({ text, start, error }: Place): Mistake | undefined {
  const bracket = text.charAt(start);
  if (error.code !== 'UNEXPECTED_TOKEN' || (bracket !== '}' && bracket !== ']')) return undefined;
  return { offset: start, message: `This ${bracket} closes nothing.`, remediation: 'Remove it.' };
}

function strayComma({ text, start, error }: Place): Mistake | undefined {
  if (error.code !== 'UNEXPECTED_TOKEN' || text.charAt(start) !== ',') return undefined;
  return {
    offset: start,
    message: 'This comma separates nothing.',
    remediation: 'Remove it: commas stand between the entries in { } and [ ].',
  };
}

export const CLOSES: Readonly<Record<string, string>> = { '{': '}', '[': ']' };

function unclosed({ text, start, error }: Place): Mistake | undefined {
  return error.code === 'BAD_INDENT' || error.code === 'MISSING_CHAR' ? openBracket(text, start) : undefined;
}

/** The innermost one that is open at `start`. */
export function openBracket(text: string, start: number): Mistake | undefined {
  const open: { readonly offset: number; readonly bracket: string }[] = [];
  for (const { offset, source } of tokensOf(text)) {
    if (offset >= start) break;
    if (Object.hasOwn(CLOSES, source)) open.push({ offset, bracket: source });
    else if (source === '}' || source === ']') open.pop();
  }
  const last = open.at(-1);
  if (last === undefined) return undefined;
  const { offset, bracket } = last;
  return {
    offset,
    message: `The ${bracket} that opens here is not closed.`,
    remediation: `Write its ${CLOSES[bracket] ?? ''} where it ends.`,
  };
}

/** `hosts` alone, `interface eno2`, `cluster = campus`. */
function noColon({ text, start, error }: Place): Mistake | undefined {
  if (error.code !== 'MULTILINE_IMPLICIT_KEY' && error.code !== 'MISSING_CHAR') return undefined;
  const from = lineStart(text, start);
  const line = text.slice(from, lineEnd(text, from));
  const found = /:(?:\s|$)/.test(line) ? null : /^\s*(?:- +)?([\w.-]+)(?:\s*=\s*|\s+|$)(.*)$/.exec(line);
  if (found === null) return undefined;
  return { offset: from + line.search(/\S/), ...missingColon(found[1] ?? '', (found[2] ?? '').replace(/\s*#.*/, '')) };
}

export function missingColon(key: string, value: string): Pick<Mistake, 'message' | 'remediation'> {
  return {
    message: `There is no colon after ${key}.`,
    remediation: `Write "${value.trim() === '' ? `${key}:` : `${key}: ${withoutLogin(value.trim())}`}".`,
  };
}

function secondDocument({ start, error }: Place): Mistake | undefined {
  if (error.code !== 'MULTIPLE_DOCS') return undefined;
  return {
    offset: start,
    message: 'A second document begins here, and a spec is one.',
    remediation: 'Keep one cluster in this file: remove the line --- and what belongs to another.',
  };
}

function reserved({ text, start, error }: Place): Mistake | undefined {
  if (error.code !== 'BAD_SCALAR_START') return undefined;
  return {
    offset: start,
    message: `A text cannot begin with ${text.charAt(start)} here.`,
    remediation: 'Put it in quotes.',
  };
}

function twoKeys({ start, error }: Place): Mistake | undefined {
  if (error.code !== 'BLOCK_AS_IMPLICIT_KEY') return undefined;
  return {
    offset: start,
    message: 'A key has both a value and keys below it, or two keys are on one line.',
    remediation: 'Put each key on a line of its own; a text with a colon in it needs quotes.',
  };
}

function keyInValue({ start, error }: Place): Mistake | undefined {
  if (error.code !== 'BLOCK_IN_FLOW') return undefined;
  return {
    offset: start,
    message: 'Another key follows within this value.',
    remediation: 'Write a comma between two entries, and { } around the keys that belong to another.',
  };
}

/** For quoting: a mistyped address may hold a password, even one with a slash or an @. */
export function withoutLogin(text: string): string {
  return text.replaceAll(/:\S*/g, (rest) => rest.replace(/^:.*@/, ':***@'));
}
