// The fake cloud with Octavia: a load balancer is PENDING after each change until it has been read twice, and refuses
// changes meanwhile. Also the floating IPs and instance addresses that go with it. See fake-cloud.ts.
import type { FakeCloud } from './fake-cloud.ts';
import { collection, objectCloud } from './fake-objects.ts';
import { ALL_SERVICES, insert, Refusal, table } from './fake-state.ts';
import type { Answer, Asked, Handler, Row } from './fake-state.ts';
import { ID, one, rows } from './fake-table.ts';

const ROOT = '/load-balancer/v2/lbaas';

function newPort(asked: Asked, subnet: Row, fields: Partial<Row>): { readonly id: string; readonly address: string } {
  const address = String(subnet['cidr']).replace(/0\/\d+$/, String(10 + rows(asked, 'addresses').length));
  insert(asked.state, 'addresses', { name: address });
  const place = { network_id: subnet['network_id'], fixed_ips: [{ subnet_id: subnet.id, ip_address: address }] };
  return { id: insert(asked.state, 'ports', { name: '', device_id: '', device_owner: '', ...place, ...fields }).id, address };
} // prettier-ignore

function lock(balancer: Row, status = 'PENDING_UPDATE'): void {
  const mutable = status === 'PENDING_DELETE' ? ['ACTIVE', 'ERROR'] : ['ACTIVE'];
  if (!mutable.includes(String(balancer['provisioning_status'])))
    throw new Refusal(409, `Load Balancer ${balancer.id} is immutable and cannot be updated.`);
  Object.assign(balancer, { provisioning_status: status, reads: 0 });
}

function partsOf(asked: Asked, name: string, field: string, id: string): readonly Row[] {
  return rows(asked, name).filter((row) => row[field] === id);
}

/** With the references that Octavia derives. */
function shown(asked: Asked, name: string, row: Row): Row {
  const ids = (of: string, field: string) => partsOf(asked, of, field, row.id).map(({ id }) => ({ id }));
  if (name === 'loadbalancers') return { ...row, listeners: ids('listeners', 'loadbalancer_id'), pools: ids('pools', 'balancer') };
  if (name === 'listeners') return { ...row, default_pool_id: ids('pools', 'listener_id')[0]?.id ?? null };
  if (name !== 'pools') return row;
  return { ...row, listeners: [{ id: row['listener_id'] }], healthmonitor_id: ids('healthmonitors', 'pool_id')[0]?.id ?? null };
} // prettier-ignore

function createBalancer(asked: Asked): Answer {
  const given = asked.body['loadbalancer'] ?? {};
  const subnet = one(asked, 'subnets', String(given['vip_subnet_id']));
  const row = insert(asked.state, 'loadbalancers', { name: '', ...given, provisioning_status: 'PENDING_CREATE', reads: 0 }); // prettier-ignore
  const port = newPort(asked, subnet, { name: `ovn-lb-vip-${row.id}`, project_id: row.project_id, balancer: row.id });
  Object.assign(row, { vip_port_id: port.id, vip_address: given['vip_address'] ?? port.address, vip_network_id: subnet['network_id'] }); // prettier-ignore
  return { status: 201, body: { loadbalancer: row } };
}

function showBalancer(asked: Asked, id = ''): Answer {
  const row = one(asked, 'loadbalancers', id);
  row['reads'] = Number(row['reads']) + 1;
  if (row['reads'] === 2 && row['provisioning_status'] === 'PENDING_DELETE') {
    for (const all of asked.state.tables.values())
      for (const each of all.values()) if ([each.id, each['balancer']].includes(id)) all.delete(each.id);
    for (const ip of partsOf(asked, 'floatingips', 'port_id', String(row['vip_port_id']))) ip['port_id'] = null;
    throw new Refusal(404, 'deleted');
  }
  if (row['reads'] === 2 && row['provisioning_status'] !== 'ERROR') row['provisioning_status'] = statusOf(asked, 'loadbalancers'); // prettier-ignore
  return { status: 200, body: { loadbalancer: shown(asked, 'loadbalancers', row) } };
}

/** A test makes a kind fail with a row of its name in `failing`. */
function statusOf(asked: Asked, name: string): string {
  return rows(asked, 'failing').some((row) => row.name === name) ? 'ERROR' : 'ACTIVE';
}

