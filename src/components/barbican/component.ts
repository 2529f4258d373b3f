// Barbican: the keys of encrypted volumes, and users' own secrets. An API on every control host behind the VIPs, whose
// state is in the database, encrypted under one master key.
// Manual: https://docs.openstack.org/barbican/2025.1/
import { managedHeader } from '../../formats/managed-header.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { accounts, workersOf } from '../oslo/accounts.ts';
import { answersOnHost, apiGroup, servedThroughVip } from '../oslo/api-group.ts';
import { groupedUnit } from '../oslo/daemons.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { schema } from '../oslo/db-sync.ts';
import { apiRule } from '../oslo/failure.ts';
import { purgeTimer } from '../oslo/purge.ts';
import { wsgiIni, wsgiUnit } from '../oslo/wsgi-api.ts';
import { API, CONF, KEYSTONE_USER, MASTER_KEY, NAME, RULES, api, barbicanConf, endpoint } from './config.ts';
import { keysGuard } from './guard.ts';
import { masterKeyBackup, masterKeyFits, masterKeyHealth } from './master-key.ts';

const account = accounts({
  name: NAME,
  keystoneUser: KEYSTONE_USER,
  databases: [NAME],
  pools: (cluster) => workersOf(cluster, NAME),
  messaging: false,
});

const SECRETS = [
  ...account.secrets,
  {
    name: MASTER_KEY,
    kind: 'fernet-key',
    kept: "it decrypts only Barbican's database, and a new one would not change the keys of any volume",
  },
] as const;

export default component({
  id: NAME,
  title: 'Barbican',
  roles: ['control'],
  after: ['keystone'],
  when: (cluster) => NAME in cluster.services,
  packages: [API, ...DATABASE_CLIENT, 'python3-memcache', 'uwsgi-plugin-python3'],
  units: [`${API}.service`],
  ...account,
  secrets: SECRETS,
  endpoints: [endpoint],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  guards: [keysGuard],
  steps: [
    { on: 'one', resources: (ctx) => [masterKeyFits(ctx)] },
    { on: 'each', resources: hostResources },
    { on: 'one', resources: () => [databaseSchema()] },
    {
      on: 'members',
      group: (ctx) => apiGroup(ctx, { id: API, component: NAME, unit: API, endpoint, healthPath: '/healthcheck' }),
    },
    { on: 'one', resources: (ctx) => [servedThroughVip(ctx, NAME, 'key-manager')] },
  ],
  health: (ctx) => [answersOnHost(ctx, 'Barbican', { endpoint, unit: API }), masterKeyHealth],
  backup: masterKeyBackup,
  failure: ({ cluster, vipOf }) => [
    apiRule(
      { cluster },
      { id: NAME, title: 'Barbican', endpoint },
      { vip: vipOf(NAME, 'public'), requires: ['keystone', 'database'], capabilities: ['keys'] },
    ),
  ],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  const notifies = [`unit:${API}`];
  return [
    configFile(ctx, {
      path: CONF,
      format: 'ini',
      tree: barbicanConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: SECRETS.map(({ name }) => ctx.secret(name)),
      notifies,
    }),
    file({
      path: '/etc/barbican/policy.d/hastack.yaml',
      content: managedHeader('#') + RULES,
      mode: '0640',
      group: NAME,
      notifies,
    }),
    wsgiIni(ctx, api),
    ...groupedUnit(ctx, API, wsgiUnit(api)),
    ...purgeTimer(ctx, NAME, ['barbican-manage db clean --min-days "$days" --soft-delete-expired-secrets']),
  ];
}

function databaseSchema(): Resource {
  const command = `runuser -u ${NAME} -- barbican-manage db upgrade`;
  return schema({
    name: NAME,
    package: 'barbican-common',
    databases: [{ database: NAME, command, firstRows: 'projects', log: '/var/log/barbican/barbican-manage.log' }],
  });
}
