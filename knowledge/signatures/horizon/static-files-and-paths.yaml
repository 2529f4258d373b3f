# Serving Horizon: host name, web root, style sheets, scripts and translations.

signatures:
  - id: horizon.host-refused
    severity: warning
    layer: service
    title: Horizon or another Django site does not allow the name that browsers use
    pattern: '/Invalid HTTP_HOST header: ''(?<name>[^'']+)''|DisallowedHost|You must set settings\.ALLOWED_HOSTS if DEBUG is False/'
    hints: [must set settings.ALLOWED_HOSTS, Invalid HTTP_HOST header, DisallowedHost]
    vague: true
    says: Django refuses requests for {name}
    symptom: The dashboard answers "Bad Request (400)".
    meaning: Django answers only to names in ALLOWED_HOSTS. A name that is none of yours comes from a scanner or a health check.
    now:
      - "`ALLOWED_HOSTS = ['NAME', 'VIP']` in local_settings.py (or `['*']` behind a proxy); reload Apache"
    prevent: The name that users type and the floating address, on all controllers.
    source: 'Django manual: ALLOWED_HOSTS; Horizon manual: Deployment'
    matches:
      - "[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] Invalid HTTP_HOST header: 'cloud.test'. You may need to add 'cloud.test' to ALLOWED_HOSTS."
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] CommandError: You must set settings.ALLOWED_HOSTS if DEBUG is False.'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] HTTP_HOST is cloud.test'

  - id: horizon.page-not-served
    severity: warning
    layer: service
    title: Apache does not serve the dashboard at this path
    pattern: '/The requested URL \/(?:dashboard|horizon|auth\/login)\/? was not found|permission to access \/(?:dashboard|horizon)\b|File does not exist: \/var\/www\/(?:html\/)?(?:dashboard|horizon)\b|Not Found: \/(?:dashboard\/|horizon\/)?static\//'
    hints:
      - URL /dashboard
      - URL /horizon
      - URL /auth/login
      - access /dashboard
      - access /horizon
      - 'exist: /var/www/'
      - 'Not Found: /static'
      - 'Not Found: /dashboard/static'
      - 'Not Found: /horizon/static'
    vague: true
    says: the dashboard or its style sheets are not found
    symptom: 404 or 403, or a page without styles.
    meaning: It lies at /horizon on Ubuntu and at /dashboard on RHEL and in DevStack. Else its file for Apache is not enabled, or `WEBROOT` differs from `WSGIScriptAlias` and from the `Alias` for static.
    now:
      - '`grep -R Alias /etc/apache2/*-enabled /etc/httpd/conf.d`; Ubuntu: `a2enconf openstack-dashboard`; set `WEBROOT` to that path; restart Apache'
      - 'Sent to /auth/login/, or no styles, on RHEL: `WEBROOT = "/dashboard/"` in /etc/openstack-dashboard/local_settings'
    prevent: Change both paths together.
    source: 'horizon: doc/source/install'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The requested URL /dashboard was not found on this server.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: The requested URL /auth/login/ was not found on this server.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: GET /dashboard 302'

  - id: horizon.web-root
    severity: warning
    layer: service
    title: The dashboard lies under another path than it thinks
    pattern: '/(?:Not Found: |The requested URL )\/(?:dashboard\/|horizon\/)?auth\/login\/?(?: was not found|$)/'
    hints:
      - 'Not Found: /auth/login'
      - 'Not Found: /dashboard/auth'
      - 'Not Found: /horizon/auth'
      - auth/login/ was not found
    says: the log-in page is not found
    symptom: The browser is sent to /auth/login/ and gets 404; pages have no styles.
    meaning: '`WEBROOT` differs from the path of `WSGIScriptAlias` in Apache: /dashboard/ on RHEL, /horizon/ on Ubuntu.'
    now:
      - "`WEBROOT = '/dashboard/'` in local_settings, as Apache has it; restart Apache"
    prevent: Change WEBROOT and the aliases together.
    source: 'horizon: openstack_dashboard/settings.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Not Found: /auth/login/'
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] The requested URL /auth/login/ was not found on this server.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Not Found: /favicon.ico'

  - id: horizon.static-files
    severity: critical
    layer: service
    title: The compressed style sheets or scripts of a Django site are not found
    pattern: /OfflineGenerationError|You have offline compression enabled but key|UncompressableFileError/
    hints: [UncompressableFileError, OfflineGenerationError, You have offline compression enabled]
    says: Django does not find compressed style sheets or scripts
    symptom: Its pages answer 500.
    meaning: '`collectstatic` and `compress` were not run, or not on this host, after an upgrade or a change of a theme, a plugin or `WEBROOT`. Or the web server may not read what they made.'
    now:
      - '`python3 manage.py collectstatic --noinput && python3 manage.py compress --force` as the user of Horizon; reload Apache'
      - 'It stays: restart memcached, which keeps the old names; or `COMPRESS_OFFLINE = False` in local_settings.py'
    prevent: Both commands after every upgrade, on all controllers.
    source: 'Horizon manual: Static assets; django-compressor: Offline compression'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] UncompressableFileError: 'horizon/lib/a.js' could not be found in the COMPRESS_ROOT"
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] compressor.exceptions.OfflineGenerationError: You have offline compression enabled but key "3f" is missing'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] Compressed 3 blocks from 100 templates'

  - id: horizon.style-compiler
    severity: warning
    layer: service
    title: The style sheets of Horizon cannot be built
    pattern: '/(?:lessc|django_pyscss|\bnode(?:js)?)''?: (?:command )?not found|CommandError: An error occurred during rendering|FilterError: |Couldn''t find anything to import: /'
    hints: ['lessc: ', occurred during rendering, 'FilterError: ', find anything to import]
    says: the style sheets of Horizon cannot be built
    symptom: Pages end with 500, or have no styles.
    meaning: '`collectstatic` did not run before `compress`, or a theme or an XStatic package is missing, often a theme left over from the release before. Releases up to 2013 need node and lessc.'
    now:
      - 'As the user of Horizon: `manage.py collectstatic --noinput`, then `manage.py compress --force`; install what the message names'
      - Take themes that are not installed out of `AVAILABLE_THEMES`, and set `DEFAULT_THEME = "default"`
    prevent: Run both after each upgrade.
    source: 'compressor: management/commands/compress.py'
    instead: [system.program-missing]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CommandError: An error occurred during rendering /usr/share/openstack-dashboard/templates/base.html: /bin/sh: 1: lessc: not found'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] django.core.exceptions.SuspiciousFileOperation: The joined path (/usr/share/fonts) is located outside of the base path component (/var/lib/static)'

  - id: horizon.static-outside
    severity: warning
    layer: service
    title: A static file of Horizon lies outside its directory
    pattern: /is located outside of the base path component/
    hints: [is located outside of the base path component]
    says: a static file of Horizon lies outside its directory
    symptom: '`compress` or `collectstatic` fails, or pages end with 500.'
    meaning: A theme imports by a path that leaves `STATIC_ROOT`, or the XStatic packages of pip and of the distribution are mixed. Single lines with `..` come from scanners.
    now:
      - Try with `DEFAULT_THEME = "default"`; `pip list -v | grep -i xstatic` shows where each comes from
    prevent: Install Horizon from one source.
    source: 'django: django/utils/_os.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] django.core.exceptions.SuspiciousFileOperation: The joined path (/usr/share/fonts) is located outside of the base path component (/var/lib/static)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: No module named xstatic.pkg.angular_fileupload'

  - id: horizon.xstatic-missing
    severity: warning
    layer: service
    title: A package with scripts of Horizon is missing
    pattern: /No module named '?xstatic\b/
    hints: [No module named]
    says: a package with scripts of Horizon is missing
    symptom: Horizon does not start.
    meaning: Its JavaScript comes as Python packages named XStatic-…. One is not installed, or pip put another `xstatic` in front of that of the distribution.
    now:
      - Install it the way Horizon was installed; then `manage.py collectstatic --noinput` and `manage.py compress --force`
    prevent: Install Horizon from one source.
    source: 'horizon: openstack_dashboard/utils/settings.py'
    instead: [service.module-missing]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: No module named xstatic.pkg.angular_fileupload'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CommandError: Can't find msgfmt. Make sure you have GNU gettext tools 0.15 or newer installed."

  - id: horizon.scripts-not-loaded
    severity: warning
    layer: service
    title: The scripts of the dashboard do not load in the browser
    pattern: /Failed to instantiate module horizon\.|\$injector[:/]modulerr\S{0,80}horizon\.app|Module 'horizon\.[\w.-]{1,80}' is not available/
    hints: [Module 'horizon., instantiate module horizon., horizon.app]
    says: the browser cannot start the scripts of Horizon
    symptom: Panels stay empty, and buttons do nothing.
    meaning: 'Likely the static files were not built anew after an upgrade or a change of plugins, or a plugin is of another release. Or the browser does not get them: `WEBROOT` and the `Alias` for static differ.'
    now:
      - '`manage.py collectstatic --noinput; manage.py compress --force`; restart the web server; reload the page without its cache'
      - 'The console of the browser: which file ends with 404?'
    prevent: Both commands after every upgrade, on all controllers.
    source: 'Horizon manual: Static assets'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: [$injector:modulerr] Failed to instantiate module horizon.app due to:'
      - "2026-11-21T12:03:04.123456789Z Error: [$injector:nomod] Module 'horizon.app' is not available!"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] loaded module horizon.app

  - id: horizon.gettext-missing
    severity: warning
    layer: service
    title: The translations of Horizon cannot be built
    pattern: /Can't find msgfmt/
    hints: [Can't find msgfmt]
    says: the translations of Horizon cannot be built
    symptom: '`compilemessages`, and with it an installation, stops.'
    meaning: The tools of gettext are not installed.
    now:
      - '`apt install gettext` or `dnf install gettext`'
    prevent: Install the packages of bindep.txt first.
    source: 'django: core/management/commands/compilemessages.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CommandError: Can't find msgfmt. Make sure you have GNU gettext tools 0.15 or newer installed."
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NoReverseMatch: Reverse for 'index' with arguments '()' and keyword arguments '{}' not found."
