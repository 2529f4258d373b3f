// SIGKILL to each desktop portal in turn: whichever carries the probed screen is among them.
import { DESKTOPS, PORTAL_UNIT } from '../../model/desktop-edge.ts';
import type { Drill } from '../drill.ts';
import { together } from '../faults/together.ts';
import { killUnit } from '../faults/unit-faults.ts';

/** Longer than a screen may take to come back, so that one interruption is not counted with the next. */
const PAUSE_MS = 10_000;

const drill: Drill = {
  name: 'desktop-portal-killed',
  title: 'Desktop portals killed, one after the other',
  description: 'Kills each desktop portal in turn: an open screen must come back by itself, without a new log-in.',
  fault: 'process-killed',
  component: DESKTOPS,
  services: [DESKTOPS, 'neutron', 'nova', 'glance'],
  probes: ['desktop-echo', 'instance-records'],
  target: ({ members, instance }) => (instance === undefined ? undefined : members(DESKTOPS)[0]),
  wants: 'a host with the portal, and an instance',
  makeFault: ({ hosts, placement, clock }, first) => {
    const kill = (host: string) => killUnit({ hosts, host, unit: `${PORTAL_UNIT}.service` });
    const all = placement.members(DESKTOPS);
    return {
      ...together([kill(first), ...all.filter((host) => host !== first).map(kill)]),
      hosts: all,
      inject: async (signal) => {
        for (const host of all) {
          // oxlint-disable-next-line no-await-in-loop
          await kill(host).inject(signal);
          // oxlint-disable-next-line no-await-in-loop
          await clock.sleep(PAUSE_MS, signal);
        }
      },
    };
  },
  limits: () => ({ 'desktop-echo': { median: 5, worst: 5 }, 'instance-records': { median: 5, worst: 5 } }),
  holdSeconds: 5,
  holdAtMostSeconds: 60,
  healWithinSeconds: 60,
};

export default drill;
