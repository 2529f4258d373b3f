// Ways to run services that this version writes and starts, and that nobody has yet seen serve an instance from end to end.
import { listed } from '../../lib/text.ts';
import { own } from '../lookup.ts';
import { SERVICES, SERVICE_NAMES } from '../services.ts';
import { membersOf, specRule } from './rule.ts';
import type { Hit, RuleInput } from './rule.ts';

export default specRule({
  id: 'spec.on-trial',
  severity: 'warning',
  impact: 'It may not start, or not serve; how it fails was reckoned, not measured.',
  source: 'what the rehearsals of this version have shown',
  reads: ['services', 'preset', 'hosts'],
  check: (input) => {
    const { spec, cluster } = input;
    const tried = ON_TRIAL.filter(({ service, option, value }) => cluster.services[service]?.[option] === value);
    const ways = tried.map(({ service, option, value }) => ({
      path: ['services', service],
      message: `This version has not yet rehearsed ${SERVICES[service].title} with ${option}: ${value} to an instance that answers.`,
      remediation: `Try it on twins before you rely on it (hastack rehearse), or leave ${option}: ${value} out.`,
    }));
    const named = SERVICE_NAMES.filter(
      (service) => SERVICES[service].notRehearsed === true && (own(spec.services, service) ?? false) !== false,
    );
    const services = named.map((service) => ({
      path: ['services', service],
      on: 'key' as const,
      severity: 'info' as const,
      message: `This version has not yet rehearsed ${SERVICES[service].title}.`,
      remediation: 'Try it on twins before you rely on it: hastack rehearse.',
    }));
    return [...ways, ...services, ...instancesOfMembers(input)];
  },
});

const ON_TRIAL = SERVICE_NAMES.flatMap((service) =>
  Object.entries(SERVICES[service].onTrial ?? {}).flatMap(([option, values]) =>
    values.map((value) => ({ service, option, value })),
  ),
);

/** Compute hosts that are no members of Pacemaker were lost on twins, and their instances ran again elsewhere within the limits. */
function instancesOfMembers({ spec, cluster }: RuleInput): readonly Hit[] {
  const members = membersOf(cluster, 'pacemaker') ?? [];
  const both = cluster.hosts.filter(({ name, roles }) => roles.includes('compute') && members.includes(name));
  if (!('instance-ha' in cluster.services) || both.length === 0) return [];
  return [
    {
      path: own(spec.services, 'instance-ha') === undefined ? ['preset'] : ['services', 'instance-ha'],
      on: 'key',
      severity: 'info',
      impact: 'They may stay off until their host is back, and the host stays off until they are moved.',
      message: `No drill of this version has passed yet in which instances of controllers run elsewhere, here ${listed(both.map(({ name }) => name))}.`,
      remediation: 'Try it on twins before you rely on it (hastack rehearse), or write instance-ha: false.',
    },
  ];
}
