// A controller and a compute host that are healthy, on bad networks and with busy processors: nobody may be fenced for that.
import type { Drill } from '../drill.ts';
import { disturb } from '../faults/disturbances.ts';
import { fencedOnly } from '../faults/fencings.ts';
import { together } from '../faults/together.ts';

const drill: Drill = {
  name: 'hosts-disturbed',
  title: 'Bad networks and busy processors, and nobody is fenced',
  description:
    'A controller and a compute host lose a tenth of their packets, are cut off for 2 s in both directions and in each, then have too much work: none may be fenced.',
  fault: 'disturbances',
  services: ['pacemaker'],
  // If it fails, that is what happens.
  fences: true,
  probes: ['http-get', 'token-issue', 'mariadb-set'],
  apart: true,
  target: ({ members, vipHolder, writer }) =>
    members('pacemaker').find((host) => host !== vipHolder && host !== writer),
  wants: 'a member of Pacemaker that neither holds the VIP nor takes the writes',
  makeFault: ({ hosts, cluster, placement, lab }, member) => {
    // A real one has instances of users.
    const computes = lab ? placement.members('pacemaker-remote').slice(0, 1) : [];
    const on = (host: string) => disturb({ hosts, cluster, host });
    return { ...together([on(member), ...computes.map(on)]), hosts: [member, ...computes] };
  },
  limits: () => ({}),
  ceilingSeconds: 30,
  afterwards: (context) => fencedOnly(context, []),
  holdSeconds: 30,
  holdAtMostSeconds: 60,
  healWithinSeconds: 180,
};

export default drill;
