// Ceilometer's notification agent on every control host: takes samples and Nova's notifications from RabbitMQ and
// sends them to Gnocchi. It logs and drops what Gnocchi refuses, so `hastack usage` has another source (usage/).
// Manual: https://docs.openstack.org/ceilometer/2025.1/admin/
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { TELEMETRY_USERS, isMetered } from '../../model/telemetry.ts';
import { runOnce } from '../../resources/run.ts';
import { accounts } from '../oslo/accounts.ts';
import { groupedUnit } from '../oslo/daemons.ts';
import { queueRule } from '../oslo/failure.ts';
import { workerGroup, workerHealth, workerUnit } from '../oslo/worker-group.ts';
import { VHOST } from '../shared/telemetry.ts';
import { NAME, NOTIFICATION_AGENT as AGENT, ceilometerConf, yamlFile } from './config.ts';
import { RESOURCES, RESOURCES_FILE, eventPipeline, pipeline } from './meters.ts';

export default component({
  id: NAME,
  title: 'Ceilometer',
  roles: ['control'],
  after: ['gnocchi', 'rabbitmq', 'rabbitmq-mirrored'],
  when: isMetered,
  packages: [AGENT, 'python3-gnocchiclient'],
  units: [`${AGENT}.service`],
  ...accounts({
    name: NAME,
    keystoneUser: TELEMETRY_USERS.ceilometer,
    databases: [],
    pools: () => 0,
    messaging: true,
    vhost: VHOST,
  }),
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: () => [resourceTypes()] },
    { on: 'members', group: (ctx) => workerGroup(ctx, { id: AGENT, component: NAME, unit: AGENT }) },
  ],
  health: (ctx) => [workerHealth(ctx, 'Ceilometer', AGENT)],
  failure: () => [
    queueRule({ id: NAME, title: 'Ceilometer' }, { requires: ['messaging', 'gnocchi'], capabilities: ['metering'] }),
  ],
});

function hostResources(ctx: HostContext): readonly Resource[] {
  return [
    ceilometerConf(ctx, AGENT, '/etc/ceilometer/ceilometer.conf'),
    yamlFile('/etc/ceilometer/pipeline.yaml', pipeline(ctx), AGENT),
    yamlFile('/etc/ceilometer/event_pipeline.yaml', eventPipeline('aodh' in ctx.cluster.services), AGENT),
    yamlFile(RESOURCES_FILE, RESOURCES, AGENT),
    ...groupedUnit(ctx, AGENT, workerUnit()),
  ];
}

/**
 * Before the first sample, and again for a new version or a database that lacks them. The version is the comment of
 * Gnocchi's table of resource types, so a replaced host knows it.
 */
function resourceTypes(): Resource {
  const installed = `$(dpkg-query -W -f '\${Version}' ceilometer-common)`;
  const comment = `SELECT TABLE_COMMENT FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'gnocchi' AND TABLE_NAME = 'resource_type'`;
  const there = `mariadb -N -e "SELECT 1 FROM gnocchi.resource_type WHERE name = 'instance'" | grep -q 1`;
  const stamp = (version: string): string => `mariadb -e "ALTER TABLE gnocchi.resource_type COMMENT '${version}'"`;
  return runOnce({
    name: 'ceilometer-resource-types',
    unless: `[ "$(mariadb -N -e "${comment}")" = "${installed}" ] && ${there}`,
    // Balancers and API processes may still be coming up.
    script: `${stamp('')}
tries=3
until runuser -u ${NAME} -- ceilometer-upgrade --retry 3; do
  tries=$((tries - 1)); [ "$tries" -gt 0 ] || exit 1
  sleep 10
done
${stamp(installed)}`,
    timeout: 900,
  });
}
