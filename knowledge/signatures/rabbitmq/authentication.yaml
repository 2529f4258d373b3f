# Log-ins to RabbitMQ and the back ends that check them.

signatures:
  - id: rabbitmq.access-refused
    severity: critical
    layer: messaging
    title: RabbitMQ refuses a login
    pattern: '/ACCESS_REFUSED(?! - (?:\w+ )?access to | - (?:(?:exchange|queue) (?:name )?''|operation not))|(?<!HTTP access denied: |^|authenticate user "[^"]{1,80}"\s{1,4})user ''(?<user>[^'']*)'' - invalid credentials|login refused: invalid credentials|Login was refused using authentication mechanism/'
    hints: [Login was refused using, ACCESS_REFUSED, invalid credentials]
    instead: [messaging.unreachable]
    says: RabbitMQ refuses a login
    symptom: This client cannot use RabbitMQ; if it is a service, it is down.
    meaning: 'The password is wrong (in OpenStack: transport_url); or the client is `guest`, who may log in from localhost only; or the user or vhost is missing. It was never made, or is gone: after a reset, after the host got another name (the node then starts with an empty database), or because default_user counts only at the first start and not with load_definitions.'
    now:
      - '`rabbitmqctl list_users; rabbitmqctl list_permissions -p /`'
      - '`rabbitmqctl authenticate_user USER` (asks for the password)'
      - 'The account is missing: `rabbitmqctl add_user USER PASSWORD; rabbitmqctl set_permissions USER ".*" ".*" ".*"`'
      - 'The password differs: `rabbitmqctl change_password USER PASSWORD`. In transport_url write @, / and # of a password as %40, %2F and %23. Nova has the URL in its cells too (`nova-manage cell_v2 update_cell`)'
    prevent: Definitions imported at boot.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Login was refused using authentication mechanism PLAIN.'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> PLAIN login refused: user 'nova' - invalid credentials"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] amqp.exceptions.AccessRefused: (0, 0): (403) ACCESS_REFUSED - Login was refused'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z user 'openstack' - invalid credentials
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ACCESS_REFUSED - queue 'a' in vhost '/' in exclusive use
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> HTTP access denied: user 'watch' - invalid credentials"
      - 'Nov 21 12:03:04 ctl2 sh[812]: ldap_bind: invalid credentials'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> user 'nova' authenticated

  - id: rabbitmq.client-log-in
    severity: warning
    layer: messaging
    title: A client library is turned away at the log-in
    pattern: /ProbableAuthenticationError|PossibleAuthenticationFailureException|username or password not allowed|403 \(ACCESS-REFUSED\)/
    hints:
      - ProbableAuthenticationError
      - PossibleAuthenticationFailureException
      - username or password not allowed
      - 403 (ACCESS-REFUSED)
    says: a client library is turned away at the log-in
    symptom: The client does not connect.
    meaning: Most often it is guest, the default of the libraries, who may log in from localhost only. Otherwise the password is wrong or has signs that a URL must encode, or the user is gone since the broker got another host name. RABBITMQ_DEFAULT_USER and default_user count only at the first start, with an empty data directory.
    now:
      - The log of the broker at this second names the reason; `rabbitmqctl list_users; rabbitmqctl authenticate_user NAME PASSWORD`
      - '`rabbitmqctl add_user NAME PASSWORD; rabbitmqctl set_permissions -p / NAME ".*" ".*" ".*"`, and give the client that user'
    prevent: Try clients against a broker of the same release.
    source: 'pika: exceptions.py; amqp091-go: types.go; the manual of RabbitMQ: Access Control'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pika.exceptions.ProbableAuthenticationError
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pika.exceptions.ChannelClosed

  - id: rabbitmq.guest-remote
    severity: critical
    layer: messaging
    title: A client on another host logs in to RabbitMQ as guest or another local user
    pattern: /user '(?<user>[^']{1,60})' can only connect via localhost/
    hints: [can only connect via localhost]
    says: RabbitMQ lets {user} in from its own host only
    symptom: This client cannot use RabbitMQ.
    meaning: Since RabbitMQ 3.3 guest, and whoever else is in `loopback_users`, is for the host itself; a client that names no user is guest. `loopback_users = none` in rabbitmq.conf lifts it for all.
    now:
      - "`rabbitmqctl add_user openstack PASSWORD; rabbitmqctl set_permissions openstack '.*' '.*' '.*'`"
      - '`transport_url = rabbit://openstack:PASSWORD@HOST:5672/` in the service'
    prevent: Delete guest.
    source: 'RabbitMQ manual: Access control, loopback_users'
    audit: [MQ23]
    matches:
      - "2026-11-21 12:03:04.123 [error] <0.1.0> PLAIN login refused: user 'guest' can only connect via localhost"
    nearMisses:
      - "2026-11-21 12:03:04.123 [info] <0.1.0> connection <0.1.0>: user 'guest' authenticated"

  - id: rabbitmq.other-protocol-log-in
    severity: warning
    layer: messaging
    title: RabbitMQ refuses a client of MQTT or STOMP
    pattern: '/MQTT login failed|STOMP login failed|MQTT connection failed: access refused/'
    hints: [MQTT login failed, STOMP login failed, 'MQTT connection failed: access refused']
    says: RabbitMQ refuses a client of MQTT or STOMP
    symptom: The client is cut off.
    meaning: The password is wrong, the user has no permissions in the virtual host, or it sends none and so is guest, who may come from localhost only. STOMP takes the header `host` for the virtual host; MQTT takes `VHOST:USER`.
    now:
      - '`rabbitmqctl authenticate_user USER PASSWORD; rabbitmqctl list_user_permissions USER`; let the client send that user and the virtual host'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.1: rabbit_mqtt_processor.erl, rabbit_stomp_processor.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> STOMP login failed for user 'web'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> accepting MQTT connection <0.1.0>

  - id: rabbitmq.log-in-method
    severity: warning
    layer: messaging
    title: Client and RabbitMQ have no way to log in in common
    pattern: "/Couldn't find appropriate auth mechanism|unknown authentication mechanism '(?<way>[^']{1,30})'|EXTERNAL login refused: /"
    hints: [find appropriate auth mechanism, unknown authentication mechanism, EXTERNAL login refused]
    says: RabbitMQ does not take this way to log in ({way})
    symptom: The service cannot connect.
    meaning: '`auth_mechanisms` of the broker lacks what the client uses: oslo.messaging takes AMQPLAIN. EXTERNAL needs the plugin rabbitmq_auth_mechanism_ssl, `verify_peer`, a client certificate, and an account with the name in it.'
    now:
      - List `auth_mechanisms.1 = PLAIN` and `auth_mechanisms.2 = AMQPLAIN` too, or set `rabbit_login_method` in [oslo_messaging_rabbit]
    prevent: 'A list in rabbitmq.conf replaces the default: name all ways.'
    source: 'RabbitMQ: rabbit_reader.erl; py-amqp: connection.py'
    matches:
      - "2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] Couldn't find appropriate auth mechanism (can offer: AMQPLAIN; available: EXTERNAL)"
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> EXTERNAL login refused: no peer certificate'
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PLAIN login refused: user 'nova' - invalid credentials"

  - id: rabbitmq.password-test-fails
    severity: warning
    layer: messaging
    title: rabbitmqctl authenticate_user is given a wrong password
    pattern: '/^Error: failed to authenticate user "|^user ''[^'']{1,80}'' - invalid credentials$/'
    hints: ['Error: failed to authenticate user', "' - invalid credentials"]
    says: RabbitMQ does not take this user with this password
    symptom: A client with this password is refused too.
    meaning: The password is another one, the user does not exist, or the shell changed a $ or ! in it.
    now:
      - '`rabbitmqctl list_users`'
      - "`rabbitmqctl change_password USER 'PASSWORD'`, if no client uses the old one"
    prevent: Put passwords into single quotes.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: failed to authenticate user "openstack"'
      - 2026-11-21T12:03:04.123456789Z user 'openstack' - invalid credentials
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z PLAIN login refused: user 'openstack' - invalid credentials"

  - id: rabbitmq.hash-method-unknown
    severity: warning
    layer: messaging
    title: A user of RabbitMQ has no usable method for its password
    pattern: /\[\{'',hash,/
    hints: ["{'',hash,"]
    says: RabbitMQ cannot check the password of a user
    symptom: Log-ins of this user fail with an internal error.
    meaning: Definitions were imported from another release, and `hashing_algorithm` of the user is empty. The field exists since 3.6.
    now:
      - 'Set the password again: `rabbitmqctl change_password USER`'
    prevent: Import definitions into the release that exported them.
    source: 'moooofly/MarkSomethingDown: RabbitMQ, report of 2016-12-13'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>     [{'',hash,
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {password_hashing_module,rabbit_password_hashing_sha256}

  - id: rabbitmq.hash-module-wrong
    severity: warning
    layer: messaging
    title: password_hashing_module names no module
    pattern: /^\s{0,20}(?<module>sha\d{1,3}|md5|bcrypt):hash\/1$/
    hints: [:hash/1]
    says: RabbitMQ has no module {module} for passwords
    symptom: A new node does not start; on an old one no password can be set.
    meaning: The setting takes the name of a module, not of a method.
    now:
      - Write `password_hashing_module = rabbit_password_hashing_sha256`, or remove the line
    prevent: Run `hastack audit` on the file before a restart.
    source: 'rabbitmq-server: rabbit_password.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ85]
    matches:
      - 2026-11-21T12:03:04.123456789Z     sha256:hash/1
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     rabbit_password:hash/2, line 24

  - id: rabbitmq.ldap-unused
    severity: warning
    layer: messaging
    title: The LDAP plugin of RabbitMQ is not asked
    pattern: /is not in the list of auth_backends/
    hints: [is not in the list of auth_backends]
    says: the LDAP plugin of RabbitMQ is not asked
    symptom: Users of the directory cannot log in.
    meaning: The plugin is enabled, and auth_backends does not name it, or the file that does is not read.
    now:
      - Write `auth_backends.1 = ldap` and `auth_backends.2 = internal` in rabbitmq.conf, and restart
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.1: rabbit_auth_backend_ldap_app.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> LDAP plugin loaded, but rabbit_auth_backend_ldap is not in the list of auth_backends. LDAP auth will not work.
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> auth_backends: [rabbit_auth_backend_ldap]'

  - id: rabbitmq.ldap-fails
    severity: warning
    layer: messaging
    title: RabbitMQ cannot check a user in LDAP
    pattern: '/\bldap_(?:connect|bind|evaluate)_error\b|LDAP (?:connect|bind) error: |Searching for DN for \S{1,100}, got back|no_ldap_servers_defined/'
    hints:
      - ldap_connect_error
      - ldap_bind_error
      - ldap_evaluate_error
      - LDAP connect error
      - LDAP bind error
      - Searching for DN for
      - no_ldap_servers_defined
    says: RabbitMQ cannot check a user in LDAP
    symptom: Users of the directory cannot log in.
    meaning: 'connect: server, port or TLS is wrong; from Erlang 26 on the certificate is verified, which needs a cacertfile. bind: user_dn_pattern gives no DN that the directory knows. A search that finds nothing has the wrong dn_lookup_base or attribute, or may not read.'
    now:
      - Set `auth_ldap.log = true`, and repeat the bind from the log with `ldapwhoami -x -H URL -D DN -W`
      - 'Active Directory: `auth_ldap.dn_lookup_attribute = sAMAccountName`, with an account in `auth_ldap.dn_lookup_bind.user_dn`'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.1: rabbit_auth_backend_ldap.erl; the manual: LDAP Support'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> rabbit_auth_backend_ldap failed authenticating bob: ldap_connect_error'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> LDAP DECISION: login for bob: ok'

  - id: rabbitmq.http-backend-fails
    severity: warning
    layer: messaging
    title: The HTTP service that decides on log-ins refuses or fails
    pattern: /Denied by the backing HTTP service|rabbit_auth_backend_http failed auth/
    hints: [Denied by the backing HTTP service, rabbit_auth_backend_http failed auth]
    says: the HTTP service that decides on log-ins refuses or fails
    symptom: Clients cannot log in.
    meaning: The service must answer with status 200 and the plain word allow. Anything else, JSON or quotes too, is a refusal or an error.
    now:
      - Call `auth_http.user_path` with curl from the broker, with the method of `auth_http.http_method`
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.1: rabbit_auth_backend_http.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PLAIN login refused: Denied by the backing HTTP service'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> user 'a' authenticated and granted access to vhost '/'
