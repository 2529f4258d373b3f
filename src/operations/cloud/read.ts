// A cloud as it is: every list once, and quotas, keys and members only of those that the spec speaks of.
import type { CloudObject, FoundObject } from '../../model/cloud-objects.ts';
import type { Session } from '../../openstack/session.ts';
import { foundObjects, namesOf } from './found.ts';
import { Ids } from './ids.ts';
import type { Mark } from './mark.ts';
import { readRaw } from './raw.ts';
import type { Details, RawLists } from './raw.ts';

export interface CloudFound {
  readonly found: readonly FoundObject[];
  readonly ids: Ids;
}

type Spoken = Pick<CloudObject, 'kind' | 'key'>;

export interface ReadCloud {
  readonly session: Session;
  /** Of these quotas, keys and members are read; undefined: of all. */
  readonly wanted: readonly Spoken[] | undefined;
  readonly mark: Mark;
  readonly signal?: AbortSignal | undefined;
}

export async function readCloud({ session, wanted, mark, signal }: ReadCloud): Promise<CloudFound> {
  const details = (lists: RawLists): Details => (wanted === undefined ? allDetails(lists) : detailsOf(lists, wanted));
  const raw = await readRaw({ session, signal, tag: mark.tag, detailsOf: details });
  const found = foundObjects({ raw, mark, adminProject: session.projectId });
  return { found, ids: new Ids(found, new Map(raw.roles.map(({ id, name }) => [name, id]))) };
}

function allDetails({ projects, users, groups }: RawLists): Details {
  const ids = (items: readonly { readonly id: string }[]): readonly string[] => items.map(({ id }) => id);
  return { instances: [], quotas: ids(projects), keyPairs: ids(users), members: ids(groups) };
}

function detailsOf(lists: RawLists, wanted: readonly Spoken[]): Details {
  const names = namesOf(lists);
  const owners = (kind: Spoken['kind'], of: ReadonlyMap<string, string>): readonly string[] => {
    const keys = new Set(wanted.filter((each) => each.kind === kind).map(({ key }) => ownerOf(key)));
    return [...of].filter(([, key]) => keys.has(key)).map(([id]) => id);
  };
  return {
    instances: owners('instance', names.project),
    quotas: owners('quota', names.project),
    keyPairs: owners('key pair', names.user),
    members: owners('membership', names.group),
  };
}

/** Projects, users and groups have two names: the domain's and their own. */
function ownerOf(key: string): string {
  return key.split('/').slice(0, 2).join('/');
}
