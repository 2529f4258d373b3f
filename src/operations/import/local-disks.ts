// The copies of a VM's disks on this machine, ready for upload. Each is made once: a later run finds it complete, or not at all.
import { join } from 'node:path';
import type { Clock } from '../../model/clock.ts';
import { badSource } from '../../model/source-vm.ts';
import { digestOf, namedFile, readAt } from '../../sources/file-range.ts';
import { filledOnce, removeFilled } from '../../store/imports.ts';
import type { ImportRecord } from '../../store/imports.ts';
import type { ImportPlan } from './plan.ts';
import { checkImage, copyImage } from './qemu-img.ts';
import type { Copy } from './qemu-img.ts';
import type { OpenDisk, Source } from './source.ts';
import { convertGuest, convertedDisk } from './virt-v2v.ts';

export interface LocalWork extends Pick<Copy, 'format' | 'signal'> {
  readonly source: Source;
  readonly clock: Clock;
  readonly plan: ImportPlan;
  readonly record: ImportRecord;
  readonly tell: (message: string) => void;
  /** Announces a step, and returns what to call with its progress. */
  readonly begin: (step: string) => Copy['progress'];
  /** Rejects if the source is not what it was when the import began. */
  readonly requireUnchanged: () => Promise<void>;
}

const LUKS2 = Buffer.from('LUKS\xBA\xBE\0\x02', 'latin1');

/** Resolves with the directory of virt-v2v's output. */
export async function convertedGuest(work: LocalWork): Promise<string> {
  const { source, format, clock, tell, signal } = work;
  return filledOnce(work.record, 'guest', async (path) => {
    // oxlint-disable-next-line no-await-in-loop
    for (const disk of source.disks) await verify(work, disk);
    tell('converting the guest');
    await convertGuest(source.disks, { path, format, clock, tell, signal });
    await work.requireUnchanged();
  });
}

export type LocalDisk = Pick<Copy, 'path' | 'format'>;

/** Glance inspects raw uploads, and knows only LUKS 1. So a disk that is LUKS 2 as a whole goes as qcow2. */
export async function localDisk(work: LocalWork, disk: OpenDisk): Promise<LocalDisk> {
  const { format, signal } = work;
  const path = work.plan.converted
    ? convertedDisk(await convertedGuest(work), work.source.disks.indexOf(disk))
    : await copiedDisk(work, disk);
  const file = await namedFile(path);
  if (!LUKS2.equals(await readAt(file, 0, LUKS2.length))) return { path, format };
  const directory = await filledOnce(work.record, `qcow2-${disk.key}`, async (draft) => {
    const progress = work.begin(`${disk.key}: converting to qcow2`);
    await copyImage({ file, format, extents: [] }, { path: join(draft, 'disk'), format: 'qcow2', progress, signal });
  });
  return { path: join(directory, 'disk'), format: 'qcow2' };
}

export function removeCopies({ record }: LocalWork, { key }: OpenDisk): void {
  for (const name of [`copy-${key}`, `qcow2-${key}`]) removeFilled(record, name);
}

async function copiedDisk(work: LocalWork, disk: OpenDisk): Promise<string> {
  const { format, signal } = work;
  const directory = await filledOnce(work.record, `copy-${disk.key}`, async (draft) => {
    await verify(work, disk);
    const progress = work.begin(`${disk.key}: copying`);
    await copyImage(disk.image, { path: join(draft, 'disk'), format, progress, signal });
    await work.requireUnchanged();
  });
  return join(directory, 'disk');
}

async function verify({ begin, signal }: LocalWork, { key, image, digest }: OpenDisk): Promise<void> {
  await checkImage(image, signal);
  if (digest === undefined) return;
  const found = await digestOf(image.file, digest.algorithm, {
    progress: begin(`${key}: verifying its checksum`),
    signal,
  });
  if (found !== digest.hex)
    throw badSource(
      { file: image.file.name },
      'its checksum is not that in the manifest',
      'copy or export the VM again',
    );
}
