# Calls, replies and notifications of oslo.messaging that get lost.

signatures:
  - id: messaging.timeout
    severity: warning
    layer: messaging
    title: A call between services got no answer
    pattern: /MessagingTimeout|Timed out waiting for a reply to message ID|Timeout while waiting on RPC response|Timed out waiting for RPC response/
    hints:
      - waiting on RPC response
      - waiting for RPC response
      - MessagingTimeout
      - Timed out waiting for a reply
    says: calls between services time out
    symptom: Create, attach or migrate fails after a minute.
    meaning: The service that was called is down, hangs on its database, or listens to another broker or virtual host (`transport_url`). For a starting nova-compute that is nova-conductor; for an agent of Neutron, neutron-server. After a restart or partition of RabbitMQ, queues can exist and deliver nothing.
    now:
      - '`openstack compute service list; openstack network agent list`; read the log of the service that was called'
      - "`rabbitmqctl list_queues name messages consumers | awk '$2>0 && $3==0'`: messages without reader"
      - 'Compare `transport_url` on both sides, and with `nova-manage cell_v2 list_cells`. After a fault of the broker: `rabbitmqctl cluster_status`, then restart both sides'
    prevent: Mend the cause; rpc_response_timeout=600 only hides it.
    source: 'oslo.messaging: oslo_messaging/_drivers/amqpdriver.py'
    audit: [MQ02, MQ04]
    matches:
      - 'Nov 21 12:03:04 ctl2 nova-compute[812]: Timeout: Timeout while waiting on RPC response.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] oslo_messaging.exceptions.MessagingTimeout: Timed out waiting for a reply to message ID 1a2b'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] timed out

  - id: messaging.reply-lost
    severity: warning
    layer: messaging
    title: The answer to a call had nowhere to go
    pattern: /(?<queue>reply_\w+) doesn't exist, drop reply to|The reply \S+ failed to send after/
    hints: ["doesn't exist, drop reply to", failed to send after]
    says: reply queues are gone
    symptom: The caller times out although the work was done.
    meaning: The reply queue went with its RabbitMQ member, or the caller restarted or lost its connection.
    now:
      - Restart the calling service if it goes on
    prevent: rabbit_transient_quorum_queue or the queue manager.
    source: 'oslo.messaging: oslo_messaging/_drivers/amqpdriver.py'
    audit: [MQ04]
    matches:
      - 2026-11-21 12:03:04.123 99 WARNING oslo_messaging._drivers.amqpdriver [-] reply_1a2b doesn't exist, drop reply to 3c4d
    nearMisses:
      - 2026-11-21 12:03:04.123 99 WARNING oslo_messaging [-] reply sent

  - id: messaging.late-replies
    severity: warning
    layer: messaging
    title: Answers come after their callers gave up
    pattern: /No calling threads waiting for msg_id|Number of call queues is (?<count>\d+), greater than warning threshold/
    hints: [No calling threads waiting for msg_id, Number of call queues is]
    says: Answers to calls come late
    symptom: Requests end with MessagingTimeout.
    meaning: 'The other side works, but needs longer than rpc_response_timeout: it has too few workers, or its database is slow.'
    now:
      - '`rabbitmqctl list_queues name messages consumers | sort -k2 -n | tail`: whose queue grows?'
      - Raise the workers of that service (`rpc_workers`, `[conductor] workers`), then `rpc_response_timeout`
    prevent: Grow the workers with the number of hosts.
    source: 'oslo.messaging: oslo_messaging/_drivers/amqpdriver.py'
    atLeast: 5
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] No calling threads waiting for msg_id : 0f0f'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] received reply msg_id: 0f0f'

  - id: messaging.message-twice
    severity: warning
    layer: messaging
    title: A service gets a message a second time
    pattern: /Found duplicate message\((?<id>\w+)\)/
    hints: [Found duplicate message(]
    says: A message came twice
    symptom: Agents and compute hosts may show as down.
    meaning: After a failover or a partition RabbitMQ delivers again what was not acknowledged. A few are harmless; a steady stream means that mirrored queues have gone apart.
    now:
      - '`rabbitmqctl cluster_status`: partitions?'
      - destructive: <<risk.messages>>
        do: 'If it goes on: plan a break of the APIs, stop all brokers (waiting messages can be lost), start them again, the last one first, then restart the services that complain'
    prevent: Use quorum queues.
    source: 'oslo.messaging: oslo_messaging/_drivers/common.py'
    atLeast: 5
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] DuplicateMessageError: Found duplicate message(0f0f). Skipping it.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] Found duplicate port

  - id: messaging.not-taken
    severity: warning
    layer: messaging
    title: RabbitMQ does not take a message
    pattern: '/(?:exceptions\.|: |^)(?<what>MessageNacked|MessageUndeliverable)\b/'
    hints: [MessageNacked, MessageUndeliverable]
    says: 'RabbitMQ does not take a message: {what}'
    symptom: Calls time out; instances stay in BUILD.
    meaning: 'Undeliverable: the reply queue of the caller is gone or no longer bound, after a failover or because it expired. Nacked: the queue has no leader or majority, or is at its limit.'
    now:
      - 'Restart the service that waits for the answers: it declares its queue anew'
      - '`rabbitmqctl list_queues name type state`; `rabbitmq-queues quorum_status QUEUE`'
    prevent: Restart brokers one by one, each after the last is back.
    source: 'oslo.messaging: oslo_messaging/_drivers/amqpdriver.py; https://github.com/rackerlabs/genestack/pull/695'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] oslo_messaging.exceptions.MessageUndeliverable
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] amqp.exceptions.MessageNacked
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] except MessageUndeliverable as error

  - id: messaging.versions-differ
    severity: warning
    layer: service
    title: Services of two releases do not understand each other
    pattern: '/Endpoint does not support RPC version (?<version>[\d.]*\d)(?:\. Attempted method: (?<method>\w+))?|RPCVersionCapError|Endpoint does not support RPC method (?<missing>\w+)|Specified RPC (?:envelope )?version, [\d.]{1,8}, not supported/'
    hints:
      - 'Specified RPC '
      - Endpoint does not support RPC version
      - RPCVersionCapError
      - does not support RPC method
    says: a service does not know RPC version {version} ({method})
    symptom: Some operations fail, depending on the host that is asked.
    meaning: 'One host runs another release than the caller: an upgrade broke off, or an old process was never restarted.'
    now:
      - '`openstack compute service list --long`; versions of the packages on all hosts'
      - Restart what was upgraded and still runs the old code
      - 'During an upgrade: `[upgrade_levels] compute = auto` in nova.conf'
      - destructive: <<risk.records>>
        do: 'All are upgraded: the record of a removed host keeps the old version. `openstack compute service delete ID` (Cinder: `cinder-manage service remove BINARY HOST`), then restart the services'
    prevent: Controllers first, one release at a time, restart all.
    source: 'oslo.messaging: oslo_messaging/rpc/dispatcher.py; nova admin guide: Upgrades'
    matches:
      - 'Nov 21 12:03:04 ctl2 nova-compute[812]: Specified RPC version, 1.47, not supported by this endpoint.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] NoSuchMethod: Endpoint does not support RPC method get_ports'
      - '2026-11-21 12:03:04.123 99 ERROR oslo_messaging.rpc.server [-] oslo_messaging.rpc.dispatcher.UnsupportedVersion: Endpoint does not support RPC version 6.1. Attempted method: build_and_run_instance'
    nearMisses:
      - 2026-11-21 12:03:04.123 99 INFO nova.compute.rpcapi [-] Automatically selected compute RPC version 6.1

  - id: messaging.exchange-not-durable
    severity: warning
    layer: messaging
    title: An exchange exists with another durability than the service wants
    pattern: /Force creating a non durable exchange/
    hints: [Force creating a non durable exchange]
    says: an exchange exists with another durability than the service wants
    symptom: The exchange and its bindings are gone after a restart of the brokers.
    meaning: It was declared before amqp_durable_queues or rabbit_quorum_queue was turned on, or by a service that has them off.
    now:
      - destructive: <<risk.messages>>
        do: Make these options the same in all services. Then stop the services, delete the exchange, and start them; messages on their way are lost
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging 2025.1: impl_rabbit.py'
    audit: [MQ03, MQ27]
    matches:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Force creating a non durable exchange.
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Declared exchange nova

  - id: messaging.queue-made-anew
    severity: warning
    layer: messaging
    title: A service deletes a broken queue and declares it again
    pattern: /Queue (?<queue>\S{1,200}) (?:seems broken, will try delete it|is stuck on unresponsive node)/
    hints: ['seems broken, will try delete it', is stuck on unresponsive node]
    says: a service replaces the broken queue {queue}
    symptom: Calls that waited in it time out.
    meaning: The member that held the queue is down, or the quorum queue has lost its majority.
    now:
      - '`rabbitmqctl cluster_status`; bring the missing members back. If the line repeats, `rabbitmq-queues quorum_status QUEUE`'
    prevent: Restart one broker at a time.
    source: 'oslo.messaging 2025.1: impl_rabbit.py'
    matches:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Queue reply_ctl1:nova:1 seems broken, will try delete it before starting over.
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Queue reply_a declared

  - id: messaging.consumer-cancelled
    severity: warning
    layer: messaging
    title: RabbitMQ takes a queue away from its consumer
    pattern: '/ConsumerCancelled: |Basic\.cancel: \(0\)/'
    hints: ['ConsumerCancelled: ', 'Basic.cancel: (0)']
    says: RabbitMQ takes a queue away from its consumer
    symptom: The service gets no messages until it has declared the queue again.
    meaning: The queue was deleted, by hand or by a policy with `expires`, or the member that held it went down.
    now:
      - '`rabbitmqctl list_policies; rabbitmqctl cluster_status`; restart the service if `rabbitmqctl list_queues name consumers` shows none for it'
    prevent: Use quorum queues.
    source: 'py-amqp: channel.py, exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] amqp.exceptions.ConsumerCancelled: Basic.cancel: (0) 1'
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Consumer started

  - id: messaging.notification-lost
    severity: warning
    layer: messaging
    title: A service cannot send its notifications
    pattern: /Could not send notification to (?<topic>[\w.-]{1,80}?)\.? Payload|attempting to send to notification system/
    hints: [Could not send notification to, attempting to send to notification system]
    says: a service cannot send its notifications
    symptom: Requests are slow or hang, and metering misses events.
    meaning: The broker for notifications is not reached or refuses the account. It may have a transport_url of its own in [oslo_messaging_notifications]; Keystone and Glance often have none and try localhost.
    now:
      - Read the error below this line; correct that transport_url, or write `driver = noop` when nobody reads notifications
      - '`retry = 3` in that section keeps requests from waiting for ever'
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging 2025.1: notify/messaging.py, notify/notifier.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Could not send notification to notifications. Payload={}
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Sent notification to notifications

  - id: rabbitmq.notifications-pile-up
    severity: warning
    layer: messaging
    title: Notifications pile up in RabbitMQ
    pattern: /^\|? ?(?<queue>(?:versioned_)?notifications(?:_designate)?\.(?:info|error|sample|warn)|metering\.sample)[\s|]{1,60}(?<count>\d{5,12})\b/
    hints:
      - notifications.info
      - notifications.error
      - notifications.sample
      - notifications.warn
      - notifications_designate.
      - metering.sample
    says: '{count} messages wait in {queue}'
    symptom: The broker grows until an alarm blocks all services.
    meaning: Services send notifications, and no Ceilometer or other reader takes them.
    now:
      - destructive: <<risk.messages>>
        do: 'Nobody needs them: `driver = noop` in [oslo_messaging_notifications] of each service, then `rabbitmqctl purge_queue QUEUE`, which deletes them'
      - 'versioned_notifications only: `notification_format = unversioned` in [notifications] of nova.conf. Otherwise start the reader'
    prevent: Give these queues a policy with `message-ttl`.
    source: 'oslo.messaging 2025.1: notify/messaging.py; rabbitmqctl list_queues'
    audit: [MQ30]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> notifications.info	812345
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> notifications.info	0
