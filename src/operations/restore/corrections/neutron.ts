// Neutron's records of the guests' ports and floating IPs. A port that is newer than the backup is recorded with its old
// id and addresses, so its guest keeps its network and the addresses are not handed out again.
// Neutron's maintenance worker brings OVN in line with every record whose revision number differs from OVN's:
// plugins/ml2/drivers/ovn/mech_driver/ovsdb/maintenance.py, check_for_inconsistencies (2025.1).
import type { Backends, Comparison, Match } from '../comparison.ts';
import { withVirtualPorts } from '../ports.ts';
import type { Address, FloatingIp, GuestPort } from '../ports.ts';
import { NOW, insert, sql, update } from './sql.ts';
import type { Row, Sql } from './sql.ts';

/** Beyond any revision that OVN may have seen since the backup: Neutron never writes an older one over a newer one. */
const REVISIONS = 10_000;
const INSTANCE = 'compute:nova';

export function correctPorts(changed: readonly Match[], { backends, floatingIps }: Comparison): readonly Sql[] {
  const ports = changed.flatMap((match) => match.ports.map((port) => ({ ...match, port })));
  const kept = ports.filter(({ port }) => port.status !== 'lost');
  const gone = [...kept.flatMap(({ port }) => withVirtualPorts(port)), ...floatingIps].flatMap(
    ({ replaces }) => replaces,
  );
  return [
    ...gone.flatMap(removePort),
    ...changed.flatMap(({ guest, detachedPorts }) => detachedPorts.flatMap((id) => unbind(id, guest.id))),
    ...kept.flatMap(({ guest, record, port }) => [
      ...(port.status === 'new' ? recordPort(port, (record ?? guest).project) : []),
      ...bind(port.id, guest, backends),
      ...port.virtualPorts.flatMap((each) => [
        ...recordPort(each, each.ovn?.project ?? guest.project),
        ...setBinding(each.id, UNBOUND),
      ]),
    ]),
    ...floatingIps.flatMap(associate),
  ];
}

/** Nova's copy of an instance's ports. It completes them from Neutron at the next start, reboot or migration. */
export function vifsOf({ record, ports }: Match, { backends, northbound, floatingIps }: Comparison): readonly object[] {
  return ports.flatMap((port): readonly object[] => {
    const cached = record?.vifs?.find(({ id }) => id === port.id);
    const isChanged = port.status === 'new' || floatingIps.some((each) => each.port === port.id);
    if (cached !== undefined && !isChanged) return [cached];
    const first = port.addresses[0]?.subnet;
    if (first === undefined) return [];
    const subnets = port.addresses.map(({ ip, subnet }) => {
      const version = ip.includes(':') ? 6 : 4;
      const floating = northbound.floatingIps
        .filter((each) => each.port === port.id && each.fixedIp === ip)
        .map(({ address }) => ({ address, type: 'floating' }));
      return { cidr: subnet.cidr, version, ips: [{ address: ip, type: 'fixed', version, floating_ips: floating }] };
    });
    const meta = { tenant_id: first.project, mtu: first.mtu };
    return [
      {
        id: port.id,
        address: port.mac,
        network: { id: first.network, bridge: 'br-int', label: first.networkName, subnets, meta },
        type: 'ovs',
        details: detailsOf(backends),
        devname: `tap${port.id.slice(0, 11)}`,
        ovs_interfaceid: port.id,
        vnic_type: 'normal',
        profile: {},
        // Its owner may have created it.
        preserve_on_delete: cached?.preserve_on_delete ?? true,
        delegate_create: true,
      },
    ];
  });
}

function detailsOf({ datapath }: Backends): object {
  return {
    port_filter: true,
    connectivity: 'l2',
    ovs_hybrid_plug: false,
    bridge_name: 'br-int',
    datapath_type: datapath,
  };
}

