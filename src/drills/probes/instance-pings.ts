// Pings from one instance to another, sent and written down in the first one: what happens between them is seen also
// while nobody outside reaches either. The file is read over ssh; after an interruption it is read again from its
// beginning, and what was heard before is left out. Times are the instance's own, since it booted: it says the present one
// first, and the line that was the quickest to arrive tells how far that is from this clock.
import type { Clock } from '../../model/clock.ts';
import { sh } from '../../remote/shell.ts';
import { keepLines } from './kept-lines.ts';
import type { Sample } from './sample.ts';

/** One for every boot: the program that writes it ends with the instance, and a disk may outlive both. */
const FILE = '/tmp/hastack-pings-$(cat /proc/sys/kernel/random/boot_id)';
const NOW = /^now ([\d.]+)$/;
const LINE = /^(\d+) ([\d.]+)/;
const REPLY = /seq=(\d+) .*time=([\d.]+) ms$/;

/**
 * For a POSIX shell. One ping process keeps the schedule: an emulated guest on a busy host takes seconds to start one.
 * BusyBox's ping does not report losses, so an empty line every second shows that time passes without a reply.
 */
export function pingForEver(address: string, periodMs: number): string {
  const pings = sh`while :; do ping -i ${periodMs / 1000} ${address}; sleep 1; done`;
  const stamp = 'while read -r line; do read -r up idle </proc/uptime; n=$((${n:-0} + 1)); echo "$n $up $line"; done';
  return [
    `file="${FILE}"`,
    'if [ ! -e "$file" ]; then',
    ': >"$file"',
    `({ ${pings} & while :; do sleep 1; echo; done; } | ${stamp}) </dev/null >>"$file" 2>/dev/null &`,
    'fi',
    'read -r up idle </proc/uptime',
    'echo "now $up"',
    'exec tail -n +1 -f "$file"',
  ].join('\n');
}

interface Sampling {
  readonly periodMs: number;
  readonly deadlineMs: number;
  readonly onSample: (sample: Sample) => void;
}

export interface InstancePings extends Sampling {
  readonly command: readonly [string, ...string[]];
  readonly clock: Clock;
}

/** Returns what ends it. */
export function readPings({ command, clock, onSample, ...timing }: InstancePings): () => void {
  let lastLine = 0;
  let bootedMs = Number.POSITIVE_INFINITY;
  const agree = (upMs: number): void => {
    bootedMs = Math.min(bootedMs, clock.monotonic() - upMs);
  };
  const read = replyReader({ ...timing, onSample: (sample) => onSample({ ...sample, at: bootedMs + sample.at }) });
  const onLine = (line: string): void => {
    const now = NOW.exec(line)?.[1];
    if (now !== undefined) agree(Number(now) * 1000);
    const [, number = 0, up] = LINE.exec(line) ?? [];
    if (Number(number) <= lastLine) return;
    lastLine = Number(number);
    agree(Number(up) * 1000);
    read(line, Number(up) * 1000);
  };
  return keepLines({ command, clock, onLine });
}

/** Makes samples, on the instance's clock. A ping has failed when its reply is overdue, or a later one's has arrived. */
export function replyReader({ periodMs, deadlineMs, onSample }: Sampling): (line: string, upMs: number) => void {
  let dueMs: number | undefined;
  let sequence = -1;
  return (line, upMs) => {
    const failUntil = (endMs: number): void => {
      for (dueMs ??= upMs; dueMs < endMs; dueMs += periodMs)
        onSample({ at: dueMs, ms: deadlineMs, ok: false, error: 'timeout' });
    };
    const [, answered, ms] = REPLY.exec(line) ?? [];
    if (answered === undefined || Number(ms) > deadlineMs) return failUntil(upMs - deadlineMs);
    const at = upMs - Number(ms);
    if (Number(answered) !== sequence + 1) failUntil(at - periodMs / 2);
    [sequence, dueMs] = [Number(answered), at + periodMs];
    return onSample({ at, ms: Number(ms), ok: true });
  };
}
