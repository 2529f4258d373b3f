# What the lists of the services do not say. Both are from the declarations of options in the services and their libraries.

vocabularies:
  # The form of a value in 2025.1, by service/section: `1..9` a range, `ip`, `pairs` (NAME:VALUE), `brackets` (a list in
  # them). `all` are the libraries; `backend` and `store` are sections with names of one's own, and have kinds and words too.
  forms:
    all/cache: >-
      backend_expiration_time:1.. expiration_time:1.. hashclient_retry_attempts:1.. redis_db:0.. retry_attempts:1..
      socket_keepalive_count:0.. socket_keepalive_idle:0.. socket_keepalive_interval:0..
    all/database: connection_debug:0..100
    all/os_brick: wait_mpath_device_attempts:1.. wait_mpath_device_interval:1..
    all/oslo_messaging_rabbit: >-
      kombu_reconnect_delay:0..4.5 kombu_reconnect_splay:0.. rabbit_interval_max:1.. rabbit_retry_backoff:0..
      rabbit_retry_interval:1.. rabbit_transient_queues_ttl:0.. rpc_conn_pool_size:1..
    all/oslo_policy: remote_timeout:0..
    all/privsep: thread_pool_size:1..
    all/profiler_jaeger: process_tags:pairs
    cinder/backend: >-
      backend_native_threads_pool_size:20.. deferred_deletion_delay:int deferred_deletion_purge_interval:int
      driver_ssl_cert_verify:bool driver_use_ssl:bool enable_deferred_deletion:bool enable_unsupported_driver:bool
      enforce_multipath_for_image_xfer:bool image_upload_use_cinder_backend:bool image_upload_use_internal_tenant:bool
      image_volume_cache_enabled:bool image_volume_cache_max_count:int image_volume_cache_max_size_gb:int
      iscsi_iotype:blockio|fileio|auto iscsi_write_cache:on|off iser_port:0..65535 lvm_mirrors:int lvm_share_target:bool
      lvm_suppress_fd_warnings:bool lvm_type:default|thin|auto nas_ssh_port:0..65535 nas_volume_prov_type:thin|thick
      nfs_mount_attempts:int nfs_qcow2_volumes:bool nfs_snapshot_support:bool nfs_sparsed_volumes:bool
      num_iser_scan_tries:int num_shell_tries:int num_volume_device_scan_tries:int nvmeof_conn_info_version:1..2
      nvmet_ns_id:int nvmet_port_id:0..65535 rados_connect_timeout:int rados_connection_interval:int
      rados_connection_retries:int rbd_concurrent_flatten_operations:0.. rbd_exclusive_cinder_pool:bool
      rbd_flatten_volume_from_snapshot:bool rbd_max_clone_depth:int rbd_store_chunk_size:int
      replication_connect_timeout:int replication_device:pairs report_discard_supported:bool
      report_dynamic_total_capacity:bool reserved_percentage:0..100 suppress_requests_ssl_warnings:bool
      target_helper:tgtadm|lioadm|scstadmin|iscsictl|nvmet|spdk-nvmeof|fake target_port:0..65535
      target_protocol:iscsi|iser|nvmet_rdma|nvmet_tcp unique_fqdn_network:bool use_chap_auth:bool
      use_multipath_for_image_xfer:bool volume_clear:none|zero volume_clear_size:..1024 volume_copy_bps_limit:int
    cinder/default: >-
      backend_stats_polling_interval:3.. backup_driver_init_check_interval:5.. backup_driver_stats_polling_interval:10..
      backup_max_operations:0.. backup_mount_attempts:1.. backup_native_threads_pool_size:20.. backup_workers:1..
      glance_num_retries:0.. iser_port:0..65535 nvmeof_conn_info_version:1..2 nvmet_port_id:0..65535
      osapi_volume_listen_port:0..65535 replication_device:pairs reserved_percentage:0..100
      scheduler_driver_init_wait_time:1.. target_port:0..65535 volume_clear_size:..1024
    glance/default: >-
      api_limit_max:1.. backlog:1.. bind_port:0..65535 client_socket_timeout:0.. enabled_import_methods:brackets
      image_cache_max_size:0.. image_cache_stall_time:0.. image_size_cap:1.. limit_param_default:1.. max_header_line:0..
      max_request_id_length:0.. pydev_worker_debug_port:0..65535 scrub_pool_size:1.. scrub_time:0.. tcp_keepidle:1..
      wakeup_time:0.. workers:0..
    glance/glance_download_opts: extra_properties:brackets
    glance/glance_store: >-
      cinder_http_retries:0.. cinder_state_transition_timeout:0.. filesystem_store_chunk_size:1..
      http_proxy_information:pairs rbd_store_chunk_size:1.. swift_store_expire_soon_interval:0..
      swift_store_large_object_chunk_size:1.. swift_store_large_object_size:1..
      swift_store_multiple_containers_seed:0..32 swift_store_retry_get_count:0..
    glance/image_import_opts: image_import_plugins:brackets
    glance/import_filtering_opts: >-
      allowed_hosts:brackets allowed_ports:brackets allowed_schemes:brackets disallowed_hosts:brackets
      disallowed_ports:brackets disallowed_schemes:brackets
    glance/inject_metadata_properties: inject:pairs
    glance/store: >-
      cinder_api_insecure:bool cinder_do_extend_attached:bool cinder_enforce_multipath:bool cinder_http_retries:0..
      cinder_state_transition_timeout:0.. cinder_use_multipath:bool filesystem_store_chunk_size:1..
      filesystem_store_file_perm:int filesystem_thin_provisioning:bool http_proxy_information:pairs https_insecure:bool
      rados_connect_timeout:int rbd_store_chunk_size:1.. rbd_thin_provisioning:bool s3_store_create_bucket_on_put:bool
      s3_store_large_object_chunk_size:int s3_store_large_object_size:int s3_store_thread_pools:int
      swift_buffer_on_upload:bool swift_store_auth_insecure:bool swift_store_create_container_on_put:bool
      swift_store_endpoint_type:publicURL|adminURL|internalURL swift_store_expire_soon_interval:0..
      swift_store_large_object_chunk_size:1.. swift_store_large_object_size:1.. swift_store_multi_tenant:bool
      swift_store_multiple_containers_seed:0..32 swift_store_retry_get_count:0.. swift_store_ssl_compression:bool
      swift_store_use_trusts:bool
    glance/taskflow_executor: max_workers:1..
    glance/wsgi: task_pool_threads:1..
    keystone/default: max_db_limit:0..
    keystone/domain_config: additional_sensitive_options:pairs additional_whitelisted_options:pairs
    keystone/identity: max_password_length:..4096 salt_bytesize:0..96
    keystone/ldap: >-
      auth_pool_connection_lifetime:1.. auth_pool_size:1.. connection_timeout:-1.. debug_level:-1.. page_size:0..
      pool_connection_lifetime:1.. pool_connection_timeout:-1.. pool_retry_max:1.. pool_size:1.. user_enabled_mask:0..
    keystone/oauth1: access_token_duration:0.. request_token_duration:0..
    keystone/receipt: cache_time:0.. expiration:0..86400
    keystone/revoke: expiration_buffer:0..
    keystone/security_compliance: >-
      disable_user_account_days_inactive:1.. lockout_duration:1.. lockout_failure_attempts:1.. minimum_password_age:0..
      password_expires_days:1.. unique_last_password_count:0..
    keystone/token: cache_time:0.. expiration:0..
    keystone/totp: included_previous_windows:0..10
    masakari/default: >-
      duplicate_notification_detection_interval:0.. host_failure_recovery_threads:1.. masakari_api_listen_port:1..65535
    neutron/agent: dscp:0..63 vxlan_udp_port:0..65535
    neutron/default: >-
      agent_down_time:..2147483 api_workers:1.. bind_port:0..65535 bulk_reload_interval:0.. dhcp_agents_per_network:1..
      ha_keepalived_state_change_server_threads:1.. http_retries:0.. metadata_port:0..65535 nova_metadata_port:0..65535
      rpc_resources_processing_step:1.. rpc_state_report_workers:0.. rpc_workers:0..
    neutron/metadata: nova_metadata_port:0..65535
    neutron/ml2: physical_network_mtus:pairs
    neutron/network_log: burst_limit:25.. rate_limit:100..
    neutron/ovn: >-
      fdb_age_threshold:0.. mac_binding_age_threshold:0.. ovn_dhcp4_global_options:pairs ovn_dhcp6_global_options:pairs
      ovsdb_probe_interval:0..
    neutron/ovn_nb_global: fdb_removal_limit:0.. mac_binding_removal_limit:0..
    neutron/ovs: >-
      of_listen_address:ip of_listen_port:0..65535 resource_provider_hypervisors:pairs
      resource_provider_inventory_defaults:pairs resource_provider_packet_processing_inventory_defaults:pairs
    neutron/sriov_nic: resource_provider_hypervisors:pairs resource_provider_inventory_defaults:pairs
    nova/api: >-
      instance_list_cells_batch_fixed_size:100.. max_limit:0.. metadata_cache_expiration:0..
      vendordata_dynamic_connect_timeout:3.. vendordata_dynamic_read_timeout:0..
    nova/api_database: connection_debug:0..100
    nova/cinder: http_retries:0..
    nova/compute: >-
      max_concurrent_disk_ops:0.. max_disk_devices_to_attach:-1.. resource_provider_association_refresh:0..
      sharing_providers_max_uuids_per_request:1.. shutdown_retry_interval:1..
    nova/consoleauth: token_ttl:0..
    nova/default: >-
      arq_binding_timeout:1.. block_device_allocate_retries:0.. block_device_allocate_retries_interval:0..
      cpu_allocation_ratio:0.. default_green_pool_size:100.. disk_allocation_ratio:0.. initial_cpu_allocation_ratio:0..
      initial_disk_allocation_ratio:0.. initial_ram_allocation_ratio:0.. instance_build_timeout:0..
      live_migration_retry_count:0.. max_concurrent_builds:0.. max_concurrent_live_migrations:0..
      max_concurrent_snapshots:0.. maximum_instance_delete_attempts:1.. metadata_listen_port:0..65535
      migrate_max_retries:-1.. network_allocate_retries:0.. osapi_compute_listen_port:0..65535 password_length:0..
      periodic_fuzzy_delay:0.. ram_allocation_ratio:0.. reboot_timeout:0.. reimage_timeout_per_gb:1.. rescue_timeout:0..
      reserved_host_cpus:0.. reserved_host_disk_mb:0.. reserved_host_memory_mb:0.. reserved_huge_pages:pairs
      resize_confirm_window:0.. shutdown_timeout:0.. timeout_nbd:0.. vif_plugging_timeout:0..
    nova/ephemeral_storage_encryption: key_size:1..
    nova/filter_scheduler: >-
      host_subset_size:1.. max_instances_per_host:1.. max_io_ops_per_host:0.. pci_weight_multiplier:0..
      soft_affinity_weight_multiplier:0.. soft_anti_affinity_weight_multiplier:0..
    nova/glance: num_retries:0..
    nova/image_cache: manager_interval:-1.. precache_concurrency:1..
    nova/ironic: api_max_retries:0.. api_retry_interval:0.. serial_console_state_timeout:0..
    nova/libvirt: >-
      device_detach_attempts:1.. device_detach_timeout:1.. file_backed_memory:0.. inject_partition:-2..
      live_migration_completion_timeout:0.. live_migration_downtime:100.. live_migration_downtime_delay:3..
      live_migration_downtime_steps:3.. max_queues:1.. num_memory_encrypted_guests:0.. num_pcie_ports:0..28
      rbd_destroy_volume_retries:0.. rbd_destroy_volume_retry_interval:0.. tb_cache_size:0.. volume_clear_size:0..
    nova/neutron: extension_sync_interval:0.. http_retries:0..
    nova/quota: >-
      cores:-1.. injected_file_content_bytes:-1.. injected_file_path_length:-1.. injected_files:-1.. instances:-1..
      key_pairs:-1.. metadata_items:-1.. ram:-1.. server_group_members:-1.. server_groups:-1..
    nova/remote_debug: port:0..65535
    nova/scheduler: >-
      discover_hosts_in_cells_interval:-1.. max_attempts:1.. max_placement_results:1.. workers:0..
    nova/serial_console: serialproxy_port:0..65535
    nova/spice: html5proxy_port:0..65535
    nova/vnc: novncproxy_port:0..65535
    nova/workarounds: qemu_monitor_announce_self_count:1.. qemu_monitor_announce_self_interval:1..
    nova/wsgi: >-
      client_socket_timeout:0.. default_pool_size:0.. max_header_line:0.. tcp_keepidle:0..
    octavia/amphora_agent: administrative_log_facility:0..7 user_log_facility:0..7
    octavia/api_settings: bind_host:ip bind_port:0..65535
    octavia/controller_worker: workers:1..
    octavia/driver_agent: max_process_warning_percent:0.01..0.99
    octavia/haproxy_amphora: bind_host:ip bind_port:0..65535
    octavia/health_manager: bind_port:0..65535
    octavia/task_flow: >-
      jobboard_backend_port:0..65535 jobboard_etcd_ssl_options:pairs jobboard_redis_backend_db:0..
      jobboard_redis_backend_ssl_options:pairs jobboard_redis_sentinel_ssl_options:pairs
      jobboard_zookeeper_ssl_options:pairs
  # Options of some release that the list of their service lacks, without their sections.
  unlisted:
    all: config_dir config_source ssl_enforce_hostname_verification
    cinder: >-
      allow_inuse_volume_type_modification backend_native_threads_pool_size deferred_deletion_delay
      deferred_deletion_purge_interval enable_deferred_deletion nfs_disk_util rbd_concurrent_flatten_operations
      rbd_exclusive_cinder_pool rbd_keyring_conf report_dynamic_total_capacity spdk_max_queue_depth spdk_rpc_ip
      spdk_rpc_password spdk_rpc_port spdk_rpc_protocol spdk_rpc_username unique_fqdn_network
    glance: cinder_attachment_retry_attempts max_parallel_stores
    keystone: >-
      additional_primary_auth_methods allow_insecure_admin_trust_cross_project_credentials_access
      allow_insecure_application_credential_trust_escalation connection_timeout group_ad_nesting jws_accepted_algorithms
      jws_algorithm randomize_urls
    masakari: notification_delay_max
    neutron: >-
      allow_automatic_vpnagent_failover api_insecure bgp_as bgp_local_interface ca_certificates_file
      client_dns_server_ports cmd default_config_area default_flavor default_l3_flavor enable_detailed_logging
      extension_map frr_vty_socket l3_plugin_list mount_paths per_router_log_files plugin_list quota_router_route
      restart_check_config rootwrap_config router_image router_log_files_in_ha_confs rpc_flavor session_timeout
      shutdown_check_back_off shutdown_check_retries shutdown_check_timeout sqlalchemy_pool_size
      strongswan_config_template supported_extension_aliases timeout_client timeout_connect timeout_http_keep_alive
      timeout_http_request timeout_server upstream_dns_query_timeout upstream_dns_server_ports url_timeout
      vpn_auto_schedule vpn_scheduler_driver
    nova: >-
      action api_retry_count api_url attestation_api_url attestation_auth_blob attestation_auth_timeout
      attestation_insecure_ssl attestation_port attestation_server attestation_server_ca_file auth_blob cache_prefix
      cipher cloud_connector_url cluster_name concurrency_backend conductor_group connection_pool_size
      console_delay_seconds datastore_regex default_format destroy_after_evacuate disable_compute_service_check_for_ffu
      disable_deep_image_inspection disable_fallback_pcpu_query disable_group_policy_check_upcall
      disable_libvirt_livesnapshot disable_native_luksv1 disable_rootwrap enable_consoleauth enable_numa_live_migration
      enable_qemu_monitor_announce_self enabled_mdev_types enabled_vgpu_types ensure_libvirt_rbd_instance_dir_cleanup
      handle_virt_lifecycle_events host_ip host_password host_port host_username html5_proxy_base_url image_tmp_path
      images_address_space_limit images_cpu_time_limit integration_bridge key_size libvirt_disable_apic
      live_migration_monitor_interval maximum_objects never_download_image_if_on_rbd osapi_compute_ext_list
      partition_key pbm_default_policy pbm_enabled pbm_wsdl_location peer_list qemu_monitor_announce_self_count
      qemu_monitor_announce_self_interval quantum_default_tenant_id rbd_volume_local_attach reachable_timeout required
      reserve_disk_resource_for_image_cache serial_console_state_timeout serial_log_dir serial_port_proxy_uri
      serial_port_service_uri server server_ca_file shard skip_cpu_compare_at_startup skip_cpu_compare_on_dest
      skip_hypervisor_version_check_on_lm skip_reserve_in_use_ironic_nodes task_poll_interval
      unified_limits_count_pcpu_as_vcpu use_quantum_default_nets vnc_console_state_timeout
      wait_for_vif_plugged_event_during_hard_reboot weight_multiplier weight_of_unavailable weight_setting
    octavia: >-
      cache_url cert_generator_class cert_manager_class denylist_vip_networks nova_region_name ovn_nb_ca_cert
      ovn_nb_certificate ovn_nb_connection ovn_nb_private_key ovn_sb_ca_cert ovn_sb_certificate ovn_sb_connection
      ovn_sb_private_key ovsdb_connection_timeout ovsdb_probe_interval ovsdb_retry_max_interval
