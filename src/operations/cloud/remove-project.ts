// Removes a project with all that is in it: instances and volumes take a while to go, and hold what they use until then.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import { objectName } from '../../model/cloud-objects.ts';
import type { FoundObject } from '../../model/cloud-objects.ts';
import type { Emit } from '../../model/event.ts';
import { assertOwned } from '../../openstack/owned.ts';
import { deleteProject, emptyProject, enterProject } from '../verify/sweep.ts';
import type { Entry } from '../verify/sweep.ts';
import type { Making } from './maker.ts';

const EMPTY_MS = 600_000;
const PERIOD_MS = 2000;
const TELL_EVERY_MS = 5000;

export async function removeProject(
  { session: admin, clock, mark, signal }: Pick<Making, 'session' | 'mark' | 'clock' | 'signal'>,
  { client, login, emit }: Pick<Entry, 'client' | 'login'> & { readonly emit: Emit },
  { id, key }: FoundObject,
): Promise<void> {
  const name = objectName({ kind: 'project', key });
  const started = clock.monotonic();
  let told = started;
  await assertOwned(admin, { kind: 'project', id, owner: { mark }, signal });
  const session = await enterProject({ client, login, admin, project: id, signal });
  await waitUntil({
    clock,
    deadlineMs: EMPTY_MS,
    periodMs: PERIOD_MS,
    ...(signal === undefined ? {} : { signal }),
    what: `the ${name} to be empty`,
    hint: 'remove by hand what stays',
    probe: async (stop) => {
      const left = await emptyProject({ admin, session, projectId: id, signal: stop });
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
  await deleteProject({ admin, projectId: id, owner: { mark }, signal });
}
