// Reads the configuration of a Proxmox VE virtual machine: /etc/pve/qemu-server/ID.conf, or the output of `qm config ID`.
// Its guest runs on KVM already, so it is not converted and gets the controllers it had.
// Manual: https://pve.proxmox.com/pve-docs/qm.conf.5.html
import { parse } from 'node:path';
import { DISK_BUSES, badSource, macAddress, positiveInteger } from '../../model/source-vm.ts';
import type { SourceDisk, SourceNic, SourceVm } from '../../model/source-vm.ts';
import { choiceIn, countIn, matching, readSettings } from './settings.ts';
import type { Setting, Settings } from './settings.ts';

const SYNTAX = { line: /^([a-z][\w-]*)\s*:\s*(.*)$/i, example: 'memory: 2048' };
const NIC_MODELS = ['virtio', 'e1000', 'e1000e', 'rtl8139', 'vmxnet3', 'pcnet', 'ne2k_pci'];
/** Nova's hw_scsi_model by `scsihw`. */
const SCSI_MODELS: Readonly<Record<string, string>> = {
  lsi: 'lsilogic',
  lsi53c810: 'lsilogic',
  megasas: 'lsisas1078',
  pvscsi: 'vmpvscsi',
  'virtio-scsi-pci': 'virtio-scsi',
  'virtio-scsi-single': 'virtio-scsi',
};
const OMITTED: readonly (readonly [RegExp, string])[] = [
  [/^efidisk\d+$/, 'UEFI variables and Secure Boot keys'],
  [/^tpmstate\d+$/, 'the TPM; have the recovery key of encrypted disks at hand'],
  [/^unused\d+$/, 'a detached disk'],
  [/^(hostpci|usb|virtiofs)\d+$/, 'a device of the host'],
  [/^ipconfig\d+$/, 'cloud-init addresses; keep them with --ip'],
  [/^args$/, 'QEMU arguments'],
];

export function readProxmox(text: string, file: string): SourceVm {
  // Snapshots and pending changes follow in sections.
  const [current = ''] = text.split(/^[ \t]*\[/m);
  const settings = readSettings(current, file, SYNTAX);
  refuseUnsupported(settings);
  const drives = DISK_BUSES.flatMap((bus) =>
    matching(settings, new RegExp(`^${bus}\\d+$`)).map(([key, setting]) => ({ key, bus, setting })),
  );
  const cdroms = drives.filter(({ setting }) => optionsOf(setting, 'file').get('media') === 'cdrom');
  const disks = drives
    .filter((drive) => !cdroms.includes(drive))
    .map(({ key, bus, setting }) => ({ key, bus, ...volumeOf(setting) }));
  const nics = matching(settings, /^net\d+$/).map(([key, setting]) => nicOf(key, setting));
  const cores = (countIn(settings, 'cores') ?? 1) * (countIn(settings, 'sockets') ?? 1);
  return {
    kind: 'proxmox',
    name: settings.get('name')?.value || `vm-${parse(file).name}`,
    size: { vcpus: countIn(settings, 'vcpus') ?? cores, memoryMiB: memoryOf(settings.get('memory')) },
    firmware: choiceIn(settings, 'bios', ['seabios', 'ovmf']) === 'ovmf' ? 'uefi' : 'bios',
    disks: bootDiskFirst(disks, settings),
    nics: nics.map(({ nic }) => nic),
    properties: { ...propertiesOf(settings), ...(nics[0] && { hw_vif_model: nics[0].model }) },
    omitted: [
      ...cdroms.map(({ key }) => `${key}: a CD-ROM drive`),
      ...OMITTED.flatMap(([pattern, what]) => matching(settings, pattern).map(([key]) => `${key}: ${what}`)),
      ...nics
        .filter(({ model }) => model !== nics[0]?.model)
        .map(({ nic, model }) => `${nic.key}: its model ${model}; all NICs of an instance have the same`),
      ...(settings.has('parent') ? ['snapshots'] : []),
    ],
  };
}

function refuseUnsupported(settings: Settings): void {
  const [rootfs, busy] = [settings.get('rootfs'), settings.get('vmstate') ?? settings.get('lock')];
  if (rootfs) throw badSource(rootfs.at, 'this is an LXC container', 'only virtual machines can be imported');
  if (busy)
    throw badSource(busy.at, 'the VM is suspended or locked', 'shut it down, then copy its configuration and disks');
  choiceIn(settings, 'arch', ['x86_64']);
}

/** `a,b=c`; the value without a name belongs to `unnamed`. */
function optionsOf(setting: Setting | undefined, unnamed: string): ReadonlyMap<string, string> {
  const options = new Map<string, string>();
  if (setting === undefined) return options;
  for (const part of setting.value.split(',').filter((each) => each.trim() !== '')) {
    const [, key = unnamed, value = part] = /^\s*([\w-]+)\s*=(.*)$/.exec(part) ?? [];
    if (options.has(key) || value.includes('='))
      throw badSource(setting.at, `cannot read "${part}"`, 'write options like name=value, separated by commas');
    options.set(key, value.trim());
  }
  return options;
}

function volumeOf(setting: Setting): Omit<SourceDisk, 'key' | 'bus'> {
  const options = optionsOf(setting, 'file');
  const reference = options.get('file') ?? options.get('volume') ?? '';
  // STORAGE:NAME or STORAGE:ID/NAME. A path of the host has no storage, and is never followed.
  const [, name] = /^[\w.-]+:(?:.*\/)?([^/]+)$/.exec(reference) ?? [];
  const files = name === undefined ? [] : [name, `${name}.raw`, `${name}.qcow2`];
  const size = options.get('size');
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?)([KMGT]?)$/.exec(size ?? '') ?? [];
  if (size !== undefined && count === undefined)
    throw badSource(setting.at, `cannot read the size "${size}"`, 'write it like size=32G');
  const bytes = size === undefined ? undefined : Math.floor(Number(count) * 1024 ** ('KMGT'.indexOf(unit || '?') + 1));
  return { reference, files, bytes, at: setting.at };
}

