// Corosync of one controller hears the others on none of its links, while all its services do: the majority must fence it,
// and it must fence nobody.
import { hasMirror } from '../../components/shared/mirror.ts';
import { COROSYNC_PORT, linkUses } from '../../components/pacemaker/corosync.ts';
import type { Drill } from '../drill.ts';
import { fencedOnly } from '../faults/fencings.ts';
import { dropPorts } from '../faults/network-faults.ts';
import controllerOff from './controller-off.ts';

const drill: Drill = {
  ...controllerOff,
  name: 'cluster-split',
  title: 'The network of the cluster is split',
  description:
    'Cuts every link of Corosync between one controller and the others: they must fence it, and it must fence none of them.',
  fault: 'partition',
  services: ['pacemaker'],
  // Of a pair: mirror-link-cut.
  shape: (cluster) => !hasMirror(cluster),
  makeFault: ({ hosts, cluster }, host) =>
    dropPorts(
      { hosts, cluster, host },
      linkUses(cluster).map((_use, link) => COROSYNC_PORT + link),
    ),
  afterwards: (context, host) => fencedOnly(context, [host]),
  holdSeconds: 30,
  holdAtMostSeconds: 90,
};

export default drill;
