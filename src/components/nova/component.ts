// Nova's control plane: API, metadata, conductor, scheduler and console proxy, each active on every control host.
// Every part is a member group of its own: they restart one at a time, APIs after the balancers have let go of them.
// Schemas and cells are made without a hand. Compute hosts are another component's.
// Manual: https://docs.openstack.org/nova/2025.1/admin/
import type { ConfigTree } from '../../formats/config-tree.ts';
import { component } from '../../model/component.ts';
import type { ClusterContext, HostContext } from '../../model/component.ts';
import { hasSpice } from '../../model/desktop-edge.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile, releaseFiles } from '../../resources/config-file.ts';
import { unit } from '../../resources/unit.ts';
import { answersOnHost, apiGroup, servedThroughVip } from '../oslo/api-group.ts';
import type { ApiGroupOptions } from '../oslo/api-group.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { purgeTimer } from '../oslo/purge.ts';
import { locks } from '../oslo/sections.ts';
import { uwsgiIni, uwsgiUnit } from '../oslo/uwsgi.ts';
import { workerGroup, workerHealth, workerUnit } from '../oslo/worker-group.ts';
import { cells } from './cells.ts';
import { novaConf } from './config.ts';
import { ENDPOINTS, apiEndpoint, consoleEndpoint, metadataEndpoint } from './endpoints.ts';
import { novaFailure } from './failure.ts';
import { reportsHealth } from './health.ts';
import {
  ACCOUNT,
  API,
  API_PORT,
  CONDUCTOR,
  CONSOLE,
  METADATA,
  METADATA_PORT,
  METADATA_SECRET,
  NAME,
  SCHEDULER,
  SPICE,
  SPICE_PORT,
  apiProcesses,
} from './names.ts';
import { proxyProgram, proxyUnit } from './proxy-unit.ts';
import { spiceHealth, spiceUnit } from './spice.ts';

const UNITS = [API, METADATA, CONDUCTOR, SCHEDULER, CONSOLE];

/** archive_deleted_rows exits with 1 when it has archived rows, purge with 3 when there were none. */
const PURGE: readonly string[] = [
  'before=$(date -u -d "$days days ago" +%FT%T)',
  'nova-manage db archive_deleted_rows --before "$before" --all-cells --task-log --max_rows 200 --until-complete --sleep 1 || [ $? = 1 ]',
  'nova-manage db purge --before "$before" --all-cells || [ $? = 3 ]',
];

export default component({
  id: NAME,
  title: 'Nova',
  roles: ['control'],
  after: ['keystone', 'rabbitmq', 'rabbitmq-mirrored', 'placement', 'glance'],
  when: (cluster) => NAME in cluster.services,
  packages: [
    'nova-api',
    'nova-conductor',
    'nova-scheduler',
    'nova-consoleproxy',
    ...DATABASE_CLIENT,
    'python3-memcache',
    'uwsgi-plugin-python3',
  ],
  // The other console proxies come with the package and stay held, unless desktops need the one for SPICE.
  units: [...UNITS, SPICE, 'nova-serialproxy'].map((name) => `${name}.service`),
  ...ACCOUNT,
  secrets: [...ACCOUNT.secrets, { name: METADATA_SECRET, kind: 'password' }],
  endpoints: ENDPOINTS,
  ports: (cluster) =>
    [...ENDPOINTS.map(({ port }) => port), ...(hasSpice(cluster) ? [SPICE_PORT] : [])].map((port) => ({
      port,
      protocol: 'tcp',
      use: 'internal',
      from: 'members',
    })),
  steps: [
    { on: 'each', resources: (ctx) => [...hostResources(ctx), ...purgeTimer(ctx, NAME, PURGE)] },
    { on: 'one', resources: cells },
    { on: 'members', group: (ctx) => workerGroup(ctx, { id: CONDUCTOR, component: NAME, unit: CONDUCTOR }) },
    { on: 'members', group: (ctx) => workerGroup(ctx, { id: SCHEDULER, component: NAME, unit: SCHEDULER }) },
    { on: 'members', group: (ctx) => group(ctx, { id: METADATA, endpoint: metadataEndpoint }) },
    { on: 'members', group: (ctx) => group(ctx, { id: CONSOLE, endpoint: consoleEndpoint }) },
    { on: 'members', group: (ctx) => group(ctx, { id: API, endpoint: apiEndpoint }) },
    { on: 'one', resources: (ctx: ClusterContext) => [servedThroughVip(ctx, NAME, 'compute')] },
  ],
  health: (ctx) => [
    answersOnHost(ctx, 'Nova API', { endpoint: apiEndpoint, unit: API }),
    answersOnHost(ctx, 'Nova metadata', { endpoint: metadataEndpoint, unit: METADATA }),
    answersOnHost(ctx, 'Nova console proxy', { endpoint: consoleEndpoint, unit: CONSOLE }),
    ...spiceHealth(ctx),
    workerHealth(ctx, 'Nova conductor', CONDUCTOR),
    workerHealth(ctx, 'Nova scheduler', SCHEDULER),
    ...reportsHealth(ctx),
  ],
  hosted: {
    noun: 'instance',
    count: 'timeout 30 mariadb -N -e "SELECT host, COUNT(*) FROM nova.instances WHERE deleted = 0 GROUP BY host"',
    fix: (host) => `run \`hastack host remove ${host}\``,
  },
  failure: novaFailure,
});

