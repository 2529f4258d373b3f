// How the spec asks for instances to run on a compute host: the virtualisation type and the CPU model.
import type { Cluster } from './cluster.ts';
import { computeOption } from './host-option.ts';

export type VirtType = 'kvm' | 'qemu';

export const HOST_MODEL = 'host-model';

/** Undefined when the spec does not say. */
export function askedVirtType(cluster: Cluster, host: string): VirtType | undefined {
  const asked = computeOption(cluster, host, ['libvirt', 'virt_type']) ?? cluster.services['nova']?.['virtType'];
  return asked === 'kvm' || asked === 'qemu' ? asked : undefined;
}

/** `services.nova.cpuModel`, unless `config:` sets the host's cpu_mode: Nova does not start with a model in another mode. */
export function askedCpuModel(cluster: Cluster, host: string): string | undefined {
  const model = cluster.services['nova']?.['cpuModel'];
  const mode = computeOption(cluster, host, ['libvirt', 'cpu_mode']) ?? 'custom';
  return typeof model === 'string' && model !== HOST_MODEL && mode === 'custom' ? model : undefined;
}

/** Instances there get the host's own CPU, so Nova migrates them only to one that is at least as new. */
export function usesHostCpu(cluster: Cluster, host: string): boolean {
  if (askedVirtType(cluster, host) === 'qemu' || askedCpuModel(cluster, host) !== undefined) return false;
  return computeOption(cluster, host, ['libvirt', 'cpu_mode']) !== 'custom';
}
