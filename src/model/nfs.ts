// Services that keep their files on an NFS server that is not ours.
import type { Cluster } from './cluster.ts';
import { volumesAreShared } from './mirror-share.ts';

export function foreignNfsUsers(cluster: Pick<Cluster, 'services'>): readonly ('glance' | 'cinder')[] {
  const services = volumesAreShared(cluster) ? (['glance'] as const) : (['glance', 'cinder'] as const);
  return services.filter((service) => cluster.services[service]?.['store'] === 'nfs');
}
