// What OVN's northbound database says of today's ports and floating IPs. Empty if it is lost too, or not deployed.
// Neutron's keys: neutron/common/ovn/constants.py. Format: ovs-vsctl(8), --format=json.
import { localSocket } from '../../components/ovn-central/databases.ts';
import { sh } from '../../remote/shell.ts';
import type { BackupTools } from '../backup/tools.ts';

/** In OVSDB's JSON notation, as it can be inserted again. */
export interface Row {
  readonly external_ids: readonly ['map', readonly (readonly [string, string])[]];
  readonly [column: string]: unknown;
}

export interface OvnPort {
  readonly id: string;
  readonly name: string;
  readonly project: string;
  readonly network: string;
  readonly ips: readonly string[];
  readonly groups: readonly string[];
  /** `MAC IP IP …` for the port itself and for its allowed address pairs. Empty without port security. */
  readonly security: readonly string[];
  readonly row: Row;
}

export interface OvnFloatingIp {
  readonly id: string;
  readonly address: string;
  readonly network: string;
  readonly mac: string;
  readonly router: string;
  readonly port: string;
  readonly fixedIp: string;
  readonly row: Row;
}

export interface Northbound {
  readonly ports: readonly OvnPort[];
  readonly floatingIps: readonly OvnFloatingIp[];
}

export const NORTHBOUND = `unix:${localSocket('nb')}`;
export const NBCTL = sh`ovn-nbctl --db=${NORTHBOUND} --no-leader-only --timeout=30`;

const PORT = 'name,type,addresses,port_security,enabled,options,dhcpv4_options,dhcpv6_options,external_ids';
const NAT = 'type,external_ip,external_mac,logical_ip,logical_port,gateway_port,options,external_ids';
const LIST = `${NBCTL} --format=json --columns=${PORT} list Logical_Switch_Port &&
${NBCTL} --format=json --columns=${NAT} find NAT type=dnat_and_snat`;

export async function readNorthbound(tools: BackupTools, hosts: readonly string[]): Promise<Northbound> {
  for (const host of hosts) {
    const result = await tools.sessions.get(host)?.run({ text: LIST, timeout: 90 }, tools.signal);
    if (result?.code === 0) return parseNorthbound(result.stdout);
  }
  return { ports: [], floatingIps: [] };
}

function parseNorthbound(output: string): Northbound {
  const [ports = [], nats = []] = output.trim().split('\n').map(rowsOf);
  return {
    ports: ports.map(({ row, neutron, strings }) => ({
      id: String(row['name']),
      name: neutron('port_name'),
      project: neutron('project_id'),
      network: neutron('network_name').replace(/^neutron-/, ''),
      ips: neutron('cidrs').match(/[^\s/]+(?=\/)/g) ?? [],
      groups: neutron('security_group_ids').match(/\S+/g) ?? [],
      security: strings('port_security'),
      row,
    })),
    floatingIps: nats.map(({ row, neutron }) => ({
      id: neutron('fip_id'),
      address: String(row['external_ip']),
      network: neutron('fip_network_id'),
      mac: neutron('fip_external_mac'),
      router: neutron('router_name').replace(/^neutron-/, ''),
      port: neutron('fip_port_id'),
      fixedIp: String(row['logical_ip']),
      row,
    })),
  };
}

function rowsOf(line: string) {
  const { headings, data } = JSON.parse(line) as { headings: readonly string[]; data: readonly (readonly unknown[])[] };
  return data.map((values) => {
    const row = Object.fromEntries(headings.map((column, index) => [column, values[index]])) as Row;
    const ids = new Map(row.external_ids[1]);
    // A set of one is written as its element.
    const strings = (column: string): readonly string[] => {
      const value = row[column] as string | readonly ['set', readonly string[]];
      return typeof value === 'string' ? [value] : value[1];
    };
    return { row, strings, neutron: (key: string): string => ids.get(`neutron:${key}`) ?? '' };
  });
}
