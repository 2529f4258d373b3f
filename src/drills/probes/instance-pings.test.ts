// The script really runs, in a shell of this machine, where ping is played: it answers unless told not to.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { pingForEver, readPings, replyReader } from './instance-pings.ts';
import type { Sample } from './sample.ts';

let folder: string;
let end: (() => void) | undefined;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hastack-pings-'));
});
afterEach(() => {
  end?.();
  // Its loop ends when it can no longer write.
  rmSync(folder, { recursive: true, force: true });
});

const PLAYED = (silent: string) =>
  `ping() { s=0; while [ -d '${folder}' ]; do [ -e '${silent}' ] || echo "64 bytes from $3: seq=$s ttl=64 time=0.\${s}1 ms"; s=$((s + 1)); sleep $2; done; }\n`;

it('hears of every ping once, also of those while nobody was listening', async () => {
  const silent = join(folder, 'silent');
  const samples: Sample[] = [];
  const script = pingForEver('10.0.0.5', 100)
    .replaceAll('/tmp/', `${folder}/`)
    .replaceAll('while :', `while [ -d '${folder}' ]`)
    // The connection breaks again and again. `timeout tail` would leave the tail behind when it is killed.
    .replace('exec tail', '(sleep 0.4; kill $$$$) >/dev/null 2>&1 & exec tail');
  const command = ['sh', '-c', PLAYED(silent) + script] as const;
  end = readPings({
    command,
    periodMs: 100,
    deadlineMs: 300,
    clock: systemClock,
    onSample: (sample) => samples.push(sample),
  });
  await vi.waitFor(() => expect(samples.length).toBeGreaterThan(3), { timeout: 5000 });
  writeFileSync(silent, '');
  await vi.waitFor(() => expect(samples.filter(({ ok }) => !ok).length).toBeGreaterThan(3), { timeout: 5000 });
  rmSync(silent);
  await vi.waitFor(() => expect(samples.at(-1)?.ok).toBe(true), { timeout: 5000 });
  expect(samples[0]).toMatchObject({ ok: true, ms: 0.01 });
  const times = samples.map(({ at }) => Math.round(at)).toSorted((a, b) => a - b);
  const gaps = times.slice(1).map((at, index) => at - (times[index] ?? 0));
  // One per period: none twice, none missing while the connection was away.
  const replies = samples.filter(({ ok }) => ok).map(({ ms }) => ms);
  expect(replies).toEqual([...new Set(replies)]);
  expect(Math.max(...gaps)).toBeLessThan(400);
});

const reply = (sequence: number, ms = 0) => `64 bytes from 10.0.0.5: seq=${sequence} ttl=64 time=${ms} ms`;

it.each<[string, Record<number, string>, string]>([
  ['one lost ping', { 0: reply(0), 1000: reply(2) }, '0 !500 1000'],
  ['a sender that was late', { 0: reply(0), 1200: reply(1) }, '0 1200'],
  ['an outage without an end', { 0: reply(0), 1000: '', 2000: '', 3000: '' }, '0 !500 !1000 !1500'],
  ['an outage that ends', { 0: reply(0), 2000: '', 2500: reply(5) }, '0 !500 !1000 !1500 !2000 2500'],
  ['a reply after the deadline', { 0: reply(0), 1700: reply(1, 1200), 1710: reply(2, 710) }, '0 !500 1000'],
  ['a duplicate reply', { 0: reply(0), 10: `${reply(0, 10)} (DUP!)` }, '0'],
  ['no reply at all', { 0: 'PING 10.0.0.5', 2000: '' }, '!0 !500'],
])('samples %s', (_name, lines, wanted) => {
  const seen: string[] = [];
  const read = replyReader({
    periodMs: 500,
    deadlineMs: 1000,
    onSample: ({ at, ok }) => seen.push(`${ok ? '' : '!'}${at}`),
  });
  for (const [upMs, line] of Object.entries(lines)) read(line, Number(upMs));
  expect(seen.join(' ')).toBe(wanted);
});
