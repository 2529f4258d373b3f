// The real script on a sysfs in a directory, and what the check makes of its output.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runShell } from '../../test/support/run-shell.ts';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import { pci } from '../facts/pci.ts';
import type { CheckInput, HostHit } from './check.ts';
import check from './pci-devices.ts';

interface Device {
  readonly id: string;
  readonly class?: string;
  readonly group?: number;
  /** Below the device. */
  readonly files?: Readonly<Record<string, string>>;
  /** Links to what is below the device, by their paths in sysfs. */
  readonly links?: Readonly<Record<string, string>>;
}

const GPU = { id: '10de:2204', group: 1 };
const AUDIO = { id: '10de:1aef', class: '040300', group: 1 };

function nic(name: string, flags: string): Device {
  const files = { [`net/${name}/flags`]: flags, [`net/${name}/device`]: '' };
  return { ...GPU, files, links: { [`class/net/${name}`]: `net/${name}` } };
}

function findings(devices: Readonly<Record<string, Device>>, card: object | undefined, hasIommu = true): string {
  const root = mkdtempSync(join(tmpdir(), 'hastack-sysfs-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const made = (path: string): string => (mkdirSync(dirname(join(root, path)), { recursive: true }), join(root, path));
  if (hasIommu) writeFileSync(made('firmware/acpi/tables/DMAR'), '');
  for (const [slot, { id, class: kind = '030200', group, files, links }] of Object.entries(devices)) {
    const own = `devices/pci0000:00/0000:00:01.0/0000:${slot}`;
    const all = { vendor: `0x${id.slice(0, 4)}`, device: `0x${id.slice(5)}`, class: `0x${kind}`, ...files };
    for (const [name, text] of Object.entries(all)) writeFileSync(made(`${own}/${name}`), `${text}\n`);
    for (const [path, target] of Object.entries({ [`bus/pci/devices/0000:${slot}`]: '', ...links }))
      symlinkSync(join(root, own, target), made(path));
    if (group !== undefined) symlinkSync(`../iommu_groups/${group}`, made(`${own}/iommu_group`));
  }
  const { stdout } = runShell(`set -eu\n${pci.read().text.replace('sys=/sys', `sys=${root}`)}`);
  const cards = card && { pci: { gpu: { id: GPU.id, hosts: ['cmp1'], ...card } } };
  const cluster = cloudCluster({ services: { nova: { ...cards } } });
  const facts = new Map([['cmp1', { pci: { known: true, state: pci.parse(stdout) } }]]);
  const hits = check.check({ cluster, facts } as unknown as CheckInput) as readonly HostHit[];
  return hits
    .map(({ severity = 'critical', message, remediation }) => `${severity}: ${message} ${remediation}`)
    .join('\n');
}

it('accepts a card whose group has only a bridge and its declared functions', () => {
  const bridge = { id: '8086:1901', class: '060400', group: 1 };
  expect(findings({ '3b:00.0': GPU, '3b:00.1': AUDIO, '3a:00.0': bridge }, { with: [AUDIO.id] })).toBe('');
  expect(findings({ '3b:00.0': nic('spare0', '0x1002') }, {})).toBe('');
});

it("lists candidates, without the host's console", () => {
  const console = { id: '1a03:2000', class: '030000', files: { boot_vga: '1' } };
  expect(findings({ '3b:00.0': GPU, '3b:00.1': AUDIO, '02:00.0': console }, undefined)).toMatch(
    /^info: cmp1 has cards that could be passed through: 10de:2204 at 0000:3b:00.0 \(IOMMU group 1\)\. /,
  );
});

const DISK = { ...GPU, files: { 'nvme/nvme0/nvme0n1/size': '99' }, links: { 'block/nvme0n1': 'nvme/nvme0/nvme0n1' } };

it.each([
  [{ '3b:00.0': { ...GPU, files: { boot_vga: '1' } } }, /^critical: .* for its console/],
  [{ '3b:00.0': nic('spare0', '0x1003') }, /^critical: .* for the interface spare0/],
  [{ '3b:00.0': nic('eno1', '0x1002') }, /^critical: .* for the interface eno1/],
  [{ '3b:00.0': DISK }, /^critical: .* at 0000:3b:00.0 for the disk nvme0n1/],
  [{ '3b:00.0': GPU, '3b:00.1': AUDIO }, /^critical: .* Add with: \["10de:1aef"\]/],
  [{ '3b:00.0': GPU, '3c:00.0': GPU }, /^critical: .* shares IOMMU group 1 .* another slot/],
  [{ '3b:00.0': { ...GPU, files: { sriov_totalvfs: '16' } } }, /^critical: .* Add sriov: true/],
  [{ '3b:00.0': { id: GPU.id } }, /^warning: The IOMMU of cmp1 is off.* maintenance --reboot cmp1/],
  [{}, /^warning: cmp1 has no PCI device 10de:2204/],
])('judges %j', (devices, says) => {
  expect(findings(devices, {})).toMatch(says);
});

it('refuses a host whose firmware has no IOMMU', () => {
  expect(findings({ '3b:00.0': { id: GPU.id } }, {}, false)).toMatch(/^critical: cmp1 has no IOMMU/);
});
