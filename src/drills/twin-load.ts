// How much load a drill may add. Twins share their CPUs with the probes and the health checks, which on a small machine
// would cause the outage that they measure and starve the host that is booting.
import type { DrillHosts } from './hosts.ts';
import { until } from './quiet.ts';
import type { DrillRun } from './run-types.ts';

type Hosts = Pick<DrillRun, 'lab' | 'ownKernels' | 'tolerance' | 'cluster'>;

/** Strict runs on containers keep the full resolution, because their times are recorded. */
export function isShortOfCpu({ lab, ownKernels, tolerance, cluster }: Hosts): boolean {
  return lab && (ownKernels === true || (tolerance > 1 && 'nova' in cluster.services));
}

/** The pause between health checks while a failed part returns. Those of a whole cloud take seconds of CPU. */
export function healthPeriodMs(hosts: Hosts): number {
  if (!('nova' in hosts.cluster.services)) return isShortOfCpu(hosts) ? 10_000 : 1000;
  return isShortOfCpu(hosts) ? 20_000 : 5000;
}

/**
 * Waits for the hosts to boot and start their services, at far less cost than health checks. It judges nothing: those follow
 * in any case. systemd alone does not tell: it waits neither for an API to load nor for the units that Pacemaker starts.
 */
export async function awaitBoot(
  { clock, signal, areServicesUp }: Pick<DrillRun, 'clock' | 'signal' | 'areServicesUp'>,
  hosts: DrillHosts,
  { names, deadlineMs }: { readonly names: readonly string[]; readonly deadlineMs: number },
): Promise<void> {
  const isBooting = async (host: string): Promise<boolean> =>
    hosts.run(host, 'systemctl is-system-running', { signal }).then(
      ({ stdout }) => /^(?:initializing|starting)/.test(stdout),
      () => true,
    );
  await until(
    { clock, signal, deadlineMs, periodMs: 5000 },
    async () => !(await Promise.all(names.map(isBooting))).includes(true) && areServicesUp(names, signal),
  );
}
