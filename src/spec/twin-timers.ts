// The timers that the twin profile slows down where periodic checks would use up the lab machine's CPUs.
import { hostsWithRole } from '../model/cluster.ts';
import type { Cluster, OptionValue } from '../model/cluster.ts';

type Timer = readonly [service: string, file: string, section: string, option: string, value: OptionValue];

/** HAProxy backends by service. No drill times their failover, as drills do for Keystone, Horizon and the object store. */
const UNTIMED_BACKENDS = {
  glance: ['glance'],
  cinder: ['cinder'],
  heat: ['heat', 'heat-cfn'],
  neutron: ['neutron'],
  placement: ['placement'],
  nova: ['nova-api', 'nova-api-metadata'],
} as const;

/** Every controller checks every other one. That CPU time is missing when one of them boots. */
const RARE_CHECKS = Object.entries(UNTIMED_BACKENDS).flatMap(([service, backends]) =>
  backends.map((name): Timer => [
    service,
    'haproxy.cfg',
    `backend ${name}`,
    'default-server',
    'inter 8s fastinter 500ms',
  ]),
);

const SLOW_TIMERS = [
  ['haproxy', 'haproxy.cfg', 'defaults', 'default-server', 'inter 8s fastinter 300ms downinter 2500ms fall 2 rise 2'],
  ['etcd', 'etcd.conf', '', 'ETCD_HEARTBEAT_INTERVAL', 500],
  ['etcd', 'etcd.conf', '', 'ETCD_ELECTION_TIMEOUT', 5000],
  // By default the token makes 30 more rotations after every message.
  ['pacemaker', 'corosync.conf', 'totem', 'seqno_unchanged_const', 3],
] as const;

/** Each of these checks starts processes, which is slow on the twins of a DRBD pair: they have their own kernel. */
const FORKING_CHECKS = [
  ['keepalived', 'keepalived.conf', 'vrrp_script haproxy', 'interval', 2],
  // With 1 s both servers drop the VIPs while one of them boots.
  ['keepalived', 'keepalived.conf', 'vrrp_script haproxy', 'timeout', 4],
  ['nova', 'haproxy.cfg', 'backend nova-novncproxy', 'default-server', 'inter 60s fastinter 9s downinter 9s'],
  ['nova', 'haproxy.cfg', 'backend nova-novncproxy', 'timeout check', '30s'],
  ['cinder', 'cinder.conf', 'DEFAULT', 'backend_stats_polling_interval', 300],
] as const;

/** A crashed primary resyncs its activity log, 4 MiB per extent. At 8 MB/s, the default of 1237 takes twins 10 minutes. */
const SHORT_RESYNC = ['drbd', 'drbd.conf', 'disk', 'al-extents', 127] as const;

/** Service options of the spec, as service, option and value. */
export const CPU_BOUND_DEFAULTS = [
  // More evacuations at once would only take CPU time from the guest with the highest priority.
  ['instance-ha', 'atOnce', 2],
  ['drbd', 'monitorSeconds', 90],
] as const;

export function slowTimers(cluster: Cluster): readonly Timer[] {
  return timersOfLayout(cluster).filter(([service]) => service in cluster.services);
}

function timersOfLayout(cluster: Cluster): readonly Timer[] {
  if (isCpuBound(cluster))
    return 'drbd' in cluster.services ? [...SLOW_TIMERS, ...FORKING_CHECKS, SHORT_RESYNC] : SLOW_TIMERS;
  return hasThreeNovaControllers(cluster) ? RARE_CHECKS : [];
}

/** With Pacemaker and Nova, three controllers or a DRBD pair use most of two slow cores when idle. A twin that stalls is fenced. */
export function isCpuBound(cluster: Cluster): boolean {
  const { services } = cluster;
  return 'pacemaker' in services && (hasThreeNovaControllers(cluster) || ('drbd' in services && 'nova' in services));
}

function hasThreeNovaControllers(cluster: Cluster): boolean {
  return hostsWithRole(cluster, 'control').length >= 3 && 'nova' in cluster.services;
}
