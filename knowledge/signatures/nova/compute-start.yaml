# Settings and the hypervisor driver at the start of nova-compute.

signatures:
  - id: nova.start-check
    severity: critical
    layer: service
    title: nova-compute refuses a setting at its start
    pattern: /max_disk_devices_to_attach has been set to 0|'volume_use_multipath' option should be 'True' when|does not support selecting CPU models|vTPM support requires '\[libvirt\] virt_type'|file_backed_memory', which represents total memory/
    hints:
      - max_disk_devices_to_attach has been set
      - "'volume_use_multipath' option should be"
      - does not support selecting CPU models
      - vTPM support requires '
      - which represents total memory
    says: nova-compute refuses a setting at its start
    symptom: nova-compute does not start.
    meaning: No limit of disks is -1, not 0. `volume_enforce_multipath` needs `volume_use_multipath`. `cpu_mode` and vTPM need the `virt_type` kvm or qemu. `file_backed_memory` must be above `reserved_host_memory_mb`.
    now:
      - Mend the option that the line names, in nova.conf or nova-compute.conf; restart nova-compute
    prevent: '`hastack audit /etc/nova` before a restart.'
    source: 'nova: compute/manager.py, virt/libvirt/driver.py, virt/libvirt/host.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z InvalidConfiguration: [compute]max_disk_devices_to_attach has been set to 0, which will prevent'
      - "2026-11-21T12:03:04.123456789Z InvalidConfiguration: The 'volume_use_multipath' option should be 'True' when the"
      - "2026-11-21T12:03:04.123456789Z Invalid: the current libvirt hypervisor 'lxc' does not support selecting CPU models"
      - "2026-11-21T12:03:04.123456789Z InvalidConfiguration: vTPM support requires '[libvirt] virt_type' of 'qemu' or 'kvm'"
      - "2026-11-21T12:03:04.123456789Z InternalError: '[libvirt] file_backed_memory', which represents total memory reported"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z volume_use_multipath = True

  - id: nova.options-clash
    severity: critical
    layer: service
    title: Two options of nova-compute exclude each other
    pattern: /cpu_shared_set' configuration options must be disjoint|'(?<option>vcpu_pin_set|reserved_host_cpus)' config option [\w ]{0,30}cannot be defined alongside|Setting both 'live_migration_tunnelled' and|cpu_dedicated_set' is mandatory to be set if/
    hints:
      - options must be disjoint
      - cannot be defined alongside
      - Setting both 'live_migration
      - "' is mandatory to be set if"
    says: nova-compute refuses a pair of options ({option})
    audit: [NV06]
    symptom: nova-compute does not start.
    meaning: '`cpu_dedicated_set` and `cpu_shared_set` may share no processor, and replace `vcpu_pin_set` and `reserved_host_cpus`. A migration is either tunnelled or uses the TLS of QEMU. `cpu_power_management` needs a `cpu_dedicated_set`.'
    now:
      - Remove the older option, or the processors that stand in both sets; restart nova-compute
    prevent: '`hastack audit /etc/nova` before a restart.'
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] '[compute]/cpu_dedicated_set' is mandatory to be set if '[libvirt]/cpu_power_management' is set.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The '[compute] cpu_dedicated_set' and '[compute] cpu_shared_set' configuration options must be disjoint.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The 'vcpu_pin_set' config option has been deprecated and will be removed in a future release.

  - id: nova.value-passed-over
    severity: warning
    layer: service
    title: nova-compute passes over a value without its key
    pattern: /Invalid hw_machine_type config value (?<value>\S{1,60})|Invalid cachemode \S{0,30} specified for disk type/
    hints: [Invalid hw_machine_type, 'Invalid cachemode ']
    says: a value in [libvirt] is not used ({value})
    audit: [NV07]
    symptom: Instances get the default machine type or cache mode.
    meaning: Both options take pairs.
    now:
      - '`hw_machine_type = x86_64=q35`; `disk_cachemodes = file=writeback,network=writeback`; restart nova-compute'
    prevent: '`hastack audit /etc/nova`.'
    source: 'nova: virt/libvirt/utils.py, virt/libvirt/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid hw_machine_type config value q35
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] hw_machine_type = x86_64=q35

  - id: nova.state-path-unset
    severity: warning
    layer: service
    title: Nova keeps its files among its code
    pattern: '/(?:No such file or directory|Permission denied): u?''(?<path>\/[\w./-]{1,120}-packages\/(?:instances|keys|networks|CA|compute_id))\b/'
    hints: [-packages/instances, -packages/keys, -packages/networks, -packages/CA, -packages/compute_id]
    says: 'Nova uses a path among its code: {path}'
    symptom: 'nova-compute reports no resources or does not start: "No valid host".'
    meaning: '`state_path` is not set, so it is the directory in which Nova is installed.'
    now:
      - '`state_path = /var/lib/nova` in `[DEFAULT]` of nova.conf; `install -d -o nova -g nova /var/lib/nova/instances`; restart Nova'
    prevent: Keep the options that the package came with.
    source: 'nova: conf/paths.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] FileNotFoundError: [Errno 2] No such file or directory: '/usr/lib/python3.11/site-packages/instances'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No such file or directory: '/var/lib/nova/instances/x'"

  - id: nova.address-not-own
    severity: warning
    layer: network
    title: '`my_ip` is not an address of this host'
    pattern: /my_ip address \((?<address>[^)]{1,60})\) was not found on any of the interfaces/
    hints: [was not found on any of the interfaces]
    says: my_ip {address} is not on this host
    symptom: Consoles, resizes and migrations go to the wrong host.
    meaning: nova.conf was copied from another host or a guide, or the address has changed.
    now:
      - '`ip -br address`; correct `my_ip`, restart nova-compute'
    prevent: '`my_ip` from the facts of each host.'
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] my_ip address (192.0.2.31) was not found on any of the interfaces: 192.0.2.7'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] my_ip = 192.0.2.7

  - id: nova.no-conductor
    severity: warning
    layer: service
    title: nova-compute waits for a conductor
    pattern: /Timed out waiting for nova-conductor|Lost connection to nova-conductor/
    hints: [Lost connection to nova-conductor, Timed out waiting for nova-conductor]
    says: nova-compute gets no answer from any conductor
    symptom: The host counts as down.
    meaning: 'No conductor runs, or it listens on another RabbitMQ, virtual host or cell. Or it runs and cannot answer: it does not reach its database, or its queues broke when a member of RabbitMQ failed.'
    now:
      - '`openstack compute service list --service nova-conductor`'
      - 'The log of nova-conductor; `rabbitmqctl list_queues -p VHOST name consumers messages | grep conductor`: no consumer, or a growing queue: restart it'
      - '`transport_url` of this host against that of the cell: `nova-manage cell_v2 list_cells --verbose`'
    prevent: A conductor on every control host.
    source: 'nova: nova/conductor/api.py'
    atLeast: 2
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Lost connection to nova-conductor for reporting service status.
      - |-
        2026-11-21 12:03:04.123 4711 WARNING nova.conductor.api [None req-0f0f admin] Timed out waiting for nova-conductor.  Is it running?
        2026-11-21 12:04:04.123 4711 WARNING nova.conductor.api [None req-0f0f admin] Timed out waiting for nova-conductor.  Is it running?
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.conductor.api [None req-0f0f1e1e admin] nova-conductor connection established successfully

  - id: nova.no-driver
    vague: true
    severity: critical
    layer: service
    title: nova-compute has no driver for its hypervisor
    pattern: /Compute driver option required, but not specified|Unable to load the virtualization driver|Could not find driver for connection_type/
    hints: [driver for connection_type, Compute driver option required, load the virtualization driver]
    says: nova-compute has no compute_driver that it can load
    symptom: The host takes no instances.
    meaning: 'The option is missing, or the file that has it (nova-compute.conf) is not read. Or its value is misspelt or old: Nova puts `nova.virt.` before it. Else a module of the driver is not installed, such as python3-libvirt.'
    now:
      - '`compute_driver = libvirt.LibvirtDriver` in [DEFAULT] of nova.conf; restart nova-compute'
      - '`systemctl cat nova-compute`: both files named by `--config-file`'
    prevent: The package nova-compute-kvm brings it.
    source: 'nova: nova/virt/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Could not find driver for connection_type kvm
      - 2026-11-21 12:03:04.123 7 ERROR nova.virt.driver [-] Compute driver option required, but not specified
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Loading compute driver 'libvirt.LibvirtDriver'

  - id: nova.driver-not-ready
    severity: warning
    layer: service
    title: The driver of nova-compute does not reach what it drives
    pattern: /Virt driver is not ready/
    hints: [Virt driver is not ready]
    says: the driver is not ready
    symptom: No bare-metal node is offered to the scheduler.
    meaning: 'With Ironic: its API is down or not yet up, or `[ironic]` in nova.conf has a wrong account or endpoint.'
    now:
      - '`openstack baremetal node list` with the account of `[ironic]`; restart nova-compute'
    prevent: Start Ironic before its nova-compute.
    source: 'nova: exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova.exception.VirtDriverNotReady: Virt driver is not ready.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Virt driver is ready

  - id: nova.libvirt-denied
    severity: critical
    layer: service
    title: nova-compute may not speak to libvirt
    pattern: '/Connection to libvirt failed: [^\n]{0,200}(?:-sock''?: Permission denied|no polkit agent|denied by policy)/'
    hints: ['Connection to libvirt failed: ']
    instead: [libvirt.not-allowed, nova.libvirt-lost]
    says: libvirt does not let nova-compute in
    symptom: The host takes no instances, and those on it cannot be changed.
    meaning: Likely the user nova is not in the group libvirt, or the socket has another group or mode.
    now:
      - '`usermod -aG libvirt nova; systemctl restart nova-compute`'
      - '`ls -l /run/libvirt/`; `unix_sock_group = "libvirt"` in libvirtd.conf'
    prevent: The package nova-compute-libvirt does it.
    source: 'nova: nova/virt/libvirt/host.py; libvirt manual: Client access control'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Connection to libvirt failed: Failed to connect socket to '/var/run/libvirt/libvirt-sock': Permission denied"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Connection to libvirt failed: Failed to connect socket to '/var/run/libvirt/libvirt-sock': No such file or directory"

  - id: nova.libvirt-lost
    vague: true
    severity: warning
    layer: service
    title: A client, such as nova-compute, has no connection to libvirt
    pattern: '/Connection to libvirt lost|Failed to connect to libvirt|Connection to libvirt failed|libvirtError: (?:End of file while reading data|Failed to connect socket)|Connection to the hypervisor is broken|libvirtError: (?:Cannot write data: Broken pipe|internal error: client socket is closed)|HypervisorUnavailable: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints:
      - the hypervisor is broken
      - 'Cannot write data: Broken'
      - client socket is closed
      - onnection to libvirt
      - connect to libvirt
      - End of file while reading data
      - Failed to connect socket
      - 'HypervisorUnavailable: '
    says: the connection to libvirt fails or is lost
    symptom: Instances run, but cannot be started, stopped or moved.
    meaning: 'libvirtd is stopped, crashed or restarts; or nova may not use its socket (group libvirt), or `connection_uri` is wrong. After an upgrade: `--listen` keeps a libvirtd with socket units from starting. RHEL 9 and its kin have virtqemud in its place.'
    now:
      - '`systemctl status libvirtd virtqemud.socket`; `journalctl -u libvirtd`; `sudo -u nova virsh -c qemu:///system list`'
      - 'Permission denied: `usermod -aG libvirt nova`. `--listen`: remove it from /etc/default/libvirtd (RHEL: /etc/sysconfig), and use libvirtd-tcp.socket or libvirtd-tls.socket'
      - '`systemctl restart libvirtd nova-compute`: running guests are not touched'
    prevent: Keep needrestart away from libvirtd.
    source: 'nova: nova/virt/libvirt/host.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] HypervisorUnavailable: \u5728\u7b49'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HypervisorUnavailable: Connection to the hypervisor is broken on host'
      - '2026-11-21 12:03:04.123 4711 WARNING nova.virt.libvirt.host [None req-0f0f1e1e admin] Connection to libvirt lost: 1'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] Connecting to libvirt

  - id: nova.hypervisor-too-old
    severity: critical
    layer: service
    title: libvirt or QEMU is too old for this Nova
    pattern: /Nova requires (?<what>libvirt|QEMU) version (?<version>[\d.]+) or greater/
    hints: [Nova requires libvirt, Nova requires QEMU]
    programs: /nova/
    says: Nova wants at least {what} {version}
    symptom: nova-compute does not start on this host.
    meaning: 'Nova is of a newer release than the system below it: it was upgraded alone, or installed on an old distribution.'
    now:
      - '`virsh version`'
      - Upgrade the system of the host (or add the Cloud Archive on Ubuntu), or go back to the Nova that fits
    prevent: 'Release notes of Nova: the versions that the next release will want are named a release before.'
    source: 'nova: nova/virt/libvirt/driver.py: MIN_LIBVIRT_VERSION, MIN_QEMU_VERSION'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] nova.exception.InternalError: Nova requires QEMU version 5.2.0 or greater.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Running with QEMU 5.2.0
