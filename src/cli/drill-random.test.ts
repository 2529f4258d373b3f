import { expect, it } from 'vitest';
import { planOf } from './drill-random.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

it.each([
  ['--seed 7', '--seed has no effect without --random'],
  ['--random haproxy-killed', 'cannot be combined with haproxy-killed'],
  ['--random --strict', 'cannot be combined with --strict'],
  ['--random --for 60', '--for 60 is not a duration'],
  ['--random --faults 0', 'whole number from 1'],
  ['--random --seed 1.5', 'whole number from 0'],
  ['--random --recover-within 1h', 'at most 25min'],
])('refuses drill %s', async (words, message) => {
  const world = fakeWorld();
  expect(await runCli(['drill', '--lab', ...words.split(' ')], world)).toBe(2);
  expect(world.printed.err).toContain(message);
});

it('replays with the seed, round and state of the run', async () => {
  const plan = await planOf(
    { flags: { seed: 0, for: '1h', round: 3, state: 'my state' }, world: fakeWorld() },
    'a.yaml',
  );
  expect(plan).toMatchObject({ seconds: 3600, faults: Infinity, firstRound: 3 });
  expect(plan.replay(12)).toBe("hastack drill --lab --random --seed 0 --faults 12 --round 3 --state 'my state' a.yaml");
});
