// The copies of a VM's disks on this machine, ready for upload. Each is made once: a later run finds it complete, or not at all.
import { join } from 'node:path';
import type { Clock } from '../../model/clock.ts';
import { badSource } from '../../model/source-vm.ts';
import { digestOf } from '../../sources/file-range.ts';
import { filledOnce } from '../../store/imports.ts';
import type { ImportRecord } from '../../store/imports.ts';
import type { ImportPlan } from './plan.ts';
import { checkImage, copyImage } from './qemu-img.ts';
import type { Copy } from './qemu-img.ts';
import type { OpenDisk, Source } from './source.ts';
import { convertGuest } from './virt-v2v.ts';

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

/** Resolves with the directory of virt-v2v's output. */
export async function convertedGuest(work: LocalWork): Promise<string> {
  const { source, plan, format, clock, tell, signal } = work;
  return filledOnce(work.record, 'guest', async (path) => {
    // oxlint-disable-next-line no-await-in-loop
    for (const disk of source.disks) await verify(work, disk);
    tell('converting the guest');
    await convertGuest(source.disks, { path, format, firmware: plan.firmware, clock, tell, signal });
    await work.requireUnchanged();
  });
}

export function copyName({ key }: OpenDisk): string {
  return `copy-${key}`;
}

export async function copiedDisk(work: LocalWork, disk: OpenDisk): Promise<string> {
  const { format, signal } = work;
  const directory = await filledOnce(work.record, copyName(disk), async (draft) => {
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
