// Hosts have addresses on a network, but no traffic is assigned to it: a name such as `storage` assigns none.
// It is reported rather than assigned, because that would move the traffic of a deployed cloud.
import { NETWORK_USES } from '../../model/cluster.ts';
import { contains } from '../addresses.ts';
import type { RuleInput } from './rule.ts';
import { specRule } from './rule.ts';
import { misspeltNetworks } from './unknown-reference.ts';

export default specRule({
  id: 'spec.idle-network',
  severity: 'warning',
  impact: 'The traffic meant for it shares another network.',
  source: 'hastack check --explain shows which network carries what',
  reads: ['networks', 'uses', 'vips', 'hosts', 'services', 'config'],
  check: (input) => {
    const { networks, uses, vips, hosts } = input.cluster;
    const used = new Set([...Object.values(uses), ...vips.map((vip) => vip.network), ...misspeltNetworks(input.spec)]);
    return networks
      .filter(({ name, zone }) => zone !== 'edge' && !used.has(name))
      .filter(({ name }) => hosts.some(({ addresses }) => Object.hasOwn(addresses, name)))
      .filter(({ cidr }) => !peerAddresses(input).some((address) => contains(cidr, address)))
      .map(({ name }) => {
        const use = NETWORK_USES.find((each) => each === name);
        const instead = use === undefined ? undefined : uses[use];
        return {
          path: ['networks', name],
          on: 'key',
          message: `The network ${name} carries no traffic${instead === undefined ? '' : `: ${name} traffic uses ${instead}`}.`,
          remediation: `Before the first apply, assign it, for example with uses: { ${use ?? 'storage'}: ${name} }. In a deployed cloud that changes the addresses of running services.`,
        };
      });
  },
});

/** Addresses that are reached without a use: SSH, BMCs, an NFS server, an external Ceph, those in overrides. */
function peerAddresses({ cluster, files }: RuleInput): readonly string[] {
  const { hosts, services, overrides, dns, ntp, apt, existingCeph } = cluster;
  const access = hosts.map(({ sshAddress, bmc }) => [sshAddress, bmc?.address]);
  const ceph = existingCeph === undefined ? undefined : files?.get(existingCeph.config);
  const text = JSON.stringify([access, services, overrides, dns, ntp, apt, ceph]);
  return [...(text.match(/\d{1,3}(?:\.\d{1,3}){3}/g) ?? []), ...(text.match(/[\da-f:]{3,39}/gi) ?? [])];
}
