// Reads inventories of Ansible, as INI and as YAML: hosts with the variables that count for each, and groups with the
// hosts of their children.
//
// Ranges (`node[01:12]`, `db-[a:c]`) are written out. A variable of a host wins over one of its group, that over one of
// a group above, and `all` is last. Values stay text. What is no host, group or variable is reported.
// Manual: https://docs.ansible.com/ansible/latest/inventory_guide/intro_inventory.html
import { LineCounter, isMap, isScalar, parseDocument } from 'yaml';
import type { Variable } from './ansible-variables-read.ts';
import type { Parsed, Place } from './document.ts';
import { Problems, textLines, trimmedPart } from './text-lines.ts';
import type { TextLine } from './text-lines.ts';

type Variables = Readonly<Record<string, string>>;

export interface InventoryHost {
  readonly name: string;
  readonly variables: Variables;
}

export interface Inventory {
  readonly file: string;
  readonly hosts: readonly InventoryHost[];
  /** Names of hosts by group, also those of the groups below it. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  /** Every variable as it is written in the file. */
  readonly definitions: readonly Variable[];
  /** The first pattern that exceeds MOST_HOSTS. Its hosts and all later ones are missing. */
  readonly overflow: Place | undefined;
}

/** A file of host_vars/ or group_vars/. */
export interface VariablesFile {
  readonly scope: 'host' | 'group';
  readonly name: string;
  readonly variables: readonly Variable[];
}

export const MOST_HOSTS = 5000;

interface Group {
  readonly hosts: Set<string>;
  readonly children: Set<string>;
  readonly variables: Record<string, string>;
}

/** What stands in the file, before groups are followed. */
class Entries {
  readonly hosts = new Map<string, Record<string, string>>();
  readonly groups = new Map<string, Group>();
  readonly definitions: (Omit<Variable, 'at'> & Place)[] = [];
  readonly problems = new Problems();
  overflow: Place | undefined;

  group(name: string): Group {
    const known = this.groups.get(name) ?? { hosts: new Set(), children: new Set(), variables: {} };
    this.groups.set(name, known);
    return known;
  }

  addHosts(pattern: string, place: Place, to: { readonly group: string; readonly variables: Variables }): void {
    if (this.overflow !== undefined) return;
    const bare = withoutPort(pattern);
    if (bare !== pattern)
      this.definitions.push({ key: 'ansible_port', value: pattern.slice(bare.length + 1), ...place });
    const names = expanded(bare);
    if (names === undefined || this.hosts.size + names.filter((name) => !this.hosts.has(name)).length > MOST_HOSTS) {
      this.overflow = place;
      return;
    }
    if (names.length === 0) this.problems.add(place, 'the range has no hosts: write its lower bound first');
    for (const name of names) {
      this.hosts.set(name, { ...this.hosts.get(name), ...to.variables });
      this.group(to.group).hosts.add(name);
    }
  }
}

export function parseInventory(text: string, file: string, beside: readonly VariablesFile[] = []): Parsed<Inventory> {
  const entries = new Entries();
  const { problems } = entries;
  if (isYaml(text)) readYaml(entries, text, problems);
  else readIni(entries, text, problems);
  for (const { scope, name, variables } of beside) {
    const target = scope === 'host' ? entries.hosts.get(name) : entries.group(name).variables;
    Object.assign(target ?? {}, Object.fromEntries(variables.map(({ key, value }) => [key, value ?? ''])));
  }
  const groups = Object.fromEntries([...entries.groups.keys()].map((name) => [name, membersOf(entries, name)]));
  const hosts = [...entries.hosts].map(([name, own]) => ({
    name,
    variables: { ...inherited(entries, groups, name), ...own },
  }));
  const definitions = entries.definitions.map(({ key, value, ...place }) => ({ key, value, at: { file, ...place } }));
  return { document: { file, hosts, groups, definitions, overflow: entries.overflow }, problems: problems.sorted() };
}

