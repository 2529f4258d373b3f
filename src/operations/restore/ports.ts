// Finds the record of each guest's port, or the network and addresses with which it can be recorded. Pure.
import { contains, parseAddress, parseCidr } from '../../lib/cidr.ts';
import { grouped } from '../../lib/grouped.ts';
import type { Guest } from './inventory.ts';
import type { Northbound, OvnFloatingIp, OvnPort } from './northbound.ts';
import type { PortRecord, Records, SubnetRecord } from './records.ts';

export interface Address {
  readonly ip: string;
  readonly subnet: SubnetRecord;
}

export interface GuestPort {
  readonly id: string;
  readonly mac: string;
  /** `lost`: its network is newer than the records, or its address cannot be had. */
  readonly status: 'recorded' | 'new' | 'lost';
  readonly record: PortRecord | undefined;
  readonly ovn: OvnPort | undefined;
  readonly addresses: readonly Address[];
  /** Ports that had its MAC or IP address, and have been deleted since. */
  readonly replaces: readonly string[];
  /** Of a new port: the new unbound ports that reserve its allowed addresses, such as the VIP of Keepalived in a guest. */
  readonly virtualPorts: readonly GuestPort[];
}

/** One that the records lack, or have on another port. */
export interface FloatingIp extends OvnFloatingIp {
  readonly project: string;
  /** False if its port cannot be recorded: the project then only keeps the address. */
  readonly hasPort: boolean;
  readonly subnet: SubnetRecord;
  readonly isRecorded: boolean;
  /** The port of an older floating IP with this address. */
  readonly replaces: readonly string[];
}

const ID_LENGTH = 36;
const TAP_LENGTH = 11;

export interface Ports {
  /** By the guest's id. */
  readonly ports: ReadonlyMap<string, readonly GuestPort[]>;
  readonly floatingIps: readonly FloatingIp[];
}

export function matchPorts(guests: readonly Guest[], records: Records, northbound: Northbound): Ports {
  const index = indexOf(guests, records, northbound);
  const ports = new Map(
    guests.map((guest) => [guest.id, guest.ports.map((port) => matchGuestPort(index, guest, port))]),
  );
  const all = [...ports.values()].flat().flatMap(withVirtualPorts);
  const renewed = new Set(all.filter(({ status }) => status === 'new').map(({ id }) => id));
  return { ports, floatingIps: northbound.floatingIps.flatMap((each) => matchFloatingIp(index, each, renewed)) };
}

export function withVirtualPorts(port: GuestPort): readonly GuestPort[] {
  return [port, ...port.virtualPorts];
}

const tapOf = ({ id }: { readonly id: string }): string => id.slice(0, TAP_LENGTH);

function indexOf(guests: readonly Guest[], records: Records, northbound: Northbound) {
  return {
    records,
    ports: new Map(records.ports.map((port) => [tapOf(port), port])),
    byMac: grouped(records.ports, ({ network, mac }) => `${network} ${mac}`),
    addresses: grouped(records.addresses, ({ port }) => port),
    holders: new Map(records.addresses.map(({ subnet, ip, port }) => [`${subnet} ${ip}`, port])),
    ovn: new Map(northbound.ports.map((port) => [tapOf(port), port])),
    ovnByAddress: new Map(northbound.ports.flatMap((port) => port.ips.map((ip) => [`${port.network} ${ip}`, port]))),
    floatingIps: new Map(records.floatingIps.map((each) => [each.id, each])),
    inUse: new Set(guests.flatMap(({ ports }) => ports.map(tapOf))),
  };
}

type Index = ReturnType<typeof indexOf>;

function matchGuestPort(index: Index, guest: Guest, port: Guest['ports'][number]): GuestPort {
  const found = matchPort(index, guest, port);
  const { ovn, status, record } = found;
  if (ovn === undefined || status !== 'new' || record !== undefined) return found;
  const allowed = ovn.security.flatMap((entry) => entry.replaceAll(/\/(32|128)\b/g, '').split(' '));
  const virtualPorts = [...new Set(allowed.flatMap((ip) => index.ovnByAddress.get(`${ovn.network} ${ip}`) ?? []))]
    .filter((each) => each.row['type'] === 'virtual' && !index.ports.has(tapOf(each)) && !index.inUse.has(tapOf(each)))
    .map((each) => matchPort(index, guest, { ...each, mac: macOf(each) }));
  return { ...found, virtualPorts: virtualPorts.filter((each) => each.status === 'new') };
}

