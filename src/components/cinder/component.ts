// Cinder: API, scheduler, volume and backup service on every control host. With volumes in Ceph all volume services
// are one cluster: any of them does the work of another, and locks in etcd keep two from working on one volume.
// With NFS or LVM each volume service owns the volumes made through it; of a pair of servers one does all of it (moving.ts).
// Manual: https://docs.openstack.org/cinder/2025.1/, contributor/high_availability.html
import compareVolumes from '#programs/cinder/compare_volumes.py';
import listVolumes from '#programs/cinder/list_volumes.py';
import limits from '#programs/oslo/tenant_limits/cinder.py';
import { component } from '../../model/component.ts';
import type { ClusterContext, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { backendOptions, cephTiers, sanBackends } from '../../model/storage-tiers.ts';
import { configFile } from '../../resources/config-file.ts';
import { unit } from '../../resources/unit.ts';
import { accounts, workersOf } from '../oslo/accounts.ts';
import { answersOnHost, apiGroup } from '../oslo/api-group.ts';
import { DATABASE_CLIENT } from '../oslo/database.ts';
import { schema } from '../oslo/db-sync.ts';
import { beforeClients, mirroredUnit, runsWithMirror } from '../shared/mirror.ts';
import { VOLUME_RECORDS, comparisonHealth, comparisonTimer } from '../shared/record-checks.ts';
import { purgeTimer } from '../oslo/purge.ts';
import { locks } from '../oslo/sections.ts';
import { tenantLimits } from '../oslo/tenant-limits.ts';
import { VOLUME_KEY_SECRET, volumeStore } from '../../model/volume-store.ts';
import { workerGroup, workerHealth, workerUnit } from '../oslo/worker-group.ts';
import { wsgiProgram } from '../oslo/wsgi-program.ts';
import type { WsgiProgram } from '../oslo/wsgi-program.ts';
import { wsgiIni, wsgiUnit } from '../oslo/wsgi-api.ts';
import { unitDropIn } from '../oslo/daemons.ts';
import { schedulerEnvironment } from './backups.ts';
import { BACKUP_KEY_SECRET, CINDER_CONF, cinderConf } from './config.ts';
import { API, endpoint } from './endpoint.ts';
import { cinderFailure } from './failure.ts';
import { backendGuard } from './guard.ts';
import { sanFiles } from './san.ts';
import { encryptedVolumeType, volumeTypes } from './volume-types.ts';
import {
  VOLUME_SERVICE,
  movingVolumeGroup,
  movingVolumeHealth,
  movingVolumeService,
  volumeServiceMoves,
} from './moving.ts';
import { cinderDeparture } from './departure.ts';

const NAME = 'cinder';
const SCHEDULER = 'cinder-scheduler';
const WORKERS: readonly { readonly id: string; readonly title: string; readonly startTimeout?: number }[] = [
  { id: SCHEDULER, title: 'Cinder scheduler' },
  // It listens only after it has set up its driver and exported every attached volume (Cinder, volume/manager.py).
  { id: VOLUME_SERVICE, title: 'Cinder volume service', startTimeout: 900 },
  { id: 'cinder-backup', title: 'Cinder backup service' },
];
const ALL_UNITS = [API, ...WORKERS.map(({ id }) => id)].map((name) => `unit:${name}`);
/** Comes with cinder-volume and would listen on every address. */
const TARGET_DAEMON = 'tgt';
/** Scheduler, backup, and the volume service with a child for its backend. */
const OTHER_POOLS = 4;

const account = accounts({
  name: NAME,
  databases: [NAME],
  pools: (cluster) => workersOf(cluster, NAME) + OTHER_POOLS + Object.keys(backendOptions(cluster)).length,
  messaging: true,
});

const PURGE: readonly string[] = ['cinder-manage db purge "$days"'];

export default component({
  id: NAME,
  title: 'Cinder',
  roles: ['control'],
  after: [
    'keystone',
    'rabbitmq',
    'rabbitmq-mirrored',
    'etcd',
    'ceph',
    'glance',
    'barbican',
    'cinder-nfs',
    'cinder-lvm',
    'multipath',
  ],
  when: (cluster) => NAME in cluster.services,
  packages: [
    API,
    'cinder-scheduler',
    'cinder-volume',
    'cinder-backup',
    'python3-etcd3gw',
    'python3-memcache',
    ...DATABASE_CLIENT,
    'qemu-utils',
    'tgt',
    'uwsgi-plugin-python3',
  ],
  units: [API, ...WORKERS.map(({ id }) => id), TARGET_DAEMON].map((name) => `${name}.service`),
  ...account,
  secrets: (cluster) => [
    ...account.secrets,
    ...sanBackends(cluster).flatMap(({ secrets }) =>
      secrets ? { name: secrets.name, kind: 'password' as const } : [],
    ),
    { name: VOLUME_KEY_SECRET, kind: 'ceph-key' },
    { name: BACKUP_KEY_SECRET, kind: 'ceph-key' },
  ],
  cephUsers: (cluster) =>
    volumeStore(cluster) === 'ceph'
      ? [
          { client: NAME, secret: VOLUME_KEY_SECRET, owner: 'root', group: NAME },
          { client: 'cinder-backup', secret: BACKUP_KEY_SECRET, owner: 'root', group: NAME },
        ]
      : [],
  certificates: [
    {
      name: NAME,
      owner: 'root',
      group: NAME,
      uses: ['internal'],
    },
  ],
  endpoints: [endpoint],
  ports: [{ port: endpoint.port, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [
    {
      on: 'each',
      resources: (ctx) => [...hostResources(ctx), ...purgeTimer(ctx, NAME, PURGE), ...volumeComparison(ctx)],
    },
    {
      on: 'one',
      resources: ({ cluster }) => [databaseSchema(), ...volumeTypes(cluster), ...encryptedVolumeType(cluster)],
    },
    {
      on: 'members',
      group: (ctx) => apiGroup(ctx, { id: API, component: NAME, unit: API, endpoint, healthPath: '/healthcheck' }),
    },
    { on: 'one', resources: (ctx) => (volumeServiceMoves(ctx.cluster) ? runsWithMirror(ctx, VOLUME_SERVICE) : []) },
    ...WORKERS.map(({ id, startTimeout }) => ({
      on: 'members' as const,
      group: (ctx: ClusterContext) =>
        moves(ctx, id) ? movingVolumeGroup(ctx) : workerGroup(ctx, { id, component: NAME, unit: id, startTimeout }),
    })),
  ],
  guards: [backendGuard],
  mirrored: (cluster) => (volumeServiceMoves(cluster) ? [movingVolumeService] : []),
  health: (ctx) => [
    answersOnHost(ctx, 'Cinder API', { endpoint, unit: API }),
    ...WORKERS.map(({ id, title }) => (moves(ctx, id) ? movingVolumeHealth(title) : workerHealth(ctx, title, id))),
    comparisonHealth(VOLUME_RECORDS),
  ],
  hosted: {
    noun: 'volume',
    // Any member of a cluster manages that cluster's volumes.
    count: `timeout 30 mariadb -N -e "SELECT SUBSTRING_INDEX(host, '@', 1), COUNT(*) FROM cinder.volumes WHERE deleted = 0 AND cluster_name IS NULL GROUP BY 1"`,
    fix: () => 'move its volumes with `openstack volume migrate`',
  },
  departure: cinderDeparture,
  leavesData: true,
  failure: cinderFailure,
});

/** As Debian's, with its rules. Cinder's log has its name. */
const PROGRAM: WsgiProgram = {
  path: '/usr/local/lib/hastack/cinder-wsgi',
  imports: ['from cinder import policy', 'from cinder.wsgi.wsgi import initialize_application'],
  application: 'initialize_application()',
  readRules: 'policy.init()',
};

function moves({ cluster }: ClusterContext, worker: string): boolean {
  return worker === VOLUME_SERVICE && volumeServiceMoves(cluster);
}

function hostResources(ctx: HostContext): readonly Resource[] {
  const api = {
    service: NAME,
    unit: API,
    endpoint,
    wsgiFile: PROGRAM.path,
    modules: ['cinder.wsgi.wsgi'],
    messaging: true,
  };
  return [
    configFile(ctx, {
      path: CINDER_CONF,
      format: 'ini',
      tree: cinderConf(ctx),
      mode: '0640',
      group: NAME,
      secrets: account.secrets.map(({ name }) => ctx.secret(name)),
      notifies: ALL_UNITS,
    }),
    ...sanFiles(ctx),
    ...tenantLimits(ctx, { service: NAME, program: limits, uses: ['space'], notifies: [`unit:${VOLUME_SERVICE}`] }),
    wsgiIni(ctx, api),
    wsgiProgram(PROGRAM, `unit:${API}`),
    locks(NAME),
    unitDropIn(ctx, API, wsgiUnit(api)),
    ...WORKERS.map(({ id }) => workerDropIn(ctx, id)),
    ...(volumeStore(ctx.cluster) === 'lvm'
      ? []
      : [unit(TARGET_DAEMON, { enabled: false, active: false, onChange: 'nothing' })]),
    ...[API, ...WORKERS.map(({ id }) => id)].flatMap((name) =>
      moves(ctx, name) ? mirroredUnit(ctx, name, movingVolumeService.startTimeout) : [unit(name, { group: name })],
    ),
  ];
}

function volumeComparison(ctx: HostContext): readonly Resource[] {
  const args = cephTiers(ctx.cluster).map(({ backend }) => backend);
  return comparisonTimer(ctx, VOLUME_RECORDS, {
    modules: { __main__: compareVolumes, list_volumes: listVolumes },
    args,
  });
}

/** After a failover, instances with volumes stay down until the volume service has started. */
function workerDropIn(ctx: HostContext, worker: string): Resource {
  const tree = workerUnit();
  const priority = moves(ctx, worker) ? beforeClients(ctx.cluster) : {};
  const environment = worker === SCHEDULER ? schedulerEnvironment(ctx.cluster) : {};
  return unitDropIn(ctx, worker, { ...tree, Service: { ...tree['Service'], ...priority, ...environment } });
}

/** The migrations themselves fill volume_types and quota_classes; services has rows once one of them ran. */
function databaseSchema(): Resource {
  return schema({
    name: NAME,
    package: 'cinder-common',
    databases: [
      {
        database: NAME,
        command: 'runuser -u cinder -- cinder-manage db sync',
        firstRows: 'services',
        log: '/var/log/cinder/cinder-manage.log',
      },
    ],
  });
}
