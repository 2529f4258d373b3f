# Links and handshakes between members of Galera.

signatures:
  - id: galera.peer-silent
    severity: warning
    layer: database
    title: Galera members cannot reach each other
    pattern: /connection to peer \S+ with addr (?:ssl|tcp):\/\/(?<peer>[^:\s]+)\S* timed out, no messages seen|reconnecting to \S+ \((?:tcp|ssl):\/\/(?<other>[^:)]+)[^)]{0,8}\), attempt (?:[3-9]\d|\d{3,})/
    hints: ['timed out, no messages seen in', '), attempt ']
    says: Galera gets no answer from {peer}
    symptom: Writes stall, then go on with the members that are left.
    meaning: Host or network of that member is gone, or a firewall or SELinux closes port 4567, perhaps in one direction only. Or wsrep_node_address is not the address that the others reach, only one side uses TLS, or their MTU differs.
    now:
      - '`nc -vz PEER 4567` from here, and back'
      - The member is up and not in the cluster, and the others are Primary? `systemctl restart mariadb` there
    prevent: The same firewall rules on all members.
    source: 'Galera: gcomm/src/gmcast.cpp'
    matches:
      - "2026-11-21 12:03:04 0 [Note] WSREP: (0a1b2c3d, 'tcp://0.0.0.0:4567') reconnecting to 5e6f7a8b (tcp://10.0.0.12:4567), attempt 60"
      - "2026-11-21 12:03:04 0 [Note] WSREP: (0a1b2c3d, 'tcp://0.0.0.0:4567') connection to peer 5e6f7a8b with addr tcp://10.0.0.12:4567 timed out, no messages seen in PT3S (gmcast.peer_timeout)"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: (0a1b2c3d, 'tcp://0.0.0.0:4567') connection established to 5e6f7a8b tcp://10.0.0.12:4567"

  - id: galera.link-lost
    severity: info
    layer: database
    title: A member of Galera has lost its link to another
    pattern: '/turning message relay requesting on, nonlive peers: (?:(?:tcp|ssl):\/\/(?<peer>[\w.-]{1,80}))/'
    hints: [relay requesting on]
    noise: true
    says: Galera has no link to {peer}
    symptom: None while it ends within seconds.
    meaning: That member stops or starts, or the network to its port 4567 is slow, loses packets or is closed in one direction.
    now:
      - 'It comes again and again: `nc -vz PEER 4567` both ways, `ping`, and the load of that host'
    prevent: Over a slow link raise `gmcast.peer_timeout` and `evs.suspect_timeout`.
    source: 'Galera: gcomm/src/gmcast.cpp'
    matches:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: (5f1e0c2a, 'tcp://0.0.0.0:4567') turning message relay requesting on, nonlive peers: tcp://10.0.0.2:4567"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: turning message relay requesting off'

  - id: galera.member-delayed
    severity: warning
    layer: database
    title: A member answers late
    pattern: /wsrep_evs_(?:delayed[ |\t]{1,60}[\da-f-]{8,36}:(?:tcp|ssl):|evict_list[ |\t]{1,60}[\da-f]{8}-)/
    hints: [wsrep_evs_delayed, wsrep_evs_evict_list]
    says: a member answers late
    symptom: Writes stall now and then.
    meaning: The link to the member in this list loses packets, or its host is overloaded. An evicted member must be restarted.
    now:
      - '`ping` and `mtr` to that address, also with full-size packets; load and swap on that host'
    prevent: Keep members on a quiet network.
    source: percona/pxc-docs docs/wsrep-status-index.md
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_evs_delayed | 5a1b2c3d-0000-11ee-8000-0242ac110002:tcp://10.0.0.2:4567:5 |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_evs_delayed |  |'

  - id: galera.frozen
    severity: warning
    layer: database
    title: A member stood still for long enough to be dropped
    # From 5 s on, the default of evs.suspect_timeout, one pause is enough. Shorter ones count when they repeat.
    pattern: '/last inactive check more than \S+(?: \(\S+\))? ago \(PT(?<pause>(?:[5-9]|\d{2,9})(?:\.\d{1,9})?S|\d{1,9}[HM][\dMS.]{0,20})\)/'
    hints: [last inactive check more than]
    says: this member was frozen for {pause}
    symptom: Writes hang until the others drop it. It then refuses queries until it has joined again.
    meaning: 'The process did not run: a snapshot or migration froze the virtual machine, or the host swaps. To the others this looks like a fault of the network.'
    now:
      - Compare the time with snapshots, migrations and backups
      - '`vmstat 1 5`: si and so are swap, st is the hypervisor'
    prevent: Stop a member before its machine is paused, and keep it out of swap.
    source: 'Seen with Galera 26.4.23: a member paused for 20 s'
    matches:
      - '2026-11-21  3:25:43 0 [Warning] WSREP: last inactive check more than PT1.5S ago (PT20.4762S), skipping check'
    nearMisses:
      - '2026-11-21  3:15:41 0 [Warning] WSREP: last inactive check more than PT1.5S ago (PT1.7992S), skipping check'

  - id: galera.stood-still
    severity: warning
    layer: database
    title: The membership thread of Galera stood still
    pattern: '/last inactive check more than \S+(?: \(\S+\))? ago \(PT(?<seconds>[\d.]+)S\)/'
    hints: [last inactive check more than]
    says: Galera did not run for {seconds} s
    symptom: Writes stall; after five seconds the others drop this member.
    meaning: The host swaps, a snapshot or migration froze the virtual machine, or CPU or disk are overloaded, often by a backup.
    now:
      - '`vmstat 1 5`: si and so are swap, st is the hypervisor, wa the disk'
      - Compare the time with backups and snapshots
    prevent: Keep the buffer pool within the memory of the host; no snapshots of running members.
    source: 'Galera: gcomm/src/evs_proto.cpp'
    atLeast: 3
    matches:
      - |
        2026-11-21 12:03:04 0 [Warning] WSREP: last inactive check more than PT1.5S ago (PT7.41235S), skipping check
        2026-11-21 12:03:04 0 [Warning] WSREP: last inactive check more than PT1.5S ago (PT7.41235S), skipping check
        2026-11-21 12:03:04 0 [Warning] WSREP: last inactive check more than PT1.5S ago (PT7.41235S), skipping check
      - |
        2026-11-21 12:03:04 0 [Warning] WSREP: last inactive check more than PT1.5S (3*evs.inactive_check_period) ago (PT7.4S), skipping check
        2026-11-21 12:03:04 0 [Warning] WSREP: last inactive check more than PT1.5S (3*evs.inactive_check_period) ago (PT7.4S), skipping check
        2026-11-21 12:03:04 0 [Warning] WSREP: last inactive check more than PT1.5S (3*evs.inactive_check_period) ago (PT7.4S), skipping check
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: declaring 6b2c3d4e at tcp://10.0.0.12:4567 stable'

  - id: galera.tls-setting
    severity: critical
    layer: database
    title: Galera cannot use its certificate or key
    pattern: '/(?:Bad value ''[^'']*''|Missing required value) for SSL parameter ''(?<option>[^'']+)''|To enable SSL at least both of ''(?<half>socket\.ssl_key)''|WSREP: Error setting (?<ciphers>SSL cipher list) to/'
    hints: [Error setting SSL cipher list, To enable SSL at least both, for SSL parameter]
    says: '{option}{half}{ciphers} of Galera cannot be used'
    symptom: The database does not start on this member.
    meaning: 'The file that socket.ssl_cert, socket.ssl_key or socket.ssl_ca names in wsrep_provider_options is missing, not readable for mysql, or not PEM; or one of the options is left out. "cipher list": OpenSSL has none of those in socket.ssl_cipher.'
    now:
      - '`my_print_defaults --mysqld | grep wsrep.provider.options`: only the last line counts'
      - '`sudo -u mysql openssl x509 -noout -dates -in CERTIFICATE; sudo -u mysql openssl pkey -noout -in KEY`'
    prevent: Keep the files below /etc/mysql, readable for the group mysql.
    source: 'Galera: galerautils/src/gu_asio.cpp'
    matches:
      - "2026-12-27 12:43:02 0 [ERROR] WSREP: Error setting SSL cipher list to 'FOO': 167772345: 'error:0A0000B9:SSL routines::no cipher match'"
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: To enable SSL at least both of 'socket.ssl_key' and 'socket.ssl_cert' must be set"
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Bad value '/etc/mysql/ssl/key.pem' for SSL parameter 'socket.ssl_key': 33558541: 'error:0200100D:system library:fopen:Permission denied'"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: initializing ssl context'

  - id: galera.tls-handshake
    severity: warning
    layer: database
    title: Members of Galera do not agree on TLS
    pattern: '/handshake with remote endpoint ssl:\/\/(?<peer>[^:\s]+)\S* failed|(?:(?:WSREP: |^)Handshake failed|WSREP: Failed to establish connection): (?<why>(?:tlsv1|sslv3|invalid padding|wrong version|certificate verify|unexpected eof|unknown ca).{0,60})|unserialize error invalid protocol version/'
    hints:
      - 'Failed to establish connection: tlsv1'
      - 'Failed to establish connection: sslv3'
      - 'Failed to establish connection: invalid padding'
      - 'Failed to establish connection: wrong version'
      - 'Failed to establish connection: certificate'
      - 'Failed to establish connection: unexpected eof'
      - 'Failed to establish connection: unknown ca'
      - handshake with remote endpoint
      - 'Handshake failed: '
      - unserialize error invalid protocol
    programs: /maria|mysql|galera|garb|pxc/i
    instead: [tls.verify-failed]
    says: The TLS handshake between members fails ({peer}{why})
    symptom: A member or the arbitrator does not join, and reports only a time-out.
    meaning: 'Mostly the certificates have expired or come from different CAs: Percona 8 encrypts by default, and each node makes its own. "unexpected eof", "wrong version number" and "invalid protocol version": one side has no TLS, or a scanner speaks to port 4567.'
    now:
      - '`openssl x509 -noout -dates -issuer -in CERTIFICATE` on all; give all the same CA, certificate and key'
      - socket.ssl_* must be set on all members and on garbd, or on none
    prevent: Watch the dates of the certificates.
    source: 'Galera: gcomm/src/asio_tcp.cpp; https://github.com/percona/galera/pull/176; https://github.com/mariadb-corporation/galera/issues/495'
    audit: [DB29]
    matches:
      - '2026-11-21  3:16:05 0 [Note] WSREP: Failed to establish connection: unexpected eof while reading'
      - '2026-11-21  3:16:10 0 [Note] WSREP: Failed to establish connection: tlsv1 alert unknown ca'
      - '2026-11-21  3:16:10 0 [Note] WSREP: Failed to establish connection: certificate verify failed: self-signed certificate'
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: handshake with remote endpoint ssl://10.0.0.12:4567 failed: asio.ssl:1: 'certificate verify failed'"
      - '2026-11-21T12:03:04.123456Z 0 [Warning] [MY-000000] [Galera] Handshake failed: tlsv1 alert decrypt error'
    nearMisses:
      - '2026-11-21  3:15:39 0 [Note] WSREP: Failed to establish connection: Connection refused'
      - '2026-11-21 12:03:04 0 [Note] WSREP: SSL handshake successful, remote endpoint ssl://10.0.0.12:4567'

  - id: galera.foreign-bytes
    severity: warning
    layer: database
    title: Something that Galera cannot read arrives at its port
    pattern: /Failed to unserialize message\. This may be a result of corrupt/
    hints: [Failed to unserialize message]
    says: Galera cannot read what arrives at its port
    symptom: If it is a member that tries to join, it gives up with "failed to reach primary view". Else nothing.
    meaning: A member or garbd with socket.ssl options speaks to this one, which has none. Or a scanner, a health check or a database client uses port 4567.
    now:
      - '`my_print_defaults --mysqld | grep socket.ssl` on all members: all or none; `socket.dynamic=true` for the time of a change'
      - '`ss -tn sport = :4567` shows who connects'
    prevent: Open port 4567 to members only.
    source: Galera gcomm/src/asio_tcp.cpp; seen with Galera 26.4
    audit: [DB29]
    matches:
      - '2026-12-27 12:43:02 0 [Warning] WSREP: Failed to unserialize message. This may be a result of corrupt message, port scanner or another application connecting to group communication port.'
    nearMisses:
      - '2026-12-27 12:43:02 0 [Warning] WSREP: Failed to unserialize map'

  - id: galera.versions-differ
    severity: critical
    layer: database
    title: Galera meets a version of its protocol that it does not speak
    pattern: '/(?<=^|WSREP.{0,200}|Galera.{0,200}|gcomm.{0,200}|unknown\/)(?:unsupported|incompatible) protocol version(?: (?<version>\d+))?|Bad protocol version (?<got>\d+), expected (?<want>\d+)|Group requested \w+_proto_ver: \d+, max supported by this node|Rolling upgrade from group protocol version earlier than/'
    hints:
      - Rolling upgrade from group protocol
      - unsupported protocol
      - incompatible protocol version
      - Bad protocol version
      - max supported by this node
    programs: /mariadb|mysql|galera/i
    says: Galera meets a protocol version that it does not speak
    symptom: The member does not join, or the older ones leave.
    meaning: 'Galera 3 (MariaDB up to 10.3) and 4 (from 10.4) meet only during an upgrade, and only one way. "max supported by this node": its Galera library is older than that of the others, even if its server is newer. With equal releases: TLS is on at one side only, or a scanner spoke to port 4567.'
    now:
      - '`mariadb -e "show status like ''wsrep_provider_version''"` on all'
      - Upgrade the oldest first, one after another
    prevent: All members of one release, except for the hour of the upgrade.
    source: 'Galera: galera/src/replicator_smm.cpp; MariaDB manual: upgrading between major versions with Galera'
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: Rolling upgrade from group protocol version earlier than 9 is not supported.'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Group requested gcs_proto_ver: 4, max supported by this node: 3.Upgrade the node before joining this group.'
      - '2026-11-21 12:03:04 0 [Warning] WSREP: incompatible protocol version: 1'
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Configuration change resulted in an unsupported protocol version: 10. Can't continue."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z remote error: tls: unsupported protocol version 301'
      - '2026-11-21 12:03:04 0 [Note] WSREP: protocol version 4'

  - id: galera.not-on-allowlist
    severity: warning
    layer: database
    title: A member is not on the list of those that may join
    pattern: /Connection not allowed, IP (?<peer>\S{1,50}) not found in allowlist|Invalid IP address \S{0,80} provided in `wsrep_allowlist`/
    hints: [not found in allowlist, provided in `wsrep_allowlist`]
    says: a member is not on the list of those that may join
    symptom: The new member times out.
    meaning: 'The list takes single addresses, no names or networks, and this one is missing. It is kept in a table: MariaDB reads the option wsrep_allowlist only when a cluster is founded, so a restart changes nothing.'
    now:
      - "On a running member: `SELECT * FROM mysql.wsrep_allowlist; INSERT INTO mysql.wsrep_allowlist (ip) VALUES ('ADDRESS');`"
      - 'Add the address to `wsrep_allowlist` in my.cnf of all members too: the next bootstrap fills the table anew from it'
    prevent: Extend the list before a member is added.
    source: codership/documentation galeracluster/source/documentation/system-tables.rst; MariaDB sql/wsrep_mysqld.cc
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Connection not allowed, IP 10.0.0.4 not found in allowlist.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Recovered allowlist from table'

  - id: galera.other-group
    severity: critical
    layer: database
    title: A member belongs to another cluster
    pattern: "/handshake failed, my group: '(?<mine>[^']*)', peer group: '(?<other>[^']*)'|handshake with .{1,120} failed: 'invalid group'/"
    hints: ["'invalid group'", 'handshake failed, my group']
    says: cluster names differ ({mine}{other})
    symptom: The member does not join.
    meaning: wsrep_cluster_name differs, or an address belongs to another cluster.
    now:
      - '`grep -r wsrep_cluster_name /etc/mysql` on all members'
    prevent: One template for all members.
    source: 'Galera: gcomm/src/gmcast_proto.cpp'
    audit: [DB03]
    matches:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: handshake with 77a1 tcp://10.0.0.1:4567 failed: 'invalid group'"
      - "2026-11-21 12:03:04 0 [Note] WSREP: handshake failed, my group: 'cloud', peer group: 'test'"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: handshake done'

  - id: galera.identity-twice
    severity: critical
    layer: database
    title: Two members have the same identity
    pattern: /A node with the same UUID already exists in the cluster/
    hints: [same UUID already exists]
    instead: [galera.gave-up]
    says: another member has the identity of this one
    symptom: This member stops.
    meaning: The data directory or the whole machine was cloned with gvwstate.dat; or the member came back with another address while the others still knew the old one.
    now:
      - '`systemctl start mariadb`: Galera has removed gvwstate.dat and takes a new identity'
    prevent: Leave gvwstate.dat out of copies and images.
    source: 'Galera: gcomm/src/gmcast_proto.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: exception from gcomm, backend must be restarted: A node with the same UUID already exists in the cluster. Removing gvwstate.dat file, this node will generate a new UUID when restarted. (FATAL)'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: (5a1b2c3d, 'tcp://0.0.0.0:4567') connection established to 6b2c3d4e tcp://10.0.0.12:4567"

  - id: galera.reason-lost
    severity: critical
    layer: database
    title: Galera fails to open its group, and hides the reason
    pattern: '/backend connection: 3: Failed to (?:set|read) thread schedparams/'
    hints: [thread schedparams]
    says: Galera fails at once while it opens its group
    symptom: This member does not start.
    meaning: '"No such process" is not the cause: the thread that connects had already ended with another error, which is lost. It came with a value in wsrep_provider_options that Galera refuses (30s for PT30S, evs.keepalive_period above a third of evs.suspect_timeout, pc.weight or gmcast.segment out of range) and with an address to listen on that this host lacks.'
    now:
      - '`hastack audit /etc/mysql` checks the options; `ip -br address` against wsrep_node_address and gmcast.listen_addr'
      - 'Start it again: it is a race, and another try may print the real error'
    prevent: Run `hastack audit /etc` before a restart.
    source: Galera gcs/src/gcs_gcomm.cpp; seen with Galera 26.4
    audit: [DB47, DC11]
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 3: Failed to set thread schedparams other:0: System error: 3 (No such process)'
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 3: Failed to read thread schedparams: System error: 3 (No such process)'
    nearMisses:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 110: failed to reach primary view'
