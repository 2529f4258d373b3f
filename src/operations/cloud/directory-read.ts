// Reads the directory's users and groups through Keystone, by name only: a campus has too many to list, and servers cap
// their lists. A lookup that fails is reported as such, never as "not there".
import { limiter } from '../../lib/limit.ts';
import { errorText } from '../verify/error-text.ts';
import type { List, RawUser } from './raw.ts';

/** A Keystone process may use as few as two connections to a server. */
const AT_ONCE = 4;

export interface DirectoryQuestion {
  readonly list: List;
  readonly domainId: string;
  readonly users: readonly string[];
  readonly groups: readonly string[];
  /** Those of `groups` whose members are needed. */
  readonly membersOf: readonly string[];
  readonly signal?: AbortSignal | undefined;
}

export interface DirectoryAnswer {
  /** Each once, under the first spelling that was asked for: LDAP ignores case. */
  readonly users: readonly RawUser[];
  readonly groups: readonly RawUser[];
  /** By group: the names of its members as in `users`, or why they are unknown. */
  readonly members: ReadonlyMap<string, readonly string[] | { readonly failure: string }>;
  /** Why names could not be looked up. Nothing is known then. */
  readonly failure?: string;
}

export function unanswered(failure: string): DirectoryAnswer {
  return { users: [], groups: [], members: new Map(), failure };
}

export async function readDirectory(question: DirectoryQuestion): Promise<DirectoryAnswer> {
  const { list, signal } = question;
  try {
    const groups = await lookUp(question, 'groups');
    const users = new Map((await lookUp(question, 'users')).map((user) => [user.id, user]));
    const members = new Map<string, readonly string[] | { readonly failure: string }>();
    for (const { id, name } of groups.filter((group) => question.membersOf.includes(group.name))) {
      try {
        const listed = await list<RawUser>('identity', `/groups/${id}/users`, 'users');
        for (const user of listed) users.set(user.id, users.get(user.id) ?? unmarked(user));
        members.set(name, [...new Set(listed.map((user) => users.get(user.id)?.name ?? user.name))].toSorted());
      } catch (error) {
        signal?.throwIfAborted();
        members.set(name, { failure: errorText(error) });
      }
    }
    return { users: [...users.values()], groups, members };
  } catch (error) {
    signal?.throwIfAborted();
    return unanswered(errorText(error));
  }
}

async function lookUp(question: DirectoryQuestion, what: 'users' | 'groups'): Promise<readonly RawUser[]> {
  const { list, domainId } = question;
  const limit = limiter(AT_ONCE);
  let failed = false;
  const ask = async (name: string): Promise<readonly RawUser[]> => {
    if (failed) return [];
    const path = `/${what}?domain_id=${domainId}&name=${encodeURIComponent(name)}`;
    const items = await list<RawUser>('identity', path, what).catch((error: unknown) => {
      failed = true;
      throw error;
    });
    // With several, there is no telling who would get the role.
    if (items.length > 1) throw new Error(`it has ${items.length} ${what} named ${name}`);
    return items.map((item) => ({ ...unmarked(item), name }));
  };
  const found = (
    await Promise.all([...new Set(question[what])].map(async (name) => limit(async () => ask(name))))
  ).flat();
  return [...new Map(found.toReversed().map((item) => [item.id, item])).values()];
}

/** A description comes from the directory, and must not pass for hastack's mark. */
function unmarked({ id, name, domain_id }: RawUser): RawUser {
  return { id, name, domain_id };
}
