// How the guests and volumes of today differ from a backup's records. Pure.
import { typeOfTier } from '../../model/storage-tiers.ts';
import type { Comparison, Match } from './comparison.ts';
import { duplicateVolumes } from './inventory.ts';
import type { Guest, Inventory, Listing, Size } from './inventory.ts';
import { unconfirmedLuns } from './luns.ts';
import type { InstanceRecord } from './records.ts';
import { retypedVolumes } from './retypes.ts';

export interface Difference {
  readonly subject: 'instance' | 'volume' | 'floating IP' | 'host';
  readonly id: string;
  /** The owner's text. */
  readonly name: string;
  readonly change:
    | 'moved'
    | 'resized'
    | 'started'
    | 'stopped'
    | 'busy'
    | 'attachments'
    | 'snapshot'
    | 'created'
    | 'deleted'
    | 'duplicate'
    | 'key'
    | 'unknown';
  readonly detail: string;
  /** The records cannot be corrected, so the restore needs `--accept-differences`. */
  readonly uncorrected?: true;
  /** No flag overrides it: a second guest could open the disk of a running one, or a volume could be truncated. */
  readonly unsafe?: true;
}

type Change = Omit<Difference, 'subject' | 'id' | 'name'>;

/** Statuses in which a volume may never have existed on the storage. */
const NOT_STORED = new Set(['creating', 'error', 'error_deleting']);
/** Those that list_volumes.py reads. */
const BACKENDS = new Set(['rbd', 'nfs', 'lvm']);

export function differencesOf(comparison: Comparison): readonly Difference[] {
  const { guests, volumes, matches, missing, backends } = comparison;
  const unread = (what: string, listing: Listing<unknown>, unsafe: boolean): readonly Difference[] =>
    listing.unread.map(({ host, reason }) => ({
      subject: 'host',
      id: host,
      name: host,
      change: 'unknown',
      detail: `its ${what} cannot be listed: ${reason}`,
      ...uncorrected(unsafe),
    }));
  const elsewhere = guests.unread.map(({ host }) => host).join(' or ');
  const absence: Change =
    elsewhere === ''
      ? { change: 'deleted', detail: 'deleted or shelved since the backup' }
      : { change: 'unknown', detail: `not found; it may be on ${elsewhere}`, uncorrected: true };
  const instance = (id: string, name: string | null, change: Change): Difference => {
    return { subject: 'instance', id, name: name ?? '', ...change };
  };
  return [
    ...unread('guests', guests, false),
    // Cinder's Ceph and NFS drivers shrink a volume when they are asked for less than it has; LVM's does not.
    ...unread('volumes', volumes, backends.volumes !== 'lvm'),
    ...matches.flatMap((match) => changesOf(match).map((each) => instance(match.guest.id, match.guest.name, each))),
    ...missing.map(({ id, name }) => instance(id, name, absence)),
    ...lunDifferences(comparison),
    ...volumeDifferences(comparison),
    ...comparison.floatingIps.map(({ id, address, port, hasPort }): Difference => {
      const detail = `attached to port ${port}${hasPort ? '' : ', which has no record: it is kept, detached'}`;
      return { subject: 'floating IP', id, name: address, change: 'attachments', detail };
    }),
  ];
}

function lunDifferences(comparison: Comparison): readonly Difference[] {
  return unconfirmedLuns(comparison).map(({ instance: id, volume }) => ({
    subject: 'instance',
    id,
    name: comparison.records.instances.find((each) => each.id === id)?.name ?? '',
    change: 'attachments',
    detail: `the recorded LUN of volume ${volume} may be another volume's: the instance is locked, to be shelved and unshelved`,
    ...uncorrected(comparison.matches.some(({ guest }) => guest.id === id && guest.running)),
  }));
}

/** Whether a restore can harm anything. It cannot on a rebuilt cluster, which has no guest and no volume. */
export function anythingAtRisk({ guests, volumes }: Inventory): boolean {
  return [guests.found, guests.unread, volumes.found, volumes.unread].some(({ length }) => length > 0);
}

