import { expect, it } from 'vitest';
import { timeLeft } from './estimate.ts';

it.each([
  [0, 200, 60, ''],
  [10, 200, 2, ''],
  [100, 200, 21, ', about 20 s left'],
  [199, 200, 21, ', about 5 s left'],
  [10, 200, 20, ', about 6 min left'],
])('after %i of %i in %i s says "%s"', (done, total, seconds, text) => {
  expect(timeLeft(done, total, seconds)).toBe(text);
});
