# Keystone and its middleware checking tokens for services.

signatures:
  - id: keystone.cannot-validate
    vague: true
    severity: critical
    layer: identity
    title: A service or client cannot reach or use Keystone
    # Keystone itself begins so, at DEBUG, when it refuses the token of one user.
    pattern: '/Unable to validate token: (?!The (?:request you have made requires authentication\.$|account|password|token)|(?:User|Project|Domain|Token) |Trust)(?<why>.*)|Bad response code while validating token: (?!403)(?<code>\d+)|Unable to establish connection to \S+(?::5000\b|:35357|\/identity\b)|The Keystone service is temporarily unavailable|Unable to communicate with identity service(?!: \{"error")|Authorization Failed: \[Errno 11[013]\]|ConnectionPool\(host=u?''(?!127\.|localhost)[\w.-]{1,120}'', port=(?:5000|35357)\): Max retries exceeded with url: \/v(?:2\.0|3)\/(?:auth\/)?tokens/'
    hints:
      - /tokens (Caused by
      - communicate with identity service
      - 'Authorization Failed: [Errno'
      - Keystone service is temporarily
      - Unable to validate token
      - while validating token
      - Unable to establish connection to
    says: Keystone is not reached, or answers with an error
    ends: silence
    symptom: A client cannot log in. If it is a service, it cannot validate tokens and answers 503.
    meaning: 'Keystone (Apache, or its site is not enabled) or the VIP in front of it does not answer, a firewall closes the port, or it answers 5xx (its database?). Or `OS_AUTH_URL` or [keystone_authtoken] of the service is wrong: `auth_url` (port 35357 is gone; http or https; the name in /etc/hosts), password, or CA. With 400: options of the log-in are missing there, or of another release.'
    now:
      - '`curl -s -o /dev/null -w "%{http_code}\n" http://VIP:5000/v3`'
      - 'On the control hosts: `systemctl status apache2` (or httpd, or keystone); `ss -ltnp | grep 5000`'
      - 'It answers 500: /var/log/keystone/keystone.log; mostly `[database] connection`, no `keystone-manage db_sync`, or no fernet keys'
      - 'It answers 200: correct `auth_url` in the service (port 5000, not 35357) and restart that; `env | grep -i proxy`'
    prevent: auth_url at the internal VIP; caching on.
    source: 'keystonemiddleware: keystonemiddleware/auth_token'
    audit: [OS14]
    hastack: hastack status
    matches:
      - "2026-11-21T12:03:04.123456789Z Authorization Failed: HTTPConnectionPool(host='controller', port=35357): Max retries exceeded with url: /v2.0/tokens (Caused by <class 'socket.error'>: [Errno 111] Connection refused)"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unable to establish connection to https://controller/identity: HTTPSConnectionPool(host='controller', port=443)"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Authorization Failed: [Errno 110] Connection timed out'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The server is currently unavailable. The Keystone service is temporarily unavailable.
      - '2026-11-21 12:03:04.123 4711 CRITICAL keystonemiddleware.auth_token [None req-0f0f1e1e admin] Unable to validate token: Unable to establish connection to http://10.0.0.10:5000'
    nearMisses:
      - '2026-11-21 04:11:31.611 22077 CRITICAL keystonemiddleware.auth_token [-] Unable to validate token: Identity server rejected authorization necessary to fetch token data: keystonemiddleware.auth_token._exceptions.ServiceError: Identity server rejected authorization necessary to fetch token data'
      - '2026-11-21 12:03:04.123 4711 DEBUG keystone.token.provider [-] Unable to validate token: The request you have made requires authentication.'
      - '2026-11-21 12:03:04.123 4711 DEBUG keystone.token.provider [-] Unable to validate token: User 4c1d has no access to project 77ab'
      - 2026-11-21 12:03:04.123 4711 INFO keystone [None req-0f0f1e1e admin] validated

  - id: keystone.old-service-log-in
    severity: warning
    layer: identity
    title: A service gets no token of its own
    pattern: /Unexpected response from keystone service:|Unable to obtain admin token|Keystone rejected admin token/
    hints:
      - 'Unexpected response from keystone service:'
      - Unable to obtain admin token
      - Keystone rejected admin token
    says: a service gets no token of its own
    symptom: The service answers 401 or 503 to everybody.
    meaning: '`admin_user`, `admin_password` or `admin_tenant_name` is wrong or still `%SERVICE_PASSWORD%`, or that user lacks the role admin. Values in `[filter:authtoken]` of api-paste.ini win over `[keystone_authtoken]`.'
    now:
      - '`grep -rn ''^admin_\(user\|tenant\)'' /etc/SERVICE`; keep the three in one place, and try them with the client'
      - Give the user the role admin in the tenant service; restart the service
    prevent: Keep the account in [keystone_authtoken] only.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unexpected response from keystone service: {u'error': {u'message': u'The request you have made requires authentication.', u'code': 401}}"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to obtain admin token: invalid json response'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to get version info from keystone: 503'

  - id: keystone.old-service-address
    severity: warning
    layer: identity
    title: A service does not find Keystone where it looks
    pattern: /Unable to get version info from keystone|No compatible apis supported by server|Retrying on HTTP connection exception|auth_token.{0,200}?HTTP connection exception|Unable to parse version response from keystone/
    hints:
      - Unable to get version info from keystone
      - No compatible apis supported by server
      - Retrying on HTTP connection exception
      - HTTP connection exception
      - Unable to parse version response from keystone
    says: a service does not find Keystone where it looks
    symptom: The service answers 401 or 503 to everybody.
    meaning: 'Without `identity_uri` (older: `auth_host`, `auth_protocol`) it asks https://127.0.0.1:35357. So the host is still that of the sample file, it speaks https to a plain port, or Keystone is down.'
    now:
      - '`identity_uri = http://KEYSTONE:35357`, or `auth_host` and `auth_protocol = http`, in `[keystone_authtoken]` and in api-paste.ini; for Glance in both of its files'
      - '`curl -i` that address from this host; restart the service'
    prevent: Name Keystone in every file of every service.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py; keystonemiddleware: keystonemiddleware/auth_token/_identity.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to get version info from keystone: 503'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No compatible apis supported by server
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to find authentication token in headers

  - id: keystone.service-may-not-validate
    severity: critical
    layer: identity
    title: The user of a service may not check tokens
    pattern: '/Bad response code while validating token: 403/'
    hints: ['while validating token: 403']
    says: a service gets 403 when it checks a token
    ends: silence
    symptom: This service refuses every token; Keystone itself works.
    meaning: 'Mostly the user in `[keystone_authtoken]` has neither `admin` nor `service` on its project: `role add` was left out. Else a changed policy (`identity:validate_token`) or a proxy in between refuses.'
    now:
      - '`openstack role add --project service --user SERVICE admin`; restart the service'
    prevent: Give the role when the user is made.
    source: 'keystonemiddleware: auth_token/_identity.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Bad response code while validating token: 403'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Bad response code while validating token: 503'

  - id: keystone.service-token-unchecked
    severity: info
    layer: identity
    title: The role of service tokens is not enforced
    pattern: /A valid token was submitted as a service token, but it was not a valid service token/
    hints: [A valid token was submitted as a service token]
    says: service tokens are taken without a look at their role
    symptom: 'None: the request is accepted.'
    meaning: Written once by each process while `service_token_roles_required` is false, even when the role is right. It is not why a request failed.
    now:
      - Give the users of the services the role `service`; then `service_token_roles_required = true` in `[keystone_authtoken]`
    prevent: The same in every service.
    source: 'keystonemiddleware: keystonemiddleware/auth_token/__init__.py'
    noise: true
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING keystonemiddleware.auth_token [req-1 - - - - -] A valid token was submitted as a service token, but it was not a valid service token. This is incorrect but backwards compatible behaviour. This will be removed in future releases.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG keystonemiddleware.auth_token [req-1 - - - - -] Authenticating service token

  - id: keystone.request-without-token
    severity: info
    layer: identity
    title: A request came without a token
    pattern: /Unable to find authentication token in headers/
    hints: [Unable to find authentication token in headers]
    says: a request came without a token
    symptom: 401 for this caller only.
    meaning: Health checks and browsers cause it. A service that calls another one without a token lacks `auth_strategy = keystone`; for Glance `flavor = keystone` belongs into both of its files.
    now:
      - 'By hand: `curl -H "X-Auth-Token: $(openstack token issue -f value -c id)" URL`'
      - 'A service: set `auth_strategy = keystone` in its file, and restart it'
    prevent: Let health checks ask for /.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to find authentication token in headers
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to determine tenancy.

  - id: keystone.token-no-longer-valid
    severity: info
    layer: service
    title: Keystone does not know a token any more
    pattern: '/(?:TokenNotFound: |"message": ")(?:Failed to validate token|Could not find token)|^(?:Failed to validate token|Could not find token)(?:[:.]| \(HTTP 404\)|$)/'
    hints: [Failed to validate token, Could not find token]
    says: Keystone does not know a token any more
    symptom: One request ends with 401; long uploads or migrations break off.
    meaning: It has expired (after an hour by default), or was revoked by a change of password or role. If new tokens fail too, the clocks or the fernet keys of the controllers differ.
    now:
      - Log in anew. For long work set `[service_user] send_service_user_token = true`, with its account, in Nova and Cinder
      - '`date -u` and `sha256sum /etc/keystone/fernet-keys/*` on all controllers'
    prevent: Let services send service tokens.
    source: 'keystone: keystone/token/provider.py, keystone/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystone.exception.TokenNotFound: Failed to validate token'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] keystonemiddleware.auth_token [-] Identity response: {"error": {"code": 404, "message": "Failed to validate token", "title": "Not Found"}}'
      - 2026-11-21T12:03:04.123456789Z Failed to validate token (HTTP 404)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Couldn't find the auth context.

  - id: keystone.token-of-other-release
    severity: warning
    layer: identity
    title: A token is of another release of Keystone
    pattern: /This is not a recognized Fernet payload version|Token version is unrecognizable or unsupported/
    hints:
      - This is not a recognized Fernet payload version
      - Token version is unrecognizable or unsupported
    says: a token is of another release of Keystone
    symptom: Some tokens are refused during an upgrade.
    meaning: A newer Keystone with the same keys made it.
    now:
      - Bring all controllers to one release; log in anew
    prevent: Keep rolling upgrades short.
    source: 'keystone: keystone/token/token_formatters.py; keystone: keystone/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This is not a recognized Fernet payload version: 9'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Verify error: Command 'openssl' returned non-zero exit status 4"

  - id: keystone.token-too-long
    severity: warning
    layer: identity
    title: A token is longer than a header may be
    pattern: '/Header Line Too Long|Header value too long: X-Auth-Token/'
    hints: [Header Line Too Long, Header value too long]
    says: a token is longer than a header may be
    symptom: Requests end with 400 since a service or region was added.
    meaning: A PKI token holds the whole catalog, and has outgrown the limit of the API.
    now:
      - '`max_header_line = 32768` in the file of the service (Swift: `max_header_size` in swift.conf); or change `[token] provider` to fernet or uuid'
    prevent: Use fernet tokens.
    source: 'heat: heat/common/wsgi.py (max_header_line)'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 400 Header Line Too Long
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unexpected response from keystone service: {u'error': {u'message': u'The request you have made requires authentication.', u'code': 401}}"

  - id: keystone.cache-secret
    severity: warning
    layer: identity
    title: The protection of cached tokens is set wrongly
    pattern: /memcache_security_strategy must be ENCRYPT or MAC|memcache_secret_key must be defined|Failed to decrypt\/verify cache data|Invalid MAC; data appears to be corrupted/
    hints:
      - memcache_security_strategy must be ENCRYPT or MAC
      - memcache_secret_key must be defined
      - Failed to decrypt/verify cache data
      - Invalid MAC; data appears to be corrupted
    says: the protection of cached tokens is set wrongly
    symptom: The API does not start, or asks Keystone for each request.
    meaning: '`memcache_security_strategy` is MAC or ENCRYPT, and needs `memcache_secret_key`.'
    now:
      - Set both in `[keystone_authtoken]`, equal on all hosts; restart the service
    prevent: Keep the key with the other secrets of the deployment.
    source: 'keystonemiddleware 1.0.0: keystonemiddleware/auth_token.py; keystonemiddleware: keystonemiddleware/auth_token/_cache.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] memcache_security_strategy must be ENCRYPT or MAC
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to open template file default_catalog.templates

  - id: keystone.cache-mixed-up
    severity: critical
    layer: identity
    title: Keystone gets a record that lacks a field of a user
    pattern: "/KeyError: 'password_expires_at'/"
    hints: [password_expires_at]
    says: Keystone misses password_expires_at in a record, often one from memcached
    symptom: Valid tokens are refused, often for minutes after a control host came back.
    meaning: 'Mostly the record comes from memcached. After an upgrade the cache may hold records of the release before. After a loss of memcached, a flush at the reconnect may have run into its time-out: then each question gets the answer to the one before.'
    now:
      - '`systemctl restart memcached` on every control host, then keystone on every one'
      - memcache_pool_flush_on_reconnect = false in [cache] of keystone.conf
    prevent: Leave memcache_pool_flush_on_reconnect off.
    source: 'keystone: keystone/common/render_token.py; python-memcached: memcache.py, _Host._get_socket'
    audit: [MC07]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [None req-0f0f1e1e admin] Unhandled error: KeyError: 'password_expires_at'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO keystone [None req-0f0f1e1e admin] password_expires_at is null

  - id: keystone.owner-disabled
    severity: warning
    layer: identity
    title: A token belongs to something that is disabled
    pattern: /Unable to validate token because (?<kind>project|domain|user) (?<name>\S{1,80}) is (?:disabled|deleted)/
    hints: [Unable to validate token because]
    says: the {kind} {name} of a token is disabled
    symptom: Its requests are refused; those of others work.
    meaning: The project, domain or user was disabled after the token was given. Of a user Keystone says "deleted" then.
    now:
      - '`openstack project set --enable ID`; likewise `domain` and `user`'
    prevent: Disable nothing in which services have their accounts.
    source: 'keystone: models/token_model.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING keystone.models.token_model [-] Unable to validate token because project 7c1e is disabled
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR keystonemiddleware [-] Unable to validate token: timed out'

  - id: keystone.authtoken-refused
    severity: critical
    layer: identity
    title: Keystone refuses the account with which a service checks tokens
    pattern: '/Unable to validate token: Identity server rejected authorization/'
    hints: ['validate token: Identity server rejected']
    instead: [keystone.cannot-validate]
    says: Keystone refuses the account in [keystone_authtoken] of a service
    ends: silence
    symptom: This service answers 503, "The Keystone service is temporarily unavailable". Keystone itself answers.
    meaning: In `[keystone_authtoken]` of the service that wrote the line, the password, user, project or domain is wrong; or the user has no role on that project. If it fails only at times, the fernet keys of the controllers differ.
    now:
      - 'With the values of that section: `openstack token issue`'
      - '`openstack role assignment list --names --user NAME`; none: `openstack role add --project service --user NAME admin`'
      - Correct the section and restart the service
    prevent: Rotate in Keystone and in all files in one step.
    source: measured on OpenStack 2025.1, with a wrong password and with a missing role
    matches:
      - '2026-11-21 04:11:31.611 22077 CRITICAL keystonemiddleware.auth_token [-] Unable to validate token: Identity server rejected authorization necessary to fetch token data: keystonemiddleware.auth_token._exceptions.ServiceError: Identity server rejected authorization necessary to fetch token data'
    nearMisses:
      - "2026-11-21 04:12:04.699 22594 CRITICAL keystonemiddleware.auth_token [-] Unable to validate token: Unable to establish connection to http://10.10.10.10:5000/v3/auth/tokens: ('Connection aborted.', RemoteDisconnected('Remote end closed connection without response')): keystoneauth1.exceptions.connection.ConnectFailure: Unable to establish connection to http://10.10.10.10:5000/v3/auth/tokens: ('Connection aborted.', RemoteDisconnected('Remote end closed connection without response'))"
