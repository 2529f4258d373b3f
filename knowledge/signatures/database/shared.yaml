# What signatures of several files here have in common.

shared:
  down: MariaDB does not start on this host.
  member:
    - destructive: <<risk.member>>
      do: 'While other Galera members are healthy, take a full copy from them: `systemctl stop mariadb; mv /var/lib/mysql /var/lib/mysql.old; install -d -o mysql -g mysql /var/lib/mysql; systemctl start mariadb`'
