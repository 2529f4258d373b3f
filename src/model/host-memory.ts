// How much of a compute host's memory Nova must not give to instances (reserved_host_memory_mb). `apply` writes the figure
// and `check --hosts` predicts it; every other capacity check gets it back from Nova or Placement.
// Manual: https://docs.openstack.org/nova/2025.1/configuration/config.html#DEFAULT.reserved_host_memory_mb
import type { Cluster } from './cluster.ts';
import { hostOption, optionMiB } from './host-option.ts';

/** What follows from the spec. */
export interface MemoryBudget {
  /** Debian and all services of the host except OSDs. */
  readonly servicesMiB: number;
  readonly perOsdMiB: number;
  /** ram_allocation_ratio. */
  readonly ratio: number;
  /** reserved_host_memory_mb under `config:`; used as it is. */
  readonly overrideMiB?: number;
}

/** What only the host knows. */
export interface HostMemory {
  readonly totalMiB: number;
  readonly osds: number;
  /** Of all instances defined on the host, running or not. */
  readonly guestsMiB: number;
}

export interface Reservation {
  readonly neededMiB: number;
  readonly reservedMiB: number;
  /** Why less is reserved than needed. */
  readonly limitedBy?: 'override' | 'size' | 'guests';
}

const NOVA_DEFAULT_MIB = 512;
/** QEMU's own memory, RBD caches and page tables, as a share of what the services leave. An estimate. */
const QEMU_OVERHEAD = 0.05;
/** A small host keeps a quarter for instances. Placement rejects an inventory that reserves more than its total. */
const LARGEST_SHARE = 0.75;
/** MemTotal differs a little from boot to boot. */
const STEP_MIB = 256;

export function reservation(budget: MemoryBudget, { totalMiB, osds, guestsMiB }: HostMemory): Reservation {
  const services = servicesMiB(budget, osds);
  const neededMiB = Math.ceil((services + Math.max(0, totalMiB - services) * QEMU_OVERHEAD) / STEP_MIB) * STEP_MIB;
  const limited = (reservedMiB: number, limitedBy: NonNullable<Reservation['limitedBy']>): Reservation =>
    reservedMiB < neededMiB ? { neededMiB, reservedMiB, limitedBy } : { neededMiB, reservedMiB };
  if (budget.overrideMiB !== undefined) return limited(budget.overrideMiB, 'override');
  const bySize = totalMiB * LARGEST_SHARE;
  // Placement rejects every new allocation on a provider that is over capacity, including the one that a migration away
  // from it needs: such a host could not be drained.
  const byGuests = totalMiB - guestsMiB / budget.ratio;
  const limit = Math.max(NOVA_DEFAULT_MIB, Math.floor(Math.min(bySize, byGuests) / STEP_MIB) * STEP_MIB);
  return limited(Math.min(neededMiB, limit), byGuests < bySize ? 'guests' : 'size');
}

export function servicesMiB(budget: MemoryBudget, osds: number): number {
  return budget.servicesMiB + osds * budget.perOsdMiB;
}

export const LIMIT_REASONS = {
  override: 'the spec sets reserved_host_memory_mb',
  size: 'the host is too small',
  guests: 'its instances already hold the rest',
} as const;

/** InnoDB's buffer pool. */
export function bufferPoolMiB(cluster: Cluster, host: string): number {
  return optionMiB(hostOption(cluster, host, ['my.cnf', 'mariadbd', 'innodb_buffer_pool_size'])) ?? 1024;
}

export function memcachedMiB(cluster: Cluster, host: string): number {
  const overridden = Number(hostOption(cluster, host, ['memcached.conf', '', 'm']));
  return overridden > 0 ? overridden : Number(cluster.services['memcached']?.['memory'] ?? 512);
}
