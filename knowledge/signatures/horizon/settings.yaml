# Django settings, the secret key and plugins of Horizon.

signatures:
  - id: horizon.settings-not-named
    severity: warning
    layer: service
    title: Django is run without being told its settings
    pattern: '/Requested settings?(?: \w{1,60})?, but settings are not configured/'
    hints: [but settings are not configured]
    instead: [horizon.settings-refused]
    says: Django is run without being told its settings
    symptom: This command or script fails.
    meaning: '`DJANGO_SETTINGS_MODULE` is not set: django-admin or python was called in place of manage.py.'
    now:
      - Use manage.py of the site, or for Horizon `export DJANGO_SETTINGS_MODULE=openstack_dashboard.settings`
    prevent: Commands through manage.py.
    source: 'Django: conf/__init__.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z django.core.exceptions.ImproperlyConfigured: Requested setting DEBUG, but settings are not configured.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ImproperlyConfigured: The SECRET_KEY setting must not be empty.'

  - id: horizon.no-local-settings
    severity: warning
    layer: service
    title: Horizon or another Django site lacks its settings
    pattern: /No local_settings file found|The SECRET_KEY setting must not be empty/
    hints: [No local_settings file found, The SECRET_KEY setting must not be empty]
    says: Django lacks its local settings or its SECRET_KEY
    symptom: The site does not start. Or, if it is Horizon, it looks for Keystone on its own host.
    meaning: 'SECRET_KEY is not set. In Horizon mostly local_settings.py is missing, its link leads nowhere, the user of Apache may not read it, or an import in it fails: that gives the same message.'
    now:
      - '`ls -lL /usr/share/openstack-dashboard/openstack_dashboard/local/local_settings.py`; from source, copy local_settings.py.example'
      - Try its `import` lines in Python; restart Apache
    prevent: Keep owner and mode when the file is replaced.
    source: 'horizon: openstack_dashboard/settings.py; django: django/conf/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] WARNING:root:No local_settings file found.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The SECRET_KEY setting must not be empty.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CommandError: An error occurred during rendering /usr/share/openstack-dashboard/templates/base.html: /bin/sh: 1: lessc: not found'

  - id: horizon.settings-refused
    severity: warning
    layer: service
    title: Django finds itself set up wrongly
    pattern: '/Incorrect timezone setting: (?<zone>\S{1,60})|ImproperlyConfigured: (?<why>[^\n]{1,160})/'
    hints: [Incorrect timezone setting, 'ImproperlyConfigured: ']
    says: 'Django is set up wrongly: {why}{zone}'
    symptom: Its pages are "Internal Server Error", or a command of it fails.
    meaning: 'The message names a setting, or a module that is not installed. In local_settings.py often `TIME_ZONE` is no name of the time zone database, `SECRET_KEY` is empty, ALLOWED_HOSTS is a text and no list, or the file cannot be read or imported at all. "DATABASES": `SESSION_ENGINE` names the database, and there is none. "labels aren''t unique": a plugin is enabled twice.'
    now:
      - '`python3 /usr/share/openstack-dashboard/manage.py check` as the user of the web server'
      - '`timedatectl list-timezones`'
    prevent: Run that check before Apache is restarted.
    source: 'Django 3.2: conf/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] ValueError: Incorrect timezone setting: Asia/Beijing'
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] DeprecationWarning: The SECRET_KEY setting must not be empty.'

  - id: horizon.django-not-found
    severity: warning
    layer: service
    title: manage.py runs under a Python that has no Django
    pattern: "/ImportError: Couldn't import Django/"
    hints: [Couldn't import Django]
    says: this Python does not find Django
    symptom: The command fails.
    meaning: Django is installed in a virtual environment that is not active, or for another version of Python.
    now:
      - 'Call manage.py with the Python of the site: `python3`, or `VENV/bin/python`; `PYTHON -m django --version` tests it'
    prevent: Name the Python by its whole path in scripts.
    source: 'huataihuang/cloud-atlas-draft: tdd_and_django_first_test'
    instead: [service.module-missing]
    matches:
      - "2026-11-21T12:03:04.123456789Z ImportError: Couldn't import Django. Are you sure it's installed"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Django version 4.2

  - id: horizon.python-name
    severity: warning
    layer: service
    title: A value in the settings of Horizon lacks its quotes
    pattern: '/NameError: name ''(?<name>true|false|controller\w{0,10}|localhost|OPENSTACK_HOST|WEBROOT|TIME_ZONE|UTC|Asia|Europe|America|Default)'' is not defined|Can not exec settings snippet (?<file>\S{1,200})/'
    hints: ["NameError: name '", Can not exec settings snippet]
    says: Python cannot read the settings ({name}{file})
    symptom: Every page ends with 500, or a file of local_settings.d has no effect.
    meaning: 'The settings are Python: texts need quotes, `True` and `False` a capital, and a name must be set above the line that uses it. A file in local_settings.d is read only up to its fault.'
    now:
      - '`OPENSTACK_HOST = "controller"`; `hastack audit /etc/openstack-dashboard`; restart the web server'
    prevent: '`manage.py check` after each change.'
    source: 'horizon: openstack_dashboard/settings.py'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: NameError: name 'controller' is not defined"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: NameError: name 'result' is not defined"

  - id: horizon.null-handler-gone
    severity: critical
    layer: service
    title: The settings name a log handler that Django has dropped
    pattern: /Cannot resolve 'django\.utils\.log\.NullHandler'/
    hints: [django.utils.log.NullHandler]
    instead: [system.program-fault, service.module-missing]
    says: Django has no django.utils.log.NullHandler
    symptom: Every page ends with 500.
    meaning: '`LOGGING` in the settings is of an older release, and was likely kept at an upgrade.'
    now:
      - Write `logging.NullHandler` in local_settings.py; restart the web server
    prevent: Keep own settings in local_settings.d.
    source: 'horizon: openstack_dashboard/local/local_settings.py.example'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Unable to configure handler 'null': Cannot resolve 'django.utils.log.NullHandler': No module named NullHandler"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] handler logging.NullHandler

  - id: horizon.key-file-open
    severity: critical
    layer: service
    title: The file with the secret key of Horizon has a wrong mode
    pattern: /Insecure permissions on key file (?<file>[^\s,]+)|Insecure key file permissions!/
    hints: [Insecure key file permissions, Insecure permissions on key file]
    says: '{file} must have mode 0600'
    symptom: Every page ends with 500.
    meaning: Horizon takes no other mode than 0600. Often a `chmod -R` that was meant to cure another error changed it.
    now:
      - '`chmod 600 FILE`; `chown USER FILE` with the user of WSGIDaemonProcess (horizon or apache); restart the web server'
    prevent: Run manage.py as that user, or set `SECRET_KEY` in the settings.
    source: 'horizon: horizon/utils/secret_key.py; seen with Horizon 25.3'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] FilePermissionError: Insecure key file permissions!'
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] horizon.utils.secret_key.FilePermissionError: Insecure permissions on key file /var/lib/openstack-dashboard/secret_key, should be 0600.'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] Login successful for user "admin" using domain "Default", remote address 10.0.0.9.'

  - id: horizon.key-file-of-root
    severity: critical
    layer: service
    title: Horizon may not read or write its secret key
    pattern: '/Permission denied: u?''(?<file>[^'']{0,160}(?:\.secret_key_store|openstack-dashboard\/[\w.-]{0,60}secret[_-]key)[\w.]{0,10})''|LockFailed: failed to create (?<lock>\S{0,160}openstack_dashboard\/local)\//'
    hints: ['LockFailed: failed to create', secret_key, secret-key]
    says: 'Horizon cannot open or make its secret key: {file}{lock}'
    symptom: Every page ends with 500.
    meaning: 'Mostly manage.py ran as root and made the file or its lock. Or the user of WSGIDaemonProcess cannot write to the directory that `SECRET_KEY` names: point it to a writable one, such as /var/lib/horizon.'
    now:
      - '`grep -r WSGIDaemonProcess /etc/apache2 /etc/httpd`; `chown USER` the file and its directory; the file keeps mode 0600'
      - Or write a fixed `SECRET_KEY` into local_settings.py; restart Apache
    prevent: Run manage.py as the user of Horizon.
    source: 'horizon: horizon/utils/secret_key.py'
    instead: [service.file-denied]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IOError: [Errno 13] Permission denied: '/var/lib/openstack-dashboard/secret_key'"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: [Errno 13] Permission denied: '/tmp/.secret_key_store'"
      - '2026-11-21T12:03:04.123456789Z LockFailed: failed to create /usr/lib/python2.7/openstack_dashboard/local/ctl2.2217'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] WARNING:root:No local_settings file found.
      - '2026-11-21T12:03:04.123456789Z LockFailed: failed to create /tmp/x'

  - id: horizon.plugin-unfit
    severity: warning
    layer: service
    title: A plugin or theme of Horizon is half installed
    pattern: '/(?:Dashboard|Panel) with slug "(?<slug>[\w-]{1,40})" is not registered|Could not process panel (?<panel>[\w-]{1,40})|NoReverseMatch: u?''[\w-]{1,40}'' is not a registered namespace|TemplateDoesNotExist: (?<file>\S{1,120})|Couldn''t find anything to import: /'
    hints:
      - with slug "
      - Could not process panel
      - not a registered namespace
      - TemplateDoesNotExist
      - find anything to import
    says: Horizon misses a part ({slug}{panel}{file})
    symptom: '"Something went wrong", or a panel is missing.'
    meaning: A file in enabled/, `DEFAULT_THEME` or an old local_settings.py names a plugin or theme that was removed or is of another release.
    now:
      - '`manage.py check`; install the plugin of this release, or remove its files from openstack_dashboard/local/enabled and /etc/openstack-dashboard/enabled'
      - '`manage.py collectstatic --noinput; manage.py compress --force`; restart the web server'
    prevent: Upgrade plugins together with Horizon.
    source: 'horizon: horizon/base.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: horizon.base.NotRegistered: Dashboard with slug "router" is not registered.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Registered panel stacks'

  - id: horizon.tags-unknown
    severity: warning
    layer: service
    title: A library of Horizon’s templates is not installed
    pattern: /is not a registered tag library|is not a valid tag library/
    hints: [is not a registered tag library, is not a valid tag library]
    says: a library of Horizon’s templates is not installed
    symptom: Every page ends with 500.
    meaning: django-compressor or a plugin is missing, or Django is of another version than this Horizon needs.
    now:
      - '`manage.py check`; reinstall Horizon with the constraints of its release, and remove a Django that pip put over the package'
    prevent: Install Horizon from one source.
    source: 'django: django/template/defaulttags.py'
    instead: [service.settings-syntax]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] django.template.base.TemplateSyntaxError: 'compress' is not a registered tag library."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Create timed out

  - id: horizon.link-unknown
    severity: warning
    layer: service
    title: A page of Horizon links to a view that is not there
    pattern: '/NoReverseMatch: Reverse for /'
    hints: ['NoReverseMatch: Reverse for ']
    says: a page of Horizon links to a view that is not there
    symptom: One page ends with 500.
    meaning: 'With an empty argument: the thing has no ID or was deleted, as the image of an instance. Else a panel is disabled or its plugin is of another release.'
    now:
      - Look for the first error after the start of Apache; bring the plugins to the release of Horizon; restart Apache
    prevent: Upgrade Horizon and its plugins together.
    source: 'django: urls/resolvers.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NoReverseMatch: Reverse for 'index' with arguments '()' and keyword arguments '{}' not found."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No authentication backend could be determined to handle the provided credentials.

  - id: horizon.policy-files
    severity: warning
    layer: service
    title: Horizon cannot read its copy of a policy
    pattern: /No policy rules for service|Cannot load a policy file|Failed to load the default policies for|Failed to open the policy file for/
    hints:
      - No policy rules for service
      - Cannot load a policy file
      - Failed to load the default policies for
      - Failed to open the policy file for
    vague: true
    says: Horizon cannot read its copy of a policy
    symptom: Panels and buttons are missing, or shown to people who may not use them.
    meaning: The file that `POLICY_FILES` or `DEFAULT_POLICY_FILES` names is not in `POLICY_FILES_PATH`, or is not readable for the user of Apache. Often it is that of a plugin.
    now:
      - Copy it there from the conf directory of Horizon or the plugin, readable; restart Apache
    prevent: Copy a changed policy to Horizon too.
    source: 'horizon: openstack_auth/policy.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No policy rules for service 'identity' in /etc/openstack-dashboard/keystone_policy.json
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot load a policy file 'a.yaml' for service 'compute' due to IOError. One possible reason is permission denied.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Using signed cookies as SESSION_ENGINE with OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT is enabled.

  - id: horizon.api-version-gone
    severity: warning
    layer: service
    title: Horizon is told to use a version of an API that it has dropped
    pattern: /(?<version>[\d.]{1,5}) is not a supported API version for the (?<service>[\w-]{1,30}) service/
    hints: [not a supported API version]
    says: Horizon has no version {version} for {service}
    symptom: Pages end with "Something went wrong".
    meaning: '`OPENSTACK_API_VERSIONS` comes from an old guide or release.'
    now:
      - 'Remove it from local_settings.py, or write `{"identity": 3, "image": 2, "volume": 3}`; restart the web server'
    prevent: Set only what differs from the defaults.
    source: 'horizon: openstack_dashboard/api/base.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: horizon.exceptions.ConfigurationError: 2 is not a supported API version for the volume service,  choices are: 3'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: supported API versions: 3'
