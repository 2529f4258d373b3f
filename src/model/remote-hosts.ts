// The compute hosts that Pacemaker watches without being on them, and those of them whose watchdog it counts on.
import { hostsWithRole } from './cluster.ts';
import type { Cluster, Host } from './cluster.ts';

/** Compute hosts; one that is a member of the cluster is watched as that. */
export function remoteHosts(cluster: Cluster): readonly Host[] {
  const members = cluster.services['pacemaker']?.['hosts'];
  const hosts = hostsWithRole(cluster, 'compute');
  return Array.isArray(members) ? hosts.filter(({ name }) => !members.includes(name)) : hosts;
}

/** Elsewhere `watchdog: true` does nothing. */
export function watchedHosts(cluster: Cluster): readonly Host[] {
  return 'instance-ha' in cluster.services ? remoteHosts(cluster).filter(({ watchdog }) => watchdog === true) : [];
}
