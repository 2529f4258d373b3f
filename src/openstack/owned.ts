// Where TypeScript code deletes or detaches objects of a cloud; the lint rule house/deletes keeps it so. Some host programs
// delete too, with checks of their own: see "Who deletes cloud objects" in ARCHITECTURE.md.
// Being in a list proves nothing, since services show an administrator other projects' objects. Each object is read
// again just before it is deleted, and its own fields must name the expected owner. If they do not, or are missing,
// the call rejects with NotOwned and nothing has changed.
import { isStatus } from './api-error.ts';
import { HOST_RECORDS, listHostRecords } from './host-records.ts';
import type { HostRecord } from './host-records.ts';
import { OWNED_KINDS } from './owned-kinds.ts';
import type { ApiObject, OwnedKind } from './owned-kinds.ts';
import { listAll } from './pages.ts';
import type { ApiCall, Service, Session } from './session.ts';

interface Claims {
  readonly project: string;
  readonly mark: { readonly tag: string; readonly description: string };
  /** The exact name. Accepted only for objects that no tenant can name. */
  readonly adminName: string;
}

/** At least one claim. All that are given must hold. */
export type Owner = Partial<Claims> & { [K in keyof Claims]: Pick<Claims, K> }[keyof Claims];

interface Checked {
  readonly owner: Owner;
  readonly signal?: AbortSignal | undefined;
}

export interface Target extends Checked {
  readonly kind: OwnedKind;
  readonly id: string;
  /** Heat addresses a stack by name and id. */
  readonly name?: string;
  /** Octavia addresses a member by its pool and id. */
  readonly pool?: string;
  /** Reads the object, where the deleting token may not see its owner or who else uses it. */
  readonly reader?: Session;
  readonly deadlineMs?: number;
}

export class NotOwned extends Error {
  constructor({ kind, id }: Pick<Target, 'kind' | 'id'>, reason: string) {
    super(`refusing to remove ${kind} ${id}: ${reason}`);
    this.name = 'NotOwned';
  }
}

/** Resolves when the service has accepted the deletion, or the object is already gone. */
export async function removeOwned(session: Session, target: Target): Promise<void> {
  try {
    const object = await assertOwned(session, target);
    if (target.kind === 'network') await assertNoForeignFloatingIps(target.reader ?? session, target, object);
    const { service, deleteQuery = '' } = OWNED_KINDS[target.kind];
    const call = callFor(target);
    await session.request(service, { ...call, path: `${call.path}${deleteQuery}`, method: 'DELETE' });
  } catch (error) {
    if (!isStatus(error, 404)) throw error;
  }
}

/** The check alone, before an update that destroys something. Resolves with the object. */
export async function assertOwned(session: Session, target: Target): Promise<ApiObject> {
  const object = await read(target.reader ?? session, target);
  const reason = whyNotOwned(target.kind, object, target.owner);
  if (reason !== undefined) throw new NotOwned(target, reason);
  return object;
}

/** Undefined: the object is the owner's. */
export function whyNotOwned(kind: OwnedKind, object: ApiObject, owner: Owner): string | undefined {
  const { projectOf, adminNamed } = OWNED_KINDS[kind];
  const { project, mark, adminName } = owner;
  if ((project ?? mark ?? adminName) === undefined) return 'no owner was given';
  if (project !== undefined) {
    const actual = projectOf?.(object);
    if (typeof actual !== 'string' || actual === '') return 'the service does not say which project owns it';
    if (actual !== project) return `it belongs to project ${actual}`;
  }
  if (mark !== undefined && !hasMark(kind, object, mark)) return "it does not have hastack's mark";
  if (adminName !== undefined && (object['name'] !== adminName || adminNamed?.(object) !== true))
    return 'its name does not prove that hastack created it';
  return undefined;
}

interface RouterPort extends Checked {
  readonly router: string;
  readonly port: string;
  /** Detaches only this subnet of a port that has several. */
  readonly subnet?: string | undefined;
}

/** `owner` is the router's. */
export async function detachRouterPort(session: Session, attached: RouterPort): Promise<void> {
  await assertDetachable(session, attached);
  const { router, port, subnet, signal } = attached;
  const body = subnet === undefined ? { port_id: port } : { subnet_id: subnet };
  const path = pathOf('routers', router, 'remove_router_interface');
  await session.request('network', { method: 'PUT', path, body, signal });
}

/** Neutron deletes a detached port, so it must be in the router's project, or be hastack's own. */
export async function assertDetachable(session: Session, { router, port, owner, signal }: RouterPort): Promise<void> {
  const { project_id: project } = await assertOwned(session, { kind: 'router', id: router, owner, signal });
  const target = { kind: 'port', id: port, signal } as const;
  const found = await read(session, target);
  const marked =
    found['project_id'] === session.projectId && String(found['description']).startsWith('Made by hastack for ');
  const reason = marked ? undefined : whyNotOwned('port', found, { project: String(project) });
  if (reason !== undefined) throw new NotOwned(target, reason);
}

/** `owner` is the instance's. */
export async function detachVolume(
  session: Session,
  { instance, volume, owner, signal }: Checked & { readonly instance: string; readonly volume: string },
): Promise<void> {
  await assertOwned(session, { kind: 'instance', id: instance, owner, signal });
  const path = pathOf('servers', instance, 'os-volume_attachments', volume);
  await session.request('compute', { method: 'DELETE', path, signal });
}

