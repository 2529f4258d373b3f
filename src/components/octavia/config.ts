// octavia.conf and its API. Options as in Octavia of OpenStack 2025.1.
// Manual: https://docs.openstack.org/octavia/2025.1/configuration/
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { OCTAVIA_USER } from '../../model/load-balancing.ts';
import { PURGE_AFTER_DAYS } from '../../spec/services/shared.ts';
import { amphoraProvider } from './amphora-provider.ts';
import { databaseSection } from '../oslo/database.ts';
import { authtokenSection, clientSection } from '../oslo/identity.ts';
import { RABBIT, transportUrl } from '../oslo/messaging.ts';
import { MIDDLEWARE, POLICY, concurrencySection } from '../oslo/sections.ts';
import { wsgiEndpoint } from '../oslo/wsgi-api.ts';
import type { WsgiApi } from '../oslo/wsgi-api.ts';
import { ovnProvider } from './ovn-provider.ts';
import type { Provider } from './provider.ts';

export const NAME = 'octavia';
export const CONF = '/etc/octavia/octavia.conf';
export const API = 'octavia-api';
export const API_PROGRAM = '/usr/local/lib/hastack/octavia-api.py';
export const DRIVER_AGENT = 'octavia-driver-agent';
export const HOUSEKEEPING = 'octavia-housekeeping';

/** The first one that a cluster has is its default. */
const PROVIDERS: readonly Provider[] = [ovnProvider, amphoraProvider];

export function providersOf(cluster: Cluster): readonly Provider[] {
  return PROVIDERS.filter(({ when }) => when(cluster));
}

export const endpoint = wsgiEndpoint(API, {
  name: NAME,
  serviceType: 'load-balancer',
  port: 9876,
  authenticatedPath: '/v2/lbaas/providers',
});

export const api: WsgiApi = {
  service: NAME,
  unit: API,
  endpoint,
  wsgiFile: API_PROGRAM,
  modules: ['octavia.api.app'],
  messaging: true,
};

export function octaviaConf(ctx: HostContext): ConfigTree {
  const tree = { ...commonSections(ctx) };
  for (const { sections } of providersOf(ctx.cluster))
    for (const [name, options] of Object.entries(sections(ctx))) tree[name] = { ...tree[name], ...options };
  return tree;
}

function commonSections(ctx: HostContext): ConfigTree {
  const providers = providersOf(ctx.cluster);
  const agents = providers.filter(({ agent }) => agent === true).map(({ name }) => name);
  const days = Number(ctx.options(NAME)['purgeAfterDays'] ?? PURGE_AFTER_DAYS);
  const client = clientSection(ctx, OCTAVIA_USER);
  return {
    DEFAULT: { host: ctx.host.name, transport_url: transportUrl(ctx, NAME) },
    api_settings: {
      enabled_provider_drivers: providers.map(({ name, description }) => `${name}:${description}`).join(','),
      default_provider_driver: providers[0]?.name ?? '',
      // Octavia is not set up to read certificates from Barbican.
      allow_tls_terminated_listeners: false,
    },
    driver_agent: { enabled_provider_agents: agents.join(','), provider_agent_shutdown_timeout: 10 },
    // Nobody consumes them.
    controller_worker: { event_notifications: false },
    house_keeping: { load_balancer_expiry_age: days * 86_400 },
    database: databaseSection(ctx, NAME),
    keystone_authtoken: authtokenSection(ctx, OCTAVIA_USER, 'load-balancer'),
    service_auth: client,
    // The OVN provider ignores valid_interfaces and would call the public endpoint (Launchpad 2110488).
    neutron: { ...client, endpoint_override: ctx.endpointUrl('network', 'internal') },
    oslo_concurrency: concurrencySection(NAME),
    oslo_messaging: { topic: 'octavia_prov' },
    oslo_messaging_rabbit: RABBIT,
    oslo_middleware: MIDDLEWARE,
    oslo_policy: POLICY,
  };
}
