// Watchdog fencing is safe only where a member that the others have given up is sure to have lost quorum, and knows it in time.
import { listed } from '../../lib/text.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import {
  SELF_FENCE_SECONDS,
  WATCHDOG_SECONDS,
  membershipSeconds,
  selfFencingHosts,
  usesSelfFencing,
} from '../../model/self-fencing.ts';
import { specRule } from './rule.ts';
import type { Hit } from './rule.ts';

const KEY = ['services', 'instance-ha', 'fencing'];
const FEWEST = 3;
const USE_BMCS = 'remove fencing: watchdog and give every host a bmc';
/** The two sides of a partition may notice it this many seconds apart. */
const MARGIN = SELF_FENCE_SECONDS - WATCHDOG_SECONDS;

export default specRule({
  id: 'spec.self-fencing',
  severity: 'critical',
  impact: 'A host may still run while its instances start elsewhere, which corrupts their disks.',
  source: 'sbd(8); votequorum(5); Pacemaker Explained, "Cluster Options" (stonith-watchdog-timeout)',
  reads: ['hosts', 'services', 'preset', 'config'],
  check: ({ cluster }) => {
    if (!usesSelfFencing(cluster)) return [];
    const refused = refusal(cluster);
    if (refused !== undefined) return [{ path: KEY, ...refused }];
    const unsafe = [...overrides(cluster), ...remoteWatchdogs(cluster)];
    return unsafe.length > 0 ? unsafe : [consequence(selfFencingHosts(cluster))];
  },
});

function refusal(cluster: Cluster): Omit<Hit, 'path'> | undefined {
  const members = selfFencingHosts(cluster).length;
  if (members < FEWEST) {
    return {
      message: `Watchdog fencing needs ${FEWEST} or more controllers; this cluster has ${members}.`,
      impact:
        'One server cannot tell a failed peer from a cut link: both would reset, or both would run the instances.',
      remediation: `Use ${FEWEST} controllers, or ${USE_BMCS}.`,
    };
  }
  if ('drbd' in cluster.services) {
    return {
      message: 'Watchdog fencing does not work with DRBD.',
      impact: 'DRBD suspends writes until a lost peer is fenced, and relies on a BMC for that.',
      remediation: `Keep the data in Ceph, or ${USE_BMCS}.`,
    };
  }
  if ('qdevice' in cluster.services) {
    return {
      message: 'Watchdog fencing does not work with a quorum device: an isolated member waits up to 30 s for its vote.',
      remediation: `Write qdevice: false under services, or ${USE_BMCS}.`,
    };
  }
  if (hostsWithRole(cluster, 'compute').length > 0) return undefined;
  return {
    message: 'Watchdog fencing is for instance HA, and no host has the role compute.',
    impact: 'Controllers would reset themselves, with no instances to protect.',
    remediation: 'Add the role compute to the hosts, or remove instance-ha.',
  };
}

function overrides(cluster: Cluster): readonly Hit[] {
  const members = selfFencingHosts(cluster);
  const hits = members.flatMap((host) => {
    const own = cluster.overrides.hosts[host]?.['corosync.conf'] ?? {};
    const all = cluster.overrides.all['corosync.conf'] ?? {};
    const at = (section: string): Hit['path'] => [
      'config',
      ...(section in own ? ['hosts', host] : []),
      'corosync.conf',
      section,
    ];
    const quorum = Object.keys({ ...all['quorum'], ...own['quorum'] });
    const seconds = membershipSeconds(cluster, { ...all['totem'], ...own['totem'] });
    const votes = {
      path: at('quorum'),
      message: `Watchdog fencing needs a plain majority, which ${listed(quorum)} may change.`,
      remediation: 'Remove the overrides of the section quorum.',
    };
    const slow = {
      path: at('totem'),
      message: `Corosync would notice a lost member after ${Math.ceil(seconds)} s; watchdog fencing allows ${MARGIN} s.`,
      remediation: 'Lower token and consensus, or remove them.',
    };
    return [...(quorum.length > 0 ? [votes] : []), ...(seconds <= MARGIN ? [] : [slow])];
  });
  return [...new Map(hits.map((hit) => [hit.path.join(), { ...hit, on: 'key' as const }])).values()];
}

/** Such a host loses its connection with the controller that holds it, and gets another only after that one's fencing. */
function remoteWatchdogs(cluster: Cluster): readonly Hit[] {
  const members = selfFencingHosts(cluster);
  return hostsWithRole(cluster, 'compute')
    .filter(({ name, watchdog }) => watchdog === true && !members.includes(name))
    .map(({ name }) => ({
      path: ['hosts', name, 'watchdog'],
      host: name,
      message: `${name} is no controller, and cannot use its watchdog while the controllers fence by theirs.`,
      impact: 'It would reset itself whenever the controller that watches it fails.',
      remediation: 'Remove the line. Give the host a bmc, or the role control.',
    }));
}

function consequence(members: readonly string[]): Hit {
  const impact = 'A switch outage or the loss of half the controllers restarts all their instances.';
  if (members.length % 2 === 0) {
    return {
      path: KEY,
      severity: 'warning',
      impact,
      message: `With ${members.length} controllers, a split into halves resets all of them.`,
      remediation: 'Use an odd number of controllers.',
    };
  }
  return {
    path: KEY,
    severity: 'info',
    impact,
    message: `${listed(members)} reset themselves when they lose quorum, even if all lose it together.`,
    remediation: 'Nothing, if you accept that. A second network on another switch makes it rare.',
  };
}
