# Declaring and deleting queues and exchanges in RabbitMQ.

signatures:
  - id: rabbitmq.precondition
    severity: warning
    layer: messaging
    title: A queue exists with other properties
    pattern: /inequivalent arg '(?<arg>[^']+)' for (?<kind>queue|exchange) '(?<queue>[^']+)'|cannot redeclare exchange '[^']{1,200}' in vhost|parameters for queue '[^']{1,200}' in vhost '[^']{0,80}' not equivalent|PRECONDITION_FAILED - inequivalent arg (?!'[^']{1,80}' for (?:queue|exchange) ')/
    hints: [cannot redeclare exchange, "' not equivalent", inequivalent arg]
    instead: [messaging.unreachable]
    says: '{kind} {queue} exists with another {arg}'
    symptom: The service that declares it never connects.
    meaning: It was declared durable, quorum or with a TTL by one version or host of a service and differently by another.
    now:
      - Make the setting equal on all hosts (`rabbit_quorum_queue`, `amqp_durable_queues`, `rabbit_transient_quorum_queue`)
      - destructive: <<risk.messages>>
        do: Stop the service on all hosts, `rabbitmqctl delete_queue QUEUE` (its messages are lost), start again. An exchange is deleted with `rabbitmqadmin`
    prevent: Change queue types with all services stopped, in a fresh vhost.
    source: 'RabbitMQ: deps/rabbit_common/src/rabbit_misc.erl; oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    audit: [MQ02, MQ03]
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: PRECONDITION_FAILED - inequivalent arg durable'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> cannot redeclare exchange 'nova' in vhost '/' with different type, durable, internal or autodelete value
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation queue.declare caused a channel exception precondition_failed: inequivalent arg 'durable' for queue 'scheduler' in vhost '/': received 'false' but current is 'true'"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> equivalent

  - id: rabbitmq.queue-not-found
    severity: warning
    layer: messaging
    title: A queue or exchange does not exist
    pattern: '/(?:NOT_FOUND - |not_found: |not_found, ")no (?<what>queue|exchange) ''(?<queue>[^'']+)''/'
    hints: ['NOT_FOUND - no ', not_found]
    says: '{what} {queue} does not exist'
    symptom: Calls time out until the service declares its queues again.
    meaning: 'It is gone: RabbitMQ was reset, lost a member or is partitioned, or a reply queue expired while its reader was away. Or nobody has declared it in this virtual host.'
    now:
      - '`rabbitmqctl list_queues name type | wc -l` on every member: the same number?'
      - 'Same everywhere: restart the service that misses it'
    prevent: Quorum queues; no `rabbitmqctl reset` with services running.
    source: 'oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    audit: [MQ02, MQ04]
    matches:
      - "2026-11-21 12:03:04.123 99 ERROR oslo.messaging._drivers.impl_rabbit [-] amqp.exceptions.NotFound: Basic.consume: (404) NOT_FOUND - no queue 'reply_1a2b' in vhost '/'"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> queue found

  - id: rabbitmq.argument-wrong
    severity: warning
    layer: messaging
    title: A queue is declared with an argument of the wrong type or value
    pattern: /invalid arg '(?<argument>x-[\w-]{1,40})' for queue .{1,300}?(?:unacceptable_type|expected integer|value_zero|value_negative|value_too_large|routing_key_but_no_dlx|unsupported queue type|invalid_overflow)/
    hints: [invalid arg 'x-]
    says: RabbitMQ refuses the value of {argument}
    symptom: The channel is closed, and the client's next calls fail.
    meaning: '"longstr" means that a number was sent as a string, as it comes from a file of settings. Otherwise the number is 0, negative or too large, the type is misspelt, or a dead-letter routing key has no x-dead-letter-exchange.'
    now:
      - Send a whole number (milliseconds for times), or set the value by a policy
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    instead: [rabbitmq.queue-type-unfit]
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PRECONDITION_FAILED - invalid arg 'x-message-ttl' for queue 'q' in vhost '/': {unacceptable_type,longstr}"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> invalid arg 'x-max-priority' for queue 'q' in vhost '/' of queue type rabbit_quorum_queue

  - id: rabbitmq.queue-type-unfit
    severity: critical
    layer: messaging
    title: A queue is declared with what its type cannot do
    pattern: /invalid property '(?<property>auto-delete|exclusive-owner|non-durable)' for queue '(?<queue>[^']+)'|invalid arg '(?<argument>x-[\w-]+)' for queue '(?<other>[^']+)'/
    hints: [invalid property ', invalid arg 'x-]
    instead: [messaging.unreachable]
    says: the queue {queue}{other} cannot have {property}{argument}
    symptom: Services connect and cannot declare their queues; calls time out.
    meaning: default_queue_type of the vhost or node is quorum, and the client declares transient or auto-delete queues. Or the client sends an argument that this type does not have, or a wrong value for it.
    now:
      - '`rabbitmqctl list_vhosts name default_queue_type`'
      - '`rabbitmqctl update_vhost_metadata VHOST --default-queue-type classic`, and let the services ask for quorum queues: `rabbit_quorum_queue = true`, `amqp_auto_delete = false`'
    prevent: Choose the type in [oslo_messaging_rabbit], alike for all services of a vhost.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_queue_type_util.erl, rabbit_amqqueue.erl'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] amqp.exceptions.PreconditionFailed: Queue.declare: (406) PRECONDITION_FAILED - invalid property 'non-durable' for queue 'reply_0f0f' in vhost '/'"
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation queue.declare caused a channel exception precondition_failed: invalid arg 'x-max-priority' for queue 'conductor' in vhost '/' of queue type rabbit_quorum_queue"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> queue 'conductor' in vhost '/': detected a new leader {'%2F_conductor',rabbit@ctl1} in term 2"

  - id: rabbitmq.queue-type-unknown
    severity: warning
    layer: messaging
    title: RabbitMQ does not know a type of queue
    pattern: /\{:?error, ?:?invalid_queue_type, ?/
    hints: [invalid_queue_type]
    says: RabbitMQ does not know this type of queue
    symptom: Nothing was changed.
    meaning: The types are classic, quorum and stream, in small letters.
    now:
      - '`rabbitmqctl add_vhost NAME --default-queue-type quorum`'
    prevent: Check with `rabbitmqctl list_vhosts name default_queue_type`.
    source: 'rabbitmq-server: rabbit_vhost.erl; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z {:error, :invalid_queue_type, "qourum"}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Adding vhost "invalid_queue_type" ...

  - id: rabbitmq.transient-queues-denied
    severity: critical
    layer: messaging
    title: RabbitMQ no longer takes transient queues
    pattern: '/(?:internal_error: "?|INTERNAL_ERROR - )Feature [`'']?transient_nonexcl_queues/'
    hints: [transient_nonexcl_queues]
    instead: [messaging.unreachable]
    says: queues that are neither durable nor exclusive are refused
    symptom: Services connect and cannot declare their queues; calls time out.
    meaning: New releases of RabbitMQ refuse such queues by default, and oslo.messaging declares its reply and fanout queues so unless told otherwise.
    now:
      - 'For now: `deprecated_features.permit.transient_nonexcl_queues = true` in rabbitmq.conf of all members, and restart them one by one'
      - 'For good: `rabbit_quorum_queue = true`, `use_queue_manager = true` and `rabbit_transient_quorum_queue = true` in [oslo_messaging_rabbit]. The old queues must be deleted for that, with the messages in them'
    prevent: '`rabbitmqctl list_deprecated_features --used` before an upgrade.'
    source: 'RabbitMQ: deps/rabbit/src/rabbit_deprecated_features.erl, rabbit_amqqueue.erl'
    matches:
      - '2026-11-21 12:03:04.123 9 ERROR oslo.messaging [-] Queue.declare: (541) INTERNAL_ERROR - Feature `transient_nonexcl_queues` is deprecated.'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation queue.declare caused a connection exception internal_error: "Feature `transient_nonexcl_queues` is deprecated.\nBy default, this feature is not permitted anymore.'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Deprecated features: `transient_nonexcl_queues`: Feature `transient_nonexcl_queues` is deprecated.'

  - id: rabbitmq.exchange-type-wrong
    severity: warning
    layer: messaging
    title: An exchange is declared with a type that the broker does not have
    pattern: /invalid exchange type '/
    hints: [invalid exchange type ']
    says: an exchange is declared with a type that the broker does not have
    symptom: The connection is closed.
    meaning: The type is misspelt (they are direct, topic, fanout and headers, in small letters), or its plugin is not enabled on this member.
    now:
      - '`rabbitmq-plugins list -e` on each member; enable the plugin, or correct the type'
      - x-delayed-message needs rabbitmq_delayed_message_exchange, which is not shipped with the broker; x-consistent-hash needs rabbitmq_consistent_hash_exchange
    prevent: Try a change on one member first.
    source: 'RabbitMQ 4.1: rabbit_exchange.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> COMMAND_INVALID - invalid exchange type 'x-delayed-message'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> exchange type 'topic'

  - id: rabbitmq.reserved-name
    severity: warning
    layer: messaging
    title: A client declares or binds what belongs to the broker
    pattern: /operation not permitted on the default exchange|contains reserved prefix 'amq\.\*'|cannot publish to internal exchange|deletion of system exchange/
    hints:
      - operation not permitted on the default exchange
      - contains reserved prefix 'amq.*'
      - cannot publish to internal exchange
      - deletion of system exchange
    says: a client declares or binds what belongs to the broker
    symptom: The channel is closed, and the client's next calls fail.
    meaning: The exchange with the empty name cannot be declared or bound to; often a setting for the name is empty. Names that begin with amq. are the broker's, and an internal exchange takes nothing from clients.
    now:
      - Give the exchange or queue a name of its own. With the default exchange, publish with the queue's name as the key and bind nothing
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ACCESS_REFUSED - operation not permitted on the default exchange
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ACCESS_REFUSED - access to queue 'a' in vhost '/' refused for user 'b'

  - id: rabbitmq.binding-half-there
    severity: warning
    layer: messaging
    title: RabbitMQ cannot make a binding that it half remembers
    pattern: /no binding \S{0,255} between exchange '(?<exchange>[^']{0,255})' in vhost/
    hints: ['no binding ']
    says: RabbitMQ misses a binding of the exchange {exchange}
    symptom: Messages do not reach the queue.
    meaning: 'At queue.bind: a durable binding is left from a member that failed, and older releases refuse to make it again. At queue.unbind: it is gone already.'
    now:
      - destructive: <<risk.messages>>
        do: Start the member that is down; else delete the queue, which loses its messages, and let the client declare it anew
    prevent: Use quorum queues and a current release.
    source: 'moooofly/MarkSomethingDown: RabbitMQ, report of 2016-08-17'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> "no binding a.b between exchange 'zeus' in vhost 'moses' and queue 'b' in vhost 'moses'",
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> no queue 'b' in vhost '/'

  - id: rabbitmq.queue-locked
    severity: warning
    layer: messaging
    title: A queue belongs to another connection
    pattern: /RESOURCE_LOCKED|cannot obtain exclusive access to locked queue '(?<queue>[^']+)'/
    hints: [RESOURCE_LOCKED, cannot obtain exclusive access]
    says: queue {queue} belongs to another connection
    symptom: The service that wants it reconnects again and again.
    meaning: Its old connection still counts as alive on the broker, mostly right after a failover.
    now:
      - It ends when the broker notices the dead connection (heartbeat, 60 s)
      - 'Longer: `rabbitmqctl list_connections pid peer_host user timeout`, then `rabbitmqctl close_connection PID why`'
    prevent: Heartbeats of 10 to 20 s.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_amqqueue.erl'
    audit: [MQ12]
    atLeast: 2
    matches:
      - "2026-11-21 12:03:04.123 99 ERROR oslo.messaging._drivers.impl_rabbit [-] amqp.exceptions.ResourceLocked: Queue.declare: (405) RESOURCE_LOCKED - cannot obtain exclusive access to locked queue 'reply_1a2b' in vhost '/'"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> queue 'reply_1a2b' declared

  - id: rabbitmq.queue-limit
    severity: warning
    layer: messaging
    title: A virtual host has as many queues as it may have
    pattern: /queue limit in vhost '(?<vhost>[^']{0,80})' \((?<limit>\d+)\) is reached/
    hints: [queue limit in vhost]
    says: the virtual host {vhost} is at its limit of {limit} queues
    symptom: Services that start get no queues.
    meaning: Somebody set `max-queues`. Each worker has reply and fanout queues, and those of stopped workers stay for a while.
    now:
      - '`rabbitmqctl list_vhost_limits -p VHOST`; `rabbitmqctl clear_vhost_limits -p VHOST`'
    prevent: No limit of queues on the virtual hosts of OpenStack.
    source: 'RabbitMQ: rabbit_channel.erl'
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> cannot declare queue 'compute': queue limit in vhost '/' (500) is reached"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> vhost connection limit (500) is reached

  - id: rabbitmq.delete-refused
    severity: warning
    layer: messaging
    title: A queue is not deleted or purged
    pattern: '/(?:PRECONDITION_FAILED - |precondition_failed: )(?:queue|exchange) ''[^'']{1,200}'' in vhost ''[^'']{0,80}'' (?:in use|not empty)|flag set are not supported by quorum queues|queue\.purge not supported by stream/'
    hints: ["' in use", "' not empty", flag set are not supported by quorum, purge not supported by stream]
    says: a queue is not deleted or purged
    symptom: The channel is closed, and the client's next calls fail.
    meaning: It was asked for with if-unused or if-empty, and has consumers or messages. Quorum queues do not have these conditions, and a stream cannot be purged.
    now:
      - destructive: <<risk.messages>>
        do: '`rabbitmqctl list_queues name messages consumers`; stop the consumers, and delete it without the condition. Its messages are lost'
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PRECONDITION_FAILED - queue 'q' in vhost '/' in use
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Queue was successfully deleted with 0 ready messages
