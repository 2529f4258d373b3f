# Disks, RAID, iSCSI and multipath in the kernel.

signatures:
  - id: kernel.sata-link
    severity: warning
    layer: storage
    title: The link to a SATA disk has errors
    pattern: '/\b(?<port>ata\d{1,3})(?:\.\d\d)?: (?:SError: \{[\w ]{0,120}(?:BadCRC|10B8B|Handshk)|error: \{ ICRC|COMRESET failed|reset failed, giving up|limiting SATA link speed)/'
    hints: ['SError: {', '{ ICRC', COMRESET failed, 'reset failed, giving up', limiting SATA link speed]
    programs: /kernel/i
    says: the link of {port} has errors
    symptom: The disk stands still for seconds, gets slower, or drops out.
    meaning: Data are damaged on the way, or the disk does not answer a reset. Mostly the cable, the backplane or the power supply; else the saving of power of the link, the controller, or the disk itself.
    now:
      - '`ls -l /sys/block | grep ataN`: which disk. `smartctl -A`: a rising UDMA_CRC_Error_Count means the cable, pending sectors the disk'
      - Change cable and port; try `libata.force=noncq` on the command line of the kernel
    prevent: Watch SMART.
    source: 'Linux 6.1: drivers/ata/libata-eh.c, libata-sata.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: ata1: reset failed, giving up'
      - 'Nov 21 12:03:04 ctl1 kernel: ata3: SError: { UnrecovData 10B8B BadCRC }'
      - 'Nov 21 12:03:04 ctl1 kernel: ata3: COMRESET failed (errno=-16)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: ata5: SATA link down (SStatus 0 SControl 300)'

  - id: kernel.nvme-gone
    severity: critical
    layer: storage
    title: An NVMe disk stopped answering
    pattern: '/(?<disk>nvme\d{1,4}): (?:controller is down; will reset|Removing after probe failure|Disabling device after reset failure|Device not ready; aborting(?! shutdown))/'
    hints:
      - controller is down
      - Removing after probe failure
      - after reset failure
      - Device not ready; aborting
    programs: /kernel/i
    instead: [host.disk-error]
    says: '{disk} stopped answering'
    symptom: Reads and writes hang or fail; unless a reset works, the disk is gone until the power was off.
    meaning: Often it does not wake from its saving of power (APST, ASPM) on this board. Else its firmware, heat, its slot or power supply, or it is failing.
    now:
      - '`nvme list`: is it back? If not, move instances away and see that the other members are well; then switch the host off and on'
      - Against the saving of power, boot with `nvme_core.default_ps_max_latency_us=0 pcie_aspm=off pcie_port_pm=off`
      - '`nvme smart-log /dev/DISK`; update its firmware; if it comes again, replace it'
    prevent: <<kernel.firmware>>
    source: 'Linux 6.12: drivers/nvme/host/pci.c, core.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: Disabling device after reset failure: -19'
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0xffff'
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: Removing after probe failure status: -19'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: Device not ready; aborting shutdown, CSTS=0x1'
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme0: Shutdown timeout set to 10 seconds'

  - id: kernel.nvme-same-id
    severity: warning
    layer: storage
    title: Two NVMe disks have the same id
    pattern: /ignoring nsid \d{1,10} because of duplicate IDs|globally duplicate IDs for nsid/
    hints: [duplicate IDs]
    programs: /kernel/i
    says: the kernel leaves out an NVMe disk whose id another one has
    symptom: Of several disks of one model only one appears.
    meaning: Their firmware gives all the same id, which newer kernels refuse.
    now:
      - Update the firmware of the disks, or use a kernel that knows this model
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: drivers/nvme/host/core.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme1: ignoring nsid 1 because of duplicate IDs'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: nvme nvme1: 8/0/0 default/read/poll queues'

  - id: kernel.scsi-unanswered
    severity: warning
    layer: storage
    title: Commands do not reach a disk, or it does not answer
    pattern: '/\bsd \d[\d:]{5,20} (?:\[(?<disk>\w{1,10})\] )?(?:tag#\d{1,6} )?(?:(?:FAILED )?Result: hostbyte=DID_(?:NO_CONNECT|BAD_TARGET|TRANSPORT_|TIME_OUT|BUS_BUSY|SOFT_ERROR)|timing out command, waited|Device offlined - )/'
    hints: [hostbyte=DID_, timing out command, 'Device offlined - ']
    programs: /kernel/i
    says: commands to a disk get no answer ({disk})
    symptom: Reads and writes hang, then fail, unless there is another path or copy.
    meaning: 'The fault is on the way rather than in a sector: cable, backplane, controller or power, a disk that hangs or was pulled, a lost iSCSI or FC path, or the storage below a virtual machine.'
    now:
      - '`lsblk -S`: how it is attached. Several disks at once: what they share'
      - '`multipath -ll`, or `smartctl -a /dev/DISK`'
    prevent: Two paths, or two copies.
    source: 'huataihuang/cloud-atlas-draft: storage/das/mpt2sas/troubleshooting/mpt2sas_offline_fail_disk.md; jirib/notes: linux.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: sd 1:0:0:1: [sdb] tag#4 FAILED Result: hostbyte=DID_TRANSPORT_DISRUPTED driverbyte=DRIVER_OK'
      - 'Nov 21 12:03:04 ctl1 kernel: sd 0:0:11:0: timing out command, waited 360s'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: sd 2:0:0:0: [sdc] Synchronize Cache(10) failed: Result: hostbyte=DID_NO_CONNECT driverbyte=DRIVER_OK'

  - id: kernel.controller-fault
    severity: warning
    layer: storage
    title: The firmware of a SAS or RAID controller is at fault
    pattern: '/mpt[23]sas\w{0,6}: fault_state\(|FW in FAULT state/'
    hints: [fault_state(, FW in FAULT state]
    programs: /kernel/i
    says: a disk controller reports a fault of its firmware
    symptom: All disks on it stand still while it is reset, or are gone.
    meaning: A bug of its firmware, heat, or a disk or backplane that upsets it. After a change of the kernel also the IOMMU.
    now:
      - Update the firmware of the controller; see that air reaches it
      - 'With DMAR lines beside it: boot with `iommu=pt`'
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: drivers/scsi/mpt3sas, drivers/scsi/megaraid'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: mpt3sas_cm0: fault_state(0x5862)!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: mpt3sas_cm0: port enable: SUCCESS'

  - id: kernel.thin-disk-full
    severity: critical
    layer: storage
    title: The storage behind a disk has no room for a write
    pattern: /critical space allocation error, dev (?<disk>[\w-]{1,40})/
    hints: [critical space allocation]
    programs: /kernel/i
    says: the storage behind {disk} has no room for a write
    symptom: Writes fail although `df` shows room.
    meaning: The disk is thin, and the pool, LUN or datastore that holds it is full.
    now:
      - Make room on the storage; then check the file system, and `fstrim -av` gives free blocks back
    prevent: Watch the pool, not only the file systems in it.
    source: 'Linux 6.1: block/blk-core.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: critical space allocation error, dev sdb, sector 2048 op 0x1:(WRITE) flags 0x0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: sd 1:0:0:0: [sdb] Write Protect is off'

  - id: kernel.raid-degraded
    severity: warning
    layer: host
    title: A software RAID has lost a disk
    pattern: '/md\/raid\w*:(?<array>\w+): Disk failure on (?<disk>[\w-]+), disabling device|(?:DegradedArray|Fail) event detected on md device (?<device>[\w/]+)/'
    hints: [Disk failure on, event detected on md device]
    says: 'a software RAID lost a disk: {array}{device} ({disk})'
    symptom: None if the next line says "Operation continuing"; the next disk may take the data with it.
    meaning: 'The disk gave errors, or was marked as failed by hand. "Cannot continue operation" in the next line: it was one too many, and the array is down.'
    now:
      - '`cat /proc/mdstat`: the failed disk has (F). Check the backup first: the rebuild strains the disks that are left'
      - destructive: <<risk.repair>>
        do: 'The array is down: remove and add nothing. Copy the disks, stop it, then `mdadm --assemble --force`'
      - 'It runs: `mdadm /dev/ARRAY --remove /dev/DISK`; find the disk by its serial number (`smartctl -i`), replace and partition it; `mdadm /dev/ARRAY --add /dev/NEW`'
    prevent: '`MAILADDR` in mdadm.conf.'
    source: 'Linux kernel: drivers/md/raid1.c, raid10.c, raid5.c'
    matches:
      - 'Nov 21 12:03:04 cmp2 kernel: md/raid1:md0: Disk failure on sda1, disabling device.'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: md/raid1:md0: active with 2 out of 2 mirrors'

  - id: kernel.raid-not-started
    severity: warning
    layer: storage
    title: A software RAID does not take all its disks
    pattern: '/md: kicking non-fresh \S{1,40} from array|md\/raid(?:10)?:\w{1,30}: (?:not enough operational (?:devices|mirrors)|cannot start dirty degraded array)/'
    hints: [kicking non-fresh, 'not enough operational ', cannot start dirty degraded]
    programs: /kernel/i
    says: a software RAID lacks current disks
    symptom: The array runs without its spare copy, or stays inactive.
    meaning: A disk missed writes, after a power cut or because it dropped out, or is not there. With too few current disks the array does not start.
    now:
      - '`cat /proc/mdstat`; `mdadm --examine /dev/DISK` of each: compare Events; `smartctl -a`'
      - 'It runs: `mdadm /dev/ARRAY --add /dev/DISK`'
      - destructive: <<risk.repair>>
        do: 'It does not: copy the disks, stop it, then `mdadm --assemble --force`; never `--create`'
    prevent: Let `mdadm --monitor` report the first disk.
    source: 'Linux 6.1: drivers/md/md.c, raid5.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: md/raid10:md0: not enough operational mirrors.'
      - 'Nov 21 12:03:04 ctl1 kernel: md: kicking non-fresh sdb1 from array!'
      - 'Nov 21 12:03:04 ctl1 kernel: md/raid:md0: not enough operational devices (2/4 failed)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: md/raid:md0: raid level 5 active with 4 out of 4 devices, algorithm 2'

  - id: kernel.iscsi-lost
    severity: critical
    layer: storage
    title: An iSCSI session is lost
    pattern: '/session(?<session>\d+): session recovery timed out after (?<seconds>\d{2,10}) secs/'
    hints: [session recovery timed out]
    says: iSCSI session {session} gone for {seconds} s
    symptom: What uses the volume gets I/O errors, unless another path is left.
    meaning: 'The target, or the way to it, was away for longer than replacement_timeout. With the LVM driver of Cinder: the storage host rebooted, and its targets or its loop device did not come back, or port 3260 is closed.'
    now:
      - '`iscsiadm -m session -P 3`; `multipath -ll`'
      - 'Target back: `openstack server reboot --hard ID` for instances with errors'
    prevent: Two paths with multipath, which also wants a short replacement_timeout (5 s).
    source: 'Linux kernel: drivers/scsi/scsi_transport_iscsi.c; open-iscsi: README'
    matches:
      - 'Nov 21 12:03:04 cmp2 kernel:  session3: session recovery timed out after 120 secs'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: iscsi: registered transport (tcp)'

  - id: kernel.iscsi-path-lost
    severity: warning
    layer: storage
    title: An iSCSI session with a short time limit is lost
    pattern: '/session(?<session>\d{1,10}): session recovery timed out after (?<seconds>\d) secs/'
    hints: [session recovery timed out]
    says: iSCSI session {session} gone for {seconds} s
    symptom: None while another path is left. Else what uses the volume hangs or gets I/O errors.
    meaning: The target, or the way to it, is away. So short a limit is usual under multipath, which then takes another path.
    now:
      - '`multipath -ll`: another path must be active and ready; `iscsiadm -m session -P 3`'
    prevent: Paths over separate cards and switches; watch their number.
    source: 'open-iscsi: README, on replacement_timeout'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel:  session3: session recovery timed out after 5 secs'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel:  session3: session recovery timed out after 120 secs'

  - id: kernel.no-paths
    severity: critical
    layer: storage
    title: All paths to a volume are gone
    pattern: '/(?<map>\S{1,200}): remaining active paths: 0\b/'
    hints: ['remaining active paths: 0']
    ends:
      pattern: '/(?<map>\S{1,200}): remaining active paths: [1-9]/'
      hints: ['remaining active paths: ']
      by: map
    says: no path is left to {map}
    symptom: What uses the volume hangs, or gets I/O errors.
    meaning: Likely the networks or controllers to the storage are down, or the volume was removed there before it was detached.
    now:
      - '`multipath -ll`; `iscsiadm -m session`, or the state of the FC ports'
      - 'Left over after a detach, and only if no instance uses it: `multipath -f MAP`'
    prevent: Paths over separate switches; `recheck_wwid yes` and `skip_kpartx yes` as the Cinder driver asks.
    source: 'multipath-tools: libmultipath/structs_vec.c'
    matches:
      - 'Nov 21 12:03:04 cmp2 multipathd[812]: 36001405a: remaining active paths: 0'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 multipathd[812]: 36001405a: remaining active paths: 2'
