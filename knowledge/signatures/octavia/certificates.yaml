# Certificates of Octavia's amphorae and listeners.

signatures:
  - id: octavia.no-ca
    severity: critical
    layer: service
    title: Octavia cannot sign certificates
    pattern: /Failed to load CA (?:Cert(?:ificate)?|Private Key) (?<file>[^\s'"]+?)\.?(?:['"\s]|$)|(?:^|\] )Unable to sign certificate\.$|Could not sign the certificate request/
    hints: [Could not sign the certificate, Failed to load CA, Unable to sign certificate]
    programs: /octavia|oslo|taskflow/
    says: Octavia cannot sign a certificate with its CA {file}
    symptom: Load balancers that this host builds end in ERROR.
    meaning: 'Mostly the file is missing on this host or may not be read by octavia. "Bad decrypt" or "private key is encrypted": `ca_private_key_passphrase` is wrong or not set.'
    now:
      - '`ls -l` of `[certificates] ca_certificate` and `ca_private_key` here and on another control host'
      - Copy the files from a host that works; owner octavia, mode 600
      - 'A new cloud: make both CAs as in the guide "Octavia Certificate Configuration"; with Kolla `kolla-ansible octavia-certificates`. A new CA locks out amphorae that exist'
    prevent: The same CA on all control hosts.
    source: 'octavia: octavia/certificates/generator/local.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR octavia.certificates.generator.local [-] Unable to sign certificate.
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CertificateGenerationException: Could not sign the certificate request: Bad decrypt. Incorrect password?'
      - '2026-11-21 12:03:04.123 4711 ERROR octavia.controller.worker [None req-0f0f1e1e admin] octavia.common.exceptions.CertificateGenerationException: Could not sign the certificate request: Failed to load CA Certificate /etc/octavia/certs/ca_01.pem.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO octavia.certificates.generator.local [None req-0f0f1e1e admin] Using CA Certificate from config.
      - '2026-11-21T12:03:04.123456789Z Unable to sign certificate for node1: request denied'

  - id: octavia.certificate-ended
    severity: warning
    layer: service
    title: The certificate of an amphora has expired
    pattern: /host='(?<address>[^']+)', port=9443.*certificate has expired/
    hints: [port=9443]
    says: the certificate of the amphora at {address} has expired
    instead: [octavia.certificates-differ, tls.certificate-expired]
    symptom: The load balancer serves on, but cannot be changed or deleted.
    meaning: octavia-housekeeping renews certificates two weeks before their end; likely it did not run, or could not reach the amphora. Else the CA itself has expired.
    now:
      - '`systemctl status octavia-housekeeping` on every control host'
      - '`openstack loadbalancer failover ID`: builds new amphorae with new certificates'
      - 'Is it the CA that has ended? `openssl x509 -enddate -noout -in CA`: renew it first, then fail all over'
    prevent: Keep octavia-housekeeping running; watch the end of the CA.
    source: 'octavia: octavia/amphorae/drivers/haproxy/rest_api_driver.py; octavia manual: Certificate configuration'
    matches:
      - "2026-11-21 12:03:04.123 4711 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [None req-0f0f1e1e admin] Could not connect to instance. Retrying.: requests.exceptions.SSLError: HTTPSConnectionPool(host='172.24.3.97', port=9443): certificate verify failed: certificate has expired (_ssl.c:1007)"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [None req-0f0f1e1e admin] Could not connect to instance. Retrying.: HTTPSConnectionPool(host='172.24.3.97', port=9443): Connection refused"

  - id: octavia.certificates-differ
    severity: critical
    layer: service
    title: TLS between Octavia and its load balancers fails
    pattern: '/port=9443\)(?!: Max retries exceeded with url: \/[a-z]).{0,200}(?:certificate verify failed|SSLError(?!.{0,80}(?:EOF|ECONNRESET))|unknown ca)|(?:UNKNOWN_CA|PEM lib).{0,200}port=9443|Could not connect to instance\. Retrying\.: SSLError: .{0,200}(?:certificate verify failed|unknown ca|PEM lib)/i'
    hints: ['Retrying.: SSLError', port=9443]
    instead: [tls.verify-failed]
    says: TLS between Octavia and an amphora fails
    symptom: New load balancers end in ERROR; the ones that run cannot be changed.
    meaning: 'Mostly they do not trust each other: `server_ca` is not the CA in `ca_certificate`, one of them is not set, or they differ between controllers. Unknown ca: `[controller_worker] client_ca` did not sign `client_cert`; the two CAs are often swapped. PEM lib: `client_cert` must hold the certificate and its key, without passphrase. Other SSL errors also come while an amphora starts.'
    now:
      - '`[certificates] ca_certificate`, `ca_private_key` and `[haproxy_amphora] server_ca`, `client_cert` in octavia.conf, the same on all controllers'
      - Restart octavia-worker, -health-manager, -housekeeping; then `openstack loadbalancer failover ID`
    prevent: One set of files for all controllers, renewed in one step.
    source: 'Octavia manual: Certificate configuration guide; https://github.com/oomichi/try-kubernetes/issues/98'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR octavia.worker [req-1 admin] HTTPSConnectionPool(host='10.0.0.2', port=9443): Max retries exceeded (certificate verify failed)"
      - '2026-11-21 12:03:04.123 2211 WARNING octavia.amphorae [-] Could not connect to instance. Retrying.: SSLError: [SSL] PEM lib (_ssl.c:2554)'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR octavia.worker [req-1 admin] HTTPSConnectionPool(host='10.0.0.2', port=9443): Read timed out."
      - "2026-11-21T12:03:04.123456789Z HTTPSConnectionPool(host='h', port=9443): Max retries exceeded with url: /api/auth (Caused by SSLError(certificate verify failed))"
      - "2026-11-21T12:03:04.123456789Z HTTPSConnectionPool(host='h', port=9443): Max retries exceeded with url: // (Caused by SSLError(SSLEOFError(8, 'EOF occurred')))"

  - id: octavia.tls-container
    severity: warning
    layer: service
    title: Octavia cannot read a certificate from Barbican
    pattern: '/Could not retrieve certificate: (?<ref>[^\n]{1,120})|CertificateRetrievalException/'
    hints: [Could not retrieve certificate, CertificateRetrievalException]
    says: Octavia does not get the certificate {ref}
    symptom: A listener with TLS is refused.
    meaning: The secret belongs to a user who did not allow Octavia to read it, is no PKCS#12 or container, or was deleted.
    now:
      - '`openstack secret get REF` as the owner'
      - '`openstack acl user add --user OCTAVIA-USER-ID REF`'
    prevent: The right for Octavia in the same script that makes the secret.
    source: 'octavia manual: Basic load balancing cookbook, TLS-terminated HTTPS'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR octavia.api [req-1 - - - - -] Could not retrieve certificate: ['http://10.0.0.9:9311/v1/containers/3f']"
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR octavia.api [req-1 - - - - -] The certificate is there

  - id: octavia.bundle-unreadable
    severity: warning
    layer: service
    title: Octavia cannot read the certificate of a listener
    pattern: /The PKCS12 bundle is unreadable/
    hints: [PKCS12 bundle is unreadable]
    says: the PKCS12 bundle cannot be read
    symptom: The listener with TLS cannot be created.
    meaning: The bundle has a passphrase, is PEM and not PKCS12, or was stored without base64.
    now:
      - '`openssl pkcs12 -export -inkey KEY -in CERTIFICATE -certfile CHAIN -passout pass: -out server.p12`'
      - '`openstack secret store --name NAME -t application/octet-stream -e base64 --payload "$(base64 < server.p12)"`'
    prevent: Bundles without a passphrase.
    source: 'octavia: octavia/common/exceptions.py (UnreadablePKCS12)'
    matches:
      - '2026-11-21T12:03:04.123456789Z The PKCS12 bundle is unreadable. Please check the PKCS12 bundle validity. In addition, make sure it does not require a pass phrase. Error: x (HTTP 400)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG octavia.certificates.manager.barbican [-] Loading certificate secret from Barbican.

  - id: octavia.key-of-other-certificate
    severity: warning
    layer: service
    title: The key does not belong to the certificate
    pattern: /Key and x509 certificate do not match/
    hints: [Key and x509 certificate do not match]
    says: key and certificate for a listener do not match
    symptom: The listener is refused or ends in ERROR.
    meaning: The bundle has the key of an earlier certificate, or a CA stands in place of the own certificate.
    now:
      - '`openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` must print the same; store a new bundle'
    prevent: Make bundles with `openssl pkcs12 -export`, which checks it.
    source: 'octavia: common/tls_utils/cert_parser.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] octavia.common.exceptions.MisMatchedKey: Key and x509 certificate do not match'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Loading certificate secret 0f0f from Barbican.

  - id: octavia.listener-certificate
    severity: warning
    layer: service
    title: A listener has certificates that do not fit its protocol
    pattern: /Certificate container references are not allowed on|An SNI or default certificate container reference must|requires a client CA container reference|No CN or DNSName\(s\) found in certificate|Passphrase needed to decrypt key but client did not/
    hints:
      - Certificate container references are not allowed on
      - An SNI or default certificate container reference must
      - requires a client CA container reference
      - No CN or DNSName(s) found in certificate
      - Passphrase needed to decrypt key but client did not
    says: a listener has certificates that do not fit its protocol
    symptom: The listener is refused.
    meaning: 'Only TERMINATED_HTTPS takes certificates, and it needs one: a PKCS12 bundle without a passphrase, with a name in the certificate.'
    now:
      - '`openssl pkcs12 -export -inkey KEY -in CERTIFICATE -certfile CHAIN -passout pass: -out server.p12`; store it in Barbican'
      - Name it in `--default-tls-container-ref`
    prevent: Test the bundle with `openssl pkcs12 -info`.
    source: 'Octavia: api/v2/controllers/listener.py, common/exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Validation failure: Certificate container references are not allowed on HTTPS protocol listeners.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Listener has a default certificate

  - id: octavia.tls-prohibited
    severity: warning
    layer: service
    title: The ciphers or TLS versions are below what Octavia allows
    pattern: /ciphers have been prohibited by an administrator|ciphers conflict with prohibit list|TLS versions are less than the minimum/
    hints:
      - ciphers have been prohibited by an administrator
      - ciphers conflict with prohibit list
      - TLS versions are less than the minimum
    says: the ciphers or TLS versions are below what Octavia allows
    symptom: The listener or pool is refused; with "Default" in front the API does not start.
    meaning: They conflict with `tls_cipher_prohibit_list` or `minimum_tls_version` in [api_settings].
    now:
      - Leave out those that it names, in the request or in the default_ options of that section
    prevent: Change limits and defaults together.
    source: 'Octavia: api/v2/controllers/listener.py, common/validate.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Requested TLS versions are less than the minimum: TLSv1'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] TLS versions: TLSv1.3'
