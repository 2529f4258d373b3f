import { expect, it } from 'vitest';
import { compareIdentity } from './bmc-identity.ts';

const OWN = '00112233-4455-6677-8899-aabbccddeeff';
const [OTHER = '', FOREIGN = '', MACHINE = ''] = ['1', '2', '3'].map((digit) => digit + OWN.slice(1));
const HOSTS = new Map([
  ['cmp1', { machineId: MACHINE.replaceAll('-', ''), uuids: [OWN], serials: ['CHASSIS7', 'NODE1'] }],
  ['cmp2', { machineId: '', uuids: [OTHER], serials: ['CHASSIS7', 'NODE2', 'To be filled by O.E.M.'] }],
]);

it.each([
  [OWN.toUpperCase(), '', 'match'],
  ['33221100-5544-7766-8899-aabbccddeeff', '', 'match'],
  [' ff ee dd cc bb aa 99 88 77 66 55 44 33 22 11 00\n', '', 'match'],
  [MACHINE, '', 'match'],
  [FOREIGN, 'node1 ', 'match'],
  [OTHER, 'CHASSIS7', 'mismatch'],
  ['', 'NODE2', 'mismatch'],
  [FOREIGN, 'NODE9', 'mismatch'],
  [FOREIGN, '', 'unknown'],
  [FOREIGN, 'CHASSIS7', 'unknown'],
  [FOREIGN, 'To be filled by O.E.M.', 'unknown'],
  ['00000000-0000-0000-0000-000000000000', 'NODE9', 'unknown'],
  ['', '', 'unknown'],
])('a BMC with UUID %j and serial number %j: %s', (uuid, serial, result) => {
  expect(compareIdentity('cmp1', { uuids: [uuid], serials: [serial] }, HOSTS).result).toBe(result);
});
