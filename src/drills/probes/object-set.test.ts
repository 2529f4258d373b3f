// The object workload against a store that forgets, garbles and fails on request.
import { expect, it } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { ApiError } from '../../openstack/api-error.ts';
import type { ApiCall, Session } from '../../openstack/session.ts';
import { objectSet } from './object-set.ts';

it('counts as lost what was acknowledged and is gone or changed, and as unread what gets no answer', async () => {
  const stored = new Map<string, unknown>();
  const failing = new Set(['/hastack-drill/run-2']);
  const request = (_service: string, { method, path, body }: ApiCall): Promise<unknown> => {
    const refuse = (status: number) => Promise.reject(new ApiError(path, { status, headers: {}, body: '' }));
    if (failing.has(path)) return refuse(503);
    if (method === 'PUT') return Promise.resolve(void stored.set(path, body));
    return stored.has(path) ? Promise.resolve(stored.get(path)) : refuse(404);
  };
  const set = await objectSet({ request } as Session, 'run', systemClock);
  const outcomes = await Promise.all([1, 2, 3, 4, 5].map(async () => set.ask(1000)));
  expect(outcomes).toEqual([undefined, 'http-503', undefined, undefined, undefined]);
  expect(await set.settle()).toEqual({ acknowledged: 4, lost: 0, unread: 0 });
  stored.delete('/hastack-drill/run-1');
  stored.set('/hastack-drill/run-3', { n: 4 });
  failing.add('/hastack-drill/run-5');
  expect(await set.settle()).toEqual({ acknowledged: 4, lost: 2, unread: 1 });
});
