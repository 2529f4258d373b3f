// Power cut of the server of a pair that has the mirrored file system, and with it the database.
import type { Drill } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';

const drill: Drill = {
  name: 'mirror-primary-off',
  title: 'Power cut of the server with the mirrored file system',
  description:
    'Cuts the power of the server that has the mirrored file system, under writes: the other one takes over with the same data, and no acknowledged row may be missing.',
  fault: 'host-power-off',
  services: ['drbd', 'mariadb'],
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  target: ({ writer }) => writer,
  wants: 'a server with the mirrored file system',
  makeFault: ({ actions }, host) => powerOff(actions, host),
  // Fencing and the database's start took at most 24 s in the campaign; logins must follow.
  limits: () => ({}),
  ceilingSeconds: 30,
  holdSeconds: 30,
  holdAtMostSeconds: 300,
  // The disk that was away is brought up to date.
  healWithinSeconds: 300,
};

export default drill;
