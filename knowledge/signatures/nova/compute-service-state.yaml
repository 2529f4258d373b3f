# Services of Nova that are down, disabled or deleted.

signatures:
  - id: nova.compute-silent
    severity: critical
    layer: service
    title: A compute host has not reported
    pattern: /(?:\((?<peer>[\w.-]{1,120}), .{0,400})?has not been heard from in a while/
    hints: [has not been heard from in a while]
    says: 'a compute host has not been heard from: {peer}'
    symptom: No new instances there; those on it may be dead.
    meaning: The host or its nova-compute is down, hangs on libvirt or storage, or cannot reach RabbitMQ. Else the clocks of the control hosts differ, the conductor cannot reach the database, or this is the old name of a renamed host.
    now:
      - '`openstack compute service list`; `ssh HOST systemctl status nova-compute`'
      - 'It runs: its log for errors of RabbitMQ, `chronyc tracking`, and `timeout 10 virsh list` for a libvirt that hangs'
      - 'Host dead: make sure that it is off (fencing), then `openstack compute service set --down HOST nova-compute`'
      - destructive: <<risk.evacuation>>
        do: 'Evacuate with microversion 2.94 or lower (2.95 leaves instances stopped). Local disks are made anew from the image: their data is lost'
    prevent: Fencing and instance HA.
    source: 'nova: nova/scheduler/filters/compute_filter.py; measured: evacuation 15-23 s'
    audit: [IH01, IH02]
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.scheduler.filters.compute_filter [None req-0f0f1e1e admin] (cmp2, cmp2) ram: 100MB has not been heard from in a while'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] heard from cmp2

  - id: nova.report-lost
    severity: warning
    layer: service
    title: A service of Nova cannot report that it lives
    pattern: /model server went away|Unexpected error while reporting service status/
    hints: [model server went away, Unexpected error while reporting service status]
    says: the report of the service does not reach the database
    symptom: The service is shown as down.
    meaning: On a controller the database is away or closed the connection. On a compute host the report goes through RabbitMQ and nova-conductor.
    now:
      - The traceback below names which. Check the database, RabbitMQ and nova-conductor; "Recovered" tells that it is over
    prevent: Keep the timeouts of the proxy before the database above `connection_recycle_time`.
    source: 'nova (Folsom): nova/service.py; nova: nova/servicegroup/drivers/db.py'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z model server went away
      - 2026-11-21T12:03:04.123456789Z Unexpected error while reporting service status
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Recovered model server connection!

  - id: nova.hypervisor-down
    severity: critical
    layer: service
    title: A hypervisor is listed as down
    pattern: /\| (?<peer>[\w.-]{1,120}) {1,80}\| (?:QEMU|KVM) {1,30}\| [\da-f.:]{3,45} {1,45}\| down {1,10}\|/
    hints: ['| down ']
    says: the hypervisor {peer} is down
    symptom: The host gets no instances; those on it cannot be changed.
    meaning: Its nova-compute is stopped or hangs, does not reach RabbitMQ or libvirt, or the clocks differ. Or the record is of a former name of the host.
    now:
      - 'On that host: `systemctl status nova-compute`, and its log; `chronyc tracking`'
      - 'Its log is quiet: compare `transport_url` with that of the controllers; restart libvirtd and nova-compute; check that nova-conductor runs'
    prevent: An alert on `openstack compute service list`.
    source: 'python-openstackclient: compute/v2/hypervisor.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] | 4 | cmp4 | QEMU | 192.0.2.34 | down |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] | 4 | cmp4 | QEMU | 192.0.2.34 | up |

  - id: nova.service-unavailable
    severity: warning
    layer: service
    title: A host that is needed counts as down
    pattern: '/Compute service of {1,2}(?<peer>\S+) is unavailable at this time|ComputeServiceUnavailable: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints: [is unavailable at this time, 'ComputeServiceUnavailable: ']
    says: nova-compute of {peer} counts as down
    symptom: Migration from or to the host is refused.
    meaning: Its nova-compute is stopped, does not reach RabbitMQ, or is still forced down after an evacuation. Or the host was not named as `openstack compute service list` names it (short or full).
    now:
      - '`openstack compute service list --host HOST --long`'
      - 'Forced down, and it is well again: `openstack --os-compute-api-version 2.11 compute service set --up HOST nova-compute`'
      - destructive: <<risk.evacuation>>
        do: 'The host is dead and fenced: `openstack server evacuate ID`; local disks are made anew from the image, and their data is lost'
      - 'From Nova 2023.1 on it may arrive stopped: `openstack server start ID`'
    prevent: Alert on compute services that are down.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Compute service of  cmp2.example.org is unavailable at this time. (HTTP 400)
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Compute service of cmp2 is unavailable at this time.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Compute service of cmp2 is still in use.'

  - id: nova.host-disabled
    severity: info
    layer: service
    title: A compute host is disabled
    pattern: /\| nova-compute {1,20}\| (?<host>[\w.-]{1,120}) {1,80}\| [\w.-]{1,60} {1,40}\| disabled \| up {1,6}\|/
    hints: ['| disabled | up']
    says: '{host} is up and disabled'
    symptom: It gets no new instances; with one host, "No valid host".
    meaning: Somebody disabled it, or Masakari did after a failure, or Nova itself when it lost libvirt. `enable_new_services = false` disables each new host.
    now:
      - '`openstack compute service list --long` has the reason; then `openstack compute service set --enable HOST nova-compute`'
    prevent: Give a reason when disabling.
    source: 'nova: nova/conf/compute.py, enable_new_services'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 7 | nova-compute | cmp1 | nova | disabled | up | 2026-03-01T10:00:00.000000 |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 7 | nova-compute | cmp1 | nova | enabled | up | 2026-03-01T10:00:00.000000 |

  - id: nova.disabled-by-failures
    severity: warning
    layer: service
    title: A compute host has switched itself off after failed builds
    pattern: /Disabling service due to (?<count>\d{1,20}) consecutive build failures|Auto-disabled due to /
    hints: [consecutive build failures, Auto-disabled due to]
    says: the host is disabled after {count} failed builds
    symptom: No new instance comes to this host.
    meaning: Pike and early Queens do that after ten failures in a row, also when the users caused them.
    now:
      - Find the first failure in nova-compute.log, then `openstack compute service set --enable HOST nova-compute`
    prevent: '`[compute] consecutive_build_service_disable_threshold = 0` switches it off.'
    source: 'nova (Pike): nova/compute/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Disabling service due to 10 consecutive build failures
      - 2026-11-21T12:03:04.123456789Z | disabled | up | Auto-disabled due to 10 build failures |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z consecutive_build_service_disable_threshold = 10

  - id: nova.service-record-gone
    severity: warning
    layer: service
    title: A service of Nova runs, and its record was deleted
    pattern: /services table record for the (?<service>\S{1,40}) service on host (?<peer>\S{1,120}) is gone/
    hints: [services table record for the]
    says: the record of {service} on {peer} is deleted
    symptom: The service is missing in `openstack compute service list`.
    meaning: '`openstack compute service delete` was run while the process still ran.'
    now:
      - 'It is to go: stop and disable it on that host'
      - 'It is to stay: restart it; for a compute host then `nova-manage cell_v2 discover_hosts`'
    prevent: Stop a service before its record is deleted.
    source: 'nova: nova/servicegroup/drivers/db.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The services table record for the nova-compute service on host cmp1 is gone. You either need to stop this service
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unable to find services table record for the host

  - id: nova.record-deleted
    severity: warning
    layer: service
    title: The record of a running service was deleted
    pattern: /Service killed that has no database entry|The service database object disappeared/
    hints: [Service killed that has no database entry, The service database object disappeared]
    says: the service has no record in the database
    symptom: The host is missing from the list of services.
    meaning: Somebody deleted the service while it ran, or the database was made anew.
    now:
      - Restart the service, which makes a new record; for nova-compute then `nova-manage cell_v2 discover_hosts`
    prevent: Stop a service before deleting it.
    source: 'nova: nova/service.py; nova (Folsom): nova/service.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Service killed that has no database entry
      - 2026-11-21T12:03:04.123456789Z The service database object disappeared, Recreating it.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Starting compute node (version 31.0.0)

  - id: nova.service-name-unknown
    severity: warning
    layer: service
    title: No service of this name is on this host
    pattern: /Could not find binary (?<service>\S{1,200}) on host (?<host>\S{1,200})/
    hints: [Could not find binary]
    says: there is no {service} on {host}
    symptom: Enable, disable or force down is refused.
    meaning: The host is known under its short or its full name only, or it is not mapped to a cell.
    now:
      - 'Take both words from `openstack compute service list`; the host comes first: `openstack compute service set --disable HOST nova-compute`'
    prevent: Let scripts take the name from that list.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not find binary nova-compute on host cmp1
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Binary nova-compute Host cmp1

  - id: nova.service-in-use
    severity: warning
    layer: service
    title: The service of a host cannot be deleted yet
    pattern: /Unable to delete compute service that (?<why>is hosting instances|has in-progress migrations)/
    hints: [Unable to delete compute service that]
    says: 'the service stays: it {why}'
    symptom: A host cannot be taken out of the cloud.
    meaning: The database has instances on it, also stopped ones and those in error; or a resize from or to it was never confirmed.
    now:
      - '`openstack server list --all-projects --host HOST`: migrate, evacuate or delete them'
      - '`openstack server migration list --host HOST`; `openstack server resize confirm ID`'
    prevent: Disable, empty, stop nova-compute, then delete.
    source: 'nova: nova/api/openstack/compute/services.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Unable to delete compute service that is hosting instances. Migrate or delete the instances first.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Service 17 not found.'
