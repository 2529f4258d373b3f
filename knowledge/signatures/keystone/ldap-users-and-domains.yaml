# Keystone searching LDAP for users, and the back ends of its domains.

signatures:
  - id: keystone.directory-settings
    severity: warning
    layer: identity
    title: The settings for LDAP do not fit the directory
    pattern: /ID attribute (?<attribute>\S{1,60}) not found in LDAP object|Invalid TLS \/ LDAPS combination|ldap\.(?<error>FILTER_ERROR|INVALID_DN_SYNTAX|REFERRAL|OPERATIONS_ERROR|STRONG_AUTH_REQUIRED)|LDAP does not support write operations/
    hints:
      - not found in LDAP object
      - Invalid TLS / LDAPS
      - ldap.FILTER_ERROR
      - ldap.INVALID_DN
      - ldap.REFERRAL
      - ldap.OPERATIONS_ERROR
      - ldap.STRONG_AUTH
      - LDAP does not support write
    says: LDAP cannot be used as it is set ({attribute}{error})
    symptom: Users of that domain are not found.
    meaning: '`user_id_attribute` names what the entries lack; `user_filter` lacks its brackets; `use_tls` stands beside ldaps://; Active Directory needs `chase_referrals = false` and TLS. Keystone never writes to LDAP: users of services belong in an SQL domain.'
    now:
      - 'Try the values of `[ldap]`: `ldapsearch -x -H URL -D USER -W -b USER_TREE_DN FILTER`'
    prevent: LDAP in a domain of its own.
    source: 'keystone: identity/backends/ldap/common.py, core.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] ID attribute uid not found in LDAP object cn=ann,dc=example,dc=org
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] AssertionError: Invalid TLS / LDAPS combination'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] LDAP bind: who=cn=keystone'

  - id: keystone.ldap-tree-missing
    severity: warning
    layer: identity
    title: A branch that is asked for is not in the directory
    pattern: '/''desc'': u?''No such object''|ldap_\w{1,12}: No such object \(32\)/'
    hints: [No such object]
    says: the directory has no such object
    symptom: No users or groups are found, or making one fails.
    meaning: '`user_tree_dn` or `group_tree_dn` is misspelt or was never made; `matched` is the part that exists. Without them Keystone takes ou=Users and ou=UserGroups below `suffix`.'
    now:
      - '`ldapsearch -x -H URL -D USER -W -b TREE_DN -s base`; correct the option in `[ldap]`, or make the branch'
    prevent: Try each DN with ldapsearch first.
    source: 'keystone: keystone/identity/backends/ldap/core.py; strings of libldap'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NO_SUCH_OBJECT: {'matched': 'dc=example,dc=org', 'desc': 'No such object'}"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.CONNECT_ERROR: {'desc': 'Connect error', 'info': 'TLS: hostname does not match CN in peer certificate'}"

  - id: keystone.ldap-search-too-wide
    severity: warning
    layer: identity
    title: The directory breaks off a search
    pattern: /ADMINLIMIT_EXCEEDED|TIMELIMIT_EXCEEDED/
    hints: [ADMINLIMIT_EXCEEDED, TIMELIMIT_EXCEEDED]
    says: the directory breaks off a search
    symptom: Lists of users, or log-ins, end with 500.
    meaning: The search looks at more entries, or takes longer, than the server allows. Or `page_size` is above its limit.
    now:
      - A narrower `user_tree_dn` and `group_tree_dn`, a filter on attributes with an index, a smaller `page_size`; restart Keystone
    prevent: Let Keystone see only the users of the cloud.
    source: 'strings of libldap; keystone: keystone/conf/ldap.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.ADMINLIMIT_EXCEEDED: {'desc': 'Administrative limit exceeded'}"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The account is disabled for user: 9c0e1b7d4e55a1f0c3b2d9e8a7f69c0e1b7d4e55a1f0c3b2d9e8a7f6aaaaaaaa.'

  - id: keystone.directory-too-large
    severity: warning
    layer: identity
    title: LDAP has more entries than it gives at once
    pattern: /entities returned by LDAP exceeded size limit|ldap\.SIZELIMIT_EXCEEDED/
    hints: [LDAP exceeded size limit, SIZELIMIT_EXCEEDED]
    says: LDAP cuts off the list of users or groups
    symptom: Listing users or groups fails; logging in works.
    meaning: 'Keystone asks without paging (`page_size` is 0), and the server stops at its limit: 1000 in Active Directory, 500 in OpenLDAP.'
    now:
      - 'In `[ldap]` of the file of the domain: `page_size = 500`, and a `user_filter` or narrower `user_tree_dn`; restart Keystone'
    prevent: Show Keystone only the people who use the cloud.
    source: 'keystone: keystone/exception.py, keystone/identity/backends/ldap/common.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Number of User/Group entities returned by LDAP exceeded size limit. Contact your LDAP administrator. (HTTP 500)
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG keystone [req-1 - - - - -] ldap.page_size = 500

  - id: keystone.ldap-no-paging
    severity: info
    layer: identity
    title: The directory cannot answer in pages
    pattern: /LDAP Server does not support paging/
    hints: [LDAP Server does not support paging]
    says: the directory cannot answer in pages
    symptom: Lists of users may be cut short.
    meaning: '`page_size` is set, and the server does not offer paged results to this account.'
    now:
      - '`[ldap] page_size = 0`, and a `user_filter` that keeps the list below the limit of the server'
    prevent: Allow paging for the account of Keystone.
    source: 'keystone: keystone/identity/backends/ldap/common.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LDAP Server does not support paging. Disable paging in keystone.conf to avoid this message.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LDAP does not support write operations. (HTTP 403)

  - id: keystone.ldap-attribute-unknown
    severity: warning
    layer: identity
    title: The directory does not take an attribute
    pattern: '/attribute \\?''(?<attribute>[\w-]{1,40})\\?'' not allowed|(?<other>\w{1,40}): attribute type undefined|Object class violation|Undefined attribute type/'
    hints: ["' not allowed", attribute type undefined, Object class violation, Undefined attribute type]
    says: the schema of the directory refuses an attribute ({attribute}{other})
    symptom: 'Users, projects or roles cannot be made: 500.'
    meaning: Keystone writes a field under a name that the object class does not have. The address is `mail` in LDAP, and old releases write `email`; `enabled` and `tenantId` are in no usual schema.
    now:
      - '`[ldap] user_mail_attribute = mail` in keystone.conf; each other field has its `user_…_attribute`'
      - 'Leave out what the schema lacks: `user_attribute_ignore = enabled,tenant_id,tenants`, or `user_enabled_emulation = true`; restart Keystone'
    prevent: Let Keystone only read the directory.
    source: 'keystone 2014.1: keystone/common/config.py; strings of libldap'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to communicate with identity service: {"error": {"message": "An unexpected error prevented the server from fulfilling your request. {''info'': \"attribute ''email'' not allowed\", ''desc'': ''Object class violation''}", "code": 500}}'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] An unexpected error prevented the server from fulfilling your request. {'info': 'enabled: attribute type undefined', 'desc': 'Undefined attribute type'} (HTTP 500)"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone.exception.LDAPInvalidCredentialsError: Unable to authenticate against Identity backend - Invalid username or password'

  - id: keystone.ldap-id-ambiguous
    severity: info
    layer: identity
    title: The attribute for IDs has several values
    pattern: /has multiple values and therefore cannot be used as an ID/
    hints: [has multiple values and therefore cannot be used as an ID]
    says: the attribute for IDs has several values
    symptom: Users or members of groups are missing.
    meaning: '`user_id_attribute` or `group_id_attribute` (by default cn) must have one value in each entry.'
    now:
      - destructive: <<risk.records>>
        do: 'Name `uid` or `sAMAccountName`. This changes the IDs of the users, who lose their roles: save `openstack role assignment list --names` first'
    prevent: Choose the attribute before the first role is given.
    source: 'keystone: keystone/identity/backends/ldap/common.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ID attribute cn for LDAP object cn=a,dc=x has multiple values and therefore cannot be used as an ID. Will get the ID from DN instead
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid domain specific configuration: Option foo in group ldap is not supported for domain specific configurations.'

  - id: keystone.directory-id-unknown
    severity: warning
    layer: identity
    title: Keystone does not find a user of the directory by its ID
    pattern: '/Could not find (?:user|group): [\da-f]{64}\b/'
    hints: ['Could not find user: ', 'Could not find group: ']
    says: Keystone does not find a user of the directory by its ID
    symptom: Log-ins or lists of roles fail.
    meaning: The entry was deleted, renamed or no longer fits `user_filter`; `user_id_attribute` was changed; or this controller lacks the file of the domain.
    now:
      - Compare /etc/keystone/domains on all controllers; look for the entry with ldapsearch
      - '`keystone-manage mapping_populate --domain-name DOMAIN`; a user with a new ID needs its roles anew, so set a changed `user_id_attribute` back first'
    prevent: Take an attribute for IDs that never changes.
    source: 'keystone: keystone/identity/core.py, keystone/cmd/cli.py'
    instead: [keystone.unknown-name]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not find user: 9c0e1b7d4e55a1f0c3b2d9e8a7f69c0e1b7d4e55a1f0c3b2d9e8a7f6aaaaaaaa. (HTTP 404)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not find user: anna. (HTTP 404)'

  - id: keystone.directory-user-disabled
    severity: warning
    layer: identity
    title: A user of the directory counts as disabled
    pattern: /The account is disabled for user:? [\da-f]{64}\b/
    hints: [The account is disabled for user]
    says: a user of the directory counts as disabled
    symptom: 401 for users of LDAP, though they can log in elsewhere.
    meaning: An ID of 64 characters is that of a directory. Keystone reads `user_enabled_attribute`, and takes its value the wrong way round; or the account is disabled there.
    now:
      - 'Active Directory: `user_enabled_attribute = userAccountControl`, `user_enabled_mask = 2`, `user_enabled_default = 512`'
      - 'FreeIPA: `user_enabled_attribute = nsAccountLock`, `user_enabled_invert = true`, `user_enabled_default = false`'
      - With `user_enabled_emulation` the user must be in that group; restart Keystone
    prevent: Look at `openstack user list --long --domain DOMAIN` after a change.
    source: 'keystone: keystone/conf/ldap.py, keystone/identity/id_generators/sha256.py'
    instead: [keystone.account-closed]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The account is disabled for user: 9c0e1b7d4e55a1f0c3b2d9e8a7f69c0e1b7d4e55a1f0c3b2d9e8a7f6aaaaaaaa.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The account is disabled for user: 9c0e1b7d4e55a1f0c3b2d9e8a7f69c0e.'

  - id: keystone.ldap-read-only
    severity: warning
    layer: identity
    title: Keystone cannot write into the directory
    pattern: /LDAP does not support write operations|Domains are read-only against LDAP|no write access to parent/
    hints:
      - LDAP does not support write operations
      - Domains are read-only against LDAP
      - no write access to parent
    says: Keystone cannot write into the directory
    symptom: 'Users, groups, domains or passwords cannot be made or changed: 403.'
    meaning: The domain has `driver = ldap`, which only reads. Set in keystone.conf itself it counts for the domain Default, where admin and the services live.
    now:
      - Make the user or change the password in the directory; give only roles in Keystone
      - Keep `[identity] driver = sql` in keystone.conf; put LDAP into domains/keystone.NAME.conf, with `domain_specific_drivers_enabled = true`
    prevent: Keep the accounts of services in SQL.
    source: 'keystone: keystone/identity/backends/ldap/core.py; 2014.1: keystone/assignment/backends/ldap.py'
    instead: [keystone.directory-settings]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LDAP does not support write operations. (HTTP 403)
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Domains are read-only against LDAP (HTTP 403)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Group membership across backend boundaries is not allowed. Group in question is 4f, user is 9a. (HTTP 403)

  - id: keystone.group-of-other-backend
    severity: info
    layer: identity
    title: A user and a group are kept in different places
    pattern: /Group membership across backend boundaries is not allowed/
    hints: [Group membership across backend boundaries is not allowed]
    says: a user and a group are kept in different places
    symptom: '`group add user` ends with 403.'
    meaning: A user of LDAP cannot be in a group of SQL, nor the other way round.
    now:
      - 'Use a group of the directory, or give the role directly: `openstack role add --user USER --user-domain DOMAIN --project PROJECT ROLE`'
    prevent: Keep the groups where their users are.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Group membership across backend boundaries is not allowed. Group in question is 4f, user is 9a. (HTTP 403)
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: No module named ldappool'

  - id: keystone.two-sql-domains
    severity: warning
    layer: identity
    title: Two domains name the SQL driver
    pattern: /specified more than one SQL driver|Found multiple domains being mapped to a driver that does not support/
    hints:
      - specified more than one SQL driver
      - Found multiple domains being mapped to a driver that does not support
    says: two domains name the SQL driver
    symptom: Requests end with 500, or a domain is not found.
    meaning: 'Only one may use SQL: with `driver = sql` in keystone.conf no file of a domain may say so too. And LDAP in keystone.conf itself serves only the default domain.'
    now:
      - Move the files of SQL domains out of /etc/keystone/domains; in those of the others write `[identity] driver = ldap`; restart Keystone
    prevent: Give a file only to domains of a directory.
    source: 'keystone: keystone/exception.py; keystone: keystone/identity/core.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The Keystone domain-specific configuration has specified more than one SQL driver (only one is permitted): ['/etc/keystone/domains/keystone.b.conf']."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ID attribute cn for LDAP object cn=a,dc=x has multiple values and therefore cannot be used as an ID. Will get the ID from DN instead

  - id: keystone.domain-config-refused
    severity: warning
    layer: identity
    title: The configuration of a domain is refused
    pattern: /Invalid domain specific configuration:|already has a configuration defined - ignoring file|No domain configs uploaded from|Error parsing configuration file for domain:/
    hints:
      - 'Invalid domain specific configuration:'
      - already has a configuration defined - ignoring file
      - No domain configs uploaded from
      - 'Error parsing configuration file for domain:'
    says: the configuration of a domain is refused
    symptom: The domain keeps its old settings, or has no users.
    meaning: In the database a domain takes only certain options of `[identity]` and `[ldap]`, and only once. With `domain_configurations_from_database` the files no longer count.
    now:
      - Keep only those two sections in keystone.NAME.conf; change a stored one by PATCH on /v3/domains/ID/config
    prevent: Use files or the database, not both.
    source: 'keystone: keystone/exception.py; keystone: keystone/cmd/cli.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid domain specific configuration: Option foo in group ldap is not supported for domain specific configurations.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to communicate with identity service: {"error": {"message": "An unexpected error prevented the server from fulfilling your request. {''info'': \"attribute ''email'' not allowed\", ''desc'': ''Object class violation''}", "code": 500}}'

  - id: keystone.domain-file-ignored
    severity: warning
    layer: identity
    title: Keystone does not read the file of a domain
    pattern: '/Unable to locate domain config directory: (?<directory>\S{1,200})|Invalid domain name:? \(?(?<domain>[^\s)]{1,64})\)? found in config file name/'
    hints: [locate domain config directory, found in config file name]
    says: the settings of a domain are not read ({directory}{domain})
    symptom: Users of the directory are not listed and cannot log in.
    meaning: The file must be keystone.NAME.conf in `domain_config_dir`, and the domain of that name must exist when Keystone starts. Files count only with `domain_specific_drivers_enabled = true`.
    now:
      - '`openstack domain create NAME`; `chown -R keystone: /etc/keystone/domains`; restart Apache'
    prevent: Make the domain before its file.
    source: 'keystone: identity/core.py, cmd/cli.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Invalid domain name (corp) found in config file name
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Unable to locate domain config directory: /etc/keystone/domains'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Loaded domain corp from its config file
