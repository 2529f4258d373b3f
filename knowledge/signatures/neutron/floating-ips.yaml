# Floating IPs and port forwarding in Neutron.

signatures:
  - id: neutron.pool-unknown
    severity: warning
    layer: service
    title: There is no such pool of floating addresses
    pattern: /Floating [Ii][Pp] pool not found/
    hints: [pool not found]
    says: the pool of floating addresses is not found
    symptom: No floating address is given out.
    meaning: 'The pool is the name of an external network. The request names another, or none: then Nova takes `default_floating_pool`, which is nova.'
    now:
      - '`openstack network list --external`; give that name as the pool'
    prevent: Ask Neutron for floating addresses, not Nova.
    source: 'nova: exception.py; https://github.com/mantl/mantl/issues/1604'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Floating ip pool not found. (HTTP 404)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Storage pool not found

  - id: neutron.floating-addresses-used-up
    severity: warning
    layer: service
    title: No floating IP is left
    pattern: /ExternalIpAddressExhausted|Unable to find any IP address on external network (?<network>\S+)/
    hints: [ExternalIpAddressExhausted, Unable to find any IP address]
    says: no address is left on the external network
    symptom: Users get no floating IP; routers no gateway.
    meaning: All are given out, many perhaps to nobody; routers and DHCP take addresses of the pool too. Or the external network has no IPv4 subnet at all.
    now:
      - '`openstack floating ip list --status DOWN`: delete only those without a port, and ask their owners: an address may stand in DNS'
      - '`openstack subnet set --allocation-pool` for more'
    prevent: Quotas for floating IPs.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py; neutron: neutron/db/l3_db.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [None req-0f0f1e1e admin] neutron_lib.exceptions.ExternalIpAddressExhausted: Unable to find any IP address on external network 3fa8.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.db.l3_db [None req-0f0f1e1e admin] Floating IP 3fa8 associated

  - id: neutron.floating-needs-address
    severity: warning
    layer: service
    title: A floating address needs one IPv4 address of its port
    pattern: /has multiple fixed IP(?:s|v4 addresses)\.|Cannot add floating IP to port \S{1,40} that has ?no fixed|since that is not an IPv4 address/
    hints: [has multiple fixed IP, 'Cannot add floating IP to port ', since that is not an IPv4 address]
    says: a floating address needs one IPv4 address of its port
    symptom: The floating address is not attached.
    meaning: The port has several addresses, none, or only IPv6.
    now:
      - '`openstack port show PORT -c fixed_ips`'
      - '`openstack floating ip set --port PORT --fixed-ip-address ADDRESS FLOATING`'
    prevent: Name the fixed address in scripts.
    source: 'Neutron: db/l3_db.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Bad floatingip request: Port 4f1c has multiple fixed IPv4 addresses.  Must provide a specific IPv4 address when assigning a floating IP'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Port 4f1c has one fixed IP

  - id: neutron.floating-no-gateway
    severity: warning
    layer: service
    title: The subnet of the port has no gateway for a floating address
    pattern: /Cannot add floating IP to port on subnet \S{1,40} which has no gateway_ip/
    hints: ['Cannot add floating IP to port on subnet ']
    says: the subnet of the port has no gateway for a floating address
    symptom: The floating address is not attached.
    meaning: A floating address is translated by the router that is the gateway of the subnet.
    now:
      - '`openstack subnet set --gateway ADDRESS SUBNET`; `openstack router add subnet ROUTER SUBNET`'
    prevent: Make subnets with a gateway.
    source: 'Neutron 2014.1: db/l3_db.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Cannot add floating IP to port on subnet 4f1c which has no gateway_ip
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Subnet 4f1c has gateway_ip 10.0.0.1

  - id: neutron.no-way-out
    severity: info
    layer: service
    title: A floating address is asked for where no router leads out
    pattern: /External network (?<network>\S+) is not reachable from subnet/
    hints: [is not reachable from subnet]
    says: no router connects the subnet with the external network
    symptom: The floating address cannot be given.
    meaning: The subnet is on no router, or that router has no gateway on this external network. Or the instance is directly on the external network, where it needs no floating address.
    now:
      - '`openstack router add subnet ROUTER SUBNET; openstack router set --external-gateway NETWORK ROUTER`'
    prevent: Nothing.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [req-0f0f1e1e admin] External network 3f is not reachable from subnet 4e.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] GET /v2.0/networks status: 200'

  - id: neutron.floating-in-the-way
    severity: warning
    layer: service
    title: A floating address or its port forwarding holds the port
    pattern: /because its original fixed_ip has been associated to a floating ip|the port still has an associated floating IP|already has a Port Forwarding binding|in use by Port Forwarding resources/
    hints:
      - because its original fixed_ip has been associated to a floating ip
      - the port still has an associated floating IP
      - already has a Port Forwarding binding
      - in use by Port Forwarding resources
    says: a floating address or its port forwarding holds the port
    symptom: The change is refused.
    meaning: A floating address serves either one port as a whole or port forwardings, and the fixed address behind it cannot change meanwhile.
    now:
      - '`openstack floating ip list --port PORT`; `openstack floating ip port forwarding list FLOATING`'
      - 'Take it off with `openstack floating ip unset --port FLOATING`: its connections end'
    prevent: Use separate addresses for the two.
    source: 'Neutron: db/l3_db.py, services/portforwarding/common/exceptions.py; neutron-lib: exceptions/l3.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Floating IP 4f1c in use by Port Forwarding resources.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Port Forwarding created

  - id: neutron.forwarding-address-foreign
    severity: warning
    layer: service
    title: A port forwarding names an address that its port does not have
    pattern: /Requested internal IP address \S{1,50} is not suitable for internal neutron port|The internal IP does not correspond to an address on the internal port/
    hints: ['Requested internal IP address ', The internal IP does not correspond]
    says: the inner address of the forwarding does not fit its port
    symptom: The forwarding is not made or changed.
    meaning: '`--port` is the port of the instance, not that of the router or of the floating address, and `--internal-ip-address` one of its fixed IPv4 addresses. The line lists them.'
    now:
      - '`openstack port list --server NAME`: take id and address from one row'
    prevent: Take both from the same port.
    source: 'Neutron: services/portforwarding/pf_plugin.py'
    matches:
      - '2026-12-27T12:43:41.248000000Z Bad port_forwarding request: Requested internal IP address 10.0.1.5 is not suitable for internal neutron port 4f1c77aa, as its fixed_ips are [].'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z Bad port_forwarding request: Invalid port value.'

  - id: neutron.floating-not-set-up
    severity: warning
    layer: service
    title: The L3 agent cannot set up a floating address
    pattern: '/Unable to configure IP address for (?:centralized )?floating IP|L3 agent failure to setup (?:NAT for )?floating IPs|DVR: FIP namespace config failure|DVR: Gateway (?:update|setup) (?:route )?in FIP namespace failed/'
    hints:
      - 'Unable to configure IP address for '
      - 'L3 agent failure to setup '
      - 'DVR: FIP namespace config failure'
      - in FIP namespace failed
    says: the L3 agent cannot set up a floating address
    symptom: The floating address does not answer, and may show ERROR.
    meaning: A command in the namespace of the router failed; the lines around say which. Mostly its outer port is missing, as this host has no mapping for the external network, or the gateway is outside the subnet.
    now:
      - '`ip netns exec qrouter-ROUTER ip address`; see that qg- or fg- is there'
      - With distributed routers each compute host needs the external bridge in `bridge_mappings`
      - If iptables-restore or arping fails in the lines before, install the tool or kernel module that they name, and restart the agent
    prevent: Map the external network wherever routers run.
    source: 'Neutron: agent/l3/dvr_edge_router.py, agent/l3/router_info.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] L3 agent failure to setup floating IPs
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Floating IP 4f1c is ACTIVE
