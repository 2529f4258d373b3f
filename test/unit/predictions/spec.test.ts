// What `simulate` and `check` predict for local disks, NFS servers and VLANs on one bond, and that `apply` accepts such specs.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { openSpec } from '../../../src/cli/checked-spec.ts';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import { COMPONENTS } from '../../../src/components/registry.gen.ts';
import type { Capability } from '../../../src/model/capability.ts';
import type { SimulationReport } from '../../../src/model/simulation.ts';
import { predictedFailures } from '../../../src/operations/simulate/predict.ts';
import { simulationHtml } from '../../../src/render/simulation-html.ts';
import { cellText } from '../../../src/render/simulation-words.ts';
import { whatIf } from '../../../src/simulate/what-if.ts';

vi.setConfig({ testTimeout: 60_000 });
const folder = mkdtempSync(join(tmpdir(), 'hastack-predictions-'));
afterAll(() => rmSync(folder, { recursive: true }));

type Edit = readonly [string | RegExp, string];
const append = (text: string): Edit => [/$/, `${text}\n`];
const promise = (capability: Capability, kind: string): Edit =>
  append(`availability: { tiers: { t: { survives: [${kind}], within: 5min } }, capabilities: { ${capability}: t } }`);

async function simulated(name: string, ...edits: readonly Edit[]) {
  let text = readFileSync(join(import.meta.dirname, `${name}.yaml`), 'utf8');
  for (const [from, to] of edits) {
    expect(text).toMatch(from);
    text = text.replace(from, to);
  }
  const file = join(folder, 'cluster.yaml');
  writeFileSync(file, text);
  const world = fakeWorld();
  const exit = await runCli(['simulate', file, '--json', '--all'], world);
  expect(world.printed.out).toContain('"scenarios"');
  const report = JSON.parse(world.printed.out) as SimulationReport;
  const cells = (failed: string, ...capabilities: readonly Capability[]): string => {
    const row = report.scenarios.find(({ members }) => members.flat().includes(failed));
    if (row === undefined) throw new Error(`no failure ${failed}`);
    return capabilities.map((each) => cellText(row.capabilities[each])).join(', ');
  };
  const outcomes = report.instances.map(({ failed, kind, outcome }) => `${failed.length} ${kind} ${outcome}`);
  return { file, exit, report, cells, outcomes };
}

/** Rejects when `apply` would refuse the spec. */
async function warningsOfApply(file: string): Promise<string> {
  const { findings } = (await openSpec('apply', file)).loaded;
  return findings
    .flatMap(({ severity, rule, message }) => (severity === 'warning' ? `${rule}: ${message}` : []))
    .join('\n');
}

describe('watchdog fencing', () => {
  const spec = '../../real/specs/no-bmc';

  it('evacuates a lost or isolated host within two minutes, and a network outage resets all', async () => {
    const { cells, outcomes } = await simulated(spec);
    expect(cells('host/srv1', 'instance-survival')).toBe('1.8 min');
    expect(cells('host/srv1/isolated', 'instance-survival')).toBe('1.8 min');
    expect(cells('network/management', 'instance-survival')).toBe('down');
    expect(outcomes).toEqual(['3 image reboots', '3 volume reboots']);
  });

  it('needs no power for a BMC', async () => {
    const racks: Edit = [/(srv(\d): \{)/g, '$1 domains: { rack: r$2 },'];
    expect((await simulated(spec, racks, promise('instance-survival', 'rack'))).report.brokenPromises).toEqual([]);
  });
});

describe('local disks', () => {
  it('break the promise of survival, which apply only warns about', async () => {
    const { file, exit, report, cells, outcomes } = await simulated('local-disks');
    expect(cells('host/srv1', 'instance-survival')).toBe('33 % down');
    expect(outcomes).toEqual(['3 image local-disk']);
    expect(report.brokenPromises).toMatchObject([{ capability: 'instance-survival', severity: 'critical' }]);
    expect(exit).toBe(1);
    expect(await warningsOfApply(file)).toMatch(
      /local-disks: .*none of their instances[^]*promise-broken: .*local disk/,
    );
    const world = fakeWorld();
    await runCli(['simulate', file], world);
    expect(world.printed.out).toMatch(/host\/srv\[1-3\] +booted from an image +would stay down: local disk/);
  });

  it('still make apply refuse the promise without instance HA', async () => {
    const { file, outcomes } = await simulated('local-disks', ['instance-ha: true', 'instance-ha: false']);
    expect(outcomes).toEqual(['3 image no-instance-ha']);
    await expect(warningsOfApply(file)).rejects.toThrow(/requires instance-survival/);
  });

  it('are lost with rebuild: true', async () => {
    const { outcomes, exit } = await simulated('local-disks', ['instance-ha: true', 'instance-ha: { rebuild: true }']);
    expect({ outcomes, exit }).toEqual({ outcomes: ['3 image rebuilt'], exit: 0 });
  });

  it('include LVM volumes on the failed host', async () => {
    const { outcomes } = await simulated('local-disks', ['cinder: false', 'cinder: { store: lvm, hosts: [srv1] }']);
    expect(outcomes).toEqual(['3 image local-disk', '1 volume lvm-volume', '2 volume reboots']);
  });

  it('are found on one host of a Ceph cloud', async () => {
    const override = 'config: { hosts: { srv2: { nova.conf: { libvirt: { images_type: qcow2 } } } } }';
    const { file, cells, outcomes } = await simulated('bond-vlans', append(override));
    expect(outcomes).toEqual(['2 image reboots', '3 volume reboots', '1 image local-disk']);
    expect(cells('host/srv2', 'instance-survival')).toBe('33 % down');
    expect(cells('host/srv1', 'instance-survival')).not.toContain('down');
    expect(await warningsOfApply(file)).toContain('local on srv2');
  });
});

it.each<readonly [string, Edit]>([
  ['3 image no-fencing', [/bmc: \{[^}]*\},?/, '']],
  ['1 image no-capacity', [/, compute\]([^]*?), compute\]/, ']$1]']],
  ['1 image evacuation-blocked', append('  placement: { hosts: [srv1] }')],
])('predicts "%s" despite shared storage', async (outcome, edit) => {
  expect((await simulated('bond-vlans', edit)).outcomes).toContain(outcome);
});

