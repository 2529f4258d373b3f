// `hastack image`: an unattended Debian installer ISO for each host. Contacts the mirror and no host, and reads no secret.
import { join, resolve } from 'node:path';
import fetchScript from '#programs/operations/image/fetch.sh';
import findDisk from '#programs/operations/image/find-disk.sh';
import finish from '#programs/operations/image/finish.sh';
import packScript from '#programs/operations/image/pack.sh';
import selectDisk from '#programs/operations/image/select-disk.sh';
import { command, lastLines, tryCommand } from '../../lab/command.ts';
import type { CommandOptions } from '../../lab/command.ts';
import type { RandomBytes } from '../../model/clock.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import { DEFAULT_MIRROR, preseedOf } from './preseed.ts';
import type { Locate } from './preseed.ts';

export interface ImageRequest {
  readonly cluster: Cluster;
  readonly hosts: readonly Host[];
  readonly locate: Locate;
  readonly to: string;
  /** The operator's public key. */
  readonly key: string;
  /** The system disk may hold data. */
  readonly erase: boolean;
  /** Serial port for the installer and the installed system: `ttyS1`. */
  readonly console: string | undefined;
  readonly random: RandomBytes;
  readonly progress: (message: string) => void;
  readonly signal: AbortSignal;
}

export interface HostImage {
  readonly host: string;
  readonly file: string;
  /** Null: the ISO only lists the disks. */
  readonly systemDisk: string | null;
}

/** Debian packages by program. */
const TOOLS = { 'apt-get': 'apt', cpio: 'cpio', mformat: 'mtools', xorriso: 'xorriso' } as const;
const FETCH_SECONDS = 3600;

export async function imageFlow(request: ImageRequest): Promise<readonly HostImage[]> {
  const { cluster, progress, signal } = request;
  const id = Buffer.from(request.random(4)).toString('hex');
  const contents = request.hosts.map((host) => ({ host, files: filesOf(request, host, id) }));
  await requireTools();
  const work = (await command(['mktemp', '-d', '/var/tmp/hastack-image.XXXXXX'])).trim();
  try {
    const mirror = cluster.apt.mirror ?? DEFAULT_MIRROR;
    progress(`downloading Debian's installer from ${mirror}`);
    const hint =
      'check that this machine reaches the mirror (set http_proxy if it needs one) and has 1 GB free in /var/tmp';
    const said = await runScript('downloading the installer', [fetchScript, 'fetch', work, mirror], {
      timeout: FETCH_SECONDS,
      signal,
      hint,
    });
    if (said !== '') progress(said.trim());
    const options = request.console === undefined ? 'quiet' : `console=tty0 console=${request.console},115200 quiet`;
    const images: HostImage[] = [];
    for (const { host, files } of contents) {
      // A new name each time: a BMC that still mounts the old file must not get one that erases the host again.
      const file = join(request.to, `${cluster.name}-${host.name}${request.erase ? `-erase-${id}` : ''}.iso`);
      progress(`writing ${file}`);
      const parameters = [work, resolve(file), options, ...Object.entries(files).flat()];
      await runScript(`writing ${file}`, [packScript, 'pack', ...parameters], {
        timeout: 600,
        signal,
        hint: `check that ${request.to} is writable and has 100 MB free per host`,
      });
      images.push({ host: host.name, file, systemDisk: host.systemDisk ?? null });
    }
    return images;
  } finally {
    await command(['rm', '-rf', work]);
  }
}

/** What is added to the installer's initrd. */
export function filesOf(
  request: Pick<ImageRequest, 'cluster' | 'locate' | 'key' | 'erase'>,
  host: Host,
  id: string,
): Readonly<Record<string, string>> {
  const { cluster, key, erase } = request;
  if (erase && host.systemDisk?.startsWith('/dev/disk/by-path/') === true) {
    throw new HastackError({
      code: 'refused',
      at: request.locate(['hosts', host.name, 'systemDisk']),
      message: `with --erase, the ISO of ${host.name} would also erase another server that has a disk in this slot`,
      hint: "name the disk by its serial number or WWN; an ISO made without --erase lists them on the server's console",
    });
  }
  const settings = {
    system_disk: host.systemDisk ?? '',
    erase: erase ? 'yes' : 'no',
    // An ext4 label has 16 characters.
    label: `hastack-${id}`,
    dns: cluster.dns.join(' '),
    user: cluster.ssh.user,
    port: cluster.ssh.port,
    key,
  };
  return {
    'preseed.cfg': preseedOf(cluster, host, request.locate),
    'hastack/settings': Object.entries(settings)
      .map(([name, value]) => `${name}=${sh`${value}`}\n`)
      .join(''),
    'hastack/find-disk.sh': findDisk,
    'hastack/select-disk.sh': selectDisk,
    'hastack/finish.sh': finish,
  };
}

/** Not `command`, whose error would quote the whole script. */
async function runScript(
  what: string,
  words: readonly string[],
  options: CommandOptions & { readonly hint: string },
): Promise<string> {
  const { code, stdout, stderr } = await tryCommand(['sh', '-euc', ...words], options);
  if (code === 0) return stdout;
  throw new HastackError({
    code: 'environment',
    message: `${what} failed (${code}): ${lastLines(stderr, 5)}`,
    hint: options.hint,
  });
}

async function requireTools(): Promise<void> {
  const missing: string[] = [];
  for (const [program, name] of Object.entries(TOOLS))
    if ((await tryCommand(['sh', '-c', 'command -v "$1"', 'sh', program])).code !== 0) missing.push(name);
  if (missing.length === 0) return;
  throw new HastackError({
    code: 'environment',
    message: `making an ISO needs these Debian packages: ${missing.join(', ')}`,
    hint: `run: apt-get install --no-install-recommends ${missing.join(' ')}`,
  });
}
