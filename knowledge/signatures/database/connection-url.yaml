# Database URLs of services, and the drivers that SQLAlchemy loads for them.

signatures:
  - id: database.port-in-host
    severity: warning
    layer: database
    title: The port is written into the name of the database host
    pattern: /Unknown (?:MySQL )?server host \\?'(?<host>[\w.-]{1,100}:\d{2,5}|\w{3,6}:\/\/[\w.:-]{1,100})\\?'/
    hints: [server host ']
    says: '{host} is looked up as the name of a host'
    symptom: The client cannot connect.
    meaning: '`-h` and `host` take a name or an address alone.'
    now:
      - 'Give the port by itself: `mariadb -h HOST -P PORT`, or `port` beside `host`'
    prevent: Keep host and port in two settings.
    source: MariaDB 11.8, tried
    instead: [database.cannot-connect]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 2005 (HY000): Unknown MySQL server host 'controller:3306' (0)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 2005 (HY000): Unknown MySQL server host 'controller' (0)"

  - id: database.address-port-unreadable
    severity: warning
    layer: database
    title: The address of the database has no number where the port belongs
    pattern: /components\["port"\] = int\(components\["port"\]\)/
    hints: ['components["port"] = int(']
    says: SQLAlchemy cannot read the port in the address of the database
    symptom: The service and its `db sync` end with "invalid literal for int()".
    meaning: 'What follows the colon behind the host is no number: the @ before the host is missing, a colon stands for the slash or has nothing behind it, an IPv6 address lacks its brackets, or several hosts are listed.'
    now:
      - Write `mysql+pymysql://USER:PASSWORD@HOST/DATABASE`, with one host
    prevent: Run `hastack audit /etc` before a restart.
    source: SQLAlchemy engine/url.py; seen with oslo.db of OpenStack 2025.1
    audit: [DB65]
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: components["port"] = int(components["port"])'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: port = int(port)'

  - id: database.list-of-hosts
    severity: critical
    layer: database
    title: The address of the database names several hosts
    pattern: '/invalid literal for int\(\) with base 10: u?''3306,/'
    hints: ["with base 10: '3306,", "with base 10: u'3306,"]
    says: '`connection` has more than one host'
    symptom: The service and its `db sync` stop.
    meaning: Unlike transport_url, `connection` takes one host.
    now:
      - Write the address of the load balancer in front of Galera
    prevent: Run `hastack audit` on the file.
    source: oslo.db of OpenStack 2025.1, tried
    audit: [DB65]
    matches:
      - "2026-11-21 12:03:04.120 812 ERROR cinder.api ValueError: invalid literal for int() with base 10: '3306,10.0.0.12:3306'"
    nearMisses:
      - "2026-11-21 12:03:04.120 812 ERROR cinder.api ValueError: invalid literal for int() with base 10: 'many'"

  - id: database.comment-in-name
    severity: critical
    layer: host
    title: A comment has become part of the name of a database
    pattern: /(?:to|Unknown) database \\?'(?<name>\w{1,64})(?:\\t|[ \t]){1,20}#/
    hints: [to database ', Unknown database ', database \']
    says: a comment stands behind the database {name}
    symptom: The service and its `db sync` are refused.
    meaning: 'Files of OpenStack know no comments at the end of a line: all behind `connection =` is the value.'
    now:
      - Put the comment on a line of its own; restart the service
    prevent: '`hastack audit` on the file.'
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1044, "Access denied for user ''nova''@''%'' to database ''nova # new''")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1044, "Access denied for user ''nova''@''%'' to database ''nova''")'

  - id: database.sign-in-password
    severity: critical
    layer: host
    title: An @ in the password has become part of the host name
    pattern: /(?:server on|server host) \\?'[^'@\s]{0,60}@(?<host>[\w.-]{1,80})\\?'/
    hints: [server on ', server host ', server on \']
    says: the end of a password stands before the host {host}
    instead: [database.cannot-connect, service.name-unknown]
    symptom: The service does not reach its database.
    meaning: In `connection` the first @ ends the password.
    now:
      - Write it as %40 in `connection`, or choose a password of letters and digits; restart the service
    prevent: Passwords of letters and digits.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: DBConnectionError: (2003, "Can''t connect to MySQL server on ''77@10.0.0.10'' ([Errno -2] Name or service not known)")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: DBConnectionError: (2003, "Can''t connect to MySQL server on ''10.0.0.10'' (timed out)")'

  - id: database.address-without-name
    severity: warning
    layer: database
    title: A service has connected to no database
    pattern: /\(1046, u?\\?['"]No database selected/
    hints: [No database selected]
    says: the address of the database names no database
    symptom: The service and its `db sync` fail at their first query.
    meaning: '`connection` ends behind the host, or with a bare slash.'
    now:
      - Write `mysql+pymysql://USER:PASSWORD@HOST/DATABASE`
    prevent: Run `hastack audit /etc` before a restart.
    source: oslo.db and PyMySQL of OpenStack 2025.1, seen
    audit: [DB65]
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: sqlalchemy.exc.OperationalError: (pymysql.err.OperationalError) (1046, 'No database selected')"
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: ERROR 1046 (3D000) at line 1: No database selected'

  - id: database.address-option-unfit
    severity: warning
    layer: database
    title: PyMySQL cannot use an option in the address of the database
    pattern: /self\.encoding = charset_by_name\(self\.charset\)\.encoding|\bca = sslp\.get\("ca"\)|__init__\(\) got an unexpected keyword argument '(?:sslmode|ssl[_-]mode|ssl-ca|useSSL|characterEncoding)'/
    hints:
      - charset_by_name(self.charset)
      - sslp.get("ca")
      - argument 'ssl
      - argument 'useSSL'
      - argument 'characterEncoding'
    says: PyMySQL cannot use what follows the ? in the address of the database
    symptom: The service and its `db sync` end with an error of Python that does not name the option.
    meaning: '`charset=utf-8` is written utf8, and a second option follows an &, not another ?. `ssl=true`, `sslmode` and `useSSL` are of other drivers.'
    now:
      - Write `…/DATABASE?charset=utf8&ssl_ca=FILE`
    prevent: Run `hastack audit /etc` before a restart.
    source: PyMySQL connections.py; seen with oslo.db of OpenStack 2025.1
    audit: [DB65]
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: self.encoding = charset_by_name(self.charset).encoding'
      - "Dec 27 12:43:02 ctl1 sh[812]: TypeError: Connection.__init__() got an unexpected keyword argument 'sslmode'. Did you mean 'sql_mode'?"
    nearMisses:
      - "Dec 27 12:43:02 ctl1 sh[812]: TypeError: Connection.__init__() got an unexpected keyword argument 'heartbeat'"

  - id: database.address-of-go
    severity: warning
    layer: database
    title: The address of the database is not in the form of Go's driver
    pattern: "/default addr for network '[^']{0,200}' unknown|invalid DSN: (?:missing the slash|network address not|did you forget)|this user requires (?:mysql native|clear text)/"
    hints:
      - default addr for network
      - 'invalid DSN:'
      - this user requires mysql native
      - this user requires clear text
    says: the address of the database is not in the form of Go's driver
    symptom: An exporter or another program in Go does not connect.
    meaning: 'The driver takes no URL: the host stands in `tcp(...)`. "This user requires": the way of the account''s log-in is switched off in the driver.'
    now:
      - Write `USER:PASSWORD@tcp(HOST:3306)/DATABASE`; for native passwords add `?allowNativePasswords=true`
    prevent: Keep to the form of the driver.
    source: go-sql-driver/mysql dsn.go; go-sql-driver/mysql errors.go
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: default addr for network 'db:3306' unknown"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: default addr is 127.0.0.1:3306'

  - id: database.mongo-url-unescaped
    severity: warning
    layer: database
    title: The account in a URL of MongoDB has reserved characters
    pattern: /[Uu]sername (?:or|and) password must be escaped according to RFC/
    hints: [password must be escaped according to RFC]
    says: user or password in the URL of MongoDB is not escaped
    symptom: The service does not start, or stores nothing.
    meaning: 'The user or password holds a : or @, or in newer drivers a %, and the URL cannot be split.'
    now:
      - 'Percent-encode them in `connection`: %3A for :, %40 for @, %25 for %. Then restart the service'
    prevent: 'Passwords of letters and digits: `openssl rand -hex 16`.'
    source: 'PyMongo 2.7 and 4: uri_parser'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR ceilometer [-] InvalidURI: Username and password must be escaped according to RFC 3986, use urllib.parse.quote_plus'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR ceilometer [-] Username and password must be given

  - id: database.driver-not-named
    severity: warning
    layer: database
    title: The address of the database names no driver, or one that is not installed
    pattern: /No module named '?(?:MySQLdb|_mysql)\b|does not contain a '\+drivername' portion/
    hints: [MySQLdb, "'+drivername'", named _mysql, named '_mysql]
    instead: [service.module-missing]
    says: the address of the database names no driver, or one that is not installed
    symptom: The service or its `db sync` may end at its start.
    meaning: '`mysql://` loads MySQLdb, which is seldom installed, and blocks all threads of a service while it waits.'
    now:
      - Write `mysql+pymysql://` in `connection`, and install python3-pymysql
      - 'Nova keeps such addresses in its cells too: `nova-manage cell_v2 update_cell --cell_uuid UUID --database_connection URL --transport-url URL`. An address that you leave out is taken from nova.conf, which is wrong for cell0'
      - 'Django, Ansible and releases before Liberty may need MySQLdb itself: install python3-mysqldb (python-mysqldb), or `pip install mysqlclient` in their virtual environment'
    prevent: Always name the driver.
    source: oslo.db oslo_db/sqlalchemy/engines.py
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ImportError: No module named MySQLdb'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Loaded MySQLdb 2.2.4'

  - id: database.driver-plugin-missing
    severity: critical
    layer: database
    title: The address of the database names a plug-in that is not installed
    pattern: '/Can''t load plugin: sqlalchemy\.plugins:(?<name>\w{1,40})/'
    hints: ['sqlalchemy.plugins:']
    says: SQLAlchemy lacks the plug-in {name}
    symptom: The service does not start.
    meaning: '`connection` ends with `plugin=…`, as DevStack writes it for dbcounter, and that package is not installed where the service runs.'
    now:
      - Take `plugin=…` out of `connection`; in DevStack set `MYSQL_GATHER_PERFORMANCE=False`
    prevent: Do not copy addresses from DevStack.
    source: SQLAlchemy of Debian 13, tried
    instead: [service.database-address]
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: sqlalchemy.exc.NoSuchModuleError: Can't load plugin: sqlalchemy.plugins:dbcounter"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: sqlalchemy.exc.NoSuchModuleError: Can't load plugin: sqlalchemy.dialects:mysql.pymsql"

  - id: database.driver-not-built
    severity: warning
    layer: database
    title: mysqlclient cannot be built
    pattern: /Can not find valid pkg-config name|(?:mysql|mariadb)_config:? not found/
    hints: [find valid pkg-config name, _config not found, '_config: not found']
    says: mysqlclient cannot be built
    symptom: '`pip install` fails.'
    meaning: mysqlclient and MySQL-python are compiled against the C library of the database, whose development files are missing.
    now:
      - '`apt install pkg-config default-libmysqlclient-dev python3-dev build-essential`; Red Hat: `dnf install mariadb-connector-c-devel python3-devel gcc`'
      - 'OpenStack does not need it: install PyMySQL and write `mysql+pymysql://`'
    prevent: Use PyMySQL.
    source: mysqlclient setup.py, and its older setup_posix.py
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OSError: mysql_config not found'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Exception: Can not find valid pkg-config name.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Running mysql_config --libs'

  - id: database.ansible-lacks-driver
    severity: warning
    layer: database
    title: Ansible has no driver for the database on the target
    pattern: '/A MySQL module is required: for Python|The PyMySQL \(Python 2\.7 and Python 3\.X\) or MySQL-python/'
    hints: [A MySQL module is required, The PyMySQL (Python 2.7]
    says: the Python of the target host lacks PyMySQL
    symptom: Tasks that make databases and accounts fail.
    meaning: PyMySQL is not installed on the host where the task runs, or for another Python than Ansible uses there.
    now:
      - '`apt install python3-pymysql` (dnf: python3-PyMySQL) on that host; set `ansible_python_interpreter=/usr/bin/python3`'
    prevent: Install it in a task before.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "A MySQL module is required: for Python 2.7 either PyMySQL, or MySQL-python"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ok: [ctl2] PyMySQL'

  - id: database.sqlite-instead
    severity: critical
    layer: database
    title: A program fails on an SQLite database
    pattern: '/\((?:sqlite3\.)?OperationalError\) (?<why>no such table: \w+|unable to open database file|attempt to write a readonly database)|sqlite3\.OperationalError: (?<other>no such table: \w+)|No support for ALTER of constraints in SQLite/'
    hints: [sqlite3.OperationalError, '(OperationalError) ', constraints in SQLite dialect]
    says: 'A program uses SQLite and fails: {why}{other}'
    symptom: If it is a service that has a real database, it or its `db sync` fails, while that one stays empty.
    meaning: In OpenStack mostly `connection` in [database] or [api_database] is missing, stands in another section, or the sqlite line of the package is still there; or the command may not read the file.
    now:
      - '`grep -n -e "^\[" -e "^connection" /etc/SERVICE/SERVICE.conf`: keep one, `mysql+pymysql://USER:PASSWORD@HOST/DATABASE`'
      - Run `db sync` again as the user of the service, and restart it; Placement reads `connection` from [placement_database]
    prevent: Remove the sqlite line of the package.
    source: 'oslo.db: oslo_db/options.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] sqlalchemy.exc.OperationalError: (sqlite3.OperationalError) no such table: services'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] sqlite3.OperationalError: database is locked'

  - id: database.sqlite-locked
    severity: warning
    layer: database
    title: A service shares an SQLite file among its workers
    pattern: /OperationalError\)?:? database is locked/
    hints: [database is locked]
    says: a service shares an SQLite file among its workers
    symptom: Requests fail under load.
    meaning: '`connection` still names the SQLite file of the package, or is not read. SQLite takes one writer at a time.'
    now:
      - Write `connection = mysql+pymysql://…` under [database], remove the line with sqlite, and run `db sync`; what is in the file does not move by itself
      - 'A file that is meant to be SQLite: `fuser -v FILE` shows who holds it; keep it off NFS'
    prevent: Use SQLite for tests only.
    source: Python's sqlite3, tried
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sqlalchemy.exc.OperationalError: (sqlite3.OperationalError) database is locked'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: rpm database is locked'
