# Agents of Pacemaker for MySQL, Galera, Redis, Oracle and RabbitMQ.

signatures:
  - id: pacemaker.database-agent-failed
    severity: warning
    layer: cluster
    title: The agent cannot start the database
    pattern: '/MySQL server failed to start \(|(?:^|ERROR: |reason:|reason=''|'' \()Directory (?<path>\/\S{1,200}) is not writable by /'
    hints: [MySQL server failed to start (, ' is not writable by ']
    says: the database does not start under its agent ({path})
    symptom: The resource does not start on this host.
    meaning: 'The defaults of the agent are not the paths of the distribution: binary, config, datadir, pid, socket. Or the user mysql has another uid on this member and does not own the shared data, or systemd runs the server already.'
    now:
      - Read the error log of the database at that time
      - '`id mysql; ls -ln DATADIR` on all members; `systemctl disable --now mariadb`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same uid on all members; all paths as parameters.
    source: 'resource-agents: heartbeat/mysql-common.sh'
    matches:
      - 'Mar  4 09:12:44 ctl2 mysql(db)[2210]: ERROR: MySQL server failed to start (pid=3310) (rc=1). Check /var/log/mysqld.log for details'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 mysql(db)[2210]: INFO: MySQL started'

  - id: pacemaker.database-found-dead
    severity: warning
    layer: cluster
    title: The agent finds its MySQL not running
    pattern: '/ERROR: MySQL is not running/'
    hints: ['ERROR: MySQL is not running']
    after:
      hints: [start operation galera, promote operation galera]
      seconds: 3
    says: the agent finds its MySQL not running
    symptom: Pacemaker restarts or moves the database.
    meaning: The server crashed or was stopped by hand. If it does run, `pid` of the resource is not the PID file that it writes, or AppArmor or SELinux keeps it from writing there.
    now:
      - Read the error log of the database; compare `pid` and `socket` of the resource with my.cnf
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: All paths as parameters.
    source: 'resource-agents: heartbeat/mysql-common.sh'
    matches:
      - '2026-11-21T12:03:04.123456789Z mysql(db)[22]: ERROR: MySQL is not running'
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 crmd[812]:  notice: Initiating start operation galera_start_0 locally on ctl1
        Nov 21 12:03:04 ctl1 galera(galera)[900]: ERROR: MySQL is not running
      - '2026-11-21T12:03:04.123456789Z mysql(db)[22]: INFO: MySQL is not running'

  - id: pacemaker.database-monitor-login
    severity: warning
    layer: cluster
    title: The agent cannot log in to its database
    pattern: '/(?:ERROR: |reason:|reason=''|'' \()Failed to select from \S|psql could not connect to instance|(?:ERROR|WARNING): Connection error \(connection to the server went bad/'
    hints:
      - 'Failed to select from '
      - psql could not connect to instance
      - Connection error (connection to the server went bad
    says: the agent cannot log in to its database
    symptom: Pacemaker takes a running database for failed, and restarts it.
    meaning: The password was changed, the account does not exist for localhost, or `socket` names another path. The parameters are `test_user` and `test_passwd` for MySQL, `monitor_user` for PostgreSQL, where pg_hba.conf must allow it. All connections may be in use too.
    now:
      - Log in on that host as the agent does; correct the account or the parameters, on all members
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Unmanage the resource while its password is changed.
    source: 'resource-agents: heartbeat/mysql, pgsql; PAF: script/pgsqlms'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: Failed to select from mysql.user'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: MySQL monitor succeeded'

  - id: pacemaker.mysql-replication-failed
    severity: warning
    layer: cluster
    title: The replication of MySQL under its agent has stopped
    pattern: '/configured for replication, but replication has failed|MySQL Slave SQL threads currently not running|seconds behind master \(allowed maximum|check_slave invoked on an instance that is not a replication slave|ERROR: Failed to start slave|Failed to set read-only/'
    hints:
      - configured for replication, but replication has failed
      - MySQL Slave SQL threads currently not running
      - seconds behind master (allowed maximum
      - check_slave invoked on an instance that is not a replication slave
      - 'ERROR: Failed to start slave'
      - Failed to set read-only
    says: the replication of MySQL under its agent has stopped
    symptom: The database does not start or is not promoted on this host.
    meaning: A statement failed on the replica, or it cannot log in with `replication_user` and `replication_passwd`. That account also needs the right to change the replication on its own host. Each server needs a `server_id` of its own and the binary log.
    now:
      - '`SHOW SLAVE STATUS\G` (MySQL 8.4: `SHOW REPLICA STATUS\G`) on that host: Last_IO_Error and Last_SQL_Error'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Write only through the address of the promoted instance.
    source: 'resource-agents: heartbeat/mysql'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: MySQL instance configured for replication, but replication has failed.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: MySQL instance running as a replication slave'

  - id: pacemaker.galera-waits
    severity: warning
    layer: cluster
    title: The Galera agent waits for the position of a member
    pattern: /Waiting on node <(?<peer>[^>]+)> to report database status/
    hints: [to report database status]
    says: Galera is not started until {peer} reports
    symptom: The database is down on all controllers; none is promoted.
    meaning: After a full stop the agent needs the last position of every member to choose the first. One is off, in standby, or has failed to read its own.
    now:
      - '`pcs status --full`: bring that member back, then `pcs resource cleanup RESOURCE`'
      - 'If it is gone for good: make sure that it is off, run `pcs resource unmanage RESOURCE`, and copy /var/lib/mysql'
      - destructive: <<risk.bootstrap>>
        do: Then bootstrap by hand, only on the member with the highest position (`sudo -u mysql mysqld --wsrep-recover`), and `pcs resource manage RESOURCE`. What only the lost one had is lost
    prevent: After a power cut start all controllers.
    source: 'resource-agents: heartbeat/galera.in'
    atLeast: 10
    matches:
      - |
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
        Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Waiting on node <ctl3> to report database status before Master instances can start.
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: Promoting ctl1 to be our bootstrap node'

  - id: pacemaker.galera-name-unlisted
    severity: critical
    layer: cluster
    title: The Galera agent does not find its host in the cluster address
    pattern: '/(?:^|ERROR: )(?:local node <(?<node>[^>]+)> (?:\(galera node <[^>]*>\) )?(?:must be|is started, but is not) a member of the wsrep_cluster_address|Could not determine galera name from pacemaker node)/'
    hints: [member of the wsrep_cluster_address, Could not determine galera name]
    instead: [galera.agent-names-differ]
    says: the agent does not find this host ({node}) in wsrep_cluster_address of the resource
    symptom: Galera does not start on this member.
    meaning: 'The names in wsrep_cluster_address of the resource are not the node names of Pacemaker: addresses, full names or names of another network, without an entry in cluster_host_map.'
    now:
      - '`crm_node -l; pcs resource config RESOURCE`'
      - "`pcs resource update RESOURCE cluster_host_map='ctl1:GALERA_NAME1;ctl2:GALERA_NAME2;ctl3:GALERA_NAME3'`; that restarts the database on all members"
    prevent: Change the map whenever a controller is replaced.
    source: 'resource-agents: heartbeat/galera.in'
    matches:
      - 'Nov 21 12:03:04 ctl1 galera(galera)[4711]: ERROR: local node <ctl1> (galera node <ctl1>) must be a member of the wsrep_cluster_address <gcomm://10.0.0.11,10.0.0.12> to start this galera instance'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 galera(galera)[4711]: INFO: attempting to detect last commit version by reading /var/lib/mysql/grastate.dat'

  - id: pacemaker.redis-agent-failed
    severity: warning
    layer: cluster
    title: Redis does not start or replicate under its agent
    pattern: /Unknown error waiting for redis to start|Unknown error starting redis|current master does not match running master|Could not get role from/
    hints:
      - Unknown error waiting for redis to start
      - Unknown error starting redis
      - current master does not match running master
      - Could not get role from
    says: Redis does not start or replicate under its agent
    symptom: The database does not start or is not promoted on this host.
    meaning: 'The agent cannot reach the socket of Redis or lacks its password, or systemd or Sentinel runs Redis too. Replicas connect to the node name of the promoted one: Redis must listen on that address.'
    now:
      - Read the log of Redis; `systemctl disable redis redis-sentinel` on all members
      - The same `requirepass` and `masterauth` on all; then `pcs resource cleanup RESOURCE`
    prevent: Pacemaker or Sentinel, not both.
    source: 'resource-agents: heartbeat/redis'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: monitor: Slave mode current master does not match running master. current=ctl1, running=ctl3'
    nearMisses:
      - "Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: demote: Setting master to 'ctl1'"

  - id: pacemaker.oracle-agent-failed
    severity: warning
    layer: cluster
    title: Oracle does not start under its agent
    pattern: '/ can not be mounted \(status: |must start with C## for container databases|appears to have started, but is not running properly|Resource param ''monpassword'' not set/'
    hints:
      - ' can not be mounted (status: '
      - must start with C## for container databases
      - appears to have started, but is not running properly
      - Resource param 'monpassword' not set
    says: Oracle does not start under its agent
    symptom: The database does not start or is not promoted on this host.
    meaning: The file systems or the address of the listener are not started first, or `sid`, `home` or `user` is wrong. In a container database `monuser` and `monprofile` begin with C##.
    now:
      - Start it by hand as its owner, only while it runs nowhere else, and read the ORA or TNS error
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: 'One group: storage, address, listener, database.'
    source: 'resource-agents: heartbeat/oracle, oralsnr'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: monuser must start with C## for container databases'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: Oracle instance DB1 started'

  - id: pacemaker.rabbit-not-joined
    severity: warning
    layer: cluster
    title: The agent cannot join RabbitMQ to its cluster
    pattern: /Failed to join the RabbitMQ cluster from nodes/
    hints: [Failed to join the RabbitMQ cluster from]
    says: RabbitMQ stays outside of its cluster
    symptom: This member serves no messages.
    meaning: The Erlang cookie differs, the node names do not resolve, or TCP 4369 and 25672 are closed.
    now:
      - Compare /var/lib/rabbitmq/.erlang.cookie; `rabbitmqctl cluster_status` on a member that runs
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: One cookie and one /etc/hosts on all members.
    source: 'resource-agents: heartbeat/rabbitmq-cluster.in'
    matches:
      - 'Mar  4 09:12:44 ctl2 rabbitmq-cluster(mq)[2210]: WARNING: Failed to join the RabbitMQ cluster from nodes rabbit@ctl1. Stopping local unclustered rabbitmq'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 rabbitmq-cluster(mq)[2210]: INFO: Attempting to join cluster with target node rabbit@ctl1'
