# Guests whose state the target of a libvirt migration cannot take over.

signatures:
  - id: libvirt.migration-state
    severity: warning
    layer: service
    title: The target cannot take over the state of an instance
    pattern: '/(?:load of migration failed: Invalid argument|error while loading state for instance 0x\w+ of device ''(?<device>[^'']+)''|Unknown ramblock "(?<block>[^"]+)")|Unknown savevm section or instance|Missing section footer for |Features 0x\w{1,20} unsupported\. Allowed features|Error -22 while loading VM state/'
    hints:
      - while loading VM state
      - Unknown savevm section
      - Missing section footer
      - unsupported. Allowed features
      - 'load of migration failed: Inv'
      - error while loading state for
      - Unknown ramblock
    says: QEMU on the target cannot load an instance ({device}{block})
    symptom: Live migration fails, always for the same instances; they run on at the source.
    meaning: 'The machine on the target is not quite the same: another build of QEMU or of its boot ROMs (ipxe-qemu), or a device changed since the instance was started, such as the MTU of its network. From a newer QEMU or kernel to an older one it seldom works. The same holds for a snapshot with memory.'
    now:
      - '`tail -n 20 /var/log/libvirt/qemu/INSTANCE.log` on the target: the first error names the device'
      - Compare the packages of QEMU and iPXE on both hosts
      - Migrate cold, or `openstack server reboot --hard ID` and try again
      - destructive: <<risk.memory>>
        do: 'At a start it is a saved state of an older QEMU: `virsh managedsave-remove NAME`; what was only in memory is lost'
    prevent: The same packages on all hosts; restart old instances after big upgrades.
    source: 'QEMU: migration/migration.c, migration/savevm.c, migration/ram.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: operation failed: Error -22 while loading VM state'
      - 2026-11-21 12:03:04.123 7 ERROR nova [-] Unknown savevm section or instance 'kvmclock' 0
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: load of migration failed: Invalid argument'
      - "2026-11-21T12:03:04.123456Z qemu-system-x86_64: error while loading state for instance 0x0 of device '0000:00:03.0/virtio-net'"
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: Unknown ramblock "0000:00:03.0/virtio-net-pci.rom", cannot accept migration'
    nearMisses:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: load of migration failed: Input/output error'

  - id: libvirt.guest-differs
    severity: warning
    layer: service
    title: The guest on the target would not be the same machine
    pattern: '/unsupported configuration: Target (?<what>[\w -]{1,60}?) \S{1,60} does not match source/'
    hints: [does not match source]
    says: the migration would change the {what}
    symptom: The live migration is refused.
    meaning: 'What Nova writes for the target differs from the running guest: the MTU of its network was changed, or options of `[libvirt]` or versions differ between the hosts.'
    now:
      - '`openstack server reboot --hard ID` and try again, or migrate it cold'
    prevent: The same `[libvirt]` on all hosts.
    source: 'libvirt 9.0: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] unsupported configuration: Target network card MTU 1500 does not match source 1450'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Target matches source

  - id: libvirt.machine-differs
    severity: warning
    layer: service
    title: The target of a migration has another machine type
    pattern: /Machine type received is '/
    hints: [Machine type received is ']
    says: the machine types of source and target differ
    symptom: The migration or the restore fails.
    meaning: '`pc` and `q35` stand for the newest type of each QEMU.'
    now:
      - Start the target with the exact type that the message calls received
    prevent: Name machine types with their version.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Machine type received is 'pc-q35-6.2' and local is 'pc-q35-8.2'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -machine pc-q35-8.2

  - id: libvirt.rom-size-differs
    severity: warning
    layer: service
    title: A boot ROM has another size on the target
    pattern: '/(?:Length|Size) mismatch: \S{1,100}: 0x[\da-f]{1,16} (?:in )?!= 0x/'
    hints: ['Length mismatch: ', 'Size mismatch: ']
    says: a block of memory differs in size between the hosts
    symptom: Live migration or restore fails; the guest stays on the source.
    meaning: The packages of iPXE, SeaBIOS or OVMF differ between the hosts, or changed since the guest was started. For vga.vram it is the video memory. For pc.ram the two sides were given different memory.
    now:
      - The line names the block. Install the same package on both hosts, or migrate cold
      - After a hard reboot the guest has the present ROM
    prevent: Upgrade firmware packages on all hosts together.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Size mismatch: 0000:00:03.0/virtio-net-pci.rom: 0x40000 != 0x80000: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Size mismatch: expected 12 bytes'

  - id: libvirt.pci-state-differs
    severity: warning
    layer: service
    title: A device of the guest is another one on the target
    pattern: '/Bad config data: i=/'
    hints: ['Bad config data: i=']
    says: the PCI state of a device does not fit
    symptom: Live migration fails; the guest stays on the source.
    meaning: 'The target builds the device with other features: the MTU or the queues of a network changed since the start, or QEMU differs under the same machine type.'
    now:
      - The next line in the log of the target names the device. Migrate cold, or hard reboot the guest and try again
    prevent: Restart guests after changing the MTU of their network.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: get_pci_config_device: Bad config data: i=0x10 read: a1 device: 1 cmask: ff'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z initiating migration

  - id: libvirt.clock-rate-differs
    severity: warning
    layer: service
    title: A guest cannot move to a host with another clock rate
    pattern: /Requested TSC frequency \d{1,12} Hz (?:is outside|does not match)|TSC frequency mismatch between VM/
    hints: [Requested TSC frequency, TSC frequency mismatch]
    says: the time stamp counter of the target runs at another rate
    symptom: Live migration fails.
    meaning: The guest has `invtsc` or a fixed TSC frequency, and the target cannot scale its counter.
    now:
      - Migrate cold, or to a host with the same processor
      - Take `invtsc` out of `cpu_model_extra_flags`, then a hard reboot
    prevent: Hosts of one kind in an aggregate.
    source: 'libvirt 11.3 and QEMU 10: the texts in their binaries'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] unsupported configuration: Requested TSC frequency 2600000000 Hz is outside tolerance range'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Detected TSC frequency 2600000000 Hz

  - id: libvirt.snapshots-keep-guest
    severity: warning
    layer: service
    title: A guest with snapshots is not migrated
    pattern: /cannot migrate domain with (?<count>\d{1,4}) snapshots/
    hints: [cannot migrate domain with]
    says: a guest with snapshots is not migrated
    symptom: The guest stays where it is.
    meaning: libvirt does not carry its records of snapshots to another host.
    now:
      - destructive: <<risk.records>>
        do: Save each with `virsh snapshot-dumpxml NAME SNAPSHOT`, then `virsh snapshot-delete NAME SNAPSHOT --metadata`
      - Migrate; on the target `virsh snapshot-create NAME FILE --redefine`, parents first. Copying the disks in the migration loses internal snapshots
    prevent: Remove snapshots that are no longer needed.
    source: 'libvirt: qemu/qemu_migration.c; seen with libvirt 11.3'
    instead: [nova.device-keeps-guest]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: cannot migrate domain with 2 snapshots'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cannot migrate domain with I/O error
