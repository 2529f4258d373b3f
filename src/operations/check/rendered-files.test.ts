// Of many hosts that are written alike some are rendered; whoever differs is never left out.
import { describe, expect, it } from 'vitest';

import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { Host } from '../../model/cluster.ts';
import { renderedFiles } from './rendered-files.ts';

const HOSTS = 40;

function compute(index: number): Host {
  const own = { data: `10.10.10.${index + 100}`, management: `10.10.1.${index + 100}` };
  const interfaces = { management: 'eno1', data: index === 31 ? 'bond7' : 'bond0', external: 'eno3' };
  const host: Host = { name: `n${index}`, roles: ['compute'], domains: {}, addresses: own, interfaces, sshAddress: '' };
  return index === 32 ? { ...host, roles: ['compute', 'storage'] } : host;
}

describe('renderedFiles', () => {
  const sample = cloudCluster();
  const { files, leftOut } = renderedFiles({
    ...sample,
    hosts: [...sample.hosts, ...Array.from({ length: HOSTS }, (_, index) => compute(index))],
    services: { ...sample.services, nova: { spare: ['n33'] } },
    overrides: { all: {}, hosts: { n34: { 'nova.conf': { DEFAULT: { debug: true } } } } },
  });
  const hosts = new Set(files.map(({ path }) => path.split('/')[0]));

  it('takes ten of those that are written alike', () => {
    expect([...hosts].filter((name) => /^n\d+$/.test(name ?? ''))).toHaveLength(14);
    expect(leftOut).toBe(HOSTS - 14);
  });

  it.each([
    ['another interface', 'n31'],
    ['another role', 'n32'],
    ['a place in the options of a service', 'n33'],
    ['options of its own', 'n34'],
  ])('takes every host with %s', (_, name) => expect(hosts).toContain(name));
});
