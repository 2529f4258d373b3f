# Names, port addresses, DHCP, ACLs and flows of OVN's logical switches.

signatures:
  - id: ovn.name-taken
    severity: warning
    layer: network
    title: OVN has a switch, router or port of this name
    pattern: '/ovn-nbctl: (?<name>\S{1,100}): (?:a (?:port|switch|router) with this name already exists|port already exists (?:but|with) )/'
    hints: [already exists]
    says: '{name} is there already'
    symptom: The command does nothing.
    meaning: It was made by an earlier run. Names of ports count for the whole database, not for one switch. `--may-exist` accepts only a port with the same switch or router and the same addresses.
    now:
      - '`ovn-nbctl show`; take another name, or change what is there'
    prevent: '`--may-exist` in scripts.'
    source: 'ovn-org/ovn-kubernetes: commit 6a6d5f718; OVN: utilities/ovn-nbctl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: p1: a port with this name already exists'
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: rp1: port already exists with mac 02:00:00:00:00:01'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: p1: port name not found'

  - id: ovn.name-unknown
    severity: warning
    layer: network
    title: ovn-nbctl finds no object of this name, or several
    pattern: '/: (?:switch|router|port|load balancer|port group|dhcp options) (?:name|UUID) not found|Multiple logical (?:switches|routers) named/'
    hints: [' name not found', ' UUID not found', 'Multiple logical ']
    says: ovn-nbctl finds no object of this name, or several
    symptom: The command changes nothing.
    meaning: Neutron calls its networks and routers neutron-ID, and ports by their id. Else the tool asks another database than was meant.
    now:
      - '`ovn-nbctl show`; use the UUID from there'
      - On a host without the database add `--db=tcp:ADDRESS:6641`
    prevent: Give each object a name of its own.
    source: ovn-nbctl 25.03, run
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: abc: dhcp options UUID not found'
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: t: switch name not found'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z user name not found

  - id: ovn.address-form
    severity: warning
    layer: network
    title: OVN cannot read the addresses of a port
    pattern: '/Invalid address format\. See ovn-nb|invalid syntax ''[^'']{1,120}'' in (?:addresses|address)|bad ''nexthop'' |bad ''ip_prefix'' |ovn-nbctl: \S{1,100}: invalid mac address /'
    hints:
      - ': invalid mac address '
      - Invalid address format. See ovn-nb
      - invalid syntax '
      - "bad 'nexthop' "
      - "bad 'ip_prefix' "
    says: OVN cannot read the addresses of a port
    symptom: The port or route does nothing.
    meaning: MAC and IP address are one argument, the MAC first; `lrp-add` takes the MAC first too, as an argument of its own. A next hop is one address without a prefix.
    now:
      - '`ovn-nbctl lsp-set-addresses PORT "02:00:00:00:00:01 192.0.2.5"`; `ovn-nbctl lr-route-list ROUTER`'
    prevent: Quote the pair in scripts.
    source: 'OVN: utilities/ovn-nbctl.c, northd/en-learned-route-sync.c; Open vSwitch V2.5.0: ovn/northd/ovn-northd.c'
    instead: [ovs.command-miswritten]
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: rp3: invalid mac address 10.0.1.1/24'
      - 2026-11-21T12:03:04.123Z|00012|ovn_util|INFO|invalid syntax '192.0.2.5' in addresses
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z addresses: ["02:00:00:00:00:01 192.0.2.5"]'

  - id: ovn.dhcp-option-unknown
    severity: warning
    layer: network
    title: OVN does not serve a DHCP option of a port
    pattern: /The DHCP option (?<name>\S{1,60}) on port \S{1,40} is not sup{2,3}orted by OVN/
    hints: ['orted by OVN, ignoring it']
    says: the DHCP option {name} is left out
    symptom: The instance gets its address without this option; a boot from the network may fail.
    meaning: OVN answers DHCP itself and knows fewer options, and fewer names for them, than dnsmasq.
    now:
      - '`openstack port show PORT -c extra_dhcp_opts`; take a name or number from "OVN supported DHCP options" in the manual of Neutron'
    prevent: Check extra DHCP options before a move to OVN.
    source: 'Neutron: common/ovn/utils.py'
    matches:
      - 2026-12-27 12:50:19.483 87 WARNING neutron.common.ovn.utils [-] The DHCP option tag:ipxe,67 on port 4f1c77aa is not suppported by OVN, ignoring it
    nearMisses:
      - 2026-12-27 12:50:19.483 87 INFO neutron.common.ovn.utils [-] The DHCP option mtu on port 4f1c77aa is set

  - id: ovn.dhcp-incomplete
    severity: warning
    layer: network
    title: The DHCP options of a port lack what OVN needs
    pattern: /Required DHCPv4 options not defined for lport|server_id not present in the DHCPv6 options/
    hints: [Required DHCPv4 options not defined for lport, server_id not present in the DHCPv6 options]
    says: the DHCP options of a port lack what OVN needs
    symptom: The instance gets no address.
    meaning: OVN answers only with server_id, server_mac and lease_time in the row. Neutron takes server_id from the gateway of the subnet or its metadata port.
    now:
      - '`ovn-nbctl list DHCP_Options`; with Neutron give the subnet a gateway'
      - 'By hand: `ovn-nbctl dhcp-options-set-options UUID server_id=IP server_mac=MAC lease_time=3600 router=IP`. It replaces all options: repeat the present ones'
    prevent: 'Set all options in one command: it replaces them.'
    source: 'OVN: northd/northd.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|northd|WARN|Required DHCPv4 options not defined for lport - p1
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|pinctrl|INFO|DHCPACK fa:16:3e:00:00:01 192.0.2.5

  - id: ovn.dhcp-other-address
    severity: warning
    layer: network
    title: A guest asks OVN for another address than its port has
    pattern: /DHCPREQUEST requested IP (?<asked>[\d.]{7,15}) does not match offer (?<offer>[\d.]{7,15})/
    hints: [does not match offer]
    says: a guest asks for {asked}, and its port has {offer}
    symptom: None, if the guest then takes the new address.
    meaning: It remembers an old lease, from its image or from before the port was changed. If it repeats, another DHCP server answers in this network.
    now:
      - 'In the guest: renew the lease; `tcpdump -ni INTERFACE port 67` shows who else answers'
    prevent: Images without leases; one DHCP service in each network.
    source: 'OVN: controller/pinctrl.c'
    atLeast: 3
    matches:
      - 2026-11-21T12:03:04.123Z|00012|pinctrl(ovn_pinctrl0)|WARN|DHCPREQUEST requested IP 10.0.0.5 does not match offer 10.0.0.6
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|pinctrl(ovn_pinctrl0)|INFO|DHCPOFFER fa:16:3e:00:00:01 10.0.0.6

  - id: ovn.no-name-servers
    severity: warning
    layer: service
    title: OVN has no name servers to give to instances
    pattern: /No relevant dns_servers defined for subnet/
    hints: [No relevant dns_servers defined for subnet]
    says: OVN has no name servers to give to instances
    symptom: Instances reach addresses and cannot resolve names.
    meaning: The subnet has none, `dns_servers` in [ovn] is empty, and /etc/resolv.conf of the server has none of this IP version.
    now:
      - '`openstack subnet set --dns-nameserver ADDRESS SUBNET`, or write `dns_servers` in [ovn] of ml2_conf.ini'
    prevent: Name them in [ovn].
    source: 'Neutron: plugins/ml2/drivers/ovn/mech_driver/ovsdb/ovn_client.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] No relevant dns_servers defined for subnet 4f1c. Check the /etc/resolv.conf file
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] dns_servers = 192.0.2.53

  - id: ovn.acl-miswritten
    severity: warning
    layer: network
    title: ovn-nbctl cannot read an ACL or a priority
    pattern: '/ovn-nbctl: (?<value>\S{1,60}): (?<what>direction must be "to-lport"|action must be one of "allow"|priority must in range)/'
    hints: [direction must be "to-lport", action must be one of "allow", priority must in range]
    says: '{value} does not fit its place in the rule'
    symptom: Nothing was changed.
    meaning: An ACL has direction (to-lport, from-lport), priority (0 to 32767), match and verdict (allow, allow-related, drop, reject), in this order. A match without quotes falls into several arguments.
    now:
      - "`ovn-nbctl acl-add SWITCH to-lport 1000 'ip4 && tcp.dst == 22' allow-related`"
    prevent: Put the match in single quotes.
    source: 'OVN: utilities/ovn-nbctl.c; seen with OVN 25.03'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: in: direction must be "to-lport" or "from-lport"'
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: 40000: priority must in range 0...32767'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: s9: switch name not found'

  - id: ovn.rule-not-understood
    severity: warning
    layer: service
    title: ovn-controller does not understand a logical flow
    pattern: /error parsing (?<what>match|actions) "/
    hints: [error parsing match ", error parsing actions "]
    says: ovn-controller cannot parse the {what} of a flow
    symptom: A security group rule or a function of a router has no effect.
    meaning: 'For actions: ovn-northd is newer than this ovn-controller. For a match: mostly a rule that names an address set or port group which is gone.'
    now:
      - '`ovn-controller --version` here, `ovn-northd --version` there; update the controller'
      - 'For a missing set: `neutron-ovn-db-sync-util` with the files of the server and `--ovn-neutron_sync_mode log`'
    prevent: Update ovn-controller on all hosts before ovn-northd.
    source: 'ovn: controller/lflow.c'
    atLeast: 3
    matches:
      - |
        2026-11-21T12:03:04.123Z|00012|lflow|WARN|error parsing actions "ct_lb_mark;": Syntax error at `ct_lb_mark' expecting action.
        2026-11-21T12:03:04.123Z|00012|lflow|WARN|error parsing actions "ct_lb_mark;": Syntax error at `ct_lb_mark' expecting action.
        2026-11-21T12:03:04.123Z|00012|lflow|WARN|error parsing actions "ct_lb_mark;": Syntax error at `ct_lb_mark' expecting action.
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|lflow_cache|INFO|Detected cache inactivity (last active 30001 ms ago): trimming cache'

  - id: ovn.trace-miswritten
    severity: warning
    layer: network
    title: ovn-trace cannot read its datapath or packet
    pattern: '/^(?<why>error parsing flow: Syntax error at [^\n]{1,100}|unknown datapath "[^"]{1,100}")$/'
    hints: ['error parsing flow: Syntax error', unknown datapath "]
    says: 'nothing is traced: {why}'
    symptom: Nothing is traced.
    meaning: Names of ports need double quotes, so the whole packet needs single ones. The datapath is a logical switch or router, not a bridge; Neutron calls them neutron-ID.
    now:
      - '`ovn-trace SWITCH ''inport == "PORT" && eth.src == MAC && eth.dst == MAC''`'
      - '`ovn-sbctl list Datapath_Binding` has the names'
    prevent: With Neutron use ml2ovn-trace.
    source: 'OVN: utilities/ovn-trace.c; seen with OVN 25.03'
    matches:
      - "2026-12-27T12:43:41.248000000Z error parsing flow: Syntax error at `p' expecting constant."
      - 2026-12-27T12:43:41.248000000Z unknown datapath "nope"
    nearMisses:
      - 2026-12-27T12:43:41.248Z|00065|ofproto|WARN|unknown datapath type dpdk
