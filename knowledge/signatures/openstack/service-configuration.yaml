# Configuration files, options and log settings of OpenStack services.

signatures:
  - id: service.config-not-found
    severity: critical
    layer: service
    title: A configuration file is missing or cannot be read
    pattern: '/Failed to (?:find|open) some config files: (?<file>[^\s"'']+)|Config(?:FilesNotFound|FilesPermissionDenied|NotFound)\w*: .{0,60}?(?<other>\/[^\s"'']+)/'
    hints: ['config files: ', ConfigFilesNotFound, ConfigFilesPermission, ConfigNotFound]
    says: configuration {file}{other} cannot be read
    symptom: The service does not start.
    meaning: The file is not there, or owner and mode keep the user of the service out.
    now:
      - '`namei -l FILE`; it is there: `chown root:SERVICE FILE && chmod 640 FILE`'
      - 'It is not: install the package that brings it, or take its `--config-file` out of the unit (`systemctl cat SERVICE`) or init script'
      - 'From a command such as `nova-manage`: only root and the user of the service may read the file; run it with `sudo -u SERVICE`'
    prevent: Write files with the owner that the package gives them.
    source: 'oslo.config: oslo_config/cfg.py'
    matches:
      - 'Nov 21 12:03:04 ctl1 neutron-server[812]: oslo_config.cfg.ConfigFilesNotFoundError: Failed to find some config files: /etc/neutron/plugin.ini'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 neutron-server[812]: Loading config files'

  - id: service.config-directory
    severity: warning
    layer: service
    title: A service cannot read a directory of its configuration
    pattern: /Failed to read config file directory/
    hints: [Failed to read config file directory]
    says: a service cannot read a directory of its configuration
    symptom: It does not start.
    meaning: The directory behind `--config-dir` in its unit does not exist.
    now:
      - '`systemctl cat UNIT`; make the directory, readable for the group of the service'
    prevent: Keep empty directories that packages bring.
    source: 'oslo.config: oslo_config/cfg.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to read config file directory: /etc/nova/nova.conf.d'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forking too fast, sleeping

  - id: service.option-refused
    severity: critical
    layer: service
    title: A service refuses its configuration
    pattern: '/Value for option (?<option>[\w.-]+) (?:from .{1,200}? )?is not valid: (?:Valid values are \[[^\]]{50,900}\], but )?(?<why>[^\n]{1,120})|ValueError: Valid values are \[[^\]]{1,900}\], but found |value required for option:? (?<missing>[\w.]+)|cfg\.ParseError: at |ConfigFileParseError(?!: Failed to parse \S+\.conf\b)|Failed to parse (?<file>\S+\.conf)\b(?:: at \S{1,200}, (?<what>[A-Z][\w'' =:]{1,50}?(?=: |$)))?|Value for option [\w.-]{1,80} is not valid|Value should be NAME:VALUE pairs|iniparser\.ParseError: at line \d|ValueError: Invalid boolean value /'
    hints:
      - 'cfg.ParseError: at '
      - 'Invalid boolean value '
      - 'ValueError: Valid values are'
      - iniparser.ParseError
      - Value should be NAME:VALUE
      - 'is not valid: '
      - value required for option
      - ConfigFileParseError
      - 'Failed to parse '
    says: 'the configuration is refused ({option}{missing}{file}): {why}{what}'
    symptom: The service does not start, or fails at each request that needs the option.
    meaning: A value has the wrong form, a line is not `name = value`, or a needed option is missing. A comment behind a value counts as part of the value.
    now:
      - Correct what the line names, and restart the service; `hastack audit /etc` looks for more
      - '"Section must be started": write [DEFAULT] above the line'
      - '"continuation line": remove the blank or tab in front, also in a ceph.conf given to Kolla'
      - '"No : or =": remove the "..." that was copied from a guide'
    prevent: '`oslo-config-validator --config-file FILE --namespace SERVICE` after each change.'
    source: 'oslo.config: oslo_config/cfg.py'
    matches:
      - "2026-11-21T12:03:04+00:00 cmp1 nova-compute[811]: oslo_config.cfg.ParseError: at /etc/nova/nova.conf:28, Invalid section (must end with ]): '[placement'"
      - "2026-11-21 12:03:04.123 7 ERROR nova ValueError: Valid values are [both, versioned, unversioned], but found 'all'"
      - "2026-11-21T12:03:04.123456789Z ConfigFileValueError: Value for option backend is not valid: Valid values are [oslo_cache.memcache_pool, oslo_cache.dict, dogpile.cache.pymemcache], but found 'memcached'"
      - '2026-11-21T12:03:04.123456789Z RequiredOptError: value required for option: lock_path'
      - "2026-11-21T12:03:04.123456789Z ValueError: Invalid boolean value 'True,'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: oslo_config.iniparser.ParseError: at line 2, Unexpected continuation line: ''\tfsid = 1'''
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Value should be NAME:VALUE pairs separated by ","'
      - '2026-11-21 12:03:04.123 4711 CRITICAL nova [None req-0f0f1e1e admin] oslo_config.cfg.ConfigFileValueError: Value for option workers from LocationInfo(location=<Locations.user: (4, True)>, detail=/etc/nova/nova.conf) is not valid: invalid literal for int()'
      - '2026-11-21 12:03:04.123 4711 CRITICAL cinder [None req-0f0f1e1e admin] oslo_config.cfg.RequiredOptError: value required for option lock_path in group [oslo_concurrency]'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 WARNING oslo_config.cfg [None req-0f0f1e1e admin] Deprecated: Option "rabbit_hosts" from group "DEFAULT" is deprecated.'

  - id: service.option-missing
    severity: critical
    layer: service
    title: A service asks for an option that it does not know
    pattern: '/NoSuch(?:Opt|Group)Error: no such (?:option|group)(?: in group [\w-]{1,60})?:? \[?(?<option>[\w.-]+)/'
    hints: [NoSuchOptError, NoSuchGroupError]
    says: no option or section {option} is known
    symptom: The service does not start, or fails at one kind of request.
    meaning: 'Likely a $ in a password or other value is taken for the name of an option: write $$. Else parts of the service are from another release: a plugin, a library, or files of pip beside those of packages.'
    now:
      - '`apt list --installed 2>/dev/null | grep -e SERVICE -e oslo`: one release'
      - '`pip list --path /usr/local/lib/python3*/dist-packages`: should be empty'
    prevent: One source of packages on a host.
    source: 'oslo.config: oslo_config/cfg.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] oslo_config.cfg.NoSuchGroupError: no such group: keystone_authtoken'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] NoSuchOptError: no such option: ab12'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] NoSuchOptError: no such option in group DEFAULT: my_ip2'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] oslo_config.cfg.NoSuchOptError: no such option rpc_response_max_timeout in group [DEFAULT]'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Option "x" from group "DEFAULT" is deprecated

  - id: service.options-too-late
    severity: critical
    layer: service
    title: A service registers an option too late
    pattern: '/ArgsAlreadyParsedError|arguments already parsed: cannot register CLI option/'
    hints: [ArgsAlreadyParsedError, arguments already parsed]
    says: an option is registered after the command line was read
    symptom: The service does not start.
    meaning: Often the service loads code of another service while it starts. A filter in its api-paste.ini comes from another service, mostly auth_token from keystone itself; that one wants options of its own.
    now:
      - '`grep -rn factory /etc/SERVICE/*paste*.ini`: authtoken is `keystonemiddleware.auth_token:filter_factory`'
      - Take the api-paste.ini of the installed package, and write your changes into it again
    prevent: Leave api-paste.ini as the package brings it.
    source: 'oslo.config: cfg.py, ArgsAlreadyParsedError; https://github.com/blueboxgroup/ursula/pull/85'
    audit: [PD04]
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR glance [-] ArgsAlreadyParsedError: arguments already parsed: cannot register CLI option'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR glance [-] unrecognized arguments: --config'

  - id: service.option-declared-twice
    severity: warning
    layer: service
    title: Two parts of a service declare one option differently
    pattern: '/DuplicateOptError: duplicate option: (?<option>[\w.-]{1,80})/'
    hints: ['duplicate option: ']
    says: '{option} is declared twice'
    symptom: The service or command ends at its start.
    meaning: This is not about the configuration file. A plugin or library is of another release, files of the old release were left behind, or two services share one process of Apache.
    now:
      - '`pip list -v` and the packages: one release for all; give each service its own `WSGIDaemonProcess`'
    prevent: Install from one source.
    source: OpenStack 2025.1 on Debian 13, run with this mistake
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: oslo_config.cfg.DuplicateOptError: duplicate option: host'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: option host registered'

  - id: service.yaml-broken
    severity: warning
    layer: service
    title: A YAML file cannot be read
    pattern: /found character (?:'.{1,4}' )?that cannot start any token|mapping values are not allowed (?:here|in this context)|could not find expected ':'/
    hints: [that cannot start any token, mapping values are not allowed, could not find expected ':']
    says: a YAML file cannot be read
    symptom: The template, clouds.yaml or file of variables is refused.
    meaning: 'A tab in the indentation, or a value that begins with %, @ or a backtick. "Mapping values": a line is indented too far, or a value holds a colon and a blank. "Expected '':''": the blank behind a colon is missing.'
    now:
      - Look at the line that is named and the one above it, with `cat -A`; put such values in quotes
    prevent: Let the editor write blanks for tabs.
    source: 'yaml: yaml/scanner.py; puppet: spec/unit/application_spec.rb'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] found character '\t' that cannot start any token
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] apache2: Syntax error on line 30 of /etc/apache2/sites-enabled/k.conf: Expected </VirtualHost> but saw </Directory>'

  - id: service.settings-syntax
    severity: warning
    # Below the web server, which says only that it could not load the program.
    layer: host
    title: Python cannot read a file of settings or of code
    pattern: '/(?<![\w.:])(?:SyntaxError|IndentationError|TabError): (?!future feature annotations|Unexpected (?:token|end of|identifier)|JSON\.parse|import declarations|missing [;)}] |expected expression|The requested module)(?<why>[^\n]{1,80})/'
    hints: ['SyntaxError: ', 'IndentationError: ', 'TabError: ']
    says: 'Python cannot read a file: {why}'
    symptom: The script or program that reads it ends there.
    meaning: 'The lines before the message name file and line. In a file of settings: a text, bracket or quote is not closed, or was broken over two lines when it was copied. In a library: it is for another Python, often after an upgrade by pip. In a script: it is for Python 2 and runs under 3, or the reverse.'
    now:
      - '`python3 -m py_compile FILE`; correct the line, and look at the one above it'
      - Run it again; for Horizon restart Apache
      - 'A library: do not edit it; install the version that the upper constraints of your release name'
    prevent: py_compile after each change of local_settings.py.
    source: 'Python: Errors and exceptions; Horizon: settings reference'
    matches:
      - '2026-11-21T12:03:04.123456789Z SyntaxError: EOL while scanning string literal'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z SyntaxWarning: invalid escape sequence'
      - '2026-11-21T12:03:04.123456789Z TemplateSyntaxError: Invalid block tag'
      - '2026-11-21T12:03:04.123456789Z noVNC encountered an error: SyntaxError: import declarations may only appear at top level of a module'
      - '2026-11-21T12:03:04.123456789Z lxml.etree.XMLSyntaxError: Start tag expected'

  - id: service.foreign-character
    severity: warning
    layer: service
    title: A text holds a character that Python cannot take
    pattern: '/''(?:latin-1|ascii)'' codec can''t encode character u?''\\u20(?:1[3489cd])''|''ascii'' codec can''t decode byte 0xe[2-9f] in position|''utf-?8'' codec can''t decode byte 0x[89ab][\da-f] in position \d{1,8}: invalid start byte/'
    hints: [codec can't encode character, codec can't decode byte 0x]
    says: a text is not in the expected encoding
    symptom: A command or service ends with an error of Unicode.
    meaning: Often curly quotes or a long dash were copied into an openrc or a configuration file, or a comment was saved in another encoding than UTF-8. Else the locale is C, or LDAP gives a binary attribute.
    now:
      - '`grep -nP ''[^\x00-\x7F]'' FILE` finds them; `export LC_ALL=C.UTF-8`'
    prevent: Keep these files in ASCII.
    source: OpenStack 2025.1 on Debian 13, run with this mistake
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: UnicodeDecodeError: 'utf-8' codec can't decode byte 0xb1 in position 12: invalid start byte"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: codec utf-8 loaded'

  - id: service.log-directory-missing
    severity: warning
    layer: service
    title: A service cannot set up its log
    pattern: '/Unable to configure root logger|No such file or directory: u?''(?<file>\/var\/log\/(?:kolla\/)?(?:keystone|glance|nova|neutron|cinder|heat|horizon|placement|octavia)\/[\w.-]{1,60}\.log)''/'
    hints: [Unable to configure root logger, "directory: '/var/log/", "directory: u'/var/log/"]
    says: a service cannot set up its log
    symptom: The service or its manage command does not start.
    meaning: The directory of `log_dir` was deleted, or never made in an installation from source.
    now:
      - '`install -d -o USER -g USER DIRECTORY`, for the directory of the file that the message names; restart the service'
      - 'If the directory is there, the user of the service may not write the file: `ls -l`, then `chown`'
    prevent: Delete old logs, not their directories.
    source: 'oslo_log: log.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Unable to configure root logger: Unable to add handler 'file'"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IOError: [Errno 2] No such file or directory: '/var/log/keystone/keystone.log'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: bad marshal data (unknown type code)'

  - id: service.log-setting-wrong
    severity: critical
    layer: service
    title: A Python program refuses a setting of its log
    pattern: "/ValueError: Unknown level: '(?<level>[^']{0,40})'|syslog facility must be one of/"
    hints: ['ValueError: Unknown level', syslog facility must be one of]
    says: a level or facility of the log is not known ({level})
    symptom: The program ends at its start, before it writes its log.
    meaning: In OpenStack `default_log_levels` takes MODULE=LEVEL with commas between and the level in capitals; an empty level is an item without `=`, or a comma at the end. `syslog_log_facility` takes LOG_USER or LOG_LOCAL0 to LOG_LOCAL7.
    now:
      - '`default_log_levels = amqp=WARN,sqlalchemy=WARN` in [DEFAULT], or remove the line'
    prevent: Start the service once after each change.
    source: 'oslo.log: log.py; seen with Cinder 26.0.0'
    audit: [OT36]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Unknown level: 'WARM'"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TypeError: syslog facility must be one of: 'LOG_USER', 'LOG_MAIL'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unknown level: 'x' is ignored"

  - id: service.log-format-field
    severity: warning
    layer: service
    title: The format of the log names a field that does not exist
    pattern: '/Formatting field not found in record: ''(?<field>\w{1,40})''/'
    hints: [Formatting field not found in record]
    says: the format of the log has the unknown field {field}
    symptom: '"--- Logging error ---" and a traceback stand in place of the lines of the log.'
    meaning: 'A `logging_*_format_string`, or the file of `log_config_append`, is misspelt or of an old release: `tenant` is now `project_id`.'
    now:
      - Remove the option to get the default, or write `%(project_id)s` for `%(tenant)s`
    prevent: Leave the formats at their defaults.
    source: 'oslo.log: formatters.py; seen with Cinder 26.0.0'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Formatting field not found in record: 'tenant'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] KeyError: 'tenant'"

  - id: service.logging-file-wrong
    severity: critical
    layer: service
    title: A service cannot load its file of log settings
    pattern: /Error loading logging config (?<file>[^\s:]{1,200})/
    hints: [Error loading logging config]
    says: '{file} is missing or no logging configuration'
    symptom: The service ends at its start.
    meaning: '`log_config_append` names a file that is not there, may not be read (both show as "formatters"), or names a class of another release.'
    now:
      - Remove `log_config_append` and set `log_dir`; or take logging.conf of this release
    prevent: Use the plain log options.
    source: OpenStack 2025.1 on Debian 13, run with this mistake
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: oslo_log.log.LogConfigError: Error loading logging config /etc/heat/logging.conf: 'formatters'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Loading logging config'

  - id: service.name-for-address
    severity: warning
    layer: service
    title: A name stands where an IP address is needed
    pattern: /failed to detect a valid IP address from u?'(?<value>[^']{0,120})'/
    hints: [failed to detect a valid IP address]
    says: '{value} is no IP address'
    symptom: The service does not start, or requests fail.
    meaning: An option that takes only an address (`my_ip`, `metadata_host`, `local_ip`) has a host name, a placeholder of the guide, or a comment behind its value.
    now:
      - Search the configuration for the quoted value, and write the address
    prevent: Addresses in options that end in `_ip`.
    source: reports of operators in the tracker of Nova
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] AddrFormatError: failed to detect a valid IP address from 'ctl1'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [-] detected a valid IP address
