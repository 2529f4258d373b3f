# Commands of ovs-vsctl and ovs-appctl that fail.

signatures:
  - id: ovs.command-miswritten
    severity: warning
    layer: network
    title: A command of Open vSwitch is wrongly written
    pattern: '/(?<table>\w{1,40}) does not contain a column whose name matches "(?<word>[^"]{1,60})"|ov[sn]-(?:vs|of|nb|sb)ctl: (?:unknown command ''(?<command>[^'']{1,40})''|''(?<short>[\w-]{1,40})'' command (?:requires at least|takes at most)|\S{1,80}: (?:missing column name|unexpected "\S{1,9}" parsing|argument does not end in)|constraint violation: \S{1,20} is not in the valid range)/'
    hints: [does not contain a column whose, '-vsctl: ', '-ofctl: ', '-nbctl: ', '-sbctl: ']
    says: the command is refused at {word}{command}{short}
    symptom: Nothing is changed.
    meaning: Two commands need `--` between them, with spaces around it; a web page makes a long dash of it. `type` and `options:remote_ip` belong to the Interface, `tag` (0 to 4095) to the Port. A flow, and a MAC address, need quotes. Else a variable was empty, or the release is older than the command or column.
    now:
      - '`ovs-vsctl add-port BRIDGE NAME -- set Interface NAME type=vxlan options:remote_ip=ADDRESS`'
      - '`ovs-vsctl set Open_vSwitch . external_ids:KEY=VALUE`: with the dot, no spaces around ='
      - '`ovs-ofctl add-flow BRIDGE "in_port=1,actions=drop"`'
    prevent: Type dashes and quotes anew after copying.
    source: run with Open vSwitch 3.5
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: Port does not contain a column whose name matches "type"'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-ofctl: 'add-flow' command takes at most 2 arguments"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: =: missing column name'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: no port named zz'

  - id: ovs.value-of-wrong-kind
    severity: warning
    layer: network
    title: A command of Open vSwitch gets a value of the wrong kind
    pattern: '/ov[sn]-(?:vs|nb|sb)ctl: (?<why>"[^"]{0,80}" is not a valid (?:integer(?: or range)?|UUID|boolean|real number)|fail-mode must be "standalone" or "secure"|add-br: vlan must be between 0 and 4095|\S{1,80}: syntax error at )/'
    hints: ['" is not a valid ', fail-mode must be, vlan must be between, ': syntax error at ']
    says: 'the value is refused: {why}'
    symptom: Nothing was changed.
    meaning: '`tag` and `trunks` take numbers from 0 to 4095. A column that points to another row (`qos`, `mirrors`) takes its UUID or an @name of the same command. A map takes COLUMN:KEY=VALUE. `fail-mode` is standalone or secure.'
    now:
      - '`ovs-vsctl list TABLE` shows what the columns hold'
      - '`ovs-vsctl set Port NAME qos=@q -- --id=@q create QoS type=linux-htb`'
    prevent: See ovs-vswitchd.conf.db(5) for the type of a column.
    source: 'Open vSwitch: lib/ovsdb-data.c, utilities/ovs-vsctl.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: "abc" is not a valid integer or range'
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: "myqos" is not a valid UUID'
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: fail-mode must be "standalone" or "secure"'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z tool: "abc" is not a valid UUID'

  - id: ovs.option-misplaced
    severity: warning
    layer: network
    title: An option stands in the wrong place in a command of Open vSwitch
    pattern: '/ov[sn]-(?:vs|nb|sb)ctl: ''(?<command>[\w-]{1,40})'' command (?:takes exactly|has no ''--)/'
    hints: ["' command takes exactly", "' command has no '--"]
    says: '{command} does not take these options or arguments'
    symptom: Nothing was changed.
    meaning: 'Options stand before their command: `--may-exist` before add-…, `--if-exists` before del-…. Behind it they count as arguments. `add-br` takes a name alone, or name, parent and VLAN; a further command needs `--` in front.'
    now:
      - '`ovs-vsctl --may-exist add-br BRIDGE -- set Bridge BRIDGE datapath_type=netdev`'
      - destructive: <<risk.traffic>>
        do: '`ovs-vsctl --if-exists del-br BRIDGE`'
    prevent: Put `--` between commands.
    source: 'Open vSwitch: lib/db-ctl-base.c, utilities/ovs-vsctl.c; seen with Open vSwitch 3.5'
    matches:
      - "2026-12-27T12:43:41.248000000Z ovs-vsctl: 'add-br' command takes exactly 1 or 3 arguments"
      - "2026-12-27T12:43:41.248000000Z ovs-vsctl: 'add-br' command has no '--if-exists' option"
    nearMisses:
      - "2026-12-27T12:43:41.248000000Z ovs-vsctl: 'add-br' command requires at least 1 arguments"

  - id: ovs.name-unknown
    severity: warning
    layer: network
    title: The switch has no bridge or port of this name
    pattern: '/ovs-vsctl: no (?:(?:bridge|port|interface) named (?!br-(?:int|tun|ex)\b(?!-))(?<name>\S{1,60})|row "(?<row>[^"]{1,60})" in table)/'
    hints: ['ovs-vsctl: no ']
    says: Open vSwitch does not know {name}{row}
    symptom: The command changes nothing.
    meaning: It was never made, or it is a bridge of Linux (brctl, netplan), which Open vSwitch does not see. Else bridge and port are swapped in the command, or a second ovsdb-server (host and container) has it.
    now:
      - '`ovs-vsctl show`; `ip -br link show type bridge` lists those of Linux'
      - '`ovs-vsctl --may-exist add-br BRIDGE`, then `ovs-vsctl add-port BRIDGE PORT`. An address on PORT stops working: move it to the bridge, from the console'
    prevent: 'In scripts: `--may-exist` and `--if-exists`.'
    source: run with Open vSwitch 3.5
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: no bridge named br-provider'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: no row "ens4" in table Interface'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: no bridge named br-int'

  - id: ovs.port-of-other-bridge
    severity: warning
    layer: network
    title: The port is not on the bridge that was named
    pattern: '/ovs-vsctl: bridge \S{1,60} does not have a port |is actually attached to bridge |because it is the local port for bridge/'
    hints:
      - ' does not have a port '
      - 'is actually attached to bridge '
      - because it is the local port for bridge
    says: the port is not on the bridge that was named
    symptom: The command changes nothing.
    meaning: It is on another bridge, or is the port that has the name of the bridge and goes only with it.
    now:
      - destructive: <<risk.traffic>>
        do: '`ovs-vsctl port-to-br PORT`; to move it: `ovs-vsctl del-port PORT -- add-port BRIDGE PORT`. It loses its tag, type and options'
      - 'With Neutron, two mappings or two tools claim one card: keep one'
    prevent: Let one tool manage each bridge.
    source: ovs-vsctl 3.5, run
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: "--may-exist add-port br1 p1" but p1 is actually attached to bridge br0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Port p1 is attached to bridge br0

  - id: ovs.daemon-lacks-object
    severity: warning
    layer: network
    title: ovs-vswitchd has no bridge, bond or LACP of this name
    pattern: /^no such (?<what>bridge|bond|lacp object)$/
    hints: [no such bridge, no such bond, no such lacp object]
    says: ovs-vswitchd has no such {what}
    symptom: The command shows nothing.
    meaning: It takes the name of a bridge or bond of Open vSwitch, not that of a member or of a bond of Linux. A bond with fewer than two usable members is none. LACP is off until `lacp` is set on the port.
    now:
      - '`ovs-vsctl show`; `ovs-appctl bond/list`; for a bond of Linux `cat /proc/net/bonding/NAME`'
      - 'Only if the switch at the other end speaks it: `ovs-vsctl set Port BOND lacp=active`'
    prevent: Take names from `ovs-vsctl show`.
    source: 'Open vSwitch: ofproto/bond.c, lib/lacp.c, ofproto/ofproto-dpif.c; seen with Open vSwitch 3.5'
    matches:
      - 2026-12-27T12:43:41.248000000Z no such bond
      - 2026-12-27T12:43:41.248000000Z no such lacp object
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z kernel: no such bridge device'

  - id: ovs.daemon-refuses-command
    severity: info
    layer: network
    title: A daemon of Open vSwitch or OVN refuses a command
    pattern: '/ov[sn]-appctl: (?<daemon>\S{1,200}): server returned an error/'
    hints: [': server returned an error']
    vague: true
    says: '{daemon} refuses the command'
    symptom: The daemon runs; the command did nothing.
    meaning: 'The line before says why: an argument is missing or names nothing, or the command is one of another daemon. Without `-t`, ovs-appctl asks ovs-vswitchd.'
    now:
      - '`ovs-appctl -t DAEMON list-commands` shows its commands and their arguments'
    prevent: Name the daemon with `-t`.
    source: 'Open vSwitch: utilities/ovs-appctl.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-appctl: ovs-vswitchd: server returned an error'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z curl: server returned an error'

  - id: ovs.daemon-left-command
    severity: warning
    layer: network
    title: A daemon of Open vSwitch or OVN did not finish its answer
    pattern: '/ov[sn]-appctl: (?<daemon>\S{1,200}): transaction error \((?:End of file|Connection reset by peer)\)/'
    hints: [': transaction error (']
    says: '{daemon} closed the connection during the command'
    symptom: The command has no result.
    meaning: 'The daemon ended while it worked on the command: it was stopped, or it crashed.'
    now:
      - The end of its log; `coredumpctl list`
    prevent: Update, if the same command crashes it again.
    source: 'Open vSwitch: commit cdaa7e0fd, utilities/ovs-appctl.c'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-appctl: ovs-vswitchd: transaction error (End of file)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovs-appctl: ovs-vswitchd: server returned an error'

  - id: ovs.command-timed-out
    severity: warning
    layer: network
    title: A command of Open vSwitch or OVN waited until its time was over
    pattern: /terminating with signal 14 \(Alarm clock\)/
    hints: [signal 14 (Alarm clock)]
    says: a command ran into its --timeout
    symptom: Ports or bridges are not made; scripts and starts fail.
    meaning: ovs-vsctl waits for ovs-vswitchd, which does not run or hangs. ovn-nbctl and ovn-sbctl wait for a database that is not reached or has no leader, or with --wait for ovn-northd.
    now:
      - '`ovs-appctl -t ovs-vswitchd version`; `systemctl status ovs-vswitchd`'
      - 'OVN: `ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound`; `ss -ltn | grep 664`'
    prevent: '`--no-wait` for commands that run before ovs-vswitchd.'
    source: 'Open vSwitch: lib/fatal-signal.c, ovs-vsctl(8); https://github.com/openvswitch/ovs-issues/issues/160'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|fatal_signal|WARN|terminating with signal 14 (Alarm clock)
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|fatal_signal|WARN|terminating with signal 15 (Terminated)
