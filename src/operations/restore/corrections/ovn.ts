// Brings the restored northbound database in line with the corrected ports and floating IPs. Neutron does the same, but
// only five minutes after it has started. So a command that fails here does not fail the restore.
// Manuals: ovn-nb(5), ovn-nbctl(8), RFC 7047.
import { sh } from '../../../remote/shell.ts';
import type { Comparison, Match } from '../comparison.ts';
import { NBCTL, NORTHBOUND } from '../northbound.ts';
import type { OvnPort } from '../northbound.ts';
import { withVirtualPorts } from '../ports.ts';
import type { FloatingIp, GuestPort } from '../ports.ts';

export function correctNorthbound(changed: readonly Match[], { records, floatingIps }: Comparison): string {
  const groups = new Set(records.securityGroups.map(({ id }) => id));
  const ports = changed.flatMap(({ guest, ports: own }) =>
    own.flatMap(withVirtualPorts).map((port) => ({ ...port, host: guest.host })),
  );
  const commands = [
    ...ports.flatMap(({ replaces }) => replaces.flatMap(removePort)),
    ...ports.flatMap((port) => placePort(port, groups)),
    ...floatingIps.flatMap(placeFloatingIp),
  ];
  return commands.map((command) => `${command} >/dev/null || :`).join('\n');
}

function removePort(id: string): readonly string[] {
  return [removeNats(`external_ids:"neutron:fip_port_id"="${id}"`), `${NBCTL} ${sh`--if-exists lsp-del ${id}`}`];
}

function placePort(port: GuestPort & { readonly host: string }, groups: ReadonlySet<string>): readonly string[] {
  const { id, status, ovn, host } = port;
  if (status === 'new' && ovn !== undefined) return [`${NBCTL} ${sh`--if-exists lsp-del ${id}`}`, addPort(ovn, groups)];
  return [`${NBCTL} ${sh`--if-exists set Logical_Switch_Port ${id} ${`options:requested-chassis="${host}"`}`}`];
}

/** Today's row, in those of its security groups that the backup has. */
function addPort({ row, network, groups, security }: OvnPort, known: ReadonlySet<string>): string {
  const kept = groups.filter((group) => known.has(group));
  const ids = { ...Object.fromEntries(row.external_ids[1]), 'neutron:security_group_ids': kept.join(' ') };
  const portGroups = [
    ...kept.map((group) => `pg_${group.replaceAll('-', '_')}`),
    ...(security.length > 0 ? ['neutron_pg_drop'] : []),
  ];
  return transact([
    {
      op: 'insert',
      table: 'Logical_Switch_Port',
      'uuid-name': 'added',
      row: { ...row, external_ids: ['map', Object.entries(ids)] },
    },
    addTo('Logical_Switch', `neutron-${network}`, 'ports'),
    ...portGroups.map((name) => addTo('Port_Group', name, 'ports')),
  ]);
}

/** OVN drops the row if its router is newer than the backup. */
function placeFloatingIp({ address, router, row, hasPort }: FloatingIp): readonly string[] {
  const added = [
    { op: 'insert', table: 'NAT', 'uuid-name': 'added', row },
    addTo('Logical_Router', `neutron-${router}`, 'nat'),
  ];
  return [removeNats(`external_ip="${address}"`), ...(hasPort ? [transact(added)] : [])];
}

function removeNats(condition: string): string {
  const removal = { op: 'mutate', table: 'Logical_Router', where: [], mutations: [['nat', 'delete', ['uuid', '@']]] };
  const found = `${NBCTL} ${sh`--bare --columns=_uuid find NAT type=dnat_and_snat ${condition}`}`;
  return `${found} | xargs -r -I @ ${transact([removal])}`;
}

function addTo(table: string, name: string, column: string): object {
  return {
    op: 'mutate',
    table,
    where: [['name', '==', name]],
    mutations: [[column, 'insert', ['named-uuid', 'added']]],
  };
}

function transact(operations: readonly object[]): string {
  return sh`ovsdb-client --timeout=30 --no-leader-only transact ${NORTHBOUND} ${JSON.stringify(['OVN_Northbound', ...operations])}`;
}
