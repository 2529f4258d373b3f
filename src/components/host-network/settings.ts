// What programs/main.py is told about one host. Pure.
import type { Cluster, Host } from '../../model/cluster.ts';
import { uplinksOf } from '../../model/host-links.ts';
import type { HostLink } from '../../model/host-links.ts';
import { shareAddress } from '../../model/mirror-share.ts';
import { providerBridges } from '../shared/provider-networks.ts';

export const HOST_NETWORK = 'host-network';

/** Exit status of `main.py check`: the change stops no traffic. */
export const ONLY_ADDS = 3;

/** Enough to meet every member of an LACP bond, and no more on a large cluster. */
const MOST_PEERS = 8;

export function settingsOf(cluster: Cluster, host: Host): unknown {
  return {
    links: (host.links ?? []).map(({ vlan, mode, ...link }) => ({ ...link, options: optionsOf(vlan, mode) })),
    networks: networksOf(cluster, host),
    vips: [...cluster.vips.map(({ address }) => address), ...[shareAddress(cluster) ?? []].flat()],
    switchPorts: Object.fromEntries(providerBridges(cluster, host).map((each) => [each.bridge, each.interface])),
    dns: cluster.dns.length > 0,
  };
}

/** Source: the kernel's Documentation/networking/bonding.rst. Without miimon a bond never notices a dead link. */
function optionsOf(vlan: HostLink['vlan'], mode: HostLink['mode']): Readonly<Record<string, string>> {
  if (vlan !== undefined) return { id: String(vlan) };
  if (mode === undefined) return {};
  return { mode, miimon: '100', ...(mode === '802.3ad' ? { lacp_rate: 'fast', xmit_hash_policy: 'layer3+4' } : {}) };
}

function networksOf({ networks, hosts }: Cluster, host: Host): readonly unknown[] {
  return networks.flatMap(({ name, mtu }) => {
    const uplink = uplinksOf(host)[name];
    const members = hosts.filter(({ addresses }) => Object.hasOwn(addresses, name));
    const place = members.findIndex((each) => each.name === host.name);
    if (place < 0 || host.links?.some((link) => link.name === uplink) !== true) return [];
    const others = members.filter((each) => each.name !== host.name).slice(0, MOST_PEERS);
    // A host without a role is never deployed.
    const follows = members.slice(0, place).some(({ roles }) => roles.some((role) => role !== 'deploy'));
    return [{ name, interface: uplink, mtu, peers: others.map(({ addresses }) => addresses[name]), follows }];
  });
}
