// The Debian guest of scripts/debian-guest.sh as a VM of another hypervisor would be: a raw disk with a host key, a key
// for root and DHCP. Without cloud-init it also boots minutes sooner on an emulated CPU.
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { run } from './lab-tools.ts';
import { ROOT } from './test-cloud.ts';

const ROOT_PARTITION = 9 * 2 ** 20;

export async function foreignGuest(directory: string, publicKeyFile: string): Promise<string> {
  const image = (await run('sh', [join(ROOT, 'scripts/debian-guest.sh')], { maxBuffer: 2 ** 26 })).stdout.trim();
  const [disk, hostKey, script] = [join(directory, 'debian.raw'), join(directory, 'key'), join(directory, 'script')];
  await run('qemu-img', ['convert', '-f', 'qcow2', '-O', 'raw', image, disk]);
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', hostKey]);
  const files = {
    '/etc/cloud/cloud-init.disabled': '\n',
    '/etc/systemd/network/dhcp.network': '[Match]\nName=e*\n[Network]\nDHCP=ipv4\n[DHCPv4]\nUseMTU=yes\n',
    '/etc/ssh/ssh_host_ed25519_key': await readFile(hostKey, 'utf8'),
    '/etc/ssh/authorized_keys': await readFile(publicKeyFile, 'utf8'),
    '/etc/ssh/sshd_config.d/keys.conf': 'AuthorizedKeysFile /etc/ssh/authorized_keys\n',
  };
  const debugfs = async (...words: string[]) =>
    run('/usr/sbin/debugfs', [...words, `${disk}?offset=${ROOT_PARTITION}`]);
  for (const [path, content] of Object.entries(files)) {
    const file = join(directory, basename(path));
    await writeFile(file, content);
    await chmod(file, path.endsWith('_key') ? 0o600 : 0o644);
    await writeFile(script, `cd ${dirname(path)}\nwrite ${file} ${basename(path)}\n`);
    await debugfs('-w', '-f', script);
    // debugfs exits 0 whatever happens.
    const { stdout, stderr } = await debugfs('-R', `cat ${path}`);
    if (stdout !== content) throw new Error(`${path} was not written: ${stderr}`);
  }
  return disk;
}
