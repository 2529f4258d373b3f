# Key files, algorithms and handshakes of TLS.

signatures:
  - id: tls.pair-differs
    severity: critical
    layer: network
    title: A certificate and its key do not belong together
    pattern: /key values mismatch|KEY_VALUES_MISMATCH|private key (?:and certificate )?(?:does|do) not match|certificate and private key .{0,80}do not match/i
    hints: [key values mismatch, KEY_VALUES_MISMATCH, not match]
    says: a certificate does not fit its key
    symptom: The service does not start, or without TLS.
    meaning: 'The key is that of another certificate: often one of the two was renewed without the other. Or a file has several certificates in the wrong order: its own comes first.'
    now:
      - '`openssl x509 -noout -pubkey -in CERT | md5sum; openssl pkey -pubout -in KEY | md5sum`: the same'
      - 'In one file: the certificate, then those between, then the key'
    prevent: Both replaced in one step.
    source: 'OpenSSL: include/openssl/sslerr.h, x509_vfy.h'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL: KEY_VALUES_MISMATCH] key values mismatch (_ssl.c:3503)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.service [-] The passwords do not match

  - id: tls.file-unreadable
    severity: critical
    layer: network
    title: A file with a certificate or key is not understood
    pattern: '/PEM routines.{0,60}(?<what>no start line|bad end line|bad base64 decode|bad decrypt|bad password read)|\[SSL\] PEM lib|\[SSL: (?<code>NO_START_LINE|BAD_DECRYPT)\]|failed to find any PEM data in (?:certificate|key) input/'
    hints: [failed to find any PEM data, PEM routines, '] PEM lib', NO_START_LINE, BAD_DECRYPT]
    says: 'a certificate or key cannot be read: {what}{code}'
    symptom: The service does not start, or does not speak TLS.
    meaning: The file is empty, of another format (DER, PKCS#12), or has a password; or the options for certificate and key are swapped, or the key is missing. Files that were joined without a line end between them break too.
    now:
      - '`openssl x509 -in FILE -noout -subject` and `openssl pkey -in FILE -noout`: which one fails'
    prevent: PEM, without a password, readable for the user of the service.
    source: 'OpenSSL: include/openssl/pemerr.h'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: tls: failed to find any PEM data in certificate input'
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL] PEM lib (_ssl.c:2959)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.service [-] SSL is off

  - id: tls.key-has-passphrase
    severity: warning
    layer: network
    title: A private key asks for its passphrase
    pattern: /Enter PEM pass phrase/
    hints: [Enter PEM pass phrase]
    says: a private key asks for its passphrase
    symptom: The service hangs or fails at its start.
    meaning: The key is encrypted, and a service has no terminal to ask on.
    now:
      - '`openssl pkey -in KEY -out NEW`, readable for the service only, and name that file'
    prevent: Make keys of services with `-noenc` or `-nodes`.
    source: 'OpenSSL 3.5: the messages of libcrypto'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Enter PEM pass phrase:'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: PEM file loaded'

  - id: tls.key-too-weak
    severity: critical
    layer: network
    title: A certificate or a DH key is too weak for this OpenSSL
    pattern: /(?<what>(?:ee|ca|dh) key too small|(?:ca )?md too weak|(?:EE|CA|DH)_KEY_TOO_SMALL|CA_MD_TOO_WEAK)/
    hints: [key too small, md too weak, KEY_TOO_SMALL, MD_TOO_WEAK]
    says: 'OpenSSL refuses a certificate or a DH key: {what}'
    symptom: After an upgrade of the system a service no longer starts or connects.
    meaning: Newer systems refuse keys below 2,048 bits and signatures with SHA-1 or MD5. "dh key too small" is about the DH parameters of the server, not its certificate.
    now:
      - '`openssl x509 -in CERT -noout -text | grep -e "Public-Key" -e "Signature Algorithm"`'
      - Make it anew with 2,048 bits or more and SHA-256, its CA too
    prevent: Certificates from a tool of today.
    source: SSL_CTX_set_security_level(3)
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL: CA_MD_TOO_WEAK] ca md too weak (_ssl.c:4024)'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:1131)'

  - id: tls.algorithm-forbidden
    severity: warning
    layer: network
    title: OpenSSL refuses an old algorithm
    pattern: /digital envelope routines:\w{0,40}:(?:unsupported|disabled for (?:fips|FIPS))|digital envelope routines\] unsupported/
    hints: [digital envelope routines]
    says: OpenSSL refuses an old algorithm
    symptom: The program fails where it hashes or reads a key.
    meaning: The host runs in FIPS mode, which forbids MD5. Or OpenSSL 3 meets RC2, MD4 or DES, as in old PKCS#12 files.
    now:
      - '`cat /proc/sys/crypto/fips_enabled`; choose SHA-256 where the program has a setting. Convert an old file with `openssl pkcs12 -legacy`'
    prevent: Try FIPS mode on one host first.
    source: 'OpenSSL 3.5: the messages of libcrypto'
    instead: [system.program-fault]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: error:0308010C:digital envelope routines::unsupported'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: digital signature verified'

  - id: tls.no-common-version
    severity: warning
    layer: network
    title: Two programs find no common way to encrypt
    pattern: /(?:SSL|TLS|ssl|tls).{0,120}?(?:(?:unsupported|no) protocols? ?(?:available)?\b|alert protocol version|alert handshake failure|no shared cipher|no suitable signature algorithm|version too low|unsafe legacy renegotiation disabled)/i
    hints:
      - unsupported protocol
      - no protocols available
      - alert protocol version
      - alert handshake failure
      - no shared cipher
      - no suitable signature
      - version too low
      - unsafe legacy renegotiation
      - UNSUPPORTED_PROTOCOL
    says: client and server have no version or cipher of TLS in common
    symptom: The connection ends before anything is said; other clients may work.
    meaning: One side is old and speaks TLS 1.0 or 1.1, which the other has switched off, or a list of ciphers leaves nothing. "Handshake failure" is also what a server says to a client without a certificate. "No shared cipher" also comes from a server that has loaded no certificate and key.
    now:
      - '`openssl s_client -connect HOST:PORT -tls1_2 </dev/null`: which versions does it take?'
      - Upgrade the older side; until then `ssl-min-ver TLSv1.0` in HAProxy, or `CipherString = DEFAULT@SECLEVEL=1` in openssl.cnf of that host
    prevent: TLS 1.2 and 1.3 on all sides.
    source: 'OpenSSL: include/openssl/sslerr.h, x509_vfy.h'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL: UNSUPPORTED_PROTOCOL] unsupported protocol (_ssl.c:1131)'
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:1131)'
      - 'Nov 21 12:03:04 ctl1 ovsdb-server[12]: SSL_accept: error:1417A0C1:SSL routines:tls_post_process_client_hello:no shared cipher'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLError: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed (_ssl.c:1131)'

  - id: tls.client-certificate-wanted
    severity: warning
    layer: network
    title: The server wants a certificate of the client
    pattern: '/tlsv13 alert certificate required|peer did not return a certificate|remote error: tls: certificate required/'
    hints: [alert certificate required, peer did not return a certificate, 'tls: certificate required']
    says: TLS fails without a certificate of the client
    symptom: The connection is closed right after the handshake.
    meaning: 'The server checks its clients: `fail_if_no_peer_cert` of RabbitMQ, `verify required` of HAProxy, `client-cert-auth` of etcd.'
    now:
      - Give the client a certificate and key of that CA (`ssl_cert_file` and `ssl_key_file` for RabbitMQ), or switch the check off
    prevent: Hand out the certificates of clients before the server asks for them.
    source: the messages of TLS in etcd 3.5
    matches:
      - '2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] [SSL: TLSV13_ALERT_CERTIFICATE_REQUIRED] tlsv13 alert certificate required (_ssl.c:2578)'
    nearMisses:
      - 2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] tlsv1 alert unknown ca

  - id: tls.closed-in-handshake
    severity: warning
    layer: network
    title: The other side closes the connection during the handshake of TLS
    pattern: '/EOF occurred in violation of protocol|SSL_connect: SSL_ERROR_SYSCALL in connection to/'
    hints: [EOF occurred in violation, SSL_ERROR_SYSCALL in connection]
    says: the other side hung up in the middle of TLS
    symptom: Requests over https fail, always or now and then.
    meaning: 'Each time: the port has no TLS or only other versions of it, a load balancer in mode tcp has no server left, or a proxy from `https_proxy` is in the way. Now and then: an idle connection was cut.'
    now:
      - '`openssl s_client -connect HOST:PORT </dev/null`; `env | grep -i proxy`; the log of the other side'
    prevent: Put the addresses of the cloud into `no_proxy`.
    source: the messages of Python and libcurl
    general: cause
    matches:
      - '2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] ssl.SSLEOFError: EOF occurred in violation of protocol (_ssl.c:1131)'
    nearMisses:
      - 2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] certificate verify failed

  - id: tls.plain-http
    severity: warning
    layer: network
    title: One side speaks TLS, the other does not
    pattern: /(?:SSL|ssl|TLS|tls).{0,80}(?:wrong version number|unknown protocol|http request|packet length too long)|server gave HTTP response to HTTPS client|plain HTTP request was sent to HTTPS port/
    hints:
      - wrong version number
      - unknown protocol
      - http request
      - length too long
      - HTTP response to HTTPS
      - sent to HTTPS port
    says: TLS on one side, plain text on the other
    symptom: Every connection to this address fails.
    meaning: The client was given https:// (or a TLS option) for a port that has none, or the other way round.
    now:
      - '`curl -v http://ADDRESS:PORT` and `https://`: which of them answers'
      - Correct the URL or option of the client, and the endpoint in the catalogue
      - 'Through a web proxy: `https_proxy` mostly has to begin with http://. Apache: the site lacks `SSLEngine on`; HAProxy: `ssl` on the `bind` or `server` line'
    prevent: TLS everywhere, or nowhere behind the load balancer.
    source: 'OpenSSL: ssl/record'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] SSLError: [SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:1129)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] SSLError: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed (_ssl.c:1129)'
