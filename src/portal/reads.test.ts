import { expect, it } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import { STATE_READS, listReads, stateReads } from './reads.ts';
import type { Read } from './reads.ts';

/** Reads that end only when they are released. */
function held(lane: Read) {
  const { promise, resolve } = Promise.withResolvers<string>();
  const begun: string[] = [];
  const ask = async (user: string, hasLeft = () => false) =>
    lane(user, hasLeft, async () => {
      begun.push(user);
      return promise;
    }).catch((error: { code: string }) => error.code);
  return { begun, ask, release: () => resolve('read') };
}

const settle = async () => new Promise((resolve) => setImmediate(resolve));

it('refuses a waiting class at once beyond a short queue, in which a user has one place', async () => {
  const { begun, ask, release } = held(stateReads(systemClock));
  const anna = Array.from({ length: 10 }, async () => ask('anna'));
  const others = Array.from({ length: 10 }, async (_, index) => ask(`s${index}`));
  await settle();
  expect(begun).toEqual(['anna']);
  release();
  expect((await Promise.all(others)).filter((outcome) => outcome === 'read')).toHaveLength(STATE_READS.waiting);
  await Promise.all(anna);
});

it('goes on with the next user while a read hangs, and still answers that one', async () => {
  const turn = Promise.withResolvers<void>();
  const { begun, ask, release } = held(stateReads({ sleep: async () => turn.promise }));
  const asked = [ask('anna'), ask('anna'), ask('ben')];
  await settle();
  expect(begun).toEqual(['anna']);
  turn.resolve();
  await settle();
  expect(begun).toEqual(['anna', 'ben']);
  release();
  expect(await Promise.all(asked)).toEqual(['read', 'read', 'read']);
});

it('leaves places for others beside a teacher, and reads no list for a client that has left', async () => {
  const { begun, ask, release } = held(listReads(6));
  let hasLeft = false;
  const teacher = Array.from({ length: 6 }, async () => ask('teacher'));
  const students = ['a', 'b', 'c'].map(async (user) => ask(user, () => hasLeft));
  await settle();
  expect(begun).toEqual(['teacher', 'teacher', 'teacher', 'teacher', 'a', 'b']);
  hasLeft = true;
  release();
  expect(await Promise.all(students)).toEqual(['read', 'read', 'busy']);
  expect(new Set(await Promise.all(teacher))).toEqual(new Set(['read']));
});
