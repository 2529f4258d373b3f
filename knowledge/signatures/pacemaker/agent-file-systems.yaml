# Agents of Pacemaker for mounts, links, NFS and CTDB.

signatures:
  - id: pacemaker.mount-failed
    severity: critical
    layer: cluster
    title: The Filesystem agent cannot mount its device
    pattern: '/(?:^|ERROR: |reason:|reason=''|'' \()Couldn''t (?:mount (?:device \[|filesystem )|find device \[)(?<device>[^\]\s]+)/'
    hints: ["Couldn't mount ", "Couldn't find device ["]
    says: '{device} cannot be mounted'
    symptom: The file system and all that comes after it stay stopped.
    meaning: 'The device is not ready on this host: DRBD is not Primary here or the volume group is not active, because the order or colocation is missing. Else fstype is wrong or the file system is damaged. Or it is mounted already by /etc/fstab.'
    now:
      - '`journalctl -k -n 30; lsblk -f; drbdadm status`'
      - 'With DRBD: `pcs constraint order promote DRBD_CLONE then start RESOURCE; pcs constraint colocation add RESOURCE with Promoted DRBD_CLONE` (`master` in old pcs)'
      - <<pacemaker.cleanup>>
    prevent: An order and a colocation for each file system on a cluster device.
    source: 'resource-agents: heartbeat/Filesystem'
    programs: /^(?!WARNING$)/
    matches:
      - 2026-11-21T12:03:04.123456789Z ocf-exit-reason:Couldn't mount device [/dev/drbd0] as /srv
      - "Nov 21 12:03:04 ctl1 Filesystem(fs)[4711]: ERROR: Couldn't mount device [/dev/drbd0] as /srv/data"
      - "Nov 21 12:03:04 ctl1 Filesystem(fs)[4711]: ERROR: Couldn't find device [/dev/vg0/data]. Expected /dev/??? to exist"
    nearMisses:
      - "Dec 27 12:51:29 WARNING: Couldn't find device [/dev/drbd0]. Expected /dev/??? to exist"
      - "Nov 21 12:03:04 ctl1 Filesystem(fs)[4711]: WARNING: Couldn't find device [/dev/vg0/data]. Expected /dev/??? to exist"

  - id: pacemaker.unmount-failed
    severity: critical
    layer: cluster
    title: The Filesystem agent cannot unmount
    pattern: '/(?:^|ERROR: |reason:|reason='')Couldn''t unmount (?<path>[^\s,;]+)(?:, giving up| within given timeout)/'
    hints: ["Couldn't unmount "]
    says: '{path} cannot be unmounted'
    symptom: The host is fenced at each move, or the resource is blocked.
    meaning: 'Something still holds it: an NFS export, a container, a mount below it, a process that hangs on the disk, or a resource that no order stops first.'
    now:
      - '`fuser -vm PATH; findmnt -R PATH; exportfs -v`'
      - Make what uses it a resource that stops before the file system
      - <<pacemaker.cleanup>>
    prevent: Only resources of the cluster use its file systems.
    source: 'resource-agents: heartbeat/Filesystem'
    matches:
      - "2026-11-21T12:03:04.123456789Z * fs_stop_0 on a 'error' (1): call=80, status='complete', exitreason='Couldn't unmount /data, giving up!'"
      - "Nov 21 12:03:04 ctl1 Filesystem(fs)[4711]: ERROR: Couldn't unmount /srv/data, giving up!"
      - "Nov 21 12:03:04 ctl1 Filesystem(fs)[4711]: ERROR: Couldn't unmount /srv/data within given timeout"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Filesystem(fs)[4711]: ERROR: Couldn't unmount /srv/data; trying cleanup with TERM"

  - id: pacemaker.file-system-unfit
    severity: warning
    layer: cluster
    title: The agent cannot use the kind of file system
    pattern: /Couldn't find filesystem (?<kind>\S{1,30}) in \/proc\/filesystems|Couldn't successfully fsck filesystem for (?<device>\S{1,100})/
    hints: ["Couldn't find filesystem ", successfully fsck filesystem]
    says: 'the file system is not mounted: {kind}{device}'
    symptom: The resource does not start on this host.
    meaning: '`fstype` is misspelt, or its kernel module is not installed here (gfs2, ocfs2: linux-modules-extra). fsck: the file system is damaged, of another kind, or was never made.'
    now:
      - '`blkid DEVICE; modprobe KIND`'
      - <<pacemaker.cleanup>>
    prevent: Mount it by hand once on each member.
    source: 'resource-agents: heartbeat/Filesystem'
    matches:
      - "Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Couldn't find filesystem gfs2 in /proc/filesystems"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Running start for /dev/drbd0 on /srv'

  - id: pacemaker.mount-point-taken
    severity: warning
    layer: cluster
    title: Something else is mounted at or below the mount point
    pattern: /Another device \(\S{1,200}\) is already mounted on |There is one or more mounts mounted under/
    hints: ['is already mounted on ', There is one or more mounts mounted under]
    says: Something else is mounted at or below the mount point
    symptom: The resource does not start, and neither does what depends on it.
    meaning: /etc/fstab, an automounter or another resource mounts there. Or `device` is written otherwise than `findmnt` shows it, as with NFS. A mount below it must start later, not earlier.
    now:
      - '`findmnt -R DIRECTORY; grep DIRECTORY /etc/fstab`; take what Pacemaker mounts out of fstab on all members'
      - In a group list the outer directory before the inner one
      - <<pacemaker.cleanup>>
    prevent: Nothing of the cluster in /etc/fstab.
    source: 'resource-agents: heartbeat/Filesystem'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: There is one or more mounts mounted under /srv.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Filesystem /srv is already mounted.'

  - id: pacemaker.mount-parameter-wrong
    severity: warning
    layer: cluster
    title: The file system resource has no usable device or directory
    pattern: '/parameter does not accept leading or trailing whitespace|to the device to be managed|(?:ERROR: |reason:|reason=''|'' \()Please specify the directory|\/ cannot be managed in a cluster/'
    hints:
      - does not accept leading or trailing whitespace
      - to the device to be managed
      - Please specify the directory
      - / cannot be managed in a cluster
    says: the file system resource has no usable device or directory
    symptom: The resource does not start, and neither does what depends on it.
    meaning: '`device` or `directory` is missing, stands behind `op` or `meta`, or has a blank within its quotes.'
    now:
      - '`pcs resource update RESOURCE device=/dev/VG/LV directory=/srv/data fstype=xfs`'
      - <<pacemaker.cleanup>>
    prevent: Parameters directly behind the name of the agent.
    source: 'resource-agents: heartbeat/Filesystem'
    audit: [PC47]
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Please set OCF_RESKEY_device to the device to be managed'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Running start for /dev/vg/lv on /srv'

  - id: pacemaker.mount-check-failed
    severity: warning
    layer: cluster
    title: The deep check of a file system cannot read or write
    pattern: '/Failed to write status file |Cannot stat the status file |Cannot read the status file |ERROR: Failed to read device /'
    hints:
      - 'Failed to write status file '
      - 'Cannot stat the status file '
      - 'Cannot read the status file '
      - 'ERROR: Failed to read device '
    says: the deep check of a file system cannot read or write
    symptom: The file system and all on it are restarted or moved.
    meaning: OCF_CHECK_LEVEL 10 reads the device, and 20 writes a file below the mount point. The storage is away, full or read-only, or NFS maps root to nobody.
    now:
      - '`journalctl -k -n 50; df -h DIRECTORY; findmnt DIRECTORY`'
      - <<pacemaker.cleanup>>
    prevent: Level 20 only where root may write.
    source: 'resource-agents: heartbeat/Filesystem'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Failed to write status file /srv/.Filesystem_status/fs_ctl2'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: status file written'

  - id: pacemaker.file-system-cloned
    severity: critical
    layer: cluster
    title: A file system for one host is cloned
    pattern: /DANGER! (?<kind>\S{1,20}) on (?<device>\S{1,100}) is NOT cluster-aware/
    hints: [is NOT cluster-aware]
    says: '{kind} on {device} may not be mounted on several hosts'
    symptom: The agent refuses to mount it.
    meaning: The resource is a clone, or in a cloned group. ext4 and XFS are destroyed when two hosts mount them.
    now:
      - '`pcs resource unclone RESOURCE`; for several hosts at once take GFS2, OCFS2 or NFS'
    prevent: Never set `force_clones` for such a file system.
    source: 'resource-agents: heartbeat/Filesystem'
    matches:
      - 'Nov 21 12:03:04 ctl1 Filesystem(data)[812]: ERROR: DANGER! ext4 on /dev/drbd0 is NOT cluster-aware!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Filesystem(data)[812]: INFO: Running start for /dev/drbd0 on /srv'

  - id: pacemaker.link-in-the-way
    severity: warning
    layer: cluster
    title: A file is where the agent is to make a link
    pattern: '/exists but is not a symbolic link!|exists and no backup_suffix is set|(?:ERROR: |reason:|reason=''|'' \()\/\S{1,200} does not point to \/\S{1,200}!/'
    hints: [exists but is not a symbolic link!, exists and no backup_suffix is set, ' does not point to /']
    says: a file is where the agent is to make a link
    symptom: The resource does not start, and neither does what depends on it.
    meaning: The package put a file or directory at `link`, or an update put it back.
    now:
      - Move it aside on each member, or `pcs resource update RESOURCE backup_suffix=.orig`
      - <<pacemaker.cleanup>>
    prevent: Set backup_suffix.
    source: 'resource-agents: heartbeat/symlink'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: /etc/cron.d/app exists but is not a symbolic link!'
    nearMisses:
      - "Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: '/etc/cron.d/app' -> '/srv/app.cron'"

  - id: pacemaker.nfs-agent-failed
    severity: warning
    layer: cluster
    title: The agent cannot start the NFS server
    pattern: '/(?:^|ERROR: |reason:|reason=''|'' \()(?:Failed to start NFS server|No init script or systemd unit file detected for nfs server|(?<part>nfs-idmapd|nfs-mountd|rpc-statd|rpcbind) is not running)/'
    hints:
      - Failed to start NFS server
      - detected for nfs server
      - nfs-idmapd is not running
      - nfs-mountd is not running
      - rpc-statd is not running
      - rpcbind is not running
    says: the NFS server does not run ({part})
    symptom: Clients of the share hang.
    meaning: 'nfs-utils or nfs-kernel-server is missing, systemd starts the server beside Pacemaker, or nfs_shared_infodir is not mounted yet. nfs-idmapd: rpc_pipefs is not mounted where it looks.'
    now:
      - '`systemctl disable --now nfs-server` on all members; `journalctl -u nfs-server -u nfs-idmapd`'
      - 'Order the group: file system, nfsserver, exportfs, address'
      - <<pacemaker.cleanup>>
    prevent: Only Pacemaker starts NFS.
    source: 'resource-agents: heartbeat/nfsserver; https://github.com/ClusterLabs/resource-agents/issues/1300'
    matches:
      - 'Mar  4 09:12:44 ctl2 nfsserver(nfs)[2210]: ERROR: Failed to start NFS server locking daemons'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 nfsserver(nfs)[2210]: INFO: nfs-idmapd is not running'

  - id: pacemaker.nfs-not-stopped
    severity: warning
    layer: cluster
    title: The agent cannot stop the NFS server
    pattern: '/(?:ERROR: |reason:|reason=''|'' \()(?:Failed to stop NFS (?:server|locking daemons)|NFS server failed to stop|Failed to unmount (?:\/var\/lib\/nfs|a bind mount))/'
    hints:
      - Failed to stop NFS server
      - NFS server failed to stop
      - Failed to unmount /var/lib/nfs
      - Failed to stop NFS locking daemons
      - Failed to unmount a bind mount
    says: the agent cannot stop the NFS server
    symptom: 'The stop fails: the host is fenced, or the resource is blocked.'
    meaning: A daemon still has files open in /var/lib/nfs, such as rpc.gssd or nfsdcld, or the member mounts NFS itself. Older agents do not stop all daemons of a newer nfs-utils.
    now:
      - '`fuser -vm /var/lib/nfs; findmnt -t nfs,nfs4,rpc_pipefs`; update resource-agents'
      - <<pacemaker.cleanup>>
    prevent: Members do not mount their own exports.
    source: 'resource-agents: heartbeat/nfsserver'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Failed to unmount /var/lib/nfs'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: NFS server stopped'

  - id: pacemaker.export-failed
    severity: warning
    layer: cluster
    title: The agent cannot export its directory
    pattern: '/exportfs failed - exportfs -v|use integer fsid when exporting multiple|ERROR: \S{1,200} cannot contain a comma|Failed to un-export file system/'
    hints:
      - exportfs failed - exportfs -v
      - use integer fsid when exporting multiple
      - ' cannot contain a comma'
      - Failed to un-export file system
    says: the agent cannot export its directory
    symptom: The resource does not start, and neither does what depends on it.
    meaning: An option is misspelt, `clientspec` is a name that does not resolve, or the directory is not mounted yet. Each export needs an `fsid` of its own.
    now:
      - Run the `exportfs` command of the message by hand on that member to see the answer
      - 'Order the group: file system, nfsserver, exportfs, address'
      - <<pacemaker.cleanup>>
    prevent: Exports of the cluster are not in /etc/exports.
    source: 'resource-agents: heartbeat/exportfs'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: exportfs failed - exportfs -v -o rw,fsid=1 clients:/srv/nfs'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Directory /srv/nfs is exported to 192.0.2.0/24 (started).'

  - id: pacemaker.ctdb-agent-unfit
    severity: warning
    layer: cluster
    title: CTDB does not start under its agent
    pattern: "/ctdb_recovery_lock not specified|Timeout waiting for CTDB to stabilize|Directory for lock file '|CTDB status is bad: /"
    hints:
      - ctdb_recovery_lock not specified
      - Timeout waiting for CTDB to stabilize
      - Directory for lock file '
      - 'CTDB status is bad: '
    says: CTDB does not start under its agent
    symptom: The resource does not start on this host.
    meaning: The recovery lock must lie on a cluster file system that is mounted first. /etc/ctdb/nodes must be the same on all members, and TCP 4379 open between them.
    now:
      - '`ctdb status`; order and colocate the clone after that of the file system'
      - <<pacemaker.cleanup>>
    prevent: One nodes file for all.
    source: 'resource-agents: heartbeat/CTDB'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: Timeout waiting for CTDB to stabilize'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: INFO: CTDB is stable'
