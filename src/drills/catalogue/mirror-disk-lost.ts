// The disk below the mirrored file system fails on the server that has it mounted.
import type { Drill } from '../drill.ts';
import { loseDisk } from '../faults/disk-lost.ts';
import { noticed } from '../faults/evidence.ts';

const drill: Drill = {
  name: 'mirror-disk-lost',
  title: 'Failed disk below the mirrored file system',
  description:
    'Has DRBD give up the disk of the server that has the mirrored file system: the services move to the other one, and `status` must tell.',
  fault: 'disk-failed',
  component: 'drbd',
  services: ['drbd', 'mariadb'],
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ writer }) => writer,
  wants: 'a server with the mirrored file system',
  makeFault: ({ hosts }, host) => loseDisk({ hosts, host }),
  // The services move, as when the whole server is lost.
  limits: () => ({
    'http-get': { median: 30, worst: 30 },
    'token-validate': { median: 30, worst: 30 },
    'token-issue': { median: 30, worst: 30 },
    'mariadb-set': { median: 30, worst: 30 },
  }),
  duringFault: ({ health }) => noticed(health, 'disk'),
  holdSeconds: 30,
  holdAtMostSeconds: 60,
  healWithinSeconds: 120,
};

export default drill;
