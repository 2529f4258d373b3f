// A listener with its pool, members and health monitor. Each step starts from what Octavia has, so an interrupted run
// is finished by the next one. Only parts with hastack's mark are deleted.
/* oxlint-disable no-await-in-loop -- Octavia takes one change of a load balancer at a time. */
import { isDeepStrictEqual } from 'node:util';
import { limiter } from '../../lib/limit.ts';
import { keyOf, memberIn, objectName, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { Fields, WantedObject } from '../../model/cloud-objects.ts';
import { createPart, untilActive } from '../../openstack/load-balancers.ts';
import type { LoadBalancer } from '../../openstack/load-balancers.ts';
import type { OwnedKind } from '../../openstack/owned-kinds.ts';
import { assertOwned, removeOwned } from '../../openstack/owned.ts';
import { HastackError } from '../../model/error.ts';
import { contains, parseAddress } from '../../spec/addresses.ts';
import { isOwn, listenerFields } from './found-balancers.ts';
import type { Ids } from './ids.ts';
import { balancerOf, refusal } from './make-balancer.ts';
import { send, textIn, textsIn } from './maker.ts';
import type { Maker, Making } from './maker.ts';
import { portsOf } from './ports.ts';
import { readListener } from './raw-balancers.ts';
import type { ListenerParts, RawPart } from './raw-balancers.ts';
import { listIn } from './raw.ts';
import type { RawSubnet } from './raw.ts';

interface Work extends Making {
  readonly balancer: LoadBalancer;
}

export const listenerMaker: Maker = {
  create: async (making, object) => inTurn(making, object, async (work) => settle(work, object)),
  update: async (making, { object, found }) => {
    await inTurn(making, object, async (work) => settle(work, object, found.id));
  },
  remove: async (making, found) =>
    inTurn(making, found, async (work) => {
      const { session, mark, signal } = work;
      const parts = await readListener(work, found.id);
      if (parts === undefined) return;
      await assertOwned(session, { kind: 'listener', id: found.id, owner: { mark }, signal });
      if (isPoolOwn(work, parts)) await removePool(work, parts);
      await remove(work, 'listener', parts.listener);
    }),
};

/** A queue for each load balancer of a run. */
const QUEUES = new WeakMap<Ids, Map<string, ReturnType<typeof limiter>>>();

async function inTurn<T>(making: Making, listener: Pick<WantedObject, 'key'>, act: (work: Work) => Promise<T>) {
  const queues = QUEUES.get(making.ids) ?? new Map<string, ReturnType<typeof limiter>>();
  const queue = queues.get(outerKey(listener.key)) ?? limiter(1);
  QUEUES.set(making.ids, queues.set(outerKey(listener.key), queue));
  return queue(async () => act({ ...making, balancer: await balancerOf(making, listener) }));
}

/** Resolves with the listener's id. */
async function settle(work: Work, object: WantedObject, existing?: string): Promise<string> {
  // Before any change: a member may not exist.
  const members = await wantedMembers(work, object);
  let parts = existing === undefined ? undefined : await readListener(work, existing);
  if (parts !== undefined && hasFailed(parts.listener)) {
    await removeFailed(work, object, parts);
    parts = undefined;
  }
  const [protocol = '', port] = ownName(object.key).toUpperCase().split(':');
  const listener = { loadbalancer_id: work.balancer.id, name: ownName(object.key), protocol, protocol_port: Number(port) }; // prettier-ignore
  const id = parts?.listener.id ?? (await create(work, 'listeners', listener));
  const pool = await settlePool(work, object, { id, parts });
  const kept = pool === parts?.pool?.id ? parts : undefined;
  const change = { pool, wanted: members, there: kept?.members ?? [] };
  await checkPorts(work, object, change);
  await settleMembers(work, change);
  await settleMonitor(work, object, { pool, parts: await readListener(work, id) });
  const after = await readListener(work, id);
  const status = after === undefined ? 'DELETED' : textIn(listenerFields(after, work.mark)['status']);
  if (status === 'ACTIVE') return id;
  const hint = `see which (openstack loadbalancer status show ${work.balancer.id}), and why in Octavia's logs`;
  throw refusal(object, `Octavia left one of its parts in ${status}`, hint);
}

async function removeFailed(work: Work, object: WantedObject, parts: ListenerParts): Promise<void> {
  if (!isOwn(work.mark, parts.listener)) throw notOurs(object, 'it is in ERROR');
  await replacePool(work, object, parts);
  await remove(work, 'listener', parts.listener);
}

/** Resolves with the pool's id. */
async function settlePool(
  work: Work,
  object: WantedObject,
  { id, parts }: { readonly id: string; readonly parts: ListenerParts | undefined },
): Promise<string> {
  const { poolProtocol: protocol, algorithm, persistence } = object.fields;
  const settings = { lb_algorithm: algorithm, session_persistence: persistence === null ? null : { type: persistence } }; // prettier-ignore
  const pool = parts?.pool;
  // Octavia cannot change a pool's protocol.
  if (pool !== undefined && pool.protocol === protocol && !hasFailed(pool)) {
    // The OVN provider fails an update that lacks admin_state_up.
    if (pool.lb_algorithm !== algorithm || (pool.session_persistence?.type ?? null) !== persistence)
      await update(work, `pools/${pool.id}`, { pool: { ...settings, admin_state_up: pool['admin_state_up'] } });
    return pool.id;
  }
  if (parts !== undefined) await replacePool(work, object, parts);
  return create(work, 'pools', { listener_id: id, name: ownName(object.key), protocol, ...settings });
}

async function replacePool(work: Work, object: WantedObject, parts: ListenerParts): Promise<void> {
  if (parts.pool === undefined) return;
  if (!isPoolOwn(work, parts)) throw notOurs(object, `its pool ${parts.pool.id} has to be replaced`);
  await removePool(work, parts);
}

function notOurs(object: WantedObject, why: string): Error {
  return refusal(object, `${why}, and has parts that hastack did not create`, 'delete those, or the whole listener');
}

function isPoolOwn({ mark }: Work, { pool, members, monitor }: ListenerParts): boolean {
  return pool?.listeners.length === 1 && [pool, monitor ?? pool, ...members].every((part) => isOwn(mark, part));
}

/** Part by part: given a full pool, the OVN provider reports ACTIVE before the pool is gone. A failed pool locks its parts. */
async function removePool(work: Work, { pool, members, monitor }: ListenerParts): Promise<void> {
  if (pool === undefined) return;
  await keepingOthersMonitored(work, members, async () => {
    if (!hasFailed(pool)) {
      if (monitor !== undefined) await remove(work, 'health monitor', monitor);
      for (const { id } of members) await remove(work, 'pool member', { id, pool: pool.id });
    }
    await remove(work, 'pool', pool);
  });
}

/**
 * With a member, the OVN provider deletes the health check mapping of its address, and OVN then sends nothing to other
 * members with that address. Their monitors are deleted before and created again after, which maps all their members.
 */
async function keepingOthersMonitored(work: Work, leaving: ListenerParts['members'], act: () => Promise<void>) {
  const ids = new Set(leaving.map(({ id }) => id));
  const shared = new Set(leaving.map(({ address }) => address));
  const monitors = new Map<string, { readonly monitor: RawPart; readonly fields: object }>();
  for (const { id } of work.balancer.provider === 'ovn' && ids.size > 0 ? work.balancer.listeners : []) {
    const parts = await readListener(work, id);
    if (parts?.monitor === undefined || !parts.members.some((each) => !ids.has(each.id) && shared.has(each.address)))
      continue;
    const { monitor, pool } = parts;
    if (!isOwn(work.mark, monitor))
      throw new HastackError({
        code: 'refused',
        message: `removing a member of load balancer ${work.balancer.name} would cut off its address in pool ${pool?.id}`,
        hint: `delete that pool's health monitor ${monitor.id}, run the command again, then create the monitor again`,
      });
    const settings = listenerFields(parts, work.mark)['monitor'] as Fields;
    monitors.set(monitor.id, { monitor, fields: { ...settings, pool_id: pool?.id, name: monitor['name'] } });
  }
  for (const { monitor } of monitors.values()) await remove(work, 'health monitor', monitor);
  await act();
  for (const { fields } of monitors.values()) await create(work, 'healthmonitors', fields);
}

interface Member {
  readonly name: string;
  readonly address: string;
  readonly protocol_port: number;
  readonly subnet_id: string | undefined;
}

interface Members {
  readonly pool: string;
  readonly wanted: readonly Member[];
  readonly there: ListenerParts['members'];
}

/** New members first, so that the pool is never empty. */
async function settleMembers(work: Work, { pool, wanted, there }: Members): Promise<void> {
  const endOf = (member: Pick<Member, 'address' | 'protocol_port'>): string => `${member.address} ${member.protocol_port}`; // prettier-ignore
  const failed = there.filter((member) => isOwn(work.mark, member) && hasFailed(member));
  const sound = there.filter((member) => !failed.includes(member));
  const missing = new Map(wanted.map((member) => [endOf(member), member]));
  const surplus = sound.filter((member) => !missing.delete(endOf(member)) && isOwn(work.mark, member));
  const removeAll = async (members: ListenerParts['members']): Promise<void> =>
    keepingOthersMonitored(work, members, async () => {
      for (const { id } of members) await remove(work, 'pool member', { id, pool });
    });
  await removeAll(failed);
  for (const member of missing.values()) await create(work, `pools/${pool}/members`, member);
  await removeAll(surplus);
}

/** OVN sends nothing to a monitored member whose address has no port when the member is created. */
async function checkPorts(work: Work, object: WantedObject, { wanted, there }: Members): Promise<void> {
  if (work.balancer.provider !== 'ovn' || object.fields['monitor'] === null) return;
  const withPort = new Set<unknown>();
  for (const address of new Set([...wanted, ...there].map((member) => member.address)))
    for (const port of await portsOf(work, `fixed_ips=${encodeURIComponent(`ip_address=${address}`)}`))
      for (const ip of port.fixed_ips) withPort.add(ip.ip_address);
  const without = wanted.map(({ address }) => address).filter((address) => !withPort.has(address));
  if (without.length === 0) return;
  const why = `no port has the address ${without.join(', ')}, so with a monitor OVN sends it nothing`;
  if (without.length === wanted.length && there.some(({ address }) => withPort.has(address)))
    throw refusal(object, why, 'create the port first, or write monitor: false');
  work.tell(`${objectName(object)}: ${why}`);
}

async function wantedMembers(work: Work, object: WantedObject): Promise<readonly Member[]> {
  const { project_id: project, vip_network_id: network, vip_subnet_id: vipSubnet, vip_address: vip } = work.balancer;
  const subnetsOf = async (query: string) => listIn(work)<RawSubnet>('network', `/subnets?${query}`, 'subnets');
  const subnets = [...(await subnetsOf(`network_id=${network}`)), ...(await subnetsOf(`project_id=${project}`))];
  const members: Member[] = [];
  for (const { name, port } of textsIn(object.fields['members']).map(memberIn)) {
    if (parseAddress(name) !== undefined) {
      const subnet = subnets.find(({ cidr }) => contains(cidr, name));
      members.push({ name, address: name, protocol_port: port, subnet_id: subnet?.id });
      continue;
    }
    const instance = work.ids.get('instance', `${outerKey(outerKey(object.key))}/${keyOf(name)}`, object);
    const usable = (await portsOf(work, `device_id=${instance}`))
      .flatMap(({ fixed_ips: ips }) => ips)
      .filter(({ ip_address: address }) => address.includes(':') === vip.includes(':'));
    const ip = usable.find(({ subnet_id: subnet }) => subnet === vipSubnet) ?? usable[0];
    if (ip === undefined)
      throw refusal(object, `the instance ${name} has no address of the VIP's IP version`, 'attach it to the network of the load balancer'); // prettier-ignore
    members.push({ name, address: ip.ip_address, protocol_port: port, subnet_id: ip.subnet_id });
  }
  return members;
}

async function settleMonitor(
  work: Work,
  object: WantedObject,
  { pool, parts }: { readonly pool: string; readonly parts: ListenerParts | undefined },
): Promise<void> {
  const wanted = object.fields['monitor'] as Fields | null;
  const { type, ...settings } = wanted ?? {};
  if (parts?.monitor !== undefined) {
    const { monitor } = parts;
    if (!hasFailed(monitor) && isDeepStrictEqual(listenerFields(parts, work.mark)['monitor'], wanted)) return;
    // Octavia cannot change a monitor's type. After any update, the OVN provider leaves the listener PENDING.
    if (monitor['type'] === type && !hasFailed(monitor) && work.balancer.provider !== 'ovn') {
      await update(work, `healthmonitors/${monitor.id}`, { healthmonitor: settings });
      return;
    }
    await remove(work, 'health monitor', monitor);
  }
  if (wanted !== null) await create(work, 'healthmonitors', { pool_id: pool, name: ownName(object.key), ...wanted });
}

function hasFailed({ provisioning_status: status }: RawPart): boolean {
  return status === 'ERROR';
}

async function create(work: Work, collection: string, fields: object): Promise<string> {
  return createPart(work, { balancer: work.balancer.id, collection, fields: { ...fields, tags: [work.mark.tag] } });
}

async function update(work: Work, path: string, body: object): Promise<void> {
  await send(work, `load-balancer PUT /lbaas/${path}`, body);
  await untilActive(work, work.balancer.id);
}

async function remove(work: Work, kind: OwnedKind, { id, pool = '' }: { readonly id: string; readonly pool?: string }) {
  const { session, mark, signal, balancer } = work;
  await removeOwned(session, { kind, id, pool, owner: { mark, project: balancer.project_id }, signal });
  await untilActive(work, balancer.id);
}
