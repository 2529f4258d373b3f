# Processor models, pinning, NUMA and huge pages in Nova.

signatures:
  - id: nova.processor-model
    severity: warning
    layer: service
    title: The processor model for guests is unknown or missing
    pattern: '/Configured CPU model: (?<model>\S+) is not correct|cpu_models option is (?:not )?required when|Config requested a custom CPU model, but no model|CPU model names? should not be set when a host CPU model|internal error: [Uu]nknown CPU model (?<other>[\w.-]+)|Configured CPU model: \S{1,60} (?:is|and CPU Flags [^\n]{0,200} are) not compatible with host|Configured extra flag: \S{1,40} i[st] not correct|CPU model \S{1,60} (?:is )?not supported by hypervisor/'
    hints:
      - not supported by hypervisor
      - 'Configured CPU model: '
      - The cpu_models option is
      - requested a custom CPU model
      - should not be set when a host CPU
      - 'nknown CPU model '
      - Configured extra flag
    says: the processor model cannot be used ({model}{other})
    symptom: nova-compute does not start, or instances do not start or arrive here.
    meaning: '`[libvirt] cpu_models` is misspelt or newer than this libvirt. Or it and `cpu_mode = custom` are not set together. "Not compatible": the host lacks a feature of the model, often TSX (take the `-noTSX` one), or a flag of `cpu_model_extra_flags`. "Not supported by hypervisor": this QEMU lacks the model (`virsh domcapabilities`).'
    now:
      - '`virsh cpu-models x86_64`; `virsh domcapabilities | grep "usable=.yes"`'
      - Set `cpu_mode = custom` with one of them in `cpu_models`, or neither; restart nova-compute
      - 'Without Nova: `<model>` in `<cpu>`, with `virsh edit NAME`'
    prevent: A model that the oldest host and the oldest libvirt know.
    source: 'nova: nova/virt/libvirt/driver.py; libvirt: src/cpu/cpu_x86.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: CPU model Icelake-Server is not supported by hypervisor'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Configured CPU model: Haswell is not compatible with host CPU.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InvalidCPUInfo: Configured CPU model: Skylake is not correct, or your host CPU arch does not support this model. Please correct your config and try again.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.Invalid: The cpu_models option is required when cpu_mode=custom'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: internal error: Unknown CPU model EPYC-Genoa'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] CPU mode 'custom' models 'Skylake-Server' was chosen, with extra flags: ''"

  - id: nova.topology-impossible
    severity: info
    layer: service
    title: The processors of a flavor cannot be arranged as asked
    pattern: /are impossible to satisfy for vcpus count (?<count>\d{1,4})|cannot be evenly distributed across instance NUMA nodes|NUMA topology cannot be changed as part of a rebuild/
    hints: [impossible to satisfy for vcpus, cannot be evenly distributed, changed as part of a rebuild]
    says: the topology does not fit the flavor with {count} vCPUs
    symptom: The instance is not made or rebuilt.
    meaning: Sockets times cores times threads must give the number of processors, and `hw:numa_nodes` must divide processors and memory. The image may carry such properties too; a rebuild may not change them.
    now:
      - '`openstack flavor show FLAVOR`; `openstack image show IMAGE -c properties`'
    prevent: Keep the topology in the flavor only.
    source: 'nova: exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Requested vCPU limits 1:1:1 are impossible to satisfy for vcpus count 4
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Possible topologies for 4 vcpus

  - id: nova.processors-pinned
    severity: warning
    layer: service
    title: No host has the processors or huge pages that a flavor asks for
    pattern: /NUMA topology (?:that )?cannot fit|cannot fit the given host NUMA topology|Not enough free (?:huge ?pages|pinned)|Page size \S{1,12} is not supported by the host/i
    hints: [is not supported by the host, NUMA topology, 'Not enough free ']
    says: no free set of pinned processors or huge pages on one NUMA node
    symptom: Instances with pinned processors do not start, though the host has room.
    meaning: All of it has to come from one node of the processor; what is left is spread, cpu_dedicated_set is empty, or the host has no huge pages of that size.
    now:
      - '`numactl -H; grep -i huge /proc/meminfo`; `[compute] cpu_dedicated_set` in nova.conf'
      - '`hw:numa_nodes=2` in the flavor spreads a large instance'
    prevent: Hosts for pinned instances in an aggregate of their own.
    source: 'nova manual: CPU topologies; nova/virt/hardware.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Page size 1048576 is not supported by the host.
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Requested instance NUMA topology cannot fit the given host NUMA topology
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: nova.processor-set
    severity: critical
    layer: service
    title: A list of processors is miswritten, or names some that the host does not have
    pattern: /Invalid '(?<option>\[compute\] cpu_\w+_set|vcpu_pin_set)' config|No CPUs available after parsing '(?<other>[^']+)' config|Invalid (?:inclusion|exclusion|range) expression u?'(?!.{0,200}HTTP 400)|one or more of the specified cpuset is not online/
    hints:
      - Invalid 'vcpu_pin_set'
      - specified cpuset is not online
      - Invalid '[compute] cpu_
      - No CPUs available after parsing
      - Invalid inclusion expr
      - Invalid exclusion expr
      - Invalid range expression
    says: 'a list of processors cannot be used on this host: {option}{other}'
    symptom: The host reports no resources and gets no instances.
    meaning: 'The list was copied from a bigger host, or hyper-threading was switched off and half of the numbers are gone. "Expression": it is written like `2-10,12,^5`, without brackets or blanks as separators.'
    now:
      - '`lscpu -e`: the numbers that are online'
      - Correct `[compute] cpu_dedicated_set` and `cpu_shared_set`; restart nova-compute
    prevent: Make the lists for each kind of host.
    source: 'nova: nova/virt/libvirt/driver.py, nova/virt/hardware.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z nova.exception.Invalid: Invalid '[compute] cpu_dedicated_set' config: one or more of the configured CPUs is not online."
      - 2026-11-21T12:03:04.123456789Z Invalid inclusion expression '4..9'
      - "2026-11-21T12:03:04.123456789Z Invalid 'vcpu_pin_set' config: one or more of the configured CPUs is not online."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The 'vcpu_pin_set' config option has been deprecated and will be removed in a future release.
      - 2026-11-21T12:03:04.123456789Z Invalid inclusion expression 'a' (HTTP 400)

  - id: nova.pinning-stale
    severity: warning
    layer: service
    title: Pinned processors are counted twice, or are gone
    pattern: /CPU set to (?<what>pin|unpin) [^\n]{1,400}? must be a subset of (?<set>free|known|pinned) CPU set/
    hints: ['CPU set to pin ', 'CPU set to unpin ']
    says: processors to {what} are not among the {set} ones
    symptom: The resources of the host are no longer updated; pinned instances fail here.
    meaning: Two instances are pinned to the same processors, after an evacuation or a live migration before Train. Or `cpu_dedicated_set` was changed under running instances.
    now:
      - '`for d in $(virsh list --name); do echo $d; virsh vcpupin $d; done`: who overlaps, who is outside the set'
      - 'Migrate that one cold: `openstack server migrate ID`; or put the old set back'
    prevent: Empty a host before its sets are changed.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.CPUPinningInvalid: CPU set to pin [2, 3] must be a subset of free CPU set [4, 5]'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Computed NUMA topology CPU pinning: usable pCPUs: [[2, 3]], vCPUs mapping: [(0, 2)]'

  - id: nova.processors-not-set-aside
    severity: critical
    layer: service
    title: A host has instances for which it sets no processors aside
    pattern: /instances but has no CPUs set aside/
    hints: [instances but has no CPUs set aside]
    says: the processor sets do not fit the instances
    symptom: nova-compute does not start.
    meaning: '`cpu_dedicated_set` or `cpu_shared_set` was written while instances of the other kind are on the host.'
    now:
      - Write both sets, so that pinned instances keep their processors (`virsh vcpupin NAME`); or undo the change and move those instances away first
    prevent: Change the sets on empty hosts.
    source: 'nova: nova/compute/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z This host has unpinned instances but has no CPUs set aside for this purpose
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cpu_shared_set = 0-3

  - id: nova.page-size
    severity: warning
    layer: service
    title: The size of memory pages is refused
    pattern: /Invalid memory page size|Page size \d{1,20} forbidden against/
    hints: [Invalid memory page size, forbidden against]
    says: the page size is invalid or not allowed
    symptom: The instance is refused.
    meaning: '`hw:mem_page_size` takes small, large, any or a size such as 2MB or 1GB, in capitals. An image may name a size only when the flavor says large or any.'
    now:
      - '`openstack flavor set --property hw:mem_page_size=large FLAVOR`, or take `hw_mem_page_size` off the image'
    prevent: Set page sizes in flavors only.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Invalid memory page size '2mb' (HTTP 400)
      - 2026-11-21T12:03:04.123456789Z Page size 2048 forbidden against '' (HTTP 403)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z hw:mem_page_size='large'

  - id: nova.reserved-pages
    severity: warning
    layer: service
    title: reserved_huge_pages has the wrong form
    pattern: /The format of the option 'reserved_huge_pages' is invalid/
    hints: [The format of the option 'reserved_huge_pages' is invalid]
    says: reserved_huge_pages cannot be read
    symptom: The host reports no resources.
    meaning: It takes one line for each node and size.
    now:
      - '`reserved_huge_pages = node:0,size:2048,count:64`; restart nova-compute'
    prevent: Copy the form from the reference.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The format of the option 'reserved_huge_pages' is invalid.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z reserved_huge_pages = node:0,size:2048,count:64

  - id: nova.physnet-without-nodes
    severity: warning
    layer: service
    title: A physical network lacks its NUMA nodes
    pattern: /was listed in '\[neutron\] physnets' but no corresponding|is not present in host affinity set/
    hints: [physnets' but no corresponding, is not present in host affinity set]
    says: a physical network lacks its NUMA nodes
    symptom: The host does not report its resources.
    meaning: '`[neutron] physnets` is only for placing instances near a card. Each name needs a section with nodes that this host has.'
    now:
      - Remove `physnets`, or add `[neutron_physnet_NAME]` with `numa_nodes = 0`; `lscpu | grep NUMA`
    prevent: Write it for each kind of host.
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z the physnet 'a' was listed in '[neutron] physnets' but no corresponding '[neutron_physnet_a] numa_nodes' option was defined.
      - '2026-11-21T12:03:04.123456789Z node 1 for physnet a is not present in host affinity set {0: set()}'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z physnets = physnet1

  - id: nova.pinned-outside-set
    severity: warning
    layer: service
    title: An instance is pinned to processors that are not set aside
    pattern: /Instance is pinned to host CPUs .{1,400} but one or more of these CPUs are not included/
    hints: [Instance is pinned to host CPUs]
    says: an instance is pinned outside cpu_dedicated_set
    symptom: The instance runs, but Nova counts the processors of the host wrongly.
    meaning: '`[compute] cpu_dedicated_set` (once `vcpu_pin_set`) was made smaller under running instances, or an old release migrated the instance live and kept its pinning.'
    now:
      - Put the processors back into the set, or migrate the instance cold
    prevent: Empty a host before its sets are changed.
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [-] Instance is pinned to host CPUs [2, 3] but one or more of these CPUs are not included in either '[compute] cpu_dedicated_set' or 'vcpu_pin_set'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [-] Instance is pinned to host CPUs [2, 3]
