# IP and MAC addresses that Neutron gives to ports.

signatures:
  - id: neutron.addresses-used-up
    severity: warning
    layer: service
    title: A network has no address left
    pattern: /IpAddressGenerationFailure|No (?:more|fixed) IP addresses available (?:on|for) network:? (?<network>\S+?)\.?(?:\s|$)/
    hints: [IpAddressGenerationFailure, No more IP addresses, No fixed IP addresses]
    says: no address left on {network}
    symptom: New instances or floating IPs fail.
    meaning: The allocation pool is used up; DHCP ports, router gateways, unused floating addresses and ports left behind count. Or the network has no subnet.
    now:
      - '`openstack ip availability show NET`'
      - '`openstack port list --network NET --long`; `openstack floating ip list --status DOWN`: ask the owners before you delete any'
      - '`openstack subnet set --allocation-pool start=..,end=.. SUBNET`'
      - 'The subnet is full: add a second one to the network'
    prevent: Watch availability.
    source: 'neutron-lib: exceptions'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.api [None req-0f0f1e1e admin] neutron_lib.exceptions.IpAddressGenerationFailure: No more IP addresses available on network 3fa85f64.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [None req-0f0f1e1e admin] IP addresses available

  - id: neutron.service-subnet
    severity: warning
    layer: service
    title: No subnet of the network is open to this kind of port
    pattern: /No valid service subnet for the given device owner|does not correspond to a valid device owner/
    hints:
      - No valid service subnet for the given device owner
      - does not correspond to a valid device owner
    says: no subnet of the network is open to this kind of port
    symptom: The port, router gateway or floating address gets no address.
    meaning: All subnets have service types, and none has the owner of this port.
    now:
      - '`openstack subnet list --network NETWORK --long`'
      - '`openstack subnet set --service-type OWNER SUBNET`, or keep one subnet without types'
    prevent: List all owners, also network:dhcp.
    source: 'Neutron: ipam/exceptions.py; Neutron Queens: extensions/subnet_service_types.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] No valid service subnet for the given device owner, network 4f1c, service type compute:nova.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | service_types | |

  - id: neutron.address-allocated
    severity: warning
    layer: service
    title: The address that is asked for belongs to another port
    pattern: /^(?!.*IpAddressAlreadyAllocated).*?IP address (?<address>[\da-f.:]+) already allocated in subnet (?<subnet>[\w-]+)/
    hints: [already allocated in subnet]
    says: '{address} is already given out in subnet {subnet}'
    symptom: A port or router interface cannot be created.
    meaning: 'Another port has it: one left from a deleted instance, a DHCP port, or a first router on the gateway address.'
    now:
      - 'As admin: `openstack port list --long --fixed-ip ip-address=ADDRESS`'
      - 'For a second router: create a port with a free address, then `openstack router add port ROUTER PORT`'
    prevent: Keep fixed addresses outside the allocation pool.
    source: 'neutron: neutron/ipam/exceptions.py (IpAddressAlreadyAllocated)'
    matches:
      - '2026-11-21T12:03:04.123456789Z ConflictException: 409: IP address 10.0.0.1 already allocated in subnet 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z IP address 10.0.0.1 does not belong to subnet 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f

  - id: neutron.address-taken
    severity: info
    layer: service
    title: An address or MAC is taken
    pattern: /(?:IP address|MAC address|Fixed IP) (?<address>[\da-f.:]+) is (?:already )?in use|(?:IpAddress|MacAddress|FixedIp)(?:Already)?(?:InUse|Allocated)/i
    hints: [' in use', AddressInUse, AlreadyAllocated, FixedIpAlreadyInUse]
    programs: /neutron|nova|heat/
    says: address {address} belongs to another port
    symptom: A port cannot be made.
    meaning: Another port has it, perhaps one that was left behind by a deleted instance.
    now:
      - destructive: <<risk.records>>
        do: '`openstack port list --fixed-ip ip-address=ADDRESS`; no device, and not kept for a virtual address or a trunk: `openstack port delete ID`'
    prevent: Let Neutron choose.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [req-0f0f1e1e admin] Unable to complete operation for network 3f. The IP address 10.0.0.5 is in use.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] The IP address 10.0.0.5 was released

  - id: neutron.gateway-address-held
    severity: warning
    layer: service
    title: The gateway address of the subnet is in use
    pattern: /Current gateway ip \S{1,50} already in use by port|External IP \S{1,50} is the same as the gateway IP/
    hints: [' already in use by port', ' is the same as the gateway IP']
    says: the gateway address of the subnet is in use
    symptom: The subnet or router is not changed.
    meaning: A router holds the present gateway. Or the router was to get the address of the physical gateway as its own.
    now:
      - destructive: <<risk.traffic>>
        do: 'To change the gateway: `openstack router remove subnet ROUTER SUBNET` (instances lose their way out), set it, add the subnet again'
      - Give the outer side of a router an address from the allocation pool
    prevent: Settle the gateway before routers are added.
    source: 'Neutron Queens: common/exceptions.py; Neutron: db/l3_db.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Current gateway ip 10.0.0.1 already in use by port 4f1c. Unable to update.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] gateway ip 10.0.0.1

  - id: neutron.active-twice
    severity: critical
    layer: network
    title: An IPv6 address of a port is also in use elsewhere
    pattern: '/(?<port>(?:q[rg]|ha|sg|fg|tap)-?[0-9a-f]{8}-[0-9a-f]{2}): IPv6 duplicate address (?!fe80::a9fe:a9fe)\S+(?: used by (?<mac>\S+))? detected/'
    hints: [IPv6 duplicate address]
    programs: /^kernel$/
    says: an IPv6 address of port {port} is also in use elsewhere
    symptom: If the port is active on two hosts, connections through its router or load balancer break at random.
    meaning: 'Another host has the same port: VRRP adverts between network nodes are lost, or a namespace was left behind. Or another machine has the address, or a loop sends the probe back.'
    now:
      - '`openstack network agent list --router ROUTER --long`: which host is active?'
      - 'On the others: `ip netns exec qrouter-ROUTER ip -brief address`; addresses there: `systemctl restart neutron-l3-agent`'
      - 'An old qlbaas- or qrouter- namespace without an agent: `ip netns del NAMESPACE`'
    prevent: A tunnel network that carries VRRP between all network nodes; or OVN, which has no namespaces for routers.
    source: 'Linux: net/ipv6/addrconf.c, addrconf_dad_failure()'
    matches:
      - 'Nov 21 12:03:04 net1 kernel: [ 9123.456789] IPv6: qg-3fa85f64-57: IPv6 duplicate address fe80::f816:3eff:fe12:3456 used by fa:16:3e:12:34:56 detected!'
    nearMisses:
      - 'Nov 21 12:03:04 net1 kernel: [ 9123.456789] IPv6: eno1: IPv6 duplicate address fe80::1 used by 52:54:00:12:34:56 detected!'

  - id: neutron.no-free-mac
    severity: warning
    layer: service
    title: Neutron finds no free MAC address
    pattern: /Unable to generate unique mac on network|The mac address \S{1,20} is in use|Unable to generate mac address after/
    hints:
      - Unable to generate unique mac on network
      - 'The mac address '
      - Unable to generate mac address after
    says: Neutron finds no free MAC address
    symptom: The port is not made.
    meaning: The address that was asked for is that of another port in the network, or `base_mac` leaves too few.
    now:
      - '`openstack port list --mac-address MAC`; use that port, or another address'
    prevent: Keep the last three bytes of base_mac at 00.
    source: 'Neutron Queens: common/exceptions.py; Neutron 2014.1: common/exceptions.py, db/db_base_plugin_v2.py'
    instead: [neutron.address-taken]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Unable to complete operation for network 4f1c. The mac address fa:16:3e:00:00:01 is in use.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | mac_address | fa:16:3e:00:00:01 |

  - id: neutron.vip-mac-refused
    severity: warning
    layer: service
    title: A port cannot have this pair of addresses
    pattern: /Request contains duplicate address pair|Port's Fixed IP and Mac Address match an address pair entry|Port Security must be enabled in order to have allowed address pairs/
    hints:
      - Request contains duplicate address pair
      - Port's Fixed IP and Mac Address match an address pair entry
      - Port Security must be enabled in order to have allowed address pairs
    says: a port cannot have this pair of addresses
    symptom: The allowed address is not added.
    meaning: The pair is there already or is the port's own. Pairs are exceptions to port security, so a port without it needs and takes none.
    now:
      - '`openstack port show PORT -c allowed_address_pairs -c port_security_enabled`'
      - 'To use pairs: `openstack port set --enable-port-security PORT`, which starts to filter its traffic. To do without port security, first `openstack port set --no-allowed-address PORT`'
    prevent: Use pairs or no port security, not both.
    source: 'Neutron 2014.1: extensions/allowedaddresspairs.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Request contains duplicate address pair: mac_address fa:16:3e:00:00:01 ip_address 10.0.0.9.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | allowed_address_pairs | ip_address='10.0.0.9' |
