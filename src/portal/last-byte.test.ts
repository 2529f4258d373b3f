import { expect, it } from 'vitest';
import { fakeClock } from '../lib/fake-clock.ts';
import { delayLastByte } from './last-byte.ts';

it('sends the last byte of a burst later, and that of a ping much later', async () => {
  const clock = fakeClock();
  const chunks: Buffer[] = [];
  const stream = delayLastByte(clock).on('data', (chunk: Buffer) => chunks.push(chunk));
  const sentAfter = async (ms: number): Promise<string> => {
    await clock.advance(ms);
    return Buffer.concat(chunks.splice(0)).toString();
  };
  stream.write('abc');
  expect(await sentAfter(6)).toBe('ab');
  stream.write('d');
  stream.write('ef');
  expect(await sentAfter(6)).toBe('cde');
  expect(await sentAfter(6)).toBe('f');
  stream.write('\u0004\0\u000C\0\0\0a ping of 12');
  expect(await sentAfter(200)).toMatch(/of 1$/);
  expect(await sentAfter(200)).toBe('2');
  stream.end('gh');
  expect(await sentAfter(0)).toBe('gh');
});
