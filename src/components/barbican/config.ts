// barbican.conf and its API. Options as in Barbican of OpenStack 2025.1.
// Manual: https://docs.openstack.org/barbican/2025.1/configuration/
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { HostContext } from '../../model/component.ts';
import { databaseSection } from '../oslo/database.ts';
import { authtokenSection } from '../oslo/identity.ts';
import { MIDDLEWARE, POLICY } from '../oslo/sections.ts';
import { wsgiEndpoint } from '../oslo/wsgi-api.ts';
import type { WsgiApi } from '../oslo/wsgi-api.ts';

export const NAME = 'barbican';
export const API = 'barbican-api';
export const CONF = '/etc/barbican/barbican.conf';
export const KEYSTONE_USER = 'hastack-barbican';
export const MASTER_KEY = 'barbican/master-key';

/**
 * A migration, an evacuation and a backup need a volume's key, and run with an administrator's token. The default admits
 * only the administrators of the key's project, which any administrator can make herself.
 * Glance deletes the key that an image's property names, with the token of whoever deletes the image. Its owner can name
 * anybody's key, so an administrator may not delete across projects. Cinder then tries again with its own account.
 */
export const RULES = `"secret:decrypt": "role:admin or (rule:secret_project_member and (rule:secret_owner or rule:secret_is_not_private)) or rule:secret_acl_read"
"secret:delete": "(role:admin and role:service) or rule:secret_project_admin or (rule:secret_project_member and (rule:secret_owner or rule:secret_is_not_private))"
`;

export const endpoint = wsgiEndpoint(API, {
  name: NAME,
  serviceType: 'key-manager',
  port: 9311,
  authenticatedPath: '/v1/secrets?limit=1',
});

export const api: WsgiApi = {
  service: NAME,
  unit: API,
  endpoint,
  wsgiFile: '/usr/bin/barbican-wsgi-api',
  modules: ['barbican.api.app'],
};

export function barbicanConf(ctx: HostContext): ConfigTree {
  return {
    // Empty: links in answers name the VIP that was asked.
    DEFAULT: { log_dir: '/var/log/barbican', host_href: '' },
    database: databaseSection(ctx, NAME),
    keystone_authtoken: authtokenSection(ctx, KEYSTONE_USER, 'key-manager'),
    secretstore: { enabled_secretstore_plugins: 'store_crypto' },
    crypto: { enabled_crypto_plugins: 'simple_crypto' },
    simple_crypto_plugin: { kek: ctx.secret(MASTER_KEY) },
    // The API makes keys itself, so there are no workers and no RabbitMQ.
    queue: { enable: false },
    // A secret has up to 20 kB. Orders stay unlimited: Cinder leaves one behind for each volume.
    quotas: { quota_secrets: 10_000, quota_containers: 1000, quota_consumers: 1000 },
    oslo_middleware: MIDDLEWARE,
    oslo_policy: POLICY,
  };
}
