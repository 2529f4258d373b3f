// A new export of a class list may turn s123 into S123. The plan would delete that student's project and create an empty one,
// although Keystone takes both spellings for one name. Refused before anything changes. Pure.
import { foldedName, objectName, ownName } from '../../model/cloud-objects.ts';
import type { FoundObject, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';

export function refuseRespellings(wanted: readonly WantedObject[], found: readonly FoundObject[]): void {
  for (const kind of ['user', 'project'] as const) {
    const existing = new Set(found.filter((each) => each.kind === kind).map(({ key }) => key));
    const byFoldedKey = new Map([...existing].map((key) => [foldedName(key), key]));
    for (const object of wanted) {
      if (object.kind !== kind || existing.has(object.key)) continue;
      const other = byFoldedKey.get(foldedName(object.key));
      if (other === undefined) continue;
      throw new HastackError({
        code: 'refused',
        message: `${objectName(object)} differs from the existing ${ownName(other)} only in case or accents`,
        hint: 'restore the existing spelling; to start over with an empty one, remove it in a separate apply first',
        at: object.at,
      });
    }
  }
}
