# The settings of rabbitmq.conf for other protocols, log-ins and peer discovery, without those of TLS and sockets;
# `*` is a name of one’s own. From the schemas of 3.9, 3.13, 4.1 and 4.3.

lists:
  other-settings: >-
    auth_cache.cache_module auth_cache.cache_refusals auth_cache.cache_ttl auth_cache.cached_backend
    auth_cache.cached_backend.authn auth_cache.cached_backend.authz auth_http.authorization_failure_disclosure
    auth_http.connection_timeout auth_http.http_method auth_http.request_timeout auth_http.resource_path
    auth_http.ssl_options auth_http.topic_path auth_http.user_path auth_http.vhost_path auth_ldap.connection_pool_size
    auth_ldap.dn_lookup_attribute auth_ldap.dn_lookup_base auth_ldap.dn_lookup_bind auth_ldap.dn_lookup_bind.password
    auth_ldap.dn_lookup_bind.user_dn auth_ldap.group_lookup_base auth_ldap.idle_timeout auth_ldap.log
    auth_ldap.other_bind auth_ldap.other_bind.password auth_ldap.other_bind.user_dn auth_ldap.port
    auth_ldap.queries.resource_access auth_ldap.queries.tags auth_ldap.queries.topic_access
    auth_ldap.queries.vhost_access auth_ldap.servers auth_ldap.servers.* auth_ldap.ssl_options auth_ldap.timeout
    auth_ldap.use_ssl auth_ldap.use_starttls auth_ldap.user_bind_pattern auth_ldap.user_dn_pattern
    cluster_formation.aws.access_key_id cluster_formation.aws.ec2_instance_states.* cluster_formation.aws.hostname_path
    cluster_formation.aws.hostname_path.* cluster_formation.aws.instance_tags cluster_formation.aws.instance_tags.*
    cluster_formation.aws.region cluster_formation.aws.secret_key cluster_formation.aws.use_autoscaling_group
    cluster_formation.aws.use_private_ip cluster_formation.consul.acl_token cluster_formation.consul.cluster_name
    cluster_formation.consul.deregister_after cluster_formation.consul.domain_suffix cluster_formation.consul.host
    cluster_formation.consul.include_nodes_with_warnings cluster_formation.consul.lock_prefix
    cluster_formation.consul.lock_timeout cluster_formation.consul.lock_wait_time cluster_formation.consul.port
    cluster_formation.consul.scheme cluster_formation.consul.ssl_options cluster_formation.consul.svc
    cluster_formation.consul.svc_addr cluster_formation.consul.svc_addr_auto cluster_formation.consul.svc_addr_nic
    cluster_formation.consul.svc_addr_use_nodename cluster_formation.consul.svc_id cluster_formation.consul.svc_meta
    cluster_formation.consul.svc_meta.* cluster_formation.consul.svc_port cluster_formation.consul.svc_tags
    cluster_formation.consul.svc_tags.* cluster_formation.consul.svc_ttl cluster_formation.consul.use_longname
    cluster_formation.etcd.cluster_name cluster_formation.etcd.endpoints cluster_formation.etcd.endpoints.*
    cluster_formation.etcd.host cluster_formation.etcd.key_prefix cluster_formation.etcd.lock_timeout
    cluster_formation.etcd.lock_wait_time cluster_formation.etcd.node_ttl cluster_formation.etcd.password
    cluster_formation.etcd.port cluster_formation.etcd.scheme cluster_formation.etcd.ssl_options
    cluster_formation.etcd.username cluster_formation.k8s.address_type cluster_formation.k8s.cert_path
    cluster_formation.k8s.host cluster_formation.k8s.hostname_suffix cluster_formation.k8s.namespace_path
    cluster_formation.k8s.ordinal_start cluster_formation.k8s.port cluster_formation.k8s.scheme
    cluster_formation.k8s.seed_node cluster_formation.k8s.service_name cluster_formation.k8s.tls.cacertfile
    cluster_formation.k8s.tls.certfile cluster_formation.k8s.tls.fail_if_no_peer_cert cluster_formation.k8s.tls.keyfile
    cluster_formation.k8s.tls.verify cluster_formation.k8s.token_path mqtt.allow_anonymous mqtt.default_pass
    mqtt.default_user mqtt.disconnect_on_unauthorized mqtt.durable_queue_type mqtt.exchange mqtt.listeners.ssl
    mqtt.listeners.ssl.* mqtt.listeners.tcp mqtt.listeners.tcp.* mqtt.login_timeout mqtt.mailbox_soft_limit
    mqtt.max_packet_size_authenticated mqtt.max_packet_size_unauthenticated mqtt.max_session_expiry_interval_seconds
    mqtt.message_interceptors.*.*.* mqtt.num_acceptors.ssl mqtt.num_acceptors.tcp mqtt.prefetch mqtt.proxy_protocol
    mqtt.retained_message_store mqtt.retained_message_store_dets_sync_interval mqtt.sparkplug
    mqtt.ssl_cert_client_id_from mqtt.ssl_cert_login mqtt.ssl_cert_login_san_index mqtt.ssl_cert_login_san_type
    mqtt.subscription_ttl mqtt.tcp_listen_options mqtt.topic_alias_maximum mqtt.vhost stomp.default_nack_requeue
    stomp.default_pass stomp.default_topic_exchange stomp.default_user stomp.default_vhost stomp.hide_server_info
    stomp.implicit_connect stomp.listeners.ssl stomp.listeners.ssl.* stomp.listeners.tcp stomp.listeners.tcp.*
    stomp.login_timeout stomp.max_frame_size stomp.max_frame_size_unauthenticated stomp.num_acceptors.ssl
    stomp.num_acceptors.tcp stomp.proxy_protocol stomp.ssl_cert_login stomp.tcp_listen_options web_mqtt.allow_origins
    web_mqtt.allow_origins.* web_mqtt.max_connections web_mqtt.num_acceptors.ssl web_mqtt.num_acceptors.tcp
    web_mqtt.proxy_protocol web_mqtt.tcp.backlog web_mqtt.tcp.ip web_mqtt.tcp.listener web_mqtt.tcp.port
    web_mqtt.use_file_handle_cache web_mqtt.ws_path web_stomp.allow_origins web_stomp.allow_origins.*
    web_stomp.max_connections web_stomp.num_acceptors.ssl web_stomp.num_acceptors.tcp web_stomp.port
    web_stomp.proxy_protocol web_stomp.tcp.backlog web_stomp.tcp.ip web_stomp.tcp.listener web_stomp.tcp.port
    web_stomp.use_file_handle_cache web_stomp.use_http_auth web_stomp.ws_frame web_stomp.ws_path
