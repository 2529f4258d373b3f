# Setting up a MariaDB or MySQL replica and connecting it to its source.

signatures:
  - id: database.replica-not-set-up
    severity: warning
    layer: database
    title: The replica does not know its source, or has no server_id
    pattern: '/server is not configured as (?:slave|replica)|Misconfigured slave: /'
    hints: [not configured as slave, not configured as replica, 'Misconfigured slave:']
    says: the replica does not know its source, or has no server_id
    symptom: START SLAVE is refused.
    meaning: CHANGE MASTER TO was not run, or server_id is not set, or stands in a group that the server does not read.
    now:
      - '`SELECT @@server_id;`: write a number of its own under [mysqld] on each server, and restart'
      - '`CHANGE MASTER TO MASTER_HOST=…` with account and position, then `START SLAVE;`'
    prevent: Give each server its own server_id.
    source: MariaDB sql/sql_repl.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1200 (HY000): The server is not configured as slave; fix in config file or with CHANGE MASTER TO'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Server is configured as slave of db1'

  - id: database.replica-still-runs
    severity: warning
    layer: database
    title: The replica must be stopped for this change
    pattern: /cannot be performed (?:with|as you have) a running (?:slave|replica)|cannot be set when (?:MASTER|SOURCE)_AUTO_POSITION is active/
    hints: [a running slave, a running replica, _AUTO_POSITION is active]
    says: the replica must be stopped for this change
    symptom: CHANGE MASTER or RESET is refused.
    meaning: Its threads run. Or file and position are given while it finds its place by GTID.
    now:
      - '`STOP SLAVE;`, the change, `START SLAVE;`'
      - With AUTO_POSITION leave MASTER_LOG_FILE and MASTER_LOG_POS out
    prevent: Choose GTID or positions, not both.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1198 (HY000): This operation cannot be performed with a running slave; run STOP SLAVE first'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Found a running slave thread'

  - id: database.replica-name-unknown
    severity: warning
    layer: database
    title: The replica has no connection of this name
    pattern: /There is no master connection '(?<name>[^']{0,64})'/
    hints: [There is no master connection]
    says: the replica has no connection named {name}
    symptom: This command was refused; the server runs.
    meaning: The name is misspelt, or `CHANGE MASTER` was run without it or not at all.
    now:
      - '`SHOW ALL SLAVES STATUS\G` lists them as Connection_name'
    prevent: Use the same name in CHANGE MASTER and START SLAVE.
    source: MariaDB sql/rpl_mi.cc; seen with MariaDB 11.8
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: ERROR 1617 (HY000) at line 1: There is no master connection 'foo'"
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: There is no connection to the master'

  - id: database.filter-malformed
    severity: critical
    layer: database
    title: The database refuses a filter of replication
    pattern: /Could not add (?:do|ignore) table rule '|Bad syntax in replicate-rewrite-db|--replicate-same-server-id in conjunction with --log-slave-updates is impossible/
    hints: [" table rule '", Bad syntax in replicate-rewrite-db, --replicate-same-server-id in conjunction]
    says: the database refuses one of its replicate options
    symptom: The database does not start on this host.
    meaning: replicate-do-table and its kin take DATABASE.TABLE, replicate-rewrite-db takes FROM->TO. replicate-same-server-id does not go with log_bin and log_slave_updates.
    now:
      - '`my_print_defaults --mysqld | grep replicate`; correct the line'
    prevent: Run `hastack audit /etc` before a restart.
    source: MariaDB sql/mysqld.cc; seen with MariaDB 11.8
    audit: [DC06, DC13]
    matches:
      - 2026-12-27 12:43:02 0 [ERROR] Could not add do table rule 'foo'
      - 2026-12-27 12:43:02 0 [ERROR] Bad syntax in replicate-rewrite-db.Expected syntax is FROM->TO.
    nearMisses:
      - 2026-12-27 12:43:02 0 [ERROR] Could not add table 'foo'

  - id: database.source-unreached
    severity: warning
    layer: database
    title: A replica cannot connect to its source
    pattern: /^[Ee]rror (?:re)?connecting to (?:master|source) '(?<source>[^']{1,120})'/
    hints: [connecting to master, connecting to source]
    says: the replica cannot connect as {source}
    symptom: The replica gets no changes.
    meaning: '2003: the source is down or has `bind-address = 127.0.0.1`, or a firewall or SELinux closes 3306. 1045: the password is wrong or too long, or the account is for another host. 2061: caching_sha2_password needs TLS or `GET_MASTER_PUBLIC_KEY=1`.'
    now:
      - 'From the replica: `mariadb -h SOURCE -u USER -p`; `Last_IO_Errno` of `SHOW SLAVE STATUS` has the number'
    prevent: Watch Slave_IO_Running.
    source: 'MariaDB 10.11: messages of the I/O thread'
    matches:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: error connecting to master 'repl@10.0.0.1:3306' - retry-time: 60"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: connected to master 'repl@10.0.0.1:3306'"

  - id: database.replica-lacks-right
    severity: critical
    layer: database
    title: The account of a replica lacks the right to replicate
    pattern: "/command COM_REGISTER_SLAVE failed: Access denied for user '(?<user>[^']{0,80})'/"
    hints: ['COM_REGISTER_SLAVE failed: Access denied']
    instead: [database.access-denied, database.replication-stopped]
    says: '{user} may not register as a replica'
    symptom: The replica gets no changes.
    meaning: 'The password is right, whatever the message suggests: the account lacks REPLICATION SLAVE.'
    now:
      - "On the source: `GRANT REPLICATION SLAVE ON *.* TO 'USER'@'HOST';`"
      - 'On the replica: `STOP SLAVE; START SLAVE;`'
    prevent: Grant the right when you make the account.
    source: MariaDB sql/repl_failsafe.cc; seen with MariaDB 11.8
    matches:
      - "2026-12-27 12:43:02 0 [ERROR] Slave I/O: Master command COM_REGISTER_SLAVE failed: Access denied for user 'rep'@'%' (using password: YES) (Errno: 1045), Internal MariaDB error code: 1597"
    nearMisses:
      - "2026-12-27 12:43:02 0 [ERROR] Slave I/O: error connecting to master 'rep@ctl1:3306' - retry-time: 60  maximum-retries: 100000  message: Access denied for user 'rep'@'ctl1' (using password: YES)"

  - id: database.replica-tls-fails
    severity: critical
    layer: database
    title: TLS between a replica and its source fails
    pattern: '/connecting to (?:master|source) ''[^'']{1,120}'' - .{1,80}?message: (?:SSL connection error|TLS\/SSL error): (?<why>[^,]{1,100})/'
    hints: ['message: SSL connection error', 'message: TLS/SSL error']
    instead: [database.replication-stopped, database.source-unreached]
    says: 'the replica cannot set up TLS with its source: {why}'
    symptom: The replica gets no changes.
    meaning: MariaDB 11.8 uses TLS and verifies the source without being told to. The certificate lacks the name or address in MASTER_HOST, or is not of the CA in MASTER_SSL_CA; or the source has no TLS.
    now:
      - "`STOP SLAVE; CHANGE MASTER TO MASTER_HOST='NAME IN THE CERTIFICATE', MASTER_SSL_CA='FILE'`, with the position of `SHOW SLAVE STATUS` unless it uses GTIDs: a new host resets it"
      - 'Only in a network that you trust: `MASTER_SSL_VERIFY_SERVER_CERT=0`'
    prevent: Put the names that replicas use into the certificate.
    source: MariaDB sql/slave.cc; seen with MariaDB 11.8
    matches:
      - "2026-12-27 12:43:02 0 [ERROR] Slave I/O: error connecting to master 'rep@192.0.2.11:3316' - retry-time: 60  maximum-retries: 100000  message: SSL connection error: SSL certificate validation failure, Internal MariaDB error code: 2026"
    nearMisses:
      - "2026-12-27 12:43:02 0 [ERROR] Slave I/O: error connecting to master 'rep@ctl1:3306' - retry-time: 60  maximum-retries: 100000  message: Can't connect to server on 'ctl1' (115)"

  - id: database.replicas-share-id
    severity: warning
    layer: database
    title: Two replicas connect to their source under one identity
    pattern: /A (?:slave|replica) with the same server_uuid\/server_id/
    hints: [with the same server_uuid/server_id]
    instead: [database.replica-position-gone, database.replication-stopped]
    says: the source has another replica with this server_id or server_uuid
    symptom: The two throw each other out, and fall behind.
    meaning: One was cloned from the other, with the same server_id in my.cnf or, in MySQL, the same auto.cnf in the data directory. A single time, after a cut of the network, it is the old connection of the same replica.
    now:
      - '`SELECT @@server_id` on each replica; give each its own'
      - 'MySQL: stop the clone, delete its auto.cnf, start it'
    prevent: Leave auto.cnf out of copies.
    source: messages of MariaDB 10.11
    matches:
      - "2026-11-21T12:03:04.123456789Z Last_IO_Error: Got fatal error 1236 from master when reading data from binary log: 'A slave with the same server_uuid/server_id as this slave has connected to the master'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z server_id is 2

  - id: database.replica-twin
    severity: critical
    layer: database
    title: Source and replica have the same identity
    pattern: /(?:master and slave|source and replica) have equal (?:MySQL|MariaDB) server (?<what>ids|UUIDs)/
    hints: [' have equal M']
    says: source and replica have equal server {what}
    symptom: The replica gets no changes.
    meaning: 'server_id is the same on both, or is not read and so 1 on both. UUIDs: auto.cnf was copied with the data directory.'
    now:
      - '`select @@server_id` on both; write another `server_id` under [mysqld] of the replica'
      - 'UUIDs: remove auto.cnf from its data directory. Then restart it'
    prevent: Set server_id for each host.
    source: 'MariaDB: sql/slave.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Last_IO_Error: Fatal error: The slave I/O thread stops because master and slave have equal MariaDB server ids; these ids must be different'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Master_Server_Id: 1'

  - id: database.replica-checksum-unknown
    severity: warning
    layer: database
    title: The replica is too old for the binary log of its source
    pattern: /can not handle replication events with the checksum/
    hints: [can not handle replication events with the checksum]
    says: the replica is too old for the binary log of its source
    symptom: Replication does not start.
    meaning: The source writes checksums, as releases from MySQL 5.6 on do.
    now:
      - Upgrade the replica; until then `binlog_checksum = NONE` on the source, and begin at a log that is written afterwards
    prevent: Upgrade replicas before their source.
    source: MariaDB sql/sql_repl.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Slave can not handle replication events with the checksum that master is configured to log'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: binlog_checksum is CRC32'
