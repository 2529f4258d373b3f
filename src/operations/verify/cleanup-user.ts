// A temporary user for emptying a project that has stacks. Heat deletes a stack's resources as the caller, and key
// pairs belong to users: under the administrator's user, a tenant's OS::Nova::KeyPair would delete the administrator's
// key of the same name. The user is named after the project, so a later run finds the one that a killed run left.
import { createHmac } from 'node:crypto';
import { removeOwned } from '../../openstack/owned.ts';
import type { Login, Session } from '../../openstack/session.ts';
import { listKind } from './sweep-kinds.ts';

interface Place {
  readonly admin: Session;
  readonly project: string;
  readonly signal?: AbortSignal | undefined;
}

const MARK = { tag: '', description: 'Temporary user with which hastack empties a project' };

/** It has no role yet. `login` is the administrator's. */
export async function createCleanupUser(
  place: Place,
  login: Login,
): Promise<{ readonly id: string; readonly login: Login }> {
  await removeCleanupUser(place);
  const name = nameFor(place);
  // The prefix satisfies the usual password_regex.
  const password = `Aa1!${createHmac('sha256', login.password).update(name).digest('base64url')}`;
  const options = { ignore_change_password_upon_first_use: true };
  const { user } = await place.admin.request<{ readonly user: { readonly id: string } }>('identity', {
    method: 'POST',
    path: '/users',
    body: { user: { name, password, options, domain_id: 'default', description: MARK.description } },
    signal: place.signal,
  });
  return { id: user.id, login: { ...login, user: name, domain: 'Default', password } };
}

export async function removeCleanupUser(place: Place): Promise<void> {
  const { admin, signal } = place;
  const name = nameFor(place);
  const users = await listKind(admin, 'user', { query: `domain_id=default&name=${name}`, signal });
  const user = users.find((each) => each.name === name);
  if (user !== undefined)
    await removeOwned(admin, { kind: 'user', id: user.id, owner: { adminName: name, mark: MARK }, signal });
}

function nameFor({ project }: Place): string {
  return `hastack-cleanup-${project}`;
}
