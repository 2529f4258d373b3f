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
  'load balancer',
  'listener',
  'floating IP',
] as const;
export type ObjectKind = (typeof OBJECT_KINDS)[number];

/** Projects first: what is in them uses all the rest, the external network and images among it. */
export const REMOVED_IN_ORDER: readonly ObjectKind[] = [
  'project',
  ...OBJECT_KINDS.toReversed().filter((kind) => kind !== 'project'),
];

export const MOST_STUDENTS = 1000;

/** From Keystone's schema for projects. */
export const LONGEST_PROJECT_NAME = 64;

/** Stands for each student of a course that follows a directory group, until the group has been read. */
export const ANY_STUDENT = '{student}';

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

/**
 * What hastack records in its mark. `name`: the name in the spec. `retired`: when the grace period began. `was`: `enabled` or
 * `disabled`, before that. `deleting`: a project is enabled only so that it can be emptied. `until`: the last day of a
 * student's course. `account`: the ID of a student in the directory. `newTerm`: the course whose new term has been begun.
 * `superseded`: its name went to a new `term` or `student`.
 */
export const MARK_NOTES = ['name', 'retired', 'was', 'deleting', 'until', 'account', 'newTerm', 'superseded'] as const;
export type MarkNotes = Readonly<Partial<Record<(typeof MARK_NOTES)[number], string>>>;

export interface FoundObject extends CloudObject {
  readonly id: string;
  /** hastack made it: it may remove it. */
  readonly made: boolean;
  /** Present if hastack created it and it can be renamed. */
  readonly notes?: MarkNotes | undefined;
  /** Its name in the cloud, where that differs from the name in its key. */
  readonly renamedTo?: string | undefined;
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
  | Removal;

export interface Removal {
  readonly action: 'delete' | 'disable';
  readonly found: FoundObject;
  /** What goes with it: `2 instances (web, db)`; empty when nothing does. */
  readonly holds: string;
  /** With `disable`: the time or event after which it is deleted. */
  readonly until?: string;
  /** Why it will not be carried out. */
  readonly blocked?: string;
}

/** No longer in the spec, and not yet due for deletion. */
export type Retained = Required<Pick<Removal, 'found' | 'until'>>;

export function isRemoval(change: ObjectChange): change is Removal {
  return change.action === 'delete' || change.action === 'disable';
}

export function kindOf(change: ObjectChange): ObjectKind {
  return isRemoval(change) ? change.found.kind : change.object.kind;
}

/** Each once: what is said of it in two places counts together. */
export function mergedObjects(objects: readonly WantedObject[]): readonly WantedObject[] {
  const merged = new Map<string, WantedObject>();
  for (const object of objects) {
    const id = `${object.kind} ${object.key}`;
    const first = merged.get(id);
    merged.set(
      id,
      first === undefined
        ? object
        : { ...first, fields: { ...object.fields, ...first.fields }, once: { ...object.once, ...first.once } },
    );
  }
  return [...merged.values()];
}

/** A course whose students are the members of a directory group. */
export interface GroupCourse extends Pick<WantedObject, 'at'> {
  readonly name: string;
  readonly group: string;
  /** Of the keys of its projects: `Default/algo-`. */
  readonly prefix: string;
}

/** From the projects of `ANY_STUDENT`. */
export function groupCoursesIn(wanted: readonly WantedObject[]): readonly GroupCourse[] {
  return wanted.flatMap((object) => {
    const group = object.once?.['studentGroup'];
    if (typeof group !== 'string') return [];
    const prefix = object.key.slice(0, -ANY_STUDENT.length);
    return [{ name: ownName(prefix).slice(0, -1), group, prefix, at: object.at }];
  });
}

interface Party {
  readonly kind: 'project' | 'user' | 'group';
  readonly key: string;
  /** Position of its domain among the names of the whole key. */
  readonly index: number;
}

/** The projects, users and groups that a key names. */
export function partiesOf({ kind, key }: Pick<CloudObject, 'kind' | 'key'>): readonly Party[] {
  const names = key.split('/');
  const party = (what: Party['kind'], index = 0): Party => ({
    kind: what,
    key: names.slice(index, index + 2).join('/'),
    index,
  });
  if (kind === 'role') return [party('project'), party(names[2] === 'group' ? 'group' : 'user', 3)];
  if (kind === 'membership') return [party('group'), party('user', 2)];
  if (kind === 'user' || kind === 'key pair') return [party('user')];
  if (kind === 'group') return [party('group')];
  return names.length > (kind === 'subnet' ? 2 : 1) ? [party('project')] : [];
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

/** `tcp:80`: the last name in the key of a listener. */
export function listenerName(protocol: string, port: number): string {
  return `${protocol.toLowerCase()}:${port}`;
}

/** `web1:8080`. `name`: an instance or an address. */
export function memberText(name: string, port: number): string {
  return `${name}:${port}`;
}

export function memberIn(text: string): { readonly name: string; readonly port: number } {
  const at = text.lastIndexOf(':');
  return { name: text.slice(0, at), port: Number(text.slice(at + 1)) };
}

/** For people: `network physics/lan`, `role member of anna in physics`. */
export function changeName(change: ObjectChange): string {
  return objectName(isRemoval(change) ? change.found : change.object);
}

/** With what goes along. */
export function removalText({ found, holds, until, blocked }: Removal): string {
  const name = `${objectName(found)}${found.renamedTo === undefined ? '' : ` (renamed to ${found.renamedTo})`}`;
  if (blocked !== undefined) return `${name} cannot be removed: ${blocked}`;
  const whole = holds === '' ? name : `${name} with ${holds}`;
  return until === undefined
    ? whole
    : `${whole}: ${found.kind === 'instance' ? 'stop' : 'disable'} now, delete after ${until}`;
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

/** Equal for names that Keystone cannot tell apart: its collation, utf8mb3_general_ci, ignores case and Latin accents. */
export function foldedName(name: string): string {
  return name.replaceAll(/[\u00C0-\u021F\u1E00-\u1EF9]/g, (letter) => letter.normalize('NFD').charAt(0)).toLowerCase();
}
