// Reads the text that `crm configure show` prints: nodes, resources, groups, clones, constraints and properties.
//
// A statement goes on after a \ and on indented lines. Statements and words that it does not know are passed over.
// Never throws. Manual: crm(8)
import { flatMapped } from '../lib/flat-mapped.ts';
import { grouped } from '../lib/grouped.ts';
import { remembered } from '../lib/remembered.ts';
import type { Option, Parsed, Place } from './document.ts';
import { keptWords } from './kept-words.ts';
import { ruleOf, scoreOf, withTemplate } from './pacemaker-document.ts';
import type {
  PacemakerClone,
  PacemakerConstraint,
  PacemakerContainer,
  PacemakerDocument,
  PacemakerNode,
  PacemakerResource,
} from './pacemaker-document.ts';
import { Problems, eachLine } from './text-lines.ts';
import type { TextLine } from './text-lines.ts';

interface Word extends Place {
  readonly text: string;
}

interface Statement extends Place {
  readonly keyword: string;
  readonly words: Word[];
}

/** The pairs after `params`, `meta` or `op NAME`. */
interface Part extends Place {
  readonly keyword: string;
  name: string;
  readonly options: Option[];
}

interface Known {
  readonly parents: ReadonlyMap<string, Statement>;
  readonly agents: (written: string) => string;
}

const OF_DATES = /^(?:start|end|hours|monthdays|weekdays|yeardays|months|weeks|years|weekyears|moon)=/;
const PARTS = /^(?:params|meta|op|op_params|op_meta|attributes|utilization|operations|rule)$/;
const KEYWORDS =
  /^(?:node|primitive|rsc_template|group|clone|ms|master|location|order|coll?ocation|property|rsc_defaults|op_defaults)$/;
const CONTAINERS = /^(?:group|clone|ms|master)$/;
/** The command or the prompt of crmsh before a statement. */
const COMMAND = /^.{0,60}?\bcrm(?: configure |\([^)]{0,60}\)configure# ?)/;
const KINDS: ReadonlyMap<string, PacemakerConstraint['kind']> = new Map([
  ['location', 'location'],
  ['order', 'order'],
  ['colocation', 'colocation'],
  ['collocation', 'colocation'],
]);

