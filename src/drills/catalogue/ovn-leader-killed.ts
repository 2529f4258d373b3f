// SIGKILL to the leader of OVN's southbound database: flows stay while another one is elected.
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Drill } from '../drill.ts';
import { killUnit } from '../faults/unit-faults.ts';

const drill: Drill = {
  name: 'ovn-leader-killed',
  title: 'Leader of the OVN database killed',
  description: 'Kills the southbound database of OVN where it leads: another member takes over, no packet is lost.',
  fault: 'process-killed',
  component: 'ovn-central',
  services: ['neutron', 'nova', 'glance'],
  // On a mirrored file system there is one of it, and nobody to lead.
  shape: (cluster) => !hasMirror(cluster),
  probes: ['instance-ping', 'http-get'],
  target: ({ ovnLeader, instance }) => (instance === undefined ? undefined : ovnLeader),
  wants: "the leader of OVN's southbound database, and an instance",
  makeFault: ({ hosts }, host) => killUnit({ hosts, host, unit: 'ovn-ovsdb-server-sb.service' }),
  limits: () => ({}),
  ceilingSeconds: 10,
  noFailures: ['instance-ping'],
  holdSeconds: 15,
  holdAtMostSeconds: 30,
  healWithinSeconds: 120,
};

export default drill;
