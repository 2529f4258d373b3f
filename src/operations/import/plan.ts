// The plan of an import: what the VM becomes in this cloud. Making it changes nothing, and refuses what would fail hours later.
import { stableHash } from '../../lib/hash.ts';
import type { DiskBus, Firmware, SourceVm } from '../../model/source-vm.ts';
import type { ImportRecord } from '../../store/imports.ts';
import { flavorFor, list, named, nicsFor, pick, refused } from './lookup.ts';
import type { Flavor, Named, NicChoices, PlannedNic, Reader } from './lookup.ts';
import type { Source } from './source.ts';

export interface Choices extends NicChoices {
  readonly flavor?: string | undefined;
  readonly firmware?: Firmware | undefined;
  readonly diskBus?: DiskBus | undefined;
  readonly volumeType?: string | undefined;
  readonly securityGroups: readonly string[];
  /** Copy a VMware guest as it is. */
  readonly unconverted: boolean;
}

export interface PlannedDisk {
  readonly key: string;
  readonly file: string;
  readonly format: string;
  readonly gibibytes: number;
  /** Of a guest that virt-v2v converts: if it gets the driver. */
  readonly bus: DiskBus;
}

export interface ImportPlan {
  readonly name: string;
  readonly project: Named;
  readonly kind: SourceVm['kind'];
  /** By virt-v2v. */
  readonly converted: boolean;
  readonly flavor: Flavor;
  readonly firmware: Firmware;
  /** Without Cinder the instance boots from an image. */
  readonly storage: 'volumes' | 'image';
  readonly volumeType: Named | undefined;
  readonly disks: readonly PlannedDisk[];
  readonly nics: readonly PlannedNic[];
  /** Empty: the project's default. */
  readonly securityGroups: readonly Named[];
  readonly properties: Readonly<Record<string, string>>;
  readonly omitted: readonly string[];
}

/** The devices of the instance. */
export interface Machine {
  readonly buses: readonly DiskBus[];
  readonly properties: Readonly<Record<string, string>>;
}

type Target = Pick<ImportPlan, 'name' | 'project'> & { readonly source: Source };

/** Glance's image_size_cap. */
const LARGEST_IMAGE_GIB = 1024;

export async function planImport(
  reader: Reader,
  { name, project, source }: Target,
  choices: Choices,
): Promise<ImportPlan> {
  const { vm } = source;
  const machine = machineFor(source, choices);
  const { disks } = machine;
  const storage = reader.admin.has('volume') ? 'volumes' : 'image';
  if (storage === 'image' && (disks.length > 1 || choices.volumeType !== undefined))
    throw refused(
      `this cloud has no Cinder, which ${disks.length > 1 ? `a VM with ${disks.length} disks` : '--volume-type'} needs`,
      'add services.cinder to the spec. Without it an instance has one disk',
    );
  const large = disks.find(({ gibibytes }) => gibibytes > LARGEST_IMAGE_GIB);
  if (large !== undefined)
    throw refused(
      `${large.key} has ${large.gibibytes} GiB; Glance takes 1 TiB`,
      'remove it from a copy of the configuration, and copy its files inside the guest',
    );
  const diskGiB = storage === 'image' ? (disks[0]?.gibibytes ?? 0) : 0;
  const flavor = await flavorFor(reader, { wanted: choices.flavor, size: vm.size, diskGiB });
  const nics = await nicsFor(reader, { project: project.id, nics: vm.nics }, choices);
  const groups = await list<Named>(reader, 'network', [`/security-groups?project_id=${project.id}`, 'security_groups']);
  const wantedType = choices.volumeType;
  const types =
    wantedType === undefined ? [] : await list<Named>(reader, 'volume', ['/types?is_public=None', 'volume_types']);
  const leftOut = vm.nics.filter(({ key }) => !nics.some((nic) => nic.key === key));
  return {
    name,
    project,
    kind: vm.kind,
    ...machine,
    flavor,
    storage,
    volumeType: wantedType === undefined ? undefined : named(pick(types, { kind: 'volume type', wanted: wantedType })),
    nics,
    securityGroups: choices.securityGroups.map((wanted) => named(pick(groups, { kind: 'security group', wanted }))),
    omitted: [
      ...vm.omitted,
      ...leftOut.map(({ key, connected }) => `${key}: a ${connected ? '' : 'disconnected '}NIC`),
    ],
  };
}

function machineFor(
  { vm, disks }: Source,
  choices: Choices,
): Pick<ImportPlan, 'converted' | 'firmware' | 'disks' | 'properties'> {
  const vmware = vm.kind === 'ovf' || vm.kind === 'vmx';
  if (choices.unconverted && !vmware) throw refused('only VMware guests are converted', 'leave out --unconverted');
  const converted = vmware && !choices.unconverted;
  if (converted && choices.diskBus !== undefined)
    throw refused('virt-v2v chooses the bus of a converted guest', 'leave out --disk-bus, or add --unconverted');
  const firmware = choices.firmware ?? vm.firmware;
  const q35 = firmware === 'uefi' || vm.properties['hw_machine_type'] === 'q35';
  if (q35 && choices.diskBus === 'ide') throw refused('a UEFI or q35 machine has no IDE', 'use --disk-bus sata');
  const busOf = (had: DiskBus): DiskBus => {
    if (converted) return 'virtio';
    if (had === 'ide') return q35 ? 'sata' : 'ide';
    return vmware ? 'sata' : had;
  };
  return {
    converted,
    firmware,
    disks: disks.map(({ key, bus, bytes, image }) => ({
      key,
      file: image.file.name,
      format: image.format,
      gibibytes: Math.ceil(bytes / 2 ** 30),
      bus: choices.diskBus ?? busOf(bus),
    })),
    properties: {
      ...vm.properties,
      ...(choices.unconverted && { hw_vif_model: 'e1000' }),
      ...(q35 && { hw_machine_type: 'q35' }),
      hw_firmware_type: firmware,
    },
  };
}

/** A guest for which virt-v2v had no virtio drivers gets devices that it knows without them. */
export function machineOf({ disks, properties }: ImportPlan, virtio: ImportRecord['virtio']): Machine {
  const buses = disks.map(({ bus }) => (virtio?.disk === false ? 'sata' : bus));
  const { hw_scsi_model: model = 'virtio-scsi', ...others } = properties;
  return {
    buses,
    properties: {
      ...others,
      hw_disk_bus: buses[0] ?? 'virtio',
      ...(buses.includes('scsi') && { hw_scsi_model: model }),
      ...(virtio?.net === false && { hw_vif_model: 'e1000' }),
    },
  };
}

/** Flavor and networks may change between two runs of an import; this may not. */
export function fingerprintOf(
  { fingerprint }: Source,
  { converted, disks, properties, storage, volumeType }: ImportPlan,
): string {
  return stableHash([fingerprint, converted, disks, properties, storage, volumeType]);
}
