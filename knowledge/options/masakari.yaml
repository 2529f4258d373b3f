# Options of Masakari and its monitors, by section, from Grizzly to 2026.1. From the declarations in its releases.

vocabularies:
  options:
    api: api_interface>pike api_version>pike region>pike
    callback: >-
      api_version>ocata<pike interface>ocata<pike retry_interval:int>ocata retry_max:int>ocata
    constraint_validation_cache: caching:bool>rocky expiration_time:int>rocky
    consul: agent_manage>yoga agent_storage>yoga agent_tenant>yoga matrix_config_file>yoga
    coordination: backend_url>zed
    default: >-
      api_paste_config=wsgi/api_paste_config>ocata<2026.1 auth_strategy:keystone|noauth2>ocata bindir>ocata
      check_expired_notifications_interval:int>victoria client_socket_timeout=wsgi/client_socket_timeout>ocata<2026.1
      duplicate_notification_detection_interval:int>ocata engine_manager>ocata fatal_exception_format_errors:bool>ocata
      host>ocata host_failure_recovery_threads:int>pike hostmonitor_manager>pike hostname>ussuri
      instancemonitor_manager>ocata introspectiveinstancemonitor_manager>rocky masakari_api_listen>ocata
      masakari_api_listen_port:int>ocata masakari_api_workers:int>ocata masakari_topic>ocata
      max_header_line=wsgi/max_header_line>ocata<2026.1 monkey_patch:bool>ocata monkey_patch_modules>ocata
      notification_driver>ocata notifications_expired_interval:int>victoria nova_api_insecure:bool>ocata
      nova_ca_certificates_file>ocata nova_catalog_admin_info>ocata nova_catalog_info>ocata<pike
      nova_endpoint_admin_template>ocata<pike nova_endpoint_template>ocata<pike os_privileged_user_auth_url>ocata
      os_privileged_user_name>ocata os_privileged_user_password>ocata os_privileged_user_tenant>ocata
      os_project_domain_name>pike os_region_name>ocata os_system_scope>wallaby os_user_domain_name>pike
      osapi_masakari_link_prefix>ocata osapi_max_limit:int>ocata periodic_enable:bool>ocata
      periodic_fuzzy_delay:int>ocata periodic_interval_max:int>ocata process_unfinished_notifications_interval:int>pike
      processmonitor_manager>pike pybasedir>ocata report_interval:int>ocata
      retry_notification_new_status_interval:int>pike secure_proxy_ssl_header=wsgi/secure_proxy_ssl_header>ocata<2026.1
      service_down_time:int>ocata ssl_ca_file=wsgi/ssl_ca_file>ocata<2026.1
      ssl_cert_file=wsgi/ssl_cert_file>ocata<2026.1 ssl_key_file=wsgi/ssl_key_file>ocata<2026.1 state_path>ocata
      tcp_keepidle=wsgi/tcp_keepidle>ocata<2026.1 tempdir>ocata use_forwarded_for:bool>ocata use_ssl:bool>ocata
      verify_interval:int>ocata wait_period_after_evacuation:int>ocata wait_period_after_power_off:int>ocata
      wait_period_after_power_on:int>ocata wait_period_after_service_disabled:int>ocata<pike
      wait_period_after_service_update:int>pike wsgi_default_pool_size=wsgi/default_pool_size>ocata<2026.1
      wsgi_keep_alive=wsgi/keep_alive>ocata<2026.1 wsgi_log_format=wsgi/wsgi_log_format>ocata<2026.1
    host: >-
      api_retry_interval:int>pike api_retry_max:int>pike corosync_multicast_interfaces>pike
      corosync_multicast_ports>pike disable_ipmi_check:bool>pike ipmi_retry_interval:int>pike ipmi_retry_max:int>pike
      ipmi_timeout:int>pike monitoring_driver>pike monitoring_interval:int>pike monitoring_samples:int>wallaby
      pacemaker_node_type:autodetect|cluster|remote>wallaby restrict_to_remotes:bool>ussuri stonith_wait:int>pike
      tcpdump_timeout:int>pike
    host_failure: >-
      add_reserved_host_to_aggregate:bool>pike evacuate_all_instances:bool>pike
      ha_enabled_instance_metadata_key>victoria ignore_instances_in_error_state:bool>pike service_disable_reason>xena
    instance_failure: ha_enabled_instance_metadata_key>victoria process_all_instances:bool>pike
    introspectiveinstancemonitor: >-
      callback_paused_event:bool>rocky<wallaby guest_monitoring_failure_threshold:int>rocky
      guest_monitoring_interval:int>rocky guest_monitoring_timeout:int>rocky qemu_guest_agent_sock_path>rocky
    keystone: >-
      auth_url>ocata<pike password>ocata<pike project_domain_name>ocata<pike project_name>ocata<pike region>ocata<pike
      username>ocata<pike
    kubernetes: monitoring_node_labels>2025.2
    libvirt: connection_uri>queens
    osapi_v1: extensions_blacklist>ocata extensions_whitelist>ocata project_id_regex>ocata
    process: >-
      api_retry_interval:int>pike api_retry_max:int>pike check_interval:int>pike process_list_path>pike
      restart_interval:int>pike restart_retries:int>pike
    process_failure: service_disable_reason>xena
    resource_finder_cache: caching:bool>rocky expiration_time:int>rocky
    service_extension_cache: caching:bool>rocky expiration_time:int>rocky
    taskflow: connection>stein
    taskflow_driver_recovery_flows: >-
      host_auto_failure_recovery_tasks>rocky host_rh_failure_recovery_tasks>rocky instance_failure_recovery_tasks>rocky
      process_failure_recovery_tasks>rocky
    wsgi: >-
      api_paste_config>ocata client_socket_timeout:int>ocata default_pool_size:int>ocata keep_alive:bool>ocata
      max_header_line:int>ocata secure_proxy_ssl_header>ocata ssl_ca_file>ocata ssl_cert_file>ocata ssl_key_file>ocata
      tcp_keepidle:int>ocata wsgi_log_format>ocata
