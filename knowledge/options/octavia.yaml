# Options of Octavia, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    amphora_agent: >-
      admin_log_targets>train administrative_log_facility:int>train agent_request_read_timeout:int>ocata
      agent_server_ca>liberty agent_server_cert>liberty agent_server_network_dir>liberty
      agent_server_network_file>mitaka<2024.2 agent_tls_protocol>train amphora_id>liberty amphora_udp_driver>rocky
      disable_local_log_storage:bool>train forward_all_logs:bool>train log_protocol>train log_queue_size:int>train
      log_retry_count:int>train log_retry_interval:int>train logging_template_override>train tenant_log_targets>train
      user_log_facility:int>train
    anchor: password>mitaka<train url>mitaka<train username>mitaka<train
    api_settings: >-
      allow_field_selection:bool>pike allow_filtering:bool>pike allow_pagination:bool>pike
      allow_ping_health_monitors:bool>rocky allow_prometheus_listeners:bool>yoga allow_sorting:bool>pike
      allow_tls_terminated_listeners:bool>pike api_base_uri>pike api_handler>pike<train api_v1_enabled:bool>pike<train
      api_v2_enabled:bool>pike<train auth_strategy>pike bind_host>pike bind_port:port>pike
      default_listener_alpn_protocols>victoria default_listener_ciphers>ussuri default_listener_tls_versions>victoria
      default_pool_alpn_protocols>wallaby default_pool_ciphers>ussuri default_pool_tls_versions>victoria
      default_provider_driver>rocky enabled_provider_drivers>rocky healthcheck_enabled:bool>ussuri
      healthcheck_refresh_interval:int>wallaby minimum_tls_version>victoria pagination_max_limit>pike
      tls_cipher_blacklist=tls_cipher_prohibit_list>victoria tls_cipher_prohibit_list>victoria
      udp_connect_min_interval_health_monitor:int>rocky
    audit: audit_map_file>stein enabled:bool>stein ignore_req_list>stein
    certificates: >-
      barbican_auth>mitaka ca_certificate>liberty ca_certificates_file>ocata ca_private_key>liberty
      ca_private_key_passphrase>liberty cert_generator>liberty cert_manager>liberty cert_validity_time:int>train
      endpoint>ocata endpoint_type>mitaka insecure:bool>ocata region_name>mitaka server_certs_key_passphrase>stein
      service_name>ocata signing_digest>liberty storage_path>liberty
    cinder: >-
      availability_zone>train ca_certificates_file>train endpoint>train endpoint_type>train insecure:bool>train
      region_name>train service_name>train volume_create_max_retries:int>train volume_create_retry_interval:int>train
      volume_create_timeout:int>train volume_size:int>train volume_type>train
    compute: >-
      max_retries:int>victoria retry_backoff:int>victoria retry_interval:int>victoria retry_max:int>victoria
    controller_worker: >-
      amp_active_retries:int>liberty amp_active_wait_sec:int>liberty amp_boot_network_list>newton amp_flavor_id>liberty
      amp_image_id>liberty<victoria amp_image_owner_id>newton amp_image_tag>mitaka amp_network>liberty<pike
      amp_secgroup_list>liberty amp_ssh_access_allowed:bool>mitaka<victoria amp_ssh_key_name>liberty amp_timezone>zed
      amphora_delete_retries:int>victoria amphora_delete_retry_interval:int>victoria amphora_driver>liberty
      cert_generator>liberty<ocata client_ca>liberty compute_driver>liberty db_commit_retry_attempts:int>2024.1
      db_commit_retry_backoff:int>2024.1 db_commit_retry_initial_delay:int>2024.1 db_commit_retry_max:int>2024.1
      distributor_driver>queens event_notifications:bool>zed image_driver>victoria loadbalancer_topology>mitaka
      network_driver>liberty statistics_drivers>victoria user_data_config_drive:bool>mitaka volume_driver>train
      workers:int>pike
    default: >-
      allow_bulk:bool>liberty<pike allow_pagination:bool>liberty<pike allow_sorting:bool>liberty<pike
      api_extensions_path>liberty<pike api_handler>liberty<stein api_paste_config>liberty<pike
      auth_strategy>liberty<stein bind_host>liberty<stein bind_port>liberty<stein host>liberty
      nova_admin_auth_url>liberty<mitaka nova_admin_password>liberty<mitaka nova_admin_tenant_id>liberty<mitaka
      nova_admin_username>liberty<mitaka nova_api_insecure:bool>liberty<mitaka nova_ca_certificates_file>liberty<mitaka
      nova_url>liberty<mitaka octavia_plugins>liberty os_region_name>liberty<mitaka pagination_max_limit>liberty<pike
    driver_agent: >-
      enabled_provider_agents>train get_max_processes:int>train get_request_timeout:int>train get_socket_path>train
      max_process_warning_percent:float>stein provider_agent_shutdown_timeout:int>train stats_max_processes:int>stein
      stats_request_timeout:int>stein stats_socket_path>stein status_max_processes:int>stein
      status_request_timeout:int>stein status_socket_path>stein
    glance: >-
      ca_certificates_file>mitaka endpoint>mitaka endpoint_type>mitaka insecure:bool>mitaka region_name>mitaka
      service_name>mitaka
    haproxy_amphora: >-
      active_connection_max_retries:int>rocky active_connection_retry_interval:int>yoga
      active_connection_rety_interval=active_connection_retry_interval>rocky api_db_commit_retry_attempts:int>victoria
      api_db_commit_retry_backoff:int>victoria api_db_commit_retry_initial_delay:int>victoria
      api_db_commit_retry_max:int>victoria base_cert_dir>liberty base_path>liberty bind_host>liberty bind_port>liberty
      build_active_retries:int>pike build_rate_limit:int>pike build_retry_interval:int>pike client_cert>liberty
      connection_logging:bool>rocky connection_max_retries:int>liberty connection_retry_interval:int>liberty
      default_connection_limit:int>victoria failover_connection_max_retries:int>victoria
      failover_connection_retry_interval:int>victoria haproxy_cert_dir>liberty<mitaka haproxy_cmd>liberty
      haproxy_stick_size>mitaka haproxy_template>liberty key_path>liberty<mitaka lb_network_interface>ocata
      respawn_count:int>liberty respawn_interval:int>liberty rest_request_conn_timeout:float>mitaka
      rest_request_read_timeout:float>mitaka server_ca>liberty timeout_client_data:int>stein
      timeout_member_connect:int>stein timeout_member_data:int>stein timeout_tcp_inspect:int>stein
      use_upstart:bool>mitaka<2024.2 user_group>ocata<rocky user_log_format>train username>liberty<mitaka
    health_manager: >-
      bind_ip>liberty bind_port>liberty controller_ip_port_list>liberty event_streamer_driver>mitaka<train
      failover_threads:int>liberty failover_threshold:int>zed health_check_interval:int>liberty
      health_update_driver>rocky<2024.2 health_update_threads:int>stein heartbeat_interval:int>liberty
      heartbeat_key>liberty heartbeat_timeout:int>liberty sock_rlimit:int>liberty
      stats_update_driver=controller_worker/statistics_drivers>rocky<2024.2 stats_update_threads:int>stein
      status_update_threads:int>liberty<victoria sync_provisioning_status:bool>pike<train
    house_keeping: >-
      amphora_expiry_age:int>liberty cert_expiry_buffer:int>mitaka cert_interval:int>mitaka
      cert_rotate_threads:int>mitaka cleanup_interval:int>liberty load_balancer_expiry_age:int>newton
      spare_amphora_pool_size:int>liberty<xena spare_check_interval:int>liberty<xena
    keepalived_vrrp: >-
      vrrp_advert_int:int>mitaka vrrp_check_interval:int>mitaka vrrp_fail_count:int>mitaka
      vrrp_garp_refresh_count:int>mitaka vrrp_garp_refresh_interval:int>mitaka vrrp_success_count:int>mitaka
    keystone_authtoken_v3: admin_project_domain>liberty<ocata admin_user_domain>liberty<ocata
    networking: >-
      allow_invisible_resource_usage:bool>ussuri allow_vip_network_id:bool>pike allow_vip_port_id:bool>pike
      allow_vip_subnet_id:bool>pike lb_network_name>liberty<pike max_retries:int>liberty port_detach_timeout:int>newton
      reserved_ips>rocky retry_backoff:int>victoria retry_interval:int>liberty retry_max:int>victoria
      valid_vip_networks>pike
    neutron: >-
      ca_certificates_file>mitaka endpoint>mitaka endpoint_type>mitaka insecure:bool>mitaka<2023.2
      region_name>mitaka<2023.2 service_name>mitaka<2023.2
    nova: >-
      anti_affinity_policy>pike availability_zone>pike ca_certificates_file>mitaka enable_anti_affinity:bool>mitaka
      endpoint>mitaka endpoint_type>mitaka insecure:bool>mitaka random_amphora_name_length:int>pike region_name>mitaka
      service_name>mitaka
    oslo_messaging: >-
      event_stream_topic>mitaka<train event_stream_transport_url>queens<train topic>liberty
    quotas: >-
      default_health_monitor_quota:int>ocata default_l7policy_quota:int>victoria default_l7rule_quota:int>victoria
      default_listener_quota:int>ocata default_load_balancer_quota:int>ocata default_member_quota:int>ocata
      default_pool_quota:int>ocata
    task_flow: >-
      disable_revert:bool>pike engine>liberty
      jobboard_backend_driver:etcd_taskflow_driver|redis_taskflow_driver|zookeeper_taskflow_driver>ussuri
      jobboard_backend_hosts>ussuri jobboard_backend_namespace>ussuri jobboard_backend_password>ussuri
      jobboard_backend_port:port>ussuri jobboard_backend_username>2024.1 jobboard_enabled:bool>victoria
      jobboard_etcd_api_path>2025.1 jobboard_etcd_ssl_options>2025.1 jobboard_etcd_timeout:int>2025.1
      jobboard_expiration_time:int>ussuri jobboard_redis_backend_db:int>2025.1 jobboard_redis_backend_ssl_options>ussuri
      jobboard_redis_sentinel>victoria jobboard_redis_sentinel_password>2024.2
      jobboard_redis_sentinel_ssl_options>2024.2 jobboard_redis_sentinel_username>2024.2
      jobboard_save_logbook:bool>ussuri jobboard_zookeeper_ssl_options>ussuri max_workers:int>liberty
      persistence_connection>ussuri
