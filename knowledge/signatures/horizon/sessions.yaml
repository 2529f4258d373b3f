# Sessions, cookies and CSRF checks of Horizon.

signatures:
  - id: horizon.no-session
    severity: critical
    layer: service
    title: A Django site cannot keep sessions
    pattern: /Unable to create a new session key\b/
    hints: [Unable to create a new session key]
    says: Django cannot keep sessions in its cache
    symptom: Nobody can log in to it.
    meaning: The cache, mostly memcached, is down or listens to another address than CACHES names; a firewall or SELinux stops the connection; or the Python client for it is missing.
    now:
      - '`LOCATION` of CACHES in local_settings.py against `-l` in /etc/memcached.conf; `nc -vz HOST 11211`'
      - '`apt install python3-memcache` (or python3-pymemcache, as BACKEND names it)'
      - 'Django 4.1 and later: BACKEND must be `django.core.cache.backends.memcached.PyMemcacheCache`'
    prevent: All caches in LOCATION, one for each controller.
    source: 'Django: django/contrib/sessions/backends/cache.py'
    audit: [MC04]
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] RuntimeError: Unable to create a new session key. It is likely that the cache is unavailable.'
      - '2026-11-21T12:03:04.123456789Z RuntimeError: Unable to create a new session key.'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] RuntimeError: something else'

  - id: horizon.session-store
    severity: warning
    layer: service
    title: The place for the sessions of Horizon does not hold them
    pattern: "/Total Cookie size for user_id: |no such table: django_session|django_session' doesn't exist/"
    hints: [Total Cookie size for, django_session]
    says: sessions do not fit the cookie, or lack their table
    symptom: Users are sent back to the log-in page, or get 500.
    meaning: Signed cookies hold 4 kB, less than a large catalog needs. Sessions in a database need `manage.py migrate` first.
    now:
      - '`SESSION_ENGINE = "django.contrib.sessions.backends.cache"`, with memcached in `CACHES`; restart the web server'
    prevent: Keep sessions in memcached.
    source: 'horizon: horizon/middleware/base.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Total Cookie size for user_id: 4c1d is 4410B >= 4093B.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Applying sessions.0001_initial'

  - id: horizon.session-format
    severity: warning
    layer: service
    title: Horizon cannot store a session with this Django
    pattern: '/Token(?: object at \w{1,20}>)? is not JSON serializable|has no attribute ''PickleSerializer''|define a "PickleSerializer"/'
    hints: [is not JSON serializable, PickleSerializer]
    says: Horizon cannot store a session with this Django
    symptom: The log-in ends with 500.
    meaning: The session holds objects. Django 5 has no PickleSerializer, so it is too new for this Horizon; or `SESSION_SERIALIZER` was set to JSON.
    now:
      - Remove `SESSION_SERIALIZER`; install the Django that the constraints of your release name
    prevent: Install with the constraints of your release.
    source: 'horizon: openstack_dashboard/settings.py; django: contrib/sessions/serializers.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TypeError: Object of type Token is not JSON serializable'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AttributeError: module 'django.contrib.sessions.serializers' has no attribute 'PickleSerializer'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forbidden (CSRF token missing or incorrect.): /auth/login/'

  - id: horizon.cache-backend-gone
    severity: critical
    layer: service
    title: Django cannot load the cache that its settings name
    pattern: /Could not find backend '(?<backend>django[\w.]+Cache)'|memcached['"] (?:has no attribute '|does not define a ")MemcachedCache/
    hints: [attribute 'MemcachedCache', define a "MemcachedCache", Could not find backend 'django]
    says: Django cannot load the cache {backend}
    symptom: Every page ends with 500, after an upgrade or after following an older guide.
    meaning: Django 4.1 dropped `MemcachedCache`; `PyMemcacheCache` takes its place and exists from 3.2 on. Else the name is misspelt, or the Python package that it needs is not installed.
    now:
      - '`BACKEND` in `CACHES` of local_settings.py: `django.core.cache.backends.memcached.PyMemcacheCache`'
      - Install python3-pymemcache; restart the web server
    prevent: Keep own settings in local_settings.d, and read them over at each upgrade.
    source: 'Django: django/core/cache/__init__.py; seen with Horizon 25.3'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: module 'django.core.cache.backends.memcached' has no attribute 'MemcachedCache'"
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] django.core.cache.backends.base.InvalidCacheBackendError: Could not find backend ''django.core.cache.backends.memcached.MemcachedCache'': Module "django.core.cache.backends.memcached" does not define a "MemcachedCache" attribute/class'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Could not find backend stanza lvm in configuration.

  - id: horizon.domains-with-cookies
    severity: warning
    layer: service
    title: Horizon cannot keep the token for a domain
    pattern: /Using signed cookies as SESSION_ENGINE with/
    hints: [Using signed cookies as SESSION_ENGINE with]
    says: Horizon cannot keep the token for a domain
    symptom: Administrators of a domain cannot manage its users.
    meaning: A second token does not fit into a cookie.
    now:
      - '`SESSION_ENGINE = "django.contrib.sessions.backends.cache"`, with memcached in `CACHES`; restart Apache'
    prevent: Keep sessions in memcached.
    source: 'horizon: openstack_auth/backend.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Using signed cookies as SESSION_ENGINE with OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT is enabled.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Project switch failed for user "anna".

  - id: horizon.cookie-missing
    severity: warning
    layer: service
    title: The browser does not send the cookie of the dashboard back
    pattern: /CSRF cookie not set|CSRF verification failed\. Request aborted/
    hints: [CSRF cookie not set, CSRF verification failed]
    says: a form is refused for its cookie
    symptom: Log-in ends with 403.
    meaning: '`CSRF_COOKIE_SECURE` is on and the page is opened by http. Or a proxy ends TLS and Horizon does not know. Scanners cause single lines.'
    now:
      - Open it by https; behind a proxy set `SECURE_PROXY_SSL_HEADER = ('HTTP_X_FORWARDED_PROTO', 'https')` and `CSRF_TRUSTED_ORIGINS`
      - 'Without TLS, in a test cloud: `CSRF_COOKIE_SECURE = False` and `SESSION_COOKIE_SECURE = False`; restart Apache'
    prevent: The proxy sends X-Forwarded-Proto and redirects http.
    source: 'Django 3.2: middleware/csrf.py'
    atLeast: 3
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Forbidden (CSRF cookie not set.): /auth/login/'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] CSRF cookie set

  - id: horizon.cookies-lost
    severity: warning
    layer: service
    title: Horizon refuses a form, mostly for want of its cookie
    pattern: /Cookies may be turned off\. Make sure cookies are enabled/
    hints: [Cookies may be turned off. Make sure cookies are enabled]
    says: a form of Horizon fails the check against forgery
    symptom: The log-in page comes again.
    meaning: 'Horizon adds these words to every failed CSRF check; the reason stands behind `csrf_failure=` in the address bar, and in its log. "CSRF cookie not set": `CSRF_COOKIE_SECURE` is on and the page is opened by http. "Origin" or "Referer checking failed": a proxy changes scheme, name or port.'
    now:
      - Open it by https, or for plain http set `CSRF_COOKIE_SECURE` and `SESSION_COOKIE_SECURE` to `False`; restart Apache
      - 'Behind a proxy: `CSRF_TRUSTED_ORIGINS = ["https://NAME"]` (before Django 4 without the scheme)'
    prevent: Send http on to https.
    source: 'horizon: openstack_auth/views.py, openstack_dashboard/views.py; seen with Horizon 25.3'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cookies may be turned off. Make sure cookies are enabled and try again.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unauthorized. Please try logging in again.

  - id: horizon.form-token-stale
    severity: info
    layer: service
    title: A form comes with a token that does not fit its cookie
    pattern: '/CSRF token (?:missing(?: or incorrect)?\.|from POST incorrect)/'
    hints: [CSRF token missing, CSRF token from POST]
    says: a form comes with a token that does not fit its cookie
    symptom: The form ends with 403, or on the log-in page.
    meaning: The page is older than the last log-in, a proxy caches it, or another site under this name sets the same cookie. If only uploads fail, the file was cut off or the temporary directory is full. A script must send `csrfmiddlewaretoken`.
    now:
      - Delete the cookies of the site and load the page anew; do not cache the dashboard; give a second site another `CSRF_COOKIE_NAME`
      - 'Uploads: `df -h /tmp`; set `FILE_UPLOAD_TEMP_DIR` to a larger disk'
    prevent: Use the APIs for scripts.
    source: 'django: middleware/csrf.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forbidden (CSRF token missing or incorrect.): /auth/login/'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] django.template.base.TemplateSyntaxError: 'compress' is not a registered tag library."

  - id: horizon.origin-refused
    severity: warning
    layer: service
    title: Horizon or another Django site takes its own form for a forged one
    pattern: /(?:Origin|Referer) checking failed - (?<origin>https?:\/\/\S+) does not match any trusted origins/
    hints: [does not match any trusted origins]
    says: Django does not trust forms from {origin}
    symptom: The log-in page is shown; sending it brings it back with an error, or ends with 403, "CSRF verification failed".
    meaning: A proxy ends TLS or changes name or port, so the site believes it has another address than the browser uses. Django 4 compares the scheme too.
    now:
      - 'local_settings.py: `CSRF_TRUSTED_ORIGINS = ["https://NAME"]` (before Django 4 without the scheme)'
      - '`SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")` if the proxy always sets that header; restart the web server'
    prevent: The proxy passes on Host and sets X-Forwarded-Proto.
    source: 'Django: django/middleware/csrf.py'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] Forbidden (Origin checking failed - https://cloud.example.org does not match any trusted origins.): /auth/login/'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] Forbidden (Referer checking failed - no Referer.): /auth/login/'

  - id: horizon.referer-missing
    severity: warning
    layer: service
    title: A form comes without the page it was sent from
    pattern: /Referer checking failed - no Referer|Referer is insecure while host is secure/
    hints: [Referer checking failed - no Referer, Referer is insecure while host is secure]
    says: a form comes without the page it was sent from
    symptom: The log-in page comes again, with an error.
    meaning: 'Over https Django wants the header Referer. A proxy or the browser sets `Referrer-Policy: no-referrer`, or a script does not send it; or Horizon is told https while the browser uses http.'
    now:
      - 'Set `Referrer-Policy: same-origin`; send X-Forwarded-Proto https only for requests that came by TLS'
    prevent: Try the log-in after each change of headers.
    source: 'django: django/middleware/csrf.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forbidden (Referer checking failed - no Referer.): /auth/login/'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RequestDataTooBig: Request body exceeded settings.DATA_UPLOAD_MAX_MEMORY_SIZE.'
