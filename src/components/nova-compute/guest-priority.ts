// On a DRBD pair, the services outrank the guests when the CPUs are saturated, as they are during a failover.
// Nice cannot do this: it only ranks the processes within a slice, and the guests have a slice of their own.
// Manual: systemd.resource-control(5), CPUWeight
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { runOnce } from '../../resources/run.ts';

const DROP_IN = '/etc/systemd/system/machine.slice.d/hastack-priority.conf';
/** The services have systemd's default of 100. */
const GUEST_WEIGHT = '50';

export function guestPriority(ctx: HostContext): readonly Resource[] {
  if (!ctx.members('drbd').some(({ name }) => name === ctx.host.name)) return [];
  return [
    configFile(ctx, { path: DROP_IN, format: 'systemd', tree: { Slice: { CPUWeight: GUEST_WEIGHT } } }),
    // A reload applies it to running guests. Restarting the slice would stop them.
    runOnce({ name: 'guest-priority', stamp: GUEST_WEIGHT, script: 'systemctl daemon-reload' }),
  ];
}
