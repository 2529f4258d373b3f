// Removes a project with all that is in it: instances and volumes take a while to go, and hold what they use until then.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import { objectName } from '../../model/cloud-objects.ts';
import type { FoundObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { assertOwned } from '../../openstack/owned.ts';
import { errorText } from '../verify/error-text.ts';
import { deleteProject, emptyProject, enterProject } from '../verify/sweep.ts';
import { ALARMS } from '../verify/sweep-kinds.ts';
import type { Where } from '../verify/sweep-kinds.ts';
import type { Entry } from '../verify/sweep.ts';
import type { Making } from './maker.ts';

const EMPTY_MS = 600_000;
const PERIOD_MS = 2000;
const TELL_EVERY_MS = 5000;

export async function removeProject(
  {
    session: admin,
    clock,
    mark,
    lacksAodh,
    signal,
  }: Pick<Making, 'session' | 'mark' | 'clock' | 'lacksAodh' | 'signal'>,
  { client, login, emit }: Pick<Entry, 'client' | 'login'> & { readonly emit: Emit },
  { id, key }: FoundObject,
): Promise<void> {
  const name = objectName({ kind: 'project', key });
  const started = clock.monotonic();
  let told = started;
  await assertOwned(admin, { kind: 'project', id, owner: { mark }, signal });
  const session = await enterProject({ client, login, admin, project: id, signal });
  const where = { admin, session, projectId: id, signal };
  await assertNoContainers(where, name, emit);
  await waitUntil({
    clock,
    deadlineMs: EMPTY_MS,
    periodMs: PERIOD_MS,
    ...(signal === undefined ? {} : { signal }),
    what: `the ${name} to be empty`,
    hint: 'remove by hand what stays. With scheduled backups, an image is freed by `hastack backups run`; then apply again',
    probe: async (stop) => {
      const left = await emptyProject({ ...where, signal: stop }, lacksAodh === true ? [] : [ALARMS]);
      if (left.length === 0) return ready(undefined);
      const now = clock.monotonic();
      if (now - told >= TELL_EVERY_MS) {
        told = now;
        const more = left.length === 1 ? '' : ` (and ${left.length - 1} more)`;
        emit({
          event: 'waiting',
          what: `${name} to be empty: ${left[0]}${more}`,
          seconds: Math.round((now - started) / 1000),
        });
      }
      return notYet(left.join(', '));
    },
  });
  // Its instances could write until now.
  await assertNoContainers(where, name, () => undefined);
  await deleteProject({ admin, projectId: id, owner: { mark }, signal });
}

/** As a member, so that it also holds for an object store in which the plan could not look. */
async function assertNoContainers({ admin, session, projectId, signal }: Where, name: string, emit: Emit) {
  if (!session.has('object')) return;
  const call = { path: '?format=json&limit=1', signal };
  const [first] =
    (await session.request<readonly { readonly name: string }[] | undefined>('object', call).catch((error: unknown) => {
      // Somebody else's object store may not admit members at all.
      if (admin.opensAccounts === true || !isStatus(error, 401, 403, 404)) throw error;
      emit({ event: 'warning', message: `${name} may leave objects behind: ${errorText(error)}` });
    })) ?? [];
  if (first === undefined) return;
  throw new HastackError({
    code: 'refused',
    message: `${name} was not removed: its object storage (AUTH_${projectId}) has the container ${JSON.stringify(first.name)}`,
    hint: 'save and delete its containers (docs/guide/object-storage.md)',
  });
}
