// The quorum device hears nobody and is heard by nobody, as when it is off: the members go on as they are.
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Drill, FaultContext } from '../drill.ts';
import { noticed } from '../faults/evidence.ts';
import { isolateHost } from '../faults/network-faults.ts';

/** Longer than it takes Pacemaker to move services to the server that alone reaches it: after 8 s, and 10 s for both to say so. */
const SETTLED_SECONDS = 25;

const drill: Drill = {
  name: 'witness-isolated',
  title: 'Quorum device away',
  description:
    'Cuts the quorum device off from everything but ssh, and connects it again: nobody may notice, nothing may move, and `status` must tell.',
  fault: 'host-isolated',
  services: ['qdevice'],
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ members }) => members('qdevice')[0],
  wants: 'a quorum device',
  makeFault: ({ hosts, cluster }, host) => isolateHost({ hosts, cluster, host }),
  limits: () => ({
    'http-get': { median: 0.5, worst: 0.5 },
    'token-validate': { median: 0.5, worst: 0.5 },
    'token-issue': { median: 1, worst: 1 },
    'mariadb-set': { median: 1, worst: 1 },
  }),
  duringFault: ({ health }) => noticed(health, 'quorum device'),
  afterwards: staysWhereItWas,
  holdSeconds: SETTLED_SECONDS,
  holdAtMostSeconds: 60,
  healWithinSeconds: 120,
};

async function staysWhereItWas({ cluster, hosts, clock, placement: { writer = '' } }: FaultContext) {
  if (!hasMirror(cluster)) return undefined;
  await clock.sleep(SETTLED_SECONDS * 1000);
  const { code } = await hosts.run(writer, `grep -q '^ *0: .* ro:Primary/' /proc/drbd`);
  return code === 0 ? undefined : `the services have left ${writer}`;
}

export default drill;
