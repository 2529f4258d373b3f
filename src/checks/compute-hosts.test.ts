// CPUs, emulation and reserved memory of compute hosts.
import { expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import type { HostFacts } from '../facts/host-facts.ts';
import { hypervisor } from '../facts/hypervisor.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import { hostNeeds } from '../operations/check/host-needs.ts';
import { known } from '../resources/reading.ts';
import type { HostCheck } from './check.ts';
import cpuModel from './cpu-model.ts';
import emulation from './emulation.ts';
import reservedMemory from './reserved-memory.ts';

const BROADWELL = 'vendor GenuineIntel\nflags sse4_2 popcnt aes avx xsave f16c fsgsbase avx2 bmi2 fma movbe adx smap';
const CASCADE_LAKE = `${BROADWELL} avx512f avx512bw clwb avx512_vnni`;
const EPYC = 'vendor AuthenticAMD\nflags sse4a popcnt avx2 adx sha_ni';

/** Compute hosts of 64 GiB, one for each output of the gatherer. */
function said(check: HostCheck, outputs: readonly string[], changes: Partial<Cluster> = {}): string {
  const hosts = sampleCluster()
    .hosts.slice(0, outputs.length)
    .map((host): Host => ({ ...host, roles: ['compute'] }));
  const cluster = { ...sampleCluster(), hosts, services: {}, ...changes };
  const facts = hosts.map(({ name }, index) => {
    const read = hypervisor.parse(`${outputs[index]}\nend-of-facts\n`);
    return [name, { system: known({ memoryMiB: 65_536 }), hypervisor: known(read) } as HostFacts] as const;
  });
  return check
    .check({ cluster, facts: new Map(facts), needs: hostNeeds(cluster, []), unreachable: new Map(), bmcs: new Map() })
    .map((each) =>
      'missing' in each ? 'undecided' : `${each.severity ?? check.severity}: ${each.message} ${each.remediation}`,
    )
    .join('\n');
}

it.each([
  ['one generation with other microcode', [BROADWELL, `${BROADWELL} md_clear`], {}, /^$/],
  [
    'two generations',
    [CASCADE_LAKE, BROADWELL],
    {},
    /^warning.*Cascadelake.*\(ctl1\).*cpuModel: Broadwell-noTSX-IBRS /,
  ],
  ['libvirt knows better', [CASCADE_LAKE, `${BROADWELL}\nusable Westmere-IBRS`], {}, /cpuModel: Westmere-IBRS /],
  ['two vendors', [EPYC, BROADWELL], {}, /^warning.*between CPU vendors/],
  ['emulation', [EPYC, BROADWELL], { virtType: 'qemu' }, /^$/],
  ['a common model', [CASCADE_LAKE, BROADWELL], { cpuModel: 'Broadwell-noTSX-IBRS' }, /^$/],
  ['too new a model', [CASCADE_LAKE, BROADWELL], { cpuModel: 'Cascadelake-Server-noTSX' }, /^critical: ctl2 /],
  ['a model that only libvirt knows', [BROADWELL], { cpuModel: 'Broadwell-v4' }, /^undecided$/],
])('CPUs: %s', (...[, outputs, nova, expected]) => {
  expect(said(cpuModel, outputs, { services: { nova } })).toMatch(expected);
});

it('warns of emulation that nobody asked for', () => {
  expect(said(emulation, ['type kvm', 'type qemu'])).toMatch(/^warning: ctl2 emulates/);
  expect(said(emulation, ['type qemu'], { services: { nova: { virtType: 'qemu' } } })).toBe('');
});

it('tells what is reserved, and only warns when that is too little or too much', () => {
  const ceph = (length: number) => ({
    services: { ceph: { hosts: ['ctl1'], devices: Array.from({ length }, (_, index) => `/dev/nvme${index}n1`) } },
  });
  expect(said(reservedMemory, [''], ceph(2))).toMatch(/^info: ctl1 reserves 14848 of 65536 MiB .* 2 OSDs/);
  expect(said(reservedMemory, [''], ceph(14))).toMatch(/^warning: ctl1 reserves 49152 .* too small/);
  expect(said(reservedMemory, ['guests 61440'])).toMatch(/^warning: ctl1 reserves 4096 .* Migrate instances/);
  const overrides = { all: { 'nova.conf': { DEFAULT: { reserved_host_memory_mb: 70_000 } } }, hosts: {} };
  expect(said(reservedMemory, [''], { overrides })).toMatch(/^warning: .* leaves 0 MiB/);
});
