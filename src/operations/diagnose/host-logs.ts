// The logs of a running host, for the doctor: which there are, and each as a stream of text. Changes nothing there.
//
// A session's answer is limited, so every log is asked for by itself, compressed, and of a long one the end. Times that
// name no zone are in that of the host. Manuals: journalctl(1), find(1), grep(1) -I, tail(1), zcat(1).
import { gunzipSync } from 'node:zlib';

import { END, wholeLines } from '../../facts/gatherer.ts';
import { FILES_DIRECTORY } from '../../model/central-logs.ts';
import { HastackError } from '../../model/error.ts';
import type { Script } from '../../model/resource.ts';
import { raw, sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import type { LogFile } from '../../sources/log-files.ts';
import type { Skipped } from '../../sources/source-file.ts';

/** Of one log; what is older than its last 32 MiB has to be copied and read as a file. */
const LONGEST_BYTES = 32 * 1024 * 1024;
/** Characters of base64; a session's answer has 8 MiB at most. */
const LONGEST_ANSWER = 7 * 1024 * 1024;
const SECONDS = 120;
/** The journal is read from `--since` on: before systemd 254 `--lines` would take the oldest of them. */
export const JOURNAL_SECONDS = 300;
export const JOURNAL_FILE = '/var/log/journal.txt';
/** Begins a line of a log file that central logs have put into the journal; captures its path. Also for grep -E. */
export const FILE_LINE = `^[^ ]+ [^ ]+ (${FILES_DIRECTORY}/[^ :]+\\.log)\\[[0-9]+\\]: `;

export interface LogRequest {
  /** Only logs that were written in the last so many hours, and of the journal only these. */
  readonly hours: number;
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly skip: (skipped: Skipped) => void;
  readonly signal?: AbortSignal;
}

interface Listed {
  readonly path: string;
  /** Milliseconds since 1970. */
  readonly modified: number;
  readonly size: number;
}

/** The journal, then the files below /var/log. Rejects with HastackError `unreachable` when the session is lost. */
export async function* hostLogs(session: Session, request: LogRequest): AsyncGenerator<LogFile> {
  const [zone = '', ...files] = linesOfListing(
    session.host,
    (await session.run(listing(request.hours), request.signal)).stdout,
  );
  const live = { path: JOURNAL_FILE, modified: request.now, size: 0 };
  for (const listed of [live, ...files.flatMap(listedOf)]) {
    const script = listed === live ? journal(request.hours) : packed(endOf(listed.path), SECONDS);
    const { stdout } = await session.run(script, request.signal);
    const path = `${session.host}${listed.path}`;
    const text = unpacked(stdout);
    if (text === undefined)
      request.skip({ path, why: 'it is too long to be sent: copy it, or ask for fewer hours (--hours)' });
    else {
      if (isCut(listed, text)) request.skip({ path, why: 'all but its end, some 30 MB' });
      const location = `/${path.replace(/\.gz$/, '')}`;
      yield { path, location, modified: listed.modified, mode: 0o640, size: listed.size, zone, blocks: once(text) };
    }
  }
}

/** The offset of the host from UTC, then its logs. Binary files (logs of the database, of log-ins) are none. */
function listing(hours: number): Script {
  return {
    timeout: SECONDS,
    text: sh`date +%:z
find /var/log -xdev -type f -mmin ${`-${hours * 60}`} -size +0 ! -path '*/journal/*' ! -name '*.xz' '(' -name '*.gz' -o -exec grep -qI -m 1 '' '{}' ';' ')' -printf ${'%T@ %s %p\\n'}
echo ${END}`,
  };
}

function linesOfListing(host: string, output: string): readonly string[] {
  try {
    return wholeLines(output);
  } catch (cause) {
    const hint = `look there for a file system that hangs, or copy /var/log to ${host}/var/log and name that directory`;
    throw new HastackError({ code: 'environment', host, message: 'its logs could not be listed', hint, cause });
  }
}

/** Without the lines of log files, which are read from the files. */
function journal(hours: number): Script {
  return packed(sh`${raw(journalCommand(hours))} | LC_ALL=C grep -a -v -E ${FILE_LINE}`, JOURNAL_SECONDS);
}

export function journalCommand(hours: number): string {
  return sh`journalctl --since ${`-${hours}h`} --no-pager --all --output short-iso-precise`;
}

/** Of a plain file without reading what stands before. */
function endOf(path: string): string {
  return path.endsWith('.gz') ? sh`zcat -- ${path}` : sh`tail -c ${LONGEST_BYTES} -- ${path}`;
}

/** One byte more than may be sent shows that it was too long. */
export function packed(command: string, timeout: number): Script {
  const text = sh`${raw(command)} | tail -c ${LONGEST_BYTES} | gzip -c | base64 | head -c ${LONGEST_ANSWER + 1}`;
  return { timeout, text };
}

/** Whether more stood before: a file says so by its size, the journal by being as long as allowed. */
function isCut({ size }: Listed, text: string): boolean {
  return size > LONGEST_BYTES || (size === 0 && isLongest(text));
}

export function isLongest(text: string): boolean {
  return text.length > 0.99 * LONGEST_BYTES;
}

function listedOf(line: string): readonly Listed[] {
  const [, seconds, size, path] = /^([\d.]+) (\d+) (\/.*)$/.exec(line) ?? [];
  return path === undefined ? [] : [{ path, modified: Number(seconds) * 1000, size: Number(size) }];
}

export function unpacked(text: string): string | undefined {
  if (text.trim() === '' || text.length > LONGEST_ANSWER) return undefined;
  try {
    return gunzipSync(Buffer.from(text, 'base64')).toString('utf8');
  } catch {
    return undefined;
  }
}

export async function* once(text: string): AsyncGenerator<string> {
  yield text;
}
