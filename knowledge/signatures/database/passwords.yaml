# Passwords and authentication plug-ins of MariaDB and MySQL.

signatures:
  - id: database.log-in-method
    severity: critical
    layer: database
    title: Client and database know no common way to log in
    pattern: '/Authentication plugin ''(?<method>[^'']+)'' (?:cannot be loaded|is not supported|reported error)|Plugin ''(?<other>\w+)'' is not loaded|(?:package|cryptography) is required for sha256_password or caching_sha2_password|Client does not support authentication protocol requested|Plugin (?<file>caching_sha2_password|sha256_password|client_ed25519|mysql_\w{1,20}|dialog) could not be loaded: |Authentication plugin ''.{1,40}'' not configured|package is required for ed25519_password|server requested authentication method unknown to the client/'
    hints:
      - authentication method unknown to the client
      - not support authentication protocol
      - ' could not be loaded: '
      - required for ed25519_password
      - Authentication plugin '
      - "' is not loaded"
      - is required for sha256_password
    says: the log-in method {method}{other}{file} cannot be used
    instead: [database.cannot-connect]
    symptom: This client cannot use the database.
    meaning: 'Accounts of MySQL 8 want caching_sha2_password, which clients of MariaDB and old PHP lack and for which PyMySQL needs the package cryptography; ed25519 needs PyMySQL 0.10 and PyNaCl. "is not loaded": the account comes from another server; MySQL 8.4 needs `mysql_native_password=ON`.'
    now:
      - 'PyMySQL asks for cryptography: `pip install cryptography` where the service runs; check the password too, a wrong one leads here as well'
      - "`ALTER USER 'nova'@'%' IDENTIFIED VIA mysql_native_password USING PASSWORD('…');` (MySQL: `IDENTIFIED WITH mysql_native_password BY '…'`)"
    prevent: Name the method when accounts are made.
    source: 'MariaDB manual: Authentication plugins'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SQLSTATE[HY000] [2054] The server requested authentication method unknown to the client'
      - 'Nov 21 12:03:04 ctl2 sh[812]: RuntimeError: cryptography is required for sha256_password or caching_sha2_password'
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] RuntimeError: 'cryptography' package is required for sha256_password or caching_sha2_password auth methods"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z ERROR 2059 (HY000): Authentication plugin 'caching_sha2_password' cannot be loaded"
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1251 (08004): Client does not support authentication protocol requested by server; consider upgrading MariaDB client'
      - 2026-11-21T12:03:04.123456789Z Query OK, 0 rows affected

  - id: database.driver-wants-key
    severity: warning
    layer: database
    title: The client has neither TLS nor the key with which it sends the password
    pattern: /Public Key Retrieval is not allowed|Authentication requires secure connection/
    hints: [Public Key Retrieval is not allowed, Authentication requires secure connection]
    says: the client has neither TLS nor the key with which it sends the password
    symptom: The log-in fails, often only after a restart of the server.
    meaning: An account with caching_sha2_password needs TLS, or the RSA key of the server, until its first log-in is cached.
    now:
      - 'Connect with TLS: remove `useSSL=false`'
      - 'In a network that you trust: `allowPublicKeyRetrieval=true` (Java), `--get-server-public-key` (mysql), `GET_SOURCE_PUBLIC_KEY=1` (a replica)'
    prevent: Use TLS with MySQL 8.
    source: MySQL Connector/J src/main/resources/com/mysql/cj/LocalizedErrorMessages.properties
    instead: [database.log-in-method, database.command-log-in-method]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: java.sql.SQLNonTransientConnectionException: Public Key Retrieval is not allowed'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Public key loaded from file'

  - id: database.password-beside-plugin
    severity: warning
    layer: database
    title: The account logs in by a plug-in, and its password does not count
    pattern: /SET PASSWORD (?:has no significance|is ignored|is not applicable)|has both a password and an authentication plugin specified/
    hints:
      - SET PASSWORD has no significance
      - SET PASSWORD is ignored
      - SET PASSWORD is not applicable
      - has both a password and an authentication plugin
    says: the account logs in by a plug-in, and its password does not count
    symptom: The new password is refused at the log-in.
    meaning: 'The account uses unix_socket (MySQL: auth_socket): only the user of the system with that name gets in.'
    now:
      - Use `sudo mariadb`, and make an account of its own for programs
      - "MariaDB from 10.4 can keep both: `ALTER USER root@localhost IDENTIFIED VIA unix_socket OR mysql_native_password USING PASSWORD('…');`"
      - "MySQL 8: `ALTER USER root@localhost IDENTIFIED WITH caching_sha2_password BY '…';`; scripts that log in as root then need the password"
    prevent: Leave root to the socket.
    source: the errors of MySQL in pingcap/parser mysql/errname.go; MariaDB sql/sql_acl.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SET PASSWORD has no significance for users authenticating via plugins'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: SET PASSWORD FOR nova'

  - id: database.password-hash-old
    severity: warning
    layer: database
    title: The account has a password in the format of MySQL 4.0
    pattern: /old \(pre-4\.1\.1\) authentication protocol|has a password in the old format|this user requires old password authentication/
    hints: [(pre-4.1.1) authentication, password in the old format, requires old password authentication]
    says: the account has a password in the format of MySQL 4.0
    symptom: The log-in is refused, though the password is right.
    meaning: It was set while `old_passwords = 1` stood in my.cnf, as old Red Hat had it.
    now:
      - Remove `old_passwords`; `SET SESSION old_passwords=0; SET PASSWORD FOR 'USER'@'HOST' = PASSWORD('…');`
    prevent: Set all passwords anew before an upgrade.
    source: MariaDB sql-common/errmsg.c; MariaDB sql/share/errmsg-utf8.txt; go-sql-driver/mysql errors.go
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 2049 (HY000): Connection using old (pre-4.1.1) authentication protocol refused (client option 'secure_auth' enabled)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: old_passwords is OFF'

  - id: database.password-refused
    severity: warning
    layer: database
    title: The database wants another password
    pattern: /Your password does not satisfy the current policy|You must (?:reset your password using ALTER USER|SET PASSWORD before)|Your password has expired\. To log in/
    hints:
      - does not satisfy the current policy
      - You must reset your password
      - You must SET PASSWORD
      - Your password has expired. To log in
    says: The password is too weak or has expired
    symptom: The account is not made, or can do nothing.
    meaning: A plug-in checks passwords (validate_password, simple_password_check, cracklib). The first password of root in MySQL, and those older than default_password_lifetime, must be changed.
    now:
      - "`ALTER USER 'USER'@'HOST' IDENTIFIED BY '…'` with a longer one: upper and lower case, a digit and a sign"
      - 'For services: `ALTER USER … PASSWORD EXPIRE NEVER`'
    prevent: Generate long passwords.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1819 (HY000): Your password does not satisfy the current policy requirements'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Your password was changed'

  - id: database.hash-expected
    severity: warning
    layer: database
    title: A password stands where its hash belongs
    pattern: /Password hash should be a \d+-digit hexadecimal number/
    hints: [Password hash should be a]
    says: the database wants a hash and gets a password
    symptom: The account is not made or changed.
    meaning: "`IDENTIFIED BY PASSWORD '…'`, `USING '…'` and, on MariaDB, `SET PASSWORD = '…'` take a hash."
    now:
      - "`ALTER USER 'USER'@'HOST' IDENTIFIED BY '…'`, without the word PASSWORD"
    prevent: Use ALTER USER.
    source: MariaDB 11.8, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1372 (HY000): Password hash should be a 41-digit hexadecimal number'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Password changed'

  - id: database.password-in-command
    severity: info
    layer: database
    title: A password stands on the command line of the client
    pattern: /Using a password on the command line interface can be insecure/
    hints: [password on the command line]
    says: a password stands on the command line of the client
    symptom: A script takes the line for an error.
    meaning: 'It is a warning only: the command runs. If it failed, the reason is in another line.'
    now:
      - Put `user` and `password` under [client] in a file of mode 600, and pass `--defaults-extra-file=FILE` as the first argument
    prevent: Keep passwords out of command lines.
    source: MariaDB debian/additions/mariadb-report.1
    noise: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mysql: [Warning] Using a password on the command line interface can be insecure.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Using a password from the file'
