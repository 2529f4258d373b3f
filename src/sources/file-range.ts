// A file, a block device or a member of an uncompressed archive, read where it is. Nothing here opens one for writing.
import { createHash } from 'node:crypto';
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { lstat, open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { badSource, isPlainFileName } from '../model/source-vm.ts';

export interface FileRange {
  /** Absolute. */
  readonly path: string;
  /** For messages. */
  readonly name: string;
  /** Only a member of an archive has one. */
  readonly offset?: number;
  /** Infinite for a block device. */
  readonly size: number;
  /** Undefined for a block device, which does not record writes. */
  readonly modified: number | undefined;
}

/** The files that belong to a VM: those of its directory or its archive. */
export interface Folder {
  readonly names: readonly string[];
  /** Undefined for a name that is missing or leads elsewhere. Rejects for a symbolic link. */
  file(name: string): Promise<FileRange | undefined>;
}

/** A path that the operator named. It may be a link, as LVM and ZFS volumes are. */
export async function namedFile(path: string): Promise<FileRange> {
  const found = await stat(path).catch((error: unknown) => unreadable(path, error));
  if (found.isBlockDevice()) return { path, name: path, size: Infinity, modified: undefined };
  if (found.isFile()) return { path, name: path, size: found.size, modified: found.mtimeMs };
  throw badSource({ file: path }, 'this is not a file', 'name an .ova, .ovf, .vmx or .conf file, or a disk image');
}

export async function directoryFolder(directory: string): Promise<Folder> {
  const names = await readdir(directory).catch((error: unknown) => unreadable(directory, error));
  return {
    names,
    file: async (name) => {
      if (!isPlainFileName(name) || !names.includes(name)) return undefined;
      const path = join(directory, name);
      if ((await lstat(path)).isFile()) return namedFile(path);
      throw badSource(
        { file: path },
        'this is a link or a device, which could lead to any file of this machine',
        'put the file itself there, or name the disk with --disk KEY=PATH',
      );
    },
  };
}

/** Zeros beyond the end. */
export async function readAt(range: FileRange, position: number, length: number): Promise<Buffer> {
  const buffer = Buffer.alloc(length);
  if (position >= range.size) return buffer;
  const file = await open(range.path).catch((error: unknown) => unreadable(range.path, error));
  try {
    await file.read(buffer, 0, Math.min(length, range.size - position), (range.offset ?? 0) + position);
    return buffer;
  } finally {
    await file.close();
  }
}

const LONGEST_TEXT = 8 * 2 ** 20;

/** UTF-16 with a byte order mark, or UTF-8; else what a VMX or XML file declares, or Latin-1. */
export async function readText(range: FileRange): Promise<string> {
  if (range.size > LONGEST_TEXT)
    throw badSource({ file: range.name }, 'this is too large for a configuration file', 'check the name of the file');
  const bytes = await readAt(range, 0, range.size);
  const marks: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' };
  const declared = /encoding *= *["']([\w-]+)/.exec(bytes.toString('latin1', 0, 200))?.[1];
  for (const encoding of [marks[bytes.toString('hex', 0, 2)] ?? 'utf8', declared]) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // It is not that one.
    }
  }
  return bytes.toString('latin1');
}

export async function digestOf(
  { path, offset = 0, size }: FileRange,
  algorithm: string,
  { progress, signal }: { readonly progress: (share: number) => void; readonly signal?: AbortSignal | undefined },
): Promise<string> {
  const hash = createHash(algorithm);
  if (size === 0) return hash.digest('hex');
  const stream = createReadStream(path, { start: offset, end: offset + size - 1, highWaterMark: 2 ** 20 });
  for await (const chunk of stream) {
    signal?.throwIfAborted();
    hash.update(chunk as Buffer);
    progress(stream.bytesRead / size);
  }
  return hash.digest('hex');
}

/** Bytes that the files of a directory take, without their holes. */
export function spaceUsed(directory: string): number {
  return readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).blocks * 512, 0);
}

function unreadable(file: string, error: unknown): never {
  const { code } = error as NodeJS.ErrnoException;
  throw badSource(
    { file },
    code === 'ENOENT' ? 'no such file' : `cannot be read (${code})`,
    'check the path and its permissions',
  );
}
