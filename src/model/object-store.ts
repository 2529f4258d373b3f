// Which service of a cluster serves the Swift and S3 APIs, and what both have in common. Pure.
import type { Cluster } from './cluster.ts';
import { hasSwift } from './swift.ts';

export type ObjectStore = 'swift' | 'radosgw';

/** Its service type in the catalogue. */
export const OBJECT_STORE = 'object-store';

/** At the VIPs. */
export const OBJECT_PORT = 8080;

/** Opens every project's account, and sets its quota. Swift's default name for the role. */
export const RESELLER_ROLE = 'ResellerAdmin';

/** Undefined: the cluster has none. A spec with both is refused. */
export function objectStoreOf(cluster: Pick<Cluster, 'services'>): ObjectStore | undefined {
  if (hasSwift(cluster)) return 'swift';
  return 'radosgw' in cluster.services ? 'radosgw' : undefined;
}

/** The services of the spec, and `object-store` for either of the two. */
export function servicesOffered(cluster: Pick<Cluster, 'services'>): ReadonlySet<string> {
  return new Set([...Object.keys(cluster.services), ...(objectStoreOf(cluster) === undefined ? [] : [OBJECT_STORE])]);
}
