// One line switches telemetry on, with what it stands on.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { checkSpec } from '../../../src/spec/check.ts';

const TELEMETRY = ['valkey', 'ceilometer', 'gnocchi', 'aodh'];

function checked(example: string, services: object) {
  const spec = parseDocument(readFileSync(`examples/${example}.yaml`, 'utf8'));
  for (const [name, value] of Object.entries(services)) spec.setIn(['services', name], value);
  const { cluster, findings } = checkSpec(spec.toString(), 'cluster.yaml');
  return {
    cluster,
    deployed: TELEMETRY.filter((name) => name in (cluster?.services ?? {})),
    warnings: findings.filter(({ rule }) => rule === 'spec.service-needs').map(({ message }) => message),
    critical: findings.filter(({ severity }) => severity === 'critical'),
  };
}

it.each([
  ['five-servers', { aodh: true }, TELEMETRY],
  ['five-servers', { ceilometer: true }, ['valkey', 'ceilometer', 'gnocchi']],
  ['five-servers', { aodh: true, ceilometer: false }, ['valkey', 'gnocchi', 'aodh']],
  ['three-controllers', { aodh: true }, ['valkey', 'gnocchi', 'aodh']],
  ['five-servers', {}, []],
])('%s with %j deploys %j', (example, services, deployed) => {
  expect(checked(example, services)).toMatchObject({ deployed, warnings: [], critical: [] });
});

it('leaves out what lacks its store, with a warning', () => {
  expect(checked('five-servers', { aodh: true, valkey: false })).toMatchObject({
    deployed: [],
    warnings: ['aodh needs gnocchi, which the cluster does not have.'],
    critical: [],
  });
});

it('runs one Valkey on a pair, and warns of two', () => {
  const { cluster, critical } = checked('two-node-drbd', { aodh: true });
  expect(cluster?.services['valkey']?.['hosts']).toHaveLength(1);
  expect(critical).toEqual([]);
  const hosts = cluster?.services['gnocchi']?.['hosts'];
  expect(checked('two-node-drbd', { valkey: { hosts } }).warnings).toEqual([expect.stringContaining('2 members')]);
});
