// Rules about monitoring: a spec that breaks each in one way.
import { describe, expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';
import { GOOD, expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const CASES: readonly RuleCase[] = [
  {
    rule: 'alerts-unheard',
    why: 'nobody is told',
    edits: [['  keystone: {', '  monitoring: true\n  keystone: {']],
    line: 'monitoring: true',
    says: /neither mail nor a webhook/,
    follow: [['monitoring: true', 'monitoring: { webhook: "https://chat.example.org/hook" }']],
  },
  {
    rule: 'alerts-unheard',
    why: 'nobody outside',
    edits: [['  keystone: {', '  monitoring: { webhook: "https://chat.example.org/hook" }\n  keystone: {']],
    line: 'monitoring:',
    says: /no heartbeat/,
    follow: [['org/hook" }', 'org/hook", heartbeat: "https://alive.example.org/1" }']],
  },
  {
    rule: 'alerts-unheard',
    why: 'a user without a password',
    edits: [
      [
        '  keystone: {',
        '  monitoring: { mail: { to: [a@example.org], server: "mail.example.org:587", user: a } }\n  keystone: {',
      ],
    ],
    line: 'monitoring:',
    says: /there is a user and no password/,
    follow: [['user: a }', 'user: a, password: mail.password }']],
  },
  {
    rule: 'alerts-unheard',
    why: 'nothing is measured',
    edits: [['  keystone: {', '  exporters: false\n  monitoring: { webhook: "https://a.example.org" }\n  keystone: {']],
    line: 'exporters:',
    says: /no metrics/,
    follow: [['  exporters: false\n', '']],
  },
];

describe('rules about monitoring', () => {
  it.each(CASES)('$rule: $why', expectFound);
  it.each(CASES)('$rule: $why: the remedy helps', expectMended);
});

describe('who hears of alerts, as people write it', () => {
  it.each([
    ['mail: ops@example.org', /mail: expected who gets mail/, '{ to: [ops@example.org], server:'],
    ['mail: { to: ops@example.org, server: "a.example:25" }', /expected a list of mail addresses/, '[ops@example.org]'],
    ['mail: { to: [ops], server: "a.example:25" }', /"ops" is not a mail address/, 'ops@example.org'],
    ['mail: { to: [a@example.org], server: a.example }', /not a mail server with its port/, 'mail.example.org:587'],
    ['mail: { to: [a@example.org] }', /has no "server"/, 'server: mail.example.org:587'],
    ['heartbeat: hc-ping.com/1', /not a URL/, 'http'],
    ['heartbeet: https://hc-ping.com/1', /no key "heartbeet"/, 'Did you mean heartbeat?'],
    ['disk: 8', /disk: expected a size/, '8G'],
  ])('%s', (written, says, write) => {
    const text = GOOD.replace('  keystone: {', `  monitoring: { ${written} }\n  keystone: {`);
    const found = checkSpec(text, 'bad.yaml').findings.filter(({ severity }) => severity === 'critical');
    expect(found.map(({ message }) => message)).toEqual([expect.stringMatching(says)]);
    expect(found[0]?.remediation).toContain(write);
    expect(text.split('\n')[(found[0]?.at.line ?? 0) - 1]).toContain(written);
  });
});
