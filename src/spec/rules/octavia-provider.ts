// Octavia's default provider needs OVN.
import { lacksProvider } from '../resolve-services.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.octavia-provider',
  severity: 'warning',
  impact: 'Octavia is left out.',
  source: 'https://docs.openstack.org/ovn-octavia-provider/2025.1/admin/driver.html',
  reads: ['services', 'preset'],
  check: ({ spec, preset }) =>
    lacksProvider(spec, preset, 'octavia')
      ? [
          {
            path: ['services', 'octavia'],
            on: 'key',
            message: "Octavia's OVN provider does not work with Neutron's backend ovs.",
            remediation: 'Set services.octavia.amphora (docs/guide/load-balancers.md), or write octavia: false.',
          },
        ]
      : [],
});
