// What an object of a cloud has and a file has no word for: an export names it, so that nothing is lost unseen. Pure.
import { objectName } from '../../model/cloud-objects.ts';
import type { Fields, FoundObject, ObjectKind } from '../../model/cloud-objects.ts';

const UNWRITTEN: readonly (readonly [ObjectKind, (fields: Fields) => boolean, string])[] = [
  ['project', ({ enabled }) => enabled === false, 'that it is disabled'],
  ['volume type', (fields) => fields['public'] === false, 'that it is private'],
  ['flavor', ({ ephemeral }) => Number(ephemeral) > 0, 'its ephemeral disk'],
  ['subnet', ({ morePools }) => morePools === true, 'its pools but the first'],
  ['subnet', ({ hostRoutes }) => hostRoutes === true, 'its routes for instances'],
  ['security group', ({ otherRules }) => otherRules === true, 'what may go out, and come in from other groups'],
  ['load balancer', () => true, 'all of it; load balancers are not exported'],
];

export function unwritten(object: FoundObject): readonly string[] {
  return UNWRITTEN.flatMap(([kind, has, what]) =>
    kind === object.kind && has(object.fields) ? [`${objectName(object)}: ${what}`] : [],
  );
}
