// Brings one disk into the cloud: local copy → private image of the project → volume. A step that an earlier run
// finished is not repeated; an image or volume that it left broken is removed and made again.
import { notYet, ready } from '../../lib/poll.ts';
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../openstack/session.ts';
import type { ConversionGuard } from '../cloud/maker.ts';
import { localDisk, removeCopies } from './local-disks.ts';
import type { LocalDisk, LocalWork } from './local-disks.ts';
import { TRANSFER_MS, marksFor, objectsOf, refuseAttached, remove, waitFor } from './objects.ts';
import type { ImportScope } from './objects.ts';
import type { Machine } from './plan.ts';
import type { OpenDisk } from './source.ts';

export interface Transfer extends LocalWork, ImportScope {
  /** Logs in to the project. Services go on using the token, so Cinder gets a fresh one. */
  readonly owner: () => Promise<Session>;
  readonly machine: Machine;
  /** Checks the space on the control hosts; for qcow2 images, which pass through their disks. */
  readonly guard?: ConversionGuard | undefined;
  /** The image is the instance's, or its volume is a clone of it. */
  readonly keepsImages: boolean;
}

/** Resolves with the id of the volume or, without Cinder, of the image. */
export async function transferDisk(work: Transfer, disk: OpenDisk): Promise<string> {
  if (work.plan.storage === 'image') return imageOf(work, disk);
  const found = await objectsOf(work, 'volume', disk.key);
  const begun = found.find(({ status }) => !/^(error|deleting)/.test(status));
  if (begun === undefined) await remove(work, 'volume', found);
  else work.tell(`${disk.key}: has volume ${begun.id} from the earlier run`);
  const id = begun?.id ?? (await createVolume(work, disk));
  await waitFor(work, { kind: 'volume', id, deadlineMs: TRANSFER_MS }, (volume) => {
    if (volume === undefined || volume.status.startsWith('error')) throw notCreated(disk, id);
    refuseAttached('volume', [volume]);
    return volume.status === 'available' ? ready(id) : notYet(volume.status);
  });
  if (!work.keepsImages) await remove(work, 'image', await objectsOf(work, 'image', disk.key));
  return id;
}

async function createVolume(work: Transfer, disk: OpenDisk): Promise<string> {
  const { plan, signal } = work;
  const imageRef = await imageOf(work, disk);
  const image = await work.admin.request<{ readonly size: number }>('image', { path: `/images/${imageRef}`, signal });
  const volume = {
    name: nameOf(work, disk),
    description: marksFor(work, disk.key).description,
    // The qcow2 image of a full disk is larger than the disk, and Cinder refuses a volume smaller than its image.
    size: Math.ceil(Math.max(disk.bytes, image.size) / 2 ** 30),
    imageRef,
    ...(plan.volumeType && { volume_type: plan.volumeType.id }),
  };
  work.tell(`${disk.key}: creating a volume of ${volume.size} GiB`);
  const call = { method: 'POST', path: '/volumes', body: { volume }, signal } as const;
  return (await (await work.owner()).request<{ readonly volume: { readonly id: string } }>('volume', call)).volume.id;
}

async function imageOf(work: Transfer, disk: OpenDisk): Promise<string> {
  const found = await objectsOf(work, 'image', disk.key);
  const active = found.find(({ status }) => status === 'active');
  if (active !== undefined) return active.id;
  await remove(work, 'image', found);
  const local = await localDisk(work, disk);
  const send = async (): Promise<string> => upload(work, disk, local);
  const guard = local.format === 'qcow2' ? work.guard : undefined;
  const image = { name: nameOf(work, disk), file: local.path, at: { file: disk.image.file.name } };
  const id = await (guard?.(image, send) ?? send());
  removeCopies(work, disk);
  return id;
}

async function upload(work: Transfer, disk: OpenDisk, { path: bodyFile, format }: LocalDisk): Promise<string> {
  const { signal } = work;
  const body = {
    // Cinder passes them on to Nova with the boot volume.
    ...(disk === work.source.disks[0] && work.machine.properties),
    name: nameOf(work, disk),
    disk_format: format,
    container_format: 'bare',
    visibility: 'private',
    tags: marksFor(work, disk.key).tags,
  };
  const owner = await work.owner();
  const { id } = await owner.request<{ readonly id: string }>('image', {
    method: 'POST',
    path: '/images',
    body,
    signal,
  });
  const progress = work.begin(`${disk.key}: uploading`);
  await owner.request('image', {
    method: 'PUT',
    path: `/images/${id}/file`,
    bodyFile,
    progress,
    deadlineMs: TRANSFER_MS,
    signal,
  });
  return id;
}

function nameOf({ plan }: Transfer, { key }: OpenDisk): string {
  return `${plan.name}-${key}`;
}

function notCreated({ key }: OpenDisk, id: string): HastackError {
  return new HastackError({
    code: 'apply-failed',
    message: `Cinder could not create the volume ${id} for ${key}`,
    hint: 'find the cause with `hastack doctor`, then run the same command again: the upload is kept',
  });
}
