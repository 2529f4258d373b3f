# The OVN driver and metadata agent of Neutron.

signatures:
  - id: ovn.neutron-not-connected
    severity: critical
    layer: service
    title: A client cannot reach the databases of OVN
    pattern: /Could not retrieve schema from (?<peer>(?:tcp|ssl):\S{1,200}:1?664[12]|unix:\S{0,100}ovn[ns]b_db\.sock)|OVS database connection to (?<database>OVN_\w+) failed/
    hints: [Could not retrieve schema from, OVS database connection to OVN_]
    says: a client of OVN does not reach {peer}{database}
    symptom: A client such as neutron-server or the metadata agent does not start, or cannot change networks.
    meaning: 'The databases listen only on their sockets until told otherwise. Else they are down, or `ovn_nb_connection` and `ovn_sb_connection` under [ovn] have a wrong address or protocol. With ssl: a key, certificate or CA may be wrong or unreadable.'
    now:
      - '`ss -ltn | grep -E ":664[12]"` on the database host; `ovn-nbctl get-connection`'
      - 'If none is set: `ovn-nbctl set-connection ptcp:6641:ADDRESS` and `ovn-sbctl set-connection ptcp:6642:ADDRESS`, on the management network. In a cluster leave out `:ADDRESS`, which all members would share, and close the ports to other networks with a firewall'
      - With `ssl:` check the key, certificate and CA files under [ovn]. With `unix:` the user neutron must be allowed to use the socket; new releases have it in /run/ovn
    prevent: Name all members of the cluster in both options.
    source: 'ovsdbapp: ovsdbapp/backend/ovs_idl/idlutils.py; neutron: neutron/plugins/ml2/drivers/ovn/mech_driver/ovsdb/impl_idl_ovn.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.service [-] Exception: Could not retrieve schema from tcp:10.0.0.11:6641'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.service [-] Exception: Could not retrieve schema from tcp:127.0.0.1:6640'

  - id: ovn.stream-not-opened
    severity: warning
    layer: network
    title: Neutron cannot open a database of OVN or of the switch
    pattern: '/Unable to open stream to (?<peer>\S{1,200}) to retrieve schema: (?<why>[^\n]{1,60})/'
    hints: [Unable to open stream to]
    says: '{peer} cannot be opened: {why}'
    symptom: With no other member to ask, the server or agent waits and does nothing.
    meaning: '6641, 6642: OVN listens only on its sockets until `set-connection`, or is down; 127.0.0.1 is the default when `ovn_nb_connection` and `ovn_sb_connection` are not read under [ovn]. 6640: Open vSwitch has no manager. Permission denied: the user neutron may not use the socket. With ssl: and an unknown or protocol error, a key, certificate or CA is wrong.'
    now:
      - '`ovn-nbctl set-connection ptcp:6641:ADDRESS`; `ovn-sbctl set-connection ptcp:6642:ADDRESS`. In a cluster leave out `:ADDRESS`, which all members would share, and close the ports to other networks with a firewall'
      - '`ovs-vsctl set-manager ptcp:6640:127.0.0.1`'
      - 'Each replaces what was set: look first with `get-connection` or `get-manager`. ptcp has no log-in, so take an address of the management network'
    prevent: Name all members of the cluster.
    source: run with Neutron 2025.1
    audit: [NE03]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to open stream to tcp:127.0.0.1:6641 to retrieve schema: Connection refused'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] tcp:127.0.0.1:6641: connected'

  - id: ovn.commands-time-out
    severity: warning
    layer: network
    title: Neutron waits for the database of OVN
    pattern: /(?:ovn_northbound|ovn_southbound|Mechanism driver 'ovn').*(?:TimeoutException|exceeded timeout)/
    hints: [ovn_northbound, ovn_southbound, Mechanism driver 'ovn']
    programs: /neutron|octavia/
    says: the database of OVN does not answer Neutron in time
    symptom: Ports, networks and routers are not made; instances end in the state ERROR.
    meaning: The databases have no leader or are busy; or the connection of one worker hangs after a change of the leader, as in some releases.
    now:
      - '`ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound` on each controller: one leader, all connected'
      - 'They are well: `systemctl restart neutron-server` (neutron-api), one controller after the other'
    prevent: Point releases of ovsdbapp and python-ovs; `[ovn] ovsdb_connection_timeout = 180`.
    source: 'ovsdbapp: backend/ovs_idl/transaction.py; https://bugs.launchpad.net/charm-ovn-chassis/+bug/1907686'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.managers [-] Mechanism driver 'ovn' failed in update_port_postcommit: ovsdbapp.exceptions.TimeoutException: Commands [<ovsdbapp.schema.ovn_northbound.commands.PgAddPortCommand object>] exceeded timeout 180 seconds"
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.plugins.ml2.managers [-] Mechanism driver 'ovn' failed in create_port_precommit: ValueError"

  - id: ovn.python-client-stuck
    severity: warning
    layer: service
    title: A part of Neutron cannot send on its TLS connection to OVN
    pattern: /non-zero flags not allowed in calls to send\(\) on <class 'eventlet\.green\.ssl/
    hints: [non-zero flags not allowed]
    says: the Python library of Open vSwitch fails on a TLS connection
    symptom: neutron-server or the metadata agent does not find back to the database.
    meaning: A known fault of python3-openvswitch, mended in 2.17.2. A process that was not restarted after the update still has it.
    now:
      - 'Restart the service; update python3-openvswitch (pip: ovs), and restart it again'
    prevent: Restart Neutron after updates of Open vSwitch.
    source: 'canonical/hotsos: hotsos/defs/scenarios/openstack/neutron/bugs/lp1980211.yaml'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR ovsdbapp.backend.ovs_idl.connection [-] ValueError: non-zero flags not allowed in calls to send() on <class 'eventlet.green.ssl.GreenSSLSocket'>"
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR ovsdbapp.backend.ovs_idl.connection [-] ValueError: invalid literal for int()'

  - id: ovn.lock-not-held
    severity: warning
    layer: service
    title: A worker of Neutron writes to OVN without the lock that it needs
    pattern: /IDL has been configured to require a database lock/
    hints: [require a database lock]
    says: a change of OVN is refused, as this worker does not hold the lock
    symptom: This change is not made.
    meaning: Only one worker of all servers holds the lock for maintenance. It is lost when the connection to the database breaks or the leader changes, or another server has it.
    now:
      - 'Once, after a restart or an election: nothing'
      - 'It repeats: look for inactivity probes and elections in the log of the northbound database; restart neutron-server'
    prevent: A longer `ovsdb_probe_interval` in [ovn].
    source: 'ovsdbapp: ovsdbapp/backend/ovs_idl/transaction.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR ovsdbapp.backend.ovs_idl.transaction [-] RuntimeError: OVSDB Error: The transaction failed because the IDL has been configured to require a database lock but didn't get it yet or has already lost it"
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|ovn_northd|INFO|ovn-northd lock acquired. This ovn-northd instance is now active.

  - id: ovn.hash-ring-stale
    severity: warning
    layer: service
    title: The hash ring of Neutron has more nodes than the host has workers
    pattern: /The number of nodes in the Hash Ring \(\d{1,5}\) is higher than the number of API workers/
    hints: [) is higher than the number of API workers]
    says: the hash ring of Neutron has more nodes than the host has workers
    symptom: 'Events of OVN are lost: ports stay down though they work.'
    meaning: Workers that were killed have left their rows, or two servers have the same `host`.
    now:
      - Give each server its own `host`; restart neutron-server there
    prevent: Stop it by its unit, with time to end.
    source: 'Neutron: plugins/ml2/drivers/ovn/mech_driver/ovsdb/maintenance.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The number of nodes in the Hash Ring (8) is higher than the number of API workers (4) for host "ctl1". Something is not right
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Hash Ring loaded. 4 active nodes. 0 offline nodes

  - id: ovn.no-start-time
    severity: warning
    layer: service
    title: uWSGI does not tell Neutron when it started
    pattern: /uWSGI must provide a start time/
    hints: [uWSGI must provide a start time]
    says: uWSGI gives Neutron no start time
    symptom: 'Workers may miss events of OVN: ports stay down.'
    meaning: The workers use this time to tell their entries in the hash ring from old ones; the uWSGI file lacks the line.
    now:
      - '`start-time = %t` under [uwsgi] in the file of the Neutron API; restart it'
    prevent: Keep the line in the template of that file.
    source: 'neutron: neutron/plugins/ml2/drivers/ovn/mech_driver/mech_driver.py'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.plugins.ml2.drivers.ovn.mech_driver.mech_driver [-] uWSGI must provide a start time using the configuration parameter "start-time %t" in the configuration file
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.plugins.ml2.drivers.ovn.mech_driver.mech_driver [-] Firewall driver configuration is ignored

  - id: ovn.plugin-without-driver
    severity: critical
    layer: service
    title: A plugin of OVN is loaded without its mechanism driver
    pattern: /None of the supported mechanism drivers found|ML2\/OVN mechanism driver must be used/
    hints: [None of the supported mechanism drivers found, ML2/OVN mechanism driver must be used]
    says: a plugin of OVN is loaded without its mechanism driver
    symptom: neutron-server does not start, or makes no routers.
    meaning: '`service_plugins` has ovn-router, and `mechanism_drivers` has no ovn; or the server was started without ml2_conf.ini. Under uWSGI or Apache the unit passes no files: they are named in OS_NEUTRON_CONFIG_FILES.'
    now:
      - With OVN write `mechanism_drivers = ovn`; with agents write `router` for ovn-router
      - See that the unit has `--config-file` for ml2_conf.ini
    prevent: Change driver and plugin together.
    source: 'Neutron: services/ovn_l3/exceptions.py, server/ovn_maintenance.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] None of the supported mechanism drivers found: ['ovn', 'ovn-sync']. Check your configuration."
    nearMisses:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Loaded mechanism driver names: ['ovn']"

  - id: ovn.row-missing
    severity: warning
    layer: service
    title: OVN lacks what Neutron has in its database
    pattern: /Cannot find (?<table>(?!Chassis)[A-Z]\w+) with \w+=(?<name>[^\s,'"]+)|(?:Logical_Switch|Logical_Router|Port_Group|Port group|Logical_Switch_Port) (?<other>\S+) (?:does not exist|not found)/
    hints: ['Port group ', 'Cannot find ', Logical_Switch, Logical_Router, Port_Group]
    programs: /neutron|ovn|octavia/
    says: 'OVN lacks what Neutron counts on: {table} {name}{other}'
    symptom: Changes to this network, port or router fail.
    meaning: 'The two databases went apart: one was restored or made anew, or a request ended halfway.'
    now:
      - '`neutron-ovn-db-sync-util --config-file /etc/neutron/neutron.conf --config-file /etc/neutron/plugins/ml2/ml2_conf.ini --ovn-neutron_sync_mode log`: what differs'
      - destructive: <<risk.records>>
        do: Copy the northbound database (`ovsdb-client backup unix:/run/ovn/ovnnb_db.sock > COPY`), then the same with `repair`. It deletes from OVN what Neutron does not know; nobody may change networks meanwhile
    prevent: Back up and restore both databases together.
    source: 'neutron: neutron/cmd/ovn/neutron_ovn_db_sync_util.py; ovsdbapp: ovsdbapp/backend/ovs_idl/idlutils.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] ovsdbapp.backend.ovs_idl.idlutils.RowNotFound: Cannot find Logical_Switch_Port with name=3f'
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.service [-] RuntimeError: Port group neutron_pg_drop does not exist'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] ovsdbapp.backend.ovs_idl.idlutils.RowNotFound: Cannot find Chassis_Private with name=3f'

  - id: ovn.out-of-step
    severity: warning
    layer: service
    title: Neutron and OVN do not hold the same objects
    pattern: '/found in Neutron but not in OVN|Maintenance task: Failed to fix (?:deleted )?resource|Please run the neutron-ovn-db-sync-util/'
    hints:
      - found in Neutron but not in OVN
      - 'Maintenance task: Failed to fix'
      - Please run the neutron-ovn-db-sync-util
    says: the northbound database differs from that of Neutron
    symptom: Some networks, ports or routers exist and do not work.
    meaning: The northbound database was lost, restored or not reachable while Neutron changed things.
    now:
      - '`neutron-ovn-db-sync-util --config-file /etc/neutron/neutron.conf --config-file /etc/neutron/plugins/ml2/ml2_conf.ini --ovn-neutron_sync_mode log`: the differences'
      - destructive: <<risk.records>>
        do: 'Back the northbound database up, stop changes through the API, and run it with `repair`: that deletes from OVN what this Neutron does not know'
    prevent: Back both databases up together.
    source: 'neutron: ovn_db_sync.py and maintenance.py in neutron/plugins/ml2/drivers/ovn/mech_driver/ovsdb; neutron/agent/ovn/metadata/server_socket.py'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.plugins.ml2.drivers.ovn.mech_driver.ovsdb.ovn_db_sync [-] Port found in Neutron but not in OVN NB DB, port_id=3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO neutron.plugins.ml2.drivers.ovn.mech_driver.ovsdb.maintenance [-] Maintenance task: Synchronization completed'

  - id: ovn.sync-tool-refuses
    severity: warning
    layer: service
    title: The tool that brings OVN in step with Neutron lacks a setting
    pattern: '/(?<why>Invalid sync mode ?: \[[^\]]{0,30}\]|Please use --config-file to specify neutron and ml2|No "ovn" mechanism driver found|Invalid --ovn-ovn_[ns]b_connection parameter)/'
    hints:
      - Invalid sync mode
      - to specify neutron and ml2
      - No "ovn" mechanism driver found
      - Invalid --ovn-ovn_
    says: 'neutron-ovn-db-sync-util stops: {why}'
    symptom: Nothing was compared or repaired.
    meaning: It needs both files of the server, with ovn among the mechanism drivers and addresses at which the databases answer, and the mode log or repair.
    now:
      - '`neutron-ovn-db-sync-util --config-file /etc/neutron/neutron.conf --config-file /etc/neutron/plugins/ml2/ml2_conf.ini --ovn-neutron_sync_mode log`'
      - destructive: <<risk.records>>
        do: Read what it finds before `repair`, which deletes from OVN what Neutron does not know
    prevent: Run it on a host of neutron-server.
    source: 'Neutron: cmd/ovn/neutron_ovn_db_sync_util.py'
    matches:
      - '2026-12-27 12:50:19.483 87 ERROR neutron.cmd.ovn.neutron_ovn_db_sync_util [-] Invalid sync mode: ["off"]. Should be "log" or "repair"'
    nearMisses:
      - 2026-12-27 12:50:19.483 87 INFO neutron.cmd.ovn.neutron_ovn_db_sync_util [-] Neutron OVN DB sync started

  - id: ovn.switch-lacks-type
    severity: warning
    layer: service
    title: A switch of OVN lacks the type of its network
    pattern: "/KeyError: 'neutron:provnet-network-type'/"
    hints: [neutron:provnet-network-type]
    says: a logical switch lacks neutron:provnet-network-type
    symptom: Routers with a gateway are accepted by the API and do not work.
    meaning: The network is older than the upgrade of Neutron, and the maintenance task did not add the key to its `external_ids`.
    now:
      - '`openstack network show NETWORK -c provider:network_type`'
      - '`ovn-nbctl set Logical_Switch neutron-NETWORK ''external_ids:"neutron:provnet-network-type"=TYPE''`; make the router again'
    prevent: Make a router with a gateway after each upgrade, as a test.
    source: 'osism/osism.github.io: docs/guides/troubleshooting-guide/openstack.mdx'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron_lib.callbacks.manager [-] Error during notification for router, after_create: KeyError: 'neutron:provnet-network-type'"
    nearMisses:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron_lib.callbacks.manager [-] KeyError: 'port'"

  - id: ovn.metadata-port-missing
    severity: warning
    layer: service
    title: The metadata agent of OVN finds no usable port in a network
    pattern: /Metadata port for network \S{1,60} doesn't have a MAC address|this port will not have metadata service/
    hints: [" doesn't have a MAC address", this port will not have metadata service]
    says: the metadata agent of OVN finds no usable port in a network
    symptom: 'Instances in this network get no metadata: no SSH key, no user data.'
    meaning: The port with the owner network:distributed was deleted or has no address, as in a subnet without DHCP.
    now:
      - '`openstack port list --network NETWORK --device-owner network:distributed`; turn DHCP on for the subnet'
      - destructive: <<risk.records>>
        do: '`neutron-ovn-db-sync-util` with `--ovn-neutron_sync_mode repair` makes it anew. It deletes from OVN what Neutron does not know: read the output of the mode log first'
    prevent: Do not delete ports that Neutron made.
    source: 'Neutron: agent/ovn/metadata/agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Metadata port for network 4f1c doesn't have a MAC address, tearing the namespace down if needed
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Provisioning metadata for network 4f1c

  - id: ovn.metadata-without-database
    severity: warning
    layer: service
    title: The metadata agent of OVN is asked before it has its database
    pattern: /'MetadataProxyHandler' object has no attribute 'sb_idl'/
    hints: [sb_idl]
    says: the metadata agent has no connection to the southbound database
    symptom: Instances on this host get error 500 for their metadata, and no SSH key.
    meaning: 'The agent did not reach the southbound database at its start: it was down or slow, or `ovn_sb_connection` is wrong. Releases from before the middle of 2021 do not try again.'
    now:
      - '`ovn-sbctl --db=ADDRESS show` from this host; then restart neutron-ovn-metadata-agent'
    prevent: Update Neutron; a longer `ovsdb_connection_timeout`.
    source: 'canonical/hotsos: hotsos/defs/scenarios/openstack/neutron/bugs/lp1928031.yaml; neutron: commit 95d80a2757'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.agent.ovn.metadata.server [-] AttributeError: 'MetadataProxyHandler' object has no attribute 'sb_idl'"
    nearMisses:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.agent.ovn.metadata.server [-] AttributeError: 'NoneType' object has no attribute 'get'"
