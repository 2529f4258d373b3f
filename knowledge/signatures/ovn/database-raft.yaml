# Raft clusters of the OVN databases.

signatures:
  - id: ovn.no-majority
    severity: warning
    layer: network
    title: A database of OVN asks for votes and gets no majority
    pattern: '/^\s{0,8}Role: candidate\b|^\s{0,8}Leader: unknown\b/'
    hints: ['Role: candidate', 'Leader: unknown']
    says: a database of OVN asks for votes and gets no majority
    symptom: If it stays so, no network or port can be changed; running traffic goes on.
    meaning: More than half of those under Servers must answer. Servers that were replaced or got a new address still count until they are kicked; those in brackets under Connections are not reached. Else ports 6643 and 6644 are closed, or TLS fails.
    now:
      - Count the live ones under Servers; start or reach enough of the others
      - destructive: <<risk.records>>
        do: 'With a leader again: `ovs-appctl -t SOCKET cluster/kick DATABASE ID` for each dead one'
      - destructive: <<risk.writes>>
        do: 'If the majority is gone for good, form the cluster anew: stop all, copy the files, `ovsdb-tool cluster-to-standalone NEW.db OLD.db` on the newest, `create-cluster` from that, and join the others. The last changes may be lost'
    prevent: Let a server leave (`cluster/leave`) before it is replaced.
    source: 'Open vSwitch: ovsdb/raft.c; ovsdb(7)'
    matches:
      - '2026-11-21T12:03:04.123456789Z Role: candidate'
      - '2026-11-21T12:03:04.123456789Z Leader: unknown'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Role: follower'

  - id: ovn.raft-election
    severity: warning
    layer: storage
    title: OVN databases elect a leader
    pattern: '/term \d+: starting election|term \d+: \d+ ms timeout expired, starting election/'
    hints: [starting election]
    says: OVN database election
    symptom: Changes of networks wait some seconds.
    meaning: 'The leader was gone or too slow (election timer 1 s by default). Often it was compacting a large database. Elections without an end: this member does not reach a majority on ports 6643 and 6644, or replaced servers still count as members.'
    now:
      - '`ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound`'
      - 'Leader alive but slow, on the leader: `ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/change-election-timer OVN_Southbound 2000`, then 4000 (it may only double)'
    prevent: Election timer 4 to 16 s; disks that sync fast.
    source: 'Open vSwitch: ovsdb/raft.c; ovsdb-server(1)'
    matches:
      - '2026-11-21T12:03:04.123Z|00042|raft|INFO|term 12: 1024 ms timeout expired, starting election'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00042|raft|INFO|term 12: elected leader by 2+ of 3 servers'

  - id: ovn.vote-refused
    severity: warning
    layer: database
    title: A member of the OVN database keeps asking for votes
    pattern: /ignoring vote request received after only (?<ms>\d+) ms/
    hints: [ignoring vote request]
    says: a member asks for votes although there is a leader
    symptom: Changes of networks are late; sometimes the leader changes.
    meaning: 'That member does not hear the leader: its connection is broken one way, or it gets too little processor time.'
    now:
      - '`ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound` on each member: who is candidate, who lacks a connection'
      - 'Under load, on the leader: `cluster/change-election-timer OVN_Southbound 2000`, then 4000; each step may at most double it'
    prevent: An election timer of 10 s or more with many hosts; members on hosts with free processors.
    source: 'Open vSwitch: ovsdb/raft.c; ovsdb(7)'
    matches:
      - 2026-11-21T12:03:04.123Z|00042|raft|WARN|ignoring vote request received after only 144 ms (minimum election time is 1024 ms)
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00042|raft|INFO|term 7: starting election'

  - id: ovn.timer-step
    severity: warning
    layer: network
    title: The election timer cannot be changed in this way
    pattern: /election timer (?:increase should not exceed|must be changed through leader|must be between)/
    hints: [election timer increase, election timer must be]
    says: the election timer cannot be changed in this way
    symptom: The timer stays as it is.
    meaning: Only the leader takes the change, and at most to twice the present value.
    now:
      - 'Find the leader with `cluster/status`; there raise it in steps: 2000, 4000, 8000'
    prevent: Set it when the cluster is made.
    source: 'Open vSwitch: ovsdb/raft.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z election timer increase should not exceed the current value x 2.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Election timer: 1000'

  - id: ovn.member-cut-off
    severity: critical
    layer: storage
    title: A server of an OVN database says that it is not with its cluster
    pattern: '/Status: disconnected from the cluster/'
    hints: [disconnected from the cluster]
    says: this OVN database server is cut off from its cluster
    symptom: This server takes no changes. If most members are cut off, new ports and routers do not come up; running traffic goes on.
    meaning: It sees no leader. For some seconds that is an election or a restart. If it lasts, most members are down, ports 6643 and 6644 are closed between them, or their addresses have changed.
    now:
      - '`ovs-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound` and `ovnsb_db.ctl ... OVN_Southbound` on each'
      - Start the missing members, and open ports 6643 and 6644 between them
      - destructive: <<risk.writes>>
        do: 'Only if the majority is lost for good: stop all, copy the database files, `ovsdb-tool cluster-to-standalone NEW.db OLD.db` on the newest, then a new cluster. The last changes may be lost'
    prevent: Three servers with fixed addresses.
    source: 'Open vSwitch: ovsdb/raft.c; ovsdb(7)'
    ends: silence
    audit: [OS12]
    matches:
      - '2026-11-21T12:03:04.123456789Z Status: disconnected from the cluster (election timeout)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Status: cluster member'

  - id: ovn.raft-disconnected
    severity: critical
    layer: storage
    title: A server of an OVN database is cut off from its cluster
    pattern: /clustered database server is disconnected from cluster/
    hints: [disconnected from cluster]
    says: OVN database server is cut off from its cluster
    ends: silence
    # Clients write it once or twice at every election.
    atLeast: 4
    symptom: If most members are cut off, new ports and routers do not come up; running traffic goes on.
    meaning: This NB or SB server sees no leader. For some seconds that is an election or a restart. If it lasts, most members are down, ports 6643 and 6644 are closed between them, or their addresses have changed.
    now:
      - '`ovs-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound` and `ovnsb_db.ctl ... OVN_Southbound` on each'
      - Start the missing members, and open ports 6643 and 6644 between them
      - destructive: <<risk.writes>>
        do: 'Only if the majority is lost for good: stop all, copy the database files, `ovsdb-tool cluster-to-standalone NEW.db OLD.db` on the newest, then a new cluster. The last changes may be lost'
    prevent: Three servers; all three in ovn_nb_connection and ovn-remote.
    source: 'Open vSwitch: lib/ovsdb-cs.c; ovsdb(7)'
    audit: [OS12]
    matches:
      - '2026-11-21T12:03:04.123Z|00042|ovsdb_cs|INFO|tcp:10.0.0.12:6641: clustered database server is disconnected from cluster; trying another server'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00042|ovsdb_cs|INFO|tcp:10.0.0.12:6641: clustered database server is not cluster leader; trying another server'

  - id: ovn.database-stale
    severity: warning
    layer: storage
    title: A server of an OVN database is behind
    pattern: /clustered database server has stale data/
    hints: [clustered database server has stale data]
    says: an OVN database server has old data
    symptom: Clients go to another server; changes come late.
    meaning: 'The client has seen newer data than this server has. For a moment: the server was away and catches up. If all servers are called stale, the cluster was made anew or restored, and the client remembers the old one.'
    now:
      - '`ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound`: entries not yet applied?'
      - 'After a rebuild: `ovn-appctl -t ovn-controller sb-cluster-state-reset` on each host; restart ovn-northd and neutron-server'
    prevent: No copies of database files put back into a running cluster.
    source: 'Open vSwitch: lib/ovsdb-cs.c'
    atLeast: 2
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_cs|WARN|tcp:10.0.0.12:6642: clustered database server has stale data; trying another server'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_cs|INFO|tcp:10.0.0.12:6642: clustered database server is not cluster leader; trying another'

  - id: ovn.member-cannot-write
    severity: critical
    layer: network
    title: A member of an OVN database cannot write its file
    pattern: '/(?<database>\w{1,40}): entering failure mode due to I\/O error \((?<why>[^\n]{1,200})\)/'
    hints: [entering failure mode due to I/O error]
    says: 'this member of {database} cannot write: {why}'
    symptom: This member stops serving. If it is most of them, networks cannot be changed.
    meaning: 'The end of the line says why: the disk is full, read-only or failing. The member does not try again by itself.'
    now:
      - '`df -h /var/lib/ovn /etc/ovn`; `dmesg | tail`. Make room without deleting the .db files'
      - Restart the database on this member, and look at `cluster/status`
    prevent: Watch the free space of the hosts of the databases.
    source: 'Open vSwitch: ovsdb/raft.c'
    matches:
      - '2026-12-27T12:43:41.248Z|00065|raft|WARN|OVN_Southbound: entering failure mode due to I/O error (I/O error: /etc/ovn/ovnsb_db.db: write failed (No space left on device))'
    nearMisses:
      - '2026-12-27T12:43:41.248Z|00065|raft|INFO|term 3: elected leader by 2+ of 3 servers'

  - id: ovn.not-joined
    severity: warning
    layer: cluster
    title: A database server of OVN has not joined its cluster
    pattern: '/(?<peer>(?:tcp|ssl|unix):\S{1,100}): clustered database server has not yet joined cluster|Status: joining cluster/'
    hints: ['Status: joining cluster', has not yet joined cluster]
    says: a member has not joined its cluster ({peer})
    symptom: Clients skip this server; the cluster has one member less.
    meaning: It does not reach the others on port 6643 or 6644, they have no leader, or they still list its address under an old id.
    now:
      - '`ovn-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound` on each member (north: ovnnb_db.ctl, OVN_Northbound)'
      - destructive: <<risk.records>>
        do: 'Remove an old id, never that of a running member: the same command with `cluster/kick OVN_Southbound ID`'
    prevent: Remove a member from the cluster before you wipe it.
    source: 'ovs: lib/ovsdb-cs.c'
    atLeast: 3
    matches:
      - |
        2026-11-21T12:03:04.123Z|00012|ovsdb_cs|INFO|tcp:10.0.0.13:6642: clustered database server has not yet joined cluster; trying another server
        2026-11-21T12:03:04.123Z|00012|ovsdb_cs|INFO|tcp:10.0.0.13:6642: clustered database server has not yet joined cluster; trying another server
        2026-11-21T12:03:04.123Z|00012|ovsdb_cs|INFO|tcp:10.0.0.13:6642: clustered database server has not yet joined cluster; trying another server
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_cs|INFO|tcp:10.0.0.13:6642: clustered database server is not cluster leader; trying another server'

  - id: ovn.member-left
    severity: critical
    layer: network
    title: The file of an OVN database is that of a member that left
    pattern: '/indicates server has left the cluster; it cannot be added back|ovsdb error: server does not belong to cluster/'
    hints: [server has left the cluster; it cannot, server does not belong to cluster]
    says: this server is no member of its cluster any more
    symptom: The database does not start on this host.
    meaning: The member was removed by `cluster/leave` or `cluster/kick`, or never finished joining. Its file cannot be used again.
    now:
      - 'While the others have a leader: move the file away, and start with `--db-nb-cluster-remote-addr` or `--db-sb-cluster-remote-addr` of another member'
    prevent: Remove the file together with the member.
    source: 'Open vSwitch: ovsdb/raft.c, ovsdb(7); ovn-ctl(8)'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: ovsdb error: server does not belong to cluster'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|raft|INFO|server 1a2b added to configuration

  - id: ovn.has-left
    severity: warning
    layer: network
    title: This database server has left its cluster
    pattern: '/^\s{0,8}Status: (?:left|leaving) cluster/'
    hints: ['Status: left cluster', 'Status: leaving cluster']
    says: this database server has left its cluster
    symptom: It serves no clients, and the cluster has one member fewer.
    meaning: It was kicked or told to leave. With its old file it cannot come back.
    now:
      - See on the others that there is a leader
      - Stop this one, move its database file aside, and let it join anew with `ovsdb-tool join-cluster`
    prevent: Kick only servers that are gone.
    source: 'Open vSwitch: ovsdb/raft.c; ovsdb(7)'
    matches:
      - '2026-11-21T12:03:04.123456789Z Status: left cluster'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Status: cluster member'

  - id: ovn.stranger
    severity: warning
    layer: storage
    title: A server of an OVN database still asks for a former member
    pattern: /misrouted message \(addressed to (?<to>\w+) but we're (?<own>\w+)\)|wrong cluster (?<cluster>\w+) \(expected \w+\)/
    hints: [misrouted message (addressed to, 'wrong cluster ']
    says: an OVN database server was made anew and the others still ask for the old one ({to}{cluster})
    symptom: 'The database has one vote less than it seems: the next fault stops it.'
    meaning: The database file of this host was deleted and it joined again, or made a cluster of its own, while the old member was never removed.
    now:
      - '`ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound` on each: the same cluster ID? who is listed twice?'
      - destructive: <<risk.records>>
        do: 'On the leader: `ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/kick OVN_Southbound OLD-SERVER-ID`'
      - 'Another cluster ID: see which side has the data (`ovn-sbctl --no-leader-only show`). Only on the other one: stop the server, move its file aside, `ovsdb-tool join-cluster`, start'
    prevent: '`cluster/leave` before a host is installed anew.'
    source: 'Open vSwitch: ovsdb/raft.c; ovsdb(7)'
    audit: [OS12]
    matches:
      - '2026-11-21T12:03:04.123Z|00012|raft|INFO|tcp:10.0.0.12:53620: syntax "{}": syntax error: Parsing raft vote_request RPC failed: misrouted message (addressed to 1a2b but we''re 3c4d)'
      - '2026-11-21T12:03:04.123Z|00012|raft|INFO|tcp:10.0.0.12:53620: syntax "{}": syntax error: Parsing raft hello_request RPC failed: wrong cluster 1a2b (expected 3c4d)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|raft|INFO|tcp:10.0.0.12:6644: learned server ID 1a2b'

  - id: ovn.other-kind-of-file
    severity: warning
    layer: network
    title: A command for a cluster meets a single database, or the reverse
    pattern: '/cannot apply this operation to clustered database file|\.db: not a clustered database|"cluster\/[\w-]{1,30}" is not a valid command|Database is not clustered db/'
    hints:
      - Database is not clustered db
      - to clustered database file
      - not a clustered database
      - '" is not a valid command'
    says: the database is not of the kind that the command needs
    symptom: The command does nothing.
    meaning: 'ovsdb-tool compacts and converts single databases only. A server knows `cluster/status` only when its file was made as a cluster: a file from the first start of the package stays single, whatever options come later.'
    now:
      - '`ovsdb-tool db-is-clustered FILE; echo $?`: 0 is a cluster'
      - 'A cluster is changed while it runs: `ovs-appctl -t SOCKET ovsdb-server/compact`, `ovsdb-client convert`'
      - 'To make a cluster of it, stopped: `ovsdb-tool create-cluster NEW.db OLD.db tcp:ADDRESS:6643`'
    prevent: Set the options of the cluster before the first start.
    source: run with OVN 25.03
    matches:
      - '2026-12-27T12:43:41.248000000Z ovsdb-tool: Database is not clustered db.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovsdb-tool: ovsdb error: /var/lib/ovn/ovnnb_db.db: cannot apply this operation to clustered database file'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "cluster/status" is not a valid command (use "list-commands" to see a list of valid commands)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "foo" is not a valid command

  - id: ovn.cluster-address-form
    severity: warning
    layer: network
    title: The address of a member of a cluster lacks its protocol
    pattern: /expected "tcp" or "ssl" address/
    hints: [expected "tcp" or "ssl" address]
    says: the address of a member of a cluster lacks its protocol
    symptom: The database is not made or joined.
    meaning: Members are written tcp:ADDRESS:PORT or ssl:ADDRESS:PORT, not with ptcp and not bare. ovn-ctl adds protocol and port itself.
    now:
      - '`ovsdb-tool create-cluster FILE SCHEMA tcp:192.0.2.4:6643`; give ovn-ctl the address alone'
    prevent: Use ovn-ctl.
    source: ovsdb-tool 3.5, run
    matches:
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: ovsdb error: ptcp:6643: expected "tcp" or "ssl" address'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Address: tcp:192.0.2.4:6643'

  - id: ovn.cluster-address-missing
    severity: warning
    layer: network
    title: A database of OVN is to form or join a cluster without an address
    pattern: /'(?<command>join-cluster|create-cluster)' command requires at least \d arguments/
    hints: [-cluster' command requires at least]
    says: '{command} lacks an argument'
    symptom: This member has no clustered database.
    meaning: '`join-cluster` takes file, schema name, the local address and at least one remote address; `create-cluster` file, schema and local address. From a start script: a variable was empty, or the script does not pass it on.'
    now:
      - '`ovsdb-tool join-cluster FILE OVN_Northbound tcp:LOCAL:6643 tcp:REMOTE:6643`; with ovn-ctl set `--db-nb-cluster-local-addr` and `--db-nb-cluster-remote-addr`, and the same for sb'
      - '"File exists": a join makes a new file. Only on a host that is no member yet, with its server stopped: move the old file aside. The cluster does not get its contents'
    prevent: Set the options of the cluster before the first start, which makes a standalone database.
    source: 'Open vSwitch: utilities/ovs-lib.in; seen with Open vSwitch 3.5'
    matches:
      - "Nov 21 12:03:04 ctl1 ovn-ctl[7]: ovsdb-tool: 'join-cluster' command requires at least 4 arguments"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 sh[7]: ovs-vsctl: 'add-port' command requires at least 2 arguments"
