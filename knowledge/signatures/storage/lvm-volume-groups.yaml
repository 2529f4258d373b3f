# Volume groups of LVM and their metadata.

signatures:
  - id: storage.group-unknown
    severity: warning
    layer: storage
    title: LVM finds no volume group of this name
    pattern: '/(?<!INFO: [^\n]{0,200}|contains error![^\n]{0,200})Volume group "(?!cinder|nova-volumes|stack-volumes)(?<group>[^"]{1,120})" not found/'
    hints: [Volume group "]
    says: 'LVM finds no volume group of this name: {group}'
    symptom: The command fails, or a service or the boot misses its volumes.
    meaning: 'The name is misspelt (dashes are doubled under /dev/mapper only), or the group was never made; `lvextend` takes GROUP/VOLUME, and reads a bare volume or a disk as a group. Or its disk is not there: a loop device or an iSCSI session is gone after a reboot, DRBD is secondary here, or a filter or the devices file of LVM hides it.'
    now:
      - '`vgs; pvs; lsblk`; `losetup -a`; `lvmconfig devices/filter devices/global_filter`'
      - destructive: <<risk.disk>>
        do: 'Bring the disk back, then `vgchange -ay GROUP`; for Cinder restart cinder-volume. `pvcreate` and `vgcreate` overwrite a disk: only for a new group'
      - 'In the initramfs or from GRUB, after a rename: correct `root=`, `rd.lvm.lv=` and /etc/fstab, and build the initramfs anew'
      - 'A cloned or moved disk on RHEL 9: `vgimportdevices -a` enters it into the devices file'
    prevent: A disk of its own, and a filter that lets it through.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Volume group "data" not found
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z LVM(vg)[812]: INFO: Reading all physical volumes. Volume group "vg0" not found'

  - id: storage.group-name-twice
    severity: warning
    layer: storage
    title: Two volume groups have one name
    pattern: /Multiple VGs found with the same name|VG name \S{1,200} is used by VGs|A volume group called \S{1,200} already exists/
    hints: [Multiple VGs found with the same name, ' is used by VGs', 'A volume group called ']
    says: two volume groups have one name
    symptom: Commands skip the group, or it is not made.
    meaning: A disk from another host or a clone is attached, or the host sees the groups inside the volumes of its guests. After a failed setup the old group may simply still be there.
    now:
      - '`vgs -o vg_name,vg_uuid,pv_name`'
      - 'The group of a guest: hide it with `global_filter`, and do not change it. Your own: `vgrename UUID NEW`, then correct fstab and the boot loader if they name it. For a clone: `vgimportclone DISK`'
    prevent: A filter that accepts only the disks of the host.
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   Multiple VGs found with the same name: skipping vg0'
      - 2026-11-21T12:03:04.123456789Z   A volume group called cinder-volumes already exists.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Volume group "vg0" successfully renamed to "vg1"

  - id: storage.group-exported
    severity: warning
    layer: storage
    title: The volume group is exported
    pattern: /Volume group "?(?<group>[\w./@:+-]{1,120})"? is exported/
    hints: ['Volume group ']
    says: 'the volume group is exported: {group}'
    symptom: Its volumes cannot be activated.
    meaning: '`vgexport` marked it for a move to another host.'
    now:
      - 'When no other host uses it: `vgimport GROUP`, `vgchange -ay GROUP`'
    prevent: Import right after the move.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Volume group "vg0" is exported
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Volume group "vg0" successfully imported

  - id: storage.old-header
    severity: info
    layer: storage
    title: A disk has the header of an older LVM
    pattern: /is using an old PV header, modify the VG to update/
    hints: ['is using an old PV header, modify the VG to update']
    says: a disk has the header of an older LVM
    symptom: None.
    meaning: It was made by an earlier release. It is not the cause of a failure next to it.
    now:
      - '`vgck --updatemetadata GROUP`'
    prevent: Nothing.
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: PV /dev/sdb in VG vg0 is using an old PV header, modify the VG to update.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Volume group "vg0" successfully changed

  - id: storage.metadata-differs
    severity: warning
    layer: storage
    title: The disks of a volume group have different metadata
    pattern: /ignoring metadata seqno \d+ on|Inconsistent metadata found for VG/
    hints: ['ignoring metadata seqno ', Inconsistent metadata found for VG]
    says: the disks of a volume group have different metadata
    symptom: LVM warns, and may refuse changes.
    meaning: A disk was away while the group changed, or two hosts changed it without locks.
    now:
      - '`vgcfgbackup GROUP`; check with `lvs` that the newer state is right; `vgck --updatemetadata GROUP`'
    prevent: One host at a time, or lvmlockd.
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: ignoring metadata seqno 12 on /dev/sdb for seqno 14 on /dev/sdc for VG vg0.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Metadata Sequence No  14

  - id: storage.metadata-damaged
    severity: warning
    layer: storage
    title: The metadata of LVM on a disk is damaged
    pattern: /Checksum error at offset \d|Incorrect metadata area header checksum/
    hints: [metadata area header checksum, 'Checksum error at offset ']
    says: the metadata of LVM on a disk is damaged
    symptom: The group is not found.
    meaning: Something wrote over the start of the disk, or two hosts changed the group without locks.
    now:
      - Copy the start of the disk, and /etc/lvm/backup and archive; `pvck --dump headers DISK`
      - destructive: <<risk.repair>>
        do: Restore as pvck(8) and vgcfgrestore(8) say. A plain `pvcreate` or `vgcreate` loses the volumes
    prevent: Keep /etc/lvm in the backup.
    source: 'LVM2 2.02.186: its messages'
    matches:
      - 2026-11-21T12:03:04.123456789Z Incorrect metadata area header checksum on /dev/sdb at offset 4096
      - '2026-11-21T12:03:04.123456789Z   /dev/sdb: Checksum error at offset 4608'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Found label on /dev/sdb, sector 1, type=LVM2 001

  - id: storage.metadata-area-full
    severity: warning
    layer: storage
    title: The volume group has no room for more records
    pattern: /too large for circular buffer|bytes\) exceeds maximum metadata size/
    hints: [too large for circular buffer, bytes) exceeds maximum metadata size]
    says: the volume group has no room for more records
    symptom: No volume or snapshot can be made, though the disks have room.
    meaning: The area for metadata, 1 MiB by default, holds about a thousand volumes.
    now:
      - destructive: <<risk.deletion>>
        do: '`vgs -o +vg_mda_size,vg_mda_free`; remove volumes that nobody needs, or add a second group'
    prevent: '`pvcreate --metadatasize 64m` for groups of Cinder.'
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   VG cinder-volumes 812 metadata on /dev/sdb (522241 bytes) too large for circular buffer (1043968 bytes with 521700 used)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Metadata Areas        1

  - id: storage.archive-not-written
    severity: warning
    layer: storage
    title: LVM cannot save its metadata before a change
    pattern: /Couldn't create temporary archive name/
    hints: [Couldn't create temporary archive name]
    says: LVM cannot save its metadata before a change
    symptom: No volume can be changed, not even the full one.
    meaning: The file system of /etc/lvm is full or read-only.
    now:
      - Free some room there; or for once add `-An` to the command, and run `vgcfgbackup` afterwards
    prevent: An alarm on the root file system.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Couldn't create temporary archive name.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Archiving volume group "vg0" metadata (seqno 14).