function recordPort({ id, mac, ovn, record, addresses }: GuestPort, project: string): readonly Sql[] {
  if (record !== undefined)
    return [update('neutron.ports', { mac_address: mac }, sql`id = ${id}`), ...assign(id, addresses)];
  const own = [mac, ...addresses.map(({ ip }) => ip)];
  const pairs = (ovn?.security ?? []).flatMap((entry) => {
    const [pairMac = '', ...ips] = entry.split(' ');
    return ips
      .filter((ip) => !(own.includes(pairMac) && own.includes(ip)))
      .map((ip) => ({ mac_address: pairMac, ip_address: ip }));
  });
  // Without a group it accepts no traffic, which is safer than another group's rules.
  const groups = (ovn?.groups ?? []).map(
    (group) =>
      sql`INSERT INTO neutron.securitygroupportbindings (port_id, security_group_id) SELECT ${id}, id FROM neutron.securitygroups WHERE id = ${group}`,
  );
  return [
    ...createPort(
      {
        id,
        mac_address: mac,
        project_id: project,
        name: ovn?.name ?? '',
        status: 'DOWN',
        device_id: '',
        device_owner: '',
      },
      addresses,
    ),
    revision(id, 'ports'),
    insert('neutron.portsecuritybindings', { port_id: id, port_security_enabled: ovn?.security.length !== 0 }),
    ...groups,
    ...pairs.map((pair) => insert('neutron.allowedaddresspairs', { port_id: id, ...pair })),
  ];
}

function createPort(row: Row & { readonly id: string }, addresses: readonly Address[]): readonly Sql[] {
  const network = addresses[0]?.subnet.network ?? null;
  return [
    ...removePort(row.id),
    attributes('ports'),
    insert('neutron.ports', {
      ...row,
      network_id: network,
      admin_state_up: 1,
      ip_allocation: 'immediate',
      standard_attr_id: sql`LAST_INSERT_ID()`,
    }),
    ...assign(row.id, addresses),
  ];
}

function assign(port: string, addresses: readonly Address[]): readonly Sql[] {
  return [
    ...release(port),
    ...addresses.flatMap(({ ip, subnet }) => [
      insert('neutron.ipallocations', {
        port_id: port,
        ip_address: ip,
        subnet_id: subnet.id,
        network_id: subnet.network,
      }),
      sql`REPLACE INTO neutron.ipamallocations (ip_address, status, ipam_subnet_id) SELECT ${ip}, 'ALLOCATED', id FROM neutron.ipamsubnets WHERE neutron_subnet_id = ${subnet.id}`,
    ]),
  ];
}

function release(port: string): readonly Sql[] {
  return [
    ...dissociate(sql`fixed_port_id = ${port}`),
    sql`DELETE FROM neutron.ipamallocations WHERE (ip_address, ipam_subnet_id) IN (SELECT a.ip_address, s.id
      FROM neutron.ipallocations a JOIN neutron.ipamsubnets s ON s.neutron_subnet_id = a.subnet_id WHERE a.port_id = ${port})`,
    sql`DELETE FROM neutron.ipallocations WHERE port_id = ${port}`,
  ];
}

/** The port, and a floating IP that it stands for, go with their attributes. */
function removePort(id: string): readonly Sql[] {
  return [
    ...release(id),
    sql`DELETE FROM neutron.standardattributes WHERE id = (SELECT standard_attr_id FROM neutron.floatingips WHERE floating_port_id = ${id})`,
    sql`DELETE FROM neutron.standardattributes WHERE id = (SELECT standard_attr_id FROM neutron.ports WHERE id = ${id})`,
  ];
}

function bind(id: string, guest: Match['guest'], backends: Backends): readonly Sql[] {
  const owner = sql`IF(device_owner LIKE 'compute:%', device_owner, ${INSTANCE})`;
  const { host } = guest;
  return [
    update(
      'neutron.ports',
      { device_id: guest.id, device_owner: owner, status: guest.running ? 'ACTIVE' : 'DOWN' },
      sql`id = ${id}`,
    ),
    ...setBinding(id, { host, vif_type: 'ovs', vif_details: detailsOf(backends) }),
    sql`INSERT INTO neutron.ml2_port_binding_levels (port_id, host, level, driver, segment_id) SELECT p.id, ${host}, 0, ${backends.network}, s.id
      FROM neutron.ports p JOIN neutron.networksegments s ON s.network_id = p.network_id WHERE p.id = ${id} ORDER BY s.segment_index LIMIT 1`,
  ];
}

