import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished } from 'vitest';
import { host, runShell } from '../../test/support/run-shell.ts';
import type { VirtTypeState } from './virt-type.ts';
import { virtType, virtTypeKind } from './virt-type.ts';

const probed = virtType({ path: '/etc/nova/hastack-virt-type.conf' }).desired;
const chosen = virtType({ path: '/etc/nova/hastack-virt-type.conf', wanted: 'qemu' }).desired;
const WORKS = 'a guest runs under KVM';
const HANGS = 'a guest under KVM does not come up within 10 s';

describe('how instances run', () => {
  it.each<[string, typeof probed, VirtTypeState, string | undefined]>([
    ['nothing written yet', probed, { kvm: true, reason: WORKS }, `create: kvm: ${WORKS}`],
    ['as it was', probed, { configured: 'kvm', kvm: true, reason: WORKS }, undefined],
    ['a slow probe does not end KVM', probed, { configured: 'kvm', kvm: false, reason: HANGS }, undefined],
    ['a host that emulates goes on', probed, { configured: 'qemu', kvm: false, reason: HANGS }, undefined],
    ['until KVM works', probed, { configured: 'qemu', kvm: true, reason: WORKS }, `update: qemu → kvm: ${WORKS}`],
    ['the spec decides', chosen, { configured: 'kvm', kvm: false, reason: '' }, 'update: kvm → qemu: the spec says so'],
  ])('%s', (_title, desired, state, expected) => {
    const difference = virtTypeKind.diff(desired, { known: true, state });
    expect(difference && `${difference.action}: ${difference.reason}`).toBe(expected);
  });

  it('stays open until QEMU is installed', () => {
    const [reading] = virtTypeKind.parse('0 configured \n0 probe open decided when QEMU is installed\nend\n', [probed]);
    expect(reading).toEqual({ known: false, reason: 'decided when QEMU is installed' });
  });

  it('is not asked of the host when the spec decides', () => {
    expect(virtTypeKind.read([chosen]).text).not.toContain('/dev/kvm');
    expect(virtTypeKind.read([probed]).text).toContain('accel=kvm');
  });

  it('reads what it wrote', () => {
    const directory = runShell('mktemp -d').stdout.trim();
    const desired = { ...chosen, path: `${directory}/sub/virt.conf` };
    const made = runShell(
      virtTypeKind.apply(desired, { known: false, reason: '' }, { action: 'create', reason: '' }).text,
    );
    const { stdout } = runShell(virtTypeKind.read([desired]).text);
    runShell(`rm -r ${directory}`);
    expect(made.code).toBe(0);
    expect(virtTypeKind.parse(stdout, [desired])).toEqual([
      { known: true, state: { configured: 'qemu', kvm: false, reason: '' } },
    ]);
  });
});

/** A host whose QEMU fails under KVM, and whose libvirt knows two models. */
function hostWithoutKvm() {
  const directory = mkdtempSync(`${tmpdir()}/virt-type-`);
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const models = `<model usable='yes' vendor='Intel' canonical='Westmere-v1'>Westmere</model>\n<model usable='no' vendor='AMD'>EPYC</model>`;
  writeFileSync(`${directory}/qemu-system-x86_64`, '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  writeFileSync(`${directory}/virsh`, `#!/bin/sh\necho "${models}"\n`, { mode: 0o755 });
  return { path: `${directory}/virt.conf`, ...host(virtTypeKind, ['env', `PATH=${directory}:/usr/bin:/bin`, 'sh']) };
}

it('does not make a new host emulate unasked', () => {
  const { path, plan, apply } = hostWithoutKvm();
  expect(plan([virtType({ path })])[0]?.reason).toMatch(/^will fail: .*virtType: qemu/);
  expect(apply([virtType({ path })])).toMatchObject([{ code: 1, stderr: expect.stringContaining('virtType: qemu') }]);
  expect(existsSync(path)).toBe(false);
});

it('keeps KVM when the CPU model changes, and writes only a usable model', () => {
  const { path, plan, apply } = hostWithoutKvm();
  apply([virtType({ path, wanted: 'kvm' })]);
  expect(apply([virtType({ path, model: 'EPYC' })])).toMatchObject([{ code: 1 }]);
  expect(plan([virtType({ path })])).toEqual([undefined]);
  apply([virtType({ path, model: 'Westmere' })]);
  expect(readFileSync(path, 'utf8')).toBe('[libvirt]\nvirt_type = kvm\ncpu_mode = custom\ncpu_models = Westmere\n');
  expect(plan([virtType({ path, model: 'Westmere' })])).toEqual([undefined]);
});
