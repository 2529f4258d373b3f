// The watchdog that the spec counts on is there, and resets the host.
import { watchedHosts } from '../model/remote-hosts.ts';
import { ALARM_ONLY_FIX, selfFencingHosts } from '../model/self-fencing.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.watchdog',
  severity: 'critical',
  impact: 'Pacemaker does not start on the host: it refuses to count on a watchdog that is not there.',
  source: 'sbd(8), "Configure a watchdog"',
  check: (input) =>
    onEachHost(input, 'system', ({ name }, { watchdog, alarmOnlyWatchdog }): readonly Outcome[] => {
      const isMember = selfFencingHosts(input.cluster).includes(name);
      if (!isMember && !watchedHosts(input.cluster).some((each) => each.name === name)) return [];
      const path = isMember ? ['services', 'instance-ha', 'fencing'] : ['hosts', name, 'watchdog'];
      if (alarmOnlyWatchdog === true) {
        const impact = 'A hung host would be assumed to be off, and its instances could run twice.';
        const message = `/dev/watchdog of ${name} only raises an alarm.`;
        return [{ path, host: name, impact, message, remediation: ALARM_ONLY_FIX }];
      }
      if (watchdog) return [];
      return [
        {
          path,
          host: name,
          message: `${name} has no /dev/watchdog.`,
          remediation:
            'Load the kernel module of its watchdog (iTCO_wdt, sp5100_tco, ipmi_watchdog) with a file in /etc/modules-load.d, or remove the line.',
        },
      ];
    }),
});
