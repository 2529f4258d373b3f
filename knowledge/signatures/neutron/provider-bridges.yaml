# Bridge mappings of Neutron and the way to physical networks.

signatures:
  - id: neutron.no-bridge
    severity: critical
    layer: service
    title: The bridge or interface of a physical network is missing on a host
    pattern: /(?:Bridge|Interface) (?<bridge>\S+) for physical network (?<network>\S+) does not exist/
    hints: [' for physical network ']
    says: '{bridge}, mapped to the physical network {network}, does not exist'
    symptom: The agent ends; instances on this host get no network.
    meaning: The mapping names what this host lacks. `bridge_mappings` takes a bridge of Open vSwitch that you made, not an interface; `physical_interface_mappings` an interface by its name on this host (ens4, not eth1 of the guide). Else it is made later in the boot.
    now:
      - '`ovs-vsctl list-br`; `ip -br link`'
      - '`ovs-vsctl add-br BRIDGE && ovs-vsctl add-port BRIDGE NIC`, then restart the agent'
      - 'If NIC has the address of the host, this cuts you off: work at the console, and move the address to the bridge'
    prevent: Bridges belong to the network configuration of the host, the agent starts after it.
    source: 'neutron: neutron/plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [None req-0f0f1e1e admin] Bridge br-ex for physical network physnet1 does not exist. Agent terminated!
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [None req-0f0f1e1e admin] Mapping physical network physnet1 to bridge br-ex

  - id: neutron.network-not-mapped
    severity: critical
    layer: network
    title: A host has no mapping for a physical network
    pattern: /no bridge for physical_network (?<network>\S+)|No bridge or interface mappings for physical network (?<other>\S+)/
    hints: [no bridge for physical_network, No bridge or interface mappings]
    says: physical network {network}{other} is not mapped on this host
    symptom: Ports of this provider network have no connection here.
    meaning: '`bridge_mappings` (Linux bridge: `physical_interface_mappings`) lacks this name, or spells it differently.'
    now:
      - '`openstack network show NETWORK -c provider:physical_network`'
      - Add `NAME:BRIDGE` in openvswitch_agent.ini, or `NAME:INTERFACE` in linuxbridge_agent.ini; restart the agent
    prevent: The same names of physical networks on all hosts.
    source: 'neutron: ovs_neutron_agent.py and linuxbridge_neutron_agent.py under neutron/plugins/ml2/drivers'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [-] Cannot provision flat network for net-id=3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f - no bridge for physical_network physnet1
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [-] Mapping physical network physnet1 to bridge br-ex

  - id: neutron.mapping-twice
    severity: critical
    layer: service
    title: A network, bridge or interface stands twice in the mappings
    pattern: '/(?:Value|Key) (?<name>\S{1,60}) in mapping: ''[^'']{1,130}'' not unique/'
    hints: [" in mapping: '"]
    instead: [neutron.mapping-refused]
    says: '{name} stands twice in the mappings'
    symptom: The agent ends at its start.
    meaning: Each physical network has one bridge or interface, and each of those one network.
    now:
      - For several VLANs on one card keep one mapping and make networks of the type vlan; for a second flat network use a second bridge
    prevent: One pair for each card.
    source: 'Neutron: plugins/ml2/drivers/mech_sriov/agent/common/config.py'
    audit: [NE01]
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] ValueError: Value br-ex in mapping: 'physnet2:br-ex' not unique"
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] bridge_mappings: physnet1:br-ex'

  - id: neutron.mapping-refused
    severity: critical
    layer: network
    title: A list of networks in the configuration of Neutron is wrongly written
    pattern: '/Parsing (?<option>\w+) failed: (?<why>[^\n]{1,120}?)\.? Agent terminated|Failed to parse (?<range>network_vlan_ranges)|Invalid network VLAN range: (?<other>''[^'']*'')|Parsing \w{1,40}_mappings failed|ValueError: Invalid mapping: ''|Failed to parse (?<tunnels>vni_ranges|tunnel_id_ranges)|Invalid network tunnel range: /'
    hints:
      - Failed to parse vni_ranges
      - Failed to parse tunnel_id
      - Invalid network tunnel range
      - _mappings failed
      - 'Invalid mapping: '
      - Agent terminated
      - Failed to parse network_vlan_ranges
      - Invalid network VLAN range
    says: 'a list of networks ({option}{range}{tunnels}) is wrongly written: {why}{other}'
    symptom: 'neutron-server or the agent does not start: no port is made.'
    meaning: 'A mapping is NETWORK:BRIDGE, a range NETWORK:FIRST:LAST, with numbers from 1 (VLANs: to 4094) and the smaller first. Each physical network has one interface or bridge, and each interface one network: none may stand there twice. vxlan and gre are no physical networks and need none.'
    now:
      - 'physical_interface_mappings and bridge_mappings: `NAME:INTERFACE,NAME:INTERFACE`'
      - 'network_vlan_ranges: `NAME:FIRST:LAST`, or `NAME` alone; a number alone is none. vni_ranges: `FIRST:LAST`'
      - Restart neutron-server, or the agent
    prevent: The same names on all hosts, each with its own interface.
    hastack: '`hastack audit /etc/neutron`'
    source: 'neutron: plugins/common/utils.py; neutron_lib.utils.helpers.parse_mappings()'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron [-] Failed to parse vni_ranges. Service terminated!
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Parsing bridge_mappings failed: Invalid mapping: 'br-ex'."
      - "2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 admin] Parsing bridge_mappings failed: Missing key in mapping: ':br-a'. Agent terminated!"
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 admin] Agent terminated by signal 15

  - id: neutron.bridge-without-card
    severity: warning
    layer: service
    title: A provider bridge has no physical port
    pattern: /Bridge \S{1,20} does not have a physical port connected/
    hints: [' does not have a physical port connected']
    says: a provider bridge has no physical port
    symptom: Its networks end at this host.
    meaning: The bridge of the mapping holds only the patch port of the agent.
    now:
      - '`ovs-vsctl add-port BRIDGE CARD`; an address on that card stops working, so move it to the bridge from the console'
    prevent: Put the port into the network files.
    source: 'Neutron: plugins/ml2/drivers/openvswitch/agent/extension_drivers/qos_driver.py'
    audit: [NW27]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Bridge br-ex does not have a physical port connected
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Mapping physical network physnet1 to bridge br-ex

  - id: neutron.card-not-bridged
    severity: warning
    layer: service
    title: The Linux bridge agent cannot take its interface
    pattern: /Unable to add (?<nic>[\w.-]{1,15}) to (?<bridge>brq[\da-f-]{1,11})|already a member of a bridge; can't \w{3,7} it to bridge brq/
    hints: [' to brq', already a member of a bridge]
    instead: [network.not-enslaved]
    vague: true
    says: '{nic} cannot be put into {bridge}'
    symptom: The provider network does not reach this host.
    meaning: 'Mostly the interface is in another bridge or a bond already: one of the host, or a brq bridge left from a deleted network. Else it is a bridge itself, or wireless.'
    now:
      - '`ip -br link show NIC; bridge link`'
      - destructive: <<risk.traffic>>
        do: Remove the old bridge if it has no tap device and no address of the host (`ip link delete brqOLD`), or map an interface that is free; restart the agent
    prevent: Give Neutron an interface of its own.
    source: 'neutron (Yoga): plugins/ml2/drivers/linuxbridge/agent/linuxbridge_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to add ens4 to brq7c1e02aa-5b
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to add rule to chain

  - id: neutron.no-external-bridge
    severity: critical
    layer: network
    title: The L3 agent looks for a bridge that is not there
    pattern: /The external network bridge '(?<bridge>[^']+)' does not exist/
    hints: [The external network bridge]
    instead: [neutron.no-integration-bridge]
    says: the external bridge {bridge} does not exist
    symptom: No router is set up on this host.
    meaning: The old option `external_network_bridge` names a bridge that this host lacks.
    now:
      - Leave `external_network_bridge =` empty in l3_agent.ini and use `bridge_mappings`; restart the agent
    prevent: 'Drop the option: later releases do not have it.'
    source: 'neutron (Queens): neutron/agent/l3/agent.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent.l3.agent [-] The external network bridge 'br-ex' does not exist
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.agent.l3.agent [-] L3 agent started

  - id: neutron.link-down
    severity: warning
    layer: network
    title: The external bridge or its interface is down
    pattern: '/\b(?<nic>(?!tap|qv[ob]|vnet)[\w.-]{1,15})(?:@\w{1,15})?: <BROADCAST,MULTICAST(?:,PROMISC)?> mtu \d{1,5} qdisc \w{1,12} master ovs-system state DOWN|error receiving Ethernet packet on (?<port>(?:eth|en|em|bond)[\w.-]{1,13}): Network is down/'
    hints: [master ovs-system state DOWN, error receiving Ethernet packet]
    says: '{nic}{port} is a port of the switch and was never set up'
    symptom: Floating addresses and provider networks do not answer.
    meaning: Open vSwitch does not bring the interfaces of its bridges up. One without an address is left down at boot unless the network configuration names it.
    now:
      - '`ip link set NIC up`'
      - Name it without an address in netplan, NetworkManager or /etc/network/interfaces
    prevent: Reboot once before the host gets instances.
    source: 'iproute2; Open vSwitch: lib/netdev-linux.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 3: ens4: <BROADCAST,MULTICAST> mtu 1500 qdisc noop master ovs-system state DOWN group default qlen 1000'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 3: ens4: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq master ovs-system state UP'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 4: ovs-system: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN'

  - id: neutron.bridge-down
    severity: info
    layer: network
    title: The external bridge is down
    pattern: '/(?:^|\d: )(?<bridge>br-(?:ex|provider))(?:: <BROADCAST,MULTICAST> mtu \d{1,5} qdisc \w{1,12} state| {2,20}) ?DOWN\b/'
    hints: ['br-ex: <', 'br-provider: <', 'br-ex  ', 'br-provider  ']
    says: '{bridge} is down and carries no address of the host'
    symptom: If the host has its address on an interface in this bridge, it is cut off. Else nothing is wrong.
    meaning: 'A bridge without an address may be down and still carry the traffic of instances. It matters if the address of the host is on an interface that became a port of the bridge: that address no longer works.'
    now:
      - '`ovs-vsctl list-ports BRIDGE`; if one has an address, move the address and the default route to the bridge, or use a second interface'
      - 'From the console: `ip address flush dev NIC; ip address add ADDRESS/BITS dev BRIDGE; ip link set BRIDGE up; ip route add default via GATEWAY`'
    prevent: Write the same into the network configuration of the host.
    source: https://github.com/puppetlabs-toy-chest/puppetlabs-openstack/issues/176
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 5: br-ex: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN group default'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 6: br-int: <BROADCAST,MULTICAST> mtu 1500 qdisc noop state DOWN group default'

  - id: neutron.ping-unreachable
    severity: info
    layer: network
    title: Nobody answers for an address
    pattern: '/From \S{1,60}(?: \([\d.]{7,15}\))?:? icmp_seq=\d{1,6} Destination Host Unreachable/'
    hints: [Destination Host Unreachable]
    says: a ping ends with Destination Host Unreachable
    symptom: 'If it is a floating address, a router or its gateway: the external network does not work.'
    meaning: 'ARP gets no answer. For Neutron: br-ex has no physical interface or is not in the bridge mappings; the network is flat and the switch tags it, or the reverse; or the host is a virtual machine that may not use foreign MAC addresses (promiscuous mode). From the router itself: the instance has no address.'
    now:
      - '`ovs-vsctl list-ports br-ex`; `tcpdump -eni NIC arp` while you ping'
      - 'An interface that became a port of br-ex: move its address to the bridge, from the console'
      - 'Hosts that are virtual machines: allow promiscuous mode (VMware: forged transmits too), or switch port security off in the cloud below'
    prevent: Ping the gateway of a router before users get the network.
    source: https://github.com/dguerri/vagrant-ansible-openstack/issues/17; https://github.com/puppetlabs-toy-chest/puppetlabs-openstack/issues/176
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] From 192.0.2.11 icmp_seq=1 Destination Host Unreachable
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 64 bytes from 192.0.2.1: icmp_seq=1 ttl=64 time=0.1 ms'

  - id: neutron.ping-lost
    severity: info
    layer: network
    title: A ping gets no answer at all
    pattern: /\d packets transmitted, 0 (?:packets )?received, 100(?:\.0)?% packet loss/
    hints: [' 100% packet loss', ' 100.0% packet loss']
    says: all pings are lost
    symptom: 'If it goes to or from an instance: it cannot be used.'
    meaning: 'To an instance: the default security group lets in neither ICMP nor SSH. From one: its router has no gateway, or the way back is missing (with DevStack and Packstack: NAT on the host). From a second address in an instance: port security drops it.'
    now:
      - '`openstack security group rule create --protocol icmp GROUP`; the same with `--protocol tcp --dst-port 22`'
      - '`openstack router show ROUTER -c external_gateway_info`; `openstack port set --allowed-address ip-address=ADDRESS PORT`'
    prevent: Make a security group for ping and SSH in each project.
    source: 'Neutron installation guide: security group rules; ping(8)'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 3 packets transmitted, 0 received, 100% packet loss, time 2040ms
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 3 packets transmitted, 3 received, 0% packet loss, time 2003ms
