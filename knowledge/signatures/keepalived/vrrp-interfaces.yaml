# Interfaces, virtual MAC addresses and firewall rules of Keepalived.

signatures:
  - id: keepalived.no-interface
    severity: critical
    layer: cluster
    title: Keepalived has no interface for an instance or an address
    pattern: /interface (?<nic>\S+) for vrrp_instance (?<vip>\S+) doesn't exist|\((?<other>[^)]+)\):? Unknown interface|Can'?t find interface (?<lost>\S+) for vrrp_instance|interface (?<dev>\S+) for ip address \S+ doesn't exist|Non-existent interface specified in configuration|trying to assign (?:VIP|VROUTE|ip address \S+) to unknown \S+ interface/i
    hints:
      - Non-existent interface
      - VRRP is trying to assign
      - for vrrp_instance
      - Unknown interface
      - 'for ip address '
    programs: /keepalived/i
    says: Keepalived finds no interface {nic}{lost}{dev} ({vip}{other})
    symptom: This host does not take the VIP. Since 2.0 Keepalived ends, also at a reload, unless global_defs has `dynamic_interfaces`.
    meaning: 'The name in `interface` or behind `dev` is not that of this host: eth0 on one, eno1 or bond0 on another. The same holds for names in `track_interface` and in routes. Or the interface comes up later (at boot: order the unit after network-online.target), or the instance has no line `interface`. A name that is not in your file: it reads the sample of its package or image; "Opening file" tells which.'
    now:
      - '`ip -br link`: the right name'
      - Write it in keepalived.conf of this host; `systemctl restart keepalived`
    prevent: The name of the interface per host, not in one file for all; keepalived after network-online.target.
    source: 'Keepalived: keepalived/vrrp/vrrp_parser.c, vrrp_if.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Non-existent interface specified in configuration'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (/etc/keepalived/keepalived.conf: Line 12) WARNING - interface eth0 for vrrp_instance VI_1 doesn't exist"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): Unknown interface !'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Configuration specifies interface eth0 which doesn't currently exist - will use if created"

  - id: keepalived.default-interface-missing
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: An address has no interface, and there is no eth0
    pattern: /Cannot find default interface (?<name>[^\s'"]{1,200})|Default interface \S{1,20} doesn't exist|No such interface, /
    hints: ['Cannot find default interface ', 'Default interface ', 'No such interface, ']
    says: an address has no interface, and there is no eth0
    symptom: <<keepalived.address-stays>>
    meaning: Without `dev` a static address goes to eth0, and this host names its interfaces otherwise. Or the file was copied from a host whose interfaces have other names.
    now:
      - '`ip -br link`; write `dev NAME` behind the address, and the right name behind `interface`'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Cannot find default interface eth0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: cant do IP_ADD_MEMBERSHIP errno=No such device (19)'

  - id: keepalived.interface-deleted
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The interface of an address is gone
    pattern: /Not adding address [^\n]{0,160}? since interface doesn't exist/
    hints: [" since interface doesn't exist"]
    says: the interface of an address is gone
    symptom: The host is master, and the address is missing.
    meaning: The network was restarted, or a bond, VLAN or tunnel was removed or made anew. Or `dev` names an interface of another host.
    now:
      - '`ip -br link` against `dev` in virtual_ipaddress; when the interface is there: `systemctl restart keepalived`, which moves all addresses of this host'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Not adding address 10.0.0.9 to bond0.20 since interface doesn't exist"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1): tracked file maint now FAULT state'

  - id: keepalived.loopback-refused
    severity: warning
    layer: network
    instead: [keepalived.setting-dropped]
    audit: [KA94]
    programs: /keepalived|^docker|^podman/i
    title: VRRP cannot run on the loopback interface
    pattern: /cannot use a loopback interface \((?<name>[^\s'"]{1,200})\) for vrrp/
    hints: [cannot use a loopback interface (]
    says: VRRP cannot run on the loopback interface
    symptom: The instance does not start.
    meaning: '`interface` is where adverts are sent, and must lead to the other hosts.'
    now:
      - Write that interface; the address may still have `dev lo` in virtual_ipaddress
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) cannot use a loopback interface (lo) for vrrp - ignoring'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) interface wg0 does not support multicast, specify unicast peers - disabling'

  - id: keepalived.vmac-not-made
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot make the interface for its virtual MAC address
    pattern: /Unable to create (?:VMAC|ipvlan) interface (?<name>[^\s'"]{1,200})|conflicts with existing interface|vmacs are only supported on Ethernet type interfaces/
    hints:
      - Unable to create VMAC
      - Unable to create ipvlan
      - conflicts with existing interface
      - vmacs are only supported on Ethernet
    says: Keepalived cannot make the interface for its virtual MAC address
    symptom: The instance stays in FAULT.
    meaning: The name or the MAC address is taken by another instance, the interface below is a port of a bridge or no Ethernet, or the kernel lacks macvlan.
    now:
      - '`ip -d link show type macvlan`; give `use_vmac` another name, and name the bridge in `interface`; or remove `use_vmac`'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1): Unable to create VMAC interface vrrp.51'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) discarding multicast packet on unicast instance'

  - id: keepalived.vmac-failed
    severity: warning
    layer: proxy
    title: Keepalived cannot make the interface of use_vmac
    pattern: /Error creating VMAC interface (?<nic>\S+)|VMAC interface name '(?<name>[^']{1,80})' too long/
    hints: [Error creating VMAC, 'VMAC interface name ']
    programs: /keepalived/i
    says: no interface {nic}{name} for the virtual MAC address
    symptom: The instance does not take the address, or without its own MAC address.
    meaning: The kernel lacks macvlan, a container may not make interfaces, or the name has more than 15 characters.
    now:
      - '`ip link add link NIC name test0 type macvlan` shows the reason (then `ip link del test0`); or remove `use_vmac`'
    prevent: use_vmac only where it is needed.
    source: 'Keepalived: keepalived/vrrp/vrrp_vmac.c; what Keepalived 2.3 wrote'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: vmac: Error creating VMAC interface vrrp.51 for vrrp_instance VI_1!!!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: vmac: Success creating VMAC interface vrrp.51 for vrrp_instance VI_1'

  - id: keepalived.firewall-unusable
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot set its firewall rules
    pattern: '/ip6?_tables module not installed - can''t filter|tables chain (?<name>[^\s''"]{1,200}) does(?: not|n''t) exist|Unable to load module xt_set|Unable to load ipset library|tables command not available - can''t filter|Unable to load module ip_tables/'
    hints:
      - _tables module not installed - can't filter
      - 'tables chain '
      - Unable to load module xt_set
      - Unable to load ipset library
      - tables command not available - can't filter
      - Unable to load module ip_tables
    vague: true
    says: Keepalived cannot set its firewall rules
    symptom: Mostly none; some releases end here.
    meaning: It wants rules for `vrrp_strict`, `no_accept` or `use_vmac`. The module, the library or the chain behind `vrrp_iptables` is missing, as in a container.
    now:
      - Remove `vrrp_strict` unless it is needed. Else load ip_tables, ip_set and xt_set on the host, or write `nftables` in global_defs
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to load module xt_set - not using ipsets'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1): Unable to create VMAC interface vrrp.51'

  - id: keepalived.filters-address
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KA30]
    title: Keepalived writes firewall rules of its own
    pattern: /use_vmac or no_accept\/strict specified, but no firewall configured/
    hints: ['no_accept/strict specified, but no firewall']
    says: Keepalived writes rules for nftables
    symptom: With `vrrp_strict` or `no_accept` the host has the address, and neither ping nor a service answers on it.
    meaning: 'The file has `vrrp_strict` (the sample file does) or `no_accept`: packets to the address are dropped. With `use_vmac` alone it is harmless.'
    now:
      - '`nft list table ip keepalived`; if the address is to answer, remove `vrrp_strict` and restart Keepalived'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp.c; seen with Keepalived 2.3.3'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: use_vmac or no_accept/strict specified, but no firewall configured - using nftables'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (Line 3) iptables not supported, using nftables instead. Please replace 'vrrp_iptables and 'vrrp_ipsets' with 'nftables' config option"