function partRoutes(name: string, parent: string, root = `${ROOT}/${name}`): readonly (readonly [string, Handler])[] {
  const key = name.slice(0, -1);
  const change = (asked: Asked, ids: readonly string[]): Row => {
    const row = one(asked, name, ids.at(-1) ?? '');
    lock(one(asked, 'loadbalancers', String(row['balancer'])));
    return row;
  };
  return [
    [`GET ${root}`, (asked, pool) => ({ status: 200, body: { [name]: pool === undefined ? rows(asked, name) : partsOf(asked, name, 'pool_id', pool) } })],
    [`GET ${root}/${ID}`, (asked, ...ids) => ({ status: 200, body: { [key]: shown(asked, name, one(asked, name, ids.at(-1) ?? '')) } })],
    [`PUT ${root}/${ID}`, (asked, ...ids) => ({ status: 200, body: { [key]: Object.assign(change(asked, ids), asked.body[key]) } })],
    [`DELETE ${root}/${ID}`, (asked, ...ids) => {
      table(asked.state, name).delete(change(asked, ids).id);
      return { status: 204 };
    }],
    [`POST ${root}`, (asked, pool) => {
      const given: Readonly<Record<string, unknown>> = { pool_id: pool, ...asked.body[key] };
      const outer = one(asked, `${parent}s`, String(given[`${parent}_id`]));
      const balancer = one(asked, 'loadbalancers', typeof outer['balancer'] === 'string' ? outer['balancer'] : outer.id);
      lock(balancer);
      const fields = { project_id: balancer.project_id, balancer: balancer.id, provisioning_status: statusOf(asked, name) };
      return { status: 201, body: { [key]: insert(asked.state, name, { name: '', ...given, ...fields }) } };
    }],
  ]; // prettier-ignore
}

const ROUTES: readonly (readonly [string, Handler])[] = [
  [`GET ${ROOT}/loadbalancers`, (asked) => ({ status: 200, body: { loadbalancers: rows(asked, 'loadbalancers').map((row) => shown(asked, 'loadbalancers', row)) } })],
  [`POST ${ROOT}/loadbalancers`, createBalancer],
  [`GET ${ROOT}/loadbalancers/${ID}`, showBalancer],
  [`PUT ${ROOT}/loadbalancers/${ID}`, (asked, id = '') => {
    lock(one(asked, 'loadbalancers', id));
    return { status: 200, body: { loadbalancer: Object.assign(one(asked, 'loadbalancers', id), asked.body['loadbalancer']) } };
  }],
  [`DELETE ${ROOT}/loadbalancers/${ID}`, (asked, id = '') => {
    if (asked.query.get('cascade') !== 'true') throw new Refusal(400, 'it has children');
    lock(one(asked, 'loadbalancers', id), 'PENDING_DELETE');
    return { status: 204 };
  }],
  ...partRoutes('listeners', 'loadbalancer'),
  ...partRoutes('pools', 'listener'),
  ...partRoutes('members', 'pool', `${ROOT}/pools/${ID}/members`),
  ...partRoutes('healthmonitors', 'pool'),
  ['GET /load-balancer/v2/octavia/amphorae', (asked) => ({ status: 200, body: { amphorae: partsOf(asked, 'amphorae', 'id', asked.query.get('id') ?? '') } })],
  [`GET ${ROOT}/quotas/${ID}/default`, () => ({ status: 200, body: { quota: { load_balancer: -1 } } })],
  [`GET ${ROOT}/quotas/${ID}`, (asked, id = '') => ({ status: 200, body: { quota: partsOf(asked, 'balancer_quotas', 'name', id).at(-1) ?? { load_balancer: -1 } } })],
  [`PUT ${ROOT}/quotas/${ID}`, (asked, name = '') => ({ status: 202, body: { quota: insert(asked.state, 'balancer_quotas', { name, ...asked.body['quota'] }) } })],
  ...collection({ root: '/network/v2.0/floatingips', table: 'floatingips', key: 'floatingip', list: 'floatingips', fields: (asked) => ({ floating_ip_address: `203.0.113.${100 + rows(asked, 'floatingips').length}` }) }),
  ['POST /compute/v2.1/servers', (asked) => {
    const given = asked.body['server'] ?? {};
    const [project, [network]] = [asked.who?.project.id ?? '', given['networks'] as readonly { readonly uuid: string }[]];
    const server = insert(asked.state, 'servers', { name: '', ...given, project_id: project, tenant_id: project, status: 'ACTIVE' });
    const [subnet = server] = partsOf(asked, 'subnets', 'network_id', network?.uuid ?? '');
    server['addresses'] = { lan: [{ addr: newPort(asked, subnet, { device_id: server.id, device_owner: 'compute:nova' }).address }] };
    return { status: 202, body: { server } };
  }],
]; // prettier-ignore

export async function balancerCloud(): Promise<FakeCloud> {
  return objectCloud({ services: [...ALL_SERVICES, 'load-balancer'], routes: ROUTES });
}
