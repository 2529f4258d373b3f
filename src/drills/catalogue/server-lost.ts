// Power cut of a controller that also runs instances, and that nobody switches on again: they run again on another one.
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';
import { ranTwice } from '../faults/runs-once.ts';

const drill: Drill = {
  name: 'server-lost',
  title: 'A server that does everything is lost, its instances run again elsewhere',
  description:
    'Cuts the power of a controller that runs an instance and leaves it off: the instance must answer again from another host, with all that it wrote.',
  fault: 'host-power-off',
  services: ['neutron', 'nova', 'glance', 'instance-ha'],
  // That log-ins go on show other drills; on twins their probes take the processor from what is measured here.
  probes: ['instance-ping', 'instance-records', 'mariadb-set', 'desktop-echo'],
  // Of a pair the one with the mirror, with which all else is lost too.
  target: ({ instance, hosts, writer, members }) =>
    (members('drbd').length > 0 ? [writer] : hosts).find((host) => host === instance?.host),
  wants: 'a controller that runs an instance',
  makeFault: ({ actions }, host) => powerOff(actions, host),
  // Its services move first: the database, the broker, and whoever decides for the cluster.
  limits: () => ({
    'instance-ping': { median: 120, worst: 180 },
    'instance-records': { median: 120, worst: 180 },
    'desktop-echo': { median: 120, worst: 180 },
  }),
  afterwards: ranTwice,
  findsHarm: true,
  holdSeconds: 20,
  holdAtMostSeconds: 300,
  healWithinSeconds: 300,
};

export default drill;
