// Power cut of the server that serves the disks of instances. An instance of the other one waits for its disk, and goes on.
import { volumesAreShared } from '../../model/mirror-share.ts';
import type { Drill } from '../drill.ts';
import { lostLocks } from '../faults/kernel-log.ts';
import { powerOff } from '../faults/power-off.ts';

const drill: Drill = {
  name: 'mirror-share-moved',
  title: 'Power cut of the server that serves the disks of instances',
  description:
    'Cuts the power of the server that has the mirror while an instance of the other one writes to its volume: it may wait, but get no error and lose nothing.',
  fault: 'host-power-off',
  services: ['drbd', 'mariadb', 'cinder', 'neutron', 'nova', 'glance'],
  shape: volumesAreShared,
  probes: ['instance-records', 'mariadb-set'],
  target: ({ writer, instance }) => (instance === undefined || instance.host === writer ? undefined : writer),
  wants: 'volumes on the mirror, and an instance on a host that does not have it',
  makeFault: ({ actions }, host) => powerOff(actions, host),
  limits: () => ({}),
  ceilingSeconds: 90,
  afterwards: lostLocks,
  findsHarm: true,
  holdSeconds: 30,
  holdAtMostSeconds: 300,
  healWithinSeconds: 300,
};

export default drill;
