# The pgsql and PAF agents of Pacemaker.

signatures:
  - id: pacemaker.postgres-not-started
    severity: warning
    layer: cluster
    title: The agent cannot start PostgreSQL
    pattern: '/Can''t start PostgreSQL|PostgreSQL can''t write to the log file|Instance "\S{1,200}" failed to start \(rc: |socketdir can''t be empty if you define/'
    hints:
      - Can't start PostgreSQL
      - PostgreSQL can't write to the log file
      - ' failed to start (rc: '
      - socketdir can't be empty if you define
    says: the agent cannot start PostgreSQL
    symptom: The database does not start or is not promoted on this host.
    meaning: '`pgctl`, `pgdata` or `config` are not the paths of this distribution; Debian keeps postgresql.conf below /etc/postgresql. Or systemd runs the server already, the user postgres has another uid here, or the directory for sockets or statistics below /run is gone after a boot. With unix_socket_directories in postgresql.conf set the parameter `socketdir` of the resource.'
    now:
      - Read the log of PostgreSQL; with ocf:heartbeat:pgsql set `logfile` to get one
      - 'Debian: `pgctl=/usr/lib/postgresql/VERSION/bin/pg_ctl config=/etc/postgresql/VERSION/main/postgresql.conf`'
      - '`systemctl disable postgresql` on all members (Debian: also `manual` in start.conf of the instance)'
      - '`id postgres; ls -ldn PGDATA`: it must belong to postgres, with mode 700, and be mounted before the start'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: All paths as parameters; the same uid on all members.
    source: 'resource-agents: heartbeat/pgsql; PAF: script/pgsqlms'
    matches:
      - "Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: Can't start PostgreSQL."
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: PostgreSQL is started.'

  - id: pacemaker.postgres-lock-file
    severity: warning
    layer: cluster
    title: A former PostgreSQL primary is kept from starting by its lock file
    pattern: /My data may be inconsistent/
    hints: [My data may be inconsistent]
    says: a former PostgreSQL primary is kept from starting by its lock file
    symptom: The database does not start or is not promoted on this host.
    meaning: This host was the primary and did not stop in order, or another one was promoted meanwhile. Its data may have transactions that the new primary lacks.
    now:
      - destructive: <<risk.member>>
        do: Copy its data directory aside, then take the data anew from the primary (`pg_basebackup` or `pg_rewind`)
      - Only then remove the PGSQL.lock that the message names. If no other host was primary since, removing it is enough
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Stop the standbys before the primary.
    source: 'resource-agents: heartbeat/pgsql'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: My data may be inconsistent. You have to remove /var/lib/pgsql/tmp/PGSQL.lock file to force start.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: Creating /var/lib/pgsql/tmp/PGSQL.lock.'

  - id: pacemaker.postgres-not-promoted
    severity: warning
    layer: cluster
    title: No PostgreSQL standby counts as current
    pattern: /My data is out-of-date\. status=|My data is newer than new master's one/
    hints: [My data is out-of-date. status=, My data is newer than new master's one]
    says: no PostgreSQL standby counts as current
    symptom: The database does not start or is not promoted on this host.
    meaning: 'The agent promotes only a host whose data status is LATEST or STREAMING|SYNC. DISCONNECT: it did not replicate, for pg_hba.conf, `master_ip`, or names in `node_list` that are not those of the nodes. Newer: it has what the new primary lacks.'
    now:
      - '`crm_mon -1A`: the attribute RESOURCE-data-status; bring the host with LATEST back'
      - destructive: <<risk.writes>>
        do: 'If that is gone for good: `crm_attribute -l forever -N NODE -n RESOURCE-data-status -v LATEST`. What this node has not received is lost'
    prevent: Watch pg_stat_replication.
    source: 'resource-agents: heartbeat/pgsql'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: WARNING: My data is out-of-date. status=DISCONNECT'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: My data status=STREAMING|SYNC.'

  - id: pacemaker.postgres-replication-parameters
    severity: warning
    layer: cluster
    title: The parameters for the replication of PostgreSQL are incomplete
    pattern: '/master_ip can''t be empty|node_list can''t be empty|requires Master\/Slave configuration|Invalid rep_mode : |Not in a replication mode\.|Invalid synchronous_standby_names is set|Invalid replication_slot_name\(/'
    hints:
      - master_ip can't be empty
      - node_list can't be empty
      - requires Master/Slave configuration
      - 'Invalid rep_mode : '
      - Not in a replication mode.
      - Invalid synchronous_standby_names is set
      - Invalid replication_slot_name(
    says: the parameters for the replication of PostgreSQL are incomplete
    symptom: The database does not start or is not promoted on this host.
    meaning: '`rep_mode=sync` or `async` needs a promotable clone, `master_ip` and `node_list`, and a promotable clone needs `rep_mode`. The agent sets synchronous_standby_names itself.'
    now:
      - '`pcs resource update RESOURCE rep_mode=sync node_list="NODE1 NODE2" master_ip=ADDRESS`; `pcs resource promotable RESOURCE meta notify=true`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Make resource and clone in one step.
    source: 'resource-agents: heartbeat/pgsql'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: Replication(rep_mode=async or sync) requires Master/Slave configuration.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: rep_mode is sync'

  - id: pacemaker.paf-recovery-settings
    severity: warning
    layer: cluster
    title: The replication settings of PostgreSQL do not fit PAF
    pattern: /Recovery template file |"primary_conninfo" MUST contain|"recovery_target_timeline" MUST be set|wal_level must be one of /
    hints:
      - 'Recovery template file '
      - '"primary_conninfo" MUST contain'
      - '"recovery_target_timeline" MUST be set'
      - 'wal_level must be one of '
    says: the replication settings of PostgreSQL do not fit PAF
    symptom: The database does not start or is not promoted on this host.
    meaning: '`primary_conninfo` must have `application_name=` with the name of this node, so it differs on each host; a base backup copies that of the primary. Up to PostgreSQL 11 it stands in recovery.conf.pcmk, with standby_mode and recovery_target_timeline. From 12 on that file must not exist.'
    now:
      - Correct it on this host; `crm_node -n` prints the name
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Keep the settings of each host in an included file outside of the data directory.
    source: 'PAF: script/pgsqlms'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: Recovery template file "/var/lib/pgsql/data/recovery.conf.pcmk" does not exist'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: Recovery is complete'

  - id: pacemaker.paf-paths
    severity: warning
    layer: cluster
    title: PAF does not find PostgreSQL
    pattern: /Missing one or more binary\. Check following path|PG_VERSION does not exist in|(?:PGDATA|data_directory) "\S{1,200}" does not exist/
    hints:
      - Missing one or more binary. Check following path
      - PG_VERSION does not exist in
      - PGDATA "
      - data_directory "
    says: PAF does not find PostgreSQL
    symptom: The database does not start or is not promoted on this host.
    meaning: '`bindir` and `pgdata` default to /usr/bin and /var/lib/pgsql/data. On Debian `pgdata` is the directory below /etc/postgresql, and `datadir` the one with the data.'
    now:
      - '`pcs resource update RESOURCE bindir=DIRECTORY_OF_PG_CTL pgdata=DIRECTORY`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Change the paths with each major release.
    source: 'PAF: script/pgsqlms'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: PGDATA "/var/lib/pgsql/data" does not exist'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: PGDATA "/srv/pg" is in use'

  - id: pacemaker.paf-clone-options
    severity: warning
    layer: cluster
    title: PAF is not in a promotable clone with notifications
    pattern: /You must set meta parameter notify=true|You must set meta parameter master-max=1/
    hints: [You must set meta parameter notify=true, You must set meta parameter master-max=1]
    says: PAF is not in a promotable clone with notifications
    symptom: The database does not start or is not promoted on this host.
    meaning: The clone lacks `notify=true`, or has more than one promoted instance. `debug-start` always says so, as it hands no options of the clone to the agent.
    now:
      - '`pcs resource meta CLONE notify=true`; without a clone: `pcs resource promotable RESOURCE meta notify=true`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Make resource and clone in one step.
    source: 'PAF: script/pgsqlms'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: You must set meta parameter notify=true for your "master" resource'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: meta parameter notify=true'

  - id: pacemaker.paf-primary-crashed
    severity: warning
    layer: cluster
    title: A PostgreSQL primary was not shut down in order
    pattern: /Unexpected state for instance .{1,80} \(returned 9\)|controldata indicates a running primary instance|Did not receive the shutdown checkpoint from the old primary|is not running as a standby \(returned/
    hints:
      - Unexpected state for instance
      - controldata indicates a running primary instance
      - Did not receive the shutdown checkpoint from the old primary
      - is not running as a standby (returned
    says: a PostgreSQL primary was not shut down in order
    symptom: The database does not start or is not promoted on this host.
    meaning: The host was fenced or the server was killed, or a standby lags behind the one that was to be replaced. A former primary cannot follow the new one as it is.
    now:
      - '`crm_mon -1A`: is another host promoted? Then copy the data directory of this one aside, and take it anew with `pg_basebackup` or `pg_rewind`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Do not start the cluster at boot on a host that was fenced.
    source: 'PAF: script/pgsqlms'
    matches:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: Instance "db" controldata indicates a running primary instance, the instance has probably crashed'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: Instance "db" started'

  - id: pacemaker.paf-better-standby
    severity: warning
    layer: cluster
    title: A PostgreSQL standby is not promoted because another is ahead
    pattern: /(?<![\w.-])(?<node>[\w.-]{1,255}) is the best candidate to promote, aborting/
    hints: ['is the best candidate to promote, aborting']
    says: the promotion is given up in favour of {node}
    symptom: No primary until the other standby is promoted.
    meaning: 'The other standby has more of the log. The agent gives it the promotion score 1000, this host 1, and fails on purpose so that Pacemaker chooses again. Only a primary renews the scores: if the other host goes away now, they stay as they are.'
    now:
      - '`crm_mon -1A`: the other host is promoted: `pcs resource cleanup RESOURCE`, and all is well'
      - destructive: <<risk.writes>>
        do: 'None is: bring that host back. Only if it is lost for good and fenced, raise the score here: `crm_attribute -N HOST -n master-RESOURCE -v 1001 -l forever`, and clean up. What only the other had is lost'
    prevent: Synchronous replication, where no write may be lost.
    source: 'PAF: script/pgsqlms, pgsql_promote'
    matches:
      - 'Nov 21 12:03:04 ctl1 pgsqlms(db)[7]: ERROR: ctl3 is the best candidate to promote, aborting current promotion'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pgsqlms(db)[7]: DEBUG: checking if current node is the best candidate for promotion'
