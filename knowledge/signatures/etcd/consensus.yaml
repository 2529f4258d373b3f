# Lost peers, elections and overload in etcd.

signatures:
  - id: etcd.peer-silent
    severity: warning
    layer: database
    title: etcd does not reach another member
    pattern: /health check for peer (?<peer>[\da-f]+) could not connect|prober detected unhealthy status|failed to reach the peer URL/
    hints: [health check for peer, prober detected unhealthy, failed to reach the peer URL]
    says: etcd does not reach its member {peer}
    symptom: None while a majority is left; a new cluster does not come up.
    meaning: That member is down, listens for peers on localhost only, or a firewall closes port 2380. The first member of a new cluster waits so until a second one starts.
    now:
      - 'There: `systemctl status etcd; ss -ltn | grep 2380`; open 2379 and 2380'
      - 'Gone for good: `etcdctl member remove ID`'
      - 'A new cluster: the package may have started each etcd alone before it was configured. ETCD_INITIAL_CLUSTER counts only with an empty data directory; `etcdctl member list` shows what it holds'
    prevent: Three members, and `etcdctl snapshot save` each day.
    source: 'etcd: server/etcdserver/api/rafthttp/probing_status.go'
    audit: [ET01, ET03]
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: health check for peer f3fad06a45945961 could not connect: dial tcp 10.0.0.2:2380: i/o timeout'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: peer f3fad06a45945961 became active'

  - id: etcd.clocks-differ
    severity: warning
    layer: clock
    title: The clocks of the members of etcd differ
    pattern: /the clock difference against peer \w+ is too high|prober found high clock drift/
    hints: [clock difference against peer, high clock drift]
    says: the clock of another member of etcd is more than a second off
    symptom: Leases end early or late; new certificates are refused.
    meaning: Mostly one host has no working time service. A member or link that is very slow gives the same line.
    now:
      - '`chronyc tracking` on each member; `chronyc makestep` on the one that is off'
    prevent: The same time servers on all hosts.
    source: 'etcd: server/etcdserver/api/rafthttp/probing_status.go'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: the clock difference against peer f87fd78eb2cda07d is too high [29.29s > 1s]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: peer f87fd78eb2cda07d became active'

  - id: etcd.no-majority
    severity: critical
    layer: database
    title: etcd does not serve a request
    pattern: '/etcdserver: no leader|failed to publish local member to cluster|publish error: etcdserver|is unhealthy: failed to commit proposal/'
    hints:
      - 'etcdserver: no leader'
      - failed to publish local member
      - 'publish error: etcdserver'
      - failed to commit proposal
    says: etcd does not serve a request
    symptom: Without a majority, services that take locks hang or fail.
    meaning: 'Often it has no majority: more than half of the members must run and reach each other on 2380; one that was added and never started counts too. A very slow disk does the same. Or it does not run, or the client asks 127.0.0.1, port 2380 or http, where etcd listens otherwise.'
    now:
      - '`etcdctl --endpoints=URL:2379 endpoint status`, with the URL of ETCD_LISTEN_CLIENT_URLS and its certificates'
      - Start the other members, and open port 2380 between them; the first member of a new cluster waits for a second
      - destructive: <<risk.writes>>
        do: 'Only if the others are lost for good: copy the data directory of the one that is left, and start it once with `--force-new-cluster`. This drops all other members, and writes that only they had'
    prevent: Three members, and `etcdctl snapshot save` each day.
    source: 'etcd: server/etcdserver/errors/errors.go; https://github.com/etcd-io/etcd/issues/9917'
    audit: [ET01]
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: publish error: etcdserver: request timed out'
      - '2026-11-21 12:03:04.645 1787 ERROR cinder.service Error: etcdserver: no leader'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: etcdserver: unhealthy cluster'
      - 'Nov 21 12:03:04 ctl1 etcd[70]: published {Name:ctl1} to cluster 7e27652122e8b2ae'

  - id: etcd.elections-in-vain
    severity: warning
    layer: database
    title: A member of etcd calls one election after the other
    pattern: /is starting a new election at term/
    hints: [is starting a new election at term]
    says: a member of etcd calls one election after the other
    symptom: This member serves nothing meanwhile.
    meaning: 'It does not reach a majority: the others are not started, port 2380 is closed, their peer URLs or certificates are wrong, or two of three are gone.'
    now:
      - '`nc -vz PEER 2380` from this member; read the logs of the others. At the first start, start all members together'
    prevent: Try a change on one member first.
    source: 'etcd 3.5.16: raft/raft.go'
    atLeast: 20
    vague: true
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> 8e9e is starting a new election at term 500
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> 8e9e became leader at term 2

  - id: etcd.leader-changed
    severity: warning
    layer: cluster
    title: etcd changed its leader during a request
    pattern: '/etcdserver: leader changed/'
    hints: ['etcdserver: leader changed']
    says: etcd changed its leader during a request
    symptom: That request fails; the next one works.
    meaning: 'Once, a member was restarted. Often: heartbeats come late, mostly for a slow disk, else for too little processor time or a slow network.'
    now:
      - '`iostat -x 1` on the members: w_await below 10 ms? `ping` between them'
      - Its data on an SSD of its own; over long distances raise `heartbeat-interval` and `election-timeout`
    prevent: A disk that etcd does not share.
    source: 'etcd: api/v3rpc/rpctypes/error.go; manual: Tuning'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: etcdserver: leader changed'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[9]: raft: 8e9e05c52164694d became leader at term 2'

  - id: etcd.link-overloaded
    severity: warning
    layer: database
    title: etcd drops messages to a peer
    pattern: /since sending buffer is full|sending buffer is full \(bad\/overloaded network\)/
    hints: [since sending buffer is full, sending buffer is full (bad/overloaded network)]
    says: etcd drops messages to a peer
    symptom: That member falls behind, and elections follow.
    meaning: The peer is down or stands still, or the network between them is full or loses packets.
    now:
      - "`etcdctl endpoint status --cluster -w table`; look at that peer's disk and at the link"
    prevent: Try a change on one member first.
    source: 'etcd 3.2 and 3.5.16: rafthttp'
    atLeast: 10
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> dropped internal Raft message since sending buffer is full (overloaded network)
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> established TCP streaming connection with remote peer

  - id: etcd.overloaded
    severity: warning
    layer: database
    title: etcd takes in more than it can apply
    pattern: '/etcdserver: too many requests/'
    hints: ['etcdserver: too many requests']
    says: etcd takes in more than it can apply
    symptom: The request fails.
    meaning: 'The member is thousands of entries behind what is agreed: its disk is slow, or a client writes in a loop.'
    now:
      - '`iostat -x 1` on its disk; `etcdctl endpoint status --cluster -w table`; give etcd a fast disk of its own'
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: too many requests'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: published'

  - id: etcd.slow
    severity: warning
    layer: storage
    title: etcd is slow, mostly for its disk
    pattern: '/etcdserver: request timed out|(?:apply (?:entries|request) took too long|slow fdatasync|failed to send out heartbeat on time)|sync duration of \S{1,20}, expected less than|waiting for ReadIndex response took too long/'
    hints:
      - sync duration of
      - ReadIndex response took
      - 'etcdserver: request timed out'
      - took too long
      - slow fdatasync
      - send out heartbeat on time
    says: etcd waits for its disk or its peers
    symptom: Locks are lost, leaders change.
    meaning: Each write waits for the disks of a majority; they share them with Ceph, databases or logs.
    now:
      - '`iostat -x 1`: w_await below 10 ms? `ping` between the members'
      - Its data on an SSD of its own
    prevent: A fast disk that etcd shares with nothing else.
    source: 'etcd manual: Tuning, hardware'
    atLeast: 5
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: failed to send out heartbeat on time (exceeded the 100ms timeout)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: heartbeat = 100ms'

  - id: etcd.few-descriptors
    severity: warning
    layer: database
    title: etcd has nearly no file descriptors left
    pattern: /% of the file descriptor limit is used|% of file descriptors are used/
    hints: ['% of the file descriptor limit is used', '% of file descriptors are used']
    says: etcd has nearly no file descriptors left
    symptom: Soon new clients are refused.
    meaning: The limit is low, or a client leaves connections open.
    now:
      - Write `LimitNOFILE=65536` in a drop-in of the unit; `ss -tn sport = :2379` shows who connects
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.2 and 3.5.16: etcdserver/metrics.go'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 80% of the file descriptor limit is used [used = 900, limit = 1024]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: set file descriptor limit'
