# Limits of connections, threads and open files in MariaDB and MySQL.

signatures:
  - id: database.too-many-connections
    severity: critical
    layer: database
    title: The database has no connection left
    pattern: /(?<!421[ -](?:[\d.]{5} )?)Too many connections(?! from| \(\d)|\(1040, [bu]?\\{0,4}['"]/
    hints: [Too many connections, '(1040, ']
    instead: [database.cannot-connect]
    says: 'the database refuses connections: too many'
    ends: silence
    symptom: Requests fail at random, mostly right after a failover.
    meaning: Clients hold more connections than max_connections allows, 151 by default. In OpenStack all pools add up (workers x (max_pool_size + max_overflow)), and workers default to the number of cores. A low LimitNOFILE of the unit lowers it silently, often to 214. Or slow queries, a client that closes nothing, or sessions of a dead host hold theirs.
    now:
      - '`mariadb -e "select substring_index(host,'':'',1) h, user, count(*) from information_schema.processlist group by 1,2 order by 3 desc"`'
      - '`mariadb -e "SET GLOBAL max_connections=4096"` for now; to keep it, write `max_connections = 4096` under [mysqld]'
      - 'It is lower again after a restart: `systemctl edit mariadb`: `[Service]`, `LimitNOFILE=65536`'
      - Lower `workers`, `api_workers` and `rpc_workers` of the services
    prevent: max_connections above the sum of the pools; on-marked-down shutdown-sessions; fewer workers.
    source: 'oslo.db: options (pool 5, overflow 50); MariaDB manual: max_connections'
    audit: [DB07]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (1040, 'Too many connections')
      - 2026-11-21  3:03:04 0 [ERROR] Too many connections
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Too many connections from /10.0.0.7 - max is 60'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] too many requests

  - id: database.account-limit
    severity: critical
    layer: database
    title: An account has reached its own limit
    pattern: /User (?<user>\S+) already has more than 'max_user_connections'|User '(?<account>[^']+)' has exceeded the '(?<limit>max_\w+)' resource/
    hints: [already has more than, has exceeded the 'max_]
    says: '{user}{account} has reached its limit {limit}'
    symptom: Clients with this account are refused; the others work.
    meaning: max_user_connections of the server, or a limit of the account, is below what its clients use. In OpenStack that is hosts times workers times (max_pool_size + max_overflow).
    now:
      - '`mariadb -e "select user, count(*) from information_schema.processlist group by user; select @@global.max_user_connections"`'
      - "`ALTER USER 'USER'@'%' WITH MAX_USER_CONNECTIONS 0` lifts the limit of the account; or lower the workers of the service"
    prevent: Count the limit anew when workers or controllers are added.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.OperationalError: (1226, "User ''nova'' has exceeded the ''max_user_connections'' resource (current value: 100)")'
      - "2026-11-21T12:03:04.123456789Z ERROR 1203 (42000): User nova already has more than 'max_user_connections' active connections"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z max_user_connections 0

  - id: database.host-blocked
    severity: critical
    layer: database
    title: The database blocks a host
    pattern: /Host \\?'(?<peer>[^'\\]*)\\?' is blocked because of many connection errors|is blocked because of many conn/
    hints: [blocked because of many conn]
    instead: [database.cannot-connect]
    says: the database blocks {peer}
    symptom: All services behind that address lose the database at once.
    meaning: 'Too many connections in a row from this host broke off before the login (max_connect_errors): often it is a load balancer whose check connects and hangs up.'
    now:
      - '`mariadb-admin flush-hosts` on the member'
      - 'Find who hangs up: a scanner, monitoring, or HAProxy with a plain `check` on port 3306; use `option mysql-check user USER` or an HTTP check'
    prevent: '`max_connect_errors = 4294967295` and `skip_name_resolve = ON`; check by HTTP on its own port.'
    source: 'MariaDB: ER_HOST_IS_BLOCKED, max_connect_errors'
    audit: [HA02]
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1129 (HY000): Host '10.0.0.5' is blocked because of many connect"
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Host 10.0.0.4 is blocked because of many connection errors'
      - 'Nov 21 12:03:04 ctl2 sh[812]: (1129, u"Host \''10.0.0.5\'' is blocked because of many connection errors")'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (1129, "Host '10.0.0.10' is blocked because of many connection errors; unblock with 'mariadb-admin flush-hosts'")
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] host is blocked by firewall

  - id: database.pool-exhausted
    severity: critical
    layer: service
    title: A service waits for its own database connections
    pattern: /QueuePool limit of size (?<size>\d+) overflow (?<overflow>\d+) reached/
    hints: [QueuePool limit of size]
    says: connection pool exhausted ({size} + {overflow})
    ends: silence
    symptom: Requests hang 30 s, then fail.
    meaning: 'All connections of a worker are in use: the database is slow or stalled, or the pool is too small for the threads.'
    now:
      - Is the database stalled? See the incident first
      - '`mariadb -e "show full processlist"`: long queries'
      - 'The database is well: raise `max_pool_size` and `max_overflow` in [database], or add workers; max_connections must bear the sum'
    prevent: max_pool_size and max_overflow in proportion to threads.
    source: 'SQLAlchemy: errors, 3o7r; oslo.db: options'
    audit: [DB07]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] sqlalchemy.exc.TimeoutError: QueuePool limit of size 5 overflow 50 reached, connection timed out, timeout 30.00'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pool

  - id: database.no-thread
    severity: warning
    layer: database
    title: The database gets no thread for a connection
    pattern: /Can\\?'t create a new thread \(errno|Can't create threads in threadpool/
    hints: [t create a new thread (errno, create threads in threadpool]
    says: the database cannot make another thread
    symptom: New connections fail; those that exist go on.
    meaning: The limit of processes is reached, TasksMax of the unit or `ulimit -u` of the user mysql, or memory is used up. max_connections is not the limit here.
    now:
      - '`systemctl show -p TasksMax,TasksCurrent mariadb; grep processes /proc/$(pidof mariadbd)/limits`'
      - Raise TasksMax and LimitNPROC in a drop-in of the unit
    prevent: Keep both well above max_connections.
    source: messages of MariaDB 10.11
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1135 (HY000): Can't create a new thread (errno 11); if you are not out of available memory"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Threads_created 5

  - id: database.connections-lowered
    severity: warning
    layer: database
    title: The database takes fewer connections than it was told
    pattern: '/Changed limits: .{0,40}max_connections: (?<got>\d+) \((?:was|requested) (?!\k<got>\))(?<asked>\d+)\)/'
    hints: ['Changed limits: ']
    says: max_connections is {got}, not {asked}
    symptom: '"Too many connections" long before the number in my.cnf.'
    meaning: The server may open too few files for so many. Under systemd LimitNOFILE of the unit counts, not limits.conf.
    now:
      - '`systemctl edit mariadb`: `[Service]`, `LimitNOFILE=65536`; restart'
    prevent: Compare `select @@max_connections` with the file.
    source: 'MariaDB: sql/mysqld.cc'
    audit: [DB17]
    matches:
      - '2026-11-21 12:03:04 0 [Warning] Changed limits: max_open_files: 1024  max_connections: 594 (was 4096)  table_cache: 200 (was 2000)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Warning] Changed limits: max_open_files: 1024  max_connections: 151 (was 151)  table_cache: 421 (was 2000)'

  - id: database.limit-of-files-shown
    severity: warning
    layer: database
    title: max_connections was lowered to what 1,024 files allow
    pattern: /\| max_connections {1,60}\| 214 /
    hints: ['| max_connections']
    says: max_connections was lowered to what 1,024 files allow
    symptom: '"Too many connections", whatever my.cnf says.'
    meaning: The unit lets the server open 1,024 files; limits.conf does not count for it.
    now:
      - '`systemctl edit mariadb` (or mysql): `[Service]`, `LimitNOFILE=65536`; restart'
    prevent: Raise both limits together.
    source: 'MariaDB sql/mysqld.cc: "Changed limits"'
    audit: [DB17]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | max_connections | 214 |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | max_connections | 2140 |'

  - id: database.open-files
    # Written at every start, also of a server that is well: as a warning it would pass for the cause of what follows.
    severity: info
    layer: database
    title: The database may not open as many files as it is told to
    pattern: '/Could not increase number of max_open_files to more than (?<most>\d+)|open_files_limit: (?<other>\d+) \(requested/'
    hints: [number of max_open_files, open_files_limit]
    says: the database may open only {most}{other} files
    symptom: Fewer connections and tables than configured; "Too many connections" under load.
    meaning: 'The limit of systemd counts, not that of limits.conf. `open_files_limit` takes a positive number: -1 is no way to lift it.'
    now:
      - '`systemctl edit mariadb`: `[Service]`, `LimitNOFILE=65536`; restart one member after the other'
    prevent: The same on all members.
    source: 'MariaDB manual: systemd, open_files_limit'
    audit: [DB17]
    matches:
      - '2026-11-21 12:03:04 0 [Warning] Could not increase number of max_open_files to more than 1024 (request: 4214)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.files-used-up
    severity: critical
    layer: database
    title: The database has used up its open files
    pattern: '/(?:Can''t (?:open|find) file:?|Can''t read dir of|Out of resources when opening file) \\?''[^'']{1,200}'' \((?:errno|Errcode|OS errno):? 24\b|Operating system error number 24 in a file|Error in accept: Too many open files|File ''[^'']{1,200}'' not found \((?:Errcode|OS errno):? 24\b/'
    hints:
      - 'not found (Errcode: 24'
      - not found (OS errno 24
      - error number 24 in a file
      - 'errno: 24'
      - 'Errcode: 24'
      - errno 24
      - 'Error in accept: Too many'
    says: the database or its backup program may open no more files
    symptom: Queries, dumps and new connections fail.
    meaning: Tables and connections together need more than open_files_limit. Under systemd LimitNOFILE of the unit caps it, not limits.conf. xtrabackup and mariadb-backup say the same when `ulimit -n` of their shell is below the number of tables.
    now:
      - '`systemctl edit mariadb`: `[Service]`, `LimitNOFILE=65536`; raise `open_files_limit` if it is set; restart'
      - 'Dumps: `--single-transaction` does not open all tables at once'
    prevent: The same limit on all members.
    source: 'MariaDB: sql/share/errmsg-utf8.txt; errno(3): EMFILE'
    ends: silence
    audit: [DB17]
    matches:
      - "2026-11-21T12:03:04.123456789Z mysqldump: Got error: 29: File './a/b.MYD' not found (Errcode: 24) when using LOCK TABLES"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1018 (HY000): Can't read dir of './nova/' (errno: 24)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1018 (HY000): Can't read dir of './nova/' (errno: 13)"
