// The logs of a host that does not answer, for the doctor: from the receiver whose copy ends last. The lines of log files
// are taken out of the journal again, so that the doctor reads them as on the host. Changes nothing.
import { COPIES_DIRECTORY } from '../../model/central-logs.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import type { Session, Transport } from '../../remote/transport.ts';
import type { LogFile } from '../../sources/log-files.ts';
import {
  FILE_LINE,
  JOURNAL_FILE,
  JOURNAL_SECONDS,
  isLongest,
  journalCommand,
  once,
  packed,
  unpacked,
} from './host-logs.ts';
import type { LogRequest } from './host-logs.ts';

export interface CopyRequest extends LogRequest {
  readonly host: string;
  readonly receivers: readonly string[];
}

export interface CopiedLogs {
  readonly receiver: string;
  /** Of the last entry; milliseconds since 1970. */
  readonly ends: number;
  readonly files: readonly LogFile[];
}

interface Copy extends Omit<CopiedLogs, 'files'> {
  /** The receiver's offset from UTC, which stands in for that of the host. */
  readonly zone: string;
}

/** Undefined: no receiver that answers has anything of these hours. */
export async function copiedLogs(transport: Transport, request: CopyRequest): Promise<CopiedLogs | undefined> {
  const { host, hours, signal } = request;
  const on = async <T>(receiver: string, read: (session: Session) => Promise<T>): Promise<T | undefined> => {
    let session: Session | undefined;
    try {
      session = await transport.connect(receiver, signal);
      return await read(session);
    } catch (error) {
      if (!(error instanceof HastackError) || signal?.aborted === true) throw error;
      return undefined;
    } finally {
      await session?.close();
    }
  };
  const found = await Promise.all(request.receivers.map(async (each) => on(each, async (at) => copyOn(at, request))));
  const script = packed(`${journalCommand(hours)} ${selecting(host)}`, JOURNAL_SECONDS);
  for (const copy of found.filter((each) => each !== undefined).toSorted((a, b) => b.ends - a.ends)) {
    // oxlint-disable-next-line no-await-in-loop
    const text = await on(copy.receiver, async (session) => unpacked((await session.run(script, signal)).stdout));
    const path = `${host}${JOURNAL_FILE}`;
    if (text === undefined) {
      request.skip({ path, why: `${copy.receiver} did not send its copy: ask for fewer hours (--hours)` });
      continue;
    }
    if (isLongest(text)) request.skip({ path, why: 'all but its end, some 30 MB' });
    return { receiver: copy.receiver, ends: copy.ends, files: filesOf(text, host, copy) };
  }
  return undefined;
}

function selecting(host: string): string {
  return sh`--directory ${COPIES_DIRECTORY} ${`_HOSTNAME=${host}`}`;
}

async function copyOn(session: Session, { host, hours, signal }: CopyRequest): Promise<Copy | undefined> {
  const last = sh`journalctl --quiet --reverse --lines 1 --since ${`-${hours}h`} --output export --output-fields PRIORITY`;
  const { stdout } = await session.run({ text: `date +%:z; ${last} ${selecting(host)}` }, signal);
  const [, micro] = /^__REALTIME_TIMESTAMP=(\d+)$/m.exec(stdout) ?? [];
  if (micro === undefined) return undefined;
  return { receiver: session.host, ends: Math.floor(Number(micro) / 1000), zone: stdout.split('\n', 1)[0] ?? '' };
}

function filesOf(text: string, host: string, { ends, zone }: Copy): readonly LogFile[] {
  const fileLine = new RegExp(FILE_LINE);
  const files = new Map<string, string[]>();
  for (const line of text.trimEnd().split('\n')) {
    const [prefix = '', name = JOURNAL_FILE] = fileLine.exec(line) ?? [];
    const lines = files.get(name) ?? [];
    files.set(name, lines);
    lines.push(line.slice(prefix.length));
  }
  return [...files].map(([name, lines]) => {
    const path = `${host}${name}`;
    const blocks = once(`${lines.join('\n')}\n`);
    return { path, location: `/${path}`, modified: ends, mode: 0o640, size: 0, zone, blocks };
  });
}
