// How often a host is looked at, and when it is taken for away.
import { expect, it } from 'vitest';
import { fakeClock } from '../../lib/fake-clock.ts';
import { FakeTransport } from '../../remote/fake.ts';
import type { FakeHandler } from '../../remote/fake.ts';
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

it('looks at hosts that share their CPUs in turn, and less often', async () => {
  const clock = fakeClock();
  const zero = clock.monotonic();
  const hosts = ['cmp1', 'cmp2', 'cmp3', 'cmp4'];
  const began: number[] = [];
  const watch = watchHosts({
    transport: new FakeTransport(new Map(hosts.map((host) => [host, () => ({ code: 0, stdout: '', stderr: '' })]))),
    clock,
    hosts,
    every: 5000,
    atOnce: 2,
    async look(_session, signal) {
      began.push((clock.monotonic() - zero) / 1000);
      await clock.sleep(1000, signal);
    },
  });
  for (let passed = 0; passed < 15_000; passed += 500) await clock.advance(500);
  await watch.close();
  expect(began.map((at) => at - (began[0] ?? 0))).toEqual([0, 0, 1, 1, 11, 11]);
});

/** Seconds after which ctl2 is away, when it hangs or not from the start, and ctl1 misses its echoes after one. */
async function awayAfter(ctl2: { readonly hangs: boolean; readonly missed: boolean }): Promise<number | undefined> {
  const clock = fakeClock();
  const zero = clock.now();
  const after = async (seconds: number, stdout: string, signal: AbortSignal) =>
    clock.sleep(seconds * 1000, signal).then(() => ({ code: 0, stdout, stderr: '' }));
  const handlers = new Map<string, FakeHandler>([
    ['ctl1', ({ text }, signal) => after(text.includes('10.0.0.2') ? 1 : 0, ctl2.missed ? '10.0.0.2\n' : '', signal)],
    ['ctl2', (_script, signal) => after(ctl2.hangs ? 1000 : 0.1, '', signal)],
  ]);
  const watch = watchHosts({
    transport: new FakeTransport(handlers),
    clock,
    hosts: ['ctl1', 'ctl2'],
    every: 5000,
    witnesses: { hosts: ['ctl1'], addresses: new Map([['ctl2', '10.0.0.2']]) },
    look: async (session, signal) => session.run({ text: ':' }, signal),
  });
  for (let passed = 0; passed < 10_000; passed += 100) await clock.advance(100);
  const since = watch.views()[1]?.away?.since;
  await watch.close();
  return since === undefined ? undefined : (since - zero) / 1000;
}

it('knows sooner that a host is away when a witness misses its echoes', async () => {
  expect(await awayAfter({ hangs: true, missed: false })).toBeCloseTo(4, 0);
  expect(await awayAfter({ hangs: true, missed: true })).toBeLessThan(2);
});

it('believes no witness against a host that answers', async () => {
  expect(await awayAfter({ hangs: false, missed: true })).toBeUndefined();
});
