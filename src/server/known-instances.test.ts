import { expect, it } from 'vitest';
import type { ApiCall, Session } from '../openstack/session.ts';
import { KnownInstances } from './known-instances.ts';

it('asks only for changes between whole lists, and drops deleted instances', async () => {
  let now = Date.parse('2027-01-05T12:00:00Z');
  let answer: Record<string, string> = { a: 'ACTIVE', b: 'ACTIVE', c: 'ACTIVE' };
  const asked: (string | undefined)[] = [];
  const request = async (_service: string, { path }: ApiCall) => {
    asked.push(/changes-since=([^&]+)/.exec(path)?.[1]);
    now += 10_000;
    return { servers: Object.entries(answer).map(([id, status]) => ({ id, status, flavor: {}, addresses: {} })) };
  };
  const known = new KnownInstances({ now: () => now, monotonic: () => now });
  const statuses = async () =>
    (await known.refreshed({ request } as unknown as Session)).map(({ id, status }) => `${id} ${status}`);
  await statuses();
  answer = { b: 'SHUTOFF', c: 'DELETED', d: 'BUILD' };
  expect(await statuses()).toEqual(['a ACTIVE', 'b SHUTOFF', 'd BUILD']);
  answer = {};
  expect(await statuses()).toEqual(['a ACTIVE', 'b SHUTOFF', 'd BUILD']);
  now += 170_000;
  answer = { d: 'ACTIVE' };
  expect(await statuses()).toEqual(['d ACTIVE']);
  expect(asked).toEqual([undefined, '2027-01-05T11:59:30.000Z', '2027-01-05T11:59:40.000Z', undefined]);
});
