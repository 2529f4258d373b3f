// What a server that no spec describes yet says of itself, for `hastack init --from-hosts`. Reads only.
// Manuals: ip-address(8), lsblk(8); https://docs.kernel.org/networking/bonding.html (sysfs)
import type { Script } from '../model/resource.ts';
import type { SeenServer } from '../spec/wizard/seen-servers.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export const SEEN_SERVER: Script = {
  text: `echo "name $(hostname)"
echo "routed $(ip -4 route show default | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p' | head -n 1)"
printf 'addresses %s\\n' "$(ip -j address show | tr -d '\\n')"
for d in /sys/class/net/*; do
  if [ -e "$d/device" ] || [ -d "$d/bonding" ]; then echo "card \${d##*/}"; fi
done
printf 'disks %s\\n' "$(lsblk --json --output NAME,TYPE,FSTYPE,RO | tr -d '\\n')"
sed -n 's/^MemTotal: *\\([0-9]*\\).*/memory \\1/p' /proc/meminfo
if [ -e /dev/ipmi0 ]; then echo 'board yes'; fi
echo ${END}
`,
  timeout: 20,
};

interface Link {
  readonly ifname: string;
  readonly flags: readonly string[];
  readonly master?: string;
  readonly addr_info?: readonly { readonly family: string; readonly local: string; readonly prefixlen: number }[];
}

interface BlockDevice {
  readonly type: string;
  readonly fstype: string | null;
  readonly ro: boolean;
  readonly children?: readonly unknown[];
}

export function parseSeenServer(output: string, address: string): SeenServer {
  const lines = wholeLines(output);
  const [name = '', routed = ''] = [linesOf(lines, 'name')[0], linesOf(lines, 'routed')[0]];
  const links = JSON.parse(linesOf(lines, 'addresses')[0] ?? '[]') as readonly Link[];
  const disks = JSON.parse(linesOf(lines, 'disks')[0] ?? '{}') as { readonly blockdevices?: readonly BlockDevice[] };
  const physical = new Set(linesOf(lines, 'card'));
  return {
    name,
    address,
    routed: routed === '' ? undefined : routed,
    cards: links
      // A card with an address counts whatever it is: a VLAN, a bridge.
      .filter(({ ifname, master, addr_info: own = [] }) => master === undefined && ifname !== 'lo' && (physical.has(ifname) || own.some(isIpv4)))
      .map(({ ifname, flags, addr_info: own = [] }) => ({
        name: ifname,
        up: flags.includes('LOWER_UP'),
        addresses: own.filter(isIpv4).map(({ local, prefixlen }) => `${local}/${prefixlen}`),
      })),
    emptyDisks: (disks.blockdevices ?? []).filter(
      ({ type, fstype, ro, children }) => type === 'disk' && fstype === null && !ro && children === undefined,
    ).length,
    memoryGiB: Math.round(Number(linesOf(lines, 'memory')[0] ?? 0) / 2 ** 20),
    board: linesOf(lines, 'board').length > 0,
  };
} // prettier-ignore

function isIpv4({ family }: { readonly family: string }): boolean {
  return family === 'inet';
}
