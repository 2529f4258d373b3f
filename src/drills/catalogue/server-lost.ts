// Power cut of a controller that also runs instances, and that nobody switches on again: they run again on another one.
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';
import { ranTwice } from '../faults/runs-once.ts';

const drill: Drill = {
  name: 'server-lost',
  title: 'A server that does everything is lost, its instances run again elsewhere',
  description:
    'Cuts the power of a controller that runs an instance and leaves it off: the instance must answer again from another host.',
  fault: 'host-power-off',
  services: ['neutron', 'nova', 'glance', 'instance-ha'],
  probes: ['instance-ping', 'http-get', 'token-issue'],
  target: ({ instance, hosts }) =>
    instance !== undefined && hosts.includes(instance.host) ? instance.host : undefined,
  wants: 'a controller that runs an instance',
  makeFault: ({ actions }, host) => powerOff(actions, host),
  // Its services move first: the database, the broker, and whoever decides for the cluster.
  limits: () => ({ 'instance-ping': { median: 120, worst: 180 } }),
  afterwards: ranTwice,
  findsHarm: true,
  holdSeconds: 20,
  holdAtMostSeconds: 300,
  healWithinSeconds: 300,
};

export default drill;
