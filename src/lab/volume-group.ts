// The volume group that operators make for Cinder before they deploy. A twin makes it by itself, of a sparse file on its disk:
// at its boot, or on a bare twin when the target daemon first starts, which comes with LVM.
// Manuals: losetup(8), vgcreate(8)
import { serviceHosts } from '../model/cluster.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import { volumeGroup, volumeStore } from '../model/volume-store.ts';
import { sh } from '../remote/shell.ts';
import type { TwinFile } from './twin-files.ts';

const NAME = 'volume-group.service';
const PROGRAM = '/usr/local/sbin/volume-group';
const WANTED = `[Unit]\nWants=${NAME}\nAfter=${NAME}\n`;
const UNIT = `[Unit]
Description=The volume group of Cinder
ConditionPathExists=/usr/sbin/vgcreate

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=${PROGRAM}
`;

export function volumeGroupFiles(cluster: Cluster, { name }: Host): readonly TwinFile[] {
  if (volumeStore(cluster) !== 'lvm' || !serviceHosts(cluster, 'cinder').includes(name)) return [];
  const script = `#!/bin/sh -eu
${sh`group=${volumeGroup(cluster)}`}
truncate -s 20G /var/lib/volume-group
disk=$(losetup --find --nooverlap --show /var/lib/volume-group)
vgs -- "$group" || vgcreate -- "$group" "$disk"
vgchange --activate y -- "$group"
`;
  return [
    { path: PROGRAM, content: script, mode: 0o755 },
    { path: `/etc/systemd/system/${NAME}`, content: UNIT, mode: 0o644 },
    ...['multi-user.target', 'tgt.service', 'cinder-volume.service'].map((unit) => ({
      path: `/etc/systemd/system/${unit}.d/volume-group.conf`,
      content: WANTED,
      mode: 0o644,
    })),
  ];
}
