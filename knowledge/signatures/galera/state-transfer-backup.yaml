# The backup program and the joiner's data directory in a Galera state transfer.

signatures:
  - id: galera.backup-failed
    severity: critical
    layer: database
    title: The backup program gave no whole copy
    pattern: '/(?:maria(?:db-)?backup|innobackupex|xtrabackup) finished with error: \d+|(?:xtrabackup|mariadb_backup)_checkpoints missing/'
    hints: ['finished with error: ', _checkpoints missing]
    says: the backup for a state transfer failed or did not arrive whole
    # That line says why.
    after:
      hints: ['server: Access denied for user']
      seconds: 5
    symptom: <<galera.out>>
    meaning: 'The account in wsrep_sst_auth is missing on the donor, has another password or too few rights. Less often the backup program is of another release than the server, or the joiner has gone away. "checkpoints missing" is the joiner speaking: it got nothing, also when port 4444 is closed or the donor died.'
    now:
      - 'On the donor: `tail -30 /var/lib/mysql/*backup.backup.log`, or `journalctl | grep innobackupex-backup`'
      - '`grep -rn wsrep_sst_auth /etc/mysql /etc/my.cnf*`, and log in with that account there'
      - '`mariabackup --version; mysqld --version` must be alike'
      - <<galera.again>>
    prevent: Make the account on the first member before the second joins; upgrade server and backup package together.
    source: 'MariaDB: scripts/wsrep_sst_mariabackup.sh, and its older releases'
    matches:
      - "Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] mariadb-backup finished with error: 1. Check syslog or '/var/lib/mysql/mariabackup.backup.log' for details (20261121 12:03:04.123)"
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] xtrabackup_checkpoints missing, failed innobackupex/SST on donor (20261121 12:03:04.123)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [INFO] Total time on donor: 0 seconds (20261121 12:03:04.123)'

  - id: galera.backup-login
    severity: warning
    layer: database
    title: The backup program cannot log in to its own server
    pattern: "/Failed to connect to (?:MySQL|MariaDB) server: Access denied for user '(?<user>[^']{0,80})'/"
    hints: ['server: Access denied for user']
    says: the backup program is refused as {user}
    symptom: Backups fail, and a member that needs a full copy does not join.
    meaning: 'wsrep_sst_auth is not set on the donor, or names an account that was never made, lacks @localhost or has another password. A # in the password cuts it short unless it is in quotes.'
    now:
      - "On a running member: `CREATE USER 'USER'@'localhost' IDENTIFIED BY '…'; GRANT RELOAD, PROCESS, LOCK TABLES, REPLICATION CLIENT ON *.* TO 'USER'@'localhost';`"
      - '`wsrep_sst_auth = "USER:PASSWORD"` under [mysqld] of all members'
    prevent: Make the account before the second member joins.
    source: 'MariaDB: extra/mariabackup/backup_mysql.cc'
    audit: [DB24, DB56]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Failed to connect to MariaDB server: Access denied for user 'sst'@'localhost' (using password: YES)."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Failed to connect to MariaDB server: Can't connect"

  - id: galera.backup-right-missing
    severity: warning
    layer: database
    title: The account of the backup program lacks a right
    pattern: '/Error: missing required privilege (?<right>[A-Z][A-Z ]{1,40}) on /'
    hints: [missing required privilege]
    says: the backup account lacks {right}
    symptom: Backups and full state transfers fail.
    meaning: The account was made with too few rights, or before MariaDB 10.5 split REPLICATION CLIENT and SUPER into several.
    now:
      - '`mariadb -e "GRANT RELOAD, PROCESS, LOCK TABLES, BINLOG MONITOR ON *.* TO ''USER''@''localhost''"`, and the right that the line names; before 10.5 BINLOG MONITOR is called REPLICATION CLIENT'
    prevent: Try a backup after each upgrade.
    source: 'MariaDB: extra/mariabackup/xtrabackup.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z [00] 2026-11-21 12:03:04 Error: missing required privilege RELOAD on *.*'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [00] 2026-11-21 12:03:04 Warning: missing required privilege CONNECTION ADMIN on *.*'

  - id: galera.backup-release
    severity: warning
    layer: database
    title: The backup program does not fit the server
    pattern: /Needs xtrabackup-(?<needed>[\d.]{3,12}) or higher|Unsupported server version:? '?\d{1,2}\.\d{1,2}\.\d|This version of Percona XtraBackup can |The joiner is not supported for this version of donor/
    hints:
      - Needs xtrabackup-
      - Unsupported server version
      - version of Percona XtraBackup can
      - joiner is not supported for this
    says: the backup program is of another release ({needed} or higher is needed)
    symptom: Backups and full state transfers fail.
    meaning: 'The server was upgraded and XtraBackup was not: 5.6 needs 2.3, 5.7 needs 2.4, 8.0 needs 8.0. MariaDB needs mariabackup.'
    now:
      - Upgrade percona-xtrabackup on all members; on MariaDB install mariadb-backup and set `wsrep_sst_method = mariabackup`
    prevent: Upgrade both together.
    source: https://github.com/rcbops/rpc-openstack/pull/2484; https://github.com/percona/percona-xtradb-cluster/pull/684
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] FATAL: The innobackupex version is 2.3.2. Needs xtrabackup-2.3.5 or higher to perform SST'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: xtrabackup version 2.4.20 based on MySQL server 5.7.26'

  - id: galera.backup-overtaken
    severity: warning
    layer: database
    title: The backup does not keep up with the redo log
    pattern: /redo log block is overwritten|Was only able to copy log from|log has wrapped around before xtrabackup/
    hints: [redo log block is overwritten, Was only able to copy log, log has wrapped around before]
    says: The redo log was overwritten before it was copied
    symptom: Backups and full copies for other members fail under load.
    meaning: The server writes more during the copy than its redo log holds.
    now:
      - Raise `innodb_log_file_size` on the donor, or copy in a quiet hour
    prevent: A redo log that holds the writes of some minutes.
    source: 'MariaDB: extra/mariabackup/xtrabackup.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [00] Was only able to copy log from 100 to 200, not 900; try increasing innodb_log_file_size'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [00] >> log scanned up to (4711)'

  - id: galera.backup-not-ready
    severity: warning
    layer: database
    title: mariabackup is given a directory that is no finished backup
    pattern: /Can't open backup-my\.cnf for reading|needs a prepared target|cannot open \S{0,160}(?:xtrabackup|mariadb_backup)_checkpoints/
    hints: [Can't open backup-my.cnf, needs a prepared target, _checkpoints]
    says: the backup cannot be prepared or restored
    symptom: The restore stops.
    meaning: --target-dir is not the directory of the backup itself, the backup is still packed or compressed, or the full one was not prepared before an incremental one.
    now:
      - '`ls DIRECTORY/backup-my.cnf`; unpack with `mbstream -x`, then `mariabackup --prepare --target-dir=DIRECTORY`, then `--copy-back` with the server stopped and the old data directory moved aside'
    prevent: Try restores regularly.
    source: 'MariaDB 11.8, tried; MariaDB: extra/mariabackup/xtrabackup.cc'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: [00] FATAL ERROR: 2026-11-21 12:03:04 Can't open backup-my.cnf for reading"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [00] Writing backup-my.cnf'

  - id: galera.copy-unusable
    severity: critical
    layer: database
    title: The joiner cannot make a data directory of what it received
    pattern: /(?:backup|innobackupex) apply finished with errors|Move failed, keeping '?(?<path>[^'\s]+)/
    hints: [apply finished with errors, 'Move failed, keeping']
    says: the copy from the donor cannot be prepared or moved
    symptom: <<galera.out>>
    meaning: Donor and joiner run different major releases, whose redo logs differ. Or the disk is full, or files are left in a directory for InnoDB files outside the data directory.
    now:
      - 'On the joiner: `tail -30 /var/lib/mysql/*backup.{prepare,move}.log; df -h /var/lib/mysql`'
      - '`mysqld --version` on both: let a member join in the release of the donor, and upgrade it afterwards'
      - <<galera.again>>
    prevent: During an upgrade keep gcache.size large enough that no full transfer is needed.
    source: 'MariaDB: scripts/wsrep_sst_mariabackup.sh, and its older releases'
    matches:
      - "Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] mariadb-backup apply finished with errors. Check syslog or '/var/lib/mysql/mariabackup.prepare.log' for details. (20261121 12:03:04.123)"
      - "Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] Move failed, keeping '/var/lib/mysql/.sst' for further diagnosis (20261121 12:03:04.123)"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [INFO] Move successful, removing '/var/lib/mysql/.sst' (20261121 12:03:04.123)"

  - id: galera.joiner-not-empty
    severity: critical
    layer: storage
    title: A joining member has old database files in the way
    pattern: '/xbstream: Can''t create\/write to file ''(?<file>[^'']+)'' \(Errcode: 17|mbstream: .*File exists/'
    hints: ['xbstream: Can', 'mbstream: ']
    says: 'old files are in the way of the state transfer: {file}'
    symptom: 'One member fewer: with three members, the next fault stops the cloud.'
    meaning: The copy unpacks into the data directory, and files of another life or another place of InnoDB stand there.
    now:
      - destructive: <<risk.member>>
        do: 'On the joiner only, while the others are Primary and have all data, and with room for a second copy: `systemctl stop mariadb; mv /var/lib/mysql /var/lib/mysql.old; install -d -o mysql -g mysql /var/lib/mysql; systemctl start mariadb`'
      - 'It comes again: innodb_data_home_dir and innodb_log_group_home_dir must be the same on all members'
    prevent: Empty the data directory of a host before it joins for the first time.
    source: 'https://github.com/mariadb-corporation/galera/issues/462; errno(3): EEXIST'
    matches:
      - "Nov 21 12:03:04 ctl1 mysqld[7]: xbstream: Can't create/write to file './ibdata1' (Errcode: 17 - File exists)"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 mysqld[7]: xbstream: Can't create/write to file './ibdata1' (Errcode: 28 - No space left on device)"

  - id: galera.transfer-directory-not-owned
    severity: warning
    layer: database
    title: The joiner may not remove what an earlier transfer left
    pattern: '/rm: cannot remove [''‘](?<path>\/[^''’]{1,200}?\/\.sst)(?:\/[^''’]{0,200})?[''’]: Permission denied/'
    hints: [/.sst]
    says: the joiner may not remove {path}
    symptom: <<galera.out>>
    meaning: 'The hidden directory .sst in the data directory belongs to root: `rm DIRECTORY/*` and `chown DIRECTORY/*` pass over it.'
    now:
      - 'With the server stopped: `chown -R mysql:mysql /var/lib/mysql`, then start it'
    prevent: Run nothing as root in the data directory.
    source: MariaDB scripts/wsrep_sst_mariabackup.sh; seen with MariaDB 11.8
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: rm: cannot remove '/var/lib/mysql/.sst/a': Permission denied"
    nearMisses:
      - "Dec 27 12:43:02 ctl1 sh[812]: rm: cannot remove '/var/lib/rocks/000012.sst': Permission denied"

  - id: galera.lost-and-found
    severity: warning
    layer: database
    title: lost+found in the data directory stops a state transfer
    pattern: /(?:cannot remove|opendir|find:|failed to (?:open|delete)) .{0,80}(?:mysql|mariadb)[\w/.]{0,40}lost\+found.{0,40}Permission denied/
    hints: [lost+found]
    says: lost+found in the data directory stops a state transfer
    symptom: The member does not join.
    meaning: The data directory is the top of a file system, and its lost+found belongs to root.
    now:
      - '`chown mysql:mysql /var/lib/mysql/lost+found`, and `ignore_db_dirs = lost+found`; better, keep the data in a directory below the mount'
    prevent: Do not use the top of a file system as datadir.
    source: MariaDB scripts/wsrep_sst_mariabackup.sh, scripts/wsrep_sst_rsync.sh
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: rm: cannot remove '/var/lib/mysql/lost+found': Permission denied"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: find: '/home/lost+found': Permission denied"
