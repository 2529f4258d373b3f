// Host preparation on twins. A container has the kernel of this machine, which may lack bonding and 802.1Q, and the lab's
// switch gives the operator no VLAN. So bonds and VLANs are plain NICs of the same name, unless all twins that have them have a
// kernel of their own and the operator needs untagged networks only. The bridge of a shared interface is always the real one.
import type { Cluster, Host, TwinDifference } from '../model/cluster.ts';
import { bondsOf, isTagged, uplinksOf, wire } from '../model/host-links.ts';
import { contains } from './addresses.ts';

interface Laid {
  readonly cluster: Cluster;
  readonly differences: readonly TwinDifference[];
}

const PLAIN = { option: 'prepare.network', real: 'bonds and VLANs', twin: 'plain NICs with their names' };
const NO_LACP = {
  option: 'prepare.bonds',
  real: '802.3ad',
  twin: 'active-backup',
  reason: "the lab's switch has no LACP",
};

export function layLinks(cluster: Cluster): Laid {
  const reason = whyPlain(cluster);
  if (reason !== undefined) {
    const hosts = cluster.hosts.map((host) => ({
      ...host,
      ...wire({ ...host, interfaces: uplinksOf(host), networks: cluster.networks, bonds: {}, flat: true }),
    }));
    return { cluster: { ...cluster, hosts }, differences: [{ ...PLAIN, reason }] };
  }
  if (!cluster.hosts.some((host) => Object.values(bondsOf(host)).some(({ mode }) => mode === '802.3ad')))
    return { cluster, differences: [] };
  return { cluster: { ...cluster, hosts: cluster.hosts.map(withoutLacp) }, differences: [NO_LACP] };
}

export function layTuned(cluster: Cluster): Laid {
  const { tuned, ...without } = cluster;
  if (tuned === undefined || haveOwnKernel(cluster, cluster.hosts)) return { cluster, differences: [] };
  const reason = 'the kernel and the CPUs of a container are those of this machine';
  return { cluster: without, differences: [{ option: 'prepare.tuned', real: 'true', twin: 'false', reason }] };
}

function whyPlain(cluster: Cluster): string | undefined {
  const stacked = cluster.hosts.filter(({ links }) => links?.some(({ kind }) => kind === 'bond' || kind === 'vlan'));
  if (!haveOwnKernel(cluster, stacked)) return 'only twins listed in lab.ownKernel can have them';
  const tagged = operatorNetworks(cluster).find((network) => stacked.some((host) => isTagged(host, network)));
  return tagged === undefined ? undefined : `the operator must reach ${tagged}, and has no VLANs in the lab`;
}

function haveOwnKernel({ lab }: Cluster, hosts: readonly Host[]): boolean {
  return hosts.every(({ name }) => [...(lab?.ownKernel ?? []), ...(lab?.machines ?? [])].includes(name));
}

/** SSH, VIPs, floating IPs and BMCs. */
function operatorNetworks({ networks, uses, vips, hosts }: Cluster): readonly string[] {
  return networks
    .filter(
      ({ name, zone, cidr }) =>
        name === uses.management ||
        zone === 'edge' ||
        vips.some(({ network }) => network === name) ||
        hosts.some(({ bmc }) => bmc !== undefined && contains(cidr, bmc.address)),
    )
    .map(({ name }) => name);
}

function withoutLacp({ links = [], ...host }: Host): Host {
  return { ...host, links: links.map((link) => (link.kind === 'bond' ? { ...link, mode: 'active-backup' } : link)) };
}
