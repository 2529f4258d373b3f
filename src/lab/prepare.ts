// Makes the disk of a twin: a sparse ext4 file of limited size with the host's own files in it.
// Done once per twin; twin.json is written last, so that a preparation that was killed is done again from the
// start. A twin that exists is kept, unless the spec gives it other addresses now: that is refused, because its
// disk may have been configured for the old ones. Manuals: mke2fs(8), ssh-keygen(1).
import { existsSync } from 'node:fs';
import { chmod, copyFile, mkdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { HastackError } from '../model/error.ts';
import { command } from './command.ts';
import { type Lab, type Twin, readJson, twinOf, writeWhole } from './context.ts';
import type { GoldenImage } from './golden.ts';
import { MACHINE_DISK_GIB, type MachineImage } from './machine-image.ts';
import { digest } from './names.ts';
import { type TwinFile, knownHosts, twinFiles } from './twin-files.ts';

/** What is remembered about a twin's disk. */
export interface TwinSettings {
  readonly layers: readonly string[];
  /** Hash of what the disk was made for: addresses, interfaces, ssh port. */
  readonly wiring: string;
  readonly hostKey: string;
  /** Absent on twins of 79f3b233 and earlier. */
  readonly machineId?: string;
  /** Directory of its own kernel; absent: a container. */
  readonly kernel?: string;
  /** It is a QEMU machine: `layers` then hold the emulator, and its disk needs no image. */
  readonly machine?: true;
}

const FILL_SCRIPT = `
mount -o loop "$1" "$2"
mkdir -p "$2/upper" "$2/work"
cp -a "$3/." "$2/upper/"
umount "$2"
`;

/** The file system of a machine begins at 1 MiB. */
const FILL_MACHINE_SCRIPT = `
mount -o loop,offset=1048576 "$1" "$2"
cp -a "$3/." "$2/"
umount "$2"
`;

export async function labKey(lab: Lab): Promise<string> {
  const { identity } = lab.paths;
  await mkdir(lab.paths.root, { recursive: true, mode: 0o700 });
  if (!existsSync(identity) || !existsSync(`${identity}.pub`)) {
    await rm(identity, { force: true });
    await generateKey(identity, `lab of ${lab.cluster.name}`);
  }
  return readFile(`${identity}.pub`, 'utf8');
}

export interface TwinParts {
  readonly image: GoldenImage;
  readonly authorizedKey: string;
  readonly heldUnits: readonly string[];
  readonly diskGiB: number;
  /** Besides those that every twin has. */
  readonly files: readonly TwinFile[];
  /** For twins with a kernel of their own. */
  readonly kernel?: string;
  readonly machine?: MachineImage;
}

export async function hasOwnKernel(twin: Twin): Promise<boolean> {
  const settings = await readJson<TwinSettings>(twin.paths.settings);
  return settings?.kernel !== undefined || settings?.machine === true;
}

export async function isMachine(twin: Twin): Promise<boolean> {
  return (await readJson<TwinSettings>(twin.paths.settings))?.machine === true;
}

export async function prepareTwin(lab: Lab, hostName: string, parts: TwinParts): Promise<void> {
  const twin = twinOf(lab, hostName);
  const wiring = wiringOf(lab, hostName);
  const known = await readJson<TwinSettings>(twin.paths.settings);
  if (known !== undefined) {
    checkWiring(hostName, known, wiring);
    const message = whatIsKept(hostName, known, parts);
    if (message !== undefined) lab.progress({ stage: 'twin', message, host: hostName });
    return;
  }
  lab.progress({ stage: 'twin', message: 'making its disk', host: hostName });
  await rm(twin.paths.root, { recursive: true, force: true });
  for (const directory of [twin.paths.writable, twin.paths.merged, twin.paths.files])
    await mkdir(directory, { recursive: true });
  const identity = await makeFiles(lab, twin, parts);
  await (parts.machine === undefined ? makeDisk(twin, parts.diskGiB) : makeMachineDisks(twin, parts.machine));
  if (parts.kernel !== undefined) await sparseFile(twin.paths.spare, parts.diskGiB);
  await rm(twin.paths.files, { recursive: true });
  const { image, kernel, machine } = parts;
  const settings: TwinSettings = {
    layers: machine?.emulator ?? image.layers,
    wiring,
    ...identity,
    ...(kernel === undefined ? {} : { kernel }),
    ...(machine === undefined ? {} : { machine: true }),
  };
  await writeWhole(twin.paths.settings, `${JSON.stringify(settings, null, 2)}\n`);
}

/** Where an existing twin differs from the one that would be made now. */
function whatIsKept(host: string, known: TwinSettings, { image, kernel, machine }: TwinParts): string | undefined {
  const wipe = `\`lab wipe ${host}\` first for another`;
  if ((known.machine === true) !== (machine !== undefined))
    return `stays a ${known.machine ? 'machine' : 'twin'}; ${wipe}`;
  if (known.kernel !== kernel)
    return `keeps ${known.kernel === undefined ? "this machine's kernel" : 'its own kernel'}; ${wipe}`;
  if (machine !== undefined || known.layers.join() === image.layers.join()) return undefined;
  return 'keeps its disk on the image it was made with; `lab down` first for the new one';
}

/** Written anew from the twins that are there. */
export async function writeKnownHosts(lab: Lab): Promise<void> {
  const keys = new Map<string, string>();
  for (const host of lab.cluster.hosts) {
    const settings = await readJson<TwinSettings>(twinOf(lab, host.name).paths.settings);
    if (settings !== undefined) keys.set(host.name, settings.hostKey);
  }
  await writeWhole(lab.paths.knownHosts, knownHosts(lab.cluster, keys), 0o644);
}

async function makeFiles(lab: Lab, twin: Twin, parts: TwinParts): Promise<{ hostKey: string; machineId: string }> {
  const { authorizedKey, heldUnits } = parts;
  const keyFile = join(twin.paths.root, 'host-key');
  await generateKey(keyFile, twin.host.name);
  const hostKey = { secret: await readFile(keyFile, 'utf8'), public: await readFile(`${keyFile}.pub`, 'utf8') };
  await Promise.all([rm(keyFile), rm(`${keyFile}.pub`)]);
  const machineId = Buffer.from(lab.random(16)).toString('hex');
  const files = twinFiles(lab.cluster, twin.host, {
    topology: lab.topology,
    identity: { machineId, hostKey, authorizedKey },
    heldUnits,
    networkd: parts.machine === undefined,
  });
  for (const file of [...files, ...parts.files]) await writeTwinFile(twin.paths.files, file);
  await chmod(join(twin.paths.files, 'root'), 0o700);
  await chmod(join(twin.paths.files, 'root/.ssh'), 0o700);
  return { hostKey: hostKey.public, machineId };
}

async function writeTwinFile(root: string, file: TwinFile): Promise<void> {
  const path = join(root, file.path);
  await mkdir(dirname(path), { recursive: true, mode: 0o755 });
  await writeFile(path, file.content, { mode: file.mode });
  await chmod(path, file.mode);
}

async function makeDisk(twin: Twin, gib: number): Promise<void> {
  const { disk } = twin.paths;
  await sparseFile(disk, gib);
  await command(['mkfs.ext4', '-q', '-F', '-m', '0', '-E', 'lazy_itable_init=1,lazy_journal_init=1,nodiscard', disk]);
  await fill(twin, FILL_SCRIPT);
}

async function makeMachineDisks(twin: Twin, { directory }: MachineImage): Promise<void> {
  const { disk, root, spare } = twin.paths;
  await command(['cp', '--sparse=always', '--reflink=auto', join(directory, 'disk.raw'), disk], { timeout: 600 });
  await copyFile(join(directory, 'vmlinuz'), join(root, 'vmlinuz'));
  await sparseFile(spare, MACHINE_DISK_GIB);
  await fill(twin, FILL_MACHINE_SCRIPT);
}

async function fill({ paths: { disk, files, writable } }: Twin, script: string): Promise<void> {
  const isolated = ['unshare', '--mount', '--propagation', 'private'] as const;
  await command([...isolated, 'sh', '-eu', '-c', script, 'fill', disk, writable, files], { timeout: 600 });
}

async function sparseFile(file: string, gib: number): Promise<void> {
  await writeFile(file, '', { mode: 0o600 });
  await truncate(file, gib * 2 ** 30);
}

async function generateKey(file: string, comment: string): Promise<void> {
  await command(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-C', comment, '-f', file]);
}

function wiringOf(lab: Lab, hostName: string): string {
  const nics = lab.topology.nics.filter((nic) => nic.host === hostName);
  const { sshAddress } = twinOf(lab, hostName).host;
  const wires = nics.map((nic) => [nic.interface, nic.bridge, nic.mtu, nic.addresses]);
  return digest(JSON.stringify([wires, sshAddress, lab.cluster.ssh.port, lab.cluster.ssh.user]), 16);
}

function checkWiring(host: string, known: TwinSettings, wiring: string): void {
  const missing = known.layers.find((layer) => !existsSync(layer));
  if (missing === undefined && known.wiring === wiring) return;
  throw new HastackError({
    code: 'refused',
    message:
      missing === undefined
        ? `the twin of ${host} was made for other interfaces or addresses`
        : `the image that the twin of ${host} stands on is gone: ${missing}`,
    hint: 'take the lab down and up again: `hastack lab down` removes the twins with everything on them',
    host,
  });
}
