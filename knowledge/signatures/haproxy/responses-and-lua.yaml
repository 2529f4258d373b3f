# Error pages, cache, compression and Lua scripts of HAProxy.

signatures:
  - id: haproxy.content-type-missing
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: An answer of HAProxy has a body and no type
    pattern: /a content type must be defined when non-empty payload is configured/
    hints: [a content type must be defined when non-empty payload is configured]
    says: an answer of HAProxy has a body and no type
    symptom: <<haproxy.file-refused>>
    meaning: '`return`, `deny` and `http-error` with `string` or `file` need `content-type`.'
    now:
      - Write `http-request return status 200 content-type text/plain string "ok"`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-request return' rule : a content type must be defined when non-empty payload is configured."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : errorfile : status code '418' not handled."

  - id: haproxy.status-not-handled
    severity: critical
    layer: proxy
    audit: [HB52]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no error page for this status
    pattern: /status code '\d{3}' not handled/
    hints: ["' not handled"]
    says: HAProxy has no error page for this status
    symptom: <<haproxy.file-refused>>
    meaning: errorfile and `deny_status` are for the errors that HAProxy makes itself; 404 came with 2.2. A page never replaces the answer of a server.
    now:
      - 'Remove the line. For an answer of your own: `http-request return status 404 content-type text/html file FILE`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : errorfile : status code '418' not handled."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : failed to parse log-format : no such format alias 'zz'. If you wanted to emit the '%' character verbatim, you need to use '%%'."

  - id: haproxy.cache-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The cache of HAProxy is not set up, or wrongly
    pattern: /unable to find the cache '(?<name>[^\s'"]{1,200})'|"max-object-size" is limited to|Size not specified for cache '|total-max-size wrong value|"total-max-size" \(\d+\) must not be greater/
    hints:
      - unable to find the cache '
      - '"max-object-size" is limited to'
      - Size not specified for cache '
      - total-max-size
    says: the cache of HAProxy is not set up, or wrongly
    symptom: <<haproxy.file-refused>>
    meaning: No section `cache` has this name, it lacks total-max-size (a number up to 4095, without a unit), or max-object-size is more than half of total-max-size. total-max-size is in megabytes, max-object-size in bytes.
    now:
      - Add `cache NAME` with `total-max-size 64` and `max-age 60`; use it by `http-request cache-use NAME` and `http-response cache-store NAME`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Size not specified for cache 'c'"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/etc/haproxy/haproxy.cfg:15]: total-max-size wrong value '64m'"
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/etc/haproxy/haproxy.cfg:15]: "total-max-size" (8000) must not be greater than 4095'
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : config: proxy 'web': unable to find the cache 'static' referenced by the filter 'cache'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'compression' : 'br' is not a supported algorithm."

  - id: haproxy.compression-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy does not have this compression
    pattern: "/'compression' ?: '[^']{1,80}' is not a supported algorithm/"
    hints: ["' is not a supported algorithm"]
    says: HAProxy does not have this compression
    symptom: <<haproxy.file-refused>>
    meaning: It has gzip and deflate, if it was built with USE_ZLIB=1 or USE_SLZ=1, and no brotli. Several are parted by spaces, not by commas.
    now:
      - '`haproxy -vv | grep -i compression`; write `compression algo gzip`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'compression' : 'br' is not a supported algorithm."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : log : unknown log facility 'format'"

  - id: haproxy.lua-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A Lua script of HAProxy does not load
    pattern: '/[Ll]ua runtime error:|error in [Ll]ua file ''(?<file>[^\s''"]{1,200})'': (?!cannot open)/'
    hints: ['lua runtime error:', error in lua file ', 'Lua runtime error:', error in Lua file ']
    says: a Lua script of HAProxy does not load
    symptom: <<haproxy.file-refused>>
    meaning: '"module not found": the library is not installed for the Lua of HAProxy, or lies outside of its path. Else the script has a fault, or calls what this release lacks.'
    now:
      - '`haproxy -vv | grep -i lua`; install the module for that version, or write `lua-prepend-path /etc/haproxy/?.lua` above `lua-load`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:9] : lua runtime error: error loading module 'a'"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : Lua runtime error: /etc/haproxy/auth.lua:1: module 'json' not found:"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : Missing LF on last line, file might have been truncated at position 31.'

  - id: haproxy.lua-fails-running
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A Lua script fails for a request
    pattern: '/Lua (?:function|sample-fetch|converter|applet \w{3,4}) ''[^'']{1,80}'': (?:runtime error|execution timeout|burst timeout)/'
    hints: [Lua function ', Lua sample-fetch ', Lua converter ', 'Lua applet ']
    says: a Lua script fails for a request
    symptom: <<haproxy.requests-fail>>
    meaning: "The script meets a value that it does not expect, often a header that is absent (nil). Or it blocks: files and sockets of Lua's own libraries stop the whole thread."
    now:
      - Correct the line that is named; use `core.tcp()` or `core.httpclient()` for the network
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.3: src/hlua.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Backend is using a static LB algorithm and only accepts weights '0%' and '100%'."
