// Whether the instances of the largest compute host fit on the others, by the memory that hosts really have. What runs there now
// and whether it would fit is told by `status`.
import { hostsWithRole } from '../model/cluster.ts';
import { hostCheck } from './check.ts';
import type { CheckInput, Outcome } from './check.ts';
import { memoryPlan } from './host-memory.ts';

export default hostCheck({
  id: 'host.instance-room',
  severity: 'warning',
  impact: 'When it dies, some of its instances stay off until it is back.',
  source: 'Placement: (total - reserved_host_memory_mb) * ram_allocation_ratio',
  check: (input): readonly Outcome[] => {
    if (!('instance-ha' in input.cluster.services)) return [];
    const hosts = roomOfHosts(input);
    const unread = hosts.filter(({ room }) => room === undefined).map(({ name }) => name);
    // Of one there is nothing to compare: spec.reserve-room says it.
    if (hosts.length < 2) return [];
    if (unread.length > 0) return [{ missing: `the memory of ${unread.join(', ')}` }];
    const all = hosts.reduce((sum, { room = 0 }) => sum + room, 0);
    const largest = hosts.reduce((first, next) => ((next.room ?? 0) > (first.room ?? 0) ? next : first));
    const others = all - (largest.room ?? 0);
    const place = { path: ['hosts', largest.name], host: largest.name };
    if (others >= (largest.room ?? 0)) {
      return [
        {
          ...place,
          severity: 'info',
          message: `Instances of ${largest.name} fit on the other compute hosts while no more than ${Math.floor((others / all) * 100)} % of all memory is taken.`,
          remediation: 'Nothing now. hastack status says it when they no longer fit.',
        },
      ];
    }
    return [
      {
        ...place,
        message: `${largest.name} has ${gib(largest.room ?? 0)} GiB of memory for instances, all other compute hosts together ${gib(others)}.`,
        remediation: `Fill ${largest.name} no further than that, or add a host.`,
      },
    ];
  },
});

/** Memory that is left for instances beside the services, in MiB. */
function roomOfHosts(input: CheckInput): readonly { readonly name: string; readonly room: number | undefined }[] {
  return hostsWithRole(input.cluster, 'compute').map((host) => ({
    name: host.name,
    room: memoryPlan(input, host)?.capacityMiB,
  }));
}

function gib(mebibytes: number): number {
  return Math.floor(mebibytes / 1024);
}
