# Certificates and TLS of Apache and nginx.

signatures:
  - id: web.certificate
    severity: critical
    layer: service
    title: Apache or nginx cannot use its certificate
    pattern: '/SSLCertificate(?:Key)?File: file ''(?<file>[^'']+)'' does not exist or is empty|Failed to configure (?:at least one certificate and key for|certificate) (?<host>[^\s,]+)|cannot load certificate(?: key)? "(?<other>[^"]+)"|AH02565: Certificate and private key (?<pair>\S+)|no "ssl_certificate(?:_key)?" is defined for|Server should be SSL-aware but has no certificate configured|Failed to configure encrypted \(\?\) private key|SSL_CTX_use_PrivateKey\S*\("(?<key>[^"]+)"\) failed|Init: Can''t open server (?:certificate|private key) file (?<closed>\S{1,200})/'
    hints:
      - no "ssl_certificate
      - "Init: Can't open server"
      - should be SSL-aware
      - SSLCertificate
      - AH02565
      - Failed to configure
      - cannot load certificate
      - SSL_CTX_use_PrivateKey
    says: the web server cannot use the certificate or key {file}{closed}{other}{key} for {host}{pair}
    symptom: The web server does not start. A running Apache ends at its next reload, also one by logrotate.
    meaning: The file is not there, is empty, is no PEM or may not be read; or certificate and key do not belong together; or a site has `SSLEngine on` or `listen … ssl` and names no certificate.
    now:
      - '`ls -l FILE`; `openssl x509 -noout -pubkey -in CERT | md5sum` and `openssl pkey -pubout -in KEY | md5sum`: the same'
      - Put the right pair there, restart
      - 'The file is there: after `mv` SELinux needs `restorecon FILE`. The own certificate must come first in a chain. RHEL: ssl.conf names a localhost.crt that may not exist'
    prevent: 'Replace certificate and key together, and compare them with openssl before the reload: `nginx -t` finds a wrong pair, `apachectl configtest` does not.'
    source: 'Apache: modules/ssl/ssl_engine_config.c, ssl_engine_init.c; nginx: src/event/ngx_event_openssl.c; seen with Apache 2.4.72 and nginx 1.22'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] no "ssl_certificate" is defined for the "listen ... ssl" directive in /etc/nginx/sites-enabled/a:1'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] (13)Permission denied: AH02201: Init: Can't open server certificate file /etc/pki/tls/certs/a.crt"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH02564: Failed to configure encrypted (?) private key a:443:0, check /etc/a.key'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH02240: Server should be SSL-aware but has no certificate configured [Hint: SSLCertificateFile]'
      - "Nov 21 12:03:04 ctl1 apachectl[12]: SSLCertificateFile: file '/etc/ssl/x.pem' does not exist or is empty"
      - '2026/11/21 12:03:04 [emerg] 1#1: cannot load certificate "/etc/x.pem": BIO_new_file() failed'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 12] AH01906: x:443:0 server certificate is a CA certificate (BasicConstraints: CA == TRUE !?)'

  - id: web.key-with-password
    severity: critical
    layer: service
    title: Apache cannot open its key
    pattern: '/Init: Pass phrase incorrect for key|Init: Unable to read pass phrase/'
    hints: ['Init: Pass phrase incorrect for key', 'Init: Unable to read pass phrase']
    says: Apache cannot open its private key
    symptom: Apache does not start by itself.
    meaning: The key has a pass phrase, and nobody is there to type it, or a wrong one was given.
    now:
      - '`openssl pkey -in KEY -out NEW`, mode 0600, and name that in `SSLCertificateKeyFile`; or use `SSLPassPhraseDialog`'
    prevent: Make keys of servers without a pass phrase.
    source: 'httpd: modules/ssl/ssl_engine_pphrase.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH02580: Init: Pass phrase incorrect for key ctl:443:0'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00132: file permissions deny server access: /var/lib/openstack-dashboard/static/a.css'

  - id: web.certificate-of-another-name
    severity: info
    layer: service
    title: The certificate of a site lacks the name of the site
    pattern: /server certificate does NOT include an ID which matches the server name/
    hints: [server certificate does NOT include an ID which matches the server name]
    says: the certificate of a site lacks the name of the site
    symptom: Clients may refuse the certificate. Apache starts all the same.
    meaning: '`ServerName` is missing or is not among the names of the certificate.'
    now:
      - '`openssl x509 -noout -ext subjectAltName -in CERT`; set `ServerName` to one of them'
    prevent: Put every name of the endpoints into the certificate.
    source: 'httpd: modules/ssl/ssl_engine_init.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01909: ctl:443:0 server certificate does NOT include an ID which matches the server name'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Danger: There was an error submitting the form. Please try again.'

  - id: web.name-not-in-tls
    severity: warning
    layer: proxy
    title: Apache gets another name in TLS than in the request (421)
    pattern: '/AH02032: /'
    hints: [AH02032]
    says: 'Apache answers 421: the name in TLS is missing or is not that of the request'
    symptom: Requests through the proxy end in 421 Misdirected Request.
    meaning: The proxy in front sends no name (SNI), or another one. Apache refuses this more strictly since 2.4.64.
    now:
      - 'HAProxy: `sni req.hdr(host),field(1,:)` and `check-sni NAME` on the server lines'
      - 'nginx: `proxy_ssl_server_name on;` and `proxy_ssl_name $host;`'
    prevent: A proxy that speaks TLS to its servers names them.
    source: 'Apache: modules/ssl/ssl_engine_kernel.c; https://github.com/haproxy/haproxy/issues/3081'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [ssl:error] [pid 7:tid 8] AH02032: Hostname a.example.org provided via SNI and hostname b.example.org provided via HTTP have no compatible SSL setup'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [ssl:error] [pid 7:tid 8] AH01909: a.example.org:443:0 server certificate does NOT include an ID which matches the server name'

  - id: web.http-to-tls-port
    severity: warning
    layer: service
    title: Plain HTTP is sent to a port with TLS
    pattern: /speaking plain HTTP to an SSL-enabled server port|The plain HTTP request was sent to HTTPS port/
    hints:
      - speaking plain HTTP to an SSL-enabled server port
      - The plain HTTP request was sent to HTTPS port
    says: plain HTTP is sent to a port with TLS
    symptom: Requests end with 400.
    meaning: An endpoint, `auth_url` or `OS_AUTH_URL` still has http://; or the proxy in front lacks `ssl` on its server lines.
    now:
      - 'Write https:// there: `openstack endpoint set --url URL ID`; in HAProxy add `ssl` and `ca-file`'
    prevent: Change the catalog together with TLS.
    source: 'httpd: modules/ssl/ssl_engine_kernel.c; nginx: src/http/ngx_http_special_response.c'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You're speaking plain HTTP to an SSL-enabled server port.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] SSL_ERROR_RX_RECORD_TOO_LONG

  - id: web.tls-to-plain-port
    severity: warning
    layer: service
    title: A client speaks TLS to a port without it
    pattern: /SSL_ERROR_RX_RECORD_TOO_LONG|ssl_error_rx_record_too_long|Invalid method in request \\x16\\x03|SSL received a record that exceeded the maximum permissible length/
    hints:
      - record that exceeded the maximum
      - RX_RECORD_TOO_LONG
      - rx_record_too_long
      - Invalid method in request
    says: a client speaks TLS to a port without it
    symptom: The page does not open by https.
    meaning: The site on that port lacks `SSLEngine on` or is not enabled, or the `bind` of the proxy lacks `ssl crt`.
    now:
      - '`apachectl -S`; add `SSLEngine on` with certificate and key; `a2enmod ssl`; restart Apache'
    prevent: Try each port with curl.
    source: 'httpd: server/protocol.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] curl: (35) SSL received a record that exceeded the maximum permissible length.'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] SSL_ERROR_RX_RECORD_TOO_LONG
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00898: Error during SSL Handshake with remote server returned by /v3'

  - id: web.proxy-without-tls
    severity: warning
    layer: proxy
    title: Apache may not speak TLS to its backend
    pattern: '/AH01961: /'
    hints: [AH01961]
    says: Apache passes requests to https:// without SSLProxyEngine
    symptom: This site answers 500.
    meaning: ProxyPass names an https:// address, and TLS towards backends is off.
    now:
      - '`SSLProxyEngine on` in the site, with mod_ssl loaded; then reload Apache'
    prevent: One request to every API after each change.
    source: 'Apache: server/ssl.c'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [ssl:error] [pid 7:tid 8] AH01961:  failed to enable ssl support [Hint: if using mod_ssl, see SSLProxyEngine]'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [ssl:error] [pid 7:tid 8] AH00898: Error reading from remote server returned by /v3'

  - id: web.backend-certificate
    severity: warning
    layer: service
    title: Apache cannot speak TLS with the server behind it
    pattern: /Error during SSL Handshake with remote server/
    hints: [Error during SSL Handshake with remote server]
    says: Apache cannot speak TLS with the server behind it
    symptom: Requests end with 500 or 502.
    meaning: The certificate there has expired or lacks the name of `ProxyPass`; or that port has no TLS.
    now:
      - '`openssl s_client -connect HOST:PORT`; write the name of the certificate into `ProxyPass`, and its CA as `SSLProxyCACertificateFile`'
    prevent: Give inner servers certificates with their names.
    source: 'httpd: modules/proxy/proxy_util.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00898: Error during SSL Handshake with remote server returned by /v3'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] (11)Resource temporarily unavailable: AH03142: apr_thread_create: unable to create worker thread'

  - id: web.upstream-tls
    severity: warning
    layer: service
    title: TLS between nginx and the service behind it fails
    pattern: /while SSL handshaking to upstream/
    hints: [while SSL handshaking to upstream]
    says: TLS between nginx and the service behind it fails
    symptom: 502 for these requests.
    meaning: '"Wrong version number": the port speaks plain HTTP; write http://. "Handshake failure", "internal error" or a reset: it wants its name (SNI), which nginx does not send by default, or a client certificate or another version of TLS.'
    now:
      - '`proxy_ssl_server_name on;`, and with an `upstream` block `proxy_ssl_name NAME;`'
      - '`openssl s_client -connect HOST:PORT -servername NAME`'
    prevent: 'One request through the proxy after each change: `nginx -t` does not see this.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 SSL_do_handshake() failed (SSL: error:0A000410:SSL routines::sslv3 alert handshake failure) while SSL handshaking to upstream'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [info] 1#1: *1 SSL_do_handshake() failed while SSL handshaking, client: 10.0.0.1'
