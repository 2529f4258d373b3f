// Machines of the lab as an operator meets servers: with a DVD drive, a serial console and SSH.
import { copyFile, readFile, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { type Lab, readJson, twinOf } from '../../../src/lab/context.ts';
import { INSERTED_ISO, UEFI_VARIABLES } from '../../../src/lab/machine.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import { power } from '../../../src/lab/power.ts';
import type { TwinSettings } from '../../../src/lab/prepare.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';
import { MINUTES, run } from './lab-tools.ts';

export async function switchToUefi(lab: Lab, host: string): Promise<void> {
  const { paths } = twinOf(lab, host);
  const [emulator = ''] = (await readJson<TwinSettings>(paths.settings))?.layers ?? [];
  await copyFile(join(emulator, 'usr/share/OVMF/OVMF_VARS_4M.fd'), join(paths.root, UEFI_VARIABLES));
}

export async function blank(disk: string): Promise<void> {
  await truncate(disk, 0);
  await truncate(disk, 128 * 2 ** 30);
}

/** What a partitioner likes to reuse: an EFI partition and swap. */
export async function fillWithAnotherSystem(disk: string): Promise<void> {
  const script = `printf 'label: gpt\\n,64M,U\\n,64M,S\\n' | sfdisk --quiet "$1"
mformat -F -T 131072 -i "$1@@1M" ::
truncate -s 64M "$1.swap"; mkswap --quiet "$1.swap"
dd if="$1.swap" of="$1" bs=1M seek=65 count=1 conv=notrunc status=none; rm "$1.swap"`;
  await run('sh', ['-ec', script, 'fill', disk]);
}

export async function bootFrom(lab: Lab, host: string, iso: string): Promise<void> {
  await power(lab, host, 'off');
  await copyFile(iso, join(twinOf(lab, host).paths.root, INSERTED_ISO));
  await power(lab, host, { action: 'on', bootSeconds: 0 });
}

/** Waits for a text on the serial console, and returns the match. */
export async function onConsole(lab: Lab, host: string, text: RegExp, minutes: number): Promise<RegExpExecArray> {
  const deadline = Date.now() + minutes * MINUTES;
  for (;;) {
    const screen = (await readFile(twinOf(lab, host).paths.console, 'latin1')).replaceAll(/\u001b[[(][\d;?]*\w/g, ' ');
    const found = text.exec(screen);
    if (found !== null) return found;
    if (Date.now() > deadline)
      throw new Error(`${host} does not show ${text}: ${screen.replaceAll(/\s+/g, ' ').slice(-1500)}`);
    await systemClock.sleep(3000);
  }
}

/** A line for known_hosts, and its fingerprint. */
export async function scanHostKey(lab: Lab, host: string): Promise<{ line: string; fingerprint: string }> {
  const [program, ...words] = inLab(lab.names, [
    'ssh-keyscan',
    '-T',
    '60',
    '-t',
    'ed25519',
    twinOf(lab, host).host.sshAddress,
  ]);
  const { stdout: line } = await run(program, words);
  const { stdout } = await run('sh', ['-c', 'echo "$1" | ssh-keygen -l -f -', 'scan', line]);
  return { line, fingerprint: stdout.split(' ')[1] ?? '' };
}
