// Heat: stacks of resources as one. Two APIs behind the VIPs and an engine on every control host; engines take over each
// other's stacks by locks in the database. Before the first stack: a domain for the users that stacks make.
// Manual: https://docs.openstack.org/heat/2025.1/install/install-debian.html
import limits from '#programs/oslo/tenant_limits/heat.py';
import { component } from '../../model/component.ts';
import type { ClusterContext, ComponentStep, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { keystoneDomain, keystoneRole, keystoneRoleAssignment, keystoneUser } from '../../resources/keystone.ts';
import { accounts, workersOf } from '../oslo/accounts.ts';
import { adminAuth } from '../oslo/admin.ts';
import { answersOnHost, apiGroup, servedAt } from '../oslo/api-group.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { schema } from '../oslo/db-sync.ts';
import { apiRule, workerRule } from '../oslo/failure.ts';
import { purgeTimer } from '../oslo/purge.ts';
import { locks } from '../oslo/sections.ts';
import { tenantLimits } from '../oslo/tenant-limits.ts';
import { workerGroup, workerHealth, workerUnit } from '../oslo/worker-group.ts';
import { wsgiIni, wsgiUnit } from '../oslo/wsgi-api.ts';
import { groupedUnit } from '../oslo/daemons.ts';
import {
  APIS,
  DOMAIN_SECRET,
  KEY_SECRET,
  NAME,
  STACK_DOMAIN,
  STACK_DOMAIN_ADMIN,
  apiEndpoint,
  heatConf,
} from './config.ts';
import { heatDeparture } from './departure.ts';

const ENGINE = 'heat-engine';
const CONF = '/etc/heat/heat.conf';
const NOTIFIES = [...APIS.map((api) => `unit:${api.unit}` as const), `unit:${ENGINE}` as const];

const account = accounts({
  name: NAME,
  databases: [NAME],
  // The engine's workers and its parent; the APIs ask the engine.
  pools: (cluster) => workersOf(cluster, NAME) + 1,
  messaging: true,
});

const PURGE: readonly string[] = ['heat-manage purge_deleted --granularity days "$days"'];

export default component({
  id: NAME,
  title: 'Heat',
  roles: ['control'],
  after: ['keystone', 'rabbitmq', 'rabbitmq-mirrored'],
  when: (cluster) => NAME in cluster.services,
  packages: ['heat-api', 'heat-api-cfn', 'heat-engine', ...DATABASE_CLIENT, 'python3-memcache', 'uwsgi-plugin-python3'],
  units: [...APIS.map((api) => `${api.unit}.service`), `${ENGINE}.service`],
  ...account,
  secrets: [
    ...account.secrets,
    { name: KEY_SECRET, kind: 'token-32', kept: "it decrypts rows of Heat's database, and is of no use without them" },
    { name: DOMAIN_SECRET, kind: 'password' },
  ],
  endpoints: APIS.map(({ endpoint }) => endpoint),
  ports: APIS.map(({ endpoint }) => ({ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' })),
  steps: [
    { on: 'each', resources: (ctx) => [...hostResources(ctx), ...purgeTimer(ctx, NAME, PURGE)] },
    { on: 'one', resources: (ctx: ClusterContext) => [databaseSchema(), ...stackDomain(ctx)] },
    { on: 'members', group: (ctx: ClusterContext) => workerGroup(ctx, { id: ENGINE, component: NAME, unit: ENGINE }) },
    ...APIS.map((api): ComponentStep => ({
      on: 'members',
      group: (ctx) =>
        apiGroup(ctx, {
          id: api.unit,
          component: NAME,
          unit: api.unit,
          endpoint: api.endpoint,
          healthPath: '/healthcheck',
        }),
    })),
    { on: 'one', resources: (ctx: ClusterContext) => [served(ctx)] },
  ],
  health: (ctx) => [
    ...APIS.map(({ title, ...api }) => answersOnHost(ctx, title, api)),
    workerHealth(ctx, 'Heat engine', ENGINE),
  ],
  departure: heatDeparture,
  failure: ({ cluster, vipOf }) => [
    apiRule(
      { cluster },
      { id: 'heat-api', title: 'Heat API', endpoint: apiEndpoint },
      {
        vip: vipOf(NAME, 'public'),
        requires: ['keystone', 'database', 'messaging', ENGINE, 'nova-boot'],
        capabilities: ['orchestration'],
      },
    ),
    workerRule({ cluster }, { id: ENGINE, title: 'Heat engine', conf: 'heat.conf' }),
  ],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    locks(NAME),
    ...tenantLimits(ctx, { service: NAME, program: limits, uses: ['urls'], notifies: NOTIFIES }),
    configFile(ctx, {
      path: CONF,
      format: 'ini',
      tree: heatConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: [
        ...account.secrets.map(({ name }) => ctx.secret(name)),
        ctx.secret(KEY_SECRET),
        ctx.secret(DOMAIN_SECRET),
      ],
      notifies: NOTIFIES,
    }),
    ...APIS.flatMap((api) => [wsgiIni(ctx, api), ...groupedUnit(ctx, api.unit, wsgiUnit(api))]),
    ...groupedUnit(ctx, ENGINE, workerUnit()),
  ];
}

function databaseSchema(): Resource {
  return schema({
    name: NAME,
    package: 'heat-common',
    databases: [
      {
        database: NAME,
        command: 'runuser -u heat -- heat-manage db_sync',
        // The engines enter themselves there when they first run.
        firstRows: 'service',
        log: '/var/log/heat/heat-manage.log',
      },
    ],
  });
}

/** The domain of stack users and its administrator, and the role that such users have. Made once, kept as it is. */
function stackDomain(ctx: ClusterContext): readonly Resource[] {
  const auth = adminAuth(ctx);
  return [
    keystoneDomain({ auth, name: STACK_DOMAIN, description: 'Users that Heat makes for stacks' }),
    keystoneUser({ auth, name: STACK_DOMAIN_ADMIN, domain: STACK_DOMAIN, password: ctx.secret(DOMAIN_SECRET) }),
    keystoneRoleAssignment({
      auth,
      user: STACK_DOMAIN_ADMIN,
      userDomain: STACK_DOMAIN,
      role: 'admin',
      scope: { kind: 'domain', domain: STACK_DOMAIN },
    }),
    keystoneRole({ auth, name: 'heat_stack_user' }),
  ];
}

/** The catalogue's address has a place for the project in it; the versions at the root are for everybody. */
function served(ctx: ClusterContext): Resource {
  return servedAt(NAME, `${new URL(ctx.endpointUrl('orchestration', 'internal')).origin}/healthcheck`);
}
