// Instance HA acts on the member of Pacemaker that decides, which may be any, and logs in as the Nova of that host.
import { listed } from '../../lib/text.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import { membersOf, specRule } from './rule.ts';
import type { Hit } from './rule.ts';

export default specRule({
  id: 'spec.instance-ha-hosts',
  severity: 'critical',
  impact: 'Whenever such a member decides for the cluster, instances of a lost host stay off.',
  source: 'Pacemaker Explained, "Designated Controller"',
  reads: ['hosts', 'services', 'preset'],
  check: ({ cluster }) => {
    const members = membersOf(cluster, 'pacemaker') ?? [];
    if (!('instance-ha' in cluster.services)) return [];
    return ['instance-ha', 'nova'].flatMap((service): readonly Hit[] => {
      // Without compute hosts Nova is left out, and nothing misses it.
      const hosts = membersOf(cluster, service) ?? (hostsWithRole(cluster, 'compute').length > 0 ? [] : members);
      const without = members.filter((member) => !hosts.includes(member));
      if (without.length === 0) return [];
      return [
        {
          path: ['services', service],
          on: 'key',
          message: `Instance HA needs ${service} on every member of Pacemaker; it is not on ${listed(without)}.`,
          remediation: `Write ${service}: { hosts: [${[...hosts, ...without].toSorted().join(', ')}] }.`,
        },
      ];
    });
  },
});
