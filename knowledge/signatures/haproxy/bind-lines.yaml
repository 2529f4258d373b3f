# Addresses and bind lines in the configuration of HAProxy.

signatures:
  - id: haproxy.no-entrance
    severity: critical
    layer: proxy
    title: HAProxy has no port to listen on
    pattern: /No enabled listener found|has no error but will not start \(no listener\)/
    hints: [will not start (no listener), No enabled listener found]
    says: HAProxy has nothing to listen on
    symptom: HAProxy ends at once.
    meaning: No section has a `bind` line. The file is empty or still that of the package, another file is read, the `bind` line was refused above, or it was written with a colon.
    now:
      - '`haproxy -c -f FILE`; in a container: was the file mounted, or an empty directory of that name?'
      - Every `frontend` and `listen` needs `bind ADDRESS:PORT`
    prevent: '`haproxy -c` before every reload.'
    source: 'HAProxy: src/haproxy.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Configuration file has no error but will not start (no listener) => exit(2).'
      - "Nov 21 12:03:04 ctl1 haproxy[12]: [ALERT]    (12) : [haproxy.main()] No enabled listener found (check for 'bind' directives) ! Exiting."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z no listener found in context
      - 'Nov 21 12:03:04 ctl1 haproxy[12]: [NOTICE]   (12) : haproxy version is 3.0.11'

  - id: haproxy.nothing-to-do
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy finds nothing to listen on
    pattern: /no <listen> line\. Nothing to do|has no listen address\. Please either specify/
    hints: [no <listen> line. Nothing to do, has no listen address. Please either specify]
    says: HAProxy finds nothing to listen on
    symptom: <<haproxy.file-refused>>
    meaning: The file is the one of the package, with only global and defaults; or a `listen` section has no `bind`.
    now:
      - Add a `frontend` or `listen` with `bind ADDRESS:PORT`; is it the file behind `-f`?
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : no <listen> line. Nothing to do !'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Proxy 'db': unable to find local peer 'ctl1' in peers section 'lb'."

  - id: haproxy.frontend-without-port
    severity: warning
    layer: proxy
    title: A frontend of HAProxy has no port
    pattern: /(?:frontend|proxy) '(?<name>[^']{1,80})' has no 'bind' directive/
    hints: [has no 'bind' directive]
    vague: true
    says: '{name} has no port'
    symptom: Nobody reaches this frontend. If no other section has a port, HAProxy ends.
    meaning: It has no `bind` line, or that line was refused above. Or it was meant as a `backend`.
    now:
      - Write `bind ADDRESS:PORT` into it, then `haproxy -c -f FILE`
    prevent: '`haproxy -c` before every reload.'
    source: 'HAProxy: src/proxy.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : proxy 'stats' has no 'bind' directive. Please declare it as a backend if this was intended."
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] config : frontend 'old' has no 'bind' directive. Please declare it as a backend if this was intended."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Proxy old started.

  - id: haproxy.port-has-letters
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HA27, HA61]
    title: A port has something else than digits
    pattern: /invalid character '(?<sign>.)' in port number '(?<port>[^']{0,80})'/
    hints: ["' in port number '"]
    says: '`{port}` is no port'
    symptom: <<haproxy.file-refused>>
    meaning: A path or `;` stands behind the port, it is the name of a service such as https, or a variable was not replaced.
    now:
      - Write ADDRESS:PORT with digits only. A path for the server is set by `http-request set-path /app%[path]`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/tools.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/etc/haproxy/haproxy.cfg:14] : 'server be/b' : invalid character '/' in port number '82/app' in '127.0.0.1:82/app'"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : 'bind' : invalid character ';' in port number '8080;' in '*:8080;'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : 'bind' : missing port specification in '8080'"

  - id: haproxy.bind-word-unknown
    severity: critical
    layer: proxy
    title: A bind line has a word that this HAProxy does not know
    pattern: '/''bind [^'']{0,80}''(?: in section ''\w{1,12}'')?(?: ?:)? unknown keyword ''(?!ssl''|\/)(?<word>[^\s'']{1,200})''|^unknown keyword ''(?<bare>[^\s'']{1,200})''\. Registered keywords/'
    hints: [unknown keyword ']
    programs: /haproxy|^docker|^podman/i
    says: this HAProxy does not know `{word}{bare}` behind an address
    symptom: <<haproxy.file-refused>>
    meaning: The word is misspelt, of a newer release, or belongs into a line of its own. `ssl`, `crt` and `alpn` need a build with USE_OPENSSL=1. Or a space stands before the port or between two addresses, which take a comma.
    now:
      - '`haproxy -vv`: release and OpenSSL. The form is `bind ADDRESS:PORT ssl crt FILE`'
      - <<haproxy.test-and-reload>>
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.8 to 3.2: src/cfgparse.c, src/listener.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (9) : config : parsing [/etc/haproxy/haproxy.cfg:4] : 'bind *:443' unknown keyword 'alpn'. Registered keywords :"
      - "2026-11-21T12:03:04.123456789Z unknown keyword 'ssl'. Registered keywords :"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (9) : config : parsing [/etc/haproxy/haproxy.cfg:4] : 'bind *:443' unknown keyword '/etc/a.pem'."

  - id: haproxy.bind-path-alone
    severity: critical
    layer: proxy
    audit: [HA59]
    programs: /haproxy|^docker|^podman/i
    title: A file stands in a bind line without its keyword
    pattern: '/''bind [^'']{0,80}''(?: in section ''\w{1,12}'')?(?: :)? unknown keyword ''\//'
    hints: [" unknown keyword '/"]
    says: a file stands in a bind line without its keyword
    symptom: <<haproxy.file-refused>>
    meaning: 'Each file needs `crt` or `ca-file` before it. There is no word for the key: it stands in the file of the certificate.'
    now:
      - Write `bind :443 ssl crt A.pem crt B.pem`, each file with certificate, chain and key
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' unknown keyword '/etc/ssl/site.key'. Registered keywords :"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' : 'alpn' : library does not support TLS ALPN extension"

  - id: haproxy.no-udp
    severity: critical
    layer: proxy
    audit: [HB49]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy does not pass on UDP
    pattern: /dgram-type address not acceptable|unsupported transport for server address in/
    hints: [dgram-type address not acceptable, unsupported transport for server address in]
    says: HAProxy does not pass on UDP
    symptom: <<haproxy.file-refused>>
    meaning: A frontend or backend takes TCP only. UDP is there for logs, DNS look-ups and QUIC.
    now:
      - Balance UDP with a virtual_server of Keepalived, or with nginx; syslog with a section `log-forward`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind' : dgram-type address not acceptable in 'udp@10.0.0.5:53'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri' options."

  - id: haproxy.proto-unknown
    severity: critical
    layer: proxy
    title: HAProxy has no such `proto`
    pattern: /unknown MUX protocol '(?<name>[^']{1,60})'/
    hints: [unknown MUX protocol]
    says: HAProxy has no protocol {name}
    symptom: HAProxy does not start, or a reload fails.
    meaning: '`proto` forces one protocol and takes one name. A list to choose from belongs behind `alpn`, with `ssl`.'
    now:
      - Write `proto h2`, or `ssl crt FILE alpn h2,http/1.1`; `haproxy -vv` lists the names
    prevent: '`haproxy -c -f FILE` before a reload.'
    source: 'HAProxy: src/listener.c (bind_parse_proto)'
    instead: [haproxy.line-refused]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:9] : 'bind :80' : 'proto' :  unknown MUX protocol 'h2,http/1.1'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: Available multiplexer protocols :'
