# Crashed queues of RabbitMQ, mirrors, quorum queues and streams.

signatures:
  - id: rabbitmq.queue-stuck
    severity: critical
    layer: messaging
    title: A queue does not answer, or RabbitMQ has an internal error
    pattern: /failed to perform operation on queue '(?<queue>[^']+)' in vhost '[^']*' due to timeout|[Qq]ueue '(?<other>[^']+)' in vhost '[^']*' (?:process is stopped by supervisor|is down|has crashed|did not (?:reply|respond))|\(541\) INTERNAL_ERROR(?! - access to vhost| - Feature )|leader (?:not known|unknown).{0,60}(?:queue|retried)/
    hints:
      - failed to perform operation on queue
      - ueue '
      - INTERNAL_ERROR
      - leader not known
      - leader unknown
    instead: [messaging.unreachable]
    says: a queue does not answer, or RabbitMQ has an internal error ({queue}{other})
    symptom: Services that use the queue time out, reconnect, and time out again; others work.
    meaning: 'The queue exists, and nobody answers for it. "Stopped by supervisor": it is a durable classic queue, and the one member that has it was stopped. Else its process or most of its copies were lost when members went away one after another, and the cluster did not notice. For a bare 541, the log of RabbitMQ has the reason.'
    now:
      - '`rabbitmqctl list_unresponsive_queues`; quorum queues: `rabbitmq-queues quorum_status NAME`'
      - 'Start the members that are down first: the queue may come back with them'
      - destructive: <<risk.messages>>
        do: 'Else `rabbitmqctl delete_queue -p VHOST NAME`, which loses its messages; restart the services that use it: they declare it anew'
      - 'Many queues: stop all members, start them again, the last one stopped first; the cloud takes no requests meanwhile'
    prevent: Quorum queues on three members; restart members one at a time, and wait until all copies are there.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_amqqueue.erl; rabbitmq-queues(8)'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] basic.consume: (404) NOT_FOUND - failed to perform operation on queue 'q-agent' in vhost '/' due to timeout"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 rabbitmq-server[812]: NOT_FOUND - home node 'rabbit@mq1' of durable queue 'q' in vhost '/' is down or inaccessible"
      - "2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] basic.consume: (404) NOT_FOUND - no queue 'q-agent' in vhost '/'"
      - '2026-11-21 12:03:04.123 9 ERROR oslo.messaging [-] Queue.declare: (541) INTERNAL_ERROR - Feature `transient_nonexcl_queues` is deprecated.'

  - id: rabbitmq.queue-crashed
    severity: warning
    layer: messaging
    title: The process of a queue crashes
    pattern: /Restarting crashed queue '(?<queue>[^']{1,120})'/
    hints: [Restarting crashed queue]
    says: '{queue} crashed and starts anew'
    symptom: Messages of this queue are late or lost.
    meaning: 'The crash report above says why: a full disk, too few open files, damaged files of the queue, or a bug of this release.'
    now:
      - '`df -h /var/lib/rabbitmq`; the newest point release'
      - destructive: <<risk.messages>>
        do: 'One queue again and again: `rabbitmqctl delete_queue NAME`, which loses its messages, and restart its service'
    prevent: Keep RabbitMQ at its newest point release.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/12367
    vague: true
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Restarting crashed queue 'conductor' in vhost '/'.
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Deleting queue 'conductor'

  - id: rabbitmq.queue-process-gone
    severity: warning
    layer: messaging
    title: Members of RabbitMQ talk to queues of an earlier life
    pattern: /in an old incarnation \(\d+\) of this node/
    hints: [in an old incarnation (]
    says: Messages go to a queue that this node had before its restart
    symptom: Services time out although the cluster looks healthy.
    meaning: A few after a restart are ordinary. If they go on, a mirrored queue lost its leader without a synchronised copy and was never started again.
    now:
      - destructive: <<risk.messages>>
        do: 'Only if calls time out: stop all members, then start them all, the last one first. The cloud takes no orders meanwhile, and messages that are not durable are lost'
      - Restart the services that still time out
    prevent: Use quorum queues, or wait for the mirrors between restarts.
    source: https://github.com/canonical/hotsos/pull/290
    atLeast: 50
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Discarding message {stat} from <0.753.0> to <0.943.0> in an old incarnation (3) of this node (1)
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> node rabbit@ctl1 up

  - id: rabbitmq.channel-waits-for-queue
    severity: warning
    layer: messaging
    title: A channel of RabbitMQ gets no answer from its queues
    pattern: /\{channel_operation_timeout, ?\d{1,9}\}\}|\bchannel_termination_timeout\b/
    hints: ['{channel_operation_timeout,', channel_termination_timeout]
    says: a closing channel waited for its queues in vain
    symptom: Connections end with an error.
    meaning: The queues or their member are overloaded or not reached, as when many clients connect and close at once.
    now:
      - '`rabbitmqctl list_queues name messages state`; look at the rate of new connections'
    prevent: Let clients keep their connections.
    source: 'moooofly/MarkSomethingDown: RabbitMQ, report of 2016-09-03'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> exception exit: {{badmatch,{error,{channel_operation_timeout,5000}}},'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z       {channel_operation_timeout,15000},

  - id: rabbitmq.queue-home-down
    severity: critical
    layer: messaging
    title: A queue lives on a RabbitMQ member that is down
    pattern: /home node '(?<peer>[^']+)' of durable queue '(?<queue>[^']+)'|Queue \S+ in vhost \S+ has its master node is down/
    hints: ['home node ', has its master node is down]
    instead: [rabbitmq.queue-stuck, messaging.unreachable]
    says: queue {queue} lives on a member that is down or cut off ({peer})
    symptom: Services that use the queue hang or fail until that member is back.
    meaning: A durable classic queue without a copy exists on one member only, and cannot be declared anew elsewhere.
    now:
      - 'Start the member: `systemctl start rabbitmq-server` there'
      - destructive: <<risk.member>>
        do: 'It is gone for good: `rabbitmqctl forget_cluster_node rabbit@IT`, restart the services: they declare the queue anew. The messages on that member are lost'
    prevent: Quorum queues (`rabbit_quorum_queue=true`), or classic queues that are not durable.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_amqqueue.erl'
    audit: [MQ02, MQ03]
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation queue.declare caused a channel exception not_found: home node 'rabbit@ctl2' of durable queue 'conductor' in vhost '/' is down or inaccessible"
      - "2026-11-21 12:03:04.123 99 ERROR oslo.messaging._drivers.impl_rabbit [-] amqp.exceptions.NotFound: Queue.declare: (404) NOT_FOUND - home node 'rabbit@ctl2' of durable queue 'conductor' in vhost '/' is down or inaccessible"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> operation queue.declare caused a channel exception not_found: no queue 'conductor' in vhost '/'"

  - id: rabbitmq.mirror-behind
    severity: critical
    layer: messaging
    title: Queues stop because no copy is up to date
    pattern: /Stopping all nodes on master shutdown since no synchronised/
    hints: [Stopping all nodes on master shutdown]
    says: 'RabbitMQ stopped queues: no copy was up to date'
    symptom: Their services hang until the member that was stopped is back.
    meaning: 'Mirrored queues without `ha-sync-mode: automatic`: a member came back empty and the other one was stopped.'
    now:
      - Start the member that was stopped
      - 'Before the next stop: `rabbitmqctl list_queues name slave_pids synchronised_slave_pids`, `rabbitmqctl sync_queue NAME`'
    prevent: Quorum queues; wait until copies are synchronised before stopping the next member.
    source: 'RabbitMQ 3.8: deps/rabbit/src/rabbit_mirror_queue_master.erl'
    audit: [MQ02]
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mirrored queue 'conductor' in vhost '/': Stopping all nodes on master shutdown since no synchronised mirror (replica) is available"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Mirrored queue 'conductor' in vhost '/': Promoting mirror <rabbit@ctl2.1.2.0> to master"

  - id: rabbitmq.mirror-syncing
    severity: warning
    layer: messaging
    title: A long mirrored queue is being copied
    pattern: '/Synchronising: \d{5,12} messages to synchronise/'
    hints: [messages to synchronise]
    says: a long mirrored queue is being copied
    symptom: The queue takes and gives nothing until the copy is done.
    meaning: 'With `ha-sync-mode: automatic` a member that returns gets all messages of each queue. Long queues are mostly those without a reader, such as notifications.info.'
    now:
      - '`rabbitmqctl list_queues name messages consumers`; `rabbitmqctl cancel_sync_queue QUEUE` frees the queue, and leaves that mirror behind'
    prevent: Keep queues short, or use quorum queues.
    source: 'RabbitMQ 3.8: rabbit_mirror_queue_sync.erl'
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Mirrored queue 'notifications.info' in vhost '/': Synchronising: 812345 messages to synchronise"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Mirrored queue 'conductor' in vhost '/': Synchronising: 0 messages to synchronise"

  - id: rabbitmq.no-majority
    severity: critical
    layer: messaging
    title: RabbitMQ has no majority for a queue or for its metadata
    pattern: /cluster_not_formed|timeout_waiting_for_leader|Cannot declare .{1,200} on node .{1,120}(?:timeout|timed out|noproc)/
    hints: [cluster_not_formed, timeout_waiting_for_leader, 'Cannot declare ']
    says: RabbitMQ gets no answer from the members that it needs
    symptom: Services cannot declare their queues, and do not start or reconnect.
    meaning: Quorum queues, streams and Khepri need more than half of their members. Members are down or cut off, or ones that are gone for good still count. A timeout alone may also be a member that is overloaded. With Khepri, a member that starts alone waits five minutes without a word, then gives up.
    now:
      - '`rabbitmqctl cluster_status`: start the missing members, all at once'
      - destructive: <<risk.member>>
        do: 'One that never returns: `rabbitmqctl forget_cluster_node rabbit@HOST`, once a majority runs again. Queues that lived only there are lost'
    prevent: Three members, and only one down at a time.
    source: 'RabbitMQ: rabbit_khepri.erl, rabbit_quorum_queue.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> exit:timeout_waiting_for_leader
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> exit:timeout_waiting_for_leader
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> queue declared on node rabbit@ctl2

  - id: rabbitmq.quorum-critical
    severity: warning
    layer: messaging
    title: Stopping this member would leave queues without a majority
    pattern: /will become unavailable if node \S{1,80} stops|Could not delete quorum .{1,200} not enough nodes/
    hints: [will become unavailable if node, Could not delete quorum]
    says: stopping this member would leave queues without a majority
    symptom: A restart or a drain waits or is refused.
    meaning: Another member is down, or the queues were declared while the cluster had fewer nodes and never got more replicas.
    now:
      - '`rabbitmq-queues quorum_status QUEUE`; start the missing member, or `rabbitmq-queues grow rabbit@NODE all`'
    prevent: Form the whole cluster before services connect.
    source: 'RabbitMQ 4.1: check_if_node_is_quorum_critical_command.ex, rabbit_quorum_queue.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> queue 'conductor' in vhost '/' will become unavailable if node rabbit@ctl1 stops
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Node rabbit@ctl1 reported no queues/streams with minimum quorum

  - id: rabbitmq.classic-has-no-members
    severity: warning
    layer: messaging
    title: A command for quorum queues is given a classic queue
    pattern: '/^(?:Error: ?)?Cannot (?:add members to|delete replicas from|get quorum status of) a classic queue/'
    hints: [' a classic queue']
    says: the queue is a classic one, which has no members
    symptom: Nothing was changed.
    meaning: It lives on one member. The type of a queue is set when it is declared, and cannot be changed.
    now:
      - '`rabbitmqctl list_queues name type`'
      - Have the client declare it anew as a quorum queue; in OpenStack with `rabbit_quorum_queue = true`
    prevent: Choose the type before the first start.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cannot add members to a classic queue
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Removing a replica of queue cq on node two@ctl2...

  - id: rabbitmq.stream-no-local-replica
    severity: critical
    layer: messaging
    title: A stream has no running replica on the node that its consumer uses
    pattern: /(?:queue '(?<queue>[^']{1,200})' in vhost '[^']{1,100}''? )?does not have a running replica on the local node/
    hints: [running replica on the local node]
    says: 'a stream has no running replica on this RabbitMQ node: {queue}'
    ends: silence
    symptom: Services connected to this node receive no fanout messages; new instances may get no network.
    meaning: An AMQP client can consume a stream only on a node that runs one of its replicas. A node that joined or was reset after the stream was declared has none. For a moment after a node starts, the error is harmless.
    now:
      - '`rabbitmq-streams stream_status --vhost VHOST STREAM` lists the replicas'
      - 'For each node that is missing there: `rabbitmq-streams add_replica --vhost VHOST STREAM rabbit@NODE`'
    prevent: Add replicas of every stream after adding or resetting a node.
    source: 'rabbitmq-server: rabbit_stream_queue.erl'
    hastack: hastack recover
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR oslo.messaging._drivers.impl_rabbit [-] Failed to consume message from queue: Basic.consume: (406) PRECONDITION_FAILED - stream queue 'scheduler_fanout' in vhost 'nova' does not have a running replica on the local node"
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> rabbit_stream_coordinator: starting replica'

  - id: rabbitmq.stream-not-copied
    severity: warning
    layer: messaging
    title: A stream is not copied to another member
    pattern: '/could not connect osiris to replica|rabbit_stream_coordinator: Error while starting replica|\{bad_return_value,\{error,all_busy\}\}/'
    hints: [connect osiris to replica, Error while starting replica, '{error,all_busy}']
    says: A stream cannot reach its replica
    symptom: Fanout messages do not arrive, or have no copy.
    meaning: Streams are copied over ports 6000 to 6500, not over 25672. A firewall or container does not open them, or, with all_busy, each one is in use.
    now:
      - Open 6000-6500/tcp between the members
      - '`stream.replication.port_range.min` and `.max` in rabbitmq.conf set the range'
    prevent: Open the range before `rabbit_stream_fanout` is switched on.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/11095; https://github.com/rabbitmq/osiris/issues/75
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> could not connect osiris to replica at [{10,0,0,12},"ctl2"]
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> rabbit_stream_coordinator: starting replica'
