# Subnets and subnet pools that Neutron refuses.

signatures:
  - id: neutron.subnet-refused
    severity: info
    layer: service
    title: Neutron refuses a subnet or route
    pattern: /(?<why>is not a valid IP subnet|isn't a recognized IP subnet cidr|prefix length that is incompatible with DHCP|requires the prefix to be \/64|the nexthop is not connected with router|fixed_ips included invalid subnet|must be allocated from the same subnet pool)/
    hints:
      - recognized IP subnet
      - is not a valid IP subnet
      - incompatible with DHCP
      - requires the prefix to be
      - nexthop is not connected
      - included invalid subnet
      - from the same subnet pool
    says: 'the request is refused: {why}'
    symptom: The subnet, route or port is not made.
    meaning: 'A range is NETWORK/BITS, with the address of the network, not of a host: at most /30 with DHCP, exactly /64 with SLAAC. A next hop lies in a subnet of the router. The subnet of a port belongs to its network, and the subnets of a network to one pool.'
    now:
      - '`openstack subnet list --network NETWORK`; `openstack port list --router ROUTER`'
    prevent: Plan the ranges first.
    source: 'neutron: db/db_base_plugin_v2.py, db/extraroute_db.py, db/ipam_backend_mixin.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid input for cidr. Reason: '192.0.2.0' is not a valid IP subnet."
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid format for routes: [], the nexthop is not connected with router'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Subnet 7c1e was created

  - id: neutron.subnets-overlap
    severity: info
    layer: service
    title: Two subnets overlap
    pattern: /(?:overlaps with another subnet|overlaps with cidr (?<cidr>\S+) of subnet)/
    hints: [overlaps with another subnet, overlaps with cidr]
    says: the range is part of another subnet ({cidr})
    symptom: A subnet cannot be made, or not connected to a router.
    meaning: A network, and a router, can have each address once only.
    now:
      - '`openstack subnet list`: choose a free range'
    prevent: 'A subnet pool: `openstack subnet create --subnet-pool …`.'
    source: 'neutron: neutron/db/db_base_plugin_v2.py, neutron/db/l3_db.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [req-0f0f1e1e admin] Requested subnet with cidr 10.0.0.0/24 overlaps with another subnet
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] GET /v2.0/networks status: 200'

  - id: neutron.pool-miswritten
    severity: warning
    layer: service
    title: The allocation pool or gateway of a subnet is not valid
    pattern: '/Found overlapping allocation pools|The allocation pool \S{1,100}(?: \S{1,60}){0,4} is not valid|cannot be the network or broadcast IP address|Gateway IP version inconsistent with/'
    hints:
      - Found overlapping allocation pools
      - 'The allocation pool '
      - cannot be the network or broadcast IP address
      - Gateway IP version inconsistent with
    says: the allocation pool or gateway of a subnet is not valid
    symptom: The subnet is not made or changed.
    meaning: A pool has its start before its end, lies inside the subnet, and shares no address with another. `subnet set --allocation-pool` adds to the pools that are there.
    now:
      - 'To replace them: `openstack subnet set --no-allocation-pool --allocation-pool start=FIRST,end=LAST SUBNET`'
      - Take a gateway from the usable addresses, outside the pools
    prevent: Write the pools down with the plan of addresses.
    source: 'Neutron Queens: common/exceptions.py; Neutron: ipam/requests.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Found overlapping allocation pools: 10.0.0.2-10.0.0.99 10.0.0.50-10.0.0.200 for subnet 10.0.0.0/24.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | allocation_pools | 10.0.0.2-10.0.0.99 |

  - id: neutron.address-outside
    severity: warning
    layer: service
    title: An address or pool does not fit its subnet
    pattern: /IP address (?<address>\S+) is not a valid IP for (?:any of the subnets|the specified subnet)|allocation pool (?<pool>\S+) spans beyond the subnet cidr|Gateway ip (?<gateway>\S+) conflicts with allocation pool|Gateway is not valid on (?:a )?subnet/
    hints:
      - Gateway is not valid on
      - 'is not a valid IP for '
      - spans beyond the subnet cidr
      - conflicts with allocation pool
    says: 'an address does not fit the subnet: {address}{pool}{gateway}'
    symptom: The subnet or port cannot be created.
    meaning: Addresses and pools must lie inside the range of the subnet, without its first and last address; so must the gateway, outside the pools.
    now:
      - '`openstack subnet list --network NETWORK --long`: ranges, pools and gateways'
      - Repeat the request with `--gateway` outside of `--allocation-pool start=A,end=B`
    prevent: Plan range, gateway and pool together.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid input for operation: Gateway is not valid on a subnet.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid input for operation: Gateway is not valid on subnet.'
      - 2026-11-21T12:03:04.123456789Z Gateway ip 10.0.0.1 conflicts with allocation pool 10.0.0.1-10.0.0.200.
      - 2026-11-21T12:03:04.123456789Z IP address 10.1.0.5 is not a valid IP for the specified subnet.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z IP address 10.0.0.5 already configured on tap0.

  - id: neutron.subnet-family
    severity: warning
    layer: service
    title: An address of a subnet is of the other IP version
    pattern: /(?<what>\w{1,30}) '(?<address>[^']{1,60})' does not match the ip_version '(?<version>[46])'/
    hints: [does not match the ip_version ']
    says: '{what} {address} is no address of IPv{version}'
    symptom: The subnet is not made or changed.
    meaning: The client asks for IPv4 unless it is told otherwise. Gateway, name servers, pools and routes must all have the version of the subnet.
    now:
      - For IPv6 add `--ip-version 6`; give it name servers of IPv6 only
    prevent: Make one subnet for each version.
    source: 'Neutron: db/db_base_plugin_v2.py'
    matches:
      - "2026-12-27T12:43:41.248000000Z BadRequestException: 400: Client Error for url: http://ctl1:9696/v2.0/subnets, Invalid input for operation: cidr 'fd00::/64' does not match the ip_version '4'."
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z BadRequestException: 400: Client Error for url: http://ctl1:9696/v2.0/subnets, Invalid input for operation: ip_version must be specified.'

  - id: neutron.ipv6-modes
    severity: warning
    layer: service
    title: The modes of an IPv6 subnet do not allow this
    pattern: /ipv6_ra_mode or ipv6_address_mode cannot be set when|is configured for automatic addresses|ipv6_ra_mode set to '[\w-]{1,20}' with ipv6_address_mode set to|ipv6_(?:ra|address)_mode is not valid when ip_version is 4/
    hints:
      - ipv6_address_mode cannot be set
      - configured for automatic addresses
      - with ipv6_address_mode set to
      - _mode is not valid when ip_version
    says: the modes of an IPv6 subnet do not allow this
    symptom: The subnet or port is refused.
    meaning: Both modes must be the same, and need DHCP on and `--ip-version 6`. With SLAAC the address follows from the MAC address and cannot be chosen.
    now:
      - For chosen addresses make the subnet with `--ipv6-ra-mode dhcpv6-stateful --ipv6-address-mode dhcpv6-stateful`
    prevent: 'Choose the modes first: they cannot be changed.'
    source: 'Neutron: db/db_base_plugin_v2.py, ipam/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] ipv6_ra_mode or ipv6_address_mode cannot be set when enable_dhcp is set to False
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | ipv6_ra_mode | slaac |

  - id: neutron.subnet-without-range
    severity: warning
    layer: service
    title: A subnet needs a range or a subnet pool
    pattern: /[Aa] subnetpool must be specified in the absence of a cidr|A cidr must be specified in the absence of a subnet pool|cidr and prefixlen must not be supplied together|IP subnet is not supported if enable_dhcp is True/
    hints:
      - ' subnetpool must be specified in the absence of a cidr'
      - A cidr must be specified in the absence of a subnet pool
      - cidr and prefixlen must not be supplied together
      - IP subnet is not supported if enable_dhcp is True
    says: a subnet needs a range or a subnet pool
    symptom: The subnet is not made.
    meaning: It takes a range of ordinary addresses, or a pool with the length of a prefix.
    now:
      - '`openstack subnet create --network NETWORK --subnet-range 192.0.2.0/24 NAME`'
    prevent: Give one of the two.
    source: 'Neutron: db/db_base_plugin_v2.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Bad subnets request: a subnetpool must be specified in the absence of a cidr.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | subnetpool_id | None |

  - id: neutron.subnet-pool-full
    severity: warning
    layer: service
    title: The subnet pool cannot give this subnet
    pattern: /Insufficient prefix space to allocate subnet size|Cannot allocate requested subnet from the available set of prefixes|Unable to allocate subnet with prefix length|subnet pool prefix quota exceeded/
    hints:
      - Insufficient prefix space to allocate subnet size
      - Cannot allocate requested subnet from the available set of prefixes
      - Unable to allocate subnet with prefix length
      - subnet pool prefix quota exceeded
    says: the subnet pool cannot give this subnet
    symptom: The subnet is not made.
    meaning: The pool is used up, the range lies outside it or is taken, or the length is outside its limits.
    now:
      - '`openstack subnet pool show POOL`; ask for a smaller subnet'
      - '`openstack subnet pool set --pool-prefix CIDR POOL` adds room'
    prevent: Size pools for all projects.
    source: 'Neutron: ipam/subnet_alloc.py; Neutron Queens: common/exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Failed to allocate subnet: Insufficient prefix space to allocate subnet size /24.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Subnet allocated from pool 4f1c

  - id: neutron.list-too-long
    severity: warning
    layer: service
    title: A subnet, router or port has more entries than Neutron allows
    pattern: /The number of (?:host routes|DNS nameservers|routes|allowed address pair) exceeds the|Exceeded maxim[iu]m amount of fixed ips per port/
    hints: [' exceeds the limit ', ' exceeds the maximum ', amount of fixed ips per port]
    says: a subnet, router or port has more entries than Neutron allows
    symptom: The change is refused.
    meaning: The limits are max_dns_nameservers (5), max_subnet_host_routes (20), max_routes (30), max_allowed_address_pair (10) and, in old releases, max_fixed_ips_per_port (5).
    now:
      - Join addresses into ranges, or raise the option in neutron.conf and restart the server
    prevent: Keep the limits alike on all servers.
    source: 'Neutron Queens: common/exceptions.py; Neutron: plugins/ml2/db.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Unable to complete operation for 4f1c. The number of DNS nameservers exceeds the limit 5.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The number of instances exceeds the limit 10

  - id: neutron.no-auto-network
    severity: warning
    layer: service
    title: Neutron cannot make a network for a project by itself
    pattern: /Unable to find default external network for deployment|No default subnetpools defined|Multiple external default networks detected|Unable to auto allocate topology for/
    hints:
      - Unable to find default external network for deployment
      - No default subnetpools defined
      - Multiple external default networks detected
      - Unable to auto allocate topology for
    says: Neutron cannot make a network for a project by itself
    symptom: An instance with `--nic auto` is refused.
    meaning: This needs one default external network and a default subnet pool.
    now:
      - '`openstack network set --default NETWORK`; `openstack subnet pool create --share --default --pool-prefix CIDR --default-prefix-length 26 NAME`'
      - Or name a network for the instance
    prevent: Check with `openstack network auto allocated topology create --check-resources`.
    source: 'Neutron: services/auto_allocate/db.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Unable to find default external network for deployment, please create/assign one to allow auto-allocation to work correctly.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Default external network is 4f1c
