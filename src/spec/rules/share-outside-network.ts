// The address of a shared mirror is one that its servers can have on the network that carries the storage.
import { shareAddress } from '../../model/mirror-share.ts';
import { isUsable } from '../addresses.ts';
import { specRule } from './rule.ts';
import { freeAddress } from './used-addresses.ts';

export default specRule({
  id: 'spec.share-outside-network',
  severity: 'critical',
  impact: 'No host reaches the disks of its instances.',
  source: 'ocf_heartbeat_IPaddr2(7)',
  reads: ['networks', 'vips', 'hosts', 'services', 'uses'],
  check: ({ spec, cluster }) => {
    const address = shareAddress(cluster);
    const network = cluster.networks.find(({ name }) => name === cluster.uses.storage);
    if (address === undefined || network === undefined || isUsable(network.cidr, address)) return [];
    return [
      {
        path: ['services', 'drbd', 'share'],
        message: `${address} is no address of a host in ${network.name} (${network.cidr}), which carries the storage.`,
        remediation: `Write a free one there, such as share: ${freeAddress(spec, network.name) ?? '...'}.`,
      },
    ];
  },
});
