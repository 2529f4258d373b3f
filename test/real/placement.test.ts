// Six layouts on the twins `placement` of specs/twins.json, each through a failure. Every step can run alone with -t.
//   HASTACK_DEPLOY=placement npm run real -- test/real/placement.test.ts
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Status } from '../../src/operations/status/flow.ts';
import type { Lab } from '../../src/lab/context.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import type { Plan } from '../../src/model/resource.ts';
import { CEPH_HOST } from './support/external-ceph.ts';
import { MINUTES } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { type Fields, type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { RESIDENT } from './support/tenant/state.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { tenantClient } from './support/tenant/tenant.ts';
import { soon } from './support/twin-cloud.ts';

const CONTROLLERS = ['ctl1', 'ctl2', 'ctl3'];
const DATABASES = ['db1', 'db2', 'db3'];
const KEYSTONES = ['ctl2', 'ctl3'];

let lab: Lab;
let admin: StockClient;
let member: StockClient;

withResidentTenant();

describe.skipIf(TWINS === undefined)('placement', { timeout: 20 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    [admin, member] = [stockClient(lab), tenantClient(lab)];
  });
  beforeEach(healthy, 5 * MINUTES);
  afterAll(() => [admin, member].map((client) => client.close()));

  it('a second apply would change nothing', async () => {
    expect((await json<Plan>('plan')).changes).toEqual([]);
  });

  it('database hosts: no write is lost with the writer', async () => {
    expect(await hostsWhere([...CONTROLLERS, ...DATABASES], 'pgrep -x mariadbd')).toEqual(DATABASES);
    expect(await hostsWhere(CONTROLLERS, "mariadb keystone -e 'SELECT 1'")).toEqual(KEYSTONES);
    await passes('galera-writer-off');
  });

  it('database hosts: they are backed up, and recover after a power cut of all three', async () => {
    const to = join(dirname(SPEC), 'placement-backup');
    onTestFinished(async () => rm(to, { recursive: true, force: true }));
    await hastack('backup', '--lab', '--verify', '--to', to, SPEC);
    const before = await member.json('server show from-volume -c id -c status');
    for (const state of ['off', 'on']) for (const host of DATABASES) await power(state, host);
    await soon('recover succeeds', async () => hastack('recover', '--lab', '--yes', SPEC), 8 * MINUTES);
    await healthy();
    expect(await member.json('server show from-volume -c id -c status')).toEqual(before);
  });

  it('database hosts: plan refuses to move Galera to the controllers', async () => {
    const moved = join(dirname(SPEC), 'moved.yaml');
    onTestFinished(async () => rm(moved));
    const hosts = `$&\n    hosts: [${CONTROLLERS.join(', ')}]`;
    await writeFile(moved, (await readFile(SPEC, 'utf8')).replace(/^ {4}vip: database$/m, hosts));
    const said = await hastack('plan', '--lab', '--json', moved).catch(
      (error: { readonly stdout: string }) => error.stdout,
    );
    expect(said).toContain('Galera is deployed on db1, db2 and db3, and would start empty');
  });

  it('network hosts: a router fails over, and no API runs there', async () => {
    const hosts = ['ctl1', 'net1', 'net2'];
    expect(await hostsWhere(hosts, 'systemctl is-active neutron-api')).toEqual(['ctl1']);
    expect(await hostsWhere(hosts, 'systemctl is-active ovn-controller')).toEqual(['net1', 'net2']);
    await passes('gateway-off');
  });

  it('one VIP per service: each answers again after its holder loses power', async () => {
    const urls = await admin.json<readonly Fields[]>('endpoint list --interface public');
    const addresses = urls.map(({ URL: url }) => new URL(String(url)).hostname);
    expect(new Set(addresses).size).toBe(6);
    // The drill powers off the holder of Keystone's VIP: give it all the others first.
    const victim = await holderOf('identity');
    const others = CONTROLLERS.filter((host) => host !== victim);
    const keepalived = async (verb: string) =>
      Promise.all(others.map(async (host) => on(host, `systemctl ${verb} keepalived`)));
    onTestFinished(async () => void (await keepalived('start')));
    await soon(`${victim} holds every VIP`, async () => {
      await keepalived('stop');
      const held = await on(victim, 'ip -o addr');
      for (const { address } of lab.cluster.vips) expect(held).toContain(` ${address}/`);
    });
    await keepalived('start');
    await healthy();
    await passes('vip-holder-off');
    for (const { name } of lab.cluster.vips) await holderOf(name);
    for (const kind of ['image', 'server', 'network', 'volume'])
      expect(await member.json<readonly Fields[]>(`${kind} list`)).not.toEqual([]);
  });

  it('Keystone active/standby: one host serves, the other takes over and keeps serving', async () => {
    const first = await servingKeystone();
    onTestFinished(async () => void (await on(first, 'systemctl start keystone')));
    // HAProxy moves to the standby only with a request, which must come before Pacemaker restarts the unit.
    await on(first, `systemctl stop keystone; ${askKeystone()} --retry 5`);
    await soon('the standby serves', async () => expect(await servingKeystone()).not.toBe(first));
    expect(await admin.json('user show admin')).toMatchObject({ name: 'admin' });
    // Pacemaker starts it again.
    await healthy();
    expect(await servingKeystone()).not.toBe(first);
  });

  it('existing Ceph: it holds all data, and status notices its outage', async () => {
    for (const pool of ['images', 'volumes', 'vms', 'backups'])
      expect(await on(CEPH_HOST, `rbd ls ${pool}`)).not.toBe('');
    expect(await hostsWhere([...CONTROLLERS, CEPH_HOST], 'pgrep -x ceph-mon')).toEqual([CEPH_HOST]);
    const monitor = async (verb: string) => void (await on(CEPH_HOST, `systemctl ${verb} ceph-mon@${CEPH_HOST}`));
    onTestFinished(async () => monitor('start'));
    await monitor('stop');
    expect((await json<Status>('status')).healthy).toBe(false);
    await monitor('start');
    await healthy();
    const id = String((await member.json('volume create --size 1 after-outage'))['id']);
    onTestFinished(async () => void (await member.run('volume delete', id)));
    await member.wait(`volume show ${id}`, 'available');
    expect(await on(CEPH_HOST, 'rbd ls volumes')).toContain(id);
  });

  it('availability zones: an instance stays in its zone, even when that zone is down', async () => {
    expect(await bootIn('west')).toBe('cmp2');
    onTestFinished(async () => void (await on('cmp2', 'systemctl start nova-compute')));
    await on('cmp2', 'systemctl stop nova-compute');
    await soon('Nova sees it down', async () =>
      expect(await admin.json('compute service list --host cmp2')).toMatchObject([{ State: 'down' }]),
    );
    await expect(bootIn('west')).rejects.toThrow(/No valid host|availability zone is not available/);
    expect(await bootIn('east')).toBe('cmp1');
  });
});

