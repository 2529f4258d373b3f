// What a spec asks of the shared services at its peak, and the limits that follow. Pure; docs/guide/sizing.md explains it.
// Each figure is for one server, because after a failover one may have all clients. A limit starts at a base that serves
// most clusters and doubles, so that one more host or student rarely restarts a service.
import { hostsWithRole, serviceHosts } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { DESKTOPS, hasSpice } from './desktop-edge.ts';

/** Connections to each service, and RabbitMQ's replicated queues. */
export type Load = Readonly<
  Record<'database' | 'broker' | 'queues' | 'cache' | 'balancer' | 'edge' | 'southbound', number>
>;

/** What one client costs. Estimates, not measured; the comments say where to check them. `balancer` is without `database` and `edge`. */
const COST = {
  // What SQLAlchemy keeps open after a burst: max_pool_size of three standard controllers.
  pool: { database: 4 },
  // Connections last as long as the threads that use them are busy: half of an API's 8 (oslo.cache, keystonemiddleware).
  process: { cache: 4, balancer: 2 },
  // A listener, a reply listener and two senders; a queue for its host and one for replies (oslo.messaging, amqpdriver.py).
  rpcProcess: { broker: 4, queues: 2 },
  // Its IDL, and one more while it reconnects (Neutron, impl_idl_ovn.py).
  neutronProcess: { southbound: 2 },
  // nova-compute reaches the database through the conductor, and Placement, Neutron, Glance and Cinder through HAProxy.
  // Its periodic check of all instances at once fills the pool of 30 senders (docs/reference/measurements.md, Campus).
  computeHost: { broker: 32, queues: 2, cache: 2, balancer: 4 },
  // ovn-controller, and two processes of the metadata agent.
  ovnHost: { southbound: 3 },
  // The Open vSwitch agent listens to a dozen topics, each with its own connection (Neutron, agent/rpc.py).
  agentHost: { broker: 16, queues: 12 },
  // Nova's proxy forks for each, and the child closes nothing until it ends (nova/console/websocketproxy.py).
  screenConnection: { database: 1, broker: 2, edge: 1 },
  // The portal's page beside the screen.
  desktop: { edge: 2 },
} as const satisfies Record<string, Partial<Load>>;

/** Main, display, inputs and cursor. A browser's screen is one connection. */
const SPICE_CHANNELS = 4;

/** Processes on each host of a service. A test compares them with the pools that the components declare. */
const PROCESSES: Readonly<
  Record<string, { readonly fixed: number; readonly perWorker: number; readonly databases?: number; readonly rpc?: true }>
> = {
  keystone: { fixed: 4, perWorker: 0 },
  glance: { fixed: 0, perWorker: 1 },
  placement: { fixed: 0, perWorker: 1 },
  barbican: { fixed: 0, perWorker: 1 },
  horizon: { fixed: 0, perWorker: 1 },
  gnocchi: { fixed: 2, perWorker: 1 },
  swift: { fixed: 0, perWorker: 1, databases: 0 },
  nova: { fixed: 1, perWorker: 6, databases: 3, rpc: true },
  neutron: { fixed: 4, perWorker: 3, rpc: true },
  cinder: { fixed: 4, perWorker: 1, rpc: true },
  heat: { fixed: 1, perWorker: 1, rpc: true },
  aodh: { fixed: 2, perWorker: 1, rpc: true },
  // With amphorae.
  octavia: { fixed: 4, perWorker: 5, rpc: true },
}; // prettier-ignore

/** The database connections that all pools share (components/oslo/database.ts), and the fewest that one pool gets. */
export const POOLED = { connections: 4000, least: 2 } as const;
/** Database connections for checks, joining members and operators. */
const RESERVED = 96;
/** Of HAProxy's connections, what the portal's frontend may take. */
export const EDGE_SHARE = 0.4;
/** LimitNOFILE of hastack's drop-ins and of Debian's rabbitmq-server.service; also RabbitMQ's ERL_MAX_PORTS. */
export const OPEN_FILES = 65_536;
/** MariaDB asks for two files for each of 2000 tables in 8 caches, beside its connections (mysqld.cc). */
const TABLE_FILES = 32_768;
/** Listeners, health checks, logs. */
const SPARE_FILES = 1024;

