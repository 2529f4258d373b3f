// A service that the spec names, and that is left out because one that it needs is. And a Valkey that cannot fail over.
import { listed, plural } from '../../lib/text.ts';
import { own } from '../lookup.ts';
import { SERVICES, SERVICE_NAMES } from '../services.ts';
import type { Hit, RuleInput } from './rule.ts';
import { membersOf, specRule } from './rule.ts';

export default specRule({
  id: 'spec.service-needs',
  severity: 'warning',
  impact: 'It is left out.',
  source: 'what this version can deploy',
  reads: ['hosts', 'services', 'preset'],
  check: (input) => [...leftOut(input), ...evenValkey(input)],
});

function leftOut({ spec, cluster }: RuleInput): readonly Hit[] {
  return SERVICE_NAMES.flatMap((name) => {
    const missing = (SERVICES[name].needs ?? []).filter((needed) => !(needed in cluster.services));
    if ((own(spec.services, name) ?? false) === false || missing.length === 0) return [];
    return {
      path: ['services', name],
      on: 'key',
      message: `${name} needs ${listed(missing)}, which the cluster does not have.`,
      remediation: `Deploy ${listed(missing)} too, or write ${name}: false.`,
    };
  });
}

function evenValkey({ spec, cluster }: RuleInput): readonly Hit[] {
  const members = membersOf(cluster, 'valkey') ?? [];
  if (members.length === 0 || members.length % 2 === 1) return [];
  return [
    {
      path: own(spec.services, 'valkey') === undefined ? ['hosts'] : ['services', 'valkey'],
      on: 'key',
      impact: `Sentinel needs a majority: ${members.length} members tolerate no more failures than ${members.length - 1}.`,
      message: `Valkey has ${plural(members.length, 'member')} (${members.join(', ')}).`,
      remediation: `Before the first deployment write services: { valkey: { hosts: [${members.slice(0, -1).join(', ')}] } }.`,
    },
  ];
}
