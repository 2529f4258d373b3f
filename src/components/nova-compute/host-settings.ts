// The options of nova-compute that depend on the host's hardware: virtualisation type, CPU model and reserved memory.
import type { HostContext } from '../../model/component.ts';
import { askedCpuModel, askedVirtType } from '../../model/guest-cpu.ts';
import type { Resource, ResourceId } from '../../model/resource.ts';
import { RESERVED_MEMORY_CONF, VIRT_TYPE_CONF } from '../../remote/hypervisor.ts';
import { reservedMemory } from '../../resources/reserved-memory.ts';
import { virtType } from '../../resources/virt-type.ts';
import { memoryBudget } from '../shared/memory-budget.ts';

export const HOST_SETTINGS_ARGUMENTS = `--config-file=${VIRT_TYPE_CONF} --config-file=${RESERVED_MEMORY_CONF}`;

export function hostSettings({ cluster, host }: HostContext, notifies: readonly ResourceId[]): readonly Resource[] {
  const wanted = askedVirtType(cluster, host.name);
  const model = askedCpuModel(cluster, host.name);
  return [
    virtType({ path: VIRT_TYPE_CONF, ...(wanted && { wanted }), ...(model !== undefined && { model }), notifies }),
    reservedMemory({ path: RESERVED_MEMORY_CONF, budget: memoryBudget(cluster, host) }, notifies),
  ];
}
