# Peer discovery and joining a RabbitMQ cluster.

signatures:
  - id: rabbitmq.discovery-fails
    severity: warning
    layer: messaging
    title: Peer discovery of RabbitMQ gets no list of nodes
    pattern: '/failed to query the list of nodes from the backend|Cannot discover any nodes because|etcd peer discovery: failed to connect|but final config does not contain rabbit\.cluster_formation|Perhaps you are trying to deploy RabbitMQ without a Stateful/'
    hints:
      - failed to query the list of nodes from the backend
      - Cannot discover any nodes because
      - 'etcd peer discovery: failed to connect'
      - but final config does not contain rabbit.cluster_formation
      - Perhaps you are trying to deploy RabbitMQ without a Stateful
    says: peer discovery of RabbitMQ gets no list of nodes
    symptom: The cluster is smaller than it should be.
    meaning: The back end is not reached, refuses the node, or lacks its settings. DNS needs forward and reverse records; Kubernetes needs a StatefulSet; AWS needs tags or a group, and the right to describe instances.
    now:
      - Set `log.file.level = debug` and read the request and its answer; compare `cluster_formation.*` with the manual of this back end
      - With fixed hosts use `cluster_formation.classic_config.nodes.N`
    prevent: Keep names, cookie and list of members the same on all hosts.
    source: 'RabbitMQ 4.1: rabbit_peer_discovery.erl and its back ends'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Peer discovery: failed to query the list of nodes from the backend: {error,timeout}'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Configured peer discovery backend: rabbit_peer_discovery_dns'

  - id: rabbitmq.kubernetes-peers
    severity: critical
    layer: messaging
    title: RabbitMQ cannot ask Kubernetes for its members
    pattern: /Failed to (?:fetch a list of nodes from Kubernetes API|get nodes from k8s)|failed_connect,\[\{to_address,\{\\?"kubernetes\.default/
    hints: ['failed_connect,[{to_address', nodes from Kubernetes API, Failed to get nodes from k8s]
    says: RabbitMQ gets no list of members from Kubernetes
    symptom: The pod does not start, or stays alone.
    meaning: '403: its service account may not read endpoints. 404: `cluster_formation.k8s.service_name` is not the name of the service. nxdomain or timeout: the DNS of the cluster, its domain, or a network policy.'
    now:
      - '`kubectl auth can-i get endpoints --as system:serviceaccount:NAMESPACE:ACCOUNT -n NAMESPACE`; compare `cluster_formation.k8s.host` with the domain of the cluster'
    prevent: Deploy the role and its binding with the broker.
    source: 'RabbitMQ 3.12: rabbit_peer_discovery_k8s.erl'
    ends: silence
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> no case clause matching {error,"{failed_connect,[{to_address,{\"kubernetes.default.svc.cluster.local\",443}}
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to fetch a list of nodes from Kubernetes API: 403'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Peer discovery backend: rabbit_peer_discovery_k8s'

  - id: rabbitmq.not-in-own-list
    severity: warning
    layer: messaging
    title: A member of RabbitMQ is not in its own list of members
    pattern: /Local node \S{1,80} is not part of configured nodes \[[^\]]|list of nodes does not contain the local node \[[^\]]|the following node names are invalid/
    hints: [is not part of configured nodes, does not contain the local node, node names are invalid]
    says: a member of RabbitMQ is not in its own list of members
    symptom: The cluster is smaller than it should be.
    meaning: 'The node has another name than the list has for it: short against long, capitals, or another host name. Or an entry lacks `rabbit@`.'
    now:
      - Compare `rabbitmqctl eval 'node().'` with `cluster_formation.classic_config.nodes.N`, letter for letter
      - destructive: <<risk.member>>
        do: The list is read only by a node without data. One that has started alone must join with `rabbitmqctl join_cluster`, which deletes what it holds
    prevent: Keep names, cookie and list of members the same on all hosts.
    source: 'RabbitMQ 4.0, run; 4.1: rabbit_peer_discovery_classic_config.erl'
    audit: [MQ22]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Classic peer discovery backend: list of nodes does not contain the local node [rabbit@a,rabbit@b]'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Classic peer discovery backend: list of nodes does not contain the local node []'

  - id: rabbitmq.cannot-join
    severity: critical
    layer: messaging
    title: A RabbitMQ member finds nobody to join
    pattern: /failed_to_cluster_with,\s*\['?(?<peer>[\w-]+@[\w.-]+)?|Mnesia could not connect to any nodes|Timeout contacting cluster nodes/
    hints: [Timeout contacting cluster nodes, failed_to_cluster_with, Mnesia could not connect]
    says: RabbitMQ finds no member to join ({peer})
    symptom: This member does not start.
    meaning: 'The other member is not running (after a stop of all, the last to stop must start first), ports 4369 and 25672 are closed between them, names do not resolve, or the cookies differ. If it names this host as it was called before: the data directory is of a node with another name; set NODENAME to the old one.'
    now:
      - 'Was this host renamed? `ls /var/lib/rabbitmq/mnesia` shows the old name: set NODENAME to it, and keep it in /etc/hosts'
      - 'After an outage of all: start the member that stopped last first, then the others'
      - '`rabbitmq-diagnostics -n rabbit@OTHER ping` from here: its text names the reason'
      - '`nc -vz OTHER 4369; nc -vz OTHER 25672`'
    prevent: Open both ports between members; names of all in /etc/hosts.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_mnesia.erl; guide: Clustering'
    audit: [MQ14]
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Timeout contacting cluster nodes: [rabbit@ctl3].'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {error,{failed_to_cluster_with,['rabbit@ctl1'],"Mnesia could not connect to any nodes."}}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Could not auto-cluster with node rabbit@ctl1: {badrpc,nodedown}'
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Node 'rabbit@ctl1' selected for auto-clustering

  - id: rabbitmq.stayed-alone
    severity: info
    layer: messaging
    title: A new node of RabbitMQ starts a cluster of its own
    pattern: '/Starting as a blank standalone node|Peer discovery: could not discover and join another node/'
    hints: [as a blank standalone node, could not discover and join another node]
    says: This node found no peer and runs alone
    symptom: Services on different brokers do not hear each other.
    meaning: 'No peer answered at its first start: names, ports or the cookie, or all started at once. A node looks for peers only while its database is empty. For the very first node this is as it should be.'
    now:
      - '`rabbitmqctl cluster_status` on each'
      - destructive: <<risk.member>>
        do: 'On a lone one: `rabbitmqctl stop_app; rabbitmqctl reset; rabbitmqctl join_cluster rabbit@OTHER; rabbitmqctl start_app`. The reset deletes what it holds'
    prevent: Put cookie and configuration in place before the package starts the node.
    source: 'RabbitMQ: rabbit_peer_discovery.erl, rabbit_mnesia.erl of 3.12; https://github.com/rabbitmq/rabbitmq-server/issues/102'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Could not successfully contact any node of: rabbit@ctl1 (as in Erlang distribution). Starting as a blank standalone node...'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Node 'rabbit@ctl1' selected for auto-clustering

  - id: rabbitmq.peer-not-joined
    severity: warning
    layer: messaging
    title: A new node of RabbitMQ could not join one of its peers
    pattern: /[Cc]ould not auto-cluster with (?:node )?'?(?<node>[\w-]{1,60}@[\w.-]{1,200})|Trying to join discovered peers failed/
    hints: [join discovered peers failed, ould not auto-cluster with]
    says: RabbitMQ could not join {node}
    symptom: It tries the next peer. If none answers, it starts alone, as a cluster of its own.
    meaning: The peer does not run yet, as is normal for the first node. Else its name does not resolve, ports 4369 and 25672 are closed, or the Erlang cookies differ. A node looks for peers only while its database is empty.
    now:
      - '`rabbitmqctl cluster_status` on each: are all in one cluster?'
      - '`rabbitmq-diagnostics -n rabbit@OTHER ping` from here: its text names the reason'
    prevent: Start the first node before the others.
    source: 'RabbitMQ 3.8: deps/rabbit/src/rabbit_mnesia.erl'
    matches:
      - "2026-11-21T12:03:04.123456789Z Peer discovery: could not auto-cluster with node 'rabbit@ctl2': {badrpc,nodedown}"
      - '2026-11-21T12:03:04.123456789Z Could not auto-cluster with rabbit@ctl2: {badrpc,nodedown}'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Trying to join discovered peers failed. Will retry after a delay of 500 ms, 4 retries left...
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Could not auto-cluster with node rabbit@mq2: {badrpc,nodedown}'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Node 'rabbit@mq2' selected for auto-clustering"

  - id: rabbitmq.other-not-started
    severity: warning
    layer: messaging
    title: The node that is to be joined is not ready, or is not reached
    pattern: '/^(?:Error: ?)?(?:\{:?error, ?)?:?(?:mnesia_not_running|tables_not_present)\}?$|The nodes provided are either offline or not running/'
    hints: [mnesia_not_running, tables_not_present, nodes provided are either offline]
    says: the other node is not ready to be joined
    symptom: The node stays alone.
    meaning: '`stop_app` was run on both nodes, or the other one still boots. "offline" also stands for another cookie, an unknown name or a closed port.'
    now:
      - destructive: <<risk.member>>
        do: 'On the node that is named: `rabbitmqctl start_app`. Only the one that joins is stopped; then `join_cluster` again'
    prevent: Start the first member, and let the others join one by one.
    source: 'RabbitMQ 3.1 and 3.6: rabbit_mnesia.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: mnesia_not_running'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: {cannot_discover_cluster,"The nodes provided are either offline or not running"}'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Could not auto-cluster with node rabbit@ctl1: {error,tables_not_present}'

  - id: rabbitmq.other-node-unreached
    severity: warning
    layer: messaging
    title: A node of RabbitMQ does not reach the node that it is to join or ask
    pattern: '/aborted_feature_flags_compat_check, ?\{:?error, ?\{:?erpc, ?:?noconnection|Feature flags: +exception error: \{erpc,noconnection\}/'
    hints: [aborted_feature_flags_compat_check, '{erpc,noconnection}']
    says: RabbitMQ does not reach the other node
    symptom: The node does not join; or a feature flag is not enabled.
    meaning: The check of feature flags is only the first thing that calls the other node; they are not at fault. That node does not run, has another cookie, its name does not resolve, or 4369 or 25672 is closed. `join_cluster HOST` without rabbit@ asks for a node called HOST on this host.
    now:
      - '`rabbitmq-diagnostics -n rabbit@OTHER ping` says which'
      - Compare `sha256sum /var/lib/rabbitmq/.erlang.cookie`; restart RabbitMQ after changing it
      - destructive: <<risk.member>>
        do: 'Only on a node that is to join, for that deletes what it holds: `rabbitmqctl stop_app; rabbitmqctl join_cluster rabbit@OTHER; rabbitmqctl start_app`'
    prevent: Have all members in /etc/hosts, and one cookie before the first start.
    source: 'rabbitmq-server: rabbit_ff_controller.erl; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z {:aborted_feature_flags_compat_check, {:error, {:erpc, :noconnection}}}
      - '2026-11-21T12:03:04.123456789Z Feature flags:   exception error: {erpc,noconnection}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Feature flags: nodes `rabbit@ctl1` and `rabbit@ctl2` are compatible'

  - id: rabbitmq.already-member
    severity: info
    layer: messaging
    title: The node is in this cluster already
    pattern: '/\{:?ok, ?:?already_member\}|The node is already a member of this cluster|Already member of cluster: /'
    hints: [Already member of cluster, 'already_member}', already a member of this cluster]
    says: the node is in this cluster already
    symptom: join_cluster changes nothing.
    meaning: The other node still lists this one. If this one was reset or installed anew, it stays alone all the same.
    now:
      - destructive: <<risk.member>>
        do: 'Compare `rabbitmqctl cluster_status` on both. If they differ: `rabbitmqctl stop_app` here, `rabbitmqctl forget_cluster_node rabbit@THIS` there, then `rabbitmqctl reset` here and join again. That deletes what only this node holds'
    prevent: Keep names, cookie and list of members the same on all hosts.
    source: 'RabbitMQ 4.1: join_cluster_command.ex'
    matches:
      - '2026-11-21T12:03:04.123456789Z Already member of cluster: [rabbit@ctl1]'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> The node is already a member of this cluster
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Clustering node rabbit@ctl2 with rabbit@ctl1

  - id: rabbitmq.schemas-do-not-merge
    severity: warning
    layer: messaging
    title: Two databases of RabbitMQ that grew apart cannot be joined
    pattern: /merge_schema_failed|Incompatible schema cookies|unable_to_join_cluster/
    hints: [merge_schema_failed, Incompatible schema cookies, unable_to_join_cluster]
    says: two databases of RabbitMQ that grew apart cannot be joined
    symptom: The cluster is smaller than it should be.
    meaning: The node has a database of its own or of another cluster, or was reset while the others still list it. Or its name has changed, as with a new container.
    now:
      - Make sure that the others hold the data that you want to keep. Stop this node, and copy /var/lib/rabbitmq/mnesia
      - destructive: <<risk.member>>
        do: 'On a member that runs: `rabbitmqctl forget_cluster_node rabbit@THIS`'
      - destructive: <<risk.member>>
        do: 'Here move the mnesia directory aside and start: the node has lost its users, queues and messages. If it stays alone: `rabbitmqctl stop_app; rabbitmqctl join_cluster rabbit@OTHER; rabbitmqctl start_app`'
    prevent: Keep names, cookie and list of members the same on all hosts.
    source: 'RabbitMQ 2.8: rabbit_mnesia.erl; Erlang/OTP 27: the messages of mnesia'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error: {unable_to_join_cluster,[rabbit@ctl1],{merge_schema_failed,"Incompatible schema cookies."}}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Successfully synced tables from a peer
