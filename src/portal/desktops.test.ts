import { describe, expect, it } from 'vitest';
import { DESKTOP_ACTIONS, PORTAL_ROUTES, desktopPath, projectPath } from '../model/portal.ts';
import type { DesktopList, DesktopRef, ProjectList } from '../model/portal.ts';
import { LISTS_AT_ONCE } from './reads.ts';
import { addCourse, desktopIn } from './testing/fake-cloud.ts';
import { refOf, twoPortals } from './testing/portals.ts';
import type { Portals } from './testing/portals.ts';

async function listOf({ a }: Portals, user: string): Promise<DesktopList> {
  return (await a.get(PORTAL_ROUTES.desktops, await a.logIn(user))).json() as Promise<DesktopList>;
}

async function expectNoWayTo({ a, cloud }: Portals, ref: DesktopRef, cookie: string, status: number): Promise<void> {
  expect((await a.get(desktopPath(ref), cookie)).status).toBe(status);
  for (const part of [...DESKTOP_ACTIONS, 'viewer'] as const)
    expect((await a.post(desktopPath(ref, part), cookie)).status).toBe(status);
  await expect(a.screen(ref, cookie)).rejects.toThrow(String(status));
  expect([cloud.actions.length, cloud.consoles.size]).toEqual([0, 0]);
}

describe('desktops', () => {
  it('are listed for their student, and for the teacher as a class', async () => {
    await using p = await twoPortals();
    p.cloud.servers.push({ ...desktopIn('algo-anna'), tags: [] }, desktopIn('algo-07'));
    p.cloud.members['algo-07'] = ['algo-07'];
    p.cloud.members['teacher']?.push('algo-07');
    const labels = async (user: string) =>
      (await listOf(p, user)).desktops.map(({ projectName, student = 'own' }) => `${projectName} ${student}`);
    expect(await labels('Anna')).toEqual(['algo-anna own']);
    expect(await labels('algo-07')).toEqual(['algo-07 own']);
    expect(await labels('teacher')).toEqual(['algo-07 07', 'algo-anna anna', 'algo-ben ben']);
  });

  it('are listed for the teacher while her class waits for Nova', async () => {
    await using p = await twoPortals();
    const students = addCourse(p.cloud, 'lab', 10).map(({ tenant_id: name }) => name);
    const { promise: slow, resolve } = Promise.withResolvers<void>();
    const waiting: string[] = [];
    p.cloud.onList = async (project) => (students.includes(project) ? (waiting.push(project), slow) : undefined);
    const lists = students.map(async (student) => listOf(p, student));
    await expect.poll(() => p.cloud.tokens.size).toBe(2 * students.length);
    expect((await p.a.get(projectPath('algo-anna'), await p.a.logIn('teacher'))).status).toBe(200);
    expect(waiting).toHaveLength(LISTS_AT_ONCE.own);
    resolve();
    expect((await Promise.all(lists)).flatMap(({ desktops }) => desktops)).toHaveLength(students.length);
  });

  it("give no route to another's desktop, also after the teacher has used this portal", async () => {
    await using p = await twoPortals();
    await listOf(p, 'teacher');
    const his = refOf(p.cloud.servers[1]);
    const cookie = await p.a.logIn('anna');
    await expectNoWayTo(p, his, cookie, 404);
    await expectNoWayTo(p, { ...his, project: 'algo-anna' }, cookie, 404);
    await expectNoWayTo(p, his, '', 401);
  });

  it("give an administrator's token nothing outside its projects, and nobody an instance that is no desktop", async () => {
    await using p = await twoPortals();
    await expectNoWayTo(p, { ...refOf(p.cloud.servers[0]), project: 'admin' }, await p.a.logIn('root'), 404);
    p.cloud.servers[0].tags = [];
    await expectNoWayTo(p, refOf(p.cloud.servers[0]), await p.a.logIn('anna'), 404);
  });

  it('are started, stopped, restarted and reset in the name of the user', async () => {
    await using p = await twoPortals();
    const cookie = await p.a.logIn('teacher');
    p.cloud.servers[1].image = { id: 'windows' };
    for (const action of ['start', 'stop', 'stop', 'start', 'restart', 'reset'] as const)
      expect((await p.a.post(desktopPath(refOf(p.cloud.servers[0]), action), cookie)).status).toBe(202);
    await p.a.post(desktopPath(refOf(p.cloud.servers[1]), 'reset'), cookie);
    expect(p.cloud.actions.map(({ body }) => body)).toEqual([
      { 'os-stop': null },
      { 'os-start': null },
      { reboot: { type: 'SOFT' } },
      { rebuild: { imageRef: 'xfce' } },
      { rebuild: { imageRef: 'windows' } },
    ]);
    expect(p.cloud.actions.every(({ user }) => user === 'teacher')).toBe(true);
  });

  it('are not reset if their root volume has snapshots, or cannot be told from another', async () => {
    await using p = await twoPortals();
    const [cookie, path] = [await p.a.logIn('anna'), desktopPath(refOf(p.cloud.servers[0]), 'reset')];
    p.cloud.snapshots = [{ volume_id: 'root' }];
    expect(await (await p.a.post(path, cookie)).json()).toEqual({ error: 'has-snapshots' });
    p.cloud.snapshots = [{ volume_id: 'data' }];
    p.cloud.attachments.push({ volumeId: 'iso', device: '/dev/sda' });
    expect(await (await p.a.post(path, cookie)).json()).toEqual({ error: 'no-image' });
    expect(p.cloud.actions).toEqual([]);
    p.cloud.attachments.pop();
    expect((await p.a.post(path, cookie)).status).toBe(202);
  });

  it('are not reset by a link or by a page of another site', async () => {
    await using p = await twoPortals();
    const [cookie, path] = [await p.a.logIn('anna'), desktopPath(refOf(p.cloud.servers[0]), 'reset')];
    expect((await p.a.get(path, cookie)).status).toBe(404);
    const headers = { cookie, origin: 'https://www.example.org' };
    expect((await fetch(`${p.a.url}${path}`, { method: 'POST', headers })).status).toBe(403);
    expect(p.cloud.actions).toEqual([]);
  });
});

