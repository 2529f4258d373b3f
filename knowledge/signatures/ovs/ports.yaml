# Adding ports and interfaces to a bridge of Open vSwitch.

signatures:
  - id: ovs.port-not-added
    severity: warning
    layer: network
    title: Open vSwitch cannot take an interface or tunnel
    pattern: '/could not add network device (?!ovn-\S{1,12} to ofproto \(File exists)(?<nic>\S+) to ofproto \((?!No such device)(?<why>[^)]+)\)|failed to add (?<port>\S+) as port: (?!No such device)(?<reason>[^\n]{1,80})|could not add port (?!ovn-)(?<third>\S+) \((?<exists>File exists)\)/'
    hints: ['could not add port ', could not add network device, 'failed to add ']
    programs: /ovs|ovn|vswitch/i
    says: 'Open vSwitch does not take {nic}{port}{third}: {why}{reason}{exists}'
    symptom: The port is listed and carries nothing.
    meaning: 'The end of the line says why. Exists: the host has an interface of that name, another tunnel has the same remote address and key, or a card was renamed while it was a port (`ovs-dpctl show`). Busy: it is in another bridge or a bond. In use: a VXLAN of Linux bridge, Docker or Flannel has the UDP port. Not supported: the kernel has no module for such tunnels (geneve, vxlan), or IPv6 is off. Invalid argument: the name has more than the 15 characters that Linux allows; a tun device carries no Ethernet frames; for a DPDK port the bridge lacks datapath_type=netdev, or the card does not take the MTU or the queues.'
    now:
      - 'Not supported: `modprobe geneve`, or a kernel that has it'
      - '`ip -d link show type vxlan`; `bridge link`; `ovs-vsctl show` (lines with `error:`)'
      - Take it out of the other, then `ovs-vsctl del-port BRIDGE NIC; ovs-vsctl add-port BRIDGE NIC`; at the console, if your own connection uses it
    prevent: One owner for each interface; another UDP port for a second overlay on the host.
    source: 'Open vSwitch: vswitchd/bridge.c, lib/dpif.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ofproto|WARN|br0: could not add port vx2 (File exists)'
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not add network device eth1 to ofproto (Invalid argument)
      - '2026-11-21T12:03:04.123Z|00012|dpif|WARN|system@ovs-system: failed to add eth1 as port: Operation not supported'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br-int: added interface eth1 on port 1'

  - id: ovs.port-not-set-up
    severity: warning
    layer: network
    title: Open vSwitch has stored a port or bridge that it cannot set up
    pattern: '/Error detected while setting up ''(?<nic>[^'']{1,60})''(?:\.|: (?!could not (?:open|add) network device))/'
    hints: [Error detected while setting up]
    vague: true
    says: Open vSwitch cannot set up {nic}
    symptom: The port is listed and carries nothing.
    meaning: 'Where the line gives no other reason: no interface has this name, and the port lacks its `type` (internal, patch, vxlan) or its options. For a bridge: the module `openvswitch` is not loaded, or the name is taken or longer than 15 characters.'
    now:
      - '`ovs-vsctl --columns=name,error list Interface`; `tail /var/log/openvswitch/ovs-vswitchd.log`'
      - '`ovs-vsctl set Interface NAME type=internal`, or `ovs-vsctl del-port NAME`'
    prevent: Give port and type in one command, joined by `--`.
    source: 'Open vSwitch: utilities/ovs-vsctl.c; https://github.com/openvswitch/ovs-issues/issues/110'
    matches:
      - "2026-11-21T12:03:04.123456789Z ovs-vsctl: Error detected while setting up 'mgmt0'.  See ovs-vswitchd log for details."
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z ovs-vsctl: Error detected while setting up 'eth5': could not open network device eth5 (No such device).  See ovs-vswitchd log for details."

  - id: ovs.no-interface
    severity: warning
    layer: network
    title: A bridge names an interface that is not there
    pattern: /could not open network device (?<nic>\S+) \((?<why>[^)]+)\)/
    hints: [could not open network device]
    says: Open vSwitch misses interface {nic} ({why})
    symptom: 'A tap of an instance that is gone: none. A network card: that network is cut off on this host.'
    meaning: 'The card has another name since an update or a move, or the port of a deleted instance was left in the bridge. Or the port was added for a device that does not exist: Open vSwitch makes one only for type=internal.'
    now:
      - '`ovs-vsctl show | grep -B2 error; ip -br link`'
      - 'A port nobody needs: `ovs-vsctl del-port NAME`; a card: mend its name, `ovs-vsctl add-port BRIDGE NIC`'
      - 'A port that Open vSwitch is to make itself: `ovs-vsctl set Interface NAME type=internal`'
    prevent: Names of cards by MAC address (systemd.link).
    source: 'Open vSwitch: lib/netdev.c, vswitchd/bridge.c'
    atLeast: 3
    matches:
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not open network device eth3 (No such device)
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br-ex: added interface eth3 on port 1'

  - id: ovs.port-without-device
    severity: warning
    layer: network
    title: A port of Open vSwitch has no device
    pattern: '/^\s{0,12}ofport\s{1,20}: -1\b/'
    hints: ['ofport  ', 'ofport : ']
    says: a port of Open vSwitch has no device
    symptom: The port carries nothing.
    meaning: Its interface is gone or was never made, or it lacks its type or options. The column error says which.
    now:
      - '`ovs-vsctl --columns=name,error find Interface ofport=-1`'
      - '`add-port` makes no device: for a new one write `ovs-vsctl set Interface NAME type=internal`. A patch port needs options:peer, a tunnel options:remote_ip'
      - Mend the name, or `ovs-vsctl del-port PORT` if its instance is gone
    prevent: Remove ports with what they belong to.
    source: 'Open vSwitch: Documentation/faq/issues.rst'
    matches:
      - '2026-11-21T12:03:04.123456789Z ofport              : -1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ofport              : 1'

  - id: ovs.port-for-nothing
    severity: warning
    layer: network
    title: A port was added for an interface that is not there
    pattern: '/Error detected while setting up ''(?<nic>[^'']{1,60})'': could not open network device \S{1,60} \(No such device/'
    hints: [Error detected while setting up]
    instead: [ovs.no-interface]
    says: there is no interface {nic}
    symptom: The port is listed and carries nothing.
    meaning: The name is misspelt, or the interface is made later. Open vSwitch makes one itself only for `type=internal`; tunnels and patch ports need their type too.
    now:
      - '`ip -br link`; then `ovs-vsctl del-port NAME`, or `ovs-vsctl set Interface NAME type=internal`'
    prevent: Give port and type in one command, joined by `--`.
    source: 'Open vSwitch: utilities/ovs-vsctl.c, vswitchd/bridge.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z ovs-vsctl: Error detected while setting up 'vport1': could not open network device vport1 (No such device).  See ovs-vswitchd log for details."
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not open network device tap1 (No such device)

  - id: ovs.gone-meanwhile
    severity: info
    layer: network
    title: Open vSwitch asks for an interface or flow that is just gone
    pattern: '/(?:ethtool command \w{1,30} on network device \S{1,20} failed|ioctl\(SIOCGIF\w{1,12}\) on \S{1,20} device failed|removing policing failed|failed to set MTU for network device \S{1,20}): No such device|@ovs-\w{1,10}: failed to (?:flow_get|flow_del|put\[modify\]) \(No such file or directory\)|error receiving (?:Ethernet packet on|data from) tap[\da-f]{8}-[\da-f]{2}: Network is down/'
    hints: [': Network is down', No such device, failed to flow_, 'failed to put[modify]']
    says: ''
    symptom: None.
    meaning: 'An interface was deleted, or moved into the namespace of a router or of DHCP, where ovs-vswitchd does not see it. The tap of an instance is down for a moment when it is made or removed. Of a flow: another thread has removed it already; no file is meant.'
    now:
      - 'Nothing. If a port does not work: `ovs-vsctl --columns=name,error list Interface`'
    prevent: Nothing.
    source: 'TrongTan124/ghichep-OpenStack: logs of a working cloud; Open vSwitch: commit bd86266ea'
    noise: true
    matches:
      - '2026-11-21T04:25:12.195Z|00176|dpif_netdev|ERR|error receiving data from tap0ec3c9ca-86: Network is down'
      - '2026-11-21T04:25:12.194Z|00175|netdev_linux|WARN|error receiving Ethernet packet on tap0ec3c9ca-86: Network is down'
      - '2026-11-21T12:03:04.123Z|00012|netdev_linux|WARN|tap1bad3ac7-90: removing policing failed: No such device'
      - '2026-11-21T12:03:04.123Z|00012|netdev|WARN|failed to set MTU for network device qg-14f81a43-69: No such device'
      - '2026-11-21T12:03:04.123Z|00012|dpif(revalidator21)|WARN|system@ovs-system: failed to flow_del (No such file or directory) ufid:70102d81'
    nearMisses:
      - '2026-11-21T04:25:12.195Z|00176|dpif_netdev|ERR|error receiving data from eno3: Network is down'
      - '2026-11-21T12:03:04.123Z|00012|netdev|WARN|failed to set MTU for network device eth1: Invalid argument'

  - id: ovs.type-unknown
    severity: warning
    layer: network
    title: This Open vSwitch does not know the type of a port
    pattern: /could not create netdev (?<nic>\S{1,60}) of unknown type (?<type>\S{1,40})|could not open network device (?<other>\S{1,60}) \(Address family not supported by protocol\)/
    hints: [' of unknown type ', (Address family not supported by protocol)]
    says: Open vSwitch does not know the type of {nic}{other} ({type})
    symptom: The port carries nothing.
    meaning: 'For dpdk and vhost-user ports: ovs-vswitchd is built without DPDK, `dpdk-init` is not true, or the bridge lacks `datapath_type=netdev`. Else the type is misspelt.'
    now:
      - '`ovs-vsctl get Open_vSwitch . dpdk_initialized iface_types`'
      - Install the build with DPDK; `ovs-vsctl set Open_vSwitch . other_config:dpdk-init=true`; restart it
    prevent: Check `iface_types` after each upgrade.
    source: 'Open vSwitch: lib/netdev.c, Documentation/intro/install/dpdk.rst'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|netdev|WARN|could not create netdev dpdk0 of unknown type dpdk
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not open network device tap1 (No such device)

  - id: ovs.port-of-other-datapath
    severity: warning
    layer: network
    title: The datapath of the kernel has no ports of this type
    pattern: '/system@ovs-system: cannot create port [`''](?<nic>[^'']{1,60})'' because it has unsupported type [`''](?<type>\w{1,30})''/'
    hints: [because it has unsupported type]
    says: the datapath of the kernel cannot take {nic} ({type})
    symptom: The port carries nothing.
    meaning: Ports of DPDK and vhost-user need a bridge with `datapath_type=netdev`.
    now:
      - '`ovs-vsctl set bridge NAME datapath_type=netdev`, which cuts its traffic; with Neutron `[ovs] datapath_type = netdev`'
    prevent: Make the bridge with its datapath type in one command.
    source: 'Open vSwitch: lib/dpif-netlink.c'
    matches:
      - "2026-11-21T12:03:04.123Z|00012|dpif_netlink|WARN|system@ovs-system: cannot create port `dpdk0' because it has unsupported type `dpdk'"
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br0: added interface dpdk0 on port 1'

  - id: ovs.port-elsewhere
    severity: warning
    layer: network
    title: An interface is already a port of a bridge
    pattern: /because (?:a port|an interface) named (?<nic>\S+) already exists on bridge (?<bridge>\S+)|multiple rows in \\?"(?:Bridge|Port|Interface)\\?" table to have identical values/
    hints: [already exists on bridge, table to have identical values]
    says: '{nic} is already on bridge {bridge}'
    symptom: '`ovs-vsctl add-port` fails.'
    meaning: 'The database keeps ports over a reboot: it was added before, perhaps to another bridge. "Identical values": two callers added the same name at once, or a row that something still refers to has outlived its bridge. An interface can be in one bridge or bond only.'
    now:
      - '`ovs-vsctl port-to-br INTERFACE`'
      - 'To move it: `ovs-vsctl del-port INTERFACE`, then add it; from the console if your session runs over it'
    prevent: '`ovs-vsctl --may-exist add-port` in scripts.'
    source: 'ovs: utilities/ovs-vsctl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: transaction error: {"details":"Transaction causes multiple rows in \"Bridge\" table to have identical values (\"br-ex\") for index on column \"name\".","error":"constraint violation"}'
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: cannot create a port named eth1 because a port named eth1 already exists on bridge br-ex'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: no port named eth1'

  - id: ovs.card-held
    severity: warning
    layer: network
    title: A card cannot join a bridge of Open vSwitch, as something else holds it
    pattern: '/(?:could not add network device (?<nic>\S{1,20}) to ofproto \(|failed to add \S{1,20} as port: )Device or resource busy/'
    hints: [could not add network device, ' as port: Device or resource busy']
    says: '{nic} is held by another bridge or bond'
    symptom: The port is listed and carries nothing.
    meaning: The card is in a bridge or bond of Linux, or has a macvlan or macvtap on it.
    now:
      - '`ip -d link show CARD` names its master; add the bond instead of its member'
      - destructive: <<risk.traffic>>
        do: Else, from the console, `ip link set CARD nomaster` (that bridge loses its link, and the host may too), and mend the network files
    prevent: One owner for each card.
    source: 'Open vSwitch: vswitchd/bridge.c, lib/dpif.c'
    audit: [NW14]
    instead: [ovs.port-not-added]
    matches:
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not add network device eth1 to ofproto (Device or resource busy)
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not add network device eth1 to ofproto (Invalid argument)

  - id: ovs.bridge-as-port
    severity: warning
    layer: network
    title: A bridge is to be added as a port
    pattern: /cannot create a port named (?<bridge>\S{1,60}) because a bridge named \S{1,60} already exists/
    hints: [' because a bridge named ']
    instead: [system.left-over]
    says: '{bridge} is a bridge and cannot be added as a port'
    symptom: Nothing was changed.
    meaning: 'The arguments are swapped: the bridge comes first. Or two bridges were to be joined, which takes a pair of patch ports.'
    now:
      - '`ovs-vsctl add-port BRIDGE INTERFACE`'
      - 'To join bridges, on each: `ovs-vsctl add-port BRIDGE NAME -- set Interface NAME type=patch options:peer=OTHER-NAME`. Neutron and OVN make these themselves'
    prevent: Give ports names that no bridge has.
    source: 'Open vSwitch: utilities/ovs-vsctl.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: cannot create a port named br0 because a bridge named br0 already exists'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: cannot create a bridge named br0 because a bridge named br0 already exists'

  - id: ovs.name-refused
    severity: warning
    layer: network
    title: Open vSwitch cannot give an interface this name
    pattern: /could not create interface \S{1,60}, name is reserved|Linux forbids network device with this name|ignoring bridge with invalid name/
    hints:
      - 'could not create interface '
      - Linux forbids network device with this name
      - ignoring bridge with invalid name
    says: Open vSwitch cannot give an interface this name
    symptom: The bridge or port is listed and does not exist.
    meaning: Names such as ovs-system, default, all and those of tunnel devices (gre_sys, vxlan_sys_4789) are taken, and none may have a slash.
    now:
      - Delete the port or bridge and make it under another name
    prevent: Use short names of your own.
    source: 'Open vSwitch: vswitchd/bridge.c, lib/netdev-linux.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|bridge|WARN|could not create interface gre_sys, name is reserved
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br0: added interface gre1 on port 2'

  - id: ovs.mac-refused
    severity: warning
    layer: network
    title: Open vSwitch does not take a MAC address
    pattern: /cannot set MAC (?:address )?to (?:multicast|zero|all zero)|failed to set bridge Ethernet address/
    hints: ['cannot set MAC ', failed to set bridge Ethernet]
    says: Open vSwitch does not take a MAC address
    symptom: The bridge keeps another address; DHCP and port security do not know it.
    meaning: The first byte of the address is odd, which makes it multicast, or it is all zero.
    now:
      - '`ovs-vsctl set bridge BRIDGE other-config:hwaddr=MAC` with the address of the card, or one that begins with 02'
    prevent: Pin the address of bridges that have an IP address.
    source: 'Open vSwitch: vswitchd/bridge.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bridge|ERR|bridge br0: cannot set MAC address to multicast address 01:00:00:00:00:01'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br0: using datapath ID 0000525400123456'
