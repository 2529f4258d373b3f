// The [pci] section. The API and the compute hosts must have the same aliases.
// Manual: https://docs.openstack.org/nova/2025.1/admin/pci-passthrough.html
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { Cluster } from '../../model/cluster.ts';
import { pciCards, pciCardsOn } from '../../model/pci.ts';
import type { PciCard } from '../../model/pci.ts';

/** `computeHost`: it offers its own cards. */
export function pciSection(cluster: Cluster, computeHost?: string): ConfigTree {
  const alias = pciCards(cluster).map((card) =>
    JSON.stringify({ name: card.name, ...idsOf(card), device_type: card.sriov === true ? 'type-PF' : 'type-PCI' }),
  );
  const offered = computeHost === undefined ? [] : pciCardsOn(cluster, computeHost).map(idsOf);
  if (alias.length === 0) return {};
  return { pci: { alias, ...(offered.length > 0 && { device_spec: JSON.stringify(offered) }) } };
}

function idsOf({ id }: PciCard): Readonly<Record<string, string>> {
  return { vendor_id: id.slice(0, 4), product_id: id.slice(5) };
}
