// The two servers with mirrored disks, among the other hosts.
import { serviceHosts } from './cluster.ts';
import type { Cluster } from './cluster.ts';

/** Who can tell which of the two is cut off: the quorum device, or a third member of Pacemaker. */
export function thirdParty(cluster: Pick<Cluster, 'services'>): string | undefined {
  const pair = serviceHosts(cluster, 'drbd');
  return [...serviceHosts(cluster, 'qdevice'), ...serviceHosts(cluster, 'pacemaker')].find(
    (host) => !pair.includes(host),
  );
}
