import { expect, it } from 'vitest';
import { fill } from './fill.ts';

it('fills every occurrence and leaves other uses of @ alone', () => {
  expect(fill('@A@ "$@" ${x%%@*} @A@@B_2@', { A: 'a', B_2: 0 })).toBe('a "$@" ${x%%@*} a0');
});

it('inserts values verbatim', () => {
  expect(fill('@A@ @B@', { A: "@B@ $& $' $$", B: '' })).toBe("@B@ $& $' $$ ");
});

it('refuses a missing or an unused value', () => {
  expect(() => fill('@A@', {})).toThrow('no value for @A@');
  expect(() => fill('@A@', { A: 1, B: 2 })).toThrow('no placeholder for B');
});
