# Disks that hosts share or hand over: LVM locks, SCSI reservations, GFS2 and ZFS.

signatures:
  - id: storage.group-needs-lock-manager
    severity: warning
    layer: storage
    title: The volume group is marked as shared, and no lock manager runs
    pattern: '/Skipping clustered volume group|lock skipped: lockspace is not started|lock failed: lockspace is inactive/'
    hints: [Skipping clustered volume group, lockspace is not started, lockspace is inactive]
    says: the volume group is marked as shared, and no lock manager runs
    symptom: Its volumes are not listed or activated.
    meaning: It was made for clvmd or lvmlockd. They do not run here, or the disk came from a cluster.
    now:
      - 'In a cluster: start dlm and lvmlockd, then `vgchange --lock-start`'
      - 'Only when no other host can reach the disk, or data is destroyed: take the mark off, as lvmlockd(8) describes (`vgchange --locktype none`; for clvmd `vgchange -cn`)'
    prevent: Let the cluster start the lock manager before the group.
    source: 'lvm2: daemons/lvmlockd/lvmlockd-core.c; messages of lvm; LVM2 2.02.186: its messages'
    matches:
      - 2026-11-21T12:03:04.123456789Z   Skipping clustered volume group vg0
      - '2026-11-21T12:03:04.123456789Z   VG vg0 lock skipped: lockspace is not started.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   VG vg0 starting dlm lockspace

  - id: storage.lock-daemon-off
    severity: warning
    layer: storage
    title: LVM is to use lvmlockd, which is off
    pattern: '/WARNING: lvmlockd process is not running|Using a shared lock type requires lvmlockd/'
    hints: [lvmlockd process is not running, shared lock type requires lvmlockd]
    says: lvmlockd does not run, or is not switched on
    symptom: Shared groups cannot be made, changed or activated; local ones are still read.
    meaning: 'Not running: lvm.conf has `use_lvmlockd = 1`, and the daemon is stopped, as it is before the cluster has started it. Requires: `--shared` was given while that option is 0.'
    now:
      - 'In a cluster: `use_lvmlockd = 1` on all hosts, and start dlm and lvmlockd'
      - 'No shared groups: `use_lvmlockd = 0`'
    prevent: Let the cluster start dlm, lvmlockd and the group in this order.
    source: 'LVM2: lib/locking/lvmlockd.c, tools/toollib.c; seen with LVM 2.03.31'
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: lvmlockd process is not running.'
      - 2026-11-21T12:03:04.123456789Z   Using a shared lock type requires lvmlockd (lvm.conf use_lvmlockd.)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z lvmlockd started

  - id: storage.no-system-id
    severity: warning
    layer: storage
    title: LVM gets no name for this host
    pattern: /Unrecognised system_id_source|No system ID found from system_id_source/
    hints: [Unrecognised system_id_source, No system ID found from]
    says: LVM has no system ID
    symptom: Groups that have an owner cannot be used on this host.
    meaning: '`system_id_source` has a word that LVM does not know (the host name is "uname"), or its source is empty.'
    now:
      - '`system_id_source = "uname"` in global; `lvm systemid` must print the name; rebuild the initramfs'
    prevent: Check `lvm systemid` on each host.
    source: 'LVM2: lib/commands/toolcontext.c; seen with LVM 2.03.31'
    audit: [SU10]
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Unrecognised system_id_source "hostname".'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   system ID: ctl1'

  - id: storage.group-of-another-host
    severity: warning
    layer: storage
    title: A volume group belongs to another host
    pattern: /Cannot access VG (?<group>\S{1,100}) with system ID/
    hints: ['Cannot access VG ']
    says: volume group {group} has the system ID of another host
    symptom: LVM does not use the group on this host.
    meaning: In a cluster that is right on each member where the group is not active. Else the host was renamed, the disk comes from another one, or `system_id_source = "uname"` is missing in lvm.conf here.
    now:
      - '`vgs --foreign -o+systemid`; `lvm systemid`'
      - 'Under Pacemaker move the resource. Else, only when no other host uses the group: `vgchange --config ''local/extra_system_ids=["OLD"]'' --systemid NEW GROUP`'
    prevent: The same `system_id_source` on all members.
    source: 'LVM2: lvmsystemid(7)'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cannot access VG shared with system ID ctl2 with local system ID ctl1.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Volume group "shared" successfully created with system ID ctl1

  - id: storage.reservation-conflict
    severity: warning
    layer: storage
    title: Another host has reserved the disk
    pattern: /\bsd \d[\d:]{5,20} (?:\[\w+\] )?reservation conflict|reservation conflict error, dev/
    hints: [reservation conflict]
    says: another host has reserved the disk
    symptom: Writes to the disk fail.
    meaning: A cluster fenced this host by SCSI reservation, or an earlier user of the LUN left its key.
    now:
      - '`sg_persist --in --read-keys DISK`, `--read-reservation`. Do not clear it while another host uses the disk: it keeps two writers apart'
    prevent: A LUN for one cluster only.
    source: 'Linux 6.1: messages of scsi_mod.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: sd 4:0:0:1: reservation conflict'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: sd 4:0:0:1: [sdc] Attached SCSI disk'

  - id: storage.gfs2-withdrawn
    severity: critical
    layer: storage
    title: GFS2 has withdrawn from a file system
    pattern: '/fsid=(?<name>[\w.:-]{1,100}): (?:fatal: (?:filesystem consistency error|invalid metadata block)|about to withdraw this file system|File system withdrawn)/'
    hints:
      - 'fatal: filesystem consistency error'
      - 'fatal: invalid metadata block'
      - about to withdraw this
      - File system withdrawn
    says: GFS2 withdraws from {name}
    symptom: This host can no longer use the file system.
    meaning: 'It met an I/O error or metadata that does not fit. Likely the path to the disk failed, or a host wrote without locks or fencing: `lock_nolock`, an fsck while mounted, a split of DRBD.'
    now:
      - '`dmesg -T`: I/O errors before it? Then reboot this host'
      - destructive: <<risk.repair>>
        do: Unmount it on all hosts, save the metadata (`gfs2_edit savemeta`), then `fsck.gfs2 DEVICE`
    prevent: Working fencing; no caching of the shared disk in a hypervisor.
    source: 'Linux 6.1: messages of gfs2.ko'
    ends: never
    matches:
      - '2026-11-21T12:03:04.123456789Z gfs2: fsid=ha:data.0: fatal: filesystem consistency error'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z gfs2: fsid=ha:data.0: jid=0: Done'

  - id: storage.gfs2-too-few-journals
    severity: warning
    layer: storage
    title: GFS2 has no journal for this host
    pattern: '/can''t mount journal #\d|there are only \d+ journals \(0 - /'
    hints: ["can't mount journal #", ' journals (0 - ']
    says: GFS2 has no journal for this host
    symptom: The file system is not mounted here.
    meaning: Each host that mounts it needs a journal, and `mkfs.gfs2 -j` made fewer.
    now:
      - 'On a host that has it mounted: `gfs2_jadd -j 1 MOUNTPOINT`'
    prevent: Add the journal before the host.
    source: 'Linux 6.1: messages of gfs2.ko; gfs2_jadd(8)'
    matches:
      - "2026-11-21T12:03:04.123456789Z gfs2: fsid=ha:data.2: can't mount journal #2"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z gfs2: fsid=ha:data.0: jid=0: Looking at journal...'

  - id: storage.zfs-pool-not-imported
    severity: warning
    layer: storage
    title: A ZFS pool is not imported
    pattern: "/cannot import '(?<pool>[^']{1,100})': (?<why>no such pool available|pool was previously in use from another system)/"
    hints: [no such pool available, previously in use from another system]
    says: '{pool} is not imported: {why}'
    symptom: Its file systems are missing on this host.
    meaning: 'No such pool: its disks are not there yet, the pool is imported already, or `-d` (in Pacemaker: `importargs`) names a directory in which its devices are not. In use: it was not exported on the last host, or the hostid changed.'
    now:
      - '`zpool list`; `zpool import` lists what is found; `zpool import -d /dev/disk/by-id`'
      - '`-f` only when the other host is certainly off: two hosts destroy a pool'
    prevent: Leave out `importargs` unless it is needed; `multihost=on` on shared disks.
    source: 'OpenZFS: cmd/zpool/zpool_main.c; resource-agents: heartbeat/ZFS'
    matches:
      - "2026-11-21T12:03:04.123456789Z cannot import 'tank': no such pool available"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z no pools available to import
