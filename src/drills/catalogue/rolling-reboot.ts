// Every host that the control plane needs is rebooted in turn under load, each when all was healthy again, as for a new
// kernel: controllers, and balancers and members of the database or the broker that are on other hosts.
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Drill } from '../drill.ts';
import { rebootInTurn } from '../faults/rolling-reboot.ts';

const drill: Drill = {
  name: 'rolling-reboot',
  title: 'Rolling reboot',
  description:
    'Reboots the hosts one after another, each when all is healthy again: requests in flight when a VIP moves may fail, and nothing else.',
  fault: 'host-reboot',
  // Of a pair one server does the work: to reboot it is to move all of it.
  shape: (cluster) => !hasMirror(cluster),
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ hosts }) => hosts[0],
  wants: 'control hosts',
  makeFault: ({ hosts, cluster, placement, health, clock }) => {
    const needed = new Set([...placement.hosts, ...['galera', 'rabbitmq', 'haproxy'].flatMap(placement.members)]);
    const names = cluster.hosts.map(({ name }) => name).filter((name) => needed.has(name));
    return rebootInTurn({ hosts, health, clock }, names);
  },
  limits: ({ suspectTimeout }) => ({
    'http-get': { median: 1, worst: 1.5 },
    'token-validate': { median: 1.5, worst: 3 },
    'token-issue': { median: 2, worst: 3 },
    'mariadb-set': { median: suspectTimeout + 2, worst: suspectTimeout + 2 },
  }),
  holdSeconds: 2,
  holdAtMostSeconds: 20,
  healWithinSeconds: 120,
};

export default drill;
