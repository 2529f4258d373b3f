// MariaDB and Galera.
import type { Alert, Alerts } from './alert.ts';

const STATUS = 'mysql_global_status';

export const database: Alerts = (ctx) => {
  const members = ctx.members('galera').length;
  if (members === 0) return [];
  return members > 2 ? [...ANY, LAST_MEMBER] : ANY;
};

const ANY: readonly Alert[] = [
  {
    name: 'DatabaseStopped',
    severity: 'warning',
    expr: 'mysql_up == 0',
    lasts: '30s',
    summary: 'MariaDB on {{ $labels.host }} does not answer',
    users: 'No impact while the other database nodes have quorum.',
    remedy: 'hastack recover rejoins the node to the cluster.',
    firedBy: 'lab shell ctl3 -- systemctl stop mariadb',
  },
  {
    name: 'DatabaseRefuses',
    severity: 'critical',
    expr: `max(${STATUS}_wsrep_cluster_status) == 0`,
    lasts: '15s',
    summary: 'Galera has lost quorum (non-Primary): reads and writes fail',
    users: 'Nobody can log in, and nothing can be changed. Instances keep running.',
    remedy: 'hastack recover bootstraps Galera from the most advanced node.',
    firedBy: 'lab power off ctl2, and ctl3',
  },
  {
    name: 'DatabaseHeldUp',
    severity: 'warning',
    expr: `rate(${STATUS}_wsrep_flow_control_paused_ns[1m]) / 1e9 > 0.1`,
    lasts: '15s',
    summary: 'Galera flow control pauses writes {{ $value | humanizePercentage }} of the time',
    users: 'API calls that write are slow.',
    remedy:
      'hastack status and the load of the hosts show which node is slow. The usual cause is a full or failing disk.',
    firedBy: 'lab shell ctl3 -- mariadb -e "LOCK TABLES a_table WRITE; SELECT SLEEP(120)", while ctl1 writes to it',
  },
  {
    name: 'DatabaseConnections',
    severity: 'critical',
    expr: `${STATUS}_threads_connected / mysql_global_variables_max_connections > 0.8`,
    lasts: '15s',
    summary: '{{ $value | humanizePercentage }} of the connections to MariaDB on {{ $labels.host }} are in use',
    users: 'No impact yet. At max_connections, requests fail.',
    remedy:
      'hastack doctor says who holds them. To raise the limit: config: { my.cnf: { mariadbd: { max_connections: 8192 } } }.',
    firedBy: 'lab shell ctl3 -- mariadb -e "SET GLOBAL max_connections = 10"',
  },
];

const LAST_MEMBER: Alert = {
  name: 'DatabaseLastMember',
  severity: 'critical',
  expr: `max(${STATUS}_wsrep_cluster_size) == 1 and max(${STATUS}_wsrep_cluster_status) == 1`,
  lasts: '30s',
  summary: 'only one Galera node is left',
  users: 'No impact yet. The next failure stops the cloud.',
  remedy: 'hastack recover brings the others back.',
  firedBy: 'lab shell ctl2 -- systemctl stop mariadb, then on ctl3',
};
