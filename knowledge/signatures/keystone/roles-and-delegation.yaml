# Roles, scopes, trusts and application credentials in Keystone.

signatures:
  - id: keystone.no-role
    severity: warning
    layer: identity
    title: A user has no role where it logs in
    pattern: /User (?<user>[\w-]+) has no access to (?<where>(?:project|domain) [\w-]+|the system)|You are not authorized for any projects/
    hints: [' has no access to ', not authorized for any projects]
    instead: [keystone.many-401]
    says: user {user} has no role on {where}
    symptom: 401 with the right password; Horizon refuses the log-in.
    meaning: 'The password was accepted, but the user has no role on that project: `openstack role add` was left out, or the request names another project or domain. With LDAP or federation: the group has no role.'
    now:
      - '`openstack role assignment list --effective --names --user USER`'
      - '`openstack role add --user USER --project PROJECT member`; the user of a service needs `admin` or `service` on the project of the services'
    prevent: Give roles to groups, in the step that makes the user.
    source: 'keystone: keystone/models/token_model.py; horizon: openstack_auth/backend.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z User 5d1c3a528a0f4c0e has no access to project a7f6426608944f1e (HTTP 401)
      - 2026-11-21T12:03:04.123456789Z You are not authorized for any projects or domains.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z You are not authorized to perform the requested action: identity:list_users. (HTTP 403)'

  - id: keystone.token-without-project
    severity: warning
    layer: identity
    title: A log-in has no project that the user may use
    pattern: /Unable to determine tenancy|Unable to determine service tenancy|is unauthorized for tenant|A project-scoped token is required|The token will be unscoped rather than/
    hints:
      - Unable to determine tenancy
      - Unable to determine service tenancy
      - is unauthorized for tenant
      - A project-scoped token is required
      - The token will be unscoped rather than
    says: a log-in has no project that the user may use
    symptom: 401, or an empty catalog, with the right password.
    meaning: No project is named, or the user has no role in it. A default project alone gives no role.
    now:
      - '`openstack role add --project PROJECT --user USER member`; set `OS_PROJECT_NAME` (old clients: `OS_TENANT_NAME`)'
    prevent: Give a role in the step that makes the user.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py; keystonemiddleware: keystonemiddleware/auth_token/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to determine tenancy.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] User 4f2a is unauthorized for tenant 9a1b (HTTP 401)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] memcache_security_strategy must be ENCRYPT or MAC

  - id: keystone.scope-does-not-fit
    severity: warning
    layer: service
    title: A token has another scope than the request needs
    pattern: /requires a scope of \[|failed scope check\. The token used to make the request was/
    hints: ['requires a scope of [', failed scope check. The token used to make the request was]
    says: a token has another scope than the request needs
    symptom: 403, also for administrators.
    meaning: Nova, Neutron and most others take tokens of a project only, and some calls of Keystone those of the system. The openrc sets `OS_SYSTEM_SCOPE`, or does not.
    now:
      - 'For a project: `unset OS_SYSTEM_SCOPE`, and set `OS_PROJECT_NAME`. For the system: unset the project, and `export OS_SYSTEM_SCOPE=all`'
      - '"failed scope check" only warns while `enforce_scope` is off'
    prevent: Keep one entry in clouds.yaml for each scope.
    source: 'oslo_policy: policy.py'
    instead: [service.rules-broken]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] oslo_policy.policy.InvalidScope: (rule:admin) requires a scope of ['project'], request was made with system scope."
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Policy identity:list_users failed scope check. The token used to make the request was project scoped but the policy requires ['system'] scope.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] dogpile.cache.exception.PluginNotFound: Couldn't find cache plugin to load: oslo_cache.memcache_pol"

  - id: keystone.rescope-refused
    severity: info
    layer: identity
    title: A token cannot be traded for another one
    pattern: /token to create another token|token to create a project-scoped or domain-scoped token is not allowed|token to create a scoped token is not allowed|rescope a scoped token/
    hints:
      - token to create another token
      - token to create a project-scoped or domain-scoped token is not allowed
      - token to create a scoped token is not allowed
      - rescope a scoped token
    says: a token cannot be traded for another one
    symptom: A log-in with `OS_TOKEN`, or the switch of a project, ends with 403.
    meaning: Tokens of a trust, an application credential or the system keep their scope; with `allow_rescope_scoped_token = false` all do.
    now:
      - 'Log in to that project with the password; or use the token as it is: `--os-auth-type admin_token --os-endpoint URL`'
    prevent: Keep one entry in clouds.yaml for each scope.
    source: 'keystone: keystone/auth/plugins/token.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Using a system-scoped token to create a project-scoped or domain-scoped token is not allowed.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The request signature we calculated does not match the signature you provided'

  - id: keystone.implied-role-refused
    severity: info
    layer: identity
    title: This role may not be implied
    pattern: /cannot be an implied roles?\.|Global role cannot imply a domain-specific role/
    hints: [cannot be an implied role, Global role cannot imply]
    says: Keystone does not let another role imply this one
    symptom: The rule is not made.
    meaning: '`[assignment] prohibited_implied_role` names admin. Mostly the two roles are swapped: the stronger one implies the weaker. A role of a domain can be implied only by another of a domain.'
    now:
      - '`openstack implied role create STRONGER --implied-role WEAKER`'
    prevent: Look at `openstack implied role list` first.
    source: 'keystone: assignment/core.py; seen with Keystone 27.0.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z ae0443b310994c3783632d5115ec5dcb cannot be an implied roles. (HTTP 403)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created implied role where admin implies manager

  - id: keystone.rules-not-read
    severity: warning
    layer: identity
    title: An API lacks a rule of its policy
    pattern: '/PolicyNotRegistered: Policy (?<rule>\S+) has not been registered/'
    hints: [has not been registered]
    says: a rule of the policy is not registered
    symptom: Right after a service started some requests fail with 403 or 500; tried again they work.
    meaning: The rules are read with the first request. What other threads of the process ask at the same moment finds them half read.
    now:
      - Nothing, when it ends seconds after the start
      - Else a rule in policy.yaml has a wrong name
    prevent: Have the program read its rules before it serves, as hastack does for Keystone and Cinder.
    source: 'cinder: cinder/policy.py; keystone: keystone/common/rbac_enforcer/enforcer.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 CRITICAL cinder [None req-0f0f1e1e admin] Unhandled error: oslo_policy.policy.PolicyNotRegistered: Policy context_is_admin has not been registered'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder [None req-0f0f1e1e admin] the driver has not been registered

  - id: keystone.trust-refused
    severity: warning
    layer: identity
    title: A trust cannot be made or used
    pattern: /The authenticated user should match the trustor|Only admin or trustor can delete a trust|One of the trust agents is disabled or deleted|Some of requested roles are not in redelegated trust|Requested redelegation depth of|No remaining uses for trust/
    hints:
      - The authenticated user should match the trustor
      - Only admin or trustor can delete a trust
      - One of the trust agents is disabled or deleted
      - Some of requested roles are not in redelegated trust
      - Requested redelegation depth of
      - No remaining uses for trust
    says: a trust cannot be made or used
    symptom: A stack or cluster cannot be made, changed or deleted.
    meaning: A trust belongs to the user who made it. Somebody else acts now, that user is gone, or a trust is to be passed on that may not be.
    now:
      - Act as the maker of the stack or as an administrator; `openstack trust show ID`
      - 'To pass trusts on: `allow_trusts_redelegation` and `reauthentication_auth_method = trusts` in heat.conf'
    prevent: Let an account of the team own stacks that last.
    source: 'keystone: keystone/api/trusts.py; keystone: keystone/trust/core.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Only admin or trustor can delete a trust
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No Authorization headers found, cannot proceed with OAuth related calls.

  - id: keystone.trust-broken
    severity: warning
    layer: identity
    title: A trust can no longer be used or made
    pattern: "/Trustee has no delegated roles|Error deleting trust|Using method 'application_credential' is not allowed for managing|Trustor is disabled|Could not find trust: /"
    hints:
      - no delegated roles
      - Error deleting trust
      - is not allowed for managing
      - Trustor is disabled
      - 'Could not find trust: '
    says: a trust fails
    symptom: Stacks and clusters cannot be made, changed or deleted.
    meaning: The user who made it has lost a role, or was disabled or deleted; roles from federated groups expire. A restricted application credential may make no trusts.
    now:
      - 'Give the maker the roles back: `openstack role add --project PROJECT --user USER ROLE`'
      - Log in with a password, or make the credential with `--unrestricted`; whoever has it can then make further credentials
    prevent: Long-lived stacks belong to an account that stays.
    source: 'keystone: models/token_model.py, api/trusts.py; heat: engine/stack.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Forbidden: Trustee has no delegated roles.'
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Using method 'application_credential' is not allowed for managing trusts.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Created trust 4f

  - id: keystone.expiry-in-the-past
    severity: info
    layer: identity
    title: An application credential is to end in the past
    pattern: /The 'expires_at' must not be before now/
    hints: ["'expires_at' must not be before now"]
    says: the end of a credential or trust lies in the past
    symptom: It is not made.
    meaning: The time is read as UTC, or was copied from a guide.
    now:
      - '`--expiration $(date -u -d "+1 year" +%FT%T)`'
    prevent: Compute the date.
    source: 'keystone: exception.py; seen with Keystone 27.0.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z BadRequestException: 400: Client Error for url: http://ctl1:5000/v3/users/b88a/application_credentials, The 'expires_at' must not be before now."
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z 'expires_at': None"

  - id: keystone.credential-secret-wrong
    severity: warning
    layer: identity
    title: The secret of an application credential is wrong
    pattern: /Invalid application credential ID or secret|Cannot create an application credential with unassigned role/
    hints:
      - Invalid application credential ID or secret
      - Cannot create an application credential with unassigned role
    says: the secret of an application credential is wrong
    symptom: 401 for this client; or the credential cannot be made.
    meaning: The secret is shown only once, and was copied wrongly or changed by the shell. A credential gets only roles that its user has.
    now:
      - 'Make a new one: `openstack application credential create NAME`; put the secret in single quotes'
    prevent: Download its clouds.yaml from the dashboard.
    source: 'keystone: keystone/application_credential/backends/sql.py; keystone: keystone/api/users.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid application credential ID or secret
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Request must have an origin query parameter

  - id: keystone.application-credential-gone
    severity: warning
    layer: identity
    title: An application credential does not exist
    pattern: '/Could not find [Aa]pplication [Cc]redential: /'
    hints: [Could not find Application Credential, Could not find application credential]
    says: an application credential does not exist
    symptom: Scripts, Terraform or Kubernetes cannot log in any more.
    meaning: It is deleted when its user loses a role in the project, or is deleted. Or its name was given as the ID, or it is of another cloud.
    now:
      - 'As its user: `openstack application credential list`; make a new one, and put ID and secret into the client'
    prevent: Let a user whose roles do not change own it.
    source: 'keystone: keystone/exception.py; keystone: keystone/auth/core.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not find Application Credential: 4f2a. (HTTP 404)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid application credential: Could not find role assignment with role: 4f, user or group: 9a, project, domain, or system: 77. (HTTP 400)'

  - id: keystone.application-credential-role
    severity: warning
    layer: identity
    title: An application credential cannot get its roles
    pattern: /Invalid application credential:|Using method 'application_credential' is not allowed for managing additional/
    hints:
      - 'Invalid application credential:'
      - Using method 'application_credential' is not allowed for managing additional
    says: an application credential cannot get its roles
    symptom: 'It cannot be made: 400 or 403.'
    meaning: It gets only roles that the user has in this project; roles from the groups of single sign-on do not last. A restricted credential may make no other.
    now:
      - Log in with a password; `openstack role add --project PROJECT --user USER ROLE`, or name fewer roles with `--role`
    prevent: For single sign-on set `default_authorization_ttl` in [federation].
    source: 'keystone: keystone/exception.py; keystone: keystone/api/credentials.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid application credential: Could not find role assignment with role: 4f, user or group: 9a, project, domain, or system: 77. (HTTP 400)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You cannot change your password at this time due to the minimum password age.

  - id: keystone.access-rules-unchecked
    severity: warning
    layer: identity
    title: A service cannot check access rules
    pattern: /Cannot validate request with restricted access rules/
    hints: [restricted access rules]
    says: a credential with access rules is refused
    symptom: Its user gets 401 from this service.
    meaning: '`service_type` is missing in `[keystone_authtoken]`.'
    now:
      - Set it to the type in the catalog, and restart the API
    prevent: '`service_type` in every service.'
    source: 'keystonemiddleware: auth_token/__init__.py'
    audit: [OS78]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Cannot validate request with restricted access rules. Set service_type in [keystone_authtoken] to allow access rule validation.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Validated access rules
