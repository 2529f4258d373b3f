# Removing, resetting and renaming members of RabbitMQ.

signatures:
  - id: rabbitmq.membership-refused
    severity: warning
    layer: messaging
    title: RabbitMQ refuses to join, reset or forget a node
    pattern: /(?<what>mnesia_unexpectedly_running|Mnesia is still running on node|requires the 'rabbit' app to be stopped|cannot[_ ]cluster[_ ]node[_ ]with[_ ]itself|it is the only disc node|failed_to_remove_node|not_a_cluster_node|no_running_cluster_nodes)|must be stopped with 'rabbitmqctl -n/
    hints:
      - must be stopped with 'rabbitmqctl
      - mnesia_unexpectedly_running
      - Mnesia is still running
      - "'rabbit' app to be stopped"
      - node_with_itself
      - cluster node with itself
      - is the only disc node
      - failed_to_remove_node
      - not_a_cluster_node
      - no_running_cluster_nodes
    says: 'RabbitMQ refuses the change: {what}'
    symptom: The members stay as they were.
    meaning: join_cluster and reset need `stop_app` first, on the node that changes; join_cluster names another node, which runs. forget_cluster_node runs on a living member and names a stopped one exactly as cluster_status does.
    now:
      - destructive: <<risk.member>>
        do: 'On the joining node: `rabbitmqctl stop_app; rabbitmqctl join_cluster rabbit@OTHER; rabbitmqctl start_app`. Joining or a reset deletes what this node holds'
      - destructive: <<risk.member>>
        do: '"with itself": both have one name, often rabbit@localhost. No member runs: `forget_cluster_node --offline`, only for a member that is gone for good'
    prevent: Read `rabbitmqctl cluster_status` before each change.
    source: 'RabbitMQ: rabbit_db_cluster.erl, rabbit_mnesia.erl of 3.12, join_cluster_command.ex'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> RabbitMQ on node rabbit@ctl1 must be stopped with 'rabbitmqctl -n rabbit@ctl1 stop_app' before it can be removed
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: mnesia_unexpectedly_running'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: cannot cluster node with itself: rabbit@ctl2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Clustering node rabbit@ctl2 with rabbit@ctl1'

  - id: rabbitmq.forgotten-member
    severity: critical
    layer: messaging
    title: RabbitMQ members disagree on who belongs to the cluster
    pattern: /[Nn]ode '?(?<node>[\w-]+@[\w.-]+?)'? thinks it\\?'?s clustered with node '?(?<peer>[\w-]+@[\w.-]+)|Bad cookie in table definition/
    hints:
      - s clustered with node
      - thinks it's clustered with
      - thinks it\'s clustered with
      - Bad cookie in table definition
    says: RabbitMQ members disagree on who belongs to the cluster ({node}{peer})
    symptom: This member does not start, or does not join.
    meaning: Mostly one of the two was wiped, was reset or lost its data while it was away. The others still count it as a member; it knows nothing of them. Or this node was removed with forget_cluster_node, and came back with its old data.
    now:
      - '`rabbitmqctl cluster_status` on a member that runs: who counts as a member'
      - destructive: <<risk.member>>
        do: 'There, when it still lists the node that was wiped or reset: `rabbitmqctl forget_cluster_node rabbit@HOST`'
      - destructive: <<risk.member>>
        do: 'On that node only, with RabbitMQ stopped (it loses its own queues and users): move /var/lib/rabbitmq/mnesia aside, `systemctl start rabbitmq-server`, then `rabbitmqctl stop_app`, `rabbitmqctl join_cluster rabbit@OTHER`, `rabbitmqctl start_app`'
    prevent: Forget a member before its host is installed anew.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_mnesia.erl (inconsistent_cluster); guide: Clustering'
    hastack: hastack status
    matches:
      - 2026-11-21T12:03:04.123456789Z {inconsistent_cluster,"Node rabbit@ctl1 thinks it's clustered with node rabbit@ctl2, but rab
      - '2026-11-21T12:03:04.123456789Z "Mnesia: node two@ctl2 thinks it''s clustered with node rabbit@ctl1, but rabbit@ctl1 disagrees"}}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Node rabbit@a thinks its clustered with node rabbit@b, but rabbit@b disagrees'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Mnesia(rabbit@ctl2): ** FATAL ** Failed to merge schema: Bad cookie in table definition rabbit_user'
      - |-
        2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> 
        throw:{error,{inconsistent_cluster,"Node 'rabbit@ctl3' thinks it's clustered with node 'rabbit@ctl1', but 'rabbit@ctl1' disagrees"}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Node rabbit@ctl3 is clustered with node rabbit@ctl1

  - id: rabbitmq.removed-by-cleanup
    severity: warning
    layer: messaging
    title: Peer discovery throws a member out of the cluster
    pattern: '/Peer discovery: removing unknown node|Peer discovery: removing all quorum queue replicas/'
    hints: ['Peer discovery: removing unknown node', 'Peer discovery: removing all quorum queue replicas']
    says: peer discovery throws a member out of the cluster
    symptom: The cluster is smaller than it should be.
    meaning: '`cluster_formation.node_cleanup.only_log_warning` is false. A member that is away for a moment is forgotten, and cannot return by itself.'
    now:
      - Set `cluster_formation.node_cleanup.only_log_warning = true`
      - destructive: <<risk.member>>
        do: The removed node must be reset and join anew; what only it held is lost. Then `rabbitmq-queues grow rabbit@NODE all`
    prevent: Keep names, cookie and list of members the same on all hosts.
    source: 'RabbitMQ 4.1: rabbit_peer_discovery_cleanup.erl'
    audit: [MQ59]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Peer discovery: removing unknown node rabbit@ctl2 from the cluster'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Peer discovery: all known cluster nodes are up.'

  - id: rabbitmq.forget-offline
    severity: warning
    layer: messaging
    title: forget_cluster_node is run in a way that does not fit the state of the nodes
    pattern: /offline_node_no_offline_flag|removing_node_from_offline_node|online_node_offline_flag|You are trying to remove a node from an offline node|To remove a node remotely from an offline node|You set the --offline flag/
    hints:
      - offline_node_no_offline_flag
      - removing_node_from_offline_node
      - online_node_offline_flag
      - You are trying to remove a node from an offline node
      - To remove a node remotely from an offline node
      - You set the --offline flag
    says: forget_cluster_node is run in a way that does not fit the state of the nodes
    symptom: The cluster is smaller than it should be.
    meaning: Without `--offline` the node that runs the command must run RabbitMQ. With it, that node must be a stopped disc node, and all others must be down too.
    now:
      - destructive: <<risk.member>>
        do: Run `rabbitmqctl forget_cluster_node rabbit@GONE` on a member that runs, while the named one is stopped
      - destructive: <<risk.member>>
        do: 'Only if no member can start: `--offline` on the one that stopped last, after a copy of /var/lib/rabbitmq. What only the forgotten node had is lost'
    prevent: Keep names, cookie and list of members the same on all hosts.
    source: 'RabbitMQ 3.5 and 4.1: rabbit_mnesia.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error: {offline_node_no_offline_flag,"You are trying to remove a node from an offline node."}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Removing node rabbit@ctl3 from the cluster

  - id: rabbitmq.only-ram-nodes
    severity: warning
    layer: messaging
    title: RabbitMQ needs a node that keeps its database on disk
    pattern: /cannot_create_standalone_ram_node|resetting_only_disc_node|clustering_only_disc_node|Non-clustered nodes can only be disc nodes/
    hints:
      - cannot_create_standalone_ram_node
      - resetting_only_disc_node
      - clustering_only_disc_node
      - Non-clustered nodes can only be disc nodes
    says: RabbitMQ needs a node that keeps its database on disk
    symptom: The cluster is smaller than it should be.
    meaning: A RAM node cannot be alone or start first, and the last disc node cannot leave.
    now:
      - 'Start a disc node first. Make the others disc nodes: `rabbitmqctl stop_app; rabbitmqctl change_cluster_node_type disc; rabbitmqctl start_app`'
    prevent: Use disc nodes only.
    source: 'RabbitMQ 3.5: rabbit_mnesia.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,cannot_create_standalone_ram_node}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Node type: disc'

  - id: rabbitmq.node-is-no-member
    severity: warning
    layer: messaging
    title: A command names a node that is not in the cluster of RabbitMQ
    pattern: '/^Error: node (?<node>\S{1,60}@\S{1,120}) is not a member of the cluster/'
    hints: [' is not a member of the cluster']
    says: '{node} is no member of the cluster'
    symptom: Nothing was changed.
    meaning: 'It has not joined yet, or is written otherwise than the cluster knows it: short or full name.'
    now:
      - '`rabbitmqctl cluster_status` has the names'
    prevent: Join a node before it gets copies of queues.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: node rabbit@ctl2 is not a member of the cluster'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: node ctl2 is not a member of the cluster'

  - id: rabbitmq.queues-keep-member
    severity: warning
    layer: messaging
    title: A member of RabbitMQ is removed, and its queues still count it
    pattern: /RabbitMQ failed to shrink some entities on node (?<node>\S{1,200})/
    hints: [failed to shrink some entities]
    says: '{node} is out of the cluster, and still a member of queues or streams'
    symptom: Those queues do not answer while they have no majority.
    meaning: A quorum queue needs a majority to drop a member. With two copies, the one that is left has none.
    now:
      - '`rabbitmq-queues quorum_status QUEUE`'
      - destructive: <<risk.messages>>
        do: Without a majority the queue must be deleted and declared anew; its messages are lost
    prevent: Run `rabbitmq-queues shrink NODE` while the member is still up.
    source: 'rabbitmq-server: forget_cluster_node_command.ex; seen with RabbitMQ 4.0.5'
    matches:
      - '2026-11-21T12:03:04.123456789Z RabbitMQ failed to shrink some entities on node two@ctl2 : Quorum queues'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Removing node two@ctl2 from the cluster

  - id: rabbitmq.rename-does-nothing
    severity: warning
    layer: messaging
    title: rename_cluster_node no longer renames
    pattern: /This command is a no-op\. Node renaming is incompatible/
    hints: [Node renaming is incompatible]
    says: the node of RabbitMQ was not renamed
    symptom: Under a new name the node starts with an empty database.
    meaning: Quorum queues, streams and Khepri keep the names of their members, so the command does nothing.
    now:
      - 'Keep the old name: `NODENAME=rabbit@OLD` in rabbitmq-env.conf, and OLD in /etc/hosts'
      - destructive: <<risk.member>>
        do: Or remove the member with `forget_cluster_node`, and join it anew under the new name; what only it holds is lost
    prevent: Set NODENAME before the host is renamed.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - '2026-11-21T12:03:04.123456789Z DEPRECATED. This command is a no-op. Node renaming is incompatible with Raft-based features such as quorum queues, streams, Khepri. '
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Renaming cluster nodes: rabbit@a -> rabbit@b'

  - id: rabbitmq.back-without-data
    severity: critical
    layer: messaging
    title: RabbitMQ starts a part that runs on another member
    pattern: /\{already_started,<[1-9][\d.]{4,30}>\},\s*\{child,undefined,rabbit_mgmt_db,/
    hints: ['rabbit_mgmt_db,']
    says: RabbitMQ starts its statistics, which already run on another member
    symptom: This member does not start.
    meaning: It came back without its data, after a reset or in a new container, while the others still count it as a member and connect to it.
    now:
      - destructive: <<risk.member>>
        do: 'Stop it; on a member that runs: `rabbitmqctl forget_cluster_node rabbit@HOST`'
      - destructive: <<risk.member>>
        do: Start it, then `rabbitmqctl stop_app`, `rabbitmqctl join_cluster rabbit@OTHER`, `rabbitmqctl start_app`
    prevent: Keep /var/lib/rabbitmq on a volume; forget a member before it is wiped.
    source: Reports of operators, RabbitMQ 3.6 and older
    matches:
      - 2026-11-21T12:03:04.123456789Z {{shutdown,[{{already_started,<7001.400.0>},{child,undefined,rabbit_mgmt_db,{rabbit_mgmt_db,start_link,[]},
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z {child,undefined,rabbit_mgmt_db,{rabbit_mgmt_db,start_link,[]},
