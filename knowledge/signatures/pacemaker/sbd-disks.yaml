# The disks, slots and messages of SBD.

signatures:
  - id: sbd.command-failed
    severity: warning
    layer: cluster
    title: A call of sbd failed
    pattern: /^sbd failed; please check the logs/
    hints: [sbd failed; please check]
    says: a call of sbd failed
    symptom: What was asked is not done. If it was the service, Pacemaker does not start.
    meaning: The disk was never initialised, is not there (iSCSI, multipath) or has another name; or the node has no slot, or the watchdog cannot be opened.
    now:
      - '`journalctl -t sbd -n 20`; `sbd -d DISK dump`; `sbd query-watchdog`'
    prevent: Name the disk by /dev/disk/by-id.
    source: 'MicrosoftDocs/SupportArticles-docs: support/azure/virtual-machines/linux/troubleshoot-sbd-issues-sles.md; sbd: src/sbd-inquisitor.c'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z sbd failed; please check the logs.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z sbd started

  - id: sbd.disk-not-opened
    severity: warning
    layer: cluster
    title: SBD cannot open a disk
    pattern: /Failed to open (?<disk>\/dev\/\S{1,200}\w)\. Trying any o|== disk (?<other>\S{1,200}) unreadable!/
    hints: [. Trying any o, ' unreadable!']
    says: sbd cannot open {disk}{other}
    symptom: Without enough disks SBD does not start, and neither does Pacemaker.
    meaning: 'The disk is not there: iSCSI is not logged in (iscsid or iscsi not enabled, target down, other initiator name), or SBD_DEVICE has a wrong name.'
    now:
      - '`lsscsi; iscsiadm -m session; grep SBD_DEVICE /etc/sysconfig/sbd /etc/default/sbd`'
      - '`systemctl enable --now iscsid iscsi`; set `node.startup` of the target to automatic'
    prevent: Names from /dev/disk/by-id; iSCSI logs in at boot.
    source: 'MicrosoftDocs/SupportArticles-docs: support/azure/virtual-machines/linux/troubleshoot-sbd-issues-sles.md; sbd: src/sbd-md.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z == disk /dev/sdc unreadable!
      - '2026-11-21T12:03:04.123456789Z warning: open_any_device: Failed to open /dev/sdc. Trying any other configured devices, otherwise retrying every 1s within 120s'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ==Dumping header on disk /dev/sdc

  - id: sbd.no-disk-at-start
    severity: critical
    layer: cluster
    title: SBD does not get its disks at the start
    pattern: /Not enough votes to proceed\. Aborting start-up|No devices were available at start-up/
    hints:
      - Not enough votes to proceed. Aborting start-up
      - No devices were available at start-up
      - Trying any other configured devices
    says: SBD does not get its disks at the start
    symptom: SBD does not start, and so neither does the cluster on this host.
    meaning: The disk is not there yet (iSCSI is not logged in, multipath is late), has another name after the boot, or was never initialised.
    now:
      - '`sbd -d DISK dump` for each disk of SBD_DEVICE; `iscsiadm -m session; systemctl is-enabled iscsid iscsi`'
    prevent: Names from /dev/disk/by-id; iSCSI logs in at boot.
    source: 'sbd: src/sbd-inquisitor.c, sbd-md.c'
    audit: [PC79]
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: error: inquisitor_child: SBD: Not enough votes to proceed. Aborting start-up.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: inquisitor_child: Servant cluster is healthy (age: 0)'

  - id: sbd.device-unusable
    severity: critical
    layer: cluster
    title: sbd cannot read its disk, or gets no slot on it
    pattern: /== ?(?:Header|Slots) on disk (?<disk>\S{1,200}) NOT dumped|Unable to read header from device \d|No slot allocated, and automatic allocation failed for disk (?<slot>\S{1,200}\w)/
    hints: ['No slot allocated, and', NOT dumped, Unable to read header from device]
    says: sbd cannot use its disk ({disk}{slot})
    symptom: While the service fails so, sbd does not start, and with it Pacemaker.
    meaning: The disk was never initialised, is not there yet (iSCSI, multipath), or SBD_DEVICE has a name such as /dev/sdb that changed at boot.
    now:
      - '`sbd -d DISK dump` on each member; `grep SBD_DEVICE /etc/sysconfig/sbd /etc/default/sbd`'
      - destructive: <<risk.disk>>
        do: 'A new and empty disk only: `sbd -d DISK create` overwrites its beginning'
    prevent: Name the disk by /dev/disk/by-id.
    source: 'sbd: src/sbd-md.c, src/sbd-inquisitor.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 sbd[7]: error: servant_md: No slot allocated, and automatic allocation failed for disk /dev/sdb.'
      - 2026-11-21T12:03:04.123456789Z ==Header on disk /dev/sdc NOT dumped
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z sbd failed; please check the logs.
      - 2026-11-21T12:03:04.123456789Z ==Header on disk /dev/sdc is dumped

  - id: sbd.header-unfit
    severity: warning
    layer: cluster
    title: A disk of SBD has no header, or one that does not fit
    pattern: /Header (?:magic|sector size) does not match|Timeouts on \S{1,200} do not match first device|(?:Header|Node entry) on \S{1,200} changed since start-up!|Not a valid header on |"\/dev\/\S{1,200}" is not initialized/
    hints:
      - Header magic does not match
      - Header sector size does not match
      - do not match first device
      - changed since start-up!
      - 'Not a valid header on '
      - is not initialized
    says: a disk of SBD has no header, or one that does not fit
    symptom: SBD does not start or loses this disk; without most of its disks the host resets itself.
    meaning: The disk was never initialised, was overwritten, or is another one after a boot. Or `sbd create` was run while members used it, or with other timeouts for each disk.
    now:
      - '`sbd -d DISK dump` for all disks on all members'
      - destructive: <<risk.disk>>
        do: 'To make them anew, stop the cluster everywhere and be sure of the disks, whose beginning is overwritten: `sbd -d DISK1 -d DISK2 -d DISK3 create`'
    prevent: Disks for SBD alone, named by /dev/disk/by-id.
    source: 'sbd: src/sbd-md.c; fence-agents: agents/sbd'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: error: header_get: Header magic does not match.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: ==Header on disk /dev/disk/by-id/scsi-1 is dumped'

  - id: sbd.name-or-slots
    severity: warning
    layer: cluster
    title: sbd has no room for this node on its disk
    pattern: /^No more free slots\.$|Node name mustn't be longer than \d{1,3} chars/
    hints: [No more free slots., Node name mustn't be longer than]
    says: sbd has no slot for this node
    symptom: SBD does not start on this member.
    meaning: All slots of the disk are taken, by nodes of the past too, or the host name is longer than a slot takes.
    now:
      - '`sbd -d DISK list`; for a long name write `SBD_OPTS="-n NAME"`'
    prevent: A disk of its own for each cluster.
    source: 'sbd: src/sbd-md.c, src/sbd-inquisitor.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Node name mustn't be longer than 63 chars.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Slot for ctl1 has been allocated on /dev/disk/by-id/a.

  - id: pcs.sbd-disks-unfit
    severity: warning
    layer: cluster
    title: pcs or crmsh refuses the disks for SBD
    pattern: "/SBD devices must be specified for all nodes|SBD devices can be specified for a node|Device path '[^']{1,200}' on node '[^']{1,100}' is not absolute|: device '[^']{1,200}' is not a block device|doesn't look like a block device|doesn't have the same UUID with|Maximum number of SBD device is/"
    hints:
      - SBD devices must be specified
      - SBD devices can be specified
      - Device path '
      - "' is not a block device"
      - doesn't look like a block device
      - doesn't have the same UUID with
      - Maximum number of SBD device
    says: the disks for SBD are refused
    symptom: The command changes nothing.
    meaning: 'Each member needs the same one to three shared block devices, by their full path. Another UUID: the same name leads to another disk on that member.'
    now:
      - '`ls -l /dev/disk/by-id` and `sbd -d DISK dump` on each member; a new node needs `device=DISK`'
    prevent: Name the disks by /dev/disk/by-id.
    source: 'pcs: common/reports/messages.py; crmsh: sbd.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: ctl2: device '/dev/sdx' is not a block device"
      - "2026-11-21T12:03:04.123456789Z ERROR: cluster.init: /dev/sdx doesn't look like a block device"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Device initialized successfully

  - id: sbd.slot-not-clear
    severity: warning
    layer: cluster
    title: The SBD disk holds an order to fence a member
    pattern: /^\s*\d{1,3}\s+(?<node>[A-Za-z][\w.-]{0,63})\s+(?:reset|off)\t[A-Za-z][\w.-]{0,63}\s*$|^\s*\d{1,3} {3,8}(?<other>[A-Za-z][\w.-]{0,63}) {1,8}reset {2,4}[A-Za-z][\w.-]{0,63}\s*$/
    hints: ['	reset	', '	off	', ' reset  ']
    says: the slot of {node}{other} holds an order to fence it
    symptom: With SBD_STARTMODE=clean that host does not join again.
    meaning: The last column names who fenced it. The order stays until SBD starts there with SBD_STARTMODE=always, or somebody clears it.
    now:
      - 'First find out why: `stonith_admin --history HOST`'
      - 'Once it has rebooted: `sbd -d DEVICE message HOST clear`, and start the cluster there'
    prevent: SBD_STARTMODE=always where hosts may come back by themselves.
    source: 'MicrosoftDocs/SupportArticles-docs: support/azure/virtual-machines/linux/troubleshoot-sbd-issues-sles.md; sbd: src/sbd-md.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z 1	ctl2	reset	ctl1
      - 2026-11-21T12:03:04.123456789Z 1       ctl2    reset   ctl1
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 1	ctl2	clear	ctl1

  - id: sbd.old-message
    severity: critical
    layer: cluster
    title: 'SBD does not start: an old fencing message waits'
    pattern: /Found fencing message - aborting start-up/
    hints: [Found fencing message]
    says: 'SBD does not start: the host was fenced and nobody cleared the message'
    symptom: The host stays out of the cluster.
    meaning: This host was fenced, and the order is still on the SBD disk. With SBD_STARTMODE=clean it does not start until somebody clears that.
    now:
      - 'First find out why it was fenced: `stonith_admin --history HOST` on another member'
      - '`sbd -d DEVICE message LOCAL clear; systemctl start corosync pacemaker`'
    prevent: SBD_STARTMODE=always where hosts may come back by themselves.
    source: 'SBD: src/sbd-md.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 sbd[77]: warning: servant_md: Found fencing message - aborting start-up. Manual intervention required!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sbd[77]: notice: servant_md: Monitoring slot 0 on disk /dev/mapper/sbd1'

  - id: sbd.cannot-deliver
    severity: warning
    layer: cluster
    title: SBD cannot hand its message to the node in time
    pattern: '/slot_msg\(\): No slot found for (?<peer>[\w.-]{0,100}\w)|power timeout needs to be\s+greater/'
    hints: [No slot found for, power timeout needs to be]
    says: the message of SBD does not arrive at {peer}
    symptom: <<pacemaker.unfenced>>
    meaning: 'No slot: sbd never ran on that node, or under another name. Timeout: the agent gives up before `msgwait` of the disk has passed.'
    now:
      - '`sbd -d DEVICE list; sbd -d DEVICE dump`'
      - Set power_timeout of the device and stonith-timeout above msgwait
    prevent: Fence each host once before it goes into service.
    source: 'sbd: src/sbd-md.c; fence-agents: fence_sbd.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 sbd[2210]:    error: slot_msg: slot_msg(): No slot found for ctl3.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 sbd[2210]: notice: ctl3 owns slot 1'

  - id: sbd.slow-disk
    severity: warning
    layer: storage
    title: SBD gets no sign of life in time from its disk or from the cluster
    pattern: '/Latency: (?<seconds>\d+)s exceeded watchdog warning timeout|Servant \S+ is outdated|No longer found a valid header on (?<disk>\S+)|Majority of devices lost|No liveness for \d+ ?s exceeds (?:watchdog warning timeout|threshold)/'
    hints:
      - 'Latency: '
      - is outdated (age
      - No longer found a valid header
      - Majority of devices lost
      - 'No liveness for '
    programs: /sbd/
    says: SBD gets no answer in time from {disk}
    symptom: None yet; without quorum the host resets itself.
    meaning: 'Multipath, iSCSI or the store took longer than the watchdog timeout. Servant pcmk or cluster: no disk is meant; Pacemaker or Corosync gave no sign of life. "No liveness": the watchdog resets the host if this lasts.'
    now:
      - '`multipath -ll`; `sbd -d DEVICE dump; time sbd -d DEVICE list`'
    prevent: watchdog timeout above the failover of multipath, msgwait twice as long, stonith-timeout 1.2 times msgwait.
    source: 'SBD: src/sbd-inquisitor.c; sbd(8)'
    matches:
      - 'Nov 21 12:03:04 ctl1 sbd[812]: warning: inquisitor_child: Latency: No liveness for 4 s exceeds threshold of 3 s (healthy servants: 0)'
      - 'Nov 21 12:03:04 ctl1 sbd[77]: warning: inquisitor_child: Latency: 4s exceeded watchdog warning timeout 3s on disk /dev/mapper/sbd1'
      - 'Nov 21 12:03:04 ctl1 sbd[77]: warning: inquisitor_child: Servant /dev/mapper/sbd1 is outdated (age: 12)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sbd[77]: info: Latency: ok'
