# Options of the database servers, from what the programs print themselves (`--verbose --help` of MariaDB 10.11, 11.8
# and MySQL 8.0, 8.4, with the names that they still take and pass over), those that MariaDB's manual gives for later
# releases, and those that are gone.

vocabularies:
  options:
    mariadb mysql: >-
      abort_slave_event_count allow_suspicious_udfs ansi auto_increment_increment auto_increment_offset autocommit
      automatic_sp_privileges back_log basedir big_tables bind_address binlog_cache_size binlog_checksum
      binlog_direct_non_transactional_updates binlog_do_db binlog_expire_logs_seconds binlog_format binlog_ignore_db
      binlog_max_flush_queue_time binlog_order_commits binlog_row_event_max_size binlog_row_image binlog_row_metadata
      binlog_rows_query_log_events binlog_stmt_cache_size block_encryption_mode bulk_insert_buffer_size
      character_set_client_handshake character_set_filesystem character_set_server character_sets_dir chroot
      collation_server completion_type concurrent_insert connect_timeout console core_file datadir
      default_authentication_plugin default_password_lifetime default_storage_engine default_time_zone
      default_tmp_storage_engine default_week_format delay_key_write delayed_insert_limit delayed_insert_timeout
      delayed_queue_size disconnect_on_expired_password disconnect_slave_event_count div_precision_increment
      end_markers_in_json eq_range_index_dive_limit event_scheduler expire_logs_days explicit_defaults_for_timestamp
      external_locking flush flush_time ft_boolean_syntax ft_max_word_len ft_min_word_len ft_query_expansion_limit
      ft_stopword_file gdb general_log general_log_file group_concat_max_len help host_cache_size init_connect init_file
      init_slave innodb innodb_adaptive_flushing innodb_adaptive_flushing_lwm innodb_adaptive_hash_index
      innodb_adaptive_hash_index_parts innodb_autoextend_increment innodb_autoinc_lock_mode
      innodb_buffer_pool_chunk_size innodb_buffer_pool_dump_at_shutdown innodb_buffer_pool_dump_now
      innodb_buffer_pool_dump_pct innodb_buffer_pool_filename innodb_buffer_pool_load_abort
      innodb_buffer_pool_load_at_startup innodb_buffer_pool_load_now innodb_buffer_pool_size
      innodb_change_buffer_max_size innodb_change_buffering innodb_checksum_algorithm innodb_cmp_per_index_enabled
      innodb_compression_failure_threshold_pct innodb_compression_level innodb_compression_pad_pct_max
      innodb_data_file_path innodb_data_home_dir innodb_deadlock_detect innodb_default_row_format
      innodb_disable_sort_file_cache innodb_doublewrite innodb_fast_shutdown innodb_file_per_table innodb_fill_factor
      innodb_flush_log_at_timeout innodb_flush_log_at_trx_commit innodb_flush_method innodb_flush_neighbors
      innodb_flush_sync innodb_flushing_avg_loops innodb_force_recovery innodb_ft_aux_table innodb_ft_cache_size
      innodb_ft_enable_diag_print innodb_ft_enable_stopword innodb_ft_max_token_size innodb_ft_min_token_size
      innodb_ft_num_word_optimize innodb_ft_result_cache_limit innodb_ft_server_stopword_table innodb_ft_sort_pll_degree
      innodb_ft_total_cache_size innodb_ft_user_stopword_table innodb_io_capacity innodb_io_capacity_max
      innodb_lock_wait_timeout innodb_log_buffer_size innodb_log_file_size innodb_log_group_home_dir
      innodb_log_write_ahead_size innodb_lru_scan_depth innodb_max_dirty_pages_pct innodb_max_dirty_pages_pct_lwm
      innodb_max_purge_lag innodb_max_purge_lag_delay innodb_max_undo_log_size innodb_monitor_disable
      innodb_monitor_enable innodb_monitor_reset innodb_monitor_reset_all innodb_old_blocks_pct innodb_old_blocks_time
      innodb_online_alter_log_max_size innodb_open_files innodb_optimize_fulltext_only innodb_page_size
      innodb_print_all_deadlocks innodb_purge_batch_size innodb_purge_threads innodb_random_read_ahead
      innodb_read_ahead_threshold innodb_read_io_threads innodb_read_only innodb_rollback_on_timeout
      innodb_sort_buffer_size innodb_spin_wait_delay innodb_stats_auto_recalc innodb_stats_include_delete_marked
      innodb_stats_method innodb_stats_on_metadata innodb_stats_persistent innodb_stats_persistent_sample_pages
      innodb_stats_transient_sample_pages innodb_status_file innodb_status_output innodb_status_output_locks
      innodb_strict_mode innodb_sync_spin_loops innodb_table_locks innodb_temp_data_file_path innodb_tmpdir
      innodb_undo_directory innodb_undo_log_truncate innodb_undo_tablespaces innodb_use_native_aio
      innodb_write_io_threads interactive_timeout join_buffer_size keep_files_on_create key_buffer_size
      key_cache_age_threshold key_cache_block_size key_cache_division_limit language large_pages lc_messages
      lc_messages_dir lc_time_names local_infile lock_wait_timeout log_bin log_bin_index log_bin_trust_function_creators
      log_bin_use_v1_row_events log_error log_isam log_output log_queries_not_using_indexes log_raw log_short_format
      log_slave_updates log_slow_admin_statements log_slow_slave_statements log_tc log_tc_size
      log_throttle_queries_not_using_indexes long_query_time low_priority_updates lower_case_table_names
      master_info_file master_info_repository master_retry_count master_verify_checksum max_allowed_packet
      max_binlog_cache_size max_binlog_dump_events max_binlog_size max_binlog_stmt_cache_size max_connect_errors
      max_connections max_delayed_threads max_digest_length max_error_count max_heap_table_size max_join_size
      max_length_for_sort_data max_prepared_stmt_count max_relay_log_size max_seeks_for_key max_sort_length
      max_sp_recursion_depth max_user_connections max_write_lock_count memlock min_examined_row_limit myisam_block_size
      myisam_data_pointer_size myisam_max_sort_file_size myisam_mmap_size myisam_recover_options myisam_sort_buffer_size
      myisam_stats_method myisam_use_mmap net_buffer_length net_read_timeout net_retry_count net_write_timeout old
      old_alter_table old_style_user_limits open_files_limit optimizer_prune_level optimizer_search_depth
      optimizer_switch optimizer_trace optimizer_trace_features optimizer_trace_limit optimizer_trace_max_mem_size
      optimizer_trace_offset performance_schema performance_schema_accounts_size
      performance_schema_consumer_events_stages_current performance_schema_consumer_events_stages_history
      performance_schema_consumer_events_stages_history_long performance_schema_consumer_events_statements_current
      performance_schema_consumer_events_statements_history performance_schema_consumer_events_statements_history_long
      performance_schema_consumer_events_transactions_current performance_schema_consumer_events_transactions_history
      performance_schema_consumer_events_transactions_history_long performance_schema_consumer_events_waits_current
      performance_schema_consumer_events_waits_history performance_schema_consumer_events_waits_history_long
      performance_schema_consumer_global_instrumentation performance_schema_consumer_statements_digest
      performance_schema_consumer_thread_instrumentation performance_schema_digests_size
      performance_schema_events_stages_history_long_size performance_schema_events_stages_history_size
      performance_schema_events_statements_history_long_size performance_schema_events_statements_history_size
      performance_schema_events_transactions_history_long_size performance_schema_events_transactions_history_size
      performance_schema_events_waits_history_long_size performance_schema_events_waits_history_size
      performance_schema_hosts_size performance_schema_instrument performance_schema_max_cond_classes
      performance_schema_max_cond_instances performance_schema_max_digest_length performance_schema_max_file_classes
      performance_schema_max_file_handles performance_schema_max_file_instances performance_schema_max_index_stat
      performance_schema_max_memory_classes performance_schema_max_metadata_locks performance_schema_max_mutex_classes
      performance_schema_max_mutex_instances performance_schema_max_prepared_statements_instances
      performance_schema_max_program_instances performance_schema_max_rwlock_classes
      performance_schema_max_rwlock_instances performance_schema_max_socket_classes
      performance_schema_max_socket_instances performance_schema_max_sql_text_length
      performance_schema_max_stage_classes performance_schema_max_statement_classes
      performance_schema_max_statement_stack performance_schema_max_table_handles performance_schema_max_table_instances
      performance_schema_max_table_lock_stat performance_schema_max_thread_classes
      performance_schema_max_thread_instances performance_schema_session_connect_attrs_size
      performance_schema_setup_actors_size performance_schema_setup_objects_size performance_schema_users_size pid_file
      plugin_dir plugin_load plugin_load_add port port_open_timeout preload_buffer_size profiling_history_size
      query_alloc_block_size query_prealloc_size range_alloc_block_size read_buffer_size read_only read_rnd_buffer_size
      relay_log relay_log_index relay_log_info_file relay_log_info_repository relay_log_purge relay_log_recovery
      relay_log_space_limit replicate_do_db replicate_do_table replicate_ignore_db replicate_ignore_table
      replicate_rewrite_db replicate_same_server_id replicate_wild_do_table replicate_wild_ignore_table report_host
      report_password report_port report_user require_secure_transport rpl_stop_slave_timeout safe_user_create
      secure_file_priv server_id server_id_bits session_track_schema session_track_state_change
      session_track_system_variables session_track_transaction_info sha256_password_private_key_path
      sha256_password_public_key_path show_slave_auth_info skip_grant_tables skip_host_cache skip_name_resolve
      skip_networking skip_show_database skip_slave_start slave_allow_batching slave_checkpoint_period
      slave_compressed_protocol slave_exec_mode slave_load_tmpdir slave_max_allowed_packet slave_net_timeout
      slave_parallel_workers slave_pending_jobs_size_max slave_rows_search_algorithms slave_skip_errors
      slave_sql_verify_checksum slave_transaction_retries slave_type_conversions slow_launch_time slow_query_log
      slow_query_log_file socket sort_buffer_size sporadic_binlog_dump_fail sql_mode ssl ssl_ca ssl_capath ssl_cert
      ssl_cipher ssl_crl ssl_crlpath ssl_key stored_program_cache symbolic_links sync_binlog sync_master_info
      sync_relay_log sync_relay_log_info sysdate_is_now table_definition_cache table_open_cache
      table_open_cache_instances tc_heuristic_recover thread_cache_size thread_handling thread_stack tls_version
      tmp_table_size tmpdir transaction_alloc_block_size transaction_isolation transaction_prealloc_size
      transaction_read_only updatable_views_with_limit user verbose version wait_timeout
    mariadb: >-
      alter_algorithm analyze_max_length analyze_sample_percentage aria_block_size aria_checkpoint_interval
      aria_checkpoint_log_activity aria_encrypt_tables aria_force_start_after_recovery_failures aria_group_commit
      aria_group_commit_interval aria_log_dir_path aria_log_file_size aria_log_purge_type aria_max_sort_file_size
      aria_page_checksum aria_pagecache_age_threshold aria_pagecache_buffer_size aria_pagecache_division_limit
      aria_pagecache_file_hash_size aria_recover_options aria_repair_threads aria_sort_buffer_size aria_stats_method
      aria_sync_log_dir binlog_alter_two_phase binlog_annotate_row_events binlog_commit_wait_count
      binlog_commit_wait_usec binlog_file_cache_size binlog_gtid_index binlog_gtid_index_page_size
      binlog_gtid_index_span_min binlog_large_commit_threshold binlog_legacy_event_pos binlog_optimize_thread_scheduling
      binlog_space_limit bootstrap character_set_client character_set_collations column_compression_threshold
      column_compression_zlib_level column_compression_zlib_strategy column_compression_zlib_wrap date_format
      datetime_format deadlock_search_depth_long deadlock_search_depth_short deadlock_timeout_long
      deadlock_timeout_short debug debug_abort_slave_event_count debug_disconnect_slave_event_count debug_exit_info
      debug_gdb debug_max_binlog_dump_events debug_no_sync debug_no_thread_alarm debug_sporadic_binlog_dump_fail
      default_auth default_regex_flags des_key_file encrypt_binlog encrypt_tmp_disk_tables encrypt_tmp_files
      enforce_storage_engine expensive_subquery_limit extra_max_connections extra_port feedback feedback_http_proxy
      feedback_send_retry_wait feedback_send_timeout feedback_url feedback_user_info flashback getopt_prefix_matching
      gtid_cleanup_batch_size gtid_domain_id gtid_ignore_duplicates gtid_pos_auto_engines gtid_strict_mode
      histogram_size histogram_type idle_readonly_transaction_timeout idle_transaction_timeout
      idle_write_transaction_timeout ignore_builtin_innodb ignore_db_dirs in_predicate_conversion_threshold
      init_rpl_role innodb_adaptive_hash_index_cells innodb_alter_copy_bulk innodb_buf_dump_status_frequency
      innodb_buffer_page innodb_buffer_page_lru innodb_buffer_pool_in_core_dump innodb_buffer_pool_size_auto_min
      innodb_buffer_pool_size_max innodb_buffer_pool_stats innodb_cmp innodb_cmp_per_index innodb_cmp_per_index_reset
      innodb_cmp_reset innodb_cmpmem innodb_cmpmem_reset innodb_compression_algorithm innodb_compression_default
      innodb_data_file_buffering innodb_data_file_write_through innodb_deadlock_report innodb_default_encryption_key_id
      innodb_defragment innodb_defragment_fill_factor innodb_defragment_fill_factor_n_recs innodb_defragment_frequency
      innodb_defragment_n_pages innodb_defragment_stats_accuracy innodb_encrypt_log innodb_encrypt_tables
      innodb_encrypt_temporary_tables innodb_encryption_rotate_key_age innodb_encryption_rotation_iops
      innodb_encryption_threads innodb_fatal_semaphore_wait_threshold innodb_force_primary_key innodb_ft_being_deleted
      innodb_ft_config innodb_ft_default_stopword innodb_ft_deleted innodb_ft_index_cache innodb_ft_index_table
      innodb_immediate_scrub_data_uncompressed innodb_index_shrink innodb_instant_alter_column_allowed innodb_linux_aio
      innodb_lock_waits innodb_locks innodb_log_checkpoint_now innodb_log_file_buffering innodb_log_file_mmap
      innodb_log_file_write_through innodb_log_spin_wait_delay innodb_max_purge_lag_wait innodb_metrics
      innodb_numa_interleave innodb_prefix_index_cluster_optimization innodb_read_only_compressed
      innodb_snapshot_isolation innodb_stats_modified_counter innodb_stats_traditional innodb_sys_columns
      innodb_sys_fields innodb_sys_foreign innodb_sys_foreign_cols innodb_sys_indexes innodb_sys_tables
      innodb_sys_tablespaces innodb_sys_tablestats innodb_sys_virtual innodb_tablespaces_encryption
      innodb_truncate_temporary_tablespace_now innodb_trx innodb_use_atomic_writes join_buffer_space_limit
      join_cache_level key_buffer key_cache_file_hash_size key_cache_segments large_files_support log_basename
      log_bin_compress log_bin_compress_min_len log_ddl_recovery log_disabled_statements log_slow_always_query_time
      log_slow_disabled_statements log_slow_filter log_slow_max_warnings log_slow_min_examined_row_limit log_slow_query
      log_slow_query_file log_slow_query_time log_slow_rate_limit log_slow_verbosity log_warnings lower_case_file_system
      max_binlog_total_size max_password_errors max_recursive_iterations max_rowid_filter_size max_session_mem_used
      max_statement_time max_tmp_session_space_usage max_tmp_tables max_tmp_total_space_usage metadata_locks_cache_size
      metadata_locks_hash_instances mhnsw_default_distance mhnsw_default_m mhnsw_ef_search mhnsw_max_cache_size
      mrr_buffer_size myisam_repair_threads mysql56_temporal_format new_mode note_verbosity old_mode old_passwords
      optimizer_adjust_secondary_key_costs optimizer_disk_read_cost optimizer_disk_read_ratio
      optimizer_extra_pruning_depth optimizer_index_block_copy_cost optimizer_join_limit_pref_ratio
      optimizer_key_compare_cost optimizer_key_copy_cost optimizer_key_lookup_cost optimizer_key_next_find_cost
      optimizer_max_sel_arg_weight optimizer_max_sel_args optimizer_row_copy_cost optimizer_row_lookup_cost
      optimizer_row_next_find_cost optimizer_rowid_compare_cost optimizer_rowid_copy_cost optimizer_scan_setup_cost
      optimizer_selectivity_sampling_limit optimizer_use_condition_selectivity optimizer_where_cost partition
      plugin_maturity progress_report_time protocol_version proxy_protocol_networks query_cache_limit
      query_cache_min_res_unit query_cache_size query_cache_strip_comments query_cache_type query_cache_wlock_invalidate
      read_binlog_speed_limit redirect_url replicate_annotate_row_events replicate_events_marked_for_skip
      rowid_merge_buff_size rpl_semi_sync_master_enabled rpl_semi_sync_master_timeout rpl_semi_sync_master_trace_level
      rpl_semi_sync_master_wait_no_slave rpl_semi_sync_master_wait_point rpl_semi_sync_slave_delay_master
      rpl_semi_sync_slave_enabled rpl_semi_sync_slave_kill_conn_timeout rpl_semi_sync_slave_trace_level safe_mode
      secure_auth secure_timestamp sequence server_uid show_compatibility_56 silent_startup skip_external_locking
      slave_abort_blocking_timeout slave_connections_needed_for_purge slave_ddl_exec_mode slave_domain_parallel_threads
      slave_max_statement_time slave_parallel_max_queued slave_parallel_mode slave_parallel_threads
      slave_run_triggers_for_rbr slave_transaction_retry_errors slave_transaction_retry_interval sql_safe_updates
      stack_trace standard_compliant_cte strict_password_validation sync_frm system_time_zone
      system_versioning_alter_history system_versioning_insert_history table_cache tcp_keepalive_interval
      tcp_keepalive_probes tcp_keepalive_time tcp_nodelay temp_pool thread_pool_dedicated_listener
      thread_pool_exact_stats thread_pool_groups thread_pool_idle_timeout thread_pool_max_threads
      thread_pool_oversubscribe thread_pool_prio_kickup_timer thread_pool_priority thread_pool_queues thread_pool_size
      thread_pool_stall_limit thread_pool_stats thread_pool_waits time_format tmp_disk_table_size tmp_memory_table_size
      unix_socket use_stat_tables user_variables userstat version_comment version_compile_machine version_compile_os
      version_malloc_library version_source_revision version_ssl_library wsrep_OSU_method wsrep_SR_store wsrep_allowlist
      wsrep_auto_increment_control wsrep_causal_reads wsrep_certification_rules wsrep_certify_nonPK
      wsrep_cluster_address wsrep_cluster_name wsrep_convert_LOCK_to_trx wsrep_data_home_dir wsrep_dbug_option
      wsrep_debug wsrep_desync wsrep_dirty_reads wsrep_drupal_282555_workaround wsrep_forced_binlog_format
      wsrep_gtid_domain_id wsrep_gtid_mode wsrep_ignore_apply_errors wsrep_load_data_splitting wsrep_log_conflicts
      wsrep_max_ws_rows wsrep_max_ws_size wsrep_mode wsrep_mysql_replication_bundle wsrep_new_cluster wsrep_node_address
      wsrep_node_incoming_address wsrep_node_name wsrep_notify_cmd wsrep_on wsrep_patch_version wsrep_provider
      wsrep_provider_options wsrep_recover wsrep_reject_queries wsrep_restart_slave wsrep_retry_autocommit
      wsrep_slave_FK_checks wsrep_slave_UK_checks wsrep_slave_threads wsrep_sst_auth wsrep_sst_donor
      wsrep_sst_donor_rejects_queries wsrep_sst_method wsrep_sst_receive_address wsrep_start_position wsrep_status_file
      wsrep_sync_wait wsrep_trx_fragment_size wsrep_trx_fragment_unit aria_pagecache_segments>12.1 binlog_directory
      binlog_row_event_fragment_threshold>12.3 binlog_storage_engine create_tmp_table_binlog_formats>12.0
      innodb_binlog_state_interval innodb_tablespace_size_warning_pct>13.1 innodb_tablespace_size_warning_threshold>13.1
      log_slow_max_query_length>13.1 max_open_cursors>12.0 metadata_locks_instances>12.1 optimizer_record_context>12.1
      ssl_passphrase>12.0 wsrep_applier_retry_count>12.1 wsrep_sst_tmp_dir>13.0
    mysql: >-
      activate_all_roles_on_login admin_address admin_port admin_ssl admin_ssl_ca admin_ssl_capath admin_ssl_cert
      admin_ssl_cipher admin_ssl_crl admin_ssl_crlpath admin_ssl_key admin_tls_ciphersuites admin_tls_version archive
      authentication_policy auto_generate_certs avoid_temporal_upgrade binlog_encryption binlog_error_action
      binlog_expire_logs_auto_purge binlog_group_commit_sync_delay binlog_group_commit_sync_no_delay_count
      binlog_gtid_simple_recovery binlog_rotate_encryption_master_key_at_startup binlog_row_value_options
      binlog_transaction_compression binlog_transaction_compression_level_zstd
      binlog_transaction_dependency_history_size binlog_transaction_dependency_tracking blackhole
      caching_sha2_password_auto_generate_rsa_keys caching_sha2_password_digest_rounds
      caching_sha2_password_private_key_path caching_sha2_password_public_key_path check_proxy_users
      connection_memory_chunk_size connection_memory_limit create_admin_listener_thread cte_max_recursion_depth
      daemonize default_table_encryption disabled_storage_engines early_plugin_load enforce_gtid_consistency exit_info
      explain_format federated generated_random_password_length global_connection_memory_limit
      global_connection_memory_tracking group_replication_consistency gtid_executed_compression_period gtid_mode
      histogram_generation_max_mem_size information_schema_stats_expiry init_replica initialize initialize_insecure
      innodb_adaptive_max_sleep_delay innodb_api_bk_commit_interval innodb_api_disable_rowlock innodb_api_enable_binlog
      innodb_api_enable_mdl innodb_api_trx_level innodb_buffer_pool_in_core_file innodb_buffer_pool_instances
      innodb_commit_concurrency innodb_concurrency_tickets innodb_ddl_buffer_size innodb_ddl_threads
      innodb_dedicated_server innodb_directories innodb_doublewrite_batch_size innodb_doublewrite_dir
      innodb_doublewrite_files innodb_doublewrite_pages innodb_extend_and_initialize innodb_force_load_corrupted
      innodb_fsync_threshold innodb_idle_flush_pct innodb_log_checksums innodb_log_compressed_pages
      innodb_log_files_in_group innodb_log_spin_cpu_abs_lwm innodb_log_spin_cpu_pct_hwm
      innodb_log_wait_for_flush_spin_hwm innodb_log_writer_threads innodb_page_cleaners innodb_parallel_read_threads
      innodb_print_ddl_logs innodb_purge_rseg_truncate_frequency innodb_redo_log_archive_dirs innodb_redo_log_capacity
      innodb_redo_log_encrypt innodb_replication_delay innodb_rollback_segments innodb_segment_reserve_factor
      innodb_spin_wait_pause_multiplier innodb_sync_array_size innodb_temp_tablespaces_dir innodb_thread_concurrency
      innodb_thread_sleep_delay innodb_undo_log_encrypt innodb_use_fdatasync innodb_validate_tablespace_paths
      internal_tmp_mem_storage_engine keyring_migration_destination keyring_migration_host keyring_migration_password
      keyring_migration_port keyring_migration_socket keyring_migration_source keyring_migration_to_component
      keyring_migration_user log_error_services log_error_suppression_list log_error_verbosity log_replica_updates
      log_slow_extra log_slow_replica_statements log_statements_unsafe_for_binlog log_timestamps mandatory_roles
      max_execution_time max_points_in_geometry mysql_native_password_proxy_users mysqlx mysqlx_bind_address
      mysqlx_cache_cleaner mysqlx_compression_algorithms mysqlx_connect_timeout mysqlx_deflate_default_compression_level
      mysqlx_deflate_max_client_compression_level mysqlx_document_id_unique_prefix mysqlx_enable_hello_notice
      mysqlx_idle_worker_thread_timeout mysqlx_interactive_timeout mysqlx_lz4_default_compression_level
      mysqlx_lz4_max_client_compression_level mysqlx_max_allowed_packet mysqlx_max_connections mysqlx_min_worker_threads
      mysqlx_port mysqlx_port_open_timeout mysqlx_read_timeout mysqlx_socket mysqlx_ssl_ca mysqlx_ssl_capath
      mysqlx_ssl_cert mysqlx_ssl_cipher mysqlx_ssl_crl mysqlx_ssl_crlpath mysqlx_ssl_key mysqlx_wait_timeout
      mysqlx_write_timeout mysqlx_zstd_default_compression_level mysqlx_zstd_max_client_compression_level new ngram
      ngram_token_size no_dd_upgrade offline_mode optimizer_max_subgraph_pairs parser_max_mem_size partial_revokes
      password_history password_require_current password_reuse_interval
      performance_schema_consumer_events_statements_cpu performance_schema_error_size
      performance_schema_max_digest_sample_age performance_schema_show_processlist persist_only_admin_x509_subject
      persist_sensitive_variables_in_plaintext persisted_globals_load print_identified_with_as_hex
      protocol_compression_algorithms range_optimizer_max_mem_size regexp_stack_limit regexp_time_limit
      replica_allow_batching replica_checkpoint_group replica_checkpoint_period replica_compressed_protocol
      replica_exec_mode replica_load_tmpdir replica_max_allowed_packet replica_net_timeout replica_parallel_type
      replica_parallel_workers replica_pending_jobs_size_max replica_preserve_commit_order replica_skip_errors
      replica_sql_verify_checksum replica_transaction_retries replica_type_conversions
      replication_optimize_for_static_plugin_config replication_sender_observe_commit_only rpl_read_size
      rpl_stop_replica_timeout schema_definition_cache secondary_engine_cost_threshold select_into_buffer_size
      select_into_disk_sync select_into_disk_sync_delay session_track_gtids sha256_password_auto_generate_rsa_keys
      sha256_password_proxy_users show_create_table_verbosity show_gipk_in_create_table_and_information_schema
      show_old_temporals show_replica_auth_info skip_replica_start skip_stack_trace slave_checkpoint_group
      slave_parallel_type slave_preserve_commit_order source_verify_checksum sql_generate_invisible_primary_key
      sql_require_primary_key ssl_fips_mode ssl_session_cache_mode ssl_session_cache_timeout
      stored_program_definition_cache super_large_pages super_read_only sync_source_info
      table_encryption_privilege_check tablespace_definition_cache temptable_max_mmap temptable_max_ram
      temptable_use_mmap terminology_use_previous tls_ciphersuites transaction_write_set_extraction upgrade
      validate_config validate_user_plugins windowing_use_high_precision xa_detach_on_prepare
      explain_json_format_version keyring_migration_from_component ndbinfo ndbinfo_max_bytes ndbinfo_max_rows
      ndbinfo_show_hidden performance_schema_max_meter_classes performance_schema_max_metric_classes
      restrict_fk_on_non_standard_key set_operations_buffer_size tls_certificates_enforced_validation
