# File systems that Linux cannot mount, at boot or later.

signatures:
  - id: host.boot-stopped
    severity: critical
    layer: host
    title: The boot stops in an emergency shell
    pattern: /(?:[Yy]ou are in|Welcome to) emergency mode|Started Emergency Shell|^(?:\[DEPEND\] )?Dependency failed for (?:local-fs\.target - )?Local File Systems|ALERT! {1,2}\S{1,200} does not exist\. {1,2}Dropping to a shell/
    hints:
      - Welcome to emergency
      - ou are in emergency
      - Started Emergency Shell
      - Local File Systems
      - Dropping to a shell
    vague: true
    instead: [host.dependency-failed]
    says: the boot stops in an emergency shell
    symptom: The host waits at its console, without its services.
    meaning: 'Mostly a line of /etc/fstab names a disk that is gone, has another UUID, or comes later (network, multipath), or has a wrong type or option. Else a file system failed its check. "Dropping to a shell": the initramfs finds no root device: `root=` is wrong, or it lacks the driver, LVM or RAID.'
    now:
      - '`journalctl -xb -p err`; `lsblk -f` against /etc/fstab. Correct the line or give it `nofail`, then `systemctl daemon-reload; mount -a`'
      - 'No root device: boot the older kernel, then `update-initramfs -u -k all`'
      - destructive: <<risk.repair>>
        do: 'A failed check: confirm that the storage works and no host has the device mounted, copy it, then `fsck DEVICE`'
    prevent: '`nofail` for disks that the boot does not need; `findmnt --verify` after each change.'
    source: 'systemd.special(7): emergency.target, local-fs.target; fstab(5)'
    matches:
      - 2026-11-21T12:03:04.123456789Z Welcome to emergency mode! After logging in, type "journalctl -xb" to view
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Dependency failed for Local File Systems.'
      - 2026-11-21T12:03:04.123456789Z ALERT!  UUID=1234 does not exist.  Dropping to a shell!
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Reached target Local File Systems.'
      - 2026-11-21T12:03:04.123456789Z You are in rescue mode. After logging in, type "journalctl -xb"

  - id: host.device-late
    severity: warning
    layer: host
    title: A device did not appear in time
    pattern: '/^(?:\[ TIME \] )?Timed out waiting for device (?<device>\S{1,200}?)\.?(?:\s|$)|^(?<other>[\w\\.-]{1,200}\.device): Job \S+ timed out/'
    hints: [Timed out waiting for device, '.device: Job ']
    says: the device {device}{other} did not appear in time
    symptom: The boot waits for it, 90 s by default. What needs it does not start; for a line of /etc/fstab without `nofail` that is the whole host.
    meaning: 'A disk: /etc/fstab or /etc/crypttab names one that is gone, has another UUID (often swap), or comes later (network, multipath, LVM). A network card: it has another name now. A console: this machine has none.'
    now:
      - '`lsblk -f` against /etc/fstab; correct the UUID or take the line out, `systemctl daemon-reload`, `mount -a`'
    prevent: '`nofail`, and `_netdev` for disks over the network.'
    source: systemd.mount(5); systemd.device(5)
    matches:
      - 2026-11-21T12:03:04.123456789Z [ TIME ] Timed out waiting for device dev-sdb1.device.
      - 'Nov 21 12:03:04 ctl1 systemd[1]: dev-disk-by\x2duuid-3f.device: Job dev-disk-by\x2duuid-3f.device/start timed out.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Found device /dev/sdb1.'

  - id: host.mount-failed
    vague: true
    severity: critical
    layer: host
    title: A file system could not be mounted
    pattern: /^(?:\[FAILED\] )?Failed to mount (?:\S{1,200}\.mount - )?(?<path>\/(?!(?:sys|proc|dev|run|snap)\/)[^\s:]{0,200}?)\.?(?::|$)/
    hints: ['Failed to mount ']
    says: '{path} could not be mounted'
    symptom: The host may stop in its emergency mode at boot, or services begin on an empty directory.
    meaning: Mostly its line of /etc/fstab has a wrong device, type or option, or its server or the network is not there yet (`_netdev`). Else the file system is damaged, or the running kernel lacks its module.
    now:
      - '`lsblk -f` against /etc/fstab; correct the UUID or take the line out, `systemctl daemon-reload`, `mount -a`'
      - 'Before services start again: is the data really there? `findmnt /var/lib/WHAT`'
      - '"Unknown filesystem type": the modules of the running kernel are missing, or nfs-common or ceph-common. A damaged file system: `journalctl -k`'
    prevent: '`nofail,x-systemd.device-timeout=30s` for what the boot does not need; `_netdev` for disks over the network.'
    source: systemd.mount(5); fstab(5)
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to mount srv-data.mount - /srv/data.'
      - 2026-11-21T12:03:04.123456789Z [FAILED] Failed to mount /data.
      - 'Nov 21 12:03:04 ctl1 systemd[12]: Failed to mount /var/lib/glance.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to mount NFSD configuration filesystem.'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to mount cgroup at /sys/fs/cgroup/systemd: Operation not permitted'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Timed out waiting for device dev-ttyS0.device.'
      - 'Jul 10 10:00:00 c1 systemd[1]: Failed to mount Kernel Configuration File System.'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Failed to mount Mount unit for core18, revision 1.'
      - 'Nov 21 12:03:04 ctl1 systemd[12]: Mounted /var/lib/glance.'

  - id: host.mount-lacks-part
    severity: warning
    layer: storage
    title: The device or the directory of a mount is not there
    pattern: /special device (?<device>\S{1,200}) does not exist|mount point (?:\S{1,200} )?does not exist/
    hints: ['special device ', 'mount point ']
    says: the device {device} of a mount is not there
    symptom: It is not mounted.
    meaning: 'Device: the disk is not attached or has another name now, has no such partition, or its logical volume is not active. For a bind mount the source is missing. Mount point: the directory has to be made first.'
    now:
      - '`lsblk -f`; `vgchange -ay`; `mkdir -p DIRECTORY`'
    prevent: '`UUID=` in /etc/fstab.'
    source: messages of mount(8) of util-linux
    matches:
      - '2026-11-21T12:03:04.123456789Z mount: /mnt: special device /dev/sdb1 does not exist.'
      - '2026-11-21T12:03:04.123456789Z mount: /mnt/a: mount point does not exist.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: /dev/sdb1 mounted on /mnt.'

  - id: host.mount-device-held
    severity: warning
    layer: storage
    title: A device is mounted already, or held by something else
    pattern: /already mounted or (?:mount point|\/\S{0,200}) busy/
    hints: ['already mounted or ']
    says: a device is mounted already, or held by something else
    symptom: It is not mounted here.
    meaning: 'If `findmnt` does not show it: multipath, RAID, LVM or DRBD lies on top of it, and that device is the one to mount.'
    now:
      - '`lsblk DEVICE`; `dmsetup ls`; `cat /proc/mdstat`'
      - 'multipath took a local disk: put it into `blacklist` of /etc/multipath.conf, then `multipath -f MAP`'
    prevent: Mount by UUID.
    source: messages of mount(8) of util-linux
    matches:
      - '2026-11-21T12:03:04.123456789Z mount: /dev/sdb1 is already mounted or /mnt busy'
      - '2026-11-21T12:03:04.123456789Z mount: /mnt: /dev/sdb1 already mounted or mount point busy.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: /mnt: /dev/sdb1 already mounted on /mnt.'

  - id: host.mount-refused
    severity: warning
    layer: storage
    title: A device is not mounted as this type
    pattern: /wrong fs type, bad option, bad superblock on|unknown filesystem type '(?<type>\w{1,30})'/
    hints: ['wrong fs type, bad option', unknown filesystem type ']
    says: a device is not mounted as this type
    symptom: What lies on it is not there, and its services do not start.
    meaning: For NFS, CIFS or Ceph the helper is missing (nfs-common, nfs-utils, cifs-utils, ceph-common). Otherwise the device is the whole disk in place of a partition, is a member of LVM, RAID or DRBD, or is a new volume without a file system. Or an option is wrong, or the file system is damaged or too new for this kernel.
    now:
      - '`dmesg | tail; lsblk -f`; mount the volume that lies on top. Make no new file system before you know that the device is empty'
      - destructive: <<risk.repair>>
        do: 'Damaged: take a snapshot or copy before `fsck` or `xfs_repair`. A clone of a mounted XFS needs `-o nouuid`'
    prevent: Use `nofail` for data disks, and try fstab with `findmnt --verify`.
    source: 'util-linux 2.41: the messages of mount'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mount: /mnt: unknown filesystem type 'linux_raid_member'."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mount: /dev/sdb1 mounted on /mnt.'

  - id: host.superblock-unreadable
    severity: warning
    layer: storage
    title: The start of a file system cannot be read
    pattern: '/mount: [^\n]{1,200}can''t read superblock/'
    hints: [can't read superblock]
    says: the start of a file system cannot be read
    symptom: It is not mounted.
    meaning: The device gives I/O errors, is smaller than its file system, or is not active (RAID, a thin pool, a lost session). Or the file system or its journal is damaged.
    now:
      - '`dmesg | tail -30`; `lsblk`; `smartctl -a DISK`'
      - destructive: <<risk.repair>>
        do: Take a copy (`ddrescue`) before `fsck` or `xfs_repair`
    prevent: Backups.
    source: messages of mount(8) of util-linux
    matches:
      - "2026-11-21T12:03:04.123456789Z mount: /mnt: can't read superblock on /dev/sdb1."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Superblock backups stored on blocks:'

  - id: host.xfs-uuid-twice
    severity: warning
    layer: storage
    title: A copy of a mounted XFS is not mounted
    pattern: /Filesystem has duplicate UUID/
    hints: [Filesystem has duplicate UUID]
    says: a copy of a mounted XFS is not mounted
    symptom: What lies on it is not there, and its services do not start.
    meaning: A snapshot or clone has the UUID of its origin, or the same disk is seen by two paths.
    now:
      - '`lsblk -f`; for a real copy, `mount -o nouuid`. Never for a second path to the same disk: that destroys it'
    prevent: Use `nofail` for data disks, and try fstab with `findmnt --verify`.
    source: The option nouuid of XFS
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: XFS (vdb1): Filesystem has duplicate UUID 0b9f - can't mount"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: XFS (vdb1): Ending clean mount'

  - id: host.check-by-hand
    severity: warning
    layer: storage
    title: A file system needs a check by hand
    pattern: /UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY|requires a manual fsck/
    hints: [UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY, requires a manual fsck]
    says: a file system needs a check by hand
    symptom: The host or instance stops while it boots.
    meaning: It was cut off while writing, its storage was away, or two machines mounted it.
    now:
      - destructive: <<risk.repair>>
        do: Make sure that the storage works and nobody else has it mounted. Take a snapshot or copy, since a repair can drop files; then `fsck DEVICE`, unmounted
    prevent: Use `nofail` for data disks, and try fstab with `findmnt --verify`.
    source: 'e2fsck 1.47: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /dev/vda1: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /dev/vda1: clean, 100/200 files'

  - id: host.filesystem-readonly
    severity: critical
    layer: host
    title: A file system has errors or turned read-only
    pattern: '/Remounting filesystem read-only|EXT4-fs error \(device (?<dev>[\w-]+)\)|XFS \((?<xfs>[\w-]+)\): .*(?:Shutting down filesystem|shut down|(?:metadata|[Ll]og) I\/O [Ee]rror|corruption detected|Metadata CRC error|Unmount and run xfs_repair)|BTRFS \w{4,8} \(device (?<btrfs>[\w-]{1,40})[^)]{0,20}\): forced readonly|Aborting journal on device (?<journal>[\w-]{1,40}?)-8\b/i'
    hints:
      - Metadata CRC error
      - run xfs_repair
      - forced readonly
      - metadata I/O error
      - og I/O error
      - og I/O Error
      - Aborting journal on device
      - Remounting filesystem read-only
      - EXT4-fs error
      - Shutting down filesystem
      - has been shut down due to
      - corruption detected
      - Corruption detected
    programs: /kernel/i
    says: 'a file system has errors or turned read-only: {dev}{xfs}{btrfs}{journal}'
    symptom: 'Once it is read-only, services on it fail at their next write while they still answer reads: half alive. XFS that shut down refuses reads too.'
    meaning: The file system found itself inconsistent, mostly after a power cut or an error of the disk below it, or because two hosts mounted it. ext4 turns read-only with `errors=remount-ro`; else it goes on with the damage.
    now:
      - "`dmesg -T | grep -i error`: the disk's error before it"
      - Mend the disk or the way to it first. Then stop the services, unmount, and look with `fsck -n` or `xfs_repair -n`
      - destructive: <<risk.repair>>
        do: 'A repair can drop files, and `xfs_repair -L` the last writes: copy or snapshot the device before it'
      - 'On a cluster member: rebuild it from the others rather than trust it'
    prevent: Health checks that write, not only read.
    source: 'Linux kernel: fs/ext4/super.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-3): Filesystem has been shut down due to log error (0x2).'
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-0): Metadata CRC error detected at xfs_agi_read_verify+0x5e/0x110 [xfs], xfs_agi block 0x2'
      - 'Nov 21 12:03:04 ctl1 kernel: BTRFS info (device sda4: state EA): forced readonly'
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-0): metadata I/O error: block 0x1 ("xlog_iodone") error 5'
      - 'Jul 10 10:00:00 c1 kernel: Aborting journal on device dm-0-8.'
      - 'Nov 21 12:03:04 ctl2 kernel: EXT4-fs (sda1): Remounting filesystem read-only'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: EXT4-fs (sda1): mounted filesystem ro'
