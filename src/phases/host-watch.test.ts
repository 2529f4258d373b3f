// How often a host is looked at.
import { expect, it } from 'vitest';
import { fakeClock } from '../lib/fake-clock.ts';
import { FakeTransport } from '../remote/fake.ts';
import { watchHosts } from './host-watch.ts';

/** Seconds at which the first looks begin, when they take so long. */
async function begins(takes: readonly number[]): Promise<readonly number[]> {
  const clock = fakeClock();
  const zero = clock.monotonic();
  const began: number[] = [];
  const watch = watchHosts({
    transport: new FakeTransport(new Map([['ctl1', () => ({ code: 0, stdout: '', stderr: '' })]])),
    clock,
    hosts: ['ctl1'],
    every: 5000,
    async look(_session, signal) {
      const seconds = takes[began.length] ?? 1000;
      began.push((clock.monotonic() - zero) / 1000);
      await clock.sleep(seconds * 1000, signal);
    },
  });
  for (let passed = 0; passed < 100_000; passed += 500) await clock.advance(500);
  await watch.close();
  return began.map((at) => at - (began[0] ?? 0));
}

it('asks a quick host as often as it was told', async () => {
  expect(await begins([0.5, 0.5])).toEqual([0, 5, 10]);
});

it('leaves a slow host alone for most of the time', async () => {
  expect(await begins([4, 4])).toEqual([0, 24, 48]);
});

it('asks soon again after a look that waited for a time-out', async () => {
  expect(await begins([0.5, 25])).toEqual([0, 5, 32.5]);
});
