// As much of Keystone, Nova and Cinder as the portal calls. test/real/portal.test.ts runs against the real ones.
// anna and ben each have a desktop in the course algo, teacher is a member of both projects, and root is an administrator.
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Clock } from '../../model/clock.ts';
import { DESKTOP_METADATA, DESKTOP_TAG } from '../../model/portal.ts';

export const PASSWORD = 'correct horse';
export const TOKEN_MS = 4 * 3_600_000;

export type FakeCloud = Awaited<ReturnType<typeof fakeCloud>>;
export type FakeServer = ReturnType<typeof desktopIn>;
type Reply = readonly [status: number, body?: unknown, token?: string];

interface Auth {
  identity: { password?: { user: { name: string; password: string } }; token?: { id: string } };
  scope: 'unscoped' | { project: { id?: string; name?: string } };
}

export function desktopIn(project: string, host = 'cmp1') {
  return {
    id: randomUUID() as string,
    name: 'desk',
    tenant_id: project,
    hostId: createHash('sha224').update(`${project}${host}`).digest('hex'),
    status: 'ACTIVE',
    updated: '2020-01-01T00:00:00Z',
    locked: false,
    tags: [DESKTOP_TAG],
    metadata: { [DESKTOP_METADATA.course]: 'algo' } as Record<string, string>,
    flavor: { vcpus: 2, ram: 4096 },
    image: '' as '' | { id: string },
    'OS-EXT-STS:task_state': null as string | null,
  };
}

/** Adds a course of the teacher, with students and projects `COURSE-1` and so on. Returns their desktops. */
export function addCourse({ members, servers }: FakeCloud, course: string, students: number): readonly FakeServer[] {
  return Array.from({ length: students }, (_, index) => {
    const name = `${course}-${index + 1}`;
    const desktop = { ...desktopIn(name), metadata: { [DESKTOP_METADATA.course]: course } };
    members[name] = [name];
    members['teacher']?.push(name);
    servers.push(desktop);
    return desktop;
  });
}

