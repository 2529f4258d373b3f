// Which hosts can take the instances of another one as far as their CPUs go, from the CPUs that Nova reports.
// Source: check_can_live_migrate_destination in nova/virt/libvirt/driver.py.
import type { Cluster } from '../../model/cluster.ts';
import { canMigrate, commonModelAdvice } from '../../model/cpu-models.ts';
import { usesHostCpu } from '../../model/guest-cpu.ts';
import { computeOption } from '../../model/host-option.ts';
import type { ComputeHost } from '../../openstack/compute-hosts.ts';
import { movesFrom } from './moves.ts';
import type { CloudLook, Moves } from './moves.ts';

interface CpuLimit {
  /** Hosts that Nova will reject as destinations. */
  readonly excluded: readonly string[];
  readonly warning: string;
}

/** What a drain would move, counting only the capacity of hosts with a compatible CPU. */
export function compatibleMoves(
  cluster: Cluster,
  host: string,
  look: CloudLook,
): Moves & { readonly cpuWarning: string | null } {
  const limit = cpuLimit(cluster, host, look.machines);
  return { ...movesFrom(host, look, limit?.excluded), cpuWarning: limit?.warning ?? null };
}

function cpuLimit(cluster: Cluster, host: string, machines: readonly ComputeHost[]): CpuLimit | undefined {
  const source = machines.find(({ name }) => name === host)?.cpu;
  if (source === undefined || !usesHostCpu(cluster, host)) return undefined;
  const compares = (name: string): boolean =>
    !/^true$/i.test(String(computeOption(cluster, name, ['workarounds', 'skip_cpu_compare_on_dest'])));
  const excluded = machines
    .filter(({ name, cpu }) => cpu !== undefined && !canMigrate(source, cpu) && compares(name))
    .map(({ name }) => name);
  if (excluded.length === 0) return undefined;
  const advice = commonModelAdvice(machines.flatMap(({ cpu }) => cpu ?? []));
  const warning = `Instances on ${host} cannot be live-migrated to the older or different CPU of ${excluded.join(', ')}. ${advice}`;
  return { excluded, warning };
}
