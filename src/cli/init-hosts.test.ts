// What servers have said reaches the spec. How they are asked is tested in facts/seen-server.test.ts.
import { expect, it, vi } from 'vitest';
import type { SeenServersInput } from '../operations/init/seen-servers.ts';
import { uplinksOf } from '../model/host-links.ts';
import { checkSpec, requireCluster } from '../spec/check.ts';
import type { SeenServer } from '../spec/wizard/seen-servers.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

vi.mock('../operations/init/seen-servers.ts', () => ({
  seenServersFlow: async ({ addresses }: SeenServersInput): Promise<readonly SeenServer[]> =>
    addresses.map((address, index) => ({
      name: `node${index}`,
      address,
      routed: 'enp1s0',
      cards: [{ name: 'enp1s0', up: true, addresses: [`192.168.7.${20 + index}/24`] }],
      emptyDisks: 0,
      memoryGiB: index === 0 ? 256 : 64,
      board: false,
    })),
}));

it('writes the servers as they are, and lets a flag say otherwise', async () => {
  const world = fakeWorld();
  const servers = 'debian@127.0.0.1,127.0.0.2,127.0.0.3,127.0.0.4';
  expect(await runCli(['init', '--from-hosts', servers, '--disks', 'ssd'], world), world.printed.err).toBe(0);
  const text = world.disk.get('cluster.yaml') ?? '';
  expect(text).toContain('prepare: { network: true }');
  const { hosts, ssh } = requireCluster(checkSpec(text, 'cluster.yaml'));
  expect(hosts.map((host) => `${host.name} ${host.sshAddress} ${uplinksOf(host)['management']}`)).toEqual(
    [0, 1, 2, 3].map((index) => `node${index} 192.168.7.2${index} enp1s0`),
  );
  expect(ssh.user).toBe('debian');
  expect(text).toMatch(/^ +ceph: .*rotational: false/m);
  expect(world.printed.out).toContain('node0 would be a controller with 256 GiB, node3 a compute host with 64');
});

it('does not mistake what it found for a flag without effect', async () => {
  const world = fakeWorld();
  expect(await runCli(['init', '--from-hosts', '127.0.0.1'], world), world.printed.err).toBe(0);
});
