// The memory that a host's services need under load is there, and on a compute host Nova keeps it from instances.
import { plural } from '../lib/text.ts';
import { LIMIT_REASONS } from '../model/host-memory.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { HostHit, Outcome } from './check.ts';
import { memoryPlan } from './host-memory.ts';
import type { MemoryPlan } from './host-memory.ts';

const REMEDIES = {
  size: 'Add memory, move a role to another host, use tuning: small, or lower osd_memory_target.',
  guests: 'Migrate instances to other hosts, then apply: the reservation grows into the memory that they free.',
  override: 'Remove reserved_host_memory_mb from config, unless you have measured the host.',
} as const;

export default hostCheck({
  id: 'host.reserved-memory',
  severity: 'warning',
  impact: 'Under load the kernel may kill instances, OSDs or the database.',
  source: 'docs/guide/sizing.md',
  check: (input) =>
    onEachHost(input, 'system', (host): readonly Outcome[] => {
      const { name, roles } = host;
      const plan = memoryPlan(input, host);
      if (plan === undefined) return [{ missing: `the number of OSDs of ${name}` }];
      const place = { path: ['hosts', name], host: name };
      if (roles.includes('compute')) return [{ ...place, ...ofComputeHost(name, plan) }];
      if (plan.servicesMiB <= plan.totalMiB) return [];
      const message = `${name} has ${plan.totalMiB} MiB of memory; under load ${users(plan)} need ${plan.servicesMiB} MiB.`;
      return [{ ...place, message, remediation: REMEDIES.size }];
    }),
});

function ofComputeHost(host: string, plan: MemoryPlan): Omit<HostHit, 'path'> {
  const { totalMiB, neededMiB, reservedMiB, capacityMiB, guestsMiB, limitedBy } = plan;
  const reserves = `${host} reserves ${reservedMiB} of ${totalMiB} MiB for ${users(plan)}`;
  if (reservedMiB >= totalMiB || guestsMiB > capacityMiB) {
    return {
      message: `${reserves}, which leaves ${capacityMiB} MiB; its instances have ${guestsMiB} MiB.`,
      impact: 'Placement rejects new instances on this host, and migrations away from it.',
      remediation: 'Lower or remove reserved_host_memory_mb in config, or raise ram_allocation_ratio.',
    };
  }
  if (limitedBy !== undefined) {
    const message = `${reserves}; they need ${neededMiB} MiB, but ${LIMIT_REASONS[limitedBy]}.`;
    return { message, remediation: REMEDIES[limitedBy] };
  }
  return {
    severity: 'info',
    message: `${reserves}; instances can have ${capacityMiB} MiB.`,
    impact: 'Nova does not give reserved memory to instances.',
    remediation: 'None. reserved_host_memory_mb in config overrides the figure.',
  };
}

function users({ osds }: MemoryPlan): string {
  return osds === 0 ? 'its services' : `its services and ${plural(osds, 'OSD')}`;
}
