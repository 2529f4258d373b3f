# TLS certificates, SASL and access rights of libvirt.

signatures:
  - id: libvirt.certificate-missing
    severity: warning
    layer: service
    title: libvirt wants TLS and has no certificates
    pattern: /Cannot (?:read|access) (?<what>CA certificate|(?:server )?certificate|private key) '(?<file>[^']+)'|Unable to access credentials \//
    hints:
      - Cannot access server certificate
      - Cannot access CA certificate
      - Unable to access credentials
      - Cannot read CA certificate
      - Cannot read certificate '
      - Cannot read private key '
    says: libvirt cannot read its {what} {file}
    symptom: libvirtd does not start, or live migration fails at once.
    meaning: '`listen_tls` is on by default as soon as libvirtd listens; or the address is qemu+tls://, or qemu://, which means the same. The files were never put there.'
    now:
      - '`virt-pki-validate` lists what is missing. For this host itself write qemu:///system, with three slashes'
      - 'No TLS wanted: `listen_tls = 0` in libvirtd.conf, `systemctl disable --now libvirtd-tls.socket`, and `[libvirt] live_migration_scheme` to match'
    prevent: Hand out the certificates before TLS is switched on.
    source: 'libvirt: src/rpc/virnettlscontext.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to access credentials /etc/pki/qemu/ca-cert.pem: No such file or directory'
      - "2026-11-21 12:03:04.123+0000: 1204: error : virNetTLSContextCheckCertFile:112 : Cannot read CA certificate '/etc/pki/CA/cacert.pem': No such file or directory"
      - "2026-11-21T12:03:04.123456789Z error : remoteCheckCertFile:277 : Cannot access server certificate '/etc/pki/libvirt/servercert.pem': No such file or directory"
    nearMisses:
      - "2026-11-21 12:03:04.123+0000: 1204: error : virFileReadAll:1421 : Failed to open file '/proc/4711/stat': No such file or directory"

  - id: libvirt.certificate-ended
    severity: warning
    layer: service
    title: A certificate of libvirt is not valid now
    pattern: /The (?<whose>CA|server|client) certificate (?<file>\/\S+) (?<why>has expired|is not yet active)/
    hints: [The CA certificate /, The server certificate /, The client certificate /]
    says: the {whose} certificate {file} {why}
    symptom: Live migration fails; libvirtd does not come back from a restart.
    meaning: It was not renewed; or, when it is not yet active, the clock is behind.
    now:
      - '`openssl x509 -noout -dates -in FILE`; `chronyc tracking`'
      - 'Renew it, then `systemctl restart libvirtd`: instances run on'
    prevent: Watch the dates of /etc/pki/libvirt and /etc/pki/qemu.
    source: 'libvirt: src/rpc/virnettlscontext.c'
    matches:
      - '2026-11-21 12:03:04.123+0000: 1204: error : virNetTLSContextCheckCertTimes:140 : The server certificate /etc/pki/libvirt/servercert.pem has expired'
    nearMisses:
      - '2026-11-21 12:03:04.123+0000: 1204: error : virNetTLSContextLoadCertListFromFile:532 : Unable to import CA certificate list /etc/pki/CA/cacert.pem'

  - id: libvirt.certificate-name
    severity: warning
    layer: service
    title: The certificate of a host lacks the name or address it is called by
    pattern: /Certificate \[?\S*\]? ?owner does not match the hostname (?<peer>\S+)|Failed to verify peer's certificate|Unable to read TLS confirmation/
    hints: [Unable to read TLS confirmation, owner does not match the hostname, verify peer's certificate]
    says: the certificate of {peer} does not fit
    symptom: Instances do not migrate between these hosts.
    meaning: libvirt asks for TLS, and the certificate of the target has another name, lacks the address, or another CA signed it.
    now:
      - '`openssl x509 -in /etc/pki/libvirt/servercert.pem -noout -ext subjectAltName` on the target: is the address in the certificate'
      - 'It is not: `[libvirt] live_migration_inbound_addr` in nova.conf there to a name that is in it, or a new certificate with both'
    prevent: Certificates with name and migration address as alternative names.
    source: 'libvirt: src/rpc/virnettlscontext.c; nova: live_migration_inbound_addr'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to read TLS confirmation: Input/output error'
      - '2026-11-21 12:03:04.123+0000: 7: error : virNetTLSContextCheckCertDN:392 : Certificate [session] owner does not match the hostname 10.0.0.5'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Live Migration failure: authentication failed: Failed to verify peer's certificate"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Live Migration failure: authentication failed'

  - id: libvirt.certificate-unfit
    severity: warning
    layer: service
    title: A certificate of libvirt is not made for its task
    pattern: /[Cc]ertificate (?<file>\/\S{1,200}) (?:usage does not permit|purpose does not allow use|is missing basic constraints|basic constraints (?:do not )?show a CA|failed validation against)|Unable to import (?:client|server) certificate/
    hints:
      - usage does not permit
      - purpose does not allow use
      - basic constraints
      - failed validation against
      - Unable to import client cert
      - Unable to import server cert
    says: a certificate is refused ({file})
    symptom: libvirtd does not start, or live migration with TLS fails.
    meaning: 'The server certificate needs serverAuth, the client certificate clientAuth, both digitalSignature; only the CA may say CA:TRUE. "Failed validation": another CA signed it, or cacert.pem lacks the intermediate one. "Import": the file is not PEM.'
    now:
      - '`openssl x509 -noout -ext keyUsage,extendedKeyUsage,basicConstraints -in FILE`; `openssl verify -CAfile cacert.pem FILE`'
      - Issue it anew; `virt-pki-validate`; restart libvirtd
    prevent: One certificate for each host with both uses.
    source: 'libvirt 11.3: the texts in its library'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Certificate /etc/pki/libvirt/clientcert.pem purpose does not allow use for with a TLS client
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cert /etc/pki/CA/cacert.pem basic constraints 1

  - id: libvirt.client-not-listed
    severity: warning
    layer: service
    title: libvirtd does not let this certificate in
    pattern: /Distinguished Name is not on the list of allowed clients/
    hints: [Distinguished Name is not on]
    says: the client is not in tls_allowed_dn_list
    symptom: Live migration to this host fails.
    meaning: The list lacks the new host, or writes its name in another order or with blanks.
    now:
      - '`virt-pki-query-dn clientcert.pem` on the source; put exactly that into `tls_allowed_dn_list`; restart libvirtd'
    prevent: Write the list with each new host.
    source: 'libvirt 11.3: the texts in its library'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Client's Distinguished Name is not on the list of allowed clients (tls_allowed_dn_list).
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Distinguished Name is CN=cmp2

  - id: libvirt.client-not-verified
    severity: warning
    layer: service
    title: libvirtd on another host does not accept this client
    pattern: /server verification \(of our certificate or IP address\) failed/
    hints: [server verification (of our certificate]
    says: the server refuses the certificate or address of this client
    symptom: Connections over TLS, and so live migration, fail.
    meaning: The certificate of the client is not in `tls_allowed_dn_list` of the server, is of another CA, or has ended.
    now:
      - '`journalctl -u libvirtd` on the server has the reason'
      - '`virt-pki-validate` here; compare `virt-pki-query-dn clientcert.pem` with `tls_allowed_dn_list` there'
    prevent: One CA for all hosts; add a new host to the list of all others.
    source: 'libvirt/libvirt-wiki: wiki/TLSDaemonConfiguration.rst'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: server verification (of our certificate or IP address) failed'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z server verification succeeded

  - id: libvirt.sasl-no-mechanism
    severity: warning
    layer: service
    title: libvirt has no mechanism of SASL to offer
    pattern: '/cannot list SASL mechanisms|Failed to start SASL negotiation: -4 /'
    hints: [Failed to start SASL negotiation, cannot list SASL mechanisms]
    says: SASL has no usable mechanism
    symptom: Connections over TCP, and so live migration, are refused.
    meaning: '`mech_list` in /etc/sasl2/libvirt.conf names a mechanism whose plugin is not installed. By default that is GSSAPI, which needs Kerberos. The client needs the plugin too (Debian: libsasl2-modules).'
    now:
      - 'Use qemu+ssh or TLS; with TLS `mech_list: scram-sha-256`, its plugin, and `saslpasswd2 -a libvirt USER`'
    prevent: Set up the same mechanism on all hosts.
    instead: [host.unit-failed]
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z libvirtd[1]: cannot list SASL mechanisms -4 (SASL(-4): no mechanism available)'
      - '2026-11-21T12:03:04.123456789Z Failed to start SASL negotiation: -4 (SASL(-4): no mechanism available: No worthy mechs found)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mech_list: gssapi'

  - id: libvirt.sasl
    severity: warning
    layer: service
    title: The log-in to libvirt fails
    pattern: '/authentication failed: (?:Failed to start SASL negotiation|authentication failed)|Failed to step SASL negotiation|Can not handle authentication request for \d/'
    hints:
      - Failed to start SASL negotiation
      - 'authentication failed: authentication failed'
      - Failed to step SASL
      - handle authentication request
    says: the log-in to libvirt by SASL fails
    symptom: nova-compute does not start, or live migration fails at once.
    meaning: '`auth_tcp` is `sasl` by default, and no account was made. With Kolla: the account was made under another host name, or auth.conf of Nova has another password. Else the SASL mechanism is not installed.'
    now:
      - '`sasldblistusers2 -f /etc/libvirt/passwd.db` where libvirtd runs: the part after @ is the host name'
      - '`saslpasswd2 -a libvirt nova`, with the password of auth.conf'
      - '`mech_list` in /etc/sasl2/libvirt.conf; its package: libsasl2-modules or cyrus-sasl-md5'
    prevent: Keep the host name as it is; use TLS or ssh between hosts.
    source: 'libvirt: src/rpc/virnetsaslcontext.c, src/util/virerror.c'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Can not handle authentication request for 2 credentials
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: authentication failed: authentication failed'
      - '2026-11-21 12:03:04.123+0000: 1204: error : virNetSASLSessionServerStart:540 : authentication failed: Failed to start SASL negotiation: -4 (SASL(-4): no mechanism available: No worthy mechs found)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: authentication unavailable: no polkit agent available'

  - id: libvirt.not-allowed
    severity: warning
    layer: service
    title: A client may not speak to libvirt
    pattern: "/authentication unavailable: no polkit agent|libvirt-sock'?: Permission denied|libvirt-sock.*(?:access denied|Permission denied)|authentication failed: access denied by policy|read only access prevents|authentication failed: (?:polkit|Authorization requires authentication)/"
    hints:
      - 'authentication failed: polkit'
      - 'failed: Authorization requires'
      - no polkit agent available
      - libvirt-sock
      - access denied by policy
      - read only access prevents
    says: the user of a client may not use the socket of libvirt, or may only read
    symptom: The client cannot manage guests.
    meaning: 'Mostly the user of the client (a person, or a service such as nova) is not in the group libvirt, or got into it after the session started. With polkit: no agent runs that could ask for a password, and no rule allows the user. "Read only": the connection was opened so. Else AppArmor or SELinux confines the client.'
    now:
      - '`usermod -aG libvirt USER`; then restart its service, or log out and in'
      - '`unix_sock_group = "libvirt"` in libvirtd.conf'
    prevent: The package nova-compute-libvirt does it.
    source: 'libvirt manual: Client access control'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: authentication failed: Authorization requires authentication but no agent is available.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: authentication unavailable: no polkit agent available to authenticate action'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] authentication failed: access denied by policy'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.
