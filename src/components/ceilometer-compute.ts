// Ceilometer's compute agent: polls libvirt, read-only, for the instances of its host and publishes the samples.
// Manual: https://docs.openstack.org/ceilometer/2025.1/admin/telemetry-data-collection.html
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { isMetered } from '../model/telemetry.ts';
import { unit } from '../resources/unit.ts';
import { COMPUTE_AGENT as AGENT, ceilometerConf, yamlFile } from './ceilometer/config.ts';
import { polling } from './ceilometer/meters.ts';
import { unitDropIn } from './oslo/daemons.ts';
import { workerUnit } from './oslo/worker-group.ts';

const CONF = '/etc/ceilometer/ceilometer-compute.conf';

export default component({
  id: 'ceilometer-compute',
  title: 'Ceilometer compute agent',
  service: 'ceilometer',
  roles: ['compute'],
  after: ['ceilometer', 'nova-compute'],
  when: isMetered,
  packages: [AGENT],
  units: [`${AGENT}.service`],
  steps: [{ on: 'each', resources }],
  // It connects to RabbitMQ with its first sample, so never on a host without instances.
  health: () => [{ name: 'Ceilometer compute agent runs', script: `systemctl is-active ${AGENT}`, restarts: AGENT }],
  // It is lost together with the instances that it measures.
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const { Unit = {}, Service = {} } = workerUnit();
  const command = `/usr/bin/ceilometer-polling --polling-namespaces compute --config-file=${CONF} --log-file=/var/log/ceilometer/${AGENT}.log`;
  return [
    ceilometerConf(ctx, AGENT, CONF),
    yamlFile('/etc/ceilometer/polling.yaml', polling(ctx), AGENT),
    unitDropIn(ctx, AGENT, { Unit, Service: { ExecStart: ['', command], SupplementaryGroups: 'libvirt', ...Service } }),
    unit(AGENT),
  ];
}
