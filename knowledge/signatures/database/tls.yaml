# TLS between MariaDB or MySQL and its clients.

signatures:
  - id: database.tls-required-and-off
    severity: critical
    layer: database
    title: The database must use TLS and has none
    pattern: /require-secure-transport=ON but no secure transport/
    hints: [but no secure transport]
    says: the database must use TLS and has none
    symptom: The database does not start.
    meaning: require_secure_transport is on, and certificate or key is missing or cannot be read.
    now:
      - Set `ssl_cert`, `ssl_key` and `ssl_ca` to files that mysql may read; an SSL error above says which one fails
    prevent: Try TLS before it is required.
    source: MariaDB sql/mysqld.cc
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] Server is started with --require-secure-transport=ON but no secure transport (SSL or PIPE) are configured.
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: plain text, but no secure transport is needed'

  - id: database.tls-not-set-up
    severity: warning
    layer: database
    title: MySQL cannot set up TLS
    pattern: '/Failed to set up SSL because of the following SSL library error|Failed to initialize TLS for channel: /'
    hints: [Failed to set up SSL because, initialize TLS for channel]
    says: the server has no TLS
    symptom: The server goes on without it; clients that need TLS fail.
    meaning: It has no certificate and key, or cannot read those of ssl_cert, ssl_key and ssl_ca. Where TLS is not wanted, this is harmless, and not why a start fails.
    now:
      - '`sudo -u mysql head -c1 FILE` for each of the three'
    prevent: Keep the files where mysql, AppArmor and SELinux allow them.
    source: 'MySQL: share/messages_to_error_log.txt'
    matches:
      - '2026-11-21 12:03:04 0 [Warning] Failed to set up SSL because of the following SSL library error: SSL context is not usable without certificate and private key'
    nearMisses:
      - 2026-11-21 12:03:04 0 [Warning] Channel mysql_main configured to support TLS.

  - id: database.tls-off
    severity: info
    layer: database
    title: The database runs without TLS
    pattern: /\| have_ssl {1,60}\| DISABLED/
    hints: ['| have_ssl']
    says: the database runs without TLS
    symptom: Clients that want TLS are refused.
    meaning: 'No certificate is named under [mysqld], or the server could not load it: mysql may not read the key, AppArmor forbids the path, or the key has a passphrase.'
    now:
      - Look for "SSL" in the error log at the last start
      - Put the files below /etc/mysql, readable by mysql; name them in `ssl_cert`, `ssl_key` and `ssl_ca`; restart
      - 'Older builds with yaSSL read only a key that starts with "BEGIN RSA PRIVATE KEY": `openssl rsa -in KEY -out NEW_KEY` (OpenSSL 3: add `-traditional`)'
    prevent: Check have_ssl after a renewal.
    source: '`mariadbd --verbose --help` and SHOW VARIABLES of MariaDB 11.8'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | have_ssl | DISABLED |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | have_ssl | YES |'

  - id: database.tls-files
    severity: critical
    layer: database
    title: The database or its client cannot load a certificate, key or ciphers
    pattern: "/SSL error: Unable to get (?:certificate|private key)(?: from '(?<file>[^']+)')?|SSL error: (?:SSL_CTX_set_default_verify_paths failed|Failed to set ciphers to use|Private key does not match)/"
    hints:
      - 'SSL error: SSL_CTX_set_default'
      - 'SSL error: Failed to set ciphers'
      - 'SSL error: Private key does not'
      - 'SSL error: Unable to get'
    says: the database or its client cannot set up TLS ({file})
    symptom: The server does not start, or runs without TLS and clients that need it fail.
    meaning: The file of ssl_cert, ssl_key or ssl_ca ("verify_paths") is missing, not readable for mysql, or lies where AppArmor or SELinux forbid it; the key has a passphrase or is that of another certificate; or ssl_cipher names none that exists.
    now:
      - '`sudo -u mysql openssl pkey -noout -in KEY; sudo -u mysql openssl x509 -noout -in CERTIFICATE`'
      - '`chgrp mysql KEY; chmod 640 KEY; systemctl restart mariadb`'
    prevent: Let the renewal of certificates set owner and mode.
    source: 'MariaDB: vio/viosslfactories.c, sql/mysqld.cc'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] SSL error: SSL_CTX_set_default_verify_paths failed'
      - "Nov 21 12:03:04 ctl1 mariadbd[812]: SSL error: Unable to get private key from '/etc/mysql/ssl/key.pem'"
      - '2026-11-21 12:03:04 0 [ERROR] SSL error: Unable to get certificate'
    nearMisses:
      - "2026-11-21 12:03:04 0 [Note] Server socket created on IP: '10.0.0.11'."

  - id: database.ca-file-unusable
    severity: warning
    layer: database
    title: PyMySQL cannot load the CA that the address of the database names
    pattern: /ctx = ssl\.create_default_context\(cafile=ca, capath=capath\)/
    hints: ['create_default_context(cafile=ca, capath=capath)']
    says: PyMySQL cannot load the file of ssl_ca
    symptom: The service and its `db sync` end with an error that names no file.
    meaning: The file of `ssl_ca=` in `connection` is missing where the service runs, may not be read, or holds no certificate.
    now:
      - 'As the user of the service: `openssl x509 -noout -subject -in FILE`'
    prevent: Copy the CA to every host, and into every container, that connects.
    source: PyMySQL connections.py; seen with oslo.db of OpenStack 2025.1
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ctx = ssl.create_default_context(cafile=ca, capath=capath)'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ctx = ssl.create_default_context()'

  - id: database.tls-required
    severity: critical
    layer: database
    title: The server takes only TLS connections
    pattern: /Connections using insecure transport are prohibited/
    hints: [using insecure transport]
    says: a client without TLS is refused
    symptom: A service or a health check cannot log in.
    meaning: require_secure_transport is on, and the client has no TLS settings.
    now:
      - Add `?ssl_ca=/PATH/ca.pem` to `connection` in [database] (with & after other arguments) and restart the service
      - 'Checks and scripts: `mariadb --ssl-ca=/PATH/ca.pem`, or the local socket'
    prevent: Move all clients to TLS before it is required.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.OperationalError: (3159, 'Connections using insecure transport are prohibited while --require_secure_transport=ON.')"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z require_secure_transport ON

  - id: database.client-wants-tls
    severity: warning
    layer: database
    title: Client and database do not agree on TLS
    pattern: '/SSL is required,? but the server does(?: not|n''t) support it|\b2026 \(HY000\): (?<why>.{1,120})/'
    hints: [SSL is required, 2026 (HY000)]
    says: 'TLS to the database fails: {why}'
    symptom: Checks, dumps and scripts cannot connect.
    meaning: 'Clients of MariaDB 11.4 and later want TLS and verify the certificate by default; the server or proxy has none, or one that the client does not trust. "Hostname verification": the name given with -h is not in it. "No such file": the path in `ssl-ca`, `ssl-cert` or `ssl-key` is wrong. Otherwise they share no version of TLS.'
    now:
      - 'Give the client the CA: `ssl-ca` in [client]; the name that it connects to must be in the certificate'
      - 'A server without TLS, in a network that you trust: `--skip-ssl`, or `skip-ssl` in [client]'
    prevent: Give the server a certificate before the clients are upgraded.
    source: The messages of the client of MariaDB 10.11
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 2026 (HY000): TLS/SSL error: SSL is required, but the server does not support it'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 2002 (HY000): no socket'

  - id: database.server-certificate-refused
    severity: critical
    layer: database
    title: TLS between a client and the database fails
    pattern: '/Can''t connect to MySQL server on .{1,120}\(\[SSL: (?<why>[A-Z_\d]{5,50})\]/'
    hints: ['([SSL:']
    says: 'TLS to the database fails: {why}'
    symptom: This client has no database.
    meaning: 'CERTIFICATE_VERIFY_FAILED: `ssl_ca` is another CA, the certificate has expired, or it lacks the name or VIP in `connection`. WRONG_VERSION_NUMBER: the server or proxy has no TLS.'
    now:
      - '`openssl s_client -starttls mysql -connect HOST:3306 -CAfile CA` shows the certificate'
      - Give every member one with the name of the VIP, and write its CA as `?ssl_ca=FILE`
    prevent: Renew the certificates of all members together.
    source: 'PyMySQL pymysql/connections.py: an error of TLS is told as error 2003'
    instead: [tls.verify-failed, database.cannot-connect]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: pymysql.err.OperationalError: (2003, "Can''t connect to MySQL server on ''db'' ([SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed (_ssl.c:897))")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: pymysql.err.OperationalError: (2003, "Can''t connect to MySQL server on ''db'' ([Errno 111] Connection refused)")'
