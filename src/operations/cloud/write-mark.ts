// Changes the notes in an object's mark, together with the state that they describe: disabled for a grace period, or
// back in the spec. Keystone takes both in one request. For an instance, the order makes an interrupted run repeat the step.
import { LONGEST_PROJECT_NAME, MARK_NOTES, keyOf, ownName } from '../../model/cloud-objects.ts';
import type { FoundObject, MarkNotes, WantedObject } from '../../model/cloud-objects.ts';
import { untilActive } from '../../openstack/load-balancers.ts';
import { OWNED_KINDS } from '../../openstack/owned-kinds.ts';
import type { OwnedKind } from '../../openstack/owned-kinds.ts';
import { assertOwned, removeSetting } from '../../openstack/owned.ts';
import { retiredSince, timestamp } from './grace.ts';
import { patchImage } from './make-image.ts';
import { setPower } from './make-instance.ts';
import { send } from './maker.ts';
import type { Making } from './maker.ts';
import { NOTE, descriptionWith, notesFor, notesOf, tagsWith } from './mark.ts';
import type { Marked } from './mark.ts';

interface State {
  readonly notes: MarkNotes;
  /** Absent: left as it is. */
  readonly enabled?: boolean;
}

/** Enough to change the mark of a project or user. */
export type Marker = Pick<Making, 'session' | 'mark' | 'clock' | 'signal'>;

/** Of an object's ID, in the name that it gets when it is set aside. */
const ID_DIGITS = 8;

export async function retire(making: Making, found: FoundObject): Promise<void> {
  await writeMark(making, found, { notes: retiredNotes(making, found), enabled: false });
}

/** Disables a project or user and frees its name, in one request. A grace period that has begun goes on. */
export async function setAside(marker: Marker, found: FoundObject, superseded: 'term' | 'student'): Promise<void> {
  const suffix = `~${found.id.slice(-ID_DIGITS)}`;
  const name = `${Array.from(ownName(found.key))
    .slice(0, LONGEST_PROJECT_NAME - suffix.length)
    .join('')}${suffix}`;
  const { newTerm: _begun, ...kept } =
    retiredSince(found) === undefined ? retiredNotes(marker, found) : { ...found.notes };
  await markAccount(marker, found, { notes: { ...kept, ...notesFor(keyOf(name)), superseded }, enabled: false, name });
}

export async function noteNewTerm(marker: Marker, found: FoundObject, course: string): Promise<void> {
  await markAccount(marker, found, { notes: { ...notesFor(found.key), ...found.notes, newTerm: course } });
}

function retiredNotes({ clock }: Marker, found: FoundObject): MarkNotes {
  const was = found.fields['enabled'] === false ? 'disabled' : 'enabled';
  return { ...notesFor(found.key), ...found.notes, retired: timestamp(clock.now()), was };
}

async function markAccount(
  { session, mark, signal }: Marker,
  { kind: what, id }: FoundObject,
  { notes, ...more }: State & { readonly name?: string },
): Promise<void> {
  const kind = what === 'project' ? 'project' : 'user';
  const { tags }: Marked = await assertOwned(session, { kind, id, owner: { mark }, signal });
  const marked =
    kind === 'project' ? { tags: tagsWith(mark, notes, tags) } : { description: descriptionWith(mark, notes) };
  await send({ session, signal }, `identity PATCH /${kind}s/${id}`, { [kind]: { ...marked, ...more } });
}

/** Records the name in the spec and ends a grace period. What was disabled before that period stays disabled. */
export async function reinstate(making: Making, object: WantedObject, found: FoundObject): Promise<void> {
  const enable = found.notes?.was === 'enabled' && object.fields['enabled'] !== false;
  await writeMark(making, found, { notes: notesOf(object), ...(enable ? { enabled: true } : {}) });
}

/** Keystone issues no token for a disabled project, and `empty` needs one. A failure disables the project again. */
export async function whileEnabled(making: Making, project: FoundObject, empty: () => Promise<void>): Promise<void> {
  if (project.fields['enabled'] !== false && project.notes?.deleting === undefined) return empty();
  const { deleting: _deleting, ...notes } = project.notes ?? {};
  await writeMark(making, project, { notes: { ...notes, deleting: 'yes' }, enabled: true });
  try {
    await empty();
  } catch (error) {
    // If this fails too, the note makes the next run continue; the first error is the one to report.
    await writeMark({ ...making, signal: undefined }, project, { notes, enabled: false }).catch(() => undefined);
    throw error;
  }
}

async function writeMark(making: Making, found: FoundObject, { notes, enabled }: State): Promise<void> {
  const { session, mark, signal } = making;
  const [kind, id] = [found.kind as OwnedKind, found.id];
  const current: Marked = await assertOwned(session, { kind, id, owner: { mark }, signal });
  if (kind === 'instance') return markInstance(making, found, { notes, enabled: enabled === true });
  const tags = tagsWith(mark, notes, current.tags);
  if (kind === 'image') return patchImage(making, id, [{ op: 'replace', path: '/tags', value: tags }]);
  const { service, path, key = '', markIn } = OWNED_KINDS[kind];
  const body = {
    [key]: { ...(markIn === 'tags' ? { tags } : { description: descriptionWith(mark, notes) }), enabled },
  };
  await session.request(service, {
    method: service === 'identity' ? 'PATCH' : 'PUT',
    path: `${path}/${id}`,
    body,
    signal,
  });
  if (kind === 'load balancer') await untilActive(making, id);
}

async function markInstance(
  making: Making,
  { id, notes: before }: FoundObject,
  { notes, enabled }: Required<State>,
): Promise<void> {
  if (notes.retired !== undefined) {
    const metadata = Object.fromEntries(Object.entries(notes).map(([note, value]) => [`${NOTE}${note}`, value]));
    await send(making, `compute POST /servers/${id}/metadata`, { metadata });
    return setPower(making, id, 'off');
  }
  if (enabled) await setPower(making, id, 'on');
  for (const note of MARK_NOTES.filter((each) => each !== 'name' && before?.[each] !== undefined).toReversed())
    // oxlint-disable-next-line no-await-in-loop
    await removeSetting(making.session, { kind: 'instance metadata', id, name: `${NOTE}${note}` }, making.signal);
}
