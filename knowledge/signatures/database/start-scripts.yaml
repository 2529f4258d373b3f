# Start scripts of MariaDB and MySQL, their user, and a second server.

signatures:
  - id: database.start-failed
    severity: warning
    layer: database
    title: The database did not come up
    pattern: '/Job for (?:mariadb|mysqld?)\.service failed because the control process|(?:MySQL|MariaDB) Daemon failed to start|Timeout error occurred trying to start MySQL|Starting (?:MariaDB|MySQL) database server: \w{1,10}[ .]{1,200}failed|initscript (?:mysql|mariadb), action "(?:re)?start" failed|Failed to start mysqld daemon\. Check|Unable to determine if daemon is running|Failed to start (?:\w+\.service - )?(?:MariaDB (?:[\d.]+ )?database server|MySQL (?:Community )?Server)\./'
    hints:
      - Failed to start M
      - Failed to start m
      - Failed to start mysqld daemon
      - determine if daemon is running
      - Job for mariadb
      - Job for mysql
      - Daemon failed to start
      - trying to start MySQL
      - ' database server: '
      - initscript m
    vague: true
    instead: [host.service-check]
    says: the database did not come up
    symptom: The database is down on this host.
    meaning: 'The reason is in its error log. Usual ones: an unknown option in my.cnf, a full disk, too little memory, files that do not belong to mysql or that AppArmor or SELinux forbids, a server that still runs, InnoDB files that a crash damaged, a Galera member that finds no cluster (the first one needs `galera_new_cluster`).'
    now:
      - Give `journalctl -u mariadb -u mysql -n 200` and /var/log/mysql/error.log to hastack doctor
      - '`df -h /var/lib/mysql; free -m; find /var/lib/mysql ! -user mysql; pgrep -a "mysqld|mariadbd"`'
    prevent: Try changed options on one member first.
    source: 'MariaDB 10.11 of Debian: /etc/init.d/mariadb; other start scripts as users quote them'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to start MariaDB 10.6.4 database server.'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to start MySQL Server.'
      - 2026-11-21 12:03:04 0 [ERROR] Failed to start mysqld daemon. Check mysqld error log.
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Job for mariadb.service failed because the control process exited with error code.'
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Starting MariaDB database server: mysqld . . . . failed!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Starting MariaDB database server: mysqld . ..'

  - id: database.ended-at-start
    vague: true
    severity: critical
    layer: database
    title: The start script finds the database server gone
    pattern: /(?:The server|Manager of pid-file) quit without updating (?:PID )?file/
    hints: [quit without updating]
    says: The database ended while it started
    symptom: The database does not start on this host.
    meaning: 'This line is only the result; the reason is in the error log. Usual ones: files that do not belong to mysql, an unknown option in my.cnf, a full disk, a server that still runs, a Galera member that finds no cluster.'
    now:
      - '`grep ERROR /var/lib/mysql/*.err /var/log/mysql/error.log | tail`, and give that log to hastack doctor'
      - '`find /var/lib/mysql ! -user mysql; df -h /var/lib/mysql; pgrep -a "mysqld|mariadbd"`'
    prevent: Test changes with `mysqld --help --verbose >/dev/null`.
    source: What mysql.server prints, in public notes of its users
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR! The server quit without updating PID file (/var/lib/mysql/ctl2.pid).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Starting MariaDB.. SUCCESS!'

  - id: database.script-saw-end
    severity: warning
    layer: database
    title: mysqld_safe reports that the server is gone
    pattern: /mysqld from pid file \S{1,200} ended/
    hints: [mysqld from pid file]
    says: the database server has ended
    symptom: 'After a stop that was asked for, none. Right after a start: the database is down.'
    meaning: 'Only the result. The reason is in the file of "Logging to": mostly files that do not belong to mysql, a missing /run/mysqld, an unknown option, too little memory or a full disk.'
    now:
      - Give that error log to hastack doctor; `find /var/lib/mysql ! -user mysql; df -h /var/lib/mysql`
    prevent: Read the error log after each change.
    source: 'MariaDB: scripts/mysqld_safe.sh'
    noise: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqld_safe mysqld from pid file /run/mysqld/mysqld.pid ended'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqld_safe Starting mysqld daemon with databases from /var/lib/mysql'

  - id: database.start-aborted
    severity: warning
    layer: database
    title: The database is ended by a signal while it starts
    pattern: /Job for (?:mariadb|mysqld?)\.service failed because a fatal signal was delivered/
    hints: [service failed because a fatal signal]
    vague: true
    instead: [host.service-check]
    says: the database was ended by a signal at its start
    symptom: The database is down on this host.
    meaning: 'The server aborted, crashed or was killed. A Galera member that joins aborts when its state transfer fails: the program of `wsrep_sst_method` (the package mariadb-backup) or socat is not installed on both sides, `wsrep_sst_auth` is wrong, or port 4444 is closed. Else InnoDB met damaged files, or memory ran out.'
    now:
      - Give `journalctl -u mariadb -u mysql -n 200` and the error log to hastack doctor; with Galera those of the donor too
      - 'Galera, on joiner and donor: `command -v mariabackup socat`'
    prevent: Install the same packages on all members.
    source: 'systemd: src/shared/bus-wait-for-jobs.c; Galera: galera/src/replicator_str.cpp; MariaDB: scripts/wsrep_sst_mariabackup.sh'
    matches:
      - 'Nov 21 12:03:04 ctl1 sh[7]: Job for mariadb.service failed because a fatal signal was delivered to the control process.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[7]: Job for haproxy.service failed because a fatal signal was delivered to the control process.'

  - id: database.already-started
    severity: warning
    layer: database
    title: mysqld_safe finds a server that runs already
    pattern: /A mysqld process already exists/
    hints: [A mysqld process already exists]
    says: mysqld_safe finds a server that runs already
    symptom: The second start does nothing, as when a password is to be reset.
    meaning: systemd or an earlier mysqld_safe still runs one, and starts it again when it is killed.
    now:
      - '`systemctl stop mariadb`; one that was started by hand: `mariadb-admin shutdown`. Then `pgrep -a "mysqld|mariadbd"` must show none'
    prevent: Start the server by its unit only.
    source: MariaDB scripts/mysqld_safe.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqld_safe A mysqld process already exists'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysqld_safe Starting mysqld daemon with databases from /var/lib/mysql'

  - id: database.second-server
    severity: critical
    layer: database
    title: The database cannot lock its files
    pattern: '/Unable to lock \.?\/?\S*(?:ibdata\d|ib_logfile\d|ib_redo\d+|\.ibd|undo_?\d+),? error: (?:11|35)\b|Can''t lock aria control file|Check that you do not already have another mysqld process|Unable to lock \S{0,120}ibdata\d\s{0,4}$|Could not get an exclusive lock; file is probably in use/'
    hints:
      - Could not get an exclusive lock
      - do not already have another mysqld
      - 'Unable to lock '
      - ibdata1
      - Can't lock aria control file
    programs: /mariadb|mysql|galera/i
    # With these errors the file system has no locks.
    after:
      hints: [' error: 37', ' error: 38']
      seconds: 1
    says: the database cannot lock its files
    symptom: The database does not start.
    meaning: 'Mostly another database server uses the same files, and holds the lock. The old mariadbd or mysqld has not ended, or one was started by hand (mysqld_safe), or two containers share one volume. On NFS the lock of a dead host can remain. Do not delete ibdata1 or the log files: they hold the data.'
    now:
      - '`pgrep -a "mariadbd|mysqld"`: who runs'
      - 'Let it end: `kill PID`, and wait until it is gone; never `kill -9` while it writes'
      - '`systemctl start mariadb`'
    prevent: Start and stop by systemd only, with a long TimeoutStopSec.
    source: 'MariaDB: storage/innobase/os/os0file.cc'
    matches:
      - "2026-11-21  3:18:00 0 [ERROR] mariadbd: Got error 'Could not get an exclusive lock; file is probably in use by another process' when trying to use aria control file '/var/lib/mysql/aria_log_control'"
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Unable to lock ./ibdata1'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Check that you do not already have another mysqld process'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to lock ./ibdata1, error: 35'
      - '2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] Unable to lock ./#innodb_redo/#ib_redo9 error: 11'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11'
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Unable to lock ./ibdata1, error: 11'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: InnoDB: File './ibdata1' size is now 12 MiB"

  - id: database.lock-left-over
    severity: warning
    layer: database
    title: The start script finds files of a server that is gone
    pattern: '/(?:MySQL|MariaDB)(?: \([\w ]{1,30}\))? is not running, but (?:lock|PID) file|(?:MySQL|MariaDB)(?: \([\w ]{1,30}\))? (?:server |manager or server )?PID file could not be found|[Aa]nother (?:MySQL|MariaDB) daemon already running with the same unix socket/'
    hints: ['is not running, but ', PID file could not be found, daemon already running with the same]
    says: socket, lock or PID file do not fit the server
    symptom: The script neither starts nor stops the database.
    meaning: The server crashed or the host lost power, and its files stayed; or a server runs that was started in another way or with another pid-file.
    now:
      - '`pgrep -a "mysqld|mariadbd"`: if one runs, `mysqladmin shutdown`'
      - 'If none: remove the old mysql.sock and /var/lock/subsys/mysql, start it, and read the error log if it ends again'
    prevent: Start and stop it in one way only.
    source: 'MariaDB: support-files/mysql.server.sh'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR! MariaDB is not running, but lock file (/var/lock/subsys/mysql) exists'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: MariaDB running (812)'

  - id: database.account-of-system-missing
    severity: critical
    layer: database
    title: The user that the database is to run as does not exist
    pattern: /Can't change to run as user '(?<user>[^']{1,40})'/
    hints: [Can't change to run as user]
    says: there is no user {user} on this host
    symptom: The database does not start on this host.
    meaning: '`user` under [mysqld] names an account of the system, not one of the database. A log-in belongs under [client].'
    now:
      - Write `user = mysql` under [mysqld]; `getent passwd mysql`
    prevent: Keep log-ins in ~/.my.cnf.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mariadbd: Can't change to run as user 'admin'.  Please check that the user exists!"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Switching to dedicated user mysql'

  - id: database.started-as-root
    severity: critical
    layer: database
    title: The database does not know under which account to run
    pattern: /run (?:mysqld|mariadbd) as root/
    hints: [as root]
    says: the server was started as root, and no option names its account
    symptom: The database does not start.
    meaning: It is started by root, and no option file has the line `user`. Often a file of your own has replaced that of the package, or mysqld was run by hand instead of by `systemctl start`.
    now:
      - '`user = mysql` in [mysqld]; its data belong to that account: `chown -R mysql: /var/lib/mysql`'
    prevent: Own options in a file of their own in conf.d; leave that of the package.
    source: 'MariaDB: sql/mysqld.cc; manual: Running mysqld as root'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] Fatal error: Please read "Security" section of the manual to find out how to run mysqld as root!'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'