export async function fakeCloud(clock: Clock) {
  const cloud = {
    url: '',
    members: { anna: ['algo-anna'], ben: ['algo-ben'], teacher: ['algo-anna', 'algo-ben'], root: ['admin'] } as Record<
      string,
      string[]
    >,
    servers: [desktopIn('algo-anna'), desktopIn('algo-ben')] as [FakeServer, FakeServer, ...FakeServer[]],
    tokens: new Map<string, { user: string; project?: string; isFederated?: true }>(),
    /** Console tokens, and their instance. */
    consoles: new Map<string, string>(),
    actions: [] as { id: string; user: string; body: unknown }[],
    /** Of every instance. */
    attachments: [
      { volumeId: 'data', device: '/dev/vdb' },
      { volumeId: 'root', device: '/dev/vda' },
    ],
    snapshots: [] as { volume_id: string }[],
    passwordChecks: 0,
    isDown: false,
    onLogIn: async (_user: string | undefined): Promise<void> => undefined,
    onConsole: async (_token: string, _server: FakeServer, _protocol: string): Promise<void> => undefined,
    onList: async (_project: string): Promise<void> => undefined,
    onRead: async (): Promise<void> => undefined,
    onStart: (started: FakeServer): void => void (started.status = 'ACTIVE'),
    /** The console proxy greets when this has resolved. */
    onProxy: async (_instance: string): Promise<void> => undefined,
    close: () => server.close().closeAllConnections(),
  };

  function issue({ identity, scope }: Auth): Reply {
    const claimed = identity.password?.user;
    if (claimed !== undefined) cloud.passwordChecks++;
    const user = claimed?.name.toLowerCase() ?? cloud.tokens.get(identity.token?.id ?? '')?.user;
    if (user === undefined) return [404];
    const projects = cloud.members[user];
    if (projects === undefined || (claimed !== undefined && claimed.password !== PASSWORD)) return [401];
    const project = scope === 'unscoped' ? undefined : (scope.project.id ?? scope.project.name);
    if (project !== undefined && !projects.includes(project)) return [401];
    const token = `token-${randomUUID()}`;
    cloud.tokens.set(token, { user, ...(project && { project }) });
    return [201, { token: contentOf({ user, ...(project && { project }) }) }, token];
  }

  function contentOf({ user, project, isFederated }: { user: string; project?: string; isFederated?: true }): object {
    return {
      user: { id: `id-${user}`, name: user, ...(isFederated && { 'OS-FEDERATION': {} }) },
      audit_ids: [randomUUID()],
      expires_at: new Date(clock.now() + TOKEN_MS).toISOString(),
      project: project && { id: project, name: project },
    };
  }

  async function reply(request: IncomingMessage): Promise<Reply> {
    const { pathname, searchParams } = new URL(request.url ?? '', cloud.url);
    const body = JSON.parse((await text(request)) || '{}') as { auth: Auth; remote_console: { protocol: string } };
    if (cloud.isDown) return [503, { message: 'no server at 10.9.9.9' }];
    if (request.method === 'POST' && pathname === '/auth/tokens') {
      await cloud.onLogIn(body.auth.identity.password?.user.name);
      return issue(body.auth);
    }
    const caller = cloud.tokens.get(String(request.headers['x-auth-token']));
    if (caller === undefined) return [401];
    if (pathname === '/auth/tokens' && request.method === 'GET') return [200, { token: contentOf(caller) }];
    if (pathname === '/auth/tokens')
      return [cloud.tokens.delete(String(request.headers['x-subject-token'])) ? 204 : 404];
    if (pathname === '/auth/projects')
      return [200, { projects: cloud.members[caller.user]?.map((id) => ({ id, name: id, enabled: true })) }];
    if (pathname.endsWith('/volumes/root')) return [200, { volume: { volume_image_metadata: { image_id: 'xfce' } } }];
    if (pathname.endsWith('/snapshots'))
      return [200, { snapshots: cloud.snapshots.filter((each) => each.volume_id === searchParams.get('volume_id')) }];
    const isAdmin = caller.project === 'admin';
    if (pathname === '/servers/detail') {
      await cloud.onList(caller.project ?? '');
      const all = isAdmin && searchParams.has('all_tenants');
      const listed = cloud.servers.filter((each) => all || each.tenant_id === caller.project);
      return [200, { servers: listed.filter(({ status }) => (searchParams.get('status') ?? status) === status) }];
    }
    const [, , id = '', part] = pathname.split('/');
    const found = cloud.servers.find((each) => each.id === id && (isAdmin || each.tenant_id === caller.project));
    if (found === undefined) return [404];
    if (part === undefined) return cloud.onRead().then((): Reply => [200, { server: found }]);
    if (part === 'remote-consoles') return newConsole(found, body.remote_console.protocol);
    if (part === 'os-volume_attachments') return [200, { volumeAttachments: cloud.attachments }];
    cloud.actions.push({ id, user: caller.user, body });
    if ('os-start' in body) cloud.onStart(found);
    if ('os-stop' in body) found.status = 'SHUTOFF';
    return [202];
  }

  async function newConsole(found: FakeServer, protocol: string): Promise<Reply> {
    const token = randomUUID();
    cloud.consoles.set(token, found.id);
    await cloud.onConsole(token, found, protocol);
    const query = protocol === 'vnc' ? `path=%3Ftoken%3D${token}` : `token=${token}`;
    return [200, { remote_console: { url: `https://cloud.example.org/console.html?${query}` } }];
  }

  const server = createServer((request, response) => {
    void reply(request).then(([status, body, token]) =>
      response.writeHead(status, token === undefined ? {} : { 'x-subject-token': token }).end(JSON.stringify(body)),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cloud.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return cloud;
}
