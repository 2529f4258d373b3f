# Galera as its status, health checks and Pacemaker agent see it.

signatures:
  - id: galera.state-variables
    severity: critical
    layer: database
    title: A server says that it is not part of a working Galera cluster
    pattern: /wsrep_(?:cluster_status[ |]+(?<status>non-Primary|Disconnected)|ready[ |]+(?<ready>OFF)|connected[ |]+(?<connected>OFF))/i
    hints: [wsrep_cluster_status, wsrep_ready, wsrep_connected]
    says: this server is in no working Galera cluster ({status})
    symptom: If it is meant to be a member, services get "WSREP has not yet prepared node" or hang.
    meaning: 'non-Primary: it sees half of the members or fewer. Disconnected: it talks to none, or Galera is not loaded: `wsrep_on = ON` or `wsrep_provider` is missing, or their file is not read. A single server without Galera shows that too.'
    now:
      - '`SHOW STATUS LIKE "wsrep%";` on all: one with Primary: restart the others, they join it'
      - destructive: <<risk.split-brain>>
        do: 'None is Primary, and those out of reach are surely down: on ONE member only, that with the highest wsrep_last_committed `SET GLOBAL wsrep_provider_options="pc.bootstrap=YES"` (refused with error 1210: `SET GLOBAL wsrep_provider_pc_bootstrap=ON`)'
    prevent: Three members, or two and an arbitrator (garbd).
    source: 'Galera manual: Resetting the quorum'
    audit: [DB02]
    matches:
      - 2026-11-21T12:03:04.123456789Z | wsrep_cluster_status | non-Primary |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | wsrep_cluster_status | Primary |

  - id: galera.check-says-no
    severity: warning
    layer: database
    title: The health check calls a member not synced
    pattern: /[Cc]luster [Nn]ode is (?<state>not synced|read-only|manually disabled)/
    hints: [ode is not synced, ode is read-only, ode is manually disabled]
    says: 'clustercheck: the member is {state}'
    symptom: The load balancer takes the member out; with all of them, the database is gone.
    meaning: 'The member is a donor, joins or has no quorum. But the check says the same when it cannot log in: its account is missing or has another password, or the user of xinetd or of the socket unit may not read its settings.'
    now:
      - '`mariadb -e "show status like ''wsrep_local_state_comment''"`; if Synced, log in with the account of /etc/sysconfig/clustercheck, as the user that runs the check'
      - Set ERR_FILE there to see the error. `AVAILABLE_WHEN_DONOR=1` keeps a donor in; /var/tmp/clustercheck.disabled takes a member out
    prevent: Try the check through its port after each change of passwords.
    source: 'https://github.com/olafz/percona-clustercheck: the script, and issue 7'
    audit: [DB13]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Galera cluster node is not synced.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Percona XtraDB Cluster Node is not synced.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Galera cluster node is synced.'

  - id: galera.not-synced
    severity: warning
    layer: database
    title: A member of Galera is not synced
    pattern: /wsrep_local_state_comment[ |\t]+(?<state>Donor\/Desynced|Initialized|Inconsistent|Joining[\w :]{0,30}\w|Waiting on SST)/
    hints: [wsrep_local_state_comment]
    says: The member is {state}
    symptom: The load balancer leaves it out.
    meaning: 'Donor/Desynced: it sends a copy, a backup runs, or wsrep_desync was left on. Joining: it takes a copy. Initialized: it has no quorum. Inconsistent: its data differ, and the others voted it out.'
    now:
      - 'A donor without a joiner: `SET GLOBAL wsrep_desync=OFF`, and look for a wsrep_sst process that hangs'
      - 'Initialized or Inconsistent, while another member is Primary: restart it'
    prevent: Alert when a member is not Synced for long.
    source: https://github.com/mariadb-corporation/mysql-wsrep/issues/333
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_local_state_comment | Donor/Desynced |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_local_state_comment | Synced |'

  - id: galera.left-desynced
    severity: warning
    layer: database
    title: A member was taken out of step by hand
    pattern: /\| wsrep_desync {1,60}\| ON|\| wsrep_reject_queries {1,60}\| ALL/
    hints: ['| wsrep_desync', '| wsrep_reject_queries']
    says: a member was taken out of step by hand
    symptom: The health check takes it out, or it refuses queries.
    meaning: A backup or a maintenance set it, and did not set it back.
    now:
      - 'When no backup runs: `SET GLOBAL wsrep_desync=OFF; SET GLOBAL wsrep_reject_queries=NONE;`'
    prevent: Let backup scripts reset it also when they fail.
    source: '`mariadbd --verbose --help` and SHOW VARIABLES of MariaDB 11.8'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_desync | ON |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | wsrep_desync | OFF |'

  - id: galera.in-maintenance
    severity: warning
    layer: database
    title: A member of Percona's cluster is marked as in maintenance
    pattern: /\| pxc_maint_mode {1,60}\| (?:MAINTENANCE|SHUTDOWN)/
    hints: ['| pxc_maint_mode']
    says: a member of Percona's cluster is marked as in maintenance
    symptom: ProxySQL and the checks of HAProxy send it nothing.
    meaning: Somebody set it, or the server did, because members of two major releases are in the cluster.
    now:
      - 'When the work or the upgrade is done: `SET GLOBAL pxc_maint_mode=DISABLED;`'
    prevent: Reset it at the end of each maintenance.
    source: percona-docker haproxy/dockerdir/usr/local/bin/check_pxc.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | pxc_maint_mode | MAINTENANCE |'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: | pxc_maint_mode | DISABLED |'

  - id: galera.agent-check-failed
    severity: critical
    layer: database
    title: The agent of Pacemaker finds a member unfit
    pattern: /Unable to retrieve wsrep_cluster_status, verify check_user|local node <[^>]{1,80}> is started, but not in primary mode|galera instance started outside of the cluster's control/
    hints:
      - Unable to retrieve wsrep_cluster_status
      - but not in primary mode
      - outside of the cluster's control
    says: The agent of Galera fails its check
    symptom: Pacemaker stops or restarts this member.
    meaning: '"verify check_user": the account of /etc/sysconfig/clustercheck cannot log in, or the server has no connection left. "not in primary mode": the member lost its quorum. "outside": systemd or a person started it.'
    now:
      - Run `clustercheck` there, and log in with its account
      - '`systemctl disable mariadb`; when the cause is mended, `pcs resource cleanup RESOURCE`'
    prevent: Change the password of the check in the database and in its file together.
    source: 'resource-agents: heartbeat/galera'
    matches:
      - 'Nov 21 12:03:04 ctl2 galera(galera)[812]: ERROR: local node <ctl2> is started, but not in primary mode. Unknown state.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 galera(galera)[812]: INFO: Galera started'

  - id: galera.agent-no-position
    severity: critical
    layer: database
    title: The agent of Pacemaker cannot read the position of a member
    pattern: /Unable to detect last known write sequence number/
    hints: [Unable to detect last known write sequence]
    says: The agent finds no position of this member
    symptom: 'No member is promoted: the database stays down.'
    meaning: 'grastate.dat has none, and `mysqld --wsrep-recover` failed: an empty gvwstate.dat after a power cut, files of another owner, or damaged data.'
    now:
      - Read the log of the database at that second, and mend what it names
      - '`pcs resource cleanup RESOURCE`'
    prevent: Stop the cluster in order.
    source: 'resource-agents: heartbeat/galera; https://github.com/ClusterLabs/resource-agents/issues/940'
    matches:
      - 'Nov 21 12:03:04 ctl2 galera(galera)[812]: ERROR: Unable to detect last known write sequence number'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 galera(galera)[812]: INFO: attempting to detect last commit version'

  - id: galera.agent-names-differ
    severity: warning
    layer: database
    title: Pacemaker's name of a node is not in Galera's list of members
    pattern: /member of the wsrep_cluster_address <|Could not determine galera name from pacemaker node|must be configured with a wsrep_cluster_address value|wsrep_cluster_address must specify ports/
    hints:
      - member of the wsrep_cluster_address <
      - Could not determine galera name from pacemaker node
      - must be configured with a wsrep_cluster_address value
      - wsrep_cluster_address must specify ports
    says: Pacemaker's name of a node is not in Galera's list of members
    symptom: The resource does not start there.
    meaning: 'The agent compares the names letter by letter: short against full names, or addresses, do not match. The agent of garbd wants a port with each.'
    now:
      - 'Write the names of `crm_node -l` into wsrep_cluster_address of the resource, or map them: `cluster_host_map="NODE1:NAME1;NODE2:NAME2"`'
    prevent: Use one form of names.
    source: resource-agents heartbeat/galera.in; resource-agents heartbeat/garbd
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ocf-exit-reason:local node <ctl1> (galera node <ctl1>) must be a member of the wsrep_cluster_address <gcomm://a,b> to start this galera instance'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: wsrep_cluster_address is gcomm://ctl1,ctl2'

  - id: galera.agent-waits-for-all
    severity: info
    layer: database
    title: Pacemaker founds the cluster only when all members have told their position
    pattern: /Waiting on node <(?<node>[^>]{1,100})> to report database status/
    hints: [to report database status]
    says: the agent of Galera waits for {node}
    symptom: 'If it goes on: galera stays unpromoted everywhere.'
    meaning: That node is off, in standby, has failed to start the resource, or has another name in wsrep_cluster_address.
    now:
      - Bring it back, and `pcs resource cleanup galera`
      - To found the cluster without it loses the writes that only it has
    prevent: Take a node out of wsrep_cluster_address when it leaves for good.
    source: resource-agents heartbeat/galera.in
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: INFO: Waiting on node <ctl2> to report database status before Master instances can start.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: INFO: Node <ctl2> reported its database status'
