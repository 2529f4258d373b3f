# Options of Neutron and its agents, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    '*': >-
      address>kilo<mitaka admin_tenant_name>liberty<2024.1 admin_user>liberty<mitaka agent_type:dhcp|l3>ussuri
      allsets:bool>newton auth_ca_cert>kilo auth_insecure:bool>kilo<mitaka auth_region>liberty<mitaka
      auth_url>liberty<mitaka base_query_rate_limit:int>2023.2 base_window_duration:int>2023.2
      bgp_router_id>mitaka<newton bgp_speaker_driver>mitaka<newton burst_query_rate_limit:int>2023.2
      burst_window_duration:int>2023.2 default_interface_name<kilo default_l2_gw_service_uuid<kilo
      default_l3_gw_service_uuid<kilo default_tz_uuid<kilo disable_process_locking:bool<kilo
      enable_metrics_collection:bool>kilo<mitaka endpoint_type>liberty endpoint_url>liberty<mitaka
      external_network_bridge>mitaka<stein force:bool>newton ip_versions>2023.2 local_network_vswitch>kilo<mitaka
      lock_path<kilo metadata_backlog:int>kilo metadata_proxy_group>pike metadata_proxy_shared_secret>kilo
      metadata_proxy_socket>pike metadata_proxy_socket_mode>kilo metadata_proxy_user>pike metadata_workers:int>kilo
      metrics_max_retries:int>kilo<mitaka nova_client_cert>kilo nova_client_priv_key>kilo nova_metadata_host>pike
      nova_metadata_insecure:bool>kilo nova_metadata_ip=nova_metadata_host>kilo nova_metadata_port>kilo
      nova_metadata_protocol:http|https>kilo nova_zone_id<havana nvp_cluster_uuid<icehouse
      nvp_controller_connection<icehouse ostype:NI|FI>kilo<mitaka ovs_integration_bridge>pike<2024.1
      ovsdb_connection>pike password>kilo<mitaka physical_network_vswitch_mappings>kilo<mitaka
      physical_networks>kilo<mitaka ports>kilo<mitaka prefix>newton qpid_heartbeat:int<juno qpid_hostname<juno
      qpid_hosts<juno qpid_password<juno qpid_port<juno qpid_protocol<juno qpid_sasl_mechanisms<juno
      qpid_tcp_nodelay:bool<juno qpid_username<juno quota_rbac_entry=quota_rbac_policy>newton<2024.1
      quota_rbac_policy:int>newton rate_limit_enabled:bool>2023.2 transport:SSH|TELNET>kilo<mitaka username>kilo<mitaka
      vif_types<kilo
    agent: >-
      agent_type>liberty<ussuri arp_responder:bool>juno availability_zone>mitaka baremetal_smartnic:bool>train
      check_child_processes_action:respawn|exit>kilo check_child_processes_interval:int>kilo
      comment_iptables_rules:bool>kilo debug_iptables_rules:bool>newton dont_fragment:bool>juno
      drop_flows_on_start:bool>liberty dscp:int>queens dscp_inherit:bool>queens enable_distributed_routing:bool>juno
      enable_metrics_collection:bool<kilo explicitly_egress_direct:bool>ussuri extensions>liberty
      get_datapath_retry_times:int>icehouse<kilo integration_bridge>icehouse<mitaka kill_scripts_path>train
      l2_population:bool local_network_vswitch<kilo log_agent_heartbeats:bool>liberty
      metrics_max_retries:int>icehouse<kilo minimize_polling:bool>icehouse ovsdb_monitor_respawn_interval:int>icehouse
      physical_interface_mappings>juno<kilo physical_network_vswitch_mappings<kilo polling_interval:int
      prevent_arp_spoofing:bool>kilo<pike quitting_rpc_timeout:int>kilo report_interval root_helper
      root_helper_daemon>kilo rpc_support_old_agents:bool<liberty tunnel_csum:bool>liberty tunnel_types
      use_helper_for_ns_read:bool>kilo use_random_fully:bool>zed veth_mtu:int<2024.1 virtual_switch_type>icehouse<kilo
      vxlan_udp_port
    bgp: >-
      chassis_router_vrf_id:int>2026.1 main_router_name>2026.1 main_router_vrf_id:int>2026.1
    cisco_csr_ipsec: status_check_interval:int>icehouse<kilo
    cisco_n1k: >-
      bridge_mappings<liberty default_network_profile<liberty default_policy_profile<liberty
      enable_tunneling:bool<liberty http_pool_size:int>juno<liberty http_timeout:int>juno<liberty
      integration_bridge<liberty local_ip<liberty network_node_policy_profile<liberty network_vlan_ranges<liberty
      poll_duration<liberty restrict_network_profiles:bool>kilo<liberty restrict_policy_profiles:bool>juno<liberty
      tenant_network_type<liberty tunnel_bridge<liberty vxlan_id_ranges<liberty
    cisco_plugins: nexus_plugin<juno vswitch_plugin<juno
    cli_script: dry_run:bool>zed
    contrail: api_server_ip>juno<mitaka api_server_port:int>juno<mitaka
    database: >-
      backend<juno connection connection_debug:int<juno connection_trace:bool<juno
      db_inc_retry_interval:bool>icehouse<juno db_max_retries:int>icehouse<juno db_max_retry_interval:int>icehouse<juno
      db_retry_interval:int>icehouse<juno engine>juno idle_timeout:int<juno max_overflow:int<juno max_pool_size:int<juno
      max_retries:int<juno min_pool_size:int<juno pool_timeout:int<juno reconnect_interval=retry_interval<juno
      retry_interval:int<juno slave_connection<juno sql_connection=connection<newton sql_dbpool_enable:bool<havana
      sql_idle_timeout=idle_timeout<juno sql_max_pool_size=max_pool_size<juno sql_max_retries=max_retries<juno
      sql_min_pool_size=min_pool_size<juno sqlalchemy_max_overflow=max_overflow<juno
      sqlalchemy_pool_timeout=pool_timeout<juno use_db_reconnect:bool>icehouse<juno use_tpool:bool<icehouse
    default: >-
      admin_password<liberty admin_tenant_name<liberty admin_user<liberty advertise_mtu:bool>kilo<ocata
      agent_down_time:int agent_mode>juno agent_type:dhcp|l3|lbaas>mitaka<newton allow_automatic_dhcp_failover:bool>kilo
      allow_automatic_l3agent_failover:bool>juno allow_bulk:bool allow_overlapping_ips:bool<zed
      allow_pagination:bool<ocata allow_sorting:bool<ocata allowed_conntrack_helpers>train
      allowed_rpc_exception_modules<juno allsets:bool>liberty<newton amqp_auto_delete:bool<juno
      amqp_durable_queues:bool<juno amqp_rpc_single_reply_queue:bool<havana api_extensions_path api_paste_config<mitaka
      api_workers:int>icehouse apic_system_id>juno<liberty auth_ca_cert>icehouse auth_insecure:bool>icehouse<kilo
      auth_region<liberty auth_strategy auth_url<liberty backdoor_port<liberty backlog:int base_mac
      bgp_drscheduler_driver>mitaka<newton bind_host bind_port bridge_mac_table_size:int>rocky
      bulk_reload_interval:int>ussuri cache_url>newton<queens check_child_processes:bool>juno<kilo
      check_child_processes_action:respawn|exit>juno<kilo check_child_processes_interval:int>juno<kilo
      cleanup_on_shutdown:bool>ussuri client_socket_timeout:int>kilo<mitaka code_profiling_calls_to_log:int>ussuri
      conf_dir>kilo control_exchange<juno core_plugin daemonize:bool<pike db_backend=database/backend<juno
      dbapi_use_tpool=database/use_tpool<icehouse debug:bool<kilo default_availability_zones>mitaka
      default_interface_name<kilo default_ipv4_subnet_pool>kilo<newton default_ipv6_subnet_pool>kilo<newton
      default_l2_gw_service_uuid<kilo default_l3_gw_service_uuid<kilo default_log_levels<kilo
      default_notification_level<juno default_publisher_id<juno default_service_cluster_uuid>icehouse<kilo
      default_tz_uuid<kilo device_driver<kilo dhcp_agent_notification:bool dhcp_agents_per_network:int
      dhcp_broadcast_reply:bool>kilo dhcp_confs dhcp_delete_namespaces:bool>icehouse<mitaka dhcp_domain<ocata
      dhcp_driver dhcp_lease_duration:int dhcp_lease_relay_socket<havana dhcp_lease_time=dhcp_lease_duration<newton
      dhcp_load_type:networks|subnets|ports>kilo dhcp_rebinding_time:int>queens dhcp_renewal_time:int>queens
      director<kilo director_port<kilo disable_process_locking:bool<kilo dns_domain>liberty dnsmasq_base_log_dir>liberty
      dnsmasq_config_file dnsmasq_dns_server=dnsmasq_dns_servers<newton dnsmasq_dns_servers>icehouse
      dnsmasq_enable_addr6_list:bool>ussuri dnsmasq_lease_max:int dnsmasq_local_resolv:bool>mitaka
      dnsmasq_txt_record>2026.1 driver dvr_base_mac>juno enable_code_profiling:bool>ussuri enable_conntrackd:bool>2025.1
      enable_default_route_bfd:bool>2023.2 enable_default_route_ecmp:bool>2023.2 enable_dvr:bool>pike
      enable_isolated_metadata:bool enable_metadata_network:bool enable_metadata_proxy:bool
      enable_ndp_proxy_by_default:bool>yoga enable_new_agents:bool>liberty
      enable_services_on_agents_with_admin_state_down:bool>kilo enable_signals:bool>2024.1<2026.1
      enable_snat_by_default:bool>liberty enable_traditional_dhcp:bool>wallaby endpoint_type<liberty
      external_dns_driver>mitaka external_ingress_mark>kilo external_network_bridge<mitaka external_pids
      fake_rabbit:bool<juno fatal_deprecations:bool<liberty filter_validation:bool>rocky force:bool<newton
      force_gateway_on_subnet:bool<newton force_metadata:bool>liberty gateway_external_network_id<train
      global_physnet_mtu:int>mitaka granular_traffic_data:bool>victoria group>kilo ha_confs_path>juno
      ha_conntrackd_enabled:bool>2025.1 ha_conntrackd_group:int>2025.1 ha_conntrackd_hashlimit:int>2025.1
      ha_conntrackd_hashsize:int>2025.1 ha_conntrackd_ipv4_mcast_addr>2025.1 ha_conntrackd_rcvsocketbuffer:int>2025.1
      ha_conntrackd_sndsocketbuffer:int>2025.1 ha_conntrackd_socketbuffersize:int>2025.1
      ha_conntrackd_socketbuffersize_max_grown:int>2025.1 ha_conntrackd_unix_backlog:int>2025.1
      ha_keepalived_state_change_server_threads:int>ocata ha_vrrp_advert_int:int>juno ha_vrrp_auth_password>juno
      ha_vrrp_auth_type>juno ha_vrrp_health_check_interval:int>ocata handle_internal_only_routers:bool host
      host_dvr_for_dhcp:bool>train http_retries:int>victoria http_timeout:int<kilo igmp_flood:bool>2024.1
      igmp_flood_reports:bool>2024.1 igmp_flood_unregistered:bool>2024.1 igmp_snooping_enable:bool>ussuri
      instance_format<kilo instance_uuid_format<kilo interface_driver ip_lib_force_root:bool ipam_driver>liberty
      ipv6_gateway>kilo ipv6_pd_enabled:bool>mitaka keepalived_use_no_track:bool>victoria<2023.1 kombu_ssl_ca_certs<juno
      kombu_ssl_certfile<juno kombu_ssl_keyfile<juno kombu_ssl_version<juno l3_ha:bool>juno l3_ha_net_cidr>juno
      l3_ha_network_physical_name>liberty l3_ha_network_type>liberty list_notifier_drivers=notification_driver<havana
      loadbalancer_pool_scheduler_driver<kilo loadbalancer_state_path<kilo lock_path<kilo
      log_config=log_config_append<kilo log_config_append>icehouse<kilo log_date_format<kilo log_dir<kilo log_file<kilo
      log_format<kilo logdir=log_dir<kilo logfile=log_file<kilo logfile_mode<havana logging_context_format_string<kilo
      logging_debug_format_suffix<kilo logging_default_format_string<kilo logging_exception_prefix<kilo
      mac_generation_retries:int<ocata matchmaker_heartbeat_freq:int<juno matchmaker_heartbeat_ttl:int<juno
      matchmaker_ringfile=matchmaker_ring/ringfile<juno max_allowed_address_pair:int>juno max_dns_nameservers:int
      max_fixed_ips_per_port:int<pike max_header_line:int>icehouse<mitaka max_l3_agents_per_router:int>juno
      max_request_body_size:int>icehouse<kilo max_routes:int max_rtr_adv_interval:int>mitaka max_subnet_host_routes:int
      measure_interval:int meta_flavor_driver_mappings<liberty metadata_access_mark>kilo metadata_backlog:int>icehouse
      metadata_dhcp_host_route:bool<icehouse metadata_port metadata_proxy_group>kilo metadata_proxy_shared_secret
      metadata_proxy_socket metadata_proxy_socket_mode>mitaka metadata_proxy_user>kilo
      metadata_proxy_watch_log:bool>kilo<pike metadata_workers:int>icehouse migration_plugin>2026.1
      min_l3_agents_per_router:int>juno<ocata min_rtr_adv_interval:int>mitaka monitor_cidr>kilo monitor_interface>kilo
      my_ip>2023.2 my_ipv6>2023.2 namespace>kilo network_auto_schedule:bool network_device_mtu<newton network_id<pike
      network_link_prefix>pike network_scheduler_driver notification_driver<juno notification_drivers>mitaka<newton
      notification_topics<juno notify_nova_on_port_data_changes:bool>icehouse
      notify_nova_on_port_status_changes:bool>icehouse nova_admin_auth_url>icehouse<mitaka
      nova_admin_password>icehouse<mitaka nova_admin_tenant_id>icehouse<mitaka nova_admin_tenant_name>kilo<mitaka
      nova_admin_username>icehouse<mitaka nova_api_insecure:bool>juno<kilo nova_ca_certificates_file>juno<kilo
      nova_client_cert>juno nova_client_priv_key>juno nova_metadata_host>pike nova_metadata_insecure:bool>juno
      nova_metadata_ip=nova_metadata_host<queens nova_metadata_port nova_metadata_protocol:http|https>juno
      nova_region_name=nova/region_name>icehouse<mitaka nova_url>icehouse<mitaka nsx_controllers>icehouse<kilo
      nsx_password>icehouse<kilo nsx_user>icehouse<kilo num_sync_threads:int nvp_cluster_uuid<icehouse
      nvp_controllers=nsx_controllers<kilo nvp_password=nsx_password<kilo nvp_user=nsx_user<kilo
      osapi_max_request_body_size=max_request_body_size>icehouse<kilo ovs_all_ports:bool<newton
      ovs_integration_bridge<2024.1 ovs_use_veth:bool ovs_vsctl_timeout=ovs/ovsdb_timeout>icehouse<stein
      ovsdb_connection>kilo<queens ovsdb_interface>kilo<queens ovsdb_timeout:int>queens pagination_max_limit
      password<kilo pd_confs>liberty<2025.1 pd_dhcp_driver>liberty<2025.1 periodic_fuzzy_delay:int periodic_interval:int
      pid_file policy_default_rule>kilo<liberty policy_dirs>kilo<liberty policy_file<liberty prefix>liberty<newton
      prefix_delegation_driver>liberty<2025.1 publish_errors:bool<kilo qpid_heartbeat:int<juno qpid_hostname<juno
      qpid_hosts<juno qpid_password<juno qpid_port:int<juno qpid_protocol<juno qpid_sasl_mechanisms<juno
      qpid_tcp_nodelay:bool<juno qpid_topology_version:int<juno qpid_username<juno ra_confs>juno
      rabbit_durable_queues=amqp_durable_queues<juno rabbit_ha_queues:bool<juno rabbit_host<juno rabbit_hosts<juno
      rabbit_max_retries:int<juno rabbit_password<juno rabbit_port:int<juno rabbit_retry_backoff:int<juno
      rabbit_retry_interval:int<juno rabbit_use_ssl:bool<juno rabbit_userid<juno rabbit_virtual_host<juno
      radvd_user>ussuri redirects:int<kilo report_interval:int req_timeout:int<juno resync_interval:int
      resync_throttle:int>stein retries:int<kilo retry_until_window:int root_helper<kilo router_auto_schedule:bool
      router_delete_namespaces:bool>icehouse<mitaka router_distributed:bool>juno router_id router_scheduler_driver
      routing_svc_helper_class>juno<kilo rpc_backend<juno rpc_cast_timeout:int<juno rpc_conn_pool_size:int<juno
      rpc_loop_interval:int>juno<kilo rpc_resources_processing_step:int>xena rpc_response_max_timeout:int>stein
      rpc_response_timeout:int<juno rpc_state_report_workers:int>mitaka rpc_thread_pool_size:int<juno
      rpc_workers:int>icehouse rpc_zmq_bind_address<juno rpc_zmq_contexts:int<juno rpc_zmq_host<juno
      rpc_zmq_ipc_dir<juno rpc_zmq_matchmaker<juno rpc_zmq_port:int<juno rpc_zmq_topic_backlog:int<juno
      run_external_periodic_tasks:bool<liberty send_arp_for_ha:int<pike send_events_interval:int>icehouse
      send_gratuitous_arp:int>juno<kilo service>kilo<newton service_plugins setproctitle>stein
      split_branches:bool>liberty<train sql_connection=database/connection<juno
      sql_connection_debug=database/connection_debug<juno sql_connection_trace=database/connection_trace<juno
      sql_idle_timeout=database/idle_timeout<juno sql_max_overflow=database/max_overflow<juno
      sql_max_pool_size=database/max_pool_size<juno sql_max_retries=database/max_retries<juno
      sql_min_pool_size=database/min_pool_size<juno sql_retry_interval=database/retry_interval<juno sqlite_db<juno
      sqlite_synchronous:bool<juno ssl_ca_file<mitaka ssl_cert_file<mitaka ssl_key_file<mitaka state_path
      subproject>liberty sync_plugin>2026.1 syslog_log_facility<kilo tcp_keepidle:int<mitaka use_namespaces:bool<mitaka
      use_ssl:bool use_stderr:bool<kilo use_syslog:bool<kilo use_syslog_rfc_format:bool>juno<kilo user>kilo
      user_group<kilo username<kilo vendor_pen>liberty<2025.1 verbose:bool<kilo vlan_qinq:bool>2025.1
      vlan_transparent:bool>kilo web_framework:legacy|pecan>mitaka<queens wsgi_keep_alive:bool>kilo<mitaka
    default_servicetype: description<havana service_definition<havana
    designate: >-
      admin_auth_url>mitaka<2024.1 admin_password>mitaka<2024.1 admin_tenant_id>mitaka<2024.1
      admin_tenant_name>mitaka<2024.1 admin_username>mitaka<2024.1 allow_reverse_dns_lookup:bool>mitaka
      ca_cert>newton<ocata insecure:bool>newton<ocata ipv4_ptr_zone_prefix_size>mitaka ipv6_ptr_zone_prefix_size>mitaka
      ptr_zone_email>mitaka url>mitaka
    dhcp: dhcp_rebinding_time:int>xena dhcp_renewal_time:int>xena enable_ipv6:bool>xena
    experimental: ipv6_pd_enabled:bool>2023.2 linuxbridge:bool>zed<2025.1
    fdb: shared_physical_device_mappings>newton
    fwaas: driver<newton enabled:bool<newton
    general: >-
      backlog_processing_interval:int>juno<kilo cfg_agent_down_time:int>juno<kilo default_security_group>juno<kilo
      ensure_nova_running:bool>juno<kilo l3_admin_tenant>juno<kilo management_network>juno<kilo
      service_vm_config_path>juno<kilo templates_path>juno<kilo
    haproxy: >-
      loadbalancer_state_path>icehouse<kilo send_gratuitous_arp:int>juno<kilo user_group>icehouse<kilo
    heleoslb: >-
      admin_password>icehouse<kilo admin_username>icehouse<kilo async_requests:bool>icehouse<kilo
      dummy_utif_id>icehouse<kilo esm_mgmt>icehouse<kilo inband_id>icehouse<kilo lb_flavor>icehouse<kilo
      lb_image>icehouse<kilo mgmt_id>icehouse<kilo oob_id>icehouse<kilo resource_pool_id>icehouse<kilo
      sync_interval:int>icehouse<kilo
    hosting_devices: >-
      csr1kv_booting_time:int>juno<kilo csr1kv_cfgagent_router_driver>juno<kilo csr1kv_configdrive_template>juno<kilo
      csr1kv_device_driver>juno<kilo csr1kv_flavor>juno<kilo csr1kv_image>juno<kilo csr1kv_password>juno<kilo
      csr1kv_plugging_driver>juno<kilo csr1kv_username>juno<kilo
    ipsec: config_base_dir<kilo ipsec_status_check_interval:int<kilo
    ironic: enable_notifications:bool>train
    l2pop: agent_boot_time:int<train
    l3_arista: >-
      l3_sync_interval:int>juno<liberty mlag_config:bool>juno<liberty primary_l3_host>juno<liberty
      primary_l3_host_password>juno<liberty primary_l3_host_username>juno<liberty secondary_l3_host>juno<liberty
      use_vrf:bool>juno<liberty
    l3_brocade_mlx: switch_names>kilo<mitaka
    l3_brocade_mlx_example: >-
      address>liberty<mitaka password>liberty<mitaka physical_networks>liberty<mitaka ports>liberty<mitaka
      username>liberty<mitaka
    linux_bridge: bridge_mappings>liberty<2025.1 physical_interface_mappings<2025.1
    local_ip: static_nat:bool>yoga
    macvtap: physical_interface_mappings>mitaka
    matchmaker_redis: host<juno password<juno port:int<juno
    matchmaker_ring: ringfile<juno
    metadata: >-
      auth_ca_cert>2023.2 host_proxy_listen_port:int>2025.1 metadata_proxy_shared_secret>2023.2 nova_client_cert>2023.2
      nova_client_priv_key>2023.2 nova_metadata_host>2023.2 nova_metadata_insecure:bool>2023.2
      nova_metadata_port:port>2023.2 nova_metadata_protocol:http|https>2023.2 provider_base_mac>2025.1
      provider_cidr>2025.1 provider_vlan_id:int>2025.1
    ml2: >-
      extension_drivers>juno external_network_type>liberty mechanism_drivers overlay_ip_version:int>newton
      path_mtu:int>kilo physical_network_mtus>kilo project_network_types>2026.1
      segment_mtu=default/global_physnet_mtu>kilo<2024.1 tenant_network_types=project_network_types
      tunnelled_network_rp_name>2023.1 type_drivers
    ml2_brocade_fi_ni: switch_names>kilo<mitaka
    ml2_brocade_mlx_example: >-
      address>liberty<mitaka ostype:NI|FI>liberty<mitaka password>liberty<mitaka physical_networks>liberty<mitaka
      ports>liberty<mitaka transport:SSH|TELNET>liberty<mitaka username>liberty<mitaka
    ml2_sriov: >-
      agent_required:bool>juno<mitaka exclude_devices>mitaka<newton physical_device_mappings>mitaka<newton
      supported_pci_vendor_devs>juno<ocata
    ml2_type_flat: flat_networks
    ml2_type_geneve: max_header_size:int>liberty vni_ranges>liberty
    ml2_type_gre: tunnel_id_ranges
    ml2_type_vlan: network_vlan_ranges
    ml2_type_vxlan: >-
      arp_responder:bool>mitaka<2025.1 enable_vxlan:bool>mitaka<2025.1 l2_population:bool>mitaka<2025.1
      local_ip>mitaka<2025.1 multicast_ranges>pike<2025.1 tos:int>mitaka<2025.1 ttl:int>mitaka<2025.1
      udp_dstport:port>pike<2025.1 udp_srcport_max:port>pike<2025.1 udp_srcport_min:port>pike<2025.1 vni_ranges
      vxlan_group
    netscaler_driver: >-
      netscaler_ncc_password>icehouse<kilo netscaler_ncc_uri>icehouse<kilo netscaler_ncc_username>icehouse<kilo
    network_log: burst_limit:int>queens local_output_log_base>queens rate_limit:int>queens
    nova: >-
      endpoint_type:public|admin|internal>mitaka live_migration_events:bool>wallaby<zed region_name>kilo vif_type<kilo
    nsx_dhcp: >-
      default_lease_time:int>icehouse<kilo domain_name>icehouse<kilo extra_domain_name_servers>icehouse<kilo
    nsx_lsn: sync_on_missing_data:bool>icehouse<kilo
    nsx_metadata: >-
      metadata_server_address>icehouse<kilo metadata_server_port:int>icehouse<kilo metadata_shared_secret>icehouse<kilo
    nsx_sync: >-
      always_read_status:bool>icehouse<kilo max_random_sync_delay:int>icehouse<kilo min_chunk_size:int>icehouse<kilo
      min_sync_req_delay:int>icehouse<kilo state_sync_interval:int>icehouse<kilo
    nvp_dhcp: >-
      default_lease_time=nsx_dhcp/default_lease_time>icehouse<kilo domain_name=nsx_dhcp/domain_name>icehouse<kilo
      extra_domain_name_servers=nsx_dhcp/extra_domain_name_servers>icehouse<kilo
    nvp_metadata: >-
      metadata_server_address=nsx_metadata/metadata_server_address>icehouse<kilo
      metadata_server_port=nsx_metadata/metadata_server_port>icehouse<kilo
      metadata_shared_secret=nsx_metadata/metadata_shared_secret>icehouse<kilo
    nvp_sync: >-
      always_read_status=nsx_sync/always_read_status<kilo max_random_sync_delay=nsx_sync/max_random_sync_delay<kilo
      min_chunk_size=nsx_sync/min_chunk_size<kilo min_sync_req_delay=nsx_sync/min_sync_req_delay<kilo
      state_sync_interval=nsx_sync/state_sync_interval<kilo
    nvsd: >-
      nvsd_ip>icehouse<mitaka nvsd_passwd>icehouse<mitaka nvsd_port:int>icehouse<mitaka nvsd_retries:int>icehouse<mitaka
      nvsd_user>icehouse<mitaka request_timeout:int>icehouse<mitaka
    openswan: ipsec_config_template<kilo ipsec_secret_template<kilo
    ovn: >-
      allow_stateless_action_supported:bool>2023.1<2025.1 bfd_min_rx:int>2026.1 bfd_min_tx:int>2026.1
      bfd_mult:int>2026.1 broadcast_arps_to_all_routers:bool>2024.2 dhcp_default_lease_time:int>newton
      disable_ovn_dhcp_for_baremetal_ports:bool>zed dns_records_ovn_owned:bool>2025.1 dns_servers>rocky
      enable_distributed_floating_ip:bool>queens fdb_age_threshold:int>2024.1 ha_failover_strategy>2026.1
      live_migration_activation_strategy>2025.1 localnet_learn_fdb:bool>2023.2 mac_binding_age_threshold:int>2024.1
      neutron_sync_mode>newton ovn_dhcp4_global_options>stein ovn_dhcp6_global_options>stein
      ovn_emit_need_to_frag:bool>train ovn_l3_admin_net_cidr>ocata<pike ovn_l3_mode:bool>newton ovn_l3_scheduler>newton
      ovn_metadata_enabled:bool>pike ovn_native_dhcp:bool>newton<pike ovn_nb_ca_cert>pike ovn_nb_certificate>pike
      ovn_nb_connection>newton ovn_nb_private_key>pike ovn_router_indirect_snat:bool>2024.2 ovn_sb_ca_cert>pike
      ovn_sb_certificate>pike ovn_sb_connection>newton ovn_sb_private_key>pike ovs_create_tap:bool>2026.1
      ovsdb_connection>newton<ocata ovsdb_connection_timeout:int>newton ovsdb_log_level>pike
      ovsdb_probe_interval:int>pike ovsdb_retry_max_interval:int>ussuri stateless_nat_enabled:bool>2025.2
      vhost_sock_dir>newton vif_type>newton
    ovn_nb_global: >-
      fdb_removal_limit:int>2024.1 ignore_lsp_down:bool>2024.1 mac_binding_removal_limit:int>2024.1
    ovs: >-
      agent_mode>mitaka bridge_mac_table_size:int>rocky bridge_mappings cleanup_on_shutdown:bool>ussuri
      daemonize:bool>ocata<pike datapath_type>liberty enable_metadata_proxy:bool>mitaka
      enable_snat_by_default:bool>mitaka<queens enable_tunneling:bool<kilo external_ingress_mark>mitaka
      external_pids>mitaka<queens gateway_external_network_id>mitaka<train ha_confs_path>mitaka
      ha_conntrackd_enabled:bool>2025.1 ha_conntrackd_group:int>2025.1 ha_conntrackd_hashlimit:int>2025.1
      ha_conntrackd_hashsize:int>2025.1 ha_conntrackd_ipv4_mcast_addr>2025.1 ha_conntrackd_rcvsocketbuffer:int>2025.1
      ha_conntrackd_sndsocketbuffer:int>2025.1 ha_conntrackd_socketbuffersize:int>2025.1
      ha_conntrackd_socketbuffersize_max_grown:int>2025.1 ha_conntrackd_unix_backlog:int>2025.1
      ha_keepalived_state_change_server_threads:int>ocata ha_vrrp_advert_int:int>mitaka ha_vrrp_auth_password>mitaka
      ha_vrrp_auth_type>mitaka ha_vrrp_health_check_interval:int>ocata handle_internal_only_routers:bool>mitaka
      igmp_flood:bool>2024.1 igmp_flood_reports:bool>2024.1 igmp_flood_unregistered:bool>2024.1
      igmp_snooping_enable:bool>ussuri int_peer_patch_port integration_bridge ip_lib_force_root:bool>mitaka<queens
      ipv6_gateway>mitaka keepalived_use_no_track:bool>victoria<2023.1 local_ip max_rtr_adv_interval:int>mitaka<queens
      metadata_access_mark>mitaka metadata_port:port>mitaka metadata_proxy_group>ocata<pike metadata_proxy_socket>newton
      metadata_proxy_user>ocata<pike metadata_proxy_watch_log:bool>ocata<pike min_rtr_adv_interval:int>mitaka<queens
      network_device_mtu:int>mitaka<newton network_id>ocata<pike network_vlan_ranges<kilo of_connect_timeout:int>liberty
      of_inactivity_probe:int>train of_interface:ovs-ofctl|native>liberty<train of_listen_address>liberty
      of_listen_port>liberty of_request_timeout:int>liberty openflow_processed_per_port:bool>zed openflow_rest_api<kilo
      ovs_all_ports:bool>newton ovs_integration_bridge=integration_bridge>mitaka<2024.1 ovs_use_veth:bool>mitaka<queens
      ovs_vsctl_timeout:int>mitaka<queens ovsdb_connection>kilo ovsdb_connection_timeout:int>2023.1
      ovsdb_debug:bool>rocky ovsdb_interface<stein ovsdb_ip<kilo ovsdb_port:int<kilo ovsdb_timeout:int>queens
      pd_confs>mitaka<queens pd_dhcp_driver>mitaka<queens pid_file>ocata<pike prefix_delegation_driver>mitaka<2025.1
      qos_meter_bandwidth:bool>2025.1 ra_confs>mitaka<queens radvd_user>ussuri resource_provider_bandwidths>stein
      resource_provider_default_hypervisor>xena resource_provider_hypervisors>ussuri
      resource_provider_inventory_defaults>stein resource_provider_packet_processing_inventory_defaults>yoga
      resource_provider_packet_processing_with_direction>yoga resource_provider_packet_processing_without_direction>yoga
      router_id>mitaka<pike send_arp_for_ha:int>mitaka<pike ssl_ca_cert_file>queens ssl_cert_file>queens
      ssl_key_file>queens tenant_network_type<kilo trunk_enabled:bool>2026.1 tun_peer_patch_port tunnel_bridge
      tunnel_id_ranges<kilo tunnel_interface<kilo tunnel_ip<kilo tunnel_key_max:int<kilo tunnel_key_min:int<kilo
      tunnel_type<kilo use_veth_interconnection:bool>juno<wallaby vendor_pen>mitaka<queens vhostuser_socket_dir>mitaka
    ovs_driver: >-
      vnic_type_blacklist=vnic_type_prohibit_list>stein<2024.1 vnic_type_prohibit_list>victoria
    placement: endpoint_type:public|admin|internal>ocata region_name>ocata
    plumgridnos: >-
      nos_server<havana nos_server_port<havana password<havana servertimeout:int<havana topologyname:int<havana
      username<havana
    proxy: >-
      admin_password<liberty admin_tenant_name<liberty admin_user<liberty auth_region<liberty auth_strategy<liberty
      auth_url<liberty
    qos: >-
      kernel_hz:int>mitaka<2025.1 notification_drivers>liberty<pike tbf_latency:int>mitaka<2025.1
    quotas: >-
      default_quota:int quota_driver quota_firewall:int<kilo quota_firewall_policy:int<kilo quota_firewall_rule:int<kilo
      quota_floatingip:int quota_health_monitor:int>icehouse<kilo quota_items<newton quota_member:int>icehouse<kilo
      quota_network:int quota_network_gateway:int<liberty quota_packet_filter:int<liberty quota_pool:int>icehouse<kilo
      quota_port:int quota_rbac_entry=quota_rbac_policy>liberty<newton quota_rbac_policy:int>mitaka<newton
      quota_router:int quota_security_group:int quota_security_group_rule:int quota_subnet:int
      quota_vip:int>icehouse<kilo track_quota_usage:bool>liberty
    restproxyagent: >-
      integration_bridge>icehouse<kilo polling_interval:int>icehouse<kilo virtual_switch_type>icehouse<kilo
    router: max_router_rules:int<kilo tenant_default_router_rule<kilo
    rpc_notifier2: topics<juno
    sdnve: >-
      base_url>icehouse<liberty controller_ips>icehouse<liberty default_tenant_type>icehouse<liberty
      format>icehouse<liberty info>icehouse<liberty integration_bridge>icehouse<liberty
      interface_mappings>icehouse<liberty of_signature>icehouse<liberty out_of_band:bool>icehouse<liberty
      overlay_signature>icehouse<liberty password>icehouse<liberty port>icehouse<liberty
      reset_bridge:bool>icehouse<liberty use_fake_controller:bool>icehouse<liberty userid>icehouse<liberty
    sdnve_agent: >-
      polling_interval:int>icehouse<liberty root_helper>icehouse<kilo rpc:bool>icehouse<liberty
    securitygroup: >-
      enable_ipset:bool>juno enable_security_group:bool>icehouse firewall_driver permitted_ethertypes>train
    service_providers: service_provider
    sql: >-
      connection=database/connection>icehouse<juno idle_timeout=database/idle_timeout>icehouse<juno
    sriov_driver: >-
      vnic_type_blacklist=vnic_type_prohibit_list>stein<2024.1 vnic_type_prohibit_list>victoria
    sriov_nic: >-
      exclude_devices>juno physical_device_mappings>juno resource_provider_bandwidths>stein
      resource_provider_default_hypervisor>xena resource_provider_hypervisors>ussuri
      resource_provider_inventory_defaults>stein
    ssl: ca_file>icehouse<kilo cert_file>icehouse<kilo key_file>icehouse<kilo
    switch: address<mitaka ostype<mitaka password<mitaka username<mitaka
    varmour: director<kilo director_port<kilo password<kilo username<kilo
    vcns: >-
      datacenter_moid<kilo datastore_id<kilo deployment_container_id<kilo external_network<kilo manager_uri<kilo
      password<kilo resource_pool_id<kilo task_status_check_interval:int<kilo user<kilo
    vlans: network_vlan_ranges<liberty tenant_network_type<liberty
    vpnagent: vpn_device_driver<kilo
    vrouter: >-
      flavor>kilo<mitaka image_id>kilo<mitaka keystone_url>kilo<mitaka management_network_id>kilo<mitaka
      nova_poll_interval:int>kilo<mitaka nova_spawn_timeout:int>kilo<mitaka tenant_admin_name>kilo<mitaka
      tenant_admin_password>kilo<mitaka tenant_id>kilo<mitaka vrouter_boot_timeout:int>kilo<mitaka
      vrouter_credentials>kilo<mitaka vrouter_poll_interval:int>kilo<mitaka
    vxlan: >-
      arp_responder:bool>mitaka<2025.1 enable_vxlan:bool<2025.1 l2_population:bool<2025.1 local_ip<2025.1
      multicast_ranges>pike<2025.1 tos:int<2025.1 ttl:int<2025.1 udp_dstport:port>pike<2025.1
      udp_srcport_max:port>pike<2025.1 udp_srcport_min:port>pike<2025.1 vni_ranges>mitaka<2025.1 vxlan_group<2025.1
    xenapi: >-
      connection_password>ocata<xena connection_url>ocata<xena connection_username>ocata<xena
    cfg_agent cisco ml2_arista ml2_brocade ml2_cisco ml2_fslsdn ml2_ncs ml2_odl ml2_cisco_apic n1kv nsx nvp mlnx eswitch ofc provider plumgriddirector restproxy syncmanager heleos hyperv physical_interface midonet meta radware: '*'
