# Configuration files of RabbitMQ and their values.

signatures:
  - id: rabbitmq.configuration-refused
    severity: critical
    layer: messaging
    title: RabbitMQ refuses its configuration
    pattern: /Error (?:generating|preparing) configuration in phase|failed_to_prepare_configuration|\{"init terminating in do_boot",generate_config_file\}/
    hints: [configuration in phase, failed_to_prepare_configuration, generate_config_file]
    vague: true
    instead: [rabbitmq.boot-failed]
    says: RabbitMQ refuses its configuration
    symptom: <<rabbitmq.member-down>>
    meaning: The lines beside this one name the key of rabbitmq.conf. It is misspelt, has a value of the wrong kind, names a file that cannot be read, or belongs to another release or a plugin that is not installed.
    now:
      - '`journalctl -u rabbitmq-server -n 100`: the first error names the key. Correct it or take it out; restart'
    prevent: Try a change on one member first.
    source: 'RabbitMQ: deps/rabbitmq_prelaunch/src/rabbit_prelaunch_conf.erl'
    hastack: hastack audit /etc/rabbitmq
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error preparing configuration in phase validation:'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error during startup: {error,failed_to_prepare_configuration}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Starting broker...'

  - id: rabbitmq.file-syntax
    severity: critical
    layer: messaging
    title: A configuration file of RabbitMQ cannot be parsed
    pattern: /failed_to_parse_(?:advanced_)?configuration_file|Failed to load advanced configuration file "(?<file>[^"]+)"|Are these files using the Cuttlefish format|error in config file \\?"[^"]{0,120}(?:rabbitmq|advanced)[^"]{0,40}" ?\(\w+\)|Syntax error in \S{0,120}rabbitmq\S{0,60} after line|Ignoring external configuration due to error|failed_to_read_advanced_configuration_file/
    hints:
      - failed_to_parse_configuration_file
      - failed_to_parse_advanced_configuration_file
      - Failed to load advanced configuration file
      - using the Cuttlefish format
      - 'error in config file '
      - Syntax error in /
      - Ignoring external configuration
      - failed_to_read_advanced_conf
    says: RabbitMQ cannot parse its configuration {file}
    symptom: RabbitMQ does not start on this host, or runs without the file.
    meaning: 'The file has a slip, or is in the other format: rabbitmq.conf takes `key = value`; advanced.config and rabbitmq.config take Erlang terms. There a missing final dot is enough, or a comma before a bracket, as when one line of the example is uncommented. Comments begin with # in the first, with % in the second.'
    now:
      - The lines beside this one name file and line
      - '`erl -noshell -eval ''io:format("~p~n", [file:consult("/etc/rabbitmq/advanced.config")]), halt().''` tests the Erlang format'
    prevent: Restart one member first after a change.
    source: 'RabbitMQ: deps/rabbitmq_prelaunch/src/rabbit_prelaunch_conf.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"could not start kernel pid",application_controller,"error in config file \"/etc/rabbitmq/rabbitmq.config\" (7): syntax error before: '']''"}'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> throw:{error,failed_to_parse_configuration_file}
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Ignoring external configuration due to error: {4,erl_parse,'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Failed to load advanced configuration file "/etc/rabbitmq/advanced.config": 5: syntax error before: '']'''
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> config file(s) : /etc/rabbitmq/advanced.config'

  - id: rabbitmq.advanced-no-list
    severity: critical
    layer: messaging
    title: advanced.config of RabbitMQ is not one list
    pattern: /^error:\{case_clause,\{(?:rabbit\w{0,40}|kernel),\[/
    hints: ['error:{case_clause,{rabbit', 'error:{case_clause,{kernel']
    says: RabbitMQ finds a bare block where it expects a list of them
    symptom: This member does not start.
    meaning: The outer [ and ] of advanced.config are missing.
    now:
      - Write `[{rabbit, [ … ]}].`
    prevent: Run `hastack audit` on the file before a restart.
    source: 'rabbitmq-server: rabbit_prelaunch_conf.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ38]
    matches:
      - 2026-11-21T12:03:04.123456789Z error:{case_clause,{rabbit,[{heartbeat,30}]}}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z error:{case_clause,{ok,[]}}

  - id: rabbitmq.env-file-not-shell
    severity: warning
    layer: messaging
    title: The shell cannot read rabbitmq-env.conf
    pattern: '/rabbitmq-env\.conf: (?:line \d{1,4}: )?(?:.{1,100}: (?:command )?not found|[Ss]yntax error|Permission denied)|Failed to parse \$RABBITMQ_CONF_ENV_FILE output/'
    hints: ['rabbitmq-env.conf: ', RABBITMQ_CONF_ENV_FILE output]
    says: the shell cannot read rabbitmq-env.conf
    symptom: The broker cannot be used as it was meant.
    meaning: This file takes `NAME=value` only. It has a space beside the =, a value with spaces and no quotes, line ends of Windows, or settings that belong into rabbitmq.conf or advanced.config. Or the user rabbitmq may not read it.
    now:
      - '`sudo -u rabbitmq sh /etc/rabbitmq/rabbitmq-env.conf` must print nothing; correct the line or move it'
    prevent: Try a change on one member first.
    source: 'RabbitMQ 4.1: scripts/rabbitmq-env, rabbit_env.erl'
    instead: [system.program-missing, system.permission-denied]
    audit: [MQ40, MQ41]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> /etc/rabbitmq/rabbitmq-env.conf: line 3: listeners.tcp.default: command not found'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Sourcing /etc/rabbitmq/rabbitmq-env.conf: done'

  - id: rabbitmq.old-file-wins
    severity: info
    layer: messaging
    title: RabbitMQ reads rabbitmq.config and not rabbitmq.conf
    pattern: '/Both old \(\.config\) and new \(\.conf\) format config files exist|config file\(s\) +: (?<file>\S+) \(not found\)/'
    hints: [Both old (.config) and new, config file(s)]
    says: RabbitMQ does not read the file that was meant ({file})
    symptom: Settings have no effect.
    meaning: 'Where both exist, only the old rabbitmq.config is read. "(not found)": the file is missing or unreadable, or CONFIG_FILE has an ending that releases before 3.7 add themselves.'
    now:
      - Move the settings into rabbitmq.conf or advanced.config, remove rabbitmq.config, restart
      - '`rabbitmq-diagnostics status` lists the files in use'
    prevent: Keep one main file.
    source: 'RabbitMQ: rabbit_prelaunch_conf.erl; https://github.com/rabbitmq/rabbitmq-server/issues/51'
    audit: [MQ40]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Both old (.config) and new (.conf) format config files exist.
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.231.0>  config file(s) : /etc/rabbitmq/rabbitmq.conf'

  - id: rabbitmq.conf-is-not-env
    severity: warning
    layer: messaging
    title: An old RabbitMQ ignores rabbitmq.conf
    pattern: /ignoring \/etc\/rabbitmq\/rabbitmq\.conf/
    hints: [ignoring /etc/rabbitmq/rabbitmq.conf]
    says: an old RabbitMQ ignores rabbitmq.conf
    symptom: No setting of the file has an effect.
    meaning: Before 3.7 rabbitmq.conf was the former name of rabbitmq-env.conf. These releases do not read `key = value` settings.
    now:
      - Write the settings as Erlang terms into /etc/rabbitmq/rabbitmq.config, and variables into rabbitmq-env.conf; or upgrade to 3.7 or later
    prevent: Try a change on one member first, and restart it before the others.
    source: 'RabbitMQ 3.5: scripts/rabbitmq-env'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> WARNING: ignoring /etc/rabbitmq/rabbitmq.conf -- location has moved to /etc/rabbitmq/rabbitmq-env.conf'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> config file(s) : /etc/rabbitmq/rabbitmq.conf'

  - id: rabbitmq.unknown-setting
    severity: critical
    layer: messaging
    title: RabbitMQ does not know a setting
    pattern: '/You''ve tried to set (?<key>\S+), but there is no setting|Conf file attempted to set unknown variable: (?<name>\S+)/'
    hints: [You've tried to set, attempted to set unknown variable]
    says: RabbitMQ does not know the setting {key}{name}
    symptom: <<rabbitmq.member-down>>
    meaning: A key of rabbitmq.conf is misspelt, or belongs to another release or a plugin that is not installed. Some settings exist only in advanced.config.
    now:
      - Take the key out of /etc/rabbitmq/rabbitmq.conf or write it as the message proposes; restart
      - 'After an upgrade: the release notes name keys that are gone'
    prevent: '`rabbitmq-diagnostics` has no check of a file: try it on one member first.'
    source: 'Cuttlefish: src/cuttlefish_generator.erl; RabbitMQ guide: Configuration'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>   - Conf file attempted to set unknown variable: kernel.net_ticktime'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> You've tried to set vm_memory_high_watermark.relativ, but there is no setting with that name.
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> config file(s) : /etc/rabbitmq/rabbitmq.conf'

  - id: rabbitmq.value-refused
    severity: critical
    layer: messaging
    title: RabbitMQ refuses the value of a setting
    pattern: '/Error transforming datatype for: (?<key>[\w.$-]+)|(?<value>"[^"]{0,80}") (?:cannot be converted to a\(n\) \w+|is not a valid enum value)/'
    hints: [Error transforming datatype for, cannot be converted to a(n), is not a valid enum value]
    says: RabbitMQ refuses the value {value} of {key}
    symptom: <<rabbitmq.down>>
    meaning: Numbers take no unit, quotes or `false`; fractions need a point (1.0); a listener is PORT or ADDRESS:PORT, never a name. A line that was appended to a file without a last line end runs into the one before.
    now:
      - '`grep -rn KEY /etc/rabbitmq`: correct the value, and start it'
      - 'consumer_timeout is switched off only in advanced.config: `[{rabbit, [{consumer_timeout, undefined}]}].`'
    prevent: Run `hastack audit /etc/rabbitmq` before a restart.
    source: 'cuttlefish: src/cuttlefish_error.erl; https://github.com/rabbitmq/rabbitmq-server/issues/3096'
    audit: [MQ36]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>   - Error transforming datatype for: consumer_timeout'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>   - "30m" cannot be converted to a(n) integer
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Applying datatypes

  - id: rabbitmq.setting-invalid
    severity: critical
    layer: messaging
    title: A setting of RabbitMQ is invalid or lacks another
    pattern: '/Translation for ''(?<key>[\w.]{1,80})'' found invalid configuration: (?<why>.{1,120})|(?<other>[a-z][\w.]{1,80}) invalid, (?<need>(?:value should|should be|must be|Value should|number should be|supported formats:|Float is not|Integer must be|Directory must be|Max message size should).{1,100})/'
    hints:
      - 'found invalid configuration: '
      - ' invalid, value should'
      - ' invalid, should be'
      - ' invalid, must be'
      - ' invalid, Value should'
      - ' invalid, number should be'
      - ' invalid, supported formats'
      - ' invalid, Float is not'
      - ' invalid, Integer must be'
      - ' invalid, Directory must be'
      - ' invalid, Max message size'
    says: 'RabbitMQ refuses {key}{other}: {why}{need}'
    symptom: This member stays down.
    meaning: The line says what the value must be, or which setting belongs to it. An `ip` takes an address and no name; pause_if_all_down needs its nodes and its recover. Sizes have no blank and no %. consumer_timeout cannot be 0. log.dir must exist and belong to rabbitmq.
    now:
      - Correct that line of rabbitmq.conf, and start the member
    prevent: Try a change on one member first, and restart it before the others.
    source: RabbitMQ 4.0, run
    programs: /rabbit|beam|erl|docker|podman/i
    audit: [MQ84]
    matches:
      - 2026-11-21T12:03:04.123456789Z consumer_timeout invalid, number should be greater or equal to one
      - '2026-11-21T12:03:04.123456789Z disk_free_limit.absolute invalid, supported formats: 500MB, 500MiB, 10GB, 10GiB, 2TB, 2TiB, 10000000000'
      - 2026-11-21T12:03:04.123456789Z log.dir invalid, Directory must be writable
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> - Translation for 'rabbit.cluster_partition_handling' found invalid configuration: Nodes required for pause_if_all_down"
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> management.tcp.ip invalid, value should be a valid IP address
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z the token is invalid, number of tries exceeded
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> management.tcp.ip = 10.0.0.11

  - id: rabbitmq.group-incomplete
    severity: critical
    layer: messaging
    title: RabbitMQ cannot put a group of settings together
    pattern: /Error running translation for (?<key>rabbit\w{0,40}\.[\w.]{1,80}), \[|Translation for '(?<group>[\w.]{1,80})' (?<missing>expected to find setting '[\w.]{1,80}')/
    hints: [expected to find setting, Error running translation for rabbit]
    says: RabbitMQ cannot make {key}{group} of its settings ({missing})
    symptom: RabbitMQ does not start.
    meaning: Several lines of rabbitmq.conf make this setting, and one is missing or of another form. default_permissions needs configure, read and write.
    now:
      - Look at all lines of rabbitmq.conf that begin with this name
    prevent: Run `hastack audit` on the file before a restart.
    source: 'cuttlefish: cuttlefish_error.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ87]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>   - Translation for 'syslog.dest_host' expected to find setting 'log.syslog' but was missing
      - 2026-11-21T12:03:04.123456789Z   - Error running translation for rabbit.default_permissions, [error, badarg]
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Error running translation for riak_core.ring_size, [error, badarg]

  - id: rabbitmq.variable-unset
    severity: critical
    layer: messaging
    title: A value in rabbitmq.conf names a variable that is not set
    pattern: /'(?<key>[\w.$-]{1,80})' substitution requires a config variable '[^']{1,80}' to be set/
    hints: [substitution requires a config variable]
    says: 'RabbitMQ refuses {key}: it names a variable that is not set'
    symptom: RabbitMQ does not start.
    meaning: $(NAME) in a value stands for a variable of the environment or another setting. The unit or container does not have it, or a password has $( in it by chance.
    now:
      - Set the variable for the server, or write the value itself; choose a password without $(
    prevent: Run `hastack audit` on the file before a restart.
    source: 'cuttlefish: cuttlefish_generator.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ86]
    matches:
      - 2026-11-21T12:03:04.123456789Z   - 'default_pass' substitution requires a config variable 'b' to be set
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error preparing configuration in phase rhs_subs:'

  - id: rabbitmq.value-not-decrypted
    severity: critical
    layer: messaging
    title: RabbitMQ cannot decrypt a value of its configuration
    pattern: /Error while decrypting key '(?<key>[^']{1,80})'|Missing passphrase or missing passphrase read method|bad_config_entry_decoder,\s?missing_passphrase/
    hints: [bad_config_entry_decoder, Error while decrypting key, Missing passphrase or missing]
    says: RabbitMQ cannot decrypt its setting {key}
    symptom: This member stays down.
    meaning: '`config_entry_decoder` has no passphrase, or another passphrase, cipher or hash than the value was encrypted with. RabbitMQ 4.1 and 4.2 also take a plain password with a colon in rabbitmq.conf for encrypted.'
    now:
      - 'Nothing is meant to be encrypted: choose a password without a colon'
      - Compare `config_entry_decoder` in advanced.config with that of a member that runs
      - 'Or encrypt the value anew: `rabbitmqctl encode`'
    prevent: Deploy the passphrase together with the values.
    source: 'RabbitMQ: rabbit_prelaunch_errors.erl, rabbit_prelaunch_conf.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> throw:{bad_config_entry_decoder,missing_passphrase}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error while decrypting key 'default_pass'. Please check encrypted value, passphrase, and encryption configuration
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Missing passphrase or missing passphrase read method in `config_entry_decoder`
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,other}'

  - id: rabbitmq.file-of-setting-missing
    severity: critical
    layer: messaging
    title: RabbitMQ cannot read a file that its configuration names
    pattern: /(?<key>[a-z][\w.]{1,60}) invalid, (?:PEM )?(?:file (?:does not|doesn't) exist|[Ff]ile .{0,40}(?:readable|cannot be read))|could_not_read_defs/
    hints: [' invalid, file ', ' invalid, PEM file', could_not_read_defs]
    says: RabbitMQ cannot read a file that a setting names ({key})
    symptom: <<rabbitmq.down>>
    meaning: The certificate, key or definitions file is missing, or the user rabbitmq may not read it or a directory above it. Double quotes around the path count as part of it.
    now:
      - '`sudo -u rabbitmq head -c1 FILE; namei -l FILE`; in a container look inside it'
      - '`chgrp rabbitmq FILE; chmod 640 FILE`, then start it'
    prevent: Let the renewal of certificates set owner and mode.
    source: 'RabbitMQ: deps/rabbit/priv/schema/rabbit.schema; https://github.com/docker-library/rabbitmq/issues/441'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> management.load_definitions invalid, file doesn't exist or isn't readable
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>   - ssl_options.keyfile invalid, PEM file does not exist, cannot be read, or does not contain valid PEM-encoded X.509 certificate
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> heartbeat invalid, must be positive
