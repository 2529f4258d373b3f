# ceph-volume preparing, activating and erasing the disks of OSDs.

signatures:
  - id: ceph.device-not-there
    severity: warning
    layer: storage
    title: ceph-volume is given something that is no disk
    pattern: '/RuntimeError: Error: \[''lsblk: (?<disk>\S{1,200}): not a block device|RuntimeError: could not find (?<part>db|wal|block) with uuid/'
    hints: [': not a block device', 'RuntimeError: could not find ']
    says: 'ceph-volume does not find a device: {disk}{part}'
    symptom: The OSD is not made, wiped or activated.
    meaning: 'The disk has another name on this host, is not passed into the container, or GROUP/VOLUME names no active logical volume. With uuid: the device for the database or log of the OSD is gone or hidden.'
    now:
      - '`lsblk`; `lvs`; `ceph-volume inventory`; `vgchange -ay GROUP`'
    prevent: Name disks by /dev/disk/by-id.
    source: 'Ceph: src/ceph-volume/ceph_volume/util/disk.py, devices/lvm/activate.py; seen with Ceph 18.2.7'
    matches:
      - "2026-11-21T12:03:04.123456789Z -->  RuntimeError: Error: ['lsblk: /dev/sdz: not a block device']"
      - '2026-11-21T12:03:04.123456789Z RuntimeError: could not find db with uuid 3c1f'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z  stderr: lsblk: vg/lv: not a block device'

  - id: ceph.device-refused
    severity: warning
    layer: storage
    title: ceph-volume does not take a device
    pattern: /is a partition, please pass|Unable to proceed with non-existing device|A vg\/lv path or an existing device is needed|skipping \S{1,200}, it is already prepared/
    hints:
      - is a partition, please pass
      - with non-existing device
      - A vg/lv path or an
      - it is already prepared
    says: a device is refused for an OSD
    symptom: No OSD is made.
    meaning: 'ceph-volume wants a whole disk that exists on this host, or a logical volume written as GROUP/VOLUME. Partitions, loop devices and maps of multipath need a logical volume on them first. Already prepared: it holds an OSD, perhaps of an earlier cluster.'
    now:
      - destructive: <<risk.disk>>
        do: 'A partition, loop or multipath device that `lsblk -f` shows as empty: `vgcreate GROUP DEVICE`, `lvcreate -l 100%FREE -n osd GROUP`; then name `GROUP/osd`'
      - 'Already prepared: a running OSD gives this message too. Compare the cluster fsid in `ceph-volume lvm list DEVICE` with `ceph fsid`. If they match, keep the disk, and activate the OSD if it is down'
      - destructive: <<risk.disk>>
        do: 'Only if the fsid is that of a retired cluster, or the OSD is stopped and `ceph osd safe-to-destroy ID` agrees: `ceph-volume lvm zap --destroy DEVICE`'
    prevent: Give Ceph whole, empty disks.
    source: 'Ceph 18.2: the messages of ceph-volume'
    matches:
      - '2026-11-21T12:03:04.123456789Z ceph-volume lvm batch: error: /dev/sdb1 is a partition, please pass LVs or raw block devices'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> ceph-volume lvm prepare successful for: /dev/sdb'

  - id: ceph.disk-not-free
    severity: warning
    layer: storage
    title: Ceph does not take a disk
    pattern: '/[Dd]evice (?<disk>\/dev\/\S+) (?:is not available|already (?:has|in use))|Has a FileSystem|Insufficient space \(<|has BlueStore device label|LVM detected|Device (?<used>\/dev\/\S{1,100}) has (?:a filesystem|partitions)|All data devices are unavailable|Created no osd\(s\) on host|Error: Device is mounted: (?<mounted>\/dev\/\S{1,100})|Device \/dev\/\S{1,100} has bluestore signature/'
    hints:
      - has bluestore signature
      - 'Device is mounted: '
      - is not available
      - Has a FileSystem
      - Insufficient space (<
      - BlueStore device label
      - LVM detected
      - 'already '
      - ' has a filesystem'
      - ' has partitions'
      - All data devices are unavailable
      - Created no osd(s)
    programs: /ceph|rook|(?!)/
    says: Ceph does not take the disk {disk}{used}{mounted}
    symptom: No OSD is made on it.
    meaning: Mostly it has partitions, a file system, LVM or an earlier OSD; Ceph takes empty disks of 5 GB and more only.
    now:
      - '`ceph orch device ls --wide` says why; `lsblk -f DISK` and `ceph-volume lvm list` show what is on it, perhaps an OSD in use'
      - destructive: <<risk.disk>>
        do: 'Only if nobody needs it, for this erases the disk for good: `ceph orch device zap HOST DISK --force`, or `ceph-volume lvm zap --destroy DISK`'
    prevent: Wipe disks when they change hosts.
    source: 'Ceph manual: cephadm, OSD service; ceph-volume lvm zap'
    matches:
      - '2026-11-21T12:03:04.123456789Z RuntimeError: Device /dev/sdb has bluestore signature.'
      - '2026-11-21T12:03:04.123456789Z ceph-disk: Error: Device is mounted: /dev/sdb1'
      - '2026-11-21T12:03:04.123456789Z -->  RuntimeError: Device /dev/sdc has a filesystem.'
      - 2026-11-21T12:03:04.123456789Z Created no osd(s) on host osd1; already created?
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Running command: vgcreate ceph-1 /dev/sdb'

  - id: ceph.disk-has-partition-table
    severity: warning
    layer: storage
    title: A disk for a new OSD has a partition table
    pattern: '/GPT headers found, they must be removed on: (?<disk>\S+)/'
    hints: [GPT headers found]
    says: '{disk} has a partition table'
    symptom: No OSD is made on it.
    meaning: The disk was used before. ceph-volume takes no whole disk with a GPT, even an empty one.
    now:
      - '`lsblk -f /dev/DISK`: is it the right one, and unused?'
      - destructive: <<risk.disk>>
        do: '`ceph-volume lvm zap --destroy /dev/DISK` or `sgdisk --zap-all /dev/DISK`: both destroy what is on it'
    prevent: Wipe disks before they are given to Ceph.
    source: 'Ceph 16.2.15: ceph_volume/util/arg_validators.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ceph-volume lvm create: error: GPT headers found, they must be removed on: /dev/sdb'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z GPT data structures destroyed! You may now partition the disk using fdisk or

  - id: ceph.device-too-small
    severity: warning
    layer: storage
    title: A disk has too little room for the OSD or its database
    pattern: /block\.(?:db|wal) sizes must be larger than 2GB|Unable to allocate size \([^\n]{0,200}\), not enough free space|bytes\) are free/
    hints: [' sizes must be larger than 2GB', Unable to allocate size (, bytes) are free]
    says: a disk has too little room for the OSD or its database
    symptom: No OSD is made.
    meaning: The fast disk is shared among the OSDs, and `block_db_size` times their number does not fit. Volumes of OSDs that were removed may still lie on it.
    now:
      - '`vgs; lvs`; `ceph-volume lvm list` tells which are in use'
      - 'Lower `block_db_size`, or leave it out: the disk is then shared evenly'
    prevent: '`ceph-volume lvm batch --report` first.'
    source: 'Ceph 18.2: ceph_volume/util/prepare.py; Ceph 18.2: ceph_volume/exceptions.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z RuntimeError: block.db sizes must be larger than 2GB, detected: 1024.00 MB'
      - '2026-11-21T12:03:04.123456789Z RuntimeError: Unable to allocate size (100.00 GB), not enough free space (60.00 GB)'
      - "2026-11-21T12:03:04.123456789Z RuntimeError: Can't convert 100.00 GB to free extents, only 1279 (5364514816 bytes) are free"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> passed data devices: 4 physical, 0 LVM'

  - id: ceph.osd-id-refused
    severity: warning
    layer: storage
    title: ceph-volume gets no number for a new OSD
    pattern: /Unable to create a new OSD id|The osd ID (?<osd>\d+) is already in use or does not exist|bootstrap-osd keyring not found/
    hints:
      - Unable to create a new OSD id
      - is already in use or does not exist
      - bootstrap-osd keyring not found
    says: the monitors give no number for a new OSD {osd}
    symptom: The OSD is not made.
    meaning: '/var/lib/ceph/bootstrap-osd/ceph.keyring is missing on this host or is of an earlier cluster, or the monitors are not reached. With --osd-id: that OSD is not marked as destroyed.'
    now:
      - '`ceph auth get client.bootstrap-osd -o /var/lib/ceph/bootstrap-osd/ceph.keyring`'
      - '`ceph -s -n client.bootstrap-osd -k /var/lib/ceph/bootstrap-osd/ceph.keyring` must answer on this host'
      - Run ceph-volume as root; with cephadm use `ceph orch daemon add osd HOST:/dev/DISK` instead
    prevent: Copy ceph.conf and this keyring to each new host.
    source: 'Ceph: src/ceph-volume/ceph_volume/util/prepare.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z -->  RuntimeError: Unable to create a new OSD id'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> ceph-volume lvm create successful for: /dev/sdc'

  - id: ceph.volume-without-conf
    severity: warning
    layer: storage
    title: ceph-volume finds no ceph.conf
    pattern: /No valid ceph configuration file was loaded/
    hints: [No valid ceph configuration file was loaded]
    says: ceph-volume finds no ceph.conf
    symptom: No OSD is made.
    meaning: The host has not been given the file, or it has no `fsid`.
    now:
      - Copy /etc/ceph/ceph.conf from a monitor, and write `ceph auth get client.bootstrap-osd` into /var/lib/ceph/bootstrap-osd/ceph.keyring
    prevent: Both files on a host before its first OSD.
    source: 'Ceph 18.2: ceph_volume/__init__.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z -->  RuntimeError: No valid ceph configuration file was loaded.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> ceph-volume lvm prepare successful for: /dev/sdb'

  - id: ceph.default-keyring-tried
    severity: info
    layer: storage
    noise: true
    title: ceph-volume looks for its key in /etc too
    pattern: /unable to find a keyring on \/etc\/(?:ceph|pve\/priv)\/+ceph\.client\.bootstrap-osd\./
    hints: [ceph.client.bootstrap-osd.]
    says: ceph-volume finds no key in /etc
    symptom: None.
    meaning: 'The line also comes when all goes well: the key that counts is /var/lib/ceph/bootstrap-osd/ceph.keyring.'
    now:
      - If no OSD is made, read the lines after it
    prevent: Nothing.
    source: 'Ceph: src/auth/KeyRing.cc; ianepreston/blog: posts/2023-02-05-proxmox-ceph.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/pve/priv/ceph.client.bootstrap-osd.keyring: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/ceph/ceph.client.bootstrap-osd.keyring,/etc/ceph/keyring.bin,: (2) No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /var/lib/ceph/bootstrap-osd/ceph.keyring: (2) No such file or directory'

  - id: ceph.tool-needs-root
    severity: warning
    layer: storage
    title: cephadm or ceph-volume runs without root
    pattern: '/SuperUserError: This command needs|cephadm should be run as root/'
    hints: ['SuperUserError: This command', cephadm should be run as root]
    says: a tool of Ceph needs root
    symptom: The command is refused; nothing has changed.
    meaning: It was started without sudo.
    now:
      - Repeat it with `sudo`
    prevent: Give the user of the deployment sudo.
    source: 'Ceph: src/cephadm/cephadm.py, src/ceph-volume/ceph_volume/decorators.py; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z -->  SuperUserError: This command needs to be executed with sudo or as root'
      - '2026-11-21T12:03:04.123456789Z ERROR: cephadm should be run as root'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cephadm runs as root

  - id: ceph.disk-tool-gone
    severity: warning
    layer: storage
    title: ceph-disk no longer exists
    pattern: "/ceph-disk: (?:command )?not found|Could not locate executable 'ceph-disk'/"
    hints: ['ceph-disk: command not found', 'ceph-disk: not found', executable 'ceph-disk']
    instead: [system.program-missing]
    says: ceph-disk no longer exists
    symptom: No OSD is made or listed.
    meaning: It was removed in Nautilus; the guide or the tool is older.
    now:
      - destructive: <<risk.disk>>
        do: 'New OSDs: `ceph-volume lvm create --data DISK`, which overwrites it. Old ones: `ceph-volume simple scan`, then `ceph-volume simple activate --all`'
    prevent: Follow the guide of your release.
    source: 'Ceph 18.2: ceph_volume/devices/simple'
    matches:
      - '2026-11-21T12:03:04.123456789Z bash: ceph-disk: command not found'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ceph-volume lvm list

  - id: ceph.osd-not-activated
    severity: critical
    layer: storage
    title: The data of an OSD is not found
    pattern: /missing 'type' file and unable to infer osd type|could not find a bluestore OSD to activate|OSD data directory \S{1,200} does not exist; bailing out/
    hints: [does not exist; bailing out, missing 'type' file and unable, could not find a bluestore OSD]
    says: the data of an OSD is not found
    symptom: The OSD does not start, mostly after a reboot.
    meaning: "The directory of an OSD is a tmpfs that ceph-volume fills at boot from its logical volume. It was not activated, the disk is gone or hidden by a filter in lvm.conf; or the unit is left over from an OSD that was replaced. Missing 'type' file: also when the directory belongs to root, or `--mkfs` never ran."
    now:
      - '`lsblk`; `ceph-volume lvm list`'
      - 'It is listed: `ceph-volume lvm activate --all`; cephadm: `ceph cephadm osd activate HOST`'
      - 'It was replaced: `systemctl disable ceph-volume@lvm-N-FSID`'
    prevent: Let the filter of LVM pass the disks of Ceph; remove the units with the OSD.
    source: 'Ceph 16.2.15: ceph_volume/devices/lvm/activate.py; messages in ceph-osd'
    matches:
      - 2026-11-21T12:03:04.123456789Z OSD data directory /var/lib/ceph/osd/ceph-3 does not exist; bailing out.
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 missing 'type' file and unable to infer osd type
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 missing 'type' file, inferring bluestore from block symlink
      - '2026-11-21T12:03:04.123456789Z --> RuntimeError: could not find osd.3 with osd_fsid 5d1c3a52-8a0f-4c0e-9f0a-3f1b2c4d5e6f'

  - id: ceph.osd-unit-without-volume
    severity: warning
    layer: storage
    title: ceph-volume finds no volume for an OSD that it is to activate
    pattern: /could not find osd\.(?<osd>\d+) with (?:osd_)?fsid/
    hints: [could not find osd.]
    says: ceph-volume finds no volume of OSD {osd} with this fsid
    symptom: None if that OSD was replaced or removed; else it stays down.
    meaning: A healthy host writes this at every boot, up to 30 times, when the unit of an OSD that was replaced or removed is still enabled. Only if the cluster still has an OSD with this fsid is its disk gone, late, or hidden by a filter in lvm.conf.
    now:
      - '`ceph osd dump | grep FSID`, with the fsid of the line. Nothing: the unit is left over; `systemctl disable --now ceph-volume@lvm-N-FSID`, which touches no data'
      - 'The cluster has it: `lsblk`; `ceph-volume lvm list`; when the disk is back, `ceph-volume lvm activate --all`'
    prevent: Disable the unit of ceph-volume when an OSD is removed.
    source: 'Ceph: ceph_volume/devices/lvm/activate.py, ceph_volume/systemd/main.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z --> RuntimeError: could not find osd.3 with osd_fsid 5d1c3a52-8a0f-4c0e-9f0a-3f1b2c4d5e6f'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> ceph-volume lvm activate successful for osd ID: 3'

  - id: ceph.activate-needs-ids
    severity: warning
    layer: storage
    title: ceph-volume does not find the OSD
    pattern: /please provide the osd_fsid too|Please provide both osd_id and osd_fsid|No valid Ceph lvm devices found|did not find any matching OSD to activate/
    hints:
      - please provide the osd_fsid too
      - Please provide both osd_id and osd_fsid
      - No valid Ceph lvm devices found
      - did not find any matching OSD to activate
    says: ceph-volume does not find the OSD
    symptom: The OSD is not started, or not listed.
    meaning: It needs the number and the UUID of the OSD, which stand in the tags of its logical volume. It sees none when a filter in lvm.conf hides the disk, or when the OSD is raw or was made by ceph-disk.
    now:
      - '`ceph-volume lvm list`; `ceph-volume raw list`; `pvs`'
      - '`ceph-volume lvm activate --all`; under cephadm: `ceph cephadm osd activate HOST`. Do not prepare or zap the disk: that erases it'
    prevent: Let the filter of LVM pass the disks of OSDs.
    source: 'Ceph 18.2: ceph_volume/devices/lvm/activate.py; Ceph 18.2: ceph_volume/devices/lvm/listing.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z RuntimeError: could not activate osd.3, please provide the osd_fsid too'
      - 2026-11-21T12:03:04.123456789Z --> No valid Ceph lvm devices found
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> ceph-volume lvm activate successful for osd ID: 3'

  - id: ceph.zap-refused
    severity: warning
    layer: storage
    title: A disk that is to be erased is in use
    pattern: '/Unable to zap: device ''(?<disk>[\w./@:+-]{1,120})'' on|could not complete wipefs on device|failed to wipefs device, will try again/'
    hints: [failed to wipefs device, "Unable to zap: device '", could not complete wipefs on device]
    says: 'a disk that is to be erased is in use: {disk}'
    symptom: The disk stays as it is.
    meaning: 'An OSD still runs on it, or it is mounted or mapped by LVM, multipath or RAID. Make sure that it is the disk you mean: names change at a reboot. The mapping of an earlier OSD can outlive its volume: `lsblk` shows it, `dmsetup remove NAME` ends it.'
    now:
      - '`lsblk DISK`; `ceph-volume lvm list`'
      - destructive: <<risk.osd>>
        do: 'An OSD that is to go: `ceph orch osd rm ID --zap` moves its data away and then erases it'
      - destructive: <<risk.disk>>
        do: 'No OSD runs on it any more, and `lsblk` still shows a ceph-… volume: `dmsetup remove NAME` frees the disk. For a map of multipath: `multipath -f NAME`. Then zap again, which erases it'
    prevent: Remove the OSD first, then erase its disk.
    source: 'Ceph 16.2: mgr/cephadm/module.py; Ceph 18.2: ceph_volume/devices/lvm/zap.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z --> failed to wipefs device, will try again to workaround probable race condition
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Unable to zap: device '/dev/sdb' on ceph2 has 1 active OSD (osd.3). Use 'ceph orch osd rm' first."
      - '2026-11-21T12:03:04.123456789Z RuntimeError: could not complete wipefs on device: /dev/sdb'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> Zapping successful for: <Raw Device: /dev/sdb>'

  - id: ceph.nothing-to-zap
    severity: warning
    layer: storage
    title: ceph-volume finds no volume of this OSD
    pattern: /Unable to find any LV for zapping OSD/
    hints: [any LV for zapping OSD]
    says: no logical volume of this OSD is found
    symptom: Nothing is wiped.
    meaning: The OSD is on another host, is wiped already, or was made without LVM; or its disk is dead.
    now:
      - '`ceph-volume lvm list`; `ceph-volume raw list`'
      - destructive: <<risk.disk>>
        do: 'By its path, which erases that disk for good: `ceph-volume lvm zap --destroy DISK`'
    prevent: Note host and disk with `ceph osd metadata N` before removing an OSD.
    source: 'Ceph: src/ceph-volume/ceph_volume/devices/lvm/zap.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z -->  RuntimeError: Unable to find any LV for zapping OSD: 3'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z --> Zapping successful for OSD: 3'

  - id: ceph.lvm-refuses-disk
    severity: warning
    layer: storage
    title: LVM does not take the disk of a new OSD
    pattern: '/--> +RuntimeError: command returned non-zero exit status: 5\b/'
    hints: ['non-zero exit status: 5']
    says: a command of LVM fails under ceph-volume
    symptom: The OSD is not made.
    meaning: 'Mostly the disk has remains of an earlier OSD or attempt: a volume group, a mapping, or a partition table. The line of vgcreate or lvcreate says which.'
    now:
      - '`lsblk DISK; pvs`; a mapping that is left over: `dmsetup remove NAME`'
      - destructive: <<risk.disk>>
        do: 'Only when nothing on the disk is needed: `ceph-volume lvm zap --destroy DISK`'
    prevent: Erase a disk before it is used again.
    source: lvm(8), exit status; reports of operators
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z -->  RuntimeError: command returned non-zero exit status: 5'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z -->  RuntimeError: command returned non-zero exit status: 1'
