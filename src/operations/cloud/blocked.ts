// Which removals of a plan cannot go ahead, and which other changes have to wait for them. The rest of the plan stands. Pure.
import { isRemoval, objectName, outerKey, ownName, partiesOf } from '../../model/cloud-objects.ts';
import type { CloudObject, FoundObject, ObjectChange, Removal, WantedObject } from '../../model/cloud-objects.ts';
import type { CloudPlan } from './grace.ts';
import { textsIn } from './maker.ts';
import type { Obstacle } from './obstacles.ts';

type Reference = Pick<CloudObject, 'kind' | 'key'>;

const BUILT_IN = ['admin', 'default', 'Default'];
const MOST_REASONS = 3;

/**
 * An old mark does not hold the name in the spec. If such an object is no longer wanted while one of its kind is missing,
 * it may have been renamed. `given`: the rights of the last run, which show under which names it knew projects and people.
 * `adopted`: what is wanted and exists without a mark; somebody may have created it under the vacated name.
 */
export function withPossibleRenames(
  changes: readonly ObjectChange[],
  given: readonly Reference[],
  adopted: readonly WantedObject[],
): readonly ObjectChange[] {
  const known = new Set(given.flatMap(partiesOf).map(objectName));
  const missing = changes.flatMap((change) => (change.action === 'create' ? [change.object] : []));
  const waiting = new Set<WantedObject>();
  const judged = changes.map((change) => {
    if (!isRemoval(change)) return change;
    const { found } = change;
    if (found.notes === undefined || found.notes.name !== undefined || known.has(objectName(found))) return change;
    const candidates = missing.filter((object) => isSibling(object, found));
    const first = candidates.find((object) => known.has(objectName(object))) ?? candidates[0];
    if (first === undefined) {
      const twin = adopted.find((object) => isSibling(object, found) && !BUILT_IN.includes(ownName(object.key)));
      if (twin === undefined) return change;
      return {
        ...change,
        blocked: `it may be the original ${objectName(twin)} under a new name; to delete it, first apply a spec that lists it`,
      };
    }
    for (const object of candidates) waiting.add(object);
    const fix = `rename it back for one apply, or remove it and add ${ownName(first.key)} in separate runs`;
    return { ...change, blocked: `it may be the missing ${objectName(first)} under a new name; ${fix}` };
  });
  // Whatever is inside such an object has a changed key too, and only seems to have left the spec.
  const doubtful = judged.filter(isRemoval).filter(({ blocked }) => blocked !== undefined);
  const isInside = (change: ObjectChange): boolean =>
    isRemoval(change) && doubtful.some((each) => each !== change && dependsOn(change.found, each.found));
  return without(
    judged.filter((change) => !isInside(change)),
    [...waiting],
  );
}

/** `obstacles`: by the id of the object to delete. */
export function withObstacles(plan: CloudPlan, obstacles: ReadonlyMap<string, readonly Obstacle[]>): CloudPlan {
  const removals = plan.changes.filter(isRemoval).filter(({ blocked }) => blocked === undefined);
  const leaving = new Set([...removals, ...plan.retained].map(({ found }) => found.id));
  const deleted = new Set(removals.filter(({ action }) => action === 'delete').map(({ found }) => found.id));
  const unwanted = new Set([...plan.changes.filter(isRemoval), ...plan.retained].map(({ found }) => found.id));
  const counts = ({ detachable, goesWith }: Obstacle): boolean =>
    detachable !== true || goesWith.some((id) => unwanted.has(id));
  const remaining = ({ found }: Removal, gone: ReadonlySet<string>): readonly Obstacle[] =>
    (obstacles.get(found.id) ?? []).filter(counts).filter(({ goesWith }) => !goesWith.some((id) => gone.has(id)));
  const stuck = removals.find((removal) => removal.action === 'delete' && remaining(removal, deleted).length > 0);
  if (stuck === undefined) return plan;
  const { found } = stuck;
  const lasting = remaining(stuck, leaving);
  const changes = withoutSuccessors(plan.changes, found);
  // What stays may in turn block what it uses, so the rest is judged again.
  if (lasting.length > 0) {
    const marked = changes.map((change) => (change === stuck ? { ...stuck, blocked: reasons(lasting) } : change));
    return withObstacles({ ...plan, changes: marked }, obstacles);
  }
  const retained = [...plan.retained, { found, until: 'the disabled objects that use it are deleted' }];
  return withObstacles({ changes: changes.filter((change) => change !== stuck), retained }, obstacles);
}

