// What every lab command begins with: the spec, the twin profile laid over it, and the lab as it is found.
// Also the flag and arguments that lab commands share, and how progress and results are shown.
import type { Lab, LabOptions, LabProgress } from '../../lab/context.ts';
import type { LabStatus } from '../../lab/status.ts';
import { plural } from '../../lib/text.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import { openSpec } from '../checked-spec.ts';
import type { LoadedSpec } from '../../spec/load.ts';
import type { Call, CliContext } from '../command.ts';
import { DEFAULT_SPEC } from '../spec-argument.ts';
import { labDirectory } from '../state-directory.ts';

export interface SpecFlag {
  readonly spec?: string;
}

/** For commands whose arguments are hosts, so that the spec has to be a flag. */
export const specFlag = {
  kind: 'parsed',
  parse: (text: string) => text,
  optional: true,
  placeholder: 'SPEC',
  brief: `The spec of the cluster (${DEFAULT_SPEC})`,
} as const;

export interface HealAfterFlag {
  readonly for?: number;
}

export const healAfterFlag = {
  kind: 'parsed',
  parse: parseSeconds,
  optional: true,
  placeholder: 'SECONDS',
  brief: 'Heal it by itself after so many seconds',
} as const;

export const hostArgument = {
  parse: (text: string) => text,
  placeholder: 'HOST',
  brief: 'A host of the spec',
  proposeCompletions: proposeHosts,
} as const;

export const networkArgument = {
  parse: (text: string) => text,
  placeholder: 'NETWORK',
  brief: 'A network of the spec',
  proposeCompletions: proposeNetworks,
} as const;

export interface Twins {
  /** With the twin profile laid over it. */
  readonly cluster: Cluster;
  readonly options: LabOptions;
  readonly lab: Lab;
  /** Why a command that deploys would refuse the spec. */
  readonly doubts: string;
  readonly loaded: LoadedSpec;
}

/** `command`: what wants to go to the twins. Without one they are only handled. */
export async function openTwins(call: Call<object>, spec = DEFAULT_SPEC, command?: string): Promise<Twins> {
  const { existingTwins, openLab } = await import('../../lab/context.ts');
  const { cluster: real, doubts, loaded } = await openSpec(command ?? 'lab', spec);
  const { world, flags } = call;
  const stateDir = labDirectory({ spec, cluster: real.name, state: flags.state });
  const cluster = await twinCluster(real, await existingTwins(stateDir));
  const options: LabOptions = {
    cluster,
    stateDir,
    clock: world.clock,
    random: world.randomBytes,
    onProgress: (progress) => world.stderr.write(progressText(progress)),
    signal: world.interruptible(),
  };
  return { cluster, options, doubts, lab: await openLab(options), loaded };
}

/** With the twin profile laid over it. */
export async function twinCluster(real: Cluster, existing: readonly Host[]): Promise<Cluster> {
  const [{ layTwinProfile }, { packageProxyUrl }, { vantageAddress }, { nfsServer }] = await Promise.all([
    import('../../spec/twin-profile.ts'),
    import('../../lab/package-cache.ts'),
    import('../../lab/topology.ts'),
    import('../../lab/nfs-server.ts'),
  ]);
  return layTwinProfile(real, {
    existing,
    aptProxy: packageProxyUrl(real),
    operators: real.networks.map(({ name }) => vantageAddress(real, name)),
    nfsServer: nfsServer(real)?.sshAddress,
  }).cluster;
}

/** One JSON document, or a sentence for people. */
export function report(call: Call<object>, document: unknown, sentence: string): void {
  call.world.stdout.write(call.flags.json ? `${JSON.stringify(document)}\n` : `${sentence}\n`);
}

export function statusText(status: LabStatus, verbose = false): string {
  if (!status.up) {
    const left = status.leftovers.map(({ kind, what }) => `  left behind: ${kind} ${what}`);
    return ['the lab is not up', ...left].join('\n');
  }
  const width = Math.max(4, ...status.hosts.map(({ name }) => name.length));
  const hosts = status.hosts.map(({ name, power, memoryMiB, addresses }) => {
    const places = Object.entries(addresses).map(([network, address]) => `${network} ${address}`);
    return `${name.padEnd(width)}  ${power.padEnd(5)}  ${String(Math.round(memoryMiB)).padStart(6)}  ${places.join(' · ')}`;
  });
  const faults = status.faults.map(({ id, fault }) => `fault ${id}: ${JSON.stringify(fault)}`);
  const profile = Object.values(status.twinProfile).map(
    ({ option, real, twin, reason }) => `  ${option}: ${twin} instead of ${real} (${reason})`,
  );
  const differences = verbose
    ? ['where twins differ from the real cluster:', ...profile]
    : [`twins differ from the real cluster in ${plural(profile.length, 'setting')} (--verbose lists them)`];
  return [
    `${'host'.padEnd(width)}  power  ${'MiB'.padStart(6)}  addresses`,
    ...hosts,
    ...faults,
    ...(profile.length === 0 ? [] : differences),
  ].join('\n');
}

function progressText({ stage, message, host }: LabProgress): string {
  return `${stage}: ${host === undefined ? '' : `${host}: `}${message}\n`;
}

function parseSeconds(text: string): number {
  const seconds = Number(text);
  if (!Number.isFinite(seconds) || seconds <= 0) throw new Error('is not a number of seconds above 0');
  return seconds;
}

async function proposeHosts(this: CliContext, partial: string): Promise<readonly string[]> {
  const { hostNames } = await import('../propose.ts');
  return hostNames(this, partial);
}

async function proposeNetworks(this: CliContext, partial: string): Promise<readonly string[]> {
  const { networkNames } = await import('../propose.ts');
  return networkNames(this, partial);
}
