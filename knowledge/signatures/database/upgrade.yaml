# Upgrades of MariaDB and MySQL, and data of another release.

signatures:
  - id: database.other-release
    severity: critical
    layer: database
    title: The data was written by another release of the server
    pattern: /(?:Upgrade|Downgrade) after a crash is not supported|Unsupported redo log format|The redo log was created with (?<version>[\w. -]*\d)|Upgrade is not supported after a crash|change buffer is corrupted or has been removed on upgrade|Cannot upgrade format \(v\d{1,3}\) of redo log files|Cannot upgrade server earlier than|Upgrading the data dictionary from dictionary version '\d{1,9}' is not supported/
    hints:
      - has been removed on upgrade
      - Cannot upgrade format (v
      - Cannot upgrade server earlier
      - from dictionary version
      - ' after a crash'
      - Unsupported redo log format
      - redo log was created with
    programs: /mariadb|mysql|galera/i
    says: the data was written by another release ({version})
    symptom: The database does not start after an upgrade or downgrade.
    meaning: The old server was not shut down cleanly before the packages changed, or the new packages are older.
    now:
      - 'Do not delete ib_logfile0: it holds the last changes'
      - 'Galera, with another member that is Primary and Synced: move the data directory of this one aside and let it take a full copy'
      - 'Else copy the data directory, install the release that wrote it (in a container: pin that tag, not `latest`), start it, stop it cleanly, then upgrade'
    prevent: '`systemctl stop mariadb` before each upgrade, and a look that it ended well.'
    source: 'MariaDB: storage/innobase/log/log0recv.cc'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: The change buffer is corrupted or has been removed on upgrade to MariaDB 11.0 or later'
      - 2026-11-21 12:03:04 0 [ERROR] Upgrading the data dictionary from dictionary version '80023' is not supported.
      - 2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] Upgrade is not supported after a crash or shutdown with innodb_fast_shutdown = 2.
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB 10.4.11.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unsupported redo log format. The redo log was created with MariaDB 11.8.6.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: InnoDB: Resizing redo log from 96MiB'

  - id: database.data-of-another-server
    severity: critical
    layer: database
    title: The data directory was written by another kind or release of server
    pattern: '/InnoDB: MySQL-8\.0 tablespace in|Invalid flags 0x[\da-f]+ in \S*ibdata1|Table flags are \S+ in the data dictionary but the flags in file|Invalid MySQL server (?:downgrade|upgrade)|Cannot boot server version \d+ on data directory built by|Unknown redo log format|Tablespace flags are invalid in datafile: \S{1,200} Space ID:0, Flags: 21\b/'
    hints:
      - Tablespace flags are invalid
      - MySQL-8.0 tablespace in
      - Invalid flags 0x
      - in the data dictionary but the flags
      - Invalid MySQL server
      - Cannot boot server version
      - Unknown redo log format
    says: The data directory is of another server
    symptom: The database does not start on this host.
    meaning: MariaDB cannot read the files of MySQL 8, nor MySQL those of MariaDB, and no server reads those of a newer release. A package or an image with the tag latest has replaced the server.
    now:
      - Keep the directory as it is. Install the server that wrote it, and pin its version
      - 'To change: dump with that server, and load the dump into a new, empty directory'
    prevent: Pin package and image to one release.
    source: 'MariaDB: storage/innobase/fsp/fsp0file.cc; https://github.com/WWBN/AVideo/issues/7794; https://github.com/laradock/laradock/issues/1126'
    matches:
      - '2026-11-21T03:25:53.260473Z 1 [ERROR] [MY-012224] [InnoDB] Tablespace flags are invalid in datafile: ./ibdata1, Space ID:0, Flags: 21.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: MySQL-8.0 tablespace in ./ibdata1'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] InnoDB: Setting file './ibdata1' size to 12 MB."

  - id: database.package-refuses-data
    severity: critical
    layer: database
    title: The package refuses the data of another or a newer server
    pattern: /(?:Aborting downgrade|Downgrade) from \(at least\) \d|MySQL has been frozen to prevent damage/
    hints: ['from (at least) ', MySQL has been frozen]
    says: /var/lib/mysql belongs to another or a newer server
    symptom: The database is not installed, or does not start.
    meaning: A file debian-VERSION.flag in /var/lib/mysql tells of MariaDB where MySQL is being installed, or of a newer version.
    now:
      - 'The data matter: install the server that wrote them again, make a dump, and load that into the new one'
      - destructive: <<risk.member>>
        do: 'They do not: `mv /var/lib/mysql /var/lib/mysql.old; rm -f /etc/mysql/FROZEN`, then install or `dpkg-reconfigure` the server package again'
    prevent: Change between MySQL and MariaDB, or go back a version, by a dump only.
    source: https://github.com/sous-chefs/mariadb/issues/114; https://github.com/MichaIng/DietPi/issues/762; published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Aborting downgrade from (at least) 10.1 to 10.0.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: MySQL has been frozen to prevent damage to your system. Please see /etc/mysql/FROZEN for help.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Upgrade from 10.5 to 10.6 is done'

  - id: database.upgrade-missing
    severity: warning
    layer: database
    title: System tables are missing or of an older release
    pattern: '/run mysql_upgrade|Incorrect definition of table mysql\.|Column count of mysql\.\w+ is wrong|Missing system table mysql\.|please run (?:mariadb-upgrade|mysql_upgrade)|InnoDB: (?:Error: )?Table \W?mysql\W{1,3}innodb_(?:table|index)_stats\W? not found|Cannot load from mysql\.\w+\. The table is probably corrupted|Native table ''performance_schema''\.''\w+'' has the wrong structure|Table ''performance_schema\.session_variables'' doesn''t exist/i'
    hints:
      - Cannot load from mysql.
      - has the wrong structure
      - performance_schema.session_variables
      - mysql_upgrade
      - mariadb-upgrade
      - Incorrect definition of table mysql.
      - Column count of mysql.
      - Missing system table mysql.
      - _stats` not found
      - _stats" not found
    programs: /mariadb|mysql|galera/i
    says: system tables are missing or of an older release
    symptom: Accounts or grants cannot be changed; a later upgrade may fail.
    meaning: 'Mostly, after an upgrade, the system tables were not converted. Statistics tables that are not found were lost with an ibdata1 that was deleted. "mysql.user table is damaged" at a first start: the data directory is left from an older installation. To convert it, start once with `--skip-grant-tables --skip-networking`.'
    now:
      - Dump the database mysql first; then `mariadb-upgrade`, on old releases `mysql_upgrade` (it takes a minute; services may run)
      - 'Galera: when all members have the new release, `mariadb-upgrade --skip-write-binlog` on each'
    prevent: mariadb-upgrade as a step of each upgrade.
    source: 'MariaDB manual: mariadb-upgrade'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Cannot load from mysql.proc. The table is probably corrupted
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Table `mysql`.`innodb_table_stats` not found.'
      - "2026-11-21 12:03:04 0 [ERROR] Incorrect definition of table mysql.event: expected column 'definer' at position 3 to have type varchar(384)"
      - 2026-11-21 12:03:04 0 [ERROR] Missing system table mysql.roles_mapping; please run mysql_upgrade to create it
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Event Scheduler: Loaded 0 events'

  - id: database.upgrade-skipped
    severity: warning
    layer: database
    title: A new image runs on system tables of the old one
    pattern: /MariaDB upgrade .{0,80}required, but skipped due to/
    hints: ['required, but skipped due to']
    says: the container leaves mariadb-upgrade out
    symptom: Statements on accounts or statistics fail, and the health check finds no account.
    meaning: The image is newer than the data, and MARIADB_AUTO_UPGRADE is not set.
    now:
      - Make a backup; start the container with `MARIADB_AUTO_UPGRADE=1`
    prevent: Pin the tag of the image.
    source: 'MariaDB/mariadb-docker: docker-entrypoint.sh'
    matches:
      - '2026-11-21 12:03:04 0 [Note] [Entrypoint]: MariaDB upgrade (mariadb-upgrade or creating healthcheck users) required, but skipped due to $MARIADB_AUTO_UPGRADE setting'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] [Entrypoint]: MariaDB upgrade not required'

  - id: database.events-damaged
    severity: warning
    layer: database
    title: The table of events is of another release
    pattern: '/system tables used by Event Scheduler were found damaged|Event Scheduler: An error occurred when initializing system tables/'
    hints: [Event Scheduler were found damaged, error occurred when initializing system tables]
    says: the table of events is of another release
    symptom: Events do not run, and dumps with --events fail.
    meaning: The server was upgraded and its system tables were not, or the database mysql was loaded from a dump of another release. A server that runs with skip-grant-tables may give the same answer.
    now:
      - Remove `skip-grant-tables` if it is set
      - 'After a backup: `mariadb-upgrade --force` (`mysql_upgrade`), then restart the server'
    prevent: Run it after each upgrade.
    source: the errors of MySQL in pingcap/parser mysql/errname.go; MariaDB sql/events.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1577 (HY000): Cannot proceed because system tables used by Event Scheduler were found damaged at server start'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] Event Scheduler: Loaded 0 events'

  - id: database.upgrade-broke-off
    severity: critical
    layer: database
    title: MySQL fails to upgrade its data at the start
    pattern: /(?<=^|\] )Failed to upgrade server\.|Found partially upgraded DD\. Aborting/
    hints: [Failed to upgrade server., partially upgraded DD. Aborting]
    vague: true
    says: the upgrade of the data directory failed
    symptom: The new release does not start.
    meaning: The line before names the statement or table. Usual are tables in the schemas mysql or sys that are missing or were changed, .frm or .ibd files without a table, and an earlier upgrade that was interrupted.
    now:
      - Go back to the old release with a copy of the data from before
      - Run `mysqlcheck --all-databases --check-upgrade` there, mend what it names, and repeat
    prevent: Copy the data directory, and stop the server cleanly, before an upgrade.
    source: 'MySQL: share/messages_to_error_log.txt'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Failed to upgrade server.
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] Server upgrade from '80023' to '80030' completed.

  - id: database.upgrade-tool-shut-out
    severity: warning
    layer: database
    title: mariadb-upgrade cannot do its work
    pattern: '/Version check failed\. Got the following error|FATAL ERROR: Upgrade failed/'
    hints: [Version check failed. Got the following error, 'FATAL ERROR: Upgrade failed']
    says: mariadb-upgrade cannot do its work
    symptom: The system tables stay those of the old release.
    meaning: 'It is a client: the server must run, and it must log in with all rights. The line beside this one has the reason.'
    now:
      - Start the server; then `sudo mariadb-upgrade`, or `mariadb-upgrade -u root -p`
      - From MySQL 8.0.16 on the server upgrades its tables by itself at its start
      - On Debian the package uses the account in /etc/mysql/debian.cnf
    prevent: Run it after each upgrade.
    source: MariaDB client/mysql_upgrade.c
    vague: true
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Version check failed. Got the following error when calling the 'mysql' command line client"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Version check passed'

  - id: database.upgrade-done
    severity: info
    layer: database
    title: mariadb-upgrade finds nothing to do
    pattern: /This installation of (?:MariaDB|MySQL) is already upgraded to/
    hints: [is already upgraded to]
    says: mariadb-upgrade finds nothing to do
    symptom: None, as a rule.
    meaning: A file in the data directory says that it ran for this release.
    now:
      - 'Only if the server still complains of its system tables, as after the load of an old dump: `mariadb-upgrade --force`'
    prevent: Leave the database mysql out of dumps for another release.
    source: MariaDB client/mysql_upgrade.c
    instead: [database.upgrade-missing]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: This installation of MariaDB is already upgraded to 10.5.9-MariaDB, use --force if you still need to run mysql_upgrade'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The cluster is already upgraded to 19'

  - id: database.messages-of-other-release
    severity: warning
    layer: database
    title: The server cannot use its file of messages
    pattern: /Can't (?:find|read from) (?:messagefile|error-message file) '(?<file>[^']{1,200})'|Error message file '(?<old>[^']{1,200})' is probably from/
    hints: [error-message file ', " messagefile '", Error message file ']
    says: the server cannot use {file}{old}
    symptom: It does not start, or errors have no text.
    meaning: Mostly `lc-messages-dir` or `basedir` in an old my.cnf points at the files of another release or server.
    now:
      - Remove both lines, and restart the server
    prevent: Take the packaged my.cnf at an upgrade.
    source: 'MariaDB: sql/derror.cc'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Can't find error-message file '/usr/local/mysql/share/errmsg.sys'.
      - 2026-11-21 12:03:04 0 [ERROR] Can't find messagefile '/usr/share/mysql/errmsg.sys'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Reading messages

  - id: database.program-renamed
    severity: warning
    layer: database
    title: MariaDB's programs no longer have the names of MySQL
    pattern: '/exec: \\?"(?<name>mysql(?:admin|dump|d|_upgrade)?)\\?": executable file not found|\b(?<gone>mysql(?:admin|dump|_upgrade|_install_db|_secure_installation|d_safe)): (?:command )?not found/'
    hints:
      - 'exec: "mysql'
      - 'exec: \"mysql'
      - 'mysqladmin:'
      - 'mysqldump: command not'
      - 'mysqldump: not found'
      - 'mysql_upgrade: command not'
      - 'mysql_install_db: command not'
      - 'mysql_secure_installation: command not'
      - 'mysqld_safe: command not'
    says: a program of the database is not found
    symptom: A health check, a backup or a script fails.
    meaning: From MariaDB 11 on images and packages may lack the old names. Otherwise the client is not installed, or is not in PATH.
    now:
      - Use `mariadb`, `mariadb-admin`, `mariadb-dump`, `mariadb-upgrade`, `mariadb-secure-installation`; the official image has `healthcheck.sh --connect`
      - 'None is there: install mariadb-client'
    prevent: Pin the tag of the image.
    source: 'MariaDB: "Deprecated program name"; mariadb-docker healthcheck.sh'
    instead: [system.program-missing]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: exec: "mysql": executable file not found in $PATH'
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqladmin: command not found'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqladmin: connect to server at 'localhost' failed"
