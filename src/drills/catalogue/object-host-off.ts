// Power cut of a host that stores objects, under writes: every acknowledged object must stay readable.
import { objectStoreOf } from '../../model/object-store.ts';
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';

const drill: Drill = {
  name: 'object-host-off',
  title: 'Power cut of an object storage host',
  description:
    'Cuts the power of a host with replicas of objects, in Swift or in Ceph, while objects are written and read back.',
  fault: 'host-power-off',
  shape: (cluster) => objectStoreOf(cluster) !== undefined,
  probes: ['object-set'],
  target: ({ members, vipHolder, writer }) => {
    const hosts = members('swift-storage').length > 0 ? members('swift-storage') : members('ceph-osd');
    return hosts.find((host) => host !== vipHolder && host !== writer) ?? hosts[0];
  },
  wants: 'a host that stores objects of Swift or the RADOS Gateway',
  makeFault: ({ actions }, host) => powerOff(actions, host),
  // As storage-host-off. Swift gives up a storage server after node_timeout, 10 s.
  limits: () => ({ 'object-set': { median: 12, worst: 12 } }),
  holdSeconds: 20,
  holdAtMostSeconds: 60,
  healWithinSeconds: 300,
};

export default drill;
