// Where Ceph's daemons go, what its members say of themselves, and that their scripts are ones a shell can read.
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { storageCluster } from '../../../test/support/storage-cluster.ts';
import { CEPH_CLIENTS, capabilitiesFor } from '../../model/ceph.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { copiesOf, monitorHosts, poolPlans } from './layout.ts';
import { monitorGroup, parseMonitor } from './monitors.ts';
import { OSD_HEALTH, osdGroup, parseOsds } from './osds.ts';

const cluster = storageCluster();
const deployed = clusterComponents(cluster, COMPONENTS);
const ctx = clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) });

describe('layout', () => {
  const onHosts = (hosts: readonly string[], more = {}) =>
    storageCluster({ ceph: { hosts, devices: ['/dev/sdb'], ...more } });

  it('puts monitors on three storage hosts, else on control hosts, else where the spec says', () => {
    expect(monitorHosts(cluster)).toEqual(['sto1', 'sto2', 'sto3']);
    expect(monitorHosts(onHosts(['sto1', 'sto2']))).toEqual(['ctl1', 'ctl2', 'ctl3']);
    expect(monitorHosts(onHosts(['sto1'], { monitors: ['sto1', 'ctl2'] }))).toEqual(['ctl2', 'sto1']);
  });

  it.each([
    [['sto1'], { size: 1, minSize: 1 }],
    [['sto1', 'sto2'], { size: 2, minSize: 2 }],
    [['sto1', 'sto2', 'sto3'], { size: 3, minSize: 2 }],
    [['sto1', 'sto2', 'sto3', 'ctl1'], { size: 3, minSize: 2 }],
  ])('%j: copies', (hosts, copies) => {
    expect(copiesOf(onHosts(hosts))).toEqual(copies);
  });

  it('counts the OSDs that the spec is sure of, host by host', () => {
    const [first, ...rest] = cluster.hosts.filter(({ roles }) => roles.includes('storage'));
    if (first === undefined) throw new Error('no storage host');
    const hosts = [{ ...first, devices: ['/dev/sdb', '/dev/sdc', '/dev/sdd'] }, ...rest];
    const least = (changed: typeof cluster) => poolPlans(changed).map(({ leastOsds }) => leastOsds);
    expect(least(onHosts(['sto1', 'sto2', 'sto3']))).toEqual([3, 3, 3, 3]);
    expect(least({ ...onHosts(['sto1', 'sto2', 'sto3']), hosts })[0]).toBe(5);
    expect(least({ ...onHosts(['sto1', 'sto2', 'sto3'], { devices: { rotational: true } }), hosts })[0]).toBe(5);
  });
});

describe('users', () => {
  it('may use their pools only', () => {
    expect(capabilitiesFor(CEPH_CLIENTS.cinder)).toEqual({
      mon: 'profile rbd',
      osd: 'profile rbd pool=volumes, profile rbd-read-only pool=images',
      mgr: 'profile rbd pool=volumes',
    });
  });
});

describe('what a monitor says of itself', () => {
  it.each([
    [
      'unit active\ntrace\nstatus {"state": "peon", "quorum": [0, 1, 2]}\n',
      { running: true, trace: true, detail: 'active, peon of 3' },
    ],
    [
      'unit active\ntrace\nstatus {"state": "probing", "quorum": []}\n',
      { running: false, trace: true, detail: 'active, probing' },
    ],
    ['unit inactive\nstatus \n', { running: false, trace: false, detail: 'inactive, does not answer' }],
    ['unit failed\ntrace\nstatus \n', { running: false, trace: true }],
  ])('%j', (output, expected) => {
    expect(parseMonitor(output)).toMatchObject(expected);
  });
});

describe('what the OSDs of a host say', () => {
  it.each([
    ['osd 0 active {"state": "active"}\nosd 3 active {"state": "active"}\n', { running: true, detail: '2 of 2 up' }],
    ['osd 0 active {"state": "booting"}\n', { running: false, detail: '0 of 1 up (osd.0 booting)' }],
    ['osd 0 active {"state": "active"}\nosd 3 failed \n', { running: false, detail: '1 of 2 up (osd.3 failed)' }],
    ['', { running: false, trace: false, detail: 'no OSD' }],
  ])('%j', (output, expected) => {
    expect(parseOsds(output)).toMatchObject(expected);
  });
});

