# Making, activating, resizing and removing volumes of LVM, and busy ones of Ceph.

signatures:
  - id: storage.lvm-words-wrong
    severity: warning
    layer: storage
    title: A command of LVM lacks a word or has a wrong one
    pattern: '/No command with matching syntax recognised|Path required for Logical Volume "|: Invalid path for Logical Volume|Volume group name "[^"]{1,130}" has invalid characters|^\s{0,4}No device found for [\w-]{1,130}\.$/'
    hints:
      - with matching syntax recognised
      - Path required for Logical
      - Invalid path for Logical
      - '" has invalid characters'
      - 'No device found for '
    says: LVM does not understand its command
    symptom: The command is refused; nothing has changed.
    meaning: 'The group or the size is missing, or the order is wrong: first the group, then its disks. A volume is GROUP/VOLUME. A dash that was copied from a web page is read as a name.'
    now:
      - destructive: <<risk.disk>>
        do: '`vgcreate GROUP /dev/DISK`; `lvcreate -L 10G -n NAME GROUP`; `lvextend -L +10G GROUP/NAME`'
    prevent: '`COMMAND --help` lists the forms.'
    source: 'LVM2: tools/lvmcmdline.c, tools/toollib.c; seen with LVM 2.03.31'
    matches:
      - 2026-11-21T12:03:04.123456789Z   No command with matching syntax recognised.  Run 'lvcreate --help' for more information.
      - 2026-11-21T12:03:04.123456789Z   Volume group name "–all" has invalid characters.
      - 2026-11-21T12:03:04.123456789Z   No device found for cinder-volumes.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   No device found for /dev/sdz.

  - id: storage.volume-name-taken
    severity: warning
    layer: storage
    title: A logical volume of this name exists
    pattern: /Logical [Vv]olume "(?<name>[^"]{1,130})" already exists in volume group/
    hints: [already exists in volume group]
    says: the logical volume {name} exists already
    symptom: The command is refused; nothing has changed.
    meaning: An earlier attempt made it, or it is in use for something else.
    now:
      - destructive: <<risk.disk>>
        do: '`lvs -a GROUP`; use it or choose another name. `lvremove` destroys its data'
    prevent: Let scripts look first.
    source: 'LVM2: lib/metadata/lv_manip.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z   Logical Volume "data" already exists in volume group "vg0"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Logical volume "data" created.

  - id: storage.size-option-wrong
    severity: warning
    layer: storage
    title: LVM is given a share where it takes a size, or the reverse
    pattern: '/Invalid argument for --(?<option>size|extents): (?<value>\S{1,40})/'
    hints: [Invalid argument for --size, Invalid argument for --extents]
    says: --{option} of LVM does not take {value}
    symptom: The command is refused; nothing has changed.
    meaning: Capital -L takes a size, as 10G; small -l takes extents or a share, as 100%FREE.
    now:
      - '`lvextend -l +100%FREE GROUP/VOLUME`, or `lvextend -L +10G GROUP/VOLUME`; `-r` grows the file system too'
    prevent: Write --size and --extents in scripts.
    source: 'LVM2: tools/lvmcmdline.c; seen with LVM 2.03.31'
    matches:
      - '2026-11-21T12:03:04.123456789Z   Invalid argument for --size: +100%FREE'
      - '2026-11-21T12:03:04.123456789Z   Invalid argument for --extents: 10G'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   Invalid argument for --activate: x'

  - id: storage.size-without-plus
    severity: info
    layer: storage
    title: The new size of a volume is not larger than the old
    pattern: /New size given \(\d+ extents\) not larger than existing|New size \(\d+ extents\) matches existing size/
    hints: [' extents) not larger than existing', ' extents) matches existing size']
    says: the new size of a volume is not larger than the old
    symptom: The volume does not grow.
    meaning: Without a plus the number is the whole size. Or the group has no free room, since the disk grew and LVM was not told.
    now:
      - 'If the disk grew: grow its partition first (`growpart DISK NUMBER`), then `pvresize DEVICE`; `vgs` shows the free room'
      - '`lvextend -r -L +10G GROUP/VOLUME`; `-l +100%FREE` takes all free room. XFS cannot be shrunk afterwards'
      - 'The volume has the size already, and `df` does not show it: `resize2fs DEVICE` or `xfs_growfs MOUNTPOINT`'
    prevent: Write the plus.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   New size given (256 extents) not larger than existing size (2560 extents)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Logical volume vg0/data successfully resized.

  - id: storage.shrink-refused
    severity: warning
    layer: storage
    title: LVM does not shrink a volume
    pattern: /File system reduce is required (?:\(see|and not supported)|(?:Thin pool volumes \S{1,260}|Snapshot origin volumes) cannot be reduced in size/
    hints: [File system reduce is required, cannot be reduced in size]
    says: LVM refuses to shrink a volume
    symptom: The command is refused; nothing has changed.
    meaning: The file system is larger than the new size, and would be destroyed. ext4 can shrink while it is unmounted; XFS, thin pools and volumes with snapshots cannot.
    now:
      - destructive: <<risk.repair>>
        do: 'ext4, after a backup: `lvreduce --resizefs -L SIZE GROUP/VOLUME`'
      - Else copy the data to a new, smaller volume
    prevent: Leave room in the group, and grow volumes when needed.
    source: 'LVM2: lib/metadata/lv_manip.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z   File system reduce is required and not supported (xfs).
      - 2026-11-21T12:03:04.123456789Z   Thin pool volumes vg0/pool_tdata cannot be reduced in size yet.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   File system reduce is not needed, skipping.

  - id: storage.origin-has-snapshots
    severity: info
    layer: storage
    title: A volume with snapshots cannot be resized while it is active
    pattern: /Snapshot origin volumes can be resized only while inactive/
    hints: [Snapshot origin volumes can be resized only while inactive]
    says: a volume with snapshots cannot be resized while it is active
    symptom: It keeps its size.
    meaning: It has snapshots that are not thin.
    now:
      - Remove the snapshots if nobody needs them; or stop its user, `lvchange -an`, resize, `lvchange -ay`
    prevent: Thin volumes.
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   Snapshot origin volumes can be resized only while inactive: try lvchange -an.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Logical volume vg0/data successfully resized.

  - id: storage.snapshot-overflowed
    severity: warning
    layer: storage
    title: A snapshot of LVM ran full and is lost
    pattern: '/Invalidating snapshot: Unable to allocate exception/'
    hints: ['Invalidating snapshot: Unable to allocate exception']
    says: a snapshot of LVM ran full and is lost
    symptom: The snapshot gives I/O errors; its origin is whole.
    meaning: More was changed than the snapshot has room for. It cannot be mended.
    now:
      - '`lvs`; remove that snapshot and make a larger one. A backup that was read from it is not to be trusted'
    prevent: '`snapshot_autoextend_threshold`, or thin snapshots.'
    source: 'Linux 6.1: messages of dm-snapshot.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: snapshots: Invalidating snapshot: Unable to allocate exception.'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: snapshots: Snapshot is marked for merging.'

  - id: storage.volume-not-allowed
    severity: warning
    layer: storage
    title: lvm.conf does not allow this volume to be activated
    pattern: /since it does not pass activation filter|Volume "?\S{1,200} is not active locally \(volume_list/
    hints: [since it does not pass activation filter, ' is not active locally (volume_list']
    says: lvm.conf does not allow this volume to be activated
    symptom: The volume is not made or stays inactive.
    meaning: '`volume_list` names neither its group nor one of its tags. In a cluster that is meant: only Pacemaker activates the group.'
    now:
      - '`lvmconfig activation/volume_list`; add a local group to the list. Never a shared one: active on two hosts, its data is destroyed'
    prevent: All local groups in the list.
    source: messages of lvm
    audit: [ST63]
    matches:
      - 2026-11-21T12:03:04.123456789Z   Not activating vg0/data since it does not pass activation filter.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   1 logical volume(s) in volume group "vg0" now active

  - id: storage.map-not-made
    severity: warning
    layer: storage
    title: The kernel does not map a logical volume
    pattern: '/device-mapper: create ioctl on [^\n]{0,200}failed: Device or resource busy/'
    hints: ['create ioctl on ']
    says: the kernel does not map a logical volume
    symptom: The volume stays inactive.
    meaning: A map of this name is left from a disk that was pulled, or from a group with the same name.
    now:
      - '`dmsetup info -c`; only with an open count of 0: `dmsetup remove NAME`; then `vgchange -ay`'
      - 'No such map: multipath or RAID may hold the disk below it. `lsblk`; let `global_filter` accept the device on top, not its paths'
    prevent: '`vgchange -an` before a disk is taken away.'
    source: 'LVM2: libdm/ioctl/libdm-iface.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   device-mapper: create ioctl on vg0-data LVM-Ab3 failed: Device or resource busy'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   1 logical volume(s) in volume group "vg0" now active

  - id: storage.volume-mounted
    severity: warning
    layer: storage
    title: The logical volume is in use
    pattern: /contains a filesystem in use|Can't deactivate volume group \S{1,200} with \d+ open|Logical volume \S{1,200} (?:is used by another device|in use\.)/
    hints:
      - is used by another device
      - ' in use.'
      - contains a filesystem in use
      - "Can't deactivate volume group "
    says: the logical volume is in use
    symptom: It is not removed or deactivated.
    meaning: It is mounted, perhaps in a container, is swap, is exported by iSCSI, or has partitions or a group of a guest on top.
    now:
      - '`lsblk DEVICE`; `fuser -vm DEVICE`; `grep NAME /proc/*/mountinfo`; end that use first'
      - 'Swap: `swapoff DEVICE`. Partitions of a guest: `kpartx -d DEVICE`. Exported by NFS or iSCSI, which fuser does not show: end the export'
    prevent: A filter that hides the volumes of guests.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z Logical volume vg0/lv1 is used by another device.
      - 2026-11-21T12:03:04.123456789Z Logical volume vg0/lv1 in use.
      - 2026-11-21T12:03:04.123456789Z   Logical volume vg0/data contains a filesystem in use.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Logical volume "data" successfully removed.

  - id: storage.image-busy
    severity: warning
    layer: service
    title: A volume or an image of Ceph is busy and not deleted
    pattern: '/(?:ImageBusy|VolumeIsBusy|ImageHasSnapshots)\b|rbd: error: image still has watchers|image has watchers - not removing|librbd: error removing header: \(16\)/'
    hints:
      - image has watchers
      - 'removing header: (16)'
      - ImageBusy
      - VolumeIsBusy
      - ImageHasSnapshots
      - still has watchers
    says: a volume or image is still in use
    symptom: Deleting leaves the volume in error_deleting.
    meaning: A client still has it open (an instance that was evacuated, a backup, a host that has it mapped), or clones depend on its snapshots.
    now:
      - '`rbd status POOL/volume-ID`: the address of the watcher. Find the instance or backup there, and stop it only if nobody needs it'
      - '`rbd snap ls POOL/volume-ID`, `rbd children POOL/volume-ID@SNAP`: `rbd flatten` each clone. They are volumes or images in use: do not delete them with rbd'
    prevent: '`rbd_flatten_volume_from_snapshot = true`, when clones outlive their origin.'
    source: 'cinder: cinder/volume/drivers/rbd.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd::image::PreRemoveRequest: 0x5572 check_image_watchers: image has watchers - not removing'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.drivers.rbd [None req-0f0f1e1e admin] rbd.ImageBusy: [errno 16] RBD image is busy (error removing image)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [None req-0f0f1e1e admin] Deleted volume successfully.
