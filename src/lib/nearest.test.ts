import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { editDistance, nearest, nearestAmong } from './nearest.ts';

describe('nearest', () => {
  const keys = ['cluster', 'release', 'networks', 'vips', 'hosts', 'availability', 'services', 'config'];

  it.each([
    ['hots', 'hosts'],
    ['netwroks', 'networks'],
    ['Service', 'services'],
    ['availabilty', 'availability'],
    ['vip', 'vips'],
    ['hosts', 'hosts'],
    ['kubernetes', undefined],
    ['x', undefined],
    ['', undefined],
  ])('%j: %s', (word, expected) => {
    expect(nearest(word, keys)).toBe(expected);
  });

  it('does not spend time on long words', () => {
    expect(nearest('x'.repeat(10_000), ['x'.repeat(10_001)])).toBeUndefined();
  });
});

describe('editDistance', () => {
  it('counts one for each kind of typing error', () => {
    expect(['abcd', 'abd', 'axc', 'acb', 'abc'].map((word) => editDistance('abc', word))).toEqual([1, 1, 1, 1, 0]);
  });

  it('is symmetric, zero only for equal words and never more than the longer word', async () => {
    const word = fc.string({ maxLength: 8, unit: fc.constantFrom('a', 'b', 'c') });
    await fc.assert(
      fc.property(word, word, (a, b) => {
        const distance = editDistance(a, b);
        expect(distance).toBe(editDistance(b, a));
        expect(distance === 0).toBe(a === b);
        expect(distance).toBeLessThanOrEqual(Math.max(a.length, b.length));
      }),
    );
  });
});

describe('many words', () => {
  it('a limit changes no distance below it', async () => {
    const word = fc.stringMatching(/^[abc]{0,7}$/);
    await fc.assert(
      fc.property(word, word, fc.nat(4), (a, b, most) => {
        const whole = editDistance(a, b);
        expect(editDistance(a, b, most)).toBe(whole > most ? Infinity : whole);
      }),
    );
  });

  it('are guessed at up to 500, and the known ones stay known', () => {
    const guess = nearestAmong(['availability']);
    const found = Array.from({ length: 501 }, (_, at) => guess(`availability${at}`));
    expect(found.indexOf(undefined)).toBe(500);
    expect([guess('availability'), guess('availability7')]).toEqual(['availability', 'availability']);
  });
});
