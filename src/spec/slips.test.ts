// Slips of people who write a spec by hand, and copy it from somewhere: each is told what to type.
import { expect, it } from 'vitest';
import { parseSpec } from './parse.ts';
import { HEAD, add, change, expectFinding } from './testing/bad-spec.ts';
import type { Case } from './testing/bad-spec.ts';

const CASES: readonly Case[] = [
  {
    why: 'tabs in many lines',
    text: HEAD.replaceAll('    ', '\t'),
    at: '6:1',
    rule: 'spec.yaml',
    says: 'begins with a tab, and so does 1 other line',
    write: 'expand --initial',
  },
  {
    why: 'a section without its colon',
    text: change('hosts:', 'hosts'),
    at: '4:1',
    rule: 'spec.yaml',
    says: 'There is no colon after hosts.',
    write: 'Write "hosts:".',
  },
  {
    why: 'a key without its colon',
    text: change('roles: [control]', 'roles [control]'),
    at: '6:5',
    rule: 'spec.yaml',
    says: 'There is no colon after roles.',
    write: 'Write "roles: [control]".',
  },
  {
    why: '= instead of a colon',
    text: change('cluster: campus', 'cluster = campus'),
    at: '1:1',
    rule: 'spec.yaml',
    says: 'There is no colon after cluster.',
    write: 'Write "cluster: campus".',
  },
  {
    why: 'no colon between braces',
    text: change('interface: eno1', 'interface eno1'),
    at: '3:36',
    rule: 'spec.yaml',
    says: 'There is no colon after interface.',
    write: 'Write "interface: eno1".',
  },
  {
    why: 'a host one space too far left',
    text: add('').replace(/\n$/, ' ctl2:\n    roles: [control]\n'),
    at: '8:2',
    rule: 'spec.yaml',
    says: 'There is 1 space before ctl2, and 2 before ctl1',
    write: 'Write 2 spaces before ctl2.',
  },
  {
    why: 'a key further right than its neighbour',
    text: HEAD.replace('networks:', '  release: epoxy\nnetworks:'),
    at: '2:3',
    rule: 'spec.yaml',
    says: 'release begins further right than cluster above it',
    write: 'in the same column',
  },
  {
    why: 'a dash that the others have not',
    text: add('').replace(/\n$/, '  - ctl2:\n      roles: [control]\n'),
    at: '8:3',
    rule: 'spec.yaml',
    says: 'There is a - before ctl2, and none before ctl1',
    write: 'without it',
  },
  {
    why: 'keys beside the one that they belong below',
    text: change('addresses: { management: 10.1.0.11 }', 'addresses:\n    management: 10.1.0.11'),
    at: '8:5',
    rule: 'spec.yaml',
    says: 'management stands beside addresses, and not below it.',
    write: '2 spaces further right than addresses',
  },
  {
    why: 'a host within another',
    text: add('    ctl2:\n      roles: [control]\n      addresses: { management: 10.1.0.12 }'),
    at: '8:5',
    rule: 'spec.yaml',
    says: 'ctl2 stands below ctl1, and not beside it.',
    write: 'in the same column as ctl1',
  },
  {
    why: 'a course within another',
    text: add('cloud: { courses: { a: { students: 2, until: 2099-07-31, b: { students: 3, until: 2099-07-31 } } } }'),
    at: '8:58',
    rule: 'spec.yaml',
    says: 'b stands below a, and not beside it.',
    write: 'in the same column as a',
  },
  {
    why: 'an unknown key that holds keys of a course',
    text: add('cloud: { courses: { a: { students: 2, until: 2099-07-31, each: { quota: { instances: 1 } } } } }'),
    at: '8:58',
    rule: 'spec.unknown-key',
    says: 'no key "each" in cloud.courses.a',
    write: 'students, until',
  },
  {
    why: 'a section among the hosts',
    text: add('  services:\n    heat: true'),
    at: '8:3',
    rule: 'spec.yaml',
    says: 'services stands below hosts, and not beside it.',
    write: 'in the first column',
  },
  {
    why: 'a key that belongs further down',
    text: add('gateway: 10.1.0.1'),
    at: '8:1',
    rule: 'spec.unknown-key',
    says: 'no key "gateway" at the top',
    write: 'networks: { NAME: { gateway: ... } }',
  },
  {
    why: 'a key that belongs at the top',
    text: change('    roles', '    ntp: [a.example.org]\n    roles'),
    at: '6:5',
    rule: 'spec.unknown-key',
    says: 'no key "ntp" in hosts.ctl1',
    write: 'It belongs at the top',
  },
  {
    why: 'a VLAN as a key',
    text: change('interface: eno1', 'interface: eno1, vlan: 20'),
    at: '3:53',
    rule: 'spec.unknown-key',
    says: 'no key "vlan"',
    write: 'interface: eno1.20',
  },
  {
    why: 'a VLAN without its number',
    text: change('eno1', 'eno1.'),
    at: '3:47',
    rule: 'spec.value',
    says: '"eno1." is not the name of a network interface',
    write: 'the number of the VLAN after the dot',
  },
  {
    why: 'a comment without a space',
    text: change('interface: eno1 }', 'interface: eno1#old }'),
    at: '3:47',
    rule: 'spec.value',
    says: '"eno1#old" is not the name',
    write: 'eno1 #old',
  },
  {
    why: 'an address with the size of its network',
    text: change('10.1.0.11', '10.1.0.11/24'),
    at: '7:30',
    rule: 'spec.value',
    says: 'is not an IP address',
    write: 'Write 10.1.0.11.',
  },
  {
    why: 'a netmask',
    text: change('10.1.0.0/24', '10.1.0.0/255.255.255.0'),
    at: '3:23',
    rule: 'spec.value',
    says: 'is not a network',
    write: 'Write 10.1.0.0/24.',
  },
  {
    why: 'a range as it is spoken',
    text: change('interface: eno1', 'interface: eno1, floating: 10.1.0.8-9'),
    at: '3:63',
    rule: 'spec.value',
    says: 'is not a range',
    write: 'Write 10.1.0.8-10.1.0.9.',
  },
  {
    why: 'a range with the dash of a word processor',
    text: change('interface: eno1', 'interface: eno1, floating: 10.1.0.8\u201310.1.0.9'),
    at: '3:63',
    rule: 'spec.value',
    says: 'is not a range',
    write: 'Write 10.1.0.8-10.1.0.9.',
  },
  {
    why: 'roles without brackets',
    text: change('[control]', 'control, network'),
    at: '6:12',
    rule: 'spec.type',
    says: 'expected a list of roles',
    write: 'Write [control, network].',
  },
  {
    why: 'roles without commas',
    text: change('[control]', '[control network]'),
    at: '6:13',
    rule: 'spec.value',
    says: 'is not one of',
    write: 'Write control, network.',
  },
  {
    why: 'a service that is switched on with a word',
    text: add('services: { heat: yes }'),
    at: '8:19',
    rule: 'spec.type',
    says: 'services.heat',
    write: 'Write true.',
  },
  {
    why: 'a DNS name with umlauts',
    text: add('vips: { public: { network: management, address: 10.1.0.10, name: k\u00f6ln.example } }'),
    at: '8:66',
    rule: 'spec.value',
    says: 'is not a DNS name',
    write: 'Write xn--kln-sna.example.',
  },
  {
    why: 'a disk by its short name',
    text: add('services: { ceph: { devices: sdb } }'),
    at: '8:30',
    rule: 'spec.type',
    says: 'expected a list of absolute paths, or a rule',
    write: 'Write [/dev/sdb]',
  },
];

it.each(CASES)('$why', expectFinding);

it('tells one slip of the indentation once', () => {
  const flat = 'cluster: campus\nnetworks:\nmanagement: { cidr: 10.1.0.0/24 }\ndata: { cidr: 10.2.0.0/24 }\n';
  expect(parseSpec(flat, 'a.yaml').findings.map(({ message }) => message)).toEqual([
    'management and data stand beside networks, and not below it.',
    'The spec has no "hosts".',
  ]);
});

it.each(['!Zebra more', '!Zebra!x more', '!!Zebra x', '!Zebra!', '*Zebra', '|Zebra', '>Zebra x', '"\\UZebra123"'])(
  'the password %s is not shown',
  (password) => {
    const text = `${HEAD}config:\n  nova.conf:\n    neutron:\n      password: ${password}\n`;
    const { findings } = parseSpec(text, 'cluster.yaml');
    expect(findings.find(({ rule }) => rule === 'spec.yaml')?.remediation).toContain('quote');
    expect(JSON.stringify(findings)).not.toContain('Zebra');
  },
);
