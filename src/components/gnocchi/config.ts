// gnocchi.conf, its policy and its API. The index is in the database; measures, aggregates and locks are in Valkey.
// Manual: https://gnocchi.osci.io/operating.html; options as in Gnocchi 4.6
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { HostContext } from '../../model/component.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { databaseSection, databaseUrl } from '../oslo/database.ts';
import { authtokenSection } from '../oslo/identity.ts';
import { MIDDLEWARE } from '../oslo/sections.ts';
import { BUSY } from '../shared/balancer.ts';
import { clientUrl } from '../valkey/config.ts';
import { wsgiEndpoint } from '../oslo/wsgi-api.ts';
import type { WsgiApi } from '../oslo/wsgi-api.ts';

export const NAME = 'gnocchi';
export const API = 'gnocchi-api';
export const METRICD = 'gnocchi-metricd';
export const ADMIN_PROGRAM = '/usr/local/lib/hastack/gnocchi-admin';
export const POLICY_FILE = '/etc/gnocchi/hastack-policy.yaml';

/** Seconds between two passes of metricd over all incoming measures. */
export const PROCESSING_DELAY = 3;
/** Seconds for which the lock of a lost host holds up a sack. */
export const LOCK_TIMEOUT = 10;

/** Gnocchi has no quotas, and all projects share Valkey's memory: users read their measures, and add none. */
export const POLICY = 'create metric: role:admin\ncreate resource: role:admin\n';

export const endpoint = wsgiEndpoint(API, {
  name: NAME,
  serviceType: 'metric',
  port: 8041,
  authenticatedPath: '/v1/capabilities',
  // Creating a resource type creates tables on every member of Galera.
  timeouts: { server: 120, check: BUSY.check },
});

export const api: WsgiApi = {
  service: NAME,
  unit: API,
  endpoint,
  wsgiFile: '/usr/bin/gnocchi-api',
  modules: ['gnocchi.rest.api'],
  // NumPy would start a thread per core when it is loaded.
  environment: ['OPENBLAS_NUM_THREADS=1'],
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
