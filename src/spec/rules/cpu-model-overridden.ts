// `services.nova.cpuModel` has no effect on a host for which `config` sets another cpu_mode.
import { listed } from '../../lib/text.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import { HOST_MODEL, askedCpuModel } from '../../model/guest-cpu.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.cpu-model-overridden',
  severity: 'warning',
  impact: 'Instances there do not get the common model, and may be unable to migrate.',
  source: 'https://docs.openstack.org/nova/2025.1/admin/cpu-models.html',
  reads: ['hosts', 'services', 'config'],
  check: ({ cluster }) => {
    if ((cluster.services['nova']?.['cpuModel'] ?? HOST_MODEL) === HOST_MODEL) return [];
    const hosts = hostsWithRole(cluster, 'compute').filter(({ name }) => askedCpuModel(cluster, name) === undefined);
    if (hosts.length === 0) return [];
    return [
      {
        path: ['services', 'nova', 'cpuModel'],
        message: `cpuModel has no effect on ${listed(hosts.map(({ name }) => name))}: config sets cpu_mode there.`,
        remediation: 'Remove cpu_mode from config.',
      },
    ];
  },
});
