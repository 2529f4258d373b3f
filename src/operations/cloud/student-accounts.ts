// Ties a student's project to the student's account in the directory, not to the login name, which a campus may give to
// somebody else. Keystone derives the account's ID from `users.id`. Pure.
import { grouped } from '../../lib/grouped.ts';
import { keyOf } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import { namesOf } from './found.ts';
import { textIn } from './maker.ts';
import { notesInTags } from './mark.ts';
import type { Mark } from './mark.ts';
import type { RawLists } from './raw.ts';

interface Accounts {
  /** Under their names in the spec, with the users of the directory that were looked up. */
  readonly lists: RawLists;
  readonly domain: string;
  readonly mark: Mark;
}

/** Adds `account`, the ID to record in the project's mark, and `nameReused` if the project is another account's. */
export function withStudentAccounts(
  wanted: readonly WantedObject[],
  { lists, domain, mark }: Accounts,
): readonly WantedObject[] {
  const names = namesOf(lists);
  const ids = new Map([...names.user].map(([id, key]) => [key, id]));
  const marked = lists.projects.filter((project) => notesInTags(mark, project) !== undefined);
  const projects = new Map(marked.map((project) => [names.project.get(project.id), project]));
  const roles = grouped(lists.assignments, ({ scope }) => scope.project?.id ?? '');
  /** Earlier releases recorded no account. A former student keeps the role, under an ID that no name leads to. */
  const isAnothers = (project: string, account: string): boolean => {
    const holders = (roles.get(project) ?? []).flatMap(({ user }) => user?.id ?? []);
    return !holders.includes(account) && holders.some((id) => !names.user.has(id));
  };
  return wanted.map((object) => {
    const student = textIn(object.once?.['student']);
    if (!student.startsWith(`${keyOf(domain)}/`)) return object;
    const project = projects.get(object.key);
    const recorded = project === undefined ? undefined : notesInTags(mark, project)?.account;
    // The record outlasts an outage of the directory, and a name that is free for a while.
    const account = ids.get(student) ?? recorded;
    if (account === undefined) return object;
    const nameReused =
      project !== undefined && (recorded === undefined ? isAnothers(project.id, account) : recorded !== account);
    return { ...object, once: { ...object.once, account, nameReused } };
  });
}