describe('scripts', () => {
  const monitors = monitorGroup(ctx);
  const osds = osdGroup(ctx);
  const form = monitors.form?.() ?? [];
  const join = monitors.join?.('sto2') ?? [];
  const texts = [
    monitors.read('sto1').text,
    osds.read('sto1').text,
    OSD_HEALTH,
    ...[...form, ...join, ...(osds.join?.('sto1') ?? []), ...(osds.restart?.('sto1') ?? [])].map(
      (step) => step.script.text,
    ),
    ...[...(osds.drain?.('sto1') ?? []), ...(osds.undrain?.('sto1') ?? [])].map((step) => step.script.text),
  ];

  it('can be read by a shell', () => {
    for (const text of texts) execFileSync('sh', ['-n'], { input: text });
    expect(texts.length).toBeGreaterThan(10);
  });

  it('give every first monitor the same map, and one that joins the map of the others', () => {
    const maps = form.map(({ script }) => /monmaptool .*/.exec(script.text)?.[0]);
    expect(new Set(maps).size).toBe(1);
    expect(maps[0]).toContain("--addv sto1 '[v2:10.10.10.41:3300,v1:10.10.10.41:6789]'");
    expect(join[0]?.script.text).toContain('mon getmap');
    expect(join[0]?.script.text).not.toContain('monmaptool');
  });

  it('name no key on a command line', () => {
    const lines = texts.flatMap((text) => text.split('\n')).filter((line) => line.includes('secret:'));
    expect(lines.length).toBeGreaterThan(3);
    expect(lines.filter((line) => !line.startsWith('\tkey = '))).toEqual([]);
  });
});

describe('options of a deployed Ceph', () => {
  const ceph = cluster.services['ceph'];
  const changed = {
    ...storageCluster({ ceph: { ...ceph, metrics: true } }),
    uses: { ...cluster.uses, 'ceph-cluster': 'copies' },
    networks: [
      ...cluster.networks,
      { name: 'copies', cidr: '10.7.0.0/24', zone: 'underlay', speed: 10_000, mtu: 9000 },
    ],
    hosts: cluster.hosts.map((host, index) => ({
      ...host,
      addresses: { ...host.addresses, ...(host.roles.includes('storage') ? { copies: `10.7.0.${index}` } : {}) },
    })),
  } as const;
  const components = clusterComponents(changed, COMPONENTS);
  const state = desiredState(changed, components, fakeIdentity(changed, components));
  const on = (host: string) =>
    state.components.flatMap(({ steps }) =>
      steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : [])),
    );
  const fileOn = (host: string, path: string): string =>
    String((on(host).find(({ id }) => id === `file:${path}`)?.desired as { content?: string } | undefined)?.content);

  it('a network of its own carries the copies', () => {
    const conf = fileOn('sto1', '/etc/ceph/ceph.conf');
    expect(conf).toMatch(/public_network = 10\.10\.10\.0\/24\ncluster_network = 10\.7\.0\.0\/24/);
    expect(conf).toContain('cluster_addr = 10.7.0.3');
    const firewall = on('sto1').find(({ kind }) => kind === 'nftables')?.desired as { ruleset: string };
    expect(firewall.ruleset).toMatch(/set members4[^}]*10\.7\.0\.3/);
  });

  it('metrics are served by managers that can load their modules, and reached by members only', () => {
    expect(fileOn('sto1', '/etc/systemd/system/ceph-mgr@.service.d/hastack.conf')).toContain(
      'PYTHONPATH=/usr/local/lib/hastack/ceph-mgr',
    );
    expect(fileOn('sto1', '/usr/local/lib/hastack/ceph-mgr/bcrypt.py')).toContain('hashpw');
    expect(on('ctl1').some(({ id }) => id.includes('ceph-mgr'))).toBe(false);
    const one = state.components.flatMap(({ steps }) =>
      steps.flatMap((step) => (step.on === 'one' ? step.resources : [])),
    );
    const enabled = one.find(({ id }) => id === 'run:ceph-metrics');
    const script = String((enabled?.desired as { script?: string } | undefined)?.script);
    expect(script).toContain('config set mgr.sto1 mgr/prometheus/server_addr 10.10.1.41');
    execFileSync('sh', ['-n'], { input: script });
  });
});
