// The Debian guest of scripts/debian-guest.sh as a VM of another hypervisor would be: a raw disk with a key for root in it.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from './lab-tools.ts';
import { ROOT } from './test-cloud.ts';

const ROOT_PARTITION = 9 * 2 ** 20;

export async function foreignGuest(directory: string, publicKeyFile: string): Promise<string> {
  const image = (await run('sh', [join(ROOT, 'scripts/debian-guest.sh')], { maxBuffer: 2 ** 26 })).stdout.trim();
  const [disk, script] = [join(directory, 'debian.raw'), join(directory, 'add-key')];
  await run('qemu-img', ['convert', '-f', 'qcow2', '-O', 'raw', image, disk]);
  await writeFile(script, `cd /root/.ssh\nwrite ${publicKeyFile} authorized_keys\n`);
  const debugfs = async (...words: string[]) =>
    run('/usr/sbin/debugfs', [...words, `${disk}?offset=${ROOT_PARTITION}`]);
  await debugfs('-w', '-f', script);
  // debugfs exits 0 whatever happens.
  const { stdout, stderr } = await debugfs('-R', 'cat /root/.ssh/authorized_keys');
  if (!stdout.startsWith('ssh-')) throw new Error(`the key was not written: ${stderr}`);
  return disk;
}