rows:
  # Options that are gone: since when, and what took their place.
  gone:
    - [innodb_file_format, MySQL 8.0 and MariaDB 10.3, '']
    - [innodb_file_format_check, MySQL 8.0 and MariaDB 10.3, '']
    - [innodb_file_format_max, MySQL 8.0 and MariaDB 10.3, '']
    - [innodb_large_prefix, MySQL 8.0 and MariaDB 10.3, '']
    - [innodb_additional_mem_pool_size, MySQL 5.7 and MariaDB 10.2, '']
    - [innodb_use_sys_malloc, MySQL 5.7 and MariaDB 10.2, '']
    - [myisam_recover, MySQL 5.7, myisam_recover_options]
    - [key_buffer, MySQL 5.7, key_buffer_size]
    - [table_cache, MySQL 5.6, table_open_cache]
    - [log_slow_queries, MySQL 5.6 and MariaDB 10.0, slow_query_log_file]
    - [default_character_set, MySQL 5.5, character_set_server]
    - [skip_locking, MySQL 5.5, '']
    - [set_variable, MySQL 5.5, NAME]
    - [internal_tmp_disk_storage_engine, MySQL 8.0, '']
    - [engine_condition_pushdown, MariaDB 10.11, '']
    - [innodb_adaptive_hash_index_partitions, MariaDB 10.11, '']
    - [innodb_buffer_pool_populate, MariaDB 10.11, '']
    - [innodb_checksums, MariaDB 10.11, '']
    - [innodb_cleaner_lsn_age_factor, MariaDB 10.11, '']
    - [innodb_corrupt_table_action, MariaDB 10.11, '']
    - [innodb_foreground_preflush, MariaDB 10.11, '']
    - [innodb_lazy_drop_table, MariaDB 10.11, '']
    - [innodb_mtflush_threads, MariaDB 10.11, '']
    - [innodb_stats_update_need_lock, MariaDB 10.11, '']
    - [innodb_support_xa, MariaDB 10.11, '']
    - [innodb_track_changed_pages, MariaDB 10.11, '']
    - [innodb_use_fallocate, MariaDB 10.11, '']
    - [innodb_use_mtflush, MariaDB 10.11, '']
    - [innodb_background_scrub_data_check_interval, MariaDB 10.11, '']
    - [innodb_background_scrub_data_compressed, MariaDB 10.11, '']
    - [innodb_background_scrub_data_interval, MariaDB 10.11, '']
    - [innodb_background_scrub_data_uncompressed, MariaDB 10.11, '']
    - [innodb_lock_schedule_algorithm, MariaDB 10.11, '']
    - [innodb_locks_unsafe_for_binlog, MariaDB 10.11, '']
    - [innodb_log_optimize_ddl, MariaDB 10.11, '']
    - [innodb_lru_flush_size, MariaDB 10.11, '']
    - [innodb_scrub_log, MariaDB 10.11, '']
    - [innodb_scrub_log_speed, MariaDB 10.11, '']
    - [innodb_stats_sample_pages, MariaDB 10.11, '']
    - [innodb_undo_logs, MariaDB 10.11, '']
    - [max_long_data_size, MariaDB 10.11, '']
    - [multi_range_count, MariaDB 10.11, '']
    - [thread_concurrency, MariaDB 10.11, '']
    - [timed_mutexes, MariaDB 10.11, '']
lists:
  # What only the shell `mysql` takes: other clients read [client] too, and stop at it.
  shell-only: >-
    database auto_rehash no_auto_rehash prompt pager tee safe_updates i_am_a_dummy init_command html xml table batch
    vertical column_names line_numbers show_warnings sigint_ignore binary_as_hex select_limit max_join_size execute
