# What signatures of several files here have in common.

shared:
  rebuild:
    - destructive: <<risk.member>>
      do: 'Only while another member is Primary and Synced, stop this one: `systemctl stop mariadb`; keep its data aside: `mv /var/lib/mysql /var/lib/mysql.old; install -d -o mysql -g mysql /var/lib/mysql`'
    - '`systemctl start mariadb`: it takes a full copy from another member'
  out: The joining member stops; the others go on.
  again: 'Mended: `systemctl start mariadb` on the joiner'
  bootstrap:
    - 'Only when no member is Primary, on every member: `systemctl stop mariadb; install -d -o mysql /run/mysqld; galera_recovery` and write down UUID:SEQNO'
    - 'Compare all members, and never delete grastate.dat or galera.cache to get one started: a bootstrap from an older member loses every later write'
    - destructive: <<risk.bootstrap>>
      do: 'Only where SEQNO is highest: `sed -i "s/safe_to_bootstrap:.*/safe_to_bootstrap: 1/" /var/lib/mysql/grastate.dat && galera_new_cluster`'
    - Then `systemctl start mariadb` on the others, one after another
