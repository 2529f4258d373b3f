// The desktop portal needs Nova behind it, and a VIP at which nothing else answers.
import { listed } from '../../lib/text.ts';
import { DESKTOPS, edgeVip, proxyFrom } from '../../model/desktop-edge.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';
import { freeAddress } from './used-addresses.ts';

const PATH = ['services', DESKTOPS];

export default specRule({
  id: 'spec.desktops',
  severity: 'critical',
  impact: 'Users cannot open their desktops.',
  source: 'docs/guide/desktops.md',
  reads: ['networks', 'uses', 'vips', 'hosts', 'services', 'preset'],
  check: (input) => (DESKTOPS in input.cluster.services ? [...needs(input), ...vip(input), ...proxies(input)] : []),
});

function needs({ cluster }: RuleInput): readonly Hit[] {
  const missing = ['haproxy', 'keystone', 'nova'].filter((service) => !(service in cluster.services));
  if (missing.length === 0) return [];
  return [
    {
      path: PATH,
      on: 'key',
      message: `The desktop portal needs ${listed(missing)}, which this cluster does not have.`,
      remediation: `Give hosts the role compute and leave ${listed(missing)} enabled, or remove desktops.`,
    },
  ];
}

function vip({ spec, cluster }: RuleInput): readonly Hit[] {
  const name = cluster.services[DESKTOPS]?.['vip'];
  const network = cluster.uses.public ?? 'management';
  const remediation = `Add one: vips: { desk: { network: ${network}, address: ${freeAddress(spec, network) ?? '...'}, name: desk.example.org } }, and write desktops: { vip: desk }.`;
  if (typeof name !== 'string') return [{ path: PATH, on: 'key', message: 'The portal has no VIP.', remediation }];
  const others = Object.keys(cluster.services).filter(
    (service) => service !== DESKTOPS && cluster.services[service]?.['vip'] === name,
  );
  const shared = ['public', 'internal'].includes(name) ? ['the APIs'] : others;
  if (shared.length === 0) return [];
  return [
    {
      path: [...PATH, 'vip'],
      message: `The VIP ${name} also serves ${listed(shared)}; the portal needs one of its own.`,
      impact: 'Whoever reaches the portal would reach them too.',
      remediation,
    },
  ];
}

function proxies({ cluster }: RuleInput): readonly Hit[] {
  return proxyFrom(cluster).flatMap((network, index) =>
    network.endsWith('/0')
      ? [
          {
            path: [...PATH, 'proxyFrom', index],
            message: `${network} lets every client state its own address.`,
            impact: `The portal logs forged addresses, and browsers that connect to ${edgeVip(cluster)?.address ?? 'its VIP'} are refused.`,
            remediation: 'List only the addresses of your load balancers, such as 192.0.2.8/32.',
          },
        ]
      : [],
  );
}
