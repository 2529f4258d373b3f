// Keepalived's configuration as rules ask for it: instances with their defaults, scripts, groups over all hosts.
import type { PlacedNode } from '../../formats/keepalived-conf-read.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import { rememberedFor } from '../../lib/remembered.ts';
import { showsInstance } from '../balancer-fragments.ts';
import type { AuditFile, Estate } from '../estate.ts';

export interface VrrpInstance {
  readonly file: AuditFile<'keepalived'>;
  readonly node: PlacedNode;
  readonly name: string;
}

/** With keys: only those that have one of these statements. */
export function vrrpInstances(estate: Estate, ...keys: readonly string[]): readonly VrrpInstance[] {
  const all = estate.view(instancesOf);
  if (keys.length === 0) return all;
  const used = keys.filter((key) => estate.view(keysInUse).has(key));
  return used.length === 0 ? [] : all.filter(({ node }) => used.some((key) => setting(node, key) !== undefined));
}

function keysInUse(estate: Estate): ReadonlySet<string | undefined> {
  const keys = new Set<string | undefined>();
  for (const { node } of estate.view(instancesOf)) for (const { keyword } of node.block ?? []) keys.add(keyword);
  return keys;
}

function instancesOf(estate: Estate): readonly VrrpInstance[] {
  return estate.of('keepalived').flatMap((file) =>
    blocksOf(file, 'vrrp_instance')
      .filter(showsInstance)
      .map((node) => ({ file, node, name: node.words[1] ?? '' })),
  );
}

/** The blocks of a name that stand at the top of a file. */
export function blocksOf(file: AuditFile<'keepalived'>, name: string): readonly PlacedNode[] {
  return file.view(topBlocks).get(name) ?? [];
}

function topBlocks({ document }: AuditFile<'keepalived'>): ReadonlyMap<string, readonly PlacedNode[]> {
  return grouped(document.nodes, ({ words }) => words[0] ?? '');
}

/** The first block of this kind and name. */
export function blockNamed(file: AuditFile<'keepalived'>, kind: string, name = ''): PlacedNode | undefined {
  return file.view(namedBlocks).get(`${kind} ${name}`);
}

function namedBlocks({ document }: AuditFile<'keepalived'>): ReadonlyMap<string, PlacedNode> {
  return new Map(document.nodes.toReversed().map((node) => [`${node.keyword} ${node.words[1] ?? ''}`, node]));
}

/** An instance belongs to the first group that names it. */
export function syncGroupOf({ file, name }: Omit<VrrpInstance, 'node'>): PlacedNode | undefined {
  return file.view(syncGroups).get(name);
}

function syncGroups(file: AuditFile<'keepalived'>): ReadonlyMap<string, PlacedNode> {
  const groups = blocksOf(file, 'vrrp_sync_group').toReversed();
  return new Map(
    groups.flatMap((group) => entries(group, 'group').flatMap(({ words }) => words.map((name) => [name, group]))),
  );
}

/** The statement that counts; keepalived takes the last one. */
export function setting(node: PlacedNode | undefined, key: string): PlacedNode | undefined {
  const block = node?.block ?? NONE;
  if (block.length > SHORT) return statements(node, key).at(-1);
  for (let index = block.length - 1; index >= 0; index--) if (block[index]?.keyword === key) return block[index];
  return undefined;
}

type Statements = ReadonlyMap<string, readonly PlacedNode[]>;

/** Rules ask each block for a hundred statements. A short one is read sooner than its index is found. */
const SHORT = 16;
const NONE: readonly PlacedNode[] = [];
const indexes = new WeakMap<PlacedNode, Statements>();

function statements(node: PlacedNode | undefined, key: string): readonly PlacedNode[] {
  if (node?.block === undefined) return [];
  if (node.block.length <= SHORT) return among(node.block, key);
  const index: Statements = indexes.get(node) ?? grouped(node.block, ({ words }) => words[0] ?? '');
  indexes.set(node, index);
  return index.get(key) ?? [];
}

function among(block: readonly PlacedNode[], key: string): readonly PlacedNode[] {
  let found = NONE;
  for (const each of block) if (each.keyword === key) found = found === NONE ? [each] : [...found, each];
  return found;
}

export function numberOf(node: PlacedNode | undefined, key: string, otherwise: number): number {
  const value = Number(setting(node, key)?.words[1]);
  return Number.isFinite(value) ? value : otherwise;
}

export function globalDefs(file: AuditFile<'keepalived'>): PlacedNode | undefined {
  return blocksOf(file, 'global_defs').at(-1);
}

export function vrrpVersion({ file, node }: VrrpInstance): number {
  return numberOf(node, 'version', numberOf(globalDefs(file), 'vrrp_version', 2));
}

/** Addresses of a block, with their places. */
export function entries(node: PlacedNode | undefined, block: string): readonly PlacedNode[] {
  const found = statements(node, block);
  return found.length > 1 ? flatMapped(found, (each) => each.block ?? NONE) : (found[0]?.block ?? NONE);
}

export function scripts(file: AuditFile<'keepalived'>): readonly PlacedNode[] {
  return blocksOf(file, 'vrrp_script');
}

/** Instances that take part in one election: same router id, on different hosts (or files). */
export function elections(estate: Estate): readonly (readonly VrrpInstance[])[] {
  return estate.view(electionsOf);
}

/** Elections of which the files show more than one member. */
export function contests(estate: Estate): readonly (readonly VrrpInstance[])[] {
  return elections(estate).filter(({ length }) => length > 1);
}

function electionsOf(estate: Estate): readonly (readonly VrrpInstance[])[] {
  const groups = new Map<string, VrrpInstance[]>();
  for (const instance of vrrpInstances(estate)) {
    const addresses = entries(instance.node, 'virtual_ipaddress').map(({ words }) => bare(words[0] ?? ''));
    const id = setting(instance.node, 'virtual_router_id')?.words[1] ?? instance.name;
    const key = `${id} ${addresses.toSorted()[0] ?? ''}`;
    const known = groups.get(key);
    if (known === undefined) groups.set(key, [instance]);
    else known.push(instance);
  }
  return flatMapped([...groups.values()], (group) => (group.length > MOST_PASTED ? apart(group) : [group]));
}

/** Of the members of one election, so many may be pasted into one file. Rules compare each member with each. */
const MOST_PASTED = 8;

function apart(group: readonly VrrpInstance[]): readonly (readonly VrrpInstance[])[] {
  const files = [...grouped(group, ({ file }) => file).values()];
  const parts = Math.ceil(Math.max(...files.map(({ length }) => length)) / MOST_PASTED);
  return Array.from({ length: parts }, (_, part) =>
    files.flatMap((own) => own.slice(part * MOST_PASTED, (part + 1) * MOST_PASTED)),
  );
}

/** The address without its prefix length. */
export function bare(address: string): string {
  const slash = address.indexOf('/');
  return slash < 0 ? address : address.slice(0, slash);
}

/** Where to point for a statement that may be absent. */
export function placeOf(instance: { readonly node: PlacedNode }, key: string): PlacedNode {
  return setting(instance.node, key) ?? instance.node;
}

/** The command line of a script block. */
export const commandOf = rememberedFor((script: PlacedNode): string =>
  (setting(script, 'script')?.words ?? []).slice(1).join(' '),
);

/** Without a priority of its own, `state MASTER` makes an instance the owner of its addresses (vrrp.c). */
export function priorityOf(instance: PlacedNode): number {
  const isOwner = setting(instance, 'priority') === undefined && setting(instance, 'state')?.words[1] === 'MASTER';
  return isOwner ? 255 : numberOf(instance, 'priority', 100);
}
