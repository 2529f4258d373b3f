# Reboots, hardware errors and crashing programs on a Linux host.

signatures:
  - id: host.power-loss
    severity: critical
    layer: host
    title: A host went down without shutting down
    pattern: /^(?:Linux version \d|-- Boot [0-9a-f]|-- Reboot --)/
    hints: ['Linux version ', '-- Boot ', -- Reboot --]
    derived: power-loss
    says: host lost power, was reset or froze (last line before the next boot)
    symptom: Everything on this host is gone at once; what it held alone (VIPs, routers, instances) is away until something takes over.
    meaning: 'The log stops without a shutdown and goes on with a boot: power cut, reset by fencing or a BMC, kernel crash, or a hang that somebody ended.'
    now:
      - '`journalctl -b -1 -n 50` and `last -x reboot shutdown`: what came last'
      - "`ipmitool sel elist` (or the BMC's event log): power, watchdog, memory or temperature"
      - '`systemctl --failed`; then that the cluster is whole again'
    prevent: Two power supplies on two circuits; a watchdog that is logged; fencing so that the others need not guess.
    hastack: hastack status
    source: 'measured: power cut of a member stalls Galera writes for 5.3-6.4 s with defaults; systemd: journalctl(1)'
    audit: [OS16]
    matches:
      - |-
        Nov 21 12:03:04 ctl2 sshd[7]: Accepted publickey for root
        Nov 21 12:09:31 ctl2 kernel: Linux version 6.12.0 (debian)
      - |-
        2026-11-21T12:03:04+0000 ctl2 cron[7]: job
        -- Boot 0123456789abcdef0123456789abcdef --
        2026-11-21T12:09:31+0000 ctl2 kernel: Linux version 6.12.0
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl2 systemd-logind[7]: System is rebooting.
        Nov 21 12:03:05 ctl2 systemd-journald[3]: Journal stopped
        Nov 21 12:09:31 ctl2 kernel: Linux version 6.12.0
      - 'Nov 21 12:09:31 ctl2 kernel: Linux version 6.12.0 (debian)'

  - id: host.shutdown
    severity: info
    layer: host
    title: A host was shut down or rebooted in order
    pattern: /^(?:System is (?:rebooting|powering down)|The system will (?:reboot|power off) now|Reached target .*(?:Reboot|Power-Off|Power Off|System Shutdown))/i
    hints: [System is rebooting, System is powering down, 'The system will ', 'Reached target ']
    programs: /systemd/
    says: host was shut down or rebooted in order
    symptom: Short interruptions while services move.
    meaning: Somebody or something asked for it.
    now:
      - '`last -x | head` and `journalctl -b -1 _COMM=sudo`: who'
    prevent: Drain a host before its reboot; keep automatic reboots of package updates away from quorum members.
    source: 'systemd: src/login/logind-dbus.c'
    matches:
      - 'Nov 21 12:03:04 ctl2 systemd-logind[7]: System is rebooting.'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Reached target reboot.target - System Reboot.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Reached target multi-user.target - Multi-User System.'

  - id: host.machine-check
    severity: critical
    layer: host
    title: The hardware reports errors
    pattern: '/mce: \[Hardware Error\]: CPU \d+: Machine Check Exception|\[Hardware Error\]: (?:Machine check: |Uncorrected, software|System Fatal error|event severity: fatal)|Uncorrected hardware memory error|due to hardware memory corruption|EDAC .{0,200}(?:UE (?:memory|row)|: [1-9]\d{0,5} UE )|NMI: IOCK error/'
    hints: ['hardware memory ', '[Hardware Error]', 'EDAC ', 'NMI: IOCK']
    says: hardware error (processor, memory or bus)
    ends: never
    symptom: Crashes and reboots without a reason in any service.
    meaning: Processor, memory or bus had an error that could not be corrected. Below "BERT" at a boot it is the record of the crash before. "IOCK" can also be an NMI that was sent for debugging.
    now:
      - "`ras-mc-ctl --errors` or the BMC's event log: which module"
      - Move instances away, then replace it
    prevent: Watch corrected errors.
    source: 'Linux kernel: arch/x86/kernel/cpu/mce'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: EDAC MC0: 1 UE on mc#0csrow#2channel#0 (csrow:2 channel:0)'
      - 'Nov 21 12:03:04 ctl1 kernel: [Hardware Error]: Uncorrected, software restartable error.'
      - 'Nov 21 12:03:04 ctl1 kernel: mce: Uncorrected hardware memory error in user-access at 79d6c8440'
      - 'Nov 21 12:03:04 ctl2 kernel: mce: [Hardware Error]: CPU 3: Machine Check Exception: 5 Bank 4: b200000000070f0f'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: EDAC MC0: 1 CE Single-bit ECC on unknown memory (node:0)'
      - 'Nov 21 12:03:04 ctl1 kernel: [Hardware Error]: Corrected error, no action required.'
      - 'Nov 21 12:03:04 ctl2 kernel: mce: CPU0: Thermal monitoring enabled'

  - id: host.errors-corrected
    severity: warning
    layer: host
    title: The hardware logs errors that it has survived
    pattern: '/EDAC .{0,200}(?:\bCE (?:memory|row|on )|: [1-9]\d{0,5} CE )|\[Hardware Error\]: (?:Corrected error, no action|event severity: (?:corrected|recoverable)|Deferred error)|(?<!mce: )\[Hardware Error\]: CPU \d+: Machine Check Exception: 0 |Machine check events logged|mce: \[Hardware Error\]: CPU \d+: Machine Check: /'
    hints: ['[Hardware Error]', 'EDAC ', Machine check events, ': Machine Check: ']
    says: the hardware logs errors
    symptom: None yet.
    meaning: A module of the memory, or a processor, begins to fail. Corrected errors often come before those that stop the host. A machine check at a boot may be left from the crash before it.
    now:
      - '`ras-mc-ctl --errors` or the event log of the BMC says which module; if they go on, move the instances away and replace it'
    prevent: Watch their number.
    source: 'Linux kernel: the messages of EDAC'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: EDAC MC0: 1 CE Single-bit ECC on unknown memory (node:0)'
      - 'Nov 21 12:03:04 ctl1 kernel: [Hardware Error]: Corrected error, no action required.'
      - 'Nov 21 12:03:04 ctl1 kernel: {1}[Hardware Error]: event severity: corrected'
      - 'Nov 21 12:03:04 ctl1 kernel: EDAC MC0: 1 CE on mc#0csrow#2channel#0 (csrow:2 channel:0)'
      - 'Nov 21 12:03:04 ctl2 kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0'
      - 'Nov 21 12:03:04 ctl2 kernel: mce: [Hardware Error]: Machine check events logged'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: EDAC MC0: 1 UE memory read error on CPU_SrcID#0'

  - id: host.segfault
    severity: warning
    layer: service
    title: A process crashed
    pattern: '/(?<name>[\w.:-]{1,40})\[\d+\]: segfault at|(?:[Mm]ain process exited, code=(?:dumped|killed), status=(?:11|6)\/(?<signal>SEGV|ABRT))|traps: (?<trapped>[\w.:-]{1,40})\[\d{1,8}\] general protection/'
    hints: ['] general protection', segfault at, 'ain process exited, code=']
    says: '{name}{trapped} crashed ({signal})'
    symptom: What the process was doing is lost; it is away until it is started again.
    meaning: 'Likely a bug, or libraries that do not fit; failing memory when several programs do it. ABRT: the program ended itself, and its last lines say why.'
    now:
      - '`coredumpctl list; coredumpctl info PID`'
      - 'Compare versions: `apt list --installed 2>/dev/null | grep NAME`'
    prevent: Update; test the memory when unrelated programs crash.
    source: 'Linux kernel: arch/x86/mm/fault.c; systemd.exec(5)'
    matches:
      - 'Jul 10 10:00:00 c1 kernel: traps: qemu-kvm[4411] general protection ip:7f sp:7f error:0 in libc-2.17.so[7f+1b6000]'
      - 'Jul 10 10:00:00 c1 systemd[1]: libvirtd.service: main process exited, code=killed, status=11/SEGV'
      - 'Nov 21 12:03:04 ctl2 kernel: haproxy[812]: segfault at 0 ip 000055 sp 00007f error 4 in haproxy'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: haproxy.service: Main process exited, code=dumped, status=11/SEGV'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: haproxy.service: Main process exited, code=exited, status=1/FAILURE'

  - id: host.illegal-instruction
    severity: critical
    layer: host
    title: A program ends at an illegal instruction
    pattern: '/Caught signal \(Illegal instruction\)|(?:ceph-(?:mon|osd|mgr)|ovs-lib|ovs-ctl).{0,160}\b[Ii]llegal instruction|traps: (?:ceph-\w{1,10}|ovs[\w-]{1,14})\[\d+\] trap invalid opcode/'
    hints: [llegal instruction, trap invalid opcode]
    says: the processor refuses an instruction of a program
    symptom: The daemon ends, mostly at every start.
    meaning: Mostly it was built for a newer processor, and needs SSE 4.2 or more. The processor is older, or this is a virtual machine whose CPU model hides it, or the program was compiled on another machine for that one.
    now:
      - '`grep -o -m1 -E "sse4_2|avx2" /proc/cpuinfo`'
      - 'A virtual machine: give it the CPU of its host (host-passthrough). Else take a build for this processor'
    prevent: The same CPU model where programs are built and where they run.
    source: https://github.com/rook/rook/issues/962; https://github.com/openvswitch/ovs/pull/219
    matches:
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700 -1 *** Caught signal (Illegal instruction) **
      - '2026-11-21T12:03:04.123456789Z /usr/share/openvswitch/scripts/ovs-lib: line 380: 1200 Illegal instruction     (core dumped) ovsdb-tool -vconsole:off "$@"'
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700 -1 *** Caught signal (Aborted) **

  - id: host.processor-too-old
    severity: critical
    layer: host
    title: The processor lacks what the distribution was built for
    pattern: /CPU does not support (?<level>x86-64-v[234])/
    hints: [does not support x86-64-v]
    says: the processor is below {level}
    symptom: Containers or guests end at once.
    meaning: RHEL 9 and its kin, and programs built like them, need x86-64-v2; RHEL 10 needs v3. Mostly a virtual machine with the model kvm64 or qemu64 hides it; else the processor is too old.
    now:
      - 'Give the virtual machine the processor of its host: type `host`, `-cpu host`; in Nova `[libvirt] cpu_mode = host-model`; then stop and start it'
      - 'Old hardware: images of Debian or Ubuntu'
    prevent: A named, recent processor model for all guests.
    source: https://github.com/kubevirt/containerized-data-importer/issues/2652; https://github.com/Finsys/dockhand/issues/119
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Fatal glibc error: CPU does not support x86-64-v3'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: x86-64-v2 (supported, searched)'
