# Chassis of OVN and the tunnels between them.

signatures:
  - id: ovn.chassis-unknown
    severity: critical
    layer: network
    title: A host is not registered in OVN
    pattern: /Cannot find Chassis(?:_Private)? with name=(?<name>\S+)/
    hints: [Cannot find Chassis]
    says: OVN has no chassis {name}
    symptom: Instances of that host get no metadata, or no network.
    meaning: ovn-controller does not run there or does not reach the southbound database, or system-id changed. Or the chassis was deleted while the agent ran.
    now:
      - '`ovn-sbctl show | grep -A1 Chassis`; on the host: `ovs-vsctl get Open_vSwitch . external_ids`: system-id, ovn-remote, ovn-encap-ip'
      - '`systemctl restart ovn-controller`, then neutron-ovn-metadata-agent'
    prevent: 'system-id is written once: /etc/openvswitch/system-id.conf.'
    source: 'ovsdbapp: RowNotFound; ovn-controller(8)'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [req-0f0f1e1e admin] RowNotFound: Cannot find Chassis_Private with name=3fa8'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [req-0f0f1e1e admin] Found Chassis_Private with name=3fa8

  - id: ovn.host-without-chassis
    severity: warning
    layer: service
    title: OVN has no chassis with the name of a host
    pattern: '/due to no OVN chassis for host: (?<peer>\S+)/'
    hints: [due to no OVN chassis for host]
    says: OVN has no chassis on {peer}
    symptom: Instances on this host fail with a port that cannot be bound.
    meaning: ovn-controller is not running there or does not reach the southbound database; or it registered with the full host name while Nova uses the short one, or the reverse.
    now:
      - '`ovn-sbctl --columns=hostname list chassis` beside `openstack compute service list`'
      - 'On the host: `ovn-appctl -t ovn-controller connection-status`; `ovs-vsctl get open . external_ids`'
      - 'For the name: `ovs-vsctl set open . external_ids:hostname=NAME`'
    prevent: One form of the host name for Nova and OVN.
    source: 'neutron: neutron/plugins/ml2/drivers/ovn/mech_driver/mech_driver.py'
    matches:
      - '2026-11-21 12:03:04.123 7 WARNING neutron.plugins.ml2.drivers.ovn.mech_driver.mech_driver [-] Refusing to bind port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f due to no OVN chassis for host: cmp1'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 DEBUG neutron.plugins.ml2.drivers.ovn.mech_driver.mech_driver [-] No provisioning block for port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f since no OVN chassis for host: cmp1'

  - id: ovn.chassis-not-named
    severity: warning
    layer: network
    title: ovn-sbctl finds no chassis of this name
    pattern: '/ovn-sbctl: no chassis named (?<name>\S{1,100})/'
    hints: ['no chassis named ']
    says: there is no chassis {name}
    symptom: Nothing was changed.
    meaning: 'A chassis is named by the `system-id` of its host, often a UUID: not by the host name, nor by the `_uuid` of its row. Else it is gone already or never registered.'
    now:
      - '`ovn-sbctl --columns=name,hostname list Chassis`: take `name`'
    prevent: Set system-id to the name of the host when it is installed.
    source: 'OVN: utilities/ovn-sbctl.c; seen with OVN 25.03'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-sbctl: no chassis named x'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: no bridge named x'

  - id: ovn.no-system-id
    severity: warning
    layer: service
    title: A host has no name for OVN
    pattern: /'system-id' in Open_vSwitch database is missing/
    hints: [in Open_vSwitch database is missing]
    says: Open vSwitch has no system-id
    symptom: The host does not appear as a chassis.
    meaning: Open vSwitch was started without `--system-id`, as in a container, or its database is new.
    now:
      - '`ovs-vsctl set open . external_ids:system-id=ID`: the one it had before, see `ovn-sbctl show`'
    prevent: Keep the id in /etc/openvswitch/system-id.conf.
    source: 'ovn: controller/chassis.c'
    atLeast: 3
    matches:
      - |
        2026-11-21T12:03:04.123Z|00012|chassis|WARN|'system-id' in Open_vSwitch database is missing.
        2026-11-21T12:03:04.123Z|00012|chassis|WARN|'system-id' in Open_vSwitch database is missing.
        2026-11-21T12:03:04.123Z|00012|chassis|WARN|'system-id' in Open_vSwitch database is missing.
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|main|INFO|OVS IDL reconnected, force recompute.

  - id: ovn.address-held
    severity: critical
    layer: network
    title: Another chassis holds the tunnel address of this host
    pattern: /'(?<old>[^']{1,80})' already has encap ip '(?<address>[^']+)' and type/
    hints: [already has encap ip]
    says: chassis {old} holds the tunnel address {address}
    symptom: The host does not register; its ports stay down.
    meaning: The host came back with a new `system-id`, after a reinstall or upgrade, and its old record is still there. Or two hosts have the same `ovn-encap-ip`.
    now:
      - '`ovn-sbctl show`: whose is the address?'
      - 'If it is this host under its old name: `ovn-sbctl chassis-del OLD`'
    prevent: Keep /etc/openvswitch/system-id.conf over a reinstall.
    source: 'ovn: controller/chassis.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|chassis|WARN|'a1' already has encap ip '10.0.1.5' and type 'geneve', cannot duplicate on 'b2'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|chassis|INFO|Removing unsupported key "x" from chassis record.

  - id: ovn.address-twice
    severity: critical
    layer: network
    title: Two chassis claim one tunnel address or name
    pattern: /multiple rows in \\?"(?:Encap|Chassis)\\?" table to have identical values \((?:\w+ and )?\\?"?(?<values>[^)]{0,200}?)\\?"?\)|attempting to add tunnel port with same config as port 'ovn-[^']+' \([^,]*->(?<address>[\w.:]+)|could not add network device ovn-\S{1,12} to ofproto \(File exists|could not add port ovn-\S{1,12} \(File exists/
    hints:
      - could not add port ovn-
      - could not add network device ovn-
      - Transaction causes multiple rows in
      - add tunnel port with same config as port
    says: 'two chassis of OVN have the same tunnel address or name: {values}{address}'
    symptom: 'One of the two gets no flows or no tunnel: its instances are cut off.'
    meaning: Mostly an old chassis of this host, with another system-id, was not removed. Or two hosts have the same `ovn-encap-ip`. Two ovn-controllers on one host need `ovn-set-local-ip`.
    now:
      - '`ovn-sbctl --columns=name,hostname,encaps list chassis; ovs-vsctl get open . external_ids:system-id`'
      - 'No running host has the old id: `ovn-sbctl chassis-del OLD-ID`; then the controller registers by itself'
      - 'Two running hosts, as after cloning: give each its own `ovn-encap-ip` and `system-id`'
    prevent: system-id.conf written before the first start; `ovn-sbctl chassis-del` when a host goes.
    source: 'Open vSwitch: ovsdb/transaction.c; OVN: ovn-sb(5)'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ofproto|WARN|br-int: could not add port ovn-77b9c0-0 (File exists)'
      - 2026-11-21 12:03:04.123 4711 ERROR neutron [-] could not add network device ovn-5d20c1-0 to ofproto (File exists)
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|transaction error: {"details":"Transaction causes multiple rows in \"Encap\" table to have identical values (geneve and \"10.0.0.21\") for index on columns \"type\" and \"ip\"","error":"constraint violation"}'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|chassis|INFO|Need to specify an encap type and ip

  - id: ovn.no-tunnel-address
    severity: critical
    layer: network
    title: A host of OVN has no address or type for its tunnels
    pattern: /Need to specify an encap type and ip/
    hints: [Need to specify an encap]
    ends: silence
    says: ovn-controller does not know the address or the type of its tunnels
    symptom: 'The host is no part of the virtual networks: instances on it get no network.'
    meaning: ovn-encap-type and ovn-encap-ip were never set in the database of Open vSwitch, or got lost with it.
    now:
      - '`ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-type=geneve external_ids:ovn-encap-ip=ADDRESS`: that of this host in the network of the tunnels'
      - '`ovs-vsctl get Open_vSwitch . external_ids`: system-id and ovn-remote must be there too; `ovn-sbctl show` lists the host afterwards'
    prevent: 'Let the deployment write them at each run: /etc/openvswitch/conf.db holds them.'
    source: ovn-controller(8); https://github.com/kubeovn/kube-ovn/issues/323
    matches:
      - 2026-11-21T12:03:04.123Z|00008|chassis|INFO|Need to specify an encap type and ip
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00008|main|INFO|OVNSB IDL reconnected, force recompute.

  - id: ovn.tunnel-type-unknown
    severity: warning
    layer: network
    title: OVN does not have this kind of tunnel
    pattern: '/Unknown tunnel type: (?<type>\S{1,30})|"(?<value>\w{1,30}) is not one of the allowed values \(\[geneve, /'
    hints: ['allowed values ([geneve, ', 'Unknown tunnel type: ']
    instead: [ovs.value-not-in-schema]
    says: ovn-encap-type is {type}{value}
    symptom: The host does not register, and gets no ports.
    meaning: OVN takes geneve or vxlan, in small letters.
    now:
      - '`ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-type=geneve`'
    prevent: Use geneve.
    source: run with OVN 25.03
    matches:
      - '2026-12-27T12:43:41.248Z|00065|ovsdb_idl|WARN|transaction error: {"details":"gre is not one of the allowed values ([geneve, stt, vxlan])","error":"constraint violation"}'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unknown tunnel type: gre'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Setting tunnel type geneve

  - id: ovn.tunnel-flaps
    severity: warning
    layer: network
    title: Tunnels between hosts of OVN go down again and again
    pattern: '/(?<tunnel>ovn-\S{1,20}): BFD state change.{0,160}Control Detection Time Expired/'
    hints: [Control Detection Time Expired]
    says: tunnel {tunnel} misses its BFD packets
    symptom: Gateways move between hosts; floating addresses lose packets.
    meaning: The other host is down or its ovs-vswitchd is overloaded, or UDP 6081 is lost between the two.
    now:
      - '`ovs-appctl bfd/show`; on the other host look for "Unreasonably long" in the log of ovs-vswitchd'
    prevent: A larger `bfd-mult` in the options of NB_Global.
    source: 'Open vSwitch: lib/bfd.c; ovn-nb(5)'
    atLeast: 6
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bfd(monitor2)|INFO|ovn-cmp2-0: BFD state change: up->down "No Diagnostic"->"Control Detection Time Expired".'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|bfd(monitor2)|INFO|ovn-cmp2-0: BFD state change: down->up "No Diagnostic"->"No Diagnostic".'

  - id: ovn.vxlan-limits
    severity: warning
    layer: network
    title: Tunnels of VXLAN leave OVN too few numbers
    pattern: /Tunnel key \d{1,10} for (?:port|datapath) \S{1,100} is incompatible with VXLAN/
    hints: [' is incompatible with VXLAN']
    says: tunnels of VXLAN leave OVN too few numbers
    symptom: New networks or ports get no flows.
    meaning: As soon as one chassis has VXLAN in ovn-encap-type, all of OVN has only 4095 datapaths and about 2000 ports in each.
    now:
      - '`ovn-sbctl --columns=chassis_name,type list Encap`'
      - 'There: `ovs-vsctl set open . external-ids:ovn-encap-type=geneve`. Open UDP port 6081 between the hosts first; the tunnels are made anew'
    prevent: Use Geneve between hosts.
    source: 'OVN: northd/en-datapath-logical-switch.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|northd|WARN|Tunnel key 5000 for port p1 is incompatible with VXLAN
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|northd|INFO|ovn-northd lock acquired.

  - id: ovn.keys-used-up
    severity: critical
    layer: network
    title: OVN has no more tunnel keys
    pattern: /all (?<what>[\w ]{1,30}) tunnel ids exhausted/
    hints: [tunnel ids exhausted]
    says: all {what} tunnel keys are used
    symptom: New networks or ports do not come up.
    meaning: 'Likely a host has VXLAN as encapsulation: then OVN has only 4096 datapaths and 2048 ports in each.'
    now:
      - '`ovn-sbctl list Encap | grep type`; set `ovn-encap-type` to geneve on all hosts'
    prevent: Geneve only.
    source: 'OVN: lib/ovn-util.c, ovn-architecture(7)'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ovn_util|WARN|all port tunnel ids exhausted
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|northd|INFO|ovn-northd lock acquired. This ovn-northd instance is now active.

  - id: ovn.header-too-small
    severity: critical
    layer: service
    title: Neutron leaves too little room for the header of Geneve
    pattern: /Geneve max_header_size set too low for OVN/
    hints: [max_header_size set too low]
    says: max_header_size is too low for OVN
    symptom: neutron-server ends at its start.
    meaning: The default of `max_header_size` is 30; OVN needs 38.
    now:
      - '`max_header_size = 38` under [ml2_type_geneve] in ml2_conf.ini; start neutron-server'
    prevent: Set it wherever `geneve` is in `type_drivers`.
    source: 'neutron: neutron/plugins/ml2/drivers/ovn/mech_driver/mech_driver.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.drivers.ovn.mech_driver.mech_driver [-] Geneve max_header_size set too low for OVN (30 vs 38)
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG neutron.service [-] ml2_type_geneve.max_header_size = 38
