# Clients that do not reach an OVN database, or lose it under load.

signatures:
  - id: ovn.database-unreachable
    severity: warning
    layer: network
    title: A database of OVN does not answer
    pattern: '/(?:tcp|ssl):(?<peer>[\w.:[\]-]+:1?664[0-4]): connection attempt (?:failed \((?<why>[^)]+)\)|timed out)/'
    hints: [': connection attempt failed (', ': connection attempt timed out']
    says: 'the OVN database at {peer} does not answer: {why}'
    symptom: Changes of networks do not arrive; what is there goes on.
    meaning: 'It is stopped, listens to its own host only, or the port is closed. Protocol error: it is reached, and TLS fails: one side has tcp: and the other ssl:, or a certificate is refused.'
    now:
      - 'On that host: `ss -ltn | grep 664`; `systemctl status ovn-central`'
      - '`ovn-sbctl get-connection` is empty or has 127.0.0.1: `ovn-sbctl set-connection ptcp:6642:ADDRESS`, and `ovn-nbctl` with 6641. In a cluster leave out `:ADDRESS`, which all members would share, and close the ports to other networks with a firewall'
      - 'That replaces the old listeners, and ptcp has no log-in: take the management address, and keep `pssl` where TLS is used'
      - '`ovs-vsctl get open . external_ids:ovn-remote` on the asking host'
    prevent: All three servers in ovn-remote and in ml2_conf.ini.
    source: 'ovn-controller(8): ovn-remote; ovn-sbctl(8)'
    audit: [OS12]
    atLeast: 3
    # A client that leaves a server by itself writes "timed out" of it. Measured: a millisecond later.
    after:
      hints: [; trying another server]
      seconds: 0.01
    matches:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|ssl:10.0.0.12:16642: connection attempt failed (Connection refused)'
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|tcp:10.4.0.11:6642: connection attempt timed out'
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|tcp:10.0.0.1:6642: connection attempt failed (Connection refused)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|tcp:10.0.0.1:6642: connected'

  - id: ovn.socket-missing
    severity: warning
    layer: network
    title: The socket of an OVN database does not answer
    pattern: '/unix:(?<socket>\S{0,100}ovn[ns]b_db\.sock): connection attempt failed \((?<why>[^)]{1,60})\)/'
    hints: ['b_db.sock: connection attempt failed']
    says: '{socket} does not answer: {why}'
    symptom: Changes of networks do not arrive; what is there goes on.
    meaning: On a compute host `ovn-remote` is not set to the controllers. Else the database is stopped, or has its sockets in the other one of /run/ovn and /run/openvswitch.
    now:
      - '`ovs-vsctl set Open_vSwitch . external_ids:ovn-remote=tcp:ADDRESS:6642`'
      - 'On a controller: `ls /run/ovn /run/openvswitch`; `systemctl status ovn-central`'
    prevent: Set ovn-remote when a host is added.
    source: run with OVN 25.03
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] unix:/run/ovn/ovnsb_db.sock: connection attempt failed (No such file or directory)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] unix:/run/ovn/ovnsb_db.sock: connected'

  - id: ovn.tool-not-connected
    severity: warning
    layer: network
    title: A tool of OVN does not get to its database
    pattern: '/ovn-[ns]bctl: (?<peer>\S{1,300}): database connection failed \((?!Address family)(?<why>[^)]{0,60})\)|ov[ns]-appctl: cannot connect to "(?<socket>[^"]{0,100}ovn[^"]{1,100})"|ovsdb-client: failed to connect to "(?<other>[^"]{1,100}:664[12])"/'
    hints: ['bctl: ', '-appctl: cannot connect to', 'ovsdb-client: failed to connect to']
    says: no OVN database at {peer}{socket}{other} ({why})
    symptom: The command fails.
    meaning: 'Empty brackets: this member is not the leader, and the tool asks leaders only; or the port is that of the other database (6641 northbound, 6642 southbound). No such file: the database runs on another host, in a container, or with its sockets in /run/openvswitch instead of /run/ovn. Refused: it is stopped, or has no TCP listener.'
    now:
      - 'Add `--no-leader-only`, or name all members: `--db=tcp:A:6641,tcp:B:6641,tcp:C:6641` (southbound: 6642)'
      - 'On the database host: `ovn-nbctl get-connection`. Only if it shows none, as this replaces all listeners: `ovn-nbctl set-connection ptcp:6641:ADDRESS`. In a cluster leave out `:ADDRESS`, which all members would share'
      - 'That port asks for no password: keep it on the management network'
    prevent: OVN_NB_DB and OVN_SB_DB in the shell of operators.
    source: 'OVN: utilities/ovn-dbctl.c, ovn-nbctl(8); https://github.com/ovn-kubernetes/ovn-kubernetes/issues/625'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovn-nbctl: unix:/var/run/ovn/ovnnb_db.sock: database connection failed ()'
      - '2026-11-21T12:03:04.123456789Z ovn-sbctl: tcp:10.4.0.11:6642: database connection failed (Connection refused)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (Permission denied)'

  - id: ovn.wrong-database
    severity: warning
    layer: network
    title: The address leads to the other database
    pattern: '/(?<peer>[^\s|]{1,200}): server does not have (?<database>OVN_\w{1,20}|Open_vSwitch) database/'
    hints: [server does not have O]
    says: '{peer} does not serve {database}'
    symptom: The host does not show up in OVN, or nothing is translated for it.
    meaning: 'The ports are mixed up: 6640 is the local switch, 6641 northbound, 6642 southbound. ovn-controller needs the southbound one.'
    now:
      - '`ovs-vsctl set Open_vSwitch . external_ids:ovn-remote=tcp:ADDRESS:6642`'
      - '`ovn-nbctl get-connection; ovn-sbctl get-connection`'
    prevent: Set both addresses from one template.
    source: run with OVN 25.03
    audit: [OS43]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] tcp:192.0.2.4:6641: server does not have OVN_Southbound database'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] tcp:192.0.2.4:6642: connected'

  - id: ovn.devstack-leftovers
    severity: warning
    layer: network
    title: DevStack does not get OVN started
    pattern: /Socket \S{1,100}\/(?<socket>ovn[ns]b_db\.sock|db\.sock) not found|failed to create symbolic link '\/var\/run\/ovn\/openvswitch'/
    hints: [db.sock not found, "'/var/run/ovn/openvswitch'"]
    says: DevStack misses the socket of a database ({socket})
    symptom: stack.sh stops.
    meaning: Older DevStack wants /var/run/ovn to be a link to /var/run/openvswitch. An earlier run or the package left a directory there, so the sockets lie elsewhere.
    now:
      - destructive: <<risk.cluster>>
        do: '`./unstack.sh`; `ls -ld /var/run/ovn`; remove it, and run `./stack.sh` again'
    prevent: Run DevStack on a fresh machine.
    source: 'devstack: lib/neutron_plugins/ovn_agent, and its output as public notes quote it'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Socket /var/run/openvswitch/ovnnb_db.sock not found
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Socket /run/other.sock not found

  - id: ovn.not-leader
    severity: info
    layer: network
    title: A client of an OVN database looks for the leader
    pattern: /clustered database server is not cluster leader; trying another server|Transferring leadership to write a snapshot/
    hints: [is not cluster leader; trying another, Transferring leadership to write]
    says: ''
    symptom: None.
    meaning: 'Ordinary: the leader changes at each compaction, and clients follow it. If a client says it without end, it knows one member only, or the address of a load balancer.'
    now:
      - Name all members in `ovn_nb_connection`, `ovn_sb_connection` and the options of ovn-northd
    prevent: Nothing.
    source: 'Open vSwitch: lib/ovsdb-cs.c, ovsdb/raft.c'
    noise: true
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_cs|INFO|tcp:10.4.0.11:6641: clustered database server is not cluster leader; trying another server'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|tcp:10.4.0.11:6641: connected'

  - id: ovn.connection-dropped
    severity: warning
    layer: network
    title: A database of OVN closes the connection of a client
    pattern: '/(?:tcp|ssl):(?<peer>[\w.:[\]-]{1,60}:1?664[12]): connection dropped \((?<why>Broken pipe|Connection reset by peer|Protocol error)\)/'
    hints: [': connection dropped (']
    says: 'the connection to the OVN database at {peer} breaks: {why}'
    symptom: The client connects again; meanwhile its ports come up late.
    meaning: 'Once, it is a restart of the database. Again and again: the client is too busy to answer the inactivity probe of the server, or a load balancer between them cuts idle connections. Right after connecting: tcp: and ssl: are mixed up, or a certificate is refused.'
    now:
      - The log of the database says why at this time
      - 'Inactivity probe there: `ovn-sbctl set connection . inactivity_probe=60000`, or `ovn-nbctl` for port 6641'
    prevent: Probes of a minute in large clouds; clients that know all members.
    source: 'canonical/hotsos: tests/unit/fake_data_root/openstack/var/log/ovn; Open vSwitch: lib/reconnect.c'
    vague: true
    atLeast: 3
    matches:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|WARN|ssl:10.0.0.12:6642: connection dropped (Broken pipe)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|WARN|tcp:10.0.0.21:50350: connection dropped (Broken pipe)'

  - id: ovn.probe
    severity: warning
    layer: storage
    title: OVN connections die by inactivity probe
    pattern: '/(?<!<->)(?<peer>(?:tcp|ssl|unix):\S+): no response to inactivity probe after/'
    hints: [no response to inactivity probe]
    says: no answer from {peer}
    symptom: Reconnects; in large clouds they come in waves.
    meaning: The other end is dead, or busy for longer than the probe (5 s).
    now:
      - Is the other end up? `ovn-appctl -t ovn-controller connection-status`
      - '`ovs-vsctl set open . external_ids:ovn-remote-probe-interval=30000`; `ovn-sbctl set connection . inactivity_probe=60000`'
    prevent: Probe intervals that fit the size, never 0.
    source: 'Open vSwitch: lib/reconnect.c'
    audit: [OS13]
    atLeast: 2
    matches:
      - '2026-11-21T12:03:04.123Z|00042|reconnect|ERR|tcp:10.0.0.12:6642: no response to inactivity probe after 5 seconds, disconnecting'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00042|reconnect|INFO|tcp:10.0.0.12:6642: connected'

  - id: ovn.slow
    severity: warning
    layer: storage
    title: An OVN or OVS process stood still
    pattern: /Unreasonably long (?<ms>\d{4,})ms poll interval/
    hints: [Unreasonably long]
    says: OVS/OVN process stood still for {ms} ms
    symptom: Elections and reconnects; flows late.
    meaning: Too much work in one step, disk sync, or no processor.
    now:
      - '`top -H`; `ovn-appctl -t ovn-controller coverage/show | tail`'
    prevent: Longer election timer and probe intervals; faster disk.
    source: 'Open vSwitch: lib/timeval.c'
    atLeast: 3
    matches:
      - 2026-11-21T12:03:04.123Z|00042|timeval|WARN|Unreasonably long 4512ms poll interval (4301ms user, 12ms system)
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00042|timeval|WARN|Unreasonably long 312ms poll interval

  - id: ovn.busy
    severity: warning
    layer: network
    title: A program of OVN or OVS uses a whole processor
    pattern: /poll_loop.*wakeup due to .*\((?<cpu>9\d|1\d\d)% CPU usage\)|wakeup due to .*\((?<other>9\d|1\d\d)% CPU usage\)/
    hints: ['% CPU usage)']
    says: a program of OVN or OVS never rests ({cpu}{other} %)
    symptom: Ports come up late or not at all, packets are lost.
    meaning: 'It has too much to do: many ports and flows, a flood of packets, or a connection that breaks and makes it compute all anew. Or it undoes what another one does, again and again: two hosts have the same system-id (they were cloned), or a port is bound on two. Right after a start it is ordinary.'
    now:
      - '`ovs-vsctl get open . external_ids:system-id` on every host: all different?'
      - 'The same twice: `uuidgen > /etc/openvswitch/system-id.conf` on one, restart openvswitch-switch and ovn-controller there; its instances lose the network for a moment'
      - 'All differ: `ovn-sbctl --columns=name,hostname list chassis`, and ports that change their chassis in the log'
    prevent: Images of hosts without /etc/openvswitch/system-id.conf and conf.db.
    source: 'Open vSwitch: lib/poll-loop.c (log_wakeup); ovn-controller(8): external_ids:system-id'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|poll_loop|INFO|wakeup due to [POLLIN] on fd 12 (<->10.0.0.1:6642) at lib/stream-fd.c:155 (99% CPU usage)
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|poll_loop|INFO|wakeup due to 0-ms timeout at lib/reconnect.c:643 (52% CPU usage)
