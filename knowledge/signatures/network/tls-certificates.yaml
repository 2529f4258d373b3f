# Certificates that OpenSSL does not accept.

signatures:
  - id: tls.verify-failed
    severity: warning
    layer: network
    title: A certificate is not trusted
    pattern: '/certificate verify failed(?!.*(?:expired|not yet valid))|alert unknown ca|self[- ]signed certificate in certificate chain|doesn''t match (?:either of )?''|certificate is not valid for ''(?<name>[^'']+)''|certificate signed by unknown authority|cannot validate certificate for|SSL certificate problem: (?:unable to get local issuer|self[- ]signed)|verify error:num=(?:18|19|20):|Verify return code: (?:18|19|20) \(|ERR_CERT_AUTHORITY_INVALID|SEC_ERROR_UNKNOWN_ISSUER|PKIX path building failed|Peer''s Certificate issuer is not recognized|Peer''s certificate issuer has been marked as not trusted/i'
    hints:
      - verify error:num=
      - 'Verify return code: '
      - ERR_CERT_AUTHORITY_INVALID
      - SEC_ERROR_UNKNOWN_ISSUER
      - PKIX path building failed
      - issuer is not recognized
      - marked as not trusted
      - 'SSL certificate problem: '
      - certificate verify failed
      - alert unknown ca
      - signed certificate in certificate chain
      - "doesn't match "
      - certificate is not valid for
      - certificate signed by unknown
      - cannot validate certificate for
    says: a certificate was not trusted ({name})
    symptom: The client gives up the connection; between services, calls fail with 5xx.
    meaning: The CA is not known to the client (python services bring their own list), the chain is incomplete, or the name does not fit.
    now:
      - '`openssl s_client -connect HOST:PORT -servername NAME -CAfile CA </dev/null | head -20`'
      - Set `cafile` in the section that failed ([keystone_authtoken], [neutron], ...)
      - 'Clients: `export OS_CACERT=FILE`, or `cacert` in clouds.yaml. Kolla: `kolla_copy_ca_into_containers` and `openstack_cacert`'
      - The server must send its intermediate certificates too, and have the name or address that is called among its alternative names
    prevent: One CA for all internal endpoints, named in every section.
    source: 'OpenSSL: verify(1); keystoneauth: cafile'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValidatorException: PKIX path building failed: unable to find valid certification path'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] curl: (60) Peer's Certificate issuer is not recognized."
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NET::ERR_CERT_AUTHORITY_INVALID
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] verify error:num=20:unable to get local issuer certificate
      - 'Nov 21 12:03:04 ctl2 sh[812]: curl: (60) SSL certificate problem: unable to get local issuer certificate'
      - '2026-11-21 12:03:04.123 9 ERROR nova [-] [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: unable to get local issuer certificate'
    nearMisses:
      - '2026-11-21 12:03:04.123 9 ERROR nova [-] certificate verify failed: certificate has expired'

  - id: tls.chain-incomplete
    severity: warning
    layer: network
    title: A server sends its certificate without the intermediate CA
    pattern: /unable to verify the first certificate/
    hints: [unable to verify the first certificate]
    says: a server sends its certificate without the intermediate CA
    symptom: Clients refuse the server, though browsers may take it.
    meaning: The intermediate certificate is missing in the server's file, or this client does not have the CA that signed it.
    now:
      - Put the intermediates behind the server's certificate in its file; check with `openssl s_client -connect HOST:PORT -CAfile ROOT -showcerts`
    prevent: Deploy the full chain.
    source: 'OpenSSL 3.5: the messages of libcrypto'
    instead: [tls.verify-failed]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Verify return code: 21 (unable to verify the first certificate)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Verify return code: 0 (ok)'

  - id: tls.issuer-no-ca
    severity: warning
    layer: network
    title: A certificate is signed by one that is no CA, or is for another use
    pattern: /invalid CA certificate|unsupported certificate purpose|unsuitable certificate purpose|key usage does not include certificate signing|parent certificate cannot sign this kind/
    hints:
      - invalid CA certificate
      - unsupported certificate purpose
      - unsuitable certificate purpose
      - key usage does not include certificate signing
      - parent certificate cannot sign this kind
    says: a certificate is signed by one that is no CA, or is for another use
    symptom: The peer is refused.
    meaning: The issuer lacks `basicConstraints = CA:TRUE` or keyCertSign. Or extendedKeyUsage allows only one of server and client, and members of a cluster are both.
    now:
      - '`openssl x509 -in FILE -noout -ext basicConstraints,keyUsage,extendedKeyUsage` for each of the chain; issue the wrong one anew'
    prevent: Check new certificates with `openssl verify -purpose sslclient` and `sslserver`.
    source: 'OpenSSL 3.5: the messages of libcrypto'
    instead: [tls.verify-failed]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: verify error:num=26:unsupported certificate purpose'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: verify return:1'

  - id: tls.name-differs
    severity: warning
    layer: host
    title: A certificate is not made out for the name that is used
    pattern: '/(?:IP address|Hostname) mismatch, certificate is not valid for \\{0,2}''(?<name>[\w.:-]{1,120})|hostname \\{0,2}''(?<other>[\w.:-]{1,120})\\{0,2}'' doesn\\{0,2}''t match|doesn''t contain any IP SANs|no alternative certificate subject name matches|x509: certificate (?:is valid for .{1,400}?, not (?<asked>[\w.:-]{1,120})|relies on legacy Common Name)|ERR_CERT_COMMON_NAME_INVALID|SSL_ERROR_BAD_CERT_DOMAIN|certificate subject name .{1,200}? does not match target host name/'
    hints:
      - ERR_CERT_COMMON_NAME_INVALID
      - SSL_ERROR_BAD_CERT_DOMAIN
      - does not match target host name
      - 'x509: certificate is valid for'
      - relies on legacy Common Name
      - mismatch, certificate is not valid
      - t match either of
      - t match '
      - contain any IP SANs
      - no alternative certificate subject
    says: the certificate does not name {name}{other}{asked}
    symptom: Clients and services refuse this endpoint.
    meaning: 'The name or address is not among its subjectAltName, and the Common Name does not count: it was made for an earlier floating address, or has names only while the catalogue has addresses.'
    now:
      - '`openssl x509 -in FILE -noout -ext subjectAltName`; use a name from there, or issue it anew with this one'
      - 'Kolla: move /etc/kolla/certificates aside, `kolla-ansible certificates`, then `reconfigure`. That makes a new test CA, which all clients must then trust'
    prevent: Names and floating addresses of all endpoints in the certificate.
    source: https://github.com/jenkinsci/openstack-cloud-plugin/issues/188; published notes of operators
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] curl: (51) SSL: certificate subject name 'a.test' does not match target host name '10.0.0.1'"
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NET::ERR_CERT_COMMON_NAME_INVALID
      - 'Nov 21 12:03:04 ctl2 sh[812]: x509: certificate is valid for 10.3.0.1, 127.0.0.1, not 10.3.0.2'
      - 'Nov 21 12:03:04 ctl2 sh[812]: x509: certificate relies on legacy Common Name field, use SANs instead'
      - "Nov 21 12:03:04 ctl2 sh[812]: certificate verify failed: Hostname mismatch, certificate is not valid for 'api.example'."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: certificate is valid for 30 more days'

  - id: tls.certificate-expired
    severity: critical
    layer: network
    title: A certificate has expired, or a clock is wrong
    pattern: '/certificate has expired(?! or is not yet valid: current time \S{1,40} is before)(?: (?<or>or is not yet valid)(?!: current time))?|certificate expired|sslv3 alert certificate expired|NotAfter.{0,200}(?:expired|past)|SEC_ERROR_EXPIRED_CERTIFICATE/i'
    hints: [SEC_ERROR_EXPIRED_CERTIFICATE, ertificate has expired, ertificate expired]
    says: a certificate has expired {or}
    symptom: Connections that check this certificate fail, from one second to the next.
    meaning: "The end date of a server's or client's certificate is past (or this clock is wrong). If that one is still valid, an intermediate or root certificate has ended: renew the chain, and update the package ca-certificates of the client."
    now:
      - '`date -u` first: a wrong clock looks the same'
      - '`openssl s_client -connect HOST:PORT </dev/null 2>/dev/null | openssl x509 -noout -enddate -subject`'
      - 'Put the new certificate on every host, reload: `systemctl reload haproxy`'
    prevent: Watch end dates; renew at two thirds of the life.
    source: 'OpenSSL: verify(1), X509_V_ERR_CERT_HAS_EXPIRED'
    hastack: hastack status
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] x509: certificate has expired or is not yet valid'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error code: SEC_ERROR_EXPIRED_CERTIFICATE'
      - "2026-11-21 12:03:04.123 9 ERROR nova [-] SSLError(SSLCertVerificationError(1, '[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: certificate has expired"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] x509: certificate has expired or is not yet valid: current time 2019-02-14T10:00:00Z is before 2023-04-01T10:00:00Z'
      - 2026-11-21 12:03:04.123 9 INFO nova [-] token has expired

  - id: tls.not-yet-valid
    severity: critical
    layer: clock
    title: A certificate is from the future
    pattern: '/certificate is not yet valid|certificate not yet valid|is not yet valid: current time \S{1,40} is before|NotBefore.{0,40}future/i'
    hints: [not yet valid, NotBefore]
    says: a certificate is not valid yet by the clock of the host that checks it
    symptom: Services with new certificates do not trust each other.
    meaning: The clock here is behind, or that of the host which made the certificate was ahead. Or it was issued for a later date.
    now:
      - '`date -u; chronyc tracking` on both'
      - '`chronyc makestep` on the host that is off, then restart the service. The clock jumps: on a cluster member do it while the others are well'
    prevent: Clocks that follow the same servers, before certificates are made.
    source: 'OpenSSL: include/openssl/sslerr.h, x509_vfy.h'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] x509: certificate has expired or is not yet valid: current time 2019-02-14T10:00:00Z is before 2023-04-01T10:00:00Z'
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLCertVerificationError: certificate verify failed: certificate is not yet valid (_ssl.c:1131)'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR nova.service [-] ssl.SSLCertVerificationError: certificate verify failed: certificate has expired (_ssl.c:1131)'

  - id: tls.extension-missing
    severity: warning
    layer: host
    title: A certificate lacks an extension that is now demanded
    pattern: '/certificate verify failed: (?<why>Missing (?:Authority|Subject) Key Identifier|CA cert does not include key usage extension|Basic Constraints of CA cert not marked critical)/'
    hints: [' Key Identifier', include key usage extension, not marked critical]
    says: 'a certificate is refused: {why}'
    symptom: Connections fail after an upgrade of Python, with the same certificates.
    meaning: Python 3.13 checks strictly (VERIFY_X509_STRICT). Trusting the CA does not help.
    now:
      - Issue the CA anew with `basicConstraints=critical,CA:TRUE`, `keyUsage=critical,keyCertSign,cRLSign` and `subjectKeyIdentifier=hash`; the certificates with `authorityKeyIdentifier=keyid`
    prevent: '`openssl verify -x509_strict` on new certificates.'
    source: https://github.com/keylime/keylime/issues/1556; https://github.com/canonical/microk8s/pull/5541; https://github.com/syncloud/platform/pull/775
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: CA cert does not include key usage extension (_ssl.c:1028)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: X509v3 Authority Key Identifier:'

  - id: tls.wrong-purpose
    severity: warning
    layer: network
    title: A certificate is not made for the side that shows it
    pattern: /certificate specifies an incompatible key usage/
    hints: [an incompatible key usage]
    says: the key usage of a certificate does not fit
    symptom: That client or member never connects.
    meaning: 'Members of etcd are server and client with one certificate: it needs both `serverAuth` and `clientAuth`.'
    now:
      - '`openssl x509 -noout -ext extendedKeyUsage -in CERT`; issue it again with both'
    prevent: One profile with both for all members.
    source: 'Go: crypto/x509/verify.go'
    matches:
      - "Nov 21 12:03:04 ctl2 etcd[812]: tls: failed to verify client's certificate: x509: certificate specifies an incompatible key usage"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: x509: certificate signed by unknown authority'
