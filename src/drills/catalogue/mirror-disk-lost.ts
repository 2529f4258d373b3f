// The disk below the mirrored file system fails on the server that has it mounted.
import type { Drill } from '../drill.ts';
import { loseDisk } from '../faults/disk-lost.ts';
import { noticed } from '../faults/evidence.ts';

const drill: Drill = {
  name: 'mirror-disk-lost',
  title: 'Failed disk below the mirrored file system',
  description:
    'Has DRBD give up the disk of the server that has the mirrored file system: all goes on with that of the other one, and `status` must tell.',
  fault: 'disk-failed',
  component: 'drbd',
  services: ['drbd', 'mariadb'],
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ writer }) => writer,
  wants: 'a server with the mirrored file system',
  makeFault: ({ hosts }, host) => loseDisk({ hosts, host }),
  limits: () => ({
    'http-get': { median: 1, worst: 1 },
    'token-validate': { median: 10, worst: 10 },
    'token-issue': { median: 10, worst: 10 },
    'mariadb-set': { median: 10, worst: 10 },
  }),
  duringFault: ({ health }) => noticed(health, 'disk'),
  holdSeconds: 30,
  holdAtMostSeconds: 60,
  healWithinSeconds: 120,
};

export default drill;
