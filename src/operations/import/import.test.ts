// The course of an import on the fake cloud, with the real qemu-img. test/real/import.test.ts has the real services and virt-v2v.
import { mkdtempSync, readdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { httpClient } from '../../net/http.ts';
import { openSession } from '../../openstack/session.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { insert, table } from '../testing/fake-state.ts';
import { discardImport, prepareImport, runImport } from './import.ts';
import type { ImportPlace, ImportRequest } from './import.ts';
import { machineOf } from './plan.ts';
import { importCloud } from './testing/cloud.ts';
import { diskContent, ovaVm, packOva, proxmoxVm, runIn, vmxVm, writeDisk } from './testing/vms.ts';

let cloud: FakeCloud;
let directory = '';
let stateRoot = '';
let source = '';
let told: string[];
let imagesInCeph: boolean;
beforeEach(async () => {
  cloud = await importCloud();
  directory = mkdtempSync(join(tmpdir(), 'hastack-import-'));
  stateRoot = mkdtempSync(join(tmpdir(), 'hastack-state-'));
  source = proxmoxVm(directory);
  told = [];
  imagesInCeph = true;
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await cloud.close();
  for (const each of [directory, stateRoot]) rmSync(each, { recursive: true });
});

async function placeOf(): Promise<ImportPlace> {
  const client = httpClient({ clock: systemClock, connection: 'fresh' });
  const login = { url: `${cloud.url}/identity/v3`, user: 'admin', password: 'secret' };
  return {
    admin: await openSession(client, { ...login, project: { name: 'admin' } }),
    sessionIn: async (id) => openSession(client, { ...login, project: { id } }),
    imagesInCeph,
    stateRoot,
    clock: systemClock,
    random: systemRandom,
    tell: (message) => told.push(message),
  };
}

const pairs = (record: Readonly<Record<string, string>>) => new Map(Object.entries(record));

function requestOf(choices: Partial<ImportRequest> = {}): ImportRequest {
  const defaults = { project: 'physics', networks: pairs({ '': 'lan' }), ips: pairs({}), securityGroups: [] };
  return { ...defaults, source: { path: source, disks: pairs({}) }, unconverted: false, ...choices };
}

async function planned(choices?: Partial<ImportRequest>) {
  const prepared = await prepareImport(await placeOf(), requestOf(choices));
  if ('already' in prepared) throw new Error('imported before');
  return prepared;
}

const imported = async (choices?: Partial<ImportRequest>) =>
  runImport(await placeOf(), requestOf(choices), await planned(choices));
const rowsOf = (name: string) => [...table(cloud.state, name).values()];
const counts = () => ['servers', 'volumes', 'images', 'ports'].map((name) => rowsOf(name).length);
const leftHere = () => runIn(stateRoot, 'find . -type f');

it('creates the instance in the project with the devices of the VM, once', async () => {
  const before = runIn(directory, 'sha256sum *');
  const { id } = await imported({ ips: pairs({ '': '192.168.231.7' }) });
  const [volumes, images, [port]] = [rowsOf('volumes'), rowsOf('images'), rowsOf('ports')];
  expect(rowsOf('servers')).toMatchObject([
    {
      name: 'db',
      tenant_id: 'physics',
      flavorRef: 'diskless',
      networks: [{ port: port?.id }],
      block_device_mapping_v2: [
        { uuid: volumes[0]?.id, boot_index: 0, disk_bus: 'scsi' },
        { uuid: volumes[1]?.id, boot_index: -1, disk_bus: 'scsi' },
      ],
    },
  ]);
  expect(port).toMatchObject({ network_id: 'physics-lan', mac_address: 'bc:24:11:0a:0b:0c' });
  expect(volumes.map(({ imageRef }) => imageRef)).toEqual(images.map((image) => image.id));
  expect(images).toMatchObject([
    { head: 'vm-100-disk-1', disk_format: 'raw', hw_firmware_type: 'bios', hw_scsi_model: 'virtio-scsi' },
    { head: 'vm-100-disk-0', visibility: 'private', owner: 'physics' },
  ]);
  expect(await prepareImport(await placeOf(), requestOf())).toMatchObject({ already: { id } });
  expect([rowsOf('grants').length, leftHere(), runIn(directory, 'sha256sum *')]).toEqual([1, '', before]);
});

it('changes nothing while it plans', async () => {
  await planned();
  expect([cloud.changes, readdirSync(stateRoot)]).toEqual([[], []]);
});

it('removes the images when the volumes are no clones of them', async () => {
  imagesInCeph = false;
  await imported();
  expect(counts()).toEqual([1, 2, 0, 1]);
});

it.each([
  /POST .*\/ports/,
  /POST .*\/images/,
  /PUT .*\/file/,
  /POST .*\/volumes/,
  /GET .*\/volumes\/[\da-f]{8}/,
  /POST .*\/servers/,
  /GET .*\/servers\/[\da-f]{8}/,
])('resumes after %s has failed, and copies no disk twice', async (request) => {
  cloud.fail(request, 1);
  await expect(imported()).rejects.toThrow('broken for the test');
  await imported();
  expect(counts()).toEqual([1, 2, 2, 1]);
  expect(told.filter((each) => each.endsWith('copying'))).toEqual(['scsi0: copying', 'scsi1: copying']);
  expect(leftHere()).toBe('');
});

it('replaces an instance that failed to build, but none that has run', async () => {
  await expect(imported({ flavor: 'huge' })).rejects.toThrow('No valid host');
  const [failed] = rowsOf('servers');
  Object.assign(failed ?? {}, { 'OS-SRV-USG:launched_at': '2026-01-01T00:00:00' });
  await expect(imported()).rejects.toThrow('No valid host');
  await expect(discardImport(await placeOf(), requestOf())).rejects.toThrow('may hold new data');
  Object.assign(failed ?? {}, { 'OS-SRV-USG:launched_at': null });
  await imported();
  expect([counts(), rowsOf('servers')[0]?.['flavorRef']]).toEqual([[1, 2, 2, 1], 'diskless']);
});

it('does not resume from a source that has changed, and discards only its own objects', async () => {
  await imported({ name: 'other', networks: pairs({ '': 'biology-lan' }) });
  const others = cloud.left();
  cloud.fail(/POST .*\/servers/, 1);
  await expect(imported()).rejects.toThrow('broken for the test');
  utimesSync(join(directory, 'vm-100-disk-0'), 1, 1);
  await expect(imported()).rejects.toThrow('have changed since its import began');
  await discardImport(await placeOf(), requestOf());
  expect([cloud.left(), leftHere()]).toEqual([others, '']);
});

it('discards a volume only when Cinder has created it, and none that is being attached', async () => {
  cloud.fail(/POST .*\/servers/, 1);
  await expect(imported()).rejects.toThrow('broken for the test');
  const [volume = {}] = rowsOf('volumes');
  Object.assign(volume, { status: 'reserved' });
  await expect(imported()).rejects.toThrow('is attached');
  await expect(discardImport(await placeOf(), requestOf())).rejects.toThrow('is attached');
  Object.assign(volume, { status: 'downloading' });
  // Cinder finishes between two polls.
  const sleep: typeof systemClock.sleep = async (milliseconds, signal) => {
    if (milliseconds < 1000) Object.assign(volume, { status: 'available' });
    await systemClock.sleep(milliseconds, signal);
  };
  await discardImport({ ...(await placeOf()), clock: { ...systemClock, sleep } }, requestOf());
  expect([counts(), volume]).toMatchObject([[0, 0, 0, 0], { status: 'available' }]);
});

it('uploads a LUKS 2 disk as qcow2, which Glance would refuse as raw', async () => {
  const disk = diskContent('');
  disk.write('LUKS\xBA\xBE\0\x02', 'latin1');
  writeFileSync(join(directory, 'vm-100-disk-0'), disk);
  await imported();
  const qcow2 = { disk_format: 'qcow2', head: expect.stringMatching(/^QFI/) };
  expect([rowsOf('images'), leftHere()]).toMatchObject([[{ disk_format: 'raw' }, qcow2], '']);
});

it('uploads nothing of a disk that is written to while it is copied', async () => {
  const tell = (): void => utimesSync(join(directory, 'vm-100-disk-1.qcow2'), 1, 1);
  await expect(runImport({ ...(await placeOf()), tell }, requestOf(), await planned())).rejects.toThrow('have changed');
  expect(rowsOf('images')).toEqual([]);
});

it('uploads what a stand-in for virt-v2v has read through the overlays, and converts only once', async () => {
  vi.stubEnv('PATH', `${join(import.meta.dirname, 'testing/bin')}:${directory}:${process.env['PATH']}`);
  for (const tool of ['nbdkit', 'nbdcopy']) symlinkSync('/bin/true', join(directory, tool));
  source = ovaVm(directory);
  cloud.fail(/POST .*\/volumes/, 1);
  await expect(imported()).rejects.toThrow('broken for the test');
  await imported();
  expect(rowsOf('images')).toMatchObject([
    { head: 'web-disk1.vmd', hw_disk_bus: 'virtio', hw_vif_model: 'e1000', hw_firmware_type: 'uefi' },
    { head: 'web-disk2.vmd' },
  ]);
  expect([told.filter((each) => each.startsWith('virt-v2v')), leftHere()]).toEqual([['virt-v2v: Finishing off'], '']);
});

it('verifies the manifest of an OVA', async () => {
  ovaVm(directory);
  writeDisk(directory, 'web-disk1.vmdk', 'vmdk');
  source = packOva(directory);
  await expect(imported({ unconverted: true })).rejects.toThrow('checksum is not that in the manifest');
  expect(rowsOf('images')).toEqual([]);
});

it('gives a guest without virtio drivers SATA and e1000, and leaves out its disconnected NIC', async () => {
  const emulated = { buses: ['sata', 'sata'], properties: { hw_disk_bus: 'sata', hw_vif_model: 'e1000' } };
  expect(machineOf((await planned()).plan, { disk: false, net: false })).toMatchObject(emulated);
  source = vmxVm(directory);
  const { plan } = await planned({ unconverted: true, networks: pairs({ 'VM Network': 'lan' }) });
  expect(machineOf(plan, undefined)).toMatchObject(emulated);
  expect(plan.omitted).toContain('ethernet1: a disconnected NIC');
});

it('boots one disk from an image without Cinder, and refuses two', async () => {
  await cloud.close();
  cloud = await importCloud({ cinder: false });
  imagesInCeph = false;
  await expect(planned()).rejects.toThrow('no Cinder');
  source = join(directory, 'vm-100-disk-1.qcow2');
  await expect(planned({ flavor: 'diskless' })).rejects.toThrow('the VM needs 1');
  await imported({ flavor: 'small', firmware: 'uefi' });
  const id = rowsOf('servers')[0]?.['imageRef'];
  expect(rowsOf('images')).toMatchObject([
    { id, disk_format: 'qcow2', hw_firmware_type: 'uefi', hw_machine_type: 'q35' },
  ]);
});

it.each<readonly [Partial<ImportRequest>, string]>([
  [{ networks: pairs({}) }, 'no network is given for net0'],
  [{ networks: pairs({ vmbr0: 'lan' }) }, 'no NIC or network "vmbr0"'],
  [{ ips: pairs({ net0: '10.0.0.1' }) }, 'not an address of network lan'],
  [{ ips: pairs({ net1: '192.168.231.7' }) }, 'no imported NIC takes'],
  [{ securityGroups: ['web'] }, 'no security group web'],
  [{ project: 'admin' }, 'there is no network lan'],
  [{ name: 'taken' }, 'already has an instance taken'],
  [{}, 'already has the address bc:24:11:0a:0b:0c'],
])('refuses in the plan: %#', async (choices, message) => {
  insert(cloud.state, 'servers', { name: 'taken', tenant_id: 'physics' });
  insert(cloud.state, 'ports', {
    name: '',
    network_id: 'physics-lan',
    mac_address: 'bc:24:11:0a:0b:0c',
    fixed_ips: [],
  });
  await expect(planned(choices)).rejects.toThrow(message);
});
