# What signatures of several files here have in common.

shared:
  openstack: /^(?!mariadb|mysql|galera|rabbit|beam|haproxy|keepalived|corosync|pacemaker|crm|ceph|ovs|ovn|kernel|libvirt|qemu)/i
