# Network types, VLANs and segments of Neutron.

signatures:
  - id: neutron.type-not-enabled
    severity: warning
    layer: service
    title: Neutron does not offer this type of network
    pattern: /network_type value '(?<type>\w+)' not supported|Network type (?<other>vxlan|gre|geneve|vlan|flat|local) is not supported|Failed to release segment .{1,300} because network type is not supported/
    hints: [Failed to release segment, network_type value ', 'Network type ']
    says: networks of type {type}{other} are not offered
    symptom: Such a network cannot be created, or not wholly deleted.
    meaning: The type is not in `[ml2] type_drivers`, or the server does not read ml2_conf.ini. OVN has no GRE, and VXLAN only in newer releases.
    now:
      - Add it to `type_drivers` in ml2_conf.ini on every controller; restart neutron-server
      - With OVN use `geneve` for the networks of projects
    prevent: The same ml2_conf.ini on all controllers.
    source: 'neutron: neutron/plugins/ml2/managers.py, neutron/plugins/ml2/drivers/ovn/mech_driver/mech_driver.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Failed to release segment '{'network_type': 'gre'}' because network type is not supported."
      - "2026-11-21T12:03:04.123456789Z Invalid input for operation: network_type value 'vlan' not supported."
      - '2026-11-21T12:03:04.123456789Z Invalid input for operation: Network type gre is not supported.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG neutron.plugins.ml2.managers [-] Network type vlan is supported

  - id: neutron.no-type-driver
    severity: critical
    layer: service
    title: The type for new networks has no driver
    pattern: '/No type driver for (?<kind>tenant|project|external) network_type: (?<type>\S*?)\. Service terminated/'
    hints: ['No type driver for ']
    says: 'the type for {kind} networks has no driver: {type}'
    symptom: neutron-server ends at its start.
    meaning: '`tenant_network_types` (newer: `project_network_types`) or `external_network_type` names a type that `type_drivers` lacks, or has a typing error. With "local" the option is not set, or not under [ml2]: that is its default. If `type_drivers` has the type, its driver failed to load: see "Could not load" just above.'
    now:
      - '`grep -E "^(type_drivers|.*network_types?) *=" /etc/neutron/plugins/ml2/ml2_conf.ini`'
      - Add the type to `type_drivers`, or set `tenant_network_types` to one that is there; start neutron-server
    prevent: Change these options together.
    source: 'neutron: neutron/plugins/ml2/managers.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.managers [-] No type driver for tenant network_type: vxlan. Service terminated!'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.managers [-] Tenant network_types: ['vxlan']"

  - id: neutron.old-tenant-type
    severity: critical
    layer: service
    title: The plugin refuses its type of networks or its range
    pattern: '/Invalid tenant_network_type: |Tunneling disabled but tenant_network_type is|Invalid tunnel ID range: /'
    hints:
      - 'Invalid tenant_network_type: '
      - Tunneling disabled but tenant_network_type is
      - 'Invalid tunnel ID range: '
    says: the plugin refuses its type of networks or its range
    symptom: The server ends at its start.
    meaning: Before ML2 the option took one type, and gre or vxlan needed `enable_tunneling = True`. A range is FIRST:LAST.
    now:
      - Write `tenant_network_type = gre`, `enable_tunneling = True` and `tunnel_id_ranges = 1:1000` in the file of the plugin
    prevent: Keep that file alike on all hosts.
    source: 'Neutron 2014.1: plugins/hyperv/hyperv_neutron_plugin.py, plugins/openvswitch/ovs_neutron_plugin.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Tunneling disabled but tenant_network_type is 'gre'. Server terminated!
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Tunnel ID ranges: [(1, 1000)]'

  - id: neutron.network-is-local
    severity: info
    layer: service
    title: The network is of the type local
    pattern: /\| provider:network_type +\| local /
    hints: ['| local ']
    says: the network is of the type local
    symptom: Instances on different hosts do not reach each other, nor DHCP and routers elsewhere.
    meaning: Such a network never leaves its host. It is what users get when `tenant_network_types` is not set, or ml2_conf.ini is not read.
    now:
      - 'Write `tenant_network_types = vxlan` (OVN: geneve) with a range, restart the server, and make the network anew'
    prevent: Use local only on a single host.
    source: 'Neutron: plugins/ml2/drivers/type_local.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | provider:network_type | local |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | provider:network_type | vxlan |

  - id: neutron.provider-options
    severity: warning
    layer: service
    title: The options of a provider network do not fit its type
    pattern: '/(?<option>[\w:]{1,40}) (?<how>prohibited|required(?= for flat)) for (?<type>\w+) provider network|segmentation_id requires physical_network|segmentation_id out of range|Invalid input for operation: network_type required/'
    hints:
      - segmentation_id out of range
      - network_type required
      - segmentation_id requires
      - ' prohibited for '
      - ' required for flat provider'
    says: '{option} is {how} for a {type} network'
    symptom: The network cannot be created.
    meaning: Flat takes a physical network and no segment number. VLAN takes both, the number from 1 to 4094. Tunnels take no physical network. Each needs `--provider-network-type`.
    now:
      - '`openstack network create --provider-network-type flat --provider-physical-network NAME NETWORK`'
      - 'For VLAN: type `vlan`, and `--provider-segment NUMBER` too'
    prevent: Give only the options of the type.
    source: 'neutron: neutron/plugins/ml2/drivers/type_flat.py, type_vlan.py, type_tunnel.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [-] Invalid input for operation: network_type required.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid input for operation: segmentation_id requires physical_network for VLAN provider network.'
      - '2026-11-21T12:03:04.123456789Z Invalid input for operation: segmentation_id prohibited for flat provider network.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.managers [-] Reserving segment on provider network physnet1

  - id: neutron.old-provider-options
    severity: warning
    layer: service
    title: The provider options do not fit the type of the network
    pattern: /provider:(?:segmentation_id|physical_network) specified for \w{1,10} network|segmentation_id required for \w{1,10} provider network|physical_network required for VLAN provider|requires segmentation_id to be specified when creating|Segments and provider values cannot both be set/
    hints:
      - provider:segmentation_id specified
      - provider:physical_network specified
      - segmentation_id required for
      - physical_network required for VLAN
      - requires segmentation_id to be
      - Segments and provider values
    says: the provider options do not fit the type of the network
    symptom: The network is not made.
    meaning: flat takes a physical network and no number; vlan takes both; vxlan, gre and geneve take no physical network.
    now:
      - '`openstack network create --provider-network-type vlan --provider-physical-network NAME --provider-segment NUMBER NETWORK`, or leave out the options that the type does not take'
    prevent: Keep to the options of the type.
    source: 'Neutron 2014.1: plugins/linuxbridge/lb_neutron_plugin.py, plugins/ml2/drivers/type_tunnel.py; Neutron: plugins/ml2/drivers/type_tunnel.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Invalid input for operation: provider:physical_network specified for VXLAN network.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | provider:physical_network | physnet1 |

  - id: neutron.physical-network-unknown
    severity: warning
    layer: service
    title: Neutron does not know a physical network by this name
    pattern: /physical_network '?(?<network>[\w-]+)'? unknown {1,2}for (?:flat|VLAN)|Invalid physical network|Unknown (?:flat|physical) network|Flat provider networks are disabled/i
    hints:
      - unknown  for VLAN
      - Flat provider networks are
      - physical_network
      - nvalid physical network
      - nknown flat network
      - nknown physical network
    says: the physical network {network} is in no list of the server
    symptom: Provider networks cannot be made.
    meaning: 'The name is missing in flat_networks or network_vlan_ranges of ml2_conf.ini, or is spelt otherwise there (physnet1, provider, extnet). If it is there: neutron-server was not restarted, or does not read that file (the link /etc/neutron/plugin.ini).'
    now:
      - '`[ml2_type_flat] flat_networks = NAME` and `[ml2_type_vlan] network_vlan_ranges = NAME:100:199` on the hosts of neutron-server; restart it'
      - 'The same name in `bridge_mappings` (OVS, OVN: ovn-bridge-mappings) or `physical_interface_mappings`'
    prevent: One name in all files.
    source: 'Neutron manual: ML2 plug-in, https://docs.openstack.org/neutron/latest/admin/config-ml2.html'
    audit: [OS36]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [req-0f0f1e1e admin] Invalid input for operation: physical_network 'physnet9' unknown for flat provider network."
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] physical_network 'physnet2' unknown  for VLAN provider network.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] Arbitrary flat physical_network names allowed

  - id: neutron.vlan-taken
    severity: info
    layer: service
    title: Another network has this VLAN
    pattern: /The VLAN (?<vlan>\d+) on the physical network (?<network>\S+) is in use|VlanIdInUse|FlatNetworkInUse|Physical network \S{1,64} is in use|The tunnel ID \d{1,8} is in use/
    hints:
      - Unable to create the flat network
      - 'The tunnel ID '
      - on the physical network
      - VlanIdInUse
      - FlatNetworkInUse
    says: VLAN {vlan} of {network} belongs to another network
    symptom: The network cannot be made.
    meaning: A physical network carries one flat network (without tag) and one for each VLAN.
    now:
      - '`openstack network list --long --provider-physical-network NAME`: use that one, shared, or another VLAN'
    prevent: Nothing.
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to create the flat network. Physical network physnet1 is in use.
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [req-0f0f1e1e admin] The VLAN 12 on the physical network physnet1 is in use.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.api.v2.resource [req-0f0f1e1e admin] VLAN 12 on the physical network physnet1 was released

  - id: neutron.no-segment
    severity: warning
    layer: service
    title: No VLAN or tunnel number is left for a network
    pattern: /Unable to create the network\. No (?:tenant|project|available) network/
    hints: ['Unable to create the network. No ']
    says: no number is left for a new network
    symptom: Users cannot create networks.
    meaning: The type in `tenant_network_types` has no range (`vni_ranges`, `network_vlan_ranges` as NAME:FIRST:LAST), the range stands in the wrong section, or it is used up. With the type flat, or none, only administrators can make networks, with `--provider-network-type`.
    now:
      - '`grep -E "tenant_network_types|vlan_ranges|vni_ranges" /etc/neutron/plugins/ml2/ml2_conf.ini`'
      - 'Set `vni_ranges = 1:1000` under [ml2_type_vxlan] (OVN: [ml2_type_geneve]), or `network_vlan_ranges = physnet1:100:200` under [ml2_type_vlan]; restart neutron-server'
      - 'neutron-server must be given that file: `--config-file`, on RHEL by the link /etc/neutron/plugin.ini'
    prevent: 'Tunnels (geneve, vxlan) for the networks of projects: 16 million numbers.'
    source: 'neutron-lib: neutron_lib/exceptions/__init__.py; neutron manual: ML2 plug-in'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.api.v2.resource [None req-0f0f1e1e admin] neutron_lib.exceptions.NoNetworkAvailable: Unable to create the network. No tenant network is available for allocation.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.plugins.ml2.drivers.type_vlan [None req-0f0f1e1e admin] VlanTypeDriver initialization complete

  - id: neutron.segment-range-refused
    severity: warning
    layer: service
    title: A range of segments cannot be changed so
    pattern: /Network Segment Range \S{1,40} is (?:referenced by one or more|a default segment range)|Network segment range overlaps with range/
    hints: ['Network Segment Range ', Network segment range overlaps]
    says: the range of segments is in use, a default, or overlaps another
    symptom: The range is not made, changed or deleted.
    meaning: Default ranges come from ml2_conf.ini and are changed there. Others must not overlap, and must keep the numbers that networks use.
    now:
      - '`openstack network segment range list --long` shows the defaults and the numbers in use'
    prevent: Give projects ranges outside those of ml2_conf.ini.
    source: 'neutron-lib: exceptions/network_segment_range.py'
    matches:
      - 2026-12-27T12:43:41.248000000Z Network segment range overlaps with range(s) with id 4f1c77aa
    nearMisses:
      - 2026-12-27T12:43:41.248000000Z Network Segment Range 4f1c77aa could not be found.

  - id: neutron.segments-mixed
    severity: warning
    layer: service
    title: Subnets and segments of a network do not fit
    pattern: /must either all be associated with segments or all not|Cannot allocate addresses from different segments|is connected to multiple segments on routed provider network|it is only possible to associate an existing subnet with a segment/
    hints:
      - must either all be associated with segments or all not
      - Cannot allocate addresses from different segments
      - is connected to multiple segments on routed provider network
      - it is only possible to associate an existing subnet with a segment
    says: subnets and segments of a network do not fit
    symptom: The subnet or port is refused.
    meaning: In a routed network each subnet has its segment, and a port has addresses of one segment only.
    now:
      - '`openstack network segment list --network NETWORK`'
      - Give the first subnet its segment (`openstack subnet set --network-segment`) before a second segment is made
    prevent: Plan segments before subnets.
    source: 'Neutron: services/segments/exceptions.py; Neutron Queens: services/segments/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] All of the subnets on network '4f1c' must either all be associated with segments or all not associated with any segment.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | segment_id | None |

  - id: neutron.vlan-transparency-off
    severity: warning
    layer: service
    title: The drivers cannot pass the VLAN tags of instances
    pattern: /Backend does not support VLAN Transparency/
    hints: [Backend does not support VLAN Transparency]
    says: the drivers cannot pass the VLAN tags of instances
    symptom: The network is not made.
    meaning: Every mechanism driver must support VLAN transparency, and the openvswitch driver does not.
    now:
      - Use a trunk with subports, or OVN with `vlan_transparent = true`
    prevent: Prefer trunks.
    source: 'Neutron Queens: extensions/vlantransparent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Backend does not support VLAN Transparency.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | is_vlan_transparent | None |

  - id: neutron.trunk-refused
    severity: warning
    layer: service
    title: A subport does not fit its trunk
    pattern: /segmentation_id \d{1,5} already in use on trunk|cannot be greater than MTU \d{1,5} of trunk|missing segmentation information|is in error state\. Attempt to resolve/
    hints:
      - ' already in use on trunk'
      - 'cannot be greater than MTU '
      - missing segmentation information
      - is in error state. Attempt to resolve
    says: a subport does not fit its trunk
    symptom: The subport is not added.
    meaning: Each subport needs type and number, a number of its own, and a network with no larger MTU than that of the parent.
    now:
      - '`openstack network trunk show TRUNK`'
      - '`openstack network trunk set --subport port=PORT,segmentation-type=vlan,segmentation-id=N TRUNK`'
    prevent: Give the parent the largest MTU.
    source: 'Neutron: services/trunk/exceptions.py, services/trunk/rules.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] segmentation_type vlan and segmentation_id 10 already in use on trunk 4f1c.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Trunk 4f1c is ACTIVE
