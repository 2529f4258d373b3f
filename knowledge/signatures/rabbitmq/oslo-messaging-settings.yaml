# transport_url, drivers and queue options of oslo.messaging.

signatures:
  - id: messaging.address-wrong
    severity: critical
    layer: service
    title: transport_url is no address of a broker
    pattern: /Invalid transport URL (?:"[^"]*"?)?:? ?(?<why>[^\n]{0,80})|InvalidTransportURL|Failed to load transport driver "(?<driver>[^"]{0,40})"/
    hints: [Invalid transport URL, InvalidTransportURL, Failed to load transport driver]
    says: 'transport_url is not understood: {why}'
    symptom: The service ends at its start.
    meaning: 'A slash or the @ is missing, the address does not begin with rabbit:// (not amqp:// or rabbitmq://, and only once), or the password has a sign that means something in an address (/ : @ # %).'
    now:
      - '`transport_url = rabbit://USER:PASSWORD@HOST1:5672,USER:PASSWORD@HOST2:5672/` under [DEFAULT]'
      - 'Signs in the password: `python3 -c "import urllib.parse as u; print(u.quote(input(), safe=str()))"`'
    prevent: Passwords of letters and digits.
    source: 'oslo.messaging: oslo_messaging/transport.py (TransportURL.parse)'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] DriverLoadFailure: Failed to load transport driver "rabbitmq": No driver found'
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Invalid transport URL "rabbit:/openstack@ctl1": no hosts'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] The transport is rabbit

  - id: messaging.users-differ
    severity: info
    layer: messaging
    title: transport_url has different users for its brokers
    pattern: /Different transport usernames detected/
    hints: [Different transport usernames detected]
    says: transport_url has different users for its brokers
    symptom: After a failover the service may be refused.
    meaning: The brokers of one cluster share their accounts, so one of the names is likely mistyped.
    now:
      - Write the same USER:PASSWORD in front of each broker
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging 2025.1: impl_rabbit.py'
    matches:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Different transport usernames detected
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Connected to AMQP server on ctl1:5672

  - id: messaging.accounts-for-some
    severity: warning
    layer: service
    title: transport_url names an account for some brokers only
    pattern: /[Aa]ll hosts must be set with username\/password or not/
    hints: [hosts must be set with username]
    says: transport_url has user and password for some brokers only
    symptom: The service works until it has to go to another broker.
    meaning: User and password count for one host. The others are asked as guest.
    now:
      - '`rabbit://USER:PASSWORD@HOST1:5672,USER:PASSWORD@HOST2:5672/`'
    prevent: Repeat them before each host.
    source: 'oslo.messaging: transport.py'
    matches:
      - 2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] In transport URL, all hosts must be set with username/password or not at the same time.
    nearMisses:
      - 2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] Connecting to AMQP server on ctl1:5672

  - id: messaging.wrong-port
    severity: warning
    layer: messaging
    title: A service calls RabbitMQ on a port that is not for it
    pattern: /AMQP server (?:on )?(?<peer>[\w.-]{1,80}:(?:15672|15671|25672|55672|4369)) (?:is unreachable|closed)/
    hints: [5672 is unreachable, 5672 closed the, 15671 is unreachable, 4369 is unreachable]
    says: a service looks for RabbitMQ at {peer}
    symptom: The service does not get to its messages.
    meaning: 15672 is the web page, 25672 and 4369 are for the brokers among themselves. Clients use 5672, or 5671 with TLS.
    now:
      - Write port 5672 into transport_url, unless the broker's listener was moved on purpose
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging 2025.1: impl_rabbit.py'
    instead: [messaging.unreachable, messaging.closed-by-broker]
    audit: [MQ50]
    matches:
      - '2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] AMQP server on ctl1:15672 is unreachable: Socket closed'
    nearMisses:
      - '2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] AMQP server on ctl1:5672 is unreachable: Socket closed'

  - id: messaging.other-driver
    severity: warning
    layer: messaging
    title: A service speaks the protocol of Qpid to RabbitMQ
    pattern: '/Unable to connect to AMQP server: client: 0-10, server: |VersionError: client: 0-10/'
    hints: ['client: 0-10']
    says: a service speaks the protocol of Qpid to RabbitMQ
    symptom: The service does not get to its messages.
    meaning: '`rpc_backend` names Qpid, and RabbitMQ listens on the port.'
    now:
      - Write `rpc_backend = rabbit` with rabbit_host, rabbit_userid and rabbit_password, in all services alike; new releases take `transport_url = rabbit://…`
    prevent: Write transport_url of all services from one variable.
    source: "AMQP: Qpid's client speaks 0-10, RabbitMQ 0-9-1"
    instead: [messaging.unreachable]
    matches:
      - '2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Unable to connect to AMQP server: client: 0-10, server: 9-1. Sleeping 5 seconds'
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Connected to AMQP server on ctl1:5672

  - id: messaging.old-driver-name
    severity: critical
    layer: messaging
    title: rpc_backend names a module that is gone
    pattern: /(?:No module named|transport driver) ['"]?[\w.]{0,80}\bimpl_(?:kombu|qpid|zmq)\b/
    hints: [impl_kombu, impl_qpid, impl_zmq]
    says: rpc_backend names a module that is gone
    symptom: The service does not get to its messages.
    meaning: The file is from an older release or guide. The module path was replaced by `rabbit`, and later by transport_url.
    now:
      - Remove rpc_backend, and write `transport_url = rabbit://USER:PASSWORD@HOST:5672/` under [DEFAULT]; releases before 2016 take `rpc_backend = rabbit`
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging: transport.py'
    instead: [service.module-missing, service.driver-unknown, messaging.address-wrong]
    matches:
      - '2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] ImportError: No module named impl_kombu'
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Loaded impl_kombu

  - id: messaging.kafka-for-calls
    severity: critical
    layer: messaging
    title: Kafka is named for calls between services
    pattern: /RPC implementation for Kafka is not implemented/
    hints: [RPC implementation for Kafka is not implemented]
    says: Kafka is named for calls between services
    symptom: The service does not get to its messages.
    meaning: The driver for Kafka carries notifications only.
    now:
      - Keep `rabbit://` under [DEFAULT], and put `kafka://` into transport_url of [oslo_messaging_notifications]
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging 2025.1: impl_kafka.py'
    instead: [system.program-fault]
    matches:
      - '2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] NotImplementedError: The RPC implementation for Kafka is not implemented'
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Kafka producer started

  - id: messaging.notifier-unknown
    severity: warning
    layer: messaging
    title: The driver for notifications cannot be loaded
    pattern: /Failed to load any notifiers for|Could not load (?:messaging(?:v2)?,|\w{1,20}\.openstack\.common\.notifier\.)/
    hints:
      - Failed to load any notifiers for
      - Could not load messagingv2,
      - Could not load messaging,
      - .openstack.common.notifier.
    says: the driver for notifications cannot be loaded
    symptom: 'No notifications are sent: Ceilometer or Designate see nothing.'
    meaning: '`driver` in [oslo_messaging_notifications] has an old module path, or several names on one line.'
    now:
      - Write `driver = messagingv2`, and one line for each further driver
    prevent: Write transport_url of all services from one variable.
    source: 'oslo.messaging 2025.1: notify/notifier.py, notify/_impl_routing.py'
    matches:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Could not load nova.openstack.common.notifier.rpc_notifier
    nearMisses:
      - 2026-11-21 12:03:04.123 812 ERROR oslo.messaging._drivers.impl_rabbit [-] Loaded notifier messagingv2

  - id: messaging.tls-version-word
    severity: critical
    layer: service
    title: ssl_version is no word that oslo.messaging knows
    pattern: '/Invalid SSL version : (?<word>\S{1,30})/'
    hints: ['Invalid SSL version : ']
    says: oslo.messaging does not know the TLS version {word}
    symptom: The service cannot connect to RabbitMQ.
    meaning: 'It is written with an underscore: TLSv1_2, not TLSv1.2.'
    now:
      - Remove `ssl_version` from [oslo_messaging_rabbit], or write `ssl_version = TLSv1_2`
    prevent: Leave the version to both sides.
    source: oslo.messaging 2025.1, run
    ends: silence
    matches:
      - '2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] RuntimeError: Invalid SSL version : TLSv1.2'
    nearMisses:
      - 2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] ssl_version = TLSv1_2

  - id: messaging.tls-file-missing
    severity: warning
    layer: messaging
    title: A service does not find a file for TLS to RabbitMQ
    pattern: '/Connection failed: \[Errno 2\] No such file or directory \(retrying in/'
    hints: ['Connection failed: [Errno 2] No such']
    says: a service misses a file that it needs to connect to RabbitMQ
    symptom: The service never connects; requests hang.
    meaning: ssl_ca_file, ssl_cert_file or ssl_key_file under [oslo_messaging_rabbit] names a file that is not there, or not inside the container. The line does not say which.
    now:
      - "`grep -E '^ssl_.*_file' /etc/SERVICE/*.conf`, and `ls -l` each where the service runs"
    prevent: Deploy the certificates before the services.
    source: 'oslo.messaging: _drivers/impl_rabbit.py; seen with oslo.messaging 16.1'
    instead: [messaging.unreachable]
    matches:
      - '2026-11-21T12:03:04.123456789Z Connection failed: [Errno 2] No such file or directory (retrying in 1.0 seconds): FileNotFoundError: [Errno 2] No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Connection failed: [Errno 111] ECONNREFUSED (retrying in 1.0 seconds)'

  - id: messaging.options-clash
    severity: critical
    layer: messaging
    title: The queue options of a service do not fit together
    pattern: '/Configuration Error: (?<why>rabbit_\w+ (?:and|need) \w+)|(?<pool>rpc_conn_pool_size): \d{1,6} must be greater than or equal to conn_pool_min_size/'
    hints: ['Configuration Error: rabbit_', must be greater than or equal to conn_pool]
    says: 'oslo.messaging refuses its options: {why}{pool}'
    symptom: The service does not start.
    meaning: rabbit_quorum_queue excludes rabbit_ha_queues. rabbit_stream_fanout needs rabbit_transient_quorum_queue and a rabbit_qos_prefetch_count above 0. rpc_conn_pool_size may not be below conn_pool_min_size.
    now:
      - Correct [oslo_messaging_rabbit] on all hosts of the service, and restart it
    prevent: Change these options as a set.
    source: 'oslo.messaging: oslo_messaging/_drivers/impl_rabbit.py'
    audit: [MQ25, MQ88]
    matches:
      - '2026-11-21T12:03:04.123456789Z RuntimeError: rpc_conn_pool_size: 1 must be greater than or equal to conn_pool_min_size: 2'
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] RuntimeError: Configuration Error: rabbit_stream_fanout need rabbit_qos_prefetch_count to be set to a value greater than 0.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] Configuration Error: no lock_path'

  - id: messaging.stream-without-prefetch
    severity: warning
    layer: messaging
    title: A service reads a stream without a prefetch count
    pattern: /consumer prefetch count is not set for (?:stream )?(?:queue )?'(?<queue>[^']{1,100})'/
    hints: [consumer prefetch count is not set]
    says: RabbitMQ refuses a reader of {queue}
    symptom: While it lasts, the service gets no fanout messages.
    meaning: rabbit_stream_fanout needs a rabbit_qos_prefetch_count above 0. After a connection broke, the line can appear for some seconds though the option is set.
    now:
      - 'It goes on: `rabbit_qos_prefetch_count = 1` in [oslo_messaging_rabbit], and restart the service'
    prevent: Change these options as a set.
    source: 'measured: heat-engine at its first start, for two seconds'
    audit: [MQ25]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] PRECONDITION_FAILED - consumer prefetch count is not set for stream queue 'engine_fanout' in vhost 'heat'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] consumer prefetch count is 1

  - id: messaging.queue-manager-file
    severity: critical
    layer: messaging
    title: A service cannot keep the counter of its queue names
    pattern: '/(?:Permission denied|No such file or directory|Read-only file system): ''(?<file>\/dev\/shm\/[^'']{1,160}_qmanager)''/'
    hints: [_qmanager']
    says: A service cannot use {file}
    instead: [service.file-denied]
    symptom: The service cannot call others.
    meaning: With use_queue_manager all processes of one name share this file. It was made by another user, often by a manage command that ran as root, or /dev/shm is not writable.
    now:
      - '`ls -l /dev/shm/*_qmanager`: give it to the user of the service, and restart that'
      - Services that share a name need their own `processname` in [oslo_messaging_rabbit]
    prevent: Run manage commands as the user of the service.
    source: 'oslo.messaging: oslo_messaging/_drivers/amqpdriver.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova [-] PermissionError: [Errno 13] Permission denied: '/dev/shm/ctl2_nova-manage_qmanager'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova [-] opened '/dev/shm/ctl2_nova-api_qmanager'

  - id: messaging.queues-not-migrated
    severity: warning
    layer: messaging
    title: Kolla finds queues of the old kind
    pattern: /is a non-quorum queue|om_enable_rabbitmq_stream_fanout is True but \S{1,200} is not a stream/
    hints: [is a non-quorum queue, is not a stream]
    says: the queues are not of the kind that the services will ask for
    symptom: The prechecks stop the deployment or upgrade.
    meaning: 'The new release uses quorum queues or streams by default. A queue cannot change its kind: it has to be deleted and declared anew.'
    now:
      - 'Follow "High Availability" in the RabbitMQ guide of kolla-ansible: stop the services, generate their configuration, reset the state of RabbitMQ, deploy. The APIs are down meanwhile'
    prevent: Change the kind of queues before the upgrade, as a step of its own.
    source: 'kolla-ansible: roles/rabbitmq/tasks/precheck.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: "msg": "compute is a non-quorum queue. Currently the procedure to migrate to quorum queues is manual."'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: TASK [rabbitmq : Check if RabbitMQ quorum queues need to be configured]'
