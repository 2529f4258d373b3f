import { describe, expect, it } from 'vitest';

import type { Finding } from '../model/finding.ts';
import { findingsText } from './findings-text.ts';

const options = { color: false, file: 'c.yaml' };

function finding(overrides: Partial<Finding>): Finding {
  return {
    rule: 'spec.rule',
    severity: 'warning',
    impact: 'users wait',
    message: 'something',
    at: { file: 'c.yaml', line: 2, column: 5 },
    remediation: 'write this\nor that',
    source: 'manual(1)',
    ...overrides,
  };
}

describe('findingsText', () => {
  it('puts the most severe first and counts them at the end', () => {
    const findings = [
      finding({ severity: 'info', message: 'small' }),
      finding({ severity: 'critical', message: 'big' }),
    ];
    const text = findingsText({ findings, undecided: [] }, options);
    expect(text.indexOf('big')).toBeLessThan(text.indexOf('small'));
    expect(text).toMatch(/c\.yaml: 1 critical, 1 info\n$/);
  });

  it('gives position, effect, remedy in line, and source', () => {
    const text = findingsText({ findings: [finding({ host: 'ctl1' })], undecided: [] }, options);
    expect(text).toBe(
      [
        'c.yaml:2:5: warning: something (ctl1)',
        '  effect: users wait',
        '  write:  write this',
        '          or that',
        '  rule:   spec.rule (manual(1))',
        '',
        'c.yaml: 1 warning',
        '',
      ].join('\n'),
    );
  });

  it('says once what is the same on several hosts', () => {
    const findings = ['ctl1', 'ctl2', 'ctl3'].map((host) =>
      finding({ host, message: `${host} is slow`, remediation: `look at ${host}` }),
    );
    const other = finding({ host: 'ctl2', message: 'ctl2 is off' });
    const text = findingsText({ findings: [...findings, other], undecided: [] }, options);
    expect(text).toContain('c.yaml:2:5: warning: ctl1 is slow\n  also:   ctl2, ctl3\n  effect');
    expect(text).toContain('ctl2 is off\n  effect');
    expect(text).toMatch(/c\.yaml: 4 warning\n$/);
  });

  it('leaves findings about no host apart', () => {
    const text = findingsText({ findings: [finding({}), finding({})], undecided: [] }, options);
    expect(text.match(/something/g)).toHaveLength(2);
  });

  it('names three of the things that a rule lacks', () => {
    const undecided = ['a', 'b', 'c', 'd', 'e'].map((what) => ({ rule: 'host.speed', missing: `speed of ${what}` }));
    const text = findingsText({ findings: [], undecided }, options);
    expect(text).toContain('not checked without speed of a; speed of b; speed of c, and 2 more: host.speed\n');
  });

  it('names what is missing once, for all rules that lack it', () => {
    const undecided = ['a', 'b'].map((rule) => ({ rule, missing: 'networks' }));
    const text = findingsText({ findings: [], undecided }, options);
    expect(text).toContain('not checked without networks: a, b\n');
    expect(text).toContain('c.yaml: no findings');
  });
});
