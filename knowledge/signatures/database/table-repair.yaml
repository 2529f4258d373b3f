# Damaged table files of MariaDB and MySQL, and the engine Aria.

signatures:
  - id: database.table-crashed
    severity: warning
    layer: database
    title: A table needs a repair
    pattern: '/[Tt]able ''?(?<table>[^'' ]+)''? is marked as crashed|Incorrect key file for table ''(?!\/(?:var\/)?tmp\/)|\(HY000\): Index \S{1,80} is corrupted|Index for table ''[^'']{1,120}'' is corrupt|Incorrect information in file: |Got error 176 "Read page with wrong checksum"|[Tt]able is marked as crashed|clients? (?:is|are) using or ha(?:s|ve)n''t closed the table properly/'
    hints:
      - closed the table properly
      - Read page with wrong checksum
      - is marked as crashed
      - Incorrect key file for table
      - '(HY000): Index '
      - 'Index for table '
      - Incorrect information in file
    says: table {table} needs a repair
    symptom: Queries of this table fail.
    meaning: 'Mostly a MyISAM or Aria table was open in a crash. These kinds are not replicated by Galera either. "Incorrect information in file" for many tables means that InnoDB did not start: see its first error.'
    now:
      - '`df -h`: a full disk is a usual cause, and a repair needs room'
      - destructive: <<risk.repair>>
        do: 'Copy the files of the table first: a repair can drop rows. Then `mariadb -e "REPAIR TABLE DATABASE.TABLE"`'
      - 'An InnoDB table cannot be repaired so: dump and load it, or restore it'
      - 'A MyISAM table of a service, afterwards: `ALTER TABLE ... ENGINE=InnoDB`'
    prevent: InnoDB for all tables of services.
    source: 'MariaDB manual: REPAIR TABLE'
    audit: [DB01]
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] 1 client is using or hasn't closed the table properly
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Table is marked as crashed and should be repaired'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1030 (HY000): Got error 176 "Read page with wrong checksum" from storage engine Aria'
      - "2026-11-21 12:03:04 7 [ERROR] mariadbd: Index for table './mysql/db' is corrupt; try to repair it"
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Incorrect information in file: './nova/tags.frm'"
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Incorrect key file for table './mysql/db.MAI'; try to repair it"
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Table './mysql/proc' is marked as crashed and should be repaired"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: Table './mysql/proc' repaired"

  - id: database.repair-lacks-room
    severity: warning
    layer: database
    title: A table of MyISAM or Aria cannot be repaired
    pattern: "/(?:myisam|aria)_sort_buffer_size is too small|Couldn't repair table: /"
    hints: [_sort_buffer_size is too small, Couldn't repair table]
    says: a table of MyISAM or Aria cannot be repaired
    symptom: The table stays marked as crashed.
    meaning: The buffer for sorting is too small, or tmpdir or the data directory has no room for a copy.
    now:
      - 'Copy the files of the table first: a repair can drop rows'
      - destructive: <<risk.repair>>
        do: '`SET SESSION myisam_sort_buffer_size=1073741824; REPAIR TABLE NAME;` (Aria: aria_sort_buffer_size); `df -h /tmp /var/lib/mysql`'
    prevent: Convert such tables to InnoDB.
    source: MariaDB storage/maria/ma_sort.c; MariaDB sql/sql_base.cc
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Couldn't repair table: ceilometer.sample"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Repaired table ceilometer.sample

  - id: database.table-file-unreadable
    severity: warning
    layer: database
    title: The file of a table is empty, or of another server
    pattern: /Incorrect file format '/
    hints: [Incorrect file format ']
    says: the file of a table is empty, or of another server
    symptom: The table cannot be read; if it is of the database mysql, the server does not start.
    meaning: A crash, a full disk or a copy of a running server cut its index file.
    now:
      - Copy the data directory first. Take the table from a backup
      - destructive: <<risk.repair>>
        do: 'Without one, for MyISAM: `REPAIR TABLE NAME USE_FRM;`, which can lose rows; for a table of mysql start with `--skip-grant-tables --skip-networking`'
    prevent: Copy files only with the server stopped.
    source: MariaDB sql/handler.cc
    instead: [database.system-tables-missing]
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Fatal error: Can't open and lock privilege tables: Incorrect file format 'user'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Incorrect file format for image'

  - id: database.table-file-gone
    severity: warning
    layer: database
    title: A file of a table is missing
    pattern: '/Can''t find file: ''(?<file>[^'']{1,200})'' \(errno: 2\b|Can''t open file: ''(?<data>[^'']{1,200}\.(?:ibd|InnoDB))''\.? \(errno: 1\)/'
    hints: ["Can't find file: '", "Can't open file: '"]
    says: the database does not find {file}{data}
    symptom: This table cannot be used.
    meaning: The file was deleted, or left out of a copy; or it was copied from a system that ignores the case of names. An .ibd file is of no use without the ibdata1 that it was made with.
    now:
      - '`ls -l` in the directory of the database'
      - Load the table from a dump
    prevent: Move databases by a dump, or copy the whole data directory of a stopped server.
    source: 'major/major.io: content/posts/2007/mysql-missing-ibd-files'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1016 (HY000): Can't open file: 'files.ibd' (errno: 1)"
      - "2026-11-21T12:03:04.123456789Z ERROR 1017 (HY000): Can't find file: './a/b.frm' (errno: 2)"
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] Can't find file: './mysql/host.frm' (errno: 13)"

  - id: database.files-left-over
    severity: warning
    layer: database
    title: Files in the directory of a database stand in the way
    pattern: /Tablespace (?:for table )?\S{1,140} exists\.|Error dropping database \(can't rmdir|table \S{1,140} already exists in InnoDB internal/
    hints:
      - already exists in InnoDB internal
      - Please DISCARD the tablespace
      - '(HY000): Tablespace'
      - Error dropping database (can't rmdir
    says: A file without a table is in the way
    symptom: A table cannot be made, or a database not dropped.
    meaning: An .ibd file without its table, or a foreign file, is left from a crash, a copy or a new ibdata1.
    now:
      - '`ls -l /var/lib/mysql/DATABASE`; with the server stopped, move the stray file out of the data directory'
      - On Galera look at every member
    prevent: Never copy or delete single files of a database.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - '2026-11-21T12:03:04.123456789Z InnoDB: Error: table test/parent already exists in InnoDB internal'
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1813 (HY000): Tablespace for table '`nova`.`tags`' exists. Please DISCARD the tablespace before IMPORT"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Tablespace 12 is being truncated'

  - id: database.own-file-damaged
    severity: critical
    layer: database
    title: MySQL cannot read a file that it wrote itself
    pattern: /Persisted config file is corrupt|server_uuid stored in auto\.cnf file is not a valid|Garbage characters found at the end of the server_uuid/
    hints: [Persisted config file is corrupt, stored in auto.cnf file, end of the server_uuid value]
    says: mysqld-auto.cnf or auto.cnf is damaged
    symptom: The database does not start.
    meaning: The file in the data directory was edited by hand, or cut short by a full disk or a power cut. mysqld-auto.cnf keeps what SET PERSIST has set, auto.cnf the server_uuid.
    now:
      - 'mysqld-auto.cnf: move it away, start, and repeat the SET PERSIST statements'
      - 'auto.cnf: mend the line; without the file the server gets a new server_uuid'
    prevent: Change these settings by SET PERSIST and RESET PERSIST only.
    source: 'MySQL: share/messages_to_error_log.txt'
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Persisted config file is corrupt. Please ensure mysqld-auto.cnf file is valid JSON.
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] No existing UUID has been found, so we assume that this is the first time

  - id: database.aria-off
    severity: critical
    layer: database
    title: The engine Aria did not start
    pattern: /Aria engine is not enabled or did not start/
    hints: [Aria engine is not enabled or did not start]
    says: the engine Aria did not start
    symptom: The database does not start.
    meaning: Another server holds aria_log_control, the disk is full, the files are not mysql's, or Aria's log is damaged. The lines above say which.
    now:
      - '`pgrep -a "mysqld|mariadbd"; df -h /var/lib/mysql; ls -l /var/lib/mysql/aria_log*`'
      - 'Another server runs: stop it. The owner is wrong: `chown -R mysql:mysql /var/lib/mysql`'
      - destructive: <<risk.writes>>
        do: '"Aria recovery failed": with no server running, copy the data directory, move aria_log.0* away and run `aria_chk -r` as mysql on the .MAI files. The last changes of Aria tables, such as accounts, can be lost'
    prevent: Stop the server before its files are copied.
    source: MariaDB sql/mysqld.cc
    vague: true
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Aria engine is not enabled or did not start. The Aria engine must be enabled to continue as server was configured with --with-aria-tmp-tables
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] Aria engine: recovery done'

  - id: database.aria-damaged
    severity: critical
    layer: database
    title: Aria cannot use its log or its control file
    pattern: "/Aria recovery failed|Aria engine: (?:log|redo).*(?:fail|error)|Cannot find checkpoint record at LSN|aria_log_control' (?!for exclusive use).*(?:wrong|error|locked)|Got error '(?!Could not get an exclusive)[^']{1,100}' when trying to use aria control file/i"
    hints:
      - use aria control file
      - Aria recovery failed
      - Aria engine
      - Cannot find checkpoint record
      - aria_log_control
    says: Aria cannot use its log or its control file
    ends: never
    after:
      hints: ['Errcode: 30', 'Errcode: 13', 'Errcode: 28', 'errno: 13', 'errno: 28']
      seconds: 5
    symptom: The database does not start.
    meaning: 'System tables are kept in Aria; a power cut, a full disk or a copy left its log damaged or incomplete. If the control file cannot be opened or made, nothing may be damaged: the directory does not belong to mysql, or its disk is full or read-only.'
    now:
      - First `ls -l /var/lib/mysql/aria_log*; df -h /var/lib/mysql`; `pgrep -a "mysqld|mariadbd"` must show no server
      - destructive: <<risk.writes>>
        do: Copy the data directory, as the last changes of accounts may be lost. Then `mkdir /root/aria; mv /var/lib/mysql/aria_log* /root/aria/; systemctl start mariadb`
      - destructive: <<risk.repair>>
        do: Then `mariadb-check --all-databases --auto-repair`
    prevent: Stop the server before its files are copied.
    source: 'MariaDB manual: Aria storage engine; storage/maria/ma_recovery.c'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: Aria recovery failed. Please run aria_chk -r on all Aria tables'
    nearMisses:
      - |-
        2026-11-21 12:03:04 0 [ERROR] mariadbd: File '/usr/db/aria_log_control' not found (Errcode: 30 "Read-only file system")
        2026-11-21 12:03:04 0 [ERROR] mariadbd: Got error 'Can't open file' when trying to use aria control file '/usr/db/aria_log_control'
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Can't lock aria control file '/var/lib/mysql/aria_log_control' for exclusive use, error: 11"
