# The disk below DRBD: missing, busy, failed or of the wrong size.

signatures:
  - id: drbd.disk-not-opened
    severity: warning
    layer: storage
    title: DRBD cannot open its backing or metadata device
    pattern: /Open of lower device failed|Open of meta device failed|Can not open meta device|Lower device is not a block device|Lower device already in use|Meta device is already claimed/
    hints:
      - Open of lower device failed
      - Open of meta device failed
      - Can not open meta device
      - Lower device is not a block device
      - Lower device already in use
      - Meta device is already claimed
    says: DRBD cannot open its backing or metadata device
    symptom: The command fails, and the resource stays as it is.
    meaning: The name after `disk` or `meta-disk` is wrong on this host, or its volume group is not active. Or it is mounted, or held by LVM or multipath. A file needs a loop device.
    now:
      - '`drbdadm dump RES; lsblk -f DISK`; unmount it, and take it out of /etc/fstab'
      - 'If LVM or multipath holds it: reject the backing disk in `global_filter` of lvm.conf, or list it in `blacklist` of multipath.conf; then rebuild the initramfs'
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: Failure: (119) Open of meta device failed.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: disk( Diskless -> Attaching )'

  - id: drbd.no-device
    severity: critical
    layer: storage
    title: DRBD cannot open its disk
    pattern: /Can ?not open backing device/
    hints: [not open backing device]
    says: the disk that a DRBD resource names does not open
    symptom: The resource does not come up.
    meaning: 'The name in `disk` is wrong on this host, or its volume group is not active. Or the disk is in use: mounted, or held by LVM or multipath.'
    now:
      - '`lsblk; vgchange -ay`; `disk` of this host in the resource'
    prevent: 'Names that stay: /dev/VG/LV or /dev/disk/by-id.'
    source: 'DRBD: user/shared/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z 1: Failure: (104) Can not open backing device.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z backing device opened

  - id: drbd.no-block-device
    severity: warning
    layer: storage
    title: The disk of a DRBD resource is no block device
    pattern: /^'(?<disk>\/[^']{1,200})' is not a block device!/
    hints: ["' is not a block device!"]
    says: '{disk} is no block device'
    symptom: The metadata is not made; the resource does not come up.
    meaning: '`disk` or `meta-disk` names a plain file, perhaps one that a dd made under a misspelt name in /dev. DRBD needs a partition, a logical volume or a loop device.'
    now:
      - '`ls -lL DISK; lsblk`'
      - 'For a trial with a file: `losetup --find --show FILE`, and name the loop device'
    prevent: Use a logical volume.
    source: 'drbd-utils: user/shared/drbdmeta_linux.c; seen with drbdmeta 9.22'
    matches:
      - 2026-11-21T12:03:04.123456789Z '/srv/disk.img' is not a block device!
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: /srv/disk.img is not a block device'

  - id: drbd.backing-disk-busy
    severity: warning
    layer: storage
    title: The disk below DRBD is in use
    pattern: /Exclusive open failed\. Do it anyways/
    hints: [Exclusive open failed]
    says: drbdmeta cannot have the disk for itself
    symptom: '`drbdadm create-md` or `up` fails.'
    meaning: The disk is mounted, LVM or multipath holds it, or the resource is up already.
    now:
      - '`lsblk DISK`; unmount it and take it out of /etc/fstab; `drbdadm down RES`'
      - 'It holds data that shall stay: internal metadata overwrites its end; shrink the file system first, or give `meta-disk` another device'
    prevent: Mount /dev/drbdN only; a filter in lvm.conf for the backing disk.
    source: 'drbd-utils: user/shared/drbdmeta_linux.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Exclusive open failed. Do it anyways?
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block successfully created.

  - id: drbd.device-claimed
    severity: critical
    layer: storage
    title: Something else uses the disk of DRBD
    pattern: /Lower device is already claimed/
    hints: [Lower device is already claimed]
    says: the disk below DRBD is in use by something else
    symptom: The resource does not come up.
    meaning: The disk itself is mounted, or LVM or multipath took it before DRBD could.
    now:
      - '`lsblk -f DISK; dmsetup ls --tree; findmnt DISK`'
      - 'LVM inside DRBD: `global_filter = [ "r|^/dev/BACKING$|" ]` in lvm.conf, with the backing disk and never that of the system; `update-initramfs -u`; multipath: blacklist the disk'
    prevent: Mount and use /dev/drbdN only.
    source: 'DRBD manual: Using LVM with DRBD'
    matches:
      - '2026-11-21T12:03:04.123456789Z 1: Failure: (114) Lower device is already claimed. This usually means it is mounted.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z lower device attached

  - id: drbd.disk-failed
    severity: critical
    layer: storage
    title: The disk of DRBD failed or was detached
    pattern: /disk\( (?:UpToDate|Inconsistent|Consistent|Outdated) -> Failed \)|Local IO failed in/
    hints: [-> Failed ), Local IO failed in]
    programs: /kernel/i
    says: the disk below DRBD failed or was detached
    ends: never
    after:
      hints: [Disconnecting -> StandAlone]
      seconds: 5
    symptom: With a current peer, services go on over the network, slower, with one copy less.
    meaning: 'With "Local IO failed" the disk below gave an I/O error. Without it, it may have been detached: DRBD 8 writes the same at `drbdadm detach`. DRBD reads and writes at the peer from now on.'
    now:
      - '`dmesg -T | grep -i -e error -e reset`; `smartctl -a DISK`'
      - destructive: <<risk.local-replica>>
        do: 'New disk: `drbdadm create-md RES; drbdadm attach RES`'
    prevent: '`on-io-error detach` (the default since 8.4) and watched disks.'
    source: 'DRBD: drbd/drbd_main.c, drbd_int.h'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: disk( UpToDate -> Failed )'
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: Local IO failed in drbd_endio_write_sec_final. Detaching...'
    nearMisses:
      - |-
        Mar  4 09:12:44 ctl2 kernel: drbd data: conn( Disconnecting -> StandAlone )
        Mar  4 09:12:44 ctl2 kernel: block drbd0: disk( UpToDate -> Failed )
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: disk( Attaching -> UpToDate )'

  - id: drbd.no-local-disk
    severity: warning
    layer: storage
    title: DRBD 9 has no disk on this host
    pattern: /(?<![\w-])disk:Diskless\b(?! client:yes)/
    hints: [disk:Diskless]
    says: DRBD has no disk on this host, by design or by a fault
    symptom: This host reads and writes at a connected peer with current data. Without one the device cannot be used.
    meaning: A client or tie breaker has none by design (`disk none`). Else the disk failed and was detached, its device is not there (LVM not active, other name) or is in use, or it has no metadata.
    now:
      - '`drbdsetup status RES --verbose`: `client:yes` is by design'
      - destructive: <<risk.local-replica>>
        do: 'Else: `dmesg -T | grep -iE "drbd|i/o error"; lsblk`; `drbdadm attach RES`; a new disk: `drbdadm create-md RES` first'
    prevent: Names below /dev/disk/by-id or LVM.
    source: 'LINBIT/linbit-documentation: UG9/en/drbd-troubleshooting.adoc; drbdsetup(8)'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z   disk:Diskless
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   disk:Diskless client:yes
      - 2026-11-21T12:03:04.123456789Z     peer-disk:Diskless

  - id: drbd.diskless
    severity: critical
    layer: storage
    title: DRBD runs without its disk on one side or both
    pattern: /\bds:Diskless\/|\bds:UpToDate\/Diskless\b/
    hints: [ds:Diskless/, ds:UpToDate/Diskless]
    vague: true
    says: DRBD has no disk on this host or on its peer
    symptom: A side without a disk needs a connected peer with current data. Without one the device cannot be used.
    meaning: The disk failed and was detached, its device is not there (LVM not active, other name) or is in use, or it has no metadata. In `ds:` this host stands first, the peer second.
    now:
      - '`dmesg -T | grep -iE "drbd|i/o error"`; `lsblk`: is the device of the resource there?'
      - destructive: <<risk.local-replica>>
        do: '`drbdadm attach RES`; a new disk: `drbdadm create-md RES` first'
    prevent: Names below /dev/disk/by-id or LVM.
    source: 'DRBD manual: Connection states, Disk states; drbdadm(8)'
    matches:
      - '2026-11-21T12:03:04.123456789Z  0: cs:Connected ro:Primary/Secondary ds:UpToDate/Diskless C r-----'
      - '2026-11-21T12:03:04.123456789Z 1: cs:Connected ro:Primary/Secondary ds:Diskless/UpToDate C r-----'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   disk:Diskless
      - 2026-11-21T12:03:04.123456789Z   disk:Diskless client:yes
      - 2026-11-21T12:03:04.123456789Z     peer-disk:Diskless
      - '2026-11-21T12:03:04.123456789Z 1: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----'

  - id: drbd.needs-attached-disk
    severity: warning
    layer: storage
    title: The command needs a disk, and DRBD has none attached
    pattern: /Device does not have a disk-config/
    hints: [does not have a disk-config]
    says: DRBD has no disk attached for this command
    symptom: The command does nothing.
    meaning: 'The resource is Diskless on this host: the attach failed or was never run.'
    now:
      - '`drbdadm attach RESOURCE`; if that fails, `dmesg | tail` says why'
    prevent: '`drbdadm status` before a change.'
    source: 'drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: Failure: (138) Device does not have a disk-config'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: disk( Diskless -> Attaching )'

  - id: drbd.peer-without-disk
    severity: warning
    layer: storage
    title: The peer of DRBD has no disk
    pattern: /peer-disk:Diskless\b(?! peer-client:yes)/
    hints: [peer-disk:Diskless]
    says: the peer has no disk
    symptom: There is one copy less.
    meaning: Right for a node that only gives its vote. Else its disk failed, has no metadata, or was not there when the resource came up.
    now:
      - destructive: <<risk.local-replica>>
        do: 'On the peer: `dmesg | grep drbd`, then `drbdadm attach RESOURCE`; a new disk needs `drbdadm create-md RESOURCE` first'
    prevent: Watch the disk states of all hosts.
    source: 'drbdsetup(8): status'
    matches:
      - 2026-11-21T12:03:04.123456789Z     peer-disk:Diskless
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     peer-disk:Diskless peer-client:yes

  - id: drbd.peer-meant-diskless
    severity: warning
    layer: storage
    title: The hosts of a DRBD resource disagree on who has a disk
    pattern: /The peer is configured to be diskless but presents (?<state>\w{1,20})/
    hints: [configured to be diskless but presents]
    says: a peer that should have no disk is {state}
    symptom: The hosts do not connect.
    meaning: Here the peer has `disk none;` or `bitmap no;`, in its own file it has a disk. The file was changed on one host only, or not applied.
    now:
      - Copy the file to all hosts; `drbdadm adjust all` on each
    prevent: Keep the files equal.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0 ctl3: The peer is configured to be diskless but presents Negotiating'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0 ctl3: pdsk( DUnknown -> Diskless )'

  - id: drbd.disk-too-small
    severity: critical
    layer: storage
    title: A disk is smaller than the one of its DRBD peer
    pattern: /[Tt]he peer's disk size is too small!/
    hints: [size is too small!]
    programs: /kernel/i
    says: "DRBD does not connect: the peer's disk is smaller"
    symptom: <<drbd.one-copy>>
    meaning: 'The disk or volume of one host is smaller than the resource: mostly a new one, by some megabytes.'
    now:
      - destructive: <<risk.local-replica>>
        do: '`blockdev --getsize64 DISK` on both; make the smaller one larger. Only while the other is UpToDate: `drbdadm create-md RES` there, which gives up this copy'
    prevent: Volumes of a fixed size (LVM) below DRBD, not whole disks.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - "Nov 21 12:03:04 ctl1 kernel: block drbd0: The peer's disk size is too small!"
      - "Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd1 ctl2: The peer's disk size is too small! (20971520 < 20979712 sectors)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd1 ctl2: my exposed size: 20971520'

  - id: drbd.sectors-differ
    severity: warning
    layer: storage
    title: The disks below DRBD have different sector sizes
    pattern: /logical block sizes do not match|logical block size of local backend does not match/
    hints: [logical block sizes do not match, logical block size of local backend does not match]
    says: the disks below DRBD have different sector sizes
    symptom: The file system or guest may fail after a failover.
    meaning: One disk has sectors of 4096 bytes and the other of 512, mostly after a replacement.
    now:
      - '`blockdev --getss DISK` on all hosts; use disks with one sector size'
    prevent: Compare the sector size before a disk is replaced.
    source: 'DRBD 8.4: drbd_nl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z block drbd0: logical block sizes do not match (me:512, peer:4096); this may cause problems.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z block drbd0: logical block size set to 512'

  - id: drbd.resize-refused
    severity: warning
    layer: storage
    title: DRBD does not change its size
    pattern: /Need one Primary node to resize|Implicit device shrinking not allowed|Implicit shrink not allowed|Requested disk size is too big|Considerable difference in /
    hints:
      - Need one Primary node to resize
      - Implicit device shrinking not allowed
      - Implicit shrink not allowed
      - Requested disk size is too big
      - 'Considerable difference in '
    says: DRBD does not change its size
    symptom: The command fails, and the resource stays as it is.
    meaning: 'The backing devices of all hosts must have grown first, and be connected with one Primary. Considerable difference: they are not of one size, and the smallest counts.'
    now:
      - '`blockdev --getsize64 DISK` on all hosts; grow each, then `drbdadm resize RES` on the Primary, then the file system'
      - 'Never shrink a backing device first: internal metadata lies at its end'
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbdsetup.c; DRBD 8.4: drbd_nl.c, drbd_receiver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: Failure: (131) Need one Primary node to resize.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: size = 10 GB (10485404 KB)'
