// Whatever is typed at the questions: it is taken or refused with what to write, and what was taken makes a spec that
// passes check with nothing above a note.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { cases } from '../../../test/support/cases.ts';
import { checkSpec } from '../check.ts';
import { NOTHING_GIVEN, takeAnswer } from './answers.ts';
import { KEYS } from './question.ts';
import type { Key } from './question.ts';
import { cloudText } from './text.ts';

const address = fc
  .tuple(fc.constantFrom('10.0.0.', '10.0.1.', '192.168.1.', '203.0.113.'), fc.integer({ min: 0, max: 255 }))
  .map(([network, last]) => `${network}${last}`);
const network = fc.tuple(address, fc.integer({ min: 20, max: 30 })).map(([at, prefix]) => `${at}/${prefix}`);
const range = fc.tuple(address, fc.integer({ min: 0, max: 255 })).map(([from, to]) => `${from}-${to}`);
const card = fc.constantFrom('eno1', 'eno2', 'eno1.7', 'bond0', 'enp129s0f0np0');
const word = fc.constantFrom('true', '123', '1e5', 'null', 'a', 'x-1', 'a b', "it's", '{', '#', 'é', '0x1f');
const text = fc.oneof(word, fc.string(), fc.string({ unit: 'binary' }));

/** For questions without a default. */
const REQUIRED: Readonly<Partial<Record<Key, string>>> = {
  quorumDevice: 'none',
  bmcAddresses: '10.9.9.1-2',
  nfsImages: 'nas:/images',
  nfsVolumes: 'nas:/volumes',
  mailServer: 'mail:587',
};

const typed: Readonly<Record<Key, fc.Arbitrary<string>>> = {
  servers: fc.oneof(fc.integer({ min: 0, max: 12 }).map(String), fc.constant('2'), word),
  layout: fc.constantFrom('together', 'instances-apart', 'storage-apart', 'drbd-pair', 'apart'),
  names: fc.oneof(
    fc.array(word, { maxLength: 4 }).map((names) => names.join(',')),
    word,
  ),
  network,
  addresses: fc.oneof(range, address),
  interface: fc.oneof(card, word),
  data: fc.oneof(network, fc.constant('none')),
  dataAddresses: range,
  dataInterface: fc.oneof(card, word),
  vip: address,
  internalVip: address,
  dnsName: fc.constantFrom('cloud.example.org', 'none', 'a b', '1.2', 'x', 'on.off'),
  external: fc.oneof(network, fc.constant('none')),
  externalInterface: fc.oneof(card, word),
  gateway: address,
  floating: range,
  disks: fc.constantFrom('empty', 'ssd', 'hdd', 'file', 'existing', 'nfs', 'all'),
  quorumDevice: address,
  quorumDataAddress: address,
  share: address,
  bmcAddresses: fc.oneof(range, fc.constantFrom('10.10.1.14-16', '10.10.1.9-10', '10.10.1.11-13', 'none')),
  bmcKind: fc.constantFrom('redfish', 'ipmi', 'ilo'),
  bmcUser: text,
  watchdog: fc.constantFrom('yes', 'no', 'maybe'),
  nfsImages: text.map((path) => `10.10.1.10:/${path}`),
  nfsVolumes: text.map((path) => `10.10.1.200:/${path}`),
  mail: text.map((name) => `${name}@example.org`),
  mailServer: fc.constantFrom('mail:25', '[2001:db8::1]:465', 'mail', 'mail:0'),
  mailUser: text,
  mailTls: fc.constantFrom('yes', 'no', 'maybe'),
  backups: text.map((path) => `/${path}`),
  operators: fc.constantFrom('10.10.1.250', '10.20.0.0/24, 2001:db8::/64', 'fd00::', '10.20.0.1/24', 'me'),
  project: word,
  cluster: word,
};

it('makes a sound spec of whatever was taken', async () => {
  await fc.assert(
    fc.property(fc.record(typed, { requiredKeys: [] }), (answers) => {
      let given = NOTHING_GIVEN;
      for (const key of KEYS) {
        const first = takeAnswer(key, answers[key], given);
        if ('wrong' in first) expect(Math.min(first.wrong.length, first.write.length)).toBeGreaterThan(5);
        // Who is refused takes what is shown, and that is always right.
        const usual = 'wrong' in first ? takeAnswer(key, undefined, given) : first;
        const taken = 'wrong' in usual ? takeAnswer(key, REQUIRED[key], given) : usual;
        if ('wrong' in taken) throw new Error(`${key}: ${taken.wrong}`);
        given = { ...given, [key]: taken.value };
      }
      const { findings, cluster } = checkSpec(cloudText(given), 'cluster.yaml');
      const watched = given.watchdog === 'yes';
      const fenced = watched || given.bmcKind !== '';
      const expected = [
        ...(given.external === 'none' ? ['There is no external network.'] : []),
        // Only the three controllers can fence themselves.
        ...(watched && Number(given.servers) > 3 ? [expect.stringContaining('are not evacuated')] : []),
        ...(given.disks === 'nfs' && fenced ? [expect.stringContaining('boot from a volume')] : []),
      ];
      const isTooLarge = fenced && Number(given.servers) > 103;
      const warnings = findings.filter(({ severity }) => severity !== 'info');
      expect(warnings.some(({ rule }) => rule === 'spec.capacity')).toBe(isTooLarge);
      expect(warnings.filter(({ rule }) => rule !== 'spec.capacity').map(({ message }) => message)).toEqual(expected);
      expect(cluster?.hosts[0]?.bmc?.user ?? '').toBe(given.bmcUser);
      expect(cluster?.alertReceivers?.mail?.to.join(', ') ?? 'none').toBe(given.mail);
      expect(cluster?.backups?.repository ?? 'none').toBe(given.backups);
      expect(cluster?.services['glance']?.['server'] ?? '').toBe(given.nfsImages);
    }),
    { numRuns: cases(300), seed: 20 },
  );
});
