# Horizon logging users in at Keystone.

signatures:
  - id: horizon.log-in-failed
    severity: info
    layer: identity
    title: The dashboard could not log a user in
    pattern: /Login failed for user \\?"(?<user>[^"\\]{1,80})\\?"/
    hints: [Login failed for user ", Login failed for user \"]
    says: the log-in of {user} fails
    symptom: '"Invalid credentials", or another error on the log-in page.'
    meaning: 'A wrong password or domain, or a user without a project. If nobody gets in: `OPENSTACK_KEYSTONE_URL` lacks :5000 or /v3, or `OPENSTACK_KEYSTONE_DEFAULT_DOMAIN` is not that of the users.'
    now:
      - '`openstack token issue` with the same user; `curl` that URL from this host; read keystone.log at this second'
      - 'local_settings.py: `OPENSTACK_KEYSTONE_URL = "http://HOST:5000/v3"`; for users of other domains `OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT = True`'
      - 'If `curl` works and Keystone logs nothing, with SELinux: `setsebool -P httpd_can_network_connect on`'
    prevent: Offer the domains in a list on the log-in page.
    source: 'horizon: openstack_auth/forms.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Login failed for user "admin" using domain "default", remote address 10.0.0.4.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ldap.CONFIDENTIALITY_REQUIRED: {'desc': 'Confidentiality required'}"

  - id: horizon.cannot-log-in
    severity: warning
    layer: identity
    title: The dashboard cannot log users in at Keystone
    pattern: /Unable to establish connection to keystone endpoint|An error occurred authenticating\. Please try again later|Unable to retrieve authorized projects/
    hints: [connection to keystone endpoint, error occurred authenticating, retrieve authorized projects]
    says: Horizon gets no log-in from Keystone
    symptom: The log-in page shows an error, also for the right password.
    meaning: '`OPENSTACK_KEYSTONE_URL` is wrong: it lacks :5000, has /identity or /v2.0 from a guide, or names a host that the web server cannot resolve or trust. Else SELinux forbids Apache to connect, or the user has no project.'
    now:
      - 'From the host of Horizon: `curl -i http://VIP:5000/v3`; put that into local_settings.py, and restart Apache'
      - 'TLS: `OPENSTACK_SSL_CACERT`. SELinux: `setsebool -P httpd_can_network_connect on`'
    prevent: The same address as in the catalog.
    source: 'horizon: openstack_auth/plugin/base.py'
    audit: [HZ06]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Unable to establish connection to keystone endpoint.
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] An error occurred authenticating. Please try again later.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Login successful for user "ann"

  - id: horizon.no-log-in-plugin
    severity: warning
    layer: service
    title: Horizon has no way to log in with these fields
    pattern: /No authentication backend could be determined/
    hints: [No authentication backend could be determined]
    says: Horizon has no way to log in with these fields
    symptom: The log-in page shows an error.
    meaning: With single sign-on no token came back, or `AUTHENTICATION_PLUGINS` was replaced by a list that lacks the plugin for passwords or tokens.
    now:
      - Remove `AUTHENTICATION_PLUGINS` from local_settings.py, or add to its default; restart Apache
    prevent: Change only the settings that you need.
    source: 'horizon: openstack_auth/backend.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No authentication backend could be determined to handle the provided credentials.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The authentication token issued by the Identity service has expired.

  - id: horizon.keystone-on-port-80
    severity: warning
    layer: service
    title: Keystone is asked at the address that only DevStack has
    pattern: '/Not Found: \/identity\/v3|Unable to establish connection to http:\/\/[\w.-]{1,80}\/identity\/v3/'
    hints: ['Not Found: /identity/v3', Unable to establish connection to]
    says: nothing answers at /identity on port 80
    symptom: Nobody can log in at the dashboard.
    meaning: 'The example local_settings.py has the address of DevStack. Keystone from packages listens on port 5000. In DevStack itself: Apache is down, or `HOST_IP` has changed.'
    now:
      - '`OPENSTACK_KEYSTONE_URL = "http://%s:5000/v3" % OPENSTACK_HOST`; restart the web server'
    prevent: Copy the address from the openrc.
    source: Horizon 2025.1, run with its shipped settings
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Not Found: /identity/v3/auth/tokens'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: POST /identity/v3/auth/tokens 201'

  - id: horizon.keystone-v2-named
    severity: warning
    layer: service
    title: Horizon is sent to version 2.0 of Keystone and told to speak 3
    pattern: /points to a v2\.0 Keystone endpoint, but v3 is specified/
    hints: [points to a v2.0 Keystone endpoint]
    says: Horizon is given an address of Keystone that ends in v2.0
    symptom: The log-in may work, and pages of identity fail.
    meaning: '`OPENSTACK_KEYSTONE_URL`, or the endpoint of identity in the catalog, ends in /v2.0. Horizon tries /v3 in its place.'
    now:
      - Write `OPENSTACK_KEYSTONE_URL = "http://HOST:5000/v3"`; `openstack endpoint list --service identity`; restart the web server
    prevent: One version in settings and catalog.
    source: 'horizon: openstack_auth/backend.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The OPENSTACK_KEYSTONE_URL setting points to a v2.0 Keystone endpoint, but v3 is specified as the API version to use by Horizon.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Using v3 endpoint for authentication.

  - id: horizon.token-expired-at-once
    severity: warning
    layer: service
    title: Horizon takes a new token for expired
    pattern: /The authentication token issued by the Identity service has expired/
    hints: [The authentication token issued by the Identity service has expired]
    says: Horizon takes a new token for expired
    symptom: Nobody can log in.
    meaning: The clocks of Horizon’s host and Keystone’s differ by more than the life of a token.
    now:
      - '`date -u` on both; `chronyc tracking`; check `[token] expiration` of Keystone'
    prevent: Give all hosts the same time servers.
    source: 'horizon: openstack_auth/backend.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The authentication token issued by the Identity service has expired.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No policy rules for service 'identity' in /etc/openstack-dashboard/keystone_policy.json

  - id: horizon.logged-out
    severity: info
    layer: service
    title: A service refuses the token of the dashboard
    pattern: /Unauthorized\. Please try logging in again/
    hints: [Unauthorized. Please try logging in again]
    says: a service refuses the token of the dashboard
    symptom: One page logs the user out, or shows this each time.
    meaning: 'If a new log-in does not help, the service behind that page cannot check tokens: its `[keystone_authtoken]` is wrong. Or the controllers have different fernet keys or clocks.'
    now:
      - Try the same with `openstack`; the log of that service says why it refuses
      - Check its password and `auth_url`, and that its user has its role in the project service; restart it
      - '`date -u` and `sha256sum /etc/keystone/fernet-keys/*` on all controllers'
    prevent: Keep the fernet keys equal on all controllers.
    source: 'horizon: horizon/exceptions.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unauthorized. Please try logging in again.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forbidden (Referer checking failed - no Referer.): /auth/login/'

  - id: horizon.project-switch
    severity: warning
    layer: service
    title: Horizon cannot switch to a project
    pattern: /Project switch failed for user/
    hints: [Project switch failed for user]
    says: Horizon cannot switch to a project
    symptom: The user stays in the old project, or is logged out.
    meaning: The user has no role there any more, or the project is disabled. Or Horizon cannot reach the endpoint of Keystone that the catalog names.
    now:
      - '`openstack role assignment list --names --user USER`; `curl` the endpoints of Keystone from the host of Horizon'
    prevent: Make the internal endpoints reachable from Horizon.
    source: 'horizon: openstack_auth/views.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Project switch failed for user "anna".
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No regions can be found in the service catalog.

  - id: horizon.default-role-missing
    severity: warning
    layer: service
    title: The default role of Horizon is not in Keystone
    pattern: /Could not find default role \\?"(?<role>[^"\\]+)\\?" in Keystone/
    hints: [Could not find default role]
    says: Keystone has no role {role}
    symptom: Creating a project or changing its members fails in Horizon; the command line works.
    meaning: '`OPENSTACK_KEYSTONE_DEFAULT_ROLE` says `user` or `_member_`, as older guides do; Keystone makes `member`.'
    now:
      - '`openstack role list`; in local_settings.py `OPENSTACK_KEYSTONE_DEFAULT_ROLE = "member"`; restart the web server'
    prevent: Use the roles that Keystone makes.
    source: 'horizon: openstack_dashboard/dashboards/identity/projects/workflows.py'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] horizon.exceptions.NotFound: Could not find default role "_member_" in Keystone'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Could not find role: member. (HTTP 404)'