async function hostsWhere(hosts: readonly string[], command: string): Promise<readonly string[]> {
  const said = await Promise.all(hosts.map(async (host) => on(host, `! ${command} >/dev/null 2>&1 || echo yes`)));
  return hosts.filter((_, index) => said[index]?.trim() === 'yes');
}

async function passes(name: string): Promise<void> {
  const [drill] = (await json<DrillReport>('drill', '--yes', SPEC, name)).drills;
  expect(drill?.verdict, drill?.reason).toBe('pass');
}

async function power(state: string, host: string): Promise<void> {
  await hastack('lab', 'power', state, '--spec', SPEC, host);
}

function addressOf(vip: string): string {
  return lab.cluster.vips.find(({ name }) => name === vip)?.address ?? expect.unreachable();
}

async function holderOf(vip: string): Promise<string> {
  const holders = await hostsWhere(CONTROLLERS, `ip -o addr show to ${addressOf(vip)} | grep .`);
  expect(holders, vip).toHaveLength(1);
  return holders[0] ?? '';
}

function askKeystone(): string {
  return `curl -sSf -m 10 -o /dev/null --cacert /etc/hastack/tls/ca.crt https://${addressOf('identity')}:5000/v3`;
}

/** The one server whose count of sessions in HAProxy grows with six requests. */
async function servingKeystone(): Promise<string> {
  const said = await on(
    await holderOf('identity'),
    `count() { echo 'show stat' | socat - UNIX-CONNECT:/run/haproxy/admin.sock | awk -F, '$1 == "keystone" && $2 ~ /^ctl/ { print $2, $8 }'; }
before=$(count)
for _ in 1 2 3 4 5 6; do ${askKeystone()}; done
count | grep -vxF "$before" | cut -d ' ' -f 1`,
  );
  expect(KEYSTONES).toContain(said.trim());
  return said.trim();
}

/** Returns the host of the instance. */
async function bootIn(zone: string): Promise<unknown> {
  const create = `server create --image shared-image --flavor ${RESIDENT} --network home --availability-zone ${zone} ${zone}`;
  const id = String((await member.json(create))['id']);
  onTestFinished(async () => void (await member.run('server delete --wait', id)), 3 * MINUTES);
  await member.wait(`server show ${id}`, 'ACTIVE');
  return (await admin.json('server show', id))['OS-EXT-SRV-ATTR:host'];
}
