# Apache and nginx passing requests to a service behind them.

signatures:
  - id: web.proxy-module-missing
    severity: critical
    layer: service
    title: Apache lacks the module for the protocol of its backend
    pattern: /No protocol handler was valid for the URL (?<url>\S+?)\.? /
    hints: [No protocol handler was valid]
    says: Apache cannot pass {url} on
    symptom: Every request to this address ends in 500.
    meaning: mod_proxy is loaded, but not the module for the scheme in ProxyPass.
    now:
      - '`a2enmod proxy_uwsgi`, `proxy_http` or `proxy_wstunnel`, as the scheme says; for https also `ssl` and `SSLProxyEngine on`'
      - '`apachectl configtest`, then restart Apache'
    prevent: One request to every API after each change.
    source: 'Apache: modules/proxy/mod_proxy.c'
    matches:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] AH01144: No protocol handler was valid for the URL /identity. If you are using a DSO version of mod_proxy, make sure the proxy submodules are included'
    nearMisses:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] AH00094: Command line: /usr/sbin/apache2'

  - id: web.upstream-silent
    severity: critical
    layer: service
    title: Apache or nginx cannot connect to the service behind it
    pattern: '/(?:connect\(\) (?:to \S+ )?failed \((?<why>[^)]+)\)|upstream timed out \([^)]{1,100}\)|no live upstreams) while connecting to upstream(?!.{0,600}?upstream: "\w{1,10}:\/\/\[::1\])(?:.{0,300}?upstream: "(?<peer>[^"]+)")?|AH01114: .*failed to make connection to backend: (?<backend>\S+)|AH00957: .*attempt to connect to (?<address>[\w.:[\]-]+)|AH02454: \w+: attempt to connect to Unix domain socket (?<socket>\S+)/'
    hints: [AH02454, connecting to upstream, AH01114, AH00957]
    says: the web server cannot connect to {peer}{socket}{backend}{address} ({why})
    ends: silence
    symptom: Users see 502, 503 or 504, unless another server behind it takes the request.
    meaning: '"Refused", "No such file": the service is down, or listens on another port or socket. "Permission denied": it may be well, and SELinux or the mode of its socket keeps the web server out. "Timed out": a firewall, or the host is gone. "Temporarily unavailable": its queue is full. "No live upstreams": nginx has set all aside after earlier errors (`max_fails`).'
    now:
      - '`ss -ltnp | grep PORT` or `ls -l SOCKET`: does it listen there?'
      - Its own log at the same time
      - 'Permission denied: the owner and mode of the socket (`chown-socket`, `chmod-socket` of uWSGI), or SELinux: `setsebool -P httpd_can_network_connect 1`'
      - In a container 127.0.0.1 is the container itself
    prevent: A health check of the service itself, not of the web server before it.
    source: 'nginx: src/http/ngx_http_upstream.c; Apache: modules/proxy/proxy_util.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 apache2[73]: (2)No such file or directory: AH02454: uwsgi: attempt to connect to Unix domain socket /run/uwsgi/keystone.socket (*) failed'
      - '2026/11/21 12:03:04 [error] 1#1: *1 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.1, server: , request: "GET / HTTP/1.1", upstream: "http://127.0.0.1:8774/"'
      - '2026/11/21 12:03:04 [error] 1#1: *1 upstream timed out (110: Connection timed out) while connecting to upstream'
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 12] AH01114: HTTP: failed to make connection to backend: 127.0.0.1'
    nearMisses:
      - '2026/11/21 12:03:04 [error] 1#1: *1 open() "/var/www/x" failed (2: No such file or directory), client: 10.0.0.1'

  - id: web.backend-set-aside
    severity: warning
    layer: service
    title: Apache stops sending requests to its back end
    pattern: /disabling worker for \(|disabled connection for \(/
    hints: [disabling worker for (, disabled connection for (]
    says: Apache stops sending requests to its back end
    symptom: 503 for a minute, even when the service is back.
    meaning: 'A connection to it failed: the service was down or restarting, or SELinux forbids it.'
    now:
      - '`systemctl status` of that service; `retry=0` behind `ProxyPass`; SELinux: `setsebool -P httpd_can_network_connect on`'
    prevent: Write retry=0 for a single server.
    source: 'httpd: modules/proxy/proxy_util.c; devstack: lib/apache'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00959: ap_proxy_connect_backend disabling worker for (127.0.0.1) for 60s'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: Apache/mod_wsgi request data read error: Partial results are valid but processing is incomplete'

  - id: web.upstream-on-ipv6
    severity: warning
    layer: service
    title: nginx tries the service behind it on ::1 in vain
    pattern: '/while connecting to upstream.{0,600}?upstream: "\w{1,10}:\/\/\[::1\]/'
    hints: ['://[::1]']
    says: nginx cannot connect to the service behind it on ::1
    symptom: None if it then reaches 127.0.0.1; else 502.
    meaning: '`localhost` is both ::1 (IPv6) and 127.0.0.1, and the service listens on the second only. If 127.0.0.1 fails too, the service is down or on another port; in a container localhost is the container itself.'
    now:
      - Write 127.0.0.1 in place of localhost; `ss -ltnp | grep PORT`
      - 'Permission denied: SELinux, `setsebool -P httpd_can_network_connect 1`'
    prevent: Addresses behind `proxy_pass`.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.1, upstream: "http://[::1]:8774/"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 connect() failed (111: Connection refused) while connecting to upstream, client: ::1, upstream: "http://127.0.0.1:8774/"'

  - id: web.backend-name-unknown
    severity: warning
    layer: service
    title: Apache cannot resolve the name of its backend
    pattern: '/DNS lookup failure for: (?<name>\S{1,200})/'
    hints: [DNS lookup failure for]
    audit: [HZ15]
    says: Apache cannot resolve {name}
    symptom: These requests end with 502 or 500.
    meaning: The name in ProxyPass is unknown on this host. If a part of the path is glued to it, the target lacks the slash at its end.
    now:
      - '`getent hosts NAME`'
      - 'End both sides with a slash: `ProxyPass / http://HOST:PORT/`'
    prevent: One request through the proxy after each change.
    source: 'Apache: modules/proxy/proxy_util.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00898: DNS lookup failure for: 127.0.0.1:8080identity returned by /identity'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00898: Error reading from remote server returned by /identity'

  - id: web.upstream-name-unknown
    severity: critical
    layer: service
    title: nginx cannot resolve the name of a service behind it
    pattern: '/host not found in upstream(?: "(?<name>[^"]{1,200})"|$)/'
    hints: [host not found in upstream]
    says: nginx cannot resolve {name}
    symptom: nginx does not start; after a reload the old configuration goes on.
    meaning: Names are resolved once at the start. With Docker the other container does not run yet, or is in another network. Else DNS was not there at boot, or the name is misspelt or is that of an `upstream` block that is missing.
    now:
      - '`getent hosts NAME` where nginx runs; with Docker: one network, and `depends_on`'
      - 'To start all the same: a `resolver` (Docker: 127.0.0.11), and the name in a variable: `set $to NAME; proxy_pass http://$to;`'
    prevent: Addresses, or a `resolver`.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] host not found in upstream "api" in /etc/nginx/conf.d/a.conf:4'
      - 2026-11-21T12:03:04.123456789Z host not found in upstream "api"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] unknown directive "upstrem" in /etc/nginx/nginx.conf:4'

  - id: web.no-resolver
    severity: warning
    layer: service
    title: nginx has no name server for a name in a variable
    pattern: /no resolver defined to resolve (?<name>[\w.-]{1,200})/
    hints: [no resolver defined to resolve]
    says: nginx has no `resolver` for {name}
    symptom: '502 for these requests. For an OCSP responder: only stapling is missing.'
    meaning: With a variable in `proxy_pass` the name is looked up at each request, and nginx reads neither /etc/resolv.conf nor /etc/hosts for that.
    now:
      - 'Write `resolver ADDRESS;` (Docker: 127.0.0.11), or an address or an `upstream` block in place of the name'
    prevent: A `resolver` in `http`.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 no resolver defined to resolve api, client: 10.0.0.1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 api could not be resolved (3: Host not found)'

  - id: web.upstream-late
    severity: warning
    layer: service
    title: The service behind nginx answers too late
    pattern: /upstream timed out(?! \([^)]{1,100}\) while connecting)/
    hints: [upstream timed out]
    says: the service behind nginx answers too late
    symptom: 504 for that request; what it asked for may still happen.
    meaning: It was silent for longer than the time-out, 60 s by default. The request is slow by nature, or the service hangs or has no free worker, mostly because it waits for a database.
    now:
      - 'The log of the service at the same time: do all requests hang, or only this one?'
      - 'Slow by nature: raise `proxy_read_timeout`, `uwsgi_read_timeout` or `fastcgi_read_timeout`, whichever fits the `…_pass`, and the limit of the service'
    prevent: Time-outs for each location.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 upstream timed out (110: Connection timed out) while reading response header from upstream'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 upstream timed out (110: Connection timed out) while connecting to upstream'

  - id: web.fastcgi-late
    severity: warning
    layer: service
    title: The FastCGI program behind Apache answers too late
    pattern: '/timeout specified has expired: [^\n]{0,80}AH01075/'
    hints: [AH01075]
    says: the FastCGI program behind Apache answers too late
    symptom: 504 or 503 for that request.
    meaning: The script runs longer than `ProxyTimeout` (else `Timeout`), or all workers of PHP-FPM are busy.
    now:
      - 'The log of PHP-FPM: `pm.max_children` reached? Slow by nature: raise `ProxyTimeout`'
    prevent: Time-outs that fit the slowest request.
    source: 'Apache: modules/proxy/mod_proxy_fcgi.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 apache2[9]: (70007)The timeout specified has expired: [client 10.0.0.1:5] AH01075: Error dispatching request to : (polling)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apache2[9]: (104)Connection reset by peer: AH01075: Error dispatching request to :'

  - id: web.answer-broken-off
    severity: warning
    layer: service
    title: The service behind Apache ends a connection without an answer
    pattern: '/AH01102: error reading status line from remote server (?<peer>\S+)/'
    hints: [AH01102]
    says: Apache got no answer from {peer}
    symptom: Now and then 502 Proxy Error.
    meaning: '"timeout specified has expired": the service took longer than ProxyTimeout. Else it closed an idle connection that Apache used again, or its worker died.'
    now:
      - 'Slow by nature: `timeout=600` behind ProxyPass'
      - Else `SetEnv proxy-initial-not-pooled 1`, or `disablereuse=on` behind ProxyPass
    prevent: The service keeps idle connections longer than the proxy.
    source: 'Apache: modules/proxy/mod_proxy_http.c'
    matches:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] (70007)The timeout specified has expired: [client 10.0.0.7:1] AH01102: error reading status line from remote server 127.0.0.1:60999'
    nearMisses:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] AH00094: Command line: /usr/sbin/apache2'

  - id: web.upstream-hangs-up
    severity: warning
    layer: service
    title: The service behind nginx hangs up before it has answered
    pattern: '/upstream prematurely closed|recv\(\) failed \(\d{1,5}: [^)]{1,100}\) while reading (?:response header from )?upstream/'
    hints: [upstream prematurely closed, recv() failed]
    says: the service behind nginx hangs up before it has answered
    symptom: 502 for that request.
    meaning: 'Its worker crashed, ran out of memory, or was ended by its own time-out (Gunicorn `timeout`, uWSGI `harakiri`, PHP `request_terminate_timeout`). If every request fails, the protocols differ: `proxy_pass` to a uwsgi socket or the reverse, or http to a TLS port. Now and then: it closes kept connections sooner than nginx.'
    now:
      - The log of the service at the same second; `journalctl -k | grep -i -e killed -e segfault`
    prevent: Time-outs of the service that fit its slowest request.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 upstream prematurely closed connection while reading response header from upstream'
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 recv() failed (104: Connection reset by peer) while reading response header from upstream'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [info] 1#1: *1 recv() failed (104: Connection reset by peer) while waiting for request'
