# Writing dumps with mysqldump and loading them.

signatures:
  - id: database.dump-not-written
    severity: warning
    layer: database
    title: The dump cannot write its output
    pattern: /Got errno (?<errno>\d{1,3}) on write/
    hints: [on write]
    says: the dump ends with errno {errno}
    symptom: The backup is cut short.
    meaning: '32: the program behind the pipe has ended, such as gzip on a full disk or a client that was refused. 28: the disk is full. 5 or 22: the target file system failed.'
    now:
      - Read the error of the other program; `df -h` at the target
      - A whole dump ends with "Dump completed"; do not rely on this one
    prevent: Use `set -o pipefail` in backup scripts.
    source: MariaDB 11.8, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqldump: Got errno 32 on write'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Got signal on write barrier'

  - id: database.dump-client-old
    severity: warning
    layer: database
    title: The dump program is older than the server
    pattern: /near 'OPTION SQL_QUOTE_SHOW_CREATE/
    hints: [near 'OPTION SQL_QUOTE_SHOW_CREATE]
    says: the dump program is older than the server
    symptom: No dump is made.
    meaning: mysqldump of 5.5 and before sends SET OPTION, which MySQL 5.6 no longer has.
    now:
      - Use the mysqldump of the server's release; `type -a mysqldump` shows which one runs
    prevent: Upgrade clients with the server.
    source: MariaDB client/mysqldump.cc
    instead: [database.syntax]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqldump: Couldn't execute 'SET OPTION SQL_QUOTE_SHOW_CREATE=1': You have an error in your SQL syntax; check the manual for the right syntax to use near 'OPTION SQL_QUOTE_SHOW_CREATE=1' at line 1 (1064)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SET SQL_QUOTE_SHOW_CREATE=1'

  - id: database.dump-table-missing
    severity: warning
    layer: database
    title: The dump is asked for a table that is not there
    pattern: '/(?:mysqldump|mariadb-dump)(?:\.exe)?: Couldn''t find table: \W?(?<table>[^"\s]{1,80})/'
    hints: ["Couldn't find table: "]
    says: the dump finds no table {table}
    symptom: No dump is made.
    meaning: 'The first bare word is the database, and every further one a table of it: a second database, a password behind `-p` and a space, or the name of the output file without `>` is taken for one. Else the name is misspelt or in another case.'
    now:
      - '`mariadb-dump -u USER -p --databases ONE TWO > FILE`'
    prevent: Check the exit code of each dump.
    source: MariaDB client/mysqldump.cc; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: mariadb-dump: Couldn''t find table: "nope"'
    nearMisses:
      - "Dec 27 12:43:02 ctl1 sh[812]: mariadb-dump: Couldn't read keys from table"

  - id: database.dump-cut-off
    severity: warning
    layer: database
    title: A dump or its load loses the connection
    pattern: '/\b20(?:06|13) \(HY000\) at line \d+: |Lost connection to .{0,20}server during query when dumping table/'
    hints: ['(HY000) at line ', when dumping table]
    says: a dump or its load broke off
    symptom: The copy is incomplete.
    meaning: One statement is larger than max_allowed_packet of the server; or net_write_timeout or a proxy ended a slow dump; or the server crashed, for want of memory or on a damaged table.
    now:
      - '`SET GLOBAL max_allowed_packet=1073741824, net_read_timeout=600, net_write_timeout=600`, then again, directly on a member'
      - 'Always at the same row: read the error log of the server'
    prevent: max_allowed_packet = 64M or more in [mysqld].
    source: 'MariaDB: client/mysqldump.cc, sql/net_serv.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 2006 (HY000) at line 88: Server has gone away'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1062 (23000) at line 88: Duplicate entry'

  - id: database.dump-of-other-client
    severity: warning
    layer: database
    title: A dump and its client do not fit
    pattern: /Unknown command '\\{1,2}-'|Unknown table '(?:COLUMN_STATISTICS|column_statistics)' in information_schema/
    hints: [Unknown command '\, ' in information_schema']
    says: The dump program or the client is of another kind than the rest
    symptom: A backup or restore stops at once.
    meaning: New dumps of MariaDB begin with a line about the sandbox mode, which older clients and those of MySQL do not know. mysqldump of MySQL 8 asks for COLUMN_STATISTICS, which MariaDB lacks.
    now:
      - Load with a current client of MariaDB; for a dump that you trust and whose first line names the sandbox mode, `tail -n +2 DUMP | mysql`
      - Dump with mariadb-dump, or with `--column-statistics=0`
    prevent: Use the tools of the release of the server.
    source: 'MariaDB: client/mysqldump.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR at line 1: Unknown command ''\-''.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR at line 1: Unknown command ''\z''.'

  - id: database.dump-has-messages
    severity: warning
    layer: database
    title: A dump begins with a message of the program that made it
    pattern: '/right syntax to use near \\?''(?:mysqldump: |mariadb-dump: |Warning: Using a password|Enter password|Usage: mysqldump)/'
    hints:
      - "near 'mysqldump:"
      - "near 'mariadb-dump:"
      - "near 'Warning: Using a"
      - near 'Enter password
      - "near 'Usage: mysqldump"
    says: a dump begins with a message of the program that made it
    symptom: It does not load.
    meaning: Messages went into the file, by `2>&1` or `docker exec -t`.
    now:
      - '`head -3 FILE; tail -1 FILE`: take the message out of a copy. Without "Dump completed" at its end the dump is not whole'
    prevent: Dump with `--result-file`.
    source: MariaDB 11.8, tried
    instead: [database.syntax]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1064 (42000) at line 1: You have an error in your SQL syntax; check the manual that corresponds to your MariaDB server version for the right syntax to use near 'mysqldump: [Warning] Using a password' at line 1"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: You have an error in your SQL syntax; check the manual for the right syntax to use near 'mysql' at line 1"

  - id: database.file-to-load-missing
    severity: warning
    layer: database
    title: The client cannot read the file that it is to load
    pattern: '/Failed to open file ''[^'']{1,300}'', error: (?:2|13|21)\b|^ERROR: Can''t read from a directory/'
    hints: ["', error: 2", "', error: 13", Can't read from a directory]
    says: the client cannot read the file that it is to load
    symptom: Nothing is loaded.
    meaning: '`source` reads on the host, or in the container, of the client. The path is wrong, is a directory, or has quotes or a ~ in it.'
    now:
      - Write the whole path; or `mariadb DATABASE < FILE`, into a container by `docker exec -i`
    prevent: Load dumps from the shell.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR at line 24: Failed to open file '/nope.sql', error: 2"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Failed to open file 'x', error: 24"

  - id: database.load-misses-database
    severity: warning
    layer: database
    title: A dump is loaded in the wrong way
    pattern: '/\b1046 \(3D000\).{0,20}: No database selected|ASCII ''\\0'' appeared in the statement/'
    hints: [No database selected, appeared in the statement]
    says: the client cannot load this input as it is
    symptom: The load stops at its first statement.
    meaning: '"No database selected": a dump of one database does not name it. "ASCII": the file is compressed, or in UTF-16 from PowerShell.'
    now:
      - '`mariadb DATABASE < DUMP`, after `CREATE DATABASE`'
      - '`file DUMP`; `zcat DUMP | mariadb DATABASE`, or `iconv -f utf-16 -t utf-8`'
    prevent: Dump with `--databases`.
    source: 'MariaDB 11.8, tried; MariaDB: client/mysql.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1046 (3D000) at line 22: No database selected'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Database changed'

  - id: database.load-meets-data
    severity: warning
    layer: database
    title: A dump does not fit into the server that it is loaded into
    pattern: '/GTID_PURGED can only be set when|Access to system table ''[\w.]{1,80}'' is rejected|\b(?:1062|1452) \(23000\) at line \d+: |\b1050 \(42S01\) at line \d+: Table ''user'' already exists/'
    hints:
      - GTID_PURGED can only be set
      - Access to system table
      - '(23000) at line '
      - Table 'user' already exists
    says: the load of a dump meets what is there already
    symptom: The load stops halfway.
    meaning: '"Duplicate entry", "child row": the database is not empty, or the dump was made of running tables. System tables: the dump holds the database mysql of another release. GTID_PURGED: this server has a history of its own.'
    now:
      - Load into new, empty databases
      - Dump only those of the services, with `--single-transaction --databases`; on MySQL add `--set-gtid-purged=OFF`. Make the accounts anew
    prevent: Leave the database mysql out of dumps that go to another release.
    source: 'MariaDB: sql/share/errmsg-utf8.txt; published notes of operators'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1062 (23000) at line 40: Duplicate entry '1' for key 'PRIMARY'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1062 (23000): Duplicate entry '1' for key 'PRIMARY'"
