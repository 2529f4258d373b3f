// The rows that Nova writes when it creates an instance, made from a guest's definition in libvirt. Its key pair's name,
// user data, metadata, tags and server group are not in there. Schemas: nova/db/{main,api}/models.py (2025.1). Pure.
import type { Comparison, Match } from '../restore/comparison.ts';
import { attachVolumes, recount } from '../restore/corrections/cinder.ts';
import { forgetBuild, novaObject, placeInstance, rowNumberOf } from '../restore/corrections/nova.ts';
import { NOW, insert, sql, update } from '../restore/corrections/sql.ts';
import type { Row, Sql } from '../restore/corrections/sql.ts';
import { bootsFromVolume } from '../restore/inventory.ts';
import type { Guest } from '../restore/inventory.ts';
import type { InstanceRecord } from '../restore/records.ts';

export function recordInstance(found: Match, project: string, comparison: Comparison): readonly Sql[] {
  const guest = { ...found.guest, project };
  const match = { ...found, guest };
  const record: InstanceRecord = { ...guest, state: 'stopped', task: null, vifs: null };
  const { id } = guest;
  const own = { created_at: NOW, deleted: 0, instance_uuid: id };
  const image = {
    base_image_ref: guest.image ?? '',
    min_disk: guest.diskGiB,
    min_ram: 0,
    container_format: 'bare',
    disk_format: 'raw',
  };
  const cell = sql`(SELECT cell_id FROM nova_api.host_mappings WHERE host = ${guest.host})`;
  return [
    ...forgetBuild(id),
    // The same number keeps the name of its domain.
    sql`SET @number = (SELECT ${rowNumberOf(guest) ?? null} FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM nova.instances WHERE id = ${rowNumberOf(guest) ?? null}))`,
    insert('nova.instances', instanceRow(guest)),
    insert('nova.instance_extra', {
      ...own,
      pci_requests: [],
      keypairs: novaObject('KeyPairList', '1.3', { objects: [] }),
    }),
    insert('nova.instance_info_caches', own),
    insert('nova.instance_id_mappings', { created_at: NOW, deleted: 0, uuid: id }),
    ...Object.entries({ ...image, ...guest.hardware }).map(([key, value]) =>
      insert('nova.instance_system_metadata', { ...own, key: `image_${key}`, value }),
    ),
    ...localDisks(guest).map((disk) => insert('nova.block_device_mapping', { ...own, ...disk })),
    insert('nova_api.instance_mappings', {
      created_at: NOW,
      instance_uuid: id,
      cell_id: cell,
      project_id: project,
      user_id: guest.user,
      queued_for_delete: 0,
    }),
    insert('nova_api.request_specs', { created_at: NOW, instance_uuid: id, spec: requestSpec(guest) }),
    ...placeInstance(match, comparison),
    ...attachVolumes({ ...match, record }, comparison),
    ...(project === found.guest.project ? [] : transfer(match, found.guest.project)),
  ];
}

function instanceRow(guest: Guest): Row {
  const hostname = guest.name
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '-')
    .slice(0, 63)
    .replaceAll(/^-|-$/g, '');
  return {
    id: sql`@number`,
    uuid: guest.id,
    created_at: NOW,
    deleted: 0,
    display_name: guest.name,
    hostname: hostname || `server-${guest.id}`,
    project_id: guest.project,
    user_id: guest.user,
    image_ref: guest.image ?? '',
    launched_on: guest.host,
    reservation_id: `r-${guest.id.slice(0, 8)}`,
    config_drive: guest.disks.some(({ source }) => source.endsWith('disk.config')) ? 'True' : '',
    ...Object.fromEntries(['kernel_id', 'ramdisk_id'].map((column) => [column, ''])),
    ...Object.fromEntries(ZERO.map((column) => [column, 0])),
  };
}

const ZERO = [
  'launch_index',
  'locked',
  'progress',
  'auto_disk_config',
  'shutdown_terminate',
  'disable_terminate',
  'cleaned',
  'hidden',
];

/** Nova finds each by its name: `disk`, `disk.eph0`, `disk.swap`. `disk.local` follows from the flavor alone. */
function localDisks(guest: Guest): readonly Row[] {
  return guest.disks.flatMap(({ volume, source, device, bus, type }): readonly Row[] => {
    const kinds: Readonly<Record<string, Row>> = {
      disk: { source_type: 'image', image_id: guest.image, boot_index: 0 },
      'disk.eph0': { source_type: 'blank', volume_size: guest.ephemeralGiB, boot_index: -1 },
      'disk.swap': { source_type: 'blank', volume_size: guest.swapMiB, boot_index: -1, guest_format: 'swap' },
    };
    const kind = volume === null ? kinds[/disk(\.\w+)?$/.exec(source)?.[0] ?? ''] : undefined;
    const common = { uuid: sql`UUID()`, destination_type: 'local', delete_on_termination: 1, no_device: 0 };
    return kind === undefined
      ? []
      : [{ ...kind, ...common, device_name: `/dev/${device}`, device_type: type, disk_bus: bus }];
  });
}

/** What the scheduler reads at a migration or evacuation. The flavor is added later. */
function requestSpec(guest: Guest): object {
  const unset = [
    'numa_topology',
    'availability_zone',
    'ignore_hosts',
    'force_hosts',
    'force_nodes',
    'requested_destination',
    'retry',
    'instance_group',
  ];
  const properties = novaObject('ImageMetaProps', '1.39', {});
  return novaObject('RequestSpec', '1.15', {
    ...Object.fromEntries(unset.map((field) => [field, null])),
    instance_uuid: guest.id,
    project_id: guest.project,
    user_id: guest.user,
    num_instances: 1,
    is_bfv: bootsFromVolume(guest),
    image: novaObject('ImageMeta', '1.8', { ...(guest.image === null ? {} : { id: guest.image }), properties }),
    pci_requests: novaObject('InstancePCIRequests', '1.1', { requests: [] }),
    limits: novaObject('SchedulerLimits', '1.0', { numa_topology: null, vcpu: null, disk_gb: null, memory_mb: null }),
    security_groups: novaObject('SecurityGroupList', '1.1', { objects: [] }),
    scheduler_hints: {},
    requested_resources: [],
  });
}

/** Its old project is newer than the backup, and the restore has recorded its ports and volumes under that id. */
function transfer({ guest, ports, volumes }: Match, from: string): readonly Sql[] {
  const to = { project_id: guest.project };
  return [
    ...ports.flatMap(({ id }) => [
      update('neutron.ports', to, sql`id = ${id} AND project_id = ${from}`),
      update('neutron.floatingips', to, sql`fixed_port_id = ${id} AND project_id = ${from}`),
    ]),
    ...volumes.flatMap(({ volume }) => [
      update('cinder.volumes', to, sql`id = ${volume} AND project_id = ${from}`),
      recount(guest.project),
    ]),
  ];
}
