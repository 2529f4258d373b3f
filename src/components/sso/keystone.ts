// What single sign-on adds to the component keystone: a socket for Apache, the module hastack_sso, and the provider's record.
// Manual: https://docs.openstack.org/keystone/2025.1/admin/federation/configure_federation.html
import module from '#programs/sso/hastack_sso.py';
import register from '#programs/sso/register.py';
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import { sha256Hex } from '../../lib/hash.ts';
import type { ClusterContext } from '../../model/component.ts';
import { DESKTOPS, edgeOrigin } from '../../model/desktop-edge.ts';
import { EVERYONE, FEDERATION } from '../../model/oidc.ts';
import { PORTAL_ROUTES } from '../../model/portal.ts';
import type { Resource, ResourceId } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { withInput } from '../../resources/script.ts';
import type { WsgiProgram } from '../oslo/wsgi-program.ts';

export const SSO_USER = 'hastack-sso';
/** Whoever can connect can name any user of the domain, so only Apache's group may enter the directory. */
const SOCKET_DIRECTORY = '/run/hastack-sso-keystone';
export const SOCKET = `${SOCKET_DIRECTORY}/socket`;
const SETTINGS = '/etc/keystone/hastack-sso.json';
/** Where each login page receives its token. */
const RECEIVERS = { horizon: '/auth/websso/', [DESKTOPS]: PORTAL_ROUTES.singleSignOn };

export function ssoFiles({ cluster: { oidc } }: ClusterContext, unit: ResourceId): readonly Resource[] {
  if (oidc === undefined) return [];
  const { domain, userClaim, groupsClaim } = oidc;
  const settings = JSON.stringify({ domain, userClaim, groupsClaim, everyone: EVERYONE }, null, 2);
  return [
    runOnce({
      name: 'sso-user',
      unless: `getent passwd ${SSO_USER}`,
      script: `getent passwd ${SSO_USER} || useradd --system --user-group --home-dir / --shell /usr/sbin/nologin ${SSO_USER}`,
    }),
    file({ path: '/usr/lib/python3/dist-packages/hastack_sso.py', content: module, notifies: [unit] }),
    file({ path: SETTINGS, content: `${settings}\n`, notifies: [unit] }),
  ];
}

export function withSso(program: WsgiProgram, { cluster }: ClusterContext): WsgiProgram {
  if (cluster.oidc === undefined) return program;
  // Keystone's modules can be imported only once it has registered its options.
  return {
    ...program,
    last: `import hastack_sso\napplication = hastack_sso.install(application, service, "${SETTINGS}")`,
  };
}

export function federationSection(ctx: ClusterContext): ConfigTree {
  if (ctx.cluster.oidc === undefined) return {};
  const trusted = Object.entries(RECEIVERS).flatMap(([service, path]) => {
    const origin = loginOrigin(ctx, service);
    return origin === undefined ? [] : origin + path;
  });
  return { federation: { assertion_prefix: 'HASTACK_SSO_', trusted_dashboard: trusted } };
}

/** `https://cloud.example.org` of Horizon or the portal, if it is deployed. */
export function loginOrigin(
  { cluster, vipOf }: Pick<ClusterContext, 'cluster' | 'vipOf'>,
  service: string,
): string | undefined {
  const vip =
    service in cluster.services ? cluster.vips.find(({ name }) => name === vipOf(service, 'public')) : undefined;
  return vip && edgeOrigin(vip);
}

export function ssoSocket({ cluster }: ClusterContext): OptionTable {
  return cluster.oidc === undefined ? {} : { 'uwsgi-socket': SOCKET, 'chmod-socket': 666 };
}

export function beforeKeystone({ cluster }: ClusterContext): readonly string[] {
  return cluster.oidc === undefined
    ? []
    : [`+/usr/bin/install -d -m 0750 -o keystone -g ${SSO_USER} ${SOCKET_DIRECTORY}`];
}

/** Before any Keystone restarts with other settings. */
export function ssoProvider({ cluster: { oidc } }: ClusterContext): readonly Resource[] {
  const run = (settings: object): string =>
    withInput(
      sh`runuser -u keystone -- timeout 240 python3 -I - ${JSON.stringify({ ...FEDERATION, ...settings })}`,
      register,
    );
  const described = sh`timeout 20 mariadb -N -e ${`SELECT description FROM keystone.identity_provider WHERE id = '${FEDERATION.provider}' AND enabled`}`;
  if (oidc === undefined) {
    const reason = 'single sign-on has left the spec: disables its domain, with all users and projects';
    const unless = `${described} | grep -q '^Written by hastack' || exit 0\necho '${reason}' >&3; exit 1`;
    return [runOnce({ name: 'keystone-sso-off', unless, script: run({}) })];
  }
  const settings = {
    domain: oidc.domain,
    issuer: oidc.issuer,
    everyone: EVERYONE,
    minutes: oidc.credentialDays * 1440,
  };
  const description = `Written by hastack, ${sha256Hex(JSON.stringify(settings)).slice(0, 12)}`;
  const unless = `${described} | ${sh`grep -qxF ${description}`}`;
  return [runOnce({ name: 'keystone-sso', unless, script: run({ ...settings, description }) })];
}
