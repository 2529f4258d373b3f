// The clock of a controller, ten minutes ahead: what an NTP server that lies, or a board battery, does.
import type { Drill } from '../drill.ts';
import { setClockAhead } from '../faults/clock-jump.ts';

const AHEAD_SECONDS = 600;

const drill: Drill = {
  name: 'clock-jump',
  title: 'Clock of a controller ten minutes ahead',
  description:
    'Sets the clock of one controller ten minutes ahead: tokens and certificates must stay good, and no row may be lost.',
  fault: 'clock-jump',
  probes: ['http-get', 'token-validate', 'token-issue', 'mariadb-set'],
  notOnTwins: 'twins share the clock of one machine, but for those with a kernel of their own (lab.ownKernel)',
  target: ({ hosts, vipHolder, writer }) => hosts.find((host) => host !== vipHolder && host !== writer),
  wants: 'a host that neither holds the VIP nor takes the writes',
  apart: true,
  makeFault: ({ hosts }, host) => setClockAhead({ hosts, host }, AHEAD_SECONDS),
  limits: () => ({}),
  ceilingSeconds: 10,
  holdSeconds: 15,
  holdAtMostSeconds: 60,
  healWithinSeconds: 120,
};

export default drill;