function group(ctx: ClusterContext, options: Pick<ApiGroupOptions, 'id' | 'endpoint'>) {
  const { check } = options.endpoint;
  const healthPath = check.kind === 'http' ? check.path : '/';
  // At first all of Nova starts at once, beside Neutron: on one processor that took more than two minutes.
  return apiGroup(ctx, { ...options, component: NAME, unit: options.id, healthPath });
}

function hostResources(ctx: HostContext): readonly Resource[] {
  const spice = hasSpice(ctx.cluster) ? [SPICE] : [];
  return [
    locks(NAME),
    configFile(ctx, {
      path: '/etc/nova/nova.conf',
      format: 'ini',
      tree: novaConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: ['nova/database', 'nova/keystone', 'nova/messaging', METADATA_SECRET].map((name) => ctx.secret(name)),
      notifies: [...UNITS, ...spice].map((name) => `unit:${name}`),
    }),
    ...releaseFiles(ctx, NAME, [`unit:${API}`, `unit:${METADATA}`]),
    ...wsgi(ctx, { name: API, port: API_PORT }),
    ...wsgi(ctx, { name: METADATA, port: METADATA_PORT }),
    dropIn(ctx, CONDUCTOR, workerUnit()),
    dropIn(ctx, SCHEDULER, workerUnit()),
    dropIn(ctx, CONSOLE, proxyUnit(CONSOLE)),
    ...[CONSOLE, ...spice].map((name) => proxyProgram(ctx, name)),
    ...UNITS.map((name) => unit(name, { group: name })),
    ...spice.flatMap((name) => [dropIn(ctx, name, spiceUnit(ctx)), unit(name)]),
  ];
}

interface Wsgi {
  readonly name: string;
  readonly port: number;
}

function wsgi(ctx: HostContext, { name, port }: Wsgi): readonly Resource[] {
  const ini = `/etc/nova/${name}-uwsgi.ini`;
  const tree = uwsgiIni({
    name,
    address: ctx.address('internal'),
    port,
    wsgiFile: name === API ? '/usr/bin/nova-api-wsgi' : '/usr/bin/nova-metadata-wsgi',
    modules: [name === API ? 'nova.api.openstack.compute.wsgi' : 'nova.api.metadata.wsgi'],
    processes: apiProcesses(ctx.cluster),
    threads: 1,
    directory: '/var/lib/nova',
    log: `/var/log/nova/${name}.log`,
    messaging: true,
    // Between two requests nothing runs eventlet's loop. After the balancer of the database had died, the first request of each
    // process closed a connection that it had just made, and answered 500. Cells are then asked one after the other.
    // Source: release notes of Nova (Stein), https://bugs.launchpad.net/nova/+bug/1825584; measured by killing HAProxy.
    environment: ['OS_NOVA_DISABLE_EVENTLET_PATCHING=yes'],
  });
  return [
    configFile(ctx, { path: ini, format: 'ini', tree, notifies: [`unit:${name}`] }),
    dropIn(ctx, name, uwsgiUnit({ name, ini, shared: true })),
  ];
}

function dropIn(ctx: HostContext, name: string, tree: ConfigTree): Resource {
  return configFile(ctx, {
    path: `/etc/systemd/system/${name}.service.d/hastack.conf`,
    overrideAs: `${name}.service`,
    format: 'systemd',
    tree,
    notifies: [`unit:${name}`],
  });
}
