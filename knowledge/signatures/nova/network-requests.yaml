# Networks, ports and addresses that are asked of Nova for an instance.

signatures:
  - id: nova.several-networks
    severity: info
    layer: service
    title: An instance was asked for without saying in which network
    pattern: /Multiple possible networks found|More than one possible network found/
    hints: [More than one possible network found, Multiple possible networks found]
    says: several networks are possible, and none was named
    symptom: The instance is not made.
    meaning: 'Nova chooses only when the project has one network. For an amphora: `amp_boot_network_list` is empty in octavia.conf of that worker.'
    now:
      - '`openstack server create --network NAME …`'
    prevent: Nothing.
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] NetworkAmbiguous: Multiple possible networks found, use a Network ID to be more specific.'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] More than one possible network found.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: nova.no-network-named
    severity: info
    layer: service
    title: A new instance names no network
    pattern: /Invalid input for field\/attribute networks\b|nics are required after microversion|Unable to automatically allocate a network for project|No specific network was requested and none are available|network uuid is not in proper format|Network [\da-f-]{36} could not be found\. \(HTTP 400/
    hints:
      - field/attribute networks
      - nics are required after
      - automatically allocate a network
      - No specific network was requested
      - network uuid is not in proper
      - could not be found. (HTTP 400
    says: the request has no usable network
    symptom: The instance is not made.
    meaning: 'Since API 2.37 a network has to be named, by its id; a name or an empty value is refused. With `auto`, the project has no network and Neutron is not set up to make one. "Not found": it is of another project, and not shared.'
    now:
      - '`openstack network list` as that project; `openstack server create --network ID …`'
    prevent: Name the network always.
    source: 'nova: exception.py, api/openstack/compute/schemas/servers.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Bad networks format: network uuid is not in proper format (private)'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to automatically allocate a network for project 41c7
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Allocating a network for project 41c7

  - id: nova.network-without-subnet
    severity: warning
    layer: service
    title: A network has no subnet, or no port security
    pattern: /Network (?<network>\S+) requires a subnet in order to boot|Network requires port_security_enabled and subnet associated/
    hints: [requires a subnet in order to boot, requires port_security_enabled and subnet]
    says: a network lacks a subnet or port security ({network})
    symptom: Instances on this network are refused or end in error.
    meaning: The network has no subnet. Or its port security is off, and a security group was asked for all the same.
    now:
      - '`openstack network show NETWORK -c subnets -c port_security_enabled`'
      - '`openstack subnet create --network NETWORK --subnet-range CIDR NAME`'
      - 'Port security is off on purpose: boot without `--security-group`'
    prevent: Make the subnet with the network.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Network 3fa85f64-5717-4562-b3fc-2c963f66afa6 requires a subnet in order to boot instances on.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.SecurityGroupCannotBeApplied: Network requires port_security_enabled and subnet associated in order to apply security groups.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Network 3fa85f64-5717-4562-b3fc-2c963f66afa6 could not be found.'

  - id: nova.external-network
    severity: warning
    layer: service
    title: A project may not put instances on an external network
    pattern: '/not allowed to create an interface on external network (?<network>[\w-]+)|ExternalNetworkAttachForbidden: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints: [create an interface on external network, 'ExternalNetworkAttachForbidden: ']
    says: no instance may be put on the external network {network}
    symptom: The instance ends in error; for an administrator it works.
    meaning: The network is external and not shared; the rule `network:attach_external_network` allows that to administrators only.
    now:
      - Boot on a network of the project, then `openstack floating ip create NETWORK`
      - 'It is meant for instances: `openstack network set --share NETWORK`'
    prevent: Share provider networks that instances are to use directly.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.ExternalNetworkAttachForbidden: It is not allowed to create an interface on external network 3fa85f64-5717-4562-b3fc-2c963f66afa6'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Creating an interface on network 3fa85f64-5717-4562-b3fc-2c963f66afa6

  - id: nova.security-group
    severity: warning
    layer: service
    title: A security group is unknown, or its name is used twice
    pattern: '/Multiple security(?: groups found matching|_group matches found for name) ''(?<name>[^'']+)''|Security group (?<group>\S+) not found(?: for project|\.)/'
    hints: [Multiple security, 'Security group ']
    says: security group {name}{group} is not found, or not only once
    symptom: The instance is refused or ends in error.
    meaning: The group is of another project, as happens to administrators, who see all; or two groups have the same name.
    now:
      - '`openstack security group list --project PROJECT`'
      - 'Name it by its id: `--security-group ID`'
    prevent: Use ids in scripts and templates.
    source: 'nova: nova/exception.py, nova/network/neutron.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Multiple security groups found matching 'web'. Use an ID to be more specific.
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.SecurityGroupNotFound: Security group 3fa85f64-5717-4562-b3fc-2c963f66afa6 not found.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Security group member updated ['3fa85f64-5717-4562-b3fc-2c963f66afa6']

  - id: nova.one-port-many
    severity: warning
    layer: service
    title: Several instances are asked for with one port, address or name
    pattern: /Unable to launch multiple instances with a single configured port|max_count cannot be greater than 1 if an fixed_ip|Unable to allocate a single hostname to multiple instances|you cannot attach a port multiple times/
    hints:
      - Unable to launch multiple instances with a single configured port
      - max_count cannot be greater than 1 if an fixed_ip
      - Unable to allocate a single hostname to multiple instances
      - you cannot attach a port multiple times
    says: one port or address cannot serve several instances
    symptom: The request is refused.
    meaning: A port, a fixed address and a host name belong to one instance.
    now:
      - Name only the network with `--min` and `--max`, or create the instances one by one
    prevent: Make a port for each instance in the template.
    source: 'nova: nova/compute/api.py; nova: nova/exception.py; nova: nova/api/openstack/compute/servers.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Unable to launch multiple instances with a single configured port ID.
      - 2026-11-21T12:03:04.123456789Z max_count cannot be greater than 1 if an fixed_ip is specified.
      - 2026-11-21T12:03:04.123456789Z Unable to allocate a single hostname to multiple instances
      - "2026-11-21T12:03:04.123456789Z Port ID 'a1' was specified twice: you cannot attach a port multiple times."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Going to run 3 instances

  - id: nova.port-in-use
    severity: warning
    layer: service
    title: A port belongs to another instance
    pattern: '/\bPort (?<port>[0-9a-f-]{36}) is still in use|PortInUse: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints: [' is still in use', 'PortInUse: ']
    instead: [neutron.port-attached]
    says: port {port} is in use
    symptom: The instance is not made, or the port is not attached.
    meaning: 'The port still has a `device_id`: of another instance, or of one whose build or deletion broke off.'
    now:
      - '`openstack port show PORT -c device_id -c device_owner`'
      - 'That instance exists: `openstack server remove port SERVER PORT`'
      - 'It is gone: `curl -X PUT -H "X-Auth-Token: $(openstack token issue -f value -c id)" -H "Content-Type: application/json" -d ''{"port":{"device_id":"","device_owner":""}}'' NEUTRON/v2.0/ports/PORT`'
    prevent: One port for one instance; detach it before it is used again.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Port 3fa85f64-5717-4562-b3fc-2c963f66afa6 is still in use.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Compute service of cmp1 is still in use.'

  - id: nova.port-unusable
    severity: warning
    layer: service
    title: An instance cannot use the port that it was given
    pattern: /\bPort (?<port>[0-9a-f-]{36}) (?<why>not usable for instance|requires a FixedIP)/
    hints: [not usable for instance, requires a FixedIP]
    says: 'port {port}: {why}'
    symptom: The instance is not made, or the port is not attached.
    meaning: The port is of another project than the instance, often made as admin. Else it has no address, or its `dns_name` is not the host name of the instance.
    now:
      - '`openstack port show PORT -c project_id -c fixed_ips -c dns_name`'
      - '`openstack port create --project PROJECT --network NETWORK NAME`, and use that one'
    prevent: Make ports in the project of the instance.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Port 3fa85f64-5717-4562-b3fc-2c963f66afa6 not usable for instance 9b2d1c70-44aa-4e0b-8d11-6f0e5a7c2b19.'
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Port 3fa85f64-5717-4562-b3fc-2c963f66afa6 requires a FixedIP in order to be used.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Port id 3fa85f64-5717-4562-b3fc-2c963f66afa6 could not be found.'

  - id: nova.address-outside
    severity: info
    layer: service
    title: The address that was asked for is not in the network
    pattern: /Fixed IP (?<address>[\da-f.:]{3,45}) is not a valid ip address for network/
    hints: [not a valid ip address for network]
    says: '{address} is in no subnet of the network'
    symptom: The instance is not made.
    meaning: It belongs to another network, is the first or last address of the subnet, or is a floating address.
    now:
      - '`openstack subnet list --network NETWORK`; take an address from one of them'
    prevent: Make the port first.
    source: 'nova: network/neutron.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Fixed IP 192.0.2.9 is not a valid ip address for network 41c7.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Fixed IP 192.0.2.9 assigned

  - id: nova.addresses-used-up
    severity: warning
    layer: network
    title: The network has no address for a new instance
    pattern: '/No more network or fixed IP to be allocated|Neutron error: No more fixed IPs in network/'
    hints: [No more network or fixed IP to be allocated, 'Neutron error: No more fixed IPs in network']
    says: no fixed address is free
    symptom: The instance fails.
    meaning: The allocation pool is used up, also by ports of routers, DHCP and deleted instances.
    now:
      - '`openstack ip availability show NETWORK`; delete ports that nothing uses, or add a pool or a subnet'
    prevent: Watch the use of shared networks.
    source: 'nova (Queens): nova/compute/manager.py; nova: nova/network/neutron.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No more network or fixed IP to be allocated
      - '2026-11-21T12:03:04.123456789Z Neutron error: No more fixed IPs in network: 5c1d'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Allocating IP information in the background.

  - id: nova.wrong-segment
    severity: warning
    layer: service
    title: The address of a port belongs to another segment than the host
    pattern: /The fixed IP associated with port \S{1,200} is not compatible with the host/
    hints: [The fixed IP associated with port]
    says: the port does not fit the host
    symptom: The instance is not built or moved.
    meaning: In a routed network an address is bound to one segment, and this host is on another.
    now:
      - Make the port without a fixed address, or set `[scheduler] query_placement_for_routed_network_aggregates = true`
    prevent: Let Neutron choose the address after the host.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The fixed IP associated with port a1 is not compatible with the host.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ip_allocation deferred

  - id: nova.no-address-yet
    severity: warning
    layer: service
    title: A floating address is asked for an instance without a port
    pattern: /No nw_info cache associated with instance/
    hints: [No nw_info cache associated with instance]
    says: the instance has no network yet
    symptom: The address is not associated.
    meaning: The request came before the instance was active, or its build failed.
    now:
      - Wait for ACTIVE; `openstack port list --server ID`; then `openstack floating ip set --port PORT ADDRESS`
    prevent: Create with `--wait`.
    source: 'nova (Mitaka): nova/api/openstack/compute/floating_ips.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No nw_info cache associated with instance (HTTP 400)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Updating instance_info_cache with network_info
