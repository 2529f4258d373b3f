// What twins are given for a cloud that needs the kernel: one of their own, an NFS server, a volume group.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import { nfsServer } from '../../src/lab/nfs-server.ts';
import { vantageAddress } from '../../src/lab/topology.ts';
import { volumeGroupFiles } from '../../src/lab/volume-group.ts';
import { clusterComponents, ownKernelHosts } from '../../src/run/desired.ts';
import { checkSpec, requireCluster } from '../../src/spec/check.ts';
import { layTwinProfile } from '../../src/spec/twin-profile.ts';

const TEXT = readFileSync('campaigns/own-kernels.yaml', 'utf8');
const PLAIN = TEXT.replace(/^ {2}cinder:.*\n/m, '').replace(/store: nfs, server: "[^"]*"/, 'store: file');

function twins(text: string) {
  const real = requireCluster(checkSpec(text, 'cluster.yaml'));
  const { cluster } = layTwinProfile(real, { nfsServer: nfsServer(real)?.sshAddress });
  return { cluster, ownKernel: ownKernelHosts(cluster, clusterComponents(cluster, COMPONENTS)) };
}

describe('twins with a kernel of their own', () => {
  it.each([
    ['LVM, and who attaches its volumes', TEXT.replace(', dvr: true', ''), ['cmp1', 'cmp2', 'sto1']],
    ['images on NFS', TEXT.replace(/^ {2}cinder:.*\n/m, '').replace(', dvr: true', ''), ['sto1']],
    ['routers of the agents on compute hosts', PLAIN, ['cmp1', 'cmp2']],
    ['a datapath in the kernel', PLAIN.replace('backend: ovs, dvr: true', 'datapath: system'), ['cmp1', 'cmp2']],
    ['nothing else', PLAIN.replace(', dvr: true', ''), []],
  ])('are for %s', (_name, text, hosts) => expect(twins(text).ownKernel).toEqual(hosts));
});

describe('the NFS server of the lab', () => {
  it('takes the place of the one in the spec, at an address that nobody has', () => {
    const { cluster } = twins(TEXT);
    expect([vantageAddress(cluster, 'data'), nfsServer(cluster)?.addresses]).toEqual([
      '10.10.10.254',
      { data: '10.10.10.253' },
    ]);
    expect(cluster.services['glance']?.['server']).toBe('10.10.10.253:/glance');
    expect(cluster.twinProfile).toContainEqual(
      expect.objectContaining({ option: 'services.glance.server', real: 'nas.example.org:/images' }),
    );
  });

  it('leaves its name to a host of the spec', () => {
    expect(nfsServer(twins(TEXT.replaceAll('db1', 'nfs')).cluster)?.name).toBe('nfs0');
  });

  it('is not made for the share of a mirror', () => {
    expect(nfsServer(twins(readFileSync('examples/two-node-drbd.yaml', 'utf8')).cluster)).toBeUndefined();
  });
});

it("makes a volume group on Cinder's hosts only", () => {
  const { cluster } = twins(TEXT);
  expect(cluster.hosts.filter((host) => volumeGroupFiles(cluster, host).length > 0)).toMatchObject([{ name: 'sto1' }]);
});
