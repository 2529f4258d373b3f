// Pings from here, all by one process of the system's ping: such a socket takes rights that this program need not have, and a
// process for each takes a fifth of a processor. It keeps the schedule itself, and says of each that it was answered, or is not yet.
// Manual: ping(8) -O, -i; exit status 1 when no answer came
import type { Clock } from '../../model/clock.ts';
import { startLineProcess } from '../../net/line-process.ts';
import { keepLines } from './kept-lines.ts';
import type { Sample } from './sample.ts';

const PING = ['env', 'LC_ALL=C', 'ping', '-n'] as const;
const ANSWER = /icmp_seq=(\d+) .*time=([\d.]+) ms$/;
const NOT_YET = /^no answer yet for icmp_seq=(\d+)/;

export interface OutsidePings {
  readonly address: string;
  readonly periodMs: number;
  readonly deadlineMs: number;
  readonly clock: Clock;
  readonly onSample: (sample: Sample) => void;
}

/** Resolves with what ends it. Where ping is missing, or refuses, that is said now and not taken for an outage. */
export async function startPings(pings: OutsidePings): Promise<() => void> {
  const { address, periodMs, clock } = pings;
  const every = ['-i', String(periodMs / 1000), address];
  const once = startLineProcess({ command: [...PING, '-c', '1', '-W', '1', ...every], clock, onLine: () => undefined });
  if ((await once.exited) > 1) throw new Error(`ping (of iputils-ping) cannot be run: ${once.stderr().trim()}`);
  return keepLines({ command: [...PING, '-O', ...every], clock, onLine: pingReader(pings) });
}

/** Makes one sample of every ping. */
export function pingReader({ periodMs, deadlineMs, clock, onSample }: OutsidePings): (line: string) => void {
  /** When each was sent, by its number. */
  const awaited = new Map<string, number>();
  return (line) => {
    const now = clock.monotonic();
    const [, missed] = NOT_YET.exec(line) ?? [];
    const [, answered, ms] = ANSWER.exec(line) ?? [];
    if (missed !== undefined) awaited.set(missed, now - periodMs);
    if (answered !== undefined && Number(ms) <= deadlineMs) {
      awaited.delete(answered);
      onSample({ at: now - Number(ms), ms: Number(ms), ok: true });
    }
    for (const [number, at] of awaited) {
      if (now - at <= deadlineMs) continue;
      awaited.delete(number);
      onSample({ at, ms: deadlineMs, ok: false, error: 'timeout' });
    }
  };
}
