// An image of the spec as it is wanted in Glance: what its guest needs as properties, and where it comes from.
// Upstream: https://docs.openstack.org/glance/2025.1/admin/useful-image-properties.html
import { keyOf } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import { knownImage } from './known-images.ts';

type ImageSpec = NonNullable<CloudSpec['images']>[string];

export function imageObject(name: string, image: ImageSpec): Omit<WantedObject, 'at'> {
  const { minDisk = 0, minRam = 0, visibility = 'public', format = 'qcow2' } = image;
  return {
    kind: 'image',
    key: keyOf(name),
    fields: { uploaded: true, minDisk, minRam, visibility, properties: propertiesOf(image) },
    once: { format, ...sourceOf(image) },
  };
}

function sourceOf({ known, file, url, checksum }: ImageSpec): NonNullable<WantedObject['once']> {
  const sum = checksum === undefined ? {} : { checksum: checksum.toLowerCase() };
  if (file !== undefined) return { file, ...sum };
  if (url !== undefined) return { url, ...sum };
  return known === undefined ? {} : { ...knownImage(known) };
}

/** Windows for work places uses two sockets at most, whatever it is given. */
const WINDOWS = { os_type: 'windows', hw_disk_bus: 'scsi', hw_scsi_model: 'virtio-scsi', hw_cpu_max_sockets: '2' };

const TPM = { os_secure_boot: 'required', hw_tpm_version: '2.0', hw_tpm_model: 'tpm-crb' };

export function propertiesOf(image: ImageSpec): Readonly<Record<string, string>> {
  const { guest, tpm = false, firmware = tpm ? 'uefi' : undefined, agent, properties } = image;
  const x86 = (properties?.['hw_architecture'] ?? 'x86_64') === 'x86_64';
  return {
    ...(guest === 'windows' ? WINDOWS : {}),
    ...(guest === 'linux' ? { os_type: 'linux' } : {}),
    ...(firmware === undefined ? {} : { hw_firmware_type: firmware }),
    // Secure Boot does not work with the default machine type, pc.
    ...(firmware === 'uefi' && x86 ? { hw_machine_type: 'q35' } : {}),
    ...(tpm ? TPM : {}),
    ...(agent === undefined ? {} : { hw_qemu_guest_agent: agent ? 'yes' : 'no' }),
    ...properties,
  };
}
