// Power cut of a compute host that nobody switches on again: its instances run again on another one.
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';
import { ranTwice } from '../faults/runs-once.ts';
import { volumeLocks } from '../faults/volume-locks.ts';

const drill: Drill = {
  name: 'compute-lost',
  title: 'A compute host is lost, its instances run again elsewhere',
  description:
    'Cuts the power of a host with five instances that write to their volumes: they must go on from other hosts, with all that they wrote.',
  fault: 'host-power-off',
  services: ['neutron', 'nova', 'glance', 'instance-ha'],
  // That the APIs go on shows compute-off; on twins their probes take the processor from what is measured here.
  probes: ['instance-ping', 'instance-records', 'desktop-echo'],
  neighbours: true,
  target: ({ instance, hosts }) =>
    instance === undefined || hosts.includes(instance.host) ? undefined : instance.host,
  wants: 'the host of an instance, and no controller',
  makeFault: ({ actions }, host) => powerOff(actions, host),
  limits: () => ({
    'instance-ping': { median: 45, worst: 60 },
    'instance-records': { median: 120, worst: 120 },
    'desktop-echo': { median: 120, worst: 120 },
  }),
  evacuates: true,
  before: volumeLocks,
  afterwards: ranTwice,
  findsHarm: true,
  holdSeconds: 20,
  holdAtMostSeconds: 240,
  healWithinSeconds: 300,
};

export default drill;
