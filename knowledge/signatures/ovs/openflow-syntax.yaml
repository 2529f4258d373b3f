# Flows that ovs-ofctl cannot parse.

signatures:
  - id: ovs.flow-refused
    severity: warning
    layer: network
    title: ovs-ofctl does not understand a flow
    pattern: '/ovs-ofctl: (?:\S{1,100}:\d{1,6}: )?(?<why>unknown (?:keyword|action) \S{1,40}|must specify an action|\S{1,40}: (?:output to unknown port|invalid or unknown port for \w{1,20}|resubmit to unknown table))/'
    hints: ['ovs-ofctl: ']
    says: 'the flow is refused: {why}'
    symptom: The flow is not added.
    meaning: A word is misspelt or newer than this release, `actions=` is missing or not last, or the bridge has no such port. Without quotes the shell cuts the flow at `>` and at spaces.
    now:
      - '`ovs-ofctl show BRIDGE` lists the ports; `man ovs-fields`, `man ovs-actions`'
    prevent: Put flows in quotes.
    source: run with Open vSwitch 3.5
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: eth7: invalid or unknown port for in_port'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-ofctl: unknown keyword ip_dest'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-ofctl: must specify an action'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-ofctl: br0 is not a bridge or a socket'

  - id: ovs.flow-value-refused
    severity: warning
    layer: network
    title: ovs-ofctl refuses a value in a flow
    pattern: '/ovs-ofctl: (?:\S{1,100}:\d{1,6}: )?(?<why>field \S{1,40} missing value|\S{1,60}: invalid (?:IP|IPv6|Ethernet) address|\S{1,60}: (?:bad syntax for \w{1,30} value|unknown ct_state flag)|invalid priority "[^"]{1,20}")/'
    hints: ['ovs-ofctl: ']
    says: 'the flow is refused: {why}'
    symptom: The flow is not added.
    meaning: 'Missing value: a comma or space stands inside a value, as between the flags of `ct_state=+trk+est`, or a word is no field. An address must be written in full; a name or an empty variable of the shell is none. A port is one number, not a range; a priority goes up to 65535.'
    now:
      - Put the flow in quotes, without spaces around `=`; `man ovs-fields`
    prevent: Try flows with `ovs-ofctl parse-flow`.
    source: 'Open vSwitch: commit da49e81b3, lib/ofp-flow.c'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: 80-90: bad syntax for tcp_dst value'
      - '2026-11-21T12:03:04.123456789Z ovs-ofctl: field +est missing value'
      - '2026-11-21T12:03:04.123456789Z ovs-ofctl: 10.0.0.300: invalid IP address'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovs-ofctl: unknown keyword foo'

  - id: ovs.flow-incomplete
    severity: warning
    layer: network
    title: A flow lacks the protocol that its fields need
    pattern: /normalization changed ofp_match|OFPBAC_MATCH_INCONSISTENT|OFPBMC_BAD_PREREQ|lacks correct prerequisites|prerequisites not met for setting/
    hints:
      - prerequisites not met for setting
      - normalization changed ofp_match
      - OFPBAC_MATCH_INCONSISTENT
      - OFPBMC_BAD_PREREQ
      - lacks correct prerequisites
    says: a flow names a field without its protocol
    symptom: The flow is refused, or it loses the field and matches far more than was meant.
    meaning: '`nw_src`, `nw_dst` and `ct()` need `ip` in the match (or `arp`, `ipv6`); `tp_dst` needs `tcp` or `udp`.'
    now:
      - '`ovs-ofctl dump-flows BRIDGE`: remove the flow that lost its field'
      - '`ovs-ofctl add-flow BRIDGE "tcp,nw_dst=ADDRESS,tp_dst=80,actions=…"`'
    prevent: Begin each match with its protocol.
    source: run with Open vSwitch 3.5
    matches:
      - '2026-12-27T12:43:41.248000000Z Bad openflow flow syntax: nw_dst=1.1.1.1: prerequisites not met for setting nw_dst'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] normalization changed ofp_match, details:'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-ofctl: actions are invalid with specified match (OFPBAC_MATCH_INCONSISTENT)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 1 flow_mods in the last 0 s (1 adds)

  - id: ovs.action-lacks-match
    severity: warning
    layer: network
    title: An action needs a field in the match under newer OpenFlow
    pattern: /none of the usable flow formats \(OpenFlow10,NXM\) is among the allowed/
    hints: ['usable flow formats (OpenFlow10,NXM)']
    instead: [ovs.protocol-differs]
    says: this flow can be written in OpenFlow 1.0 only
    symptom: Nothing was changed.
    meaning: 'From OpenFlow 1.1 on, the match must make sure that the header which an action changes is there: `pop_vlan` needs a VLAN in the match, `mod_nw_dst` needs `ip`, `mod_tp_dst` needs `tcp` or `udp`.'
    now:
      - '`ovs-ofctl -O OpenFlow13 add-flow BRIDGE "dl_vlan=10,actions=pop_vlan,output:1"`; any VLAN: `vlan_tci=0x1000/0x1000`'
    prevent: Match on each header that the actions change.
    source: 'Open vSwitch: lib/ofp-actions.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: none of the usable flow formats (OpenFlow10,NXM) is among the allowed flow formats (OXM-OpenFlow13)'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: none of the usable flow formats (OXM,OpenFlow11) is among the allowed flow formats (OpenFlow10,NXM)'

  - id: ovs.actions-do-not-fit
    severity: warning
    layer: network
    title: The actions of a flow cannot stand together so
    pattern: '/(?<why>"drop" must not be accompanied by any other action|invalid instruction ordering: \w{1,30} must appear before \w{1,30}|Cannot have NAT action outside of "ct" action)/'
    hints: [must not be accompanied by any other, invalid instruction ordering, NAT action outside of]
    says: 'the flow is refused: {why}'
    symptom: Nothing was changed.
    meaning: '`drop` stands alone. `meter` comes first and `goto_table` last. `nat` is written inside `ct()`.'
    now:
      - '`actions=output:1,goto_table:1`'
      - '`ip,actions=ct(commit,nat(src=ADDRESS)),output:1`'
    prevent: Try flows with `ovs-ofctl parse-flow`.
    source: 'Open vSwitch: lib/ofp-actions.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: "drop" must not be accompanied by any other action or instruction'
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: invalid instruction ordering: apply_actions must appear before goto_table, for OpenFlow 1.1+ compatibility'
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: Cannot have NAT action outside of "ct" action'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: must specify an action'

  - id: ovs.flows-chosen-wrongly
    severity: warning
    layer: network
    title: Flows are chosen by something that is no match
    pattern: '/ovs-ofctl: (?:unknown keyword (?<word>priority|actions)\b|cannot set (?<cookie>cookie) \(to match)/'
    hints:
      - 'ovs-ofctl: unknown keyword priority'
      - 'ovs-ofctl: unknown keyword actions'
      - 'ovs-ofctl: cannot set cookie'
    instead: [ovs.flow-refused]
    says: '{word}{cookie} cannot choose flows like this'
    symptom: Nothing was changed.
    meaning: '`del-flows` and `dump-flows` take the match alone, not a whole line of a dump. `priority` needs `del-flows --strict`, a cookie needs a mask, and actions are left out.'
    now:
      - '`ovs-ofctl --strict del-flows BRIDGE "priority=5,in_port=1"`'
      - destructive: <<risk.traffic>>
        do: '`ovs-ofctl del-flows BRIDGE cookie=0x5/-1`. Without any match it deletes all flows'
    prevent: Give your own flows a cookie.
    source: 'Open vSwitch: lib/ofp-flow.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: unknown keyword priority'
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: cannot set cookie (to match on a cookie, specify a mask, e.g. cookie=0x5/-1)'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: unknown keyword src_ip'

  - id: ovs.flow-for-file
    severity: warning
    layer: network
    title: A flow is given where ovs-ofctl takes a file
    pattern: '/ovs-ofctl: [^\n]{0,300}actions?=[^\n]{1,300}: open failed \(No such file/'
    hints: [': open failed (No such file']
    says: ovs-ofctl takes the flow for the name of a file
    symptom: Nothing was changed.
    meaning: '`add-flows` and `replace-flows` read a file; one flow is added by `add-flow`.'
    now:
      - '`ovs-ofctl add-flow BRIDGE "FLOW"`'
    prevent: Keep several flows in a file, one in each line.
    source: 'Open vSwitch: lib/ofp-flow.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: in_port=1,actions=drop: open failed (No such file or directory)'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: flows.txt: open failed (No such file or directory)'

  - id: ovs.port-without-number
    severity: warning
    layer: network
    title: ovs-ofctl does not find a port on the bridge
    pattern: /couldn't find port `(?<port>[^']{1,60})'/
    hints: [couldn't find port `]
    says: the bridge has no working port {port}
    symptom: The command is refused.
    meaning: 'Mostly the port was added with no network device behind it, and so has no OpenFlow number: `add-port` makes no device. Else it is on another bridge, or misspelt.'
    now:
      - '`ovs-vsctl show`: is there an `error:` below the port?'
      - 'For a new device: `ovs-vsctl set Interface NAME type=internal`. The tutorials expect their sandbox, `ovs-sandbox`'
    prevent: Make the device before the port.
    source: 'Open vSwitch: utilities/ovs-ofctl.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z ovs-ofctl: br3: couldn't find port `t1'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z couldn't find port 80
