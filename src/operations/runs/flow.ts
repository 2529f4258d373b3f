// `hastack runs`: what earlier runs did, from their journals. Touches no host and changes nothing.
import type { RunEvent } from '../../model/event.ts';
import type { JournalLine } from '../../store/journal.ts';
import { currentOwner, isOwnerGone } from '../../store/lock-owner.ts';
import { isOfALook, listRuns, readJournal } from '../../store/run-history.ts';

export interface RunSummary {
  readonly id: string;
  /** `apply` */
  readonly command: string;
  /** `apply --limit ctl2 cluster.yaml`; undefined in journals of early versions, as `by`. */
  readonly typed?: string;
  /** `anna@laptop` */
  readonly by?: string;
  /** ISO 8601. */
  readonly startedAt: string;
  /** `stopped`: killed, or its machine went down. `unknown`: its journal does not say, or cannot be read. */
  readonly result: 'ok' | 'failed' | 'interrupted' | 'running' | 'stopped' | 'unknown';
  readonly seconds: number;
  readonly changed: number;
  /** Why it is not ok. */
  readonly reason?: string;
}

export interface StoredRun extends RunSummary {
  readonly events: readonly JournalLine[];
  /** Lines of the journal that could not be read. */
  readonly damaged: number;
}

/** Newest first. Those that only looked at the cluster are left out unless `most` is Infinity. */
export function recentRuns(runs: string, most: number): readonly RunSummary[] {
  const found: RunSummary[] = [];
  for (const id of listRuns(runs).toReversed()) {
    if (found.length >= most) break;
    const lines = linesOf(runs, id);
    if (typeof lines === 'string') found.push(unreadable(id, lines));
    else if (lines.length > 0 && (most === Infinity || !isOfALook(lines[0]))) found.push(summaryOf(id, lines));
  }
  return found;
}

/** Whether a backup was taken since the day of `time`. Reads only the journals from that day on. */
export function backedUpSince(runs: string, time: number): boolean {
  const day = new Date(time).toISOString().slice(0, 10).replaceAll('-', '');
  return listRuns(runs)
    .filter((id) => id >= day)
    .toReversed()
    .some((id) => {
      const lines = linesOf(runs, id);
      return typeof lines !== 'string' && tookBackup(summaryOf(id, lines));
    });
}

/** With --from it only verified an earlier one. */
function tookBackup({ command, result, typed = '' }: RunSummary): boolean {
  return command === 'backup' && result === 'ok' && !typed.includes('--from');
}

/** Or why it cannot be read: a colleague's may be closed to us, and the others are still of use. */
function linesOf(runs: string, id: string): readonly JournalLine[] | string {
  try {
    return readJournal(runs, id).lines;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

function unreadable(id: string, reason: string): RunSummary {
  const [, year, month, day, hour, minute, second] = /^(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)/.exec(id) ?? [];
  const startedAt = year === undefined ? '' : `${year}-${month}-${day}T${hour}:${minute}:${second}.000Z`;
  return { id, command: '', startedAt, result: 'unknown', seconds: 0, changed: 0, reason };
}

export function storedRun(runs: string, id: string): StoredRun {
  const { lines, damaged } = readJournal(runs, id);
  return { ...summaryOf(id, lines), events: lines, damaged };
}

type Named<K extends JournalLine['event']> = Extract<JournalLine, { readonly event: K }>;

function summaryOf(id: string, lines: readonly JournalLine[]): RunSummary {
  const all = <K extends JournalLine['event']>(name: K) =>
    lines.filter((line): line is Named<K> => line.event === name);
  const [opened] = all('run-opened');
  const [started] = all('run-started');
  const end = all('run-finished').at(-1);
  const failure = all('failed').at(-1);
  const step = all('step-finished').findLast(({ ok }) => !ok);
  const reason = failure?.message ?? (step === undefined ? undefined : stepText(step));
  const startedAt = lines[0]?.at ?? '';
  const ok = end?.ok === true;
  const command = started?.command ?? '';
  return {
    id,
    command,
    ...(opened?.typed === undefined ? {} : { typed: opened.typed }),
    ...(opened === undefined ? {} : { by: `${opened.by.user}@${opened.by.hostname}` }),
    startedAt,
    result: resultOf({ command, ok, ended: end !== undefined, code: failure?.code, opened }),
    seconds: end?.seconds ?? (Date.parse(lines.at(-1)?.at ?? '') - Date.parse(startedAt)) / 1000,
    // A run that stopped with an error did not say how far it came.
    changed: Math.max(end?.changed ?? 0, all('change-finished').filter((change) => change.ok).length),
    ...(ok || reason === undefined ? {} : { reason }),
  };
}

function stepText({ name, detail }: Extract<RunEvent, { readonly event: 'step-finished' }>): string {
  return detail === undefined ? `${name} failed` : `${name}: ${detail}`;
}

/** In early versions the others never said how they ended. */
const ALWAYS_SAID = ['apply', 'backup', 'drill', 'rehearse', 'restore', 'verify'];

interface Ending {
  readonly command: string;
  readonly ok: boolean;
  readonly ended: boolean;
  readonly code: string | undefined;
  readonly opened: Named<'run-opened'> | undefined;
}

function resultOf({ command, ok, ended, code, opened }: Ending): RunSummary['result'] {
  if (ended) return ok ? 'ok' : code === 'interrupted' ? 'interrupted' : 'failed';
  if (opened === undefined && !ALWAYS_SAID.includes(command)) return 'unknown';
  // Of another machine nobody here can tell whether it still runs.
  const here = opened !== undefined && opened.by.machine === currentOwner('').machine;
  return here && !isOwnerGone(opened.by) ? 'running' : 'stopped';
}
