// What has to change for a cloud to hold what a spec wants, in the order in which it is done: what goes may stand in the way
// of what comes. Compared by names, and only what the spec says; only what hastack made is ever removed. Pure.
import { isDeepStrictEqual } from 'node:util';
import { OBJECT_KINDS, REMOVED_IN_ORDER, kindOf, objectName, outerKey, partiesOf } from '../../model/cloud-objects.ts';
import type {
  FieldChange,
  FoundObject,
  MarkNotes,
  ObjectChange,
  ObjectKind,
  Value,
  WantedObject,
} from '../../model/cloud-objects.ts';
import { grouped } from '../../lib/grouped.ts';
import { HastackError } from '../../model/error.ts';
import { notesOf } from './mark.ts';

export function planObjects(wanted: readonly WantedObject[], found: readonly FoundObject[]): readonly ObjectChange[] {
  const there = grouped(found, idOf);
  const known = new Set(wanted.map(idOf));
  const changes = wanted.flatMap((object): readonly ObjectChange[] => {
    const same = there.get(idOf(object)) ?? [];
    const own = same.filter(({ made }) => made);
    const match = own[0] ?? same[0];
    if (match === undefined) return [{ action: 'create', object }];
    // Nothing refers to an instance, and its users may have as many of one name as they like.
    if (same.length > 1 && own.length !== 1 && object.kind !== 'instance') throw ambiguous(object, same);
    const fields = [...differences(object, match), ...formerDesktop(object, match), ...markChanges(object, match)];
    return fields.length === 0 ? [] : [{ action: 'update', object, found: match, fields }];
  });
  return [...leftovers(found, known), ...changes.toSorted((a, b) => rank(a) - rank(b))];
}

function idOf({ kind, key }: Pick<WantedObject, 'kind' | 'key'>): string {
  return `${kind} ${key}`;
}

function rank(change: ObjectChange): number {
  return OBJECT_KINDS.indexOf(kindOf(change));
}

/** What goes with what it is in. */
const HOLDERS: Partial<Record<ObjectKind, ObjectKind>> = {
  subnet: 'network',
  network: 'project',
  router: 'project',
  'security group': 'project',
  instance: 'project',
  'load balancer': 'project',
  listener: 'load balancer',
  quota: 'project',
  'key pair': 'user',
};

function leftovers(found: readonly FoundObject[], known: ReadonlySet<string>): readonly ObjectChange[] {
  const gone = found.filter((object) => object.made && !known.has(idOf(object)));
  const ids = new Set(gone.map(idOf));
  const goesAnyway = ({ kind, key }: Pick<FoundObject, 'kind' | 'key'>): boolean => {
    if (['role', 'membership', 'floating IP'].includes(kind))
      return partiesOf({ kind, key }).some((party) => ids.has(idOf(party)));
    const holder = HOLDERS[kind];
    if (holder === undefined) return false;
    const outer = { kind: holder, key: outerKey(key) };
    return ids.has(idOf(outer)) || goesAnyway(outer);
  };
  return gone
    .filter((object) => !goesAnyway(object))
    .map((object) => ({ action: 'delete' as const, found: object, holds: '' }))
    .toSorted((a, b) => REMOVED_IN_ORDER.indexOf(kindOf(a)) - REMOVED_IN_ORDER.indexOf(kindOf(b)));
}

/** Whether it changes hastack's mark, and not a field of the spec. */
export function isMarkChange({ field }: FieldChange): boolean {
  return ['mark', 'retired', 'deleting', 'until', 'account'].includes(field);
}

/** An instance has its name from its creation on; Nova refuses new metadata in many states. */
function markChanges(object: WantedObject, { kind, notes }: FoundObject): readonly FieldChange[] {
  if (notes === undefined) return [];
  const wanted = notesOf(object);
  const change = (note: keyof MarkNotes, field: string = note) => ({
    field,
    from: notes[note] ?? null,
    to: wanted[note] ?? null,
  });
  return [
    ...(kind === 'instance' ? [] : [change('name', 'mark')]),
    change('retired'),
    change('deleting'),
    // A student's project that `projects` keeps beyond the course is still that student's.
    ...(kind === 'user' || wanted.until !== undefined ? [change('until'), change('account')] : []),
  ].filter(({ from, to }) => from !== to);
}

/** Only of an instance that hastack made: others may have been marked by hand. */
function formerDesktop(object: WantedObject, { made, fields }: FoundObject): readonly FieldChange[] {
  const from = fields['desktop'];
  return made && from !== undefined && !('desktop' in object.fields) ? [{ field: 'desktop', from, to: null }] : [];
}

function differences(object: WantedObject, { fields }: FoundObject): readonly FieldChange[] {
  return Object.entries(object.fields).flatMap(([field, to]) => {
    const there = fields[field] ?? null;
    // Glance and its users add properties of their own.
    const from = object.kind === 'image' && field === 'properties' ? only(there, to) : there;
    return isDeepStrictEqual(from, to) ? [] : [{ field, from, to }];
  });
}

function only(there: Value, wanted: Value): Value {
  const entries = (value: Value): readonly [string, Value][] =>
    typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
  const asked = new Map(entries(wanted));
  return Object.fromEntries(entries(there).filter(([name]) => asked.has(name)));
}

function ambiguous(object: WantedObject, same: readonly FoundObject[]): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the cloud has ${same.length} times ${objectName(object)}: ${same.map(({ id }) => id).join(', ')}`,
    hint: 'rename those that are not meant',
    at: object.at,
  });
}
