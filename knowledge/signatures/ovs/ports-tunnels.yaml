# Tunnel ports of Open vSwitch and their Geneve options.

signatures:
  - id: ovs.port-lacks-option
    severity: warning
    layer: network
    title: A tunnel or patch port has no other end
    pattern: /type requires valid '(?<option>remote_ip|peer)' argument|No usable peer '(?<other>[^']{1,40})' exists|patch peer must not be self/
    hints: [patch peer must not be self, type requires valid ', No usable peer]
    says: 'a port lacks its other end: {option}{other}'
    symptom: Nothing passes this port.
    meaning: 'A tunnel needs `options:remote_ip`, an address and no name. Patch ports come in pairs that name each other in `options:peer`, on bridges of one `datapath_type`. The peer nonexistent-peer is what the agent of Neutron writes first: it stopped before it had joined the bridges.'
    now:
      - '`ovs-vsctl --columns=name,options,error list Interface`'
      - '`ovs-vsctl set Interface NAME options:peer=OTHER`, or `options:remote_ip=ADDRESS`'
      - 'For ports of Neutron: read the log of the agent, and restart it'
    prevent: Make both ends in one command.
    source: run with Open vSwitch 3.5; https://github.com/openvswitch/ovs-issues/issues/372
    matches:
      - '2026-12-27T12:43:41.248Z|00065|netdev_vport|ERR|pb: patch peer must not be self'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] pa: patch type requires valid 'peer' argument"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: "No usable peer ''to-ex'' exists in ''system'' datapath."'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] added interface patch-int on port 1

  - id: ovs.tunnel-twice
    severity: warning
    layer: network
    title: Two tunnel ports have the same settings
    pattern: '/(?<port>[^\s|]{1,30}): attempting to add tunnel port with same config as port ''(?!ovn-)(?<other>[^'']{1,30})''/'
    hints: [add tunnel port with same config as port]
    says: the tunnel {port} has the same settings as {other}
    symptom: The second tunnel carries nothing.
    meaning: Type, addresses, key and UDP port must differ between all tunnels of a host, also in different bridges. Often the first one is left from an earlier setup.
    now:
      - '`ovs-vsctl show`; delete the old port, or give each its own `options:key`'
    prevent: One key for each tunnel to the same host.
    source: 'Open vSwitch: ofproto/tunnel.c'
    matches:
      - "2026-11-21T12:03:04.123Z|00012|tunnel|WARN|vx2: attempting to add tunnel port with same config as port 'vx1' (::->192.168.1.2, key=0, dp port=2)"
    nearMisses:
      - "2026-11-21T12:03:04.123Z|00012|tunnel|WARN|ovn-77b9c0-0: attempting to add tunnel port with same config as port 'ovn-90cd12-0' (::->10.0.0.29, key=flow)"

  - id: ovs.tunnel-port-held
    severity: warning
    layer: network
    title: The UDP port of a tunnel is taken
    pattern: '/(?:could not add network device \S{1,30} to ofproto \(|failed to add \S{1,30} as port: )Address already in use/'
    hints: [could not add network device, ' as port: Address already in use']
    says: the UDP port of a tunnel is taken
    symptom: The tunnels of this type carry nothing.
    meaning: Another VXLAN or Geneve interface of the host (flannel, Calico, Docker, the Linux bridge agent) has this port.
    now:
      - '`ip -d link show type vxlan` (or geneve)'
      - 'Remove that one, or use another port on all hosts: `options:dst_port`, with Neutron `vxlan_udp_port`'
    prevent: One overlay for each port.
    source: 'Open vSwitch: vswitchd/bridge.c, lib/dpif.c'
    instead: [ovs.port-not-added]
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpif|WARN|system@ovs-system: failed to add vxlan0 as port: Address already in use'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpif|WARN|system@ovs-system: failed to add vxlan0 as port: Invalid argument'

  - id: ovs.tunnel-without-route
    severity: warning
    layer: network
    title: The datapath of user space has no route for a tunnel
    pattern: /native tunnel routing failed/
    hints: [native tunnel routing failed]
    says: the datapath of user space has no route for a tunnel
    symptom: Nothing goes through the tunnel.
    meaning: With datapath_type=netdev the address of the tunnel must be on a bridge of that type that holds the card, and that bridge must be up.
    now:
      - '`ovs-appctl ovs/route/show`; put the address on that bridge and bring it up'
    prevent: Follow the guide for tunnels in user space.
    source: 'Open vSwitch: ofproto/ofproto-dpif-xlate.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z      >> native tunnel routing failed
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z      -> output to native tunnel

  - id: ovs.tunnel-unknown
    severity: warning
    layer: network
    title: Tunnel packets come from a host that has no tunnel here
    pattern: /receive tunnel port not found/
    hints: [receive tunnel port not found]
    says: tunnel packets of an unknown sender are dropped
    symptom: Instances on two hosts do not reach each other, or only one way.
    meaning: The sender uses another source address than its `local_ip` or `ovn-encap-ip`, or the agent here missed the news of it. A few while ports move are normal.
    now:
      - '`ovs-vsctl show | grep remote_ip`: is `tun_src` of the message there?'
      - 'On the sender: `ip route get THIS-HOST`; if the source is right, restart the agent here'
    prevent: Tunnel addresses in a network of their own.
    source: 'ovs: ofproto/tunnel.c'
    atLeast: 5
    matches:
      - |
        2026-11-21T12:03:04.123Z|00012|tunnel(handler1)|WARN|receive tunnel port not found (arp,tun_id=0x5,tun_src=10.0.1.9,tun_dst=10.0.1.5)
        2026-11-21T12:03:04.123Z|00012|tunnel(handler1)|WARN|receive tunnel port not found (arp,tun_id=0x5,tun_src=10.0.1.9,tun_dst=10.0.1.5)
        2026-11-21T12:03:04.123Z|00012|tunnel(handler1)|WARN|receive tunnel port not found (arp,tun_id=0x5,tun_src=10.0.1.9,tun_dst=10.0.1.5)
        2026-11-21T12:03:04.123Z|00012|tunnel(handler1)|WARN|receive tunnel port not found (arp,tun_id=0x5,tun_src=10.0.1.9,tun_dst=10.0.1.5)
        2026-11-21T12:03:04.123Z|00012|tunnel(handler1)|WARN|receive tunnel port not found (arp,tun_id=0x5,tun_src=10.0.1.9,tun_dst=10.0.1.5)
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br-tun: added interface vxlan-0a000109 on port 3'

  - id: ovs.option-unmapped
    severity: warning
    layer: network
    title: A flow uses an option of Geneve that is not mapped, or is mapped twice
    pattern: /NXFMFC_INVALID_TLV_FIELD|NXTTMFC_ALREADY_MAPPED|NXTTMFC_DUP_ENTRY/
    hints: [NXFMFC_INVALID_TLV_FIELD, NXTTMFC_ALREADY_MAPPED, NXTTMFC_DUP_ENTRY]
    says: a flow uses an option of Geneve that is not mapped, or is mapped twice
    symptom: The flow or mapping is refused.
    meaning: tun_metadata fields need a mapping on the bridge first, and each has one. ovn-controller makes its own on br-int.
    now:
      - '`ovs-ofctl dump-tlv-map BRIDGE`; `ovs-ofctl add-tlv-map BRIDGE "{class=0xffff,type=0,len=4}->tun_metadata0"`'
    prevent: Let one controller own a bridge.
    source: 'ovs-ofctl 3.5, run; Open vSwitch: include/openvswitch/ofp-errors.h'
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (OF1.3) (xid=0x6): NXFMFC_INVALID_TLV_FIELD'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z NXT_TLV_TABLE_REPLY (xid=0x2):'

  - id: ovs.geneve-option-unknown
    severity: warning
    layer: network
    title: A Geneve packet has options that the bridge cannot read
    pattern: /Invalid Geneve tunnel metadata/
    hints: [Invalid Geneve tunnel metadata]
    says: packets from a Geneve tunnel are dropped for their options
    symptom: Traffic from other hosts is lost meanwhile.
    meaning: The option is not, or not yet, mapped on the bridge. With OVN that is so after a start of ovs-vswitchd until ovn-controller has connected to it. Else the sender uses another option or length.
    now:
      - '`ovs-ofctl dump-tlv-map br-int`, against that of the sender'
      - 'Empty with OVN: `ovn-appctl -t ovn-controller connection-status`, and its log'
    prevent: Start ovn-controller together with Open vSwitch.
    source: 'Open vSwitch: ofproto/ofproto-dpif-xlate.c, lib/tun-metadata.c'
    atLeast: 2
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ofproto_dpif_xlate(handler1)|WARN|Invalid Geneve tunnel metadata on bridge br-int while processing icmp,in_port=1
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bridge|INFO|bridge br-int: added interface ovn-ab12cd-0 on port 3'
