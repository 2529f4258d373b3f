# The settings of rabbitmq.conf for TLS, the management plug-in and that for Prometheus; `*` is a name of one’s own.
# From the schemas of 3.8, 3.13 and 4.3.

lists:
  plugin-settings: >-
    management.cors.allow_origins management.cors.allow_origins.* management.cors.max_age
    management.credential_encryption_secret management.csp.policy management.db_cache_multiplier
    management.definitions.require_json_extension management.delegate_count management.disable_basic_auth
    management.disable_stats management.enable_queue_totals management.enable_uaa
    management.headers.content_type_options management.headers.frame_options management.headers.referrer_policy
    management.headers.xss_protection management.hsts.policy management.http.hide_allow_header
    management.http.max_body_size management.http_log_dir management.listener.ip management.listener.port
    management.listener.server.compress management.listener.server.idle_timeout
    management.listener.server.inactivity_timeout management.listener.server.max_keepalive
    management.listener.server.request_timeout management.listener.server.shutdown_timeout management.listener.ssl
    management.listener.ssl_opts management.listener.ssl_opts.cacertfile management.listener.ssl_opts.cacerts.*
    management.listener.ssl_opts.cert management.listener.ssl_opts.certfile
    management.listener.ssl_opts.client_renegotiation management.listener.ssl_opts.crl_check
    management.listener.ssl_opts.depth management.listener.ssl_opts.dh management.listener.ssl_opts.dhfile
    management.listener.ssl_opts.fail_if_no_peer_cert management.listener.ssl_opts.honor_cipher_order
    management.listener.ssl_opts.honor_ecc_order management.listener.ssl_opts.key.DSAPrivateKey
    management.listener.ssl_opts.key.PrivateKeyInfo management.listener.ssl_opts.key.RSAPrivateKey
    management.listener.ssl_opts.keyfile management.listener.ssl_opts.log_alert management.listener.ssl_opts.password
    management.listener.ssl_opts.psk_identity management.listener.ssl_opts.reuse_sessions
    management.listener.ssl_opts.secure_renegotiate management.listener.ssl_opts.verify
    management.listener.ssl_opts.versions.* management.load_definitions management.login_session_timeout
    management.path_prefix management.rates_mode management.require_auth_for_api_reference
    management.restrictions.operator_policy_changes.disabled
    management.restrictions.quorum_queue_replica_operations.disabled management.sample_retention_policies.*.*
    management.ssl.backlog management.ssl.cacertfile management.ssl.certfile management.ssl.ciphers.*
    management.ssl.client_renegotiation management.ssl.compress management.ssl.depth management.ssl.fail_if_no_peer_cert
    management.ssl.honor_cipher_order management.ssl.honor_ecc_order management.ssl.idle_timeout
    management.ssl.inactivity_timeout management.ssl.ip management.ssl.keyfile management.ssl.max_connections
    management.ssl.max_keepalive management.ssl.password management.ssl.port management.ssl.request_timeout
    management.ssl.reuse_sessions management.ssl.secure_renegotiate management.ssl.shutdown_timeout
    management.ssl.verify management.ssl.versions.* management.tcp.compress management.tcp.idle_timeout
    management.tcp.inactivity_timeout management.tcp.ip management.tcp.max_connections management.tcp.max_keepalive
    management.tcp.port management.tcp.request_timeout management.tcp.shutdown_timeout prometheus.authentication.enabled
    prometheus.filter_aggregated_queue_metrics_pattern prometheus.path prometheus.return_per_object_metrics
    prometheus.ssl.backlog prometheus.ssl.cacertfile prometheus.ssl.certfile prometheus.ssl.ciphers.*
    prometheus.ssl.client_renegotiation prometheus.ssl.compress prometheus.ssl.depth prometheus.ssl.fail_if_no_peer_cert
    prometheus.ssl.honor_cipher_order prometheus.ssl.honor_ecc_order prometheus.ssl.idle_timeout
    prometheus.ssl.inactivity_timeout prometheus.ssl.ip prometheus.ssl.keyfile prometheus.ssl.max_connections
    prometheus.ssl.max_keepalive prometheus.ssl.password prometheus.ssl.port prometheus.ssl.request_timeout
    prometheus.ssl.reuse_sessions prometheus.ssl.secure_renegotiate prometheus.ssl.shutdown_timeout
    prometheus.ssl.verify prometheus.ssl.versions.* prometheus.tcp.compress prometheus.tcp.idle_timeout
    prometheus.tcp.inactivity_timeout prometheus.tcp.ip prometheus.tcp.listener prometheus.tcp.max_connections
    prometheus.tcp.max_keepalive prometheus.tcp.port prometheus.tcp.request_timeout prometheus.tcp.shutdown_timeout
    ssl_options ssl_options.bypass_pem_cache ssl_options.cacertfile ssl_options.cacerts.* ssl_options.cert
    ssl_options.certfile ssl_options.ciphers.* ssl_options.client_renegotiation ssl_options.crl_check
    ssl_options.crl_sources.* ssl_options.crl_sources.*.path ssl_options.crl_sources.*.timeout ssl_options.depth
    ssl_options.dh ssl_options.dhfile ssl_options.fail_if_no_peer_cert ssl_options.honor_cipher_order
    ssl_options.honor_ecc_order ssl_options.key.DSAPrivateKey ssl_options.key.PrivateKeyInfo
    ssl_options.key.RSAPrivateKey ssl_options.keyfile ssl_options.log_alert ssl_options.log_level ssl_options.password
    ssl_options.psk_identity ssl_options.reuse_sessions ssl_options.secure_renegotiate ssl_options.verify
    ssl_options.versions.*
