// What a broken instance held is copied and started anew, once however often it is asked for, on services that are made up.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { ApiError } from '../../openstack/api-error.ts';
import type { ApiCall, Session } from '../../openstack/session.ts';
import type { CephDisks } from './ceph-disks.ts';
import { findInstance } from './found.ts';
import { rescueInstance } from './rescue.ts';
import type { RescuePlace } from './rescue.ts';

interface Row {
  readonly id: string;
  readonly [field: string]: unknown;
}

let servers: Row[];
let volumes: Row[];
/** What changed something: `POST /volumes`. */
let did: string[];
let stopped: string;
beforeEach(() => {
  stopped = '2026-01-01T00:00:00.000000';
  did = [];
  volumes = [];
  const common = {
    status: 'ERROR',
    tenant_id: 'physics',
    flavor: { id: 'small', vcpus: 1, ram: 512, ephemeral: 0 },
    addresses: {},
    metadata: { HA_Priority: '3' },
  };
  const groups = [{ name: 'default' }, { name: 'default' }];
  servers = [
    { ...common, id: 'a', name: 'web', image: { id: 'debian' }, security_groups: groups },
    { ...common, id: 'b', name: 'db', image: '', 'OS-EXT-SRV-ATTR:root_device_name': '/dev/vda' },
  ];
});

const ATTACHED = [
  { volumeId: 'data', device: '/dev/vdb' },
  { volumeId: 'system', device: '/dev/vda' },
];

function answer({ method = 'GET', path, body }: ApiCall): unknown {
  if (!['GET', 'HEAD'].includes(method)) did.push(`${method} ${path}`);
  const made = Object.values((body ?? {}) as Record<string, Row>)[0];
  if (method === 'HEAD') throw new ApiError(path, { status: 404, headers: {}, body: '' });
  if (path === '/roles?name=admin') return { roles: [{ id: 'admin' }] };
  if (path.endsWith('os-volume_attachments')) return { volumeAttachments: path.includes('/b/') ? ATTACHED : [] };
  if (path.startsWith('/flavors')) return { flavors: ['small', 'large'].map((id) => ({ id, name: `m1.${id}` })) };
  if (path.endsWith('os-instance-actions')) return { instanceActions: [{ action: 'stop', start_time: stopped }] };
  if (path.endsWith('os-interface')) return { interfaceAttachments: [{ net_id: 'lan' }] };
  if (path.startsWith('/scheduler-stats'))
    return { pools: [{ name: 'campus@rbd#rbd', capabilities: { storage_protocol: 'ceph' } }] };
  if (path.startsWith('/os-services')) return { services: [{ cluster: 'campus@rbd' }] };
  if (path === '/volumes/detail') return { volumes };
  if (path.startsWith('/servers/detail')) return { servers };
  if (path === '/images/debian') return { name: 'debian', os_hidden: false, hw_firmware_type: 'uefi' };
  if (path.endsWith('/action')) return Object.assign(volumes[0] ?? {}, { image: made?.['metadata'] });
  if (method === 'POST') {
    const table = path === '/servers' ? servers : volumes;
    const row = { ...made, created: '2026-01-02T00:00:00Z', created_at: '2026-01-02T00:00:00.000000', id: `new-${table.length}`, status: path === '/servers' ? 'ACTIVE' : 'available', addresses: { lan: [{ addr: '10.0.0.9' }] } }; // prettier-ignore
    table.push(row);
    return { server: row, volume: row };
  }
  const id = path.split('/').at(-1);
  const server = servers.find((each) => each.id === id);
  const volume = volumes.find((each) => each.id === id);
  if (method === 'GET' && server === undefined && volume === undefined)
    throw new ApiError(path, { status: 404, headers: {}, body: '' });
  return { server, volume };
}

const session = {
  projectId: 'admin',
  userId: 'admin',
  has: () => true,
  request: async (_service: string, call: ApiCall) => answer(call),
} as unknown as Session;

const ceph: CephDisks = {
  ephemeral: async () => [],
  use: async () => ({ clients: [], complete: true }),
  copy: async (id, suffix) => {
    did.push(`copy the disk of ${id}${suffix}`);
    return `copy-of-${id}${suffix}`;
  },
};

const place: RescuePlace = {
  admin: session,
  sessionIn: async () => session,
  ceph,
  clock: { ...systemClock, now: () => Date.UTC(2026, 0, 12) },
  tell: () => undefined,
  stateRoot: mkdtempSync(join(tmpdir(), 'rescue-')),
};
afterAll(() => rmSync(place.stateRoot, { recursive: true }));

it('copies the disk that Nova kept, and gives the role in the project back', async () => {
  const rescued = await rescueInstance(place, await findInstance(session, 'a'));
  expect(rescued).toMatchObject({ name: 'web-rescued', addresses: ['10.0.0.9'] });
  const role = '/projects/physics/users/admin/roles/admin';
  const made = ['copy the disk of a', 'POST /manageable_volumes', 'POST /volumes/new-0/action', 'POST /servers'];
  expect(did).toEqual([`PUT ${role}`, ...made, `DELETE ${role}`]);
  expect(volumes[0]).toMatchObject({ cluster: 'campus@rbd#rbd', ref: { 'source-name': 'copy-of-a' } });
  expect(servers.at(-1)).toMatchObject({ flavorRef: 'small', security_groups: [{ name: 'default' }] });
});

