// What the amphora provider needs of a cluster, and a management network that takes no address from anybody.
import { parseCidr } from '../../lib/cidr.ts';
import { listed } from '../../lib/text.ts';
import { amphoraNetwork, hasAmphorae } from '../../model/amphora.ts';
import { hostsWithRole, serviceHosts } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { contains, overlaps } from '../addresses.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

const PATH = ['services', 'octavia', 'amphora'];
/** 30 addresses. */
const LONGEST_PREFIX = 27;

export default specRule({
  id: 'spec.amphora',
  severity: 'critical',
  impact: 'No load balancer of the amphora provider can be created.',
  source: 'Octavia documentation, "Operator Maintenance Guide"',
  reads: ['networks', 'hosts', 'services', 'preset'],
  check: ({ cluster }) =>
    hasAmphorae(cluster) ? [...missingServices(cluster), ...offTheSwitch(cluster), ...badNetwork(cluster)] : [],
});

function missingServices(cluster: Cluster): readonly Hit[] {
  const missing = ['nova', 'glance', 'etcd'].filter((name) => !(name in cluster.services));
  if (missing.length === 0) return [];
  return [
    {
      path: PATH,
      message: `Amphorae need ${listed(missing)}, which the cluster does not have.`,
      remediation: `Deploy ${listed(missing)} too, or write amphora: false.`,
    },
  ];
}

function offTheSwitch(cluster: Cluster): readonly Hit[] {
  const switches = new Set(hostsWithRole(cluster, 'network', 'compute').map(({ name }) => name));
  const without = serviceHosts(cluster, 'octavia').filter((host) => !switches.has(host));
  if (without.length === 0) return [];
  return [
    {
      path: PATH,
      message: `Octavia runs on ${listed(without)}, where no Open vSwitch leads to the amphora management network.`,
      remediation: `Give ${listed(without)} the role network, or move Octavia with services.octavia.hosts.`,
    },
  ];
}

function badNetwork(cluster: Cluster): readonly Hit[] {
  const cidr = amphoraNetwork(cluster);
  const path = cluster.services['octavia']?.['amphora'] === true ? PATH : [...PATH, 'cidr'];
  const remediation = 'Choose an IPv4 network that the controllers never need to reach: amphora: { cidr: NETWORK }.';
  const { family, prefix = 0 } = parseCidr(cidr) ?? {};
  if (family !== 4 || prefix > LONGEST_PREFIX) {
    const message = `The amphora management network (${cidr}) must be IPv4 and /${LONGEST_PREFIX} or larger.`;
    return [{ path, message, remediation }];
  }
  const networks = [
    ...cluster.networks.map(({ name, cidr: taken }) => ({ name, taken })),
    ...cluster.operators.map((taken) => ({ name: 'operators', taken })),
    ...cluster.dns.map((taken) => ({ name: 'the DNS server', taken })),
    ...cluster.ntp.map((taken) => ({ name: 'the NTP server', taken })),
  ];
  return networks
    .filter(({ taken }) => overlaps(cidr, taken) || contains(cidr, taken))
    .map(({ name, taken }) => ({
      path,
      message: `The amphora management network (${cidr}) and ${name} (${taken}) overlap.`,
      impact: 'The controllers send traffic for these addresses to the wrong network.',
      remediation,
    }));
}
