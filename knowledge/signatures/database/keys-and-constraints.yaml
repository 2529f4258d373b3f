# Primary, unique and foreign keys in MariaDB and MySQL.

signatures:
  - id: database.row-exists
    severity: info
    layer: database
    title: A service writes a row that is there already
    pattern: /DBDuplicateEntry.{0,80}Duplicate entry/
    hints: [DBDuplicateEntry]
    says: a service writes a row that is there already
    symptom: None if it comes once; otherwise a host or a resource is not registered.
    meaning: 'Two workers made the same thing at once. If it lasts: an old record has that name or UUID, as after a host was renamed or installed anew, or two hosts share a name.'
    now:
      - The key in the message says what must be unique. If the host was renamed, give it its former name, or write that as `host` under [DEFAULT]
      - Otherwise remove the old record through the API; a compute service only when it has no instances
    prevent: Delete the services of a host before its name is used again.
    source: oslo.db oslo_db/exception.py
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: DBDuplicateEntry: (pymysql.err.IntegrityError) (1062, "Duplicate entry ''compute1'' for key ''uniq_x''")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: except DBDuplicateEntry:'

  - id: database.row-twice
    severity: warning
    layer: database
    title: A statement would write a key twice
    pattern: '/\b1062 \(23000\): Duplicate entry ''(?!(?:2147483647|4294967295)'').{0,200}'' for key ''(?<key>[^'']{1,130})''/'
    hints: ['1062 (23000): Duplicate entry']
    says: the key {key} has this value already
    symptom: The statement is refused.
    meaning: 'The row exists. With ALTER TABLE: the rows are not unique in the new key. Values that look different are the same where the collation ignores case or accents, or where a column cuts them short.'
    now:
      - Look the row up by that key; `SHOW CREATE TABLE` has its collation
    prevent: Nothing.
    source: 'bytebase/bytebase.com: content/reference/mysql/error; arstercz/arstercz.github.io'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1062 (23000): Duplicate entry '1' for key 'PRIMARY'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z ERROR 1062 (23000): Duplicate entry '2147483647' for key 'PRIMARY'"

  - id: database.counter-used-up
    severity: warning
    layer: database
    title: The numbers of a table's key are used up
    pattern: /Duplicate entry \\?'(?:2147483647|4294967295)\\?' for key|Failed to read auto-increment value from storage engine/
    hints: ['2147483647', 4294967295' for key, Failed to read auto-increment value]
    says: the numbers of a table's key are used up
    symptom: No row can be added to one table.
    meaning: Its AUTO_INCREMENT column has reached the largest value of its type; Galera counts in steps of the number of members. Or a program writes a number that is too large for INT, and a lax sql_mode cuts it to this value.
    now:
      - '`SHOW CREATE TABLE NAME;` shows type and counter'
      - After a backup change the column, and those that refer to it, to BIGINT; on Galera all writes wait while that runs
      - '"Failed to read" though the ids are small: `ALTER TABLE NAME AUTO_INCREMENT = 1;` sets the counter just above the highest id'
    prevent: Watch the counters of busy tables.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1062 (23000): Duplicate entry '2147483647' for key 'PRIMARY'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Duplicate entry '21474836470' for key 'PRIMARY'"

  - id: database.primary-key-required
    severity: warning
    layer: database
    title: The database refuses a table without a primary key, or a statement that is unsafe in a cluster
    pattern: /This table type requires a primary key|Percona-XtraDB-Cluster prohibits (?<what>.{1,120})|table does not comply with the requirements by an external plugin|create or change a table without a primary key/
    hints:
      - requires a primary key
      - Percona-XtraDB-Cluster prohibits
      - requirements by an external plugin
      - a table without a primary key
    says: 'The database refuses a statement: {what}'
    symptom: '`db sync` or the load of a dump stops.'
    meaning: pxc_strict_mode, innodb_force_primary_key, sql_require_primary_key or Group Replication refuses tables without a primary key; old migrations make some. pxc_strict_mode also refuses LOCK TABLES and MyISAM.
    now:
      - Add a primary key to the table that is named
      - 'Or for the time of the migration: `SET GLOBAL pxc_strict_mode=PERMISSIVE`; on MariaDB `SET GLOBAL innodb_force_primary_key=0`'
    prevent: Try migrations on a copy with the same settings.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] OperationalError: (1173, 'This table type requires a primary key')"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Adding a primary key to nova.tags

  - id: database.row-still-referenced
    severity: warning
    layer: database
    title: A row cannot be removed while others refer to it
    pattern: /Cannot delete or update a parent row|Cannot truncate a table referenced in a foreign key|needed in a foreign key constraint/
    hints:
      - Cannot delete or update a parent row
      - Cannot truncate a table referenced in a foreign key
      - needed in a foreign key constraint
    says: a row cannot be removed while others refer to it
    symptom: A delete, a purge of old rows or a change of a table fails.
    meaning: The table in the brackets still has rows that point at it. Rows that were marked as deleted by hand leave such children behind.
    now:
      - Remove the dependent things first, by the API where it can
      - destructive: <<risk.deletion>>
        do: 'Old rows: `nova-manage db archive_deleted_rows --until-complete`, `cinder-manage db purge DAYS`'
      - By hand only after a backup, the children first; with foreign_key_checks off, orphans stay
      - destructive: <<risk.records>>
        do: 'TRUNCATE is refused even if no row points at the table: use DELETE. An index or column that a key needs: `ALTER TABLE NAME DROP FOREIGN KEY KEY_NAME;` first'
    prevent: Do not edit the tables of services.
    source: MariaDB sql/derror.cc; MariaDB scripts/fill_help_tables.sql; MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1451 (23000): Cannot delete or update a parent row: a foreign key constraint fails (`nova`.`instance_extra`)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cannot add foreign key constraint'

  - id: database.parent-row-missing
    severity: warning
    layer: database
    title: A row refers to one that does not exist
    pattern: '/(?<!\(23000\) at line \d{1,9}: )Cannot add or update a child row: a foreign key constraint fails/'
    hints: [Cannot add or update a child row]
    says: a row refers to one that does not exist
    symptom: A request or a migration fails.
    meaning: What stands behind REFERENCES was deleted a moment before, or by hand. In a migration, old rows point at nothing; in Keystone a name was given where the id of a domain belongs.
    now:
      - 'Once: try again, and check the ids in the request'
      - 'In `db sync`: after a backup, remove the rows whose parent is gone, and run it again'
    prevent: Do not delete rows by hand.
    source: MariaDB sql/derror.cc
    instead: [exception.database]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: DBReferenceError: (pymysql.err.IntegrityError) (1452, 'Cannot add or update a child row: a foreign key constraint fails (`keystone`.`project`)')"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1452 (23000) at line 8: Cannot add or update a child row: a foreign key constraint fails'

  - id: database.foreign-key-unfit
    severity: warning
    layer: database
    title: A foreign key cannot be made
    pattern: '/Can\\?''t create table (?<table>\S+) \(errno: 150\b|Cannot change column ''(?<column>[^'']+)'': used in a foreign key constraint|Cannot add foreign key constraint|in foreign key constraint ''[^'']{1,80}'' are incompatible/'
    hints:
      - Cannot add foreign key constraint
      - "' are incompatible"
      - '(errno: 150'
      - used in a foreign key constraint
    says: a foreign key stops the change of {table}{column}
    symptom: '`db sync` of a service stops halfway.'
    meaning: 'The two columns differ in character set, collation or type: old tables are utf8mb3 or latin1, and new ones get another default of the database or of a newer server. "Cannot change column" (1832) in a migration of Neutron: MariaDB 10.1 is too old for it; upgrade MariaDB.'
    now:
      - '`mariadb -e ''show engine innodb status\G'' | grep -A12 ''FOREIGN KEY ERROR''`'
      - Compare `SHOW CREATE TABLE` of the parent with `SHOW CREATE DATABASE`
      - 'After a dump: `ALTER DATABASE NAME CHARACTER SET SET_OF_THE_PARENT COLLATE ITS_COLLATION`, then `db sync` again'
    prevent: Create databases with a named character set and collation; try upgrades on a copy.
    source: 'MariaDB: sql/share/errmsg-utf8.txt, include/my_handler_errors.h'
    matches:
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api (1215, 'Cannot add foreign key constraint')
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.OperationalError: (1005, ''Can\''t create table `neutron`.`portdnses` (errno: 150 "Foreign key constraint is incorrectly formed")'')'
      - '2026-11-21T12:03:04.123456789Z ERROR 1005 (HY000): Can''t create table `nova`.`a` (errno: 150 "Foreign key constraint is incorrectly formed")'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (1832, "Cannot change column ''network_id'': used in a foreign key constraint ''subnets_ibfk_1''")'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR 1005 (HY000): Can''t create table `nova`.`a` (errno: 121 "Duplicate key on write or update")'

  - id: database.constraint-name-taken
    severity: warning
    layer: database
    title: The name of a foreign key is in use already
    pattern: '/Can\\?''t create table \S{1,140} \(errno: 121\b/'
    hints: ['(errno: 121']
    says: the name of a foreign key is in use already
    symptom: A migration or a load stops.
    meaning: Such names hold for the whole database. Another table has it, often a renamed copy or what a broken run left.
    now:
      - "`SELECT table_name, constraint_name FROM information_schema.table_constraints WHERE constraint_type='FOREIGN KEY' AND table_schema=DATABASE();`"
      - Give the new key another name, or drop the key of the copy
    prevent: Keep copies of tables in another database.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1005 (HY000): Can't create table 'nova.x' (errno: 121)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Can't create table 'nova.x' (errno: 1210)"

  - id: database.rename-breaks-key
    severity: warning
    layer: database
    title: A foreign key keeps a table from being changed
    pattern: '/Error on rename of \S{1,200} to \S{1,200} \(errno: 15[02]\b/'
    hints: [Error on rename of]
    says: a foreign key keeps a table from being changed
    symptom: ALTER TABLE or a migration fails.
    meaning: '150: a foreign key needs the column or index that is dropped or changed. 152: the key that is to be dropped has another name.'
    now:
      - '`SHOW ENGINE INNODB STATUS\G`, under LATEST FOREIGN KEY ERROR; `SHOW CREATE TABLE` has the names'
      - 'After a backup: drop the key, make the change, add the key again'
    prevent: Keep all tables in one engine and one character set.
    source: MariaDB mysys/errors.c
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1025 (HY000): Error on rename of './nova/#sql-1' to './nova/x' (errno: 150)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Error on rename of './a' to './b' (errno: 13)"

  - id: database.key-too-long
    severity: warning
    layer: database
    title: An index is longer than the database allows
    pattern: '/(?<!Warning: )Specified key was too long; max key length is (?<most>\d+) bytes/'
    hints: [Specified key was too long]
    says: an index needs more than {most} bytes
    symptom: 'The tables of a service are not made: `db sync` stops.'
    meaning: With utf8mb4 a letter takes 4 bytes; old row formats allow 767 bytes.
    now:
      - 'Only a database without data yet: drop it, `CREATE DATABASE NAME CHARACTER SET utf8;`, then `db sync` again'
      - Else upgrade to MariaDB 10.2 or later, whose row format DYNAMIC allows 3072; write `character-set-server = utf8` under [mysqld] until then
    prevent: '`CHARACTER SET utf8` for the databases of old releases.'
    source: 'MariaDB manual: Error codes: 1071; innodb_large_prefix'
    matches:
      - 2026-11-21T12:03:04.123456789Z (1071, 'Specified key was too long; max key length is 767 bytes')
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z key_len 767

  - id: database.row-format-old
    severity: warning
    layer: database
    title: An index is too wide for the row format of its table
    pattern: /Index column size too large\. The maximum column size is (?<bytes>\d+) bytes/
    hints: [Index column size too large]
    says: an index needs more than {bytes} bytes
    symptom: '`db sync` stops, or a table cannot be used after an upgrade.'
    meaning: The table has the row format COMPACT or REDUNDANT of an old server, and 255 characters of utf8mb4 do not fit into its index.
    now:
      - '`mariadb -e "select table_schema, table_name from information_schema.tables where engine=''InnoDB'' and row_format in (''Compact'',''Redundant'')"`'
      - 'After a dump: `ALTER TABLE NAME ROW_FORMAT=DYNAMIC`; in Galera that holds all writes while it runs'
    prevent: innodb_default_row_format=dynamic, and convert old tables before an upgrade.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.InternalError: (1709, 'Index column size too large. The maximum column size is 767 bytes.')"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z innodb_default_row_format dynamic
