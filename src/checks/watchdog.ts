// The watchdog that the spec counts on is there.
import { watchedHosts } from '../model/remote-hosts.ts';
import { selfFencingHosts } from '../model/self-fencing.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.watchdog',
  severity: 'critical',
  impact: 'Pacemaker does not start on the host: it refuses to count on a watchdog that is not there.',
  source: 'sbd(8), "Configure a watchdog"',
  check: (input) =>
    onEachHost(input, 'system', ({ name }, { watchdog }): readonly Outcome[] => {
      const isMember = selfFencingHosts(input.cluster).includes(name);
      if (watchdog || !(isMember || watchedHosts(input.cluster).some((each) => each.name === name))) return [];
      return [
        {
          path: isMember ? ['services', 'instance-ha', 'fencing'] : ['hosts', name, 'watchdog'],
          host: name,
          message: `${name} has no /dev/watchdog.`,
          remediation:
            'Load the kernel module of its watchdog (iTCO_wdt, sp5100_tco, ipmi_watchdog) with a file in /etc/modules-load.d, or remove the line.',
        },
      ];
    }),
});
