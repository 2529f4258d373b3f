// The objects of one import in the cloud: found again by its mark, waited for, and removed through owned.ts.
// Manuals: https://docs.openstack.org/api-ref/ (compute, block-storage, image, network)
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Probed } from '../../lib/poll.ts';
import type { Clock } from '../../model/clock.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { OWNED_KINDS } from '../../openstack/owned-kinds.ts';
import { callFor, removeOwned } from '../../openstack/owned.ts';
import { descriptionWith, markOf, notesInDescription, notesInTags, tagsWith } from '../cloud/mark.ts';
import type { Mark, Marked } from '../cloud/mark.ts';
import { list, refused } from './lookup.ts';
import type { Named, Reader } from './lookup.ts';

export interface ImportScope extends Reader {
  readonly clock: Clock;
  readonly project: string;
  /** Of the import's record. */
  readonly id: string;
}

export interface Found extends Named, Marked {
  readonly status: string;
  /** Of a port. */
  readonly device_id?: string;
}

export interface Server extends Found {
  readonly tenant_id: string;
  readonly 'OS-SRV-USG:launched_at'?: string | null;
  readonly fault?: { readonly message: string };
  readonly addresses: Readonly<Record<string, readonly { readonly addr: string }[]>>;
}

type Kind = 'image' | 'volume' | 'port' | 'instance';

/** Cinder may have to download and write a terabyte. */
export const TRANSFER_MS = 24 * 3_600_000;
const REMOVAL_MS = 30 * 60_000;
const ATTACHED = ['reserved', 'attaching', 'in-use', 'detaching'];
/** Cinder refuses to delete such a volume. */
const BUSY = ['creating', 'downloading', 'deleting'];

export function importMark(id: string): Mark {
  return markOf(`import ${id}`);
}

/** The mark of the object for one disk or NIC. */
export function marksFor(
  { id }: ImportScope,
  key: string,
): { readonly tags: readonly string[]; readonly description: string } {
  return { tags: tagsWith(importMark(id), { name: key }), description: descriptionWith(importMark(id), { name: key }) };
}

/** With `key`, only those of that disk. */
export async function objectsOf(
  scope: ImportScope,
  kind: Exclude<Kind, 'instance'>,
  key?: string,
): Promise<readonly Found[]> {
  const { project, admin } = scope;
  const { service } = OWNED_KINDS[kind];
  if (!admin.has(service)) return [];
  const mark = importMark(scope.id);
  const path = {
    image: `/images?owner=${project}&tag=${encodeURIComponent(mark.tag)}`,
    volume: `/volumes/detail?all_tenants=true&project_id=${project}`,
    port: `/ports?project_id=${project}`,
  }[kind];
  return (await list<Found>(scope, service, [path, `${kind}s`])).filter((each) => {
    const notes = (kind === 'image' ? notesInTags : notesInDescription)(mark, each);
    return notes !== undefined && (key === undefined || notes.name === key);
  });
}

export async function serversOf(reader: Reader, project: string): Promise<readonly Server[]> {
  const path = `/servers/detail?all_tenants=true&project_id=${project}`;
  return (await list<Server>(reader, 'compute', [path, 'servers'])).filter((each) => each.tenant_id === project);
}

export async function serverOf(scope: ImportScope): Promise<Server | undefined> {
  const { tag } = importMark(scope.id);
  return (await serversOf(scope, scope.project)).find(({ tags }) => tags?.includes(tag));
}

/** Only such an instance may be removed: one that has run has data of its own. */
export function failedToBuild(server: Server): boolean {
  return server.status === 'ERROR' && server['OS-SRV-USG:launched_at'] === null;
}

/** `judge` is given undefined once the object is gone. */
export async function waitFor<T>(
  { admin, clock, signal }: ImportScope,
  { kind, id, deadlineMs }: { readonly kind: Kind; readonly id: string; readonly deadlineMs: number },
  judge: (object: Found | undefined) => Probed<T>,
): Promise<T> {
  const { service, key } = OWNED_KINDS[kind];
  return waitUntil({
    clock,
    deadlineMs,
    periodMs: (waited) => Math.min(5000, 100 + waited / 4),
    what: `${kind} ${id}`,
    ...(signal && { signal }),
    probe: async () => {
      const answer = await admin
        .request<Readonly<Record<string, Found>>>(service, callFor({ kind, id, signal }))
        .catch((error: unknown) => {
          if (!isStatus(error, 404)) throw error;
          return undefined;
        });
      return judge(key === undefined ? (answer as Found | undefined) : answer?.[key]);
    },
  });
}

export function refuseAttached(kind: Kind, objects: readonly Found[]): void {
  const used = objects.find(({ status, device_id: device }) => ATTACHED.includes(status) || Boolean(device));
  if (used !== undefined)
    throw refused(
      `the ${kind} ${used.id} of this import is attached to an instance`,
      'detach it, and run the command again',
    );
}

/** Resolves when they are gone. */
export async function remove(scope: ImportScope, kind: Kind, objects: readonly Found[]): Promise<void> {
  const { admin, project, signal } = scope;
  refuseAttached(kind, objects);
  const removeOne = async ({ id, status }: Found): Promise<void> => {
    const target = { kind, id, deadlineMs: REMOVAL_MS };
    if (BUSY.includes(status))
      await waitFor(scope, target, (now) => (now && BUSY.includes(now.status) ? notYet(now.status) : ready(undefined)));
    await removeOwned(admin, { kind, id, owner: { project, mark: importMark(scope.id) }, signal });
    await waitFor(scope, target, (now) => (now ? notYet(now.status) : ready(undefined)));
  };
  await Promise.all(objects.map(removeOne));
}
