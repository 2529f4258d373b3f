// Adds instances by copying the rows of one that Nova has booted, with its port and allocations. A boot takes 3 to 8 s of both
// cores, so 700 would take an hour. The APIs list copies like any instance, but the hypervisor and OVN do not know them.
import type { Site } from './site.ts';

/** By column. `t` is the original's row, `c` the copy's in `copies`. Other columns stay, and a numeric id is assigned. */
type Changes = Readonly<Record<string, string>>;

const NOW = 'UTC_TIMESTAMP()';
const replaced = (column: string): string => `REPLACE(REPLACE(t.${column}, @instance, c.uuid), @port, c.port)`;
const ofInstance = (changes: Changes = {}): [string, Changes] => [
  't.instance_uuid = @instance',
  { id: 'NULL', instance_uuid: 'c.uuid', ...changes },
];
const ofPort = (changes: Changes = {}): [string, Changes] => ['t.port_id = @port', { port_id: 'c.port', ...changes }];
const node = (column: string): string =>
  `(SELECT ${column} FROM nova.compute_nodes n WHERE BINARY n.host = c.host AND n.deleted = 0)`;

/** In the order of their foreign keys, each with the condition for the original's rows. */
const TABLES: Readonly<Record<string, readonly [string, Changes]>> = {
  'nova.instances': [
    't.uuid = @instance',
    {
      id: 'NULL',
      uuid: 'c.uuid',
      display_name: "CONCAT('copy', c.number)",
      hostname: "CONCAT('copy', c.number)",
      host: 'c.host',
      node: node('hypervisor_hostname'),
      compute_id: node('id'),
      created_at: NOW,
      updated_at: NOW,
      launched_at: NOW,
    },
  ],
  'nova.instance_extra': ofInstance(),
  'nova.instance_system_metadata': ofInstance(),
  'nova.instance_info_caches': ofInstance({ network_info: replaced('network_info') }),
  'nova.block_device_mapping': ofInstance({ uuid: 'UUID()' }),
  'nova_api.instance_mappings': ofInstance(),
  'nova_api.request_specs': ofInstance({ spec: replaced('spec') }),
  'placement.consumers': ['t.uuid = @instance', { id: 'NULL', uuid: 'c.uuid' }],
  'placement.allocations': [
    't.consumer_id = @instance',
    {
      id: 'NULL',
      consumer_id: 'c.uuid',
      resource_provider_id: `(SELECT id FROM placement.resource_providers WHERE BINARY uuid = ${node('uuid')})`,
    },
  ],
  'neutron.standardattributes': [
    't.id = (SELECT standard_attr_id FROM neutron.ports WHERE id = @port)',
    { id: 'NULL', description: 'c.port' },
  ],
  'neutron.ports': [
    't.id = @port',
    {
      id: 'c.port',
      device_id: 'c.uuid',
      mac_address: "CONCAT('fa:16:3f:00:', LOWER(INSERT(LPAD(HEX(c.number), 4, '0'), 3, 0, ':')))",
      standard_attr_id: '(SELECT id FROM neutron.standardattributes WHERE BINARY description = c.port)',
    },
  ],
  // Beyond the researchers' subnet, so that Neutron never assigns one of them.
  'neutron.ipallocations': ofPort({ ip_address: "INET_NTOA(INET_ATON('10.0.16.0') + c.number)" }),
  'neutron.ml2_port_bindings': ofPort({ host: 'c.host' }),
  'neutron.portsecuritybindings': ofPort(),
  'neutron.securitygroupportbindings': ofPort(),
};

/** One copy for each entry of `hosts`, in one transaction. `first` numbers them, and must not repeat. */
export async function copyInstance(site: Site, original: string, { hosts, first }: Copies): Promise<void> {
  if (hosts.length === 0) return;
  const rows = hosts.map((host, index) => `(${first + index}, '${host}', UUID(), UUID())`);
  const inserts = await Promise.all(
    Object.entries(TABLES).map(async ([table, [where, changes]]) => {
      const columns = await site.sql(
        `SELECT column_name FROM information_schema.columns WHERE CONCAT(table_schema, '.', table_name) = '${table}'`,
      );
      const values = columns.map((column) => changes[column] ?? `t.\`${column}\``);
      return `INSERT INTO ${table} (\`${columns.join('`, `')}\`) SELECT ${values.join(', ')} FROM ${table} t, nova.copies c WHERE ${where}`;
    }),
  );
  await site.sql(
    [
      `SET @instance = BINARY '${original}'`,
      'SET @port = (SELECT BINARY id FROM neutron.ports WHERE device_id = @instance)',
      'CREATE TEMPORARY TABLE nova.copies (number INT, host VARBINARY(64), uuid VARBINARY(36), port VARBINARY(36))',
      `INSERT INTO nova.copies VALUES ${rows.join(', ')}`,
      'BEGIN',
      ...inserts,
      'COMMIT',
    ].join(';\n'),
  );
}

interface Copies {
  readonly hosts: readonly string[];
  readonly first: number;
}
