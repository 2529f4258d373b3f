# Building HAProxy, and features that a build lacks.

signatures:
  - id: haproxy.build-target-wrong
    severity: warning
    layer: proxy
    title: HAProxy is built without a target, or for one that is gone
    pattern: /Due to too many reports of suboptimized setups|' was removed from HAProxy 2\.0 due to being irrelevant/
    hints:
      - Due to too many reports of suboptimized setups
      - "' was removed from HAProxy 2.0 due to being irrelevant"
    says: HAProxy is built without a target, or for one that is gone
    symptom: make ends without a program.
    meaning: '`make` needs TARGET. linux26 and linux2628 are gone since 2.0.'
    now:
      - '`make clean; make TARGET=linux-glibc USE_OPENSSL=1 USE_SYSTEMD=1`, or install the package'
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 make[99]: Target 'linux2628' was removed from HAProxy 2.0 due to being irrelevant and"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 make[99]: Makefile:600: *** unable to automatically detect the Lua library name, you can enforce its name with LUA_LIB_NAME=<name>'

  - id: haproxy.build-without-lua
    severity: warning
    layer: proxy
    title: The build of HAProxy does not find Lua
    pattern: /unable to automatically detect the Lua library name/
    hints: [unable to automatically detect the Lua library name]
    says: the build of HAProxy does not find Lua
    symptom: make ends without a program.
    meaning: USE_LUA=1 needs the headers of Lua 5.3 or later.
    now:
      - Install liblua5.4-dev or lua-devel, or name them with `LUA_INC=` and `LUA_LIB=`; or leave USE_LUA out
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - 'Nov 21 12:03:04 ctl1 make[99]: Makefile:600: *** unable to automatically detect the Lua library name, you can enforce its name with LUA_LIB_NAME=<name>'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'server a' unknown keyword 'resolvers'. Registered keywords :"

  - id: haproxy.not-built-with
    severity: critical
    layer: proxy
    title: This HAProxy lacks what the file asks for
    pattern: '/''bind[^'']{0,80}''(?: in section ''\w+'')?:? unknown keyword ''(?<word>ssl)''|''bind'' only supports the ''transparent''|''(?<service>prometheus-exporter)'' unknown service name|unknown keyword ''(?<lua>lua-load)'' in ''global''/'
    hints:
      - unknown keyword 'ssl'
      - only supports the 'transparent'
      - "' unknown service name"
      - keyword 'lua-load'
    programs: /haproxy/i
    says: 'this HAProxy lacks a part: {word}{service}{lua}'
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: TLS needs release 1.5 or later, built with USE_OPENSSL=1; Lua needs USE_LUA=1, the exporter USE_PROMEX=1. With 1.4 any unknown word behind `bind` gives this line.
    now:
      - '`haproxy -vv` lists the parts; `which -a haproxy`: is it one that was built by hand?'
      - Install the package of the distribution
    prevent: Packages, not builds by hand.
    source: 'HAProxy: src/cfgparse.c of 1.4 and 1.8, src/stream.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:40] : 'bind *:443' unknown keyword 'ssl'. Registered keywords :"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:40] : 'bind *:443' unknown keyword 'sll'. Registered keywords :"

  - id: haproxy.built-without-tls
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: This HAProxy was built without that part of TLS
    pattern: /option is not implemented in this version \(check build options\)|library does not support (?:TLS ALPN extension|protocol TLSv1)/
    hints: [option is not implemented in this version (check build options), 'library does not support ']
    says: this HAProxy was built without that part of TLS
    symptom: <<haproxy.file-refused>>
    meaning: 'It was built without USE_OPENSSL=1, or against an OpenSSL that is too old: ALPN needs 1.0.2.'
    now:
      - '`haproxy -vv | grep -i ssl`; install a package that is built against a newer one, or remove the word'
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' : 'alpn' : library does not support TLS ALPN extension"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'log' out of section."

  - id: haproxy.no-quic
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The TLS library of HAProxy has no QUIC
    pattern: /this SSL library does not support the QUIC protocol/
    hints: [this SSL library does not support the QUIC protocol]
    says: the TLS library of HAProxy has no QUIC
    symptom: <<haproxy.file-refused>>
    meaning: A bind line has `quic4@` or `quic6@`, and the OpenSSL of this build lacks what it needs.
    now:
      - Write `limited-quic` in global if the message offers it; else remove that bind line, or take a build with QUIC
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Binding [/a.cfg:8] for frontend web: this SSL library does not support the QUIC protocol. A limited compatibility layer may be enabled using the "limited-quic" global option if desired.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : HTTP frontend 'web' enables HTTP/2 via ALPN at [/a.cfg:11], so global.tune.bufsize must be at least 16384 bytes (8192 now)."

  - id: haproxy.built-without-systemd
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: This HAProxy was built without support for systemd
    pattern: /with systemd support \(-Ws\) requested, but not compiled/
    hints: ['(-Ws) requested, but not compiled']
    says: this HAProxy does not have `-Ws`
    symptom: HAProxy does not start.
    meaning: It was built by hand without USE_SYSTEMD=1, and the unit of a package starts it.
    now:
      - Build it with USE_SYSTEMD=1; or write `-W` and `Type=simple` in the unit
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/haproxy.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] (99) : master-worker mode with systemd support (-Ws) requested, but not compiled.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING] (99) : Exiting Master process...'
