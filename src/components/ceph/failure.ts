// How Ceph fails. Monitors decide who is alive: a majority must live. Data is served as long as min_size copies of it
// are there, and a copy is one host. The terms are the timers of ceph-conf.ts.
import type { Cluster } from '../../model/cluster.ts';
import type { ClusterContext } from '../../model/component.ts';
import { atLeast, majority } from '../../model/failure.ts';
import type { ComponentRule, FailureRule, Interruption } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';
import { timer } from '../shared/timers.ts';
import { EXISTING_CEPH, volumeStore } from '../../model/volume-store.ts';
import { TIMERS } from './ceph-conf.ts';
import { copiesOf, osdHosts } from './layout.ts';

/** Seconds beyond the grace; measured with a grace of 4: 5.7 to 6.8 s in all. */
const AFTER_GRACE = 2.8;
const MONITOR = 'ceph-mon';

export function monitorFailure(ctx: ClusterContext): readonly ComponentRule[] {
  const monLease = cephTimer(ctx, 'mon_lease', TIMERS.monLease);
  const electionTimeout = cephTimer(ctx, 'mon_election_timeout', TIMERS.electionTimeout);
  const election = term(
    'the monitors elect a leader',
    seconds(0, monLease + electionTimeout, 2 * (monLease + electionTimeout)),
    'ceph.conf mon_lease, mon_election_timeout',
  );
  const monitors = {
    title: 'Ceph monitors',
    needs: majority,
    uses: ['storage'],
    improve: 'nothing that is worth it: who opens a disk waits for the election, open disks do not',
  } as const;
  return [
    // Who opens an image asks them.
    {
      ...monitors,
      id: MONITOR,
      interruption: { 'process-killed': election, 'process-frozen': election, 'host-power': election },
    },
    // Disks that are open read and write on through an election, not for long without a majority.
    { ...monitors, id: 'ceph-quorum', process: MONITOR, passive: true, interruption: {}, ...disks(ctx) },
  ];
}

export function osdFailure(ctx: ClusterContext): FailureRule {
  const heartbeatGrace = cephTimer(ctx, 'osd_heartbeat_grace', TIMERS.heartbeatGrace);
  const heartbeatInterval = cephTimer(ctx, 'osd_heartbeat_interval', TIMERS.heartbeatInterval);
  // The adaptive grace of an OSD that has flapped, and of its reporters.
  const laggy = 2 * cephTimer(ctx, 'mon_osd_laggy_max_interval', TIMERS.laggyInterval);
  const longest = heartbeatGrace + Math.max(heartbeatGrace + 2 * heartbeatInterval, laggy + AFTER_GRACE);
  const silent = term(
    'the monitors mark the silent OSDs down, clients go to the other copies',
    seconds(heartbeatGrace, heartbeatGrace + AFTER_GRACE, longest),
    'ceph.conf osd_heartbeat_grace, osd_heartbeat_interval, mon_osd_laggy_max_interval; measured 5.7 to 6.8 s with 4 s, 1 s',
  );
  const refused = term(
    'peers report the refused connection',
    seconds(1, 3, 10),
    'ceph.conf osd_fast_fail_on_connection_refused; not measured',
  );
  const { size, minSize } = copiesOf(ctx.cluster);
  return {
    // One copy per host: with more hosts away than copies may be missing, some data waits.
    needs: atLeast(Math.max(1, osdHosts(ctx.cluster).length - (size - minSize))),
    dataDisk: true,
    interruption: {
      'process-killed': refused,
      'process-frozen': silent,
      'host-power': silent,
      'disk-failed': refused,
    },
    ...disks(ctx),
    improve:
      'a shorter grace, where no host ever stalls: config: { ceph.conf: { global: { osd_heartbeat_grace: 3 } } }',
  };
}

/** Its copies and monitors are its own matter: from here it is one thing that is there or not. */
export function existingCephRule(cluster: Cluster): ComponentRule {
  return {
    id: EXISTING_CEPH,
    title: 'the existing Ceph',
    hosts: [],
    needs: atLeast(0),
    passive: true,
    interruption: {},
    externals: ['ceph'],
    ...disks({ cluster }),
    improve: 'what it survives is decided there: copies on three of its hosts, three monitors',
  };
}

/** Disks of instances are on it when volumes are. */
function disks(ctx: Pick<ClusterContext, 'cluster'>): Pick<FailureRule, 'capabilities'> {
  return volumeStore(ctx.cluster) === 'ceph' ? { capabilities: ['disk-io'] } : {};
}

function cephTimer(ctx: ClusterContext, option: string, rendered: number): number {
  return timer(ctx, { file: 'ceph.conf', section: 'global', option }, rendered);
}

function term(name: string, time: ReturnType<typeof seconds>, source: string): Interruption {
  return { terms: [{ name, seconds: time, source }] };
}
