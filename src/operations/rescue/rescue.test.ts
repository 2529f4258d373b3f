// What a broken instance held is copied and started anew, once however often it is asked for, on services that are made up.
import { beforeEach, expect, it } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { ApiError } from '../../openstack/api-error.ts';
import type { ApiCall, Session } from '../../openstack/session.ts';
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
beforeEach(() => {
  did = [];
  volumes = [];
  const common = {
    status: 'ERROR',
    tenant_id: 'physics',
    flavor: { id: 'small' },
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
  if (path.endsWith('os-interface')) return { interfaceAttachments: [{ net_id: 'lan' }] };
  if (path.startsWith('/scheduler-stats'))
    return { pools: [{ name: 'campus@rbd#rbd', capabilities: { storage_protocol: 'ceph' } }] };
  if (path.startsWith('/os-services')) return { services: [{ cluster: 'campus@rbd' }] };
  if (path === '/volumes/detail') return { volumes };
  if (path === '/servers/detail') return { servers };
  if (path === '/images/debian') return { name: 'debian', os_hidden: false, hw_firmware_type: 'uefi' };
  if (path.endsWith('/action')) return Object.assign(volumes[0] ?? {}, { image: made?.['metadata'] });
  if (method === 'POST') {
    const table = path === '/servers' ? servers : volumes;
    const row = { ...made, id: `new-${table.length}`, status: path === '/servers' ? 'ACTIVE' : 'available', addresses: { lan: [{ addr: '10.0.0.9' }] } }; // prettier-ignore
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

const place: RescuePlace = {
  admin: session,
  sessionIn: async () => session,
  copyDisk: async (id) => {
    did.push(`copy the disk of ${id}`);
    return `copy-of-${id}`;
  },
  clock: systemClock,
  tell: () => undefined,
};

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
