# Time-outs of HAProxy: how they are written and what they cut.

signatures:
  - id: haproxy.time-has-more
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HA60]
    vague: true
    title: Something follows the unit of a time
    pattern: /unexpected character '.' after the timer value '(?<value>[^']{1,80})'/
    hints: ["' after the timer value '"]
    says: HAProxy reads only the first letter of the unit in `{value}`
    symptom: 'None so far: HAProxy starts. A later release may refuse the line.'
    meaning: The units are us, ms, s, m, h and d; `sec`, `min` or a `;` behind them are passed over. `500millis` is 500 minutes.
    now:
      - Write `30s` or `5m`
      - If HAProxy does not start, the cause stands in a line with [ALERT]
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/tools.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : unexpected character 'e' after the timer value '30sec', only (us=microseconds,ms=milliseconds,s=seconds,m=minutes,h=hours,d=days) are supported. This will be reported as an error in next versions."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:9] : unexpected character '.' in 'timeout client'"

  - id: haproxy.timeout-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no such time-out
    pattern: /'timeout' supports 'client'/
    hints: ["'timeout' supports 'client'"]
    says: HAProxy has no such time-out
    symptom: <<haproxy.file-refused>>
    meaning: 'The name is misspelt, or of a newer release: `tunnel`, `client-fin` and `server-fin` came with 1.5.'
    now:
      - Write one of those that the message lists
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'timeout' supports 'client', 'server', 'connect', 'check', 'queue' (got 'read')"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'stats admin' requires either 'if' or 'unless' followed by a condition."

  - id: haproxy.no-timeouts
    severity: warning
    layer: proxy
    title: A part of HAProxy has no time-outs
    pattern: /missing timeouts for (?<kind>\w+) '(?<name>[^']+)'/
    hints: [missing timeouts for]
    vague: true
    says: '{kind} {name} has no time-outs'
    symptom: None at first; connections of dead clients pile up until maxconn is reached.
    meaning: '`timeout client`, `timeout connect` or `timeout server` is not set.'
    now:
      - 'In `defaults`: `timeout connect 5s`, `timeout client 1m`, `timeout server 1m`'
    prevent: Time-outs in `defaults`.
    source: 'HAProxy: src/proxy.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : missing timeouts for backend 'galera'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : log format ignored for frontend 'galera'"

  - id: haproxy.queue-timeout
    severity: warning
    layer: proxy
    title: Requests wait for a free server until their time is up
    pattern: / (?<backend>[\w.-]{1,80})\/\S{1,80} \S{1,40} (?:503 )?\+?\d+ (?:\S{1,64} \S{1,64} )?sQ[ -]/
    hints: [' sQ']
    programs: /haproxy/i
    says: requests to {backend} wait too long in the queue
    symptom: 503, or a closed connection, after a long wait.
    meaning: 'All servers have as many connections as their `maxconn` allows, for longer than `timeout queue` (without it: `timeout connect`).'
    now:
      - Raise `maxconn` on the server lines to what the service bears, or find out why it is slow
    prevent: Workers and `maxconn` that fit each other.
    source: 'HAProxy configuration manual: session state at disconnection'
    atLeast: 5
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api api/<NOSRV> 0/30001/-1/-1/30001 503 212 - - sQ-- 1/1/0/0/3 0/9 "GET / HTTP/1.1"'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] db db/<NOSRV> 5001/-1/5001 0 sQ 1/1/0/0/0 0/9'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api api/ctl1 0/0/0/1/1 200 212 - - ---- 1/1/0/0/0 0/0 "GET /?a= sQ HTTP/1.1"'

  - id: haproxy.gateway-timeout
    severity: warning
    layer: proxy
    title: A service answers too late (504)
    pattern: / (?<backend>[\w.-]+)\/(?<peer>[^<\s]\S*) \S+ {1,4}504 \d+ \S+ \S+ sH/
    hints: [' 504 ']
    programs: /haproxy/i
    says: '{backend} answers too late (504)'
    symptom: Users see "504 Gateway Time-out"; what they asked for may still happen.
    meaning: The server took the request and did not answer within `timeout server`.
    now:
      - Is the database or RabbitMQ slow at this time? See the incident
      - 'Long calls by nature (uploads, lists of all projects): `timeout server 10m` in that backend only'
    prevent: Time-outs per service; more workers where requests queue.
    source: 'HAProxy configuration manual: session state at disconnection'
    atLeast: 5
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:02:04.000] nova nova/ctl1 0/0/0/-1/60001 504 194 - - sH-- 9/3/2/1/0 0/0 "GET / HTTP/1.1"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:02:04.000] nova nova/ctl1 0/0/0/5/5 200 504 - - ---- 9/3/2/1/0 0/0 "GET / HTTP/1.1"'

  - id: haproxy.silence-cut
    severity: info
    layer: proxy
    title: HAProxy ends transfers and tunnels that are silent
    pattern: / (?!galera|mariadb|mysql|rabbit|amqp|memcache)(?<backend>[\w.-]{1,80})\/\S{1,80} -?\d+\/[\d/+-]{3,40} (?:\d{3} )?\+?\d+ (?:\S{1,64} \S{1,64} )?(?<state>[cs]D)(?:[\w-]{2})? \d/
    hints: [' cD', ' sD']
    programs: /haproxy/i
    says: HAProxy cuts connections to {backend} after a silence ({state})
    symptom: Consoles and WebSockets freeze, uploads and long calls break, always after the same time.
    meaning: Nothing was sent for `timeout client` (cD) or `timeout server` (sD). The last of the times in the line is that limit.
    now:
      - 'WebSockets and mode tcp: `timeout tunnel 1h`; otherwise raise both time-outs for this service'
    prevent: Time-outs per service.
    source: 'HAProxy configuration manual: session state at disconnection'
    audit: [HA36, HA37, HB18]
    atLeast: 50
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] vnc vnc/ctl1 0/0/0/2/50003 101 300 - - cD-- 1/1/0/0/0 0/0 "GET /websockify HTTP/1.1"'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] ssh ssh/ctl1 1/0/50002 3211 cD 4/4/3/1/0 0/0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] ssh ssh/ctl1 1/0/502 3211 CD 4/4/3/1/0 0/0'

  - id: haproxy.idle-cut
    severity: warning
    layer: proxy
    title: HAProxy cuts idle connections of services
    pattern: / (?<backend>(?:galera|mariadb|mysql|rabbit|amqp|memcache)[\w.-]*)\/\S+ -?\d+\/-?\d+\/\+?\d+ \+?\d+ [cs]D /i
    hints: [' cD ', ' sD ']
    programs: /haproxy/i
    says: HAProxy cuts idle connections to {backend}
    symptom: Now and then a request fails with "server has gone away" or "connection reset".
    meaning: Services keep connections open without a word for longer than `timeout client` or `timeout server`.
    now:
      - 'In this backend: `timeout client 90m` and `timeout server 90m`'
      - or `connection_recycle_time` of the services below the time-out
    prevent: 'Send RabbitMQ connections past HAProxy: services know all members.'
    source: 'HAProxy configuration manual: session state at disconnection; oslo.db: connection_recycle_time'
    audit: [HA05, DB08]
    atLeast: 20
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.11:40312 [21/Nov/2026:11:02:04.000] galera galera/ctl1 1/0/3600001 5123 cD 90/80/80/80/0 0/0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.11:40312 [21/Nov/2026:11:02:04.000] galera galera/ctl1 1/0/36 5123 -- 90/80/80/80/0 0/0'

  - id: haproxy.request-late
    severity: info
    layer: proxy
    title: Clients do not send their request in time
    pattern: / [\w.-]{1,80}\/<NOSRV> \S{1,40} 408 \d+ \S+ \S+ cR|browser didn't send a complete request in time/
    hints: [' cR--', a complete request in time]
    says: HAProxy itself answers 408
    symptom: Mostly none; some browsers show "408 Request Time-out".
    meaning: 'Browsers open connections in advance and leave them unused. For every request: `timeout http-request` has no unit and is milliseconds, large packets are lost (MTU), or the port is not for HTTP.'
    now:
      - '`timeout http-request 10s`; `option http-ignore-probes` keeps unused connections out of log and answers'
      - 'For a database or SSH: `mode tcp`'
    prevent: Units behind all times.
    source: 'HAProxy configuration manual: session state at disconnection; what HAProxy 3.0 wrote'
    audit: [HA49]
    atLeast: 50
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api api/<NOSRV> -1/-1/-1/-1/1007 408 0 - - cR-- 1/1/0/0/0 0/0 "<BADREQ>"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api api/<NOSRV> -1/-1/-1/-1/7 400 0 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"'

  - id: haproxy.upload-stalls
    severity: warning
    layer: proxy
    atLeast: 5
    programs: /haproxy|^docker|^podman/i
    title: The body of a request does not arrive
    pattern: /408 \d+ \S{1,64} \S{1,64} cH[\w-]{2} \d/
    hints: ['- cH']
    says: the body of a request does not arrive
    symptom: Uploads end with 408.
    meaning: The client sent nothing for `timeout client`. Large packets are lost on the way (MTU), or its Content-Length is larger than its body.
    now:
      - 'Raise `timeout client`; from the client: `ping -M do -s 1472 VIP`. Behind a tunnel add `mss 1360` to the bind line'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/5 500 187 - - PH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"

  - id: haproxy.client-gives-up
    severity: info
    layer: proxy
    atLeast: 50
    programs: /haproxy|^docker|^podman/i
    title: Clients give up before the server answers
    pattern: /\/-1\/\+?\d{4,9} (?:-1|400|503) \d+ \S{1,64} \S{1,64} CH[\w-]{2} \d/
    hints: ['- CH']
    says: clients give up before the server answers
    symptom: <<haproxy.requests-fail>>
    meaning: The client, or a balancer in front, has a shorter time-out than the server needs. The last of the times in the line is that limit.
    now:
      - Find out why the service is slow; raise the time-out of the client or of the balancer in front
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/60005 400 187 - - CH-- 1/1/0/0/0 0/0 "POST /v2 HTTP/1.1"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/-1/50005 408 212 - - cH-- 1/1/0/0/0 0/0 "PUT /v2/images HTTP/1.1"
