// The table of what a compute host's failure does to its instances, as plain cells for the terminal and the page.
// Rows name the instances that the spec declares under `cloud:`.
import type { InstanceKind, SimulationReport } from '../model/simulation.ts';
import { EVACUATION_WORDS } from '../model/user-words.ts';
import { foldedNames } from './simulation-rows.ts';

export const INSTANCES_HEADING = 'Instances of a failed compute host';

const KINDS: Readonly<Record<InstanceKind, string>> = {
  image: 'booted from an image',
  volume: 'booted from a volume',
  'opted-out': 'with HA_Enabled=False',
  tpm: 'with a TPM',
  pci: 'with a PCI device',
};
const NAMED = 5;

/** Failure, instances, outcome. */
export function instanceRows({ instances }: SimulationReport): readonly (readonly string[])[] {
  return instances.map(({ failed, kind, outcome, declared }) => {
    const more = declared.length > NAMED ? ` and ${declared.length - NAMED} more` : '';
    const names = declared.length === 0 ? '' : ` (${declared.slice(0, NAMED).join(', ')}${more})`;
    const condition = outcome === 'reboots' || outcome === 'rebuilt' ? ', if capacity allows' : '';
    return [foldedNames(failed).join(', '), `${KINDS[kind]}${names}`, `${EVACUATION_WORDS[outcome]}${condition}`];
  });
}
