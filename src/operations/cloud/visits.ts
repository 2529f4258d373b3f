// The administrator in other projects. Instances and volumes belong to the project of the token that creates them, and a
// token needs a role there. A borrowed role is recorded before it is granted, so the next run revokes what a killed one
// left. A role that the administrator already had is never recorded, and so never revoked.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/#roles
import { isDeepStrictEqual } from 'node:util';
import { isStatus } from '../../openstack/api-error.ts';
import { removeSetting } from '../../openstack/owned.ts';
import type { Session } from '../../openstack/session.ts';
import { borrowedRoles, forgetBorrowed, recordBorrowed } from '../../store/borrowed-roles.ts';
import type { Assignment, BorrowedRole } from '../../store/borrowed-roles.ts';
import { errorText } from '../verify/error-text.ts';

export type SessionIn = (project: string) => Promise<Session>;

interface Borrower {
  readonly admin: Session;
  readonly stateRoot: string;
  readonly tell: (message: string) => void;
}

interface Visitor extends Borrower {
  /** Logs in to a project in which the administrator has a role. */
  readonly sessionIn: SessionIn;
  readonly signal?: AbortSignal | undefined;
}

/** Services go on using the token of a request: `act` has to wait for what it began. */
export async function withVisits<T>(visitor: Visitor, act: (enter: SessionIn) => Promise<T>): Promise<T> {
  const { admin, sessionIn, stateRoot, signal } = visitor;
  const sessions = new Map<string, Promise<Session>>();
  const borrowed: BorrowedRole[] = [];
  const enter: SessionIn = async (project) => {
    const { roles } = await admin.request<{ readonly roles: readonly { readonly id: string }[] }>('identity', {
      path: '/roles?name=admin',
      signal,
    });
    const assignment = { project, user: admin.userId, role: roles[0]?.id ?? '' };
    const path = `/projects/${project}/users/${admin.userId}/roles/${assignment.role}`;
    const held = await exists(admin.request('identity', { method: 'HEAD', path, signal }));
    if (!held || recordsOf(stateRoot, assignment).length > 0) {
      borrowed.push(recordBorrowed(stateRoot, assignment));
      await admin.request('identity', { method: 'PUT', path, signal });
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
    for (const each of borrowed)
      // oxlint-disable-next-line no-await-in-loop
      await release(visitor, each).catch((error: unknown) =>
        visitor.tell(`${roleText(each)} was not revoked (${errorText(error)}); run the command again to revoke it`),
      );
  }
}

export async function revokeAbandonedRoles(borrower: Borrower): Promise<void> {
  for (const each of borrowedRoles(borrower.stateRoot)) {
    if (!each.abandoned || each.assignment.user !== borrower.admin.userId) continue;
    // oxlint-disable-next-line no-await-in-loop
    if (await release(borrower, each)) borrower.tell(`revoked ${roleText(each)}, left by an interrupted run`);
  }
}

/** Of several runs that use the role, the last one revokes it. Resolves with whether this one did. */
async function release({ admin, stateRoot }: Borrower, own: BorrowedRole): Promise<boolean> {
  const { project, user, role } = own.assignment;
  const records = recordsOf(stateRoot, own.assignment);
  const ended = records.filter(({ file, abandoned }) => abandoned || file === own.file);
  const revoked =
    ended.length === records.length &&
    (await exists(removeSetting(admin, { kind: 'role', holder: 'user', id: user, project, role })));
  for (const each of ended) forgetBorrowed(each);
  return revoked;
}

function recordsOf(stateRoot: string, assignment: Assignment): readonly BorrowedRole[] {
  return borrowedRoles(stateRoot).filter((each) => isDeepStrictEqual(each.assignment, assignment));
}

async function exists(request: Promise<unknown>): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    if (isStatus(error, 404)) return false;
    throw error;
  }
}

function roleText({ assignment }: BorrowedRole): string {
  return `the administrator's temporary role in project ${assignment.project}`;
}
