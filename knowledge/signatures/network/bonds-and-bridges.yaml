# Bonds, LACP and bridges of Linux.

signatures:
  - id: network.lacp-silent
    severity: warning
    layer: network
    title: The switch does not answer a bond
    pattern: '/(?<bond>\w+): (?:Warning: )?No 802\.3ad response from the link partner/'
    hints: [No 802.3ad response]
    says: the switch does not speak LACP with {bond}
    symptom: One link of the bond is used, or none.
    meaning: 'The ports of the switch are not in an LACP group, or in two. A few such lines at boot are ordinary: the switch has not answered yet.'
    now:
      - '`cat /proc/net/bonding/BOND`: Partner Mac 00:00:00:00:00:00, Aggregator IDs that differ'
      - 'Switch: both ports in one group with LACP active; or `bond-mode active-backup`'
    prevent: '`hastack check --hosts` looks at bonds.'
    source: 'Linux: Documentation/networking/bonding.rst'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: Warning: No 802.3ad response from the link partner for any adapters in the bond'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: active interface up!'

  - id: interfaces.lacp-no-partner
    severity: warning
    layer: network
    title: A bond with LACP has no partner
    pattern: '/Partner Mac Address: 00:00:00:00:00:00|lacp_status: configured/'
    hints: ['Partner Mac Address: 00:00:00', 'lacp_status: configured']
    says: a bond with LACP has no partner
    symptom: The bond uses one member or none.
    meaning: 'The switch sends no LACP on these ports: they are in no port channel, in a static one, or on two switches that are no pair. A bond of Linux also sends none on cards that report no speed and duplex, as virtio cards do.'
    now:
      - Make the ports one channel with LACP on the switch
      - Where that cannot be done, use the mode active-backup
    prevent: Agree on the mode with whoever runs the switch.
    source: 'Open vSwitch: ofproto/bond.c; /proc/net/bonding as the bonding driver writes it'
    matches:
      - '2026-11-21T12:03:04.123456789Z 	Partner Mac Address: 00:00:00:00:00:00'
      - '2026-11-21T12:03:04.123456789Z lacp_status: configured'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z lacp_status: negotiated'

  - id: interfaces.bond-loop
    severity: warning
    layer: network
    title: A bond receives its own LACP frames
    pattern: /Loopback detected\. Interface is connected to its own bond/
    hints: [Loopback detected. Interface is connected to its own bond]
    says: a bond receives its own LACP frames
    symptom: The bond loses packets or stays down.
    meaning: Its members are cabled to each other, or hang on a switch or bridge that passes LACP on and does not speak it.
    now:
      - Check the cables; make the ports one channel with LACP, or use active-backup
    prevent: Use LACP only with a switch that has it.
    source: 'Open vSwitch: lib/lacp.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|lacp|ERR|member eth1: Loopback detected. Interface is connected to its own bond'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bond|INFO|member eth1: enabled'

  - id: interfaces.bond-not-formed
    severity: warning
    layer: network
    title: A card cannot be put into its bond
    pattern: /Failed to enslave \S{1,20} to |No iface stanza found for master|Failed to set (?:value )?'\S{1,40}' (?:value )?\[\w{1,30}\] to \S{1,20} bonding device/
    hints: ['Failed to enslave ', No iface stanza found for master, ' bonding device']
    says: a card cannot be put into its bond
    symptom: The bond lacks a member or runs in another mode.
    meaning: The bond is not there yet, or the card is up or in another bridge. The mode can be changed only while the bond is down and has no members.
    now:
      - '`cat /proc/net/bonding/BOND`; compare the names in bond-master and bond-slaves'
      - 'From the console: take bond and cards down, then bring the bond up'
    prevent: Load the module bonding at boot.
    source: 'the text in the program: hooks; initscripts: network-scripts/network-functions'
    matches:
      - 2026-11-21T12:03:04.123456789Z Failed to enslave eth1 to bond0. Is bond0 ready and a bonding interface ?
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: Enslaving eth1 as a backup interface with an up link'

  - id: interfaces.member-missing
    severity: warning
    layer: network
    title: A card that a bridge or bond names is not on this host
    pattern: '/: bridge port \S{1,20} does not exist|: skipping slave \S{1,20} does not exist|interface not recognized - please check interface configuration/'
    hints: [': bridge port ', ': skipping slave ', interface not recognized - please]
    says: a card that a bridge or bond names is not on this host
    symptom: 'The bridge or bond comes up without it: the host or its guests are cut off.'
    meaning: The card has another name since a new kernel or a change of PCI devices, or its driver or firmware is missing.
    now:
      - '`ip -br link`; write that name into /etc/network/interfaces; from the console `ifreload -a`'
    prevent: Pin names to MAC addresses with a systemd.link file.
    source: 'ifupdown2: ifupdown2/addons/bridge.py, ifupdown2/addons/bond.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: vmbr0: bridge port enp2s0 does not exist'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z vmbr0: bridge port enp2s0 is up'

  - id: interfaces.two-masters
    severity: warning
    layer: network
    title: A card is named by two bridges or bonds
    pattern: /is enslaved to multiple interfaces|misconfiguration of bridge attribute\(s\) on existing non-bridge interface/
    hints:
      - is enslaved to multiple interfaces
      - misconfiguration of bridge attribute(s) on existing non-bridge interface
    says: a card is named by two bridges or bonds
    symptom: The reload is refused, or one of them has no link.
    meaning: An interface has one bridge or bond above it. Options of a bridge belong into the stanza of the bridge, not of its card.
    now:
      - Give the second bridge a VLAN of the card (eno1.20), or make one bridge aware of VLANs
      - '`ifreload -a -s` checks the file'
    prevent: 'Build in this order: cards, bond, VLANs, bridges.'
    source: 'ifupdown2: ifupdown2/ifupdown/ifupdownmain.py, ifupdown2/addons/bridge.py'
    audit: [NW14]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: misconfig..? eno1 bridge port is enslaved to multiple interfaces ['vmbr0', 'vmbr1']"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z eno1 is enslaved to vmbr0

  - id: network.not-enslaved
    severity: warning
    layer: network
    title: An interface cannot be put into a bridge or bond
    pattern: '/is already a member of a bridge|Device can ?not be enslaved while up|can''t add \S{1,20} to bridge \S{1,20}: |Device does not allow enslaving to a bridge/'
    hints: [already a member of a bridge, enslaved while up, "can't add ", allow enslaving to a bridge]
    says: an interface cannot be put into a bridge or bond
    symptom: The host or its instances have no network there.
    meaning: It has a master already (another bridge, a bond, Open vSwitch), or is wireless. For a bond it must be down first.
    now:
      - '`ip -d link show NAME`: its master. Give the bridge the bond or a VLAN of it, not a member. Taking it out cuts what runs over it'
    prevent: Change the network of a host with a console at hand.
    source: 'iproute2 6.15 and iptables 1.8: their messages'
    instead: [system.unsupported, system.busy]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: device eth1 is already a member of a bridge; can't enslave it to bridge br0."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: br0: port 1(eth1) entered forwarding state'

  - id: interfaces.wireless-bridged
    severity: warning
    layer: network
    title: A wireless card cannot be the port of a bridge
    pattern: /can't add wl\w{1,14} to bridge \S{1,20} Operation not supported|Device does not allow enslaving to a bridge/
    hints: [can't add wl, does not allow enslaving]
    says: a wireless card cannot be the port of a bridge
    symptom: The bridge has no way out.
    meaning: An access point takes frames only from the MAC address that has logged in, so instances cannot use the link.
    now:
      - Use a cable, or leave the bridge without a port and route its subnet with masquerading
    prevent: Keep provider networks on wired cards.
    source: 'Open vSwitch: Documentation/faq/issues.rst; the text of brctl'
    instead: [network.not-enslaved, system.unsupported]
    matches:
      - "2026-11-21T12:03:04.123456789Z can't add wlan0 to bridge br0: Operation not supported"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z can't add eth0 to bridge br0: Invalid argument"

  - id: interfaces.bridge-left-over
    severity: warning
    layer: network
    title: A bridge of this name is there already
    pattern: /already exists; can't create bridge with the same name|is still up; can't delete it|cannot create a bridge named \S{1,40} because a (?:bridge|port) named/
    hints:
      - already exists; can't create bridge with the same name
      - is still up; can't delete it
      - 'cannot create a bridge named '
    says: a bridge of this name is there already
    symptom: The command fails; the old bridge stays as it is.
    meaning: An earlier run, the installer or a network file has made it. Open vSwitch keeps its bridges over a boot.
    now:
      - '`ovs-vsctl show`; `ip -d link show NAME` tells its kind'
      - 'Go on with it: `ovs-vsctl --may-exist add-br NAME`. Deleting it cuts off all that is on it'
    prevent: Use --may-exist in scripts.
    source: 'brctl, run; Open vSwitch: utilities/ovs-vsctl.c'
    instead: [system.left-over]
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: cannot create a bridge named br-ex because a bridge named br-ex already exists'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: no bridge named br-ex'

  - id: interfaces.bridge-in-bridge
    severity: critical
    layer: service
    title: A bridge cannot be put into another bridge
    pattern: /can'?t (?:enslave|add) (?:a )?bridge (?:device )?to (?:a )?bridge|device (?<nic>\S+) is a bridge device itself/
    hints: [can't enslave a bridge, is a bridge device itself, can't add bridge]
    says: the bridge {nic} cannot be put into another bridge
    symptom: The bridges are not joined; with Neutron, instances on this network get no address.
    meaning: 'Linux allows no bridge as a port of a bridge. With Neutron, a physical network is mapped to a bridge instead of an interface: the agent makes a bridge of its own for each network and puts the mapped interface into it.'
    now:
      - '`physical_interface_mappings` in linuxbridge_agent.ini: a physical interface (or VLAN, bond) that is in no bridge; `ip -br link; bridge link`'
      - 'The host needs that bridge itself: a veth pair, one end in the bridge, the other one mapped'
    prevent: An interface of its own for networks of instances.
    source: 'Linux kernel: net/bridge/br_if.c; neutron: linuxbridge_neutron_agent.py'
    matches:
      - |-
        2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Exception:
        Stderr: "device br-vlan is a bridge device itself; can't enslave a bridge device to a bridge device."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] added br-vlan

  - id: interfaces.bridge-as-port
    severity: warning
    layer: network
    title: brctl refuses a bridge as a port of a bridge
    pattern: /^device (?<nic>\S{1,20}) is a bridge device itself/
    hints: [is a bridge device itself]
    instead: [interfaces.bridge-in-bridge]
    says: the bridge {nic} cannot be put into another bridge
    symptom: The bridges are not joined.
    meaning: Linux allows no bridge as a port of a bridge.
    now:
      - Join them with a veth pair, one end in each bridge
    prevent: Put cards, bonds or VLANs into a bridge.
    source: 'Linux kernel: net/bridge/br_if.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z device br1 is a bridge device itself; can't enslave a bridge device to a bridge device.
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Stderr: device br1 is a bridge device itself'

  - id: network.own-packets
    severity: warning
    layer: network
    title: A bridge gets its own packets back
    pattern: '/(?<bridge>\S+): received packet on (?<nic>\S+) with own address as source address/'
    hints: [with own address as source address]
    says: 'packets of {bridge} come back through {nic}: a loop, or one MAC twice'
    symptom: Connections of instances break, the network is flooded.
    meaning: Two ports of the bridge lead to the same network, the switch does not treat the ports of a bond as one, or cloned hosts have one MAC. A few such lines also come on sound hosts, from a switch or access point that sends packets back.
    now:
      - '`bridge link; ip -br link`: one uplink for each bridge'
      - 'The same MAC on two hosts: `ip link show` on both'
    prevent: Spanning tree on switches; machines cloned without /etc/machine-id (the MAC of bridges comes from it).
    source: 'Linux: net/bridge/br_fdb.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: br-ex: received packet on eth1 with own address as source address (addr:52:54:00:12:34:56, vlan:0)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: br-ex: port 1(eth1) entered forwarding state'
