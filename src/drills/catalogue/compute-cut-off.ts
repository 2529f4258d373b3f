// A compute host that is cut off and lives on: its instances may run elsewhere only when it has been switched off.
import type { Drill } from '../drill.ts';
import { cutOffHost } from '../faults/cut-off-host.ts';
import { ranTwice } from '../faults/runs-once.ts';
import { volumeLocks } from '../faults/volume-locks.ts';

const drill: Drill = {
  name: 'compute-cut-off',
  title: 'A compute host is cut off and lives on, its instances run elsewhere and nowhere twice',
  description:
    'Cuts the host of an instance off from everything but ssh: it must be switched off before the instance runs on another host.',
  fault: 'host-isolated',
  services: ['neutron', 'nova', 'glance', 'instance-ha'],
  probes: ['instance-ping', 'instance-records'],
  neighbours: true,
  target: ({ instance, hosts }) =>
    instance === undefined || hosts.includes(instance.host) ? undefined : instance.host,
  wants: 'the host of an instance, and no controller',
  makeFault: ({ actions, hosts, cluster }, host) => cutOffHost(actions, { hosts, cluster, host }),
  // Pacemaker waits 20 s for a host that may be busy.
  limits: () => ({
    'instance-ping': { median: 90, worst: 150 },
    'instance-records': { median: 180, worst: 180 },
  }),
  fences: true,
  evacuates: true,
  duringFault: ranTwice,
  before: volumeLocks,
  afterwards: ranTwice,
  findsHarm: true,
  // Its instances answer until it is switched off, half a minute later.
  holdSeconds: 90,
  holdAtMostSeconds: 240,
  healWithinSeconds: 300,
};

export default drill;
