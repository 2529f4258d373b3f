// The memory that the scheduler can still give to instances on a host: without what is reserved, times the allocation ratio.
// Manual: https://docs.openstack.org/api-ref/placement/#resource-provider-inventories
import { isStatus } from './api-error.ts';
import type { Session } from './session.ts';

interface Inventory {
  readonly total: number;
  readonly reserved: number;
  readonly allocation_ratio: number;
}

/** `provider`: the id of the hypervisor. None when Placement does not know it. */
export async function freeMemoryMiB(session: Session, provider: string): Promise<number> {
  const path = `/resource_providers/${encodeURIComponent(provider)}`;
  try {
    const [{ total, reserved, allocation_ratio: ratio }, { usages }] = await Promise.all([
      session.request<Inventory>('placement', { path: `${path}/inventories/MEMORY_MB` }),
      session.request<{ readonly usages: { readonly MEMORY_MB?: number } }>('placement', { path: `${path}/usages` }),
    ]);
    return Math.max(0, Math.floor((total - reserved) * ratio) - (usages.MEMORY_MB ?? 0));
  } catch (error) {
    if (isStatus(error, 404)) return 0;
    throw error;
  }
}