export function describeDifference({ subject, id, name, detail, ...flags }: Difference): string {
  // Quoted: a name may hold control characters.
  const named = name === '' || name === id ? id : `${JSON.stringify(name).replaceAll(/\p{C}/gu, '?')} (${id})`;
  const required = subject === 'host' ? 'must be fixed first' : 'running: must be shut down first';
  const mark = flags.unsafe ? required : 'cannot be corrected';
  return `${subject} ${named}: ${detail}${flags.uncorrected ? ` (${mark})` : ''}`;
}

export function changesOf(match: Match): readonly Change[] {
  const { guest, record, runsOn, rivals, volumes, ports } = match;
  const problems: Change[] = ports
    .filter(({ status }) => status === 'lost')
    .map(({ id }) => ({ change: 'attachments', detail: `port ${id} loses its network`, uncorrected: true }));
  if (runsOn.length > 1)
    problems.push({ change: 'duplicate', detail: `runs on ${runsOn.join(' and ')}`, ...uncorrected(true) });
  if (rivals.length > 0)
    problems.push({ change: 'duplicate', detail: `has a volume of ${rivals.join(' and ')}`, ...uncorrected(true) });
  if (match.isResizing) problems.push({ change: 'busy', detail: 'a resize waits for confirmation', uncorrected: true });
  const attached = volumes
    .filter(({ isRecorded, connection }) => !isRecorded && (record !== undefined || connection === undefined))
    .map(({ volume, connection }): Change => {
      const flags = connection === undefined ? uncorrected(guest.running) : {};
      return { change: 'attachments', detail: `volume ${volume} was attached`, ...flags };
    });
  const own: readonly Change[] =
    record === undefined
      ? [{ change: 'created', detail: `created since the backup, on ${guest.host}` }]
      : [...stateChanges(match, record), ...deviceChanges(match)];
  return [...own, ...attached, ...problems];
}

export function isResized(guest: Size, record: Size): boolean {
  return (
    sizeOf(guest) !== sizeOf(record) || guest.ephemeralGiB !== record.ephemeralGiB || guest.swapMiB !== record.swapMiB
  );
}

/** The `vm_state` to record. A guest that has not run since its host booted keeps one in which nova-compute resumes it. */
export function stateOf(guest: Guest, record: Pick<InstanceRecord, 'state'> | undefined): string {
  const recorded = record?.state ?? 'stopped';
  if (guest.state === null) return ['active', 'error', 'soft-delete'].includes(recorded) ? recorded : 'stopped';
  return !guest.running && ['error', 'soft-delete'].includes(recorded) ? recorded : guest.state;
}

function stateChanges({ guest, isPlaceable }: Match, record: InstanceRecord): readonly Change[] {
  const changes: Change[] = [];
  if (guest.host !== record.host) {
    const detail = `moved from ${record.host ?? 'no host'} to ${guest.host}`;
    const newer = { detail: `${detail}, which is newer than the backup`, ...uncorrected(guest.running) };
    changes.push({ change: 'moved', detail, ...(isPlaceable ? {} : newer) });
  }
  if (isResized(guest, record))
    changes.push({ change: 'resized', detail: `resized from ${sizeOf(record)} to ${sizeOf(guest)}` });
  const state = stateOf(guest, record);
  if (state !== record.state)
    changes.push({ change: guest.running ? 'started' : 'stopped', detail: `was ${record.state}, is ${state}` });
  if (record.task !== null) changes.push({ change: 'busy', detail: `was ${record.task} during the backup` });
  return changes;
}

