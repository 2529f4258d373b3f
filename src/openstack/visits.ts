// The administrator in other projects: instances and volumes belong to the project of the token that makes them, and only
// who has a role there gets one. Roles that were given for that are taken back; those that were there stay.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/#roles
import { isStatus } from './api-error.ts';
import { removeSetting } from './owned.ts';
import type { Session } from './session.ts';

export type SessionIn = (project: string) => Promise<Session>;

interface Visitor {
  readonly admin: Session;
  /** Logs in to a project in which the administrator has a role. */
  readonly sessionIn: SessionIn;
  readonly signal?: AbortSignal | undefined;
}

/** Services go on using the token of a request: `act` has to wait for what it began. */
export async function withVisits<T>(
  { admin, sessionIn, signal }: Visitor,
  act: (enter: SessionIn) => Promise<T>,
): Promise<T> {
  const sessions = new Map<string, Promise<Session>>();
  const given: { readonly project: string; readonly role: string }[] = [];
  const enter: SessionIn = async (project) => {
    const { roles } = await admin.request<{ readonly roles: readonly { readonly id: string }[] }>('identity', {
      path: '/roles?name=admin',
      signal,
    });
    const role = roles[0]?.id ?? '';
    const path = `/projects/${project}/users/${admin.userId}/roles/${role}`;
    try {
      await admin.request('identity', { method: 'HEAD', path, signal });
    } catch (error) {
      if (!isStatus(error, 404)) throw error;
      await admin.request('identity', { method: 'PUT', path, signal });
      given.push({ project, role });
    }
    return sessionIn(project);
  };
  try {
    return await act(async (project) => {
      const session = sessions.get(project) ?? enter(project);
      sessions.set(project, session);
      return session;
    });
  } finally {
    // oxlint-disable-next-line no-await-in-loop
    for (const each of given) await removeSetting(admin, { kind: 'role', holder: 'user', id: admin.userId, ...each });
  }
}
