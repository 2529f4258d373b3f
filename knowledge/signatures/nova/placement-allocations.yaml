# Capacity, allocations and traits of Nova in Placement.

signatures:
  - id: placement.no-candidates
    severity: warning
    layer: service
    title: Placement has no host with room
    pattern: /Got no allocation candidates from the Placement API/
    hints: [Got no allocation candidates]
    says: Placement offers no host
    symptom: '"No valid host was found".'
    meaning: 'No host has the processors, memory or disk of the flavor; often it is the disk, since the size of /var/lib/nova/instances counts. On a new cloud no host has reported: `[placement]` is wrong there, or Apache answers 403. Else the flavor or image asks for a trait, resource class or zone that no host has, or all are disabled.'
    now:
      - '`openstack resource provider list`; `openstack resource provider inventory list UUID`'
      - '`openstack allocation candidate list --resource VCPU=1 --resource MEMORY_MB=512 --resource DISK_GB=1`, then with the numbers of the flavor'
      - A smaller flavor, a boot volume, or a higher `disk_allocation_ratio`, `cpu_allocation_ratio`
    prevent: Keep the room of one host free.
    source: 'nova: scheduler/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Got no allocation candidates from the Placement API. This could be due to insufficient resources
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Got 3 allocation candidates

  - id: placement.over-capacity
    severity: warning
    layer: service
    title: Placement counts a host as full
    pattern: '/Over capacity for (?<what>\S+) on resource provider (?<id>[\w-]+)\. Needed: (?<need>\d+), Used: (?<used>\d+), Capacity: (?<all>[\d.]+)|Inventory for ''(?<kind>[^'']+)'' on resource provider ''[^'']+'' in use|Unable to (?:create|allocate) (?:allocation|inventory)\b/'
    hints:
      - Over capacity for
      - Inventory for '
      - Unable to create allocation
      - Unable to allocate inventory
      - Unable to create inventory
      - Unable to allocate allocation
    says: 'a host has no room by the count of Placement: {what}{kind} {used} of {all} used'
    symptom: Instances do not start or move there, though the host looks empty.
    meaning: It is full, ratios or reserves were lowered, or allocations of instances that are gone were left behind.
    now:
      - '`openstack resource provider usage show ID` against `virsh list --all` on the host'
      - '`openstack server migration list --host HOST`: a resize that is not confirmed counts on both hosts'
      - destructive: <<risk.records>>
        do: 'More than runs there: `nova-manage placement audit --verbose`. While no migration runs, `--delete` removes what it lists; `nova-manage placement heal_allocations` adds what is missing'
    prevent: Delete instances while their host is up.
    source: 'placement: placement/objects/allocation.py; nova-manage(1): placement audit'
    matches:
      - '2026-11-21 12:03:04.123 7 WARNING placement [req-1 - - - - -] Over capacity for VCPU on resource provider 3f. Needed: 2, Used: 31, Capacity: 32.0'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 WARNING placement [req-1 - - - - -] Capacity: 32.0'

  - id: placement.bigger-than-host
    severity: warning
    layer: service
    title: An instance is bigger than its host
    pattern: /Allocation for (?<what>\w{1,40}) on resource provider \S{1,40} violates min_unit, max_unit/
    hints: [violates min_unit]
    says: one instance may not have that much {what}
    symptom: The instance is not made or moved.
    meaning: Allocation ratios let many instances share a host. One alone gets at most what the host really has.
    now:
      - '`openstack resource provider inventory list UUID`: `max_unit`; take a smaller flavor'
    prevent: No flavor bigger than the hosts.
    source: 'placement: objects/allocation.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Allocation for VCPU on resource provider 7d1e violates min_unit, max_unit, or step_size. Requested: 64'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Allocation for VCPU made

  - id: placement.reserve-too-large
    severity: critical
    layer: service
    title: A host reserves all that it has, or more
    pattern: /Invalid inventory for '(?<what>\w{1,40})' on resource provider '[^']{1,40}'\. The reserved value is greater(?![^\n]{0,200}\(HTTP 400\))/
    hints: [The reserved value is greater]
    says: as much {what} is reserved as there is, or more
    symptom: The host gets no instances.
    meaning: '`reserved_host_memory_mb`, `reserved_host_disk_mb` or `reserved_host_cpus` is too large for this host, or the storage of instances is not mounted and counts as tiny.'
    now:
      - Lower it in nova.conf; `df /var/lib/nova/instances`; restart nova-compute
    prevent: Reserves by size of host.
    source: 'nova: exception.py of Queens'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Invalid inventory for 'MEMORY_MB' on resource provider '3f'. The reserved value is greater than total.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Inventory has not changed for provider 3f

  - id: nova.forced-target-full
    severity: warning
    layer: service
    title: The named target has no room in Placement
    pattern: /There is not enough capacity on the host for the instance/
    hints: [There is not enough capacity on the host for the instance]
    says: the target host is too full
    symptom: The migration or evacuation is refused.
    meaning: Its inventory times the allocation ratio is used up, perhaps by allocations that failed moves left.
    now:
      - '`openstack resource provider usage show UUID` against `openstack resource provider inventory list UUID`; `nova-manage placement audit --verbose`'
    prevent: Keep room for the instances of one host.
    source: 'nova: nova/scheduler/utils.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Unable to move instance a to host b. There is not enough capacity on the host for the instance.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Claim successful on node cmp2

  - id: placement.allocation-orphaned
    severity: warning
    layer: service
    title: Placement counts resources for an instance that is gone
    pattern: /Allocations were set against consumer UUID/
    hints: [Allocations were set against consumer UUID]
    says: an allocation has no instance
    symptom: Hosts look fuller than they are.
    meaning: The instance was deleted while its host was down, or a move broke off.
    now:
      - destructive: <<risk.records>>
        do: 'While no instance is built or moved: `nova-manage placement audit --verbose`, read it, then again with `--delete`. Not if other services use this Placement'
    prevent: Run the audit after failures of hosts.
    source: 'nova: nova/cmd/manage.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Allocations were set against consumer UUID 5c1d but no existing instances or active migrations are related.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Processed 0 allocations.

  - id: placement.left-allocations
    severity: warning
    layer: service
    title: Placement holds resources for instances that are not on the host
    pattern: /There are allocations remaining against the source host|is not being actively managed by this compute host but has allocations referencing this compute host|has allocations against this compute host but is not found in the database/
    hints:
      - allocations remaining against the source
      - is not being actively managed by
      - has allocations against this compute
    says: Placement counts an instance on a host where it is not
    symptom: Hosts look fuller than they are; no host is found although there is room.
    meaning: A migration or evacuation broke off, or an instance was deleted while the host was down. During a move the line is ordinary.
    now:
      - destructive: <<risk.records>>
        do: '`nova-manage placement audit --verbose` (since Ussuri); with `--delete` it removes what belongs to nobody'
      - '`openstack resource provider allocation show INSTANCE`'
      - destructive: <<risk.records>>
        do: 'On two hosts, and no move is under way: `openstack resource provider allocation delete INSTANCE`, then `nova-manage placement heal_allocations --instance INSTANCE`'
    prevent: Run the audit after failed migrations and evacuations.
    source: 'nova: nova/compute/resource_tracker.py'
    atLeast: 3
    matches:
      - |
        2026-11-21 12:03:04.123 4711 WARNING nova.compute.resource_tracker [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 has been moved to another host cmp2(cmp2). There are allocations remaining against the source host that might need to be removed: {'resources': {'VCPU': 1}}.
        2026-11-21 12:03:04.123 4711 WARNING nova.compute.resource_tracker [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 has been moved to another host cmp2(cmp2). There are allocations remaining against the source host that might need to be removed: {'resources': {'VCPU': 1}}.
        2026-11-21 12:03:04.123 4711 WARNING nova.compute.resource_tracker [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 has been moved to another host cmp2(cmp2). There are allocations remaining against the source host that might need to be removed: {'resources': {'VCPU': 1}}.
    nearMisses:
      - |
        2026-11-21 12:03:04.123 4711 DEBUG nova.compute.resource_tracker [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 actively managed on this compute host and has allocations in placement: {'resources': {'VCPU': 1}}.
        2026-11-21 12:03:04.123 4711 DEBUG nova.compute.resource_tracker [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 actively managed on this compute host and has allocations in placement: {'resources': {'VCPU': 1}}.
        2026-11-21 12:03:04.123 4711 DEBUG nova.compute.resource_tracker [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 actively managed on this compute host and has allocations in placement: {'resources': {'VCPU': 1}}.

  - id: placement.no-allocations
    severity: warning
    layer: service
    title: Placement does not count an instance on its host
    pattern: /Unable to replace (?:instance|resource) claim on source|Expected to find allocations for source node resource provider|Unable to find existing allocations for instance on source/
    hints: [claim on source, Expected to find allocations for source, Unable to find existing allocations]
    says: 'a move is refused: the allocation on the source does not fit'
    symptom: This instance cannot be migrated or resized.
    meaning: The allocation is missing or on another provider, after the service of the host was deleted or renamed. Or the source is over its capacity since a ratio was lowered, and Placement takes no change for it.
    now:
      - '`openstack resource provider allocation show INSTANCE`'
      - 'None: `nova-manage placement heal_allocations --instance INSTANCE`'
      - '`openstack resource provider usage show PROVIDER` is above its inventory: raise the ratio for the move'
    prevent: Do not delete services or lower ratios of hosts with instances.
    source: 'nova: nova/conductor/tasks/migrate.py, nova/scheduler/utils.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.scheduler.utils [req-0f0f1e1e admin] Unable to replace resource claim on source host cmp1 node cmp1 for instance
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.scheduler.utils [req-0f0f1e1e admin] Created allocations for migration 3fa85f64-5717-4562-b3fc-2c963f66afa6 on 9b2d1c70-44aa-4e0b-8d11-6f0e5a7c2b19

  - id: placement.name-form
    severity: warning
    layer: service
    title: Placement refuses the name of a trait or class
    pattern: /The trait is invalid\. A valid trait must be|does not match '\^CUSTOM\\{0,2}_|Cannot (?:delete|update) standard (?:trait|resource class)/
    hints:
      - The trait is invalid. A valid
      - does not match '^CUSTOM
      - 'Cannot delete standard '
      - 'Cannot update standard '
    says: Placement refuses the name of a trait or class
    symptom: The command is refused.
    meaning: Own names begin with CUSTOM_ and have only capitals, digits and underscores. Standard ones cannot be made, changed or deleted.
    now:
      - '`openstack --os-placement-api-version 1.6 trait create CUSTOM_NAME`'
    prevent: Look for a standard name first.
    source: 'placement: handlers/trait.py, schemas/common.py, exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The trait is invalid. A valid trait must be no longer than 255 characters (HTTP 400)
      - "2026-11-21T12:03:04.123456789Z JSON does not validate: 'GPU' does not match '^CUSTOM_[A-Z0-9_]+$'"
      - 2026-11-21T12:03:04.123456789Z Cannot delete standard trait HW_CPU_X86_AVX.
      - 2026-11-21T12:03:04.123456789Z Cannot update standard resource class VCPU
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The trait is valid

  - id: placement.name-unknown
    severity: warning
    layer: service
    title: Placement does not know a resource class or a trait
    pattern: /No such (?<kind>resource class|trait)(?:\(s\):)? (?<name>[A-Z][A-Z0-9_]+)/
    hints: [No such resource class, No such trait]
    says: Placement knows no {kind} {name}
    symptom: No host is found for a flavor, or a host cannot report itself.
    meaning: 'With CUSTOM_: a flavor names what nobody made, or no bare-metal node of that class is there yet. Without: os-traits or os-resource-classes is older on Placement than on the compute host.'
    now:
      - '`openstack --os-placement-api-version 1.6 trait list`; `openstack --os-placement-api-version 1.2 resource class list`'
      - '`openstack flavor show FLAVOR -c properties`: capitals and underscores'
      - 'A standard name: upgrade those packages where Placement runs, and restart it'
    prevent: Upgrade Placement before Nova.
    source: 'placement: placement/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.scheduler.client.report [req-0f0f1e1e admin] Got 400: {"errors": [{"status": 400, "detail": "Invalid resource class in resources parameter: No such resource class CUSTOM_BAREMETAL."}]}'
      - '2026-11-21T12:03:04.123456789Z No such trait(s): CUSTOM_GOLD. (HTTP 400)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 DEBUG nova.scheduler.client.report [req-0f0f1e1e admin] Refreshing trait associations for resource provider 3f, traits: HW_CPU_X86_AVX'

  - id: nova.trait-value
    severity: warning
    layer: service
    title: A trait in a flavor has a value that Nova does not take
    pattern: /\) traits are supported\. Received/
    hints: [) traits are supported. Received]
    says: a trait is neither required nor forbidden
    symptom: The trait is passed over, and instances land on any host.
    meaning: The value is a fixed word, not true or false.
    now:
      - '`openstack flavor set --property trait:NAME=required FLAVOR`, or `forbidden`'
    prevent: Set properties with microversion 2.86, which checks them.
    source: 'nova: nova/objects/request_spec.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Only (required, forbidden) traits are supported. Received 'true'.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z trait:HW_CPU_X86_AVX2='required'
