// The external link of a gateway: its failover, and its health check and bridge in a network namespace.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { Host } from '../../model/cluster.ts';
import { wire } from '../../model/host-links.ts';
import { sh } from '../../remote/shell.ts';
import type { FileDesired } from '../../resources/file.ts';
import { hostContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { carrierDevices, externalLinkHealth } from '../shared/external-links.ts';
import { closedInterfaces, providerBridges } from '../shared/provider-networks.ts';
import ovnHost from './component.ts';

const cluster = cloudCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const gateway = cluster.hosts[0] as Host;
const ctx = hostContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }, gateway);

/** eno3 and br-ex exist and are down; `cable` is the far end of eno3. */
function inNamespace(script: string): readonly string[] {
  const setup = `mount -t sysfs none /sys
ip link add eno3 type veth peer name cable
ip link add br-ex type veth peer name switch
ovs() { echo br-ex; }`;
  const namespace = ['--user', '--map-root-user', '--net', '--mount'];
  const { stdout, stderr } = spawnSync('unshare', [...namespace, 'sh'], { input: `${setup}\n${script}` });
  expect(String(stderr)).toBe('');
  return String(stdout).trimEnd().split('\n');
}

it('passes the tests of the failover program', () => {
  const options = { cwd: join(import.meta.dirname, 'testing'), env: { ...process.env, PYTHONPATH: '..' } };
  const { status, stderr } = spawnSync('python3', ['-B', '-m', 'unittest', 'test_gateway_priority'], options);
  expect([status, String(stderr)]).toEqual([0, expect.stringMatching(/Ran [1-9]/)]);
});

it('is healthy only with a carrier', () => {
  const [script] = externalLinkHealth(ctx).map((check) => ('script' in check ? check.script : ''));
  const check = `(${script}); echo $?`;
  expect(inNamespace([check, 'ip link set eno3 up', check, 'ip link set cable up', check].join('\n'))).toEqual([
    expect.stringMatching(/^eno3 of ctl1 is missing or administratively down/),
    '1',
    expect.stringMatching(/^eno3 of ctl1 has no link/),
    '1',
    'up',
    '0',
  ]);
});

it('has no IPv6 unless the operator gave it an address, and needs no change without a carrier', () => {
  const links = ovnHost.steps
    .flatMap((step) => (step.on === 'each' ? step.resources(ctx) : []))
    .find(({ id }) => id === 'file:/usr/local/lib/hastack/ovs-links')?.desired as FileDesired;
  const script = links.type === 'file' ? links.content.replace('ovs-vsctl --timeout=10', 'ovs') : '';
  const run = (mode: string): string => `(${sh`set -- ${mode}; eval ${script}`}); echo ${mode} $?`;
  const disabled = 'cat /proc/sys/net/ipv6/conf/eno3/disable_ipv6 /proc/sys/net/ipv6/conf/br-ex/disable_ipv6 | xargs';
  const steps = ['ip link set eno3 up; ip link set br-ex up', run('check'), run('set'), run('check'), disabled];
  expect(inNamespace(steps.join('\n'))).toEqual(['check 1', 'set 0', 'check 0', '1 1']);
  const addressed = ['ip address add 2001:db8::1/64 dev br-ex', ...steps];
  expect(inNamespace(addressed.join('\n'))).toEqual(['check 1', 'set 0', 'check 0', '1 0']);
});

it('watches a shared NIC itself, and leaves the bridge with its address open', () => {
  const interfaces = { ...gateway.interfaces, external: 'eno1' };
  const host = { ...gateway, ...wire({ ...gateway, interfaces, networks: cluster.networks, bonds: {} }) };
  expect(providerBridges(cluster, host).map((each) => carrierDevices(host, each))).toEqual([['eno1', 'hostbr0-ovs']]);
  expect(closedInterfaces(cluster, host)).toEqual(['hostbr0-ovs', 'br-ex']);
});
