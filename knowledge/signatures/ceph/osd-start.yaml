# An OSD of Ceph that does not start or cannot open its store.

signatures:
  - id: ceph.osd-cannot-start
    severity: critical
    layer: storage
    title: An OSD does not start, or cannot be made
    pattern: '/(?:osd init failed|unable to open OSD superblock on \S{1,300}|error creating empty object store in \S{1,300}|\*\* ERROR: (?:error (?:creating|converting) (?:\S+ )?(?:object store|store) in \S+|unable to create \S+)): \((?<code>\d+)\) (?<why>[^\u001B]+)/'
    hints: [osd init failed, unable to open OSD superblock, creating empty object store, '** ERROR: ']
    programs: /ceph|rados|rbd/i
    says: 'an OSD does not start or cannot be made: {why}'
    symptom: The OSD stays down. If it held data, that has one copy less.
    meaning: 'Permission denied: files or device belong to root. Operation not permitted: the link `block` leads to no device (after "open stat got"), or its key is unknown to the monitors. Input/output error: the disk. No such file: it is not activated. File exists: remains of an earlier attempt. File name too long: it lies on ext4; use XFS, or `osd_max_object_name_len = 256` and `osd_max_object_namespace_len = 64`.'
    now:
      - '`ls -lL /var/lib/ceph/osd/ceph-N/block; chown -R ceph: /var/lib/ceph/osd/ceph-N`'
      - '`ceph-volume lvm activate --all`; `ceph auth get osd.N` against its keyring; `smartctl -a DISK`'
    prevent: 'OSDs by ceph-volume or cephadm: they are activated at boot.'
    source: 'Ceph: src/ceph_osd.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: osd init failed: (1) Operation not permitted'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1  ** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-4/: (17) File exists'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1  ** ERROR: osd init failed: (13) Permission denied'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1  ** ERROR: unable to open OSD superblock on /var/lib/ceph/osd/ceph-3: (2) No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 osd.3 1396 done with init, starting boot process

  - id: ceph.directory-of-root
    severity: warning
    layer: storage
    title: An OSD may not use its directory or device
    pattern: '/ObjectStore::mkfs failed with error (?:\(13\)|-13\b)|error creating empty object store in [^\n]{0,200}\(13\)|_setup_block_symlink_or_file failed to open \S{1,40} file: \(13\)|mkfs: write_version_stamp\(\) failed: \(13\)/'
    hints:
      - write_version_stamp() failed
      - _setup_block_symlink_or_file failed
      - 'mkfs failed with error '
      - 'error creating empty object store in '
    says: an OSD may not use its directory or device
    symptom: The OSD is not made or activated.
    meaning: Since Infernalis the daemons run as the user ceph. Mostly the directory, or the partition of the journal, WAL or database, belongs to root. Else SELinux forbids it.
    now:
      - '`chown -R ceph:ceph DIRECTORY`; likewise the device, which needs a rule of udev to stay so after a reboot'
    prevent: Let ceph-volume prepare whole disks.
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123456789Z bluestore(/var/lib/ceph/tmp/mnt.a) _setup_block_symlink_or_file failed to open block.wal file: (13) Permission denied'
      - '2026-11-21T12:03:04.123+0000 7f3a -1 OSD::mkfs: ObjectStore::mkfs failed with error (13) Permission denied'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z created object store /var/lib/ceph/osd/ceph-0/ for osd.0

  - id: ceph.store-locked
    severity: warning
    layer: storage
    title: Another process has the store of an OSD or monitor
    pattern: '/failed to lock (?<path>\S{1,200}) ?\(?,? ?is another ceph-osd still running|While lock file: (?<other>\S{0,200}store\.db\/LOCK)|bdev\(\S{1,20} (?<device>\S{1,200})\) open open got: \(1[16]\)/'
    hints: ['open open got: (1', is another ceph-osd still running, store.db/LOCK]
    says: '{path}{other}{device} is locked'
    symptom: The second daemon, or the tool, does not start.
    meaning: 'The daemon runs already: by hand, in a container, or by an old unit beside that of cephadm. Offline tools need it stopped. An old process may hang on its disk.'
    now:
      - '`pgrep -af "ceph-(osd|mon)"`; `systemctl list-units "ceph*"`; stop the one that is not meant'
    prevent: One way of starting for each daemon.
    source: 'Ceph: src/os/bluestore/BlueStore.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z bdev(0x55 /var/lib/ceph/osd/ceph-0/block) open open got: (16) Device or resource busy'
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluestore(/var/lib/ceph/osd/ceph-4) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-4/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluestore(/var/lib/ceph/osd/ceph-4) _open_db opened rocksdb path db

  - id: ceph.store-unreadable
    severity: critical
    layer: storage
    title: A store of Ceph or RocksDB cannot be read
    pattern: '/OSD:init: unable to mount object store|bluefs mount failed to replay log: \(\d+\) (?<why>[\w /]+)|_open_db erroring opening db|_read_bdev_label failed to (?:open|read|decode)(?:[^\n]{0,300}: \(\d+\) (?<what>[A-Z][a-z /]{1,40}))?|Corruption: (?<damage>[^\n]{1,80})|bdev\(\S{1,20} \S{1,200}\) open (?:open|stat) got: \((?!1[16]\))\d+\)|fsid \S{1,40} does not match our fsid|failed to load OSD map for epoch \d+, got 0 bytes|bluefs _replay 0x0: stop: uuid|failed to read label for \/\S{1,300}: \(\d+\)|unable to read osd superblock|mount failed to open journal \S{1,200}: \(\d+\) (?<journal>[A-Z][a-z /]{1,40})/'
    hints:
      - 'open stat got: '
      - mount failed to open journal
      - unable to read osd superblock
      - unable to mount object store
      - bluefs mount failed
      - erroring opening db
      - _read_bdev_label failed
      - 'Corruption: '
      - 'open open got: '
      - does not match our fsid
      - failed to load OSD map for epoch
      - '_replay 0x0: stop: uuid'
      - failed to read label for /
    programs: /ceph|rocksdb/i
    says: 'a store cannot be read: {why}{what}{damage}{journal}'
    symptom: The daemon or tool cannot use it. An OSD or a monitor does not start with it.
    meaning: 'The disk or its journal is missing (not activated, another name after a boot), belongs to root, is damaged, or still has the label of an earlier OSD. "Operation not permitted" at the device: after "stat" it is missing; after "open" the container or unit may not open it. "Corruption" is of RocksDB, which monitors use too.'
    now:
      - '`ceph-volume lvm list`; `vgchange -ay GROUP` if `lvs` shows it as not active; `ceph-volume lvm activate --all`; `ls -lL /var/lib/ceph/osd/ceph-N/block`: owner ceph'
      - '`ceph-bluestore-tool fsck --path /var/lib/ceph/osd/ceph-N`'
      - destructive: <<risk.osd>>
        do: 'Damaged: make this OSD anew only when `ceph osd safe-to-destroy N` agrees. Else keep the disk: it may hold the last copy'
    prevent: Disks without a write cache that forgets at a power cut.
    source: 'Ceph: src/os/bluestore/BlueStore.cc, BlueFS.cc; src/osd/OSD.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 bdev(0x5562b3ad0c00 /var/lib/ceph/osd/ceph-2/block) open stat got: (1) Operation not permitted'
      - '2026-11-21T12:03:04.123456789Z filestore(/var/lib/ceph/osd/ceph-0) mount failed to open journal /var/lib/ceph/osd/ceph-0/journal: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z osd.1 0 OSD::init() : unable to read osd superblock'
      - '2026-11-21T12:03:04.123456789Z  stderr: failed to read label for /dev/ceph-0a/osd-block-0b: (2) No such file or directory'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bdev(0x55d0 /var/lib/ceph/osd/ceph-4/block) open open got: (13) Permission denied'
      - 'Nov 21 12:03:04 ctl1 ceph-osd[12]: bluefs mount failed to replay log: (5) Input/output error'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z bdev(0x55 /var/lib/ceph/osd/ceph-0/block) open open got: (16) Device or resource busy'
      - 'Nov 21 12:03:04 ctl1 ceph-osd[12]: bluefs mount'

  - id: ceph.aio-limit
    severity: critical
    layer: storage
    title: The kernel gives an OSD no more contexts for asynchronous I/O
    pattern: /io_setup\(2\) failed with EAGAIN/
    hints: [io_setup(2) failed with EAGAIN]
    says: fs.aio-max-nr is used up
    symptom: Some OSDs of a host with many disks do not start, or cannot be made.
    meaning: OSDs and instances share `fs.aio-max-nr`, 65536 by default.
    now:
      - '`sysctl fs.aio-nr`; `sysctl -w fs.aio-max-nr=1048576`; start the OSD again'
    prevent: Write the value into /etc/sysctl.d.
    source: 'Ceph: src/blk/kernel/KernelDevice.cc'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bdev(0x55d0 /var/lib/ceph/osd/ceph-4/block) _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bdev(0x55d0 /var/lib/ceph/osd/ceph-4/block) open path /var/lib/ceph/osd/ceph-4/block

  - id: ceph.osd-on-ext4
    severity: critical
    layer: storage
    title: The file system of an OSD cannot hold long names
    pattern: /is unable to support max object name\[space\] len/
    hints: [unable to support max object name]
    says: the file system below the OSD takes no long object names
    symptom: The OSD ends with "File name too long".
    meaning: A FileStore OSD lies on ext4, which Ceph refuses since Jewel.
    now:
      - destructive: <<risk.osd>>
        do: 'Make the OSD anew with BlueStore, or on XFS. That destroys its data: only when it is new or the others have all copies'
      - 'For RBD alone: `osd_max_object_name_len = 256` and `osd_max_object_namespace_len = 64`'
    prevent: BlueStore on whole disks.
    source: 'Ceph: src/osd/OSD.cc'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.0 0 backend (filestore) is unable to support max object name[space] len
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.0 0 load_pgs

  - id: ceph.disk-size-differs
    severity: warning
    layer: storage
    title: An OSD and its disk disagree about the size
    pattern: /dangerous mismatch between BlueStore block device/
    hints: [dangerous mismatch between BlueStore block device]
    says: an OSD and its disk disagree about the size
    symptom: The OSD may crash later.
    meaning: Its records of free room were made for another size of the device.
    now:
      - destructive: <<risk.osd>>
        do: 'Make the OSD anew, which erases it: one at a time, after `ceph osd out ID` and when `ceph osd safe-to-destroy ID` agrees'
    prevent: Replace disks of OSDs rather than resize them.
    source: 'Ceph 18.2: messages of ceph-mgr'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] BLUESTORE_DISK_SIZE_MISMATCH: 1 OSD(s) have dangerous mismatch between BlueStore block device and free list sizes'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z bluestore(/var/lib/ceph/osd/ceph-1) _open_fm effective freelist_type = bitmap

  - id: ceph.memory-too-small
    severity: warning
    layer: storage
    title: A host has too little memory for its OSDs
    pattern: /Unable to set osd_memory_target on (?<host>\S{1,100}) to/
    hints: [Unable to set osd_memory_target]
    says: cephadm finds too little memory on {host}
    symptom: The warning comes again and again; OSDs may run out of memory.
    meaning: cephadm shares 70 % of the memory among the OSDs, after other daemons; less than the minimum of 896 MiB is left for each.
    now:
      - 'Add memory, or for this host only, whose OSDs get slower: `ceph orch host label add HOST _no_autotune_memory` and `ceph config set osd/host:HOST osd_memory_target 1G`'
    prevent: 4 GB for each OSD.
    source: 'Ceph: src/pybind/mgr/cephadm/serve.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Unable to set osd_memory_target on sto1 to 512000000: error parsing value: Value '512000000' is below minimum 939524096"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Adjusting osd_memory_target on sto1 to 4096M

  - id: ceph.osd-of-another-number
    severity: critical
    layer: storage
    title: An OSD is started on the data of another
    pattern: /OSD id (?<found>\d+) != my id (?<wanted>\d+)/
    hints: [' != my id ']
    says: osd.{wanted} finds the data of osd.{found}
    symptom: The OSD ends at its start.
    meaning: The wrong disk is mounted on its directory, or `osd_data` or `-i` names another OSD.
    now:
      - '`cat /var/lib/ceph/osd/ceph-*/whoami`; `ceph-volume lvm list`; start each under its own number'
    prevent: Let ceph-volume activate the OSDs; mount nothing by /dev/sdX.
    source: 'Ceph: src/ceph_osd.cc; seen with Ceph 18.2.7'
    matches:
      - 2026-11-21T12:03:04.123456789Z -1 OSD id 2 != my id 1
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd.2 0 log_to_monitors true

  - id: ceph.osd-replaced
    severity: warning
    layer: storage
    title: The cluster knows another OSD under this number
    pattern: '/osdmap says I am destroyed|clashes with existing osd: different fsid/'
    hints: [osdmap says I am destroyed, clashes with existing osd]
    says: an OSD is not the one in the map
    symptom: The OSD ends at its start, or stays down.
    meaning: It was destroyed or removed and its number given anew; its old disk, directory or unit is still there.
    now:
      - '`ceph osd dump | grep "^osd.N "` against `ceph-volume lvm list`'
      - destructive: <<risk.disk>>
        do: 'The old one is not needed: disable its unit; `ceph-volume lvm zap --destroy DISK` destroys what is on it'
    prevent: Wipe a disk when its OSD is removed.
    source: 'Ceph 18.2: the messages in ceph-osd and ceph-mon'
    matches:
      - 2026-11-21T12:03:04.123456789Z osd.3 120 osdmap says I am destroyed
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z osd.3 120 state: booting -> active'

  - id: ceph.journal-of-another
    severity: warning
    layer: storage
    title: The journal of an OSD is not its own
    pattern: /ondisk fsid (?!0{8})[\da-f-]{36} doesn't match expected [\da-f-]{36}, invalid \(someone else/
    hints: [invalid (someone else]
    says: an OSD finds the journal of another
    symptom: The OSD does not start. While a new OSD is made the line is harmless.
    meaning: The link `journal` names /dev/sdX, and the disks got other letters at the boot; or the partition is left from an earlier OSD.
    now:
      - '`ls -l /var/lib/ceph/osd/ceph-N/journal`; link it to its partition in /dev/disk/by-partuuid'
    prevent: Name disks by id, never by letter.
    source: 'Ceph: src/os/filestore/FileJournal.cc'
    matches:
      - "2026-11-21T12:03:04.123456789Z journal FileJournal::open: ondisk fsid 4f1c0a2e-1111-2222-3333-444455556666 doesn't match expected 5f1c0a2e-1111-2222-3333-444455556666, invalid (someone else's?) journal"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z journal check: ondisk fsid 00000000-0000-0000-0000-000000000000 doesn't match expected 4f1c0a2e-1111-2222-3333-444455556666, invalid (someone else's?) journal"

  - id: ceph.of-another-cluster
    severity: warning
    layer: storage
    title: A disk or daemon belongs to another cluster
    pattern: /No cluster conf found in \/etc\/ceph with fsid|(?:handle_command|preprocess_boot|preprocess_beacon|drop message) on fsid [\da-f-]{36} != (?!0{8})/
    hints: [No cluster conf found in, ' on fsid ']
    says: the fsid is not that of this cluster
    symptom: OSDs are not activated, or stay down.
    meaning: The cluster was made anew and got a new fsid; the disk or directory of the OSD, or ceph.conf on this host, is left from the earlier one.
    now:
      - '`ceph fsid` against `fsid` in ceph.conf and /var/lib/ceph/osd/*/ceph_fsid'
      - Copy the right ceph.conf; wipe an old OSD only when its data is not needed
    prevent: Wipe disks and /var/lib/ceph before a second attempt.
    source: 'Ceph 18.2: the messages in its programs; notes of operators'
    matches:
      - '2026-11-21T12:03:04.123456789Z ceph_disk.main.Error: Error: No cluster conf found in /etc/ceph with fsid 4f1c0a2e-1111-2222-3333-444455556666'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Cluster fsid: 4f1c0a2e-1111-2222-3333-444455556666'

  - id: ceph.osd-waits-to-boot
    severity: warning
    layer: storage
    title: An OSD runs and does not report itself as up
    pattern: /waiting for initial osdmap|is_healthy false -- only \d+\/\d+ up peers/
    hints: [waiting for initial osdmap, is_healthy false]
    before: crush map has features
    says: an OSD waits before it reports itself as up
    symptom: While it lasts, the OSD is down although its daemon runs.
    meaning: 'For seconds at a start that is ordinary. Up peers: it does not reach the other OSDs: a firewall on TCP 6800 to 7568, the cluster network or the MTU. Initial osdmap: the monitors do not answer, or do not let it in, as when `require_osd_release` was not raised after an upgrade.'
    now:
      - '`ceph daemon osd.N status`; `ceph osd dump | grep require_osd_release`'
      - '`nc -vz HOST 6800` to another host of OSDs, in both networks'
    prevent: Test both networks with full-sized packets.
    source: 'Ceph 16.2.15: messages of ceph-osd'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z osd.3 12 is_healthy false -- only 0/10 up peers (less than 33%)
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z osd.3 12 state: booting -> active'
      - |-
        2026-11-21T12:03:04.123456789Z osd.0 0 waiting for initial osdmap
        osd.0 4 crush map has features 288514050185494528

  - id: ceph.osd-held-down
    severity: warning
    layer: storage
    title: An OSD waits because the flag noup is set
    pattern: /osdmap NOUP flag is set, waiting for it to clear/
    hints: [osdmap NOUP flag is set]
    says: an OSD waits for the flag noup to go
    symptom: The OSD runs and stays down.
    meaning: '`noup` was set for the cluster, a host or this OSD, and is still there.'
    now:
      - '`ceph health detail` names it; `ceph osd unset noup`, or `ceph osd unset-group noup NAME`'
    prevent: End planned work with a look at `ceph -s`.
    source: https://github.com/ceph/ceph/pull/63873
    matches:
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700 -1 osd.2 71 osdmap NOUP flag is set, waiting for it to clear
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f55aa0b1700  1 osd.2 71 state: booting -> active'
