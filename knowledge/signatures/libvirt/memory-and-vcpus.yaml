# Memory, huge pages, processor counts and pinning in libvirt.

signatures:
  - id: libvirt.no-memory
    severity: warning
    layer: service
    title: A host has no memory for an instance
    pattern: "/cannot set up guest memory '[^']*': Cannot allocate memory|unable to map backing store for guest RAM: Cannot allocate memory/"
    hints: [cannot set up guest memory, backing store for guest RAM]
    says: no memory for an instance
    symptom: The guest does not start.
    meaning: 'The guest is larger than what is free on the host. Nova counts what was promised, and may overcommit; on a small all-in-one host the services take most of it. With huge pages: they are used up on that NUMA node.'
    now:
      - '`free -m`; `grep Huge /proc/meminfo`'
      - Take a smaller flavor, or move instances away; set `reserved_host_memory_mb` to what the host itself needs
      - 'Without Nova: lower `<memory>` or `-m`, and check its unit; `vm.overcommit_memory = 2` or the limit of a container also refuse it'
    prevent: '`ram_allocation_ratio = 1.0`, and `reserved_host_memory_mb` for Ceph, databases and the system.'
    source: 'QEMU: https://gitlab.com/qemu-project/qemu, system/physmem.c'
    matches:
      - "2026-11-21T12:03:04.123456Z qemu-system-x86_64: cannot set up guest memory 'pc.ram': Cannot allocate memory"
    nearMisses:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: warning: large memory'

  - id: libvirt.pages-missing
    severity: warning
    layer: service
    title: The memory or huge pages that a guest needs are not free
    pattern: '/(?:Insufficient free host memory pages available|qemu_prealloc_mem: preallocating memory failed)/'
    hints: [Insufficient free host memory pages, preallocating memory failed]
    says: too few pages of memory are free for a guest
    symptom: Instances with huge pages fail although the scheduler found room.
    meaning: Something that Nova does not count uses pages of that NUMA node, mostly Open vSwitch with DPDK.
    now:
      - '`grep . /sys/devices/system/node/node*/hugepages/*/free_hugepages`'
      - 'Tell Nova: `reserved_huge_pages = node:0,size:1GB,count:4` in `[DEFAULT]`, once for each node; restart nova-compute'
    prevent: Reserve what the host itself uses.
    source: "QEMU: util/oslib-posix.c (the old wording: change log of Red Hat's package)"
    matches:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: os_mem_prealloc: Insufficient free host memory pages available to allocate guest RAM'
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: qemu_prealloc_mem: preallocating memory failed: Bad address'
    nearMisses:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: warning: qemu_prealloc_mem: unrelated SIGBUS detected and ignored'

  - id: libvirt.no-huge-pages
    severity: warning
    layer: service
    title: The host has no file system for huge pages
    pattern: /hugetlbfs filesystem is not mounted|Unable to find any usable hugetlbfs mount/
    hints: [hugetlbfs filesystem is not, any usable hugetlbfs mount]
    says: no hugetlbfs is mounted for pages of this size
    symptom: Guests with huge pages do not start.
    meaning: It is not mounted, not for this size, or was mounted after libvirtd started. A container does not see /dev/hugepages.
    now:
      - '`mount | grep hugetlbfs`; `mount -t hugetlbfs -o pagesize=1G none DIRECTORY`; restart libvirtd'
    prevent: Mount it in /etc/fstab.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] internal error: hugetlbfs filesystem is not mounted or disabled by administrator config'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] hugetlbfs on /dev/hugepages

  - id: libvirt.huge-pages-denied
    severity: warning
    layer: service
    title: QEMU may not use the huge pages of a host
    pattern: '/can''t open backing store (?<path>\S+) for guest RAM: (?<why>[\w ]+)|unable to (?:create|set).{0,40}hugetlbfs.{0,80}/'
    hints: [can't open backing store, hugetlbfs]
    says: 'QEMU may not use {path}: {why}'
    symptom: Instances with huge pages do not start on this host.
    meaning: libvirt makes a directory for QEMU when it starts. The file system of the pages was mounted later, or anew.
    now:
      - '`mount | grep hugetlbfs`, then `systemctl restart libvirtd` (or virtqemud)'
      - '`grep hugetlbfs_mount /etc/libvirt/qemu.conf`: the right place?'
    prevent: Huge pages mounted at boot, before libvirt.
    source: 'libvirt: src/qemu/qemu_driver.c, qemu.conf: hugetlbfs_mount'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] qemu-kvm: can't open backing store /dev/hugepages/libvirt/qemu/4 for guest RAM: Permission denied"
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Huge pages: 1024'

  - id: libvirt.memory-above-maximum
    severity: warning
    layer: service
    title: A guest is to get more memory than its maximum
    pattern: /cannot set memory higher than max memory|cannot resize the maximum memory on an active domain|Unable to change memory of active domain without the balloon|cannot use\/hotplug a memory device when domain/
    hints:
      - cannot set memory higher than max memory
      - cannot resize the maximum memory on an active domain
      - Unable to change memory of active domain without the balloon
      - cannot use/hotplug a memory device when domain
    says: the memory cannot be changed like this
    symptom: The guest keeps its memory.
    meaning: '`setmem` moves the balloon below `<memory>`, and needs a balloon device with its driver. The maximum changes only with a new start.'
    now:
      - '`virsh setmaxmem NAME 8G --config; virsh setmem NAME 8G --config`, then shut down and start: a reboot is not enough'
      - A number without a unit is KiB. Adding memory modules needs `<maxMemory slots='16'>` and a NUMA cell
    prevent: Define the maximum higher than what the guest has at first.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: invalid argument: cannot set memory higher than max memory'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: cannot resize the maximum memory on an active domain'
      - '2026-11-21T12:03:04.123456789Z error: Unable to change memory of active domain without the balloon'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: cannot use/hotplug a memory device when domain'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Max memory:     4194304 KiB'

  - id: libvirt.processors-above-maximum
    severity: warning
    layer: service
    title: A guest is to get more processors than its maximum
    pattern: /requested vcpus is greater than max allowable vcpus|failed to find appropriate hotpluggable vcpus|cannot change vcpu count/
    hints: [greater than max allowable vcpus, appropriate hotpluggable vcpus, cannot change vcpu count]
    says: the number of processors cannot be changed like this
    symptom: The guest keeps its processors.
    meaning: '`<vcpu>` is the maximum, and changes only with a new start. Processors that the guest started with cannot be taken away while it runs.'
    now:
      - '`virsh setvcpus NAME 8 --maximum --config; virsh setvcpus NAME 8 --config`, then shut down and start'
      - With a `<topology>`, sockets times cores times threads must give the maximum
    prevent: Write `<vcpu current='2'>8</vcpu>` to leave room.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: invalid argument: requested vcpus is greater than max allowable vcpus'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: failed to find appropriate hotpluggable vcpus'
      - '2026-11-21T12:03:04.123456789Z error: internal error: cannot change vcpu count of this domain'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z maximum      live           8

  - id: libvirt.more-than-host
    severity: info
    layer: service
    title: A guest has more processors than its host
    pattern: /exceeds the recommended cpus supported by KVM/
    hints: [exceeds the recommended cpus supported by KVM]
    says: the guest has more processors than KVM recommends
    symptom: The guest is slow and may stall.
    meaning: Its processors wait for each other on fewer real ones.
    now:
      - Give it at most as many as `nproc` shows on the host
    prevent: Keep flavors smaller than the smallest host.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z warning: Number of SMP cpus requested (16) exceeds the recommended cpus supported by KVM (8)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z smp: Brought up 1 node, 8 CPUs'

  - id: libvirt.sums-differ
    severity: warning
    layer: service
    title: Processors or memory of a guest do not add up
    pattern: '/product of the hierarchy must match maxcpus|total memory for NUMA nodes|Invalid SMP CPUs |maxcpus must be equal to or greater than smp|invalid value of maxmem: /'
    hints:
      - product of the hierarchy must match maxcpus
      - total memory for NUMA nodes
      - Invalid SMP CPUs
      - maxcpus must be equal to
      - invalid value of maxmem
    says: topology or NUMA nodes do not give the total
    symptom: The guest does not start.
    meaning: Sockets times cores times threads must be the number of processors, and the NUMA nodes together its memory. One was changed without the other. maxcpus and maxmem may not be below what the guest starts with.
    now:
      - 'Mend `-smp` or `<topology>`, and `-numa` or the `<cell>` lines. "Invalid SMP CPUs": the machine type has too few; take the machine type q35'
    prevent: Change the total and its parts together.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Invalid CPU topology: maxcpus must be equal to or greater than smp'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Invalid CPU topology: product of the hierarchy must match maxcpus: sockets (1) * cores (2) != maxcpus (4)'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: total memory for NUMA nodes (0x40000000) should equal RAM size (0x80000000)'
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Invalid SMP CPUs 300. The max CPUs supported by machine 'pc-i440fx-9.2' is 255"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -smp 4,sockets=1,cores=4,threads=1

  - id: libvirt.pinned-outside
    severity: warning
    layer: service
    title: A guest is pinned to processors that the host does not give
    pattern: '/cannot set CPU affinity on process \d{1,10}: Invalid argument/'
    hints: [cannot set CPU affinity]
    says: the processors of the guest do not exist here
    symptom: The guest does not start.
    meaning: The numbers come from a bigger host, hyper-threading was switched off, or the cpuset of the container lacks them.
    now:
      - '`lscpu -e` against `cpu_dedicated_set` and `cpu_shared_set`, or `virsh vcpupin NAME`'
    prevent: Check the sets after each change of hardware.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cannot set CPU affinity on process 650: Invalid argument'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] set CPU affinity on process 650

  - id: libvirt.pin-out-of-range
    severity: warning
    layer: service
    title: A pin or list of processors does not fit guest or host
    pattern: /vcpu \d{1,5} is out of range of \w{1,12} cpu count|in cpulist '[^']{1,200}' exceed the maxcpu|Failed to parse bitmap '|duplicate vcpupin for vcpu|CPU IDs in <numa> exceed|Number of CPUs in <numa> exceeds|maximum vCPU count must not be less than current|Disk iothread '\d{1,4}' not defined|Cannot find 'iothread' :/
    hints:
      - ' is out of range of '
      - exceed the maxcpu
      - Failed to parse bitmap '
      - duplicate vcpupin for
      - CPU IDs in <numa> exceed
      - Number of CPUs in <numa>
      - maximum vCPU count must not
      - Disk iothread '
      - Cannot find 'iothread'
    says: a pin or list of processors does not fit guest or host
    symptom: The guest is not defined, or not changed.
    meaning: Processors count from 0, and a list is written `0-3,8,^2`. Or `<vcpu>` was changed without `current=`, the pins and the NUMA cells. I/O threads count from 1 and need `<iothreads>`.
    now:
      - '`lscpu -e` and `virsh vcpucount NAME`; change all of them in one `virsh edit NAME`'
    prevent: Do not copy pins from another host.
    source: 'libvirt: conf/domain_conf.c, util/virbitmap.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: invalid argument: vcpu 3 is out of range of live cpu count 1'
      - "2026-11-21T12:03:04.123456789Z error: CPU 99 in cpulist '99' exceed the maxcpu 2"
      - "2026-11-21T12:03:04.123456789Z error: invalid argument: Failed to parse bitmap 'a'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z index 3 is out of range of the list

  - id: libvirt.numa-node-absent
    severity: warning
    layer: service
    title: A guest is bound to a NUMA node that the host lacks
    pattern: /NUMA node (?<node>\d{1,20}) is unavailable/
    hints: [is unavailable]
    says: NUMA node {node} is not there
    symptom: The guest does not start or migrate.
    meaning: '`<numatune>` comes from another host, or the node has no memory, or the firmware now shows one node only.'
    now:
      - '`numactl --hardware`; mend `nodeset` with `virsh edit NAME`. With Nova migrate cold, which places it anew'
    prevent: Keep the NUMA settings of the firmware alike on all hosts.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: NUMA node 1 is unavailable'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z NUMA node1 CPU(s): 8-15'