/** The first line that says something: a section or a host, or a key of YAML. */
function isYaml(text: string): boolean {
  const first = text.split('\n').find((line) => /^[^#;\s]/.test(line)) ?? '';
  return /^(?:---|["']?[\w.-]+["']?:\s*(?:#.*)?\r?$)/.test(first);
}

function readIni(entries: Entries, text: string, problems: Problems): void {
  let section = { group: 'ungrouped', kind: 'hosts' };
  for (const line of textLines(text, problems)) {
    const part = trimmedPart(line.text);
    if (part.text === '' || /^[#;]/.test(part.text)) continue;
    const header = /^\[([^\]:]+)(?::(children|vars))?\]\s*(?:#.*)?$/.exec(part.text);
    if (header !== null) {
      section = { group: header[1] ?? '', kind: header[2] ?? 'hosts' };
      entries.group(section.group);
    } else if (part.text.startsWith('[')) {
      problems.add({ line: line.number, column: part.start + 1 }, 'expected [group], [group:children] or [group:vars]');
    } else readEntry(entries, section, { line, text: part.text, problems });
  }
}

interface Entry {
  readonly line: TextLine;
  readonly text: string;
  readonly problems: Problems;
}

function readEntry(entries: Entries, section: { readonly group: string; readonly kind: string }, entry: Entry): void {
  const group = entries.group(section.group);
  const place = { line: entry.line.number, column: 1 };
  if (section.kind === 'vars') {
    const [, key, value] = /^([^\s=]+)\s*=\s*(.*)$/.exec(entry.text) ?? [];
    if (key === undefined) entry.problems.add(place, 'expected `name = value`');
    else {
      group.variables[key] = unquoted(wordsOf(value ?? '').join(' '));
      entries.definitions.push({ key, value: group.variables[key], ...place });
    }
    return;
  }
  const [first = '', ...rest] = wordsOf(entry.text);
  if (section.kind === 'children') {
    group.children.add(first);
    return;
  }
  const variables = Object.fromEntries(
    rest.flatMap((word) => {
      const at = word.indexOf('=');
      if (at < 1) entry.problems.add(place, 'expected `name=value` after the host');
      return at < 1 ? [] : [[word.slice(0, at), unquoted(word.slice(at + 1))] as const];
    }),
  );
  for (const [key, value] of Object.entries(variables)) entries.definitions.push({ key, value, ...place });
  entries.addHosts(first, place, { group: section.group, variables });
}

/** Words of a host's line up to a comment; quotes keep spaces together. */
function wordsOf(text: string): readonly string[] {
  const words = text.match(/(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'])+/g) ?? [];
  const comment = words.findIndex((word) => word.startsWith('#'));
  return comment < 0 ? words : words.slice(0, comment);
}

function unquoted(value: string): string {
  return /^(["'])[^]*\1$/.test(value) && value.length > 1 ? value.slice(1, -1) : value;
}

/** `node1:2222`; not an IPv6 address, nor the colon of a range. */
function withoutPort(host: string): string {
  return host.replace(/^([^:[\]]+|\[[\da-f:]+\]|[^\s]*\]):(\d+)$/i, '$1');
}

/** Each range in turn: `r[1:2]n[01:03]` are six hosts. Undefined: more than MOST_HOSTS. */
function expanded(pattern: string): readonly string[] | undefined {
  let names = [''];
  for (const part of pattern.split(/(\[\w*:\w+(?::\d+)?\])/)) {
    const [, from = '', to, step = '1'] = /^\[(\w*):(\w+)(?::(\d+))?\]$/.exec(part) ?? [];
    const steps = to === undefined ? [part] : stepsOf(from === '' ? '0' : from, to, Number(step));
    if (names.length * steps.length > MOST_HOSTS) return undefined;
    names = names.flatMap((name) => steps.map((each) => `${name}${each}`));
  }
  return names;
}

function stepsOf(from: string, to: string, step: number): readonly string[] {
  const numbers = /^\d+$/.test(from) && /^\d+$/.test(to);
  const [first, last] = numbers ? [Number(from), Number(to)] : [from.charCodeAt(0), to.charCodeAt(0)];
  const count = Math.min(MOST_HOSTS + 1, Math.floor((last - first) / Math.max(1, step)) + 1);
  return Array.from({ length: Math.max(0, count) }, (_, index) => {
    const value = first + index * Math.max(1, step);
    return numbers ? String(value).padStart(from.length, '0') : String.fromCharCode(value);
  });
}

function readYaml(entries: Entries, text: string, problems: Problems): void {
  const lines = new LineCounter();
  // What Ansible reads with a warning only: the last of two keys counts.
  const document = parseDocument(text, { lineCounter: lines, uniqueKeys: false, merge: true, logLevel: 'error' });
  for (const { pos, code } of document.errors) {
    const { line, col } = lines.linePos(pos[0]);
    // The parser's message may quote a password.
    problems.add({ line, column: col }, `invalid YAML: ${code.toLowerCase().replaceAll('_', ' ')}`);
  }
  let tree: unknown;
  try {
    if (document.errors.length === 0) tree = document.toJS({ maxAliasCount: 1000 });
  } catch {
    problems.add({ line: 1, column: 1 }, 'invalid YAML: an alias has no anchor, or expands too far');
  }
  const placeOf = (path: readonly string[]): Place => {
    const { line, col } = lines.linePos(offsetOf(document.contents, path) ?? 0);
    return { line, column: col };
  };
  for (const [name, group] of entriesIn(tree)) readGroup({ entries, placeOf, path: [name] }, name, group);
}

/** Of the last key of the path that is written there, and not behind an alias. */
function offsetOf(node: unknown, [name, ...rest]: readonly string[]): number | undefined {
  const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && key.source === name) : undefined;
  return pair !== undefined && isScalar(pair.key) ? (offsetOf(pair.value, rest) ?? pair.key.range?.[0]) : undefined;
}

interface YamlReading {
  readonly entries: Entries;
  readonly placeOf: (path: readonly string[]) => Place;
  readonly path: readonly string[];
}

/** Two keys for each group. */
const DEEPEST = 61;

function readGroup(reading: YamlReading, name: string, content: unknown): void {
  const { entries, placeOf } = reading;
  const group = entries.group(name);
  if (reading.path.length > DEEPEST) {
    entries.problems.add({ line: 1, column: 1 }, 'groups are nested too deep');
    return;
  }
  for (const [key, part] of entriesIn(content)) {
    const path = [...reading.path, key];
    if (key === 'vars') Object.assign(group.variables, readVariables({ ...reading, path }, part));
    else if (key === 'hosts') {
      for (const [pattern, own] of entriesIn(part)) {
        const variables = readVariables({ ...reading, path: [...path, pattern] }, own);
        entries.addHosts(pattern, placeOf([...path, pattern]), { group: name, variables });
      }
    } else if (key === 'children') {
      for (const [child, below] of entriesIn(part)) {
        group.children.add(child);
        readGroup({ ...reading, path: [...path, child] }, child, below);
      }
    } else entries.problems.add(placeOf(path), 'expected hosts, children or vars');
    if (typeof part !== 'object' || Array.isArray(part)) entries.problems.add(placeOf(path), 'expected a mapping');
  }
}

function readVariables({ entries, placeOf, path }: YamlReading, content: unknown): Variables {
  const texts = textsOf(content);
  for (const [key] of entriesIn(content))
    entries.definitions.push({ key, value: texts[key], ...placeOf([...path, key]) });
  return texts;
}

function entriesIn(value: unknown): readonly (readonly [string, unknown])[] {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
}

/** Lists and mappings are not asked for by anybody here. */
function textsOf(value: unknown): Variables {
  return Object.fromEntries(
    entriesIn(value).flatMap(([key, text]) =>
      ['string', 'number', 'boolean'].includes(typeof text) ? [[key, String(text)]] : [],
    ),
  );
}

/** In the order of the file; groups may be each other's children. */
function membersOf(entries: Entries, name: string, above: readonly string[] = []): readonly string[] {
  const group = entries.groups.get(name);
  if (group === undefined || above.includes(name)) return [];
  if (name === 'all') return [...entries.hosts.keys()];
  const below = [...group.children].flatMap((child) => membersOf(entries, child, [...above, name]));
  return [...new Set([...group.hosts, ...below])];
}

/** Of its groups, those with more groups below them first, so that the nearer ones win. */
function inherited(entries: Entries, groups: Inventory['groups'], host: string): Variables {
  const of = [...entries.groups]
    .filter(([, { variables }]) => Object.keys(variables).length > 0)
    .filter(([name]) => groups[name]?.includes(host) === true);
  const rank = (name: string): number => (name === 'all' ? -1 : depthOf(entries, name));
  return Object.assign({}, ...of.toSorted(([a], [b]) => rank(a) - rank(b)).map(([, { variables }]) => variables));
}

/** How many groups stand above a group, at most. */
function depthOf(entries: Entries, name: string, below: readonly string[] = []): number {
  if (below.includes(name)) return 0;
  const parents = [...entries.groups].filter(([, { children }]) => children.has(name)).map(([parent]) => parent);
  return parents.length === 0
    ? 0
    : 1 + Math.max(...parents.map((parent) => depthOf(entries, parent, [...below, name])));
}
