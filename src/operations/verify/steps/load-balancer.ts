// Our user balances SSH over both instances with the cloud's default provider, and reaches each of them from outside
// through the load balancer's floating IP.
import { createLoadBalancer, createPart } from '../../../openstack/load-balancers.ts';
import type { LoadBalancer, Octavia } from '../../../openstack/load-balancers.ts';
import { awaitState, need } from '../bench.ts';
import type { Bench } from '../bench.ts';
import type { VerifyStep } from '../step.ts';
import { BOOT_ID, floatingAddressFor, said, userOf } from './reach.ts';

const PORT = 22;

export const loadBalancerStep: VerifyStep = {
  name: 'load-balancer',
  services: ['octavia'],
  after: ['from-outside'],
  // Without OVN, amphorae have to boot first.
  deadlineSeconds: 1200,
  act: async (bench, signal) => {
    const octavia = { session: need(bench, 'user'), clock: bench.tools.clock, signal };
    const balancer = await createLoadBalancer(octavia, {
      name: bench.name('balancer'),
      vip_subnet_id: need(bench, 'subnetId'),
    });
    await addParts(bench, octavia, balancer);
    const address = await floatingAddressFor(bench, balancer.vip_port_id, signal);
    await untilAllAnswer(bench, address, signal);
    bench.made.balancedAddress = address;
    return `provider ${balancer.provider}; ssh to ${address} reaches both instances`;
  },
};

async function addParts(bench: Bench, octavia: Octavia, { id, provider }: LoadBalancer): Promise<void> {
  const add = async (collection: string, fields: object): Promise<string> =>
    createPart(octavia, { balancer: id, collection, fields });
  const listener = await add('listeners', { loadbalancer_id: id, protocol: 'TCP', protocol_port: PORT });
  const algorithm = provider === 'ovn' ? 'SOURCE_IP_PORT' : 'ROUND_ROBIN';
  const pool = await add('pools', { listener_id: listener, protocol: 'TCP', lb_algorithm: algorithm });
  for (const { fixedAddress: address } of need(bench, 'instances'))
    // oxlint-disable-next-line no-await-in-loop
    await add(`pools/${pool}/members`, { address, protocol_port: PORT, subnet_id: need(bench, 'subnetId') });
  await add('healthmonitors', { pool_id: pool, type: 'TCP', delay: 5, timeout: 5, max_retries: 1 });
}

async function untilAllAnswer(bench: Bench, address: string, signal: AbortSignal): Promise<void> {
  const { length } = need(bench, 'instances');
  const seen = new Set<string>();
  await awaitState(bench, {
    what: `both instances to answer through the load balancer at ${address}`,
    seconds: 240,
    signal,
    look: async () =>
      bench.tools.guests.run({ address, user: userOf(bench) }, { text: BOOT_ID, timeoutSeconds: 20, signal }),
    until: (result) => {
      if (result.code !== 0) return said(result);
      return seen.add(result.stdout.trim()).size === length || `only ${seen.size} has answered`;
    },
  });
}
