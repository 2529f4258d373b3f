// Load balancers of `cloud:` on Octavia with the OVN provider. The objects have their own owner and their own external
// network, so everything else in the cloud stays. Needs deployed twins with Nova, and no DNS name on the public VIP:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/cloud-balancers.test.ts
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ovnDatabaseHosts } from '../../src/components/shared/networks.ts';
import { consoleRun } from '../../src/lab/console.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { createLoadBalancer, createPart, listLoadBalancers } from '../../src/openstack/load-balancers.ts';
import type { LoadBalancer } from '../../src/openstack/load-balancers.ts';
import { readListener } from '../../src/operations/cloud/raw-balancers.ts';
import { list } from './support/cloud-contents.ts';
import { MINUTES } from './support/lab-tools.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { TWINS, type TwinCloud, twinCloud, withCloudFile } from './support/twin-cloud.ts';

const BASE = `flavors: { lb-tiny: { vcpus: 1, ram: 128M, disk: 1 } }
images: { lb-blank: { file: blank.raw, format: raw } }
networks: { lb-public: { external: true, cidr: 198.51.100.0/24 } }
projects:
  lb-shop:
    quota: { loadBalancers: 2 }
    networks: { lan: { cidr: 192.168.13.0/24 } }
    routers: { gate: { external: lb-public, networks: [lan] } }
    instances: { vm: { image: lb-blank, flavor: lb-tiny, networks: [lan] } }
`;
const withListeners = (...listeners: readonly string[]): string =>
  `${BASE}    loadBalancers: { lb-web: { network: lan, floatingIp: lb-public, listeners: [${listeners.join()}] } }`;
const DNS = '{ port: 53, protocol: udp, members: [vm] }';

let twins: TwinCloud;

withResidentTenant();

describe.skipIf(TWINS === undefined)('declared load balancers', { timeout: 15 * MINUTES }, () => {
  beforeAll(async () => {
    twins = await twinCloud();
    await writeFile(join(twins.directory, 'blank.raw'), Buffer.alloc(2 ** 20));
  });
  afterAll(async () => twins.close());

  it('are created with listeners, a floating IP and a quota', async () => {
    const output = await apply(withListeners('{ port: 80, members: [vm, 192.168.13.251] }', DNS));
    expect(output).toContain('has the floating IP 198.51.100.');
    const web = await named('lb-web');
    expect(web).toMatchObject({ provisioning_status: 'ACTIVE', provider: 'ovn', listeners: [{}, {}] });
    expect(await floatingIps(web)).toMatchObject([{ port_id: web.vip_port_id }]);
    expect((await http()).members).toHaveLength(2);
    const quota = await twins.admin.request('load-balancer', { path: `/lbaas/quotas/${web.project_id}` });
    expect(quota).toMatchObject({ quota: { load_balancer: 2 } });
  });

  it("change members, monitor and listeners, and keep a user's member", async () => {
    const web = await named('lb-web');
    const fields = { address: '192.168.13.253', protocol_port: 80, subnet_id: web.vip_subnet_id };
    await createPart(octavia(), { balancer: web.id, collection: `pools/${(await http()).pool?.id}/members`, fields });
    await apply(withListeners('{ port: 80, members: [vm, 192.168.13.252], monitor: { interval: 7s } }'));
    const { members, monitor } = await http();
    const byAddress = members.filter(({ name }) => name !== 'vm').map(({ address }) => address);
    expect(byAddress.toSorted()).toEqual(['192.168.13.252', '192.168.13.253']);
    expect(monitor).toMatchObject({ delay: 7, provisioning_status: 'ACTIVE' });
    expect(await named('lb-web')).toMatchObject({ id: web.id, listeners: [{}], pools: [{}] });
  });

  it('keep an address mapped in OVN when only its port changes', async () => {
    await apply(withListeners('{ port: 80, members: [vm], memberPort: 8080 }'));
    const { address } = (await http()).members.find(({ name }) => name === 'vm') ?? expect.unreachable('no vm');
    const text = `ovn-nbctl --no-leader-only --bare --columns=ip_port_mappings find load_balancer name=${(await named('lb-web')).id}`;
    const [host = ''] = ovnDatabaseHosts(twins.lab.cluster);
    expect((await consoleRun(twins.lab, host, { text, timeout: 30 })).stdout).toContain(`${address}=`);
  });

  it("are removed with their floating IP, beside a user's load balancer", async () => {
    const web = await named('lb-web');
    const { project_id, vip_subnet_id } = web;
    await createLoadBalancer(octavia(), { name: 'lb-theirs', provider: 'ovn', project_id, vip_subnet_id });
    await apply(BASE);
    expect(await listLoadBalancers(octavia(), project_id)).toMatchObject([{ name: 'lb-theirs' }]);
    expect(await floatingIps(web)).toEqual([]);
  });

  it('go with their project', async () => {
    await apply(withListeners(DNS));
    const { project_id: project } = await named('lb-web');
    expect(await withCloudFile(twins, 'plan', 'name: lb')).toContain('2 load balancers');
    await apply('');
    expect(await listLoadBalancers(octavia(), project)).toEqual([]);
  });
});

/** Also checks that a second plan is empty. */
async function apply(text: string): Promise<string> {
  const output = await withCloudFile(twins, 'apply', `name: lb\n${text}`);
  expect(await withCloudFile(twins, 'plan', `name: lb\n${text}`)).toContain('nothing to change');
  return output;
}

function octavia() {
  return { session: twins.admin, clock: systemClock };
}

async function named(name: string): Promise<LoadBalancer> {
  return (await listLoadBalancers(octavia())).find((each) => each.name === name) ?? expect.unreachable(`no ${name}`);
}

async function http() {
  const all = await Promise.all((await named('lb-web')).listeners.map(async ({ id }) => readListener(octavia(), id)));
  return all.find((parts) => parts?.listener.protocol_port === 80) ?? expect.unreachable('no listener on port 80');
}

async function floatingIps({ project_id: project }: LoadBalancer) {
  return list(twins.admin, ['network', `/floatingips?project_id=${project}`, 'floatingips']);
}
