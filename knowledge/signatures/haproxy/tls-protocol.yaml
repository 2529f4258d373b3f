# TLS versions, ciphers and handshakes of HAProxy.

signatures:
  - id: haproxy.handshakes
    severity: info
    layer: proxy
    title: Clients and HAProxy do not agree on TLS
    pattern: '/(?<name>[\w.~-]{1,80})\/[\w.:-]{1,80}: (?:SSL handshake failure(?![^\n]{0,60}did not return a cert)|(?:Connection closed|Timeout) during SSL handshake)|^SSL handshake failure$/'
    hints: [SSL handshake]
    programs: /haproxy/i
    says: TLS handshakes with {name} fail
    symptom: Some clients cannot connect.
    meaning: Scanners and health checks that hang up do this; also clients that do not trust the CA, speak an old TLS or plain HTTP, or send a name for which `strict-sni` has no certificate. A balancer in front with `send-proxy` needs `accept-proxy` here.
    now:
      - 'The address at the start of the line: a client of yours? `openssl s_client -connect VIP:PORT` there'
    prevent: Health checks of other balancers that speak TLS.
    source: 'HAProxy configuration manual: error log format'
    atLeast: 50
    matches:
      - 2026-11-21T12:03:04.123456789Z SSL handshake failure
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:02:04.000] fe_https/1: SSL handshake failure'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:02:04.000] fe_https/1: Timeout during request'

  - id: haproxy.client-tls-old
    severity: info
    layer: proxy
    atLeast: 50
    instead: [haproxy.handshakes, tls.no-common-version]
    programs: /haproxy|^docker|^podman/i
    title: Clients speak a TLS that HAProxy does not take
    pattern: '/: SSL handshake failure \(error:[^\n]{0,160}?(?:version too low|unsupported protocol|no shared cipher)/'
    hints: [': SSL handshake failure (error:']
    says: clients speak a TLS that HAProxy does not take
    symptom: Old clients cannot connect.
    meaning: Their version is below `ssl-min-ver`, which is TLSv1.2 since 2.2, or no cipher is common; with only an ECDSA certificate RSA ciphers do not count. Scanners and `option ssl-hello-chk` of another proxy do this too.
    now:
      - 'Upgrade the client. If it must stay, lower `ssl-min-ver` and widen `ciphers` on that bind line only: that weakens TLS there'
    prevent: <<haproxy.watch-sessions>>
    source: HAProxy 3.0, asked with SSLv3
    matches:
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
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web/1: SSL handshake failure (error:0A000418:SSL routines::tlsv1 alert unknown ca)

  - id: haproxy.tls-versions-refused
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The versions of TLS are written wrongly
    pattern: /unknown ssl\/tls version|all SSL\/TLS versions are disabled for/
    hints: [unknown ssl/tls version, all SSL/TLS versions are disabled for]
    says: the versions of TLS are written wrongly
    symptom: <<haproxy.file-refused>>
    meaning: They are spelt TLSv1.2 and TLSv1.3. Or the limits of this line and of ssl-default-bind-options leave none.
    now:
      - Write only `ssl-min-ver TLSv1.2`, and remove `no-tlsv…`, `force-tlsv…` and `ssl-max-ver`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' in section 'frontend' : 'TLS1.2' : unknown ssl/tls version"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : Proxy 'web': no-sslv3/no-tlsv1x are ignored for bind ':443' at [/a.cfg:8]. Use only 'ssl-min-ver' and 'ssl-max-ver' to fix."

  - id: haproxy.tls-versions-mixed
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: Two ways to choose versions of TLS are mixed
    pattern: /no-sslv3\/no-tlsv1x are ignored for|SSL\/TLS versions range not contiguous for/
    hints: [no-sslv3/no-tlsv1x are ignored for, SSL/TLS versions range not contiguous for]
    vague: true
    says: two ways to choose versions of TLS are mixed
    symptom: Other versions are allowed than the file seems to say.
    meaning: With `ssl-min-ver` or `ssl-max-ver` the `no-…` words do not count, also those of ssl-default-bind-options.
    now:
      - Keep `ssl-min-ver`, and remove `no-sslv3` and `no-tlsv…` in both places
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : Proxy 'web': no-sslv3/no-tlsv1x are ignored for bind ':443' at [/a.cfg:8]. Use only 'ssl-min-ver' and 'ssl-max-ver' to fix."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'ssl-dh-param-file': unable to load DH parameters from file </etc/haproxy/dh.pem>."

  - id: haproxy.tls-word-unknown
    severity: critical
    layer: proxy
    title: This HAProxy does not know a global setting of TLS
    pattern: /unknown keyword '(?<word>ssl-default-(?:bind|server)-(?:ciphers|ciphersuites|options|curves)|tune\.ssl\.default-dh-param|ssl-dh-param-file|ssl-server-verify|c(?:a|rt)-base)' in 'global' section/
    hints: ["' in 'global' section"]
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.unknown-keyword]
    says: this HAProxy does not know `{word}`
    symptom: <<haproxy.file-refused>>
    meaning: 'It was built without OpenSSL (USE_OPENSSL=1), or is older than the word: TLS came with 1.5. `ciphersuites` needs 1.8 or later, built with OpenSSL 1.1.1 or later.'
    now:
      - '`haproxy -vv | grep -i -e version -e openssl`; `which -a haproxy`: is it one that was built by hand?'
      - Install a newer package, build it with `USE_OPENSSL=1`, or remove the line
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.5 to 3.2: src/cfgparse-ssl.c, src/ssl_sock.c, configuration manual'
    matches:
      - 2026-11-21T12:03:04.123456789Z unknown keyword 'ssl-default-bind-ciphersuites' in 'global' section
      - "Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (9) : config : parsing [/etc/haproxy/haproxy.cfg:4] : unknown keyword 'tune.ssl.default-dh-param' in 'global' section"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (9) : config : parsing [/etc/haproxy/haproxy.cfg:4] : unknown keyword 'ssl-default-bind-cipher' in 'global' section"

  - id: haproxy.ciphers-unknown
    severity: critical
    layer: proxy
    title: The TLS library does not know the ciphers or curves
    pattern: /unable to set (?:SSL c(?:ipher|urves) list|TLS 1\.3 cipher suites) to '(?<list>[^']{0,80})/
    hints: [unable to set SSL cipher list, unable to set SSL curves list, unable to set TLS 1.3 cipher]
    programs: /haproxy/i
    says: the TLS library does not take `{list}`
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: '`PROFILE=SYSTEM` is of the crypto policies of Red Hat, and unknown elsewhere. Or the two lists are mixed up: `ciphers` takes names such as ECDHE-RSA-AES128-GCM-SHA256, `ciphersuites` those of TLS 1.3, such as TLS_AES_128_GCM_SHA256. Curves are written X25519:P-256.'
    now:
      - Correct or remove `ssl-default-bind-ciphers` and `ssl-default-bind-ciphersuites`; `openssl ciphers -v LIST` shows what is left of a list
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: what HAProxy 3.0 wrote
    audit: [HB03]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'fe': unable to set SSL curves list to 'foo' for bind '*:8443' at [/etc/haproxy/haproxy.cfg:11]."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'api': unable to set SSL cipher list to 'PROFILE=SYSTEM' for bind ':443' at [/a.cfg:13]."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy 'api': no-sslv3/no-tlsv1x are ignored for bind ':443' at [/a.cfg:22]."

  - id: haproxy.dh-file-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot read its DH parameters
    pattern: /unable to load DH parameters from file/
    hints: [unable to load DH parameters from file]
    says: HAProxy cannot read its DH parameters
    symptom: <<haproxy.file-refused>>
    meaning: The file behind ssl-dh-param-file is missing, empty or something else, such as the page of a failed download.
    now:
      - '`openssl dhparam -out FILE 2048`, or remove the line'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'ssl-dh-param-file': unable to load DH parameters from file </etc/haproxy/dh.pem>."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Binding [/a.cfg:8] for frontend web: this SSL library does not support the QUIC protocol. A limited compatibility layer may be enabled using the "limited-quic" global option if desired.'

  - id: haproxy.dh-small
    severity: info
    layer: proxy
    title: HAProxy takes a small group for DHE
    pattern: /Setting tune\.ssl\.default-dh-param to 1024 by default/
    hints: [default-dh-param to 1024]
    programs: /haproxy/i
    says: tune.ssl.default-dh-param is not set
    symptom: None, except for clients that refuse 1024 bits.
    meaning: 'A warning of old releases. It is not why HAProxy fails to start: that stands in a line with [ALERT].'
    now:
      - Write `tune.ssl.default-dh-param 2048` in the section global
    prevent: That line.
    source: 'HAProxy 1.8: src/ssl_sock.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Setting tune.ssl.default-dh-param to 1024 by default, if your workload permits it you should set it to at least 2048.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:4] : 'tune.ssl.default-dh-param' expects a value >= 1024."
