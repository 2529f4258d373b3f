// What a cloud holds for its users, as data: projects, networks, flavors. Wanted by a spec or found in a cloud, both in
// the same words, with names instead of ids, so that they can be compared.
import type { Position } from './error.ts';

/** In the order in which they are made: each refers to those before it only. */
export const OBJECT_KINDS = [
  'domain',
  'volume type',
  'project',
  'group',
  'user',
  'membership',
  'role',
  'quota',
  'key pair',
  'flavor',
  'image',
  'network',
  'subnet',
  'router',
  'security group',
  'instance',
] as const;
export type ObjectKind = (typeof OBJECT_KINDS)[number];

/** Projects first: what is in them uses all the rest, the external network and images among it. */
export const REMOVED_IN_ORDER: readonly ObjectKind[] = [
  'project',
  ...OBJECT_KINDS.toReversed().filter((kind) => kind !== 'project'),
];

export type Value = string | number | boolean | null | readonly Value[] | { readonly [key: string]: Value };
export type Fields = Readonly<Record<string, Value>>;

export interface CloudObject {
  readonly kind: ObjectKind;
  /** Names from the outermost to its own: `Default/physics/lan`. Unique among its kind. */
  readonly key: string;
  /** What is compared. */
  readonly fields: Fields;
}

export interface WantedObject extends CloudObject {
  /** What only counts when it is made: where an image comes from. */
  readonly once?: Fields;
  readonly at: Position;
}

export interface FoundObject extends CloudObject {
  readonly id: string;
  /** hastack made it: it may remove it. */
  readonly made: boolean;
}

export interface FieldChange {
  readonly field: string;
  readonly from: Value;
  readonly to: Value;
}

export type ObjectChange =
  | { readonly action: 'create'; readonly object: WantedObject }
  | {
      readonly action: 'update';
      readonly object: WantedObject;
      readonly found: FoundObject;
      readonly fields: readonly FieldChange[];
    }
  | {
      readonly action: 'delete';
      readonly found: FoundObject;
      /** What goes with it: `2 instances (web, db)`; empty when nothing does. */
      readonly holds: string;
    };

export type Removal = Extract<ObjectChange, { readonly action: 'delete' }>;

export function kindOf(change: ObjectChange): ObjectKind {
  return change.action === 'delete' ? change.found.kind : change.object.kind;
}

/** Names may have a slash themselves. */
export function keyOf(...names: readonly string[]): string {
  return names.map((name) => name.replaceAll('%', '%25').replaceAll('/', '%2F')).join('/');
}

export function namesIn(key: string): readonly string[] {
  return key.split('/').map((name) => name.replaceAll('%2F', '/').replaceAll('%25', '%'));
}

export function ownName(key: string): string {
  return namesIn(key).at(-1) ?? '';
}

/** `Default/physics/lan` → `Default/physics`. */
export function outerKey(key: string): string {
  return key.slice(0, Math.max(0, key.lastIndexOf('/')));
}

/** For people: `network physics/lan`, `role member of anna in physics`. */
export function changeName(change: ObjectChange): string {
  return objectName(change.action === 'delete' ? change.found : change.object);
}

/** With what goes along. */
export function removalText({ found, holds }: Removal): string {
  return holds === '' ? objectName(found) : `${objectName(found)} with ${holds}`;
}

export function objectName({ kind, key }: Pick<CloudObject, 'kind' | 'key'>): string {
  const names = namesIn(key);
  if (kind === 'role') return `role ${names[5]} of ${inDomain(names.slice(3, 5))} in ${inDomain(names.slice(0, 2))}`;
  if (kind === 'membership') return `membership of ${inDomain(names.slice(2))} in ${inDomain(names.slice(0, 2))}`;
  return `${kind} ${inDomain(names)}`;
}

/** Most clouds have one domain. */
function inDomain(names: readonly string[]): string {
  return (names.length > 1 && names[0] === 'Default' ? names.slice(1) : names).join('/');
}
