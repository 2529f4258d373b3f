# Server options, engines and plug-ins that MariaDB or MySQL does not take.

signatures:
  - id: database.unknown-option
    severity: critical
    layer: database
    title: The database refuses an option of its configuration
    pattern: '/(?:(?<=(?:mysqld|mariadbd)[\w.-]{0,12}: (?:\[ERROR\] )?|\[Server\] )|(?<=^|\[ERROR\] )(?<!: \[ERROR\] )(?=unknown (?:variable ''[^''=]{1,80}=|option ''-[^'']{1,200}''\.$)))unknown (?:variable|option) ''(?!(?:--)?loose[-_]|(?:query.cache.(?:size|type|limit)|default.authentication.plugin|default.character.set|master.(?:host|user|password|port|connect.retry)|wsrep.sst.auth|provider_\w{3,6})=|(?:--)?wsrep.(?:on|provider|new.cluster|cluster.address|cluster.name|recover|start.position)(?=[''=])|(?:----|[\w-]{1,60}[ :])|[^'']{0,80}[“”„‘’«»])(?<option>[^''=]+)/'
    hints: [unknown variable ', unknown option ']
    programs: /mariadb|mysql|galera/i
    says: the database does not know the option `{option}`
    symptom: The database does not start.
    meaning: 'A typing error, or an option that this release no longer has (common after an upgrade) or does not have yet. Or an option of a plug-in that is not loaded, or of MySQL on MariaDB. Renamed: log_slow_queries is slow_query_log, table_cache is table_open_cache. `--defaults-file` is known only as the very first argument.'
    now:
      - '`grep -rn OPTION /etc/mysql /etc/my.cnf*`'
      - Remove it, or write `loose-` before it; `systemctl start mariadb`
    prevent: '`mariadbd --help --verbose >/dev/null` after each change: it prints what it refuses.'
    source: 'MariaDB: sql/mysqld.cc; MariaDB manual: upgrade notes of each release'
    matches:
      - 2026-11-21T12:03:04.123456Z 0 [ERROR] [MY-000068] [Server] unknown option '--foo'.
      - 2026-11-21T12:03:04.123456Z 0 [ERROR] unknown variable 'foo=1'
      - "2026-11-21 12:03:04 0 [ERROR] /usr/sbin/mariadbd: unknown variable 'innodb_file_format=Barracuda'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z unknown option '--foo'
      - "2026-11-21T12:03:04.123456789Z error: unknown option '--foo'"
      - "2026-11-21T12:03:04.123456789Z xtrabackup: [ERROR] unknown variable 'foo=1'"
      - 2026-11-21T12:03:04.123456789Z Currently unknown variable 'foo' was read from the persisted config file.
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: mariadbd: unknown option '--loose-federated'"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] unknown variable 'x'

  - id: database.option-retired
    severity: critical
    layer: database
    title: The server does not have an option of old guides
    pattern: '/(?<!\b(?:mysql|mariadb)(?:admin|dump|check|binlog|_upgrade|-admin|-dump|-check|-upgrade)?: (?:\[ERROR\] )?)unknown variable ''(?<option>query.cache.(?:size|type|limit)|default.authentication.plugin|default.character.set|master.(?:host|user|password|port|connect.retry)|wsrep.sst.auth)=/'
    hints: [unknown variable ']
    says: the database does not know the option `{option}`
    symptom: The database does not start on this host.
    meaning: MySQL 8 has no query_cache_*, 8.4 no default_authentication_plugin, Percona XtraDB Cluster 8 no wsrep_sst_auth. default-character-set is for [client] only. master-host and its kin gave way to `CHANGE MASTER TO`.
    now:
      - '`grep -rn OPTION /etc/mysql /etc/my.cnf*`, with - and _ alike, and the command of a container: remove it, then start the server'
      - In [mysqld] write `character-set-server` for default-character-set; on MySQL 8.4 `mysql_native_password=ON` for old accounts
    prevent: Pin the release of the image or package, and check the files before an upgrade.
    source: MariaDB 11.8, tried; published notes of operators
    audit: [DB35]
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] /usr/sbin/mysqld: unknown variable 'query_cache_size=32M'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: mysql: unknown variable 'query_cache_size=0'"

  - id: database.option-without-effect
    severity: info
    layer: database
    title: An option of the database is removed or on its way out
    pattern: /'(?<option>[\w-]{1,60})' was removed\. It does nothing now and exists only for compatibility|(?:^|\[Warning\] )--(?<old>[\w-]{1,60}) is deprecated and will be removed in a future release/
    hints: [was removed. It does nothing now, is deprecated and will be removed in a future release]
    programs: /maria|mysql/
    says: the option {option}{old} is outdated
    symptom: 'None: the server starts.'
    meaning: '"was removed": the value is not used. "deprecated": it still is. Neither is the cause of a failure.'
    now:
      - Remove the line, or write the name that the message gives
    prevent: Run `hastack audit /etc` after an upgrade.
    source: MariaDB sql/mysqld.cc, mysys/my_getopt.c; seen with MariaDB 11.8
    audit: [DB35]
    noise: true
    matches:
      - 2026-12-27 12:43:02 0 [Warning] 'innodb-file-format' was removed. It does nothing now and exists only for compatibility with old my.cnf files.
      - 2026-12-27 12:43:02 0 [Warning] --innodb-flush-method is deprecated and will be removed in a future release
    nearMisses:
      - "2026-12-27 12:43:02 0 [ERROR] mariadbd: unknown variable 'innodb_support_xa=1'"

  - id: database.loose-option
    severity: info
    layer: database
    title: The database passes over an option that it does not know
    pattern: /unknown (?:variable|option) '(?:--)?loose[-_](?<option>[\w-]{1,80})/
    hints: ["'loose", "'--loose"]
    says: the database passes over the option {option}
    symptom: The server starts, without this option.
    meaning: '`loose-` makes an unknown option a warning. The name is misspelt or of another release, or its plug-in is not loaded.'
    now:
      - 'The option is wanted: load its plug-in (`plugin_load_add`), or correct the name'
    prevent: Remove options that the release no longer has.
    source: 'Measured: MariaDB 10.11 starts with --loose-foo=1'
    matches:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: mariadbd: unknown variable 'loose-foo=1'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: mariadbd: unknown variable 'foo=1'"

  - id: database.option-value
    severity: critical
    layer: database
    title: An option has a value that the server does not take
    pattern: /Error while setting value '(?<value>[^']*)' to '(?<option>[^']+)'|Unknown suffix '.' used for variable '(?<number>[\w-]+)'|Too many arguments \(first extra is|Error parsing proxy_protocol_networks|Invalid decimal value for option '(?<decimal>[\w-]{1,60})'/
    hints:
      - Invalid decimal value for option
      - Error while setting value
      - "' used for variable '"
      - (first extra is
      - Error parsing proxy_protocol
    # A client says the same of its own arguments.
    before: 'mariadb: Error while setting value'
    says: 'the database refuses the value of an option: {option}{number}{decimal} {value}'
    symptom: <<database.down>>
    meaning: A misspelt word, a number with a fraction, a unit of time or a semicolon behind it (only whole numbers with K, M, G), a space in a list, or a value of another release or of MySQL, often in sql_mode.
    now:
      - '`grep -rn OPTION /etc/mysql /etc/my.cnf*`, with - and _ alike'
      - Correct it; `mysqld --help --verbose >/dev/null` must not complain
    prevent: Check the files with the new release before an upgrade.
    source: 'MariaDB: mysys/my_getopt.c'
    audit: [DB42]
    matches:
      - 2026-12-27 12:43:02 0 [ERROR] Invalid decimal value for option 'long_query_time'
      - 2026-11-21 12:03:04 0 [ERROR] Unknown suffix '.' used for variable 'innodb-buffer-pool-size' (value '1.5G')
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Error while setting value '4GB' to 'innodb_buffer_pool_size'"
    nearMisses:
      - "Dec 27 12:43:02 ctl1 sh[812]: mariadb: Error while setting value 'abc' to 'port'"
      - "2026-11-21 12:03:04 0 [Warning] option 'max_connections': unsigned value 5 adjusted to 10"

  - id: database.switch-not-understood
    severity: warning
    layer: database
    title: The database takes a switch for off
    pattern: '/option ''(?<option>[\w-]+)'': boolean value ''(?<value>[^'']{0,40})'' (?:wasn''t|was not) recognized/'
    hints: ["': boolean value '"]
    says: 'The database sets {option} to OFF: it does not know {value}'
    symptom: The server runs without what the line was to switch on.
    meaning: Switches take ON, TRUE or 1. Everything else counts as OFF, also `yes` and `ON;`.
    now:
      - Write `ON` in my.cnf and restart the server
    prevent: Read the warnings of a start after each change.
    source: 'MariaDB: mysys/my_getopt.c'
    audit: [DB43]
    matches:
      - "2026-11-21 12:03:04 0 [Warning] option 'wsrep_on': boolean value 'yes' wasn't recognized. Set to OFF."
    nearMisses:
      - "2026-11-21 12:03:04 0 [Warning] option 'max_connections': unsigned value 0 adjusted to 10"

  - id: database.start-remarks
    severity: info
    layer: database
    title: MySQL remarks on its defaults at the start
    pattern: /Gtid table is not ready to be used|CA certificate \S{1,200} is self signed\.|TIMESTAMP with implicit DEFAULT value is deprecated|Insecure configuration for --(?:pid-file|secure-file-priv)/
    hints:
      - Gtid table is not ready
      - is self signed.
      - TIMESTAMP with implicit DEFAULT
      - Insecure configuration for --
    noise: true
    says: ''
    symptom: None.
    meaning: A healthy server writes these too, the one about the GTID table at its first start. If it does not start, the reason is in a line with [ERROR].
    now:
      - Look for the first [ERROR] of this start
    prevent: Nothing.
    source: 'moooofly/MarkSomethingDown: notes on installing MySQL 5.7; MySQL: share/messages_to_error_log.txt'
    matches:
      - 2026-11-21 12:03:04 0 [Warning] CA certificate ca.pem is self signed.
    nearMisses:
      - 2026-11-21 12:03:04 0 [ERROR] Failed to set up SSL

  - id: database.case-of-file-system
    severity: warning
    layer: database
    title: lower_case_table_names does not fit the file system
    pattern: /is configured to use case sensitive table names|lower_case_table_names was set to 2, even though/
    hints:
      - is configured to use case sensitive table names
      - lower_case_table_names was set to 2, even though
    says: lower_case_table_names does not fit the file system
    symptom: The database does not start, or does not find tables by another spelling.
    meaning: 0 needs a file system that tells cases apart, unlike the shares of macOS and Windows; 2 needs one that does not.
    now:
      - Put the data on a Linux file system or a named volume; or use `lower_case_table_names = 1` with a new data directory, and load a dump
    prevent: Choose the value before the first start.
    source: MariaDB sql/mysqld.cc
    matches:
      - 2026-11-21 12:03:04 0 [Warning] lower_case_table_names was set to 2, even though your the file system '/srv/db/' is case sensitive.
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: lower_case_table_names is 0'

  - id: database.case-setting
    severity: critical
    layer: database
    title: lower_case_table_names differs from the data
    pattern: /Different lower_case_table_names settings for server \('(?<now>\d)'\) and data dictionary \('(?<then>\d)'\)/
    hints: [Different lower_case_table_names]
    says: lower_case_table_names is {now}, and the data were made with {then}
    symptom: MySQL does not start.
    meaning: MySQL 8 fixes the value when it makes the data directory. The option was changed or its file is no longer read; 2 comes from a file system that ignores case.
    now:
      - Set `lower_case_table_names` in [mysqld] to the value of the data dictionary
      - 'To change it: dump, make a new data directory with the new value, load'
    prevent: Set it before the first start, or not at all.
    source: https://github.com/bitnami/bitnami-docker-mysql/issues/146; https://github.com/garylab/dnmp/issues/96
    matches:
      - 2026-11-21T12:03:04.000000Z 1 [ERROR] [MY-011087] [Server] Different lower_case_table_names settings for server ('1') and data dictionary ('0').
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Setting lower_case_table_names=2 because file system is case insensitive'

  - id: database.engine-unknown
    severity: critical
    layer: database
    title: The server lacks the engine that it is to use
    pattern: '/Unknown\/unsupported storage engine: (?!(?:[Ii]nno[Dd][Bb]|INNODB)\s*$)(?<name>.{1,40})|(?<!mysql\.plugin table: ")Unknown (?:storage|table) engine ''(?<other>[^'']{1,40})''/'
    hints: ['unsupported storage engine: ', Unknown storage engine, Unknown table engine]
    says: the database has no engine `{name}{other}`
    symptom: The server does not start, or tables cannot be used.
    meaning: 'default_storage_engine is misspelt or has something behind it, such as a semicolon; or the plug-in is not installed. If InnoDB itself is unknown, it did not start: `skip-innodb` is set, or its first error in the log says why.'
    now:
      - '`my_print_defaults --mysqld | grep -i -e engine -e innodb`; write `default_storage_engine = InnoDB`'
    prevent: Leave the default.
    source: MariaDB 11.8, tried
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] Unknown/unsupported storage engine: innodb;'
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1286 (42000): Unknown storage engine 'InnoDB'"
    nearMisses:
      - '2026-12-27 12:43:02 0 [ERROR] Could not open mysql.plugin table: "Unknown storage engine ''Aria''". Some plugins may be not loaded'
      - '2026-11-21 12:03:04 0 [ERROR] Unknown/unsupported storage engine: INNODB'
      - '2026-11-21 12:03:04 0 [ERROR] Unknown/unsupported storage engine: InnoDB'

  - id: database.plugin-missing
    severity: warning
    layer: database
    title: A plug-in that the database is told to load is not installed
    pattern: /Can't open shared library '(?<file>[^']{1,200}\.so)' \(errno|tried to use the .{1,40}, but its provider plugin is not loaded/
    hints: [Can't open shared library, its provider plugin is not loaded]
    says: The database cannot load {file}
    symptom: The server does not start, or tables and log-ins that need the plug-in fail.
    meaning: Its package was removed or is of another release, while `plugin_load_add` or the table mysql.plugin still names it.
    now:
      - '`grep -rn -e plugin.load -e provider_ /etc/mysql /etc/my.cnf*`'
      - Install the package, or remove those lines
    prevent: Purge the packages of plug-ins, so that their files in /etc go too.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Can't open shared library '/usr/lib/mysql/plugin/provider_lz4.so' (errno: 2, cannot open shared object file: No such file or directory)"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Plugin 'FEEDBACK' is disabled.

  - id: database.compression-package-missing
    severity: critical
    layer: database
    title: A file of options names a plug-in whose package is gone
    pattern: /unknown variable 'provider_(?<name>bzip2|lz4|lzma|lzo|snappy)=/
    hints: [unknown variable 'provider_]
    says: the plug-in for {name} is not installed
    symptom: The database does not start on this host.
    meaning: An upgrade or autoremove took the package mariadb-plugin-provider-NAME away and left its file provider_NAME.cnf.
    now:
      - '`apt install mariadb-plugin-provider-NAME` for each that is named'
      - Or, when no table is compressed with it, remove /etc/mysql/mariadb.conf.d/provider_NAME.cnf
    prevent: Upgrade the plug-ins with the server.
    source: https://www.digitaldsb.it/portal/?catid=2&id=27728
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] /usr/sbin/mariadbd: unknown variable 'provider_lz4=force_plus_permanent'"
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: unknown variable 'provider=x'"
