// The guests and volumes that exist now, read from the hypervisors and the storage. Needs no database and no API,
// since a restore is for the day when they are broken. A host that cannot be read is a part of the result.
import listVolumes from '#programs/cinder/list_volumes.py';
import listGuests from '#programs/nova-compute/list_guests.py';
import type { ClusterContext } from '../../model/component.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { sh } from '../../remote/shell.ts';
import type { BackupTools } from '../backup/tools.ts';

export interface Guest {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly running: boolean;
  readonly vcpus: number;
  readonly memoryMiB: number;
  readonly diskGiB: number;
  readonly volumes: readonly string[];
  /** Of its volumes on NFS. */
  readonly files: readonly { readonly volume: string; readonly name: string; readonly format: string }[];
  readonly macs: readonly string[];
}

export interface StoredVolume {
  /** In its name on the storage. After a volume migration it is not Cinder's id. */
  readonly id: string;
  readonly sizeGiB: number;
}

export interface Listing<T> {
  readonly found: readonly T[];
  readonly unread: readonly { readonly host: string; readonly reason: string }[];
}

export interface Inventory {
  readonly guests: Listing<Guest>;
  readonly volumes: Listing<StoredVolume>;
  /** Cinder's Ceph and NFS drivers shrink a volume when they are asked for less than it has; LVM's does not. */
  readonly storeShrinks: boolean;
}

const LIST_SECONDS = 600;

export async function readInventory(tools: BackupTools, ctx: ClusterContext): Promise<Inventory> {
  const hostsOf = (component: string): readonly string[] => ctx.members(component).map(({ name }) => name);
  const [guests, volumes] = await Promise.all([
    listOn<Guest>(tools, hostsOf('nova-compute'), listGuests),
    listOn<StoredVolume>(tools, hostsOf('cinder'), listVolumes),
  ]);
  // Every host sees all volumes of Ceph or NFS, so one answer is enough.
  const shared = volumeStore(ctx.cluster) !== 'lvm';
  const complete = shared && volumes.unread.length < hostsOf('cinder').length;
  const found = [...new Map(volumes.found.map((volume) => [volume.id, volume])).values()];
  return { guests, volumes: { found, unread: complete ? [] : volumes.unread }, storeShrinks: shared };
}

async function listOn<T>(tools: BackupTools, hosts: readonly string[], program: string): Promise<Listing<T>> {
  const listings = await Promise.all(
    hosts.map(async (host): Promise<Listing<T>> => {
      const script = { text: sh`python3 -c ${program}`, timeout: LIST_SECONDS };
      const result = await tools.sessions.get(host)?.run(script, tools.signal);
      if (result?.code === 0)
        return { found: (JSON.parse(result.stdout) as T[]).map((each) => ({ ...each, host })), unread: [] };
      const reason = result === undefined ? 'unreachable' : result.stderr.trim().split('\n').at(-1) || 'no answer';
      return { found: [], unread: [{ host, reason }] };
    }),
  );
  return { found: listings.flatMap(({ found }) => found), unread: listings.flatMap(({ unread }) => unread) };
}
