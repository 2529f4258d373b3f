// How much load a drill may add. Twins share their CPUs with the probes and the health checks, which on a small machine
// would cause the outage that they measure and starve the host that is booting.
import type { DrillRun } from './run-types.ts';

type Hosts = Pick<DrillRun, 'lab' | 'ownKernels' | 'tolerance' | 'cluster'>;

/** Strict runs on containers keep the full resolution, because their times are recorded. */
export function isShortOfCpu({ lab, ownKernels, tolerance, cluster }: Hosts): boolean {
  return lab && (ownKernels === true || (tolerance > 1 && 'nova' in cluster.services));
}

/** The pause between health checks while a failed part returns. Those of a whole cloud take seconds of CPU. */
export function healthPeriodMs(hosts: Hosts): number {
  if (!('nova' in hosts.cluster.services)) return 1000;
  return isShortOfCpu(hosts) ? 20_000 : 5000;
}
