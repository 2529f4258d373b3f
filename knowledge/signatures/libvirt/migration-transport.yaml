# Connections and disk copies of a libvirt migration.

signatures:
  - id: libvirt.migration-refused
    severity: warning
    layer: service
    title: libvirt does not reach a port of another host
    pattern: '/unable to connect to server at ''(?<peer>[^'':]+):(?<port>\d+)'': (?<why>[\w ]+)/'
    hints: [unable to connect to server at]
    says: 'no connection to {peer} port {port}: {why}'
    symptom: Live migration fails at once; the instance runs on where it was.
    meaning: 'Port 16509 (tcp) or 16514 (tls) is libvirt itself, 49152 to 49215 are for the data. A firewall drops them, or libvirt does not listen: since 5.6 that is a socket of systemd.'
    now:
      - '`nc -zv PEER PORT` from the source'
      - '`systemctl enable --now libvirtd-tcp.socket` (or `-tls`), with libvirtd stopped meanwhile'
      - 'The firewall between compute hosts: 16509 or 16514, and 49152 to 49215'
    prevent: Move an instance in both directions after each change of a host.
    source: 'libvirt: src/rpc/virnetsocket.c; libvirt manual: Remote support, Migration'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [None req-0f0f1e1e admin] Live Migration failure: unable to connect to server at 'cmp3:49152': No route to host"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [None req-0f0f1e1e admin] Live Migration failure: operation failed: Failed to connect to remote libvirt URI qemu+tcp://cmp3/system: unable to connect to server at 'cmp3:16509': Connection refused"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.virt.libvirt.driver [None req-0f0f1e1e admin] Migration running for 0 secs, memory 100% remaining

  - id: libvirt.peer-unreachable
    vague: true
    severity: warning
    layer: service
    title: libvirt of the source does not get to libvirt of the target
    pattern: /Failed to connect to remote libvirt URI (?<uri>[^\s:]{1,12}:\/\/[^\s:]{1,200})/
    hints: [connect to remote libvirt URI]
    says: migration cannot connect to {uri}
    symptom: Live migration ends at once; the instance stays where it was.
    meaning: The name of the target does not resolve on the source; libvirt there does not listen (16509, with TLS 16514) or a firewall drops it; with qemu+ssh the key or host key of the user is missing.
    now:
      - 'On the source: `getent hosts TARGET`; `virsh -c URI list`'
      - 'On the target, with libvirtd stopped meanwhile: `systemctl enable --now libvirtd-tcp.socket` (or -tls; before libvirt 5.6 `listen_tcp = 1` and `--listen`); `live_migration_inbound_addr` in nova.conf'
      - 'With `auth_tcp = "none"` whoever reaches port 16509 is root on the host: open it to the compute hosts only'
      - 'qemu+ssh: run `ssh USER@TARGET true` as root on the source, where libvirtd runs; it must ask nothing'
    prevent: All compute hosts resolve each other.
    source: https://github.com/rcbops/chef-cookbooks/issues/258
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Live Migration failure: operation failed: Failed to connect to remote libvirt URI qemu+tcp://cmp7/system'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Migrating to remote libvirt URI qemu+tcp://cmp7/system

  - id: libvirt.migration-name-unknown
    severity: warning
    layer: service
    title: The source of a migration cannot resolve the target
    pattern: '/Unable to resolve address ''(?<peer>[^'']{1,120})'' service ''49\d{3}''|command ''(?:blockdev-add|drive-mirror|migrate)'': address resolution failed for (?<name>[\w.-]{1,120})/'
    hints: [Unable to resolve address, "': address resolution failed"]
    says: libvirt cannot resolve {peer}{name}
    symptom: Live migration fails at once.
    meaning: The source connects to the name that the target gives itself, and neither DNS nor /etc/hosts has it.
    now:
      - Put all compute hosts into /etc/hosts of all; `getent hosts NAME`
      - Or `[libvirt] live_migration_inbound_addr = ADDRESS` on each host; restart nova-compute
    prevent: Names that every compute host resolves.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Live Migration failure: internal error: unable to execute QEMU command 'blockdev-add': address resolution failed for cmp2:61153: Name or service not known"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Live Migration failure: Unable to resolve address 'cmp2' service '49152': Name or service not known"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resolved address cmp2

  - id: libvirt.migration-name
    severity: warning
    layer: service
    title: The target of a migration calls itself localhost
    pattern: /hostname on destination resolved to localhost/
    hints: [destination resolved to localhost]
    says: 'live migration: the target calls itself localhost'
    symptom: Live migration fails at once; cold migration works.
    meaning: The source connects to the name that the target gives itself. Its host name was never set, or /etc/hosts puts it on the line of localhost.
    now:
      - '`hostname -f` on the target; give the name its real address in /etc/hosts, and restart libvirtd'
      - 'Or do without names: `[libvirt] live_migration_inbound_addr = ADDRESS` on each host; restart nova-compute'
    prevent: Every compute host in DNS, or in /etc/hosts of all the others.
    source: 'libvirt: src/qemu/qemu_migration.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Live Migration failure: internal error: hostname on destination resolved to localhost, but migration requires an FQDN'
    nearMisses:
      - "2026-11-21 12:03:04.123+0000: 1204: error : virNetSocketNewConnectTCP:560 : Unable to resolve address 'cmp2' service '16509': Name or service not known"

  - id: libvirt.migration-uri
    severity: warning
    layer: service
    title: The second address of a migration is incomplete
    pattern: '/missing (?:scheme|host) in migration URI: |unsupported scheme \S{1,30} in migration URI/'
    hints: [' in migration URI']
    says: the second address of a migration is incomplete
    symptom: The guest stays where it is.
    meaning: '`--migrateuri`, or the third word of the command, is where QEMU sends the memory: not a bare name, and not a URI of libvirt.'
    now:
      - '`virsh migrate --live NAME qemu+ssh://HOST/system --migrateuri tcp://ADDRESS`'
    prevent: Set `migration_host` in qemu.conf instead.
    source: 'libvirt: qemu/qemu_migration.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: invalid argument: missing host in migration URI: tcp:'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Using port 49152 in migration URI

  - id: libvirt.migration-direct
    severity: warning
    layer: service
    title: A kind of migration is asked for that QEMU does not have
    pattern: /direct migration is not supported by the source host/
    hints: [direct migration is not supported by the source host]
    says: direct migration is refused
    symptom: The guest stays where it is.
    meaning: QEMU migrates through the client or from peer to peer. In old Nova `live_migration_flag` lacks VIR_MIGRATE_PEER2PEER.
    now:
      - '`virsh migrate --live --p2p NAME qemu+ssh://TARGET/system`, without `--direct`'
      - 'Old Nova: add VIR_MIGRATE_PEER2PEER to `live_migration_flag` and `block_migration_flag`'
    prevent: Leave the flags at their defaults.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: argument unsupported: direct migration is not supported by the source host'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Migration: [100 %]'

  - id: libvirt.migration-running
    severity: warning
    layer: service
    title: The guest is being migrated already
    pattern: /another migration job is already running for domain/
    hints: [another migration job is already]
    says: the guest is being migrated already
    symptom: The second migration is refused.
    meaning: An earlier one goes on, also when the virsh that began it was closed.
    now:
      - '`virsh domjobinfo NAME`; wait, or end it on the source with `virsh domjobabort NAME`'
    prevent: Migrate with `--verbose`.
    source: 'libvirt: qemu/qemu_migration.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: another migration job is already running for domain 'web'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z migration job is running

  - id: libvirt.post-copy-refused
    severity: warning
    layer: service
    title: QEMU may not use post-copy
    pattern: /Postcopy is not supported|post-copy is not supported with tunnelled/
    hints: [post-copy is not supported with, Postcopy is not supported]
    says: post-copy is refused
    symptom: Every live migration fails at once.
    meaning: '`live_migration_permit_post_copy` is on, and QEMU may not use userfaultfd on this kernel, or the guest has vhost-user ports that do not support it. It never works with `live_migration_tunnelled`.'
    now:
      - '`sysctl vm.unprivileged_userfaultfd=1` on the compute hosts'
      - Or `live_migration_permit_post_copy = false` and `live_migration_permit_auto_converge = true`
    prevent: Try a migration after each new kernel.
    source: 'QEMU 10: the text in its binary'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] post-copy is not supported with tunnelled migration
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Live Migration failure: internal error: unable to execute QEMU command 'migrate-set-capabilities': Postcopy is not supported"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Switching to post-copy

  - id: libvirt.stream-cut
    severity: warning
    layer: service
    title: The state of a guest did not arrive whole
    pattern: '/load of migration failed: Input\/output error/'
    hints: ['load of migration failed: Input']
    says: QEMU could not read the state of a guest to its end
    symptom: A live migration fails, or a saved guest does not start.
    meaning: 'The source gave up (cancelled, timed out, its QEMU ended) or the connection broke. At a start: the file of the saved state is cut.'
    now:
      - The log of libvirtd and /var/log/libvirt/qemu/NAME.log on the source, at this time
      - destructive: <<risk.memory>>
        do: 'At a start: `virsh managedsave-remove NAME`; what was only in memory is lost'
    prevent: Depends on what the source says.
    source: the messages of QEMU 7.2
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: load of migration failed: Input/output error'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: load of migration failed: Invalid argument'

  - id: libvirt.disk-copy-refused
    severity: warning
    layer: service
    title: A disk cannot be copied to the target of a migration
    pattern: /Source and target image have different sizes|pre-creation of storage targets? (?:'[^']{1,300}' )?for incremental storage migration/
    hints: [image have different sizes, pre-creation of storage target]
    says: the disk on the target is missing or of another size
    symptom: Block migration fails.
    meaning: The disk or config drive was changed by hand, so that the empty one on the target differs. Or the two hosts have another `instances_path` or `images_type`.
    now:
      - '`qemu-img info -U DISK` against the flavor; compare these options of both hosts'
      - Migrate cold
    prevent: The same paths on all compute hosts.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Live Migration failure: operation failed: migration of disk vda failed: Source and target image have different sizes'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Source and target image are ready

  - id: libvirt.no-block-migration
    severity: warning
    layer: service
    title: This QEMU cannot copy disks during a migration
    pattern: "/QEMU command 'migrate': this feature or command is not currently supported/"
    hints: ["QEMU command 'migrate': this feature or command is not currently supported"]
    says: QEMU refuses this kind of migration
    symptom: Live migration with local disks fails.
    meaning: The plain qemu-kvm of RHEL and CentOS 7 is built without it. Through the tunnel of libvirt the old way of copying is used, which QEMU 9.1 dropped.
    now:
      - '`live_migration_tunnelled = false`; on version 7 install qemu-kvm-ev and restart the guests. Or migrate cold'
    prevent: Use shared storage, or native TLS in place of the tunnel.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z unable to execute QEMU command 'migrate': this feature or command is not currently supported"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z initiating migration

  - id: libvirt.copy-port-closed
    severity: warning
    layer: network
    title: The disks of a migration do not reach the target
    pattern: '/QEMU command ''(?:drive-mirror|blockdev-add)'': Failed to (?:connect socket|connect to ''[\d.:a-f]{3,45}''|read initial magic)/'
    hints: [QEMU command 'drive-mirror', QEMU command 'blockdev-add']
    says: the copy of the disks cannot connect
    symptom: Live migration with local disks fails at its start.
    meaning: Disks go over a port of their own, from 49152 to 49215, to the name that the target gives for itself. A firewall closes it, or only one side uses TLS.
    now:
      - Open these ports between the hosts; set `live_migration_inbound_addr`, or `migration_host` in qemu.conf, on the target
    prevent: Try a migration with a local disk after each change of the firewall.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: unable to execute QEMU command 'drive-mirror': Failed to connect socket: Connection timed out"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Migration running for 30 secs

  - id: libvirt.target-disk-failed
    severity: warning
    layer: service
    title: The copy of a disk to the target of a migration fails
    pattern: /migration of disk (?<disk>\S{1,200}) failed/
    hints: [migration of disk]
    says: the disk {disk} is not copied
    symptom: The migration ends; the guest stays on the source.
    meaning: The file system of the target is full, since a thin disk may be copied at its whole size. Or the connection broke.
    now:
      - '`df` on the target, against the virtual size in `qemu-img info -U FILE`; the log of the guest there'
    prevent: Keep room for the virtual size of the largest disk.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: operation failed: migration of disk vda failed: Input/output error'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Migration: [100 %]'

  - id: libvirt.drive-not-copied
    severity: warning
    layer: service
    title: A migration is to copy a drive that is empty or read-only
    pattern: /Cannot migrate empty or read-only disk (?<disk>\w{1,20})/
    hints: [Cannot migrate empty or read-only]
    says: the disk {disk} is empty or read-only, and cannot be copied
    symptom: The guest stays where it is.
    meaning: '`--migrate-disks` names a CD drive or a read-only disk, which QEMU cannot write on the target.'
    now:
      - Leave it out of the list; eject the ISO, or put it at the same path on the target
    prevent: Eject ISOs after the installation.
    source: 'libvirt: qemu/qemu_migration.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Operation not supported: Cannot migrate empty or read-only disk hda'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Migrating disk vda