/** One statement that is no primitive, as people quote it. */
export const CRM_STATEMENT =
  /(?:^[ \t]{0,16}|\bconfigure#? )(?:(?:location [\w.-]+ \S+(?: \$?role=\S+)?|(?:coll?ocation|order) [\w.-]+) (?:[+-]?(?:inf|INFINITY|\d+)|Mandatory|Optional|Serialize): |location [\w.-]+ [\w.-]+ (?:\\\s{1,40})?rule |(?:property|rsc_defaults) (?:[\w-]+: )?(?:\\\s{1,40})?[a-z]+[_-][a-z_-]+=|ms [\w.-]+ [\w.-]+ (?:\\\s{1,40})?meta )/m;

export function isCrmConfig(text: string): boolean {
  if (CRM_STATEMENT.test(text) && !/\(class=|\bpcs (?:-f \S+ )?resource create /.test(text)) return true;
  return /(?:^[ \t]*|\bconfigure#? )primitive[ \t]+[\w.-]+[ \t]+[\w@]|^property[ \t]+(?:\$id=|cib-bootstrap-options:)/m.test(
    text,
  );
}

export function parseCrmConfig(text: string, file: string): Parsed<PacemakerDocument> {
  const problems = new Problems();
  const all = statementsIn(eachLine(text, problems));
  const byKeyword = grouped(all, ({ keyword }) => keyword);
  const of = (keyword: string) => byKeyword.get(keyword) ?? [];
  const kept = keptWords();
  const known = { parents: parentsIn(all), agents: remembered((written: string) => kept(agentOf(written))) };
  const templates = new Map(
    of('rsc_template').map((each) => [`@${each.words[0]?.text ?? ''}`, resourceOf(each, known)]),
  );
  const containers = all.filter(({ keyword }) => CONTAINERS.test(keyword)).flatMap(containerOf);
  const defaults = of('rsc_defaults').flatMap(({ words }) => words.flatMap(optionOf));
  return {
    document: {
      file,
      line: 1,
      column: 1,
      nodes: of('node').flatMap(nodeOf),
      properties: of('property').flatMap(({ words }) => words.flatMap(optionOf)),
      resources: of('primitive').map((each) =>
        withTemplate(resourceOf(each, known), templates.get(each.words[1]?.text ?? '')),
      ),
      constraints: flatMapped(all, constraintOf),
      ...(containers.length === 0 ? {} : { containers }),
      ...(defaults.length === 0 ? {} : { defaults }),
    },
    problems: problems.sorted(),
  };
}

function statementsIn(lines: Iterable<TextLine>): readonly Statement[] {
  const statements: Statement[] = [];
  let goesOn = false;
  for (const line of lines) {
    const text = line.text.includes('crm')
      ? line.text.replace(COMMAND, (command) => ' '.repeat(command.length))
      : line.text;
    if (/^\s*(?:#|$)/.test(text)) continue;
    const words = wordsIn(text, line.number);
    const first = words[0];
    if (goesOn || (/^\s/.test(line.text) && !KEYWORDS.test(first?.text ?? '')))
      for (const word of words) statements.at(-1)?.words.push(word);
    else if (first !== undefined)
      statements.push({ keyword: first.text, words: words.slice(1), line: first.line, column: first.column });
    goesOn = line.text.trimEnd().endsWith('\\');
  }
  return statements;
}

function wordsIn(written: string, line: number): readonly Word[] {
  let end = 0;
  return (written.match(/(?:"[^"]*"|[^\s"\\]|\\(?=\S))+/g) ?? []).map((text) => {
    const start = written.indexOf(text, end);
    end = start + text.length;
    return { text, line, column: start + 1 };
  });
}

/** The group or clone around each resource or group. */
function parentsIn(all: readonly Statement[]): ReadonlyMap<string, Statement> {
  const containers = all.filter(({ keyword }) => CONTAINERS.test(keyword));
  return new Map(containers.flatMap((each) => namesIn(each.words.slice(1)).map(({ text }) => [text, each] as const)));
}

function containerOf({ words: [id, ...rest] }: Statement): readonly PacemakerContainer[] {
  return id === undefined ? [] : [{ id: id.text, resources: namesIn(rest).map(({ text }) => text), ...at(id) }];
}

/** The words before the first pair or part. */
function namesIn(words: readonly Word[]): readonly Word[] {
  const end = words.findIndex(({ text }) => PARTS.test(text) || text.includes('='));
  return end < 0 ? words : words.slice(0, end);
}

/** `node 1: a`, `node $id="1" a`, `node a:remote`. */
function nodeOf({ words }: Statement): readonly PacemakerNode[] {
  const name = words.find(({ text }) => !text.endsWith(':') && !text.includes('='));
  if (name === undefined) return [];
  return [{ name: name.text.replace(/:\w+$/, ''), attributes: optionsOf(partsIn(words), 'attributes'), ...at(name) }];
}

function resourceOf(statement: Statement, { parents, agents }: Known): PacemakerResource {
  const id = statement.words[0]?.text ?? '';
  const parts = partsIn(statement.words.slice(2));
  const parent = parents.get(id);
  const group = parent?.keyword === 'group' ? parent.words[0]?.text : undefined;
  const clone = group === undefined ? parent : parents.get(group);
  return {
    id,
    line: statement.line,
    column: statement.column,
    agent: agents(statement.words[1]?.text ?? ''),
    attributes: optionsOf(parts, 'params'),
    meta: optionsOf(parts, 'meta'),
    operations: parts
      .filter(({ keyword }) => keyword === 'op')
      .map(({ name, options, line, column }) => ({ name, options, line, column })),
    ...(group === undefined ? {} : { group, position: parent?.words.findIndex(({ text }) => text === id) ?? 0 }),
    ...(clone === undefined ? {} : { clone: cloneOf(clone) }),
  };
}

function cloneOf(clone: Statement): PacemakerClone {
  const plain = { id: clone.words[0]?.text ?? '', meta: optionsOf(partsIn(clone.words), 'meta'), ...at(clone) };
  return clone.keyword === 'clone' ? plain : { ...plain, hasRoles: true };
}

/** crmsh leaves out `ocf:heartbeat:`; `@name` is a template, which has the agent. */
function agentOf(written: string): string {
  if (written.startsWith('@')) return '';
  return written.includes(':') ? written.replace('::', ':') : `ocf:heartbeat:${written}`;
}

/** Pairs before any keyword are parameters. */
function partsIn(words: readonly Word[]): readonly Part[] {
  let part: Part = { line: 1, column: 1, keyword: 'params', name: '', options: [] };
  const parts = [part];
  for (const word of words) {
    // Behind the rule of a set of parameters stand the parameters, for the nodes that it chooses.
    if (part.keyword === 'params' && (word.text === 'rule' || (part.name === 'rule' && OF_DATES.test(word.text))))
      part.name = 'rule';
    else if (PARTS.test(word.text)) {
      part = { line: word.line, column: word.column, keyword: word.text, name: '', options: [] };
      parts.push(part);
    } else if (word.text.includes('=')) part.options.push(...optionOf(word));
    else part.name ||= word.text;
  }
  return parts;
}

function optionsOf(parts: readonly Part[], keyword: string): readonly Option[] {
  return flatMapped(parts, (part) => (part.keyword === keyword ? part.options : []));
}

function optionOf(word: Word): readonly Option[] {
  const key = /^(\w[\w.-]*)=/.exec(word.text)?.[1];
  if (key === undefined) return [];
  const value = word.text.slice(key.length + 1).replaceAll('"', '');
  return [
    {
      key,
      value,
      valueAt: { line: word.line, column: word.column + key.length + 1 },
      line: word.line,
      column: word.column,
    },
  ];
}

/** `colocation ID inf: a b:Master`, `order ID Mandatory: b:promote ( a c )`, `location ID a 100: node`. */
function constraintOf({ keyword, words }: Statement): readonly PacemakerConstraint[] {
  const id = words[0];
  const kind = KINDS.get(keyword);
  if (kind === undefined || id === undefined) return [];
  const rest = words.slice(1);
  const named = flatMapped(kind === 'location' ? rest.slice(0, 1) : rest, ({ text }) => {
    const { 1: name, 2: role = '' } = /^([\w.-]+)(?::(\w+))?$/.exec(text) ?? [];
    return name === undefined ? [] : [{ name, role }];
  });
  const promoted = named.filter(({ role }) => /^(?:master|promoted?)$/i.test(role)).map(({ name }) => name);
  const resources = named.map(({ name }) => name);
  const roles = promoted.length === 0 ? {} : { promoted };
  return [{ id: id.text, kind, resources, line: id.line, column: id.column, ...roles, ...preferenceIn(kind, rest) }];
}

function preferenceIn(kind: PacemakerConstraint['kind'], words: readonly Word[]): Partial<PacemakerConstraint> {
  const texts = words.map(({ text }) => text);
  if (kind === 'order') return mannerOf(texts.join(' '));
  if (texts.includes('rule')) return ruleOf(texts.slice(texts.indexOf('rule') + 1));
  const index = words.findIndex(({ text }) => text.endsWith(':'));
  const score = scoreOf(words[index]?.text.slice(0, -1));
  const node = kind === 'location' && index >= 0 ? words[index + 1]?.text : undefined;
  return node === undefined ? score : { node, ...score };
}

function mannerOf(order: string): Pick<PacemakerConstraint, 'isAdvisory' | 'inheritsPromote'> {
  return {
    ...(/^(?:0|Optional|advisory):/.test(order) ? { isAdvisory: true } : {}),
    ...(/^(?:\S+: )?[\w.-]+:promote [\w.-]+(?: \S+=\S+)?$/.test(order) ? { inheritsPromote: true } : {}),
  };
}

function at({ line, column }: Place): Place {
  return { line, column };
}
