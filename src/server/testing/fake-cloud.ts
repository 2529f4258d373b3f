// Keystone and Nova as far as the console asks them, on loopback, with instances that are made up. It takes acts as Nova does:
// a stopped instance cannot be stopped.
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';

const PAGE = 1000;
const POWER_STATES: Readonly<Record<string, number>> = { ERROR: 0, PAUSED: 3, SHUTOFF: 4 };
const SCREEN = 'https://cloud.example.org:6080/vnc_lite.html?path=%3Ftoken%3Dmade-up';
/** Beside the administrator, whose password is any. Theirs is `password of NAME`. */
const ROLES: Readonly<Record<string, readonly string[]>> = {
  ada: ['admin', 'member', 'reader'],
  rea: ['reader'],
  heat: ['heat_stack_user'],
};

interface FakeInstance {
  readonly id: string;
  name: string;
  status: string;
  host: string;
  metadata?: Record<string, string>;
  bootsFromVolume?: boolean;
  ephemeral?: number;
}

export interface FakeCloud {
  readonly url: string;
  readonly instances: FakeInstance[];
  /** Hosts that take no instances. */
  readonly disabled: Set<string>;
  /** Why each was disabled the last time. */
  readonly reasons: Map<string, string>;
  /** Of each host. */
  memoryMiB: number;
  /** Requests so far: `GET /v2.1/servers/detail`. */
  readonly asked: string[];
  /** An action on an instance is answered only when this has resolved. */
  actionsWaitFor: Promise<unknown>;
  close(): Promise<void>;
}

