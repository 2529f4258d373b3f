// Live migration of a desktop whose screen is open: the console ends with the old QEMU, and Nova deletes its tokens.
import { DESKTOPS } from '../../model/desktop-edge.ts';
import type { Drill, Placement } from '../drill.ts';
import { peerLast } from '../placement.ts';

const drill: Drill = {
  name: 'desktop-migrated',
  title: 'Live migration of an open desktop',
  description:
    'Moves a desktop to another host while its screen is open: it must come back by itself, without a new log-in.',
  fault: 'live-migration',
  services: [DESKTOPS, 'neutron', 'nova', 'glance'],
  shape: ({ hosts }) => hosts.filter(({ roles }) => roles.includes('compute')).length > 1,
  probes: ['desktop-echo', 'instance-records'],
  target: ({ instance }) => instance?.host,
  wants: 'an instance, and a second compute host',
  makeFault: ({ moveInstance, placement }, host) => ({
    kind: 'live-migration',
    target: `instance/${host}`,
    inject: async () => moveInstance?.(destination(placement, host)),
    // Nothing is broken: the instance stays where it went.
    guard: () => Promise.resolve(),
    heal: () => Promise.resolve(),
    restored: () => Promise.resolve(true),
  }),
  // Nova gives out a console on the new host only when it has finished the migration.
  limits: () => ({ 'desktop-echo': { median: 10, worst: 10 }, 'instance-records': { median: 10, worst: 10 } }),
  holdSeconds: 10,
  holdAtMostSeconds: 60,
  healWithinSeconds: 60,
};

function destination({ members, instance }: Placement, from: string): string {
  return peerLast(members('nova-compute'), instance).find((host) => host !== from) ?? from;
}

export default drill;
