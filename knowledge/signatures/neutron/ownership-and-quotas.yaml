# Neutron refusing by policy or quota, or because a resource is in use.

signatures:
  - id: neutron.policy-refuses
    severity: info
    layer: identity
    title: The policy keeps a user from this request
    pattern: /(?<rule>rule:[\w:]{1,80})\)* is disallowed by policy|(?<other>[\w:]{1,80}) on \{[^\n]{0,2000} disallowed by policy/
    hints: [disallowed by policy]
    says: the policy refuses {rule}{other}
    symptom: The request fails with 403.
    meaning: 'Provider attributes, external and shared networks, and fixed addresses or address pairs on a network of another project are for administrators. If a service is refused: its user lacks the role admin or service.'
    now:
      - '`openstack role assignment list --user USER --names`; do it as an administrator, or change that rule in policy.yaml'
    prevent: Share networks with `openstack network rbac create`.
    source: 'oslo.policy: policy.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] (rule:create_port and rule:create_port:fixed_ips) is disallowed by policy
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] rule:create_port is allowed by policy

  - id: neutron.port-of-other-project
    severity: warning
    layer: service
    title: The port, subnet or router belongs to another project
    pattern: /since that port is owned by a different (?:tenant|project)|is associated with a different tenant than Floating IP|is not owned by project making the request|is not owned by your (?:tenant|project) or matches another/
    hints:
      - since that port is owned by a different
      - different tenant than Floating IP
      - not owned by project making
      - 'is not owned by your '
    says: the port, subnet or router belongs to another project
    symptom: The request is refused.
    meaning: A floating address and its port, and a router and its subnet, must be of one project. Mostly one of them was made as admin.
    now:
      - Compare project_id in `openstack port show` and `openstack floating ip show`
      - 'Make it anew in the right project: `openstack floating ip create --project PROJECT NETWORK`'
    prevent: Work with the account of the project.
    source: 'Neutron: db/l3_db.py; Neutron 2014.1: db/l3_db.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Cannot process floating IP association with Port 4f1c, since that port is owned by a different project
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Floating IP 4f1c associated.

  - id: neutron.network-not-own
    severity: warning
    layer: service
    title: The project may not make this in a network of another
    pattern: /not allowed to create \w{1,20} on this network|Specifying '(?:tenant|project)_id' other than (?:the )?authenticated|Only admins can manipulate policies on/
    hints: [' on this network', _id' other than, Only admins can manipulate]
    says: the project may not make this in a network of another
    symptom: The request is refused.
    meaning: The network is not shared with it, or the request names another project than the token has. A name where the id of a project belongs does the same.
    now:
      - Leave the project out, or act as admin
      - '`openstack network rbac create --type network --action access_as_shared --target-project PROJECT NETWORK`'
    prevent: Share networks on purpose.
    source: 'Neutron: agent/linux/dhcp.py, db/db_base_plugin_v2.py; Neutron 2014.1: api/v2/base.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Tenant 4f1c not allowed to create port on this network
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] 3 ports on this network

  - id: neutron.quota
    severity: info
    layer: service
    title: A quota of Neutron is used up
    pattern: '/Quota exceeded for resources: (?:\[u?\\?[''"])?(?<what>port|network|subnet(?:pool)?|router|floatingip|security_group(?:_rule)?|rbac_policy|trunk)\b|Maximum number of (?<limit>ports|floating IPs|security groups) exceeded/'
    hints:
      - Quota exceeded for resources
      - Maximum number of ports
      - Maximum number of floating
      - Maximum number of security
    says: 'network quota exceeded: {what}{limit}'
    symptom: Ports, addresses or groups are refused with 409; instances and load balancers end in ERROR.
    meaning: The project has as many as it may; ports of routers and DHCP, and what was left behind, count. For amphorae it is the project of Octavia.
    now:
      - '`openstack quota show PROJECT --usage`'
      - '`openstack quota set --ports N --secgroups N --secgroup-rules N --floating-ips N PROJECT`'
    prevent: No limit (-1) for the project of the services.
    source: 'neutron-lib: exceptions/__init__.py; nova: exception.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] OverQuota: Quota exceeded for resources: ['port']."
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Maximum number of ports exceeded (HTTP 403)
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Quota exceeded for cores: Requested 4'

  - id: neutron.exists-already
    severity: info
    layer: service
    title: Neutron has this already
    pattern: /Security group rule already exists|Router already has a port on subnet|as that fixed IP already has a floating IP/
    hints: [group rule already exists, Router already has a port, already has a floating IP]
    says: the rule, interface or floating address exists already
    symptom: The request fails with 400 or 409.
    meaning: It was made before; new groups come with their rules for outgoing traffic. A fixed address has one floating address for each external network.
    now:
      - '`openstack security group rule list GROUP`; `openstack port list --router ROUTER`; `openstack floating ip list --port PORT`'
    prevent: Let one tool manage them.
    source: 'neutron: extensions/securitygroup.py, db/l3_db.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Security group rule already exists. Rule id is 3f.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Security group rule created

  - id: neutron.port-attached
    severity: warning
    layer: service
    title: The port belongs to an instance
    pattern: /port is already bound, port type|Port \S{1,40} is still in use\.|is currently in use and is not eligible for use as a parent port|unable to modify mac_address of ACTIVE port/
    hints:
      - port is already bound, port type
      - ' is still in use.'
      - is currently in use and is not eligible for use as a parent port
      - unable to modify mac_address of ACTIVE port
    says: the port belongs to an instance
    symptom: It cannot be given to another, get a new MAC address, or become a trunk.
    meaning: 'A port serves one instance. Its device_id may also be left from a build that failed on another host and was tried again: the real error is then in nova-compute.log of the first host.'
    now:
      - '`openstack port show PORT -c device_id -c device_owner`'
      - '`openstack server remove port SERVER PORT` cuts that instance off; or make a new port'
      - 'Only if the instance in device_id no longer exists: `curl -X PUT -H "X-Auth-Token: $(openstack token issue -f value -c id)" -H "Content-Type: application/json" -d ''{"port":{"device_id":"","device_owner":""}}'' NEUTRON/v2.0/ports/PORT`'
    prevent: Make trunks before the instance.
    source: 'Neutron: services/trunk/exceptions.py; neutron-lib: exceptions/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Unable to complete operation on port 4f1c, port is already bound, port type: ovs, old_mac a, new_mac b.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Port 4f1c is bound

  - id: neutron.router-busy
    severity: info
    layer: service
    title: A network, subnet or router cannot be deleted yet
    pattern: /(?:One or more ports have an IP allocation from this subnet|There are one or more ports still in use on the network|Router (?<router>\S+) still has ports|cannot be deleted directly via the port API)/
    hints:
      - have an IP allocation from this
      - ports still in use on the network
      - ' still has ports'
      - deleted directly via the port API
    says: ports are left on the network or router
    symptom: It cannot be deleted.
    meaning: Instances, router interfaces or load balancers use it.
    now:
      - '`openstack port list --network NETWORK` (`--router ROUTER`): remove what has them; `openstack router remove subnet ROUTER SUBNET`'
    prevent: Nothing.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [req-0f0f1e1e admin] Router 3fa8 still has ports
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] GET /v2.0/networks status: 200'

  - id: neutron.external-still-used
    severity: warning
    layer: service
    title: Routers or other projects still use the network
    pattern: /cannot be updated to be made non-external|There are routers attached to this network that depend on this policy|Unable to reconfigure sharing settings for network|cannot be removed because other objects depend on it/
    hints:
      - cannot be updated to be made non-external
      - There are routers attached to this network that depend on this policy
      - Unable to reconfigure sharing settings for network
      - cannot be removed because other objects depend on it
    says: routers or other projects still use the network
    symptom: The network stays external or shared.
    meaning: Ports of other projects, or gateways of routers, depend on this access.
    now:
      - 'As admin: `openstack port list --network NETWORK --long`'
      - Their owners remove them first, and lose that connection
    prevent: Share by `openstack network rbac create` with single projects.
    source: 'Neutron 2014.1: extensions/external_net.py; Neutron: db/external_net_db.py, extensions/rbac.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Unable to reconfigure sharing settings for network 4f1c. Multiple projects are using it.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Network 4f1c is shared

  - id: neutron.qos-in-the-way
    severity: warning
    layer: service
    title: A QoS policy is in use, or its rules contradict each other
    pattern: /QoS Policy \S{1,40} is used by |Unable to add the rule with value \d{1,12} to the policy|A default QoS policy exists for project|Cannot update QoS policies\/rules backed by resources tracked in Placement/
    hints:
      - ' is used by '
      - 'Unable to add the rule with value '
      - A default QoS policy exists for project
      - Cannot update QoS policies/rules backed by resources tracked in Placement
    says: a QoS policy is in use, or its rules contradict each other
    symptom: The change is refused.
    meaning: A policy cannot go while a port or network has it. A minimum cannot exceed the limit, and one that Placement counts cannot change under bound ports.
    now:
      - '`openstack network qos policy show POLICY`'
      - '`openstack port unset --qos-policy PORT`, or `openstack network set --no-qos-policy NETWORK`'
    prevent: Make a new policy rather than changing one in use.
    source: 'Neutron: db/extraroute_db.py, services/qos/qos_plugin.py; Neutron Queens: common/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] QoS Policy 4f1c is used by network 77aa.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] QoS Policy 4f1c created
