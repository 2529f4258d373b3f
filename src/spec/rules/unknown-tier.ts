// Capabilities are promised tiers that exist, and every tier is promised.
import { entriesOf } from '../lookup.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';
import { knownInstead } from './wording.ts';

export default specRule({
  id: 'spec.unknown-tier',
  severity: 'critical',
  impact: 'The capability has no availability target, so no drill checks it.',
  source: 'the spec itself',
  reads: ['availability'],
  check: ({ spec }) => {
    const tiers = Object.keys(spec.availability?.tiers ?? {});
    const promised = entriesOf(spec.availability?.capabilities);
    const unknown = promised.flatMap(([capability, tier]): readonly Hit[] => {
      if (tier === undefined || tiers.includes(tier)) return [];
      return [
        {
          path: ['availability', 'capabilities', capability],
          message: `There is no tier named ${tier}.`,
          remediation: knownInstead(tier, tiers, 'tier'),
        },
      ];
    });
    // A misspelt name explains the unused one.
    return unknown.length > 0
      ? unknown
      : tiers.filter((name) => promised.every(([, tier]) => tier !== name)).map(unused);
  },
});

function unused(tier: string): Hit {
  return {
    path: ['availability', 'tiers', tier],
    on: 'key',
    severity: 'info',
    impact: 'Neither simulate nor a drill checks it.',
    message: `No capability has the tier ${tier}.`,
    remediation: `Assign it under availability.capabilities, for example identity: ${tier}, or remove it.`,
  };
}
