// Where a control-plane service runs, for components that are placed beside it.
// The spec's list of hosts counts; without one, every control host.
import { hostsWithRole } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';

export function controlHostsOf(cluster: Cluster, service: string): readonly string[] {
  const listed = cluster.services[service]?.['hosts'];
  return Array.isArray(listed) ? listed.map(String) : hostsWithRole(cluster, 'control').map(({ name }) => name);
}
