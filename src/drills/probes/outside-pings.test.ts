// Lines as iputils prints them, one every 100 ms.
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { pingReader, startPings } from './outside-pings.ts';
import type { Sample } from './sample.ts';

const answer = (number: number, ms: number): string =>
  `64 bytes from 127.0.0.1: icmp_seq=${number} ttl=63 time=${ms} ms`;
const notYet = (number: number): string => `no answer yet for icmp_seq=${number}`;

function samplesOf(lines: readonly string[]): readonly (readonly [number, boolean])[] {
  const samples: Sample[] = [];
  let now = 0;
  const clock = { ...systemClock, monotonic: () => now };
  const read = pingReader({
    address: '127.0.0.1',
    periodMs: 100,
    deadlineMs: 250,
    clock,
    onSample: (sample) => samples.push(sample),
  });
  for (const line of lines) {
    now += 100;
    read(line);
  }
  return samples.map(({ at, ok }) => [at, ok]);
}

it('takes an answer that is slow and in time for a success, once', () => {
  expect(samplesOf([notYet(1), answer(1, 200), `${answer(1, 210)} (DUP!)`, ''])).toEqual([[0, true]]);
});

it('takes none, a late one and the word of a router for failures', () => {
  const unreachable = 'From 127.0.0.2 icmp_seq=2 Destination Host Unreachable';
  expect(samplesOf([notYet(1), notYet(2), answer(1, 300), unreachable])).toEqual([
    [0, false],
    [100, false],
  ]);
});

it('reads what the real ping says, and does not take its refusal for an outage', async () => {
  const samples: Sample[] = [];
  const onSample = (sample: Sample): void => void samples.push(sample);
  const pings = { address: '127.0.0.1', periodMs: 100, deadlineMs: 1000, clock: systemClock, onSample };
  onTestFinished(await startPings(pings));
  await expect.poll(() => samples.filter(({ ok }) => ok).length, { timeout: 5000 }).toBeGreaterThan(1);
  await expect(startPings({ ...pings, periodMs: Number.NaN })).rejects.toThrow('cannot be run');
});
