// Opens what is to be imported: reads its configuration, finds each disk and checks that it is complete in itself.
// A configuration can name only files of its own directory or archive. Anything else takes the operator's --disk.
import { basename, dirname, extname, parse } from 'node:path';
import { stableHash } from '../../lib/hash.ts';
import { HastackError } from '../../model/error.ts';
import { badSource } from '../../model/source-vm.ts';
import type { SourceDisk, SourceVm } from '../../model/source-vm.ts';
import { openDiskImage } from '../../sources/disk-header.ts';
import type { DiskImage } from '../../sources/disk-header.ts';
import { directoryFolder, namedFile, readText } from '../../sources/file-range.ts';
import type { FileRange, Folder } from '../../sources/file-range.ts';
import { ovaFolder } from '../../sources/ova.ts';
import { readOvf } from './ovf.ts';
import { readProxmox } from './proxmox.ts';
import { virtualSize } from './qemu-img.ts';
import { readVmx } from './vmx.ts';

export interface SourceRequest {
  /** Absolute, as are the paths of `disks`. */
  readonly path: string;
  /** Files or devices by the key of their disk. */
  readonly disks: ReadonlyMap<string, string>;
  readonly bootDisk?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface OpenDisk extends Pick<SourceDisk, 'key' | 'bus'> {
  readonly image: DiskImage;
  readonly bytes: number;
  /** From the manifest of an OVF package. */
  readonly digest: { readonly algorithm: string; readonly hex: string } | undefined;
}

export interface Source {
  readonly vm: SourceVm;
  /** The boot disk first. */
  readonly disks: readonly OpenDisk[];
  /** Changes when a disk file is written to or replaced. */
  readonly fingerprint: string;
}

interface Described {
  readonly vm: SourceVm;
  readonly folder: Folder;
  readonly manifest?: string | undefined;
}

/** As many as have a device name of one letter. */
const MOST_DISKS = 26;

export async function openSource(request: SourceRequest): Promise<Source> {
  const described = await describeSource(request.path);
  const { vm } = described;
  if (vm.disks.length === 0 || vm.disks.length > MOST_DISKS)
    throw badSource(
      { file: request.path },
      `the VM has ${vm.disks.length} disks`,
      `hastack imports 1 to ${MOST_DISKS}`,
    );
  const { bootDisk } = request;
  const keys = vm.disks.map(({ key }) => key);
  const unknown = [...request.disks.keys(), bootDisk].find((key) => key !== undefined && !keys.includes(key));
  if (unknown !== undefined)
    throw new HastackError({
      code: 'usage',
      message: `the VM has no disk ${unknown}`,
      hint: `it has ${keys.join(', ')}`,
    });
  const disks: OpenDisk[] = [];
  for (const disk of vm.disks.toSorted((a, b) => Number(b.key === bootDisk) - Number(a.key === bootDisk)))
    // oxlint-disable-next-line no-await-in-loop
    disks.push(await openDisk(described, disk, request));
  const files = disks.map(({ image, bytes }) =>
    [bytes, image.file, ...image.extents].map((each) => JSON.stringify(each)),
  );
  if (new Set(files.map(([, file]) => file)).size < disks.length)
    throw badSource({ file: request.path }, 'two of its disks are the same file', 'name each with --disk KEY=PATH');
  return { vm, disks, fingerprint: stableHash(files) };
}

export async function describeSource(path: string): Promise<Described> {
  const file = await namedFile(path);
  const extension = extname(path).toLowerCase();
  if (extension === '.ova') return inPackage(await ovaFolder(file), path);
  if (!['.ovf', '.vmx', '.conf'].includes(extension)) return bareDisk(file);
  const folder = await directoryFolder(dirname(path));
  if (extension === '.ovf') return ofDescriptor(folder, file, basename(path));
  if (extension === '.conf') return { folder, vm: readProxmox(await readText(file), path) };
  // ESXi locks the files of an NFS datastore with `.lck-ID`.
  const lock = folder.names.find((name) => /\.lck$|^\.lck-/.test(name));
  if (lock !== undefined)
    throw badSource({ file: path }, `${lock} says that the VM is running`, 'shut it down, then copy its files again');
  return { folder, vm: readVmx(await readText(file), path) };
}

async function inPackage(folder: Folder, path: string): Promise<Described> {
  // macOS adds a member `._NAME` for each file.
  const [name = '', ...others] = folder.names.filter((each) => /^(?!\._).*\.ovf$/i.test(each));
  const descriptor = await folder.file(name);
  if (descriptor !== undefined && others.length === 0) return ofDescriptor(folder, descriptor, name);
  throw badSource({ file: path }, 'the archive does not hold exactly one .ovf file', 'export the VM again');
}

async function ofDescriptor(folder: Folder, descriptor: FileRange, name: string): Promise<Described> {
  const manifest = await folder.file(`${parse(name).name}.mf`);
  const vm = readOvf(await readText(descriptor), descriptor.name);
  return { folder, vm, manifest: manifest && (await readText(manifest)) };
}

function bareDisk(file: FileRange): Described {
  const { name, base } = parse(file.path);
  const disk = { key: 'disk0', bus: 'virtio', reference: base, files: [base], at: { file: file.path } } as const;
  const nics = [{ key: 'net0', connected: true }];
  return {
    folder: { names: [base], file: async () => file },
    vm: { kind: 'disk', name, firmware: 'bios', disks: [disk], nics, properties: {}, omitted: [] },
  };
}

async function openDisk(described: Described, disk: SourceDisk, request: SourceRequest): Promise<OpenDisk> {
  const given = request.disks.get(disk.key);
  const file = given === undefined ? await fileOf(described.folder, disk) : await namedFile(given);
  const image = await openDiskImage(file, described.vm.kind !== 'proxmox');
  const bytes = await virtualSize(image, request.signal);
  if (bytes < (disk.bytes ?? 0))
    throw badSource(
      disk.at,
      `${disk.key} has ${disk.bytes} bytes, but ${file.name} holds only ${bytes}`,
      'copy it again',
    );
  const digest = given === undefined ? digestIn(described.manifest ?? '', disk.files) : undefined;
  return { key: disk.key, bus: disk.bus, image, bytes, digest };
}

async function fileOf(folder: Folder, { key, files, reference, at }: SourceDisk): Promise<FileRange> {
  const found = (await Promise.all(files.map(async (name) => folder.file(name)))).filter((each) => each !== undefined);
  if (found[0] !== undefined && found.length === 1) return found[0];
  const problem =
    found.length === 0
      ? `${key} refers to ${reference}, which is not among the files beside this one`
      : `${key} could be ${found.map(({ name }) => basename(name)).join(' or ')}`;
  throw badSource(at, problem, `name its file or device with --disk ${key}=PATH`);
}

/** Lines are `SHA256(NAME)= HEX`. */
function digestIn(manifest: string, names: readonly string[]): OpenDisk['digest'] {
  const [, bits, , hex] =
    [...manifest.matchAll(/^SHA(?:2-)?(1|256|512) ?\((.+)\) ?= ?([\da-f]+)/gim)].find(([, , name = '']) =>
      names.includes(name),
    ) ?? [];
  return hex === undefined ? undefined : { algorithm: `sha${bits}`, hex: hex.toLowerCase() };
}
