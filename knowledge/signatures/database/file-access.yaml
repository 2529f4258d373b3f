# Directories and files that MariaDB or MySQL misses or is denied.

signatures:
  - id: database.directory-missing
    severity: critical
    layer: database
    title: A directory that the database needs does not exist
    pattern: '/(?:Can''t change dir to|Failed to set datadir to|(?:mysqld|mariadbd): (?:Can''t create directory|Can''t get stat of|Error on realpath\(\) on)) ''(?<data>[^'']{1,200})'' \((?:Errcode|Error|errno|OS errno):? 2\b|[Uu]nable to create temporary file(?: inside "[^"]{1,100}")?; errno: 2\b|Failed to (?:normalize the argument|access directory) for (?<option>--secure-file-priv)|MySQL data dir not found at (?<place>\S{0,200}\w)/'
    hints:
      - Failed to set datadir to
      - Can't get stat of
      - Error on realpath()
      - MySQL data dir not found
      - "d: Can't create directory"
      - Can't change dir to
      - nable to create temporary file
      - for --secure-file-priv
    says: the database misses a directory or file ({data}{option}{place})
    symptom: The database does not start on this host.
    meaning: The directory of `datadir`, `tmpdir` ("temporary file") or `secure_file_priv` (/var/lib/mysql-files) was never made or moved, or its disk is not mounted yet.
    now:
      - '`my_print_defaults --mysqld | grep -e dir -e priv`; `findmnt -T DIRECTORY`'
      - 'Mount it or correct the option. Only if it never held data: `install -d -o mysql -g mysql DIRECTORY`'
    prevent: '`RequiresMountsFor=DIRECTORY` in a drop-in of the unit.'
    source: MariaDB 11.8, tried
    matches:
      - "2026-11-21T03:25:27.053533Z 0 [ERROR] [MY-013276] [Server] Failed to set datadir to '/srv/none/' (OS errno: 2 - No such file or directory)"
      - 'Nov 21 12:03:04 ctl2 sh[812]: MySQL data dir not found at /var/lib/mysql. Please create one.'
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqld: Error on realpath() on '/var/lib/mysql-files' (Error 2 - No such file or directory)"
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqld: Can't get stat of '/var/lib/mysql-tmp' (Errcode: 2 - No such file or directory)"
      - 'Nov 21 12:03:04 ctl2 sh[812]: mariadbd: Can''t change dir to ''/srv/db/'' (Errcode: 2 "No such file or directory")'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to create temporary file; errno: 2'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to create temporary file; errno: 28'

  - id: database.data-directory-gone
    severity: warning
    layer: database
    title: The server cannot make a directory for a database
    pattern: '/Can''t create database ''[^'']{1,80}'' \(errno: (?:2|20|30)\b/'
    hints: [Can't create database ']
    says: the server cannot make a directory for a database
    symptom: CREATE DATABASE fails.
    meaning: The data directory was removed, moved or unmounted while the server ran, or it is read-only. After a new installation an old server may still run.
    now:
      - '`pgrep -a "mysqld|mariadbd"; mariadb -e "select @@datadir"`; is that directory there, and mounted?'
      - If the data matter, dump what can still be read before you stop this server. Then put the directory back and start it anew
    prevent: Stop the server before its files are moved.
    source: MariaDB scripts/fill_help_tables.sql
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1006 (HY000): Can't create database 'nova' (errno: 2)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1006 (HY000): Can't create database 'nova' (errno: 28)"

  - id: database.data-in-home
    severity: critical
    layer: database
    title: The database may not use a directory in /home or /root
    pattern: /Can't create test file '?(?<file>\/(?:home|root)\/[^'\s]{1,160})|Can't change dir to '(?<dir>\/(?:home|root)\/[^']{0,160})' \((?:Errcode|errno|OS errno):? 13/
    hints: [Can't create test file, Can't change dir to]
    says: the database may not use {file}{dir}
    symptom: The database does not start on this host.
    meaning: The systemd unit has `ProtectHome=true`, which hides /home and /root whatever the owner is. Else mysql may not pass a directory above it, or AppArmor or SELinux forbids the place.
    now:
      - 'Move `datadir` to /srv or /var/lib; or `systemctl edit mariadb`: `[Service]`, `ProtectHome=false`'
      - '`namei -l DIRECTORY`; `journalctl -k | grep -i denied`'
    prevent: Keep the data outside of /home.
    source: 'MariaDB: support-files/mariadb.service.in; https://community.openenergymonitor.org/t/mariadb-cannot-connect-after-dist-upgrade/10071/4'
    audit: [DB54]
    matches:
      - 2026-11-21 12:03:04 0 [Warning] Can't create test file /home/db/ctl2.lower-test
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] Can't create test file /srv/db/ctl2.lower-test

  - id: database.files-of-another-user
    severity: critical
    layer: database
    title: The database is denied its own files
    pattern: '/data file ''(?<file>[^'']+)'' must be writable|(?:File|file) ''(?<other>[^'']+)'' not found \(Errcode: 13|Can''t change dir to ''(?<dir>[^'']+)'' \(Errcode: 13|ddl_recovery\S*'' \(Errcode: (?:1|13)\b|(?<system>ibdata\d) can''t be opened in read-write mode|The system tablespace must be writable|File ''(?<index>[^'']{1,200})'' not found \(OS errno 13|(?:mysqld|mariadbd): Can''t create directory ''(?<made>[^'']{1,200})'' \((?:Errcode:|OS errno) 13|Failed to set datadir to ''(?<data>[^'']{1,200})'' \(OS errno: 13\b|the data directory exists and is not writable/'
    hints:
      - exists and is not writable
      - Failed to set datadir
      - opened in read-write mode
      - OS errno 13
      - must be writable
      - 'Errcode: 13'
      - 'Errcode: 1 '
    says: 'the database may not use its files: {file}{other}{dir}{system}{index}{made}{data}'
    symptom: The database does not start, or cannot use that file.
    meaning: 'Mostly the files belong to another user: they were copied by root, or the server runs as another user since an upgrade or in a new container (there mysql has the number 999, bitnami 1001). Else AppArmor or SELinux forbids the place.'
    now:
      - '`ps -o user= -C mariadbd`, `ls -ln /var/lib/mysql`; `chown -R mysql:mysql /var/lib/mysql`'
      - 'Owner right: AppArmor or SELinux (`journalctl -k | grep -i denied`), or a network share that knows no owners'
      - 'A data directory that was moved: `namei -l DIRECTORY`; name it in the profile of AppArmor, or label it mysqld_db_t. Below /home the unit forbids it (`ProtectHome`)'
    prevent: Copies by `rsync -a` or `cp -a`, as root.
    source: 'MariaDB manual: Starting and stopping; What to do if MariaDB doesn’t start'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] --initialize specified but the data directory exists and is not writable. Aborting.
      - "2026-11-21 12:03:04 0 [ERROR] Failed to set datadir to '/data/mysql/' (OS errno: 13 - Permission denied)"
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: The innodb_system data file 'ibdata1' must be writable"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.no-permission
    severity: critical
    layer: database
    title: The database may not read or write its files
    pattern: '/Operating system error number 13 in a file operation|Can''t (?:create\/write to|open|read|change|find) (?:file|dir)[^'']*''(?!\/(?:var\/)?tmp\/[^''/]{1,60}'')(?<file>[^'']*)'' \((?:Errcode|errno|OS errno):? 13|Can''t create database ''(?<database>[^'']{1,64})'' \(errno: 13\b|does not have the access rights to|Operating system error number 13\W{0,3}$/'
    hints:
      - system error number 13
      - does not have the access rights
      - error number 13
      - 'rrcode: 13'
      - 'errno: 13'
      - errno 13
    programs: /mariadb|mysql|galera/i
    says: 'the database may not use a file or directory: {file}{database}'
    symptom: The database does not start, or statements that need the file fail.
    meaning: Mostly the files belong to root after a restore or copy. A new `datadir` must be allowed in AppArmor or labelled for SELinux, and ProtectSystem of the unit keeps /usr and /etc read-only. On NFS, root_squash leaves a wrong owner.
    now:
      - '`ls -ld /var/lib/mysql; ls -l /var/lib/mysql | head`; `chown -R mysql:mysql /var/lib/mysql`'
      - 'Data at another place? `dmesg | grep -i denied`: add it to /etc/apparmor.d/local/usr.sbin.mysqld, or `semanage fcontext -a -t mysqld_db_t "DIRECTORY(/.*)?"; restorecon -R DIRECTORY`'
    prevent: Restore as the user mysql, or chown as the last step.
    source: 'MariaDB: sql/mysqld.cc; errno(3): EACCES'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Operating system error number 13'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: The error means mysqld does not have the access rights to the directory.'
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: Can''t create/write to file ''/var/lib/mysql/aria_log_control'' (Errcode: 13 "Permission denied")'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: Can''t create/write to file ''/tmp/x'' (Errcode: 28 "No space left on device")'

  - id: database.test-file-failed
    severity: critical
    layer: database
    title: The database cannot write into its data directory
    pattern: '/Can''t create test file (?!''?\/(?:home|root)\/|\S{1,200} \(Errcode: (?:2|28)\b)(?<test>\S+)|failed to set datadir to \//'
    hints: [failed to set datadir, Can't create test file]
    programs: /mariadb|mysql|galera/i
    vague: true
    says: the database cannot make its test file {test}
    ends:
      pattern: /ready for connections/
      hints: [ready for connections]
    symptom: Mostly the database does not start.
    meaning: Mostly a new `datadir` is not allowed in AppArmor or not labelled for SELinux, or the directory does not belong to mysql. Else it is missing, or its disk is full or read-only; ProtectSystem of the unit makes /usr and /etc so (`ReadWritePaths=`). A mysqld that is run by hand as another user says it too. With "ready for connections" behind it, it did no harm.
    now:
      - '`namei -l DIRECTORY; df -h DIRECTORY`; `chown -R mysql:mysql DIRECTORY`'
      - '`dmesg | grep -i denied`: add it to /etc/apparmor.d/local/usr.sbin.mysqld, or `semanage fcontext -a -t mysqld_db_t "DIRECTORY(/.*)?"; restorecon -R DIRECTORY`'
    prevent: Move the policy of the host together with the data.
    source: 'MariaDB: sql/mysqld.cc'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] failed to set datadir to /data/mysql/
      - 2026-11-21 12:03:04 0 [Warning] Can't create test file /data/mysql/db.lower-test
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] Can't create test file /home/mysql/db.lower-test

  - id: database.tmp-unwritable
    severity: critical
    layer: database
    title: The database may not write temporary files
    pattern: '/[Uu]nable to create temporary file(?: inside "[^"]{1,100}")?; errno: (?:13|30)\b|Can''t create\/write to file ''(?<file>\/(?:var\/)?tmp\/[^''/]{1,60})'' \((?:Errcode|OS errno):? (?:13|30)\b/'
    hints:
      - nable to create temporary file
      - Can't create/write to file '/tmp
      - Can't create/write to file '/var/tmp
    says: the database may not write into its tmpdir ({file})
    symptom: The server does not start, or large queries fail.
    meaning: /tmp has lost its mode 1777 or is read-only, or `tmpdir` names a directory that does not belong to mysql or that AppArmor or SELinux forbids.
    now:
      - '`ls -ld /tmp`; `chmod 1777 /tmp`'
      - '`my_print_defaults --mysqld | grep tmpdir`; a directory of its own, never /tmp: `chown mysql: DIRECTORY`'
    prevent: Leave the mode of /tmp alone.
    source: MariaDB 11.8, tried
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to create temporary file; errno: 13'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to create temporary file; errno: 2'

  - id: database.log-unwritable
    severity: warning
    layer: database
    title: The database cannot open one of its logs
    pattern: '/Could not (?:use|open) (?<file>\S{1,200}) for logging \(error \d+|Could not open file ''(?<error>[^'']{1,200})'' for error logging|log-error set to ''(?<safe>[^'']{1,200})'', however file do|File ''(?<log>[^'']{0,200}(?:slow|general|quer(?:y|ies))[\w.-]{0,40}\.log|\/var\/log\/[\w./-]{1,160}\.log)'' not found \((?:Errcode|OS errno)|Failed to open the error log file|(?:mysqld|mariadbd): Can''t create file ''(?<made>[^'']{1,200}\.(?:log|err))'' \(errno/'
    hints:
      - Can't create file '
      - open the error log file
      - log' not found (
      - ' for logging (error'
      - for error logging
      - log-error set to
    says: the database cannot write {file}{error}{safe}{log}{made}
    instead: [database.files-of-another-user]
    symptom: That log stays empty. Without its error log or binary log the server may not start.
    meaning: The directory of log_error, slow_query_log_file or log_bin is missing, as after /var/log was emptied, or does not belong to mysql. A MySQL from a tarball may be reading the /etc/my.cnf of MariaDB.
    now:
      - 'Give the log a directory of its own, not /var/log itself: `install -d -o mysql -g mysql DIRECTORY`; `chown mysql: FILE` if it exists; restart the server'
    prevent: Let logrotate make new files for mysql.
    source: MariaDB 11.8, tried; published notes of operators
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] mariadbd: File ''/var/log/s.log'' not found (Errcode: 13 "Permission denied")'
      - 'Dec 27 12:43:02 ctl1 sh[812]: mariadbd: Can''t create file ''/nope/e.log'' (errno: 2 "No such file or directory")'
      - "2026-11-21 12:03:04 0 [ERROR] Failed to open the error log file (file '/var/log/mysql/a.log'). Error: 2"
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: mysqld: File ''/var/log/mysql/slow.log'' not found (Errcode: 13 "Permission denied")'
      - 2026-11-21 12:03:04 0 [ERROR] Could not use /var/log/db/slow.log for logging (error 2). Turning logging off for the whole duration of the MariaDB server process.
    nearMisses:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: mysqld: File './ddl_recovery.log' not found (Errcode: 13)"
      - 2026-11-21 12:03:04 0 [Note] Logging to /var/log/db/error.log

  - id: database.profile-lacks-path
    severity: warning
    layer: host
    title: AppArmor keeps the database from a directory or a program
    pattern: /apparmor="DENIED" operation="(?:mknod|mkdir|open|exec|file_lock)".{0,60}profile="\/usr\/sbin\/(?:mysqld|mariadbd)" name="(?<path>\/(?!proc\/|sys\/|etc\/ssl\/openssl|run\/systemd)[^"]{1,200})"/
    hints: [profile="/usr/sbin/mysqld", profile="/usr/sbin/mariadbd"]
    says: AppArmor keeps the database from {path}
    symptom: It does not start, or gets no state transfer, though owner and mode are right.
    meaning: 'The profile allows the usual paths only. It lacks a moved datadir, tmpdir, log or certificate, and the shell that a state transfer runs. A symbolic link does not help: its target counts.'
    now:
      - Add `DIRECTORY/ r,` and `DIRECTORY/** rwk,` to /etc/apparmor.d/local/usr.sbin.mysqld; `apparmor_parser -r /etc/apparmor.d/usr.sbin.mysqld`
      - "For Galera's scripts: `aa-complain /usr/sbin/mysqld`, which ends the protection of this profile"
      - 'The server is MariaDB or runs in a privileged container: the profile may be left from a MySQL package of the host. If no MySQL runs there, unload it: `apparmor_parser -R /etc/apparmor.d/usr.sbin.mysqld`, and link the file into /etc/apparmor.d/disable'
    prevent: Mount a new disk at /var/lib/mysql.
    source: MariaDB support-files/policy/apparmor
    instead: [system.denied-by-policy]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: audit: type=1400 apparmor="DENIED" operation="mknod" profile="/usr/sbin/mysqld" name="/data/mysql/a.lower-test" pid=1 comm="mysqld" requested_mask="c"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: audit: type=1400 apparmor="DENIED" operation="open" profile="/usr/sbin/mysqld" name="/sys/devices/system/node/" pid=1 comm="mysqld"'

  - id: database.profile-left-over
    severity: critical
    layer: host
    title: AppArmor keeps the database from reporting its start
    pattern: /apparmor="DENIED" operation="(?:sendmsg|connect)".{0,160}?profile="\/usr\/sbin\/mysqld" name="\/?run\/systemd\/notify"/
    hints: [run/systemd/notify]
    says: AppArmor keeps the database from telling systemd that it runs
    symptom: The database works for a moment; then systemd stops it with a timeout.
    meaning: The profile of /usr/sbin/mysqld lacks the socket of systemd. Mostly MariaDB replaced MySQL, and the kernel still has the profile of MySQL, though its file is empty now.
    now:
      - '`echo -n /usr/sbin/mysqld > /sys/kernel/security/apparmor/.remove`; `ln -s /etc/apparmor.d/usr.sbin.mysqld /etc/apparmor.d/disable/`'
      - '`systemctl restart mariadb`'
    prevent: Purge MySQL, and its profile from the cache of AppArmor, before MariaDB is installed.
    source: https://github.com/brianmario/mysql2/issues/1184; https://github.com/geerlingguy/ansible-role-mysql/issues/422; https://6715.jp/posts/24
    matches:
      - 'Nov 21 12:03:04 ctl2 kernel: audit: type=1400 apparmor="DENIED" operation="sendmsg" profile="/usr/sbin/mysqld" name="/run/systemd/notify" pid=77 comm="mysqld"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: NOTIFY_SOCKET=/run/systemd/notify'
