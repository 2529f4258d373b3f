// Gives each object that hastack created its name in the spec, whatever it has been renamed to in the cloud. Everything
// after this step compares by name, so a rename changes nothing. Pure.
import { grouped } from '../../lib/grouped.ts';
import { keyOf, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { CloudObject, ObjectKind } from '../../model/cloud-objects.ts';
import { namesOf } from './found.ts';
import { notesFor, notesInDescription, notesInTags } from './mark.ts';
import type { Mark } from './mark.ts';
import type { InDomain, Named, Owned, RawLists } from './raw.ts';

interface Naming {
  readonly wanted: readonly Pick<CloudObject, 'kind' | 'key'>[];
  readonly mark: Mark;
  readonly adminProject: string;
}

export function withSpecNames(lists: RawLists, naming: Naming): RawLists {
  const named = <T extends Named>(
    kind: ObjectKind,
    items: readonly T[],
    scopeOf: (item: T) => string = () => '',
  ): readonly T[] => renamed(items, { ...naming, kind }, scopeOf);
  const domains = named('domain', lists.domains);
  const domainKeys = new Map(domains.map(({ id, name }) => [id, keyOf(name)]));
  const domainOf = ({ domain_id: id }: InDomain): string => domainKeys.get(id) ?? id;
  const identity = {
    domains,
    projects: named('project', lists.projects, domainOf),
    users: named('user', lists.users, domainOf),
    groups: named('group', lists.groups, domainOf),
  };
  const projectKeys = namesOf(identity).project;
  const projectOf = ({ project_id: id }: Owned): string => projectKeys.get(id) ?? id;
  return {
    ...lists,
    ...identity,
    volumeTypes: named('volume type', lists.volumeTypes),
    images: named('image', lists.images, ({ owner, visibility }) =>
      owner === naming.adminProject || visibility === 'public' ? '' : String(owner),
    ),
    networks: named('network', withoutCopiedMarks(lists.networks, naming.mark), (item) =>
      item.project_id === naming.adminProject ? '' : projectOf(item),
    ),
    routers: named('router', withoutCopiedMarks(lists.routers, naming.mark), projectOf),
    securityGroups: named('security group', withoutCopiedMarks(lists.securityGroups, naming.mark), projectOf),
  };
}

/** Of several objects in a project with the same name in their mark, hastack created the oldest. */
function withoutCopiedMarks<T extends Owned>(items: readonly T[], mark: Mark): readonly T[] {
  const nameOf = (item: T): string | undefined => notesInDescription(mark, item)?.name;
  const oldestFirst = items
    .filter((item) => nameOf(item) !== undefined)
    .toSorted((a, b) => (a.created_at ?? '').localeCompare(b.created_at ?? ''));
  const copies = new Set(
    [...grouped(oldestFirst, (item) => `${item.project_id} ${nameOf(item)}`).values()].flatMap((same) => same.slice(1)),
  );
  return items.map((item) => (copies.has(item) ? { ...item, description: '' } : item));
}

/** `scopeOf`: the key of the domain or project that an item is in. */
export function renamed<T extends Named>(
  items: readonly T[],
  { kind, wanted, mark }: Omit<Naming, 'adminProject'> & { readonly kind: ObjectKind },
  scopeOf: (item: T) => string,
): readonly T[] {
  const read = ['project', 'image', 'load balancer'].includes(kind) ? notesInTags : notesInDescription;
  const inSpec = new Map(
    wanted
      .filter((each) => each.kind === kind)
      .map(({ key }) => [keyOf(outerKey(key), notesFor(key).name), ownName(key)]),
  );
  const claimed = new Set(
    items.flatMap((item) => {
      const recorded = read(mark, item)?.name;
      const slot = keyOf(scopeOf(item), recorded ?? '');
      return inSpec.has(slot) ? [slot] : [];
    }),
  );
  const nameOf = (item: T): string => {
    const recorded = read(mark, item)?.name;
    // Glance allows images without a name.
    const current = keyOf(scopeOf(item), notesFor(keyOf(item.name ?? '')).name);
    // An object that took over the name of a renamed one must not be mistaken for it.
    if (recorded === undefined)
      return claimed.has(current) && read(mark, item) === undefined ? `${item.name} (${item.id})` : (item.name ?? '');
    const followed = inSpec.has(current) && !claimed.has(current);
    return inSpec.get(keyOf(scopeOf(item), recorded)) ?? (followed ? item.name : recorded);
  };
  return items.map((item) => {
    const name = nameOf(item);
    return name === item.name ? item : { ...item, name, renamedTo: item.name };
  });
}
