// A promise that the layout cannot keep: what a tier is to survive holds half or more of a quorum, or its only member.
// The full proof is `hastack simulate`; this sees what needs no simulation.
import type { Cluster } from '../../model/cluster.ts';
import { listed } from '../../lib/text.ts';
import { hostNamed } from '../../model/cluster.ts';
import { ENOUGH, moreMembers } from '../../lib/more-members.ts';
import type { Quorum } from '../../lib/more-members.ts';
import { own } from '../lookup.ts';
import { membersOf, specRule } from './rule.ts';
import { sentence } from './wording.ts';

export default specRule({
  id: 'spec.promise-not-kept',
  severity: 'critical',
  impact: 'The service is down after a failure that its availability target covers.',
  source: 'hastack simulate; Galera documentation, "Weighted quorum"',
  reads: ['hosts', 'services', 'preset', 'availability'],
  check: ({ cluster }) =>
    cluster.availability.tiers.flatMap((tier) =>
      tier.survives.flatMap((failure, index) => {
        const path = ['availability', 'tiers', tier.name, 'survives', index];
        return failuresOf(cluster, failure).map(({ why, remediation }) => ({
          path,
          message: `The tier ${tier.name} is to survive the loss of a ${failure}, but ${why}.`,
          remediation,
        }));
      }),
    ),
});

interface Reason {
  readonly why: string;
  readonly remediation: string;
}

function failuresOf(cluster: Cluster, failure: string): readonly Reason[] {
  return quorums(cluster).flatMap((quorum) =>
    failure === 'host' ? hostLoss(cluster, quorum) : domainLoss(cluster, { quorum, kind: failure }),
  );
}

/** Services with the same members are one quorum for this purpose: they are told once. */
function quorums(cluster: Cluster): readonly Quorum[] {
  const voting = (['galera', 'rabbitmq'] as const).flatMap((service) => {
    const mode = own(cluster.services, service)?.['mode'];
    const members = membersOf(cluster, service) ?? [];
    return members.length === 0 || mode === 'active-standby' || mode === 'single' ? [] : [{ service, members }];
  });
  const byMembers = new Map<string, readonly string[]>();
  for (const { service, members } of voting) {
    const key = members.join();
    byMembers.set(key, [...(byMembers.get(key) ?? []), service]);
  }
  return [...byMembers].map(([members, services]) => ({ ids: services, members: members.split(',') }));
}

function hostLoss(cluster: Cluster, quorum: Quorum): readonly Reason[] {
  const [only, ...others] = quorum.members;
  if (only === undefined || others.length > 0) return [];
  return [
    { why: `only ${only} runs ${listed(quorum.ids)}`, remediation: `${sentence(moreMembers(cluster, quorum))}.` },
  ];
}

interface Domain {
  readonly quorum: Quorum;
  readonly kind: string;
}

function domainLoss(cluster: Cluster, { quorum, kind }: Domain): readonly Reason[] {
  const { ids, members } = quorum;
  const spread = `Spread them so that every ${kind} holds less than half, or relax the target.`;
  const places = members.map((name) => own(hostNamed(cluster, name)?.domains, kind));
  // Kinds that are no failure domain of hosts (process, nic ...) need simulation; unknown words have a rule.
  if (places.every((place) => place === undefined)) return [];
  const nowhere = members.filter((_, index) => places[index] === undefined);
  const unplaced: readonly Reason[] =
    nowhere.length === 0
      ? []
      : [
          {
            why: `no ${kind} is given for ${nowhere.join(', ')}`,
            remediation: `Write domains: { ${kind}: ... } for ${nowhere.join(', ')}.`,
          },
        ];
  const crowded = [...new Set(places)]
    .filter((place) => place !== undefined)
    .map((place) => ({ place, inside: members.filter((_, index) => places[index] === place) }))
    .filter(({ inside }) => inside.length * 2 >= members.length)
    .map(({ place, inside }) => ({
      why: `${inside.length} of the ${members.length} members of ${listed(ids)} (${inside.join(', ')}) are in ${kind} ${place}`,
      remediation: members.length < ENOUGH ? `${sentence(moreMembers(cluster, quorum))}.` : spread,
    }));
  return [...unplaced, ...crowded];
}
