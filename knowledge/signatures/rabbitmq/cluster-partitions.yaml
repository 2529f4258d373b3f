# Partitions, lost members and the restart order of RabbitMQ.

signatures:
  - id: rabbitmq.partition
    severity: critical
    layer: messaging
    title: RabbitMQ is partitioned
    pattern: /inconsistent_database, (?:running|starting)_partitioned_network, '?(?<peer>[^'}]+)|[Nn]ode \S+ cannot communicate with (?<other>[\w-]+@[\w.-]+)|\{partitions,\[\{|Autoheal request sent to|Mnesia reports that this RabbitMQ cluster has experienced|^Network partition detected|\brunning_partitioned_network\b/
    hints:
      - Network partition detected
      - cluster has experienced
      - _partitioned_network
      - ' cannot communicate with '
      - '{partitions,[{'
      - Autoheal request sent
    says: RabbitMQ is partitioned ({peer}{other})
    # Not `node X up`, which comes with the partition, nor `Autoheal finished`, which is also said of one that was aborted.
    ends:
      pattern: /rabbit on node '?(?<peer>[\w.-]{1,100}@[\w.-]{1,255})'? up/
      hints: ['rabbit on node ']
      by: peer
      optional: true
    symptom: 'Some requests hang or time out: queues that one side declares are not found by the other. By default it does not heal by itself.'
    meaning: Two members lost and found each other again (cut network, or a freeze longer than net_ticktime) and their metadata went apart.
    now:
      - 'On every member: `rabbitmqctl eval "{rabbit_node_monitor:partitions(), length(mnesia:system_info(running_db_nodes))}."`; good is `{[],3}`'
      - destructive: <<risk.member>>
        do: 'Restart the minority (or the one that was frozen): `systemctl restart rabbitmq-server`; what only that side took since the split is lost. Declare or delete no queues before that'
    prevent: pause_minority with three members (before 4.3); net_ticktime longer than freezes that happen (live migration, snapshots of the host).
    source: 'RabbitMQ guide: Clustering and network partitions; measured: freeze of 15 s at net_ticktime 10 partitioned 5 of 5 times, a restart repaired it in 6 s'
    audit: [MQ05, MQ07, MQ13]
    hastack: hastack status
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: running_partitioned_network'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Network partition detected'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Mnesia reports that this RabbitMQ cluster has experienced a network partition.'
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Autoheal request sent to rabbit@ctl1
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Mnesia('rabbit@ctl1'): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, 'rabbit@ctl2'}"
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> partition handling strategy: pause_minority'

  - id: rabbitmq.partial-partition
    severity: warning
    layer: messaging
    title: Some members see each other and some do not
    pattern: /Partial partition detected|in order to prevent overlapping partitions|Partial partition disconnect from/
    hints: [Partial partition detected, prevent overlapping partitions, Partial partition disconnect]
    says: members are cut off because not all see each other
    symptom: Members that work are disconnected or paused; calls time out for a while.
    meaning: 'The link between two members is broken while a third sees both: a firewall rule or name that is wrong on one host, or a member that stood still. It also appears for a moment when a host dies.'
    now:
      - 'From each member to each other: `nc -vz HOST 25672; nc -vz HOST 4369`'
      - '`rabbitmqctl cluster_status` on each'
    prevent: The same firewall rules and /etc/hosts on all members.
    source: 'RabbitMQ 3.8: deps/rabbit/src/rabbit_node_monitor.erl; Erlang/OTP: lib/kernel/src/global.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Partial partition disconnect from rabbit@ctl1
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Partial partition detected:'
      - 2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> 'global' at node rabbit@ctl1 requested disconnect from node rabbit@ctl3 in order to prevent overlapping partitions
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> node rabbit@ctl3 up

  - id: rabbitmq.paused
    severity: critical
    layer: messaging
    title: A RabbitMQ member paused itself
    pattern: /Cluster minority(?:\/secondary)? status detected/
    hints: [Cluster minority]
    says: RabbitMQ member is in the minority and paused
    symptom: Its clients are cut off and go to the others; if all pause, messaging is down.
    ends:
      pattern: /Server startup complete/
      hints: [Server startup complete]
    meaning: 'With `cluster_partition_handling = pause_minority` a member stops when it sees half of the members or fewer: the others are down or cut off. Of two members, the one that is left always pauses.'
    now:
      - Mend the network or start the other members; it resumes by itself
      - 'Two-member cluster: any loss pauses both; `rabbitmqctl cluster_status` on each'
    prevent: Three members in three failure domains.
    source: 'RabbitMQ guide: Clustering and network partitions; measured: pauses 25-73 s after a cut'
    audit: [MQ07, MQ09]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Cluster minority/secondary status detected - awaiting recovery
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Cluster status ok

  - id: rabbitmq.partition-setting-ignored
    severity: warning
    layer: messaging
    title: RabbitMQ does not know the value of cluster_partition_handling
    pattern: /cluster_partition_handling .{1,80} unrecognised, assuming/
    hints: ['unrecognised, assuming']
    says: RabbitMQ does not know the value of cluster_partition_handling
    symptom: After a cut of the network both sides work on.
    meaning: The value is misspelt or stands in double quotes, so partitions are ignored.
    now:
      - Write `{cluster_partition_handling, pause_minority}`, without quotes
    prevent: Watch the disk and the limits of each member.
    source: 'RabbitMQ 4.1: rabbit_node_monitor.erl'
    audit: [MQ43]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> cluster_partition_handling "autoheal" unrecognised, assuming 'ignore'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> cluster_partition_handling is autoheal

  - id: rabbitmq.member-down
    severity: warning
    layer: messaging
    title: RabbitMQ lost a member
    pattern: /(?:rabbit on )?node '?(?<peer>[\w-]+@[\w.-]+)'? down|\*\* Node '?(?<silent>[\w-]+@[\w.-]+)'? not responding \*\*/
    hints: [' down', ' not responding **']
    programs: /rabbit/i
    says: RabbitMQ lost {peer}
    symptom: 'Calls in flight hang: 6 to 10 s, and clients that reconnect up to net_ticktime (60 s).'
    meaning: 'The member stopped, died or is unreachable. "not responding" and net_tick_timeout: it was silent for net_ticktime, from a cut network, swapping or a paused virtual machine. With Khepri, a member that has lost the majority may log no more than this.'
    now:
      - '`rabbitmqctl cluster_status` on a survivor; `systemctl status rabbitmq-server` on the member'
    prevent: Quorum queues; net_ticktime from measurements.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_node_monitor.erl; measured'
    audit: [MQ02, MQ12]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ** Node rabbit@ctl3 not responding **
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> rabbit on node 'rabbit@ctl2' down
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> node rabbit@ctl2 down: net_tick_timeout'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> node rabbit@ctl2 up

  - id: rabbitmq.link-busy
    severity: warning
    layer: messaging
    title: The link between two members of RabbitMQ is full
    pattern: /rabbit_sysmon_handler busy_dist_port/
    hints: [busy_dist_port]
    says: The link to another member is full
    symptom: Messages are late; a member may be taken for dead.
    meaning: Large messages or the copying of queues fill the buffer between two members, or the network between them is slow.
    now:
      - '`rabbitmqctl list_queues name messages | sort -k2 -n | tail`: look for long queues that nobody reads'
      - Look for loss on the link; `DISTRIBUTION_BUFFER_SIZE` in rabbitmq-env.conf enlarges the buffer (in kB, 128000 by default)
    prevent: Switch off notifications that nobody reads.
    source: 'RabbitMQ: rabbit_prelaunch_conf.erl, scripts/rabbitmq-env'
    atLeast: 10
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> rabbit_sysmon_handler busy_dist_port <0.812.0> [{name,delegate_1}]
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> {busy_dist_port,true}

  - id: rabbitmq.waits-for-tables
    severity: critical
    layer: messaging
    title: RabbitMQ waits for other members to start
    # A wait with 9 left stands in every start, one with none left in every join.
    pattern: /Waiting for (?:Mnesia tables|Khepri \w+) for \d+ ms, (?<left>[1-8]) retries left|timeout_waiting_for_tables|failed_waiting_for_tables/
    hints:
      - Waiting for Mnesia tables
      - Waiting for Khepri
      - timeout_waiting_for_tables
      - failed_waiting_for_tables
    says: RabbitMQ waits for other members
    # With a lower mnesia_table_loading_retry_limit, every start has few retries left.
    before: Successfully synced tables
    ends:
      pattern: /Successfully synced tables from a peer|Server startup complete/
      hints: [synced tables from a peer, Server startup complete]
    symptom: This member serves nobody while it waits. After a stop of all, such as a power cut, messaging stays down.
    meaning: This member does not reach the others and was not the last one down, or its node name has changed, or its data is of a newer release. It waits (10 x 30 s), then gives up. In Kubernetes the pods wait for each other unless `podManagementPolicy` is Parallel.
    now:
      - 'Start all members at the same time: `systemctl start rabbitmq-server` everywhere'
      - destructive: <<risk.writes>>
        do: 'A member that never comes back: `rabbitmqctl force_boot` on the last one that was up, while it is stopped. Copy /var/lib/rabbitmq first: what only the others had is lost. It does not work with Khepri'
      - 'Members cannot reach each other: ports 4369 and 25672, same cookie, names in /etc/hosts'
    prevent: Boot order without waiting for each other.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_mnesia.erl'
    atLeast: 2
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{failed_waiting_for_tables,['rabbit@ctl1'],{node_not_running,'rabbit@ctl1'}}}
      - 2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Waiting for Mnesia tables for 30000 ms, 8 retries left
    nearMisses:
      - |-
        2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Waiting for Mnesia tables for 10000 ms, 1 retries left
        2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Successfully synced tables from a peer
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Successfully synced tables from a peer
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.230.0> Waiting for Mnesia tables for 60000 ms, 9 retries left

  - id: rabbitmq.not-last-down
    severity: critical
    layer: messaging
    title: A member of RabbitMQ is started before those that were stopped after it
    pattern: /^This cluster node was shut down while other nodes were still running|To avoid losing data, you should start the other nodes first|To force this node to start, first invoke|cluster nodes after this one was shut down may be lost/
    hints: [was shut down while other nodes, start the other nodes first, To force this node to start, after this one was shut down]
    says: RabbitMQ gave up waiting for the members that ran longer
    symptom: This member does not start.
    meaning: The others may have newer data, so it waits for them. They are still down, or it does not reach them.
    now:
      - Start the member that was stopped last, or all at once; then this one
      - destructive: <<risk.writes>>
        do: 'If that member is gone for good: `rabbitmqctl force_boot` here. What it alone knew is lost'
    prevent: Start members in the reverse order of their stop.
    source: 'rabbitmq-server: rabbit_prelaunch_errors.erl; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z This cluster node was shut down while other nodes were still running.
      - 2026-11-21T12:03:04.123456789Z To avoid losing data, you should start the other nodes first, then
      - 2026-11-21T12:03:04.123456789Z To force this node to start, first invoke "rabbitmqctl force_boot".
      - 2026-11-21T12:03:04.123456789Z cluster nodes after this one was shut down may be lost.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Waiting for Mnesia tables for 30000 ms, 9 retries left
