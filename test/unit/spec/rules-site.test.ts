// Rules about what a site probably expects and would not get: traffic on its networks, protections, LDAP.
import { expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';
import { SAMPLE_LDAP } from '../../support/sample-ldap.ts';
import { GOOD, expectFound, expectMended, lineOf } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const COMPUTE = ['roles: [control, network]', 'roles: [control, network, compute]'] as const;
const STORAGE: RuleCase['edits'] = [
  ['vips:', '  storage: { cidr: 10.3.0.0/24, interface: eno4 }\nvips:'],
  ...[11, 12, 13].map((end) => [`10.2.0.${end}`, `10.2.0.${end}, storage: 10.3.0.${end}`] as const),
];

const CASES: readonly RuleCase[] = [
  {
    rule: 'impossible-address',
    why: 'a placeholder for a BMC',
    edits: [['10.9.0.12', '0.0.0.0']],
    line: 'ctl2:',
    says: /0\.0\.0\.0 of the BMC of ctl2 is the unspecified address/,
    follow: [['0.0.0.0', '10.9.0.12']],
  },
  {
    rule: 'impossible-interface',
    why: 'lo as the external interface',
    edits: [['interface: eno3', 'interface: lo']],
    line: 'external:',
    says: /external is on lo, which is the loopback interface/,
    follow: [['interface: lo', 'interface: eno3']],
  },
  {
    rule: 'host-links',
    why: 'a bond without members',
    edits: [
      ['interface: eno2', 'interface: bond0.20'],
      ['', 'prepare: { network: true }\n'],
    ],
    line: 'bond0.20',
    says: /bond0 is not declared/,
    follow: [['network: true', 'network: true, bonds: { bond0: { nics: [eno2, eno4] } }']],
  },
  {
    rule: 'idle-network',
    why: 'named after a use',
    edits: STORAGE,
    line: 'storage: { cidr',
    says: /storage traffic uses data/,
    follow: [['', 'uses: { storage: storage }\n']],
  },
  {
    rule: 'no-external-network',
    why: 'one NIC',
    edits: [COMPUTE, [lineOf('external'), '']],
    line: 'networks:',
    says: /no external network/,
    follow: [['vips:', `${lineOf('external')}\nvips:`]],
  },
  {
    rule: 'protection-off',
    why: 'instance HA',
    edits: [COMPUTE],
    line: 'services:',
    says: /Instance HA is off/,
    follow: [['services:', 'services:\n  instance-ha: false']],
  },
  {
    rule: 'protection-off',
    why: 'alerting',
    edits: [],
    line: 'services:',
    says: /Alerting is off/,
    follow: [
      ['services:', 'services:\n  monitoring: { mail: { to: [ops@example.org], server: "mail.example.org:587" } }'],
    ],
  },
  {
    rule: 'missing-service',
    why: 'no database',
    edits: [['services:', 'services:\n  galera: false']],
    line: 'galera: false',
    says: /^galera is off, but keystone needs it/,
    follow: [['  galera: false\n', '']],
  },
  {
    rule: 'service-needs',
    why: 'Gnocchi without its store',
    edits: [['services:', 'services:\n  gnocchi: true\n  valkey: false']],
    line: 'gnocchi: true',
    says: /^gnocchi needs valkey/,
    follow: [['  valkey: false\n', '']],
  },
  {
    rule: 'octavia-provider',
    why: 'ML2/OVS',
    edits: [COMPUTE, ['services:', 'services:\n  neutron: { backend: ovs }\n  octavia: true']],
    line: 'octavia: true',
    says: /OVN provider does not work/,
    follow: [['octavia: true', 'octavia: false']],
  },
  {
    rule: 'amphora',
    why: 'a management network that is too small',
    edits: [COMPUTE, ['services:', 'services:\n  octavia: { amphora: { cidr: 10.82.0.0/28 } }']],
    line: 'cidr: 10.82.0.0/28',
    says: /27 or larger/,
    follow: [['10.82.0.0/28', '10.82.0.0/20']],
  },
  {
    rule: 'two-databases',
    why: 'beside Galera',
    edits: [['services:', 'services:\n  mariadb: true']],
    line: 'mariadb: true',
    says: /both on/,
    follow: [['  mariadb: true\n', '']],
  },
  {
    rule: 'option-without-effect',
    why: 'an NFS server without its store',
    edits: [COMPUTE, ['services:', 'services:\n  cinder: { server: "10.2.0.50:/cinder" }']],
    line: 'cinder:',
    says: /^services.cinder.server has no effect: the store of cinder is lvm/,
    follow: [['{ server:', '{ store: nfs, server:']],
  },
  {
    rule: 'identity-driver',
    why: 'LDAP',
    edits: [['token: { expiration: 7200 }', 'identity: { driver: ldap }']],
    line: 'driver: ldap',
    says: /service accounts in LDAP/,
    follow: [['driver: ldap', 'driver: sql']],
  },
  {
    rule: 'ldap',
    why: 'the directory in the domain of admin',
    edits: [['mode: active-active', `ldap: ${JSON.stringify({ ...SAMPLE_LDAP, domain: 'Default' })}`]],
    line: 'ldap:',
    says: /own accounts/,
    follow: [['"Default"', 'campus']],
  },
];

it.each(CASES)('$rule: $why', (each) => {
  expectFound(each);
  expectMended(each);
});

it.each([
  ['an NFS server', 'services:', 'services:\n  glance: { store: nfs, server: "10.3.0.50:/glance" }'],
  ['a BMC', '10.9.0.11', '10.3.0.111'],
  ['an override', 'config:', 'config:\n  nova.conf: { libvirt: { live_migration_inbound_addr: 10.3.0.11 } }'],
])('a network with the address of %s is in use', (_what, from, to) => {
  const text = STORAGE.reduce((all, edit) => all.replace(...edit), GOOD.replace(from, to));
  const { findings, undecided } = checkSpec(text, 'a.yaml');
  expect([...findings, ...undecided].map(({ rule }) => rule)).not.toContain('spec.idle-network');
});

it.each([
  ['SAML', GOOD.replace('mode: active-active', 'saml: {}'), /SAML is not supported/],
  ['LDAP in the wrong place', `${GOOD}ldap: {}`, /services\.keystone/],
  ['a domain file', GOOD.replace('keystone.conf', 'keystone.campus.conf'), /under services\.keystone\.ldap/],
  ['ACME', `${GOOD}tls: { public: { acme: true } }`, /ACME.* tls: { acme:/],
  ['DNS-01', `${GOOD}tls: { acme: { acceptTerms: true, dns: route53 } }`, /not DNS-01/],
  ['GPUs', GOOD.replace('ctl1: {', 'ctl1: { gpus: 2,'), /GPUs .* under services\.nova\.pci/],
  ['instances on NFS', GOOD.replace('services:', 'services:\n  nova: { server: "a:/b" }'), /Put volumes on NFS/],
  ['deep nesting', `a: ${'['.repeat(20_000)}`, /nested too deeply/],
  ['a large file', `${GOOD}#${'x'.repeat(4 * 1024 * 1024)}`, /4 MiB.*cloud\.files/],
])('names the limit for %s', (_what, text, says) => {
  const found = checkSpec(text, 'a.yaml').findings.filter(({ severity }) => severity !== 'info');
  expect(found.map(({ message, remediation }) => `${message} ${remediation}`)).toEqual([expect.stringMatching(says)]);
});
