# What rabbitmq.conf may hold, from 3.7 to 4.3, without plug-ins; `*` is a name of one’s own. From its schemas.
# A setting that came with a patch release counts for its whole series.

vocabularies:
  options:
    '*': >-
      anonymous_login_pass>4.0 anonymous_login_user>4.0 auth_backends.* auth_backends.*.authn auth_backends.*.authz
      auth_mechanisms.* background_gc_enabled:bool background_gc_target_interval:int channel_max:int
      channel_max_per_node>3.12 classic_queue.default_version:int>3.10 cluster_exchange_limit>4.2
      cluster_formation.classic_config.nodes.* cluster_formation.discovery_retry_interval:int
      cluster_formation.discovery_retry_limit cluster_formation.dns.hostname
      cluster_formation.internal_lock_retries:int>3.9 cluster_formation.lock_retry_limit:int
      cluster_formation.lock_retry_timeout:int cluster_formation.node_type:disc|disk|ram
      cluster_formation.peer_discovery_backend cluster_formation.randomized_startup_delay_range.max<4.0
      cluster_formation.randomized_startup_delay_range.min<4.0 cluster_formation.registration.enabled:bool>4.1
      cluster_formation.target_cluster_size_hint:int>3.10 cluster_keepalive_interval:int cluster_name
      cluster_partition_handling:ignore|pause_minority|autoheal|pause_if_all_down
      cluster_partition_handling.pause_if_all_down.nodes.*
      cluster_partition_handling.pause_if_all_down.recover:ignore|autoheal cluster_queue_limit>3.13 cluster_tags.*>4.1
      collect_statistics:none|coarse|fine collect_statistics_interval:int connection_max
      consumer_disconnected_timeout:int>4.3 consumer_max_per_channel>3.13 consumer_timeout:int>3.9
      credential_validator.min_length:int credential_validator.regexp credential_validator.validation_backend
      credentials_obfuscation.cipher>4.1 credentials_obfuscation.enabled:bool>4.1 credentials_obfuscation.hash>4.1
      credentials_obfuscation.iterations:int>4.1 default_limits.vhosts.*.max_connections:int>3.12
      default_limits.vhosts.*.max_queues:int>3.12 default_limits.vhosts.*.pattern>3.12 default_pass
      default_permissions.configure default_permissions.read default_permissions.write
      default_policies.operator.*.apply_to>4.2 default_policies.operator.*.classic_queues.ha_mode>3.12
      default_policies.operator.*.classic_queues.ha_params>3.12
      default_policies.operator.*.classic_queues.ha_sync_mode>3.12
      default_policies.operator.*.classic_queues.queue_version:int>3.12
      default_policies.operator.*.delivery_limit:int>3.12 default_policies.operator.*.expires>3.12
      default_policies.operator.*.max_in_memory_bytes>3.12 default_policies.operator.*.max_in_memory_length:int>3.12
      default_policies.operator.*.max_length:int>3.12 default_policies.operator.*.max_length_bytes>3.12
      default_policies.operator.*.message_ttl>3.12 default_policies.operator.*.queue_pattern>3.12
      default_policies.operator.*.vhost_pattern>3.12 default_queue_type>3.13 default_user default_user_tags.*:bool
      default_users.*.configure>3.12 default_users.*.password>3.12 default_users.*.read>3.12 default_users.*.tags>3.12
      default_users.*.vhost_pattern>3.12 default_users.*.write>3.12 default_vhost default_worker_pool_size:int
      definitions.hashing.algorithm:sha|sha224|sha256|sha384|sha512>3.10 definitions.https.url>3.10
      definitions.import_backend>3.10 definitions.local.path>3.10 definitions.skip_if_unchanged:bool>3.10
      delegate_count:int deprecated_features.permit.*:bool>3.13 disk_free_limit.absolute disk_free_limit.relative
      distribution.listener.interface>3.10 distribution.listener.port_range.max:int>3.10
      distribution.listener.port_range.min:int>3.10 exchange_types.local_random.enabled:bool>4.2 frame_max
      handshake_timeout heartbeat:int hipe_compile:bool initial_frame_max link_max_per_session:int>4.0
      listeners.ssl:none listeners.ssl.* listeners.tcp:none listeners.tcp.* load_definitions>3.9 log.channel.file
      log.channel.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.channel.rotation.compress:bool>3.10 log.channel.rotation.count:int>3.10 log.channel.rotation.date>3.10
      log.channel.rotation.size:int>3.10 log.connection.file
      log.connection.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.connection.rotation.compress:bool>3.10 log.connection.rotation.count:int>3.10
      log.connection.rotation.date>3.10 log.connection.rotation.size:int>3.10 log.console:bool
      log.console.formatter:plaintext|json>3.9 log.console.formatter.level_format:lc|uc|lc3|uc3|lc4|uc4>3.9
      log.console.formatter.plaintext.format>3.9 log.console.formatter.single_line>3.9
      log.console.formatter.time_format:rfc3339_space|rfc3339_T|epoch_usecs|epoch_secs|lager_default>3.9
      log.console.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.console.stdio:stdout|stderr>3.9 log.console.use_colors>3.9
      log.default.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.default.rotation.compress:bool>3.10 log.default.rotation.count:int>3.10 log.default.rotation.date>3.10
      log.default.rotation.size:int>3.10 log.dir log.error_logger_format_depth>4.2 log.exchange:bool
      log.exchange.formatter:plaintext|json>3.9 log.exchange.formatter.level_format:lc|uc|lc3|uc3|lc4|uc4>3.9
      log.exchange.formatter.plaintext.format>3.9 log.exchange.formatter.single_line>3.9
      log.exchange.formatter.time_format>3.9
      log.exchange.level:debug|info|notice|warning|error|critical|alert|emergency|none log.federation.file
      log.federation.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.federation.rotation.compress:bool>3.10 log.federation.rotation.count:int>3.10
      log.federation.rotation.date>3.10 log.federation.rotation.size:int>3.10 log.file
      log.file.formatter:plaintext|json>3.9 log.file.formatter.level_format:lc|uc|lc3|uc3|lc4|uc4>3.9
      log.file.formatter.plaintext.format>3.9 log.file.formatter.single_line>3.9 log.file.formatter.time_format>3.9
      log.file.level log.file.rotation.compress:bool>3.10 log.file.rotation.count:int log.file.rotation.date
      log.file.rotation.size:int log.journald:bool>3.9 log.journald.fields>3.9
      log.journald.level:debug|info|notice|warning|error|critical|alert|emergency|none>3.9 log.mirroring.file
      log.mirroring.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.mirroring.rotation.compress:bool>3.10 log.mirroring.rotation.count:int>3.10 log.mirroring.rotation.date>3.10
      log.mirroring.rotation.size:int>3.10 log.queue.file
      log.queue.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.queue.rotation.compress:bool>3.10 log.queue.rotation.count:int>3.10 log.queue.rotation.date>3.10
      log.queue.rotation.size:int>3.10 log.ra.file
      log.ra.level:debug|info|notice|warning|error|critical|alert|emergency|none log.ra.rotation.compress:bool>3.10
      log.ra.rotation.count:int>3.10 log.ra.rotation.date>3.10 log.ra.rotation.size:int>3.10
      log.summarize_process_state:bool>4.2 log.syslog:bool
      log.syslog.facility:kern|kernel|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|ntp|audit|alert|clock|local0|local1|local2|local3|local4|local5|local6|local7
      log.syslog.formatter:plaintext|json>3.9 log.syslog.formatter.level_format:lc|uc|lc3|uc3|lc4|uc4>3.9
      log.syslog.formatter.plaintext.format>3.9 log.syslog.formatter.single_line>3.9
      log.syslog.formatter.time_format>3.9 log.syslog.host log.syslog.identity log.syslog.ip
      log.syslog.level:debug|info|notice|warning|error|critical|alert|emergency|none log.syslog.multiline_mode:bool
      log.syslog.port:int log.syslog.protocol:rfc3164|rfc5424 log.syslog.transport:udp|tcp|tls|ssl log.upgrade.file
      log.upgrade.level:debug|info|notice|warning|error|critical|alert|emergency|none
      log.upgrade.rotation.compress:bool>3.10 log.upgrade.rotation.count:int>3.10 log.upgrade.rotation.date>3.10
      log.upgrade.rotation.size:int>3.10 log.user.file>4.3
      log.user.level:debug|info|notice|warning|error|critical|alert|emergency|none>4.3
      log.user.rotation.compress:bool>4.3 log.user.rotation.count:int>4.3 log.user.rotation.date>4.3
      log.user.rotation.size:int>4.3 loopback_users:none loopback_users.* max_channels_per_connection:int>4.3
      max_connections>4.3 max_message_size:int memory_monitor_interval:int message_interceptors.*.*.*:bool>4.2
      message_interceptors.incoming.*.overwrite:true|false>3.12 message_store_shutdown_timeout:int>3.9
      metadata_store.khepri.default_timeout:int>3.13 metadata_store.khepri.snapshot_interval:int>4.3
      mirroring_sync_batch_size mirroring_sync_max_throughput>3.10 mnesia_table_loading_retry_limit:int
      mnesia_table_loading_retry_timeout:int motd_file>3.9 net_ticktime:int node_tags.*>4.1 num_acceptors.ssl:int
      num_acceptors.tcp:int password_hashing_module prevent_startup_if_node_was_reset:bool>4.1 product.name>3.9
      product.version>3.9 proxy_protocol:bool queue_index_embed_msgs_below queue_leader_locator>3.10
      queue_master_locator queue_types.classic.enabled:bool>4.2 queue_types.quorum.enabled:bool>4.2
      queue_types.stream.enabled:bool>4.2 quorum_queue.commands_soft_limit:int>4.1
      quorum_queue.compress_mem_tables:bool>4.3 quorum_queue.compute_checksums:bool>3.11
      quorum_queue.continuous_membership_reconciliation.auto_remove:bool>3.13
      quorum_queue.continuous_membership_reconciliation.enabled:bool>3.13
      quorum_queue.continuous_membership_reconciliation.interval:int>3.13
      quorum_queue.continuous_membership_reconciliation.target_group_size:int>3.13
      quorum_queue.continuous_membership_reconciliation.trigger_interval:int>3.13
      quorum_queue.initial_cluster_size:int>4.1 quorum_queue.max_append_entries_rpc_batch_size:int>4.3
      quorum_queue.property_equivalence.relaxed_checks_on_redeclaration:bool>3.12
      quorum_queue.segment_compute_checksums:bool>4.3 quorum_queue.segment_max_entries:int>4.3
      quorum_queue.segment_max_size_bytes:int>4.3 quorum_queue.snapshot_chunk_size:int>4.3
      quorum_queue.wal_compute_checksums:bool>4.3 quorum_queue.wal_max_batch_size:int>4.3
      quorum_queue.wal_max_entries:int>4.3 quorum_queue.wal_max_size_bytes:int>4.3
      raft.adaptive_failure_detector.detection_threshold>4.2 raft.adaptive_failure_detector.heartbeat_interval:int>4.2
      raft.adaptive_failure_detector.poll_interval:int>3.12 raft.adaptive_failure_detector.scaling_factor>4.2
      raft.data_dir>3.9 raft.segment_max_entries:int>3.9 raft.snapshot_chunk_size:int>3.9
      raft.wal_hibernate_after:int>3.9 raft.wal_max_batch_size:int>3.9 raft.wal_max_entries:int>3.9
      raft.wal_max_size_bytes:int>3.9 ranch_connection_max>3.12 reverse_dns_lookups:bool
      runtime_parameters.limits.*:int>3.12 session_max_per_connection:int>4.0 socket_writer.gc_threshold>3.9
      ssl_allow_poodle_attack:bool
      ssl_cert_login_from:distinguished_name|common_name|subject_alternative_name|subject_alt_name
      ssl_cert_login_san_index:int>3.9 ssl_cert_login_san_type:dns|ip|email|uri|other_name>3.9 ssl_handshake_timeout:int
      ssl_options:none ssl_options.bypass_pem_cache:bool>3.9 ssl_options.cacertfile ssl_options.cacerts.*<4.2
      ssl_options.cert ssl_options.certfile ssl_options.ciphers.* ssl_options.client_renegotiation:bool
      ssl_options.crl_check ssl_options.crl_sources.*:http|dir>4.2 ssl_options.crl_sources.*.path>4.2
      ssl_options.crl_sources.*.timeout:int>4.2 ssl_options.depth:int ssl_options.dh ssl_options.dhfile
      ssl_options.fail_if_no_peer_cert:true|false ssl_options.honor_cipher_order:bool ssl_options.honor_ecc_order:bool
      ssl_options.keyfile ssl_options.log_alert:true|false
      ssl_options.log_level:emergency|alert|critical|error|warning|notice|info|debug>3.10 ssl_options.password
      ssl_options.psk_identity ssl_options.reuse_sessions:true|false ssl_options.secure_renegotiate:true|false
      ssl_options.verify:verify_peer|verify_none ssl_options.versions.* stream.data_dir>4.2 stream.read_ahead>4.2
      stream.read_ahead_limit>4.3 stream.replication.address_family>4.2 stream.replication.port_range.max:int>3.13
      stream.replication.port_range.min:int>3.13 sysmon_handler.thresholds.busy_ports:int
      sysmon_handler.thresholds.busy_processes:int sysmon_handler.triggers.distribution_port
      sysmon_handler.triggers.port sysmon_handler.triggers.process.garbage_collection
      sysmon_handler.triggers.process.heap_size sysmon_handler.triggers.process.long_scheduled_execution
      tcp_listen_options:none tcp_listen_options.backlog:int tcp_listen_options.buffer:int
      tcp_listen_options.delay_send:true|false tcp_listen_options.dontroute:true|false
      tcp_listen_options.exit_on_close:true|false tcp_listen_options.fd:int tcp_listen_options.high_msgq_watermark:int
      tcp_listen_options.high_watermark:int tcp_listen_options.keepalive:true|false
      tcp_listen_options.linger.on:true|false tcp_listen_options.linger.timeout:int
      tcp_listen_options.low_msgq_watermark:int tcp_listen_options.low_watermark:int
      tcp_listen_options.nodelay:true|false tcp_listen_options.port:int tcp_listen_options.priority:int
      tcp_listen_options.recbuf:int tcp_listen_options.send_timeout:int tcp_listen_options.send_timeout_close:true|false
      tcp_listen_options.sndbuf:int tcp_listen_options.tos:int total_memory_available_override_value vhost_max>3.12
      vhost_restart_strategy:stop_node|continue|transient|persistent
      vm_memory_calculation_strategy:rss|erlang|allocated|legacy vm_memory_high_watermark.absolute
      vm_memory_high_watermark.relative vm_memory_high_watermark_paging_ratio
