# Clients that do not reach MariaDB or MySQL, or fail in the handshake.

signatures:
  - id: database.cannot-connect
    severity: critical
    layer: database
    title: A client cannot connect to the database
    pattern: /Can't connect to (?:MySQL|MariaDB)? ?server on ?(?:u?')?(?<peer>[^'\s(]*)|\(200[235], (?!\d)(?!.{0,4}Can't connect to)|SQL connection failed|Unknown (?:MySQL )?server host '(?<name>[^']{1,80})'|Can't connect to (?:MySQL|MariaDB) server\W{0,3}$/i
    hints: [Can't connect to, '(2002, ', '(2003, ', '(2005, ', SQL connection failed, server host ']
    says: database {peer}{name} cannot be reached
    ends: silence
    symptom: If it is a service, log in and every request fail with 500 or 503.
    meaning: 'Refused (111, 115): the server is down or has `bind-address = 127.0.0.1`, an address that its host lacks (MariaDB starts all the same) or skip-networking, or HAProxy is down. No route (113) or timed out (110): a firewall closes 3306, or the VIP is gone. Permission denied (13): SELinux (httpd_can_network_connect_db). Or the name in `connection` is not in /etc/hosts; an odd one comes from an @ in the password. In a container, 127.0.0.1 is the container itself.'
    now:
      - '`systemctl status mariadb` on the members'
      - 'Refused (111) though it runs: `ss -ltn sport = :3306` there; with 127.0.0.1 only, change `bind-address`'
      - 'From the host of the service: `getent hosts NAME; nc -vz NAME 3306`, with the name in `connection`'
      - '`ip -br addr | grep VIP` on the control hosts: who holds it'
      - '`echo "show stat" | socat - /run/haproxy/admin.sock | cut -d, -f1,2,18 | grep -i -e galera -e maria -e mysql`'
    prevent: VIP follows HAProxy's health; more than one member in the backend.
    source: 'oslo.db: oslo_db/sqlalchemy/exc_filters.py'
    audit: [KA08, HA02, DB19]
    hastack: hastack status
    matches:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: ERROR 2003 (HY000): Can't connect to MySQL server"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 2005 (HY000): Unknown MySQL server host 'controller' (-2)"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (pymysql.err.OperationalError) (2003, "Can't connect to MySQL server on '10.0.0.10' ([Errno 111] ECONNREFUSED)")
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: SQL connection failed. 10 attempts left.: (1045, "Access denied for user ''nova''@''ctl1'' (using password: YES)")'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] cannot connect to volume

  - id: database.no-socket
    severity: critical
    layer: database
    title: Nothing answers at the socket of the database
    pattern: '/Can''t connect to local (?:MySQL |MariaDB )?server through socket(?: [''"]?(?<socket>[/.][^''"\s]{0,200})[''"]?(?: \((?<why>\d{1,3}))?)?|Can''t connect to local (?:MySQL |MariaDB )?server(?: through)?\W{0,3}$|^[\w ]{0,50}''(?<other>\/[^''\s]{0,200}\/mysqld?\.sock)'' \(\d{1,3} "/'
    # The second is of the rest of a broken line.
    hints: [Can't connect to local, .sock' (]
    says: no database answers at {socket}{other} ({why})
    symptom: Clients on this host do not reach the database.
    meaning: '2 or 111: the server does not run, still starts or takes a state transfer, or has another `socket` than the client. 13: the client may not enter its directory. `localhost` always means the socket: in a container, or for a server elsewhere, give an address.'
    now:
      - '`systemctl status mariadb`; if it failed, give its log to hastack doctor: `journalctl -u mariadb`'
      - 'Usual reasons: only the client is installed, the disk is full, the data do not belong to mysql, memory ran out, or all Galera members were stopped and none was bootstrapped'
      - 'It runs: `ss -lx | grep -i -e mysql -e maria`, and write that `socket` under [client]; or use `-h 127.0.0.1`'
      - 'A service says it: `connection` names localhost or no host; write the address of the database'
    prevent: One `socket` for [client] and [mysqld].
    source: 'MariaDB: sql-common/errmsg.c'
    ends: silence
    audit: [DB50]
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 2002 (HY000): Can't connect to local MySQL server"
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: Can't connect to local MySQL server through socket /var/lib/mysql/mysql.sock (111)"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 2002 (HY000): Can't connect to local server through socket '/run/mysqld/mysqld.sock' (2)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 2002 (HY000): Can't connect to server on '10.0.0.5' (115)"

  - id: database.own-host-only
    severity: info
    layer: database
    title: The database or the cache listens to its own host only
    pattern: /(?:LISTEN +\d+ +\d+|^tcp +\d+ +\d+) +127\.0\.0\.1:(?<port>3306|11211|mysql|memcache) +(?:0\.0\.0\.0|\*):\*/
    hints: ['127.0.0.1:3306 ', '127.0.0.1:11211 ', '127.0.0.1:mysql ', '127.0.0.1:memcache ']
    says: port {port} is open on 127.0.0.1
    symptom: Unless another line has another address, other hosts are refused.
    meaning: 'The packages come so: `bind-address = 127.0.0.1` for the database, `-l 127.0.0.1` for memcached. Of several files of options the last one counts.'
    now:
      - '`grep -rn bind.address /etc/mysql /etc/my.cnf*`, or `-l` in /etc/memcached.conf: write the address of the host, and restart'
    prevent: Check with `ss -ltn` after each installation.
    source: ss(8), netstat(8); the files of Debian 13
    noise: true
    audit: [DB52, MC09]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: tcp        0      0 127.0.0.1:3306          0.0.0.0:*               LISTEN      812/mysqld'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: tcp        0      0 127.0.0.1:3306          127.0.0.1:50112         ESTABLISHED'

  - id: database.networking-off
    severity: info
    layer: database
    title: The database has no TCP port
    pattern: /\| skip_networking {1,60}\| ON/
    hints: ['| skip_networking']
    says: the database has no TCP port
    symptom: Only the socket works; other hosts are refused.
    meaning: skip-networking is set. MySQL 8 sets it by itself with skip-grant-tables.
    now:
      - Remove both from my.cnf and from the unit, and restart
    prevent: Remove options of a repair afterwards.
    source: '`mariadbd --verbose --help` and SHOW VARIABLES of MariaDB 11.8'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | skip_networking | ON |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | skip_networking | OFF |'

  - id: database.driver-link-fails
    severity: warning
    layer: database
    title: A Java program has no connection to the database
    pattern: /Communications link failure/
    hints: [Communications link failure]
    says: a Java program has no connection to the database
    symptom: The program does not start, or fails after a quiet time.
    meaning: '"Has not received any packets": host or port is wrong (in a container localhost is the container), the server is not up yet, listens on 127.0.0.1 only, or shares no version of TLS with this Java. "Last packet … ago": wait_timeout or a proxy cut an idle connection.'
    now:
      - 'From where the program runs: `mariadb -h HOST -P PORT -u USER -p`; `bind-address` on the server'
      - Read the last "Caused by"; for TLS take a newer driver
      - Let the pool renew connections sooner than wait_timeout and the time-outs of the proxy
    prevent: Let the pool test its connections.
    source: MySQL Connector/J src/main/resources/com/mysql/cj/LocalizedErrorMessages.properties
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Communications link is up'

  - id: database.php-unreached
    severity: warning
    layer: database
    title: A PHP program does not reach the database
    pattern: /(?:SQLSTATE\[HY000\] \[2002\]|\(HY000\/2002\):) (?<why>[A-Za-z_][\w :]{5,50})/
    hints: ['[HY000] [2002]', (HY000/2002)]
    says: 'PHP does not reach the database: {why}'
    symptom: Its pages show an error.
    meaning: '"No such file": `localhost` means the socket, and the server has it elsewhere, is down or is in another container. "Refused": the server is not up yet, or listens on another address or port; "timed out": a firewall. "getaddrinfo": the name is unknown, as when two containers share no network.'
    now:
      - "`systemctl status mariadb`; write 127.0.0.1 as the host, or the server's socket in `pdo_mysql.default_socket` and `mysqli.default_socket`"
      - "In a container: write the name of the database's container, and its inner port 3306, not the published one"
      - '"Permission denied" is SELinux: `setsebool -P httpd_can_network_connect_db on`'
    prevent: Name the host by its address.
    source: 'error 2002 of the client library: MySQL Connector/Python client_error.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SQLSTATE[HY000] [2002] No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SQLSTATE[HY000] [1045] Access denied'

  - id: database.not-prepared
    severity: critical
    layer: database
    title: A client reaches a Galera member that is not ready
    pattern: '/WSREP has not yet prepared node|\(1047, [bu]?\\{0,4}[''"]|\b1047(?: ?\(08S01\))?(?: at line \d+)?:? Unknown [Cc]ommand/'
    hints:
      - '1047: Unknown '
      - 1047(08S01)
      - has not yet prepared node
      - 1047 (08S01)
      - has not yet prepared node
      - '(1047, '
    instead: [database.cannot-connect]
    says: the database answers "not prepared" (1047)
    symptom: Requests that reach this member fail with 500, even if a healthy member exists.
    meaning: 'The member has no quorum, still joins, or has wsrep_reject_queries set. Of two members, the one that is left after a crash has none: add a third or garbd. Services meet it when the load balancer does not ask Galera, or no member has quorum. "Unknown command" is how old releases say it; without Galera it means a client or proxy that is too new for the server.'
    now:
      - '`mariadb -e "show status like ''wsrep_cluster_status''"` on every member'
      - 'If one is Primary: the load balancer''s check looks at the port, not at Galera; take the bad member out: `echo "disable server BACKEND/MEMBER" | socat - /run/haproxy/admin.sock`'
      - destructive: <<risk.split-brain>>
        do: 'None is, and those out of reach are surely down: on ONE member only, that with the highest wsrep_last_committed, `SET GLOBAL wsrep_provider_options="pc.bootstrap=YES"` (refused with error 1210: `SET GLOBAL wsrep_provider_pc_bootstrap=ON`)'
    prevent: A check that asks wsrep_ready, wsrep_cluster_status and wsrep_local_state.
    source: 'oslo.db: oslo_db/sqlalchemy/exc_filters.py'
    audit: [HA02, HA03]
    hastack: hastack status
    matches:
      - 2026-11-21T12:03:04.123456789Z ERROR 1047 (08S01) Unknown Command
      - '2026-11-21T12:03:04.123456789Z Error 1047: Unknown command'
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: ERROR 1047 WSREP has not yet prepared node'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1047 (08S01): Unknown command'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] oslo_db.exception.DBConnectionError: (pymysql.err.OperationalError) (1047, 'WSREP has not yet prepared node for application use')"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [-] prepared

  - id: database.handshake
    severity: critical
    layer: database
    title: The port of the database is open, and the exchange with it fails
    pattern: /Lost connection to (?:MySQL|MariaDB) server at '?(?<step>reading initial communication packet|waiting for initial communication packet|reading authorization packet|handshake[^',]{0,60})|Packet sequence number wrong|Protocol mismatch; server version = (?<version>\d+)/
    hints:
      - communication packet
      - server at 'reading
      - server at 'waiting
      - server at 'handshake
      - Packet sequence number
      - Protocol mismatch; server
    instead: [database.cannot-connect]
    says: the exchange with the database fails ({step}{version})
    symptom: Clients do not get a connection or lose it, though the port is open.
    meaning: HAProxy took the connection and has no member behind it; the member listens on 127.0.0.1 only, or still starts; or another program listens there. "Packet sequence number wrong" also comes when threads or forked processes share one connection, or when the server has too many.
    now:
      - '`mariadb -h ADDRESS -P 3306 -e "select @@hostname"` by way of the proxy, then to each member directly'
      - '`echo "show stat" | socat - /run/haproxy/admin.sock | grep -i -e galera -e maria -e mysql`: a server that is UP'
      - 'On the members: `bind-address`, /etc/hosts.deny, and `skip-name-resolve` if DNS is slow; `mariadb-admin flush-hosts`'
    prevent: A health check that asks Galera for its state, by HTTP on its own port.
    source: 'MariaDB: sql-common/client.c; PyMySQL: pymysql/connections.py'
    audit: [HA02]
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Lost connection to MySQL server at reading initial communication packet'
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] (2013, "Lost connection to MySQL server at ''reading initial communication packet'', system error: 0")'
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] pymysql.err.InternalError: Packet sequence number wrong - got 1 expected 0'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] (2013, 'Lost connection to MySQL server during query')

  - id: database.greeting-refused
    severity: warning
    layer: database
    title: The server does not understand the greeting of the client
    pattern: /\b1043\b.{1,14}Bad handshake|\[Note\] Bad handshake/
    hints: [Bad handshake]
    says: the server does not understand the greeting of the client
    symptom: The client cannot log in.
    meaning: Client and server share no version of TLS, or the client is far newer or older than the server. A health check, or a proxy that sends a PROXY header, causes it too.
    now:
      - 'Compare the releases of client and server; to tell, try once without TLS: `mariadb --skip-ssl`, `mysql --ssl-mode=DISABLED`'
      - 'From HAProxy: write `option mysql-check user NAME post-41`, and `send-proxy` only with proxy_protocol_networks'
      - 'Since an upgrade to MySQL 5.7.28 or later: the server now offers TLS by itself, and old drivers fail at it. Upgrade the driver, or turn TLS off in it (`useSSL=false`)'
    prevent: Keep drivers and server of one age.
    source: MariaDB sql/sys_vars.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1043 (08S01): Bad handshake'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SSLError: bad handshake: Error'

  - id: database.proxy-header-refused
    severity: warning
    layer: database
    title: The database gets what is no log-in, often a PROXY header
    pattern: /Proxy header is not accepted from (?<peer>[\w.:]+)|Got packets out of order/
    hints: [Proxy header is not accepted, Got packets out of order]
    says: The database gets what is no log-in from {peer}
    symptom: Connections through the load balancer fail.
    meaning: HAProxy has `send-proxy` or `send-proxy-v2`, and its address is not in `proxy_protocol_networks`. Packets out of order also come from a check that sends HTTP to port 3306, or from a scanner.
    now:
      - Add the addresses of the load balancers to `proxy_protocol_networks`, or remove `send-proxy`
      - '`option httpchk` needs `port 9200` in the server lines'
    prevent: Change both sides together.
    source: 'MariaDB: sql/net_serv.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1130 (HY000): Proxy header is not accepted from 10.0.0.11'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] proxy_protocol_networks = 10.0.0.0/24

  - id: database.connect-statement-fails
    severity: warning
    layer: database
    title: The statement in init_connect fails
    pattern: /init_connect command failed/
    hints: [init_connect command failed]
    says: the statement in init_connect fails
    symptom: All accounts but root are thrown out right after the log-in.
    meaning: The server runs init_connect for each account without SUPER. It has a typing error, or needs a right that the account lacks.
    now:
      - "As root: `SELECT @@init_connect;`, then `SET GLOBAL init_connect='';`; mend the line in my.cnf"
    prevent: Try init_connect with an ordinary account.
    source: MariaDB 11.8, tried
    instead: [database.aborted-connections]
    matches:
      - "2026-11-21 12:03:04 0 [Warning] Aborted connection 5 to db: 'unconnected' user: 'nova' host: 'localhost' (init_connect command failed)"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Warning] Aborted connection 5 to db: 'nova' user: 'nova' host: 'localhost' (Got timeout reading communication packets)"

  - id: database.logins-hang
    severity: warning
    layer: database
    title: Logins to the database hang
    pattern: /\| unauthenticated user +\| [^|]{1,80}\| [^|]{0,20}\| Connect +\|/
    hints: ['| unauthenticated user']
    says: connections wait before their login
    symptom: New connections take seconds.
    meaning: The server looks up the name of each client, and DNS is slow or away. A single such line is a health check.
    now:
      - '`skip_name_resolve = ON` in [mysqld], and restart; accounts then need addresses or `%`, not names'
    prevent: The same on all members.
    source: 'MariaDB: sql/sql_connect.cc, sql/sql_show.cc'
    atLeast: 3
    matches:
      - |-
        Nov 21 12:03:04 ctl2 sh[812]: | 12 | unauthenticated user | 10.0.0.4:5555 | NULL | Connect | NULL | login | NULL |
        Nov 21 12:03:04 ctl2 sh[812]: | 13 | unauthenticated user | 10.0.0.4:5556 | NULL | Connect | NULL | login | NULL |
        Nov 21 12:03:04 ctl2 sh[812]: | 13 | unauthenticated user | 10.0.0.4:5556 | NULL | Connect | NULL | login | NULL |
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | 12 | nova | 10.0.0.4:5555 | NULL | Sleep | 3 |'

  - id: database.client-name-unknown
    severity: warning
    layer: database
    title: The server finds no name for the address of the client
    pattern: /Can't get hostname for your address/
    hints: [Can't get hostname for your address]
    says: the server finds no name for the address of the client
    symptom: The connection is refused.
    meaning: The reverse look-up of the client's address fails on the server.
    now:
      - Write `skip-name-resolve` under [mysqld] and restart; accounts must then have addresses or % as host, not names
      - Or add the client to /etc/hosts of the server
    prevent: Give accounts addresses, not names.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1042 (HY000): Can't get hostname for your address"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Can't get stat of './nova'"

  - id: database.reverse-names
    severity: info
    layer: database
    title: The database looks for the name of each client
    pattern: /(?:IP address|Host ?name) '(?<peer>[^']+)' (?:could not be resolved|does not resolve to)/
    hints: [could not be resolved, does not resolve to]
    programs: /maria|mysql/
    says: the database finds no name for {peer}
    symptom: New connections take seconds when DNS is slow.
    meaning: It asks DNS for every new client address.
    now:
      - '`skip_name_resolve = ON` in [mysqld]: accounts then need addresses or `%`, not names'
    prevent: The same on all members.
    source: 'MariaDB manual: skip_name_resolve'
    matches:
      - "2026-11-21 12:03:04 0 [Warning] IP address '10.0.0.9' could not be resolved: Name or service not known"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'
