# Sections of haproxy.cfg, their names and their modes.

signatures:
  - id: haproxy.out-of-section
    severity: critical
    layer: proxy
    instead: [haproxy.unknown-keyword]
    programs: /haproxy|^docker|^podman/i
    title: A line stands above the first section
    pattern: /unknown keyword '(?<word>[^\s'"]{1,200})' out of section/
    hints: [unknown keyword ']
    says: a line stands above the first section
    symptom: <<haproxy.file-refused>>
    meaning: The line `global` or `defaults` above it is missing or commented out. If the word looks like `global` itself, a byte order mark or another invisible character begins the file. With several files each must begin with a section.
    now:
      - '`head -n 3 FILE | cat -A`; a mark shows as M-oM-;M-?: save the file as UTF-8 without BOM'
      - Else write the head of the section above the line. Is this file meant for HAProxy at all?
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'log' out of section."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'server' in 'global' section"

  - id: haproxy.head-missing
    severity: critical
    layer: proxy
    instead: [haproxy.unknown-keyword]
    audit: [HA53]
    programs: /haproxy|^docker|^podman/i
    title: A line of a proxy stands in a section that does not take it
    pattern: /unknown keyword '(?:server|bind|mode|balance|acl|option|timeout|use_backend|default_backend|http-request|retries)' in '(?:global|userlist|resolvers|cache)' section/
    hints:
      - "' in 'global' section"
      - "' in 'userlist' section"
      - "' in 'resolvers' section"
      - "' in 'cache' section"
    says: a line of a proxy stands in a section that does not take it
    symptom: <<haproxy.file-refused>>
    meaning: A section goes on to the next head, however it is indented. This line belongs into defaults, a frontend or a backend, whose head is missing or commented out. Or the line was put into the wrong section.
    now:
      - Write `defaults`, `frontend NAME` or `backend NAME` above it, or move the line
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'server' in 'global' section"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'tune.ssl.default-dh-param' in 'defaults' section"

  - id: haproxy.global-word-in-proxy
    severity: critical
    layer: proxy
    instead: [haproxy.unknown-keyword]
    audit: [HA53]
    programs: /haproxy|^docker|^podman/i
    title: A global setting stands in another section
    pattern: /unknown keyword '(?:tune\.[\w.-]{1,60}|ssl-default-[\w-]{1,40}|daemon|chroot|pidfile|nbthread|lua-load|c(?:a|rt)-base)' in '(?:defaults|frontend|backend|listen)' section/
    hints:
      - unknown keyword 'tune.
      - unknown keyword 'ssl-default-
      - unknown keyword 'daemon
      - unknown keyword 'chroot
      - unknown keyword 'pidfile
      - unknown keyword 'nbthread
      - unknown keyword 'lua-load
      - -base' in '
    says: a global setting stands in another section
    symptom: <<haproxy.file-refused>>
    meaning: It was added at the end of the file, or below `defaults`.
    now:
      - Move it into the section `global`
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'tune.ssl.default-dh-param' in 'defaults' section"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:3]: too many words, truncating after word 64, position 800: <10.0.0.65>.'

  - id: haproxy.global-too-late
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A global setting stands below other sections
    pattern: /not allowed if a non-global section was previously defined/
    hints: [not allowed if a non-global section was previously defined]
    says: a global setting stands below other sections
    symptom: <<haproxy.file-refused>>
    meaning: Threads must be known before the first proxy is read. With several files, the one with `global` may be read too late.
    now:
      - Move the line into `global` at the top, and give that file first behind `-f`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'nbthread' not allowed if a non-global section was previously defined. This parameter must be declared in the first global section"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : Lua runtime error: /etc/haproxy/auth.lua:1: module 'json' not found:"

  - id: haproxy.wrong-section
    severity: warning
    layer: proxy
    title: A line stands in a section that has no use for it
    pattern: /'(?<word>[\w -]{1,40})' (?:(?:will be )?(?:ignored|not allowed) because \w+ '(?<name>[^']{1,80})' has no (?:front|back)end capability|directive is ignored in backends|not allowed in (?:anonymous )?'defaults')/
    hints: [end capability, is ignored in backends, "'defaults' section"]
    programs: /haproxy/i
    vague: true
    says: '`{word}` does not count in this section ({name})'
    symptom: The port is not open, the server gets nothing, or the setting has no effect.
    meaning: '`bind`, `timeout client` and the form of the log belong to a frontend; `server`, `balance` and `timeout server` to a backend; `listen` has both. Rules do not belong into defaults. Often the line that opens the next section is missing or commented out.'
    now:
      - Move the line, or write the `frontend` or `backend` line above it
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: 'HAProxy: src/cfgparse.c; what HAProxy 3.0 wrote'
    audit: [HA53, HA64]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/a.cfg:15] : 'timeout server' will be ignored because frontend 'f' has no backend capability"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : parsing [/a.cfg:44] : backend 'b' : 'log-format' directive is ignored in backends."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : parsing [/a.cfg:14]: 'option tcplog' overrides previous 'option httplog' in 'defaults' section."

  - id: haproxy.address-in-head
    severity: critical
    layer: proxy
    instead: [haproxy.word-too-many]
    audit: [HA29]
    programs: /haproxy|^docker|^podman/i
    title: An address or another word stands behind the name of a section
    pattern: /please use the 'bind' keyword for listening addresses|'(?:listen|frontend)' cannot handle unexpected argument '/
    hints: [please use the 'bind' keyword for listening addresses, "' cannot handle unexpected argument '"]
    says: an address or another word stands behind the name in the first line of a section
    symptom: <<haproxy.file-refused>>
    meaning: '`listen NAME ADDRESS:PORT` of old guides is refused since 1.6. Or the name has a space in it.'
    now:
      - 'Keep `listen NAME`, and move the address into a `bind` line below it: `bind *:PORT`'
      - <<haproxy.test-and-reload>>
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'listen' cannot handle unexpected argument '0.0.0.0:80'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : character '/' is not permitted in 'frontend' name 'a/b'."

  - id: haproxy.name-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A name has a character that HAProxy does not take
    pattern: /is not permitted in (?:acl|'\w{1,12}') name '(?<name>[^\s'"]{1,200})'/
    hints: ['is not permitted in ']
    says: HAProxy does not take the name {name}
    symptom: <<haproxy.file-refused>>
    meaning: Names are of letters, digits, `-`, `_`, `.` and `:`. A slash, star or brace mostly comes from a template; an invisible one from a web page or from Windows line ends.
    now:
      - '`sed -n LINEp FILE | cat -A` shows it. Rename the section or acl, and all lines that name it'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : character '/' is not permitted in 'frontend' name 'a/b'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'backend' expects an <id> argument"

  - id: haproxy.name-missing
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A section has no name
    pattern: /'(?:backend|frontend|listen)' expects an <id> argument/
    hints: ["' expects an <id> argument"]
    says: a section has no name
    symptom: <<haproxy.file-refused>>
    meaning: '`frontend`, `backend` and `listen` need a name in the same line. It was left out, or a variable of a template was empty.'
    now:
      - Write `backend NAME`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'backend' expects an <id> argument"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown proxy mode 'https'."

  - id: haproxy.name-twice
    severity: warning
    layer: proxy
    title: Two parts of HAProxy have the same name
    pattern: /\b(?<kind>\w{1,20}) '(?<name>[^']+)' has (?:the )?same name as (?<other>\w+)/
    hints: [has the same name as, has same name as]
    programs: /haproxy/i
    says: '{kind} {name} exists twice'
    symptom: With [ALERT] HAProxy does not start; with [WARNING] a later release will not.
    meaning: A section or nameserver was copied, two files write it, or `-f` names a file and also its directory. A frontend and a backend may share a name up to 3.2, with a warning since 3.1.
    now:
      - '`grep -n -e ^listen -e ^frontend -e ^backend -r /etc/haproxy | sort -k2`'
      - Rename or remove one; test with `haproxy -c`
    prevent: One file per service.
    source: 'HAProxy: src/cfgparse-listen.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Parsing [/etc/haproxy/haproxy.cfg:16]: nameserver 'a' has same name as another nameserver (declared at /etc/haproxy/haproxy.cfg:15)."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Parsing [/etc/haproxy/haproxy.cfg:60]: listen 'nova' has the same name as backend 'nova' declared at /etc/haproxy/haproxy.cfg:20."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy nova started.'

  - id: haproxy.defaults-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A section names defaults or error pages that are not there
    pattern: /defaults section '(?<name>[^\s'"]{1,200})' not found for|unknown http-errors section '/
    hints: [defaults section ', unknown http-errors section ']
    says: a section names defaults or error pages that are not there
    symptom: <<haproxy.file-refused>>
    meaning: The section behind `from` must stand above, with that name; one behind `errorfiles` must exist. Files of a directory are read in the order of their names.
    now:
      - Add the section, or correct the name
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : defaults section 'base' not found for frontend 'web'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'nbthread' not allowed if a non-global section was previously defined. This parameter must be declared in the first global section"

  - id: haproxy.mode-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no such mode
    pattern: /unknown proxy mode '(?<mode>[^\s'"]{1,200})'|'mode health' doesn't exist anymore/
    hints: [unknown proxy mode ', "'mode health' doesn't exist anymore"]
    says: HAProxy has no such mode
    symptom: <<haproxy.file-refused>>
    meaning: The modes for traffic are `tcp` and `http`, in small letters. There is none for https or UDP.
    now:
      - 'For https: `mode http` with `bind … ssl crt FILE`, or `mode tcp` to pass it through'
      - 'For UDP take IPVS (Keepalived) or nginx. For `mode health`: `http-request return status 200`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown proxy mode 'https'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind' : dgram-type address not acceptable in 'udp@10.0.0.5:53'"

  - id: haproxy.modes-differ
    severity: critical
    layer: proxy
    title: A frontend and its backend have different modes
    pattern: /(?:(?<from>'[^']{1,200}') (?:\(\S{1,200}\) )?)?tries to use incompatible (?:tcp|http) \w+ '(?<backend>[^']+)'|Unable to use proxy '[^']{1,200}' with wrong mode/
    hints: ["' with wrong mode", tries to use incompatible]
    programs: /haproxy/i
    says: '{from} cannot use the backend {backend}: another mode'
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: One is in `mode http` and the other in `mode tcp`. A section without a mode has that of the defaults above it, and tcp when those name none.
    now:
      - 'Write the same `mode` into both sections: tcp for databases and TLS that is passed through, http for the APIs'
      - <<haproxy.test-and-reload>>
    prevent: Name the mode in every section.
    source: 'HAProxy: src/proxy.c; src/cfgparse.c in 1.8'
    audit: [HA68]
    matches:
      - 2026-11-21T12:03:04.123456789Z http frontend 'a' tries to use incompatible tcp backend 'b' in a 'use_backend' rule
      - "2026-11-21T12:03:04.123456789Z Unable to use proxy 'b' with wrong mode, required: http, has: tcp."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : http frontend 'api' (/etc/haproxy/haproxy.cfg:30) tries to use incompatible tcp backend 'nova' (/etc/haproxy/haproxy.cfg:40) as its default backend (see 'mode')."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE]   (99) : Loading success.'
