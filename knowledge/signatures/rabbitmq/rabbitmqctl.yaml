# rabbitmqctl failing on its arguments or on the node that it asks.

signatures:
  - id: rabbitmq.command-words
    severity: warning
    layer: messaging
    title: rabbitmqctl does not understand its command line
    pattern: '/^Error \(argument validation\): (?<why>.{1,80})|^Error: could not recognise command|^Command ''(?<word>\w{1,60})'' not found\. ?$|^level \w{1,20} is not supported\. Try one of/'
    hints:
      - Error (argument validation)
      - could not recognise command
      - "' not found."
      - ' is not supported. Try one of'
    says: 'rabbitmqctl refuses its words: {why}{word}'
    symptom: The command did nothing.
    meaning: 'The command is of another release (`cluster` became `join_cluster`; `sync_queue` went with mirrored queues in 4.0) or of a plugin that is off, as `shovel_status`. Or the shell changed the words: `.*` without quotes becomes file names, and a password that begins with `-` is taken for an option.'
    now:
      - '`rabbitmqctl help COMMAND`; put patterns and passwords into single quotes, and `--` before a password that begins with `-`'
    prevent: Take commands from the manual of the installed release.
    source: RabbitMQ 4.0, run; https://github.com/hitachienergy/epiphany/issues/1984
    matches:
      - 2026-11-21T12:03:04.123456789Z level warn is not supported. Try one of debug, info, warning, error, critical, none
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error (argument validation): too many arguments.'
      - "Nov 21 12:03:04 ctl2 sh[812]: Command 'cluster' not found."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Command 'nova' not found, but can be installed with:"

  - id: rabbitmq.object-unknown
    severity: warning
    layer: messaging
    title: rabbitmqctl does not find the queue or policy
    pattern: '/^Object \(queue, stream, exchange, etc\) (?:''[^'']{1,255}'' )?was not found|^(?:Error: ?)?(?:Queue not found|Parameter does not exist)$/'
    hints: ['Object (queue, stream, exchange, etc)', Queue not found, Parameter does not exist]
    says: there is no such queue, policy or parameter in this virtual host
    symptom: Nothing was changed.
    meaning: Without `-p` the command looks in the virtual host `/` only. A policy counts as a parameter.
    now:
      - '`rabbitmqctl list_vhosts; rabbitmqctl list_queues -p VHOST name type; rabbitmqctl list_policies -p VHOST`'
    prevent: Always give `-p`.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z Object (queue, stream, exchange, etc) was not found
      - 2026-11-21T12:03:04.123456789Z Queue not found
      - 2026-11-21T12:03:04.123456789Z Parameter does not exist
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Queue not found in the scheduler

  - id: rabbitmq.tool-wrong-user
    severity: info
    layer: messaging
    title: A tool of RabbitMQ is run by the wrong user
    pattern: /Only root or rabbitmq (?:should|can) run/
    hints: [Only root or rabbitmq]
    says: The tool wants root or rabbitmq
    symptom: The command does nothing.
    meaning: The tool must read the cookie of the server.
    now:
      - Run it with `sudo`
    prevent: Run checks as the user rabbitmq.
    source: 'RabbitMQ: scripts/rabbitmq-script-wrapper'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Only root or rabbitmq can run rabbitmqctl'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Running as rabbitmq'

  - id: rabbitmq.tool-file-closed
    severity: warning
    layer: messaging
    title: rabbitmqctl may not read or write a file
    pattern: /^No permissions to (?:write to|read from) file (?<file>\S{1,200}) or its parent directory/
    hints: [' or its parent directory']
    says: rabbitmqctl may not use {file}
    symptom: Nothing was changed.
    meaning: Also when root calls it, the tool runs as the user rabbitmq, and on Debian in /var/lib/rabbitmq. /root is closed to it.
    now:
      - Give a whole path in a directory that rabbitmq may use, or `-` for standard output and input
    prevent: Export with `rabbitmqctl export_definitions - > FILE`.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z No permissions to write to file /root/x.json or its parent directory
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Exporting definitions in JSON to a file at "/root/x.json" ...

  - id: rabbitmq.locale
    severity: info
    layer: messaging
    title: The tools of RabbitMQ run without a UTF-8 locale
    pattern: /the VM is running with native name encoding of latin1/
    hints: [native name encoding of latin1]
    says: The locale is not UTF-8
    symptom: Scripts that read the output of rabbitmqctl stumble over the warning.
    meaning: LANG or LC_ALL names no UTF-8 locale, or one that is not installed. It is not the reason for any error below it.
    now:
      - '`export LC_ALL=C.UTF-8`'
    prevent: Set the locale in deployment scripts.
    source: The warning of Elixir itself
    noise: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: warning: the VM is running with native name encoding of latin1 which may cause Elixir to malfunction as it expects utf8.'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> native name encoding of utf8

  - id: rabbitmq.tool-without-distribution
    severity: warning
    layer: messaging
    title: A tool of RabbitMQ cannot start its own Erlang node
    pattern: '/Failed to initialize erlang distribution|Distribution failed: \{\{:shutdown/'
    hints: [Failed to initialize erlang distribution, 'Distribution failed: {{:shutdown']
    says: a tool of RabbitMQ cannot start its own Erlang node
    symptom: The command fails before it reaches the broker.
    meaning: "Below `auth` it is the cookie of this user: unreadable, open to others, empty, or no valid value. Below `net_kernel` epmd cannot start, or the host's name does not resolve."
    now:
      - '`ls -l /var/lib/rabbitmq/.erlang.cookie`: owner rabbitmq, mode 0400, one short line of letters and digits; run the tool as root'
      - '`getent hosts $(hostname -s); epmd -names`'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'RabbitMQ 4.1: rabbitmqctl.ex'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error: Failed to initialize erlang distribution: {{shutdown,'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Erlang distribution started

  - id: rabbitmq.not-running
    severity: critical
    layer: messaging
    title: The node of RabbitMQ that is asked for does not run
    pattern: '/epmd reports: node ''?\S+''? not running at all|''rabbit'' application not running/'
    hints: [not running at all, "'rabbit' application not running"]
    says: the node of RabbitMQ that is asked for does not run
    ends: silence
    symptom: If it is down, services use the other members, or wait when it was the last.
    meaning: 'The server is down or still waits for the others, or the command asks under another name than the server has, as after the host was renamed. Its own log says why it stopped: often the host name is not in /etc/hosts, or Erlang does not fit this release.'
    now:
      - '`journalctl -u rabbitmq-server -n 100`, /var/log/rabbitmq: why it stopped; `systemctl start rabbitmq-server`'
      - 'It does not start: `getent hosts $(hostname -s)` must give an address of this host; `df -h /var/lib/rabbitmq`; undo the last change in /etc/rabbitmq'
      - '"application not running": `rabbitmqctl start_app`. If that hangs, the node waits for the member that stopped last'
      - 'The server runs: `rabbitmqctl -n rabbit@NAME status` with the name from `epmd -names` and `hostname`'
    prevent: The name of the host never changes; it is in /etc/hosts of all members.
    source: 'RabbitMQ manual: rabbitmqctl; rabbit_nodes_common.erl, diagnostics'
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z * epmd reports: node 'rabbit' not running at all"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Status of node rabbit@ctl1 ...

  - id: rabbitmq.application-stopped
    severity: warning
    layer: messaging
    title: The Erlang node runs, RabbitMQ in it does not
    pattern: /this command requires the 'rabbit' app to be running on the target node/
    hints: ["'rabbit' app to be running"]
    says: RabbitMQ is not running inside its node
    symptom: This member takes no connections although its process exists.
    meaning: 'It still boots and waits for other members, `stop_app` was not followed by `start_app`, or pause_minority has paused it. Or its start fails again and again: its log says why.'
    now:
      - '`tail -30 /var/log/rabbitmq/rabbit@*.log`: if it waits for members, start those'
      - '`rabbitmqctl start_app`'
    prevent: Let scripts wait with `rabbitmqctl await_startup`.
    source: 'RabbitMQ: deps/rabbitmq_cli/lib/rabbitmqctl.ex'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: this command requires the 'rabbit' app to be running on the target node. Start it with 'rabbitmqctl start_app'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Starting node rabbit@ctl1 ...

  - id: rabbitmq.database-not-up
    severity: warning
    layer: messaging
    title: A command reaches a node whose database is not loaded
    pattern: /\{:?aborted, ?\{:?(?:no_exists, ?\[?:?rabbit_\w{1,40}|node_not_running,)|rabbit application is not running on node/
    hints: ['no_exists,', 'node_not_running,', rabbit application is not running]
    says: a command reaches a node whose database is not loaded
    symptom: Commands and log-ins fail on this member.
    meaning: Erlang runs, but RabbitMQ is stopped (stop_app), paused in a minority, or still starting. Scripts that add users right after the start meet this.
    now:
      - '`rabbitmqctl await_startup` before other commands; after stop_app, `rabbitmqctl start_app`'
      - 'It stays so: the log of the node says what it waits for'
    prevent: Let scripts wait for the start.
    source: 'RabbitMQ 3.5: rabbit_control_main.erl; Erlang/OTP 27: mnesia'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error: {aborted,{no_exists,rabbit_vhost}}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Adding vhost "nova" ...

  - id: rabbitmq.no-answer
    severity: warning
    layer: messaging
    title: A command gets no answer from a node of RabbitMQ
    pattern: '/unable to connect to node ''?(?<peer>[\w-]+@[\w.-]+)''?: nodedown|unable to perform an operation on node ''?(?<node>[\w-]+@[\w.-]+)''?|unable to connect to nodes \[[^\]]{1,200}\]: nodedown|\{:badrpc, :nodedown\}|unable to connect to node\b.{0,80}\bnodedown/'
    hints:
      - nodedown
      - unable to connect to nodes
      - :badrpc, :nodedown
      - ': nodedown'
      - unable to perform an operation on
    says: a command gets no answer from RabbitMQ ({peer}{node})
    vague: true
    ends: silence
    symptom: The command fails. If the node is down, services use the other members, or wait when it was the last.
    meaning: 'The server is down, is not reached, still waits for the others, or the command asks under another name than the server has: the host was renamed while it ran, or its name is not in /etc/hosts. A tool with another Erlang cookie fails too.'
    now:
      - '`journalctl -u rabbitmq-server -n 100`, /var/log/rabbitmq: why it stopped; `systemctl start rabbitmq-server`'
      - 'It does not start: `getent hosts $(hostname -s)` must give an address of this host; `df -h /var/lib/rabbitmq`; undo the last change in /etc/rabbitmq'
      - 'The server runs: `rabbitmqctl -n rabbit@NAME status` with the name from `epmd -names` and `hostname`'
      - 'The server runs and refuses the tool: use sudo; ~/.erlang.cookie must equal /var/lib/rabbitmq/.erlang.cookie'
    prevent: The name of the host never changes; it is in /etc/hosts of all members.
    source: 'RabbitMQ manual: rabbitmqctl; rabbit_nodes_common.erl, diagnostics'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: unable to connect to node: nodedown'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: unable to connect to node rabbit@ctl1: nodedown'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Status of node rabbit@ctl1 ...'

  - id: rabbitmq.tool-timed-out
    severity: warning
    layer: messaging
    title: A tool of RabbitMQ gets no answer in time
    pattern: /operation (?<what>\w+) on node \S+ timed out\. Timeout value used|\{:?badrpc, ?\{?:?timeout|Some queue\(s\) are unresponsive/
    hints: [timed out. Timeout value used, badrpc, queue(s) are unresponsive]
    says: rabbitmqctl {what} timed out
    symptom: Checks and deployments fail; services may hang too.
    meaning: The node still boots or waits for other members, a queue or a member hangs after a partition, or the name of the host resolves slowly.
    now:
      - The end of the log of the node; `time getent hosts $(hostname -s)`
      - '`rabbitmqctl cluster_status; rabbitmqctl list_unresponsive_queues`'
    prevent: Keep the names of all members in /etc/hosts.
    source: 'RabbitMQ: rabbitmqctl.ex, list_queues_command.ex'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: operation wait on node rabbit@ctl2 timed out. Timeout value used: 10000'
      - 'Nov 21 12:03:04 ctl2 sh[812]: {:badrpc, :timeout}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {badrpc,nodedown}'
