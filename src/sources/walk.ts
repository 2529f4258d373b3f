// The files that a user names, one after the other: single files and pipes, `-` for standard input, directories with
// everything below, zip archives, tarballs, and the tarballs in those (`sos collect` packs one for each host).
//
// No link below a directory is followed, so there is no cycle and no surprise. What cannot be read is left out with a
// reason. A named path that does not exist or cannot be unpacked is a HastackError. Nothing is written.
import { createReadStream } from 'node:fs';
import type { Stats } from 'node:fs';
import { readdir, readlink, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';

import { HastackError } from '../model/error.ts';
import { CHUNK, isForbidden, peeked, reasonOf, Unreadable } from './chunks.ts';
import type { Chunks } from './chunks.ts';
import { COMPRESSED_NAME, compressionOf, UNPACK_FIRST, unpacked } from './compressed.ts';
import type { Skipped, SourceLink } from './source-file.ts';
import { tarMembers } from './tar-stream.ts';
import { textAt } from './tar.ts';
import { zipMembers } from './zip.ts';

const STANDARD_INPUT = '-';
const ARCHIVE = /\.(?:tar(?:\.(?:gz|xz|zst|bz2))?|tgz|txz|tbz2?)$/;
const ZIP = /\.zip$/i;
const DEEPEST_ARCHIVE = 2;
/** Neither configuration nor logs, often huge. */
const NOT_READ = new Set(['.git', 'node_modules', 'proc', 'sys']);

interface Place {
  readonly path: string;
  /** Absolute, without the extension of an archive. */
  readonly location: string;
}

export interface FoundFile extends Place {
  /** When it was last written, milliseconds since 1970. */
  readonly modified: number;
  readonly mode: number;
  /** Bytes as stored; compressed ones are more when read, and a pipe tells none. */
  readonly size: number;
  /** The user named this very file: why it was not read is always said. */
  readonly isNamed: boolean;
  /** Another program can open it at `location`. */
  readonly isOnDisk: boolean;
  /** Read, or left, before the next file is asked for. Throws what `reasonOf` explains. */
  readonly chunks: Chunks;
}

export interface WalkOptions {
  readonly cwd: string;
  readonly skip: (skipped: Skipped) => void;
  /** What `-` stands for. */
  readonly input?: { readonly open: () => Chunks; readonly now: number } | undefined;
}

type Walk = AsyncGenerator<FoundFile | SourceLink>;
type Skip = WalkOptions['skip'];

/** In the order of their names. */
export async function* walk(paths: readonly string[], { cwd, skip, input }: WalkOptions): Walk {
  for (const path of paths) {
    if (path === STANDARD_INPUT && input !== undefined) {
      const file = { path: 'stdin', location: '/stdin', modified: input.now, mode: 0o600, size: 0 };
      yield* named({ ...file, isNamed: true, isOnDisk: false, chunks: input.open() }, skip);
      continue;
    }
    const place = { path, location: resolve(cwd, path) };
    const found = await stat(place.location).catch((cause: unknown) => {
      const hint = 'name a file, a directory or a tarball that exists and that you may read';
      throw new HastackError({ code: 'usage', message: `cannot read ${path}`, hint, cause });
    });
    yield* found.isDirectory() ? directory(place, skip) : named({ ...fileAt(place, found), isNamed: true }, skip);
  }
}

/** Of a file that is no text: only of a named one it is worth telling. */
export function noText({ isNamed }: FoundFile): string {
  return isNamed ? 'it is no text' : 'binary';
}

/** Its bytes tell what it is: a pipe has no name. */
async function* named(file: FoundFile, skip: Skip): Walk {
  if (isZip(file)) return yield* archive(file, skip);
  const { path } = file;
  let compression: string | undefined;
  const opened = await peeked(file.chunks)
    .then(async ({ start, whole }) => {
      compression = compressionOf(start);
      return peeked(unpacked(whole));
    })
    .catch((cause: unknown) => {
      if (compression !== undefined && compression !== 'gzip') throw notUnpacked(path, compression, cause);
      skip({ path, why: reasonOf(cause) });
    });
  if (compression === 'zip') throw notUnpacked(path, 'zip or 7z');
  if (opened === undefined) return;
  const plain = { ...file, isOnDisk: file.isOnDisk && compression === undefined, chunks: opened.whole };
  if (opened.start.length === 0) skip({ path, why: 'it is empty' });
  else if (ARCHIVE.test(path) || textAt(opened.start, 257, 5) === 'ustar') yield* archive(plain, skip);
  else yield { ...plain, location: file.location.replace(COMPRESSED_NAME, '') };
}

/** Nobody is to take an archive that was not read for one without faults. */
function notUnpacked(path: string, compression: string, cause?: unknown): HastackError {
  const why = cause instanceof Unreadable ? ', which is not installed' : cause === undefined ? '' : ', and damaged';
  const message = `${path} is compressed with ${compression}${why}`;
  return new HastackError({ code: 'usage', message, hint: 'unpack it, and name the directory', cause });
}

async function* directory(place: Place, skip: Skip): Walk {
  const entries = await readdir(place.location, { withFileTypes: true }).catch(() => undefined);
  if (entries === undefined) return skip({ path: place.path, why: 'this user may not list it' });
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const child = below(place, entry.name);
    if (entry.isSymbolicLink()) yield { ...child, target: await readlink(child.location).catch(() => '') };
    else if (entry.isDirectory() && !NOT_READ.has(entry.name) && child.location !== '/dev')
      yield* directory(child, skip);
    else if (entry.isFile()) {
      const found = await stat(child.location).catch(() => undefined);
      if (found === undefined) skip({ path: child.path, why: 'it is gone, or this user may not read it' });
      else if (ARCHIVE.test(entry.name) || ZIP.test(entry.name)) yield* archive(fileAt(child, found), skip);
      else yield fileAt(child, found);
    }
  }
}

