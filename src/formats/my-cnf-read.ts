// Reads MariaDB option files (my.cnf) as the server does, without following includes.
//
// Groups, options with = or bare, quotes and escapes (\n \t \r \b \s \" \' \\), comments: # and ; at the start of a
// line, # also after a value. `!include` and `!includedir` are listed with their places. Later options win; - and _
// in names are equal, so look options up with lastOption(). The server stops at a bad line; this goes on.
// Options of the server in a text without any group begin [mysqld], so that their values are judged. That is a problem
// in a file that ends in .cnf; under another name the head was cut off, and other groups may follow.
// Manual: https://mariadb.com/kb/en/configuring-mariadb-with-option-files/
import type { Option, Parsed, Place, SectionedDocument } from './document.ts';
import { Problems, eachLine, placeIn, trimmedPart } from './text-lines.ts';
import type { Part, TextLine } from './text-lines.ts';

export interface MyCnfInclude extends Place {
  readonly kind: 'include' | 'includedir';
  readonly path: string;
}

export interface MyCnfDocument extends SectionedDocument {
  readonly includes: readonly MyCnfInclude[];
}

interface State {
  readonly problems: Problems;
  readonly sections: (Place & { readonly name: string; readonly options: Option[] })[];
  readonly includes: MyCnfInclude[];
  /** Lines of the server that were cut out of a file. */
  readonly excerpt: boolean;
  /** It has the name of a file that the server would read. */
  readonly named: boolean;
}

/** A line that only the database server has, with nothing but options and comments above it. InfluxDB has a port. */
export const SERVER_OPTION =
  /^(?!#!)(?:[ \t]{0,20}(?:[#;!][^\n]{0,300}|[\w.-]{1,80}(?:[ \t]{0,40}=[^\n]{0,600}|[ \t\r]{0,20})|\r)?\n){0,200}?[ \t]{0,20}(?:(?:(?:wsrep|innodb|query[_-]cache|binlog|replicate)[_-][\w-]+|bind[_-]address(?! = "[\d.]*:)|datadir|(?:character[_-]set|collation)[_-]server|max_allowed_packet|max_connect_errors|(?:wait|interactive)_timeout|sql[_-]mode|server-id|(?:slow_query|general)_log(?:_file)?|lower_case_table_names|default[_-]storage[_-]engine|(?:key|sort|join)_buffer_size|log[_-]bin)[ \t]*=|skip[_-](?:networking|name[_-]resolve|grant[_-]tables|external[_-]locking|innodb)\b)/;

const LONGEST_LINE = 4094;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  s: ' ',
  '"': '"',
  "'": "'",
  '\\': '\\',
};

export function parseMyCnf(text: string, file: string): Parsed<MyCnfDocument> {
  const problems = new Problems();
  const named = file.endsWith('.cnf');
  const excerpt = !(named && /^[ \t\uFEFF]*\[/m.test(text)) && SERVER_OPTION.test(text);
  const state: State = { problems, sections: [], includes: [], excerpt, named };
  for (const line of eachLine(text, problems)) readLine(state, line);
  return { document: { file, sections: state.sections, includes: state.includes }, problems: problems.sorted() };
}

function readLine(state: State, line: TextLine): void {
  const { text, start } = trimmedPart(line.text);
  if (text === '' || text.startsWith('#') || text.startsWith(';')) return;
  if (line.text.length > LONGEST_LINE) {
    state.problems.add(placeIn(line, LONGEST_LINE), `the server cuts lines after ${LONGEST_LINE} characters`);
  }
  if (text.startsWith('!')) readInclude(state, line, start);
  else if (text.startsWith('[')) beginGroup(state, line, { text, start });
  else readOption(state, line, start);
}

function readInclude({ includes, problems }: State, line: TextLine, start: number): void {
  const directive = trimmedPart(line.text, { from: start + 1 });
  const match = /^(includedir|include)\s/.exec(directive.text);
  const path = trimmedPart(line.text, { from: directive.start + (match?.[1]?.length ?? 0) }).text;
  if (match === null || path === '') {
    problems.add(placeIn(line, start), 'expected `!include FILE` or `!includedir DIRECTORY`');
    return;
  }
  includes.push({ kind: match[1] === 'include' ? 'include' : 'includedir', path, ...placeIn(line, start) });
}

function beginGroup({ sections, problems }: State, line: TextLine, { text, start }: Part): void {
  const close = text.indexOf(']');
  if (close < 0) problems.add(placeIn(line, start), 'a group must end with ]');
  const name = text.slice(1, close < 0 ? undefined : close).trimEnd();
  sections.push({ name, options: [], ...placeIn(line, start) });
}

function readOption({ sections, problems, excerpt, named }: State, line: TextLine, start: number): void {
  const end = commentStart(line.text, start);
  const equals = line.text.indexOf('=', start);
  const hasValue = equals >= 0 && equals < end;
  const key = trimmedPart(line.text, { from: start, to: hasValue ? equals : end });
  const place = placeIn(line, key.start);
  if (excerpt && sections.length === 0) {
    if (named) problems.add(place, 'an option before the first [group]');
    sections.push({ name: 'mysqld', options: [], ...place });
  }
  const section = sections.at(-1);
  if (section === undefined) {
    problems.add(place, 'an option before the first [group]');
  } else if (key.text === '') {
    problems.add(place, 'a value without a name');
  } else if (!hasValue) {
    section.options.push({ key: key.text, value: '', valueAt: placeIn(line, end), bare: true, ...place });
  } else {
    const value = trimmedPart(line.text, { from: equals + 1, to: end });
    const valueAt = placeIn(line, value.text === '' ? equals + 1 : value.start);
    section.options.push({ key: key.text, value: unescaped(unquoted(value.text)), valueAt, ...place });
  }
}

/** Where a comment after a value starts. Quotes anywhere in the line hide a #, also unbalanced ones. */
function commentStart(text: string, from: number): number {
  let quote = '';
  let escaped = false;
  for (let index = from; index < text.length; index++) {
    const character = text[index] ?? '';
    if ((character === '"' || character === "'") && !escaped) {
      if (quote === '') quote = character;
      else if (quote === character) quote = '';
    }
    if (quote === '' && character === '#') return index;
    escaped = quote !== '' && character === '\\' && !escaped;
  }
  return text.length;
}

function unquoted(text: string): string {
  const quote = text[0];
  return (quote === '"' || quote === "'") && text.length > 1 && text.endsWith(quote) ? text.slice(1, -1) : text;
}

function unescaped(text: string): string {
  return text.replaceAll(/\\(.)/gs, (whole, character: string) => {
    return Object.hasOwn(ESCAPES, character) ? (ESCAPES[character] ?? whole) : whole;
  });
}
