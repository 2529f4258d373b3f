// What users write programs against, a line each: every command with its flags, every key and value of the spec, every
// key of a JSON document. test/unit/promises/VERSION holds what earlier versions offered, named by their commits.
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { buildApp } from '../../src/cli/app.ts';

export const PROMISES = join(import.meta.dirname, '..', 'unit', 'promises');

/** The most arguments whose count is looked at. */
const ARGUMENTS_AT_MOST = 3;

interface Flag {
  readonly kind: string;
  readonly values?: readonly string[];
}

interface Positional {
  readonly kind: 'array' | 'tuple';
  readonly minimum?: number;
  readonly maximum?: number;
  readonly parameters?: readonly { readonly optional?: boolean; readonly default?: unknown }[];
}

/** What stricli keeps of a command, and of a map of commands. */
interface Target {
  readonly getAllEntries?: () => readonly {
    readonly name: { readonly 'convert-camel-to-kebab': string };
    readonly target: Target;
  }[];
  readonly parameters?: {
    readonly flags?: Readonly<Record<string, Flag>>;
    readonly aliases?: Readonly<Record<string, string>>;
    readonly positional?: Positional;
  };
}

/** `apply --out VALUE`, `init --preset ceph`, `init -o`, `apply with 1 arguments`. */
export function commandSurface(): readonly string[] {
  const app = buildApp({ color: false, version: () => Promise.resolve('') });
  return linesOf(app.root, []).toSorted();
}

function linesOf(target: Target, path: readonly string[]): readonly string[] {
  if (target.getAllEntries === undefined) return commandLines(target, path.join(' '));
  return target
    .getAllEntries()
    .flatMap((entry) => linesOf(entry.target, [...path, entry.name['convert-camel-to-kebab']]));
}

function commandLines({ parameters = {} }: Target, command: string): readonly string[] {
  const { flags = {}, aliases = {}, positional } = parameters;
  const counts = Array.from({ length: ARGUMENTS_AT_MOST + 1 }, (_, count) => count);
  return [
    ...Object.entries(flags).flatMap(([name, flag]) => flagLines(`${command} --${kebab(name)}`, flag)),
    ...Object.keys(aliases).map((letter) => `${command} -${letter}`),
    ...counts.filter((count) => takes(positional, count)).map((count) => `${command} with ${count} arguments`),
  ];
}

function flagLines(written: string, { kind, values = [] }: Flag): readonly string[] {
  if (kind === 'boolean') return [written];
  return kind === 'enum' ? values.map((value) => `${written} ${value}`) : [`${written} VALUE`];
}

function takes(positional: Positional | undefined, count: number): boolean {
  if (positional === undefined) return count === 0;
  if (positional.kind === 'array')
    return count >= (positional.minimum ?? 0) && count <= (positional.maximum ?? Number.POSITIVE_INFINITY);
  const parameters = positional.parameters ?? [];
  const needed = parameters.filter((each) => each.optional !== true && each.default === undefined);
  return count >= needed.length && count <= parameters.length;
}

function kebab(name: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** `networks.*.cidr`, `networks.*.zone = edge`, `hosts.*.roles[]`: the keys and values of a JSON Schema. */
export function schemaSurface(schema: unknown, path = ''): readonly string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const node = schema as Readonly<Record<string, unknown>>;
  const list = (key: string): readonly unknown[] => (Array.isArray(node[key]) ? (node[key] as unknown[]) : []);
  const properties = Object.entries((node['properties'] ?? {}) as Readonly<Record<string, unknown>>);
  return [
    ...new Set([
      ...(path === '' ? [] : [path]),
      ...list('enum').map((value) => `${path} = ${String(value)}`),
      ...('const' in node ? [`${path} = ${String(node['const'])}`] : []),
      ...properties.flatMap(([key, each]) => schemaSurface(each, path === '' ? key : `${path}.${key}`)),
      ...schemaSurface(node['additionalProperties'], `${path}.*`),
      ...schemaSurface(node['items'], `${path}[]`),
      ...['anyOf', 'oneOf', 'allOf'].flatMap(list).flatMap((each) => schemaSurface(each, path)),
    ]),
  ];
}

/** What is printed by name: hosts, services, tables. The names are data, not keys that anybody was promised. */
const MAPS = new Set([
  'addresses',
  'after',
  'availability',
  'before',
  'capabilities',
  'domains',
  'errors',
  'measured',
  'noise',
  'stable',
  'twinProfile',
  'versions',
]);

/** `status: checks[].component`, `apply plan-ready: changes`: the keys that a command printed with --json. */
export function jsonSurface(command: string, printed: string): readonly string[] {
  const lines = printed.trimEnd().split('\n');
  const isStream = lines.length > 1 && lines.every((line) => line.startsWith('{"event":'));
  const surface = isStream
    ? lines.flatMap((line) => {
        const event = JSON.parse(line) as { readonly event: string };
        return keysOf(event).map((key) => `${command} ${event.event}: ${key}`);
      })
    : keysOf(JSON.parse(printed)).map((key) => `${command}: ${key}`);
  return [...new Set(surface)].toSorted();
}

function keysOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((each) => keysOf(each, `${path}[]`)))];
  if (typeof value !== 'object' || value === null) return [];
  const isMap = MAPS.has(path.replace(/^.*\./, ''));
  return Object.entries(value).flatMap(([key, each]) => {
    const at = `${path}${path === '' ? '' : '.'}${isMap ? '*' : key}`;
    return [at, ...keysOf(each, at)];
  });
}

/** `part`: only those whose folder has it. */
export function promisingVersions(part = ''): readonly string[] {
  return readdirSync(PROMISES).filter((name) => /^[0-9a-f]{7,8}$/.test(name) && existsSync(join(PROMISES, name, part)));
}

/** Of one version; `surface` is `commands`, `spec` or `json`. */
export function promised(version: string, surface: string): readonly string[] {
  return readFileSync(join(PROMISES, version, `${surface}.txt`), 'utf8')
    .trimEnd()
    .split('\n');
}

/** Keys that an earlier version printed for this command and this one does not. Where a list is empty, its keys are not missed. */
export function missingKeys(command: string, printed: string): readonly string[] {
  const today = jsonSurface(command, printed);
  const there = new Set(today);
  const isFilled = (parent: string): boolean => today.some((line) => line.startsWith(parent));
  return promisingVersions()
    .flatMap((version) => promised(version, 'json'))
    .filter((line) => line.startsWith(`${command}: `) || line.startsWith(`${command} `))
    .filter((line) => !there.has(line) && isFilled(line.replace(/[^.:]+$/, '')));
}
