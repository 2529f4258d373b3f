# The switches of Kolla Ansible, without the enable_ in front: those of its releases 5, 10, 14, 17 and of 2026.

lists:
  kolla-switches: >-
    aodh api_admin barbican blazar cadf_notifications ceilometer ceilometer_horizon_policy_file ceilometer_ipmi
    ceilometer_prometheus_pushgateway cells central_logging ceph ceph_rgw ceph_rgw_keystone ceph_rgw_loadbalancer chrony
    cinder cinder_backend_hnas_iscsi cinder_backend_hnas_nfs cinder_backend_iscsi cinder_backend_lightbits
    cinder_backend_lvm cinder_backend_nfs cinder_backend_privileged cinder_backend_pure_fc cinder_backend_pure_iscsi
    cinder_backend_pure_nvme_tcp cinder_backend_pure_roce cinder_backend_quobyte cinder_backend_vast
    cinder_backend_zfssa_iscsi cinder_backup cinder_horizon_policy_file cloudkitty cluster_user_trust collectd congress
    congress_horizon_policy_file container_healthchecks cyborg designate destroy_images detailed_logging
    distributed_floating_ip distributed_routing docker_repo elasticsearch elasticsearch_curator etcd
    external_api_firewalld external_mariadb_load_balancer fluentd fluentd_systemd freezer glance
    glance_horizon_policy_file glance_image_cache gnocchi gnocchi_statsd grafana grafana_external gzip hacluster haproxy
    haproxy_memcached heat heat_horizon_policy_file horizon horizon_blazar horizon_cloudkitty horizon_congress
    horizon_designate horizon_freezer horizon_fwaas horizon_heat horizon_ironic horizon_karbor horizon_magnum
    horizon_manila horizon_masakari horizon_mistral horizon_monasca horizon_murano horizon_neutron_lbaas
    horizon_neutron_vpnaas horizon_octavia horizon_qinling horizon_sahara horizon_searchlight horizon_senlin
    horizon_solum horizon_tacker horizon_trove horizon_vitrage horizon_watcher horizon_zun host_header host_ntp hyperv
    influxdb instance_metrics_collection ironic ironic_dnsmasq ironic_ipxe ironic_neutron_agent
    ironic_prometheus_exporter ironic_pxe_filter ironic_pxe_uefi iscsid iscsid_for_cinder iscsid_for_ironic
    isolated_metadata kafka karbor keepalived keystone keystone_federation keystone_horizon_policy_file kibana kuryr
    letsencrypt loadbalancer logs_api magnum manila manila_backend_cephfs_native manila_backend_cephfs_nfs
    manila_backend_flashblade manila_backend_generic manila_backend_glusterfs_nfs manila_backend_hnas
    manila_backend_vast mariabackup mariadb mariadb_clustercheck masakari masakari_hostmonitor masakari_instancemonitor
    memcached metadata_network metrics_collection mistral monasca mongodb multipathd murano neutron neutron_agent_ha
    neutron_bgp_dragent neutron_dvr neutron_fwaas neutron_horizon_policy_file neutron_infoblox_ipam_agent neutron_lbaas
    neutron_metering neutron_mlnx neutron_packet_logging neutron_port_forwarding neutron_provider_networks neutron_qos
    neutron_segments neutron_sfc neutron_sriov neutron_taas neutron_trunk neutron_vpnaas nova nova_fake
    nova_horizon_policy_file nova_libvirt_container nova_serialconsole_proxy nova_ssh nova_swtpm octavia
    octavia_driver_agent octavia_jobboard opendaylight opendaylight_l3 opendaylight_legacy_netvirt_conntrack
    opendaylight_qos opensearch opensearch_dashboards opensearch_dashboards_external openstack_core openvswitch
    osprofiler outward_rabbitmq ovn ovn_sb_db_relay ovs_dpdk panko placement prometheus prometheus_alertmanager
    prometheus_alertmanager_external prometheus_blackbox_exporter prometheus_cadvisor prometheus_ceph_mgr_exporter
    prometheus_elasticsearch_exporter prometheus_etcd_integration prometheus_fluentd_integration
    prometheus_haproxy_exporter prometheus_libvirt_exporter prometheus_memcached prometheus_memcached_exporter
    prometheus_msteams prometheus_mysqld_exporter prometheus_node_exporter prometheus_openstack_exporter
    prometheus_openstack_exporter_external prometheus_openstack_network_exporter prometheus_proxysql_exporter
    prometheus_rabbitmq_exporter prometheus_server prometheus_server_external prometheus_valkey_exporter
    proxy_headers_parsing proxysql qdrouterd qinling qos_extension rabbitmq rally redis registry sahara searchlight
    security_group senlin shared_var_lib_nova_mnt skydive skyline solum storm swift swift_recon swift_s3api tacker
    telegraf tempest tgtd tls trove trove_singletenant valkey venus vitrage vitrage_prometheus_datasource vmtp watcher
    zookeeper zun
