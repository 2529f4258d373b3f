// Horizon: the dashboard, under uWSGI on every control host, behind the public VIP on 443. Debian's package gives the
// program and its static files; Apache is not needed and not installed.
// Manual: https://docs.openstack.org/horizon/2025.1/admin/
import limits from '#programs/oslo/tenant_limits/horizon.py';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { component } from '../../model/component.ts';
import type { ClusterContext, EndpointContribution, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { directory, file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { unit } from '../../resources/unit.ts';
import { BUSY } from '../shared/balancer.ts';
import { workersOf } from '../oslo/accounts.ts';
import { answersOnHost, apiGroup } from '../oslo/api-group.ts';
import { apiRule } from '../oslo/failure.ts';
import { tenantLimits } from '../oslo/tenant-limits.ts';
import { uwsgiIni } from '../oslo/uwsgi.ts';
import { DATABASE_SECRET, KEY_SECRET, NAME, settingsText } from './settings.ts';

const UNIT = 'hastack-horizon';
const CLEAR = 'hastack-horizon-clear';
const PORT = 443;
const BACKEND_PORT = 8080;
const USER = 'www-data';
const DIRECTORY = '/usr/share/openstack-dashboard';
const MANAGE = `${DIRECTORY}/manage.py`;
/** A page waits for several services, one after the other. */
const UWSGI = { file: 'horizon-uwsgi.ini', threads: 4 } as const;
/** Those of its own want its settings when they are loaded. */
const MODULES = [
  'django.core.handlers.wsgi',
  'openstack.connection',
  'keystoneclient.v3.client',
  'novaclient.v2.client',
  'neutronclient.v2_0.client',
  'cinderclient.v3.client',
  'glanceclient.v2.client',
];
const INI = `/etc/openstack-dashboard/${UWSGI.file}`;
const STATIC = '/var/lib/openstack-dashboard/static';
const LOGS = '/var/log/horizon';
/** The log-in page: Django, the templates and the settings are all there. Looked at once, after a start. */
const HEALTH_PATH = '/auth/login/';
/** Seconds without a byte. */
const IDLE_TIMEOUT = 300;
const NOTIFIES = [`unit:${UNIT}`] as const;

const endpoint: EndpointContribution = {
  name: NAME,
  port: PORT,
  backendPort: BACKEND_PORT,
  path: '/',
  mode: 'http',
  vips: ['public'],
  backendUse: 'internal',
  tls: true,
  balance: 'roundrobin',
  // Leads to the log-in page, for a tenth of the work: every balancer asks every server each second, and more often when
  // they are slow, which pages would make them.
  check: { kind: 'http', path: '/', expect: '302' },
  // Images are uploaded through it, and pages wait for several services.
  timeouts: { client: IDLE_TIMEOUT, server: IDLE_TIMEOUT, check: BUSY.check },
  cutSessionsAfter: BUSY.cutSessionsAfter,
  uwsgi: UWSGI,
};

export default component({
  id: NAME,
  title: 'Horizon',
  roles: ['control'],
  after: ['keystone'],
  when: (cluster) => NAME in cluster.services,
  packages: ['openstack-dashboard', 'python3-mysqldb', 'python3-pymemcache', 'uwsgi-plugin-python3'],
  databases: (cluster) => [{ name: NAME, user: NAME, secret: DATABASE_SECRET, pools: workersOf(cluster, NAME) }],
  endpoints: [endpoint],
  ports: [{ port: BACKEND_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  secrets: [
    { name: DATABASE_SECRET, kind: 'password' },
    { name: KEY_SECRET, kind: 'password' },
  ],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: () => [sessionTable()] },
    {
      on: 'members',
      group: (ctx: ClusterContext) => apiGroup(ctx, { id: NAME, unit: UNIT, endpoint, healthPath: HEALTH_PATH }),
    },
  ],
  health: (ctx) => [answersOnHost(ctx, 'Horizon', { endpoint, unit: UNIT })],
  failure: ({ cluster, vipOf }) => [
    apiRule(
      { cluster },
      { id: NAME, title: 'Horizon', endpoint },
      { vip: vipOf(NAME, 'public'), requires: ['keystone', 'database', 'memcached'], capabilities: ['dashboard'] },
    ),
  ],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    directory({ path: LOGS, owner: USER, group: 'adm', mode: '0750' }),
    file({
      path: '/etc/openstack-dashboard/local_settings.d/_9000_hastack.py',
      content: settingsText(ctx),
      mode: '0640',
      group: USER,
      secrets: [ctx.secret(KEY_SECRET), ctx.secret(DATABASE_SECRET)],
      notifies: NOTIFIES,
    }),
    ...tenantLimits(ctx, { service: NAME, program: limits, uses: ['space'], notifies: NOTIFIES }),
    file({ path: '/etc/logrotate.d/hastack-horizon', content: LOG_ROTATION }),
    configFile(ctx, { path: INI, format: 'ini', tree: horizonIni(ctx), notifies: NOTIFIES }),
    configFile(ctx, { path: unitPath(`${UNIT}.service`), format: 'systemd', tree: SERVICE, notifies: NOTIFIES }),
    configFile(ctx, { path: unitPath(`${CLEAR}.service`), format: 'systemd', tree: CLEAR_SERVICE }),
    configFile(ctx, {
      path: unitPath(`${CLEAR}.timer`),
      format: 'systemd',
      tree: CLEAR_TIMER,
      notifies: [`unit:${CLEAR}.timer`],
    }),
    unit(UNIT, { group: NAME }),
    unit(`${CLEAR}.timer`),
  ];
}

/** Debian's package has none, unlike those of the other services, whose words these are. */
const LOG_ROTATION = `# Written by hastack; local changes are overwritten.
${LOGS}/*.log {
    daily
    missingok
    compress
    delaycompress
    notifempty
    copytruncate
}
`;

function unitPath(name: string): string {
  return `/etc/systemd/system/${name}`;
}

function horizonIni(ctx: HostContext): ConfigTree {
  const { uwsgi } = uwsgiIni({
    name: NAME,
    address: ctx.address('internal'),
    port: BACKEND_PORT,
    wsgiFile: `${DIRECTORY}/wsgi.py`,
    modules: MODULES,
    processes: workersOf(ctx.cluster, NAME),
    threads: UWSGI.threads,
    directory: DIRECTORY,
    log: `${LOGS}/horizon.log`,
  });
  // By default uWSGI drops an upload that stalls for 4 s.
  return { uwsgi: { ...uwsgi, 'socket-timeout': IDLE_TIMEOUT, 'static-map': `/static=${STATIC}` } };
}

const SERVICE: ConfigTree = {
  Unit: {
    Description: 'OpenStack Dashboard (Horizon)',
    After: 'network-online.target',
    Wants: 'network-online.target',
  },
  Service: {
    User: USER,
    Group: USER,
    ExecStart: `/usr/bin/uwsgi_python3 --ini ${INI}`,
    KillMode: 'mixed',
    Restart: 'always',
    RestartSec: '1s',
    TimeoutStopSec: '40',
    NoNewPrivileges: 'yes',
    ProtectHome: 'yes',
    PrivateTmp: 'yes',
  },
  Install: { WantedBy: 'multi-user.target' },
};

/** Django keeps sessions that have expired until it is told otherwise. */
const CLEAR_SERVICE: ConfigTree = {
  Unit: { Description: 'Remove expired sessions of the OpenStack Dashboard' },
  Service: { Type: 'oneshot', User: USER, Group: USER, ExecStart: `${MANAGE} clearsessions` },
};

const CLEAR_TIMER: ConfigTree = {
  Unit: { Description: 'Remove expired sessions of the OpenStack Dashboard' },
  Timer: { OnCalendar: 'daily', RandomizedDelaySec: '2h' },
  Install: { WantedBy: 'timers.target' },
};

/** Django's migrations can be repeated; each is in its own table of what was done. */
function sessionTable(): Resource {
  return runOnce({
    name: 'horizon-session-table',
    unless: `mariadb -N -e 'SELECT COUNT(*) FROM horizon.django_session' >/dev/null 2>&1`,
    script: `runuser -u ${USER} -- ${MANAGE} migrate sessions --noinput`,
    timeout: 300,
  });
}
