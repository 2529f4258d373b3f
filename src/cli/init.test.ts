// hastack init without a terminal: what it writes passes `check` as it is and comes to a whole cloud, and a wrong flag is
// named. The dialogue is in test/unit/main.test.ts, on a terminal.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import { checkSpec, requireCluster } from '../spec/check.ts';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

const folder = mkdtempSync(join(tmpdir(), 'hastack-init-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function hastack(...words: readonly string[]) {
  const world = fakeWorld();
  const code = await runCli(words, world);
  return { code, ...world.printed, disk: world.disk };
}

describe.each([
  ['1', []],
  ['2', []],
  ['3', []],
  ['3', ['--data', '10.10.10.0/24', '--external', 'none', '--disks', 'file']],
  ['3', ['--external-interface', 'eno1']],
  ['4', []],
  ['8', ['--layout', 'instances-apart', '--external-interface', 'eno1', '--data', '10.10.10.0/24']],
  ['8', ['--layout', 'instances-apart']],
  ['8', ['--layout', 'together']],
  ['8', ['--layout', 'storage-apart']],
])('init --servers %s %j', (servers, more) => {
  it('ends in a cloud that check has nothing against', async () => {
    const { code, out, disk } = await hastack('init', '--servers', servers, ...more);
    expect([code, out]).toEqual([0, expect.stringMatching(/^wrote cluster\.yaml \(\d .*(server|controller)/)]);
    const text = disk.get('cluster.yaml') ?? '';
    const file = join(folder, 'cluster.yaml');
    writeFileSync(file, text);
    const check = await hastack('check', '--strict', '--json', file);
    const { findings } = JSON.parse(check.out) as { findings: readonly { severity: string; message: string }[] };
    const expected = more.join(' ').includes('--external none') ? [{ rule: 'spec.no-external-network' }] : [];
    expect(findings.filter(({ severity }) => severity !== 'info')).toMatchObject(expected);

    const cluster = requireCluster(checkSpec(text, file));
    for (const service of ['nova', 'neutron', 'glance', 'cinder', 'horizon'])
      expect(cluster.services).toHaveProperty(service);
    const deployed = clusterComponents(cluster, COMPONENTS);
    expect(desiredState(cluster, deployed, fakeIdentity(cluster, deployed)).components.length).toBeGreaterThan(20);
  });
});

async function starterCloud(words: string) {
  return checkSpec((await hastack('init', '-o', '-', ...words.split(' '))).out, 'cluster.yaml').cloud;
}

describe('the starter cloud', () => {
  it("routes a first project to the public network, avoids the site's addresses and downloads nothing", async () => {
    const cloud = await starterCloud('--network 192.168.100.0/24');
    expect(cloud).toHaveProperty('projects.demo.routers.gate.external', 'public');
    expect(cloud).toHaveProperty('projects.demo.networks.lan.cidr', '172.20.100.0/24');
    expect(cloud).toHaveProperty(['flavors', 'm1.small', 'disk'], 20);
    expect(cloud).not.toHaveProperty('images');
  });

  it('takes no address from a tiny floating range', async () => {
    expect((await starterCloud('--floating 10.10.1.50-51'))?.projects?.['demo']).not.toHaveProperty('routers');
  });

  it('boots instances from volumes on a NAS', async () => {
    const cloud = await starterCloud('--disks nfs --nfs-images 10.10.1.50:/a --nfs-volumes 10.10.1.50:/b');
    expect(cloud?.flavors?.['m1.small']).not.toHaveProperty('disk');
  });
});

describe('init', () => {
  it('ends with what is off, on standard error if it prints the spec', async () => {
    const list = /^still off:\n {2}Instance HA is off[^]*Alerting is off[^]*Backups are off/m;
    expect((await hastack('init')).out).toMatch(list);
    expect((await hastack('init', '-o', '-')).err).toMatch(list);
  });

  it.each([
    ['/mnt/my nas/#1', ['key']],
    ['rest:https://vault.example.org/a', ['key', 'credentials']],
    ['s3:https://s3.example.org/a', ['key', 'credentials']],
    ['sftp:u@vault.example.org:/a', ['key', 'identity', 'knownHosts']],
  ])('turns on backups to %s, and names the files that they need', async (repository, keys) => {
    const { out, disk } = await hastack('init', '--backups', repository, '-o', 'site.yaml');
    const { cluster, findings } = checkSpec(disk.get('site.yaml') ?? '', 'site.yaml');
    expect(findings.filter(({ rule }) => rule === 'spec.backups')).toEqual([]);
    expect(cluster?.backups?.repository).toBe(repository);
    expect(Object.keys(cluster?.backups?.files ?? {})).toEqual(keys);
    expect(out.match(/create backups/g)).toHaveLength(keys.length);
    expect(out).not.toContain('Backups are off');
  });

  it('leaves the data to a Ceph that is there, and check says which files it needs', async () => {
    const { out, disk } = await hastack('init', '--servers', '5', '--disks', 'existing', '--yes');
    expect(out).toContain('3 controllers, 2 compute hosts');
    const file = join(folder, 'existing.yaml');
    writeFileSync(file, disk.get('cluster.yaml') ?? '');
    const { findings } = JSON.parse((await hastack('check', '--json', file)).out) as {
      findings: readonly { severity: string; rule: string; message: string }[];
    };
    const told = findings.filter(({ severity }) => severity !== 'info');
    expect(new Set(told.map(({ rule }) => rule))).toEqual(new Set(['spec.existing-ceph']));
    expect(told.map(({ message }) => /ceph\/[a-z.-]+\w/.exec(message)?.[0])).toEqual([
      'ceph/ceph.client.glance.keyring',
      'ceph/ceph.client.cinder.keyring',
      'ceph/ceph.client.cinder-backup.keyring',
      'ceph/ceph.conf',
    ]);
  });

  it.each([
    ['--addresses 10.10.1.11-12', '--addresses: these are 2 addresses for 3 servers'],
    ['--vip 10.10.1.12', '--vip: 10.10.1.12 is the address of srv2'],
    ['--external none --gateway 10.0.0.1', '--gateway has no effect'],
    ['--data-interface eno2', '--data-interface has no effect'],
    ['--external 192.168.100.0/24 --external-interface eno1', 'a VLAN on it, such as eno1.120'],
    ['--interface bond0 --external-interface bond0', 'hastack must configure bond0'],
    ['--servers 2 --bmc-addresses 10.10.9.1-2', 'it needs three or more servers, or --layout drbd-pair'],
    ['--servers 2 --layout drbd-pair', '--quorum-device is missing'],
    ['--servers 2 --layout drbd-pair --quorum-device none', '--bmc-addresses: a DRBD pair needs BMCs'],
    ['--bmc-addresses 10.10.1.11-13', '10.10.1.11 is the address of srv1'],
    ['--bmc-addresses 10.10.9.1-2', '2 addresses for 3 servers'],
    ['--bmc-addresses 10.10.1.21-23 --floating 10.10.1.20-99', 'the address of a BMC'],
    ['--servers 2 --watchdog yes', 'it needs three or more servers with --layout together'],
    ['--bmc-addresses 10.10.9.1-3 --watchdog yes', 'and no --bmc-addresses'],
    ['--mail a@example.org --mail-server m:25 --mail-user a --mail-tls no', 'without --mail-user'],
    ['--disks nfs', '--nfs-images is missing'],
    ['--disks nfs --nfs-images nfs://nas/a', 'is not an NFS export'],
    ['--disks nfs --nfs-images nas:/a --nfs-volumes nas:/a/', 'is the export for images'],
    ['--mail ops@example.org', '--mail-server is missing'],
    ['--mail ops@example.org --mail-server mail:70000', 'is not a server with its port'],
    ['--mail-server mail:25', 'it needs --mail'],
    ['--backups https://u:pw@nas/backups', '--backups: that is not a restic repository'],
    ['--backups rest:https://u:pw@vault.example.org/a', '--backups: the address holds a login'],
    ['--operators laptop', 'is not a list of addresses or networks'],
    ['--project nova', 'nova is reserved'],
    ['--project service', 'service is reserved'],
    ['--preset ceph --servers 3', '--servers has no effect with --preset'],
  ])('refuses %s', async (words, says) => {
    const { code, err, disk } = await hastack('init', ...words.split(' '));
    expect([code, err, disk.size]).toEqual([2, expect.stringContaining(says), 0]);
  });

  it('offers watchdog fencing without BMCs, and names the hosts that it leaves out', async () => {
    const three = await hastack('init', '--watchdog', 'yes', '-o', '-');
    expect(three.out).toMatch(/^ {2}instance-ha: \{ fencing: watchdog \}$/m);
    expect(three.err).not.toMatch(/Instance HA is off|are not evacuated/);
    const four = await hastack('init', '--servers', '4', '--watchdog', 'yes', '-o', '-');
    expect(four.err).toContain('Instances of srv4 are not evacuated');
  });

  it('limits SSH to the operators that it is given', async () => {
    const { out } = await hastack('init', '--operators', '10.10.1.250,10.20.0.0/24', '-o', '-');
    expect(requireCluster(checkSpec(out, 'cluster.yaml'))).toMatchObject({
      operators: ['10.10.1.250', '10.20.0.0/24'],
      ssh: { from: 'operators' },
    });
  });

  it('protects three servers that have one NIC and no BMC', async () => {
    const flags = '--external-interface eno1 --watchdog yes --mail ops@example.org --mail-server 10.10.1.254:2525';
    const { out } = await hastack('init', ...`${flags} --mail-tls no -o -`.split(' '));
    const checked = checkSpec(out, 'cluster.yaml');
    expect(checked.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
    const cluster = requireCluster(checked);
    expect(cluster.alertReceivers?.mail).toMatchObject({ server: '10.10.1.254:2525', tls: false });
    expect(cluster.hosts.map(({ bmc, links }) => [bmc, links?.filter(({ kind }) => kind === 'nic').length])).toEqual(
      Array.from({ length: 3 }, () => [undefined, 1]),
    );
    const deployed = clusterComponents(cluster, COMPONENTS);
    const ids = desiredState(cluster, deployed, fakeIdentity(cluster, deployed)).components.map(({ id }) => id);
    const order = ['host-network', 'sbd', 'pacemaker', 'instance-ha'];
    expect(ids.filter((id) => order.includes(id))).toEqual(order);
  });

  it('writes the other shapes as before, and says what it wrote as JSON', async () => {
    expect((await hastack('init', '--preset', 'three-controllers')).out).toContain(
      'wrote cluster.yaml (preset three-controllers)',
    );
    expect(JSON.parse((await hastack('init', '--json')).out)).toEqual({
      preset: 'three-controllers',
      file: 'cluster.yaml',
      off: expect.arrayContaining([expect.objectContaining({ message: 'Backups are off.' })]),
    });
  });
});
