// A compute host that lives on, and that nobody but ssh reaches: the cluster must switch it off before it starts its instances
// elsewhere. What cuts it off is gone when it has started again.
import { unlessOff } from '../hosts.ts';
import type { Fault, FaultActions } from './fault.ts';
import { isolateHost } from './network-faults.ts';
import type { NetworkPlace } from './network-faults.ts';

export function cutOffHost(actions: FaultActions, place: NetworkPlace): Fault {
  const isolated = isolateHost(place);
  return {
    ...isolated,
    guard: async (seconds, signal) => {
      await actions.powerReady(place.host, signal);
      await isolated.guard(seconds, signal);
    },
    heal: async (signal) => {
      await actions.powerOn(place.host, signal);
      // It was off, and starts. If it was not, its own timer heals it.
      await unlessOff(isolated.heal(signal));
    },
  };
}
