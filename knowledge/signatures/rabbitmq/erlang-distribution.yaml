# Node names, epmd and links between the nodes of RabbitMQ.

signatures:
  - id: rabbitmq.no-epmd
    severity: critical
    layer: messaging
    title: Erlang cannot set up the node for RabbitMQ
    pattern: '/register\/listen error: ?(?<why>\w+)|Protocol ''inet_tcp'': register|\bnodistribution\b(?!.*rabbitmqcli)/'
    hints: [register/listen error, Protocol 'inet_tcp', nodistribution]
    # Then the name is taken, and the line above says so.
    after:
      hints: [seems to be in use by another]
      seconds: 2
    instead: [rabbitmq.host-name]
    says: Erlang cannot set up its node ({why})
    symptom: RabbitMQ or its tool does not start.
    meaning: 'econnrefused: epmd does not run or port 4369 is closed on the host itself; often epmd.socket or ERL_EPMD_ADDRESS leaves out 127.0.0.1, or IPv6 is off. A very high limit of open files in a container also keeps epmd from starting. eaddrnotavail: `distribution.listener.interface` is no address of this host. "Name seems to be in use" beside it: RabbitMQ runs already. A bare "nodistribution": the line above says why; often the name of the host does not resolve.'
    now:
      - '`epmd -names`; `ss -ltnp | grep 4369`; `epmd -kill`, start again'
      - 'Container: `--ulimit nofile=65536:65536`'
      - '`getent hosts $(hostname)` must be an address of this host'
    prevent: Port 4369 open on lo and between members.
    source: 'Erlang: epmd(1); lib/kernel/src/inet_tcp_dist.erl'
    matches:
      - "2026-11-21 12:03:04.123 [notice] <0.1.0> Protocol 'inet_tcp': register/listen error: econnrefused"
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl2 rabbitmq-server[812]: the name rabbit@a seems to be in use by another Erlang node
        Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {reason,{'EXIT',nodistribution}}
      - 2026-11-21 12:03:04.123 [info] <0.1.0> Server startup complete; 4 plugins started.

  - id: rabbitmq.host-name
    severity: critical
    layer: messaging
    title: RabbitMQ cannot reach epmd on its own host
    pattern: '/epmd error for host "?(?<host>[^\s:"]+)"?: (?<why>.*)|Protocol ''inet6?_tcp'': register\/listen error: econnrefused|register error: \{\{badmatch,\{error,(?:econnrefused|epmd_close|etimedout)|\{epmd_error,\\?"(?<name>[^"\\]{1,120})\\?",(?<reason>\w{0,20})|\{error,no_epmd_port\}|\{failed_to_start_child,rabbit_epmd_monitor,/'
    hints:
      - child,rabbit_epmd_monitor,
      - no_epmd_port
      - '{epmd_error,'
      - 'register error: {{badmatch'
      - epmd error for host
      - Protocol 'inet
    says: 'RabbitMQ cannot reach epmd on its own host {host}{name}: {why}{reason}'
    symptom: <<rabbitmq.member-down>>
    meaning: "The host's short name does not resolve, resolves to an old address, or port 4369 is closed there. A number as host (badarg): the host is named like an address; give it a name with `hostnamectl set-hostname`. In Kubernetes the headless service needs `publishNotReadyAddresses: true`."
    now:
      - '`getent hosts $(hostname -s)`: an address of this host?'
      - If not, mend /etc/hosts; then `epmd -names`, `systemctl restart rabbitmq-server`
    prevent: All members in /etc/hosts on every member; keep host names.
    source: 'RabbitMQ: deps/rabbitmq_prelaunch/src/rabbit_prelaunch_errors.erl; guide: Clustering, hostname resolution'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {failed_to_start_child,rabbit_epmd_monitor,
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error during startup: {error,no_epmd_port}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {failed_to_start_child,prelaunch,{epmd_error,"controller",address}}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Protocol: "inet_tcp": register error: {{badmatch,{error,econnrefused}}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> ERROR: epmd error for host ctl2: nxdomain (non-existing domain)'
      - '2021-11-21 12:03:04.123 [error] <0.341.0> ERROR: epmd error for host ctl2: address (cannot connect to host/port)'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> epmd monitor knows us, inter-node communication (distribution) port: 25672'

  - id: rabbitmq.epmd-socket
    severity: warning
    layer: messaging
    title: systemd cannot run the port mapper of Erlang
    pattern: '/Failed to listen on (?:epmd\.socket|Erlang Port Mapper)|\bepmd: (?:.{0,30}: )?failed to bind (?:socket|on )/'
    hints:
      - Failed to listen on epmd
      - Failed to listen on Erlang
      - failed to bind socket
      - 'failed to bind on '
    says: epmd does not get port 4369
    symptom: RabbitMQ does not start, or others do not find it.
    meaning: An epmd that RabbitMQ or a tool started by itself holds the port, or ListenStream of epmd.socket names an address that the host does not have.
    now:
      - '`ss -ltnp | grep 4369`; stop RabbitMQ, `epmd -kill`, `systemctl restart epmd.socket`, and start RabbitMQ'
      - '`systemctl cat epmd.socket`: other members need more than 127.0.0.1'
    prevent: Let only systemd start epmd.
    source: https://github.com/processone/ejabberd/issues/3252; https://github.com/SUSE-Cloud/openstack-quickstart/pull/86
    matches:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Failed to listen on Erlang Port Mapper Daemon Activation Socket.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: epmd: failed to bind socket'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Listening on Erlang Port Mapper Daemon Activation Socket.'

  - id: rabbitmq.epmd-restarted
    severity: warning
    layer: messaging
    title: The port mapper has forgotten the running broker
    pattern: /epmd does not know us|epmd monitor failed to retrieve our port/
    hints: [epmd does not know us, epmd monitor failed to retrieve our port]
    says: the port mapper has forgotten the running broker
    symptom: Tools and other members do not find this node for a while.
    meaning: 'epmd was killed or restarted: by the end of the session or unit that started it, or by an upgrade of Erlang. The broker registers again within a minute.'
    now:
      - '`epmd -names`; start the broker by its unit only, so that no log-out takes epmd along'
    prevent: Restart the broker after an upgrade of Erlang.
    source: 'RabbitMQ 4.1: rabbit_epmd_monitor.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> epmd does not know us, re-registering rabbit at port 25672
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> epmd monitor knows us, inter-node communication (distribution) port: 25672'

  - id: rabbitmq.epmd-strangers
    severity: info
    layer: messaging
    title: Something that is no Erlang node calls the port mapper
    pattern: '/epmd: (?:invalid packet size|Non-local peer connected)/'
    hints: [invalid packet size, Non-local peer connected]
    says: something that is no Erlang node calls the port mapper
    symptom: Nothing, unless a node was to register that way.
    meaning: 'A scanner or an HTTP check calls port 4369. "Non-local peer": a node tries to register through an address that epmd does not take for its own host.'
    now:
      - Check the broker on 5672, and open 4369 to the members only
    prevent: Try a change on one member first.
    source: 'Erlang/OTP 27: the messages of epmd'
    atLeast: 5
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> epmd: invalid packet size (18245)'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> epmd: epmd running - daemon = 0'

  - id: rabbitmq.long-names
    severity: warning
    layer: messaging
    title: Short and full node names are mixed
    pattern: '/\*\* Hostname (?<host>\S+) is illegal \*\*|Can''t set long node name|failed due to invalid node name|System (?:NOT )?running to use fully qualified hostnames|\{:error, \{:node_name, :short\}\}|^Unsupported node name: hostname is invalid/'
    hints:
      - to use fully qualified hostnames
      - due to invalid node name
      - ' is illegal **'
      - Can't set long node name
      - '{:node_name, :short}'
      - 'Unsupported node name: hostname'
    says: the host name {host} does not fit the kind of node names
    symptom: A node does not join, or rabbitmqctl does not reach it.
    meaning: A node name has dots, as a full name or an address has, while RABBITMQ_USE_LONGNAME is off; or it has none while that is on.
    now:
      - '`grep -i name /etc/rabbitmq/rabbitmq-env.conf` on all members'
      - Use rabbit@SHORT_NAME everywhere; or `USE_LONGNAME=true` on all and `rabbitmqctl --longnames`. A node that gets another name starts with an empty database
    prevent: Choose one kind of names before the first start.
    source: 'Erlang/OTP: lib/kernel/src/inet_tcp_dist.erl'
    matches:
      - '2026-11-21T12:03:04.123456789Z {:function_clause, [{:rabbit_db_cluster, :join, [{:error, {:node_name, :short}}, :disc], [file: ~c"rabbit_db_cluster.erl", line: 88]}]}'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: ** System running to use fully qualified hostnames **'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error: operation status failed due to invalid node name (node: rabbit@ctl1.example.org, reason: short).'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Can't set long node name!
      - |-
        2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> ** System NOT running to use fully qualified hostnames **
        2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> ** Hostname ctl2.example.org is illegal **
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> node           : rabbit@ctl2.example.org'

  - id: rabbitmq.short-name-refused
    severity: warning
    layer: messaging
    title: Erlang cannot make a node name of the name of the host
    pattern: '/Can''t set short node name|\bhostname_not_allowed\b|Invalid node name: /'
    hints: [set short node name, hostname_not_allowed, 'Invalid node name: ']
    says: Erlang cannot make a node name of the name of the host
    symptom: This member stays down.
    meaning: NODENAME has dots or an address in it while long names are off, or has signs that a node name may not have.
    now:
      - 'Write `NODENAME=rabbit@SHORT-NAME` in rabbitmq-env.conf, or `USE_LONGNAME=true` (tools: `--longnames`). Under another name the node starts with an empty database'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'Erlang/OTP 27, run; RabbitMQ 4.1: node_name.ex'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Can't set short node name!
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> node : rabbit@ctl1'

  - id: rabbitmq.called-localhost
    severity: info
    layer: messaging
    title: The node of RabbitMQ is called rabbit@localhost
    pattern: /Cluster status of node '?rabbit@localhost\b|Clustering node '?rabbit@localhost\b/
    hints: [node rabbit@localhost, node 'rabbit@localhost]
    says: the node of RabbitMQ is called rabbit@localhost
    symptom: It works alone; other nodes cannot cluster with it.
    meaning: NODENAME says so, or the host is called localhost, or its name stands behind localhost in /etc/hosts.
    now:
      - 'For a cluster give the host a name and a line of its own in /etc/hosts, and remove NODENAME. Under the new name the node starts empty: export the definitions first'
    prevent: Try a change on one member first.
    source: 'The manual of RabbitMQ: Clustering, Node Names'
    audit: [MQ20, HN02]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Cluster status of node rabbit@localhost ...
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Cluster status of node rabbit@ctl1 ...

  - id: rabbitmq.named-after-container
    severity: critical
    layer: messaging
    title: RabbitMQ looks for a node that is named after a container
    pattern: /(?:failed_to_cluster_with,\s*|^\s*)\[\s*'?rabbit@(?<node>[\da-f]{12})'?\],|Could not auto-cluster with node '?rabbit@(?<other>[\da-f]{12})\b/
    hints: ['[rabbit@', Could not auto-cluster with node]
    instead: [rabbitmq.cannot-join]
    says: RabbitMQ does not find {node}{other}, which looks like the name of a container
    symptom: The broker does not start on its old data.
    meaning: 'Without a name of its own a container is called by its number, and the node with it: after `docker rm` and `run` it is another node, which waits for the old one.'
    now:
      - 'To keep the data, start it under the old name from the message: `--hostname OLD` (Compose: `hostname: OLD`). Renaming the directory does not work: the name is also inside the files'
      - Or choose a fixed name such as `--hostname mq1` and begin with an empty volume; accounts, queues and messages are then lost
    prevent: A fixed hostname for every container that keeps data.
    source: 'https://github.com/docker-library/docs/tree/master/rabbitmq: "stores data based on the node name"'
    matches:
      - 2026-11-21 12:03:04.123 [error] <0.1.0> {failed_to_cluster_with,[rabbit@44a4bb66fbdb],"Mnesia could not connect to any nodes."}
    nearMisses:
      - 2026-11-21 12:03:04.123 [error] <0.1.0> {failed_to_cluster_with,[rabbit@mq2],"Mnesia could not connect to any nodes."}

  - id: rabbitmq.node-unreachable
    severity: critical
    layer: messaging
    title: A node of RabbitMQ cannot be reached under its name
    pattern: '/unable to connect to epmd \(port \d+\) on (?<host>[^\s:]+): (?<why>\w+(?: \([^)]{1,40}\))?)|can''t establish TCP connection(?: to the target node)?, reason: (?<reason>\w+(?: \([^)]{1,40}\))?)/'
    hints: [unable to connect to epmd, can't establish TCP connection]
    says: 'a node of RabbitMQ is not reached on {host}: {why}{reason}'
    symptom: Tools fail, and members do not join.
    meaning: 'nxdomain: the host part of the node name does not resolve. address or timeout: it resolves to an old address, nothing runs there, or a firewall closes 4369 (epmd) or 25672 (the node). Hosts with IPv6 only need `-proto_dist inet6_tcp` for server and tools.'
    now:
      - '`getent hosts HOST` on every member: put all short names into /etc/hosts'
      - '`nc -vz HOST 4369; nc -vz HOST 25672`; there `ss -ltnp | grep epmd` must not show 127.0.0.1 only'
      - '`systemctl status rabbitmq-server` there: when it is stopped, epmd often is too. Was the host renamed, or does its name stand for 127.0.1.1?'
    prevent: Fix the names of the hosts before RabbitMQ first starts.
    source: 'RabbitMQ: deps/rabbit_common/src/rabbit_nodes_common.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]:   * unable to connect to epmd (port 4369) on ctl3: nxdomain (non-existing domain)'
      - "Nov 21 12:03:04 ctl2 sh[812]:   * can't establish TCP connection to the target node, reason: timeout (timed out)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]:   * connected to epmd (port 4369) on ctl3'

  - id: rabbitmq.name-mismatch
    severity: warning
    layer: messaging
    title: A node of RabbitMQ is reached, and the link to it fails
    pattern: '/TCP connection succeeded but Erlang distribution failed|[Hh]ostname mismatch: node "(?<peer>[^"]+)" believes/'
    hints: [but Erlang distribution failed, 'ostname mismatch: node']
    says: a node of RabbitMQ is reached, and the link to it fails
    symptom: rabbitmqctl and joining do not work; clients do.
    meaning: 'Mostly the Erlang cookie of this user or node differs; a changed cookie counts only after a restart. Or the node has another name than you use: it comes from `hostname`, not from an alias in /etc/hosts. Or only one side uses full names (RABBITMQ_USE_LONGNAME) or TLS between nodes.'
    now:
      - '`sha256sum /var/lib/rabbitmq/.erlang.cookie ~/.erlang.cookie` on all: equal; run rabbitmqctl as root or rabbitmq'
      - '`hostname; hostname -f`; the same `RABBITMQ_USE_LONGNAME` in rabbitmq-env.conf on all'
      - 'TLS between nodes: the tools need the same `-proto_dist inet_tls` options, in RABBITMQ_CTL_ERL_ARGS'
      - 'The cookie was just copied: restart that node. In a container give all members the same cookie file and a fixed `hostname`'
    prevent: Short names on all members.
    source: 'RabbitMQ manual: Clustering, CLI tools authentication'
    audit: [MQ14, MQ21]
    matches:
      - 2026-11-21T12:03:04.123456789Z * TCP connection succeeded but Erlang distribution failed
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z * connected to epmd (port 4369) on ctl1

  - id: rabbitmq.distribution-unknown
    severity: critical
    layer: messaging
    title: Erlang cannot set up the link between nodes as it is told
    pattern: '/Protocol:? [''"]inet\w{1,12}[''"]: not supported|\bbad_ssl_dist_optfile\b/'
    hints: [': not supported', bad_ssl_dist_optfile]
    says: Erlang cannot set up the link between nodes as it is told
    symptom: This member stays down.
    meaning: '`-proto_dist` is misspelt or the ssl application of Erlang is not on its path. Or the file of `-ssl_dist_optfile` is missing, unreadable, or lacks its last full stop.'
    now:
      - In rabbitmq-env.conf write `-proto_dist inet_tls` or `inet6_tcp`; for TLS install erlang-ssl, and add `-pa` with the ebin directory of ssl
      - '`sudo -u rabbitmq cat FILE`: one list with {server, […]} and {client, […]}, and a full stop'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'Erlang/OTP 27, run; the manual of RabbitMQ: Using TLS for Inter-node Traffic'
    instead: [rabbitmq.no-epmd]
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Protocol 'inet_tls': not supported"
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> reason: {''EXIT'',{{bad_ssl_dist_optfile,["/etc/rabbitmq/inter.config"]},'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Protocol 'inet_tcp' is in use

  - id: rabbitmq.node-port-too-high
    severity: critical
    layer: messaging
    title: The port between nodes of RabbitMQ is out of range
    pattern: '/Invalid Erlang distribution TCP port: (?<port>\d{1,9})|\{invalid_dist_port_range,/'
    hints: [Invalid Erlang distribution TCP port, invalid_dist_port_range]
    says: RabbitMQ cannot use the port {port} between nodes
    symptom: This member does not start.
    meaning: That port is NODE_PORT plus 20000 unless DIST_PORT is set, and may be 65535 at most.
    now:
      - Write `DIST_PORT=25672` into rabbitmq-env.conf
    prevent: Set the port of clients with `listeners.tcp.default` in rabbitmq.conf.
    source: 'rabbitmq-server: rabbit_prelaunch_dist.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ41]
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid Erlang distribution TCP port: 76720'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: could not bind to distribution port 25672, it is in use by another node: rabbit@ctl1'
