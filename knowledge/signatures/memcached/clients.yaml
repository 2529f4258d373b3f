# Services that use memcached, and their cache settings.

signatures:
  - id: memcached.client-finds-none
    severity: warning
    layer: messaging
    title: A client does not reach memcached
    pattern: '/Dalli::RingError\)?:? \(?No server available|Dalli::NetworkError: \S{1,200} is down|Memcache(?:Pool)?::\w{1,20}\(\)[^\n]{0,80}(?:Can''t connect to|Server \S{1,200} \(tcp \d{1,5}[^)]{0,20}\) failed with)|^SERVER HAS FAILED AND IS DISABLED UNTIL TIMED RETRY/'
    hints: ['Dalli::', 'Memcache::', 'MemcachePool::', SERVER HAS FAILED AND IS DISABLED]
    says: a client does not reach memcached
    symptom: Pages are slow or fail, and sessions are lost.
    meaning: memcached is not installed or does not run, or it listens on 127.0.0.1 only (`-l`). `localhost` may resolve to ::1 (IPv6), where it does not listen; in a container it is the container itself. Or a firewall or SELinux stops the connection.
    now:
      - '`systemctl status memcached`; `ss -ltnp | grep 11211`'
      - 'Give the client that address, such as 127.0.0.1:11211. SELinux: `setsebool -P httpd_can_network_memcache 1`'
    prevent: Addresses in the list of caches, not `localhost`.
    source: messages of Dalli, of the PHP extension memcache and of libmemcached; from memory, not measured
    matches:
      - '2026-11-21T12:03:04.123456789Z Dalli::RingError: No server available'
      - '2026-11-21T12:03:04.123456789Z Dalli::NetworkError: localhost:11211 is down: '
      - "2026-11-21T12:03:04.123456789Z Memcache::connect(): Can't connect to localhost:11211, Connection refused (111)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Dalli::Server#connect 127.0.0.1:11211

  - id: memcached.unreachable
    severity: warning
    layer: messaging
    title: A memcached server does not answer
    pattern: '/MemCache: (?:inet:)?(?<peer>[\w.:[\]-]+): .*Marking dead|Error connecting to memcached|memcached.*(?:ConnectionRefused|timed out)|All servers seem to be down right now|MemcacheUnexpectedCloseError|error \d+ from memcached_\w+.{0,200}?(?:CONNECTION FAILURE|SERVER HAS FAILED|SERVER IS MARKED DEAD)/i'
    hints:
      - ' from memcached_'
      - seem to be down right now
      - MemcacheUnexpectedCloseError
      - Marking dead
      - connecting to memcached
      - 'MemCache: '
    says: memcached {peer} does not answer
    symptom: Log in and every request are slower (up to 3 s each), tokens are checked anew.
    meaning: 'The server is down, cut off, or listens on 127.0.0.1 only, as its package has it (`-l`); clients leave it out for dead_retry seconds. A socket that is denied: put the user into the group of memcached, and give it `-a 770`.'
    now:
      - '`systemctl status memcached` there; `echo stats | nc -w1 HOST 11211 | head -3`'
      - Add the address of the host to `-l` in /etc/memcached.conf or /etc/sysconfig/memcached, and restart it; open 11211 to the hosts of the cloud only, since it has no password
    prevent: memcache_socket_timeout below 1 s, all hosts in one order in every service.
    source: python-memcached; oslo.cache options
    audit: [MC01, MC02]
    atLeast: 2
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ServerDown: error 47 from memcached_get(a): SERVER HAS FAILED AND IS DISABLED UNTIL TIMED RETRY'
      - 'Nov 21 12:03:04 ctl1 keystone[74]: pymemcache.exceptions.MemcacheError: All servers seem to be down right now'
      - '2026-11-21 12:03:04.123 99 WARNING keystonemiddleware [-] MemCached: MemCache: inet:10.0.0.12:11211: connect: [Errno 111] Connection refused.  Marking dead.'
    nearMisses:
      - 2026-11-21 12:03:04.123 99 INFO keystonemiddleware [-] memcached enabled

  - id: memcached.client-gave-up
    severity: info
    layer: database
    title: A client closed its connection before memcached had answered
    pattern: /Failed to (?:write|read), and not due to blocking/
    hints: [and not due to blocking]
    says: a client closed its connection before memcached had answered
    symptom: None, or entries that seem to be missing.
    meaning: Its time-out is shorter than the answer took, or it is a health check. Only `-v` writes this.
    now:
      - 'If it is frequent: look at load and swap of this host, and at `memcache_socket_timeout`'
    prevent: Run memcached without -v.
    source: memcached memcached.c
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to write, and not due to blocking: Broken pipe'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to write the pid file'

  - id: memcached.list-unreadable
    severity: critical
    layer: service
    title: A service cannot read its list of caches
    pattern: '/Unable to parse connection string: "(?<server>[^"@]{0,120})"/'
    hints: [Unable to parse connection string]
    says: '{server} is no address of a cache'
    symptom: The service answers 500.
    meaning: The list takes HOST:PORT with commas between. An IPv6 address is written `inet6:[ADDRESS]:11211`.
    now:
      - Correct memcached_servers in [keystone_authtoken], memcache_servers in [cache], or LOCATION of the dashboard; restart the service
    prevent: Run `hastack audit` on the file.
    source: 'python-memcached: memcache.py'
    ends: silence
    audit: [MC10]
    matches:
      - '2026-11-21 12:03:04.120 812 ERROR cinder.api ValueError: Unable to parse connection string: "fd00::5:11211"'
    nearMisses:
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api Unable to parse the request

  - id: memcached.not-named
    severity: info
    layer: service
    title: A service keeps tokens in its own memory
    pattern: /Using the in-process token cache is deprecated/
    hints: [in-process token cache is deprecated]
    says: memcached_servers is not set
    symptom: 'Each worker asks Keystone by itself: requests are slower.'
    meaning: '[keystone_authtoken] names no memcached. This is not why a request is refused.'
    now:
      - '`memcached_servers = HOST:11211` in [keystone_authtoken]; restart the service'
    prevent: The same list in all services.
    source: 'keystonemiddleware: auth_token/_cache.py'
    noise: true
    matches:
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api Using the in-process token cache is deprecated as of the 4.2.0 release
    nearMisses:
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api Using memcached

  - id: memcached.backend-unknown
    severity: warning
    layer: database
    title: The cache of a service has no back end that exists
    pattern: /Couldn't find cache plugin to load|No backend is configured on this region|Valid values are \[oslo_cache\.memcache_pool, /
    hints:
      - Valid values are [oslo_cache.memcache_pool
      - Couldn't find cache plugin to load
      - No backend is configured on this region
    says: the cache of a service has no back end that exists
    symptom: The service does not start, or answers with 500.
    meaning: '`backend` under [cache] is misspelt, or of an old release (keystone.cache.memcache_pool). "No backend": the start broke off before the cache was set up, and an earlier error says why.'
    now:
      - Write `backend = oslo_cache.memcache_pool` or `dogpile.cache.pymemcache`; install python3-memcache or python3-pymemcache
      - Restart the service, and read its first error
    prevent: Take the name from the sample file of the release.
    source: 'Debian 13: dogpile/cache/region.py'
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: ValueError: Valid values are [oslo_cache.memcache_pool, oslo_cache.dict], but found 'memcache_pool'"
      - "Nov 21 12:03:04 ctl2 sh[812]: Exception: Couldn't find cache plugin to load: oslo_cache.memcached_pool"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Loaded cache plugin oslo_cache.memcache_pool'

  - id: memcached.option-of-other-backend
    severity: critical
    layer: database
    title: An option under [cache] does not fit the back end
    pattern: /(?<what>TLS setting via \[cache\] tls_enabled is not supported|Retry client is only supported|Socket keepalive is (?:not|only) supported|username and password should be configured to use SASL|backend_expiration_time should not be smaller)/
    hints:
      - TLS setting via [cache]
      - Retry client is only supported
      - 'Socket keepalive is '
      - should be configured to use SASL
      - backend_expiration_time should not
    says: 'oslo.cache refuses its options: {what}'
    symptom: The service does not start, or fails when it first uses its cache.
    meaning: enable_retry_client needs dogpile.cache.pymemcache, enable_socket_keepalive that or Redis; tls_enabled does not go with dogpile.cache.memcached. memcache_sasl_enabled needs memcache_username and memcache_password. backend_expiration_time may not be below expiration_time.
    now:
      - Under [cache], remove the option or write `backend = dogpile.cache.pymemcache`; restart the service
    prevent: Run `hastack audit /etc` before a restart.
    source: oslo.cache oslo_cache/core.py; seen with OpenStack 2025.1
    audit: [MC16]
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: oslo_cache.exception.ConfigurationError: Retry client is only supported by the 'dogpile.cache.pymemcache' backend."
      - 'Dec 27 12:43:02 ctl1 sh[812]: oslo_cache.exception.ConfigurationError: Socket keepalive is not supported by the oslo_cache.memcache_pool backend'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: Socket keepalive is enabled'

  - id: memcached.client-too-new
    severity: critical
    layer: service
    title: python-memcached is too new for this Django
    pattern: /'Client' object has no attribute '_deletetouch'/
    hints: [_deletetouch]
    says: Django calls what python-memcached no longer has
    symptom: A Django program, such as the dashboard, fails when it deletes from its cache.
    meaning: python-memcached 1.60 and later lack a function that MemcachedCache of Django 3.2 calls.
    now:
      - Use `django.core.cache.backends.memcached.PyMemcacheCache` in CACHES, or pin the older version python-memcached 1.59
    prevent: Install with the constraints of the release.
    source: https://github.com/vexxhost/atmosphere/issues/861
    ends: silence
    matches:
      - "2026-11-21 12:03:04.120 812 ERROR cinder.api AttributeError: 'Client' object has no attribute '_deletetouch'"
    nearMisses:
      - "2026-11-21 12:03:04.120 812 ERROR cinder.api AttributeError: 'Client' object has no attribute 'get'"

  - id: memcached.key-refused
    severity: warning
    layer: database
    title: A key is not allowed in memcached
    pattern: /MemcachedKey(?:Length|Character)Error|MemcacheIllegalInputError|Cache key (?:will cause errors if used with memcached|contains characters that will cause errors)|CLIENT_ERROR bad command line format/
    hints:
      - MemcachedKeyLengthError
      - MemcachedKeyCharacterError
      - MemcacheIllegalInputError
      - will cause errors if used with memcached
      - CLIENT_ERROR bad command line
    says: a key is not allowed in memcached
    symptom: Requests that use the cache fail.
    meaning: Keys have at most 250 bytes, and no spaces. A long token is used as key, or KEY_PREFIX has a space.
    now:
      - Shorten KEY_PREFIX in the dashboard; let Keystone issue Fernet tokens; in own code hash the key
    prevent: Hash long keys.
    source: 'Debian 13: memcache.py; Debian 13: dogpile/cache/backends/memcached.py; Debian 13: cache/backends/base.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: memcache.Client.MemcachedKeyLengthError: Key length is > 250'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Key length is 32'

  - id: memcached.secret-missing
    severity: critical
    layer: service
    title: Cached tokens are to be protected, without a key
    pattern: /memcache_secret_key must be defined when/
    hints: [memcache_secret_key must be defined]
    instead: [keystone.cache-secret]
    says: memcache_security_strategy lacks its key
    symptom: The service does not start.
    meaning: memcache_security_strategy in [keystone_authtoken] is MAC or ENCRYPT, and memcache_secret_key is not set.
    now:
      - Set the same memcache_secret_key on all hosts of the service, or remove the strategy
    prevent: Set the two together.
    source: 'keystonemiddleware: auth_token/_cache.py'
    matches:
      - '2026-11-21 12:03:04.120 812 ERROR cinder.api ConfigurationError: memcache_secret_key must be defined when a memcache_security_strategy is defined'
    nearMisses:
      - 2026-11-21 12:03:04.120 812 ERROR cinder.api memcache_secret_key = ****

  - id: memcached.entry-not-verified
    severity: warning
    layer: database
    title: A service cannot verify what it finds in the cache
    pattern: /Failed to decrypt\/verify cache data|Invalid MAC; data appears to be corrupted/
    hints: [Failed to decrypt/verify cache data, Invalid MAC; data appears to be corrupted]
    instead: [keystone.cache-secret]
    says: a service cannot verify what it finds in the cache
    symptom: Tokens are checked with Keystone each time.
    meaning: The entry was written by another release of keystonemiddleware, or somebody changed it. Or threads share a connection, and one got the answer for another.
    now:
      - Use one release and one `memcache_secret_key` and `memcache_security_strategy`; set `memcache_use_advanced_pool = true`
      - A restart of memcached empties it, and logs the users of the dashboard out
    prevent: Let only the hosts of the cloud reach port 11211.
    source: 'Debian 13: auth_token/_cache.py; Debian 13: auth_token/_memcache_crypt.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: keystonemiddleware.auth_token._memcache_crypt.InvalidMacError: Invalid MAC; data appears to be corrupted.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Storing token in cache'
