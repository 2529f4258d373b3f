// A host's PCI devices, with their IOMMU groups and what the host uses them for.
import program from '#programs/facts/pci.sh';
import type { PciDevice, PciFacts } from '../model/pci.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';
import type { Gatherer } from './gatherer.ts';

export const pci = {
  read: () => ({ text: `${program}echo ${END}\n`, timeout: 60 }),
  parse(output: string): PciFacts {
    const lines = wholeLines(output);
    const devices = linesOf(lines, 'device').map((line): PciDevice => {
      const [address = '', id = '', kind = '', group, functions] = line.split(' ');
      return {
        address,
        id,
        class: kind,
        group: group === '-' ? undefined : group,
        sriov: Number(functions) > 0,
        uses: linesOf(lines, `use ${address}`),
        interfaces: linesOf(lines, `nic ${address}`),
      };
    });
    return { firmwareHasIommu: linesOf(lines, 'firmware').length > 0, devices };
  },
} satisfies Gatherer<PciFacts>;
