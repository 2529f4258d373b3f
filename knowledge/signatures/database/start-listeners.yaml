# Ports, addresses and sockets that MariaDB or MySQL cannot open.

signatures:
  - id: database.port-taken
    severity: critical
    layer: database
    title: The database cannot open its port
    pattern: '/Can''t start server: ?Bind on TCP\/IP port[.:]? ?(?<why>.*)|Do you already have another (?:\w+ )?server running on port: (?<port>\d+)/'
    hints: [Can't start server, Do you already have another]
    says: 'the database cannot open its port {port}: {why}'
    symptom: The database does not start on this host.
    meaning: '"Already in use": HAProxy or another server has the port on all addresses, or bind-address lists 0.0.0.0 beside another. "Cannot assign": bind-address is not an address of this host, or not yet at boot. "Permission denied": SELinux knows only 3306; `semanage port -a -t mysqld_port_t -p tcp PORT`. Mostly an old mysqld still runs, or a container has the port: `ss -ltnp sport = :3306`.'
    now:
      - '`ss -ltnp | grep 3306`; `ip -br address`'
      - "`bind-address` = this host's own address, and HAProxy binds the VIP only: `bind VIP:3306`"
    prevent: No service binds to all addresses where a load balancer runs beside it.
    source: 'MariaDB: sql/mysqld.cc'
    audit: [HA01]
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Can't start server: Bind on TCP/IP port. Got error: 98: Address already in use"
      - '2026-11-21 12:03:04 0 [ERROR] Do you already have another server running on port: 3306 ?'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] WSREP: Server socket created on IP: '10.0.0.11'"

  - id: database.bind-address-not-here
    severity: critical
    layer: database
    title: bind-address of the database is no address of this host
    pattern: /Bind on TCP\/IP port[.:].{0,24}Cannot assign requested address/
    hints: [Bind on TCP/IP port]
    says: bind-address of the database is no address of this host
    symptom: The database does not start.
    meaning: It names another host, the VIP, an address from before a change, or one that is not up yet at boot. It is where the server listens, not who may connect. Current MariaDB starts with such an IPv4 address, and is not reached.
    now:
      - '`my_print_defaults --mysqld | grep bind; ip -br address`'
      - Write an address of this host; or 0.0.0.0, unless HAProxy has port 3306 here too
      - 'Only at boot: `After=network-online.target` and `Wants=network-online.target` in a drop-in of the unit'
      - 'In a container the addresses of the host do not exist: write 0.0.0.0, and choose the address where the port is published'
    prevent: Give the host a fixed address.
    source: MariaDB sql/mysqld.cc
    instead: [database.port-taken]
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Can't start server: Bind on TCP/IP port. Got error: 99: Cannot assign requested address"
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] Can't start server: Bind on TCP/IP port. Got error: 98: Address already in use"

  - id: database.bind-name-unknown
    severity: critical
    layer: database
    title: The database cannot resolve its own address
    pattern: '/Can''t create IP socket|Can''t start server: cannot resolve hostname|WSREP: getaddrinfo\(\) failed on ''(?<name>[^'']{0,80})''/'
    hints: [Can't create IP socket, cannot resolve hostname, getaddrinfo() failed on]
    says: the database cannot resolve its own address {name}
    symptom: The database does not start on this host.
    meaning: Mostly bind-address is empty, is a name that this host cannot resolve (the "controller" of the guide), or has a port, a mask, brackets or a comment with ; or //. Several addresses need MariaDB 10.11 or MySQL 8.0.13.
    now:
      - '`my_print_defaults --mysqld | grep bind`; write one address of this host, or 0.0.0.0'
    prevent: Addresses, not names.
    source: MariaDB 11.8, tried
    audit: [DB42]
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Can't create IP socket: Success"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] Server socket created on IP: 10.0.0.5'

  - id: database.no-ipv6
    severity: info
    layer: database
    title: The database finds IPv6 switched off
    pattern: "/Failed to create a socket for IPv6 '[^']{0,50}': errno: 97/"
    hints: [create a socket for IPv6]
    says: the database finds IPv6 switched off
    symptom: None, unless bind-address is an IPv6 address.
    meaning: The kernel has no IPv6; without a bind-address the server goes on with IPv4.
    now:
      - Write an IPv4 address in `bind-address`
    prevent: Name the address to listen on.
    source: MariaDB sql/mysqld.cc
    matches:
      - "2026-11-21 12:03:04 0 [Warning] Failed to create a socket for IPv6 '::': errno: 97."
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] Server socket created on IP: '::'."

  - id: database.x-port-unusable
    severity: warning
    layer: database
    title: The X plug-in of MySQL cannot open its port or socket
    pattern: "/Plugin mysqlx reported: 'Setup of (?:bind-address|socket)|X Protocol won't be accessible/"
    hints: ["mysqlx reported: 'Setup of", X Protocol won't be accessible]
    says: the X plug-in cannot listen
    symptom: Only clients of the X protocol (33060) are affected; the server starts without it.
    meaning: Mostly a second MySQL on this host has port 33060 or mysqlx.sock. Else the directory of the socket is missing or closed to mysql.
    now:
      - '`ss -ltnp sport = :33060`'
      - Give each server its own mysqlx_port and mysqlx_socket, or set `mysqlx = OFF`
    prevent: Turn the plug-in off where nobody uses it.
    source: 'GreatSQL/GreatSQL-Doc: deep-dive-mgr/deep-dive-mgr-12.md'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Plugin mysqlx reported: 'Setup of bind-address: '*' port: 33060 failed, `bind()` failed with error: Address already in use (98).'"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] X Plugin ready for connections.

  - id: database.policy-keeps-galera-out
    severity: warning
    layer: host
    title: SELinux keeps the database from a port of Galera
    pattern: /denied {1,3}\{ name_(?:bind|connect) \}.{0,60}comm="(?:mysqld|mariadbd|socat|rsync|garbd)".{0,60}(?:src|dest)=(?<port>4567|4568|4444)\b/
    hints: [src=4567, src=4568, src=4444, dest=4567, dest=4568, dest=4444]
    says: SELinux keeps the database from port {port}
    symptom: The member does not start or join, unless the line ends with permissive=1.
    meaning: The policy knows the database on port 3306 only.
    now:
      - '`semanage port -a -t mysqld_port_t -p tcp 4567`, likewise 4568 and 4444 (`-m` for one that is defined already)'
      - 'More denials: `semanage permissive -a mysqld_t`, join once, make a module of them with audit2allow, and `semanage permissive -d mysqld_t`'
    prevent: Label the ports on every member.
    source: codership/documentation selinux.rst
    instead: [system.port-not-labelled]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: type=AVC msg=audit(1500000000.000:1): avc:  denied  { name_bind } for  pid=1 comm="mysqld" src=4568 scontext=system_u:system_r:mysqld_t:s0 tclass=tcp_socket'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: type=AVC msg=audit(1500000000.000:1): avc:  denied  { name_bind } for  pid=1 comm="haproxy" src=4568 tclass=tcp_socket'

  - id: database.no-run-directory
    severity: critical
    layer: database
    title: The directory for a socket or PID file is missing
    pattern: '/(?:Can''t create\/write to file|Can''t start server ?: Bind on unix socket|mkstemp|create\w* \w+ file).{0,40}?''?(?<path>\/(?:var\/)?run\/[\w-]{1,60})\S* ?.{0,40}(?:No such file|Errcode: 2\b)|Directory ''(?<safe>\/[^'']{1,80})'' for UNIX socket file do/'
    hints: [for UNIX socket file do, Can't create/write to file, Can't start server]
    says: a directory is missing for a file in {path}{safe}
    symptom: The server that needs it, mostly the database, does not start.
    meaning: /run is empty after each boot; systemd makes the directory only when it starts the service itself.
    now:
      - '`install -d -o mysql -g mysql /run/mysqld; systemctl start mariadb`'
      - 'If the message names another directory, such as /run/mariadb, make that one: `socket` or `pid-file` comes from the my.cnf of another distribution'
    prevent: Start it by systemctl; `d /run/mysqld 0755 mysql mysql` in /etc/tmpfiles.d for everything else.
    source: 'systemd.exec(5): RuntimeDirectory; tmpfiles.d(5)'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] mariadbd: Can''t create/write to file ''/run/mysqld/mysqld.pid'' (Errcode: 2 "No such file or directory")'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.socket-unusable
    severity: critical
    layer: database
    title: The database cannot make its socket or PID file
    pattern: '/Can''t start server ?: (?:Bind on unix socket|can''t (?:create PID file|check PID filepath))(?:: (?<why>.{1,60}))?|another (?:\w+ )?server running on socket: (?<socket>\S+)|Another process with pid \d+ is using unix socket file|Unable to setup unix socket lock file|The socket file path is too long|Could not (?:create|open) unix socket lock file|Unix socket lock file is empty|Another process is already listening on the socket file/'
    hints:
      - already listening on the socket file
      - socket lock file
      - socket file path is too long
      - Bind on unix socket
      - can't create PID file
      - can't check PID filepath
      - server running on socket
      - is using unix socket file
      - unix socket lock file
    says: 'The database cannot make its socket or PID file: {why}{socket}'
    symptom: The database does not start on this host.
    meaning: The directory of `socket` or `pid-file` is missing or not owned by mysql, AppArmor or SELinux forbids a new place, or another server runs or has left its socket and lock file. The path may have 107 bytes.
    now:
      - '`my_print_defaults --mysqld | grep -e socket -e pid`; only if that directory is missing: `install -d -o mysql -g mysql DIRECTORY`. /tmp must keep owner root and mode 1777'
      - '`pgrep -a "mysqld|mariadbd"`; if none runs, remove the old .sock and .sock.lock'
      - '`journalctl -k | grep -i denied`'
    prevent: Keep socket and PID file where the package has them.
    source: 'MariaDB: sql/mysqld.cc'
    matches:
      - 2026-12-27 12:43:02 0 [ERROR] Another process is already listening on the socket file '/run/mysqld/mysqld.sock'. Aborting.
      - 2026-11-21 12:03:04 0 [ERROR] Unix socket lock file is empty /var/lib/mysql/mysql.sock.lock.
      - 2026-11-21 12:03:04 0 [ERROR] Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock.
      - "2026-11-21 12:03:04 0 [ERROR] Can't start server : Bind on unix socket: Permission denied"
      - "2026-11-21 12:03:04 0 [ERROR] Can't start server: can't create PID file: No such file or directory"
      - '2026-11-21 12:03:04 0 [ERROR] Do you already have another server running on socket: /run/mysqld/mysqld.sock ?'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] Server socket created on IP: '10.0.0.12'."
