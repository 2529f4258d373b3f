# DLM, shared LVM, GFS2 and OCFS2 under Pacemaker.

signatures:
  - id: pacemaker.no-lock-manager
    severity: warning
    layer: cluster
    title: Shared storage is used without its lock manager
    pattern: "/dlm: no local IP address has been set|dlm: TCP protocol can't handle multi-homed hosts|Global lock failed: check that (?:lvmlockd is running|global lockspace is started|VG holding)/"
    hints:
      - no local IP address has been set
      - can't handle multi-homed hosts
      - 'Global lock failed: check that'
    says: DLM or lvmlockd is not ready
    symptom: GFS2 does not mount, and shared volume groups are not activated.
    meaning: 'dlm_controld or lvmlockd does not run yet, or the lock space is not started. Multi-homed: Corosync has two links, and then DLM needs SCTP. Without shared volume groups, `use_lvmlockd` in lvm.conf must be 0.'
    now:
      - Clone ocf:pacemaker:controld and ocf:heartbeat:lvmlockd, and order them before the storage
      - '`dlm_tool status; vgchange --lockstart`'
      - 'Two links: `protocol=sctp` in /etc/dlm/dlm.conf on all members, and the kernel module sctp'
    prevent: Mount such storage by Pacemaker only, not by fstab.
    source: 'Linux: fs/dlm/lowcomms.c; the messages of LVM in Debian 13'
    matches:
      - 'Mar  4 09:12:44 ctl2 kernel: dlm: no local IP address has been set'
      - '2026-11-21T12:03:04.123456789Z   Global lock failed: check that lvmlockd is running.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 kernel: dlm: Using TCP for communications'

  - id: pacemaker.dlm-without-module
    severity: warning
    layer: cluster
    title: The kernel has no DLM
    pattern: /\/sys\/kernel\/config\/dlm not available|\/sys\/kernel\/config not available/
    hints: [/sys/kernel/config/dlm not available, /sys/kernel/config not available]
    says: the kernel has no DLM
    symptom: The resource does not start, and neither does what depends on it.
    meaning: The module dlm is not installed for this kernel, or configfs is not mounted, as in a container.
    now:
      - '`modprobe dlm`; on Ubuntu install linux-modules-extra of the running kernel'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The package of extra modules follows each kernel.
    source: 'Pacemaker: agents/ocf/controld.in'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: /sys/kernel/config/dlm not available'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: /sys/kernel/config/dlm is there'

  - id: pacemaker.lockspace-left-over
    severity: critical
    layer: cluster
    title: DLM has lock spaces left from before a restart or a split
    pattern: '/Uncontrolled lockspace exists|DLM status is: stateful_merge_wait/'
    hints: [Uncontrolled lockspace exists, 'DLM status is: stateful_merge_wait']
    says: DLM has lock spaces left from before a restart or a split
    symptom: The host fences itself, or shared file systems hang.
    meaning: 'dlm_controld or Corosync was restarted while GFS2 or shared volume groups were in use. Stateful merge: members that were cut apart met again without a fencing.'
    now:
      - '`dlm_tool ls; pcs stonith history show`; only a reboot of that host clears it'
    prevent: Stop the cluster with `pcs cluster stop`, never Corosync alone; working fencing.
    source: 'Pacemaker: agents/ocf/controld.in'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Uncontrolled lockspace exists, system must reboot. Executing suicide fencing'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: DLM is running'

  - id: pacemaker.dlm-waits
    severity: critical
    layer: cluster
    title: DLM waits for the fencing of a member
    pattern: /\d (?<space>[\w-]{1,64}) wait for fencing$|\d fence request \d+ no actor|stonith-enabled may not be deactivated to use the DLM/
    hints: [' wait for fencing', ' no actor', may not be deactivated to use the DLM]
    says: the locks of {space} wait for fencing
    symptom: GFS2, OCFS2 and commands of LVM hang on all members.
    meaning: DLM goes on only when a lost member is known to be off. Fencing is switched off or failed, or dlm_stonith is not installed. stonith-enabled=false does not count for DLM.
    now:
      - '`dlm_tool ls` and `pcs stonith status`: which member is lost, and is there a device for it?'
      - destructive: <<risk.memory>>
        do: '`pcs stonith fence HOST` resets that host at once. Never confirm a fencing by hand while the host may run: two writers destroy the file system'
    prevent: Working fencing, and no-quorum-policy=freeze.
    source: 'Pacemaker: ocf:pacemaker:controld; https://github.com/quantum/esos/issues/124'
    audit: [PC01, PC51]
    matches:
      - 'Nov 21 12:03:04 ctl1 dlm_controld[812]: 1529 lvm_global wait for fencing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dlm_controld[812]: 145 dlm_controld 4.2.0 started'

  - id: pacemaker.volume-lock-daemon
    severity: warning
    layer: cluster
    title: The lock daemon for shared volume groups does not run
    pattern: /lvmlockd daemon is not running|clvmd daemon is not running|DLM is not running\. Is it configured|Failed to start shared VG\(s\)|daemon is running unexpectedly|Please stop lvmetad daemon when clvmd/
    hints:
      - lvmlockd daemon is not running
      - clvmd daemon is not running
      - DLM is not running. Is it configured
      - Failed to start shared VG(s)
      - daemon is running unexpectedly
      - Please stop lvmetad daemon when clvmd
    says: the lock daemon for shared volume groups does not run
    symptom: The resource does not start, and neither does what depends on it.
    meaning: DLM, then lvmlockd (or clvmd), then the volume group must start in this order on the same member. clvmd excludes lvmlockd and lvmetad.
    now:
      - '`pcs resource group add locking dlm lvmlockd; pcs resource clone locking meta interleave=true`'
      - '`pcs constraint order start locking-clone then VOLUMES-clone; pcs constraint colocation add VOLUMES-clone with locking-clone`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Order and colocate each layer with the one below.
    source: 'resource-agents: heartbeat/LVM-activate, lvmlockd'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: lvmlockd daemon is not running!'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: lvmlockd is running'

  - id: pacemaker.clvm-not-running
    severity: warning
    layer: cluster
    title: LVM is set up for clvmd, which does not run
    pattern: /connect\(\) failed on local socket|Skipping clustered volume group|Skipping clustered VG/
    hints: [connect() failed on local socket, Skipping clustered volume group, Skipping clustered VG]
    says: LVM is set up for clvmd, which does not run
    symptom: The volume group cannot be activated or changed.
    meaning: lvm.conf has `locking_type = 3`, or the group has the clustered flag. clvmd needs DLM, quorum and working fencing; LVM 2.03 has lvmlockd in its place.
    now:
      - 'In a cluster: start the clones of DLM and clvm'
      - 'On a host that is in no cluster: write `locking_type = 1` into lvm.conf'
      - "Only when no other host uses the disks: `vgchange -cn VG --config 'global {locking_type = 0}'` (LVM 2.02)"
    prevent: The clustered flag only for groups that several hosts use at once.
    source: 'LVM 2.02: lib/locking/cluster_locking.c; tools/toollib.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   connect() failed on local socket: No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Found volume group "data" using metadata type lvm2

  - id: pacemaker.lockspace-not-started
    severity: warning
    layer: cluster
    title: A shared volume group has no lock space on this host
    pattern: '/VG \S{1,200} lock (?:skipped|failed): (?:lock start in progress|lockspace is inactive|storage|lock manager|held by other host)|LV \S{1,200} lock failed: lockspace is inactive/'
    hints: [' lock skipped: ', ' lock failed: ']
    says: a shared volume group has no lock space on this host
    symptom: Its volumes cannot be activated or changed.
    meaning: Its lock space was not started here, or DLM or sanlock has lost its members or its disk.
    now:
      - '`lvmlockctl --info; dlm_tool ls`; `vgchange --lockstart VG`'
    prevent: Activate shared groups by LVM-activate, after lvmlockd.
    source: 'LVM: lib/locking/lvmlockd.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   VG data lock skipped: lock start in progress'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   VG data starting dlm lockspace

  - id: pacemaker.gfs2-lock-table
    severity: warning
    layer: cluster
    title: GFS2 has no lock table, or one of another cluster
    pattern: '/No lock table specified|Invalid lock protocol: |will prevent mounting GFS2 volumes|Lock table is empty/'
    hints:
      - No lock table specified
      - 'Invalid lock protocol: '
      - will prevent mounting GFS2 volumes
      - Lock table is empty
    says: GFS2 has no lock table, or one of another cluster
    symptom: The file system is not made or mounted.
    meaning: Its lock table is CLUSTER:NAME, with `cluster_name` of corosync.conf. It needs `lock_dlm`, and one journal for each member.
    now:
      - '`tunegfs2 -l DEVICE` shows it; only while it is mounted nowhere: `tunegfs2 -o locktable=CLUSTER:NAME DEVICE`'
      - destructive: <<risk.disk>>
        do: 'A new one, which erases the device: `mkfs.gfs2 -p lock_dlm -t CLUSTER:NAME -j MEMBERS DEVICE`'
    prevent: Change the lock table when the cluster is renamed.
    source: 'gfs2-utils: gfs2/mkfs/main_mkfs.c, tunegfs2(8); pcs: common/reports/messages.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No lock table specified.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Lock table:                "c1:data"'

  - id: pacemaker.ocfs2-stack
    severity: warning
    layer: cluster
    title: OCFS2 has no cluster to join, or another one than is on the disk
    pattern: /ocfs2.{0,200}(?:Unable to access cluster service|Cluster name is invalid|while trying to join the group)|Node manager kernel module is not loaded/
    hints:
      - Unable to access cluster service
      - Cluster name is invalid
      - while trying to join the group
      - Node manager kernel module is not loaded
    says: OCFS2 has no cluster to join, or another one than is on the disk
    symptom: The file system is not made or mounted.
    meaning: 'o2cb is not online, or under Pacemaker DLM does not run here; or the file system was made for another stack or cluster name. "Transport endpoint is not connected": TCP 7777 is closed between the members, or their o2cb timeouts differ. In /etc/ocfs2/cluster.conf the names must be the host names, and the options indented.'
    now:
      - '`o2cb cluster-status; mounted.ocfs2 -d; dmesg | grep o2net`; under Pacemaker `dlm_tool status`'
      - 'Open TCP 7777; keep cluster.conf and /etc/sysconfig/o2cb (Debian: /etc/default/o2cb) the same on all members'
      - 'For another stack, only while it is mounted nowhere: `tunefs.ocfs2 --update-cluster-stack DEVICE`'
    prevent: Start o2cb or DLM before the mount.
    source: 'ocfs2-tools: libo2cb/o2cb_err.et, mount.ocfs2/mount.ocfs2.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.ocfs2: Unable to access cluster service while trying initialize cluster'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ocfs2: Mounting device (8,16) on (node 1, slot 0) with ordered data mode.'

  - id: pacemaker.ocfs2-self-fence
    severity: critical
    layer: cluster
    title: OCFS2 resets this host
    pattern: /[Hh]eartbeat write timeout to device \S{1,60} after \d+|ocfs2 is very sorry to be fencing this system/
    hints: [eartbeat write timeout to device, very sorry to be fencing]
    says: o2cb fences this host
    symptom: The host restarts or panics, with all that runs on it.
    meaning: 'Write timeout: the shared disk took no heartbeat for longer than O2CB_HEARTBEAT_THRESHOLD allows, as while multipath changes its path or DRBD is frozen. Else the host lost the network to the others; of two, the one with the higher number goes.'
    now:
      - Look for errors of disk, iSCSI and network at that time, on all members
      - Raise O2CB_HEARTBEAT_THRESHOLD to seconds / 2 + 1, above the time of a path failover, the same on all members; restart o2cb everywhere
    prevent: Timeouts of o2cb above those of storage and network.
    source: 'LINBIT/linbit-documentation: UG8.4/en/ocfs2.adoc; markfasheh/ocfs2-tools: its FAQ in documentation'
    matches:
      - '2026-11-21T12:03:04.123456789Z o2hb_write_timeout:164 ERROR: Heartbeat write timeout to device sdb1 after 60000 milliseconds'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z o2hb: Heartbeat started on region 1A (sdb1)'

  - id: pacemaker.ocfs2-peer-not-reached
    severity: warning
    layer: cluster
    title: OCFS2 does not reach another member
    pattern: '/o2net: No connection established with node (?<peer>\d{1,3}) after|o2cb: This node could not connect to nodes/'
    hints: ['o2net: No connection established', 'o2cb: This node could not connect']
    says: o2net gets no connection to the node {peer}
    symptom: The mount fails with error -107, or the file system hangs.
    meaning: 'That member is down, its port (TCP 7777) is closed, or the o2cb timeouts differ. Or an address changed: the kernel keeps the old one until o2cb is restarted, whatever cluster.conf says.'
    now:
      - '`nc -vz MEMBER 7777`; compare /etc/ocfs2/cluster.conf with /sys/kernel/config/cluster/*/node/*/ipv4_address on all members'
      - 'After a change: unmount and restart o2cb on all members'
    prevent: Fixed addresses, and the same files on all members.
    source: 'Messages of Linux in notes of operators on GitHub; markfasheh/ocfs2-tools: its FAQ in documentation'
    matches:
      - '2026-11-21T12:03:04.123456789Z o2net: No connection established with node 1 after 30.0 seconds, giving up.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z o2net: Accepted connection from node ctl2 (num 1) at 10.0.0.2:7777'

  - id: pacemaker.ocfs2-no-slot
    severity: warning
    layer: cluster
    title: OCFS2 has no slot for one more host
    pattern: '/ocfs2_find_slot:\d+ ERROR: no free slots available/'
    hints: [no free slots available]
    says: OCFS2 has no slot for one more host
    symptom: The mount fails on this host.
    meaning: Each host that mounts it needs a node slot, and `mkfs.ocfs2 -N` made fewer.
    now:
      - '`tunefs.ocfs2 -N NUMBER DEVICE`'
    prevent: Make slots for the hosts to come.
    source: 'openSUSE/sca-patterns-hae: its pattern for free slots; tunefs.ocfs2(8)'
    matches:
      - '2026-11-21T12:03:04.123456789Z ocfs2_find_slot:496 ERROR: no free slots available!'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ocfs2: Mounting device (8,17) on (node 1, slot 0)'
