// gnocchi.conf, its policy and its API. The index is in the database; measures, aggregates and locks are in Valkey.
// Manual: https://gnocchi.osci.io/operating.html; options as in Gnocchi 4.6
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { EndpointContribution, HostContext } from '../../model/component.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { workersOf } from '../oslo/accounts.ts';
import { databaseSection, databaseUrl } from '../oslo/database.ts';
import { authtokenSection } from '../oslo/identity.ts';
import { MIDDLEWARE } from '../oslo/sections.ts';
import { uwsgiIni } from '../oslo/uwsgi.ts';
import { BUSY } from '../shared/balancer.ts';
import { clientUrl } from '../valkey/config.ts';

export const NAME = 'gnocchi';
export const API = 'gnocchi-api';
export const METRICD = 'gnocchi-metricd';
export const ADMIN_PROGRAM = '/usr/local/lib/hastack/gnocchi-admin';
export const POLICY_FILE = '/etc/gnocchi/hastack-policy.yaml';

/** Seconds between two passes of metricd over all incoming measures. */
export const PROCESSING_DELAY = 3;
/** Seconds for which the lock of a lost host holds up a sack. */
export const LOCK_TIMEOUT = 10;
const THREADS = 8;

/** Gnocchi has no quotas, and all projects share Valkey's memory: users read their measures, and add none. */
export const POLICY = 'create metric: role:admin\ncreate resource: role:admin\n';

export const endpoint: EndpointContribution = {
  name: NAME,
  serviceType: 'metric',
  serviceName: NAME,
  port: 8041,
  path: '',
  authenticatedPath: '/v1/capabilities',
  mode: 'http',
  vips: ['public', 'internal'],
  backendUse: 'internal',
  tls: true,
  balance: 'roundrobin',
  check: { kind: 'http', path: '/healthcheck', expect: '200' },
  // Creating a resource type creates tables on every member of Galera.
  timeouts: { server: 120, check: BUSY.check },
  cutSessionsAfter: BUSY.cutSessionsAfter,
  uwsgi: { file: `${API}-uwsgi.ini`, threads: THREADS },
};

export function gnocchiConf(ctx: HostContext): ConfigTree {
  const { connection: _connection, ...pool } = databaseSection(ctx, NAME);
  return {
    DEFAULT: {
      // A metricd whose membership expires never joins again, so it must outlast a failover.
      coordination_url: clientUrl(ctx, { db: 2, timeout: LOCK_TIMEOUT, membership_timeout: 600 }),
      parallel_operations: 2,
    },
    api: { auth_mode: 'keystone', ...MIDDLEWARE },
    indexer: { url: databaseUrl(ctx, NAME) },
    database: pool,
    storage: { driver: 'redis', redis_url: clientUrl(ctx, { db: 0 }) },
    // A database of its own: metricd finds them with KEYS, which reads every key of a database.
    incoming: { driver: 'redis', redis_url: clientUrl(ctx, { db: 1 }) },
    metricd: {
      workers: 1,
      // Its subscription to new measures would fail at every socket timeout.
      greedy: false,
      metric_processing_delay: PROCESSING_DELAY,
      metric_reporting_delay: -1,
      // Every process takes every sack that is not locked, so no sack waits for a lost member to expire.
      processing_replicas: 1000,
    },
    keystone_authtoken: authtokenSection(ctx, TELEMETRY_USERS.gnocchi, 'metric'),
    oslo_policy: { policy_file: POLICY_FILE },
  };
}

export function apiIni(ctx: HostContext): ConfigTree {
  return uwsgiIni({
    name: API,
    endpoint: endpoint.name,
    address: ctx.address('internal'),
    port: endpoint.port,
    wsgiFile: '/usr/bin/gnocchi-api',
    modules: ['gnocchi.rest.api'],
    processes: workersOf(ctx.cluster, NAME),
    threads: THREADS,
    directory: '/var/lib/gnocchi',
    log: `/var/log/gnocchi/${API}.log`,
    // NumPy would start a thread per core when it is loaded.
    environment: ['OPENBLAS_NUM_THREADS=1'],
  });
}
