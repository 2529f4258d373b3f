# Options of Glance, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      await_child:int backlog:int>icehouse bind_host>icehouse bind_port:int>icehouse ca_file>icehouse<ussuri
      capture_output:bool cert_file>icehouse<ussuri daemon:bool>juno engine_mode>kilo eventlet_executor_pool_size>kilo
      eventlet_hub>icehouse<kilo http_keepalive:bool>kilo image_cache_sqlite_db image_import_plugins>queens
      key_file>icehouse<ussuri max_header_line:int>icehouse max_workers:int>kilo
      os_region_name=cinder_os_region_name>mitaka output_format>rocky pid_file respawn:bool restore>rocky
      server<icehouse tcp_keepidle:int>icehouse vmware_api_insecure=vmware_insecure>mitaka wakeup_time:int>juno
      workers:int>icehouse
    backend_defaults: >-
      cinder_api_insecure:bool>2025.2 cinder_ca_certificates_file>2025.2 cinder_catalog_info>2025.2
      cinder_do_extend_attached:bool>2025.2 cinder_endpoint_template>2025.2 cinder_enforce_multipath:bool>2025.2
      cinder_http_retries:int>2025.2 cinder_mount_point_base>2025.2 cinder_os_region_name>2025.2
      cinder_state_transition_timeout:int>2025.2 cinder_store_application_credential_id>2026.1
      cinder_store_application_credential_secret>2026.1 cinder_store_auth_address>2025.2 cinder_store_password>2025.2
      cinder_store_project_domain_name>2025.2 cinder_store_project_name>2025.2 cinder_store_user_domain_name>2025.2
      cinder_store_user_name>2025.2 cinder_use_multipath:bool>2025.2 cinder_volume_type>2025.2
      filesystem_store_chunk_size:int>2025.2 filesystem_store_datadir>2025.2 filesystem_store_datadirs>2025.2
      filesystem_store_file_perm:int>2025.2 filesystem_store_metadata_file>2025.2
      filesystem_store_thread_pool_size:int>2026.1 filesystem_store_threadpool_threshold:int>2026.1
      filesystem_store_timeout:int>2026.1 filesystem_thin_provisioning:bool>2025.2 http_proxy_information>2025.2
      https_ca_certificates_file>2025.2 https_insecure:bool>2025.2 os_region_name=cinder_os_region_name>2025.2
      rados_connect_timeout:int>2025.2 rbd_store_ceph_conf>2025.2 rbd_store_chunk_size:int>2025.2 rbd_store_pool>2025.2
      rbd_store_user>2025.2 rbd_thin_provisioning:bool>2025.2 rootwrap_config>2025.2 s3_store_access_key>2025.2
      s3_store_bucket>2025.2 s3_store_bucket_url_format>2025.2 s3_store_cacert>2025.2
      s3_store_create_bucket_on_put:bool>2025.2 s3_store_enable_data_integrity_protection:bool>2026.1
      s3_store_host>2025.2 s3_store_large_object_chunk_size:int>2025.2 s3_store_large_object_size:int>2025.2
      s3_store_region_name>2025.2 s3_store_request_checksum_calculation:when_required|when_supported>2026.1
      s3_store_response_checksum_validation:when_required|when_supported>2026.1 s3_store_secret_key>2025.2
      s3_store_thread_pools:int>2025.2 swift_buffer_on_upload:bool>2025.2 swift_store_admin_tenants>2025.2
      swift_store_auth_insecure:bool>2025.2 swift_store_cacert>2025.2 swift_store_container>2025.2
      swift_store_create_container_on_put:bool>2025.2 swift_store_endpoint>2025.2
      swift_store_endpoint_type:publicURL|adminURL|internalURL>2025.2 swift_store_expire_soon_interval:int>2025.2
      swift_store_large_object_chunk_size:int>2025.2 swift_store_large_object_size:int>2025.2
      swift_store_multi_tenant:bool>2025.2 swift_store_multiple_containers_seed:int>2025.2 swift_store_region>2025.2
      swift_store_retry_get_count:int>2025.2 swift_store_service_type>2025.2 swift_store_ssl_compression:bool>2025.2
      swift_store_use_trusts:bool>2025.2 swift_upload_buffer_dir>2026.1 vmware_api_insecure=vmware_insecure>2025.2
      vmware_api_retry_count:int>2025.2 vmware_ca_file>2025.2 vmware_datastores>2025.2 vmware_insecure:bool>2025.2
      vmware_server_host>2025.2 vmware_server_password>2025.2 vmware_server_username>2025.2
      vmware_store_image_dir>2025.2 vmware_task_poll_interval:int>2025.2
    database: >-
      backend>icehouse<juno connection>icehouse<juno connection_debug:int>icehouse<juno
      connection_trace:bool>icehouse<juno db_inc_retry_interval:bool>icehouse<juno db_max_retries:int>icehouse<juno
      db_max_retry_interval:int>icehouse<juno db_retry_interval:int>icehouse<juno idle_timeout:int>icehouse<juno
      max_overflow:int>icehouse<juno max_pool_size:int>icehouse<juno max_retries:int>icehouse<juno
      min_pool_size:int>icehouse<juno mysql_sql_mode>icehouse<juno pool_timeout:int>icehouse<juno
      reconnect_interval=retry_interval>icehouse<juno retry_interval:int>icehouse<juno
      sql_connection=connection>icehouse<juno sql_idle_timeout=idle_timeout>icehouse<juno
      sql_max_pool_size=max_pool_size>icehouse<juno sql_max_retries=max_retries>icehouse<juno
      sql_min_pool_size=min_pool_size>icehouse<juno sqlalchemy_max_overflow=max_overflow>icehouse<juno
      sqlalchemy_pool_timeout=pool_timeout>icehouse<juno sqlite_db>icehouse<juno sqlite_synchronous:bool>icehouse<juno
      use_db_reconnect:bool>icehouse<juno
    default: >-
      admin_password<victoria admin_role<wallaby admin_tenant_name<victoria admin_user<victoria
      allow_additional_image_properties:bool<2024.2 allow_anonymous_access:bool allowed_rpc_exception_modules<victoria
      api_limit_max:int args>kilo auth_region<victoria auth_strategy<victoria auth_url<victoria
      available_plugins>kilo<pike await_child:int>icehouse backdoor_port<liberty backlog:int bind_host bind_port
      ca_file<ussuri cache_prefetcher_interval:float>train<zed capture_output:bool>icehouse cert_file<ussuri
      chunksize:int>kilo cinder_api_insecure:bool<juno cinder_ca_certificates_file<juno cinder_catalog_info<juno
      cinder_endpoint_template<juno cinder_http_retries:int<juno cleanup_scrubber:bool<liberty
      cleanup_scrubber_time:int<liberty client_socket_timeout:int>liberty command>kilo
      container_formats=image_format/container_formats daemon:bool data_api<victoria db_auto_create:bool<icehouse
      db_backend=database/backend>icehouse<juno db_enforce_mysql_charset:bool>icehouse<kilo debug:bool<kilo
      default_log_levels<kilo default_notification_level<icehouse default_publisher_id default_store<juno
      default_swift_reference>juno delayed_delete:bool digest_algorithm>kilo disable_process_locking:bool<kilo
      disabled_notifications>kilo disk_formats=image_format/disk_formats do_secure_hash:bool>2024.2 dontreplicate>kilo
      enable_image_import:bool>pike<rocky enable_v1_api:bool<rocky enable_v1_registry:bool>icehouse<victoria
      enable_v2_api:bool<victoria enable_v2_registry:bool>icehouse<victoria enable_v3_api:bool>liberty<mitaka
      enabled_backends>rocky enabled_import_methods>queens enforce_secure_rbac:bool>wallaby<2023.1 eventlet_hub<icehouse
      fatal_deprecations:bool<kilo filesystem_store_datadir<juno filesystem_store_datadirs>icehouse<juno
      filesystem_store_metadata_file<juno hashing_algorithm>rocky host>kilo<liberty http_keepalive:bool>liberty
      http_retries:int>2024.2 http_timeout:int>kilo<liberty image_cache_dir image_cache_driver image_cache_max_size:int
      image_cache_sqlite_db image_cache_stall_time:int image_location_quota:int>icehouse image_member_quota:int>icehouse
      image_property_quota:int>icehouse image_size_cap:int image_tag_quota:int>icehouse instance_format<kilo
      instance_uuid_format<kilo key_file<ussuri known_stores<juno limit_param_default:int
      list_notifier_drivers=notification_driver<havana listener_workers:int>kilo<liberty load_enabled:bool>kilo<pike
      location_strategy>icehouse<2024.2 lock_path<kilo log_config=log_config_append<kilo log_config_append>icehouse<kilo
      log_date_format<kilo log_dir<kilo log_file<kilo log_format<kilo logdir=log_dir<kilo logfile=log_file<kilo
      logfile_mode<havana logging_context_format_string<kilo logging_debug_format_suffix<kilo
      logging_default_format_string<kilo logging_exception_prefix<kilo mastertoken>kilo<victoria
      max_header_line:int>liberty max_request_id_length:int>liberty metadata_encryption_key metadata_source_path>juno
      metaonly:bool>kilo mongodb_store_db<juno mongodb_store_uri<juno node_staging_uri>pike notification_driver<icehouse
      notification_topics<icehouse notifier_strategy<juno os_auth_url=service_credentials/os_auth_url>kilo<liberty
      os_password=service_credentials/os_password>kilo<liberty os_region_name=service_credentials/os_region_name<liberty
      os_tenant_id=service_credentials/os_tenant_id>kilo<liberty
      os_tenant_name=service_credentials/os_tenant_name>kilo<liberty
      os_username=service_credentials/os_username>kilo<liberty owner_is_tenant:bool pid_file>icehouse
      pipe_handle>stein<2025.1 policy_default_rule<kilo policy_file<kilo property_protection_file
      property_protection_rule_format>icehouse public_endpoint>kilo publish_errors:bool<kilo pydev_worker_debug_host
      pydev_worker_debug_port python_interpreter>victoria<zed qpid_heartbeat:int<icehouse qpid_hostname<icehouse
      qpid_notification_exchange<icehouse qpid_notification_topic<icehouse qpid_password<icehouse qpid_port<icehouse
      qpid_protocol<icehouse qpid_reconnect_interval:int<icehouse qpid_reconnect_interval_max:int<icehouse
      qpid_reconnect_interval_min:int<icehouse qpid_reconnect_limit:int<icehouse qpid_reconnect_timeout:int<icehouse
      qpid_sasl_mechanisms<icehouse qpid_tcp_nodelay:bool<icehouse qpid_username<icehouse
      rabbit_durable_queues:bool<icehouse rabbit_host<icehouse rabbit_max_retries:int<icehouse
      rabbit_notification_exchange<icehouse rabbit_notification_topic<icehouse rabbit_password<icehouse
      rabbit_port:int<icehouse rabbit_retry_backoff<icehouse rabbit_retry_max_backoff<icehouse
      rabbit_use_ssl:bool<icehouse rabbit_userid<icehouse rabbit_virtual_host<icehouse rbd_store_ceph_conf<juno
      rbd_store_chunk_size:int<juno rbd_store_pool<juno rbd_store_user<juno registry_client_ca_file<victoria
      registry_client_cert_file<victoria registry_client_insecure:bool<victoria registry_client_key_file<victoria
      registry_client_protocol<victoria registry_client_timeout:int<victoria registry_host<victoria
      registry_port<victoria respawn:bool>icehouse restore>stein s3_store_access_key<juno s3_store_bucket<juno
      s3_store_bucket_url_format<juno s3_store_create_bucket_on_put:bool<juno s3_store_host<juno
      s3_store_object_buffer_dir<juno s3_store_secret_key<juno scrub_pool_size:int>liberty scrub_time:int
      scrubber_datadir<liberty secure_proxy_ssl_header>newton<zed send_identity_headers:bool<victoria
      sheepdog_store_address<kilo sheepdog_store_chunk_size:int<kilo sheepdog_store_port<kilo show_image_direct_url:bool
      show_multiple_locations:bool slavetoken>kilo<victoria sourcetoken>pike sql_connection=database/connection<juno
      sql_connection_debug=database/connection_debug>icehouse<juno
      sql_connection_trace=database/connection_trace>icehouse<juno sql_idle_timeout=database/idle_timeout<juno
      sql_max_overflow=database/max_overflow>icehouse<juno sql_max_pool_size=database/max_pool_size>icehouse<juno
      sql_max_retries=database/max_retries<juno sql_min_pool_size=database/min_pool_size>icehouse<juno
      sql_retry_interval=database/retry_interval<juno sqlalchemy_debug:bool<icehouse
      sqlite_db=database/sqlite_db>icehouse<juno sqlite_synchronous=database/sqlite_synchronous>icehouse<juno
      swift_enable_snet:bool<juno swift_store_admin_tenants<juno swift_store_auth_address
      swift_store_auth_insecure:bool<juno swift_store_auth_version<juno swift_store_config_file>juno
      swift_store_container<juno swift_store_create_container_on_put:bool<juno swift_store_endpoint_type<juno
      swift_store_key swift_store_large_object_chunk_size:int<juno swift_store_large_object_size:int<juno
      swift_store_multi_tenant:bool<juno swift_store_region<juno swift_store_retry_get_count:int>icehouse<juno
      swift_store_service_type<juno swift_store_ssl_compression:bool<juno swift_store_user syslog_log_facility<kilo
      targettoken>pike task_pool_threads:int>victoria<zed task_time_to_live=task/task_time_to_live>icehouse
      tcp_keepidle:int token>kilo use_keystone_limits:bool>xena use_stderr:bool<kilo use_syslog:bool<kilo
      use_syslog_rfc_format:bool>icehouse<kilo use_tpool:bool<icehouse use_user_token:bool<victoria user_storage_quota
      verbose:bool<kilo vmware_api_insecure:bool>icehouse<juno vmware_api_retry_count:int>icehouse<juno
      vmware_datacenter_path>icehouse<juno vmware_datastore_name>icehouse<juno vmware_server_host>icehouse<juno
      vmware_server_password>icehouse<juno vmware_server_username>icehouse<juno vmware_store_image_dir>icehouse<juno
      vmware_task_poll_interval:int>icehouse<juno wakeup_time:int worker_self_reference_url>wallaby workers:int
    elasticsearch: hosts>kilo<liberty
    glance_download_opts: extra_properties>zed<2025.2
    glance_download_properties: extra_properties>zed
    glance_store: >-
      cinder_api_insecure:bool>juno cinder_ca_certificates_file>juno cinder_catalog_info>juno
      cinder_do_extend_attached:bool>2023.1 cinder_endpoint_template>juno cinder_enforce_multipath:bool>ussuri
      cinder_http_retries:int>juno cinder_mount_point_base>ussuri cinder_os_region_name>mitaka
      cinder_state_transition_timeout:int>mitaka cinder_store_application_credential_id>2026.1
      cinder_store_application_credential_secret>2026.1 cinder_store_auth_address>mitaka cinder_store_password>mitaka
      cinder_store_project_domain_name>xena cinder_store_project_name>mitaka cinder_store_user_domain_name>xena
      cinder_store_user_name>mitaka cinder_use_multipath:bool>ussuri cinder_volume_type>ocata default_backend>rocky
      default_store>juno default_swift_reference>juno filesystem_store_chunk_size:int>stein
      filesystem_store_datadir>juno filesystem_store_datadirs>juno filesystem_store_file_perm:int>kilo
      filesystem_store_metadata_file>juno filesystem_store_thread_pool_size:int>2026.1
      filesystem_store_threadpool_threshold:int>2026.1 filesystem_store_timeout:int>2026.1
      filesystem_thin_provisioning:bool>victoria http_proxy_information>mitaka https_ca_certificates_file>mitaka
      https_insecure:bool>mitaka mongodb_store_db>juno<mitaka mongodb_store_uri>juno<mitaka
      os_region_name=cinder_os_region_name>juno rados_connect_timeout:int>liberty rbd_store_ceph_conf>juno
      rbd_store_chunk_size:int>juno rbd_store_pool>juno rbd_store_user>juno rbd_thin_provisioning:bool>victoria
      rootwrap_config>mitaka s3_store_access_key>juno s3_store_bucket>juno s3_store_bucket_url_format>juno
      s3_store_cacert>2025.1 s3_store_create_bucket_on_put:bool>juno
      s3_store_enable_data_integrity_protection:bool>2026.1 s3_store_enable_proxy:bool>liberty<newton s3_store_host>juno
      s3_store_large_object_chunk_size:int>kilo s3_store_large_object_size:int>kilo
      s3_store_object_buffer_dir>juno<newton s3_store_proxy_host>liberty<newton s3_store_proxy_password>liberty<newton
      s3_store_proxy_port:int>liberty<newton s3_store_proxy_user>liberty<newton s3_store_region_name>2023.1
      s3_store_request_checksum_calculation:when_required|when_supported>2026.1
      s3_store_response_checksum_validation:when_required|when_supported>2026.1 s3_store_secret_key>juno
      s3_store_thread_pools:int>kilo sheepdog_store_address>kilo<ussuri sheepdog_store_chunk_size:int>kilo<ussuri
      sheepdog_store_port>kilo<ussuri store_capabilities_update_min_interval:int>kilo<train store_description>rocky
      stores>juno swift_buffer_on_upload:bool>queens swift_enable_snet:bool>juno<kilo swift_store_admin_tenants>juno
      swift_store_application_credential_id>2026.1 swift_store_application_credential_secret>2026.1
      swift_store_auth_address>juno swift_store_auth_insecure:bool>juno swift_store_auth_version>juno
      swift_store_cacert>kilo swift_store_config_file>juno swift_store_container>juno
      swift_store_create_container_on_put:bool>juno swift_store_endpoint>kilo swift_store_endpoint_type>juno
      swift_store_expire_soon_interval:int>mitaka swift_store_key>juno swift_store_large_object_chunk_size:int>juno
      swift_store_large_object_size:int>juno swift_store_multi_tenant:bool>juno
      swift_store_multiple_containers_seed:int>kilo swift_store_project_id>2026.1 swift_store_project_name>2026.1
      swift_store_region>juno swift_store_retry_get_count:int>juno swift_store_service_type>juno
      swift_store_ssl_compression:bool>juno swift_store_use_trusts:bool>mitaka swift_store_user>juno
      swift_upload_buffer_dir>queens vmware_api_insecure=vmware_insecure>juno vmware_api_retry_count:int>juno
      vmware_ca_file>mitaka vmware_datacenter_path>juno<mitaka vmware_datastore_name>juno<mitaka vmware_datastores>kilo
      vmware_insecure:bool>mitaka vmware_server_host>juno vmware_server_password>juno vmware_server_username>juno
      vmware_store_image_dir>juno vmware_task_poll_interval:int>juno weight:int>2023.2
    image_conversion: output_format:qcow2|raw|vmdk>stein
    image_format: >-
      container_formats>icehouse disk_formats>icehouse gpt_safety_checks_nonfatal>2025.1
      require_image_format_match:bool>2025.1 vmdk_allowed_types>2023.1
    image_import_opts: image_import_plugins>stein
    import_filtering_opts: >-
      allowed_hosts>queens allowed_ports>queens allowed_schemes>queens disallowed_hosts>queens disallowed_ports>queens
      disallowed_schemes>queens
    inject_metadata_properties: ignore_user_roles>queens inject>queens
    keystone_authtoken: timeout:int>pike
    paste_deploy: config_file flavor
    profiler: >-
      enabled:bool>liberty<newton hmac_keys>mitaka<newton trace_sqlalchemy:bool>liberty<newton
    rpc_notifier2: topics<icehouse
    service_credentials: >-
      insecure:bool>kilo<liberty os_auth_url>kilo<liberty os_cacert>kilo<liberty os_endpoint_type>kilo<liberty
      os_password>kilo<liberty os_region_name>kilo<liberty os_tenant_id>kilo<liberty os_tenant_name>kilo<liberty
      os_username>kilo<liberty
    sql: >-
      connection=database/connection>icehouse<juno idle_timeout=database/idle_timeout>icehouse<juno
    store_type_location_strategy: store_type_preference>icehouse<2024.2
    task: >-
      eventlet_executor_pool_size=taskflow_executor/max_workers>juno task_executor>juno task_time_to_live:int>icehouse
      work_dir>kilo
    taskflow_executor: >-
      conversion_format:qcow2|raw|vmdk>kilo engine_mode:serial|parallel>stein max_workers:int>stein
    wsgi: >-
      python_interpreter>victoria secure_proxy_ssl_header>victoria<zed task_pool_threads:int>victoria
