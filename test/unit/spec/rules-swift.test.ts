// The rule about Swift's disks: a spec that breaks it in each way.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkSpec } from '../../../src/spec/check.ts';
import { GOOD, expectFound, expectMended } from '../../support/spec-rules.ts';
import type { RuleCase } from '../../support/spec-rules.ts';

const SERVICES = 'services:\n';

function broken(why: string, swift: string, says: RegExp, follow: readonly [string, string]): RuleCase {
  const edits = [[SERVICES, `${SERVICES}  swift: ${swift}\n`]] as const;
  return { rule: 'swift-storage', why, edits, line: 'swift:', says, follow: [follow] };
}

const CASES: readonly RuleCase[] = [
  broken('no disks', 'true', /without devices/, ['swift: true', 'swift: { devices: [/dev/sdb] }']),
  broken('fewer disks than replicas', '{ devices: [/dev/sdb], replicas: 4 }', /3 disks for 4 replicas/, [
    ', replicas: 4',
    '',
  ]),
  broken('too few left', '{ devices: [/dev/sdb], drain: { ctl1: [/dev/sdb] } }', /2 disks left after draining/, [
    'devices: [/dev/sdb]',
    'devices: [/dev/sdb, /dev/sdc]',
  ]),
  broken('two hosts', '{ devices: { ctl1: [/dev/sdb, /dev/sdc], ctl2: [/dev/sdb] } }', /3 replicas on 2 hosts/, [
    'ctl2: [/dev/sdb]',
    'ctl2: [/dev/sdb], ctl3: [/dev/sdb]',
  ]),
  broken('an unknown host', '{ devices: [/dev/sdb, /dev/sdc], drain: { ctl9: [/dev/sdb] } }', /ctl9 is not a host/, [
    'ctl9',
    'ctl1',
  ]),
  broken('an unknown disk', '{ devices: [/dev/sdb, /dev/sdc], drain: { ctl1: [/dev/sdx] } }', /not among the devices/, [
    'sdx',
    'sdb',
  ]),
  broken('a disk twice', '{ devices: [/dev/sdb, /dev/sdb] }', /listed twice/, ['sdb]', 'sdc]']),
  broken('its own mount point', '{ devices: [/srv/node/a] }', /cannot hold objects/, ['/srv/node/a', '/dev/sdb']),
  broken('a disk of Ceph', '{ devices: [/dev/sdb] }\n  ceph: { devices: { empty: true } }', /Ceph may take/, [
    'empty: true',
    'empty: true, except: [/dev/sdb]',
  ]),
  {
    ...broken('another hash', '{ devices: [/dev/sdb] }', /belongs to the rings/, [
      '  swift.conf: { swift-hash: { swift_hash_path_prefix: x } }\n',
      '',
    ]),
    edits: [
      [SERVICES, `${SERVICES}  swift: { devices: [/dev/sdb] }\n`],
      ['config:\n', 'config:\n  swift.conf: { swift-hash: { swift_hash_path_prefix: x } }\n'],
    ],
    line: 'swift.conf:',
  },
  {
    ...broken('no firewall', '{ devices: [/dev/sdb] }', /authenticate nobody/, ['firewall: none\n', '']),
    edits: [[SERVICES, `firewall: none\n${SERVICES}  swift: { devices: [/dev/sdb] }\n`]],
    line: 'firewall:',
  },
];

describe.each(CASES)('$why', (test) => {
  it('is found', () => expectFound(test));
  it('goes when the remedy is followed', () => expectMended(test));
});

it('leaves Swift out until it has disks', () => {
  const services = (swift: string) =>
    checkSpec(GOOD.replace(SERVICES, `${SERVICES}  swift: ${swift}\n`), 'a.yaml').cluster?.services;
  expect(services('true')).not.toHaveProperty('swift');
  expect(services('{ devices: [/dev/sdb] }')).toHaveProperty('swift.hosts', ['ctl1', 'ctl2', 'ctl3']);
});

it.each([
  ['{ empty: true }', ['DRBD may take /dev/sdb too.']],
  ['[/dev/sdb]', ['DRBD may take /dev/sdb too.']],
  ['{ empty: true, except: [/dev/sdb] }', []],
])("compares Swift's disks with DRBD's devices: %s", (devices, messages) => {
  const text = readFileSync('examples/two-node-drbd.yaml', 'utf8')
    .replace('devices: { empty: true }', `devices: ${devices}`)
    .replace(/^services:\n/m, `${SERVICES}  swift: { devices: [/dev/sdb], replicas: 2 }\n`);
  const { findings, cluster } = checkSpec(text, 'pair.yaml');
  expect(cluster?.services).toHaveProperty('swift');
  expect(findings.map(({ message }) => message).filter((message) => message.includes('may take'))).toEqual(messages);
});
