// MariaDB with Galera: one writer (HAProxy keeps all clients on one member), every member a full copy.
// Guarantees: formed once and never over data; a member starts at boot only into a living cluster; clients and
// members speak TLS. After a loss of quorum it recovers once every member is reachable (rejoin.sh).
// Manual: https://galeracluster.com/library/documentation/
import checkProgram from '#programs/galera/check.py';
import gateProgram from '#programs/galera/gate.sh';
import positionProgram from '#programs/galera/position.sh';
import rejoinProgram from '#programs/galera/rejoin.sh';
import { writeEnvFile } from '../../formats/env-file-write.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { vipFor } from '../../model/vip.ts';
import { OPEN_FILES, serviceLimits } from '../../model/service-load.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { OPTION_FILE, clientAccounts } from './clients.ts';
import { limitDropIn } from '../shared/limit-drop-in.ts';
import { databases } from '../shared/mariadb.ts';
import { galeraBackup } from './backup.ts';
import { endpoint } from './endpoint.ts';
import { galeraFailure } from './failure.ts';
import { galeraGroup } from './members.ts';
import { GALERA_PORT, galeraConf } from './my-cnf.ts';
import { galeraRecovery } from './recovery.ts';
import { CHECK_PORT, programSettings } from './settings.ts';
import { MARIADB_DROP_IN, REJOIN_SERVICE, REJOIN_TIMER, checkUnit } from './units.ts';

const MARIADB = 'unit:mariadb';
const LIBRARY = '/usr/local/lib/hastack';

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
    // Restarting all checks at once would leave HAProxy without a backend.
    { on: 'each', inTurn: true, resources: checkResources },
    { on: 'members', group: galeraGroup },
    { on: 'one', resources: (ctx) => [...databases(ctx), ...clientAccounts(ctx)] },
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
  hosted: {
    noun: 'running Galera member',
    count: 'timeout 30 mariadb -N -e "SELECT node_name, 1 FROM mysql.wsrep_cluster_members"',
    fix: (host) => `run \`hastack host remove ${host}\``,
  },
  failure: galeraFailure,
});

function memberResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: OPTION_FILE,
      overrideAs: 'my.cnf',
      format: 'my-cnf',
      tree: galeraConf(ctx),
      notifies: [MARIADB],
    }),
    ...gateAndRejoin(ctx),
    unit('mariadb', { group: 'galera' }),
    unit('hastack-galera-rejoin.timer'),
  ];
}

/** In an order that is safe on a running member: each file comes after those that it relies on. */
function gateAndRejoin(ctx: HostContext): readonly Resource[] {
  const members = ctx.members('galera').map((host) => ctx.addressOf(host.name, 'internal'));
  const { databaseFiles } = serviceLimits(ctx.cluster);
  return [
    file({
      path: '/etc/hastack/galera.conf',
      content: `# Written by hastack; local changes are overwritten.\n${writeEnvFile(programSettings(members, ctx.address('internal')))}`,
    }),
    file({ path: `${LIBRARY}/galera-position`, content: positionProgram }),
    file({ path: `${LIBRARY}/galera-gate`, content: gateProgram, mode: '0755' }),
    file({ path: `${LIBRARY}/galera-rejoin`, content: rejoinProgram, mode: '0755' }),
    limitDropIn(ctx, {
      unit: 'mariadb',
      tree: { Service: { ...MARIADB_DROP_IN['Service'], LimitNOFILE: databaseFiles } },
      isRaised: databaseFiles > OPEN_FILES,
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-galera-rejoin.timer',
      format: 'systemd',
      tree: REJOIN_TIMER,
      notifies: ['unit:hastack-galera-rejoin.timer'],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-galera-rejoin.service',
      format: 'systemd',
      tree: REJOIN_SERVICE,
    }),
  ];
}

function checkResources(ctx: HostContext): readonly Resource[] {
  const notifies = ['unit:hastack-galera-check'];
  return [
    file({ path: `${LIBRARY}/galera-check`, content: checkProgram, mode: '0755', notifies }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-galera-check.service',
      format: 'systemd',
      tree: checkUnit(ctx.address('internal'), CHECK_PORT),
      notifies,
    }),
    unit('hastack-galera-check'),
  ];
}
