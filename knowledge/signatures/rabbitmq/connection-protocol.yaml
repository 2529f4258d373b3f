# AMQP handshakes, heartbeats and dropped clients of RabbitMQ.

signatures:
  - id: rabbitmq.wrong-port
    severity: warning
    layer: messaging
    title: Something speaks another protocol to RabbitMQ
    pattern: /(?<what>TLS client|HTTP GET request) detected on|client did not start with AMQP protocol header|\{bad_(?:header|version),(?!<<(?:"PROXY |13,10,13,10))/
    hints: [' detected on ', client did not start with AMQP, '{bad_header,', '{bad_version,']
    programs: /rabbit/i
    says: 'RabbitMQ was spoken to in another protocol: {what}'
    symptom: That client never connects.
    meaning: '`ssl=true` in transport_url and a port without TLS (5672 instead of 5671), a browser or health check that speaks HTTP to 5672 (the web page is on 15672), or a client of AMQP 1.0 or MQTT.'
    now:
      - 'The address in the line is the client: compare its transport_url and `[oslo_messaging_rabbit] ssl` with `rabbitmq-diagnostics listeners`'
      - 'A load balancer: check by TCP, or HTTP on port 15672'
    prevent: TLS for all clients or for none, on its own port.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl'
    atLeast: 2
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> TLS client detected on non-TLS AMQP port. Ensure the client is connecting to the correct port.
      - 2021-11-21 12:03:04.123 [error] <0.341.0> {bad_header,<<22,3,1,2,0,1,0,1>>}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> accepting AMQP connection <0.9.0> (10.0.0.11:4711 -> 10.0.0.12:5672)

  - id: rabbitmq.amqp10-off
    severity: warning
    layer: messaging
    title: A client speaks AMQP 1.0, and RabbitMQ does not
    pattern: /amqp1_0_plugin_not_enabled/
    hints: [amqp1_0_plugin_not_enabled]
    says: a client speaks AMQP 1.0, and RabbitMQ does not
    symptom: The client is cut off at once.
    meaning: Before 4.0 that protocol is a plugin. For OpenStack, `amqp://` in transport_url means AMQP 1.0.
    now:
      - 'OpenStack: write `rabbit://`. Other clients: `rabbitmq-plugins enable rabbitmq_amqp1_0`'
    prevent: Use a client library for AMQP 0-9-1.
    source: 'RabbitMQ 3.8: rabbit_reader.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {amqp1_0_plugin_not_enabled,{0,1,0,0}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> accepting AMQP connection <0.1.0>

  - id: rabbitmq.proxy-header
    severity: warning
    layer: messaging
    title: RabbitMQ and its load balancer disagree on the PROXY protocol
    pattern: /error when receiving proxy header|\{bad_header,<<(?:"PROXY |13,10,13,10,0,13,10,81)/
    hints: [error when receiving proxy header, '{bad_header,<<']
    says: the PROXY header is missing or not expected
    symptom: Connections are closed at once.
    meaning: 'bad_header: HAProxy has `send-proxy`, and the broker lacks `proxy_protocol = true`. "proxy header": the broker has it, and this client or health check came without the header. With it, nobody can connect directly.'
    now:
      - 'Set both or neither: `send-proxy` on the server lines, `proxy_protocol = true` in rabbitmq.conf'
    prevent: List the brokers in transport_url, with no load balancer between.
    source: 'RabbitMQ: rabbit_networking.erl, rabbit_reader.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {bad_header,<<"PROXY TC">>}
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> error when receiving proxy header: TCP socket was closed prematurely'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {bad_header,<<"GET / HT">>}

  - id: rabbitmq.handshake-timeout
    severity: warning
    layer: messaging
    title: Clients do not finish their log-in to RabbitMQ in time
    pattern: /\{?handshake_timeout,\s*(?<where>\w+)/
    hints: ['handshake_timeout,']
    programs: /rabbit/i
    says: clients did not finish their log-in to RabbitMQ ({where})
    symptom: Services take long to come back after a failover.
    meaning: All clients reconnect at once and the broker is too busy, or something opens the port and says nothing.
    now:
      - '`uptime` and `rabbitmq-diagnostics memory_breakdown` on the member'
      - 'One address only: a monitor or load balancer that holds the port open'
      - 'Each log-in hangs some seconds: slow DNS; put the names of broker and clients into /etc/hosts, and leave `reverse_dns_lookups` off'
    prevent: '`handshake_timeout = 20000`; fewer workers per service.'
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl; guide: Networking'
    atLeast: 3
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {handshake_timeout,frame_header}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> handshake_timeout is 10000

  - id: rabbitmq.opening-broke-off
    severity: warning
    layer: messaging
    title: A client is cut off while it opens its connection
    pattern: /Socket closed abruptly during opening handshake|Frame size exceeds frame max/
    hints: [during opening handshake, exceeds frame max]
    says: the opening of a connection to RabbitMQ broke off
    symptom: This client does not connect.
    meaning: 'The port is not that of plain AMQP: 15672 is the web page, 5671 needs amqps://. Or the broker still starts behind a proxy or a port of Docker. Or an old amqplib asks for frames of 4096 bytes, which RabbitMQ 4.1 refuses.'
    now:
      - '`rabbitmq-diagnostics listeners`, and the log of RabbitMQ at this second'
      - Update amqplib, or add `?frameMax=131072` to the address
    prevent: Let the client try again until the broker has started.
    source: 'amqplib: lib/connection.js'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error: Socket closed abruptly during opening handshake'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Socket closed'

  - id: rabbitmq.limits-not-agreed
    severity: warning
    layer: messaging
    title: A client asks for a frame size or number of channels that RabbitMQ does not allow
    pattern: /negotiated (?<limit>frame_max|channel_max) = (?<asked>\d+).{0,20} is (?:lower|higher) than the/
    hints: [negotiated frame_max, negotiated channel_max]
    says: RabbitMQ refuses {limit} = {asked}
    symptom: This client cannot connect; others can.
    meaning: 'An old library meets a newer broker: it asks for no limit of channels (0), or for frames of 4096 bytes, where new releases want 8192.'
    now:
      - Update the library, or set `frame_max` to 131072 and `channel_max` to 2047 in the client
    prevent: Update clients before the broker.
    source: 'RabbitMQ: rabbit_reader.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> failed to negotiate connection parameters: negotiated frame_max = 4096 is lower than the minimum allowed value (8192)'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> number of channels opened (2047) has reached the negotiated channel_max (2047)

  - id: rabbitmq.frames-broken
    severity: warning
    layer: messaging
    title: RabbitMQ and a client do not understand each other’s frames
    pattern: /FRAME_ERROR - type \d+|\{(?:frame_too_large|invalid_frame_end_marker),|UNEXPECTED_FRAME - expected content|Process forked after connection established|Received 0x[\da-f]{2} while expecting 0xce/
    hints:
      - FRAME_ERROR - type
      - '{frame_too_large,'
      - invalid_frame_end_marker
      - while expecting 0xce
      - 'UNEXPECTED_FRAME - '
      - Process forked after connection
    says: A frame of AMQP is broken
    symptom: The connection is closed, and the client connects again.
    meaning: 'At the start: the port speaks something else, such as TLS or HTTP. Later: two threads or forked processes write to one connection, or the headers of a message are larger than frame_max. frame_too_large during the log-in: a long OAuth token needs a larger `initial_frame_max`.'
    now:
      - Compare port and `ssl` of the client with `rabbitmq-diagnostics listeners`
      - Under uWSGI set `lazy-apps = true`; for large headers raise `frame_max`
    prevent: Give each process its own connection.
    source: 'RabbitMQ: rabbit_reader.erl; https://github.com/cloudamqp/amqproxy/issues/162'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Basic.publish: (505) UNEXPECTED_FRAME - expected content header for class 60, got non content header frame instead'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> FRAME_ERROR - type 2, all octets = <<>>: {frame_too_large,140000,131064}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> frame_max = 131072

  - id: rabbitmq.connection-limit
    severity: critical
    layer: messaging
    title: RabbitMQ reached a limit of connections
    pattern: /(?:(?<what>node|vhost|user)|':) connection limit \((?<limit>\d+)\) is reached/
    hints: [' connection limit (']
    instead: [rabbitmq.no-permission]
    says: 'RabbitMQ refuses connections: the {what} limit of {limit} is reached'
    symptom: Services that restart or fail over cannot come back.
    meaning: 'Somebody set a limit, and the clients have reached it: there are more of them, one leaks connections, or all came to the members that are left.'
    now:
      - '`rabbitmqctl list_vhost_limits --global; rabbitmqctl list_user_limits --user USER`'
      - '`rabbitmqctl clear_vhost_limits -p VHOST` lifts all limits of that virtual host; `connection_max` in rabbitmq.conf for the node'
    prevent: Limits that hold for all clients on one member.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl'
    matches:
      - "Nov 21 12:03:04 ctl2 rabbitmq-server[812]: access to vhost 'nova' refused for user 'nova': connection limit (100) is reached"
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> access to vhost '/' refused for user 'nova': vhost connection limit (100) is reached"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> connection 100 accepted

  - id: rabbitmq.missed-heartbeats
    severity: warning
    layer: messaging
    title: Clients miss heartbeats
    pattern: '/[Mm]issed heartbeats from client, timeout: (?<seconds>\d+)s|\{heartbeat_timeout,running\}/'
    hints: ['{heartbeat_timeout,running}', issed heartbeats from client]
    says: clients missed heartbeats ({seconds} s)
    symptom: Requests are slow or done twice.
    meaning: The client's host died, the network or a proxy dropped the connection, or its process is too busy to send heartbeats (common under mod_wsgi and uWSGI).
    now:
      - 'One host only: is it dead or overloaded? `uptime`'
      - 'API services under WSGI: `heartbeat_in_pthread = true` in [oslo_messaging_rabbit], where the release has it; never for nova-compute or agents. An idle API connects again by itself'
    prevent: heartbeat_timeout_threshold 10 to 20.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl; guide: Heartbeats'
    audit: [MQ12]
    atLeast: 3
    matches:
      - |
        Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Missed heartbeats from client, timeout: 60s
        Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Missed heartbeats from client, timeout: 60s
        Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Missed heartbeats from client, timeout: 60s
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {heartbeat_timeout,running}
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> missed heartbeats from client, timeout: 60s'
      - |-
        =ERROR REPORT==== 14-Aug-2020::06:25:44 ===
        closing AMQP connection <0.1.2> (10.0.0.1:5 -> 10.0.0.2:5672):
        missed heartbeats from client, timeout: 60s
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> heartbeat ok

  - id: rabbitmq.client-busy
    severity: warning
    layer: messaging
    title: A client loses its connection while it works
    pattern: '/StreamLostError: Stream connection lost|MissedHeartbeatException|pika\.exceptions\.ConnectionClosed\b(?!: \([345]\d\d)/'
    hints:
      - MissedHeartbeatException
      - exceptions.ConnectionClosed
      - 'StreamLostError: Stream connection lost'
    says: a client loses its connection while it works
    symptom: Messages are delivered again, and the next call fails.
    meaning: pika sends heartbeats only while its own loop runs. During long work or sleep the broker misses them and closes the connection; sharing a connection between threads or forked processes breaks it too. Otherwise the broker restarted, or a load balancer cut the idle connection.
    now:
      - Do long work in another thread and acknowledge with `add_callback_threadsafe`, or call `process_data_events` meanwhile
      - The log of the broker says "missed heartbeats" if that is it
      - 'A publisher that is mostly idle: connect again on this error. Behind HAProxy keep `timeout client` and `timeout server` above the heartbeat'
    prevent: Try clients against a broker of the same release.
    source: 'pika: exceptions.py, connection.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: com.rabbitmq.client.MissedHeartbeatException: Heartbeat missing'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pika.exceptions.StreamLostError: Stream connection lost: ConnectionResetError(104, 'Connection reset by peer')"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 rabbitmq-server[812]: pika.exceptions.ConnectionClosed: (403, 'refused')"
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Stream connection established

  - id: rabbitmq.client-does-not-read
    severity: warning
    layer: messaging
    title: RabbitMQ cuts off a client that does not read
    pattern: /\{writer,\s*send_failed,\s*\{error,\s*timeout\}\}|\{heartbeat_send_error,timeout\}/
    hints: [heartbeat_send_error, send_failed]
    says: a client took nothing from its connection
    symptom: A service loses its connection and gets its messages again.
    meaning: The client is blocked or swapping, takes more messages than it can work on, or the network drops large packets.
    now:
      - The line above names the client; look at load and memory there
      - '`ping -M do -s 1472 CLIENT` (8972 with jumbo frames)'
      - 'Limit what it takes at once: `rabbit_qos_prefetch_count` in [oslo_messaging_rabbit]'
    prevent: One MTU on the whole path, and a prefetch limit for consumers of notifications.
    source: 'RabbitMQ: deps/rabbit_common/src/rabbit_writer.erl, deps/rabbit/src/rabbit_reader.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z {inet_error,{heartbeat_send_error,timeout}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {writer,send_failed,{error,timeout}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {writer,send_failed,{error,closed}}

  - id: rabbitmq.peer-vanished
    severity: warning
    layer: messaging
    title: The broker's connection to a client times out
    pattern: /\{inet_error, ?(?:etimedout|ehostunreach)\}/
    hints: ['{inet_error,']
    says: the broker's connection to a client times out
    symptom: The client hangs until it notices, and connects again.
    meaning: A firewall, NAT or load balancer dropped the idle connection, or the client's host went away without closing it.
    now:
      - Turn heartbeats on in the client, at less than half of the idle limit on the way; connect to the brokers directly
    prevent: Try a change on one member first.
    source: 'RabbitMQ 4.1: rabbit_reader.erl; the manual: Heartbeats'
    instead: [system.unreachable]
    atLeast: 3
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> closing AMQP connection <0.1.0> (10.0.0.21:4711 -> 10.0.0.11:5672): {inet_error,etimedout}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {inet_error,enotconn}

  - id: rabbitmq.client-left
    severity: info
    layer: messaging
    title: Clients leave RabbitMQ without a word
    noise: true
    pattern: '/client unexpectedly closed TCP connection|\{socket_error,enotconn\}|AMQP connection <[\d.]{5,30}>: enotconn|\bconnection_closed_abruptly\b|\{inet_error, ?econnreset\}/'
    hints:
      - '>: enotconn'
      - connection_closed_abruptly
      - '{inet_error,'
      - client unexpectedly closed TCP
      - '{socket_error,enotconn}'
    says: ''
    symptom: None, unless clients report errors too.
    meaning: 'A client ended without closing its connection, or the load balancer only looks whether the port is open. At even intervals for clients that run: a proxy or firewall cuts idle connections.'
    now:
      - 'Nothing, if clients work. Else keep the idle limits on the way (HAProxy: `timeout client`, `timeout server`) above the heartbeat'
    prevent: Nothing.
    source: 'RabbitMQ manual: Networking, proxies'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error on AMQP connection <0.21024.4027>: enotconn (socket is not connected)'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: connection_closed_abruptly'
      - '2026-11-21 12:03:04.123 [warning] <0.1.0> closing AMQP connection <0.1.0>: client unexpectedly closed TCP connection'
    nearMisses:
      - 2026-11-21 12:03:04.123 [info] <0.1.0> closing AMQP connection <0.1.0>
