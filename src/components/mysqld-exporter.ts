// What MariaDB and Galera say of themselves, for Prometheus. The exporter logs in as its system user over the socket: there
// is no password, and the account may read nothing but the state of the server.
// Manual: prometheus-mysqld-exporter(1), MariaDB "Authentication Plugin - Unix Socket"
import { isMeasured, serviceHosts } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { databaseUser } from '../resources/mariadb.ts';
import { file } from '../resources/file.ts';
import { prometheusDaemon } from './shared/prometheus-daemon.ts';

const PORT = 9104;
const UNIT = 'prometheus-mysqld-exporter';
/** User of Debian's unit. */
const USER = 'prometheus';
const LOGIN = '/etc/prometheus/mysqld-exporter.cnf';

export default component({
  id: 'mysqld-exporter',
  title: 'MariaDB exporter',
  service: 'exporters',
  roles: [],
  placedOn: (cluster) => serviceHosts(cluster, 'galera'),
  after: ['exporters', 'galera'],
  startedBy: 'host',
  when: (cluster) => isMeasured(cluster) && 'galera' in cluster.services,
  packages: [UNIT],
  units: [`${UNIT}.service`],
  metrics: [
    {
      job: 'mariadb',
      port: PORT,
      use: 'internal',
      keep: 'mysql_(up|galera_.*|global_status_.*|global_variables_max_connections)',
    },
  ],
  steps: [
    // Accounts are replicated: one is enough for all members.
    {
      on: 'one',
      resources: () => [databaseUser({ user: USER, hosts: ['localhost'], requireTls: false, grants: [] })],
    },
    { on: 'each', resources },
  ],
  health: (ctx) => [
    {
      name: 'MariaDB exporter answers',
      answers: `http://${ctx.address('internal')}:${PORT}/`,
    },
  ],
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const args = [
    `--web.listen-address=${ctx.address('internal')}:${PORT}`,
    `--config.my-cnf=${LOGIN}`,
    // They need rights, and nobody looks at them.
    '--no-collect.slave_status',
    '--no-collect.info_schema.innodb_cmp',
    '--no-collect.info_schema.innodb_cmpmem',
    '--no-collect.info_schema.query_response_time',
  ];
  return [
    file({
      path: LOGIN,
      content: `[client]\nuser = ${USER}\nsocket = /run/mysqld/mysqld.sock\n`,
      notifies: [`unit:${UNIT}`],
    }),
    ...prometheusDaemon(ctx, UNIT, args),
  ];
}
