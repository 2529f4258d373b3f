// A fault for which the cluster may switch its host off and on again. It ends with that, for nothing of it is kept; whoever heals
// waits until the host is back.
import type { Cluster } from '../../model/cluster.ts';
import type { DrillFaultKind } from '../../model/drill.ts';
import { SELF_FENCE_SECONDS, usesSelfFencing } from '../../model/self-fencing.ts';
import type { Drill } from '../drill.ts';
import type { Fault } from './fault.ts';
import { awaitLogIn } from './power-cut.ts';
import type { PowerCutPlace } from './power-cut.ts';

const HEAL_SECONDS = 360;

const CUTS_OFF: readonly DrillFaultKind[] = ['host-isolated', 'partition', 'partition-one-way'];
/** As for any host that boots. */
const GREEN_SECONDS = 300;
/** Until Corosync has missed the member and its watchdog fencing is over. */
const WATCHDOG_HOLD_SECONDS = SELF_FENCE_SECONDS + 40;

/** A drill as it goes on this cluster: Pacemaker resets a member that is cut off, whatever the drill is about. */
export function withFencing(drill: Drill, { services }: Pick<Cluster, 'services'>): Drill {
  if (!('pacemaker' in services) || drill.fences === true || !CUTS_OFF.includes(drill.fault)) return drill;
  const least = usesSelfFencing({ services }) ? WATCHDOG_HOLD_SECONDS : 0;
  return {
    ...drill,
    fences: true,
    holdSeconds: Math.max(drill.holdSeconds, least),
    holdAtMostSeconds: Math.max(drill.holdAtMostSeconds, least),
    makeFault: (context, host) => {
      const fault = drill.makeFault(context, host);
      return context.placement.members('pacemaker').includes(host) ? mayBeFenced(context, host, fault) : fault;
    },
    healWithinSeconds: GREEN_SECONDS,
  };
}

export function mayBeFenced(place: PowerCutPlace, host: string, fault: Fault): Fault {
  return {
    ...fault,
    heal: async (signal) => {
      await awaitLogIn(place, host, signal);
      await fault.heal(signal);
    },
    healSeconds: HEAL_SECONDS,
  };
}
