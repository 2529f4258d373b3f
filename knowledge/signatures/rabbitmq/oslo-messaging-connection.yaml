# Connections of oslo.messaging to RabbitMQ that fail or are blocked.

signatures:
  - id: messaging.unreachable
    severity: warning
    layer: messaging
    title: A service has no connection to RabbitMQ
    pattern: '/AMQP server on (?<peer>\S+) is unreachable(?!: \[Errno 13\])|Unable to connect to AMQP server(?: on (?<other>\S+))?|Connection failed: (?!\[Errno 13\]).*\(retrying in|Failed to (?:publish message to|consume message from|declare consumer for) (?:topic|queue)|AMQP server is unreachable/'
    hints:
      - AMQP server
      - 'Connection failed: '
      - Failed to publish message to
      - Failed to consume message from
      - Failed to declare consumer for
    says: a service has no connection to RabbitMQ {peer}{other}
    symptom: Requests that need a message hang until the service is connected again.
    meaning: 'The line says why. ECONNREFUSED: RabbitMQ is stopped, or listens on another address. EHOSTUNREACH or timed out: the host is down, the port in transport_url is wrong, or a firewall closes it. Reset by peer: the broker restarted, missed heartbeats, or a proxy cut an idle connection. "Server unexpectedly closed connection": often port 5671 without `ssl = true`, or a proxy without a broker behind it. Socket closed: password, virtual host, port or TLS are wrong. 127.0.0.1: transport_url is not read; it belongs under [DEFAULT]. Failed to resolve: the name is not in /etc/hosts.'
    now:
      - 'On the broker: `rabbitmqctl cluster_status; ss -ltn | grep 5672`; where firewalld runs, `firewall-cmd --add-port=5672/tcp`, and again with `--permanent`'
      - 'Does "Reconnected to AMQP server" follow? If not: `nc -vz MEMBER 5672` from this host'
      - 'Nova uses an old address or password though nova.conf is right: the cell keeps its own copy; on a controller `nova-manage cell_v2 update_cell --cell_uuid UUID` takes it, and the database address, from nova.conf. Not for cell0, which has a database of its own'
    prevent: All members in transport_url; kombu_reconnect_delay small; heartbeat 10 to 20 s.
    source: 'oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    audit: [MQ11, MQ12]
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: AMQP server is unreachable'
      - '2026-11-21 12:03:04.123 99 ERROR oslo.messaging._drivers.impl_rabbit [-] [05155d99] AMQP server on 10.0.0.12:5672 is unreachable: [Errno 104] Connection reset by peer. Trying again in 1 seconds.'
    nearMisses:
      - 2026-11-21 12:03:04.123 99 INFO oslo.messaging._drivers.impl_rabbit [-] Reconnected to AMQP server on 10.0.0.12:5672

  - id: messaging.connect-forbidden
    severity: warning
    layer: host
    title: The host forbids a service to connect to RabbitMQ
    pattern: '/(?:AMQP server on \S{1,100} is unreachable|impl_rabbit.{0,200}Connection failed): \[Errno 13\]|Connection failed: \[Errno 13\] [\w ]{1,20} \(retrying in/'
    hints: ['unreachable: [Errno 13]', 'Connection failed: [Errno 13]']
    says: the connection to RabbitMQ is forbidden on this host
    symptom: The service runs and is shown as down.
    meaning: 'SELinux does not let it connect to this port: openstack-selinux is not installed, or the port is not 5672. With TLS it can also be a key file that the service may not read.'
    now:
      - '`ausearch -m avc -ts recent`; `dnf install openstack-selinux`; another port: `semanage port -a -t amqp_port_t -p tcp PORT`'
    prevent: Install openstack-selinux on every host.
    source: 'oslo.messaging: impl_rabbit.py'
    matches:
      - '2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] AMQP server on ctl1:5672 is unreachable: [Errno 13] EACCES. Trying again in 1 seconds.'
    nearMisses:
      - '2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] AMQP server on ctl1:5672 is unreachable: [Errno 113] EHOSTUNREACH. Trying again in 1 seconds.'

  - id: messaging.closed-by-broker
    severity: warning
    layer: messaging
    title: RabbitMQ ends the connection of a service
    pattern: '/AMQP server (?:on )?(?<peer>\S+) closed the connection|CONNECTION_FORCED(?: - (?<why>[^\n(]{1,100}))?|Too many heartbeats missed|connection exception connection_forced/'
    hints:
      - exception connection_forced
      - ' closed the connection'
      - CONNECTION_FORCED
      - Too many heartbeats missed
    says: 'RabbitMQ {peer} ended the connection: {why}'
    symptom: Requests wait until the service is connected again.
    meaning: 'Right at the start of the connection: the log-in, the virtual host or TLS is wrong. Later: the member was stopped, an administrator closed it, or heartbeats did not arrive.'
    now:
      - 'The log of RabbitMQ at this second says which: "invalid credentials", "vhost … not found", "missed heartbeats", "shutdown"'
      - '`rabbitmqctl authenticate_user USER PASSWORD` with the values of transport_url'
      - 'TLS on one side only: port 5671 needs `ssl = true` in `[oslo_messaging_rabbit]`, port 5672 must not have it'
      - 'Missed heartbeats of an idle API under Apache or uWSGI are mostly harmless: it connects again. Behind HAProxy: name the members in `transport_url` instead'
    prevent: One account for all services, made by definitions at boot.
    source: 'oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    audit: [MQ12]
    atLeast: 2
    matches:
      - |-
        2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] AMQP server ctl1:5672 closed the connection. Check login credentials: Socket closed
        2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] AMQP server ctl2:5672 closed the connection. Check login credentials: Socket closed
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Reconnected to AMQP server on ctl1:5672

  - id: messaging.connection-cut
    severity: warning
    layer: messaging
    title: The connection of a service to RabbitMQ is cut
    pattern: '/A recoverable connection\/channel error occurred, trying to reconnect: (?<why>.{1,80})|Unexpected error during heartbear?t thread processing|(?:OS|IO)Error: (?:Server unexpectedly closed connection|Socket closed)|RecoverableConnectionError: connection already closed/'
    hints:
      - connection already closed
      - recoverable connection/channel error
      - thread processing, retrying
      - Server unexpectedly closed connection
      - 'Error: Socket closed'
    says: The connection to RabbitMQ was cut ({why})
    symptom: 'Mostly nothing: the service connects again. Single requests are slow.'
    meaning: 'In an API under mod_wsgi or uWSGI: no heartbeats are sent while it is idle, and the broker closes the connection. Otherwise a load balancer or firewall cuts idle connections, or a broker restarted. At once on each try: password, virtual host or TLS.'
    now:
      - The log of RabbitMQ at this second says which
      - 'APIs under WSGI: `heartbeat_in_pthread = true` in [oslo_messaging_rabbit], where the release has it'
      - List the brokers in transport_url, with no load balancer between
    prevent: Let services talk to the brokers directly.
    source: 'oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    atLeast: 10
    matches:
      - |
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
        Nov 21 12:03:04 ctl2 sh[812]: amqp.exceptions.RecoverableConnectionError: connection already closed
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] A recoverable connection/channel error occurred, trying to reconnect: [Errno 104] Connection reset by peer'
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] OSError: Server unexpectedly closed connection'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] Reconnected to AMQP server on 10.0.0.11:5672

  - id: messaging.heartbeat-thread
    severity: warning
    layer: messaging
    title: The heartbeats of a service run in a thread that it cannot have
    pattern: /(?:heartbeat|unreachable).{0,80}cannot switch to a different thread/
    hints: [cannot switch to a different thread]
    says: 'heartbeats fail: a thread of the wrong kind'
    symptom: The service loses its connection to RabbitMQ again and again.
    meaning: '`heartbeat_in_pthread` is on in a service that uses green threads; it is for APIs under Apache or uWSGI.'
    now:
      - '`[oslo_messaging_rabbit] heartbeat_in_pthread = false` for all but the APIs under WSGI; restart the service'
    prevent: 'Leave the option out: newer releases have it off.'
    source: 'oslo.messaging: heartbeat_in_pthread'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Unexpected error occurred in heartbeat thread, retrying...: greenlet.error: cannot switch to a different thread'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] greenlet.error: cannot switch to a different thread'

  - id: messaging.blocked
    severity: critical
    layer: messaging
    title: RabbitMQ blocks a service
    pattern: '/The broker has blocked the connection: (?<why>.*)/'
    hints: [broker has blocked the connection]
    instead: [rabbitmq.publishers-blocked]
    says: 'RabbitMQ blocks publishers: {why}'
    symptom: Everything hangs.
    meaning: Memory or disk alarm on a member.
    now:
      - 'See rabbitmq.memory-alarm and rabbitmq.disk-alarm: `rabbitmq-diagnostics alarms`'
    prevent: Alert on the memory and the free disk of the brokers.
    source: 'oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    matches:
      - '2026-11-21 12:03:04.123 99 ERROR oslo.messaging._drivers.impl_rabbit [-] The broker has blocked the connection: low on memory'
    nearMisses:
      - 2026-11-21 12:03:04.123 99 INFO oslo.messaging._drivers.impl_rabbit [-] The broker has unblocked the connection

  - id: messaging.pool-limit
    severity: warning
    layer: messaging
    title: A service has more calls open than connections to RabbitMQ
    pattern: '/Connection pool limit exceeded: current size (?<size>\d+)/'
    hints: [Connection pool limit exceeded]
    says: more than {size} calls wait for an answer in one process
    symptom: Requests of this service get slower.
    meaning: 'Answers are late: the other side is down, stalled or too small, so that calls pile up.'
    now:
      - '`rabbitmqctl list_queues name messages consumers | sort -k2 -n | tail`: whose queue grows'
    prevent: More workers on the side that answers; rpc_conn_pool_size only when that is done.
    source: 'oslo.messaging: oslo_messaging/_drivers/pool.py'
    atLeast: 2
    matches:
      - '2026-11-21 12:03:04.123 99 WARNING oslo_messaging._drivers.pool [-] Connection pool limit exceeded: current size 30 surpasses max configured rpc_conn_pool_size 30'
    nearMisses:
      - 2026-11-21 12:03:04.123 99 DEBUG oslo_messaging._drivers.pool [-] Pool creating new connection
