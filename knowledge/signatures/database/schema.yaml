# Databases, table definitions and schema migrations in MariaDB and MySQL.

signatures:
  - id: database.name-unfit
    severity: warning
    layer: database
    title: A name of a database that the server does not take
    pattern: /Incorrect database name \\?'(?!#mysql50#)(?<name>[^'\\]{0,80})/
    hints: [Incorrect database name]
    says: '`{name}` is no name of a database'
    symptom: The statement or the log-in is refused.
    meaning: The name is empty, ends with a space or is longer than 64 characters. Often a variable of a script is not set, or something stands behind the name in `connection`.
    now:
      - Look at the name between the quotes; mend the variable or the end of `connection`
    prevent: Use letters, digits and _ in names.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1102 (42000): Incorrect database name 'nova '"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Incorrect database name '#mysql50#lost+found'"

  - id: database.exists-already
    severity: info
    layer: database
    title: The database is there already, or already gone
    pattern: /Can't (?:create|drop) database '[^']{1,80}'; database (?:exists|doesn't exist)/
    hints: ["'; database exists", "'; database doesn't exist"]
    says: the database is there already, or already gone
    symptom: A script or a step of a guide stops.
    meaning: 'The step ran before, or on another member of Galera: each statement holds for all. A directory of that name in the data directory counts as a database too.'
    now:
      - '"database exists": it may be in use, so keep it and go on with the next step. In scripts write `CREATE DATABASE IF NOT EXISTS`'
      - '"database doesn''t exist": there is nothing to remove. Check the name with `SHOW DATABASES`'
    prevent: Make databases once, on one member.
    source: MariaDB scripts/fill_help_tables.sql
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1007 (HY000): Can't create database 'nova'; database exists"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Can't create database 'nova' (errno: 2)"

  - id: database.schema-old
    severity: critical
    layer: service
    title: A table, column or database that a client asks for is missing
    pattern: '/\((?:1146|1054|1049), [bu]?["''](?<what>(?:Table|Unknown column|Unknown database) [^"]*?)["'']\)|Table ''(?!mysql\.|performance_schema\.)(?<table>[\w.]+)'' doesn''t exist(?! in engine)|Unknown column ''(?![Pp]assword'' in)(?<column>[\w.]+)'' in|(?:\(42000\)(?: at line \d+)?|\b1049): "?Unknown database ''(?<database>[\w-]{1,64})''/'
    hints: [Unknown database, '(1146, ', '(1054, ', '(1049, ', "' doesn't exist", Unknown column ']
    says: 'the database lacks what a client asks for: {what}{table}{column}{database}'
    instead: [database.cannot-connect]
    symptom: If a service asks, its requests fail with 500.
    meaning: 'Mostly the tables were not made or changed after an installation or upgrade (`db sync`). Or the client uses another database, or a name is misspelt or in another case. "Unknown database": `CREATE DATABASE` was left out, or the name is misspelt.'
    now:
      - '`connection` in [database] (Nova: [api_database] too) must name the right database; if it is not read, the sync fills an SQLite file'
      - 'Back up a database that has data. Then once, on one host: `keystone-manage db_sync`, `glance-manage db_sync`, `nova-manage api_db sync; nova-manage db sync`, `neutron-db-manage upgrade heads`, `cinder-manage db sync`, `placement-manage db sync`'
      - 'Read what the sync prints: it may have stopped halfway. A table in nova_cell0 is missing: `nova-manage cell_v2 map_cell0`, then `nova-manage db sync` again'
      - Then restart the service on all hosts
    prevent: db sync as a step of each upgrade, before the new code starts.
    source: 'MariaDB: ER_NO_SUCH_TABLE, ER_BAD_FIELD_ERROR; upgrade notes of the services'
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: 1049: "Unknown database ''nope''" when selecting the database'
      - 'Nov 21 12:03:04 ctl2 sh[812]: InternalError: (1049, u"Unknown database ''glance''")'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.ProgrammingError) (1146, "Table 'nova_api.cell_mappings' doesn't exist")
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (1054, "Unknown column 'services.uuid' in 'field list'")
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1049 (42000): Unknown database 'glance'"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] volume doesn't exist
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (1932, "Table 'nova.services' doesn't exist in engine")

  - id: database.view-broken
    severity: warning
    layer: database
    title: A view refers to something that is gone
    pattern: /View '(?!mysql\.user')(?<view>[^']{1,130})' references invalid table/
    hints: [references invalid table]
    says: the view {view} cannot be read
    symptom: A dump or a query stops at it.
    meaning: One of its tables or columns was dropped, or its definer is gone or lacks rights.
    now:
      - '`SHOW CREATE VIEW NAME;`; make it anew, or drop it if nobody needs it'
      - 'For now: `mariadb-dump --ignore-table=DATABASE.VIEW`'
    prevent: Keep own views out of the databases of services.
    source: MariaDB scripts/fill_help_tables.sql
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1356 (HY000): View 'nova.report' references invalid table(s) or column(s) or function(s) or definer/invoker of view lack rights to use them"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: View 'mysql.user' references invalid table(s)"

  - id: database.not-under-version-control
    severity: warning
    layer: database
    title: The tables of a service have no version
    pattern: /DatabaseNotControlledError|The database is not under version control/
    hints: [DatabaseNotControlledError, The database is not under version control]
    says: the tables of a service have no version
    symptom: '`db sync` or the service ends.'
    meaning: The table migrate_version is missing or empty. The service made its tables by itself, a dump was loaded in part, or `connection` names another database.
    now:
      - Check `connection`, then run `db sync`
      - destructive: <<risk.deletion>>
        do: 'A new installation with nothing to lose: drop the database, make it anew, and run `db sync` before the service starts'
      - 'With data: load migrate_version from the backup'
    prevent: Run `db sync` before the first start.
    source: oslo.db 1.7.0 oslo_db/sqlalchemy/migration.py; oslo.db 1.7.0 oslo.db/locale/oslo.db.pot
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: migrate.exceptions.DatabaseNotControlledError: migrate_version'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Database is under version control'

  - id: database.migration-unknown
    severity: warning
    layer: database
    title: The program has no migration for the version of its tables
    pattern: '/KeyError: <VerNum\((?<version>\d{1,5})\)>/'
    hints: [<VerNum(]
    says: there is no migration {version}
    symptom: '`db sync` ends.'
    meaning: The tables are of a newer release than the program, or of one so old that its migrations were dropped. Old .pyc files among the migrations, or a second copy of the service from pip, do the same.
    now:
      - '`SELECT * FROM migrate_version;`, and compare with the files in migrate_repo/versions'
      - Install the release that made the tables, and upgrade one release at a time, after a backup
    prevent: Skip no release.
    source: sqlalchemy-migrate migrate/versioning/version.py
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: KeyError: <VerNum(216)>'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Migrating to <VerNum(216)>'

  - id: database.half-migrated
    severity: critical
    layer: database
    title: A change of the tables fails
    pattern: '/\((?:1050|1060|1061|1091|1068), [bu]?[''"](?<what>[^"\n]{1,120}?)["'']\)|Multiple head revisions are present|DBMigrationError: (?!.{0,80}\((?:1071|1118|1044|1045|2003), )(?<why>[^\n]{1,120})/'
    hints: ['(1050, ', '(1060, ', '(1061, ', '(1091, ', '(1068, ', Multiple head revisions, DBMigrationError]
    says: 'a change of the tables fails: {what}{why}'
    symptom: If it is `db sync`, it fails at the same step each time, and the new release does not start.
    meaning: 'Where something exists already or is missing, mostly a migration had broken off halfway. The database does not take changes of tables back: a run that ended early, or two that ran at once, left part of a step behind. A proxy that sends the statements of one run to several members does the same. "Already exists" at the very first step, with old data: releases were skipped, and the new one no longer knows the old migrations; go through those between.'
    now:
      - destructive: <<risk.deletion>>
        do: 'A fresh installation with nothing to lose: drop the database, make it anew, `db sync` once, on one host'
      - 'With data: take back by hand what the message names (drop the new table, column or index), when it is empty, then `db sync`; a backup first'
    prevent: '`db sync` on one host only, with a backup before.'
    source: 'MariaDB: sql/share/errmsg-utf8.txt: 1050, 1060, 1061, 1068, 1091; MariaDB: statements that cause an implicit commit'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: InternalError: (1050, u"Table ''images'' already exists")'
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] (pymysql.err.OperationalError) (1050, "Table 'services' already exists")
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Table services exists

  - id: database.server-too-old
    severity: warning
    layer: database
    title: The database server is too old for these tables
    pattern: /there can be only one TIMESTAMP column/
    hints: [there can be only one TIMESTAMP column]
    says: the database server is too old for these tables
    symptom: A migration or a load stops.
    meaning: Before MySQL 5.6.5 and MariaDB 10.0 one column of a table at most could default to the present time.
    now:
      - '`SELECT version();`, and upgrade the server'
    prevent: Check what a release needs before `db sync`.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1293 (HY000): Incorrect table definition; there can be only one TIMESTAMP column with CURRENT_TIMESTAMP in DEFAULT or ON UPDATE clause'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Added one TIMESTAMP column'

  - id: database.table-option-refused
    severity: warning
    layer: database
    title: InnoDB refuses an option of a table
    pattern: '/errno: 140 "Wrong create options"|Table storage engine for ''[^'']{1,100}'' doesn''t have this option|InnoDB refuses to write tables with ROW_FORMAT=COMPRESSED/'
    hints: [Wrong create options, doesn't have this option, InnoDB refuses to write tables]
    says: InnoDB refuses an option of a table
    symptom: A dump does not load, or a table cannot be changed.
    meaning: ROW_FORMAT=FIXED is of MyISAM; ENCRYPTED needs a key; COMPRESSED tables are read-only by default in MariaDB 10.6.0 to 10.6.5.
    now:
      - '`SHOW WARNINGS;` right after it names the option; take it out of the statement or the dump'
      - 'COMPRESSED: `innodb_read_only_compressed = OFF`'
    prevent: Use ROW_FORMAT=DYNAMIC.
    source: 'Debian 13: mariadb-backup; MariaDB sql/derror.cc; MariaDB sql/share/errmsg-utf8.txt'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1005 (HY000): Can''t create table `nova`.`x` (errno: 140 "Wrong create options")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Create options: row_format=DYNAMIC'

  - id: database.engine-gives-no-reason
    severity: warning
    layer: database
    title: InnoDB refuses a statement, and the reason is in the log of the server
    pattern: '/Got error (?:-1|168)(?: - ''[^'']{1,60}''| "[^"]{1,60}")? from storage engine/'
    hints: [from storage engine]
    says: InnoDB refuses a statement, and the reason is in the log of the server
    symptom: Writes or CREATE TABLE fail.
    meaning: Mostly innodb_force_recovery is still set. Else the disk is full, or the directory of the database does not belong to mysql.
    now:
      - '`SELECT @@innodb_force_recovery;`: when the repair is done, remove it from my.cnf and restart'
      - '`df -h /var/lib/mysql; find /var/lib/mysql ! -user mysql`; the error log at that second'
      - 'Only at CREATE TABLE: an .ibd file of that name may be left from a lost table. Move it out of the data directory, and keep it'
    prevent: Remove options of a repair afterwards.
    source: MariaDB sql/derror.cc
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1030 (HY000): Got error -1 from storage engine'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Got error 28 from storage engine'

  - id: database.row-may-not-fit
    severity: info
    layer: database
    title: The rows of a table may not fit into a page
    pattern: /because after adding it, the row size is/
    hints: ['because after adding it, the row size is']
    says: the rows of a table may not fit into a page
    symptom: None, until a long row is written.
    meaning: The table has many wide columns, mostly in the old format COMPACT.
    now:
      - 'After a backup: `ALTER TABLE NAME ROW_FORMAT=DYNAMIC;`; if it stays, make wide VARCHAR columns TEXT'
    prevent: Convert old tables after an upgrade.
    source: MariaDB storage/innobase/handler/ha_innodb.cc
    matches:
      - '2026-11-21 12:03:04 0 [Warning] InnoDB: Cannot add field `x` in table `nova`.`b` because after adding it, the row size is 8739 which is greater than maximum allowed size (8126)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: the row size is 120'

  - id: database.alter-not-online
    severity: warning
    layer: database
    title: A table cannot be changed in the way that was asked for
    pattern: '/(?<way>(?:ALGORITHM|LOCK)=[A-Z/]{4,20}) is not supported(?: for this operation)?\. /'
    hints: [' is not supported. Reason: ', is not supported for this operation. Try]
    says: '{way} is not possible for this change'
    symptom: The statement is refused; the table is as before.
    meaning: This change needs the table to be rebuilt or copied. The way was named in the statement, or comes from alter_algorithm.
    now:
      - 'Take the way that the message offers, in a quiet hour: with Galera it holds up writes on all members'
    prevent: Try migrations on a copy first.
    source: 'mariadb-corporation/mariadb-docs: InnoDB online DDL'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR 1846 (0A000): ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ALTER TABLE t ADD c INT, ALGORITHM=INPLACE;

  - id: database.no-partition
    severity: warning
    layer: database
    title: A partitioned table has no partition for a row
    pattern: /Table has no partition for value (?<value>[\w -]{1,30})/
    hints: [has no partition for value]
    says: no partition takes the value {value}
    symptom: Writes to this table fail.
    meaning: With partitions by time, the job that adds the next ones has stopped, or the event scheduler is off since a restart.
    now:
      - '`SHOW CREATE TABLE`; `ALTER TABLE ... ADD PARTITION`'
    prevent: Make partitions well ahead, and watch the job.
    source: 'aisuhua/mysql-notes; MySQL: share/messages_to_clients.txt'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR 1526 (HY000): Table has no partition for value 10'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Table has 4 partitions
