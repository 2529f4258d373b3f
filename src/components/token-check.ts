// Health check: Keystone issues a token to the probe user, and every API accepts it through the internal VIP.
// An API's own health page needs no token, so it stays green while the API rejects every user.
// The credentials are in a file on the host, because `status` also runs where the cluster's secrets are not.
// Upstream: https://docs.openstack.org/api-ref/identity/v3/#password-authentication-with-scoped-authorization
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
  return sh`export CURL_CA_BUNDLE=${CA_FILE}; login=${probe.loginFile}; cache=${probe.cacheFile}; umask 077
[ -e "$login" ] || { echo 'not checked before the next apply'; exit 0; }
ask() {
  code=$(echo "X-Auth-Token: $token" | curl -s -m 15 -H @- -o /dev/null -w '%{http_code}' "$(echo "$2" | sed "s/%(tenant_id)s/$project/")")
  case $code in 200 | 403) ;; 000) echo "$1 does not answer" ;; *) echo "$1 answers $code" ;; esac
}
ask_all() {
  token=$(printf '%s\\n' "$answer" | tr -d '\\r' | sed -n 's/^x-subject-token: //Ip')
  project=$(printf '%s\\n' "$answer" | tail -n 1 | python3 -Sc 'import json; print(json.loads(input())["token"]["project"]["id"])' 2>/dev/null)
  set -- ${probe.apis.flatMap(({ name, url }) => [name, url])}
  failed=$(while [ $# -gt 0 ]; do ask "$1" "$2" & shift 2; done | sort | paste -sd ';' | sed 's/;/; /g')
}
failed=401
if [ -n "$(find "$cache" -mmin -1 2>/dev/null)" ]; then answer=$(cat "$cache"); ask_all; fi
case $failed in *401*)
  answer=$(curl -sSfi -m 15 --json "@$login" ${`${probe.identityUrl}/auth/tokens?nocatalog`} 2>&1) ||
    { echo "keystone issues no token: $(printf '%s\\n' "$answer" | grep -a '^curl')"; exit 1; }
  printf '%s\\n' "$answer" >"$cache"; ask_all
esac
[ -z "$failed" ] || { echo "$failed"; exit 1; }
echo ${probe.apis.map(({ name }) => name).join(', ')}`;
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
