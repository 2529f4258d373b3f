# Options of Barbican, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      crypto_plugin>newton global_default:bool>newton qpid_heartbeat:int<icehouse qpid_hostname<icehouse
      qpid_hosts<icehouse qpid_password<icehouse qpid_port:int<icehouse qpid_protocol<icehouse
      qpid_sasl_mechanisms<icehouse qpid_tcp_nodelay:bool<icehouse qpid_username<icehouse secret_store_plugin>newton
    celery: broker<icehouse include<icehouse project<icehouse
    certificate: enabled_certificate_plugins>juno<2024.1 namespace>juno<2024.1
    certificate_event: enabled_certificate_event_plugins>juno<2024.1 namespace>juno<2024.1
    crypto: enabled_crypto_plugins namespace
    database: >-
      connection>2024.1<2024.2 connection_recycle_time:int>2024.1<2024.2 max_overflow:int>2024.1<2024.2
      max_pool_size:int>2024.1<2024.2 max_retries:int>2024.1<2024.2 retry_interval:int>2024.1<2024.2
    default: >-
      admin_role allow_anonymous_access:bool allowed_rpc_exception_modules<icehouse
      amqp_rpc_single_reply_queue:bool<icehouse backdoor_port<liberty control_exchange<icehouse db_auto_create:bool
      debug:bool<kilo default_limit_paging:int default_log_levels<kilo default_notification_level<icehouse
      default_publisher_id<icehouse fake_rabbit:bool<icehouse fatal_deprecations:bool<kilo host_href
      instance_format<kilo instance_uuid_format<kilo kombu_ssl_ca_certs<icehouse kombu_ssl_certfile<icehouse
      kombu_ssl_keyfile<icehouse kombu_ssl_version<icehouse log_config=log_config_append<kilo
      log_config_append>icehouse<kilo log_date_format<kilo log_dir<kilo log_file<kilo log_format<kilo
      logdir=log_dir<kilo logfile=log_file<kilo logfile_mode<icehouse logging_context_format_string<kilo
      logging_debug_format_suffix<kilo logging_default_format_string<kilo logging_exception_prefix<kilo
      matchmaker_heartbeat_freq:int<icehouse matchmaker_heartbeat_ttl:int<icehouse matchmaker_ringfile<icehouse
      max_allowed_request_size_in_bytes:int>icehouse max_allowed_secret_in_bytes:int max_limit_paging:int
      notification_driver<icehouse notification_topics<icehouse owner_is_project:bool>kilo<liberty
      owner_is_tenant:bool<kilo policy_default_rule<kilo policy_file<kilo publish_errors:bool<kilo queue_api<icehouse
      rabbit_durable_queues:bool<icehouse rabbit_ha_queues:bool<icehouse rabbit_host<icehouse rabbit_hosts<icehouse
      rabbit_max_retries:int<icehouse rabbit_password<icehouse rabbit_port:int<icehouse
      rabbit_retry_backoff:int<icehouse rabbit_retry_interval:int<icehouse rabbit_use_ssl:bool<icehouse
      rabbit_userid<icehouse rabbit_virtual_host<icehouse rpc_backend<icehouse rpc_cast_timeout:int<icehouse
      rpc_conn_pool_size:int<icehouse rpc_response_timeout:int<icehouse rpc_thread_pool_size:int<icehouse
      rpc_zmq_bind_address<icehouse rpc_zmq_contexts:int<icehouse rpc_zmq_host<icehouse rpc_zmq_ipc_dir<icehouse
      rpc_zmq_matchmaker<icehouse rpc_zmq_port:int<icehouse rpc_zmq_topic_backlog:int<icehouse
      run_external_periodic_tasks:bool>kilo<liberty sql_connection=database/connection<2024.2
      sql_idle_timeout=database/connection_recycle_time<2024.2 sql_max_retries=database/max_retries<2024.2
      sql_pool_class>liberty sql_pool_logging:bool>liberty sql_pool_max_overflow=database/max_overflow>liberty<2024.2
      sql_pool_size=database/max_pool_size>liberty<2024.2 sql_retry_interval=database/retry_interval<2024.2
      syslog_log_facility<kilo use_stderr:bool<kilo use_syslog:bool<kilo use_syslog_rfc_format:bool>icehouse<kilo
      verbose:bool<kilo
    dogtag_plugin: >-
      auto_approved_profiles>kilo<2024.1 ca_expiration_time>liberty<2024.1 dogtag_host>juno dogtag_port>juno
      nss_db_path>juno nss_db_path_ca>kilo<liberty nss_password>juno pem_path>juno plugin_name>newton
      plugin_working_dir>liberty<2024.1 retries:int>rocky simple_cmc_profile>kilo<2024.1
    identity: >-
      domain_name>kilo password>kilo project_name>kilo region>kilo service_admin>liberty service_admin_domain>ocata
      service_admin_password>liberty service_admin_project>liberty uri>kilo username>kilo version>kilo
    keymanager: >-
      endpoint_type>mitaka override_url>kilo override_url_version>kilo region_name>mitaka
      server_host_href_set:bool>newton server_multiple_backends_enabled:bool>newton service_name>mitaka
      service_type>mitaka timeout:int>mitaka verify_ssl:bool>newton
    keystone_notifications: >-
      allow_requeue:bool>kilo control_exchange>kilo enable:bool>kilo pool_name>ussuri thread_pool_size:int>kilo
      topic>kilo version>kilo
    kmip_plugin: >-
      ca_certs>juno certfile>kilo host>juno keyfile>kilo password>juno pkcs1_only:bool>liberty plugin_name>newton
      port>juno ssl_version>juno username>juno
    matchmaker_redis: host<icehouse password<icehouse port:int<icehouse
    p11_crypto_plugin: >-
      aes_gcm_generate_iv:bool>stein algorithm=encryption_mechanism>mitaka<2025.2 always_set_cka_sensitive:bool>stein
      encryption_mechanism>rocky generate_iv=aes_gcm_generate_iv>pike hmac_key_type>rocky hmac_keygen_mechanism>rocky
      hmac_keywrap_mechanism=hmac_mechanism>stein hmac_label>juno hmac_mechanism>2025.1 key_wrap_generate_iv:bool>2025.1
      key_wrap_mechanism>2025.1 library_path>icehouse login>icehouse mkek_label>juno mkek_length:int>juno
      os_locking_ok:bool>wallaby pkek_cache_limit:int>mitaka pkek_cache_ttl:int>mitaka pkek_length:int>mitaka
      plugin_name>newton rw_session:bool>mitaka seed_file>newton seed_length:int>newton slot_id:int>liberty
      token_label>wallaby<2024.1 token_labels>wallaby token_serial_number>wallaby
    queue: >-
      asynchronous_workers:int>mitaka enable:bool>icehouse namespace>icehouse server_name>icehouse topic>icehouse
      version>icehouse
    quotas: >-
      quota_cas:int>liberty quota_consumers:int>liberty quota_containers:int>liberty quota_orders:int>liberty
      quota_secrets:int>liberty
    rbac_users: >-
      admin_a>liberty admin_a_password>liberty admin_b>liberty admin_b_password>liberty auditor_a>liberty
      auditor_a_password>liberty auditor_b>liberty auditor_b_password>liberty creator_a>liberty creator_a_2>newton
      creator_a_2_password>newton creator_a_password>liberty creator_b>liberty creator_b_password>liberty
      observer_a>liberty observer_a_password>liberty observer_b>liberty observer_b_password>liberty project_a>liberty
      project_b>liberty project_domain>ocata
    retry_scheduler: initial_delay_seconds:float>kilo periodic_interval_max_seconds:float>kilo
    rpc_notifier2: topics<icehouse
    secretstore: >-
      enable_multiple_secret_stores:bool>newton enabled_secretstore_plugins>juno namespace>juno
      stores_lookup_suffix>newton
    simple_crypto_plugin: kek plugin_name>newton
    snakeoil_ca_plugin: >-
      ca_cert_chain_path>liberty<2024.1 ca_cert_key_path>kilo<2024.1 ca_cert_path>kilo<2024.1
      ca_cert_pkcs7_path>liberty<2024.1 subca_cert_key_directory>liberty<2024.1
    ssl: ca_file>icehouse<liberty cert_file>icehouse<liberty key_file>icehouse<liberty
    symantec_plugin: password>juno<2024.1 url>juno<2024.1 username>juno<2024.1
    vault_plugin: >-
      approle_role_id>stein approle_secret_id>stein kv_mountpoint>stein namespace>2023.2 root_token_id>rocky
      ssl_ca_crt_file>rocky use_ssl:bool>rocky vault_url>rocky
