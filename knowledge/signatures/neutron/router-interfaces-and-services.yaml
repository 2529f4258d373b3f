# Interfaces and gateways of Neutron routers, with VPNaaS, FWaaS and LBaaS.

signatures:
  - id: neutron.router-port-unfit
    severity: warning
    layer: service
    title: This port or subnet cannot be added to a router
    pattern: /Router port must have at least one fixed IP|Cannot have multiple IPv4 subnets on router port|configured to receive RAs from an external router cannot be added|Port already has an attached ?device/
    hints:
      - Router port must have at least one fixed IP
      - Cannot have multiple IPv4 subnets on router port
      - configured to receive RAs from an external router cannot be added
      - Port already has an attached
    says: this port or subnet cannot be added to a router
    symptom: The router gets no interface.
    meaning: The port must be free and have one IPv4 subnet. An IPv6 subnet with an address mode and no ra_mode expects a router outside Neutron.
    now:
      - Make a new port in the subnet, or `openstack router add subnet ROUTER SUBNET`
      - 'IPv6: make the subnet anew with both `--ipv6-ra-mode` and `--ipv6-address-mode`'
    prevent: Set both modes of IPv6 alike.
    source: 'Neutron: db/l3_db.py; Neutron 2014.1: common/exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Bad router request: Router port must have at least one fixed IP.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router port 4f1c added

  - id: neutron.router-lacks-interface
    severity: warning
    layer: service
    title: The router has no such interface
    pattern: /Router \S{1,40} does not have an interface with id|Router \S{1,40} has no interface on subnet/
    hints: [' does not have an interface with id', ' has no interface on subnet']
    says: the router has no such interface
    symptom: Nothing is removed.
    meaning: The port is the outer gateway of the router, belongs to another router, or is gone already.
    now:
      - '`openstack port list --router ROUTER`'
      - The gateway is removed with `openstack router unset --external-gateway ROUTER`
    prevent: Look at the owner of a port first.
    source: 'Neutron 2014.1: extensions/l3.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router 4f1c has no interface on subnet 77aa
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router 4f1c has an interface on subnet 77aa

  - id: neutron.subnet-without-gateway
    severity: warning
    layer: service
    title: A subnet without a gateway is added to a router
    pattern: /Subnet for router interface must have a gateway IP/
    hints: [must have a gateway IP]
    says: the subnet has no gateway address for the router
    symptom: The subnet cannot be connected.
    meaning: It was created with `--gateway none`; the router wants to take that address.
    now:
      - '`openstack subnet set --gateway ADDRESS SUBNET`, with an address outside the pool; add it again'
    prevent: Give routed subnets a gateway.
    source: 'neutron: neutron/db/l3_db.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Bad router request: Subnet for router interface must have a gateway IP.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Bad router request: Router already has a port on subnet 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f.'

  - id: neutron.router-needed
    severity: warning
    layer: service
    title: Floating addresses or routes still need a part of a router
    pattern: /is required by one or more (?<what>floating IPs|routes)/
    hints: ['is required by one or more ']
    says: '{what} still need the gateway or interface of a router'
    symptom: The interface or gateway cannot be removed.
    meaning: Floating addresses or static routes go through it, perhaps those of another project.
    now:
      - '`openstack floating ip list --router ROUTER`; `openstack floating ip unset --port ADDRESS` for each'
      - 'Routes: `openstack router set --no-route ROUTER` removes all of them; note them first (`openstack router show ROUTER -c routes`)'
    prevent: 'Remove in this order: floating addresses, routes, interfaces, gateway.'
    source: 'neutron-lib: neutron_lib/exceptions/l3.py, neutron_lib/exceptions/extraroute.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Router interface for subnet 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f on router 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f cannot be deleted, as it is required by one or more floating IPs.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Router 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f has no interface on subnet 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f

  - id: neutron.router-without-gateway
    severity: info
    layer: service
    title: The router has no gateway to an external network
    pattern: /\| external_gateway_info +\| (?:null|None) |has no external network gateway set/
    hints: ['| external_gateway_info ', has no external network gateway set]
    says: the router has no gateway to an external network
    symptom: Instances behind it reach no outside, and get no floating addresses.
    meaning: It joins inner subnets only. For a router that is meant so, this is right.
    now:
      - '`openstack router set --external-gateway NETWORK ROUTER`'
    prevent: Set the gateway when the router is made.
    source: 'Neutron: extensions/l3.py; neutron-lib: exceptions/vpn.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | external_gateway_info   | null |
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z | external_gateway_info   | {"network_id": "4f1c"} |'

  - id: neutron.not-external
    severity: warning
    layer: service
    title: A network is used as external and is not
    pattern: /Network (?<network>\S+) is not (?:a valid|an) external network|does not contain any IPv4 subnet/
    hints: [contain any IPv4 subnet, is not a valid external network, is not an external network]
    says: network {network} is not external
    symptom: No floating address or router gateway can be made on it.
    meaning: The network was created without `--external` or has no IPv4 subnet, or the private network was named by mistake.
    now:
      - '`openstack network list --external`'
      - 'If it is meant to be: `openstack network set --external NETWORK`'
    prevent: Create provider networks for floating addresses with `--external`.
    source: 'neutron: neutron/db/l3_db.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Network 3f does not contain any IPv4 subnet
      - '2026-11-21T12:03:04.123456789Z Bad floatingip request: Network 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f is not a valid external network.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Network 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f could not be found.

  - id: neutron.snat-off
    severity: info
    layer: service
    title: The router does not translate the addresses of its instances
    pattern: '/\| external_gateway_info +\|.{0,400}"enable_snat": false/'
    hints: ['"enable_snat": false']
    says: the router does not translate the addresses of its instances
    symptom: Instances without a floating address reach no outside.
    meaning: Their packets leave with their inner address, so the outside needs a route back to it.
    now:
      - '`openstack router set --external-gateway NETWORK --enable-snat ROUTER`, or add that route outside'
    prevent: Switch it off only for routed subnets.
    source: 'neutron-lib: api/definitions/l3_ext_gw_mode.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z | external_gateway_info | {"network_id": "4f1c", "enable_snat": false} |'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z | external_gateway_info | {"network_id": "4f1c", "enable_snat": true} |'

  - id: neutron.vpn-subnet-unrouted
    severity: warning
    layer: service
    title: The subnet of a VPN is not on its router
    pattern: /Subnet \S{1,40} is not connected to Router /
    hints: [' is not connected to Router ']
    says: the subnet of a VPN is not on its router
    symptom: The VPN service or connection is refused.
    meaning: Each local subnet must be an interface of the router, and the router needs a gateway.
    now:
      - '`openstack router add subnet ROUTER SUBNET`'
    prevent: Finish the router before the VPN.
    source: 'Neutron 2014.1: extensions/vpnaas.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Subnet 4f1c is not connected to Router 77aa
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Subnet 4f1c is connected to Router 77aa

  - id: neutron.firewall-pending
    severity: warning
    layer: service
    title: A firewall stays pending and cannot be changed
    pattern: /Operation cannot be performed since associated [Ff]irewall (?:group )?\S{1,40} is in PENDING/
    hints: [Operation cannot be performed since associated]
    says: a firewall stays pending and cannot be changed
    symptom: Its rules are not applied, and changes are refused.
    meaning: 'No L3 agent has confirmed it: the project has no router with a port, or the agent lacks the extension for firewalls or its driver.'
    now:
      - Attach it to a router with an interface
      - 'In l3_agent.ini: `extensions = fwaas_v2` in [agent], `enabled = true` and the driver in [fwaas]; restart the agent'
    prevent: Set up server and agents together.
    source: 'Neutron 2014.1: extensions/firewall.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Operation cannot be performed since associated firewall group 4f1c is in PENDING_UPDATE.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] firewall group 4f1c is ACTIVE

  - id: neutron.service-driver-missing
    severity: critical
    layer: service
    title: An agent cannot load the driver of its firewall or load balancer
    pattern: /Error importing (?:FWaaS|loadbalancer) device driver/
    hints: [Error importing FWaaS, Error importing loadbalancer]
    says: an agent cannot load the driver of its firewall or load balancer
    symptom: The agent ends at its start.
    meaning: 'The package of the service is not installed, or `driver` in [fwaas] or `device_driver` has the path of another release: since Kilo they begin with neutron_fwaas and neutron_lbaas.'
    now:
      - Install the package, and take the path from the sample file of this release
      - Start the agent with the file that has this section
    prevent: Compare such paths at each upgrade.
    source: 'Neutron 2014.1: services/firewall/agents/l3reference/firewall_l3_agent.py, services/loadbalancer/agent/agent_manager.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Error importing FWaaS device driver: neutron.services.firewall.drivers.linux.iptables_fwaas.IptablesFwaasDriver'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Initializing fwaas iptables driver

  - id: neutron.no-balancer-agent
    severity: warning
    layer: service
    title: No agent takes a load balancer of Neutron
    pattern: /No eligible backend for pool/
    hints: [No eligible backend for pool]
    says: no agent takes a load balancer of Neutron
    symptom: The pool or load balancer stays pending or is refused.
    meaning: The agent for load balancers does not run, is of the other version (v1, v2) than the plugin, or has no driver for the provider.
    now:
      - '`neutron agent-list`; start it, and compare its device_driver with `service_provider` of the server'
    prevent: Newer releases have Octavia instead.
    source: 'Neutron 2014.1: extensions/loadbalancer.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] No eligible backend for pool 4f1c
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Pool 4f1c is scheduled to lbaas agent 77aa