function deviceChanges({ guest, record, volumes, detachedVolumes, ports, detachedPorts }: Match): readonly Change[] {
  const attachment = (detail: string): Change => ({ change: 'attachments', detail });
  const portChanges = ports.flatMap(({ id, status, record: port }): readonly Change[] => {
    if (status === 'lost') return [];
    if (port?.device !== guest.id || record?.vifs?.some((vif) => vif.id === id) !== true)
      return [attachment(`port ${id} was attached`)];
    return status === 'new' ? [attachment(`port ${id} has other addresses`)] : [];
  });
  return [
    ...detachedVolumes.map((id) => attachment(`volume ${id} was detached`)),
    ...volumes
      .filter(({ isStale }) => isStale)
      .map(({ volume, ceph }): Change =>
        ceph === null
          ? { change: 'snapshot', detail: `the snapshots of volume ${volume} have changed` }
          : attachment(`volume ${volume} was retyped`),
      ),
    ...detachedPorts.map((id) => attachment(`port ${id} was detached`)),
    ...portChanges,
  ];
}

function uncorrected(unsafe: boolean): Pick<Difference, 'uncorrected' | 'unsafe'> {
  return unsafe ? { uncorrected: true, unsafe } : { uncorrected: true };
}

function sizeOf({ vcpus, memoryMiB, diskGiB }: Size): string {
  return `${vcpus} vCPU/${memoryMiB} MiB/${diskGiB} GiB`;
}

export function volumeDifferences(comparison: Comparison): readonly Difference[] {
  const { records, volumes: stored, matches } = comparison;
  const sizes = new Map(stored.found.map(({ id, sizeGiB }) => [id, sizeGiB]));
  const retyped = retypedVolumes(comparison);
  const known = new Set(records.volumes.map(({ id, storageId }) => retyped.get(id)?.id ?? storageId));
  const attached = new Set(
    matches.flatMap(({ volumes }) => volumes.flatMap((each) => (each.connection ? each.storageId : []))),
  );
  const duplicates = duplicateVolumes(comparison);
  const duplicate = (id: string): Change => {
    const backends = stored.found.flatMap((each) => (each.id === id ? (each.tier ?? 'rbd') : []));
    return { change: 'duplicate', detail: `is on ${backends.join(' and ')}`, uncorrected: true };
  };
  const otherKind = new Set(
    matches.flatMap(({ volumes }) => volumes.flatMap((each) => (each.isOtherKind ? each.volume : []))),
  );
  const changed = records.volumes.flatMap(({ id, storageId, name, backend, status, sizeGiB }): Difference[] => {
    const about = { subject: 'volume', id, name: name ?? '' } as const;
    if (otherKind.has(id))
      return [
        { ...about, change: 'moved', detail: `moved from ${backend} to another kind of storage`, uncorrected: true },
      ];
    const now = retyped.get(id);
    if (duplicates.has(now?.id ?? storageId)) return [{ ...about, ...duplicate(now?.id ?? storageId) }];
    if (now !== undefined)
      return [{ ...about, change: 'moved', detail: `moved from ${backend} to ${now.tier ?? 'rbd'}` }];
    const size = sizes.get(storageId);
    if (size === sizeGiB) return [];
    if (size !== undefined) return [{ ...about, change: 'resized', detail: `resized from ${sizeGiB} to ${size} GiB` }];
    if (backend !== null && !BACKENDS.has(backend) && typeOfTier(backend) === undefined)
      return [{ ...about, change: 'unknown', detail: `the backend ${backend} cannot be listed`, uncorrected: true }];
    if (NOT_STORED.has(status) || stored.unread.length > 0) return [];
    return [{ ...about, change: 'deleted', detail: 'deleted or migrated since the backup' }];
  });
  // An attached one is recorded with its guest.
  const created = stored.found
    .filter(({ id }) => !known.has(id) && !attached.has(id) && !duplicates.has(id))
    .map(({ id, sizeGiB }): Difference => {
      return { subject: 'volume', id, name: '', change: 'created', detail: `created since the backup, ${sizeGiB} GiB` };
    });
  const unknown = [...duplicates].filter((id) => !known.has(id));
  return [
    ...changed,
    ...created,
    ...unknown.map((id): Difference => ({ subject: 'volume', id, name: '', ...duplicate(id) })),
  ];
}
