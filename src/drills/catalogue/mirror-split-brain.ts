// Somebody has forced the server that stands by to serve, and both have written. hastack must say so, and must not decide.
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Drill, Placement } from '../drill.ts';
import { noticed } from '../faults/evidence.ts';
import { leavesItToPeople, splitBrain } from '../faults/split-brain.ts';

const drill: Drill = {
  name: 'mirror-split-brain',
  title: 'Split brain of the mirrored disks',
  description:
    'Forces the server that stands by to write to its disk: users are served on, `status` and `recover` must tell, and neither may throw data away.',
  fault: 'split-brain',
  total: true,
  services: ['drbd', 'mariadb'],
  shape: hasMirror,
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: (placement) => standsBy(placement),
  wants: 'two servers with mirrored disks',
  makeFault: ({ hosts, placement }, host) => splitBrain({ hosts, serves: placement.writer ?? host, standsBy: host }),
  limits: () => ({}),
  ceilingSeconds: 10,
  duringFault: async ({ hosts, health, actions }, host) =>
    (await noticed(health, 'not mirrored')) ?? leavesItToPeople({ hosts, standsBy: host }, actions.recover),
  holdSeconds: 15,
  holdAtMostSeconds: 60,
  healWithinSeconds: 300,
};

function standsBy({ members, writer }: Placement): string | undefined {
  return writer === undefined ? undefined : members('drbd').find((host) => host !== writer);
}

export default drill;
