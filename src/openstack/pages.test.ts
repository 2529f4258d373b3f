// Lists of Keystone and Nova that end without a link.
import { afterEach, beforeEach, expect, it } from 'vitest';
import { systemClock } from '../lib/system-clock.ts';
import { httpClient } from '../net/http.ts';
import type { FakeCloud } from '../operations/testing/fake-cloud.ts';
import { objectCloud } from '../operations/testing/fake-objects.ts';
import { insert } from '../operations/testing/fake-state.ts';
import { settingsFor } from '../operations/testing/verify-bench.ts';
import { listAll } from './pages.ts';
import { openSession } from './session.ts';
import type { Session } from './session.ts';

const client = httpClient({ clock: systemClock, connection: 'fresh' });
let cloud: FakeCloud;
let admin: Session;
beforeEach(async () => {
  cloud = await objectCloud();
  admin = await openSession(client, settingsFor(cloud).admin);
});
afterEach(async () => cloud.close());

const USERS = { path: '/users', key: 'users' };
const answering = (answer: object): Session => ({ ...admin, request: async <T>() => answer as T });

it.each([
  ['projects', 999, 1],
  ['projects', 2500, 3],
  ['users', 1000, 2],
  ['groups', 1001, 2],
])('lists all %s of a domain that has %i, in %i requests', async (key, count, requests) => {
  const ids = Array.from({ length: count }, (_, index) => {
    insert(cloud.state, key, { name: `other${index}`, domain_id: 'default' });
    return insert(cloud.state, key, { name: `n${index}`, domain_id: 'campus' }).id;
  });
  const before = cloud.requests();
  const found = await listAll<{ readonly id: string }>(admin, 'identity', { path: `/${key}?domain_id=campus`, key });
  expect(found.map(({ id }) => id)).toEqual(ids);
  expect(cloud.requests() - before).toBe(requests);
});

it('lists each user once where Keystone ignores the marker, as with LDAP', async () => {
  const users = Array.from({ length: 1200 }, (_, index) => ({ id: String(index) }));
  expect(await listAll(answering({ users, links: { next: null } }), 'identity', USERS)).toEqual(users);
});

it.each([null, '/v3/users?marker=a&limit=1'])('refuses a list that Keystone has truncated (next: %s)', async (next) => {
  const limited = answering({ users: [{ id: 'a' }], links: { next }, truncated: true });
  await expect(listAll(limited, 'identity', USERS)).rejects.toThrow('list_limit');
});

/** As Nova, with 100 entries on a page: `scheduling` are both build requests and rows of the cell. */
function nova(scheduling: readonly string[], active: readonly string[]): Session {
  const request = async <T>(_service: string, { path }: { readonly path: string }) => {
    const marker = new URLSearchParams(path.split('?')[1]).get('marker') ?? '';
    const rows = [...scheduling, ...active];
    const both = [...scheduling, ...rows];
    const ids = new Set(both.slice(marker === '' ? 0 : both.indexOf(marker) + 1).slice(0, 100));
    const servers = [...ids].map((id) => ({ id, status: scheduling.includes(id) ? 'BUILD' : 'ACTIVE' }));
    const links = [{ rel: 'next', href: `/servers/detail?marker=${servers.at(-1)?.id}` }];
    return { servers, ...(servers.length === 100 && { servers_links: links }) } as T;
  };
  return { ...admin, request };
}

it.each([
  [1, 250],
  [50, 10],
  [0, 150],
])('lists each instance once while Nova schedules %i, beside %i others', async (building, running) => {
  const scheduling = Array.from({ length: building }, (_, index) => `new${index}`);
  const active = Array.from({ length: running }, (_, index) => `old${index}`);
  const call = { path: '/servers/detail?all_tenants=1', key: 'servers' };
  const found = await listAll<{ readonly id: string }>(nova(scheduling, active), 'compute', call);
  expect(found.map(({ id }) => id)).toEqual([...scheduling, ...active]);
});
