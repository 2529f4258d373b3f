# Live migrations of Nova that fail at the target, stall or end halfway.

signatures:
  - id: nova.target-silent
    severity: warning
    layer: service
    title: The target of a live migration does not answer its check
    pattern: '/Timeout while checking if we can live migrate to host: (?<peer>[\w.-]{1,120})/'
    hints: [checking if we can live migrate]
    says: '{peer} did not answer in time'
    symptom: Live migration is refused.
    meaning: nova-compute of the target or of the source hangs, mostly on storage or RabbitMQ, although it is listed as up.
    now:
      - The logs of nova-compute on both hosts; restart the one that is silent
    prevent: An alert on compute logs that stand still.
    source: 'nova: conductor/tasks/live_migrate.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Migration pre-check error: Timeout while checking if we can live migrate to host: cmp2'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] checking if we can live migrate

  - id: nova.targets-used-up
    severity: warning
    layer: service
    title: Every target that was tried refuses a live migration
    pattern: /Exceeded max scheduling retries \d{1,4} for instance \S{1,40} during live migration/
    hints: [Exceeded max scheduling retries]
    says: no target passed the checks before a live migration
    symptom: The instance runs on where it is.
    meaning: 'The scheduler found hosts, and each failed a check: the processor, the version of the hypervisor, shared storage or the binding of a port. `migrate_max_retries` ends the search.'
    now:
      - Search the logs of nova-conductor (with `debug`) and of nova-compute on the targets for the request id
    prevent: One processor model and one release on hosts that exchange instances.
    source: 'nova: nova/conductor/tasks/live_migrate.py'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z Exceeded max scheduling retries 3 for instance 3f during live migration
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Exceeded max scheduling attempts 3 for instance 3f.

  - id: nova.target-cannot-bind
    severity: warning
    layer: network
    title: The target of a migration cannot have the ports of the instance
    pattern: /Failed to create port bindings for host/
    hints: [Failed to create port bindings for host]
    says: Neutron binds no port on the target
    symptom: Live migration is refused, or ends in "No valid host".
    meaning: The agent of Neutron on the target is down or has another host name than Nova, or that host lacks the physical network in its mappings.
    now:
      - '`openstack network agent list --host TARGET`; compare `bridge_mappings` of both hosts; the log of neutron-server says why'
    prevent: Give all hosts of a zone the same networks.
    source: 'nova: nova/conductor/tasks/cross_cell_migrate.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Migration pre-check error: Failed to create port bindings for host cmp2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Creating port bindings for host cmp2

  - id: nova.directory-left
    severity: warning
    layer: service
    title: The target of a migration still has the directory of the instance
    pattern: /DestinationDiskExists|supplied disk path \((?<path>[^)]+)\) already exists/
    hints: [DestinationDiskExists, he supplied disk path]
    says: '{path} is left over on the target'
    symptom: The instance cannot come back to a host where it was before.
    meaning: An evacuation or a failed migration left it behind.
    now:
      - 'Only if that directory is not on shared storage (`findmnt -T`), where it is the living one, and the instance does not run there (`virsh list --all`): move the directory away with `mv`, migrate again'
      - 'Disks on Ceph: `[workarounds] ensure_libvirt_rbd_instance_dir_cleanup = true`'
    prevent: 'Start nova-compute on a host that came back before instances return: it cleans up.'
    source: 'nova: nova/virt/libvirt/driver.py; nova.conf: workarounds'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Pre live migration failed at cmp2: DestinationDiskExists: The supplied disk path (/var/lib/nova/instances/7) already exists'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Pre live migration failed at cmp2: DestinationDiskFull'

  - id: nova.migration-stalls
    severity: warning
    layer: service
    title: A live migration makes no progress
    pattern: /Live migration stuck for/
    hints: [Live migration stuck for]
    says: the migration is stuck
    symptom: It is aborted; the instance stays on its host.
    meaning: The guest changes its memory faster than it is copied. The check of old releases also aborts migrations that would have ended.
    now:
      - '`live_migration_progress_timeout = 0` and `live_migration_permit_auto_converge = true`; or `openstack server migration force complete`, which may pause the guest'
    prevent: Give migration a fast network.
    source: 'nova (Queens): nova/virt/libvirt/migration.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Live migration stuck for 150 sec
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Migration running for 30 secs, memory 40% remaining

  - id: nova.migration-broke-off
    vague: true
    severity: warning
    layer: service
    title: A live migration did not come to its end
    pattern: '/(?:migration(?: out)? job: |job ''migration (?:out|in)'' (?:failed: )?)(?<why>[^\n]{1,80})|Live migration not completed after (?<seconds>\d+) sec|Migration operation (?:has )?aborted|Live [Mm]igration failure: (?<reason>(?!.*(?:unable to connect|remote libvirt URI|Unsafe|CPU|lock|certificate|hostname|resolve address|address resolution|Postcopy|ecurity driver|TSC|different sizes|pre-creation|access credentials))[^\n]{1,140})/'
    hints:
      - "job 'migration "
      - 'migration job: '
      - 'migration out job: '
      - migration not completed after
      - igration operation
      - 'igration failure: '
    says: 'a live migration ended early ({seconds}): {why}{reason}'
    symptom: The instance goes on running where it was.
    meaning: '"Unexpectedly failed": the QEMU of the target ended, and its log says why; often the versions of QEMU or the machine types differ. "Not completed" or "canceled": the instance writes its memory faster than the network carries it. "Failed to connect socket": a firewall closes 49152 to 49215 on the target.'
    now:
      - /var/log/libvirt/qemu/instance-….log on the target, at this time
      - 'Busy instance: `live_migration_permit_auto_converge = true` or `live_migration_permit_post_copy = true` in [libvirt], or `openstack server migration force complete SERVER MIGRATION`, which may pause it. With post-copy, a network fault during the move kills the instance'
    prevent: A network of its own for migrations (`live_migration_inbound_addr`); the same versions of QEMU.
    source: 'nova: nova/virt/libvirt/driver.py; libvirt: src/qemu/qemu_migration.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z Live Migration failure: operation failed: migration out job: unexpectedly failed'
      - 2026-11-21T12:03:04.123456789Z Live migration not completed after 800 seconds
      - "2026-11-21T12:03:04.123456789Z error: operation failed: job 'migration out' unexpectedly failed"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Live Migration failure: unable to connect to server at 'cmp2:49152': Connection refused"

  - id: nova.moved-halfway
    severity: warning
    layer: service
    title: An instance has moved, and Nova did not finish the move
    pattern: /Post live migration at destination (?<peer>\S{1,120}) failed|Unexpected error during post live migration at destination/
    hints: [during post live migration at, Post live migration at destination]
    says: the last step of a migration to {peer} failed
    symptom: The instance is in ERROR or without network; it may run on another host than Nova says.
    meaning: Neutron, Cinder or RabbitMQ failed while port and volumes were handed over.
    now:
      - '`virsh list` on both hosts, against `openstack server show ID -c OS-EXT-SRV-ATTR:host`; do not reboot it while they differ'
      - The log of nova-compute on the target has the reason
    prevent: Few migrations at a time.
    source: 'nova: compute/manager.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unexpected error during post live migration at destination host.
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Post live migration at destination cmp3 failed
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Post operation of migration started
