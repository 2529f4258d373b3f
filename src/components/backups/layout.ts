// Where scheduled backups live on the hosts.
import { controlHosts, hostsWithRole } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';

export const NAME = 'hastack-backups';
export const PROGRAMS = '/usr/local/lib/hastack/backups';
export const CONFIG = '/etc/hastack/backups';
export const SCHEDULER = `/usr/bin/python3 -B ${PROGRAMS}/scheduler.py ${CONFIG}`;
export const AGENT_PORT = 8023;

/** They also have the cluster's lock and the copy of the operator's state. */
export function schedulerHosts(cluster: Cluster): readonly string[] {
  const control = hostsWithRole(cluster, 'control').map(({ name }) => name);
  return controlHosts(cluster).filter((name) => control.includes(name));
}
