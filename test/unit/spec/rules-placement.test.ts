// Rules about where services and storage are placed: a spec that breaks each in one way.
import { it } from 'vitest';
import { expectFound, expectMended, lineOf } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const CTL3 = lineOf('ctl3');
const NET1 = '  net1: { roles: [network], addresses: { management: 10.1.0.15, data: 10.2.0.15 } }';

const CASES: readonly RuleCase[] = [
  {
    rule: 'network-hosts',
    why: 'the OVN databases on a single network host',
    edits: [
      [CTL3, `${CTL3}\n${NET1}`],
      ['roles: [control, network]', 'roles: [control]'],
      ['  keystone: {', '  neutron: true\n  keystone: {'],
    ],
    line: 'net1:',
    says: /OVN databases run on the network hosts \(net1\)/,
    follow: [['neutron: true', 'neutron: { hosts: [ctl1, ctl2, ctl3] }']],
  },
  {
    rule: 'existing-ceph',
    why: 'twins that are to use a Ceph which the spec does not name',
    edits: [['', 'lab: { existingCeph: true }\n']],
    line: 'lab:',
    says: /names no existing Ceph/,
    follow: [['lab: { existingCeph: true }\n', '']],
  },
];

it.each(CASES)('$rule: $why', expectFound);
it.each(CASES)('$rule: $why: the remedy helps', expectMended);
