// What Octavia says about load balancers and their parts.
import { isStatus } from '../../openstack/api-error.ts';
import { listLoadBalancers, showLoadBalancer } from '../../openstack/load-balancers.ts';
import type { LoadBalancer } from '../../openstack/load-balancers.ts';
import { OWNED_KINDS } from '../../openstack/owned-kinds.ts';
import type { ApiObject } from '../../openstack/owned-kinds.ts';
import { callFor } from '../../openstack/owned.ts';
import { listAll } from '../../openstack/pages.ts';
import type { Session } from '../../openstack/session.ts';

interface Reader {
  readonly session: Session;
  readonly signal?: AbortSignal | undefined;
}

export type RawPart = ApiObject & {
  readonly id: string;
  readonly tags: readonly string[];
  readonly provisioning_status: string;
};

export type RawMember = RawPart & { readonly name: string; readonly address: string; readonly protocol_port: number };

type RawPool = RawPart & {
  readonly name: string;
  readonly protocol: string;
  readonly lb_algorithm: string;
  readonly session_persistence: { readonly type: string } | null;
  readonly healthmonitor_id: string | null;
  readonly listeners: readonly unknown[];
};

type RawListener = RawPart & {
  readonly protocol: string;
  readonly protocol_port: number;
  readonly default_pool_id: string | null;
  readonly l7policies?: readonly unknown[];
};

export interface ListenerParts extends PoolParts {
  readonly listener: RawListener;
}

interface PoolParts {
  readonly pool: RawPool | undefined;
  readonly members: readonly RawMember[];
  readonly monitor: RawPart | undefined;
}

/** Undefined without Octavia, or where its policy refuses this administrator: everything else can still be managed. */
export async function ifAllowed<T>({ session }: Reader, read: () => Promise<T>): Promise<T | undefined> {
  if (!session.has('load-balancer')) return undefined;
  return read().catch((error: unknown) => {
    if (!isStatus(error, 403)) throw error;
    return undefined;
  });
}

export async function balancersIn(reader: Reader, project?: string): Promise<readonly LoadBalancer[]> {
  return (await ifAllowed(reader, async () => listLoadBalancers(reader, project))) ?? [];
}

/** Undefined: the listener is gone. */
export async function readListener(reader: Reader, id: string): Promise<ListenerParts | undefined> {
  const listener = await show<RawListener>(reader, 'listener', id);
  if (listener === undefined) return undefined;
  return { listener, ...(await readPool(reader, listener.default_pool_id)) };
}

/** Also pools that are no listener's default. */
export async function readParts(
  reader: Reader,
  id: string,
): Promise<{ readonly listeners: readonly RawListener[]; readonly pools: readonly PoolParts[] }> {
  const { listeners = [], pools = [] } = (await showLoadBalancer(reader, id)) ?? {};
  const shown = await Promise.all(listeners.map(async (each) => show<RawListener>(reader, 'listener', each.id)));
  return {
    listeners: shown.filter((each) => each !== undefined),
    pools: await Promise.all(pools.map(async (each) => readPool(reader, each.id))),
  };
}

async function readPool(reader: Reader, id: string | null): Promise<PoolParts> {
  const pool = await show<RawPool>(reader, 'pool', id);
  if (pool === undefined) return { pool, members: [], monitor: undefined };
  const call = { path: `/lbaas/pools/${pool.id}/members`, key: 'members', signal: reader.signal };
  const members = await listAll<RawMember>(reader.session, 'load-balancer', call);
  return { pool, members, monitor: await show(reader, 'health monitor', pool.healthmonitor_id) };
}

/** The load balancer that a port was created for. Only its name says so. */
export async function balancerOfPort(reader: Reader, portName = ''): Promise<LoadBalancer | undefined> {
  const [, ofAmphora, id] = /^(?:ovn-lb-vip|octavia-lb(-vrrp|-member)?)-([\da-f-]{36})$/.exec(portName) ?? [];
  if (id === undefined) return undefined;
  return ifAllowed(reader, async () => {
    if (ofAmphora === undefined) return showLoadBalancer(reader, id);
    const call = { path: `/octavia/amphorae?id=${id}`, key: 'amphorae', signal: reader.signal };
    const [amphora] = await listAll<{ readonly loadbalancer_id: string | null }>(reader.session, 'load-balancer', call);
    const balancer = amphora?.loadbalancer_id;
    return typeof balancer === 'string' ? showLoadBalancer(reader, balancer) : undefined;
  });
}

async function show<T>(
  { session, signal }: Reader,
  kind: 'listener' | 'pool' | 'health monitor',
  id: string | null | undefined,
): Promise<T | undefined> {
  if (typeof id !== 'string') return undefined;
  try {
    const answer = await session.request<Readonly<Record<string, T>>>('load-balancer', callFor({ kind, id, signal }));
    return answer[OWNED_KINDS[kind].key ?? ''];
  } catch (error) {
    if (isStatus(error, 404)) return undefined;
    throw error;
  }
}
