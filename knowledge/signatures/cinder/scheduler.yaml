# The scheduler of Cinder finding no back end for a volume.

signatures:
  - id: cinder.no-backend
    severity: warning
    layer: service
    title: No back end can take a volume
    pattern: '/No valid backend was found|No weighed backends available|No weighed hosts (?:available|found)|Could not find any available weighted backend|Failed to schedule_create_volume: No valid host/'
    hints:
      - Failed to schedule_create_volume
      - No weighed hosts
      - available weighted backend
      - No valid backend was found
      - No weighed backends
    says: no back end for a volume
    symptom: The volume ends in error.
    meaning: cinder-volume is down or its driver did not start (no `enabled_backends`, no volume group, no Ceph keyring, clocks differ); the back end is full; or `volume_backend_name` of the type, or the zone, fits none.
    now:
      - '`openstack volume service list`; `cinder get-pools --detail | grep -e name -e free`'
      - '`openstack volume type show TYPE`'
      - 'No cinder-volume in the list: `enabled_backends` in `[DEFAULT]` of cinder.conf, and the same `transport_url` as the scheduler'
      - 'Down: the first error in cinder-volume.log; `vgs` (a loop device is gone after a reboot); `chronyc tracking` on both hosts'
    prevent: Alert on free capacity.
    source: 'cinder: cinder/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Failed to schedule_create_volume: No valid host was found.'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] schedule allocate volume:Could not find any available weighted backend.
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.scheduler.manager [None req-0f0f1e1e admin] Failed to run task create_volume: No valid backend was found. No weighed backends available'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder [None req-0f0f1e1e admin] backend chosen

  - id: cinder.scheduler-has-no-backend
    severity: warning
    layer: service
    title: The scheduler of Cinder has no back end to choose from
    pattern: '/Filtering removed all hosts for the request with volume ID .{0,80}Filter results: \w{1,60}: \(start: 0,/'
    hints: [for the request with volume ID]
    says: the scheduler has no back end to choose from
    symptom: The volume goes to "error" at once.
    meaning: 'No filter is at fault: no cinder-volume is up and enabled. Mostly its driver did not start; else it does not reach the broker, or its clock is wrong.'
    now:
      - '`openstack volume service list`; the first ERROR after the last start in cinder-volume.log'
    prevent: Alert on services that are down.
    source: 'cinder: cinder/scheduler/base_filter.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Filtering removed all hosts for the request with volume ID '3f'. Filter results: AvailabilityZoneFilter: (start: 0, end: 0)"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Filtering removed all hosts for the request with volume ID '3f'. Filter results: CapacityFilter: (start: 1, end: 0)"

  - id: cinder.scheduler-skips-backend
    severity: warning
    layer: service
    title: The scheduler of Cinder takes a back end for dead
    pattern: '/volume service is down\. \(host: (?<backend>[^)\s]+)\)/'
    hints: [volume service is down]
    says: the scheduler leaves out {backend}
    symptom: New volumes go elsewhere, or to "error".
    meaning: 'Its last report is older than `service_down_time`: cinder-volume is stopped or its driver did not start, the clocks of the hosts differ, or the record is of a host or section that was renamed.'
    now:
      - '`openstack volume service list`: compare "Updated At" with `date -u`; read cinder-volume.log on that host'
      - destructive: <<risk.records>>
        do: 'Renamed: dump the database; `cinder-manage volume update_host --currenthost OLD@BACKEND#POOL --newhost NEW@BACKEND#POOL` for each pool, then `cinder-manage service remove cinder-volume OLD@BACKEND`'
    prevent: NTP on all hosts; a fixed `backend_host` or `cluster` for shared storage.
    source: 'cinder: cinder/scheduler/host_manager.py'
    matches:
      - '2026-11-21 12:03:04.123 7 WARNING cinder.scheduler.host_manager [req-1 - - - - -] volume service is down. (host: ctl1@lvm)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.volume.manager [req-1 - - - - -] Driver initialization completed successfully.

  - id: cinder.not-scheduled
    severity: warning
    layer: service
    title: The volume never reached a back end
    pattern: /volume has not been scheduled to any host/
    hints: [volume has not been scheduled to any host]
    says: the volume never reached a back end
    symptom: No snapshot can be made.
    meaning: Likely its creation failed in the scheduler, and its state was then set by hand. It holds no data.
    now:
      - Make a new volume; the log of cinder-scheduler tells why this one failed
    prevent: Do not reset the state of a volume that failed.
    source: 'cinder: cinder/volume/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid volume: The snapshot cannot be created because volume has not been scheduled to any host.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Snapshot create request issued successfully.

  - id: cinder.attempts-used-up
    severity: warning
    layer: service
    title: Every back end that was tried failed to make the volume
    pattern: /Exceeded max scheduling attempts \d{1,3} for (?:resource|volume)/
    hints: ['Exceeded max scheduling attempts ']
    says: every back end that was tried failed to make the volume
    symptom: The volume goes to "error".
    meaning: 'The scheduler found a back end, and its driver failed each time. Usual: no room in the volume group, no right to the pool or share, or the image could not be fetched or converted.'
    now:
      - 'Search the log of cinder-volume for the id of the volume: the first error is the cause; `openstack --os-volume-api-version 3.3 volume message list`'
      - Try an empty volume of 1 GB, to tell the back end from the image
      - 'LVM, and only volumes from images fail: cinder-volume attaches them to its own host. It needs iscsid, a `target_helper` that is installed, and the right `target_ip_address`'
    prevent: Try a volume on each back end after changes.
    source: 'cinder: cinder/scheduler/filter_scheduler.py'
    instead: [cinder.no-backend, nova.build-timeout]
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z No valid backend was found. Exceeded max scheduling attempts 3 for resource 3f
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created volume successfully.

  - id: cinder.filter-leaves-none
    severity: warning
    layer: service
    title: A filter of the scheduler leaves no back end
    pattern: '/Filtering removed all hosts for the request with volume ID[^\n]{0,600} (?<filter>\w{1,60}Filter): \(start: [1-9]\d*, end: 0\)/'
    hints: [for the request with volume ID]
    says: '{filter} leaves no back end for a volume'
    symptom: The volume goes to "error" at once.
    meaning: 'CapabilitiesFilter: `volume_backend_name` or another property of the volume type fits no back end that is up. CapacityFilter: no room, or `reserved_percentage` and `max_over_subscription_ratio` forbid it. AvailabilityZoneFilter: no back end has the zone that was asked for.'
    now:
      - '`openstack volume type show TYPE` against `cinder get-pools --detail`'
      - '`openstack volume service list`: zones and states'
      - 'Zone: `storage_availability_zone` in cinder.conf, or `allow_availability_zone_fallback = true`'
    prevent: Give type and back end the same `volume_backend_name`.
    source: 'Cinder: cinder/scheduler/base_filter.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 INFO cinder.scheduler.base_filter [-] Filtering removed all hosts for the request with volume ID '3f'. Filter results: CapacityFilter: (start: 2, end: 2), CapabilitiesFilter: (start: 2, end: 0)"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Filter CapacityFilter returned 2 host(s)

  - id: cinder.filter-unknown
    severity: critical
    layer: service
    title: The scheduler of Cinder is given a filter or weigher that it does not have
    pattern: '/cinder\.exception\.SchedulerHost(?:Filter|Weigher)NotFound: Scheduler Host \w{6,7} (?<name>[\w, ]{1,120}?) could not be found/'
    hints: [cinder.exception.SchedulerHost]
    says: cinder-scheduler has no {name}
    symptom: cinder-scheduler does not start; new volumes stay "creating".
    meaning: '`scheduler_default_filters` or `scheduler_default_weighers` in cinder.conf is misspelt, or was copied from nova.conf.'
    now:
      - 'Remove the line: the default is `AvailabilityZoneFilter,CapacityFilter,CapabilitiesFilter`'
    prevent: Add to the default list.
    source: 'cinder: scheduler/host_manager.py; seen with Cinder 26.0.0'
    instead: [nova.filter-unknown]
    audit: [OT34]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unhandled error: cinder.exception.SchedulerHostFilterNotFound: Scheduler Host Filter CapacityFiltr could not be found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova.exception.SchedulerHostFilterNotFound: Scheduler Host Filter RamFilter could not be found.'

  - id: cinder.filter-function-wrong
    severity: warning
    layer: service
    title: The filter or goodness function of a back end cannot be computed
    pattern: /Error in filtering function|Error in goodness_function function/
    hints: [Error in filtering function, Error in goodness_function function]
    says: the filter or goodness function of a back end cannot be computed
    symptom: The back end is never chosen, or last.
    meaning: The expression has a slip, or names a value that the driver does not report.
    now:
      - Correct it, as `filter_function = "volume.size < 100"`; `cinder get-pools --detail` lists the values
    prevent: Try a volume after each change.
    source: 'cinder: cinder/scheduler/filters/driver_filter.py; cinder: cinder/scheduler/weights/goodness.py'
    matches:
      - "2026-11-21 12:03:04.123 7 WARNING cinder.scheduler.filters.driver_filter [-] Error in filtering function 'volume.size <' : 'x' :: failing backend"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z filter_function = None

  - id: cinder.zone-unknown
    severity: warning
    layer: service
    title: Cinder does not have this availability zone
    pattern: '/(?:Invalid input received|InvalidAvailabilityZone|InvalidInput): Availability zone ''?(?<zone>[\w.:-]{1,80})''? is invalid|Availability zone ''(?<named>[\w.:-]{1,80})'' is invalid\. \(HTTP 400\)/'
    hints: ['Availability zone ']
    says: 'Cinder does not have this availability zone: {zone}{named}'
    symptom: The volume is not made; an instance that boots from it fails.
    meaning: Cinder has zones of its own, by default only `nova`. Tools and Nova often ask it for the zone of the instance. A zone also vanishes when its cinder-volume is disabled.
    now:
      - '`openstack availability zone list --volume`; name one of these for the volume, or none, instead of the compute zone'
      - 'Or in cinder.conf: `storage_availability_zone` or `backend_availability_zone` like the compute zone, or `allow_availability_zone_fallback = true`'
    prevent: The same names of zones in Nova and Cinder.
    source: 'cinder: cinder/exception.py'
    instead: [nova.zone-unknown]
    matches:
      - "2026-11-21T12:03:04.123456789Z Availability zone 'az1' is invalid. (HTTP 400) (Request-ID: req-61ad212c)"
      - '2026-11-21T12:03:04.123456789Z Invalid input received: Availability zone fra9 is invalid'
      - "2026-11-21T12:03:04.123456789Z ERROR: Invalid input received: Availability zone 'az2' is invalid. (HTTP 400)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Availability zones retrieved successfully.

  - id: cinder.no-space
    severity: warning
    layer: storage
    title: A back end has too little room for a volume
    pattern: '/Insufficient free (?:virtual )?space for volume creation|Insufficient free space .{0,80}requested|Volume group "(?<group>[^"]+)" has insufficient free space|insufficient free space: \d+ extents|Insufficient free space: \d+ extents needed|Insufficient free virtual space \(/'
    hints: ['Insufficient free ', insufficient free space]
    says: a volume back end has too little room ({group})
    symptom: The volume ends in error.
    meaning: 'It is full, or what is promised to thin volumes has reached max_over_subscription_ratio. In a test set-up the volume group lies in a small file. A thin pool takes nearly all of its group, so `vgs` shows little room: look at `lvs`.'
    now:
      - '`cinder get-pools --detail`: free_capacity_gb, allocated, reserved_percentage'
      - destructive: <<risk.deletion>>
        do: '`vgs`, `ceph df`; delete volumes and snapshots that nobody needs'
    prevent: Alert at 80 %.
    source: 'cinder: cinder/scheduler/filters/capacity_filter.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Insufficient free space: 2560 extents needed, but only 0 available'
      - 2026-11-21T12:03:04.123456789Z Insufficient free virtual space (10.0GB) to accommodate thin provisioned 20GB volume
      - '2026-11-21 12:03:04.123 4711 WARNING cinder.scheduler [req-0f0f1e1e admin] Insufficient free space for volume creation on host ctl1 (requested / avail): 20/9'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [req-0f0f1e1e admin] Driver initialization completed successfully.

  - id: cinder.thin-limit-reached
    severity: warning
    layer: service
    title: Thin volumes have been promised all that the back end may promise
    pattern: /Insufficient free virtual space \([^\n]{0,200}to accommodate|Insufficient free space for thin provisioning/
    hints: [Insufficient free virtual space (, Insufficient free space for thin provisioning]
    says: thin volumes have been promised all that the back end may promise
    symptom: New volumes go to "error", though the disks have room.
    meaning: The scheduler counts their full sizes against the capacity times `max_over_subscription_ratio`, less `reserved_percentage`.
    now:
      - destructive: <<risk.deletion>>
        do: '`cinder get-pools --detail`; add room or delete volumes. A higher ratio risks a full pool, which stops all its volumes'
    prevent: Watch real and promised use.
    source: 'cinder: cinder/scheduler/filters/capacity_filter.py'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING cinder.scheduler.filters.capacity_filter [-] Insufficient free virtual space (2GB) to accommodate thin provisioned 10GB volume on host a@lvm#lvm.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Checking if host ctl1@lvm#lvm can create a 10 GB volume

  - id: cinder.capacity-unknown
    severity: warning
    layer: service
    title: A back end has not told the scheduler its room
    pattern: /Free capacity not set|Unable to get rados pool stats|error refreshing volume stats/
    hints: [Free capacity not set, Unable to get rados pool stats, error refreshing volume stats]
    says: a back end has not told the scheduler its room
    symptom: New volumes go to "error".
    meaning: Its driver did not start or cannot read the storage; for a minute after a start of the scheduler it is normal.
    now:
      - The first error in the log of cinder-volume; `cinder get-pools --detail`
      - 'Ceph: `ceph df --id cinder` as the user cinder'
    prevent: Watch `openstack volume service list`.
    source: 'cinder: cinder/scheduler/filters/capacity_filter.py; cinder: cinder/volume/drivers/rbd.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR cinder.scheduler.filters.capacity_filter [-] Free capacity not set: volume node info collection broken.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z free_capacity_gb: 120.0'
