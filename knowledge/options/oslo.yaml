# Options of the libraries that all services of OpenStack share, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      access_key>newton access_secret>newton access_token>newton access_token_endpoint>liberty access_token_type>liberty
      ack_pub_sub:bool>ocata<stein admin_password>kilo admin_tenant_name>kilo admin_token>kilo admin_user>kilo
      allow_credentials:bool>kilo allow_headers>kilo allow_methods>kilo allowed_origin>kilo
      application_credential_id>queens application_credential_name>queens application_credential_secret>queens
      approle_role_id>stein approle_secret_id>stein auth_admin_prefix>kilo auth_endpoint>liberty auth_host>kilo
      auth_methods>train auth_plugin>liberty auth_port:int>kilo auth_protocol>kilo auth_section>liberty
      auth_type>liberty auth_uri>kilo auth_url>liberty auth_version>kilo authorization_code>liberty
      backdoor_port>liberty backdoor_socket>mitaka backend>liberty backend_argument>liberty
      backend_expiration_time:int>2025.1 backend_port:int>newton<stein barbican_api_version>liberty
      barbican_endpoint>liberty barbican_endpoint_type:public|internal|admin>rocky cache>kilo cafile>kilo
      capabilities>mitaka certfile>kilo check_revocations_for_cached:bool>kilo<stein client_id>liberty
      client_secret>liberty code>ocata code_challenge_method>2023.2 collect_timing:bool>rocky config_file>stein
      config_prefix>liberty connect_retries:int>train connect_retry_delay:float>train consumer_key>newton
      consumer_secret>newton dead_timeout=hashclient_dead_timeout>yoga debug:bool>kilo debug_cache_backend:bool>liberty
      default_domain_id>mitaka default_domain_name>mitaka default_log_levels>kilo
      default_qos_type:linux-htb|linux-hfsc|linux-sfq|linux-codel|linux-fq_codel|linux-noop>2023.2
      delay_auth_decision:bool>kilo device_authorization_endpoint>2023.2 discovery_endpoint>newton domain_id>liberty
      domain_name>liberty enable_retry_client:bool>yoga enable_socket_keepalive:bool>yoga enabled:bool>liberty
      endpoint>liberty endpoint_override>pike enforce_fips_mode:bool>2024.1 enforce_token_bind>kilo
      expiration_time:int>liberty expose_headers>kilo flat_interface>newton forward_bridge_interface>newton
      frontend_port:int>newton<stein graceful_shutdown_timeout:int>2025.1 group>mitaka hash_algorithms>kilo<train
      hashclient_dead_timeout:float>2026.1 hashclient_retry_attempts:int>yoga
      hashclient_retry_delay=hashclient_retry_timeout>yoga hashclient_retry_timeout:float>2026.1 helper_command>mitaka
      http_connect_timeout:int>kilo http_request_max_retries:int>kilo identity_provider>liberty
      identity_provider_url>mitaka identity_uri>kilo idp_otp_key>2024.2 include_service_catalog:bool>kilo
      insecure:bool>kilo instance_format>kilo instance_uuid_format>kilo interface>pike iptables_bottom_regex>newton
      iptables_drop_action>newton iptables_top_regex>newton isolate_vif:bool>stein keyfile>kilo kv_mountpoint>stein
      local_publisher:bool>ocata<stein log_color:bool>2024.2 log_config=log_config_append>kilo log_config_append>kilo
      log_daemon_traceback:bool>2025.2 log_date_format>kilo log_dir>kilo log_file>kilo log_format>kilo<mitaka
      log_options:bool>2025.1 log_rotate_interval:int>stein
      log_rotate_interval_type:Seconds|Minutes|Hours|Days|Weekday|Midnight>stein
      log_rotation_type:interval|size|none>stein logdir=log_dir>kilo logfile=log_file>kilo logger_name>xena
      logging_context_format_string>kilo logging_debug_format_suffix>kilo logging_default_format_string>kilo
      logging_exception_prefix>kilo logging_user_identity_format>mitaka mapping_file>stein max_logfile_count:int>stein
      max_logfile_size_mb:int>stein max_version>pike memcache_dead_retry:int>liberty memcache_password>zed
      memcache_pool_conn_get_timeout:int>kilo memcache_pool_connection_get_timeout:int>liberty
      memcache_pool_dead_retry:int>kilo memcache_pool_flush_on_reconnect:bool>wallaby memcache_pool_maxsize:int>kilo
      memcache_pool_socket_timeout:int>kilo memcache_pool_unused_timeout:int>kilo memcache_sasl_enabled:bool>zed
      memcache_secret_key>kilo memcache_security_strategy>kilo memcache_servers>kilo memcache_socket_timeout>liberty
      memcache_tls_allowed_ciphers>2025.2 memcache_tls_cafile>2025.2 memcache_tls_certfile>2025.2
      memcache_tls_enabled:bool>2025.2 memcache_tls_keyfile>2025.2 memcache_use_advanced_pool:bool>kilo
      memcache_username>zed memcached_servers>kilo min_version>pike mutual_auth>pike network_device_mtu:int>newton
      number_of_retries:int>liberty oauth2_client_id>2023.1 oauth2_client_secret>2023.1 oauth2_endpoint>2023.1
      openid_scope>liberty ovs_vsctl_timeout:int>newton ovsdb_connection ovsdb_interface passcode>newton
      password>liberty per_port_bridge:bool>xena project_domain_id>liberty project_domain_name>liberty
      project_id>liberty project_name>liberty protocol>liberty proxies>liberty publish_errors:bool>kilo
      publisher_port:int>newton<stein rate_limit_burst:int>ocata rate_limit_except_level>ocata
      rate_limit_interval:int>ocata redirect_uri>liberty redis_db:int>2024.2 redis_password>2024.1
      redis_sentinel_service_name>2024.1 redis_sentinels>2024.1 redis_server>2024.1 redis_socket_timeout:float>2024.1
      redis_username>2024.1 region_name>liberty retriable_status_codes>2024.1 retry_attempts:int>yoga
      retry_delay>liberty revocation_cache_time:int>kilo<stein root_token_id>queens service_name>pike
      service_provider_endpoint>mitaka service_provider_entity_id>pike service_token_roles>ocata
      service_token_roles_required:bool>ocata service_type>pike signing_dir>kilo<train socket_keepalive_count:int>yoga
      socket_keepalive_idle:int>yoga socket_keepalive_interval:int>yoga socket_timeout:float>2026.1
      split_loggers:bool>rocky ssl_ca_crt_file>queens status_code_retries:int>train status_code_retry_delay:float>train
      syslog_log_facility>kilo system_scope>queens tenant_id>liberty tenant_name>liberty thread_pool_size:int>stein
      timeout:int>liberty tls_allowed_ciphers>victoria tls_cafile>victoria tls_certfile>victoria
      tls_enabled:bool>victoria tls_keyfile>victoria token>liberty token_cache_time:int>kilo trust_id>liberty
      url>liberty use_eventlog:bool>stein<2025.1 use_ipv6:bool>newton use_journal:bool>pike use_json:bool>queens
      use_ssl:bool>queens use_stderr:bool>kilo use_syslog:bool>kilo use_syslog_rfc_format:bool>kilo<mitaka user>mitaka
      user_domain_id>liberty user_domain_name>liberty user_id>liberty user_name>liberty username>liberty
      valid_interfaces>pike vault_url>queens verbose:bool>kilo<pike verify_ssl:bool>pike version>pike
      vlan_interface>newton watch_log_file:bool>liberty<2026.1 www_authenticate_uri>queens
    amqp1: >-
      allow_insecure_clients=oslo_messaging_amqp/allow_insecure_clients>juno<stein
      broadcast_prefix=oslo_messaging_amqp/broadcast_prefix>juno<2025.1
      container_name=oslo_messaging_amqp/container_name>juno<2025.1
      group_request_prefix=oslo_messaging_amqp/group_request_prefix>juno<2025.1
      idle_timeout=oslo_messaging_amqp/idle_timeout>juno<2025.1 password=oslo_messaging_amqp/password>liberty<stein
      sasl_config_dir=oslo_messaging_amqp/sasl_config_dir>liberty<2025.1
      sasl_config_name=oslo_messaging_amqp/sasl_config_name>liberty<2025.1
      sasl_mechanisms=oslo_messaging_amqp/sasl_mechanisms>liberty<2025.1
      server_request_prefix=oslo_messaging_amqp/server_request_prefix>juno<2025.1
      ssl_ca_file=oslo_messaging_amqp/ssl_ca_file>juno<2025.1
      ssl_cert_file=oslo_messaging_amqp/ssl_cert_file>juno<2025.1
      ssl_key_file=oslo_messaging_amqp/ssl_key_file>juno<2025.1
      ssl_key_password=oslo_messaging_amqp/ssl_key_password>juno<2025.1 trace=oslo_messaging_amqp/trace>juno<2025.1
      username=oslo_messaging_amqp/username>liberty<stein
    audit_middleware_notifications: driver>newton topics>newton transport_url>newton use_oslo_messaging:bool>rocky
    barbican: >-
      auth_endpoint>liberty barbican_api_version>liberty barbican_endpoint>liberty
      barbican_endpoint_type:public|internal|admin>rocky barbican_region_name>xena number_of_retries:int>liberty
      retry_delay:int>liberty send_service_user_token:bool>xena verify_ssl:bool>pike verify_ssl_path>victoria
    cache: >-
      memcache_password=password>2026.1 memcache_socket_timeout=socket_timeout>2026.1 memcache_username=username>2026.1
      redis_password=password>2026.1 redis_socket_timeout=socket_timeout>2026.1 redis_username=username>2026.1
    cors: >-
      allow_credentials:bool>kilo allow_headers>kilo allow_methods>kilo allowed_origin>kilo
      enable_proxy_headers_parsing:bool>2025.2 expose_headers>kilo http_basic_auth_user_file>2025.2 max_age:int>kilo
      max_request_body_size:int>2025.2
    cors.subdomain: >-
      allow_credentials:bool>kilo<pike allow_headers>kilo<pike allow_methods>kilo<pike allowed_origin>kilo<pike
      expose_headers>kilo<pike max_age:int>kilo<pike
    database: >-
      asyncio_connection>2025.1 asyncio_slave_connection>2025.1 backend>juno connection>juno connection_debug:int>juno
      connection_parameters>rocky connection_recycle_time:int>pike connection_trace:bool>juno
      db_inc_retry_interval:bool>juno db_max_retries:int>juno db_max_retry_interval:int>juno db_retry_interval:int>juno
      idle_timeout=connection_recycle_time>juno<xena max_overflow:int>juno max_pool_size:int>juno max_retries:int>juno
      min_pool_size:int>juno<train mysql_enable_ndb:bool>pike<2023.2 mysql_sql_mode>juno
      mysql_wsrep_sync_wait:int>2023.1 pool_timeout:int>juno reconnect_interval=retry_interval>juno<2024.1
      retry_interval:int>juno slave_connection>juno sql_connection=connection>juno<2024.1
      sql_idle_timeout=connection_recycle_time>juno<xena sql_max_pool_size=max_pool_size>juno<xena
      sql_max_retries=max_retries>juno<2024.1 sql_min_pool_size=min_pool_size>juno<train
      sqlalchemy_max_overflow=max_overflow>juno<2024.1 sqlalchemy_pool_timeout=pool_timeout>juno<2024.1
      sqlite_db>juno<pike sqlite_synchronous:bool>juno synchronous_reader:bool>2026.1 use_db_reconnect:bool>juno
      use_tpool:bool>juno<2024.2
    default: >-
      access>stein allowed_rpc_exception_modules>icehouse<juno
      amqp_auto_delete=oslo_messaging_rabbit/amqp_auto_delete>icehouse<2025.1
      amqp_durable_queues=oslo_messaging_rabbit/amqp_durable_queues>icehouse<stein api_paste_config>liberty
      client_socket_timeout:int>liberty conn_pool_min_size:int>newton<2025.1 conn_pool_ttl:int>newton<2025.1
      control_exchange>icehouse db_backend=database/backend>juno<2024.1 dbapi_use_tpool=database/use_tpool>juno<2024.2
      debug:bool>juno<kilo default_log_levels>juno<kilo
      disable_process_locking=oslo_concurrency/disable_process_locking>juno<2024.1 enforcer_config>stein
      exclude_deprecated:bool>zed executor_thread_pool_size:int>liberty
      fake_rabbit=oslo_messaging_rabbit/fake_rabbit>icehouse<rocky fatal_deprecations:bool>juno
      flat_interface=flat_interface>newton format:json|yaml>queens<2026.1
      forward_bridge_interface=forward_bridge_interface>newton graceful_shutdown_timeout:int>mitaka<2025.1
      host>icehouse<mitaka instance_format>juno<kilo instance_uuid_format>juno<kilo
      iptables_bottom_regex=iptables_bottom_regex>newton iptables_drop_action=iptables_drop_action>newton
      iptables_top_regex=iptables_top_regex>newton is_admin:bool>stein
      kombu_reconnect_delay=oslo_messaging_rabbit/kombu_reconnect_delay>icehouse<2025.1
      kombu_ssl_ca_certs=oslo_messaging_rabbit/kombu_ssl_ca_certs>icehouse<pike
      kombu_ssl_certfile=oslo_messaging_rabbit/kombu_ssl_certfile>icehouse<pike
      kombu_ssl_keyfile=oslo_messaging_rabbit/kombu_ssl_keyfile>icehouse<pike
      kombu_ssl_version=oslo_messaging_rabbit/kombu_ssl_version>icehouse<pike
      lock_path=oslo_concurrency/lock_path>juno<2024.1 log_config=log_config_append>juno<kilo
      log_config_append>juno<kilo log_date_format>juno<kilo log_dir>juno<kilo log_file>juno<kilo log_format>juno<kilo
      log_options:bool>liberty<2025.1 logdir=log_dir>juno<kilo logfile=log_file>juno<kilo
      logging_context_format_string>juno<kilo logging_debug_format_suffix>juno<kilo
      logging_default_format_string>juno<kilo logging_exception_prefix>juno<kilo
      matchmaker_heartbeat_freq:int>icehouse<liberty matchmaker_heartbeat_ttl:int>icehouse<liberty
      matchmaker_ringfile=matchmaker_ring/ringfile>icehouse<liberty max_header_line:int>liberty
      max_request_body_size=oslo_middleware/max_request_body_size>juno<2025.2 memcached_servers>juno<newton
      namespace>newton network_device_mtu=network_device_mtu>newton
      notification_driver=oslo_messaging_notifications/driver>icehouse<2025.1
      notification_topics=oslo_messaging_notifications/topics>icehouse<2025.1
      notification_transport_url=oslo_messaging_notifications/transport_url>mitaka<2025.1
      osapi_max_request_body_size=oslo_middleware/max_request_body_size>juno<2025.2 output_file>newton
      ovs_vsctl_timeout=ovs_vsctl_timeout>newton password>icehouse<mitaka policy>stein
      policy_default_rule=oslo_policy/policy_default_rule>kilo<2025.1 policy_dirs=oslo_policy/policy_dirs>kilo<2025.1
      policy_file>kilo port:int>icehouse<mitaka privsep_context>mitaka privsep_sock_path>mitaka
      publish_errors:bool>juno<kilo qpid_heartbeat=oslo_messaging_qpid/qpid_heartbeat>icehouse<mitaka
      qpid_hostname=oslo_messaging_qpid/qpid_hostname>icehouse<mitaka
      qpid_hosts=oslo_messaging_qpid/qpid_hosts>icehouse<mitaka
      qpid_password=oslo_messaging_qpid/qpid_password>icehouse<mitaka
      qpid_port=oslo_messaging_qpid/qpid_port>icehouse<mitaka
      qpid_protocol=oslo_messaging_qpid/qpid_protocol>icehouse<mitaka
      qpid_receiver_capacity=oslo_messaging_qpid/qpid_receiver_capacity>juno<mitaka
      qpid_sasl_mechanisms=oslo_messaging_qpid/qpid_sasl_mechanisms>icehouse<mitaka
      qpid_tcp_nodelay=oslo_messaging_qpid/qpid_tcp_nodelay>icehouse<mitaka
      qpid_topology_version=oslo_messaging_qpid/qpid_topology_version>icehouse<mitaka
      qpid_username=oslo_messaging_qpid/qpid_username>icehouse<mitaka
      rabbit_durable_queues=oslo_messaging_rabbit/amqp_durable_queues>icehouse<stein
      rabbit_ha_queues=oslo_messaging_rabbit/rabbit_ha_queues>icehouse<2025.1
      rabbit_host=oslo_messaging_rabbit/rabbit_host>icehouse<stein
      rabbit_hosts=oslo_messaging_rabbit/rabbit_hosts>icehouse<stein
      rabbit_login_method=oslo_messaging_rabbit/rabbit_login_method>icehouse<2025.1
      rabbit_max_retries=oslo_messaging_rabbit/rabbit_max_retries>icehouse<stein
      rabbit_password=oslo_messaging_rabbit/rabbit_password>icehouse<stein
      rabbit_port=oslo_messaging_rabbit/rabbit_port>icehouse<stein
      rabbit_retry_backoff=oslo_messaging_rabbit/rabbit_retry_backoff>icehouse<2025.1
      rabbit_retry_interval:int>icehouse<kilo rabbit_use_ssl=oslo_messaging_rabbit/rabbit_use_ssl>icehouse<pike
      rabbit_userid=oslo_messaging_rabbit/rabbit_userid>icehouse<stein
      rabbit_virtual_host=oslo_messaging_rabbit/rabbit_virtual_host>icehouse<stein ringfile>icehouse<liberty
      routing_notifier_config=oslo_messaging_notifications/routing_config>icehouse<2025.1
      rpc_ack_timeout_base:int>ocata<stein rpc_ack_timeout_multiplier:int>ocata<stein rpc_backend>icehouse<stein
      rpc_cast_timeout=oslo_messaging_zmq/zmq_linger>icehouse<stein rpc_conn_pool_size:int>icehouse<2025.1
      rpc_message_ttl:int>ocata<stein rpc_ping_enabled:bool>victoria rpc_poll_timeout:int>liberty<stein
      rpc_response_timeout:int>icehouse rpc_retry_attempts:int>ocata<stein
      rpc_thread_pool_size=executor_thread_pool_size>icehouse rpc_use_acks:bool>ocata<stein
      rpc_zmq_all_req_rep:bool>liberty<mitaka rpc_zmq_bind_address>icehouse<stein
      rpc_zmq_bind_port_retries:int>mitaka<stein rpc_zmq_concurrency>liberty<newton rpc_zmq_contexts:int>icehouse<stein
      rpc_zmq_host>icehouse<stein rpc_zmq_ipc_dir>icehouse<stein rpc_zmq_matchmaker>icehouse<stein
      rpc_zmq_max_port:int>mitaka<stein rpc_zmq_min_port:port>mitaka<stein rpc_zmq_port:int>icehouse<liberty
      rpc_zmq_serialization:json|msgpack>newton<stein rpc_zmq_topic_backlog:int>icehouse<stein rule>stein
      run_external_periodic_tasks:bool>liberty sql_connection=database/connection>juno<2024.1
      sql_connection_debug=database/connection_debug>juno<2024.1
      sql_connection_trace=database/connection_trace>juno<2024.1
      sql_idle_timeout=database/connection_recycle_time>juno<xena sql_max_overflow=database/max_overflow>juno<2024.1
      sql_max_pool_size=database/max_pool_size>juno<xena sql_max_retries=database/max_retries>juno<2024.1
      sql_min_pool_size=database/min_pool_size>juno<train sql_retry_interval=database/retry_interval>juno<2024.1
      sqlite_db=database/sqlite_db>juno<pike sqlite_synchronous=database/sqlite_synchronous>juno<2024.1
      ssl_ca_file=ssl/ca_file>liberty<2025.1 ssl_cert_file=ssl/cert_file>liberty<2025.1
      ssl_key_file=ssl/key_file>liberty<2025.1 subscribe_on>ocata<stein syslog_log_facility>juno<kilo target>stein
      tcp_keepidle:int>liberty transport_url>icehouse use_dynamic_connections:bool>ocata<stein use_ipv6=use_ipv6>newton
      use_pub_sub:bool>mitaka<stein use_router_proxy:bool>newton<stein use_stderr:bool>juno<kilo
      use_syslog:bool>juno<kilo use_syslog_rfc_format:bool>juno<kilo verbose:bool>juno<kilo
      vlan_interface=vlan_interface>newton wsgi_default_pool_size:int>liberty wsgi_keep_alive:bool>liberty
      wsgi_log_format>liberty wsgi_server_debug:bool>yoga zmq_failover_connections:int>ocata<stein
      zmq_immediate:bool>newton<stein zmq_linger:int>ocata<stein zmq_target_expire:int>mitaka<stein
      zmq_target_update:int>newton<stein zmq_tcp_keepalive:int>ocata<stein zmq_tcp_keepalive_cnt:int>ocata<stein
      zmq_tcp_keepalive_idle:int>ocata<stein zmq_tcp_keepalive_intvl:int>ocata<stein zmq_use_broker:bool>liberty<mitaka
    ext_oauth2_auth: >-
      audience>2024.1
      auth_method:client_secret_basic|client_secret_post|tls_client_auth|private_key_jwt|client_secret_jwt>2024.1
      cafile>2024.1 certfile>2024.1 client_id>2024.1 client_secret>2024.1 http_connect_timeout:int>2024.1
      insecure:bool>2024.1 introspect_endpoint>2024.1 jwt_algorithm>2024.1 jwt_bearer_time_out:int>2024.1
      jwt_key_file>2024.1 keyfile>2024.1 mapping_expires_at>2024.1 mapping_project_domain_id>2024.1
      mapping_project_domain_name>2024.1 mapping_project_id>2024.1 mapping_project_name>2024.1 mapping_roles>2024.1
      mapping_system_scope>2024.1 mapping_user_domain_id>2024.1 mapping_user_domain_name>2024.1 mapping_user_id>2024.1
      mapping_user_name>2024.1 memcache_pool_conn_get_timeout:int>2024.1 memcache_pool_dead_retry:int>2024.1
      memcache_pool_maxsize:int>2024.1 memcache_pool_socket_timeout:int>2024.1 memcache_pool_unused_timeout:int>2024.1
      memcache_secret_key>2024.1 memcache_security_strategy:None|MAC|ENCRYPT>2024.1
      memcache_servers=memcached_servers>2024.1 memcache_use_advanced_pool:bool>2024.1 memcached_servers>2024.1
      thumbprint_verify:bool>2024.1 token_cache_time:int>2024.1
    healthcheck: >-
      allowed_source_ranges>2024.1 backends>ocata detailed:bool>ocata disable_by_file_path>ocata
      disable_by_file_paths>ocata enable_by_file_paths>2024.2 ignore_proxied_requests:bool>2024.1 path>ocata<2026.1
    key_manager: >-
      api_class=backend>kilo auth_type>mitaka auth_url>pike backend>pike domain_id>mitaka domain_name>mitaka
      fixed_key>queens password>mitaka project_domain_id>mitaka project_domain_name>mitaka project_id>mitaka
      project_name>mitaka reauthenticate:bool>mitaka token>mitaka trust_id>mitaka user_domain_id>mitaka
      user_domain_name>mitaka user_id>mitaka username>mitaka
    keystone_authtoken: >-
      admin_password>juno<kilo admin_tenant_name>juno<kilo admin_token>juno<kilo admin_user>juno<kilo
      auth_admin_prefix>juno<kilo auth_host>juno<kilo auth_port:int>juno<kilo auth_protocol>juno<kilo auth_uri>juno<kilo
      auth_version>juno<kilo cache>juno<kilo cafile>juno<kilo certfile>juno<kilo
      check_revocations_for_cached:bool>juno<kilo delay_auth_decision:bool>juno<kilo enforce_token_bind>juno<kilo
      hash_algorithms>juno<kilo http_connect_timeout:bool>juno<kilo http_request_max_retries:int>juno<kilo
      identity_uri>juno<kilo include_service_catalog:bool>juno<kilo insecure:bool>juno<kilo keyfile>juno<kilo
      memcache_pool_conn_get_timeout:int>juno<kilo memcache_pool_dead_retry:int>juno<kilo
      memcache_pool_maxsize:int>juno<kilo memcache_pool_socket_timeout:int>juno<kilo
      memcache_pool_unused_timeout:int>juno<kilo memcache_secret_key>juno<kilo memcache_security_strategy>juno<kilo
      memcache_servers=memcached_servers>juno<kilo memcache_use_advanced_pool:bool>juno<kilo memcached_servers>juno<kilo
      revocation_cache_time:int>juno<kilo signing_dir>juno<kilo token_cache_time:int>juno<kilo
    keystone_ec2_token: >-
      cafile>juno<2026.1 certfile>juno<2026.1 insecure:bool>juno<2026.1 keyfile>juno<2026.1 timeout:int>2023.2<2026.1
      url>juno<2026.1
    matchmaker_redis: >-
      check_timeout:int>mitaka<stein host>icehouse<stein password>icehouse<stein port>icehouse<stein
      sentinel_group_name>mitaka<stein sentinel_hosts>mitaka<stein socket_timeout:int>mitaka<stein
      wait_timeout:int>mitaka<stein
    matchmaker_ring: >-
      matchmaker_heartbeat_freq:int>icehouse<liberty matchmaker_heartbeat_ttl:int>icehouse<liberty
      ringfile>icehouse<liberty
    os_brick: >-
      lightos_discovery_client_address>2026.1 lightos_discovery_client_dir_path>2026.1
      lightos_discovery_client_port:port>2026.1 lock_path>zed wait_mpath_device_attempts:int>2024.2
      wait_mpath_device_interval:int>2024.2
    oslo_concurrency: disable_process_locking:bool>juno lock_path>juno
    oslo_limit: >-
      endpoint_id>train endpoint_interface:public|publicURL|internal|internalURL|admin|adminURL>2025.1
      endpoint_region_name>2025.1 endpoint_service_name>2025.1 endpoint_service_type>2025.1
    oslo_messaging_amqp: >-
      addressing_mode>newton<2025.1 allow_insecure_clients:bool>kilo<stein anycast_address>newton<2025.1
      broadcast_prefix>kilo<2025.1 connection_retry_backoff:int>newton<2025.1
      connection_retry_interval:int>newton<2025.1 connection_retry_interval_max:int>newton<2025.1
      container_name>kilo<2025.1 default_notification_exchange>newton<2025.1 default_notify_timeout:int>newton<2025.1
      default_reply_retry:int>ocata<2025.1 default_reply_timeout:int>newton<2025.1 default_rpc_exchange>newton<2025.1
      default_send_timeout:int>newton<2025.1 default_sender_link_timeout:int>ocata<2025.1
      group_request_prefix>kilo<2025.1 idle_timeout:int>kilo<2025.1 link_retry_delay:int>newton<2025.1
      multicast_address>newton<2025.1 notify_address_prefix>newton<2025.1 notify_server_credit:int>newton<2025.1
      password>liberty<stein pre_settled>ocata<2025.1 pseudo_vhost:bool>queens<2025.1
      reply_link_credit:int>newton<2025.1 rpc_address_prefix>newton<2025.1 rpc_server_credit:int>newton<2025.1
      sasl_config_dir>liberty<2025.1 sasl_config_name>liberty<2025.1 sasl_default_realm>pike<2025.1
      sasl_mechanisms>liberty<2025.1 server_request_prefix>kilo<2025.1 ssl:bool>pike<2025.1 ssl_ca_file>kilo<2025.1
      ssl_cert_file>kilo<2025.1 ssl_key_file>kilo<2025.1 ssl_key_password>kilo<2025.1
      ssl_verify_vhost:bool>queens<2025.1 trace:bool>kilo<2025.1 unicast_address>newton<2025.1 username>liberty<stein
    oslo_messaging_kafka: >-
      compression_codec:none|gzip|snappy|lz4|zstd>train conn_pool_min_size:int>newton<2025.1
      conn_pool_ttl:int>newton<2025.1 consumer_group>ocata enable_auto_commit:bool>rocky kafka_consumer_timeout>mitaka
      kafka_default_host>mitaka<stein kafka_default_port:port>mitaka<stein kafka_max_fetch_bytes:int>mitaka
      max_poll_records:int>rocky pool_size:int>mitaka<2025.1 producer_batch_size:int>ocata
      producer_batch_timeout:float>ocata sasl_mechanism>rocky
      security_protocol:PLAINTEXT|SASL_PLAINTEXT|SSL|SASL_SSL>rocky ssl_cafile>rocky ssl_client_cert_file>ussuri
      ssl_client_key_file>ussuri ssl_client_key_password>ussuri
    oslo_messaging_metrics: >-
      metrics_buffer_size:int>xena metrics_enabled:bool>xena metrics_process_name>xena metrics_socket_file>xena
      metrics_thread_stop_timeout:int>xena
    oslo_messaging_notifications: >-
      driver>mitaka retry:int>pike routing_config>mitaka topics>mitaka transport_url>mitaka
    oslo_messaging_pika: >-
      channel_max:int>mitaka<rocky connection_factory:new|single|read_write>newton<rocky
      default_notification_exchange>mitaka<rocky default_notification_retry_attempts:int>mitaka<rocky
      default_rpc_exchange>mitaka<rocky default_rpc_retry_attempts:int>mitaka<rocky
      default_serializer_type:json|msgpack>ocata<rocky frame_max:int>mitaka<rocky heartbeat_interval:int>mitaka<rocky
      host_connection_reconnect_delay:float>mitaka<rocky notification_listener_prefetch_count:int>mitaka<rocky
      notification_persistence:bool>mitaka<rocky notification_retry_delay:float>mitaka<rocky
      pool_max_overflow:int>mitaka<rocky pool_max_size:int>mitaka<rocky pool_recycle:int>mitaka<rocky
      pool_stale:int>mitaka<rocky pool_timeout:int>mitaka<rocky rpc_listener_prefetch_count:int>mitaka<rocky
      rpc_queue_expiration:int>mitaka<rocky rpc_reply_exchange>mitaka<rocky
      rpc_reply_listener_prefetch_count:int>mitaka<rocky rpc_reply_retry_attempts:int>mitaka<rocky
      rpc_reply_retry_delay:float>mitaka<rocky rpc_retry_delay:float>mitaka<rocky socket_timeout:float>mitaka<rocky
      ssl:bool>mitaka<rocky ssl_options>mitaka<rocky tcp_user_timeout:float>mitaka<rocky
    oslo_messaging_qpid: >-
      amqp_auto_delete:bool>kilo<mitaka amqp_durable_queues:bool>kilo<mitaka qpid_heartbeat:int>kilo<mitaka
      qpid_hostname>kilo<mitaka qpid_hosts>kilo<mitaka qpid_password>kilo<mitaka qpid_port:int>kilo<mitaka
      qpid_protocol>kilo<mitaka qpid_receiver_capacity:int>kilo<mitaka qpid_sasl_mechanisms>kilo<mitaka
      qpid_tcp_nodelay:bool>kilo<mitaka qpid_topology_version:int>kilo<mitaka qpid_username>kilo<mitaka
      rpc_conn_pool_size:int>kilo<mitaka send_single_reply:bool>liberty<mitaka
    oslo_messaging_rabbit: >-
      amqp_auto_delete:bool>kilo amqp_durable_queues:bool>kilo channel_max:int>mitaka<rocky
      conn_pool_min_size:int>newton conn_pool_ttl:int>newton connection_factory:new|single|read_write>newton<rocky
      default_notification_exchange>mitaka<rocky default_notification_retry_attempts:int>mitaka<rocky
      default_rpc_exchange>mitaka<rocky default_rpc_retry_attempts:int>mitaka<rocky
      default_serializer_type:json|msgpack>ocata<rocky direct_mandatory_flag>train
      enable_cancel_on_failover:bool>victoria fake_rabbit:bool>kilo<rocky frame_max:int>mitaka<rocky
      heartbeat_in_pthread:bool>train heartbeat_interval:int>mitaka<rocky heartbeat_rate:int>kilo
      heartbeat_timeout_threshold:int>kilo host_connection_reconnect_delay:float>mitaka<rocky hostname>2024.1
      kombu_compression>mitaka kombu_failover_strategy:round-robin|shuffle>mitaka
      kombu_missing_consumer_retry_timeout:int>mitaka kombu_reconnect_delay:float>kilo
      kombu_reconnect_splay:float>2025.1 kombu_reconnect_timeout=kombu_missing_consumer_retry_timeout>liberty
      kombu_ssl_ca_certs=ssl_ca_file>kilo<2025.1 kombu_ssl_certfile=ssl_cert_file>kilo<2025.1
      kombu_ssl_keyfile=ssl_key_file>kilo<2025.1 kombu_ssl_version=ssl_version>kilo<2025.1
      notification_listener_prefetch_count:int>mitaka<rocky notification_persistence:bool>mitaka<rocky
      notification_retry_delay:float>mitaka<rocky pool_max_overflow:int>mitaka<rocky pool_max_size:int>mitaka<rocky
      pool_recycle:int>mitaka<rocky pool_stale:int>mitaka<rocky pool_timeout:int>mitaka<rocky processname>2024.1
      rabbit_ha_queues:bool>kilo rabbit_host>kilo<stein rabbit_hosts>kilo<stein rabbit_interval_max:int>mitaka
      rabbit_login_method>kilo rabbit_max_retries:int>kilo<stein rabbit_password>kilo<stein rabbit_port>kilo<stein
      rabbit_qos_prefetch_count:int>mitaka rabbit_quorum_delivery_limit:int>zed
      rabbit_quorum_max_memory_bytes:int>2023.2 rabbit_quorum_max_memory_length:int>2023.2 rabbit_quorum_queue:bool>yoga
      rabbit_quroum_max_memory_bytes=rabbit_quorum_max_memory_bytes>zed<2025.2
      rabbit_quroum_max_memory_length=rabbit_quorum_max_memory_length>zed<2025.2 rabbit_retry_backoff:int>kilo
      rabbit_retry_interval:int>kilo rabbit_stream_fanout:bool>2024.1 rabbit_transient_queues_ttl:int>mitaka
      rabbit_transient_quorum_queue:bool>2024.1 rabbit_use_ssl=ssl>kilo<2025.1 rabbit_userid>kilo<stein
      rabbit_virtual_host>kilo<stein rpc_conn_pool_size:int>kilo rpc_listener_prefetch_count:int>mitaka<rocky
      rpc_queue_expiration:int>mitaka<rocky rpc_reply_exchange>mitaka<rocky
      rpc_reply_listener_prefetch_count:int>mitaka<rocky rpc_reply_retry_attempts:int>mitaka<rocky
      rpc_reply_retry_delay:float>mitaka<rocky rpc_retry_delay:float>mitaka<rocky send_single_reply:bool>liberty<mitaka
      socket_timeout:float>mitaka<rocky ssl:bool>mitaka ssl_ca_file>pike ssl_cert_file>pike
      ssl_enforce_fips_mode:bool>zed ssl_key_file>pike ssl_options>mitaka<rocky ssl_version>pike
      tcp_user_timeout:float>mitaka<rocky use_queue_manager:bool>2024.1
    oslo_messaging_zmq: >-
      rpc_ack_timeout_base:int>newton<stein rpc_ack_timeout_multiplier:int>newton<stein
      rpc_cast_timeout:int>newton<ocata rpc_message_ttl:int>newton<stein rpc_poll_timeout:int>newton<stein
      rpc_retry_attempts:int>newton<stein rpc_thread_pool_size:int>newton<stein rpc_use_acks:bool>newton<stein
      rpc_zmq_bind_address>newton<stein rpc_zmq_bind_port_retries:int>newton<stein rpc_zmq_contexts:int>newton<stein
      rpc_zmq_host>newton<stein rpc_zmq_ipc_dir>newton<stein rpc_zmq_matchmaker:dummy|redis|sentinel>newton<stein
      rpc_zmq_max_port:int>newton<stein rpc_zmq_min_port:port>newton<stein
      rpc_zmq_serialization:json|msgpack>newton<stein rpc_zmq_topic_backlog:int>newton<stein subscribe_on>ocata<stein
      use_dynamic_connections:bool>ocata<stein use_pub_sub:bool>newton<stein use_router_proxy:bool>newton<stein
      zmq_failover_connections:int>ocata<stein zmq_immediate:bool>newton<stein zmq_linger:int>ocata<stein
      zmq_target_expire:int>newton<stein zmq_target_update:int>newton<stein zmq_tcp_keepalive:int>ocata<stein
      zmq_tcp_keepalive_cnt:int>ocata<stein zmq_tcp_keepalive_idle:int>ocata<stein
      zmq_tcp_keepalive_intvl:int>ocata<stein
    oslo_middleware: >-
      allow_credentials:bool>2025.2 allow_headers>2025.2 allow_methods>2025.2 allowed_origin>2025.2
      enable_proxy_headers_parsing:bool>newton expose_headers>2025.2 http_basic_auth_user_file>xena max_age:int>2025.2
      max_request_body_size:int>kilo secure_proxy_ssl_header>liberty<2024.1
    oslo_policy: >-
      enforce_new_defaults:bool>ussuri enforce_scope:bool>queens policy_default_rule>kilo policy_dirs>kilo
      policy_file>kilo remote_content_type>queens remote_ssl_ca_crt_file>queens remote_ssl_client_crt_file>queens
      remote_ssl_client_key_file>queens remote_ssl_verify_server_crt:bool>queens remote_timeout:float>2025.1
    oslo_reports: file_event_handler>newton file_event_handler_interval:int>newton log_dir>liberty
    oslo_versionedobjects: fatal_exception_format_errors:bool>kilo
    profiler: >-
      connection_string>newton enabled:bool>mitaka es_doc_type>ocata es_scroll_size:int>ocata es_scroll_time>ocata
      filter_error_trace:bool>rocky hmac_keys>mitaka profiler_enabled=enabled>mitaka sentinel_service_name>ocata
      socket_timeout:float>ocata trace_requests:bool>2023.2 trace_sqlalchemy:bool>mitaka
    profiler_jaeger: process_tags>2023.2 service_name_prefix>2023.2
    profiler_otlp: service_name_prefix>2023.2
    rpc_notifier2: topics=oslo_messaging_notifications/topics>icehouse<2025.1
    s3_token: timeout:int>2023.2<2026.1
    sql: >-
      connection=database/connection>juno<2024.1 idle_timeout=database/connection_recycle_time>juno<xena
    ssl: ca_file>liberty cert_file>liberty ciphers>mitaka key_file>liberty version>mitaka
    vault: >-
      approle_role_id>stein approle_secret_id>stein kv_mountpoint>stein kv_path>2023.2 kv_version:int>victoria
      namespace>yoga root_token_id>queens ssl_ca_crt_file>queens timeout:float>2024.2 use_ssl:bool>queens
      vault_url>queens
