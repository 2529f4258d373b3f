# Users, virtual hosts and permissions of RabbitMQ.

signatures:
  - id: rabbitmq.account-exists
    severity: warning
    layer: messaging
    title: add_user meets an account that is there already
    pattern: '/\buser_already_exists\b|^(?:Error: ?)?User "[^"]{1,80}" already exists$/'
    hints: [user_already_exists, '" already exists']
    says: RabbitMQ has this account already
    symptom: The script stops. The account keeps its old password.
    meaning: 'An earlier run made it, or another member of the cluster: accounts are shared. `add_user` does not change a password.'
    now:
      - '`rabbitmqctl change_password USER PASSWORD`, then `rabbitmqctl set_permissions USER ".*" ".*" ".*"`'
    prevent: Look at `rabbitmqctl list_users` first, and add accounts on one member only.
    source: RabbitMQ 4.0, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: User "openstack" already exists'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: user_already_exists: openstack'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Adding user "openstack" ...'

  - id: rabbitmq.account-unknown
    severity: warning
    layer: messaging
    title: rabbitmqctl is given an account or virtual host that does not exist
    pattern: '/\bno_such_(?:user|vhost): |^(?:Error: ?)?(?:User "[^"]{1,80}"|User [\w.-]{1,80}|Virtual host \S{1,80}) does not exist$|Failed to (?:(?:set|clear) permissions|set tags|change password) for (?:user )?''[^'']{0,80}'': (?:the user|virtual host ''[^'']{0,80}'') does not exist|^Error: ?\{:?no_such_vhost,/'
    hints: ['no_such_vhost,', 'no_such_user: ', 'no_such_vhost: ', ' does not exist']
    says: RabbitMQ does not know this account or virtual host
    instead: [rabbitmq.no-vhost]
    symptom: 'Passwords and permissions are not set: services cannot log in.'
    meaning: 'It was never added, or the node started with an empty database: after a reset, or because the host got another name. `nova` and `/nova` are two virtual hosts.'
    now:
      - '`rabbitmqctl list_users; rabbitmqctl list_vhosts`; then `add_user` or `add_vhost` first'
      - '`ls /var/lib/rabbitmq/mnesia` shows two node names: put the old one into NODENAME of rabbitmq-env.conf'
    prevent: Give the host its final name before RabbitMQ is installed.
    source: RabbitMQ 4.0, run; rabbit_auth_backend_internal.erl
    matches:
      - "2026-11-21T12:03:04.123456789Z Failed to set permissions for 'nova': the user does not exist"
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error: {:no_such_vhost, "nova"}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: User nova does not exist'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Virtual host nova does not exist'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: no_such_user: openstack'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to set permissions for user 'nova': the user does not exist"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Setting permissions for user "nova" in vhost "/" ...'

  - id: rabbitmq.no-default-user
    severity: info
    layer: messaging
    title: RabbitMQ makes no default user
    pattern: /Will not seed default virtual host and user/
    hints: [Will not seed default virtual host]
    says: 'RabbitMQ makes no default user: it has definitions to load'
    symptom: Log-ins with default_user are refused.
    meaning: With load_definitions, default_user and default_pass are not used.
    now:
      - 'If log-ins fail: put the account and its permissions into the definitions file'
    prevent: Keep all accounts in the definitions.
    source: 'RabbitMQ: rabbit.erl; https://github.com/rabbitmq/rabbitmq-website/issues/1608'
    audit: [MQ42]
    noise: true
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Will not seed default virtual host and user: have definitions to load...'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Adding vhost '/'

  - id: rabbitmq.password-too-weak
    severity: warning
    layer: messaging
    title: RabbitMQ refuses a password by its own rule
    pattern: /credential_validation_failed|Credential validation for (?:user|')|minimum required password length is|provided password does not match the validator/
    hints:
      - Credential validation for '
      - credential_validation_failed
      - Credential validation for user
      - minimum required password length is
      - provided password does not match the validator
    says: RabbitMQ refuses a password by its own rule
    symptom: The user is not made; with default_pass a new node does not start.
    meaning: '`credential_validator` in rabbitmq.conf asks for a length or a pattern, of default_pass too.'
    now:
      - Take a password that fits `credential_validator.min_length` or `credential_validator.regexp`
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.1: rabbit_auth_backend_internal.erl and the validators'
    matches:
      - 2026-11-21T12:03:04.123456789Z Credential validation for 'nova' failed!
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Credential validation for user 'nova' failed!
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Created user 'nova'

  - id: rabbitmq.no-vhost
    severity: critical
    layer: messaging
    title: A virtual host does not exist
    pattern: /vhost (?<vhost>\S+) not found(?! during deletion)|\{no_such_vhost,<<"(?<name>[^"]*)">>/
    hints: ['vhost ', no_such_vhost]
    instead: [messaging.unreachable]
    says: RabbitMQ has no virtual host {vhost}{name}
    symptom: A client that wants it cannot connect; if it is a service, it is down.
    meaning: Nobody created it, its name is misspelt, or the member was reset. `/nova` at the end of a URL such as transport_url means the virtual host `nova`, not `/nova`; `//` means the virtual host `/`.
    now:
      - '`rabbitmqctl list_vhosts; rabbitmqctl list_permissions -p VHOST`'
      - "`rabbitmqctl add_vhost VHOST; rabbitmqctl set_permissions -p VHOST USER '.*' '.*' '.*'`"
    prevent: Definitions imported at boot.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation connection.open caused a connection exception not_allowed: "vhost nova not found"'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Supervisor for vhost 'a' not found during deletion procedure
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> user 'nova' not found

  - id: rabbitmq.client-vhost
    severity: warning
    layer: messaging
    title: A client library is not let into its virtual host
    pattern: /ProbableAccessDeniedError|no access to this vhost/
    hints: [ProbableAccessDeniedError, no access to this vhost]
    says: a client library is not let into its virtual host
    symptom: The client does not connect.
    meaning: The password was right. The virtual host does not exist, or the user has no permissions in it; in a URL the default one is %2F.
    now:
      - '`rabbitmqctl list_vhosts; rabbitmqctl set_permissions -p VHOST USER ".*" ".*" ".*"`'
    prevent: Try clients against a broker of the same release.
    source: 'pika: exceptions.py, connection.py'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pika.exceptions.ProbableAccessDeniedError
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> user 'a' authenticated and granted access to vhost '/'

  - id: rabbitmq.vhost-protected
    severity: warning
    layer: messaging
    title: A virtual host is protected from deletion
    pattern: '/Cannot delete this virtual host: it is protected from deletion/'
    hints: [it is protected from deletion]
    says: the virtual host may not be deleted
    symptom: The command is refused.
    meaning: Its metadata have the mark protected_from_deletion.
    now:
      - 'If it is to go: `rabbitmqctl disable_vhost_deletion_protection NAME`'
    prevent: Nothing.
    source: 'rabbitmq/rabbitmq-website: docs/vhosts.md; RabbitMQ: disable_vhost_deletion_protection_command.ex'
    matches:
      - '2026-11-21T12:03:04.123456789Z Cannot delete this virtual host: it is protected from deletion.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Deleting vhost "a" ...

  - id: rabbitmq.no-permission
    severity: critical
    layer: messaging
    title: RabbitMQ refuses an account what it asks for
    pattern: "/(?:(?<right>configure|read|write) )?access to (?<what>vhost|queue|exchange|topic) (?<name>'[^']*').* refused for user '(?<user>[^']*)'(?!: (?:vhost|user|node))/"
    hints: [' refused for user ']
    instead: [messaging.unreachable]
    says: RabbitMQ refuses {user} {right} access to {what} {name}
    symptom: If a service uses this account, it is down or hears nothing.
    meaning: 'The account has no permissions for a virtual host of this name: `set_permissions` was left out, was run for another virtual host (`-p`; `/name` and `name` are two), or a reset took them. An empty name: the client must ask for `/`. Or the patterns match nothing: they were typed with commas or curly quotes, which became part of them. Old releases say the same when the virtual host does not exist: `rabbitmqctl list_vhosts`.'
    now:
      - '`rabbitmqctl list_user_permissions USER`'
      - "`rabbitmqctl set_permissions -p VHOST USER '.*' '.*' '.*'`"
    prevent: Definitions imported at boot.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_access_control.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation connection.open caused a connection exception not_allowed: "access to vhost ''/'' refused for user ''nova''"'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation queue.declare caused a channel exception access_refused: configure access to queue 'conductor' in vhost '/' refused for user 'nova'"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> access to vhost '/' refused for user 'nova': vhost connection limit (10) is reached"

  - id: rabbitmq.permissions-mistyped
    severity: warning
    layer: messaging
    title: Permissions of RabbitMQ have stray signs in them
    pattern: /permissions for (?:user )?'(?<user>[^']{1,80})' in (?:virtual host )?'[^']{0,80}' to '(?:\.\*,|"\.\*"|\.\.?', '\.\.)/
    hints: ["to '.*,'", to '".*"', "to '.', '..'"]
    says: the permissions of {user} match no name
    symptom: 'The account logs in, and may declare nothing: ACCESS_REFUSED.'
    meaning: Commas or quotes became part of the patterns, or the shell replaced `.*` by file names.
    now:
      - '`rabbitmqctl set_permissions USER ".*" ".*" ".*"`: plain quotes, and only spaces between'
    prevent: Check with `rabbitmqctl list_permissions`.
    source: the recorded case of https://github.com/rabbitmq/rabbitmq-server/issues/1110
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Successfully set permissions for user 'nova' in virtual host '/' to '.*,', '.*,', '.*'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Successfully set permissions for user 'nova' in virtual host '/' to '.*', '.*', '.*'

  - id: rabbitmq.pattern-refused
    severity: warning
    layer: messaging
    title: A permission or policy of RabbitMQ is no regular expression
    pattern: '/\{:?invalid_regexp,|^pattern should be regular expression but is invalid|Failed to set permissions for (?:user )?''[^'']{1,80}'' in virtual host ''[^'']{0,80}'': regular expression/'
    hints: ['invalid_regexp,', pattern should be regular expression, "': regular expression '"]
    says: RabbitMQ refuses a pattern
    symptom: The account has no permissions.
    meaning: 'Permissions and the patterns of policies are regular expressions: "all" is `.*`, not `*`.'
    now:
      - '`rabbitmqctl set_permissions USER ".*" ".*" ".*"`: three patterns, each in quotes, with spaces and no commas between'
    prevent: Check with `rabbitmqctl list_permissions`.
    source: RabbitMQ 4.0, run
    matches:
      - "2026-11-21T12:03:04.123456789Z Failed to set permissions for 'nova' in virtual host '/': regular expression '*' is invalid"
      - '2026-11-21T12:03:04.123456789Z pattern should be regular expression but is invalid: {"nothing to repeat",0}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: {:invalid_regexp, ~c"*", {~c"nothing to repeat", 0}}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Setting permissions for user "nova" in vhost "/" ...'
