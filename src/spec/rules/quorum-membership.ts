// Members of a quorum: an odd number from three. Two are worse than one, four tolerate no more than three.
import type { Cluster } from '../../model/cluster.ts';
import { plural } from '../../lib/text.ts';
import { controlHosts } from '../../model/cluster.ts';
import { ENOUGH, moreMembers, quorumText } from '../../lib/more-members.ts';
import type { Quorum } from '../../lib/more-members.ts';
import { own } from '../lookup.ts';
import type { Hit } from './rule.ts';
import { membersOf, specRule } from './rule.ts';
import { sentence } from './wording.ts';

const QUORUMS = [
  { service: 'galera', title: 'Galera' },
  { service: 'rabbitmq', title: 'RabbitMQ' },
  { service: 'etcd', title: 'etcd' },
] as const;

export default specRule({
  id: 'spec.quorum-membership',
  severity: 'warning',
  impact: 'The cluster tolerates fewer failures than its number of hosts suggests.',
  source: 'Galera documentation, "Weighted quorum"; RabbitMQ documentation, "Quorum queues"',
  reads: ['hosts', 'services', 'preset'],
  check: ({ spec, cluster }) => [
    ...QUORUMS.flatMap((quorum) => {
      // Where the members come from: the list the user wrote, else the roles of the hosts.
      const path = own(spec.services, quorum.service) === undefined ? ['hosts'] : ['services', quorum.service];
      return quorumHits(cluster, quorum).map((hit) => ({ ...hit, path }));
    }),
    ...controlHits(cluster),
  ],
});

function quorumHits(cluster: Cluster, { service, title }: (typeof QUORUMS)[number]): readonly Omit<Hit, 'path'>[] {
  const mode = own(cluster.services, service)?.['mode'];
  const members = membersOf(cluster, service);
  if (members === undefined || members.length === 0 || mode === 'active-standby' || mode === 'single') return [];
  const verdict = judge(cluster, { ids: [service], members });
  if (verdict === undefined) return [];
  return [
    { ...verdict, on: 'key', message: `${title} has ${plural(members.length, 'member')} (${members.join(', ')}).` },
  ];
}

function judge(cluster: Cluster, quorum: Quorum): Pick<Hit, 'severity' | 'impact' | 'remediation'> | undefined {
  const members = quorum.members.length;
  if (members % 2 === 1 && members >= ENOUGH) return undefined;
  if (members === 1) {
    return {
      // Who has one or two hosts knows; with more, a member was forgotten.
      severity: cluster.hosts.length < ENOUGH ? 'info' : 'warning',
      impact: 'When its host fails, every service is down until it is back.',
      remediation: `${sentence(moreMembers(cluster, quorum))}.`,
    };
  }
  if (members === 2) {
    // Who has no third server cannot add one.
    const all = cluster.hosts.length < ENOUGH && quorum.members.join() === controlHosts(cluster).join();
    const alone = all
      ? ` With two servers, use one controller: take the role control from ${quorum.members[1] ?? ''}.`
      : '';
    return {
      severity: 'critical',
      impact: 'When either host fails the other one stops too: no majority is left. Two are worse than one.',
      remediation: `${sentence(moreMembers(cluster, quorum))}.${alone}`,
    };
  }
  return {
    severity: 'warning',
    impact: `${members} members tolerate no more failures than ${members - 1}, and a split into halves stops both.`,
    remediation: `Before the first deployment write ${quorumText(quorum.ids, quorum.members.slice(0, -1))}. A cluster that runs may stay as it is.`,
  };
}

/** The lock of a run is held on a majority of the control hosts. */
function controlHits(cluster: Cluster): readonly Hit[] {
  const control = controlHosts(cluster);
  const covered = (membersOf(cluster, 'galera') ?? []).join() === control.join();
  if (covered || control.length === 0 || (control.length % 2 === 1 && control.length >= 3)) return [];
  return [
    {
      path: ['hosts'],
      on: 'key',
      severity: 'info',
      impact:
        'hastack holds its lock on a majority of them: with half of them away, apply waits or needs --break-lock.',
      message: `There ${control.length === 1 ? 'is 1 control host' : `are ${control.length} control hosts`} (${control.join(', ')}).`,
      remediation: 'An odd number from three is better.',
    },
  ];
}
