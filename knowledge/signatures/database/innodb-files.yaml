# Data files, tablespaces and encryption keys of InnoDB.

signatures:
  - id: database.innodb-off
    vague: true
    severity: warning
    layer: database
    title: InnoDB does not start
    pattern: '/Plugin ''InnoDB'' (?:init function returned error|registration as a STORAGE ENGINE failed)|Unknown\/unsupported storage engine: (?:[Ii]nno[Dd][Bb]|INNODB)(?!;)|(?:InnoDB: |^)Plugin initialization aborted|Could not open or create the system tablespace|InnoDB: Cannot open datafile ''[^'']{0,200}ibdata1''|InnoDB: Database creation was aborted/'
    hints:
      - Database creation was aborted
      - Cannot open datafile
      - or create the system tablespace
      - Plugin initialization aborted
      - "Plugin 'InnoDB' "
      - 'unsupported storage engine: '
    says: InnoDB does not start
    symptom: MariaDB does not start.
    meaning: 'The first InnoDB error above says why: memory, a full disk, files of another owner or release, damage. Without one, `skip-innodb` or `innodb = OFF` stands in my.cnf.'
    now:
      - '`journalctl -u mariadb -b | grep -m3 "ERROR.*InnoDB"`: the first one counts'
      - '`free -m; df -h /var/lib/mysql; ls -l /var/lib/mysql; pgrep -a "mariadbd|mysqld"`'
      - 'Do not delete ibdata1 or ib_logfile0, as many posts advise: data is lost with them. Copy the data directory before any repair'
    prevent: See the cause.
    source: 'MariaDB: sql/handler.cc'
    matches:
      - '2026-11-21  3:25:10 0 [ERROR] InnoDB: Database creation was aborted with error Generic error. You may need to delete the ibdata1 file before trying to start up again.'
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: Cannot open datafile './ibdata1'"
      - '2026-11-21 12:03:04 0 [ERROR] Unknown/unsupported storage engine: INNODB'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Could not open or create the system tablespace. If you tried'
      - 2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] Plugin initialization aborted with error Generic error.
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Plugin initialization aborted with error Generic error'
      - 2026-11-21 12:03:04 0 [ERROR] Plugin 'InnoDB' init function returned error.
      - '2026-11-21 12:03:04 0 [ERROR] Unknown/unsupported storage engine: InnoDB'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: Plugin 'FEEDBACK' is disabled."

  - id: database.innodb-layout
    severity: critical
    layer: database
    title: InnoDB refuses an option about its files or its memory
    pattern: '/uses page size [1-9]\d*, but the innodb_page_size start-up parameter|Unable to parse (?<path>innodb_data_file_path)|requires (?<pool>innodb_buffer_pool_size) >= |InnoDB: (?:Invalid page size=\d|syntax error in file path or size specified)/'
    hints:
      - Invalid page size=
      - syntax error in file path or size
      - innodb_page_size start-up parameter
      - Unable to parse innodb_data_file_path
      - requires innodb_buffer_pool_size
    says: InnoDB refuses its options ({path}{pool})
    symptom: The database does not start on this host.
    meaning: innodb_page_size is fixed when the data directory is made. innodb_data_file_path is written `ibdata1:12M:autoextend`, with M and not MB, and a limit as `:max:5G`. innodb_buffer_pool_size without M or G counts bytes.
    now:
      - Take the last change of my.cnf back, and start the server. Delete no files
    prevent: Change the page size only by a dump and a new directory.
    source: MariaDB 11.8, tried
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] InnoDB: syntax error in file path or size specified is less than 1 megabyte'
      - '2026-12-27 12:43:02 0 [ERROR] InnoDB: Invalid page size=12288.'
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: Data file './ibdata1' uses page size 16384, but the innodb_page_size start-up parameter is 65536"
    nearMisses:
      - 2026-11-21T03:17:16.482533Z 1 [ERROR] [MY-012222] [InnoDB] Data file './ibdata1' uses page size 0, but the innodb_page_size start-up parameter is 16384
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Initializing buffer pool'

  - id: database.file-not-there
    severity: warning
    layer: database
    title: InnoDB misses a file or a directory
    pattern: '/Operating system error number 2 in a file operation|InnoDB: (?:The error means the system cannot find the path|If you are installing InnoDB, remember)/'
    hints: [system cannot find the path, If you are installing InnoDB, error number 2 in a file]
    says: InnoDB misses a file or a directory
    symptom: The database does not start, or a table is missing.
    meaning: A directory in innodb_data_home_dir, innodb_log_group_home_dir or datadir is not there or not mounted. Or .ibd files were deleted or left out of a copy.
    now:
      - The next lines name the file; `my_print_defaults --mysqld | grep dir`
      - Mount it or put it back, owned by mysql; a lost table comes from the backup
    prevent: Copy the whole data directory, with the server stopped.
    source: MariaDB storage/innobase/os/os0file.cc
    vague: true
    matches:
      - 2026-11-21T03:17:46.228635Z 1 [ERROR] [MY-012593] [InnoDB] The error means the system cannot find the path specified.
      - 2026-11-21T03:17:46.228644Z 1 [ERROR] [MY-012594] [InnoDB] If you are installing InnoDB, remember that you must create directories yourself, InnoDB does not create them.
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Operating system error number 2 in a file operation.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Operating system error number 28 in a file operation.'

  - id: database.system-file-gone
    severity: critical
    layer: database
    title: ibdata1 or an undo file of InnoDB is gone
    pattern: '/Creating system tablespace with existing (?:undo tablespaces is not supported|redo log files? is not recommended)|(?:Failed|Unable) to open (?:the )?undo tablespace|Expected to open (?:innodb_undo_tablespaces=)?\d+ (?:undo tablespaces )?but|File \S{0,200}ibdata\d: ''open'' returned OS error 71\b/'
    hints:
      - "'open' returned OS error 71"
      - with existing redo log
      - with existing undo tablespaces
      - to open the undo tablespace
      - to open undo tablespace
      - 'Expected to open '
    says: InnoDB does not find all of its system files
    symptom: The database does not start on this host.
    meaning: 'ibdata1 or a file undo00N was deleted or not copied, or innodb_data_home_dir, innodb_undo_directory or innodb_undo_tablespaces was changed. MySQL says the same of an empty data directory: its disk is not mounted, or it was never set up.'
    now:
      - 'Do not delete more, whatever the message advises: put the files or the old options back'
      - 'Gone for good: a member of Galera takes a full copy into an empty directory; else restore a backup'
      - destructive: <<risk.deletion>>
        do: 'Only for a new MySQL that never held data: empty the directory, then `mysqld --initialize --user=mysql`'
    prevent: 'ibdata1 is no log: never delete it to make room.'
    source: MariaDB 11.8, tried
    matches:
      - "2026-11-21T03:17:46.228653Z 1 [ERROR] [MY-012646] [InnoDB] File ./ibdata1: 'open' returned OS error 71. Cannot continue operation"
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: redo log file './ib_logfile0' exists. Creating system tablespace with existing redo log files is not recommended."
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Failed to open the undo tablespace undo002'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Opened 3 undo tablespaces'

  - id: database.file-cut-short
    severity: warning
    layer: database
    title: A file of InnoDB is shorter than it should be
    pattern: /Tried to read \d{1,12} bytes at offset .{1,300}but was only able to read/
    hints: [but was only able to read]
    says: a file of InnoDB is shorter than it should be
    symptom: The database does not start, or a table cannot be read.
    meaning: A full disk, a copy that broke off or a first start that was killed left it so.
    now:
      - destructive: <<risk.writes>>
        do: Copy the data directory aside. Then restore the backup; a member of Galera can take a full copy from another that is Synced
      - destructive: <<risk.deletion>>
        do: 'A new installation with nothing to lose: begin with an empty data directory'
    prevent: Let the first start run to its end.
    source: MariaDB storage/innobase/os/os0file.cc
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Tried to read 16384 bytes at offset 0, but was only able to read 0'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Read redo log up to LSN=4711'

  - id: database.data-file-size
    severity: critical
    layer: database
    title: The data file has another size than the configuration says
    pattern: /data file '?(?<file>[^'\s]+)'? is of a different size/
    hints: [is of a different size]
    says: 'InnoDB: {file} is not as large as innodb_data_file_path says'
    symptom: The database does not start.
    meaning: 'innodb_data_file_path was changed, or the files come from a server with another one. "0 pages": the file is empty, since a first start broke off on a full disk, NFS or a shared folder.'
    now:
      - Write the old value back, as the message has it ("ibdata1:NUMBERM:autoextend")
      - destructive: <<risk.deletion>>
        do: 'Do not delete the file: all tables depend on it. Only after a failed first start: mend the disk, empty the directory, start anew'
    prevent: Never change it on a server with data.
    source: 'MariaDB manual: innodb_data_file_path'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: The innodb_system data file './ibdata1' is of a different size 768 pages"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.tablespace-missing
    severity: critical
    layer: database
    title: InnoDB does not find a table or its file
    pattern: '/(?:InnoDB: |^)Tablespace \d+(?:, name ''[^'']{1,140}'',)? was not found at (?!.{1,300}there were no modifications)(?<file>\S*\w)|Could not find a valid tablespace file for (?<table>\S*[\w`])|Table ''(?<name>[\w.]+)'' doesn''t exist in engine|(?:InnoDB: |^)Failed to find tablespace for table|could not open single-table tablespace file (?<single>\S{1,160})|Tablespace is missing for (?:a )?table|from the internal data dictionary of InnoDB though the \.frm|Table doesn''t exist in engine|Ignoring tablespace (?:for )?\S{1,140} because it could not be opened|Cannot open datafile for read-only: ''(?<gone>[^'']{1,200}\.ibd)'' OS error: 71\b/'
    hints:
      - Cannot open datafile for read-only
      - exist in engine
      - because it could not be opened
      - open single-table tablespace
      - Tablespace is missing for
      - of InnoDB though the .frm
      - ' was not found at '
      - Could not find a valid tablespace file
      - exist in engine
      - Failed to find tablespace for table
    says: 'InnoDB does not find a table or its file: {file}{table}{name}{single}{gone}'
    symptom: The server does not start, or one table cannot be used.
    meaning: '"Doesn''t exist in engine": mostly the directory of a database was copied without ibdata1 and the redo log, or ibdata1 was deleted. Else an .ibd file was deleted or moved, or belongs to another user. Copy the whole data directory of a stopped server, or load a dump.'
    now:
      - '`ls -l /var/lib/mysql/DATABASE`: put the file back, owned by mysql'
      - <<database.member>>
      - destructive: <<risk.repair>>
        do: Otherwise restore a backup. `innodb_force_recovery=1` starts without the table and discards its pending changes for good
    prevent: Drop databases with SQL, not with rm.
    source: 'MariaDB: storage/innobase/log/log0recv.cc, storage/innobase/fil/fil0fil.cc'
    matches:
      - "2026-11-21T03:25:21.317775Z 9 [ERROR] [MY-012216] [InnoDB] Cannot open datafile for read-only: './a/t.ibd' OS error: 71"
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Ignoring tablespace for `nova`.`services` because it could not be opened.'
      - 2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-012000] [InnoDB] Failed to find tablespace for table `shop`.`t` in the cache.
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1812 (HY000): Tablespace is missing for table `nova`.`services`.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Failed to find tablespace for table `nova`.`tags` in the cache.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Tablespace 412 was not found at ./nova/instances.ibd.'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Could not find a valid tablespace file for nova/instances. Please refer to the manual'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] InnoDB: Tablespace 7 was not found at './a/b.ibd', but there were no modifications either."
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: Ignoring tablespace for `nova`.`services` because the DISCARD flag is set'
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Loading buffer pool(s) from /var/lib/mysql/ib_buffer_pool'

  - id: database.tablespace-twice
    severity: critical
    layer: database
    title: Two files of InnoDB claim the same number
    pattern: /Attempted to open a previously opened tablespace|Multiple files found for the same tablespace ID/
    hints: [same tablespace ID, a previously opened tablespace]
    says: two .ibd files have one space ID
    symptom: The database does not start on this host.
    meaning: Mostly ibdata1 was deleted or replaced while the .ibd files stayed, or the directory of a database was copied within the data directory or from another server.
    now:
      - Keep a copy of the directory. Move the copied database out of it, or put the old ibdata1 back
      - destructive: <<risk.repair>>
        do: Else start with `innodb_force_recovery=1`, dump, and load into a new directory
    prevent: Move databases by dumps.
    source: 'MariaDB: storage/innobase/fsp/fsp0file.cc; published notes of operators'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Multiple files found for the same tablespace ID:'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Attempted to open a previously opened tablespace. Previous tablespace nova/services uses space ID: 8'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Opened 3 undo tablespaces'

  - id: database.import-unfit
    severity: warning
    layer: database
    title: A file of a table does not fit the table that it is imported into
    pattern: /\b1808\b.{1,24}Schema mismatch|Tablespace has been discarded for table/
    hints: [Schema mismatch, Tablespace has been discarded]
    says: a file of a table does not fit the table that it is imported into
    symptom: The table cannot be read.
    meaning: IMPORT TABLESPACE needs a table with the same columns, indexes and ROW_FORMAT. After DISCARD the table has no data until an import works.
    now:
      - Keep a copy of the .ibd file. Make the empty table anew with the ROW_FORMAT that the message names
      - destructive: <<risk.deletion>>
        do: '`ALTER TABLE NAME DISCARD TABLESPACE;`, which deletes its present file; copy .ibd and .cfg in, owned by mysql; `ALTER TABLE NAME IMPORT TABLESPACE;`'
    prevent: Move tables by dump.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1808 (HY000): Schema mismatch (Table has ROW_TYPE_DYNAMIC row format, .ibd file has ROW_TYPE_COMPACT row format.)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Schema mismatch in request body'

  - id: database.key-does-not-fit
    severity: warning
    layer: database
    title: The database lacks the key for its encrypted files
    pattern: /in file '[^']{1,200}' cannot be decrypted|Obtaining redo log encryption key version \d{1,10} failed|is encrypted but encryption service or used key_id/
    hints: [cannot be decrypted, Obtaining redo log encryption key, is encrypted but encryption service]
    says: the database lacks the key for its encrypted files
    symptom: The database does not start, or tables cannot be read.
    meaning: 'The plug-in for keys is not loaded, or its file has other keys than those that wrote the data: after a restore, or on a member that got its copy from another.'
    now:
      - 'Copy the data directory, and delete nothing: with the right key the files are sound'
      - Put the old file of keys back at `file_key_management_filename`, readable by mysql, with `plugin_load_add = file_key_management`
      - 'Nothing was ever encrypted: then the page is damaged, and only looks so. Check the disk, and take the table from a backup or another member'
    prevent: Keep the same keys on all members, and a copy apart from the backups.
    source: MariaDB storage/innobase/buf/buf0buf.cc; MariaDB storage/innobase/log/log0crypt.cc; MariaDB storage/innobase/handler/ha_innodb.cc
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: The page [page id: space=5, page number=3] in file './nova/x.ibd' cannot be decrypted; key_version=1"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The token cannot be decrypted'

  - id: database.keys-missing
    severity: critical
    layer: database
    title: The database has no keys for its encryption
    pattern: /cannot enable encryption, encryption plugin is not available|Failed to enable encryption of (?:binary logs|temporary files)/
    hints: [encryption plugin is not available, Failed to enable encryption of]
    says: encryption is on, and no plug-in gives keys
    symptom: The database does not start on this host.
    meaning: innodb_encrypt_tables or encrypt_binlog is on, and file_key_management is not loaded or cannot read its file of keys.
    now:
      - '`plugin_load_add = file_key_management`; mysql must be able to read `file_key_management_filename`'
      - 'With encrypted data only the same keys help: copy them from another member'
    prevent: Keep a copy of the keys apart from the backups.
    source: MariaDB 11.8, tried
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: cannot enable encryption, encryption plugin is not available'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Using encryption key id 1 for temporary files

  - id: database.keyring-missing
    severity: warning
    layer: database
    title: MySQL lacks the keyring of its encrypted tables
    pattern: /find master key from keyring/
    hints: [find master key from keyring]
    says: MySQL lacks the keyring of its encrypted tables
    symptom: Encrypted tables cannot be read or made.
    meaning: The keyring is not loaded before InnoDB, its file is gone or not readable, or Vault does not answer.
    now:
      - Load it by `early-plugin-load`, or by the manifest of the component, and put the old keyring file back, owned by mysql
      - 'Do not let a new keyring replace the old: without its keys the data are lost'
    prevent: Keep the keyring outside the data directory, and a copy of it.
    source: percona/pxc-docs docs/data-at-rest-encryption.md
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 3185 (HY000): Can't find master key from keyring, please check keyring plugin is loaded."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Rotated master key in keyring'

  - id: database.key-file-unusable
    severity: warning
    layer: database
    title: The plug-in for keys cannot use its file
    pattern: /Plugin 'file_key_management' (?:init function returned error|registration as a ENCRYPTION failed)|file-key-management-filename is not set/
    hints: [Plugin 'file_key_management', file-key-management-filename is not set]
    says: file_key_management does not start
    symptom: Encrypted tables cannot be read; with encryption switched on the server does not start.
    meaning: file_key_management_filename is not set, or names a file that is missing or that mysql may not read, or whose lines are not `1;HEXKEY`. An encrypted key file needs its file_key_management_filekey. The line above says which.
    now:
      - '`sudo -u mysql test -r FILE && cut -d";" -f1 FILE` must print the numbers of the keys'
      - 'With encrypted data make no new keys: copy the file from another member or a backup'
    prevent: Keep the key file outside the data directory, and a copy elsewhere.
    source: MariaDB plugin/file_key_management/parser.cc; seen with MariaDB 11.8
    audit: [DC05]
    matches:
      - 2026-12-27 12:43:02 0 [ERROR] Plugin 'file_key_management' init function returned error.
      - '2026-12-27 12:43:02 0 [ERROR] mariadbd: file-key-management-filename is not set'
    nearMisses:
      - 2026-12-27 12:43:02 0 [Warning] Plugin 'file_key_management' is disabled.
