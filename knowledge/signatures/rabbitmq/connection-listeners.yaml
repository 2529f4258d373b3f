# The ports on which RabbitMQ listens for clients.

signatures:
  - id: rabbitmq.port-taken
    severity: critical
    layer: messaging
    title: RabbitMQ cannot open one of its ports
    pattern: /could not bind to distribution port (?<port>\d+) on host|Failed to start Ranch listener \S+ .*?(?:reason|for reason) (?<why>eaddrinuse|eaddrnotavail|eacces)|\{listen,\S*?(?<reason>eaddrinuse|eaddrnotavail)|could_not_start_listener(?!.{0,600}(?:no_cert|\{options,))|distribution port \d+ in use on |\{listen_error,\{acceptor,[^ ]{1,80},eaddr(?:inuse|notavail)|\{cannot_listen,\{[\d,]{7,50}\},(?<number>\d{1,5}),(?<cause>\w{1,20})\}|\{dist_port_already_used,\d{1,5},not_erlang/
    hints:
      - dist_port_already_used
      - cannot_listen
      - '{listen_error,{acceptor'
      - 'ERROR: distribution port'
      - could not bind to distribution port
      - Failed to start Ranch listener
      - eaddrinuse
      - eaddrnotavail
      - could_not_start_listener
    programs: /rabbit/i
    says: RabbitMQ cannot open its port {port}{number} ({why}{reason}{cause})
    symptom: <<rabbitmq.member-down>>
    meaning: Another program has the port (HAProxy in front of it on all addresses, a second broker, qpidd or ActiveMQ), two listeners of its own have one port, the address is not here, or the port is below 1024 or SELinux forbids it (eacces).
    now:
      - '`ss -ltnp | grep -e 5672 -e 25672 -e 15672`: who has it'
      - '`ip -br addr`: is the address of `listeners.tcp` here?'
    prevent: RabbitMQ binds its host's own address, HAProxy the VIP.
    source: 'RabbitMQ: deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl; Ranch: src/ranch_listener_sup.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {dist_port_already_used,25672,not_erlang,"a"}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {failed_to_start_child,tcp_listener,{cannot_listen,{0,0,0,0},5672,eaddrinuse}}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> exception exit: {listen_error,{acceptor,{0,0,0,0},5671},eaddrinuse}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ERROR: distribution port 25672 in use on ctl1 (by non-Erlang process?)'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {could_not_start,rabbitmq_management,{could_not_start_listener,[{port,15672}],eaddrinuse}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Failed to start Ranch listener {acceptor,{0,0,0,0,0,0,0,0},5672} in ranch_tcp:listen([{port,5672}]) for reason eaddrinuse (address already in use)
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> ERROR: could not bind to distribution port 25672 on host ctl2. It could be in use by another process'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> started TCP listener on [::]:5672

  - id: rabbitmq.listener-form-wrong
    severity: critical
    layer: messaging
    title: tcp_listeners has the wrong form
    pattern: /rabbit_networking(?::tcp_listener_addresses\/1|,tcp_listener_addresses,\s{0,80}\[["<])/
    hints: [tcp_listener_addresses]
    says: tcp_listeners has the wrong form
    symptom: This member stays down.
    meaning: A port stands in quotes, or address and port are one string.
    now:
      - Write `{tcp_listeners, [5672]}` or `{tcp_listeners, [{"10.0.0.11", 5672}]}`
    prevent: Try a change on one member first, and restart it before the others.
    source: RabbitMQ 4.0, run
    vague: true
    audit: [MQ43]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> rabbit_networking:tcp_listener_addresses/1, line 146
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> started TCP listener on [::]:5672

  - id: rabbitmq.listener-address-wrong
    severity: critical
    layer: messaging
    title: A listener of RabbitMQ has no usable address
    pattern: /\{invalid_host,\s{0,40}"(?<host>[^"]{1,80})"|invalid port \S{1,20} - not 0\.\.65535|\{invalid_port,|Invalid value for \$RABBITMQ_(?:NODE|DIST)_PORT/
    hints: ['{invalid_host,', not 0..65535, '{invalid_port,', Invalid value for $RABBITMQ_]
    says: a listener of RabbitMQ has no usable address
    symptom: This member stays down.
    meaning: tcp_listeners, NODE_IP_ADDRESS or NODE_PORT has a name that does not resolve, or a port that is no number. Kubernetes sets variables such as RABBITMQ_NODE_PORT=tcp://… by itself for a service called rabbitmq-node.
    now:
      - 'Write an address of this host and a plain number: `listeners.tcp.default = 10.0.0.11:5672`'
      - Look for the variable in rabbitmq-env.conf and in the environment of the unit or pod
    prevent: Try a change on one member first, and restart it before the others.
    source: 'RabbitMQ 4.1: rabbit_networking.erl, rabbit_env.erl'
    instead: [rabbitmq.boot-failed, system.name-unknown]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{invalid_host,"mq1",nxdomain}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> started TCP listener on [::]:5672

  - id: rabbitmq.listener-absent
    severity: warning
    layer: messaging
    title: RabbitMQ has no listener where one is expected
    pattern: /No listener for (?<what>(?:port|protocol) \S{1,20}) is active on node/
    hints: [No listener for p]
    says: RabbitMQ has no listener for {what}
    symptom: Clients get "Connection refused".
    meaning: The plugin for it is not enabled, the listener is not in a file that the node has read, or the node is in maintenance mode.
    now:
      - '`rabbitmq-diagnostics listeners; rabbitmq-plugins list -e`; `rabbitmq-diagnostics status` names the files that were read'
      - TLS needs `listeners.ssl.default = 5671`; after a drain, `rabbitmq-upgrade revive`
    prevent: Check the listeners after each change.
    source: RabbitMQ 4.0, run
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> No listener for port 5671 is active on node rabbit@ctl1. Found listeners that use the following ports: 5672, 25672'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> A listener for port 5672 is running on node rabbit@ctl1.

  - id: rabbitmq.shown-on-loopback
    severity: info
    layer: messaging
    title: RabbitMQ listens for clients on the loopback address
    pattern: '/Interface: (?:127\.0\.0\.1|\[::1\]), port: 567[12],|\{amqp,567[12],"127\.0\.0\.1"\}|(?:^|\s)127\.0\.0\.1:5672 .{0,60}beam/'
    hints: ['Interface: 127.0.0.1, port: 567', 'Interface: [::1], port: 567', '{amqp,567', '127.0.0.1:5672 ']
    says: RabbitMQ listens for clients on the loopback address
    symptom: Other hosts get "Connection refused".
    meaning: NODE_IP_ADDRESS in rabbitmq-env.conf, or a listener in the configuration, names 127.0.0.1.
    now:
      - For other hosts remove NODE_IP_ADDRESS, write `listeners.tcp.default = 5672`, and restart the broker
    prevent: Check the listeners from another host.
    source: 'RabbitMQ 4.0, run: rabbitmqctl status'
    audit: [MQ28, MQ51]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Interface: 127.0.0.1, port: 5672, protocol: amqp, purpose: AMQP 0-9-1 and AMQP 1.0'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {listeners,[{clustering,25672,"::"},{amqp,5672,"127.0.0.1"}]},
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Interface: [::], port: 5672, protocol: amqp, purpose: AMQP 0-9-1 and AMQP 1.0'

  - id: rabbitmq.client-no-broker
    severity: warning
    layer: messaging
    title: A client library finds no broker at its address
    pattern: '/pika\.exceptions\.(?:AMQPConnectionError|IncompatibleProtocolError)|None of the specified endpoints were reachable|Cannot connect to amqps?:\/\/|AmqpConnectException: |(?:ECONNREFUSED |dial tcp )\S{1,80}:5672\b/'
    hints:
      - AmqpConnectException
      - 'ECONNREFUSED '
      - 'dial tcp '
      - exceptions.AMQPConnectionError
      - IncompatibleProtocolError
      - specified endpoints were reachable
      - Cannot connect to amqp
    says: a client library finds no broker at its address
    symptom: The client does not connect.
    meaning: 'The broker is stopped or still starting, a firewall closes 5672, or the address is wrong: in a container localhost is the container itself. Or the port is that of the web page (15672) or of TLS (5671). The .NET client says this for a refused log-in too, as of guest from another host.'
    now:
      - '`nc -vz HOST 5672` from where the client runs; `rabbitmq-diagnostics listeners` on the broker'
      - 'Containers: name the broker by its service, and let the client try again until it has started'
      - 'The line shows guest and 127.0.0.1, which you never set: the client has not loaded its settings (Celery: `broker_url`, and `-A`)'
      - '.NET: read the inner exception; for ACCESS_REFUSED make a user with permissions in the virtual host'
    prevent: Try clients against a broker of the same release.
    source: 'pika: exceptions.py; the manual of RabbitMQ: Troubleshooting Network Connectivity'
    instead: [system.connection-refused]
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error: connect ECONNREFUSED 127.0.0.1:5672'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pika.exceptions.AMQPConnectionError
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error: connect ECONNREFUSED 127.0.0.1:15672'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Connected to amqp://mq1:5672//
