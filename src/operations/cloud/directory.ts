// Resolves what a spec says about the directory's domain. Its users and groups are looked up, never created or removed.
// Whatever depends on a name or a course that the directory did not confirm is held: neither granted, revoked nor removed.
import { listed } from '../../lib/text.ts';
import { ANY_STUDENT, groupCoursesIn, keyOf, namesIn, objectName, partiesOf } from '../../model/cloud-objects.ts';
import type { CloudObject, FoundObject, GroupCourse, WantedObject } from '../../model/cloud-objects.ts';
import { HastackError, formatPosition } from '../../model/error.ts';
import { readDirectory, unanswered } from './directory-read.ts';
import type { DirectoryAnswer } from './directory-read.ts';
import { namesOf } from './found.ts';
import { withGroupStudents } from './group-courses.ts';
import { notesInTags } from './mark.ts';
import type { Mark } from './mark.ts';
import type { List, RawLists } from './raw.ts';
import { withSpecNames } from './spec-names.ts';
import { withStudentAccounts } from './student-accounts.ts';

type Reference = Pick<CloudObject, 'kind' | 'key'>;

export interface DirectoryOutcome {
  readonly isHeld: (object: Reference) => boolean;
  /** Running courses that take their students from a group. */
  readonly courses: readonly GroupCourse[];
  readonly warnings: readonly string[];
  /** Groups that the spec names and the directory does not have. */
  readonly mistakes: readonly HastackError[];
}

interface Resolution {
  /** Undefined: the cloud has no directory. */
  readonly domain: string | undefined;
  readonly list: List;
  /** Without the users and groups of `domain`. */
  readonly lists: RawLists;
  readonly wanted: readonly WantedObject[];
  readonly given: readonly Reference[];
  readonly mark: Mark;
  readonly adminProject: string;
  readonly signal?: AbortSignal | undefined;
}

export async function withDirectory(
  input: Resolution,
): Promise<Pick<Resolution, 'lists' | 'wanted'> & { readonly directory: DirectoryOutcome }> {
  const { domain, lists, mark } = input;
  const courses = groupCoursesIn(input.wanted);
  if (domain === undefined) {
    if (courses.length > 0) throw new Error('a course names a group, and there is no directory');
    return { lists, wanted: input.wanted, directory: { isHeld: () => false, courses, warnings: [], mistakes: [] } };
  }
  const answer = await ask(input, domain);
  const named = withSpecNames(lists, input);
  const keys = namesOf(named).project;
  const projects = new Map(
    named.projects.map((each) => [keys.get(each.id) ?? '', notesInTags(mark, each) !== undefined]),
  );
  const enrolled = withGroupStudents({ wanted: input.wanted, domain, members: answer.members, projects });
  const known = new Set(
    (['user', 'group'] as const).flatMap((kind) => answer[`${kind}s`].map(({ name }) => `${kind} ${name}`)),
  );
  const unknownIn = (object: Reference) =>
    peopleIn(object, domain).filter(({ kind, name }) => !known.has(`${kind} ${name}`));
  const isHeld = (object: Reference): boolean =>
    unknownIn(object).length > 0 ||
    partiesOf(object).some(
      ({ kind, key }) => kind === 'project' && enrolled.unknown.some(({ prefix }) => key.startsWith(prefix)),
    );
  const missing = [
    ...enrolled.wanted.flatMap((object) => unknownIn(object).map((person) => ({ ...person, at: object.at }))),
    ...courses
      .filter(({ group }) => !known.has(`group ${group}`))
      .map(({ group, at }) => ({ kind: 'group' as const, name: group, at })),
  ];
  const { warnings, mistakes } = problems(answer, missing, domain);
  const users = [...named.users, ...answer.users];
  const wanted = withStudentAccounts(enrolled.wanted, { lists: { ...named, users }, domain, mark });
  return {
    lists: {
      ...lists,
      // Even if hastack created it for `cloud.domains`, the domain is no longer its to remove.
      domains: lists.domains.map((each) => (each.name === domain ? { ...each, description: '' } : each)),
      users: [...lists.users, ...answer.users],
      groups: [...lists.groups, ...answer.groups],
    },
    wanted: wanted.filter((object) => !isHeld(object) && objectName(object) !== `domain ${domain}`),
    directory: { isHeld, courses, warnings: [...warnings, ...enrolled.warnings], mistakes },
  };
}

/** What is held does not count as hastack's in this run, and its rights stay on record for as long as their project exists. */
export function withHeld(
  found: readonly FoundObject[],
  given: readonly Reference[],
  { isHeld }: DirectoryOutcome,
): { readonly found: readonly FoundObject[]; readonly held: readonly Reference[] } {
  const projects = new Set(found.filter(({ kind }) => kind === 'project').map(({ key }) => key));
  const exists = (right: Reference): boolean =>
    partiesOf(right).every(({ kind, key }) => kind !== 'project' || projects.has(key));
  return {
    found: found.map((object) => (isHeld(object) ? { ...object, made: false, notes: undefined } : object)),
    held: given.filter((right) => isHeld(right) && exists(right)),
  };
}

interface Person {
  readonly kind: 'user' | 'group';
  readonly name: string;
}

function peopleIn(object: Reference, domain: string): readonly Person[] {
  return partiesOf(object).flatMap(({ kind, key }) =>
    kind !== 'project' && key.startsWith(`${keyOf(domain)}/`) ? [{ kind, name: namesIn(key)[1] ?? '' }] : [],
  );
}

async function ask({ list, lists, wanted, given, signal }: Resolution, domain: string): Promise<DirectoryAnswer> {
  const domainId = lists.domains.find(({ name }) => name === domain)?.id;
  if (domainId === undefined) return unanswered('Keystone does not have its domain before the next full apply');
  const people = [...wanted, ...given]
    .flatMap((object) => peopleIn(object, domain))
    .filter(({ name }) => name !== ANY_STUDENT);
  const names = (of: Person['kind']): readonly string[] =>
    people.filter(({ kind }) => kind === of).map(({ name }) => name);
  const membersOf = groupCoursesIn(wanted).map(({ group }) => group);
  return readDirectory({
    list,
    domainId,
    users: names('user'),
    groups: [...membersOf, ...names('group')],
    membersOf,
    signal,
  });
}

/** People leave a university without the spec being changed, so a missing user is only a warning. */
function problems(
  { failure }: DirectoryAnswer,
  missing: readonly (Person & Pick<WantedObject, 'at'>)[],
  domain: string,
): Pick<DirectoryOutcome, 'warnings' | 'mistakes'> {
  if (failure !== undefined) {
    const kept = 'its roles and courses are left as they are; `hastack status` checks its servers';
    return { warnings: [`the directory of ${domain} could not be read (${failure}); ${kept}`], mistakes: [] };
  }
  const once = [
    ...new Map(missing.toReversed().map((each) => [`${each.kind} ${each.name}`, each])).values(),
  ].toReversed();
  const users = once.filter(({ kind }) => kind === 'user');
  const absent = `the directory of ${domain} has no user ${listed(users.map(({ name }) => name))}; their roles are left as they are`;
  return {
    warnings: users[0] === undefined ? [] : [`${formatPosition(users[0].at)}: ${absent}`],
    mistakes: once
      .filter(({ kind }) => kind === 'group')
      .map(
        ({ name, at }) =>
          new HastackError({
            code: 'refused',
            message: `the directory of ${domain} has no group ${name}; what depends on it is left as it is`,
            hint: 'correct the name, with one spelling throughout the spec, or services.keystone.ldap.groups',
            at,
          }),
      ),
  };
}
