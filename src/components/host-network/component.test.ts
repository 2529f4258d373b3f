// From `prepare` in a spec to what hosts, twins and the other components are given.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { cutLinks } from '../../lab/fault-state.ts';
import { topologyOf } from '../../lab/topology.ts';
import { twinFiles } from '../../lab/twin-files.ts';
import type { Cluster } from '../../model/cluster.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { checkSpec, requireCluster } from '../../spec/check.ts';
import { layTwinProfile } from '../../spec/twin-profile.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { settingsOf } from './settings.ts';

const BONDS = readFileSync('test/real/specs/bonds.yaml', 'utf8');
const clusterOf = (text: string): Cluster => requireCluster(checkSpec(text, 'cluster.yaml'));

function stateOf(text: string) {
  const cluster = clusterOf(text);
  const deployed = clusterComponents(cluster, COMPONENTS);
  const { components } = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
  const resources = components.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.on === 'each' ? (step.resources.get('srv2') ?? []) : [])),
  );
  return { components, desired: (id: string) => JSON.stringify(resources.find((each) => each.id === id)?.desired) };
}

describe('a bond that carries everything', () => {
  const cloud = `${BONDS.replaceAll('[control, network]', '[control, network, compute]')}services: { glance: { store: file, hosts: [srv1] } }\n`;

  it('is described to the host', () => {
    const cluster = clusterOf(BONDS.replace('srv2: {', 'srv2: { bonds: { bond0: [enp1s0, enp2s0] },'));
    const [first, second] = cluster.hosts.map((host) => settingsOf(cluster, host));
    expect(first).toMatchObject({ networks: [{ follows: false }, { follows: false }] });
    expect(second).toMatchObject({
      links: [
        { name: 'enp1s0', kind: 'nic', master: 'bond0', mtu: 1500, addresses: [] },
        { name: 'enp2s0', kind: 'nic', master: 'bond0', mtu: 1500, addresses: [] },
        { name: 'bond0', master: 'hostbr0', addresses: [], options: { mode: 'active-backup', miimon: '100' } },
        { name: 'hostbr0', kind: 'bridge', mtu: 1500, addresses: ['10.81.1.12/24'] },
        { name: 'hostbr0-port', kind: 'veth', mtu: 1500, master: 'hostbr0', lower: 'hostbr0-ovs' },
        { name: 'hostbr0-ovs', kind: 'veth', mtu: 1500, lower: 'hostbr0-port' },
        { name: 'bond0.20', lower: 'bond0', mtu: 1400, addresses: ['10.81.20.12/24'], options: { id: '20' } },
      ],
      networks: [
        { name: 'management', peers: ['10.81.1.11', '10.81.1.13'], follows: true },
        { name: 'replication', interface: 'bond0.20', mtu: 1400 },
      ],
      vips: ['10.81.1.10', '10.81.1.14'],
      switchPorts: { 'br-ex': 'hostbr0-ovs' },
    });
  });

  it('gives Open vSwitch the veth, and the VIPs the bridge with the carrier of the bond', () => {
    const { desired } = stateOf(cloud);
    expect(desired('ovs:br-ex')).toContain('"ports":["hostbr0-ovs"]');
    expect(desired('file:/etc/keepalived/keepalived.conf')).toMatch(/dev hostbr0.*track_interface \{\\n +bond0\\n/);
  });

  it('is made on one host at a time, under the undo timer, before anything listens', () => {
    const { components, desired } = stateOf(cloud);
    expect(components.find(({ id }) => id === 'host-network')?.steps.at(-1)).toHaveProperty('inTurn', true);
    expect(components.find(({ id }) => id === 'base')?.after).toContain('host-network');
    expect(desired('run:host-network')).toMatch(/"undo":".*main\.py restore/);
  });

  it.each([
    ['exit 0', 0, 'apply\n'],
    ['exit 1', 1, 'apply\nrestore\n'],
    ['kill -9 $$', 1, 'apply\nrestore\n'],
  ])('is rolled back unless the program succeeds: %s', (end, code, calls) => {
    const root = mkdtempSync(join(tmpdir(), 'hastack-links-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    mkdirSync(join(root, 'steps/1001.run%3Ahost-network'), { recursive: true });
    writeFileSync(join(root, 'systemctl'), '#!/bin/sh\n', { mode: 0o755 });
    writeFileSync(join(root, 'python3'), `#!/bin/sh\necho $3\n[ $3 = restore ] || ${end}\n`, { mode: 0o755 });
    const { script } = JSON.parse(stateOf(BONDS).desired('run:host-network')) as { script: string };
    const text = `set -e; PATH=${root}:$PATH\n${script.replaceAll('/var/lib/hastack/undo', root)}`;
    expect(runShell(text)).toMatchObject({ code, stdout: calls });
  });

  it('has tuned only when asked, with the profile for guests on compute hosts', () => {
    expect(stateOf(cloud).desired('unit:tuned')).toBeUndefined();
    const { desired } = stateOf(cloud.replace('  network: true', '$&\n  tuned: true'));
    expect(desired('run:tuned-profile')).toContain('tuned-adm profile virtual-host');
  });
});

describe('twins', () => {
  const nics = (text: string) => {
    const { cluster, differences } = layTwinProfile(clusterOf(text), {});
    const topology = topologyOf(cluster);
    const own = topology.nics.filter(({ host }) => host === 'srv1');
    const laid = differences.filter(({ option }) => option.startsWith('prepare'));
    return { topology, laid, cluster, cards: own.map((nic) => [nic.interface, ...nic.addresses].join(' ')) };
  };

  it('with their own kernel start with bare NICs, and a cut takes both', () => {
    const { topology, cards, laid } = nics(BONDS);
    expect([cards, laid]).toEqual([['eno1 10.81.1.11/24', 'eno2'], []]);
    const fault = { kind: 'cut', host: 'srv1', network: 'replication' } as const;
    expect([...cutLinks([{ id: '1', fault }], topology)]).toEqual(['srv1.eno1', 'srv1.eno2']);
  });

  it('leave the second NIC of a bond down', () => {
    const { cluster, topology } = nics(BONDS);
    const identity = { machineId: '', hostKey: { secret: '', public: '' }, authorizedKey: '' };
    const files = twinFiles(cluster, cluster.hosts[0] ?? expect.unreachable(), { topology, identity, heldUnits: [] });
    expect(files.map(({ path }) => path).filter((path) => path.endsWith('.network'))).toEqual([
      '/etc/systemd/network/10-eno1.network',
    ]);
  });

  it('in containers get plain NICs and the real bridge', () => {
    const { cards, laid, cluster } = nics(
      BONDS.replace(/^lab:.*/m, '').replace('  network: true', '$&\n  tuned: true'),
    );
    expect(cards).toEqual(['bond0 10.81.1.11/24', 'bond0.20 10.81.20.11/24']);
    expect(cluster.hosts[0]?.links?.map(({ kind }) => kind)).toEqual(['nic', 'bridge', 'veth', 'veth', 'nic']);
    expect(laid.map(({ option }) => option)).toEqual(['prepare.network', 'prepare.tuned']);
  });

  it('have neither LACP nor a tagged management network', () => {
    expect(nics(BONDS.replace('eno2] }', 'eno2], mode: 802.3ad }')).laid).toMatchObject([{ twin: 'active-backup' }]);
    const tagged = nics(BONDS.replaceAll(/interface: bond0(?!\.)/g, '$&.10'));
    expect(tagged.laid).toMatchObject([{ reason: expect.stringContaining('must reach management') }]);
    expect(tagged.cards[0]).toBe('bond0.10 10.81.1.11/24');
  });
});

it('the host program decides correctly', { timeout: 60_000 }, () => {
  const options = { cwd: join(import.meta.dirname, 'testing'), env: { ...process.env, PYTHONPATH: '../programs' } };
  const { status, stderr } = spawnSync('python3', ['-B', '-m', 'unittest', 'test_programs'], options);
  expect([status, String(stderr)]).toEqual([0, expect.stringMatching(/Ran [1-9]/)]);
});
