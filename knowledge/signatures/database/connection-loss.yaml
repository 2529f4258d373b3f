# Open connections to MariaDB or MySQL that break.

signatures:
  - id: database.gone-away
    severity: warning
    layer: database
    title: Database connections break
    pattern: /(?:MySQL|MariaDB|server) server has gone away|Lost connection to (?:MySQL|MariaDB)? ?server during query|\((?:2006|2013), |\(1927, .Connection was killed|disconnected by the server because of inactivity/i
    hints:
      - server because of inactivity
      - server has gone away
      - 'Lost connection to '
      - '(2006, '
      - '(2013, '
      - Connection was killed
    says: database connections broke
    symptom: Single requests fail; a write whose connection broke may or may not have happened.
    meaning: 'The server died or restarted, the load balancer moved, or an idle connection was cut by wait_timeout or a proxy timeout. Always at one large statement or dump: max_allowed_packet.'
    now:
      - Did a database member or HAProxy change at this time? See the incident
      - 'Steady trickle without one: compare connection_recycle_time with wait_timeout and `timeout client`/`timeout server`'
      - '"reading initial communication packet": HAProxy has no member that is UP. Check Galera and its health check (clustercheck, port 9200)'
      - 'Always at one large statement: raise `max_allowed_packet`; in a long `db sync`: raise the timeouts of HAProxy'
      - 'The server restarts by itself: `journalctl -k | grep -i oom`, and its error log'
    prevent: connection_recycle_time below the smallest of these timeouts.
    source: 'oslo.db: oslo_db/sqlalchemy/exc_filters.py'
    audit: [DB08, HA05]
    atLeast: 2
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] OperationalError: (1927, 'Connection was killed')"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (2006, "MySQL server has gone away (BrokenPipeError(32, 'Broken pipe'))")
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (2013, 'Lost connection to MySQL server during query')
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] gone

  - id: database.aborted-connections
    severity: info
    layer: database
    title: Clients hang up without a word
    noise: true
    pattern: /Aborted connection \d+ to db|^Got (?:an error|timeout) (?:reading|writing) communication packets/
    hints: [' communication packets', 'Aborted connection ']
    says: ''
    symptom: None, unless clients report errors too.
    meaning: '"Got an error reading": the client ended without closing, as at each restart; or a proxy or firewall cut an idle connection, or a packet exceeded max_allowed_packet. "Got timeout reading": idle for longer than wait_timeout. "unauthenticated": a health check that only opens the port.'
    now:
      - Nothing, if clients work. `log_warnings = 1` keeps these lines out of the log
      - Else keep `timeout client` and `timeout server` of HAProxy and `wait_timeout` above the time after which pools renew their connections (`connection_recycle_time`)
    prevent: '`log_warnings=1` writes less.'
    source: 'MariaDB manual: log_warnings'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Got an error reading communication packets'
      - "2026-11-21 12:03:04 77 [Warning] Aborted connection 77 to db: 'nova' user: 'nova' host: '10.0.0.11' (Got an error reading communication packets)"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: connection closed'

  - id: database.shutting-down
    severity: warning
    layer: database
    title: The database server is being stopped
    pattern: /\b1053\b.{1,24}Server shutdown in progress/
    hints: [Server shutdown in progress]
    says: the database server is being stopped
    symptom: Requests fail for a moment.
    meaning: 'Somebody stopped it: an upgrade of its package, Pacemaker, a deployer, or a probe of its container.'
    now:
      - '`journalctl -u mariadb` at that time, and /var/log/dpkg.log or `dnf history`'
    prevent: Take a member out of the load balancer before it is stopped; keep it out of unattended upgrades.
    source: MariaDB sql/sql_insert.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1053 (08S01): Server shutdown in progress'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Server shutdown in progress: 3 workers left'

  - id: database.packet-too-large
    severity: warning
    layer: database
    title: A query is larger than the database allows
    pattern: /Got (?:a )?packet bigger than 'max_allowed_packet' bytes|\(1153, /
    hints: [max_allowed_packet, '(1153, ']
    says: a query is larger than max_allowed_packet
    symptom: One request fails again and again; restores break off.
    meaning: '`max_allowed_packet` (by default 16 MB in MariaDB) is too small for large rows and dumps.'
    now:
      - '`mariadb -e "SET GLOBAL max_allowed_packet=67108864"` on all members, and the same in the file'
      - 'Dumps and loads have a limit of their own: `--max-allowed-packet=512M`'
    prevent: max_allowed_packet = 64M.
    source: 'MariaDB manual: max_allowed_packet'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (1153, "Got a packet bigger than 'max_allowed_packet' bytes")
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] packet sent

  - id: database.connection-closed-before
    severity: warning
    layer: database
    title: A connection is used after it broke
    pattern: /InterfaceError\)?:? \(0, ['"]{2}\)|Can't reconnect until invalid transaction is rolled back/
    hints: [InterfaceError, until invalid transaction is rolled back]
    says: a connection is used after it broke
    symptom: Requests fail, until the worker is restarted.
    meaning: 'An earlier error closed the connection: a failover, wait_timeout, or threads that share it. The program went on without a rollback.'
    now:
      - Look for the first error of the database before this one; restart the service
      - Keep connection_recycle_time (`pool_recycle`) below wait_timeout and the time-outs of the proxy
      - 'In own code: one connection for each thread, and `rollback()` after an error'
    prevent: Renew idle connections in time.
    source: PyMySQL of Debian 13, tried; oslo.db 1.7.0 oslo_db/sqlalchemy/compat/handle_error.py
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: pymysql.err.InterfaceError: (0, '')"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: pymysql.err.InterfaceError: Already closed'

  - id: database.connection-shared
    severity: warning
    layer: database
    title: Two threads or processes use one connection to the database
    pattern: /Commands? [Oo]ut of [Ss]ync|This result object does not return rows\. It has been closed/
    hints: [Command Out of Sync, Commands out of sync, result object does not return rows]
    says: A connection to the database is out of step
    symptom: Single requests fail with odd errors.
    meaning: A connection was opened before the service forked, or a green thread was interrupted in the middle of a query, by a time-out or a stop.
    now:
      - Restart the service; if it comes back, update it and oslo.db
      - '`connection` must begin with `mysql+pymysql://`; under uWSGI set `lazy-apps = true`'
    prevent: Keep the libraries at the versions of the release.
    source: 'oslo.db: oslo_db/sqlalchemy/engines.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] pymysql.err.OperationalError: (2014, 'Command Out of Sync')"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] the clock is out of sync
