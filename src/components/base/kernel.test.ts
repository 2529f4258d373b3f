// Kernel settings that follow from what runs on a host.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { hostContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { kernelSettings } from './kernel.ts';

it('keeps ports of services from outgoing connections, where they run', () => {
  const cluster = cloudCluster();
  const deployed = clusterComponents(cluster, COMPONENTS);
  const input = { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
  const reservedOn = (role: string): string => {
    const host = cluster.hosts.find(({ roles }) => roles.some((each) => each === role));
    if (host === undefined) throw new Error(`nobody has the role ${role}`);
    return /ip_local_reserved_ports = (\S+)/.exec(JSON.stringify(kernelSettings(hostContext(input, host))))?.[1] ?? '';
  };
  // Where QEMU waits for an instance that moves.
  expect(reservedOn('compute')).toContain('49152-49215');
  expect(reservedOn('control')).not.toContain('49152');
});

it.each([
  ['backend: ovs, dvr: true', ['cmp1', 'cmp2']],
  ['backend: ovs', []],
  ['dvr: true', []],
])('with neutron: { %s }, new namespaces send no ICMP redirects on %j', (neutron, expected) => {
  const text = readFileSync('campaigns/own-kernels.yaml', 'utf8').replace('backend: ovs, dvr: true', neutron);
  const cluster = requireCluster(checkSpec(text, 'cluster.yaml'));
  const deployed = clusterComponents(cluster, COMPONENTS);
  const input = { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
  const withoutRedirects = cluster.hosts.filter((host) => {
    const settings = JSON.stringify(kernelSettings(hostContext(input, host)));
    return ['all', 'default'].every((scope) => settings.includes(`net.ipv4.conf.${scope}.send_redirects = 0`));
  });
  expect(withoutRedirects.map(({ name }) => name)).toEqual(expected);
});
