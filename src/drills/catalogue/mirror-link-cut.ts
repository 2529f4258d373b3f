// The two servers of a pair hear nothing of each other any more, on any network. Everybody else reaches both.
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Drill } from '../drill.ts';
import { bothWrite } from '../faults/evidence.ts';
import { mayBeFenced } from '../faults/fenced.ts';
import { bothWrote } from '../faults/kernel-log.ts';
import { partitionFrom } from '../faults/network-faults.ts';

const drill: Drill = {
  name: 'mirror-link-cut',
  title: 'Servers with mirrored disks cut off from each other',
  description:
    'Cuts every link between the two servers: one of them is switched off and the other one goes on, and never may both write to their disks.',
  fault: 'partition',
  services: ['drbd', 'mariadb'],
  shape: hasMirror,
  fences: true,
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ writer }) => writer,
  wants: 'two servers with mirrored disks',
  makeFault: ({ actions, hosts, clock, cluster, placement }, host) => {
    const others = placement.members('drbd').filter((each) => each !== host);
    const cut = partitionFrom({ hosts, cluster, host }, others);
    // For users it is the loss of the server that stands by: the other one stays.
    return { ...mayBeFenced({ actions, hosts, clock }, host, cut), kind: 'host-isolated', hosts: others };
  },
  limits: () => ({}),
  ceilingSeconds: 30,
  duringFault: ({ hosts, placement }) => bothWrite(hosts, placement.members('drbd')),
  afterwards: bothWrote,
  findsHarm: true,
  holdSeconds: 30,
  holdAtMostSeconds: 300,
  healWithinSeconds: 300,
};

export default drill;