/** The displays of a compute host's instances: what the firewall opens. */
export const CONSOLE_PORTS = { first: 5900, last: 6899 } as const;

/**
 * Processes of each part of a service per host: `services: { nova: { workers: 8 } }`. Not the cores of a host: the
 * sum of all pools of connections must be known before any host is read.
 */
export function workersOf(cluster: Cluster, service: string): number {
  const wanted = cluster.services[service]?.['workers'];
  return typeof wanted === 'number' ? wanted : 4;
}

/** With all desktops open at once, in SPICE viewers if the cluster offers them. */
export function serviceLoad(cluster: Cluster): Load {
  const clients = clientsOf(cluster);
  const sum = (what: keyof Load): number =>
    Object.entries<Partial<Load>>(COST).reduce(
      (total, [client, cost]) => total + (cost[what] ?? 0) * clients[client as keyof typeof COST],
      0,
    );
  const pooled = clients.pool * COST.pool.database;
  const beyondPools = Math.max(0, pooled - Math.max(POOLED.connections, POOLED.least * clients.pool));
  const database = sum('database') - beyondPools + RESERVED;
  const edge = sum('edge');
  return {
    database,
    broker: sum('broker'),
    queues: sum('queues'),
    cache: sum('cache'),
    balancer: Math.max(sum('balancer') + database + edge, Math.ceil(edge / EDGE_SHARE)),
    edge,
    southbound: sum('southbound'),
  };
}

export function clientsOf(cluster: Cluster): Readonly<Record<keyof typeof COST, number>> {
  const running = Object.entries(PROCESSES).map(([name, { fixed, perWorker, databases = 1, rpc }]) => {
    const count = (fixed + perWorker * workersOf(cluster, name)) * serviceHosts(cluster, name).length;
    return { all: count, pools: count * databases, rpc: rpc ? count : 0, neutron: name === 'neutron' ? count : 0 };
  });
  const total = (what: keyof (typeof running)[number]): number => running.reduce((sum, each) => sum + each[what], 0);
  const switches = 'neutron' in cluster.services ? hostsWithRole(cluster, 'compute', 'network').length : 0;
  const hasAgents = cluster.services['neutron']?.['backend'] === 'ovs';
  const desktop = DESKTOPS in cluster.services ? (cluster.desktops ?? 0) : 0;
  return {
    pool: total('pools'),
    process: total('all'),
    rpcProcess: total('rpc'),
    neutronProcess: hasAgents ? 0 : total('neutron'),
    computeHost: hostsWithRole(cluster, 'compute').length,
    ovnHost: hasAgents ? 0 : switches,
    agentHost: hasAgents ? switches : 0,
    screenConnection: desktop * (hasSpice(cluster) ? SPICE_CHANNELS : 1),
    desktop,
  };
}

/** Open files that each server needs for a load. A relayed connection takes two, and so does a queue. */
export function filesFor({ database, broker, queues, balancer, edge }: Load) {
  return {
    database: database + TABLE_FILES,
    broker: broker + 2 * queues + SPARE_FILES,
    balancer: 2 * balancer + SPARE_FILES,
    portal: 2 * edge + SPARE_FILES,
  };
}

/** What the components render. `maxConnections` of the spec or of its tuning is used as it is. */
export function serviceLimits(cluster: Cluster) {
  const load = serviceLoad(cluster);
  const database = doubled(POOLED.connections + RESERVED, load.database);
  const balancer = Number(cluster.services['haproxy']?.['maxConnections'] ?? doubled(20_000, load.balancer));
  const files = filesFor({ ...load, database, balancer });
  return {
    database,
    balancer,
    cache: doubled(4096, load.cache),
    databaseFiles: doubled(OPEN_FILES, files.database),
    brokerFiles: doubled(OPEN_FILES, files.broker),
    balancerFiles: doubled(OPEN_FILES, files.balancer),
    portalFiles: doubled(OPEN_FILES, files.portal),
  };
}

function doubled(base: number, needed: number): number {
  return needed <= base ? base : doubled(2 * base, needed);
}
