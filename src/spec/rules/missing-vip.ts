// HAProxy serves two VIPs: public (users) and internal (services among themselves).
import { own } from '../lookup.ts';
import { membersOf, specRule } from './rule.ts';
import { freeAddress } from './used-addresses.ts';

export default specRule({
  id: 'spec.missing-vip',
  severity: 'critical',
  impact: 'Clients have no address that fails over.',
  source: 'OpenStack High Availability Guide, "Load balancing"',
  reads: ['vips', 'hosts', 'services', 'preset'],
  check: ({ spec, cluster }) => {
    if (membersOf(cluster, 'haproxy') === undefined) return [];
    return ['public', 'internal']
      .filter((name) => own(spec.vips, name) === undefined)
      .map((name) => {
        const network = (name === 'public' ? cluster.uses.management : cluster.uses.internal) ?? 'management';
        const address = freeAddress(spec, network) ?? '...';
        return {
          path: ['vips'],
          on: 'key',
          message: `There is no VIP named ${name}.`,
          remediation: `Add it with an address that nothing has: vips: { ${name}: { network: ${network}, address: ${address} } }.`,
        };
      });
  },
});
