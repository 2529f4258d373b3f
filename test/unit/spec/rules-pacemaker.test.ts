// Rules about fencing, instance HA and the quorum device; and what is deployed for the device of four members.
import { expect, it } from 'vitest';
import { COMPONENTS } from '../../../src/components/registry.gen.ts';
import { clusterComponents, desiredState } from '../../../src/run/desired.ts';
import { checkSpec, requireCluster, requirePlanned } from '../../../src/spec/check.ts';
import { fakeIdentity } from '../../support/fake-identity.ts';
import { CTL4, GOOD, expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const TIE1 = CTL4.replace('ctl4', 'tie1').replace('control', 'arbiter').replace('r4', 'r5').replaceAll('.14', '.15');
const ENGINE = ['  tiers:', '  engine: pacemaker\n  tiers:'] as const;
const FOUR = ['availability:', `${CTL4}\navailability:`] as const;
const TIE = ['availability:', `${TIE1}\navailability:`] as const;
const DEVICE = ['  keystone: {', '  qdevice: true\n  keystone: {'] as const;

const CASES: readonly RuleCase[] = [
  {
    rule: 'no-fencing',
    why: 'a host without a board',
    edits: [
      ['  tiers:', '  engine: pacemaker\n  tiers:'],
      [', bmc: { kind: redfish, address: 10.9.0.12 }', ''],
    ],
    line: 'ctl2:',
    says: /cannot fence ctl2/,
    follow: [['data: 10.2.0.12 }', 'data: 10.2.0.12 }, bmc: { kind: redfish, address: 10.9.0.12 }']],
  },
  {
    rule: 'no-fencing',
    why: 'instances of a host without a board',
    edits: [
      ['  keystone: {', '  instance-ha: true\n  keystone: {'],
      [
        'availability:',
        '  cmp1: { roles: [compute], domains: { rack: r1, power: a }, addresses: { management: 10.1.0.21, data: 10.2.0.21 } }\navailability:',
      ],
    ],
    line: 'cmp1:',
    says: /Instances of cmp1 are not evacuated/,
    follow: [['data: 10.2.0.21 }', 'data: 10.2.0.21 }, bmc: { kind: redfish, address: 10.9.0.21 }']],
  },
  {
    rule: 'self-fencing',
    why: 'watchdog fencing with other votes',
    edits: [
      ['  keystone: {', '  instance-ha: { fencing: watchdog }\n  keystone: {'],
      ['ctl3: { roles: [control', 'ctl3: { roles: [compute, control'],
      ['config:\n', 'config:\n  corosync.conf: { quorum: { two_node: 1 } }\n'],
    ],
    line: 'corosync.conf:',
    says: /needs a plain majority, which two_node may change/,
    follow: [['  corosync.conf: { quorum: { two_node: 1 } }\n', '']],
  },
  ...['nova', 'instance-ha'].map((service): RuleCase => ({
    rule: 'instance-ha-hosts',
    why: `a member of Pacemaker without ${service}`,
    edits: [
      ['  keystone: {', `  nova: true\n  instance-ha: true\n  keystone: {`],
      [`${service}: true`, `${service}: { hosts: [ctl1, ctl2] }`],
    ],
    line: `${service}:`,
    says: new RegExp(`needs ${service} on every member of Pacemaker; it is not on ctl3`),
    follow: [['hosts: [ctl1, ctl2]', 'hosts: [ctl1, ctl2, ctl3]']],
  })),
  {
    rule: 'instance-ha-hosts',
    why: 'compute hosts and no Nova',
    edits: [
      ['  keystone: {', '  nova: false\n  instance-ha: true\n  keystone: {'],
      ['ctl3: { roles: [control', 'ctl3: { roles: [compute, control'],
    ],
    line: 'nova:',
    says: /needs nova on every member of Pacemaker; it is not on ctl1, ctl2 and ctl3/,
    follow: [['nova: false', 'nova: { hosts: [ctl1, ctl2, ctl3] }']],
  },
  {
    rule: 'instance-ha-local-disks',
    why: 'no shared storage',
    edits: [
      ['  keystone: {', '  instance-ha: true\n  cinder: false\n  keystone: {'],
      ['ctl3: { roles: [control', 'ctl3: { roles: [compute, control'],
    ],
    line: 'instance-ha:',
    says: /local on ctl3: instance HA can restart none of their instances/,
    follow: [
      ['cinder: false', 'cinder: false\n  ceph: { devices: { empty: true } }'],
      ...['ctl1', 'ctl2', 'ctl3'].map((host) => [`${host}: { roles: [`, `${host}: { roles: [storage, `] as const),
    ],
  },
  {
    rule: 'reserve-room',
    why: 'one host for instances',
    edits: [
      ['  keystone: {', '  instance-ha: true\n  keystone: {'],
      [
        'availability:',
        '  cmp1: { roles: [compute], domains: { rack: r1, power: a }, addresses: { management: 10.1.0.21, data: 10.2.0.21 }, bmc: { kind: redfish, address: 10.9.0.21 } }\navailability:',
      ],
    ],
    line: 'instance-ha:',
    says: /nowhere else to run .* the only compute host/,
    follow: [['instance-ha: true', 'instance-ha: false']],
  },
  {
    rule: 'quorum-device',
    why: 'four members without one',
    edits: [ENGINE, FOUR],
    line: 'hosts:',
    says: /4 members .* no quorum device/,
    follow: [TIE, DEVICE],
  },
  {
    rule: 'quorum-device',
    why: 'on a member',
    edits: [ENGINE, FOUR, TIE, DEVICE, ['qdevice: true', 'qdevice: { hosts: [ctl1] }']],
    line: 'qdevice:',
    says: /on ctl1, a member/,
    follow: [['[ctl1]', '[tie1]']],
  },
  {
    rule: 'quorum-device',
    why: 'three members with one',
    edits: [ENGINE, DEVICE],
    line: 'qdevice:',
    says: /this cluster has 3/,
    follow: [['qdevice: true', 'qdevice: false']],
  },
];

it.each(CASES)('$rule: $why', (test) => {
  expectFound(test);
  expectMended(test);
});

it('every member asks the arbiter for its vote', () => {
  const text = [ENGINE, FOUR, TIE, DEVICE].reduce((spec: string, [from, to]) => spec.replace(from, to), GOOD);
  const cluster = requireCluster(checkSpec(text, 'four.yaml'));
  const deployed = clusterComponents(cluster, COMPONENTS);
  const { components } = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
  const steps = components.flatMap((component) => component.steps);
  const on = (host: string): string =>
    JSON.stringify(steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : [])));
  expect(on('tie1')).toContain('unit:corosync-qnetd');
  expect(on('ctl4')).toContain('unit:corosync-qdevice');
  expect(on('ctl4')).toContain('host: 10.2.0.15');
});

it('simulates what it refuses to deploy for the places of its services', () => {
  const places = '  instance-ha: true\n  nova: { hosts: [ctl1] }\n  galera: { hosts: [ctl3] }\n  keystone: {';
  const check = checkSpec(GOOD.replace('  keystone: {', places), 'apart.yaml');
  expect(check.findings.map(({ rule }) => rule)).toContain('spec.instance-ha-hosts');
  expect(() => requireCluster(check)).toThrow(/apart\.yaml/);
  expect(requirePlanned(check).services['nova']).toMatchObject({ hosts: ['ctl1'] });
});