it('copies volumes, that of the system first, and nothing twice', async () => {
  const lost = await findInstance(session, 'b');
  await rescueInstance(place, lost);
  expect(volumes.map((each) => each['source_volid'])).toEqual(['system', 'data']);
  expect(servers.at(-1)).toMatchObject({
    block_device_mapping_v2: [
      { uuid: 'new-0', boot_index: 0 },
      { uuid: 'new-1', boot_index: -1 },
    ],
  });
  const count = did.filter((each) => each.startsWith('POST')).length;
  expect(await rescueInstance(place, lost)).toMatchObject({ name: 'db-rescued' });
  servers.pop();
  await rescueInstance(place, lost);
  expect(did.filter((each) => each.startsWith('POST')).length).toBe(count + 1);
});

it('boots as the old one did, with its properties, and copies its disk once', async () => {
  const lost = await findInstance(session, 'a');
  await rescueInstance(place, lost);
  expect(volumes[0]?.['image']).toEqual({ hw_firmware_type: 'uefi' });
  expect(servers.pop()).toMatchObject({ metadata: { HA_Priority: '3' } });
  const told: string[] = [];
  await rescueInstance({ ...place, tell: (what) => told.push(what) }, { ...lost, image: 'deleted', networks: [] });
  expect(did.filter((each) => each.startsWith('copy'))).toHaveLength(1);
  expect(told.join()).toContain('its image is gone');
  expect(servers.at(-1)).toMatchObject({ networks: 'none' });
});

/** Resolves with what it told. */
async function rescue(id: string, changed: Partial<RescuePlace> = {}): Promise<string> {
  const told: string[] = [];
  await rescueInstance({ ...place, ...changed, tell: (what) => told.push(what) }, await findInstance(session, id));
  return told.join('\n');
}

it('copies nothing while a Ceph client has a disk open', async () => {
  const use = async () => ({ clients: ['192.0.2.7'], complete: true });
  await expect(rescue('a', { ceph: { ...ceph, use } })).rejects.toThrow('open on 192.0.2.7');
  expect(volumes).toEqual([]);
});

it('without Ceph, copies a guest last seen running only once its host is forced down', async () => {
  const server = Object.assign(servers[1] ?? {}, { 'OS-EXT-STS:power_state': 1, host_status: 'UNKNOWN' });
  await expect(rescue('b', { ceph: undefined })).rejects.toThrow('may still be running');
  expect(volumes).toEqual([]);
  server.host_status = 'DOWN';
  expect(await rescue('b', { ceph: undefined })).toContain('starting db-rescued');
});

it('never boots a copy during which the guest ran', async () => {
  const copy = async () => {
    stopped = '2026-01-01T12:00:00.000000';
    return 'torn';
  };
  await expect(rescue('a', { ceph: { ...ceph, copy } })).rejects.toThrow('was started while');
  expect(await rescue('a')).toContain('not reusing volume new-0');
  expect(servers.at(-1)).toMatchObject({ block_device_mapping_v2: [{ uuid: 'new-1' }] });
});

it("tells the age of what it reuses, also of an earlier version's copy", async () => {
  volumes.push({
    id: 'old',
    status: 'available',
    created_at: '2026-01-05T00:00:00.000000',
    metadata: { hastack_rescued_from: 'a' },
  });
  expect(await rescue('a')).toMatch(/^reusing volume old, copied 7 days ago$/m);
  expect(await rescue('a')).toContain('web-rescued was created from it 10 days ago');
});

it('copies ephemeral disks, or says that it cannot', async () => {
  await rescue('a', { ceph: { ...ceph, ephemeral: async () => ['.eph0'] } });
  expect(volumes[1]).toMatchObject({ ref: { 'source-name': 'copy-of-a.eph0' } });
  expect(servers.at(-1)).toMatchObject({ block_device_mapping_v2: [{ uuid: 'new-0' }, { uuid: 'new-1' }] });
  Object.assign(servers[1] ?? {}, { flavor: { id: 'small', ephemeral: 20 } });
  expect(await rescue('b', { ceph: undefined })).toContain('(20 GiB) is NOT copied');
});

it('says that the state of a TPM is left behind', async () => {
  Object.assign(servers[0] ?? {}, { metadata: { 'hastack-tpm': 'true' } });
  expect(await rescue('a')).toContain('its TPM is NOT copied');
});

it('notices a deleted flavor before copying, and takes another', async () => {
  Object.assign(servers[0] ?? {}, { flavor: { id: 'deleted', vcpus: 2, ram: 4096 } });
  await expect(rescue('a')).rejects.toThrow('(2 vCPU, 4096 MiB) has been deleted');
  await expect(rescue('a', { flavor: 'huge' })).rejects.toThrow('there is no flavor huge');
  expect(volumes).toEqual([]);
  await rescue('a', { flavor: 'm1.large' });
  expect(servers.at(-1)).toMatchObject({ flavorRef: 'large' });
});
