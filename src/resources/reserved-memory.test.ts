import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { host, runShell } from '../../test/support/run-shell.ts';
import { reservation } from '../model/host-memory.ts';
import { GUESTS_MIB } from '../remote/hypervisor.ts';
import { reservedMemory, reservedMemoryKind } from './reserved-memory.ts';

const GIB = 1024;
const budget = { servicesMiB: 18 * GIB, perOsdMiB: 5 * GIB, ratio: 1 };
const server = { totalMiB: 128 * GIB, osds: 2, guestsMiB: 0 };

it.each([
  ['services, OSDs and 5 % of the rest', {}, {}, 33, undefined],
  ['more with every OSD', {}, { osds: 6 }, 52, undefined],
  ['the same on a host that Nova has filled', {}, { guestsMiB: 95 * GIB }, 33, undefined],
  ['three quarters of a small host', {}, { totalMiB: 16 * GIB }, 12, 'size'],
  ['what the instances of a full host leave', {}, { guestsMiB: 120 * GIB }, 8, 'guests'],
  ['with the allocation ratio', { ratio: 1.5 }, { guestsMiB: 180 * GIB }, 8, 'guests'],
  ["never less than Nova's default", {}, { guestsMiB: 200 * GIB }, 0.5, 'guests'],
  ['what the spec sets', { overrideMiB: 4 * GIB }, {}, 4, 'override'],
])('reserves %s', (...[, spec, state, gib, limit]) => {
  const { reservedMiB, limitedBy } = reservation({ ...budget, ...spec }, { ...server, ...state });
  expect([reservedMiB / GIB, limitedBy]).toEqual([gib, limit]);
});

function scratch(): string {
  const directory = mkdtempSync(`${tmpdir()}/reserved-`);
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

it('warns in the plan of a host that is too small, writes what fits, and then has nothing to do', () => {
  const path = `${scratch()}/reserved.conf`;
  const resources = [reservedMemory({ path, budget: { ...budget, servicesMiB: 2 ** 30 } })];
  const { plan, apply } = host(reservedMemoryKind);
  expect(plan(resources)[0]?.reason).toContain('warning: it needs');
  expect(apply(resources)).toMatchObject([{ code: 0 }]);
  expect(readFileSync(path, 'utf8')).toMatch(/^\[DEFAULT\]\nreserved_host_memory_mb = \d+\n$/);
  expect(plan(resources)).toEqual([undefined]);
});

it("adds up the memory of libvirt's domains", () => {
  const directory = scratch();
  const domain = `<domain>\n        <nova:memory>4096</nova:memory>\n  <memory unit='KiB'>4194304</memory>\n  <currentMemory unit='KiB'>4194304</currentMemory>\n</domain>\n`;
  for (const name of ['a', 'b']) writeFileSync(`${directory}/${name}.xml`, domain);
  expect(runShell(GUESTS_MIB.replace('/etc/libvirt/qemu', directory)).stdout).toBe('8192\n');
});
