# What Keepalived knows in which block, from 1.2.7 to 2.4.3; `top` is outside of all. From the parsers of its releases.

vocabularies:
  options:
    top: >-
      SSL bfd_instance>2.0.0 child_wait_time>2.0.0 garp_group>1.3.0 global_defs interface_up_down_delays>2.2.4
      linkbeat_interfaces>2.0.20 namespace_with_ipsets>1.3.0 net_namespace>1.3.0 net_namespace_ipvs>2.1.0
      static_ipaddress static_routes static_rules>1.3.0 track_file>2.1.0 track_group>2.0.10 use_pid_dir>1.3.0
      virtual_server virtual_server_group vrrp_instance vrrp_script vrrp_sync_group vrrp_track_file>2.0.0
      vrrp_track_process>2.0.20
    global_defs: >-
      bfd_cpu_affinity>2.0.20 bfd_no_swap>2.0.0 bfd_priority>2.0.0 bfd_process_name>2.0.20 bfd_rlimit_rtime>2.0.0
      bfd_rlimit_rttime>2.1.0 bfd_rt_priority>2.0.0 checker_cpu_affinity>2.0.20 checker_log_all_failures>2.0.20
      checker_no_swap>1.3.0 checker_priority>1.3.0 checker_process_name>2.2.0 checker_rlimit_rtime>2.0.0
      checker_rlimit_rttime>2.1.0 checker_rt_priority>2.0.0 config_save_dir>2.2.4 data_use_instance>2.2.4
      dbus_no_interface_name>2.3.0 dbus_service_name>1.4.0 default_interface>1.3.0 disable_local_igmp>2.2.0
      dynamic_interfaces>2.0.0 enable_dbus>1.3.0 enable_script_security>1.3.0 enable_snmp_checker>1.3.0
      enable_snmp_keepalived>1.3.0 enable_snmp_rfc>1.3.0 enable_snmp_rfcv2>1.3.0 enable_snmp_rfcv3>1.3.0
      enable_snmp_vrrp>2.0.0 enable_traps fifo_write_vrrp_states_on_reload>2.2.8 include_check>2.2.0
      iproute_etc_dir>2.3.3 iproute_usr_dir>2.3.3 json_dump_file>2.3.3 json_version>2.2.8 log_unknown_vrids>2.0.20
      lvs_flush>1.3.0 lvs_flush_on_stop>2.2.0 lvs_flush_onstop>2.0.20 lvs_netlink_cmd_rcv_bufs>2.0.0
      lvs_netlink_cmd_rcv_bufs_force>2.0.0 lvs_netlink_monitor_rcv_bufs>2.0.0 lvs_netlink_monitor_rcv_bufs_force>2.0.0
      lvs_notify_fifo>1.4.0 lvs_notify_fifo_script>1.4.0 lvs_process_name>2.0.20 lvs_sync_daemon>1.3.0
      lvs_timeouts>1.3.0 max_auto_priority>2.1.0 min_auto_priority_delay>2.1.0 nftables>2.0.20 nftables_counters>2.0.20
      nftables_ifindex>2.0.20 nftables_ipvs>2.2.4 nftables_ipvs_priority>2.2.4 nftables_ipvs_start_fwmark>2.2.4
      nftables_priority>2.0.20 no_checker_emails>2.0.0 no_email_faults>2.0.0 notification_email notification_email_from
      notify_fifo>1.4.0 notify_fifo_script>1.4.0 plugin_dir<1.3.0 process_monitor_rcv_bufs>2.0.20
      process_monitor_rcv_bufs_force>2.0.20 process_name>2.0.20 process_names>2.0.20 random_seed>2.0.20
      reload_check_config>2.2.0 reload_file>2.2.0 reload_repeat>2.1.0 reload_time_file>2.1.0 router_id
      rs_init_notifies>2.0.0 script_user>1.3.0 shutdown_script>2.1.0 shutdown_script_timeout>2.1.0 smtp_alert>2.0.0
      smtp_alert_checker>2.0.0 smtp_alert_vrrp>2.0.0 smtp_connect_timeout smtp_helo_name>1.3.0 smtp_server
      snmp_rs_stats_update_interval>2.3.0 snmp_socket>1.3.0 snmp_vs_stats_update_interval>2.3.0 startup_script>2.1.0
      startup_script_timeout>2.1.0 state_dump_file>2.3.3 stats_dump_file>2.3.3 tmp_config_directory>2.2.0 umask>2.0.10
      use_symlink_paths>2.3.0 v3_checksum_as_v2>2.2.8 vmac_addr_prefix>2.2.0 vmac_prefix>2.2.0
      vrrp_check_unicast_src>1.3.0 vrrp_cpu_affinity>2.0.20 vrrp_delay_after_boot>2.4.0 vrrp_down_timer_adverts>2.2.4
      vrrp_garp_extra_if>2.2.4 vrrp_garp_interval>1.3.0 vrrp_garp_lower_prio_delay>1.3.0
      vrrp_garp_lower_prio_repeat>1.3.0 vrrp_garp_master_delay>1.3.0 vrrp_garp_master_refresh>1.3.0
      vrrp_garp_master_refresh_repeat>1.3.0 vrrp_garp_master_repeat>1.3.0 vrrp_gna_interval>1.3.0
      vrrp_higher_prio_send_advert>1.3.5 vrrp_ipsets>1.3.0 vrrp_iptables>1.3.0 vrrp_lower_prio_no_advert>1.3.0
      vrrp_mcast_group4>1.2.13 vrrp_mcast_group6>1.2.13 vrrp_min_garp>2.0.20 vrrp_netlink_cmd_rcv_bufs>2.0.0
      vrrp_netlink_cmd_rcv_bufs_force>2.0.0 vrrp_netlink_monitor_rcv_bufs>2.0.0
      vrrp_netlink_monitor_rcv_bufs_force>2.0.0 vrrp_no_swap>1.3.0 vrrp_notify_fifo>1.4.0 vrrp_notify_fifo_script>1.4.0
      vrrp_notify_priority_changes>2.0.20 vrrp_owner_ignore_adverts>2.3.3 vrrp_priority>1.3.0 vrrp_process_name>2.0.20
      vrrp_rlimit_rtime>2.0.0 vrrp_rlimit_rttime>2.1.0 vrrp_rt_priority>2.0.0 vrrp_rx_bufs_multiplier>2.0.10
      vrrp_rx_bufs_policy>2.0.10 vrrp_skip_check_adv_addr>1.3.0 vrrp_startup_delay>2.0.20 vrrp_strict>1.3.0
      vrrp_version>1.3.0 vrrp_vmac_garp_intvl>2.2.0
    vrrp_instance: >-
      accept>1.2.19 advert_int auth_hmac>2.4.0 authentication check_unicast_src>2.1.0 debug dont_track_primary
      down_timer_adverts>2.2.4 garp_extra_if>2.2.4 garp_lower_prio_delay>1.3.0 garp_lower_prio_repeat>1.3.0
      garp_master_delay garp_master_refresh>1.2.13 garp_master_refresh_repeat>1.2.19 garp_master_repeat>1.2.19
      higher_prio_send_advert>1.3.5 interface kernel_rx_buf_size>2.0.10 linkbeat_use_polling>2.0.0
      lower_prio_no_advert>1.3.0 lvs_sync_daemon_interface mcast_dst_ip>2.2.8 mcast_src_ip native_ipv6 no_accept>1.3.0
      no_virtual_ipaddress>2.2.8 nopreempt notify notify_backup notify_deleted>2.1.0 notify_fault notify_master
      notify_master_rx_lower_pri>2.0.10 notify_priority_changes>2.0.20 notify_stop old_unicast_checksum>1.4.0
      owner_ignore_adverts>2.3.3 preempt preempt_delay priority promote_secondaries>1.3.0 skip_check_adv_addr>1.3.0
      smtp_alert state strict_mode>1.3.0 thread_timer_expired>2.3.3 timer_expired_backup>2.2.8 track_bfd>2.0.0
      track_file>2.0.0 track_interface track_process>2.0.20 track_script track_src_ip>2.0.0 unicast_fault_no_peer>2.2.8
      unicast_peer>1.2.13 unicast_src_ip>1.2.13 unicast_ttl>2.1.0 use_ipvlan>2.0.20 use_vmac use_vmac_addr>2.2.0
      v3_checksum_as_v2>2.2.8 version>1.2.19 virtual_ipaddress virtual_ipaddress_excluded virtual_router_id
      virtual_routes virtual_rules>1.3.0 vmac_garp_intvl>2.2.0 vmac_xmit_base>1.2.13 vrf>2.2.8
    vrrp_script: fall init_fail>1.3.5 interval rise script timeout user>1.3.0 weight
    vrrp_sync_group: >-
      global_tracking group notify notify_backup notify_fault notify_master notify_priority_changes>2.2.0
      notify_stop>2.0.0 smtp_alert sync_group_tracking_weight>2.0.0 track_bfd>2.0.0 track_file>2.0.0
      track_interface>2.0.0 track_process>2.0.20 track_script>2.0.0
    authentication: auth_pass auth_type
    virtual_server: >-
      alpha connect_timeout>2.0.20 delay_before_retry>1.4.0 delay_loop flag-1>1.3.0 flag-2>1.3.0 flag-3>1.3.0 ha_suspend
      hashed>1.3.0 hysteresis inhibit_on_failure>1.4.0 ip_family>1.3.0 lb_algo lb_kind lvs_method lvs_sched
      mh-fallback>2.0.20 mh-port>2.0.20 nat_mask<1.3.0 omega ops>1.2.13 persistence_engine>1.3.0 persistence_granularity
      persistence_timeout protocol quorum quorum_down quorum_up real_server retry>1.4.0 sh-fallback>1.3.0 sh-port>1.3.0
      smtp_alert>2.0.0 snmp_name>2.2.4 sorry_server sorry_server_inhibit>1.2.13 sorry_server_lvs_method>1.4.0
      virtualhost warmup>1.4.0 weight>1.4.0
    real_server: >-
      alpha>1.4.0 connect_timeout>2.0.20 delay_before_retry>1.4.0 delay_loop>1.4.0 inhibit_on_failure lthreshold
      lvs_method>1.4.0 notify_down notify_up retry>1.4.0 smtp_alert>2.0.0 snmp_name>2.2.4 uthreshold virtualhost>1.4.0
      warmup>1.4.0 weight BFD_CHECK DNS_CHECK FILE_CHECK HTTP_GET MISC_CHECK PING_CHECK SMTP_CHECK SSL_GET TCP_CHECK
      UDP_CHECK
    TCP_CHECK HTTP_GET SSL_GET MISC_CHECK: alpha delay_before_retry delay_loop log_all_failures retry warmup
    TCP_CHECK HTTP_GET SSL_GET: bind_if bind_port bindto connect_ip connect_port connect_timeout fwmark
    HTTP_GET SSL_GET: >-
      enable_sni fast_recovery http_protocol nb_get_retry sni_name tls_compliant url virtualhost
    url: >-
      digest path regex regex_max_offset regex_min_offset regex_no_match regex_options regex_stack status_code
      tls_compliant virtualhost
    MISC_CHECK: misc_dynamic misc_path misc_timeout user
    vrrp_track_process: >-
      delay>2.0.20 fork_delay>2.0.20 full_command>2.0.20 param_match>2.0.20 process>2.0.20 quorum>2.0.20
      quorum_max>2.0.20 terminate_delay>2.0.20 weight>2.0.20
    vrrp_track_file: file>2.0.0 init_file>2.0.0 weight>2.0.0
