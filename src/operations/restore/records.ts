// The instances and volumes that a backup's databases know, read in a temporary MariaDB beside the running one.
import { join } from 'node:path';
import { ask } from '../backup/tools.ts';
import type { BackupTools } from '../backup/tools.ts';
import { withScratch } from '../backup/scratch.ts';
import type { RestorePart, Restoring } from './restore.ts';

export interface InstanceRecord {
  readonly id: string;
  readonly name: string | null;
  /** Null while it is shelved, or if it never started. */
  readonly host: string | null;
  /** Nova's `vm_state`. */
  readonly state: string;
  readonly vcpus: number;
  readonly memoryMiB: number;
  readonly diskGiB: number;
  readonly volumes: readonly string[];
  /** Names of the files that Nova opens for its volumes on NFS. */
  readonly files: readonly string[];
  readonly macs: readonly string[];
}

export interface VolumeRecord {
  readonly id: string;
  readonly storageId: string;
  readonly name: string | null;
  readonly status: string;
  readonly sizeGiB: number;
}

export interface Records {
  readonly instances: readonly InstanceRecord[];
  readonly volumes: readonly VolumeRecord[];
}

interface Attached {
  readonly instance: string;
  readonly id: string;
  readonly file?: string | null;
}

/** By table: the fields of one JSON object per row, and which rows. */
const QUERIES = {
  'nova.instances': [
    `'id', uuid, 'name', display_name, 'host', host, 'state', vm_state, 'vcpus', vcpus, 'memoryMiB', memory_mb, 'diskGiB', root_gb`,
    'deleted = 0',
  ],
  'nova.block_device_mapping': [
    `'instance', instance_uuid, 'id', volume_id, 'file', JSON_VALUE(connection_info, '$.data.name')`,
    'deleted = 0 AND volume_id IS NOT NULL',
  ],
  'neutron.ports': [`'instance', device_id, 'id', mac_address`, `device_owner LIKE 'compute:%'`],
  'cinder.volumes': [
    `'id', id, 'storageId', COALESCE(_name_id, id), 'name', display_name, 'status', status, 'sizeGiB', size`,
    'deleted = 0',
  ],
} as const;

export async function readRecords(
  tools: BackupTools,
  { path, identity }: Pick<Restoring, 'path' | 'identity'>,
  { part, backup, host }: RestorePart,
): Promise<Records> {
  const source = { file: join(path, part.file), identity, part, backup, host };
  return withScratch(tools, source, async (scratch, target) => {
    const lines = async (sql: string): Promise<readonly string[]> =>
      (await ask(tools, host, scratch.query(target, sql))).split('\n').filter((line) => line !== '');
    // A service may have been added since the backup.
    const tables = await lines(`SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) FROM information_schema.TABLES`);
    const rows = async <T>(table: keyof typeof QUERIES): Promise<readonly T[]> => {
      const [fields, where] = QUERIES[table];
      if (!tables.includes(table)) return [];
      return (await lines(`SELECT JSON_OBJECT(${fields}) FROM ${table} WHERE ${where}`)).map(
        (line) => JSON.parse(line) as T,
      );
    };
    const volumes = await rows<Attached>('nova.block_device_mapping');
    const ports = await rows<Attached>('neutron.ports');
    const instances = (await rows<InstanceRecord>('nova.instances')).map((instance) => ({
      ...instance,
      volumes: attachedTo(instance.id, volumes).map(({ id }) => id),
      files: attachedTo(instance.id, volumes).flatMap(({ file }) => file ?? []),
      macs: attachedTo(instance.id, ports).map(({ id }) => id),
    }));
    return { instances, volumes: await rows<VolumeRecord>('cinder.volumes') };
  });
}

function attachedTo(instance: string, all: readonly Attached[]): readonly Attached[] {
  return all.filter((each) => each.instance === instance);
}