async function* archive(packed: FoundFile, skip: Skip, depth = 1): Walk {
  const { path, location, chunks } = packed;
  const members = isZip(packed) ? zipMembers(location) : tarMembers(unpacked(chunks), (why) => skip({ path, why }));
  const root = { path, location: location.replace(isZip(packed) ? ZIP : ARCHIVE, '') };
  try {
    for await (const { name, target, data, ...member } of members) {
      if (isNotRead(name)) continue;
      const file = { ...below(root, name), ...member, isNamed: false, isOnDisk: false, chunks: data };
      if (target !== undefined) yield { ...below(root, name), target };
      else if (!ARCHIVE.test(name)) yield file;
      else if (depth < DEEPEST_ARCHIVE) yield* archive(file, skip, depth + 1);
      else skip({ path: file.path, why: 'an archive within two others: unpack it first' });
    }
  } catch (cause) {
    if (isZip(packed) && packed.isNamed && !isForbidden(cause)) throw notUnpacked(path, 'zip', cause);
    skip({ path, why: reasonOf(cause, isZip(packed) ? UNPACK_FIRST : undefined) });
  }
}

function isZip({ path, isOnDisk }: FoundFile): boolean {
  return isOnDisk && ZIP.test(path);
}

/** Of a member of an archive. A host may be called `sys`. */
function isNotRead(name: string): boolean {
  const parts = name.split('/').slice(0, -1);
  return parts.some((part, at) => NOT_READ.has(part) && !['etc', 'var'].includes(parts[at + 1] ?? ''));
}

function below({ path, location }: Place, name: string): Place {
  return { path: join(path, name), location: join(location, name) };
}

/** It is opened when it is read. */
function fileAt(place: Place, found: Stats): FoundFile {
  async function* chunks(): Chunks {
    // Each read waits for another thread: of a large file several chunks are taken at once.
    const highWaterMark = found.size > 100 * CHUNK ? 4 * CHUNK : CHUNK;
    for await (const read of createReadStream(place.location, { highWaterMark }) as Chunks)
      for (let at = 0; at < read.length; at += CHUNK) yield read.subarray(at, at + CHUNK);
  }
  const { mtimeMs: modified, mode, size } = found;
  return { ...place, modified, mode: mode & 0o7777, size, isNamed: false, isOnDisk: found.isFile(), chunks: chunks() };
}
