# Health checks of HAProxy that fail and take a server out.

signatures:
  - id: haproxy.server-down
    witnessOf: backend
    severity: warning
    layer: proxy
    title: HAProxy took a server out
    pattern: '/(?:Server |^)(?<backend>[^\s/]+)\/(?<peer>\S+) is DOWN, reason: (?!Layer7 wrong status, code: (?:[234]\d\d\b|501|\d+, info: .{1,12}(?:Access denied|Client does not support auth|Host '')))(?<why>[^,]+)|Server (?<pool>[^\s/]{1,200})\/(?<server>\S{1,200}) is DOWN(?:\.|$)/'
    hints: [' is DOWN']
    says: HAProxy took {backend}{pool}/{peer}{server} out ({why})
    symptom: None while others are left; 503 or closed connections once all are out.
    meaning: Its health check failed. The service is down or listens elsewhere, a firewall stops the check, or the check does not fit the service. A check that asks for the primary (Patroni, Redis) marks every replica DOWN on purpose.
    now:
      - 'The check by hand, from this host: `curl -v http://SERVER:PORT/PATH`'
      - 'Layer4 refused: it does not run, or listens on another address. Timeout, No route to host: the host is gone, or its firewall keeps the port shut. Permission denied: SELinux, `setsebool -P haproxy_connect_any 1`'
      - 'Layer7 503 from clustercheck: the member is not synced, or its login fails as the user of xinetd. Layer7 timeout: the answer is slower than `timeout check`, or `inter`'
      - 'Invalid response, Socket error: the port speaks TLS (`check-ssl`) or no HTTP, the text of `http-check expect` is missing, or clustercheck hangs up before it has read the request'
      - 'Layer6: TLS fails. The port speaks none, the certificate does not fit `ca-file` or `verifyhost`, or the server wants a name (`check-sni NAME`, not `sni`). Try `openssl s_client -connect SERVER:PORT -servername NAME`'
    prevent: Checks that see a frozen service (HTTP, not TCP) with a deadline.
    source: 'HAProxy: src/server.c'
    audit: [HA02, HA08, HA75]
    hastack: hastack status
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: api/ctl3 is DOWN, reason: Layer4 timeout, check duration: 2000ms.'
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: Server app/web1 is DOWN. 0 active and 0 backup servers left.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server mariadb/ctl2 is DOWN, reason: Layer4 timeout, check duration: 1001ms. 0 active and 2 backup servers left.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server nova/ctl2 is DOWN, reason: Layer7 wrong status, code: 503'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server mariadb/ctl2 is going DOWN for maintenance'

  - id: haproxy.server-up
    severity: info
    layer: proxy
    title: HAProxy took a server back
    pattern: /Server (?<backend>[^\s/]+)\/(?<peer>\S+) is UP/
    hints: [' is UP, reason: ', ' is UP.']
    says: '{backend}/{peer} is back'
    symptom: None.
    meaning: Its health check passes again.
    now:
      - Nothing
    prevent: Nothing.
    source: 'HAProxy: src/server.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server mariadb/ctl2 is UP, reason: Layer7 check passed, code: 200'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server mariadb/ctl2 is DOWN, reason: x'

  - id: haproxy.check-failed
    severity: info
    layer: proxy
    title: Single checks of a server fail
    pattern: '/Health check for (?:backup )?server (?<backend>[^\s/]+)\/(?<peer>\S+) failed, reason: (?<why>[^,]+)/'
    hints: ['Health check for ']
    programs: /haproxy/i
    says: a check of {backend}/{peer} fails ({why})
    symptom: None until `fall` of them fail in a row.
    meaning: 'Layer4: nothing listens on that address and port, or a firewall or SELinux is in the way. Layer6: TLS does not fit. Layer7: the answer is late, or not the expected one.'
    now:
      - 'The check by hand, from this host: `curl -v http://SERVER:PORT/PATH`'
    prevent: Try a new check with curl against a healthy server first.
    source: 'HAProxy configuration manual: option log-health-checks'
    atLeast: 10
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Health check for server nova/ctl1 failed, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms, status: 1/2 UP.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Health check for server nova/ctl1 succeeded, reason: Layer4 check passed, check duration: 0ms, status: 3/3 UP.'

  - id: haproxy.stats-no-connection
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A server takes no connection of its health check
    pattern: '/,DOWN,[^\n]{0,120},L4(?:CON|TOUT),|\bL4(?:CON|TOUT) in \d|(?=Layer4 )(?<!Server \S{1,200} is DOWN, reason: | failed, reason: )Layer4 (?:connection problem|timeout)/'
    hints: [',L4CON,', ',L4TOUT,', 'L4CON in ', 'L4TOUT in ', Layer4 connection problem, Layer4 timeout]
    says: a server takes no connection of its health check
    symptom: The server gets no requests.
    meaning: 'L4CON, "connection problem": nothing listens on that address and port, or a firewall or SELinux refuses. L4TOUT, "timeout": no answer at all: the host is away, or a firewall drops.'
    now:
      - 'From the proxy: `nc -vz SERVER PORT`, with the port behind `check port` if there is one; on the server `ss -ltn`: does it listen on 127.0.0.1 only?'
      - 'Port 9200 of Galera: the socket unit or xinetd of clustercheck must run. In a container 127.0.0.1 is HAProxy itself'
      - 'SELinux: `setsebool -P haproxy_connect_any 1`'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.2: src/check.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z L4CON in 0ms
      - '2026-11-21T12:03:04.123456789Z Layer4 connection problem, info: "Connection refused"'
      - 'Nov 21 12:03:04 ctl1 bash[99]: galera,db1,0,0,0,0,,0,0,0,,0,,0,0,0,0,DOWN,1,1,0,1,1,10,10,,1,2,1,,0,,2,0,,0,L4CON,,0,'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: Server a/b is DOWN, reason: Layer4 timeout, check duration: 2001ms.'
      - 'Nov 21 12:03:04 ctl1 bash[99]: web,a,0,0,0,0,,0,0,0,,0,,0,0,0,0,DOWN,1,1,0,1,1,10,10,,1,2,1,,0,,2,0,,0,L7STS,404,1,'

  - id: haproxy.check-forbidden
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    programs: /haproxy|^docker|^podman/i
    title: The system forbids HAProxy to reach a server
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: Layer4 connection problem, info: "General socket error \(Permission denied\)/'
    hints: [' is DOWN, reason: Layer4 connection problem, info: "General socket error (Permission denied)']
    says: HAProxy may not connect to {server}
    symptom: All servers on this port count as down, and curl from the same host works.
    meaning: SELinux lets HAProxy connect to the ports of web servers only. For a UNIX socket its mode keeps the user haproxy out.
    now:
      - '`setsebool -P haproxy_connect_any 1`; `ausearch -m avc -c haproxy` shows it'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server db/a is DOWN, reason: Layer4 connection problem, info: "General socket error (Permission denied)", check duration: 0ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: External check error, code: 255, check duration: 3ms.'

  - id: haproxy.stats-wrong-answer
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A server answers its health check wrongly or too late
    pattern: '/,DOWN,[^\n]{0,120},L(?:7STS|[67]RSP),|\bL(?:7STS\/\d{1,3}|[67]RSP|[67]TOUT) in \d|(?=Layer[67] )(?<!Server \S{1,200} is DOWN, reason: | failed, reason: )Layer[67] (?:wrong status|invalid response|timeout)/'
    hints: [',L7STS,', ',L7RSP,', ',L6RSP,', L7STS/, 'RSP in ', 'TOUT in ', 'Layer7 ', 'Layer6 ']
    says: a server answers its health check wrongly or too late
    symptom: The server gets no requests.
    meaning: 'L7STS, "wrong status": another status than 2xx or 3xx, mostly because the check asks a wrong path or lacks the Host header. L7RSP, "Layer7 invalid response": no HTTP (the port wants TLS), or not the expected text. L6RSP, "Layer6": TLS fails: the port speaks none, wants a name (SNI), or its certificate is not trusted. Timeout: slower than `timeout check` or `inter`.'
    now:
      - '`curl -i` the path of `option httpchk`. 400, 404, 405: name a path, GET and a Host header. 503 of clustercheck: the member is not synced, or the script cannot log in; run it by hand'
      - 'TLS: `check-ssl` only for a port that speaks it, with `check-sni NAME` and the right `ca-file`'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.2: src/check.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z L7STS/503 in 12ms
      - '2026-11-21T12:03:04.123456789Z Layer6 invalid response, info: "SSL handshake failure"'
      - 'Nov 21 12:03:04 ctl1 bash[99]: web,a,0,0,0,0,,0,0,0,,0,,0,0,0,0,DOWN,1,1,0,1,1,10,10,,1,2,1,,0,,2,0,,0,L7STS,404,1,'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z L7OK/200 in 1ms
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: Server a/b is DOWN, reason: Layer7 timeout, check duration: 2001ms.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web~ web/<NOSRV> -1/-1/-1/-1/0 503 212 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"'

  - id: haproxy.check-question
    severity: warning
    layer: proxy
    title: A server answers its check, with a status that does not count
    pattern: '/Server (?<backend>[^\s/]+)\/(?<peer>\S+) is DOWN, reason: Layer7 wrong status, code: (?<code>[234]\d\d|501)\b/'
    hints: ['Layer7 wrong status, code: ']
    programs: /haproxy/i
    says: 'HAProxy took {backend}/{peer} out: its check gets status {code}'
    symptom: 503 from the proxy once all servers are out, although they work.
    meaning: The service runs, and the check asks the wrong thing. Only 2xx and 3xx count, or what `http-check expect` names.
    now:
      - '400: no Host header, the port wants TLS (`check-ssl`), or it does not expect `send-proxy`. Write `http-check send meth GET uri /healthcheck ver HTTP/1.1 hdr Host NAME`'
      - '401, 403, 404: the path needs a login, or is not there. 405, 501: a bare `option httpchk` asks OPTIONS. Write `option httpchk GET /healthcheck`'
      - '2xx, 3xx: widen `http-check expect status 200-399`; the APIs answer / with 300'
      - 'See it yourself: `curl -i http://SERVER:PORT/PATH`'
    prevent: Try a new check with curl against a healthy server first.
    source: what HAProxy 3.0 wrote
    audit: [HA45, HA75, HB09]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server nova/ctl1 is DOWN, reason: Layer7 wrong status, code: 401, info: "Unauthorized", check duration: 0ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server db/ctl1 is DOWN, reason: Layer7 wrong status, code: 503, info: "Service Unavailable", check duration: 0ms.'

  - id: haproxy.check-text-differs
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    programs: /haproxy|^docker|^podman/i
    title: The answer to a check lacks the expected text
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: [^\n]{0,160}?(?:HTTP content check (?:did not match|found empty|could not find)|TCPCHK did not match content)/'
    hints: [' is DOWN, reason: ']
    says: '{server} answers its check with another text'
    symptom: The server gets no requests; without another one users see 503.
    meaning: 'The server answers, with something else than `expect` names: a redirect, a question for a login, or no body, as for HEAD and OPTIONS. Where the check looks for the master (`role:master`), replicas are down by design.'
    now:
      - 'Send the same by hand: `curl -i URL`, or `printf ''PING\r\n'' | nc SERVER PORT`'
      - Write `option httpchk GET /PATH`; for Redis with a password send `AUTH` first. Spaces in the text need quotes or a backslash
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Layer7 invalid response, info: "HTTP content check did not match", check duration: 2ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server db/a is DOWN, reason: Layer4 connection problem, info: "General socket error (Permission denied)", check duration: 0ms.'

  - id: haproxy.check-empty-response
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    programs: /haproxy|^docker|^podman/i
    title: A server closes its health check without a response
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: [^\n]{0,160}?TCPCHK got an empty response/'
    hints: [TCPCHK got an empty response]
    says: '{server} closes its health check without a complete response'
    symptom: The server gets no requests; without another one users see 503.
    meaning: The port accepts the connection and closes it before HAProxy has read a response, so no `expect` rule was evaluated. A check script such as clustercheck exits early or writes incomplete HTTP, xinetd rejects the client, or the port expects TLS or the PROXY protocol.
    now:
      - 'From the HAProxy host, run `curl -v http://SERVER:CHECK_PORT/`. An HTTP check needs a status line, headers and an empty line'
      - Run the check script as its service user, and look in the log of xinetd or the socket unit for rejected connections (`only_from`, `per_source`)
      - Add `check-ssl` or `check-send-proxy` if the port expects it
    prevent: Use a check that reads the request and sends a complete response before it closes.
    source: 'HAProxy: src/tcpcheck.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[77]: Server galera/ctl2 is DOWN, reason: Layer7 invalid response, info: "TCPCHK got an empty response at step 1", check duration: 3ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[77]: Server galera/ctl2 is DOWN, reason: Layer7 invalid response, info: "TCPCHK did not match content (regex) at step 2", check duration: 3ms.'

  - id: haproxy.check-login
    severity: warning
    layer: proxy
    title: The database does not let the check of HAProxy in
    pattern: '/Server (?<backend>[^\s/]+)\/(?<peer>\S+) is DOWN, reason: Layer7 wrong status, code: \d+, info: .{1,12}(?:Access denied|Client does not support auth|Host ''[^'']{1,80}'' is (?:not allowed|blocked))/'
    hints: ['Layer7 wrong status, code: ']
    programs: /haproxy/i
    says: 'HAProxy took {backend}/{peer} out: mysql-check cannot log in'
    symptom: 'Once all members are out: "Lost connection … reading initial communication packet".'
    meaning: '`option mysql-check user NAME` logs in without a password, from the fixed address of each proxy.'
    now:
      - "`CREATE USER 'haproxy'@'PROXY_ADDRESS';` without a password, for each proxy"
      - '"Does not support authentication protocol": add `post-41` to the option'
      - '"Blocked": `mysqladmin flush-hosts`; it returns while broken-off checks count against `max_connect_errors`'
    prevent: Check Galera by HTTP (clustercheck).
    source: 'HAProxy configuration manual: option mysql-check; src/tcpcheck.c'
    audit: [HA78]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server db/ctl1 is DOWN, reason: Layer7 wrong status, code: 0, info: "Access denied for user ''haproxy''@''10.0.0.1'' (using password: NO)", check duration: 0ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server db/ctl1 is DOWN, reason: Layer4 timeout, check duration: 2000ms.'

  - id: haproxy.check-name-differs
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    programs: /haproxy|^docker|^podman/i
    title: The certificate of a server is for another name
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: [^\n]{0,160}?Server presented an SSL certificate different from the/'
    hints: [Server presented an SSL certificate different from the]
    says: the certificate of {server} is for another name
    symptom: The server gets no requests; without another one users see 503.
    meaning: The name behind `verifyhost`, `sni` or `check-sni` is not in it. A server with several certificates shows its default one to a check that sends no name.
    now:
      - '`openssl s_client -connect SERVER:PORT -servername NAME | openssl x509 -noout -ext subjectAltName`'
      - 'Write one of these names: `sni str(NAME) check-sni NAME verifyhost NAME`'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Layer6 invalid response, info: "Server presented an SSL certificate different from the configured one", check duration: 12ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Layer7 invalid response, info: "HTTP content check did not match", check duration: 2ms.'

  - id: haproxy.check-gets-tls
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    audit: [HA75]
    programs: /haproxy|^docker|^podman/i
    title: A plain check meets a port with TLS
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: Layer7 invalid response, info: "<15><03>/'
    hints: [' is DOWN, reason: Layer7 invalid response, info: "<15><03>']
    says: '{server} answers its plain check with TLS'
    symptom: The server gets no requests; without another one users see 503.
    meaning: 'The answer is an alert of TLS: `option httpchk` has sent plain HTTP.'
    now:
      - Where TLS passes through (mode tcp) add `check-ssl` to the server line; in mode http add `ssl`
      - Both need `ca-file CA`, or `verify none`, which accepts any certificate
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Layer7 invalid response, info: "<15><03><03>", check duration: 0ms.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 make[99]: Target 'linux2628' was removed from HAProxy 2.0 due to being irrelevant and"

  - id: haproxy.check-script-fails
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    audit: [HA93]
    programs: /haproxy|^docker|^podman/i
    title: The script that checks a server fails
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: External check (?:error|timeout)/'
    hints: [' is DOWN, reason: External check ']
    says: the script that checks {server} fails
    symptom: The server gets no requests; without another one users see 503.
    meaning: 'Code 255, 127 or 126: the script, its shell or a command is not found or not executable, for it runs inside the chroot, as the user of HAProxy, and without PATH. Another code is the verdict of the script. Timeout: it takes longer than `inter` or `timeout check`.'
    now:
      - 'Try it: `sudo -u haproxy SCRIPT VIP VPORT SERVER PORT; echo $?`. It needs mode 755, `#!/bin/sh` as its first line, and no Windows line ends'
      - Remove `chroot`, or copy the script and all it needs into it; write `external-check path "/usr/bin:/bin"`
      - Since 2.2 global also needs `insecure-fork-wanted`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: External check error, code: 255, check duration: 3ms.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Health analyze, info: "Detected 10 consecutive errors, last one was: Wrong http response".'

  - id: haproxy.down-by-traffic
    severity: warning
    layer: proxy
    instead: [haproxy.server-down]
    programs: /haproxy|^docker|^podman/i
    title: Failed requests take a server out
    pattern: '/Server (?<server>[^\s''"]{1,200}) is DOWN, reason: Health analyze/'
    hints: [' is DOWN, reason: Health analyze']
    says: errors of requests took {server} out
    symptom: The server comes and goes although its check passes.
    meaning: 'Its line has `observe`: after `error-limit` failures in a row it is marked down. With layer7 most answers of 5xx count.'
    now:
      - Look for the errors in the log of the service; raise `error-limit`, or write `observe layer4`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Health analyze, info: "Detected 10 consecutive errors, last one was: Wrong http response".'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server ftp/a' : port range not permitted here in '10.0.0.1:1000-2000'"
