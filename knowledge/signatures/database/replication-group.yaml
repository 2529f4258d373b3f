# Group Replication and InnoDB Cluster of MySQL.

signatures:
  - id: database.group-down
    severity: warning
    layer: database
    title: An instance of InnoDB Cluster is not in its group
    pattern: /Cluster is inaccessible from this instance|MySQL InnoDB Cluster not healthy|not available through a session to a standalone instance \(metadata exists/
    hints:
      - Cluster is inaccessible from this instance
      - MySQL InnoDB Cluster not healthy
      - to a standalone instance (metadata exists
    says: an instance of InnoDB Cluster is not in its group
    symptom: If all say so, routers and services have no database.
    meaning: After all instances were down, Group Replication does not start by itself. One alone was expelled, or cannot reach the others.
    now:
      - 'On each: `SELECT member_host, member_state FROM performance_schema.replication_group_members; SELECT @@gtid_executed;`'
      - "Some are ONLINE: `cluster.rejoinInstance()`, or the charm's action `rejoin-instance`"
      - destructive: <<risk.bootstrap>>
        do: 'None is: `dba.rebootClusterFromCompleteOutage()`, or the action `reboot-cluster-from-complete-outage`, on the one with the most transactions; another loses writes'
    prevent: Restart one instance at a time.
    source: charm-mysql-innodb-cluster src/lib/charm/openstack/mysql_innodb_cluster.py; mysql-shell modules/adminapi/common/preconditions.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysql-innodb-cluster/0 blocked idle Cluster is inaccessible from this instance. Please check logs for details.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Unit is ready: Mode: R/W, Cluster is ONLINE'

  - id: database.group-without-quorum
    severity: critical
    layer: database
    title: InnoDB Cluster has no majority
    pattern: /There is no quorum to perform the operation|Cluster has no quorum and cannot process write|server is not able to reach a majority of members in the group/
    hints:
      - able to reach a majority of members
      - There is no quorum to perform the operation
      - Cluster has no quorum and cannot process write
    says: InnoDB Cluster has no majority
    symptom: Writes hang.
    meaning: Half of the instances or more vanished without leaving the group.
    now:
      - Bring them, or their network, back
      - "Only if they are surely off: `cluster.forceQuorumUsingPartitionOf('USER@HOST')`; if they still run, there are then two clusters with different data"
    prevent: Run three instances, on three hosts.
    source: mysql-shell modules/adminapi/common/preconditions.cc; mysql-shell modules/adminapi/mod_dba.cc
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin group_replication reported: 'This server is not able to reach a majority of members in the group.'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cluster has no quorum and cannot process write transactions: Group has no quorum'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cluster is ONLINE and can tolerate up to ONE failure.'

  - id: database.group-expelled
    severity: warning
    layer: database
    title: A member was put out of its replication group
    pattern: /Member was expelled from the group due to network failures/
    hints: [was expelled from the group]
    says: the group has expelled this member
    symptom: The member is in state ERROR and takes no writes; the others go on if they are a majority.
    meaning: 'The others did not hear it in time: the network was cut, or the member stood still under load, in swap or with a very large transaction.'
    now:
      - '`SELECT * FROM performance_schema.replication_group_members` on another member'
      - 'If it does not come back by itself: `STOP GROUP_REPLICATION; START GROUP_REPLICATION;`'
    prevent: Raise group_replication_member_expel_timeout on a network that stalls.
    source: 'MySQL: share/messages_to_error_log.txt'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin group_replication reported: 'Member was expelled from the group due to network failures, changing member status to ERROR.'"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Warning] Members joined the group: db2:3306'

  - id: database.group-not-joined
    severity: warning
    layer: database
    title: Group Replication does not start on an instance
    pattern: /not configured properly to be an active member|Units not allowed to replicate with this unit/
    hints: [not configured properly to be an active member, Units not allowed to replicate with this unit]
    says: Group Replication does not start on an instance
    symptom: The instance stays OFFLINE.
    meaning: Its error log says why. Usually the port of group_replication_local_address is closed, the address is not in group_replication_ip_allowlist, its host name leads to 127.0.1.1, or no group runs yet.
    now:
      - '`grep -i "group_replication" /var/log/mysql/error.log | tail`; `nc -vz PEER 33061` both ways'
      - Set `report_host`, and add the address to the allow list of all; the charm has the action `update-unit-acls`
    prevent: Run `dba.checkInstanceConfiguration()` first.
    source: mysql-shell unittest/scripts/auto/js_adminapi/scripts/ssl_auth_more.js; charm-mysql-innodb-cluster
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 3092 (HY000): The server is not configured properly to be an active member of the group. Please see more details on error log.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: This server is an active member of the group'

  - id: database.group-not-found
    severity: warning
    layer: database
    title: A member finds no replication group to join
    pattern: /Timeout on wait for view after joining group/
    hints: [wait for view after joining group]
    says: no group answers this member
    symptom: START GROUP_REPLICATION fails.
    meaning: 'No member runs the group: after a stop of all, the one with the newest data must found it again. Or group_replication_group_seeds is wrong, or a firewall, SELinux or group_replication_ip_allowlist keeps it from the port of the others.'
    now:
      - Check from here that the addresses of group_replication_group_seeds answer
      - 'Only if no member is ONLINE anywhere: start the newest with group_replication_bootstrap_group = ON, then set it OFF'
    prevent: Open the port of group_replication_local_address between all members.
    source: 'MySQL: share/messages_to_error_log.txt'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin group_replication reported: 'Timeout on wait for view after joining group'"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] Group membership changed to db1:3306

  - id: database.group-donor-refuses
    severity: warning
    layer: database
    title: A joining member cannot fetch data from its group
    pattern: /error when connecting to the donor server|number of retries when trying to connect to a donor reached/
    hints: [connecting to the donor server, connect to a donor reached]
    says: the member gets no connection to a donor of its group
    symptom: The member stays RECOVERING, then leaves.
    meaning: The account of the channel group_replication_recovery is missing or has another password; the names that the members report (report_host) do not resolve; or caching_sha2_password has neither TLS nor group_replication_recovery_get_public_key.
    now:
      - '`SELECT * FROM performance_schema.replication_connection_status\G` has the reason'
    prevent: Set report_host to an address that all members reach.
    source: 'MySQL: share/messages_to_error_log.txt'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin group_replication reported: 'There was an error when connecting to the donor server.'"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] Establishing group recovery connection with a possible donor. Attempt 1/10

  - id: database.group-settings-differ
    severity: warning
    layer: database
    title: A member does not fit its replication group
    pattern: /Member version is incompatible with the group|member configuration is not compatible with the group configuration|There is already a member with server_uuid/
    hints:
      - version is incompatible with the group
      - not compatible with the group configuration
      - already a member with server_uuid
    says: the group refuses this member for its release, its settings or its server_uuid
    symptom: The member leaves; the group goes on.
    meaning: 'Version: it is older than the members. Configuration: group_replication_single_primary_mode or its like differs. server_uuid: it was cloned with auto.cnf, or the group still counts its former run.'
    now:
      - Compare `SELECT @@version, @@server_uuid` and `SHOW VARIABLES LIKE "group_replication%"` with a member
    prevent: Give all members one release and one option file.
    source: 'GreatSQL/GreatSQL-Doc: deep-dive-mgr/deep-dive-mgr-10.md; MySQL: share/messages_to_error_log.txt'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin group_replication reported: 'Member version is incompatible with the group'"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] This server was declared online within the replication group.

  - id: database.group-member-differs
    severity: warning
    layer: database
    title: An instance has transactions that its cluster lacks
    pattern: /errant transactions that have not originated|errant transactions that did not originate|member has more executed transactions than those present|member contains transactions not present in the group/
    hints:
      - more executed transactions than
      - transactions not present in the group
      - errant transactions that have not originated
      - errant transactions that did not originate
    says: an instance has transactions that its cluster lacks
    symptom: It may not join.
    meaning: 'Something was written on it while it was outside: accounts that were made with the binary log on, or real data.'
    now:
      - "Dump it if those writes matter. Then add it with `recoveryMethod: 'clone'`, which replaces all its data"
    prevent: Keep super_read_only on outside the group.
    source: mysql-shell modules/adminapi/common/validations.cc; mysql-shell modules/adminapi/dba/reboot_cluster_from_complete_outage.cc
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin group_replication reported: 'This member has more executed transactions than those present in the group.'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: db2:3306 has 3 errant transactions that have not originated from the current PRIMARY (db1:3306)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: No errant transactions were found'
