// Aodh: an API behind the VIPs and, on every control host, an evaluator for threshold alarms, a listener for event
// alarms, and a notifier that calls their actions.
// Manual: https://docs.openstack.org/aodh/2025.1/admin/
import { managedHeader } from '../../formats/managed-header.ts';
import { component } from '../../model/component.ts';
import type { ClusterContext, ComponentStep, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { TELEMETRY_USERS } from '../../model/telemetry.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { accounts, workersOf } from '../oslo/accounts.ts';
import { answersOnHost, apiGroup, servedThroughVip } from '../oslo/api-group.ts';
import { clientGroup, clientHealth, groupedUnit } from '../oslo/daemons.ts';
import type { Client } from '../oslo/daemons.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { schema } from '../oslo/db-sync.ts';
import { apiRule, queueRule } from '../oslo/failure.ts';
import { purgeTimer } from '../oslo/purge.ts';
import { workerGroup, workerHealth, workerUnit } from '../oslo/worker-group.ts';
import { VHOST } from '../shared/telemetry.ts';
import { wsgiIni, wsgiUnit } from '../oslo/wsgi-api.ts';
import { API, NAME, POLICY, aodhConf, api, endpoint } from './config.ts';
import { NOTIFIER, notifierResources } from './notifier.ts';
import { noTracing, withoutTracing } from './tracing.ts';

const EVALUATOR = 'aodh-evaluator';
const LISTENER = 'aodh-listener';
const UNITS = [API, EVALUATOR, LISTENER, NOTIFIER];

const evaluator: Client = {
  title: 'Aodh evaluator',
  component: NAME,
  unit: EVALUATOR,
  peer: { name: 'the database', port: 3306 },
};

// The API's processes, the evaluator and the listener.
const account = accounts({
  name: NAME,
  keystoneUser: TELEMETRY_USERS.aodh,
  databases: [NAME],
  pools: (cluster) => workersOf(cluster, NAME) + 2,
  messaging: true,
  vhost: VHOST,
});

export default component({
  id: NAME,
  title: 'Aodh',
  roles: ['control'],
  after: ['gnocchi', 'rabbitmq', 'rabbitmq-mirrored'],
  when: (cluster) => NAME in cluster.services,
  packages: [...UNITS, ...DATABASE_CLIENT, 'python3-memcache', 'uwsgi-plugin-python3'],
  units: UNITS.map((name) => `${name}.service`),
  ...account,
  endpoints: [endpoint],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: () => [databaseSchema()] },
    ...[NOTIFIER, LISTENER].map((unit): ComponentStep => ({
      on: 'members',
      group: (ctx) => workerGroup(ctx, { id: unit, component: NAME, unit }),
    })),
    { on: 'members', group: (ctx) => clientGroup(ctx, evaluator) },
    {
      on: 'members',
      group: (ctx) => apiGroup(ctx, { id: API, component: NAME, unit: API, endpoint, healthPath: '/healthcheck' }),
    },
    { on: 'one', resources: (ctx: ClusterContext) => [servedThroughVip(ctx, NAME, 'alarming')] },
  ],
  health: (ctx) => [
    answersOnHost(ctx, 'Aodh', { endpoint, unit: API }),
    clientHealth(evaluator),
    workerHealth(ctx, 'Aodh listener', LISTENER),
    workerHealth(ctx, 'Aodh notifier', NOTIFIER),
  ],
  failure: ({ cluster, vipOf }) => [
    apiRule(
      { cluster },
      { id: NAME, title: 'Aodh API', endpoint },
      {
        vip: vipOf(NAME, 'public'),
        requires: ['keystone', 'database', 'gnocchi', NOTIFIER],
        capabilities: ['metering'],
      },
    ),
    queueRule({ id: NOTIFIER, title: 'Aodh evaluator and notifier' }, { requires: ['messaging'] }),
  ],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/aodh/aodh.conf',
      format: 'ini',
      tree: aodhConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: account.secrets.map(({ name }) => ctx.secret(name)),
      notifies: UNITS.map((name) => `unit:${name}`),
    }),
    file({ path: '/etc/aodh/policy.d/hastack.yaml', content: managedHeader('#') + POLICY, notifies: [`unit:${API}`] }),
    wsgiIni(ctx, api),
    noTracing([API, EVALUATOR, LISTENER]),
    ...groupedUnit(ctx, API, withoutTracing(wsgiUnit(api))),
    ...groupedUnit(ctx, EVALUATOR, withoutTracing(workerUnit())),
    ...groupedUnit(ctx, LISTENER, withoutTracing(workerUnit())),
    ...notifierResources(ctx),
    // The history of alarms; the days are in aodh.conf.
    ...purgeTimer(ctx, NAME, ['aodh-expirer']),
  ];
}

function databaseSchema(): Resource {
  const log = '/var/log/aodh/aodh-dbsync.log';
  const command = `runuser -u ${NAME} -- aodh-dbsync --log-file=${log}`;
  return schema({
    name: NAME,
    package: 'aodh-common',
    databases: [{ database: NAME, command, firstRows: 'alarm', log }],
  });
}
