// The golden image as a disk, for twins with a kernel of their own; made once, beside its uppermost layer.
// They could read the directory itself (hostfs). But that keeps each file open that was ever read, and every new process of the
// twin has to close them all: with a cloud running, /bin/true took 21 ms.
// Manual: mke2fs(8), -d
import { dirname, join } from 'node:path';
import type { Lab } from './context.ts';
import { build } from './golden.ts';

/** Parameters: the disk, where it is made, layers. Half as much room again as the files take: what stays empty costs nothing. */
const DISK_SCRIPT = `
final=$1 build=$2 root=$3
[ -e "$final" ] && exit 0
case $root in
  *:*) mkdir -p "$final.root"; mount -t overlay hastack-image -o "lowerdir=$root" "$final.root"; root=$final.root ;;
esac
rm -f "$build"
kib=$(du -s -k "$root" | cut -f 1)
files=$(du -s --inodes "$root" | cut -f 1)
mkfs.ext4 -q -m 0 -O ^has_journal -b 4096 -N $((files + 1000)) -d "$root" "$build" $((kib * 3 / 2))k
sync "$build"
mv "$build" "$final"
`;

/** `layers`: uppermost first. */
export async function rootDisk(lab: Lab, layers: readonly string[]): Promise<string> {
  const final = join(dirname(layers[0] ?? ''), 'root.ext4');
  await build(lab, { stage: 'disk', final, script: DISK_SCRIPT, proxy: undefined, parameters: [layers.join(':')] });
  return final;
}
