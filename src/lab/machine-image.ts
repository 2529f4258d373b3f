// What a machine is made from, cached for all labs: its installed disk, and Debian 13's QEMU to run it.
// The packages are installed outside the emulator, where they take minutes instead of half an hour.
import { join } from 'node:path';
import diskScript from '#programs/lab/machine-disk.sh';
import type { Lab } from './context.ts';
import { type GoldenRequest, build, goldenImage } from './golden.ts';
import { digest } from './names.ts';

export interface MachineImage {
  /** Holds `disk.raw`, and `vmlinuz` for the KVM probe. */
  readonly directory: string;
  /** Layers with QEMU and its firmware. */
  readonly emulator: readonly string[];
}

/** What Debian's installer adds to the twins' base. */
const SERVER_PACKAGES = [
  'apparmor',
  'dhcpcd-base',
  'e2fsprogs',
  'fdisk',
  'grub-pc-bin',
  'grub2-common',
  'ifupdown',
  'initramfs-tools',
  'linux-image-amd64',
  'zstd',
];
const EMULATOR_PACKAGES = ['ovmf', 'qemu-system-x86'];

/** Of each of its two sparse disks: enough to pass `check --hosts` as a server would. */
export const MACHINE_DISK_GIB = 128;

export async function machineImage(lab: Lab, request: GoldenRequest): Promise<MachineImage> {
  const emulator = await goldenImage(lab, { ...request, packages: EMULATOR_PACKAGES });
  const { key, layers } = await goldenImage(lab, { ...request, packages: [...request.packages, ...SERVER_PACKAGES] });
  const directory = join(lab.cacheDir, 'golden', `machine-${digest(`${key}${diskScript}${MACHINE_DISK_GIB}`, 16)}`);
  const parameters = [layers.join(':'), String(MACHINE_DISK_GIB)];
  await build(lab, { stage: 'disk', final: directory, script: diskScript, proxy: undefined, parameters });
  return { directory, emulator: emulator.layers };
}
