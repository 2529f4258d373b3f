// Networks, subnets, routers and security groups of Neutron in the words of a spec. Pure.
import { grouped } from '../../lib/grouped.ts';
import { keyOf } from '../../model/cloud-objects.ts';
import type { Fields, FoundObject } from '../../model/cloud-objects.ts';
import type { FoundInput, Marking, Names } from './found.ts';
import type { Named, Owned, RawCloud, RawNetwork, RawRouter, RawRule, RawSecurityGroup, RawSubnet } from './raw.ts';

interface Input extends Pick<FoundInput, 'raw' | 'adminProject'> {
  readonly names: Names;
  readonly marked: (item: Named) => Marking;
}

export function foundNetworks({ raw, names, adminProject, marked }: Input): readonly FoundObject[] {
  const keys = networkKeysOf(raw.networks, names, adminProject);
  const known = new Map(raw.networks.map((network) => [network.id, network.name]));
  const owned = <T extends Owned>(
    kind: 'router' | 'security group',
    items: readonly T[],
    fields: (item: T) => Fields,
  ) =>
    items.flatMap((item) => {
      const project = names.project.get(item.project_id);
      if (project === undefined) return [];
      const key = `${project}/${keyOf(item.name)}`;
      return [{ kind, key, id: item.id, ...marked(item), fields: fields(item) }];
    });
  return [
    ...raw.networks.flatMap((item) =>
      (keys.get(item.id) ?? []).map((key, index) => ({
        kind: 'network' as const,
        key,
        id: item.id,
        ...(index === 0 ? marked(item) : { made: false }),
        fields: networkFields(item),
      })),
    ),
    ...raw.subnets.flatMap((item) =>
      (keys.get(item.network_id) ?? []).map((network, index) => ({
        kind: 'subnet' as const,
        key: `${network}/${keyOf(item.cidr)}`,
        id: item.id,
        made: index === 0 && marked(item).made,
        fields: subnetFields(item),
      })),
    ),
    ...owned('router', raw.routers, routerFields(raw, known)),
    ...owned('security group', raw.securityGroups, (item) => ({
      allowed: item.security_group_rules.flatMap((rule) => ruleText(rule) ?? []).toSorted(),
      otherRules: hasOtherRules(item),
    })),
  ];
}

/**
 * By id. A network of the administrator goes by its own name, another one by its project's; one that everybody sees may be
 * meant by its own name as well, where no other has it.
 */
function networkKeysOf(
  networks: readonly RawNetwork[],
  names: Names,
  adminProject: string,
): ReadonlyMap<string, readonly string[]> {
  const main = new Map(
    networks.map((network) => {
      const project = names.project.get(network.project_id);
      const name = keyOf(network.name);
      return [network.id, network.project_id === adminProject || project === undefined ? name : `${project}/${name}`];
    }),
  );
  const taken = new Set(main.values());
  return new Map(
    networks.map((network) => {
      const [key = '', name] = [main.get(network.id), keyOf(network.name)];
      const seen = (network['router:external'] === true || network.shared) && !taken.has(name);
      return [network.id, seen ? [key, name] : [key]];
    }),
  );
}

function networkFields(network: RawNetwork): Fields {
  return {
    physical: network['provider:physical_network'] ?? null,
    vlan: network['provider:network_type'] === 'vlan' ? (network['provider:segmentation_id'] ?? null) : null,
    external: network['router:external'] ?? false,
    shared: network.shared,
    mtu: network.mtu ?? null,
  };
}

function subnetFields(subnet: RawSubnet): Fields {
  const [pool] = subnet.allocation_pools;
  return {
    gateway: subnet.gateway_ip,
    pool: pool === undefined ? '' : `${pool.start}-${pool.end}`,
    dns: subnet.dns_nameservers,
    dhcp: subnet.enable_dhcp,
    morePools: subnet.allocation_pools.length > 1,
    hostRoutes: (subnet.host_routes ?? []).length > 0,
  };
}

/** `known`: names of networks by id. */
function routerFields(raw: RawCloud, known: ReadonlyMap<string, string>): (router: RawRouter) => Fields {
  const connected = grouped(raw.routerPorts, ({ device_id: router }) => router);
  const routed = grouped(
    raw.subnets.filter(({ gateway_ip: gateway }) => gateway !== null),
    ({ network_id: network }) => network,
  );
  const owners = new Map(raw.networks.map((network) => [network.id, network.project_id]));
  const networksOf = ({ id, project_id: project }: RawRouter): readonly string[] => {
    const ports = connected.get(id) ?? [];
    const reached = new Set(ports.flatMap((port) => port.fixed_ips.map(({ subnet_id: subnet }) => subnet)));
    // Of a network of its project a router has all subnets, or the work on it was cut off.
    const isWhole = (network: string): boolean =>
      owners.get(network) !== project || (routed.get(network) ?? []).every((subnet) => reached.has(subnet.id));
    const networks = new Set(ports.map(({ network_id: network }) => network).filter(isWhole));
    return [...networks].map((network) => known.get(network) ?? network).toSorted();
  };
  return (router) => {
    const { external_gateway_info: gateway, routes = [] } = router;
    return {
      external: gateway === null ? null : (known.get(gateway.network_id) ?? gateway.network_id),
      snat: gateway?.enable_snat ?? true,
      address: gateway?.external_fixed_ips?.[0]?.ip_address ?? null,
      networks: networksOf(router),
      routes: routes.map(({ destination, nexthop }) => `${destination} via ${nexthop}`).toSorted(),
    };
  };
}

/** Beside what a spec can say, a new group lets everything out, and the default one its own members in. */
function hasOtherRules({ id, name, security_group_rules: rules }: RawSecurityGroup): boolean {
  const rest = rules.filter((rule) => ruleText(rule) === undefined);
  const isUsual = (rule: RawRule): boolean =>
    rule.protocol === null &&
    rule.remote_ip_prefix === null &&
    rule.remote_group_id === (rule.direction === 'egress' ? null : id);
  return rest.length !== (name === 'default' ? 4 : 2) || !rest.every(isUsual);
}

/** Undefined for what a spec does not speak of: what goes out, and what members of groups send each other. */
export function ruleText(rule: RawRule): string | undefined {
  if (rule.direction !== 'ingress' || rule.remote_group_id !== null) return undefined;
  const six = rule.ethertype === 'IPv6';
  const [first, last] = [rule.port_range_min, rule.port_range_max];
  const protocol = rule.protocol === null ? 'any' : /icmp/.test(rule.protocol) ? 'icmp' : rule.protocol;
  const all = /^(?:tcp|udp)$/.test(protocol) ? ' 1-65535' : '';
  const ports = first === null ? all : ` ${first === last ? first : `${first}-${last}`}`;
  return `${protocol}${ports} from ${rule.remote_ip_prefix ?? (six ? '::/0' : '0.0.0.0/0')}`;
}
