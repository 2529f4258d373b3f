// The amphora provider on the twins `amphora` of specs/twins.json:
//   HASTACK_DEPLOY=amphora npm run real -- test/real/amphora.test.ts
// Emulated amphorae are slow, so the steps share one load balancer and build on each other.
// Client and member are one program outside the cloud, so that the member sees exactly what HAProxy sends.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { createPart, showLoadBalancer, untilActive, untilSettled } from '../../src/openstack/load-balancers.ts';
import type { LoadBalancer, Octavia } from '../../src/openstack/load-balancers.ts';
import type { Session } from '../../src/openstack/session.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { loadState } from './support/tenant/state.ts';
import { tenantSession } from './support/tenant/tenant.ts';
import { apiOf, soon, twinCloud, withCloudFile } from './support/twin-cloud.ts';

/** The lab's own address on the external network. */
const MEMBER = { address: '203.0.113.1', protocol_port: 8080 };
/** Milliseconds: VRRP waits for three lost advertisements, one a second; emulation adds to that. */
const LONGEST_PAUSE = 10_000;

const DECLARED = `name: declared
projects:
  declared:
    networks: { lan: { cidr: 192.168.14.0/24 } }
    loadBalancers:
      web:
        network: lan
        provider: amphora
        listeners:
          - { port: 80, protocol: http, members: [192.168.14.9], proxyProtocol: v1, persistence: source-ip, monitor: { path: / } }
`;

interface Amphora {
  readonly id: string;
  readonly status: string;
  readonly role: string;
  readonly compute_id: string | null;
}

interface Connection {
  readonly at: number;
  readonly client: string;
  readonly port?: number;
  readonly header: string;
}

let lab: Lab;
let admin: Session;
let octavia: Octavia;
let balancer: LoadBalancer;
let traffic: ChildProcess | undefined;
let floatingIp: string | undefined;
const connections: Connection[] = [];

withResidentTenant();

describe.skipIf(TWINS === undefined)('amphorae', { timeout: 40 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    const cloud = await apiOf(lab);
    admin = cloud.admin;
    octavia = { session: await tenantSession(lab, cloud.client), clock: systemClock };
    await healthy();
  }, 6 * MINUTES);

  afterAll(async () => {
    traffic?.kill();
    if (floatingIp !== undefined)
      await octavia.session.request('network', { method: 'DELETE', path: `/floatingips/${floatingIp}` });
  });

  it('has one private image, and a second apply changes nothing', async () => {
    const { images } = await admin.request<{ images: object[] }>('image', { path: '/images?tag=amphora' });
    expect(images).toMatchObject([{ status: 'active', visibility: 'private' }]);
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });

  it('finishes a create whose worker is killed, with a pair on two hosts', async () => {
    const loadbalancer = { name: 'proxy', provider: 'amphora', vip_subnet_id: (await loadState(lab))?.ids['subnet'] };
    const call = { method: 'POST', path: '/lbaas/loadbalancers', body: { loadbalancer } } as const;
    balancer = (await octavia.session.request<{ loadbalancer: LoadBalancer }>('load-balancer', call)).loadbalancer;
    const booting = async () => (await amphorae()).filter(({ compute_id: id }) => id !== null);
    await soon('both amphorae boot', async () => expect(await booting()).toHaveLength(2));
    await on('ctl1', 'systemctl kill --signal=KILL octavia-worker');
    const killed = Date.now();
    expect(await showLoadBalancer(octavia, balancer.id)).toMatchObject({ provisioning_status: 'PENDING_CREATE' });
    await untilActive(octavia, balancer.id);
    say(`ACTIVE ${(Date.now() - killed) / 1000} s after the worker was killed`);
    await expectPair();
    expect(await servers()).toHaveLength(2);
  });

  it("passes the client's address by PROXY protocol", async () => {
    const add = async (collection: string, fields: object) =>
      createPart(octavia, { balancer: balancer.id, collection, fields });
    const listener = await add('listeners', { loadbalancer_id: balancer.id, protocol: 'TCP', protocol_port: 80 });
    const pool = await add('pools', { listener_id: listener, protocol: 'PROXY', lb_algorithm: 'ROUND_ROBIN' });
    await add(`pools/${pool}/members`, MEMBER);
    await startTraffic();
    const { client, port, header } = await soon('an answer', async () => answeredAfter(0));
    expect(header).toBe(`PROXY TCP4 ${client} ${balancer.vip_address} ${port} 80`);
  });

  it('serves through the loss of the active amphora, and replaces it', async () => {
    const active = await soon('heartbeats tell which one serves', busiest);
    const server = await serverOf(active);
    const before = Date.now();
    await on(server['OS-EXT-SRV-ATTR:host'], `virsh destroy ${server['OS-EXT-SRV-ATTR:instance_name']}`);
    const lost = Date.now();
    await soon('the standby answers', async () => answeredAfter(lost));
    await sleep(10_000);
    say(`the longest pause was ${longestPause(before) / 1000} s`);
    // A shorter one would mean that the standby was destroyed.
    expect(longestPause(before)).toBeGreaterThan(1000);
    // Soft, because the next steps cannot begin before the replacement has ended.
    expect.soft(longestPause(before)).toBeLessThan(LONGEST_PAUSE);
    const failedOver = Date.now();
    const isGivenUp = async () =>
      expect((await amphorae()).find(({ id }) => id === active.id)?.status).not.toBe('ALLOCATED');
    // heartbeat_timeout is 3 minutes on twins. Octavia deletes the lost amphora only after the new one has booted.
    await soon('the health manager gives it up', isGivenUp, 6 * MINUTES);
    await untilActive(octavia, balancer.id);
    expect((await amphorae()).map(({ id }) => id)).not.toContain(active.id);
    say(`replaced ${(Date.now() - lost) / 1000} s after the loss; longest pause ${longestPause(failedOver) / 1000} s`);
    await expectPair();
    await soon('it still answers', async () => answeredAfter(Date.now() - 3000));
  });

  it('deletes the load balancer with its instances, and apply still changes nothing', async () => {
    const path = `/lbaas/loadbalancers/${balancer.id}?cascade=true`;
    await octavia.session.request('load-balancer', { method: 'DELETE', path });
    expect(await untilSettled(octavia, balancer.id)).toBeUndefined();
    await soon('its instances are gone', async () => expect(await servers()).toEqual([]));
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });

  it('creates one from cloud:, with PROXY protocol and persistence, and removes it with its project', async () => {
    const twins = await twinCloud();
    onTestFinished(twins.close);
    await withCloudFile(twins, 'apply', DECLARED);
    expect(await withCloudFile(twins, 'plan', DECLARED)).toContain('nothing to change');
    const { pools } = await admin.request<{ pools: object[] }>('load-balancer', {
      path: '/lbaas/pools?protocol=PROXY',
    });
    expect(pools).toMatchObject([{ provisioning_status: 'ACTIVE', session_persistence: { type: 'SOURCE_IP' } }]);
    await withCloudFile(twins, 'apply', 'name: declared');
    await soon('its instances are gone', async () => expect(await servers()).toEqual([]));
  });
});

