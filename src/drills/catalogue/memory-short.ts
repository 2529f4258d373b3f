// The host of the MariaDB that takes the writes runs out of memory: what a process that leaks does, or one instance too many.
import type { Drill } from '../drill.ts';
import { takeMemory } from '../faults/memory-short.ts';

const drill: Drill = {
  name: 'memory-short',
  title: 'The host of the Galera writer runs out of memory',
  description:
    'Starts a process that takes all free memory of the host that takes the writes: it gets slow, and clients must be served all the same.',
  fault: 'memory-exhausted',
  component: 'galera',
  services: ['galera'],
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  notOnTwins: 'twins share the memory of one machine, but for those with a kernel of their own (lab.ownKernel)',
  apart: true,
  crowds: true,
  target: ({ vipHolder, writer }) => (vipHolder === writer ? undefined : writer),
  wants: 'a Galera writer that does not hold the VIP',
  makeFault: ({ hosts }, host) => takeMemory({ hosts, host }),
  limits: ({ suspectTimeout }) => ({
    'mariadb-set': { median: suspectTimeout + 2, worst: suspectTimeout + 2 },
  }),
  holdSeconds: 30,
  holdAtMostSeconds: 60,
  healWithinSeconds: 120,
};

export default drill;
