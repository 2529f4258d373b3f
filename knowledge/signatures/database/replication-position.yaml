# Stopped or lagging replicas of MariaDB and MySQL, their positions and GTIDs.

signatures:
  - id: database.replication-stopped
    severity: critical
    layer: database
    title: Replication from another server reports an error, or stands still
    pattern: '/(?:Slave|Replica) (?:I\/O|IO)(?: for channel ''[^'']{0,64}'')?: (?!Notifying |The (?:master|source)''s UUID has changed)(?<why>[^\n]{1,140})|(?:Slave|Replica) SQL(?: for channel ''[^'']{0,64}'')?: (?!If a crash happens|Coordinator thread of multi-threaded \w+ is being stopped|Request to stop )(?<statement>[^\n]{1,140})|(?:Slave|Replica)_(?:IO|SQL)_Running: (?:No|Connecting)|Error running query, (?:slave|replica) SQL thread aborted|Last_(?:IO|SQL)_Error: (?!Got fatal error 1236|Fatal error: The \w+ I\/O thread stops)(?<last>[A-Za-z][^\n]{10,140})/'
    hints:
      - ' for channel '
      - Replica_IO_Running
      - Replica_SQL_Running
      - Replica SQL
      - Replica I/O
      - replica SQL thread
      - '_Running: Connecting'
      - 'Last_IO_Error: '
      - 'Last_SQL_Error: '
      - 'Slave I/O: '
      - 'Slave IO: '
      - 'Slave SQL: '
      - '_Running: No'
      - slave SQL thread aborted
    before: Ignoring error
    says: 'replication reports: {why}{statement}{last}'
    symptom: If replication has stopped, the copy grows old; reads from it and a switch to it give old data.
    meaning: 'I/O: the source cannot be reached, refuses the log-in, has purged its log or has the same server_id. SQL: mostly the copy differs, as a row exists already (1062) or is missing (1032); it was written to, or began at a wrong position. "No" without an error: it was stopped, or never started. On a member of Galera the line is of its applier.'
    now:
      - '`mariadb -e "show replica status\G"`: Last_IO_Error, Last_SQL_Error'
      - 'The data differ: make the copy anew with mariabackup'
      - '"Connecting": from the copy try `mariadb -h SOURCE -u USER -p`; check `bind-address` there, port 3306, and the right REPLICATION SLAVE'
    prevent: '`read_only = ON` on the copy; binary logs kept for a week.'
    source: 'MariaDB: sql/slave.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z Replica_SQL_Running: No'
      - "2026-11-21 12:03:04 0 [ERROR] Slave SQL for channel '': Could not execute Write_rows event on table shop.t; Duplicate entry '1' for key 'PRIMARY', Error_code: 1062; the event's master log bin.000004, end_log_pos 9"
      - "2026-11-21 12:03:04 0 [ERROR] Slave I/O: error connecting to master 'repl@10.0.0.1:3306' - retry-time: 60, Internal MariaDB error code: 2003"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Warning] Slave I/O: Notifying master by SET @master_binlog_checksum= @@global.binlog_checksum failed'
      - "2026-11-21 12:03:04 0 [Warning] Slave SQL for channel '': If a crash happens this configuration does not guarantee that the relay log info will be consistent, Error_code: 0"
      - |-
        2026-11-21 12:03:04 0 [ERROR] Slave SQL: Error 'Table 'a' already exists' on query.
        2026-11-21 12:03:04 0 [Warning] WSREP: Ignoring error 'Table 'a' already exists' on query.
      - '2026-11-21 12:03:04 0 [Note] Slave I/O thread: Start asynchronous replication to master'

  - id: database.replica-table-differs
    severity: warning
    layer: database
    title: A table has other columns here than on the source
    pattern: /Column \d{1,4} of table '(?<table>[^']{1,130})' cannot be converted from type/
    hints: [cannot be converted from type]
    says: the table {table} differs from that of the source
    symptom: Replication stops.
    meaning: It was changed on one side only, or made with another default character set.
    now:
      - Compare `SHOW CREATE TABLE` on both; after a backup make that of the replica alike, and `START SLAVE;`
    prevent: Give both servers the same character set, and change tables on the source.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Column 2 of table 'nova.tags' cannot be converted from type 'varchar(240)' to type 'varchar(320)'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The value cannot be converted from type str'

  - id: database.replica-behind
    severity: warning
    layer: database
    title: The replica is far behind its source
    pattern: '/Seconds_Behind_(?:Master|Source): (?<seconds>\d{4,10})/'
    hints: [Seconds_Behind_]
    says: the replica is {seconds} s behind
    symptom: Reads from it are old.
    meaning: 'It applies changes in one thread: a large statement, a table without a primary key, or a slow disk holds it up. MASTER_DELAY does so on purpose.'
    now:
      - '`SHOW PROCESSLIST;` on the replica shows what it works on; give that table a primary key'
      - 'Many small changes: raise `slave_parallel_threads` (MySQL: `replica_parallel_workers`)'
    prevent: Delete and update in small batches.
    source: MariaDB scripts/fill_help_tables.sql
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Seconds_Behind_Master: 48211'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Seconds_Behind_Master: 0'

  - id: database.replica-not-answering
    severity: warning
    layer: database
    title: No replica confirmed a commit in time
    pattern: /Timeout waiting for reply of binlog/
    hints: [Timeout waiting for reply of binlog]
    says: no replica confirmed a commit in time
    symptom: Commits hung for some seconds; now they are not waited for.
    meaning: Semi-synchronous replication lost its replica, and goes on without. A failover now can lose commits.
    now:
      - '`SHOW SLAVE STATUS\G` on the replica: its I/O thread must run, with rpl_semi_sync_slave_enabled'
    prevent: Alert on Rpl_semi_sync_master_status.
    source: MariaDB sql/semisync_master.cc
    matches:
      - '2026-11-21 12:03:04 0 [Warning] Timeout waiting for reply of binlog (file: b.000002, pos: 4711), semi-sync up to file , position 0.'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Semi-sync replication switched ON

  - id: database.relay-log-lost
    severity: warning
    layer: database
    title: The replica cannot read its relay log
    pattern: /Failed to open the relay log|Relay log read failure|Could not find target log during relay log|Error looking for file after \S{0,200}relay|Error initializing relay log position|Failed to initialize the master info structure/
    hints:
      - initialize the master info structure
      - Error looking for file after
      - initializing relay log position
      - Failed to open the relay log
      - Relay log read failure
      - Could not find target log during relay log
    instead: [database.binary-log-setting]
    says: the replica cannot read its relay log
    symptom: The replica falls behind.
    meaning: 'The files are named after the host: it was renamed, or the data come from another. Or a crash or a full disk cut the file.'
    now:
      - '`SHOW SLAVE STATUS\G`: write down Relay_Master_Log_File and Exec_Master_Log_Pos; the source must still have that file'
      - destructive: <<risk.binary-logs>>
        do: '`STOP SLAVE; RESET SLAVE;`, which drops the relay logs and the position; then `CHANGE MASTER TO` with those two values (with GTIDs: without them), and `START SLAVE;`'
      - 'It stops at the same place again: try that file of the source with `mariadb-binlog`. If it is damaged, load the replica anew'
    prevent: Set `relay_log` to a fixed name, and `relay_log_recovery = ON`.
    source: MariaDB sql/rpl_rli.cc; MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Failed to initialize the master info structure
      - 2026-11-21 12:03:04 0 [ERROR] Error looking for file after ./mysql-relay-bin.000012.
      - '2026-11-21T12:03:04.123456789Z Last_SQL_Error: Error initializing relay log position: Binlog has bad magic number;'
      - 2026-11-21 12:03:04 0 [ERROR] Failed to open the relay log './old-relay-bin.000002' (relay_log_pos 4)
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Reading relay log './relay-bin.000002'

  - id: database.replica-position-gone
    severity: critical
    layer: database
    title: A replica cannot go on from its position
    pattern: /Got fatal error 1236 from (?:master|source)|Could not initialize master info structure|failed to initialize relay log info structure|Could not find first log file name in binary log index/
    hints:
      - find first log file name
      - Got fatal error 1236
      - initialize master info structure
      - initialize relay log info structure
    says: the replica cannot go on from its position
    symptom: The replica gets no changes.
    meaning: '1236: the binary log was purged (expire_logs_days), its name or position in CHANGE MASTER is wrong, the source crashed, or an event exceeds max_allowed_packet. "info structure": the relay logs were deleted, or bear an old host name.'
    now:
      - destructive: <<risk.binary-logs>>
        do: '`SHOW BINARY LOGS` on the source. Still there: `STOP SLAVE`, note Relay_Master_Log_File and Exec_Master_Log_Pos of `SHOW SLAVE STATUS`; `RESET SLAVE` forgets them. Then `CHANGE MASTER TO` that place, `START SLAVE`'
      - 'Gone: make the replica anew from a backup'
    prevent: Keep binary logs longer than a replica may be away; give relay_log a fixed name.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Could not find first log file name in binary log index file'
      - "Nov 21 12:03:04 ctl2 sh[812]: Last_IO_Error: Got fatal error 1236 from master when reading data from binary log: 'Could not find first log file name in binary log index file'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Last_IO_Errno: 0'

  - id: database.source-has-purged
    severity: critical
    layer: database
    title: The source no longer has the changes that a replica asks for
    pattern: /has purged binary logs containing GTIDs|Cannot replicate because the (?:master|source) purged required binary logs|Could not find GTID state requested by slave/
    hints: [purged binary logs containing, purged required binary logs, find GTID state requested]
    instead: [database.replica-position-gone, database.replication-stopped]
    says: the binary logs of the source lack what the replica asks for
    symptom: The replica gets no changes.
    meaning: 'The replica was away longer than the source keeps its binary logs, or they were purged by hand. A new replica says it when the position of its backup was not set: gtid_purged in MySQL, gtid_slave_pos in MariaDB.'
    now:
      - 'A new replica: set the position that its backup names'
      - Else make the replica anew from a fresh backup of the source
    prevent: 'Keep binary logs longer than a replica may be away: binlog_expire_logs_seconds.'
    source: 'Keithlan/Keithlan.github.io: 2020/04/11/gtid_monitor; messages of MariaDB 10.11 and MySQL'
    matches:
      - "2026-11-21T12:03:04.123456789Z Last_IO_Error: Got fatal error 1236 from master when reading data from binary log: 'Could not find GTID state requested by slave in any binlog files.'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Last_IO_Error: Got fatal error 1236 from master when reading data from binary log: 'Could not find first log file name in binary log index file'"

  - id: database.replica-ahead
    severity: critical
    layer: database
    title: A replica has transactions that the log of its source lacks
    pattern: /requested to start from GTID [\w-]{1,50}, which is not in the master's binlog|(?:Slave|Replica) has more GTIDs than the (?:master|source) has|requested (?:master|source) to start replication from (?:impossible )?position/
    hints: [requested to start from GTID, has more GTIDs than the, 'to start replication from ']
    instead: [database.replica-position-gone, database.replication-stopped]
    says: the replica asks for a position that its source does not have
    symptom: The replica gets no changes; its data may differ.
    meaning: Somebody wrote on the replica, and it connects with `current_pos`. Or the source lost the end of its log in a crash (sync_binlog = 0), was restored or had RESET MASTER, or is another server since a failover. Or the position was mistyped.
    now:
      - Compare `SHOW MASTER STATUS` on the source with `SHOW SLAVE STATUS\G`; in MariaDB also @@gtid_binlog_pos with @@gtid_slave_pos
      - If the data differ, make the replica anew from a backup of the source
    prevent: '`read_only = ON` on replicas, `sync_binlog = 1` on the source.'
    source: 'meilihao/tour_book: db/mysql/FAQ.md; messages of MariaDB 10.11 and MySQL'
    matches:
      - "2026-11-21T12:03:04.123456789Z Last_IO_Error: Got fatal error 1236 from master when reading data from binary log: 'Error: connecting slave requested to start from GTID 0-2-15, which is not in the master's binlog'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Slave SQL thread initialized, starting replication in log

  - id: database.replica-written-to
    severity: warning
    layer: database
    title: Somebody wrote on the replica, and its GTIDs are out of order
    pattern: /would create an out-of-order sequence number/
    hints: [would create an out-of-order sequence number]
    says: somebody wrote on the replica, and its GTIDs are out of order
    symptom: Replication stops.
    meaning: In gtid_strict_mode the numbers of one domain must rise. Two servers wrote with the same gtid_domain_id.
    now:
      - destructive: <<risk.member>>
        do: Find the stray change in the binary log of the replica; the safe cure is a new copy from the source, which drops it
      - Servers that both take writes need each their own `gtid_domain_id`
    prevent: Set read_only on replicas.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1950 (HY000): An attempt was made to binlog GTID 0-1-5 which would create an out-of-order sequence number with existing GTID 0-2-9, and gtid strict mode is enabled'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Slave SQL thread initialized, GTID position '0-1-5'"

  - id: database.gtid-position-refused
    severity: warning
    layer: database
    title: The database refuses a position for its replication
    pattern: /Could not parse GTID list|conflicts with the binary log which contains (?:a more recent )?GTID|not allowed if any GTID has been logged to the binary log/
    hints: [Could not parse GTID list, conflicts with the binary log which, if any GTID has been logged]
    says: the position in gtid_slave_pos or gtid_binlog_state is refused
    symptom: The position was not set; the server runs.
    meaning: '"parse": MariaDB writes DOMAIN-SERVER-NUMBER, such as 0-1-42, not the UUID:NUMBER of MySQL. Else the binary log of this server has writes of its own, often from loading the dump.'
    now:
      - '`SELECT @@gtid_binlog_pos, @@gtid_slave_pos;`'
      - destructive: <<risk.binary-logs>>
        do: 'Only on a new replica whose binary logs nobody needs: `RESET MASTER;`, set the position, and use `MASTER_USE_GTID = slave_pos`'
    prevent: Load a dump with `SET sql_log_bin = 0`.
    source: MariaDB sql/sql_repl.cc; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR 1941 (HY000) at line 1: Could not parse GTID list'
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR 1947 (HY000) at line 1: Specified GTID 0-1-1 conflicts with the binary log which contains a more recent GTID 0-1-5.'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: Slave I/O thread: Start asynchronous replication with GTID 0-1-5'

  - id: database.gtid-modes-differ
    severity: critical
    layer: database
    title: Source and replica do not agree on GTIDs
    pattern: /receiver thread cannot start (?:because|in AUTO_POSITION mode:) the (?:master|source) has GTID_MODE|Cannot replicate (?:anonymous transaction|GTID-transaction) when/
    hints: [receiver thread cannot start, Cannot replicate anonymous, Cannot replicate GTID-transaction]
    instead: [database.replica-position-gone, database.replication-stopped]
    says: gtid_mode of the replica does not fit what its source sends
    symptom: The replica gets no changes.
    meaning: gtid_mode is on at one side only, or the log of the source still has transactions from before it was changed.
    now:
      - '`SELECT @@gtid_mode` on both'
      - Change it on all servers in steps, OFF, OFF_PERMISSIVE, ON_PERMISSIVE, ON, and let replicas catch up before the last
    prevent: Write gtid_mode into my.cnf of all servers, too.
    source: 'Keithlan/Keithlan.github.io: 2017/02/15/gtid_practice'
    matches:
      - '2026-11-21T12:03:04.123456789Z Last_IO_Error: The replication receiver thread cannot start because the master has GTID_MODE = ON and this server has GTID_MODE = OFF.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z GTID_MODE = ON

  - id: database.statement-against-gtid
    severity: warning
    layer: database
    title: A statement is not allowed with GTIDs
    pattern: /@@GLOBAL\.ENFORCE_GTID_CONSISTENCY = 1|ENFORCE_GTID_CONSISTENCY = 1, |Statement violates GTID consistency/
    hints: [ENFORCE_GTID_CONSISTENCY = 1, Statement violates GTID consistency]
    says: a statement is not allowed with GTIDs
    symptom: A migration or a job fails.
    meaning: With enforce_gtid_consistency MySQL refuses a transaction that changes both MyISAM and InnoDB tables. Older releases also refuse CREATE TABLE … SELECT, and temporary tables in a transaction.
    now:
      - Write `CREATE TABLE … LIKE` and `INSERT … SELECT`; convert MyISAM tables to InnoDB
    prevent: Use InnoDB only.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1786 (HY000): Statement violates GTID consistency: CREATE TABLE ... SELECT.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1786 (HY000): CREATE TABLE ... SELECT is forbidden when @@GLOBAL.ENFORCE_GTID_CONSISTENCY = 1.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: enforce_gtid_consistency is OFF'
