// What `check` says about the desktop portal and about desktops.
import { describe, expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';
import { checkCloud, parseCloudFile } from '../../../src/spec/cloud/check.ts';
import { expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';
import { GOOD } from '../../support/spec-rules.ts';

const COMPUTE = ['roles: [control, network]', 'roles: [control, network, compute]'] as const;
const VIP = ['vips:\n', 'vips:\n  desk: { network: management, address: 10.1.0.9 }\n'] as const;
const service = (text: string) => ['services:\n', `services:\n  ${text}\n`] as const;

const CASES: readonly RuleCase[] = [
  {
    rule: 'desktops',
    why: 'no VIP',
    edits: [COMPUTE, service('desktops: true')],
    line: 'desktops',
    says: /has no VIP/,
    follow: [VIP, ['desktops: true', 'desktops: { vip: desk }']],
  },
  {
    rule: 'desktops',
    why: 'the VIP of the APIs',
    edits: [COMPUTE, service('desktops: { vip: public }')],
    line: 'vip: public',
    says: /also serves the APIs/,
    follow: [VIP, ['vip: public', 'vip: desk']],
  },
  {
    rule: 'desktops',
    why: 'the VIP of another service',
    edits: [COMPUTE, VIP, service('desktops: { vip: desk }\n  horizon: { vip: desk }')],
    line: 'desktops',
    says: /also serves horizon/,
    follow: [['  horizon: { vip: desk }\n', '']],
  },
  {
    rule: 'desktops',
    why: 'no Nova',
    edits: [VIP, service('desktops: { vip: desk }')],
    line: 'desktops',
    says: /needs nova/,
    follow: [['  desktops: { vip: desk }\n', '']],
  },
  {
    rule: 'desktops',
    why: 'PROXY headers from everywhere',
    edits: [COMPUTE, VIP, service('desktops: { vip: desk, proxyFrom: [0.0.0.0/0] }')],
    line: 'proxyFrom',
    says: /every client/,
    follow: [['0.0.0.0/0', '192.0.2.8/32']],
  },
  {
    rule: 'not-deployable',
    why: 'the former name',
    edits: [COMPUTE, VIP, service('vdi-edge: { vip: desk }')],
    line: 'vdi-edge',
    says: /desktops replaces it/,
    follow: [['vdi-edge', 'desktops']],
  },
];

describe.each(CASES)('$why', (test) => {
  it('is found', () => expectFound(test));
  it('is mended as advised', () => expectMended(test));
});

it.each([
  ['', ['public', 'desk']],
  ['public: { certificate: a.crt, key: a.key }, ', ['desk']],
])('ACME covers the edge by default, beside tls: { %s}', (own, vips) => {
  const text = `${GOOD.replace(...VIP).replace(...service('desktops: { vip: desk }'))}tls: { ${own}acme: { acceptTerms: true } }\n`;
  expect(checkSpec(text, 'cluster.yaml').cluster?.tls.acme?.vips).toEqual(vips);
});

describe('a desktop', () => {
  const said = (desktop: string, services: Readonly<Record<string, Record<string, unknown>>>): readonly string[] => {
    const text = `projects: { p: { instances: { d: { image: i, flavor: f, networks: [n], desktop: ${desktop} } } } }`;
    const file = parseCloudFile(text, 'cloud.yaml').file ?? expect.unreachable(text);
    const cluster = checkSpec(GOOD, 'cluster.yaml').cluster ?? expect.unreachable();
    return checkCloud([file], { ...cluster, services }).map(({ severity, message }) => `${severity}: ${message}`);
  };

  it('needs a portal', () => {
    expect(said('true', {})).toEqual([expect.stringMatching(/^warning: .* no desktop portal/)]);
    expect([...said('false', {}), ...said('{ stopAfter: 1min }', { desktops: {} })]).toEqual([]);
  });

  it('is not stopped within a minute', () => {
    expect(said('{ stopAfter: 30s }', { desktops: {} })).toEqual(['critical: stopAfter is less than a minute.']);
  });
});
