// A project is emptied on a server that answers as the services do, and says what it waits for.
import { afterEach, beforeEach, expect, it } from 'vitest';
import { httpClient } from '../../net/http.ts';
import { openSession } from '../../openstack/session.ts';
import { fakeCloud } from '../testing/fake-cloud.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { insert, table } from '../testing/fake-state.ts';
import { fastClock } from '../testing/verify-bench.ts';
import { markOf } from './mark.ts';
import { removeProject } from './remove-project.ts';

let cloud: FakeCloud;
beforeEach(async () => {
  cloud = await fakeCloud();
});
afterEach(async () => cloud.close());

it('names what is left until it has gone', async () => {
  const mark = markOf('campus');
  const { id } = insert(cloud.state, 'projects', { name: 'old', tags: [mark.tag] });
  const instance = insert(cloud.state, 'servers', { name: 'web', project_id: id });
  insert(cloud.state, 'snapshots', { name: 'its', project_id: id });
  insert(cloud.state, 'snapshots', { name: 'of another', project_id: 'other' });
  cloud.fail(/DELETE \/compute\/v2\.1\/servers/);
  const client = httpClient({ clock: fastClock, connection: 'fresh' });
  const login = { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret', project: { name: 'admin' } };
  const session = await openSession(client, login);
  const waits: string[] = [];
  const emit = (event: { readonly event: string; readonly what?: string }): void => {
    if (event.what?.includes('snapshot') === true) return;
    waits.push(`${event.event}: ${event.what}`);
    table(cloud.state, 'servers').delete(instance.id);
  };
  const found = { kind: 'project', key: 'Default/old', id, made: true, fields: {} } as const;
  await removeProject({ session, mark, clock: fastClock, signal: undefined }, { client, login, emit }, found);
  await client.close();
  expect(waits).toEqual([expect.stringMatching(/^waiting: project old to be empty: instance web /)]);
  expect([...table(cloud.state, 'snapshots').values()].map(({ name }) => name)).toEqual(['of another']);
  expect(table(cloud.state, 'projects').has(id)).toBe(false);
}, 60_000);
