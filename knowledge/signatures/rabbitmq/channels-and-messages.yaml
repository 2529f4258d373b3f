# Channels, consumers and published messages in RabbitMQ.

signatures:
  - id: rabbitmq.channels-used-up
    severity: warning
    layer: messaging
    title: A client has more channels or consumers than it may
    pattern: /reached maximum \(\d{1,9}\) of consumers per channel|number of channels opened (?:for user|on node) .{1,100} has reached|No free channel ids/
    hints:
      - of consumers per channel
      - number of channels opened for
      - number of channels opened on
      - No free channel ids
    says: a client has more channels or consumers than it may
    symptom: The channel is closed, and the client's next calls fail.
    meaning: The client opens one for each request and does not close it, or the limit is low.
    now:
      - '`rabbitmqctl list_connections user channels; rabbitmqctl list_user_limits --global`; mend or restart that client before raising a limit'
    prevent: Try clients against a broker of the same release.
    source: 'RabbitMQ 4.1: rabbit_channel.erl, rabbit_direct.erl; py-amqp: connection.py'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> amqp.exceptions.ResourceError: No free channel ids, current=2048, channel_max=2047'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> channel_max = 2047

  - id: rabbitmq.channel-limit
    severity: warning
    layer: messaging
    title: A client opened too many channels
    pattern: /number of channels opened \((?<count>\d+)\) has reached the negotiated channel_max|The channelMax limit is reached/
    hints: [channelMax limit is reached, has reached the negotiated channel_max]
    says: a client opened {count} channels and was cut off
    symptom: All calls of that process fail and are tried again.
    meaning: 'The process leaks channels: it opens them and never closes any.'
    now:
      - '`rabbitmqctl list_connections channels name user | sort -n | tail -3`: which; restart it, then update it'
    prevent: Keep oslo.messaging and py-amqp of the release together.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: The channelMax limit is reached. Try later.'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation none caused a connection exception not_allowed: "number of channels opened (2047) has reached the negotiated channel_max (2047)"'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> 2047 channels

  - id: rabbitmq.channel-misused
    severity: warning
    layer: messaging
    title: A client uses a channel that is closed, or opens one twice
    pattern: /(?:expected|second) \\?'channel\.open\\?'|attempt to reuse consumer tag/
    hints: ["'channel.open", attempt to reuse consumer tag]
    says: RabbitMQ closes a connection whose channels are mixed up
    symptom: The service reconnects; single calls time out.
    meaning: An earlier error closed the channel, and the client went on with it. Or threads or forked workers share one connection.
    now:
      - Read the first channel error of this connection in the log of RabbitMQ; restart the service
      - Under uWSGI set `lazy-apps = true`
    prevent: Take oslo.messaging, kombu and amqp in the versions of the release.
    source: 'RabbitMQ: rabbit_channel.erl'
    matches:
      - 2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] CHANNEL_ERROR - expected 'channel.open'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> operation channel.open is fine

  - id: rabbitmq.channel-closed-before
    severity: warning
    layer: messaging
    title: A client uses a channel that is closed
    pattern: '/channel\/connection is not open|AlreadyClosedException|ChannelWrongStateError|IllegalOperationError: Channel clos/'
    hints:
      - channel/connection is not open
      - AlreadyClosedException
      - ChannelWrongStateError
      - 'IllegalOperationError: Channel'
    vague: true
    says: a client uses a channel or connection that is closed
    symptom: Every further call on it fails.
    meaning: 'An earlier error closed it: a queue or exchange that is missing or declared otherwise, a message that was acknowledged twice or too late, missed heartbeats, a restart of the broker. Or the program closed it itself, or shares it between threads.'
    now:
      - 'The first error counts: the log of RabbitMQ has it ("channel exception", "closing AMQP connection")'
      - Open a new channel after an error, and one for each thread
    prevent: Let the client connect again by itself.
    source: 'amqplib: lib/channel.js; other client libraries as users quote them'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Exception (504) Reason: "channel/connection is not open"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: channel 1 is open'

  - id: rabbitmq.channel-mode
    severity: warning
    layer: messaging
    title: A channel is used in a mode that it is not in
    pattern: /channel is not transactional|cannot switch from confirm to tx mode|cannot switch from tx to confirm mode|fast reply consumer does not exist|reply consumer cannot acknowledge|no previously declared queue/
    hints:
      - channel is not transactional
      - cannot switch from confirm to tx mode
      - cannot switch from tx to confirm mode
      - fast reply consumer does not exist
      - reply consumer cannot acknowledge
      - no previously declared queue
    says: a channel is used in a mode that it is not in
    symptom: The channel is closed, and the client's next calls fail.
    meaning: 'A channel has transactions or confirms, not both. Direct reply-to needs a consumer with no-ack on the same channel, before the request is published. "No previously declared queue": the name of the queue is empty.'
    now:
      - Correct the order of the calls in the client, and keep one channel for each thread
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PRECONDITION_FAILED - fast reply consumer does not exist
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> channel is open

  - id: rabbitmq.not-implemented
    severity: warning
    layer: messaging
    title: A client asks for a part of AMQP that RabbitMQ does not have
    pattern: '/(?:NOT_IMPLEMENTED - |not_implemented: "?)(?<what>immediate=true|prefetch_size!=0|requeue=false)/'
    hints: [immediate=true, prefetch_size!=0, requeue=false]
    says: RabbitMQ does not have {what}
    symptom: The channel is closed, and the client's next calls fail.
    meaning: 'The flag immediate went with 3.0. A prefetch by size never existed: often the arguments of basic_qos are swapped.'
    now:
      - Publish with immediate off; call basic_qos with prefetch_size 0 and the number as prefetch_count
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> NOT_IMPLEMENTED - prefetch_size!=0 (5)
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> prefetch_count=5

  - id: rabbitmq.global-prefetch
    severity: critical
    layer: messaging
    title: A quorum queue refuses a client with a global prefetch
    pattern: /queue '(?<queue>[^']{1,120})' in vhost '[^']{0,80}' does not support global qos/
    hints: [does not support global qos]
    says: '{queue} refuses a global prefetch'
    symptom: The service gets no messages.
    meaning: The client sets one prefetch for its whole channel, which quorum queues and streams do not have. Its queues became quorum queues by a default of the virtual host, or its libraries are too old for them.
    now:
      - 'Update oslo.messaging and kombu, or keep classic queues for this client: `rabbitmqctl list_vhosts name default_queue_type`'
    prevent: Let each client choose its type of queue.
    source: 'RabbitMQ: rabbit_quorum_queue.erl'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] Basic.consume: (540) NOT_IMPLEMENTED - queue 'engine' in vhost '/' does not support global qos"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Feature `global_qos` is deprecated

  - id: rabbitmq.exclusive-consumer
    severity: warning
    layer: messaging
    title: A queue has a consumer that wants it alone
    pattern: /queue '(?<queue>[^']{1,200})' in vhost '[^']{0,80}' in exclusive use/
    hints: [in exclusive use]
    says: '{queue} is in exclusive use'
    symptom: The channel is closed, and the client's next calls fail.
    meaning: A second copy of the client runs, or the broker still holds the connection of the old one.
    now:
      - '`rabbitmqctl list_consumers`; stop the other copy. For a standby use `x-single-active-consumer` in place of the exclusive flag'
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    instead: [rabbitmq.access-refused]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ACCESS_REFUSED - queue 'e' in vhost '/' in exclusive use
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> queue 'e' in vhost '/' is empty

  - id: rabbitmq.acknowledged-twice
    severity: warning
    layer: messaging
    title: A client acknowledges a message that its channel does not have
    pattern: '/(?:PRECONDITION_FAILED - |precondition_failed: )unknown delivery tag/'
    hints: [unknown delivery tag]
    says: 'RabbitMQ closes a channel: unknown delivery tag'
    symptom: The client reconnects, and messages come again.
    meaning: It acknowledged after a reconnect, on the new channel, or twice.
    now:
      - 'Once after a failover: nothing. Again and again: restart that service, and update oslo.messaging, kombu and amqp'
    prevent: Keep the libraries at the versions of the release.
    source: 'RabbitMQ: rabbit_channel.erl'
    atLeast: 3
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> operation basic.ack caused a channel exception precondition_failed: unknown delivery tag 7'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> delivery tag 7

  - id: rabbitmq.ack-timeout
    severity: warning
    layer: messaging
    title: 'RabbitMQ closes a channel: a message was not acknowledged in time'
    pattern: '/delivery acknowledgement on channel \d+ timed out\. Timeout value used: (?<ms>\d+) ms|(?:delivery acknowledgement on channel \d+ timed out|consumer ack timed out on channel)/'
    hints: [consumer ack timed out, delivery acknowledgement on channel]
    says: a message was not acknowledged within {ms} ms
    symptom: The work is given to another worker and done twice, or never ends.
    meaning: A service worked longer on one message than consumer_timeout (30 minutes by default), or hangs.
    now:
      - 'Which: `rabbitmqctl list_queues name messages_unacknowledged consumers | sort -k2 -n | tail`; restart it'
      - 'Long work is normal there: `consumer_timeout = 7200000` in rabbitmq.conf'
    prevent: A longer consumer_timeout for services that copy images or volumes.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_channel.erl; guide: Consumers, delivery acknowledgement timeout'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: PRECONDITION_FAILED - consumer ack timed out on channel 1'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation none caused a channel exception precondition_failed: delivery acknowledgement on channel 1 timed out. Timeout value used: 1800000 ms. This timeout value can be configured'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation basic.ack caused a channel exception precondition_failed: unknown delivery tag 7'

  - id: rabbitmq.property-refused
    severity: warning
    layer: messaging
    title: RabbitMQ refuses a property of a message
    pattern: "/user_id property set to '[^']{0,80}' but authenticated user was|invalid expiration '[^']{0,40}': /"
    hints: [user_id property set to, invalid expiration ']
    says: RabbitMQ refuses a property of a message
    symptom: The channel is closed, and the client's next calls fail.
    meaning: user_id must be the name with which the client logged in. expiration must be whole milliseconds, written as a string.
    now:
      - Leave user_id out, or give the user the tag impersonator; write expiration as "60000"
    prevent: Try clients against a broker of the same release.
    source: RabbitMQ 4.0, run
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PRECONDITION_FAILED - invalid expiration ''1.5'': {leftover_string,".5"}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> expiration set

  - id: rabbitmq.message-too-large
    severity: warning
    layer: messaging
    title: A message is larger than RabbitMQ allows
    pattern: /message size (?<size>\d+) (?:is )?larger than (?:configured )?max size (?<limit>\d+)/
    hints: [is larger than configured max size, ' larger than max size']
    says: a message of {size} bytes is over the limit of {limit}
    symptom: One kind of call always times out, such as the full sync of an agent.
    meaning: An answer with very many ports or rules is over max_message_size. Its default fell from 128 MiB to 16 MiB in RabbitMQ 4.0.
    now:
      - '`max_message_size = 134217728` in rabbitmq.conf of all members; restart them one by one'
    prevent: Set the limit before an upgrade to 4.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_channel.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z message size 3000000000 larger than max size 2147383648
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation basic.publish caused a channel exception precondition_failed: message size 20971520 is larger than configured max size 16777216'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Memory high watermark set to 6400 MiB (6710886400 bytes) of 16000 MiB (16777216000 bytes) total

  - id: rabbitmq.unroutable
    severity: info
    layer: messaging
    title: A message fits no binding
    pattern: /\b312\b.{0,20}NO_ROUTE|NO_ROUTE.{0,20}\b312\b|^\{"routed":false\}|Message published but NOT routed/
    hints: [NO_ROUTE, '"routed":false', published but NOT routed]
    says: a message fits no binding
    symptom: The message is dropped or returned.
    meaning: 'No queue is bound to this exchange with this key: the consumer has not declared it yet, or uses another key or virtual host.'
    now:
      - '`rabbitmqctl list_bindings -p VHOST`; declare and bind the queue before publishing'
    prevent: Try a change on one member first.
    source: RabbitMQ 4.0, run; rabbitmqadmin
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"routed":false}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"routed":true}

  - id: rabbitmq.dead-letters-lost
    severity: warning
    layer: messaging
    title: Dead letters are dropped
    pattern: /contains a dead letter cycle|Dead-letter queues cycle detected|Disabling dead-lettering for|Falling back to dead-letter-strategy at-most-once/
    hints:
      - contains a dead letter cycle
      - Dead-letter queues cycle detected
      - Disabling dead-lettering for
      - Falling back to dead-letter-strategy at-most-once
    says: dead letters are dropped
    symptom: Messages vanish.
    meaning: 'The dead-letter exchange leads back to the same queue, or is not set though its routing key is. at-least-once needs `overflow: reject-publish`.'
    now:
      - '`rabbitmqctl list_queues name arguments policy`; give dead letters an exchange or routing key of their own'
    prevent: Try clients against a broker of the same release.
    source: 'RabbitMQ 4.1: rabbit_dead_letter.erl, rabbit_quorum_queue.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Message dropped. Dead-letter queues cycle detected: [<<"a">>,<<"a">>]'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> dead-letter-exchange set

  - id: rabbitmq.dead-letters-wait
    severity: warning
    layer: messaging
    title: A quorum queue cannot pass on its dead letters
    pattern: /Cannot forward any dead-letter messages from source/
    hints: [Cannot forward any dead-letter]
    says: dead letters stay in their queue
    symptom: The queue grows.
    meaning: Its dead-letter exchange does not exist, no queue is bound to it with that routing key, or the member of that queue is down.
    now:
      - '`rabbitmqctl list_exchanges; rabbitmqctl list_bindings`; make what is missing'
    prevent: Declare exchange and queue before the policy that names them.
    source: 'rabbitmq/rabbitmq-website: blog/2022-03-29-at-least-once-dead-lettering'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Cannot forward any dead-letter messages from source quorum queue 'a'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Forwarding of 3 pending dead-letter messages will be attempted.
