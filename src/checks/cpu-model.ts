// Instances can be live-migrated among all compute hosts: their CPUs are of one generation, or all provide the spec's model.
import { hostsWithRole } from '../model/cluster.ts';
import { commonModelAdvice, generationOf, isMixed, providesModel } from '../model/cpu-models.ts';
import { askedCpuModel, usesHostCpu } from '../model/guest-cpu.ts';
import { factOf, hostCheck, onEachHost } from './check.ts';
import type { CheckInput, Outcome } from './check.ts';

export default hostCheck({
  id: 'host.cpu-model',
  severity: 'warning',
  impact:
    'Instances on a newer CPU cannot be live-migrated to an older one, so maintenance may have to shut them down.',
  source: 'https://docs.openstack.org/nova/2025.1/admin/cpu-models.html',
  check: (input): readonly Outcome[] => {
    const hosts = hostsWithRole(input.cluster, 'compute').flatMap(({ name }) => {
      const facts = factOf(input, name, 'hypervisor');
      return facts === undefined ? [] : [{ name, ...facts }];
    });
    const remediation = commonModelAdvice(hosts.map(({ cpu }) => cpu));
    const bound = hosts.filter(({ name, virtType }) => virtType !== 'qemu' && usesHostCpu(input.cluster, name));
    const unusable = unusableModel(input, remediation);
    if (!isMixed(bound.map(({ cpu }) => cpu))) return unusable;
    const groups = [...new Set(bound.map(({ cpu }) => generationOf(cpu)))].map((generation) => {
      const names = bound.filter(({ cpu }) => generationOf(cpu) === generation).map(({ name }) => name);
      return `${generation} (${names.join(', ')})`;
    });
    const message = `The compute hosts have different CPU generations: ${groups.join('; ')}.`;
    return [...unusable, { path: ['hosts'], message, remediation }];
  },
});

function unusableModel(input: CheckInput, remediation: string): readonly Outcome[] {
  return onEachHost(input, 'hypervisor', ({ name, roles }, { cpu }): readonly Outcome[] => {
    const model = roles.includes('compute') ? askedCpuModel(input.cluster, name) : undefined;
    const provided = model === undefined || providesModel(cpu, model);
    if (provided === true) return [];
    if (provided === undefined) return [{ missing: `libvirt on ${name}, to tell whether ${model} is usable` }];
    return [
      {
        path: ['services', 'nova', 'cpuModel'],
        host: name,
        severity: 'critical',
        impact: 'The deployment stops on this host.',
        message: `${name} (${generationOf(cpu)}) cannot provide the CPU model ${model}.`,
        remediation,
      },
    ];
  });
}
