// Why a card of the spec cannot be passed through on a host, for `check --hosts` and for the guard of `apply`. Pure.
// Manual: https://docs.kernel.org/driver-api/vfio.html
import { listed } from '../lib/text.ts';
import type { Host } from '../model/cluster.ts';
import type { PciCard, PciDevice, PciFacts } from '../model/pci.ts';

export interface Problem {
  readonly message: string;
  readonly remediation: string;
  /** Absent: critical. */
  readonly severity?: 'warning';
}

const BRIDGE = /^0604/;

export function problemsOf(card: PciCard, host: Host, { devices, firmwareHasIommu }: PciFacts): readonly Problem[] {
  const found = devices.filter(({ id }) => id === card.id);
  const used = devices
    .filter(({ id }) => id === card.id || card.with?.includes(id))
    .flatMap((each) => inUse(host, each));
  if (used.length > 0) return used;
  // A card that has failed must not block every apply.
  if (found.length === 0) {
    const remediation = `Compare with \`lspci -nn\` there, or remove ${host.name} from its hosts.`;
    return [{ severity: 'warning', message: `${host.name} has no PCI device ${card.id}.`, remediation }];
  }
  if (found.some(({ sriov }) => sriov !== (card.sriov ?? false))) {
    const message = `${card.id} in ${host.name} has ${card.sriov ? 'no ' : ''}SR-IOV, so Nova would not match it to ${card.name}.`;
    return [{ message, remediation: card.sriov ? 'Remove sriov.' : 'Add sriov: true.' }];
  }
  if (found.every(({ group }) => group !== undefined))
    return found.flatMap((each) => sharedGroup(card, host, [each, devices]));
  if (!firmwareHasIommu)
    return [{ message: `${host.name} has no IOMMU.`, remediation: 'Enable VT-d or AMD-Vi in its firmware setup.' }];
  const remediation = `After \`hastack apply\`, run \`hastack maintenance --reboot ${host.name}\` and check again.`;
  return [
    { severity: 'warning', message: `The IOMMU of ${host.name} is off, so its groups are unknown.`, remediation },
  ];
}

function inUse(host: Host, { address, id, uses, interfaces }: PciDevice): readonly Problem[] {
  const planned = JSON.stringify([host.interfaces, host.links]);
  const all = [
    ...uses,
    ...interfaces.filter((name) => planned.includes(`"${name}"`)).map((name) => `the interface ${name}`),
  ];
  if (all.length === 0) return [];
  return [
    {
      message: `${host.name} uses ${id} at ${address} for ${listed([...new Set(all)])}.`,
      remediation: `All cards with an id are passed through. Free this one, or remove ${host.name} from its hosts.`,
    },
  ];
}

/** Devices of one group can reach each other's memory, so VFIO hands over only whole groups. */
function sharedGroup(card: PciCard, host: Host, [own, all]: [PciDevice, readonly PciDevice[]]): readonly Problem[] {
  const isOwnFunction = ({ address, id }: PciDevice): boolean =>
    address.slice(0, -1) === own.address.slice(0, -1) && id !== own.id;
  return all
    .filter((each) => each !== own && each.group === own.group && !BRIDGE.test(each.class))
    .filter((each) => !(isOwnFunction(each) && card.with?.includes(each.id)))
    .map((each) => ({
      message: `${card.id} at ${own.address} of ${host.name} shares IOMMU group ${own.group} with ${each.id} at ${each.address}.`,
      remediation: isOwnFunction(each)
        ? `That is a function of the same card. Add with: ["${each.id}"].`
        : 'Move the card to another slot, or enable ACS in the firmware setup.',
    }));
}
