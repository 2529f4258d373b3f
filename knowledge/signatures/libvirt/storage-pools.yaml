# Storage pools and volumes of libvirt.

signatures:
  - id: libvirt.pool-unknown
    severity: warning
    layer: service
    title: A storage pool of libvirt is not defined
    pattern: /no storage pool with matching name '(?<pool>[^']{1,200})'/
    hints: [no storage pool with matching name ']
    says: there is no pool {pool}
    symptom: No disk can be made; Vagrant, Terraform or virt-install stop.
    meaning: A new libvirt has no pool, not even default. Pools of qemu:///system and qemu:///session are apart.
    now:
      - '`virsh -c qemu:///system pool-list --all`'
      - '`virsh pool-define-as default dir --target /var/lib/libvirt/images; virsh pool-start default; virsh pool-autostart default`'
    prevent: Define the pool when the host is set up.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Storage pool not found: no storage pool with matching name 'default'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pool default started

  - id: libvirt.pool-inactive
    severity: warning
    layer: service
    title: A storage pool of libvirt is not started
    pattern: /storage pool '(?<pool>[^']{1,200})' is not active/
    hints: ["' is not active"]
    says: the pool {pool} is not active
    symptom: Guests with disks in it do not start.
    meaning: The pool has no autostart, or its directory, share or volume group was not there when libvirt started.
    now:
      - '`virsh pool-start POOL` says why; mount or make its directory first. Then `virsh pool-autostart POOL`'
    prevent: Let libvirtd start after the mounts that it needs.
    source: the messages of libvirt 11.3
    instead: [libvirt.network-inactive]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: storage pool 'default' is not active"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pool default marked as autostarted

  - id: libvirt.pool-twice
    severity: warning
    layer: service
    title: Another pool has this directory or name
    pattern: "/Storage source conflict with pool: '(?<pool>[^']{1,200})'|operation failed: pool '[^']{1,200}' already exists/"
    hints: ["Storage source conflict with pool: '", "operation failed: pool '"]
    says: the pool clashes with {pool}
    symptom: The pool is not defined.
    meaning: A directory belongs to one pool only. virt-install and virt-manager make a pool by themselves for each directory in which they find a disk.
    now:
      - '`virsh pool-list --all; virsh pool-dumpxml POOL`: use that pool'
      - destructive: <<risk.records>>
        do: Or `virsh pool-destroy POOL; virsh pool-undefine POOL`, which keep its files; `pool-delete` does not
    prevent: Name the existing pool in the tool.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: operation failed: Storage source conflict with pool: 'images'"
      - "2026-11-21T12:03:04.123456789Z error: operation failed: pool 'default' already exists with uuid 5c1d7a90"
      - "2026-11-21T12:03:04.123456789Z error: operation failed: pool 'default' already exists"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pool images defined

  - id: libvirt.pool-in-use
    severity: warning
    layer: service
    title: A storage pool is started, or not empty
    pattern: "/storage pool '[^']{1,200}' is (?:still|already) active|failed to remove pool '[^']{1,300}': Directory not empty/"
    hints: ["' is still active", "' is already active", failed to remove pool ']
    says: a storage pool is started, or not empty
    symptom: The command is refused.
    meaning: A pool is stopped with `pool-destroy`, which deletes nothing. `pool-undefine` then forgets it; `pool-delete` removes its directory, and only an empty one.
    now:
      - destructive: <<risk.records>>
        do: 'To forget it and keep the files: `virsh pool-destroy POOL; virsh pool-undefine POOL`. To read it anew: `virsh pool-refresh POOL`'
    prevent: '`virsh pool-list --all` first.'
    source: 'libvirt: storage/storage_driver.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: storage pool 'p' is still active"
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: storage pool 'p' is already active"
      - "2026-11-21T12:03:04.123456789Z error: failed to remove pool '/srv/p': Directory not empty"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z service 'x' is already active

  - id: libvirt.pool-incomplete
    severity: warning
    layer: service
    title: A storage pool lacks its target or source
    pattern: /missing storage pool (?<what>target path|source (?:host name|device name|path))/
    hints: ['missing storage pool ']
    says: the pool lacks its {what}
    symptom: The pool is not defined.
    meaning: A path without an option before it is taken for the source host. `dir` needs a target; `fs` a device too; `netfs` a host and its exported path too.
    now:
      - '`virsh pool-define-as POOL dir --target PATH`; for NFS `netfs --source-host HOST --source-path EXPORT --target PATH`. Then `pool-build`, `pool-start`, `pool-autostart`'
    prevent: Look at it with `--print-xml`.
    source: 'libvirt: conf/storage_conf.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: XML error: missing storage pool target path'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z missing storage volume

  - id: libvirt.pool-kind-missing
    severity: warning
    layer: service
    title: libvirt lacks the driver for this kind of pool
    pattern: /missing backend for pool type|missing storage backend for /
    hints: ['missing storage backend for ', missing backend for pool type]
    says: libvirt has no back end for this kind of storage
    symptom: The pool is not defined or does not start.
    meaning: Each kind of pool (rbd, zfs, gluster, iscsi) is a package of its own.
    now:
      - Install libvirt-daemon-driver-storage-KIND and restart libvirtd or virtstoraged; `virsh pool-capabilities`
    prevent: Install it on all hosts.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: missing backend for pool type 11 (zfs)'
      - '2026-11-21T12:03:04.123456789Z error: internal error: missing storage backend for network files using rbd protocol'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <pool type='zfs' supported='yes'>

  - id: libvirt.pool-directory-missing
    severity: warning
    layer: service
    title: The directory of a pool is not there
    pattern: "/(?:^error|libvirtError|Could not start storage pool): cannot open directory '(?<path>[^']{1,200})': No such file/"
    hints: [": cannot open directory '"]
    says: the directory {path} is missing
    symptom: The pool does not start.
    meaning: The pool was defined and never built, its disk is not mounted, or the directory was removed. virt-install leaves a pool for each directory from which it took an image.
    now:
      - '`virsh pool-list --all`; mount its disk, or for a new pool `virsh pool-build POOL`; `virsh pool-start POOL`'
      - destructive: <<risk.records>>
        do: 'No longer needed: `virsh pool-undefine POOL`'
    prevent: Undefine a pool before its directory is removed.
    source: the messages of libvirt 9.0
    matches:
      - "2026-11-21T12:03:04.123456789Z error: cannot open directory '/srv/images': No such file or directory"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z ls: cannot open directory '/srv/images': No such file or directory"

  - id: libvirt.pool-device-used
    severity: warning
    layer: service
    title: The device for a pool holds something else
    pattern: /' already formatted using '|forced overwrite is necessary/
    hints: ["' already formatted using '", forced overwrite is necessary]
    says: the device is formatted already
    symptom: The pool is not built.
    meaning: '`pool-build` would format it. For a volume group or file system that exists, no build is needed.'
    now:
      - '`lsblk -f DEVICE`; if that is the pool, only `virsh pool-start POOL`'
      - destructive: <<risk.disk>>
        do: '`virsh pool-build POOL --overwrite` destroys all data on the device'
    prevent: Name devices by /dev/disk/by-id.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Storage pool already built: Device '/dev/sdb' already formatted using 'xfs'"
      - 2026-11-21T12:03:04.123456789Z does not match the expected format 'LVM2_member', forced overwrite is necessary
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pool vg0 built

  - id: libvirt.pool-group-absent
    severity: warning
    layer: service
    title: The volume group of a pool is not there
    pattern: /cannot find logical volume group name '(?<group>[^']{1,200})'/
    hints: [cannot find logical volume group name ']
    says: there is no volume group {group}
    symptom: The pool does not start.
    meaning: '`<source><name>` must be the name of the group, and is the name of the pool when it is left out.'
    now:
      - '`vgs`; `virsh pool-edit POOL`'
    prevent: Give `--source-name` to `pool-define-as`.
    source: the messages in the packages of Debian 12
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: cannot find logical volume group name 'vg0'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 1 logical volume(s) in volume group "vg0" now active

  - id: libvirt.pool-too-small
    severity: warning
    layer: service
    title: A new disk is larger than the room in its pool
    pattern: /requested volume capacity will exceed the available pool space/
    hints: [requested volume capacity will exceed]
    says: the disk, once full, does not fit into its pool
    symptom: virt-install refuses or warns.
    meaning: '`size` is in GiB. The default pool is /var/lib/libvirt/images, often on a small root file system.'
    now:
      - '`virsh pool-refresh POOL; virsh pool-info POOL`; take a smaller size or another directory'
      - '`--check disk_size=off` goes on; the guest is paused when the pool is full'
    prevent: A file system of its own for the disks of guests.
    source: 'virt-manager 4.1: virtinst/storage.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z ERROR    The requested volume capacity will exceed the available pool space when the volume is fully allocated.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Allocating the requested volume capacity

  - id: libvirt.volume-too-large
    severity: warning
    layer: service
    title: A new volume does not fit into its pool
    pattern: '/cannot allocate (?<bytes>\d{1,20}) bytes in file ''[^'']{1,300}'': No space left/'
    hints: ['cannot allocate ']
    says: a new volume does not fit into its pool
    symptom: The volume is not made.
    meaning: A raw volume takes all its room at once, and the file system has less.
    now:
      - '`virsh pool-info POOL`; take a smaller size, or `--format qcow2`, or `--allocation 0`'
    prevent: Watch the room of thin volumes.
    source: 'libvirt: storage/storage_util.c; seen with libvirt 11.3'
    instead: [host.disk-full]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: cannot allocate 989560464998400 bytes in file '/srv/p/v5': No space left on device"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cannot allocate memory

  - id: libvirt.volume-unknown
    severity: warning
    layer: service
    title: libvirt does not know a volume
    pattern: '/Storage volume not found: no storage vol with matching|is not managed by libvirt\. Remove it manually/'
    hints:
      - 'Storage volume not found: no storage vol with matching'
      - is not managed by libvirt. Remove it manually
    says: the file is in no pool that libvirt has read
    symptom: The disk is not found, or is not removed with its guest.
    meaning: The file was copied or removed behind the back of libvirt, or its directory is no active pool.
    now:
      - '`virsh pool-refresh POOL; virsh vol-list POOL`'
      - 'The file is gone: put it back, or take the disk out with `virsh edit NAME`'
    prevent: Refresh the pool after copying files into it.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Storage volume not found: no storage vol with matching path '/srv/a.qcow2'"
      - "2026-11-21T12:03:04.123456789Z error: Storage volume 'vda'(/srv/a.img) is not managed by libvirt. Remove it manually."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Vol a.qcow2 created

  - id: libvirt.volume-name
    severity: warning
    layer: service
    title: The name of a new volume or snapshot is taken or not allowed
    pattern: /storage volume '[^']{1,200}' exists already|volume name '[^']{1,300}' cannot contain '\/'|domain moment \S{1,200} already exists|invalid snapshot name '|external destination file for disk \w{1,20} already exists/
    hints:
      - "' exists already"
      - volume name '
      - 'domain moment '
      - invalid snapshot name '
      - external destination file for disk
    says: the name of a new volume or snapshot is taken or not allowed
    symptom: The command is refused.
    meaning: It is left from an earlier try, or a path was given where a name belongs. A volume outlives the guest that was undefined.
    now:
      - '`virsh vol-list POOL`, `virsh snapshot-list NAME`; take another name. If the file was removed by hand: `virsh pool-refresh POOL`'
    prevent: Put the date into names.
    source: 'libvirt: storage/storage_driver.c, conf/virdomainmomentobjlist.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: storage volume 'v1' exists already"
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: volume name '/srv/p/v3' cannot contain '/'"
      - '2026-11-21T12:03:04.123456789Z error: operation failed: domain moment s1 already exists'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z user 'x' exists already

  - id: libvirt.volume-would-shrink
    severity: warning
    layer: service
    title: A resize would make a volume smaller
    pattern: /shrink capacity below current capacity|shrink capacity below existing allocation/
    hints: [shrink capacity below current capacity, shrink capacity below existing allocation]
    says: the new size is below the present one
    symptom: The volume keeps its size.
    meaning: The size is the new total, and bytes when it has no unit.
    now:
      - '`virsh vol-resize VOLUME 40G --pool POOL`, or `--delta` for an amount to add. `--shrink` cuts off data'
    prevent: Always write the unit.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z shrink capacity below current capacity unless shrink flag explicitly specified
      - 2026-11-21T12:03:04.123456789Z can't shrink capacity below existing allocation
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Size of volume 'a.qcow2' successfully changed
