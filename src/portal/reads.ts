// Limits the reads that pages repeat by themselves. A class that waits for its desktops would otherwise queue in Nova until
// every request times out, among them the teacher's Start all. No user can take all places.
import { limiter } from '../lib/limit.ts';
import type { Clock } from '../model/clock.ts';
import { Refusal } from './refusal.ts';
import { shares } from './shares.ts';

export type Read = <T>(userId: string, hasLeft: () => boolean, read: () => Promise<T>) => Promise<T>;

interface Limits {
  readonly atOnce: number;
  readonly waiting: number;
}

/**
 * Students' own projects have a queue apart, or a teacher would wait behind her whole class for each of its projects.
 * Of the others, a user takes at most the four that a page asks for.
 */
export const LISTS_AT_ONCE = { own: 2, others: 5 } as const;
/** By a page that waits for its screen. Beyond these, it is refused at once and backs off. A longer queue would outlast its deadline. */
export const STATE_READS = { atOnce: 1, waiting: 3 } as const;
/** Before a screen is set up: a class reconnects together after a failover. The wait for a setup (setups.ts) bounds this queue. */
export const SCREEN_READS = { atOnce: 4, waiting: Infinity } as const;
/** A read that takes longer goes on without its place: a frozen API worker must not keep every other screen closed. */
const STATE_READ_TURN_MS = 3000;

/** Of one project's desktops. They wait in turn. */
export function listReads(atOnce: number): Read {
  const [ofUser, turn] = [shares(4), limiter(atOnce)];
  return async (userId, hasLeft, read) => ofUser(userId, async () => turn(async () => unlessLeft(hasLeft, read)));
}

/** Of one desktop. */
export function stateReads(clock: Pick<Clock, 'sleep'>, { atOnce, waiting }: Limits = STATE_READS): Read {
  const [ofUser, turn] = [shares(1), shares(atOnce, { length: waiting, refusal: 'busy' })];
  const begin = async <T>(read: () => Promise<T>): Promise<{ readonly answer: Promise<T> }> => {
    const [answer, done] = [read(), new AbortController()];
    await Promise.race([answer, clock.sleep(STATE_READ_TURN_MS, done.signal)]).finally(() => done.abort());
    return { answer };
  };
  return async (userId, hasLeft, read) =>
    ofUser(userId, async () => (await turn('', async () => begin(async () => unlessLeft(hasLeft, read)))).answer);
}

async function unlessLeft<T>(hasLeft: () => boolean, read: () => Promise<T>): Promise<T> {
  if (hasLeft()) throw new Refusal('busy', 'the client gave up while it waited');
  return read();
}
