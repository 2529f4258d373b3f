// Networks, subnets, routers and security groups in Neutron.
// Upstream: https://docs.openstack.org/api-ref/network/v2/
import { isDeepStrictEqual } from 'node:util';
import { keyOf, namesIn, objectName, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { FieldChange, Fields, WantedObject } from '../../model/cloud-objects.ts';
import { assertOwned, detachRouterPort, removeOwned } from '../../openstack/owned.ts';
import type { Owner } from '../../openstack/owned.ts';
import { ruleText } from './found-network.ts';
import { changesFromNothing, descriptionFor, removeMarked, renamed, send, textsIn } from './maker.ts';
import type { Maker, Making, Update } from './maker.ts';
import { assertUnused } from './obstacles.ts';
import { isRouterInterface, isSparePort, portsOf } from './ports.ts';
import type { RawRouter, RawRule } from './raw.ts';

interface Made {
  readonly id: string;
}

/** Of the project that the key names, else of the administrator. */
function ownerOf({ ids, session }: Making, object: WantedObject, key = outerKey(object.key)): string {
  return key === '' ? session.projectId : ids.get('project', key, object);
}

export const networkMaker: Maker = {
  create: async (making, object) => {
    const { physical, vlan, external, shared, mtu } = object.fields;
    const provider = {
      'provider:physical_network': physical,
      'provider:network_type': vlan === null ? 'flat' : 'vlan',
      ...(vlan === null ? {} : { 'provider:segmentation_id': vlan }),
    };
    const network = {
      name: ownName(object.key),
      project_id: ownerOf(making, object),
      description: descriptionFor(making, object.key),
      ...(physical === undefined ? {} : provider),
      ...(external === undefined ? {} : { 'router:external': external }),
      ...(shared === undefined ? {} : { shared }),
      ...(mtu === undefined ? {} : { mtu }),
    };
    return (await send<{ readonly network: Made }>(making, 'network POST /networks', { network })).network.id;
  },
  update: async (making, { found, fields }) => {
    const words = {
      mtu: 'mtu',
      shared: 'shared',
      external: 'router:external',
      vlan: 'provider:segmentation_id',
      physical: 'provider:physical_network',
    };
    await send(making, `network PUT /networks/${found.id}`, { network: renamed(fields, words) });
  },
  remove: async (making, { id }) => {
    await assertRemovable(making, 'network', id);
    await removePorts(making, `network_id=${id}`);
    await removeMarked(making, 'network', id);
  },
};

/** Before anything is detached from it. */
async function assertRemovable(making: Making, kind: 'network' | 'subnet' | 'router', id: string): Promise<void> {
  await assertOwned(making.session, { kind, id, owner: { mark: making.mark }, signal: making.signal });
  await assertUnused(making, { kind, id });
}

interface Detaching {
  /** An interface that also has addresses on other subnets keeps those. */
  readonly subnet?: string;
  /** Of the routers; hastack's mark unless given. */
  readonly owner?: Owner;
}

/** Removes router interfaces and hastack's own spare ports. No other port is ever touched. */
async function removePorts(
  making: Making,
  query: string,
  { subnet, owner = { mark: making.mark } }: Detaching = {},
): Promise<void> {
  const { session, signal } = making;
  const removals = (await portsOf(making, query)).map(async (port) => {
    const only = port.fixed_ips.some((each) => each.subnet_id !== subnet) ? subnet : undefined;
    if (isRouterInterface(port))
      await detachRouterPort(session, { router: port.device_id, port: port.id, subnet: only, owner, signal });
    else if (isSparePort(making, port)) await removeMarked(making, 'port', port.id);
  });
  await Promise.all(removals);
}

export const subnetMaker: Maker = {
  create: async (making, object) => {
    const cidr = namesIn(object.key).at(-1) ?? '';
    const network = outerKey(object.key);
    const six = cidr.includes(':');
    const subnet = {
      name: namesIn(network).at(-1),
      project_id: ownerOf(making, object, outerKey(network)),
      network_id: making.ids.get('network', network, object),
      description: making.mark.description,
      ip_version: six ? 6 : 4,
      cidr,
      // Instances find their address by themselves; the router says which network it is.
      ...(six && object.fields['dhcp'] === true ? { ipv6_ra_mode: 'slaac', ipv6_address_mode: 'slaac' } : {}),
      ...subnetBody(object.fields),
    };
    const { id } = (await send<{ readonly subnet: Made }>(making, 'network POST /subnets', { subnet })).subnet;
    // On a provider network the gateway address belongs to a physical router.
    if (object.fields['gateway'] !== null && outerKey(network) !== '')
      await joinRouters(making, { network: subnet.network_id, subnet: id, project: subnet.project_id });
    return id;
  },
  update: async (making, { found, fields }) => {
    const subnet = subnetBody(Object.fromEntries(fields.map(({ field, to }) => [field, to])));
    await send(making, `network PUT /subnets/${found.id}`, { subnet });
  },
  remove: async (making, { id }) => {
    await assertRemovable(making, 'subnet', id);
    await removePorts(making, `fixed_ips=subnet_id%3D${id}`, { subnet: id });
    await removeMarked(making, 'subnet', id);
  },
};

/** A router that connects the network already has an address on its earlier subnets only. */
async function joinRouters(
  making: Making,
  made: { readonly network: string; readonly subnet: string; readonly project: string },
): Promise<void> {
  const ports = await portsOf(making, `network_id=${made.network}`);
  const sides = ports.filter((port) => isRouterInterface(port) && port.project_id === made.project);
  for (const router of new Set(sides.map(({ device_id: device }) => device)))
    // oxlint-disable-next-line no-await-in-loop
    await send(making, `network PUT /routers/${router}/add_router_interface`, { subnet_id: made.subnet });
}

function subnetBody({ gateway, pool, dns, dhcp }: Fields): Readonly<Record<string, unknown>> {
  const [start, end] = typeof pool === 'string' ? pool.split('-') : [];
  return {
    ...(gateway === undefined ? {} : { gateway_ip: gateway }),
    ...(start === undefined ? {} : { allocation_pools: [{ start, end }] }),
    ...(dns === undefined ? {} : { dns_nameservers: dns }),
    ...(dhcp === undefined ? {} : { enable_dhcp: dhcp }),
  };
}

export const routerMaker: Maker = {
  create: async (making, object) => {
    const router = {
      name: ownName(object.key),
      project_id: ownerOf(making, object),
      description: descriptionFor(making, object.key),
      ...gatewayBody(making, object),
    };
    const { id } = (await send<{ readonly router: Made }>(making, 'network POST /routers', { router })).router;
    const fields = changesFromNothing(object, ['networks', 'routes']);
    await settleRouter(making, { object, found: { id, made: true }, fields });
    await tellRoutes(making, object, id);
    return id;
  },
  update: async (making, change) => {
    const { object, found, fields } = change;
    if (fields.some(({ field }) => ['external', 'snat', 'address'].includes(field)))
      await send(making, `network PUT /routers/${found.id}`, { router: gatewayBody(making, object) });
    await settleRouter(making, change);
    if (fields.some(({ field }) => field !== 'routes')) await tellRoutes(making, object, found.id);
  },
  remove: async (making, { id }) => {
    await assertRemovable(making, 'router', id);
    await send(making, `network PUT /routers/${id}`, { router: { routes: [] } });
    await removePorts(making, `device_id=${id}`);
    await removeMarked(making, 'router', id);
  },
};

function gatewayBody(making: Making, object: WantedObject): Readonly<Record<string, unknown>> {
  const { external, snat, address } = object.fields;
  if (typeof external !== 'string') return { external_gateway_info: null };
  const id = making.ids.get('network', keyOf(external), object);
  const own = address === undefined ? {} : { external_fixed_ips: [{ ip_address: address }] };
  return { external_gateway_info: { network_id: id, enable_snat: snat ?? true, ...own } };
}

/** Without SNAT whoever is outside has to know the way in. */
async function tellRoutes(making: Making, object: WantedObject, id: string): Promise<void> {
  if (object.fields['snat'] !== false) return;
  const { router } = await send<{ readonly router: RawRouter }>(making, `network GET /routers/${id}`);
  const [address] = router.external_gateway_info?.external_fixed_ips ?? [];
  for (const name of textsIn(object.fields['networks'])) {
    const network = making.ids.network(outerKey(object.key), keyOf(name), object);
    // oxlint-disable-next-line no-await-in-loop
    for (const { cidr } of await subnetsOf(making, network))
      making.tell(
        `the router outside needs a route to ${name}: ${cidr} via ${address?.ip_address ?? objectName(object)}`,
      );
  }
}

/** Routes last, and first when they go: they lead over networks that the router is connected to. */
async function settleRouter(making: Making, { object, found, fields }: Update): Promise<void> {
  const networks = fields.find(({ field }) => field === 'networks');
  const routes = fields.find(({ field }) => field === 'routes');
  const [before, after] = [textsIn(routes?.from), textsIn(routes?.to)];
  const kept = networks === undefined ? before : before.filter((route) => after.includes(route));
  if (kept.length < before.length) await setRoutes(making, found.id, kept);
  if (networks !== undefined) await connect(making, { object, router: found.id, change: networks });
  if (!isDeepStrictEqual(kept, after)) await setRoutes(making, found.id, after);
}

async function setRoutes(making: Making, router: string, texts: readonly string[]): Promise<void> {
  const routes = texts.map((text) => {
    const [destination, nexthop] = text.split(' via ');
    return { destination, nexthop };
  });
  await send(making, `network PUT /routers/${router}`, { router: { routes } });
}

interface Connection {
  readonly object: WantedObject;
  readonly router: string;
  readonly change: Pick<FieldChange, 'from' | 'to'>;
}

async function connect(making: Making, { object, router, change }: Connection): Promise<void> {
  const [before, after] = [textsIn(change.from), textsIn(change.to)];
  const project = outerKey(object.key);
  const network = (name: string): string => making.ids.network(project, keyOf(name), object);
  for (const name of before.filter((each) => !after.includes(each)))
    // oxlint-disable-next-line no-await-in-loop
    await removePorts(making, `device_id=${router}&network_id=${network(name)}`, {
      owner: { project: ownerOf(making, object) },
    });
  for (const name of after.filter((each) => !before.includes(each))) {
    const id = network(name);
    const own = making.ids.find('network', `${project}/${keyOf(name)}`) === id;
    // oxlint-disable-next-line no-await-in-loop
    const sides = own ? await subnetsWithout(making, router, id) : [await portOn(making, router, id)];
    for (const side of sides)
      // oxlint-disable-next-line no-await-in-loop
      await send(making, `network PUT /routers/${router}/add_router_interface`, side);
  }
}

/** Those that the router has no address on. It cannot have one where there is no gateway. */
async function subnetsWithout(making: Making, router: string, network: string): Promise<readonly unknown[]> {
  const ports = await portsOf(making, `device_id=${router}&network_id=${network}`);
  const there = new Set(ports.flatMap((port) => port.fixed_ips.map(({ subnet_id: subnet }) => subnet)));
  return (await subnetsOf(making, network))
    .filter(({ id, gateway_ip: gateway }) => gateway !== null && !there.has(id))
    .map(({ id }) => ({ subnet_id: id }));
}

interface Subnet extends Made {
  readonly cidr: string;
  readonly gateway_ip: string | null;
}

async function subnetsOf(making: Making, network: string): Promise<readonly Subnet[]> {
  const answer = await send<{ readonly subnets: readonly Subnet[] }>(
    making,
    `network GET /subnets?network_id=${network}`,
  );
  return answer.subnets;
}

/** On a network of the whole cloud the gateway's address is another router's: this one takes a free one. */
async function portOn(making: Making, router: string, network: string): Promise<unknown> {
  const name = `router-${router}`;
  const [begun] = await portsOf(making, `network_id=${network}&name=${name}`);
  if (begun !== undefined) return { port_id: begun.id };
  const port = { name, network_id: network, description: making.mark.description };
  return { port_id: (await send<{ readonly port: Made }>(making, 'network POST /ports', { port })).port.id };
}

export const securityGroupMaker: Maker = {
  create: async (making, object) => {
    const project = ownerOf(making, object);
    const name = ownName(object.key);
    const id = name === 'default' ? await defaultGroup(making, project) : await newGroup(making, name, project);
    await settleRules(making, id, object);
    return id;
  },
  update: async (making, { object, found }) => settleRules(making, found.id, object),
  remove: async (making, { id }) => {
    await removeMarked(making, 'security group', id);
  },
};

/** Neutron makes it for a project when it is asked for the first time. */
async function defaultGroup(making: Making, project: string): Promise<string> {
  const request = `network GET /security-groups?project_id=${project}&name=default` as const;
  const found = await send<{ readonly security_groups: readonly Made[] }>(making, request);
  const [group] = found.security_groups;
  if (group === undefined) throw new Error('network: the project has no security group named default');
  return group.id;
}

async function newGroup(making: Making, name: string, project: string): Promise<string> {
  const body = { security_group: { name, project_id: project, description: descriptionFor(making, keyOf(name)) } };
  const made = await send<{ readonly security_group: Made }>(making, 'network POST /security-groups', body);
  return made.security_group.id;
}

async function settleRules(making: Making, id: string, object: WantedObject): Promise<void> {
  const wanted = new Set(textsIn(object.fields['allowed']));
  const { security_group: group } = await send<{
    readonly security_group: { readonly project_id: string; readonly security_group_rules: readonly RawRule[] };
  }>(making, `network GET /security-groups/${id}`);
  const rules = group.security_group_rules.map((rule) => ({
    id: rule.id,
    project: rule.project_id,
    text: ruleText(rule),
  }));
  const there = new Set(rules.map(({ text }) => text));
  const added = [...wanted]
    .filter((text) => !there.has(text))
    .map((text) => ({ security_group_id: id, project_id: group.project_id, ...ruleBody(text) }));
  if (added.length > 0) await send(making, 'network POST /security-group-rules', { security_group_rules: added });
  const gone = rules.filter(({ text }) => text !== undefined && !wanted.has(text));
  // A rule that an administrator added carries the administrator's project, so the group's owner is the one to check.
  const { session, signal } = making;
  if (gone.length > 0)
    await assertOwned(session, { kind: 'security group', id, owner: { project: ownerOf(making, object) }, signal });
  await Promise.all(
    gone.map((rule) =>
      removeOwned(session, { kind: 'security group rule', id: rule.id, owner: { project: rule.project }, signal }),
    ),
  );
}

/** `tcp 8000-8010 from 10.0.0.0/8`, the opposite of ruleText. */
function ruleBody(text: string): Readonly<Record<string, unknown>> {
  const [traffic = '', from = ''] = text.split(' from ');
  const [protocol = '', ports] = traffic.split(' ');
  const [first, last = first] = ports?.split('-').map(Number) ?? [];
  const six = from.includes(':');
  return {
    direction: 'ingress',
    ethertype: six ? 'IPv6' : 'IPv4',
    ...(protocol === 'any' ? {} : { protocol: protocol === 'icmp' && six ? 'ipv6-icmp' : protocol }),
    ...(first === undefined ? {} : { port_range_min: first, port_range_max: last }),
    remote_ip_prefix: from,
  };
}
