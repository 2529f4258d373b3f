import { expect, it } from 'vitest';
import { termsOf } from './course-terms.ts';
import { fakeWorld } from './fake-world.ts';

function terms(flags: object, answers: boolean[] = []) {
  const world = { ...fakeWorld({}), interactive: true };
  return termsOf({ flags, world }, { around: async (ask) => ask(), ask: async () => answers.shift() ?? false });
}

it.each([
  [[true], 'new-term'],
  [[false, true], 'extend'],
  [[false, false], undefined],
])('takes the answers %j for %s', async (answers, meaning) => {
  const { ask = expect.unreachable('no question') } = terms({}, answers);
  expect(await ask('algo', 'it had ended')).toBe(meaning);
});

it('does not ask with --yes or --json, and refuses flags that cannot be followed', () => {
  expect([terms({ yes: true }).ask, terms({ json: true }).ask]).toEqual([undefined, undefined]);
  expect(() => terms({ extend: ['algo'], newTerm: ['algo'] })).toThrow('both');
  expect(() => terms({ limit: ['ctl1'], newTerm: ['algo'] })).toThrow('--limit');
});
