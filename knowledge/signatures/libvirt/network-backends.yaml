# Tap, vhost and user networking behind the cards of QEMU.

signatures:
  - id: libvirt.tap-not-made
    severity: warning
    layer: service
    title: The tap device of a guest was not made for libvirt
    pattern: /target managed='no' but specified dev doesn't exist/
    hints: [but specified dev doesn't exist]
    says: the tap device of the guest is missing
    symptom: The guest does not start by virsh or at boot.
    meaning: Nova or the plugin of the network makes this device when it plugs the port; a reboot removes it.
    now:
      - '`openstack server reboot --hard ID`'
    prevent: Start instances through Nova only.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] target managed='no' but specified dev doesn't exist
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] target managed='no'

  - id: libvirt.tap-by-hand
    severity: warning
    layer: network
    title: QEMU cannot make or set up its tap device
    pattern: /could not configure \/dev\/net\/tun|network script \S{1,200} failed with status|could not launch network script/
    hints: [could not configure /dev/net/tun, failed with status, could not launch network script]
    says: the tap device or its script fails
    symptom: QEMU ends at its start.
    meaning: Only root makes tap devices, and one that another QEMU has open is busy. Unless told otherwise QEMU then runs /etc/qemu-ifup.
    now:
      - 'As root: `ip tuntap add tap0 mode tap user USER; ip link set tap0 master BRIDGE up`, one for each guest'
      - '`-netdev tap,id=n0,ifname=tap0,script=no,downscript=no`'
    prevent: Use `-netdev bridge` or libvirt.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: could not configure /dev/net/tun: Operation not permitted'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: network script /etc/qemu-ifup failed with status 256'
      - 2026-11-21T12:03:04.123456789Z could not launch network script /etc/qemu-ifup
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z tun: Universal TUN/TAP device driver, 1.6'

  - id: libvirt.no-tun
    severity: warning
    layer: host
    title: The device for virtual network cards cannot be opened
    pattern: /Unable to open \/dev\/net\/tun/
    hints: [Unable to open /dev/net/tun]
    says: the device /dev/net/tun is missing or may not be opened
    symptom: No guest with a tap device starts on this host.
    meaning: The module tun is not loaded (after an update of the kernel, reboot), or the container of libvirt does not see the device. With "Permission denied" or "Operation not permitted" it is there, and may not be used.
    now:
      - '`modprobe tun; echo tun > /etc/modules-load.d/tun.conf`'
      - 'A container: give it /dev/net/tun, and NET_ADMIN'
    prevent: Load the module at boot.
    source: 'libvirt: src/util/virnetdevtap.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: Unable to open /dev/net/tun, is tun module loaded?: No such file'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: libvirt.macvtap-busy
    severity: warning
    layer: network
    title: A guest cannot be attached directly to this interface
    pattern: /error creating macvtap (?:type of )?interface/
    hints: [error creating macvtap]
    says: no macvtap device on the interface
    symptom: The guest does not start.
    meaning: 'The interface is a port of a bridge or bond, or another guest has it in passthrough mode. "Address already in use": a device with this MAC is left.'
    now:
      - "`ip -d link show INTERFACE`. With a master: attach the guest to that bridge with `<interface type='bridge'>`, or to the bond"
    prevent: Use a bridge; over macvtap a guest does not reach its own host.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: error creating macvtap interface macvtap0@eth0 (52:54:00:11:22:33): Device or resource busy'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z macvtap0: link becomes ready'

  - id: libvirt.no-vhost-net
    severity: warning
    layer: service
    title: The host has no vhost-net for a guest that asks for it
    pattern: /Unable to open vhost-net\. Opened so far|vhost-net was requested for an interface, but is unavailable/
    hints:
      - Unable to open vhost-net. Opened so far
      - vhost-net was requested for an interface, but is unavailable
    says: /dev/vhost-net cannot be opened
    symptom: The guest does not start, or its network is slow.
    meaning: The module is not loaded, or the container of libvirt lacks the device.
    now:
      - '`modprobe vhost_net`, and name it in /etc/modules-load.d'
    prevent: Run `virt-host-validate` on new hosts.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z libvirtd[1]: Unable to open vhost-net. Opened so far 0, requested 1'
      - 2026-11-21T12:03:04.123456789Z vhost-net was requested for an interface, but is unavailable
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Checking if device /dev/vhost-net exists : PASS'

  - id: libvirt.vhost-socket
    severity: warning
    layer: network
    title: QEMU and Open vSwitch do not meet at the socket of a port
    pattern: /Failed to (?:bind socket to|connect (?:socket|to)) '?(?<socket>\/[\w/.-]{0,100}\/vhu[\w-]{1,20})/
    hints: [/vhu]
    says: the vhost-user socket {socket} fails
    symptom: Instances with DPDK ports do not start.
    meaning: QEMU and Open vSwitch run as different users, and one may not use the directory; `vhostuser_socket_dir` differs from that of the switch; or DPDK is not initialised.
    now:
      - '`ls -ld` of the directory; give both a common group (`group` in qemu.conf)'
      - '`ovs-vsctl get open . dpdk_initialized`'
    prevent: A directory of its own for these sockets.
    source: 'QEMU 7.2: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] qemu-kvm: -chardev socket,id=charnet0,path=/run/openvswitch/vhu1f0c,server: Failed to bind socket to /run/openvswitch/vhu1f0c: Permission denied'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] -chardev socket,id=charnet0,path=/run/openvswitch/vhu1f0c,server

  - id: libvirt.forward-refused
    severity: warning
    layer: network
    title: QEMU cannot forward a port of the host
    pattern: /Could not set up host forwarding rule '(?<rule>[^']{1,200})'|Invalid host forwarding rule/
    hints: [Could not set up host forwarding rule ', Invalid host forwarding rule]
    says: the rule {rule} is not set up
    symptom: QEMU ends at its start.
    meaning: 'The port of the host is taken, often by sshd or a QEMU that still runs, or it is below 1024. "Invalid": the rule has the wrong form.'
    now:
      - '`ss -ltnp`; take a free port: `hostfwd=tcp:127.0.0.1:2222-:22`'
    prevent: Give each guest its own port.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Could not set up host forwarding rule 'tcp::22-:22'"
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Invalid host forwarding rule '22:22' (Bad protocol name)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -netdev user,id=n0,hostfwd=tcp::2222-:22

  - id: libvirt.no-slirp
    severity: warning
    layer: network
    title: QEMU was built without user networking
    pattern: /network backend '(?<kind>[^']{1,200})' is not compiled into this binary/
    hints: ["' is not compiled into this binary"]
    says: the network back end {kind} is not built in
    symptom: QEMU ends at its start.
    meaning: Since QEMU 7.2 libslirp is no longer part of its source, and is left out when it is not installed.
    now:
      - 'Install libslirp-dev (RHEL: libslirp-devel), `./configure --enable-slirp`, build again; or use the QEMU of the distribution'
    prevent: Name the features that are needed to configure.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: network backend 'user' is not compiled into this binary"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z slirp support: YES'

  - id: libvirt.passt-needed
    severity: warning
    layer: service
    title: Forwarding ports to a guest needs passt
    pattern: /The <portForward> element can only be used with|Cannot find 'passt' in path/
    hints: [The <portForward> element can only, Cannot find 'passt' in path]
    says: forwarding ports to a guest needs passt
    symptom: The guest does not start.
    meaning: "`<portForward>` works only with `<backend type='passt'/>`, and passt is a package of its own."
    now:
      - Install passt, and write `<backend type='passt'/>` into the `<interface type='user'>`
    prevent: Use a bridge for guests that serve.
    source: 'libvirt: conf/domain_validate.c, qemu/qemu_passt.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: The <portForward> element can only be used with the 'passt' backend of interface type='user' or type='vhostuser'"
      - "2026-11-21T12:03:04.123456789Z error: Cannot find 'passt' in path: No such file or directory"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z passt started

  - id: libvirt.card-unconnected
    severity: warning
    layer: network
    title: A network card of QEMU is connected to nothing
    pattern: '/is not connected to host network|[Ww]arning: (?:netdev|nic) \S{1,60} has no peer/'
    hints: [is not connected to host network, ' has no peer']
    says: card and back end are not joined
    symptom: The guest has no network.
    meaning: A network has two halves, the card and the back end. One is missing, or `-net` and `-netdev` are mixed.
    now:
      - '`-netdev user,id=n0 -device virtio-net-pci,netdev=n0`, or both in one: `-nic user`'
    prevent: Use `-nic`.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: warning: hub 0 is not connected to host network'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: warning: netdev n0 has no peer'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The certificate has no peers

  - id: libvirt.vlan-option-gone
    severity: warning
    layer: service
    title: QEMU no longer takes vlan= in -net
    pattern: /Invalid parameter 'vlan'/
    hints: [Invalid parameter 'vlan']
    says: QEMU does not know the parameter vlan
    symptom: The guest does not start.
    meaning: 'The command line is of an old guide: QEMU 3.0 removed `vlan=`, which numbered its internal hubs.'
    now:
      - Leave `vlan=0` out, or write `-netdev tap,id=n0 -device virtio-net-pci,netdev=n0`
    prevent: '`-netdev` or `-nic` in scripts.'
    source: 'QEMU manual: Removed features'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -net nic,vlan=0: Invalid parameter 'vlan'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Invalid parameter 'foo'
