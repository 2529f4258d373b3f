// The usage recorder, beside every member of the database: it copies the size and owner of instances and volumes into a
// ledger that outlives their rows. Why not Gnocchi or Nova's own report: docs/design/0055-usage-has-its-own-ledger.md
import main from '#programs/usage/usage.py';
import periods from '#programs/usage/usage_periods.py';
import { serviceHosts } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { isMetered } from '../../model/telemetry.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { unit } from '../../resources/unit.ts';

const UNIT = 'hastack-usage';
const DIRECTORY = '/usr/local/lib/hastack/usage';
export const USAGE_COMMAND = `/usr/bin/python3 -B ${DIRECTORY}/usage.py`;
const NO_DATABASE = '[ ! -S /run/mysqld/mysqld.sock ]';

export default component({
  id: 'usage',
  title: 'Usage recorder',
  service: 'ceilometer',
  roles: [],
  placedOn: usageHosts,
  after: ['nova', 'cinder'],
  when: isMetered,
  packages: ['python3-pymysql'],
  units: [`${UNIT}.service`],
  writesAsRoot: true,
  steps: [
    { on: 'each', resources: programs },
    { on: 'one', resources: () => [ledger()] },
    { on: 'each', resources: (ctx) => [...beforePurges(ctx), unit(UNIT)] },
  ],
  health: () => [
    {
      name: 'usage is recorded',
      script: `if ${NO_DATABASE}; then echo 'no database runs here'; else ${USAGE_COMMAND} age 2>&1; fi`,
      restarts: UNIT,
    },
  ],
  // It works wherever the database does.
  failure: () => [],
});

export function usageHosts(cluster: Cluster): readonly string[] {
  return serviceHosts(cluster, 'galera' in cluster.services ? 'galera' : 'mariadb');
}

function programs(ctx: HostContext): readonly Resource[] {
  const notifies = [`unit:${UNIT}`];
  return [
    file({ path: `${DIRECTORY}/usage.py`, content: main, notifies }),
    file({ path: `${DIRECTORY}/usage_periods.py`, content: periods, notifies }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Record the usage of projects', StartLimitIntervalSec: '0' },
        Service: { ExecStart: `${USAGE_COMMAND} serve`, Restart: 'always', RestartSec: '5s', NoNewPrivileges: 'yes' },
        Install: { WantedBy: 'multi-user.target' },
      },
      notifies,
    }),
  ];
}

function ledger(): Resource {
  return runOnce({
    name: 'usage-ledger',
    unless: "mariadb -N -e 'SELECT 1 FROM hastack_usage.state WHERE last_look > 0' | grep -q 1",
    script: `${USAGE_COMMAND} setup\n${USAGE_COMMAND} record`,
  });
}

/** On a host with a running database, a purge starts only when what it removes has been recorded. */
function beforePurges(ctx: HostContext): readonly Resource[] {
  const here = ['nova', 'cinder'].filter((service) => ctx.members(service).some(({ name }) => name === ctx.host.name));
  return here.map((service) =>
    configFile(ctx, {
      path: `/etc/systemd/system/hastack-${service}-purge.service.d/hastack-usage.conf`,
      format: 'systemd',
      tree: { Service: { ExecStartPre: `+/bin/sh -c '${NO_DATABASE} || ${USAGE_COMMAND} record'` } },
    }),
  );
}
