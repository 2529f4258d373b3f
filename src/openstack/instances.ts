// Instances of all projects, as an administrator sees them, and what can be done with one. Compute API, microversion 2.64.
// Manual: https://docs.openstack.org/api-ref/compute/#servers-servers
import { isStatus } from './api-error.ts';
import { removeSetting } from './owned.ts';
import type { InstanceAct } from '../model/operator-act.ts';
import { listAll } from './pages.ts';
import type { Session } from './session.ts';
import { pinOf } from '../model/pinned.ts';
import type { Pin } from '../model/pinned.ts';

const VERSION = '2.64';
/** RUNNING and PAUSED in nova/compute/power_state.py. */
const LIVE_POWER_STATES: ReadonlySet<number | undefined> = new Set([1, 3]);

export interface CloudInstance {
  readonly id: string;
  readonly name: string;
  readonly project: string;
  /** Undefined: it has no host yet, or any more. */
  readonly host: string | undefined;
  /** ACTIVE, SHUTOFF, ERROR, … */
  readonly status: string;
  /** What is being done with it: `migrating`. */
  readonly task: string | undefined;
  readonly flavor: string;
  readonly processors: number;
  readonly memoryMiB: number;
  readonly addresses: readonly string[];
  /** ISO 8601. */
  readonly created: string;
  readonly metadata: Readonly<Record<string, string>>;
  /** Its guest is in memory, running or paused. */
  readonly running: boolean;
  /** It has a root or ephemeral disk that is not a volume. */
  readonly hasNovaDisk: boolean;
  readonly hasVolume: boolean;
  /** Why it cannot be live-migrated. */
  readonly pin?: Pin | undefined;
}

interface Server {
  readonly id: string;
  readonly name: string;
  readonly tenant_id: string;
  readonly status: string;
  readonly created: string;
  readonly metadata?: Readonly<Record<string, string>>;
  readonly 'OS-EXT-SRV-ATTR:host'?: string | null;
  readonly 'OS-EXT-STS:task_state'?: string | null;
  readonly 'OS-EXT-STS:power_state'?: number;
  readonly 'os-extended-volumes:volumes_attached'?: readonly unknown[];
  /** Empty when it boots from a volume. */
  readonly image?: '' | { readonly id: string };
  readonly flavor: {
    readonly original_name?: string;
    readonly vcpus?: number;
    readonly ram?: number;
    readonly ephemeral?: number;
    readonly extra_specs?: Readonly<Record<string, string>>;
  };
  readonly addresses: Readonly<Record<string, readonly { readonly addr: string }[]>>;
}

export async function listInstances(session: Session, signal?: AbortSignal): Promise<readonly CloudInstance[]> {
  return (await listServers(session, signal)).map(instanceOf);
}

export async function listInstancesOn(session: Session, host: string): Promise<readonly CloudInstance[]> {
  const servers = await listServers(session, undefined, `&host=${encodeURIComponent(host)}`);
  // Nova drops a filter that its policy does not allow.
  return servers.map(instanceOf).filter((each) => each.host === host);
}

/** Includes deleted ones, with the status DELETED. A change of an address alone does not count. */
export async function listChangedInstances(
  session: Session,
  since: number,
  signal?: AbortSignal,
): Promise<readonly CloudInstance[]> {
  return (await listServers(session, signal, `&changes-since=${new Date(since).toISOString()}`)).map(instanceOf);
}

export interface FlavoredInstance extends CloudInstance {
  /** Of its flavor, as they were when the instance was created. */
  readonly extraSpecs: Readonly<Record<string, string>>;
}

export async function listFlavoredInstances(session: Session): Promise<readonly FlavoredInstance[]> {
  return (await listServers(session)).map((each) => ({
    ...instanceOf(each),
    extraSpecs: each.flavor.extra_specs ?? {},
  }));
}

async function listServers(session: Session, signal?: AbortSignal, filter = ''): Promise<readonly Server[]> {
  const path = `/servers/detail?all_tenants=true${filter}`;
  return listAll<Server>(session, 'compute', { path, key: 'servers', version: VERSION, signal });
}

export async function readInstance(session: Session, id: string, signal?: AbortSignal): Promise<CloudInstance> {
  const call = { path: `/servers/${encodeURIComponent(id)}`, version: VERSION, signal };
  return instanceOf((await session.request<{ readonly server: Server }>('compute', call)).server);
}

