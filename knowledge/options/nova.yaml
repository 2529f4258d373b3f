# Options of Nova, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      amqp_auto_delete:bool<icehouse amqp_durable_queues:bool<icehouse bandwidth_poll_interval:int<wallaby
      block_device_allocate_retries:int>juno block_device_allocate_retries_interval:int>juno connection>mitaka<xena
      connection_debug:int>mitaka<xena connection_trace:bool>mitaka<xena console_host default_access_ip_network_name
      defer_iptables_apply:bool<ussuri device_addresses>ussuri disable_process_locking:bool<kilo
      fatal_exception_format_errors:bool<ocata host_state_interval:int<icehouse id<pike idle_timeout:int>mitaka<xena
      instance_delete_interval:int instance_usage_audit:bool instance_usage_audit_period instances_path
      live_migration_retry_count:int lock_path<kilo max_concurrent_builds:int>kilo max_hop_count:int<train
      max_instances:int>2024.1 max_overflow:int>mitaka<xena max_pool_size:int>mitaka<xena max_retries:int>mitaka<xena
      maximum_instance_delete_attempts:int mdev_class>xena monkey_patch:bool<rocky monkey_patch_modules<rocky
      mountpoint<pike mysql_sql_mode>mitaka<xena network_allocate_retries:int numa_nodes>rocky
      osapi_compute_unique_server_name_scope>mitaka password_length:int pool_timeout:int>mitaka<xena
      qpid_heartbeat:int<icehouse qpid_hostname<icehouse qpid_hosts<icehouse qpid_password<icehouse
      qpid_port:int<icehouse qpid_protocol<icehouse qpid_sasl_mechanisms<icehouse qpid_tcp_nodelay:bool<icehouse
      qpid_username<icehouse reclaim_instance_interval:int resume_guests_state_on_host_boot:bool
      retry_interval:int>mitaka<xena rootwrap_config scheduler scheduler_instance_sync_interval:int>kilo
      shelved_offload_time:int shelved_poll_interval:int slave_connection>mitaka<xena
      sqlite_synchronous:bool>mitaka<xena sync_power_state_interval:int tempdir vmwareapi_wsdl_loc<icehouse
      volume_usage_poll_interval:int
    api: >-
      allow_instance_snapshots:bool>ocata<rocky auth_strategy:keystone|noauth2>ocata<2025.2 compute_link_prefix>ocata
      config_drive_skip_versions>ocata dhcp_domain>train enable_instance_password:bool>ocata fping_path>ocata<rocky
      glance_link_prefix>ocata hide_server_address_states>ocata<stein instance_list_cells_batch_fixed_size:int>stein
      instance_list_cells_batch_strategy:distributed|fixed>stein instance_list_per_project_cells:bool>rocky
      list_records_by_skipping_down_cells:bool>stein local_metadata_per_cell:bool>stein max_limit:int>ocata
      metadata_cache_expiration:int>ocata neutron_default_project_id>2025.2
      neutron_default_tenant_id=neutron_default_project_id>ocata response_validation:error|warn|ignore>2024.2
      use_forwarded_for:bool>ocata<2024.1 use_neutron_default_nets:bool>ocata
      vendordata_dynamic_connect_timeout:int>ocata vendordata_dynamic_failure_fatal:bool>ocata
      vendordata_dynamic_read_timeout:int>ocata vendordata_dynamic_ssl_certfile>ocata vendordata_dynamic_targets>ocata
      vendordata_jsonfile_path>ocata vendordata_providers>ocata
    barbican: catalog_info>kilo<ocata endpoint_template>kilo<ocata os_region_name>kilo<ocata
    cinder: >-
      api_insecure:bool>juno<kilo ca_certificates_file>juno<kilo catalog_info>juno cross_az_attach:bool>juno
      debug:bool>yoga endpoint_template>juno http_retries:int>juno http_timeout:int>juno<kilo os_region_name>juno
    compute: >-
      consecutive_build_service_disable_threshold:int>pike cpu_dedicated_set>train cpu_shared_set>rocky
      image_type_exclude_list>wallaby live_migration_wait_for_vif_plug:bool>rocky max_concurrent_disk_ops:int>stein
      max_disk_devices_to_attach:int>stein packing_host_numa_cells_allocation_strategy:bool>yoga
      provider_config_location>victoria resource_provider_association_refresh:int>rocky
      sharing_providers_max_uuids_per_request:int>2024.2 shutdown_retry_interval:int>rocky vmdk_allowed_types>2023.1
    conductor: manager<ocata topic<rocky use_local:bool<ocata workers:int
    console: >-
      allowed_origins>ocata ssl_ciphers>ussuri ssl_minimum_version:default|tlsv1_1|tlsv1_2|tlsv1_3>ussuri
    consoleauth: enforce_session_timeout:bool>2024.1 token_ttl:int>ocata
    crypto: >-
      ca_file>newton<rocky ca_path>newton<rocky crl_file>newton<rocky key_file>newton<rocky keys_path>newton<rocky
      project_cert_subject>newton<rocky use_project_ca:bool>newton<rocky user_cert_subject>newton<rocky
    database: >-
      backend<juno connection<juno connection_debug:int<juno connection_trace:bool<juno
      db_inc_retry_interval:bool>icehouse<juno db_max_retries:int>icehouse<juno db_max_retry_interval:int>icehouse<juno
      db_retry_interval:int>icehouse<juno idle_timeout:int<juno max_overflow:int<juno max_pool_size:int<juno
      max_retries:int<juno min_pool_size:int<juno mysql_sql_mode>icehouse<juno pool_timeout:int<juno
      reconnect_interval=retry_interval<juno retry_interval:int<juno slave_connection<juno
      sql_connection=connection<juno sql_idle_timeout=idle_timeout<juno sql_max_pool_size=max_pool_size<juno
      sql_max_retries=max_retries<juno sql_min_pool_size=min_pool_size<juno sqlalchemy_max_overflow=max_overflow<juno
      sqlalchemy_pool_timeout=pool_timeout<juno sqlite_db>icehouse<juno sqlite_synchronous:bool>icehouse<juno
      use_db_reconnect:bool>icehouse<juno use_tpool:bool<icehouse
    default: >-
      admin_auth_token>liberty<mitaka admin_password>liberty<mitaka admin_tenant_name>liberty<mitaka
      admin_url>liberty<mitaka admin_username>liberty<mitaka
      agent_resetnetwork_timeout=xenserver/agent_resetnetwork_timeout<juno agent_timeout=xenserver/agent_timeout<juno
      agent_version_timeout=xenserver/agent_version_timeout<juno
      aggregate_image_properties_isolation_namespace=filter_scheduler/aggregate_image_properties_isolation_namespace>icehouse<xena
      aggregate_image_properties_isolation_separator=filter_scheduler/aggregate_image_properties_isolation_separator>icehouse<xena
      allow_instance_snapshots=api/allow_instance_snapshots<rocky allow_migrate_to_same_host:bool<liberty
      allow_resize_to_same_host:bool allow_same_net_traffic:bool<ussuri
      allowed_direct_url_schemes=glance/allowed_direct_url_schemes<kilo allowed_rpc_exception_modules<icehouse
      amqp_rpc_single_reply_queue:bool<havana api_endpoint>liberty<mitaka api_max_retries:int>liberty<mitaka
      api_paste_config=wsgi/api_paste_config api_rate_limit:bool<newton api_retry_interval:int>liberty<mitaka
      api_version:int>liberty<mitaka arq_binding_timeout:int>ussuri auth_strategy=api/auth_strategy<ussuri
      auto_assign_floating_ip:bool<ussuri backdoor_port<liberty bandwidth_poll_interval:int>liberty<wallaby
      baremetal_scheduler_default_filters=filter_scheduler/baremetal_enabled_filters>juno<rocky
      base_dir_name=image_cache_subdirectory_name<juno bindir<wallaby block_device_allocate_retries:int>liberty
      block_device_allocate_retries_interval:int>liberty
      block_device_creation_timeout=xenserver/block_device_creation_timeout<juno
      block_migration_flag=libvirt/block_migration_flag<juno boot_script_template=cloudpipe/boot_script_template<pike
      buckets_path<mitaka ca_file=crypto/ca_file<rocky ca_path=crypto/ca_path<rocky
      cache_images=xenserver/cache_images<juno cell_worker_thread_pool_size:int>2025.2 cert cert_manager<ocata
      cert_topic<ocata checksum_base_images:bool<newton checksum_interval_seconds:int<newton
      cinder_api_insecure=cinder/api_insecure<kilo cinder_ca_certificates_file=cinder/ca_certificates_file<kilo
      cinder_catalog_info=cinder/catalog_info<kilo cinder_cross_az_attach=cinder/cross_az_attach<kilo
      cinder_endpoint_template=cinder/endpoint_template<kilo cinder_http_retries=cinder/http_retries<kilo
      cinder_http_timeout=cinder/http_timeout>juno<kilo client_log_level>liberty<mitaka
      client_socket_timeout=wsgi/client_socket_timeout>kilo<2025.2 cnt_vpn_clients:int<ussuri compute_api_class<icehouse
      compute_available_monitors>icehouse<ocata compute_driver compute_fill_first_cost_fn_weight:float<havana
      compute_manager<ocata compute_monitors>icehouse compute_resources>juno<newton compute_scheduler_driver<havana
      compute_stats_class<ocata compute_topic<pike config_drive_cdrom=hyperv/config_drive_cdrom<havana
      config_drive_format config_drive_inject_password=hyperv/config_drive_inject_password<havana
      config_drive_skip_versions=api/config_drive_skip_versions<2025.2 config_drive_tempdir<kilo
      console_allowed_origins=console/allowed_origins>liberty console_driver<pike console_host>liberty
      console_manager<ocata console_public_hostname=xenserver/console_public_hostname<victoria
      console_token_ttl=consoleauth/token_ttl console_topic<pike console_vmrc_error_retries:int<kilo
      console_vmrc_port:int<kilo console_xvp_conf=xvp/console_xvp_conf<ussuri
      console_xvp_conf_template=xvp/console_xvp_conf_template<ussuri console_xvp_log=xvp/console_xvp_log<ussuri
      console_xvp_multiplex_port=xvp/console_xvp_multiplex_port<ussuri console_xvp_pid=xvp/console_xvp_pid<ussuri
      consoleauth_manager<ocata consoleauth_topic<pike control_exchange<icehouse cpu_allocation_ratio:float
      create_unique_mac_address_attempts:int<ussuri crl_file=crypto/crl_file<rocky daemon:bool
      db_backend=database/backend<juno db_driver<rocky dbapi_use_tpool=database/use_tpool<icehouse debug:bool<kilo
      default_access_ip_network_name>liberty default_availability_zone default_ephemeral_format default_flavor<train
      default_floating_pool<ussuri default_green_pool_size:int>2023.2 default_instance_type=default_flavor<icehouse
      default_log_levels<kilo default_notification_level=notifications/default_level
      default_os_type=xenserver/default_os_type<juno default_publisher_id=notifications/default_publisher_id<rocky
      default_schedule_zone default_scheduler_driver<havana default_thread_pool_size:int>2025.2
      defer_iptables_apply:bool>liberty<ussuri dhcp_domain=api/dhcp_domain<2025.2 dhcp_lease_time:int<ussuri
      dhcp_options_enabled:bool<icehouse dhcpbridge<ussuri dhcpbridge_flagfile<ussuri disable_process_locking:bool<kilo
      disk_allocation_ratio:float disk_cachemodes=libvirt/disk_cachemodes<juno
      disk_weight_multiplier=filter_scheduler/disk_weight_multiplier>mitaka<xena dmz_cidr<ussuri
      dmz_mask=cloudpipe/dmz_mask<pike dmz_net=cloudpipe/dmz_net<pike dns_server<ussuri
      dns_update_periodic_interval:int<ussuri dnsmasq_config_file<ussuri docker_registry_default_port:int<icehouse
      ebtables_exec_attempts:int>kilo<ussuri ebtables_retry_interval:float>kilo<ussuri ec2_dmz_host<mitaka
      ec2_host<mitaka ec2_listen<mitaka ec2_listen_port:int<mitaka ec2_path<mitaka ec2_port:int<mitaka
      ec2_private_dns_show_ip:bool<mitaka ec2_scheme<mitaka ec2_strict_validation:bool<mitaka
      ec2_timestamp_expiry:int<mitaka ec2_workers:int<mitaka
      enable_instance_password=api/enable_instance_password<2025.2 enable_network_quota:bool>newton<ussuri
      enable_new_services:bool enabled:bool>liberty<mitaka enabled_apis<2025.2 enabled_ssl_apis<2025.2
      fake_call:bool<newton fake_network:bool<ussuri fake_rabbit:bool<icehouse fatal_deprecations:bool<liberty
      fatal_exception_format_errors:bool<ocata firewall_driver<ussuri fixed_ip_disassociate_timeout:int<ussuri
      fixed_range<havana fixed_range_v6<ussuri flat_injected:bool flat_interface<ussuri flat_network_bridge<ussuri
      flat_network_dns<ussuri floating_ip_dns_manager<ussuri force_config_drive force_dhcp_release:bool<ussuri
      force_raw_images:bool force_snat_range<ussuri force_volumeutils_v1=hyperv/force_volumeutils_v1<havana
      forward_bridge_interface<ussuri fping_path=api/fping_path>newton<rocky gateway<ussuri gateway_v6<ussuri
      glance_api_insecure=glance/api_insecure<kilo glance_api_servers=glance/api_servers<kilo
      glance_host=glance/host<kilo glance_num_retries=glance/num_retries<kilo glance_port=glance/port<kilo
      glance_protocol=glance/protocol<kilo glusterfs_mount_point_base=libvirt/glusterfs_mount_point_base<juno
      heal_instance_info_cache_interval:int>liberty host html5proxy_host>liberty<newton
      html5proxy_port:int>liberty<newton hyperv_attaching_volume_retry_count=hyperv/volume_attach_retry_count<havana
      hyperv_wait_between_attach_retry=hyperv/volume_attach_retry_interval<havana
      image_cache_manager_interval=image_cache/manager_interval>icehouse
      image_cache_subdirectory_name=image_cache/subdirectory_name>icehouse image_decryption_dir<ocata
      image_handlers>icehouse<juno image_info_filename_pattern<newton initial_cpu_allocation_ratio:float>stein
      initial_disk_allocation_ratio:float>stein initial_ram_allocation_ratio:float>stein injected_network_template
      instance_build_timeout:int>liberty instance_delete_interval:int>liberty instance_dns_domain<ussuri
      instance_dns_manager<ussuri instance_format<kilo instance_name_template instance_usage_audit:bool>liberty
      instance_usage_audit_period instance_uuid_format<kilo instances_path>liberty internal_service_availability_zone
      io_ops_weight_multiplier=filter_scheduler/io_ops_weight_multiplier>kilo<xena iptables_bottom_regex<ussuri
      iptables_drop_action<ussuri iptables_top_regex<ussuri ipv6_backend<ussuri iqn_prefix=xenserver/iqn_prefix<juno
      isolated_hosts=filter_scheduler/isolated_hosts<xena isolated_images=filter_scheduler/isolated_images<xena key
      key_file=crypto/key_file<rocky keymap>liberty<mitaka keys_path=crypto/keys_path<rocky
      keystone_ec2_insecure:bool>kilo<mitaka keystone_ec2_url<mitaka kombu_ssl_ca_certs<icehouse
      kombu_ssl_certfile<icehouse kombu_ssl_keyfile<icehouse kombu_ssl_version<icehouse l3_lib<ussuri
      ldap_dns_base_dn<ussuri ldap_dns_password<ussuri ldap_dns_servers<ussuri ldap_dns_soa_expiry<ussuri
      ldap_dns_soa_hostmaster<ussuri ldap_dns_soa_minimum<ussuri ldap_dns_soa_refresh<ussuri ldap_dns_soa_retry<ussuri
      ldap_dns_url<ussuri ldap_dns_user<ussuri least_cost_functions<havana libvirt_cpu_mode=libvirt/cpu_mode<juno
      libvirt_cpu_model=libvirt/cpu_model<juno libvirt_disk_prefix=libvirt/disk_prefix<juno
      libvirt_images_rbd_ceph_conf=libvirt/images_rbd_ceph_conf<juno
      libvirt_images_rbd_pool=libvirt/images_rbd_pool<juno libvirt_images_type=libvirt/images_type<juno
      libvirt_images_volume_group=libvirt/images_volume_group<juno libvirt_inject_key=libvirt/inject_key<juno
      libvirt_inject_partition=libvirt/inject_partition<juno libvirt_inject_password=libvirt/inject_password<juno
      libvirt_iscsi_use_multipath=libvirt/iscsi_use_multipath<juno
      libvirt_iser_use_multipath=libvirt/iser_use_multipath<juno libvirt_lvm_snapshot_size:int<icehouse
      libvirt_nonblocking:bool<icehouse libvirt_ovs_bridge<icehouse
      libvirt_snapshot_compression=libvirt/snapshot_compression<juno
      libvirt_snapshots_directory=libvirt/snapshots_directory<juno
      libvirt_sparse_logical_volumes=libvirt/sparse_logical_volumes<juno libvirt_type=libvirt/virt_type<juno
      libvirt_uri=libvirt/connection_uri<juno libvirt_use_virtio_for_bridges=libvirt/use_virtio_for_bridges<juno
      libvirt_vif_driver=libvirt/vif_driver<juno libvirt_volume_drivers=libvirt/volume_drivers<juno
      libvirt_wait_soft_reboot_seconds=libvirt/wait_soft_reboot_seconds<juno
      limit_cpu_features=hyperv/limit_cpu_features<havana linuxnet_interface_driver<ussuri
      linuxnet_ovs_integration_bridge<ussuri list_notifier_drivers=notification_driver<havana
      live_migration_bandwidth=libvirt/live_migration_bandwidth<juno
      live_migration_flag=libvirt/live_migration_flag<juno live_migration_retry_count:int>liberty
      live_migration_uri=libvirt/live_migration_uri<juno lock_path<kilo lockout_attempts:int<mitaka
      lockout_minutes:int<mitaka lockout_window:int<mitaka log_config=log_config_append<kilo
      log_config_append>icehouse<kilo log_date_format<kilo log_dir<kilo log_file<kilo log_format<kilo
      log_options:bool>rocky<train logdir=log_dir<kilo logfile=log_file<kilo logfile_mode<havana
      logging_context_format_string<kilo logging_debug_format_suffix<kilo logging_default_format_string<kilo
      logging_exception_prefix<kilo long_rpc_timeout:int>rocky manager_shutdown_timeout:int>2026.1
      matchmaker_heartbeat_freq:int<icehouse matchmaker_heartbeat_ttl:int<icehouse
      matchmaker_ringfile=matchmaker_ring/ringfile<icehouse max_age=quota/max_age<stein
      max_concurrent_builds:int>liberty max_concurrent_live_migrations:int>liberty max_concurrent_snapshots:int>victoria
      max_header_line=wsgi/max_header_line>icehouse<2025.2
      max_instances_per_host=filter_scheduler/max_instances_per_host<xena
      max_io_ops_per_host=filter_scheduler/max_io_ops_per_host<xena
      max_kernel_ramdisk_size=xenserver/max_kernel_ramdisk_size<juno max_local_block_devices:int
      maximum_instance_delete_attempts:int>liberty memcached_servers<mitaka
      metadata_cache_expiration=api/metadata_cache_expiration>kilo<2025.2 metadata_host<ussuri metadata_listen<2025.2
      metadata_listen_port<2025.2 metadata_manager<ocata metadata_port<ussuri metadata_workers:int<2025.2
      migrate_max_retries:int mkisofs_cmd monkey_patch:bool<rocky monkey_patch_modules<rocky multi_host:bool<ussuri
      multi_instance_display_name_template<rocky my_block_storage_ip>kilo my_ip my_shared_fs_storage_ip>2025.1
      network_allocate_retries:int>liberty network_api_class<newton network_device_mtu<newton network_driver<ussuri
      network_manager<ussuri network_size:int<ussuri network_topic<pike networks_path<ussuri
      neutron_admin_auth_url=neutron/admin_auth_url<kilo neutron_admin_password=neutron/admin_password<kilo
      neutron_admin_tenant_id=neutron/admin_tenant_id>icehouse<kilo
      neutron_admin_tenant_name=neutron/admin_tenant_name<kilo neutron_admin_username=neutron/admin_username<kilo
      neutron_api_insecure=neutron/api_insecure<kilo neutron_auth_strategy=neutron/auth_strategy<kilo
      neutron_ca_certificates_file=neutron/ca_certificates_file<kilo
      neutron_default_tenant_id=api/neutron_default_tenant_id>newton<2025.2
      neutron_extension_sync_interval=neutron/extension_sync_interval<kilo
      neutron_metadata_proxy_shared_secret=neutron/metadata_proxy_shared_secret<kilo
      neutron_ovs_bridge=neutron/ovs_bridge<kilo neutron_region_name=neutron/region_name<kilo
      neutron_url=neutron/url<kilo neutron_url_timeout=neutron/url_timeout<kilo
      nfs_mount_options=libvirt/nfs_mount_options<juno nfs_mount_point_base=libvirt/nfs_mount_point_base<juno
      node_availability_zone=default_availability_zone<havana non_inheritable_image_properties
      noop_cost_fn_weight:float<havana notification_driver<icehouse
      notification_format=notifications/notification_format>mitaka notification_topics<icehouse
      notify_api_faults=notifications/notify_on_api_faults<queens notify_on_any_change:bool<havana
      notify_on_state_change=notifications/notify_on_state_change novncproxy_base_url=vnc/novncproxy_base_url
      novncproxy_host=vnc/novncproxy_host novncproxy_port=vnc/novncproxy_port null_kernel<queens
      num_aoe_discover_tries=libvirt/num_aoe_discover_tries<juno num_iscsi_scan_tries=libvirt/num_iscsi_scan_tries<juno
      num_iser_scan_tries=libvirt/num_iser_scan_tries<juno num_networks:int<ussuri
      os_region_name=cinder/os_region_name<kilo os_roles>newton os_tenant_id>newton os_user_id>newton
      osapi_compute_extension<newton osapi_compute_link_prefix=api/compute_link_prefix<2025.2
      osapi_compute_listen<2025.2 osapi_compute_listen_port<2025.2 osapi_compute_unique_server_name_scope
      osapi_compute_workers:int<2025.2 osapi_glance_link_prefix=api/glance_link_prefix<2025.2
      osapi_hide_server_address_states=api/hide_server_address_states<stein osapi_max_limit=api/max_limit<2025.2
      osapi_max_request_body_size:int<kilo ovs_vsctl_timeout:int>icehouse<ussuri password_length:int pci_alias=pci/alias
      pci_passthrough_whitelist=pci/device_spec periodic_enable:bool periodic_fuzzy_delay:int
      pointer_model:ps2mouse|usbtablet>newton policy_default_rule<mitaka policy_dirs>kilo<mitaka policy_file<mitaka
      post_mortem:bool>pike powervm_img_local_path<icehouse powervm_img_remote_path<icehouse powervm_mgr<icehouse
      powervm_mgr_passwd<icehouse powervm_mgr_type<icehouse powervm_mgr_user<icehouse preallocate_images
      project_cert_subject=crypto/project_cert_subject<rocky public_interface<ussuri publish_errors:bool<kilo pybasedir
      qemu_allowed_storage_drivers=libvirt/qemu_allowed_storage_drivers<juno qemu_img_cmd=hyperv/qemu_img_cmd<havana
      qpid_heartbeat:int<icehouse qpid_hostname<icehouse qpid_hosts<icehouse qpid_password<icehouse
      qpid_port:int<icehouse qpid_protocol<icehouse qpid_sasl_mechanisms<icehouse qpid_tcp_nodelay:bool<icehouse
      qpid_topology_version:int<icehouse qpid_username<icehouse quantum_admin_auth_url=neutron_admin_auth_url<icehouse
      quantum_admin_password=neutron_admin_password<icehouse
      quantum_admin_tenant_name=neutron_admin_tenant_name<icehouse
      quantum_admin_username=neutron_admin_username<icehouse quantum_api_insecure=neutron_api_insecure<icehouse
      quantum_auth_strategy=neutron_auth_strategy<icehouse
      quantum_extension_sync_interval=neutron_extension_sync_interval<icehouse
      quantum_metadata_proxy_shared_secret=neutron_metadata_proxy_shared_secret<icehouse
      quantum_ovs_bridge=neutron_ovs_bridge<icehouse quantum_region_name=neutron_region_name<icehouse
      quantum_url=neutron_url<icehouse quantum_url_timeout=neutron_url_timeout<icehouse quota_cores=quota/cores
      quota_driver=quota/driver<rocky quota_fixed_ips=quota/fixed_ips<ussuri
      quota_floating_ips=quota/floating_ips<ussuri quota_injected_file_content_bytes=quota/injected_file_content_bytes
      quota_injected_file_path_bytes=quota_injected_file_path_length<kilo
      quota_injected_file_path_length=quota/injected_file_path_length>juno quota_injected_files=quota/injected_files
      quota_instances=quota/instances quota_key_pairs=quota/key_pairs quota_metadata_items=quota/metadata_items
      quota_networks:int>newton<ussuri quota_ram=quota/ram quota_security_group_rules=quota/security_group_rules<ussuri
      quota_security_groups=quota/security_groups<ussuri quota_server_group_members=quota/server_group_members>juno
      quota_server_groups=quota/server_groups>juno rabbit_durable_queues:bool<havana rabbit_ha_queues:bool<icehouse
      rabbit_host<icehouse rabbit_hosts<icehouse rabbit_max_retries:int<icehouse rabbit_password<icehouse
      rabbit_port:int<icehouse rabbit_retry_backoff:int<icehouse rabbit_retry_interval:int<icehouse
      rabbit_use_ssl:bool<icehouse rabbit_userid<icehouse rabbit_virtual_host<icehouse ram_allocation_ratio:float
      ram_weight_multiplier=filter_scheduler/ram_weight_multiplier<xena rbd_secret_uuid=libvirt/rbd_secret_uuid<juno
      rbd_user=libvirt/rbd_user<juno reboot_timeout:int>liberty reclaim_instance_interval:int>liberty record
      region_list<mitaka reimage_timeout_per_gb:int>zed remove_unused_base_images=image_cache/remove_unused_base_images
      remove_unused_kernels:bool<newton
      remove_unused_original_minimum_age_seconds=image_cache/remove_unused_original_minimum_age_seconds
      remove_unused_resized_minimum_age_seconds:int<newton report_interval:int
      rescue_image_id=libvirt/rescue_image_id<juno rescue_kernel_id=libvirt/rescue_kernel_id<juno
      rescue_ramdisk_id=libvirt/rescue_ramdisk_id<juno rescue_timeout:int>liberty
      reservation_expire=quota/reservation_expire<stein reserved_host_cpus:int>pike reserved_host_disk_mb:int
      reserved_host_memory_mb:int reserved_huge_pages>newton resize_confirm_window:int>liberty
      resize_fs_using_block_device:bool
      restrict_isolated_hosts_to_isolated_images=filter_scheduler/restrict_isolated_hosts_to_isolated_images<xena
      resume_guests_state_on_host_boot:bool>liberty rootwrap_config routing_source_ip<ussuri rpc_backend<icehouse
      rpc_cast_timeout:int<icehouse rpc_conn_pool_size:int<icehouse rpc_response_timeout:int<icehouse
      rpc_thread_pool_size:int<icehouse rpc_zmq_bind_address<icehouse rpc_zmq_contexts:int<icehouse
      rpc_zmq_host<icehouse rpc_zmq_ipc_dir<icehouse rpc_zmq_matchmaker<icehouse rpc_zmq_port:int<icehouse
      rpc_zmq_topic_backlog:int<icehouse run_external_periodic_tasks:bool<liberty
      running_deleted_instance_action:log|noop|reap|shutdown>liberty running_deleted_instance_poll_interval:int>liberty
      running_deleted_instance_timeout:int>liberty s3_access_key<ocata s3_affix_tenant:bool<ocata s3_host<ocata
      s3_listen<mitaka s3_listen_port:int<mitaka s3_port<ocata s3_secret_key<ocata s3_use_ssl:bool<ocata
      scality_sofs_config=libvirt/scality_sofs_config<juno
      scality_sofs_mount_point=libvirt/scality_sofs_mount_point<juno
      scheduler_available_filters=filter_scheduler/available_filters<xena
      scheduler_default_filters=filter_scheduler/enabled_filters<xena scheduler_driver=scheduler/driver<wallaby
      scheduler_driver_task_period=scheduler/periodic_task_interval>icehouse<rocky
      scheduler_host_manager=scheduler/host_manager<rocky
      scheduler_host_subset_size=filter_scheduler/host_subset_size<xena scheduler_instance_sync_interval:int>liberty
      scheduler_json_config_location<ocata scheduler_manager<ocata scheduler_max_attempts=scheduler/max_attempts<xena
      scheduler_topic<pike scheduler_tracks_instance_changes=filter_scheduler/track_instance_changes>kilo<xena
      scheduler_use_baremetal_filters=filter_scheduler/use_baremetal_filters>juno<rocky
      scheduler_weight_classes=filter_scheduler/weight_classes<xena
      secure_proxy_ssl_header=wsgi/secure_proxy_ssl_header>liberty security_group_api<newton
      security_group_handler<havana send_arp_for_ha:bool<ussuri send_arp_for_ha_count:int<ussuri
      serialproxy_host>liberty<mitaka serialproxy_port:int>liberty<mitaka service_down_time:int
      service_neutron_metadata_proxy=neutron/service_metadata_proxy<kilo
      service_quantum_metadata_proxy=service_neutron_metadata_proxy<icehouse servicegroup_driver
      share_dhcp_address:bool<ussuri shelved_offload_time:int>liberty shelved_poll_interval:int>liberty
      shutdown_timeout:int>liberty snapshot_image_format=libvirt/snapshot_image_format<juno snapshot_name_template<ocata
      soft_affinity_weight_multiplier=filter_scheduler/soft_affinity_weight_multiplier>mitaka<stein
      soft_anti_affinity_weight_multiplier=filter_scheduler/soft_anti_affinity_weight_multiplier>mitaka<stein
      source_is_ipv6:bool spicehtml5proxy_host=spice/html5proxy_host<kilo
      spicehtml5proxy_port=spice/html5proxy_port<kilo sql_connection=database/connection<juno
      sql_connection_debug=database/connection_debug<juno sql_connection_trace=database/connection_trace<juno
      sql_idle_timeout=database/idle_timeout<juno sql_max_overflow=database/max_overflow<juno
      sql_max_pool_size=database/max_pool_size<juno sql_max_retries=database/max_retries<juno
      sql_min_pool_size=database/min_pool_size<juno sql_retry_interval=database/retry_interval<juno sqlite_clean_db<kilo
      sqlite_db=database/sqlite_db<juno sqlite_synchronous=database/sqlite_synchronous<juno
      sr_matching_filter=xenserver/sr_matching_filter<juno ssl_ca_file=wsgi/ssl_ca_file<2025.2
      ssl_cert_file=wsgi/ssl_cert_file<2025.2 ssl_key_file=wsgi/ssl_key_file<2025.2 ssl_only:bool state_path
      stub_compute:bool<newton sync_power_state_interval:int>liberty sync_power_state_pool_size:int>newton
      syslog_log_facility<kilo target_host=xenserver/target_host<juno target_port=xenserver/target_port<juno
      tcp_keepidle=wsgi/tcp_keepidle<2025.2 teardown_unused_network_gateway:bool<ussuri tempdir
      thread_pool_statistic_period:int>2025.2 timeout_nbd:int until_refresh=quota/until_refresh<stein
      update_dns_entries:bool<ussuri update_resources_interval:int>liberty use_cow_images:bool
      use_forwarded_for=api/use_forwarded_for<2024.1 use_ipv6:bool<ussuri use_join_force=xenserver/use_join_force<juno
      use_linked_clone=vmware/use_linked_clone<icehouse use_network_dns_servers:bool<ussuri
      use_neutron:bool>mitaka<ussuri use_neutron_default_nets=api/use_neutron_default_nets>newton<2025.2
      use_project_ca=crypto/use_project_ca<rocky use_rootwrap_daemon:bool>liberty use_single_default_gateway:bool<ussuri
      use_stderr:bool<kilo use_syslog:bool<kilo use_syslog_rfc_format:bool>icehouse<kilo
      use_usb_tablet=libvirt/use_usb_tablet<juno user_cert_subject=crypto/user_cert_subject<rocky vcpu_pin_set
      vendordata_driver<queens vendordata_dynamic_connect_timeout=api/vendordata_dynamic_connect_timeout>newton<2025.2
      vendordata_dynamic_read_timeout=api/vendordata_dynamic_read_timeout>newton<2025.2
      vendordata_dynamic_ssl_certfile=api/vendordata_dynamic_ssl_certfile>newton<2025.2
      vendordata_dynamic_targets=api/vendordata_dynamic_targets>newton<2025.2
      vendordata_jsonfile_path=api/vendordata_jsonfile_path<2025.2
      vendordata_providers=api/vendordata_providers>newton<2025.2 verbose:bool<kilo vif_plugging_is_fatal:bool>icehouse
      vif_plugging_timeout:int>icehouse virt_mkfs vlan_interface<ussuri vlan_start:int<ussuri
      vmwareapi_api_retry_count=vmware/api_retry_count<icehouse vmwareapi_cluster_name=vmware/cluster_name<icehouse
      vmwareapi_host_ip=vmware/host_ip<icehouse vmwareapi_host_password=vmware/host_password<icehouse
      vmwareapi_host_username=vmware/host_username<icehouse
      vmwareapi_task_poll_interval=vmware/task_poll_interval<icehouse
      vmwareapi_vlan_interface=vmware/vlan_interface<icehouse vmwareapi_wsdl_loc=vmware/wsdl_location<icehouse
      vnc_enabled=vnc/enabled vnc_keymap=vnc/keymap<victoria vnc_password=vmware/vnc_password<icehouse
      vnc_port=vmware/vnc_port<icehouse vnc_port_total=vmware/vnc_port_total<icehouse
      vncserver_listen=vnc/server_listen<yoga vncserver_proxyclient_address=vnc/server_proxyclient_address<yoga
      volume_api_class<newton volume_usage_poll_interval:int>liberty vpn_flavor=cloudpipe/vpn_flavor<pike
      vpn_image_id=cloudpipe/vpn_image_id<pike vpn_instance_type=vpn_flavor<icehouse vpn_ip<ussuri
      vpn_key_suffix=cloudpipe/vpn_key_suffix<pike vpn_start<ussuri vswitch_name=hyperv/vswitch_name<havana web
      wsgi_default_pool_size=wsgi/default_pool_size>icehouse<2025.2 wsgi_keep_alive=wsgi/keep_alive>kilo<2025.2
      wsgi_log_format=wsgi/wsgi_log_format<2025.2 xen_hvmloader_path=libvirt/xen_hvmloader_path<juno
      xenapi_agent_path=xenserver/agent_path<juno xenapi_check_host=xenserver/check_host<juno
      xenapi_connection_concurrent=xenserver/connection_concurrent<juno
      xenapi_connection_password=xenserver/connection_password<juno xenapi_connection_url=xenserver/connection_url<juno
      xenapi_connection_username=xenserver/connection_username<juno xenapi_disable_agent=xenserver/disable_agent<juno
      xenapi_image_compression_level=xenserver/image_compression_level<juno
      xenapi_image_upload_handler=xenserver/image_upload_handler<juno
      xenapi_ipxe_boot_menu_url=xenserver/ipxe_boot_menu_url<juno
      xenapi_ipxe_mkisofs_cmd=xenserver/ipxe_mkisofs_cmd<juno xenapi_ipxe_network_name=xenserver/ipxe_network_name<juno
      xenapi_login_timeout=xenserver/login_timeout<juno
      xenapi_num_vbd_unplug_retries=xenserver/num_vbd_unplug_retries<juno
      xenapi_ovs_integration_bridge=xenserver/ovs_integration_bridge<juno
      xenapi_remap_vbd_dev=xenserver/remap_vbd_dev<juno xenapi_remap_vbd_dev_prefix=xenserver/remap_vbd_dev_prefix<juno
      xenapi_running_timeout=xenserver/running_timeout<juno xenapi_sparse_copy=xenserver/sparse_copy<juno
      xenapi_sr_base_path=xenserver/sr_base_path<juno xenapi_torrent_base_url=xenserver/torrent_base_url<juno
      xenapi_torrent_download_stall_cutoff=xenserver/torrent_download_stall_cutoff<juno
      xenapi_torrent_images=xenserver/torrent_images<juno
      xenapi_torrent_listen_port_end=xenserver/torrent_listen_port_end<juno
      xenapi_torrent_listen_port_start=xenserver/torrent_listen_port_start<juno
      xenapi_torrent_max_last_accessed=xenserver/torrent_max_last_accessed<juno
      xenapi_torrent_max_seeder_processes_per_host=xenserver/torrent_max_seeder_processes_per_host<juno
      xenapi_torrent_seed_chance=xenserver/torrent_seed_chance<juno
      xenapi_torrent_seed_duration=xenserver/torrent_seed_duration<juno
      xenapi_use_agent_default=xenserver/use_agent_default<juno
      xenapi_vhd_coalesce_max_attempts=xenserver/vhd_coalesce_max_attempts<juno
      xenapi_vhd_coalesce_poll_interval=xenserver/vhd_coalesce_poll_interval<juno
      xenapi_vif_driver=xenserver/vif_driver<juno xvpvncproxy_base_url=vnc/xvpvncproxy_base_url<ussuri
      xvpvncproxy_host=vnc/xvpvncproxy_host<ussuri xvpvncproxy_port=vnc/xvpvncproxy_port<ussuri
    filter_scheduler: >-
      aggregate_image_properties_isolation_namespace>ocata aggregate_image_properties_isolation_separator>ocata
      available_filters>ocata baremetal_enabled_filters>ocata<rocky build_failure_weight_multiplier:float>rocky
      cpu_weight_multiplier:float>rocky cross_cell_move_weight_multiplier:float>ussuri
      disk_weight_multiplier:float>ocata enabled_filters>ocata host_subset_size:int>ocata
      hypervisor_version_weight_multiplier:float>2023.2 image_properties_default_architecture>rocky
      image_props_weight_multiplier:float>2025.1 image_props_weight_setting>2025.1 io_ops_weight_multiplier:float>ocata
      isolated_hosts>ocata isolated_images>ocata max_instances_per_host:int>ocata max_io_ops_per_host:int>ocata
      num_instances_weight_multiplier:float>2023.2 pci_in_placement:bool>2023.1 pci_weight_multiplier:float>pike
      ram_weight_multiplier:float>ocata restrict_isolated_hosts_to_isolated_images:bool>ocata
      shuffle_best_same_weighed_hosts:bool>queens soft_affinity_weight_multiplier:float>ocata
      soft_anti_affinity_weight_multiplier:float>ocata track_instance_changes:bool>ocata
      use_baremetal_filters:bool>ocata<rocky weight_classes>ocata
    glance: >-
      allowed_direct_url_schemes>juno<wallaby api_insecure:bool>juno<pike api_servers>juno debug:bool>newton
      default_trusted_certificate_ids>pike enable_certificate_validation:bool>pike enable_rbd_download:bool>victoria
      host>juno<newton num_retries:int>juno port:int>juno<newton protocol>juno<newton rbd_ceph_conf>victoria
      rbd_connect_timeout:int>victoria rbd_pool>victoria rbd_user>victoria use_glance_v1:bool>newton<ocata
      verify_glance_signatures:bool>mitaka
    guestfs: debug:bool>kilo
    image_cache: >-
      manager_interval:int>ussuri precache_concurrency:int>ussuri remove_unused_base_images:bool>ussuri
      remove_unused_original_minimum_age_seconds:int>ussuri remove_unused_resized_minimum_age_seconds:int>ussuri
      subdirectory_name>ussuri
    image_file_url: filesystems<pike
    key_manager: fixed_key>newton
    keymgr: api_class<newton fixed_key=key_manager/fixed_key
    libvirt: >-
      block_migration_flag>icehouse<newton ceph_mount_options>2025.1 ceph_mount_point_base>2025.1
      checksum_base_images:bool>icehouse<train checksum_interval_seconds:int>icehouse<train connection_uri>icehouse
      cpu_mode>icehouse cpu_model=cpu_models>icehouse cpu_model_extra_flags>rocky cpu_models>train
      cpu_power_governor_high>2023.1 cpu_power_governor_low>2023.1 cpu_power_management:bool>2023.1
      cpu_power_management_strategy:cpu_state|governor>2023.1 device_detach_attempts:int>xena
      device_detach_timeout:int>xena disk_cachemodes>icehouse disk_prefix>icehouse enabled_perf_events>newton
      file_backed_memory:int>rocky gid_maps>juno glusterfs_mount_point_base>icehouse<pike hw_disk_discard>juno
      hw_machine_type>juno image_cache_manager_interval:int>liberty<newton image_cache_subdirectory_name>liberty<newton
      image_info_filename_pattern>icehouse<train images_rbd_ceph_conf>icehouse
      images_rbd_glance_copy_poll_interval:int>victoria images_rbd_glance_copy_timeout:int>victoria
      images_rbd_glance_store_name>victoria images_rbd_pool>icehouse images_type>icehouse images_volume_group>icehouse
      inject_key:bool>icehouse inject_partition:int>icehouse inject_password:bool>icehouse iscsi_iface>kilo
      iscsi_transport=iscsi_iface>kilo iscsi_use_multipath=volume_use_multipath>icehouse
      iser_use_multipath:bool>icehouse live_migration_bandwidth:int>icehouse
      live_migration_completion_timeout:int>liberty live_migration_downtime:int>liberty
      live_migration_downtime_delay:int>liberty live_migration_downtime_steps:int>liberty
      live_migration_flag>icehouse<newton live_migration_inbound_addr>mitaka
      live_migration_parallel_connections:int>2026.1 live_migration_permit_auto_converge:bool>newton
      live_migration_permit_post_copy:bool>newton live_migration_progress_timeout:int>liberty<stein
      live_migration_scheme>ocata live_migration_timeout_action:abort|force_complete>stein
      live_migration_tunnelled:bool>mitaka live_migration_uri>icehouse live_migration_with_native_tls:bool>stein
      max_queues:int>ussuri mem_stats_period_seconds:int>juno migration_inbound_addr>2024.1 nfs_mount_options>icehouse
      nfs_mount_point_base>icehouse num_aoe_discover_tries:int>icehouse
      num_iscsi_scan_tries=num_volume_scan_tries>icehouse num_iser_scan_tries:int>icehouse
      num_memory_encrypted_guests:int>train num_nvme_discover_tries:int>rocky num_pcie_ports:int>rocky
      num_volume_scan_tries:int>pike pmem_namespaces>train qemu_allowed_storage_drivers>icehouse<pike
      quobyte_client_cfg>kilo quobyte_mount_point_base>kilo rbd_connect_timeout:int>train
      rbd_destroy_volume_retries:int>victoria rbd_destroy_volume_retry_interval:int>victoria rbd_secret_uuid>icehouse
      rbd_user>icehouse realtime_scheduler_priority:int>mitaka remote_filesystem_transport:ssh|rsync>liberty
      remove_unused_base_images:bool>icehouse<newton remove_unused_kernels:bool>icehouse<newton
      remove_unused_original_minimum_age_seconds:int>icehouse<newton
      remove_unused_resized_minimum_age_seconds=image_cache/remove_unused_resized_minimum_age_seconds>icehouse
      rescue_image_id>icehouse rescue_kernel_id>icehouse rescue_ramdisk_id>icehouse rng_dev_path>icehouse
      rx_queue_size>rocky scality_sofs_config>icehouse<pike scality_sofs_mount_point>icehouse<pike
      smbfs_mount_options>kilo smbfs_mount_point_base>kilo snapshot_compression:bool>icehouse
      snapshot_image_format>icehouse snapshots_directory>icehouse sparse_logical_volumes:bool>icehouse
      supported_tpm_secret_security>2026.1 swtpm_enabled:bool>victoria swtpm_group>victoria swtpm_user>victoria
      sysinfo_serial>juno tb_cache_size:int>2023.2 tx_queue_size>rocky uid_maps>juno
      use_default_aio_mode_for_volumes:bool>2026.1 use_usb_tablet:bool>icehouse<wallaby
      use_virtio_for_bridges:bool>icehouse vcpu_pin_set=default/vcpu_pin_set>icehouse<juno vif_driver>icehouse<juno
      virt_type>icehouse volume_clear>icehouse volume_clear_size:int>icehouse volume_drivers>icehouse<kilo
      volume_enforce_multipath:bool>2025.1 volume_use_multipath:bool>newton vzstorage_cache_path>newton
      vzstorage_log_path>newton vzstorage_mount_group>newton vzstorage_mount_opts>newton vzstorage_mount_perms>newton
      vzstorage_mount_point_base>newton vzstorage_mount_user>newton wait_soft_reboot_seconds:int>icehouse
      xen_hvmloader_path>icehouse<wallaby
    manila: share_apply_policy_timeout:int>2025.1
    matchmaker_redis: host<icehouse password<icehouse port:int<icehouse
    matchmaker_ring: ringfile<icehouse
    mks: enabled:bool>liberty mksproxy_base_url>liberty
    neutron: >-
      admin_auth_url>juno<mitaka admin_password>juno<mitaka admin_tenant_id>juno<mitaka admin_tenant_name>juno<mitaka
      admin_user_id>juno<mitaka admin_username>juno<mitaka allow_duplicate_networks:bool>juno<liberty
      api_insecure:bool>juno<kilo auth_strategy>juno<mitaka ca_certificates_file>juno<kilo default_floating_pool>pike
      extension_sync_interval:int>juno http_retries:int>ussuri metadata_proxy_shared_secret>juno ovs_bridge>juno
      physnets>rocky region_name>juno<queens service_metadata_proxy:bool>juno url>juno<train url_timeout:int>juno<kilo
    neutron_tunnel: numa_nodes>rocky
    notifications: >-
      bdms_in_notifications:bool>pike default_level:DEBUG|INFO|WARN|ERROR|CRITICAL>ocata
      default_publisher_id>ocata<rocky include_share_mapping:bool>2025.1
      notification_format:both|unversioned|versioned>ocata notify_on_api_faults:bool>ocata<queens
      notify_on_state_change:vm_state|vm_and_task_state>ocata versioned_notifications_topics>pike
    osapi_v21: >-
      enabled:bool>liberty<newton extensions_blacklist>liberty<pike extensions_whitelist>liberty<pike
      project_id_regex>mitaka<ussuri
    osapi_v3: enabled:bool<liberty extensions_blacklist<liberty extensions_whitelist<liberty
    pci: >-
      alias>ocata device_spec>zed passthrough_whitelist=device_spec>ocata report_in_placement:bool>zed
    placement: >-
      incomplete_consumer_project_id>rocky<train incomplete_consumer_user_id>rocky<train os_interface>ocata<rocky
      os_region_name>newton<rocky policy_file>rocky<train randomize_allocation_candidates:bool>queens<train
    quota: >-
      cores:int>ocata count_usage_from_placement:bool>train driver>ocata fixed_ips:int>ocata<ussuri
      floating_ips:int>ocata<ussuri injected_file_content_bytes:int>ocata injected_file_path_length:int>ocata
      injected_files:int>ocata instances:int>ocata key_pairs:int>ocata max_age:int>ocata<stein metadata_items:int>ocata
      ram:int>ocata recheck_quota:bool>pike reservation_expire:int>ocata<stein security_group_rules:int>ocata<ussuri
      security_groups:int>ocata<ussuri server_group_members:int>ocata server_groups:int>ocata
      unified_limits_resource_list>2025.1 unified_limits_resource_strategy:require|ignore>2025.1
      until_refresh:int>ocata<stein
    rpc_notifier2: topics<icehouse
    scheduler: >-
      discover_hosts_in_cells_interval:int>ocata driver>ocata<wallaby enable_isolated_aggregate_filtering:bool>train
      host_manager:host_manager|ironic_host_manager>ocata<rocky image_metadata_prefilter:bool>ussuri
      limit_tenants_to_placement_aggregate:bool>rocky max_attempts:int>ocata max_placement_results:int>queens
      periodic_task_interval:int>ocata<wallaby placement_aggregate_required_for_tenants:bool>rocky
      query_placement_for_availability_zone:bool>rocky<2023.2 query_placement_for_image_type_support:bool>train
      query_placement_for_routed_network_aggregates:bool>wallaby workers:int>rocky
    secure_messages: >-
      enabled:bool<icehouse encrypt:bool<icehouse enforced:bool<icehouse kds_endpoint<icehouse secret_key<icehouse
      secret_keys_file<icehouse
    serial_console: >-
      admin_auth_token>liberty<mitaka admin_password>liberty<mitaka admin_tenant_name>liberty<mitaka
      admin_url>liberty<mitaka admin_username>liberty<mitaka
      aggregate_image_properties_isolation_namespace>liberty<mitaka
      aggregate_image_properties_isolation_separator>liberty<mitaka api_endpoint>liberty<mitaka
      api_max_retries:int>liberty<mitaka api_retry_interval:int>liberty<mitaka api_version:int>liberty<mitaka
      base_url>juno cert>liberty<mitaka client_log_level>liberty<mitaka daemon:bool>liberty<mitaka enabled:bool>juno
      html5proxy_host>liberty<mitaka html5proxy_port:int>liberty<mitaka key>liberty<mitaka listen>juno<newton
      novncproxy_host>liberty<mitaka novncproxy_port:int>liberty<mitaka osapi_hide_server_address_states>liberty<mitaka
      port_range>juno proxyclient_address>juno record:bool>liberty<mitaka serialproxy_host>juno serialproxy_port>juno
      source_is_ipv6:bool>liberty<mitaka ssl_only:bool>liberty<mitaka web>liberty<mitaka
    service_user: send_service_user_token:bool>ocata
    spice: >-
      admin_auth_token>liberty<mitaka admin_password>liberty<mitaka admin_tenant_name>liberty<mitaka
      admin_url>liberty<mitaka admin_username>liberty<mitaka agent_enabled:bool
      aggregate_image_properties_isolation_namespace>liberty<mitaka
      aggregate_image_properties_isolation_separator>liberty<mitaka api_endpoint>liberty<mitaka
      api_max_retries:int>liberty<mitaka api_retry_interval:int>liberty<mitaka api_version:int>liberty<mitaka
      cert>liberty<newton client_log_level>liberty<mitaka daemon:bool>liberty<newton enabled:bool html5proxy_base_url
      html5proxy_host>juno html5proxy_port>juno image_compression:auto_glz|auto_lz|quic|glz|lz|off>2023.1
      jpeg_compression:auto|never|always>2023.1 key>liberty<newton keymap<victoria novncproxy_host>liberty<mitaka
      novncproxy_port:int>liberty<mitaka osapi_hide_server_address_states>liberty<newton
      playback_compression:bool>2023.1 record:bool>liberty<newton require_secure:bool>2024.2
      serialproxy_host>liberty<mitaka serialproxy_port:int>liberty<mitaka server_listen server_proxyclient_address
      source_is_ipv6:bool>liberty<newton spice_direct_proxy_base_url>2025.1 ssl_only:bool>liberty<newton
      streaming_mode:filter|all|off>2023.1 web>liberty<newton zlib_compression:auto|never|always>2023.1
    sql: >-
      connection=database/connection>icehouse<juno idle_timeout=database/idle_timeout>icehouse<juno
    ssl: ca_file<liberty cert_file<liberty key_file<liberty
    upgrade_levels: >-
      baseapi cells<train cert<2024.1 compute conductor console<ussuri consoleauth<train intercell<train network<ussuri
      scheduler
    vnc: >-
      auth_schemes>queens enabled:bool>liberty keymap>liberty<victoria novncproxy_base_url>liberty
      novncproxy_host>mitaka novncproxy_port>mitaka server_listen>queens server_proxyclient_address>queens
      vencrypt_ca_certs>queens vencrypt_client_cert>queens vencrypt_client_key>queens
      vncserver_listen=server_listen>liberty<yoga vncserver_proxyclient_address=server_proxyclient_address>liberty<yoga
      xvpvncproxy_base_url>liberty<ussuri xvpvncproxy_host>mitaka<ussuri xvpvncproxy_port>mitaka<ussuri
    wsgi: >-
      api_paste_config>newton client_socket_timeout:int>newton<2025.2 default_pool_size:int>newton<2025.2
      keep_alive:bool>newton<2025.2 max_header_line:int>newton<2025.2 secure_proxy_ssl_header>newton
      ssl_ca_file>newton<2025.2 ssl_cert_file>newton<2025.2 ssl_key_file>newton<2025.2 tcp_keepidle:int>newton<2025.2
      wsgi_log_format>newton<2025.2
    zookeeper: >-
      address<mitaka recv_timeout:int<mitaka sg_prefix<mitaka sg_retry_interval:int<mitaka
    api_database placement_database baremetal cells cloudpipe hyperv ironic metrics powervm rdp trusted_computing vmware workarounds xenserver xvp zvm ephemeral_storage_encryption remote_debug devices: '*'
