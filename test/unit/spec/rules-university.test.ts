// What `check` says about `services.keystone.oidc`, `services.barbican`, TPMs, PCI cards and the files that they name.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { specFileFindings } from '../../../src/cli/spec-files.ts';
import { federatedId } from '../../../src/model/oidc.ts';
import { checkSpec } from '../../../src/spec/check.ts';
import { SAMPLE_LDAP } from '../../support/sample-ldap.ts';

const OIDC = { domain: 'campus', issuer: 'https://login.example.org', clientId: 'cloud', clientSecret: 'oidc.secret' };

const CARD = { id: '10de:20b5', hosts: ['cmp1'] };

function checked(services: Readonly<Record<string, unknown>>) {
  const spec = parseDocument(readFileSync('examples/five-servers.yaml', 'utf8'));
  for (const [name, value] of Object.entries(services)) spec.setIn(['services', name], value);
  const text = spec.toString();
  return { text, check: checkSpec(text, '/a.yaml') };
}

/** With the line that each one points to. */
function refusals(services: Readonly<Record<string, unknown>>): readonly string[] {
  const { text, check } = checked(services);
  const critical = check.findings.filter(({ severity }) => severity === 'critical');
  return critical.map(({ at, message }) => `${text.split('\n')[(at.line ?? 0) - 1]?.trim()} => ${message}`);
}

it('accepts a provider and Barbican', () => {
  expect(refusals({ keystone: { oidc: OIDC }, barbican: true })).toEqual([]);
});

it.each([
  [{ domain: 'Default' }, /^domain: .* own accounts/],
  [{ issuer: 'http://login.example.org' }, /^issuer: /],
  [{ issuer: 'https://a.example.org/.well-known/openid-configuration' }, /^issuer: .* discovery document/],
  [{ issuer: 'https://a.example.org/"\nListen 80' }, /^issuer: /],
  [{ clientId: 'a" ${HOME}' }, /^clientId: /],
  [{ scopes: ['a b'] }, /a b/],
  [{ credentialDays: 0 }, /^credentialDays: /],
])('refuses %j at its line', (changes, says) => {
  expect(refusals({ keystone: { oidc: { ...OIDC, ...changes } } })).toEqual([expect.stringMatching(says)]);
});

it.each([
  { rule: 'oidc', services: { keystone: { oidc: OIDC, ldap: SAMPLE_LDAP } }, says: /^oidc: .* not from both/ },
  { rule: 'oidc', services: { keystone: { oidc: OIDC }, horizon: false }, says: /^oidc: .* needs a login page/ },
  {
    rule: 'encrypted-volumes',
    services: { barbican: true, cinder: { backends: { encrypted: { deviceClass: 'ssd' } } } },
    says: /^barbican: .* both named encrypted/,
  },
  {
    rule: 'pci-cards',
    services: { nova: { pci: { gpu: { ...CARD, hosts: ['nobody'] } } } },
    says: /^- nobody => .* no compute host/,
  },
  {
    rule: 'pci-cards',
    services: { nova: { pci: { a: CARD, b: { ...CARD, hosts: [] } } } },
    says: /^id: .* the same id/,
  },
])('refuses a combination by $rule: $says', ({ rule, services, says }) => {
  expect(refusals(services)).toEqual([expect.stringMatching(says)]);
  expect(checked(services).check.findings).toContainEqual(expect.objectContaining({ rule: `spec.${rule}` }));
});

it('does not repeat a secret that stands in place of its file', async () => {
  const { check } = checked({ keystone: { oidc: { ...OIDC, clientSecret: 'hunter2' } } });
  const findings = await specFileFindings(check, fakeWorld());
  expect(findings).toMatchObject([{ message: expect.stringContaining('does not exist') }]);
  expect(JSON.stringify(findings)).not.toContain('hunter2');
});

it("quotes a name as Python's urllib.parse.quote does", () => {
  expect(federatedId("o'neil (é)*!/~a_b.c-@")).toBe('o%27neil%20%28%C3%A9%29%2A%21/~a_b.c-%40');
});
