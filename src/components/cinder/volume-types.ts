// A volume type for each further backend, made before that backend starts. The scheduler puts a type that names no backend
// on any of them, so those that exist are first tied to the store. In SQL: the API refuses to change a type that is in use.
// Schema: cinder/db/sqlalchemy/models.py (2025.1)
import type { Cluster } from '../../model/cluster.ts';
import type { Resource } from '../../model/resource.ts';
import { cephTiers, sanBackends } from '../../model/storage-tiers.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';
import { overriddenValues } from '../shared/timers.ts';
import { storeBackend } from './config.ts';
import { encryptedType } from '../../model/key-manager.ts';

const KEY = 'volume_backend_name';
const TYPES = 'FROM cinder.volume_types t WHERE t.deleted = 0';
const SPECS = 'SELECT 1 FROM cinder.volume_type_extra_specs s WHERE s.volume_type_id = t.id AND s.deleted = 0';
const UNTIED = `NOT EXISTS (${SPECS} AND s.key IN ('${KEY}', 'capabilities:${KEY}', 'vendor_name', 'storage_protocol'))`;
const OF_DEFAULT = `s.volume_type_id = t.id AND t.name = '__DEFAULT__' AND s.deleted = 0 AND s.key = '${KEY}' AND s.value REGEXP '^(rbd|nfs|lvm|san-.+)$'`;

const NAME = 'cinder-volume-types';

/** spec.storage-tiers restricts the names. */
export function volumeTypes(cluster: Cluster): readonly Resource[] {
  const store = storeBackend(cluster);
  const backends = [...cephTiers(cluster), ...sanBackends(cluster)];
  // The store has changed.
  const toMove = `SELECT 'gives the default type the backend ${store}' FROM cinder.volume_type_extra_specs s, cinder.volume_types t WHERE ${OF_DEFAULT} AND s.value <> '${store}'`;
  const move = `UPDATE cinder.volume_type_extra_specs s, cinder.volume_types t SET s.value = '${store}' WHERE ${OF_DEFAULT}`;
  if (backends.length === 0) {
    // The tie outlives the last backend. With backends of the operator's own, it is theirs.
    const own = overriddenValues({ cluster }, { file: 'cinder.conf', section: 'DEFAULT', option: 'enabled_backends' });
    // A database that does not answer, or does not exist yet, is no reason for a change.
    const unless = `open=$(${query([toMove])}) || exit 0\n[ -z "$open" ] || { echo "$open" >&3; exit 1; }`;
    return own.length > 0 ? [] : [runOnce({ name: NAME, unless, script: query([move]) })];
  }
  const missing = backends.map(
    ({ type }) =>
      `SELECT 'creates the volume type ${type}' FROM DUAL WHERE NOT EXISTS (SELECT 1 ${TYPES} AND t.name = '${type}')`,
  );
  const foreign = backends.map(
    ({ type, backend }) =>
      `SELECT 'the volume type ${type} exists, without ${KEY}=${backend}: rename it, or the backend in the spec' ${TYPES} AND t.name = '${type}' AND NOT EXISTS (${SPECS} AND s.key = '${KEY}' AND s.value = '${backend}')`,
  );
  const toTie = `SELECT CONCAT('keeps the type ', t.name, ' on the backend ${store}') ${TYPES} AND ${UNTIED}`;
  // A type that an administrator makes later may be meant for any backend.
  const open = [...foreign, ...missing, toMove, `${toTie} AND t.name = '__DEFAULT__'`];
  const statements = [
    'START TRANSACTION',
    ...backends.flatMap(({ type, backend }) => [create(type), `${tie(backend)} AND t.name = '${type}'`]),
    tie(store),
    move,
    'COMMIT',
  ];
  return [
    runOnce({
      name: NAME,
      unless: `open=$(${query(open)}) || exit 1
[ -z "$open" ] || { ${query([...foreign, ...missing, toMove, toTie])} | paste -sd';' - | sed 's/;/; /g' >&3; exit 1; }`,
      script: `foreign=$(${query(foreign)})\n[ -z "$foreign" ] || { echo "$foreign"; exit 1; }\n${query(statements)}`,
    }),
  ];
}

/** On the store, with LUKS 1, which QEMU decrypts itself. A type of that name that encrypts already is left as it is. */
export function encryptedVolumeType(cluster: Cluster): readonly Resource[] {
  const type = encryptedType(cluster);
  if (type === undefined) return [];
  const named = `${TYPES} AND t.name = '${type}'`;
  const encrypts = 'EXISTS (SELECT 1 FROM cinder.encryption e WHERE e.volume_type_id = t.id AND e.deleted = 0)';
  const foreign = `SELECT 'the volume type ${type} exists and does not encrypt: rename it, or set services.barbican.volumeType' ${named} AND NOT ${encrypts}`;
  const missing = `SELECT 'creates the volume type ${type}' FROM DUAL WHERE NOT EXISTS (SELECT 1 ${named})`;
  const hasBackends = cephTiers(cluster).length + sanBackends(cluster).length > 0;
  const statements = [
    'START TRANSACTION',
    create(type),
    `INSERT INTO cinder.encryption (created_at, deleted, encryption_id, volume_type_id, provider, cipher, key_size, control_location) SELECT UTC_TIMESTAMP(), 0, UUID(), t.id, 'luks', 'aes-xts-plain64', 256, 'front-end' ${named} AND NOT ${encrypts}`,
    ...(hasBackends ? [`${tie(storeBackend(cluster))} AND t.name = '${type}'`] : []),
    'COMMIT',
  ];
  return [
    runOnce({
      name: 'cinder-encrypted-type',
      unless: `open=$(${query([foreign, missing])}) || exit 1\n[ -z "$open" ] || { echo "$open" >&3; exit 1; }`,
      script: `foreign=$(${query([foreign])})\n[ -z "$foreign" ] || { echo "$foreign"; exit 1; }\n${query(statements)}`,
    }),
  ];
}

function create(type: string): string {
  return `INSERT INTO cinder.volume_types (created_at, deleted, id, name, is_public) SELECT UTC_TIMESTAMP(), 0, UUID(), '${type}', 1 FROM DUAL WHERE NOT EXISTS (SELECT 1 ${TYPES} AND t.name = '${type}')`;
}

function tie(backend: string): string {
  return `INSERT INTO cinder.volume_type_extra_specs (created_at, deleted, volume_type_id, \`key\`, value) SELECT UTC_TIMESTAMP(), 0, t.id, '${KEY}', '${backend}' ${TYPES} AND ${UNTIED}`;
}

function query(statements: readonly string[]): string {
  return sh`timeout 20 mariadb -N -e ${statements.join(';\n')}`;
}
