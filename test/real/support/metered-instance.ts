// An instance in a project of its own whose size is known at every moment, from this process's clock and not from Nova's
// records. It has a blank disk and no network: only its life matters.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HttpClient } from '../../../src/net/http.ts';
import { isStatus } from '../../../src/openstack/api-error.ts';
import { type Login, type Session, openSession } from '../../../src/openstack/session.ts';
import { say, until } from './lab-tools.ts';

const SIZES = { small: { vcpus: 1, ram: 128, disk: 1 }, large: { vcpus: 2, ram: 256, disk: 2 } } as const;
type Size = keyof typeof SIZES;
const version = '2.64';

interface Cloud {
  readonly client: HttpClient;
  readonly login: Login;
  readonly admin: Session;
}

interface Server {
  readonly status: string;
  readonly 'OS-EXT-STS:task_state': string | null;
  readonly 'OS-EXT-SRV-ATTR:host': string;
}

export type MeteredInstance = Awaited<ReturnType<typeof meteredInstance>>;

export async function meteredInstance(cloud: Cloud, directory: string) {
  const name = `metered-${Date.now()}`;
  const { session, image } = await prepare(cloud, name, directory);
  const marks: { readonly at: number; readonly size?: Size }[] = [{ at: Date.now(), size: 'small' }];
  const server = { name, imageRef: image, flavorRef: `${name}-small`, networks: 'none' };
  const { id } = (await post<{ server: { id: string } }>(session, '/servers', { server })).server;
  const path = `/servers/${id}`;
  const show = async () => (await session.request<{ server: Server }>('compute', { path, version })).server;
  const act = async (body: object, status: string): Promise<void> => {
    await post(session, `${path}/action`, body);
    await reaches(show, status);
    say(`${Object.keys(body).join()}: ${status}`);
  };
  await reaches(show, 'ACTIVE');
  return {
    name,
    id,
    host: async () => (await show())['OS-EXT-SRV-ATTR:host'],
    age: () => (Date.now() - (marks[0]?.at ?? 0)) / 1000,
    rebuild: async () => act({ rebuild: { imageRef: image } }, 'ACTIVE'),
    evacuate: async () => act({ evacuate: {} }, 'ACTIVE'),
    resize: async () => {
      await act({ resize: { flavorRef: `${name}-large` } }, 'VERIFY_RESIZE');
      marks.push({ at: Date.now(), size: 'large' });
      await act({ confirmResize: null }, 'ACTIVE');
    },
    shelveFor: async (seconds: number) => {
      await act({ shelve: null }, 'SHELVED_OFFLOADED');
      marks.push({ at: Date.now() });
      await sleep(seconds * 1000);
      await act({ unshelve: null }, 'ACTIVE');
      marks.push({ at: Date.now(), size: 'large' });
    },
    /** Resolves with the hours that it has used. */
    delete: async () => {
      await session.request('compute', { method: 'DELETE', path });
      await until('it is deleted', 300, async () => show().then(() => false, isGone));
      marks.push({ at: Date.now() });
      const hours = (of: 'vcpus' | 'ram' | 'disk'): number =>
        marks.reduce(
          (sum, { at, size }, index) => sum + (size ? SIZES[size][of] * ((marks[index + 1]?.at ?? at) - at) : 0),
          0,
        ) / 3_600_000;
      return { vcpuHours: hours('vcpus'), memoryGiBHours: hours('ram') / 1024, diskGiBHours: hours('disk') };
    },
    removeProject: async () => {
      await session.request('image', { method: 'DELETE', path: `/images/${image}` });
      for (const size of Object.keys(SIZES))
        await session.request('compute', { method: 'DELETE', path: `/flavors/${name}-${size}` });
      await cloud.admin.request('identity', { method: 'DELETE', path: `/projects/${session.projectId}` });
    },
  };
}

async function prepare({ client, login, admin }: Cloud, name: string, directory: string) {
  const { project } = await admin.request<{ project: { id: string } }>('identity', {
    method: 'POST',
    path: '/projects',
    body: { project: { name } },
  });
  const { roles } = await admin.request<{ roles: { id: string }[] }>('identity', { path: '/roles?name=admin' });
  const grant = `/projects/${project.id}/users/${admin.userId}/roles/${roles[0]?.id}`;
  await admin.request('identity', { method: 'PUT', path: grant });
  const session = await openSession(client, { ...login, project });
  for (const [size, figures] of Object.entries(SIZES))
    await post(session, '/flavors', { flavor: { id: `${name}-${size}`, name: `${name}-${size}`, ...figures } });
  // Without an operating system it never answers a request to shut down.
  const body = { name, disk_format: 'raw', container_format: 'bare', os_shutdown_timeout: '1' };
  const { id: image } = await session.request<{ id: string }>('image', { method: 'POST', path: '/images', body });
  const bodyFile = join(directory, 'blank.raw');
  await writeFile(bodyFile, Buffer.alloc(2 ** 20));
  await session.request('image', { method: 'PUT', path: `/images/${image}/file`, bodyFile });
  return { session, image };
}

async function post<T>(session: Session, path: string, body: object): Promise<T> {
  return session.request<T>('compute', { method: 'POST', path, body, version });
}

async function reaches(show: () => Promise<Server>, status: string): Promise<void> {
  await until(`the instance is ${status}`, 600, async () => {
    await sleep(1000);
    const server = await show();
    if (server.status === 'ERROR') throw new Error(`the instance failed: ${JSON.stringify(server)}`);
    return server.status === status && server['OS-EXT-STS:task_state'] === null;
  });
}

function isGone(error: unknown): boolean {
  if (isStatus(error, 404)) return true;
  throw error;
}
