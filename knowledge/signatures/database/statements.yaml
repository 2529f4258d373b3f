# SQL statements and values that MariaDB or MySQL refuses.

signatures:
  - id: database.syntax
    severity: warning
    layer: database
    title: The database does not understand a statement
    pattern: /You have an error in your SQL syntax.{0,140}?near (?!\\?['"]IDENTIFIED BY)/
    hints: [error in your SQL syntax]
    says: the database refuses the form of a statement
    symptom: A set-up step, a load or `db sync` stops.
    meaning: "Typed by hand: curly quotes from a web page, a missing semicolon after the line before, no quotes around '%', a dash in a name without backticks, or `IDENTIFIED WITH … BY`, `SET PERSIST` or `MASTER_AUTO_POSITION` of MySQL on MariaDB. From `db sync` or a dump: the server is older than, or of another kind than, the statement needs."
    now:
      - The fault begins where "near" points. Type it anew, with straight quotes
      - '`select version()`: compare it with what the release of the service needs, and upgrade the database'
    prevent: Use the server of the installation guide.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1064 (42000) at line 1: You have an error in your SQL syntax; check the manual that corresponds to your MariaDB server version for the right syntax to use near '-api' at line 1"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1046 (3D000): No database selected'

  - id: database.no-query
    severity: info
    layer: database
    title: The shell of the database was given an empty statement
    pattern: '/^(?:ERROR: ?)?No query specified$/'
    hints: [No query specified]
    noise: true
    says: ''
    symptom: None.
    meaning: A semicolon stands behind \G, which has ended the statement already.
    now:
      - Leave the semicolon out
    prevent: Nothing.
    source: 'BoobooWei/booboo_mysql: notes on replication'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: No query specified'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Query OK, 0 rows affected

  - id: database.safe-updates
    severity: warning
    layer: database
    title: The client refuses a change without a key
    pattern: /You are using safe update mode/
    hints: [You are using safe update mode]
    says: the client refuses a change without a key
    symptom: UPDATE or DELETE is refused.
    meaning: sql_safe_updates is on, as Workbench and `--safe-updates` set it.
    now:
      - Name the rows by their key in WHERE; or, after a backup, `SET SESSION sql_safe_updates=0;`
    prevent: Try the WHERE with SELECT first.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1175 (HY000): You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sql_safe_updates is OFF'

  - id: database.mode-strict
    severity: warning
    layer: database
    title: sql_mode of the database refuses a statement
    pattern: '/incompatible with sql_mode=only_full_group_by|Invalid default value for ''(?<column>\w{1,64})''|Incorrect date(?:time)? value: ''0000-00-00/'
    hints: [sql_mode=only_full_group_by, Invalid default value for ', "value: '0000-00-00"]
    says: the mode of the database refuses a statement ({column})
    symptom: A request, a load or `db sync` fails.
    meaning: Newer servers have ONLY_FULL_GROUP_BY and NO_ZERO_DATE in sql_mode; the service or the dump is older.
    now:
      - '`select @@sql_mode`; upgrade the service, or take that mode out of `sql_mode` in [mysqld]'
      - 'Services of OpenStack set their own: `mysql_sql_mode` in [database]'
    prevent: Upgrade services and database in step.
    source: 'MariaDB: sql/share/errmsg-utf8.txt; oslo.db: oslo_db/options.py'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1067 (42000) at line 9: Invalid default value for 'created_at'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Invalid value for option'

  - id: database.mode-lax
    severity: info
    layer: database
    title: The database cuts wrong values silently
    pattern: /consider enabling TRADITIONAL or STRICT_ALL_TABLES/
    hints: [consider enabling TRADITIONAL or STRICT_ALL_TABLES]
    says: the database cuts wrong values silently
    symptom: None at first.
    meaning: mysql_sql_mode is empty in the service, and the server's sql_mode is not strict. It is not why a request fails.
    now:
      - 'Remove `mysql_sql_mode` from [database]: its default is TRADITIONAL'
    prevent: Leave the default.
    source: oslo.db oslo_db/sqlalchemy/engines.py
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: MySQL SQL mode is 'NO_ENGINE_SUBSTITUTION', consider enabling TRADITIONAL or STRICT_ALL_TABLES"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: MySQL server mode set to STRICT_ALL_TABLES,TRADITIONAL'

  - id: database.value-refused
    severity: warning
    layer: database
    title: The database refuses a value
    pattern: '/Data (?:too long|truncated) for column ''(?<column>[^'']+)''|Incorrect string value: .{0,80}? for column (?<text>\S+)|Out of range value for column ''(?<range>[^'']+)''|Field ''(?!ssl_cipher'')(?<empty>[^'']+)'' doesn''t have a default value|Row size too large/'
    hints:
      - Data truncated for column
      - Data too long for
      - Incorrect string value
      - Out of range value for
      - have a default value
      - Row size too large
    says: a value does not fit into the column {column}{text}{range}{empty}
    symptom: This one request fails each time; others work.
    meaning: 'Too long: a name, or an error text that is stored. Incorrect string: an emoji or a rare character in a table that holds three bytes for each (utf8). No default: the table is of another release than the program.'
    now:
      - Take the long text or the character out of the name, the description or the metadata
      - '"No default value": `SERVICE-manage db sync`; is an old service still running?'
      - '"Row size too large": `ALTER TABLE NAME ROW_FORMAT=DYNAMIC`, after a backup; tables from old releases are COMPACT'
    prevent: Services and tables of one release.
    source: 'MariaDB: sql/share/errmsg-utf8.txt: 1118, 1264, 1364, 1366, 1406'
    matches:
      - 2026-11-21T12:03:04.123456789Z (pymysql.err.DataError) (1406, "Data too long for column 'instance_uuid' at row 1")
      - "2026-11-21T12:03:04.123456789Z ERROR 1265 (01000): Data truncated for column 'col' at row 1"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The data are too long

  - id: database.statement-limit
    severity: warning
    layer: database
    title: A statement runs into a limit of the database
    pattern: /required more than '(?<cache>max_binlog\w{1,20})' bytes|(?<time>max_statement_time|maximum statement execution time) exceeded|create more than (?<prepared>max_prepared_stmt_count) statements|required more than '(?<alter>innodb_online_alter_log_max_size)'|(?<stack>Thread stack) overrun/
    hints:
      - statement execution time exceeded
      - more than 'innodb_online_alter
      - Thread stack overrun
      - required more than 'max_binlog
      - max_statement_time exceeded
      - more than max_prepared_stmt_count
    says: a statement exceeds {cache}{time}{prepared}{alter}{stack}
    symptom: Clean-ups, migrations or long lists fail.
    meaning: The limit that is named is lower than this work needs. thread_stack is set in my.cnf only; old files have 128K or 192K.
    now:
      - Raise it with `SET GLOBAL` and in my.cnf, or do the work in parts, as with `nova-manage db archive_deleted_rows --max_rows 1000`
    prevent: Archive deleted rows regularly.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR 3024 (HY000): Query execution was interrupted, maximum statement execution time exceeded'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1436 (HY000): Thread stack overrun:  8304 bytes used of a 131072 byte stack, and 128000 bytes needed.'
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api (1969, 'Query execution was interrupted (max_statement_time exceeded)')
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: max_statement_time 0.000000'

  - id: database.buffer-too-small
    severity: warning
    layer: database
    title: A statement needs more memory than the database gives it
    pattern: /The total number of locks exceeds the lock table size|Out of sort memory/
    hints: [exceeds the lock table size, Out of sort memory]
    says: A statement runs out of its buffer
    symptom: A clean-up or a long list fails.
    meaning: 'Lock table: one statement locks more rows than innodb_buffer_pool_size has room for. Sort memory: sort_buffer_size is too small for wide rows.'
    now:
      - Delete or archive in parts, or raise `innodb_buffer_pool_size`
      - 'For sorting: `SET GLOBAL sort_buffer_size = 4194304`, and the same in my.cnf'
    prevent: Archive deleted rows regularly.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] OperationalError: (1206, 'The total number of locks exceeds the lock table size')"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Completed initialization of buffer pool'

  - id: database.statement-cache-small
    severity: warning
    layer: database
    title: Definitions of tables fall out of their cache
    pattern: /Prepared statement needs to be re-prepared/
    hints: [needs to be re-prepared]
    says: a prepared statement has lost its tables
    symptom: Single queries fail, often during a dump.
    meaning: There are more tables than table_definition_cache holds.
    now:
      - '`SET GLOBAL table_definition_cache=4096`, and the same in my.cnf'
    prevent: Keep it above the number of tables.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api (1615, 'Prepared statement needs to be re-prepared')
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Statement prepared'

  - id: database.variable-is-global
    severity: warning
    layer: database
    title: A setting of the server is set for the session only
    pattern: /SESSION variable '(?<name>\w{1,64})' is read-only/
    hints: [SESSION variable ']
    says: '{name} cannot be set for a session'
    symptom: The SET is refused.
    meaning: It can be changed for the whole server only, and counts for connections that begin afterwards.
    now:
      - '`SET GLOBAL NAME = VALUE;`, with a number in bytes, and connect anew; write it under [mysqld] to keep it'
    prevent: Keep settings in my.cnf.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1621 (HY000): SESSION variable 'max_allowed_packet' is read-only. Use SET GLOBAL to assign the value"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: SESSION variable 'sql_mode' was set"

  - id: database.variable-not-set
    severity: warning
    layer: database
    title: A variable of the database cannot be set in this way
    pattern: /Variable '(?<name>\w{1,64})' (?:is a (?:read only|GLOBAL) variable|can't be set to the value of)|Incorrect argument type to variable '(?<number>\w{1,64})'/
    hints:
      - "' is a read only variable"
      - "' is a GLOBAL variable"
      - can't be set to the value of
      - Incorrect argument type to variable
    says: the database does not set {name}{number}
    symptom: A statement or the load of a dump stops.
    meaning: 'Read only: it is set in my.cnf, with a restart. GLOBAL: write `SET GLOBAL`. SET takes plain numbers, no 2G. A value that is refused in a dump is of another release: MySQL 8 has no NO_AUTO_CREATE_USER in sql_mode.'
    now:
      - Write it under [mysqld] and restart, or correct the statement; take a retired mode out of the dump
    prevent: 'Keep settings in my.cnf: SET lasts until the next restart.'
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1238 (HY000): Variable 'innodb_page_size' is a read only variable"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Variable_name Value'

  - id: database.variable-gone
    severity: warning
    layer: database
    title: A service asks for a variable that this database does not have
    pattern: /Unknown system variable '(?<name>[^']+)'/
    hints: [Unknown system variable]
    says: the database has no variable {name}
    symptom: The service or tool does not connect, or a script ends early.
    meaning: 'Client and server are of releases that lie too far apart (tx_isolation became transaction_isolation), or MySQL and MariaDB were taken for one. MySQL 8 has no query_cache_*; a server without Galera no wsrep_*. GTID_PURGED: dump with `--set-gtid-purged=OFF`.'
    now:
      - '`mariadb -e "select version()"`; upgrade the driver of the service (PyMySQL, SQLAlchemy) to one that knows it'
    prevent: Database and services of releases that were tested together.
    source: 'MariaDB: sql/share/errmsg-utf8.txt: 1193'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] (pymysql.err.OperationalError) (1193, "Unknown system variable 'tx_isolation'")
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] tx_isolation is set
