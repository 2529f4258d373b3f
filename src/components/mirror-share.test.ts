// Where a pair keeps the disks of instances and the volumes, by what its spec says.
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import type { FileDesired } from '../resources/file.ts';
import { checkSpec } from '../spec/check.ts';
import { initText } from '../spec/init.ts';
import { COMPONENTS } from './registry.gen.ts';

const PRESET = initText('two-node-drbd', {});
const MOUNT = '/etc/systemd/system/var-lib-nova-instances.mount';

function filesOf(text: string, host: string): (path: string) => string | undefined {
  const { cluster } = checkSpec(text, 'cluster.yaml');
  if (cluster === undefined) throw new Error('this is no spec');
  const deployed = clusterComponents(cluster, COMPONENTS);
  const boards = new Map(cluster.hosts.map(({ name }) => [name, `board-of-${name}`]));
  const files = desiredState(cluster, deployed, { ...fakeIdentity(cluster, deployed), boards })
    .components.flatMap(({ steps }) => steps)
    .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
    .flatMap(({ kind, desired }) => (kind === 'file' ? [desired as FileDesired] : []));
  return (path) => files.flatMap((file) => (file.type === 'file' && file.path === path ? [file.content] : []))[0];
}

it('has both on the mirror, and instances run again with their disks', () => {
  const file = filesOf(PRESET, 'srv2');
  expect(file(MOUNT)).toContain('What=10.10.10.9:/instances');
  expect(file('/etc/cinder/nfs_shares')).toContain('10.10.10.9:/volumes');
  expect(file('/etc/hastack/instance-ha-agent.json')).toContain('"srv2": "nfs"');
});

it('gives the mirror to the two and to further compute hosts, not to the quorum device', () => {
  const more = '  cmp1: { roles: [compute], addresses: { management: 10.10.1.21, data: 10.10.10.21 } }\n  tie1:';
  const text = PRESET.replace('  tie1:', more);
  expect(filesOf(text, 'srv1')('/etc/exports.d/hastack.exports')).toMatch(
    /fsid=0 10.10.10.11 10.10.10.12 10.10.10.21\n$/,
  );
  expect(filesOf(text, 'cmp1')(MOUNT)).toContain('What=10.10.10.9:/instances');
});

it('ranks guests below the services on the pair, but not on further compute hosts', () => {
  const more = '  cmp1: { roles: [compute], addresses: { management: 10.10.1.21, data: 10.10.10.21 } }\n  tie1:';
  const dropIn = (host: string) =>
    filesOf(PRESET.replace('  tie1:', more), host)('/etc/systemd/system/machine.slice.d/hastack-priority.conf');
  expect(dropIn('srv1')).toContain('[Slice]\nCPUWeight=50');
  expect(dropIn('cmp1')).toBeUndefined();
});

it('raises the priority of the services that an evacuation waits for', () => {
  const file = filesOf(PRESET, 'srv1');
  const dropIn = (unit: string) => file(`/etc/systemd/system/${unit}.service.d/hastack.conf`);
  for (const unit of ['neutron-api', 'cinder-volume', 'nova-compute']) expect(dropIn(unit)).toContain('Nice=-5');
  expect(dropIn('cinder-backup')).not.toContain('Nice=');
});

it('leaves volumes where the spec puts them', () => {
  const file = filesOf(
    PRESET.replace('  drbd:\n', '  cinder: { store: nfs, server: "nas:/cinder" }\n  drbd:\n'),
    'srv1',
  );
  expect(file('/etc/cinder/nfs_shares')).toContain('nas:/cinder');
  expect(file(MOUNT)).toContain('10.10.10.9');
});

it('has no volumes without a share, and an instance waits for its server', () => {
  const file = filesOf(PRESET.replace('    share: 10.10.10.9\n', ''), 'srv1');
  expect([file(MOUNT), file('/etc/cinder/cinder.conf')]).toEqual([undefined, undefined]);
  expect(file('/etc/hastack/instance-ha-agent.json')).toContain('"disk_stores": {}');
});

it('refuses the address of a host for the share', () => {
  const { findings } = checkSpec(PRESET.replace('share: 10.10.10.9', 'share: 10.10.10.12'), 'cluster.yaml');
  expect(findings.filter(({ severity }) => severity === 'critical').map(({ message }) => message)).toEqual([
    '10.10.10.12 is the address of the NFS share of the DRBD pair and of the host srv2.',
  ]);
});
