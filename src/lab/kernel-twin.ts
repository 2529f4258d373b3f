// A twin with a kernel of its own: user-mode Linux, a process of this machine that is a whole computer. Its root is made as
// that of a container is, from the same image and the same kind of disk; besides it has an empty disk, /dev/ubdb. A power cut
// takes what it had not written to its disks. Guest programs can reach all memory of the twin: it is no place for strangers.
// Manual: Documentation/virt/uml/user_mode_linux_howto_v2.rst of the kernel's source.
import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { HastackError } from '../model/error.ts';
import type { Lab, Twin } from './context.ts';
import {
  CONSOLE_SCRIPT,
  ENTER_SCRIPT,
  INIT_SCRIPT,
  RESTART_SCRIPT,
  SERVE_SCRIPT,
  SSHD_CONFIG,
} from './kernel-twin-scripts.ts';
import { linkName, pinnedMac } from './names.ts';
import type { Nic } from './topology.ts';

/** What a server does at its first boot, and a login on a screen that nobody has. */
const MASKED = [
  'getty.target',
  'systemd-hwdb-update.service',
  'systemd-journal-catalog-update.service',
  'ldconfig.service',
  'systemd-firstboot.service',
  'systemd-machine-id-commit.service',
  'systemd-binfmt.service',
  'e2scrub_reap.service',
  'dev-hugepages.mount',
];

/** The lab's end of the cable to the out-of-band console. */
export function consoleLink(host: string): string {
  return linkName(host, 'out-of-band');
}

/** Written anew for every power-on: the wires may have changed. */
export async function writeBootFiles(lab: Lab, twin: Twin, nics: readonly Nic[]): Promise<void> {
  const { boot } = twin.paths;
  await mkdir(join(boot, 'kernel'), { recursive: true });
  const files: Readonly<Record<string, string>> = {
    init: INIT_SCRIPT,
    restart: RESTART_SCRIPT,
    console: CONSOLE_SCRIPT,
    serve: SERVE_SCRIPT,
    sshd_config: SSHD_CONFIG,
    cards: nics.map((nic, index) => `vec${index} ${nic.interface}\n`).join(''),
    'console-card': `vec${nics.length}`,
    authorized_keys: await readFile(`${lab.paths.identity}.pub`, 'utf8'),
    // What is mounted there.
    disk: '',
    spare: '',
    image: '',
  };
  for (const [name, content] of Object.entries(files)) {
    await writeFile(join(boot, name), content);
    await chmod(join(boot, name), 0o755);
  }
}

interface Computer {
  readonly memoryMiB: number;
  /** Of this machine, counted from 0. */
  readonly processor: number;
}

/** The program that is the twin, with what it is given. */
export function kernelProgram(twin: Twin, nics: readonly Nic[], { memoryMiB, processor }: Computer): readonly string[] {
  const cards = [...nics.map(({ link, mtu }) => ({ link, mtu })), { link: consoleLink(twin.host.name), mtu: 1500 }].map(
    ({ link, mtu }, index) =>
      `vec${index}:transport=tap,ifname=${link},mac=${pinnedMac(link)},mtu=${mtu},depth=128,gro=1`,
  );
  const isolated = ['unshare', '--mount', '--pid', '--fork', '--kill-child=SIGKILL'];
  const root = ['root=/dev/root', 'rootfstype=hostfs', 'rootflags=/', 'ro', 'init=/run/init'];
  const consoles = ['con=null', 'con0=null,fd:1', 'console=tty0', 'quiet', 'systemd.show_status=yes'];
  const masks = MASKED.map((unit) => `systemd.mask=${unit}`);
  const disks = ['ubd0=/run/disk', 'ubd1=/run/spare', 'ubd2r=/run/image'];
  // Without the last one the driver makes a bond0 of its own.
  const kernel = [`mem=${memoryMiB}M`, 'seccomp=auto', 'bonding.max_bonds=0'];
  const parameters = [...kernel, ...root, ...disks, ...cards, ...consoles, ...masks];
  return [...isolated, 'sh', '-eu', '-c', ENTER_SCRIPT, 'enter', twin.paths.merged, String(processor), ...parameters];
}

export function checkTunnels(): void {
  if (existsSync('/dev/net/tun')) return;
  throw new HastackError({
    code: 'environment',
    message: 'the kernel has no tap devices, and twins with a kernel of their own need them',
    hint: 'run: modprobe tun',
  });
}
