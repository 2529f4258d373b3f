// Octavia with the OVN provider, on the twins `octavia` of specs/twins.json:
//   HASTACK_DEPLOY=octavia npm run real -- test/real/octavia.test.ts
// The resident tenant has a load balancer, which must serve after all of this.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { logInToDashboard } from '../../src/openstack/dashboard.ts';
import { MINUTES, run, say, scratch } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json } from './support/running-twins.ts';
import { type StockClient, labOf } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { balanceSsh, floatingIpOf } from './support/tenant/load-balancer.ts';
import { inGuest } from './support/tenant/records.ts';
import { RESIDENT, loadState } from './support/tenant/state.ts';
import { tenantClient, tenantSession } from './support/tenant/tenant.ts';
import { apiOf, soon } from './support/twin-cloud.ts';

const AGENT = 'octavia-driver-agent';

let lab: Lab;
let client: StockClient;
let controllers: readonly string[];

withResidentTenant();

describe.skipIf(TWINS === undefined)('Octavia with OVN', { timeout: 30 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    client = tenantClient(lab);
    controllers = lab.cluster.hosts.filter(({ roles }) => roles.includes('control')).map(({ name }) => name);
    await healthy();
  }, 6 * MINUTES);

  afterAll(() => client.close());

  it('passes verify, and a second apply changes nothing', async () => {
    expect(await hastack('verify', '--lab', SPEC)).toContain('reaches both instances');
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });

  it('has its panel in Horizon', async () => {
    const { login, client: http } = await apiOf(lab);
    const url = `https://${new URL(login.url).hostname}/`;
    const dashboard = await logInToDashboard({ ...login, client: http, url, deadlineMs: MINUTES });
    expect(await dashboard.statusOf('/project/load_balancer/')).toBe(200);
  });

  it("refuses a member in another project's subnet, also within the call that creates the load balancer", async () => {
    const { admin, client: http } = await apiOf(lab);
    const create = async (kind: string, fields: object) => {
      const call = { method: 'POST', path: `/${kind}s`, body: { [kind]: fields } } as const;
      return (await admin.request<Record<string, { id: string }>>('network', call))[kind]?.id;
    };
    const network = await create('network', { name: 'foreign' });
    onTestFinished(
      async () => void (await admin.request('network', { method: 'DELETE', path: `/networks/${network}` })),
    );
    const subnet = await create('subnet', { network_id: network, cidr: '192.168.99.0/24', ip_version: 4 });
    const members = [{ address: '192.168.99.9', protocol_port: 22, subnet_id: subnet }];
    const pools = [{ name: 'foreign', protocol: 'TCP', lb_algorithm: 'SOURCE_IP_PORT', members }];
    const loadbalancer = { vip_subnet_id: (await loadState(lab))?.ids['subnet'], pools };
    const call = { method: 'POST', path: '/lbaas/loadbalancers', body: { loadbalancer } } as const;
    await expect((await tenantSession(lab, http)).request('load-balancer', call)).rejects.toThrow(`Subnet ${subnet}`);
  });

  it('serves from outside through the loss of a member', async () => {
    const external = (await loadState(lab))?.externalNetwork ?? '';
    await client.run('port create --network home --security-group ssh second');
    onTestFinished(async () => void (await client.run('port delete second')));
    await client.run(`server create --flavor ${RESIDENT} --key-name key --port second --image private-image second`);
    onTestFinished(async () => void (await client.run('server delete --wait second')), 3 * MINUTES);
    await balanceSsh(client, { name: 'pair', ports: ['from-image', 'second'], external });
    const address = await floatingIpOf(client, 'pair');
    onTestFinished(async () => {
      await client.run(`floating ip delete ${address}`);
      await client.run('loadbalancer delete --cascade --wait pair');
    }, 3 * MINUTES);
    const seen = new Set<string>();
    const bothAnswer = async () => {
      seen.add(await inGuest(lab, { address, user: 'root' }, 'cat /proc/sys/kernel/random/boot_id'));
      expect(seen.size).toBe(2);
    };
    await soon('both members answer', bothAnswer, 6 * MINUTES);

    // A paused guest is silent, and its port stays up: only the health monitor can notice.
    await client.run('server pause second');
    const failing = await secondsOfFailures(address, 30);
    say(`connections failed for ${failing} s after a member was paused`);
    expect(failing).toBeGreaterThan(0);
    expect(failing).toBeLessThan(15);
    await shows('loadbalancer show pair', { operating_status: 'DEGRADED' });

    await client.run('server unpause second');
    await shows('loadbalancer show pair', { operating_status: 'ONLINE' });
    seen.clear();
    await soon('both answer again', bothAnswer);
  });

  it('leaves a listener neither PENDING nor in ERROR after a change of its monitor', async () => {
    const { healthmonitor_id: monitor } = await client.json('loadbalancer pool show balancer');
    await client.run(`loadbalancer healthmonitor set --wait --delay 3 ${String(monitor)}`);
    await shows('loadbalancer listener show balancer', { provisioning_status: 'ACTIVE' }, 5 * MINUTES);
  });

  it('finishes a create during which the driver agents are killed', async () => {
    await signal('STOP', AGENT);
    try {
      await client.run('loadbalancer create --name late --vip-subnet-id home');
      await shows('loadbalancer show late', { provisioning_status: 'PENDING_CREATE' }, 0);
    } finally {
      await signal('KILL', AGENT);
    }
    await shows('loadbalancer show late', { provisioning_status: 'ACTIVE' });
    await client.run('loadbalancer delete --wait late');
  });

  it('leaves nothing PENDING when the APIs are killed during changes, and raises an alert', async () => {
    await healthy();
    // The APIs cannot report that they are done, so both changes are still theirs when they die.
    await signal('STOP', AGENT);
    try {
      await client.run('loadbalancer create --name lost --vip-subnet-id home');
      const where = '--subnet-id home --address 192.168.77.250 --protocol-port 22';
      await client.run(`loadbalancer member create --name lost ${where} balancer`);
    } finally {
      await signal('KILL', `octavia-api ${AGENT}`);
    }
    await shows('loadbalancer show lost', { provisioning_status: 'PENDING_CREATE' });
    await shows('loadbalancer show lost', { provisioning_status: 'ERROR' }, 5 * MINUTES);
    await shows('loadbalancer show balancer', { provisioning_status: 'ACTIVE' });
    await client.run('loadbalancer member delete --wait balancer lost');
    const alerts = `curl -sf http://${lab.cluster.hosts[0]?.addresses['data']}:9090/api/v1/query?query=ALERTS`;
    const firing = /"alertname":"LoadBalancerFailed","alertstate":"firing"/;
    await soon('it fires', async () => expect(await on(controllers[0] ?? '', alerts)).toMatch(firing));
    await client.run('loadbalancer delete --wait lost');
    expect(await client.run('port list -f value -c Name')).not.toMatch(/(?:ovn-lb-vip-[^]*){2}/);
  });

  it('serves from outside through the loss of the gateway host', async () => {
    await healthy();
    const [drill] = (await json<DrillReport>('drill', '--yes', SPEC, 'load-balancer-gateway-off')).drills;
    expect(drill?.verdict, drill?.reason).toBe('pass');
  });

  it('gets a deleted listener back from a backup', async () => {
    await healthy();
    const directory = await scratch();
    onTestFinished(async () => rm(directory, { recursive: true, force: true }));
    const backups = join(directory, 'backups');
    const address = await floatingIpOf(client, 'balancer');
    await hastack('backup', '--to', backups, '--lab', SPEC);
    await client.run('loadbalancer listener delete --wait balancer');
    await client.run('loadbalancer member delete --wait balancer from-image');
    expect(await secondsOfFailures(address, 10)).toBeGreaterThan(8);
    await hastack('restore', '--yes', '--lab', '--from', backups, SPEC);
    await soon('it serves', async () => expect(await secondsOfFailures(address, 5)).toBe(0));
    await shows('loadbalancer listener show balancer', { provisioning_status: 'ACTIVE' });
  });

  it('runs on a replaced controller', async () => {
    await healthy();
    const host = controllers.at(-1) ?? '';
    await hastack('lab', 'wipe', '--spec', SPEC, host);
    await hastack('host', 'replace', '--old-is-off', '--yes', '--lab', host, SPEC);
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
    // HAProxy takes the APIs in turn.
    await soon('the new API has made a change', async () => {
      await client.run('loadbalancer set --wait --description replaced balancer');
      await on(host, 'grep -q "Sending update Load Balancer" /var/log/octavia/octavia-api.log');
    });
  });
});

async function shows(command: string, fields: object, ms?: number): Promise<void> {
  const what = `${command}: ${Object.values(fields).join()}`;
  await soon(what, async () => expect(await client.json(command)).toMatchObject(fields), ms);
}

/** Connects from outside for `seconds`; resolves with the time until the last failure, or 0. */
async function secondsOfFailures(address: string, seconds: number): Promise<number> {
  const script = `last=0; while [ $SECONDS -lt ${seconds} ]; do
    timeout 1 bash -c ': </dev/tcp/${address}/22' 2>/dev/null || last=$((SECONDS > 0 ? SECONDS : 1)); sleep 0.3
  done; echo $last`;
  const [program, ...words] = inLab(lab.names, ['bash', '-c', script]);
  return Number((await run(program, words)).stdout);
}

async function signal(name: 'STOP' | 'KILL', units: string): Promise<void> {
  await Promise.all(controllers.map(async (host) => on(host, `systemctl kill --signal=${name} ${units}`)));
}

async function on(host: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, host, { text: script, timeout: 60 });
  expect(code, `${script}: ${stdout}${stderr}`).toBe(0);
  return stdout.trim();
}
