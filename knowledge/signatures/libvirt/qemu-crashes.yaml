# QEMU ending or failing at the start of a guest or while it runs.

signatures:
  - id: libvirt.guest-failed
    severity: warning
    layer: service
    title: QEMU ended before an instance ran
    general: cause
    pattern: '/(?:process exited while connecting to monitor|Process exited while reading console log output|early end of file from monitor[:,] possible problem|(?:qemu|QEMU) unexpectedly closed the monitor(?: \(vm=''[^'']{1,80}''\))?)(?:: (?<why>[^\n]{1,160}))?/'
    hints:
      - process exited while connecting
      - unexpectedly closed the monitor
      - exited while reading console
      - early end of file from monitor
    says: 'QEMU ended at once: {why}'
    symptom: The instance does not start.
    meaning: 'The last lines of QEMU say why; here they are cut or unknown to hastack. Usual: too little free memory, no access to /dev/kvm or to a disk, or a processor model that a nested host cannot give. Else AppArmor or SELinux, or a saved state of an older QEMU.'
    now:
      - '/var/log/libvirt/qemu/instance-NUMBER.log on that host: the last lines'
      - 'A file of rbd, nfs: can the host read it? `qemu-img info` as the user of QEMU'
    prevent: Nothing.
    source: 'libvirt: src/qemu/qemu_process.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: internal error: process exited while connecting to monitor: strange words'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] internal error: QEMU unexpectedly closed the monitor (vm='instance-0000002a'): odd"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: libvirt.no-monitor
    vague: true
    severity: warning
    layer: service
    title: QEMU does not open its monitor
    pattern: '/monitor socket did not show up|failed to connect to monitor socket: No such process/'
    hints: [monitor socket did not show up, failed to connect to monitor socket]
    says: QEMU did not open its monitor
    symptom: The instance does not start.
    meaning: 'QEMU ended at once, or needed too long: for much memory in huge pages, or for a disk on storage that does not answer.'
    now:
      - '`tail /var/log/libvirt/qemu/NAME.log` has its last words'
      - '`journalctl -k | grep -e DENIED -e oom`'
    prevent: Nothing.
    source: https://github.com/Seitanas/kvm-vdi/issues/81
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] libvirtError: monitor socket did not show up: No such file or directory'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] connected to monitor socket

  - id: libvirt.qemu-gone
    severity: warning
    layer: service
    title: QEMU ended while libvirt talked to it
    pattern: '/Unable to read from monitor: Connection reset|End of file from qemu monitor|cannot send monitor command [^\n]{1,200}: Connection reset/'
    hints:
      - cannot send monitor command
      - End of file from qemu monitor
      - 'Unable to read from monitor: Connection reset'
    says: the monitor of the guest was closed
    symptom: The guest does not start, or is off.
    meaning: 'The line does not say why. Usual are too little memory, a disk or device that QEMU may not open, a saved state that this QEMU cannot load, and a crash. After a power cut or an upgrade: `virsh managedsave-remove` drops the saved state. With a PCI device of the host: the IOMMU is off.'
    now:
      - The last lines of /var/log/libvirt/qemu/NAME.log; `dmesg` for the OOM killer, AppArmor and SELinux
      - destructive: <<risk.memory>>
        do: '`virsh dominfo NAME` shows a managed save: `virsh managedsave-remove NAME`; what was only in memory is lost'
    prevent: Keep that log when a guest is deleted.
    source: the messages of libvirt 11.3
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Unable to read from monitor: Connection reset by peer'
      - '2026-11-21T12:03:04.123456789Z error: internal error: End of file from qemu monitor'
      - '2026-11-21T12:03:04.123456789Z error: cannot send monitor command ''{"execute":"qmp_capabilities"}'': Connection reset by peer'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z shutting down, reason=shutdown

  - id: libvirt.guest-crashed
    severity: warning
    layer: service
    title: The QEMU of a guest has crashed
    pattern: /shutting down, reason=crashed/
    hints: [reason=crashed]
    says: a QEMU process has ended unasked
    symptom: The instance is SHUTOFF.
    meaning: The kernel killed it for memory, or QEMU failed. On the target of a failed migration the line is ordinary.
    now:
      - The lines before it in /var/log/libvirt/qemu/NAME.log; `journalctl -k | grep -i -e oom -e segfault`
    prevent: '`reserved_host_memory_mb` large enough for the host itself.'
    source: 'libvirt 9.0: its messages'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] shutting down, reason=crashed
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] shutting down, reason=migrated

  - id: libvirt.kvm-fault
    severity: warning
    layer: service
    title: KVM cannot run a guest any further
    pattern: '/KVM: entry failed, hardware error (?<code>0x[0-9a-f]+)|KVM internal error\. Suberror: (?<sub>\d+)/'
    hints: ['KVM: entry failed', KVM internal error.]
    says: KVM stops a guest ({code}{sub})
    symptom: The instance is paused or shut off by itself, and cannot be resumed.
    meaning: 'Mostly nested virtualisation that the outer hypervisor does badly. On real hardware: a fault of kernel or microcode, or a live migration between unlike processors.'
    now:
      - '`systemd-detect-virt`; `dmesg -T | grep -i kvm`'
      - '`openstack server reboot --hard ID`'
      - 'Update kernel and microcode; nested: an older model in `[libvirt] cpu_models`'
    prevent: The same kernel, microcode and processor model on all hosts.
    source: 'QEMU: target/i386/kvm/kvm.c, accel/kvm/kvm-all.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z KVM: entry failed, hardware error 0x80000021'
      - '2026-11-21T12:03:04.123456789Z KVM internal error. Suberror: 1'
    nearMisses:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: terminating on signal 15 from pid 1204 (/usr/sbin/libvirtd)'

  - id: libvirt.queue-broken
    severity: warning
    layer: service
    title: QEMU finds the queue of a virtio device in disorder
    pattern: /Virtqueue size exceeded|Guest says index \d{1,10} is available|Guest moved used index from/
    hints: [Virtqueue size exceeded, Guest says index, Guest moved used index]
    says: the queue of a virtio device is in disorder
    symptom: A disk or network card of the guest stops; an old QEMU ends.
    meaning: A fault of the virtio driver in the guest or of QEMU, often met after a live migration or a restore.
    now:
      - Shut the guest off and start it
      - Update its virtio drivers, and QEMU on the host
    prevent: Current virtio drivers in the images.
    source: the messages of QEMU 7.2
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Virtqueue size exceeded'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z virtio_net: Virtqueue size 256'

  - id: libvirt.ended-by-signal
    noise: true
    severity: info
    layer: service
    title: QEMU was told to end
    pattern: '/(?<!monitor.{0,200})(?:qemu|kvm)[\w-]{0,20}: terminating on signal (?<signal>\d{1,2})/'
    hints: [terminating on signal]
    says: QEMU ends on signal {signal}
    symptom: The guest is off.
    meaning: 'No crash. From libvirtd it is the last step of every shutdown, destroy and migration: the guest powered itself off, or somebody asked for it, such as Nova when its database has the instance as stopped. From pid 1: systemd stopped its unit or the host.'
    now:
      - The next line of /var/log/libvirt/qemu/GUEST.log has `reason=`; `openstack server event list ID`
    prevent: Nothing.
    source: 'qemu: softmmu/runstate.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: terminating on signal 15 from pid 1200 (/usr/sbin/libvirtd)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z error: internal error: qemu unexpectedly closed the monitor: qemu-system-x86_64: terminating on signal 15 from pid 1200'
