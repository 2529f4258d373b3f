// How the guests and volumes of today differ from a backup's records. Pure.
import type { Guest, Inventory, Listing, StoredVolume } from './inventory.ts';
import type { InstanceRecord, Records, VolumeRecord } from './records.ts';

export interface Difference {
  readonly subject: 'instance' | 'volume' | 'host';
  readonly id: string;
  /** The owner's text. */
  readonly name: string;
  readonly change:
    | 'moved'
    | 'resized'
    | 'started'
    | 'stopped'
    | 'attachments'
    | 'snapshot'
    | 'created'
    | 'deleted'
    | 'unknown';
  readonly detail: string;
  /** No flag overrides it: a second guest could open the disk of a running one, or a volume could be truncated. */
  readonly unsafe?: true;
}

type Change = Pick<Difference, 'change' | 'detail' | 'unsafe'>;

/** Values of Nova's `vm_state`. The others, such as `error` and `resized`, allow both. */
const RUNNING = new Set(['active', 'paused', 'rescued']);
const NOT_RUNNING = new Set(['stopped', 'suspended', 'shelved', 'soft-delete']);
/** Statuses in which a volume may never have existed on the storage. */
const NOT_STORED = new Set(['creating', 'error', 'error_deleting']);

export function differencesOf(records: Records, { guests, volumes, storeShrinks }: Inventory): readonly Difference[] {
  const unread = (what: string, listing: Listing<unknown>): readonly Difference[] =>
    listing.unread.map(({ host, reason }) => ({
      subject: 'host',
      id: host,
      name: host,
      change: 'unknown',
      detail: `its ${what} cannot be listed: ${reason}`,
    }));
  return [
    ...unread('guests', guests),
    ...unread('volumes', volumes).map((each) => ({ ...each, ...unsafeIf(storeShrinks) })),
    ...instanceDifferences(records, guests),
    ...volumeDifferences(records.volumes, volumes),
  ];
}

/** Whether a restore can harm anything. It cannot on a rebuilt cluster, which has no guest and no volume. */
export function anythingAtRisk({ guests, volumes }: Inventory): boolean {
  return [guests.found, guests.unread, volumes.found, volumes.unread].some(({ length }) => length > 0);
}

export function describeDifference({ subject, id, name, detail, unsafe }: Difference): string {
  // Quoted: a name may hold control characters.
  const named = name === '' || name === id ? id : `${JSON.stringify(name).replaceAll(/\p{C}/gu, '?')} (${id})`;
  const required = subject === 'host' ? 'must be fixed first' : 'running: must be shut down first';
  return `${subject} ${named}: ${detail}${unsafe ? ` (${required})` : ''}`;
}

function instanceDifferences({ instances, volumes }: Records, guests: Listing<Guest>): readonly Difference[] {
  const known = new Set(instances.map(({ id }) => id));
  const knownVolumes = new Set(volumes.map(({ id }) => id));
  const unread = guests.unread.map(({ host }) => host);
  const changed = instances.flatMap((record) => {
    const guest = guestOf(record, guests.found);
    const changes = guest === undefined ? absenceOf(record, unread) : changesOf(record, guest, knownVolumes);
    return changes.map((change) => ({ id: record.id, name: record.name ?? '', ...change }));
  });
  const created = guests.found
    .filter(({ id }) => !known.has(id))
    .map((guest) => ({
      id: guest.id,
      name: guest.name,
      change: 'created' as const,
      detail: `created since the backup, on ${guest.host}`,
      ...unsafeIf(guest.running && guest.volumes.some((id) => knownVolumes.has(id))),
    }));
  return [...changed, ...created].map((each) => ({ subject: 'instance', ...each }));
}

function absenceOf({ host, state }: InstanceRecord, unread: readonly string[]): readonly Change[] {
  if (host === null || state === 'error' || unread.includes(host)) return [];
  if (unread.length > 0) return [{ change: 'unknown', detail: `not found; it may be on ${unread.join(' or ')}` }];
  return [{ change: 'deleted', detail: 'deleted or shelved since the backup' }];
}

