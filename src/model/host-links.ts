// The interfaces that hastack configures on a host (`prepare.network`), derived from the names in the spec:
// `bond0.20` is VLAN 20 on bond0. An edge network that shares its interface with an address of the host gets a Linux
// bridge, which takes the address, and a veth pair that leads to Open vSwitch. So SSH never depends on Open vSwitch.
import type { Host, Network } from './cluster.ts';

export const BOND_MODES = ['active-backup', '802.3ad'] as const;

export interface Bond {
  readonly nics: readonly string[];
  readonly mode: (typeof BOND_MODES)[number];
}

export interface HostLink {
  readonly name: string;
  readonly kind: 'nic' | 'bond' | 'vlan' | 'bridge' | 'veth';
  readonly mtu: number;
  /** With prefix. */
  readonly addresses: readonly string[];
  /** The bond or bridge that it is part of. */
  readonly master?: string;
  /** The parent of a VLAN, or the other end of a veth pair. */
  readonly lower?: string;
  readonly vlan?: number;
  readonly mode?: Bond['mode'];
}

export interface Wiring extends Pick<Host, 'addresses' | 'interfaces'> {
  readonly networks: readonly Network[];
  readonly bonds: Readonly<Record<string, Bond>>;
  /** Every interface of the spec is a NIC, whatever its name. */
  readonly flat?: boolean;
}

type Wired = Pick<Host, 'interfaces' | 'links'>;

/** `interfaces` of the result are those that services use: the bridge and the veth, where there is one. */
export function wire(wiring: Wiring): Required<Wired> {
  const { networks } = wiring;
  const addressed = (network: Network): boolean => Object.hasOwn(wiring.addresses, network.name);
  const on = (name: string): readonly Network[] => networks.filter((each) => wiring.interfaces[each.name] === name);
  const links = new Map<string, HostLink>();
  const interfaces = { ...wiring.interfaces };
  let bridges = 0;
  for (const name of new Set(Object.values(wiring.interfaces))) {
    const own = on(name).filter(addressed);
    const edges = on(name).filter((network) => network.zone === 'edge' && !addressed(network));
    const addresses = own.map((network) => `${wiring.addresses[network.name]}/${network.cidr.split('/')[1]}`);
    const link = add(links, wiring, { name, mtu: Math.max(...on(name).map(({ mtu }) => mtu)) });
    if (own.length === 0 || edges.length === 0) {
      links.set(name, { ...link, addresses });
      continue;
    }
    const bridge = `hostbr${bridges++}`;
    const [near, far] = [`${bridge}-port`, `${bridge}-ovs`];
    links.set(name, { ...link, master: bridge });
    links.set(bridge, { name: bridge, kind: 'bridge', mtu: 0, addresses });
    links.set(near, { name: near, kind: 'veth', mtu: 0, addresses: [], master: bridge, lower: far });
    links.set(far, { name: far, kind: 'veth', mtu: 0, addresses: [], lower: near });
    for (const network of own) interfaces[network.name] = bridge;
    for (const network of edges) interfaces[network.name] = far;
  }
  const all = [...links.values()];
  // A bridge takes the smallest MTU of its ports.
  const mtuOf = ({ name }: HostLink): number => links.get(uplinkOf({ links: all }, name))?.mtu ?? 0;
  return { interfaces, links: all.map((link) => ({ ...link, mtu: mtuOf(link) })) };
}

/** Adds a link and those below it. Each gets the largest MTU that it has to carry. */
function add(links: Map<string, HostLink>, wiring: Wiring, asked: Pick<HostLink, 'name' | 'mtu' | 'master'>): HostLink {
  const { name } = asked;
  const known = links.get(name);
  const mtu = Math.max(asked.mtu, known?.mtu ?? 0);
  const vlan = wiring.flat === true ? undefined : vlanOf(name);
  const bond = Object.hasOwn(wiring.bonds, name) ? wiring.bonds[name] : undefined;
  const plain: HostLink = { kind: 'nic', addresses: [], ...known, ...asked, mtu };
  const link: HostLink = {
    ...plain,
    ...(vlan === undefined ? {} : { kind: 'vlan', lower: vlan.parent, vlan: vlan.id }),
    ...(bond === undefined ? {} : { kind: 'bond', mode: bond.mode }),
  };
  if (vlan !== undefined) add(links, wiring, { name: vlan.parent, mtu });
  // Members are NICs; the spec's rules refuse anything else.
  for (const nic of bond?.nics ?? []) add(links, { ...wiring, bonds: {} }, { name: nic, mtu, master: name });
  links.set(name, link);
  return link;
}

export function vlanOf(name: string): { readonly parent: string; readonly id: number } | undefined {
  const [, parent, id] = /^(.+)\.(\d+)$/.exec(name) ?? [];
  return parent === undefined ? undefined : { parent, id: Number(id) };
}

/** The interface as the spec names it: `eno1` of the bridge and the veth on eno1. Any other one is its own. */
export function uplinkOf({ links = [] }: Pick<Host, 'links'>, name: string): string {
  const link = links.find((each) => each.name === name);
  if (link?.kind === 'veth') return uplinkOf({ links }, link.master ?? link.lower ?? '');
  if (link?.kind !== 'bridge') return name;
  return links.find(({ master, kind }) => master === name && kind !== 'veth')?.name ?? name;
}

/** The interface of each network, as the spec names it. */
export function uplinksOf(host: Wired): Host['interfaces'] {
  return Object.fromEntries(Object.entries(host.interfaces).map(([network, name]) => [network, uplinkOf(host, name)]));
}

/** The NICs whose cables carry an interface. */
export function nicsBelow(host: Pick<Host, 'links'>, name: string): readonly string[] {
  const uplink = uplinkOf(host, name);
  const link = host.links?.find((each) => each.name === uplink);
  if (link?.kind === 'vlan') return nicsBelow(host, link.lower ?? '');
  if (link?.kind !== 'bond') return [uplink];
  return (host.links ?? []).filter(({ master }) => master === uplink).map((member) => member.name);
}

export function isTagged(host: Wired, network: string): boolean {
  const uplink = uplinksOf(host)[network];
  return host.links?.some(({ name, kind }) => name === uplink && kind === 'vlan') === true;
}

export function bondsOf({ links = [] }: Pick<Host, 'links'>): Readonly<Record<string, Bond>> {
  return Object.fromEntries(
    links.flatMap(({ name, mode }) => (mode === undefined ? [] : [[name, { mode, nics: nicsBelow({ links }, name) }]])),
  );
}
