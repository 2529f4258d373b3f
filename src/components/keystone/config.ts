// keystone.conf and the uWSGI configuration it runs under.
// Manual: https://docs.openstack.org/keystone/2025.1/configuration/
import type { ConfigTree } from '../../formats/config-tree.ts';
import { loopbackAlias } from '../../model/backend-tls.ts';
import type { HostContext } from '../../model/component.ts';
import { databaseSection } from '../oslo/database.ts';
import { MIDDLEWARE, cacheSection, cacheServers } from '../oslo/sections.ts';
import { hasMirror } from '../shared/mirror.ts';
import { timer } from '../shared/timers.ts';
import type { TimerContext } from '../shared/timers.ts';
import { uwsgiIni } from '../oslo/uwsgi.ts';
import type { WsgiProgram } from '../oslo/wsgi-program.ts';
import { domainConfigDir } from './ldap/layout.ts';
import { federationSection, ssoSocket } from '../sso/keystone.ts';

export const PORT = 5000;
/** bcrypt releases the interpreter lock, so threads of one process use several cores. */
export const UWSGI = { file: 'keystone-uwsgi.ini', processes: 4, threads: 8 } as const;
export const UWSGI_INI = `/etc/keystone/${UWSGI.file}`;
export const KEYSTONE_CONF = '/etc/keystone/keystone.conf';
export const FERNET_KEYS = '/etc/keystone/fernet-keys';
export const CREDENTIAL_KEYS = '/etc/keystone/credential-keys';
/** Its keys are the secrets CREDENTIAL_SECRET/0 and /1. */
export const CREDENTIAL_SECRET = 'keystone/credential';

/** Seconds. In the window after it has expired a token still ends what a service began with it: Keystone's default. */
const TOKEN = { expiration: 14_400, window: 172_800 } as const;

/**
 * One late reply marks a memcached dead for the whole process (oslo_cache/_memcache_pool.py). The busy survivor of a pair has no
 * other, so Keystone then runs uncached until the retry. Retrying a dead server costs one socket timeout.
 */
const PAIR_CACHE = { memcache_dead_retry: 3 } as const;

/** Seconds for which a token must be readable after it was issued, an hour more for clocks and caches. */
export function readableFor(ctx: TimerContext): number {
  const option = (name: string, rendered: number): number =>
    timer(ctx, { file: 'keystone.conf', section: 'token', option: name }, rendered);
  return option('expiration', TOKEN.expiration) + option('allow_expired_window', TOKEN.window) + 3600;
}

/** Keys are distributed by a server's position in this list, so hosts with and without TLS agree on them. */
function tokenCaches(ctx: HostContext): readonly string[] {
  const isDirect = (server: string): boolean =>
    !ctx.cluster.tls.backends || server.startsWith(`${ctx.address('internal')}:`);
  return cacheServers(ctx).map((server) => (isDirect(server) ? server : loopbackAlias(server)));
}

export function keystoneConf(ctx: HostContext): ConfigTree {
  const { ldap } = ctx.cluster;
  const domains = ldap && { domain_specific_drivers_enabled: true, domain_config_dir: domainConfigDir(ldap) };
  return {
    DEFAULT: { log_dir: '/var/log/keystone', max_token_size: 255 },
    database: databaseSection(ctx, 'keystone'),
    // Without memcache_pool_flush_on_reconnect, though a memcached that was out of reach still has what was true before (for ten
    // minutes at most). When the host is busy, as after a boot, the flush runs into the time-out, and python-memcached keeps the
    // connection on which its answer is yet to come: from then on every key gets the value of another one, users those of others
    // too. Source: memcache.py, _Host._get_socket; seen after a power cut: Keystone refused valid tokens for minutes.
    cache: { ...cacheSection(ctx, tokenCaches(ctx)), ...(hasMirror(ctx.cluster) ? PAIR_CACHE : {}) },
    // As much as bcrypt reads. With more Keystone warns at every log-in.
    identity: { max_password_length: 72, ...domains },
    token: { provider: 'fernet', expiration: TOKEN.expiration },
    // Rotated by hastack on all hosts together, never by keystone-manage on one: it says how many keys are needed.
    fernet_tokens: { key_repository: FERNET_KEYS, max_active_keys: 3 },
    credential: { key_repository: CREDENTIAL_KEYS },
    ...federationSection(ctx),
    oslo_middleware: MIDDLEWARE,
    oslo_policy: { enforce_scope: true, enforce_new_defaults: true },
    healthcheck: { detailed: false },
  };
}

/** As Debian's, with its rules. Keystone's log has its name. */
export const PROGRAM: WsgiProgram = {
  path: '/usr/local/lib/hastack/keystone-wsgi-public',
  imports: [
    'from keystone.common.rbac_enforcer.enforcer import RBACEnforcer',
    'from keystone.server.wsgi import initialize_public_application',
  ],
  application: 'initialize_public_application()',
  readRules: 'RBACEnforcer()._enforcer.load_rules()',
};

export function keystoneUwsgi(ctx: HostContext): ConfigTree {
  const { uwsgi } = uwsgiIni({
    name: 'keystone',
    address: ctx.address('internal'),
    port: PORT,
    wsgiFile: PROGRAM.path,
    modules: ['keystone.server.wsgi'],
    processes: UWSGI.processes,
    threads: UWSGI.threads,
    directory: '/var/lib/keystone',
    log: '/var/log/keystone/keystone-uwsgi.log',
  });
  return { uwsgi: { ...uwsgi, ...ssoSocket(ctx) } };
}
