// PCI cards that compute hosts pass through to instances: `services.nova.pci`.
// Manual: https://docs.openstack.org/nova/2025.1/admin/pci-passthrough.html
import type { Cluster } from './cluster.ts';

export interface PciCard {
  /** Nova's alias. */
  readonly name: string;
  /** `VENDOR:PRODUCT`, in lower case. */
  readonly id: string;
  readonly hosts: readonly string[];
  /** Ids of its other functions, which stay unused. */
  readonly with?: readonly string[];
  readonly sriov?: boolean;
}

export interface PciDevice {
  /** `0000:3b:00.0` */
  readonly address: string;
  /** `10de:20b5` */
  readonly id: string;
  /** Six hexadecimal digits. */
  readonly class: string;
  /** Undefined while the IOMMU is off. */
  readonly group: string | undefined;
  readonly sriov: boolean;
  /** `the interface eno1` */
  readonly uses: readonly string[];
  /** Also those that are down. */
  readonly interfaces: readonly string[];
}

export interface PciFacts {
  readonly firmwareHasIommu: boolean;
  readonly devices: readonly PciDevice[];
}

/** QEMU's `edu` device, which lab machines can have. */
export const EMULATED_CARD = '1234:11e8';

export function pciCards({ services }: Pick<Cluster, 'services'>): readonly PciCard[] {
  const cards = (services['nova']?.['pci'] ?? {}) as Readonly<Record<string, Omit<PciCard, 'name'>>>;
  return Object.entries(cards).map(([name, card]) => ({ ...card, name }));
}

export function pciCardsOn(cluster: Pick<Cluster, 'services'>, host: string): readonly PciCard[] {
  return pciCards(cluster).filter(({ hosts }) => hosts.includes(host));
}