/** For a few. Without those that were deleted. */
export async function readInstances(session: Session, ids: readonly string[]): Promise<readonly CloudInstance[]> {
  const read = async (id: string): Promise<readonly CloudInstance[]> => {
    try {
      return [await readInstance(session, id)];
    } catch (error) {
      if (isStatus(error, 404)) return [];
      throw error;
    }
  };
  return (await Promise.all([...new Set(ids)].map(read))).flat();
}

function instanceOf(server: Server): CloudInstance {
  return {
    id: server.id,
    name: server.name,
    project: server.tenant_id,
    host: server['OS-EXT-SRV-ATTR:host'] ?? undefined,
    status: server.status,
    task: server['OS-EXT-STS:task_state'] ?? undefined,
    flavor: server.flavor.original_name ?? '',
    processors: server.flavor.vcpus ?? 0,
    memoryMiB: server.flavor.ram ?? 0,
    addresses: Object.values(server.addresses).flatMap((all) => all.map(({ addr }) => addr)),
    created: server.created,
    metadata: server.metadata ?? {},
    running: LIVE_POWER_STATES.has(server['OS-EXT-STS:power_state']),
    hasNovaDisk: server.image !== '' || (server.flavor.ephemeral ?? 0) > 0,
    hasVolume: (server['os-extended-volumes:volumes_attached'] ?? []).length > 0,
    pin: pinOf(server.metadata ?? {}, server.flavor.extra_specs),
  };
}

/** Names by id. */
export async function projectNames(session: Session, signal?: AbortSignal): Promise<ReadonlyMap<string, string>> {
  const call = { path: '/projects', key: 'projects', signal };
  const found = await listAll<{ readonly id: string; readonly name: string }>(session, 'identity', call);
  return new Map(found.map(({ id, name }) => [id, name]));
}

const BODIES: Readonly<Record<Exclude<InstanceAct, 'snapshot' | 'move'>, unknown>> = {
  start: { 'os-start': null },
  stop: { 'os-stop': null },
  restart: { reboot: { type: 'SOFT' } },
};

/** Resolves when Nova has taken it on; how far it is shows in `task`. */
export async function actOnInstance(session: Session, id: string, act: InstanceAct): Promise<void> {
  if (act === 'move') return liveMigrate(session, id, null);
  return postAction(session, id, act === 'snapshot' ? await snapshotOf(session, id) : BODIES[act]);
}

/** `host`: null lets the scheduler choose. It checks a named host too. */
export async function liveMigrate(session: Session, id: string, host: string | null): Promise<void> {
  return postAction(session, id, { 'os-migrateLive': { host, block_migration: 'auto' } });
}

async function postAction(session: Session, id: string, body: unknown): Promise<void> {
  const path = `/servers/${encodeURIComponent(id)}/action`;
  await session.request('compute', { method: 'POST', path, version: VERSION, body });
}

/** Nova writes an image of the administrator, and shares it with the project of the instance. */
async function snapshotOf(session: Session, id: string): Promise<unknown> {
  const { name } = await readInstance(session, id);
  // Glance takes 255 characters.
  return { createImage: { name: `snapshot of ${name.slice(0, 200).trim()}` } };
}

/** A page of noVNC with its screen and keyboard. Whoever has the address gets in, for 10 minutes unless Nova is told otherwise. */
export async function screenOf(session: Session, id: string): Promise<string> {
  const answer = await session.request<{ readonly remote_console: { readonly url: string } }>('compute', {
    method: 'POST',
    path: `/servers/${encodeURIComponent(id)}/remote-consoles`,
    version: VERSION,
    body: { remote_console: { protocol: 'vnc', type: 'novnc' } },
  });
  return answer.remote_console.url;
}

/** Notes something on an instance, as its owner sees it too; without a value the note goes. */
export async function noteOnInstance(
  session: Session,
  id: string,
  { key, value }: { readonly key: string; readonly value?: string },
): Promise<void> {
  const path = `/servers/${encodeURIComponent(id)}/metadata`;
  const call = { version: VERSION };
  if (value === undefined) await removeSetting(session, { kind: 'instance metadata', id, name: key });
  else await session.request('compute', { ...call, method: 'POST', path, body: { metadata: { [key]: value } } });
}
