# DHCP agents of Neutron and leases that instances do not get.

signatures:
  - id: neutron.no-dhcp-agent
    severity: critical
    layer: service
    title: Neutron counts no DHCP agent as alive
    pattern: /No DHCP agents available/
    hints: [No DHCP agents available]
    says: no DHCP agent available
    symptom: Unless OVN serves DHCP, new instances get no address. Running ones keep theirs as long as dnsmasq runs.
    meaning: 'All DHCP agents are dead or disabled: stopped, cut off from RabbitMQ, or the clocks differ. After a move to OVN, which needs none, old entries may be left.'
    now:
      - '`openstack network agent list --agent-type dhcp`'
      - 'On their hosts: `systemctl status neutron-dhcp-agent`, its log, and `chronyc tracking`'
      - 'Disabled: `openstack network agent set --enable ID`'
    prevent: dhcp_agents_per_network = 2 or more.
    source: 'neutron: neutron/db/agentschedulers_db.py'
    audit: [OS06]
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.db.agentschedulers_db [None req-0f0f1e1e admin] No DHCP agents available, skipping rescheduling
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [None req-0f0f1e1e admin] 2 DHCP agents

  - id: neutron.network-without-dhcp
    severity: warning
    layer: service
    title: No DHCP agent serves a network
    pattern: '/No DHCP agents are associated with network ''?(?<network>[^''\s.]+)|Unable to schedule network \S+: no agents? available|No more DHCP agents/'
    hints: [No DHCP agents are associated, Unable to schedule network, No more DHCP agents]
    says: no DHCP agent for a network
    symptom: Instances get no address.
    meaning: None is up, or none may take it (availability zone). It is ordinary for networks that are just being made, and with OVN, which serves DHCP itself.
    now:
      - '`openstack network agent list --agent-type dhcp`: alive and up?'
      - '`openstack network agent add network --dhcp AGENT NETWORK`'
    prevent: '`dhcp_agents_per_network = 2`.'
    source: 'neutron: neutron/db/agentschedulers_db.py'
    audit: [OS06]
    atLeast: 2
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.api.v2.resource [req-0f0f1e1e admin] No DHCP agents are associated with network '3fa8'.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] GET /v2.0/networks status: 200'

  - id: neutron.dhcp-agents-short
    severity: warning
    layer: service
    title: Some DHCP agents of a network are dead
    pattern: /Only \d{1,3} of \d{1,3} DHCP agents associated with network|Will not send event \w{1,40} for network \S{1,40} no agent available/
    hints: [' DHCP agents associated with network', 'Will not send event ']
    says: some DHCP agents of a network are dead
    symptom: New instances may get no address.
    meaning: The agents have stopped, or their reports arrive late through RabbitMQ or by a wrong clock.
    now:
      - '`openstack network agent list --network NETWORK`; start them, and compare the clocks'
    prevent: Two agents for each network.
    source: 'Neutron: api/rpc/agentnotifiers/dhcp_rpc_agent_api.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Only 1 of 2 DHCP agents associated with network '4f1c' are marked as active, so notifications may be sent to inactive agents.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] 2 DHCP agents host network 4f1c

  - id: neutron.dhcp-not-started
    severity: warning
    layer: service
    title: The DHCP agent cannot serve a network
    pattern: '/Unable to (?:enable|restart|reload_allocations) dhcp(?: for (?<network>[\da-f-]{1,36})\.(?:$|:)|\.$)|Unable to sync network state|Unable to plug DHCP port for network/'
    hints:
      - Unable to plug DHCP port
      - Unable to enable dhcp
      - Unable to restart dhcp
      - Unable to reload_allocations dhcp
      - Unable to sync network state
    vague: true
    says: DHCP is not set up for {network}
    symptom: Instances get no address.
    meaning: Its traceback says why. Often dnsmasq or haproxy is missing or does not start, sudo refuses the root helper, AppArmor or SELinux holds dnsmasq back, or an old one has the port. Else `interface_driver` does not fit the switch, or neutron-server does not answer in time.
    now:
      - '`Stderr` in the traceback has the reason'
      - 'Sudo or privsep there: check /etc/sudoers.d for neutron and `[agent] root_helper`. "Permission denied": the owner of /var/lib/neutron, and `journalctl -k | grep -i denied`'
      - '`ip netns exec qdhcp-NETWORK ss -ulpn`; end what is left over, restart the agent'
    prevent: Two agents for each network.
    source: 'neutron: agent/dhcp/agent.py; https://github.com/rcbops/chef-cookbooks/issues/761'
    general: kind
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent.linux.dhcp [-] Unable to plug DHCP port for network 3c1d7a52. Releasing port.
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Unable to enable dhcp for 3fa85f64-5717-4562-b3fc-2c963f66afa6.
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Unable to enable dhcp.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Unable to enable dhcp for 3f: there is a conflict with its current state'

  - id: neutron.subnet-without-dhcp
    severity: info
    layer: service
    title: A subnet has no DHCP
    pattern: /\| enable_dhcp {1,30}\| False /
    hints: ['| enable_dhcp ']
    says: DHCP is off in a subnet
    symptom: Instances in it get no address and no metadata.
    meaning: That is right for an external network with floating addresses only. Instances that are put directly into it need DHCP or a config drive.
    now:
      - '`openstack subnet set --dhcp SUBNET`, or `openstack server create --config-drive true`'
    prevent: Put instances into a private network behind a router.
    source: the output of `openstack subnet show`
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | enable_dhcp       | False    |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | enable_dhcp       | True     |

  - id: neutron.no-lease
    severity: warning
    layer: service
    title: dnsmasq has no address for a client
    pattern: /DHCPDISCOVER\((?<nic>[^)]+)\) (?:[\d.]+ )?(?<mac>[0-9a-f:]{17}) no address available/
    hints: [no address available]
    says: no DHCP lease for {mac}
    symptom: The client gets no address from this server.
    meaning: 'The `dhcp-range` is used up, or is static and lacks this client. With Neutron the port is not in the host file: the agent missed a message, or DHCP is off for the subnet. On a provider network other machines ask too, which is harmless; so does a nested guest with a MAC of its own.'
    now:
      - '`openstack port list --mac-address MAC`: none means that it is not an instance'
      - '`grep MAC /var/lib/neutron/dhcp/NET/host`'
      - 'Missing: `systemctl restart neutron-dhcp-agent`'
    prevent: Two agents per network; OVN has none.
    source: 'dnsmasq: src/rfc2131.c'
    atLeast: 2
    matches:
      - 'Nov 21 12:03:04 ctl1 dnsmasq-dhcp[99]: DHCPDISCOVER(tap1a2b3c4d-5e) fa:16:3e:01:02:03 no address available'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dnsmasq-dhcp[99]: DHCPACK(tap1a2b3c4d-5e) 10.1.0.5 fa:16:3e:01:02:03'

  - id: dnsmasq.no-range
    severity: warning
    layer: service
    title: dnsmasq has no range for the network of a request
    pattern: /no address range available for DHCP(?:v6)? request (?:via|with subnet selector) (?<nic>\S{1,45})/
    hints: [no address range available]
    says: dnsmasq has no range for requests by way of {nic}
    symptom: Clients there get no address from this server.
    meaning: 'No `dhcp-range` lies in the subnet of that interface or relay: its address or netmask is another one. It is harmless where dnsmasq is not meant to serve.'
    now:
      - '`ip -br address`, against `dhcp-range`'
      - 'Not meant to serve there: `no-dhcp-interface=NAME`'
    prevent: A static address on each interface that is served.
    source: 'dnsmasq: src/rfc2131.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: no address range available for DHCP request via eth1'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: DHCPOFFER(eth1) 10.0.0.5 fa:16:3e:11:22:33'

  - id: dnsmasq.address-held
    severity: warning
    layer: service
    title: dnsmasq does not give out an address that is set for a client
    pattern: /not using configured address (?<address>\S+) because it (?:is leased to|was previously declined)/
    hints: [not using configured address]
    says: dnsmasq holds {address} back
    symptom: The client gets another address, or none.
    meaning: Another client still has a lease for it. With Neutron that is a deleted port whose lease was not released, often because `dhcp_release` is missing. If it was declined, another machine uses the address.
    now:
      - '`which dhcp_release`: it is in the package dnsmasq-utils'
      - '`ip netns exec qdhcp-NETWORK dhcp_release INTERFACE ADDRESS OLD-MAC`'
    prevent: dnsmasq-utils on every host with a DHCP agent.
    source: 'dnsmasq: src/rfc2131.c'
    matches:
      - 'Nov 21 12:03:04 net1 dnsmasq[812]: not using configured address 10.0.0.7 because it is leased to fa:16:3e:00:00:01'
    nearMisses:
      - 'Nov 21 12:03:04 net1 dnsmasq[812]: DHCPACK(tap1) 10.0.0.7 fa:16:3e:00:00:01'

  - id: neutron.dhcp-other-server
    severity: warning
    layer: service
    title: The instance took the offer of another DHCP server
    pattern: /DHCPNAK\((?:tap|ns-)\S{1,14}\).{0,80}wrong (?:server-ID|network)/
    hints: [wrong server-ID, wrong network]
    says: the instance took the offer of another DHCP server
    symptom: It may have an address that Neutron does not know, and then port security drops its packets.
    meaning: On a provider network the router of the site answers too. With two DHCP agents for the network and the right address, the line is harmless.
    now:
      - '`tcpdump -eni TAP port 67` shows who offers'
      - Stop the other server in this VLAN, or give the provider network a VLAN of its own
    prevent: One DHCP service for each network.
    source: 'dnsmasq: src/rfc2131.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 dnsmasq-dhcp[812]: DHCPNAK(tap4f1c) 10.0.0.4 fa:16:3e:00:00:01 wrong server-ID'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dnsmasq-dhcp[812]: DHCPACK(tap4f1c) 10.0.0.4 fa:16:3e:00:00:01'

  - id: neutron.checksum-unfilled
    severity: warning
    layer: network
    title: An instance drops the answers of DHCP
    pattern: /dhclient.{0,20}\d{1,6} bad udp checksums in \d{1,6} packets|(?:^|\] )\d{1,6} bad udp checksums in/
    hints: [bad udp checksums in]
    says: dhclient drops answers for their checksum
    symptom: Instances on the host of the DHCP server get no address.
    meaning: Between virtual interfaces the checksum is never filled in, and old DHCP clients insist on it.
    now:
      - 'Where DHCP runs: `iptables -t mangle -A POSTROUTING -p udp --dport 68 -j CHECKSUM --checksum-fill`'
    prevent: Use newer images.
    source: https://github.com/blueboxgroup/ursula/pull/242; https://github.com/projectcalico/felix/issues/709
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 5 bad udp checksums in 5 packets
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [udp sum ok] BOOTP/DHCP, Reply