/** OVN has an unbound port's MAC address only with port security. No packet carries it, so another one will do. */
function macOf({ id, security }: OvnPort): string {
  return security[0]?.split(' ')[0] ?? `fa:16:3f${id.slice(0, 6).replaceAll(/../g, ':$&')}`;
}

function matchPort(index: Index, guest: Guest, port: Guest['ports'][number]): GuestPort {
  const record = index.ports.get(tapOf(port));
  const ovn = index.ovn.get(tapOf(port));
  const id = record?.id ?? ovn?.id ?? port.id;
  const base = { id, mac: port.mac, record, ovn, replaces: [], virtualPorts: [] };
  const recorded = (index.addresses.get(id) ?? []).map(({ ip }) => ip);
  const ips = ovn?.ips ?? (record === undefined ? port.ips : recorded);
  const network = ovn?.network ?? record?.network ?? guessNetwork(index.records, guest, ips);
  const addresses = addressesIn(index.records, network, ips);
  const asRecorded = { ...base, status: 'recorded', addresses: addressesIn(index.records, network, recorded) } as const;
  if (record?.mac === port.mac && addresses.every(({ ip }) => recorded.includes(ip))) return asRecorded;
  const holders = [
    ...addresses.flatMap((address) => holderOf(index, address)),
    ...(index.byMac.get(`${network} ${port.mac}`) ?? []),
  ].filter((holder) => holder.id !== id);
  // A guessed network is no reason to delete a port, and the ports of routers and load balancers are needed as they are.
  const isGone = (holder: PortRecord): boolean =>
    ovn !== undefined && /^(compute:|$)/.test(holder.owner) && !index.inUse.has(tapOf(holder));
  if (id.length === ID_LENGTH && addresses.length > 0 && holders.every(isGone))
    return { ...base, status: 'new', addresses, replaces: holders.map((holder) => holder.id) };
  return { ...base, status: 'lost', addresses: [] };
}

/** Without OVN's database: the only network of the guest's project that has these addresses. */
function guessNetwork({ subnets }: Records, { project }: Guest, ips: readonly string[]): string | undefined {
  const usable = subnets.filter(({ project: owner, sharedWith }) =>
    [owner, ...(sharedWith ?? [])].some((each) => each === project || each === '*'),
  );
  const networks = new Set(usable.filter((each) => ips.some((ip) => holds(each, ip))).map(({ network }) => network));
  return networks.size === 1 ? [...networks][0] : undefined;
}

function addressesIn({ subnets }: Records, network: string | undefined, ips: readonly string[]): readonly Address[] {
  return ips.flatMap((ip) =>
    subnets.filter((each) => each.network === network && holds(each, ip)).map((subnet) => ({ ip, subnet })),
  );
}

function holds({ cidr }: SubnetRecord, ip: string): boolean {
  const [range, address] = [parseCidr(cidr), parseAddress(ip)];
  return range !== undefined && address !== undefined && contains(range, address);
}

function holderOf({ holders, ports }: Index, { subnet, ip }: Address): readonly PortRecord[] {
  const port = ports.get(tapOf({ id: holders.get(`${subnet.id} ${ip}`) ?? '' }));
  return port === undefined ? [] : [port];
}

/** `renewed`: ports that are recorded anew, which takes their floating IPs off. */
function matchFloatingIp(index: Index, found: OvnFloatingIp, renewed: ReadonlySet<string>): readonly FloatingIp[] {
  const { id, port } = found;
  const record = index.floatingIps.get(id);
  const [address] = addressesIn(index.records, found.network, [found.address]);
  const project = index.ovn.get(tapOf({ id: port }))?.project;
  if (address === undefined || project === undefined || (record?.port === port && !renewed.has(port))) return [];
  const holders = record === undefined ? holderOf(index, address) : [];
  if (holders.some(({ owner }) => owner !== 'network:floatingip')) return [];
  const hasPort = renewed.has(port) || index.ports.has(tapOf({ id: port }));
  const replaces = holders.map((holder) => holder.id);
  return [{ ...found, project, hasPort, subnet: address.subnet, isRecorded: record !== undefined, replaces }];
}
