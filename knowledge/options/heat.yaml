# Options of Heat, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      action_retry_limit:int>juno admin_password>mitaka<ussuri admin_project_name>pike<ussuri
      admin_tenant_name>newton<ussuri admin_username>mitaka<ussuri allow_trusts_redelegation:bool>train
      amqp_auto_delete:bool<juno amqp_durable_queues:bool<juno api_paste_config>juno auth_url>kilo<ussuri
      auth_version>kilo<ussuri backups_enabled:bool>newton boot_config_env>kilo<queens build_interval:int>kilo<ussuri
      build_timeout:int>kilo<ussuri ca_file>icehouse catalog_type>newton<ussuri cert_file>icehouse
      client_retry_limit:int>mitaka connectivity_timeout:int>kilo<ussuri convergence_engine:bool>kilo
      convergence_engine_enabled:bool>queens<ussuri db_backend<juno
      default_deployment_signal_transport:CFN_SIGNAL|HEAT_SIGNAL|TEMP_URL_SIGNAL|ZAQAR_SIGNAL>kilo
      default_software_config_transport:POLL_SERVER_CFN|POLL_SERVER_HEAT|POLL_TEMP_URL|ZAQAR_MESSAGE>kilo
      default_user_data_format:HEAT_CFNTOOLS|RAW|SOFTWARE_CONFIG>ocata deferred_auth_method:password|trusts>juno
      disable_ssl_certificate_validation:bool>kilo<ussuri domain_name>mitaka<newton
      enable_cloud_watch_lite:bool>juno<zed enable_stack_abandon:bool>juno enable_stack_adopt:bool>juno
      encrypt_parameters_and_properties:bool>liberty endpoint_type>icehouse engine_life_check_timeout:int>juno
      environment_dir>juno error_wait_time:int>kilo event_purge_batch_size:int>juno fixed_network_name>kilo<ussuri
      fixed_subnet_name>kilo<ussuri flavor>juno floating_network_name>kilo<ussuri
      heat_config_notify_script>mitaka<queens heat_metadata_server_url>juno heat_plugin:bool>newton<queens
      heat_revision>juno heat_stack_user_role>juno heat_waitcondition_server_url>juno heat_watch_server_url>juno<zed
      hidden_stack_tags>liberty host>juno http_log_debug:bool>juno image_ref>kilo<ussuri insecure:bool>icehouse
      instance_connection_https_validate_certificates>juno instance_connection_is_secure>juno instance_driver>juno<kilo
      instance_type>kilo<ussuri instance_user>juno<liberty ip_version_for_ssh:int>kilo<queens key_file>icehouse
      keypair_name>kilo<ussuri max_cinder_api_microversion>2025.1 max_events_per_stack:int>juno
      max_interface_check_attempts:int>mitaka max_ironic_api_microversion>ussuri max_nested_stack_depth:int>juno
      max_nova_api_microversion>stein max_resources_per_stack:int>juno max_server_name_length:int>newton
      max_snapshots_per_stack:int>2024.1 max_software_configs_per_tenant:int>2024.1
      max_software_deployments_per_tenant:int>2024.1 max_stacks_per_tenant:int>juno max_template_size:int>juno
      metadata_put_timeout:float>2024.2 minimal_image_ref>kilo<ussuri minimal_instance_type>kilo<ussuri
      network_for_ssh>kilo<ussuri num_engine_workers:int>juno observe_on_update:bool>mitaka onready>juno<2024.1
      password>kilo<ussuri periodic_interval:int>juno plugin_dirs>juno profiler_enabled:bool>kilo<mitaka
      project_domain_id>ocata<ussuri project_domain_name>newton<ussuri project_name>pike<ussuri qpid_heartbeat:int<juno
      qpid_hostname<juno qpid_hosts<juno qpid_password<juno qpid_port<juno qpid_protocol<juno qpid_sasl_mechanisms<juno
      qpid_tcp_nodelay:bool<juno qpid_username<juno reauthentication_auth_method>mitaka region>kilo<ussuri
      region_name_for_services>juno region_name_for_shared_services>ussuri rpc_zmq_bind_address<juno
      rpc_zmq_contexts:int<juno rpc_zmq_host<juno rpc_zmq_ipc_dir<juno rpc_zmq_matchmaker<juno rpc_zmq_port:int<juno
      rpc_zmq_topic_backlog:int<juno server_keystone_endpoint_type>train shared_services_types>ussuri
      sighup_config_edit_retries:int>mitaka<queens sighup_timeout:int>liberty<queens
      skip_functional_test_list>liberty<ussuri skip_functional_tests:bool>liberty<ussuri
      skip_scenario_test_list>liberty<queens skip_scenario_tests:bool>liberty<queens
      skip_software_config_tests:bool>kilo<liberty skip_stack_abandon_tests:bool>kilo<liberty
      skip_stack_adopt_tests:bool>kilo<liberty skip_test_stack_action_list>liberty<ussuri
      ssh_channel_timeout:int>kilo<queens ssh_timeout:int>kilo<queens stack_action_timeout:int>juno
      stack_domain_admin>juno stack_domain_admin_password>juno stack_scheduler_hints:bool>kilo
      stack_user_domain=stack_user_domain_id>juno stack_user_domain_id>juno stack_user_domain_name>juno
      stale_token_duration:int>mitaka<pike template_dir>newton template_fetch_timeout:float>2024.2
      tenant_name>kilo<ussuri tenant_network_mask_bits:int>kilo<queens token_response>queens
      trace_sqlalchemy:bool>kilo<mitaka trusts_delegated_roles>juno url>icehouse user_domain_id>ocata<ussuri
      user_domain_name>newton<ussuri username>kilo<ussuri volume_size:int>kilo<queens
    clients: >-
      ca_file>icehouse<juno cert_file>icehouse<juno endpoint_type>icehouse<juno insecure:bool>icehouse<juno
      key_file>icehouse<juno
    constraint_validation_cache: caching:bool>liberty expiration_time:int>liberty
    database: >-
      backend<juno connection<juno connection_debug:int<juno connection_trace:bool<juno idle_timeout:int<juno
      max_overflow:int<juno max_pool_size:int<juno max_retries:int<juno min_pool_size:int<juno pool_timeout:int<juno
      reconnect_interval=retry_interval<juno retry_interval:int<juno slave_connection<juno
      sql_connection=connection<juno sql_idle_timeout=idle_timeout<juno sql_max_pool_size=max_pool_size<juno
      sql_max_retries=max_retries<juno sql_min_pool_size=min_pool_size<juno sqlalchemy_max_overflow=max_overflow<juno
      sqlalchemy_pool_timeout=pool_timeout<juno use_tpool:bool<icehouse
    default: >-
      admin_role<icehouse allowed_auth_uris<icehouse allowed_rpc_exception_modules<juno
      amqp_auto_delete:bool>icehouse<juno amqp_durable_queues:bool>icehouse<juno auth_encryption_key auth_uri<icehouse
      backdoor_port<liberty backlog=heat_api_cfn/backlog<2025.2 bind_host=heat_api_cfn/bind_host<2025.2
      bind_port=heat_api_cfn/bind_port<2025.2 cert_file=heat_api_cfn/cert_file<2025.2 cloud_backend
      control_exchange<juno db_backend<juno dbapi_use_tpool=database/use_tpool<icehouse debug:bool<kilo
      default_log_levels<kilo default_notification_level default_publisher_id deferred_auth_method:password|trusts<juno
      disable_process_locking:bool<kilo ec2_listen<havana ec2_listen_port:int<havana
      engine_life_check_timeout:int>icehouse<juno engine_topic<havana environment_dir<juno
      event_purge_batch_size:int<juno fake_rabbit:bool<juno fatal_deprecations:bool<liberty
      heat_metadata_server_url<juno heat_stack_user_role<juno heat_waitcondition_server_url<juno
      heat_watch_server_url<juno host<juno instance_connection_https_validate_certificates<juno
      instance_connection_is_secure<juno instance_driver<juno instance_format<kilo instance_user<juno
      instance_uuid_format<kilo key_file=heat_api_cfn/key_file<2025.2 keystone_backend>icehouse kombu_ssl_ca_certs<juno
      kombu_ssl_certfile<juno kombu_ssl_keyfile<juno kombu_ssl_version<juno list_notifier_drivers<liberty
      loadbalancer_template>icehouse lock_path<kilo log_config=log_config_append<kilo log_config_append>icehouse<kilo
      log_date_format<kilo log_dir<kilo log_file<kilo log_format<kilo logdir=log_dir<kilo logfile=log_file<kilo
      logfile_mode<havana logging_context_format_string<kilo logging_debug_format_suffix<kilo
      logging_default_format_string<kilo logging_exception_prefix<kilo matchmaker_heartbeat_freq:int<juno
      matchmaker_heartbeat_ttl:int<juno matchmaker_ringfile=matchmaker_ring/ringfile<juno max_events_per_stack:int<juno
      max_json_body_size:int max_nested_stack_depth:int<juno max_resources_per_stack:int<juno
      max_stacks_per_tenant:int<juno max_template_size:int<juno multi_cloud:bool<icehouse notification_driver<juno
      notification_topics<juno onready>icehouse<juno osapi_compute_listen<havana osapi_compute_listen_port:int<havana
      osapi_volume_listen<havana osapi_volume_listen_port:int<havana owner_is_tenant:bool<icehouse
      periodic_interval:int<juno plugin_dirs<juno policy_default_rule<liberty policy_dirs>kilo<liberty
      policy_file<liberty publish_errors:bool<kilo qpid_heartbeat:int<juno qpid_hostname<juno qpid_hosts<juno
      qpid_password<juno qpid_port:int<juno qpid_protocol<juno qpid_sasl_mechanisms<juno qpid_tcp_nodelay:bool<juno
      qpid_topology_version:int<juno qpid_username<juno rabbit_durable_queues=amqp_durable_queues<juno
      rabbit_ha_queues:bool<juno rabbit_host<juno rabbit_hosts<juno rabbit_max_retries:int<juno rabbit_password<juno
      rabbit_port:int<juno rabbit_retry_backoff:int<juno rabbit_retry_interval:int<juno rabbit_use_ssl:bool<juno
      rabbit_userid<juno rabbit_virtual_host<juno region_name_for_services>icehouse<juno report_interval:int<havana
      rpc_backend<juno rpc_cast_timeout:int<juno rpc_conn_pool_size:int<juno rpc_response_timeout:int<juno
      rpc_thread_pool_size:int<juno rpc_zmq_bind_address<juno rpc_zmq_contexts:int<juno rpc_zmq_host<juno
      rpc_zmq_ipc_dir<juno rpc_zmq_matchmaker<juno rpc_zmq_port:int<juno rpc_zmq_topic_backlog:int<juno
      secure_proxy_ssl_header=oslo_middleware/secure_proxy_ssl_header>icehouse<queens
      sql_connection=database/connection<juno sql_connection_debug=database/connection_debug<juno
      sql_connection_trace=database/connection_trace<juno sql_idle_timeout=database/idle_timeout<juno
      sql_max_overflow=database/max_overflow<juno sql_max_pool_size=database/max_pool_size<juno
      sql_max_retries=database/max_retries<juno sql_min_pool_size=database/min_pool_size<juno
      sql_retry_interval=database/retry_interval<juno sqlite_db<juno sqlite_synchronous:bool<juno
      stack_action_timeout:int>icehouse<juno stack_domain_admin>icehouse<juno stack_domain_admin_password>icehouse<juno
      stack_user_domain>icehouse<juno syslog_log_facility<kilo trusts_delegated_roles<juno use_stderr:bool<kilo
      use_syslog:bool<kilo use_syslog_rfc_format:bool>juno<kilo verbose:bool<kilo workers=heat_api_cfn/workers<2025.2
    ec2authtoken: >-
      allowed_auth_uris auth_uri ca_file>kilo<2026.1 cert_file>kilo<2026.1 clouds>2026.1 insecure:bool>kilo<2026.1
      key_file>kilo<2026.1 multi_cloud:bool timeout:float>2024.2<2026.1
    eventlet_opts: client_socket_timeout:int>liberty<2025.2 wsgi_keep_alive:bool>liberty<2025.2
    heat_api: >-
      backlog:int<2025.2 bind_host<2025.2 bind_port<2025.2 cert_file<2025.2 key_file<2025.2
      max_header_line:int>icehouse<2025.2 tcp_keepidle:int>liberty<2025.2 workers:int<2025.2
    heat_api_cfn: >-
      backlog:int<2025.2 bind_host<2025.2 bind_port<2025.2 cert_file<2025.2 key_file<2025.2
      max_header_line:int>icehouse<2025.2 tcp_keepidle:int>liberty<2025.2 workers:int<2025.2
    heat_api_cloudwatch: >-
      backlog:int<zed bind_host<zed bind_port<zed cert_file<zed key_file<zed max_header_line:int>icehouse<zed
      tcp_keepidle:int>liberty<zed workers:int<zed
    heat_plugin: >-
      admin_tenant_name=admin_project_name>pike<ussuri tenant_name=project_name>pike<ussuri
    matchmaker_redis: host<juno password<juno port:int<juno
    matchmaker_ring: ringfile<juno
    oslo_middleware: secure_proxy_ssl_header>mitaka<queens
    paste_deploy: api_paste_config<juno config_file<havana flavor<juno
    resource_finder_cache: caching:bool>mitaka expiration_time:int>mitaka
    revision: heat_revision>icehouse<juno
    rpc_notifier2: topics<juno
    secure_messages: >-
      enabled:bool<icehouse encrypt:bool<icehouse enforced:bool<icehouse kds_endpoint<icehouse secret_key<icehouse
      secret_keys_file<icehouse
    service_extension_cache: caching:bool>mitaka expiration_time:int>mitaka
    sql: >-
      connection=database/connection>icehouse<juno idle_timeout=database/idle_timeout>icehouse<juno
    ssl: ca_file<kilo cert_file<kilo key_file<kilo
    yaql: limit_iterators:int>newton memory_quota:int>newton
    auth_password heat_all: '*'
