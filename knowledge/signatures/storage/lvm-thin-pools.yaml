# Thin pools of LVM.

signatures:
  - id: storage.thin-pool-no-room
    severity: warning
    layer: storage
    title: LVM has no room for a thin pool or volume
    pattern: /Cannot create new thin volume, free space in thin pool \S{1,200} reached threshold|Insufficient suitable (?:contiguous )?allocatable extents/
    hints: [free space in thin pool, 'Insufficient suitable ']
    says: LVM finds no room
    symptom: New volumes go to "error".
    meaning: 'Threshold: data or metadata of the pool is fuller than `thin_pool_autoextend_threshold` in lvm.conf. Extents: the volume group is full, or has fewer disks than mirrors (`lvm_mirrors`) or stripes need.'
    now:
      - '`vgs`; `lvs -a -o+data_percent,metadata_percent`'
      - '`vgextend GROUP DISK` with an empty disk, then `lvextend -L +50G GROUP/POOL` or `lvextend --poolmetadatasize +1G GROUP/POOL`'
    prevent: Watch data and metadata of the pool.
    source: 'LVM of Debian 13: the messages in lvm'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cannot create new thin volume, free space in thin pool vg1/vg1-pool reached threshold.
      - '2026-11-21T12:03:04.123456789Z Insufficient suitable allocatable extents for logical volume volume-3f: 52 more required'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Thin pool volume with chunk size 64.00 KiB can address at most 15.81 TiB of data.

  - id: storage.thin-overcommitted
    severity: info
    layer: storage
    title: Thin volumes promise more than their pool has
    pattern: /Sum of all thin volume sizes \([^\n]{0,200}\) exceeds/
    hints: [Sum of all thin volume sizes (]
    says: thin volumes promise more than their pool has
    symptom: 'None, until the pool is full: then all its volumes stop.'
    meaning: That is what thin pools are for; LVM warns since nothing makes the pool grow.
    now:
      - Watch Data% and Meta% in `lvs`; set `thin_pool_autoextend_threshold = 80` in lvm.conf, with free room in the group
    prevent: An alarm on the use of the pool.
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Sum of all thin volume sizes (300.00 GiB) exceeds the size of thin pool vg0/pool (100.00 GiB).'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Logical volume "a" created.

  - id: storage.thin-metadata-full
    severity: critical
    layer: storage
    title: The metadata of a thin pool is full
    pattern: /unable to allocate new metadata block|(?:Could not get|No) free metadata blocks/
    hints: [unable to allocate new metadata block, ' free metadata blocks']
    says: the metadata of a thin pool is full
    symptom: The pool turns read-only, and all its volumes fail to write.
    meaning: Many snapshots or small chunks filled the metadata volume, though the data has room.
    now:
      - '`lvs -a -o +metadata_percent`; `lvextend --poolmetadatasize +1G GROUP/POOL`'
      - destructive: <<risk.repair>>
        do: 'If that is refused or the pool stays read-only: stop its users, deactivate it, and copy the disks, since a repair can lose mappings. Then `lvconvert --repair GROUP/POOL`, and extend it'
    prevent: '`thin_pool_autoextend_threshold` below 100, and free room in the group.'
    source: 'Linux 6.1: messages of dm-persistent-data.ko; Linux 6.1: messages of dm-thin-pool.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: space map metadata: unable to allocate new metadata block'
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: thin: No free metadata blocks'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: thin: 253:4: growing the metadata device from 1024 to 2048 blocks'

  - id: storage.thin-transaction
    severity: warning
    layer: storage
    title: A thin pool and the records of LVM are out of step
    pattern: /transaction_id is \d+, while expected/
    hints: ['transaction_id is ']
    says: a thin pool and the records of LVM are out of step
    symptom: The pool is not activated, or takes no new volumes.
    meaning: A crash or a full pool cut a change off, or `vgcfgrestore` brought back older records.
    now:
      - '`vgcfgbackup GROUP`, and copy the disks: each cure can lose volumes'
      - Compare `transaction_id` in /etc/lvm/archive with the message, and follow lvmthin(7)
    prevent: Never let the pool fill up.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Thin pool vg0-pool-tpool (253:4) transaction_id is 12, while expected 14.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Transaction ID         14

  - id: storage.thin-parts-active
    severity: warning
    layer: storage
    title: Parts of a thin pool are active without the pool
    pattern: /is prohibited while logical volume \S{1,200} is active/
    hints: ['is prohibited while logical volume ']
    says: parts of a thin pool are active without the pool
    symptom: The pool is not activated after a boot.
    meaning: The check of a large pool took longer than the boot waited, and left its parts behind.
    now:
      - 'When no thin_check runs any more: `lvchange -an GROUP/POOL_tmeta GROUP/POOL_tdata`, then `vgchange -ay GROUP`, which may take minutes'
    prevent: Keep the metadata of large pools on a fast disk.
    source: messages of lvm
    matches:
      - 2026-11-21T12:03:04.123456789Z   Activation of logical volume vg0/pool is prohibited while logical volume vg0/pool_tmeta is active.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   3 logical volume(s) in volume group "vg0" now active

  - id: storage.thin-pool-check-failed
    severity: critical
    layer: storage
    title: The check of a thin pool fails or cannot run
    pattern: '/Check of pool (?<pool>\S+) failed \(status:\d+\)\. Manual repair required|thin_check: execvp failed/'
    hints: ['thin_check: execvp', Manual repair required]
    says: the check of thin pool {pool} fails or cannot run
    ends: never
    symptom: No volume in the pool can be activated, mostly after a reboot.
    meaning: 'With status 2 or "execvp failed" the program thin_check is missing: install thin-provisioning-tools. Else its metadata ran full or was damaged by a power cut.'
    now:
      - '`which thin_check`; else install thin-provisioning-tools (device-mapper-persistent-data)'
      - destructive: <<risk.repair>>
        do: Copy the disks first, a repair can lose volumes; then `lvchange -an VG/POOL`, `lvconvert --repair VG/POOL`, `vgchange -ay VG`
    prevent: Watch Meta% in `lvs`; leave free room in the volume group.
    source: 'LVM2: lib/activate/dev_manager.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /usr/sbin/thin_check: execvp failed: No such file or directory'
      - 2026-11-21T12:03:04.123456789Z   Check of pool cinder-volumes/cinder-volumes-pool failed (status:1). Manual repair required!
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   3 logical volume(s) in volume group "cinder-volumes" now active
