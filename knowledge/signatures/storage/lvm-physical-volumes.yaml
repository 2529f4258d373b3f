# Disks that LVM does not see, take or give up.

signatures:
  - id: storage.disk-filtered
    severity: warning
    layer: storage
    title: LVM does not look at a disk
    pattern: '/Device (?<disk>\/dev\/\S{1,80}) (?:not found \(or ignored by filtering\)|excluded by a filter)|Cannot use (?<other>\/dev\/\S{1,80}): device is (?:partitioned|rejected by filter|not in devices file)|^\s*No device found for \/dev\//'
    hints: [excluded by a filter, No device found for /dev/, or ignored by filtering, Cannot use /dev/]
    says: LVM passes over {disk}{other}
    symptom: pvcreate or vgcreate fails.
    meaning: Mostly the disk has an old partition table (`wipefs DISK` shows it). Else `filter` in lvm.conf or the devices file rejects it, it is a path of multipath, or it does not exist under this name.
    now:
      - '`lsblk`; `grep -E ''^\s*(global_)?filter'' /etc/lvm/lvm.conf`; `wipefs DISK` lists what is on it'
      - 'Filter: put `"a|^/dev/DISK$|"` before `"r|.*|"`. Not in devices file (RHEL 9): `lvmdevices --adddev /dev/DISK`'
    prevent: The filter accepts the disk of Cinder and that of the system.
    source: 'cinder: doc/source/install, the storage node'
    matches:
      - '2026-11-21T12:03:04.123456789Z stderr: Device /dev/sdb excluded by a filter.'
      - 2026-11-21T12:03:04.123456789Z No device found for /dev/sdb.
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Device /dev/sdc not found (or ignored by filtering).
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Physical volume "/dev/sdc" successfully created.

  - id: storage.filter-ignored
    severity: warning
    layer: storage
    title: LVM ignores its filter because it has a devices file
    pattern: /Please remove the lvm\.conf (?<filter>(?:global_)?filter), it is ignored/
    hints: ['Please remove the lvm.conf ']
    says: LVM ignores {filter}
    symptom: Disks that the filter accepts are not seen, and those that it rejects may be.
    meaning: With `use_devicesfile = 1` only the disks in /etc/lvm/devices/system.devices count.
    now:
      - '`lvmdevices`; `lvmdevices --adddev DISK`; or set `use_devicesfile = 0` to go by the filter'
    prevent: Use one of the two.
    source: 'LVM2: lib/filters/filter-regex.c'
    audit: [SU09]
    matches:
      - 2026-11-21T12:03:04.123456789Z   Please remove the lvm.conf filter, it is ignored with the devices file.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   filter = [ "a|.*|" ]

  - id: storage.disk-seen-twice
    severity: warning
    layer: storage
    title: LVM sees one disk under several names
    pattern: '/while PVs appear on duplicate devices|with duplicate PV devices|Found duplicate PV \w|WARNING: Not using device \/dev\/\S{1,100} for PV/'
    hints: [duplicate devices, duplicate PV, Not using device /dev/]
    says: LVM finds duplicates of a disk
    symptom: Volume groups are not activated, or volumes cannot be detached.
    meaning: LVM scans the single paths of a multipath disk, or volumes of guests that were made from one image. `global_filter` in lvm.conf does not keep it from them.
    now:
      - '`pvs -a`; `multipath -ll`'
      - 'In `devices` of /etc/lvm/lvm.conf accept only the disks of the host, all of them: `global_filter = [ "a|^/dev/sda|", "r|.*|" ]`; check with `pvs`, then make the initramfs anew'
    prevent: Set the filter on all storage and compute hosts.
    source: 'LVM of Debian 13: the messages in lvm; Cinder installation guide: storage node'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cannot activate LVs in VG data while PVs appear on duplicate devices.
      - '2026-11-21T12:03:04.123456789Z WARNING: Not using device /dev/sdc for PV Xy3a-bcde.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Physical volume "/dev/sdc" successfully created.

  - id: storage.disk-is-path
    severity: warning
    layer: storage
    title: The disk is one path of a multipath device or a member of a RAID
    pattern: /device is a multipath component|device is an md component/
    hints: [device is a multipath component, device is an md component]
    says: the disk is one path of a multipath device or a member of a RAID
    symptom: LVM does not take the disk.
    meaning: The device on top is the one to use. multipathd may also have taken a local disk.
    now:
      - '`lsblk DISK`; `multipath -ll`; use /dev/mapper/NAME or /dev/mdN'
      - 'A local disk: put its WWID into `blacklist` of multipath.conf, and `multipath -f NAME` while nothing uses it'
    prevent: '`find_multipaths yes`, or a blacklist for local disks.'
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   Cannot use /dev/sdb: device is a multipath component'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Physical volume "/dev/mapper/mpatha" successfully created.

  - id: storage.disk-held
    severity: warning
    layer: storage
    title: A disk is still held by something
    pattern: '/wipefs: error: (?<disk>\/dev\/\S{1,100}): probing initialization failed: Device or resource busy|Can''t open (?<other>\/dev\/\S{1,100}) exclusively\. +Mounted filesystem/'
    hints: ['probing initialization failed: Device', ' exclusively. ']
    says: '{disk}{other} is in use'
    symptom: The disk cannot be wiped, and no volume group or OSD is made on it.
    meaning: It is mounted, multipath or a software RAID has taken it, or a logical volume on it is still mapped, as that of an earlier OSD.
    now:
      - '`lsblk DISK` shows what lies on it. If nobody needs that: `dmsetup remove NAME`, `multipath -f NAME` or `mdadm --stop DEVICE`'
    prevent: Remove the logical volumes of an OSD when it is retired; keep local disks out of multipath.
    source: 'Ceph: src/ceph-volume/ceph_volume/devices/lvm/zap.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z  stderr: wipefs: error: /dev/sdc: probing initialization failed: Device or resource busy'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z /dev/sdc: 8 bytes were erased at offset 0x00000218 (LVM2_member)'

  - id: storage.disk-has-owner
    severity: warning
    layer: storage
    title: A disk is not free for LVM
    pattern: '/Physical volume ''\S{1,100}'' is already in volume group|Can''t initialize physical volume \S{1,100} of volume group|signature detected on \S{1,200} at offset \d+\. Wipe it\? \[y\/n\]: \[n\]/'
    hints: [is already in volume group, initialize physical volume, 'Wipe it? [y/n]: [n]']
    says: LVM finds earlier data on a disk
    symptom: The volume group, volume or OSD is not made.
    meaning: An earlier attempt or another use left its volume group or file system there. LVM asks before it wipes, and a program cannot answer.
    now:
      - '`pvs`; `wipefs DEVICE` lists what is there; a group that fits can be used as it is'
      - destructive: <<risk.disk>>
        do: 'When nobody needs it: `vgremove GROUP`, `wipefs -a DEVICE`; both destroy the data'
    prevent: Wipe disks before a second attempt.
    source: 'LVM of Debian 13: the messages in lvm'
    matches:
      - 2026-11-21T12:03:04.123456789Z Physical volume '/dev/sdb' is already in volume group 'old'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Wiping ext4 signature on /dev/vg1/a.

  - id: storage.member-mounted
    severity: warning
    layer: storage
    title: A disk of LVM is mounted in place of its volume
    pattern: /unknown filesystem type 'LVM2_member'/
    hints: [unknown filesystem type 'LVM2_member']
    instead: [host.mount-refused]
    says: a disk of LVM is mounted in place of its volume
    symptom: The disk is not mounted.
    meaning: The file systems are in the logical volumes on it.
    now:
      - '`pvs`; `vgchange -ay GROUP`; mount /dev/GROUP/VOLUME. Do not format it'
      - 'A disk from another system, whose group has the name of yours: `vgs -o vg_name,vg_uuid`, then `vgrename UUID NEW`. That system then needs the new name to boot'
    prevent: Mount volumes by their names.
    source: 'LVM2: udev/69-dm-lvm.rules.in (the type LVM2_member)'
    matches:
      - "2026-11-21T12:03:04.123456789Z mount: /mnt: unknown filesystem type 'LVM2_member'."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z /dev/sdb: TYPE="LVM2_member"'

  - id: storage.disk-has-extents
    severity: warning
    layer: storage
    title: A disk of LVM still holds volumes
    pattern: /Physical volume "\S{1,200}" still in use|No extents available for allocation|cannot resize to \d+ extents as (?:later ones|\d+) are allocated/
    hints: ['" still in use', No extents available for allocation, 'cannot resize to ']
    says: a disk of LVM still holds volumes
    symptom: It is not removed, emptied or shrunk.
    meaning: Its extents must move first, and the other disks of the group need room for them.
    now:
      - destructive: <<risk.disk>>
        do: '`pvs -o +pv_used`; `vgextend GROUP NEW`, `pvmove DISK`, then `vgreduce GROUP DISK`. Forcing `pvremove` loses the volumes'
      - '`pvresize` to a smaller size: extents at the end are in use. `pvs --segments`; move them forward with `pvmove --alloc anywhere DISK:FIRST-LAST`'
    prevent: Add the new disk first.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Physical volume "/dev/sdb" still in use
      - 2026-11-21T12:03:04.123456789Z   No extents available for allocation.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Removed "/dev/sdb" from volume group "vg0"

  - id: storage.disk-still-in-group
    severity: warning
    layer: storage
    title: A disk of LVM still belongs to a group
    pattern: /PV (?<disk>\S{1,200}) is used by (?:VG \S{1,130} so please use vgreduce first|a VG but its metadata is missing)/
    hints: [so please use vgreduce first, its metadata is missing]
    says: '{disk} still belongs to a volume group'
    symptom: The command is refused; nothing has changed.
    meaning: 'It must leave its group first. Metadata is missing: the other disks of the group are not seen here.'
    now:
      - destructive: <<risk.disk>>
        do: '`pvs -o +pv_used`; `pvmove DISK`, `vgreduce GROUP DISK`, then `pvremove DISK`. Forcing it loses the volumes on it'
    prevent: Remove volumes, then the group, then its disks.
    source: 'LVM2: tools/toollib.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z   PV /dev/sdb is used by VG vg0 so please use vgreduce first.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Labels on physical volume "/dev/sdb" successfully wiped.

  - id: storage.lvm-disk-missing
    severity: warning
    layer: storage
    title: LVM misses a disk of a volume group
    pattern: /Couldn't find device with uuid|Refusing activation of partial LV|Devices file [^\n]{0,200}PVID \S{1,40} last seen on \S{1,100} not found|Cannot change VG \S{1,130} while PVs are missing|Device for PV \S{1,40} not found or rejected by a filter|There are still partial LVs in VG/
    hints:
      - still partial LVs in VG
      - or rejected by a filter
      - while PVs are missing
      - find device with uuid
      - activation of partial LV
      - ' last seen on '
    says: a disk of LVM is not found
    symptom: Volumes or OSDs on it are not activated.
    meaning: 'The disk is gone, its loop device or iSCSI session was not set up after the boot, or `filter` in lvm.conf hides it. Devices file: /etc/lvm/devices/system.devices names the disk by an id that has changed, as in a cloned machine.'
    now:
      - '`lsblk`; `pvs -a`; bring the disk back, then `vgchange -ay GROUP`'
      - 'Devices file: `lvmdevices --adddev DISK`, or `vgimportdevices -a`'
      - destructive: <<risk.disk>>
        do: '`vgreduce --removemissing` only when the data on that disk is given up'
    prevent: Set up loop devices by a unit that runs before cinder-volume.
    source: 'LVM of Debian 13: the messages in lvm'
    matches:
      - 2026-11-21T12:03:04.123456789Z   There are still partial LVs in VG vg0.
      - '2026-11-21T12:03:04.123456789Z WARNING: Device for PV AbC not found or rejected by a filter.'
      - 2026-11-21T12:03:04.123456789Z Cannot change VG vg while PVs are missing.
      - "2026-11-21T12:03:04.123456789Z WARNING: Couldn't find device with uuid Xy3a-bcde."
      - 2026-11-21T12:03:04.123456789Z Devices file sys_wwid t10.ATA_DISK PVID abcdef last seen on /dev/sdb not found.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Found volume group "vg1" using metadata type lvm2

  - id: storage.device-behind-gone
    severity: warning
    layer: storage
    title: LVM reads a device that no longer answers
    pattern: '/read failed after \d+ of \d+ at \d+: Input\/output error/'
    hints: ['read failed after ']
    says: LVM reads a device that no longer answers
    symptom: Every command of LVM warns or is slow.
    meaning: A LUN or disk was taken away while its volumes were active, a snapshot ran full, or the disk fails. On a compute host LVM is scanning volumes of guests.
    now:
      - '`lsblk`; `dmesg`; `dmsetup info -c`; remove maps that are left over and not open'
      - Hide the volumes of guests with `global_filter`
    prevent: Deactivate before unmapping.
    source: 'LVM2 2.02.186: lib/device/dev-io.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   /dev/vg0/a: read failed after 0 of 4096 at 0: Input/output error'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Reading all physical volumes.  This may take a while...

  - id: storage.disk-shrunk
    severity: warning
    layer: storage
    title: A disk is smaller than LVM has it on record
    pattern: '/which is smaller than corresponding PV size|too small for target: start=/'
    hints: [which is smaller than corresponding PV size, 'too small for target: start=']
    says: a disk is smaller than LVM has it on record
    symptom: Volumes at its end cannot be activated.
    meaning: The partition, LUN or backing file was shrunk, or copied to a smaller disk.
    now:
      - '`pvs -o pv_name,dev_size,pv_size`; give it its former size back. Write nothing and run no fsck before that'
    prevent: 'Shrink from the inside out: file system, volume, `pvresize`, partition.'
    source: 'messages of lvm; Linux 6.1: messages of dm-mod.ko'
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Device /dev/sdb has size of 20971520 sectors which is smaller than corresponding PV size of 41943040 sectors. Was device resized?'
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: table: 253:2: sdb too small for target: start=2048, len=41934848, dev_size=20971520'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   1 physical volume(s) resized or updated / 0 physical volume(s) not resized

  - id: storage.block-sizes-differ
    severity: warning
    layer: storage
    title: The disks of a volume group have different block sizes
    pattern: /Devices have inconsistent logical block sizes/
    hints: [Devices have inconsistent logical block sizes]
    says: the disks of a volume group have different block sizes
    symptom: The disk is not added.
    meaning: One has sectors of 512 bytes, the other of 4096. A file system that moves between them may no longer mount.
    now:
      - '`lsblk -o NAME,LOG-SEC`; make a group of its own for the new disk'
    prevent: Disks of one kind in a group.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Devices have inconsistent logical block sizes (512 and 4096).
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Volume group "vg0" successfully extended
