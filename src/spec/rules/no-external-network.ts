// A cloud with instances but no edge network. A warning: it deploys, and an isolated cloud may be intended.
import { membersOf, specRule } from './rule.ts';

export default specRule({
  id: 'spec.no-external-network',
  severity: 'warning',
  impact: 'There are no floating IPs: instances have no route out, and users reach them only through the VNC console.',
  source: 'docs/guide/networking.md',
  reads: ['networks', 'hosts', 'services', 'preset'],
  check: ({ cluster }) =>
    membersOf(cluster, 'neutron') === undefined || cluster.networks.some(({ zone }) => zone === 'edge')
      ? []
      : [
          {
            path: ['networks'],
            on: 'key',
            message: 'There is no external network.',
            remediation:
              'Add a network with zone: edge, on a second NIC or on a VLAN such as eno1.120; or on the same NIC, with prepare: { network: true }.',
          },
        ],
});