function changesOf(record: InstanceRecord, guest: Guest, knownVolumes: ReadonlySet<string>): readonly Change[] {
  const changes: Change[] = [];
  if (guest.host !== record.host)
    changes.push({
      change: 'moved',
      detail: `moved from ${record.host ?? 'no host'} to ${guest.host}`,
      ...unsafeIf(guest.running),
    });
  if (sizeOf(guest) !== sizeOf(record))
    changes.push({ change: 'resized', detail: `resized from ${sizeOf(record)} to ${sizeOf(guest)}` });
  if (guest.running && NOT_RUNNING.has(record.state))
    changes.push({ change: 'started', detail: 'started since the backup' });
  if (!guest.running && RUNNING.has(record.state))
    changes.push({ change: 'stopped', detail: 'stopped since the backup' });
  const attached = (noun: string, id: string): Change => ({
    change: 'attachments',
    detail: `${noun} ${id} was attached`,
    ...unsafeIf(guest.running && knownVolumes.has(id)),
  });
  const detached = (noun: string, id: string): Change => ({
    change: 'attachments',
    detail: `${noun} ${id} was detached`,
  });
  return [
    ...changes,
    ...without(guest.volumes, record.volumes).map((id) => attached('volume', id)),
    // A rescue leaves the volumes out.
    ...without(record.state === 'rescued' ? [] : record.volumes, guest.volumes).map((id) => detached('volume', id)),
    ...staleFiles(record, guest).map(({ volume }): Change => ({
      change: 'snapshot',
      detail: `the snapshots of volume ${volume} have changed`,
    })),
    ...without(guest.macs, record.macs).map((mac) => attached('port', mac)),
    ...without(record.macs, guest.macs).map((mac) => detached('port', mac)),
  ];
}

/** A stopped guest on another host may be the definition that an evacuation left behind, so it comes last. */
export function guestOf(record: InstanceRecord, guests: readonly Guest[]): Guest | undefined {
  const own = guests.filter(({ id }) => id === record.id);
  const elsewhere = own.filter(({ host }) => host !== record.host);
  return elsewhere.find(({ running }) => running) ?? own.find(({ host }) => host === record.host) ?? elsewhere[0];
}

/** Files of attached NFS volumes, where the record names another one. */
export function staleFiles(record: InstanceRecord, guest: Guest): Guest['files'] {
  return guest.files.filter(({ volume, name }) => record.volumes.includes(volume) && !record.files.includes(name));
}

function unsafeIf(unsafe: boolean): Pick<Difference, 'unsafe'> {
  return unsafe ? { unsafe } : {};
}

function sizeOf({ vcpus, memoryMiB, diskGiB }: Guest | InstanceRecord): string {
  return `${vcpus} vCPU/${memoryMiB} MiB/${diskGiB} GiB`;
}

function without(all: readonly string[], others: readonly string[]): readonly string[] {
  return all.filter((each) => !others.includes(each));
}

function volumeDifferences(records: readonly VolumeRecord[], stored: Listing<StoredVolume>): readonly Difference[] {
  const sizes = new Map(stored.found.map(({ id, sizeGiB }) => [id, sizeGiB]));
  const known = new Set(records.map(({ storageId }) => storageId));
  const changed = records.flatMap(({ id, storageId, name, status, sizeGiB }): Difference[] => {
    const about = { subject: 'volume', id, name: name ?? '' } as const;
    const size = sizes.get(storageId);
    if (size === sizeGiB) return [];
    if (size !== undefined) return [{ ...about, change: 'resized', detail: `resized from ${sizeGiB} to ${size} GiB` }];
    if (NOT_STORED.has(status) || stored.unread.length > 0) return [];
    return [{ ...about, change: 'deleted', detail: 'deleted or migrated since the backup' }];
  });
  const created = stored.found
    .filter(({ id }) => !known.has(id))
    .map(({ id, sizeGiB }): Difference => {
      return { subject: 'volume', id, name: '', change: 'created', detail: `created since the backup, ${sizeGiB} GiB` };
    });
  return [...changed, ...created];
}
