# Disks, storage paths and thin pools of a Linux host that fail or fill up.

signatures:
  - id: host.disk-error
    severity: critical
    layer: host
    title: A disk gives I/O errors
    pattern: '/(?:(?:I\/O error(?!, dev sd[a-z]{1,4},? )|critical \w+ error), dev (?!loop|fd0|sr\d|nbd\d{1,3}, sector 0\b)(?<dev>[\w-]+),? sector(?! \d{1,20} op 0x[39]:)|Buffer I\/O error on dev(?:ice)? (?!loop|fd0|sr\d|nbd\d{1,3}, logical block 0, async page read|sd[a-z]{1,4}\d{0,3}, logical block \d{1,20}, async page read)(?<device>[\w-]+)|(?<nvme>nvme\d+): (?:I\/O .{1,100} timeout, (?:reset|disable) controller|controller is down)|(?=Medium|Unrec)(?<!\[sr\d\].{0,40})(?:Medium Error|Unrecovered read error)|(?<ata>ata[\d.]+): error: \{ UNC)/'
    hints:
      - I/O error
      - ' error, dev '
      - Medium Error
      - controller is down
      - 'timeout, '
      - Unrecovered read error
      - '{ UNC'
    programs: /kernel/i
    says: disk {dev}{device}{nvme}{ata} gives I/O errors
    ends: never
    symptom: Reads or writes fail. What lives on the disk may hang or turn read-only.
    meaning: 'The kernel could not read or write a block. Likely a local disk, its cable or its controller fails, or it was pulled. For iSCSI, multipath, rbd, nbd or the disk of a virtual machine, the storage behind it is away or full, or a volume was detached while in use. "Nexus": another host has reserved it.'
    now:
      - '`lsblk -o NAME,TYPE,TRAN,MODEL`: what it is. Over the network: `multipath -ll; iscsiadm -m session`, and the storage'
      - 'A local disk: `smartctl -a /dev/DEV` or `nvme smart-log /dev/DEV`'
      - '`cat /proc/mdstat; drbdadm status; ceph osd tree`: is there still a second copy'
      - 'SMART shows errors: copy what it holds, then replace the disk'
    prevent: Mirror every disk that services need; watch SMART; a RAID controller without battery must not write back.
    source: 'Linux kernel: block/blk-core.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: I/O error, dev dm-3, sector 2048 op 0x1:(WRITE)'
      - 'Nov 21 12:03:04 ctl1 kernel: Buffer I/O error on dev sda1, logical block 7, lost async page write'
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: I/O 12 QID 3 timeout, reset controller'
      - 'Nov 21 12:03:04 ctl2 kernel: I/O error, dev nvme0n1, sector 123456 op 0x1:(WRITE)'
      - 'Nov 21 12:03:04 ctl2 kernel: Buffer I/O error on dev dm-0, logical block 5, lost async page write'
      - 'Nov 21 12:03:04 ctl2 kernel: blk_update_request: critical medium error, dev sda, sector 123456'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: I/O error, dev sdb, sector 2048 op 0x0:(READ) flags 0x4200 phys_seg 1 prio class 0'
      - 'Nov 21 12:03:04 ctl1 kernel: Buffer I/O error on dev sdc, logical block 0, async page read'
      - 'Nov 21 12:03:04 ctl1 kernel: sr 1:0:0:0: [sr0] tag#0 Sense Key : Medium Error [current]'
      - 'Nov 21 12:03:04 ctl1 kernel: Buffer I/O error on dev nbd0, logical block 0, async page read'
      - 'Nov 21 12:03:04 ctl1 kernel: ata1.00: failed command: READ LOG DMA EXT'
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: I/O 12 QID 3 timeout, completion polled'
      - 'Jul 10 10:00:00 c1 kernel: blk_update_request: critical target error, dev sda, sector 2048 op 0x3:(DISCARD) flags 0x800'
      - 'Nov 21 12:03:04 ctl2 kernel: nvme nvme0: I/O queues 8/0/0'

  - id: host.disk-failing
    severity: critical
    layer: host
    title: A disk reports bad sectors or a failed check
    pattern: '/Device: (?<disk>\/dev\/\S+?),? .*(?:FAILED SMART self-check|\d+ (?:Currently unreadable|Offline uncorrectable|Total offline uncorrectable)|Failed SMART usage Attribute|SMART Failure)/'
    hints:
      - SMART self-check
      - Currently unreadable
      - ffline uncorrectable
      - SMART usage Attribute
      - SMART Failure
    says: '{disk} reports bad sectors or a failed SMART check'
    ends: never
    symptom: Nothing yet, or single reads that take seconds.
    meaning: The disk found sectors that it cannot read, or a value beyond its own limit.
    now:
      - '`smartctl -a DISK`; copy or rebalance its data away now'
      - 'Ceph: `ceph osd out N`, and replace it when `ceph osd safe-to-destroy N` agrees'
    prevent: smartd with a mail address; disks replaced at the first unreadable sectors.
    source: 'smartmontools: smartd.cpp; smartd.conf(5)'
    matches:
      - 'Nov 21 12:03:04 ctl1 smartd[12]: Device: /dev/sda [SAT], 8 Currently unreadable (pending) sectors'
      - 'Nov 21 12:03:04 ctl1 smartd[12]: Device: /dev/sdb, FAILED SMART self-check. BACK UP DATA NOW!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 smartd[12]: Device: /dev/sda [SAT], SMART Usage Attribute: 194 Temperature changed from 30 to 31'

  - id: host.disk-or-path-error
    severity: warning
    layer: host
    title: A disk, or one path to a volume, gives I/O errors
    pattern: '/I\/O error, dev (?<dev>sd[a-z]{1,4}),? sector(?! \d{1,20} op 0x[39]:)|Buffer I\/O error on dev(?:ice)? (?<read>sd[a-z]{1,4}\d{0,3}), logical block \d{1,20}, async page read|(?<ata>ata[\d.]{1,8}): failed command: (?:READ|WRITE)(?! LOG)|rejecting I\/O to offline device/'
    hints: [I/O error, 'failed command: ', rejecting I/O to offline]
    programs: /kernel/i
    says: disk or path {dev}{read}{ata} gives I/O errors
    symptom: None if another path, a mirror or a second try takes the request. Else reads or writes fail.
    meaning: A local disk, its cable or its controller fails, or it was pulled. Under multipath it is one path, and passive paths give such lines while all is well. For iSCSI or the disk of a virtual machine, the storage behind it is away, or a volume was detached while in use.
    now:
      - '`lsblk -o NAME,TYPE,TRAN,MODEL`: what it is. With `mpath` below it: `multipath -ll` must show another path as active and ready'
      - 'A local disk: `smartctl -a /dev/DEV`. It shows errors: copy what the disk holds, then replace it'
      - '`cat /proc/mdstat; drbdadm status; ceph osd tree`: is there still a second copy'
    prevent: Mirror every disk that services need, and watch SMART and the number of paths.
    source: 'Linux kernel: block/blk-mq.c, fs/buffer.c, drivers/ata/libata-eh.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: I/O error, dev sdb, sector 2048 op 0x0:(READ) flags 0x4200 phys_seg 1 prio class 0'
      - 'Nov 21 12:03:04 ctl1 kernel: Buffer I/O error on dev sdc, logical block 0, async page read'
      - 'Nov 21 12:03:04 ctl1 kernel: ata1.00: failed command: READ FPDMA QUEUED'
      - 'Nov 21 12:03:04 ctl1 kernel: sd 3:0:0:1: rejecting I/O to offline device'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: I/O error, dev dm-3, sector 2048 op 0x1:(WRITE)'
      - 'Nov 21 12:03:04 ctl1 kernel: ata1.00: failed command: READ LOG DMA EXT'

  - id: host.path-failed
    severity: warning
    layer: storage
    title: A path to the storage failed
    pattern: '/multipath: (?:\d+:\d+: )?Failing path (?<device>[\d:]+)|(?<name>\w+): remaining active paths: (?<left>\d+)|checker failed path (?<number>[\d:]{3,12}) in map|(?<disk>\bsd[a-z]{1,4}) - \w{1,20} checker reports path is down/'
    hints: [checker failed path, checker reports path is down, 'Failing path ', remaining active paths]
    says: a path to a disk failed ({device}{name}{number}{disk})
    symptom: None while another path is left; with none disks of instances hang.
    meaning: 'A cable, a switch, a controller of the storage, or its target was restarted. For ever on all paths of one map: the volume was unmapped on the array, and its devices were left here.'
    now:
      - '`multipath -ll`; `iscsiadm -m session`, or the ports of the fibre channel: `cat /sys/class/fc_host/*/port_state`'
    prevent: Paths over separate switches.
    source: 'Linux: drivers/md/dm-mpath.c; multipath(8)'
    atLeast: 2
    matches:
      - 'Nov 21 12:03:04 ctl1 multipathd[900]: checker failed path 8:16 in map mpatha'
      - 'Nov 21 12:03:04 ctl1 multipathd[900]: mpatha: sdb - tur checker reports path is down'
      - 'Nov 21 12:03:04 ctl1 kernel: device-mapper: multipath: 253:3: Failing path 8:16.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 multipathd[900]: mpatha: sdb - tur checker reports path is up'
      - 'Nov 21 12:03:04 ctl1 kernel: device-mapper: multipath: 253:3: Reinstating path 8:16.'

  - id: host.disk-answers-late
    severity: warning
    layer: host
    title: An NVMe disk answered a command late
    pattern: '/(?<disk>nvme\d{1,4}): I\/O .{1,100} timeout, (?:completion polled|aborting)/'
    hints: ['timeout, completion polled', 'timeout, aborting']
    programs: /^kernel/
    says: '{disk} answered a command late'
    symptom: Reads and writes stand still for up to 30 s.
    meaning: '"Completion polled": the command was done, and its interrupt was lost: firmware, driver or hypervisor. "Aborting": the disk is overloaded, does not wake from its saving of power, or fails.'
    now:
      - '`nvme smart-log /dev/DISK`; newer firmware. Try `nvme_core.default_ps_max_latency_us=0` on the command line of the kernel'
    prevent: Current firmware.
    source: 'Linux 6.12: drivers/nvme/host/pci.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: I/O 12 QID 3 timeout, completion polled'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: I/O 12 QID 3 timeout, reset controller'

  - id: host.task-blocked
    severity: warning
    layer: host
    title: Processes hang in the kernel
    pattern: /\btask (?<name>\S{1,40}?)(?::\d{1,8})? blocked for more than (?<seconds>\d+) seconds/
    hints: [blocked for more than]
    vague: true
    says: '{name} hung for {seconds} s in the kernel'
    symptom: Requests hang instead of failing.
    meaning: 'A process waits for a disk, NFS or Ceph that does not answer or is overloaded: by a backup, a rebuild, or a flood of writes from the cache. In a guest: the storage of its host, or a file system frozen for a snapshot. With idle disks: a deadlock in the kernel, which the call trace names.'
    now:
      - '`ps -eo pid,stat,wchan:30,cmd | grep " D"`: what waits'
      - '`iostat -x 2 5`; is the store (NFS, Ceph, DRBD peer) there?'
    prevent: 'Freezes are worse than crashes: use checks with a deadline.'
    source: 'Linux kernel: kernel/hung_task.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z task jbd2/sda1-8:300 blocked for more than 120 seconds
      - 'Nov 21 12:03:04 ctl2 kernel: INFO: task mariadbd:812 blocked for more than 120 seconds.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: task scheduler blocked nothing'

  - id: host.disk-full
    severity: critical
    layer: host
    title: A file system is full, or has no room for a write
    pattern: '/(?=No space)(?<!(?:sem|shm|msg)get: |RTNETLINK answers: |directory watch: |(?:inotify|VFIO_MAP_DMA|cannot watch |\/sys\/fs\/cgroup\/).{0,200})No space left on device(?!: (?:u?''\/sys\/|AH00023|Couldn''t create|Cannot create))|\bENOSPC\b(?!: System limit)|(?:failed with error|[Ee]rrcode:|[Ee]rrno:?|error number|(?<![Cc](?:url|URL) )error:) 28\b(?!\] (?:inotify|No space left on device: u?''\/sys\/))|Disk is full writing|Disk full \(/'
    hints:
      - Disk full (
      - error 28
      - 'rrcode: 28'
      - rrno 28
      - 'rrno: 28'
      - number 28
      - 'error: 28'
      - No space left on device
      - ENOSPC
      - Disk is full writing
    says: no space left on a device
    symptom: Writes to it fail. A database on it stops or crashes.
    meaning: 'The file system, or its inodes, are used up. If `df` shows room, a quota or another limit gives the same words: inotify watches, huge pages, cgroups, the extents of a pool.'
    now:
      - '`df -h; df -i`: which one'
      - '`du -xh --max-depth=2 /var | sort -h | tail`: by what (binary logs, image cache, journals, Ceph)'
      - '`df` says full and `du` does not: `lsof +L1` shows deleted files that a process still holds'
      - destructive: <<risk.deletion>>
        do: '`journalctl --vacuum-size=500M` deletes old logs. In MariaDB `PURGE BINARY LOGS BEFORE NOW() - INTERVAL 3 DAY`, only if no replica or backup needs them; never `rm` in /var/lib/mysql'
      - 'Then restart what stopped: `systemctl --failed`'
    prevent: Own file systems for /var/lib/mysql, /var/lib/glance and /var/log; alert at 80 %; limits for journals and binary logs.
    source: 'errno(3); MariaDB manual: disk full'
    hastack: hastack check --hosts
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: Error writing file ''./ib_logfile0'' (errno: 28 "No space left on device")'
      - '2026-11-21 12:03:04.123 99 ERROR glance.api [-] OSError: [Errno 28] No space left on device'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z tail: cannot watch '/var/log/syslog': No space left on device"
      - "2026-11-21T12:03:04.123456789Z mkdir: cannot create directory '/sys/fs/cgroup/memory/a': No space left on device"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] OSError: [Errno 28] No space left on device: '/sys/class/mdev_bus/0000:84:00.0/mdev_supported_types/nvidia-35/create'"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: VFIO_MAP_DMA failed: No space left on device'
      - 'Nov 21 12:03:04 ctl2 sh[812]: OSError: [Errno 28] inotify watch limit reached'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to add /run/systemd/ask-password to directory watch: No space left on device'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Started space-check.service'

  - id: host.shown-full
    severity: warning
    layer: storage
    title: A file system is shown as full
    pattern: /^(?:\/dev\/(?!loop|sr\d)\S{1,80}|overlay) +(?:\w{2,8} +)?[\d.,]{1,14}[KMGT]? +[\d.,]{1,14}[KMGT]? +[\d.,]{1,14}[KMGT]? +100% +(?<path>\/(?:var\S{0,80}|tmp|srv\S{0,80}|opt\S{0,80})?)$/
    hints: [100% /]
    says: '{path} is full'
    symptom: Database, broker and uploads stop.
    meaning: No blocks, or with `df -i` no inodes, are left. Usual are logs, binary logs, images and crash dumps.
    now:
      - '`du -xh --max-depth=2 PATH | sort -h | tail`; `lsof +L1` shows deleted files that are still open. Remove nothing from the directories of the database or broker by hand'
      - Often it is the journal (`journalctl --disk-usage`), or old images and logs of containers (`docker system df`, /var/lib/docker/containers)
    prevent: Watch free space.
    source: The output of df
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /dev/sda1        20G   20G     0 100% /'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /dev/loop0       56M   56M     0 100% /snap/core18/1'

  - id: host.thin-pool-filling
    severity: warning
    layer: storage
    title: A thin pool of LVM is nearly full
    pattern: /Thin pool (?<pool>\S{1,200}) (?:meta)?data is now (?<share>9\d)\.\d+% full/
    hints: ['Thin pool ']
    says: the thin pool {pool} is {share} % full
    symptom: None yet. Once it is full, writes of all volumes in it hang, then fail.
    meaning: More was promised to thin volumes than the disks hold, and it is being used. Snapshots, and blocks that guests freed without a discard, count too.
    now:
      - '`lvs -a -o+data_percent,metadata_percent`'
      - '`lvextend -L +50G VG/POOL`, `lvextend --poolmetadatasize +1G VG/POOL`; or remove snapshots, and `fstrim` in the guests'
    prevent: '`thin_pool_autoextend_threshold` in lvm.conf.'
    source: lvmthin(7)
    matches:
      - 'Nov 21 12:03:04 ctl1 dmeventd[9]: WARNING: Thin pool vg-pool data is now 90.10% full.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dmeventd[9]: WARNING: Thin pool vg-pool data is now 100.00% full.'

  - id: host.thin-pool-full
    severity: critical
    layer: storage
    title: A thin pool of LVM is full or takes no changes
    pattern: '/thin: \S+ (?:switching pool to out-of-data-space|unable to service pool target messages|no free (?:data|metadata) space available)|Thin pool (?<pool>\S+) (?:meta)?data is now 100\.\d+% full/'
    hints:
      - out-of-data-space
      - unable to service pool target
      - no free data space
      - no free metadata space
      - 'Thin pool '
    says: a thin pool is full or takes no changes ({pool})
    symptom: Writes of all volumes in it hang, then fail; file systems inside turn read-only.
    meaning: More was promised to thin volumes than the disks hold, and it is used now. Room for its metadata ends sooner than that for data. A pool that is read-only or failed after an error takes no changes either.
    now:
      - '`lvs -a -o+data_percent,metadata_percent`'
      - '`lvextend -L +50G VG/POOL`, `lvextend --poolmetadatasize +1G VG/POOL`; add a disk with `vgextend` first'
    prevent: '`thin_pool_autoextend_threshold = 80` in lvm.conf, room in the volume group, a lower max_over_subscription_ratio.'
    source: 'Linux: drivers/md/dm-thin.c; lvmthin(7)'
    matches:
      - 'Nov 21 12:03:04 ctl1 dmeventd[9]: Thin pool vg-pool data is now 100.00% full.'
      - 'Nov 21 12:03:04 ctl1 kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dmeventd[9]: Thin pool vg-pool data is now 90.10% full.'
      - 'Nov 21 12:03:04 ctl1 dmeventd[12]: Thin pool cinder--volumes-pool data is now 80.12% full.'
