# Processors, interrupts, PCIe and firmware as the kernel reports them.

signatures:
  - id: kernel.too-hot
    severity: warning
    layer: host
    title: A processor is too hot and slowed down
    pattern: /(?:Core|Package) temperature (?:is )?above threshold, cpu clock (?:is )?throttled/
    hints: ['above threshold, cpu clock']
    programs: /kernel/i
    says: processor too hot, clock throttled
    symptom: Everything on the host is slow.
    meaning: A fan, the air of the room, or dust.
    now:
      - '`ipmitool sdr type Temperature`; `ipmitool sdr type Fan`'
    prevent: Alert on the BMC's sensors.
    source: 'Linux kernel: drivers/thermal/intel/therm_throt.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: CPU3: Core temperature is above threshold, cpu clock is throttled (total events = 41)'
      - 'Nov 21 12:03:04 cmp2 kernel: CPU3: Package temperature above threshold, cpu clock throttled (total events = 12)'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: CPU3: Package temperature/speed normal'

  - id: kernel.clock-source-unstable
    severity: info
    layer: clock
    title: The kernel no longer trusts the counter of the processor
    pattern: /Marking TSC unstable due to|Marking clocksource '[\w-]{1,30}' as unstable|Clocksource tsc unstable/
    hints: [Marking TSC unstable, Marking clocksource, Clocksource tsc unstable]
    programs: /kernel/i
    says: the kernel finds its clock source unstable
    symptom: Reading the time may be slower, which databases and guests feel.
    meaning: 'The TSC disagrees with another timer or between processors: a flaw of the BIOS, deep C-states, or a virtual machine that was paused, moved or given another processor. The kernel takes another source.'
    now:
      - '`cat /sys/devices/system/clocksource/clocksource0/current_clocksource`: kvm-clock in a guest is fine'
      - 'On hardware: update the BIOS, and allow fewer C-states'
    prevent: <<kernel.firmware>>
    source: 'huataihuang/cloud-atlas-draft: virtual/kvm/startup/how_to_add_remove_vcpu_to_guest_on_fly.md; Linux 6.1: kernel/time/clocksource.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: tsc: Marking TSC unstable due to clocksource watchdog'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: clocksource: Switched to clocksource tsc'

  - id: kernel.split-lock
    severity: info
    layer: host
    title: The kernel slows a program down for split locks
    pattern: /took a split_lock trap/
    hints: [split_lock trap]
    programs: /kernel/i
    says: a program or guest uses split locks and may be slowed down
    symptom: A guest, often Windows, stutters.
    meaning: It locks memory across two cache lines, which stalls all processors. Newer kernels make it wait for that on purpose.
    now:
      - 'The line names the thread: `ps -eLf | grep ID`'
      - 'To let it run at the cost of the others: `sysctl kernel.split_lock_mitigate=0`, or boot with `split_lock_detect=off`'
    prevent: Update the program in the guest.
    source: 'Linux 6.1: arch/x86/kernel/cpu/intel.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: x86/split lock detection: #AC: CPU 0/KVM/4711 took a split_lock trap at address: 0x7efd'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: x86/split lock detection: #AC: crashing the kernel on kernel split_locks and warning on user-space split_locks'

  - id: kernel.unknown-nmi
    severity: warning
    layer: host
    title: The kernel got an NMI that nothing claims
    pattern: /NMI received for unknown reason/
    hints: [NMI received for unknown]
    programs: /kernel/i
    says: an NMI came that nothing claims
    symptom: Mostly none. With `kernel.unknown_nmi_panic` the host stops.
    meaning: 'Somebody sent it from the BMC or hypervisor, or a hardware watchdog ran out. If it comes again and again: performance counters (perf, the NMI watchdog), the saving of power of the processor, or failing hardware.'
    now:
      - '`ipmitool sel elist`: an error or a watchdog at this time'
      - 'Nothing there: try `sysctl kernel.nmi_watchdog=0`, and fewer C-states in the BIOS'
    prevent: <<kernel.firmware>>
    source: 'huataihuang/cloud-atlas-draft: os/linux/kernel/tracing/nmi_received_for_unknown_reson.md; Linux 6.1: arch/x86/kernel/nmi.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: Uhhuh. NMI received for unknown reason 2d on CPU 3.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: NMI watchdog: Enabled. Permanently consumes one hw-PMU counter.'

  - id: kernel.interrupt-unclaimed
    severity: warning
    layer: host
    title: The kernel switches off an interrupt that no driver answers
    pattern: '/irq (?<irq>\d{1,5}): nobody cared/'
    hints: [': nobody cared']
    programs: /kernel/i
    says: no driver answers interrupt {irq}
    symptom: Devices on this interrupt become very slow or stop.
    meaning: 'A device raises an interrupt that it shares, and no driver takes it: a flaw of the BIOS or a driver, or a card passed to a guest that does not use MSI.'
    now:
      - '"handlers:" below the line, and `cat /proc/interrupts`: who shares it'
      - Update the BIOS, or move the card; `irqpoll` on the command line of the kernel works around it
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: kernel/irq/spurious.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: irq 16: nobody cared (try booting with the "irqpoll" option)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: ehci-pci 0000:00:1a.0: irq 16, io mem 0xf7d08000'

  - id: kernel.slow-interrupt
    severity: info
    layer: host
    title: An interrupt took longer than the kernel expects
    pattern: '/perf:? interrupt took too long|hrtimer: interrupt took \d/'
    hints: [interrupt took]
    programs: /kernel/i
    noise: true
    says: an interrupt took long
    symptom: None; sound hosts write it.
    meaning: 'The kernel only lowers the rate of its samples or timers. If the host froze later, this was merely its last line. Many milliseconds in a guest: its host is busy.'
    now:
      - 'Nothing. For a freeze: `ipmitool sel elist`, kdump or netconsole'
    prevent: Nothing.
    source: 'bpg-dev/home-ops: docs/PVE2_CRASH_INVESTIGATION.md; Linux 6.1: kernel/events/core.c, kernel/time/hrtimer.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: perf: interrupt took too long (2507 > 2500), lowering kernel.perf_event_max_sample_rate to 79750'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: Performance Events: Skylake events, Intel PMU driver.'

  - id: kernel.pcie-corrected
    severity: info
    layer: host
    title: A PCIe link has errors that it corrects
    pattern: '/PCIe Bus Error: severity=Correct(?:ed|able)|AER: (?:Multiple )?Correct(?:ed|able) error (?:message )?received/'
    hints: [PCIe Bus Error, 'AER: ']
    programs: /kernel/i
    says: a PCIe link corrects errors
    symptom: No data are lost. The lines can fill the log.
    meaning: Packets on the link were sent again. Mostly its saving of power (ASPM) does not suit the card or the board; else the card, its riser or its slot has a bad contact.
    now:
      - '`lspci -s ADDRESS`: which card'
      - Switch ASPM off in the BIOS, or boot with `pcie_aspm=off`; `pci=noaer` only hides the lines
      - 'If they go on: seat the card again, or try another slot'
    prevent: <<kernel.firmware>>
    source: 'ngodat0103/home-lab: ansible/proxmox/issues_log.md; huataihuang/cloud-atlas-draft: os/linux/kernel/tracing/aer.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: pcieport 0000:00:1c.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)'
      - 'Nov 21 12:03:04 ctl1 kernel: pcieport 0000:00:1c.0: AER: Correctable error message received from 0000:01:00.0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: pcieport 0000:00:1c.0: AER: enabled with IRQ 122'

  - id: kernel.pcie-uncorrected
    severity: warning
    layer: host
    title: A PCIe device had an error that was not corrected
    pattern: '/PCIe Bus Error: severity=Uncorrect|AER: (?:Multiple )?Uncorrect(?:ed|able) \((?:Non-)?Fatal\) error|AER: [Dd]evice recovery failed/'
    hints: [PCIe Bus Error, 'AER: ']
    programs: /kernel/i
    says: a PCIe device had an error that was not corrected
    symptom: The card or NVMe disk may be reset, or be gone until the next boot.
    meaning: The card, its slot, riser or power is at fault, or its firmware. With a device that is passed to a guest it can also come from its reset.
    now:
      - '`lspci -vv -s ADDRESS`; `ipmitool sel elist`'
      - Newer firmware; `pcie_aspm=off`; another slot
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: drivers/pci/pcie/aer.c, err.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: pcieport 0000:00:1c.0: PCIe Bus Error: severity=Uncorrected (Fatal), type=Transaction Layer, (Requester ID)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: pcieport 0000:00:1c.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)'

  - id: kernel.dma-refused
    severity: warning
    layer: host
    title: The IOMMU refuses a device access to memory
    pattern: '/DMAR: ?\[DMA (?:Read|Write)[^\]]{0,20}\] Request device \[(?<device>[\da-fx:.]{5,16})\]|DMAR: DRHD: handling fault status|Event logged \[IO_PAGE_FAULT/'
    hints: ['] Request device', 'DRHD: handling fault', IO_PAGE_FAULT]
    programs: /kernel/i
    says: the IOMMU refuses a device access to memory ({device})
    symptom: A few lines at boot do no harm. Else the controller, card or GPU hangs, or its disks are missing.
    meaning: 'The device reaches for memory that was not mapped for it: a flaw of its firmware, its driver or the BIOS. It shows once the IOMMU is on, by a setting or as the default of a newer kernel.'
    now:
      - '`lspci -s ADDRESS`: which device'
      - 'Boot with `iommu=pt`. If nothing is passed to guests: `intel_iommu=off` or `amd_iommu=off`'
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: drivers/iommu/intel/dmar.c, drivers/iommu/amd/iommu.c; fkpwolf/blog: _posts/2015/2015-10-26-apu.markdown'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: DMAR: [DMA Read NO_PASID] Request device [03:00.0] fault addr 0x7000 [fault reason 0x06] PTE Read access is not set'
      - 'Nov 21 12:03:04 ctl1 kernel: AMD-Vi: Event logged [IO_PAGE_FAULT device=04:00.0 domain=0x001d address=0x3000 flags=0x0050]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: DMAR: IOMMU enabled'

  - id: kernel.bounce-buffer-full
    severity: warning
    layer: host
    title: The buffer for devices that cannot reach all memory is full
    pattern: /swiotlb buffer is full/
    hints: [swiotlb buffer is full]
    programs: /kernel/i
    says: the bounce buffer of the kernel is full
    symptom: Reads, writes or packets fail under load.
    meaning: Without an IOMMU, under Xen or in an encrypted guest, transfers pass through a buffer of 64 MB. It is too small, or a driver does not give it back.
    now:
      - 'Switch the IOMMU on, or boot with a larger one: `swiotlb=262144` (512 MB)'
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: kernel/dma/swiotlb.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: mpt3sas 0000:03:00.0: swiotlb buffer is full (sz: 65536 bytes), total 32768 (slots), used 32700 (slots)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: PCI-DMA: Using software bounce buffering for IO (SWIOTLB)'

  - id: kernel.acpi-tables
    severity: info
    layer: host
    title: The tables of the firmware have a flaw
    pattern: '/ACPI (?:BIOS )?(?:Error|Exception)(?: \(bug\))?: |\[Firmware Bug\]: /'
    hints: [ACPI Error, ACPI BIOS Error, ACPI Exception, '[Firmware Bug]']
    programs: /kernel/i
    noise: true
    says: the kernel finds a flaw in the BIOS
    symptom: Nearly always none; sound hosts write such lines at each boot.
    meaning: 'A bug of the BIOS that the kernel passes over. If the host does not boot, the cause is mostly in a later line. _PMM with AE_AML_BUFFER_LIMIT, again and again: a monitor (node_exporter, lm-sensors) reads the power meter of an HP server.'
    now:
      - Update the BIOS, or leave it
      - 'For _PMM: `modprobe -r acpi_power_meter`, and blacklist it in /etc/modprobe.d'
    prevent: <<kernel.firmware>>
    source: 'huataihuang/cloud-atlas-draft: server/ipmi/acpi_error_and_node_exporter.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: ACPI Error: Method parse/execution failed [\_SB_.PMI0._PMM] (Node ffff88), AE_AML_BUFFER_LIMIT'
      - 'Nov 21 12:03:04 ctl1 kernel: [Firmware Bug]: the BIOS has corrupted hw-PMU resources (MSR 38d is b0)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: ACPI: Interpreter enabled'

  - id: kernel.firmware-file-missing
    severity: warning
    layer: host
    title: The firmware of a network card or controller is not installed
    pattern: '/(?:Direct firmware load for|firmware: failed to load) (?<file>(?:bnx2x?|qed|ql2\d{3}|tigon|cxgb[34]|intel\/ice\/ddp\/ice\.pkg|netronome\/nic_)[\w./-]{0,100})/'
    hints: [Direct firmware load for, 'firmware: failed to load']
    programs: /kernel/i
    says: the kernel does not find the firmware {file}
    symptom: The card may not come up, or lacks features.
    meaning: The package with the firmware is missing or older than the kernel, or the file is not in the initramfs.
    now:
      - 'Install linux-firmware (Debian: firmware-bnx2, firmware-bnx2x, firmware-qlogic and others, from non-free-firmware)'
      - '`update-initramfs -u` or `dracut -f`; reboot'
    prevent: Update the firmware package with the kernel.
    source: 'Linux 6.1: drivers/base/firmware_loader/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: bnx2x 0000:01:00.0: Direct firmware load for bnx2x/bnx2x-e2-7.13.21.0.fw failed with error -2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: platform regulatory.0: Direct firmware load for regulatory.db failed with error -2'
