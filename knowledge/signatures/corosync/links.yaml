# Links, rings and node addresses of Corosync.

signatures:
  - id: corosync.link-down
    severity: warning
    layer: cluster
    title: A Corosync link is down
    pattern: '/link: host: (?<peer>\d+) link: (?<link>\d+) is down|host: (?<all>\d+) has no active links/'
    hints: [' is down', has no active links]
    programs: /corosync/
    says: Corosync link {link} to host {peer}{all} is down
    symptom: None while a second link works.
    meaning: One of the rings does not carry traffic. The peer is off or restarts, UDP 5405 is closed, its address or key differs, or other traffic fills the link.
    now:
      - '`corosync-cfgtool -s`; `ping` over that network'
      - 'A VIP on that network does not move by this alone: Pacemaker sees the host as alive'
    prevent: A ping or ethmonitor resource with a constraint for the VIP's network.
    source: 'kronosnet as logged by Corosync; measured: only the management link died, the VIP stayed'
    # Measured with the default token: the links of a member that said goodbye are down 1.2 s later.
    after:
      hints: [was shut down by sysadmin, Configured link number]
      seconds: 5
    matches:
      - |-
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Configured link number 0: local addr: 10.0.0.11, port=5405
        Nov 21 12:03:14 ctl1 corosync[812]:   [KNET  ] link: host: 2 link: 0 is down
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] link: host: 2 link: 0 is down'
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] host: host: 2 has no active links'
    nearMisses:
      - |-
        Nov 21 12:03:03 ctl1 corosync[812]:   [CFG   ] Node 2 was shut down by sysadmin
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] link: host: 2 link: 0 is down
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] host: host: 2 has no active links
      - |-
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Configured link number 0: local addr: 10.0.0.11, port=5405
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] host: host: 2 has no active links
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] link: Resetting MTU for link 0 because host 2 joined'

  - id: corosync.peer-not-heard
    severity: info
    layer: cluster
    vague: true
    title: Corosync has not heard a member yet
    pattern: '/host: (?<peer>\d+) has no active links/'
    hints: [has no active links]
    programs: /corosync/
    after:
      hints: ['link: host: ']
      seconds: 1
    says: Corosync has not heard host {peer} yet
    symptom: None if the member joins within seconds.
    meaning: 'Each start writes it of all other members. If no "joined" follows: they are off, UDP 5405 is closed, or the hosts have different nodelists. Packets from an address or a nodeid that the list does not have are dropped without a word.'
    now:
      - '`corosync-cfgtool -s`; `sha256sum /etc/corosync/corosync.conf` on each host'
    prevent: The same corosync.conf on all members.
    source: 'Measured with Corosync 3.1.9: an ordinary start, another nodeid, another address'
    matches:
      - |-
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Configured link number 0: local addr: 10.0.0.11, port=5405
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] host: host: 2 has no active links
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] link: host: 2 link: 0 is down
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] host: host: 2 has no active links

  - id: corosync.peer-disconnected
    severity: warning
    layer: cluster
    title: A link of Corosync does not reach a member
    pattern: /^\s*nodeid:? +(?<peer>\d+):\s+(?:disconnected)/
    hints: [':	disconnected', ': disconnected', '  disconnected']
    says: member {peer} is not connected
    symptom: Without another link each side is alone.
    meaning: Corosync does not run there, UDP 5405 (one more for each link) is closed, or authkey, addresses or cluster_name differ between the members.
    now:
      - '`sha256sum /etc/corosync/authkey /etc/corosync/corosync.conf` on all members'
      - '`firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload`'
    prevent: Copy both files to all members after each change.
    source: 'Corosync: tools/corosync-cfgtool.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z 		nodeid:          2:	disconnected'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 		nodeid:          2:	connected'

  - id: corosync.ring-faulty
    severity: warning
    layer: cluster
    title: A Corosync ring is marked faulty
    pattern: /Marking (?:seqid \d+ )?ringid (?<ring>\d+) interface (?<address>\S+) FAULTY/
    hints: [Marking ringid, Marking seqid]
    says: Corosync ring {ring} on {address} is faulty
    symptom: None while the second ring works.
    meaning: One of the two networks lost packets, or a member was away or too slow to answer (Corosync 2 with rrp_mode).
    now:
      - '`corosync-cfgtool -s`; `ping` over that network'
      - 'When mended: `corosync-cfgtool -r`'
    prevent: 'Corosync 3 with knet: it puts a link back by itself.'
    source: 'Corosync 2.4: exec/totemrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Marking ringid 1 interface 10.0.1.11 FAULTY'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Automatically recovered ring 1'

  - id: corosync.ring-loses-tokens
    severity: warning
    layer: cluster
    title: One ring of Corosync loses tokens
    pattern: /Incrementing problem counter for seqid/
    hints: [Incrementing problem counter for seqid]
    says: one ring of Corosync loses tokens
    symptom: The ring is soon marked faulty.
    meaning: That network is down, filtered or much slower than the other. Both rings in one subnet, or with one mcastaddr and port, do the same.
    now:
      - '`corosync-cfgtool -s`; `ping` over that interface; open its UDP ports too'
    prevent: 'Two separate networks and `rrp_mode: passive`.'
    source: 'Corosync 1.4: exec/totemrrp.c'
    audit: [PE11]
    atLeast: 3
    matches:
      - |
        2026-11-21T12:03:04.123456789Z corosync [TOTEM ] Incrementing problem counter for seqid 5 iface 192.0.2.1 to [1 of 10]
        2026-11-21T12:03:04.123456789Z corosync [TOTEM ] Incrementing problem counter for seqid 5 iface 192.0.2.1 to [1 of 10]
        2026-11-21T12:03:04.123456789Z corosync [TOTEM ] Incrementing problem counter for seqid 5 iface 192.0.2.1 to [1 of 10]
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z corosync [TOTEM ] ring 1 active with no faults

  - id: corosync.wrong-mtu
    severity: warning
    layer: cluster
    title: Corosync gets no answer to packets of full size
    pattern: '/possible MTU misconfiguration detected|Aborting PMTUD process: Too many attempts/'
    hints: [possible MTU misconfiguration, Aborting PMTUD process]
    says: Corosync gets no answer to packets of full size (MTU)
    symptom: Members are lost when much is said at once, for example when a resource moves.
    meaning: Mostly an interface has MTU 9000, and the peer, a switch or a tunnel on the way has not. A link that loses packets looks the same.
    now:
      - '`ping -M do -s 8972 PEER` (or 1472): what fits?'
      - Raise the MTU on the switch. Or `ip link set NIC mtu 1500` on all members, if no tenant or storage network on it needs more
    prevent: One MTU for a network, tested end to end.
    source: 'kronosnet: libknet/threads_pmtud.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 2 link 0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] pmtud: Global data MTU changed to: 1397'

  - id: corosync.packets-filtered
    severity: warning
    layer: cluster
    title: The firewall of this host drops what Corosync sends
    pattern: '/sendmsg\(\w+\) failed \(non-critical\): Operation not permitted/'
    hints: ['failed (non-critical): Operation not permitted']
    says: packets of Corosync may not leave this host
    symptom: The member is alone, or loses the others again and again.
    meaning: A rule in the OUTPUT chain drops UDP 5404 to 5406, or the connection table of the kernel is full.
    now:
      - '`nft list ruleset`; with firewalld: `firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload`'
    prevent: Open the ports in both directions on all members.
    source: 'Corosync: exec/totemudp.c, exec/totemudpu.c'
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] sendmsg(mcast) failed (non-critical): Operation not permitted (1)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] Initializing transport (UDP/IP Unicast).'

  - id: corosync.sctp
    severity: warning
    layer: cluster
    title: Links of Corosync use SCTP
    pattern: /SCTP connect on \d+ to (?<peer>\S{1,60}) port \d+ failed|SCTP transport is deprecated/
    hints: ['SCTP connect on ', SCTP transport is deprecated]
    says: Corosync uses SCTP for {peer}
    symptom: A member that was restarted does not join again.
    meaning: Links over SCTP are unstable and deprecated; they also need the module sctp and a firewall that passes it.
    now:
      - 'Remove `knet_transport: sctp` on all members; in maintenance-mode restart Corosync on all together'
    prevent: UDP, the default.
    source: 'Corosync: exec/totemconfig.c; https://github.com/kronosnet/kronosnet/issues/275'
    audit: [PC61]
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] sctp: SCTP connect on 31 to 10.0.0.2 port 5405 failed: Protocol not available'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] sctp: SCTP handler fd 32 now connected to 10.0.0.2 port 5405'

  - id: corosync.rings-need-mode
    severity: critical
    layer: cluster
    title: Corosync has more links than its transport or rrp_mode allows, or an unknown rrp_mode
    pattern: /is too many configured interfaces for|The RRP mode ".{0,200}" specified is invalid/
    hints: [is too many configured interfaces for, 'The RRP mode ']
    says: Corosync has more links than its transport or rrp_mode allows, or an unknown rrp_mode
    symptom: The cluster does not run on this host.
    meaning: 'In Corosync 1 and 2 a second ring needs `rrp_mode: passive`. In Corosync 3 only knet has several links.'
    now:
      - 'Corosync 2: write `rrp_mode: passive` into totem. Corosync 3: `transport: knet`, on all members at once and in maintenance mode'
    prevent: '`corosync -t` after each change.'
    source: 'Corosync: exec/totemconfig.c'
    instead: [corosync.config-refused]
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] parse error in config: 2 is too many configured interfaces for the rrp_mode setting none.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [TOTEM ] RRP mode is passive'

  - id: corosync.option-of-other-transport
    severity: critical
    layer: cluster
    title: An option of the section interface does not fit the transport of Corosync
    pattern: /Can only set (?<option>ttl|link priority) on (?:multicast|knet) transport type/
    hints: [Can only set ttl on, Can only set link priority on]
    says: '{option} does not fit the transport'
    symptom: Corosync does not start with this file.
    meaning: 'A `ttl` other than 1 goes with `transport: udp` only, `knet_link_priority` with knet only. Mostly the line stayed when the transport was changed; Corosync 3 takes knet when none is written.'
    now:
      - Remove the line on all members; `corosync -t`
    prevent: '`corosync -t` before every start and reload.'
    source: 'Corosync: exec/totemconfig.c; seen with Corosync 3.1.9'
    instead: [corosync.config-refused]
    audit: [PE29]
    matches:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [MAIN  ] parse error in config: Can only set ttl on multicast transport types for interface 0'
    nearMisses:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [TOTEM ] Configuring link 0'

  - id: corosync.no-multicast-address
    severity: critical
    layer: cluster
    title: Corosync is to use multicast and has no usable address for it
    pattern: /No multicast address specified|No multicast port specified|mcastaddr is not a correct multicast address|Multicast address family does not match/
    hints:
      - No multicast address specified
      - No multicast port specified
      - mcastaddr is not a correct multicast address
      - Multicast address family does not match
    programs: /corosync/
    says: Corosync is to use multicast and has no usable address for it
    symptom: The cluster does not run on this host.
    meaning: Without `transport` Corosync 1 and 2 use multicast, and need `mcastaddr` (239.x.y.z) or `cluster_name`. With a nodelist the message also comes when `ringnumber` starts at 1, or an interface is named that no node has an address for.
    now:
      - 'Write `cluster_name`, a nodelist, and `transport: udpu` (Corosync 3: knet) on all members; number the rings from 0'
    prevent: Unicast with a nodelist.
    source: 'Corosync: exec/totemconfig.c'
    instead: [corosync.config-refused]
    audit: [PC60]
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] parse error in config: No multicast address specified'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [TOTEM ] Initializing transport (UDP/IP Multicast).'

  - id: corosync.no-interface
    severity: critical
    layer: network
    title: Corosync does not find its address on the host
    pattern: /The network interface is down|ip addresses are now bound to localhost/
    hints: [The network interface is down, now bound to localhost]
    programs: /corosync/
    says: Corosync finds no interface with its address
    symptom: Without a second ring, the host runs alone and does not count for the quorum.
    meaning: 'ring0_addr or bindnetaddr is not on this host, or Corosync started before the network. After ifdown it falls back to loopback: test failures with a firewall rule or the cable.'
    now:
      - '`ip -br addr` against ring0_addr of this host in corosync.conf'
      - bindnetaddr must be an address of this host or of its network, by the real netmask; beside a nodelist leave it out
      - 'Mended: `systemctl restart corosync pacemaker`'
    prevent: '`After=network-online.target` in the unit; fixed addresses, no DHCP.'
    source: 'Corosync: exec/totemip.c, exec/totemudpu.c; corosync.conf(5)'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] The network interface is down.'
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] One of your ip addresses are now bound to localhost.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] The network interface [10.0.0.1] is now up.'

  - id: corosync.own-address-not-listed
    severity: critical
    layer: cluster
    title: Corosync does not find this host in corosync.conf
    pattern: '/No valid name found for local host|config: No interfaces defined/'
    hints: [No valid name found for local host, 'config: No interfaces defined']
    says: Corosync does not find this host in corosync.conf
    symptom: The cluster does not run on this host.
    meaning: No `name` or `ring0_addr` in the nodelist is a name or address of this host. The name does not resolve, or wrongly (/etc/hosts), the host was renamed or got another address, or the network was not up yet. "No interfaces defined" also when the nodelist is missing, or its addresses are not called `ring0_addr`.
    now:
      - "`uname -n; ip -br addr; grep -E 'name:|ring0_addr' /etc/corosync/corosync.conf`"
      - Write addresses into `ring0_addr` and the host names into `name`, on all members; `corosync -t`
    prevent: Static addresses; a nodelist with names.
    source: 'Corosync: exec/totemconfig.c'
    instead: [corosync.config-refused]
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] parse error in config: No valid name found for local host'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] Name found for local host'

  - id: corosync.not-listed
    severity: critical
    layer: cluster
    title: A host is not in the list of the cluster
    pattern: /No nodelist defined or our node is not in the nodelist/
    hints: [our node is not in the nodelist]
    says: this host is not in the nodelist of corosync.conf
    symptom: <<corosync.alone>>
    meaning: The name or address in ring0_addr does not resolve to an address of this host.
    now:
      - '`grep -A4 "node {" /etc/corosync/corosync.conf; getent hosts NAME; ip -br addr`'
      - 'Names: /etc/hosts must have the real address, not 127.0.1.1'
    prevent: Addresses in place of names in ring0_addr.
    source: 'Corosync: exec/votequorum.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] No nodelist defined or our node is not in the nodelist'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] Using quorum provider corosync_votequorum'

  - id: corosync.on-loopback
    severity: warning
    layer: network
    title: Corosync listens on the loopback address
    pattern: /The network interface \[(?<address>127\.[\d.]{5,11}|::1)\] is now up|^\s*(?:id|addr)\s+= (?<shown>127\.[\d.]{5,11})$|r\(0\) ip\((?<member>127\.[\d.]{5,11})\)/
    hints: ['The network interface [127.', 'The network interface [::1]', = 127.0., r(0) ip(127.]
    programs: /corosync/
    says: Corosync uses {address}{shown}{member}, which no other host reaches
    symptom: The host sees no other member, or Corosync does not finish its start.
    meaning: The name in ring0_addr resolves to loopback, mostly by a line of /etc/hosts; or corosync.conf is still the example of the package. Right only for a cluster of one host.
    now:
      - '`getent ahosts NAME`; in /etc/hosts take the name off the lines of 127.0.0.1, 127.0.1.1 and ::1, and give it its real address'
      - '`systemctl restart corosync pacemaker`'
    prevent: Addresses, not names, in ring0_addr.
    source: 'Corosync: exec/totemudpu.c, exec/totemudp.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z 	addr	= 127.0.1.1
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [TOTEM ] The network interface [::1] is now up.'
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [TOTEM ] The network interface [127.0.1.1] is now up.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [TOTEM ] The network interface [10.0.0.1] is now up.'
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [TOTEM ] The network interface [::10] is now up.'

  - id: corosync.address-unusable
    severity: critical
    layer: cluster
    title: Corosync cannot use an address of its nodelist
    pattern: '/failed to parse node address ''(?<address>[^'']{1,100})''|Nodes for link \d have different IP families|Not all bind address belong to the same IP family|(?:knet_link_set_config failed|bind token socket failed|Unable to bind (?:UDP unicast socket|the socket to \w+ multicast packets)): (?<why>[A-Z][a-z ]{1,40})/'
    hints:
      - belong to the same IP family
      - failed to parse node address
      - have different IP families
      - knet_link_set_config failed
      - bind token socket failed
      - Unable to bind UDP unicast
      - ' multicast packets: '
    instead: [corosync.config-refused]
    says: Corosync cannot use an address ({address}{why})
    symptom: This host is no member, or one link is missing.
    meaning: 'A name in ringX_addr does not resolve, or to IPv6 for one member and IPv4 for another; a `#` comment behind the address counts as a part of it. Cannot assign: the address is not up yet. In use: another corosync has the port.'
    now:
      - A comment behind an address needs a line of its own
      - '`getent ahosts NAME` for each ringX_addr; `ip -br addr`; `ss -ulpn | grep 540`'
      - 'Write addresses instead of names, or `ip_version: ipv4` under `totem`'
    prevent: Addresses in the nodelist; start after network-online.target.
    source: 'Corosync: exec/totemconfig.c, exec/totemknet.c, exec/totemudp.c, exec/totemudpu.c'
    audit: [PC26]
    matches:
      - '2026-11-21T12:03:04.123456789Z [MAIN  ] parse error in config: Not all bind address belong to the same IP family'
      - "Nov 21 12:03:04 ctl1 corosync[812]: [MAIN  ] failed to parse node address 'ctl2'"
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] knet_link_set_config failed: Cannot assign requested address (99)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] Configuring link 0'

  - id: corosync.members-unequal
    severity: critical
    layer: cluster
    title: The links, names or ids of the nodes in corosync.conf are wrong
    pattern: /Not all nodes have the same number of links|all nodes must have a 'name' attribute|appears twice in corosync\.conf|An IPV6 network requires that a node ID|ring number \d{1,5} is bigger than allowed maximum/
    hints:
      - Not all nodes have the same number of links
      - all nodes must have a 'name' attribute
      - appears twice in corosync.conf
      - An IPV6 network requires that a node ID
      - is bigger than allowed maximum
    says: the links, names or ids of the nodes in corosync.conf are wrong
    symptom: The cluster does not run on this host.
    meaning: Each node needs a `name`, a `nodeid` of its own, and an address for every link that any node has. Corosync 2 has the rings 0 and 1 only.
    now:
      - Complete the nodelist, and copy the file to all members; `corosync -t`
    prevent: Add links with `pcs cluster link add`.
    source: 'Corosync: exec/totemconfig.c'
    instead: [corosync.config-refused]
    audit: [PC31, PC32]
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] parse error in config: Not all nodes have the same number of links'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [TOTEM ] Configured link number 1: local addr: 192.0.2.1, port=5406'
