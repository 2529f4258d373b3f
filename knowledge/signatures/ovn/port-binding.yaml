# ovn-controller claiming ports and mapping physical networks.

signatures:
  - id: ovn.port-twice
    severity: warning
    layer: network
    title: Two interfaces claim one port of OVN
    pattern: '/iface-id is configured on interfaces|Invalid configuration: iface-id/'
    hints: [iface-id is configured on interfaces, 'Invalid configuration: iface-id']
    says: two interfaces claim one port of OVN
    symptom: The instance behind the second has no network.
    meaning: An interface of an earlier start or migration is left on br-int with the same iface-id.
    now:
      - '`ovs-vsctl --columns=name,ofport find Interface external_ids:iface-id=PORT`'
      - destructive: <<risk.traffic>>
        do: 'Remove the one that no instance uses: `ovs-vsctl del-port NAME`'
    prevent: Remove ports with their instances.
    source: 'OVN: controller/binding.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|binding|WARN|Invalid configuration: iface-id is configured on interfaces : [tap1] and [tap2]. Ignoring the configuration on interface [tap1]'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Claiming lport p1 for this chassis.

  - id: ovn.port-flaps
    severity: critical
    layer: network
    title: Two hosts fight over a port
    pattern: /Changing chassis for lport (?<port>\S+) from (?<one>\S+) to (?<two>[^\s.]+)/
    hints: [Changing chassis for lport]
    says: port {port} goes to and fro between hosts
    symptom: The instance or router is reachable by fits and starts.
    meaning: 'The same iface-id is plugged on two hosts: a copy of the instance was left after an evacuation or a migration that broke off. A gateway port (cr-lrp-) moves when BFD between the gateway hosts is lost.'
    now:
      - '`ovs-vsctl --columns=name find interface external_ids:iface-id=PORT` on both'
      - '`openstack server show ID` names the host where the instance belongs'
      - destructive: <<risk.memory>>
        do: 'On the other host: `virsh destroy NAME` powers the copy off; `ovs-vsctl --if-exists del-port TAP`. Delete no disks: they may be shared'
    prevent: Fence a host before its instances are evacuated.
    source: 'OVN: controller/binding.c'
    audit: [IH01]
    atLeast: 6
    countedBy: port
    matches:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Changing chassis for lport 1a2b3c4d from cmp1 to cmp2.
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Claiming lport 1a2b3c4d for this chassis.

  - id: ovn.port-of-another-host
    severity: warning
    layer: service
    title: A port is plugged in here and meant for another host
    pattern: /Not claiming lport (?<port>[^\s,]+), chassis (?<own>\S+) requested-chassis (?<wanted>\S+)/
    hints: [Not claiming lport]
    says: port {port} is meant for {wanted}, not for {own}
    symptom: The instance has no network.
    meaning: During a live migration this passes. If it stays, a migration failed half way, or the name of the host in Neutron is not that of its chassis.
    now:
      - '`openstack port show PORT -c binding_host_id` beside `ovs-vsctl get open . external_ids:hostname`'
      - 'If the instance runs here and the binding is wrong: `openstack port set --host HOST PORT`'
    prevent: One form of the host name for Nova and OVN.
    source: 'ovn: controller/binding.c'
    atLeast: 5
    matches:
      - |
        2026-11-21T12:03:04.123Z|00012|binding|INFO|Not claiming lport 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f, chassis a1 requested-chassis cmp2
        2026-11-21T12:03:04.123Z|00012|binding|INFO|Not claiming lport 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f, chassis a1 requested-chassis cmp2
        2026-11-21T12:03:04.123Z|00012|binding|INFO|Not claiming lport 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f, chassis a1 requested-chassis cmp2
        2026-11-21T12:03:04.123Z|00012|binding|INFO|Not claiming lport 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f, chassis a1 requested-chassis cmp2
        2026-11-21T12:03:04.123Z|00012|binding|INFO|Not claiming lport 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f, chassis a1 requested-chassis cmp2
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Claiming lport 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f for this chassis.

  - id: ovn.chassis-name-unknown
    severity: warning
    layer: network
    title: A port is meant for a host that OVN does not know
    pattern: /Unknown chassis '(?<peer>[^']{1,100})' set in options:requested-chassis/
    hints: ["' set in options:requested-chassis"]
    says: a port is meant for a host that OVN does not know
    symptom: The port stays down; the instance ends in ERROR or has no network.
    meaning: Nova and OVN call the host by different names, mostly with and without the domain, or its ovn-controller has not registered.
    now:
      - Compare `ovn-sbctl --columns=name,hostname list Chassis` with `openstack compute service list`
      - 'On that host: `ovs-vsctl set open . external-ids:hostname=NAME_OF_NOVA`'
    prevent: One form of the host name everywhere.
    source: 'OVN: northd/northd.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|northd|WARN|Unknown chassis 'cmp1' set in options:requested-chassis on LSP 'p1'.
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Claiming lport p1 for this chassis.

  - id: ovn.no-representors
    severity: info
    layer: network
    title: ovn-controller finds no support for SmartNICs
    pattern: /failed to initialize representor VIF plug provider class/
    hints: [representor VIF plug provider class]
    noise: true
    says: the plug provider for representors is not set up
    symptom: None, unless this host is a SmartNIC that plugs representor ports.
    meaning: Builds with ovn-vif try this at every start.
    now:
      - Nothing
    prevent: Nothing.
    source: 'OVN: lib/vif-plug-provider.c; seen with OVN 25.03'
    matches:
      - '2026-12-27T12:43:41.248Z|00065|vif_plug_provider|WARN|failed to initialize representor VIF plug provider class: No such file or directory'
    nearMisses:
      - 2026-12-27T12:43:41.248Z|00065|vif_plug|INFO|Plugging port p1 into br-int

  - id: ovn.network-without-bridge
    severity: warning
    layer: network
    title: A host has no bridge for a provider network
    pattern: /bridge not found for (?:localnet|l2gateway) port '[^']+' with network name '(?<network>[^']+)'/
    hints: [bridge not found for l2gateway, bridge not found for localnet port]
    says: no bridge is mapped to the network {network}
    symptom: Instances of this host have no connection to that network; routers here do not reach the outside.
    meaning: ovn-bridge-mappings of the host lacks the name that the network has in Neutron. It is harmless where no instance and no router needs it.
    now:
      - '`ovs-vsctl get Open_vSwitch . external_ids:ovn-bridge-mappings`: compare it with a host that works'
      - '`ovs-vsctl set Open_vSwitch . external_ids:ovn-bridge-mappings=NETWORK:br-ex`, all pairs in one line, on compute hosts too when instances stand in provider networks'
    prevent: The same mapping on all hosts with the same cables.
    source: 'ovn-controller(8): ovn-bridge-mappings; https://github.com/ovn-kubernetes/ovn-kubernetes/issues/1446'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|patch|ERR|bridge not found for l2gateway port 'gw1' with network name 'physnet1'
      - 2026-11-21T12:03:04.123Z|00158|patch|ERR|bridge not found for localnet port 'provnet-1' with network name 'physnet1'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00158|patch|INFO|patch port added

  - id: ovn.no-bridge
    severity: critical
    layer: network
    title: The bridge of a physical network is missing
    pattern: /Bridge '(?<bridge>[^']+)' not found for network '(?<network>[^']+)'/
    hints: ["' not found for network '"]
    says: bridge {bridge} for network {network} is missing
    instead: [neutron.no-integration-bridge]
    symptom: 'This physical network is not reached from this host: its instances, routers and floating IPs there are cut off.'
    meaning: 'ovn-bridge-mappings names a bridge that Open vSwitch does not have here: it was never made, is misspelt, or is an interface or a bridge of Linux.'
    now:
      - '`ovs-vsctl get open . external_ids:ovn-bridge-mappings; ovs-vsctl list-br`'
      - '`ovs-vsctl --may-exist add-br BRIDGE -- --may-exist add-port BRIDGE NIC`. An address on NIC stops working: move it to the bridge, from the console'
    prevent: Bridge and mapping are made in one step.
    source: 'OVN: controller/patch.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|patch|WARN|Bridge 'br-ex' not found for network 'physnet1'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Claiming lport 1a2b for this chassis.

  - id: ovn.host-lacks-network
    severity: warning
    layer: network
    title: A host of OVN does not have the physical network of a port
    pattern: '/on host (?<peer>\S{1,100}) due to the OVN chassis bridge mapping physical networks .{0,200} not supporting physical network: (?<network>[\w.-]{1,60})/'
    hints: [due to the OVN chassis bridge]
    says: '{peer} has no bridge for {network}'
    symptom: Instances in this provider network end in ERROR there.
    meaning: '`ovn-bridge-mappings` of the host lacks the name, or spells it otherwise. Kolla sets it on compute hosts only with `enable_neutron_provider_networks`.'
    now:
      - 'There: `ovs-vsctl set Open_vSwitch . external_ids:ovn-bridge-mappings=NETWORK:br-ex`, all pairs in one line'
    prevent: Give all compute hosts the same mappings.
    source: 'neutron: plugins/ml2/drivers/ovn/mech_driver/mech_driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Refusing to bind port 7c1e on host cmp1 due to the OVN chassis bridge mapping physical networks [] not supporting physical network: physnet1'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Refusing to bind due to unsupported vnic_type: direct'

  - id: ovn.network-unmapped
    severity: warning
    layer: network
    title: Hosts of OVN lack the mapping of a physical network
    pattern: /The following chassis do not have mapped the physical network/
    hints: [The following chassis do not have mapped the physical network]
    says: hosts of OVN lack the mapping of a physical network
    symptom: Routers or ports on these hosts do not reach that network.
    meaning: Their ovn-bridge-mappings lack the name that the provider network has.
    now:
      - 'On each: `ovs-vsctl set open . external-ids:ovn-bridge-mappings=NETWORK:BRIDGE`, keeping the other pairs'
    prevent: Give all gateway hosts the same mappings.
    source: 'Neutron: common/ovn/utils.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The following chassis do not have mapped the physical network physnet1: ['c1']"
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Chassis c1 has the physical network physnet1

  - id: ovn.mapping-refused
    severity: critical
    layer: network
    title: ovn-controller cannot read its bridge mappings
    pattern: "/Invalid ovn-bridge-mappings configuration: '(?<text>[^']*)'/"
    hints: [Invalid ovn-bridge-mappings]
    says: 'ovn-bridge-mappings is not valid: {text}'
    symptom: Provider networks do not work on this host.
    meaning: Each entry must be `NETWORK:BRIDGE`, with commas between; one half is missing.
    now:
      - '`ovs-vsctl set open . external_ids:ovn-bridge-mappings=physnet1:br-ex`, with your names'
    prevent: Read the value back after a deployment.
    source: 'ovn: controller/patch.c'
    matches:
      - "2026-11-21T12:03:04.123Z|00012|patch|ERR|Invalid ovn-bridge-mappings configuration: 'br-ex'"
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|main|INFO|OVNSB IDL reconnected, force recompute.