describe('an NFS server', () => {
  it('takes images, boots and volumes of a pair down', async () => {
    const { file, cells, outcomes } = await simulated('pair-nas');
    expect(cells('external/nfs', 'images', 'instances', 'volumes', 'disk-io', 'identity')).toBe(
      'down, down, down, down, ·',
    );
    expect(cells('host/srv2', 'instance-survival')).toBe('50 % down');
    expect(outcomes).toEqual(['2 image local-disk', '2 volume reboots']);
    expect(await warningsOfApply(file)).toContain('only instances that boot from a volume');
  });

  it('fails independently of a second one, and with the network that leads to it', async () => {
    const { cells } = await simulated('pair-nas', ['nas.example.org:/volume1/cinder', '10.10.1.50:/cinder']);
    expect(cells('external/nfs', 'images', 'disk-io')).toBe('down, ·');
    expect(cells('external/nfs-volumes', 'images', 'disk-io')).toBe('·, down');
    expect(cells('network/management', 'disk-io')).toBe('down');
    expect(cells('nic/srv2/management', 'disk-io')).toBe('50 % down');
    expect(cells('network/data', 'disk-io')).toBe('·');
  });

  it('on a host of the cluster breaks a promise, which apply only warns about', async () => {
    const { file, cells } = await simulated('pair-nas', ['nas.example.org', '10.10.10.13']);
    expect(cells('host/tie1', 'images')).toBe('down');
    expect(await warningsOfApply(file)).toMatch(/promise-broken: .*images.*host\/tie1/);
  });
});

describe('VLANs on one bond', () => {
  it('fail together, under the name of any of them', async () => {
    const { file, report, cells } = await simulated('bond-vlans');
    const model = predictedFailures((await openSpec('apply', file)).cluster, COMPONENTS);
    expect(model.elements.filter(({ name }) => name.startsWith('nic/srv1/'))).toHaveLength(1);
    for (const network of ['management', 'storage', 'tunnel', 'external']) {
      const failed = `nic/srv1/${network}`;
      expect(cells(failed, ...report.capabilities)).toBe(cells('host/srv1/isolated', ...report.capabilities));
      expect(whatIf(model)([failed])['instance-survival']?.state).toBe('interrupted');
    }
  });

  it('leave a network on another link alone', async () => {
    const { cells } = await simulated('bond-vlans', ['bond0.40', 'bond1.40']);
    expect(cells('nic/srv1/external', 'identity', 'north-south', 'instance-survival')).toBe('·, 3 s, ·');
  });

  it('break a promise, which apply only warns about', async () => {
    const { file, exit } = await simulated(
      'local-disks',
      [/availability:.*\n/, ''],
      promise('instance-survival', 'nic'),
    );
    expect(exit).toBe(1);
    expect(await warningsOfApply(file)).toMatch(/promise-broken: .*nic\/srv1/);
  });
});

it('names the instances of the spec, as text', async () => {
  const common = 'image: debian-13, flavor: m1.small, networks: [lan]';
  const instances = `"<b>web": { ${common} }, db: { ${common}, volume: 20 }, ci: { ${common}, properties: { HA_Enabled: false } }`;
  const { report } = await simulated(
    'pair-nas',
    append(`cloud: { projects: { lab: { instances: { ${instances} } } } }`),
  );
  expect(report.instances).toMatchObject([
    { outcome: 'local-disk', declared: ['lab/<b>web'] },
    { outcome: 'reboots', declared: ['lab/db'] },
    { outcome: 'opted-out', declared: ['lab/ci'] },
  ]);
  expect(simulationHtml(report)).not.toContain('<b>web');
});

it('names the instances with a TPM or a card', async () => {
  const instances =
    'pc: { image: pc, flavor: small, networks: [lan] }, ml: { image: linux, flavor: gpu, networks: [lan] }';
  const kinds =
    'images: { pc: { known: debian-13, tpm: true } }, flavors: { gpu: { vcpus: 1, ram: 1G, devices: { t4: 1 } } }';
  const { report } = await simulated(
    'bond-vlans',
    append(`cloud: { ${kinds}, projects: { lab: { instances: { ${instances} } } } }`),
  );
  expect(report.instances.filter(({ declared }) => declared.length > 0)).toMatchObject([
    { outcome: 'tpm', declared: ['lab/pc'] },
    { outcome: 'pci-device', declared: ['lab/ml'] },
  ]);
});

it('predicts no north-south traffic without an external network', async () => {
  const { report } = await simulated('bond-vlans', [/ {2}external:[^}]*\}\n/, '']);
  expect(report.capabilities).not.toContain('north-south');
  expect(report.notOffered).toMatchObject([{ capability: 'north-south' }]);
});
