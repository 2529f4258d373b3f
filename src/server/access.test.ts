// Links and log-ins over time, with a clock that a test moves.
import { expect, it } from 'vitest';
import { fakeClock } from '../lib/fake-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { Access } from './access.ts';
import type { Entry, PasswordTrouble, Visitor } from './access.ts';

const HOUR_MS = 3_600_000;

function visitorOf(access: Access, entry: Entry | PasswordTrouble): Visitor {
  const visitor = typeof entry === 'string' ? undefined : access.visitor(entry.session);
  if (visitor === undefined) throw new Error('not logged in');
  return visitor;
}

it('gives invited log-ins the name and the end of the one that began the chain', async () => {
  const clock = fakeClock();
  const access = new Access(clock, systemRandom);
  const linkOf = (entry: Entry | PasswordTrouble): string => access.inviteAs(visitorOf(access, entry), 'act', HOUR_MS);
  const ada = await access.enterAs('here', async () => ({ role: 'act', name: 'ada' }));
  await clock.advance(11.9 * HOUR_MS);
  const third = access.enter(linkOf(access.enter(linkOf(ada), 'here')), 'here');
  const unused = linkOf(third);
  expect(visitorOf(access, third).name).toBe('ada+invited');
  await clock.advance(0.2 * HOUR_MS);
  expect(() => visitorOf(access, third)).toThrow('not logged in');
  expect(access.enter(unused, 'here')).toBe('unknown');
});

it('ends a log-in after twelve hours, and a link for somebody else when its time is over', async () => {
  const clock = fakeClock();
  const access = new Access(clock, systemRandom);
  const entry = access.enter(access.invite('look'), 'here');
  const late = access.inviteAs(visitorOf(access, entry), 'act', 1000);
  if (typeof entry === 'string') throw new Error(entry);
  expect(access.visitor(entry.session)).toMatchObject({ role: 'look' });
  await clock.advance(11.9 * HOUR_MS);
  expect(access.visitor(entry.session)).toBeDefined();
  expect(access.enter(late, 'here')).toBe('unknown');
  await clock.advance(0.2 * HOUR_MS);
  expect(access.visitor(entry.session)).toBeUndefined();
});

it('limits wrong attempts for the rest of the minute, and accepts a valid link all the same', async () => {
  const clock = fakeClock();
  const access = new Access(clock, systemRandom);
  const link = access.invite('act');
  const guesses = Array.from({ length: 12 }, (_, index) => access.enter(`guess ${index}`, 'there'));
  expect(guesses.map((said) => (said === 'too-many' ? said : 'wrong'))).toEqual([
    ...Array.from({ length: 10 }, () => 'wrong'),
    'too-many',
    'too-many',
  ]);
  for (let index = 0; index < 100; index += 1) access.enter('guess', `address ${index}`);
  expect(access.enter('guess', 'elsewhere')).toBe('too-many');
  expect(access.enter(link, 'there')).toMatchObject({ role: 'act' });
  await clock.advance(60_000);
  expect(access.enter('guess', 'there')).toBe('unknown');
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
