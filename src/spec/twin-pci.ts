// Twins have no PCI cards. The aliases stay, so that flavors are valid. A machine can have QEMU's test card.
import type { Cluster } from '../model/cluster.ts';
import { EMULATED_CARD, pciCards } from '../model/pci.ts';
import type { TwinnedCluster } from './twin-profile.ts';

export function layPci(cluster: Cluster): TwinnedCluster {
  const cards = pciCards(cluster).map(({ name, ...card }) => ({
    name,
    card,
    hosts: card.hosts.filter((host) => card.id === EMULATED_CARD && cluster.lab?.machines?.includes(host)),
  }));
  const differences = cards
    .filter(({ card, hosts }) => hosts.length < card.hosts.length)
    .map(({ name, card, hosts }) => ({
      option: `services.nova.pci.${name}.hosts`,
      real: card.hosts.join(', '),
      twin: hosts.join(', ') || 'none',
      reason: 'twins have no such card, so instances that ask for it find no host',
    }));
  if (differences.length === 0) return { cluster, differences };
  const pci = Object.fromEntries(cards.map(({ name, card, hosts }) => [name, { ...card, hosts }]));
  return {
    cluster: { ...cluster, services: { ...cluster.services, nova: { ...cluster.services['nova'], pci } } },
    differences,
  };
}
