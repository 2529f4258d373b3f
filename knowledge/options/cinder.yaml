# Options of Cinder, without the drivers of makers, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    backend: backend_host>mitaka host=backend_host>mitaka<pike
    brcd_fabric_example: >-
      fc_fabric_address>icehouse fc_fabric_password>icehouse fc_fabric_port>icehouse fc_fabric_ssh_cert_path>mitaka
      fc_fabric_user>icehouse fc_southbound_protocol:HTTP|HTTPS|REST_HTTP|REST_HTTPS|SSH>mitaka
      fc_virtual_fabric_id>mitaka principal_switch_wwn>icehouse<pike zone_activate:bool>icehouse
      zone_name_prefix>icehouse zoning_policy>icehouse
    cisco_fabric_example: >-
      cisco_fc_fabric_address>juno cisco_fc_fabric_password>juno cisco_fc_fabric_port>juno cisco_fc_fabric_user>juno
      cisco_zone_activate:bool>juno cisco_zone_name_prefix>juno cisco_zoning_policy>juno cisco_zoning_vsan>juno
    coordination: >-
      backend_url>mitaka heartbeat:float>mitaka<queens initial_reconnect_backoff:float>mitaka<queens
      max_reconnect_backoff:float>mitaka<queens
    database: >-
      backend<juno connection<juno connection_debug:int<juno connection_trace:bool<juno idle_timeout:int<juno
      max_overflow:int<juno max_pool_size:int<juno max_retries:int<juno min_pool_size:int<juno retry_interval:int<juno
      use_tpool:bool<juno
    default: >-
      acs5000_copy_interval:int>wallaby acs5000_multiattach:bool>yoga acs5000_volpool_name>wallaby
      additional_retry_list>newton<pike allocated_capacity_weight_multiplier:float>icehouse
      allow_availability_zone_fallback:bool>liberty allow_compression_on_image_upload:bool>train
      allowed_direct_url_schemes allowed_rpc_exception_modules<icehouse amqp_auto_delete:bool<icehouse
      amqp_durable_queues:bool<icehouse amqp_rpc_single_reply_queue:bool<icehouse api_enable_ssl:bool>2023.1
      api_paste_config<mitaka api_rate_limit:bool as13000_ipsan_pools>stein as13000_meta_pool>stein
      as13000_token_available_time:int>stein auth_strategy auto_calc_max_oversubscription_ratio:bool>ocata<pike
      available_devices<queens az_cache_duration:int>juno backdoor_port<liberty backend_availability_zone>pike
      backend_host>kilo backend_name>queens backend_stats_polling_interval:int>train backlog:int<icehouse
      backup_api_class backup_ceph_chunk_size:int backup_ceph_conf backup_ceph_image_journals:bool>pike
      backup_ceph_max_snapshots:int>2025.1 backup_ceph_pool backup_ceph_stripe_count:int backup_ceph_stripe_unit:int
      backup_ceph_user backup_compression_algorithm backup_container>kilo backup_create_containers:bool>2026.1
      backup_driver backup_driver_init_check_interval:int>train backup_driver_stats_polling_interval:int>ussuri
      backup_driver_status_check_interval=backup_driver_stats_polling_interval>train
      backup_enable_progress_timer:bool>kilo backup_file_size:int>kilo backup_gcs_block_size:int>mitaka
      backup_gcs_bucket>mitaka backup_gcs_bucket_location>mitaka backup_gcs_credential_file>mitaka
      backup_gcs_enable_progress_timer:bool>mitaka backup_gcs_num_retries:int>mitaka backup_gcs_object_size:int>mitaka
      backup_gcs_project_id>mitaka backup_gcs_proxy_url>newton backup_gcs_reader_chunk_size:int>mitaka
      backup_gcs_retry_error_codes>mitaka backup_gcs_storage_class>mitaka backup_gcs_user_agent>mitaka
      backup_gcs_writer_chunk_size:int>mitaka backup_manager backup_max_operations:int>victoria
      backup_metadata_version:int>icehouse backup_mount_attempts:int>train backup_mount_options>kilo
      backup_mount_point_base>kilo backup_name_template backup_native_threads_pool_size:int>rocky
      backup_object_number_per_notification:int>kilo backup_posix_path>liberty backup_s3_block_size:int>wallaby
      backup_s3_ca_cert_file>wallaby backup_s3_enable_progress_timer:bool>wallaby backup_s3_endpoint_url>wallaby
      backup_s3_http_proxy>wallaby backup_s3_https_proxy>wallaby backup_s3_max_pool_connections:int>wallaby
      backup_s3_md5_validation:bool>wallaby backup_s3_object_size:int>wallaby backup_s3_retry_max_attempts:int>wallaby
      backup_s3_retry_mode>wallaby backup_s3_sse_customer_algorithm>wallaby backup_s3_sse_customer_key>wallaby
      backup_s3_store_access_key>wallaby backup_s3_store_bucket>wallaby backup_s3_store_secret_key>wallaby
      backup_s3_timeout:float>wallaby backup_s3_verify_ssl:bool>wallaby backup_service=backup_driver<liberty
      backup_service_inithost_offload:bool>liberty backup_sha_block_size_bytes:int>kilo backup_share>kilo
      backup_swift_auth backup_swift_auth_insecure:bool>mitaka backup_swift_auth_url>mitaka
      backup_swift_auth_version>juno backup_swift_block_size:int>kilo backup_swift_ca_cert_file>liberty
      backup_swift_container backup_swift_create_storage_policy>xena backup_swift_enable_progress_timer:bool>kilo
      backup_swift_key backup_swift_object_size:int backup_swift_project>newton backup_swift_project_domain>newton
      backup_swift_region_name>2026.1 backup_swift_retry_attempts:int backup_swift_retry_backoff:int
      backup_swift_service_auth:bool>zed backup_swift_tenant>juno backup_swift_url backup_swift_user
      backup_swift_user_domain>newton backup_timer_interval:int>kilo backup_topic<newton
      backup_tsm_compression:bool<wallaby backup_tsm_password<wallaby backup_tsm_volume_prefix<wallaby
      backup_use_same_host:bool>mitaka backup_use_temp_snapshot:bool>newton backup_workers:int>rocky bindir<icehouse
      blockbridge_api_host>liberty<pike blockbridge_api_port:int>liberty<pike blockbridge_auth_password>liberty<pike
      blockbridge_auth_scheme:token|password>liberty<pike blockbridge_auth_token>liberty<pike
      blockbridge_auth_user>liberty<pike blockbridge_default_pool>liberty<pike blockbridge_pools>liberty<pike
      capacity_weight_multiplier:float cb_account_name>kilo<pike cb_add_qosgroup>kilo<pike cb_apikey>kilo<pike
      cb_auth_group>liberty<pike cb_confirm_volume_create_retries:int>kilo<pike
      cb_confirm_volume_create_retry_interval:int>kilo<pike cb_confirm_volume_delete_retries:int>liberty<pike
      cb_confirm_volume_delete_retry_interval:int>liberty<pike cb_create_volume>kilo<pike cb_tsm_name>kilo<pike
      cb_update_file_system>mitaka<pike cb_update_qos_group>mitaka<pike chap:disabled|enabled>newton<pike
      chap_password>kilo chap_password_len:int>wallaby chap_username>kilo check_max_pool_luns_threshold:bool>kilo<pike
      chiscsi_conf>kilo choice_client=backend_defaults/disco_choice_client>ocata<stein cinder_emc_config_file>juno<pike
      cinder_eternus_config_file>mitaka<pike cinder_huawei_conf_file<pike cinder_internal_tenant_project_id>liberty
      cinder_internal_tenant_user_id>liberty client_socket_timeout:int>kilo<mitaka clone_check_timeout:int>mitaka<pike
      clone_volume_timeout:int>newton cloned_volume_same_az:bool cluster>newton coho_rpc_port:int>mitaka<pike
      compression_format:gzip>train compute_api_class connection_type<pike consistencygroup_api_class>juno
      control_exchange<icehouse coprhd_emulate_snapshot:bool>newton<stein coprhd_hostname>newton<stein
      coprhd_password>newton<stein coprhd_port:port>newton<stein coprhd_project>newton<stein
      coprhd_scaleio_rest_gateway_host>newton<pike coprhd_scaleio_rest_gateway_port:port>newton<pike
      coprhd_scaleio_rest_server_password>newton<pike coprhd_scaleio_rest_server_username>newton<pike
      coprhd_tenant>newton<stein coprhd_username>newton<stein coprhd_varray>newton<stein coraid_esm_address<kilo
      coraid_group<kilo coraid_password<kilo coraid_repository_key<kilo coraid_user<kilo
      datacore_api_timeout:int>queens<train datacore_disk_failed_delay:int>queens<train datacore_disk_pools>queens<train
      datacore_disk_type:single|mirrored>queens<train datacore_iscsi_chap_enabled:bool>queens<train
      datacore_iscsi_chap_storage>queens<train datacore_iscsi_unallowed_targets>queens<train
      datacore_storage_profile>queens<train datera_503_interval:int>newton datera_503_timeout:int>newton
      datera_acl_allow_all:bool>newton<ocata datera_api_port>juno datera_api_token>juno<mitaka datera_api_version>juno
      datera_debug:bool>newton datera_debug_replica_count_override:bool>newton
      datera_disable_extended_metadata:bool>ussuri datera_disable_profiler:bool>ussuri
      datera_disable_template_override:bool>ussuri datera_enable_image_cache:bool>ussuri
      datera_image_cache_volume_type_id>ussuri datera_ldap_server>ussuri datera_num_replicas>juno<ocata
      datera_tenant_id>ocata datera_volume_type_defaults>ussuri db_backend<kilo db_driver<xena
      dbapi_use_tpool=database/use_tpool<juno debug:bool<kilo default_availability_zone default_group_type>newton
      default_log_levels<kilo default_notification_level<icehouse default_publisher_id<icehouse
      default_sandstone_target_ips>ussuri default_timeout:int>icehouse<pike default_volume_type
      dell_sc_api_port>kilo<pike dell_sc_server_folder>kilo<pike dell_sc_ssn:int>kilo<pike
      dell_sc_verify_cert:bool>liberty<pike dell_sc_volume_folder>kilo<pike dell_server_os>newton<pike
      destroy_empty_storage_group:bool>juno<pike disable_process_locking:bool<kilo
      disco_client=backend_defaults/disco_client>mitaka<stein
      disco_client_port=backend_defaults/disco_client_port>mitaka<stein
      disco_src_api_port=backend_defaults/disco_src_api_port>ocata<stein disco_wsdl_path>mitaka<pike
      disk_geometry:512|512e|4k>2026.1 dothill_api_protocol:http|https>liberty<pike dothill_backend_name>liberty<pike
      dothill_backend_type:linear|virtual>liberty<pike dothill_iscsi_ips>liberty<pike
      dothill_verify_certificate:bool>liberty<pike dothill_verify_certificate_path>liberty<pike dpl_pool>juno<pike
      dpl_port>juno<pike drbdmanage_devs_on_controller:bool>mitaka<pike drbdmanage_disk_options>newton<pike
      drbdmanage_net_options>newton<pike drbdmanage_redundancy>liberty<pike drbdmanage_resize_plugin>mitaka<pike
      drbdmanage_resize_policy>mitaka<pike drbdmanage_resource_options>newton<pike
      drbdmanage_resource_plugin>mitaka<pike drbdmanage_resource_policy>mitaka<pike
      drbdmanage_snapshot_plugin>mitaka<pike drbdmanage_snapshot_policy>mitaka<pike driver_client_cert>juno
      driver_client_cert_key>juno driver_data_namespace>kilo driver_ssl_cert_path>mitaka
      driver_ssl_cert_verify:bool>liberty driver_use_ssl:bool>kilo ds8k_devadd_unitadd_mapping>ocata<pike
      ds8k_host_type>ocata<pike ds8k_ssid_prefix>ocata<pike dsware_isthin:bool>newton dsware_manager>newton
      dsware_rest_url>stein dsware_storage_pools>stein enable_force_upload:bool>liberty enable_new_services:bool
      enable_unsupported_driver:bool>newton enable_v1_api:bool<queens enable_v2_api:bool<xena
      enable_v3_api:bool>mitaka<xena enabled_backends end_time>kilo enforce_multipath_for_image_xfer:bool>kilo
      eqlx_chap_login<ocata eqlx_chap_password<ocata eqlx_cli_max_retries:int<pike eqlx_cli_timeout:int<ocata
      eqlx_group_name<pike eqlx_pool<pike eqlx_use_chap:bool<ocata excluded_domain_ip>newton<pike
      expiry_thres_minutes:int>icehouse<pike extra_capabilities>icehouse<pike fake_rabbit:bool<icehouse
      fake_tests:bool<icehouse fatal_deprecations:bool<liberty fatal_exception_format_errors:bool<rocky
      filter_function>kilo flashsystem_connection_protocol>kilo<pike flashsystem_iscsi_portid:int>liberty<pike
      flashsystem_multihostmap_enabled:bool>kilo<pike flashsystem_multipath_enabled:bool>kilo<pike
      force_delete_lun_in_storagegroup:bool>kilo<pike fsc_clone_volume_timeout:int>2023.1 fss_debug:bool>newton<pike
      fss_pool:int>newton<pike fss_san_secondary_ip>ocata<pike fusionio_iocontrol_retry:int>juno<kilo
      fusionio_iocontrol_targetdelay:int>juno<kilo fusionio_iocontrol_verify_cert:bool>juno<kilo
      fusionstorageagent>newton gateway_mga>kilo<mitaka gateway_mgb>kilo<mitaka glance_api_insecure:bool
      glance_api_servers glance_api_ssl_compression:bool glance_api_version:int<queens glance_ca_certificates_file>juno
      glance_catalog_info>newton glance_certfile>wallaby glance_core_properties>juno glance_host<newton
      glance_keyfile>wallaby glance_num_retries:int glance_port:int<newton glance_request_timeout:int
      glusterfs_backup_mount_point>liberty glusterfs_backup_share>liberty glusterfs_disk_util<icehouse
      glusterfs_mount_point_base<ocata glusterfs_qcow2_volumes=nas_volume_prov_type<ocata glusterfs_shares_config<ocata
      glusterfs_sparsed_volumes=nas_volume_prov_type<ocata goodness_function>kilo gpfs_images_dir<pike
      gpfs_images_share_mode<pike gpfs_max_clone_depth:int<pike gpfs_mount_point_base<pike gpfs_sparse_volumes:bool<pike
      gpfs_storage_pool>icehouse<pike group_api_class>newton hds_cinder_config_file<liberty
      hds_hnas_iscsi_config_file>juno<pike hds_hnas_nfs_config_file>juno<pike hgst_net>liberty<pike
      hgst_redundancy>liberty<pike hgst_space_group>liberty<pike hgst_space_mode>liberty<pike
      hgst_space_user>liberty<pike hgst_storage_servers>liberty<pike hitachi_add_chap_user:bool>juno<queens
      hitachi_async_copy_check_interval:int>juno<queens hitachi_auth_method>juno<queens
      hitachi_auth_password>juno<queens hitachi_auth_user>juno<queens hitachi_copy_check_interval:int>juno<queens
      hitachi_copy_speed:int>juno<queens hitachi_default_copy_method>juno<queens hitachi_group_range>juno<queens
      hitachi_group_request:bool>juno<queens hitachi_horcm_add_conf:bool>juno<queens hitachi_horcm_numbers>juno<queens
      hitachi_horcm_password>juno<queens hitachi_horcm_resource_lock_timeout:int>liberty<queens
      hitachi_horcm_user>juno<queens hitachi_ldev_range>juno<queens hitachi_mirror_auth_password>2023.1
      hitachi_mirror_auth_user>2023.1 hitachi_mirror_compute_target_ports>2023.1 hitachi_mirror_ldev_range>2023.1
      hitachi_mirror_pair_target_number:int>2023.1 hitachi_mirror_pool>2023.1 hitachi_mirror_rest_api_ip>2023.1
      hitachi_mirror_rest_api_port:port>2023.1 hitachi_mirror_rest_pair_target_ports>2023.1
      hitachi_mirror_rest_password>2023.1 hitachi_mirror_rest_user>2023.1 hitachi_mirror_snap_pool>2023.1
      hitachi_mirror_ssl_cert_path>2023.1 hitachi_mirror_ssl_cert_verify:bool>2023.1 hitachi_mirror_storage_id>2023.1
      hitachi_mirror_target_ports>2023.1 hitachi_mirror_use_chap_auth:bool>2023.1 hitachi_path_group_id:int>2023.1
      hitachi_pool_id:int>juno<queens hitachi_quorum_disk_id:int>2023.1 hitachi_replication_copy_speed:int>2023.1
      hitachi_replication_journal_creation_speed:L|M|H>2026.1 hitachi_replication_journal_overflow_tolerance:int>2026.1
      hitachi_replication_journal_path_failure_tolerance:int>2026.1 hitachi_replication_journal_size:int>2026.1
      hitachi_replication_journal_transfer_speed:3|10|100|256>2026.1 hitachi_replication_journal_use_cache:bool>2026.1
      hitachi_replication_mun:int>2026.1 hitachi_replication_number:int>2023.1
      hitachi_replication_status_check_long_interval:int>2023.1
      hitachi_replication_status_check_short_interval:int>2023.1 hitachi_replication_status_check_timeout:int>2023.1
      hitachi_serial_number>juno<queens hitachi_set_mirror_reserve_attribute:bool>2023.1
      hitachi_target_ports>juno<queens hitachi_thin_pool_id:int>juno<queens hitachi_unit_name>juno<queens
      hitachi_zoning_request:bool>juno<queens hnas_chap_enabled:bool>newton<pike hnas_cluster_admin_ip0>newton<pike
      hnas_mgmt_ip0>newton<pike hnas_password>newton<pike hnas_ssc_cmd>newton<pike hnas_ssh_port:port>newton<pike
      hnas_ssh_private_key>newton<pike hnas_svc0_hdp>newton<pike hnas_svc0_iscsi_ip>newton<pike
      hnas_svc0_pool_name>ocata<pike hnas_svc0_volume_type=hnas_svc0_pool_name>newton<pike hnas_svc1_hdp>newton<pike
      hnas_svc1_iscsi_ip>newton<pike hnas_svc1_pool_name>ocata<pike
      hnas_svc1_volume_type=hnas_svc1_pool_name>newton<pike hnas_svc2_hdp>newton<pike hnas_svc2_iscsi_ip>newton<pike
      hnas_svc2_pool_name>ocata<pike hnas_svc2_volume_type=hnas_svc2_pool_name>newton<pike hnas_svc3_hdp>newton<pike
      hnas_svc3_iscsi_ip>newton<pike hnas_svc3_pool_name>ocata<pike
      hnas_svc3_volume_type=hnas_svc3_pool_name>newton<pike hnas_username>newton<pike host
      hp3par_api_url=hpe3par_api_url>liberty<pike hp3par_cpg=hpe3par_cpg>liberty<pike
      hp3par_cpg_snap=hpe3par_cpg_snap>liberty<pike hp3par_debug=hpe3par_debug>liberty<pike
      hp3par_iscsi_chap_enabled=hpe3par_iscsi_chap_enabled>liberty<pike hp3par_iscsi_ips=hpe3par_iscsi_ips>liberty<pike
      hp3par_password=hpe3par_password>liberty<pike hp3par_snapshot_expiration=hpe3par_snapshot_expiration>liberty<pike
      hp3par_snapshot_retention=hpe3par_snapshot_retention>liberty<pike hp3par_username=hpe3par_username>liberty<pike
      hpe3par_api_url>mitaka<pike hpe3par_cpg>mitaka<pike hpe3par_cpg_snap>mitaka<pike hpe3par_debug:bool>mitaka<pike
      hpe3par_iscsi_chap_enabled:bool>mitaka<pike hpe3par_iscsi_ips>mitaka<pike hpe3par_password>mitaka<pike
      hpe3par_snapshot_expiration>mitaka<pike hpe3par_snapshot_retention>mitaka<pike hpe3par_username>mitaka<pike
      hpelefthand_api_url>mitaka<pike hpelefthand_clustername>mitaka<pike hpelefthand_debug:bool>mitaka<pike
      hpelefthand_iscsi_chap_enabled:bool>mitaka<pike hpelefthand_password>mitaka<pike
      hpelefthand_ssh_port:port>mitaka<pike hpelefthand_username>mitaka<pike
      hpexp_async_copy_check_interval:int>mitaka<pike hpexp_compute_target_ports>mitaka<pike
      hpexp_copy_check_interval:int>mitaka<pike hpexp_copy_speed:int>mitaka<pike hpexp_default_copy_method>mitaka<pike
      hpexp_group_request:bool>mitaka<pike hpexp_horcm_add_conf:bool>mitaka<pike
      hpexp_horcm_name_only_discovery:bool>mitaka<pike hpexp_horcm_numbers>mitaka<pike
      hpexp_horcm_resource_name>mitaka<pike hpexp_horcm_user>mitaka<pike hpexp_ldev_range>mitaka<pike
      hpexp_pool>mitaka<pike hpexp_storage_cli>mitaka<pike hpexp_storage_id>mitaka<pike hpexp_target_ports>mitaka<pike
      hpexp_thin_pool>mitaka<pike hpexp_zoning_request:bool>mitaka<pike
      hplefthand_api_url=hpelefthand_api_url>icehouse<pike hplefthand_clustername=hpelefthand_clustername>icehouse<pike
      hplefthand_debug=hpelefthand_debug>icehouse<pike
      hplefthand_iscsi_chap_enabled=hpelefthand_iscsi_chap_enabled>icehouse<pike
      hplefthand_password=hpelefthand_password>icehouse<pike hplefthand_username=hpelefthand_username>icehouse<pike
      hpmsa_api_protocol:http|https>liberty<pike hpmsa_backend_name>liberty<pike
      hpmsa_backend_type:linear|virtual>liberty<pike hpmsa_iscsi_ips>liberty<pike
      hpmsa_verify_certificate:bool>liberty<pike hpmsa_verify_certificate_path>liberty<pike
      hpxp_async_copy_check_interval=hpexp_async_copy_check_interval>liberty<pike
      hpxp_compute_target_ports=hpexp_compute_target_ports>liberty<pike
      hpxp_copy_check_interval=hpexp_copy_check_interval>liberty<pike hpxp_copy_speed=hpexp_copy_speed>liberty<pike
      hpxp_default_copy_method=hpexp_default_copy_method>liberty<pike
      hpxp_group_request=hpexp_group_request>liberty<pike hpxp_horcm_add_conf=hpexp_horcm_add_conf>liberty<pike
      hpxp_horcm_name_only_discovery=hpexp_horcm_name_only_discovery>liberty<pike
      hpxp_horcm_numbers=hpexp_horcm_numbers>liberty<pike
      hpxp_horcm_resource_name=hpexp_horcm_resource_name>liberty<pike hpxp_horcm_user=hpexp_horcm_user>liberty<pike
      hpxp_ldev_range=hpexp_ldev_range>liberty<pike hpxp_pool=hpexp_pool>liberty<pike
      hpxp_storage_cli=hpexp_storage_cli>liberty<pike hpxp_storage_id=hpexp_storage_id>liberty<pike
      hpxp_target_ports=hpexp_target_ports>liberty<pike hpxp_thin_pool=hpexp_thin_pool>liberty<pike
      hpxp_zoning_request=hpexp_zoning_request>liberty<pike hypermetro_devices>mitaka<pike
      ibmnas_platform_type>juno<mitaka iet_conf<2024.2 ignore_pool_full_threshold:bool>liberty<pike
      image_compress_on_upload:bool>train image_conversion_address_space_limit:int>ussuri
      image_conversion_cpu_limit:int>ussuri image_conversion_dir image_conversion_disable:bool>zed
      image_upload_use_cinder_backend:bool>liberty image_upload_use_internal_tenant:bool>liberty
      image_volume_cache_enabled:bool>liberty image_volume_cache_max_count:int>liberty
      image_volume_cache_max_size_gb:int>liberty infinidat_pool_name>ocata<pike infortrend_cli_cache:bool>train
      infortrend_cli_max_retries:int>liberty infortrend_cli_path>liberty infortrend_cli_timeout:int>liberty
      infortrend_iqn_prefix>train infortrend_pools_name>liberty infortrend_provisioning>liberty<pike
      infortrend_slots_a_channels_id>liberty infortrend_slots_b_channels_id>liberty infortrend_tiering>liberty<pike
      init_host_max_objects_retrieval:int>stein initiator_assign_sandstone_target_ip>ussuri
      initiator_auto_deregistration:bool>kilo<pike initiator_auto_registration:bool>juno<pike instance_format<kilo
      instance_uuid_format<kilo instorage_mcs_allow_tenant_qos:bool>queens instorage_mcs_iscsi_chap_enabled:bool>queens
      instorage_mcs_localcopy_rate:int>queens instorage_mcs_localcopy_timeout:int>queens
      instorage_mcs_vol_autoexpand:bool>queens instorage_mcs_vol_compression:bool>queens
      instorage_mcs_vol_grainsize:int>queens instorage_mcs_vol_intier:bool>queens instorage_mcs_vol_iogrp>queens
      instorage_mcs_vol_rsize:int>queens instorage_mcs_vol_warning:int>queens instorage_mcs_volpool_name>queens
      instorage_san_secondary_ip>queens io_port_list>liberty<pike iops_for_image_migration:int>2023.1
      iscsi_helper=target_helper<stein iscsi_initiators>juno<pike iscsi_iotype<2026.1
      iscsi_ip_address=target_ip_address<stein iscsi_num_targets:int<liberty iscsi_port=target_port<stein
      iscsi_protocol=target_protocol>kilo<stein iscsi_secondary_ip_addresses=target_secondary_ip_addresses>kilo
      iscsi_target_flags>liberty iscsi_target_prefix=target_prefix<stein iscsi_write_cache>juno
      ise_completion_retries:int>kilo<pike ise_connection_retries:int>kilo<pike ise_raid:int>kilo<pike
      ise_retry_interval:int>kilo<pike ise_storage_pool:int>kilo<pike iser_helper iser_ip_address
      iser_num_targets:int<liberty iser_port iser_target_prefix java_path>train jovian_block_size>wallaby
      jovian_ignore_tpath>wallaby jovian_pool>wallaby jovian_recovery_delay:int>wallaby
      kaminario_nodedup_substring>newton<ocata keystone_catalog_info>mitaka kioxia_block_size:int>wallaby
      kioxia_cafile>wallaby kioxia_desired_bw_per_gb:int>wallaby kioxia_desired_iops_per_gb:int>wallaby
      kioxia_max_bw_per_gb:int>wallaby kioxia_max_iops_per_gb:int>wallaby kioxia_max_replica_down_time:int>wallaby
      kioxia_num_replicas:int>wallaby kioxia_provisioning_type:THICK|THIN>wallaby kioxia_same_rack_allowed:bool>wallaby
      kioxia_snap_reserved_space_percentage:int>wallaby kioxia_snap_vol_reserved_space_percentage:int>wallaby
      kioxia_snap_vol_span_allowed:bool>wallaby kioxia_span_allowed:bool>wallaby kioxia_token>wallaby kioxia_url>wallaby
      kioxia_vol_reserved_space_percentage:int>wallaby kioxia_writable:bool>wallaby kombu_ssl_ca_certs<icehouse
      kombu_ssl_certfile<icehouse kombu_ssl_keyfile<icehouse kombu_ssl_version<icehouse
      lenovo_api_protocol:http|https>liberty<pike lenovo_backend_name>liberty<pike
      lenovo_backend_type:linear|virtual>liberty<pike lenovo_iscsi_ips>liberty<pike
      lenovo_verify_certificate:bool>liberty<pike lenovo_verify_certificate_path>liberty<pike lio_initiator_iqns<liberty
      list_notifier_drivers=notification_driver<havana lock_path<kilo log_config=log_config_append<kilo
      log_config_append>icehouse<kilo log_date_format<kilo log_dir<kilo log_file<kilo log_format<kilo
      logdir=log_dir<kilo logfile=log_file<kilo logfile_mode<havana logging_context_format_string<kilo
      logging_debug_format_suffix<kilo logging_default_format_string<kilo logging_exception_prefix<kilo
      lvm_conf_file>kilo lvm_max_over_subscription_ratio:float>mitaka<rocky lvm_mirrors:int lvm_share_target:bool>2023.1
      lvm_suppress_fd_warnings:bool>newton lvm_type managed_replication_target:bool>liberty<mitaka
      management_ips>liberty<pike manager_ips>stein matchmaker_heartbeat_freq:int<icehouse
      matchmaker_heartbeat_ttl:int<icehouse matchmaker_ringfile<icehouse max_age:int max_gigabytes:int<liberty
      max_header_line:int>icehouse<mitaka max_luns_per_storage_group:int>icehouse<pike max_over_subscription_ratio>kilo
      memcached_servers<icehouse message_reap_interval:int>pike message_ttl:int>newton metro_domain_name>newton<pike
      metro_san_address>newton<pike metro_san_password>newton<pike metro_san_user>newton<pike
      metro_storage_pools>newton<pike migration_create_volume_timeout_secs:int monkey_patch:bool monkey_patch_modules
      msa_vdisk>icehouse<kilo multi_pool_support>ocata<pike my_ip nas_host>newton<pike nas_ip=nas_host>icehouse<pike
      nas_login>icehouse<pike nas_mount_options>kilo<pike nas_password>icehouse<pike nas_private_key>icehouse<pike
      nas_secure_file_operations>kilo<pike nas_secure_file_permissions>kilo<pike nas_share_path>kilo<pike
      nas_ssh_port>icehouse<pike nas_volume_prov_type:thin|thick>liberty naviseccli_path>icehouse<pike
      nec_actual_free_capacity:bool>ocata<queens nec_backend_max_ld_count:int>ocata<queens
      nec_backup_ldname_format>ocata<queens nec_backup_pools>ocata<queens nec_diskarray_name>ocata<queens
      nec_iscsi_portals_per_cont:int>ocata<queens nec_ismcli_fip>ocata<queens nec_ismcli_password>ocata<queens
      nec_ismcli_privkey>ocata<queens nec_ismcli_user>ocata<queens nec_ismview_alloptimize:bool>ocata<queens
      nec_ismview_dir>ocata<queens nec_ldname_format>ocata<queens nec_ldset>ocata<queens
      nec_ldset_for_controller_node>ocata<queens nec_pools>ocata<queens nec_queryconfig_view:bool>ocata<queens
      nec_ssh_pool_port_number:int>ocata<queens nec_unpairthread_timeout:int>ocata<queens
      netapp_controller_ips>icehouse<pike netapp_copyoffload_tool_path>icehouse<pike
      netapp_enable_multiattach:bool>liberty<pike netapp_eseries_host_type=netapp_host_type>kilo<pike
      netapp_host_type>liberty<pike netapp_login>icehouse<pike netapp_lun_ostype>liberty<pike
      netapp_lun_space_reservation:enabled|disabled>liberty<pike netapp_partner_backend_name>kilo<pike
      netapp_password>icehouse<pike netapp_pool_name_search_pattern>liberty<pike
      netapp_replication_aggregate_map>newton<pike netapp_sa_password>icehouse<pike netapp_server_hostname>icehouse<pike
      netapp_server_port:int>icehouse<pike netapp_size_multiplier:float>icehouse<pike
      netapp_snapmirror_quiesce_timeout:int>newton<pike netapp_storage_family>icehouse<pike
      netapp_storage_pools=netapp_pool_name_search_pattern>icehouse<pike netapp_storage_protocol>icehouse<pike
      netapp_transport_type>icehouse<pike netapp_vfiler>icehouse<pike
      netapp_volume_list=netapp_pool_name_search_pattern>icehouse<pike netapp_vserver>icehouse<pike
      netapp_webservice_path>icehouse<pike nexenta_blocksize<pike nexenta_chunksize:int>mitaka<pike
      nexenta_client_address>mitaka<pike
      nexenta_dataset_compression:on|off|gzip|gzip-1|gzip-2|gzip-3|gzip-4|gzip-5|gzip-6|gzip-7|gzip-8|gzip-9|lzjb|zle|lz4>mitaka<pike
      nexenta_dataset_dedup>mitaka<pike nexenta_dataset_description>mitaka<pike nexenta_host<pike
      nexenta_iscsi_service>mitaka<pike nexenta_iscsi_target_portal_port:int<pike nexenta_lun_container>mitaka<pike
      nexenta_mount_point_base>icehouse<pike nexenta_nbd_symlinks_dir>newton<pike
      nexenta_nms_cache_volroot:bool>icehouse<pike nexenta_ns5_blocksize:int>mitaka<pike nexenta_password<pike
      nexenta_rest_address>mitaka<pike nexenta_rest_password>mitaka<pike nexenta_rest_port:int<pike
      nexenta_rest_protocol<pike nexenta_rest_user>mitaka<pike nexenta_rrmgr_compression:int>icehouse<pike
      nexenta_rrmgr_connections:int>icehouse<pike nexenta_rrmgr_tcp_buf_size:int>icehouse<pike
      nexenta_shares_config>icehouse<pike nexenta_sparse:bool<pike nexenta_sparsed_volumes:bool>icehouse<pike
      nexenta_target_group_prefix<pike nexenta_target_prefix<pike nexenta_use_https:bool>ocata<pike nexenta_user<pike
      nexenta_volume<pike nexenta_volume_compression>icehouse<kilo nexenta_volume_group>mitaka<pike
      nfs_mount_attempts:int>kilo<pike nfs_mount_options<pike nfs_mount_point_base<pike nfs_oversub_ratio:float<mitaka
      nfs_qcow2_volumes:bool>ocata<pike nfs_shares_config<pike nfs_snapshot_support:bool>ocata<pike
      nfs_sparsed_volumes:bool<pike nfs_used_ratio:float<mitaka nimble_pool_name>juno<pike nimble_subnet_label>juno<pike
      nimble_verify_cert_path>ocata<pike nimble_verify_certificate>ocata<pike no_snapshot_gb_quota:bool
      notification_driver<icehouse notification_topics<icehouse nova_api_insecure:bool<pike
      nova_ca_certificates_file<pike nova_catalog_admin_info<queens nova_catalog_info<queens
      nova_endpoint_admin_template<queens nova_endpoint_template<queens
      num_iscsi_scan_tries=num_volume_device_scan_tries<liberty num_iser_scan_tries:int num_shell_tries:int
      num_volume_device_scan_tries:int nvme_connect_port:port>2023.1 nvmeof_conn_info_version:int>2023.1
      nvmet_ns_id:int>rocky nvmet_port_id:port>rocky os_privileged_user_auth_url>liberty<queens
      os_privileged_user_name>kilo<queens os_privileged_user_password>kilo<queens os_privileged_user_tenant>kilo<queens
      os_region_name=nova/region_name<rocky osapi_compute_link_prefix=osapi_volume_base_URL<queens osapi_max_limit:int
      osapi_max_request_body_size:int<ocata osapi_volume_base_URL<queens osapi_volume_ext_list osapi_volume_extension
      osapi_volume_listen osapi_volume_listen_port osapi_volume_use_ssl:bool>newton osapi_volume_workers:int>icehouse
      per_volume_size_limit:int>liberty periodic_fuzzy_delay:int periodic_interval:int policy_default_rule<liberty
      policy_dirs>kilo<liberty policy_file<liberty pool_id_filter>newton pool_size<icehouse pool_type>newton
      project_id_regex>yoga proxy>newton<pike public_endpoint>kilo publish_errors:bool<kilo pure_api_token>juno<pike
      pure_automatic_max_oversubscription_ratio:bool>mitaka<pike pure_eradicate_on_delete:bool>mitaka<pike
      pure_replica_interval_default:int>mitaka<pike pure_replica_retention_long_term_default:int>mitaka<pike
      pure_replica_retention_long_term_per_day_default:int>mitaka<pike
      pure_replica_retention_short_term_default:int>mitaka<pike pybasedir=state_path<queens
      qnap_management_url>ocata<pike qnap_poolname>ocata<pike qnap_storage_protocol>ocata<pike
      query_volume_filters>liberty<stein quobyte_client_cfg>kilo quobyte_mount_point_base>kilo
      quobyte_overlay_volumes:bool>stein quobyte_qcow2_volumes:bool>kilo quobyte_sparsed_volumes:bool>kilo
      quobyte_volume_from_snapshot_cache:bool>rocky quobyte_volume_url>kilo quota_backup_gigabytes:int>juno
      quota_backups:int>juno quota_consistencygroups:int>juno<2024.1 quota_driver quota_gigabytes:int
      quota_groups:int>newton quota_snapshots:int quota_volumes:int rabbit_durable_queues=amqp_durable_queues<icehouse
      rabbit_ha_queues:bool<icehouse rabbit_host<icehouse rabbit_hosts<icehouse rabbit_max_retries:int<icehouse
      rabbit_password<icehouse rabbit_port:int<icehouse rabbit_retry_backoff:int<icehouse
      rabbit_retry_interval:int<icehouse rabbit_use_ssl:bool<icehouse rabbit_userid<icehouse
      rabbit_virtual_host<icehouse rados_connect_timeout:int>juno<pike rados_connection_interval:int>liberty<pike
      rados_connection_retries:int>liberty<pike rbd_ceph_conf<pike rbd_cluster_name>liberty<pike
      rbd_flatten_volume_from_snapshot:bool<pike rbd_max_clone_depth:int<pike rbd_pool<pike rbd_secret_uuid<pike
      rbd_store_chunk_size:int>juno<pike rbd_user<pike reinit_driver_count:int>stein replication_api_class>juno<ocata
      replication_connect_timeout:int>ocata<pike replication_device>mitaka replication_devices>liberty<mitaka
      report_discard_supported:bool>mitaka report_interval:int request_timeout:int>kilo<mitaka
      reservation_clean_interval:int>pike reservation_expire:int reserved_image_namespaces>2023.1
      reserved_percentage:int resource_query_filters_file>pike rest_ip=backend_defaults/disco_rest_ip>ocata<stein
      restore_check_timeout:int>mitaka<pike restore_discard_excess_bytes:bool retry_interval:int>mitaka<pike
      root_helper<icehouse rootwrap_config rpc_backend<icehouse rpc_cast_timeout:int<icehouse
      rpc_conn_pool_size:int<icehouse rpc_response_timeout:int<icehouse rpc_thread_pool_size:int<icehouse
      rpc_zmq_bind_address<icehouse rpc_zmq_contexts:int<icehouse rpc_zmq_host<icehouse rpc_zmq_ipc_dir<icehouse
      rpc_zmq_matchmaker<icehouse rpc_zmq_port:int<icehouse rpc_zmq_topic_backlog:int<icehouse
      run_external_periodic_tasks:bool<liberty san_clustername<pike san_hosts>wallaby san_ip<pike san_is_local:bool<pike
      san_login<pike san_password<pike san_private_key<pike san_secondary_ip>juno<newton san_ssh_port<pike
      san_thin_provision:bool<pike san_zfs_volume_base<kilo sandstone_pool>ussuri
      scaleio_server_certificate_path>newton<pike scaleio_verify_server_certificate:bool>newton<pike
      scality_sofs_config<ocata scality_sofs_mount_point<ocata scality_sofs_volume_dir<ocata scheduler_default_filters
      scheduler_default_weighers scheduler_driver scheduler_driver_init_wait_time:int>train scheduler_host_manager
      scheduler_json_config_location scheduler_manager scheduler_max_attempts:int scheduler_topic<newton
      scheduler_weight_handler>newton scst_target_driver>kilo scst_target_iqn_name>kilo secondary_san_ip>newton<pike
      secondary_san_login>newton<pike secondary_san_password>newton<pike secondary_sc_api_port:port>newton<pike
      send_actions:bool>kilo service_down_time:int sf_account_prefix<pike sf_allow_template_caching:bool>kilo<pike
      sf_allow_tenant_qos:bool<pike sf_api_port<pike sf_emulate_512:bool<pike sf_enable_vag:bool>mitaka<pike
      sf_enable_volume_mapping:bool>liberty<pike sf_svip>liberty<pike sf_template_account_name>kilo<pike
      sf_volume_prefix>mitaka<pike sheepdog_store_address>liberty<pike sheepdog_store_port>liberty<pike
      sio_force_delete:bool>liberty<mitaka sio_max_over_subscription_ratio:float>newton<pike
      sio_protection_domain_id>liberty<pike sio_protection_domain_name>liberty<pike sio_rest_server_port>liberty<pike
      sio_round_volume_capacity:bool>liberty<pike sio_server_certificate_path>liberty<pike
      sio_storage_pool_id>liberty<pike sio_storage_pool_name>liberty<pike sio_storage_pools>liberty<pike
      sio_unmap_volume_before_deletion:bool>liberty<pike sio_verify_server_certificate:bool>liberty<pike
      smbfs_allocation_info_file_path>mitaka<queens smbfs_default_volume_format>juno<2026.1
      smbfs_mount_options>juno<pike smbfs_mount_point_base>juno<2026.1 smbfs_oversub_ratio:float>juno<queens
      smbfs_pool_mappings>pike<2026.1 smbfs_shares_config>juno<2026.1 smbfs_sparsed_volumes:bool>juno<queens
      smbfs_used_ratio:float>juno<queens snapshot_check_timeout:int>mitaka<pike snapshot_name_template
      snapshot_same_host:bool split_loggers:bool>rocky sql_connection=database/connection<juno
      sql_connection_debug=database/connection_debug<juno sql_connection_trace=database/connection_trace<juno
      sql_idle_timeout=database/idle_timeout<juno sql_max_overflow=database/max_overflow<juno
      sql_max_pool_size=database/max_pool_size<juno sql_max_retries=database/max_retries<juno
      sql_min_pool_size=database/min_pool_size<juno sql_retry_interval=database/retry_interval<juno
      sqlite_clean_db<mitaka sqlite_db<juno sqlite_synchronous:bool<juno srb_base_urls>kilo<mitaka
      ssh_conn_timeout:int<pike ssh_hosts_key_file>juno ssh_max_pool_conn:int<pike ssh_min_pool_conn:int<pike
      ssl_ca_file<mitaka ssl_cert_file<mitaka ssl_key_file<mitaka start_time>kilo state_path storage_availability_zone
      storage_protocol>newton storage_vnx_authentication_type>juno<pike
      storage_vnx_pool_name=storage_vnx_pool_names>icehouse<newton storage_vnx_pool_names>liberty<pike
      storage_vnx_security_file_dir>juno<pike storpool_replication:int>queens<ussuri storpool_template>queens<ussuri
      storwize_san_secondary_ip>mitaka<pike storwize_svc_allow_tenant_qos:bool>juno<pike
      storwize_svc_connection_protocol<mitaka storwize_svc_flashcopy_rate:int>mitaka<pike
      storwize_svc_flashcopy_timeout:int<pike storwize_svc_iscsi_chap_enabled:bool<pike
      storwize_svc_multihostmap_enabled:bool<pike storwize_svc_multipath_enabled:bool<pike
      storwize_svc_npiv_compatibility_mode:bool>juno<mitaka storwize_svc_stretched_cluster_partner>juno<pike
      storwize_svc_vol_autoexpand:bool<pike storwize_svc_vol_compression:bool<pike storwize_svc_vol_easytier:bool<pike
      storwize_svc_vol_grainsize:int<pike storwize_svc_vol_iogrp:int<pike storwize_svc_vol_nofmtdisk:bool>mitaka<pike
      storwize_svc_vol_rsize:int<pike storwize_svc_vol_warning:int<pike storwize_svc_volpool_name<pike
      strict_ssh_host_key_policy:bool>juno suppress_requests_ssl_warnings:bool>mitaka<pike swift_catalog_info>juno
      synology_admin_port:port>newton<pike synology_device_id>newton<pike synology_one_time_pass>newton<pike
      synology_password>newton<pike synology_pool_name>newton<pike synology_ssl_verify:bool>newton<pike
      synology_username>newton<pike syslog_log_facility<kilo
      target_helper:fake|ietadm|iscsictl|lioadm|nvmet|scstadmin|spdk-nvmeof|tgtadm>queens target_ip_address>queens
      target_port:port>queens target_prefix>queens target_protocol:iscsi|iser|nvmet_rdma|nvmet_tcp>queens
      target_secondary_ip_addresses>2023.1 tcp_keepalive:bool>juno tcp_keepalive_count:int>juno
      tcp_keepalive_interval:int>juno tcp_keepidle:int<mitaka tegile_default_pool>mitaka<pike
      tegile_default_project>mitaka<pike thres_avl_size_perc_start:int>icehouse<pike
      thres_avl_size_perc_stop:int>icehouse<pike tintri_api_version>liberty<pike
      tintri_image_cache_expiry_days:int>mitaka<pike tintri_image_shares_config>mitaka<pike
      tintri_server_hostname>liberty<pike tintri_server_password>liberty<pike tintri_server_username>liberty<pike
      trace_flags>liberty transfer_api_class unity_io_ports>ocata<pike unity_storage_pool_names>ocata<pike
      until_refresh:int use_chap_auth:bool>kilo use_default_quota_class:bool use_forwarded_for:bool
      use_igroups:bool>kilo<mitaka use_multipath_for_image_xfer:bool use_stderr:bool<kilo use_syslog:bool<kilo
      use_syslog_rfc_format:bool>icehouse<kilo verbose:bool<kilo verify_glance_signatures:disabled|enabled>rocky
      violin_dedup_capable_pools>newton<pike violin_dedup_only_pools>newton<pike violin_iscsi_target_ips>newton<pike
      violin_pool_allocation_method:random|largest|smallest>newton<pike violin_request_timeout:int>liberty<pike
      vmdk_allowed_types>2023.1 vmware_api_retry_count:int>icehouse<pike vmware_ca_file>liberty<pike
      vmware_cluster_name>liberty<pike vmware_connection_pool_size:int>ocata<pike vmware_host_ip>icehouse<pike
      vmware_host_password>icehouse<pike vmware_host_port:port>newton<pike vmware_host_username>icehouse<pike
      vmware_host_version>icehouse<pike vmware_image_transfer_timeout_secs:int>icehouse<pike
      vmware_insecure:bool>liberty<pike vmware_max_objects_retrieval:int>icehouse<pike
      vmware_task_poll_interval>icehouse<pike vmware_tmp_dir>juno<pike vmware_volume_folder>icehouse<pike
      vmware_wsdl_location>icehouse<pike volume_api_class volume_backend_name volume_clear volume_clear_ionice>icehouse
      volume_clear_size:int volume_copy_blkio_cgroup_name>juno volume_copy_bps_limit:int>juno volume_dd_blocksize
      volume_driver<pike volume_group volume_manager volume_name_prefix>mitaka<pike volume_name_template
      volume_number_multiplier:float>juno volume_service_inithost_offload:bool volume_tmp_dir<ocata volume_topic<newton
      volume_transfer_key_length:int volume_transfer_salt_length:int volume_usage_audit_period volumes_dir
      vpool_name>kilo<liberty vrts_lun_sparse:bool>rocky vrts_target_config>rocky
      vsp_async_copy_check_interval:int>ocata<pike vsp_auth_password>ocata<pike vsp_auth_user>ocata<pike
      vsp_compute_target_ports>ocata<pike vsp_copy_check_interval:int>ocata<pike vsp_copy_speed:int>ocata<pike
      vsp_default_copy_method:FULL|THIN>ocata<pike vsp_group_request:bool>ocata<pike vsp_horcm_add_conf:bool>ocata<pike
      vsp_horcm_numbers>ocata<pike vsp_horcm_pair_target_ports>ocata<pike vsp_horcm_password>ocata<pike
      vsp_horcm_user>ocata<pike vsp_ldev_range>ocata<pike vsp_pool>ocata<pike vsp_storage_id>ocata<pike
      vsp_target_ports>ocata<pike vsp_thin_pool>ocata<pike vsp_use_chap_auth:bool>ocata<pike
      vsp_zoning_request:bool>ocata<pike vzstorage_default_volume_format>newton<pike
      vzstorage_mount_options>liberty<pike vzstorage_mount_point_base>liberty<pike vzstorage_shares_config>liberty<pike
      vzstorage_sparsed_volumes:bool>liberty<pike vzstorage_used_ratio:float>liberty<pike windows_iscsi_lun_path<pike
      wsgi_keep_alive:bool>kilo<mitaka xenapi_connection_password<juno xenapi_connection_url<juno
      xenapi_connection_username<juno xenapi_nfs_server<juno xenapi_nfs_serverpath<juno xenapi_sr_base_path<juno
      xiv_chap>icehouse<newton xiv_ds8k_connection_type<newton xiv_ds8k_proxy<newton xiv_proxy<havana
      xtremio_array_busy_retry_count:int>liberty<pike xtremio_array_busy_retry_interval:int>liberty<pike
      xtremio_cluster_name>kilo<pike xtremio_volumes_per_glance_cache:int>mitaka<pike zadara_default_cache_policy<havana
      zadara_default_encryption<havana zadara_default_snap_policy:bool>newton<pike zadara_default_stripesize<icehouse
      zadara_default_striping_mode<icehouse zadara_password<pike zadara_use_iser:bool>newton<pike zadara_user<pike
      zadara_vol_encrypt:bool<pike zadara_vol_name_template<pike zadara_vol_thin:bool<kilo
      zadara_vpsa_allow_nonexistent_delete:bool<kilo zadara_vpsa_auto_detach_on_delete:bool<kilo
      zadara_vpsa_host>newton<pike zadara_vpsa_ip<kilo zadara_vpsa_poolname<pike zadara_vpsa_port<pike
      zadara_vpsa_use_ssl:bool<pike zfssa_cache_directory>liberty<pike zfssa_cache_project>liberty<pike
      zfssa_data_ip>kilo<pike zfssa_enable_local_cache:bool>liberty<pike zfssa_https_port>kilo<pike
      zfssa_initiator>juno<pike zfssa_initiator_config>liberty<pike zfssa_initiator_group>juno<pike
      zfssa_initiator_password>juno<pike zfssa_initiator_user>juno<pike zfssa_lun_compression>juno<pike
      zfssa_lun_logbias>juno<pike zfssa_lun_sparse:bool>juno<pike zfssa_lun_volblocksize>juno<pike
      zfssa_manage_policy:loose|strict>mitaka<pike zfssa_nfs_mount_options>kilo<pike zfssa_nfs_pool>kilo<pike
      zfssa_nfs_project>kilo<pike zfssa_nfs_share>kilo<pike
      zfssa_nfs_share_compression:off|lzjb|gzip-2|gzip|gzip-9>kilo<pike
      zfssa_nfs_share_logbias:latency|throughput>kilo<pike zfssa_pool>juno<pike zfssa_project>juno<pike
      zfssa_replication_ip>liberty<pike zfssa_rest_timeout:int>juno<pike zfssa_target_group>juno<pike
      zfssa_target_interfaces>juno<pike zfssa_target_password>juno<pike zfssa_target_portal>juno<pike
      zfssa_target_user>juno<pike zoning_mode>icehouse zteAheadReadSize:int>newton<pike zteCachePolicy:int>newton<pike
      zteChunkSize:int>newton<pike zteControllerIP0>newton<pike zteControllerIP1>newton<pike zteLocalIP>newton<pike
      ztePoolVoAllocatedPolicy:int>newton<pike ztePoolVolAlarmStopAllocatedFlag:int>newton<pike
      ztePoolVolAlarmThreshold:int>newton<pike ztePoolVolInitAllocatedCapacity:int>newton<pike
      ztePoolVolIsThin:int>newton<pike ztePoolVolMovePolicy:int>newton<pike zteSSDCacheSwitch:int>newton<pike
      zteStoragePool>newton<pike zteUserName>newton<pike zteUserPassword>newton<pike
    fc-zone-manager: >-
      brcd_sb_connector>icehouse cisco_sb_connector>juno enable_unsupported_driver:bool>newton fc_fabric_names>icehouse
      fc_san_lookup_service>icehouse zone_driver>icehouse zoning_policy>icehouse
    glance: region_name>2026.1
    key_manager: fixed_key>newton
    keymgr: >-
      api_class<newton encryption_api_url>juno<newton encryption_auth_url>juno<newton fixed_key=key_manager/fixed_key
    matchmaker_redis: host<icehouse password<icehouse port:int<icehouse
    nova: interface:public|admin|internal>pike region_name>pike token_auth_url>pike
    nova_group: >-
      interface:public|admin|internal>pike<queens region_name>pike<queens token_auth_url>pike<queens
    profiler: profiler_enabled:bool>juno<mitaka trace_sqlalchemy:bool>juno<mitaka
    rpc_notifier2: topics<icehouse
    service_user: send_service_user_token:bool>queens
    ssl: ca_file>icehouse<kilo cert_file>icehouse<kilo key_file>icehouse<kilo
    backend_defaults: '*'
