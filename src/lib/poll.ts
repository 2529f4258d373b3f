// Waiting for a condition, the only way to wait in hastack: a deadline, a period, a reason when it fails.
//
// The probe is asked at once and then every period (measured from start to start, never overlapping). It tells
// `ready` with a value, or `waiting` with a detail. On the deadline the wait rejects with a HastackError that says
// what was waited for and the last detail; a probe that hangs is given up then too and its signal is aborted.
// Each answer that it gets on starts the deadline anew: a copy of a large database takes hours.
// A probe that throws a HastackError or any other error ends the wait with that error.
import type { Clock } from '../model/clock.ts';
import { HastackError } from '../model/error.ts';
import type { ErrorCode } from '../model/error.ts';
import { formatDuration } from './text.ts';

export type Probed<T> =
  | { readonly ready: true; readonly value: T }
  | { readonly ready: false; readonly detail: string; readonly getsOn: boolean };

export interface Wait<T> {
  readonly clock: Clock;
  /** How long to wait, from now. */
  readonly deadlineMs: number;
  /** A function is given how long it has waited: what takes long need not be asked as often. */
  readonly periodMs: number | ((waitedMs: number) => number);
  /** Ends the wait early: rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Completes "gave up waiting for …": `mariadb on ctl1 to be synced`. */
  readonly what: string;
  readonly hint?: string;
  /** Code of the error on the deadline; default `apply-failed`. */
  readonly code?: ErrorCode;
  readonly host?: string;
  /** Gets a signal that aborts on the deadline and with `signal`. */
  readonly probe: (signal: AbortSignal) => Promise<Probed<T>> | Probed<T>;
}

export function ready<T>(value: T): Probed<T> {
  return { ready: true, value };
}

export function notYet(detail: string, getsOn = false): Probed<never> {
  return { ready: false, detail, getsOn };
}

export async function waitUntil<T>(wait: Wait<T>): Promise<T> {
  wait.signal?.throwIfAborted();
  const ended = new AbortController();
  const signal = wait.signal === undefined ? ended.signal : AbortSignal.any([ended.signal, wait.signal]);
  const progress = { detail: 'no answer yet', since: wait.clock.monotonic() };
  try {
    return await Promise.race([probing(wait, signal, progress), deadline(wait, signal, progress)]);
  } finally {
    // Stops whichever of the two still runs, and with it its timer.
    ended.abort(new Error('the wait is over'));
  }
}

interface Progress {
  detail: string;
  /** When the wait began, or when it was last heard that it gets on. */
  since: number;
}

async function probing<T>(wait: Wait<T>, signal: AbortSignal, progress: Progress): Promise<T> {
  const { periodMs } = wait;
  const began = wait.clock.monotonic();
  for (;;) {
    const started = wait.clock.monotonic();
    // oxlint-disable-next-line no-await-in-loop
    const probed = await wait.probe(signal);
    wait.signal?.throwIfAborted();
    if (probed.ready) return probed.value;
    progress.detail = probed.detail;
    if (probed.getsOn) progress.since = wait.clock.monotonic();
    // A growing period shrinks again before the deadline, or what became ready just in time would be missed.
    const halfway = (progress.since + wait.deadlineMs - started) / 2;
    const period =
      typeof periodMs === 'number' ? periodMs : Math.min(periodMs(started - began), Math.max(periodMs(0), halfway));
    const left = period - (wait.clock.monotonic() - started);
    // oxlint-disable-next-line no-await-in-loop
    await wait.clock.sleep(Math.max(0, left), signal);
  }
}

async function deadline<T>(wait: Wait<T>, signal: AbortSignal, progress: Progress): Promise<never> {
  for (let left = wait.deadlineMs; left > 0; left = progress.since + wait.deadlineMs - wait.clock.monotonic()) {
    // oxlint-disable-next-line no-await-in-loop
    await wait.clock.sleep(left, signal);
  }
  throw new HastackError({
    code: wait.code ?? 'apply-failed',
    message: `gave up waiting for ${wait.what} after ${formatDuration(wait.deadlineMs / 1000)}: ${progress.detail}`,
    hint: wait.hint ?? 'Look at the logs of the service, then run the same command again: it goes on where it stopped.',
    ...(wait.host === undefined ? {} : { host: wait.host }),
  });
}
