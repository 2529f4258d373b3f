# The start of memcached and its limits of memory and connections.

signatures:
  - id: memcached.not-started
    severity: critical
    layer: service
    title: memcached does not start
    pattern: '/failed to listen on (?:(?:TCP|UDP) port (?:1121\d|\d{1,5}(?=: Invalid argument))|one of interface\(s\) \S+)(?:: (?!Success|No such file|Resource temp|Invalid arg)(?<why>[\w ]{1,60}))?|(?<user>can''t run as root without the -u switch|must add ''-u root'' to start as root)|(?<limit>failed to set rlimit for open files)/'
    hints:
      - failed to listen on TCP port
      - port 1121
      - on one of interface(s)
      - without the -u switch
      - must add '-u root'
      - set rlimit for open files
    says: 'memcached does not start: {why}{user}{limit}'
    symptom: 'What uses the cache is slow or fails: in a cloud the APIs, and logins to the dashboard.'
    meaning: '`-l` names an address or name that this host does not have (::1 with IPv6 off, the "controller" of the guide), or has a mask, quotes or a space in its list. A port below 1024 is closed to the user of `-u`. "Already in use": another memcached has the port, or `-l` has one address twice, as 0.0.0.0 beside 127.0.0.1. rlimit: `-c` is above the limit of open files. As root it wants `-u`.'
    now:
      - '`-l` in /etc/memcached.conf or /etc/sysconfig/memcached against `ip -br address`; `ss -ltnp | grep 11211`'
      - 'rlimit: raise `LimitNOFILE` of the unit, or `--ulimit nofile` of the container, above `-c`'
    prevent: The own address in `-l`, and a start after network-online.target.
    source: 'memcached: memcached.c'
    audit: [MC03, MC04]
    matches:
      - 'Dec 27 12:43:02 ctl1 memcached[812]: failed to listen on TCP port 80: Invalid argument'
      - 'Nov 21 12:03:04 ctl1 systemd-memcached-wrapper[71]: failed to listen on TCP port 11211: Cannot assign requested address'
      - 'Nov 21 12:03:04 ctl1 systemd-memcached-wrapper[71]: failed to set rlimit for open files. Try starting as root or requesting smaller maxconns value.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Started memcached daemon.'

  - id: memcached.option-refused
    severity: critical
    layer: service
    title: memcached refuses one of its options
    pattern: '/can''t find the user (?<user>\S{1,40}) to switch to|Illegal suboption "(?<option>[^"]{1,60})"|^Illegal argument "\?"|failed to listen on UNIX socket|^Invalid value for binding protocol: |^Missing numeric argument for (?:idle_timeout|hashpower|tail_repair_time)/'
    hints:
      - Invalid value for binding protocol
      - Missing numeric argument for
      - "can't find the user "
      - Illegal suboption
      - Illegal argument "?"
      - failed to listen on UNIX socket
    says: memcached does not start with its options ({user}{option})
    symptom: 'memcached does not start: what uses the cache is slow or fails.'
    meaning: The user of `-u` is memcache on Debian and memcached on Red Hat. Or a flag is misspelt, lacks its value or is of another release; or the directory of the socket (`-s`) is missing or not writable for that user.
    now:
      - Compare /etc/memcached.conf or /etc/sysconfig/memcached with `memcached -h`; start it
    prevent: Keep the file of the package, and change only `-l`, `-m` and `-c`.
    source: memcached 1.6, tried
    matches:
      - 'Dec 27 12:43:02 ctl1 memcached[812]: Missing numeric argument for idle_timeout'
      - "Nov 21 12:03:04 ctl2 sh[812]: can't find the user memcached to switch to"
      - 'Nov 21 12:03:04 ctl2 sh[812]: Illegal suboption "modem"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Switching to user memcache'

  - id: memcached.number-refused
    severity: critical
    layer: database
    title: memcached refuses the number of a flag
    pattern: '/Maxconns setting is too low|^Maximum connections must be greater than 0|^Number of threads must be greater than 0|^Factor must be greater than 1|\(item_size_max: \d{1,12}\) must be evenly divisible|^(?:Number of requests per event|Chunk size) must be greater than 0$|^Initial hashtable multiplier of \d{1,9} is too|^ERROR: Invalid port number -?\d{1,10}\.$/'
    hints:
      - requests per event must be
      - Chunk size must be greater
      - Initial hashtable multiplier
      - 'ERROR: Invalid port number'
      - Maxconns setting is too low
      - Maximum connections must be greater
      - Number of threads must be greater
      - Factor must be greater than 1
      - must be evenly divisible by slab
    programs: /memcach/
    says: memcached refuses the number of a flag
    symptom: memcached does not start.
    meaning: '`-c`, `-t`, `-f`, `-n`, `-R`, `-I` or hashpower is too small, `-p` above 65535, or no number: often an empty variable in /etc/sysconfig/memcached.'
    now:
      - '`systemctl status memcached` shows the command line; write for example `-c 4096 -t 4 -I 2m`'
    prevent: Restart memcached after each change.
    source: memcached memcached.c
    matches:
      - 'Dec 27 12:43:02 ctl1 memcached[812]: Initial hashtable multiplier of 1 is too low'
      - 'Dec 27 12:43:02 ctl1 memcached[812]: Chunk size must be greater than 0'
      - 'Nov 21 12:03:04 ctl2 memcached[812]: Maxconns setting is too low, use -c to increase.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: maxconns is 1024'

  - id: memcached.sizes-unfit
    severity: critical
    layer: service
    title: The sizes of memcached do not fit each other
    pattern: /Cannot set item size limit higher than|Item max size cannot be less than/
    hints: [Cannot set item size limit, Item max size cannot be less]
    says: memcached refuses its -m or -I
    symptom: 'memcached does not start: what uses the cache is slow or fails.'
    meaning: '`-m` (CACHESIZE) counts megabytes and takes no unit: `-m 1G` is one megabyte. `-I` takes k or m (`-I 1G` is one byte), and at most half of `-m`.'
    now:
      - Write `-m 1024`, and `-I 4m` if you need it; start memcached
    prevent: Plain numbers for `-m`.
    source: memcached 1.6, tried
    audit: [MC08]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cannot set item size limit higher than 1/2 of memory max.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: STAT item_size_max 1048576'

  - id: memcached.log-in-unfit
    severity: critical
    layer: database
    title: memcached cannot offer the log-in or the TLS that its flags ask for
    pattern: '/This server is not built with (?:SASL|TLS) support|^Error initializing sasl\.|Cannot enable UDP while using binary SASL|You cannot allow the ASCII protocol while using SASL|^Error loading the certificate chain: |^Could not open authfile \[|^Authfile \[[^\]]{1,200}\] has a malformed entry|^Cannot use UDP with ascii authentication/'
    hints:
      - Could not open authfile [
      - has a malformed entry
      - UDP with ascii authentication
      - This server is not built with
      - Error initializing sasl
      - while using binary SASL
      - protocol while using SASL
      - 'Error loading the certificate chain:'
    programs: /memcach/
    says: memcached cannot offer the log-in or the TLS that its flags ask for
    symptom: memcached does not start.
    meaning: '`-S` needs a build with SASL, the binary protocol and `-U 0`. `-Z` needs a build with TLS, and a certificate that the user of memcached may read. `-Y` needs a readable file with lines `user:password`, and `-U 0`.'
    now:
      - Remove the flag; or give `-o ssl_chain_cert=FILE,ssl_key=FILE` with `-Z`, and `-U 0` with `-S`
    prevent: Turn these on in memcached and its clients together.
    source: memcached memcached.c; memcached sasl_defs.c; memcached tls.c
    instead: [system.not-built-in]
    matches:
      - 'Dec 27 12:43:02 ctl1 memcached[812]: Could not open authfile [/nope] for reading, error No such file or directory: No such file or directory'
      - 'Nov 21 12:03:04 ctl2 memcached[812]: This server is not built with SASL support.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Initialized SASL.'

  - id: memcached.run-directory-missing
    severity: warning
    layer: database
    title: The directory for memcached's pid file or socket is missing
    pattern: /(?:cannot access|bind\(\)).{0,8}\/(?:var\/)?run\/memcached.{0,40}No such file/
    hints: [run/memcached]
    says: the directory for memcached's pid file or socket is missing
    symptom: memcached does not start, or its script takes it for dead.
    meaning: /run is emptied at each boot, and nothing makes the directory again.
    now:
      - '`install -d -o memcached /run/memcached` (Debian: the user is memcache); for good, `RuntimeDirectory=memcached` in a drop-in of the unit'
    prevent: Let systemd make the directory.
    source: memcached scripts/memcached.sysv
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: chown: cannot access `/var/run/memcached': No such file or directory"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Wrote /run/memcached/memcached.pid'

  - id: memcached.pid-file
    severity: info
    layer: service
    title: memcached cannot write its PID file
    pattern: /Could not open the pid file (?<file>\S{0,100}memcached\S{0,40}) for writing/
    hints: [Could not open the pid file]
    says: memcached cannot write {file}
    symptom: 'None under systemd: it runs all the same.'
    meaning: It writes the file of `-P` as the user of `-u`, who has no right to that directory, or the directory is missing.
    now:
      - Keep `-u memcache` and `-P /var/run/memcached/memcached.pid`, or remove `-P`
    prevent: Keep the user of the package.
    source: https://github.com/memcached/memcached/issues/522; https://github.com/saz/puppet-memcached/issues/159
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Could not open the pid file /var/run/memcached.pid.tmp for writing: Permission denied'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Could not open the pid file /run/other.pid for writing'

  - id: memcached.memory-not-locked
    severity: warning
    layer: service
    title: memcached cannot lock its memory
    pattern: /-k invalid, mlockall\(\) failed/
    hints: [mlockall() failed]
    says: memcached cannot lock its memory
    symptom: It runs, and its memory can be swapped out.
    meaning: '`-k` needs a limit of locked memory (`ulimit -l`) above `-m`, or CAP_IPC_LOCK.'
    now:
      - '`LimitMEMLOCK=infinity` in the unit, `--ulimit memlock=-1` for a container; or remove `-k`'
    prevent: The limit in the unit, beside the flag.
    source: 'memcached: memcached.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] warning: -k invalid, mlockall() failed: Cannot allocate memory'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] warning: -k invalid, mlockall() not supported on this platform.'

  - id: memcached.connections-used-up
    severity: warning
    layer: service
    title: Connections to memcached are used up
    pattern: /(?:^|ERROR |b')Too many open connections|Unable to get a connection from pool id \d+/
    hints: [Too many open connections, get a connection from pool id]
    says: no connection to memcached is free
    symptom: APIs are slow or answer 500 under load.
    meaning: 'memcached takes 1024 by default, and each thread of each service opens its own. "from pool": the pool of the service is empty, mostly because a cache is down and its connections wait.'
    now:
      - '`echo stats | nc -w1 HOST 11211 | grep -i conn`; raise `-c` of memcached, and its LimitNOFILE'
      - '`memcache_use_advanced_pool = true` in [keystone_authtoken]; for the pool raise `memcache_pool_maxsize`'
    prevent: Pools in all services, and `-c` above their sum.
    source: 'memcached: memcached.c; https://github.com/sapcc/helm-charts/pull/4316; https://github.com/crowbar/crowbar-openstack/pull/1376'
    audit: [MC02]
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd-memcached-wrapper[71]: Too many open connections'
      - '2026-11-21 12:03:04.645 1787 ERROR cinder.service oslo_cache.exception.QueueEmpty: Unable to get a connection from pool id 1403 after 10 seconds.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd-memcached-wrapper[71]: accept4(): Too many open files'

  - id: memcached.was-full
    severity: warning
    layer: database
    title: memcached has been at its limit of connections
    pattern: /STAT (?:listen_disabled_num|rejected_connections) [1-9]/
    hints: [STAT listen_disabled_num, STAT rejected_connections]
    says: memcached has been at its limit of connections
    symptom: Requests hang or fail under load.
    meaning: '`-c` is 1,024 by default, and each thread of each service keeps a connection.'
    now:
      - 'Raise `-c` (Red Hat: MAXCONN), with LimitNOFILE above it'
      - Set `memcache_use_advanced_pool = true` in [keystone_authtoken]
    prevent: Watch curr_connections.
    source: memcached memcached.c
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: STAT listen_disabled_num 4821'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: STAT listen_disabled_num 0'

  - id: memcached.value-too-large
    severity: warning
    layer: service
    title: memcached refuses a value for its size
    pattern: /object too large for cache/
    hints: [object too large for cache]
    says: a value is too large for memcached
    symptom: Users with many projects or roles cannot log in, or nothing is cached for them.
    meaning: memcached takes 1 MB for one item; a session or a catalogue is larger.
    now:
      - '`-I 4m` in the options of memcached on all hosts; restart it'
    prevent: Watch `store_too_large` in its stats.
    source: 'memcached: proto_parser.c, memcached.c'
    matches:
      - "2026-11-21 12:03:04.645 1787 ERROR cinder.service pymemcache.exceptions.MemcacheServerError: b'object too large for cache'"
    nearMisses:
      - 2026-11-21 12:03:04.645 1787 ERROR cinder.service object not in cache

  - id: memcached.no-room
    severity: warning
    layer: service
    title: memcached has no room for a value
    pattern: /out of memory storing object/
    hints: [out of memory storing object]
    says: memcached is full
    symptom: Sessions and tokens are not stored.
    meaning: '`-M` forbids it to throw old entries out, or `-m` is too small for large ones.'
    now:
      - Remove `-M`, raise `-m`, and restart memcached
    prevent: Watch `evictions` and `outofmemory` in its stats.
    source: 'memcached: proto_parser.c'
    audit: [MC06]
    matches:
      - "2026-11-21 12:03:04.120 812 ERROR cinder.api MemcacheServerError: b'out of memory storing object'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: STAT outofmemory 0'

  - id: memcached.evicts
    severity: info
    layer: database
    title: memcached has thrown out entries for lack of room
    pattern: /STAT evictions (?<count>[1-9]\d{3,14})/
    hints: [STAT evictions]
    says: memcached has thrown out {count} entries
    symptom: Users of the dashboard are logged out, and Keystone has more work.
    meaning: '`-m` is too small, 64 MB by default. The count is since the start.'
    now:
      - 'If it still rises: raise `-m` (Red Hat: CACHESIZE) and restart, which empties the cache'
    prevent: Watch evictions.
    source: memcached 1.4.15 t/stats.t
    audit: [MC06]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: STAT evictions 48211'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: STAT evictions 0'
