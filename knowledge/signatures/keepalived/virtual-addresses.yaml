# Virtual addresses and routes that Keepalived sets and announces.

signatures:
  - id: keepalived.address-dropped
    severity: warning
    layer: network
    title: Keepalived drops a virtual address
    pattern: '/(?<what>no interface for e?vip \S{1,80}|address family must match VRRP instance \[[^\]]{0,80}\]|Address label \S{1,80} is longer than maximum length \d+) - (?:removing|ignoring)|parsed invalid IP (?![{}]|[a-z]{1,20}_\w|(?:authentication|interface|priority|state|nopreempt|notify)\.)(?<word>\S{1,100})\.(?: |$)/'
    hints: ['no interface for ', address family must match, 'Address label ', 'parsed invalid IP ']
    programs: /keepalived/i
    says: 'an address is dropped: {what}{word}'
    symptom: The instance becomes master, and one of its addresses is on no host.
    meaning: '"invalid IP": a host name, a comma, a netmask or an unfilled variable stands in the list. Else the address has no interface, its label is too long, or IPv4 and IPv6 are mixed in virtual_ipaddress.'
    now:
      - 'Write one address a line, in numbers and without commas: `10.0.0.9/24`'
      - Give it a `dev`, or a shorter label; put addresses of the other family in `virtual_ipaddress_excluded`
      - <<keepalived.test-and-reload>>
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c, vrrp_parser.c, vrrp_ipaddress.c'
    audit: [KA47, KA50]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP parsed invalid IP cloud.example.org. skipping IP...'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP parsed invalid IP 10.0.0.9,. skipping IP...'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP parsed invalid IP ctl1. skipping IP...'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): address family must match VRRP instance [fd00::5/64] - ignoring'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): no interface for vip 10.0.0.5 - removing'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Address label eth0:management-vip is longer than maximum length 15 - removing address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP parsed invalid IP track_script. skipping IP...'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): garp_master_delay 'x' invalid - ignoring"

  - id: keepalived.address-list-empty
    severity: warning
    layer: network
    audit: [KA49, KA50]
    programs: /keepalived|^docker|^podman/i
    title: An instance has no address
    pattern: /No VIP specified; at least one is sensible|VRRP is trying to assign invalid VIP/
    hints: [No VIP specified; at least one is sensible, VRRP is trying to assign invalid VIP]
    says: an instance has no address
    symptom: The host becomes master, and no address appears.
    meaning: virtual_ipaddress is missing, misspelt or empty, its entry is no address, or a brace closes the instance above it.
    now:
      - Write `virtual_ipaddress {`, one address a line, and `}` inside the instance
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) No VIP specified; at least one is sensible'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: No config files matched '/etc/keepalived/conf.d/*.conf'."

  - id: keepalived.too-many-addresses
    severity: info
    layer: network
    audit: [KA18]
    programs: /keepalived|^docker|^podman/i
    title: An instance has more addresses than an advert holds
    pattern: /exceeds maximum\/space available in packet/
    hints: [exceeds maximum/space available in packet]
    says: an instance has more addresses than an advert holds
    symptom: None, as long as all hosts list them in the same order.
    meaning: The others are set too, and left out of the adverts.
    now:
      - Keep one in virtual_ipaddress, and the rest in virtual_ipaddress_excluded, on all hosts
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Number of VIPs (300) exceeds maximum/space available in packet (max 255 addresses) - excess moved to eVIPs'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) No VIP specified; at least one is sensible'

  - id: keepalived.not-link-local
    severity: info
    layer: proxy
    title: The first IPv6 address of an instance is not link-local
    pattern: /\((?<vip>[^)]{1,80})\):? the first IPv6 VIP address (?:must|should) be link local/
    hints: [the first IPv6 VIP address]
    programs: /keepalived/i
    says: the first address of {vip} is not link-local
    symptom: 'None, unless `vrrp_strict` is set: then the instance may not run.'
    meaning: VRRP for IPv6 wants an address of fe80::/10 first.
    now:
      - Write one such as `fe80::9/64` first in virtual_ipaddress, alike on all hosts; or remove `vrrp_strict`
    prevent: That address in the template.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_6) the first IPv6 VIP address should be link local'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_6) Entering BACKUP STATE'

  - id: keepalived.no-rights
    severity: critical
    layer: cluster
    title: Keepalived may not change addresses
    pattern: '/Netlink: error: Operation not permitted|permanent error missing permission/'
    hints: ['Netlink: error: Operation not permitted', permanent error missing permission]
    says: Keepalived may not change the network
    symptom: It ends; or it says that it is master, and the address is nowhere.
    meaning: 'It lacks CAP_NET_ADMIN, or CAP_NET_RAW if it ends with "missing permission": it runs in a container without these rights, or was not started as root.'
    now:
      - 'A container: `--cap-add=NET_ADMIN --cap-add=NET_BROADCAST --cap-add=NET_RAW --net=host`'
      - '`ip address`: is the VIP there?'
    prevent: Look for the address after each change of the container, not at the log.
    source: 'capabilities(7): CAP_NET_ADMIN; https://github.com/acassen/keepalived/issues/427'
    matches:
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: Netlink: error: Operation not permitted, type=(20), seq=1, pid=0'
    nearMisses:
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: Netlink reflector reports IP 10.0.0.1 added'

  - id: keepalived.kernel-refuses
    severity: warning
    layer: network
    title: The kernel refuses an address or route of Keepalived
    pattern: '/Netlink: error: (?<why>(?!Operation not permitted|File exists)[A-Z][\w ]{1,50})(?:\(\d+\))?, type=(?:RTM_NEW(?:ADDR|ROUTE|RULE)|\(2[04]\))/'
    hints: ['Netlink: error: ']
    programs: /keepalived/i
    says: 'Keepalived could not set an address or route: {why}'
    symptom: The host is master without its address or route.
    meaning: '"Network is unreachable", "No route to host": the gateway in virtual_routes is in no network of the interface, or its IPv6 address is not ready yet. "Permission denied" for an address: IPv6 is off there. "No such device": the interface was made anew.'
    now:
      - 'Try the same by hand: `ip address add`, `ip route add`'
      - Give the floating address its prefix length, or the route `onlink`; `sysctl net.ipv6.conf.NIC.disable_ipv6`
    prevent: One failover after each change of the network.
    source: 'Keepalived: core/keepalived_netlink.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Netlink: error: Network is unreachable(101), type=RTM_NEWROUTE(24), seq=1, pid=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Netlink: error: No such process(3), type=RTM_DELROUTE(25), seq=1, pid=0'

  - id: keepalived.route-there
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The kernel has a route or address of Keepalived already
    pattern: '/Netlink: error: File exists(?:\(17\))?, type=(?:RTM_NEW(?:ADDR|ROUTE|RULE)|\(2[04]\))/'
    hints: ['Netlink: error: File exists']
    says: the kernel has a route or address of Keepalived already
    symptom: The route of the file is not in force, or the address stays when the host becomes backup.
    meaning: The network configuration of the host sets the same, or it is left from a Keepalived that was killed.
    now:
      - '`ip route; ip -br address`; keep it in keepalived.conf only. A second default route needs another `metric` or `table`'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Netlink: error: File exists(17), type=RTM_NEWROUTE(24), seq=1, pid=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Netlink: error: Cannot assign requested address, type=(21), seq=1, pid=0'

  - id: keepalived.address-was-gone
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived removes an address that is gone already
    pattern: '/Netlink: error: Cannot assign requested address(?:\(99\))?, type=(?:RTM_DELADDR|\(21\))/'
    hints: ['Netlink: error: Cannot assign requested address']
    says: Keepalived removes an address that is gone already
    symptom: If it was master before, nobody reached the address.
    meaning: 'Something else has removed it: a restart of the network, NetworkManager, systemd-networkd or a DHCP client. Releases before 2.0 do not notice that. At a start the line means nothing.'
    now:
      - Restart Keepalived after each restart of the network, or upgrade to 2.0 or later
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Netlink: error: Cannot assign requested address, type=(21), seq=1, pid=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: TCP connection to [10.0.0.1]:80 timeout.'

  - id: keepalived.route-dropped
    severity: warning
    layer: network
    audit: [KA67]
    programs: /keepalived|^docker|^podman/i
    title: Keepalived drops a route
    pattern: /Route must have a destination|invalid route (?:via|src|from) address|invalid nexthop address/
    hints: [Route must have a destination, 'invalid route ', invalid nexthop address]
    says: Keepalived drops a route
    symptom: The host takes the address, and answers do not find their way.
    meaning: A line of virtual_routes has no target, or a name or prefix where an address belongs.
    now:
      - 'Write it as for `ip route add`, without the command: `10.1.0.0/24 via 10.0.0.1 dev eth0`'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Route must have a destination'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Virtual server [10.0.0.9]:tcp:80: no forwarding method set, setting default NAT'

  - id: keepalived.rule-dropped
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KB04]
    title: Keepalived drops a routing rule, or a route into a table
    pattern: /No action specified for rule - ignoring|Routing table (?<table>\S{1,80}) not found for (?:route|rule)/
    hints: [No action specified for rule, 'Routing table ']
    says: 'a rule or route has no table that Keepalived knows: {table}'
    symptom: The host takes the address, and answers go out by the main table.
    meaning: A rule needs `table`. The name of a table must stand in /etc/iproute2/rt_tables.
    now:
      - 'Write the number: `from 10.0.0.100 table 100 priority 100`'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp_iprule.c, vrrp_iproute.c; seen with Keepalived 2.3.3'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 10) No action specified for rule - ignoring'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 10) Routing table nosuch not found for route'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 10) Rule has no preference specified - setting to 16384. This is probably not what you want.'

  - id: keepalived.old-announcement-fails
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot announce the address
    pattern: /Error sending gratutious ARP on (?<name>[^\s'"]{1,200})|sending ndisc unsolicited neighbour advert on/
    hints: ['Error sending gratutious ARP on ', sending ndisc unsolicited neighbour advert on]
    says: Keepalived cannot announce the address
    symptom: After a failover clients keep sending to the old host.
    meaning: The interface is down, was made anew, or has no link-local address yet.
    now:
      - '`ip -br address show NIC`; then `systemctl restart keepalived`'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Error sending gratutious ARP on eth0 for 10.0.0.9'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP_Group(VG_1) Syncing instances to FAULT state'

  - id: keepalived.no-announcement
    severity: warning
    layer: proxy
    title: Keepalived cannot announce the address
    pattern: /Error (?:\d+ \((?<why>[^)]{1,60})\) )?sending gratuitous ARP on (?<nic>\S+) for (?<vip>\S+)/
    hints: [sending gratuitous ARP on]
    programs: /keepalived/i
    says: '{vip} is not announced on {nic} ({why})'
    symptom: After a failover neighbours go on sending to the old host for minutes.
    meaning: The interface is down, was made anew, or has no ARP, as a tunnel.
    now:
      - '`ip -br link show NIC`; then `systemctl restart keepalived`'
    prevent: Start Keepalived after the network; `garp_master_refresh 60`.
    source: 'Keepalived: keepalived/vrrp/vrrp_arp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Error 100 (Network is down) sending gratuitous ARP on eth0 for 10.0.0.9'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Sending gratuitous ARP on eth0 for 10.0.0.9'

  - id: keepalived.scope-ignored
    severity: info
    layer: network
    title: Keepalived ignores the scope of an IPv6 address
    pattern: /Cannot specify scope for IPv6 addresses/
    hints: [Cannot specify scope for IPv6]
    says: Keepalived ignores the scope of an IPv6 address
    symptom: Nothing.
    meaning: The address is set all the same. Neutron writes `scope link` for each HA router.
    now:
      - Nothing
    prevent: Leave `scope` out behind IPv6 addresses.
    source: 'Keepalived: keepalived/vrrp/vrrp_ipaddress.c'
    noise: true
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (Line 9) Cannot specify scope for IPv6 addresses (fe80::1/64) - ignoring scope'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Registering gratuitous NDISC shared channel'
