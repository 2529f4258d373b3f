# The names in wsrep_provider_options: those that Galera 25.3 and 26.4 register, and those of Percona's build.
# Sources: gcomm/src/conf.cpp, gcs/src/gcs_params.cpp, gcache/src/gcache_params.cpp; percona/pxc-docs: wsrep-provider-index.md

lists:
  provider-options: >-
    cert.length_check cert.log_conflicts cert.max_length cert.optimistic_pa evs.auto_evict evs.causal_keepalive_period
    evs.debug_log_mask evs.delay_margin evs.delayed_keep_period evs.evict evs.inactive_check_period evs.inactive_timeout
    evs.info_log_mask evs.install_timeout evs.join_retrans_period evs.keepalive_period evs.max_install_timeouts
    evs.send_window evs.stats_report_period evs.suspect_timeout evs.use_aggregate evs.user_send_window evs.version
    evs.view_forget_timeout gcache.debug gcache.dir gcache.freeze_purge_at_seqno gcache.keep_pages_count
    gcache.keep_pages_size gcache.mem_size gcache.name gcache.page_size gcache.recover gcache.size gcomm.thread_prio
    gcs.fc_auto_evict_threshold gcs.fc_auto_evict_window gcs.fc_debug gcs.fc_factor gcs.fc_limit gcs.fc_master_slave
    gcs.fc_single_primary gcs.max_packet_size gcs.max_throttle gcs.recv_q_hard_limit gcs.recv_q_soft_limit gcs.sm_dump
    gcs.stateless gcs.sync_donor gcs.vote_policy gmcast.group gmcast.isolate gmcast.listen_addr gmcast.mcast_addr
    gmcast.mcast_port gmcast.mcast_ttl gmcast.mira gmcast.peer_addr gmcast.peer_timeout gmcast.segment gmcast.time_wait
    gmcast.version ist.keep_keys ist.recv_addr ist.recv_bind pc.announce_timeout pc.bootstrap pc.checksum
    pc.ignore_quorum pc.ignore_sb pc.linger pc.npvo pc.recovery pc.version pc.wait_prim pc.wait_prim_timeout
    pc.wait_restored_prim_timeout pc.weight protonet.backend protonet.version repl.causal_read_timeout repl.commit_order
    repl.key_format repl.max_ws_size repl.proto_max socket.checksum socket.dynamic socket.non_blocking
    socket.recv_buf_size socket.send_buf_size socket.ssl socket.ssl_ca socket.ssl_cert socket.ssl_cipher
    socket.ssl_compression socket.ssl_key socket.ssl_password_file socket.ssl_reload
  # wsrep_* of Percona XtraDB Cluster or of earlier releases that MariaDB 11.8 refuses.
  of-other-servers: >-
    wsrep_applier_fk_checks wsrep_applier_threads wsrep_applier_uk_checks wsrep_disk_pages_encrypt wsrep_gcache_encrypt
    wsrep_min_log_verbosity wsrep_preordered wsrep_replicate_myisam wsrep_restart_replica wsrep_rsu_commit_timeout
    wsrep_sst_allowed_methods wsrep_strict_ddl
