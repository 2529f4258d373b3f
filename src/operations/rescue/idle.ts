// Whether an instance's disks can be copied consistently. ERROR says nothing about that, and a guest on a host that
// Nova cannot reach may still write. Ceph knows who has a disk open; for other storage, Nova's view decides.
// Upstream: https://docs.openstack.org/api-ref/compute/ (host_status, os-instance-actions), rbd(8) status
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../openstack/session.ts';
import type { CephDisks } from './ceph-disks.ts';
import { COMPUTE } from './found.ts';
import type { LostInstance } from './found.ts';

interface Place {
  readonly admin: Session;
  readonly ceph?: CephDisks | undefined;
  readonly signal?: AbortSignal | undefined;
}

interface State {
  readonly 'OS-EXT-STS:power_state': number;
  readonly 'OS-EXT-SRV-ATTR:host': string | null;
  /** DOWN only when the host was forced down, that is, fenced. */
  readonly host_status?: string;
}

/** Power states: running, paused. */
const LIVE = new Set([1, 3]);
/** Actions before or after which a guest has run. */
const RUNS = new Set(
  'create start stop reboot rebuild evacuate resume suspend shelve unshelve rescue unrescue resize'.split(' '),
);

/** Rejects while the guest may write. Resolves with when it was last started or stopped, as Nova writes times. */
export async function assertIdle({ admin, ceph, signal }: Place, lost: LostInstance): Promise<string> {
  const ask = async <T>(below: string): Promise<T> =>
    admin.request<T>('compute', { path: `/servers/${lost.id}${below}`, version: COMPUTE, signal });
  const { server } = await ask<{ readonly server: State }>('');
  const use = await ceph?.use(lost);
  const host = server['OS-EXT-SRV-ATTR:host'] ?? 'its host';
  const stop = `stop it (hastack openstack -- server stop ${lost.id}). If ${host} does not respond, power it off`;
  if (use !== undefined && use.clients.length > 0)
    throw inUse(`a disk of ${lost.name} is open on ${use.clients.join(', ')}`, `${stop} and wait a minute`);
  if (use?.complete !== true && LIVE.has(server['OS-EXT-STS:power_state']) && server.host_status !== 'DOWN')
    throw inUse(
      `${lost.name} may still be running on ${host}`,
      `${stop}, then tell Nova: hastack openstack -- compute service set --down ${host} nova-compute`,
    );
  const { instanceActions: actions } = await ask<{
    readonly instanceActions: readonly { readonly action: string; readonly start_time: string }[];
  }>('/os-instance-actions');
  return (
    actions
      .filter(({ action }) => RUNS.has(action))
      .map(({ start_time: time }) => time)
      .toSorted()
      .at(-1) ?? ''
  );
}

function inUse(what: string, hint: string): HastackError {
  return new HastackError({ code: 'refused', message: `${what}: a copy would be inconsistent`, hint });
}
