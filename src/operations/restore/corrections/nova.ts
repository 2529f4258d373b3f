// Nova's and Placement's records of an instance: its host, state, flavor, allocations and copy of its ports.
// Schemas: nova/db/main/models.py, nova/db/api/models.py, placement/db/sqlalchemy/models.py (2025.1).
import type { Comparison, Match } from '../comparison.ts';
import { isResized, stateOf } from '../differences.ts';
import { bootsFromVolume } from '../inventory.ts';
import type { Guest } from '../inventory.ts';
import type { InstanceRecord, Records } from '../records.ts';
import { vifsOf } from './neutron.ts';
import { NOW, insert, sql, update } from './sql.ts';
import type { Sql } from './sql.ts';

/** nova/compute/power_state.py */
const [RUNNING, PAUSED, SHUT_DOWN] = [1, 3, 4];
/** The ids of Placement's standard resource classes. */
const [VCPU, MEMORY_MB, DISK_GB] = [0, 1, 2];

export function placeInstance(match: Match, comparison: Comparison): readonly Sql[] {
  const { guest, record } = match;
  const { id, host } = guest;
  const state = stateOf(guest, record);
  const node = (column: Sql): Sql =>
    sql`(SELECT ${column} FROM nova.compute_nodes WHERE host = ${host} AND deleted = 0 LIMIT 1)`;
  const row = {
    host,
    node: node(sql`hypervisor_hostname`),
    compute_id: node(sql`id`),
    vm_state: state,
    power_state: state === 'paused' ? PAUSED : guest.running || state === 'active' ? RUNNING : SHUT_DOWN,
    task_state: null,
    launched_at: sql`COALESCE(launched_at, ${NOW})`,
    root_device_name: sql`COALESCE(root_device_name, ${`/dev/${guest.disks[0]?.device ?? 'vda'}`})`,
    updated_at: NOW,
  };
  return [
    update('nova.instances', row, sql`uuid = ${id}`),
    update('nova.instance_info_caches', { network_info: vifsOf(match, comparison) }, sql`instance_uuid = ${id}`),
    ...match.detachedPorts.map((port) => forgetInterface(id, port)),
    ...endMigrations(guest),
    ...(record === undefined || isResized(guest, record) ? setFlavor(guest, comparison.records) : []),
    ...allocate(guest, record ?? guest, node(sql`uuid`)),
  ];
}

/** Its disks may still exist, as after a shelve or with a reinstalled host. In ERROR it is not started by itself. */
export function markMissing({ id, host }: InstanceRecord): readonly Sql[] {
  const message = 'Not found when the control plane was restored: deleted, shelved, or its host was replaced';
  return [
    update(
      'nova.instances',
      { vm_state: 'error', power_state: 0, task_state: null, updated_at: NOW },
      sql`uuid = ${id}`,
    ),
    insert('nova.instance_faults', { created_at: NOW, deleted: 0, instance_uuid: id, code: 404, message, host }),
    // Deleting the record must not take a volume that has outlived it.
    update(
      'nova.block_device_mapping',
      { delete_on_termination: 0 },
      sql`instance_uuid = ${id} AND volume_id IS NOT NULL`,
    ),
  ];
}

/** Deleting an instance unbinds and unplugs the ports in Nova's copy, whoever has them by then. */
export function releasePorts({ records, matches }: Comparison): readonly Sql[] {
  const inUse = new Set(matches.flatMap(({ ports }) => ports.map(({ id }) => id)));
  const found = new Set(matches.map(({ guest }) => guest.id));
  return records.instances.flatMap(({ id, vifs }) => {
    const taken = found.has(id) ? [] : (vifs ?? []).filter((vif) => inUse.has(vif.id));
    if (taken.length === 0) return [];
    const kept = (vifs ?? []).filter((vif) => !taken.includes(vif));
    return [
      update('nova.instance_info_caches', { network_info: kept }, sql`instance_uuid = ${id}`),
      ...taken.map((vif) => forgetInterface(id, vif.id)),
    ];
  });
}

/** A host that returns destroys the guests that were evacuated from it, although they may have moved back since. */
export function closeEvacuations({ host }: { readonly host: string }): Sql {
  return update(
    'nova.migrations',
    { status: 'completed' },
    sql`migration_type = 'evacuation' AND source_compute = ${host} AND status IN ('accepted', 'pre-migrating', 'done')`,
  );
}

/** Of an instance that was still being scheduled during the backup. */
export function forgetBuild(id: string): readonly Sql[] {
  return [sql`build_requests`, sql`request_specs`, sql`instance_mappings`].map(
    (table) => sql`DELETE FROM nova_api.${table} WHERE instance_uuid = ${id}`,
  );
}

/** libvirt refuses a second domain of one name, and Nova names them after the row's number. Outside the transaction. */
export function reserveDomainNames(guests: readonly Guest[]): readonly string[] {
  const highest = guests.reduce((most, guest) => Math.max(most, rowNumberOf(guest) ?? 0), 0);
  return highest === 0 ? [] : [`ALTER TABLE nova.instances AUTO_INCREMENT = ${highest + 1};`];
}

export function rowNumberOf({ domain }: Guest): number | undefined {
  const digits = /^instance-([\da-f]{8})$/.exec(domain)?.[1];
  return digits === undefined ? undefined : Number.parseInt(digits, 16);
}

