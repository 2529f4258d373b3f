// The server of a pair that has the mirrored file system loses its interface to the others, and DRBD with it.
import { witnessOf } from '../../components/shared/witness.ts';
import type { Drill } from '../drill.ts';
import { bothWrite } from '../faults/evidence.ts';
import { mayBeFenced } from '../faults/fenced.ts';
import { bothWrote } from '../faults/kernel-log.ts';
import { cutNic, internalNetwork } from '../faults/network-faults.ts';

const drill: Drill = {
  name: 'mirror-primary-nic-cut',
  title: 'Server with the mirrored file system without the network of the services',
  description:
    'Takes the interface to the others away from the server that has the mirrored file system: the other one takes over, and no acknowledged row may be missing.',
  fault: 'nic-cut',
  services: ['drbd', 'mariadb'],
  // Without a quorum device nobody can tell whose link is cut.
  shape: (cluster) => witnessOf(cluster) !== undefined,
  fences: true,
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ writer }) => writer,
  wants: 'a server with the mirrored file system, and a quorum device',
  makeFault: ({ actions, hosts, clock, cluster }, host) =>
    mayBeFenced({ actions, hosts, clock }, host, cutNic({ hosts, cluster, host }, internalNetwork(cluster))),
  limits: () => ({}),
  ceilingSeconds: 45,
  duringFault: ({ hosts, placement }) => bothWrite(hosts, placement.members('drbd')),
  afterwards: bothWrote,
  findsHarm: true,
  holdSeconds: 30,
  holdAtMostSeconds: 300,
  healWithinSeconds: 300,
};

export default drill;
