# Backups and restores with mariabackup and XtraBackup.

signatures:
  - id: database.defaults-file-not-first
    severity: warning
    layer: database
    title: --defaults-file is not the first argument of the backup program
    pattern: /--defaults-(?:extra-)?file must be specified first on the command line/
    hints: [must be specified first on the command]
    says: --defaults-file must be the first argument
    symptom: No backup is made.
    meaning: Files of options are read before all other arguments.
    now:
      - '`mariadb-backup --defaults-file=FILE --backup --target-dir=DIRECTORY`'
    prevent: Check the exit code of each backup.
    source: MariaDB extra/mariabackup/xtrabackup.cc; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: [00] FATAL ERROR: 2026-12-27 12:56:11 --defaults-file must be specified first on the command line'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: --target-dir must be specified'

  - id: database.backup-lacks-datadir
    severity: warning
    layer: database
    title: The backup program does not know the data directory
    pattern: "/Error: Please set parameter 'datadir'|no 'mysqld' group in MySQL options/"
    hints: [Please set parameter 'datadir', no 'mysqld' group in]
    says: the backup program finds no `datadir` in its options
    symptom: The backup, the restore or the state transfer fails.
    meaning: The server uses its built-in default, which the backup program does not know; or `--defaults-file` names a file without [mysqld].
    now:
      - Write `datadir` under [mysqld], or pass `--datadir`
    prevent: Name datadir in my.cnf of every member.
    source: 'jayjanssen/percona-xtradb-cluster-tutorial: instructions/Migrate Master Slave to Cluster.rst'
    matches:
      - "2026-11-21T12:03:04.123456789Z xtrabackup: Error: Please set parameter 'datadir'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z xtrabackup: cd to /var/lib/mysql'

  - id: database.backup-of-other-directory
    severity: warning
    layer: database
    title: The backup program and the server name different data directories
    pattern: /option 'datadir' has different values/
    hints: [option 'datadir' has different values]
    says: the backup program and the server name different data directories
    symptom: The backup fails, or is of another server.
    meaning: The program reads another my.cnf than the server did, or it reached another server by socket or port.
    now:
      - Pass the server's file as the first argument, `--defaults-file=FILE`, and its `--socket`; run it where the data directory is
    prevent: Write datadir under [mysqld] in a file that both read.
    source: MariaDB extra/mariabackup/backup_mysql.cc
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Warning: option 'datadir' has different values:"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: option 'datadir' is /var/lib/mysql"

  - id: database.backup-target-unfit
    severity: warning
    layer: database
    title: The backup program cannot use its target directory
    pattern: /failed to open the target stream for|can't my_setwd \S/
    hints: [failed to open the target stream for, my_setwd]
    says: the backup program cannot use its target directory
    symptom: The backup, or its preparation, fails.
    meaning: For `--backup` the directory must be empty, and writable. For `--prepare` it must be that of a backup.
    now:
      - 'Give a new directory for each backup: `--target-dir=/backup/$(date +%F-%H%M)`, and the same to `--prepare`'
    prevent: Name backups by their time.
    source: mariadb-backup 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Error: failed to open the target stream for 'ib_logfile0'."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Opened the target stream for 'ib_logfile0'."

  - id: database.backup-meets-alter
    severity: warning
    layer: database
    title: A table was changed while the backup ran
    pattern: /An optimized ?\(without redo logging\) DDL ?operation has been performed/
    hints: [without redo logging) DDL]
    says: the backup meets a change of a table that is not in the redo log
    symptom: The backup, or the state transfer, breaks off; the server runs.
    meaning: An index was built meanwhile, by ALTER TABLE, CREATE INDEX or OPTIMIZE TABLE. That bypasses the redo log, so the copy would be damaged.
    now:
      - Repeat the backup with `--lock-ddl` or `--lock-ddl-per-table`
    prevent: Keep migrations out of the hours of backups.
    source: 'percona/pxb-docs: docs/faq.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z [FATAL] InnoDB: An optimized (without redo logging) DDL operation has been performed.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z completed OK!

  - id: database.backup-instant-columns
    severity: warning
    layer: database
    title: XtraBackup refuses tables whose columns were changed instantly
    pattern: /row versions due to INSTANT ADD\/DROP/
    hints: [row versions due to INSTANT ADD/DROP]
    says: XtraBackup refuses tables whose columns were changed instantly
    symptom: The backup or the state transfer fails.
    meaning: MySQL 8.0.29 changed the format of such tables, and XtraBackup of that time cannot copy them safely.
    now:
      - '`OPTIMIZE TABLE` for each that is listed, which rebuilds it and holds up writes on Galera; or take a newer server with its XtraBackup'
    prevent: Upgrade both together.
    source: percona/pxb-docs docs/error-message-instant.md
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] [MY-011825] [Xtrabackup] Found tables with row versions due to INSTANT ADD/DROP columns
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] ALTER TABLE with ALGORITHM=INSTANT

  - id: database.backup-chain-broken
    severity: warning
    layer: database
    title: An incremental backup does not follow the one that it is applied to
    pattern: /incremental backup seems not to be proper/
    hints: [incremental backup seems not to be proper]
    says: an incremental backup does not follow the one that it is applied to
    symptom: The backup cannot be prepared.
    meaning: One in between is missing, the order is wrong, or it was applied before. With XtraBackup the base was prepared without --apply-log-only.
    now:
      - 'Compare the checkpoints files: from_lsn of each must be to_lsn of the one before'
      - Begin again with an untouched copy of the full backup
    prevent: Prepare copies, never the only backup.
    source: MariaDB extra/mariabackup/xtrabackup.cc
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: error: This incremental backup seems not to be proper for the target. Check 'to_lsn' of the target and 'from_lsn' of the incremental."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: incremental backup from 4711 is enabled.'

  - id: database.backup-stream-unreadable
    severity: warning
    layer: database
    title: The stream of a backup is not in the format that is expected
    pattern: /wrong chunk magic at offset/
    hints: [wrong chunk magic at offset]
    says: the stream of a backup is not in the format that is expected
    symptom: A restore or a state transfer fails.
    meaning: 'At offset 0x0 it is still compressed or encrypted, or is tar: in a state transfer the [sst] groups of donor and joiner differ. Later on: it is cut, or messages were written into it by `2>&1`.'
    now:
      - '`file BACKUP`; unpack first: `gunzip -c BACKUP | mbstream -x`'
      - Write the same `compressor`, `decompressor`, `streamfmt` and `encrypt` under [sst] on all members
    prevent: Try a restore now and then.
    source: MariaDB extra/mariabackup/xbstream_read.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: xb_stream_read_chunk(): wrong chunk magic at offset 0x0.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: xb_stream_read_chunk(): done'