describe('a large course', () => {
  it('is listed by project, and only to its members', async () => {
    await using p = await twoPortals();
    addCourse(p.cloud, 'os', 200);
    const listed: string[] = [];
    p.cloud.onList = async (project) => void listed.push(project);
    const [teacher, anna] = [await p.a.logIn('teacher'), await p.a.logIn('anna')];
    const { projects } = (await (await p.a.get(PORTAL_ROUTES.projects, teacher)).json()) as ProjectList;
    expect([projects.length, projects[11]]).toEqual([202, { id: 'os-10', name: 'os-10' }]);
    const read = async (cookie: string) => (await p.a.get(projectPath('os-10'), cookie)).json();
    expect(await read(teacher)).toMatchObject({ desktops: [{ course: 'os', student: '10' }], unread: 0 });
    expect(await read(anna)).toEqual({ desktops: [], unread: 0 });
    expect(listed).toEqual(['os-10']);
    for (const path of [PORTAL_ROUTES.projects, projectPath('os-10')]) expect((await p.a.get(path)).status).toBe(401);
    p.cloud.isDown = true;
    expect(await read(teacher)).toEqual({ error: 'unavailable' });
  });

  it('is not read on for a client that has left', async () => {
    await using p = await twoPortals();
    addCourse(p.cloud, 'os', 200);
    const held: (() => void)[] = [];
    p.cloud.onList = async () => new Promise((resolve) => void held.push(resolve));
    const leaving = new AbortController();
    const options = { headers: { cookie: await p.a.logIn('teacher') }, signal: leaving.signal };
    fetch(`${p.a.url}${PORTAL_ROUTES.desktops}`, options).catch(() => undefined);
    await expect.poll(() => held.length, { timeout: 60_000 }).toBe(4);
    leaving.abort();
    await p.a.get(PORTAL_ROUTES.health);
    await p.world.clock.sleep(500);
    for (const answer of held) answer();
    await p.world.clock.sleep(2000);
    expect(held).toHaveLength(4);
  });
});

describe('the listeners', () => {
  it("serve only the page and noVNC's modules to users, and are healthy without the cloud", async () => {
    await using p = await twoPortals();
    p.cloud.isDown = true;
    for (const path of ['/', '/portal.js', '/novnc/core/rfb.js', '/health'])
      expect((await p.a.get(path)).status).toBe(200);
    for (const path of ['/metrics', '/peer', '/novnc/vnc.html', '/novnc/core/..%2fvnc.html'])
      expect((await p.a.get(path)).status).toBe(404);
    expect((await p.a.get('/')).headers.get('content-security-policy')).toContain("script-src 'self';");
  });

  it('answer no peer that lacks the secret', async () => {
    await using p = await twoPortals();
    const body = JSON.stringify({ question: { kind: 'screens' } });
    expect((await fetch(`${p.a.internal}/peer`, { method: 'POST', body })).status).toBe(403);
  });
});
