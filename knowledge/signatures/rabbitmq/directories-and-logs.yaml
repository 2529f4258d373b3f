# Directories, files and logs that RabbitMQ cannot use.

signatures:
  - id: rabbitmq.directory-unwritable
    severity: critical
    layer: messaging
    title: RabbitMQ cannot write into its data directory
    pattern: /failed_to_create_feature_flags_file_directory|cannot_create_(?:mnesia|db|plugins_expand)_dir|cannot_delete_plugins_expand_dir|could_not_write_file,\s*"[^"]{1,200}",\s*(?:eacces|erofs)/
    hints:
      - failed_to_create_feature_flags_file_directory
      - cannot_create_mnesia_dir
      - cannot_create_db_dir
      - _plugins_expand_dir
      - could_not_write_file
    says: RabbitMQ cannot write its data directory
    symptom: <<rabbitmq.down>>
    meaning: 'Mostly the directory belongs to another user: it was moved, restored or mounted as root, the server once ran as root, or the image uses another user id than the volume. Else its disk is full or read-only.'
    now:
      - '`find /var/lib/rabbitmq ! -user rabbitmq | head`'
      - '`chown -R rabbitmq: /var/lib/rabbitmq; systemctl restart rabbitmq-server`; under SELinux also `restorecon -R /var/lib/rabbitmq`'
    prevent: Copy with `cp -a`, and start the server only by its unit.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_db.erl, rabbit_plugins.erl; rabbit_mnesia.erl in 3.8'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {could_not_write_file,"/var/lib/rabbitmq/mnesia/rabbit@ctl2/cluster_nodes.config",eacces}
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,failed_to_create_feature_flags_file_directory}'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {error,{cannot_create_mnesia_dir,"/var/lib/rabbitmq/mnesia/rabbit@ctl1/",eacces}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {cannot_delete_plugins_expand_dir,
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> database dir   : /var/lib/rabbitmq/mnesia/rabbit@ctl1'

  - id: rabbitmq.volume-not-owned
    severity: warning
    layer: messaging
    title: RabbitMQ cannot write or own its directory
    pattern: '/(?:chown: changing ownership of|mkdir: cannot create directory|can''t cd to|cannot create) .?\/(?:var\/(?:lib|log|run)|bitnami|opt\/bitnami)\/rabbitmq|Failed to (?:write|create) PID file "[^"]{0,100}rabbit/'
    hints:
      - /var/lib/rabbitmq
      - /var/log/rabbitmq
      - /var/run/rabbitmq
      - /bitnami/rabbitmq
      - Failed to write PID file
      - Failed to create PID file
    says: RabbitMQ cannot write or own its directory
    symptom: The member does not start.
    meaning: 'The directory is missing or belongs to another user: it was made as root, or is a volume. On NFS with root_squash, and on shares of Windows, chown is refused.'
    now:
      - '`ls -ldn DIRECTORY`; make it if it is missing, and `chown -R rabbitmq: DIRECTORY`. For a container take the number of its user: 999 in the official image, 100 with Alpine, 1001 in that of Bitnami'
      - 'Kubernetes: set `fsGroup` in the securityContext. Prefer a local or block volume to NFS'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'RabbitMQ 4.1: rabbit_prelaunch.erl; docker-library/rabbitmq: docker-entrypoint.sh'
    instead: [system.permission-denied]
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> chown: changing ownership of '/var/lib/rabbitmq/mnesia': Operation not permitted"
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to write PID file "/var/run/rabbitmq/pid": permission denied'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> home dir : /var/lib/rabbitmq'

  - id: rabbitmq.working-directory-closed
    severity: warning
    layer: messaging
    title: Erlang cannot read the directory that it was started in
    pattern: '/File operation error: eacces\. (?:Path|Target): \./'
    hints: ['File operation error: eacces']
    says: Erlang cannot read the directory that it was started in
    symptom: The command prints errors, or fails.
    meaning: The tools run as the user rabbitmq, and the current directory (often /root) is closed to that user.
    now:
      - '`cd /tmp`, and run the command again'
    prevent: Try a change on one member first, and restart it before the others.
    source: Erlang/OTP 27, run in a directory that is closed
    instead: [system.permission-denied]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> File operation error: eacces. Path: .. Function: read_file_info. Process: code_server.'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> File operation completed

  - id: rabbitmq.file-closed
    severity: critical
    layer: messaging
    title: RabbitMQ cannot open its configuration or one of its data files
    pattern: /Could not open file \((?<file>\S{0,200}rabbitmq[^)]{0,200})\) for Reason (?:undefined|(?<why>\w+))|"(?<data>\/var\/lib\/rabbitmq\/mnesia\/[^"]{1,300})",\s*(?:\{error,\s*)?eacces|^\s*"(?<raft>\/[^"]{1,300}\/names\.dets)",$/
    hints: ['/names.dets",', Could not open file (, '"/var/lib/rabbitmq/mnesia/']
    says: RabbitMQ cannot open {file}{data}{raft} ({why})
    symptom: This member stays down.
    meaning: 'Mostly the file belongs to root: the server once ran as root, or it was copied or mounted so. eisdir: Docker made a directory for a file that was missing on the host.'
    now:
      - '`chown -R rabbitmq: /var/lib/rabbitmq; chgrp rabbitmq /etc/rabbitmq/rabbitmq.conf; chmod 640 /etc/rabbitmq/rabbitmq.conf`, then start it. In a container with SELinux, mount with `:z`'
    prevent: Start it by its unit only.
    source: cuttlefish_error.erl; https://github.com/docker-library/rabbitmq/issues/348; https://github.com/marvel-nccr/quantum-mobile/issues/111
    matches:
      - |-
        2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>    {file_error,
        2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>     "/srv/mq/rabbit@ctl1/quorum/rabbit@ctl1/names.dets",
        2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>     eacces}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Could not open file (/etc/rabbitmq/rabbitmq.conf) for Reason eacces
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{"/var/lib/rabbitmq/mnesia/rabbit@ctl1/msg_store_transient/0.rdq",eacces}}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> dets: file "/srv/mq/rabbit@ctl1/quorum/rabbit@ctl1/names.dets" not properly closed, repairing ...'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Message store for directory "/var/lib/rabbitmq/mnesia/rabbit@ctl1" is stopped

  - id: rabbitmq.vhost-files-closed
    severity: critical
    layer: messaging
    title: RabbitMQ may not open the files of a virtual host
    pattern: /Unable to recover vhost <<"(?<vhost>[^"]{0,200})">> data\. Reason \{badmatch,\{error,eacces\}/
    hints: [Unable to recover vhost]
    says: RabbitMQ may not open the files of the virtual host {vhost}
    symptom: The member runs, and refuses all clients of this virtual host.
    meaning: 'Files below msg_stores belong to another user: they were copied or restored as root. They are not damaged.'
    now:
      - '`chown -R rabbitmq: /var/lib/rabbitmq`'
      - '`rabbitmqctl restart_vhost -p VHOST`'
    prevent: Copy the data directory with `cp -a`.
    source: 'rabbitmq-server: rabbit_vhost_process.erl; seen with RabbitMQ 4.0.5'
    instead: [rabbitmq.damaged-store]
    matches:
      - 2026-11-21T12:03:04.123456789Z Unable to recover vhost <<"/">> data. Reason {badmatch,{error,eacces}}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unable to recover vhost <<"/">> data. Reason {badmatch,{error,not_a_dets_file}}

  - id: rabbitmq.log-unwritable
    severity: critical
    layer: messaging
    title: RabbitMQ cannot write its log
    pattern: "/failed to (?:open|create parent directory for) log file at '(?<file>[^']+)', reason: (?<why>.*)|cannot_log_to_file/"
    hints: ['log file at ', cannot_log_to_file]
    says: 'RabbitMQ does not start: it cannot write its log {file} ({why})'
    symptom: <<rabbitmq.member-down>>
    meaning: 'Mostly the file or its directory belongs to root: `rabbitmq-server` ran as root, or it was mounted so. Else the directory is missing, or its disk is full or read-only.'
    now:
      - '`chown -R rabbitmq: /var/log/rabbitmq /var/lib/rabbitmq; systemctl restart rabbitmq-server`'
    prevent: Start it by systemd only.
    source: 'RabbitMQ: deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{cannot_log_to_file,"/var/log/rabbitmq/rabbit@ctl2.log",{error,eacces}}}
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> failed to open log file at '/var/log/rabbitmq/rabbit@ctl2.log', reason: permission denied"
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> log(s) : /var/log/rabbitmq/rabbit@ctl2.log'

  - id: rabbitmq.log-is-directory
    severity: critical
    layer: messaging
    title: The log file of RabbitMQ is a directory
    pattern: '/failed to open log file at ''(?<file>[^'']{1,300})'', reason: illegal operation on a directory|cannot_log_to_file,\s?"(?<old>[^"]{1,300})",\s?(?:\{error,)?eisdir/'
    hints: [illegal operation on a directory, eisdir]
    instead: [rabbitmq.log-unwritable]
    says: 'RabbitMQ does not start: its log file {file}{old} is a directory'
    symptom: <<rabbitmq.member-down>>
    meaning: '`log.file` or RABBITMQ_LOGS names a directory where a file belongs. RabbitMQ also reads its variables without the prefix: a LOGS in the environment that is meant for another program counts too.'
    now:
      - '`env | grep LOGS` (Windows: `set LOGS`), and look into rabbitmq-env.conf: unset it, or name a file. A directory belongs into RABBITMQ_LOG_BASE or `log.dir`'
    prevent: Start it as a service, with an environment of its own.
    source: 'RabbitMQ: deps/rabbit_common/src/rabbit_env.erl; seen with RabbitMQ 4.0.5'
    matches:
      - "2026-11-21 12:03:04.123 [error] <0.216.0> failed to open log file at '/srv/logs', reason: illegal operation on a directory"
      - '2026-11-21 12:03:04.123 [notice] <0.45.0> Application rabbit exited with reason: {{cannot_log_to_file,"/srv/logs",eisdir},{rabbit,start,[normal,[]]}}'
    nearMisses:
      - "2026-11-21 12:03:04.123 [error] <0.216.0> failed to open log file at '/srv/logs/a.log', reason: permission denied"

  - id: rabbitmq.log-settings-old
    severity: critical
    layer: messaging
    title: RabbitMQ refuses a setting, mostly one of its log
    pattern: /lager_(?:console|file)_backend.{0,200}(?:badarg|bad_config|function_clause|undef)|\{bad_config,|\bbad_(?:console|file)_config/
    hints: [lager_, bad_config, bad_console_config, bad_file_config]
    programs: /rabbit|beam|erl/i
    says: RabbitMQ refuses a setting, mostly one of its log
    symptom: It does not start.
    meaning: 'The log settings may be of another release: `{lager_console_backend, info}` became `{lager_console_backend, [{level, info}]}` in 3.7; since 3.9 there is no lager at all.'
    now:
      - Take `{lager, …}` out of rabbitmq.config; `log.console = true`, `log.console.level = info` in rabbitmq.conf
    prevent: 'The new format: rabbitmq.conf.'
    source: 'RabbitMQ manual: Logging'
    audit: [MQ32]
    matches:
      - 2026-11-21 12:03:04.123 [error] <0.1.0> Failed to start handler lager_console_backend with reason {bad_console_config,info}
    nearMisses:
      - 2026-11-21 12:03:04.123 [info] <0.1.0> Server startup complete; 4 plugins started.

  - id: rabbitmq.rotation-date-wrong
    severity: critical
    layer: messaging
    title: RabbitMQ does not understand when to rotate its log
    pattern: '/Failed to parse rotation date spec: (?<spec>"[^"]{0,60}")/'
    hints: [Failed to parse rotation date spec]
    says: RabbitMQ refuses {spec} as the date of its log rotation
    symptom: This member does not start.
    meaning: log.file.rotation.date takes no words of logrotate, but $D0 for midnight, $W0 for Sunday.
    now:
      - Write `log.file.rotation.date = $D0`
    prevent: Run `hastack audit` on the file before a restart.
    source: 'rabbitmq-server: rabbit_logger_std_h.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ85]
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to parse rotation date spec: "daily" (error)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Logging: configured log handlers are now ACTIVE'
