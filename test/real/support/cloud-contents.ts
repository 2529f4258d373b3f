// What the services themselves say of the objects of a test (their names begin with `proof`, or that of their project does),
// without the words of a spec in between: to find their ids, and to compare two clouds field by field.
import { listAll } from '../../../src/openstack/pages.ts';
import type { Service, Session } from '../../../src/openstack/session.ts';

export interface Item {
  readonly id: string;
  readonly name: string;
  readonly [field: string]: unknown;
}

export type Contents = Readonly<Record<string, readonly Item[]>>;

const LISTS: readonly (readonly [Service, path: string, key: string])[] = [
  ['identity', '/domains', 'domains'],
  ['identity', '/projects', 'projects'],
  ['identity', '/users', 'users'],
  ['identity', '/groups', 'groups'],
  ['compute', '/flavors/detail?is_public=None', 'flavors'],
  ['volume', '/types', 'volume_types'],
  ['image', '/images', 'images'],
  ['network', '/networks', 'networks'],
  ['network', '/subnets', 'subnets'],
  ['network', '/routers', 'routers'],
  ['network', '/security-groups', 'security_groups'],
];

export async function list(admin: Session, [service, path, key]: (typeof LISTS)[number]): Promise<readonly Item[]> {
  return listAll<Item>(admin, service, { path, key, ...(service === 'compute' ? { version: '2.61' } : {}) });
}

export async function contentsOf(admin: Session): Promise<Contents> {
  const all = await Promise.all(LISTS.map(async (each) => [each[2], await list(admin, each)] as const));
  const ours = new Set<unknown>(
    all.flatMap(([, items]) => items.filter(({ name }) => name.startsWith('proof')).map(({ id }) => id)),
  );
  return Object.fromEntries(
    all.map(([key, items]) => [key, items.filter((item) => ours.has(item.id) || ours.has(item['project_id']))]),
  );
}

export function named(contents: Contents, key: string, name: string): Item {
  const found = contents[key]?.find((item) => item.name === name);
  if (found === undefined)
    throw new Error(`no ${name} among the ${key}: ${contents[key]?.map((item) => item.name).join(', ')}`);
  return found;
}

/** Every field of every object by `kind project/name`, with names for ids, and without what a cloud chooses itself. */
export async function comparable(admin: Session): Promise<Readonly<Record<string, unknown>>> {
  const contents = await contentsOf(admin);
  const roles = await list(admin, ['identity', '/roles', 'roles']);
  const names = new Map<unknown, string>(
    [...Object.values(contents).flat(), ...roles].map(({ id, name }) => [id, name]),
  );
  const found: Record<string, unknown> = {};
  for (const [key, items] of Object.entries(contents))
    await Promise.all(
      items.map(async (item) => {
        found[`${key} ${names.get(item['project_id']) ?? ''}/${item.name}`] = plain(
          { ...item, ...(await detailsOf(admin, key, item)) },
          names,
        );
      }),
    );
  return found;
}

async function detailsOf(admin: Session, key: string, item: Item): Promise<object> {
  const { id } = item;
  if (key === 'users') return { keys: await list(admin, ['compute', `/os-keypairs?user_id=${id}`, 'keypairs']) };
  if (key === 'groups') return { members: await list(admin, ['identity', `/groups/${id}/users`, 'users']) };
  if (item['os-flavor-access:is_public'] === false)
    return { access: await list(admin, ['compute', `/flavors/${id}/os-flavor-access`, 'flavor_access']) };
  if (key === 'routers') {
    const ports = await list(admin, [
      'network',
      `/ports?device_id=${id}&device_owner=network:router_interface`,
      'ports',
    ]);
    return { sides: ports.map((port) => port['fixed_ips']) };
  }
  if (key !== 'projects') return {};
  return {
    roles: await list(admin, ['identity', `/role_assignments?scope.project.id=${id}`, 'role_assignments']),
    compute: await admin.request('compute', { path: `/os-quota-sets/${id}` }),
    volume: await admin.request('volume', { path: `/os-quota-sets/${id}` }),
    network: await admin.request('network', { path: `/quotas/${id}` }),
  };
}

/** Times, counters, and places that hold an id. */
const CHOSEN = /^(?:id|links|\w+_at|revision_number|standard_attr_id|self|file|direct_url|locations)$/;

function plain(value: unknown, names: ReadonlyMap<unknown, string>): unknown {
  if (Array.isArray(value))
    return value
      .map((each) => plain(each, names))
      .toSorted((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
  if (typeof value !== 'object' || value === null) return names.get(value) ?? value;
  const item = value as Item;
  const isChosen = (field: string): boolean =>
    (CHOSEN.test(field) && !names.has(item[field])) ||
    (field === 'provider:segmentation_id' && item['provider:network_type'] !== 'vlan') ||
    (field === 'external_fixed_ips' && item['enable_snat'] !== false);
  const fields = Object.keys(item).filter((field) => !isChosen(field));
  return Object.fromEntries(fields.toSorted().map((field) => [field, plain(item[field], names)]));
}
