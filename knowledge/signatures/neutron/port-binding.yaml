# Neutron binding ports to hosts, also for SR-IOV.

signatures:
  - id: neutron.port-binding
    severity: warning
    layer: service
    title: A port cannot be bound
    pattern: '/Failed to bind port (?<port>\S+) on host (?<peer>\S+)|Binding failed for port (?<other>\S+),|PortBindingFailed|Unexpected vif_type=binding_failed|vif_unbound|not bound, vif_type: binding_failed|not bound, no agent of type|The physical network must be configured on the agent|Unsupported VIF type (?:binding_failed|unbound)|binding[_:]vif_type +\| binding_failed/'
    hints:
      - '| binding_failed'
      - not bound, vif_type
      - not bound, no agent
      - must be configured on the agent
      - Unsupported VIF type
      - vif_type=binding_failed
      - vif_unbound
      - Failed to bind port
      - Binding failed for port
      - PortBindingFailed
    says: port cannot be bound on {peer}
    symptom: The instance ends in ERROR.
    meaning: No mechanism driver takes the port. Mostly the agent of that host is down or has another host name, or the physical network has no mapping there (`bridge_mappings`, `physical_interface_mappings`, `ovn-bridge-mappings`). Else the type of the network is not in its `tunnel_types`, or `mechanism_drivers` of the server lacks the kind of this agent.
    now:
      - '`openstack network agent list --host HOST`: dead or missing? Its log says why: often a wrong `local_ip`, a missing bridge or interface, or RabbitMQ'
      - 'OVN: `ovs-vsctl get open . external_ids` there: `hostname` must be that HOST, and `ovn-remote` must reach the southbound database'
      - '`openstack network show NET`: its physical network must be in `bridge_mappings`, `physical_interface_mappings` or `ovn-bridge-mappings` of that host, compute hosts too'
      - 'Type local: set `tenant_network_types`, and make the network anew. Type vxlan: `tunnel_types = vxlan` on the agent'
      - '`grep PORT` in the log of neutron-server has the reason. When it is mended, make the instance again'
    prevent: The same host name in nova.conf, neutron.conf and OVS.
    source: 'neutron: neutron/plugins/ml2/managers.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | binding_vif_type | binding_failed |
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Device 3f requested by agent ovs-agent-cmp1 on network 7c not bound, vif_type: binding_failed'
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [None req-0f0f1e1e admin] Failed to bind port 3fa85f64 on host cmp2 for vnic_type normal using segments
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [None req-0f0f1e1e admin] port bound

  - id: neutron.agent-late
    severity: warning
    layer: service
    title: A port is not bound because the agent counts as dead
    pattern: /Refusing to bind port (?<port>\S+) to dead agent/
    hints: [to dead agent]
    says: port refused, the agent of the host counts as dead
    symptom: Instances on one host end in ERROR, "Binding failed".
    meaning: The agent is down, its reports arrive too late, or the clocks of the hosts differ by more than agent_down_time.
    now:
      - '`openstack network agent list --host HOST`'
      - '`chronyc tracking` on it'
      - Restart the agent there
    prevent: '`agent_down_time` at least twice `report_interval`; time synchronised everywhere.'
    source: 'neutron: neutron/plugins/ml2/drivers/mech_agent.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 WARNING neutron.plugins.ml2.drivers.mech_agent [None req-0f0f1e1e admin] Refusing to bind port 3fa8 to dead agent: {'host': 'cmp2'}"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG neutron.plugins.ml2.drivers.mech_agent [None req-0f0f1e1e admin] Attempting to bind port 3fa8 on network 1b2c

  - id: neutron.port-unbound
    severity: info
    layer: service
    title: The port is bound to no host
    pattern: /\| binding[_:]vif_type +\| unbound /
    hints: ['| unbound ']
    says: the port is bound to no host
    symptom: It is DOWN and carries nothing.
    meaning: No instance or agent has taken it. That is right for a port that only holds a virtual address, and with OVN for ports of routers and metadata. Without OVN, an unbound port of a router or DHCP lacks its agent.
    now:
      - '`openstack network agent list --router ROUTER` (or `--network`); start that agent'
    prevent: Watch the agents.
    source: 'neutron-lib: api/definitions/portbindings.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | binding_vif_type        | unbound |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | binding_vif_type        | ovs |

  - id: neutron.port-without-address
    severity: warning
    layer: service
    title: A port without an address cannot be bound
    pattern: /does not have an IP address assigned and there are no driver with/
    hints: [does not have an IP address assigned and there are no driver with]
    says: a port without an address cannot be bound
    symptom: The instance ends in ERROR.
    meaning: The network has no subnet, or in a routed network none for this host, and the drivers need an address.
    now:
      - '`openstack subnet list --network NETWORK`; add a subnet, or give the port an address'
    prevent: Make the subnet with the network.
    source: 'Neutron: plugins/ml2/managers.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Port 4f1c does not have an IP address assigned and there are no driver with 'connectivity' = 'l2'. The port cannot be bound.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Port 4f1c has an IP address assigned

  - id: neutron.binding-left
    severity: warning
    layer: service
    title: A port is still bound to the target of an earlier migration
    pattern: /Binding for port (?<port>\S+) on host (?<peer>\S+) already exists/
    hints: ['Binding for port ']
    says: port {port} already has a binding on {peer}
    symptom: Live migration to this host fails each time.
    meaning: A migration failed and left an inactive binding behind.
    now:
      - '`curl -H "X-Auth-Token: $(openstack token issue -f value -c id)" NEUTRON/v2.0/ports/PORT/bindings`'
      - 'Only for the one that is INACTIVE, while no migration runs: the same with `-X DELETE` and `/bindings/HOST`; migrate again'
    prevent: Look at the bindings after a failed migration.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py (PortBindingAlreadyExists)'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.pecan_wsgi.hooks.translation [-] Binding for port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f on host cmp2 already exists.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Binding for port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f on host cmp2 is already active.

  - id: neutron.host-outside-segment
    severity: warning
    layer: service
    title: A host is in no fitting segment of a routed network
    pattern: /Host (?<peer>\S+) is not connected to (?:any segments on routed provider network|a segment where the existing fixed_ips)/
    hints: [is not connected to any segments, is not connected to a segment]
    says: '{peer} is not in a segment that fits the port'
    symptom: Instances cannot start on this host or move to it.
    meaning: The bridge mappings of the host name none of the physical networks of the segments, or the address of the port belongs to another segment.
    now:
      - '`openstack network segment list --network NETWORK --long` beside `openstack network agent show AGENT -c configuration`'
      - Correct the mapping and restart the agent, or choose a host of the same segment
    prevent: '`[scheduler] query_placement_for_routed_network_aggregates = true` in nova.conf.'
    source: 'neutron: neutron/services/segments/exceptions.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Host cmp3 is not connected to any segments on routed provider network '3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f'.  It should be connected to one.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Subnet 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f is not connected to Router 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f

  - id: neutron.driver-failed
    severity: warning
    layer: service
    title: A mechanism driver fails on a change
    pattern: /Mechanism driver '(?<driver>[\w-]{1,40})' failed in (?<step>\w{1,50})|(?<call>\w{1,30}_(?:pre|post)commit) failed/
    hints: ["' failed in ", commit failed]
    says: mechanism driver {driver} failed in {step}{call}
    symptom: Networks or ports are refused with 500.
    meaning: 'The driver does not reach what it drives (the northbound database of OVN, a controller), or that holds other objects than Neutron. After an upgrade: the tables of Neutron or the schema of OVN are older than the code.'
    now:
      - The traceback above has the reason
      - 'OVN: `ovn-nbctl --db=ADDRESS show`; `neutron-ovn-db-sync-util --ovn-neutron_sync_mode log`, with the files of the server'
      - 'Unknown table or column in SQL: back up the database, then `neutron-db-manage upgrade heads`'
    prevent: List only the drivers that are in use.
    source: 'neutron: plugins/ml2/managers.py'
    general: kind
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Mechanism driver 'ovn' failed in create_port_postcommit
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] MechanismDriverError: create_network_postcommit failed.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Mechanism driver 'ovn' loaded

  - id: neutron.sriov-slot-unknown
    severity: warning
    layer: service
    title: The agent for SR-IOV does not know a virtual function
    pattern: '/PCI slot \S{1,20} has no mapping to Embedded Switch|device pci mismatch: /'
    hints: [' has no mapping to Embedded Switch', 'device pci mismatch: ']
    says: the agent for SR-IOV does not know a virtual function
    symptom: The port stays DOWN, and the instance waits for it in vain.
    meaning: Nova gave out a function of a card that is not in `physical_device_mappings`, or the functions were made after the agent started.
    now:
      - Name the same cards there and in `device_spec` of nova.conf; restart the agent
    prevent: Make the functions at boot.
    source: 'Neutron: plugins/ml2/drivers/mech_sriov/agent/eswitch_manager.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] PCI slot 0000:03:10.1 has no mapping to Embedded Switch; skipping
    nearMisses:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Physical Devices mappings: {'physnet2': ['ens1']}"

  - id: neutron.sriov-device
    severity: critical
    layer: host
    title: The SR-IOV agent does not find its interface
    pattern: '/Invalid Device (?<nic>[\w.-]+): Device (?:not found|has no virtual functions)/'
    hints: ['Invalid Device ']
    says: SR-IOV finds no functions on {nic}
    symptom: Ports of type direct cannot be bound on this host.
    meaning: 'The interface in `physical_device_mappings` has another name, or no SR-IOV: it is off in the firmware. Or `sriov_numvfs` is 0, as after every boot.'
    now:
      - '`cat /sys/class/net/INTERFACE/device/sriov_numvfs`: it must exist and be above 0'
      - Correct `[sriov_nic] physical_device_mappings`; restart the agent
    prevent: Create the functions at boot, before the agent starts.
    source: 'neutron: neutron/plugins/ml2/drivers/mech_sriov/agent/eswitch_manager.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] InvalidDeviceError: Invalid Device ens1f0: Device has no virtual functions'
      - '2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.mech_sriov [-] InvalidDeviceError: Invalid Device ens2f0: Device not found'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.drivers.mech_sriov [-] Physical Devices mappings: {'physnet2': ['ens2f0']}"

  - id: neutron.bandwidth-settings
    severity: warning
    layer: service
    title: The bandwidths for Placement do not fit the mappings or the host
    pattern: '/Invalid resource_provider_bandwidths: |Cannot parse resource_provider_bandwidths|is missing from physical_device_mappings|reports being responsible for resource provider|No such resource provider known by Neutron/'
    hints:
      - 'Invalid resource_provider_bandwidths: '
      - Cannot parse resource_provider_bandwidths
      - is missing from physical_device_mappings
      - reports being responsible for resource provider
      - No such resource provider known by Neutron
    says: the bandwidths for Placement do not fit the mappings or the host
    symptom: The agent ends, or ports with a guaranteed bandwidth find no host.
    meaning: Each device in resource_provider_bandwidths or exclude_devices must stand in the mappings of the agent, and belong to one agent.
    now:
      - Write `resource_provider_bandwidths = BRIDGE:EGRESS:INGRESS` in kbit/s, with a bridge or card from the mappings
    prevent: Change both options together.
    source: 'Neutron: common/utils.py, plugins/ml2/drivers/mech_sriov/agent/sriov_nic_agent.py; neutron-lib: placement/utils.py, exceptions/placement.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Invalid resource_provider_bandwidths: Device name br-x is missing from device mappings'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] resource_provider_bandwidths = br-ex:1000:1000
