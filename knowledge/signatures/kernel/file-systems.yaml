# Local and network file systems in the kernel.

signatures:
  - id: kernel.no-root
    severity: warning
    layer: host
    title: The boot does not find the root file system
    pattern: '/VFS: Cannot open root device|Unable to mount root fs on (?:"[^"]{0,200}" or )?unknown-block\(0, ?0\)|Warning: \/dev\/(?:mapper\/|disk\/by-|root\b|[\w-]{1,60}\/(?:root|swap))\S{0,200} does not exist/'
    hints: [Cannot open root device, Unable to mount root fs, 'Warning: /dev/']
    programs: /kernel|dracut/i
    says: the boot does not find the device that it is to start from
    symptom: The machine stops at a panic or in the shell of dracut.
    meaning: 'unknown-block(0,0): the initramfs is missing or cut, often after an update with a full /boot. Else it lacks the driver of the disk, after a move to other hardware; or `root=`, `rd.lvm.lv=` or `resume=` name a UUID, label or volume that was renamed or removed. An installer does not find its medium by the label.'
    now:
      - Boot the older kernel; make room in /boot; `update-initramfs -u -k VERSION` or `dracut -f --no-hostonly --kver VERSION`
      - 'In the shell: `cat /proc/cmdline` against `blkid` and `lvm lvs`; correct /etc/default/grub and make grub.cfg anew'
    prevent: Keep one older kernel, and room in /boot.
    source: 'huataihuang/cloud-atlas-draft: os/linux/boot/fail_start_file_system_check.md; Cray-HPE/docs-csm: initrd.img.zx_not_found.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: VFS: Unable to mount root fs on "LABEL=root" or unknown-block(0,0)'
      - 'Nov 21 12:03:04 ctl1 kernel: VFS: Cannot open root device "UUID=12" or unknown-block(0,0): error -6'
      - 'Nov 21 12:03:04 ctl1 dracut-initqueue[466]: Warning: /dev/centos/root does not exist'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: VFS: Mounted root (ext4 filesystem) readonly on device 8:1.'

  - id: kernel.file-system-too-new
    severity: warning
    layer: storage
    title: A file system has features that this kernel lacks
    pattern: '/Superblock has unknown (?:read-only compatible|incompatible) features|EXT4-fs \([\w-]{1,40}\): [Cc]ouldn''t mount (?:RDWR )?because of unsupported optional features/'
    hints: [Superblock has unknown, unsupported optional features]
    programs: /kernel/i
    says: a file system is too new for this kernel
    symptom: mount says "wrong fs type, bad option, bad superblock". The data are whole.
    meaning: It was made by a newer mkfs, on another host or in a container, with features that this kernel does not know.
    now:
      - Mount it with a newer kernel; for "read-only compatible" and RDWR, `mount -o ro` works here
      - destructive: <<risk.disk>>
        do: Or make it anew with the mkfs of this host, which erases it
    prevent: Make file systems on the oldest host that mounts them.
    source: 'longhorn/website: content/kb/troubleshooting-mount-failure-with-xfs-filesystem.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (sdf): Superblock has unknown incompatible features (0x8) enabled.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 kernel: EXT4-fs (sda1): couldn't mount as ext3 due to feature incompatibilities"
      - "Nov 21 12:03:04 ctl1 kernel: EXT3-fs (sda1): error: couldn't mount because of unsupported optional features (240)"

  - id: kernel.file-system-cut
    severity: warning
    layer: storage
    title: A file system is larger than its device
    pattern: '/XFS \((?!drbd)(?<xfs>[\w-]{1,40})\): last sector read failed|\((?!drbd)(?<ext>[\w-]{1,40})\): bad geometry: block count \d{1,20} exceeds size of device/'
    hints: [last sector read failed, 'bad geometry: block count']
    programs: /kernel/i
    says: the end of the file system on {xfs}{ext} cannot be reached
    symptom: It cannot be mounted.
    meaning: Mostly the volume or partition was made smaller without the file system (lvreduce; XFS cannot shrink), or an image was copied in part.
    now:
      - 'Do not repair yet. Give the device its old size and place back: `vgcfgrestore --list VG` shows the earlier states'
    prevent: '`lvreduce --resizefs`, and a backup before it.'
    source: 'jirib/notes: linux.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-2): last sector read failed'
      - 'Nov 21 12:03:04 ctl1 kernel: EXT4-fs (dm-2): bad geometry: block count 5242880 exceeds size of device (2621440 blocks)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-3): Ending clean mount'

  - id: kernel.xfs-log-not-replayed
    severity: warning
    layer: storage
    title: XFS cannot replay its log
    pattern: '/XFS \((?<device>[\w-]{1,40})\): log mount(?:\/recovery)? failed/'
    hints: [log mount]
    programs: /kernel/i
    says: XFS cannot replay the log of {device}
    symptom: It cannot be mounted; if it is the root, the boot ends in an emergency shell.
    meaning: The log or the metadata were damaged, mostly by a power cut or reset with a write cache that was lost; or the disk cannot be read.
    now:
      - Copy or snapshot the device. `mount -o ro,norecovery` gets at the files
      - destructive: <<risk.repair>>
        do: '`xfs_repair DEVICE`; only if it refuses, `xfs_repair -L`, which drops the last writes'
    prevent: No write-back cache without a battery.
    source: 'Linux 6.1: fs/xfs/xfs_log.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-0): log mount/recovery failed: error -117'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: XFS (dm-0): Ending recovery (logdev: internal)'

  - id: kernel.ext4-unchecked
    severity: warning
    layer: storage
    title: An ext4 file system had errors and was not checked since
    pattern: '/EXT4-fs \((?<device>[\w-]{1,40})\): (?:error count since last fsck|warning: mounting fs with errors)/'
    hints: [error count since last fsck, mounting fs with errors]
    programs: /kernel/i
    says: '{device} had errors and was not checked since'
    symptom: Perhaps none; the line comes daily.
    meaning: A reminder of earlier errors, not a new one. "initial error at time" and "last error at time" say when, in seconds since 1970.
    now:
      - Unmount it on every host; `e2fsck -fn DEVICE` reports the damage and changes nothing
      - destructive: <<risk.repair>>
        do: Copy the device, then `e2fsck -f DEVICE`; for the root file system boot with `fsck.mode=force`
    prevent: Check a file system after its disk was away.
    source: 'Linux 6.1: fs/ext4/super.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: EXT4-fs (sda1): error count since last fsck: 4'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: EXT4-fs (sda1): mounted filesystem with ordered data mode.'

  - id: kernel.directory-index-full
    severity: warning
    layer: storage
    title: A directory of ext4 takes no more names
    pattern: /ext4_dx_add_entry.{0,80}index full/
    hints: [index full]
    programs: /kernel/i
    says: the index of a directory is full
    symptom: '"No space left on device" for some new files, while `df` and `df -i` show room.'
    meaning: 'One directory holds millions of files: sessions, a cache, a queue.'
    now:
      - '`find MOUNT -xdev -type d -size +100M` finds it; clear it out'
      - Or `tune2fs -O large_dir DEVICE`, but not where GRUB has to read
    prevent: Delete such files regularly.
    source: 'Linux 6.1: fs/ext4/namei.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: EXT4-fs warning (device sda1): ext4_dx_add_entry:2516: Directory (ino: 1234) index full, reach max htree level :2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: EXT4-fs (sda1): re-mounted. Quota mode: none.'

  - id: kernel.btrfs-damage
    severity: warning
    layer: storage
    title: Btrfs reads something else than it wrote
    pattern: '/BTRFS \w{4,8} \(device (?<device>[\w-]{1,40})[^)]{0,20}\): (?:csum failed|checksum error at|checksum verify failed|parent transid verify failed)/'
    hints: [csum failed, checksum error at, checksum verify failed, parent transid verify failed]
    programs: /kernel/i
    says: Btrfs finds damaged blocks on {device}
    symptom: Files give I/O errors unless there is a second copy; it may turn read-only or not mount.
    meaning: 'Checksums: a disk, a cable or the memory changes data; images of guests with `cache=none` give such lines too. "parent transid": writes were lost, by a power cut or a disk that dropped out.'
    now:
      - '`btrfs device stats MOUNT`; `btrfs scrub start -B MOUNT`; test the memory'
      - destructive: <<risk.repair>>
        do: 'It does not mount: `mount -o ro,rescue=usebackuproot`, and copy the data before any `btrfs check --repair`'
    prevent: Two copies, and a scrub every month.
    source: 'Linux 6.1: fs/btrfs/disk-io.c, inode.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: BTRFS warning (device sda1): checksum verify failed on logical 30408704 mirror 1'
      - 'Nov 21 12:03:04 ctl1 kernel: BTRFS warning (device sda4): csum failed root 257 ino 300 off 0'
      - 'Nov 21 12:03:04 ctl1 kernel: BTRFS error (device sda4): parent transid verify failed on 30572544 wanted 12 found 9'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: BTRFS info (device sda4): using crc32c (crc32c-intel) checksum algorithm'

  - id: kernel.fat-not-unmounted
    severity: info
    layer: storage
    title: A FAT file system was not unmounted
    pattern: '/FAT-fs \((?<device>[\w-]{1,40})\): Volume was not properly unmounted/'
    hints: [not properly unmounted]
    programs: /kernel/i
    noise: true
    says: '{device} was not unmounted before'
    symptom: Mostly none.
    meaning: 'Mostly the EFI partition after a power cut or reset. The mark stays until it is checked: it follows from a crash and does not cause one.'
    now:
      - destructive: <<risk.repair>>
        do: Unmount it and copy the partition, then `fsck.vfat -a DEVICE`
    prevent: Shut hosts down in order.
    source: 'JoshKing56/homelab: monitoring/reports/remediation-steps.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: FAT-fs (sda2): Volume was not properly unmounted. Some data may be corrupt. Please run fsck.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: FAT-fs (sda2): utf8 is not a recommended IO charset for FAT filesystems'

  - id: kernel.zfs-suspended
    severity: critical
    layer: storage
    title: ZFS has suspended a pool
    pattern: /Pool '(?<pool>[^']{1,100})' has encountered an uncorrectable I\/O failure/
    hints: [uncorrectable I/O failure]
    programs: /kernel/i
    says: ZFS has suspended the pool {pool}
    symptom: Whatever touches the pool hangs.
    meaning: 'More disks are gone or fail than the pool can spare. Several at once: controller, cable, power, or USB.'
    now:
      - '`zpool status -v`, and the lines of the disks before this one'
      - 'When the disks are back: `zpool clear POOL`, or reboot; then `zpool scrub POOL`'
    prevent: Mirrors across controllers.
    source: 'openzfs/zfs: module/zfs/zio.c'
    matches:
      - "Nov 21 12:03:04 ctl1 kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: ZFS: Loaded module v2.2.2, ZFS pool version 5000'

  - id: kernel.nfs-silent
    severity: critical
    layer: storage
    title: An NFS server does not answer
    pattern: '/nfs: server (?<peer>\S+) not responding/'
    hints: [not responding]
    programs: /kernel/i
    ends:
      pattern: '/nfs: server (?<peer>\S+) OK/'
      hints: ['nfs: server ']
      by: peer
    says: NFS server {peer} does not answer
    symptom: Whatever touches the mount hangs, also `df`.
    meaning: 'The server, or the network to it, is gone or overloaded; or a firewall closes port 2049. If mounting works and large transfers hang, the MTU differs on the way. "Still trying": a hard mount, which waits for ever. "Timed out": the request was given up, as on a soft mount, and a write may be lost.'
    now:
      - '`showmount -e SERVER`; `rpcinfo -t SERVER nfs`'
      - It goes on by itself when the server is back
      - 'With jumbo frames: `ping -M do -s 8972 SERVER` must get answers'
    prevent: An NFS server that is highly available itself, or Ceph.
    source: 'Linux kernel: net/sunrpc/clnt.c'
    matches:
      - 'Nov 21 12:03:04 cmp2 kernel: nfs: server nas1 not responding, still trying'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: nfs4flexfilelayout_init: NFSv4 Flexfile Layout Driver Registering...'

  - id: kernel.nfs-too-many-clients
    severity: warning
    layer: storage
    title: The NFS server has too few threads for its clients
    pattern: '/(?:nfsd|lockd): too many open (?:connections|TCP sockets)/'
    hints: [': too many open']
    programs: /kernel/i
    says: 'the NFS server drops connections: it has too few threads'
    symptom: Clients stall and connect again.
    meaning: How many connections it keeps follows from the number of its threads.
    now:
      - '`threads=64` below `[nfsd]` in /etc/nfs.conf; at once: `rpc.nfsd 64`. For lockd: its parameter `nlm_max_connections`'
    prevent: Raise the threads with the clients.
    source: 'openSUSE/sca-patterns-sle11: patterns/SLE/sle11all/nfstcp-00001.pl; Linux 6.1: net/sunrpc/svc_xprt.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: nfsd: too many open connections, consider increasing the number of threads'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: nfsd: last server has exited, flushing export cache'

  - id: kernel.smb-refused
    severity: warning
    layer: storage
    title: An SMB share cannot be mounted
    pattern: /cifs_mount failed w\/return code = (?<code>-\d{1,3})|CIFS.{0,60}(?:STATUS_LOGON_FAILURE|BAD_NETWORK_NAME)/
    hints: [cifs_mount failed, STATUS_LOGON_FAILURE, BAD_NETWORK_NAME]
    programs: /kernel/i
    says: an SMB share cannot be mounted ({code})
    symptom: The mount point stays empty.
    meaning: '-13, LOGON_FAILURE: user, password or domain are wrong, or the user may not use the share. -2, BAD_NETWORK_NAME: no share or folder of that name. -22: an option is wrong, or cifs-utils is missing. -95, -112: no common version of SMB. -101, -111, -113, -115: the server is not reached, at boot because the network is not up yet.'
    now:
      - '`smbclient -L //SERVER -U USER`'
      - Name `vers=3.0` and `domain=` in the options; in fstab also `_netdev`
    prevent: Mount by hand before it goes into fstab.
    source: 'jirib/notes: linux.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: CIFS: VFS: cifs_mount failed w/return code = -13'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: CIFS: Attempting to mount //files/backup'

  - id: kernel.smb-silent
    severity: warning
    layer: storage
    title: An SMB server does not answer
    pattern: /CIFS.{0,200} has not responded in \d{1,6} seconds/
    hints: [has not responded in]
    programs: /kernel/i
    says: an SMB server does not answer
    symptom: Whatever touches the mount hangs.
    meaning: The server sleeps, restarts or is overloaded, or the network to it is gone. The kernel connects again by itself.
    now:
      - '`nc -vz SERVER 445`; the log of the server'
    prevent: Keep nothing on it that services need at all times.
    source: 'Linux 6.1: fs/smb/client/connect.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: CIFS: VFS: \\files has not responded in 180 seconds. Reconnecting...'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: CIFS: Attempting to mount //files/backup'
