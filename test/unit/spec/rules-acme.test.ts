// What `check` says about tls.acme, and what twins make of it.
import { expect, it } from 'vitest';
import { specFileFindings } from '../../../src/cli/spec-files.ts';
import type { World } from '../../../src/cli/world.ts';
import { fakeClock } from '../../../src/lib/fake-clock.ts';
import { acmeVipFindings } from '../../../src/operations/check/acme-vips.ts';
import { sharedPortFindings } from '../../../src/operations/check/vip-ports.ts';
import { checkSpec, requireCluster } from '../../../src/spec/check.ts';
import { layTwinProfile } from '../../../src/spec/twin-profile.ts';
import { GOOD, expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const tls = (more = ''): string => `tls:\n  acme: { acceptTerms: true${more} }\n`;
const ON = ['', tls()] as const;
const STAGING = ', directory: "https://acme-staging-v02.api.letsencrypt.org/directory"';
const OWN = '  public: { certificate: a.crt, key: a.key }\n';

// prettier-ignore
const CASES: readonly Omit<RuleCase, 'rule'>[] = [
  { why: 'no terms', edits: [['', 'tls:\n  acme: {}\n']], line: 'acme:', says: /terms/, follow: [['acme: {}', 'acme: { acceptTerms: true }']] },
  { why: 'refused terms', edits: [ON, ['acceptTerms: true', 'acceptTerms: false']], line: 'acceptTerms', says: /terms/, follow: [['false', 'true']] },
  { why: 'no name', edits: [ON, [', name: cloud.example.org', '']], line: '10.1.0.10', says: /no DNS name/, follow: [['10.1.0.10', '10.1.0.10, name: cloud.example.org']] },
  { why: 'a private name', edits: [ON, ['cloud.example.org', 'cloud.lan']], line: 'cloud.lan', says: /not a public name/, follow: [['acceptTerms: true', 'acceptTerms: true, directory: "https://ca.lan/acme"']] },
  { why: 'an address as name', edits: [ON, ['cloud.example.org', '192.0.2.1']], line: '192.0.2.1', says: /is an address/, follow: [['192.0.2.1', 'cloud.example.org']] },
  { why: 'an own certificate too', edits: [ON, ['', OWN]], line: 'acme:', says: /both/, follow: [[OWN, '']] },
  { why: 'an unknown VIP', edits: [['', tls(', vips: [pubic]')]], line: 'pubic', says: /no VIP named/, follow: [['pubic', 'public']] },
  { why: 'the internal VIP', edits: [['', tls(', vips: [public, internal]')]], line: 'acme:', says: /only the internal CA/, follow: [[', internal]', ']']] },
  { why: 'staging', edits: [['', tls(STAGING)]], line: 'staging', says: /Nobody trusts/, follow: [[STAGING, '']] },
];

it.each(CASES)('finds $why', (each) => {
  expectFound({ rule: 'acme', ...each });
  expectMended({ rule: 'acme', ...each });
});

it.each([
  ['directory: "http://ca.example.org/acme"', /https/],
  ['directory: "https://ca.example.org/$(id)"', /https/],
  [String.raw`email: 'a\"b@example.org'`, /mail address/],
  ['vips: []', /list of VIPs|at least|empty/],
])('refuses %s', (written, says) => {
  const { findings, cluster } = checkSpec(GOOD + tls(`, ${written}`), 'a.yaml');
  expect(cluster).toBeUndefined();
  expect(findings.map(({ message, remediation }) => message + remediation).join()).toMatch(says);
});

function across(text: string): readonly string[] {
  const check = checkSpec(text, 'a.yaml');
  return [acmeVipFindings, sharedPortFindings]
    .flatMap((find) => find(requireCluster(check), check.positionOf))
    .map(({ message }) => message);
}

it('refuses a VIP that services use, and another owner of port 80', () => {
  expect(across(GOOD + tls())).toEqual([]);
  const named = GOOD.replace(
    'vips:',
    'vips:\n  identity: { network: data, address: 10.2.0.20, name: id.example.org }',
  ).replace('mode: active-active', 'vip: identity');
  expect(across(named + tls(', vips: [public, identity]'))).toEqual([expect.stringMatching(/VIP identity, and trust/)]);
  const bound = GOOD.replace('config:', 'config:\n  haproxy.cfg: { frontend web: { bind: "10.1.0.10:80" } }');
  expect(across(bound + tls())).toEqual([expect.stringMatching(/Port 80 .* tls\.acme/)]);
});

it.each([
  [undefined, /no such file; tls\.acme\.ca/],
  ['text', /not a PEM certificate/],
])('refuses a CA file with the content %s', async (content, says) => {
  const text = GOOD + tls(', ca: ca.pem');
  const files = { readIfThere: async () => content } as unknown as World['files'];
  const found = await specFileFindings(checkSpec(text, 'a.yaml'), { files, clock: fakeClock() });
  expect(found).toMatchObject([
    { message: expect.stringMatching(says) as string, at: { line: text.split('\n').length - 1 } },
  ]);
});

it.each([
  ['', 'https://acme.invalid/directory'],
  [', directory: "https://10.1.0.50/acme"', 'https://acme.invalid/directory'],
  [', directory: "https://10.1.0.11.example.org/acme"', 'https://acme.invalid/directory'],
  [', directory: "https://10.1.0.11:4444/dir"', 'https://10.1.0.11:4444/dir'],
])('gives twins no directory but one on a twin: %s', (more, directory) => {
  const cluster = requireCluster(checkSpec(GOOD + tls(more), 'a.yaml'));
  expect(layTwinProfile(cluster, {}).cluster.tls.acme?.directory).toBe(directory);
});
