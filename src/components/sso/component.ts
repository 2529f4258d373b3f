// Single sign-on: Apache with mod_auth_openidc beside each Keystone. It speaks OpenID Connect with the browser and the
// provider, and hands the claims to its Keystone. HAProxy sends it one path of Horizon's and the portal's addresses.
// Guide: docs/guide/single-sign-on.md. Manual: https://github.com/OpenIDC/mod_auth_openidc/blob/master/auth_openidc.conf
import template from '#programs/sso/apache.cfg';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import { fill } from '../../lib/fill.ts';
import { serviceHosts } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { EndpointContribution, HealthCheck, HostContext } from '../../model/component.ts';
import { DESKTOPS } from '../../model/desktop-edge.ts';
import { OIDC_SECRET, SSO_CALLBACK, SSO_PREFIX, SSO_START, discoveryUrl } from '../../model/oidc.ts';
import type { Oidc } from '../../model/oidc.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { answersOnHost, apiGroup } from '../oslo/api-group.ts';
import { BUSY } from '../shared/balancer.ts';
import { bracketed } from '../shared/ovn.ts';
import { discoveryScript } from './discovery.ts';
import { SOCKET, SSO_USER } from './keystone.ts';

const NAME = 'sso';
const UNIT = 'hastack-sso';
const DIRECTORY = '/etc/hastack/sso';
const CONF = `${DIRECTORY}/apache.conf`;
const CA = `${DIRECTORY}/ca.pem`;
const COOKIE_SECRET = 'sso/cookies';
const HEALTH_PATH = '/healthcheck';

const endpoint: EndpointContribution = {
  name: NAME,
  port: 8592,
  path: '/',
  mode: 'http',
  vips: [],
  routedFrom: { endpoints: ['horizon', DESKTOPS], prefix: SSO_PREFIX },
  backendUse: 'internal',
  tls: true,
  balance: 'roundrobin',
  check: { kind: 'http', path: HEALTH_PATH, expect: '200' },
  timeouts: { check: BUSY.check },
  cutSessionsAfter: BUSY.cutSessionsAfter,
};

export default component({
  id: NAME,
  title: 'Single sign-on',
  service: 'keystone',
  roles: [],
  placedOn: (cluster) => serviceHosts(cluster, 'keystone'),
  after: ['keystone'],
  when: ({ oidc, services }) => oidc !== undefined && 'keystone' in services,
  // Not apache2, which would serve port 80.
  packages: ['apache2-bin', 'libapache2-mod-auth-openidc'],
  units: [`${UNIT}.service`],
  secrets: [OIDC_SECRET, COOKIE_SECRET].map((name) => ({ name, kind: 'password' })),
  endpoints: [endpoint],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [
    { on: 'each', resources: (ctx) => (ctx.cluster.oidc === undefined ? [] : resources(ctx, ctx.cluster.oidc)) },
    { on: 'members', group: (ctx) => apiGroup(ctx, { id: NAME, unit: UNIT, endpoint, healthPath: HEALTH_PATH }) },
  ],
  health: (ctx) => [answersOnHost(ctx, 'Single sign-on', { endpoint, unit: UNIT }), ...providerHealth(ctx)],
  // It has no state, and fails with its host's Keystone.
  failure: () => [],
});

function resources(ctx: HostContext, oidc: Oidc): readonly Resource[] {
  const notifies = [`unit:${UNIT}`];
  const secret = (name: string, content: string): Resource =>
    file({
      path: `${DIRECTORY}/${name}`,
      content: `${content}\n`,
      mode: '0640',
      group: SSO_USER,
      secret: true,
      notifies,
    });
  return [
    secret('client-secret', ctx.secret(OIDC_SECRET)),
    secret('passphrase', ctx.secret(COOKIE_SECRET)),
    ...(oidc.ca === undefined ? [] : [file({ path: CA, content: oidc.ca.text ?? '', notifies })]),
    file({ path: CONF, content: managedHeader('#') + apacheConf(ctx, oidc), notifies }),
    configFile(ctx, { path: `/etc/systemd/system/${UNIT}.service`, format: 'systemd', tree: SERVICE, notifies }),
    unit(UNIT, { group: NAME }),
  ];
}

/** The schema allows no quote, backslash or dollar sign in these values. */
function apacheConf(ctx: HostContext, oidc: Oidc): string {
  return fill(template, {
    LISTEN: `${bracketed(ctx.address('internal'))}:${endpoint.port}`,
    DISCOVERY: discoveryUrl(oidc),
    CA: oidc.ca === undefined ? '/etc/ssl/certs/ca-certificates.crt' : CA,
    CLIENT: oidc.clientId,
    SCOPES: oidc.scopes.join(' '),
    DIRECTORY,
    SOCKET,
    PREFIX: SSO_PREFIX,
    START: SSO_START,
    CALLBACK: SSO_CALLBACK,
    EXPIRED: page('The login took too long, or was cancelled.'),
    REFUSED: page('The identity provider did not confirm the login.'),
    FAILED: page('The identity provider cannot be reached, or its answer is not valid. Local accounts still work.'),
  });
}

function page(text: string): string {
  return `<!doctype html><html lang=en><meta name=viewport content='width=device-width'><title>Login failed</title><body style='font:1.1rem sans-serif;max-width:32rem;margin:15vh auto;padding:1rem'><h1>Login failed</h1><p>${text}<p><a href=/>Try again</a>`;
}

const SERVICE: ConfigTree = {
  Unit: {
    Description: 'Single sign-on',
    After: 'network-online.target',
    Wants: 'network-online.target',
    StartLimitIntervalSec: '0',
  },
  Service: {
    User: SSO_USER,
    RuntimeDirectory: UNIT,
    ExecStart: `/usr/sbin/apache2 -f ${CONF} -DFOREGROUND`,
    KillMode: 'mixed',
    Restart: 'always',
    RestartSec: '1s',
    NoNewPrivileges: 'yes',
    PrivateDevices: 'yes',
    PrivateTmp: 'yes',
    ProtectHome: 'yes',
    ProtectSystem: 'strict',
  },
  Install: { WantedBy: 'multi-user.target' },
};

/** Advisory: a provider that is down must not stop `apply` or maintenance. */
function providerHealth({ cluster: { oidc } }: HostContext): readonly HealthCheck[] {
  if (oidc === undefined) return [];
  return [{ name: 'The identity provider answers', script: discoveryScript(oidc, oidc.ca && CA), advisory: true }];
}
