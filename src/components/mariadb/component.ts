// One MariaDB for two servers: its data are on the mirrored file system, and Pacemaker starts it where that is. The balancers
// find it there. No Galera: of two members neither could go on alone.
// Guarantees: what was committed is on both disks; a server without the mirror has no database that could be taken for it.
// Manual: https://mariadb.com/kb/en/systemd/
import { component } from '../../model/component.ts';
import type { ClusterContext, EndpointContribution, HostContext } from '../../model/component.ts';
import type { MemberGroup } from '../../model/member-group.ts';
import type { Resource } from '../../model/resource.ts';
import { vipFor } from '../../model/vip.ts';
import { serviceLimits } from '../../model/service-load.ts';
import { configFile } from '../../resources/config-file.ts';
import { databases, serverOptions } from '../shared/mariadb.ts';
import {
  beforeOtherWork,
  mirroredDirectory,
  mirroredGroup,
  mirroredUnit,
  runsWithMirror,
  takeOver,
  whereItRuns,
} from '../shared/mirror.ts';
import { resourceId } from '../shared/mirror-cib.ts';
import { DATABASES_LEFT, DATABASES_ON_MIRROR } from '../shared/mirror-place.ts';
import { mariadbBackup } from './backup.ts';

const NAME = 'mariadb';
const UNIT = `unit:${NAME}`;
/**
 * After a power cut it reads its log first: at most innodb_log_file_size, 96 MiB, which takes a second or two. A smaller log would
 * slow down all writes to save that. Seconds.
 */
const START_TIMEOUT = 600;
const STOP_TIMEOUT = 300;
const DATA = { name: NAME, owner: 'mysql' } as const;
const ANSWERS = 'timeout 10 mariadb-admin ping';
/** There is no other member that would go on while this one does not start. It opens no data for this. */
const TAKES_OPTIONS = 'mariadbd --defaults-file="$1" --user=mysql --datadir=/nonexistent --help --verbose >/dev/null';

const endpoint: EndpointContribution = {
  name: NAME,
  port: 3306,
  path: '',
  mode: 'tcp',
  vips: ['internal'],
  backendUse: 'internal',
  tls: false,
  balance: 'first-is-writer',
  check: { kind: 'tcp' },
  timeouts: { client: 3600, server: 3600 },
  cutSessionsAfter: 2,
};

export default component({
  id: NAME,
  title: 'MariaDB',
  roles: ['control'],
  after: ['certificates', 'firewall', 'drbd'],
  when: (cluster) => NAME in cluster.services,
  packages: ['mariadb-server', 'mariadb-backup', 'python3-pymysql'],
  units: ['mariadb.service'],
  certificates: (cluster) => [
    {
      name: NAME,
      owner: 'root',
      group: 'mysql',
      uses: ['internal'],
      vips: [vipFor(cluster, { service: NAME, audiences: endpoint.vips }, 'internal')],
      takenUpBy: { unit: NAME, command: 'mariadb -e "FLUSH LOCAL SSL"' },
    },
  ],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  endpoints: [endpoint],
  mirrored: [{ unit: NAME, first: true, startTimeout: START_TIMEOUT, stopTimeout: STOP_TIMEOUT }],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: (ctx) => runsWithMirror(ctx, NAME) },
    { on: 'members', group },
    { on: 'one', resources: databases },
  ],
  backup: mariadbBackup,
  health: () => [{ name: 'MariaDB answers where the mirror is', script: whereItRuns(NAME, ANSWERS) }],
  // How it fails with the mirror: simulate/rules/pacemaker.ts.
  failure: () => [],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    configFile(ctx, {
      path: '/etc/mysql/mariadb.conf.d/99-hastack.cnf',
      overrideAs: 'my.cnf',
      format: 'my-cnf',
      tree: {
        mariadbd: {
          datadir: DATABASES_ON_MIRROR,
          'bind-address': ctx.address('internal'),
          ...serverOptions(ctx, NAME),
        },
      },
      validate: TAKES_OPTIONS,
      notifies: [UNIT],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/mariadb.service.d/hastack.conf',
      overrideAs: 'mariadb.service',
      format: 'systemd',
      tree: {
        Unit: { StartLimitIntervalSec: '0' },
        Service: {
          ExecStartPre: takeOver(DATA),
          TimeoutStartSec: String(START_TIMEOUT),
          TimeoutStopSec: '120',
          SendSIGKILL: 'yes',
          LimitNOFILE: serviceLimits(ctx.cluster).databaseFiles,
          ...beforeOtherWork(ctx.cluster),
        },
      },
      notifies: [UNIT],
    }),
    mirroredDirectory({
      ...DATA,
      fill: 'mariadb-install-db --user=mysql --datadir="$new" --auth-root-authentication-method=socket --skip-test-db >/dev/null',
    }),
    ...mirroredUnit(ctx, NAME, START_TIMEOUT),
  ];
}

const IN_GALERA = {
  reason: 'the databases have left the mirror for Galera: an empty one would take their place',
  hint: 'Nothing was changed. Write services: { galera: true } in the spec again; there is no way back to a pair.',
};

function group(ctx: ClusterContext): MemberGroup {
  const mirrored = mirroredGroup({
    id: NAME,
    hosts: ctx.members(NAME).map(({ name }) => name),
    resource: resourceId(NAME),
    answers: ANSWERS,
    startTimeout: START_TIMEOUT,
  });
  return {
    ...mirrored,
    read: (host) => {
      const read = mirrored.read(host);
      return { ...read, text: `! ls -d ${DATABASES_LEFT}* 2>/dev/null || exit 0\n${read.text}` };
    },
    parse: (host, output) =>
      output.startsWith(DATABASES_LEFT)
        ? { trace: false, running: false, detail: 'moved to Galera', objection: IN_GALERA }
        : mirrored.parse(host, output),
  };
}