function bootDiskFirst(disks: readonly SourceDisk[], settings: Settings): readonly SourceDisk[] {
  const order = optionsOf(settings.get('boot'), 'legacy').get('order') ?? settings.get('bootdisk')?.value ?? '';
  const [boot] = order.split(';').flatMap((key) => disks.filter((disk) => disk.key === key.trim()));
  return boot === undefined ? disks : [boot, ...disks.filter((disk) => disk !== boot)];
}

function nicOf(key: string, setting: Setting): { readonly nic: SourceNic; readonly model: string } {
  const options = optionsOf(setting, 'model');
  const model = NIC_MODELS.find((each) => options.has(each) || options.get('model') === each);
  if (model === undefined)
    throw badSource(setting.at, `Nova does not have the NIC model of ${key}`, `use one of ${NIC_MODELS.join(', ')}`);
  const [mac, bridge, tag] = [options.get(model) ?? options.get('macaddr'), options.get('bridge'), options.get('tag')];
  const network = bridge === undefined || tag === undefined ? bridge : `${bridge}.${tag}`;
  const connected = !isOn(options.get('link_down'));
  return { model, nic: { key, network, mac: mac === undefined ? undefined : macAddress(mac, setting.at), connected } };
}

function memoryOf(setting: Setting | undefined): number {
  if (setting === undefined) return 512;
  return positiveInteger(optionsOf(setting, 'current').get('current') ?? '', 'memory', setting.at);
}

function propertiesOf(settings: Settings): Readonly<Record<string, string>> {
  return {
    hw_scsi_model: SCSI_MODELS[choiceIn(settings, 'scsihw', ['lsi', ...Object.keys(SCSI_MODELS).slice(1)])] ?? '',
    ...(settings.get('machine')?.value.includes('q35') === true && { hw_machine_type: 'q35' }),
    ...(isOn(optionsOf(settings.get('agent'), 'enabled').get('enabled')) && { hw_qemu_guest_agent: 'yes' }),
    ...(settings.get('ostype')?.value.startsWith('w') === true && { os_type: 'windows' }),
  };
}

function isOn(value = ''): boolean {
  return /^(1|on|yes|true)$/i.test(value);
}
