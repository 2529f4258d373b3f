// Octavia's amphora provider, as the spec and the components know it.
import type { Cluster } from './cluster.ts';

/** Away from the ranges that Docker, Kubernetes and most campuses begin with. Room for 2,000 load balancers. */
export const AMPHORA_NETWORK = '172.29.240.0/20';

export function hasAmphorae({ services }: Pick<Cluster, 'services'>): boolean {
  return (services['octavia']?.['amphora'] ?? false) !== false;
}

/** The management network, on which controllers and amphorae reach each other. */
export function amphoraNetwork({ services }: Pick<Cluster, 'services'>): string {
  const option = services['octavia']?.['amphora'];
  return typeof option === 'object' && option !== null && 'cidr' in option ? String(option.cidr) : AMPHORA_NETWORK;
}
