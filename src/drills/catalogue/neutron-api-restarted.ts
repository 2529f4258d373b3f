// A restart of Neutron's API, as an upgrade makes it; the packets of instances do not go through it.
import type { Drill } from '../drill.ts';
import { restartUnit } from '../faults/unit-faults.ts';

const drill: Drill = {
  name: 'neutron-api-restarted',
  title: 'Neutron restarted on one host',
  description: 'Restarts the API of Neutron on one host: no packet of an instance may be lost.',
  fault: 'unit-restarted',
  component: 'neutron',
  services: ['neutron', 'nova', 'glance'],
  probes: ['instance-ping', 'http-get'],
  target: ({ members, instance }) => (instance === undefined ? undefined : members('neutron')[0]),
  wants: 'a host with the API of Neutron, and an instance',
  makeFault: ({ hosts }, host) => restartUnit({ hosts, host, unit: 'neutron-api.service' }),
  limits: () => ({}),
  ceilingSeconds: 10,
  noFailures: ['instance-ping'],
  holdSeconds: 15,
  holdAtMostSeconds: 30,
  healWithinSeconds: 120,
};

export default drill;
