// Dedicated network hosts also get Neutron's API and the OVN databases, unless the spec places them. Kolla-Ansible and
// Packstack keep both on the controllers. Where a network host is a member of Galera, as in split-plane, that is intended.
import { ENOUGH } from '../../lib/more-members.ts';
import { listed } from '../../lib/text.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import { own } from '../lookup.ts';
import { membersOf, specRule } from './rule.ts';
import type { Hit } from './rule.ts';

export default specRule({
  id: 'spec.network-hosts',
  severity: 'info',
  impact: "Hosts on the external network also hold the passwords of Neutron's database and Keystone account.",
  source: 'https://docs.openstack.org/neutron/2025.1/install/ovn/manual_install.html',
  reads: ['hosts', 'services', 'preset'],
  check: ({ spec, cluster }) => {
    const asked = own(spec.services, 'neutron');
    if (typeof asked === 'object' && own(asked, 'hosts') !== undefined) return [];
    const hosts = membersOf(cluster, 'neutron') ?? [];
    const database = membersOf(cluster, 'galera') ?? [];
    const control = hostsWithRole(cluster, 'control').map(({ name }) => name);
    const [first] = hosts;
    if (first === undefined || database.length === 0 || control.length === 0) return [];
    if (hosts.some((host) => control.includes(host) || database.includes(host))) return [];
    const ovn = cluster.services['neutron']?.['backend'] !== 'ovs';
    return [
      {
        path: ['hosts', first, 'roles'],
        host: first,
        message: `Neutron's API ${ovn ? 'and the OVN databases run' : 'runs'} on the network hosts (${listed(hosts)}), not on the controllers.`,
        remediation: `Before the first deployment write services: { neutron: { hosts: [${control.join(', ')}] } }. Routers stay on the network hosts.`,
        ...(ovn && hosts.length < ENOUGH && control.length >= ENOUGH ? NO_QUORUM : {}),
      },
    ];
  },
});

const NO_QUORUM: Pick<Hit, 'severity' | 'impact'> = {
  severity: 'warning',
  impact:
    'When one network host fails, OVN has no quorum: no port or network can be created, and routers do not fail over.',
};
