# The binary log of MariaDB and MySQL: its files and its format.

signatures:
  - id: database.binary-log-off
    severity: warning
    layer: database
    title: The database writes no binary log
    pattern: /You are not using binary logging|Binlogging on server not active/
    hints: [not using binary logging, Binlogging on server not active]
    says: the binary log is off
    symptom: Replicas and dumps with --master-data cannot be made.
    meaning: '`log_bin` is not set, or stands in a file or group that the server does not read.'
    now:
      - Write `log_bin` and a `server_id` of its own under [mysqld], and restart; on Galera `log_slave_updates` too
    prevent: Set expire_logs_days with it.
    source: MariaDB 11.8, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1381 (HY000): You are not using binary logging'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: log_bin ON'

  - id: database.binary-log-setting
    severity: critical
    layer: database
    title: The binary log is wrongly set up or damaged
    pattern: /is a directory name, please specify a file name for (?<option>--[\w-]+)|Binlog has bad magic number|haven't provided the mandatory server-id|GTID_MODE = ON requires ENFORCE_GTID_CONSISTENCY/
    hints:
      - mandatory server-id
      - GTID_MODE = ON requires ENFORCE
      - is a directory name, please specify
      - Binlog has bad magic number
    says: the database cannot use its binary log ({option})
    symptom: The server does not start, or replication stops.
    meaning: '"directory name": log_bin takes the beginning of a file name, such as /var/log/mysql/bin. MySQL 5.7 needs `server-id` beside it, and gtid_mode needs `enforce_gtid_consistency = ON`. "bad magic number": a full disk or a crash left the newest binary log empty or damaged.'
    now:
      - Correct `log_bin` or add the option that is named; or, with the server stopped, move the damaged log away and take its line out of the .index file. A replica that had not read it must be set up anew
    prevent: Keep room on the disk of the logs.
    source: MariaDB 11.8, tried
    matches:
      - 2026-11-21T12:03:04.000000Z 0 [ERROR] [MY-010000] [Server] GTID_MODE = ON requires ENFORCE_GTID_CONSISTENCY = ON.
      - 2026-11-21 12:03:04 0 [ERROR] You have enabled the binary log, but you haven't provided the mandatory server-id.
      - 2026-11-21 12:03:04 0 [ERROR] Path '/srv/binlog/' is a directory name, please specify a file name for --log-bin option
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Recovering after a crash using bin

  - id: database.log-name-not-made
    severity: warning
    layer: database
    title: The database cannot begin a new binary log
    pattern: /Can't generate a unique log-filename|Log filename extension number exhausted/
    hints: [Can't generate a unique log-filename, Log filename extension number exhausted]
    says: the database cannot begin a new binary log
    symptom: It does not start, or writes no binary log.
    meaning: The directory of log_bin is missing or mysql may not read it. Or a file there has the log's name with a huge number behind the dot.
    now:
      - '`ls -la` in that directory; make it, owned by mysql, and move copies such as mysql-bin.20240101120000 away'
    prevent: Keep nothing else among the binary logs.
    source: MariaDB sql/share/errmsg-utf8.txt; MariaDB sql/log.cc
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Can't generate a unique log-filename /var/log/mysql/mysql-bin.(1-999)
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Generated a unique log file name

  - id: database.log-directory-missing
    severity: critical
    layer: database
    title: The database cannot make its binary log
    pattern: /File '(?<file>[^']{1,200}\.(?:index|~rec~))' not found \((?:Errcode|OS errno):? 2\b/
    hints: [.index' not found, .~rec~' not found]
    says: The database cannot open {file}
    symptom: The database does not start on this host.
    meaning: 'The directory that `log_bin` or `relay_log` names is not there: /var/log was emptied, is in memory, or the setting came from another host.'
    now:
      - '`install -d -o mysql -g mysql DIRECTORY; systemctl start mariadb`'
    prevent: Keep binary logs on the disk of the data.
    source: 'MariaDB: mysys/errors.c'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: File ''/var/log/mysql/ctl2-bin.index'' not found (Errcode: 2 "No such file or directory")'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: File ''./ctl2-bin.index'' not found (Errcode: 28 "No space left on device")'

  - id: database.log-basename-unfit
    severity: critical
    layer: database
    title: log-basename is no bare name
    pattern: /Wrong argument for --log-basename/
    hints: [Wrong argument for --log-basename]
    says: the database refuses its log-basename
    symptom: The database does not start on this host.
    meaning: It has a dot, as a full host name does, or a directory, or is empty.
    now:
      - Write a short name such as `log-basename = db1`; a directory belongs into log_bin
    prevent: Run `hastack audit /etc` before a restart.
    source: MariaDB sql/mysqld.cc; seen with MariaDB 11.8
    audit: [DC13]
    matches:
      - 2026-12-27 12:43:02 0 [ERROR] Wrong argument for --log-basename. It can't be empty, contain '.' or be a directory name'. It must be valid filename.
    nearMisses:
      - 2026-12-27 12:43:02 0 [Warning] No argument was provided to --log-bin and neither --log-basename or --log-bin-index where used

  - id: database.binary-log-missing
    severity: critical
    layer: database
    title: A binary log that the index names cannot be opened
    pattern: /Failed to open log \(file '(?<file>[^']+)', errno 2\)|File '(?<log>[^']{0,200}(?:bin|relay)[^'/]{0,40}\.\d{6})' not found \((?:Errcode|OS errno):? 2\b/
    hints: ["' not found (", Failed to open log (file]
    says: '{file}{log} is listed and not there'
    symptom: The server does not start, or replication stops.
    meaning: Mostly binary or relay logs were deleted with rm to make room, or the host was renamed and the logs bear its old name.
    now:
      - Compare the .index file beside it with the files that exist
      - With the server stopped, keep a copy of the index and remove the lines of missing files. A replica that still needed them must be set up anew
    prevent: Set expire_logs_days, make room with PURGE BINARY LOGS, and give log_bin and relay_log fixed names.
    source: 'MariaDB: sql/log.cc'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqld: File './binlog.000012' not found (OS errno 2 - No such file or directory)"
      - 2026-11-21 12:03:04 0 [ERROR] Failed to open log (file './mariadb-bin.000042', errno 2)
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Recovering after a crash using mariadb-bin

  - id: database.binary-log-not-listed
    severity: warning
    layer: database
    title: A binary log is not in the index of the server
    pattern: /Target log not found in binlog index|Failed to locate old binlog or relay log files|not found in binlog index, needed for recovery/
    hints: [not found in binlog index, Failed to locate old binlog]
    says: a binary log is not in the index of the server
    symptom: PURGE fails, old logs are not removed, or the server does not start.
    meaning: The name is misspelt or has a path, or logs were deleted or moved by hand while the index still lists them.
    now:
      - '`SHOW BINARY LOGS;` has the names'
      - With the server stopped, copy the .index file, and let it list exactly the files that exist; replicas that need the others must be loaded anew
    prevent: Remove logs by PURGE BINARY LOGS only.
    source: MariaDB sql/log.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1373 (HY000): Target log not found in binlog index'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Target log found in binlog index'

  - id: database.not-a-binary-log
    severity: warning
    layer: database
    title: mariadb-binlog is given a file that is no binary log
    pattern: /File is not a binary log file/
    hints: [File is not a binary log file]
    says: the file is no binary log
    symptom: Nothing is read from it.
    meaning: It is the .index or .idx file that a pattern such as `bin.*` took along, or the log is compressed.
    now:
      - 'Name the numbered files only: `mariadb-binlog /var/lib/mysql/*-bin.[0-9][0-9][0-9][0-9][0-9][0-9]`'
    prevent: Take the names from `SHOW BINARY LOGS`.
    source: MariaDB client/mysqlbinlog.cc; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR: File is not a binary log file.'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR: File is not a regular file.'

  - id: database.statement-unsafe
    severity: warning
    layer: database
    title: A statement may give another result on a replica
    pattern: /Unsafe statement written to the binary log/
    hints: [Unsafe statement written]
    says: an unsafe statement is logged as a statement
    symptom: The error log grows, and replicas may come to differ.
    meaning: binlog_format is STATEMENT, and the result depends on the order of rows or on chance, as with LIMIT or UUID().
    now:
      - '`binlog_format = ROW` or MIXED under [mysqld], and by `SET GLOBAL` for new sessions'
    prevent: Log by rows.
    source: 'MariaDB 10.11: its error messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Unsafe statement written to the binary log using statement format since BINLOG_FORMAT = STATEMENT.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: binlog_format = STATEMENT'

  - id: database.statement-logging
    severity: critical
    layer: database
    title: The database cannot log a write as a statement
    pattern: /impossible to write to binary log since BINLOG_FORMAT = STATEMENT/
    hints: [since BINLOG_FORMAT = STATEMENT]
    says: binlog_format STATEMENT refuses a write
    symptom: Writes of a service fail.
    meaning: With READ COMMITTED, InnoDB can only be logged by rows.
    now:
      - '`SET GLOBAL binlog_format=ROW`, the same in my.cnf, and restart the service'
    prevent: Keep `binlog_format = ROW`.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    audit: [DB14]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] (1665, Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = STATEMENT and at least one table'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] binlog_format = ROW
