# Options of Keystone, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      access_token_duration:int admin_bind_host>icehouse<2024.1 admin_endpoint<train admin_port<2024.1
      admin_project_domain_name>mitaka admin_project_name>mitaka admin_token admin_workers:int>juno<newton
      alias_dereferencing allow_redelegation:bool>kilo allow_rescope_scoped_token:bool>kilo
      allow_subtree_delete:bool<ocata assertion_expiration_time:int>juno assertion_prefix>icehouse
      auth_admin_prefix<icehouse auth_pool_connection_lifetime:int>juno auth_pool_size:int>juno backend>juno<mitaka
      backend_argument<mitaka backends>icehouse<pike backward_compatible_ids:bool>juno bind<stein bind_host<2024.1
      ca_certs<train ca_key<train cache_time:int caching:bool cert_required:bool<newton cert_subject<train certfile
      chase_referrals:bool>icehouse client_socket_timeout:int>liberty<newton compute_port:int<liberty config_file<rocky
      config_prefix<pike crypt_strength:int<stein dead_retry:int>juno<2024.1 debug_cache_backend:bool<mitaka
      debug_level:int>juno default_domain_id default_lock_timeout:int>icehouse<pike domain_config_dir
      domain_configurations_from_database:bool>kilo domain_id_immutable:bool>icehouse<ocata
      domain_name_url_safe:off|new|strict>mitaka domain_specific_drivers_enabled:bool driver dumb_member<ocata
      enable:bool<newton enable_key_mangler:bool>icehouse<pike enabled:bool>icehouse<rocky
      endpoint_substitution_whitelist>juno<kilo enforce_token_bind<rocky expiration:int expiration_buffer:int>icehouse
      expiration_time:int<mitaka external federated_domain_name>kilo federation:bool>ocata<pike generator>juno
      group_additional_attribute_mapping group_allow_create:bool<ocata group_allow_delete:bool<ocata
      group_allow_update:bool<ocata group_attribute_ignore group_desc_attribute group_filter group_id_attribute
      group_member_attribute group_members_are_ids:bool>mitaka group_name_attribute group_objectclass group_tree_dn
      hash_algorithm>juno<ocata idp_contact_company>juno idp_contact_email>juno idp_contact_name>juno
      idp_contact_surname>juno idp_contact_telephone>juno idp_contact_type>juno idp_ecp_url>ocata<pike
      idp_entity_id>juno idp_id>ocata<pike idp_lang>juno idp_metadata_path>juno idp_organization_display_name>juno
      idp_organization_name>juno idp_organization_url>juno idp_password>ocata<pike idp_remote_ids>ocata<pike
      idp_sso_endpoint>juno idp_username>ocata<pike infer_roles:bool>mitaka<train insecure_debug:bool>mitaka
      issuer_attribute>liberty key_repository>kilo key_size:int<train keyfile list_limit:int>icehouse
      mapping_group_domain_name>ocata<pike mapping_group_name>ocata<pike mapping_remote_type>ocata<pike
      mapping_user_name>ocata<pike max_active_keys:int>kilo max_compare_and_set_retry:int<juno max_param_size:int
      max_password_length:int max_project_tree_depth:int>kilo max_redelegation_count:int>kilo
      max_request_body_size:int<kilo max_token_size:int member_role_id<stein member_role_name<stein
      memcache_dead_retry:int>juno<mitaka memcache_pool_connection_get_timeout:int>juno<mitaka
      memcache_pool_maxsize:int>juno<mitaka memcache_pool_unused_timeout:int>juno<mitaka memcache_servers>juno<mitaka
      memcache_socket_timeout:int>juno<mitaka methods oauth1>kilo onready<juno page_size:int password>icehouse
      pool_connection_get_timeout:int>juno<2024.1 pool_connection_lifetime:int>juno pool_connection_timeout:int>juno
      pool_maxsize:int>juno<2024.1 pool_retry_delay:float>juno pool_retry_max:int>juno pool_size:int>juno
      pool_unused_timeout:int>juno<2024.1 prohibited_implied_role>mitaka
      project_additional_attribute_mapping>juno<mitaka project_allow_create:bool>juno<mitaka
      project_allow_delete:bool>juno<mitaka project_allow_update:bool>juno<mitaka project_attribute_ignore>juno<mitaka
      project_desc_attribute>juno<mitaka project_domain_id_attribute>juno<mitaka project_enabled_attribute>juno<mitaka
      project_enabled_emulation:bool>juno<mitaka project_enabled_emulation_dn>juno<mitaka project_filter>juno<mitaka
      project_id_attribute>juno<mitaka project_member_attribute>juno<mitaka project_name_attribute>juno<mitaka
      project_name_url_safe:off|new|strict>mitaka project_objectclass>juno<mitaka project_tree_dn>juno<mitaka
      protocol>liberty protocol_id>ocata<pike provider proxies<mitaka public_bind_host>icehouse<2024.1 public_endpoint
      public_port<2024.1 public_workers:int>juno<newton query_scope relay_state_prefix>kilo remote_id_attribute>kilo
      request_token_duration:int return_all_endpoints_if_no_filter:bool revocation_cache_time:int
      revoke_by_id:bool>icehouse role_additional_attribute_mapping<mitaka role_allow_create:bool<mitaka
      role_allow_delete:bool<mitaka role_allow_update:bool<mitaka role_attribute_ignore<mitaka role_filter<mitaka
      role_id_attribute<mitaka role_member_attribute<mitaka role_name_attribute<mitaka role_objectclass<mitaka
      role_tree_dn<mitaka secure_proxy_ssl_header>kilo<stein servers<pike socket_timeout:int>juno<2024.1
      sso_callback_template>kilo strict_password_check:bool>juno suffix tcp_keepalive:bool>icehouse<newton
      tcp_keepidle:int>icehouse<newton template_file<2025.1 tenant_additional_attribute_mapping<mitaka
      tenant_allow_create:bool<mitaka tenant_allow_delete:bool<mitaka tenant_allow_update:bool<mitaka
      tenant_attribute_ignore<mitaka tenant_desc_attribute<mitaka tenant_domain_id_attribute<mitaka
      tenant_enabled_attribute<mitaka tenant_enabled_emulation:bool<mitaka tenant_enabled_emulation_dn<mitaka
      tenant_filter<mitaka tenant_id_attribute<mitaka tenant_member_attribute<mitaka tenant_name_attribute<mitaka
      tenant_objectclass<mitaka tenant_tree_dn<mitaka tls_cacertdir tls_cacertfile tls_req_cert token token_format<kilo
      trusted_dashboard>kilo trusted_issuer>liberty url use_auth_pool:bool>juno use_dumb_member:bool<ocata
      use_key_mangler:bool<juno use_pool:bool>juno use_tls:bool user user_additional_attribute_mapping
      user_allow_create:bool<ocata user_allow_delete:bool<ocata user_allow_update:bool<ocata user_attribute_ignore
      user_default_project_id_attribute user_description_attribute>mitaka user_enabled_attribute user_enabled_default
      user_enabled_emulation:bool user_enabled_emulation_dn user_enabled_emulation_use_group_config:bool>mitaka
      user_enabled_invert:bool>juno user_enabled_mask:int user_filter user_id_attribute user_mail_attribute
      user_name_attribute user_objectclass user_pass_attribute user_tree_dn userid<icehouse valid_days:int<train
      wsgi_keep_alive:bool>liberty<newton xmlsec1_binary>juno
    access_rules_config: >-
      cache_time:int>stein<train caching:bool>stein<train driver>stein<train permissive:bool>stein<train
      rules_file>stein<train
    api: response_validation:error|warn|ignore>2026.1
    application_credential: cache_time:int>queens caching:bool>queens driver>queens user_limit:int>queens
    assignment: >-
      cache_time=resource/cache_time>kilo caching=resource/caching>kilo driver>newton
      list_limit=resource/list_limit>kilo prohibited_implied_role>newton
    auth: >-
      application_credential>queens external>newton mapped>ocata methods>newton oauth1>newton password>newton
      token>newton
    catalog: >-
      cache_time:int>newton caching:bool>newton driver>newton list_limit:int>newton template_file>newton<2025.1
    credential: >-
      auth_ttl:int>ussuri cache_time:int>train caching:bool>train driver>newton key_repository>newton provider>newton
      user_limit:int>victoria
    database: >-
      backend<juno connection<juno connection_debug:int<juno connection_trace:bool<juno
      db_inc_retry_interval:bool>icehouse<juno db_max_retries:int>icehouse<juno db_max_retry_interval:int>icehouse<juno
      db_retry_interval:int>icehouse<juno idle_timeout:int<juno max_overflow:int<juno max_pool_size:int<juno
      max_retries:int<juno min_pool_size:int<juno mysql_sql_mode>icehouse<juno pool_timeout:int<juno
      reconnect_interval=retry_interval<juno retry_interval:int<juno slave_connection<icehouse
      sql_connection=connection<juno sql_idle_timeout=idle_timeout<juno sql_max_pool_size=max_pool_size<juno
      sql_max_retries=max_retries<juno sql_min_pool_size=min_pool_size<juno sqlalchemy_max_overflow=max_overflow<juno
      sqlalchemy_pool_timeout=pool_timeout<juno sqlite_db>icehouse<juno sqlite_synchronous:bool>icehouse<juno
      use_db_reconnect:bool>icehouse<juno use_tpool:bool<icehouse
    default: >-
      admin_bind_host=eventlet_server/admin_bind_host>kilo<2024.1 admin_endpoint>newton<train
      admin_port=eventlet_server/admin_port>kilo<2024.1 admin_token>newton admin_workers=admin_workers>kilo<newton
      allowed_rpc_exception_modules<icehouse amqp_auto_delete:bool<icehouse amqp_durable_queues:bool<icehouse
      backdoor_port<liberty bind_host=eventlet_server/public_bind_host>icehouse<2024.1 control_exchange<icehouse
      crypt_strength:int>newton<stein db_backend=database/backend<juno dbapi_use_tpool=database/use_tpool<icehouse
      debug:bool<kilo default_log_levels<kilo default_notification_level<icehouse default_publisher_id
      disable_process_locking:bool<juno domain_id_immutable:bool>newton<ocata fake_rabbit:bool<icehouse
      fatal_deprecations:bool<liberty insecure_debug:bool>newton instance_format<kilo instance_uuid_format<kilo
      keystone_ec2_cafile>icehouse<juno keystone_ec2_certfile>icehouse<juno keystone_ec2_insecure:bool>icehouse<juno
      keystone_ec2_keyfile>icehouse<juno keystone_ec2_url>icehouse<juno kombu_ssl_ca_certs<icehouse
      kombu_ssl_certfile<icehouse kombu_ssl_keyfile<icehouse kombu_ssl_version<icehouse list_limit:int>newton
      lock_path<juno log_config=log_config_append<kilo log_config_append>icehouse<kilo log_date_format<kilo log_dir<kilo
      log_file<kilo log_format<kilo logdir=log_dir<kilo logfile=log_file<kilo logging_context_format_string<kilo
      logging_debug_format_suffix<kilo logging_default_format_string<kilo logging_exception_prefix<kilo
      matchmaker_heartbeat_freq:int<icehouse matchmaker_heartbeat_ttl:int<icehouse
      matchmaker_ringfile=matchmaker_ring/ringfile<icehouse max_db_limit:int>2025.1 max_param_size:int>newton
      max_project_tree_depth:int>newton max_token_size:int>newton member_role_id>newton<stein
      member_role_name>newton<stein notification_driver<icehouse notification_format>kilo notification_opt_out>mitaka
      notification_topics<icehouse policy_default_rule<kilo policy_file<kilo
      public_bind_host=eventlet_server/public_bind_host>kilo<2024.1 public_endpoint>newton
      public_port=eventlet_server/public_port>kilo<2024.1 public_workers=public_workers>kilo<newton
      publish_errors:bool<kilo pydev_debug_host<2024.1 pydev_debug_port<2024.1 qpid_heartbeat:int<icehouse
      qpid_hostname<icehouse qpid_hosts<icehouse qpid_password<icehouse qpid_port:int<icehouse qpid_protocol<icehouse
      qpid_sasl_mechanisms<icehouse qpid_tcp_nodelay:bool<icehouse qpid_username<icehouse
      rabbit_durable_queues=amqp_durable_queues<icehouse rabbit_ha_queues:bool<icehouse rabbit_host<icehouse
      rabbit_hosts<icehouse rabbit_max_retries:int<icehouse rabbit_password<icehouse rabbit_port:int<icehouse
      rabbit_retry_backoff:int<icehouse rabbit_retry_interval:int<icehouse rabbit_use_ssl:bool<icehouse
      rabbit_userid<icehouse rabbit_virtual_host<icehouse rpc_backend<icehouse rpc_cast_timeout:int<icehouse
      rpc_conn_pool_size:int<icehouse rpc_response_timeout:int<icehouse rpc_thread_pool_size:int<icehouse
      rpc_zmq_bind_address<icehouse rpc_zmq_contexts:int<icehouse rpc_zmq_host<icehouse rpc_zmq_ipc_dir<icehouse
      rpc_zmq_matchmaker<icehouse rpc_zmq_port:int<icehouse rpc_zmq_topic_backlog:int<icehouse
      secure_proxy_ssl_header>newton<stein sql_connection=database/connection<juno
      sql_connection_debug=database/connection_debug<juno sql_connection_trace=database/connection_trace<juno
      sql_idle_timeout=database/idle_timeout<juno sql_max_overflow=database/max_overflow<juno
      sql_max_pool_size=database/max_pool_size<juno sql_max_retries=database/max_retries<juno
      sql_min_pool_size=database/min_pool_size<juno sql_retry_interval=database/retry_interval<juno
      sqlite_db=database/sqlite_db<juno sqlite_synchronous=database/sqlite_synchronous<juno standard_threads:bool<2024.1
      strict_password_check:bool>newton syslog_log_facility<kilo tcp_keepalive=tcp_keepalive>kilo<newton
      tcp_keepidle=tcp_keepidle>kilo<newton use_stderr:bool<kilo use_syslog:bool<kilo
      use_syslog_rfc_format:bool>icehouse<kilo verbose:bool<kilo
    domain_config: >-
      additional_sensitive_options>2024.2 additional_whitelisted_options>2024.2 cache_time:int>newton
      caching:bool>newton driver>newton
    endpoint_filter: driver>newton return_all_endpoints_if_no_filter:bool>newton
    endpoint_policy: driver>newton enabled:bool>newton<ocata
    eventlet_server: >-
      admin_bind_host>newton<2024.1 admin_port:port>newton<2024.1 public_bind_host>newton<2024.1
      public_port:port>newton<2024.1
    federation: >-
      assertion_prefix>newton attribute_mapping_default_schema_version>2024.1 caching:bool>newton
      default_authorization_ttl:int>ussuri driver>newton federated_domain_name>newton remote_id_attribute>newton
      sso_callback_template>newton trusted_dashboard>newton
    fernet_receipts: key_repository>stein max_active_keys:int>stein
    fernet_tokens: key_repository>newton max_active_keys:int>newton
    identity: >-
      cache_time:int>newton caching:bool>newton default_domain_id>newton domain_config_dir>newton
      domain_configurations_from_database:bool>newton domain_specific_drivers_enabled:bool>newton driver>newton
      list_limit:int>newton max_password_length:int>newton
      password_hash_algorithm:bcrypt|bcrypt_sha256|pbkdf2_sha512|scrypt>pike password_hash_rounds:int>pike
      rolling_upgrade_password_hash_compat:bool>pike<queens salt_bytesize:int>pike scrypt_block_size:int>pike
      scrypt_parallelism:int>pike
    identity_mapping: backward_compatible_ids:bool>newton driver>newton generator>newton
    jwt_tokens: jws_private_key_repository>stein jws_public_key_repository>stein
    matchmaker_redis: host<icehouse password<icehouse port:int<icehouse
    matchmaker_ring: ringfile<icehouse
    memcache: >-
      dead_retry:int>newton<2024.1 pool_connection_get_timeout:int>newton<2024.1 pool_maxsize:int>newton<2024.1
      pool_unused_timeout:int>newton<2024.1 servers>newton<pike socket_timeout:int>newton<2024.1
    oauth1: access_token_duration:int>newton driver>newton request_token_duration:int>newton
    oauth2: oauth2_authn_methods>2023.1 oauth2_cert_dn_mapping_id>2023.1
    os_inherit: enabled:bool>newton<ocata
    paste_deploy: config_file<rocky
    policy: driver>newton list_limit:int>newton
    receipt: >-
      cache_on_issue:bool>stein cache_time:int>stein caching:bool>stein expiration:int>stein provider>stein
    resource: >-
      admin_project_domain_name>newton admin_project_name>newton cache_time:int>newton caching:bool>newton
      domain_name_url_safe:off|new|strict>newton driver>newton list_limit:int>newton
      project_name_url_safe:off|new|strict>newton
    revoke: >-
      cache_time:int>newton caching:bool>newton driver>newton expiration_buffer:int>newton
    role: cache_time:int>newton caching:bool>newton driver>newton list_limit:int>newton
    rpc_notifier2: topics<icehouse
    secure_messages: >-
      enabled:bool<icehouse encrypt:bool<icehouse enforced:bool<icehouse kds_endpoint<icehouse secret_key<icehouse
      secret_keys_file<icehouse
    security_compliance: >-
      change_password_upon_first_use:bool>ocata disable_user_account_days_inactive:int>newton
      invalid_password_hash_function>2025.2 invalid_password_hash_max_chars:int>2025.2
      invalid_password_hash_secret_key>2025.2 lockout_duration:int>newton lockout_failure_attempts:int>newton
      minimum_password_age:int>newton password_expires_days:int>newton password_expires_ignore_user_ids>newton<pike
      password_regex>newton password_regex_description>newton report_invalid_password_hash>2025.2
      unique_last_password_count:int>newton
    shadow_users: driver>newton
    signing: >-
      ca_certs>newton<train ca_key>newton<train cert_subject>newton<train certfile>newton<train
      key_size:int>newton<train keyfile>newton<train valid_days:int>newton<train
    ssl: >-
      ca_certs=ca_certs>kilo<newton ca_file<icehouse cert_file<icehouse cert_required=cert_required>kilo<newton
      certfile=certfile>kilo<newton enable=enable>kilo<newton key_file<icehouse keyfile=keyfile>kilo<newton
    token: >-
      allow_expired_window:int>ocata allow_rescope_scoped_token:bool>newton bind>newton<rocky cache_on_issue:bool>newton
      cache_time:int>newton caching:bool>newton driver>newton<rocky enforce_token_bind>newton<rocky
      expiration:int>newton hash_algorithm>newton<ocata infer_roles:bool>newton<train provider>newton
      revocation_cache_time=revoke/cache_time>kilo revoke_by_id:bool>newton
    tokenless_auth: issuer_attribute>newton protocol>newton trusted_issuer>newton
    totp: included_previous_windows:int>train
    trust: >-
      allow_redelegation:bool>newton driver>newton enabled:bool>newton<rocky max_redelegation_count:int>newton
    unified_limit: >-
      cache_time:int>queens caching:bool>queens driver>queens enforcement_model:flat|strict_two_level>rocky
      list_limit:int>queens
    wsgi: debug_middleware:bool>rocky
    ldap kvs sql saml: '*'
