# Bonds, VLAN tags, mirrors and QoS on ports of Open vSwitch.

signatures:
  - id: ovs.lacp-unanswered
    severity: warning
    layer: network
    title: The switch does not answer LACP
    pattern: '/\b(?:member|slave): (?<nic>[\w.-]{1,15}): (?:defaulted|expired) detached/'
    hints: [defaulted detached, expired detached]
    says: '{nic} gets no LACP from the other side'
    symptom: The bond carries nothing, or only on some links.
    meaning: The ports of the switch are no LACP group, or both sides are passive.
    now:
      - '`ovs-appctl lacp/show`; make the ports one group with LACP'
      - 'Until then: `ovs-vsctl set port BOND other_config:lacp-fallback-ab=true`'
    prevent: Set the fallback on bonds that carry the address of the host.
    source: 'Open vSwitch: lib/lacp.c, ovs-vswitchd.conf.db(5)'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] member: ens4: defaulted detached'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] member: ens4: current attached'

  - id: ovs.bond-down
    severity: warning
    layer: network
    title: A bond of Open vSwitch has no member left
    pattern: '/bond (?<bond>\S{1,60}): all (?:members|slaves|interfaces) disabled/'
    hints: [all interfaces disabled, all members disabled, all slaves disabled]
    says: no member of {bond} is enabled
    symptom: Nothing passes this uplink.
    meaning: All links are down, or LACP is active here and the switch does not answer it. Once at a start it is ordinary.
    now:
      - '`ovs-appctl bond/show`; `ovs-appctl lacp/show`; `ip -br link`'
    prevent: '`other_config:lacp-fallback-ab=true` on the port.'
    source: 'Open vSwitch: ofproto/bond.c; ovs-vswitchd.conf.db(5)'
    atLeast: 2
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bond|INFO|bond bond0: all interfaces disabled'
      - '2026-11-21T12:03:04.123Z|00012|bond|INFO|bond bond0: all members disabled'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bond|INFO|member eth1: enabled'

  - id: ovs.bond-member-off
    severity: warning
    layer: network
    title: A member of a bond of Open vSwitch is not used
    pattern: '/^\s{0,8}may_enable: false/'
    hints: ['may_enable: false']
    says: a member of a bond of Open vSwitch is not used
    symptom: The bond has less redundancy, or with all members off carries nothing.
    meaning: The card is down or has no link, or LACP has not agreed with the switch on this port.
    now:
      - '`ip -br link`; `ip link set CARD up`'
      - '`ovs-appctl lacp/show`; put the port of the switch into the channel'
    prevent: Bring the members up in the network files.
    source: 'Open vSwitch: ofproto/bond.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   may_enable: false'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   may_enable: true'

  - id: ovs.bond-mode-unknown
    severity: warning
    layer: network
    title: A bond of Open vSwitch does not run in the mode that was meant
    pattern: /unknown bond_mode \S{1,30}, defaulting|SLB bonds are incompatible with flood_vlans|LACP system ID \(\S{1,40}\) must be/
    hints: ['unknown bond_mode ', SLB bonds are incompatible with flood_vlans, LACP system ID (]
    says: a bond of Open vSwitch does not run in the mode that was meant
    symptom: The bond uses one member, or loses packets.
    meaning: Its modes are active-backup, balance-slb and balance-tcp; those of Linux (802.3ad, balance-xor) do not exist here. balance-slb does not go with flood_vlans.
    now:
      - '`ovs-appctl bond/show`'
      - 'For LACP: `ovs-vsctl set port BOND bond_mode=balance-tcp lacp=active`, and the same on the switch. Do it from the console: the bond may carry nothing until both agree'
    prevent: Write mode and lacp together.
    source: 'Open vSwitch: vswitchd/bridge.c'
    audit: [NW11]
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bridge|WARN|port bond0: unknown bond_mode 802.3ad, defaulting to active-backup'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z bond_mode: balance-tcp'

  - id: ovs.bond-differs
    severity: warning
    layer: network
    title: A bond or port exists with other interfaces
    pattern: /" but (?<port>\S{1,60}) actually has interface\(s\) (?<members>[^\n]{1,100})/
    hints: [actually has interface(s)]
    says: '{port} exists with the interfaces {members}'
    symptom: Nothing was changed.
    meaning: '`--may-exist` accepts only the same members. The database keeps the old ones over a reboot, also after cards were renamed or the network file was changed.'
    now:
      - '`ovs-vsctl add-bond-iface BOND INTERFACE`, `ovs-vsctl del-bond-iface BOND INTERFACE`'
      - 'Or, from the console: `ovs-vsctl del-port BOND`, and make it again'
    prevent: Change the bond in the database together with the network file.
    source: 'Open vSwitch: utilities/ovs-vsctl.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: "--may-exist add-bond br1 bond0 m1 m3" but bond0 actually has interface(s) m1, m2'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: "--may-exist add-port br1 p1" but p1 is actually attached to bridge br0'

  - id: ovs.stp-on-bond
    severity: warning
    layer: network
    title: Spanning tree is off on a port of Open vSwitch
    pattern: /cannot enable R?STP on bonds, disabling|RSTP and STP are mutually exclusive/
    hints: ['STP on bonds, disabling', RSTP and STP are mutually exclusive]
    says: spanning tree is off on a port of Open vSwitch
    symptom: A loop through this port is not broken.
    meaning: Open vSwitch runs no spanning tree on bonds, and only one of STP and RSTP on a bridge.
    now:
      - Remove the second path, or put a bond of Linux into the bridge as a plain port
    prevent: Build no loops through hosts.
    source: 'Open vSwitch: vswitchd/bridge.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bridge|ERR|port bond0: cannot enable STP on bonds, disabling'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|stp|INFO|port eth0: STP state changed'

  - id: ovs.vlan-dropped
    severity: warning
    layer: network
    title: A port drops packets for their VLAN tag
    pattern: /dropping VLAN (?<vlan>\d+) (?:tagged )?packet received on port (?<nic>\S{1,60}) (?:configured as VLAN|not configured for trunking)/
    hints: ['dropping VLAN ']
    says: port {nic} drops packets of VLAN {vlan}
    symptom: This VLAN does not pass the port.
    meaning: The port has a `tag` and gets tagged packets, or its `trunks` lack the VLAN. An instance tags on an ordinary port, or the switch tags a network that is flat in Neutron.
    now:
      - '`ovs-vsctl list Port NAME`; `tcpdump -eni NAME vlan`'
    prevent: Trunk ports of Neutron for instances that tag.
    source: 'Open vSwitch: ofproto/ofproto-dpif-xlate.c'
    atLeast: 3
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ofproto_dpif_xlate(handler1)|WARN|dropping VLAN 30 tagged packet received on port tap1 configured as VLAN 2 access port on bridge br-int while processing arp
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br-int: added interface tap1 on port 4'

  - id: ovs.tag-and-trunks
    severity: warning
    layer: network
    title: A port has a tag and trunks, and only the tag counts
    pattern: /ignoring trunks in favor of implicit vlan/
    hints: [ignoring trunks in favor of implicit vlan]
    says: a port has a tag and trunks, and only the tag counts
    symptom: Tagged frames of the other VLANs are dropped.
    meaning: With a tag and no vlan_mode the port is an access port.
    now:
      - 'For a trunk with a native VLAN: `ovs-vsctl set port PORT vlan_mode=native-untagged`; for a plain trunk: `ovs-vsctl clear port PORT tag`'
    prevent: Write vlan_mode with each tag on a trunk.
    source: 'Open vSwitch: vswitchd/bridge.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bridge|WARN|port eth1: ignoring trunks in favor of implicit vlan'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br0: added interface eth1 on port 1'

  - id: ovs.mirror-port-deaf
    severity: warning
    layer: network
    title: The output port of a mirror takes no traffic
    pattern: /which is reserved exclusively for mirroring/
    hints: [which is reserved exclusively for mirroring]
    says: the output port of a mirror takes no traffic
    symptom: The machine on this port loses its network.
    meaning: A port that a mirror sends to does nothing else.
    now:
      - 'Give the watching machine a second port, or remove all mirrors of the bridge: `ovs-vsctl clear bridge BRIDGE mirrors`'
    prevent: Mirror to a port of its own.
    source: 'Open vSwitch: ofproto/ofproto-dpif-xlate.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ofproto_dpif_xlate|WARN|dropping packet received on port tap3, which is reserved exclusively for mirroring on bridge br0
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br0: added interface mirror0 on port 3'

  - id: ovs.mirror-incomplete
    severity: warning
    layer: network
    title: A mirror of Open vSwitch copies nothing
    pattern: /mirror \S{1,60} (?:does not specify output|outputs to port not on bridge|cannot match on nonexistent port|configuration is invalid)/
    hints:
      - does not specify output
      - outputs to port not on bridge
      - cannot match on nonexistent port
      - ' configuration is invalid'
    says: a mirror of Open vSwitch copies nothing
    symptom: The watching port sees no traffic.
    meaning: A mirror needs one output, and all its ports must be on its own bridge.
    now:
      - '`ovs-vsctl list mirror`; make it anew with select-all or select-src-port, and an output-port of this bridge'
    prevent: Make mirror and ports in one command.
    source: 'Open vSwitch: vswitchd/bridge.c; Neutron: cmd/upgrade_checks/checks.py'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bridge|ERR|bridge br0: mirror m0 does not specify output; ignoring'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z the configuration is invalid

  - id: ovs.qos-not-set
    severity: warning
    layer: network
    title: Open vSwitch cannot limit the rate of a port
    pattern: '/adding policing (?:qdisc|action) failed|Failed to install new qdisc|removing policing failed: Operation not supported/'
    hints: ['adding policing ', Failed to install new qdisc, removing policing failed]
    says: Open vSwitch cannot limit the rate of a port
    symptom: The limit has no effect.
    meaning: The kernel lacks the module for it (sch_ingress, act_police, sch_htb), or another program owns the queue of this interface. Patch and tunnel ports have no queue.
    now:
      - '`tc qdisc show dev NAME`; install the extra modules of the kernel'
      - Set the limit on the card or the port of the instance
    prevent: Let one program set queues.
    source: 'Open vSwitch: lib/netdev-linux.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|netdev_linux|WARN|tap1: adding policing qdisc failed: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|netdev_linux|INFO|tap1: policing set'
