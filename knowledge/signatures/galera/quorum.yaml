# Galera dropping members and losing its primary component.

signatures:
  - id: galera.suspects-member
    severity: warning
    layer: database
    title: Galera suspects a member
    pattern: '/suspecting node: (?<peer>\S+)/'
    hints: [suspecting node]
    says: Galera suspects member {peer}
    symptom: 'Every write in the cloud hangs until the member answers or is dropped: 5 to 6.5 s with defaults.'
    meaning: 'Nothing came from it for evs.suspect_timeout: dead, frozen or cut off.'
    now:
      - 'On each member: `mariadb -e "show status like ''wsrep_cluster_%''"`'
      - 'On the suspected host: is it up, and does `mariadb -e "select 1"` answer?'
    prevent: Shorter evs.suspect_timeout together with evs.join_retrans_period and HAProxy's checks, from measurements; one writer.
    source: 'Galera: gcomm/src/evs_proto.cpp; measured: default stall 5.3-6.5 s'
    audit: [DB05, DB06]
    hastack: hastack drill --list
    matches:
      - '2026-11-21 12:03:04 0 [Note] WSREP: evs::proto(0a1b2c3d-8f4e, OPERATIONAL, view_id(REG,0a1b2c3d-8f4e,12)) suspecting node: 5e6f7a8b-9c0d'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: (0a1b2c3d, 'tcp://0.0.0.0:4567') connection established to 5e6f7a8b tcp://10.0.0.12:4567"

  - id: galera.dropped-member
    severity: info
    layer: database
    title: Galera dropped a member
    pattern: /forgetting [0-9a-f-]{8,} \((?:tcp|ssl):\/\/(?<peer>[^:)]+)/
    hints: ['forgetting ']
    says: Galera dropped {peer}
    symptom: Writes go on from here if a majority is left.
    meaning: 'The member is out of the view: it was stopped in order, or, with "suspecting node" before this line, it failed. It comes back by IST or, when too much has passed, by SST.'
    now:
      - If nobody stopped it, read its log and mend it; it rejoins with `systemctl start mariadb` there
      - '`mariadb -e "show status like ''wsrep_cluster_size''"` on another member, not on the one that returned'
    prevent: gcache.size large enough for the length of a repair.
    source: 'Galera: gcomm/src/gmcast.cpp; seen with MariaDB 11.8'
    audit: [DB11]
    matches:
      - '2026-11-21 12:03:04 0 [Note] WSREP: forgetting 5e6f7a8b-9c0d (tcp://10.0.0.12:4567)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: declaring 5e6f7a8b at tcp://10.0.0.12:4567 stable'

  - id: galera.evicted
    severity: critical
    layer: database
    title: A member was shut out for good
    pattern: /this node has been evicted out of (?:the )?(?:group|cluster)|(?:WSREP|gcomm|evs::).{0,200}node evicted/i
    hints: [evicted]
    programs: /mariadb|mysql|galera/i
    says: this member was shut out of the cluster
    symptom: It does not come back by itself.
    meaning: evs.auto_evict is on and the others saw it fail again and again.
    now:
      - Mend its network first
      - '`systemctl restart mariadb` there'
    prevent: A network without losses between members.
    source: 'Galera manual: auto-eviction'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: this node has been evicted out of the cluster, gcomm backend restart is required'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z kubelet: pod on node evicted'
      - '2026-11-21 12:03:04 0 [Note] WSREP: node joined the cluster'

  - id: galera.install-timeout
    severity: warning
    layer: database
    title: Galera members could not agree on a view
    pattern: /install timer expired|no install message received/
    hints: [install timer expired, no install message received]
    says: members could not agree on the membership
    symptom: Writes stall for longer; in the worst case all members become non-primary.
    meaning: A member answers some and not others, or timers are too tight for the load. Where small packets pass and large ones do not, the MTU of a link or a tunnel is too low.
    now:
      - '`ping` and `mtr` between all pairs of members; look for one-way loss. `ping -M do -s 1472 PEER` tries packets of 1500 bytes'
    prevent: evs.install_timeout in proportion to suspect_timeout.
    source: 'Galera: gcomm/src/evs_proto.cpp; MariaDB: MDEV-38920'
    audit: [DB06]
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: evs::proto(0a1b, GATHER, view_id(REG,0a1b,309)) install timer expired'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: install message sent'

  - id: galera.gave-up
    severity: critical
    layer: database
    title: A member of Galera gives up its group
    pattern: /exception from gcomm, backend must be restarted|failed to form singleton view/
    hints: [backend must be restarted, failed to form singleton view]
    says: Galera gives up its link to the group
    symptom: This member refuses queries until it is restarted.
    meaning: 'Mostly members came and went faster than they could agree: the network loses packets, or a host stands still from swapping, a snapshot or a backup.'
    now:
      - Restart this member while another one is Primary
      - '`ping` between all pairs, and `vmstat 1 5` on each'
    prevent: Give the cluster a steady network.
    source: 'Galera: gcs/src/gcs_gcomm.cpp, gcomm/src/evs_proto.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: exception from gcomm, backend must be restarted: evs::proto(1a2b) failed to form singleton view after exceeding max_install_timeouts 3, giving up (FATAL)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: gcomm: closing backend'

  - id: galera.non-primary
    severity: critical
    layer: database
    title: A member of Galera has no quorum
    pattern: '/Received NON-PRIMARY|New COMPONENT: primary = no|view\(view_id\(NON_PRIM/'
    # A member says so of itself whenever it leaves or comes.
    after:
      hints:
        - Normal shutdown
        - Shutdown replication
        - 'gcomm: connecting to group'
        - Closing send monitor
        - 'gcomm: terminating thread'
      seconds: 15
    hints: [Received NON-PRIMARY, primary = no, view_id(NON_PRIM]
    says: Galera lost quorum here (non-primary)
    ends:
      pattern: '/New COMPONENT: primary = yes|view\(view_id\(PRIM/'
      hints: [primary = yes, view_id(PRIM]
    symptom: This member refuses queries with error 1047. If all members are so, no service can read or write.
    meaning: 'This member has lost the majority, or has not found one since its start: the others crashed, or the network between them failed. Of two members, the one that is left has none: add a third or garbd. A member that is stopped in order writes the same lines, with SELF-LEAVE behind them: that is harmless.'
    now:
      - '`mariadb -e "show status like ''wsrep_cluster_status''"` on every member: if one is Primary, mend the network of this one and wait'
      - 'After a few seconds the log may say "re-bootstrapping prim": it healed'
      - destructive: <<risk.split-brain>>
        do: 'Only if none is Primary, and every member that you cannot ask is surely off: on the one with the highest `wsrep_last_committed`: `SET GLOBAL wsrep_provider_options="pc.bootstrap=YES"` (refused with error 1210: `SET GLOBAL wsrep_provider_pc_bootstrap=ON`)'
    prevent: Three members in three failure domains; do not shorten evs timers below what the load allows (short timers gave non-primary storms on rejoin in 8 of 59 tries).
    source: 'Galera: gcs/src/gcs.cpp; Galera manual: Node failure and recovery; measured'
    audit: [DB02, DB06]
    hastack: hastack status
    matches:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Received NON-PRIMARY.'
      - '2026-11-21 12:03:04 0 [Note] WSREP: New COMPONENT: primary = no, bootstrap = no, my_idx = 0, memb_num = 1'
    nearMisses:
      - |-
        2026-11-21 12:03:04 0 [Note] WSREP: gcomm: terminating thread
        2026-11-21 12:03:04 0 [Note] WSREP: view(view_id(NON_PRIM,8b2c,4) memb {
      - '2026-11-21 12:03:04 0 [Note] WSREP: New COMPONENT: primary = yes, bootstrap = no, my_idx = 0, memb_num = 3'
      - |-
        2026-11-21 12:03:02 0 [Note] /usr/sbin/mariadbd (initiated by: unknown): Normal shutdown
        2026-11-21 12:03:04 0 [Note] WSREP: New COMPONENT: primary = no, bootstrap = no, my_idx = 0, memb_num = 1
        2026-11-21 12:03:04 0 [Note] WSREP: Received NON-PRIMARY.

  - id: galera.incomplete-quorum
    severity: warning
    layer: database
    title: No member holds the whole state
    pattern: '/Quorum: No node with complete state/'
    hints: [No node with complete state]
    says: no Galera member holds a complete state
    symptom: The database stays down.
    meaning: None of the members that met is in a primary component with all data. This is usual for a moment after a split of the network. If it lasts, all were down or interrupted in a state transfer.
    now:
      - '"re-merge of primary" follows, or a member has `wsrep_cluster_status` Primary: it has healed, do nothing'
      - <<galera.bootstrap>>
    prevent: One member at a time; never restart a donor.
    source: 'Galera: gcs/src/gcs_state_msg.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Quorum: No node with complete state:'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Quorum results:'

  - id: galera.rebootstrapped
    severity: info
    layer: database
    title: Galera formed its quorum again by itself
    pattern: /re-bootstrapping prim from partitioned components/
    hints: [re-bootstrapping prim]
    says: Galera is primary again
    symptom: Writes work again.
    meaning: All members of the last primary component met again.
    now:
      - Nothing; see what split them
    prevent: See galera.non-primary.
    source: 'Galera: gcomm/src/pc_proto.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [Note] WSREP: re-bootstrapping prim from partitioned components'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Bootstrapping'

  - id: galera.two-primaries
    severity: critical
    layer: database
    title: Members of Galera have different histories
    pattern: '/conflicting prims|Reversing history: -?\d+ -> -?\d+|is greater than group seqno \(-?\d+\): states diverged|Quorum impossible: conflicting group UUIDs|last prims not consistent/'
    hints:
      - last prims not consistent
      - states diverged
      - conflicting group UUIDs
      - conflicting prims
      - Reversing history
    instead: [galera.gave-up]
    says: this member and the cluster have different histories
    symptom: The member stops. Writes may exist on one side only.
    meaning: 'Mostly the cluster was bootstrapped twice, or from a member that was behind: galera_new_cluster, pc.bootstrap or an empty gcomm:// on the wrong host. pc.ignore_sb also lets both halves go on.'
    now:
      - 'Start nothing yet. Copy /var/lib/mysql of the stopped member: it may hold the newest writes'
      - 'Choose the side to keep: `mariadb -e "show status like ''wsrep_last_committed''"` on running members, `sudo -u mysql mysqld --wsrep-recover` on stopped ones. The higher number only counts more writes: each side may hold some that the other lacks, so keep the one that the services wrote to'
      - destructive: <<risk.member>>
        do: 'Only on a member of the losing side, while the other side is Primary: `systemctl stop mariadb; mv /var/lib/mysql /var/lib/mysql.old; install -d -o mysql -g mysql /var/lib/mysql; systemctl start mariadb`. What only it had written is then in the old directory alone'
    prevent: Bootstrap once, on the member with the highest position, and only when all are down.
    source: 'Galera: gcomm/src/pc_proto.cpp, gcs/src/gcs_group.cpp'
    matches:
      - '2026-11-21  3:14:42 0 [ERROR] WSREP: failed to open gcomm backend connection: 131: d1c3f7de-ab71 last prims not consistent (FATAL)'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Local state seqno (200) is greater than group seqno (100): states diverged. Aborting to avoid potential data loss.'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: exception from gcomm, backend must be restarted: 5a1b2c3d aborting due to conflicting prims: older overrides (FATAL)'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: gcs/src/gcs_group.cpp:group_post_state_exchange():434: Reversing history: 1207 -> 1190, this member has applied 17 more events than the primary component.Data loss is possible. Must abort.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: promote to primary component'

  - id: galera.split-ignored
    severity: warning
    layer: database
    title: A member goes on though it has no majority
    pattern: /Ignoring possible split-brain \(allowed by configuration\)|Ignoring lack of quorum \(allowed by configuration\)/
    hints:
      - Ignoring possible split-brain (allowed by configuration)
      - Ignoring lack of quorum (allowed by configuration)
    says: a member goes on though it has no majority
    symptom: Both sides may take writes, and then have different data.
    meaning: pc.ignore_sb or pc.ignore_quorum is set, and members lost each other.
    now:
      - 'Let only one side take writes now. Dump the other before it joins again: it loses its own changes'
      - Remove the option; two members need a third, or garbd
    prevent: Run three members.
    source: Galera gcomm/src/pc_proto.cpp
    audit: [DB23]
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Ignoring possible split-brain (allowed by configuration) from view:'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: pc.ignore_sb = false'

  - id: galera.alone
    severity: info
    layer: database
    title: A cluster of Galera has one member
    pattern: /wsrep_cluster_size[ |\t]+1(?![\d.])/
    hints: [wsrep_cluster_size]
    says: wsrep_cluster_size is 1
    symptom: None after a bootstrap. If each member says so, they share no data.
    meaning: 'The others have not joined (port 4567, another wsrep_cluster_name), or each founded a cluster of its own: by `galera_new_cluster` or an empty `gcomm://` on more than one.'
    now:
      - destructive: <<risk.member>>
        do: Compare wsrep_cluster_state_uuid on all. Keep one; dump the others, for they lose their own data. Then list all members in their wsrep_cluster_address, and restart them as usual
    prevent: Bootstrap one member, once.
    source: 'Galera manual: Starting the cluster'
    audit: [DB04]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_cluster_size | 1     |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_cluster_size | 13    |'

  - id: galera.replica-member-dropped
    severity: warning
    layer: database
    title: A member that is also a replica lost its cluster
    pattern: /Node has dropped from cluster/
    hints: [Node has dropped from cluster]
    says: a member that is also a replica lost its cluster
    symptom: Replication from the other site stops.
    meaning: The replica's thread ends when its member is not in a primary component.
    now:
      - 'When the member is Synced: `START SLAVE;`'
    prevent: Set `wsrep_restart_slave = ON`.
    source: MariaDB sql/slave.cc
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] Slave SQL: Node has dropped from cluster, Error_code: 1047'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Node has joined the cluster'
