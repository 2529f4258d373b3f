// Protections that are off unless the spec enables them. An explicit `false` is a decision and is not reported.
import { hostsWithRole } from '../../model/cluster.ts';
import { own } from '../lookup.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

const INSTANCE_HA: Hit = {
  path: ['services'],
  on: 'key',
  impact: 'The instances of a failed host stay down until it returns or you evacuate them.',
  message: 'Instance HA is off.',
  remediation:
    'Add instance-ha: true under services (see docs/guide/instance-ha.md), or instance-ha: false to hide this.',
};

const ALERTING: Hit = {
  path: ['services'],
  on: 'key',
  message: 'Alerting is off.',
  remediation:
    'Add monitoring: { mail: { to: [ops@example.org], server: "mail.example.org:587" } } under services, or monitoring: false to hide this.',
};

export default specRule({
  id: 'spec.protection-off',
  severity: 'info',
  impact: 'Nobody is notified when a host, disk or service fails.',
  source: 'the spec itself',
  reads: ['services', 'preset', 'hosts'],
  check: ({ spec, cluster }) => {
    const isOff = (name: string): boolean => !(name in cluster.services) && own(spec.services, name) === undefined;
    const canEvacuate = 'nova' in cluster.services && hostsWithRole(cluster, 'compute').length > 1;
    return [...(canEvacuate && isOff('instance-ha') ? [INSTANCE_HA] : []), ...(isOff('monitoring') ? [ALERTING] : [])];
  },
});
