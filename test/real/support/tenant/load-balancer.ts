// The resident tenant's load balancer, in front of the SSH port of its first instance.
import type { StockClient } from '../stock-client.ts';
import type { TenantObject } from './objects.ts';
import { inGuest } from './records.ts';

export const LOAD_BALANCER: TenantObject = {
  name: 'balancer',
  kind: 'loadbalancer',
  services: ['octavia'],
  after: ['from-image'],
  create: async ({ client, state }) =>
    balanceSsh(client, { name: 'balancer', ports: ['from-image'], external: state.externalNetwork }),
  fields: ['name', 'provisioning_status', 'vip_address', 'listeners', 'pools'],
  contents: async ({ client, lab }, id) =>
    inGuest(lab, { address: await floatingIpOf(client, id), user: 'root' }, 'hostname'),
};

interface Balanced {
  /** Of the load balancer, its listener and its pool. */
  readonly name: string;
  /** Of the members, on the subnet `home`. */
  readonly ports: readonly string[];
  readonly external: string;
}

export async function balanceSsh(client: StockClient, { name, ports, external }: Balanced): Promise<{ id: string }> {
  const create = async (what: string, options: string) =>
    client.json<{ id: string; provider: string; vip_port_id: string }>(`${what} create --wait ${options}`);
  const balancer = await create('loadbalancer', `--name ${name} --vip-subnet-id home`);
  const algorithm = balancer.provider === 'ovn' ? 'SOURCE_IP_PORT' : 'ROUND_ROBIN';
  await create('loadbalancer listener', `--name ${name} --protocol TCP --protocol-port 22 ${name}`);
  await create('loadbalancer pool', `--name ${name} --listener ${name} --protocol TCP --lb-algorithm ${algorithm}`);
  for (const port of ports) {
    const { fixed_ips: addresses } = await client.json<{ fixed_ips: { ip_address: string }[] }>(`port show ${port}`);
    const where = `--subnet-id home --address ${addresses[0]?.ip_address} --protocol-port 22`;
    await create('loadbalancer member', `--name ${port} ${where} ${name}`);
  }
  await create(
    'loadbalancer healthmonitor',
    `--type TCP --delay 2 --timeout 2 --max-retries 1 --max-retries-down 2 ${name}`,
  );
  await client.run(`floating ip create --port ${balancer.vip_port_id} ${external}`);
  return { id: balancer.id };
}

export async function floatingIpOf(client: StockClient, balancer: string): Promise<string> {
  const { vip_port_id: port } = await client.json<{ vip_port_id: string }>(`loadbalancer show ${balancer}`);
  const [found] = await client.json<{ 'Floating IP Address': string }[]>(`floating ip list --port ${port}`);
  if (found === undefined) throw new Error(`load balancer ${balancer} has no floating IP`);
  return found['Floating IP Address'];
}