/** With the objects of its listing's first page. A Swift account is named after its project, and a session has only its own. */
export async function removeContainer(
  session: Session,
  { name, owner, signal }: Checked & { readonly name: string },
): Promise<void> {
  if (owner.project !== session.projectId)
    throw new Error(`refusing to remove container ${name}: it belongs to project ${session.projectId}`);
  const path = pathOf(name);
  const objects = await session.request<readonly { readonly name: string }[]>('object', { path, signal });
  for (const object of objects) {
    // oxlint-disable-next-line no-await-in-loop
    await session.request('object', { method: 'DELETE', path: pathOf(name, object.name), signal });
  }
  await session.request('object', { method: 'DELETE', path, signal });
}

/** Of a host that is removed. The record is read again first, and must be that host's. Nova refuses while it has instances. */
export async function removeHostRecord(session: Session, { kind, id, host }: HostRecord): Promise<void> {
  if (!(await listHostRecords(session, kind, host)).some((each) => each.id === id)) return;
  const { service, key: _key, path, ...version } = HOST_RECORDS[kind];
  try {
    await session.request(service, { method: 'DELETE', path: `${path}${pathOf(id)}`, ...version });
  } catch (error) {
    if (!isStatus(error, 404)) throw error;
  }
}

/** What has neither an owner field nor a place for a mark, and holds no data. */
type Setting =
  | {
      readonly kind: 'role';
      readonly project: string;
      readonly holder: 'user' | 'group';
      readonly id: string;
      readonly role: string;
    }
  | { readonly kind: 'membership'; readonly group: string; readonly user: string }
  | { readonly kind: 'key pair'; readonly user: string; readonly name: string }
  | { readonly kind: 'compute quota'; readonly project: string }
  | {
      readonly kind: 'flavor property' | 'volume type property' | 'instance metadata' | 'instance tag';
      readonly id: string;
      readonly name: string;
    };

/** The caller has a record of having set it, or has checked the object that it is set on. */
export async function removeSetting(session: Session, setting: Setting, signal?: AbortSignal): Promise<void> {
  const [service, path] = addressOf(setting);
  // From 2.10 on, Nova takes the user of a key pair; before, it would delete the caller's own. Tags came with 2.26.
  const version = service === 'compute' ? { version: setting.kind === 'instance tag' ? '2.26' : '2.10' } : {};
  await session.request(service, { method: 'DELETE', path, signal, ...version });
}

function addressOf(setting: Setting): readonly [Service, string] {
  switch (setting.kind) {
    case 'role':
      return ['identity', pathOf('projects', setting.project, `${setting.holder}s`, setting.id, 'roles', setting.role)];
    case 'membership':
      return ['identity', pathOf('groups', setting.group, 'users', setting.user)];
    case 'key pair':
      return ['compute', `${pathOf('os-keypairs', setting.name)}?user_id=${encodeURIComponent(setting.user)}`];
    case 'compute quota':
      return ['compute', pathOf('os-quota-sets', setting.project)];
    case 'flavor property':
      return ['compute', pathOf('flavors', setting.id, 'os-extra_specs', setting.name)];
    case 'volume type property':
      return ['volume', pathOf('types', setting.id, 'extra_specs', setting.name)];
    case 'instance metadata':
      return ['compute', pathOf('servers', setting.id, 'metadata', setting.name)];
    case 'instance tag':
      return ['compute', pathOf('servers', setting.id, 'tags', setting.name)];
  }
}

async function read(session: Session, target: Omit<Target, 'owner'>): Promise<ApiObject> {
  const { service, key } = OWNED_KINDS[target.kind];
  const answer = await session.request<ApiObject>(service, callFor(target));
  return key === undefined ? answer : ((answer[key] ?? {}) as ApiObject);
}

/** The request that reads one object. */
export function callFor({ kind, id, name = '', pool = '', signal, deadlineMs }: Omit<Target, 'owner'>): ApiCall {
  const { path, version } = OWNED_KINDS[kind];
  const parents: Partial<Record<OwnedKind, readonly string[]>> = { stack: [name], 'pool member': [pool, 'members'] };
  return {
    path: `${path}${pathOf(...(parents[kind] ?? []), id)}`,
    signal,
    ...(version === undefined ? {} : { version }),
    ...(deadlineMs === undefined ? {} : { deadlineMs }),
  };
}

/** An empty or dot segment would address the parent object. */
function pathOf(...segments: readonly string[]): string {
  if (segments.some((segment) => /^\.{0,2}$/.test(segment)))
    throw new Error(`/${segments.join('/')} does not address one object`);
  return segments.map((segment) => `/${encodeURIComponent(segment)}`).join('');
}

function hasMark(kind: OwnedKind, { tags, description }: ApiObject, mark: Claims['mark']): boolean {
  const { markIn } = OWNED_KINDS[kind];
  if (markIn === 'tags') return Array.isArray(tags) && tags.includes(mark.tag);
  // Attributes may follow the mark: `; name=lan`.
  return markIn === 'description' && `${String(description)}; `.startsWith(`${mark.description}; `);
}

/** With an external network, Neutron deletes the unassociated floating IPs of every project. */
async function assertNoForeignFloatingIps(session: Session, target: Target, network: ApiObject): Promise<void> {
  if (network['router:external'] !== true) return;
  const call = { path: `/floatingips?floating_network_id=${target.id}`, key: 'floatingips', signal: target.signal };
  const all = await listAll<{ readonly project_id: string }>(session, 'network', call);
  const foreign = all.find(({ project_id: project }) => project !== network['project_id']);
  if (foreign !== undefined) throw new NotOwned(target, `project ${foreign.project_id} has a floating IP on it`);
}
