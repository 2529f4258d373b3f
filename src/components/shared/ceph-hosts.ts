// Whether a cluster has Ceph, and on which hosts its monitors and OSDs run.
import type { Cluster, ServiceOptions } from '../../model/cluster.ts';
import { hostsWithRole } from '../../model/cluster.ts';

const MONITORS = 3;

export function hasCeph(cluster: Cluster): boolean {
  return 'ceph' in cluster.services;
}

/** Its daemons are those of this cluster: it is not one that was there before. */
export function deploysCeph(cluster: Cluster): boolean {
  return hasCeph(cluster) && cluster.existingCeph === undefined;
}

/** Hosts with OSDs: `services.ceph.hosts`, which the preset places on hosts with the role storage. */
export function osdHosts(cluster: Cluster): readonly string[] {
  return namesOf(cluster.services['ceph'], 'hosts') ?? hostsWithRole(cluster, 'storage').map(({ name }) => name);
}

/**
 * `services.ceph.monitors`; else three of the storage hosts, so that the disks of instances outlive a lost control
 * plane; with fewer storage hosts, three control hosts.
 */
export function monitorHosts(cluster: Cluster): readonly string[] {
  if (!deploysCeph(cluster)) return [];
  const listed = namesOf(cluster.services['ceph'], 'monitors');
  if (listed !== undefined) return cluster.hosts.map(({ name }) => name).filter((name) => listed.includes(name));
  const storage = osdHosts(cluster);
  const hosts = storage.length >= MONITORS ? storage : hostsWithRole(cluster, 'control').map(({ name }) => name);
  return hosts.slice(0, MONITORS);
}

function namesOf(options: ServiceOptions | undefined, option: string): readonly string[] | undefined {
  const value = options?.[option];
  return Array.isArray(value) ? value.map(String) : undefined;
}
