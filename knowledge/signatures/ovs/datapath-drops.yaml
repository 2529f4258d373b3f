# Packets and flows that the datapath of Open vSwitch drops.

signatures:
  - id: ovs.loop
    severity: warning
    layer: network
    title: Open vSwitch gives up a packet after thousands of steps
    pattern: /over (?<steps>\d+) resubmit actions on bridge (?<bridge>\S+)/
    hints: [resubmit actions on bridge]
    says: a packet on {bridge} takes more than {steps} steps
    symptom: Some packets, often broadcasts, get lost.
    meaning: A loop of bridges or patch ports, or a network with so many ports that a broadcast is too long.
    now:
      - '`ovs-vsctl show`: one way only from br-int to each physical network'
      - 'OVN: fewer ports in the network, or `ovn-nbctl set logical_switch NAME other_config:broadcast-arps-to-all-routers=false`'
    prevent: Networks of some hundred ports.
    source: 'Open vSwitch: ofproto/ofproto-dpif-xlate.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ofproto_dpif_xlate|WARN|over 4096 resubmit actions on bridge br-int while processing arp
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br-int: added interface br-int on port 65534'

  - id: ovs.recirculation-limit
    severity: warning
    layer: network
    title: The kernel drops packets that go round in Open vSwitch
    pattern: '/openvswitch: \S{1,40}: (?:deferred action limit reached, drop|recursion limit reached)/'
    hints: [deferred action limit reached, recursion limit reached]
    says: packets pass the datapath too often and are dropped
    symptom: Mostly none; on gateways some packets are lost.
    meaning: 'With OVN: packets to the external address of a router that belong to no connection are sent round by its NAT rules. Else a loop between bridges or tunnels.'
    now:
      - Is it on gateway hosts only? Then upgrade OVN; `ovs-dpctl dump-flows | grep recirc` shows the addresses
    prevent: Current releases of the stable branch.
    source: https://github.com/ovn-org/ovn/issues/153
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: openvswitch: ovs-system: deferred action limit reached, drop recirc action'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: openvswitch: Open vSwitch switching datapath'

  - id: ovs.too-many-passes
    severity: warning
    layer: network
    title: Packets pass the datapath too often and are dropped
    pattern: /over max translation depth \d+|Max recirculation depth exceeded/
    hints: [over max translation depth, Max recirculation depth exceeded]
    says: packets go round in the switch and are dropped
    symptom: Some traffic is lost; ovs-vswitchd is busy.
    meaning: 'A loop: two bridges joined twice by patch ports, or routers that send a packet to each other.'
    now:
      - '`ovs-vsctl show`: patch ports that are there twice or left over'
      - '`ovs-appctl ofproto/trace BRIDGE FLOW` with the flow of the message'
    prevent: No patch ports by hand on bridges of Neutron.
    source: 'ovs: ofproto/ofproto-dpif-xlate.c, lib/dpif-netdev.c'
    atLeast: 3
    matches:
      - |
        2026-11-21T12:03:04.123Z|00012|dpif_netdev(pmd-c03/id:8)|WARN|Packet dropped. Max recirculation depth exceeded.
        2026-11-21T12:03:04.123Z|00012|dpif_netdev(pmd-c03/id:8)|WARN|Packet dropped. Max recirculation depth exceeded.
        2026-11-21T12:03:04.123Z|00012|dpif_netdev(pmd-c03/id:8)|WARN|Packet dropped. Max recirculation depth exceeded.
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ofproto_dpif|INFO|system@ovs-system: Datapath supports recirculation'

  - id: ovs.packets-lost
    severity: warning
    layer: network
    title: Open vSwitch cannot follow new connections
    pattern: '/lost packet on (?:port channel \d+ of )?handler \d+|Number of datapath flows \(\d+\) twice as high|upcall: datapath flow limit reached|datapath reached the dynamic limit of (?<limit>\d+) flows/'
    hints:
      - datapath flow limit reached
      - 'lost packet on '
      - Number of datapath flows
      - datapath reached the dynamic limit
    says: Open vSwitch is overrun by new connections
    symptom: New connections of instances on this host are slow or fail.
    meaning: An instance scans or is attacked, or packets go round in a loop. Or ovs-vswitchd gets too little processor time on a busy host or under the CPU limit of its container.
    now:
      - '`ovs-appctl upcall/show; ovs-appctl dpif-netlink/dispatch-mode`; `top -H`'
      - "Whose: `ovs-dpctl dump-flows | grep -o 'in_port([0-9]*)' | sort | uniq -c | sort -n | tail -3`"
    prevent: QoS limits for instances; no loops through two ports of one switch.
    source: 'Open vSwitch: ofproto/ofproto-dpif-upcall.c, lib/dpif-netlink.c'
    atLeast: 2
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ofproto_dpif_upcall(handler1)|WARN|upcall: datapath flow limit reached'
      - '2026-11-21T12:03:04.123Z|00012|dpif_netlink(handler1)|WARN|system@ovs-system: lost packet on handler 1'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpif_netlink|INFO|Datapath dispatch mode: per-cpu'

  - id: ovs.flows-checked-slowly
    severity: warning
    layer: network
    title: Open vSwitch needs seconds to go through its cached flows
    pattern: /Spent an unreasonably long (?<time>\d{1,9})ms dumping flows/
    hints: [ms dumping flows]
    says: one pass over the cached flows takes {time} ms
    symptom: Open vSwitch caches fewer flows; new connections are slow or lose packets.
    meaning: 'There are very many flows, as when an instance scans or is attacked, or the revalidator threads get too little processor time: a busy host, or the CPU limit of a container.'
    now:
      - '`ovs-appctl upcall/show`: flows and their limit; `top -H -p $(pidof ovs-vswitchd)`'
    prevent: Cores that instances do not use; no tight CPU limit for ovs-vswitchd.
    source: 'Open vSwitch: ofproto/ofproto-dpif-upcall.c'
    atLeast: 2
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ofproto_dpif_upcall(revalidator7)|WARN|Spent an unreasonably long 2500ms dumping flows
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|timeval|WARN|Unreasonably long 1200ms poll interval (3ms user, 0ms system)

  - id: ovs.kernel-lacks-action
    severity: warning
    layer: network
    title: The datapath of the kernel refuses flows
    pattern: '/system@ovs-system: (?:failed to put\[\w+\]|execute .{1,600}? failed) \((?<why>Invalid argument|Operation not supported)\)/'
    hints: ['system@ovs-system: ']
    says: 'the kernel refuses a flow: {why}'
    symptom: 'Some traffic is slow or is dropped: often NAT, security groups or load balancers.'
    meaning: The module of the kernel is older than Open vSwitch, or lacks connection tracking or NAT. Single lines come from odd packets.
    now:
      - '`dmesg | grep openvswitch`; `ovs-appctl dpif/show-dp-features br-int`; `modinfo openvswitch`'
    prevent: A kernel that the release table of Open vSwitch names for these features.
    source: 'Open vSwitch: lib/dpif.c, Documentation/faq/releases.rst; https://github.com/ovn-kubernetes/ovn-kubernetes/issues/855'
    atLeast: 3
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpif(handler2)|WARN|system@ovs-system: failed to put[create] (Invalid argument) ufid:1a2b'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpif(handler2)|WARN|system@ovs-system: failed to put[modify] (No such file or directory) ufid:1a2b'

  - id: ovs.offload-refused
    severity: warning
    layer: network
    title: A card does not take a flow that was to be offloaded
    pattern: '/failed to offload flow: /'
    hints: ['failed to offload flow: ']
    says: a card does not take a flow that was to be offloaded
    symptom: 'The flow is handled by the host: slower, and correct.'
    meaning: The card is not in switchdev mode, hw-tc-offload is off, or it cannot do an action of this flow.
    now:
      - '`devlink dev eswitch show pci/ADDRESS`; `ethtool -K CARD hw-tc-offload on`'
      - Without such a card remove `other_config:hw-offload` and restart
    prevent: Offload only on cards that are made for it.
    source: 'Open vSwitch: lib/dpif-offload-tc.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpif_netlink|ERR|failed to offload flow: Operation not supported: eth0'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|netdev_offload|INFO|netdev: Flow API Enabled'

  - id: ovs.packet-too-big
    severity: warning
    layer: network
    title: The userspace datapath drops packets above the MTU of a port
    pattern: '/(?<port>[\w.-]{1,40}): (?:Dropped packet: Too big\. GRO\/TSO enabled|Too big size \d+ max_packet_len)/'
    hints: ['Dropped packet: Too big', ': Too big size ']
    says: Open vSwitch drops large packets at {port}
    symptom: Ping works; metadata, TLS or copies hang.
    meaning: With DPDK or datapath_type=netdev the port has a smaller MTU than its network, as the tap of the metadata agent; or the kernel hands it segments that it has joined.
    now:
      - '`ovs-vsctl get Interface PORT mtu` against `openstack network show NETWORK -c mtu`; `ovs-vsctl set Interface PORT mtu_request=MTU`'
      - '`ethtool -K PORT tso off gso off gro off`, on both ends of a veth pair'
    prevent: One MTU on all ports of a network.
    source: 'Open vSwitch: lib/netdev-linux.c, lib/netdev-dpdk.c; https://github.com/vexxhost/atmosphere/issues/949'
    matches:
      - '2026-11-21T12:03:04.123Z|00042|netdev_linux|WARN|tap0a1b2c3d-40: Dropped packet: Too big. GRO/TSO enabled?'
    nearMisses:
      - "2026-11-21T12:03:04.123Z|00042|netdev_afxdp|ERR|eth1: Too big 'n_rxq' (40 > 32)."

  - id: ovs.send-fails
    severity: warning
    layer: network
    title: Open vSwitch cannot send through a card
    pattern: '/error sending Ethernet packet on (?<nic>\S{1,20}): (?:Network is down|Message too long|Input\/output error)/'
    hints: ['error sending Ethernet packet on ']
    says: Open vSwitch cannot send through a card
    symptom: Packets through this port are lost.
    meaning: 'The interface is down. With "Message too long" the packet is above its MTU: in the datapath of user space, offloads of the sender make such packets.'
    now:
      - '`ip link set NAME up`; compare the MTUs'
      - 'With datapath_type=netdev: `ethtool -K NAME tso off gso off gro off` on both ends'
    prevent: Bring ports up in the network files.
    source: 'Open vSwitch: lib/netdev-bsd.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|netdev_linux|WARN|error sending Ethernet packet on eth1: Network is down'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|netdev_linux|INFO|ioctl(SIOCGIFHWADDR) on eth1 device failed
