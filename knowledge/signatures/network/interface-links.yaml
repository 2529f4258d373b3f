# Links, VLANs, MTU and namespaces of Linux interfaces.

signatures:
  - id: network.link-down
    severity: warning
    layer: network
    title: A network link went down
    pattern: '/(?:\b(?<nic>[\w.-]+): (?:NIC |\w+ )?Link is Down|\(slave (?<port>[\w.-]{1,15})\): link status definitely down|\be1000e?: (?<card>[\w.-]{1,15}) NIC Link is Down|link status definitely down for (?:interface|slave) (?<slave>[\w.-]+)|(?<![\w.-])(?!(?:br[-q\d]|vmbr|virbr|vnet|veth|tap|lxdbr|docker|cali|q[brv][rob-])[\w.-]*:)(?<lost>[\w.-]+): Lost carrier)/i'
    hints: [ink is Down, Link is down, link status definitely down, Lost carrier]
    says: link {nic}{slave}{port}{card}{lost} went down
    symptom: None with a bond; else everything on that network of this host.
    meaning: 'Cable, transceiver, switch port, or the switch rebooted: then it shows on several hosts at once.'
    now:
      - '`ip -br link; cat /proc/net/bonding/*`'
      - '`ethtool NIC`: speed, and whether a link is seen'
      - 'Several hosts at the same second: look at the switch'
    prevent: Bond over two switches; test by pulling one.
    source: 'Linux kernel: drivers/net/bonding/bond_main.c; systemd-networkd'
    hastack: hastack simulate
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: (slave eth0): link status definitely down, disabling slave'
      - 'Nov 21 12:03:04 ctl1 kernel: e1000e: eno1 NIC Link is Down'
      - 'Nov 21 12:03:04 ctl2 kernel: bond0: (slave eno1): link status definitely down for interface eno1, disabling it'
      - 'Nov 21 12:03:04 ctl2 kernel: ixgbe 0000:01:00.0 eno1: NIC Link is Down'
      - 'Nov 21 12:03:04 ctl2 systemd-networkd[9]: eno1: Lost carrier'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd-networkd[9]: br-ens3: Lost carrier'
      - 'Nov 21 12:03:04 ctl2 kernel: ixgbe 0000:01:00.0 eno1: NIC Link is Up 10 Gbps'
      - 'Nov 21 12:03:04 ctl2 systemd-networkd[9]: virbr0-nic: Lost carrier'

  - id: network.no-such-interface
    severity: warning
    layer: network
    title: A command names an interface that the host does not have
    pattern: /Cannot find device "(?!tap|q[gvrb]|veth|ha-|fg-|sg-|rfp|fpr|ns-|vxlan)(?<name>[\w.@-]{1,20})"|Device (?<old>[\w.-]{1,20}) does not seem to be present|has different MAC address than expected/
    hints: [Cannot find device ", does not seem to be present, different MAC address than expected]
    says: the host has no interface {name}{old}
    symptom: The host or its instances have no network there.
    meaning: The name is from a guide (eth0, eth1) and this host has others, or a cloned machine has new MAC addresses. A bridge such as br-ex exists only when it was made and Open vSwitch runs.
    now:
      - '`ip -br link`; write the real name, and correct or remove HWADDR in ifcfg files'
      - 'A clone of an old system: move /etc/udev/rules.d/70-persistent-net.rules aside, and restart it. A bridge: `ovs-vsctl show`'
    prevent: Change the network of a host with a console at hand.
    source: 'iproute2 6.15: its messages; initscripts: ifup-eth'
    atLeast: 2
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cannot find device "eth1"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cannot find device "tap1234"'

  - id: interfaces.kind-unknown
    severity: warning
    layer: network
    title: The kernel cannot make this kind of interface
    pattern: '/Error: Unknown device type|add bridge failed: Package not installed|No 802\.1Q VLAN support available/'
    hints:
      - 'Error: Unknown device type'
      - 'add bridge failed: Package not installed'
      - No 802.1Q VLAN support available
    says: the kernel cannot make this kind of interface
    symptom: The bridge, VLAN, bond or tunnel is not made.
    meaning: 'Its module (bridge, 8021q, bonding, vxlan, veth) cannot be loaded: the kernel was upgraded and not booted, the package with its modules is missing, or this is a container. Else the type is misspelt.'
    now:
      - '`uname -r; ls /lib/modules`; `modprobe MODULE` on the host, not in the container'
      - Boot into the installed kernel
    prevent: Boot after each upgrade of the kernel.
    source: 'iproute2, run; initscripts: network-scripts/ifup; the text of brctl'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unknown device type.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unknown device type in the answer of the sensor

  - id: interfaces.vlan-without-card
    severity: warning
    layer: network
    title: A VLAN has no interface to lie on
    pattern: /does not exist, unable to create \S|PHYSDEV should be set for device|could not add vlan \d{1,5} as/
    hints: ['does not exist, unable to create ', PHYSDEV should be set for device, 'could not add vlan ']
    says: a VLAN has no interface to lie on
    symptom: The VLAN is not made.
    meaning: The interface below has another name or is not up yet, the file does not name it, or the name with its number is longer than 15 characters.
    now:
      - '`ip -br link`; write vlan-raw-device or PHYSDEV, and put the stanza behind that of the bond'
    prevent: Name a VLAN vlanNUMBER when CARD.NUMBER would be too long.
    source: 'the text in the program: hooks; initscripts: network-scripts/ifup'
    audit: [NW15, NW16]
    matches:
      - 2026-11-21T12:03:04.123456789Z bond0 does not exist, unable to create bond0.20
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Added VLAN with VID == 20 to IF -:bond0:-

  - id: interfaces.vni-held
    severity: warning
    layer: network
    title: Another interface has this VXLAN number and port
    pattern: /A VXLAN device with the specified VNI already exists/
    hints: [A VXLAN device with the specified VNI already exists]
    says: another interface has this VXLAN number and port
    symptom: The tunnel is not made; its network is cut off on this host.
    meaning: One is left from before, or another program (flannel, Docker, a network file) uses the same number.
    now:
      - '`ip -d link show type vxlan`; remove the one that is left over, or take another number'
    prevent: Keep the numbers of the host out of `vni_ranges`.
    source: iproute2, run
    instead: [system.left-over]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: A VXLAN device with the specified VNI already exists.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z vxlan id 5 dstport 4789

  - id: interfaces.mtu-refused
    severity: warning
    layer: network
    title: An interface does not take this MTU
    pattern: '/[Mm]tu greater than device maximum|SIOCSIFMTU: (?:Invalid argument|Numerical result out of range)/'
    hints: [tu greater than device maximum, 'SIOCSIFMTU: ']
    says: an interface does not take this MTU
    symptom: It keeps its MTU; larger packets are lost.
    meaning: 'The card cannot carry so much, or the interface below has less: a VLAN has at most the MTU of its card, a VXLAN 50 bytes less. In a virtual machine the hypervisor sets the limit of the card.'
    now:
      - '`ip -d link show NAME` has maxmtu; raise the MTU from the card upwards'
    prevent: Write the MTU on each layer.
    source: iproute2, run
    audit: [NW05]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: mtu greater than device maximum.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z eth0: mtu 9000'

  - id: network.packet-too-large
    severity: warning
    layer: network
    title: The way takes smaller packets than were sent
    pattern: '/local error: [Mm]essage too long, mtu(?:=|: )(?<mtu>\d+)|Frag needed and DF set \(mtu = (?<other>\d+)\)/'
    hints: ['essage too long, mtu', Frag needed and DF set]
    says: the way takes packets of {mtu}{other} bytes at most
    symptom: Ping works, and SSH, TLS or large answers hang.
    meaning: An interface or tunnel on the way has a smaller MTU. VXLAN takes 50 bytes, Geneve 58.
    now:
      - '`ip link` on each host; `tracepath ADDRESS`. Make the MTU of the network and the instances fit, with `global_physnet_mtu` in neutron.conf'
    prevent: The same MTU on all hosts and switches of a network.
    source: the messages of ping
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ping: local error: message too long, mtu=1450'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 1408 bytes from 10.3.0.1: icmp_seq=1 ttl=64'

  - id: network.broken-namespace
    severity: critical
    layer: network
    title: A network namespace cannot be entered
    pattern: '/failed to open netns(?! \\?")|setting the network namespace "(?<name>[^"]+)" failed: Invalid argument/'
    hints: [failed to open netns, setting the network namespace]
    says: 'a network namespace cannot be entered: {name}'
    symptom: What runs in it fails; an agent of Neutron does not start, or serves some networks only.
    meaning: 'Mostly it is left over, a name without a namespace behind it: the container that had made it was restarted, or /run/netns was mounted anew. Else the namespace was just deleted, or the caller lacks the rights.'
    now:
      - 'As root, where the agent runs (in its container, if it has one): `ip netns exec NAME true`. Seen from elsewhere, a healthy namespace can look broken'
      - destructive: <<risk.traffic>>
        do: 'Only if that fails: `ip netns delete NAME`, then restart the agent, which makes it again. That router or DHCP server is away on this host until then'
    prevent: /run/netns shared with the host (`:shared`) in containers of Neutron.
    source: 'ip-netns(8); pyroute2: netns'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [req-0f0f1e1e admin] OSError: [Errno 22] failed to open netns'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG neutron [req-0f0f1e1e admin] opened netns ovnmeta-3fa8
