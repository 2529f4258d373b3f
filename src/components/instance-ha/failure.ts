// How long the instances of a lost host are away, step by step. The drills compute-lost and compute-cut-off are held to it.
import { hostsWithRole, serviceHosts } from '../../model/cluster.ts';
import type { Cluster, NetworkUse } from '../../model/cluster.ts';
import type { ClusterContext } from '../../model/component.ts';
import { localDiskHosts, rebuildsLocalDisks, sharedStorageAdvice } from '../../model/evacuation.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule, Interruption, Term } from '../../model/failure.ts';
import { thirdParty } from '../../model/mirror.ts';
import { seconds } from '../../model/seconds.ts';
import { SELF_FENCE_SECONDS, membershipSeconds, selfFencingHosts } from '../../model/self-fencing.ts';
import { CEPH_PARTS } from '../../model/volume-store.ts';
import { TO_BOOT } from '../shared/to-boot.ts';
import { CONFIRM_SECONDS, LOST_AFTER, LOOK_EVERY } from '../pacemaker/remotes.ts';

const CONFIRMED: Term = {
  name: 'a majority of the controllers confirms that it is unreachable',
  seconds: seconds(CONFIRM_SECONDS, CONFIRM_SECONDS, CONFIRM_SECONDS + LOOK_EVERY),
  source: `fence monitor: each controller probes for ${CONFIRM_SECONDS} s`,
};

const FENCED: Term = {
  name: 'the host is fenced and known to be off',
  seconds: seconds(2, 5, 20),
  source: 'fence agent; op timeout',
};

const INSTEAD_OF_WATCHDOGS =
  'a bmc for every compute host instead of watchdog fencing, which takes a minute and resets every host that loses quorum';

type Evacuations = Readonly<Record<'withoutPower' | 'silent', Interruption>>;

export function failure({ cluster }: Pick<ClusterContext, 'cluster'>): readonly ComponentRule[] {
  const fencesItself = hostsWithRole(cluster, 'compute').some(({ name }) => selfFencingHosts(cluster).includes(name));
  const { withoutPower, silent } = fencesItself ? byWatchdog(cluster) : byBmc(cluster);
  return [
    {
      id: 'instance-ha',
      title: 'instance HA',
      hosts: hostsWithRole(cluster, 'compute').map(({ name }) => name),
      needs: atLeast(1),
      passive: true,
      fenced: true,
      // The dead host is forced down first, so the scheduler sends nothing there.
      requires: [
        'pacemaker',
        'evacuation-limit',
        'mirror-share',
        ...TO_BOOT.filter((id) => id !== 'nova-compute'),
        ...CEPH_PARTS,
      ],
      pinned: localDisks(cluster),
      heartbeats: heartbeats(cluster),
      resetByOutage: selfFencingHosts(cluster),
      whenAllLost: 'no compute host is left to evacuate to',
      interruption: { 'host-power': withoutPower, 'host-isolated': silent, 'disk-failed': silent },
      survives: ['process-killed', 'process-frozen', 'nic-cut', 'network-down'],
      capabilities: ['instance-survival'],
      onlyWhenHit: true,
      uses: ['internal'],
      part: 'the instances of the failed hosts',
      improve: fencesItself
        ? INSTEAD_OF_WATCHDOGS
        : 'a bmc for every compute host: an instance is started elsewhere only when its host is known to be off',
    },
  ];
}

function byBmc(cluster: Cluster): Evacuations {
  const members = serviceHosts(cluster, 'pacemaker');
  const hasRemoteNodes = hostsWithRole(cluster, 'compute').some(({ name }) => !members.includes(name));
  const off: Term = {
    name: 'the host is silent at two looks, and its BMC reports power off',
    seconds: seconds(2, 4, LOST_AFTER + LOOK_EVERY),
    source: 'instance-ha, a look every second; where the BMC is silent too, Pacemaker',
  };
  const missed: Term = {
    name: 'Pacemaker misses its remote node',
    seconds: seconds(LOST_AFTER, LOST_AFTER + LOOK_EVERY / 2, LOST_AFTER + LOOK_EVERY),
    source: `ocf:pacemaker:remote, op monitor interval (${LOOK_EVERY} s), timeout (${LOST_AFTER} s)`,
  };
  return {
    withoutPower: evacuated(off, FENCED),
    silent: evacuated(missed, ...(hasRemoteNodes ? [CONFIRMED] : []), FENCED),
  };
}

/** Nobody can tell a host without power from one that is cut off. */
function byWatchdog(cluster: Cluster): Evacuations {
  const totem = cluster.overrides.all['corosync.conf']?.['totem'];
  const lost = Number(membershipSeconds(cluster, totem).toFixed(2));
  const either = evacuated(
    {
      name: 'Corosync declares the silent host lost',
      seconds: seconds(lost, lost, lost + 0.1),
      source: 'corosync.conf token, token_coefficient, consensus',
    },
    {
      name: 'the others wait until its watchdog has reset it',
      seconds: seconds(SELF_FENCE_SECONDS, SELF_FENCE_SECONDS + 2, SELF_FENCE_SECONDS + 10),
      source: `stonith-watchdog-timeout (${SELF_FENCE_SECONDS} s), after the election of a DC`,
    },
  );
  return { withoutPower: either, silent: either };
}

function localDisks(cluster: Cluster): ComponentRule['pinned'] {
  if (rebuildsLocalDisks(cluster)) return undefined;
  const exception = 'cinder' in cluster.services ? '; only those that boot from a volume can be evacuated' : '';
  return {
    hosts: localDiskHosts(cluster),
    why: `instances with a local disk wait for their host${exception}`,
    improve: sharedStorageAdvice(cluster),
  };
}

/** The networks without which each compute host is fenced: both Corosync links of a member, the one link of a remote node. */
function heartbeats(cluster: Cluster): ReadonlyMap<string, readonly NetworkUse[]> {
  const members = serviceHosts(cluster, 'pacemaker');
  // A DRBD primary that loses both its peer and the quorum device is fenced too.
  const isWitnessed = thirdParty(cluster) !== undefined && cluster.uses.replication === cluster.uses.internal;
  const primary = isWitnessed ? serviceHosts(cluster, 'drbd')[0] : undefined;
  return new Map(
    hostsWithRole(cluster, 'compute').map(({ name }): [string, readonly NetworkUse[]] => [
      name,
      members.includes(name) && name !== primary ? ['management', 'internal'] : ['internal'],
    ]),
  );
}

function evacuated(...noticed: readonly Term[]): Interruption {
  return {
    terms: [
      ...noticed,
      {
        name: 'force-down, then the instance is started on another host',
        seconds: seconds(10, 16, 60),
        source: 'measured: evacuate to ACTIVE 15 s',
      },
      { name: 'the guest boots', seconds: seconds(5, 20, 120), source: 'the image' },
    ],
  };
}
