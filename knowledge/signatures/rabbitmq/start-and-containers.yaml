# RabbitMQ not coming up under systemd or in a container.

signatures:
  - id: rabbitmq.boot-failed
    severity: critical
    layer: messaging
    title: RabbitMQ does not start
    pattern: '/Error during startup: (?!\{error,not_json)(?:\{error,$|(?<why>\{.{1,200}))|^Exception during startup:|(?<other>Erlang distribution running with another node name.{0,160})|^BOOT FAILED\s{0,4}$|init terminating in do_boot(?:",| \()\{could_not_start,rabbit/'
    hints:
      - '{could_not_start,rabbit'
      - BOOT FAILED
      - 'Exception during startup:'
      - 'Error during startup: {'
      - running with another node name
    general: kind
    vague: true
    says: 'RabbitMQ does not start: {why}{other}'
    symptom: This member stays down.
    meaning: 'A step of its start failed; the lines beside this one name it. Usual causes: the name of the host changed or does not resolve, a slip in its configuration, a port that is taken, files that belong to root or were damaged by a full disk, an Erlang that does not fit. "Error description: noproc": mostly Erlang is too new for this RabbitMQ. "badmatch" after a crash: mostly a damaged recovery.dets.'
    now:
      - '`journalctl -u rabbitmq-server -n 100 --no-pager`: the first error above BOOT FAILED'
      - Undo the last change of rabbitmq.conf, rabbitmq-env.conf, the plugins or the packages, and start it again
    prevent: Change one member first, and see it start.
    source: 'RabbitMQ: rabbit_prelaunch_errors.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z {"init terminating in do_boot",{could_not_start,rabbit,{{badmatch,{error,{{{badmatch....erl"},
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: BOOT FAILED'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Exception during startup:'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,no_configuration_schema_found}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,failed_to_initialize_feature_flags_registry}'

  - id: rabbitmq.no-answer-at-start
    severity: warning
    layer: messaging
    title: RabbitMQ did not come up
    pattern: '/(?:FAILED|TIMEOUT) - check \/var\/log\/rabbitmq\/startup_|^Error: process(?:_not_running| is not running\.)|Job for rabbitmq-server\.service failed(?: because the control process|\. See)|\{rabbit,failure_during_boot\b|Failed to start (?:rabbitmq-server\.service - )?RabbitMQ (?:broker|Messaging Server)\./'
    hints:
      - RabbitMQ broker.
      - RabbitMQ Messaging Server.
      - failure_during_boot
      - Job for rabbitmq-server
      - check /var/log/rabbitmq/startup_
      - 'Error: process_not_running'
      - 'Error: process is not running'
    says: RabbitMQ did not come up
    instead: [host.service-check]
    symptom: This member is down; an installation of its package fails with it.
    meaning: 'Most often the short name of the host is not in /etc/hosts, or has an old address there. Else: port 5672 is taken (Qpid, a second broker), rabbitmq.config has a slip, files below /var/lib/rabbitmq belong to root, or Erlang does not fit.'
    now:
      - 'The reason is in `journalctl -u rabbitmq-server`, or in /var/log/rabbitmq/startup_log and startup_err: run `hastack doctor` on them'
      - '`getent hosts $(hostname -s)`; `ss -ltnp | grep 5672`; `find /var/lib/rabbitmq ! -user rabbitmq`'
    prevent: Put the name of the host into /etc/hosts before the package is installed.
    source: https://github.com/lynckia/licode/issues/97; https://github.com/marvel-nccr/quantum-mobile/issues/134
    vague: true
    after:
      hints: [BOOT FAILED]
      seconds: 10
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to start RabbitMQ broker.'
      - 2026-11-21T12:03:04.123456789Z Job for rabbitmq-server.service failed. See 'journalctl -xn' for details.
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {"init terminating in do_boot",{rabbit,failure_during_boot}}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Job for rabbitmq-server.service failed because the control process exited with error code.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Starting rabbitmq-server: FAILED - check /var/log/rabbitmq/startup_{log, _err}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: process_not_running'
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 rabbitmq-server[7]: BOOT FAILED
        Nov 21 12:03:04 ctl1 systemd[1]: Failed to start RabbitMQ broker.
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Job for rabbitmq-server.service canceled.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Starting rabbitmq-server: SUCCESS'

  - id: rabbitmq.start-outlasts-unit
    severity: warning
    layer: messaging
    title: RabbitMQ does not finish its start in time
    pattern: '/^rabbitmq-server\.service: Failed with result ''timeout''|Job for rabbitmq-server\.service failed because a timeout/'
    hints:
      - "rabbitmq-server.service: Failed with result 'timeout'"
      - rabbitmq-server.service failed because a timeout
    # A stop that takes too long has the same result. After a start comes `Failed to start`.
    before: 'Stopped '
    says: RabbitMQ was still starting when its time was up
    symptom: '`systemctl start` hangs, then fails.'
    meaning: It waits for the member that stopped last, or the name of the host resolves to an address that does not answer. Old releases also need socat to tell systemd that they run.
    now:
      - Start all members at the same time; `getent hosts $(hostname -s)`; the end of /var/log/rabbitmq/rabbit@*.log
    prevent: Start the member first that stopped last.
    source: 'RabbitMQ 3.7: rabbit.erl'
    vague: true
    matches:
      - "Nov 21 12:03:04 ctl2 systemd[1]: rabbitmq-server.service: Failed with result 'timeout'."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 systemd[1]: rabbitmq-server.service: Failed with result 'exit-code'."

  - id: rabbitmq.pid-file-unfit
    severity: warning
    layer: messaging
    title: rabbitmqctl wait does not find the process of the broker
    pattern: /could_not_read_pid|garbage_in_pid_file/
    hints: [could_not_read_pid, garbage_in_pid_file]
    says: rabbitmqctl wait does not find the process of the broker
    symptom: The start counts as failed, whether or not the broker runs.
    meaning: The broker died before it wrote the file, or writes it to another path than the command names (RABBITMQ_PID_FILE, or another node name).
    now:
      - 'Read the log of the broker first. If it runs: name the same file on both sides, or use `rabbitmqctl await_startup`'
    prevent: Start the broker by the unit of its package.
    source: 'RabbitMQ 3.5: rabbit_control_main.erl'
    instead: [system.file-missing]
    vague: true
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error: {could_not_read_pid,{error,enoent}}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Waiting for pid file '/var/run/rabbitmq/pid' to appear

  - id: rabbitmq.second-node
    severity: warning
    layer: messaging
    title: RabbitMQ runs already
    pattern: '/node with name "?(?<node>[^"\s]+)"? (?:is )?already running on|it is in use by another node|the name (?<name>\S+) seems to be in use by another Erlang node|distribution port \d+ in use by |register error: \{\{badmatch,\{error,duplicate_name|epmd: node name already occupied rabbit\b(?!mq)|\{(?:duplicate_node_name,|dist_port_already_used,\d{1,5},\\?"rabbit)/'
    hints:
      - duplicate_node_name
      - dist_port_already_used
      - error,duplicate_name
      - already occupied rabbit
      - 'ERROR: distribution port'
      - already running on
      - it is in use by another node
      - seems to be in use by another Erlang
    says: 'RabbitMQ does not start: another one runs here'
    symptom: None while the other one serves; systemd shows the unit as failed.
    meaning: Mostly it was started by hand, by a container or by a cluster manager, and systemd starts a second one.
    now:
      - '`epmd -names; ps -C beam.smp -o pid,user,lstart,cmd`'
      - Stop the one that nobody manages, start the unit
    prevent: 'One way to start it: systemd or Pacemaker, not both.'
    source: 'RabbitMQ: deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {failed_to_start_child,prelaunch,{dist_port_already_used,25672,"rabbit","a"}}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {failed_to_start_child,prelaunch,{duplicate_node_name,"rabbit","a"}}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Protocol: "inet_tcp": register error: {{badmatch,{error,duplicate_name}}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ERROR: distribution port 25672 in use by rabbit@ctl1'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> ERROR: node with name "rabbit" is already running on host "ctl2"'
      - '2021-11-21 12:03:04.123 [error] <0.341.0> ERROR: node with name "rabbit" already running on "ctl2"'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Protocol 'inet_tcp': the name rabbit@ctl2 seems to be in use by another Erlang node"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> rabbit@ctl2 is running

  - id: rabbitmq.probe-too-strict
    severity: warning
    layer: messaging
    title: A probe of Kubernetes gives RabbitMQ too little time
    pattern: /(?:Liveness|Readiness|Startup) probe (?:failed|errored):.{0,200}(?:rabbitmq-diagnostics|rabbitmqctl).{0,200}(?:timed out|deadline exceeded)/
    hints: ['probe failed:', 'probe errored:']
    says: a probe of Kubernetes gives RabbitMQ too little time
    symptom: Pods restart, or never become ready.
    meaning: Each call of the tools starts an Erlang machine, which takes seconds under a CPU limit; a probe has one second by default.
    now:
      - Raise `timeoutSeconds` and the CPU limit, or use a TCP probe on 5672 for readiness and none for liveness
    prevent: Do not let a probe restart a member that waits for its peers.
    source: 'The manual of RabbitMQ: Monitoring, Health Checks as Readiness Probes'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Liveness probe failed: command "rabbitmq-diagnostics -q ping" timed out'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Liveness probe failed: HTTP probe failed with statuscode: 500'

  - id: rabbitmq.old-environment
    severity: critical
    layer: messaging
    title: A container of RabbitMQ is given variables that are gone
    pattern: /(?<name>RABBITMQ_\w+) is set but deprecated|deprecated environment variables? detected/
    hints: [is set but deprecated, deprecated environment variable]
    says: 'the image of RabbitMQ refuses old variables: {name}'
    symptom: It does not start.
    meaning: Since 3.9 the image has variables for the first user only; the rest belongs into rabbitmq.conf.
    now:
      - Remove the variable; write the setting into a file below /etc/rabbitmq/conf.d/
    prevent: rabbitmq.conf for everything.
    source: 'Official image of RabbitMQ: docker-entrypoint.sh, README'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: RABBITMQ_DEFAULT_PASS_FILE is set but deprecated'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z RABBITMQ_DEFAULT_USER is set

  - id: rabbitmq.entrypoint-cannot-write
    severity: warning
    layer: messaging
    title: The container of RabbitMQ cannot write its configuration
    pattern: '/sed: (?:cannot rename|can''t move|couldn''t open temporary file) ''?\/etc\/rabbitmq\/|touch: (?:cannot touch )?.?\/etc\/rabbitmq\/rabbitmq\.conf|\/etc\/rabbitmq\/rabbitmq\.conf(?:ig)?: (?:Read-only file system|Permission denied)/'
    hints: [/etc/rabbitmq/sed, /etc/rabbitmq/rabbitmq.conf]
    says: the container of RabbitMQ cannot write its configuration
    symptom: This member stays down.
    meaning: The entrypoint of images before 3.9 writes variables such as RABBITMQ_DEFAULT_USER into rabbitmq.conf. The file is mounted alone, read-only (a ConfigMap), or belongs to another user.
    now:
      - Put `default_user`, `default_pass` and the rest into the mounted file, and remove these variables
      - Or copy the files into a writable volume first (an init container), or take an image of 3.9 or later
    prevent: Try a change on one member first, and restart it before the others.
    source: 'docker-library/rabbitmq: docker-entrypoint.sh before 3.9'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> sed: cannot rename /etc/rabbitmq/sedMaHqMa: Device or resource busy'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> touch: cannot touch '/etc/rabbitmq/rabbitmq.conf': Permission denied"
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> config file(s) : /etc/rabbitmq/rabbitmq.conf'

  - id: rabbitmq.entrypoint-tls
    severity: critical
    layer: messaging
    title: The container of RabbitMQ cannot build its settings from its variables
    pattern: '/SSL requested, but missing required configuration|error: files specified, but missing|but old-style \(Erlang syntax\) configuration file/'
    hints:
      - SSL requested, but missing required configuration
      - 'error: files specified, but missing'
      - but old-style (Erlang syntax) configuration file
    says: the container of RabbitMQ cannot build its settings from its variables
    symptom: This member stays down.
    meaning: Mostly a file for TLS is missing. Images before 3.9 build their settings from variables. One RABBITMQ_SSL_ variable needs CACERTFILE, CERTFILE and KEYFILE, as paths inside the container; and no variable goes with a rabbitmq.config.
    now:
      - Mount the three files and name all of them, or drop the variables and write `ssl_options.*` into rabbitmq.conf
    prevent: Try a change on one member first, and restart it before the others.
    source: 'docker-library/rabbitmq: docker-entrypoint.sh before 3.9'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> error: SSL requested, but missing required configuration'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> started TLS (SSL) listener on [::]:5671
