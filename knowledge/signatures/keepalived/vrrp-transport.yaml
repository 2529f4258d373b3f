# Keepalived sending adverts by multicast or unicast, and firewalls on the way.

signatures:
  - id: keepalived.cannot-send
    severity: warning
    layer: proxy
    title: Keepalived cannot send its adverts
    pattern: /\((?<vip>[^)]+)\):? send advert error (?<code>\d+) \((?<why>[^)]+)\)|\((?<old>[^)]+)\) Cant send advert to \S+ \((?<reason>[^)]+)\)/
    hints: [Cant send advert to, send advert error]
    # It has given the address up, and tries to say so on the interface that is gone.
    after:
      hints: [Entering FAULT STATE]
      seconds: 1
    says: 'Keepalived cannot send an advert of {vip}{old}: {why}{reason}'
    symptom: If it lasts for three adverts, another host takes the address as well.
    meaning: A firewall of this host drops what it sends (Operation not permitted), or the interface has no address or route.
    now:
      - '`nft list ruleset | grep -i -e vrrp -e output`: allow protocol 112 out and in'
      - '`ip addr show NIC`; unicast: `ip route get PEER`'
    prevent: 'Rules for VRRP in both directions on all members; `vrrp_strict` adds rules of its own: leave it out.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c (vrrp_send_adv)'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Instance(VI_1) Cant send advert to 10.0.0.2 (Network is unreachable)'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[12]: (VI_1): send advert error 1 (Operation not permitted)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[12]: (VI_1) Sending/queueing gratuitous ARPs on eth0 for 10.0.0.9'
      - |-
        Nov 21 12:03:04 ctl1 Keepalived_vrrp[12]: (VI_1) Entering FAULT STATE
        Nov 21 12:03:04 ctl1 Keepalived_vrrp[12]: (VI_1) Cant send advert to 10.0.0.2 (No such device)

  - id: keepalived.no-raw-socket
    severity: critical
    layer: cluster
    title: Keepalived may not send VRRP
    pattern: /can'?t bind to device \S+ errno=1\b|cant open raw socket\. errno=(?:1|13)\b|Error 1 while registering gratuitous ARP shared channel/
    hints: [try to run it as root, cant open raw socket, Error 1 while registering gratuitous]
    says: Keepalived gets no raw socket
    symptom: This host never takes the address.
    meaning: It runs as a user, or in a container without NET_RAW.
    now:
      - Start it as root; a container needs `--cap-add=NET_RAW --cap-add=NET_ADMIN --net=host`
    prevent: One failover after each change of the container.
    source: 'Keepalived: vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Error 1 while registering gratuitous ARP shared channel'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: cant bind to device eth0. errno=1. (try to run it as root)'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: cant open raw socket. errno=1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: cant open raw socket. errno=105'

  - id: keepalived.buffers-full
    severity: warning
    layer: network
    title: The kernel has too little room for Keepalived
    pattern: '/Netlink: Receive buffer overrun|cant do IP_ADD_MEMBERSHIP (?:\S+ )?errno=No buffer space/'
    hints: [Receive buffer overrun, cant do IP_ADD_MEMBERSHIP]
    says: Keepalived ran out of buffers in the kernel
    symptom: It misses changes of interfaces, or some instances hear no adverts.
    meaning: 'Overrun: many interfaces or routes changed at once. IP_ADD_MEMBERSHIP: more interfaces with VRRP than net.ipv4.igmp_max_memberships (20) allows.'
    now:
      - 'Overrun: raise `vrrp_netlink_monitor_rcv_bufs` in global_defs, and net.core.rmem_max'
      - Else raise net.ipv4.igmp_max_memberships; restart Keepalived
    prevent: Few instances, with several addresses each.
    source: 'Keepalived: core/keepalived_netlink.c, vrrp/vrrp_if.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Netlink: Receive buffer overrun on monitor socket - (No buffer space available)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Registering Kernel netlink reflector'

  - id: keepalived.group-not-joined
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot listen for multicast on an interface
    pattern: /cant do IP(?:V6)?_ADD_MEMBERSHIP (?:\S{1,40} )?errno=No such device/
    hints: [errno=No such device]
    says: Keepalived cannot listen for multicast on an interface
    symptom: 'The host hears no adverts: both take the address.'
    meaning: The interface was removed and made anew, as by a restart of the network, or is not there yet.
    now:
      - '`ip -br link`; `systemctl restart keepalived` once it is up'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: cant do IP_ADD_MEMBERSHIP errno=No such device (19)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Error sending gratutious ARP on eth0 for 10.0.0.9'

  - id: keepalived.no-multicast
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The interface has no multicast
    pattern: /interface (?<name>[^\s'"]{1,200}) does not support multicast, specify unicast peers/
    hints: [' does not support multicast, specify unicast peers']
    says: '{name} has no multicast'
    symptom: This host never takes the address.
    meaning: Tunnels such as WireGuard carry none.
    now:
      - Write `unicast_src_ip` and a block `unicast_peer` with the addresses of the other hosts on that interface, one a line
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) interface wg0 does not support multicast, specify unicast peers - disabling'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Configuration error: VRRP instance[VI_1] malformed unicast src address[10.0.0.1/24]. Skipping...'

  - id: keepalived.cast-differs
    severity: warning
    layer: network
    audit: [KA59]
    programs: /keepalived|^docker|^podman/i
    title: One host sends adverts by multicast, the other by unicast
    pattern: /icast packet on (?:un|mult)icast instance/
    hints: ['icast packet on ']
    says: one host sends adverts by multicast, the other by unicast
    symptom: Both hosts take the address.
    meaning: Only one of them has `unicast_peer`. Or another cluster uses this virtual_router_id.
    now:
      - Write `unicast_peer` on all hosts or on none; `tcpdump -ni NIC vrrp` shows the sender
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) discarding multicast packet on unicast instance'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Invalid vrrp checksum'

  - id: keepalived.not-a-peer
    severity: warning
    layer: network
    title: Adverts come from an address that is not in unicast_peer
    pattern: /unicast source address (?<peer>\S+) not a unicast peer/
    hints: [not a unicast peer]
    programs: /keepalived/i
    says: 'adverts of {peer} are dropped: it is not listed'
    symptom: Two hosts may hold the virtual address.
    meaning: The list lacks a member, or the member sends from another of its addresses because unicast_src_ip is not set.
    now:
      - Add the address to `unicast_peer` here, or set `unicast_src_ip` on the sender
      - <<keepalived.reload>>
    prevent: Make the lists of all members from one inventory.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) unicast source address 10.0.0.13 not a unicast peer'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Receive advertisement timeout'

  - id: keepalived.own-address
    severity: warning
    layer: network
    title: Adverts arrive with the address of this host
    pattern: /equal priority advert received from remote host with our IP address/
    hints: [remote host with our IP address]
    programs: /keepalived/i
    says: an advert carries the address of this host
    symptom: Two hosts may hold the virtual address.
    meaning: 'The file was copied with its unicast_src_ip, two hosts have one address, or the network sends the packets back. In a Neutron HA router: its HA port is plugged on two hosts.'
    now:
      - '`grep -A3 unicast_ /etc/keepalived/keepalived.conf` on all members: each has its own address as source, only the others as peers'
      - '`tcpdump -eni INTERFACE vrrp` shows the MAC address of the sender'
    prevent: One source address and one priority for each member.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) WARNING - equal priority advert received from remote host with our IP address.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Master received advert from 10.0.0.12 with same priority 100 but higher IP address than ours'

  - id: keepalived.unicast-address-wrong
    severity: warning
    layer: network
    audit: [KA51, KA47]
    programs: /keepalived|^docker|^podman/i
    title: Keepalived drops a unicast address
    pattern: /malformed unicast src address|and unicast (?:src|peer) address\[[^\]]{0,60}\] MUST be of the same family/
    hints: [malformed unicast src address, ' MUST be of the same family']
    says: Keepalived drops a unicast address
    symptom: The hosts may not hear each other, and each takes the address.
    meaning: It is a name, has a prefix length or is an unfilled variable. Or it is IPv4 in an instance whose addresses are IPv6, or the other way round.
    now:
      - 'Write the bare address, of the family of virtual_ipaddress: `unicast_src_ip 10.0.0.1`'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Configuration error: VRRP instance[VI_1] malformed unicast src address[10.0.0.1/24]. Skipping...'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VI_1 and VI_2 both use VRID 51 with IPv4 on interface eth0'

  - id: keepalived.unicast-alone
    severity: warning
    layer: cluster
    title: Keepalived has nobody to send to
    pattern: /\((?<vip>[^)]+)\) (?:Cannot use unicast without any peers|Unicast instances must have unicast_src_ip)|specified without any unicast peers|malformed unicast peer address/
    hints:
      - without any unicast peers
      - malformed unicast peer
      - Cannot use unicast without
      - Unicast instances must have
    says: '{vip}: unicast without peers'
    symptom: This host never takes the VIP.
    meaning: unicast_src_ip is written and unicast_peer is missing or empty, or it has names in place of addresses.
    now:
      - 'Write `unicast_peer {`, the address of each other host on a line of its own, and `}`: of several in one line only the first counts. Then `systemctl reload keepalived`'
    prevent: The list of peers made from the list of hosts.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA51]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Configuration error: VRRP instance[VI_1] malformed unicast peer address[ctl2]. Skipping...'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Cannot use unicast without any peers - going to fault state'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) using unicast'

  - id: keepalived.source-missing
    severity: critical
    layer: cluster
    title: Keepalived cannot send from unicast_src_ip
    pattern: /bind unicast_src (?<address>\S+) failed/
    hints: [bind unicast_src]
    says: Keepalived cannot use {address} as its source
    symptom: This host does not hear the others, and takes the address beside them or never.
    meaning: 'unicast_src_ip is no address of this host: the file was copied from the other one, it is a public address behind NAT, or the interface got it only after Keepalived started.'
    now:
      - '`ip -br address`; write the own address as unicast_src_ip and the others in unicast_peer'
      - '`systemctl restart keepalived` once the network is up'
    prevent: Start Keepalived after network-online.target.
    source: 'Keepalived: vrrp/vrrp.c; https://github.com/acassen/keepalived/issues/1847'
    audit: [KA13, KA46, KA51]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: bind unicast_src 10.0.0.4 failed 99 - Cannot assign requested address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Assigned address 10.0.0.4 for interface eth0'

  - id: keepalived.no-address
    severity: warning
    layer: cluster
    title: Keepalived has no address to send from
    pattern: '/\((?<vip>[^)]+)\):? entering FAULT state \((?<why>no IPv[46] address for interface|src address not configured)\)|Cannot find an IP address to use for interface(?: (?<nic>\S+))?/i'
    hints: [address for interface), src address not configured), Cannot find an IP address to use]
    says: '{vip}{nic} has no address to send from ({why})'
    symptom: This host does not take the VIP.
    meaning: The interface has no address of its own (a VIP does not count) or had none when Keepalived started, or unicast_src_ip is not an address of this host.
    now:
      - '`ip -br address`'
      - 'Give the interface an address, or name one in `interface` that has one: the VIP stays where it is with `dev NAME`'
      - 'Correct unicast_src_ip; or start it again after the network: `systemctl restart keepalived`'
    prevent: keepalived.service after network-online.target.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): Cannot find an IP address to use for interface eth1'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) entering FAULT state (no IPv4 address for interface)'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): entering FAULT state (src address not configured)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): entering FAULT state (interface eth0 down)'

  - id: keepalived.firewall-drops
    severity: warning
    layer: network
    title: The firewall drops VRRP
    pattern: /(?:BLOCK|REJECT|DROP|[Dd]rop|[Dd]enied)[^\n]{0,40}IN=(?<nic>\S+) [^\n]{0,160}SRC=(?<peer>\S+) [^\n]{0,160}PROTO=112\b/
    hints: [PROTO=112]
    says: the firewall drops VRRP from {peer} on {nic}
    symptom: 'If the sender is the other host: both take the address.'
    meaning: 'VRRP is IP protocol 112 and has no port: a rule for a port does not let it in.'
    now:
      - '`firewall-cmd --permanent --add-protocol=vrrp; firewall-cmd --reload`, or `iptables -I INPUT -p 112 -j ACCEPT`; with ufw: `ufw allow from PEER`'
    prevent: That rule on all hosts with Keepalived.
    source: https://github.com/acassen/keepalived/issues/821
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: [UFW BLOCK] IN=eth0 OUT= MAC=01:00:5e:00:00:12 SRC=10.0.0.2 DST=224.0.0.18 LEN=40 TTL=255 ID=1 PROTO=112'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: [UFW BLOCK] IN=eth0 OUT= MAC=01:00:5e:00:00:12 SRC=10.0.0.2 DST=224.0.0.1 LEN=40 TTL=1 ID=1 PROTO=2'

  - id: keepalived.adverts-captured
    severity: info
    layer: network
    title: A capture shows adverts of VRRP
    pattern: /VRRPv[23], Advertisement, (?:\(ttl \d+\), )?vrid (?<id>[^\s'"]{1,200}), prio (?<priority>[^\s'"]{1,200}),/
    hints: [', Advertisement, ']
    says: adverts for router {id} have priority {priority}
    symptom: None, as long as one host sends for each id.
    meaning: Only the master sends. If two hosts send with one vrid, the one of lower priority does not get or accept the adverts of the other. tcpdump sees packets before the firewall does.
    now:
      - 'Two senders: allow IP protocol 112 on both (`firewall-cmd --add-protocol=vrrp`, and again with `--permanent`), and compare auth_pass, advert_int and virtual_ipaddress'
      - 'Each host sees only its own: the network drops multicast or protocol 112; write `unicast_peer`, and open the security group'
      - 'A sender that is not yours: take another virtual_router_id'
    prevent: <<keepalived.try-failover>>
    source: 'strings of tcpdump; Keepalived: vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 bash[99]: IP 10.0.0.1 > 224.0.0.18: VRRPv2, Advertisement, vrid 51, prio 100, authtype simple, intvl 1s, length 20'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Please add a #! shebang to script /etc/keepalived/check.sh'
