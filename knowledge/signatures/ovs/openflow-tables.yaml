# Flow tables, groups, outputs and traces of Open vSwitch.

signatures:
  - id: ovs.table-refused
    severity: warning
    layer: network
    title: A flow cannot go to or stand in this table
    pattern: '/OFPBIC_BAD_TABLE_ID|OFPFMFC_BAD_TABLE_ID|\): OFPBRC_EPERM/'
    hints: [OFPBIC_BAD_TABLE_ID, OFPFMFC_BAD_TABLE_ID, '): OFPBRC_EPERM']
    says: a flow cannot go to or stand in this table
    symptom: The flow is not added.
    meaning: goto_table leads only to a higher table, and table 254 belongs to the switch. A controller in the role of a secondary may not write at all.
    now:
      - Use `resubmit(,TABLE)` to go back; keep to tables 0 to 253
    prevent: Number tables in the order of the way.
    source: 'ovs-ofctl 3.5, run; Open vSwitch: include/openvswitch/ofp-errors.h'
    instead: [ovs.flow-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-ofctl: actions are invalid with specified match (OFPBIC_BAD_TABLE_ID)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z table=5, priority=0 actions=goto_table:6

  - id: ovs.table-full
    severity: warning
    layer: network
    title: A flow table is full
    pattern: /OFPFMFC_TABLE_FULL/
    hints: [OFPFMFC_TABLE_FULL]
    says: a flow table is full
    symptom: New flows are refused.
    meaning: The table has a flow_limit, with the policy to refuse.
    now:
      - '`ovs-vsctl list Flow_Table`; raise flow_limit, or give flows an idle_timeout'
    prevent: Let flows expire.
    source: 'Open vSwitch: include/openvswitch/ofp-errors.h; vswitchd/vswitch.xml'
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (OF1.3) (xid=0x2): OFPFMFC_TABLE_FULL'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z table 0: active=12, lookup=4, matched=4'

  - id: ovs.group-missing
    severity: warning
    layer: network
    title: A flow names a group or meter that is not there
    pattern: /OFPBAC_BAD_OUT_GROUP|OFPMMFC_INVALID_METER|OFPGMFC_UNKNOWN_GROUP/
    hints: [OFPBAC_BAD_OUT_GROUP, OFPMMFC_INVALID_METER, OFPGMFC_UNKNOWN_GROUP]
    says: a flow names a group or meter that is not there
    symptom: The flow is not added.
    meaning: 'Groups and meters must exist before a flow uses them, and are lost when ovs-vswitchd restarts. If `add-meter` itself is refused, the datapath has no meters: the kernel or Open vSwitch is too old.'
    now:
      - '`ovs-ofctl -O OpenFlow13 dump-groups BRIDGE` (or dump-meters)'
      - Add it with `add-group` or `add-meter`, then the flow
      - '`ovs-ofctl -O OpenFlow13 meter-features BRIDGE`: with max_meter 0 upgrade the kernel and Open vSwitch'
    prevent: Add groups before flows.
    source: ovs-ofctl 3.5, run
    instead: [ovs.no-meters]
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (OF1.3) (xid=0x6): OFPBAC_BAD_OUT_GROUP'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z OFPT_FLOW_MOD (OF1.3) (xid=0x6): ADD actions=group:9'

  - id: ovs.group-exists
    severity: warning
    layer: network
    title: The switch has a group or meter of this number already
    pattern: /OFPGMFC_GROUP_EXISTS|OFPMMFC_METER_EXISTS/
    hints: [OFPGMFC_GROUP_EXISTS, OFPMMFC_METER_EXISTS]
    says: the switch has a group or meter of this number already
    symptom: The old one stays as it is.
    meaning: Unlike a flow, a group is not replaced by adding it again; `del-flows` leaves groups.
    now:
      - '`ovs-ofctl -O OpenFlow13 mod-group BRIDGE GROUP`; with several controllers give each its own numbers'
    prevent: Clear groups when a controller starts.
    source: ovs-ofctl 3.5, run
    instead: [ovs.no-meters]
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (OF1.3) (xid=0x6): OFPGMFC_GROUP_EXISTS'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z OFPT_GROUP_MOD (OF1.3) (xid=0x6):'

  - id: ovs.group-incomplete
    severity: warning
    layer: network
    title: A group or meter lacks its kind
    pattern: "/ovs-ofctl: (?<why>must specify a type|meter must specify either 'kbps' or 'pktps')/"
    hints: ['ovs-ofctl: must specify a type', meter must specify either]
    says: 'the group or meter is refused: {why}'
    symptom: Nothing was changed.
    meaning: A group needs `type=` all, select, indirect or ff. A meter needs its unit.
    now:
      - '`ovs-ofctl -O OpenFlow13 add-group BRIDGE group_id=1,type=select,bucket=output:1`'
      - '`ovs-ofctl -O OpenFlow13 add-meter BRIDGE meter=1,kbps,band=type=drop,rate=1000`'
    prevent: See ovs-ofctl(8) for groups and meters.
    source: 'Open vSwitch: lib/ofp-group.c, lib/ofp-meter.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: must specify a type'
      - "2026-12-27T12:43:41.248000000Z ovs-ofctl: meter must specify either 'kbps' or 'pktps'"
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: must specify an action'

  - id: ovs.output-refused
    severity: warning
    layer: network
    title: A flow sends to a port that cannot be
    pattern: /OFPBAC_BAD_OUT_PORT/
    hints: [OFPBAC_BAD_OUT_PORT]
    says: a flow sends to a port that cannot be
    symptom: The flow is not added.
    meaning: No port can have this number. It is -1 because the interface failed, or it is a reserved number of another OpenFlow version.
    now:
      - '`ovs-ofctl show BRIDGE` has the numbers; write reserved ports by name (NORMAL, IN_PORT, CONTROLLER)'
    prevent: Fix numbers with `ofport_request`.
    source: ovs-ofctl 3.5, run
    instead: [ovs.flow-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (OF1.3) (xid=0x6): OFPBAC_BAD_OUT_PORT'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z actions=output:2

  - id: ovs.trace-same-port
    severity: info
    layer: network
    title: A flow sends a packet back where it came from
    pattern: />> skipping output to input port/
    hints: ['>> skipping output to input port']
    says: a flow sends a packet back where it came from
    symptom: This copy of the packet is dropped.
    meaning: OpenFlow does not send through the port of arrival unless it is told so by name.
    now:
      - Write the action `in_port` instead of `output:NUMBER`
    prevent: Test flows with ofproto/trace.
    source: ovs-appctl ofproto/trace, run
    matches:
      - 2026-11-21T12:03:04.123456789Z      >> skipping output to input port
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     output:1

  - id: ovs.trace-no-port
    severity: warning
    layer: network
    title: A flow sends to a port that the bridge does not have
    pattern: />> Nonexistent output port/
    hints: ['>> Nonexistent output port']
    says: a flow sends to a port that the bridge does not have
    symptom: The packet is dropped.
    meaning: The flow has the port number of the datapath instead of the OpenFlow one, or the port got a new number when it was added again.
    now:
      - '`ovs-ofctl show BRIDGE`; mend the flow'
      - '`ovs-vsctl set Interface NAME ofport_request=NUMBER` keeps it'
    prevent: Name ports in flows.
    source: ovs-appctl ofproto/trace, run
    matches:
      - 2026-11-21T12:03:04.123456789Z      >> Nonexistent output port
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     output:77

  - id: ovs.trace-no-flow
    severity: warning
    layer: network
    title: The first table of the bridge has no flow for the packet
    pattern: /^\s{0,8}0\. No match\./
    hints: [0. No match.]
    says: the first table of the bridge has no flow for the packet
    symptom: The packet is dropped.
    meaning: With fail_mode secure a bridge has no flows until its controller or agent writes some; flows written by hand are lost at a restart. ARP needs a flow of its own.
    now:
      - '`ovs-vsctl show`: is the controller connected?'
      - 'For a plain switch: `ovs-ofctl add-flow BRIDGE priority=0,actions=NORMAL`. Not on a bridge of Neutron or OVN, where it can join networks or make a loop: restart the agent or ovn-controller there'
    prevent: Leave fail_mode standalone on bridges without a controller.
    source: ovs-appctl ofproto/trace, run
    matches:
      - 2026-11-21T12:03:04.123456789Z  0. No match.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z  0. in_port=1, priority 32768
