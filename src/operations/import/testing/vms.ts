// Sample VMs for tests, with disks that qemu-img writes. Each disk starts with its label, or is made from `system`.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const DISK_BYTES = 4 * 2 ** 20;

export function sample(name: string): string {
  return readFileSync(join(import.meta.dirname, name), 'utf8');
}

export function diskContent(label: string): Buffer {
  return Buffer.concat([Buffer.from(label)], DISK_BYTES);
}

export function runIn(directory: string, command: string): string {
  return execFileSync('sh', ['-ec', command], { cwd: directory, encoding: 'utf8' });
}

/** `format`: qemu-img's words after -O. */
export function writeDisk(directory: string, name: string, format: string, system?: string): void {
  const raw = join(directory, 'content.tmp');
  writeFileSync(raw, diskContent(name));
  execFileSync('qemu-img', ['convert', '-f', 'raw', '-O', ...format.split(' '), system ?? raw, join(directory, name)]);
  rmSync(raw);
}

export function proxmoxVm(directory: string, system?: string): string {
  writeDisk(directory, 'vm-100-disk-1.qcow2', 'qcow2', system);
  writeDisk(directory, 'vm-100-disk-0', 'raw');
  return copied(directory, '100.conf');
}

export function vmxVm(directory: string): string {
  writeDisk(directory, 'mail.vmdk', 'vmdk -o subformat=monolithicFlat');
  writeDisk(directory, 'mail_2.vmdk', 'vmdk -o subformat=twoGbMaxExtentSparse');
  return copied(directory, 'mail.vmx');
}

/** Its members stay beside it. */
export function ovaVm(directory: string, system?: string): string {
  writeDisk(directory, 'web-disk1.vmdk', 'vmdk -o subformat=streamOptimized', system);
  writeDisk(directory, 'web-disk2.vmdk', 'vmdk -o subformat=streamOptimized');
  copied(directory, 'web.ovf');
  const digest = (name: string) =>
    createHash('sha256')
      .update(readFileSync(join(directory, name)))
      .digest('hex');
  const lines = ['web.ovf', 'web-disk1.vmdk', 'web-disk2.vmdk'].map((name) => `SHA256(${name})= ${digest(name)}\n`);
  writeFileSync(join(directory, 'web.mf'), lines.join(''));
  return packOva(directory);
}

export function packOva(directory: string, more = ''): string {
  runIn(directory, `tar --format=ustar -cf web.ova web.ovf web.mf web-disk1.vmdk web-disk2.vmdk ${more}`);
  return join(directory, 'web.ova');
}

function copied(directory: string, name: string): string {
  copyFileSync(join(import.meta.dirname, name), join(directory, name));
  return join(directory, name);
}
