// Keystone: identity, active on every control host behind the VIPs. Fernet keys are hastack's secrets, the same
// on all hosts, so a token of one is good at all. First-time set-up (schema, administrator) is repeated safely.
// Manual: https://docs.openstack.org/keystone/2025.1/admin/
import type { ConfigTree } from '../../formats/config-tree.ts';
import { component } from '../../model/component.ts';
import type { ClusterContext, EndpointContribution, HostContext } from '../../model/component.ts';
import { atLeast } from '../../model/failure.ts';
import type { FailureRule } from '../../model/failure.ts';
import { LDAP_SECRET } from '../../model/ldap.ts';
import { parseRing } from '../../lib/key-ring.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { keyRepository } from '../../resources/key-repository.ts';
import { unit } from '../../resources/unit.ts';
import { ADMIN_SECRET } from '../oslo/admin.ts';
import { apiGroup } from '../oslo/api-group.ts';
import { fasterChecks, silentServer } from '../shared/balancer.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { uwsgiUnit } from '../oslo/uwsgi.ts';
import { wsgiProgram } from '../oslo/wsgi-program.ts';
import { beforeClients } from '../shared/mirror.ts';
import { keystoneBackup } from './backup.ts';
import {
  CREDENTIAL_SECRET,
  FERNET_KEYS,
  KEYSTONE_CONF,
  PORT,
  PROGRAM,
  UWSGI,
  UWSGI_INI,
  keystoneConf,
  keystoneUwsgi,
  readableFor,
} from './config.ts';
import { ldapGuard } from './ldap/guard.ts';
import { ldapDomain, ldapFiles, ldapForgotten, ldapHealth, ldapLeftovers, withLdapHandler } from './ldap/resources.ts';
import { PROBE_SECRET, catalogue, setUp } from './objects.ts';
import { credentialKeys, credentialMigration } from './credential-keys.ts';
import { beforeKeystone, ssoFiles, ssoProvider, withSso } from '../sso/keystone.ts';

const UNIT = 'unit:keystone';
const DATABASE_SECRET = 'keystone/database';
const FERNET_SECRET = 'keystone/fernet-keys';
const HEALTH_PATH = '/healthcheck';

const endpoint: EndpointContribution = {
  name: 'keystone',
  serviceType: 'identity',
  serviceName: 'keystone',
  port: PORT,
  path: '/v3',
  mode: 'http',
  vips: ['public', 'internal'],
  backendUse: 'internal',
  tls: true,
  balance: 'roundrobin',
  check: { kind: 'http', path: HEALTH_PATH, expect: '200' },
  // A second token for one request harms nobody.
  retryPosts: ['/v3/auth/tokens'],
  cutSessionsAfter: 3,
  uwsgi: UWSGI,
};

export default component({
  id: 'keystone',
  title: 'Keystone',
  roles: ['control'],
  after: ['galera', 'mariadb', 'memcached', 'haproxy', 'keepalived', 'database-client'],
  when: (cluster) => 'keystone' in cluster.services,
  packages: ['keystone', ...DATABASE_CLIENT, 'python3-memcache', 'uwsgi-plugin-python3'],
  units: ['keystone.service'],
  guards: [ldapGuard],
  databases: [{ name: 'keystone', user: 'keystone', secret: DATABASE_SECRET, pools: UWSGI.processes }],
  endpoints: [endpoint],
  ports: [{ port: PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  secrets: ({ ldap }) => [
    ...(ldap === undefined ? [] : [{ name: LDAP_SECRET, kind: 'password' as const }]),
    { name: DATABASE_SECRET, kind: 'password' },
    { name: ADMIN_SECRET, kind: 'password' },
    { name: PROBE_SECRET, kind: 'password' },
    {
      name: FERNET_SECRET,
      kind: 'key-ring',
      ring: { life: (cluster) => readableFor({ cluster }), formerly: ['keystone/fernet/0', 'keystone/fernet/1'] },
    },
    ...[0, 1].map((index) => ({ name: `${CREDENTIAL_SECRET}/${index}`, kind: 'fernet-key' as const })),
  ],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: (ctx) => [...setUp(ctx), ...ldapDomain(ctx), ...ssoProvider(ctx)] },
    {
      on: 'members',
      group: (ctx) => apiGroup(ctx, { id: 'keystone', unit: 'keystone', endpoint, healthPath: HEALTH_PATH }),
    },
    { on: 'each', resources: ldapForgotten },
    { on: 'one', resources: (ctx) => [...catalogue(ctx), ...credentialMigration(ctx)] },
  ],
  health: (ctx) => [
    {
      name: 'Keystone answers on its host',
      answers: `http://${ctx.address('internal')}:${PORT}${HEALTH_PATH}`,
      restarts: 'keystone',
    },
    {
      name: 'Keystone answers through the internal VIP',
      answers: ctx.endpointUrl('identity', 'internal'),
    },
    ...ldapHealth(ctx),
  ],
  backup: keystoneBackup,
  failure,
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    ...ldapFiles(ctx, UNIT),
    ...ssoFiles(ctx, UNIT),
    configFile(ctx, {
      path: KEYSTONE_CONF,
      format: 'ini',
      tree: keystoneConf(ctx),
      mode: '0640',
      group: 'keystone',
      secrets: [ctx.secret(DATABASE_SECRET)],
      notifies: [UNIT],
    }),
    configFile(ctx, {
      path: UWSGI_INI,
      format: 'ini',
      tree: keystoneUwsgi(ctx),
      notifies: [UNIT],
    }),
    wsgiProgram(withSso(withLdapHandler(PROGRAM, ctx), ctx), UNIT),
    ...ldapLeftovers(ctx),
    keyRepository({ path: FERNET_KEYS, owner: 'keystone', keys: parseRing(ctx.secret(FERNET_SECRET)).keys }),
    ...credentialKeys(ctx),
    configFile(ctx, {
      path: '/etc/systemd/system/keystone.service.d/hastack.conf',
      overrideAs: 'keystone.service',
      format: 'systemd',
      tree: keystoneUnit(ctx),
      notifies: [UNIT],
    }),
    unit('keystone', { group: 'keystone' }),
  ];
}

function keystoneUnit(ctx: ClusterContext): ConfigTree {
  const tree = uwsgiUnit({ name: 'keystone', ini: UWSGI_INI, before: beforeKeystone(ctx) });
  return { ...tree, Service: { ...tree['Service'], ...beforeClients(ctx.cluster) } };
}

function failure(ctx: ClusterContext): FailureRule {
  return {
    needs: atLeast(1),
    requires: ['database', 'memcached', 'haproxy', 'keepalived'],
    // Tokens are not stored: logging in only reads.
    readsOnly: ['database'],
    capabilities: ['identity'],
    interruption: { 'process-killed': { terms: [] }, ...silentServer(ctx, endpoint) },
    improve: fasterChecks(endpoint),
  };
}
