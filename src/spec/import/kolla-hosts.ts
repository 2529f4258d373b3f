// Roles of the hosts of a Kolla-Ansible inventory, and the placement that a spec does not reproduce.
import { OPTIONS } from '#knowledge/options';
import type { Inventory, InventoryHost } from '../../formats/ansible-inventory-read.ts';
import type { Role } from '../../model/cluster.ts';
import type { Lost } from './found.ts';

export interface Placed {
  readonly host: InventoryHost;
  readonly roles: readonly Role[];
}

/** Groups of Kolla's inventory by what their hosts are for here; old names after the new ones. */
const GROUPS: readonly (readonly [Role, readonly string[]])[] = [
  ['control', ['control']],
  ['network', ['network']],
  ['storage', ['storage']],
  ['compute', ['compute']],
  ['balancer', ['loadbalancer', 'haproxy']],
  ['database', ['mariadb']],
  ['messaging', ['rabbitmq']],
];
/** Where these run on the controllers, as they do unless told otherwise, no host needs the role. */
const WITH_CONTROL: readonly Role[] = ['balancer', 'database', 'messaging'];

export function placedHosts({ hosts, groups }: Inventory): readonly Placed[] {
  const members = new Map(
    GROUPS.map(([role, names]) => {
      const group = names.map((name) => groups[name] ?? []).find((each) => each.length > 0) ?? [];
      return [role, group] as const;
    }),
  );
  const control = [...(members.get('control') ?? [])].toSorted().join();
  const apart = GROUPS.map(([role]) => role).filter(
    (role) => !WITH_CONTROL.includes(role) || [...(members.get(role) ?? [])].toSorted().join() !== control,
  );
  return hosts.flatMap((host) => {
    const roles = apart.filter((role) => members.get(role)?.includes(host.name) === true);
    return roles.length === 0 ? [] : [{ host, roles }];
  });
}

export function placementChanges({ file, hosts, groups }: Inventory, placed: readonly Placed[]): readonly Lost[] {
  const kept = new Set(placed.map(({ host }) => host));
  const isIn = (group: string, name: string): boolean => groups[group]?.includes(name) === true;
  const omitted = hosts
    .filter((host) => !kept.has(host))
    .flatMap(({ name }) => {
      if (isIn('storage', name))
        return [`${name}: left out, for it has the group storage only: Cinder runs on the controllers`];
      if (isIn('monitoring', name)) return [`${name}: left out; monitoring runs on the controllers`];
      return isIn('deployment', name) ? [] : [`${name}: left out; none of its groups corresponds to a role`];
    });
  const members = (group: string): string | undefined => groups[group]?.toSorted().join();
  const moved = Object.entries(OPTIONS.maps['kolla-import.groups'] ?? {}).flatMap(([parent, children]) =>
    children
      .filter((group) => members(group) !== undefined && members(group) !== (members(parent) ?? ''))
      .map((group) => `[${group}]: its hosts differ from [${parent}]; this placement is not imported`),
  );
  return [...omitted, ...moved].map((message) => ({ at: { file }, message }));
}
