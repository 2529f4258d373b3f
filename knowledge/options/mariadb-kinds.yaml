# The kinds of those options of MariaDB 11.8 that mariadb-values.yaml leaves out, as information_schema.system_variables
# tells them. MySQL and Percona's servers may take other values for the same names.

lists:
  integers: >-
    aria_block_size aria_checkpoint_interval aria_checkpoint_log_activity aria_force_start_after_recovery_failures
    aria_group_commit_interval aria_log_file_size aria_max_sort_file_size aria_pagecache_age_threshold
    aria_repair_threads auto_increment_increment auto_increment_offset binlog_commit_wait_count binlog_commit_wait_usec
    binlog_expire_logs_seconds binlog_gtid_index_page_size binlog_gtid_index_span_min binlog_large_commit_threshold
    binlog_space_limit column_compression_threshold innodb_adaptive_hash_index_cells innodb_adaptive_hash_index_parts
    innodb_buffer_pool_dump_pct innodb_compression_failure_threshold_pct innodb_compression_pad_pct_max
    innodb_fast_shutdown innodb_fatal_semaphore_wait_threshold innodb_flush_log_at_timeout
    innodb_flush_log_at_trx_commit innodb_flush_neighbors innodb_log_spin_wait_delay innodb_max_purge_lag
    innodb_max_purge_lag_delay innodb_max_purge_lag_wait innodb_max_undo_log_size innodb_old_blocks_pct innodb_page_size
    innodb_purge_batch_size innodb_purge_threads innodb_read_ahead_threshold innodb_spin_wait_delay
    innodb_stats_modified_counter innodb_stats_persistent_sample_pages innodb_stats_transient_sample_pages
    in_predicate_conversion_threshold key_cache_age_threshold log_bin_compress_min_len log_warnings
    max_binlog_total_size max_recursive_iterations max_sp_recursion_depth max_tmp_session_space_usage
    max_tmp_total_space_usage optimizer_extra_pruning_depth optimizer_join_limit_pref_ratio optimizer_max_sel_args
    optimizer_max_sel_arg_weight optimizer_prune_level optimizer_search_depth optimizer_selectivity_sampling_limit
    optimizer_trace_max_mem_size optimizer_use_condition_selectivity performance_schema_accounts_size
    performance_schema_digests_size performance_schema_events_stages_history_long_size
    performance_schema_events_stages_history_size performance_schema_events_statements_history_long_size
    performance_schema_events_statements_history_size performance_schema_events_transactions_history_long_size
    performance_schema_events_transactions_history_size performance_schema_events_waits_history_long_size
    performance_schema_events_waits_history_size performance_schema_hosts_size
    performance_schema_session_connect_attrs_size performance_schema_setup_actors_size
    performance_schema_setup_objects_size performance_schema_users_size rpl_semi_sync_slave_kill_conn_timeout
    slave_connections_needed_for_purge slave_net_timeout wsrep_sync_wait
  decimals: >-
    analyze_sample_percentage innodb_max_dirty_pages_pct innodb_max_dirty_pages_pct_lwm log_slow_always_query_time
    log_slow_query_time long_query_time max_statement_time slave_abort_blocking_timeout slave_max_statement_time
maps:
  # One of these, the beginning of one, or its number.
  one-of:
    alter_algorithm: DEFAULT COPY INPLACE NOCOPY INSTANT
    aria_group_commit: none hard soft
    aria_log_purge_type: immediate external at_flush
    aria_stats_method: nulls_unequal nulls_equal nulls_ignored
    aria_sync_log_dir: NEVER NEWFILE ALWAYS
    binlog_checksum: NONE CRC32
    binlog_row_image: MINIMAL NOBLOB FULL FULL_NODUP
    binlog_row_metadata: NO_LOG MINIMAL FULL
    column_compression_zlib_strategy: DEFAULT_STRATEGY FILTERED HUFFMAN_ONLY RLE FIXED
    completion_type: NO_CHAIN CHAIN RELEASE
    concurrent_insert: NEVER AUTO ALWAYS
    delay_key_write: OFF ON ALL
    innodb_compression_algorithm: none zlib lz4 lzo lzma bzip2 snappy
    innodb_deadlock_report: off basic full
    innodb_default_row_format: redundant compact dynamic
    innodb_encrypt_tables: OFF ON FORCE
    innodb_instant_alter_column_allowed: never add_last add_drop_reorder
    innodb_stats_method: nulls_equal nulls_unequal nulls_ignored
    myisam_stats_method: NULLS_UNEQUAL NULLS_EQUAL NULLS_IGNORED
    plugin_maturity: unknown experimental alpha beta gamma stable
    replicate_events_marked_for_skip: REPLICATE FILTER_ON_SLAVE FILTER_ON_MASTER
    rpl_semi_sync_master_wait_point: AFTER_SYNC AFTER_COMMIT
    secure_timestamp: NO SUPER REPLICATION YES
    session_track_transaction_info: OFF STATE CHARACTERISTICS
    slave_ddl_exec_mode: STRICT IDEMPOTENT
    slave_exec_mode: STRICT IDEMPOTENT
    slave_parallel_mode: none minimal conservative optimistic aggressive
    slave_run_triggers_for_rbr: NO YES LOGGING ENFORCE
    system_versioning_alter_history: ERROR KEEP
    thread_pool_priority: high low auto
    updatable_views_with_limit: NO YES
    use_stat_tables: NEVER COMPLEMENTARY PREFERABLY COMPLEMENTARY_FOR_QUERIES PREFERABLY_FOR_QUERIES
    wsrep_certification_rules: strict optimized
    wsrep_forced_binlog_format: MIXED STATEMENT ROW NONE
    wsrep_reject_queries: NONE ALL ALL_KILL
    wsrep_sr_store: none table
    wsrep_trx_fragment_unit: bytes rows statements
  # Several of these with commas between, or `all`.
  some-of:
    aria_recover_options: NORMAL BACKUP FORCE QUICK OFF
    log_disabled_statements: slave sp
    log_output: NONE FILE TABLE
    log_slow_disabled_statements: admin call slave sp
    log_slow_filter: >-
      admin filesort filesort_on_disk filesort_priority_queue full_join full_scan not_using_index query_cache
      query_cache_miss tmp_table tmp_table_on_disk
    log_slow_verbosity: innodb query_plan explain engine warnings full
    myisam_recover_options: DEFAULT BACKUP FORCE QUICK BACKUP_ALL OFF
    slave_type_conversions: ALL_LOSSY ALL_NON_LOSSY
    tls_version: TLSv1.0 TLSv1.1 TLSv1.2 TLSv1.3
    wsrep_mode: >-
      STRICT_REPLICATION BINLOG_ROW_FORMAT_ONLY REQUIRED_PRIMARY_KEY REPLICATE_MYISAM REPLICATE_ARIA DISALLOW_LOCAL_GTID
      BF_ABORT_MARIABACKUP
