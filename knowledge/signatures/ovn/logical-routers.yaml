# Routers, routes, NAT and load balancers of OVN.

signatures:
  - id: ovn.router-miswired
    severity: warning
    layer: network
    title: A router of OVN is wired in a way that northd refuses
    pattern: '/Bad configuration: (?:distributed gateway port configured on port|The peer of (?:the )?(?:router|switch) port)|Both ha_chassis_group and gateway_chassis configured/'
    hints: ['Bad configuration: ', Both ha_chassis_group and]
    says: a router of OVN is wired in a way that northd refuses
    symptom: The router does not forward, or does no NAT.
    meaning: A router has either options:chassis or ports with gateway chassis, not both. `peer` joins two routers; a switch is joined by a port of the type router with options:router-port.
    now:
      - '`ovn-nbctl show`; `ovn-nbctl list Logical_Router_Port PORT`'
      - Clear the setting that does not belong; for routers of Neutron make the change through Neutron
    prevent: Choose one kind of gateway for a router.
    source: 'OVN: northd/northd.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|northd|WARN|Bad configuration: distributed gateway port configured on port lrp0 on L3 gateway router'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Bad configuration: unknown option'

  - id: ovn.no-gateway-host
    severity: warning
    layer: network
    title: No host can be the gateway of a router
    pattern: /Gateway (?<port>\S+) was not scheduled on any chassis/
    hints: [was not scheduled on any chassis]
    says: gateway {port} has no host
    symptom: Instances behind the router do not reach the outside.
    meaning: No chassis is marked as a gateway and also maps the physical network of the external network, in the zone of the router.
    now:
      - '`ovn-sbctl --columns=hostname,other_config list chassis`'
      - 'On the gateway hosts: `ovs-vsctl set open . external_ids:ovn-cms-options=enable-chassis-as-gw` (keep options that are there), and check `ovn-bridge-mappings`'
    prevent: At least two gateway hosts for each external network.
    source: 'neutron: neutron/scheduler/l3_ovn_scheduler.py'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.scheduler.l3_ovn_scheduler [-] Gateway lrp-3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f was not scheduled on any chassis, no candidates are available
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG neutron.scheduler.l3_ovn_scheduler [-] Gateway lrp-3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f scheduled on chassis net1

  - id: ovn.route-without-path
    severity: warning
    layer: network
    title: A route of a router has a next hop that the router cannot reach
    pattern: '/No path for static route (?<route>[^\s;]+)(?: on router \S+)?; next hop (?<hop>\S+)/'
    hints: [No path for static route]
    says: the route to {route} has no way to {hop}
    symptom: Traffic for this route is not forwarded.
    meaning: 'The next hop lies in none of the subnets of the router: a gateway outside its subnet, or a route left after an interface was removed.'
    now:
      - '`ovn-nbctl lr-route-list neutron-ROUTER` beside `ovn-nbctl show neutron-ROUTER`'
      - '`openstack router unset --route destination=RANGE,gateway=HOP ROUTER`, or correct the gateway of the subnet'
    prevent: Next hops only in connected subnets.
    source: 'ovn: northd/northd.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|northd|WARN|No path for static route 0.0.0.0/0; next hop 192.0.2.1
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|northd|INFO|ovn-northd lock acquired. This ovn-northd instance is now active.

  - id: ovn.route-miswritten
    severity: warning
    layer: network
    title: ovn-nbctl cannot read a route
    pattern: '/ovn-nbctl: bad (?:IPv[46] )?(?<what>prefix|nexthop) argument: (?<value>\S{1,60})/'
    hints: ['ovn-nbctl: bad ']
    says: '{value} is no {what} of a route'
    symptom: Nothing was changed.
    meaning: The prefix is a network with its length; the default route is 0.0.0.0/0, not "default". The next hop is one address without a length.
    now:
      - '`ovn-nbctl lr-route-add ROUTER 0.0.0.0/0 192.0.2.1`'
    prevent: With Neutron set routes through its API.
    source: 'OVN: utilities/ovn-nbctl.c; seen with OVN 25.03'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: bad prefix argument: default'
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: bad nexthop argument: 10.0.0.9/24'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: duplicate prefix: 0.0.0.0/0'

  - id: ovn.route-exists
    severity: warning
    layer: network
    title: A router of OVN has a route for this prefix already
    pattern: '/duplicate prefix: \S{1,50} \(policy: /'
    hints: ['duplicate prefix: ']
    says: a router of OVN has a route for this prefix already
    symptom: The route is not added.
    meaning: A second next hop for one prefix needs ECMP.
    now:
      - '`ovn-nbctl lr-route-list ROUTER`; `--may-exist` replaces the next hop, `--ecmp` adds one'
    prevent: Use --may-exist in scripts.
    source: ovn-nbctl 25.03, run
    matches:
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: duplicate prefix: 0.0.0.0/0 (policy: dst-ip). Use option --ecmp to allow this for ECMP routing.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 0.0.0.0/0 10.0.0.1 dst-ip

  - id: ovn.nat-exists
    severity: warning
    layer: network
    title: OVN has a NAT rule for this address already
    pattern: /a NAT with this (?:external_ip and logical_ip|type \(\w{1,20}\), \w{1,20} \(\S{1,50}\)) already exists/
    hints: ['a NAT with this ']
    says: OVN has a NAT rule for this address already
    symptom: The new rule is not made.
    meaning: One outer address has one rule for dnat, and one inner subnet one for snat.
    now:
      - destructive: <<risk.records>>
        do: '`ovn-nbctl lr-nat-list ROUTER`; `ovn-nbctl lr-nat-del ROUTER TYPE ADDRESS` if the old one is to go; for snat ADDRESS is the inner one, else the outer. Without ADDRESS it deletes all rules of that type. Change routers of Neutron through Neutron'
    prevent: Use --may-exist in scripts.
    source: 'OVN: utilities/ovn-nbctl.c'
    instead: [system.left-over]
    matches:
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: 203.0.113.5, 10.0.0.5: a NAT with this external_ip and logical_ip already exists'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z dnat_and_snat 203.0.113.5 10.0.0.5

  - id: ovn.nat-miswritten
    severity: warning
    layer: network
    title: ovn-nbctl cannot read an address or a rule for NAT
    pattern: '/ovn-nbctl: (?<value>\S{1,60}): (?:type must be one of "dnat"|Not a valid IPv[46] (?:or IPv6 )?address)/'
    hints: [type must be one of "dnat", ': Not a valid IPv']
    says: '{value} does not fit its place in the rule'
    symptom: Nothing was changed.
    meaning: For `lr-nat-add` the order is type, external address, inner address. The external one is always a single address; only snat takes a network inside. Masquerading is called snat.
    now:
      - '`ovn-nbctl lr-nat-add ROUTER snat 203.0.113.5 10.0.0.0/24`'
      - '`ovn-nbctl lr-nat-add ROUTER dnat_and_snat 203.0.113.6 10.0.0.6`'
    prevent: With Neutron use floating addresses.
    source: 'OVN: utilities/ovn-nbctl.c; seen with OVN 25.03'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: 10.0.0.0/24: Not a valid IPv4 or IPv6 address.'
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: masquerade: type must be one of "dnat", "snat" and "dnat_and_snat".'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z tool: 10.0.0.0/24: Not a valid IPv4 address.'

  - id: ovn.forwarding-conflict
    severity: warning
    layer: service
    title: Port forwarding does not go with distributed floating addresses on VLAN networks
    pattern: /Port forwardings can not be used with ML2\/OVN backend|Neutron configuration is invalid for port forwardings|will not work properly as distributed floating IPs are enabled/
    hints:
      - Port forwardings can not be used with ML2/OVN backend
      - Neutron configuration is invalid for port forwardings
      - will not work properly as distributed floating IPs are enabled
    says: port forwarding does not go with distributed floating addresses on VLAN networks
    symptom: Forwarded ports do not answer.
    meaning: OVN forwards them on the gateway host, while with `enable_distributed_floating_ip` the traffic of VLAN and flat networks leaves from the compute host.
    now:
      - Use Geneve for these networks, or write `enable_distributed_floating_ip = false` in [ovn]
    prevent: Choose one of the two.
    source: 'Neutron: cmd/upgrade_checks/checks.py, services/portforwarding/drivers/ovn/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Neutron configuration is invalid for port forwardings and ML2/OVN backend.
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Loading Plugin: port_forwarding'

  - id: ovn.balancer-miswritten
    severity: warning
    layer: network
    title: ovn-nbctl cannot read a load balancer
    pattern: '/ovn-nbctl: (?<value>\S{1,100}): (?:should be an IP address|protocol must be one of "tcp")/'
    hints: [': should be an IP address', protocol must be one of "tcp"]
    says: '{value} does not fit its place in the load balancer'
    symptom: Nothing was changed.
    meaning: Either the VIP and all members have a port, or none has. Members are addresses with commas between. The protocol is tcp, udp or sctp.
    now:
      - '`ovn-nbctl lb-add NAME 10.0.0.5:80 10.0.0.6:80,10.0.0.7:80 tcp`'
    prevent: Write ports on both sides.
    source: 'OVN: utilities/ovn-nbctl.c; seen with OVN 25.03'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: 10.0.0.6: should be an IP address and a port number with : as a separator.'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z tool: x: should be an IP address.'
