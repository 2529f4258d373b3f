# Crashes of MariaDB and MySQL, and recovery from the redo log.

signatures:
  - id: database.crashed
    severity: critical
    layer: database
    title: The database crashed
    pattern: /(?:mysqld|mariadbd) got signal (?<signal>\d+)|got signal (?<other>6|7|11) ?;/
    hints: [' got signal ']
    says: the database crashed (signal {signal}{other})
    symptom: All queries on this member break; with Galera the others go on.
    meaning: 'A bug, damaged files, or failing memory. With signal 6 it ended itself: the lines above say why. Right after a start, again and again: mostly damaged InnoDB files, or a new release on old data.'
    now:
      - Read the lines above "got signal" for an InnoDB error
      - destructive: <<risk.member>>
        do: 'With Galera: does it come back? `systemctl status mariadb`. If it crashes again and another member is Synced, move its data directory aside and let it take a full copy'
      - Is there a newer release of the same branch? Its notes name crashes that are mended
      - destructive: <<risk.repair>>
        do: 'The only server: copy the data directory first. Try `innodb_force_recovery = 1` and dump the data; 4 and above can damage it for good'
    prevent: The last release of the branch; memory with error correction.
    source: 'MariaDB: sql/signal_handler.cc'
    matches:
      - 261121 12:03:04 [ERROR] mysqld got signal 11 ;
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: 261121 12:03:04 [ERROR] mariadbd got signal 6 ;'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Normal shutdown'

  - id: database.innodb-assertion
    severity: critical
    layer: database
    title: InnoDB stops at something that must not be
    pattern: '/InnoDB: Assertion failure|InnoDB: Failing assertion: (?<what>.{1,80})|Assertion failure: \w+\.cc:\d+/'
    hints: [Assertion failure, 'InnoDB: Failing assertion']
    says: 'InnoDB stops: {what}'
    symptom: The server ends, often again at each start.
    meaning: 'At each start: its files are damaged, mostly by a power cut, a full disk or a copy of a running server. Once, under load: a bug of this release, or the server hung. An error just above may name the reason.'
    now:
      - destructive: <<risk.member>>
        do: 'While other Galera members are healthy: move the data directory aside and let this one take a full copy'
      - destructive: <<risk.repair>>
        do: 'Alone: copy the directory, start with `innodb_force_recovery=1` (2, then 3, if it still ends), dump everything and load it into a new directory'
    prevent: Disks that keep what they confirm, and the newest point release.
    source: https://github.com/TablePlus/DBngin/issues/142; https://github.com/dlandon/zoneminder.machine.learning/issues/208
    matches:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Failing assertion: page_no != FIL_NULL'
      - '2026-11-21T12:03:04.123456Z 0 [ERROR] [MY-013183] [InnoDB] Assertion failure: trx0rec.cc:101:len thread 1402'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Starting crash recovery from checkpoint LSN=4711'

  - id: database.page-corrupt
    severity: critical
    layer: database
    title: InnoDB reports damaged data
    pattern: '/Database page corruption on disk|InnoDB: .{0,400}(?:(?<!statistics storage )is corrupted(?! or has been removed on upgrade)|checksum mismatch|Corrupted page)|InnoDB: Not applying \w+ due to corruption|Set innodb_force_recovery=1 to ignore corruption|[Hh]eader page consists of zero bytes|The tail of the system tablespace is missing|InnoDB: Failed to read page \d+ from file|Your database may be corrupt|trying to access page number \d+ in space|The size of tablespace file ''[^'']{1,200}'' is only|CORRUPT LOG RECORD FOUND|^Checksum mismatch in datafile|Space id in fsp header (?:is )?\d+, ?but in the page header|The page in the doublewrite file is corrupt|InnoDB: Inconsistent tablespace ID in |Unable to read page \[[^\]]{1,80}\] into the buffer pool after|Space id and page number stored in the page read in are|is corrupted\. Please drop the table and recreate|uses page size 0, but/i'
    hints:
      - uses page size 0,
      - Space ID in fsp header
      - Inconsistent tablespace ID
      - Unable to read page [
      - stored in the page read in
      - doublewrite file is corrupt
      - Space id in fsp header
      - header page consists of zero
      - CORRUPT LOG RECORD
      - Checksum mismatch in datafile
      - trying to access page number
      - The size of tablespace file
      - page corruption on disk
      - is corrupted
      - checksum mismatch
      - orrupted page
      - due to corruption on
      - to ignore corruption
      - Header page consists of zero
      - tail of the system tablespace
      - 'InnoDB: Failed to read page'
      - Your database may be corrupt
    programs: /mariadb|mysql/i
    # MySQL calls the first page of MariaDB's files corrupted.
    after:
      hints: ['Space ID:0, Flags: 21.']
      seconds: 1
    says: InnoDB reports damaged data
    ends: never
    symptom: Queries fail or the database restarts in a loop.
    meaning: 'Pages are torn or damaged. Usual causes: a power cut, a full disk, a copy of a running server, a bad disk or memory, or innodb_doublewrite=0. Encrypted tables without their key look the same.'
    now:
      - destructive: <<risk.member>>
        do: 'Galera, while another member is Synced: do not repair; stop this one, move its data directory aside, and let it take a full copy'
      - destructive: <<risk.repair>>
        do: 'Single server: copy the data directory, then `innodb_force_recovery=1`, dump, and load into a new directory. Raise it one by one; 4 and more can destroy data'
    prevent: innodb_doublewrite=ON; disks that keep what they acknowledged.
    source: 'MariaDB manual: InnoDB recovery modes'
    audit: [DB12]
    matches:
      - 2026-11-21T03:17:16.482533Z 1 [ERROR] [MY-012222] [InnoDB] Data file './ibdata1' uses page size 0, but the innodb_page_size start-up parameter is 16384
      - '2026-11-21  3:17:10 0 [ERROR] InnoDB: Inconsistent tablespace ID in ./ibdata1'
      - 2026-11-21T03:26:01.819356Z 1 [ERROR] [MY-012239] [InnoDB] Space ID in fsp header is 3404452223, but in the page header it is 1740705446.
      - '2026-11-21T03:17:52.338752Z 9 [ERROR] [MY-011899] [InnoDB] [FATAL] Unable to read page [page id: space=2, page number=4] into the buffer pool after 100 attempts.'
      - '2026-11-21T03:17:24.126127Z 9 [ERROR] [MY-011904] [InnoDB] Space id and page number stored in the page read in are [page id: space=3177846139, page number=3082383286], should be [page id: space=2, page number=4]'
      - '2026-11-21  3:17:17 4 [ERROR] mariadbd: Table `a`.`t` is corrupted. Please drop the table and recreate.'
      - 2026-11-21 12:03:04 0 [ERROR] The page in the doublewrite file is corrupt. Cannot continue operation.
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: space header page consists of zero bytes in data file ./ibdata1'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Space id in fsp header 1416128883,but in the page header 824195850'
      - '2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] Checksum mismatch in datafile: ./ibdata1, Space ID:0'
      - '2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] ############### CORRUPT LOG RECORD FOUND ###############'
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: The size of tablespace file './nova/services.ibd' is only 49152, should be at least 65536!"
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Not applying INSERT_HEAP_DYNAMIC due to corruption on [page id: space=7, page number=12]'
      - "2026-11-21  3:03:04 0 [ERROR] InnoDB: Database page corruption on disk or a failed read of file './nova/instances.ibd' page"
    nearMisses:
      - |-
        2026-11-21T03:25:53.260473Z 1 [ERROR] [MY-012224] [InnoDB] Tablespace flags are invalid in datafile: ./ibdata1, Space ID:0, Flags: 21.
        2026-11-21T03:25:53.260613Z 1 [ERROR] [MY-012237] [InnoDB] Corrupted page [page id: space=0, page number=0] of datafile './ibdata1' could not be found in the doublewrite buffer.
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Fetch of persistent statistics requested for table a.b but the required persistent statistics storage is corrupted.'
      - '2026-11-21  3:03:04 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11'

  - id: database.recovers-from-crash
    severity: info
    layer: database
    title: The database was not stopped in order
    pattern: '/Database was not shut ?down normally|InnoDB: Starting crash recovery|Starting XA crash recovery/'
    hints: [Starting XA crash recovery, Database was not shut, Starting crash recovery]
    vague: true
    says: the database recovers from an unclean stop
    symptom: The start takes longer; committed data are kept.
    meaning: The server was killed, crashed or lost its power. If it comes again and again, mostly the kernel kills it for want of memory.
    now:
      - '`journalctl -k | grep -i -e oom -e "killed process"`; and the last lines of the error log before this start'
      - Let the recovery end; do not delete ib_logfile0
    prevent: An innodb_buffer_pool_size that fits the host; time to stop.
    source: 'MariaDB 10.11: messages of InnoDB'
    matches:
      - 2026-11-21T03:17:38.120447Z 0 [System] [MY-010229] [Server] Starting XA crash recovery...
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Database was not shutdown normally!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Shutdown completed; log sequence number 46846'

  - id: database.forced-recovery
    severity: warning
    layer: database
    title: The server runs with innodb_force_recovery
    pattern: /innodb_force_recovery is set to (?<level>[1-6])|Operation not allowed when innodb_forced?_recovery > 0/
    hints: [innodb_force_recovery is set to, not allowed when innodb_force]
    says: innodb_force_recovery is on (level {level})
    symptom: Writes may be refused while reading works.
    meaning: 'The option was set for a repair and is still there. It mends nothing: it only lets the server start so that its data can be dumped.'
    now:
      - 'Dump first: `mysqldump --all-databases > all.sql`'
      - '`grep -rn force.recovery /etc/mysql /etc/my.cnf*`: remove it, `systemctl restart mariadb`'
      - After level 4 or more load the dump into a new data directory
    prevent: Take the option out as the last step of a repair.
    source: 'MariaDB: storage/innobase/srv/srv0start.cc; MySQL: error 1881'
    matches:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: !!! innodb_force_recovery is set to 4 !!!'
      - '2026-11-21T12:03:04.123456789Z ERROR 1881 (HY000): Operation not allowed when innodb_forced_recovery > 0.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Set innodb_force_recovery=1 to ignore corrupted pages.'

  - id: database.redo-log-unusable
    severity: critical
    layer: database
    title: The redo log is missing, cut short or has no checkpoint
    pattern: '/InnoDB: Missing (?:MLOG_CHECKPOINT|FILE_(?:CHECKPOINT|CREATE|DELETE))|InnoDB: File \S*ib_logfile0 was not found|is of different size \d+ bytes than other log files|ib_logfile0 is empty, and LSN is unknown|InnoDB: No valid checkpoint was found|Ignoring the redo log due to missing MLOG_CHECKPOINT|(?:InnoDB: |^)No valid checkpoint found|Only one log file found|[Ll]og file \S{1,200} size \d+ is not a multiple of|Missing redo log file \S|The redo log file \S{1,200} is empty|Neither found #innodb_redo subdirectory/'
    hints:
      - 'Neither found #innodb_redo'
      - Missing FILE_CREATE
      - Missing FILE_DELETE
      - Missing redo log file
      - is empty, which indicates
      - Only one log file found
      - is not a multiple of
      - missing MLOG_CHECKPOINT
      - No valid checkpoint found
      - ib_logfile0 is empty
      - No valid checkpoint was found
      - MLOG_CHECKPOINT
      - Missing FILE_CHECKPOINT
      - ib_logfile0 was not found
      - bytes than other log files
    instead: [database.log-size]
    says: InnoDB cannot recover from its redo log
    symptom: <<database.down>>
    meaning: 'Mostly ib_logfile0 was deleted or innodb_log_group_home_dir changed, the directory was copied while the server ran, a backup was not prepared, or the disk lost writes in a power cut. MySQL keeps it in #innodb_redo since 8.0.30; a full disk leaves a file there cut short. MariaDB also misses ib_logfile0 in a data directory of MySQL 8, which it cannot use: go back to MySQL, then dump and load.'
    now:
      - 'Keep a copy: `cp -a /var/lib/mysql /var/lib/mysql.copy`. A redo log that was moved away: put it back'
      - <<database.member>>
      - destructive: <<risk.repair>>
        do: 'Otherwise restore a backup. Last resort: `innodb_force_recovery=6`, dump, load into a new directory; the last writes are lost and rows may be wrong'
    prevent: Never delete ib_logfile0; copy with mariadb-backup and prepare the copy.
    source: 'MariaDB: storage/innobase/log/log0recv.cc, storage/innobase/os/os0file.cc'
    matches:
      - '2026-11-21T03:17:32.016097Z 1 [ERROR] [MY-013862] [InnoDB] Neither found #innodb_redo subdirectory, nor ib_logfile* files in ./'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Missing FILE_CREATE, FILE_DELETE or FILE_MODIFY before FILE_CHECKPOINT for tablespace 4044'
      - 2026-11-21 12:03:04 0 [ERROR] Missing redo log file ./#innodb_redo/#ib_redo17 (with start_lsn = 55678976).
      - 2026-11-21 12:03:04 0 [ERROR] The redo log file ./#innodb_redo/#ib_redo9 size 2711 is not a multiple of innodb_page_size
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Log file ./ib_logfile0 size 1234 is not a multiple of innodb_page_size'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Only one log file found.'
      - 2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] No valid checkpoint found (corrupted redo log).
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Ignoring the redo log due to missing MLOG_CHECKPOINT between the checkpoint 12 and the end 10.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: ib_logfile0 is empty, and LSN is unknown.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Log file ./ib_logfile1 is of different size 0 bytes than other log files 50331648 bytes!'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Missing MLOG_CHECKPOINT at 41422031 between the checkpoint 41422031 and the end 41421824.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: File ./ib_logfile0 was not found'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Starting crash recovery from checkpoint LSN=41422031'

  - id: database.log-size
    severity: critical
    layer: database
    title: The log files of InnoDB have another size than the configuration says
    pattern: /log file \S*(?<file>ib_logfile\d+) is of different size/
    hints: [is of different size]
    says: '{file} has not the size that is configured'
    symptom: InnoDB, and with it the database, does not start.
    meaning: The size was changed in the file; MySQL up to 5.5 and MariaDB up to 5.5 do not change it by themselves.
    now:
      - 'Write the old size again: `innodb_log_file_size` in bytes is the size of the file (`ls -l /var/lib/mysql/ib_logfile0`); start'
      - destructive: <<risk.writes>>
        do: 'To change it: stop the server in order (`innodb_fast_shutdown = 0`), check that its log says "Shutdown complete" (else this loses data), move both log files away but never ibdata1, write the new size, start'
    prevent: A newer release does it by itself.
    source: 'MySQL 5.5 manual: Changing the number or size of InnoDB log files'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Error: log file ./ib_logfile0 is of different size 0 5242880 bytes'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.log-in-future
    severity: critical
    layer: database
    title: The files of InnoDB are not from one moment
    pattern: /log sequence number \S+ (?:is )?in the future|page \S+ log sequence number/
    hints: [log sequence number]
    says: data and log of InnoDB do not fit each other
    symptom: Tables may be damaged; the server may crash later.
    meaning: Mostly files were copied while the server ran, a power cut lost writes, or ib_logfile0 was deleted or taken from elsewhere.
    now:
      - destructive: <<risk.member>>
        do: 'While other Galera members are healthy: stop this one, move its data directory aside, make an empty one for mysql and start it; it takes a full copy'
      - 'Alone: `mariadb-dump --all-databases`, keep the old data directory, and load the dump into a new one'
    prevent: Copies by mariadb-backup, never by cp from a running server.
    source: 'MariaDB manual: InnoDB recovery; storage/innobase/buf/buf0buf.cc'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Page [page id: space=0] log sequence number 123 is in the future! Current is 12'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: log sequence number 123; transaction id 7'

  - id: database.prepared-transactions
    severity: critical
    layer: database
    title: The database finds transactions that it can neither commit nor undo
    pattern: /Found (?<count>\d+) prepared transactions! It means/
    hints: [prepared transactions! It means]
    says: The database finds {count} undecided transactions
    symptom: The database does not start on this host.
    meaning: 'It crashed or was copied while it committed, and the binary log or tc.log that says how they ended is gone: deleted, or not copied.'
    now:
      - destructive: <<risk.member>>
        do: 'Put deleted binary logs back if you can. While other Galera members are healthy: move the data directory aside and let this one take a full copy'
      - destructive: <<risk.writes>>
        do: 'Otherwise, after a copy of the directory, once: `sudo -u mysql mysqld --tc-heuristic-recover=ROLLBACK`. It ends by itself and those writes are lost; then start as usual'
    prevent: Remove binary logs with PURGE BINARY LOGS only.
    source: 'MariaDB: sql/handler.cc'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Found 2 prepared transactions! It means that server was not shut down properly last time
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Found 2 prepared transaction(s) in InnoDB

  - id: database.tc-log-unusable
    severity: critical
    layer: database
    title: The database cannot use its log of transactions (tc.log)
    pattern: /Bad magic header in tc log|Can't init tc log|Recovery failed! You must enable all engines|Crash recovery failed\. Either correct the problem .{0,100}delete tc log/
    hints:
      - Crash recovery failed. Either
      - Bad magic header in tc log
      - Can't init tc log
      - You must enable all engines
    # Then it is the binary log, and the line above says so.
    after:
      hints: [Could not open log]
      seconds: 2
    says: the database cannot use its log of transactions (tc.log)
    symptom: The database does not start.
    meaning: 'Mostly tc.log is empty or damaged: the disk was full, or the server was killed (a container is given 10 s to stop). With log_bin the binary log takes its place, and is missing or not readable. "You must enable all engines" also comes when a new release starts on files that were not closed in order.'
    now:
      - '`df -h /var/lib/mysql`: make room first'
      - destructive: <<risk.writes>>
        do: With the server stopped, copy the data directory; then `mv /var/lib/mysql/tc.log /root/` and start it. Transactions that were just being committed may be lost
      - 'Still refused after an upgrade: start the old release once, stop it in order, then the new one'
    prevent: 'Time to stop: `docker stop -t 300`, `TimeoutStopSec=infinity`.'
    source: 'MariaDB manual: Transaction coordinator log, bad magic header'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Crash recovery failed. Either correct the problem and restart, or delete tc log'
      - 2026-11-21 12:03:04 0 [ERROR] Bad magic header in tc log
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Crash recovery finished.'
      - |-
        2026-11-21 12:03:04 0 [ERROR] Could not open log file
        2026-11-21 12:03:04 0 [ERROR] Can't init tc log
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'