async function amphorae(): Promise<readonly Amphora[]> {
  const path = `/octavia/amphorae?loadbalancer_id=${balancer.id}`;
  const all = (await admin.request<{ amphorae: Amphora[] }>('load-balancer', { path })).amphorae;
  return all.filter(({ status }) => status !== 'DELETED');
}

async function servers(): Promise<readonly object[]> {
  const path = '/servers?all_tenants=1&name=amphora-';
  return (await admin.request<{ servers: object[] }>('compute', { path })).servers;
}

async function serverOf({ compute_id: id }: Amphora) {
  type Server = Record<'OS-EXT-SRV-ATTR:host' | 'OS-EXT-SRV-ATTR:instance_name', string>;
  return (await admin.request<{ server: Server }>('compute', { path: `/servers/${id}` })).server;
}

async function expectPair(): Promise<void> {
  const pair = await amphorae();
  expect(pair.map(({ role, status }) => `${role} ${status}`).toSorted()).toEqual([
    'BACKUP ALLOCATED',
    'MASTER ALLOCATED',
  ]);
  const hosts = await Promise.all(pair.map(async (each) => (await serverOf(each))['OS-EXT-SRV-ATTR:host']));
  expect(new Set(hosts).size).toBe(2);
}

/** The role MASTER does not say which one has the VIP. */
async function busiest(): Promise<Amphora> {
  for (const amphora of await amphorae()) {
    type Stats = { amphora_stats: { total_connections: number }[] };
    const stats = await admin.request<Stats>('load-balancer', { path: `/octavia/amphorae/${amphora.id}/stats` });
    if (stats.amphora_stats.some(({ total_connections: count }) => count > 0)) return amphora;
  }
  throw new Error('no amphora has reported a connection');
}

async function startTraffic(): Promise<void> {
  const floatingip = { floating_network_id: (await loadState(lab))?.externalNetwork, port_id: balancer.vip_port_id };
  type Made = { floatingip: { id: string; floating_ip_address: string } };
  const call = { method: 'POST', path: '/floatingips', body: { floatingip } } as const;
  const { id, floating_ip_address: front } = (await octavia.session.request<Made>('network', call)).floatingip;
  floatingIp = id;
  const program = join(import.meta.dirname, 'support/proxy-traffic.mjs');
  const [command, ...words] = inLab(lab.names, ['node', program, MEMBER.address, String(MEMBER.protocol_port), front]);
  const child = spawn(command, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  traffic = child;
  createInterface(child.stdout).on('line', (line) => connections.push(JSON.parse(line) as Connection));
}

function answeredAfter(time: number): Connection {
  const found = connections.find(({ at, header }) => at > time && header !== '');
  if (found === undefined) throw new Error(`none of ${connections.length} connections was answered in time`);
  return found;
}

/** Between the starts of two connections that were answered. */
function longestPause(since: number): number {
  const times = connections.flatMap(({ at, header }) => (at > since && header !== '' ? [at] : []));
  const sorted = [since, ...times, Date.now() - 1000].toSorted((a, b) => a - b);
  return Math.max(...sorted.map((at, index) => at - (sorted[index - 1] ?? at)));
}
