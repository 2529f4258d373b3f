// One line switches Octavia on; what it lacks is a warning at that line.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { checkSpec } from '../../../src/spec/check.ts';

function checked(example: string, services: object) {
  const spec = parseDocument(readFileSync(`examples/${example}.yaml`, 'utf8'));
  for (const [name, value] of Object.entries({ ...services, octavia: true })) spec.setIn(['services', name], value);
  const text = spec.toString();
  const { cluster, findings } = checkSpec(text, 'cluster.yaml');
  const line = text.split('\n').findIndex((each) => /^[^#]*\boctavia: true/.test(each)) + 1;
  return {
    deployed: 'octavia' in (cluster?.services ?? {}),
    atItsLine: findings.filter(({ at }) => at.line === line).map(({ rule }) => rule),
    critical: findings.filter(({ severity }) => severity === 'critical'),
  };
}

it.each(['five-servers', 'ceph', 'two-node-drbd'])('is deployed on %s', (example) => {
  expect(checked(example, {})).toEqual({ deployed: true, atItsLine: [], critical: [] });
});

it.each([
  ['five-servers', { neutron: { backend: 'ovs' } }, 'spec.octavia-provider'],
  ['three-controllers', {}, 'spec.service-needs'],
])('is left out of %s with %j', (example, services, rule) => {
  expect(checked(example, services)).toEqual({ deployed: false, atItsLine: [rule], critical: [] });
});
