// The object workload: writes numbered objects, and reads an earlier one beside each. All acknowledged ones are read again at
// the end. An object is lost if the store ever answers that it is not there, or with other content; no answer proves nothing.
// The store deletes the objects by itself after two hours.
// Upstream: https://docs.openstack.org/api-ref/object-store/#objects
import { limiter } from '../../lib/limit.ts';
import type { Clock } from '../../model/clock.ts';
import { networkErrorKind } from '../../net/net-error.ts';
import { ApiError, isStatus } from '../../openstack/api-error.ts';
import type { Session } from '../../openstack/session.ts';
import type { Outcome } from './keystone.ts';
import type { RecordCount } from './sample.ts';

export interface ObjectSet {
  /** Never rejects. */
  ask(deadlineMs: number): Promise<Outcome>;
  settle(): Promise<RecordCount>;
}

const CONTAINER = '/hastack-drill';
const EXPIRY = { 'x-delete-after': '7200' };
/** A probe process has 70 s to stop. */
const SETTLE_MS = 50_000;
const READ_MS = 10_000;
const AT_ONCE = 8;

export async function objectSet(session: Session, run: string, clock: Clock): Promise<ObjectSet> {
  await session.request('object', { method: 'PUT', path: CONTAINER });
  const acknowledged: number[] = [];
  const lost = new Set<number>();
  let next = 0;
  const pathOf = (n: number): string => `${CONTAINER}/${run}-${n}`;
  const write = async (n: number, deadlineMs: number): Promise<undefined> => {
    await session.request('object', { method: 'PUT', path: pathOf(n), body: { n }, headers: EXPIRY, deadlineMs });
    acknowledged.push(n);
  };
  const read = async (n: number | undefined, deadlineMs: number): Promise<Outcome> => {
    if (n === undefined) return undefined;
    const found = await session
      .request<{ readonly n?: number } | undefined>('object', { path: pathOf(n), deadlineMs })
      .catch((error: unknown) => {
        if (!isStatus(error, 404) && !(error instanceof SyntaxError)) throw error;
      });
    if (found?.n === n) return undefined;
    lost.add(n);
    return 'lost';
  };
  return {
    ask: async (deadlineMs) => {
      const n = (next += 1);
      const both = [write(n, deadlineMs), read(acknowledged[Math.floor(acknowledged.length / 2)], deadlineMs)];
      return (await Promise.all(both.map(async (each) => each.catch(kindOf)))).find((error) => error !== undefined);
    },
    settle: async () => {
      const [limit, end] = [limiter(AT_ONCE), clock.monotonic() + SETTLE_MS];
      const check = async (n: number) => (clock.monotonic() < end ? read(n, READ_MS).catch(kindOf) : 'late');
      const outcomes = await Promise.all(acknowledged.map(async (n) => limit(async () => check(n))));
      const unread = outcomes.filter((outcome) => outcome !== undefined && outcome !== 'lost').length;
      return { acknowledged: acknowledged.length, lost: lost.size, unread };
    },
  };
}

function kindOf(error: unknown): string {
  if (error instanceof ApiError) return `http-${error.status}`;
  return networkErrorKind(error instanceof Error ? (error.cause ?? error) : error);
}
