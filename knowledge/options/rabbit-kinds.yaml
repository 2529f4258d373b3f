# The numbers and words that settings of rabbitmq.conf take, also those of plug-ins: what any of the schemas of 3.10,
# 3.12, 3.13, 4.1 and 4.2 lets pass. Left out is what the list of the broker's own settings says already.

vocabularies:
  # A section is the key up to its last dot; `-` is for keys without one.
  kinds:
    '-': >-
      channel_max_per_node:int|infinity cluster_exchange_limit:natural|infinity cluster_queue_limit:int|infinity
      connection_max:int|infinity consumer_max_per_channel:int|infinity consumer_timeout:positive
      default_worker_pool_size:natural handshake_timeout:int|infinity loopback_users:none
      message_store_shutdown_timeout:positive net_ticktime:positive ranch_connection_max:int|infinity
      vhost_max:natural|infinity
    '- management': delegate_count:natural
    amqp1_0: >-
      convert_amqp091_headers_to_app_props:bool convert_app_props_to_amqp091_headers:bool protocol_strict_mode:bool
    auth_cache: cache_refusals:bool cache_ttl:natural
    auth_http: connection_timeout:int http_method:get|post request_timeout:int
    auth_http auth_ldap cluster_formation.consul cluster_formation.etcd - trust_store: ssl_options:none
    auth_http.ssl_options auth_ldap.ssl_options auth_oauth2.https: hostname_verification:wildcard|none
    auth_http.ssl_options auth_ldap.ssl_options auth_oauth2.https cluster_formation.consul.ssl_options cluster_formation.etcd.ssl_options cluster_formation.k8s.tls definitions.tls log.syslog.ssl_options management.listener.ssl_opts management.ssl prometheus.ssl ssl_options trust_store.ssl_options: fail_if_no_peer_cert:bool verify:verify_peer|verify_none
    auth_http.ssl_options auth_ldap.ssl_options auth_oauth2.https cluster_formation.consul.ssl_options cluster_formation.etcd.ssl_options definitions.tls log.syslog.ssl_options management.listener.ssl_opts management.ssl prometheus.ssl ssl_options trust_store.ssl_options web_mqtt.ssl web_stomp.ssl: depth:int
    auth_http.ssl_options auth_ldap.ssl_options auth_oauth2.https cluster_formation.consul.ssl_options cluster_formation.etcd.ssl_options definitions.tls log.syslog.ssl_options management.listener.ssl_opts ssl_options trust_store.ssl_options web_mqtt.ssl web_stomp.ssl: crl_check:true|false|peer|best_effort
    auth_http.ssl_options auth_ldap.ssl_options cluster_formation.consul.ssl_options cluster_formation.etcd.ssl_options definitions.tls log.syslog.ssl_options management.listener.ssl_opts management.ssl prometheus.ssl ssl_options trust_store.ssl_options web_mqtt.ssl web_stomp.ssl: reuse_sessions:bool secure_renegotiate:bool
    auth_http.ssl_options auth_ldap.ssl_options cluster_formation.consul.ssl_options cluster_formation.etcd.ssl_options definitions.tls log.syslog.ssl_options management.listener.ssl_opts ssl_options trust_store.ssl_options: log_alert:bool
    auth_http.ssl_options auth_ldap.ssl_options log.syslog.ssl_options management.listener.ssl_opts management.ssl prometheus.ssl ssl_options trust_store.ssl_options web_mqtt.ssl web_stomp.ssl: client_renegotiation:bool honor_cipher_order:bool
    auth_http.ssl_options auth_ldap.ssl_options log.syslog.ssl_options management.listener.ssl_opts management.ssl prometheus.ssl ssl_options web_mqtt.ssl web_stomp.ssl: honor_ecc_order:bool
    auth_ldap: >-
      connection_pool_size:int dn_lookup_bind:as_user|anon idle_timeout:int|infinity
      log:true|false|network|network_unsafe other_bind:as_user|anon servers:none timeout:int|infinity use_ssl:bool
      use_starttls:bool
    auth_ldap cluster_formation.consul management.listener management.ssl management.tcp mqtt.tcp_listen_options prometheus.ssl prometheus.tcp stomp.tcp_listen_options stream.tcp_listen_options web_mqtt.ssl web_mqtt.tcp web_stomp web_stomp.ssl web_stomp.tcp: port:int
    auth_oauth2: verify_aud:bool
    auth_oauth2.https: peer_verification:verify_peer|verify_none
    aws: prefer_imdsv2:bool
    classic_queue: default_version:positive
    cluster_formation: >-
      discovery_retry_interval:positive discovery_retry_limit:int|unlimited internal_lock_retries:positive
      lock_retry_limit:positive lock_retry_timeout:positive target_cluster_size_hint:positive
    cluster_formation.aws: instance_tags:none use_autoscaling_group:bool use_private_ip:bool
    cluster_formation.consul: >-
      deregister_after:natural include_nodes_with_warnings:bool svc_addr_auto:bool svc_addr_use_nodename:bool
      svc_meta:none svc_port:int svc_tags:none svc_ttl:natural use_longname:bool
    cluster_formation.consul cluster_formation.etcd: lock_timeout:natural lock_wait_time:natural
    cluster_formation.etcd: endpoints:none node_ttl:natural
    cluster_formation.etcd cluster_formation.k8s: port:natural
    cluster_formation.k8s: address_type:hostname|ip ordinal_start:int
    cluster_formation.node_cleanup: only_log_warning:bool
    cluster_formation.node_cleanup quorum_queue.continuous_membership_reconciliation: interval:natural
    credential_validator: min_length:natural
    credentials_obfuscation: iterations:positive
    definitions.tls: reuse_session:bool
    definitions.tls ssl_options: log_level:emergency|alert|critical|error|warning|notice|info|debug
    distribution.listener.port_range stream.replication.port_range: max:positive min:positive
    event_exchange: protocol:amqp_0_9_1|amqp_1_0
    federation.exchanges federation.queues: connection_close_timeout:natural
    federation.exchanges.shutdown federation.queues.shutdown: link_batch_size:positive throttle_delay:natural timeout:positive
    listeners mqtt.listeners stomp.listeners stream.listeners: ssl:none tcp:none
    log: error_logger_format_depth:int|unlimited
    log.console: use_colors:on|off
    log.console.formatter log.exchange.formatter log.file.formatter log.syslog.formatter: single_line:on|off
    management: >-
      db_cache_multiplier:natural disable_basic_auth:bool disable_stats:bool enable_queue_totals:bool enable_uaa:bool
      login_session_timeout:natural oauth_disable_basic_auth:bool oauth_enabled:bool
      oauth_initiated_logon_type:sp_initiated|idp_initiated rates_mode:basic|detailed|none
      require_auth_for_api_reference:bool
    management.cors: allow_origins:none max_age:natural
    management.http: max_body_size:natural
    management.listener: ssl:bool ssl_opts:none
    management.listener.server management.ssl management.tcp prometheus.ssl prometheus.tcp: >-
      inactivity_timeout:natural max_keepalive:natural request_timeout:natural shutdown_timeout:natural
    management.listener.server management.ssl management.tcp prometheus.ssl prometheus.tcp web_mqtt.ws_opts web_stomp.ws_opts: compress:bool idle_timeout:natural
    management.restrictions.operator_policy_changes management.restrictions.quorum_queue_replica_operations: disabled:bool
    management.ssl mqtt.tcp_listen_options prometheus.ssl stomp.tcp_listen_options stream.tcp_listen_options web_mqtt.ssl web_mqtt.tcp web_stomp.ssl web_stomp.tcp: backlog:int
    management_agent: disable_metrics_collector:bool
    mqtt: >-
      allow_anonymous:bool disconnect_on_unauthorized:bool durable_queue_type:classic|quorum mailbox_soft_limit:natural
      max_packet_size_authenticated:positive max_packet_size_unauthenticated:positive
      max_session_expiry_interval_seconds:int|infinity prefetch:int retained_message_store_dets_sync_interval:int
      sparkplug:bool ssl_cert_client_id_from:distinguished_name|subject_alternative_name
      ssl_cert_login_san_type:dns|ip|email|uri|other_name subscription_ttl:int|undefined|infinity
      topic_alias_maximum:natural
    mqtt -: ssl_cert_login_san_index:natural
    mqtt stomp: login_timeout:natural
    mqtt stomp stream: ssl_cert_login:bool
    mqtt stomp stream -: tcp_listen_options:none
    mqtt stomp web_mqtt web_stomp: proxy_protocol:bool
    mqtt.num_acceptors stomp.num_acceptors stream.num_acceptors web_mqtt.num_acceptors web_stomp.num_acceptors: ssl:int tcp:int
    mqtt.tcp_listen_options stomp.tcp_listen_options stream.tcp_listen_options: >-
      buffer:int delay_send:bool dontroute:bool exit_on_close:bool fd:int high_msgq_watermark:int high_watermark:int
      keepalive:bool low_msgq_watermark:int low_watermark:int nodelay:bool priority:int recbuf:int send_timeout:int
      send_timeout_close:bool sndbuf:int tos:int
    mqtt.tcp_listen_options.linger stomp.tcp_listen_options.linger stream.tcp_listen_options.linger: on:bool
    mqtt.tcp_listen_options.linger stomp.tcp_listen_options.linger stream.tcp_listen_options.linger tcp_listen_options.linger web_mqtt.cowboy_opts web_stomp.cowboy_opts: timeout:natural
    prometheus: return_per_object_metrics:bool
    prometheus.authentication: enabled:bool
    quorum_queue: commands_soft_limit:positive initial_cluster_size:positive
    quorum_queue.continuous_membership_reconciliation: target_group_size:natural trigger_interval:natural
    raft: >-
      segment_max_entries:positive snapshot_chunk_size:positive wal_hibernate_after:positive wal_max_batch_size:positive
      wal_max_entries:positive wal_max_size_bytes:positive
    raft.adaptive_failure_detector: heartbeat_interval:positive poll_interval:positive
    shovel.local: max_credit:int
    socket_writer: gc_threshold:int|off
    ssl_options: bypass_pem_cache:bool
    stomp: default_nack_requeue:bool hide_server_info:bool implicit_connect:bool
    stomp web_mqtt.ws_opts web_stomp.ws_opts: max_frame_size:natural
    stream: >-
      advertised_port:int advertised_tls_port:int credits_required_for_unblocking:int frame_max:int heartbeat:int
      initial_credits:int
    stream.replication: address_family:inet6|inet|ipv6|ipv4
    sysmon_handler.triggers: distribution_port:on|off port:on|off
    trust_store: https_request_timeout:natural refresh_interval:int
    web_mqtt web_stomp: max_connections:int|infinity use_file_handle_cache:bool
    web_mqtt.cowboy_opts web_stomp.cowboy_opts: >-
      idle_timeout:int max_empty_lines:int max_header_name_length:int max_header_value_length:int max_headers:int
      max_keepalive:int max_request_line_length:int
    web_stomp: use_http_auth:bool
