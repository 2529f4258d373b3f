// All hosts lose power at the same moment and get it back, as at night: nobody types anything.
import type { Drill } from '../drill.ts';
import { cutUnattended } from '../faults/power-cut.ts';
import { OUTAGE } from '../faults/power-cut-limits.ts';

const drill: Drill = {
  name: 'power-cut-unattended',
  title: 'Power cut of all hosts, and nobody is there',
  description:
    'Cuts the power of every host at once and restores it: database, services and instances must come back by themselves, with every acknowledged write.',
  fault: 'power-cut',
  services: ['galera'],
  total: true,
  probes: ['http-get', 'token-issue', 'mariadb-set', 'instance-ping'],
  target: ({ hosts }) => hosts[0],
  wants: 'control hosts',
  makeFault: (context) =>
    cutUnattended(
      context,
      context.cluster.hosts.map(({ name }) => name),
    ),
  ...OUTAGE,
  limits: () => ({ ...OUTAGE.limits(), 'instance-ping': { median: 900, worst: 900 } }),
};

export default drill;
