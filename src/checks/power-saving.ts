// Processors that sleep between requests answer the next one late. Containers show those of their machine.
import { factOf, hostCheck, onEachHost } from './check.ts';
import type { Outcome } from './check.ts';

const FAST_GOVERNORS = new Set(['performance', 'schedutil']);
/** Profiles of tuned that keep processors awake. */
const FAST_PROFILE = /performance|latency|virtual-host|realtime|hpc/;

export default hostCheck({
  id: 'host.power-saving',
  severity: 'info',
  impact: 'Short requests, and messages between the members of a cluster, wait for processors to wake up and speed up.',
  source: 'https://docs.kernel.org/admin-guide/pm/cpufreq.html, tuned-adm(8)',
  check: (input) =>
    onEachHost(input, 'hardware', (host, { governors, tuned }): readonly Outcome[] => {
      if (factOf(input, host.name, 'system')?.container !== undefined) return [];
      const slow = governors.filter((governor) => !FAST_GOVERNORS.has(governor));
      const profile = tuned === undefined || FAST_PROFILE.test(tuned) ? undefined : tuned;
      // tuned sets the governor: where it has been asked for speed, what it chose is meant.
      if (profile === undefined && (slow.length === 0 || tuned !== undefined)) return [];
      const what =
        profile === undefined
          ? `the governor ${slow.join(' and ')} for its processors`
          : `the profile ${profile} of tuned`;
      const wanted = host.roles.includes('compute') ? 'virtual-host' : 'throughput-performance';
      return [
        {
          path: ['hosts', host.name],
          host: host.name,
          message: `${host.name} has ${what}.`,
          remediation: `Write prepare: { tuned: true }, or run apt install tuned; tuned-adm profile ${wanted}. Set the firmware's power profile to performance as well.`,
        },
      ];
    }),
});
