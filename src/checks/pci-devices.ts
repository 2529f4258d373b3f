// The cards of `services.nova.pci` can be passed through, and which other cards could be. `apply` refuses on the same findings.
import { problemsOf } from '../facts/pci-problems.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import { pciCardsOn } from '../model/pci.ts';
import type { PciFacts } from '../model/pci.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { HostHit } from './check.ts';

/** Classes: display controllers, co-processors and accelerators. */
const CANDIDATE = /^(?:03|0b40|12)/;

export default hostCheck({
  id: 'host.pci-devices',
  severity: 'critical',
  impact: 'Instances with this card do not start, or the host loses a device that it needs.',
  source: 'https://docs.kernel.org/driver-api/vfio.html',
  check: (input) =>
    onEachHost(input, 'pci', (host, facts) => [
      ...cardProblems(input.cluster, host, facts),
      // A container sees the cards of its machine.
      ...(input.cluster.twinProfile.length === 0 ? candidates(input.cluster, host, facts) : []),
    ]),
});

function cardProblems(cluster: Cluster, host: Host, facts: PciFacts): readonly HostHit[] {
  return pciCardsOn(cluster, host.name).flatMap((card) =>
    problemsOf(card, host, facts).map((problem) => ({
      ...problem,
      path: ['services', 'nova', 'pci', card.name],
      host: host.name,
    })),
  );
}

function candidates(cluster: Cluster, host: Host, { devices }: PciFacts): readonly HostHit[] {
  const declared = pciCardsOn(cluster, host.name).map(({ id }) => id);
  const free = devices.filter(
    (each) => CANDIDATE.test(each.class) && each.uses.length === 0 && !declared.includes(each.id),
  );
  if (!host.roles.includes('compute') || free.length === 0) return [];
  const shown = free.map(({ id, address, group }) => `${id} at ${address} (IOMMU group ${group ?? 'unknown'})`);
  return [
    {
      path: ['hosts', host.name],
      host: host.name,
      severity: 'info',
      impact: 'Instances cannot use them.',
      message: `${host.name} has cards that could be passed through: ${shown.join(', ')}.`,
      remediation: `Add services: { nova: { pci: { NAME: { id: "${free[0]?.id}", hosts: [${host.name}] } } } }.`,
    },
  ];
}
