# Log-ins that MariaDB or MySQL refuses for the account or its host.

signatures:
  - id: database.access-denied
    severity: critical
    layer: database
    title: The database refuses a log-in
    pattern: '/(?<!Failed to connect to (?:MySQL|MariaDB) server: )(?<!1698 \(28000\): |\(1698, ")Access denied for user ''(?!(?:root|debian-sys-maint|haproxy\w{0,12}|clustercheck\w{0,8}|monitor\w{0,8}|healthcheck)''@''[^'']{0,80}'' \(using)(?<user>[^'']*)''@''(?<peer>[^'']*)''(?! to database)|Access denied for user \\''(?<quoted>\w{1,80})\\''@.{1,90}\(using|Access denied for user (?!root@)(?<bare>\w{1,80})@\S{1,80} \(using/'
    hints: [Access denied for user]
    says: the database refuses user {user}{quoted}{bare} ({peer})
    instead: [database.cannot-connect]
    symptom: This client cannot use the database; if it is a service, it is down.
    meaning: 'Wrong password, or no account for the host in the message: ''USER''@''localhost'' and ''USER''@''%'' are two, and an anonymous account ''''@''HOST'' wins over ''%''. "using password: NO": none was sent. Signs such as @ / # % in `connection` must be percent-encoded. An account with REQUIRE SSL or X509 says the same to a client without TLS. Nova keeps old passwords in its cells: `nova-manage cell_v2 update_cell`.'
    now:
      - 'Try it from the host of the service, with the values of `connection`: `mariadb -h HOST -u USER -p DATABASE`'
      - "`SELECT user, host FROM mysql.user;`; the guides grant twice, to 'USER'@'localhost' and 'USER'@'%', with one password. Drop anonymous accounts"
      - 'Compare `connection` in the file on all hosts: a placeholder such as NOVA_DBPASS may be left. Nova has a second one in [api_database]'
      - 'Nova: `nova-manage cell_v2 list_cells --verbose` shows the stored addresses, with their passwords'
    prevent: Rotate on the database and in all files in one step.
    source: 'MariaDB manual: ER_ACCESS_DENIED_ERROR'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: failed: Access denied for user nova@controller (using password: YES)'
      - '2026-11-21 12:03:04.120 812 ERROR cinder.api OperationalError: (1045, u''Access denied for user \''nova\''@\''ctl2\'' (using password: YES)'')'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] (1045, "Access denied for user ''nova''@''10.0.0.11'' (using password: YES)")'
    nearMisses:
      - "2026-11-21 12:03:04 77 [Warning] Access denied for user 'nova'@'10.0.0.11' (using password: YES)"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] Access denied by policy

  - id: database.shell-user-sent
    severity: warning
    layer: database
    title: The client logs in without a password
    pattern: '/\b1045 \(28000\): Access denied for user ''(?<user>(?!root''|haproxy|clustercheck|monitor|healthcheck|debian-sys)[^'']{1,80})''@''localhost'' \(using password: NO\)/'
    hints: ['(using password: NO)']
    says: the client logs in as {user} without a password
    symptom: The command is refused.
    meaning: Without `-u` it takes the name of the shell's user, and without `-p` it sends no password. In a script, the variable with the password may be empty.
    now:
      - '`sudo mariadb`, or `mariadb -u USER -p`; for scripts write `user` and `password` under [client] in ~/.my.cnf'
    prevent: Keep log-ins in ~/.my.cnf, with mode 600.
    source: MariaDB client/mysql.cc
    instead: [database.access-denied, database.log-in-refused]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied for user 'ubuntu'@'localhost' (using password: NO)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied for user 'nova'@'localhost' (using password: YES)"

  - id: database.logged-in-anonymous
    severity: warning
    layer: database
    title: The client was logged in as the anonymous account
    pattern: /as an anonymous user and|Access denied for user ''@'[^']{1,80}'/
    hints: [as an anonymous user and, for user ''@']
    says: the client was logged in as the anonymous account
    symptom: The log-in works, and nothing is allowed.
    meaning: No user was named, or the account ''@'localhost' won over 'USER'@'%'. `SELECT USER(), CURRENT_USER();` shows both.
    now:
      - Log in with `sudo mariadb` or `mariadb -u root -p`
      - 'Remove the anonymous accounts: `mariadb-secure-installation` (`mysql_secure_installation`)'
    prevent: Remove them right after the installation.
    source: MariaDB 11.8, tried
    instead: [database.right-missing, database.access-denied, database.log-in-refused]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1044 (42000): Access denied for user ''@'localhost' to database 'mysql'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1044 (42000): Access denied for user 'nova'@'localhost' to database 'mysql'"

  - id: database.root-refused
    severity: warning
    layer: database
    title: root of the database is refused
    pattern: '/(?<!Failed to connect to (?:MySQL|MariaDB) server: )Access denied for user ''root''@''(?<peer>[^'']{0,80})'' \(using password: (?<sent>YES|NO)\)/'
    hints: [Access denied for user 'root']
    says: 'the database refuses root from {peer} (password sent: {sent})'
    symptom: Set-up scripts, checks and backups stop.
    meaning: 'NO: no password was sent; `-p` or /root/.my.cnf is missing. YES: it is wrong. Old data keep the old password, whatever MARIADB_ROOT_PASSWORD or the deployer now says, and a Galera member gets that of its donor. root@localhost may log in by the socket only, and from other hosts not at all.'
    now:
      - '`sudo mariadb` on the host; else `mariadb -u root -p` with the password of the first installation, and put it into /root/.my.cnf'
      - 'From another host or a container: root needs an account for the host in the message; `SELECT user, host FROM mysql.user;`'
      - "Lost: start once with `--skip-grant-tables --skip-networking`; `FLUSH PRIVILEGES; ALTER USER root@localhost IDENTIFIED BY '…';`. That ends the log-in by the socket, which the scripts of Debian use; MariaDB from 10.4 keeps it with `IDENTIFIED VIA unix_socket OR mysql_native_password USING PASSWORD('…')`"
      - 'On Galera, first try the other members: a password that is changed on one holds for all'
    prevent: Keep the password with the data; remove old volumes before a new installation.
    source: 'MariaDB 11.8, tried; MariaDB/mariadb-docker: docker-entrypoint.sh'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1698 (28000): Access denied for user 'root'@'localhost'"

  - id: database.root-by-socket
    severity: warning
    layer: database
    title: root of the database logs in by the socket only
    pattern: /(?:1698 \(28000\):|\(1698,) "?Access denied for user '(?<user>[^']*)'/
    hints: [1698 (28000), '(1698, ']
    says: '{user} may log in only as that user of the system'
    symptom: Installation scripts stop at their first statement.
    meaning: 'The account uses unix_socket or auth_socket: no password counts, only being that user of the system on the local socket.'
    now:
      - '`sudo mysql`; in Ansible `login_unix_socket: /run/mysqld/mysqld.sock`'
      - For programs make an account with a password
    prevent: Leave root to the socket.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1698 (28000): Access denied for user 'root'@'localhost'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)"

  - id: database.upkeep-account-refused
    severity: warning
    layer: database
    title: The account of Debian’s scripts is refused
    pattern: /Access denied for user 'debian-sys-maint'@/
    hints: [user 'debian-sys-maint']
    says: the database refuses debian-sys-maint
    symptom: Stopping, upgrades and logrotate fail, while the server runs.
    meaning: 'The password in /etc/mysql/debian.cnf is not the one in the database: a state transfer or a restored dump brought the accounts of another host.'
    now:
      - Copy /etc/mysql/debian.cnf from the first member or the old host
      - Or `ALTER USER 'debian-sys-maint'@'localhost' IDENTIFIED BY '…'` with the password of the file
    prevent: The same debian.cnf on all members.
    source: 'MariaDB: debian/additions/debian-start'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: error: 'Access denied for user 'debian-sys-maint'@'localhost' (using password: YES)'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Access denied for user 'nova'@'localhost' (using password: YES)"

  - id: database.check-account-refused
    severity: warning
    layer: database
    title: The account of a health check is refused
    pattern: /Access denied for user '(?<user>haproxy\w{0,12}|clustercheck\w{0,8}|monitor\w{0,8}|healthcheck)'@'(?<peer>[^']{0,80})'/
    hints: [for user 'haproxy, for user 'clustercheck, for user 'monitor, for user 'healthcheck]
    says: the database refuses the check {user} from {peer}
    symptom: The load balancer may call healthy members down.
    meaning: The account was never made, not for this host, or with another password. `option mysql-check` of HAProxy needs one without a password, for the address of each load balancer.
    now:
      - "HAProxy: `CREATE USER 'USER'@'ADDRESS_OF_THE_BALANCER';`"
      - 'clustercheck, ProxySQL: make the account with the password of /etc/sysconfig/clustercheck or mysql-monitor_password'
    prevent: Make the account with the cluster.
    source: 'MariaDB 11.8, tried; HAProxy configuration manual: option mysql-check'
    matches:
      - "2026-11-21 12:03:04 0 [Warning] Access denied for user 'haproxy_check'@'10.0.0.4' (using password: NO)"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Warning] Access denied for user 'nova'@'10.0.0.4' (using password: NO)"

  - id: database.ansible-log-in
    severity: warning
    layer: database
    title: Ansible's module cannot log in to the database
    pattern: /unable to connect to database, check login_user/
    hints: ['unable to connect to database, check login_user']
    says: Ansible's module cannot log in to the database
    symptom: The task fails.
    meaning: '"Exception message" has the reason. 1698: root logs in by the socket only. 1045: the password is wrong, often because an earlier task has just changed it.'
    now:
      - 'Give `login_unix_socket: /run/mysqld/mysqld.sock` (Red Hat: /var/lib/mysql/mysql.sock) and `become: true`'
      - Or `login_user` and `login_password`; write /root/.my.cnf right after the password is set
      - '2002 or 2003: the server is not up, or not at `login_host`'
    prevent: Log in by the socket.
    source: community.mysql plugins/modules/mysql_db.py
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [db1]: FAILED! => {"msg": "unable to connect to database, check login_user and login_password are correct or /root/.my.cnf has the credentials."}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: unable to connect to socket'

  - id: database.host-not-allowed
    severity: critical
    layer: database
    title: No account of the database may come from this host
    pattern: /Host \\?'(?<peer>[^'\\]+)\\?' is not allowed to connect to this (?:MariaDB|MySQL) server|Host (?:(?<bare>[\w.:-]{1,80}) )?is not allowed to connect to this (?:MariaDB|MySQL)/
    hints: [is not allowed to connect to this]
    says: the database has no account that may come from {peer}{bare}
    instead: [database.cannot-connect]
    symptom: Clients on that host cannot log in.
    meaning: "Accounts have a host: `'nova'@'localhost'` is another one than `'nova'@'%'`. Behind a load balancer the host is the balancer. With skip_name_resolve, accounts with host names do not count, and localhost is not 127.0.0.1."
    now:
      - "`GRANT ALL ON nova.* TO 'nova'@'%' IDENTIFIED BY '…';`; `SELECT user, host FROM mysql.user;`"
    prevent: Accounts for `'%'`, and a firewall.
    source: 'MariaDB manual: Error codes: 1130'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: Host 10.0.0.7 is not allowed to connect to this MySQL server'
      - 'Nov 21 12:03:04 ctl2 sh[812]: (1130, u"Host \''ctl1\'' is not allowed to connect to this MariaDB server")'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z ERROR 1130 (HY000): Host '10.0.0.9' is not allowed to connect to this MariaDB server"
      - 2026-11-21T12:03:04.123456789Z Connected to MariaDB at 10.0.0.9

  - id: database.account-by-name
    severity: info
    layer: database
    title: An account with a host name does not count
    pattern: /'(?:user|db|proxies_priv|tables_priv)' entry '(?<entry>[^']{1,140})' ignored in --skip-name-resolve mode/
    hints: [ignored in --skip-name-resolve]
    says: '{entry} is passed over'
    symptom: None for the accounts of the installation. A service with such an account is refused.
    meaning: With skip_name_resolve only accounts for addresses, `%` and localhost count.
    now:
      - "If it is needed: `RENAME USER 'USER'@'NAME' TO 'USER'@'%'`"
    prevent: Accounts for `'%'`.
    source: 'MariaDB: sql/sql_acl.cc'
    noise: true
    matches:
      - 2026-11-21 12:03:04 0 [Warning] 'user' entry 'nova@ctl1' ignored in --skip-name-resolve mode.
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] skip-name-resolve is on

  - id: database.account-locked
    severity: critical
    layer: database
    title: An account of the database is locked
    pattern: /Access denied, this account is locked|User is blocked because of too many credential errors/
    hints: [this account is locked, too many credential errors]
    says: the database has locked an account
    symptom: The service that owns this account is down.
    meaning: It has ACCOUNT LOCK, or a client with an old password has reached max_password_errors.
    now:
      - "`ALTER USER 'USER'@'HOST' ACCOUNT UNLOCK`; for wrong passwords mend that client, then `FLUSH PRIVILEGES`"
    prevent: Change passwords on all hosts in one step.
    source: 'MariaDB 11.8, tried; MariaDB: sql/share/errmsg-utf8.txt'
    ends: silence
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (4151, 'Access denied, this account is locked')"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied'
