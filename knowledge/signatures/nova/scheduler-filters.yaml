# The scheduler of Nova finding no host for an instance.

signatures:
  - id: nova.no-valid-host
    severity: warning
    layer: service
    title: No host can take an instance
    pattern: /^(?!.*No weighed hosts).*?(?:No valid host was found|NoValidHost)/
    hints: [No valid host was found, NoValidHost]
    instead: [heat.resource-failed]
    says: no valid host for an instance
    symptom: Instances end in ERROR.
    meaning: 'No compute service is up or mapped to a cell, none has room (the disk of the flavor counts too), Placement does not answer, or a filter (aggregate, affinity, NUMA, PCI, image property such as architecture or hypervisor type) leaves none. In old releases also: the build failed on every host, and nova-compute says why; often a port that cannot be bound, or no KVM (`virt_type = qemu` in a virtual machine).'
    now:
      - '`openstack compute service list --service nova-compute`: up and enabled?'
      - '`grep "returned 0 hosts" /var/log/nova/nova-scheduler.log | tail -3`: which filter'
      - 'Placement finds none: `openstack allocation candidate list --resource VCPU=N --resource MEMORY_MB=N --resource DISK_GB=N`'
      - 'New host: `nova-manage cell_v2 discover_hosts`'
      - 'Resize on the only host: `allow_resize_to_same_host = true` on the controller too'
    prevent: Keep the room of one host free.
    source: 'nova: nova/exception.py, nova/scheduler/manager.py'
    audit: [IH08]
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.conductor.manager [None req-0f0f1e1e admin] nova.exception.NoValidHost: No valid host was found. There are not enough hosts available.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.scheduler [None req-0f0f1e1e admin] Filter ComputeFilter returned 3 hosts

  - id: nova.filter-empty
    severity: warning
    layer: service
    title: A filter of the scheduler leaves no host
    pattern: '/Filter (?!(?:Retry|Ram|Core|Disk)Filter)(?<filter>\w+) returned 0 hosts|Filter results: \[.*?''(?!(?:Retry|Ram|Core|Disk)Filter)(?<name>\w+): \(start: \d+, end: 0\)/'
    hints: [returned 0 hosts, 'Filter results: ']
    says: 'the scheduler finds no host: {filter}{name}'
    symptom: '"No valid host was found".'
    meaning: 'ComputeFilter: no nova-compute is up and enabled. AvailabilityZoneFilter: no host in that zone. ImagePropertiesFilter: the image asks for another processor or hypervisor. AggregateInstanceExtraSpecsFilter, ComputeCapabilitiesFilter: no aggregate or host has the properties of the flavor; one without a prefix counts for both. ServerGroup…: affinity. PciPassthroughFilter: no free device. NUMATopologyFilter: no pinned processors or huge pages.'
    now:
      - '`openstack compute service list`'
      - '`openstack flavor show`, `openstack image show`, `openstack aggregate show`: what is asked against what is there'
      - 'ComputeFilter: the host is down or disabled. Mend nova-compute there, then `openstack compute service set --enable HOST nova-compute`; failed builds can disable it in old releases'
    prevent: Keep the room of one host free.
    source: 'nova manual: Compute schedulers; nova/filters.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 INFO nova.filters [req-0f0f1e1e admin] Filter ComputeFilter returned 0 hosts
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.filters [req-0f0f1e1e admin] Filter ComputeFilter returned 3 host(s)

  - id: nova.filter-no-room
    severity: warning
    layer: service
    title: No host has room for the flavor
    pattern: '/Filter (?<filter>(?:Ram|Core|Disk)Filter) returned 0 hosts|''(?<name>(?:Ram|Core|Disk)Filter): \(start: \d{1,6}, end: 0\)/'
    hints: [Filter returned 0 hosts, 'Filter results: ']
    says: 'the scheduler finds no host: {filter}{name}'
    symptom: '"No valid host was found".'
    meaning: The flavor needs more memory, processors or disk than a host has left. Disk is the free space of /var/lib/nova/instances, also for an instance that boots from a volume; stopped instances count.
    now:
      - destructive: <<risk.deletion>>
        do: Take a smaller flavor, delete instances, or give that directory more space
      - Or raise `ram_allocation_ratio`, `cpu_allocation_ratio`, `disk_allocation_ratio`; lower `reserved_host_memory_mb`
    prevent: Keep the room of one host free.
    source: 'nova: filters.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Filter DiskFilter returned 0 hosts
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Filter DiskFilter returned 2 host(s)

  - id: nova.filter-retry
    severity: warning
    layer: service
    title: Every host was tried, or there is none
    pattern: '/Filter RetryFilter returned 0 hosts|''RetryFilter: \(start: \d{1,6}, end: 0\)/'
    hints: [RetryFilter returned 0, "'RetryFilter: (start"]
    says: the scheduler has no host left to try
    symptom: '"No valid host was found".'
    meaning: 'The build failed on each host, most often at the binding of the port or for lack of KVM (`virt_type`). With "start: 0" no compute host is known at all.'
    now:
      - The first error for this instance in nova-compute.log, or "Error from last host" in nova-conductor.log
      - '`openstack compute service list`; `nova-manage cell_v2 discover_hosts`'
    prevent: Boot a test instance on each new host.
    source: 'nova: filters.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Filter RetryFilter returned 0 hosts
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Filter RetryFilter returned 1 host(s)

  - id: nova.no-room
    severity: warning
    layer: service
    title: A compute host has no room for an instance
    pattern: '/Insufficient compute resources: (?<what>[^\n]{1,120})|ComputeResourcesUnavailable: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])|Unable to claim resources\. {1,2}Free /'
    hints: [Unable to claim resources., Insufficient compute resources, 'ComputeResourcesUnavailable: ']
    says: 'a compute host has no room: {what}'
    symptom: The instance is tried on another host, or ends in ERROR.
    meaning: 'Memory, disk or pinned processors are used up, or were by another instance a moment before. "Claim pci failed": the device is taken, or `[pci] alias` is missing on the compute host.'
    now:
      - '`openstack hypervisor show HOST`; `openstack resource provider inventory list UUID`'
      - 'Memory that counts as used and is not: `reserved_host_memory_mb`, leftovers of deleted instances (`virsh list --all`)'
    prevent: Keep the room of one host free.
    source: 'nova: nova/compute/claims.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Insufficient compute resources: Free memory 512.00 MB < requested 2048 MB.'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unable to claim resources.  Free memory 100 MB < requested memory 512 MB
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: nova.build-timeout
    severity: warning
    layer: service
    title: An instance could not be built, in time or on any host
    pattern: /Instance build timed out\. Set to error state|Exceeded max scheduling attempts (?<tries>\d+)|MaxRetriesExceeded|Exceeded maximum number of retries|Exhausted all hosts available for retrying/
    hints:
      - Exceeded maximum number of retries
      - Exhausted all hosts available
      - Instance build timed out
      - Exceeded max scheduling attempts
      - MaxRetriesExceeded
    says: an instance could not be built
    symptom: ERROR after a long wait.
    meaning: Every host that was tried failed; the reason is in the log of nova-compute there. Most often the port could not be bound (the agent, its mappings), or KVM is missing (`virt_type`). Else QEMU lacks memory or access to the disk, or the image or volume cannot be fetched.
    now:
      - "`openstack server event list ID`; then nova-compute's log of that host with the request id"
    prevent: Watch the first failure.
    source: 'nova: nova/compute/manager.py; nova/scheduler/utils.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Exceeded maximum number of retries. Exhausted all hosts available for retrying build failures for instance 3f.
      - 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [None req-0f0f1e1e admin] Instance build timed out. Set to error state.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] Took 9.20 seconds to build instance.

  - id: nova.still-scheduling
    severity: info
    layer: service
    title: An instance waits for the scheduler
    pattern: /\| BUILD {1,6}\| scheduling {1,6}\||task_state {1,40}\| scheduling {1,200}\|/
    hints: ['| scheduling ']
    says: an instance is in BUILD, at scheduling
    symptom: If it stays so for minutes, the instance is never built.
    meaning: 'Ordinary for some seconds. If it stays: nova-conductor or nova-scheduler is down, or the cell has an old or wrong `transport_url`, so that nobody gets the request.'
    now:
      - '`openstack compute service list`; the logs of nova-conductor and nova-scheduler'
      - '`nova-manage cell_v2 list_cells --verbose` against nova.conf; `nova-manage cell_v2 update_cell --cell_uuid ID` copies both addresses from nova.conf, so never for cell0; restart Nova'
    prevent: An alert on `openstack compute service list`.
    source: 'nova: compute/api.py, conductor/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 7d1e | web | BUILD  | scheduling | NOSTATE | |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 7d1e | web | ACTIVE | - | Running | |

  - id: nova.service-not-running
    severity: warning
    layer: service
    title: The old scheduler finds no service for the request
    pattern: /Is the appropriate service running/
    hints: [Is the appropriate service running]
    says: no host runs the service
    symptom: The instance or volume goes to error at once.
    meaning: 'No nova-compute is alive for the scheduler: it is stopped, does not reach RabbitMQ, or the clocks differ by a minute.'
    now:
      - '`nova-manage service list`: XXX is dead. Read the log of that service, and compare `date` on the hosts'
    prevent: Run NTP on all hosts.
    source: 'nova (Queens): nova/scheduler/chance.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No valid host was found. Is the appropriate service running?
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Casting 'run_instance' to compute 'cmp1'

  - id: nova.forced-host-unknown
    severity: warning
    layer: service
    title: The host that was asked for is not known to the scheduler
    pattern: /No (?:hosts|nodes) matched due to not matching 'force_(?:hosts|nodes)' value of '(?<peer>[^']{1,120})'/
    hints: [matched due to not matching]
    says: the scheduler has no host {peer}
    symptom: '"No valid host" with `--availability-zone ZONE:HOST`.'
    meaning: The name is not written as Nova has it (short or full), or that host is down, not in a cell, or too full for the flavor.
    now:
      - '`openstack compute service list` has the host, `openstack hypervisor list` the node: `ZONE:HOST` or `ZONE::NODE`'
    prevent: Copy the name from the list.
    source: 'nova: scheduler/host_manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No hosts matched due to not matching 'force_hosts' value of 'cmp2'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Host filter forcing available hosts to cmp2

  - id: nova.filter-unknown
    severity: critical
    layer: service
    title: The scheduler is given a filter that it does not have
    pattern: '/Scheduler Host Filter (?<filter>[^\n]{1,120}?) could not be found|SchedulerHostFilterNotFound: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints: ['Scheduler Host Filter ', 'SchedulerHostFilterNotFound: ']
    programs: /^(?!cinder|manila)/
    says: the scheduler has no filter {filter}
    symptom: The scheduler does not start, or places nothing.
    meaning: '`enabled_filters` (in old releases `scheduler_default_filters`) is misspelt, lacks a comma, or names one that this release lacks. RetryFilter, RamFilter, CoreFilter, DiskFilter and AvailabilityZoneFilter were removed. Or `available_filters` was set and lacks the standard ones.'
    now:
      - Remove it from `[filter_scheduler] enabled_filters`, and restart nova-scheduler
      - 'If the line is from cinder-scheduler: `scheduler_default_filters` in cinder.conf'
    prevent: Read the upgrade notes of each release.
    source: 'nova: scheduler/host_manager.py; seen with Nova 2025.1'
    matches:
      - 2026-11-21T12:03:04.123456789Z Scheduler Host Filter ComputeFilter;ImagePropertiesFilter could not be found.
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] SchedulerHostFilterNotFound: \u5728\u7b49'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] SchedulerHostFilterNotFound: Scheduler Host Filter RetryFilter could not be found.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.SchedulerHostFilterNotFound: Scheduler Host Filter X could not be found.'
      - '2026-11-21 12:03:04.123 4711 CRITICAL cinder [-] SchedulerHostFilterNotFound: Scheduler Host Filter X could not be found.'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Scheduler Host Filter ComputeFilter returned 2 hosts

  - id: nova.weigher-unknown
    severity: critical
    layer: service
    title: The scheduler cannot load a class that nova.conf names
    pattern: /module 'nova\.scheduler\.(?:weights|filters)[\w.]{0,60}' has no attribute '\w{1,60}'|No module named '?nova\.scheduler\.(?:weights|filters)\./
    hints: [module 'nova.scheduler., No module named 'nova.scheduler.]
    says: the scheduler cannot load a class that nova.conf names
    symptom: nova-scheduler does not start.
    meaning: '`weight_classes` has a misspelt class or one that is gone. Or `available_filters` has several in one line: it is repeated, one path a line.'
    now:
      - Mend `[filter_scheduler]`; the defaults are nova.scheduler.weights.all_weighers and nova.scheduler.filters.all_filters
    prevent: Switch a weigher off by its multiplier.
    source: 'nova: loadables.py; seen with Nova 2025.1'
    instead: [service.module-missing]
    matches:
      - "2026-11-21T12:03:04.123456789Z AttributeError: module 'nova.scheduler.weights.ram' has no attribute 'RamWeigher'. Did you mean: 'RAMWeigher'?"
      - "2026-11-21T12:03:04.123456789Z Unhandled error: ModuleNotFoundError: No module named 'nova.scheduler.filters.all_filters,my'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No module named 'nova.virt.xenapi'
