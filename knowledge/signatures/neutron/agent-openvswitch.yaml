# The agent of Neutron wiring ports in Open vSwitch.

signatures:
  - id: neutron.ovs-dead
    severity: critical
    layer: service
    title: There is no working connection to Open vSwitch on a host
    pattern: /OVS is dead\. OVSNeutronAgent will keep running|OVS is down, not reporting state|Switch connection timeout|ovs-vswitchd\.\d+\.ctl.*(?:Connection refused|No such file)|Failed to communicate with the switch|Datapath Invalid \d+/
    hints:
      - 'Datapath Invalid '
      - communicate with the switch
      - OVS is dead
      - OVS is down, not
      - Switch connection timeout
      - ovs-vswitchd
    says: there is no working connection to Open vSwitch
    symptom: New ports on this host get no network; if ovs-vswitchd is dead, running instances lose theirs too.
    meaning: ovs-vswitchd is stopped, crashed or hangs. Or it runs, and its OpenFlow connection to the agent (127.0.0.1:6633) breaks because one of them is overloaded or has too low a CPU limit, or because two bridges have the same datapath id. If it never connects, another program may hold port 6633, or SELinux denies it.
    now:
      - '`systemctl status openvswitch-switch`; `ovs-vsctl show`'
      - '`journalctl -u ovs-vswitchd` and /var/log/openvswitch/ovs-vswitchd.log: why it ended; start it, then restart the agent'
      - 'It runs: `ss -ltnp | grep 6633` must show this agent. With many ports raise `[ovs] of_connect_timeout` and `of_inactivity_probe`'
      - 'Userspace datapath only, if routers and DHCP stay down: stop the L3 and DHCP agents, `ip netns del NAME` for each qrouter- and qdhcp- namespace (cuts their traffic), start the agents'
    prevent: Keep Open vSwitch out of unattended upgrades. With OVN, traffic came back by itself in 2.6 s.
    source: 'neutron: plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py; measured'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] OVS is down, not reporting state to server
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] ofctl request version=0x4 error Datapath Invalid 130752155442
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to communicate with the switch
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.plugins.ml2.drivers.openvswitch.agent.ovs_neutron_agent [None req-0f0f1e1e admin] OVS is dead. OVSNeutronAgent will keep running and checking OVS status periodically.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [None req-0f0f1e1e admin] OVS is alive

  - id: neutron.switch-not-reached
    severity: critical
    layer: service
    title: A client cannot reach the database of Open vSwitch
    pattern: '/Could not retrieve schema from (?<peer>tcp:\S{1,60}:6640|unix:\S{1,100}(?<!ovn[ns]b_)db\.sock)|(?<local>tcp:127\.0\.0\.1:6640): Connection refused|ovsdb-client: failed to connect to "(?<monitor>tcp:127\.0\.0\.1:6640)/'
    hints:
      - 'ovsdb-client: failed to connect'
      - '127.0.0.1:6640: Connection refused'
      - Could not retrieve schema from
    says: Open vSwitch is not reached at {peer}{local}{monitor}
    ends: silence
    symptom: An agent does not start, or Nova plugs no port; new ports on this host get no network.
    meaning: 'Open vSwitch is not running, or does not listen where `ovsdb_connection` points. The agent opens port 6640 itself through its root helper, which fails when sudo refuses. With a socket: the agent may not use it, or its container lacks /run/openvswitch.'
    now:
      - '`ovs-vsctl show`; if it fails, start the unit `openvswitch` or `openvswitch-switch`'
      - '`ovs-vsctl get-manager`; if it is empty: `ovs-vsctl set-manager ptcp:6640:127.0.0.1`'
    prevent: Start agents after Open vSwitch.
    source: 'ovsdbapp: ovsdbapp/backend/ovs_idl/idlutils.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] ovsdb-client: failed to connect to "tcp:127.0.0.1:6640" (Connection refused)'
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent.ovsdb [-] Exception: Could not retrieve schema from tcp:127.0.0.1:6640'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO neutron.agent.ovsdb [-] tcp:127.0.0.1:6640: connected'

  - id: neutron.ssl-options-missing
    severity: critical
    layer: service
    title: 'An agent lacks its keys for an ssl: connection to Open vSwitch'
    pattern: /SSL configuration options are required when using SSL ovsdb_connection/
    hints: [SSL configuration options are required when using SSL ovsdb_connection]
    says: 'an agent lacks its keys for an ssl: connection to Open vSwitch'
    symptom: The agent ends at its start.
    meaning: '`ovsdb_connection` begins with ssl:, and ssl_key_file, ssl_cert_file or ssl_ca_cert_file is not set in [ovs].'
    now:
      - Set all three, or use `unix:/run/openvswitch/db.sock`
    prevent: Use the socket on the same host.
    source: 'Neutron: agent/ovsdb/native/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Required 'ovs' group option ssl_key_file not set.  SSL configuration options are required when using SSL ovsdb_connection URI
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] ovsdb_connection = unix:/run/openvswitch/db.sock

  - id: neutron.switch-slow
    severity: warning
    layer: network
    title: Open vSwitch does not answer Neutron in time
    pattern: '/^(?!.*(?:ovn_(?:north|south)bound|driver ''ovn'')).*(?:ovsdbapp\.exceptions\.TimeoutException|exceeded timeout \d+ seconds(?:, cause)?|ofctl request .{1,200} timed out|Unable to execute \[''ovs-vsctl''(?!.*ovs-vsctl: (?:no |bridge |cannot )))/'
    hints:
      - ovsdbapp.exceptions.Timeout
      - 'exceeded timeout '
      - 'ofctl request '
      - Unable to execute ['ovs-vsctl'
    programs: /neutron|ovs|nova|os_vif/
    says: Open vSwitch does not answer in time
    symptom: Ports of new instances are not wired.
    meaning: ovs-vswitchd or its database is stopped, hangs, or is busy with thousands of ports. After "Unable to execute", `Stderr` may name another reason.
    now:
      - '`systemctl status openvswitch-switch; ovs-vsctl --timeout=5 show`; `top`: ovs-vswitchd at 100 %?'
      - 'It hangs: `systemctl restart openvswitch-switch`, then the agent: instances lose the network for seconds'
      - 'It is only slow: `[ovs] ovsdb_timeout = 30`, `of_request_timeout = 600`'
    prevent: Delete ports that nobody uses; newest point release of Open vSwitch.
    source: 'neutron: openvswitch_agent.ini; ovsdbapp: backend/ovs_idl/transaction.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [req-0f0f1e1e admin] ovsdbapp.exceptions.TimeoutException: Commands [DbList] exceeded timeout 10 seconds'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR neutron.agent [-] Unable to execute ['ovs-vsctl', 'del-port', 'br-a', 'p1']. Exception: Exit code: 1; Stderr: ovs-vsctl: bridge br-a does not have a port p1"
      - '2026-11-21 12:03:04.123 4711 DEBUG neutron [req-0f0f1e1e admin] Running txn n=1 command(idx=0): DbList'

  - id: neutron.switch-gives-no-answer
    severity: warning
    layer: service
    title: Open vSwitch does not set up a port or bridge in time
    pattern: /Timed out retrieving (?:ofport on port|datapath_id on bridge) (?<name>[\w-]{1,20})/
    hints: ['Timed out retrieving ']
    says: ovs-vswitchd has not set up {name} in time
    symptom: This port stays down; with a bridge the agent may end.
    meaning: 'The database has the entry, and ovs-vswitchd has not acted on it: it does not run, hangs or is overloaded, or cannot make its datapath without the module `openvswitch`.'
    now:
      - '`ovs-appctl version`; `ovs-vsctl show`; the end of /var/log/openvswitch/ovs-vswitchd.log'
      - 'It is only slow: raise `ovsdb_timeout` in [OVS]'
    prevent: Remove ports that are left over.
    source: 'neutron: neutron/agent/common/ovs_lib.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent.common.ovs_lib [-] Timed out retrieving ofport on port patch-tun.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO neutron.agent.common.ovs_lib [-] Port patch-tun added

  - id: neutron.switch-restarted
    severity: warning
    layer: network
    title: Open vSwitch was restarted under its agent
    pattern: /OVS is restarted\. OVSNeutronAgent will reset bridges/
    hints: [OVS is restarted. OVSNeutronAgent]
    says: Open vSwitch has lost its flows
    symptom: Instances on this host are cut off until the flows are back.
    meaning: ovs-vswitchd crashed, was killed for memory, or was restarted by an upgrade of its package.
    now:
      - '`journalctl -u ovs-vswitchd`; if traffic stays away, restart the agent too'
    prevent: Keep Open vSwitch out of unattended upgrades.
    source: 'neutron: ovs_neutron_agent.py; https://github.com/canonical/hotsos/pull/334'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] OVS is restarted. OVSNeutronAgent will reset bridges and recover ports.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Agent initialized successfully, now running

  - id: neutron.monitor-ended
    severity: info
    layer: service
    title: The process by which an agent watches the switch has ended
    pattern: '/(?:Error received from|Process) \[ovsdb-client monitor [^\]]{1,200}\](?: dies due to the error)?: (?:None$|\S{0,80}terminating with signal 15)/'
    hints: ['[ovsdb-client monitor ']
    says: the process by which the agent watches the switch has ended
    symptom: None, if the agent was being stopped.
    meaning: It is written at every stop of the agent, and when ovsdb-server restarts. If the agent ends by itself, the cause stands in an earlier line.
    now:
      - Read the first error of this run of the agent
    prevent: Nothing.
    source: 'neutron: neutron/agent/common/async_process.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent.linux.async_process [-] Error received from [ovsdb-client monitor Interface name,ofport --format=json]: 2026-11-21T12:03:04Z|00001|fatal_signal|WARN|terminating with signal 15 (Terminated)'
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Process [ovsdb-client monitor Interface name,ofport --format=json] dies due to the error: None'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Process [ovsdb-client monitor Interface name] dies due to the error: Connection refused'

  - id: neutron.no-integration-bridge
    severity: warning
    layer: network
    title: The bridge to which instances are connected is missing
    pattern: '/(?:no bridge named|Cannot get interface MTU on|Cannot find (?:bridge|device)) [''"]?(?<bridge>br-int|br-tun|br-ex)\b(?!-)|[Bb]ridge [''"]?(?<gone>br-[\w-]+)[''"]?(?: does not exist| not found|: No such device)/'
    hints:
      - 'no bridge named '
      - Cannot get interface MTU
      - Cannot find bridge
      - ridge br-
      - Cannot find device
      - ridge 'br-
      - ridge "br-
    says: the bridge {bridge}{gone} is missing
    symptom: Instances do not start on this host.
    meaning: Open vSwitch does not run on this host, the agent (or ovn-controller) that makes the bridge has never run here, or the database of the switch was lost.
    now:
      - '`systemctl restart openvswitch-switch` and the agent or ovn-controller; `ovs-vsctl show`'
      - 'You make br-ex yourself: `ovs-vsctl add-br br-ex; ovs-vsctl add-port br-ex NIC`. An address on that NIC stops working: do it at the console, and move the address to br-ex'
    prevent: Bridges of the host in its network configuration.
    source: 'Neutron manual: Open vSwitch mechanism driver; libvirt: src/util/virnetdev.c'
    audit: [OS36]
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: no bridge named br-int'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot get interface MTU on 'qbr1f0c22aa-7b': No such device"
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Port tap1f0c not present in bridge br-int
      - 2026-11-21T12:03:04.123456789Z Bridge br-int

  - id: neutron.ports-not-processed
    severity: warning
    layer: network
    title: An agent of Neutron fails while it sets up ports
    pattern: /Error while processing VIF ports|Error in agent loop\. Devices info/
    hints: [Error while processing VIF ports, Error in agent loop]
    vague: true
    says: an agent fails while it sets up ports
    symptom: While it repeats, new ports on this host stay down.
    meaning: 'The last line of the traceback says why. Usual: neutron-server or RabbitMQ does not answer in time; iptables, ipset or ebtables is missing or refuses; Open vSwitch is not reached. Once: a port vanished meanwhile, and the agent tries again.'
    now:
      - Give `hastack doctor` the whole log of the agent
    prevent: Watch `openstack network agent list`.
    source: 'neutron: ovs_neutron_agent.py, _common_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Error while processing VIF ports
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO neutron.agent [-] Agent out of sync with plugin!

  - id: neutron.device-gave-up
    severity: warning
    layer: service
    title: The agent has given up wiring a port
    pattern: /failed for \d{1,3} times and won't be retried anymore/
    hints: [" times and won't be retried anymore"]
    says: the agent has given up wiring a port
    symptom: The port stays DOWN.
    meaning: Each try failed, mostly as neutron-server did not answer in time; the errors before say why.
    now:
      - 'Mend that, then restart the agent: it wires all ports anew'
    prevent: Enough rpc_workers for the agents.
    source: 'Neutron: plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Device 4f1c failed for 5 times and won't be retried anymore
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Device 4f1c is up

  - id: neutron.device-unknown
    severity: warning
    layer: service
    title: An agent finds a port that Neutron does not give it
    pattern: /Device (?<device>\S+) (?:requested by agent \S+ )?not (?:defined on plugin|found in database)/
    hints: [not defined on plugin, not found in database]
    says: Neutron has no port for device {device}
    symptom: An instance has no network; or none, when it was just deleted.
    meaning: 'The port was deleted, its binding failed (the log of neutron-server says why), or it is bound to another host: the name of this host differs in nova.conf and in the agent.'
    now:
      - '`openstack port show ID -c binding_host_id` against `host` in the files of agent and Nova'
      - 'The instance is gone: `ovs-vsctl del-port br-int DEVICE`'
    prevent: The same name of the host for Nova and Neutron.
    source: 'neutron: neutron/plugins/ml2/rpc.py'
    atLeast: 3
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.agent [req-0f0f1e1e admin] Device 3fa8 not defined on plugin
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.agent [req-0f0f1e1e admin] Port 3fa8 updated

  - id: neutron.port-without-number
    severity: warning
    layer: network
    title: Open vSwitch gave a port no number
    pattern: '/VIF port: (?<port>\S+) has no ofport configured|ofport: (?:-1|\[\]|\[u?''set'', \[\]\]) for VIF: (?<vif>\S+) is not a positive integer|Found failed openvswitch port|has no ofport\b/'
    hints: [Found failed openvswitch port, has no ofport, has no ofport configured, ' for VIF: ']
    says: port {port}{vif} is not connected to the switch
    symptom: The instance or router behind it has no network.
    meaning: The interface of this name does not exist (any more), or Open vSwitch could not add it.
    now:
      - '`ovs-vsctl --columns=name,ofport,error find interface ofport=-1`: `error` is the reason'
      - 'Left over from a deleted instance: `ovs-vsctl del-port br-int NAME`'
    prevent: '`neutron-ovs-cleanup` at boot only, never while instances run.'
    source: 'neutron: neutron/agent/common/ovs_lib.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Found failed openvswitch port: tap1f0c'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ofport: [] for VIF: 3f is not a positive integer'
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] VIF port: 3f has no ofport configured, and might not be able to transmit'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] VIF port: 3f added'

  - id: neutron.port-parked
    severity: warning
    layer: service
    title: A port is parked on the dead VLAN
    pattern: '/(?:^|\] )\s{0,40}tag {0,20}: 4095\s{0,9}$/'
    hints: [': 4095']
    says: a port has the tag 4095
    symptom: The instance, router or DHCP server behind it is cut off.
    meaning: 'The agent gives this tag to a port that is not bound, disabled or unknown to Neutron. Mostly the binding failed: `bridge_mappings` lacks the physical network, the agent was down when the port was made, or `host` differs between the agents and Nova.'
    now:
      - '`openstack port show ID -c binding_vif_type -c binding_host_id -c admin_state_up`; the name of the port holds the start of ID'
      - 'Mend the mapping and restart the agent; then make the port anew (for a router: unset and set its gateway, which cuts its traffic and may change its address)'
    prevent: Start the Open vSwitch agent before networks are made.
    source: 'neutron-lib: DEAD_VLAN_TAG; neutron: agent/common/ovs_lib.py'
    audit: [OS36]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] tag: 4095'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] tag: 409'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] vlan_tag: 4095'

  - id: neutron.no-local-vlan
    severity: warning
    layer: service
    title: The agent has no local VLAN left for a network
    pattern: /No local VLAN available for net-id/
    hints: [No local VLAN available for net-id]
    says: the agent has no local VLAN left for a network
    symptom: Ports of further networks on this host stay down.
    meaning: Each network on a host takes one of 4094 tags on br-int.
    now:
      - Spread routers and DHCP over more hosts; restart the agent to free tags that are left over
    prevent: Watch the number of networks on each network host.
    source: 'Neutron: plugins/ml2/drivers/openvswitch/agent/ovs_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] No local VLAN available for net-id=4f1c, seg-id=7
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Assigning 5 as local vlan for net-id=4f1c
