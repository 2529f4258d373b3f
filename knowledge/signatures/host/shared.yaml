# What signatures of several files here have in common.

shared:
  # The programs of a cloud. src/doctor/failure.ts uses this list too.
  cloud-programs: haproxy|keepalived|corosync|pacemaker|crmd|lrmd|stonith|sbd|pcsd?|rabbitmq|beam|epmd|mysqld?|mariadb|galera|garbd|ceph|rbd|ovs|ovn|libvirt|virt|qemu|dnsmasq|nova|neutron|cinder|glance|keystone|heat|octavia|masakari|placement|barbican|designate|ironic|magnum|manila|swift|horizon|apache2|httpd|nginx|uwsgi|memcached|redis|etcd|drbd|chronyd|iscsid|tgtd|multipathd|killall|clustercheck|docker|podman|kolla
  unit: '[\w@.:\\-]+\.(?:service|socket|mount|timer)'
