// The settings that Rally compares, as `lab.config`, which replaces the single worker that twins otherwise get.
// Debian's values are those of its packages of OpenStack 2025.1; `null` leaves a service's own default.
import { UWSGI as KEYSTONE } from '../../src/components/keystone/config.ts';
import type { FileOverrides } from '../../src/model/cluster.ts';

const SERVICES = ['keystone.conf', 'nova.conf', 'neutron.conf', 'placement.conf'];

function workers(count: number): FileOverrides {
  const uwsgi = { uwsgi: { processes: count } };
  return {
    'keystone-uwsgi.ini': { uwsgi: { processes: KEYSTONE.processes, threads: KEYSTONE.threads } },
    'nova-api-uwsgi.ini': uwsgi,
    'placement-api-uwsgi.ini': uwsgi,
    'neutron-api-uwsgi.ini': uwsgi,
    'neutron.conf': { DEFAULT: { api_workers: count, rpc_workers: count } },
    'nova.conf': { conductor: { workers: count }, scheduler: { workers: count } },
  };
}

const STOCK_WORKERS: FileOverrides = {
  'keystone-uwsgi.ini': { uwsgi: { processes: 8, threads: 32 } },
  'nova-api-uwsgi.ini': { uwsgi: { processes: 16 } },
  'placement-api-uwsgi.ini': { uwsgi: { processes: 8, threads: 32 } },
  'neutron-api-uwsgi.ini': { uwsgi: { processes: 8 } },
  'neutron.conf': { DEFAULT: { api_workers: 8, rpc_workers: null } },
  'nova.conf': { conductor: { workers: null }, scheduler: { workers: null } },
};

const POOL = { max_pool_size: null, max_overflow: null };
const STOCK_POOLS: FileOverrides = {
  'keystone.conf': { database: POOL },
  'nova.conf': { database: POOL, api_database: POOL },
  'neutron.conf': { database: POOL },
  'placement.conf': { placement_database: POOL },
};

const STOCK_CACHES: FileOverrides = Object.fromEntries(
  SERVICES.map((file) => [
    file,
    {
      ...(file !== 'placement.conf' && { cache: { enabled: null, backend: null } }),
      ...(file !== 'keystone.conf' && { keystone_authtoken: { memcached_servers: null } }),
    },
  ]),
);

const CLASSIC = {
  oslo_messaging_rabbit: {
    rabbit_quorum_queue: null,
    rabbit_transient_quorum_queue: null,
    use_queue_manager: null,
    rabbit_stream_fanout: null,
    rabbit_qos_prefetch_count: null,
  },
};
const STOCK_QUEUES: FileOverrides = { 'nova.conf': CLASSIC, 'neutron.conf': CLASSIC };

const SHUFFLE: FileOverrides = { 'nova.conf': { filter_scheduler: { shuffle_best_same_weighed_hosts: true } } };

/** Later parts win. */
export const VARIANTS: Readonly<Record<string, readonly FileOverrides[]>> = {
  "Debian's stock settings": [STOCK_WORKERS, STOCK_POOLS, STOCK_CACHES, STOCK_QUEUES],
  "hastack's defaults": [workers(4)],
  'with six workers and shuffled hosts': [workers(6), SHUFFLE],
  'with stock caches': [workers(4), STOCK_CACHES],
  'with stock pools and queues': [workers(4), STOCK_POOLS, STOCK_QUEUES],
};
