// hastack lab up: boots a twin of every host of the spec on this machine. Run again, it goes on where it stopped.
import type { LabUpOptions } from '../../lab/up.ts';
import type { Cluster } from '../../model/cluster.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { specArgument } from '../spec-argument.ts';
import { openTwins, report, statusText } from './twins.ts';
import { releaseNamed } from '../../model/release.ts';

interface UpFlags {
  readonly bare?: boolean;
  readonly memory?: number;
  readonly disk?: number;
}

export const labUpCommand = command<UpFlags, [string]>({
  brief: 'Boot a twin of every host on this machine',
  usage: '[--bare] [--memory MIB] [--disk GIB] [SPEC]',
  description: [
    'Makes a network namespace with the networks of the spec and boots a twin of every host in it: a real systemd, the',
    'addresses of the spec, SSH with its own key. This machine and its networks stay as they are. Needs root.',
    '--verbose lists the settings in which twins differ from real servers.',
  ].join('\n'),
  examples: [
    { command: 'hastack lab up', does: 'twins of ./cluster.yaml, packages already in their image' },
    { command: 'hastack lab up --bare', does: 'empty Debian: the deployment installs everything from apt' },
  ],
  uses: ['state'],
  flags: {
    bare: toggle('Twins without packages: the deployment installs them from apt'),
    memory: { kind: 'parsed', parse: parseAmount, optional: true, placeholder: 'MIB', brief: 'Memory of each twin' },
    disk: { kind: 'parsed', parse: parseAmount, optional: true, placeholder: 'GIB', brief: 'Disk of each twin' },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: labUpOf,
});

function parseAmount(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new Error('is not a whole number above 0');
  return Number(text);
}

async function labUpOf(call: Call<UpFlags>, spec: string): Promise<void> {
  const [{ labUp }, { labStatus }] = await Promise.all([import('../../lab/up.ts'), import('../../lab/status.ts')]);
  const { cluster, options } = await openTwins(call, spec, 'lab up');
  const { bare, memory, disk } = call.flags;
  const lab = await labUp({
    ...options,
    ...(await imageContents(cluster)),
    bare: bare ?? needsBareTwins(cluster),
    ...(memory === undefined ? {} : { memoryMiB: memory }),
    ...(disk === undefined ? {} : { diskGiB: disk }),
  });
  const status = await labStatus(lab);
  report(call, status, statusText(status, call.flags.verbose));
}

/**
 * Everything any host will need, so that the image has it and deployments are fast; what must not start by itself; and which
 * twins need a kernel of their own.
 */
export async function imageContents(
  cluster: Cluster,
): Promise<Pick<LabUpOptions, 'packages' | 'heldUnits' | 'ownKernel'>> {
  const [{ allPackages, allUnits, clusterComponents, ownKernelHosts }, { COMPONENTS }] = await Promise.all([
    import('../../run/desired.ts'),
    import('../../components/registry.gen.ts'),
  ]);
  const deployed = clusterComponents(cluster, COMPONENTS);
  return {
    packages: allPackages(deployed),
    heldUnits: allUnits(deployed),
    ownKernel: ownKernelHosts(cluster, deployed),
  };
}

/** The twins' image has Debian's packages. */
export function needsBareTwins({ release }: Cluster): boolean {
  return releaseNamed(release).archive !== undefined;
}
