// CPU generations by their instruction sets, and the newest named model of libvirt that a set of hosts has in common.
// Only instruction sets are compared: other flags differ with microcode and firmware settings on identical CPUs.
// Source: /usr/share/libvirt/cpu_map of libvirt 11.3; https://docs.openstack.org/nova/2025.1/admin/cpu-models.html

export interface Cpu {
  /** As the kernel or libvirt names it: `GenuineIntel`, `Intel`. */
  readonly vendor: string;
  /** In the spelling of either. */
  readonly flags: readonly string[];
  /** What libvirt can run there; absent or empty when it was not asked. */
  readonly usableModels?: readonly string[];
}

/** Oldest first, each with what it adds. Variants without TSX, which current microcode disables. */
const GENERATIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Intel: {
    'Nehalem-IBRS': 'sse42 popcnt',
    'Westmere-IBRS': 'aes',
    'SandyBridge-IBRS': 'avx xsave',
    'IvyBridge-IBRS': 'f16c fsgsbase',
    'Haswell-noTSX-IBRS': 'avx2 bmi2 fma movbe',
    'Broadwell-noTSX-IBRS': 'adx smap',
    'Skylake-Server-noTSX-IBRS': 'avx512f avx512bw clwb',
    'Cascadelake-Server-noTSX': 'avx512vnni',
    'Icelake-Server-noTSX': 'avx512vbmi2 gfni vaes',
    SapphireRapids: 'amxtile avx512fp16',
  },
  AMD: {
    Opteron_G3: 'sse4a popcnt',
    'EPYC-IBPB': 'avx2 adx shani',
    'EPYC-Rome': 'clwb rdpid wbnoinvd',
    'EPYC-Milan': 'invpcid pku',
    'EPYC-Genoa': 'avx512f avx512vnni gfni',
  },
};

/** Whether a guest that has the whole CPU of `source` can run on `target`. */
export function canMigrate(source: Cpu, target: Cpu): boolean {
  return vendorOf(source) === vendorOf(target) && modelsOf(source).length <= modelsOf(target).length;
}

export function isMixed(cpus: readonly Cpu[]): boolean {
  return new Set(cpus.map(generationOf)).size > 1;
}

/** `Intel Cascadelake-Server-noTSX` */
export function generationOf(cpu: Cpu): string {
  return `${vendorOf(cpu)} ${modelsOf(cpu).at(-1) ?? 'of an unknown generation'}`;
}

/** Undefined: it cannot be told without libvirt. */
export function providesModel(cpu: Cpu, model: string): boolean | undefined {
  const has = (models: readonly string[]): boolean => models.some((each) => each.toLowerCase() === model.toLowerCase());
  const { usableModels = [] } = cpu;
  if (usableModels.length > 0) return has(usableModels);
  return has(Object.keys(GENERATIONS[vendorOf(cpu)] ?? {})) ? has(modelsOf(cpu)) : undefined;
}

/** What to do so that instances can migrate among all of them. */
export function commonModelAdvice(cpus: readonly Cpu[]): string {
  if (new Set(cpus.map(vendorOf)).size > 1)
    return 'Live migration between CPU vendors is not supported: keep spare capacity on the hosts of each vendor.';
  const model = cpus
    .slice(0, 1)
    .flatMap(modelsOf)
    .findLast((each) => cpus.every((cpu) => providesModel(cpu, each) === true));
  return model === undefined
    ? 'Set services.nova.cpuModel to a model that `virsh domcapabilities` lists as usable on every compute host.'
    : `Set services: { nova: { cpuModel: ${model} } } and apply; running instances get the model at their next hard reboot.`;
}

function vendorOf({ vendor }: Cpu): string {
  return /Intel|AMD/.exec(vendor)?.[0] ?? vendor;
}

function modelsOf(cpu: Cpu): readonly string[] {
  const flags = new Set(cpu.flags.map((flag) => flag.replaceAll(/[-_.]/g, '')));
  const generations = Object.entries(GENERATIONS[vendorOf(cpu)] ?? {});
  const missing = generations.findIndex(([, adds]) => adds.split(' ').some((flag) => !flags.has(flag)));
  return generations.slice(0, missing === -1 ? undefined : missing).map(([model]) => model);
}
