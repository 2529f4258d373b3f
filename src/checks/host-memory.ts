// What the memory checks need to know of a host, with the OSDs that it will have after the next `apply`.
import { serviceHosts } from '../model/cluster.ts';
import type { Host } from '../model/cluster.ts';
import { disksFor, isRule } from '../model/disks.ts';
import { reservation, servicesMiB } from '../model/host-memory.ts';
import type { HostMemory, Reservation } from '../model/host-memory.ts';
import { factOf } from './check.ts';
import type { CheckInput } from './check.ts';

export interface MemoryPlan extends HostMemory, Reservation {
  readonly servicesMiB: number;
  /** What Nova will give to instances. */
  readonly capacityMiB: number;
}

/** Undefined: its memory or its disks could not be read. */
export function memoryPlan(input: CheckInput, host: Host): MemoryPlan | undefined {
  const totalMiB = factOf(input, host.name, 'system')?.memoryMiB;
  const budget = input.needs.get(host.name)?.budget;
  const osds = osdCount(input, host);
  if (totalMiB === undefined || budget === undefined || osds === undefined) return undefined;
  const memory = { totalMiB, osds, guestsMiB: factOf(input, host.name, 'hypervisor')?.guestsMiB ?? 0 };
  const reserved = reservation(budget, memory);
  const capacityMiB = Math.floor(Math.max(0, totalMiB - reserved.reservedMiB) * budget.ratio);
  return { ...memory, ...reserved, servicesMiB: servicesMiB(budget, osds), capacityMiB };
}

function osdCount({ cluster, cephDisks }: CheckInput, host: Host): number | undefined {
  if (cluster.existingCeph !== undefined || !serviceHosts(cluster, 'ceph').includes(host.name)) return 0;
  const devices = disksFor(host, cluster.services['ceph']);
  if (!isRule(devices)) return devices.length;
  const found = cephDisks?.get(host.name);
  return found?.by === 'rule' ? found.disks.filter(({ verdict }) => verdict.kind !== 'leave').length : undefined;
}
