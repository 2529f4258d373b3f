// nova.conf of the control plane: one file for API, metadata, conductor, scheduler and console proxy.
// Manual: https://docs.openstack.org/nova/2025.1/configuration/config.html
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import type { HostContext } from '../../model/component.ts';
import { workersOf } from '../oslo/accounts.ts';
import { databaseSection } from '../oslo/database.ts';
import {
  authtokenSection,
  cinderSection,
  clientSection,
  endpointSection,
  serviceUserSection,
} from '../oslo/identity.ts';
import { RABBIT, RPC_TIMEOUT, transportUrl } from '../oslo/messaging.ts';
import { novaNotifications } from '../shared/telemetry.ts';
import { REPORTS } from '../shared/timers.ts';
import { MIDDLEWARE, POLICY, cacheSection, concurrencySection } from '../oslo/sections.ts';
import { CONSOLE_PORT, METADATA_SECRET, NAME } from './names.ts';
import { pciCards } from '../../model/pci.ts';
import { pciSection } from './pci.ts';

export function novaConf(ctx: HostContext): ConfigTree {
  const workers = workersOf(ctx.cluster, NAME);
  const client = clientSection(ctx, NAME);
  return {
    DEFAULT: {
      // As Neutron and the other hosts know it, whatever the resolver makes of its name.
      host: ctx.host.name,
      my_ip: ctx.address('internal'),
      state_path: '/var/lib/nova',
      log_dir: '/var/log/nova',
      transport_url: transportUrl(ctx, NAME),
      rpc_response_timeout: RPC_TIMEOUT,
      // Seconds. Six reports may be lost before a compute host counts as down and gets no more instances.
      report_interval: REPORTS.interval,
      service_down_time: REPORTS.downAfter,
      // Otherwise a resize fails where no other host has capacity, or where there is only one.
      allow_resize_to_same_host: true,
    },
    // By default, a database error yields an empty list of instances or migrations, and their project or host looks empty.
    api: { auth_strategy: 'keystone', list_records_by_skipping_down_cells: false },
    api_database: databaseSection(ctx, 'nova_api'),
    database: databaseSection(ctx, 'nova'),
    cache: cacheSection(ctx),
    conductor: { workers },
    // Seconds. New compute hosts are mapped to their cell without a hand.
    scheduler: { workers, discover_hosts_in_cells_interval: 30 },
    ...schedulerFilters(ctx),
    ...pciSection(ctx.cluster),
    keystone: client,
    keystone_authtoken: authtokenSection(ctx, NAME, 'compute'),
    service_user: serviceUserSection(ctx, NAME),
    placement: client,
    glance: { ...endpointSection(ctx), num_retries: 3 },
    neutron: {
      ...client,
      service_metadata_proxy: true,
      metadata_proxy_shared_secret: ctx.secret(METADATA_SECRET),
    },
    cinder: cinderSection(ctx, NAME),
    vnc: consoleSection(ctx),
    oslo_concurrency: concurrencySection(NAME),
    ...novaNotifications(ctx),
    oslo_messaging_rabbit: RABBIT,
    oslo_middleware: MIDDLEWARE,
    oslo_policy: POLICY,
  };
}

/** Source: nova/conf/scheduler.py. */
const DEFAULT_FILTERS: readonly string[] = [
  'ComputeFilter',
  'ComputeCapabilitiesFilter',
  'ImagePropertiesFilter',
  'ServerGroupAntiAffinityFilter',
  'ServerGroupAffinityFilter',
];

/** Those for aggregates only where one has properties: with them, a flavor with an unscoped extra spec needs a matching aggregate. */
function schedulerFilters(ctx: HostContext): ConfigTree {
  const aggregates = (ctx.options(NAME)['aggregates'] ?? {}) as Readonly<
    Record<string, { readonly properties?: object }>
  >;
  const hasProperties = Object.values(aggregates).some(({ properties = {} }) => Object.keys(properties).length > 0);
  const more = [
    ...(hasProperties ? ['AggregateInstanceExtraSpecsFilter', 'AggregateImagePropertiesIsolation'] : []),
    ...(pciCards(ctx.cluster).length > 0 ? ['PciPassthroughFilter'] : []),
  ];
  return more.length === 0 ? {} : { filter_scheduler: { enabled_filters: [...DEFAULT_FILTERS, ...more].join(',') } };
}

function consoleSection(ctx: HostContext): OptionTable {
  return { enabled: true, novncproxy_host: ctx.address('internal'), novncproxy_port: CONSOLE_PORT };
}
