// The memory that the services of a host need under load. The figures are estimates, rounded up from processes on twins, except where an
// option sets them (buffer pool, memcached, osd_memory_target). docs/guide/sizing.md explains them.
// Source for Ceph: https://docs.ceph.com/en/reef/start/hardware-recommendations/#ram
import { hasAmphorae } from '../../model/amphora.ts';
import { serviceHosts } from '../../model/cluster.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import { bufferPoolMiB, memcachedMiB } from '../../model/host-memory.ts';
import type { MemoryBudget } from '../../model/host-memory.ts';
import { computeOption, hostOption, optionMiB } from '../../model/host-option.ts';
import { swiftStorageHosts } from '../../model/swift.ts';
import { isMetered, valkeyMiB } from '../../model/telemetry.ts';
import { workersOf } from '../oslo/accounts.ts';
import { monitorHosts } from './ceph-hosts.ts';

/** MiB. Debian, and small daemons such as keepalived, chrony and the exporters. */
const SYSTEM = 1024;
/** Open vSwitch and its agents; on compute hosts also nova-compute and libvirt. */
const ROLES: Readonly<Record<string, number>> = { compute: 768, network: 256 };
const SERVICES: Readonly<Record<string, { readonly fixed: number; readonly perWorker?: number }>> = {
  galera: { fixed: 512 },
  mariadb: { fixed: 512 },
  rabbitmq: { fixed: 768 },
  haproxy: { fixed: 128 },
  etcd: { fixed: 128 },
  pacemaker: { fixed: 256 },
  monitoring: { fixed: 1024 },
  keystone: { fixed: 640 },
  placement: { fixed: 0, perWorker: 128 },
  glance: { fixed: 192, perWorker: 192 },
  nova: { fixed: 384, perWorker: 896 },
  neutron: { fixed: 1024, perWorker: 512 },
  cinder: { fixed: 640, perWorker: 192 },
  heat: { fixed: 128, perWorker: 384 },
  horizon: { fixed: 0, perWorker: 192 },
  desktops: { fixed: 512 },
  swift: { fixed: 64, perWorker: 128 },
  radosgw: { fixed: 1024 },
  gnocchi: { fixed: 320, perWorker: 128 },
  ceilometer: { fixed: 256 },
  octavia: { fixed: 512, perWorker: 192 },
  aodh: { fixed: 576, perWorker: 128 },
  barbican: { fixed: 0, perWorker: 128 },
};
/** Swift's storage servers and their daemons. */
const SWIFT_STORAGE = { fixed: 768, perWorker: 192 };
/** Octavia's workers and health manager. */
const AMPHORA = { fixed: 512, perWorker: 256 };
/** Valkey forks to rewrite its log and to fill a replica. */
const VALKEY_HEADROOM = 1.5;
const CEILOMETER_COMPUTE = 192;
const CEPH_MONITOR_AND_MANAGER = 2048;
const OSD_TARGET = 4096;
/** osd_memory_target is no hard limit: an OSD exceeds it during recovery. */
const OSD_HEADROOM = 1.25;

export function memoryBudget(cluster: Cluster, { name, roles }: Host): MemoryBudget {
  const parts = [
    SYSTEM,
    ...roles.map((role) => ROLES[role] ?? 0),
    ...Object.keys(cluster.services)
      .filter((service) => serviceHosts(cluster, service).includes(name))
      .map((service) => serviceMiB(cluster, name, service)),
    isMetered(cluster) && roles.includes('compute') ? CEILOMETER_COMPUTE : 0,
    hasAmphorae(cluster) && serviceHosts(cluster, 'octavia').includes(name)
      ? AMPHORA.fixed + AMPHORA.perWorker * workersOf(cluster, 'octavia')
      : 0,
    monitorHosts(cluster).includes(name) ? CEPH_MONITOR_AND_MANAGER : 0,
    swiftStorageHosts(cluster).includes(name)
      ? SWIFT_STORAGE.fixed + SWIFT_STORAGE.perWorker * workersOf(cluster, 'swift')
      : 0,
  ];
  const target = (section: string): number | undefined =>
    optionMiB(hostOption(cluster, name, ['ceph.conf', section, 'osd_memory_target']));
  const nova = (option: string): number => Number(computeOption(cluster, name, ['DEFAULT', option]));
  const overrideMiB = nova('reserved_host_memory_mb');
  return {
    servicesMiB: Math.ceil(parts.reduce((sum, each) => sum + each)),
    perOsdMiB: Math.ceil((target('osd') ?? target('global') ?? OSD_TARGET) * OSD_HEADROOM),
    ratio: nova('ram_allocation_ratio') || nova('initial_ram_allocation_ratio') || 1,
    ...(Number.isInteger(overrideMiB) && { overrideMiB }),
  };
}

function serviceMiB(cluster: Cluster, host: string, service: string): number {
  if (service === 'memcached') return memcachedMiB(cluster, host);
  if (service === 'valkey') return VALKEY_HEADROOM * valkeyMiB(cluster);
  const { fixed = 0, perWorker = 0 } = SERVICES[service] ?? {};
  const cache = service === 'galera' || service === 'mariadb' ? bufferPoolMiB(cluster, host) : 0;
  return fixed + perWorker * workersOf(cluster, service) + cache;
}
