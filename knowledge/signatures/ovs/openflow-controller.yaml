# Connections and OpenFlow versions between Open vSwitch and its controller.

signatures:
  - id: ovs.bridge-not-served
    severity: warning
    layer: network
    title: No ovs-vswitchd serves the bridge
    pattern: '/ovs-ofctl: (?<bridge>\S{1,100}) is not a bridge or a socket|(?<socket>[\w.-]{1,40})\.mgmt: (?:failed to open socket|connection failed) \((?:No such file or directory|Connection refused|Permission denied)\)/'
    hints: [is not a bridge or a socket, '.mgmt: failed to open socket', '.mgmt: connection failed']
    says: the bridge {bridge}{socket} has no OpenFlow socket
    symptom: 'No flows are written: new ports on this host have no network.'
    meaning: 'ovs-vswitchd does not run, or could not make the bridge (module missing, wrong `datapath_type`); or the bridge does not exist. In containers: /run/openvswitch is not shared. Once at a start it is ordinary. Permission denied: ovn-controller or the agent runs as another user than ovs-vswitchd.'
    now:
      - '`ovs-vsctl show`; `systemctl status ovs-vswitchd`; `ls -l /run/openvswitch/*.mgmt`'
    prevent: Start agents after ovs-vswitchd, with the same run directory.
    source: 'Open vSwitch: utilities/ovs-ofctl.c, lib/rconn.c'
    atLeast: 3
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-ofctl: br-int is not a bridge or a socket'
      - '2026-11-21T12:03:04.123Z|00012|rconn|WARN|unix:/var/run/openvswitch/br-int.mgmt: connection failed (No such file or directory)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|rconn|INFO|unix:/var/run/openvswitch/br-int.mgmt: connected'

  - id: ovs.agent-not-listening
    severity: warning
    layer: network
    title: Open vSwitch does not reach the agent that writes its flows
    pattern: '/(?<bridge>[\w.-]{1,40})<->tcp:127\.0\.0\.1:6633: connection failed \(Connection refused\)/'
    hints: [':6633: connection failed']
    says: no controller for {bridge} on port 6633
    symptom: New ports have no network; after a restart of Open vSwitch none has.
    meaning: neutron-openvswitch-agent is the controller of the bridge, and it is stopped or ends at its start. After a move to OVN the controller is a leftover.
    now:
      - '`systemctl status neutron-openvswitch-agent`, and its log'
      - destructive: <<risk.traffic>>
        do: 'With OVN only: `ovs-vsctl del-controller BRIDGE` deletes all flows of the bridge and so stops its traffic. For br-int restart ovn-controller at once; for a provider bridge run `ovs-vsctl del-fail-mode BRIDGE`'
    prevent: Watch the state of the agents.
    source: 'Open vSwitch: lib/rconn.c; Neutron: of_listen_port'
    atLeast: 10
    matches:
      - '2026-11-21T12:03:04.123Z|00012|rconn|WARN|br-int<->tcp:127.0.0.1:6633: connection failed (Connection refused)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|rconn|INFO|br-int<->tcp:127.0.0.1:6633: connected'

  - id: ovs.controller-silent
    severity: warning
    layer: network
    title: A bridge does not reach its OpenFlow controller
    pattern: '/(?<bridge>[\w.-]{1,40})<->(?:tcp|ssl):(?!127\.0\.0\.1:6633)(?<peer>\S{1,60}:66[35]3): connection (?:failed|timed out)|Could not connect to controller \(or switch failed/'
    hints: ['3: connection failed', '3: connection timed out', Could not connect to controller]
    says: no controller for {bridge} at {peer}
    symptom: 'With `fail_mode: secure` the bridge forwards nothing new.'
    meaning: The controller does not run or lacks its OpenFlow plugin, listens on the other port (6653, formerly 6633), or a firewall is between. Or the way to it leads through this bridge.
    now:
      - '`ovs-vsctl get-controller BRIDGE`; on the controller `ss -ltn`'
      - destructive: <<risk.traffic>>
        do: 'No controller is wanted: `ovs-vsctl del-controller BRIDGE`, `ovs-vsctl del-fail-mode BRIDGE`. This deletes its flows and makes it a plain switch'
    prevent: Reach the controller over another interface.
    source: run with Open vSwitch 3.5; ofproto/fail-open.c
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] br0<->tcp:192.0.2.4:6653: connection failed (Connection refused)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] br-int<->tcp:127.0.0.1:6633: connection failed (Connection refused)'

  - id: ovs.controller-probe
    severity: warning
    layer: network
    title: The controller of a bridge does not answer in time
    pattern: '/(?<bridge>[\w.-]{1,40})<->(?<peer>(?:tcp|ssl|unix)\S{0,100}): no response to inactivity probe after/'
    hints: [no response to inactivity probe after]
    says: '{bridge} gets no answer from its controller {peer}'
    symptom: The connection is made anew; meanwhile flows do not change, and new ports wait.
    meaning: The controller is busy for longer than the probe, or is gone. On 127.0.0.1:6633 it is mostly the agent of Neutron, at its start or with many ports.
    now:
      - 'Neutron: raise `[ovs] of_inactivity_probe`'
      - 'Else: `ovs-vsctl set controller BRIDGE inactivity_probe=30000`'
    prevent: Give the controller enough processor time.
    source: 'Open vSwitch: lib/rconn.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|rconn|ERR|br-int<->tcp:127.0.0.1:6633: no response to inactivity probe after 5 seconds, disconnecting'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|ERR|tcp:10.0.0.12:6642: no response to inactivity probe after 5 seconds, disconnecting'

  - id: ovs.controller-socket-forbidden
    severity: warning
    layer: network
    title: Open vSwitch refuses the socket of a controller
    pattern: /Not adding Unix domain socket controller|Not connecting to socket controller/
    hints: [Not adding Unix domain socket controller, Not connecting to socket controller]
    says: Open vSwitch refuses the socket of a controller
    symptom: The bridge has no controller.
    meaning: Sockets of controllers must lie in the run directory of Open vSwitch, and a listening one must begin with the name of its bridge.
    now:
      - Move the socket to /var/run/openvswitch, or use `tcp:127.0.0.1:PORT`
    prevent: Keep to that directory.
    source: 'Open vSwitch: vswitchd/bridge.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|bridge|ERR|bridge br0: Not connecting to socket controller "unix:/tmp/c.sock" due to possibility for remote exploit.'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|connmgr|INFO|br0: added service controller "punix:/var/run/openvswitch/br0.mgmt"'

  - id: ovs.protocol-differs
    severity: warning
    layer: network
    title: Bridge and client speak different versions of OpenFlow
    pattern: '/version negotiation failed \(we support (?<own>[^)]{1,80}?), peer supports (?<other>[^)]{1,80})\)|none of the usable flow formats \([^)]{1,100}\) is among the allowed|ovs-ofctl: [\w -]{1,40} needs OpenFlow 1\.\d or later|ovs-ofctl: \S{1,40}: failed to connect to socket \((?:Broken pipe|Protocol error)\)/'
    hints:
      - ' needs OpenFlow 1.'
      - none of the usable flow formats
      - failed to connect to socket (
      - version negotiation failed (we support
    says: 'the versions of OpenFlow do not fit: {own}{other}'
    symptom: '`ovs-ofctl` fails, or an agent cannot write its flows.'
    meaning: '`ovs-ofctl` speaks OpenFlow 1.0 unless told otherwise, and `protocols` of the bridge does not have it, or the action (push_vlan, meter) needs a newer one. By hand this is harmless.'
    now:
      - '`ovs-ofctl -O OpenFlow13 dump-flows BRIDGE`'
      - 'For an agent: `ovs-vsctl get bridge BRIDGE protocols`. Only if the list is not empty: `ovs-vsctl add bridge BRIDGE protocols OpenFlow13` (OVN: OpenFlow15). Added to an empty list, it shuts out all other versions'
    prevent: Leave `protocols` to the agent.
    source: 'ovs: lib/vconn.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z ovs-ofctl: dump-table-features needs OpenFlow 1.3 or later ('-O OpenFlow13')"
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [-] ovs-ofctl: br0: failed to connect to socket (Broken pipe)'
      - '2026-11-21T12:03:04.123Z|00012|vconn|WARN|unix:/var/run/openvswitch/br-int.mgmt: version negotiation failed (we support version 0x01, peer supports version 0x04)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|rconn|INFO|br-int<->tcp:127.0.0.1:6633: connected'

  - id: ovs.pox-version
    severity: warning
    layer: network
    title: A switch speaks a newer OpenFlow than the controller POX
    pattern: '/^AssertionError: ofp_hello|Bad OpenFlow version \(0x0[2-6]\) on connection/'
    hints: ['AssertionError: ofp_hello', Bad OpenFlow version (]
    instead: [system.program-fault]
    says: POX drops a switch over its version of OpenFlow
    symptom: The switch connects again and again, and gets no flows.
    meaning: 'POX speaks OpenFlow 1.0 only. The switch offers a newer one: version 4 in the header is 1.3.'
    now:
      - '`ovs-vsctl set bridge BRIDGE protocols=OpenFlow10`, on a bridge that neither Neutron nor OVN manages; in Mininet `--switch ovs,protocols=OpenFlow10`'
    prevent: For OpenFlow 1.3 take a controller that has it.
    source: 'POX: pox/openflow/of_01.py, README.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 pox[7]: Bad OpenFlow version (0x04) on connection [None 1]'
      - 'Nov 21 12:03:04 ctl1 pox[7]: AssertionError: ofp_hello'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pox[7]: AssertionError: ofp_match'

  - id: ovs.version-miswritten
    severity: warning
    layer: network
    title: A version of OpenFlow is wrongly written
    pattern: '/Unknown OpenFlow version: "(?<version>[^"]{1,30})"/'
    hints: ['Unknown OpenFlow version: "']
    says: '{version} is no name of a version of OpenFlow'
    symptom: Nothing was changed.
    meaning: Versions are written without a dot, from OpenFlow10 to OpenFlow15.
    now:
      - '`ovs-ofctl -O OpenFlow13 dump-flows BRIDGE`'
    prevent: Take the names from `ovs-vsctl get Bridge BRIDGE protocols`.
    source: 'Open vSwitch: lib/ofp-protocol.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: Unknown OpenFlow version: "OpenFlow1.3"'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: unknown keyword version'

  - id: ovs.message-unknown
    severity: warning
    layer: network
    title: The switch does not know a message or field of its controller
    pattern: /OFPBRC_BAD_(?:TYPE|VERSION|STAT|SUBTYPE)\b|OFPBMC_BAD_FIELD/
    hints: [OFPBRC_BAD_, OFPBMC_BAD_FIELD]
    says: the switch does not know a message or field of its controller
    symptom: The request has no effect; with OVN, ports lack their flows.
    meaning: The controller, or ovn-controller, is newer than this ovs-vswitchd or speaks another version of OpenFlow. After an upgrade the old daemon may still run.
    now:
      - '`ovs-appctl version` shows the one that runs; `ovs-vsctl get bridge BRIDGE protocols`'
      - Upgrade and restart Open vSwitch (traffic stops for a moment), or set the version in the controller
    prevent: Upgrade Open vSwitch before OVN.
    source: 'Open vSwitch: include/openvswitch/ofp-errors.h'
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (xid=0x2): OFPBRC_BAD_TYPE'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z OFPT_FEATURES_REPLY (xid=0x2): dpid:0000525400123456'
