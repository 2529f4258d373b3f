# Setting up and upgrading Keystone with keystone-manage.

signatures:
  - id: keystone.command-of-other-release
    severity: warning
    layer: identity
    title: keystone-manage does not have this command
    pattern: '/keystone-manage: error: argument command: invalid choice: ''(?<command>[\w-]{1,40})''/'
    hints: ['keystone-manage: error: argument']
    says: keystone-manage has no {command}
    symptom: A step of the guide, or a cron job, fails.
    meaning: The guide is of another release than the packages. `bootstrap` and `credential_setup` are missing when the source of the release was not enabled, and an old Keystone was installed. `pki_setup` and `token_flush` are gone, and fernet tokens need neither.
    now:
      - '`keystone-manage --version`; enable the source of the release (`add-apt-repository cloud-archive:RELEASE`) and upgrade, or leave the step out'
    prevent: Use the guide of the installed release.
    source: Keystone 2025.1 and its client, run with this mistake
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: keystone-manage: error: argument command: invalid choice: 'token_flush' (choose from bootstrap)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: keystone-manage db_sync'

  - id: keystone.bootstrap-incomplete
    severity: warning
    layer: identity
    title: keystone-manage lacks an argument or a user
    pattern: "/OS_BOOTSTRAP_PASSWORD must be set|Unknown (?:user|group) '[^']{1,40}' in --keystone-|keystone-manage(?: bootstrap)?: error: (?:unrecognized arguments|argument --bootstrap)/"
    hints:
      - OS_BOOTSTRAP_PASSWORD must
      - in --keystone-
      - 'keystone-manage: error: unrec'
      - 'keystone-manage bootstrap: error'
    says: keystone-manage refuses its arguments
    symptom: Keystone is left without admin or keys.
    meaning: The command was copied with its backslashes into one line, or has a blank behind one; the variable with the password is empty; or, installed by pip, the system has no user keystone.
    now:
      - Type it in one line, without backslashes and with plain hyphens; `id keystone`
    prevent: Keep the command in a script.
    source: 'keystone: keystone/cmd/cli.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Either --bootstrap-password argument or OS_BOOTSTRAP_PASSWORD must be set.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: keystone-manage bootstrap --bootstrap-password x'

  - id: keystone.manage-without-config
    severity: warning
    layer: identity
    title: A command of Keystone runs without keystone.conf
    pattern: /Config file not found, using default configs|Unable to access the keystone database, please check/
    hints:
      - Config file not found, using default configs
      - Unable to access the keystone database, please check
    says: a command of Keystone runs without keystone.conf
    symptom: '`db_sync` or `bootstrap` seems to work, and the real database stays empty.'
    meaning: The file is not in /etc/keystone, or this user may not look there. The command then has none of your settings.
    now:
      - '`sudo -u keystone keystone-manage --config-file /etc/keystone/keystone.conf COMMAND`; check `[database] connection`'
    prevent: Run keystone-manage as the user keystone.
    source: 'keystone: keystone/cmd/cli.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Config file not found, using default configs.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This is not a recognized Fernet payload version: 9'

  - id: keystone.upgrade-unfinished
    severity: warning
    layer: identity
    title: The upgrade of the database of Keystone was not finished
    pattern: /Credential migration in progress\. Cannot perform writes|Your database is not up to date\. Your first step/
    hints: [Credential migration in progress, database is not up to date]
    says: steps of db_sync are missing
    symptom: Writing fails with 500.
    meaning: Only a part of `db_sync --expand` and `--contract` has run; triggers of the upgrade are still in the database.
    now:
      - 'With all hosts upgraded, and a backup: `keystone-manage db_sync --check` names the next step; run it'
    prevent: End each upgrade with `--contract`.
    source: 'keystone: keystone/cmd/cli.py; a public troubleshooting note'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: (1644, 'Credential migration in progress. Cannot perform writes to credential table.')"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Your database is up to date'

  - id: keystone.paste-file-not-named
    severity: warning
    layer: service
    title: Keystone looks for its pipelines in keystone.conf
    pattern: /No section '(?:main|admin)' .{0,200}found in config \S{0,100}keystone\.conf/
    hints: ['found in config ']
    says: Keystone looks for its pipelines in keystone.conf
    symptom: Keystone does not start.
    meaning: '`[paste_deploy] config_file` is not set or names no file, so it takes keystone.conf, which has had no pipelines since 2013.'
    now:
      - '`[paste_deploy] config_file = /etc/keystone/keystone-paste.ini`; copy that file from the package'
    prevent: Keep the files of the package together.
    source: 'keystone 2014.1: keystone/config.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LookupError: No section 'main' (prefixed by 'app' or 'application') found in config /etc/keystone/keystone.conf"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] passlib.exc.MissingBackendError: bcrypt: no backends available -- recommend you install one (e.g. 'pip install bcrypt')"

  - id: keystone.no-own-unit
    severity: warning
    layer: host
    title: This service has no unit of its own any more
    pattern: '/Unit (?:openstack-)?(?<unit>keystone|glance-registry|nova-consoleauth|nova-cert|(?:nova-)?placement-api|cinder-api|horizon)\.service (?:could )?not (?:be )?found|Failed to (?:re)?start openstack-keystone\.service: Unit not found|\bkeystone: unrecognized service/'
    hints:
      - .service not found
      - .service could not be found
      - 'keystone.service: Unit not'
      - 'keystone: unrecognized'
    instead: [host.unit-unknown]
    says: there is no unit {unit}
    symptom: A restart from a guide fails.
    meaning: On Ubuntu and RHEL Keystone, Placement and Horizon run inside Apache, on Ubuntu the API of Cinder too. glance-registry, nova-consoleauth and nova-cert were removed.
    now:
      - '`systemctl restart apache2` or `httpd`; in DevStack `devstack@keystone`. Leave the removed ones out'
    prevent: Use the guide of the installed release.
    source: 'keystone, placement and cinder: doc/source/install'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to restart keystone.service: Unit keystone.service not found.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Started keystone.service.'
