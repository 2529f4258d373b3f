// Converts a VMware guest for KVM with virt-v2v, which installs virtio drivers and removes VMware Tools.
// It is given a libvirt description of overlays instead of the OVA or VMX. So it opens only disks that were checked,
// keeps their order, and cannot write to the source. Manual: https://libguestfs.org/virt-v2v.1.html
import { join } from 'node:path';
import { parseXml, xmlAttribute, xmlElements } from '../../formats/xml-read.ts';
import { markup, writeXml } from '../../formats/xml-write.ts';
import { HastackError } from '../../model/error.ts';
import type { Firmware } from '../../model/source-vm.ts';
import { namedFile, readText } from '../../sources/file-range.ts';
import { runTool } from '../../sources/tool.ts';
import { writePrivate } from '../../store/state-directory.ts';
import { createOverlay } from './qemu-img.ts';
import type { Copy } from './qemu-img.ts';
import type { OpenDisk } from './source.ts';

interface Conversion extends Copy {
  readonly firmware: Firmware;
  readonly tell: (message: string) => void;
}

const NAME = 'guest';
const PACKAGE = { from: 'virt-v2v ovmf' };

export async function requireVirtV2v(signal?: AbortSignal): Promise<void> {
  await runTool(['virt-v2v', '--version'], { ...PACKAGE, signal });
}

/** Writes the disks into the empty directory `path`. */
export async function convertGuest(disks: readonly OpenDisk[], conversion: Conversion): Promise<void> {
  const { path, format, progress, tell, signal } = conversion;
  await Promise.all(disks.map(async ({ image }, index) => createOverlay(image, overlayOf(path, index), signal)));
  const input = join(path, 'source.xml');
  writePrivate(input, domainOf(disks, conversion));
  const onLine = (line: string): void => {
    const [percent, message] = [
      /^(\d+)\/100$/.exec(line)?.[1],
      /^(?:\[ *[\d.]+\]|virt-v2v: (?=warning)) ?(.+)/.exec(line)?.[1],
    ];
    if (percent !== undefined) progress(Number(percent) / 100);
    else if (message !== undefined) tell(`virt-v2v: ${message}`);
  };
  const output = ['-o', 'local', '-os', path, '-of', format, '-on', NAME];
  const argv = ['virt-v2v', '--machine-readable', '--root', 'first', '-i', 'libvirtxml', input, ...output];
  const { status, stderr } = await runTool(argv, { ...PACKAGE, onLine, signal });
  if (status === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    message:
      /^virt-v2v: error:[\s\S]*?(?=\n\nIf reporting|$(?![\s\S]))/m.exec(stderr)?.[0] ??
      `virt-v2v failed: ${stderr.slice(-1000)}`,
    hint: 'fix the cause and run the same command again. For a guest that virt-v2v does not support, --discard this import and use --unconverted',
  });
}

export function convertedDisk(directory: string, index: number): string {
  return join(directory, `${NAME}-sd${letterOf(index)}`);
}

/** For which devices the converted guest has virtio drivers. Windows gets them only from the operator's VIRTIO_WIN. */
export async function virtioDrivers(directory: string): Promise<{ readonly disk: boolean; readonly net: boolean }> {
  const file = join(directory, `${NAME}.xml`);
  const { elements } = parseXml(await readText(await namedFile(file)), file).document;
  const isVirtio = (device: string, child: string, attribute: string): boolean =>
    xmlElements(xmlElements(elements, device), child).some((each) => xmlAttribute(each, attribute)?.value === 'virtio');
  return { disk: isVirtio('disk', 'target', 'bus'), net: isVirtio('interface', 'model', 'type') };
}

function domainOf(disks: readonly OpenDisk[], { path, firmware }: Conversion): string {
  const devices = [
    // From the bus virt-v2v knows what the guest called the disk, and renames it in /etc/fstab.
    ...disks.map(({ bus }, index) =>
      markup('disk', { type: 'file', device: 'disk' }, [
        markup('driver', { type: 'qcow2' }),
        markup('source', { file: overlayOf(path, index) }),
        markup('target', { dev: `sd${letterOf(index)}`, bus }),
      ]),
    ),
    markup('interface', { type: 'network' }, [markup('source', { network: 'default' })]),
  ];
  const parts = [markup('os', { firmware: firmware === 'uefi' ? 'efi' : 'bios' }), markup('devices', {}, devices)];
  return `<domain type="vmware">\n<name>${NAME}</name>\n${parts.map((part) => writeXml(part)).join('')}</domain>\n`;
}

function overlayOf(directory: string, index: number): string {
  return join(directory, `source-${index}.qcow2`);
}

function letterOf(index: number): string {
  return String.fromCodePoint(97 + index);
}
