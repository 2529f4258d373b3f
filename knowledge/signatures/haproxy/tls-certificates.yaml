# Certificates, keys and CAs of HAProxy.

signatures:
  - id: haproxy.certificate
    severity: critical
    layer: proxy
    title: HAProxy cannot use a certificate
    pattern: /unable to (?:load|stat) (?:SSL )?(?:certificate|private key)[^']*'(?<file>[^']*)'|inconsistencies between private key and certificate loaded[^']*'(?<pair>[^']*)'|No Private Key found in '(?<key>[^']*)'|(?:unable to load SSL certificate|between private key and certificate loaded) from PEM file\.?$/i
    hints:
      - unable to stat certificate
      - unable to load private key from file
      - unable to load SSL
      - unable to stat SSL
      - unable to load certificate
      - inconsistencies between private key
      - No Private Key found
    says: HAProxy cannot use {file}{pair}{key}
    symptom: <<haproxy.file-refused>>
    meaning: 'The file is missing or may not be read, the key does not belong to the certificate, or the key is not in the same file (certbot keeps it apart). "Bad end line": a part lacked its last newline when they were joined. "No start line": it is no PEM, or has no certificate. "Certificate chain": one of the certificates behind the first is damaged. A key with a passphrase counts as none.'
    now:
      - 'One file with certificate, chain and key, in this order: `cat site.crt chain.crt site.key > site.pem; chmod 600 site.pem`'
      - '`openssl x509 -noout -pubkey -in site.pem | sha256sum; openssl pkey -pubout -in site.pem | sha256sum`: must be equal'
      - 'The file is right: write its whole path, and run the test as root. In the official image it must be mounted, and readable for user 99'
      - <<haproxy.test>>
    prevent: Test before the reload; renew on all hosts in one step.
    source: 'HAProxy: src/ssl_sock.c, src/ssl_ckch.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: unable to stat certificate from file '/etc/a.pem' : No such file or directory."
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:9] : unable to load private key from file '/etc/a.key' (bad decrypt)."
      - 2026-11-21T12:03:04.123456789Z unable to load SSL certificate from PEM file
      - 2026-11-21T12:03:04.123456789Z inconsistencies between private key and certificate loaded from PEM file
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:40] : 'bind 10.0.0.10:443' : unable to stat SSL certificate from file '/etc/ssl/site.pem' : No such file or directory."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : inconsistencies between private key and certificate loaded '/etc/ssl/site.pem'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z unable to load certificate
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE]   (99) : certificate loaded'

  - id: haproxy.key-not-in-file
    severity: critical
    layer: proxy
    instead: [haproxy.certificate]
    audit: [HB02]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy finds no private key that it can use
    pattern: /No Private Key found in '(?<file>[^\s'"]{1,200})'|unable to load SSL private key from PEM file/
    hints: [No Private Key found in ', unable to load SSL private key from PEM file]
    says: the certificate file has no private key that HAProxy can use
    symptom: <<haproxy.file-refused>>
    meaning: 'HAProxy wants certificate and key in one file, or since 2.2 the key beside it as FILE.key; mostly `crt` names fullchain.pem or a .crt alone. A key with a passphrase, or of another certificate, fails too. In a directory behind `crt` every file must be such a pair: move requests (.csr) and CA files out.'
    now:
      - '`cat fullchain.pem privkey.pem > /etc/haproxy/site.pem; chmod 600 /etc/haproxy/site.pem`, and name that file behind `crt`'
      - '`grep BEGIN FILE` must show CERTIFICATE and PRIVATE KEY, each on a line of its own: `cat` joins two lines when a file lacks its last newline. ENCRYPTED: `openssl pkey -in KEY -out PLAIN`'
      - <<haproxy.test-and-reload>>
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - 2026-11-21T12:03:04.123456789Z unable to load SSL private key from PEM file
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' : No Private Key found in '/etc/haproxy/site.crt.key'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' : unable to load SSL certificate into SSL Context '/etc/haproxy/site.pem': ee key too small."

  - id: haproxy.key-too-weak
    severity: critical
    layer: proxy
    instead: [haproxy.certificate, tls.key-too-weak]
    programs: /haproxy|^docker|^podman/i
    title: OpenSSL finds the certificate too weak
    pattern: /unable to load (?:SSL|chain) certificate into SSL Context[^\n]{0,160}?(?:ee|ca) (?:key too small|md too weak)/
    hints: [' certificate into SSL Context']
    says: OpenSSL finds the certificate too weak
    symptom: <<haproxy.file-refused>>
    meaning: Its key has fewer than 2048 bits, or it is signed with SHA-1 or MD5. Newer systems refuse that, so it shows after an upgrade.
    now:
      - '`openssl x509 -noout -text -in FILE | grep -e Public-Key -e Signature`; get a new certificate with RSA 2048 and SHA-256'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' : unable to load SSL certificate into SSL Context '/etc/haproxy/site.pem': ee key too small."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy 'web': A certificate was specified but SSL was not enabled on bind ':443' at [/a.cfg:8] (use 'ssl')."

  - id: haproxy.crt-without-ssl
    severity: warning
    layer: proxy
    audit: [HA72]
    programs: /haproxy|^docker|^podman/i
    title: A bind line has a certificate and no TLS
    pattern: /A certificate was specified but SSL was not enabled on bind/
    hints: [A certificate was specified but SSL was not enabled on bind]
    vague: true
    says: a bind line has a certificate and no TLS
    symptom: Clients get "wrong version number".
    meaning: The word `ssl` is missing.
    now:
      - Write `bind :443 ssl crt FILE`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy 'web': A certificate was specified but SSL was not enabled on bind ':443' at [/a.cfg:8] (use 'ssl')."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'bind :443' in section 'frontend' : 'TLS1.2' : unknown ssl/tls version"

  - id: haproxy.bind-without-certificate
    severity: critical
    layer: proxy
    title: A TLS port of HAProxy has no certificate
    pattern: /no SSL certificate specified for bind '(?<at>[^']+)'/
    hints: [no SSL certificate specified]
    programs: /haproxy/i
    vague: true
    says: no certificate was loaded for {at}
    symptom: HAProxy does not start, or every TLS connection to that port fails.
    meaning: After a line about the file behind `crt` it only follows from that. Else the bind line has `ssl` without `crt`, or `crt` names an empty directory.
    now:
      - '`cat CERTIFICATE CHAIN KEY > /etc/haproxy/site.pem; chmod 600 /etc/haproxy/site.pem`, and `ssl crt /etc/haproxy/site.pem` on the bind line'
      - <<haproxy.test-and-reload>>
    prevent: Deploy certificates before HAProxy starts.
    source: 'HAProxy: src/ssl_sock.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'api': no SSL certificate specified for bind '10.0.0.10:443' at [/etc/haproxy/haproxy.cfg:31] (use 'crt')."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE]   (99) : haproxy version is 2.8.5'

  - id: haproxy.name-without-certificate
    severity: info
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.handshakes]
    title: A client asks for a name that has no certificate here
    pattern: '/(?<name>[\w.~-]{1,80})\/[\w.:-]{1,80}: SSL handshake failure \(error:[^\n]{0,80}?callback failed/'
    hints: [callback failed]
    says: '{name} chose no certificate for a client'
    symptom: That client gets "unrecognized name". Scanners cause it all day.
    meaning: Mostly the bind line has `strict-sni`, and the client came by an address or by a name that no certificate has.
    now:
      - Use the name of the certificate, add a certificate for this one, or remove `strict-sni`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/ssl_sock.c; seen with HAProxy 3.0.11'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 127.0.0.1:44044 [27/Dec/2026:12:50:05.171] fe/1: SSL handshake failure (error:0A0000EA:SSL routines::callback failed)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 127.0.0.1:44020 [27/Dec/2026:12:50:03.527] fe/1: SSL handshake failure (error:0A00009C:SSL routines::http request)'

  - id: haproxy.ocsp-stale
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy leaves out the OCSP answer of a certificate
    pattern: '/OCSP single response: (?:no longer valid|Certificate ID does not match)|OCSP response status not successful/'
    hints: ['OCSP single response: ', OCSP response status not successful]
    vague: true
    says: HAProxy leaves out the OCSP answer of a certificate
    symptom: No OCSP answer is stapled; clients that demand one refuse.
    meaning: The file FILE.ocsp beside the certificate has expired, or is of the certificate before the renewal.
    now:
      - Fetch it anew, or move it away if the CA has ended OCSP; then reload
    prevent: <<haproxy.test-and-watch>>
    source: 'HAProxy 3.2: src/ssl_ocsp.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Loading '/etc/haproxy/site.pem.ocsp': OCSP single response: no longer valid. Content will be ignored."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Layer6 invalid response, info: "Server presented an SSL certificate different from the configured one", check duration: 12ms.'

  - id: haproxy.server-without-ca
    severity: critical
    layer: proxy
    title: HAProxy has no CA to verify a server or a client with
    pattern: /verify is enabled (?:by default )?but no CA file specified(?! for bind)|Couldn't open the ca-file '(?<file>[^']+)'|unable to (?:load|set) CA file '(?<old>[^']+)'/
    hints: [unable to set CA file, but no CA file specified, open the ca-file, unable to load CA file]
    programs: /haproxy/i
    says: no CA file to verify with {file}{old}
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: A server line has `ssl` without `ca-file`; or the file is not there, may not be read or holds no certificate in PEM. The bundle is /etc/ssl/certs/ca-certificates.crt on Debian and /etc/pki/tls/certs/ca-bundle.crt on Red Hat.
    now:
      - '`openssl x509 -noout -subject -in CA_FILE` where HAProxy runs, inside its container if it has one'
      - Add `verify required ca-file CA_FILE` to the server line
      - <<haproxy.test-and-reload>>
    prevent: Deploy the CA file before the configuration that names it.
    source: 'HAProxy: src/ssl_sock.c, src/ssl_ckch.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:9] : 'server api/a' : verify is enabled but no CA file specified."
      - "Nov 21 12:03:04 ctl1 haproxy[7]: Proxy 'api': unable to set CA file '/etc/ca.pem' for bind ':443' at [haproxy.cfg:9]."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] 325/120304 (99) : Proxy 'nova', server 'ctl1' [/etc/haproxy/haproxy.cfg:41] verify is enabled by default but no CA file specified. If you're running on a LAN where you're certain to trust the server's certificate, please set an explicit 'verify none' statement on the 'server' line"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Couldn't open the ca-file '/etc/haproxy/ca.pem' (No such file or directory)."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE]   (99) : path to executable is /usr/sbin/haproxy'

  - id: haproxy.bind-without-ca
    severity: critical
    layer: proxy
    title: HAProxy is to verify clients and has no CA
    pattern: /verify is enabled but no CA file specified for bind '(?<address>[^']{1,80})'/
    hints: [no CA file specified for bind]
    programs: /haproxy/i
    says: '{address} asks for certificates of clients without a CA'
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: '`verify` on a bind line asks each client for a certificate.'
    now:
      - Remove `verify` from the bind line, or add `ca-file` with the CA of the clients
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: what HAProxy 3.0 wrote
    audit: [HB03]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'api': verify is enabled but no CA file specified for bind ':443' at [/a.cfg:22]."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : verify is enabled by default but no CA file specified.'

  - id: haproxy.verify-word-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HA60]
    title: A word behind verify that HAProxy does not have
    pattern: "/'verify' : unknown verify method '(?<word>[^']{0,80})'/"
    hints: [unknown verify method ']
    says: HAProxy has no `verify {word}` here
    symptom: <<haproxy.file-refused>>
    meaning: A server line takes `none` or `required`, a bind line also `optional`. There is no on or off.
    now:
      - Write `verify required ca-file FILE`; `verify none` takes any certificate
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cfgparse-ssl.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/etc/haproxy/haproxy.cfg:14] : 'server be/b' : 'verify' : unknown verify method 'off', only 'none' and 'required' are supported."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'fe': verify is enabled but no CA file specified for bind '*:8443' at [/etc/haproxy/haproxy.cfg:11]."

  - id: haproxy.client-certificate
    severity: warning
    layer: proxy
    title: HAProxy does not accept the certificate of a client
    pattern: '/(?<name>[\w.~-]{1,80})\/[\w.:-]{1,80}: SSL (?:client (?:certificate not trusted|CA chain cannot be verified)|handshake failure [^\n]{0,60}peer did not return a certificate)/'
    hints: [SSL client c, SSL client CA, peer did not return a cert]
    programs: /haproxy/i
    says: clients of {name} fail with their certificates
    symptom: These clients get an alert of TLS.
    meaning: The bind line has `verify required`. The client has no certificate, it has expired, or `ca-file` lacks its root or an intermediate CA.
    now:
      - '`openssl verify -CAfile CA_FILE CLIENT_CERTIFICATE`'
      - 'Where clients need none: remove `verify` from the bind line'
    prevent: The whole chain in ca-file.
    source: 'HAProxy: src/connection.c; what HAProxy 3.0 wrote'
    atLeast: 5
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api/1: SSL client certificate not trusted'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.5:4312 [21/Nov/2026:12:03:04.000] api/1: SSL handshake failure'

  - id: haproxy.client-distrusts
    severity: warning
    layer: proxy
    atLeast: 50
    instead: [haproxy.handshakes, tls.verify-failed]
    programs: /haproxy|^docker|^podman/i
    title: Clients do not trust the certificate of HAProxy
    pattern: '/: SSL handshake failure \(error:[^\n]{0,160}?alert (?:unknown ca|certificate unknown|bad certificate|certificate expired)/'
    hints: [': SSL handshake failure (error:']
    says: clients do not trust the certificate of HAProxy
    symptom: Clients end with "certificate verify failed".
    meaning: The file behind `crt` lacks the intermediate certificate, it has expired, or the client does not have this CA.
    now:
      - '`openssl s_client -connect VIP:443 -servername NAME`: "Verify return code"'
      - Put the whole chain into the file and reload; give clients the CA
    prevent: <<haproxy.watch-sessions>>
    source: HAProxy 3.0, asked by a client with another CA
    matches:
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
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
        Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Lua function 'auth': runtime error: /etc/haproxy/auth.lua:12: attempt to index a nil value.
