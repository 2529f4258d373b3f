// A section that the spec adds to haproxy.cfg, beside what the services of the cloud have there.
import { expect, it } from 'vitest';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { sharedPortFindings } from './vip-ports.ts';

const file = 'cluster.yaml';

it.each([
  [
    '10.10.1.10:443 ssl crt shop.pem',
    'Port 443 of the VIP public (10.10.1.10) is wanted by horizon and by `frontend shop`.',
  ],
  ['10.10.1.10:80,:5000', 'Port 5000 of the VIP public (10.10.1.10) is wanted by keystone and by `frontend shop`.'],
  ['*:8770-8780', 'Port 8774 of the VIP public'],
  ['10.10.1.10:8443', undefined],
  ['10.10.1.99:443', undefined],
])('bind %s', (bind, expected) => {
  const overrides = { all: { 'haproxy.cfg': { 'frontend shop': { bind } } }, hosts: {} };
  const paths: string[] = [];
  const found = sharedPortFindings(cloudCluster({ overrides }), (path) => {
    paths.push(path.join('.'));
    return { file };
  });
  if (expected === undefined) expect(found).toEqual([]);
  else {
    expect(found[0]?.message).toContain(expected);
    expect(paths[0]).toBe('config.haproxy.cfg.frontend shop.bind');
  }
});

it('services of a whole cloud want no port twice', () => {
  expect(sharedPortFindings(cloudCluster(), () => ({ file }))).toEqual([]);
});
