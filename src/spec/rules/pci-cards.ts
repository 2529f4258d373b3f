// The cards of `services.nova.pci` are in compute hosts, and each id has one name.
import { pciCards } from '../../model/pci.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.pci-cards',
  severity: 'critical',
  impact: 'Instances would get no card, or another one than their flavor names.',
  source: 'https://docs.openstack.org/nova/2025.1/admin/pci-passthrough.html',
  reads: ['hosts', 'services'],
  check: ({ cluster }) => {
    const cards = pciCards(cluster);
    const computes = cluster.hosts.filter(({ roles }) => roles.includes('compute')).map(({ name }) => name);
    return cards.flatMap(({ name, id, hosts }): readonly Hit[] => {
      const path = ['services', 'nova', 'pci', name];
      const first = cards.find((each) => each.id === id)?.name;
      const twice = {
        path: [...path, 'id'],
        message: `The cards ${first} and ${name} have the same id, so Nova cannot tell them apart.`,
        remediation: 'List all hosts under one name.',
      };
      const strangers = hosts.flatMap((host, index) =>
        computes.includes(host)
          ? []
          : {
              path: [...path, 'hosts', index],
              message: `The card ${name} is in ${host}, which is no compute host of the cluster.`,
              remediation: 'Name a host with the role compute.',
            },
      );
      return [...(first === name ? [] : [twice]), ...strangers];
    });
  },
});
