import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';

const GOOD = readFileSync(new URL('../../real/specs/amphora.yaml', import.meta.url), 'utf8');

function found(before: string, after: string) {
  const text = GOOD.replace(before, after);
  const critical = checkSpec(text, 'cluster.yaml').findings.filter(({ severity }) => severity === 'critical');
  return critical.map(({ at, message }) => ({ line: text.split('\n')[(at.line ?? 0) - 1]?.trim(), message }));
}

const withCidr = (cidr: string) => `\n    amphora:\n      cidr: ${cidr}`;

it('accepts the default network and one of its own, and brings etcd', () => {
  expect(found('', '')).toEqual([]);
  expect(found(' { amphora: true }', withCidr('10.82.0.0/27'))).toEqual([]);
  const hasEtcd = (text: string) => 'etcd' in (checkSpec(text, 'cluster.yaml').cluster?.services ?? {});
  expect([hasEtcd(GOOD), hasEtcd(GOOD.replace('amphora: true', 'amphora: false'))]).toEqual([true, false]);
});

it.each([
  ['10.81.0.0/16', 'and management (10.81.1.0/24) overlap'],
  ['203.0.113.128/25', 'and external (203.0.113.0/24) overlap'],
  ['10.82.0.0/28', 'must be IPv4 and /27 or larger'],
  ['fd00::/16', 'must be IPv4'],
])('names the line of the management network %s', (cidr, says) => {
  expect(found(' { amphora: true }', withCidr(cidr))).toEqual([
    { line: `cidr: ${cidr}`, message: expect.stringContaining(says) as string },
  ]);
});

it.each([
  ['services:', 'dns: [172.29.240.53]\nservices:', 'the DNS server (172.29.240.53) overlap'],
  ['services:', 'operators: [172.16.0.0/12]\nservices:', 'operators (172.16.0.0/12) overlap'],
  ['heat: false', 'etcd: false', 'Amphorae need etcd'],
  ['[control, network]', '[control]', 'Octavia runs on ctl1, where no Open vSwitch'],
])('refuses amphorae when %j becomes %j', (before, after, says) => {
  expect(found(before, after)).toContainEqual({
    line: 'octavia: { amphora: true }',
    message: expect.stringContaining(says) as string,
  });
});

it('is the only provider with ML2/OVS', () => {
  const { cluster } = checkSpec(GOOD.replace('heat: false', 'neutron: { backend: ovs }'), 'cluster.yaml');
  expect(cluster?.services).toHaveProperty('octavia');
});

it('puts etcd on one of two controllers', () => {
  const { cluster } = checkSpec(GOOD.replace('[compute]', '[control, compute]'), 'cluster.yaml');
  expect(cluster?.services['etcd']?.['hosts']).toEqual(['ctl1']);
});
