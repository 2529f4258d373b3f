# Starting DPDK in Open vSwitch: cores, memory and huge pages.

signatures:
  - id: dpdk.not-started
    severity: critical
    layer: network
    title: The fast path (DPDK) does not start
    pattern: '/Unable to initialize DPDK: (?<why>[^\n]{1,80})|EAL: (?:FATAL: )?(?<what>Cannot (?:init|get hugepage)[^\n]{0,60})|Cause: Cannot init EAL/'
    hints: ['Cause: Cannot init EAL', Unable to initialize DPDK, 'EAL: ']
    vague: true
    says: 'DPDK does not start: {why}{what}'
    symptom: The program ends at its start. If it is ovs-vswitchd, the host has no network for instances.
    meaning: The lines of EAL before it say why. Mostly huge pages are missing, or the program may not use them (its user, a container, AppArmor, SELinux). Else an argument or core mask is wrong, a card or the IOMMU is not set up, or the processor is too old.
    now:
      - '`grep -i huge /proc/meminfo`; `dpdk-devbind.py -s`'
      - '`sysctl vm.nr_hugepages=N` for now; `hugepages=` on the command line of the kernel to stay'
    prevent: Huge pages reserved at boot, on both NUMA nodes.
    source: 'Open vSwitch: lib/dpdk.c; guide: Using Open vSwitch with DPDK'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|EMER|Unable to initialize DPDK: Cannot allocate memory'
      - '2026-11-21T12:03:04.123456789Z   Cause: Cannot init EAL: Permission denied'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|dpdk|INFO|DPDK Enabled - initialized

  - id: ovs.built-without-dpdk
    severity: warning
    layer: network
    title: This Open vSwitch has no DPDK
    pattern: /DPDK not supported in this copy of Open vSwitch/
    hints: [DPDK not supported in this copy]
    says: dpdk-init is set, and ovs-vswitchd has no DPDK
    symptom: Ports of the types dpdk and dpdkvhostuser do not come up.
    meaning: The plain build runs. Debian and Ubuntu have the other one in openvswitch-switch-dpdk, and it must be chosen.
    now:
      - '`update-alternatives --config ovs-vswitchd`, then restart the switch; from source: `./configure --with-dpdk=static`'
      - '`ovs-vsctl get Open_vSwitch . dpdk_initialized`'
    prevent: Check dpdk_initialized after each upgrade.
    source: run with Open vSwitch 3.5
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] DPDK not supported in this copy of Open vSwitch.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] DPDK Disabled - Use other_config:dpdk-init to enable

  - id: ovs.dpdk-option-gone
    severity: warning
    layer: network
    title: ovs-vswitchd is given DPDK options on its command line
    pattern: /Using --dpdk to configure DPDK is not supported/
    hints: [Using --dpdk to configure]
    says: ovs-vswitchd no longer takes --dpdk
    symptom: It does not start.
    meaning: An old guide or DPDK_OPTS passes them. They stand in the database now.
    now:
      - Remove `--dpdk …`; `ovs-vsctl --no-wait set Open_vSwitch . other_config:dpdk-init=true`, with `dpdk-socket-mem` and `dpdk-extra` there too
    prevent: Follow the guide of the installed release.
    source: 'Open vSwitch: vswitchd/ovs-vswitchd.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vswitchd: Using --dpdk to configure DPDK is not supported.'
    nearMisses:
      - 2026-12-27T12:43:41.248Z|00065|dpdk|INFO|DPDK Disabled - Use other_config:dpdk-init to enable

  - id: dpdk.cores-refused
    severity: critical
    layer: host
    title: DPDK refuses its list of cores
    pattern: '/EAL: (?:lcore \d+ unavailable|invalid core(?:mask| list))/'
    hints: ['EAL: lcore ', 'EAL: invalid core']
    says: DPDK refuses its list of cores
    symptom: The program ends at its start. If it is ovs-vswitchd, the host has no network for instances.
    meaning: The mask or list names a core that the host lacks or that this process may not use (cpuset, CPUAffinity), or is wrongly written. A mask is hexadecimal, one bit for each core.
    now:
      - '`lscpu -e`; compare with `other_config:dpdk-lcore-mask`, or with -c or -l'
    prevent: Work the mask out for each kind of host.
    source: 'DPDK: lib/eal/common/eal_common_options.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|ERR|EAL: lcore 40 unavailable'
      - '2026-11-21T12:03:04.123456789Z EAL: invalid coremask'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z EAL: lcore 1 is ready (tid=7f;cpuset=[1])'

  - id: dpdk.processor-too-old
    severity: critical
    layer: host
    title: The processor lacks instructions that this DPDK needs
    pattern: '/ERROR: This system does not support "(?<flag>\w{1,20})"|EAL: (?:FATAL: )?unsupported cpu type/'
    hints: [This system does not support ", unsupported cpu type]
    says: 'the processor lacks instructions that this DPDK needs: {flag}'
    symptom: The program ends at its start. If it is ovs-vswitchd, the host has no network for instances.
    meaning: Mostly this is a virtual machine whose CPU model hides them. Else DPDK was built on or for a newer processor.
    now:
      - 'A virtual machine: give it the CPU of its host (host-passthrough)'
      - Else build DPDK for this processor, or with `-Dplatform=generic`
    prevent: The same CPU model where programs are built and where they run.
    source: 'DPDK: lib/eal/common/eal_common_cpuflags.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: This system does not support "SSE4_1".'
      - '2026-11-21T12:03:04.123456789Z EAL: FATAL: unsupported cpu type.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z EAL: Detected 8 lcore(s)'

  - id: dpdk.second-process
    severity: warning
    layer: host
    title: DPDK cannot lock its runtime file
    pattern: /Cannot create lock on '(?<file>[^']{1,200})'\. Is another primary process running/
    hints: [Is another primary process running]
    says: DPDK cannot lock {file}
    symptom: This program does not start.
    meaning: Likely another program of DPDK runs with the same file prefix, such as ovs-vswitchd or an earlier run.
    now:
      - '`fuser -v FILE`; stop that one, or give this one its own `--file-prefix`'
    prevent: One prefix for each program.
    source: 'DPDK: lib/eal/linux/eal.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z EAL: Cannot create lock on '/var/run/dpdk/rte/config'. Is another primary process running?"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z EAL: Multi-process socket /var/run/dpdk/rte/mp_socket'

  - id: dpdk.no-physical-addresses
    severity: warning
    layer: host
    title: DPDK cannot learn the physical addresses of its memory
    pattern: '/cannot open \/proc\/self\/pagemap: (?:Permission denied|Operation not permitted)|Cannot use IOVA as ''PA'' since physical addresses are not available/'
    hints: [cannot open /proc/self/pagemap, Cannot use IOVA as 'PA']
    says: DPDK cannot learn the physical addresses of its memory
    symptom: Without an IOMMU, DPDK does not start or cannot use its cards.
    meaning: It reads them in /proc/self/pagemap. That needs root (CAP_SYS_ADMIN), and AppArmor or SELinux must allow it.
    now:
      - '`journalctl -k | grep -i denied`; allow pagemap and huge pages in the profile'
      - Or use vfio-pci with an IOMMU and `--iova-mode=va`
    prevent: vfio-pci with an IOMMU needs no physical addresses.
    source: 'DPDK: lib/eal/linux/eal_memory.c, eal.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|INFO|EAL: rte_mem_virt2phy(): cannot open /proc/self/pagemap: Permission denied'
      - "2026-11-21T12:03:04.123456789Z EAL: FATAL: Cannot use IOVA as 'PA' since physical addresses are not available"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z EAL: Selected IOVA mode 'PA'"

  - id: dpdk.no-huge-pages
    severity: critical
    layer: host
    title: DPDK gets no huge pages, or too few
    pattern: '/Cannot get hugepage information|Not enough memory available on socket \d|get_seg_fd\(\): open .{0,200}failed: Permission denied/'
    hints: ['get_seg_fd(): open', Cannot get hugepage information, 'Not enough memory available on socket ']
    says: DPDK gets no huge pages, or too few
    symptom: The program ends at its start. If it is ovs-vswitchd, the host has no network for instances.
    meaning: None are reserved on this NUMA node, instances have taken them, hugetlbfs is not mounted, or the user of the program may not write there.
    now:
      - '`grep Huge /sys/devices/system/node/node*/meminfo`; `ls -ld /dev/hugepages`'
      - Reserve more than `other_config:dpdk-socket-mem` asks for on each node
    prevent: Reserve them on the command line of the kernel.
    source: 'DPDK: lib/eal'
    instead: [dpdk.not-started]
    programs: /ovs|vswitch|dpdk/
    matches:
      - "2026-11-21T12:03:04.123Z|00012|dpdk|ERR|EAL: get_seg_fd(): open '/dev/hugepages/rtemap_0' failed: Permission denied"
      - '2026-11-21T12:03:04.123456789Z EAL: FATAL: Cannot get hugepage information.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z EAL: Detected 2 NUMA nodes'
