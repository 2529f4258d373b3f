# Certificates and TLS of etcd.

signatures:
  - id: etcd.https-without-key
    severity: critical
    layer: database
    title: etcd is to serve HTTPS and has no certificate
    pattern: /must be provided for client url|KeyFile and CertFile must both be present/
    hints: [must be provided for client url, KeyFile and CertFile must both be present]
    says: etcd is to serve HTTPS and has no certificate
    symptom: This member stays down.
    meaning: cert-file or key-file is missing; peers have a pair of their own. In a file of YAML both belong under `client-transport-security:` or `peer-transport-security:`; at the top they are ignored.
    now:
      - Set ETCD_CERT_FILE and ETCD_KEY_FILE (for peers ETCD_PEER_CERT_FILE and ETCD_PEER_KEY_FILE), or indent them under that key; or listen on http://
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: etcd 3.5.16, run
    programs: /^(?!etcdctl|kube-)/
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: TLS key/cert (--cert-file, --key-file) must be provided for client url https://10.0.0.11:2379 with HTTPS scheme'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: serving client traffic securely'

  - id: etcd.no-certificate
    severity: critical
    layer: service
    title: etcd has an https address and no certificate for it
    pattern: '/cannot listen on TLS for (?<address>[^\n]{1,80}): KeyFile and CertFile are not presented/'
    hints: [KeyFile and CertFile are not presented]
    says: etcd has no certificate for {address}
    symptom: This member does not start.
    meaning: Clients and peers have settings of their own, and one pair is missing. In YAML the keys below peer-transport-security are cert-file and key-file; with peer- in front they are ignored.
    now:
      - 'Port 2380: ETCD_PEER_CERT_FILE and ETCD_PEER_KEY_FILE; port 2379: ETCD_CERT_FILE and ETCD_KEY_FILE'
      - Or write http:// in the URLs
    prevent: One template for all members.
    source: 'etcd: client/pkg/transport/listener_tls.go'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: cannot listen on TLS for 10.0.0.1:2380: KeyFile and CertFile are not presented'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: listening for peers on https://10.0.0.1:2380'

  - id: etcd.certificate-unused
    severity: info
    layer: database
    title: etcd has a certificate and listens without TLS
    pattern: /[Ii]gnor(?:ing key and cert files|ed key\/cert files|ing client cert auth for this URL|ed client cert auth for this url)/
    hints: [ignoring key and cert files, Ignored key/cert files, client cert auth for this]
    says: etcd has a certificate and listens without TLS
    symptom: Clients with https:// fail there, and others get in without a certificate.
    meaning: The scheme of the URL decides, not the certificate. For a port on 127.0.0.1 that may be meant.
    now:
      - Write https:// in the URLs to listen on and to advertise. A peer URL of a running cluster is changed with `etcdctl member update`, one member at a time
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.2 and 3.5.16: embed/etcd.go'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: scheme is HTTP while key and cert files are present; ignoring key and cert files'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: starting with peer TLS'

  - id: etcd.certificate-unreadable
    severity: critical
    layer: database
    title: etcd cannot open a file for its listener
    pattern: '/"msg":"(?:listener|discovery) failed","error":"open (?<file>[^"]{1,200}\.(?:pem|crt|key)): (?<why>no such file or directory|permission denied)/'
    hints: [' failed","error":"open ']
    says: 'etcd cannot open {file}: {why}'
    symptom: This member does not start.
    meaning: A certificate or key of its settings is not there, or the user etcd may not read it or a directory above it. Keys that root made have mode 0600.
    now:
      - '`namei -l FILE`; `chown etcd FILE`'
    prevent: Deploy keys with the owner etcd.
    source: 'etcd: server/etcdmain/etcd.go; seen with etcd 3.5.16'
    matches:
      - '2026-11-21T12:03:04.123456789Z {"level":"fatal","ts":"2026-12-27T13:01:36.609720Z","caller":"etcdmain/etcd.go:219","msg":"listener failed","error":"open /none.pem: no such file or directory"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: open /none.pem: no such file or directory'

  - id: etcd.tls-rejected
    severity: warning
    layer: database
    title: etcd rejects connections in the TLS handshake
    pattern: '/rejected connection[^\n]{0,300}?(?<why>tls: (?:bad certificate|first record does not look like|failed to verify|client didn''t provide|unknown certificate)|does not match any of DNSNames)/'
    hints: [rejected connection]
    says: 'etcd rejects a connection: {why}'
    symptom: Members or clients do not reach this etcd.
    meaning: '"first record": the other side uses http:// for an https port. Else the certificate lacks this address among its names, is of another CA, has expired, or is not for both server and client use.'
    now:
      - '`openssl x509 -noout -dates -ext subjectAltName,extendedKeyUsage -in CERT` on each member'
      - '`etcdctl member list`: https everywhere? Clients need `--cacert`, `--cert` and `--key`'
    prevent: Certificates of one CA, with all addresses of their member.
    source: 'etcd: server/embed/config_logging.go; https://github.com/etcd-io/etcd/issues/9917'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: rejected connection from "10.0.0.2:34990" (error "remote error: tls: bad certificate", ServerName "")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[70]: rejected connection from "10.0.0.2:34990" (error "EOF", ServerName "")'

  - id: etcd.client-scheme
    severity: warning
    layer: database
    title: A client of etcd speaks plain HTTP to a port with TLS
    pattern: /malformed HTTP response "\\{1,2}x15\\{1,2}x03/
    hints: [malformed HTTP response "]
    says: a client of etcd speaks plain HTTP to a port with TLS
    symptom: The command or client fails.
    meaning: 'The answer is an alert of TLS. The endpoint is written with http://, which is also the default of etcdctl. Other programs in Go, such as Docker at a registry, say the same: write https:// there too.'
    now:
      - '`etcdctl --endpoints=https://HOST:2379 --cacert=CA --cert=CERT --key=KEY endpoint health`'
    prevent: Try a change on one member first.
    source: 'etcd 3.5.16: etcdctl --help; TLS: a record of type 21 is an alert'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> error #0: malformed HTTP response "\x15\x03\x01\x00\x02\x02"'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> HTTP response 200

  - id: etcd.gateway-and-names
    severity: warning
    layer: database
    title: etcd's HTTP gateway refuses a client certificate with a name
    pattern: /CommonName of client sending a request against gateway/
    hints: [CommonName of client sending a request against gateway]
    says: etcd's HTTP gateway refuses a client certificate with a name
    symptom: tooz and other HTTP clients get status 400.
    meaning: With authentication on, the gateway takes no client certificate that has a Common Name.
    now:
      - Give the client a certificate without CN, and a user with a password
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: embed/serve.go'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: CommonName of client sending a request against gateway will be ignored and not used as expected'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: grpc gateway started'
