// Where scheduled backups live on the hosts.
import { controlHosts, hostsWithRole } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';

export const NAME = 'hastack-backups';
export const PROGRAMS = '/usr/local/lib/hastack/backups';
export const CONFIG = '/etc/hastack/backups';
export const SCHEDULER = `/usr/bin/python3 -B ${PROGRAMS}/scheduler.py ${CONFIG}`;
export const AGENT_PORT = 8023;

/** They also have the cluster's lock and the copy of the operator's state: beside two controllers, dedicated database hosts do. */
export function schedulerHosts(cluster: Cluster): readonly string[] {
  const control = hostsWithRole(cluster, 'control').map(({ name }) => name);
  const both = controlHosts(cluster).filter((name) => control.includes(name));
  return both.length > 0 || control.length === 0 ? both : controlHosts(cluster);
}
