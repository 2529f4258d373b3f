# The PROXY header, and what else HAProxy or its servers cannot read as a request.

signatures:
  - id: haproxy.proxy-header-missing
    severity: warning
    layer: proxy
    title: A port expects the PROXY protocol and clients do not speak it
    pattern: '/(?:(?<frontend>[\w.~-]{1,80})\/[\w.:-]{1,80}: |^)(?:Received (?:something which does not look like a|an invalid)|Timeout while waiting for) PROXY protocol header/'
    hints: [PROXY protocol header]
    programs: /haproxy/i
    says: '{frontend} gets connections without a PROXY header'
    symptom: Connections are closed at once, without an answer.
    meaning: The bind line has `accept-proxy`, and clients come directly, or the balancer in front does not send the header.
    now:
      - '`grep -n accept-proxy /etc/haproxy/haproxy.cfg`'
      - Remove it, or add `send-proxy` to the server lines of the balancer in front
      - <<haproxy.test-and-reload>>
    prevent: Direct clients get a port of their own.
    source: 'HAProxy: src/connection.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Received something which does not look like a PROXY protocol header
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] db/1: Timeout while waiting for PROXY protocol header'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.50:41234 [21/Nov/2026:12:03:04.123] api/1: Received something which does not look like a PROXY protocol header'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.50:41234 [21/Nov/2026:12:03:04.123] api/1: Connection closed while waiting for PROXY protocol header'

  - id: haproxy.header-unexpected
    severity: warning
    layer: proxy
    title: A web server gets the PROXY header as a request
    pattern: /"PROXY TCP[46] [\da-f.:]{3,45} [\da-f.:]{3,45} \d+ \d+" 400\b/
    hints: ['"PROXY TCP']
    says: a web server answers the PROXY header with 400
    symptom: 400 for every request through the proxy, or all servers count as down.
    meaning: The server line of HAProxy has `send-proxy`, and this port does not expect it.
    now:
      - 'Remove `send-proxy` (for the address of the client: `option forwardfor`)'
      - 'Or switch it on here: `RemoteIPProxyProtocol On` in Apache, `proxy_protocol` behind `listen` in nginx'
    prevent: Both sides in one change.
    source: 'HAProxy configuration manual: send-proxy; access logs of nginx in public notes'
    audit: [HB17]
    matches:
      - 'Nov 21 12:03:04 ctl1 deploy[5]: 10.0.0.1 - - [21/Nov/2026:12:03:04 +0000] "PROXY TCP4 10.0.0.5 10.0.0.9 4312 443" 400 166 "-" "-"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 deploy[5]: 10.0.0.1 - - [21/Nov/2026:12:03:04 +0000] "GET /PROXY HTTP/1.1" 400 166 "-" "-"'

  - id: haproxy.header-to-sshd
    severity: warning
    layer: proxy
    audit: [HB17]
    programs: /ssh/i
    title: sshd gets the PROXY header
    pattern: /Bad protocol version identification 'PROXY |invalid protocol identifier "PROXY /
    hints: ["Bad protocol version identification 'PROXY ", 'invalid protocol identifier "PROXY ']
    says: sshd gets the PROXY header
    symptom: SSH through the proxy ends at once.
    meaning: The server line has `send-proxy`, and OpenSSH does not know that header.
    now:
      - Remove `send-proxy` from that line
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: send-proxy'
    matches:
      - "Nov 21 12:03:04 ctl1 sshd[99]: Bad protocol version identification 'PROXY TCP4 10.0.0.7 10.0.0.5 50312 22' from 10.0.0.1 port 4000"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 bash[99]: curl: (47) Maximum (50) redirects followed'

  - id: haproxy.bad-request
    severity: warning
    layer: proxy
    title: HAProxy cannot read what clients send as HTTP
    pattern: / (?<frontend>[\w.-]{1,80})\/<NOSRV> \S{1,40} 400 \d+ \S+ \S+ PR/
    hints: ['/<NOSRV> ']
    programs: /haproxy/i
    atLeast: 20
    says: '{frontend} answers 400 to what is no HTTP'
    symptom: Clients get "400 Bad request" or "wrong version number".
    meaning: 'They speak TLS to a bind line without `ssl`, or MySQL or AMQP to `mode http`; a balancer in front sends the PROXY header; or the headers exceed tune.bufsize. After an upgrade: newer releases refuse requests that break the rules of HTTP.'
    now:
      - '`echo "show errors" | socat - /run/haproxy/admin.sock` shows the bytes'
      - Write `ssl crt FILE`, `mode tcp` or `accept-proxy`, whichever fits
    prevent: One request to each port after a change.
    source: 'HAProxy configuration manual: session state at disconnection'
    audit: [HA23, HA72]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:37230 [21/Nov/2026:12:03:04.686] api api/<NOSRV> -1/-1/-1/-1/0 400 0 - - PR-- 1/1/0/0/0 0/0 "<BADREQ>"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:37230 [21/Nov/2026:12:03:04.686] api api/<NOSRV> -1/-1/-1/-1/0 400 0 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"'

  - id: haproxy.empty-connections
    severity: info
    layer: proxy
    atLeast: 200
    programs: /haproxy|^docker|^podman/i
    title: Connections come and go without a request
    pattern: /\/<NOSRV> \S{1,40} 400 \d+ \S{1,64} \S{1,64} CR/
    hints: ['/<NOSRV> ']
    says: connections come and go without a request
    symptom: The log is full of BADREQ and 400.
    meaning: Checks of another balancer or of monitoring open the port and close it; browsers open connections in advance.
    now:
      - Write `option dontlognull` and `option http-ignore-probes`; let the checks ask a `monitor-uri`
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A00018C:SSL routines::version too low)

  - id: haproxy.buffer-small-for-h2
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The buffers are too small for HTTP/2
    pattern: /so global\.tune\.bufsize must be at least 16384 bytes/
    hints: [so global.tune.bufsize must be at least 16384 bytes]
    says: the buffers are too small for HTTP/2
    symptom: <<haproxy.file-refused>>
    meaning: '`tune.bufsize` was lowered, and a bind line with TLS offers h2.'
    now:
      - Remove `tune.bufsize`, or write 16384 or more
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : HTTP frontend 'web' enables HTTP/2 via ALPN at [/a.cfg:11], so global.tune.bufsize must be at least 16384 bytes (8192 now)."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Loading '/etc/haproxy/site.pem.ocsp': OCSP single response: no longer valid. Content will be ignored."
