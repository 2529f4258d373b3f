# Instances and targets for which Nova refuses a live migration.

signatures:
  - id: nova.shared-disk-needed
    severity: warning
    layer: service
    title: Live migration was asked for with the wrong idea of where disks are
    pattern: '/Shared storage live-migration requires|is not on (?<none>shared) storage|Block migration can ?not be used with shared storage|is on shared storage: |InvalidSharedStorage: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints:
      - Shared storage live-migration
      - on shared storage
      - used with shared storage
      - 'InvalidSharedStorage: '
    says: 'live migration refused: disks are on each host, or on shared storage, and the request says otherwise'
    symptom: The instance stays where it is.
    meaning: Local disks have to be copied (block migration), shared ones must not be.
    now:
      - 'Local disks: `openstack server migrate --live-migration --block-migration ID`; shared: `--shared-migration`'
      - 'Newer clients leave both out: Nova finds out'
    prevent: Volumes or Ceph for instances that move often.
    source: 'nova: nova/virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] cmp2 is not on shared storage: Shared storage live-migration requires either shared storage'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Migrating instance to cmp2 finished successfully.

  - id: nova.unsafe-migration
    severity: warning
    layer: service
    title: Live migration refused as unsafe
    pattern: '/Unsafe migration: Migration (?:without shared storage is unsafe|may lead to data corruption)/'
    hints: [Unsafe migration]
    says: live migration refused as unsafe
    symptom: Hosts cannot be emptied.
    meaning: 'A disk or the config drive lies on storage that is not shared, or that libvirt does not know as shared. "Data corruption": a disk has a cache mode other than none or directsync.'
    now:
      - '`findmnt -T /var/lib/nova/instances` on both hosts: is it the same shared storage?'
      - 'Not shared: `openstack server migrate --live-migration --block-migration ID`'
      - 'Only if it is shared: `shared_filesystems = [ "/var/lib/nova/instances" ]` in /etc/libvirt/qemu.conf (newer libvirt), restart libvirtd. This turns the check off'
      - '"Data corruption": take the cache mode none in `[libvirt] disk_cachemodes`, then hard reboot the instance'
      - "Without Nova: `cache='none'` on each disk and a new start; for local disks `virsh migrate --copy-storage-all`"
    prevent: Ceph or an NFS mount that libvirt recognises; `disk_cachemodes` none.
    source: 'libvirt: src/qemu/qemu_migration.c; measured'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [None req-0f0f1e1e admin] libvirt.libvirtError: Unsafe migration: Migration without shared storage is unsafe'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] Migration running

  - id: nova.tunnelled-migration
    severity: warning
    layer: service
    title: Disks cannot be copied through the tunnel of libvirt
    pattern: /Cannot block migrate instance \S{1,40} with mapped volumes|Selecting disks to migrate is not implemented for tunnelled|migration URI is not supported by tunnelled/
    hints: [with mapped volumes, Selecting disks to migrate is not, not supported by tunnelled]
    says: block migration with volumes is refused
    symptom: An instance with a local disk and a volume does not move.
    meaning: '`[libvirt] live_migration_tunnelled` is on, and then single disks cannot be chosen. Nor can `live_migration_inbound_addr` be used.'
    now:
      - '`live_migration_tunnelled = false` on all compute hosts; open the ports 49152 to 49215 between them'
    prevent: '`live_migration_with_native_tls` where it must be encrypted.'
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] argument unsupported: migration URI is not supported by tunnelled migration'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] MigrationPreCheckError: Cannot block migrate instance 3f with mapped volumes.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Block migrating instance 3f

  - id: nova.drive-not-live
    severity: warning
    layer: service
    title: An instance with a config drive is not migrated live
    pattern: /migration of instances with config drives is not supported/
    hints: [migration of instances with config drives is not supported]
    says: the config drive keeps the instance on its host
    symptom: Live migration is refused.
    meaning: Old libvirt does not copy a read-only CD, which the drive is as iso9660.
    now:
      - Migrate cold. For new instances `config_drive_format = vfat` on such old releases
    prevent: Upgrade Nova and libvirt, or share the directory of instances.
    source: 'nova (Mitaka): nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Live migration of instances with config drives is not supported in libvirt
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Creating config drive at /var/lib/nova/instances/a/disk.config

  - id: nova.numa-not-live
    severity: warning
    layer: service
    title: An instance with pinned processors is not migrated live
    pattern: /Instance has an associated NUMA topology\. /
    hints: [Instance has an associated NUMA topology.]
    says: live migration of a NUMA instance is refused
    symptom: The instance stays on its host.
    meaning: Before Train Nova did not place pinned processors and huge pages anew on the target.
    now:
      - Migrate cold. `[workarounds] enable_numa_live_migration` allows it, but two instances may then share processors
    prevent: Upgrade all compute hosts to Train or later.
    source: 'nova (Stein): nova/conductor/tasks/live_migrate.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Instance has an associated NUMA topology. Instance NUMA topologies are not currently recalculated on live migration.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Instance has no NUMA topology

  - id: nova.device-keeps-guest
    severity: warning
    layer: service
    title: An instance cannot move because of a device of its host
    pattern: '/cannot migrate (?:a )?domain with (?<what>[^\n]{1,60})|(?:State blocked|[Mm]igration is disabled) (?:by|when|due to|for) (?<why>[^\n]{1,80})|migration with (?<other>(?:vhost|virtiofs|VFIO)\S*)|domain has CPU feature: invtsc|''invtsc'' CPU feature but TSC frequency is not specified|VFIO migration is not supported/'
    hints:
      - VFIO migration is not supported
      - invtsc
      - cannot migrate domain with
      - cannot migrate a domain with
      - 'State blocked '
      - 'igration is disabled '
      - 'migration with '
    says: 'the instance is bound to its host: {what}{why}{other}'
    symptom: Live migration is refused each time.
    meaning: 'It uses a device (passthrough, SR-IOV, vGPU, a shared directory) that exists on this host only. invtsc: the guest counts on the clock rate of this host; take the flag away, or give the timer `tsc` a frequency.'
    now:
      - '`openstack server migrate` (with the instance off), or take the device off first and give it back afterwards'
      - 'With the CPU flag invtsc: take it out of the model, or give the guest a fixed TSC frequency'
    prevent: Such instances on hosts that are planned to stop with them.
    source: 'libvirt: src/qemu/qemu_migration.c (qemuMigrationSrcIsAllowed)'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: 0000:05:00.0: VFIO migration is not supported in kernel'
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: domain has 'invtsc' CPU feature but TSC frequency is not specified"
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Requested operation is not valid: cannot migrate domain with hostdev'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Migration is done

  - id: nova.device-not-live
    severity: warning
    layer: service
    title: An instance with such a device cannot be migrated live
    pattern: /Non-VIF related PCI requests are not supported|' not supported for SEV-enabled instance|Source mdev types \S{1,200} are not supported by this compute/
    hints:
      - Non-VIF related PCI requests are not supported
      - "' not supported for SEV-enabled instance"
      - are not supported by this compute
    says: its device keeps the instance on its host
    symptom: Live migration is refused.
    meaning: Passed PCI devices and encrypted memory have state that QEMU cannot copy. A vGPU needs the same type on the target.
    now:
      - '`openstack server migrate ID` moves it cold, with a restart'
    prevent: Plan a stop for these instances when their host is serviced.
    source: 'nova: nova/compute/claims.py; nova: nova/exception.py; nova: nova/virt/libvirt/driver.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Non-VIF related PCI requests are not supported for live migration.
      - 2026-11-21T12:03:04.123456789Z Operation 'live-migration' not supported for SEV-enabled instance (5c1d).
      - '2026-11-21T12:03:04.123456789Z Unable to migrate 5c1d: Source mdev types nvidia-35 are not supported by this compute'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Migration operation has completed

  - id: nova.processor-differs
    severity: warning
    layer: service
    title: The processor of a host lacks something that a guest uses
    pattern: '/Unacceptable CPU info|CPU doesn''t have compatibility|guest CPU doesn''t match specification(?:: missing features: (?<what>\S+))?|CPU is incompatible with host CPU|Host CPU does not provide required features: (?<missing>[\w, .-]+)|InvalidCPUInfo: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints:
      - Unacceptable CPU info
      - CPU doesn't have compat
      - guest CPU doesn't match
      - CPU is incompatible with host
      - CPU does not provide required
      - 'InvalidCPUInfo: '
    says: the processor of this host lacks what an instance uses ({what}{missing})
    symptom: The guest does not start on this host, or cannot be moved to it.
    meaning: 'The model of the guest asks for more than this host has, or than QEMU has without KVM; vmx or svm need nested virtualization. With host-model or host-passthrough an instance uses all that its first host has. Newer microcode takes features away too. "Extra features": the guest was started under an older QEMU or libvirt.'
    now:
      - '`virsh capabilities | grep -A3 "<cpu>"` on both hosts'
      - 'Move it to a host of the same kind, or shut it off, migrate, start. Without Nova: `<cpu mode="host-model"/>` with `virsh edit NAME`'
      - 'Both hosts are alike, with cpu_mode = host-model: Nova compares too much. `[workarounds] skip_cpu_compare_on_dest = true`; libvirt checks once more'
      - 'For good: `cpu_mode = custom` and the oldest processor in `cpu_models` on all hosts'
      - 'nova-compute says it at its start: take a model of `virsh domcapabilities` that is usable, or `[workarounds] skip_cpu_compare_at_startup = true`'
    prevent: '`[libvirt] cpu_mode = custom` and `cpu_models` = the oldest processor that is there.'
    source: 'nova: nova/virt/libvirt/driver.py, _compare_cpu(); libvirt: src/qemu/qemu_process.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] InvalidCPUInfo: \u5728\u7b49'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [None req-0f0f1e1e admin] Live Migration failure: operation failed: guest CPU doesn't match specification: missing features: pcid,mpx"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f1e1e admin] nova.exception.InvalidCPUInfo: Unacceptable CPU info: CPU doesn't have compatibility."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.virt.libvirt.host [None req-0f0f1e1e admin] Libvirt host capabilities <capabilities>

  - id: nova.target-older
    severity: warning
    layer: service
    title: The target of a live migration has an older QEMU
    pattern: /instance requires a newer hypervisor version than has been provided/
    hints: [requires a newer hypervisor version]
    says: 'live migration refused: the target has an older hypervisor'
    symptom: Instances move to updated hosts, but not back.
    meaning: Nova compares the versions of QEMU and allows only the same or a newer one.
    now:
      - '`virsh version` on both hosts'
      - Update the target and restart its nova-compute; or migrate cold
      - 'Versions that are known to fit: `[workarounds] skip_hypervisor_version_check_on_lm = true` on the conductors'
    prevent: Update hosts in turn, and move instances only onto updated ones.
    source: 'nova: nova/exception.py, nova/conductor/tasks/live_migrate.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.scheduler.utils [req-0f0f1e1e admin] Failed to compute_task_migrate_server: The instance requires a newer hypervisor version than has been provided.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.scheduler.utils [req-0f0f1e1e admin] Failed to compute_task_migrate_server: The supplied hypervisor type of is invalid.'

  - id: nova.hypervisors-differ
    severity: info
    layer: service
    title: The target of a migration is another kind of hypervisor
    pattern: /The supplied hypervisor type of is invalid/
    hints: [supplied hypervisor type of]
    says: the two hosts have different hypervisors
    symptom: Live migration is refused.
    meaning: Nova moves only between hosts of one `hypervisor_type`.
    now:
      - '`openstack hypervisor list --long`; compare `compute_driver` and `virt_type` of both'
    prevent: One aggregate for each kind.
    source: 'nova: exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The supplied hypervisor type of is invalid.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] hypervisor type QEMU

  - id: nova.target-memory
    severity: warning
    layer: service
    title: The named target of a live migration lacks memory
    pattern: '/Unable to migrate \S+ to (?<peer>\S+): Lack of memory/'
    hints: [Lack of memory]
    says: 'live migration refused: {peer} lacks memory'
    symptom: Live migration to this host is refused.
    meaning: Its memory times `ram_allocation_ratio`, less what instances and the host are promised, is too little. What is really free does not count.
    now:
      - '`openstack resource provider inventory list PROVIDER` and `openstack resource provider usage show PROVIDER`'
      - 'Let the scheduler choose: `openstack server migrate --live-migration ID`'
    prevent: Keep the memory of one host free in the cloud.
    source: 'nova: nova/conductor/tasks/live_migrate.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.scheduler.utils [req-0f0f1e1e admin] Migration pre-check error: Unable to migrate 3fa85f64-5717-4562-b3fc-2c963f66afa6 to cmp2: Lack of memory(host:1024 <= instance:4096)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Claim successful on node cmp2

  - id: nova.target-disk
    severity: warning
    layer: service
    title: The target of a migration has too little disk
    pattern: /Disk of instance is too large ?\(available on destination host/
    hints: [Disk of instance is too large]
    says: the disk of the instance does not fit on the target
    symptom: The live migration is refused.
    meaning: 'What counts is `disk_available_least`: free space less what thin disks there may still grow to. It can be negative.'
    now:
      - Choose another host, or free space there
    prevent: Do not promise more disk than hosts have.
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Migration pre-check error: Unable to migrate 3f: Disk of instance is too large(available on destination host:10 < need:20)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Disk of instance is copied
