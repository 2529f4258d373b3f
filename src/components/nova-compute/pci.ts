// Reserves a host's cards for vfio-pci and turns its IOMMU on. Both take effect at the next boot, which apply never causes.
// Manual: modprobe.d(5), https://docs.kernel.org/driver-api/vfio.html
import { problemsOf } from '../../facts/pci-problems.ts';
import { pci } from '../../facts/pci.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Guard, GuardContext, Refusals } from '../../model/guard.ts';
import { pciCardsOn } from '../../model/pci.ts';
import type { Resource } from '../../model/resource.ts';
import { absent, file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { NEW_PARAMETERS } from '../../resources/updates-scripts.ts';

const MODPROBE = '/etc/modprobe.d/hastack-pci.conf';
/** Last, since other files may replace the variable. */
const GRUB = '/etc/default/grub.d/zz-hastack-pci.cfg';
const INITRAMFS = '/usr/share/initramfs-tools/modules.d/hastack-pci';
/** Of GPUs and their other functions. Loaded for another device, they would take the card too. */
const DRIVERS = ['nouveau', 'amdgpu', 'radeon', 'snd_hda_intel', 'xhci_pci', 'i2c_nvidia_gpu'];
const INSTALLED = '/var/lib/hastack/pci-ids';
/** AMD's IOMMU is on by default. `pt` leaves the host's own devices untranslated. */
const PARAMETERS = 'GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX intel_iommu=on iommu=pt"\n';

export function pciResources({ cluster, host }: HostContext): readonly Resource[] {
  const ids = [
    ...new Set(pciCardsOn(cluster, host.name).flatMap((card) => [card.id, ...(card.with ?? [])])),
  ].toSorted();
  const contents = { [MODPROBE]: modprobeOptions(ids), [INITRAMFS]: 'vfio-pci\n', [GRUB]: PARAMETERS };
  return [
    ...Object.entries(contents).map(([path, content]) =>
      ids.length === 0 ? absent(path) : file({ path, content: managedHeader('#') + content }),
    ),
    runOnce({
      name: 'pci-boot-files',
      unless: `[ "$(cat ${INSTALLED} 2>/dev/null)" = '${ids.join(',')}' ] || { echo 'takes effect with hastack maintenance --reboot' >&3; exit 1; }`,
      script: `update-initramfs -u -k all; update-grub; touch ${NEW_PARAMETERS}; echo '${ids.join(',')}' >${INSTALLED}`,
      timeout: 900,
    }),
  ];
}

/** An alias here outranks those of the modules, so udev does not load a card's own driver. */
function modprobeOptions(ids: readonly string[]): string {
  const aliases = ids.map((id) => `alias pci:v0000${id.toUpperCase().replace(':', 'd0000')}sv* vfio-pci\n`);
  const order = DRIVERS.map((driver) => `softdep ${driver} pre: vfio-pci\n`);
  return [`options vfio-pci ids=${ids.join(',')}\n`, ...aliases, ...order].join('');
}

export const pciGuard: Guard = { order: 42, refusals: unusableCards };

async function unusableCards({ cluster, sessions, signal }: GuardContext): Promise<Refusals> {
  const asked = cluster.hosts.map(async (host) => {
    const session = sessions.get(host.name);
    if (session === undefined || pciCardsOn(cluster, host.name).length === 0) return [];
    const { code, stdout, stderr } = await session.run(pci.read(), signal);
    if (code !== 0)
      return [{ group: 'pci', reason: `the PCI devices of ${host.name} cannot be read`, hint: stderr.trim() }];
    return pciCardsOn(cluster, host.name)
      .flatMap((card) => problemsOf(card, host, pci.parse(stdout)))
      .filter(({ severity }) => severity === undefined)
      .map(({ message, remediation }) => ({ group: 'pci', reason: message.slice(0, -1), hint: remediation }));
  });
  return (await Promise.all(asked)).flat();
}