export async function fakeCloud(count: number, hosts: readonly string[]): Promise<FakeCloud> {
  const instances = Array.from({ length: count }, (_, index): FakeInstance => {
    const status = index % 41 === 7 ? 'ERROR' : index % 9 === 4 ? 'SHUTOFF' : 'ACTIVE';
    return { id: `id-${index}`, name: `desktop-${index + 1}`, status, host: hosts[index % hosts.length] ?? '' };
  });
  const asked: string[] = [];
  const cloud = {
    instances,
    asked,
    disabled: new Set<string>(),
    reasons: new Map<string, string>(),
    memoryMiB: 1024 * 1024,
    actionsWaitFor: Promise.resolve<unknown>(undefined),
    hosts,
  };
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '/', `http://${request.headers.host ?? ''}`);
    asked.push(`${request.method ?? ''} ${url.pathname}`);
    void bodyOf(request).then(async (body) => {
      if (url.pathname.endsWith('/action')) await cloud.actionsWaitFor;
      const { status = 200, answer } = answerTo({ url, body, method: request.method ?? '', cloud });
      response.writeHead(status, { 'content-type': 'application/json', 'x-subject-token': 'a-token' });
      response.end(answer === undefined ? '' : JSON.stringify(answer));
    });
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  return Object.assign(cloud, {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v3`,
    close: () =>
      new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  });
}

interface Question {
  readonly url: URL;
  readonly body: string;
  readonly method: string;
  readonly cloud: Pick<FakeCloud, 'instances' | 'disabled' | 'reasons' | 'memoryMiB'> & {
    readonly hosts: readonly string[];
  };
}

function answerTo(question: Question): { readonly status?: number; readonly answer?: unknown } {
  const { pathname } = question.url;
  if (pathname === '/v3/auth/tokens') return logIn(question);
  if (pathname === '/v3/projects') return { answer: { projects: projects(), links: { next: null } } };
  if (pathname === '/v2.1/servers/detail') return { answer: pageOf(question) };
  if (pathname === '/v2.1/os-hypervisors/detail') return { answer: { hypervisors: machines(question) } };
  if (pathname.startsWith('/v2.1/os-services')) return services(question);
  // Migrations end at once here; operations/maintenance/drain.test.ts has a Nova in which they take time.
  if (pathname === '/v2.1/os-migrations') return { answer: { migrations: [] } };
  if (pathname.startsWith('/placement/resource_providers/')) return { answer: providerOf(question) };
  if (pathname.endsWith('/remote-consoles')) return { answer: { remote_console: { url: SCREEN } } };
  if (pathname.includes('/metadata')) return noteOn(question);
  return question.method === 'GET' ? oneOf(question) : actOn(question);
}

function machines({ cloud: { hosts, instances, memoryMiB } }: Question): readonly unknown[] {
  return hosts.map((host) => ({
    id: host,
    service: { host },
    memory_mb: memoryMiB,
    memory_mb_used: instances.filter((each) => each.host === host).length * 4096,
  }));
}

function providerOf({ url, cloud: { instances, memoryMiB } }: Question): unknown {
  if (!url.pathname.endsWith('/usages')) return { total: memoryMiB, reserved: 0, allocation_ratio: 1 };
  return { usages: { MEMORY_MB: instances.filter(({ host }) => url.pathname.includes(`/${host}/`)).length * 4096 } };
}

/** Their ids are their hosts. */
function services({ url, method, body, cloud: { hosts, disabled, reasons } }: Question): { readonly answer: unknown } {
  if (method === 'PUT') {
    const host = url.pathname.split('/').at(-1) ?? '';
    const { status, disabled_reason: reason = 'a reason' } = JSON.parse(body) as Readonly<Record<string, string>>;
    reasons.set(host, reason);
    if (status === 'disabled') disabled.add(host);
    else disabled.delete(host);
    return { answer: {} };
  }
  const all = hosts.map((host) => ({
    id: host,
    host,
    state: 'up',
    status: disabled.has(host) ? 'disabled' : 'enabled',
    disabled_reason: disabled.has(host) ? (reasons.get(host) ?? 'a reason') : null,
  }));
  return { answer: { services: all } };
}

function oneOf({ url, cloud: { instances } }: Question): { readonly answer: unknown } {
  const index = instances.findIndex(({ id }) => url.pathname.endsWith(`/${id}`));
  return { answer: { server: serverOf(instances[index] ?? { id: '', name: '', status: '', host: '' }, index) } };
}

function logIn({ url, body }: Question): { readonly status: number; readonly answer: unknown } {
  const { name, password } = (JSON.parse(body) as LogInBody).auth.identity.password.user;
  const roles = name === 'admin' ? ['admin'] : password === `password of ${name}` ? ROLES[name] : undefined;
  if (roles !== undefined) return { status: 201, answer: tokenOf(url.origin, name, roles) };
  return { status: 401, answer: { error: { message: 'The request you have made requires authentication.' } } };
}

interface LogInBody {
  readonly auth: { readonly identity: { readonly password: { readonly user: { name: string; password: string } } } };
}

function tokenOf(origin: string, name: string, roles: readonly string[]): unknown {
  const endpoint = (type: string, path: string) => ({
    type,
    endpoints: [{ interface: 'public', region: 'RegionOne', url: `${origin}${path}` }],
  });
  const catalog = [endpoint('identity', '/v3'), endpoint('compute', '/v2.1'), endpoint('placement', '/placement')];
  return {
    token: { user: { id: 'u', name }, project: { id: 'p' }, roles: roles.map((role) => ({ name: role })), catalog },
  };
}

function projects(): readonly unknown[] {
  return Array.from({ length: 12 }, (_, index) => ({ id: `p${index}`, name: `course-${index + 1}` }));
}

function serverOf(
  { id, name, status, host, metadata = {}, bootsFromVolume = false, ephemeral = 0 }: FakeInstance,
  index: number,
) {
  return {
    metadata,
    id,
    name,
    status,
    tenant_id: `p${index % 12}`,
    created: '2026-12-01T08:00:00Z',
    'OS-EXT-SRV-ATTR:host': host,
    'OS-EXT-STS:task_state': null,
    'OS-EXT-STS:power_state': POWER_STATES[status] ?? 1,
    'os-extended-volumes:volumes_attached': bootsFromVolume ? [{ id: `volume-${id}` }] : [],
    image: bootsFromVolume ? '' : { id: 'an-image' },
    flavor: { original_name: 'm1.small', vcpus: 2, ram: 4096, disk: 20, ephemeral },
    addresses: { private: [{ addr: `10.8.${Math.floor(index / 250)}.${(index % 250) + 2}` }] },
  };
}

function pageOf({ url, cloud: { instances } }: Question): unknown {
  const from = instances.findIndex(({ id }) => id === url.searchParams.get('marker')) + 1;
  const servers = instances.slice(from, from + PAGE).map((each, index) => serverOf(each, from + index));
  const more = from + PAGE < instances.length;
  url.searchParams.set('marker', servers.at(-1)?.id ?? '');
  return { servers, ...(more ? { servers_links: [{ rel: 'next', href: url.href }] } : {}) };
}

function actOn({ url, body, cloud: { instances, hosts } }: Question): {
  readonly status: number;
  readonly answer?: unknown;
} {
  const instance = instances.find(({ id }) => url.pathname === `/v2.1/servers/${id}/action`);
  if (instance === undefined)
    return { status: 404, answer: { itemNotFound: { message: 'Instance could not be found.' } } };
  const [act = ''] = Object.keys(JSON.parse(body) as object);
  const wanted = act === 'os-start' ? 'SHUTOFF' : 'ACTIVE';
  if (instance.status !== wanted) {
    const message = `Cannot '${act}' instance ${instance.id} while it is in vm_state ${instance.status.toLowerCase()}`;
    return { status: 409, answer: { conflictingRequest: { message } } };
  }
  if (act === 'os-start') instance.status = 'ACTIVE';
  if (act === 'os-stop') instance.status = 'SHUTOFF';
  if (act === 'os-migrateLive') instance.host = hosts.find((host) => host !== instance.host) ?? instance.host;
  return { status: 202 };
}

function noteOn({ url, method, body, cloud: { instances } }: Question): { readonly answer: unknown } {
  const [, id, key = ''] = /servers\/([^/]+)\/metadata\/?(.*)$/.exec(url.pathname) ?? [];
  const instance = instances.find((each) => each.id === id);
  if (instance === undefined) return { answer: {} };
  instance.metadata ??= {};
  if (method === 'DELETE') delete instance.metadata[key];
  else Object.assign(instance.metadata, (JSON.parse(body) as { readonly metadata: object }).metadata);
  return { answer: {} };
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of request.setEncoding('utf8') as AsyncIterable<string>) text += chunk;
  return text;
}
