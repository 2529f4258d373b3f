# Addresses, routes, iptables and connection tracking of Linux.

signatures:
  - id: interfaces.no-lease
    severity: warning
    layer: network
    title: The interface of a host gets no address by DHCP
    pattern: /IP configuration could not be reserved|failed; no link present\.\s{1,3}Check cable/
    hints: [IP configuration could not be reserved, failed; no link present.]
    says: the interface of a host gets no address by DHCP
    symptom: The connection is not activated.
    meaning: No DHCP server answers on this link, or there is no link. A new bridge has another MAC address than its card, and with STP it waits before it forwards.
    now:
      - '`ip -br link`; see that the card is a port of the bridge and is up'
      - 'For an interface that needs no address: `ipv4.method disabled`, or `BOOTPROTO=none`'
      - 'For a fixed address: `ipv4.method manual`; with auto the connection still waits for DHCP'
      - 'For a bridge with one card: `nmcli connection modify NAME bridge.stp no`'
    prevent: Give servers fixed addresses.
    source: 'the text in the program: nmcli; initscripts: network-scripts/ifup-eth'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Connection activation failed: IP configuration could not be reserved (no available address, timeout, etc.)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Determining IP information for eth0... done.

  - id: network.address-taken
    severity: warning
    layer: network
    title: Another host has the address of an interface
    pattern: /some other host (?:\((?<mac>[\w:]{0,17})\) )?already uses address (?<address>[\d.]{6,14}\d)/
    hints: [already uses address]
    says: '{address} is in use by another host ({mac})'
    symptom: The interface stays down.
    meaning: 'The address was given twice: to a clone of this machine, by DHCP, or as a floating address. Or a router answers all ARP requests.'
    now:
      - '`arping -D -I INTERFACE ADDRESS`; change it on one of the two'
    prevent: Keep fixed addresses out of the ranges of DHCP and Neutron.
    source: ifup-eth of the network scripts of Red Hat
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error, some other host (52:54:00:00:00:01) already uses address 10.3.0.5.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Determining if ip address 10.3.0.5 is already in use for device eth0...'

  - id: network.ipv6-duplicate
    severity: warning
    layer: network
    title: An IPv6 address is in use twice
    pattern: /IPv6 duplicate address (?!fe80)(?<address>[\da-f:]{3,40}) |inet6 (?!fe80)\S{3,44} scope .{0,40}dadfailed/
    hints: [IPv6 duplicate address, dadfailed]
    says: an IPv6 address is in use twice
    symptom: The host or its instances have no network there.
    meaning: Another host has it, or a loop brings this host's own question back. The address stays unusable, and nothing can listen on it.
    now:
      - '`ip -6 address show dadfailed`; find the other holder, then remove the address here and add it again'
    prevent: Change the network of a host with a console at hand.
    source: 'iproute2 6.15 and iptables 1.8: their messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: inet6 2001:db8::10/64 scope global dadfailed tentative'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: inet6 2001:db8::10/64 scope global'

  - id: interfaces.ipv6-refused
    severity: warning
    layer: network
    title: The kernel refuses an address or route, likely one of IPv6
    pattern: '/RTNETLINK answers: Permission denied|NetlinkError: \(13, ''Permission denied''\)|IPv6 is disabled on (?:this|nexthop) device/'
    hints: ['RTNETLINK answers: Permission denied', "(13, 'Permission denied')", 'IPv6 is disabled on ']
    says: the kernel refuses an address or route
    symptom: The interface is not set up; an agent of Neutron tries again and again.
    meaning: Mostly it is one of IPv6, and IPv6 is off on that interface (`disable_ipv6`). The Linux bridge agent meets this when the card of a provider network has an IPv6 address. A lack of rights reads "Operation not permitted".
    now:
      - '`sysctl -a 2>/dev/null | grep disable_ipv6`; switch IPv6 on, or take the IPv6 address away'
    prevent: No IPv6 addresses on cards that are given to Neutron.
    source: the answer EACCES of the kernel for IPv6, from memory
    matches:
      - '2026-11-21T12:03:04.123456789Z RTNETLINK answers: Permission denied'
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] pyroute2.netlink.exceptions.NetlinkError: (13, 'Permission denied')"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z RTNETLINK answers: Operation not permitted'

  - id: network.gateway-not-near
    severity: warning
    layer: network
    title: A gateway lies in no network of the host
    pattern: /Nexthop has invalid gateway/
    hints: [Nexthop has invalid gateway]
    says: the gateway of a route is in no network of this host
    symptom: The route is missing.
    meaning: 'No interface that is up has an address in the network of the gateway: the prefix is wrong, or the address stayed on a port that went into a bridge.'
    now:
      - '`ip -br address`; bring the interface up, and give it the address with the right prefix before the route'
    prevent: Put address and route on the bridge, not on its port.
    source: iproute2, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: Nexthop has invalid gateway.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: default via 10.3.0.1 dev br-ex'

  - id: interfaces.two-default-routes
    severity: warning
    layer: network
    title: Two interfaces have a default route
    pattern: /Conflicting default route declarations for/
    hints: [Conflicting default route declarations for]
    says: two interfaces have a default route
    symptom: The host answers through the wrong interface, or is not reached from other networks.
    meaning: 'Two interfaces, or two files, each name a gateway with the same metric, and only one is used. Often the second is in a file of cloud-init or the installer: `netplan get` shows all files together.'
    now:
      - Keep the default route on one interface; give the other routes to its networks, a higher `metric`, or a table with `routing-policy`
    prevent: One gateway for a host.
    source: 'netplan: src/validation.c'
    audit: [NW02]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Conflicting default route declarations for IPv4 (table: main, metric: default), first declared in eno1 but also in br0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z default via 192.0.2.1 dev eno1

  - id: interfaces.route-refused
    severity: warning
    layer: network
    title: The kernel refuses a route
    pattern: '/Invalid prefix for given prefix length|Device for nexthop is not up|SIOCADDRT: (?:No such process|Network is unreachable)|RTNETLINK answers: Network is unreachable|NetlinkError: \(101, ''Network is unreachable/'
    hints:
      - 'RTNETLINK answers: Network is unr'
      - (101, 'Network is unreachable
      - Invalid prefix for given prefix length
      - Device for nexthop is not up
      - 'SIOCADDRT: '
    says: the kernel refuses a route
    symptom: The network behind it is not reached.
    meaning: The target has bits of a host (10.1.0.5/24 for 10.1.0.0/24), its interface is down, or the gateway is in no subnet of this host or router. From `ip route get` it means that no route leads there.
    now:
      - '`ip -br address`; bring the interface up and give it its address first'
      - Write the address of the network as the target
    prevent: Put routes into the stanza of their interface.
    source: iproute2, run
    audit: [NW03]
    matches:
      - '2026-11-21T12:03:04.123456789Z RTNETLINK answers: Network is unreachable'
      - '2026-11-21T12:03:04.123456789Z Error: Invalid prefix for given prefix length.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 10.1.0.0/24 dev eth0 scope link

  - id: network.martians
    severity: info
    layer: network
    title: Packets arrive on another interface than the way back takes
    pattern: /martian source /
    hints: ['martian source ']
    says: packets arrive on another interface than the way back takes
    symptom: Some peers or floating addresses do not answer.
    meaning: With strict rp_filter the kernel drops them. Usual are two interfaces in one subnet, two default routes, or two networks on one wire.
    now:
      - '`ip route get SOURCE`; mend the routes, or set `net.ipv4.conf.all.rp_filter = 2`'
    prevent: Change the network of a host with a console at hand.
    source: The kernel's settings rp_filter and log_martians
    atLeast: 20
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: IPv4: martian source 10.0.0.1 from 10.0.0.2, on dev eth0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: net.ipv4.conf.all.log_martians = 1'

  - id: network.neighbour-table-full
    severity: warning
    layer: network
    title: The neighbour (ARP) table overflows
    pattern: '/(?:arp_cache|ndisc_cache): neighbor table overflow|Neighbour table overflow/i'
    hints: [neighbor table overflow, eighbour table overflow]
    says: ARP table overflows
    symptom: Some addresses are unreachable, others work, and it changes.
    meaning: More neighbours than gc_thresh3, typical of large flat networks.
    now:
      - '`ip neigh | wc -l; sysctl net.ipv4.neigh.default.gc_thresh3`'
      - '`sysctl -w net.ipv4.neigh.default.gc_thresh1=4096 net.ipv4.neigh.default.gc_thresh2=8192 net.ipv4.neigh.default.gc_thresh3=16384`, unless they are higher already'
    prevent: Set it in /etc/sysctl.d; split large networks.
    source: 'Linux kernel: net/core/neighbour.c; arp(7)'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: arp_cache: neighbor table overflow!'
      - 'Nov 21 12:03:04 ctl2 kernel: neighbour: arp_cache: neighbor table overflow!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: neighbour table is fine'

  - id: network.firewall-drops
    severity: warning
    layer: network
    title: The firewall of the host drops packets of the cluster
    pattern: /(?:\[UFW BLOCK\]|_REJECT:|_DROP:) IN=\S{1,20} .{0,120}?SRC=(?<peer>(?:10|172|192\.168)\.[\d.]{1,12}) .{0,160}?PROTO=(?:(?<vrrp>112)\b|UDP SPT=\d+ DPT=(?<udp>540[45]|4789|6081)\b|TCP SPT=\d+ DPT=(?<port>2224|23(?:79|80)|330[06]|4369|4444|456[78]|2?5672|567[12]|664[1-4]|6789|778[89]|11211|1650[9]) .{0,60}\bSYN\b)/
    hints: ['[UFW BLOCK]', '_REJECT: IN=', '_DROP: IN=']
    says: the firewall drops what {peer} sends to {vrrp}{udp}{port}
    symptom: Members do not find each other, although ping works.
    meaning: 'ufw or firewalld has no rule for this port. Protocol 112 is VRRP: without it both hosts become master.'
    now:
      - 'If the sender is a host of the cloud: `ufw allow from ADDRESS`, or `firewall-cmd --permanent --zone=trusted --add-source=ADDRESS; firewall-cmd --reload`'
    prevent: Open the ports of the cluster for the management network.
    source: the log lines of ufw, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 kernel: [UFW BLOCK] IN=eth0 OUT= MAC=aa SRC=10.3.0.2 DST=10.3.0.1 LEN=60 TTL=64 ID=1 DF PROTO=TCP SPT=40000 DPT=4567 WINDOW=64240 RES=0x00 SYN URGP=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: [UFW BLOCK] IN=eth0 OUT= MAC=aa SRC=203.0.113.9 DST=10.3.0.1 LEN=60 TTL=64 ID=1 DF PROTO=TCP SPT=40000 DPT=3306 WINDOW=64240 RES=0x00 SYN URGP=0'

  - id: network.firewall-rejects
    severity: warning
    layer: network
    title: A firewall on the way rejects packets
    pattern: /From (?<peer>\S{1,60}) .{0,60}Destination (?:Host|Net) Prohibited|ICMP host (?<host>\S{1,60}) unreachable - admin prohibited/
    hints: [Host Prohibited, Net Prohibited, unreachable - admin prohibited]
    says: the firewall of {peer}{host} rejects packets
    symptom: Programs say "No route to host", although the host is up.
    meaning: The last rule of firewalld or of the iptables service of Red Hat systems rejects all that is not listed. Rules that were appended stand behind it.
    now:
      - 'There: `iptables -S | grep -n REJECT`; open the port with `firewall-cmd --permanent --add-port=PORT/tcp; firewall-cmd --reload`, or insert the rule with `iptables -I`'
    prevent: Open the ports of the cloud, with those of its tunnels, before it is installed.
    source: the messages of ping and tcpdump
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: From 10.3.0.1 icmp_seq=1 Destination Host Prohibited'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: From 10.3.0.1 icmp_seq=1 Destination Host Unreachable'

  - id: network.tables-mixed
    severity: warning
    layer: network
    title: iptables meets rules that it cannot read
    pattern: /table [`'](?<table>\w{1,20})' is incompatible, use 'nft' tool/
    hints: ["is incompatible, use 'nft' tool"]
    says: iptables cannot read the table {table}
    symptom: Agents and Docker cannot write their rules.
    meaning: nft, or a newer iptables on the host or in another container, wrote rules into this table.
    now:
      - '`iptables -V` on the host and in the container: the same release and kind (nf_tables or legacy); keep rules of nft in tables of their own'
    prevent: One tool for each table.
    source: the messages of iptables
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: iptables v1.8.7 (nf_tables): table `filter' is incompatible, use 'nft' tool."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: iptables v1.8.7 (nf_tables)'

  - id: network.rule-lacks-part
    severity: warning
    layer: network
    title: iptables lacks a chain or an extension
    pattern: /No chain\/target\/match by that name|Couldn't load (?:match|target) [`']\w{1,30}|Extension \w{1,30} revision \d not supported, missing kernel module/
    hints:
      - No chain/target/match by that name
      - Couldn't load match
      - Couldn't load target
      - missing kernel module?
    says: iptables lacks a chain or an extension
    symptom: Rules of Docker or Neutron are not set.
    meaning: A reload of the firewall removed the chains that Docker or an agent had made. Or the module of the match is missing in the kernel that runs.
    now:
      - Restart the agent, or Docker (which stops its containers unless live-restore is on), after the firewall
      - '`uname -r; ls /lib/modules`: install the extra modules of this kernel'
      - '`iptables -V` on the host and in the container: both must say legacy, or both nf_tables'
    prevent: Change the network of a host with a console at hand.
    source: 'iproute2 6.15 and iptables 1.8: their messages'
    atLeast: 2
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: iptables: No chain/target/match by that name.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: iptables: Saving firewall rules'

  - id: network.conntrack-full
    severity: critical
    layer: network
    title: The connection table of the kernel is full
    pattern: '/(?:nf|ip)_conntrack: table full, dropping packet/'
    hints: ['table full, dropping packet']
    says: 'connection table full: new connections are dropped'
    ends: silence
    symptom: New connections time out at random while old ones work.
    meaning: More connections pass this host than nf_conntrack_max.
    now:
      - '`sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max`'
      - '`sysctl -w net.netfilter.nf_conntrack_max=N`, with twice the limit that it showed'
      - "`conntrack -L 2>/dev/null | cut -d= -f2 | cut -d' ' -f1 | sort | uniq -c | sort -n | tail`: whose"
    prevent: Set it in /etc/sysctl.d; on network and compute nodes count instances too.
    source: 'Linux kernel: net/netfilter/nf_conntrack_core.c; Documentation/networking/nf_conntrack-sysctl.rst'
    matches:
      - 'Nov 21 12:03:04 ctl2 kernel: nf_conntrack: nf_conntrack: table full, dropping packet'
      - 'Nov 21 12:03:04 ctl2 kernel: ip_conntrack: table full, dropping packet.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: nf_conntrack: default automatic helper assignment'
