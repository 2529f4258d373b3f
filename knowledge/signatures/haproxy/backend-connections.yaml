# HAProxy not resolving, reaching or understanding its servers.

signatures:
  - id: haproxy.no-such-name
    severity: critical
    layer: proxy
    title: HAProxy cannot resolve a name
    pattern: '/(?:could not resolve address ''(?<peer>[^'']+)''(?!, (?:disabling|falling))|invalid address: ''(?<bad>\w[\w.-]{0,250})'' in|''server (?<server>\S+)'' : could not resolve(?! address ''[^'']{1,250}'')(?![^\n]{0,300}'', (?:disabling|falling)))|Failed to initialize server\(s\) addr/'
    hints:
      - Failed to initialize server(s)
      - could not resolve address
      - "invalid address: '"
      - could not resolve
    programs: /haproxy/i
    says: HAProxy cannot resolve a name ({peer}{bad}{server})
    symptom: HAProxy does not start, often right after a boot; after a reload the old configuration goes on.
    meaning: 'Names are resolved once at the start. DNS was not there yet, the name is wrong or gone, or it is a placeholder or a mistyped address. With Docker: the other container is not running yet, or is not in the same user-defined network.'
    now:
      - '`getent hosts NAME`'
      - Write addresses instead of names, or put the names into /etc/hosts; `systemctl restart haproxy`
      - 'To start all the same: `default-server init-addr last,libc,none`. Names that change: a section `resolvers` with `nameserver`, and `resolvers NAME` in the `server` lines: it looks them up again'
      - 'With Docker: one network for both, and `nameserver docker 127.0.0.11:53` in `resolvers`'
    prevent: Addresses in `server` lines, or `default-server init-addr last,libc,none`.
    source: 'HAProxy: src/server.c; configuration manual: init-addr'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:31] : 'server ctl2' : could not resolve address 'ctl2'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/etc/haproxy/haproxy.cfg:31] : 'server ctl2' : invalid address: 'ctl2' in 'ctl2:3306'"
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Failed to initialize server(s) addr.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind' : invalid address: '%%ip%%' in '%%ip%%:1026'"
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server nova/ctl2 is UP, reason: Layer4 check passed'

  - id: haproxy.old-name-unresolved
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot look the name of a server up
    pattern: '/Invalid server name: ''(?<name>[^\s''"]{1,200})''|Invalid server address: ''/'
    hints: ["Invalid server name: '", "Invalid server address: '"]
    says: 'HAProxy cannot look the name of a server up: {name}'
    symptom: <<haproxy.file-refused>>
    meaning: The name is not known when HAProxy starts, or the line lacks the name of the server or has a URL.
    now:
      - '`getent hosts NAME`; write `server NAME ADDRESS:PORT`'
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Invalid server name: 'db1'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : no <listen> line. Nothing to do !'

  - id: haproxy.no-way-to-resolve
    severity: critical
    layer: proxy
    audit: [HB38]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no way to find the address of a server
    pattern: /no method found to resolve address '(?<name>[^\s'"]{1,200})'/
    hints: [no method found to resolve address ']
    says: HAProxy has no way to look {name} up
    symptom: <<haproxy.file-refused>>
    meaning: A name of an SRV record needs `resolvers` on its line. Or `init-addr` allows only `last`, and no state is saved.
    now:
      - Add a section `resolvers dns` with `parse-resolv-conf`, and `resolvers dns init-addr last,libc,none` on the line
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server web/a1' : no method found to resolve address '_http._tcp.example.org'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : resolvers 'dns' [/a.cfg:8] has no nameservers configured!"

  - id: haproxy.no-nameserver
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A resolvers section has no name server that works
    pattern: /has no nameservers configured!|can't connect socket for nameserver '/
    hints: [has no nameservers configured!, can't connect socket for nameserver ']
    vague: true
    says: a resolvers section has no name server that works
    symptom: 'Servers that have a name stay in maintenance: 503.'
    meaning: It has no `nameserver` line, /etc/resolv.conf was empty, or this host has no route to that address, as for IPv6.
    now:
      - Write `nameserver NAME ADDRESS:53`; in Docker 127.0.0.11:53
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : resolvers 'dns' [/a.cfg:8] has no nameservers configured!"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web': loop detected for default_backend: 'web'."

  - id: haproxy.name-lost
    severity: warning
    layer: proxy
    title: HAProxy takes a server out because its name does not resolve
    pattern: /could not resolve address '(?<name>[^']{1,255})', (?:disabling server|falling back)|Server (?<server>\S+) (?:is going|was DOWN and now enters) (?:DOWN for )?maintenance \((?<why>DNS \w+ status|unspecified DNS error|No IP for server)/
    hints:
      - could not resolve address
      - 'maintenance (DNS '
      - maintenance (unspecified DNS
      - maintenance (No IP for
    programs: /haproxy/i
    says: 'HAProxy takes a server out whose name does not resolve: {name}{server}'
    symptom: The server gets no requests although it works.
    meaning: 'The name servers of the `resolvers` section do not know the name or do not answer. These look-ups use neither /etc/hosts nor search domains. "No IP": other servers of the backend have all addresses of this name.'
    now:
      - '`dig @NAMESERVER NAME` with the name exactly as on the server line'
      - Write the full name or the address; the server returns when the name resolves
      - 'Several servers on one address: `resolve-opts allow-dup-ip`'
    prevent: 'Address controllers by number: the cloud then works without DNS.'
    source: 'HAProxy: src/server.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (9) : config : [/a.cfg:9] : 'server api/ctl1' : could not resolve address 'ctl1', disabling server."
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server nova/ctl2 is going DOWN for maintenance (DNS NX status). 2 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Server nova/ctl2 is going DOWN for maintenance. 2 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.'

  - id: haproxy.no-server
    witnessOf: backend
    severity: critical
    layer: proxy
    title: HAProxy has no server left for a backend
    pattern: /(?:backend|proxy|listener|frontend) (?:'?(?<backend>[\w.:-]+)'? )?has no server available/i
    hints: [has no server available]
    vague: true
    says: no server left for {backend}
    # A new process takes every server for up, and says so again when none is.
    ends:
      pattern: /Server (?<backend>[\w.:-]+)\/\S+ is UP|Loading success\./
      hints: [' is UP', Loading success.]
      by: backend
    symptom: 'Every call to this service fails: with 503, or in TCP mode with a closed connection.'
    meaning: 'All its servers are out. Mostly their checks fail: the service is down or listens elsewhere, a firewall or SELinux stops the check, or the check is wrong. A backend for the primary of Patroni or Redis is empty while there is none. Or they are in maintenance, or their names no longer resolve.'
    now:
      - 'Look below first: is the database or RabbitMQ in the same incident?'
      - '`systemctl status SERVICE` on every control host; the "is DOWN" lines before this one give the reason'
      - 'The services are well: correct the check (address, port, path of `option httpchk`, `check-ssl`, the user of `mysql-check`) and reload'
      - '"Permission denied" in the reason: SELinux, `setsebool -P haproxy_connect_any 1`'
    prevent: Checks that do not fail all at once for a shared dependency.
    source: 'HAProxy: src/backend.c'
    hastack: hastack status
    matches:
      - 2026-11-21T12:03:04.123456789Z backend has no server available!
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: backend be_http:shop:web has no server available!'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: backend nova_api has no server available!'
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : proxy 'nova_api' has no server available!"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy nova_api started.'

  - id: haproxy.refused
    severity: warning
    layer: proxy
    title: Requests found no server
    pattern: /(?<backend>[\w.-]{1,80})\/<NOSRV> (?!.* sQ).*\b503\b|\b503 \d+ - - (?:SC|sC|SQ)/
    hints: [/<NOSRV>, ' 503 ']
    programs: /haproxy/i
    vague: true
    says: requests to {backend} were refused (503)
    symptom: Users see 503.
    meaning: 'No server was up, or the queue was full. <NOSRV> behind the name of the frontend: no `use_backend` matched and there is no `default_backend`. SC with a server: it refuses the connection or its TLS, or SELinux forbids it.'
    now:
      - '`echo "show stat" | socat - /run/haproxy/admin.sock`: which servers are down, and why'
      - 'All are up: the ACLs against the Host header, which has the port; `setsebool -P haproxy_connect_any 1`'
    prevent: More than one server in each backend, and a `default_backend` in each frontend.
    source: 'HAProxy configuration manual: session state at disconnection'
    atLeast: 5
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] nova nova/<NOSRV> 0/-1/-1/-1/0 503 217 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] nova nova/ctl1 0/0/0/503/503 200 503 - - ---- 1/1/0/0/0 0/0 "GET / HTTP/1.1"'

  - id: haproxy.connect-fails
    severity: warning
    layer: proxy
    title: HAProxy cannot pass a TCP connection on
    pattern: / (?<backend>[\w.-]{1,80})\/(?<peer>[\w.<>-]{1,80}) -?\d+\/-1\/\+?\d+ \+?0 [Ss]C /
    hints: [' 0 SC ', ' 0 sC ']
    programs: /haproxy/i
    atLeast: 5
    says: connections to {backend}/{peer} fail
    symptom: 'Clients are cut off at once: "Lost connection to MySQL server at reading initial communication packet".'
    meaning: '<NOSRV>: all servers are down, or no rule chose a backend. SC: the server refuses, or SELinux forbids the port. sC: it does not answer within `timeout connect`.'
    now:
      - 'From this host: `nc -vz SERVER PORT`; does the service listen on that address?'
      - 'SELinux: `setsebool -P haproxy_connect_any 1`'
    prevent: '`check` on every server, and `option redispatch`.'
    source: 'HAProxy configuration manual: session state at disconnection'
    audit: [HA18, HA70]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:37230 [21/Nov/2026:12:03:04.686] db db/ctl2 1/-1/3005 0 SC 1/1/0/0/3 0/0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:37230 [21/Nov/2026:12:03:04.686] db db/ctl2 1/0/3005 812 -- 1/1/0/0/0 0/0'

  - id: haproxy.server-refuses
    severity: warning
    layer: proxy
    atLeast: 5
    programs: /haproxy|^docker|^podman/i
    title: A server that counts as up takes no connection
    pattern: /(?<server>[\w.-]{1,80}\/[\w.-]{1,80}) \d+\/\d+\/-1\/-1\/\+?\d+ 503 \d+ \S{1,64} \S{1,64} [Ss]C/
    hints: ['- SC', '- sC']
    says: '{server} takes no connection'
    symptom: Users see 503.
    meaning: 'SC: it refuses, SELinux forbids the port, or TLS to it fails: no `sni`, another CA, or `ssl` to a plain port. sC: no answer within `timeout connect`: a firewall, or an old address. The server counts as up because it has no check, or one that asks something else.'
    now:
      - 'From this host: `curl -v http://SERVER:PORT/`. Does the service listen on that address, not only on 127.0.0.1?'
      - 'In a container 127.0.0.1 is HAProxy itself: write the name of the other container and its inner port, not the published one'
      - 'With `ssl`: `sni str(NAME)` and the right `ca-file`. SELinux: `setsebool -P haproxy_connect_any 1`'
      - A name whose address changes needs `resolvers`; add `check`
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/3005 503 212 - - SC-- 1/1/0/0/3 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/3005 503 212 - - SC-- 1/1/0/0/3 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/3005 503 212 - - SC-- 1/1/0/0/3 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/3005 503 212 - - SC-- 1/1/0/0/3 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/3005 503 212 - - SC-- 1/1/0/0/3 0/0 "GET / HTTP/1.1"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"

  - id: haproxy.socket-forbidden
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy may not open a socket to its servers
    pattern: /has insufficient permissions to open server socket/
    hints: [has insufficient permissions to open server socket]
    says: HAProxy may not open a socket to its servers
    symptom: Users see 503.
    meaning: The server line has a `namespace`, and HAProxy has given its rights away; or a policy forbids the socket.
    now:
      - 'With `namespace`: `setcap cap_sys_admin` in global, which leaves HAProxy nearly the rights of root. Else `ausearch -m avc -c haproxy`'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 3.2: src/sock.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy web has insufficient permissions to open server socket.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : server-state application failed for server 'web/a', invalid srv_iweight value '300'"

  - id: haproxy.server-resets
    severity: info
    layer: proxy
    atLeast: 50
    programs: /haproxy|^docker|^podman/i
    title: A server breaks off in the middle of a session
    pattern: /(?<server>[\w.-]{1,80}\/[\w.-]{1,80}) \d+\/[\d/+-]{3,40} (?:\d{3} \+?\d+ \S{1,64} \S{1,64}|\+?\d+) SD(?:[\w-]{2})? \d/
    hints: ['- SD', ' SD ']
    says: '{server} breaks sessions off'
    symptom: <<haproxy.requests-fail>>
    meaning: 'It sent a reset: it was restarted, has a time-out of its own, or got what it cannot read (TLS, a PROXY header). A firewall on the way that forgets idle connections does the same.'
    now:
      - 'Read the log of the service at that second. Always after the same time: raise its time-out (MariaDB: `wait_timeout`)'
      - 'Against a firewall: `option srvtcpka`, with net.ipv4.tcp_keepalive_time (two hours by default) below its limit'
      - 'At once, with 0 bytes: do `ssl` and `send-proxy` fit what the port speaks?'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/1/5/605 200 187 - - SD-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
    nearMisses:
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

  - id: haproxy.bad-answer
    severity: warning
    layer: proxy
    title: A server gives HAProxy no valid answer (502)
    pattern: / (?<backend>[\w.-]+)\/(?<peer>[^<\s]\S*) \S+ 502 \d+ \S+ \S+ (?<state>PH|SH|SL)/
    hints: [' 502 ']
    programs: /haproxy/i
    atLeast: 3
    says: '{backend}/{peer} gives no valid answer (502, {state})'
    symptom: Single requests fail with 502.
    meaning: 'SH: the server closed the connection before it answered: it crashed, was restarted, or closes idle connections sooner than HAProxy uses them again. PH: its answer is no HTTP, has a header that is too long, or it speaks TLS.'
    now:
      - The log of the service at this second
      - 'PH at every request: does the server speak https? then `ssl verify required ca-file CA` behind its address; long headers (tokens): `tune.bufsize 32768`'
      - 'SH now and then: `retry-on conn-failure empty-response` with `http-request disable-l7-retry if METH_POST`, or a POST may be carried out twice; `http-reuse safe`'
    prevent: A server keeps idle connections longer than HAProxy does.
    source: 'HAProxy configuration manual: Session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[12]: 10.0.0.1:3306 [21/Nov/2026:12:03:04.000] nova nova/ctl1 0/0/0/-1/12 502 209 - - SH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[12]: 10.0.0.1:3306 [21/Nov/2026:12:03:04.000] nova nova/ctl1 0/0/0/-1/12 502 209 - - SH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[12]: 10.0.0.1:3306 [21/Nov/2026:12:03:04.000] nova nova/ctl1 0/0/0/-1/12 502 209 - - SH-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[12]: 10.0.0.1:3306 [21/Nov/2026:12:03:04.000] nova nova/ctl1 0/0/0/1/12 502 209 - - ---- 1/1/0/0/0 0/0 "GET / HTTP/1.1"'

  - id: haproxy.own-page
    severity: warning
    layer: proxy
    title: The error page is that of HAProxy
    pattern: /(?<text>The server returned an invalid or incomplete response|The server didn't respond in time|Your browser sent an invalid request)\./
    hints:
      - an invalid or incomplete response
      - server didn't respond in time
      - browser sent an invalid request
    says: 'HAProxy answers: {text}'
    symptom: 502, 504 or 400.
    meaning: '502: the server closed the connection, or speaks TLS and its line lacks `ssl`. 504: it took longer than `timeout server`. 400: HAProxy cannot read the request: not HTTP, or headers larger than `tune.bufsize`.'
    now:
      - The log of HAProxy at this second names the server; then the log of that service
      - '504 of calls that are long by nature (uploads): raise `timeout server` in that backend'
      - '502 now and then: the server closes idle connections first. Try `option http-server-close`, or a longer keep-alive there'
    prevent: Time-outs per service.
    source: 'HAProxy: src/http.c'
    audit: [HA37, HA38, HA72]
    matches:
      - "Nov 21 12:03:04 ctl1 deploy[5]: The server didn't respond in time."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 deploy[5]: The server did respond in time.'
