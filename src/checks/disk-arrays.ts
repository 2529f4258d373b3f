// Disks that are joined: arrays that have lost one, and kinds that make every small write of a database four.
import { factOf, hostCheck, onEachHost } from './check.ts';
import type { Outcome } from './check.ts';

const PARITY = /^raid[456]$/;

export default hostCheck({
  id: 'host.disk-arrays',
  severity: 'critical',
  impact: 'The next disk that fails takes the host and all that only it has.',
  source: 'md(4)',
  check: (input) =>
    onEachHost(input, 'hardware', (host, { arrays, beneathData, controllers }): readonly Outcome[] => {
      // It shows the arrays of its machine.
      if (factOf(input, host.name, 'system')?.container !== undefined) return [];
      const place = { path: ['hosts', host.name], host: host.name };
      const degraded = arrays
        .filter(({ members, working }) => working < members)
        .map(({ name, members, working }) => ({
          ...place,
          message: `${name} of ${host.name} has ${working} of its ${members} disks.`,
          remediation: `Replace the disk, then: mdadm /dev/${name} --add /dev/…`,
        }));
      const parity = host.roles.includes('control') ? beneathData.find((kind) => PARITY.test(kind)) : undefined;
      return [
        ...degraded,
        ...(parity === undefined
          ? []
          : [
              {
                ...place,
                severity: 'warning' as const,
                impact:
                  'Each small write is two reads and two writes there, and every commit of the database waits for it.',
                message: `/var/lib of ${host.name} is on ${parity}.`,
                remediation: 'Put databases on RAID 1 or RAID 10.',
              },
            ]),
        ...(controllers === 0
          ? []
          : [
              {
                missing: `the write policy of the RAID controller in ${host.name}, which only its own tool shows: it should be write-back, with a healthy battery`,
              },
            ]),
      ];
    }),
});
