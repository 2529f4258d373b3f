// A project is emptied on a server that answers as the services do, and says what it waits for.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { httpClient } from '../../net/http.ts';
import { openSession } from '../../openstack/session.ts';
import { fakeCloud } from '../testing/fake-cloud.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { ALL_SERVICES, insert, table } from '../testing/fake-state.ts';
import { one, rows } from '../testing/fake-table.ts';
import { fastClock, settingsFor } from '../testing/verify-bench.ts';
import { livesIn } from './inhabitants.ts';
import { markOf } from './mark.ts';
import { obstaclesTo } from './obstacles.ts';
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

it('deletes stacks as a temporary member, and stops before anything else when Heat refuses', async () => {
  const mark = markOf('campus');
  const { id } = insert(cloud.state, 'projects', { name: 'old', tags: [mark.tag] });
  insert(cloud.state, 'stacks', { name: 'lab', project_id: id });
  insert(cloud.state, 'volumes', { name: 'data', project_id: id });
  const client = httpClient({ clock: fastClock, connection: 'fresh' });
  const login = settingsFor(cloud).admin;
  const making = { session: await openSession(client, login), mark, clock: fastClock, signal: undefined };
  const requests = vi.spyOn(client, 'request');
  const found = { kind: 'project', key: 'Default/old', id, made: true, fields: {} } as const;
  const remove = async () => removeProject(making, { client, login, emit: () => undefined }, found);
  cloud.fail(/^DELETE .*stacks/, 1, 403);
  await expect(remove()).rejects.toThrow(/^stack lab .* was not deleted/);
  expect(cloud.left()).toContain('volumes data');
  await remove();
  expect(cloud.left()).toEqual([]);
  const deleters = requests.mock.calls
    .filter(([{ method, url }]) => method === 'DELETE' && url.includes('/stacks/'))
    .map(([{ headers }]) => cloud.state.tokens.get(headers?.['x-auth-token'] ?? '')?.user.name);
  expect(deleters).toEqual([`hastack-cleanup-${id}`, `hastack-cleanup-${id}`]);
}, 60_000);

it('keeps a project that has containers, with all that is in it', async () => {
  const mark = markOf('campus');
  const { id } = insert(cloud.state, 'projects', { name: 'old', tags: [mark.tag] });
  insert(cloud.state, 'containers', { name: 'theses', project_id: id });
  insert(cloud.state, 'objects', { name: 'draft', container: 'theses', project_id: id });
  insert(cloud.state, 'volumes', { name: 'data', project_id: id });
  const client = httpClient({ clock: fastClock, connection: 'fresh' });
  const login = settingsFor(cloud).admin;
  const making = { session: await openSession(client, login), mark, clock: fastClock, signal: undefined };
  const found = { kind: 'project', key: 'Default/old', id, made: true, fields: {} } as const;
  const remove = async () => removeProject(making, { client, login, emit: () => undefined }, found);
  cloud.fail(/^GET .*AUTH_/, 1, 500);
  await expect(remove()).rejects.toThrow(/500/);
  await expect(remove()).rejects.toThrow(/has the container "theses"/);
  expect(cloud.left()).toEqual(expect.arrayContaining(['volumes data', 'objects draft', 'projects old']));

  for (const user of table(cloud.state, 'users').values()) user['reseller'] = true;
  const obstacles = await obstaclesTo({ mark, session: await openSession(client, login) }, found);
  expect(obstacles.map(({ text }) => text)).toContain(`its object storage (AUTH_${id}) has 1 container with 1 object`);
}, 60_000);

it("names and deletes its alarms, and no other project's", async () => {
  await cloud.close();
  cloud = await fakeCloud({
    services: [...ALL_SERVICES, 'alarming'],
    routes: [
      ['GET /alarming/v2/alarms', (asked) => ({ status: 200, body: rows(asked, 'alarms').filter((row) => row.project_id === asked.query.get('q.value')).map((row) => ({ ...row, alarm_id: row.id })) })],
      ['GET /alarming/v2/alarms/(.+)', (asked, id = '') => ({ status: 200, body: one(asked, 'alarms', id) })],
      ['DELETE /alarming/v2/alarms/(.+)', ({ state }, id = '') => ({ status: table(state, 'alarms').delete(id) ? 204 : 404 })],
    ],
  }); // prettier-ignore
  const mark = markOf('campus');
  const { id } = insert(cloud.state, 'projects', { name: 'old', tags: [mark.tag] });
  insert(cloud.state, 'alarms', { name: 'busy', project_id: id });
  insert(cloud.state, 'alarms', { name: 'of another', project_id: 'other' });
  const client = httpClient({ clock: fastClock, connection: 'fresh' });
  const login = settingsFor(cloud).admin;
  const making = { session: await openSession(client, login), mark, clock: fastClock, signal: undefined };
  const found = { kind: 'project', key: 'Default/old', id, made: true, fields: {} } as const;
  expect(await livesIn(making, found)).toBe('1 alarm (busy)');
  await removeProject(making, { client, login, emit: () => undefined }, found);
  expect(cloud.left()).toEqual(['alarms of another']);
}, 60_000);
