// MariaDB with Galera: one writer (HAProxy keeps all clients on one member), every member a full copy.
// Guarantees: formed once and never over data; a member starts at boot only into a living cluster; clients and
// members speak TLS. On failure of a majority nothing writes until `hastack recover`.
// Manual: https://galeracluster.com/library/documentation/
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { vipFor } from '../../model/vip.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { databases } from '../shared/mariadb.ts';
import { galeraBackup } from './backup.ts';
import { CHECK_PORT, CHECK_SCRIPT, gateScript } from './check-script.ts';
import { endpoint } from './endpoint.ts';
import { galeraFailure } from './failure.ts';
import { galeraGroup } from './members.ts';
import { GALERA_PORT, galeraConf } from './my-cnf.ts';
import { galeraRecovery } from './recovery.ts';
import { rejoinScript } from './revive.ts';
import { MARIADB_DROP_IN, REJOIN_SERVICE, REJOIN_TIMER, checkUnit } from './units.ts';

const MARIADB = 'unit:mariadb';

export default component({
  id: 'galera',
  title: 'MariaDB Galera',
  roles: ['control', 'database'],
  after: ['certificates', 'firewall', 'drbd'],
  when: (cluster) => 'galera' in cluster.services,
  packages: ['mariadb-server', 'mariadb-backup', 'galera-4', 'python3-pymysql', 'socat'],
  units: ['mariadb.service'],
  secrets: [],
  certificates: (cluster) => [
    {
      name: 'galera',
      owner: 'root',
      group: 'mysql',
      uses: ['internal', 'replication'],
      vips: [vipFor(cluster, { service: 'galera', audiences: endpoint.vips }, 'internal')],
      // Of the connections of clients and of those between members.
      takenUpBy: { unit: 'mariadb', command: 'mariadb -e "FLUSH LOCAL SSL"' },
    },
  ],
  ports: [
    { port: 3306, protocol: 'tcp', use: 'internal', from: 'members' },
    { port: CHECK_PORT, protocol: 'tcp', use: 'internal', from: 'members' },
    { port: 4444, protocol: 'tcp', use: 'replication', from: 'members' },
    { port: GALERA_PORT, protocol: 'tcp', use: 'replication', from: 'members' },
    { port: 4568, protocol: 'tcp', use: 'replication', from: 'members' },
  ],
  endpoints: [endpoint],
  steps: [
    { on: 'each', resources: memberResources },
    { on: 'members', group: galeraGroup },
    { on: 'one', resources: databases },
  ],
  health: () => [
    {
      name: 'Galera member is synced in a primary component',
      script: `set -- $(mariadb --batch --skip-column-names -e "SELECT GROUP_CONCAT(VARIABLE_VALUE ORDER BY VARIABLE_NAME SEPARATOR ' ') FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME IN ('WSREP_CLUSTER_SIZE','WSREP_CLUSTER_STATUS','WSREP_LOCAL_STATE_COMMENT')" 2>&1)
echo "size $1, $2, $3"; [ "$2" = Primary ] && [ "$3" = Synced ]`,
    },
  ],
  recovery: galeraRecovery,
  backup: galeraBackup,
  failure: galeraFailure,
});

function memberResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/mysql/mariadb.conf.d/99-hastack.cnf',
      overrideAs: 'my.cnf',
      format: 'my-cnf',
      tree: galeraConf(ctx),
      notifies: [MARIADB],
    }),
    ...checkAndGate(ctx),
    unit('mariadb', { group: 'galera' }),
    unit('hastack-galera-check'),
    unit('hastack-galera-rejoin.timer'),
  ];
}

/** What tells whether a member may be used, and when it may start. */
function checkAndGate(ctx: HostContext): readonly Resource[] {
  const checks = ctx.members('galera').map((host) => ctx.addressOf(host.name, 'internal'));
  const own = ctx.address('internal');
  const library = '/usr/local/lib/hastack';
  return [
    file({
      path: `${library}/galera-check`,
      content: CHECK_SCRIPT,
      mode: '0755',
      notifies: ['unit:hastack-galera-check'],
    }),
    file({
      path: `${library}/galera-gate`,
      content: gateScript(checks.filter((address) => address !== own)),
      mode: '0755',
    }),
    file({ path: `${library}/galera-rejoin`, content: rejoinScript(checks, own), mode: '0755' }),
    configFile(ctx, {
      path: '/etc/systemd/system/mariadb.service.d/hastack.conf',
      format: 'systemd',
      tree: MARIADB_DROP_IN,
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-galera-check.service',
      format: 'systemd',
      tree: checkUnit(own, CHECK_PORT),
      notifies: ['unit:hastack-galera-check'],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-galera-rejoin.service',
      format: 'systemd',
      tree: REJOIN_SERVICE,
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-galera-rejoin.timer',
      format: 'systemd',
      tree: REJOIN_TIMER,
      notifies: ['unit:hastack-galera-rejoin.timer'],
    }),
  ];
}
