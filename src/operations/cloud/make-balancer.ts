// Load balancers in Octavia, and their floating IPs in Neutron. make-listener.ts has their parts.
import { keyOf, objectName, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import { HastackError } from '../../model/error.ts';
import { createLoadBalancer, removeLoadBalancer, untilActive, untilSettled } from '../../openstack/load-balancers.ts';
import type { LoadBalancer } from '../../openstack/load-balancers.ts';
import { assertOwned } from '../../openstack/owned.ts';
import { contains } from '../../spec/addresses.ts';
import { isOwn } from './found-balancers.ts';
import type { RawFloatingIp } from './found-balancers.ts';
import { removeMarked, send, textIn } from './maker.ts';
import type { Maker, Making } from './maker.ts';
import { descriptionWith, notesFor, notesOf, tagsWith } from './mark.ts';
import { listIn } from './raw.ts';
import type { RawSubnet } from './raw.ts';

export const balancerMaker: Maker = {
  create: async (making, object) => {
    const { key, fields } = object;
    const { id, vip_address: address } = await createLoadBalancer(making, {
      name: ownName(key),
      project_id: making.ids.get('project', outerKey(key), object),
      provider: fields['provider'],
      vip_subnet_id: await vipSubnet(making, object),
      vip_address: fields['address'],
      tags: tagsWith(making.mark, notesFor(key)),
    });
    making.tell(`${objectName(object)} has the VIP ${address}`);
    return id;
  },
  update: async (making, { object, found, fields }) => {
    const fixed = fields.find(({ field }) => field !== 'status');
    if (fixed !== undefined)
      throw refusal(object, `Octavia cannot change its ${fixed.field}`, `write ${fixed.field}: ${textIn(fixed.from)}, or rename it in the spec to replace it`); // prettier-ignore
    making.tell(`${objectName(object)} (${found.id}) is in ${textIn(fields[0]?.from)}`);
    const seen = await untilSettled(making, found.id);
    if (seen?.provisioning_status === 'ACTIVE') return;
    if (seen !== undefined) {
      // Without listeners it has no clients, so it can be replaced.
      if (seen.listeners.length > 0 || !isOwn(making.mark, seen)) throw inError(object, seen);
      await removeLoadBalancer(making, found.id, { mark: making.mark });
    }
    making.ids.add(object.kind, object.key, await balancerMaker.create(making, object));
  },
  remove: async (making, { id }) => removeLoadBalancer(making, id, { mark: making.mark }),
};

async function vipSubnet(making: Making, object: WantedObject): Promise<string> {
  const { network, address } = object.fields;
  const id = making.ids.network(outerKey(object.key), keyOf(textIn(network)), object);
  const subnets = await listIn(making)<RawSubnet>('network', `/subnets?network_id=${id}`, 'subnets');
  const subnet = subnets.find(({ cidr }) => (address === undefined ? !cidr.includes(':') : contains(cidr, textIn(address)))); // prettier-ignore
  if (subnet !== undefined) return subnet.id;
  const what = address === undefined ? 'IPv4 subnet' : `subnet with ${textIn(address)}`;
  throw refusal(object, `the network ${textIn(network)} has no ${what}`, 'set address to one from its subnets');
}

function inError(object: WantedObject, { id, provider }: LoadBalancer): HastackError {
  const remove = `delete it (openstack loadbalancer delete --cascade ${id})`;
  const repair = provider === 'ovn' ? remove : `repair it (openstack loadbalancer failover ${id}) or ${remove}`;
  return refusal(object, 'it is in ERROR and may still serve clients, so it was not replaced', repair);
}

export function refusal(object: WantedObject, why: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message: `${objectName(object)}: ${why}`, hint, at: object.at });
}

/** The load balancer of a listener or floating IP, when it accepts changes. */
export async function balancerOf(making: Making, part: Pick<WantedObject, 'key'> & Partial<WantedObject>) {
  return untilActive(making, making.ids.get('load balancer', outerKey(part.key), part));
}

export const floatingIpMaker: Maker = {
  create: async (making, object) => {
    const balancer = await balancerOf(making, object);
    const floatingip = {
      project_id: balancer.project_id,
      description: descriptionWith(making.mark, notesOf(object)),
      floating_network_id: making.ids.get('network', keyOf(ownName(object.key)), object),
      floating_ip_address: object.fields['address'],
      port_id: balancer.vip_port_id,
      fixed_ip_address: balancer.vip_address,
    };
    const made = await send<{ readonly floatingip: RawFloatingIp }>(making, 'network POST /floatingips', { floatingip }); // prettier-ignore
    const name = objectName({ kind: 'load balancer', key: outerKey(object.key) });
    making.tell(`${name} has the floating IP ${made.floatingip.floating_ip_address}`);
    return made.floatingip.id;
  },
  update: async (making, { object, found: { id }, fields }) => {
    const address = fields.find(({ field }) => field === 'address');
    if (address !== undefined)
      throw refusal(object, 'Neutron cannot change its address', `write floatingAddress: ${textIn(address.from)}, or first apply the spec without floatingIp`); // prettier-ignore
    const { session, mark, signal } = making;
    const { vip_port_id: port, vip_address: vip } = await balancerOf(making, object);
    const { port_id: used } = await assertOwned(session, { kind: 'floating IP', id, owner: { mark }, signal });
    if (typeof used === 'string' && used !== port)
      throw refusal(object, `somebody has moved it to port ${used}`, 'disassociate it, or clear its description to leave it there'); // prettier-ignore
    await send(making, `network PUT /floatingips/${id}`, { floatingip: { port_id: port, fixed_ip_address: vip } });
  },
  remove: async (making, { id }) => removeMarked(making, 'floating IP', id),
};
