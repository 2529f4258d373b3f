# Passwords and other ways of logging in to Keystone.

signatures:
  - id: keystone.service-password
    severity: warning
    layer: identity
    title: Keystone refuses the account of a service or a person
    pattern: '/Identity server rejected authorization necessary to fetch token data|The request you have made requires authentication\. (?:\(Disable [^)]{1,80}\) )?\(HTTP 401\)|Identity response: .*requires authentication|keystoneauth1\.exceptions\.http\.Unauthorized/'
    hints:
      - these details.) (HTTP 401)
      - keystoneauth1.exceptions.http.Unauth
      - rejected authorization necessary
      - requires authentication. (HTTP 401)
    says: Keystone refuses a log-in (401)
    symptom: A service answers 503 or its background jobs fail; a command is refused.
    meaning: 'The user, password, project or domain does not fit (`…_domain_id` is `default`, `…_domain_name` is `Default`), or the user was never made or has no role. In a service: [keystone_authtoken] (or [service_user], [neutron], [placement]). At the command line: the openrc, against what `keystone-manage bootstrap` was given; a password with $ needs single quotes.'
    now:
      - 'With the values of that section: `openstack token issue`'
      - '`openstack user show --domain Default NAME`: enabled?'
      - '`openstack user set --password-prompt NAME`; `openstack role add --project service --user NAME admin`'
      - 'At the command line: `env | grep OS_` shows values left from another openrc; `OS_USER_DOMAIN_NAME` and `OS_PROJECT_DOMAIN_NAME` must be set. With drivers for each domain, `user list` needs `--domain`'
    prevent: Rotate in Keystone and in all files in one step.
    source: 'keystonemiddleware: keystonemiddleware/auth_token/_identity.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystonemiddleware.auth_token [None req-0f0f1e1e admin] Identity server rejected authorization necessary to fetch token data
      - 2026-11-21T12:03:04.123456789Z The request you have made requires authentication. (Disable insecure_debug mode to suppress these details.) (HTTP 401)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO x [None req-0f0f1e1e admin] authorized

  - id: keystone.many-401
    severity: warning
    layer: identity
    title: Many requests are refused (401)
    pattern: '/"(?:GET|POST|HEAD|PUT|DELETE|PATCH) [^"]*"? ?(?:HTTP\/[\d.]+" )?401\b|\(HTTP\/1\.[01] 401\)|Authorization failed(?: for token|\. .* from (?<peer>\S+))|Identity server rejected authorization$/'
    hints: [' 401 ', ' 401)', Authorization failed, Identity server rejected authorization]
    says: many requests are refused (401)
    symptom: Users are logged out, or scripts fail.
    meaning: A wrong or old password of a user or of a service (`[keystone_authtoken]`; "from" names its host), a wrong domain, expired tokens kept too long, caches of hosts that disagree, or clocks that differ. Or the Keystone servers have different fernet keys, or for PKI tokens different signing certificates in /etc/keystone/ssl.
    now:
      - "Which client: `grep ' 401 ' ACCESS_LOG | awk '{print $1}' | sort | uniq -c | sort -n | tail -5`"
      - 'A service: try the values of its `[keystone_authtoken]` with `openstack token issue`; `openstack user set --password-prompt NAME` makes Keystone agree with the file'
      - 'All at random: compare fernet keys, memcached lists and clocks of the control hosts'
    prevent: The same memcached_servers, in the same order, everywhere.
    source: 'keystonemiddleware: keystonemiddleware/auth_token; keystone: server/flask/application.py'
    audit: [MC01, OS01, OS17]
    atLeast: 20
    matches:
      - 10.0.0.5 - - [21/Nov/2026:12:03:04 +0000] "GET /v3/auth/tokens HTTP/1.1" 401 114
      - '[pid: 12|app: 0|req: 3/4] 10.0.0.5 () {40 vars in 500 bytes} [Sat Nov 21 12:03:04 2026] GET /v3/auth/tokens => generated 114 bytes in 3 msecs (HTTP/1.1 401) 5 headers in 180 bytes'
      - 2026-11-21 12:03:04.123 4711 WARNING keystonemiddleware.auth_token [None req-0f0f1e1e admin] Authorization failed for token
    nearMisses:
      - 10.0.0.5 - - [21/Nov/2026:12:03:04 +0000] "GET /v3/auth/tokens HTTP/1.1" 200 401
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] took 401 ms

  - id: keystone.account-closed
    severity: warning
    layer: identity
    title: An account is locked, disabled or its password has expired
    pattern: '/The account is (?<state>locked|disabled) for user:? (?<user>[\w-]+)|The password is (?<expired>expired) and needs to be changed for user:? (?<other>[\w-]+)|(?<kind>User|Project|Domain) is disabled: (?<id>[\w-]+)/'
    hints: ['The account is ', The password is expired, ' is disabled: ']
    says: 'Keystone lets nobody in as {user}{other}{id}: {state}{expired} {kind}'
    symptom: The log-in fails with the right password. Is it the account of a service, that service fails everywhere.
    meaning: 'Rules in `[security_compliance]` of keystone.conf, which count for services too: wrong passwords lock an account for a while, passwords expire, and `disable_user_account_days_inactive` disables idle accounts. Else an administrator disabled the user, project or domain.'
    now:
      - '`openstack user show ID`: whose is it?'
      - Who tries old passwords? Addresses in the log of Keystone. Then `openstack user set --enable ID`, or `--password-prompt`
      - 'Accounts of services: `openstack user set --ignore-lockout-failure-attempts --ignore-password-expiry ID`'
    prevent: These two options for every account of a service.
    source: 'keystone: keystone/exception.py; keystone manual: Security compliance and PCI-DSS'
    matches:
      - '2026-11-21 12:03:04.123 7 WARNING keystone.server [req-1 - - - - -] The account is locked for user: 3f5.'
      - '2026-11-21 12:03:04.123 7 WARNING keystone.server [req-1 - - - - -] The password is expired and needs to be changed for user: 3f5.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING keystone.server [req-1 - - - - -] The account of 3f5 is fine

  - id: keystone.second-factor
    severity: warning
    layer: identity
    title: A user needs a second factor
    pattern: /Insufficient auth methods received for|Not all required auth rules were satisfied|Invalid username or TOTP passcode|Authentication via TOTP is required/
    hints:
      - Insufficient auth methods received for
      - Not all required auth rules were satisfied
      - Invalid username or TOTP passcode
      - Authentication via TOTP is required
    says: a user needs a second factor
    symptom: 401 with the right password.
    meaning: 'The user has a rule for several methods, and only one was sent. A refused passcode: no credential of type totp, or the clocks differ.'
    now:
      - '`openstack --os-auth-type v3multifactor --os-auth-methods v3password,v3totp …`; for scripts an application credential'
      - '`totp` in `[auth] methods`; in Horizon `OPENSTACK_KEYSTONE_MFA_TOTP_ENABLED = True`'
    prevent: Give no such rule to accounts of services.
    source: 'keystone: keystone/exception.py; keystoneauth: keystoneauth1/exceptions/auth.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Insufficient auth methods received for 4f2a. Auth Methods Provided: ['password']."
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystoneauth1.exceptions.auth.MissingAuthMethods: Not all required auth rules were satisfied: [['password', 'totp']]"
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid username or TOTP passcode
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not find Application Credential: 4f2a. (HTTP 404)'

  - id: keystone.method-off
    severity: warning
    layer: identity
    title: Keystone does not offer the way of logging in
    pattern: /Attempted to authenticate with an unsupported method(?!.{0,160} from )/
    hints: [with an unsupported method]
    says: a log-in uses a method that is not enabled
    symptom: Application credentials or single sign-on fail with 401; passwords work.
    meaning: '`methods` in `[auth]` of keystone.conf lacks it: a list written by hand replaces the default. With federation the name of the protocol must be in it.'
    now:
      - Add it on all hosts, as in `methods = password,token,application_credential,mapped,openid`; restart Keystone
    prevent: Compare the list with the default after an upgrade.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Attempted to authenticate with an unsupported method. (HTTP 401)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Additional authentications steps required. (HTTP 401)

  - id: keystone.no-auth-context
    severity: warning
    layer: service
    title: A request reaches Keystone without a log-in that it understands
    pattern: "/Couldn't find the auth context|RBAC: Invalid token/"
    hints: [Couldn't find the auth context, 'RBAC: Invalid token']
    says: a request reaches Keystone without a log-in that it understands
    symptom: Commands with `OS_TOKEN` end with 401 or 500.
    meaning: The token is not `admin_token` of keystone.conf, or `admin_token_auth` is not in the pipeline before `build_auth_context`; or a token has expired.
    now:
      - Compare the two values, restart Keystone; from Mitaka on use `keystone-manage bootstrap` and a password
    prevent: Do without the admin token.
    source: 'keystone: keystone/api/os_oauth1.py; keystone 2013.1: keystone/common/controller.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Couldn't find the auth context.
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RBAC: Invalid token'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not find role: 9fe2ff9ee4384b1894a90878d3e92bab'

  - id: keystone.ec2-signature
    severity: warning
    layer: identity
    title: A request signed with EC2 keys is refused
    pattern: /The request signature we calculated does not match|Invalid EC2 signature|EC2 access key not found|EC2 signature not supplied/
    hints:
      - The request signature we calculated does not match
      - Invalid EC2 signature
      - EC2 access key not found
      - EC2 signature not supplied
    says: a request signed with EC2 keys is refused
    symptom: Signals to Heat, or requests to S3, end with 403.
    meaning: The shell cut the signed URL at its `&`, or a proxy changed host or port. Or the key was deleted, or `[ec2authtoken] auth_uri` of Heat is wrong.
    now:
      - 'Put the URL into single quotes; `openstack ec2 credentials list`; heat.conf: `[ec2authtoken] auth_uri = http://VIP:5000/v3`'
    prevent: Let proxies pass the Host header on unchanged.
    source: 'heat: heat/api/aws/exception.py; keystone: keystone/api/ec2tokens.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The request signature we calculated does not match the signature you provided'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Insufficient auth methods received for 4f2a. Auth Methods Provided: ['password']."

  - id: keystone.password-change-early
    severity: info
    layer: identity
    title: A password may not be changed now
    pattern: /due to the minimum password age|The password length must be less than or equal to/
    hints: [due to the minimum password age, The password length must be less than or equal to]
    says: a password may not be changed now
    symptom: The change is refused with 400 or 403.
    meaning: '`minimum_password_age` in `[security_compliance]` has not passed, or the password is longer than `max_password_length`.'
    now:
      - 'An administrator can set it: `openstack user set --password-prompt USER`'
    prevent: Tell users the rules.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You cannot change your password at this time due to the minimum password age.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] There are multiple role entities named 'member'. Please use ID instead of names to resolve the ambiguity.

  - id: keystone.password-change-off
    severity: warning
    layer: identity
    title: A user may not change the own password
    pattern: /password policy disallowing password changes/
    hints: [disallowing password changes]
    says: the password of this user is locked against changes
    symptom: The change is refused; the old password stays.
    meaning: The user has the option `lock_password`.
    now:
      - 'As an administrator: `openstack user set --password-prompt USER`, or `openstack user set --disable-lock-password USER`'
    prevent: Lock the passwords of services only.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z You cannot change your password at this time due to password policy disallowing password changes.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The password was changed

  - id: keystone.password-rule-broken
    severity: warning
    layer: identity
    title: The rule for passwords is no regular expression
    pattern: /Unable to validate password due to invalid (?:regular expression|configuration)/
    hints: [Unable to validate password due to invalid]
    says: password_regex cannot be read
    symptom: No user with a password can be made, and no password changed; log-ins work.
    meaning: '`password_regex` in [security_compliance] is not valid for Python.'
    now:
      - The log of Keystone names the position; correct it and restart Keystone
    prevent: Run `keystone-manage doctor` after a change.
    source: 'keystone: common/validation/__init__.py; seen with Keystone 27.0.0'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Password validation error: Unable to validate password due to invalid configuration.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The password does not match the requirements: None.'

  - id: keystone.old-password-hash
    severity: warning
    layer: identity
    title: A password is stored in a form that Keystone cannot check
    pattern: '/Unsupported password hashing algorithm ident: (?<kind>\$[\w-]{1,20}\$)/'
    hints: [Unsupported password hashing algorithm ident]
    says: a password is hashed as {kind}
    symptom: After an upgrade some old accounts cannot log in; newer ones can.
    meaning: The password was last set long ago, with sha512_crypt (`$6$`), which Keystone 27 has dropped.
    now:
      - '`openstack user set --password-prompt USER`; the same password will do'
      - 'If no admin can log in, make a second one: `keystone-manage bootstrap --bootstrap-username NAME --bootstrap-password PASSWORD`'
    prevent: Set the passwords of old accounts again before the upgrade.
    source: 'keystone: keystone/common/password_hashing.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR keystone.server.flask.application [req-1 - - - - -] ValueError: Unsupported password hashing algorithm ident: $6$'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING keystone.common.password_hashing [req-1 - - - - -] Truncating password to algorithm specific maximum length 72 characters.

  - id: keystone.hash-library
    severity: warning
    layer: service
    title: Keystone has no library to hash passwords
    pattern: /no backends available -- recommend you install one/
    hints: [no backends available -- recommend you install one]
    says: Keystone has no library to hash passwords
    symptom: '`bootstrap` and log-ins end with 500.'
    meaning: bcrypt or scrypt is not installed for the Python of Keystone. Or it is there and cannot be imported, mostly because cffi of pip and of the distribution are mixed.
    now:
      - '`python3 -c "import bcrypt"` with the Python of Keystone shows which'
      - Install python3-bcrypt, or `pip install bcrypt` with the constraints of the release; restart Keystone
    prevent: Install with the constraints of your release.
    source: 'passlib: utils/handlers.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] passlib.exc.MissingBackendError: bcrypt: no backends available -- recommend you install one (e.g. 'pip install bcrypt')"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone.exception.TokenNotFound: Failed to validate token'

  - id: keystone.hash-rounds
    severity: warning
    layer: identity
    title: bcrypt refuses its number of rounds
    pattern: '/ValueError: Invalid rounds$/'
    hints: ['ValueError: Invalid rounds']
    says: bcrypt refuses its number of rounds
    symptom: No password can be set; log-ins work.
    meaning: For bcrypt the number is an exponent from 4 to 31. In Keystone it is `password_hash_rounds` in [identity], often with the thousands of the former `crypt_strength`.
    now:
      - Remove the option; the default is 12
    prevent: Do not carry `crypt_strength` over.
    source: 'keystone: common/password_hashers/bcrypt.py; seen with Keystone 27.0.0'
    audit: [OT36]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Invalid rounds'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Invalid salt'
