# Loading the Galera library and its options.

signatures:
  - id: galera.provider-missing
    severity: critical
    layer: database
    title: The Galera library cannot be loaded
    pattern: '/wsrep_load\(\): dlopen\(\): (?<file>[^:]+): cannot (?:open shared object|read file data)|Failed to load wsrep library|wsrep_load\((?<other>[^)]+)\) failed|provider interface version mismatch/'
    hints: [Failed to load wsrep library, wsrep_load(, provider interface version mismatch]
    instead: [system.library-missing]
    says: 'the Galera library cannot be loaded: {file}{other}'
    symptom: The database does not start, or runs alone without replication.
    meaning: 'The library is missing or does not fit. The package galera-4 is not installed, or wsrep_provider has a wrong path (it names the file libgalera_smm.so): it differs between distributions and between Galera 3 and 4. A version mismatch: MariaDB from 10.4 needs Galera 4, older ones Galera 3.'
    now:
      - '`dpkg -L galera-4 | grep libgalera` or `rpm -ql galera-4 | grep libgalera`'
      - The path into `wsrep_provider`; `systemctl restart mariadb`
    prevent: Upgrade mariadb-server and galera-4 together.
    source: 'MariaDB: wsrep-lib/src, wsrep_provider'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: provider interface version mismatch: need '26', found '25'"
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: wsrep_load(): dlopen(): /usr/lib/galera/libgalera_smm.so: cannot open shared object file: No such file or directory'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: wsrep_load(): loading provider library '/usr/lib/galera/libgalera_smm.so'"

  - id: galera.no-library-named
    severity: info
    layer: database
    title: The database starts without the library of Galera
    pattern: /loading provider library 'none'/
    hints: [loading provider library 'none']
    says: the database starts without the library of Galera
    symptom: 'If it is meant to be a member: it runs alone, and wsrep_cluster_size is 0.'
    meaning: wsrep_provider is not set, or stands in a file or group that is not read. The run that installs the tables writes this too.
    now:
      - '`my_print_defaults --mysqld | grep wsrep`; write `wsrep_provider` and `wsrep_on = ON` under [mysqld], in a file that ends in .cnf'
    prevent: Check wsrep_cluster_size after each start.
    source: 'MariaDB 11.8: wsrep_load()'
    noise: true
    matches:
      - "2026-11-21 12:03:04 0 [Note] WSREP: wsrep_load(): loading provider library 'none'"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: wsrep_load(): loading provider library '/usr/lib/galera/libgalera_smm.so'"

  - id: galera.not-built-in
    severity: critical
    layer: database
    title: The database server is one without Galera
    pattern: '/(?<!\b(?:mysql|mariadb)(?:admin|dump|check|binlog|_upgrade|-admin|-dump|-check|-upgrade)?: (?:\[ERROR\] )?)unknown (?:variable|option) ''(?<option>(?:--)?wsrep.(?:on|provider|new.cluster|cluster.address|cluster.name|recover|start.position)(?=[''=]))/'
    hints: [unknown variable ', unknown option ']
    says: 'the server does not know `{option}`: it has no Galera'
    symptom: The database does not start on this host.
    meaning: The plain package of MySQL, Percona Server or an old MariaDB is installed. Galera is in MariaDB from 10.1, Percona XtraDB Cluster and mysql-wsrep.
    now:
      - '`mysqld --version`; install the server with Galera in its place'
      - 'To run alone: remove the wsrep lines'
    prevent: The same packages on all members.
    source: 'MariaDB: sql/sys_vars.cc (WITH_WSREP), mysys/my_getopt.c'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] mysqld: unknown option '--wsrep-new-cluster'"
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] mysqld: unknown variable 'wsrep_providr=x'"

  - id: galera.not-replicating
    severity: warning
    layer: database
    title: A database server runs without Galera
    pattern: /wsrep_cluster_size[ |\t]+0(?![\d.])|\| wsrep_on +\| OFF|\| wsrep_provider +\| none/
    hints: ['| wsrep_on ', '| wsrep_provider ', wsrep_cluster_size]
    says: Galera is not at work in this server
    symptom: What is written here reaches no other member.
    meaning: 'Galera is not loaded: `wsrep_on=ON` is missing (needed since MariaDB 10.1), wsrep_provider or wsrep_cluster_address is not set, or they stand in a file or group that the server does not read. Or the member has dropped out.'
    now:
      - '`my_print_defaults --mysqld | grep wsrep` must show all three; files must end in .cnf'
      - destructive: <<risk.bootstrap>>
        do: 'Another member is Primary: restart this one as usual. It takes the data of the cluster and loses what only it has, so dump that first. Only if no member is Primary: `galera_new_cluster` on the one with the newest data'
    prevent: Run `hastack audit /etc`.
    source: 'MariaDB: sql/wsrep_mysqld.cc'
    audit: [DB18, DB45]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_on | OFF |'
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_cluster_size | 0 |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_cluster_size | 3 |'

  - id: galera.not-started
    severity: warning
    layer: database
    title: A statement needs Galera, which is off on this server
    pattern: /WSREP \(galera\) not started|WSREP \(galera\) can't be enabled if the wsrep_provider/
    hints: [WSREP (galera) can't be enabled, WSREP (galera) not started]
    says: a statement needs Galera, which is off on this server
    symptom: The SET is refused.
    meaning: The server was started without wsrep_on or without a provider.
    now:
      - destructive: <<risk.member>>
        do: '`my_print_defaults --mysqld | grep wsrep` must show wsrep_on, wsrep_provider and wsrep_cluster_address; then restart it. On joining it takes the data of the cluster, and loses what only it has'
    prevent: Check wsrep_cluster_size after each start.
    source: MariaDB sql/wsrep_var.cc
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: ERROR 1210 (HY000) at line 1: WSREP (galera) can't be enabled if the wsrep_provider is unset or set to 'none'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1210 (HY000): WSREP (galera) not started'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP: Service thread started'

  - id: galera.not-initialised
    severity: critical
    layer: database
    title: Galera cannot be set up
    pattern: '/wsrep::init\(\) failed|WSREP: Failed to load provider|Failed to initialize wsrep provider|Failed to open (?:backend connection|channel \S+ at \S+): -(?:22|131) |gcs connect failed: (?:Invalid argument|State not recoverable)/'
    hints:
      - Failed to open backend connection
      - Failed to open channel
      - gcs connect failed
      - Failed to initialize wsrep provider
      - wsrep::init() failed
      - Failed to load provider
    vague: true
    says: Galera cannot be set up
    symptom: This member does not start.
    meaning: 'The error above this line says why. Usual ones: a wrong path in wsrep_provider, a slip in wsrep_provider_options, a certificate that cannot be read, grastate.dat or galera.cache of another owner, no room for gcache.size.'
    now:
      - '`journalctl -u mariadb -b | grep -m3 "ERROR.*WSREP"`: the first one counts'
      - '`my_print_defaults --mysqld | grep wsrep.provider; ls -l /var/lib/mysql; df -h /var/lib/mysql`'
    prevent: Try changed options on one member first.
    source: 'MariaDB 10.11: its messages; recorded cases of Galera 3'
    matches:
      - '2026-11-21  3:16:18 0 [ERROR] WSREP: ./gcs/src/gcs_core.cpp:gcs_core_open():256: Failed to open backend connection: -22 (Invalid argument)'
      - '2026-11-21  3:16:18 0 [ERROR] WSREP: gcs connect failed: Invalid argument'
      - "2026-11-21  3:16:30 0 [ERROR] WSREP: ./gcs/src/gcs.cpp:gcs_open():1701: Failed to open channel 'cloud' at 'gcomm://ctl1,ctl3': -131 (State not recoverable)"
      - "2026-11-21  3:16:17 0 [ERROR] WSREP: Failed to create a new provider '/usr/lib/galera/libgalera_smm.so' with options 'gcache.size=8M;gmcast.listen_addr=tcp://10.0.0.11:4567;gcache.sise=1G': Failed to initialize wsrep provider"
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: wsrep::init() failed: 7, must shutdown'
    nearMisses:
      - '2026-11-21  3:14:07 0 [ERROR] WSREP: ./gcs/src/gcs_core.cpp:gcs_core_open():256: Failed to open backend connection: -110 (Connection timed out)'
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: Loading provider /usr/lib/galera/libgalera_smm.so'

  - id: galera.setting-refused
    severity: critical
    layer: database
    title: The database refuses to start Galera with its settings
    pattern: /(?<what>--log-slave-updates is required if binlog is enabled|SST method requires wsrep_cluster_address|requires innodb_autoinc_lock_mode ?= ?2|Memory locking is not supported \(locked_in_memory)/
    hints:
      - --log-slave-updates is required
      - SST method requires wsrep_cluster_address
      - requires innodb_autoinc_lock_mode
      - (locked_in_memory
    says: 'Galera does not start: {what}'
    symptom: This member does not start.
    meaning: wsrep_cluster_address is empty or stands in a file or group that is not read; or several applier threads lack `innodb_autoinc_lock_mode = 2`; or `memlock` is on; or wsrep_gtid_mode with log_bin lacks `log_slave_updates = ON`.
    now:
      - '`my_print_defaults --mysqld | grep -e wsrep -e autoinc -e memlock`, and set what the line names'
    prevent: Keep all settings of Galera in one file.
    source: 'MariaDB: sql/wsrep_check_opts.cc'
    audit: [DB14]
    matches:
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: Option --log-slave-updates is required if binlog is enabled, GTID mode is on and wsrep provider is specified'
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: rsync SST method requires wsrep_cluster_address to be configured on startup.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: SST method is rsync'

  - id: galera.binlog-format
    severity: critical
    layer: database
    title: Galera needs binlog_format=ROW
    pattern: /Only binlog_format ?= 'ROW' is currently supported/
    hints: [Only binlog_format]
    says: binlog_format is not ROW
    symptom: The database does not start on this member.
    meaning: binlog_format is MIXED or STATEMENT. Mostly it is not set, and the default counts; or a file that is read later sets it again.
    now:
      - '`my_print_defaults --mysqld | grep binlog.format`: the last one counts'
      - Set `binlog_format=ROW` beside wsrep_on; `systemctl start mariadb`
    prevent: Keep all options of Galera in one file.
    source: 'MariaDB: sql/wsrep_check_opts.cc'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Only binlog_format = 'ROW' is currently supported. Configured value: 'MIXED'. Please adjust your configuration."
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Only binlog_format= 'ROW' is currently supported. Configured value: 'STATEMENT'. Please adjust your configuration."
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Loading provider /usr/lib/galera/libgalera_smm.so initial position: 00000000-0000-0000-0000-000000000000:-1'

  - id: galera.option-unknown
    severity: critical
    layer: database
    title: Galera does not know one of its options
    pattern: /Unrecognized parameter '(?<option>[^']{1,80})'/
    hints: ['Unrecognized parameter ']
    programs: /maria|mysql|galera|garb|pxc/i
    says: Galera does not know the option `{option}`
    symptom: The member does not start.
    meaning: wsrep_provider_options has a name that is misspelt or of another release, or quotes and line ends within the value. A semicolon behind the closing quote makes the quotes part of it.
    now:
      - 'Write it on one line, options separated by semicolons: `wsrep_provider_options = "gcache.size=1G; socket.ssl_key=/..."`'
      - Start MariaDB
    prevent: The same file on all members, tried on one.
    source: 'Galera: galerautils/src/gu_config.cpp; Galera manual: wsrep_provider_options'
    audit: [DB47]
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Unrecognized parameter ''"socket.ssl_key'''
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Bad value '/a' for SSL parameter 'socket.ssl_key'"

  - id: galera.option-value
    severity: critical
    layer: database
    title: Galera refuses the value of one of its options
    pattern: '/Bad value ''[^'']{0,80}'' for parameter ''(?<option>[\w.]+)''|parameter ''(?<ranged>[\w.]+)'' value \S+ is out of range|More than one value for key ''(?<joined>[\w.]+)''|Key without value: ''(?<bare>[^'']{1,60})''|listen addr ''[^'']{0,80}'' does not specify supported protocol|(?:WSREP: |^)non-standard exception$|(?:WSREP: |^|parse parameter ''[\w.]{1,40}'': )Invalid value ''(?<value>[^'']{0,80})'' for (?:integer|boolean|double) type|\b(?<limited>gcs\.\w{1,30}) value out of range \[/'
    hints:
      - "' for integer type"
      - "' for boolean type"
      - "' for double type"
      - ' value out of range ['
      - "' for parameter '"
      - ' is out of range ['
      - More than one value for key
      - 'Key without value:'
      - does not specify supported protocol
      - non-standard exception
    programs: /maria|mysql|galera|garb|pxc/i
    says: Galera refuses wsrep_provider_options ({option}{ranged}{joined}{bare}{value}{limited})
    symptom: This member does not start.
    meaning: In wsrep_provider_options a value is empty or of the wrong form. Sizes are written 1G, not 1GB or 1.5G, times PT15S, options are separated by semicolons, gmcast.listen_addr begins with tcp://, evs.user_send_window may not exceed evs.send_window, nor evs.keepalive_period a third of evs.suspect_timeout.
    now:
      - '`my_print_defaults --mysqld | grep provider.options`; correct it and start the member'
    prevent: Run `hastack audit` before a restart.
    source: garbd 26.4, tried with such options; https://github.com/mariadb-corporation/galera/issues/318
    audit: [DB47, DC11]
    matches:
      - "2026-12-27 12:43:02 0 [ERROR] WSREP: Failed to parse parameter 'gcs.fc_factor': Invalid value '0,8' for double type."
      - "2026-12-27 12:43:02 0 [ERROR] WSREP: Invalid value '1GB' for integer type."
      - '2026-12-27 12:43:02 0 [ERROR] WSREP: ./gcs/src/gcs_params.cpp:params_init_double():196: gcs.fc_factor value out of range [0.000000, 1.000000]: 2.000000'
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: failed to open gcomm backend connection: 22: Bad value '30S' for parameter 'evs.suspect_timeout'"
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: non-standard exception'
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Bad value '/a.pem' for SSL parameter 'socket.ssl_cert'"

  - id: galera.options-by-plugin
    severity: warning
    layer: database
    title: Options of Galera are single variables on this server
    pattern: /wsrep_provider_options cannot be changed while the wsrep-provider plugin is loaded/
    hints: [while the wsrep-provider plugin]
    says: wsrep_provider_options cannot be set
    symptom: pc.bootstrap and other options seem out of reach.
    meaning: The plug-in wsrep_provider, on in Debian’s MariaDB 11.8, gives each option a variable of its own.
    now:
      - destructive: <<risk.split-brain>>
        do: '`SHOW VARIABLES LIKE "wsrep_provider_%"` lists them. To bootstrap, only if no member is Primary and those out of reach are surely off, on the one with the highest wsrep_last_committed: `SET GLOBAL wsrep_provider_pc_bootstrap=ON`'
      - 'For old scripts: `plugin-wsrep-provider=OFF` under [mysqld], and a restart'
    prevent: Try the steps of a recovery after each upgrade.
    source: MariaDB 11.8, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1210 (HY000): wsrep_provider_options cannot be changed while the wsrep-provider plugin is loaded'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: wsrep_provider ACTIVE'

  - id: galera.notify-fails
    severity: warning
    layer: database
    title: The script in wsrep_notify_cmd fails
    pattern: /Notification command failed/
    hints: [Notification command failed]
    says: the script in wsrep_notify_cmd fails
    symptom: The load balancer, or whatever the script informs, does not learn of changes.
    meaning: It is not there, mysql may not run it, or it logs in to this server, which takes no connections yet.
    now:
      - Run the command of the line as mysql; or remove `wsrep_notify_cmd`
    prevent: Keep the script short, and free of log-ins.
    source: MariaDB sql/wsrep_notify.cc
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Notification command failed: 2 (No such file or directory): "/usr/bin/notify.sh --status joined"'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: wsrep_notify_cmd is not defined, skipping notification.'
