// qemu-img on images that disk-header.ts has accepted. The format is always stated, and the source is only read.
// Manual: https://www.qemu.org/docs/master/tools/qemu-img.html
import { HastackError } from '../../model/error.ts';
import { badSource } from '../../model/source-vm.ts';
import type { DiskImage } from '../../sources/disk-header.ts';
import { BLOCK } from '../../sources/tar.ts';
import { runTool } from '../../sources/tool.ts';

export interface Copy {
  readonly path: string;
  readonly format: 'raw' | 'qcow2';
  readonly progress: (share: number) => void;
  readonly signal?: AbortSignal | undefined;
}

const PACKAGE = { from: 'qemu-utils' };
/** Exit statuses of `check`: intact, leaked clusters. */
const SOUND: ReadonlySet<number | null> = new Set([0, 3]);

/** Fails for an image that a running QEMU has locked. */
export async function virtualSize(image: DiskImage, signal?: AbortSignal): Promise<number> {
  const argv = ['qemu-img', 'info', '--output=json', '-f', image.format, addressOf(image)];
  const { status, stdout, stderr } = await runTool(argv, { ...PACKAGE, signal });
  const at = { file: image.file.name };
  if (status !== 0) throw badSource(at, stderr, 'shut the VM down if it runs; otherwise copy the disk again');
  const info = JSON.parse(stdout) as { readonly 'virtual-size': number; readonly 'backing-filename'?: string };
  if (info['backing-filename'] !== undefined)
    throw badSource(at, 'this image refers to a backing file', 'write the disk into one file on the source');
  if (info['virtual-size'] === 0) throw badSource(at, 'this disk is empty', 'copy it again');
  return info['virtual-size'];
}

/** QEMU would read the missing end of a truncated qcow2 or sparse VMDK file as zeros. */
export async function checkImage(image: DiskImage, signal?: AbortSignal): Promise<void> {
  if (image.format !== 'qcow2' && image.format !== 'vmdk') return;
  const { status, stderr } = await runTool(['qemu-img', 'check', '-f', image.format, addressOf(image)], {
    ...PACKAGE,
    signal,
  });
  if (SOUND.has(status)) return;
  const hint = 'copy it again; if a qcow2 original is damaged too, repair a copy with `qemu-img check -r all`';
  throw badSource({ file: image.file.name }, `this image is damaged: ${stderr.split('\n')[0]}`, hint);
}

export async function copyImage(image: DiskImage, { path, format, progress, signal }: Copy): Promise<void> {
  const onLine = (line: string): void => {
    const percent = /\(([\d.]+)\/100%\)/.exec(line)?.[1];
    if (percent !== undefined) progress(Number(percent) / 100);
  };
  await write(['convert', '-p', '-f', image.format, '-O', format, addressOf(image), path], { onLine, signal });
}

/** A qcow2 file that reads like the image and takes all writes. */
export async function createOverlay(image: DiskImage, path: string, signal?: AbortSignal): Promise<void> {
  await write(['create', '-f', 'qcow2', '-F', image.format, '-b', addressOf(image), path], { signal });
}

async function write(words: readonly string[], options: Omit<Parameters<typeof runTool>[1], 'from'>): Promise<void> {
  const { status, stderr } = await runTool(['qemu-img', ...words], { ...PACKAGE, ...options });
  if (status === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    message: stderr === '' ? 'qemu-img was killed' : stderr,
    hint: 'fix the cause and run the same command again; --work-dir names a directory with more space',
  });
}

function addressOf({ file: { path, offset, size }, format }: DiskImage): string {
  if (offset === undefined) return path;
  const member = { driver: 'raw', offset, size: Math.ceil(size / BLOCK) * BLOCK };
  return `json:${JSON.stringify({ driver: format, file: { ...member, file: { driver: 'file', filename: path } } })}`;
}
