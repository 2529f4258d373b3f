// Health check: Keystone issues a token to the probe user, and every API accepts it through the internal VIP.
// An API's own health page needs no token, so it stays green while the API rejects every user.
// The credentials are in a file on the host, because `status` also runs where the cluster's secrets are not.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/#password-authentication-with-scoped-authorization
import program from '#programs/token-check.sh';
import { fill } from '../lib/fill.ts';
import { component } from '../model/component.ts';
import type { HealthCheck, HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { file } from '../resources/file.ts';
import { PROBE_USER } from '../spec/services/keystone.ts';
import { PROBE_SECRET } from './keystone/objects.ts';
import { DOMAIN, SERVICE_PROJECT } from './oslo/identity.ts';
import { CA_FILE } from './oslo/sections.ts';
import { controlHostsOf } from './shared/service-hosts.ts';

export interface TokenProbe {
  readonly identityUrl: string;
  /** Holds the body of the log-in request. */
  readonly loginFile: string;
  /** Holds Keystone's last answer: `status --watch` asks every 5 s, and each log-in costs a bcrypt hash. */
  readonly cacheFile: string;
  /** `%(tenant_id)s` in a URL stands for the token's project, as in the catalogue. */
  readonly apis: readonly { readonly name: string; readonly url: string }[];
}

const LOGIN_FILE = '/etc/hastack/probe-login.json';
const CACHE_FILE = '/run/hastack-probe-token';

export default component({
  id: 'token-check',
  title: 'API authentication',
  service: 'keystone',
  roles: [],
  placedOn: (cluster) => controlHostsOf(cluster, 'keystone'),
  after: ['keystone'],
  when: (cluster) => 'keystone' in cluster.services,
  steps: [
    {
      on: 'each',
      resources: (ctx) =>
        apisOf(ctx).length === 0 ? [] : [loginFile(LOGIN_FILE, PROBE_USER, ctx.secret(PROBE_SECRET))],
    },
  ],
  health,
  // It runs no process.
  failure: () => [],
});

/** 403 passes: the API has validated the token, and then applied its policy to a user who may only read. */
export function tokenScript(probe: TokenProbe): string {
  return fill(program.trimEnd(), {
    CA_FILE: sh`${CA_FILE}`,
    LOGIN_FILE: sh`${probe.loginFile}`,
    CACHE_FILE: sh`${probe.cacheFile}`,
    NAMES_AND_URLS: sh`${probe.apis.flatMap(({ name, url }) => [name, url])}`,
    TOKENS_URL: sh`${`${probe.identityUrl}/auth/tokens?nocatalog`}`,
    NAMES: sh`${probe.apis.map(({ name }) => name).join(', ')}`,
  });
}

function apisOf(ctx: HostContext): TokenProbe['apis'] {
  return ctx
    .contributions('endpoint')
    .flatMap(({ name, serviceType, authenticatedPath }) =>
      serviceType === undefined || authenticatedPath === undefined
        ? []
        : [{ name, url: ctx.endpointUrl(serviceType, 'internal') + authenticatedPath }],
    );
}

/** For a user of the service project. */
export function loginFile(path: string, name: string, password: string): Resource {
  const domain = { name: DOMAIN };
  const user = { name, domain, password };
  const auth = {
    identity: { methods: ['password'], password: { user } },
    scope: { project: { name: SERVICE_PROJECT, domain } },
  };
  return file({ path, content: JSON.stringify({ auth }), mode: '0600', secret: true });
}

function health(ctx: HostContext): readonly HealthCheck[] {
  const apis = apisOf(ctx);
  if (apis.length === 0) return [];
  const identityUrl = ctx.endpointUrl('identity', 'internal');
  const script = tokenScript({ identityUrl, loginFile: LOGIN_FILE, cacheFile: CACHE_FILE, apis });
  return [{ name: 'Every API accepts a token', script }];
}