/** The users and groups of a blocked project are not deleted, so that it can be put back with its passwords and keys. */
export function withMembersKept({ changes, retained }: CloudPlan, found: readonly FoundObject[]): CloudPlan {
  const blocked = new Set(
    changes.filter(isRemoval).flatMap((each) => (each.blocked === undefined ? [] : [objectName(each.found)])),
  );
  const roles = found.filter(({ kind }) => kind === 'role').map((role) => partiesOf(role).map(objectName));
  const members = new Set(roles.flatMap(([project = '', member = '']) => (blocked.has(project) ? [member] : [])));
  const until = 'its project is deleted';
  const kept = [...retained];
  const rest = changes.flatMap((change): readonly ObjectChange[] => {
    if (change.action !== 'delete' || change.blocked !== undefined || !members.has(objectName(change.found)))
      return [change];
    if (change.found.fields['enabled'] === true) return [{ ...change, action: 'disable', until }];
    kept.push({ found: change.found, until });
    return [];
  });
  return { changes: rest, retained: kept };
}

function reasons(obstacles: readonly Obstacle[]): string {
  const texts = [...new Set(obstacles.map(({ text }) => text))];
  const more = texts.length - MOST_REASONS;
  return `${texts.slice(0, MOST_REASONS).join(', ')}${more > 0 ? `, and ${more} more` : ''}`;
}

function isSibling(a: Reference, b: Reference): boolean {
  return a.kind === b.kind && outerKey(a.key) === outerKey(b.key);
}

/** What stays keeps its router interfaces, its VLAN and its addresses, so that nothing can replace it yet. */
function withoutSuccessors(changes: readonly ObjectChange[], stays: FoundObject): readonly ObjectChange[] {
  if (!['network', 'subnet', 'router'].includes(stays.kind)) return changes;
  const replaces = ({ kind, key, fields }: WantedObject): boolean =>
    stays.kind === 'network'
      ? kind === 'network' && ['physical', 'vlan'].every((field) => fields[field] === stays.fields[field])
      : isSibling({ kind, key }, stays);
  const detaches = (change: ObjectChange): boolean =>
    change.action === 'update' &&
    dependsOn(change.found, stays) &&
    change.fields.some(({ field }) => field === 'networks');
  const successors = changes.flatMap((change) =>
    change.action === 'create' && replaces(change.object) ? [change.object] : [],
  );
  return without(
    changes.filter((change) => !detaches(change)),
    successors,
  );
}

/** Leaves out the creation of `absent`, and every change that needs one of them. */
function without(changes: readonly ObjectChange[], absent: readonly WantedObject[]): readonly ObjectChange[] {
  return changes.filter(
    (change) => isRemoval(change) || !absent.some((each) => each === change.object || dependsOn(change.object, each)),
  );
}

function dependsOn(object: CloudObject & Pick<WantedObject, 'once'>, { kind, key }: Reference): boolean {
  const { networks, external, securityGroups, image, projects } = { ...object.fields, ...object.once };
  const name = ownName(key);
  const inScope = ['', outerKey(object.key)].includes(outerKey(key));
  if (kind === 'image') return image === name;
  if (kind === 'security group') return inScope && textsIn(securityGroups).includes(name);
  if (kind === 'network')
    return outerKey(object.key) === key || (inScope && [external, ...textsIn(networks)].includes(name));
  const parties = [...partiesOf(object), ...textsIn(projects).map((project) => ({ kind: 'project', key: project }))];
  return parties.some((party) =>
    kind === 'domain' ? outerKey(party.key) === key : party.kind === kind && party.key === key,
  );
}
