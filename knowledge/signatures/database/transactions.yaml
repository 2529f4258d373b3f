# Deadlocks, lock waits and large or refused writes in MariaDB and MySQL.

signatures:
  - id: database.deadlock
    severity: warning
    layer: database
    title: Transactions meet in a deadlock
    pattern: '/Deadlock found when trying to get lock|DBDeadlock|WSREP detected deadlock\/conflict|Deadlock: wsrep aborted transaction/'
    hints:
      - wsrep aborted transaction
      - Deadlock found when trying
      - DBDeadlock
      - detected deadlock/conflict
    says: database deadlocks
    symptom: Some requests fail or take a second try.
    meaning: Two transactions wanted the same rows. With Galera mostly two members committed changes of one row, and it finds out at commit. Services retry a few times.
    now:
      - 'Send all writes to one member: `server` lines with `backup` on all but one'
      - '`mariadb -e "show status like ''wsrep_local_cert_failures''"`: growing?'
      - 'With one writer too: workers of one service race for the same rows. Harmless while the retry succeeds; `SHOW ENGINE INNODB STATUS` names the statements'
    prevent: One writer at a time behind the load balancer.
    source: 'oslo.db: oslo_db/sqlalchemy/exc_filters.py'
    audit: [HA02]
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Deadlock: wsrep aborted transaction'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (1213, 'Deadlock found when trying to get lock; try restarting transaction')
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] lock found

  - id: database.retries-used-up
    severity: warning
    layer: database
    title: A service gave up a write after all its retries
    pattern: /DB exceeded retry limit/
    hints: [DB exceeded retry limit]
    says: a service gave up a write after all its retries
    symptom: A request fails with 500.
    meaning: Deadlocks or lost connections went on for db_max_retries tries. With Galera mostly because writes go to several members.
    now:
      - The traceback below names the error
      - 'Send all writes to one member: `backup` on all `server` lines of HAProxy but one'
    prevent: Keep one writer.
    source: oslo.db oslo_db/api.py
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR oslo_db.api [-] DB exceeded retry limit.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Performing DB retry for function x'

  - id: database.record-changed
    severity: warning
    layer: database
    title: MariaDB 11.6+ refuses stale writes (1020) that services do not retry
    pattern: /Record has changed since last read/
    hints: [Record has changed since last read]
    says: the database refuses writes with error 1020
    symptom: Requests fail with 500 at random under load.
    meaning: innodb_snapshot_isolation is on by default since MariaDB 11.6.2; oslo.db before 17.4.0 does not take it for a deadlock.
    now:
      - '`mariadb -e "SET GLOBAL innodb_snapshot_isolation=OFF"` on every member'
      - 'and in the file: `[mariadbd]` `innodb_snapshot_isolation = OFF`'
    prevent: Keep it off until all services run oslo.db 17.4.0 or newer.
    source: 'oslo.db 17.4.0 release notes (bug 2116186); MariaDB: MDEV-35235'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (1020, "Record has changed since last read in table 'services'")
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] record changed

  - id: database.table-changed-meanwhile
    severity: warning
    layer: database
    title: A table was changed while a transaction read it
    pattern: /Table definition has changed, please retry/
    hints: ['Table definition has changed, please retry']
    says: a table was changed while a transaction read it
    symptom: A dump or a request fails.
    meaning: ALTER, TRUNCATE or OPTIMIZE ran after the transaction had begun.
    now:
      - Run it again when no `db sync` or clean-up job runs
    prevent: Keep backups and such jobs apart in time.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqldump: Error 1412: Table definition has changed, please retry transaction when dumping table `ports` at row: 0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Table definition cache is full'

  - id: database.lock-wait
    severity: warning
    layer: database
    title: Queries wait too long for a lock
    pattern: /Lock wait timeout exceeded|\(1205, /
    hints: [Lock wait timeout exceeded, '(1205, ']
    says: queries gave up waiting for a lock
    symptom: Requests hang for 50 s and fail.
    meaning: 'One long transaction holds rows that others need: a clean-up job, a backup, a session that was left open.'
    now:
      - '`mariadb -e "select trx_mysql_thread_id, trx_started, trx_query from information_schema.innodb_trx order by trx_started limit 5"`'
      - The oldest is stuck? `mariadb -e "KILL ID"` undoes its changes, which can take as long as it ran
    prevent: 'Archive deleted rows in small steps: `nova-manage db archive_deleted_rows --max_rows 1000`.'
    source: 'MariaDB manual: innodb_lock_wait_timeout'
    atLeast: 2
    matches:
      - |
        2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (1205, 'Lock wait timeout exceeded; try restarting transaction')
        2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (1205, 'Lock wait timeout exceeded; try restarting transaction')
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] waited for a lock

  - id: database.table-held
    severity: warning
    layer: database
    title: Statements wait for a table that another session holds
    pattern: /\| +\d{2,9} \| Waiting for (?<what>table metadata lock|table flush|global read lock|backup lock)/
    hints: ['| Waiting for table ', '| Waiting for global read lock', '| Waiting for backup lock']
    says: statements wait for a {what}
    symptom: '`db sync`, a backup or all requests to one table hang.'
    meaning: An ALTER TABLE or a dump waits for an old open transaction, often of a session that shows as Sleep, and everything else waits behind it.
    now:
      - '`select trx_mysql_thread_id, trx_started from information_schema.innodb_trx order by 2`; see whose the oldest is. `KILL ID` ends it and undoes its changes'
    prevent: Stop the service before `db sync`; dump with `--single-transaction`.
    source: 'MariaDB: sql/mdl.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | 12 | nova | 10.0.0.4:5555 | nova | Query | 900 | Waiting for table metadata lock | ALTER TABLE instances |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | 12 | nova | 10.0.0.4:5555 | nova | Query | 0 | Waiting for table metadata lock | select 1 |'

  - id: database.session-holds-lock
    severity: warning
    layer: database
    title: This session still holds a lock on tables
    pattern: /was not locked with LOCK TABLES|because you have a conflicting read lock|was locked with a READ lock and/
    hints:
      - locked with a READ lock
      - was not locked with LOCK TABLES
      - because you have a conflicting read lock
    says: this session still holds a lock on tables
    symptom: Statements are refused in one session.
    meaning: After LOCK TABLES or FLUSH TABLES WITH READ LOCK the session may do only what the lock allows. A dump that broke off leaves it so.
    now:
      - '`UNLOCK TABLES;` in that session, unless a backup still relies on the lock'
    prevent: Dump with `--single-transaction`.
    source: MariaDB scripts/fill_help_tables.sql; MariaDB sql/share/errmsg-utf8.txt
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1099 (HY000): Table 'demo' was locked with a READ lock and can't be updated"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1223 (HY000): Can't execute the query because you have a conflicting read lock"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Waiting for global read lock'

  - id: database.transaction-too-large
    severity: warning
    layer: database
    title: A transaction is refused, mostly as too large for Galera
    pattern: /Got error (?:90|5) "?(?:Message too long|Input\/output error)?"? ?during COMMIT|transaction size limit \((?<limit>\d+)\) exceeded|Maximum write-?set size exceeded|wsrep_max_ws_(?:size|rows)/i
    hints:
      - during COMMIT
      - transaction size limit
      - rite set size exceeded
      - riteset size exceeded
      - wsrep_max_ws_
    says: a transaction is refused, mostly as too large for Galera ({limit})
    symptom: A clean-up, an import or a migration is taken back at its end.
    meaning: 'wsrep_max_ws_size (2 GiB at most) limits what one transaction may change. Error 5 alone does not prove it: the log of the server has the reason.'
    now:
      - 'Do it in parts: `nova-manage db archive_deleted_rows --max_rows 1000 --until-complete`, `DELETE … LIMIT 10000` again and again'
    prevent: Clean up every week, then it is never much.
    source: 'Galera: galera/src/write_set_ng.hpp; MariaDB manual: wsrep_max_ws_size'
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: transaction size limit (2147483647) exceeded: 2147516416'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Member 0.0 (db1) synced with group.'

  - id: database.long-rollback
    severity: warning
    layer: database
    title: InnoDB undoes a very large transaction
    pattern: /must be rolled back or cleaned up in total (?<rows>\d{7,14}) row operations/
    hints: [row operations to undo]
    says: InnoDB has {rows} changes to undo
    symptom: After the start the disk is busy and a table stays locked.
    meaning: The server was stopped in the middle of a large DELETE, UPDATE or load. The rollback can take longer than the statement ran, and goes on after each restart.
    now:
      - Wait; `SELECT trx_rows_modified FROM information_schema.innodb_trx;` falls to 0
      - Do not kill the server again, and delete no log file
    prevent: Purge old rows in batches.
    source: MariaDB storage/innobase/trx/trx0trx.cc
    matches:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: 1 transaction(s) which must be rolled back or cleaned up in total 91234567 row operations to undo'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: 1 transaction(s) which must be rolled back or cleaned up in total 3 row operations to undo'

  - id: database.purge-behind
    severity: warning
    layer: database
    title: InnoDB cannot remove old versions of rows
    pattern: /History list length (?<length>\d{7,14})/
    hints: [History list length]
    says: InnoDB keeps {length} old changes
    symptom: Queries get slower, and ibdata1 or the undo files grow.
    meaning: 'A transaction has been open for hours: a forgotten session, a dump, a hung worker.'
    now:
      - '`SELECT trx_mysql_thread_id, trx_started FROM information_schema.innodb_trx ORDER BY trx_started LIMIT 3;`'
      - '`KILL ID;` ends it and undoes its changes'
    prevent: Alert on the age of the oldest transaction.
    source: MariaDB debian/additions/innotop/innotop
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: History list length 48211222'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: History list length 482'

  - id: database.read-only
    severity: critical
    layer: database
    title: The database or a table accepts no writes
    pattern: /running with the --(?:super-)?read-only(?:=\w{1,20})? option|\(1290, (?!.{0,60}--(?!(?:super-)?read-only))|\(1836, |Table '(?<table>[^']{1,80})' is read only|InnoDB is in read only mode/
    hints: [read-only option, --read-only=, '(1290, ', '(1836, ', "' is read only", InnoDB is in read only]
    says: the database or a table is read-only ({table})
    symptom: Reading works, changes fail.
    meaning: 'Clients reach a replica, or somebody left read_only on after maintenance. "Table is read only": innodb_force_recovery or innodb_read_only is set, or its files do not belong to mysql.'
    now:
      - '`mariadb -e "select @@hostname, @@read_only"` through the VIP'
      - '`mariadb -e "SET GLOBAL read_only=OFF"` only if it is the one writer: writes to a replica make the copies differ'
    prevent: The check of the load balancer asks for read_only too.
    source: 'MariaDB manual: read_only'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (1290, 'The MariaDB server is running with the --read-only option so it cannot execute this statement')
    nearMisses:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: (1290, 'The MySQL server is running with the --skip-name-resolve option so it cannot execute this statement')"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] file system is read-only
