// What ties an instance to its host: Nova 2025.1 live-migrates no guest with an emulated TPM or a PCI device.
// Manual: https://docs.openstack.org/nova/2025.1/admin/emulated-tpm.html, /admin/pci-passthrough.html
import type { Cluster } from './cluster.ts';

export const PINS = ['tpm', 'pci'] as const;
export type Pin = (typeof PINS)[number];

export const PIN_WORDS: Readonly<Record<Pin, string>> = { tpm: 'a TPM', pci: 'a PCI device' };
export const PCI_ALIAS = 'pci_passthrough:alias';
/** Instance metadata, set by components/swtpm/nova_tpm.py. */
export const TPM_MARK = 'hastack-tpm';

type Properties = Readonly<Record<string, string>>;

/** A TPM first: it also rules out an evacuation. */
export function pinOf(metadata: Properties, extraSpecs: Properties = {}): Pin | undefined {
  if (TPM_MARK in metadata || 'hw:tpm_version' in extraSpecs) return 'tpm';
  return PCI_ALIAS in extraSpecs ? 'pci' : undefined;
}

export function hasTpms({ services }: Pick<Cluster, 'services'>): boolean {
  return 'nova' in services && 'barbican' in services;
}
