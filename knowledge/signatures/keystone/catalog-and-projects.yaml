# Endpoints, regions, projects and limits as the API of Keystone manages them.

signatures:
  - id: keystone.endpoint-malformed
    severity: warning
    layer: identity
    title: An endpoint has a placeholder that Keystone cannot fill
    pattern: /Malformed endpoint (?:URL \(|- )?'?(?<url>[^\s']{1,200})/
    hints: ['Malformed endpoint ']
    says: endpoint {url} is malformed
    symptom: The service is missing from the catalog although its endpoint is listed.
    meaning: The placeholder was mistyped or eaten by the shell. It is `%(project_id)s`, with the s at its end.
    now:
      - "`openstack endpoint list`; `openstack endpoint set --url 'http://HOST:8776/v3/%(project_id)s' ID`"
    prevent: Put such URLs in single quotes.
    source: 'keystone: keystone/common/utils.py, keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR keystone.common.utils [req-1 - - - - -] Malformed endpoint http://ctl:8776/v3/%(project_id) - incomplete format (are you missing a type notifier ?)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | cinderv3 | public | http://ctl:8776/v3/%(project_id)s |

  - id: keystone.endpoint-url-refused
    severity: info
    layer: identity
    title: The URL of an endpoint has a wrong placeholder
    pattern: /Cannot create an endpoint with an invalid URL/
    hints: [Cannot create an endpoint with an invalid URL]
    says: the URL of an endpoint has a wrong placeholder
    symptom: '`endpoint create` ends with 400.'
    meaning: Keystone knows `%(project_id)s` and `%(tenant_id)s`, with the s at the end. The shell may have changed it.
    now:
      - "Put the URL into single quotes, without backslashes: `'http://HOST:8776/v3/%(project_id)s'`"
    prevent: Quote every URL.
    source: 'keystone: keystone/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot create an endpoint with an invalid URL: http://c:8776/v3/%(project)s. (HTTP 400)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to create a limit that has no corresponding registered limit. (HTTP 403)

  - id: keystone.endpoint-twice
    severity: warning
    layer: identity
    title: The catalog has an endpoint twice
    pattern: /Discovered (?<count>\d{1,3}) matching endpoints|AmbiguousEndpoints/
    hints: [' matching endpoints', AmbiguousEndpoints]
    says: '{count} endpoints match'
    symptom: Some clients refuse to use the service.
    meaning: '`endpoint create` ran twice, or there are several regions and the client names none.'
    now:
      - destructive: <<risk.records>>
        do: '`openstack endpoint list --service TYPE`; `openstack endpoint delete ID`; or set the region'
    prevent: One endpoint for each service, region and interface.
    source: https://github.com/openshift/kubernetes/pull/1208
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] unable to initialize cinder v3 client: Discovered 2 matching endpoints'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] No matching endpoints

  - id: keystone.catalog-template
    severity: warning
    layer: identity
    title: Keystone takes its catalog from a file that is not there
    pattern: /Unable to open template file/
    hints: [Unable to open template file]
    says: Keystone takes its catalog from a file that is not there
    symptom: No token is given, or the catalog is empty.
    meaning: '`[catalog] driver` is the templated one, and `template_file` leads nowhere. With this driver, endpoints made by command do not count.'
    now:
      - '`[catalog] driver = sql` (old releases: `keystone.catalog.backends.sql.Catalog`); restart Keystone and make the endpoints'
    prevent: Keep the catalog in SQL.
    source: 'keystone 2014.1: keystone/catalog/backends/templated.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to open template file default_catalog.templates
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The action you have requested has not been implemented. (HTTP 501)

  - id: identity.address-without-version
    severity: critical
    layer: identity
    title: A service asks Keystone at an address that does not exist
    pattern: '/Unauthorized: .{0,40}The resource could not be found.{0,40}404/'
    hints: [The resource could not be found]
    says: a service asks Keystone at an address that does not exist
    symptom: 'What this service does for others fails: instances get no metadata, for example.'
    meaning: auth_url lacks the version, or has one that this Keystone no longer serves.
    now:
      - '`grep -n auth_ur /etc/SERVICE/*`: write `http://VIP:5000/v3` (v2.0 up to Pike), as in the files of the services that work'
      - '`curl -s http://VIP:5000/` lists the versions'
    prevent: 'The same auth_url in all files: `hastack audit` compares them.'
    source: 'neutronclient: client.py, _authenticate_keystone; Keystone release notes of Queens'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [-] Unauthorized: {"error": {"message": "The resource could not be found.", "code": 404, "title": "Not Found"}}'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [-] NotFound: {"message": "The resource could not be found."}'

  - id: identity.version-twice
    severity: warning
    layer: identity
    title: A client adds the version to an address that has it already
    pattern: /(?<url>https?:\/\/[^\s'"]{1,100}\/(?<version>v[23](?:\.\d)?)\/\k<version>\/)/
    hints: [/v2.0/v2.0/, /v3/v3/, /v2/v2/]
    says: 'the version stands twice in the address: {url}'
    symptom: Every request of this client ends with 404.
    meaning: Some clients want the address of Keystone with its version, others add it themselves.
    now:
      - Write auth_url (OS_AUTH_URL) without `/v3` or `/v2.0`
      - 'It must have one elsewhere: update the client'
    prevent: Addresses without a version in the catalogue and in all configuration.
    source: 'keystoneauth manual: Discovery; https://github.com/grycap/im/issues/444'
    matches:
      - '2026-11-21T12:03:04.123456789Z 404 Client Error: Not Found for url: https://10.0.0.1:5000/v3/v3/auth/tokens'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 404 Client Error: Not Found for url: https://10.0.0.1:5000/v3/auth/tokens'

  - id: keystone.region-in-use
    severity: info
    layer: identity
    title: A region still has endpoints
    pattern: /or its child regions have associated endpoints/
    hints: [or its child regions have associated endpoints]
    says: a region still has endpoints
    symptom: It cannot be deleted.
    meaning: Endpoints of it or of a region below it are left, often under a misspelt name.
    now:
      - '`openstack endpoint list --region REGION`; move each with `openstack endpoint set --region OTHER ID`'
    prevent: Write the region the same everywhere.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to delete region RegionOne because it or its child regions have associated endpoints. (HTTP 403)
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot create an endpoint with an invalid URL: http://c:8776/v3/%(project)s. (HTTP 400)'

  - id: keystone.unknown-name
    severity: warning
    layer: identity
    title: A user, project or domain does not exist
    pattern: '/(?<!characters\.: keystone\.exception\.UserNotFound: )Could not find (?<kind>user|project|domain|role|service|endpoint|region): ?(?<name>[^\s.(]+)/'
    hints:
      - Could not find user
      - Could not find project
      - Could not find domain
      - Could not find role
      - Could not find service
      - Could not find endpoint
      - Could not find region
    says: Keystone has no {kind} {name}
    symptom: Whoever logs in with it is refused.
    meaning: 'It was never made, is in another domain, or is spelt otherwise: the first domain has the ID `default` and the name `Default`. Alone in the log of Keystone it is ordinary: the client tries each name as an ID first.'
    now:
      - '`openstack user list --domain Default`, `openstack project list`, `openstack domain list`'
      - Make it, or write the name as it is listed
      - 'Nothing exists, not even the domain default: `keystone-manage bootstrap` was never run against this database'
      - The role `user` or `_member_` of an old guide is now `member`; Horizon names it in OPENSTACK_KEYSTONE_DEFAULT_ROLE
    prevent: Names of domains in settings that end in `_name`, IDs in those that end in `_id`.
    source: 'keystone: keystone/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING keystone.common.wsgi [req-0f0f1e1e admin] Could not find domain: default.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 WARNING keystone.common.wsgi [req-0f0f1e1e admin] Could not find token 3fa8.
      - '2026-11-21T12:03:04.123456789Z Truncating password to algorithm specific maximum length 72 characters.: keystone.exception.UserNotFound: Could not find user: admin.'

  - id: keystone.name-ambiguous
    severity: info
    layer: identity
    title: Several things in Keystone have this name
    pattern: /Please use ID instead of names to resolve the ambiguity/
    hints: [Please use ID instead of names to resolve the ambiguity]
    says: several things in Keystone have this name
    symptom: The command is refused.
    meaning: The name exists in several domains.
    now:
      - 'Give the ID, or the domain: `--domain`, `--user-domain`, `--project-domain`'
    prevent: Use IDs in scripts.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] There are multiple role entities named 'member'. Please use ID instead of names to resolve the ambiguity.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to delete region RegionOne because it or its child regions have associated endpoints. (HTTP 403)

  - id: keystone.exists-already
    severity: info
    layer: identity
    title: Keystone has this already
    pattern: /Conflict occurred attempting to store (?<kind>\w{1,30})/
    hints: [Conflict occurred attempting to store]
    says: this {kind} exists already
    symptom: The command fails with 409.
    meaning: 'The command ran before, or the name differs only in case. With federation: a local user of this name is in the domain.'
    now:
      - '`openstack user list --domain DOMAIN` (or project, role); change the old one with `set`'
    prevent: '`--or-show` in scripts.'
    source: 'keystone: exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Conflict occurred attempting to store user - Duplicate entry found with name glance at domain ID default.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Stored user glance

  - id: keystone.project-tree
    severity: info
    layer: identity
    title: The tree of projects does not allow a change
    pattern: /Max hierarchy depth reached for|since it has disabled parents|since its subtree contains enabled projects|in a branch containing a disabled project|Update of `parent_id` is not allowed|Update of `domain_id` is not allowed|but specifies a parent in a different domain/
    hints:
      - Max hierarchy depth reached for
      - since it has disabled parents
      - since its subtree contains enabled projects
      - in a branch containing a disabled project
      - Update of `parent_id` is not allowed
      - Update of `domain_id` is not allowed
      - but specifies a parent in a different domain
    says: the tree of projects does not allow a change
    symptom: The command ends with 400 or 403.
    meaning: Projects are disabled from the leaves up and enabled from the top down. They cannot be moved to another parent or domain, and `max_project_tree_depth` is 5.
    now:
      - '`openstack project list --parent PROJECT`; change those first, or make a new project in the right place'
    prevent: Plan the tree before projects own anything.
    source: 'keystone: keystone/resource/core.py; keystone: keystone/assignment/core.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot disable project 4f2a since its subtree contains enabled projects.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid application credential ID or secret

  - id: keystone.change-refused
    severity: info
    layer: identity
    title: Keystone protects what was to be changed
    pattern: /Unable to (?:update|delete) immutable \w{1,20} resource|Cannot delete a domain that is enabled|since it is not a leaf in the hierarchy|The password does not match the requirements|new password cannot be identical to a previous|Role not added, incorrect set of arguments/
    hints:
      - update immutable
      - delete immutable
      - domain that is enabled
      - not a leaf in the hierarchy
      - does not match the requirements
      - identical to a previous
      - Role not added, incorrect
    says: Keystone refuses a change
    symptom: The command ends with 400 or 403.
    meaning: The roles that bootstrap makes are immutable. A domain must be disabled before it is deleted, and a project be without children. Passwords follow `[security_compliance]`. A role is always given on something.
    now:
      - '`openstack role set --no-immutable ROLE`; `openstack domain set --disable DOMAIN`; `openstack role add --project PROJECT --user USER ROLE`'
    prevent: 'Nothing: these checks are meant.'
    source: 'keystone: keystone/exception.py, resource/core.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Cannot delete a domain that is enabled, please disable it first. (HTTP 403)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Deleted domain lab'

  - id: keystone.limit-not-registered
    severity: info
    layer: identity
    title: A limit and its default do not go together
    pattern: /that has no corresponding registered limit|because there are project limits associated with it/
    hints:
      - that has no corresponding registered limit
      - because there are project limits associated with it
    says: a limit and its default do not go together
    symptom: The limit cannot be made or removed.
    meaning: A limit of a project needs a registered limit with the same service, region and resource.
    now:
      - '`openstack registered limit list`; `openstack registered limit create --service SERVICE --region REGION --default-limit N RESOURCE`'
    prevent: Always give the region, or never.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to create a limit that has no corresponding registered limit. (HTTP 403)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Encrypting credentials with the null key. Please properly encrypt credentials using `keystone-manage credential_setup`

  - id: keystone.request-malformed
    severity: info
    layer: identity
    title: Keystone cannot read a request
    pattern: /Expecting to find (?<what>auth|identity|password|methods|passwordCredentials|application\/json|valid JSON|id or name) in |Invalid input for field(?:\/attribute)? '?(?<field>url|interface|enabled|region_id)\b|Expecting to find username or userId/
    hints: ['Expecting to find ', Invalid input for field]
    says: a request lacks or miswrites {what} {field}
    symptom: The answer is 400.
    meaning: 'The body is written for version 2.0 and sent to /v3, the header `Content-Type: application/json` is missing, or the shell took the quotes. The URL of an endpoint begins with http:// or https://. In the log of a service: its section for that log-in, such as `[neutron]` in nova.conf, has no account.'
    now:
      - '`openstack --debug token issue` shows a right request; send the body from a file: `curl -H "Content-Type: application/json" -d @FILE URL/v3/auth/tokens`'
    prevent: Use a client library.
    source: 'keystone: keystone/exception.py, api/validation/validators.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Expecting to find username or userId in passwordCredentials'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Expecting to find identity in auth. (HTTP 400)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Expecting to find domain in user'

  - id: keystone.not-implemented
    severity: info
    layer: identity
    title: The back end of Keystone cannot do this
    pattern: /The action you have requested has not been implemented/
    hints: [The action you have requested has not been implemented]
    says: the back end of Keystone cannot do this
    symptom: The command ends with 501.
    meaning: '`[catalog] driver` is templated or kvs, which take no services or endpoints; or the identity is in LDAP.'
    now:
      - 'For the catalog: `[catalog] driver = sql`; restart Keystone'
    prevent: Keep the catalog in SQL.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The action you have requested has not been implemented. (HTTP 501)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Config file not found, using default configs.
