# Founding a Galera cluster, or starting it after all members were down.

signatures:
  - id: galera.no-primary-view
    severity: critical
    layer: database
    title: The database cannot find a cluster to join
    pattern: '/failed to reach primary view|no nodes coming from prim view|failed to open gcomm backend connection(?!: (?:3|13|22|34|98|99|131):)|Failed to open (?:backend connection|channel \S+ at \S+): -110|failed to establish connection with cluster \(reason: 7\)|wsrep::connect\([^)]*\) failed|Exception in creating receive loop: Failed to open connection to group|gcs connect failed: (?:Connection|Operation) timed out/i'
    hints:
      - gcs connect failed
      - establish connection with cluster
      - failed to reach primary view
      - no nodes coming from prim
      - No nodes coming from prim
      - failed to open gcomm backend
      - 'Failed to open '
      - wsrep::connect(
      - Failed to open connection to group
    says: the database found no cluster to join (no primary component)
    ends:
      pattern: '/New COMPONENT: primary = yes|view\(view_id\(PRIM/'
      hints: [primary = yes, view_id(PRIM]
    symptom: The database stays down or hangs in "activating"; with all members like this the cloud is down until a human acts.
    meaning: 'Nobody it knows is in a primary component: all members were down and none was bootstrapped (a new cluster too needs `galera_new_cluster` on its first member), or a firewall, SELinux or a wrong wsrep_cluster_address keeps it from port 4567 of the others. Another wsrep_cluster_name, port 3306 in the list, TLS on one side only, or a wsrep_allowlist without this host looks the same here.'
    now:
      - 'Is any member Primary? Then check the network to its port 4567: `nc -vz PEER 4567`'
      - <<galera.bootstrap>>
    prevent: Do not rely on pc.recovery alone (it formed a cluster by itself in 1 of 3 power cuts); have a rehearsed recovery.
    source: 'Galera: gcomm/src/pc_proto.cpp; measured: recovery after a total outage'
    hastack: hastack rehearse
    # These say why the member failed; the lines after them only repeat that it did.
    after:
      hints:
        - 'invalid UUID: 00000000'
        - thread schedparams
        - failed to create gcomm backend
        - 'Failed to listen: '
        - Group not defined in URL
        - does not specify supported protocol
        - No address to connect
        - "' for parameter '"
        - ' is out of range ['
        - non-standard exception
        - error while trying to listen
        - safe to bootstrap
        - Invalid backend URI
        - Backend not supported
      seconds: 2
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: gcs connect failed: Operation timed out'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: gcs connect failed: Connection timed out'
      - '2026-11-21  3:03:04 0 [ERROR] WSREP: failed to open gcomm backend connection: 110: failed to reach primary view (pc.wait_prim_timeout): 110 (Connection timed out)'
      - '2026-11-21 12:03:04 0 [Warning] WSREP: no nodes coming from prim view, prim not possible'
    nearMisses:
      - |-
        2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 3: Failed to set thread schedparams other:0: System error: 3 (No such process)
        2026-12-27 12:43:02 0 [ERROR] WSREP: wsrep::connect(gcomm://192.0.2.11:4517) failed: 7
      - |-
        2026-12-27 12:43:02 0 [ERROR] WSREP: failed to open gcomm backend connection: 98: Failed to listen: bind: Address already in use: System error: 98 (Address already in use)
        2026-12-27 12:43:02 0 [ERROR] WSREP: wsrep::connect(gcomm://192.0.2.11:4517) failed: 7
      - |-
        2026-11-21 12:03:04 0 [ERROR] WSREP: Invalid backend URI: a,b
        2026-11-21 12:03:04 0 [ERROR] WSREP: wsrep::connect(a,b) failed: 7
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: failed to open gcomm backend connection: 131: invalid UUID: 00000000 (FATAL)'
      - '2026-11-21 12:03:04 0 [Note] WSREP: gcomm: connected'

  - id: galera.waits-for-members
    severity: critical
    layer: database
    title: A member waits for the rest of its cluster
    pattern: /No nodes coming from primary view/
    hints: [No nodes coming from primary view]
    # Without a saved view it gives up after 33 s (pc.announce_timeout, pc.wait_prim_timeout): galera.no-primary-view.
    after:
      hints: [restore pc from disk failed, skip pc recovery]
      seconds: 35
    vague: true
    says: Galera finds no primary component and waits for the other members
    ends:
      pattern: '/New COMPONENT: primary = yes|view\(view_id\(PRIM/'
      hints: [primary = yes, view_id(PRIM]
    symptom: The start hangs without an error, and this member answers no queries.
    meaning: 'Mostly all members crashed or lost power, and not all are back. They form the cluster again when every member of the last primary component is there: a majority is not enough. Else this member cannot reach those that run.'
    now:
      - Start the missing members; `nc -vz PEER 4567` for those that run
      - <<galera.bootstrap>>
    prevent: Three members in three failure domains, and a rehearsed recovery.
    source: 'Seen with Galera 26.4.23: three members killed, two started again'
    matches:
      - |-
        2026-11-21  3:15:39 0 [Note] WSREP: restore pc from disk successfully
        2026-11-21  3:15:40 0 [Note] WSREP: No nodes coming from primary view, primary view is not possible
    nearMisses:
      - |-
        2026-11-21  3:13:36 0 [Note] WSREP: restore pc from disk failed
        2026-11-21  3:13:37 0 [Note] WSREP: No nodes coming from primary view, primary view is not possible

  - id: galera.no-url-reachable
    severity: critical
    layer: database
    title: No member in wsrep_urls answers
    pattern: /none of the URLs in '.{0,500}' is reachable/
    hints: [none of the URLs in]
    says: no member in wsrep_urls answers
    symptom: The database does not start.
    meaning: mysqld_safe tries each address of this old option at port 4567. No member runs, or a firewall is between them.
    now:
      - Write `wsrep_cluster_address` in its place
      - destructive: <<risk.bootstrap>>
        do: 'Only if no member runs: start the one with the newest data with `--wsrep-new-cluster`'
    prevent: Do not end a list of members with an empty gcomm://.
    source: MariaDB scripts/mysqld_safe.sh
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqld_safe ERROR: none of the URLs in 'gcomm://a:4567' is reachable."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: One of the URLs is reachable'

  - id: galera.not-safe-to-bootstrap
    severity: warning
    layer: database
    title: Galera refuses to bootstrap from this member
    pattern: /not (?:be )?safe to bootstrap (?:the cluster )?f(?:ro|or)m this node|To force cluster bootstrap with this node/
    hints: [To force cluster bootstrap, safe to bootstrap]
    says: 'bootstrap refused: another member may hold newer data'
    symptom: The database stays down.
    meaning: 'This member was not the last to leave, or all were cut off at once, as by a power failure. Forcing it blindly loses writes. While others run, it must not bootstrap at all: take `--wsrep-new-cluster`, an empty gcomm:// or the bootstrap variable of the container away.'
    now:
      - <<galera.bootstrap>>
    tested: galera_recovery and the bootstrap step, on three twins (test/real/apply.test.ts)
    prevent: A recovery that compares all members.
    source: 'Galera: galera/src/replicator_smm.cpp; measured: bootstrapping the first-stopped member lost 125-128 acknowledged rows in seconds'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: To force cluster bootstrap with this node, edit the grastate.dat file manually'
      - '2026-11-21  3:03:04 0 [ERROR] WSREP: It may not be safe to bootstrap the cluster from this node. It was not the last one to leave the cluster'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: safe_to_bootstrap: 1'

  - id: galera.state-file-shown
    severity: info
    layer: database
    title: grastate.dat does not allow a bootstrap
    pattern: '/^\s{0,8}safe_to_bootstrap: {1,4}0\s{0,4}$/'
    hints: ['safe_to_bootstrap: ']
    says: 'grastate.dat has safe_to_bootstrap: 0'
    symptom: None while the cluster runs. When all members are down, none of them starts.
    meaning: With seqno -1 this is normal for a running member, and what a crash leaves. After all were down, one must be bootstrapped by hand.
    now:
      - With all stopped, `galera_recovery` on each shows its position
      - destructive: <<risk.bootstrap>>
        do: 'Only on the highest: set `safe_to_bootstrap: 1`, `galera_new_cluster`; then start the others'
    prevent: Stop members one after another.
    source: https://www.workswiththeweb.com/sql/2024/10/04/percona-xtradb-crash-recovery/
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: safe_to_bootstrap: 0'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Found saved state: 5ee99582-bb8d-11e2-b8e3-23de375c1d30:-1, safe_to_bootstrap: 0'

  - id: galera.founded-another-way
    severity: warning
    layer: database
    title: This server founds a cluster with another command
    pattern: '/galera_new_cluster: (?:command )?not found|[Uu]nit (?:mariadb|mysql)@bootstrap\.service (?:not found|could not be found|failed to load)/'
    hints: ['galera_new_cluster:', '@bootstrap.service']
    says: this server founds a cluster with another command
    symptom: The first member is not started.
    meaning: galera_new_cluster is of MariaDB from 10.1 under systemd. Percona has a unit of its own, and older servers take an option.
    now:
      - destructive: <<risk.bootstrap>>
        do: 'Only if no member runs, and on the one with the newest data: MariaDB `galera_new_cluster`; Percona `systemctl start mysql@bootstrap`; without systemd `service mysql start --wsrep-new-cluster`'
      - On Red Hat the script comes with mariadb-server-galera
    prevent: Follow the manual of your server.
    source: MariaDB support-files/use_galera_new_cluster.conf, scripts/galera_new_cluster.sh; percona/pxc-docs
    instead: [system.program-missing]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: bash: galera_new_cluster: command not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Started mysql@bootstrap.service'

  - id: galera.bootstrap-unit-runs
    severity: warning
    layer: database
    title: The member still runs under its bootstrap unit
    pattern: /PXC is in bootstrap mode/
    hints: [PXC is in bootstrap mode]
    says: mysql@bootstrap is active, so mysql does not start
    symptom: The usual unit neither starts nor stops the server.
    meaning: The first member was started by mysql@bootstrap, and only one of the two units can run.
    now:
      - 'When another member is Synced: `systemctl stop mysql@bootstrap; systemctl start mysql`'
    prevent: Change the unit as the last step of a bootstrap.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WARNING: PXC is in bootstrap mode. To switch to normal operation, first stop the mysql@bootstrap.service then start the mysql service.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Bootstrapping PXC'

  - id: galera.held-after-reboot
    severity: critical
    layer: database
    title: Percona does not start a member that crashed
    pattern: /Node has been rebooted, .{0,120}has not been started automatically|grastate\.dat is missing after reboot/
    hints: [has not been started automatically, is missing after reboot]
    says: the start script holds the member back after a reboot
    symptom: This member stays down.
    meaning: It was not stopped in order, so grastate.dat has seqno -1. In the first five minutes after a boot the script then refuses on purpose.
    now:
      - 'Another member is Primary: after those minutes, `systemctl start mysql`'
      - 'All are down: on every member, copy /var/lib/mysql, then run `sudo -u mysql mysqld --wsrep-recover` and note the recovered UUID:SEQNO. The UUIDs must match; a member that you cannot reach may be the newest'
      - destructive: <<risk.bootstrap>>
        do: 'Only on the member with the highest SEQNO: set `safe_to_bootstrap: 1` in grastate.dat, `systemctl start mysql@bootstrap`; then start the others, one at a time'
    prevent: Stop the database before a reboot.
    source: https://forums.percona.com/t/forced-reboot-a-node-and-doesnt-start-automatically/40217
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WARNING: Node has been rebooted, /var/lib/mysql/grastate.dat: seqno = -1, mysql service has not been started automatically'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Node has been rebooted'

  - id: galera.operator-sees-crash
    severity: critical
    layer: database
    title: All pods of Percona's cluster were down at once
    pattern: /situation of a full PXC cluster crash|FULL_PXC_CLUSTER_CRASH/
    hints: [situation of a full PXC cluster crash, FULL_PXC_CLUSTER_CRASH]
    says: All pods of Percona's cluster were down at once
    symptom: No pod serves.
    meaning: Each pod waits until one is told to found the cluster. With autoRecovery the operator does that once all pods are up.
    now:
      - Bring all pods to Running, and compare the seqno in their logs
      - destructive: <<risk.bootstrap>>
        do: 'Without autoRecovery: run the `kubectl exec` of the log in the pod with the highest; a lower one loses writes'
    prevent: Spread the pods over nodes, and drain one node at a time.
    source: percona-xtradb-cluster-operator build/pxc-entrypoint.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: You have the situation of a full PXC cluster crash. In order to restore your PXC cluster, please check the log'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cluster is not in a crash state'

  - id: galera.charm-waits
    severity: warning
    layer: database
    title: The charm percona-cluster has no cluster
    pattern: '/Insufficient peers to bootstrap cluster|MySQL is down\. Sequence Number: -?\d{1,20}\. Safe To Bootstrap/'
    hints: [Insufficient peers to bootstrap, MySQL is down. Sequence Number]
    says: the charm percona-cluster has no cluster
    symptom: The units are blocked.
    meaning: There are fewer units than min-cluster-size. Or all were stopped, and none founds the cluster by itself.
    now:
      - 'Too few: add units, or lower `min-cluster-size`'
      - destructive: <<risk.bootstrap>>
        do: 'All down: run the action `bootstrap-pxc` on the unit with the highest sequence number (a lower one loses writes), then `notify-bootstrapped` on another'
    prevent: Restart one unit at a time.
    source: charm-percona-cluster hooks/percona_utils.py
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: percona-cluster/0 blocked idle MySQL is down. Sequence Number: 4711. Safe To Bootstrap: 0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: percona-cluster/0 active idle Unit is ready'

  - id: galera.playbook-refuses
    severity: warning
    layer: database
    title: OpenStack-Ansible does not touch the database cluster
    pattern: /The cluster may be broken, |The galera_cluster_name variable does not match|To install a new major version of mariadb-galera-server/
    hints:
      - 'The cluster may be broken, '
      - galera_cluster_name variable does not
      - new major version of mariadb-galera
    says: the role for Galera stops at its check
    symptom: The playbook stops; the database is as it was.
    meaning: A member is not Synced or refuses root, as after a first run that broke off; or galera_cluster_name was changed; or the role brings a newer MariaDB.
    now:
      - '`mariadb -e "show status like ''wsrep_local_state_comment''"` on each; start or bootstrap the cluster first'
      - 'Only for a new cluster without data, as it skips the check: `-e galera_ignore_cluster_state=true`. An upgrade: `-e galera_upgrade=true`'
    prevent: Check the cluster before each run.
    source: 'openstack-ansible-galera_server: tasks'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "The cluster may be broken, the cluster state is not known to be good."}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The cluster is healthy'
