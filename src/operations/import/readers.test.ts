import { describe, expect, it } from 'vitest';
import { readOvf } from './ovf.ts';
import { readProxmox } from './proxmox.ts';
import { sample } from './testing/vms.ts';
import { readVmx } from './vmx.ts';

const READERS = { '100.conf': readProxmox, 'mail.vmx': readVmx, 'web.ovf': readOvf };

function read(name: keyof typeof READERS, from: string | RegExp = '', to = '') {
  expect(sample(name)).toMatch(from);
  return READERS[name](sample(name).replace(from, to), name);
}

describe('Proxmox VE', () => {
  it('reads the current configuration, not that of a snapshot', () => {
    expect(read('100.conf')).toMatchObject({
      name: 'db',
      size: { vcpus: 1, memoryMiB: 512 },
      firmware: 'bios',
      disks: [{ key: 'scsi0', bus: 'scsi', bytes: 4 * 2 ** 20 }, { key: 'scsi1' }],
      nics: [{ key: 'net0', network: 'vmbr0.20', mac: 'bc:24:11:0a:0b:0c', connected: true }],
      properties: { hw_scsi_model: 'virtio-scsi', hw_vif_model: 'virtio', hw_qemu_guest_agent: 'yes' },
      omitted: ['ide2: a CD-ROM drive', 'snapshots'],
    });
  });

  it.each(['boot: order=net0;scsi1;scsi0', 'boot: cdn\nbootdisk: scsi1'])('puts the boot disk first: %s', (boot) => {
    expect(read('100.conf', /^boot.*/m, boot).disks.map(({ key }) => key)).toEqual(['scsi1', 'scsi0']);
  });

  it('says what a UEFI guest loses', () => {
    const vm = read('100.conf', 'ostype: l26', 'ostype: win11\nbios: ovmf\nefidisk0: local:a\ntpmstate0: local:b');
    expect(vm).toMatchObject({ firmware: 'uefi', properties: { os_type: 'windows' } });
    expect(vm.omitted.join('\n')).toMatch(/efidisk0: UEFI variables.*\ntpmstate0: the TPM/);
  });
});

it('reads a VMX file', () => {
  expect(read('mail.vmx')).toMatchObject({
    name: 'mail "old"',
    size: { vcpus: 2, memoryMiB: 512 },
    disks: [{ key: 'scsi0:2' }, { key: 'scsi0:10' }],
    nics: [
      { key: 'ethernet0', network: 'VM Network', mac: '00:0c:29:0a:0b:0c', connected: true },
      { key: 'ethernet1', mac: '00:50:56:01:02:03', connected: false },
    ],
    omitted: ['sata0:0: a CD-ROM drive'],
  });
  const vm = read('mail.vmx', /$/, 'Firmware = efi\nbios.hddOrder = "scsi0:10"');
  expect(vm).toMatchObject({ firmware: 'uefi', disks: [{ key: 'scsi0:10' }, { key: 'scsi0:2' }] });
});

it('names a VM with an empty name after its file', () => {
  expect([read('100.conf', 'name: db', 'name:').name, read('mail.vmx', 'mail |22old|22').name]).toEqual([
    'vm-100',
    'mail',
  ]);
});

it('reads an OVF descriptor', () => {
  expect(read('web.ovf')).toMatchObject({
    name: 'web',
    size: { vcpus: 1, memoryMiB: 512 },
    firmware: 'uefi',
    disks: [{ reference: 'web-disk1.vmdk', bus: 'scsi' }, { reference: 'web-disk2.vmdk' }],
    nics: [{ network: 'VM Network', mac: '00:50:56:0a:0b:0c' }],
  });
  expect(read('web.ovf', /Units>byte \* 2\^20/, 'Units>GigaBytes').size?.memoryMiB).toBe(512 * 1024);
  expect(read('web.ovf', ' ovf:fileRef="file2"').omitted).toEqual(['disk1: a blank disk; attach a new volume']);
});

it.each([
  ['100.conf', 'memory: 512', 'memory: 2G', 6, /memory is "2G"/],
  ['100.conf', 'memory: 512', 'memory 512', 6, /not a setting/],
  ['100.conf', 'cores: 1', 'memory: 1', 6, /already set on line 4/],
  ['100.conf', 'cores: 1', 'lock: suspended', 4, /suspended/],
  ['100.conf', 'cores: 1', 'rootfs: local:a', 4, /container/],
  ['100.conf', 'cores: 1', 'arch: aarch64', 4, /aarch64/],
  ['100.conf', 'BC:24:', 'BC:', 8, /not a MAC address/],
  ['mail.vmx', '"512"', '"512', 4, /cannot read the value/],
  ['mail.vmx', 'numvcpus = "2"', 'checkpoint.vmState = "a.vmss"', 5, /suspended/],
  ['web.ovf', 'ovf:id="file2"', 'ovf:id="file2" ovf:compression="gzip"', 5, /compressed/],
  ['web.ovf', 'ovf:fileRef="file2"', 'ovf:fileRef="file2" ovf:parentRef="vmdisk1"', 10, /changes to another disk/],
  ['web.ovf', '</Envelope>', '', 2, /never closed/],
] as const)('%s with "%s" as "%s" is refused at line %i', (name, from, to, line, message) => {
  const expected = { message: expect.stringMatching(message), at: expect.objectContaining({ file: name, line }) };
  expect(() => read(name, from, to)).toThrow(expect.objectContaining(expected));
});
