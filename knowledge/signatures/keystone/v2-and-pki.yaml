# API version 2.0, the admin token and PKI tokens of old Keystone releases.

signatures:
  - id: keystone.asked-in-v2
    severity: info
    layer: identity
    title: A client asks for a token in version 2.0 of the API of Keystone
    pattern: '/Request URL: POST \S{1,200}\/v2\.0\/tokens$|POST \/v2\.0\/tokens HTTP\/1\.[01]"? (?:status: )?404\b/'
    hints: [/v2.0/tokens]
    says: a token is asked for at /v2.0
    symptom: Since Queens the log-in fails with 404.
    meaning: Keystone has served only v3 since Queens. The `auth_url` of the client ends in /v2.0, or the client is too old for v3.
    now:
      - 'Let `auth_url` or `OS_AUTH_URL` end in /v3, and name the domains of user and project: `OS_USER_DOMAIN_NAME`, `OS_PROJECT_DOMAIN_NAME`'
    prevent: Take the openrc or clouds.yaml that the dashboard offers.
    source: 'Keystone: its routes; the 404 seen with Keystone 27.0.0'
    matches:
      - 192.0.2.7 - - [21/Nov/2026:12:03:04 +0000] "POST /v2.0/tokens HTTP/1.1" 404 207 "-" "curl"
      - 'Nov 21 12:03:04 ctl1 terraform[7]: OpenStack Request URL: POST http://192.0.2.9:5000/v2.0/tokens'
    nearMisses:
      - 192.0.2.7 - - [21/Nov/2026:12:03:04 +0000] "POST /v2.0/tokens HTTP/1.1" 200 4040 "-" "curl"
      - 'Nov 21 12:03:04 ctl1 terraform[7]: OpenStack Request URL: POST http://192.0.2.9:5000/v3/auth/tokens'

  - id: keystone.member-role-missing
    severity: warning
    layer: service
    title: The default role of version 2.0 does not exist
    pattern: /Could not find role[:,] 9fe2ff9ee4384b1894a90878d3e92bab/
    hints: [9fe2ff9ee4384b1894a90878d3e92bab]
    says: the default role of version 2.0 does not exist
    symptom: Users cannot be made or added to a tenant.
    meaning: This ID is the default of `member_role_id`. The role `_member_` was deleted, or made by hand with another ID.
    now:
      - '`openstack role show _member_`; write its ID as `member_role_id` in keystone.conf; restart Keystone'
    prevent: Do not delete the role _member_.
    source: 'keystone 9.0.0: keystone/common/config.py'
    instead: [keystone.unknown-name]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not find role: 9fe2ff9ee4384b1894a90878d3e92bab'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oslo_policy.policy.InvalidScope: (rule:admin) requires a scope of ['project'], request was made with system scope."

  - id: keystone.old-token-refused
    severity: warning
    layer: identity
    title: Keystone refuses the client keystone
    pattern: '/Unable to communicate with identity service: \{"error": \{"message": "(?:The request you have made requires authentication|Invalid user \/ password)/'
    hints: [Unable to communicate with identity service]
    says: Keystone refuses the client keystone
    symptom: Every command ends with 401.
    meaning: '`OS_SERVICE_TOKEN` differs from `admin_token` in keystone.conf, that line is still commented out, or Keystone was not restarted. With a password: it is wrong, or the user has no role in the tenant.'
    now:
      - Compare the two, restart Keystone; `admin_token` must stand in `[DEFAULT]`, with no blank in front
      - 'For a log-in with a password: `unset OS_SERVICE_TOKEN OS_SERVICE_ENDPOINT`, and check the openrc'
    prevent: Use the token only for the first steps.
    source: 'python-keystoneclient 0.2.5: keystoneclient/client.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to communicate with identity service: {"error": {"message": "The request you have made requires authentication.", "code": 401}}. (HTTP 401)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone endpoint-create: error: argument --service-id: expected one argument'

  - id: keystone.old-id-from-shell
    severity: warning
    layer: identity
    title: A command of the client keystone got no ID, or two
    pattern: '/keystone [a-z-]{3,30}: error: argument \S{1,80}: expected one argument|keystone: error: unrecognized arguments: [\da-f]{32}\b/'
    hints: [': expected one argument', 'keystone: error: unrecognized arguments']
    says: a command of the client keystone got no ID, or two
    symptom: The endpoint or role is not made.
    meaning: The `$(keystone service-list | awk …)` in it found nothing, as the service was not made or the blanks in the pattern were lost. Or it found two, as `service-create` ran twice.
    now:
      - destructive: <<risk.records>>
        do: '`keystone service-list`; `keystone service-delete ID` for the one without endpoints; or type the ID by hand'
    prevent: Run each create command once.
    source: 'python-keystoneclient 0.7.1: keystoneclient/v2_0/shell.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone endpoint-create: error: argument --service-id: expected one argument'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone: error: unrecognized arguments: 4f2a9c0e1b7d4e55a1f0c3b2d9e8a7f6'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You have tried to create a resource using the admin token. As this token is not within a domain you must explicitly include a domain.

  - id: keystone.admin-token-without-domain
    severity: info
    layer: identity
    title: The admin token belongs to no domain
    pattern: /You have tried to create a resource using the admin token|No domain information specified as part of list request/
    hints:
      - You have tried to create a resource using the admin token
      - No domain information specified as part of list request
    says: the admin token belongs to no domain
    symptom: '`create` or `list` ends with 400 or 401.'
    meaning: Keystone cannot tell which domain is meant. With files for domains, users are listed one domain at a time.
    now:
      - Add `--domain default`, or the name of the domain
    prevent: Always name the domain.
    source: 'keystone: keystone/server/flask/common.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You have tried to create a resource using the admin token. As this token is not within a domain you must explicitly include a domain.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot disable project 4f2a since its subtree contains enabled projects.

  - id: keystone.old-admin-token
    severity: info
    layer: identity
    title: The token of the installation is still set in the shell
    pattern: '/Bypassing authentication using a token & endpoint|Could not find token: ADMIN/'
    hints: [Bypassing authentication using, 'Could not find token: ADMIN']
    says: the client uses the token of the installation
    symptom: Commands fail or pass over user and password.
    meaning: '`OS_SERVICE_TOKEN` and `OS_SERVICE_ENDPOINT`, or `OS_TOKEN` and `OS_URL`, are set. They must equal `admin_token` and the admin address; newer releases use `keystone-manage bootstrap` instead.'
    now:
      - '`unset OS_SERVICE_TOKEN OS_SERVICE_ENDPOINT SERVICE_TOKEN SERVICE_ENDPOINT OS_TOKEN OS_URL`, then read the openrc'
    prevent: Set them only for the first user.
    source: 'python-keystoneclient: its shell'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WARNING: Bypassing authentication using a token & endpoint (authentication credentials are being ignored).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Using token authentication'

  - id: keystone.old-token-kind
    severity: critical
    layer: identity
    title: Keystone lacks a driver, or the certificates for its tokens
    pattern: /ensure you've configured PKI|Unable to find '(?<provider>[\w.]{1,80})' driver in 'keystone\.(?<part>[\w.]{1,40})'/
    hints: [configured PKI, driver in 'keystone.]
    says: 'Keystone cannot use a driver or a kind of token: {part} {provider}'
    symptom: Keystone does not start; behind Apache it answers 500.
    meaning: '`[token] provider` or a `driver` in keystone.conf is misspelt, or from an old guide: uuid and pki are gone, and drivers have short names. In old releases: `keystone-manage pki_setup` did not run, or its files belong to root.'
    now:
      - 'Another part than token.provider: `driver = sql` in that section (`ldap` in [identity]), or remove the line'
      - '`[token] provider = fernet`; `keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone`'
    prevent: Start from the file of the installed release.
    source: 'keystone: common/manager.py; cli.py of Kilo'
    audit: [OS50]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] ImportError: Unable to find 'uuid' driver in 'keystone.token.provider'."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Loaded 'fernet' driver in 'keystone.token.provider'.

  - id: keystone.pki-signature
    severity: warning
    layer: identity
    title: The signature of a PKI token cannot be verified
    pattern: '/Verify error: Command ''openssl'' returned non-zero|Command ''openssl'' returned non-zero exit status 4|CMS_(?:SignerInfo_verify|verify|SIGNERINFO_VERIFY_CERT)\w{0,12}:|cms_signerinfo_verify_cert:/'
    hints:
      - Command 'openssl' returned
      - CMS_verify
      - CMS_SignerInfo_verify
      - CMS_SIGNERINFO_VERIFY
      - cms_signerinfo_verify_cert
    says: the signature of a PKI token cannot be verified
    symptom: A service answers 401 to valid tokens, always or every other time.
    meaning: The Keystone servers each ran `pki_setup` and sign with different certificates. Or the service still has the old certificates in its `signing_dir`, or the signing certificate has expired.
    now:
      - '`sha256sum /etc/keystone/ssl/certs/*` on all Keystone hosts; keep a copy, then put one /etc/keystone/ssl on all and restart Keystone'
      - 'Move the .pem files out of `signing_dir` of each service and restart it: it fetches them anew'
      - '`openssl x509 -noout -dates -in /etc/keystone/ssl/certs/signing_cert.pem`; or change to UUID or fernet tokens'
    prevent: Run pki_setup on one host only, and copy the result.
    source: 'python-keystoneclient 0.7.1: keystoneclient/middleware/auth_token.py, common/cms.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Verify error: Command 'openssl' returned non-zero exit status 4"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Signing error: Unable to load certificate - ensure you have configured PKI with "keystone-manage pki_setup"'

  - id: keystone.pki-cannot-sign
    severity: warning
    layer: identity
    title: Keystone cannot sign a PKI token
    pattern: '/Signing error: (?:Unable to load|Error opening|unable to load)|Command ''openssl'' returned non-zero exit status [23]\b|Unable to sign token|Expected signing certificates are not available|The certificates you requested are not available/'
    hints:
      - 'Signing error: '
      - Command 'openssl' returned
      - Unable to sign token
      - ' certificates are not available'
      - you requested are not available
    says: Keystone cannot sign a PKI token
    symptom: 'No token is given: 500.'
    meaning: '`keystone-manage pki_setup` did not run, or ran as root, so that Keystone may not read /etc/keystone/ssl. With UUID or fernet tokens: a service still asks for the certificates.'
    now:
      - 'The files are there: `chown -R keystone:keystone /etc/keystone/ssl`'
      - 'They are not: copy them from another controller; on the first one `keystone-manage pki_setup --keystone-user keystone --keystone-group keystone`; restart Keystone'
    prevent: Use fernet tokens.
    source: 'python-keystoneclient: keystoneclient/common/cms.py; keystone 9.0.0: keystone/exception.py'
    instead: [client.server-fault, keystone.cannot-validate]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Signing error: Unable to load certificate - ensure you have configured PKI with "keystone-manage pki_setup"'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Signing error: Error opening signer certificate /etc/keystone/ssl/certs/signing_cert.pem'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] An unexpected error prevented the server from fulfilling your request. Command 'openssl' returned non-zero exit status 3 (HTTP 500)
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ConfigurationError: unable to access signing_dir /var/cache/nova'

  - id: keystone.signing-dir
    severity: warning
    layer: identity
    title: A service cannot use its directory for signing certificates
    pattern: '/unable to access signing_dir|signing_dir is not owned by|Permission denied: .{0,200}?keystone-signing/'
    hints: [unable to access signing_dir, signing_dir is not owned by, 'Permission denied: ']
    says: a service cannot use its directory for signing certificates
    symptom: The API does not start, or refuses all tokens.
    meaning: '`signing_dir` belongs to root, since the service once ran as root. Without the option old releases take a directory in the home of the user.'
    now:
      - '`install -d -o USER -m 700 /var/cache/SERVICE`; write it as `signing_dir` in `[keystone_authtoken]` or `[filter:authtoken]`; restart the service'
    prevent: Start services only through their units.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py'
    instead: [service.file-denied]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ConfigurationError: unable to access signing_dir /var/cache/nova'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: [Errno 13] Permission denied: '/var/lib/swift/keystone-signing'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to fetch token revocation list.

  - id: keystone.revocation-list
    severity: warning
    layer: identity
    title: A service cannot fetch the list of revoked tokens
    pattern: /Unable to fetch token revocation list|Revocation list improperly formatted/
    hints: [Unable to fetch token revocation list, Revocation list improperly formatted]
    says: a service cannot fetch the list of revoked tokens
    symptom: Valid tokens are refused with 401.
    meaning: Keystone signs that list even with UUID tokens, and has no certificates or may not read them. Or the user of the service is no admin.
    now:
      - keystone.log at that second; /etc/keystone/ssl must exist and belong to keystone
      - 'Without PKI tokens: `check_revocations_for_cached = false` in `[keystone_authtoken]`'
    prevent: Use fernet tokens.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to fetch token revocation list.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 400 Header Line Too Long
