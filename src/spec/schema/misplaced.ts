// Keys that stand in the wrong place of a spec: beside the one that they belong below, a level too deep, or in another
// section. Pure; says where they belong.
import type { z } from 'zod';
import { nearest } from '../../lib/nearest.ts';
import { listed } from '../../lib/text.ts';
import { pathText } from '../positions.ts';
import type { SpecPath } from '../positions.ts';
import { unsupportedAdvice } from './unsupported.ts';
import { describePath, insideOf, requiredAt } from './walk.ts';

export interface Misplaced {
  /** The mapping that they stand in. */
  readonly path: SpecPath;
  readonly keys: readonly string[];
  readonly message: string;
  readonly remediation: string;
  /** What lacks them now, and is not to blame. */
  readonly empty?: SpecPath;
}

interface Unknown {
  readonly schema: z.core.$ZodType;
  /** As it was read, with nothing left out. */
  readonly tree: unknown;
  readonly path: SpecPath;
  readonly keys: readonly string[];
}

/** Keys that only their column puts there. */
export function wronglyIndented(unknown: Unknown): Misplaced | undefined {
  const here = valueAt(unknown.tree, unknown.path);
  return isMapping(here) ? (besideParent(unknown, here) ?? belowNeighbour(unknown, here)) : undefined;
}

type Mapping = Readonly<Record<string, unknown>>;

/** `addresses:` with nothing below it, and `management: ...` in the same column. */
function besideParent({ schema, path, keys }: Unknown, here: Mapping): Misplaced | undefined {
  const order = Object.keys(here);
  const [first] = keys;
  const above = order[order.indexOf(first ?? '') - 1];
  if (first === undefined || above === undefined || here[above] !== null) return undefined;
  const below = describePath(schema, [...path, above]);
  const belongs = (key: string): boolean =>
    below.names ? nearest(key, describePath(schema, path).keys) === undefined : below.keys.includes(key);
  const moved = keys.filter(belongs);
  if (!belongs(first)) return undefined;
  return {
    path,
    keys: moved,
    message: `${listed(moved)} ${moved.length === 1 ? 'stands' : 'stand'} beside ${above}, and not below it.`,
    remediation: `Begin ${listed(moved)}, and all that is below, 2 spaces further right than ${above}.`,
    empty: [...path, above],
  };
}

/** A host that stands within the one before it. What would be incomplete beside it is only an unknown key. */
function belowNeighbour({ schema, path, keys }: Unknown, here: Mapping): Misplaced | undefined {
  const neighbour = path.at(-1);
  const { keys: known } = describePath(schema, path);
  const required = requiredAt(schema, path);
  const moved = keys.filter((key) => {
    const value = here[key];
    const own = isMapping(value) ? Object.keys(value) : [];
    return own.length > 0 && own.every((each) => known.includes(each)) && required.every((each) => own.includes(each));
  });
  if (neighbour === undefined || moved.length === 0 || !describePath(schema, path.slice(0, -1)).names) return undefined;
  return {
    path,
    keys: moved,
    message: `${listed(moved)} ${moved.length === 1 ? 'stands' : 'stand'} below ${neighbour}, and not beside it.`,
    remediation: `Begin ${listed(moved)} in the same column as ${neighbour}.`,
  };
}

/** Sections that are indented as if they belonged to the hosts, networks or VIPs before them. */
export function sectionsBelow(
  paths: readonly SpecPath[],
  { schema, tree }: Pick<Unknown, 'schema' | 'tree'>,
): readonly Misplaced[] {
  const sections = describePath(schema, []).keys;
  const found = new Map(
    paths.map(([first = '', second = '']) => [`${first}.${second}`, [String(first), String(second)] as const]),
  );
  return [...found.values()].flatMap(([section, name]) => {
    const stray = sections.includes(name) && isMapping(tree) && !Object.hasOwn(tree, name);
    if (!stray || !describePath(schema, [section]).names) return [];
    return [
      {
        path: [section],
        keys: [name],
        message: `${name} stands below ${section}, and not beside it.`,
        remediation: `Begin ${name} in the first column, and all that is below it 2 spaces further left.`,
      },
    ];
  });
}

/** Names that people look for, and those that they have here. */
const INSTEAD: Readonly<Record<string, string | undefined>> = Object.assign(Object.create(null) as object, {
  rack: 'domains: { rack: ... }',
  power: 'domains: { power: ... }',
  switch: 'domains: { switch: ... }',
  ip: 'addresses: { management: ... }',
  subnet: 'cidr',
  server: 'hosts',
  servers: 'hosts',
  nodes: 'hosts',
  masakari: 'instance-ha',
  prometheus: 'monitoring',
  alertmanager: 'monitoring',
  mysql: 'galera',
  ovn: 'neutron',
});

const ANSWERS: Readonly<Record<string, string | undefined>> = Object.assign(Object.create(null) as object, {
  vlan: 'A VLAN is part of the name of its interface: write interface: eno1.20 for VLAN 20 on eno1.',
  password: 'No password stands in a spec. That of the BMCs is asked for by: hastack state bmc',
});

/** What to write for a key that is not known there. */
export function insteadOf(key: string, path: SpecPath, schema: z.core.$ZodType): string {
  const answer = ANSWERS[key] ?? unsupportedAdvice([...path, key]);
  if (answer !== undefined) return answer;
  const { keys } = describePath(schema, path);
  const instead = keys.includes(INSTEAD[key]?.replace(/:.*/, '') ?? '') ? INSTEAD[key] : undefined;
  const meant = instead ?? nearest(key, keys);
  if (meant !== undefined && !keys.includes(key)) return `Did you mean ${meant}?`;
  const places = placesBelow(key, path, schema);
  if (places.length > 0) return `It belongs further down: ${listed(places, 'or')}.`;
  if (path.length > 0 && describePath(schema, []).keys.includes(key))
    return `It belongs at the top: begin ${key} in the first column.`;
  return `Keys ${path.length === 0 ? 'at the top' : `in ${pathText(path)}`}: ${keys.join(', ')}.`;
}

const DEEPEST = 4;
const MOST_PLACES = 3;

/** `networks: { NAME: { gateway: ... } }`, the highest level that knows the key. */
function placesBelow(key: string, path: SpecPath, schema: z.core.$ZodType): readonly string[] {
  let level: readonly (readonly string[])[] = [[]];
  for (let depth = 0; depth < DEEPEST; depth += 1) {
    const found =
      depth === 0 ? [] : level.filter((below) => describePath(schema, [...path, ...below]).keys.includes(key));
    if (found.length > MOST_PLACES) return [];
    if (found.length > 0)
      return found.map((below) => below.reduceRight((inner, each) => `${each}: { ${inner} }`, `${key}: ...`));
    level = level.flatMap((below) => insideOf(schema, [...path, ...below]).map((each) => [...below, each]));
  }
  return [];
}

function valueAt(tree: unknown, path: SpecPath): unknown {
  return path.reduce<unknown>(
    (at, key) => (isMapping(at) || Array.isArray(at) ? (at as Mapping)[key] : undefined),
    tree,
  );
}

function isMapping(value: unknown): value is Mapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
