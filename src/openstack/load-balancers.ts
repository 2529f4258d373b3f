// Octavia's load balancers. Octavia accepts a change of a load balancer or of any of its parts only while the load
// balancer's provisioning_status is ACTIVE, and a deletion also in ERROR, so every change here waits for its result.
// Manual: https://docs.openstack.org/api-ref/load-balancer/v2/
import { notYet, ready, waitUntil } from '../lib/poll.ts';
import type { Clock } from '../model/clock.ts';
import { HastackError } from '../model/error.ts';
import { isStatus } from './api-error.ts';
import { callFor, removeOwned } from './owned.ts';
import type { Owner } from './owned.ts';
import { listAll } from './pages.ts';
import type { Session } from './session.ts';

export interface LoadBalancer {
  readonly id: string;
  readonly name: string;
  readonly project_id: string;
  readonly provider: string;
  /** ACTIVE, ERROR, PENDING_CREATE, PENDING_UPDATE or PENDING_DELETE. */
  readonly provisioning_status: string;
  readonly vip_address: string;
  readonly vip_port_id: string;
  readonly vip_subnet_id: string;
  readonly vip_network_id: string;
  readonly listeners: readonly { readonly id: string }[];
  readonly pools: readonly { readonly id: string }[];
  readonly tags: readonly string[];
}

export interface Octavia {
  readonly session: Session;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
  /** Of each wait. */
  readonly deadlineMs?: number;
}

type Reader = Pick<Octavia, 'session' | 'signal'>;

/** Octavia's defaults give an amphora 10 minutes to answer (connection_max_retries), after 5 for Nova to start it. */
const SETTLE_MS = 20 * 60_000;

/** Without `project`, an administrator gets those of all projects. */
export async function listLoadBalancers(
  { session, signal }: Reader,
  project?: string,
): Promise<readonly LoadBalancer[]> {
  const path = `/lbaas/loadbalancers${project === undefined ? '' : `?project_id=${project}`}`;
  const all = await listAll<LoadBalancer>(session, 'load-balancer', { path, key: 'loadbalancers', signal });
  // Octavia's link to the next page drops the filter.
  return all.filter(({ project_id: owner }) => owner === (project ?? owner));
}

/** Undefined: it is gone. */
export async function showLoadBalancer({ session, signal }: Reader, id: string): Promise<LoadBalancer | undefined> {
  try {
    const call = callFor({ kind: 'load balancer', id, signal });
    return (await session.request<{ readonly loadbalancer: LoadBalancer }>('load-balancer', call)).loadbalancer;
  } catch (error) {
    if (isStatus(error, 404)) return undefined;
    throw error;
  }
}

/** Resolves when it is ACTIVE. */
export async function createLoadBalancer(octavia: Octavia, loadbalancer: object): Promise<LoadBalancer> {
  const { session, signal } = octavia;
  const call = { method: 'POST', path: '/lbaas/loadbalancers', body: { loadbalancer }, signal } as const;
  const created = await session.request<{ readonly loadbalancer: LoadBalancer }>('load-balancer', call);
  return untilActive(octavia, created.loadbalancer.id);
}

interface NewPart {
  /** The load balancer's id. */
  readonly balancer: string;
  /** Below /lbaas: `listeners`, `pools`, `pools/ID/members`, `healthmonitors`. */
  readonly collection: string;
  readonly fields: object;
}

/** Resolves with the part's id when the load balancer is ACTIVE again. */
export async function createPart(octavia: Octavia, { balancer, collection, fields }: NewPart): Promise<string> {
  const { session, signal } = octavia;
  const key = collection.replaceAll(/^.*\/|s$/g, '');
  const call = { method: 'POST', path: `/lbaas/${collection}`, body: { [key]: fields }, signal } as const;
  const created = await session.request<Readonly<Record<string, { readonly id: string }>>>('load-balancer', call);
  await untilActive(octavia, balancer);
  return created[key]?.id ?? '';
}

/** With all its parts. Resolves when it is gone: until then its port holds the subnet. */
export async function removeLoadBalancer(octavia: Octavia, id: string, owner: Owner): Promise<void> {
  if ((await untilSettled(octavia, id)) === undefined) return;
  await removeOwned(octavia.session, { kind: 'load balancer', id, owner, signal: octavia.signal });
  const left = await untilSettled(octavia, id);
  if (left !== undefined) throw failed(id, `(${left.name}) could not be deleted and is in ${left.provisioning_status}`);
}

export async function untilActive(octavia: Octavia, id: string): Promise<LoadBalancer> {
  const balancer = await untilSettled(octavia, id);
  if (balancer?.provisioning_status === 'ACTIVE') return balancer;
  throw failed(
    id,
    balancer === undefined ? 'was deleted meanwhile' : `(${balancer.name}) is in ${balancer.provisioning_status}`,
  );
}

/** Waits while it is PENDING. Undefined: it is gone. */
export async function untilSettled(octavia: Octavia, id: string): Promise<LoadBalancer | undefined> {
  const { session, clock, signal, deadlineMs = SETTLE_MS } = octavia;
  return waitUntil<LoadBalancer | undefined>({
    clock,
    deadlineMs,
    // OVN takes a fraction of a second, an amphora minutes.
    periodMs: (waitedMs) => (waitedMs < 5000 ? 500 : 2000),
    what: `Octavia to finish with load balancer ${id}`,
    hint: logHint(id),
    ...(signal && { signal }),
    probe: async (stop) => {
      const balancer = await showLoadBalancer({ session, signal: stop }, id);
      const status = balancer?.provisioning_status ?? '';
      return status.startsWith('PENDING') ? notYet(`it is in ${status}`) : ready(balancer);
    },
  });
}

function failed(id: string, what: string): HastackError {
  return new HastackError({ code: 'apply-failed', message: `load balancer ${id} ${what}`, hint: logHint(id) });
}

function logHint(id: string): string {
  return `look for ${id} in the logs of Octavia's API, driver agent and worker`;
}
