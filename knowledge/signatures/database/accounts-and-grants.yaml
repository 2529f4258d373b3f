# Making accounts and granting rights in MariaDB and MySQL.

signatures:
  - id: database.account-of-other-host
    severity: warning
    layer: database
    title: There is no such account for this host
    pattern: /There is no such grant defined for user|Operation (?:ALTER|RENAME) USER failed for/
    hints: [no such grant defined for user, USER failed for]
    says: There is no such account for this host
    symptom: SHOW GRANTS, REVOKE or ALTER USER fails.
    meaning: "An account is a name and a host: 'nova'@'%' and 'nova'@'localhost' are two, and a name alone means '%'. REVOKE must name the same level as the GRANT did. For ALTER USER the plug-in that is named may also be missing."
    now:
      - '`SELECT user, host FROM mysql.user;`, and write both as they stand there'
      - 'Rows of mysql.user were changed by hand: `FLUSH PRIVILEGES;` first'
      - "root is not always 'root'@'localhost': in a container there may be 'root'@'%' too, or only that"
    prevent: Always write the host of an account.
    source: MariaDB sql/share/errmsg-utf8.txt
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1141 (42000): There is no such grant defined for user 'nova' on host '%'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1396 (HY000): Operation ALTER USER failed for 'root'@'localhost'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1396 (HY000): Operation CREATE USER failed for 'nova'@'%'"

  - id: database.grant-without-account
    severity: warning
    layer: database
    title: GRANT does not make the account
    pattern: /Can't find any matching row in the user table|You are not allowed to create a user with GRANT|right syntax to use near \\?['"]IDENTIFIED BY/
    hints: [any matching row in the user table, to create a user with GRANT, IDENTIFIED BY]
    says: GRANT or SET PASSWORD finds no such account
    symptom: The account of a service is not made, and the service cannot log in.
    meaning: The account does not exist with exactly this host. MySQL 8 no longer takes `GRANT … IDENTIFIED BY`, which the installation guides write for MariaDB.
    now:
      - "`CREATE USER 'USER'@'%' IDENTIFIED BY '…'; GRANT ALL ON DATABASE.* TO 'USER'@'%';`"
      - 'It is in mysql.user already: `FLUSH PRIVILEGES`'
    prevent: Create the account first, then grant.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1133 (28000): Can't find any matching row in the user table"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1064 (42000): You have an error in your SQL syntax; check the manual for the right syntax to use near 'IDENTIFIED BY 'x'' at line 1"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: CREATE USER 'nova'@'%' IDENTIFIED BY 'x'"

  - id: database.account-exists
    severity: info
    layer: database
    title: An account exists already, or half of it
    pattern: /Operation (?<what>CREATE|DROP) USER failed for '(?<user>[^']*)'/
    hints: [' USER failed for']
    says: '{what} USER failed for {user}'
    symptom: A set-up stops.
    meaning: 'CREATE: it is there. DROP: it is not, or not with this host.'
    now:
      - "`SELECT user, host FROM mysql.user;`; `CREATE USER IF NOT EXISTS`, or `ALTER USER … IDENTIFIED BY '…'`"
    prevent: '`IF NOT EXISTS` in scripts.'
    source: 'MariaDB manual: Error codes: 1396'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1396 (HY000) at line 1: Operation CREATE USER failed for 'nova'@'%'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Query OK, 0 rows affected

  - id: database.user-name-too-long
    severity: warning
    layer: database
    title: The name of an account is too long
    pattern: /is too long for user name/
    hints: [is too long for user name]
    says: the name of an account is too long
    symptom: The account is not made.
    meaning: MySQL takes 16 characters up to 5.6 and 32 from 5.7 on. Or the host stands inside the quotes of the name.
    now:
      - Choose a shorter name, and write it as `'USER'@'HOST'`
    prevent: Keep names of accounts short.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1470 (HY000): String 'openstack_neutron_user' is too long for user name (should be no longer than 16)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Data too long for column 'user_name' at row 1"

  - id: database.user-is-view
    severity: warning
    layer: database
    title: mysql.user cannot be changed by hand
    pattern: '/View ''mysql\.user'' references invalid table|Column ''(?:Password|authentication_string|plugin|Host)'' is not updatable|target table user of the \w+ is not|\(42S22\)(?: at line \d+)?: Unknown column ''[Pp]assword'' in|Field ''ssl_cipher'' doesn''t have a default/'
    hints:
      - Unknown column 'password'
      - Unknown column 'Password'
      - Field 'ssl_cipher'
      - View 'mysql.user' references
      - "' is not updatable"
      - target table user of the
    says: mysql.user is not changed by UPDATE or INSERT
    symptom: Scripts that set a password with UPDATE stop.
    meaning: Since MariaDB 10.4 mysql.user is a view of mysql.global_priv. MySQL has no column Password since 5.7.
    now:
      - "`ALTER USER 'USER'@'HOST' IDENTIFIED BY '…'`, or `RENAME USER`"
      - 'If SELECT fails too: `mariadb-upgrade --force`'
    prevent: Use the statements for accounts.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1054 (42S22): Unknown column 'password' in 'field list'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1356 (HY000): View 'mysql.user' references invalid table(s) or column(s) or function(s)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1348 (HY000): Column 'total' is not updatable"

  - id: database.without-grants
    severity: warning
    layer: database
    title: The database runs without its accounts
    pattern: /running with the --skip-grant-tables option/
    hints: [with the --skip-grant-tables option]
    says: The server runs with skip-grant-tables
    symptom: Accounts cannot be changed, and everybody may log in.
    meaning: It was started so to reset a password.
    now:
      - '`FLUSH PRIVILEGES;` in this session, then the statement again'
      - Remove skip-grant-tables from my.cnf and from `systemctl show-environment`, and restart
    prevent: Take the option out right after the repair.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1290 (HY000): The MariaDB server is running with the --skip-grant-tables option so it cannot execute this statement'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1290 (HY000): The MariaDB server is running with the --read-only option'

  - id: database.role-unknown
    severity: warning
    layer: database
    title: The database has no such role
    pattern: /Invalid role specification \W?(?<role>[\w-]{1,64})/
    hints: [Invalid role specification]
    says: the database has no role {role} for this account
    symptom: This command was refused; the server runs.
    meaning: A GRANT without `ON DATABASE.*` takes its first word for a role. Else the role was never made, or is not granted to this account.
    now:
      - "For rights: `GRANT ALL ON DATABASE.* TO 'USER'@'HOST'`. For a role: `CREATE ROLE NAME`, then grant it"
    prevent: 'Dump roles with the accounts: `mariadb-dump --system=users`.'
    source: MariaDB sql/sql_acl.cc; seen with MariaDB 11.8
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR 1959 (OP000) at line 1: Invalid role specification `admin`'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: Invalid role: admin'

  - id: database.right-of-other-level
    severity: warning
    layer: database
    title: A right is granted at a level where it does not exist
    pattern: /DB GRANT and GLOBAL PRIVILEGES|Illegal GRANT\/REVOKE command/
    hints: [DB GRANT and GLOBAL PRIVILEGES, Illegal GRANT/REVOKE command]
    says: a right is granted at a level where it does not exist
    symptom: The GRANT is refused.
    meaning: RELOAD, PROCESS, FILE, SUPER and the rights of replication hold for the whole server only. `ON nova` without `.*` names a table.
    now:
      - Grant those `ON *.*`, and the rights of a database in a statement of their own `ON nova.*`
    prevent: Keep both kinds of rights apart.
    source: MariaDB 11.8, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1221 (HY000): Incorrect usage of DB GRANT and GLOBAL PRIVILEGES'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: GRANT PROCESS ON *.* TO checker'

  - id: database.root-may-not-grant
    severity: warning
    layer: database
    title: root has fewer rights from this host than it seems
    pattern: /Access denied for user 'root'@'(?<host>[^']{1,80})' to database/
    hints: [for user 'root'@']
    says: root@{host} may not do this
    symptom: GRANT or CREATE DATABASE fails, also from a deployer.
    meaning: Each root@HOST is an account of its own. This one was made without `WITH GRANT OPTION`, or with rights on some databases only. information_schema is closed to everybody.
    now:
      - '`SELECT CURRENT_USER(); SHOW GRANTS;`'
      - "On the database host, `sudo mariadb`: run the statement there, or `GRANT ALL ON *.* TO 'root'@'HOST' WITH GRANT OPTION;`"
      - 'root@localhost itself lacks rights after an upgrade, or after a dump of another release was loaded: back up, then `mariadb-upgrade --force`'
    prevent: Give deployers an account of their own, for their address only.
    source: 'MariaDB sql/sql_acl.cc: GRANT needs the right that is given, and GRANT OPTION'
    instead: [database.right-missing]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1044 (42000): Access denied for user 'root'@'%' to database 'nova'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1044 (42000): Access denied for user 'nova'@'%' to database 'nova'"

  - id: database.right-missing
    severity: warning
    layer: database
    title: An account of the database lacks a right
    pattern: /(?<right>[A-Z][A-Z ,]{2,40}) command denied to user '(?<user>[^']*)'|Access denied; you need .{0,30}?(?<privilege>[A-Z][A-Z ]+) privilege|\((?:1142|1227|1370|1044), (?!.{0,200} to database '\w{1,64}')|Access denied for user '(?<account>[^']{0,80})'@'[^']{0,80}' to database '(?<database>\w{1,64})'/
    hints:
      - "' to database '"
      - ' command denied to user'
      - Access denied; you need
      - '(1142, '
      - '(1227, '
      - '(1370, '
      - '(1044, '
    says: 'an account ({user}{account}) lacks a right in the database: {right}{privilege}{database}'
    symptom: The service starts and fails at its first request, or the migration of its tables breaks off.
    meaning: 'The log-in works; its rights do not cover this database (nova needs nova, nova_api and nova_cell0), or the name of the database is misspelt in `connection` or in the GRANT. Dumps: `--single-transaction --no-tablespaces` need neither LOCK TABLES nor PROCESS.'
    now:
      - '`mariadb -e "show grants for ''USER''@''%''"`'
      - "`GRANT ALL PRIVILEGES ON nova_api.* TO 'nova'@'%'`, likewise for the others"
    prevent: Databases, accounts and rights made by one program.
    source: 'MariaDB: sql/share/errmsg-utf8.txt: 1044, 1142, 1227, 1370'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1044 (42000): Access denied for user 'nova'@'%' to database 'nova_api'"
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] (pymysql.err.OperationalError) (1142, "SELECT command denied to user 'nova'@'10.0.0.1' for table 'cells'")
      - 2026-11-21 12:03:04 0 [ERROR] Access denied; you need (at least one of) the SUPER privilege(s) for this operation
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] command denied

  - id: database.triggers-forbidden
    severity: warning
    layer: database
    title: An account may not create triggers while the binary log is on
    pattern: /You do not have the SUPER privilege and binary logging is enabled|This function has none of DETERMINISTIC/
    hints: [has none of DETERMINISTIC, SUPER privilege and binary logging]
    says: a trigger or function is refused because of the binary log
    symptom: '`db sync` stops, as `keystone-manage db_sync --expand` does.'
    meaning: With log_bin only accounts with SUPER may create triggers and functions, unless log_bin_trust_function_creators is on.
    now:
      - '`mariadb -e "SET GLOBAL log_bin_trust_function_creators=1"` on every member'
      - Run the sync again, then set it back to 0
    prevent: Make that a step of the upgrade.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1418 (HY000): This function has none of DETERMINISTIC, NO SQL, or READS SQL DATA in its declaration and binary logging is enabled'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.OperationalError: (1419, 'You do not have the SUPER privilege and binary logging is enabled (you *might* want to use the less safe log_bin_trust_function_creators variable)')"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z log_bin_trust_function_creators OFF

  - id: database.definer-gone
    severity: warning
    layer: database
    title: A view or trigger belongs to an account that does not exist
    pattern: /The user specified as a definer \((?<account>[^)]+)\) does not exist/
    hints: [specified as a definer]
    says: the definer {account} does not exist
    symptom: Statements on that table fail, and so do dumps.
    meaning: 'A dump was loaded without its accounts, or the account was dropped. If it is mariadb.sys: since 10.4 mysql.user is a view of that account.'
    now:
      - '`mariadb -e "select definer, table_name from information_schema.views; select definer, trigger_name from information_schema.triggers"`'
      - Create the account again with the rights that it had; for mariadb.sys run `mariadb-upgrade --force`
    prevent: 'Move accounts with the data: `mariadb-dump --system=users`.'
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1449 (HY000): The user specified as a definer ('mariadb.sys'@'localhost') does not exist"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z /*!50013 DEFINER=`mariadb.sys`@`localhost` SQL SECURITY DEFINER */

  - id: database.files-not-allowed
    severity: warning
    layer: database
    title: The server may not read or write a file for a statement
    pattern: /running with the --secure-file-priv option|used command is not allowed (?:with this|because)|LOAD DATA LOCAL INFILE file request rejected/
    hints: [--secure-file-priv option, used command is not allowed, INFILE file request rejected]
    says: the server may not read or write a file for a statement
    symptom: LOAD DATA, INTO OUTFILE or a dump with --tab fails.
    meaning: secure_file_priv allows one directory, or none. LOAD DATA LOCAL needs local_infile on the server and in the client.
    now:
      - '`SELECT @@secure_file_priv;`, and use that directory'
      - 'LOCAL: `SET GLOBAL local_infile=1;` and `mariadb --local-infile=1`'
    prevent: Move data with mariadb-dump.
    source: MariaDB 11.8, tried; MariaDB sql/share/errmsg-utf8.txt
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1290 (HY000): The MySQL server is running with the --secure-file-priv option so it cannot execute this statement'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1148 (42000): The used command is not allowed with this MySQL version'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The MariaDB server is running with the --read-only option'

  - id: database.file-of-statement-denied
    severity: warning
    layer: database
    title: The server may not use the file that a statement names
    pattern: '/(?:(?:^|ERROR )(?:1|13|29) \(HY000\)(?: at line \d{1,9})?: |Got error: 1: \W?)(?:Can''t create\/write to file|Can''t get stat of|File) ''(?<file>\/(?:[^''/]{1,80}\/){1,12}(?!#sql|ib|M[LY])[^''/]{1,80}(?<!\.frm|\.MY[ID]|\.MA[ID]|\.TM[DP]))''(?: not found)? \((?:Errcode|OS errno):? (?:2|13|30)\b/'
    hints: [Errcode, OS errno]
    instead:
      - database.no-permission
      - database.files-of-another-user
      - database.tmp-unwritable
      - database.directory-missing
    says: the server cannot use {file} for a statement
    symptom: LOAD DATA, INTO OUTFILE or a dump with --tab fails; the server runs.
    meaning: The server opens the file, on its own host and as mysql. It may not enter the directory, AppArmor or SELinux forbids the place, or its unit hides /home and has a /tmp of its own.
    now:
      - Use a directory of mysql, such as that of `SELECT @@secure_file_priv;`
      - 'Or let the client do it: `LOAD DATA LOCAL INFILE`, `mariadb -e "SELECT …" > FILE`'
    prevent: One directory for imports and exports that belongs to mysql.
    source: 'MariaDB 10.11: its error messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: ERROR 1 (HY000): Can''t create/write to file ''/home/me/out.csv'' (Errcode: 13 "Permission denied")'
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: ERROR 29 (HY000): File '/tmp/data.csv' not found (Errcode: 13)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: ERROR 1 (HY000): Can't create/write to file '/tmp/#sql_3c6_0.MYI' (Errcode: 13)"
