# How `init --from-kolla` reports a variable that it did not write into the spec; see ../README.md.
# Checked against globals.yml, group_vars/all.yml and the inventories of Kolla-Ansible 20.0.0.

lists:
  # In order: containers; Ansible; features that are off; what hastack always provides; values that hastack uses too.
  harmless: >-
    (docker|containerd|podman)_.* config_strategy node_config_directory openstack_tag(_suffix)?
    kolla_(base_distro.*|base_arch|install_type|container_engine|dev_repos_.*|sysctl_conf_path|certificates_dir)
    enable_container_healthchecks default_container_healthcheck_.*

    workaround_ansible_.* virtualenv.* kolla_ansible_.* kolla_max_fail_percentage
    ansible_(python_interpreter|become) become ansible_connection=(ssh|local) ansible_become_method=sudo
    ansible_become_user=root

    enable_.*=no (glance|cinder|nova)_backend_.*=no neutron_ovn_distributed_fip=no openstack_logging_debug=no

    enable_(openstack_core|keystone|nova|nova_ssh|neutron|placement|cinder_backup|neutron_agent_ha)=yes
    enable_(mariadb|memcached|rabbitmq|haproxy|keepalived|loadbalancer|chrony|openvswitch|ovn|iscsid)=yes
    kolla_enable_tls_internal=yes rabbitmq_enable_tls=yes external_ceph_cephx_enabled=yes

    openstack_release=(2025\.1|epoxy) .*_address_family=ipv4 keystone_admin_(user|project)=admin nova_console=novnc
    neutron_bridge_name=br-ex neutron_ipam_driver=internal cinder_volume_group=cinder-volumes

maps:
  # Inventory groups of the services that hastack deploys, by the group whose hosts run them here.
  groups:
    control: >-
      keystone glance glance-api placement placement-api nova nova-api nova-metadata nova-conductor nova-scheduler
      nova-novncproxy neutron-server cinder cinder-api cinder-scheduler heat heat-api heat-api-cfn heat-engine horizon
      memcached etcd ovn-database ovn-northd ovn-nb-db ovn-sb-db
    network: neutron neutron-l3-agent neutron-dhcp-agent neutron-metadata-agent ovn-controller-network
    compute: ovn-controller-compute
    storage: cinder-volume cinder-backup

rows:
  notes:
    - [
        'enable_(openstack_core|keystone|nova|nova_ssh|neutron|placement|cinder_backup|horizon_heat)',
        'no',
        'the spec does not turn it off',
      ]
    - [
        'enable_(mariadb|memcached|rabbitmq|haproxy|keepalived|loadbalancer|chrony|openvswitch|nova_libvirt_container)',
        'no',
        'the spec does not turn it off, nor use an external one',
      ]
    - ['enable_(cinder|glance|heat|horizon)', 'yes|no', &global 'imported only from globals.yml']
    - ['enable_(ceph|prometheus|neutron_dvr|neutron_provider_networks)', 'yes', *global]
    - [enable_neutron_agent_ha, 'no', 'routers always fail over between the network hosts']
    - [
        enable_masakari,
        'yes',
        'instance-ha: true below services, once every host has its BMC (bmc), runs instances again elsewhere',
      ]
    - [enable_hacluster, 'yes', 'services.instance-ha deploys Pacemaker']
    - [enable_ceph_rgw, 'yes', 'the gateway stays with your Ceph; services.radosgw needs a Ceph that hastack deploys']
    - ['enable_(central_logging|fluentd)', 'yes', 'logs: true below services collects the journals, without OpenSearch']
    - [enable_mariabackup, 'yes', 'schedule `hastack backup` instead']
    - ['enable_swift(_s3api)?', 'yes', 'name empty disks in services.swift.devices; rings and objects are not taken over']
    - [enable_letsencrypt, 'yes', 'write tls: { acme: { acceptTerms: true } }, in place of tls.public']
    - [enable_proxysql, 'yes', 'HAProxy balances the database instead']
    - ['enable_(etcd|redis|valkey)', 'yes', 'etcd comes with Cinder on Ceph and with amphorae, Valkey with Gnocchi']
    - ['enable_prometheus_.*', 'yes|no', 'services.monitoring has a fixed set of components and exporters']
    - ['enable_horizon_.*', 'yes', 'the spec does not select dashboard plugins']
    - [
        '(enable_)?cinder_backend_.*',
        'yes',
        'not imported; Cinder has one backend here (services.cinder.store: ceph, lvm or nfs)',
      ]
    - [glance_backend_swift, 'yes', 'add an object store, then set services.glance.store: swift']
    - ['glance_backend_.*', 'yes', 'not imported; Glance has one store here (services.glance.store: ceph, file or nfs)']
    - [
        cinder_backup_driver,
        '.*',
        'volume backups go to Ceph if volumes do, otherwise to a directory on the Cinder host',
      ]
    - [
        'kolla_enable_tls_(internal|external)|rabbitmq_enable_tls',
        'no',
        'TLS is always on, with certificates from the internal CA',
      ]
    - ['kolla_internal_fqdn_cert|kolla_tls_backend_(cert|key)', '.*', 'the internal CA issues this certificate']
    - [
        'kolla_(internal|external)_vip_address',
        '.*',
        'not imported; a VIP needs HAProxy and an IP address that no host has',
      ]
    - ['octavia_(amp_.*|network_.*|loadbalancer_topology)', '.*', 'amphorae run in pairs, with an image, flavor and network that hastack creates']
    - [migration_interface, '.*', 'live migration uses the internal network (uses.internal)']
    - [keepalived_virtual_router_id, '.*', 'each VIP gets a derived VRRP id; vips.NAME.routerId sets another']
    - [neutron_plugin_agent, '.*', 'not imported; the spec uses OVN']
    - [openstack_release, '(?!2025\.1|epoxy).*', 'the spec deploys OpenStack 2025.1']
    - ['openstack_service_(rpc_)?workers', '.*', 'set services.NAME.workers']
    - [node_custom_config, '.*', 'cannot read this directory; copy it to config/ beside globals.yml and import again']
    - ['ansible_(ssh_|become_|sudo_)?pass(word)?', '.*', 'use an SSH key and sudo without a password']
    - ['ansible_ssh_(common|extra)_args', '.*', 'set ssh.jump or ssh.config']
  otherwise:
    - ['enable_.*', 'yes', 'this version does not deploy it']
    - ['ansible_(ssh_)?(user|port|private_key_file)', '.*', 'not imported; the ssh section has one value for all hosts']
