// Each mistake in `prepare` is found once, on its line.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkSpec } from '../check.ts';

const GOOD = readFileSync('test/real/specs/bonds.yaml', 'utf8');

function problems(text: string): readonly (readonly [string, string | undefined])[] {
  const { findings } = checkSpec(text, 'cluster.yaml');
  return findings
    .filter(({ severity }) => severity !== 'info')
    .map(({ message, at }) => [message, text.split('\n')[(at.line ?? 0) - 1]]);
}

it('accepts a bond that carries everything', () => {
  expect(problems(GOOD)).toEqual([]);
});

it.each([
  ['bond0.20', 'bond0.4095', 'no valid VLAN id'],
  ['bond0.20', 'bond0.020', 'no valid VLAN id'],
  ['bond0.20', 'bond0.20.7', 'cannot configure an interface named bond0.20.7'],
  ['bond0.20', 'vlan20', 'cannot configure an interface named vlan20'],
  ['bond0.20', 'hostbr0.20', 'cannot configure an interface named hostbr0.20'],
  ['bond0.20', 'bond1.20', 'The bond bond1 is not declared'],
  ['[eno1, eno2]', '[eno1, eno1]', 'eno1 is a member of a bond already'],
  ['[eno1, eno2]', '[eno1, bond0]', 'bond0 in bond0 is not a NIC'],
  ['[eno1, eno2]', '[eno1, eno2.5]', 'eno2.5 in bond0 is not a NIC'],
  ['bonds: { ', 'bonds: { spare: { nics: [eno3] }, ', 'No network is on the bond spare'],
  ['srv2: { ', 'srv2: { bonds: { bnod0: [eno3] }, ', 'No network is on the bond bnod0'],
])('%s → %s', (from, to, message) => {
  expect(problems(GOOD.replace(from, to))).toEqual([[expect.stringContaining(message), expect.stringContaining(to)]]);
});

it.each([
  ['bond0.20', 'eno2.20', 'eno2 is a member of bond0 and also carries replication', 'nics:'],
  ['mtu: 1400', 'mtu: 9000', 'management has MTU 1500, but bond0 needs 9000', 'management:'],
])('%s → %s, which is told elsewhere', (from, to, message, line) => {
  expect(problems(GOOD.replace(from, to))).toEqual([[expect.stringContaining(message), expect.stringContaining(line)]]);
});

it('does not ignore bonds or allow a shared interface without network: true', () => {
  const { findings } = checkSpec(GOOD.replace('network: true', 'network: false'), 'cluster.yaml');
  expect(findings.filter(({ severity }) => severity === 'critical')).toMatchObject([
    { rule: 'spec.shared-interface', remediation: expect.stringContaining('prepare: { network: true }') },
    { rule: 'spec.host-links', message: 'These bonds would not be configured.' },
  ]);
});

it('still refuses two edge networks on one interface', () => {
  const text = GOOD.replace('uses:', '  campus: { cidr: 192.0.2.0/24, zone: edge, interface: bond0 }\nuses:');
  expect(problems(text).map(([message]) => message)).toContainEqual(
    expect.stringContaining('external and campus are both on bond0'),
  );
});
