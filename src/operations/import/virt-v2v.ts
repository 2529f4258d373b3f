// Converts a VMware guest for KVM with virt-v2v, which installs virtio drivers and removes VMware Tools.
// It is given a libvirt description of overlays instead of the OVA or VMX. So it opens only disks that were checked,
// keeps their order, and cannot write to the source. Manual: https://libguestfs.org/virt-v2v.1.html
import { join } from 'node:path';
import { parseXml, xmlAttribute, xmlElements } from '../../formats/xml-read.ts';
import { markup, writeXml } from '../../formats/xml-write.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import { namedFile, readText, spaceUsed } from '../../sources/file-range.ts';
import { runTool } from '../../sources/tool.ts';
import { writePrivate } from '../../store/state-directory.ts';
import { createOverlay } from './qemu-img.ts';
import type { Copy } from './qemu-img.ts';
import type { OpenDisk } from './source.ts';

interface Conversion extends Omit<Copy, 'progress'> {
  readonly clock: Clock;
  readonly tell: (message: string) => void;
}

const NAME = 'guest';
const REPORT_MS = 30_000;
const PACKAGE = { from: 'virt-v2v nbdkit libnbd-bin' };
const WITHOUT_KVM = ['env', 'LIBGUESTFS_BACKEND_SETTINGS=force_tcg'];

/** Debian 12's package does not depend on the other two, and virt-v2v looks for nbdcopy only after the conversion. */
export async function requireVirtV2v(signal?: AbortSignal): Promise<void> {
  // oxlint-disable-next-line no-await-in-loop
  for (const tool of ['virt-v2v', 'nbdkit', 'nbdcopy']) await runTool([tool, '--version'], { ...PACKAGE, signal });
}

/** Writes the disks into the empty directory `path`. */
export async function convertGuest(disks: readonly OpenDisk[], conversion: Conversion): Promise<void> {
  const { path, format, tell, signal } = conversion;
  await Promise.all(disks.map(async ({ image }, index) => createOverlay(image, overlayOf(path, index), signal)));
  const input = join(path, 'source.xml');
  writePrivate(input, domainOf(disks, path));
  const onLine = (line: string): void => {
    const message = /^(?:\[ *[\d.]+\]|virt-v2v: (?=warning)) ?(.+)/.exec(line)?.[1];
    if (message !== undefined) tell(`virt-v2v: ${message}`);
  };
  const output = ['-o', 'local', '-os', path, '-of', format, '-on', NAME];
  const emulated = !(await hasVirtualisation(signal));
  if (emulated) tell('this machine has no VT-x or AMD-V, so the conversion runs on an emulated CPU and is slow');
  const argv = [...(emulated ? WITHOUT_KVM : []), 'virt-v2v', '--root', 'first', '-i', 'libvirtxml', input, ...output];
  const ended = new AbortController();
  void reportGrowth(conversion, ended.signal).catch(() => undefined);
  const { status, stderr } = await runTool(argv, { ...PACKAGE, onLine, signal }).finally(() => ended.abort());
  if (status === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    message:
      /^virt-v2v: error:[\s\S]*?(?=\n\nIf reporting|$(?![\s\S]))/m.exec(stderr)?.[0] ??
      `virt-v2v failed: ${stderr.slice(-1000)}`,
    hint: 'fix the cause and run the same command again. For a guest that virt-v2v does not support, --discard this import and use --unconverted',
  });
}

/** A VM without it can still have /dev/kvm (PVM). libguestfs would use that, and its kernel would hang. */
async function hasVirtualisation(signal?: AbortSignal): Promise<boolean> {
  return (await runTool(['grep', '-qwE', 'vmx|svm', '/proc/cpuinfo'], { from: 'grep', signal })).status === 0;
}

/** virt-v2v shows the progress of its copy only on a terminal of its own. Rejects when it is stopped. */
async function reportGrowth({ path, clock, tell }: Conversion, signal: AbortSignal): Promise<void> {
  for (let last = '0.0'; ;) {
    // oxlint-disable-next-line no-await-in-loop
    await clock.sleep(REPORT_MS, signal);
    const written = (spaceUsed(path) / 2 ** 30).toFixed(1);
    if (written !== last) tell(`virt-v2v: ${written} GiB written`);
    last = written;
  }
}

export function convertedDisk(directory: string, index: number): string {
  return join(directory, `${NAME}-sd${letterOf(index)}`);
}

/** For which devices the converted guest has virtio drivers. Windows gets them only from the operator's VIRTIO_WIN. */
export async function virtioDrivers(directory: string): Promise<{ readonly disk: boolean; readonly net: boolean }> {
  const file = join(directory, `${NAME}.xml`);
  const { elements } = parseXml(await readText(await namedFile(file)), file).document;
  const isVirtio = (device: string, child: string, attribute: string): boolean =>
    xmlElements(xmlElements(elements, device), child).some((each) =>
      xmlAttribute(each, attribute)?.value.startsWith('virtio'),
    );
  return { disk: isVirtio('disk', 'target', 'bus'), net: isVirtio('interface', 'model', 'type') };
}

function domainOf(disks: readonly OpenDisk[], path: string): string {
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
  // Also for UEFI. The conversion goes by the partitions; `efi` would only make virt-v2v 2.2 demand OVMF on this machine.
  const parts = [markup('os', { firmware: 'bios' }), markup('devices', {}, devices)];
  return `<domain type="vmware">\n<name>${NAME}</name>\n${parts.map((part) => writeXml(part)).join('')}</domain>\n`;
}

function overlayOf(directory: string, index: number): string {
  return join(directory, `source-${index}.qcow2`);
}

function letterOf(index: number): string {
  return String.fromCodePoint(97 + index);
}
