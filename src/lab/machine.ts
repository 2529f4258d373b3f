// A machine: a host that QEMU runs, with firmware, GRUB, Debian's kernel, two SCSI disks and a watchdog.
// QEMU sees only its own image and the machine's directory, and has no capabilities.
// Manuals: qemu-system(1), qemu-qmp-ref(7)
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import qemuScript from '#programs/lab/machine-qemu.sh';
import type { Lab, Twin } from './context.ts';
import { consoleLink } from './kernel-twin.ts';
import { socketName, tellQemu } from './machine-monitor.ts';
import { digest, pinnedMac } from './names.ts';
import type { Nic } from './topology.ts';
import { pciCardsOn } from '../model/pci.ts';

/** Files in a machine's directory. With the first, it boots by UEFI; the second is in its DVD drive. */
export const UEFI_VARIABLES = 'uefi-variables.fd';
export const INSERTED_ISO = 'inserted.iso';
/** QEMU's own memory, most of it translated code. */
export const EMULATOR_MIB = 1280;

const LISTEN = 'server=on,wait=off';

/** The program that is the machine. */
export async function machineProgram(
  lab: Lab,
  twin: Twin,
  { nics, memoryMiB }: { readonly nics: readonly Nic[]; readonly memoryMiB: number },
): Promise<readonly string[]> {
  await mkdir(lab.names.consoleDir, { recursive: true, mode: 0o700 });
  await writeFile(join(twin.paths.root, 'qemu.sh'), qemuScript);
  const has = (file: string): boolean => existsSync(join(twin.paths.root, file));
  const { name } = twin.host;
  const options = [
    ['-name', name, '-m', String(memoryMiB), '-sandbox', 'on'],
    pciCardsOn(lab.cluster, name).length > 0 ? WITH_CARD : ['-machine', 'pc'],
    ['-nodefaults', '-display', 'none', '-device', 'VGA', '-serial', 'chardev:serial'],
    [
      '-chardev',
      `socket,id=serial,path=/tmp/${socketName(name, 'serial')},${LISTEN},logfile=/run/console.log,logappend=on`,
    ],
    ['-qmp', `unix:/tmp/${socketName(name, 'qmp')},${LISTEN}`],
    ['-device', 'i6300esb', '-device', 'virtio-rng-pci', '-device', 'virtio-scsi-pci'],
    disk('disk', `serial=SYSTEM,wwn=${wwnOf(name, 'disk')},bootindex=1`),
    disk('spare', `id=DATA,serial=DATA,wwn=${wwnOf(name, 'spare')}`),
    ...[...nics, { link: consoleLink(name), interface: '' }].map(card),
    has(UEFI_VARIABLES) ? UEFI : [],
    has(INSERTED_ISO) ? DVD : [],
  ];
  const isolated = ['unshare', '--pid', '--fork', '--kill-child=SIGKILL', 'chroot', twin.paths.merged];
  const unprivileged = ['setpriv', '--bounding-set=-all', '--inh-caps=-all', '--no-new-privs'];
  return [...isolated, ...unprivileged, 'env', '-i', 'PATH=/usr/bin', 'sh', '-u', '/run/qemu.sh', ...options.flat()];
}

/** Unique, or the host checks take the disks of two machines for one shared disk. */
export function wwnOf(host: string, file: 'disk' | 'spare'): string {
  return `0x5${digest(`${host}/${file}`, 15)}`;
}

/** `kvm` or `emulation`, as the first start found. */
export async function acceleratorOf(twin: Twin): Promise<string> {
  return (await readFile(join(twin.paths.root, 'accelerator'), 'utf8')).trim();
}

/** Sets the carrier of NICs. False: the machine is off, or QEMU does not answer yet. */
export async function setCarriers(lab: Lab, host: string, up: ReadonlyMap<string, boolean>): Promise<boolean> {
  const commands = [...up].map(([link, value]) => ({
    execute: 'set_link',
    arguments: { name: cardName(link), up: value },
  }));
  return tellQemu(lab, host, commands);
}

/** The IOMMU must precede all PCI devices. With KVM, interrupt remapping needs the split irqchip. */
const WITH_CARD = [
  '-machine',
  'q35,kernel-irqchip=split',
  '-device',
  'intel-iommu,intremap=on,caching-mode=on',
  '-device',
  'edu',
];
const UEFI = [
  '-drive',
  'if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.fd',
  '-drive',
  `if=pflash,format=raw,file=/run/${UEFI_VARIABLES}`,
];
const DVD = [
  '-drive',
  `if=none,id=dvd,media=cdrom,file=/run/${INSERTED_ISO}`,
  '-device',
  'ide-cd,drive=dvd,bootindex=2',
];

/** A power cut ends QEMU, not this machine, so flushes need not reach the real disk. */
function disk(file: string, properties: string): readonly string[] {
  const drive = `if=none,id=${file},format=raw,cache=unsafe,discard=unmap,file=/run/${file}.img`;
  return ['-drive', drive, '-device', `scsi-hd,drive=${file},${properties}`];
}

/** The firmware calls `eno2` onboard device 2, so that a system from Debian's installer gives it that name too. */
function card({ link, interface: name }: Pick<Nic, 'link' | 'interface'>): readonly string[] {
  const [, index] = /^eno([1-9]\d*)$/.exec(name) ?? [];
  const id = cardName(link);
  const device = `virtio-net-pci,netdev=${id},mac=${pinnedMac(link)},romfile=${index === undefined ? '' : `,acpi-index=${index}`}`;
  return ['-netdev', `tap,id=${id},ifname=${link},script=no,downscript=no`, '-device', device];
}

function cardName(link: string): string {
  return `n${digest(link, 8)}`;
}
