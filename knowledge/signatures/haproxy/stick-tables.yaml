# Stick tables and peers of HAProxy.

signatures:
  - id: haproxy.table-missing
    severity: critical
    layer: proxy
    instead: [haproxy.list-missing]
    audit: [HA69]
    programs: /haproxy|^docker|^podman/i
    title: A rule counts or sticks without a table
    pattern: /unable to find table '(?<name>[^\s'"]{1,200})' referenced by|unable to find stick-table '|table '[^']{1,200}' used but not configured/
    hints: [unable to find table ', unable to find stick-table ', "' used but not configured"]
    says: a rule counts or sticks without a table
    symptom: <<haproxy.file-refused>>
    meaning: '`track-sc0` and `stick on` use the stick-table of their own section, or the one behind `table`. That section has none.'
    now:
      - Add `stick-table type ip size 100k expire 30m` there, with `store` for the counters that the rules read
      - 'A table of another section is named by that section: `track-sc0 src table BACKEND`; one in a peers section as PEERS/NAME'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web': unable to find table 'web' referenced by track-sc0."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : stick-table name 'web' conflicts with table declared in proxy 'web' at /a.cfg:8."

  - id: haproxy.table-wrong
    severity: critical
    layer: proxy
    instead: [haproxy.word-too-many]
    audit: [HB82]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot make a stick table as it is written
    pattern: "/stick-table: (?:missing size|unknown (?:type|argument) '|missing argument to store option|unexpected character '.' in argument of 'size')|stick-table: unknown store option|' conflicts with table declared in|not usable with type of stick-table|uses a type incompatible with the 'track-sc/"
    hints:
      - 'stick-table: '
      - "' conflicts with table declared in"
      - not usable with type of stick-table
      - uses a type incompatible with the 'track-sc
    says: HAProxy cannot make a stick table as it is written
    symptom: <<haproxy.file-refused>>
    meaning: A section has one table, with `type` and `size`. The type (ip, ipv6, integer, string, binary) must fit the key, the size counts entries (100k), a rate has its period in brackets, and counters are joined by commas without spaces.
    now:
      - Write `stick-table type ip size 100k expire 30m store conn_cur,http_req_rate(10s)`; for cookies and headers `type string`
      - For a second table add a backend that has only this line, and name it behind `table`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : stick-table: unknown type 'ipv4'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : stick-table: unexpected character 'b' in argument of 'size'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : stick-table: missing argument to store option 'http_req_rate'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : stick-table: unknown argument 'conn_rate(3s)'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : stick-table name 'web' conflicts with table declared in proxy 'web' at /a.cfg:8."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-request track-sc5' rule : 5 track-sc number exceeding 2 (tune.stick-counters-1) value."

  - id: haproxy.too-many-counters
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A rule uses more counters than HAProxy has for a request
    pattern: /track-sc number exceeding/
    hints: [track-sc number exceeding]
    says: a rule uses more counters than HAProxy has for a request
    symptom: <<haproxy.file-refused>>
    meaning: 'By default there are only three counters: track-sc0 to track-sc2.'
    now:
      - Use one of these; in releases that have it raise `tune.stick-counters` in global
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-request track-sc5' rule : 5 track-sc number exceeding 2 (tune.stick-counters-1) value."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web': unable to find capture id '0' referenced by http-response capture rule."

  - id: haproxy.peer-twice
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A peer is named twice
    pattern: /local peer name already referenced at/
    hints: [local peer name already referenced at]
    says: a peer is named twice
    symptom: <<haproxy.file-refused>>
    meaning: Each host stands once in a peers section. `bind` with `server`, and `peer`, are two ways to write it that do not mix.
    now:
      - Write one `peer HOSTNAME ADDRESS:PORT` for each host
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'peer ctl1' : local peer name already referenced at /a.cfg:9. ctl1"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' : No Private Key found in '/etc/haproxy/site.crt.key'."

  - id: haproxy.peers-dropped
    severity: warning
    layer: proxy
    title: HAProxy does not find itself among its peers
    pattern: /Removing incomplete section 'peers (?<section>[^']+)' \(no peer named '(?<name>[^']+)'/
    hints: [Removing incomplete section]
    vague: true
    says: no peer in {section} is called {name}
    symptom: 'Stick tables are not shared: after a failover clients land on other servers.'
    meaning: One `peer` line must have the name of this host, exactly as `hostname` gives it.
    now:
      - 'Rename the peer, or write `localpeer NAME` in global (before 2.2: start with `-L NAME`)'
    prevent: '`haproxy -c` before each reload and each upgrade.'
    source: 'HAProxy: src/cfgparse.c'
    audit: [HA41]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : Removing incomplete section 'peers all' (no peer named 'ctl1.example.org')."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy all started.'

  - id: haproxy.local-peer-missing
    severity: critical
    layer: proxy
    audit: [HA41]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy does not find itself among its peers
    pattern: /unable to find local peer '(?<name>[^\s'"]{1,200})' in peers section/
    hints: [unable to find local peer ']
    says: no peer is named {name}
    symptom: <<haproxy.file-refused>>
    meaning: One `peer` line must have the name of this host, exactly as `hostname` gives it. Often one is the short name and the other the full one, or a container has a name of its own.
    now:
      - Rename the peer on all hosts, or start with `-L NAME`
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Proxy 'db': unable to find local peer 'ctl1' in peers section 'lb'."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend web: cannot create receiving socket (Address family not supported by protocol) for [:::80]'
