// What makes an instance a desktop for the portal: a tag and metadata (model/portal.ts). Setting them changes nothing in
// the guest. The tag is set last and removed last, so that an interrupted run is repeated.
import type { Value } from '../../model/cloud-objects.ts';
import { DESKTOP_METADATA, DESKTOP_TAG } from '../../model/portal.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { removeSetting } from '../../openstack/owned.ts';
import { propertiesIn, send } from './maker.ts';
import type { Making, Update } from './maker.ts';
import type { RawInstance } from './raw.ts';

/** The field `desktop` of an instance, as the spec has it. Null: it is none. */
export function desktopOf({ tags = [], metadata = {} }: RawInstance): Value {
  if (!tags.includes(DESKTOP_TAG)) return null;
  return Object.fromEntries(
    Object.entries(DESKTOP_METADATA).flatMap(([field, key]) => (key in metadata ? [[field, metadata[key] ?? '']] : [])),
  );
}

export function desktopMetadata(desktop: Value | undefined): Readonly<Record<string, string>> {
  const fields = propertiesIn(desktop);
  return Object.fromEntries(
    Object.entries(DESKTOP_METADATA).flatMap(([field, key]) => (field in fields ? [[key, fields[field] ?? '']] : [])),
  );
}

/** Nova refuses in some states, such as shelved or in error: one such desktop must not fail the run of a whole class. */
export async function markDesktop(making: Making, { object, found }: Update): Promise<void> {
  try {
    await writeMarks(making, found.id, object.fields['desktop'] ?? null);
  } catch (error) {
    if (!isStatus(error, 409)) throw error;
    making.tell(
      `Nova cannot change the desktop settings of ${object.key} in its present state; apply again when it is running or stopped`,
    );
  }
}

async function writeMarks(making: Making, id: string, desktop: Value): Promise<void> {
  const { session, signal } = making;
  const { server } = await send<{ readonly server: RawInstance }>(making, `compute GET /servers/${id}`);
  const metadata = desktopMetadata(desktop);
  if (Object.keys(metadata).length > 0) await send(making, `compute POST /servers/${id}/metadata`, { metadata });
  for (const name of Object.values(DESKTOP_METADATA).filter(
    (key) => !(key in metadata) && key in (server.metadata ?? {}),
  ))
    // oxlint-disable-next-line no-await-in-loop
    await removeSetting(session, { kind: 'instance metadata', id, name }, signal);
  if (desktop === null) await removeSetting(session, { kind: 'instance tag', id, name: DESKTOP_TAG }, signal);
  else await send(making, `compute PUT /servers/${id}/tags/${DESKTOP_TAG}`);
}
