# ProxySQL in front of the database servers.

signatures:
  - id: database.proxysql-monitor-refused
    severity: warning
    layer: database
    title: The servers refuse the monitor of ProxySQL
    pattern: /for monitoring user/
    hints: [for monitoring user]
    says: the servers refuse the monitor of ProxySQL
    symptom: ProxySQL takes sound servers out, or does not see that one failed.
    meaning: The account in mysql-monitor_username is missing on the servers, or has another password.
    now:
      - Make that account on the database, for the addresses of ProxySQL
      - Or, on port 6032, set mysql-monitor_username and mysql-monitor_password; `LOAD MYSQL VARIABLES TO RUNTIME; SAVE MYSQL VARIABLES TO DISK;`
    prevent: Change the password on both sides at once.
    source: ProxySQL lib/MySQL_Monitor.cpp
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Server 10.0.0.1:3306 is returning "Access denied" for monitoring user
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Started monitoring users'

  - id: database.proxysql-account-missing
    severity: warning
    layer: database
    title: ProxySQL itself refuses the account
    pattern: '/ProxySQL Error: Access denied for user/'
    hints: ['ProxySQL Error: Access denied for user']
    says: ProxySQL itself refuses the account
    symptom: The log-in works on the servers, and not through ProxySQL.
    meaning: 'ProxySQL has its own list, mysql_users: the account is missing there, has another password or was not loaded. After its first start it reads proxysql.db, not proxysql.cnf. The account admin is for port 6032, the others for 6033.'
    now:
      - 'On port 6032: `SELECT username, active FROM runtime_mysql_users;`'
      - Add or mend it in mysql_users; `LOAD MYSQL USERS TO RUNTIME; SAVE MYSQL USERS TO DISK;`
    prevent: Keep accounts alike on both.
    source: ProxySQL lib/MySQL_Monitor.cpp
    instead: [database.access-denied, database.root-refused, database.log-in-refused]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): ProxySQL Error: Access denied for user 'nova'@'10.0.0.1' (using password: YES)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied for user 'nova'@'10.0.0.1' (using password: YES)"

  - id: database.proxysql-admin-local
    severity: warning
    layer: database
    title: The account admin of ProxySQL works on its own host only
    pattern: /' can only connect locally/
    hints: ["' can only connect locally"]
    says: the account admin of ProxySQL works on its own host only
    symptom: The log-in to port 6032 is refused.
    meaning: ProxySQL takes this name from localhost only; a port that a container publishes counts as remote.
    now:
      - 'Add a second account: `admin_credentials="admin:…;OTHER:…"`, and use that'
    prevent: Keep port 6032 in the network of the operators.
    source: ProxySQL lib/MySQL_Session.cpp
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1040 (42000): User 'admin' can only connect locally"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: User 'admin' connected locally"

  - id: database.proxysql-session-locked
    severity: warning
    layer: database
    title: ProxySQL keeps a session on one group of servers
    pattern: /connection is locked to hostgroup/
    hints: [connection is locked to hostgroup]
    says: ProxySQL keeps a session on one group of servers
    symptom: Reads fail with error 9006.
    meaning: After a SET that ProxySQL cannot follow, the session stays where it is; a query rule then sends a statement elsewhere.
    now:
      - 'Send all statements of that account to the writer: remove the rule that splits reads, then `LOAD MYSQL QUERY RULES TO RUNTIME;`'
      - ProxySQL's log names the SET; `mysql-set_query_lock_on_hostgroup=0` lifts the lock, and lets reads run without that setting
    prevent: Do not split reads for OpenStack.
    source: ProxySQL lib/MySQL_Session.cpp
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 9006 (Y0000): ProxySQL Error: connection is locked to hostgroup 10 but trying to reach hostgroup 20'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: connection moved to hostgroup 20'

  - id: database.proxysql-no-server
    severity: critical
    layer: database
    title: ProxySQL has no server for the request
    pattern: /Max connect timeout reached while reaching hostgroup (?<group>\d+)|Hostgroup (?<other>\d+) has no servers available/
    hints: [while reaching hostgroup, has no servers available]
    says: ProxySQL has no server in host group {group}{other}
    symptom: Every request that needs the database fails after some seconds.
    meaning: 'No member is ONLINE in this group: Galera is down, not synced or out of connections, the account of the monitor cannot log in, or the user has a default_hostgroup without servers.'
    now:
      - 'At the admin port 6032: `SELECT hostgroup_id, hostname, status FROM runtime_mysql_servers;`'
      - '`SELECT * FROM monitor.mysql_server_galera_log ORDER BY time_start_us DESC LIMIT 6;` names the error'
      - After all members were down, Galera must be bootstrapped; Kolla has the command mariadb-recovery for it
    prevent: Watch the writer group.
    source: https://github.com/sysown/proxysql/issues/1241, 2804 and 3981
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] OperationalError: (9001, 'Max connect timeout reached while reaching hostgroup 0 after 10000ms')"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] hostgroup 0 has 3 servers

  - id: database.proxysql-files
    severity: critical
    layer: database
    title: ProxySQL cannot use its own files
    pattern: '/SQLite3DB::check_table_structure.{0,40}Assertion|SQLITE error: (?:attempt to write a readonly database|database disk image is malformed)/'
    hints: [SQLite3DB::check_table_structure, 'SQLITE error: ']
    says: ProxySQL fails on proxysql.db or proxysql_stats.db
    symptom: Services do not reach the database, even if it is well.
    meaning: Its SQLite files belong to root after a start by hand, or a power cut or full disk damaged one.
    now:
      - '`ls -l /var/lib/proxysql; df -h /var/lib/proxysql`; `chown -R proxysql: /var/lib/proxysql`'
      - Move proxysql_stats.db aside (only statistics) and restart it; proxysql.db holds its settings
    prevent: Start it only through its unit.
    source: https://github.com/sysown/proxysql/issues/1431; https://github.com/sysown/proxysql/issues/1478; https://github.com/sysown/proxysql/issues/4893
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: proxysql: sqlite3db.cpp:300: int SQLite3DB::check_table_structure(char*, char*): Assertion `0' failed."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Loaded built-in SQLite3'
