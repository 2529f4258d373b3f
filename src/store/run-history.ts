// Journals of earlier runs (journal.ts): found, read, and removed when there are too many. They only inform, so what cannot be
// read is left out and counted: a last line that was torn by a kill is no damage.
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { JournalLine } from './journal.ts';

const END = '.jsonl';
const DAY_MS = 86_400_000;
/** After an incident people look back for weeks; an apply of a big cluster writes a megabyte. */
const KEPT = { days: 90, least: 100, most: 500 };

export interface RunJournal {
  /** In order. */
  readonly lines: readonly JournalLine[];
  /** Lines that could not be read. */
  readonly damaged: number;
}

export function readJournal(runs: string, runId: string): RunJournal {
  const texts = readFileSync(join(runs, `${runId}${END}`), 'utf8').split('\n');
  // What follows the last line end was not finished.
  const last = tryParse(texts.pop() ?? '');
  const lines = texts.flatMap((text) => tryParse(text) ?? []);
  return { lines: last === undefined ? lines : [...lines, last], damaged: texts.length - lines.length };
}

/** Ids of all runs, oldest first. */
export function listRuns(runs: string): readonly string[] {
  if (!existsSync(runs)) return [];
  return readdirSync(runs)
    .filter((name) => name.endsWith(END))
    .map((name) => name.slice(0, -END.length))
    .toSorted();
}

/**
 * Removes the oldest: those of the last 90 days stay, and at least 100, but never more than 500. Those that only looked count
 * as the oldest of all.
 */
export function pruneRuns(runs: string, now: number): void {
  const all = listRuns(runs).toReversed();
  if (all.length <= KEPT.least) return;
  const looks = new Set(all.filter((id) => isOfALook(firstLine(join(runs, `${id}${END}`)))));
  const old = new Date(now - KEPT.days * DAY_MS).toISOString().slice(0, 10).replaceAll('-', '');
  const surplus = [...all.filter((id) => !looks.has(id)), ...looks].filter(
    (id, index) => index >= KEPT.most || (index >= KEPT.least && (looks.has(id) || id.slice(0, 8) < old)),
  );
  for (const id of surplus) rmSync(join(runs, `${id}${END}`), { force: true });
}

/** One of these commands was running at `time`, ISO 8601. */
export function ranAt(runs: string, time: string, commands: readonly string[]): boolean {
  const begun = listRuns(runs).filter((id) => id.slice(0, 15) <= stampOf(time));
  // Other commands may have started while it ran.
  return begun.slice(-20).some((id) => {
    const { lines } = readJournal(runs, id);
    const isOne = lines.some((line) => line.event === 'run-started' && commands.includes(line.command));
    return isOne && (lines[0]?.at ?? time) <= time && time <= (lines.at(-1)?.at ?? '');
  });
}

/** Journals of that time may have been removed: all that are left are later. */
export function wasPrunedAfter(runs: string, time: string): boolean {
  const all = listRuns(runs);
  return all.length >= KEPT.least && all.every((id) => id > stampOf(time));
}

/** As a run's id begins. */
function stampOf(time: string): string {
  return time.slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-');
}

/** Early versions kept a journal also of commands that only look: one of every refresh of `status --watch`. */
export function isOfALook(first: JournalLine | undefined): boolean {
  return first?.event === 'run-started' && (first.command === 'status' || first.command === 'plan');
}

/** Undefined also when it is somebody else's, or is gone by now: a run must not fail because of an old journal. */
function firstLine(path: string): JournalLine | undefined {
  const start = Buffer.alloc(1024);
  try {
    const file = openSync(path, 'r');
    try {
      return tryParse(start.toString('utf8', 0, readSync(file, start)).split('\n', 1)[0] ?? '');
    } finally {
      closeSync(file);
    }
  } catch {
    return undefined;
  }
}

function tryParse(text: string): JournalLine | undefined {
  try {
    const line: unknown = JSON.parse(text);
    return typeof line === 'object' && line !== null && 'event' in line ? (line as JournalLine) : undefined;
  } catch {
    return undefined;
  }
}
