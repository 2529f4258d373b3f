// A cloud as it is: every list once, and quotas, keys and members only of those that the spec speaks of.
import { namesIn, ownName } from '../../model/cloud-objects.ts';
import type { CloudObject, FoundObject, WantedObject } from '../../model/cloud-objects.ts';
import type { Session } from '../../openstack/session.ts';
import { rightsIn } from '../../store/given-rights.ts';
import { withDirectory } from './directory.ts';
import type { DirectoryOutcome } from './directory.ts';
import { foundBalancers } from './found-balancers.ts';
import { foundObjects, namesOf, QUOTAS } from './found.ts';
import { Ids } from './ids.ts';
import type { Mark } from './mark.ts';
import { notesInDescription, notesInTags } from './mark.ts';
import { withExistingNumbers } from './numbering.ts';
import { listIn, readLists, readRaw } from './raw.ts';
import type { Details, RawLists } from './raw.ts';
import { withSpecNames } from './spec-names.ts';
import { providerList } from './provider-read.ts';

export interface CloudFound {
  readonly found: readonly FoundObject[];
  readonly ids: Ids;
  /** With numbered students under the names that they already have. */
  readonly wanted: readonly WantedObject[];
  readonly directory: DirectoryOutcome;
}

type Spoken = Pick<CloudObject, 'kind' | 'key'>;

export interface ReadCloud {
  readonly session: Session;
  readonly mark: Mark;
  /** The read-only domain of an LDAP directory. */
  readonly ldapDomain?: string | undefined;
  /** That domain's accounts come from single sign-on: whether those that Keystone lacks are registered. */
  readonly federated?: { readonly registers: boolean } | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** `given`: the rights of the last run. */
export async function readCloud(
  read: ReadCloud,
  written: readonly WantedObject[],
  given: readonly Spoken[],
): Promise<CloudFound> {
  const { session, mark, signal } = read;
  const naming = { mark, adminProject: session.projectId };
  const [list, domain] = [listIn(read), read.ldapDomain];
  const own = await readLists(list, domain);
  const people = read.federated === undefined ? list : providerList(read, list, read.federated.registers);
  const resolved = await withDirectory({ ...naming, domain, list: people, lists: own, wanted: written, given, signal });
  const { lists: listed, wanted: inSpec, directory } = resolved;
  const named = withSpecNames(listed, { ...naming, wanted: inSpec });
  const projects = named.projects.filter((project) => notesInTags(mark, project) !== undefined);
  const users = named.users.filter((user) => notesInDescription(mark, user) !== undefined);
  const keys = namesOf({ ...named, projects, users });
  const wanted = withExistingNumbers(inSpec, { projects: [...keys.project.values()], users: [...keys.user.values()] });
  const lists = wanted === inSpec ? named : withSpecNames(listed, { ...naming, wanted });
  const details = detailsOf(lists, [...wanted, ...rightsIn(wanted), ...given], {
    adminProject: session.projectId,
    domain,
  });
  const raw = await readRaw({ session, signal, tag: mark.tag, lists, wanted: details });
  const found = [...foundObjects({ raw, ...naming }), ...(await foundBalancers({ ...read, raw, wanted }))];
  return { found, wanted, directory, ids: new Ids(found, new Map(raw.roles.map(({ id, name }) => [name, id]))) };
}

/** For an export: every object but the directory's, under its name in the cloud. */
export async function readWholeCloud({
  session,
  mark,
  ldapDomain,
  signal,
}: ReadCloud): Promise<readonly FoundObject[]> {
  const lists = await readLists(listIn({ session, signal }), ldapDomain);
  const raw = await readRaw({ session, signal, tag: mark.tag, lists, wanted: allDetails(lists) });
  const balancers = await foundBalancers({ session, mark, signal, raw, wanted: [] });
  return [...foundObjects({ raw, mark, adminProject: session.projectId }), ...balancers];
}

function allDetails({ projects, users, groups }: RawLists): Details {
  const ids = (items: readonly { readonly id: string }[]): readonly string[] => items.map(({ id }) => id);
  const all = ids(projects);
  const quotas = { compute: all, volume: all, 'load-balancer': all, object: all };
  return { instances: [], quotas, keyPairs: ids(users), members: ids(groups) };
}

function detailsOf(
  lists: RawLists,
  wanted: readonly Spoken[],
  { adminProject, domain }: { readonly adminProject: string; readonly domain: string | undefined },
): Details {
  const names = namesOf(lists);
  const owners = (kind: Spoken['kind'], of: ReadonlyMap<string, string>, among = wanted): readonly string[] => {
    const keys = new Set(among.filter((each) => each.kind === kind).map(({ key }) => ownerOf(key)));
    return [...of].filter(([, key]) => keys.has(key)).map(([id]) => id);
  };
  const withLimit = (limits: readonly string[]): readonly string[] =>
    owners(
      'quota',
      names.project,
      wanted.filter(({ key }) => limits.includes(ownName(key))),
    );
  // The administrator may hold the admin role through one of these.
  const adminGroups = lists.assignments.flatMap(({ group, scope }) =>
    group !== undefined && names.group.has(group.id) && scope.project?.id === adminProject ? [group.id] : [],
  );
  return {
    instances: [...new Set([...owners('instance', names.project), ...owners('listener', names.project)])],
    quotas: {
      compute: owners('quota', names.project),
      volume: withLimit(Object.keys(QUOTAS.volume)),
      'load-balancer': withLimit(Object.keys(QUOTAS['load-balancer'])),
      object: withLimit(['objectStorage']),
    },
    keyPairs: owners('key pair', names.user),
    members: [...new Set([...owners('membership', names.group), ...adminGroups])].filter(
      (id) => namesIn(names.group.get(id) ?? '')[0] !== domain,
    ),
  };
}

/** Projects, users and groups have two names: the domain's and their own. */
function ownerOf(key: string): string {
  return key.split('/').slice(0, 2).join('/');
}
