// Gnocchi: an API behind the VIPs that accepts measures, and a metricd on every control host that aggregates them.
// Manual: https://gnocchi.osci.io/operating.html
import admin from '#programs/gnocchi/admin.py';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import { component } from '../../model/component.ts';
import type { ClusterContext, HostContext } from '../../model/component.ts';
import { atLeast } from '../../model/failure.ts';
import type { ComponentRule, Interruption } from '../../model/failure.ts';
import type { Resource } from '../../model/resource.ts';
import { seconds } from '../../model/seconds.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { accounts, workersOf } from '../oslo/accounts.ts';
import { answersOnHost, apiGroup, servedThroughVip } from '../oslo/api-group.ts';
import { clientGroup, clientHealth, groupedUnit } from '../oslo/daemons.ts';
import type { Client } from '../oslo/daemons.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { schema } from '../oslo/db-sync.ts';
import { apiRule } from '../oslo/failure.ts';
import { purgeTimer } from '../oslo/purge.ts';
import { workerUnit } from '../oslo/worker-group.ts';
import { PORT as VALKEY_PORT, SECRET as VALKEY_SECRET } from '../valkey/config.ts';
import { wsgiIni, wsgiUnit } from '../oslo/wsgi-api.ts';
import { ADMIN_PROGRAM, API, LOCK_TIMEOUT, METRICD, NAME, POLICY, POLICY_FILE, PROCESSING_DELAY } from './config.ts';
import { api, endpoint, gnocchiConf } from './config.ts';

/** Gnocchi advises one per 300 active metrics. metricd polls each of them, and Debian's default is 32,768. */
const SACKS = 32;
const UPGRADE = `/usr/bin/gnocchi-upgrade --sacks-number=${SACKS} --skip-storage`;

const metricd: Client = {
  title: 'Gnocchi metricd',
  component: NAME,
  unit: METRICD,
  peer: { name: 'Valkey', port: VALKEY_PORT },
};

// metricd has a processor and a janitor.
const account = accounts({
  name: NAME,
  keystoneUser: TELEMETRY_USERS.gnocchi,
  databases: [NAME],
  pools: (cluster) => workersOf(cluster, NAME) + 2,
  messaging: false,
});

export default component({
  id: NAME,
  title: 'Gnocchi',
  roles: ['control'],
  after: ['keystone', 'valkey'],
  when: (cluster) => NAME in cluster.services,
  packages: [API, METRICD, ...DATABASE_CLIENT, 'python3-redis', 'python3-memcache', 'uwsgi-plugin-python3'],
  units: [`${API}.service`, `${METRICD}.service`],
  ...account,
  endpoints: [endpoint],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: () => [indexSchema()] },
    { on: 'members', group: (ctx) => clientGroup(ctx, metricd) },
    {
      on: 'members',
      group: (ctx) => apiGroup(ctx, { id: API, component: NAME, unit: API, endpoint, healthPath: '/healthcheck' }),
    },
    { on: 'one', resources: (ctx: ClusterContext) => [servedThroughVip(ctx, NAME, 'metric')] },
  ],
  health: (ctx) => [answersOnHost(ctx, 'Gnocchi', { endpoint, unit: API }), clientHealth(metricd)],
  failure,
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/gnocchi/gnocchi.conf',
      format: 'ini',
      tree: gnocchiConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: [VALKEY_SECRET, ...account.secrets.map(({ name }) => name)].map((name) => ctx.secret(name)),
      notifies: [`unit:${API}`, `unit:${METRICD}`],
    }),
    file({ path: POLICY_FILE, content: `${managedHeader('#')}${POLICY}`, notifies: [`unit:${API}`] }),
    wsgiIni(ctx, api),
    file({ path: ADMIN_PROGRAM, content: admin, mode: '0755' }),
    ...groupedUnit(ctx, API, wsgiUnit(api)),
    ...groupedUnit(ctx, METRICD, metricdUnit()),
    ...purgeTimer(ctx, NAME, [`${ADMIN_PROGRAM} expire "$days"`]),
  ];
}

/** The number of sacks is kept in Valkey, and set only where it is missing. */
function metricdUnit(): ConfigTree {
  const { Unit = {}, Service = {} } = workerUnit();
  return { Unit, Service: { ExecStartPre: `${UPGRADE} --skip-index --skip-archive-policies-creation`, ...Service } };
}

function indexSchema(): Resource {
  const log = '/var/log/gnocchi/gnocchi-upgrade.log';
  const command = `runuser -u ${NAME} -- sh -c '${UPGRADE} --skip-incoming >${log} 2>&1'`;
  return schema({
    name: NAME,
    package: 'gnocchi-common',
    databases: [{ database: NAME, command, firstRows: 'metric', log }],
  });
}

function failure({ cluster, vipOf }: ClusterContext): readonly ComponentRule[] {
  const locked: Interruption = {
    terms: [
      {
        name: 'measures of the sack that it had locked wait for the lock to expire',
        seconds: seconds(0, PROCESSING_DELAY, LOCK_TIMEOUT + PROCESSING_DELAY),
        source: 'gnocchi.conf timeout of coordination_url, metric_processing_delay',
      },
    ],
  };
  return [
    apiRule(
      { cluster },
      { id: NAME, title: 'Gnocchi API', endpoint },
      { vip: vipOf(NAME, 'public'), requires: ['keystone', 'database', 'valkey', METRICD], capabilities: ['metering'] },
    ),
    {
      id: METRICD,
      title: metricd.title,
      needs: atLeast(1),
      uses: ['internal'],
      interruption: { 'process-killed': locked, 'process-frozen': locked, 'host-power': locked },
      improve: 'Gnocchi on three hosts: services: { gnocchi: { hosts: [...] } }',
    },
  ];
}
