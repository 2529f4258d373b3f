// Whoever has to be off before others go on needs a board: members of Pacemaker, for it fences all of them or none, and compute
// hosts whose instances are to run elsewhere.
import { hostsWithRole } from '../../model/cluster.ts';
import { usesSelfFencing } from '../../model/self-fencing.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.no-fencing',
  severity: 'warning',
  impact: 'Fencing is off: a hung host stays hung until you intervene.',
  source: 'Pacemaker Explained, "Fencing"',
  reads: ['hosts', 'services', 'availability'],
  check: (input) => [...membersWithout(input), ...computesWithout(input)],
});

const ADD = 'Add to each: bmc: { kind: redfish, address: ... }. Then hastack state bmc asks for the passwords.';

const OR_WATCHDOG = 'Without BMCs, write instance-ha: { fencing: watchdog }.';

const BOTH_WRITE =
  'After a partition both servers would write to their DRBD disk, so apply refuses DRBD without fencing.';

function membersWithout({ cluster }: RuleInput): readonly Hit[] {
  if (usesSelfFencing(cluster)) return [];
  const listed = cluster.services['pacemaker']?.['hosts'];
  const members = Array.isArray(listed) ? listed : [];
  const without = cluster.hosts.filter(({ name, bmc }) => bmc === undefined && members.includes(name));
  const impact = 'Fencing is off, so no instance of a failed host is evacuated: it might run twice.';
  const isConverged = hostsWithRole(cluster, 'compute').some(({ name }) => members.includes(name));
  const hasChoice =
    'instance-ha' in cluster.services && !('drbd' in cluster.services) && members.length >= 3 && isConverged;
  return hit(
    without.map(({ name }) => name),
    {
      message: (names) => `Pacemaker cannot fence ${names}: no bmc is given.`,
      ...('instance-ha' in cluster.services ? { severity: 'critical', impact } : {}),
      ...(hasChoice ? { remediation: `${ADD} ${OR_WATCHDOG}` } : {}),
      ...('drbd' in cluster.services ? { severity: 'critical', impact: BOTH_WRITE } : {}),
    },
  );
}

function computesWithout({ cluster }: RuleInput): readonly Hit[] {
  if (!('instance-ha' in cluster.services)) return [];
  const without = cluster.hosts.filter(
    ({ bmc, roles }) => bmc === undefined && roles.includes('compute') && !roles.includes('control'),
  );
  return hit(
    without.map(({ name }) => name),
    {
      message: (names) => `Instances of ${names} are not evacuated when their host fails: no bmc is given.`,
      impact: 'They stay off until their host is back: while it may be alive, they might run twice.',
    },
  );
}

function hit(
  names: readonly string[],
  {
    message,
    ...rest
  }: Partial<Pick<Hit, 'severity' | 'impact' | 'remediation'>> & { readonly message: (names: string) => string },
): readonly Hit[] {
  const [host] = names;
  if (host === undefined) return [];
  return [{ path: ['hosts', host], host, message: message(names.join(', ')), remediation: ADD, ...rest }];
}
