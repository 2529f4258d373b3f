// An even number of members of Pacemaker needs a vote from outside, and only an even number can use it.
import { usesSelfFencing } from '../../model/self-fencing.ts';
import { own } from '../lookup.ts';
import type { Hit, RuleInput } from './rule.ts';
import { membersOf, specRule } from './rule.ts';

export default specRule({
  id: 'spec.quorum-device',
  severity: 'critical',
  impact: 'Pacemaker tolerates no more failures than without the device, or fewer.',
  source: 'corosync-qdevice(8), "ffsplit"; votequorum(5), "two_node"',
  reads: ['hosts', 'services', 'availability', 'preset'],
  check: judge,
});

function judge({ spec, cluster }: RuleInput): readonly Hit[] {
  // spec.self-fencing refuses the device.
  if (usesSelfFencing(cluster)) return [];
  const members = membersOf(cluster, 'pacemaker') ?? [];
  const devices = membersOf(cluster, 'qdevice');
  const isEven = members.length > 0 && members.length % 2 === 0;
  const named = own(spec.services, 'qdevice') !== undefined;
  // Who wrote `qdevice: false` knows.
  if (devices === undefined) return isEven && !named ? [lacking(members)] : [];
  const hit = (message: string, remediation: string): readonly Hit[] => [
    { path: named ? ['services', 'qdevice'] : ['hosts'], on: 'key', message, remediation },
  ];
  if (!isEven) {
    return hit(
      `A quorum device is for an even number of members of Pacemaker; this cluster has ${members.length || 'none'}.`,
      'Write services: { qdevice: false }.',
    );
  }
  const elsewhere = 'Name one host that is no member: services: { qdevice: { hosts: [NAME] } }.';
  if (devices.length > 1)
    return hit(`Corosync asks one quorum device, not ${devices.length} (${devices.join(', ')}).`, elsewhere);
  const member = devices.find((host) => members.includes(host));
  return member === undefined
    ? []
    : hit(`The quorum device is on ${member}, a member: two votes are lost with it.`, elsewhere);
}

function lacking(members: readonly string[]): Hit {
  return {
    path: ['hosts'],
    on: 'key',
    severity: 'warning',
    message: `Pacemaker has ${members.length} members (${members.join(', ')}) and no quorum device.`,
    impact:
      members.length === 2
        ? 'After a partition, each tries to fence the other.'
        : 'With half of them lost, the others fence nobody and start nothing.',
    remediation: 'Give a host that is no member the role arbiter, and write services: { qdevice: true }.',
  };
}
