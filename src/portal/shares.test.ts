import { expect, it } from 'vitest';
import { shares } from './shares.ts';

it('makes a key wait for its own tasks only, also after one has failed', async () => {
  const share = shares(1);
  const started: string[] = [];
  let fail = (_error: Error): void => undefined;
  const first = share('anna', async () => new Promise((_resolve, reject) => (fail = reject)));
  const second = share('anna', async () => started.push('anna'));
  await share('ben', async () => started.push('ben'));
  expect(started).toEqual(['ben']);
  fail(new Error('no answer'));
  await expect(first).rejects.toThrow('no answer');
  await second;
  expect(started).toEqual(['ben', 'anna']);
});
