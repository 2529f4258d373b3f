# Database, cache and lock back ends of OpenStack services.

signatures:
  - id: service.database-address
    severity: critical
    layer: service
    title: A service has no usable address of its database
    pattern: '/Could not parse (?:rfc1738|SQLAlchemy) URL from (?:given URL )?string(?: ''(?<url>[^'']*)'')?|Can''t load plugin: sqlalchemy\.dialects:(?<driver>[\w.+]+)|No sql_connection parameter is established|''NoneType'' object has no attribute ''drivername''|ArgumentError: Expected string or URL object, got None|CantStartEngineError''>/'
    hints:
      - CantStartEngineError'>
      - attribute 'drivername'
      - Expected string or URL object
      - Could not parse rfc1738
      - Could not parse SQLAlchemy
      - sqlalchemy.dialects
      - No sql_connection
    says: the address of the database is empty or not understood ({driver})
    symptom: The service does not start.
    meaning: '[database] connection is missing, stands in another section, or names a driver that is not installed. Special characters in the password must be URL-encoded (@ as %40). Or the command may not read the file: run it as root or as the user of the service. Nova also needs `[api_database] connection`.'
    now:
      - '`[database] connection = mysql+pymysql://USER:PASSWORD@VIP/NAME`; Nova also `[api_database]`'
      - '`apt install python3-pymysql`'
    prevent: Passwords of letters and digits.
    source: 'SQLAlchemy manual: Database URLs; oslo.db'
    audit: [OS28]
    matches:
      - 2026-11-21T12:03:04.123456789Z <class 'oslo_db.exception.CantStartEngineError'> (HTTP 500)
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] sqlalchemy.exc.ArgumentError: Expected string or URL object, got None'
      - "2026-11-21 12:03:04.123 4711 CRITICAL glance [req-0f0f1e1e admin] ArgumentError: Could not parse rfc1738 URL from string ''"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] AttributeError: 'NoneType' object has no attribute 'drivername'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG glance [req-0f0f1e1e admin] database.connection = ****

  - id: service.sign-in-password
    severity: critical
    layer: database
    title: A special character in a password, or a wrong port, breaks an address
    pattern: '/invalid interpolation syntax in u?''\w{1,12}(?:\+\w{1,12})?:\/\/|Port could not be cast to integer value as|invalid literal for int\(\) with base 10: u?''[^''@]{0,80}@|\(host, None if port is None else int\(port\)\)/'
    hints:
      - if port is None else int(port)
      - invalid interpolation syntax
      - could not be cast to integer
      - invalid literal for int()
    says: the password or the port of an address cannot be read
    symptom: The service or its `db sync` stops.
    meaning: 'The password in `connection` or `transport_url` holds @, /, #, ?, : or %, or a port is misspelt.'
    now:
      - Choose a password of letters and digits (`openssl rand -hex 16`), and set it in the database or broker too
    prevent: Only letters and digits in the passwords of services.
    source: 'Python 3.11: configparser.py, urllib/parse.py; oslo.utils: netutils.py, seen with the transport_url of Nova'
    audit: [OS28]
    matches:
      - |-
        2026-11-21 12:03:04.123 7 ERROR nova     return (host, None if port is None else int(port))
        2026-11-21 12:03:04.123 7 ERROR nova ValueError: invalid literal for int() with base 10: 'ab'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] ValueError: invalid interpolation syntax in 'mysql+pymysql://neutron:a%40b@vip/neutron' at position 25"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] ValueError: Port could not be cast to integer value as 'ab'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] ValueError: invalid literal for int() with base 10: 'ten'"

  - id: service.old-cache
    severity: warning
    layer: service
    title: A service cannot use data that it reads, often from the cache
    pattern: '/can''t compare datetime\.datetime to (?<type>\w+)|UnpicklingError|unsupported pickle protocol: (?<protocol>\d+)|can''t compare offset-naive and offset-aware/'
    hints:
      - can't compare datetime
      - UnpicklingError
      - unsupported pickle protocol
      - can't compare offset-naive
    says: stored data cannot be used ({type}{protocol})
    symptom: After an upgrade some users get errors, others none.
    meaning: memcached outlives the upgrade of the services, and their releases write in different forms.
    now:
      - 'Empty it: `systemctl restart memcached` on every controller'
      - 'It comes back: services of both releases still run and write'
    prevent: Restart memcached at the end of each upgrade.
    source: https://github.com/bloomberg/chef-bcpc/pull/1000
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR keystone.common.wsgi [req-1 - - - - -] TypeError: can't compare datetime.datetime to unicode"
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR keystone.common.wsgi [req-1 - - - - -] TypeError: unhashable'

  - id: service.cache-options-clash
    severity: critical
    layer: service
    title: An option of the cache does not fit its backend
    pattern: /TLS setting via \[cache\] tls_enabled is not supported by|Retry client is only supported by the 'dogpile|backend_expiration_time should not be smaller than expiration_time/
    hints:
      - tls_enabled is not supported by
      - Retry client is only supported by
      - backend_expiration_time should not be smaller
    says: the options in [cache] do not go together
    symptom: The service does not start.
    meaning: '`tls_enabled` needs oslo_cache.memcache_pool, dogpile.cache.pymemcache or Redis, `enable_retry_client` needs pymemcache, and `backend_expiration_time` is at least `expiration_time`.'
    now:
      - Change `backend` in [cache], or remove the option that the line names
    prevent: The same [cache] in all services.
    source: 'oslo.cache: core.py; seen with Keystone 27.0.0'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oslo_cache.exception.ConfigurationError: TLS setting via [cache] tls_enabled is not supported by the dogpile.cache.memcached backend. Set [cache] tls_enabled=False or use a different backend.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cache.tls_enabled = False

  - id: service.cache-argument-skipped
    severity: warning
    layer: service
    title: An argument for the cache is passed over
    pattern: /Unable to build cache config-key\. Expected format/
    hints: [Unable to build cache config-key]
    says: a backend_argument has no name
    symptom: The cache works without it, mostly with localhost.
    meaning: '`backend_argument` takes NAME:VALUE.'
    now:
      - '`backend_argument = url:HOST:11211`, or remove it and write `memcache_servers = HOST:11211`'
    prevent: Use `memcache_servers`.
    source: 'oslo.cache: core.py; seen with Keystone 27.0.0'
    audit: [OT36]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to build cache config-key. Expected format "<argname>:<value>". Skipping unknown format: 127.0.0.1'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Oslo Cache Config: {}'

  - id: service.coordination-without-scheme
    severity: critical
    layer: service
    title: The address for locks does not say what it is
    pattern: /No 'tooz\.backends' driver found, looking for '(?<scheme>[\w.+-]{0,60})'/
    hints: [No 'tooz.backends' driver found]
    says: backend_url names no kind of lock server that is installed ({scheme})
    symptom: The service starts its workers again and again, and does no work.
    meaning: '`backend_url` in [coordination] lacks its scheme, or has one that does not exist.'
    now:
      - '`etcd3+http://HOST:2379`, `redis://HOST:6379`; on a single host remove the line'
    prevent: Copy the form from the manual of tooz.
    source: 'tooz: coordination.py; seen with Cinder 26.0.0'
    instead: [service.driver-unknown]
    audit: [OT36]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error starting thread.: stevedore.exception.NoMatches: No 'tooz.backends' driver found, looking for ''"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No 'masakari.driver' driver found, looking for 'messagingv2'

  - id: service.coordination
    severity: critical
    layer: service
    title: A program cannot use Redis, etcd or another lock server
    pattern: '/ToozConnectionError: (?<why>[^\n]{1,100})|redis\.exceptions\.(?:Connection|Timeout|Authentication)Error: (?<redis>[^\n]{1,100})|etcd3gw\.exceptions\.Connection(?:Failed|Timeout)Error/'
    hints: [etcd3gw.exceptions.Connection, ToozConnectionError, redis.exceptions.]
    says: 'Redis, etcd or another lock server does not answer or refuses: {why}{redis}'
    symptom: What needs it stands still.
    meaning: 'Likely its address (in OpenStack `backend_url` of [coordination]) names a server that is down, or a single one with no other to take over. After an upgrade of etcd its path may have changed: add `?api_version=v3` to the etcd3+http URL. Redis may want a password, or listen on 127.0.0.1 only.'
    now:
      - '`backend_url` in [coordination]; `curl http://HOST:2379/health`, `redis-cli -h HOST ping`'
      - 'Redis with Sentinel: `redis://…?sentinel=NAME&sentinel_fallback=HOST:26379`'
    prevent: A cluster of three behind it, all of them or the floating address in the URL.
    source: 'tooz manual: Drivers'
    audit: [OS04]
    matches:
      - 'Nov 21 12:03:04 ctl1 cinder-volume[75]: etcd3gw.exceptions.ConnectionFailedError'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder [req-0f0f1e1e admin] tooz.coordination.ToozConnectionError: Could not connect to etcd'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.coordination [req-0f0f1e1e admin] Coordination backend started successfully.

  - id: service.lock-directory-denied
    severity: critical
    layer: service
    title: A service may not use its directory for locks
    pattern: '/ToozConnectionError: \[Errno (?:13|30)\] [A-Za-z -]{1,30}: ''(?<path>[^'']{1,200})''/'
    hints: ['ToozConnectionError: [Errno']
    says: the service may not write its locks to {path}
    symptom: Its workers end at their start.
    meaning: Without a lock server the locks are files below `state_path`, or where `backend_url = file://…` says. The directory belongs to root, or cannot be made.
    now:
      - '`state_path = /var/lib/SERVICE` in [DEFAULT]; `chown` the directory to the user of the service'
    prevent: Leave `state_path` as the package has it.
    source: 'tooz: drivers/file.py; seen with Cinder 26.0.0'
    instead: [service.coordination]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error starting thread.: tooz.coordination.ToozConnectionError: [Errno 13] Permission denied: '/opt/cinder'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ToozConnectionError: [Errno 111] Connection refused'
