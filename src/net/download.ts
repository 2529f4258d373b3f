// A large file from a web server, kept here as long as it is used, and the checksum of such a file. Rejects with a sentence
// that names the address.
import { createHash } from 'node:crypto';
import { constants, createReadStream, createWriteStream } from 'node:fs';
import { access, mkdir, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { fetch } from 'undici';
import type { Clock } from '../model/clock.ts';
import { withDeadline } from './deadline.ts';
import { networkErrorKind } from './net-error.ts';

export interface Download {
  readonly url: string;
  readonly clock: Clock;
  readonly deadlineMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** The file is there while `use` goes on, and gone whatever happens. */
export async function withDownload<T>(
  { url, clock, deadlineMs, signal }: Download,
  to: string,
  use: (path: string) => Promise<T>,
): Promise<T> {
  await mkdir(dirname(to), { recursive: true, mode: 0o700 });
  try {
    await withDeadline({ clock, milliseconds: deadlineMs, signal }, async (stop) => {
      const answer = await open(url, stop);
      await pipeline(Readable.fromWeb(answer), createWriteStream(to, { mode: 0o600 }), { signal: stop });
    });
    return await use(to);
  } finally {
    await rm(to, { force: true });
  }
}

/** A small one, as text. */
export async function downloadText({ url, clock, deadlineMs, signal }: Download): Promise<string> {
  return withDeadline({ clock, milliseconds: deadlineMs, signal }, async (stop) => {
    const parts: Buffer[] = [];
    for await (const part of Readable.fromWeb(await open(url, stop))) parts.push(Buffer.from(part as Uint8Array));
    return Buffer.concat(parts).toString('utf8');
  });
}

/** Rejects with what keeps it from being read. */
export async function requireReadable(file: string): Promise<void> {
  await access(file, constants.R_OK);
  const found = await stat(file);
  if (!found.isFile()) throw new Error(`${file} is not a file`);
  if (found.size === 0) throw new Error(`${file} is empty`);
}

export async function checksumOf(file: string, algorithm: 'sha256' | 'sha512'): Promise<string> {
  const hash = createHash(algorithm);
  await pipeline(createReadStream(file), hash);
  return hash.digest('hex');
}

async function open(url: string, signal: AbortSignal) {
  const answer = await fetch(url, { signal }).catch((cause: unknown) => {
    signal.throwIfAborted();
    const reason = cause instanceof Error && cause.cause !== undefined ? cause.cause : cause;
    throw new Error(`${url}: no answer: ${networkErrorKind(reason)}`, { cause });
  });
  if (!answer.ok || answer.body === null) throw new Error(`${url} answered ${answer.status}`);
  return answer.body;
}
