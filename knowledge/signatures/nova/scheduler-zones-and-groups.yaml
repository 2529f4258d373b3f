# Availability zones, aggregates and server groups of Nova.

signatures:
  - id: nova.zone-unknown
    severity: warning
    layer: service
    title: An instance wants a zone that has no host
    pattern: /[Rr]equested availability zone is not available|[Aa]vailability zone '(?<zone>[^']+)' (?:is invalid|could not be found|does not exist|is not available)/
    hints: [equested availability zone, 'vailability zone ']
    says: there is no zone {zone} with a host in it
    symptom: The instance or volume is refused.
    meaning: The name is wrong, its aggregate has no host, or all nova-compute of the zone are down. Volumes have zones of their own.
    now:
      - '`openstack availability zone list --compute --volume`; `openstack aggregate show NAME`'
      - '`[cinder] cross_az_attach`, `default_schedule_zone`: what is taken when nobody names one'
      - 'Boot into a new volume: Nova asks Cinder for the zone of the instance; `allow_availability_zone_fallback = true` in cinder.conf'
    prevent: The same names of zones for Nova, Cinder and Neutron.
    source: 'nova: nova/compute/api.py; cinder: cinder/volume/flows/api/create_volume.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR nova.api [req-1 - - - - -] The requested availability zone is not available
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.api [req-1 - - - - -] availability zone nova

  - id: nova.zone-would-change
    severity: warning
    layer: service
    title: A host with instances cannot change its availability zone
    pattern: /as the availability zone of the host would change from/
    hints: [availability zone of the host would change]
    says: the host has instances, and its zone would change
    symptom: The host is not added to the aggregate, or not removed.
    meaning: Instances remember their zone and could no longer be moved.
    now:
      - '`openstack server list --all-projects --host HOST`; move them to other hosts of their zone, then repeat'
      - 'Instances that are to change the zone: shelve them, and unshelve them into the new one'
    prevent: Put a host into its zone before it takes instances.
    source: 'nova: nova/compute/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The host cannot be added to the aggregate as the availability zone of the host would change from 'nova' to 'az1' but the host already has 2 instance(s).
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z One or more hosts already in availability zone(s) az1

  - id: nova.two-zones
    severity: warning
    layer: service
    title: A host would be in two availability zones
    pattern: /One or more hosts already in availability zone\(s\) (?<zones>[^\n]{1,80})/
    hints: [hosts already in availability zone]
    says: a host is in the zone {zones} already
    symptom: The host cannot be added to an aggregate.
    meaning: A host may be in many aggregates, but all of them that name a zone must name the same.
    now:
      - '`openstack aggregate list --long`'
      - '`openstack aggregate remove host OLD HOST` first; or `openstack aggregate unset --property availability_zone NEW`'
    prevent: One aggregate for each zone; the others without a zone.
    source: 'nova: nova/compute/api.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Cannot add host to aggregate 4. Reason: One or more hosts already in availability zone(s) ['az1']."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Aggregate 4 already has host cmp1.'

  - id: nova.aggregate-in-use
    severity: info
    layer: service
    title: An aggregate cannot be changed while it is used
    pattern: /One or more hosts contain instances in this zone|Host aggregate is not empty/
    hints: [contain instances in this zone, Host aggregate is not empty]
    says: the aggregate has hosts or instances
    symptom: A zone is not renamed, or an aggregate not deleted.
    meaning: Instances remember their zone, so it keeps its name while it has any. An aggregate is deleted only without hosts.
    now:
      - destructive: <<risk.deletion>>
        do: Move or delete the instances; `openstack aggregate remove host AGGREGATE HOST`
    prevent: Name the zones before the first instance.
    source: 'nova: compute/api.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot update aggregate 3. Reason: One or more hosts contain instances in this zone.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Aggregate 3 updated

  - id: nova.project-without-hosts
    severity: warning
    layer: service
    title: A project belongs to no aggregate
    pattern: /(?:Tenant|Project) \S{1,64} has no available aggregates|No hosts available for tenant/
    hints: [has no available aggregates, No hosts available for tenant]
    says: the project has no hosts
    symptom: All its instances fail with "No valid host".
    meaning: '`placement_aggregate_required_for_tenants` is on, and no aggregate names this project.'
    now:
      - '`openstack aggregate set --property filter_tenant_id=PROJECT_ID AGGREGATE`; further projects with a suffix: filter_tenant_id2'
    prevent: Do it when a project is made.
    source: 'nova: nova/scheduler/request_filter.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Tenant 0f0f1e1e has no available aggregates
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z require_tenant_aggregate request filter added aggregates

  - id: nova.group-hint
    severity: warning
    layer: service
    title: A server group is named where its id is needed
    pattern: /Server group scheduler hint must be a UUID/
    hints: [Server group scheduler hint must be a UUID]
    says: the hint group is no UUID
    symptom: The instance is refused.
    meaning: The hint takes only the id.
    now:
      - '`openstack server group list`; `openstack server create --hint group=ID`'
    prevent: Let scripts look up the id.
    source: 'nova (Mitaka): nova/compute/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Server group scheduler hint must be a UUID. (HTTP 400)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z --hint group=5c1d7a90

  - id: nova.group-unknown
    severity: warning
    layer: service
    title: The server group is not known
    pattern: /Instance group (?<group>\S{1,200}) could not be found/
    hints: [could not be found]
    says: there is no server group {group}
    symptom: The instance is refused.
    meaning: It was deleted, or belongs to another project.
    now:
      - '`openstack server group list` in the project of the instance'
    prevent: Make group and instances in one template.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Instance group 5c1d7a90 could not be found.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Instance group policy affinity

  - id: nova.group-filter-off
    severity: warning
    layer: service
    title: The scheduler lacks the filter for server groups
    pattern: /(?<filter>ServerGroup\w{1,30}) not configured/
    hints: [AffinityFilter not configured, AffinityWeigher not configured]
    says: '{filter} is not enabled'
    symptom: Instances of a server group are refused.
    meaning: The list of filters or weighers was written anew without it. nova-conductor reads that list too.
    now:
      - Add ServerGroupAffinityFilter and ServerGroupAntiAffinityFilter to `[filter_scheduler] enabled_filters`; for soft policies leave `weight_classes` at its default. Restart scheduler and conductor
    prevent: Add to the default list, do not replace it.
    source: 'nova: nova/scheduler/utils.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ServerGroup policy is not supported: ServerGroupAntiAffinityFilter not configured'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Filter ServerGroupAntiAffinityFilter returned 3 host(s)

  - id: nova.group-policy
    severity: warning
    layer: service
    title: An instance would break the rule of its server group
    pattern: /(?<policy>(?:[Aa]nti-a|[Aa])ffinity) instance group policy was violated/
    hints: [instance group policy was violated]
    says: 'the host refuses an instance: {policy} of its group'
    symptom: Instances that are made or moved together are tried elsewhere, or end in error.
    meaning: Several were scheduled at once and did not know of each other; the host checks again. If it happens every time, the filters of server groups are missing in `[filter_scheduler] enabled_filters`.
    now:
      - '`openstack server group show GROUP`: more members than hosts?'
      - Make or move the members one after the other
      - '`enabled_filters` must hold ServerGroupAntiAffinityFilter and ServerGroupAffinityFilter'
    prevent: '`soft-anti-affinity` where sharing a host is better than failing.'
    source: 'nova: nova/exception.py, nova/compute/manager.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Build of instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 was re-scheduled: Anti-affinity instance group policy was violated.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] ServerGroupAntiAffinityFilter returned 3 host(s)
