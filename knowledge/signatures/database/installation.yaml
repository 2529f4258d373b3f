# Making the data directory and system tables of MariaDB and MySQL.

signatures:
  - id: database.tables-not-installed
    severity: warning
    layer: database
    title: The system tables could not be made
    pattern: /Installation of system tables failed/
    hints: [Installation of system tables failed]
    says: the system tables could not be made
    symptom: The first start fails.
    meaning: 'mariadb-install-db runs the server once, and that failed: a wrong option in my.cnf, a directory that mysql may not write, AppArmor, or files of an earlier try.'
    now:
      - Read the first [ERROR] above; `ls -ld` of the data directory
      - '`mariadb-install-db --no-defaults --user=mysql --datadir=DIRECTORY` with a new directory tells whether my.cnf is at fault'
    prevent: Add own options after the first start.
    source: MariaDB scripts/mysql_install_db.sh
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Installation of system tables failed!  Examine the logs in'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Installing MariaDB/MySQL system tables in '/var/lib/mysql' ..."

  - id: database.installation-incomplete
    severity: warning
    layer: database
    title: mariadb-install-db misses a part of its surroundings
    pattern: '/FATAL ERROR: Could not find (?<file>\S{0,120}(?:my_print_defaults|mysqld|mariadbd|errmsg\.sys|resolveip|_tables\.sql))|Neither host ''[^'']{1,80}'' nor ''localhost'' could be looked up/'
    hints: ['FATAL ERROR: Could not find ', nor 'localhost' could be looked up]
    says: the system tables cannot be made ({file})
    symptom: The new server has no data directory.
    meaning: '`basedir` in a my.cnf or on the command line is that of another installation. "could be looked up": resolveip is not found there, or the name of the host is not in /etc/hosts.'
    now:
      - '`my_print_defaults --mysqld | grep basedir`; `mariadb-install-db --user=mysql --basedir=/usr --datadir=/var/lib/mysql`'
    prevent: Remove the files of earlier installations.
    source: 'MariaDB: scripts/mysql_install_db.sh'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FATAL ERROR: Could not find ./bin/my_print_defaults'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FATAL ERROR: Could not find the key'

  - id: database.installed-already
    severity: info
    layer: database
    title: mariadb-install-db finds system tables
    pattern: /mysql\.user table already exists!|Run (?:mariadb-upgrade|mysql_upgrade), not (?:mariadb-install-db|mysql_install_db)/
    hints: [mysql.user table already exists, '-upgrade, not mariadb', '_upgrade, not mysql']
    says: the data directory is set up already
    symptom: 'None: nothing was changed.'
    meaning: The package or an earlier run has made the tables. It does not reset passwords.
    now:
      - Start the server; after an upgrade run `mariadb-upgrade`
    prevent: Run it on an empty data directory only.
    source: MariaDB scripts/mysql_install_db.sh; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: mysql.user table already exists!'
      - 'Dec 27 12:43:02 ctl1 sh[812]: Run mariadb-upgrade, not mariadb-install-db'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: Installing MariaDB/MySQL system tables'

  - id: database.directory-not-empty
    severity: critical
    layer: database
    title: A new database is to be made in a directory that has files
    pattern: /--initialize specified but the data directory has files in it|is not initialized, but the directory \S+ is not empty|Original data directory \S+ is not empty/
    hints:
      - the data directory has files in it
      - is not initialized, but the directory
      - Original data directory
    says: The data directory is not empty
    symptom: The first start or the restore does not go on.
    meaning: An earlier try left files, or the directory is the root of a file system and has lost+found. It may also hold real data whose directory `mysql` is missing or unreadable.
    now:
      - '`ls -lA /var/lib/mysql`: is there data that you need?'
      - If not, move everything aside, hidden files too; or point `datadir` at a directory below the mount point
    prevent: Give the server a directory of its own.
    source: 'MariaDB: extra/mariabackup/backup_copy.cc'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] --initialize specified but the data directory has files in it. Aborting.
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Initializing database files

  - id: database.system-tables-missing
    severity: warning
    layer: database
    title: The database cannot open its system tables
    pattern: /Could not open mysql\.plugin table|Table 'mysql\.\w+' doesn't exist|Can't open and lock privilege tables|Can't open the mysql\.plugin table/
    hints: [mysql.plugin table, Table 'mysql., lock privilege tables]
    instead: [database.upgrade-missing]
    says: the tables of the server itself are missing or not readable
    symptom: The database does not start, or lets nobody in.
    meaning: 'The directory is new and was never set up, is another one than before (mount, datadir), or its files are damaged or may not be read. Or an engine did not start: then the first error counts.'
    now:
      - '`ls -la /var/lib/mysql`: is it the right directory, owned by mysql? `chown -R mysql:mysql /var/lib/mysql`'
      - 'Empty: `mariadb-install-db --user=mysql`, then start it; a member of Galera takes its data from the others'
      - 'One table is missing after an upgrade, and the server runs: `mariadb-upgrade` (`mysql_upgrade`). MariaDB cannot use the data directory of MySQL 8: dump and load'
    prevent: '`RequiresMountsFor=/var/lib/mysql` in the unit.'
    source: 'MariaDB manual: Starting and stopping; What to do if MariaDB doesn’t start'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Can't open the mysql.plugin table. Please run mysql_upgrade to create it.
      - '2026-11-21 12:03:04 0 [ERROR] Could not open mysql.plugin table: "Table ''mysql.plugin'' doesn''t exist". Some plugins may be not loaded'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.no-dictionary
    severity: critical
    layer: database
    title: MySQL finds no complete data directory
    pattern: /Failed to find valid data directory|No data dictionary version number found|MySQL system database not found/
    hints:
      - MySQL system database not found
      - Failed to find valid data directory
      - No data dictionary version number
    says: MySQL finds no valid data directory
    symptom: The database does not start on this host.
    meaning: It was never initialised, or the first start broke off halfway; or `datadir` or the volume is another one than before, or holds files of MariaDB.
    now:
      - '`ls -lA /var/lib/mysql`: is it the right directory, and are there data that you need?'
      - 'If not: move all of it aside, then `mysqld --initialize --user=mysql`; a container does that by itself in an empty volume'
    prevent: Let the first start come to its end.
    source: https://github.com/TablePlus/DBngin/issues/18; https://github.com/docker-library/mysql/issues/671
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: MySQL system database not found in /var/lib/mysql. Please run mysqld --initialize.'
      - 2026-11-21 12:03:04 0 [ERROR] [MY-011011] [Server] Failed to find valid data directory.
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Data dictionary restarting version

  - id: database.start-gave-up
    vague: true
    severity: warning
    layer: database
    title: MySQL gives up its data directory
    pattern: /Data Dictionary initialization failed|The designated data directory \S{1,160} is unusable|Failed to initialize DD Storage Engine/
    hints: [Failed to initialize DD, Data Dictionary initialization failed, The designated data directory]
    says: MySQL gives up its start
    symptom: The database does not start on this host.
    meaning: 'Only the result: the error above it is the cause. Usual ones: files left by an earlier try, another owner, an unknown option, data of MariaDB or of another release, a changed lower_case_table_names.'
    now:
      - Mend the first error of this start
      - destructive: <<risk.deletion>>
        do: 'Only if this server never held data: move everything in the directory aside before the next start'
    prevent: Pin the release.
    source: https://github.com/docker-library/mysql/issues/1082
    matches:
      - 2026-11-21T12:03:04.000000Z 0 [ERROR] [MY-010000] [Server] Failed to initialize DD Storage Engine
      - 2026-11-21 12:03:04 0 [ERROR] [MY-010020] [Server] Data Dictionary initialization failed.
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] InnoDB initialization has ended.

  - id: database.first-start-broke
    severity: critical
    layer: database
    title: InnoDB finds data files without a redo log
    pattern: /Cannot create (?:redo )?log files because data files are corrupt/
    hints: [log files because data files are corrupt]
    says: the data directory is half made, or has lost its redo log
    symptom: The database does not start on this host.
    meaning: 'The very first start was killed before it was done, often by a liveness probe or for want of memory. With old data: the redo log was deleted after a crash.'
    now:
      - destructive: <<risk.deletion>>
        do: 'No data yet: empty the directory or remove the volume, give the first start more time, and start again'
      - 'With data: put the redo log back, or restore a backup'
    prevent: A start-up probe that waits for the first start.
    source: published notes of operators
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] [MY-012000] [InnoDB] Cannot create redo log files because data files are corrupt or the database was not shut down cleanly after creating the data files.
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Creating redo log'

  - id: database.stray-directory
    severity: info
    layer: database
    title: The database takes a directory for a database
    pattern: /(?:Invalid \(old\?\) table or database name '|Incorrect database name '(?=#mysql50#))(?<name>[^']{1,80})'/
    hints: [database name '#mysql50#, Invalid (old?) table or database name]
    says: '{name} in the data directory is no database'
    symptom: Nothing; dumps of all databases may stumble.
    meaning: The data directory is the root of a file system, or the home of mysql has got a hidden directory.
    now:
      - Move it away, or write `ignore_db_dirs = lost+found` in [mysqld]
    prevent: Keep the data below the mount point.
    source: 'MariaDB: sql/sql_table.cc'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Invalid (old?) table or database name 'lost+found'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Checking table 'nova.instances'

  - id: database.transfer-tool-missing
    severity: critical
    layer: database
    title: A program for the state transfer is not installed
    pattern: '/(?:WSREP_SST: \[ERROR\] |\[WSREP-SST\] |^(?=(?:socat|xtrabackup|xbstream|qpress) ))''?(?<tool>[\w.-]{1,40})''? (?:binary |utility )?not (?:found )?in (?:the |\$)?(?:path|PATH)(?!: \S{1,300} Ignoring)/'
    hints:
      - not found in the path
      - not found in $PATH
      - not in path
      - not found in path
      - not in PATH
      - not found in PATH
    says: the state transfer does not find {tool}
    symptom: This member cannot join, or cannot give its data to another.
    meaning: The program that `wsrep_sst_method` needs comes in a package of its own. Both the joiner and the donor must have it.
    now:
      - 'On all members: `apt install mariadb-backup socat` (dnf: MariaDB-backup; Percona: percona-xtrabackup), or the tool that the line names; start the joiner again'
    prevent: The same packages on all members; try a full transfer once.
    source: https://github.com/MariaDB/mariadb-docker/issues/156
    matches:
      - '2026-11-21T12:03:04.000000Z 0 [ERROR] [MY-000000] [WSREP-SST] socat not found in path: /usr/sbin:/sbin'
      - 2026-11-21 12:03:04 0 [ERROR] [MY-000000] [WSREP-SST] socat not found in path
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] mariadb-backup binary not found in path'
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] mariabackup not in path: /usr/sbin:/sbin:/usr/bin:/bin (20180301 10:11:12.123)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [INFO] Streaming with mbstream'
