// The journal of a run: who began it and what was typed, every event, and at the end always how it ended, also when the
// run says nothing about that or stops with an error.
import { HastackError } from '../model/error.ts';
import type { Emit } from '../model/event.ts';
import { newRunId, openJournal } from '../store/journal.ts';
import { currentOwner } from '../store/lock-owner.ts';
import { pruneRuns } from '../store/run-history.ts';
import type { RunInput } from './run.ts';

export interface RunOutcome {
  readonly ok: boolean;
  /** How many things it changed. */
  readonly changed: number;
}

export interface RunJournal {
  readonly id: string;
  /** Keeps the event and hands it on. */
  readonly emit: Emit;
  ended(outcome: RunOutcome): void;
  failed(error: unknown): void;
  close(): void;
}

export function journalOf(input: RunInput, runs: string): RunJournal {
  const { clock, command, cluster, typed, user } = input;
  const id = newRunId(clock.now(), input.random(3));
  const journal = openJournal(runs, id, clock);
  const started = clock.monotonic();
  let saidEnd = false;
  const ended = (outcome: RunOutcome): void => {
    const seconds = (clock.monotonic() - started) / 1000;
    if (!saidEnd) journal.append({ event: 'run-finished', runId: id, ...outcome, seconds });
  };
  journal.append({ event: 'run-opened', by: currentOwner(command, user), ...(typed === undefined ? {} : { typed }) });
  pruneRuns(runs, clock.now());
  const emit: Emit = (event) => {
    saidEnd ||= event.event === 'run-finished';
    journal.append(event);
    input.emit(event);
  };
  emit({ event: 'run-started', runId: id, command, cluster: cluster.name, hosts: cluster.hosts.length });
  return {
    id,
    emit,
    ended,
    failed(error) {
      const known = error instanceof HastackError;
      const message = error instanceof Error ? error.message : String(error);
      // Where a run stops, its caller shows why: here it is only kept.
      journal.append({
        event: 'failed',
        message,
        hint: known ? error.hint : '',
        code: known ? error.code : 'bug',
        ...(known && error.host !== undefined ? { host: error.host } : {}),
      });
      ended({ ok: false, changed: 0 });
    },
    close: () => journal.close(),
  };
}
