# Applying writes in Galera: conflicts, flow control and inconsistency.

signatures:
  - id: galera.write-not-sent
    severity: warning
    layer: database
    title: A member could not send a write to its cluster
    pattern: '/WSREP replication failed\. Check your wsrep connection state|Got error 6 (?:"[^"]{1,40}" )?during COMMIT|TO isolation failed for: .{0,400}Check (?:your )?wsrep connection state|Send action \{[^}]{1,80}\} returned -107/'
    hints: [TO isolation failed for, '} returned -107', WSREP replication failed. Check, Got error 6]
    says: a member could not send a write to its cluster
    symptom: The statement fails, and is taken back.
    meaning: The member lost its quorum or its link at that moment, or is being stopped.
    now:
      - "`SHOW STATUS LIKE 'wsrep_cluster_status';` there, and its log at that time; try again when it is Primary"
    prevent: Let the load balancer ask clustercheck.
    source: MariaDB sql/wsrep_mysqld.cc; MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: Send action {(nil), 328, TORDERED} returned -107 (Transport endpoint is not connected)'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1180 (HY000): Got error 6 "No such device or address" during COMMIT'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Got error 6 from the table handler'

  - id: galera.lock-conflict
    severity: info
    layer: database
    title: Changes of two members met on one row
    noise: true
    pattern: /cluster conflict due to (?:certification failure|high priority abort)|BF-BF X lock conflict|BF-abort(?:ing|ed)/
    hints: [cluster conflict due to, BF-BF X lock conflict, BF-abort]
    says: ''
    symptom: 'None: the service tries again.'
    meaning: With several writers this happens. wsrep_debug or wsrep_log_conflicts writes it.
    now:
      - 'Nothing; many of them: one writer behind the load balancer'
    prevent: One writer at a time.
    source: 'MariaDB manual: wsrep_log_conflicts'
    matches:
      - '2026-11-21 12:03:04 0 [Note] WSREP: cluster conflict due to high priority abort for threads:'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: no conflict'

  - id: galera.writes-held
    severity: warning
    layer: database
    title: Writes wait in Galera
    pattern: '/wsrep_flow_control_paused[ |\t]+(?:0\.[3-9]|1(?:\.0+)?(?![\d.]))|(?:WSREP: |InnoDB: |^)BF lock wait long|\| +\d{3,9} \| (?:wsrep in pre-commit stage|Waiting for certification|Waiting to execute in isolation|Preparing for TO isolation)|Failed to report last committed \S+ -(?:4|110) /'
    hints:
      - wsrep_flow_control_paused
      - BF lock wait long
      - wsrep in pre-commit stage
      - Waiting for certification
      - Waiting to execute in isolation
      - Preparing for TO isolation
      - Failed to report last committed
    says: Writes wait in Galera
    symptom: Writes hang on all members, while all look Synced.
    meaning: 'Mostly one member does not keep up, and flow control stops the rest: its disk is slow or full, a backup holds a lock, an ALTER TABLE runs, or it applies a large change to a table without a primary key.'
    now:
      - "`SHOW STATUS LIKE 'wsrep_local_recv_queue'` on all: the one with the long queue is the cause. There `SHOW PROCESSLIST` and `df -h`"
      - Stop that member only if the rest keep a majority and no ALTER TABLE runs; more `wsrep_slave_threads` help a slow one
    prevent: Write to one member, and give every table a primary key.
    source: https://github.com/mariadb-corporation/galera/issues/164; https://github.com/mariadb-corporation/mysql-wsrep/issues/251; https://github.com/bitnami/charts/issues/22091
    matches:
      - |
        2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] BF lock wait long for trx:0x1a2b
        2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] BF lock wait long for trx:0x1a2b
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_flow_control_paused | 0.84 |'
      - '2026-11-21 12:03:04 0 [Note] InnoDB: WSREP: BF lock wait long for trx:0x1f query: UPDATE services'
      - 'Nov 21 12:03:04 ctl2 sh[812]: | 41 | nova | 10.0.0.11:4711 | nova | Query |  420 | Waiting for certification | COMMIT |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_flow_control_paused | 0.002 |'
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_flow_control_paused_ns | 1 |'
      - 'Nov 21 12:03:04 ctl2 sh[812]: | 41 | nova | 10.0.0.11:4711 | nova | Query | 0 | Waiting for certification | COMMIT |'

  - id: galera.queue-long
    severity: warning
    layer: database
    title: A member is far behind in applying changes
    pattern: /wsrep_local_recv_queue(?:_avg)?[ |\t]{1,60}(?<length>\d{3,12})/
    hints: [wsrep_local_recv_queue]
    says: '{length} changes wait on this member'
    symptom: Writes on all members stall, or reads here are old.
    meaning: Its disk is slower, it applies with one thread, or a table has no primary key. A donor or a member that just joined catches up by itself.
    now:
      - '`SHOW PROCESSLIST;` and `iostat -x 1` there'
      - Raise `wsrep_slave_threads` to the number of cores; give each table a primary key
    prevent: Give all members the same hardware.
    source: Galera 25.3.5 docs/source/detectingaslownode.rst
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_local_recv_queue | 48211 |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_local_recv_queue_avg | 0.012000 |'

  - id: galera.paused-for-backup
    severity: warning
    layer: database
    title: A member refuses a change of tables while it is locked for a backup
    pattern: '/Aborting TOI: Replication paused on node for FTWRL/'
    hints: ['Aborting TOI: Replication paused']
    says: 'a change of tables is refused: this member is locked for a backup'
    symptom: This statement was refused; the server runs.
    meaning: 'A session holds FLUSH TABLES WITH READ LOCK or BACKUP STAGE on this member: a dump, a backup, a state transfer, or this session itself.'
    now:
      - '`UNLOCK TABLES;` if it is yours; else wait for the backup and run the statement again'
    prevent: Run no `db sync` during a backup.
    source: MariaDB sql/wsrep_mysqld.cc; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR 1047 (08S01) at line 1: Aborting TOI: Replication paused on node for FTWRL/BACKUP STAGE.'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR 1047 (08S01) at line 1: WSREP has not yet prepared node for application use'

  - id: galera.apply-failed
    severity: critical
    layer: database
    title: A server could not apply a change of another
    pattern: '/Failed to apply (?:trx|write set|app buffer)|(?<!Last_(?:SQL_)?Error: )Could not execute (?<event>\w+) event on table (?<table>[\w.]+);(?!.{0,400}(?:master|source) log (?!FIRST))/'
    hints: ['Failed to apply ', 'Could not execute ']
    programs: /mariadb|mysql|galera/i
    says: a replicated change could not be applied here ({table})
    instead: [database.replication-stopped]
    symptom: A member of Galera leaves the cluster, and the others go on. A replica stops.
    meaning: 'Mostly the rows of this member differ from those of the others: a row is missing or exists already. Else its table is missing or has other columns, or its disk is full.'
    now:
      - 'Do not repair single rows. On a plain replica without Galera the next steps do not apply: load it anew from a backup'
      - <<galera.rebuild>>
    prevent: Nobody writes with wsrep_on=OFF; all tables InnoDB with a primary key.
    source: 'Galera: galera/src/replicator_smm.cpp; MariaDB: sql/log_event_server.cc'
    audit: [DB01]
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Failed to apply trx: source: 1a2b version: 4 local: 0 state: APPLYING flags: 1 conn_id: 7'
      - "2026-11-21 12:03:04 2 [ERROR] Slave SQL: Could not execute Delete_rows_v1 event on table nova.instances; Can't find record in 'instances', Error_code: 1032; handler error HA_ERR_KEY_NOT_FOUND"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Applied 12 write sets'

  - id: galera.inconsistent
    severity: critical
    layer: database
    title: A member's data differs from the others
    pattern: /Node consistency compromi[sz]ed|Inconsistency detected(?::|\.?$)|Inconsistent by consensus|is inconsistent with group\. Leaving cluster/
    hints:
      - inconsistent with group
      - Node consistency compromi
      - Inconsistency detected
      - Inconsistent by consensus
    says: data of this member differs; it left the cluster
    ends: never
    symptom: One member fewer; before that, possibly wrong answers.
    meaning: 'A write set could not be applied: rows differ, someone wrote past Galera (wsrep_on=OFF, MyISAM), or data was lost in a crash. Tables without a primary key are a frequent reason. The error above this line names the table.'
    now:
      - First make sure that another member is Primary and Synced, and that its data are the right ones
      - destructive: <<risk.member>>
        do: 'Then move the data of this one aside, and let it take a full copy: `systemctl stop mariadb; mv /var/lib/mysql /var/lib/mysql.bad; install -d -o mysql -g mysql /var/lib/mysql; systemctl start mariadb`'
    prevent: InnoDB only, innodb_flush_log_at_trx_commit=1, innodb_doublewrite on.
    source: 'Galera: galera/src/replicator_smm.cpp'
    audit: [DB01, DB12, DB14]
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Vote 0 (success) on 7b1a6710-18da-11ed-b777-42b15728f657:20 is inconsistent with group. Leaving cluster.'
      - '2026-11-21  3:03:04 0 [ERROR] WSREP: Node consistency compromised, aborting...'
      - '2026-11-21  3:03:04 0 [ERROR] WSREP: Inconsistency detected: Inconsistent by consensus on 1a2b:77'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z NDB: Inconsistency detected in distributed privilege tables.'
      - '2026-11-21 12:03:04 0 [Note] WSREP: Consistency check passed'

  - id: galera.change-fails-everywhere
    severity: info
    layer: database
    title: A change of tables failed, and the members pass over it
    pattern: /Ignoring error '.{1,300}' on query\. Default database/
    hints: ["' on query. Default database"]
    says: a change of tables failed, and the members pass over it
    symptom: None, if the client got the same error.
    meaning: Galera sends such a statement to all members before it runs. If it worked on one and failed here, their tables differ.
    now:
      - Compare `SHOW CREATE TABLE` on all members
    prevent: Run `db sync` once, on one host.
    source: MariaDB sql/log_event_server.cc
    matches:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: Ignoring error 'Unknown table 'nova.x'' on query. Default database: 'nova'. Query: 'drop table x', Error_code: 1051"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Error 'Duplicate entry' on query. Default database: 'nova'"

  - id: galera.statement-unsupported
    severity: warning
    layer: database
    title: Galera does not replicate this statement
    pattern: '/\(HY000\).{0,16}: Galera replication not supported|doesn''t yet support ''(?<what>[^'']{1,80}(?:Galera|in cluster)[^'']{0,30})''/'
    hints: [Galera replication not supported, doesn't yet support ']
    says: Galera refuses a statement ({what})
    symptom: A request or `db sync` fails.
    meaning: wsrep_mode refuses tables without a primary key or of another engine than InnoDB. XA transactions do not work in a cluster.
    now:
      - '`SHOW WARNINGS` names the table; give it a primary key and ENGINE=InnoDB, or relax `wsrep_mode`'
    prevent: InnoDB and a primary key for every table.
    source: MariaDB 11.8, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 4165 (HY000) at line 1: Galera replication not supported'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1235 (42000): This version of MariaDB doesn't yet support 'LIMIT & IN/ALL/ANY/SOME subquery'"

  - id: galera.table-not-replicated
    severity: warning
    layer: database
    title: A table is of a kind that Galera does not replicate safely
    pattern: /wsrep_mode = (?:REQUIRED_PRIMARY_KEY|STRICT_REPLICATION) enabled|Replication of non-transactional engines is experimental/
    hints: [wsrep_mode =, non-transactional engines is experimental]
    says: a table is of a kind that Galera does not replicate safely
    symptom: Writes to it are refused, or members differ.
    meaning: It has no primary key, or is of MyISAM or Aria.
    now:
      - 'Dump the table on the member that has the right rows: the others may lack some'
      - '`ALTER TABLE NAME ENGINE=InnoDB;`, or add a primary key. That runs on all members and copies no rows: if they differ, load the rows of the dump anew'
    prevent: Use InnoDB with primary keys.
    source: MariaDB sql/sql_base.cc; MariaDB sql/wsrep_mysqld.cc
    matches:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: wsrep_mode = REQUIRED_PRIMARY_KEY enabled. Table 'a'.'b' should have PRIMARY KEY defined"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: wsrep_mode = REPLICATE_ARIA'
