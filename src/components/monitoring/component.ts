// Prometheus and Alertmanager on the control hosts: each Prometheus asks all hosts and keeps what they say for 30 days, or as
// long as it fits; the Alertmanagers tell of an alert once. They listen on the internal network only.
// Losing one loses nothing: the others have the same.
// Manuals: prometheus(1), prometheus-alertmanager(1)
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { directory, file } from '../../resources/file.ts';
import { OPENSTACK_SERVICES } from '../../spec/services.ts';
import { prometheusDaemon } from '../shared/prometheus-daemon.ts';
import { MAIL_SECRET, alertmanagerYml, secretsIn } from './alertmanager.ts';
import {
  ALERTMANAGER_PORT,
  JOBS_DIRECTORY,
  PROMETHEUS_PORT,
  RULES_DIRECTORY,
  addresses,
  authority,
  prometheusYml,
  rulesYml,
} from './prometheus.ts';

const PROMETHEUS = 'prometheus';
const ALERTMANAGER = 'prometheus-alertmanager';
const MESH_PORT = 9094;
const DAYS = 30;
/** MiB. A controller says some 2,000 things every 15 s, of 1 to 2 bytes each (storage.md): half a GiB in 30 days. */
const DISK = 8192;

export default component({
  id: 'monitoring',
  title: 'Monitoring',
  roles: ['control'],
  // The last: it would raise an alert for whatever is not deployed yet.
  after: [
    'exporters',
    'mysqld-exporter',
    'hacluster-exporter',
    'keepalived',
    // Nova waits for Placement. Naming it here would reorder components, and with them rendered files.
    ...OPENSTACK_SERVICES.map(({ name }) => name).filter((name) => name !== 'placement'),
    'swift',
    'radosgw',
    'instance-ha',
  ],
  startedBy: 'host',
  when: (cluster) => 'monitoring' in cluster.services,
  packages: ['prometheus', 'promtool', 'prometheus-alertmanager'],
  units: [`${PROMETHEUS}.service`, `${ALERTMANAGER}.service`],
  secrets: ({ alertReceivers }) =>
    alertReceivers?.mail?.password === undefined ? [] : [{ name: MAIL_SECRET, kind: 'password' }],
  ports: [
    { port: MESH_PORT, protocol: 'tcp', use: 'internal', from: 'members' },
    { port: MESH_PORT, protocol: 'udp', use: 'internal', from: 'members' },
  ],
  metrics: [
    {
      job: 'prometheus',
      port: PROMETHEUS_PORT,
      use: 'internal',
      keep: 'up|prometheus_(tsdb|rule|notifications)_.*|process_.*',
    },
    { job: 'alertmanager', port: ALERTMANAGER_PORT, use: 'internal', keep: 'alertmanager_.*|process_.*' },
  ],
  steps: [{ on: 'each', inTurn: true, resources }],
  health: (ctx) => [
    { name: 'Prometheus answers', answers: `http://${authority(ctx.address('internal'), PROMETHEUS_PORT)}/-/ready` },
    {
      name: 'Alertmanager answers',
      answers: `http://${authority(ctx.address('internal'), ALERTMANAGER_PORT)}/-/ready`,
    },
  ],
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const own = ctx.address('internal');
  const peers = addresses(ctx, MESH_PORT).filter((peer) => peer !== authority(own, MESH_PORT));
  const megabytes = Number(ctx.options('monitoring')['disk'] ?? DISK);
  return [
    file({
      path: '/etc/prometheus/prometheus.yml',
      content: prometheusYml(ctx),
      validate: 'promtool check config --syntax-only "$1"',
      notifies: [`unit:${PROMETHEUS}`],
    }),
    directory({ path: RULES_DIRECTORY }),
    directory({ path: JOBS_DIRECTORY }),
    file({
      path: `${RULES_DIRECTORY}/hastack.yml`,
      content: rulesYml(ctx),
      validate: 'promtool check rules "$1"',
      notifies: [`unit:${PROMETHEUS}`],
    }),
    ...prometheusDaemon(ctx, PROMETHEUS, [
      `--web.listen-address=${authority(own, PROMETHEUS_PORT)}`,
      `--storage.tsdb.retention.time=${DAYS}d`,
      `--storage.tsdb.retention.size=${megabytes}MB`,
    ]),
    file({
      path: '/etc/prometheus/alertmanager.yml',
      content: alertmanagerYml(ctx),
      mode: '0640',
      group: 'prometheus',
      secrets: secretsIn(ctx),
      validate: 'amtool check-config "$1"',
      notifies: [`unit:${ALERTMANAGER}`],
    }),
    ...prometheusDaemon(ctx, ALERTMANAGER, [
      `--web.listen-address=${authority(own, ALERTMANAGER_PORT)}`,
      `--cluster.listen-address=${authority(own, MESH_PORT)}`,
      // The second and the third wait so long for the one before, then tell what they saw before they waited: after the usual
      // 15 s that was often over.
      '--cluster.peer-timeout=5s',
      ...peers.map((peer) => `--cluster.peer=${peer}`),
    ]),
  ];
}
