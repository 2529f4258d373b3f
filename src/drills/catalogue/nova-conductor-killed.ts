// SIGKILL to a conductor of Nova: what runs does not need it.
import type { Drill } from '../drill.ts';
import { killUnit } from '../faults/unit-faults.ts';

const drill: Drill = {
  name: 'nova-conductor-killed',
  title: 'Nova conductor killed on one host',
  description: 'Kills one of the conductors of Nova: instances must not notice.',
  fault: 'process-killed',
  component: 'nova',
  services: ['neutron', 'nova', 'glance'],
  probes: ['instance-ping', 'http-get'],
  target: ({ members, instance }) => (instance === undefined ? undefined : members('nova')[0]),
  wants: 'a host with a conductor of Nova, and an instance',
  makeFault: ({ hosts }, host) => killUnit({ hosts, host, unit: 'nova-conductor.service' }),
  limits: () => ({}),
  ceilingSeconds: 10,
  noFailures: ['instance-ping'],
  holdSeconds: 10,
  holdAtMostSeconds: 30,
  healWithinSeconds: 120,
};

export default drill;
