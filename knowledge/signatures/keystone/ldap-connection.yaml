# Keystone connecting and binding to an LDAP directory.

signatures:
  - id: keystone.directory
    severity: critical
    layer: identity
    title: Keystone or another client cannot use its LDAP server
    pattern: /ldap\.(?<what>SERVER_DOWN|INVALID_CREDENTIALS|TIMEOUT|CONNECT_ERROR|NO_SUCH_OBJECT)|ldappool\.\w*(?<pool>MaxConnectionReached)\w*|Can't contact LDAP server|Unable to establish a connection to LDAP Server/
    hints: [ldap., ldappool., Can't contact LDAP server, connection to LDAP Server]
    says: 'a request to an LDAP server fails: {what}{pool}'
    symptom: If Keystone says it, users of that directory cannot log in; those that are kept elsewhere can.
    meaning: 'SERVER_DOWN: the server is away or its TLS settings do not fit. INVALID_CREDENTIALS: the name or password of the account that binds is wrong. NO_SUCH_OBJECT: a tree DN is wrong. Else the pool of connections is too small.'
    now:
      - '`ldapsearch -H URL -D USER -W -b SUFFIX -s base` with the values of /etc/keystone/domains/keystone.NAME.conf'
      - 'Pool: `[ldap] pool_size = 50`, `pool_connection_timeout = 5`'
      - 'ldaps or `use_tls`: an unknown CA also shows as SERVER_DOWN; set `tls_cacertfile`. Active Directory: `chase_referrals = false`'
    prevent: Two servers in `url`, separated by a comma.
    source: 'keystone manual: Integrate with LDAP'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone [req-0f0f1e1e admin] ldap.SERVER_DOWN: {''desc'': "Can''t contact LDAP server"}'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 DEBUG keystone [req-0f0f1e1e admin] LDAP bind: who=cn=keystone'

  - id: keystone.ldap-library-missing
    severity: warning
    layer: identity
    title: The libraries for LDAP are not installed
    pattern: /No module named '?(?:ldappool|ldap)\b/
    hints: [No module named]
    says: the libraries for LDAP are not installed
    symptom: Requests end with 500 since a domain got `driver = ldap`.
    meaning: They are an extra of Keystone, and do not come with it.
    now:
      - Install python3-ldap and python3-ldappool; in an environment `pip install python-ldap ldappool`; restart Keystone
    prevent: Install them on every controller.
    source: 'keystone: keystone/identity/backends/ldap/common.py'
    instead: [service.module-missing]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: No module named ldappool'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The Keystone domain-specific configuration has specified more than one SQL driver (only one is permitted): ['/etc/keystone/domains/keystone.b.conf']."

  - id: keystone.ldap-address-unread
    severity: warning
    layer: identity
    title: The address of the directory cannot be read
    pattern: '/(?:ldap\.LDAPError|ldappool\.BackendError): \(0, ''Error''\)/'
    hints: ["Error: (0, 'Error')"]
    says: the library for LDAP fails without a reason, as it does for an address that it cannot read
    symptom: Users of this directory cannot log in.
    meaning: Likely `url` in [ldap] lacks ldap:// or ldaps://.
    now:
      - '`url = ldap://HOST`; try it with `ldapsearch -x -H URL -s base`'
    prevent: Try the address with ldapsearch first.
    source: 'python-ldap: ldap/functions.py; seen with Keystone 27.0.0'
    audit: [OT13]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldappool.BackendError: (0, 'Error')"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.SERVER_DOWN: {'result': -1}"

  - id: keystone.ldap-word-unknown
    severity: warning
    layer: identity
    title: An option of [ldap] has a value that Keystone does not know
    pattern: /Invalid LDAP scope:|Invalid LDAP deref option:|Invalid LDAP TLS certs option:|Invalid additional attribute mapping:/
    hints:
      - 'Invalid LDAP scope:'
      - 'Invalid LDAP deref option:'
      - 'Invalid LDAP TLS certs option:'
      - 'Invalid additional attribute mapping:'
    says: an option of [ldap] has a value that Keystone does not know
    symptom: Requests for this domain end with 500.
    meaning: The words are not those of ldapsearch. `query_scope` is one or sub, `tls_req_cert` is demand, allow or never, and a mapping is `LDAP_NAME:KEYSTONE_NAME`.
    now:
      - Write one of the values that the message lists; restart Keystone
    prevent: Run `hastack audit /etc/keystone` after a change.
    source: 'keystone: keystone/identity/backends/ldap/common.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Invalid LDAP scope: subtree. Choose one of: one, sub'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LDAP Server does not support paging. Disable paging in keystone.conf to avoid this message.

  - id: keystone.ldap-certificate
    severity: warning
    layer: identity
    title: The certificate of the directory is not accepted
    pattern: /(?:LDAP server|Connect error)["'].{0,120}(?:hostname does not match|issuer is not recognized|certificate verify failed|unknown error code)/
    hints: [Can't contact LDAP server, "'Connect error'"]
    says: the certificate of the directory is not accepted
    symptom: Users of the directory cannot log in; plain ldap:// works.
    meaning: The server answers. Its CA is not in `tls_cacertfile`, or `url` names it by an address or name that the certificate does not have.
    now:
      - '`[ldap] tls_cacertfile = FILE`, with the whole chain and readable for keystone; in `url` the name of the certificate'
      - '`LDAPTLS_CACERT=FILE ldapwhoami -x -H URL`; restart Keystone'
    prevent: Put the CA on every controller, and into the container.
    source: 'keystone: keystone/identity/backends/ldap/common.py; strings of libldap'
    instead: [keystone.directory]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.CONNECT_ERROR: {'desc': 'Connect error', 'info': 'TLS: hostname does not match CN in peer certificate'}"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.SERVER_DOWN: {''desc'': "Can''t contact LDAP server", ''info'': "TLS error -8179:Peer''s Certificate issuer is not recognized."}'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: You need to set tls_cacertfile or tls_cacertdir if use_tls is true or url uses ldaps: scheme.'

  - id: keystone.ldap-ca-file
    severity: warning
    layer: identity
    title: Keystone has no CA for the directory
    pattern: /You need to set tls_cacertfile or tls_cacertdir|tls_cacertfile (?<file>[^\s"',)]{1,160}) not found or is not a file|tls_cacertdir .{0,200}? not found or is not a directory/
    hints:
      - You need to set tls_cacertfile or tls_cacertdir
      - ' not found or is not a file'
      - ' not found or is not a directory'
    says: Keystone has no CA for the directory
    symptom: Requests for this domain end with 500.
    meaning: With ldaps:// or `use_tls` Keystone wants the CA named in `[ldap]`. The option is missing, or the file is not on this host or in this container.
    now:
      - '`[ldap] tls_cacertfile = /PATH/ca.pem` in the file of the domain; `sudo -u keystone head -1 /PATH/ca.pem`; restart Keystone'
    prevent: Deploy the CA together with the file of the domain.
    source: 'keystone: keystone/identity/backends/ldap/common.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: You need to set tls_cacertfile or tls_cacertdir if use_tls is true or url uses ldaps: scheme.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IOError: tls_cacertfile /etc/ssl/ad.pem not found or is not a file'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Invalid LDAP scope: subtree. Choose one of: one, sub'

  - id: keystone.ldap-bind-refused
    severity: warning
    layer: identity
    title: The directory refuses a log-in
    pattern: '/Unable to authenticate against Identity backend|AcceptSecurityContext error, data (?<code>[^\s"'',)]{1,160})|(?<!ldap\.)\bINVALID_CREDENTIALS: \{/'
    hints:
      - 'INVALID_CREDENTIALS: {'
      - Unable to authenticate against Identity backend
      - 'AcceptSecurityContext error, data '
    says: the directory refuses a log-in ({code})
    symptom: Nobody of this domain can log in or be listed, or one user cannot.
    meaning: '`user` or `password` in `[ldap]` is wrong: `user` is a whole DN, and a `$` in the password is written `$$`. Active Directory adds a code: 52e wrong password, 532 expired, 533 disabled, 775 locked.'
    now:
      - '`ldapwhoami -x -H URL -D USER -W` with the values of `[ldap]`'
      - Correct them in the file of the domain, on all hosts; restart Keystone
    prevent: Give Keystone an account whose password does not expire.
    source: 'keystone: keystone/exception.py; the codes of Active Directory were not checked against a server'
    instead: [keystone.directory]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] INVALID_CREDENTIALS: {'desc': 'Invalid credentials'}"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone.exception.LDAPInvalidCredentialsError: Unable to authenticate against Identity backend - Invalid username or password'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.INVALID_CREDENTIALS: {'desc': 'Invalid credentials', 'info': '80090308: LdapErr: DSID-0C0903A9, comment: AcceptSecurityContext error, data 52e, v1db1'}"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OPERATIONS_ERROR: {'info': '000004DC: LdapErr: DSID-0C0906E8, comment: In order to perform this operation a successful bind must be completed on the connection., data 0', 'desc': 'Operations error'}"

  - id: keystone.ldap-needs-log-in
    severity: warning
    layer: identity
    title: The directory takes no anonymous or unencrypted log-in
    pattern: '/ldap\.(?:INAPPROPRIATE_AUTH|CONFIDENTIALITY_REQUIRED)|unauthenticated bind \(DN with no password\)|''desc'': u?''(?:Confidentiality required|Inappropriate authentication)''/'
    hints:
      - INAPPROPRIATE_AUTH
      - CONFIDENTIALITY_REQUIRED
      - unauthenticated bind
      - Confidentiality required
      - Inappropriate authentication
    says: the directory takes no anonymous or unencrypted log-in
    symptom: Nobody of this domain can log in or be listed.
    meaning: '`user` or `password` is missing or empty in `[ldap]`. "Confidentiality": the server wants TLS.'
    now:
      - Set `user` and `password`; write ldaps:// in `url`, or `use_tls = true`, with `tls_cacertfile`; restart Keystone
    prevent: Try the values with ldapsearch first.
    source: 'strings of libldap; keystone: keystone/conf/ldap.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.CONFIDENTIALITY_REQUIRED: {'desc': 'Confidentiality required'}"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.INAPPROPRIATE_AUTH: {'desc': 'Inappropriate authentication', 'info': 'anonymous bind disallowed'}"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.ADMINLIMIT_EXCEEDED: {'desc': 'Administrative limit exceeded'}"

  - id: keystone.ldap-referral
    severity: warning
    layer: identity
    title: Active Directory is searched without a log-in
    pattern: /a successful bind must be completed on the connection/
    hints: [a successful bind must be completed on the connection]
    says: Active Directory is searched without a log-in
    symptom: Listing users and logging in end with 500.
    meaning: A search from the root of the domain returns referrals, and the library follows them anonymously. Or `user` and `password` are missing in `[ldap]`.
    now:
      - '`[ldap] chase_referrals = false`; or an OU as `user_tree_dn`, or the global catalog on port 3268'
      - Set `user` and `password`; restart Keystone
    prevent: Always set chase_referrals for Active Directory.
    source: 'keystone: keystone/conf/ldap.py; the answer of Active Directory was not checked against a server'
    instead: [keystone.directory-settings]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OPERATIONS_ERROR: {'info': '000004DC: LdapErr: DSID-0C0906E8, comment: In order to perform this operation a successful bind must be completed on the connection., data 0', 'desc': 'Operations error'}"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NO_SUCH_OBJECT: {'matched': 'dc=example,dc=org', 'desc': 'No such object'}"