/** A versioned object as Nova stores it. Later releases read older versions. */
export function novaObject(name: string, version: string, data: object): object {
  return {
    'nova_object.name': name,
    'nova_object.namespace': 'nova',
    'nova_object.version': version,
    'nova_object.data': data,
  };
}

/**
 * Reverting a resize that has been confirmed since would delete the instance's disks. So would a restart of
 * nova-compute on a host that the instance was evacuated from and has returned to (_destroy_evacuated_instances).
 */
function endMigrations({ id, host }: Guest): readonly Sql[] {
  const own = sql`instance_uuid = ${id}`;
  const uuids = sql`(SELECT uuid FROM nova.migrations WHERE ${own})`;
  const ended = sql`('confirmed', 'reverted', 'completed', 'done', 'error', 'failed', 'cancelled')`;
  return [
    update(
      'nova.migrations',
      { status: sql`IF(status = 'finished', 'confirmed', 'error')` },
      sql`${own} AND status NOT IN ${ended}`,
    ),
    update('nova.migrations', { status: 'completed' }, sql`${own} AND status = 'done' AND source_compute = ${host}`),
    update(
      'nova.instance_extra',
      { flavor: sql`JSON_SET(flavor, '$.old', NULL, '$.new', NULL)`, migration_context: null },
      own,
    ),
    sql`DELETE FROM placement.allocations WHERE consumer_id IN ${uuids}`,
    sql`DELETE FROM placement.consumers WHERE uuid IN ${uuids}`,
  ];
}

/** The row would keep the port from being attached again. */
function forgetInterface(instance: string, port: string): Sql {
  return update(
    'nova.virtual_interfaces',
    { deleted: sql`id`, deleted_at: NOW },
    sql`deleted = 0 AND instance_uuid = ${instance} AND uuid = ${port}`,
  );
}

/** An instance keeps a copy of its flavor, so it also works if the flavor is newer than the records. */
function setFlavor(guest: Guest, { flavors }: Records): readonly Sql[] {
  const known = flavors.find(({ name }) => name === guest.flavor)?.fields;
  const sizes = {
    vcpus: guest.vcpus,
    memory_mb: guest.memoryMiB,
    root_gb: guest.diskGiB,
    ephemeral_gb: guest.ephemeralGiB,
  };
  const flavor = novaObject('Flavor', '1.2', {
    ...FLAVOR,
    flavorid: guest.flavor,
    ...known,
    ...sizes,
    name: guest.flavor,
    swap: guest.swapMiB,
  });
  const own = sql`instance_uuid = ${guest.id}`;
  const type = sql`JSON_VALUE(${flavor}, '$."nova_object.data".id')`;
  return [
    update('nova.instances', { ...sizes, instance_type_id: type }, sql`uuid = ${guest.id}`),
    update('nova.instance_extra', { flavor: { cur: flavor, old: null, new: null } }, own),
    update(
      'nova_api.request_specs',
      { spec: sql`JSON_SET(spec, '$."nova_object.data".flavor', JSON_EXTRACT(${flavor}, '$'))` },
      own,
    ),
  ];
}

const FLAVOR = {
  id: 0,
  extra_specs: {},
  rxtx_factor: 1,
  vcpu_weight: 0,
  disabled: false,
  is_public: true,
  description: null,
  created_at: null,
  updated_at: null,
  deleted_at: null,
  deleted: false,
};

function allocate(guest: Guest, { project, user }: Pick<Guest, 'project' | 'user'>, node: Sql): readonly Sql[] {
  const { id } = guest;
  const disk = (bootsFromVolume(guest) ? 0 : guest.diskGiB) + guest.ephemeralGiB + Math.ceil(guest.swapMiB / 1024);
  const amounts = [
    [sql`@cpus`, guest.vcpus],
    [MEMORY_MB, guest.memoryMiB],
    [DISK_GB, disk],
  ] as const;
  const dedicated = sql`(SELECT id FROM placement.resource_classes WHERE name = 'PCPU')`;
  return [
    sql`INSERT IGNORE INTO placement.projects (external_id) VALUES (${project})`,
    sql`INSERT IGNORE INTO placement.users (external_id) VALUES (${user})`,
    sql`INSERT INTO placement.consumers (created_at, uuid, project_id, user_id, generation) SELECT ${NOW}, ${id}, p.id, u.id, 1
      FROM placement.projects p, placement.users u WHERE p.external_id = ${project} AND u.external_id = ${user}
      ON DUPLICATE KEY UPDATE generation = generation + 1`,
    sql`SET @provider = (SELECT id FROM placement.resource_providers WHERE uuid = ${node}),
      @cpus = (SELECT COALESCE(MAX(resource_class_id), ${VCPU}) FROM placement.allocations WHERE consumer_id = ${id} AND resource_class_id = ${dedicated})`,
    sql`DELETE FROM placement.allocations WHERE consumer_id = ${id} AND resource_class_id IN (@cpus, ${MEMORY_MB}, ${DISK_GB})`,
    ...amounts
      .filter(([, used]) => used > 0)
      .map(([kind, used]) =>
        insert('placement.allocations', {
          created_at: NOW,
          resource_provider_id: sql`@provider`,
          consumer_id: id,
          resource_class_id: kind,
          used,
        }),
      ),
    sql`UPDATE placement.resource_providers SET generation = generation + 1 WHERE id = @provider`,
  ];
}
