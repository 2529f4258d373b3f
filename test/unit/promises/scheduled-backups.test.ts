// Format 1 of scheduled backups stays readable: its disks have the checksums that Ceph gave, and its control plane restores.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import { PROMISES } from '../../support/surface.ts';

const FIXTURE = join(PROMISES, 'scheduled-backups-1');
const CLUSTER = join(PROMISES, '79f3b233');
const work = mkdtempSync(join(tmpdir(), 'hastack-promises-'));
afterAll(() => rmSync(work, { recursive: true }));

function printed(program: string): string {
  const modules = ['programs', 'testing'].map((each) => join(PROMISES, '../../../src/components/backups', each));
  const env = { ...process.env, PYTHONPATH: modules.join(':') };
  return execFileSync('python3', ['-B', join(PROMISES, program), FIXTURE, work], { env, encoding: 'utf8' });
}

describe('a repository of format 1', { timeout: 120_000 }, () => {
  it('gives back a full and an incremental backup', () => {
    expect(printed('read-disks.py')).toBe(readFileSync(join(FIXTURE, 'disks.sha256'), 'utf8'));
  });

  it('gives back an instance, with what it needs in an empty cloud', () => {
    expect(JSON.parse(printed('restore-instance.py'))).toMatchObject({
      projects: [{ name: 'web, shop' }],
      flavors: [{ vcpus: 2, ram: 2048, disk: 1 }],
      images: [{ hw_machine_type: 'q35' }],
      subnets: [{ cidr: '192.168.1.0/24', gateway_ip: '192.168.1.1' }],
      'security-group-rules': [{ direction: 'ingress', protocol: 'tcp', port_range_min: 443 }],
      ports: [{ mac_address: 'fa:16:3e:5b:1c:07', fixed_ips: [{ ip_address: '192.168.1.5' }] }],
      volumes: [{ name: 'uploads', size: 1 }],
      servers: [
        {
          name: 'web',
          status: 'SHUTOFF',
          tags: ['shop'],
          metadata: { role: 'front' },
          key_name: expect.stringMatching(/^restored-/),
          block_device_mapping_v2: [{ source_type: 'image' }, { source_type: 'volume', disk_bus: 'virtio' }],
        },
      ],
      written: [/\.0\.raw$/, /\.1\.raw$/, /\.1\.diff$/].map((name) => expect.stringMatching(name)),
    });
  });

  it("gives back the operator's state", async () => {
    const repository = ['-r', join(FIXTURE, 'repository'), '-p', join(FIXTURE, 'key'), '--no-lock', '--no-cache'];
    execFileSync('restic', [...repository, 'restore', 'latest', '--tag=kind=control-plane', `--target=${work}/out`]);
    const world = fakeWorld({
      files: { ...fakeWorld().files, readIfThere: async (path) => readFileSync(path, 'utf8') },
    });
    const words = ['restore', '--only', 'state', '--from', `${work}/out`, '--state', `${work}/state`];
    const identity = ['--identity', join(CLUSTER, 'state/identity.txt')];
    const code = await runCli([...words, ...identity, join(CLUSTER, 'cluster.yaml')], world);
    expect([code, world.printed.err]).toEqual([0, '']);
    expect(readFileSync(`${work}/state/secrets.yaml`)).toEqual(readFileSync(join(CLUSTER, 'state/secrets.yaml')));
  });
});
