// The scripts of instances in a real shell, with a file for the volume.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { readRecords, volumeRecords, writeRecords, type Recorder } from './volume-records.ts';

const directory = mkdtempSync(join(tmpdir(), 'hastack-records-'));
const volume = join(directory, 'volume');
const recorder: Recorder = {
  writes: ['sh', '-c', writeRecords(volume, 'now')],
  reads: ['sh', '-c', readRecords(volume, 'now')],
};
const sectors = (...records: readonly string[]): string =>
  records.map((each) => `${each}\n`.padEnd(512, '\0')).join('');

beforeEach(() => writeFileSync(volume, ''));
afterAll(() => rmSync(directory, { recursive: true }));

async function afterOneRecord(then: () => void) {
  const records = volumeRecords([recorder], systemClock);
  expect(await records.ask(10_000)).toBeUndefined();
  then();
  return records.settle();
}

it('goes on after what an earlier boot wrote, and over what an earlier drill did', async () => {
  writeFileSync(volume, sectors('now 0:a', 'now 1:a', 'before 2:a', 'before 3:a'));
  expect(await afterOneRecord(() => undefined)).toMatchObject({ lost: 0, unread: 0 });
  expect(readFileSync(volume, 'utf8').replaceAll('\0', '')).toMatch(/^now 0:a\nnow 1:a\nnow 2:\w{8}\n/);
});

it.each([
  ['is gone', ''],
  ['was overwritten by another copy of the instance', sectors('now 0:other')],
])('counts a record as lost that %s', async (_title, content) => {
  expect((await afterOneRecord(() => writeFileSync(volume, content))).lost).toBeGreaterThan(0);
});

it('waits for all, and says whose volume cannot be read', async () => {
  const records = volumeRecords([recorder, { writes: ['false'], reads: ['false'] }], systemClock);
  expect(await records.ask(500)).toBe('timeout');
  expect((await records.settle()).unread).toBe(1);
});
