// The entries of one host that match a query, from its own journal or from the copy on a receiver. Changes nothing.
// Copies are asked for host by host: journalctl takes all files of a receiver for one machine's, and would sort them by
// boot instead of by time. Manuals: journalctl(1), systemd.journal-fields(7).
import { COPIES_DIRECTORY, FILES_DIRECTORY } from '../../model/central-logs.ts';
import type { LogEntry, LogQuery } from '../../model/central-logs.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import { packed, unpacked } from '../diagnose/host-logs.ts';

const SECONDS = 60;
const FIELDS = 'MESSAGE,SYSLOG_IDENTIFIER,_COMM,_SYSTEMD_UNIT,UNIT';
const FAILED = 'journalctl-failed';

export interface JournalQuestion extends Omit<LogQuery, 'hosts'> {
  readonly host: string;
  /** Those of the service, if the spec has it. May be patterns. */
  readonly units: readonly string[];
  readonly signal?: AbortSignal | undefined;
}

/** The newest first, for each way to match. Rejects with HastackError when the journal cannot be read in full. */
export async function journalEntries(session: Session, question: JournalQuestion): Promise<readonly LogEntry[]> {
  const { host, since, until, lines } = question;
  const common = [
    ...(session.host === host ? [] : [`--directory=${COPIES_DIRECTORY}`, `_HOSTNAME=${host}`]),
    ...(since === undefined ? [] : [`--since=@${since / 1000}`]),
    ...(until === undefined ? [] : [`--until=@${until / 1000}`]),
    ...(question.request === undefined ? [] : [`REQUEST_ID=${question.request}`]),
  ];
  const commands = matchesOf(question).map(
    (match) =>
      sh`journalctl --quiet --no-pager --all --reverse --lines ${lines} --output json --output-fields ${FIELDS} ${[...common, ...match]} || echo ${FAILED}`,
  );
  const { stdout, stderr } = await session.run(packed(`{ ${commands.join('; ')}; }`, SECONDS), question.signal);
  const text = unpacked(stdout);
  const entries = text?.split('\n').flatMap((line) => (line === '' ? [] : [entryOf(host, line)]));
  if (entries?.every((entry) => entry !== undefined) === true) return entries;
  const what = session.host === host ? 'its journal' : `its copy of the logs of ${host}`;
  const failed = text?.split('\n').includes(FAILED) === true;
  throw new HastackError({
    code: 'environment',
    host: session.host,
    message: `${what} could not be read: ${failed ? stderr.trim().split('\n')[0] : 'the answer is too long or too slow'}`,
    hint: failed ? 'if `services.logs` is new in the spec, run `hastack apply`' : 'ask for fewer --lines or less time',
  });
}

/** journalctl cannot join these with "or" when there are patterns among the units. */
function matchesOf({ service, units }: JournalQuestion): readonly (readonly string[])[] {
  if (service === undefined) return [[]];
  // One name without a pattern, or journalctl fails when no unit fits.
  const all = [service, `${service}-*`, `${service}@*`, ...units];
  return [all.map((unit) => `--unit=${unit}`), [`LOG_NAME=${service}`], [`SYSLOG_IDENTIFIER=${service}`]];
}

function entryOf(host: string, line: string): LogEntry | undefined {
  try {
    const fields = JSON.parse(line) as Readonly<Record<string, unknown>>;
    const micro = String(fields['__REALTIME_TIMESTAMP']);
    const source = textOf(fields['SYSLOG_IDENTIFIER'] ?? fields['_COMM']);
    const unit = textOf(fields['UNIT'] ?? fields['_SYSTEMD_UNIT']);
    return {
      time: new Date(Number(micro.slice(0, -3))).toISOString().replace('Z', `${micro.slice(-3)}Z`),
      host,
      source,
      unit: unit === '' || source.startsWith(`${FILES_DIRECTORY}/`) ? null : unit,
      message: textOf(fields['MESSAGE']),
    };
  } catch {
    return undefined;
  }
}

/** A value is text, bytes where it is not printable, or a list of these where the field is repeated. */
function textOf(value: unknown): string {
  if (!Array.isArray(value)) return typeof value === 'string' ? value : '';
  return value.every((each) => typeof each === 'number') ? Buffer.from(value).toString() : value.map(textOf).join(' ');
}
