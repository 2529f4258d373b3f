# File systems, LVM and programs on top of a DRBD device.

signatures:
  - id: drbd.device-not-ready
    severity: warning
    layer: storage
    title: The DRBD device is missing, or a copy has no usable data
    pattern: /special device \/dev\/drbd\S{1,60} does not exist|\/dev\/drbd\d{1,5}\b.{0,80}No data available|^\s+peer-disk:Inconsistent\s*$/
    hints: [special device /dev/drbd, No data available, peer-disk:Inconsistent]
    instead: [host.mount-lacks-part]
    says: the DRBD device is missing, or a copy has no usable data
    symptom: It cannot be mounted, unless one copy is UpToDate.
    meaning: 'The resource is not up, as at boot before DRBD. No data or Inconsistent: the first synchronisation was never started, or there is no quorum.'
    now:
      - '`drbdadm up RESOURCE; drbdadm status`; write `noauto` for it in fstab. If it shows SyncSource or SyncTarget, just wait'
      - destructive: <<risk.peer-replica>>
        do: 'Only for a new resource, on the one host whose data shall count: `drbdadm primary --force RESOURCE`. It overwrites the disk of the peer'
    prevent: Let Pacemaker mount it.
    source: 'DRBD: drbd/drbd_main.c, ro_open_cond; drbdsetup(8): status'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount: /srv: special device /dev/drbd0 does not exist.'
      - '2026-11-21T12:03:04.123456789Z blkid: /dev/drbd0: No data available'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     replication:SyncSource peer-disk:Inconsistent done:12.40

  - id: drbd.secondary-opened
    severity: warning
    layer: storage
    title: A DRBD device is used on the host where it is Secondary
    pattern: '/(?:mount|mkfs[\w.]{0,8}|mke2fs|drbd\d{1,5})\b.{0,120}Wrong medium type|\/dev\/drbd\d{1,5} is write-protected|unknown filesystem type ''drbd''|exclusive open failed: wrong medium type/'
    hints:
      - 'open failed: wrong medium type'
      - Wrong medium type
      - ' is write-protected'
      - filesystem type 'drbd'
    instead: [host.mount-refused]
    says: the DRBD device is not Primary here
    symptom: The mount or mkfs fails.
    meaning: 'Only the Primary can be opened, also for reading. Type ''drbd'': the backing disk was named instead of /dev/drbdN. Without DRBD, "Wrong medium type" is a drive without a fitting disc.'
    now:
      - '`drbdadm status`; unmount and `drbdadm secondary RES` on the other host, then `drbdadm primary RES` here'
      - 'With Pacemaker: colocate the file system with the promoted role, and start it after the promotion'
      - 'From `lvs` or `pvs` it is harmless: `global_filter = [ "r|^/dev/drbd|" ]` in lvm.conf, unless a volume group lies on DRBD'
    prevent: No line in /etc/fstab that mounts the device at boot.
    source: 'DRBD: drbd/drbd_main.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z checking for exclusive open failed: wrong medium type, check device health'
      - '2026-11-21T12:03:04.123456789Z mount: /srv: mount(2) system call failed: Wrong medium type.'
      - "2026-11-21T12:03:04.123456789Z mount: unknown filesystem type 'drbd'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: /dev/sr0 is write-protected, mounting read-only'

  - id: drbd.held-open
    severity: warning
    layer: storage
    title: A program keeps a DRBD device open
    pattern: /drbd.{0,80} [Hh]eld open by (?<program>[\w./-]+)\((?<pid>\d+)\)/
    hints: ['eld open by ']
    says: '{program} holds the device open'
    symptom: 'The device cannot change its role: the service does not leave the host, or does not start on the other.'
    meaning: 'Programs that look into every disk open it: multipathd, LVM, udev. Or it is mounted or exported.'
    now:
      - 'multipathd: `blacklist { devnode "^drbd" }` in /etc/multipath.conf, `systemctl reload multipathd`, on both hosts'
      - 'LVM: `vgchange -an VG`; `global_filter` in lvm.conf'
      - 'Others: `fuser -vm /dev/drbdN`'
    prevent: Both files the same on both hosts, before the device is made.
    source: 'DRBD: drbd/drbd_main.c; multipath.conf(5): blacklist'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data/0 drbd1002: Held open by multipathd(751)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data: State change failed: Device is held open by someone'

  - id: drbd.no-file-system
    severity: warning
    layer: storage
    title: There is no file system on the DRBD device
    pattern: /wrong fs type, bad option, bad superblock on \/dev\/drbd\d/
    hints: [bad superblock on /dev/drbd]
    instead: [host.mount-refused]
    says: the device cannot be mounted
    symptom: What lies on it is missing.
    meaning: None was made on /dev/drbdN, the type is wrong, or the first synchronisation went from the empty side. After a crash it may need a check.
    now:
      - '`blkid /dev/drbdN; dmesg | tail` on the Primary; `fsck -n /dev/drbdN`'
      - destructive: <<risk.disk>>
        do: 'Only if it is new and empty: mkfs on /dev/drbdN, which erases both copies'
    prevent: Run mkfs once, on the Primary.
    source: https://github.com/LINBIT/drbd-utils/issues/23
    matches:
      - '2026-11-21T12:03:04.123456789Z mount: wrong fs type, bad option, bad superblock on /dev/drbd0,'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: wrong fs type, bad option, bad superblock on /dev/sdb1,'

  - id: drbd.file-system-too-large
    severity: critical
    layer: storage
    title: The file system is larger than the DRBD device
    pattern: '/\(drbd\d+\): (?:bad geometry: block count \d+ exceeds size of device|last sector read failed)/'
    hints: ['bad geometry: block count', last sector read failed]
    says: the file system does not fit into the device
    symptom: It cannot be mounted.
    meaning: It was made on the backing disk, whose end now holds the metadata of DRBD; or the peer has a smaller disk.
    now:
      - 'If it is empty: make it anew on /dev/drbdN of the Primary'
      - destructive: <<risk.repair>>
        do: 'With data: back it up, then shrink it (`e2fsck -f`, `resize2fs`) or take an external meta-disk'
    prevent: Run mkfs on /dev/drbdN only.
    source: 'Linux: fs/ext4/super.c; drbd.conf(5): meta-disk'
    matches:
      - 'Mar  4 09:12:44 ctl2 kernel: EXT4-fs (drbd0): bad geometry: block count 524288 exceeds size of device (524263 blocks)'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 kernel: EXT4-fs (drbd0): mounted filesystem with ordered data mode'

  - id: drbd.lvm-sees-both
    severity: warning
    layer: storage
    title: LVM sees a volume on DRBD and on the disk below it, or not at all
    pattern: /Found duplicate PV \S{1,40} using (?:\S{1,80} not )?\/dev\/drbd\d|(?:Not using device|prefers device|Device) \/dev\/drbd\d+ (?:for PV|because|excluded by a filter)/
    hints: [Found duplicate PV, evice /dev/drbd]
    instead: [storage.disk-filtered]
    says: the filter of LVM does not fit DRBD
    symptom: Volumes are activated past DRBD, or not found.
    meaning: The filter in lvm.conf must take /dev/drbd* and refuse the backing disk. A Secondary cannot be opened at all.
    now:
      - 'In /etc/lvm/lvm.conf of both hosts: `global_filter = [ "a|^/dev/drbd|", "r|^/dev/BACKING$|" ]`; rebuild the initramfs'
      - 'On the Primary, `pvs` must now list an existing PV once, on /dev/drbdN. A duplicate PV already holds LVM data: do not initialize it again'
    prevent: Set the filter before pvcreate.
    source: The messages of LVM in Debian 13; lvm.conf(5)
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Not using device /dev/drbd0 for PV k3Jd8a-11aa.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Physical volume "/dev/drbd0" successfully created.
