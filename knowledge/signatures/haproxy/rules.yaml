# Request rules of HAProxy: actions, order, redirects and rewrites.

signatures:
  - id: haproxy.action-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: This kind of rule has no such action
    pattern: /'(?:http-request|http-response)' expects '(?:allow|wait-for|[\w-]{1,30}', ')|expects 'accept', 'reject', '/
    hints: ["' expects '", "expects 'accept', 'reject', '"]
    says: this kind of rule has no such action
    symptom: <<haproxy.file-refused>>
    meaning: 'The action at the end of the message is misspelt; or is of another kind of rule (tcp-request has `reject`, not `deny`; set-path is for requests, set-status for answers); or came later: set-header with 1.5, set-path with 1.6, replace-path with 2.1, return with 2.2. `lua.NAME` needs its `lua-load` above.'
    now:
      - Take one of the actions that the message lists
      - '`haproxy -v`, and the manual of that release. Before 2.1 there are also `reqrep` and `reqadd`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'http-request' expects 'allow', 'deny', 'auth', 'redirect', 'tarpit', 'add-header', but got 'set-path'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'http-request set-header' expects either 'if' or 'unless' followed by a condition but found 'c'."

  - id: haproxy.value-has-spaces
    severity: critical
    layer: proxy
    instead: [haproxy.word-too-many]
    audit: [HA64]
    programs: /haproxy|^docker|^podman/i
    title: A rule has too many or too few words
    pattern: '/(?:expects|or) either ''if'' or ''unless'' followed by a condition but found ''(?<word>[^\s''"]{1,200})''|expects only one argument, don''t forget to escape spaces|header''(?: rule :)? expects exactly \d arguments/'
    hints:
      - either 'if' or 'unless' followed by a condition but found '
      - expects only one argument, don't forget to escape spaces
      - "header' expects exactly "
      - "header' rule : expects exactly "
    says: a rule has too many or too few words
    symptom: <<haproxy.file-refused>>
    meaning: A space ends the value, and HAProxy takes what follows for a condition. Before 1.6 quotes do not help. So a value with spaces is not in quotes; or the value, or the `if` before a condition, is missing.
    now:
      - 'Put the whole value into double quotes: `"max-age=63072000; preload"`; or write a backslash before each space'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:9] : 'http-request deny' expects 'realm' for 'auth' or either 'if' or 'unless' followed by a condition but found 'outside'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected in frontend 'fe' while parsing 'http-request set-header' rule : expects exactly 2 arguments."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'http-request set-header' expects either 'if' or 'unless' followed by a condition but found 'c'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : log-format expects only one argument, don't forget to escape spaces!"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected while parsing an 'http-request deny' condition : no such ACL : '{src'."

  - id: haproxy.status-without-word
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.value-has-spaces]
    audit: [HB83]
    title: A status code stands in a rule without its keyword
    pattern: /'http-re(?:quest|sponse) (?<action>deny|return|tarpit)' expects either 'if' or 'unless' followed by a condition but found '(?<code>\d{3})'/
    hints: [expects either 'if' or 'unless' followed by a condition but found ']
    says: '`{action} {code}` lacks the word before the code'
    symptom: <<haproxy.file-refused>>
    meaning: The code does not follow the action at once, as it does in nginx.
    now:
      - Write `http-request deny deny_status 403` or `http-request return status 200`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/http_rules.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11]: 'http-request deny' expects either 'if' or 'unless' followed by a condition but found '403'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11]: 'http-request del-header' expects either 'if' or 'unless' followed by a condition but found 'b'."

  - id: haproxy.set-var-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB83]
    title: HAProxy cannot read a set-var rule
    pattern: '/set-var(?:\([^)\n]{0,80}\))?'' rule : (?:invalid syntax at char|missing fetch method|invalid or incomplete action)/'
    hints: [invalid syntax at char, missing fetch method, invalid or incomplete action]
    says: HAProxy cannot read a set-var rule
    symptom: <<haproxy.file-refused>>
    meaning: The name stands in brackets, begins with txn., req., res., sess. or proc., and has no `-`. The value is an expression without `%[ ]`; a fixed text is `str(TEXT)`.
    now:
      - Write `http-request set-var(txn.my_host) req.hdr(host)`; `set-var-fmt` (since 2.5) takes a text with `%[ ]`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/vars.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected in frontend 'fe' while parsing 'http-request set-var(txn.my-var)' rule : invalid syntax at char '-var)'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected in frontend 'fe' while parsing 'http-request set-var(txn.foo)' rule : missing fetch method."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected in frontend 'fe' while parsing 'http-request set-var' rule : invalid or incomplete action 'set-var'. Expects 'set-var(<var-name>)', 'set-var-fmt(<var-name>)' or 'unset-var(<var-name>)'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected while parsing ACL 'a' : missing fetch method in ACL expression ''."

  - id: haproxy.percent-sign
    severity: critical
    layer: proxy
    instead: [haproxy.expression-wrong]
    programs: /haproxy|^docker|^podman/i
    title: A percent sign is taken for the start of a value
    pattern: /If you wanted to emit the '%' character verbatim(?![^\n]{0,40} in log-format expressions)/
    hints: [If you wanted to emit the '%' character verbatim]
    says: a percent sign is taken for the start of a value
    symptom: <<haproxy.file-refused>>
    meaning: In headers, redirects and log-format `%` begins a value, also in `%20`. Or the name behind it is misspelt, or of a newer release.
    now:
      - Write `%%` for the sign itself, and `%[EXPRESSION]` for a value
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : failed to parse log-format : no such format alias 'zz'. If you wanted to emit the '%' character verbatim, you need to use '%%'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING] 324/120304 (99) : parsing [/a.cfg:9] : no such format variable 'z' in 'log-format'. If you wanted to emit the '%' character verbatim, you need to use '%%' in log-format expressions."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web': unable to find table 'web' referenced by track-sc0."

  - id: haproxy.capture-undeclared
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A capture has no slot
    pattern: /unable to find capture id '/
    hints: [unable to find capture id ']
    says: a capture has no slot
    symptom: <<haproxy.file-refused>>
    meaning: '`capture … id 0` needs a slot that the frontend declares.'
    now:
      - Write `declare capture request len 64` (or `response`) in the frontend, or `http-request capture EXPRESSION len 64`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web': unable to find capture id '0' referenced by http-response capture rule."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : config: proxy 'web': unable to find the cache 'static' referenced by the filter 'cache'."

  - id: haproxy.rule-never-acts
    severity: warning
    layer: proxy
    title: A rule of HAProxy never acts
    pattern: /acl (?:'(?<name>[^']{1,80})' )?will never match (?:in '[^']{1,40}' )?because|action is final and has no condition attached|L6 sample fetches ignored on HTTP proxies/
    hints: ['will never match ', further entries are NOOP, L6 sample fetches ignored]
    programs: /haproxy/i
    vague: true
    says: a rule never acts (acl {name})
    symptom: HAProxy starts, and does something else than is written.
    meaning: '"Incompatible": a rule for the answer asks the path or a header of the request, which is gone by then; or a rule comes before what it asks is known. "NOOP": a rule without a condition stands above it. "L6": `req.ssl_sni` and payload are for mode tcp.'
    now:
      - 'Keep the value: `http-request set-var(txn.path) path`, then ask `var(txn.path)`'
      - Where TLS ends ask `ssl_fc_sni` or `hdr(host)`
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: what HAProxy 3.0 wrote
    audit: [HA95, HA65]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : anonymous acl will never match in 'tcp-request connection' because it uses keyword 'hdr' which is incompatible with 'frontend tcp-request connection rule'"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/a.cfg:16] : acl 'a' will never match because it only involves keywords that are incompatible with 'frontend http-response header rule'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : parsing acl keyword 'path_beg' : no pattern to match against were provided, so this ACL will never match."

  - id: haproxy.content-without-delay
    severity: warning
    layer: proxy
    audit: [HB20]
    programs: /haproxy|^docker|^podman/i
    title: Rules look at content that has not come yet
    pattern: /found in a frontend without any 'tcp-request inspect-delay'/
    hints: [found in a frontend without any 'tcp-request inspect-delay']
    vague: true
    says: rules look at content that has not come yet
    symptom: Now and then connections go to the default backend, or are closed.
    meaning: Without a delay HAProxy decides at once, often before the client has sent its hello.
    now:
      - Write `tcp-request inspect-delay 5s` and `tcp-request content accept if { req.ssl_hello_type 1 }`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : frontend 'tls' : some 'tcp-request content' rules explicitly depending on request contents were found in a frontend without any 'tcp-request inspect-delay' setting."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : Removing incomplete section 'mailers m'."

  - id: haproxy.denied
    severity: info
    layer: proxy
    title: A rule of HAProxy refuses requests
    pattern: / [\w.-]{1,80}\/<NOSRV> \S{1,40} 403 \d+ \S+ \S+ PR|Request forbidden by administrative rules/
    hints: [' PR--', by administrative rules]
    says: HAProxy itself answers 403
    symptom: '"403 Forbidden" that the service never sees.'
    meaning: An `http-request deny` matches. Behind NAT or another proxy `src` is not the address of the client; `!a or !b` holds for nearly all.
    now:
      - '`grep -n -e deny -e acl /etc/haproxy/haproxy.cfg` against the address at the start of the log line'
    prevent: Try each refusal from inside and outside.
    source: what HAProxy 3.0 wrote
    audit: [HB01]
    atLeast: 50
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api api/<NOSRV> 0/-1/-1/-1/0 403 192 - - PR-- 1/1/0/0/0 0/0 "GET /a HTTP/1.1"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api api/ctl1 0/0/0/1/1 403 192 - - ---- 1/1/0/0/0 0/0 "GET /a HTTP/1.1"'

  - id: haproxy.redirect-wrong
    severity: critical
    layer: proxy
    audit: [HA64]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot read a redirect
    pattern: /expects 'code', 'prefix', 'location'|unsupported HTTP code '[^\n]{0,160}?\(must be one of 301|redirection type expected \('prefix'/
    hints:
      - expects 'code', 'prefix', 'location'
      - unsupported HTTP code '
      - redirection type expected ('prefix'
    says: HAProxy cannot read a redirect
    symptom: <<haproxy.file-refused>>
    meaning: It begins with `location`, `prefix` or `scheme` (since 1.5), and the code is 301, 302, 303, 307 or 308. `if` stands before the condition.
    now:
      - Write `http-request redirect scheme https code 301 unless { ssl_fc }`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-request redirect' rule : 'code': unsupported HTTP code '200' (must be one of 301, 302, 303, 307 or 308)."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-request return' rule : a content type must be defined when non-empty payload is configured."

  - id: haproxy.redirect-loop
    severity: warning
    layer: proxy
    audit: [HA67, HA96, HB31]
    title: Clients are redirected in a circle
    pattern: '/ERR_TOO_MANY_REDIRECTS|curl: \(47\) Maximum \(\d+\) redirects followed/'
    hints: [ERR_TOO_MANY_REDIRECTS, 'curl: (47) Maximum (']
    says: clients are redirected in a circle
    symptom: The page does not load.
    meaning: TLS ends at the proxy, the service sees plain HTTP and redirects to https again. Or the proxy redirects without a condition, or sits behind another one that speaks HTTP to it.
    now:
      - '`curl -sIL URL | grep -i -e ^location -e ^server` shows who redirects'
      - 'In HAProxy: `http-request set-header X-Forwarded-Proto https if { ssl_fc }`, and let the service trust it (Horizon: SECURE_PROXY_SSL_HEADER)'
      - Redirect only `unless { ssl_fc }`; behind another proxy ask `hdr(x-forwarded-proto)`
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: redirect, ssl_fc'
    matches:
      - 'Nov 21 12:03:04 ctl1 bash[99]: curl: (47) Maximum (50) redirects followed'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 bash[99]: galera,db1,0,0,0,0,,0,0,0,,0,,0,0,0,0,DOWN,1,1,0,1,1,10,10,,1,2,1,,0,,2,0,,0,L4CON,,0,'

  - id: haproxy.rewrite-no-room
    severity: warning
    layer: proxy
    atLeast: 3
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no room to add a header
    pattern: / 500 \d+ \S{1,64} \S{1,64} P[RH][\w-]{2} \d/
    hints: ['- PH', '- PR']
    says: HAProxy has no room to add a header
    symptom: Requests with large cookies or tokens get 500.
    meaning: 'A rule that sets a header failed: the headers fill the buffer, and the reserve for changes is used up. A rule that denies with status 500 looks the same.'
    now:
      - Write `tune.bufsize 32768` and `tune.maxrewrite 4096` in global; each connection then takes more memory
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/5 503 187 - - RC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/5 503 187 - - RC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/5 503 187 - - RC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
