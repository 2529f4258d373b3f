# Bridges, dnsmasq and firewall rules that libvirt needs on the host.

signatures:
  - id: libvirt.bridge-missing
    severity: warning
    layer: network
    title: The bridge of a guest is not there
    pattern: /Cannot get interface MTU on '(?<bridge>(?!br-(?:int|ex|tun)')[^']{1,20})'|(?:Konnte Schnittstellen-MTU auf|obtener interfaz MTU en|obter MTU da interface em) '(?<other>[^']{1,20})'/
    hints: [Schnittstellen-MTU auf, interfaz MTU en, MTU da interface em, Cannot get interface MTU on]
    says: the bridge {bridge}{other} is missing
    symptom: The instance does not start, often after a reboot of its host.
    meaning: 'A bridge of the host (br0) was never made, has another name, or did not come back after a reboot; virbr0 needs its network started. With Nova: qbr… is made by Nova and brq… by the Linux bridge agent when a port is plugged, and `virsh start` does not make them. Else the agent is down, or removed the bridge with its last port.'
    now:
      - 'Start it through Nova: `openstack server reboot --hard ID`'
      - 'brq…: `openstack network agent list --host HOST`. Another name: `ip link show type bridge`, and make that bridge'
      - 'virbr0: `virsh -c qemu:///system net-start default`, and `net-autostart default`; or mend `<source bridge>` with `virsh edit NAME`'
    prevent: '`resume_guests_state_on_host_boot` of Nova; libvirt-guests off.'
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: Cannot get interface MTU on 'qbr1f0c22aa-7b': No such device"
      - "2026-11-21T12:03:04.123456789Z Fehler: Konnte Schnittstellen-MTU auf 'br0' nicht erhalten: Kein passendes Gerät gefunden"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: Cannot get interface MTU on 'br-int': No such device"

  - id: libvirt.bridge-not-made
    severity: warning
    layer: network
    title: libvirt cannot make the bridge of a network
    pattern: '/Unable to create bridge \S{1,200}: Package not installed|error creating bridge interface \S{1,200}: Operation not permitted/'
    hints: [Unable to create bridge, error creating bridge interface]
    says: the bridge is not made
    symptom: The network and its guests do not start.
    meaning: 'Not permitted: virsh ran without root and so in qemu:///session, or in a container without NET_ADMIN. "Package not installed": the kernel has no module bridge, often after an update without a reboot.'
    now:
      - '`virsh -c qemu:///system net-start NETWORK`; `modprobe bridge`, or boot the installed kernel'
    prevent: Define networks in qemu:///system only.
    source: the messages of libvirt 11.3
    instead: [libvirt.network-inactive]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Unable to create bridge virbr0: Package not installed'
      - '2026-11-21T12:03:04.123456789Z error: error creating bridge interface virbr0: Operation not permitted'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z virbr0: port 1(vnet0) entered forwarding state'

  - id: libvirt.port-not-added
    severity: warning
    layer: network
    title: libvirt cannot put the interface of a guest into its bridge
    pattern: '/Unable to add bridge (?<bridge>\S{1,20}) port \S{1,20}: |Unable to add port \S{1,20} to OVS bridge (?<ovs>[\w-]{1,20})|Unable to create tap device (?<tap>[\w%-]{1,20})/'
    hints: ['Unable to add bridge ', 'to OVS bridge ', Unable to create tap device]
    says: the port of a guest is not plugged ({bridge}{ovs}{tap})
    symptom: The instance does not start.
    meaning: '"Not supported": a bridge of Open vSwitch is treated as a Linux bridge; the mechanism driver (once `libvirt_vif_driver`) does not fit the host, or a network of libvirt lacks its `virtualport`. OVS bridge: Open vSwitch is down or ovs-vsctl may not run. Busy: a tap of this name was left behind.'
    now:
      - '`ovs-vsctl show`; `openstack port show PORT -c binding_vif_type`'
      - destructive: <<risk.traffic>>
        do: 'Left behind: `ip link delete TAP`, then a hard reboot of the instance'
      - "Without Nova: `<virtualport type='openvswitch'/>` in the interface or network"
    prevent: One kind of switch for each host.
    source: 'libvirt 9.0: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: Unable to add bridge br-int port tap1f0c: Operation not supported'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] internal error: Unable to add port vnet3 to OVS bridge br-int'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Added port tap1f0c to bridge br-int

  - id: libvirt.bridge-helper
    severity: warning
    layer: network
    title: An ordinary user may not join a guest to the bridge
    pattern: '/failed to parse default acl file|access denied by acl file|bridge helper failed|failed to create tun device: |failed to communicate with bridge helper/'
    hints:
      - failed to parse default acl file
      - access denied by acl file
      - bridge helper failed
      - 'failed to create tun device:'
      - failed to communicate with bridge helper
    says: qemu-bridge-helper refuses
    symptom: The guest does not start in qemu:///session or by hand.
    meaning: Without root QEMU asks a helper, which needs the bridge in /etc/qemu/bridge.conf and the right to make tap devices. Often the system daemon was meant.
    now:
      - Use `--connect qemu:///system`
      - 'Or write `allow BRIDGE` into /etc/qemu/bridge.conf (RHEL: /etc/qemu-kvm), readable for that user'
      - '"failed to create tun device": `chmod u+s` on qemu-bridge-helper, which lets all local users join the allowed bridges'
    prevent: Set LIBVIRT_DEFAULT_URI=qemu:///system.
    source: the messages in the packages of Debian 12; the messages of QEMU 10.0; the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z stderr=failed to parse default acl file `/etc/qemu/bridge.conf'
      - 2026-11-21T12:03:04.123456789Z access denied by acl file
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: bridge helper failed'
      - '2026-11-21T12:03:04.123456789Z failed to create tun device: Operation not permitted'
      - '2026-11-21T12:03:04.123456789Z failed to communicate with bridge helper: Transport endpoint is not connected'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -netdev bridge,id=n0,br=br0

  - id: libvirt.dnsmasq-missing
    severity: warning
    layer: network
    title: libvirt finds no dnsmasq
    pattern: /Unable to find 'dnsmasq' binary|Cannot check dnsmasq binary/
    hints: [Cannot check dnsmasq binary, Unable to find 'dnsmasq' binary]
    says: dnsmasq is not installed
    symptom: The network default does not start.
    meaning: libvirt runs a dnsmasq of its own for each network, and the package is only recommended.
    now:
      - Install dnsmasq-base (elsewhere dnsmasq, without enabling its service); restart libvirtd; `virsh net-start default`
    prevent: Install it with libvirt.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: Unable to find 'dnsmasq' binary in $PATH"
      - '2026-11-21T12:03:04.123456789Z Cannot check dnsmasq binary /usr/sbin/dnsmasq: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z dnsmasq-dhcp[900]: DHCP, sockets bound exclusively to interface virbr0'

  - id: libvirt.routes-would-go
    severity: warning
    layer: network
    title: A network with IPv6 would cost the host its routes
    pattern: /without accept_ra set to 2/
    hints: [without accept_ra set to 2]
    says: accept_ra of the host is not 2
    symptom: The network does not start.
    meaning: The network needs forwarding, and with forwarding the kernel ignores the router advertisements from which the host has its routes.
    now:
      - '`sysctl -w net.ipv6.conf.INTERFACE.accept_ra=2` for the interface in the message, and the same in /etc/sysctl.d'
    prevent: Give hosts static IPv6 routes.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z Check the host setup: interface eth0 has kernel autoconfigured IPv6 routes and enabling forwarding without accept_ra set to 2 will cause the kernel to flush them'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z net.ipv6.conf.eth0.accept_ra = 2

  - id: libvirt.no-filters
    severity: critical
    layer: network
    title: libvirt finds no usable firewall for its networks or filters
    pattern: /Could not get access to ACL tech driver '(?<driver>\w+)'|Failed to initialize a valid firewall backend|could not find a usable firewall backend|requested firewall_backend '\w{1,20}' is not available/
    hints: [ACL tech driver, valid firewall backend, usable firewall backend, requested firewall_backend]
    says: libvirt finds no usable firewall program ({driver})
    symptom: Virtual networks, or guests with network filters, do not start on this host.
    meaning: Likely ebtables or iptables was missing when libvirtd started, or firewalld was restarted since. Newer libvirt takes nftables or iptables, as `firewall_backend` in network.conf says.
    now:
      - '`apt install ebtables iptables nftables; systemctl restart libvirtd`'
    prevent: Recommended packages of libvirt-daemon-system.
    source: 'libvirt: src/nwfilter/nwfilter_gentech_driver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z internal error: could not find a usable firewall backend'
      - "2026-11-21 12:03:04.123 4711 ERROR nova [req-0f0f1e1e admin] libvirtError: internal error: Could not get access to ACL tech driver 'ebiptables'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [req-0f0f1e1e admin] libvirt filters are defined

  - id: libvirt.firewall-refused
    severity: warning
    layer: service
    title: libvirt cannot set its rules in the firewall
    pattern: /Failed to (?:apply|run) firewall (?:rules|command) /
    hints: [Failed to apply firewall, Failed to run firewall]
    says: a command of the firewall failed
    symptom: A network of libvirt does not start, or a guest with filters.
    meaning: iptables-legacy and nftables are mixed on this host, or a module of the kernel is missing, often until the reboot after an update.
    now:
      - Run the command of the line by hand; `iptables --version`
      - '`firewall_backend` in /etc/libvirt/network.conf. Nova needs no network of libvirt: `virsh net-autostart --disable default`'
    prevent: One kind of firewall on a host.
    source: 'libvirt 11.3: the texts in its library'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] internal error: Failed to apply firewall command 'nft list table ip libvirt_network': no such file"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Applying firewall rules

  - id: libvirt.zone-missing
    severity: warning
    layer: network
    title: firewalld lacks the zone of libvirt
    pattern: /required firewalld 'libvirt' zone is missing|firewalld can't find the 'libvirt' zone/
    hints: [firewalld can't find the, required firewalld 'libvirt' zone is missing]
    says: the zone libvirt is missing
    symptom: Virtual networks do not start.
    meaning: firewalld has not read the zone since libvirt was installed, or is too old for it.
    now:
      - '`firewall-cmd --reload`, which drops rules that are not permanent; `firewall-cmd --get-zones`; restart libvirtd'
      - 'Still missing: update firewalld and libvirt together'
    prevent: Reload firewalld after installing libvirt.
    source: the messages in the packages of Debian 12
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: firewalld can't find the 'libvirt' zone that should have been installed with libvirt"
      - 2026-11-21T12:03:04.123456789Z but the required firewalld 'libvirt' zone is missing.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z libvirt (active)

  - id: libvirt.filter-missing
    severity: warning
    layer: network
    title: A network filter that a guest names is not defined
    pattern: "/referenced filter '(?<name>[^']{1,80})' is missing|Network filter not found: /"
    hints: [referenced filter ', Network filter not found]
    says: the network filter is missing ({name})
    symptom: The instance does not start or move.
    meaning: The standard filters are not installed, or Nova still filters itself where Neutron should.
    now:
      - Install libvirt-daemon-config-nwfilter; `virsh nwfilter-list`
      - 'Old Nova with Neutron: `firewall_driver = nova.virt.firewall.NoopFirewallDriver`'
    prevent: Only Neutron filters.
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] internal error: referenced filter 'no-mac-spoofing' is missing"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] defined filter 'no-mac-spoofing'
