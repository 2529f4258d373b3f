// Octavia: on every control host an API behind the VIPs, the driver agent through which providers on that host report
// status, and housekeeping.
// Manual: https://docs.openstack.org/octavia/2025.1/admin/
import apiProgram from '#programs/octavia/api.py';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import { OCTAVIA_USER } from '../../model/load-balancing.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { accounts, workersOf } from '../oslo/accounts.ts';
import { answersOnHost, apiGroup, servedThroughVip } from '../oslo/api-group.ts';
import { clientGroup, clientHealth, groupedUnit } from '../oslo/daemons.ts';
import type { Client } from '../oslo/daemons.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { schema } from '../oslo/db-sync.ts';
import { apiRule } from '../oslo/failure.ts';
import { locks } from '../oslo/sections.ts';
import { workerUnit } from '../oslo/worker-group.ts';
import { withOvn } from '../shared/networks.ts';
import { wsgiIni, wsgiUnit } from '../oslo/wsgi-api.ts';
import { API, API_PROGRAM, CONF, DRIVER_AGENT, HOUSEKEEPING, NAME } from './config.ts';
import { api, endpoint, octaviaConf, providersOf } from './config.ts';
import { agentGroup, agentHealth, agentRule, agentUnit } from './driver-agent.ts';
import { CERTIFICATE } from './ovn-provider.ts';
import { watchdog } from './watchdog.ts';

const UNITS = [API, DRIVER_AGENT, HOUSEKEEPING];

const housekeeping: Client = {
  title: 'Octavia housekeeping',
  component: NAME,
  unit: HOUSEKEEPING,
  peer: { name: 'the database', port: 3306 },
};

// The API's processes, three listeners of the driver agent, and housekeeping.
const account = accounts({
  name: NAME,
  keystoneUser: OCTAVIA_USER,
  databases: [NAME],
  pools: (cluster) => workersOf(cluster, NAME) + 4,
  messaging: true,
});

export default component({
  id: NAME,
  title: 'Octavia',
  roles: ['control'],
  after: ['keystone', 'neutron', 'rabbitmq', 'rabbitmq-mirrored'],
  when: (cluster) => NAME in cluster.services,
  packages: [...UNITS, 'python3-ovn-octavia-provider', ...DATABASE_CLIENT, 'python3-memcache', 'uwsgi-plugin-python3'],
  units: UNITS.map((name) => `${name}.service`),
  ...account,
  certificates: (cluster) =>
    withOvn(cluster) ? [{ name: CERTIFICATE, owner: 'root', group: NAME, uses: ['internal'] }] : [],
  endpoints: [endpoint],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: () => [databaseSchema()] },
    // Before the API, which waits for its sockets.
    { on: 'members', group: agentGroup },
    { on: 'members', group: (ctx) => clientGroup(ctx, housekeeping) },
    {
      on: 'members',
      group: (ctx) => apiGroup(ctx, { id: API, component: NAME, unit: API, endpoint, healthPath: '/healthcheck' }),
    },
    { on: 'each', resources: watchdog },
    { on: 'one', resources: (ctx) => [servedThroughVip(ctx, NAME, 'load-balancer')] },
  ],
  health: (ctx) => [
    answersOnHost(ctx, 'Octavia', { endpoint, unit: API }),
    ...agentHealth(ctx),
    clientHealth(housekeeping),
  ],
  failure: ({ cluster, vipOf }) => [
    apiRule(
      { cluster },
      { id: API, title: 'Octavia API', endpoint },
      {
        vip: vipOf(NAME, 'public'),
        requires: ['keystone', 'database', 'neutron-api', DRIVER_AGENT],
        capabilities: ['load-balancer'],
      },
    ),
    agentRule(),
  ],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  const providers = providersOf(ctx.cluster);
  const secrets = [...account.secrets.map(({ name }) => name), ...providers.flatMap((each) => each.secrets ?? [])];
  return [
    locks(NAME),
    configFile(ctx, {
      path: CONF,
      format: 'ini',
      tree: octaviaConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: secrets.map((name) => ctx.secret(name)),
      notifies: [...UNITS, ...providers.flatMap(({ units = [] }) => units)].map((name) => `unit:${name}`),
    }),
    file({ path: API_PROGRAM, content: apiProgram, notifies: [`unit:${API}`] }),
    wsgiIni(ctx, api),
    ...groupedUnit(ctx, API, wsgiUnit(api)),
    ...groupedUnit(ctx, DRIVER_AGENT, agentUnit()),
    ...groupedUnit(ctx, HOUSEKEEPING, workerUnit()),
  ];
}

function databaseSchema(): Resource {
  const log = '/var/log/octavia/octavia-db-manage.log';
  const command = `runuser -u ${NAME} -- octavia-db-manage --config-file=${CONF} upgrade head >${log} 2>&1`;
  return schema({
    name: NAME,
    package: 'octavia-common',
    databases: [{ database: NAME, command, firstRows: 'load_balancer', log }],
  });
}
