// Links and log-ins over time, with a clock that a test moves.
import { expect, it } from 'vitest';
import { fakeClock } from '../lib/fake-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { Access } from './access.ts';

const HOUR_MS = 3_600_000;

it('ends a log-in after twelve hours, and a link for somebody else when its time is over', async () => {
  const clock = fakeClock();
  const access = new Access(clock, systemRandom);
  const entry = access.enter(access.invite('look'), 'here');
  const late = access.invite('act', 1000);
  if (typeof entry === 'string') throw new Error(entry);
  expect(access.visitor(entry.session)).toMatchObject({ role: 'look' });
  await clock.advance(11.9 * HOUR_MS);
  expect(access.visitor(entry.session)).toBeDefined();
  expect(access.enter(late, 'here')).toBe('unknown');
  await clock.advance(0.2 * HOUR_MS);
  expect(access.visitor(entry.session)).toBeUndefined();
});

it('lets nobody in from where ten wrong links came, for the rest of the minute', async () => {
  const clock = fakeClock();
  const access = new Access(clock, systemRandom);
  const link = access.invite('act');
  const guesses = Array.from({ length: 12 }, (_, index) => access.enter(`guess ${index}`, 'there'));
  expect(guesses.map((said) => (said === 'too-many' ? said : 'wrong'))).toEqual([
    ...Array.from({ length: 10 }, () => 'wrong'),
    'too-many',
    'too-many',
  ]);
  expect(access.enter(link, 'there')).toBe('too-many');
  expect(access.enter(access.invite('look'), 'elsewhere')).toMatchObject({ role: 'look' });
  await clock.advance(60_000);
  expect(access.enter(link, 'there')).toMatchObject({ role: 'act' });
});

it('has Keystone asked ten times a minute for one who guesses, also when he asks all at once', async () => {
  const access = new Access(fakeClock(), systemRandom);
  let asked = 0;
  const guess = async () => {
    asked += 1;
    return 'wrong' as const;
  };
  const right = async () => ({ role: 'act', name: 'ada' }) as const;
  for (let turn = 0; turn < 12; turn += 1) expect(await access.enterAs('there', right)).toMatchObject({ role: 'act' });
  const said = await Promise.all(Array.from({ length: 30 }, async () => access.enterAs('there', guess)));
  expect([asked, said.filter((each) => each === 'too-many').length]).toEqual([10, 20]);
});
