# VXLAN and GRE tunnels of Neutron, and their MTU.

signatures:
  - id: neutron.tunnel-address
    severity: critical
    layer: service
    title: The tunnel address of a host is not set, or not on it
    pattern: "/Tunneling can(?:'t|not) be enabled with(?:out a valid| invalid|out the) local_ip(?: '(?<address>[^']*)')?|Invalid (?:Tunnel|VXLAN).* local_ip/i"
    hints: [unneling can't be enabled, unneling cannot be enabled]
    says: local_ip {address} is not set to an address of this host
    symptom: The agent ends; instances on this host get no network.
    meaning: local_ip is missing, was copied from another host, or its interface comes up later; the agent needs it as soon as tunnel_types is set, or with Linux bridge `enable_vxlan`, which is on by default.
    now:
      - '`ip -brief address`'
      - "`[ovs] local_ip` in openvswitch_agent.ini (Linux bridge: `[vxlan] local_ip`): this host's own address; only VLANs in use: an empty `tunnel_types`"
    prevent: Let a tool write local_ip per host.
    source: 'neutron: neutron/plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [None req-0f0f1e1e admin] Tunneling can't be enabled with invalid local_ip '10.0.0.9'. IP couldn't be found on this host's interfaces.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [None req-0f0f1e1e admin] Agent initialized successfully, now running... '

  - id: neutron.tunnel-address-taken
    severity: warning
    layer: network
    title: Two hosts claim one address for their tunnels
    pattern: /Tunnel IP (?<address>\S{1,45}) in use with host (?<peer>[\w.-]{0,120}\w)|Tunnel IP value needed by the ML2 plugin/
    hints: ['Tunnel IP ']
    says: the tunnel address {address} belongs to {peer}
    symptom: Instances on this host reach no others.
    meaning: '`local_ip` was copied from another host or is empty; or the host was renamed, and the old name holds the address.'
    now:
      - '`grep -r ^local_ip /etc/neutron`: give each host its own'
      - 'Renamed: put the old `host` back; or dump the database and delete the row of this address in ml2_vxlan_endpoints or ml2_gre_endpoints. Deleting the agent leaves that row'
    prevent: '`local_ip` from the facts of each host.'
    source: 'neutron: plugins/ml2/drivers/type_tunnel.py'
    audit: [OS32]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Invalid input for operation: Tunnel IP 192.0.2.7 in use with host cmp1.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Tunnel IP 192.0.2.7 added

  - id: neutron.tunnel-family
    severity: critical
    layer: service
    title: A tunnel address is of another IP version than the server expects
    pattern: /Tunnel IP version does not match ML2 overlay_ip_version/
    hints: [Tunnel IP version does not match]
    says: local_ip and overlay_ip_version differ in IP version
    symptom: Instances on this host reach no other host.
    meaning: '`local_ip` of the agent is IPv6 and `[ml2] overlay_ip_version` is 4, the default, or the reverse.'
    now:
      - Set `overlay_ip_version` in ml2_conf.ini, or `local_ip` on the host; restart both
    prevent: One IP version for all tunnels.
    source: 'neutron: neutron/plugins/ml2/drivers/type_tunnel.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.rpc [-] Invalid input for operation: Tunnel IP version does not match ML2 overlay_ip_version: 4, host: cmp1, tunnel_ip: fd00::1.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.drivers.type_tunnel [-] Tunnel IP 10.0.0.5 was used by host a and will be assigned to b

  - id: neutron.tunnel-ends-unfit
    severity: warning
    layer: service
    title: The agent cannot make a tunnel between two addresses
    pattern: '/(?:IP version mismatch|Invalid local or remote IP), cannot create tunnel: local_ip=(?<own>\S{0,45}) remote_ip=(?<peer>\S{0,45})/'
    hints: ['cannot create tunnel: local_ip']
    says: no tunnel from {own} to {peer}
    symptom: Instances here do not reach those on that host.
    meaning: '`local_ip` is IPv4 on one host and IPv6 on the other, or one of them is no address. The server also hands out addresses that a host had before.'
    now:
      - Compare `local_ip` of both agents; `openstack network agent show ID` has it as tunneling_ip
    prevent: One IP version for all tunnels.
    source: 'neutron: neutron/plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] IP version mismatch, cannot create tunnel: local_ip=10.0.0.5 remote_ip=fd00::6'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO neutron.agent [-] Agent tunnel out of sync with plugin!

  - id: neutron.tunnel-type-foreign
    severity: warning
    layer: service
    title: A host announces a type of tunnel that the other side does not have
    pattern: '/tunnel_type \w{1,10} not supported by agent|Network type value \w{1,10} not supported, host: |No tunnel_type specified, cannot create tunnels/'
    hints:
      - ' not supported by agent'
      - ' not supported, host: '
      - No tunnel_type specified, cannot create tunnels
    says: a host announces a type of tunnel that the other side does not have
    symptom: There is no tunnel between these hosts.
    meaning: '`tunnel_types` differs between the agents, or names a type that is not in `type_drivers` of the server.'
    now:
      - Write the same `tunnel_types` on all hosts, and that type in type_drivers; restart them
    prevent: Change the type everywhere at once.
    source: 'Neutron: plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py, plugins/ml2/drivers/type_tunnel.py'
    audit: [NE05]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] tunnel_type gre not supported by agent
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] tunnel_types = vxlan

  - id: neutron.tunnels-off
    severity: critical
    layer: network
    title: A host is given a tunnel network and has tunnels switched off
    pattern: /Cannot provision (?<type>\w+) network for net-id=\S+ - tunneling disabled|Unable to add vxlan interface for network/
    hints: [tunneling disabled, Unable to add vxlan interface]
    says: tunnels are off on this host
    symptom: Instances here get no address and reach no other host.
    meaning: '`[agent] tunnel_types` is empty in openvswitch_agent.ini; with Linux bridge `[vxlan] enable_vxlan` is false, or the agent found no way to run VXLAN at its start.'
    now:
      - Set `tunnel_types = vxlan` (or `enable_vxlan = true`) and `local_ip`; restart the agent
    prevent: The same tunnel settings on all hosts.
    source: 'neutron: ovs_neutron_agent.py and linuxbridge_neutron_agent.py under neutron/plugins/ml2/drivers'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [-] Cannot provision vxlan network for net-id=3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f - tunneling disabled
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [-] Assigning 1 as local vlan for net-id=3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f

  - id: neutron.agent-settings
    severity: critical
    layer: service
    title: The agent refuses its settings for tunnels
    pattern: '/Invalid tunnel type specified: (?<type>\S{1,30})|underlays require L2-pop to be enabled|Invalid VXLAN Group: /'
    hints: [Invalid tunnel type specified, require L2-pop to be, Invalid VXLAN Group]
    says: the agent refuses its tunnels ({type})
    symptom: The agent does not start; ports of this host are not bound.
    meaning: '`tunnel_types` takes vxlan, gre or geneve only. Distributed routers need `l2_population = true`, and l2population in `mechanism_drivers`. `vxlan_group` must be a multicast address.'
    now:
      - Correct the file of the agent, and restart it
    prevent: '`hastack audit` before the restart.'
    source: 'neutron: ovs_neutron_agent.py; linuxbridge_neutron_agent.py of Queens'
    audit: [OS90, OS96]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Invalid tunnel type specified: vlan'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] ValueError: DVR deployments for VXLAN/GRE/Geneve underlays require L2-pop to be enabled, in both the Agent and Server side.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Tunnel type vxlan

  - id: neutron.tunnel-port
    severity: critical
    layer: network
    title: Open vSwitch does not make a tunnel or patch port
    pattern: /Failed to set-up (?<type>\w+) tunnel port to (?<peer>\S+)|Failed to create OVS patch port/
    hints: ['Failed to set-up ', Failed to create OVS patch port]
    says: 'a tunnel or patch port cannot be made: {peer}'
    symptom: Instances do not reach those behind this tunnel; without the patch port, no other host.
    meaning: Another device holds the UDP port of VXLAN, an old tunnel to the same address is left, or ovs-vswitchd does not run, or without kernel modules that fit it and the kernel.
    now:
      - '`ovs-vsctl --columns=name,error find interface ofport=-1`: the reason'
      - '`ip -d link show type vxlan`: devices of Linux bridge or of a container network on port 4789'
    prevent: One program for VXLAN on a host, or another `vxlan_udp_port`.
    source: 'neutron: neutron/plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [-] Failed to set-up vxlan tunnel port to 10.0.1.12
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [-] Agent tunnel out of sync with plugin!

  - id: neutron.no-vxlan-mode
    severity: critical
    layer: service
    title: The Linux bridge agent finds no way to run VXLAN
    pattern: /VXLAN network unsupported|VXLAN muticast group\(s\) must be provided|Linux kernel vxlan module and iproute2/
    hints: [Linux kernel vxlan module, VXLAN network unsupported, VXLAN muticast group]
    says: VXLAN works neither with unicast nor with multicast
    symptom: The agent ends at its start, or runs without VXLAN.
    meaning: '`l2_population` is off and `vxlan_group` is empty, or the kernel lacks the module `vxlan`.'
    now:
      - 'Under [vxlan]: `l2_population = true`, with `l2population` in `mechanism_drivers`; or `vxlan_group = 239.1.1.1`'
      - '`modprobe vxlan`; start the agent'
    prevent: The same mode on all hosts.
    source: 'neutron (Yoga): linuxbridge_neutron_agent.py; neutron-lib: neutron_lib/exceptions/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.linuxbridge [-] VxlanNetworkUnsupported: VXLAN network unsupported.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG neutron.plugins.ml2.drivers.linuxbridge [-] Using multicast_flooding VXLAN mode

  - id: neutron.segment-held
    severity: critical
    layer: network
    title: Another interface of the host has the VLAN or VXLAN number
    pattern: /Unable to create (?<type>VLAN|VXLAN) interface for (?:VLAN ID|VNI) (?<number>\d+) because it is in use/
    hints: [because it is in use by another interface]
    says: '{type} {number} is held by another interface'
    symptom: This network does not work on this host.
    meaning: The host has an interface of its own with this number, under a name that the Linux bridge agent does not expect.
    now:
      - '`ip -d link show | grep -B2 "id NUMBER "`'
      - Remove that interface only if it is left over and carries no address of the host; else give the network another number
    prevent: Keep the numbers of the host out of `network_vlan_ranges` and `vni_ranges`.
    source: 'neutron (Yoga): neutron/plugins/ml2/drivers/linuxbridge/agent/linuxbridge_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.linuxbridge.agent.linuxbridge_neutron_agent [-] Unable to create VLAN interface for VLAN ID 100 because it is in use by another interface.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG neutron.plugins.ml2.drivers.linuxbridge.agent.linuxbridge_neutron_agent [-] Creating subinterface eth1.100 for VLAN 100 on interface eth1

  - id: neutron.l2pop-without-agent
    severity: warning
    layer: service
    title: l2population finds no living agent for a host
    pattern: /Unable to retrieve active L2 agent on host|Unable to retrieve the agent ip, check the agent configuration/
    hints:
      - Unable to retrieve active L2 agent on host
      - Unable to retrieve the agent ip, check the agent configuration
    says: l2population finds no living agent for a host
    symptom: 'No tunnels are made to this host: its instances get no address.'
    meaning: Its agent is dead, has another `host` than its ports, or reports no local_ip since its tunnels are off. For hosts that have no such agent (bare metal, OVN) the line does no harm.
    now:
      - '`openstack network agent list --host HOST`; set local_ip and tunnel_types there, and restart it'
      - With OVN or without tunnels, take l2population out of `mechanism_drivers`
    prevent: One host name for Nova and all agents.
    source: 'Neutron: plugins/ml2/drivers/l2pop/mech_driver.py; Neutron 2014.1: plugins/ml2/drivers/l2pop/mech_driver.py'
    audit: [NE14]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Unable to retrieve active L2 agent on host cmp1
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Agent on host cmp1 is alive

  - id: neutron.tunnel-rejected
    severity: warning
    layer: network
    title: A capture shows that a host rejects packets
    pattern: '/ICMP (?:host (?<peer>[\d.]{7,15}) unreachable - admin prohibited|(?<other>[\d.]{7,15}) (?:udp port (?:4789|8472|6081|vxlan|otv|geneve)|protocol 47(?: port \d{1,5})?) unreachable)/'
    hints:
      - unreachable - admin prohibited
      - udp port 4789 un
      - udp port 8472 un
      - udp port 6081 un
      - udp port vxlan un
      - udp port otv un
      - udp port geneve un
      - 'protocol 47 '
    says: '{peer}{other} rejects the packets'
    symptom: 'With tunnels: instances get no address, and do not reach those on other hosts.'
    meaning: 'Admin prohibited: firewalld or a last REJECT rule of iptables on that host. Port unreachable: it has no tunnel on this port; Linux bridge uses UDP 8472, Open vSwitch 4789, OVN 6081.'
    now:
      - 'There: `iptables -S | grep REJECT`, `firewall-cmd --list-all`'
      - Open the UDP port of the tunnels (for GRE protocol 47) between all hosts
    prevent: Open the tunnel port when a host is added.
    source: tcpdump
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IP 192.0.2.31 > 192.0.2.11: ICMP host 192.0.2.31 unreachable - admin prohibited, length 100'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IP 192.0.2.31 > 192.0.2.11: ICMP 192.0.2.31 udp port 4789 unreachable, length 100'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IP 192.0.2.31 > 192.0.2.11: ICMP 192.0.2.31 udp port 53 unreachable, length 100'

  - id: neutron.mtu
    severity: warning
    layer: network
    title: A network wants larger packets than there is room for
    pattern: '/Requested MTU is too big, maximum is (?<most>\d+)|(?:Invalid|[Uu]nable to set) MTU.{0,80}|dropped over-mtu packet: (?<size>\d+) > (?<room>\d+)|failed to set MTU for network device \S{1,20} Invalid argument|Frag needed and DF set \(mtu = \d{1,5}\)|ping: (?:local error|sendmsg): [Mm]essage too long/'
    hints:
      - Frag needed and DF set
      - essage too long
      - failed to set MTU for network
      - Requested MTU is too big
      - ' MTU'
      - dropped over-mtu packet
    says: packets are too large for {most}{room} bytes
    symptom: Small requests work, large answers hang.
    meaning: 'VXLAN takes 50 bytes of each packet, Geneve 58: instances have to know, or the network below has to carry more. Ping works then, and SSH or downloads hang. Docker in an instance needs the smaller MTU too.'
    now:
      - '`ping -M do -s 1472 HOST` between the tunnel addresses: what passes?'
      - '`global_physnet_mtu` in neutron.conf: what the network really carries; `openstack network set --mtu N NET`, then renew DHCP in instances'
    prevent: Jumbo frames (9000) on all switches and interfaces of the tunnel network, or none.
    source: 'neutron: neutron/plugins/ml2/plugin.py; Open vSwitch: lib/netdev-linux.c'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] Requested MTU is too big, maximum is 1450
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] The MTU is 1450

  - id: neutron.tunnel-too-large
    severity: critical
    layer: network
    title: A tunnel network is larger than the interface below it
    pattern: /Provided MTU value (?<mtu>\d+) for VNI \d+ is too high according to physical device (?<nic>\S+)/
    hints: [is too high according to physical device]
    says: MTU {mtu} does not fit through {nic}
    symptom: This network does not work on this host.
    meaning: '`global_physnet_mtu` or `path_mtu` promise more than the interface of `local_ip` carries. VXLAN needs 50 bytes of its own.'
    now:
      - '`ip link show INTERFACE`; raise its MTU if the switches allow it'
      - Or `openstack network set --mtu 1450 NETWORK`
    prevent: '`path_mtu` equal to the smallest MTU between the hosts.'
    source: 'neutron (Yoga): neutron/plugins/ml2/drivers/linuxbridge/agent/linuxbridge_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.linuxbridge.agent.linuxbridge_neutron_agent [-] Provided MTU value 8950 for VNI 12 is too high according to physical device eth1 MTU=1500.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.agent.linux.interface [-] No MTU configured for port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f
