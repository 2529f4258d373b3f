// Rules about central logs: a spec that breaks each in one way.
import { expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';
import { GOOD, expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const logs = (options: string): readonly [string, string] => ['  keystone: {', `  logs: ${options}\n  keystone: {`];

const CASES: readonly RuleCase[] = [
  {
    rule: 'central-logs',
    why: 'one receiver',
    edits: [logs('{ hosts: [ctl2] }')],
    line: 'logs:',
    says: /ctl2 is the only log receiver/,
    follow: [['[ctl2]', '[ctl2, ctl1]']],
  },
  {
    rule: 'central-logs',
    why: 'too little disk',
    edits: [logs('{ disk: 95M }')],
    line: 'disk: 95M',
    says: /95M is too little for the journal files of 3 hosts/,
    follow: [['95M', '96M']],
  },
  {
    rule: 'central-logs',
    why: 'no firewall',
    edits: [logs('true'), ['', 'firewall: none\n']],
    line: 'logs:',
    says: /accept any sender/,
    follow: [['firewall: none', 'firewall: managed']],
  },
];

it.each(CASES)('$rule: $why', expectFound);
it.each(CASES)('$rule: $why: the remedy helps', expectMended);

it('are off unless asked for, and then on the control hosts without a finding', () => {
  const [off, on] = [checkSpec(GOOD, 'a.yaml'), checkSpec(GOOD.replace(...logs('true')), 'a.yaml')];
  expect(off.cluster?.services).not.toHaveProperty('logs');
  expect(on.cluster?.services['logs']).toEqual({ hosts: ['ctl1', 'ctl2', 'ctl3'] });
  expect(on.findings.map(({ rule }) => rule)).toEqual(off.findings.map(({ rule }) => rule));
});

it.each([
  ['{ vip: internal }', /not reached at a VIP/],
  ['{ hosts: [ctl1, ctl9] }', /ctl9/],
  ['{ disk: 4 }', /unit/],
  ['{ days: 7 }', /days/],
])('reports logs: %s', (options, says) => {
  const { findings } = checkSpec(GOOD.replace(...logs(options)), 'a.yaml');
  expect(findings.map(({ message }) => message).join('\n')).toMatch(says);
});
