# Backends and server lines in the configuration of HAProxy.

signatures:
  - id: haproxy.no-such-backend
    severity: critical
    layer: proxy
    title: HAProxy is told to use a backend that does not exist
    pattern: "/unable to find required (?:default_backend|use_backend)(?:[: ]+'(?<backend>[^']+)')?/"
    hints: [unable to find required]
    programs: /haproxy/i
    says: HAProxy finds no backend {backend}
    symptom: <<haproxy.file-refused>>
    meaning: The backend is spelt otherwise or was removed, its file was not read, or its head was refused above.
    now:
      - '`grep -rn ^backend /etc/haproxy`'
      - <<haproxy.test>>
    prevent: Test the file before a reload.
    source: 'HAProxy: src/proxy.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z unable to find required use_backend
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'fe': unable to find required default_backend: 'nova_api'."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: backend nova_api started'

  - id: haproxy.no-backend-chosen
    severity: warning
    layer: proxy
    atLeast: 5
    audit: [HA65, HA84]
    programs: /haproxy|^docker|^podman/i
    title: No rule chooses a backend
    pattern: /(?<![\w.-])(?<name>[\w.-]{1,80})~? \k<name>\/<NOSRV> \S{1,40} (?:503 \d+ \S{1,64} \S{1,64}|\+?0) SC/
    hints: ['/<NOSRV> ']
    says: '{name} chooses no backend for requests'
    symptom: Users see 503, or the connection is closed, while the servers are up.
    meaning: 'The frontend stands in the place of the backend: no `use_backend` matched, and there is no `default_backend`. In a `listen` section the same line means that all its servers are down.'
    now:
      - 'Compare the ACLs with what is sent: the Host header has the port unless it is 80 or 443, and a client that asks by address sends no name in TLS'
      - '`req.ssl_sni` is for TLS that passes through and needs `tcp-request inspect-delay`; where TLS ends ask `hdr(host)`, in `mode http`. Add a `default_backend`'
      - 'For `listen`: `echo "show stat" | socat - /run/haproxy/admin.sock`'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web~ web/<NOSRV> -1/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web~ web/<NOSRV> -1/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web~ web/<NOSRV> -1/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web~ web/<NOSRV> -1/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web~ web/<NOSRV> -1/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/<NOSRV> 0/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/<NOSRV> 0/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/<NOSRV> 0/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/<NOSRV> 0/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/<NOSRV> 0/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"

  - id: haproxy.backend-is-itself
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A section sends its requests to itself
    pattern: /loop detected for (?:default|use)_backend/
    hints: ['loop detected for ']
    says: a section sends its requests to itself
    symptom: <<haproxy.file-refused>>
    meaning: A `listen` section is frontend and backend in one, and names itself as its backend.
    now:
      - Remove that line; or split it into a `frontend` and a `backend` with other names
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web': loop detected for default_backend: 'web'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : In proxy 'web', the 'default_backend' rule always has precedence over the servers, which will never be used."

  - id: haproxy.servers-unused
    severity: warning
    layer: proxy
    audit: [HB48]
    programs: /haproxy|^docker|^podman/i
    title: The servers of a section get nothing
    pattern: /rule always has precedence over the servers, which will never be used/
    hints: ['rule always has precedence over the servers, which will never be used']
    vague: true
    says: the servers of a section get nothing
    symptom: Requests reach another backend than meant.
    meaning: A `listen` section has servers and a `default_backend`, perhaps from defaults. Often the line `backend NAME` above the servers is missing.
    now:
      - Remove `default_backend`, or move the servers into that backend
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : In proxy 'web', the 'default_backend' rule always has precedence over the servers, which will never be used."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web' : 'option external-check' unable to find required 'global.external-check'."

  - id: haproxy.server-unknown
    severity: critical
    layer: proxy
    audit: [HB48]
    programs: /haproxy|^docker|^podman/i
    title: A rule names a server that is not there
    pattern: /unable to find server '(?<name>[^\s'"]{1,200})' referenced in a 'use-server' rule/
    hints: ["' referenced in a 'use-server' rule"]
    says: a rule names a server that is not there
    symptom: <<haproxy.file-refused>>
    meaning: '`use-server` takes the name of a server of the same backend, not an address or a backend.'
    now:
      - Write the name as in its `server` line; for another backend `use_backend`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : proxy 'web': unable to find server 'x' referenced in a 'use-server' rule."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:9] : 'server web/b' : unable to enable checks and tracking at the same time!"

  - id: haproxy.server-name-missing
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.no-such-name]
    audit: [HA50]
    title: A server line lacks the name of the server
    pattern: /could not resolve address '(?<word>check|ssl|backup|weight|maxconn|cookie|send-proxy)'(?!, )/
    hints: [could not resolve address ']
    says: HAProxy takes `{word}` for the address of a server
    symptom: <<haproxy.file-refused>>
    meaning: 'The name or the address is missing, and the words behind it move up: `server 10.0.0.1:80 check`. In a template a variable was empty.'
    now:
      - Write `server NAME ADDRESS:PORT check`; `server-template` takes a prefix and a number before the address
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/server.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/etc/haproxy/haproxy.cfg:14] : 'server be/127.0.0.1:82' : could not resolve address 'check'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/etc/haproxy/haproxy.cfg:14] : 'server be/b' : could not resolve address 'nosuch.invalid'."

  - id: haproxy.server-twice
    severity: critical
    layer: proxy
    title: Two servers of a backend have one name
    pattern: /(?:'(?<backend>[^']{1,80})', )?another server named '(?<name>[^']{1,80})' was already defined(?! at line \d{1,6}\. This is dangerous)/
    hints: [another server named]
    programs: /haproxy/i
    says: two servers of {backend} are called {name}
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: A line was copied, or a template gives each host the same name. Older releases took this.
    now:
      - Give each `server` line a name of its own
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: 'HAProxy: src/cfgparse.c'
    audit: [HA40]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:9] : 'server api/a' : another server named 'a' was already defined at line 8, please use a distinct name."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/a.cfg:14] : backend 'api', another server named 'ctl1' was already defined at line 13, please use distinct names."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[9]: [WARNING]  (9) : config : parsing [/etc/haproxy/haproxy.cfg:22] : backend 'x', another server named 'a' was already defined at line 20. This is dangerous and will not be supported anymore in version 3.3."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/a.cfg:14] : backend 'api', another server named 'ctl1' was defined without an explicit ID at line 13, this is not recommended."

  - id: haproxy.server-word-unknown
    severity: critical
    layer: proxy
    audit: [HA59]
    programs: /haproxy|^docker|^podman/i
    title: A server line has a word that this release does not know
    pattern: '/''(?:default-)?server[^'']{0,80}'' (?:: )?unknown keyword ''(?<word>[^\s''"]{1,200})''(?!; did you mean)|only supports options ''(?:backup|on-error)''/'
    hints: [unknown keyword ', only supports options ']
    says: a server line has a word that this release does not know
    symptom: <<haproxy.file-refused>>
    meaning: 'The word is misspelt, or of a newer release: `ssl` came with 1.5, `resolvers` and `sni` with 1.6, `init-addr` with 1.7, `check-sni` with 1.8; default-server takes `check` and `ssl` since 1.8. Or the name of the server is missing, or a space stands before the port.'
    now:
      - '`haproxy -v`; upgrade, or remove the word. `ssl` also needs a build with USE_OPENSSL=1'
      - The form is `server NAME ADDRESS:PORT check`
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'server a' unknown keyword 'resolvers'. Registered keywords :"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' unknown keyword '/etc/ssl/site.key'. Registered keywords :"

  - id: haproxy.server-range
    severity: critical
    layer: proxy
    instead: [haproxy.port-missing]
    audit: [HB48]
    programs: /haproxy|^docker|^podman/i
    title: A server has a range of ports
    pattern: /port range not permitted here in|port ranges are not allowed in/
    hints: [port range not permitted here in, port ranges are not allowed in]
    says: a server has a range of ports
    symptom: <<haproxy.file-refused>>
    meaning: Only `bind` takes a range.
    now:
      - 'Write the server without a port: it then gets the port that the client chose. Its check needs `check port PORT`'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server ftp/a' : port range not permitted here in '10.0.0.1:1000-2000'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : proxy 'web': unable to find server 'x' referenced in a 'use-server' rule."

  - id: haproxy.weight-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A server has a weight out of range
    pattern: /is not within 0 and 256/
    hints: [is not within 0 and 256]
    says: a server has a weight out of range
    symptom: <<haproxy.file-refused>>
    meaning: Weights are shares from 0 to 256.
    now:
      - 'Scale them down: 100 and 10 for 1000 and 100'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server web/a' : weight of server a is not within 0 and 256 (300).."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server web/a1' : no method found to resolve address '_http._tcp.example.org'."

  - id: haproxy.balance-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no such way of balancing
    pattern: /balance only supports 'roundrobin'/
    hints: [balance only supports 'roundrobin']
    says: HAProxy has no such way of balancing
    symptom: <<haproxy.file-refused>>
    meaning: 'The word is misspelt, of a newer release, or of another program: round-robin, least_conn, ip_hash.'
    now:
      - Write `balance roundrobin`, `leastconn` or `source`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri' options."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'http-request' expects 'allow', 'deny', 'auth', 'redirect', 'tarpit', 'add-header', but got 'set-path'."

  - id: haproxy.cookie-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB82]
    title: HAProxy cannot read a cookie line
    pattern: /'cookie' supports 'rewrite', |cookie 'rewrite'(?:, 'insert')? and '\w{1,10}' modes are incompatible|cookie 'preserve' requires/
    hints: ["' supports 'rewrite', ", "' modes are incompatible", cookie 'preserve' requires]
    says: the words of a cookie line do not fit
    symptom: <<haproxy.file-refused>>
    meaning: A word is misspelt (`nocache`), or is an attribute such as SameSite, which needs `attr` before it (since 2.2). Of insert, prefix and rewrite only one may stand there.
    now:
      - Write `cookie SERVERID insert indirect nocache attr "SameSite=Lax"`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cfgparse-listen.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'cookie' supports 'rewrite', 'insert', 'prefix', 'indirect', 'nocache', 'postonly', 'domain', 'maxidle', 'dynamic', 'maxlife' and 'attr' options."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : cookie 'rewrite', 'insert' and 'prefix' modes are incompatible."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'cookie' expects <cookie_name> as argument."
