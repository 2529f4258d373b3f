# Making and reading the metadata of DRBD.

signatures:
  - id: drbd.no-metadata
    severity: critical
    layer: storage
    title: DRBD finds no metadata on its disk
    pattern: /No valid meta-?data signature found|no suitable meta ?data found|^No valid meta data found/i
    hints: [meta-data signature, metadata signature, uitable meta, No valid meta data found]
    says: the disk has no metadata of DRBD
    symptom: The resource does not come up.
    meaning: create-md was not run on this host, another device is named, the metadata is of the other release (8.4 or 9; `drbdadm create-md` offers to convert it), or something wrote over its end.
    now:
      - destructive: <<risk.local-replica>>
        do: 'New on this host: `drbdadm create-md RES; drbdadm up RES`: it takes the data from its peer'
      - 'It ran before: check `disk` in the resource first: create-md gives up what is there'
    prevent: Internal metadata, and partitions that nobody resizes.
    source: 'DRBD: user/shared/drbdmeta.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z No valid meta data found
      - '2026-11-21T12:03:04.123456789Z 1: Failure: (119) No valid meta-data signature found.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block created.

  - id: drbd.metadata-not-made
    vague: true
    severity: warning
    layer: storage
    title: drbdmeta does not write or read the metadata
    pattern: /Command 'drbdmeta [^']{1,300}' terminated with exit code (?<status>20|40)\b/
    hints: ["Command 'drbdmeta "]
    says: drbdmeta ends with {status}
    symptom: The resource does not come up.
    meaning: '40: the disk holds a file system that leaves no room for the metadata. 20: the disk is busy (mounted, held by LVM or multipath, the resource is up), or has another name on this host.'
    now:
      - '`lsblk -f DISK`; `umount DISK`, and remove it from fstab; `drbdadm down RESOURCE`'
      - destructive: <<risk.disk>>
        do: 'Only if its data is not needed: `wipefs -a DISK`; else shrink the file system or take an external meta-disk'
    prevent: Make the file system on /dev/drbdN, after DRBD is up.
    source: 'drbd-utils: user/shared/drbdmeta.c, drbdmeta_linux.c, shared_main.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Command 'drbdmeta 0 v08 /dev/vdb1 internal create-md' terminated with exit code 40
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block successfully created.

  - id: drbd.metadata-is-there
    severity: warning
    layer: storage
    title: create-md asks before it overwrites something
    pattern: /You want me to create a v0\d|stdin not a TTY, not waiting for confirmation|Do you really want to overwrite the existing (?:v0\d )?meta-data/
    hints:
      - 'You want me to create a '
      - stdin not a TTY, not waiting for confirmation
      - 'Do you really want to overwrite the existing '
    says: create-md asks before it overwrites something
    symptom: The command fails, and the resource stays as it is.
    meaning: The disk has metadata of DRBD or other data already. Without a terminal, as under Ansible, the answer is no.
    now:
      - 'If it ran before, leave create-md out: `drbdadm up RES`'
      - destructive: <<risk.local-replica>>
        do: 'Only when nothing on this disk is needed: `drbdadm create-md --force RES`. Internal metadata overwrites the end of the disk'
    prevent: Run create-md once for each disk.
    source: 'drbd-utils: user/shared/drbdmeta.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Do you really want to overwrite the existing v08 meta-data?
      - 2026-11-21T12:03:04.123456789Z You want me to create a v09 style flexible-size internal meta data block.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block successfully created.

  - id: drbd.disk-has-data
    severity: warning
    layer: storage
    title: create-md would cut off a file system
    pattern: /Device size would be truncated, which/
    hints: [Device size would be truncated]
    says: the metadata would overwrite the end of a file system
    symptom: '`drbdadm create-md` ends with 40.'
    meaning: The backing device holds a file system that fills it, and internal metadata needs its end. Often mkfs was run on the backing device instead of /dev/drbdN.
    now:
      - 'To keep the data: grow the device, not the file system (`lvextend -L +SIZE`, 32 MiB for each TiB and peer, and a few more), or use `meta-disk DEVICE`'
      - destructive: <<risk.disk>>
        do: 'If it is not needed: `wipefs -a BACKING_DEVICE` destroys it; then `drbdadm create-md RESOURCE`'
    prevent: Make the file system on the DRBD device, after the metadata.
    source: 'drbd-utils: user/shared/drbdmeta.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Device size would be truncated, which
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block successfully created.

  - id: drbd.disk-tiny
    severity: warning
    layer: storage
    title: The backing device of DRBD is too small for its metadata
    pattern: '/bytes\. That''s not enough\.|Device too small: expecting meta data block/'
    hints: [bytes. That's not enough., 'Device too small: expecting meta data block']
    says: the backing device of DRBD is too small for its metadata
    symptom: The metadata is not made.
    meaning: '`disk` names an extended partition, which is 1 KiB, or a wrong device. An external `meta-disk` with an index needs 128 MiB for each index.'
    now:
      - '`lsblk DISK`; name a primary or logical partition, or a logical volume'
    prevent: Logical volumes below DRBD.
    source: 'drbd-utils: user/shared/drbdmeta.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z /dev/sdb2 is only 1024 bytes. That's not enough.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z initializing activity log

  - id: drbd.metadata-unfit
    severity: critical
    layer: storage
    title: The metadata of DRBD is unreadable, unclean, or does not fit the disk or the peers
    pattern: '/Failure: \(\d+\) (?<why>Low\.dev\. smaller than requested|Meta device too small|Unclean meta-data found|IO error\(s\) occurred during initial access|Can only attach to the data we lost last)|drbd.{0,100}(?<what>Not enough free bitmap slots|Error while reading metadata)/'
    hints:
      - Low.dev. smaller than
      - Meta device too small
      - Unclean meta-data found
      - during initial access to meta
      - the data we lost last
      - Not enough free bitmap slots
      - Error while reading metadata
    says: 'DRBD cannot use its disk or metadata: {why}{what}'
    symptom: The resource is Diskless on this host, or a new peer does not connect.
    meaning: 'Smaller: the disk is smaller than the resource was. Unclean: the host crashed. Bitmap slots: the metadata was made for fewer peers (`--max-peers`). Error while reading: the disk fails, or the module changed (9.1.8 had such a fault).'
    now:
      - '`dmesg | grep drbd`; `blockdev --getsize64 DISK` on all hosts. Unclean: `drbdadm apply-al RES`'
      - destructive: <<risk.local-replica>>
        do: 'Only while another host is UpToDate: `drbdadm down RES; drbdadm create-md --max-peers=N RES; drbdadm up RES` copies everything anew'
    prevent: Disks of one size; metadata with room for later peers.
    source: 'drbd-utils: user/v9/drbdsetup.c; DRBD: drbd/drbd_nl.c; https://github.com/LINBIT/drbd/issues/45'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: Failure: (111) Low.dev. smaller than requested DRBD-dev. size.'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data/0 drbd0 ctl3: Not enough free bitmap slots'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data/0 drbd0: meta-data IO uses: blk-bio'

  - id: drbd.metadata-of-8
    severity: warning
    layer: storage
    title: The metadata is of another release of DRBD than the module
    pattern: /Valid v0[89] meta-data found, convert|\bv0[89] Magic number not found|Found old meta data magic/
    hints:
      - Valid v08 meta-data found, convert
      - Valid v09 meta-data found, convert
      - ' Magic number not found'
      - Found old meta data magic
    says: the metadata is of another release of DRBD than the module
    symptom: The command fails, and the resource stays as it is.
    meaning: After an update of the kernel its own module 8.4 is loaded in place of 9, or DRBD was upgraded. Or no metadata was ever made on this disk.
    now:
      - '`cat /proc/drbd; modinfo -F version drbd`; if the wrong module is loaded, install the right one and change nothing on the disk'
      - destructive: <<risk.local-replica>>
        do: 'For an upgrade, after a backup and on a Secondary that is down: `drbdadm create-md RES` offers to convert'
    prevent: Build the module for each new kernel before the reboot.
    source: 'drbd-utils: user/shared/drbdmeta.c; DRBD: drbd_nl.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z v09 Magic number not found
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block successfully created.

  - id: drbd.activity-log-not-applied
    severity: warning
    layer: storage
    title: The activity log of DRBD has not been applied
    pattern: /meta data is "unclean", please apply-al/
    hints: [please apply-al]
    says: the activity log of DRBD has not been applied
    symptom: drbdmeta does not read the metadata.
    meaning: The resource is still up, or was not taken down in order. It says nothing of damage.
    now:
      - 'With the resource down: `drbdadm apply-al RESOURCE`, then repeat the command'
    prevent: '`drbdadm down` before work on the metadata.'
    source: 'drbd-utils: user/shared/drbdmeta.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Found meta data is "unclean", please apply-al first
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z New drbd meta data block successfully created.

  - id: drbd.node-id-changed
    severity: warning
    layer: storage
    title: The node-id of a DRBD host is not the one in its metadata
    pattern: '/node-id from drbdsetup and meta-data differ|ambiguous node id: meta-data|peer node id cannot be my own node id/'
    hints:
      - node-id from drbdsetup and meta-data differ
      - 'ambiguous node id: meta-data'
      - peer node id cannot be my own node id
    says: the node-id of a DRBD host is not the one in its metadata
    symptom: The command fails, and the resource stays as it is.
    meaning: The numbers in the resource file were changed, or the order of its hosts where it has none. Or the disk is a clone of that of another host.
    now:
      - Write the former `node-id` for each host again, the same on all; `drbdadm adjust RES`
      - destructive: <<risk.local-replica>>
        do: 'A cloned disk, only while another host is UpToDate: `drbdadm create-md RES`, which gives up this copy'
    prevent: A fixed node-id for each host.
    source: 'DRBD 9: drbd/drbd_nl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: ambiguous node id: meta-data: 0, config: 1'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z node-id 1;

  - id: drbd.too-few-peer-slots
    severity: warning
    layer: storage
    title: The metadata of DRBD has no room for another peer
    pattern: /No bitmap slot available in meta-data/
    hints: [No bitmap slot available in meta-data]
    says: the metadata of DRBD has no room for another peer
    symptom: The command fails, and the resource stays as it is.
    meaning: It was made for fewer hosts than the resource has now.
    now:
      - destructive: <<risk.local-replica>>
        do: 'One host at a time, as Secondary and while another is UpToDate: `drbdadm down RES; drbdadm create-md --max-peers=N RES; drbdadm up RES`. That gives up this copy; grow the backing device first, as internal metadata gets larger'
    prevent: '`--max-peers` with a reserve at the first create-md.'
    source: 'DRBD 9: drbd/drbd_nl.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z No bitmap slot available in meta-data
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z bitmap slot 0 is in use
