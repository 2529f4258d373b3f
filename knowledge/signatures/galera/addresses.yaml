# Names, addresses and ports of Galera members and of garbd.

signatures:
  - id: galera.address-malformed
    severity: critical
    layer: database
    title: Galera cannot read one of its addresses
    pattern: '/(?:Invalid backend URI|Backend not supported): ?(?<address>\S*)|(?:WSREP: |: 22: )(?:Can''t parse port number from ''(?<port>[^'']{0,80})''|Invalid URI query part: ''(?<query>[^'']{0,80})'')/'
    hints:
      - Can't parse port number from
      - Invalid URI query part
      - Invalid backend URI
      - Backend not supported
    programs: /mariadb|mysql|galera|garb/i
    says: the address {address}{port}{query} is not understood
    symptom: The database does not start on this member.
    meaning: 'gcomm:// is missing or misspelt before the list of members. "port number": what follows a colon in wsrep_cluster_address or wsrep_node_address is no port. "query part": behind a ? belongs NAME=VALUE.'
    now:
      - '`my_print_defaults --mysqld | grep wsrep.cluster.address`'
      - Write `wsrep_cluster_address=gcomm://10.0.0.11,10.0.0.12,10.0.0.13`, with plain quotes or none
    prevent: The same line on all members.
    source: 'Galera: gcs/src/gcs_backend.cpp'
    matches:
      - "2026-12-27 12:43:02 0 [ERROR] WSREP: failed to create gcomm backend connection: 22: Can't parse port number from '456789'"
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Invalid backend URI: 10.0.0.11,10.0.0.12'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: gcomm: connecting to group 'openstack', peer '10.0.0.11:,10.0.0.12:'"

  - id: galera.no-such-name
    severity: warning
    layer: database
    title: Galera cannot resolve the name of a member
    pattern: /Failed to resolve (?:tcp|ssl):\/\/ ?(?<peer>[^:\s]+)|failed to resolve host '(?<host>[^']+)'/
    hints: [ailed to resolve]
    programs: /maria|mysql|galera|garb/i
    says: Galera cannot resolve {peer}{host}
    symptom: The member does not join, or forms a cluster of its own.
    meaning: A name in wsrep_cluster_address is unknown here or not yet in DNS, or a space stands behind a comma of the list and counts as part of the name.
    now:
      - '`getent hosts NAME`'
      - Write addresses into `wsrep_cluster_address`, or names into /etc/hosts of all members
      - 'Containers: a name resolves only while its container runs. In Kubernetes the headless service needs `publishNotReadyAddresses: true`'
    prevent: Addresses, not names.
    source: 'Galera: gcomm/src/gmcast.cpp'
    matches:
      - '2026-12-27 12:43:02 0 [Warning] WSREP: Failed to resolve tcp:// 192.0.2.13:4517'
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Failed to resolve tcp://ctl3:4567'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: resolved tcp://ctl3:4567'

  - id: galera.own-address-unknown
    severity: warning
    layer: database
    title: A member cannot tell its own address
    pattern: /Failed to guess (?:base node address|address to accept state transfer)|failed to guess address to accept state transfer/
    hints: [failed to guess address, 'Failed to guess ']
    says: this member does not know its own address
    symptom: The member cannot receive a state transfer and does not join.
    meaning: 'wsrep_node_address is not set, and the server finds no address by itself: the network was not up yet, or it runs in a container.'
    now:
      - Set `wsrep_node_address` to the address of this host in the network of the cluster; `systemctl restart mariadb`
    prevent: Set it on every member.
    source: 'MariaDB: sql/wsrep_mysqld.cc, sql/wsrep_sst.cc'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Could not prepare state transfer request: failed to guess address to accept state transfer at.'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Failed to guess address to accept state transfer. wsrep_sst_receive_address must be set manually.'
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Failed to guess base node address. Set it explicitly via wsrep_node_address.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Prepared IST receiver for 0-1207, listening at: tcp://10.0.0.11:4568'

  - id: galera.own-address-unreadable
    severity: warning
    layer: database
    title: A member cannot read its own address
    pattern: /Could not parse wsrep_(?:node|node_incoming|sst_receive)_address|Bad value for 'node_address'|Could not determine IST recei\w{1,4} address|Guessing address for incoming client connections failed/
    hints:
      - Could not parse wsrep_
      - Bad value for 'node_address'
      - Could not determine IST
      - incoming client connections failed
    says: a member cannot read its own address
    symptom: It does not start, or gets no copy of the data.
    meaning: 'wsrep_node_address is missing, or is a list, a URL, a placeholder or IPv6 without brackets. "Guessing address for incoming client connections failed" alone does no harm: that address is only shown in the status.'
    now:
      - 'Write one address of this host: `wsrep_node_address = 10.0.0.11`'
    prevent: Set it on every member.
    source: MariaDB sql/wsrep_mysqld.cc; Galera galera/src/replicator_smm_params.cpp; Galera galera/src/ist.cpp
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Could not parse wsrep_node_address : 10.0.0.1 10.0.0.2'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: wsrep_node_address is 10.0.0.1'

  - id: galera.own-address-skipped
    severity: info
    layer: database
    title: Galera passes over its own address
    pattern: /pointing to uuid \S{1,40} is blacklisted, skipping/
    hints: ['is blacklisted, skipping']
    noise: true
    says: ''
    symptom: None.
    meaning: The list of members names this member too, as it should; it does not connect to itself.
    now:
      - Nothing
    prevent: Nothing.
    source: 'Galera: gcomm/src/gmcast.cpp'
    matches:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: address 'tcp://10.0.0.1:4567' pointing to uuid 5f1e0c2a is blacklisted, skipping"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: declaring 5f1e0c2a at tcp://10.0.0.2:4567 stable'

  - id: galera.nobody-to-ask
    severity: critical
    layer: database
    title: Galera has no address to connect to
    pattern: /No address to connect \(FATAL\)/
    hints: [No address to connect]
    says: Galera has no address to connect to
    symptom: This member does not start.
    meaning: No name in wsrep_cluster_address resolves, often because the service starts before DNS; or the members are not separated by bare commas; or the list names only this host.
    now:
      - '`getent hosts NAME` for each; write `gcomm://A,B,C` without spaces'
      - 'At boot only: put the names into /etc/hosts, or order the unit after network-online.target'
      - destructive: <<risk.bootstrap>>
        do: 'Only in a cluster that never ran: its first member starts with `galera_new_cluster`'
    prevent: Write addresses into the list.
    source: 'Galera: gcomm/src/gmcast.cpp; https://github.com/mariadb-corporation/galera/issues/665'
    audit: [DB48]
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: failed to open gcomm backend connection: 131: No address to connect (FATAL)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: gcomm: connected'

  - id: galera.port-taken
    severity: critical
    layer: database
    title: Galera cannot open its port
    pattern: '/Failed to open backend connection: -98|asio error .*Address already in use|error while trying to listen .*Address already in use|(?:gcs connect failed: |Failed to open channel \S+ at \S+: -98 \()Address already in use|WSREP: (?:bind: )?Address already in use$|backend connection: 98: Failed to listen/i'
    hints:
      - '98: Failed to listen'
      - 'WSREP: bind: '
      - 'WSREP: Address already'
      - gcs connect failed
      - -98 (Address
      - 'ailed to open backend connection: -98'
      - Address already in use
    programs: /maria|mysql|galera|garb/i
    says: 'Galera cannot open its port: taken'
    symptom: The database does not start on this host.
    meaning: An old server still runs, or something else uses port 4567, such as garbd and a member on one host.
    now:
      - '`ss -ltnp | grep 4567`'
      - 'An old mariadbd: `systemctl stop mariadb`, wait until it is gone, then start'
    prevent: Never `kill -9` and start at once.
    source: 'Galera: gcs/src/gcs_core.cpp; errno(3): EADDRINUSE'
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 98: Failed to listen: bind: Address already in use: System error: 98 (Address already in use)'
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: gcs/src/gcs.c:gcs_open():1291: Failed to open channel 'c' at 'gcomm://': -98 (Address already in use)"
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: bind: Address already in use'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: gcs connect failed: Address already in use'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: ./gcs/src/gcs_core.cpp:gcs_core_open():221: Failed to open backend connection: -98 (Address already in use)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Failed to open backend connection: -110 (Connection timed out)'

  - id: galera.cannot-listen
    severity: critical
    layer: database
    title: Galera cannot listen on the address that it was given
    pattern: '/(?:error while trying to listen ''|Failed to open IST listener at )(?:tcp|ssl):\/\/(?<address>[^?''\s]{1,80}).{0,120}?(?<why>Cannot assign requested address|Permission denied|Host not found)|State (?:Transfer )?[Rr]equest preparation failed.{0,80}Cannot assign requested address|(?:gcs connect failed: |Failed to open (?:backend connection|channel \S+ at \S+): -(?:13|99) \(|WSREP: (?:bind: )?)(?:Permission denied|Cannot assign requested address)\)?$|backend connection: (?:13|99): Failed to listen/'
    hints:
      - ': Failed to listen'
      - 'WSREP: bind: '
      - gcs connect failed
      - -13 (Permission
      - -99 (Cannot
      - 'WSREP: Permission denied'
      - 'WSREP: Cannot assign'
      - error while trying to listen
      - Failed to open IST listener
      - equest preparation failed
    says: Galera cannot listen on {address} ({why})
    symptom: This member does not start, or does not join.
    meaning: '"Permission denied": mostly SELinux or AppArmor forbids the port. Else wsrep_node_address, ist.recv_addr or gmcast.listen_addr is not an address of this host: it was copied from another member, is a name that does not resolve, or the host is behind NAT or in a container.'
    now:
      - '`ip -br address`: write this host’s own address'
      - Behind NAT keep the outer one, and add `ist.recv_bind=INNER_ADDRESS` to wsrep_provider_options
      - 'SELinux: `semanage port -a -t mysqld_port_t -p tcp 4567`, also 4568 and 4444'
    prevent: Set the addresses for each host.
    source: https://github.com/mariadb-corporation/galera/issues/417; https://github.com/bitnami/bitnami-docker-mariadb-galera/issues/55
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 99: Failed to listen: bind: Cannot assign requested address'
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: gcs/src/gcs.c:gcs_open():1291: Failed to open channel 'c' at 'gcomm://': -13 (Permission denied)"
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: bind: Cannot assign requested address'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: gcs connect failed: Permission denied'
      - "2026-11-21 12:03:04 0 [Warning] WSREP: Failed to prepare for incremental state transfer: Failed to open IST listener at tcp://203.0.113.5:4568', asio error 'Cannot assign requested address': 99"
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: State Transfer Request preparation failed: bind: Cannot assign requested address Can't continue, aborting."
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: error while trying to listen 'tcp://0.0.0.0:4567?socket.non_blocking=1', asio error 'bind: Address already in use'"

  - id: galera.name-too-long
    severity: warning
    layer: database
    title: A name does not fit into the greeting between members of Galera
    pattern: '/handling gmcast protocol message failed:(?: ?$|\s{1,4}at \S{1,80}types\.hpp:String\(\)| : 90 )/'
    hints: [handling gmcast protocol message failed]
    says: Galera cannot write its greeting to another member
    symptom: The first member starts; every other gives up with "failed to reach primary view".
    meaning: wsrep_cluster_name has more than 32 bytes. The line below names types.hpp and String().
    now:
      - Write a shorter `wsrep_cluster_name` on all members, and start the cluster anew
    prevent: Run `hastack audit /etc` before a restart.
    source: Galera gcomm/src/gcomm/types.hpp, gmcast.cpp; seen with Galera 26.4
    audit: [DB41]
    matches:
      - '2026-12-27 12:43:02 0 [Warning] WSREP: handling gmcast protocol message failed: '
    nearMisses:
      - '2026-12-27 12:43:02 0 [Warning] WSREP: handling gmcast protocol message failed: invalid message type: 9'

  - id: galera.name-empty
    severity: critical
    layer: database
    title: The cluster of Galera has no name
    pattern: '/Group not defined in URL: (?:pc|gcomm):/'
    hints: [Group not defined in URL]
    says: wsrep_cluster_name is empty
    symptom: This member does not start.
    meaning: The option stands in a file without a value, as when a variable of a template was not set.
    now:
      - '`my_print_defaults --mysqld | grep cluster.name`; write the name that the other members have'
    prevent: Run `hastack audit /etc` before a restart.
    source: Galera gcomm/src/gmcast.cpp; seen with Galera 26.4
    audit: [DC13]
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 22: Group not defined in URL: pc://192.0.2.11:4517?gmcast.group='
    nearMisses:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 110: failed to reach primary view'

  - id: galera.arbitrator-not-set-up
    severity: warning
    layer: database
    title: The arbitrator of Galera has no settings
    pattern: /Garbd config \S+ is not configured yet|(?:List of GALERA_NODES|GALERA_GROUP name) is not configured/
    hints: [is not configured yet, GALERA_NODES is not configured, GALERA_GROUP name is not]
    says: garbd does not start without its settings
    symptom: 'Two members have no third vote: the loss of one stops the other.'
    meaning: /etc/default/garb or /etc/sysconfig/garb still has its line "REMOVE THIS AFTER CONFIGURATION", or lacks GALERA_NODES or GALERA_GROUP.
    now:
      - Remove that line; set `GALERA_NODES="A:4567,B:4567"` and `GALERA_GROUP` to the wsrep_cluster_name; restart it
    prevent: Check that wsrep_cluster_size counts the arbitrator.
    source: 'Galera: garb/files/garb-systemd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Garbd config /etc/default/garb is not configured yet'
      - 'Nov 21 12:03:04 ctl2 sh[812]: List of GALERA_NODES is not configured'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Starting garbd'

  - id: galera.arbitrator-arguments
    severity: warning
    layer: database
    title: garbd lacks its group or its address, or cannot reach them
    pattern: /Group (?:address|name) not specified|None of the nodes in \S.{0,200} is accessible|Failed to open '[^']{0,200}garb[^']{0,60}' for appending/
    hints: [Group address not specified, Group name not specified, None of the nodes in, "' for appending"]
    says: garbd lacks its group or its address, or cannot reach them
    symptom: 'The arbitrator does not start: its vote is missing.'
    meaning: GALERA_NODES or GALERA_GROUP is empty, no member answers at port 4567, or LOG_FILE is not writable for the user nobody.
    now:
      - 'In /etc/default/garb or /etc/sysconfig/garb: `GALERA_NODES="A:4567,B:4567"`, and the wsrep_cluster_name as GALERA_GROUP'
      - '`nc -vz A 4567`; remove LOG_FILE to log to syslog'
    prevent: Check that wsrep_cluster_size counts the arbitrator.
    source: Galera garb/garb_config.cpp; Galera 25.3.5 garb/files/garb.sh; Galera garb/garb_logger.cpp
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FATAL: Group address not specified: 22 (Invalid argument)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: INFO: Group address: gcomm://10.0.0.1'