/** Another guest may have it now: `bind` comes later. */
function unbind(id: string, instance: string): readonly Sql[] {
  const row = { device_id: '', device_owner: '', status: 'DOWN' };
  return [update('neutron.ports', row, sql`id = ${id} AND device_id = ${instance}`), ...setBinding(id, UNBOUND)];
}

const UNBOUND = { host: '', vif_type: 'unbound', vif_details: '' };

function setBinding(id: string, { host, vif_type, vif_details }: typeof UNBOUND | Row): readonly Sql[] {
  return [
    sql`DELETE FROM neutron.ml2_port_binding_levels WHERE port_id = ${id}`,
    sql`DELETE FROM neutron.ml2_port_bindings WHERE port_id = ${id}`,
    sql`INSERT INTO neutron.ml2_port_bindings (port_id, host, vif_type, vif_details, vnic_type, profile, status)
      SELECT id, ${host ?? ''}, ${vif_type ?? ''}, ${vif_details ?? ''}, 'normal', '', 'ACTIVE' FROM neutron.ports WHERE id = ${id}`,
    revise(sql`SELECT standard_attr_id FROM neutron.ports WHERE id = ${id}`),
  ];
}

/** Without its port or router, which may be newer than the backup, the project only keeps the address. */
function associate(floatingIp: FloatingIp): readonly Sql[] {
  const { id, project, address, subnet, mac, router, port, fixedIp } = floatingIp;
  // Any unique id will do for its port, and no port has this one.
  const own = {
    id,
    mac_address: mac,
    project_id: '',
    name: '',
    status: 'N/A',
    device_id: id,
    device_owner: 'network:floatingip',
  };
  const row = {
    id,
    project_id: project,
    floating_ip_address: address,
    floating_network_id: subnet.network,
    floating_port_id: id,
  };
  const recorded = [
    ...createPort(own, [{ ip: address, subnet }]),
    ...setBinding(id, UNBOUND),
    attributes('floatingips'),
    insert('neutron.floatingips', { ...row, status: 'DOWN', standard_attr_id: sql`LAST_INSERT_ID()` }),
    revision(id, 'floatingips'),
  ];
  const association = { fixed_port_id: port, fixed_ip_address: fixedIp, router_id: router, status: 'ACTIVE' };
  return [
    ...(floatingIp.isRecorded ? [] : recorded),
    ...dissociate(
      sql`id = ${id} OR (floating_network_id = ${subnet.network} AND fixed_port_id = ${port} AND fixed_ip_address = ${fixedIp})`,
    ),
    update(
      'neutron.floatingips',
      association,
      sql`id = ${id} AND ${port} IN (SELECT id FROM neutron.ports) AND ${router} IN (SELECT id FROM neutron.routers)`,
    ),
  ];
}

function dissociate(which: Sql): readonly Sql[] {
  return [
    revise(sql`SELECT standard_attr_id FROM neutron.floatingips WHERE ${which}`),
    update(
      'neutron.floatingips',
      { fixed_port_id: null, fixed_ip_address: null, router_id: null, status: 'DOWN' },
      which,
    ),
  ];
}

function attributes(type: string): Sql {
  return insert('neutron.standardattributes', {
    resource_type: type,
    created_at: NOW,
    updated_at: NOW,
    description: '',
    revision_number: 0,
  });
}

/** Follows `attributes`. The worker skips rows of the last minute. */
function revision(id: string, type: string): Sql {
  return sql`REPLACE INTO neutron.ovn_revision_numbers (standard_attr_id, resource_uuid, resource_type, revision_number, created_at)
    VALUES (LAST_INSERT_ID(), ${id}, ${type}, -1, ${NOW} - INTERVAL 1 HOUR)`;
}

function revise(attributeIds: Sql): Sql {
  return update(
    'neutron.standardattributes',
    { revision_number: sql`revision_number + ${REVISIONS}` },
    sql`id IN (${attributeIds})`,
  );
}
